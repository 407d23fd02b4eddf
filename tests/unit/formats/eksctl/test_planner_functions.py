"""The shell functions of the eksctl planner, with tools that give prepared answers."""

import os
import shlex
import subprocess
from pathlib import Path

import pytest
import yaml

from advisor.formats.eksctl.file_steps import list_file_steps
from advisor.formats.eksctl.planner.running_cluster import CLUSTER_PARTS, NODE_GROUPS, PACKAGE
from advisor.formats.steps.library import Library, merge_functions
from advisor.formats.steps.lines import Command
from tests.support.eksctl_changes import build_draft
from tests.support.programs import require_program
from tests.support.tables import named_cases

LIBRARIES = (CLUSTER_PARTS, NODE_GROUPS, Library(PACKAGE, "creation.sh"))
TOOLS = r"""
CLUSTER=shop REGION=r KUBE=(--context shop)
answer() {
  local line
  echo "$*" >>calls
  [[ $* != *'-f -'* ]] || cat >input
  read -r line <&3 || { echo 'An unexpected call.' >>calls && return 1; }
  [[ $line != '!'* ]] || report_failure "$line" || return
  echo "$line"
}
aws() { answer "$@"; }
eksctl() { answer "$@"; }
curl() { answer "$@"; }
kubectl() { if [ "$2" = --local ]; then "$KUBECTL" "$@"; else answer "$@"; fi; }
exec 3<answers
"""
MISSING, NO_STACK, EXPIRED = "!ResourceNotFoundException", "!Stack with id x", "!ExpiredToken"


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(command, answers, kubectl=""):
    """Each call gets the next answer, and fails if that starts with "!". All must be used."""
    Path("answers").write_text("".join(f"{answer}\n" for answer in answers))
    script = "\n".join((*merge_functions(LIBRARIES).values(), TOOLS, command))
    variables = {"PATH": os.defpath, "KUBECTL": str(kubectl), "KUBECONFIG": os.devnull}
    done = subprocess.run(
        ["bash", "-c", script], env=variables, capture_output=True, text=True, check=False
    )
    calls = Path("calls").read_text()
    assert len(calls.splitlines()) == len(answers), calls + done.stderr
    return done.returncode, calls + done.stdout + done.stderr


UPDATED = ["u-1", "Successful"]
SUCCESSES = {
    "an IPv4 client": ("admit_api_client 10.1.0.0/16", ["sg-1", ""],
                       "FromPort=443,ToPort=443,IpRanges=[{CidrIp=10.1.0.0/16}]"),
    "an IPv6 client": ("admit_api_client fd00::/8", ["sg-1", ""], "Ranges=[{CidrIpv6=fd00::/8}]"),
    "IPv6 rules": ("has_api_client fd00::/8", ["sg-1", ""], "Ipv6=='fd00::/8' && FromPort==`443`"),
    "the rules of a client": ("revoke_api_client 10.1.0.0/16", ["sg-1", "sg-1", "a\tb", ""],
                              "--group-id sg-1 --security-group-rule-ids a b"),
    "add-on values": ("clear_addon_values dns", ["a: 1", "u-1", "Successful"],
                      "dns --configuration-values {}"),
    "no add-on values": ("clear_addon_values dns", ["{}"], ""),
    "the cluster's provider": ("delete_iam_oidc_provider", ["https://id/1", "arn", ""],
                               "ends_with(Arn, 'id/1')"),
    "a deleted provider": ("delete_iam_oidc_provider", ["https://id/1", ""], ""),
    "NodePools": ("patch_node_pools P", ["a b", ""], "patch a b --type merge --patch P"),
    "no NodePools": ("patch_node_pools P", [""], ""),
    "a released volume": ("require_migrated_volumes", ["pv-1 ebs.csi.aws.com Released"], ""),
    "the creator's policy": ("has_own_access_policy s role policy", [NO_STACK], "\nno\n"),
    "an existing entry": ("create_access_entry role s text", ["{}"], ""),
    "a label": ("""remove_node_label web '"a"'""", ["string", *UPDATED], '{"removeLabels": ["a"]}'),
    "a removed label": ("""remove_node_label web '"a"'""", ["null"], 'type(nodegroup.labels."a")'),
    "a taint": ("remove_node_taint web C", ["T", *UPDATED], "--nodegroup-name web --taints T"),
    "a removed taint": ("remove_node_taint web C", ["null"], "[?C] | [0].{removeTaints: [@]}"),
    "a small group": ("grow_node_group managed web 5", ["asg", "4", ""], "web --wait --nodes 5"),
    "a self-managed one": ("grow_node_group self-managed web 5", ["asg", "4", ""], "web --nodes 5"),
    "a group never shrinks": ("grow_node_group managed web 5", ["asg", "9"], ""),
    "a live size": ("read_live_size self-managed web 2 9", ["asg", "11"], "\n9\n"),
    "only a stack": ("is_cluster_started", [MISSING, "{}"], "\nyes\n"),
}  # fmt: skip
FAILURES = {
    "an empty issuer": ("delete_iam_oidc_provider", [""], "Cannot read the OIDC issuer"),
    "a bound volume": ("require_migrated_volumes", ["pv-1 ebs.csi.aws.com Bound"], "again: pv-1"),
    "a failed update": ("update_node_group web --labels L", ["u-1", "Failed", "why"], "Failed"),
    "a failed add-on": ("clear_addon_values dns", ["a: 1", "u-1", "Cancelled", "why"], "why"),
    "an unknown size": ("grow_node_group managed web 5", ["asg", "None"], "Cannot read the size"),
    "a stack without its entry": ("create_access_entry role s text", [MISSING, "{}"],
                                  "Stack eksctl-shop-s is left"),
    "a rolled-back group": ("require_node_groups a b", ["!"], "remove the group with eksctl"),
    "a rolled-back cluster": ("wait_for_earlier_creation", [MISSING, "{}", "!"],
                              "eksctl delete cluster --name shop"),
    "no Karpenter": ("require_karpenter", [""], "Karpenter is missing"),
    "no address": ("admit_this_host text", ["!"], ""),
    "failed creation": ("set_endpoints_after '-a -b' eksctl", ["!", ""], "config -a -b --approve"),
    "a failed closing": ("set_endpoints_after -a eksctl", ["", "!"], "its API is still public"),
}  # fmt: skip


