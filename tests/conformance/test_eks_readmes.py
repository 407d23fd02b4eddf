"""The README of an EKS export, run from the first command to the end of the teardown."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.applied_folders import VPC_HOST, AppliedFolder, list_writes
from tests.support.exported_folders import ExportedFolder, answer_preset
from tests.support.fake_tools.toolbox import PUBLIC_ADDRESS, ScriptRun
from tests.support.pasting import read_blocks

pytestmark = [pytest.mark.conformance, pytest.mark.needs("kubectl")]

OFFICE_HOST = "192.168.8.10"
MIRROR = {"security.image_registry": "111122223333.dkr.ecr.eu-central-1.amazonaws.com"}
VPN = {"control_plane.private_path": "vpn", "network.peer_cidrs": ["192.168.8.0/22"]}
IPV6 = {"network.ip_family": "ipv6", "network.service_cidr": None}
BASTION = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
POD_CIDR = {"network.pod_vpc_cidr": "100.64.0.0/16"}
POD_SUBNETS = POD_CIDR | {"network.custom_networking": True}
DESIGNS = {
    "eks-standard": ("eks-standard", {}, OFFICE_HOST),
    "eks-private": ("eks-private", MIRROR | VPN, OFFICE_HOST),
    "private-karpenter": ("spot-saver", BASTION, VPC_HOST),
    "spot-saver": ("spot-saver", {}, OFFICE_HOST),
    "bastion-and-nat": ("eks-standard", BASTION, VPC_HOST),
    "eks-auto": ("eks-auto", {}, OFFICE_HOST),
    "ipv6": ("eks-standard", IPV6, OFFICE_HOST),
    "pod-subnets-auto": ("eks-auto", POD_CIDR, OFFICE_HOST),
    "pod-subnets-private": ("eks-private", MIRROR | VPN | POD_SUBNETS, OFFICE_HOST),
}


class Operator:
    """Follows the README of an export in an empty account."""

    def __init__(
        self, root: Path, name: str, target: str, *, has_real_scripts: bool = False
    ) -> None:
        preset, changes, address = DESIGNS[name]
        design = answer_preset(preset, changes)
        self.folder = AppliedFolder(root, target, design, has_real_scripts=has_real_scripts)
        self.name, self.account = preset, self.folder.account
        self.account.operator, self.account.is_connected = address, False
        readme = (self.folder.path / "README.md").read_text()
        self.setup, _, self.teardown = readme.partition("## Tear down")

    def create(self, **settings: str) -> ScriptRun:
        command = read_blocks(self.setup)[0]
        return self.folder.run(command, *["yes"] * 5, BUCKET="templates", **settings)

    def follow(self, text: str) -> None:
        """Run each block, and disconnect the VPC where the text says so."""
        for prose, commands in re.findall(r"(.*?)```sh\n(.*?)```", text, re.DOTALL):
            self.account.is_connected &= "Remove your" not in prose
            run = self.folder.run(commands, self.name)
            assert run.code == 0, f"{commands}\n{run.output}"


@pytest.mark.long(except_for={"name": list(DESIGNS)[:2]})
@pytest.mark.parametrize("target", ["eksctl", "cloudformation"])
@pytest.mark.parametrize("name", DESIGNS)
def test_the_cluster_comes_up_and_is_deleted(tmp_path: Path, name: str, target: str) -> None:
    operator = Operator(tmp_path, name, target, has_real_scripts=True)
    run = operator.create()
    if "Connect your" in operator.setup:
        assert "Cannot reach the Kubernetes API" in run.output
        operator.account.is_connected = True
        run = operator.folder.apply(BUCKET="templates")
    assert run.code == 0, run.output
    assert operator.account.cluster.is_protected
    operator.follow(operator.teardown)
    assert operator.account.cluster is None
    for stack in operator.account.stacks:
        assert f"stack {stack}" in operator.teardown, "the README must name what remains"


@pytest.mark.parametrize("name", ["private-karpenter", "eks-private"])
def test_eksctl_opens_a_private_api_only_to_its_host_and_only_at_first(
    tmp_path: Path, name: str
) -> None:
    operator = Operator(tmp_path, name, "eksctl")
    assert "Cannot reach the Kubernetes API" in operator.create().output
    assert operator.account.cluster.allowlist == [f"{PUBLIC_ADDRESS}/32"]
    assert not operator.account.cluster.is_public
    assert "publicAccess: true" not in (operator.folder.path / f"{operator.name}.yaml").read_text()


def test_a_rolled_back_stack_can_be_deployed_again(tmp_path: Path) -> None:
    operator = Operator(tmp_path, "eks-standard", "cloudformation")
    assert operator.create(FAKE_QUOTA="VcpuLimitExceeded").code == 1
    assert "To start again, run" in operator.folder.run("./apply.sh --yes").output
    operator.follow(operator.teardown.replace("./teardown.sh\n", ""))
    assert operator.create().code == 0


@pytest.mark.parametrize("failure", ["create-vpc-endpoint", "--deletion-protection"])
def test_a_partly_created_cluster_is_deleted(tmp_path: Path, failure: str) -> None:
    operator = Operator(tmp_path, "eks-standard", "eksctl")
    assert operator.create(FAKE_FAILURE=failure).code != 0
    assert not operator.account.cluster.is_protected
    operator.follow(operator.teardown.replace("./teardown.sh\n", ""))
    assert operator.account.cluster is None


def test_the_api_is_closed_after_a_failed_creation(tmp_path: Path) -> None:
    operator = Operator(tmp_path, "private-karpenter", "eksctl")
    run = operator.create(CREATOR_CIDR="192.88.98.0/24")
    assert run.code != 0
    assert "timed out waiting for the control plane" in run.output
    assert not operator.account.cluster.is_public
    assert not list_writes(operator.create()), "an existing cluster is left alone"


def test_preflight_stops_before_a_private_cluster_that_would_admit_no_one(tmp_path: Path) -> None:
    run = ExportedFolder(tmp_path, "eksctl", answer_preset("eks-private", MIRROR)).run(
        "preflight.sh"
    )
    assert run.code == 1
    assert "Connected network CIDRs: Set the CIDR" in run.output
