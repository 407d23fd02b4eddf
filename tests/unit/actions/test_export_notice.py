"""The three lines before a write, the offers about nodes, and the folder's design file."""

from functools import cache
from pathlib import Path

import pytest
from pydantic import ValidationError

from advisor import api, presets
from advisor.actions.export.design_file import DesignPlace, FolderEditsError, plan_design_file
from advisor.actions.export.file_effects import Count, FileEffects
from advisor.actions.export.folder import FolderUpdate
from advisor.actions.export.node_offers import offer_deriving_again, offer_keeping_nodes
from advisor.actions.export_history.changes import ExportChanges
from advisor.actions.export_history.field_changes import FieldChange, read_difference
from advisor.actions.export_history.record import ExportRecord, parse_record, serialize_record
from advisor.catalog import bundled
from advisor.changes import Loss, LossKind
from advisor.changes.update_behavior import FieldUpdate, UpdateBehavior
from advisor.errors import AdvisorError
from advisor.formats.exporting.result import Export
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.lines import Command
from advisor.model import paths
from advisor.model.derived_fields import record_estimates, record_given_fields, update_origin
from advisor.model.design import UNREAD_SWITCHES
from advisor.model.documents.document import read_design, write_design
from advisor.model.documents.folder_design import (
    NOT_DEPLOYED,
    convert_to_folder_design,
    list_different_fields,
)
from advisor.recommend.answers.applying import get_question
from advisor.recommend.main_answers import compare_main_answers
from advisor.report.changes.export_changes import (
    describe_changed_files,
    describe_changes,
    iter_undeployed_changes,
    list_apply_steps,
    list_changed_needs,
)
from advisor.report.changes.node_offers import format_derivation
from advisor.report.changes.notice import build_folder_notice
from advisor.report.layout.screen import Screen
from advisor.session import Session
from advisor.store.files import compute_digest
from advisor.store.output_folder import OutputFile, Replace, WrittenFolder
from tests.support.field_edits import list_edits
from tests.unit.recommend.sessions import get_context

BASE = presets.load("eks-standard")
NAT = FieldChange("network.nat.mode", "per-zone", "single")
MAX, DOMAIN = "nodes.pools[workers].max", "load_balancing.domain"
NOTHING = "no nodes are replaced, and no data is deleted"
REPLACED = FileEffects(("workers",))
SHAPE = {"name": "web", "replicas": 4, "cpu_millicores": 100, "memory_mib": 128}


def build_update(after=BASE, before=BASE, **values):
    export = Export("eksctl", "", (), design=after)
    update = FolderUpdate(
        export, WrittenFolder(()), ExportChanges(), False, (), FileEffects(), before, (), None, ()
    )
    return update._replace(**values)


def notice(**values):
    return build_folder_notice(build_update(**values), get_context().evaluate)


def list_edits_of_needs():
    """Return an edit of each field that no file deploys, also inside lists and mappings."""
    values = {
        "workload.applications": [{"name": "search"}],
        "workload.shapes": [SHAPE],
        "waivers": [
            {"rule": "NET-001", "reason": "Accepted.", "who": "platform", "until": "2030-01-01"}
        ],
        "notes": {"network.nat.mode": "Agreed.", "a b": "Text."},
        "assumptions.cost": {"traffic.cross_zone_share": 0.5},
        "assumptions.availability": {"zone.outages_per_year": 0.5},
        "workload.protocols": ["grpc"],
    }
    with_item = paths.replace(BASE, values)
    edits = [(BASE, path, value) for path, value in values.items()]
    edits += [(with_item, path, type(value)()) for path, value in values.items()]
    edits += [(with_item, "workload.applications[search].replicas", 7)]
    edits += [(with_item, "workload.applications", [{"name": "search"}, {"name": "web"}])]
    edits += [(BASE, *edit) for edit in list_edits(BASE) if edit[0].startswith(NOT_DEPLOYED)]
    return edits


@pytest.mark.slow
def test_an_edit_of_any_need_is_described_with_both_values():
    for before, path, value in list_edits_of_needs():
        try:
            after = record_given_fields(paths.replace(before, {path: value}), ())
        except ValidationError:  # a neighboring number can be out of range
            continue
        differing = list_different_fields(before, after)
        assert differing, path
        for each in differing:
            change = read_difference(before, after, each)
            assert change.old != change.new, each
        # Nothing is given, so the record covers every item and key of a field.
        assert not list_changed_needs(build_update(after, before)), path


