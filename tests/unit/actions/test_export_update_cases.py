"""What a second export to a folder finds, at the level of the functions that decide it."""

from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.export.folder import holds_export
from advisor.actions.export.folder_files import _list_added_files
from advisor.actions.export_history.added_zones import keep_cluster_subnets
from advisor.actions.export_history.changes import (
    NEW_CLUSTER_FILE,
    _list_files_in,
    plan_export_update,
    restrict_to_new_cluster,
)
from advisor.actions.export_history.earlier_export import EarlierExport
from advisor.actions.export_history.field_changes import FieldChange, describe_difference
from advisor.actions.export_history.record import ExportRecord
from advisor.actions.export_history.unwritten_fields import _needs_changed_file
from advisor.actions.loading.exported_files import _add_creator_entry
from advisor.actions.loading.load import load_design_or_files
from advisor.actions.step_scripts import ScriptSource
from advisor.catalog import bundled
from advisor.changes.update_behavior import UpdateBehavior, classify_field
from advisor.formats import writing
from advisor.formats.exporting.result import Export
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.step import Procedure, Step
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.documents.document import read_design, write_design
from advisor.model.sections.declarations import Declarations, DeclaredAccessEntry
from advisor.store.output_folder import RECORD
from tests.contract.test_added_zone import AUTO_MODE, A, B, C, build
from tests.support.existing_clusters import EKSCTL, KOPS, TERRAFORM
from tests.support.exported_folders import answer_preset, update_export_directory
from tests.support.folder_previews import preview_export_directory
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import get_context

BASE = answer_preset("eks-standard")
WORKERS = "nodes.pools[workers]"
TYPES = {f"{WORKERS}.instance_types": ["m7i.2xlarge"]}
SERVICES = {"network.service_cidr": "172.21.0.0/16"}


def export(changes=None, target="eksctl"):
    exported = writing.export(target, paths.replace(BASE, changes or {}), bundled())
    return replace(exported, holds_design=True)


@cache
def record_first():
    return plan_export_update(export(), None, bundled(), is_first=True).record


def write(folder, changes=None, run=update_export_directory):
    return run(export(changes), folder, bundled())


@named_cases(
    "changes, target, fields, fixed, replaced",
    {
        "nothing": ({}, "eksctl", [], [], ()),
        "what no file states": ({"title": "a", "workload.pods": 151}, "eksctl", [], [], ()),
        "new nodes": (TYPES, "eksctl", list(TYPES), [], ("workers",)),
        "a first label": (
            {f"{WORKERS}.labels": {"team": "a"}},
            "eksctl",
            [f"{WORKERS}.labels.team"],
            [],
            (),
        ),
        "another group": (
            {f"{WORKERS}.name": "apps"},
            "eksctl",
            ["nodes.pools[apps]", WORKERS],
            [],
            ("workers",),
        ),
        "a fixed field": (SERVICES, "eksctl", list(SERVICES), list(SERVICES), ()),
        "another name": ({"name": "store"}, "eksctl", [], ["name"], ()),
        "another target": ({}, "cloudformation", [], ["provisioner.tool"], ()),
    },
)
def test_what_has_changed(changes, target, fields, fixed, replaced):
    update = plan_export_update(export(changes, target), record_first(), bundled(), is_first=False)
    found = update.changes
    assert [change.path for change in found.fields] == fields
    assert [change.path for change in found.fixed_fields] == fixed
    assert found.replaced_groups == replaced


NAT, CIDRS = "network.nat.mode", "control_plane.endpoint.public_cidrs"


@named_cases(
    "changes, path, line",
    {
        "a value": ({f"{WORKERS}.max": 99}, f"{WORKERS}.max", "-> 99 nodes"),
        "a list": (TYPES, f"{WORKERS}.instance_types", "-> m7i.2xlarge"),
        "a text": ({"title": "a b"}, "title", "-> a b"),
        "a removed group": ({f"{WORKERS}.name": "apps"}, WORKERS, "Node group (workers): removed"),
        "an option": ({NAT: "single"}, NAT, "One NAT gateway per AZ -> Single NAT gateway"),
        "an emptied list": ({CIDRS: []}, CIDRS, "API allowlist: 192.88.99.0/24 -> none"),
        "a switch": ({"addons.cert_manager": False}, "addons.cert_manager", ": yes -> no"),
        "a share": (
            {f"{WORKERS}.purchase": "on-demand"},
            f"{WORKERS}.purchase.on-demand",
            "Node purchase option (workers): 50% Savings Plan, 50% On-Demand -> On-Demand",
        ),
        "a field of a removed item": (
            {"load_balancing.gateways": []},
            "load_balancing.gateways[public].name",
            "gateways (public): removed",
        ),
    },
)
def test_a_difference_is_one_line(changes, path, line):
    assert describe_difference(BASE, paths.replace(BASE, changes), path).endswith(line)


def test_a_change_names_its_instruction():
    assert FieldChange("a", 1, None, "Do this.").describe() == "A: 1 -> not set. Do this."
    assert FieldChange("a", 1, 2).describe() == "A: 1 -> 2"
    assert FieldChange("a", 1, 2, region="eu-west-1").describe() == "A in eu-west-1: 1 -> 2"


