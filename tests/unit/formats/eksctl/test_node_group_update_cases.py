"""The commands that change an eksctl node group in place.

The payloads are those of UpdateNodegroupConfig. The tags are those with which eksctl 0.230 creates
a group (pkg/cfn/builder/nodegroup.go, pkg/cfn/manager/nodegroup.go).
"""

import json
import shlex

import pytest

from advisor.formats.exporting.history import History
from tests.support.eksctl_changes import (
    CLUSTER,
    REGION,
    group,
    list_calls,
    list_lines,
    plan,
    show_plan,
    state,
)
from tests.support.tables import named_cases

MANAGED, SELF_MANAGED = "managedNodeGroups", "nodeGroups"
AUTOSCALED = {"autoscaling.engine": "cluster-autoscaler"}
FIXED = {"autoscaling.engine": "none"}
IMPORTED = FIXED | {"origin.tool": "eksctl"}
FIND_ASG = {
    MANAGED: "asg=$(find_scaling_group managed web)",
    SELF_MANAGED: "asg=$(find_scaling_group self-managed web)",
}


def edit(*settings, key=MANAGED, changes=AUTOSCALED):
    """Return the steps after the group "web" has had each of ``settings``."""
    return show_plan(*(state(changes, **{key: [group(**each)]}) for each in settings))


def taint(effect="NoSchedule", key="gpu", **fields):
    return {"key": key, "effect": effect, **fields}


def update(option, payload):
    return f"update_node_group web {option} {shlex.quote(json.dumps(payload))}"


def add_taint(effect="NO_SCHEDULE", key="gpu", value=""):
    added = {"key": key, "value": value, "effect": effect}
    return update("--taints", {"addOrUpdateTaints": [added]})


REMOVE_TAINT = """remove_node_taint web 'key==`"gpu"` && effect==`"NO_SCHEDULE"`'"""
REMOVE_LABEL = """remove_node_label web '"team"'"""
RED = {"labels": {"team": "red", "tier": "web"}}
GPU = {"taints": [taint()]}


@named_cases(
    "before, after, commands",
    {
        "a changed label": (
            RED,
            {"labels": {"team": "blue", "tier": "web"}},
            [update("--labels", {"addOrUpdateLabels": {"team": "blue"}})],
        ),
        "labels are strings": (
            {},
            {"labels": {"a": True, "b": 7, "c": None}},
            [update("--labels", {"addOrUpdateLabels": {"a": "true", "b": "7", "c": ""}})],
        ),
        "a removed label": (RED, {"labels": {"tier": "web"}}, [REMOVE_LABEL]),
        "a new taint": ({}, GPU, [add_taint()]),
        "a new value of a taint": (GPU, {"taints": [taint(value="a")]}, [add_taint(value="a")]),
        "a removed taint": (GPU, {}, [REMOVE_TAINT]),
        "the nodes are never untainted between two keys": (
            GPU,
            {"taints": [taint(key="ml")]},
            [add_taint(key="ml"), REMOVE_TAINT],
        ),
        "a key loses its old effect first": (
            GPU,
            {"taints": [taint("NoExecute")]},
            [REMOVE_TAINT, add_taint("NO_EXECUTE")],
        ),
        "a faster rollout": (
            {},
            {"updateConfig": {"maxUnavailablePercentage": 33}},
            [update("--update-config", {"maxUnavailablePercentage": 33})],
        ),
        "the default rollout": (
            {"updateConfig": {"maxUnavailable": 2}},
            {},
            [update("--update-config", {"maxUnavailable": 1})],
        ),
        "node repair": (
            {},
            {"nodeRepairConfig": {"enabled": True}},
            [update("--node-repair-config", {"enabled": True})],
        ),
        "no node repair": (
            {"nodeRepairConfig": {"enabled": True}},
            {},
            [update("--node-repair-config", {"enabled": False})],
        ),
    },
)
def test_settings_of_a_managed_group(before, after, commands):
    steps = edit(before, after)
    assert steps.updates == commands
    assert steps.removals == steps.notes == []


