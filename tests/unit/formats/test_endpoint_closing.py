"""A change closes the public API endpoint only after the private one has answered."""

import re
import shutil

import pytest
from advisor.formats.cloudformation.changes import plan_rollout as plan_stack_rollout
from advisor.formats.kops.changes import plan_rollout as plan_kops_rollout
from advisor.formats.terraform.writing.changes import plan_rollout as plan_terraform_rollout

from advisor.catalog import bundled
from advisor.changes.transition import Transition
from advisor.formats.aws.writing.endpoint_closing import EksEndpoints, require_private_server
from advisor.formats.editing.rollout import EditedFiles
from advisor.formats.eksctl.planner.rollout import plan_rollout as plan_eksctl_rollout
from advisor.formats.exporting.step_script import render_step_script
from advisor.formats.importer import import_file
from advisor.formats.steps.lines import Command
from advisor.formats.writing import export
from tests.support.fake_tools.aws import FakeAws, fail
from tests.support.fake_tools.call import ToolError
from tests.support.fake_tools.toolbox import Toolbox
from tests.support.protected_designs import PRIVATE_API, export_in_turn
from tests.support.step_scripts import find_misnamed_steps
from tests.support.tables import EKS, EKSCTL, build_design, named_cases

OFFICE = {"network.api_client_cidrs": ["192.168.0.0/24"]}
BASES = {
    "eksctl": EKSCTL,
    "cloudformation": EKS,
    "terraform": EKS | {"provisioner.tool": "terraform"},
    "kops": {},
}
MILESTONES = {
    "admit": "authorize-security-group-ingress",
    "enable": "endpointPrivateAccess=true",
    "test": r'test_private_\w+ "',
    "close": r"--public-access=false|execute-change-set|(?:tofu|terraform) apply|kops replace",
    "revoke": "revoke-security-group-ingress",
}


def list_milestones(steps):
    commands = [step for step in steps if isinstance(step, Command)]
    return [name for c in commands for name, pattern in MILESTONES.items() if re.search(pattern, c)]


def plan_exports(target, *changes):
    return export_in_turn(target, *(build_design(BASES[target] | c) for c in changes)).change_steps


WITH_TEMPORARY_RULES = ["admit", "admit", "enable", "test", "close", "revoke"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("repeats", [1, 2], ids=["the next export", "a later one"])
@named_cases(
    "target, milestones",
    {
        "eksctl": ("eksctl", ["admit", "admit", "enable", "test", "close"]),
        "CloudFormation": ("cloudformation", WITH_TEMPORARY_RULES),
        "Terraform": ("terraform", WITH_TEMPORARY_RULES),
        "kops": ("kops", ["test", "close"]),
    },
)
def test_an_export_tests_private_access_first(target, milestones, repeats):
    steps = plan_exports(target, {}, *[PRIVATE_API | OFFICE] * repeats)
    assert list_milestones(steps) == milestones
    assert find_misnamed_steps(steps) == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", BASES)
@pytest.mark.parametrize(
    "changes", [[PRIVATE_API] * 2, [{}, PRIVATE_API, {}]], ids=["always private", "public again"]
)
def test_no_other_export_has_the_test(target, changes):
    assert "test" not in list_milestones(plan_exports(target, *changes))


PLANNERS = {
    "eksctl": plan_eksctl_rollout,
    "cloudformation": plan_stack_rollout,
    "terraform": plan_terraform_rollout,
    "kops": plan_kops_rollout,
}


def plan_edit(target, before, after, name="shop"):
    designs = [build_design(BASES[target] | changes) for changes in (before, after)]
    exports = [export(target, design, bundled()) for design in designs]
    old, new = ({each.file: re.sub(r"\bshop\b", name, each.text)} for each in exports)
    imported = import_file(new[exports[1].file].encode(), exports[1].file, catalog=bundled())
    transition = Transition(*designs, bundled(), is_running=True)
    return PLANNERS[target](EditedFiles(transition, old, new, imported)).steps


@pytest.mark.slow(except_first=True)
@named_cases(
    "target, before, after, milestones",
    {
        "eksctl": ("eksctl", {}, PRIVATE_API, ["admit", "enable", "test", "close"]),
        "no new rule": (
            "cloudformation",
            OFFICE,
            PRIVATE_API | OFFICE,
            ["enable", "test", "close"],
        ),
        "a new rule": ("cloudformation", {}, PRIVATE_API | OFFICE, WITH_TEMPORARY_RULES[1:]),
        "Terraform": ("terraform", {}, PRIVATE_API | OFFICE, WITH_TEMPORARY_RULES[1:]),
        "already private": ("terraform", PRIVATE_API, PRIVATE_API | OFFICE, ["close"]),
        "kops": ("kops", {}, PRIVATE_API, ["test", "close"]),
        "kops, still public": ("kops", {}, {"security.ssh_cidrs": ["10.1.0.0/24"]}, ["close"]),
    },
)
def test_an_edit_of_the_users_files_tests_private_access_first(target, before, after, milestones):
    assert list_milestones(plan_edit(target, before, after)) == milestones


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("name", "word"), [("shop", "shop"), ("Shop_1", '"${CLUSTER:?set')])
def test_a_name_that_was_not_read_exactly_is_asked_for(name, word):
    steps = "\n".join(plan_edit("cloudformation", {}, PRIVATE_API, name))
    assert set(re.findall(r"aws eks \S+ --region \S+ --name (\S+)", steps)) == {word}