def test_a_default_that_loading_makes_unknown_is_no_change():
    def build(**fields):
        return paths.replace(BASE, {"workload.applications": [{"name": "web", **fields}]})

    loaded = build(**dict.fromkeys(UNREAD_SWITCHES))
    assert not list(iter_undeployed_changes(build(), loaded))
    assert len(list(iter_undeployed_changes(loaded, build()))) == len(UNREAD_SWITCHES)
    (change,) = iter_undeployed_changes(build(privileged=True), loaded)
    assert change.describe() == "Workload applications privileged (web): yes -> not set"
    assert list(iter_undeployed_changes(build(), build(privileged=True)))


def test_an_added_application_is_one_line():
    before = paths.replace(BASE, {"workload.applications": [{"name": "web"}]})
    after = paths.replace(BASE, {"workload.applications": [{"name": "web"}, {"name": "search"}]})
    assert list(describe_changes(build_update(after, before)))[1:] == [
        "Workload applications (search): added"
    ]


def test_the_notice_counts_the_settings_that_are_listed_below_it():
    estimate = "workload.egress_gb_month"
    after = paths.replace(BASE, {"workload.pods": 600, estimate: 9000, "title": "Shop"})
    values = {"after": record_estimates(after, [estimate]), "changes": ExportChanges((NAT,))}
    _, *listed = describe_changes(build_update(**values))
    assert listed == [f"Size in pods: {BASE.workload.pods} pods -> 600 pods", NAT.describe()]
    assert set(notice(**values).changes.split(", ")) == {"Size in pods", "NAT gateways"}


@pytest.mark.parametrize(("fixed_fields", "is_listed"), [((), True), ((NAT,), False)])
def test_a_new_cluster_has_no_effects_on_the_running_one(fixed_fields, is_listed):
    changes = ExportChanges((NAT,), fixed_fields=fixed_fields)
    lines = list(describe_changes(build_update(changes=changes, effects=REPLACED)))
    assert ("On a running cluster:" in lines) is is_listed


def test_the_main_answers_lead_and_are_not_repeated():
    flow_logs = FieldChange("network.flow_logs", True, False)
    after = paths.replace(BASE, {NAT.path: NAT.new, flow_logs.path: False})
    rows = [row for row in compare_main_answers((BASE, after), bundled()) if row.differs]
    update = build_update(after, changes=ExportChanges((flow_logs, NAT)), changed_answers=rows)
    assert list(describe_changes(update))[1:] == [
        "Egress: One NAT gateway per AZ -> Single NAT gateway",
        "VPC Flow Logs: Enabled -> Disabled",
    ]
    fixed = update._replace(changes=ExportChanges((flow_logs, NAT), fixed_fields=(NAT,)))
    assert list(describe_changes(fixed))[1:] == ["VPC Flow Logs: Enabled -> Disabled"]


def test_other_readmes_alone_have_no_notice():
    assert notice(regenerated=("README.md", "regions/eu-west-1/README.md")) is None


def test_a_first_export_lists_no_changes():
    assert list(describe_changes(build_update(is_first=True, changes=ExportChanges((NAT,))))) == []


def test_a_first_or_repeated_export_has_no_notice():
    assert notice() is None
    assert notice(is_first=True, regenerated=("a",)) is None


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("values", "changes", "cost"),
    [
        ({"regenerated": ("a", "b")}, "this version of k8s-advisor writes 2 files", "the same, $"),
        ({"regenerated": ("a",), "effects": REPLACED}, "writes 1 file", "are not priced"),
        ({"effects": FileEffects(addon_releases=("keda 1 -> 2",))}, "add-on releases: keda 1 -> 2",
         "the same, $"),
        ({"effects": REPLACED}, "the generated files replace your edits", "are not priced"),
        ({"changes": ExportChanges((NAT,)), "effects": REPLACED}, "NAT gateways", "the same, $"),
        ({"changes": ExportChanges((NAT,)), "after": paths.replace(BASE, {NAT.path: NAT.new})},
         "NAT gateways", "-$"),
        ({"regenerated": ("a",), "after": paths.replace(BASE, {"workload.egress_gb_month": 9000})},
         "Outbound traffic", "+$"),
        ({"changes": ExportChanges((NAT,)), "effects": FileEffects(is_overridden=True)},
         "NAT gateways", "without the nodes that your edits"),
        ({"regenerated": ("a",), "before": None, "changes": None}, "no record", "$2,"),
    ],
)  # fmt: skip
def test_the_notice_names_the_cause_and_the_cost(values, changes, cost):
    found = notice(**values)
    assert changes in found.changes
    assert cost in found.cost