def test_a_label_is_removed_only_from_the_group_that_lost_it():
    before = state(managedNodeGroups=[group("api", **RED), group(**RED)])
    after = state(managedNodeGroups=[group("api", **RED), group(labels={"tier": "web"})])
    assert show_plan(before, after).updates == [REMOVE_LABEL]


def test_eks_is_not_asked_to_update_a_self_managed_group():
    steps = edit({}, RED, key=SELF_MANAGED)
    assert [line.split()[0] for line in steps.updates] == ["eksctl", "require_node_groups"]


SETTINGS = RED | GPU | {"asgSuspendProcesses": ["AZRebalance"], "propagateASGTags": True}


def test_a_new_group_is_created_with_its_settings():
    steps = plan(state(), state(managedNodeGroups=[group(**SETTINGS)]))
    assert list_calls(steps.updates) == ["eksctl create nodegroup"]


def test_without_a_record_a_group_may_exist_with_other_settings():
    steps = show_plan(state(managedNodeGroups=[group(**RED)]), history=History([]))
    assert update("--labels", {"addOrUpdateLabels": RED["labels"]}) in steps.updates
    assert [note[:10] for note in steps.notes] == ["Scaling in"]


# The Auto Scaling group


@pytest.mark.parametrize("key", [MANAGED, SELF_MANAGED])
def test_only_the_changed_processes_are_suspended_and_resumed(key):
    before, after = ({"asgSuspendProcesses": ["Launch", p]} for p in ("Terminate", "AZRebalance"))
    asg = '--auto-scaling-group-name "$asg"'
    assert edit(before, after, key=key).updates == [
        FIND_ASG[key],
        f"aws autoscaling suspend-processes {REGION} --scaling-processes AZRebalance {asg}",
        f"aws autoscaling resume-processes {REGION} --scaling-processes Terminate {asg}",
    ]


def test_suspending_a_process_resumes_no_other():
    steps = edit({}, {"asgSuspendProcesses": ["AZRebalance"]})
    assert [line.split()[2] for line in steps.updates[1:]] == ["suspend-processes"]


def call_with_tag(operation, fields):
    tag = f"'{fields},ResourceType=auto-scaling-group,ResourceId='\"$asg\""
    return f"aws autoscaling {operation} {REGION} --tags {tag}"


def set_tag(key, value, *, at_launch):
    fields = f'Key="{key}",Value="{value}",PropagateAtLaunch={at_launch}'
    return call_with_tag("create-or-update-tags", fields)


def delete_tag(key):
    return call_with_tag("delete-tags", f'Key="{key}"')


PROPAGATED = {"propagateASGTags": True}
TAGGED = {"tags": {"cost": "a,b"}, "labels": {"team": "red"}, "taints": [taint(value="a")]}
TEAM_TAG = "k8s.io/cluster-autoscaler/node-template/label/team"
GPU_TAG = "k8s.io/cluster-autoscaler/node-template/taint/gpu"
ALL_TAGS = {"cost": "a,b", TEAM_TAG: "red", GPU_TAG: "a"}
WITH_EFFECT = {"tags": {GPU_TAG: "a:NoSchedule"}, "taints": [taint(value="a")]}


@named_cases(
    "key, before, after, commands",
    {
        "a managed group starts to propagate": (
            MANAGED,
            TAGGED,
            TAGGED | PROPAGATED,
            [set_tag(*tag, at_launch=False) for tag in ALL_TAGS.items()],
        ),
        "a managed group stops": (
            MANAGED,
            TAGGED | PROPAGATED,
            TAGGED,
            list(map(delete_tag, ALL_TAGS)),
        ),
        "a self-managed group always has its tags": (
            SELF_MANAGED,
            {"tags": {"old": "a"}},
            {"tags": {"new": "b"}},
            [set_tag("new", "b", at_launch=True), delete_tag("old")],
        ),
        "so it loses only those of labels and taints": (
            SELF_MANAGED,
            TAGGED | PROPAGATED,
            TAGGED,
            [delete_tag(TEAM_TAG), delete_tag(GPU_TAG)],
        ),
        "the tag of a managed group overrides that of its taint": (
            MANAGED,
            WITH_EFFECT,
            WITH_EFFECT | PROPAGATED,
            [set_tag(GPU_TAG, "a:NoSchedule", at_launch=False)],
        ),
        "the tag of a self-managed group does not": (
            SELF_MANAGED,
            WITH_EFFECT,
            WITH_EFFECT | PROPAGATED,
            [set_tag(GPU_TAG, "a", at_launch=True)],
        ),
    },
)
def test_tags(key, before, after, commands):
    look_up, *updates = edit(before, after, key=key).updates
    assert (look_up, sorted(updates)) == (FIND_ASG[key], sorted(commands))


