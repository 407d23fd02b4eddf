"""A real Kubernetes control plane on loopback, without kubelets: no container ever starts."""

from __future__ import annotations

import http.client
import json
import secrets
import socket
import ssl
import subprocess
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.support.programs import require_program

_TIMEOUT_SECONDS: Final = 300
_MAX_IDLE_SECONDS: Final = 60
"""The API server closes a connection that is idle for 90 seconds."""
_DISABLED_ADMISSION_PLUGINS: Final = (
    # These wait for controllers that do not run here.
    "ServiceAccount",
    "StorageObjectInUseProtection",
    "TaintNodesByCondition",
)
_WEBHOOK_PLUGINS: Final = ("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook")


class ApiError(Exception):
    """The API server rejected a request."""


class ControlPlane:
    """A client with cluster-admin permissions for a running kube-apiserver."""

    def __init__(self, folder: Path, port: int, token: str) -> None:
        self.kubeconfig = folder / "kubeconfig"
        self.port = port
        self._token = token
        self._last_used = time.monotonic()
        self._connection = http.client.HTTPSConnection(
            "127.0.0.1",
            port,
            timeout=_TIMEOUT_SECONDS,
            context=ssl.create_default_context(cafile=folder / "tls.crt"),
        )

    def request(
        self, method: str, path: str, body: object = None, *, allow: Collection[int] = ()
    ) -> dict[str, Any]:
        """Return the JSON response. Raise ``ApiError`` for an error status not in ``allow``."""
        return json.loads(self.request_text(method, path, body, allow=allow))

    def merge_lists(self, path: str, patch: object) -> None:
        """Patch an object if it exists, and keep the other items of its lists."""
        self.request_text("PATCH", path, patch, allow=[404], patch_type="strategic-merge-patch")

    def request_text(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        allow: Collection[int] = (),
        patch_type: str = "merge-patch",
    ) -> str:
        """Return the response body. Raise ``ApiError`` for an error status not in ``allow``."""
        media_type = f"{patch_type}+json" if method == "PATCH" else "json"
        if time.monotonic() - self._last_used > _MAX_IDLE_SECONDS:
            self.close()
        self._last_used = time.monotonic()
        self._connection.request(
            method,
            path,
            None if body is None else json.dumps(body).encode(),
            {"Authorization": f"Bearer {self._token}", "Content-Type": f"application/{media_type}"},
        )
        response = self._connection.getresponse()
        text = response.read().decode()
        if response.status >= 300 and response.status not in allow:
            raise ApiError(f"{method} {path}: {response.status} {text[:2000]}")
        return text

    def close(self) -> None:
        """Close the connection. The next request opens a new one."""
        self._connection.close()


@contextmanager
def run_control_plane(
    *,
    scheduler: bool = False,
    controllers: Collection[str] = (),
    rbac: bool = False,
    webhooks: bool = False,
    api_server_flags: Collection[str] = (),
) -> Iterator[ControlPlane]:
    """Start etcd and kube-apiserver, and on request kube-scheduler and the named controllers.

    Webhooks call the hosts that a manifest names, so turn them on only in a network namespace.
    """
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="control-plane-")))
        etcd_port, peer_port, api_port = _find_free_ports(3)
        token = secrets.token_hex(16)
        write_certificate(folder, [x509.IPAddress(ip_address("127.0.0.1"))])
        _write_configuration(folder, api_port, token)

        def start(name: str, *flags: str) -> subprocess.Popen[bytes]:
            return stack.enter_context(_run_component(folder, name, flags))

        start("etcd", *_list_etcd_flags(etcd_port, peer_port))
        mode = f"--authorization-mode={'RBAC' if rbac else 'AlwaysAllow'}"
        flags = (mode, *_list_api_server_flags(etcd_port, api_port), *_list_plugin_flags(webhooks))
        api_server = start("kube-apiserver", *flags, *api_server_flags)
        control_plane = stack.enter_context(closing(ControlPlane(folder, api_port, token)))
        _wait_until_ready(control_plane, api_server, folder / "kube-apiserver.log")
        if scheduler:
            start("kube-scheduler", "--config=scheduler.json", "--secure-port=0")
        if controllers:
            start(
                "kube-controller-manager",
                "--kubeconfig=kubeconfig",
                f"--controllers={','.join(controllers)}",
                "--leader-elect=false",
                "--secure-port=0",
                "--kube-api-qps=500",
            )
        yield control_plane