@pytest.mark.slow
def test_the_notice_names_a_goal_that_the_change_gives_up():
    single = paths.replace(BASE, {NAT.path: NAT.new})
    changes = ExportChanges((NAT,))
    found = notice(after=single, changes=changes)
    assert found.disruption == "the cluster no longer survives an AZ outage"
    assert found.is_disruptive
    losses = tuple(Loss(LossKind.DATA, "label", f"disk {n} is erased") for n in range(3))
    crowded = notice(after=single, changes=ExportChanges((NAT,), losses=losses))
    assert crowded.disruption.startswith(found.disruption)
    assert notice(before=single, after=single, changes=changes).disruption == NOTHING
    assert notice(before=single, changes=changes).disruption == NOTHING


def test_answers_come_before_what_follows_and_the_rest_is_counted():
    names = ("network.cni", "network.flow_logs", MAX, NAT.path)
    fields = tuple(FieldChange(name, 1, 2) for name in names)
    after = update_origin(BASE, given=(NAT.path,))
    changes = notice(changes=ExportChanges(fields), after=after).changes
    assert changes.startswith("NAT gateways, ")
    assert changes.endswith(" and 1 more")
    assert "more" not in notice(changes=ExportChanges(fields[:3])).changes


def lose(kind):
    return {"losses": (Loss(kind, "label", "something is lost"),)}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("changes", "effects", "expected"),
    [
        ({}, FileEffects(), NOTHING),
        ({"fixed_fields": (NAT,)}, REPLACED, "this needs a new cluster"),
        (lose(LossKind.DATA), FileEffects(), "something is lost"),
        (lose(LossKind.ACCESS), FileEffects(), "something is lost"),
        (lose(LossKind.RESERVATION), FileEffects(), NOTHING),
        ({"updates": (FieldUpdate("a", UpdateBehavior.UNKNOWN, ""),)}, FileEffects(),
         "the effect of some settings is unknown"),
        ({"updates": (FieldUpdate("a", UpdateBehavior.IN_PLACE, ""),)}, FileEffects(), NOTHING),
        ({}, FileEffects(nodes=Count(6, 9)), "the worker nodes go from 6 to 9 in total"),
        ({}, FileEffects(added_groups=tuple("abc")), '; node group "c" is added'),
        ({}, FileEffects(added_groups=tuple("abcd")), '"c" is added; and 1 more below'),
    ],
)  # fmt: skip
def test_the_notice_names_what_is_disrupted(changes, effects, expected):
    found = notice(changes=ExportChanges((NAT,), **changes), effects=effects)
    assert found.disruption.endswith(expected)
    assert found.is_disruptive == (expected != NOTHING)


def start(design):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules).start_variant(design)


@cache
def derive(pods):
    stored = Path(__file__).parents[2] / "released/derived/unchanged.yaml"
    session = start(read_design(stored.read_bytes(), "design"))
    session.answer(get_question("pods"), pods)
    return session.find_best_design().design


def test_keeping_the_nodes_is_offered_only_if_no_answer_replaces_them():
    small, large = derive(100), derive(400)
    kept = offer_keeping_nodes(build_update(large, small, effects=REPLACED), start)
    assert kept.evaluation.design.workload.pods == 400
    types = [[p.instance_types for p in d.nodes.pools] for d in (kept.evaluation.design, small)]
    assert types[0] == types[1]
    answered = start(large)
    answered.answer(get_question("pool-types"), ["r7i.2xlarge"], "workers")
    for update in (
        build_update(large, small),
        build_update(large, small, changes=None),
        build_update(large, None, effects=REPLACED),
        build_update(small, small, effects=REPLACED),
        build_update(answered.design, small, effects=REPLACED),
        build_update(convert_to_folder_design(large), small, effects=REPLACED),
        build_update(large, paths.replace(small, {"name": "other"}), effects=REPLACED),
    ):
        assert offer_keeping_nodes(update, start) is None


@pytest.mark.long
def test_deriving_again_is_offered_for_a_saving_or_an_error():
    def offer(design):
        found = offer_deriving_again(design, start)
        return found and " ".join(" ".join(format_derivation(found, "d", Screen())).split())

    fitting = convert_to_folder_design(derive(100))
    assert offer(fitting) is None
    assert offer(convert_to_folder_design(BASE)) is None
    shrunk = start(convert_to_folder_design(derive(1000)))
    shrunk.answer(get_question("pods"), 30)
    saving = offer(shrunk.design)
    assert "Others would cost" in saving
    assert "cluster-exists=false" in saving
    assert offer(update_origin(shrunk.design, exists=False)) is None
    counts = offer(paths.replace(fitting, {"workload.cpu_requests_vcpus": 90}))
    assert "has errors" in counts
    assert "cluster-exists" not in counts
    assert "replaces nodes" not in counts