@named_cases(
    "changes, target, expected",
    {
        "a launch setting": (TYPES, "terraform", True),
        "an update in place": ({f"{WORKERS}.max": 99}, "terraform", False),
        "the pod network": ({"network.prefix_delegation": True}, "terraform", False),
        "the pod network of eksctl": ({"network.prefix_delegation": True}, "eksctl", True),
    },
)
def test_which_changes_replace_nodes_only_through_a_file(changes, target, expected):
    before = paths.replace(BASE, {"provisioner.tool": target})
    update = classify_field(before, paths.replace(before, changes), next(iter(changes)))
    assert (update.behavior is UpdateBehavior.IN_PLACE) == (f"{WORKERS}.max" in changes)
    assert _needs_changed_file(update, target) == expected


def test_each_write_knows_the_one_before(tmp_path):
    assert not holds_export(tmp_path)
    first = write(tmp_path)
    assert (first.is_first, first.changes, first.changes_cluster) == (True, None, False)
    assert holds_export(tmp_path)
    same = write(tmp_path, run=preview_export_directory)
    assert (same.is_first, same.changes_cluster, same.new_contents) == (False, False, ())
    changed = write(tmp_path, TYPES, preview_export_directory)
    assert changed.effects.replaced_groups == ("workers",)
    assert changed.changes_cluster
    assert changed.export.change_warnings
    assert {"apply.sh", "eks-standard.yaml"} <= set(changed.regenerated)
    assert DESIGN_FILE not in changed.regenerated
    assert not changed.written.copied


def test_a_new_cluster_has_no_effect_on_nodes_and_is_remembered(tmp_path):
    write(tmp_path)
    moved = write(tmp_path, SERVICES | TYPES)
    assert not moved.effects.has_effects
    assert list((tmp_path / moved.written.copies_folder).glob("eks-standard.yaml*"))
    again = write(tmp_path, SERVICES | TYPES, preview_export_directory)
    assert (again.new_cluster_reasons, again.new_contents) == (moved.new_cluster_reasons, ())
    assert (tmp_path / NEW_CLUSTER_FILE).read_text().splitlines() == [*moved.new_cluster_reasons]


def test_a_folder_without_a_record_is_known_by_its_readme(tmp_path):
    write(tmp_path)
    (tmp_path / RECORD).unlink()
    assert holds_export(tmp_path)
    update = preview_export_directory(
        export({f"{WORKERS}.name": "apps"}), tmp_path, bundled(), overwrite=True
    )
    assert (update.is_first, update.changes, update.earlier_design) == (False, None, None)
    assert update.effects.replaced_groups == tuple(f"workers-eu-central-1{z}" for z in "abc")


def test_the_profile_counts_before_an_export_and_a_copy_names_the_way_back(tmp_path):
    write(tmp_path)
    file = tmp_path / DESIGN_FILE
    design = paths.replace(read_design(file.read_bytes(), "design"), {"profile": "cost"})
    file.write_text(write_design(design))
    folder = api.load(tmp_path, get_context()).folder_design
    assert folder.deployed.profile == "cost"
    assert folder.describe_editing_in_place().endswith(f"k8s-advisor ask {tmp_path}/ --in-place")


def test_the_creators_entry_joins_the_listed_ones():
    declared = Declarations(imported=True, access_entries=(DeclaredAccessEntry(name="ci"),))
    design = update_origin(paths.replace(BASE, {"identity.creator_admin": True}), declared=declared)
    assert [e.name for e in _add_creator_entry(design).access_entries] == ["ci", "cluster creator"]


def test_a_script_shows_its_notes_and_checks_its_files():
    procedure = Procedure([Step("Run", [call_program("tool", "run")])])
    source = ScriptSource("shop", procedure, {"a.yaml": "a"}, ["A note."])
    text = source.render(call_program("cd", "b"))
    order = [text.rindex(part) for part in ("tool run", "A note.", "cd b", "check_file a.yaml")]
    assert order == sorted(order)