class FakeEndpoints(FakeAws):
    """A cluster that has only its public endpoint."""

    def __init__(self):
        super().__init__()
        self.is_private, self.rules = False, []

    def eks_describe_cluster(self, command, call):
        cluster = super().eks_describe_cluster(command, call)["cluster"]
        access = {"endpointPublicAccess": True, "endpointPrivateAccess": self.is_private}
        cluster["resourcesVpcConfig"] |= access
        return {"cluster": cluster | {"certificateAuthority": {"data": "Y2E="}}}

    def eks_update_cluster_config(self, command, call):
        if self.is_private:
            fail(command, "InvalidParameterException", "Cluster is already at the desired state")
        self.is_private = True

    def ec2_authorize_security_group_ingress(self, command, call):
        version, cidr, description = re.findall(
            r"CidrIp(v6)?=(.+),Description=(.+)\}", command.get("ip-permissions")
        )[0]
        rule = {f"CidrIp{version or 'v4'}": cidr, "Description": description}
        if (rule := rule | {"SecurityGroupRuleId": cidr}) in self.rules:
            fail(command, "InvalidPermission.Duplicate", "the specified rule already exists")
        self.rules.append(rule)

    def ec2_describe_security_group_rules(self, command, call):
        permanent = {"SecurityGroupRuleId": "own", "CidrIpv4": "10.0.0.0/16"}
        return {"SecurityGroupRules": [permanent, *self.rules]}

    def ec2_revoke_security_group_ingress(self, command, call):
        assert command.options["security-group-rule-ids"] == ["10.0.0.0/16", "fd00::/8"]
        self.rules = []


def run_steps(toolbox, folder, steps):
    (folder / "change.sh").write_text(render_step_script(steps))
    return toolbox.run(["bash", "change.sh"], folder, {"TMPDIR": str(folder)})


def time_out(call):
    raise ToolError("curl: (28) Connection timed out", 28)


needs_bash = pytest.mark.skipif(not shutil.which("bash"), reason="needs Bash")
CLOSE = Command("eksctl close")


@pytest.mark.slow
@needs_bash
def test_the_script_stops_until_the_private_endpoint_answers(tmp_path):
    toolbox, account = Toolbox(tmp_path / "bin"), FakeEndpoints()
    before, after = EksEndpoints("shop", " --region eu-central-1").plan_closing(
        ["10.0.0.0/16", "fd00::/8"]
    )
    toolbox.tools |= {"aws": account, "curl": time_out}
    stopped = run_steps(toolbox, tmp_path, [*before, CLOSE, *after])
    assert (stopped.code, stopped.find(CLOSE)) == (1, [])
    assert "so it stays public" in stopped.output
    toolbox.tools["curl"] = lambda call: ""
    repeated = run_steps(toolbox, tmp_path, [*before, CLOSE, *after])
    assert (repeated.code, account.rules, account.is_private) == (0, [], True), repeated.output
    assert repeated.find("--connect-to ::looked-up:443") < repeated.find(CLOSE)


@needs_bash
@pytest.mark.parametrize(
    ("address", "closes"),
    [
        ("10.0.1.5", True),
        ("172.31.0.1", True),
        ("172.32.0.1", False),
        ("100.20.0.1", False),
        ("", False),
    ],
)
def test_kops_needs_a_private_address(address, closes, tmp_path):
    toolbox = Toolbox(tmp_path / "bin")
    toolbox.tools["curl"] = (lambda call: address) if address else time_out
    toolbox.tools["kubectl"] = lambda call: "https://api.test"
    run = run_steps(toolbox, tmp_path, [*require_private_server("shop"), CLOSE])
    assert (run.code == 0, bool(run.find(CLOSE))) == (closes, closes)