@named_cases("command, answers, text", SUCCESSES)
def test_a_function_succeeds_only_if_all_its_calls_do(command, answers, text):
    code, output = run(command, answers)
    assert (code, text in output) == (0, True), output
    for count in range(len(answers)):
        Path("calls").unlink()
        assert run(command, [*answers[:count], EXPIRED])[0] != 0


@named_cases("command, answers, text", FAILURES)
def test_a_function_stops(command, answers, text):
    code, output = run(command, answers)
    assert (code, text in output) == (1, True), output


OPS, DEV = (f"arn:aws:iam::111122223333:role/teams/{name}" for name in ("ops", "dev"))
SESSION = "arn:aws:sts::111122223333:assumed-role/ops/me"
PODS = [{"namespace": a, "serviceAccountName": b} for a, b in ("ax", "bx", "bz")]
CONFIG = {
    "apiVersion": "eksctl.io/v1alpha5",
    "kind": "ClusterConfig",
    "metadata": {"name": "shop", "version": "1.30", "tags": {"on": "yes", "id": "0123"}},
    "vpc": {"clusterEndpoints": {"publicAccess": False, "privateAccess": True}},
    "accessConfig": {"accessEntries": [{"principalARN": OPS}, {"principalARN": DEV}]},
    "iam": {"podIdentityAssociations": PODS},
    "addons": [{"name": "vpc-cni", "configurationValues": 'a: "$b"\nc: <d>\n'}, {"name": "adot"}],
}
WITHOUT_OPS = {"accessConfig": {"accessEntries": [{"principalARN": DEV}]}}
LAYOUTS = {
    "indented and quoted": {"indent": 6, "default_style": '"'},
    "flow": {"default_flow_style": True},
}


@pytest.mark.slow
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize("layout", LAYOUTS)
@named_cases(
    "command, answers, changes",
    {
        "the creator": (f"omit_creator_entry TEXT {DEV} {OPS} >input", [SESSION], WITHOUT_OPS),
        "another creator": (f"omit_creator_entry TEXT {DEV} >input", [SESSION], {}),
        "this host": (
            "admit_this_host TEXT >input",
            ["192.0.2.1"],
            {"vpc": CONFIG["vpc"] | {"publicAccessCIDRs": ["192.0.2.1/32"]}},
        ),
        "one association": (
            "create_pod_identity b x TEXT",
            ["", NO_STACK, ""],
            {"iam": {"podIdentityAssociations": PODS[1:2]}},
        ),
        "one add-on": (
            "apply_early_addons create TEXT vpc-cni",
            [""],
            {"addons": CONFIG["addons"][:1]},
        ),
    },
)
def test_a_config_is_edited_whatever_its_layout(layout, command, answers, changes):
    text = shlex.quote("# A comment\n---\n" + yaml.safe_dump(CONFIG, **LAYOUTS[layout]))
    code, output = run(command.replace("TEXT", text), answers, require_program("kubectl"))
    assert code == 0, output
    assert yaml.safe_load(Path("input").read_text()) == CONFIG | changes


@pytest.mark.slow
@pytest.mark.needs("kubectl")
@pytest.mark.parametrize(("creation", "code"), [("", 0), ("!", 1)])
def test_the_header_of_a_single_file_opens_the_api_only_during_the_creation(creation, code):
    roles = [{"arn": arn, "permissions": "admin"} for arn in (OPS, DEV)]
    draft = build_draft({"identity.roles": roles, "control_plane.endpoint.public": False})
    Path("shop.yaml").write_text(yaml.safe_dump(CONFIG, indent=4))
    block = " && ".join(line for line in list_file_steps(draft) if isinstance(line, Command))
    done = run(block, [MISSING, "192.0.2.1", SESSION, creation, ""], require_program("kubectl"))
    assert (done[0], "--public-access=false --approve" in done[1]) == (code, True)
    both = {"publicAccess": True, "privateAccess": True}
    opened = {"vpc": {"clusterEndpoints": both, "publicAccessCIDRs": ["192.0.2.1/32"]}}
    assert yaml.safe_load(Path("input").read_text()) == CONFIG | WITHOUT_OPS | opened