@pytest.mark.long
def test_nothing_is_offered_if_no_derivation_can_run_the_workload():
    huge = SHAPE | {"cpu_millicores": 900_000}
    design = paths.replace(convert_to_folder_design(derive(100)), {"workload.shapes": [huge]})
    assert offer_deriving_again(design, start) is None


def plan(folder, design, *, edited=(), place=None, overwrite=False, holds_design=True):
    record = ExportRecord("eksctl", BASE, (), {}, holds_design, edited)
    generated = OutputFile(DESIGN_FILE, write_design(convert_to_folder_design(design)).encode())
    return plan_design_file(
        generated, design, folder, record, place or DesignPlace(), overwrite=overwrite
    )


def write(folder, changes):
    design = convert_to_folder_design(paths.replace(BASE, changes))
    (folder / DESIGN_FILE).write_text(write_design(design))
    return design


@pytest.mark.slow
def test_a_design_from_elsewhere_undoes_only_the_fields_that_were_edited(tmp_path):
    write(tmp_path, {MAX: 20})
    other = paths.replace(BASE, {DOMAIN: "a.acme.test"})
    planned = plan(tmp_path, other)
    assert planned.undone == ("Maximum node count (workers): 20 nodes -> 12 nodes",)
    assert (planned.file.replace, planned.edited_fields) == (Replace.WITH_COPY, ())
    agreeing = plan(tmp_path, paths.replace(other, {MAX: 20}))
    assert (agreeing.undone, agreeing.file.replace) == ((), Replace.ALWAYS)
    assert len(plan(tmp_path, other, edited=(DOMAIN,)).undone) == 2
    assert plan(tmp_path, other, place=DesignPlace(tmp_path / "a.yaml")).undone == planned.undone
    assert (
        len(
            plan(
                tmp_path,
                other,
                place=DesignPlace(
                    tmp_path / DESIGN_FILE, digest="old", known=write(tmp_path, {MAX: 20})
                ),
            ).undone
        )
        == 0
    )


def test_an_added_or_removed_group_is_one_edit(tmp_path):
    pools = paths.get_plain(BASE, "nodes.pools")
    two = write(tmp_path, {"nodes.pools": [*pools, pools[0] | {"name": "batch"}]})
    assert plan(tmp_path, BASE).undone == ("Node group (batch): removed",)
    assert plan(tmp_path, paths.replace(two, {"nodes.pools[batch].max": 30})).undone
    assert plan(tmp_path, paths.replace(two, {MAX: 30})).undone == ()


def test_the_folders_own_design_stays_as_it_was_typed(tmp_path):
    design = write(tmp_path, {MAX: 20})
    typed = (
        (tmp_path / DESIGN_FILE).read_text().replace("name: eks-standard", 'name: "eks-standard"')
    )
    (tmp_path / DESIGN_FILE).write_text(typed)
    own = DesignPlace(tmp_path / DESIGN_FILE)
    planned = plan(tmp_path, design, edited=(DOMAIN,), place=own)
    assert (planned.file.data.decode(), planned.edited_fields) == (typed, (DOMAIN, MAX))
    (tmp_path / DESIGN_FILE).unlink()
    assert plan(tmp_path, design, place=own).edited_fields == (MAX,)
    assert plan(tmp_path, design).edited_fields == ()


def test_an_invalid_or_foreign_design_file_is_copied_first(tmp_path):
    (tmp_path / DESIGN_FILE).write_text("name: [")
    with pytest.raises(AdvisorError):
        plan(tmp_path, BASE)
    for options in ({"overwrite": True}, {"holds_design": False}):
        assert plan(tmp_path, BASE, **options).file.replace is Replace.WITH_COPY


@pytest.mark.parametrize(("count", "last"), [(15, "14"), (17, "and 2 more")])
def test_many_edits_are_counted(count, last):
    assert FolderEditsError(Path("infra"), "kops", [*map(str, range(count))]).changes[-1] == last


