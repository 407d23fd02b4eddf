"""The controller as kops installs it: kops renders the add-on for the exported cluster."""

from __future__ import annotations

import base64
from pathlib import Path
from typing import Any

import yaml
from cryptography import x509

from advisor.formats.writing import Export
from tests.support import oracles
from tests.support.control_plane import write_certificate
from tests.support.script_cluster.upstream import CONTROLLER


def render_kops_addon(exported: Export, folder: Path) -> list[dict[str, Any]]:
    """Return the add-on's objects, after what cert-manager would do for them.

    The CRDs are left out: the compiled controller is newer than that of kops, and needs its own.
    """
    folder.mkdir()
    verdict = oracles.kops({"cluster": exported}, folder)["cluster"]
    assert verdict.accepted, verdict.message
    (file,) = folder.glob(f"files/cluster/data/aws_s3_object_*-addons-{CONTROLLER}.*")
    documents = file.read_text().split("\n---\n")
    objects = [yaml.safe_load(d) for d in documents if "\nkind: CustomResourceDefinition" not in d]
    (certificate,) = (each for each in objects if each["kind"] == "Certificate")
    secret = _issue(certificate["spec"], folder)
    for each in objects:
        for webhook in each.get("webhooks", ()):
            webhook["clientConfig"]["caBundle"] = secret["data"]["tls.crt"]
    return [secret, *(each for each in objects if each["apiVersion"] != "cert-manager.io/v1")]


def _issue(request: dict[str, Any], folder: Path) -> dict[str, Any]:
    write_certificate(folder, list(map(x509.DNSName, request["dnsNames"])))
    names = ("tls.crt", "tls.key")
    data = {name: base64.b64encode((folder / name).read_bytes()).decode() for name in names}
    metadata = {"name": request["secretName"]}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}
