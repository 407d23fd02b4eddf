"""Each field has one class in all front ends, and the files and commands do what that says."""

import random
import re

import pytest
from pydantic import ValidationError

from advisor import decisions
from advisor.actions.compare.revision_diff import iter_field_changes
from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog.snapshot import bundled
from advisor.changes.guards import build_transition
from advisor.changes.update_behavior import UpdateBehavior, get_update_behavior
from advisor.changes.update_behavior.conditions import CONDITIONS
from advisor.changes.update_behavior.table import list_rows, load_rows
from advisor.decisions.route import get_screen_title
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.coverage import patterns
from advisor.formats.exporting.node_replacement import KEEPS_POD_ADDRESSES
from advisor.model import paths
from tests.support import tool_verdicts
from tests.support.field_edits import WORKERS, build_cluster, list_changed_settings, list_edits
from tests.support.step_scripts import find_misnamed_steps
from tests.support.tool_verdicts import select_settings

SELF_MANAGED = {f"{WORKERS}.kind": "self-managed"}
KARPENTER = {
    f"{WORKERS}.kind": "karpenter",
    "autoscaling.engine": "karpenter",
    "autoscaling.interruption": "karpenter",
    "autoscaling.karpenter.runs_on": "fargate",
}
CLUSTERS = {
    "eksctl": ("eks-standard", "eksctl"),
    "eksctl-self-managed": ("eks-standard", "eksctl", SELF_MANAGED),
    "cloudformation-eks": ("eks-standard", "cloudformation"),
    "cloudformation-karpenter": ("eks-standard", "cloudformation", KARPENTER),
    "terraform": ("eks-standard", "terraform"),
    "capa-eks": ("eks-standard", "capa"),
    "kops": ("ha-kops", "kops"),
    "cloudformation": ("ha-kops", "cloudformation"),
    "capa": ("ha-kops", "capa"),
    "kubeadm": ("ha-kops", "kubeadm"),
}
ALWAYS_EDITED = (
    f"{WORKERS}.labels", f"{WORKERS}.instance_types", f"{WORKERS}.max", f"{WORKERS}.root.size_gib",
    "network.prefix_delegation", "network.nat.mode", "etcd.quota_gib", "network.pod_vpc_cidr",
    "network.node_subnets", "placement.zones",
)  # fmt: skip
SAMPLE_SIZE = 2
REPLACING_STEP = re.compile(f"eksctl delete nodegroup|upgrade --to|{KEEPS_POD_ADDRESSES}")


def test_every_field_has_a_row_and_every_row_names_real_fields():
    fields = [pattern.replace("[]", "") for pattern in patterns() if pattern != "nodes.pools"]
    assert [field for field in fields if not list_rows(field)] == []
    named = {name for row in load_rows() for name in row.fields} - {"NodePool.limits"}
    assert [n for n in named if not any(f"{f}.".startswith(f"{n}.") for f in fields)] == []
    used = {name.removeprefix("not ") for row in load_rows() for name in row.conditions}
    assert used == set(CONDITIONS)
    assert all(row.instruction for row in load_rows() if row.how == "manual")


def test_a_field_without_a_row_is_unknown():
    design = build_cluster(*CLUSTERS["eksctl"])
    assert get_update_behavior(design, design, "network.other") is UpdateBehavior.UNKNOWN


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", CLUSTERS)
def test_no_decision_of_the_route_is_unknown(name):
    design = build_cluster(*CLUSTERS[name])
    # Nodes and Export set these, and the route's follow-up questions count for every design.
    others = {
        "tool",
        "pool-name",
        "pool-types",
        "pool-min",
        "pool-max",
        "pool-labels",
        "pool-taints",
    }
    questions = (decisions.ZONE_COUNT, *decisions.registry())
    asked = [each.path for each in questions if get_screen_title(each.id) or each.id in others]
    asked = [re.sub(r"pools\[\w*\]", "pools[workers]", path) for path in asked]
    edits = [(path, paths.get_plain(design, path)) for path in asked]
    edits += [edit for edit in list_edits(design) if edit[0] in asked]
    assert len(edits) > len(asked) > 10
    for path, value in edits:
        after = paths.replace(design, {path: value})
        assert get_update_behavior(design, after, path) is not UpdateBehavior.UNKNOWN, path


