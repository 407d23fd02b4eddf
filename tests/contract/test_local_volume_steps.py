"""No change or upgrade erases the local volumes of all replicas without the user's consent."""

import subprocess
from dataclasses import replace

import pytest

from advisor import api
from advisor.actions.editing.rollout import guard_rollout
from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.changes.guards import build_transition
from advisor.formats import writing
from advisor.formats.editing.rollout import Rollout
from advisor.formats.exporting.cluster_steps.guards import require_erasing_consent
from advisor.formats.exporting.local_volumes import (
    describe_erased_volumes,
    select_exported_groups,
)
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.scripts import render_single_script
from advisor.formats.steps.step import Consent, Phase, Procedure, Step, list_calls, split_parts
from advisor.model import paths
from advisor.model.documents.comments import write_keeping_comments
from advisor.upgrade.inventory import match_pool_name
from tests.support.exported_folders import answer_preset
from tests.support.step_scripts import list_change_lines

DB, OTHER = "nodes.pools[db]", "nodes.pools[0]"
LARGER = {f"{DB}.instance_types": ["r6id.4xlarge"]}
REQUIRE_CONSENT = require_erasing_consent().calls[0].format()
LOGS = {"network.flow_logs": False}
TARGETS = ("eksctl", "kops", "terraform", "cloudformation", "capa")


def build_design(target, changes=(), store="volumes"):
    design = answer_preset("ha-kops" if target == "kops" else "eks-standard", {})
    pools = [pool.model_dump(mode="json") for pool in design.nodes.pools]
    own = {"name": "db", "instance_types": ["r6id.2xlarge"], "instance_store": store}
    sizes = {"min": 3, "desired": 6, "max": 6, "spot_percent": 0, "group_per_zone": True}
    design = paths.replace(design, {"nodes.pools": [*pools, pools[-1] | own | sizes]})
    other = f"nodes.pools[{pools[0]['name']}]"
    return paths.replace(design, {p.replace(OTHER, other): v for p, v in dict(changes).items()})


def plan_procedure(target, *changes, store="volumes"):
    record = None
    for each in ({}, *changes):
        export = writing.export(target, build_design(target, each, store), bundled())
        update = plan_export_update(export, record, bundled(), is_first=record is None)
        record = update.record
    return update.export.folder_plan.procedure


def plan_steps(target, *changes, store="volumes"):
    return list_change_lines(plan_procedure(target, *changes, store=store))


def list_kops_calls(change, *starts):
    calls = list_calls(plan_procedure("kops", change).select_steps(Phase.CHANGE))
    return [call.format() for call in calls if call.format().startswith(starts)]


@pytest.mark.parametrize(
    ("target", "change", "command"),
    [
        ("eksctl", LARGER, "eksctl delete nodegroup --name db-"),
        ("eksctl", {f"{DB}.name": "olap"}, "eksctl delete nodegroup --name db-"),
        ("kops", LARGER, "kops rolling-update cluster --instance-group db-"),
        ("kops", {f"{DB}.name": "olap"}, "kops delete instancegroup db-"),
    ],
)
def test_a_tool_that_can_asks_before_and_after_each_group(target, change, command):
    procedure = plan_procedure(target, change)
    steps = [s for s in procedure.steps if s.consent is Consent.PERSON and "olap" not in s.title]
    assert [each.command[: len(command)] for each in steps] == [command] * 3
    for each in steps:
        *_, (before, calls), (after, rest) = split_parts(each.parts)
        assert before[-1].text.startswith("This erases the local volumes")
        assert (calls[-1].words[:2], rest) == (tuple(command.split()[:2]), [])
        assert "Delete the PersistentVolumeClaims" in after[0].text
        assert before[-1].consent is after[0].consent is Consent.PERSON
    assert REQUIRE_CONSENT not in list_change_lines(procedure)


@pytest.mark.parametrize("change", [LARGER, {}], ids=["an edit", "a newer kops or AMI"])
def test_kops_leaves_the_groups_out_of_its_other_rolls(change):
    assert list_kops_calls(change, "kops rolling-update", "kops update")[-1].endswith("--prune")
    rolls = list_kops_calls(change, "kops rolling-update", "kops reconcile")
    assert [c.count("db-") for c in rolls if "--instance-group" in c] == [0, 0, 1, 1, 1, 0]
    assert len(rolls) == 6


def test_kops_drains_each_retired_group_alone_and_does_not_roll_it():
    without = {f"{DB}.instance_store": "raid0", f"{DB}.name": "olap"}
    rolls = list_kops_calls(without, "kops rolling-update", "kops reconcile")
    assert ["--instance-group" in c and "db-" not in c for c in rolls] == [True] * 3
    drains = list_kops_calls({f"{DB}.name": "olap"}, "drain_nodes ")
    assert [c.count("db-") for c in drains] == [1, 1, 1]


