"""What happens when the bundled data is old. Every date is fixed or derived from the data."""

import re
from datetime import date, timedelta
from functools import cache

import pytest

from advisor import api, presets
from advisor.actions.dates import TODAY_VARIABLE
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.cli.creating import new
from advisor.errors import AdvisorError
from advisor.evaluate import compute_fix_changes
from advisor.model import paths
from advisor.plan.kubernetes_version import (
    apply_newest_version,
    choose_kubernetes_version,
    describe_expired_version,
)
from advisor.recommend.ranking.preferences import build_preference_facts
from advisor.store.designs import DesignStore
from advisor.upgrade.planning import resolve_target_version
from advisor.versions import next_minor_version

CATALOG = bundled()
DATA_DAY = CATALOG.as_of
LATER = DATA_DAY + timedelta(days=548)
PRESET_VERSION = CATALOG.limit("kubernetes.recommended").text
NEXT_ON_EKS = next_minor_version(CATALOG.calendar.versions("eks")[-1])
NEXT_UPSTREAM = next_minor_version(CATALOG.calendar.versions("kubernetes")[-1])
FEW_CHARTS = {"addons.cert_manager": False, "security.secrets_delivery": "team"}


@pytest.fixture
def chart_ranges(monkeypatch):
    """Replaces the add-ons' version ranges. While it is empty, charts support every version."""
    ranges = []
    monkeypatch.setattr("advisor.plan.kubernetes_version.list_chart_ranges", lambda _: ranges)
    return ranges


@cache
def create_context(day):
    return api.Context.create(at=day)


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(
    ("preset", "tool"),
    [
        ("eks-standard", "eksctl"),
        ("eks-standard", "cloudformation"),
        ("spot-saver", "terraform"),
        ("eks-standard", "capa"),
        ("ha-kops", "capa"),
        ("ha-kops", "kops"),
        ("ha-kops", "kubeadm"),
        ("ha-kops", "cloudformation"),
    ],
)
def test_later_version_is_a_warning_unless_it_cannot_exist_yet(preset, tool, tmp_path):
    files = api.export(api.load(preset, create_context(DATA_DAY)), tool).files
    stated = re.compile(rf"(?<![\d.]){re.escape(PRESET_VERSION)}(?!\d)")

    def check(version, day):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(stated.sub(version, text), "utf-8")
        source = tmp_path if tool == "terraform" else tmp_path / next(iter(files))
        return api.check(api.load(source, create_context(day)))

    # A Cluster API export for EKS has placeholders, which are errors at any version.
    known_errors = {error.rule for error in check(PRESET_VERSION, DATA_DAY).errors}
    for version in (NEXT_ON_EKS, NEXT_UPSTREAM):
        later = check(version, LATER)
        assert {error.rule for error in later.errors} == known_errors
    assert "UPG-014" in {finding.rule for finding in later.findings}
    early = check("1.63", LATER)
    assert {error.rule for error in early.errors} - known_errors == {"UPG-031"}
    assert "UPG-014" not in {finding.rule for finding in early.findings}


@pytest.mark.parametrize("preset", ["eks-auto", "ha-kops"])
def test_design_with_a_later_version_passes(preset):
    changes = {"kubernetes.version": NEXT_UPSTREAM, "provisioner.version": None}
    if preset == "ha-kops":
        changes["autoscaling.cluster_autoscaler.version"] = NEXT_UPSTREAM
    design = paths.replace(presets.load(preset), changes)
    assert not api.check(api.load(design, create_context(LATER))).fails()


def test_version_may_exist_from_90_days_after_the_previous_one():
    calendar = CATALOG.calendar
    released = calendar.release("kubernetes", calendar.versions("kubernetes")[-1]).released
    assert not calendar.may_exist(NEXT_UPSTREAM, released + timedelta(days=89))
    assert calendar.may_exist(NEXT_UPSTREAM, released + timedelta(days=90))
    assert not calendar.may_exist("2.0", LATER)


@pytest.mark.parametrize(
    ("preset", "changes", "day", "expected"),
    [
        ("eks-auto", FEW_CHARTS, "2026-09-30", "1.36"),
        ("eks-auto", FEW_CHARTS, "2026-10-01", "1.37"),
        ("ha-kops", {"provisioner.version": "1.35.0"}, "2026-12-01", "1.35"),
    ],
)
def test_new_version_follows_the_date_and_the_tool(preset, changes, day, expected):
    design = paths.replace(presets.load(preset), changes)
    assert choose_kubernetes_version(design, CATALOG, date.fromisoformat(day)) == expected


