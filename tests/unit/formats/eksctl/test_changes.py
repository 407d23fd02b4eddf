"""The commands that the eksctl planner gives a later export, and an edit of the exported files."""

import re
from dataclasses import replace

import pytest
import yaml

from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.formats import writing
from advisor.formats.exporting.history import History
from advisor.formats.steps.lines import Command
from tests.support.exported_folders import answer_preset

pytestmark = pytest.mark.slow

WEB = {
    "name": "web", "kind": "managed-node-group", "image_family": "al2023", "group_per_zone": False,
    "instance_types": ["m6a.xlarge"], "min": 3, "desired": 4, "max": 12, "labels": {"team": "red"},
}  # fmt: skip
GPU_TAINTS = [{"key": "gpu", "effect": "NoSchedule"}]


def web(**settings):
    return {"nodes.pools": [WEB | settings]}


def export(*edits, record=None, preset="eks-standard"):
    """Export each edit of a preset to the same folder, and return the last result."""
    for edit in edits:
        design = answer_preset(preset, {"network.prefix_delegation": False} | edit)
        exported = writing.export("eksctl", design, bundled())
        update = plan_export_update(exported, record, bundled(), is_first=record is None)
        record = update.record
    return update


def plan(*edits, **options):
    return "\n".join(export(*edits, **options).export.change_steps)


@pytest.mark.parametrize(
    ("before", "after", "command"),
    [
        ({}, {"labels": {"team": "blue"}}, '{"addOrUpdateLabels": {"team": "blue"}}'),
        ({}, {"labels": {}}, "remove_node_label web '\"team\"'"),
        ({"taints": GPU_TAINTS}, {}, "removeTaints"),
        ({"rollout": {"max_unavailable": 2}}, {}, '{"maxUnavailable": 1}'),
        ({"auto_repair": True}, {"auto_repair": False}, '{"enabled": false}'),
        ({}, {"min": 0}, "node-template/label/team"),
    ],
)
def test_a_setting_changes_in_place(before, after, command):
    steps = plan(web(**before), web(**after))
    assert command in steps
    assert not re.search("(create|delete) nodegroup", steps)


@pytest.mark.parametrize(
    "group",
    [{"kind": "self-managed"}, {"image_family": "ubuntu"}, {"custom_image": f"ami-{'0' * 17}"}],
)
def test_labels_in_user_data_need_a_new_group(group):
    update = export(web(**group), web(**group, labels={}))
    assert "delete nodegroup" in "\n".join(update.export.change_steps)
    assert update.changes.replaced_groups == ("web",)


@pytest.mark.parametrize(
    ("edits", "count", "limits"),
    [
        ([{"max": 18}], '"$count"', ["3 18"]),
        ([{"min": 6, "desired": 6}], '"$count"', ["6 12"]),
        ([{"desired": 7}], "7", []),
        ([{"desired": 7}, {"desired": 7}], "7", []),
        ([{"desired": 7}, {"desired": 7, "max": 9}], '"$count"', ["3 9"]),
    ],
)
def test_only_a_new_count_replaces_the_live_one(edits, count, limits):
    steps = plan(web(), *(web(**edit) for edit in edits))
    assert re.findall("--nodes (.*)", steps) == [count]
    assert re.findall(r"count=\$\(read_live_size managed web (.*)\)", steps) == limits


@pytest.mark.parametrize(
    ("after", "selectors"),
    [
        ({"name": "general"}, ["=general"]),
        ({"group_per_zone": True}, [f"=web-eu-central-1{zone}" for zone in "abc"]),
        ({"name": "web-gpu", "taints": GPU_TAINTS}, [" notin"]),
    ],
)
def test_a_removed_group_waits_for_its_successors(after, selectors):
    steps = plan(web(), web(**after))
    assert re.findall(r"wait_for_nodes \w+ \S+nodegroup-name(.\S+)", steps) == selectors
    assert plan(web(), web(**after), web(**after)) == steps


def test_a_new_pod_network_replaces_the_nodes_of_groups_and_of_karpenter():
    steps = plan({}, {"network.prefix_delegation": True}, preset="spot-saver")
    order = ("update addon", "create nodegroup", "install.sh", "delete nodegroup", "pod-network")
    assert sorted(order, key=steps.index) == list(order)


@pytest.mark.parametrize(
    ("edit", "commands"),
    [
        (web(), []),
        (web(labels={}), ["removeLabels"]),
        (web(max=18), ["scale nodegroup"]),
        (web() | {"network.prefix_delegation": True}, ["scale nodegroup", "delete nodegroup"]),
    ],
)
def test_a_group_keeps_the_name_that_an_earlier_release_recorded(edit, commands):
    first, history = export(web()), History()
    (group,) = yaml.safe_load(first.export.text)["managedNodeGroups"]
    _, least, desired, most = map(group.pop, ("name", "minSize", "desiredCapacity", "maxSize"))
    history.track("node group", "web-1b87e", ["managedNodeGroups", group])
    history.track("node count", "web-1b87e", [least, desired])
    history.track("node limit", "web-1b87e", most)
    update = export(edit, record=replace(first.record, history=history.entries))
    steps = "\n".join(update.export.change_steps)
    assert re.findall(r"\w+Labels|(?:scale|delete) nodegroup", steps) == commands
    assert ("name: web-1b87e" in update.export.text) == ("delete nodegroup" not in commands)


def test_the_scale_in_warning_does_not_split_the_block():
    warning, *steps = export(web(), web(max=6)).export.change_steps
    assert warning.startswith("Scaling in ignores")
    assert all(isinstance(step, Command) for step in steps)
