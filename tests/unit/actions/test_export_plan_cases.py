"""Which plan an export gets, and what its notice says of versions and counts."""

from types import SimpleNamespace

import pytest

from advisor import presets
from advisor.actions.export import plan
from advisor.actions.export.design import ExportResult
from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import Count, FileEffects
from advisor.changes.update_behavior.classification import classify_field
from advisor.formats.writing import Export
from advisor.model import paths
from advisor.versions import next_minor_version
from tests.support.versions import KOPS_RELEASE

ERRORS = (SimpleNamespace(rule="NET-046", elements=()),)


@pytest.mark.parametrize(
    ("output", "added", "overrides", "expected", "is_refused"),
    [
        (None, (), plan.OVERWRITE, plan.RejectedExport, False),
        (None, (), plan.Override.ERRORS, plan.StreamExport, False),
        ("own.yaml", ERRORS, plan.OVERWRITE, plan.WriteBackExport, True),
        ("own.yaml", ERRORS, plan.Override.ERRORS, plan.WriteBackExport, False),
        ("own.yaml", (), plan.Override.NOTHING, plan.WriteBackExport, False),
    ],
)
def test_only_added_errors_stop_a_write_back(
    monkeypatch, output, added, overrides, expected, is_refused
):
    own = SimpleNamespace(
        source=SimpleNamespace(text="", is_copy=False), edit=SimpleNamespace(rejections=added)
    )
    monkeypatch.setattr("advisor.actions.export.file.plan_export_write_back", lambda *_, **__: own)
    result = ExportResult(presets.load("dev"), Export("kops", "", ()), ERRORS)
    planned = plan.plan_export(own, "kops", output, lambda: result, overrides=overrides)
    assert (type(planned), getattr(planned, "is_refused", False)) == (expected, is_refused)


@pytest.mark.parametrize(
    ("old", "new", "replaces"),
    [
        (None, next_minor_version(KOPS_RELEASE), True),
        ("1.36.1", "1.36.2", True),
        (None, KOPS_RELEASE, False),
        ("1.36", "1.36.2", False),
    ],
)
def test_another_kops_release_replaces_the_nodes(old, new, replaces):
    field = "provisioner.version"
    designs = (paths.replace(presets.load("dev"), {field: each}) for each in (old, new))
    update = classify_field(*designs, field)
    assert bool(update and update.replaces_workers and update.replaces_control_plane) == replaces


def test_a_resized_group_has_its_own_counts():
    effects = FileEffects(nodes=Count(12, 21), resized_groups=(("web", Count(9, 18)),))
    assert list(describe_file_effects(effects)) == ['node group "web" goes from 9 to 18 nodes']


def test_only_the_file_of_an_import_becomes_its_new_base(monkeypatch, tmp_path):
    base, path = SimpleNamespace(edits=()), tmp_path / "own.yaml"
    monkeypatch.setattr("advisor.actions.export.file.plan_export_write_back", lambda *_, **__: base)
    imported = SimpleNamespace(source=SimpleNamespace(location=SimpleNamespace(path=str(path))))
    result = ExportResult(presets.load("dev"), Export("kops", "", ()), ())
    own, other = (plan.FileExport(result, each) for each in (path, tmp_path / "other.yaml"))
    assert plan.plan_new_base(imported, own) is base
    assert plan.plan_new_base(imported, other) is None
    assert plan.plan_new_base(SimpleNamespace(source=None), own) is None


def test_a_result_takes_the_errors_of_the_unedited_file():
    known = SimpleNamespace(rule="NET-046", elements=("a",))
    wider = SimpleNamespace(rule="NET-046", elements=("a", "b"))
    other = SimpleNamespace(rule="LB-007", elements=("a",))
    arguments = (presets.load("dev"), Export("kops", "", ()), (known, wider, other))
    result = ExportResult(*arguments, original_errors=(known,))
    assert result == ExportResult(*arguments, "", (), (), (known,))
    assert result.added_errors == (wider, other)
