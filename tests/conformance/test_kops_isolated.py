"""A kops cluster without internet egress has its mirrors and VPC endpoints before it boots."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from advisor.catalog import bundled
from advisor.explore.platforms import apply_decision
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.network.endpoints import add_required_endpoints, endpoint_facts
from tests.support import oracles
from tests.support.exported_folders import ExportedFolder, answer_preset
from tests.support.oracles import cfn_lint
from tests.support.pasting import read_blocks

pytestmark = [pytest.mark.conformance, pytest.mark.long]

ECR = "111122223333.dkr.ecr.eu-central-1.amazonaws.com"
DIGEST = f"sha256:{'0' * 64}"


@pytest.fixture(scope="module")
def design() -> Design:
    isolated = apply_decision(answer_preset("ha-kops"), "network-access", "isolated")
    answers = {"security.image_registry": ECR, "network.peer_cidrs": ["192.168.8.0/22"]}
    return add_required_endpoints(paths.replace(isolated, answers))


@pytest.mark.needs("kubectl")
def test_the_readme_prepares_what_nodes_download(tmp_path: Path, design: Design) -> None:
    folder = ExportedFolder(tmp_path, "kops", design)
    blocks = read_blocks((folder.path / "README.md").read_text())
    run = folder.run_shell(
        " &&\n".join(("./apply.sh --create --yes", *blocks[-2:])), typed="ha-kops\n"
    )
    assert run.code == 0, run.output
    steps = ("s3 mb", "kops replace", "--copy", "--phase network", "aws/endpoints.yaml")
    positions = [run.find(step)[0] for step in (*steps, "--yes --admin")]
    assert positions == sorted(positions)
    assert run.find("put-bucket-policy --bucket acme-state-assets")
    assert run.find("stack-delete-complete")[-1] < run.find("kops delete cluster")[0]
    cluster = next(yaml.safe_load_all((folder.path / "ha-kops.yaml").read_text()))
    assert cluster["spec"]["assets"] == {
        "containerRegistry": ECR,
        "fileRepository": "https://acme-state-assets.s3.eu-central-1.amazonaws.com",
    }


def test_the_stack_has_every_endpoint_of_the_design(tmp_path: Path, design: Design) -> None:
    text = (ExportedFolder(tmp_path, "kops", design).path / "aws/endpoints.yaml").read_text()
    assert cfn_lint(text) == []
    services = re.findall(r"ServiceName: com\.amazonaws\.eu-central-1\.(\S+)", text)
    assert services == list(design.network.endpoints)


def run_pause_image_hook(root: Path, design: Design, setting: str) -> str:
    """Run the hook on a node with a containerd ``setting``, and return the arguments of ctr."""
    spec = next(yaml.safe_load_all(export("kops", design, bundled()).text))["spec"]
    (hook,) = spec["hooks"]
    (script,) = (file["content"] for file in spec["fileAssets"] if file["path"] in hook["manifest"])
    (root / "config.toml").write_text(
        f'[plugins]\n      {setting}\n      sandboxer = "podsandbox"\n'
    )
    response = json.dumps({"auth": {ECR: {"username": "AWS", "password": "c2Vj/cmV0=="}}})
    tools = {"ctr": 'echo "$@"', "ecr-credential-provider": f"cat >request && echo '{response}'"}
    for name, body in tools.items():
        (root / name).write_text(f"#!/bin/sh\n{body}\n")
        (root / name).chmod(0o755)
    command = ["sh", "-c", script.replace("/etc/containerd/", "")]
    environment = {"PATH": f"{root}:/usr/bin:/bin"}
    return subprocess.check_output(command, cwd=root, env=environment, text=True)


@pytest.mark.parametrize(
    ("setting", "image"),
    [
        (f'sandbox = "{ECR}/pause:3.10.1@{DIGEST}"', f"{ECR}/pause@{DIGEST}"),
        (f'sandbox_image = "{ECR}/k8s/pause:3.10.1"', f"{ECR}/k8s/pause:3.10.1"),
    ],
    ids=["containerd 2 with a digest", "containerd 1.7"],
)
def test_nodes_pull_the_pause_image_with_ecr_credentials(tmp_path, design, setting, image) -> None:
    arguments = run_pause_image_hook(tmp_path, design, setting)
    assert arguments.startswith("--namespace k8s.io images pull --user AWS:c2Vj/cmV0== ")
    assert arguments.endswith(f" --label io.cri-containerd.pinned=pinned {image}\n")
    assert json.loads((tmp_path / "request").read_text())["image"] == image


def test_no_other_registry_gets_the_ecr_password(tmp_path: Path, design: Design) -> None:
    assert run_pause_image_hook(tmp_path, design, 'sandbox = "mirror.test/pause:3.10.1"') == ""
    elsewhere = paths.replace(design, {"security.image_registry": "mirror.test"})
    assert "hooks:" not in export("kops", elsewhere, bundled()).text


def test_calico_needs_no_package_from_the_internet(design: Design) -> None:
    calico = paths.replace(design, {"network.cni": "calico", "network.encryption": "none"})
    assert "wireguardEnabled: false" in export("kops", calico, bundled()).text


@pytest.mark.parametrize("mode", ["none", "external"])
def test_the_nat_mode_is_read_back(design: Design, mode: str) -> None:
    exported = export("kops", paths.replace(design, {"network.nat.mode": mode}), bundled())
    imported = import_file(exported.text.encode(), exported.file, catalog=bundled())
    assert imported.design.network.nat.mode == mode
    assert not endpoint_facts(imported.design).get("missing_endpoints")


@pytest.mark.needs("go")
def test_kops_renders_no_nat_gateway_and_no_public_download(tmp_path: Path, design: Design) -> None:
    verdict = oracles.kops({"isolated": export("kops", design, bundled())}, tmp_path)["isolated"]
    assert verdict.accepted, verdict
    files = [path for path in (tmp_path / "files").rglob("*") if path.is_file()]
    # The completed spec names some upstream images, which kops remaps in the add-on manifests.
    rendered = "\n".join(path.read_text() for path in files if "completed" not in path.name)
    assert 'resource "aws_nat_gateway"' not in rendered
    images = set(re.findall(r"(?m)^[ -]*image: (\S+/\S+)", rendered))
    assert {image.partition("/")[0] for image in images} == {ECR}
    assert "pull-pause-image.service" in rendered
    assert "https://acme-state-assets.s3" in rendered
    assert "https://dl.k8s.io" not in rendered