def find_disagreements(first, second):
    before, after = first.export.design, second.export.design
    exported = {update.path: update.behavior for update in second.changes.updates}
    transition = build_transition(before, after, bundled(), None, running=True)
    assessed = {update.path: update.behavior for update in transition.updates}
    compared = {change.path: change.behavior for change in iter_field_changes(before, after)}
    for path, behavior in exported.items():
        classes = {behavior, assessed[path], compared.get(path, behavior)}
        if len(classes) > 1 or behavior is UpdateBehavior.UNKNOWN:
            yield f"{path} is {sorted(classes)}"


def find_wrong_warnings(first, second, settings):
    target, changes = first.export.target, second.changes
    yield from find_misnamed_steps(second.export.folder_plan.procedure)
    if changes.fixed_fields:
        return  # test_second_export.py lists the fields for which that is right
    classes = {update.behavior for update in changes.updates}
    refused = select_settings(settings, tool_verdicts.REFUSED[target])
    if UpdateBehavior.MANUAL in classes:
        manual = select_settings(settings, tool_verdicts.POSSIBLE_MANUALLY.get(target))
        refused = [setting for setting in refused if setting not in manual]
    if refused:
        yield f"the tool cannot change {refused}"
    new_group = select_settings(settings, tool_verdicts.NEW_GROUP.get(target))
    if new_group and UpdateBehavior.NEW_GROUP not in classes:
        yield f"{new_group} needs a new node group"
    causes = select_settings(settings, tool_verdicts.NEW_WORKERS.get(target), tool_verdicts.DRIFT)
    added_steps = "\n".join(set(second.export.change_steps) - set(first.export.change_steps))
    causes += [*new_group, *REPLACING_STEP.findall(added_steps)]
    # tests/conformance/test_kops_replacements.py asks kops itself.
    is_modeled = target != "kops" and UpdateBehavior.MANUAL not in classes
    if is_modeled and bool(causes) != bool(changes.replaced_groups):
        yield f"announces {changes.replaced_groups}, but nodes are replaced for {causes}"
    if target == "eksctl" and bool(new_group) > ("delete nodegroup" in added_steps):
        yield f"no command applies {new_group}"
    if (
        "Cluster.etcdClusters" in settings
        and not changes.fields[0].path.startswith(("etcd.volume", "control_plane"))
        and "--force --yes" not in added_steps
    ):
        yield "no command restarts etcd"
    restarts = select_settings(settings, tool_verdicts.NEW_CONTROL_PLANE.get(target))
    if restarts and not any(update.replaces_control_plane for update in changes.updates):
        yield f"{restarts} replaces the control plane unannounced"


@pytest.mark.long
@pytest.mark.parametrize("name", CLUSTERS)
def test_the_warning_says_what_the_files_and_commands_do(name, request):
    design, target = build_cluster(*CLUSTERS[name]), CLUSTERS[name][1]
    original = writing.export(target, design, bundled())
    first = plan_export_update(original, None, bundled(), is_first=True)
    edits = list_edits(design)
    if not request.config.getoption("exhaustive"):
        sample = random.Random(name).sample(edits, SAMPLE_SIZE)
        edits = [edit for edit in edits if edit in sample or edit[0] in ALWAYS_EDITED]
    faults, replaced = [], 0
    for path, value in edits:
        try:
            export = writing.export(target, paths.replace(design, {path: value}), bundled())
        except (AdvisorError, ValidationError):
            continue  # there is no such design, or the target cannot create it
        second = plan_export_update(export, first.record, bundled(), is_first=False)
        settings = list_changed_settings(original, export)
        found = [*find_disagreements(first, second), *find_wrong_warnings(first, second, settings)]
        faults += [f"{path}={value}: {fault}" for fault in found]
        replaced += bool(second.changes.replaced_groups)
    assert replaced
    assert not faults, "\n".join(faults)
