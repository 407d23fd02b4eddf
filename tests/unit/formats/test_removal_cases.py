"""The steps of a later export that delete something, for the tools other than eksctl."""

import re

import pytest
from advisor.formats.terraform.writing.group_removal import create_successors_first

from advisor.catalog import bundled
from advisor.formats.capa.changes import remove_replaced_groups
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.change_steps import add_steps, get_own_files
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.result import Export
from advisor.formats.steps.lines import Command
from advisor.formats.writing import export
from tests.support.eksctl_changes import KARPENTER, REGION, build_draft, if_found
from tests.support.tables import CAPA, EKS, EKSCTL, build_design, named_cases, workers

DRAIN = "--ignore-daemonsets --delete-emptydir-data"
TERMINATE = (
    "aws autoscaling terminate-instance-in-auto-scaling-group "
    "--no-should-decrement-desired-capacity --instance-id"
)


def list_commands(steps):
    """Return the commands, without the definitions of shell functions."""
    return [s for s in steps if isinstance(s, Command) and not re.match(r"\w+\(\) \{", s)]


def plan_after(target, changes, *retired):
    """Return the plan for a design, after the same export with more kinds and names in it."""
    exported, first = export(target, build_design(changes), bundled()), History()
    exported.plan_change(get_own_files(exported), first)
    for kind, name in retired:
        first.track(kind, name, "earlier")
    return exported.plan_change(get_own_files(exported), History(first.entries))


# Node groups


@named_cases(
    "target, changes, kind, deletion",
    {
        "kops": ("kops", {}, NODE_GROUP, r"kops delete instancegroup (\S+)"),
        "Cluster API": ("capa", CAPA, "MachineDeployment", r"delete machinedeployment (\S+)"),
    },
)
def test_a_later_export_deletes_only_the_retired_group(target, changes, kind, deletion):
    plan = plan_after(target, changes, (kind, "old"))
    assert re.findall(deletion, "\n".join([*plan.apply, *plan.clean_up])) == ["old"]


def test_cluster_api_waits_and_drains_before_it_deletes_a_group():
    def documents(*names):
        cluster = {"kind": "Cluster", "metadata": {"name": "shop", "namespace": "prod"}}
        group = {"kind": "MachineDeployment", "spec": {"replicas": 3}}
        return [cluster, *(group | {"metadata": {"name": name}} for name in names)]

    steps = remove_replaced_groups(
        documents("old", "kept"), documents("new", "kept"), bundled(), ""
    )
    assert list_commands(steps) == [
        "needed=$(count_needed_nodes machinedeployment/old max=3)",
        'wait_for_nodes machinedeployment/new "$needed"',
        "drain_nodes machinedeployment/old",
        "kubectl delete machinedeployment old --ignore-not-found --namespace prod",
    ]


def test_cluster_api_uninstalls_a_retired_autoscaler_and_deletes_a_retired_endpoint():
    retired = [("release", "cluster-autoscaler"), ("VPC endpoint", "sts")]
    plan = plan_after("capa", CAPA | {"autoscaling.engine": "none"}, *retired)
    uninstall, delete = plan.clean_up
    assert uninstall == if_found(
        "helm status shop-autoscaler", "helm uninstall shop-autoscaler", "'release: not found'"
    )
    assert re.findall(r"amazonaws\S+|delete-vpc-endpoints", delete) == [
        "amazonaws.eu-central-1.sts",
        "delete-vpc-endpoints",
    ]


def test_kubeadm_drains_a_retired_node_once_another_is_ready():
    changes = {"provisioner.tool": "kubeadm"} | workers(kind="self-managed")
    plan = plan_after("kubeadm", changes, ("workers", "old"))
    *_, wait, drain, delete = list_commands(plan.apply)
    assert wait.startswith('kubectl wait --for=condition=Ready --timeout=15m "node/${NEW_NODE:?')
    assert drain == f'kubectl drain "${{NODE:?set NODE to the node name}}" {DRAIN}'
    assert delete == 'kubectl delete node "$NODE"'


@pytest.mark.parametrize(("mode", "deletions"), [("off", 1), ("iptables", 0)])
def test_kubeadm_deletes_kube_proxy_only_if_the_cni_replaces_it(mode, deletions):
    changes = {"provisioner.tool": "kubeadm", "network.kube_proxy": mode}
    plan = plan_after("kubeadm", changes | workers(kind="self-managed"), ("setting", "kube-proxy"))
    found = re.findall(r"delete daemonset .*", "\n".join([*plan.apply, *plan.clean_up]))
    assert found == ["delete daemonset kube-proxy --ignore-not-found"] * deletions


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