@named_cases(
    "before, after, commands",
    {
        "a new release": (
            "1.34.1-20260101",
            "1.34.2-20260202",
            [f"eksctl upgrade nodegroup {CLUSTER} --name web --release-version 1.34.2-20260202"],
        ),
        "the same release": ("1.34.1-20260101", "1.34.1-20260101", []),
        "no release any more": ("1.34.1-20260101", None, []),
    },
)
def test_ami_release(before, after, commands):
    assert edit({"releaseVersion": before}, {"releaseVersion": after}).updates == commands


# Sizes. The group starts with 4 nodes, between 3 and 6.


@pytest.mark.parametrize(
    ("key", "kind", "wait"), [(MANAGED, "managed", " --wait"), (SELF_MANAGED, "self-managed", "")]
)
def test_new_bounds_keep_the_live_count_within_them(key, kind, wait):
    sizes = '--nodes-min 2 --nodes-max 9 --nodes "$count"'
    assert edit({}, {"minSize": 2, "maxSize": 9}, key=key).updates == [
        f"count=$(read_live_size {kind} web 2 9)",
        f"eksctl scale nodegroup {CLUSTER} --name web{wait} {sizes}",
    ]


def test_a_new_count_is_not_set_again_after_another_edit():
    edits = ({}, {"desiredCapacity": 5}, {"desiredCapacity": 5} | RED)
    states = [state(AUTOSCALED, managedNodeGroups=[group(**each)]) for each in edits]
    (first,), (_, second) = plan(*states[:2]).updates, plan(*states).updates
    assert list_lines([first]) != list_lines([second])
    assert first.once == second.once


def resize(least, desired, most):
    return {"minSize": least, "desiredCapacity": desired, "maxSize": most}


@named_cases(
    "changes, edits, count, may_scale_in",
    {
        "a higher maximum": (AUTOSCALED, [(3, 4, 9)], "live", False),
        "a lower minimum": (AUTOSCALED, [(1, 4, 6)], "live", False),
        "a lower maximum": (AUTOSCALED, [(3, 4, 5)], "live", True),
        "a count that follows the minimum": (AUTOSCALED, [(5, 5, 6)], "live", False),
        "a count that follows the maximum": (AUTOSCALED, [(1, 3, 3)], "live", True),
        "a fixed size": (AUTOSCALED, [(6, 6, 6)], "6", False),
        "a new count": (AUTOSCALED, [(3, 5, 6)], "5", True),
        "a new count, exported twice": (AUTOSCALED, [(3, 5, 6), (3, 5, 6)], "5", True),
        "the count of an earlier edit": (AUTOSCALED, [(3, 5, 6), (3, 5, 9)], "live", False),
        "without an autoscaler, the count of an earlier edit": (
            FIXED, [(3, 5, 6), (3, 5, 9)], "5", True,
        ),
        "without an autoscaler, a higher maximum": (FIXED, [(3, 4, 9)], "live", False),
        "a config may hide an autoscaler": (IMPORTED, [(3, 5, 6), (3, 5, 9)], "live", False),
    },
)  # fmt: skip
def test_the_count_after_a_resize(changes, edits, count, may_scale_in):
    steps = edit({}, *(resize(*sizes) for sizes in edits), changes=changes)
    *_, scale = steps.updates
    assert scale.replace('"$count"', "live").split(" --nodes ")[1] == count
    assert [note[:10] for note in steps.notes] == ["Scaling in"] * may_scale_in


def test_the_count_of_another_group_is_not_a_new_count():
    other = group("api", desiredCapacity=5)
    before, after = (state(AUTOSCALED, nodeGroups=[other, group(maxSize=n)]) for n in (6, 9))
    *_, scale = show_plan(before, after).updates
    assert scale.endswith('--nodes "$count"')