@pytest.mark.parametrize(
    ("target", "changes"),
    [
        *((target, [LARGER]) for target in ("terraform", "cloudformation", "capa")),
        pytest.param("terraform", [LARGER, LARGER | LOGS], id="an earlier change may be pending"),
        pytest.param("eksctl", [{f"{DB}.desired": 3}], id="scaling in"),
        pytest.param("eksctl", [{f"{DB}.desired": 3}] * 2, id="scaling in may be pending"),
    ],
)
def test_steps_that_cannot_pause_start_with_the_consent(target, changes):
    procedure = plan_procedure(target, *changes)
    assert [call.format() for call in procedure.steps[0].calls] == [REQUIRE_CONSENT]
    assert 'node group "db"' in procedure.notices[0].prose.text
    assert "all replicas" in procedure.notices[0].prose.text


def test_a_forced_roll_of_kops_needs_the_consent(monkeypatch):
    monkeypatch.setattr("advisor.formats.kops.planner.plan.track_pod_addresses", lambda *_: True)
    assert REQUIRE_CONSENT in plan_steps("kops", LARGER)


@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize(
    ("change", "store"),
    [
        pytest.param({f"{OTHER}.root.size_gib": 120}, "volumes", id="another group"),
        pytest.param({f"{DB}.max": 9}, "volumes", id="in place"),
        pytest.param(LARGER, "raid0", id="scratch space"),
    ],
)
def test_other_changes_are_unaffected(target, change, store):
    procedure = plan_procedure(target, change, store=store)
    # These ask only if kops finds an outdated node.
    steps = [s for s in procedure.steps if not s.check or s.check.words[0] != "has_current_nodes"]
    lines = list_change_lines(replace(procedure, steps=steps))
    assert [line for line in lines if "local volumes" in line or line == REQUIRE_CONSENT] == []


@pytest.mark.parametrize(("value", "runs"), [("", False), ("no", False), ("yes", True)])
def test_the_script_stops_without_the_variable(value, runs):
    erase = Step("Erase", [call_program("echo", "erased-now")])
    script = render_single_script(Procedure([require_erasing_consent(), erase]))
    command = ["env", f"ERASE_LOCAL_VOLUMES={value}", "bash", "-c", script]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.returncode == 0, "erased-now" in done.stdout) == (runs, runs)


@pytest.mark.parametrize(
    ("rollout", "groups", "is_guarded"),
    [
        (Rollout(("apply",)), ["db"], True),
        (Rollout(("apply",)), [], False),
        (Rollout(obstacle="placeholders"), ["db"], False),
        (Rollout(("create",), groups_with_data=("db",)), ["db"], False),
    ],
)
def test_an_edit_of_the_users_files_needs_the_consent(rollout, groups, is_guarded):
    first = [*describe_erased_volumes(groups), REQUIRE_CONSENT] if is_guarded else []
    before, after = (build_design("terraform", each) for each in ({}, LARGER if groups else LOGS))
    guarded = guard_rollout(rollout, build_transition(before, after, bundled(), None, running=True))
    assert [*guarded.notes, *guarded.steps] == [*first, *rollout.steps]


def test_the_warning_names_several_groups():
    assert 'node groups "a", "b".' in describe_erased_volumes(["a", "b"])[0]


def test_exported_groups_are_matched_by_their_whole_name():
    own = ["db", "db-us-east-1a", "db-us-east-1a-0a1b2"]
    assert select_exported_groups([*own, "db-cache", "mongodb"], ["db"]) == own


@pytest.mark.parametrize(
    ("name", "pool"), [("DbAGroup", "db"), ("db-us-east-1a", "db"), ("MongodbGroup", "")]
)
def test_an_upgrade_recognizes_a_group_by_its_logical_id(name, pool):
    assert match_pool_name(build_design("eksctl"), name) == pool


@pytest.mark.parametrize(
    ("tool", "store", "is_guarded"),
    [
        ("cloudformation", "volumes", True),
        ("terraform", "volumes", True),
        ("terraform", "raid0", False),
        ("eksctl", "volumes", False),
        ("kops", "volumes", False),
    ],
)
def test_an_upgrade_leaves_the_groups_out_or_needs_the_consent(tool, store, is_guarded, tmp_path):
    design = build_design(tool, {"provisioner.tool": tool, "kubernetes.version": "1.34"}, store)
    (file := tmp_path / "shop.design.yaml").write_text(write_keeping_comments(design, ""))
    procedure = api.plan_upgrade(api.load(str(file)), to="1.35").build_procedure(0)
    lines = [call.format() for call in list_calls(procedure.steps)]
    assert (lines[0] == REQUIRE_CONSENT) is is_guarded
    assert [line for line in lines if "db-" in line] == []


@pytest.mark.parametrize(
    ("target", "kind", "consent"),
    [
        ("terraform", "self-managed", Consent.PERSON),
        ("cloudformation", "self-managed", Consent.PERSON),
        ("terraform", "managed-node-group", Consent.REVIEW),
    ],
)
def test_yes_accepts_no_preview_in_which_a_new_ami_can_erase_volumes(target, kind, consent):
    export = writing.export(target, build_design(target, {f"{DB}.kind": kind}), bundled())
    update = plan_export_update(export, None, bundled(), is_first=True)
    steps = update.export.folder_plan.procedure.select_steps(Phase.CHANGE)
    assert {step.consent for step in steps} == {Consent.NONE, consent}
