"""The README of an EKS export, run from the first command to the end of the teardown."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from tests.conformance.sample_sizes import FULL
from tests.support.exported_folders import ExportedFolder, answer_preset
from tests.support.fake_tools.call import Call, ToolError
from tests.support.fake_tools.eks_account import FakeEksAccount
from tests.support.fake_tools.eksctl import FakeEksctl
from tests.support.fake_tools.toolbox import PUBLIC_ADDRESS, ScriptRun, Tool
from tests.support.pasting import read_blocks

pytestmark = pytest.mark.conformance

OFFICE_HOST, VPC_HOST = "192.168.8.10", "10.0.32.10"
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
CASES = [
    (name, target)
    for number, name in enumerate(DESIGNS)
    for target in ("eksctl", "cloudformation")
    if FULL or number < 2 or ((number < 4 or name == "pod-subnets-auto") and target == "eksctl")
]


class Operator:
    """Follows the README of an export in an empty account."""

    def __init__(self, root: Path, name: str, target: str) -> None:
        preset, changes, address = DESIGNS[name]
        self.name, self.account = preset, FakeEksAccount(address)
        self.folder = ExportedFolder(root, target, answer_preset(preset, changes))
        tools = self.folder.toolbox.tools
        tools |= {"aws": self.account, "eksctl": FakeEksctl(self.account)}
        tools |= {tool: self._require_cluster(tools[tool]) for tool in ("kubectl", "helm")}
        readme = (self.folder.path / "README.md").read_text()
        self.setup, _, self.teardown = readme.partition("## Tear down")

    def _require_cluster(self, tool: Tool) -> Tool:
        def answer(call: Call) -> str:
            if call.arguments[0] not in ("version", "pull", "template"):
                if not self.account.has_kubeconfig:
                    raise ToolError("error: current-context is not set")
                if call.arguments[0] != "config" and not self.account.require_api().has_nodes:
                    raise ToolError("error: timed out waiting for the condition")
            return tool(call)

        return answer

    def run(self, commands: str, **settings: str) -> ScriptRun:
        return self.folder.run_shell(
            commands, typed=f"{self.name}\n", BUCKET="templates", **settings
        )

    def follow(self, text: str) -> None:
        """Run each block, and connect or disconnect the VPC where the text says so."""
        previous = ""
        for prose, commands in re.findall(r"(.*?)```sh\n(.*?)```", text, re.DOTALL):
            if change := re.findall(r"(Connect|Remove) your", prose):
                self.account.is_connected = change[-1] == "Connect"
            preview = f"{previous.rstrip()} &&\n" if "change set in the same shell" in prose else ""
            run, previous = self.run(preview + commands), commands
            assert run.code == 0, f"{commands}\n{run.output}"


@pytest.mark.parametrize(("name", "target"), CASES)
def test_the_cluster_comes_up_and_is_deleted(tmp_path: Path, name: str, target: str) -> None:
    operator = Operator(tmp_path, name, target)
    operator.follow(operator.setup)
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
    step = operator.setup.partition("## Step 2")[2]
    run = operator.run(re.search(r"```sh\n(.*?)```", step, re.DOTALL)[1])
    assert run.code == 0, run.output
    assert yaml.safe_load(run.input)["vpc"]["publicAccessCIDRs"] == [f"{PUBLIC_ADDRESS}/32"]
    assert not operator.account.cluster.is_public
    assert "publicAccess: true" not in (operator.folder.path / f"{operator.name}.yaml").read_text()


def test_a_rolled_back_stack_can_be_deployed_again(tmp_path: Path) -> None:
    operator = Operator(tmp_path, "eks-standard", "cloudformation")
    deploy = re.search(r"aws cloudformation deploy --region.*", operator.setup)[0]
    deploy = deploy.removesuffix(" &&")
    assert "VcpuLimitExceeded" in operator.run(deploy, FAKE_QUOTA="VcpuLimitExceeded").output
    assert "can not be updated" in operator.run(deploy).output
    operator.follow(operator.teardown.replace("./teardown.sh\n", ""))
    assert operator.run(deploy).code == 0
    assert "If the first deployment fails" in operator.setup


@pytest.mark.parametrize("failure", ["create-vpc-endpoint", "enable-secrets-encryption"])
def test_a_partly_created_cluster_is_deleted(tmp_path: Path, failure: str) -> None:
    operator = Operator(tmp_path, "eks-standard", "eksctl")
    creation = read_blocks(operator.setup.partition("## Step 2")[2])[0]
    assert operator.run(f"./prepare.sh && {creation}", FAKE_FAILURE=failure).code != 0
    assert not operator.account.cluster.is_protected
    operator.follow(operator.teardown.replace("./teardown.sh\n", ""))
    assert operator.account.cluster is None


def test_the_api_is_closed_after_a_failed_creation(tmp_path: Path) -> None:
    operator = Operator(tmp_path, "private-karpenter", "eksctl")
    creation = read_blocks(operator.setup.partition("## Step 2")[2])[0]
    run = operator.run(creation, CREATOR_CIDR="192.88.98.0/24")
    assert run.code != 0
    assert "timed out waiting for the control plane" in run.output
    assert not operator.account.cluster.is_public
    assert not operator.run(creation).find("eksctl"), "an existing cluster is left alone"


def test_preflight_stops_before_a_private_cluster_that_would_admit_no_one(tmp_path: Path) -> None:
    run = ExportedFolder(tmp_path, "eksctl", answer_preset("eks-private", MIRROR)).run(
        "preflight.sh"
    )
    assert run.code == 1
    assert "network.peer_cidrs: Set the CIDR" in run.output
