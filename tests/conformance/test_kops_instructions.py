"""The README of a kops export works from top to bottom against the fake tools."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from tests.support.exported_folders import ExportedFolder, answer_preset
from tests.support.fake_tools.call import Call, ToolError
from tests.support.pasting import read_blocks

pytestmark = [pytest.mark.conformance, pytest.mark.needs("kubectl")]

CREATE = "./apply.sh --create --yes"
KARPENTER = {
    "autoscaling.engine": "karpenter",
    "autoscaling.interruption": "karpenter",
    "nodes.pools[workers].kind": "karpenter",
    "nodes.pools[workers].spot_percent": 100,
}
CILIUM_GATEWAY = {"load_balancing.ingress": "gateway-api-cilium", "network.encryption": "ipsec"}
CERT_MANAGER = {"load_balancing.tls": "cert-manager"}
WITHOUT_IRSA = {"identity.irsa": False, "addons.pod_identity_webhook": False}


def export_kops(tmp_path: Path, changes: dict) -> ExportedFolder:
    folder = ExportedFolder(tmp_path, "kops", answer_preset("ha-kops", changes))
    kops = folder.toolbox.tools["kops"]

    def start_without_keys(call: Call) -> str:
        if call.arguments[:2] == ["get", "secrets"]:
            raise ToolError("Error: no secrets found")
        return kops(call)

    folder.toolbox.tools["kops"] = start_without_keys
    return folder


@pytest.mark.parametrize("changes", [KARPENTER, CILIUM_GATEWAY, CERT_MANAGER])
def test_the_readme_runs_and_leaves_no_key_in_the_folder(tmp_path: Path, changes: dict) -> None:
    folder = export_kops(tmp_path, changes)
    before = set(folder.path.iterdir())
    teardown = read_blocks((folder.path / "README.md").read_text())[-2:]
    run = folder.run_shell(" &&\n".join((CREATE, *teardown)), typed="ha-kops\n")
    assert run.code == 0, run.output
    assert run.find("kops delete cluster") == [len(run.calls) - 1]
    assert re.search(r"secret: [\w+/]{43}=", run.input)
    assert bool(re.search(r"\(aes\)\) [0-9a-f]{40} 128", run.input)) == (changes is CILIUM_GATEWAY)
    assert {path.name for path in set(folder.path.iterdir()) - before} == {"clusters"}


def test_the_gateway_crds_are_applied_as_soon_as_the_api_answers(tmp_path: Path) -> None:
    folder = export_kops(tmp_path, CILIUM_GATEWAY)
    failures = iter(range(3))

    def start_slowly(call: Call) -> str:
        if "/readyz" in call.arguments and next(failures, None) is not None:
            raise ToolError("connection refused")
        return folder.toolbox.kubectl(call)

    folder.toolbox.tools["kubectl"] = start_slowly
    run = folder.run_shell(CREATE, FAKE_FAILURE="kops validate")
    assert run.calls[-1].startswith("kops validate"), run.output
    assert run.find("v1.3.0/experimental-install.yaml")[0] < run.find("kops validate")[0]


def test_the_cilium_operator_is_replaced_without_a_rollout(tmp_path: Path) -> None:
    """With one control plane node, a rollout has no second node for the new pod."""
    run = export_kops(tmp_path, CILIUM_GATEWAY).run("addons/install.sh", "cilium")
    assert run.code == 0, run.output
    assert run.find("delete pods --selector=io.cilium/app=operator")
    assert not run.find("rollout")


def test_karpenter_gets_the_spot_role_once(tmp_path: Path) -> None:
    folder = export_kops(tmp_path, KARPENTER)
    runs = folder.run("prepare.sh"), folder.run("prepare.sh")
    assert [(run.code, len(run.find("spot.amazonaws.com"))) for run in runs] == [(0, 1), (0, 1)]


def test_cert_manager_needs_a_public_hosted_zone(tmp_path: Path) -> None:
    run = export_kops(tmp_path, CERT_MANAGER).run("preflight.sh", FAKE_PRIVATE_ZONE="yes")
    assert run.code == 1
    assert "no public Route 53 hosted zone contains apps.acme.test" in run.output


def test_cert_manager_uses_the_control_plane_role_without_irsa(tmp_path: Path) -> None:
    path = export_kops(tmp_path, CERT_MANAGER | WITHOUT_IRSA).path
    policy = yaml.safe_load((path / "aws/addons.yaml").read_text())["Resources"]
    assert "route53:GetChange" in str(policy["ControlPlanePolicy1"])
    cluster, control_plane, *_ = yaml.safe_load_all((path / "ha-kops.yaml").read_text())
    assert cluster["spec"]["certManager"] == {"enabled": True}
    assert control_plane["spec"]["instanceMetadata"]["httpPutResponseHopLimit"] == 3