@pytest.mark.usefixtures("chart_ranges")
@pytest.mark.parametrize(
    ("preset", "rule", "version", "day", "expected"),
    [
        ("eks-auto", "UPG-002", "1.33", "2026-09-30", "1.36"),
        ("eks-auto", "UPG-002", "1.33", "2026-10-01", "1.37"),
        ("eks-auto", "UPG-002", "1.36", "2027-09-01", "1.37"),
        ("eks-auto", "UPG-001", "1.27", "2025-11-01", "1.34"),
        ("ha-kops", "UPG-009", "1.31", "2025-11-01", "1.34"),
    ],
)
def test_the_fix_of_an_expiring_version_follows_the_date(preset, rule, version, day, expected):
    context = create_context(date.fromisoformat(day))
    evaluation = context.evaluate(
        paths.replace(presets.load(preset), {"kubernetes.version": version})
    )
    assert rule in {finding.rule for finding in evaluation.findings.fired}
    assert compute_fix_changes(evaluation, context.rules, rule)["kubernetes.version"] == expected


def test_every_chart_must_have_a_release_for_the_new_version(chart_ranges):
    chart_ranges += [[("1.30", "1.37")], [("1.30", "1.33"), ("1.34", "1.35")]]
    assert choose_kubernetes_version(presets.load("eks-auto"), CATALOG, DATA_DAY) == "1.35"


@pytest.mark.parametrize("name", [name for name in presets.names() if not name[0].isdigit()])
def test_every_addon_of_a_new_design_can_be_installed(name):
    design = apply_newest_version(presets.load(name), CATALOG, LATER)
    addons = resolve(design, CATALOG, infer_target(design)).addons
    assert [addon.unsupported for addon in addons if addon.unsupported] == []


@pytest.mark.long
@pytest.mark.usefixtures("chart_ranges")
def test_proposals_have_the_newest_version_and_the_wizard_agrees():
    proposals = api.propose(create_context(DATA_DAY), pods=20).proposals
    assert not any("Update k8s-advisor" in note for note in proposals.notes)
    versions = set()
    for proposal in (*proposals.fitting, *proposals.by_platform):
        version = proposal.design.kubernetes.version
        assert version == choose_kubernetes_version(proposal.design, CATALOG, DATA_DAY)
        assert version == build_preference_facts(proposal.evaluation)["recommended_version"]
        assert proposal.design.autoscaling.cluster_autoscaler.version in (None, version)
        versions.add(version)
    assert CATALOG.calendar.versions("eks")[-1] in versions


@pytest.mark.long
def test_propose_says_that_the_calendar_has_run_out():
    proposals = api.propose(create_context(LATER), pods=20, tool="eksctl").proposals
    assert f"support calendar (dated {DATA_DAY}) has run out" in proposals.notes[0]


def test_note_names_the_charts_while_the_calendar_has_a_supported_version(chart_ranges):
    day = CATALOG.calendar.eks_standard_end("1.35")
    design = paths.replace(presets.load("eks-standard"), {"kubernetes.version": "1.35"})
    assert describe_expired_version(design, CATALOG, day - timedelta(days=1)) == ""
    assert "Use 1.37 for a new cluster" in describe_expired_version(design, CATALOG, day)
    chart_ranges.append([("1.30", "1.35")])
    assert "no tool and chart releases" in describe_expired_version(design, CATALOG, day)


@pytest.mark.usefixtures("chart_ranges")
def test_new_updates_only_current_presets(monkeypatch, capsys):
    monkeypatch.setenv(TODAY_VARIABLE, LATER.isoformat())
    new.save_copy("eks-auto", "current", is_new=True)
    assert "has run out" in capsys.readouterr().err
    new.save_copy("2018-eks", "historical", is_new=True)
    new.save_copy("eks-auto", "copy")

    def read_version(name):
        return DesignStore().load(name).design.kubernetes.version

    assert read_version("current") == CATALOG.calendar.versions("eks")[-1]
    assert read_version("historical") == presets.load("2018-eks").kubernetes.version
    assert read_version("copy") == PRESET_VERSION


@pytest.mark.parametrize(
    ("start", "target", "message"),
    [
        (NEXT_ON_EKS, None, f"from Kubernetes {NEXT_ON_EKS}: k8s-advisor's upgrade data"),
        (PRESET_VERSION, NEXT_ON_EKS, f"to Kubernetes {NEXT_ON_EKS}: k8s-advisor's upgrade data"),
        ("1.63", None, "cannot have been released yet"),
        (NEXT_ON_EKS, PRESET_VERSION, "Cannot downgrade"),
    ],
)
def test_upgrade_beyond_the_data_names_the_cause(start, target, message):
    design = paths.replace(presets.load("eks-auto"), {"kubernetes.version": start})
    with pytest.raises(AdvisorError, match=message):
        resolve_target_version(design, CATALOG, LATER, target)
