"""An empty AWS account on 127.0.0.1: moto, with ``MockEks`` in place of moto's EKS.

moto cannot create regional NAT gateways or IPv6 subnets, so designs that use them can be planned
but not applied and read back.
"""

from __future__ import annotations

import json
import logging
import os
import re
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from functools import cache
from pathlib import Path

_EKS_CREDENTIAL_SCOPE = re.compile(r"/(?P<region>[a-z0-9-]+)/eks/aws4_request")


@contextmanager
def run_mock_aws(module: str = __name__, *arguments: str) -> Iterator[str]:
    """Start the mock and yield its URL. It runs in a subprocess because moto's state is global."""
    settings = {"MOTO_IAM_LOAD_MANAGED_POLICIES": "true", "AWS_EC2_METADATA_DISABLED": "true"}
    with subprocess.Popen(
        [sys.executable, "-m", module, *arguments],
        cwd=Path(__file__).parents[2],
        env=os.environ | settings,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as server:
        try:
            url = server.stdout.readline().strip()
            assert url, "The AWS mock did not start; see stderr."
            yield url
        finally:
            server.kill()


def connect_to_mock(
    service: str, url: str, region: str, key: str = "testing", secret: str = "testing"
) -> closing:
    """Return a context with a client that reaches only the mock at ``url``."""
    from boto3.session import Session
    from botocore.config import Config

    session = Session(key, secret, region_name=region)
    return closing(session.client(service, endpoint_url=url, config=Config(proxies={})))


def correct_moto() -> None:
    """Correct the responses that differ from AWS, which the provider would report as drift."""
    from moto.autoscaling.models import FakeAutoScalingGroup
    from moto.ec2.models.launch_templates import LaunchTemplateVersion

    create_version, update_group = LaunchTemplateVersion.__init__, FakeAutoScalingGroup.update

    def create_version_without_template_tags(version, *arguments, **options):
        create_version(version, *arguments, **options)
        listed = version.data.get("TagSpecifications", [])
        listed[:] = [each for each in listed if each["ResourceType"] != "launch-template"]

    def update_group_and_keep_policy(group, **changes):
        policy = group.mixed_instances_policy
        update_group(group, **changes)
        replacements = ("mixed_instances_policy", "launch_template", "launch_config_name")
        if not any(map(changes.get, replacements)):
            group.mixed_instances_policy = policy

    LaunchTemplateVersion.__init__ = create_version_without_template_tags
    FakeAutoScalingGroup.update = update_group_and_keep_policy


def _build_request_handler() -> type:
    from werkzeug.serving import WSGIRequestHandler

    class BufferedHandler(WSGIRequestHandler):
        """Sends the headers and the body of a reply together.

        If the headers arrive before its writer has finished, the AWS SDK for Go closes the
        connection and loses a body that follows. It then retries, but eksctl disables that for STS.
        """

        wbufsize = -1

        def handle_expect_100(self) -> bool:
            accepted = super().handle_expect_100()
            self.wfile.flush()
            return accepted

    return BufferedHandler


def serve_mock_aws(
    eks_in_region: Callable,
    settle: Callable[[], None] = lambda: None,
    replies: Mapping[str, object] | None = None,
) -> None:
    """Answer requests until the parent exits. ``settle`` runs after each one.

    ``replies`` has the JSON reply to each ``X-Amz-Target`` that moto does not implement.
    """
    from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
    from werkzeug.serving import make_server
    from werkzeug.wrappers import Request, Response

    correct_moto()
    moto = DomainDispatcherApplication(create_backend_app)
    lock = threading.Lock()  # moto's backends are not thread-safe

    @Request.application
    def respond(request: Request) -> Response:
        if request.method == "CONNECT":
            return Response("Tests must not reach other hosts.", status=403)
        target = request.headers.get("X-Amz-Target")
        if replies and target in replies:
            return Response(json.dumps(replies[target]), mimetype="application/x-amz-json-1.1")
        with lock:
            if scope := _EKS_CREDENTIAL_SCOPE.search(request.headers.get("Authorization", "")):
                response = eks_in_region(scope["region"]).respond(request)
            else:
                response = Response.from_app(moto, request.environ, buffered=True)
            settle()
            return response

    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    handler = _build_request_handler()
    server = make_server("127.0.0.1", 0, respond, threaded=True, request_handler=handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    sys.stdout.write(f"http://127.0.0.1:{server.port}\n")
    sys.stdout.flush()
    sys.stdin.read()  # returns when the parent exits, even if it was killed


if __name__ == "__main__":
    from tests.support.mock_eks import MockEks

    serve_mock_aws(cache(MockEks))