@contextmanager
def _run_component(
    folder: Path, name: str, flags: Collection[str]
) -> Iterator[subprocess.Popen[bytes]]:
    command = [require_program(name), *flags]
    with (
        (folder / f"{name}.log").open("wb") as log,
        subprocess.Popen(command, cwd=folder, stdout=log, stderr=log, env={"GOGC": "400"}) as child,
    ):
        try:
            yield child
        finally:
            child.kill()


def _list_etcd_flags(port: int, peer_port: int) -> list[str]:
    url, peer_url = f"http://127.0.0.1:{port}", f"http://127.0.0.1:{peer_port}"
    return [
        "--unsafe-no-fsync",
        f"--listen-client-urls={url}",
        f"--advertise-client-urls={url}",
        f"--listen-peer-urls={peer_url}",
        f"--initial-advertise-peer-urls={peer_url}",
        f"--initial-cluster=default={peer_url}",
    ]


def _list_api_server_flags(etcd_port: int, port: int) -> list[str]:
    return [
        f"--etcd-servers=http://127.0.0.1:{etcd_port}",
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        f"--secure-port={port}",
        "--endpoint-reconciler-type=none",
        "--tls-cert-file=tls.crt",
        "--tls-private-key-file=tls.key",
        "--token-auth-file=tokens.csv",
        "--anonymous-auth=false",
        "--allow-privileged=true",
        "--service-account-key-file=tls.key",
        "--service-account-signing-key-file=tls.key",
        "--service-account-issuer=https://127.0.0.1",
        "--service-cluster-ip-range=10.96.0.0/16",
        "--enable-priority-and-fairness=false",
    ]


def _list_plugin_flags(webhooks: bool) -> list[str]:
    disabled = [*_DISABLED_ADMISSION_PLUGINS, *(() if webhooks else _WEBHOOK_PLUGINS)]
    # Without kube-proxy, a Service is reached only at the addresses of its pods.
    return [f"--disable-admission-plugins={','.join(disabled)}", "--enable-aggregator-routing"]


def _wait_until_ready(
    control_plane: ControlPlane, api_server: subprocess.Popen[bytes], log: Path
) -> None:
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while api_server.poll() is None and time.monotonic() < deadline:
        try:
            # Until /readyz passes, discovery lists only some of the built-in API groups.
            control_plane.request_text("GET", "/readyz")
            for namespace in ("default", "kube-system"):
                control_plane.request("GET", f"/api/v1/namespaces/{namespace}")
        except (OSError, ApiError):
            control_plane.close()
            time.sleep(0.2)
        else:
            return
    raise RuntimeError(f"kube-apiserver did not start:\n{log.read_text()[-3000:]}")


def _find_free_ports(count: int) -> list[int]:
    # All sockets stay open until the end, so that no port is returned twice.
    with ExitStack() as stack:
        servers = [
            stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)
        ]
        return [server.getsockname()[1] for server in servers]


class Authority(NamedTuple):
    """A CA that signs certificates."""

    name: x509.Name
    key: Any


def write_certificate(
    folder: Path, names: Collection[x509.GeneralName], issuer: Authority | None = None
) -> None:
    """Write a ``tls.crt`` for these names, self-signed by default, and its ``tls.key``."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "test")])
    issuer = issuer or Authority(name, key)
    now = datetime.now(UTC)
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(issuer.name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName(names), critical=False)
        .sign(issuer.key, hashes.SHA256())
    )
    (folder / "tls.crt").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))
    (folder / "tls.key").write_bytes(
        key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.TraditionalOpenSSL,
            serialization.NoEncryption(),
        )
    )


def _write_configuration(folder: Path, port: int, token: str) -> None:
    cluster = {"server": f"https://127.0.0.1:{port}", "certificate-authority": "tls.crt"}
    files: Mapping[str, object] = {
        "kubeconfig": {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "test",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
        },
        # The default plugins and weights; only rate limits and backoff differ.
        "scheduler.json": {
            "apiVersion": "kubescheduler.config.k8s.io/v1",
            "kind": "KubeSchedulerConfiguration",
            "leaderElection": {"leaderElect": False},
            "podMaxBackoffSeconds": 1,
            "clientConnection": {"kubeconfig": "kubeconfig", "qps": 2000, "burst": 2000},
        },
    }
    for name, content in files.items():
        (folder / name).write_text(json.dumps(content))
    (folder / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
