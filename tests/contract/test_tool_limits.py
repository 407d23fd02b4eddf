"""What a tool cannot apply is told apart from what a cluster cannot take."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.changes import LossKind
from advisor.changes.guards import build_transition, run_guards
from advisor.changes.update_behavior import UpdateBehavior
from advisor.formats import writing
from advisor.formats.steps.lines import Command
from advisor.model import paths
from tests.support.exported_folders import answer_preset
from tests.support.step_scripts import add_definitions, list_change_lines
from tests.support.tables import named_cases
from tests.support.tool_models.bash import run_in_shell

NAT, WORKERS = "network.nat.mode", "nodes.pools[workers]"
AUTO_MODE = {f"{WORKERS}.kind": "auto-mode", "autoscaling.engine": "auto-mode"}
KARPENTER = {
    f"{WORKERS}.kind": "karpenter",
    "autoscaling.engine": "karpenter",
    "autoscaling.karpenter.runs_on": "fargate",
}
A, B, C = (f"eu-central-1{letter}" for letter in "abc")
SWITCH = "eksctl update auto-mode-config"


def export_last(target, *edits, preset="eks-standard", adapt=lambda record: record):
    record = None
    for changes in edits:
        export = writing.export(target, answer_preset(preset, changes), bundled())
        earlier = record and adapt(record)
        update = plan_export_update(export, earlier, bundled(), is_first=record is None)
        record = update.record
    return update


def list_lines(update):
    return list_change_lines(update.export.folder_plan.procedure)


def run_line(update, text, answer):
    line = list_lines(update)[find_step(update, text)]
    return run_in_shell(
        answer, ["KUBE=(-v0)", *add_definitions(update.export.folder_plan.procedure, [line])]
    )


def find_step(update, text):
    return next(n for n, step in enumerate(list_lines(update)) if text in step)


def join_steps(update):
    return "\n".join(update.export.change_steps)


def compare(tool, base, edit):
    preset = "ha-kops" if tool in ("kops", "capa") else "eks-standard"
    before = answer_preset(preset, {"provisioner.tool": tool} | base)
    return build_transition(before, paths.replace(before, edit), bundled(), None, running=True)


@named_cases(
    "tool, base, edit, behavior, releases_addresses",
    {
        "Terraform shares one": ("terraform", {}, {NAT: "single"}, "in place", True),
        "Terraform adds two": ("terraform", {NAT: "single"}, {NAT: "per-zone"}, "in place", False),
        "there is only one AZ": ("kops", {"placement.zones": [A]}, {NAT: "single"}, None, False),
        "kops cannot share one": ("kops", {}, {NAT: "single"}, "manual", False),
        "kops has no regional one": ("kops", {}, {NAT: "regional"}, "manual", False),
        "kops had one in each AZ": ("kops", {NAT: "single"}, {NAT: "per-zone"}, None, False),
        "Cluster API keeps them": ("capa", {}, {NAT: "single"}, None, False),
        "eksctl keeps them": ("eksctl", {}, {NAT: "regional"}, None, False),
        "eksctl leaves it to the user": ("eksctl", {}, {NAT: "single"}, "manual", True),
        "public nodes have none": (
            "terraform",
            {"network.node_subnets": "public"},
            {NAT: "single"},
            "in place",
            False,
        ),
        "an import found them": (
            "terraform",
            {"network.node_subnets": "public", "network.nat.imported_gateways": 3},
            {NAT: "single"},
            "in place",
            True,
        ),
        "an import gets more": (
            "terraform",
            {"network.node_subnets": "public", "network.nat.imported_gateways": 1, NAT: "single"},
            {NAT: "per-zone"},
            "in place",
            False,
        ),
        "an AZ goes with its gateway": (
            "terraform",
            {"control_plane.subnet_zones": [A, B]},
            {"placement.zones": [A, B]},
            None,
            True,
        ),
    },
)
def test_nat_gateways(tool, base, edit, behavior, releases_addresses):
    transition = compare(tool, base, edit)
    assert {update.path: update.behavior for update in transition.updates}.get(NAT) == behavior
    losses = [loss.kind for loss in run_guards(transition)]
    assert (LossKind.ADDRESS in losses) is releases_addresses


@pytest.mark.long
@named_cases(
    "preset, edit, resources",
    {
        "NAT": ("eks-standard", {NAT: "single"}, "NAT gateways"),
        "endpoints": (
            "eks-private",
            {"network.endpoints": ["s3", "cloudformation"]},
            "VPC endpoints",
        ),
    },
)
def test_eksctl_keeps_the_cluster_and_every_later_readme_names_the_step(preset, edit, resources):
    note = f"No command here updates the {resources}"
    second = export_last("eksctl", {}, edit, preset=preset)
    assert [update.behavior for update in second.changes.updates] == [UpdateBehavior.MANUAL]
    assert note in join_steps(export_last("eksctl", {}, edit, edit, preset=preset))
    assert note not in join_steps(export_last("eksctl", edit, edit, preset=preset))


@pytest.mark.slow
@named_cases(
    "edit, end",
    {
        "a way to keep it": (KARPENTER, "and install it with Helm."),
        "no reason beyond the field": (
            {"network.service_cidr": "172.21.0.0/16"},
            "-> 172.21.0.0/16",
        ),
    },
)
def test_new_cluster_warning_says_what_it_takes(edit, end):
    assert export_last("eksctl", {}, edit).changes.fixed_fields[0].describe().endswith(end)


@pytest.mark.slow
def test_eksctl_enables_auto_mode_before_anything_is_removed():
    update = export_last("eksctl", {}, AUTO_MODE, AUTO_MODE)
    order = (
        "plan to migrate its volumes",
        f"{SWITCH} -f eks-standard.yaml",
        "./addons/install.sh",
        "require_migrated_volumes",
        "eksctl delete nodegroup",
        "eksctl delete addon",
    )
    places = [find_step(update, text) for text in order]
    assert places == sorted(places)
    assert "OLD_NODES_DRAINED" not in join_steps(update)


@pytest.mark.slow
@named_cases(
    "volumes, stops",
    {
        "a volume of the EBS CSI driver": ("pv-1 ebs.csi.aws.com Bound", True),
        "it is migrated": (
            "pv-1 ebs.csi.aws.com Released\npv-2 ebs.csi.eks.amazonaws.com Bound",
            False,
        ),
        "there is none": ("", False),
    },
)
def test_old_nodes_stay_while_only_they_can_mount_a_volume(volumes, stops):
    update = export_last("eksctl", {}, AUTO_MODE)
    done = run_line(update, "require_migrated_volumes", lambda words: volumes)
    assert (done.code != 0, "pv-1" in done.output) == (stops, stops)


@pytest.mark.slow
def test_eksctl_disables_auto_mode_once_the_node_groups_exist():
    update = export_last("eksctl", AUTO_MODE, {})
    steps, place = list_lines(update), find_step(update, SWITCH)
    assert update.changes.fixed_fields == ()
    assert find_step(update, "terminates its nodes") < find_step(update, "create nodegroup") < place
    assert not isinstance(steps[place - 1], Command), "the user drains the nodes first"
    done = run_line(update, SWITCH, lambda words: Path(words[-1]).read_text())
    config = json.loads(done.output)
    assert (config["metadata"]["name"], config["autoModeConfig"]) == (
        "eks-standard",
        {"enabled": False},
    )


@pytest.mark.slow
@named_cases(
    "old, new, switches",
    {
        "it stays off": ({}, {}, False),
        "it stays on": (AUTO_MODE, AUTO_MODE, False),
        "it is enabled": ({}, AUTO_MODE, True),
        "it is disabled": (AUTO_MODE, {}, True),
    },
)
def test_record_of_an_earlier_release(old, new, switches):
    def forget(record):
        return replace(record, history=tuple(e for e in record.history if e.kind != "Auto Mode"))

    assert (SWITCH in join_steps(export_last("eksctl", old, new, adapt=forget))) is switches


@pytest.mark.slow
@pytest.mark.parametrize("target", ["eksctl", "terraform"])
def test_karpenter_hands_over_to_auto_mode_only_without_nodes(target):
    update = export_last(target, KARPENTER, AUTO_MODE)
    assert update.export.change_steps[0].startswith("Stop if Karpenter still has nodes")
    assert "OLD_NODES_DRAINED-" in join_steps(update)
    assert update.changes.fixed_fields == ()


@named_cases(
    "base, edit, is_found",
    {
        "enabled": ({}, AUTO_MODE, True),
        "disabled": (
            AUTO_MODE,
            {f"{WORKERS}.kind": "managed-node-group", "autoscaling.engine": "none"},
            True,
        ),
        "kept": (AUTO_MODE, {f"{WORKERS}.max": 30}, False),
        "in a new cluster": ({}, AUTO_MODE | {"network.vpc_cidr": "10.9.0.0/16"}, False),
    },
)
def test_switch_of_auto_mode_needs_consent(base, edit, is_found):
    losses = run_guards(compare("eksctl", base, edit))
    assert (LossKind.PREREQUISITE in [loss.kind for loss in losses]) is is_found
