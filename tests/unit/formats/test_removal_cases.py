"""The steps of a later export that delete something, for the tools other than eksctl."""

import re

from advisor.formats.terraform.writing.group_removal import create_successors_first

from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.change_steps import add_steps
from advisor.formats.exporting.history import History
from advisor.formats.exporting.result import Export
from advisor.formats.steps.lines import Command
from tests.support.eksctl_changes import KARPENTER, REGION, build_draft, if_found
from tests.support.retired_resources import plan_after
from tests.support.tables import EKS, EKSCTL, build_design, named_cases, workers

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


# NodePools and stacks


def list_steps_after_node_pool(changes):
    first = History()
    for kind in ("EC2NodeClass", "NodePool"):
        first.track(kind, "old")
    exported = Export("eksctl", "shop.yaml", "", design=build_design(EKSCTL | changes))
    add_steps(exported, ChangePlan([]), first)
    plan = ChangePlan([Command("apply")], [Command("clean up")])
    return add_steps(exported, plan, History(first.entries)).change_steps


NODE_POOL_DELETIONS = [
    if_found(f"kubectl get crd {crd}", f"kubectl delete {name} --ignore-not-found", "'(NotFound)'")
    for crd, name in (
        ("nodepools.karpenter.sh", "nodepool/old"),
        ("ec2nodeclasses.karpenter.k8s.aws", "ec2nodeclass/old"),
    )
]
CONFIRM_DRAIN = '[ "${OLD_NODES_DRAINED-}" = yes ]'


@named_cases(
    "changes, warning, guard",
    {
        "Karpenter stays": (KARPENTER, "These steps delete any of these NodePools", []),
        "Karpenter goes too": ({}, "Stop if any of these NodePools", [CONFIRM_DRAIN]),
    },
)
def test_a_retired_node_pool_is_deleted_last_and_before_its_class(changes, warning, guard):
    first, *commands = list_steps_after_node_pool(changes)
    assert first.startswith(warning)
    assert commands == [*guard, "apply", "clean up", *NODE_POOL_DELETIONS]


def test_retired_stacks_are_deleted_unless_they_hold_a_key_or_subnets():
    roles = ("backups", "endpoints", "secrets key", "network")
    changes = EKSCTL | {"storage.snapshots": False, "security.secrets_encryption": False}
    retirement = plan_after("eksctl", changes, *(("stack", role) for role in roles)).retirement
    assert retirement.deletions == [
        f"aws cloudformation {command} {REGION} --stack-name shop-{role}"
        for role in ("backups", "endpoints")
        for command in ("delete-stack", "wait stack-delete-complete")
    ]
    teardown = retirement.scripts["teardown.sh"].partition("stacks of earlier exports")[2]
    assert re.findall(r"delete_stack (\S+)", teardown) == ["shop-backups", "shop-endpoints"]
    assert re.findall(r"stack (\S+)\. It holds", " ".join(retirement.teardown)) == [
        "shop-secrets-key",
        "shop-network",
    ]
