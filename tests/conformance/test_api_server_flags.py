"""The check of API server flags agrees with the installed kube-apiserver.

The server never starts: without etcd servers, it stops after it has listed the errors in its flags.
"""

from __future__ import annotations

import subprocess

import pytest

from advisor.formats.kubeadm.component_flags import find_rejected_flags
from advisor.formats.reader_context import DocumentView
from tests.support.programs import require_program

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("kube-apiserver")]

OIDC = {"oidc-issuer-url": "https://issuer.invalid", "oidc-client-id": "kubectl"}
CASES = [
    ({"authorization-mode": "Node,Webhook"}, "Webhook's authorization config file not passed"),
    ({"authorization-mode": "ABAC"}, "ABAC's authorization policy file not passed"),
    ({"authorization-mode": "Node,RBAC"}, "authorization-mode"),
    ({"oidc-client-id": "kubectl"}, "must be specified together"),
    (OIDC | {"authentication-config": "none.yaml"}, "mutually exclusive"),
    (OIDC, "oidc-"),
    ({"logging-format": "xml"}, "Unsupported log format"),
    *(
        ({"service-node-port-range": ports}, "service-node-port-range")
        for ports in ("30000:32767", "32767-30000", "30000-70000", "30000+2000")
    ),
]
"""Flags, and what the server prints if it rejects them."""


@pytest.mark.parametrize(("flags", "error"), CASES, ids=str)
def test_flags_are_rejected_as_by_the_server(flags: dict[str, str], error: str, tmp_path) -> None:
    command = [
        require_program("kube-apiserver"),
        "--bind-address=127.0.0.1",
        "--advertise-address=192.0.2.1",
        f"--cert-dir={tmp_path}",
        *(f"--{name}={value}" for name, value in flags.items()),
    ]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=120)
    errors = [line for line in done.stderr.splitlines() if line.startswith("E")]
    server = DocumentView({"extraArgs": flags}, (0,), set())
    assert errors
    assert any(find_rejected_flags(server)) == (error in "".join(errors))
