"""An HTTPS proxy on loopback that answers for AWS, the download sites and the load balancers.

kops asks for the dual-stack endpoint of S3, which the AWS SDK rejects with ``AWS_ENDPOINT_URL``.
"""

from __future__ import annotations

import hashlib
import logging
import select
import socket
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Final

from cryptography import x509
from werkzeug.serving import make_server
from werkzeug.wrappers import Request, Response

from tests.support.control_plane import write_certificate

_CHECKSUM_HOSTS: Final = ("artifacts.k8s.io", "dl.k8s.io", "github.com")
_ADDONS_HOST: Final = "kops-channels.test"
_CA_VARIABLES: Final = ("AWS_CA_BUNDLE", "CURL_CA_BUNDLE", "SSL_CERT_FILE")


def serve_internet(
    folder: Path,
    region: str,
    pages: Mapping[str, str],
    answer_aws: Callable[[Request], Response],
    find_api_port: Callable[[], int | None],
    apply_addons: Callable[[], None],
) -> dict[str, str]:
    """Serve until the process ends, and return the variables that send programs to the proxy.

    Args:
        pages: The text at each URL, apart from those of checksums.
        find_api_port: Returns where the NLB of the Kubernetes API leads; None without a target.
        apply_addons: Runs when ``bin/kops`` asks for it.
    """

    @Request.application
    def respond(request: Request) -> Response:
        if request.host.endswith(".amazonaws.com"):
            return answer_aws(request)
        if request.host == _ADDONS_HOST:
            apply_addons()
            return Response()
        if request.url in pages:
            return Response(pages[request.url])
        if request.host in _CHECKSUM_HOSTS and request.path.endswith((".sha256", ".sha256sum")):
            return Response(hashlib.sha256(request.path.encode()).hexdigest())
        return Response(status=404)

    hosts = {_ADDONS_HOST, *_CHECKSUM_HOSTS, *_list_aws_hosts(region)}
    hosts.update(url.split("/")[2] for url in pages)
    write_certificate(folder, list(map(x509.DNSName, hosts)))
    certificate, key = str(folder / "tls.crt"), str(folder / "tls.key")
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    web = make_server("127.0.0.1", 0, respond, threaded=True, ssl_context=(certificate, key))
    proxy = _Proxy(lambda address: find_api_port() if ".elb." in address else web.port)
    for server in (web, proxy):
        threading.Thread(target=server.serve_forever, daemon=True).start()
    trusted = dict.fromkeys(_CA_VARIABLES, certificate)
    return trusted | {"HTTPS_PROXY": f"http://127.0.0.1:{proxy.server_port}"}


def _list_aws_hosts(region: str) -> list[str]:
    prefixes = ("*", "*.s3", "*.s3-control", "*.s3.dualstack")
    places = ("", ".us-east-1", f".{region}")
    return [f"{prefix}{place}.amazonaws.com" for prefix in prefixes for place in places]


class _Proxy(ThreadingHTTPServer):
    request_queue_size = 256  # kops runs its tasks in parallel

    def __init__(self, find_port: Callable[[str], int | None]) -> None:
        super().__init__(("127.0.0.1", 0), _Tunnel)
        self.find_port = find_port


class _Tunnel(BaseHTTPRequestHandler):
    server: _Proxy
    disable_nagle_algorithm = True

    def do_CONNECT(self) -> None:
        port = self.server.find_port(self.path)
        with suppress(ConnectionError):
            self.send_response_only(200 if port else 503)
            self.end_headers()
            if port:
                self._relay(port)

    def _relay(self, port: int) -> None:
        with socket.create_connection(("127.0.0.1", port)) as target:
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            peers = {self.connection: target, target: self.connection}
            while True:
                for source in select.select(peers, (), ())[0]:
                    data = source.recv(65536)
                    if not data:
                        return
                    peers[source].sendall(data)