@pytest.mark.parametrize("holds_design", [True, False])
def test_the_record_has_the_loaded_pods_if_the_folder_has_the_design(holds_design):
    loaded = paths.replace(BASE, {"workload.shapes": [SHAPE]})
    grown = paths.replace(BASE, {"workload.shapes": [SHAPE | {"replicas": 9}]})
    first = ExportRecord(
        BASE.provisioner.tool.value, loaded, (), {}, holds_design, ("a",), ("b",), ("c",)
    )
    data = serialize_record(ExportRecord("eksctl", loaded, (), {}, before=first))
    record = parse_record(data, Path()).before
    assert (record.edited_fields, record.retired_files, record.warnings) == (("a",), ("b",), ("c",))
    differences = list_different_fields(record.restore_design(grown), grown)
    assert differences == ["workload.shapes"] * holds_design


@pytest.mark.slow
def test_an_earlier_record_has_a_design_unless_it_was_imported(tmp_path):
    file = tmp_path / "cluster.yaml"
    file.write_text(api.export(api.load(BASE), "eksctl").text)
    for design, expected in ((BASE, True), (api.load(file).design, False)):
        lines = write_design(design).split("\n")
        data = {"target": "terraform", "design": lines, "history": "", "regions": {}}
        record = parse_record(data, tmp_path)
        assert record.holds_design == expected
        assert (record.design.provisioner.tool == "terraform") == expected


def test_an_edit_in_the_wizard_counts_as_an_edit_of_the_folder(tmp_path):
    place = DesignPlace(tmp_path / DESIGN_FILE, digest="old", known=write(tmp_path, {}))
    assert plan(tmp_path, paths.replace(BASE, {MAX: 20}), place=place).edited_fields == (MAX,)


@pytest.mark.parametrize(("fields", "changes"), [((NAT,), "NAT"), ((), "Design title")])
def test_a_new_title_is_named_only_if_nothing_else_changes(fields, changes):
    after = BASE.model_copy(update={"title": "Shop"})
    found = notice(after=after, changes=ExportChanges(fields), regenerated=("a",)).changes
    assert changes in found
    assert ("Design title" in found) == (not fields)


STANDBY = paths.replace(BASE, {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]})
CREATE = "To create the cluster in eu-west-1, follow regions/eu-west-1/README.md."
APPLY = (Command("apply"),)


@pytest.mark.parametrize(
    ("before", "file", "steps", "last"),
    [
        pytest.param(BASE, "regions/eu-west-1/a", APPLY, CREATE, id="a new Region"),
        pytest.param(
            STANDBY, "regions/eu-west-1/a", APPLY, "./regions/eu-west-1/change.sh", id="changed"
        ),
        pytest.param(STANDBY, "a", APPLY, "./change.sh", id="only the primary changed"),
        pytest.param(STANDBY, "regions/eu-west-1/a", (), "./change.sh", id="no steps"),
    ],
)
def test_the_steps_of_another_region_follow_those_of_the_primary(before, file, steps, last):
    region = Export("eksctl", "", (), change_steps=steps)
    export = Export("eksctl", "", (), change_steps=APPLY, regions={"eu-west-1": region})
    update = build_update(
        before=before, export=export, changes=ExportChanges((NAT,)), regenerated=(file,)
    )
    assert list_apply_steps(update)[-1] == last


@pytest.mark.parametrize(("groups", "repeated"), [("a", []), ("abcd", ["d"])])
def test_the_details_have_only_the_effects_that_the_notice_leaves_out(groups, repeated):
    effects = FileEffects(tuple(groups))
    said = notice(effects=effects).named_effects
    details = list(describe_changes(build_update(effects=effects), said))
    assert [line.split('"')[1] for line in details[1:]] == repeated
    assert bool(details) == bool(repeated)


def test_the_changed_files_are_named_after_the_first_export():
    contents = (("README.md", b""), ("nodes.yaml", b""))
    assert list(describe_changed_files(build_update(new_contents=contents))) == [
        "Changed files: nodes.yaml, README.md."
    ]
    assert not list(describe_changed_files(build_update(new_contents=contents, is_first=True)))
    assert not list(describe_changed_files(build_update()))


@pytest.mark.parametrize(
    ("added", "undone"),
    [(b"", ()), (b"\n", ("Maximum node count (workers): 20 nodes -> 12 nodes",))],
)
def test_only_a_file_that_changed_since_it_was_read_has_edits_of_others(tmp_path, added, undone):
    file = tmp_path / DESIGN_FILE
    write(tmp_path, {MAX: 20})
    place = DesignPlace(file, digest=compute_digest(file.read_bytes() + added))
    assert plan(tmp_path, BASE, place=place).undone == undone


def test_only_a_readme_that_changes_alone_needs_no_notice():
    assert notice(regenerated=("README.md",)) is None
    assert notice(regenerated=("README.md", "apply.sh")) is not None
    assert notice(regenerated=("README.md",), effects=REPLACED) is not None