def test_a_cluster_is_loaded_again_with_its_arguments(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("infra").mkdir()
    Path("infra/main.tf").write_text(TERRAFORM)
    Path("a.tfvars").write_text("")
    Path("app.yaml").write_text("apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n")
    options = {"var_files": ["a.tfvars"], "workspace": "prod", "manifests": ["app.yaml"]}
    cluster = api.load("./infra", get_context(), **options)
    assert cluster.arguments == ("./infra", "--var-file", "a.tfvars", "--workspace", "prod")
    assert cluster.load_arguments == ("--load", "app.yaml")
    location = cluster.locate_source()
    assert (location.path, location.workspace) == (str(tmp_path / "infra"), "prod")
    assert not cluster.keeps_source


@pytest.mark.parametrize("source", ["shop.yaml", "."])
def test_a_file_can_be_written_back_and_a_preset_cannot(tmp_path, monkeypatch, source):
    monkeypatch.chdir(tmp_path)
    Path("shop.yaml").write_text(EKSCTL)
    cluster = api.load(source, get_context())
    assert (cluster.locate_source().format, cluster.keeps_source) == ("eksctl", True)
    assert cluster.as_source().text == EKSCTL
    preset = api.load("dev", get_context())
    assert (preset.locate_source(), preset.keeps_source, preset.as_source().text) == (
        None,
        False,
        "",
    )


@named_cases(
    "old, new, enables, disables",
    {
        "it is enabled": ({}, AUTO_MODE, True, False),
        "it stays": (AUTO_MODE, AUTO_MODE, False, False),
        "it is disabled": (AUTO_MODE, {}, False, True),
        "it was never used": ({}, {}, False, False),
    },
)
def test_a_switch_of_auto_mode_is_kept_for_later_exports(old, new, enables, disables):
    record = plan_export_update(export(old), None, bundled(), is_first=True).record
    for _ in range(2):
        update = plan_export_update(export(new), record, bundled(), is_first=False)
        titles = {step.title for step in update.export.folder_plan.procedure.steps}
        assert ("Enable Auto Mode" in titles, "Disable Auto Mode" in titles) == (enables, disables)
        record = update.record


@named_cases(
    "tool, holds_design, pinned",
    {
        "a design": (None, True, (A, B)),
        "a design, as one file": (None, False, (A, B)),
        "a converted import": ("eksctl", False, (A, B)),
        "an import that is generated again": ("cloudformation", True, (A, B)),
        "an edit of the user's file": ("cloudformation", False, ()),
    },
)
def test_only_generated_files_get_the_zones_of_the_control_plane(tool, holds_design, pinned):
    design = paths.replace(build([A, B, C]), {"origin.tool": tool})
    wider = Export("cloudformation", "", (), design=design, holds_design=holds_design)
    kept = keep_cluster_subnets(
        wider, ExportRecord("cloudformation", build([A, B]), (), {}), bundled()
    )
    assert (kept.design.control_plane.subnet_zones, kept.holds_design) == (pinned, holds_design)


def test_a_region_gets_its_own_earlier_files():
    names = ["a.yaml", "regions/x/b.yaml", "regions/y/c.yaml"]
    assert _list_files_in("regions/x/", names) == ["b.yaml"]


def test_a_removed_group_has_its_name_from_the_earlier_design(tmp_path):
    write(tmp_path)
    effects = write(tmp_path, {f"{WORKERS}.name": "apps"}, preview_export_directory).effects
    assert (effects.replaced_groups, effects.added_groups) == (("workers",), ("apps",))


def test_an_option_for_files_reads_the_files_of_a_folder(tmp_path):
    write(tmp_path)

    def load(**options):
        return load_design_or_files(str(tmp_path), get_context(), InputOptions(**options))

    assert load().imported is None
    assert load(cluster="eks-standard.yaml").imported is None
    with pytest.raises(api.AdvisorError):
        load(cluster="another")
    assert load(var_files=("a.tfvars",)).imported is not None
    assert load(workspace="prod").imported is not None


def test_a_selected_cluster_is_selected_again(tmp_path):
    (tmp_path / "two.yaml").write_text(f"{KOPS}---\n{KOPS.replace('shop.', 'store.')}")
    cluster = api.load(tmp_path / "two.yaml", get_context(), cluster="store.k8s.local")
    assert cluster.arguments[1:] == ("--cluster", "store.k8s.local")


def test_the_warning_of_a_new_cluster_lists_its_reasons_in_each_region():
    regions = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
    exported = export(regions)
    restricted = restrict_to_new_cluster(exported, ["name: a -> b"])
    assert all("name: a -> b" in e.header for e in (restricted, *restricted.regions.values()))
    names = [[file.name for file in each.deployment_files] for each in (exported, restricted)]
    assert {name for name in names[0] if not name.startswith("regions/")} <= set(names[1])
    assert len(names[1]) == len(set(names[1]))
    bare = restrict_to_new_cluster(Export("plugin", "", ()), ["name: a -> b"])
    assert bare.header[0] == "Export for plugin"


def test_terraform_also_reads_the_files_that_the_user_adds(tmp_path):
    for name in ("main.tf", "own.tf", "own.auto.tfvars", "other.tfvars"):
        (tmp_path / name).touch()
    earlier = EarlierExport(tmp_path, None, None)
    assert _list_added_files(earlier, {"main.tf": b""}) == ["own.auto.tfvars", "own.tf"]
    assert _list_added_files(earlier, {"shop.yaml": b""}) == []


@pytest.mark.parametrize("has_record", [True, False])
def test_without_a_record_any_leftover_may_have_been_edited(tmp_path, has_record):
    write(tmp_path)
    if not has_record:
        (tmp_path / RECORD).unlink()
    fewer = export({"security.secrets_encryption": False})
    written = preview_export_directory(fewer, tmp_path, bundled(), overwrite=True).written
    assert (bool(written.moved), bool(written.leftovers)) == (has_record, not has_record)
    assert written.edited_leftovers == written.leftovers
