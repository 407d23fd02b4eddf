"""The steps of a later export that delete something, for the tools other than eksctl."""

import re

from advisor.formats.terraform.writing.group_removal import create_successors_first

from advisor.formats.exporting.history import History
from advisor.formats.steps.lines import Command
from tests.support.eksctl_changes import REGION, build_draft
from tests.support.retired_resources import plan_after
from tests.support.tables import EKS, named_cases, workers

DRAIN = "--ignore-daemonsets --delete-emptydir-data"
TERMINATE = (
    "aws autoscaling terminate-instance-in-auto-scaling-group "
    "--no-should-decrement-desired-capacity --instance-id"
)


def list_commands(steps):
    """Return the commands, without the definitions of shell functions."""
    return [s for s in steps if isinstance(s, Command) and not re.match(r"\w+\(\) \{", s)]


# Node groups


@named_cases(
    "after, selection",
    {
        "a renamed group": (workers(name="web"), ["-target=aws_eks_node_group.web"]),
        "the same group": ({}, []),
    },
)
def test_terraform_creates_a_successor_before_the_plan_destroys_a_group(after, selection):
    before = EKS | {"provisioner.tool": "terraform"} | workers(group_per_zone=False)
    history = History([], build_draft(before).design)
    steps = create_successors_first(build_draft(before | after), history, "", Command("tofu plan"))
    expected = [command for each in selection for command in (f"tofu apply {each}", "tofu plan")]
    assert list_commands(steps) == expected


REPLACE_NODE = [
    (
        'provider=$(kubectl get node "${NODE:?set NODE to the node name}" '
        "--output 'jsonpath={.spec.providerID}')"
    ),
    f'kubectl drain "$NODE" {DRAIN}',
    f'{TERMINATE} "${{provider##*/}}" {REGION}',
]


def test_cloudformation_drains_a_node_before_it_terminates_it_for_a_new_launch_template():
    changes = EKS | workers(kind="self-managed")
    plan = plan_after("cloudformation", changes, ("setting", "launch templates"))
    assert list_commands(plan.apply)[-3:] == REPLACE_NODE


def test_cloudformation_replaces_the_nodes_that_used_retired_pod_subnets():
    plan = plan_after("cloudformation", EKS, ("ENIConfigs", "all"))
    assert list_commands(plan.clean_up) == REPLACE_NODE
    assert TERMINATE not in "\n".join(plan.apply)
