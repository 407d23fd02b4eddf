"""Both sides of the conditions that decide about an exported folder."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.actions.editing.edit_effects import EditEffects
from advisor.actions.editing.rollout_script import build_rollout_script
from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import Count, FileEffects
from advisor.actions.export.node_offers import KeptNodesOffer, NewNodesOffer
from advisor.actions.export_history.record import ExportRecord, parse_record, serialize_record
from advisor.actions.loading.exported_files import _add_creator_entry, _merge_edits
from advisor.actions.loading.folder_design import read_folder_design
from advisor.actions.step_scripts import ScriptSource, move_steps_to_script
from advisor.catalog import bundled
from advisor.changes import Loss, LossKind
from advisor.changes.guards import build_transition
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.lines import Command
from advisor.formats.steps.plugin_lines import convert_lines
from advisor.inputs.access import DiskAccess
from advisor.inputs.exported_folder import read_exported_folder
from advisor.model import paths
from advisor.model.derived_fields import has_derived_architecture, update_origin
from advisor.model.documents.folder_design import convert_to_folder_design
from advisor.model.sections.declarations import Declarations
from advisor.model.sections.source_location import SourceLocation
from advisor.report.changes.node_offers import format_derivation, format_kept_nodes
from advisor.report.changes.upgrade_notice import build_step_notice
from advisor.report.layout.screen import Screen
from advisor.store.designs import DesignStore
from advisor.store.output_folder import RECORD, DamagedRecordError, hash_content
from advisor.upgrade.version_path import UpgradeHop
from tests.support.existing_clusters import EKSCTL
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import get_context

BASE = paths.replace(presets.load("eks-standard"), {"provisioner.tool": "eksctl"})
IMPORTED = Declarations(imported=True)
LINKS = {"location": SourceLocation(format="eksctl", path="/a"), "written": {"a": "b"}}
EXPORTED = serialize_record(ExportRecord("eksctl", BASE, (), {}, holds_design=True))


def change(changes):
    return build_transition(BASE, paths.replace(BASE, changes), bundled(), None, running=True)


def read_folder(folder, export=EXPORTED, digests=None):
    record = {"sha256": {"export": digests or {}}, "export": export}
    (folder / RECORD).write_text(json.dumps(record))
    return read_exported_folder(folder, DiskAccess(None, None))


@named_cases(
    "export, has_folder, has_design",
    {
        "a design": (EXPORTED, True, True),
        "an edited import": (EXPORTED | {"holds_design": False}, True, False),
        "a damaged design": (EXPORTED | {"design": ["["]}, True, False),
        "another shape": (["design"], True, False),
        "no export": (None, False, False),
    },
)
def test_what_a_record_gives(tmp_path, export, has_folder, has_design):
    folder = read_folder(tmp_path, export)
    assert (folder is not None, read_folder_design(folder) is not None) == (has_folder, has_design)
    assert not (folder and folder.retired_files)


@pytest.mark.parametrize(
    "damage", [{"design": ["["]}, {"regions": []}, {"design": 1}, {"history": "a|b"}, None]
)
def test_a_damaged_record_is_named(tmp_path, damage):
    with pytest.raises(DamagedRecordError):
        parse_record(EXPORTED | damage if damage else {}, tmp_path)


def test_only_files_of_the_last_export_inside_the_folder_count(tmp_path):
    (folder := tmp_path / "infra").mkdir()
    for name in ("same", "edited", "old", "../outside"):
        (folder / name).write_text("new" if name in ("edited", "../outside") else "old")
    names = ("same", "edited", "old", "missing", "../outside", str(tmp_path / "outside"))
    digests = dict.fromkeys(names, hash_content(b"old"))
    found = read_folder(folder, EXPORTED | {"retired_files": "old"}, digests)
    assert found.edited_files == ("edited",)
    generated = [n for n in ("same", "old", "other", DESIGN_FILE) if found.has_generated(Path(n))]
    assert generated == ["same", DESIGN_FILE]


@pytest.mark.parametrize(
    "values", [{"is_merged": True}, {"design_data": b"name: a"}, {"edited_files": ("a",)}]
)
def test_a_cached_result_depends_on_all_of_the_folder(tmp_path, values):
    folder = read_folder(tmp_path)
    assert replace(folder, **values).cache_key() != folder.cache_key()


@named_cases(
    "changes, declared, entries",
    {
        "files that EKS completes": ({}, IMPORTED, 1),
        "a design": ({}, Declarations(), 0),
        "no creator entry": ({"identity.creator_admin": False}, IMPORTED, 0),
        "no access entries": ({"identity.eks_auth_mode": "CONFIG_MAP"}, IMPORTED, 0),
    },
)
def test_the_creator_has_an_access_entry(changes, declared, entries):
    design = paths.replace(BASE, {"identity.creator_admin": True} | changes)
    found = _add_creator_entry(update_origin(design, declared=declared))
    assert len(found.access_entries) == entries


def with_groups(**maximums):
    (pool,) = BASE.nodes.pools
    pools = [
        pool.model_dump() | {"name": n.replace("_", "-"), "max": m} for n, m in maximums.items()
    ]
    return paths.replace(BASE, {"nodes.pools": pools})


@named_cases(
    "found, expected",
    {
        "no edit": (with_groups(web_a=20, web_b=20, extra=20), {"web": 40}),
        "an edit of a part": (
            with_groups(web_a=30, web_b=20, extra=20),
            {"web-a": 30, "web-b": 20},
        ),
        "an edit of what the export adds": (with_groups(web_a=20, web_b=20, extra=30), {"web": 40}),
    },
)
def test_only_an_edit_replaces_a_group_with_its_parts(found, expected):
    generated = with_groups(web_a=20, web_b=20, extra=20)
    merged = _merge_edits(generated, found, with_groups(web=40))
    assert {pool.name: pool.max for pool in merged.nodes.pools} == expected


@named_cases(
    "origin, exists, is_declared",
    {
        "a design": ({}, True, False),
        "a variant of the files": ({"declared": IMPORTED}, True, False),
        "an import": ({"declared": IMPORTED, "tool": "eksctl"}, False, True),
    },
)
def test_the_design_of_a_folder_has_no_local_path(origin, exists, is_declared):
    design = update_origin(BASE, file="/a/shop.yaml", sha256="0" * 64, **LINKS, **origin)
    kept = convert_to_folder_design(design).origin
    assert (kept.exists, kept.declared.imported) == (exists, is_declared)
    assert not any((kept.file, kept.sha256, kept.location, kept.written))


@pytest.mark.parametrize("path", ["control_plane.managed", "etcd.topology", "network.cni"])
def test_one_entry_of_the_record_marks_a_derived_design(path):
    assert has_derived_architecture(update_origin(BASE, given=(path,)))
    assert not has_derived_architecture(update_origin(BASE, given=("workload.pods",)))


@named_cases(
    "effects, words",
    {
        "a downgrade": (FileEffects(older_version="1.33"), "go back to Kubernetes 1.33"),
        "edited sizes": (FileEffects(overridden_nodes=Count(6, 9)), "set 9 worker nodes"),
    },
)
def test_effects_of_edited_files(effects, words):
    (clause,) = describe_file_effects(effects)
    assert words in clause


@named_cases(
    "changes, releases, is_needed, words",
    {
        "a saving": ({}, True, False, "Others would cost $"),
        "an error": ({}, True, True, "cannot run its workload"),
        "other nodes": ({"nodes.pools[workers].root.size_gib": 99}, True, True, "replaces nodes"),
        "other ranges": ({"network.vpc_cidr": "10.9.0.0/16"}, True, True, "needs a new cluster"),
        "other counts": ({}, False, True, "errors that its answers do not need"),
    },
)
def test_an_offer_says_why_and_what_it_takes(changes, releases, is_needed, words):
    offer = NewNodesOffer(get_context().evaluate(BASE), change(changes), releases, is_needed)
    text = " ".join(" ".join(format_derivation(offer, "shop", Screen(200))).split())
    assert words in text
    assert ("That " in text) == bool(changes)
    ending = "--answer cluster-exists=false " * releases + "--recommended --keep-answers"
    assert text.endswith(f"k8s-advisor ask shop {ending}")


def test_the_offer_to_keep_the_nodes_has_its_command():
    offer = KeptNodesOffer((("pool-types:web", "m6i.large"),), get_context().evaluate(BASE))
    text = " ".join(" ".join(format_kept_nodes(offer, "shop", Screen(200))).split())
    assert text.startswith("None of your answers needs new nodes")
    assert text.endswith("ask shop --answer pool-types:web=m6i.large --keep-answers --no-input")


@named_cases(
    "effects, words",
    {
        "nothing to confirm": (EditEffects(change({"control_plane.logs": []})), []),
        "a loss": (
            EditEffects(losses=(Loss(LossKind.ACCESS, "", "SSH ends", "SSM works."),)),
            ["Check that SSM works."],
        ),
        "a new cluster": (
            EditEffects(change({"network.service_cidr": "172.21.0.0/16"})),
            ["First undo"],
        ),
        "a manual step": (EditEffects(change({"network.nat.mode": "single"})), ["manual steps"]),
    },
)
def test_a_script_starts_with_what_to_confirm(effects, words):
    notes = build_rollout_script(effects).notes
    assert [word for word, note in zip(words, notes, strict=True) if word in note] == words


def test_without_a_place_for_the_script_the_blocks_are_shown(tmp_path):
    (tmp_path / "file").touch()
    source = ScriptSource("shop", convert_lines([Command("a")] * 7), {})
    problem, *blocks = move_steps_to_script(source, DesignStore(tmp_path / "file/data"), ["block"])
    assert ("No script was saved" in problem, blocks) == (True, ["block"])


@named_cases(
    "hop, api_minutes, changes, disruption",
    {
        "an upgrade": (
            UpgradeHop("1.34", "1.35"),
            0,
            "Kubernetes 1.34 to",
            "all nodes are replaced",
        ),
        "API downtime": (UpgradeHop("1.34", "1.35"), 8, "Kubernetes", "down for about 8 minutes"),
        "older nodes": (UpgradeHop("1.34", "1.34"), 0, "what the next", "are behind are replaced"),
        "the control plane alone": (
            UpgradeHop("1.34", "1.35", nodes=False),
            0,
            "Kubernetes",
            "the worker nodes stay",
        ),
    },
)
def test_the_notice_of_an_upgrade_step(tmp_path, hop, api_minutes, changes, disruption):
    (tmp_path / "shop.yaml").write_text(EKSCTL)
    cluster = api.load(tmp_path / "shop.yaml", get_context())
    plan = api.plan_upgrade(cluster, to="1.35").plan
    step = replace(plan.steps[0], rung=hop, api_minutes=api_minutes)
    notice = build_step_notice(plan, step, cluster.context.evaluate)
    assert notice.changes.startswith(changes)
    assert notice.disruption.endswith(disruption)
    assert notice.cost.startswith("the same") == hop.stop  # 1.34 is in extended support
