"""The way to a newer Kubernetes: ladders, stops, what a file shows, and the files of the steps."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from itertools import pairwise

import pytest

from advisor import api, presets
from advisor.actions.upgrade.source import UpgradeSource, read_upgrade_source
from advisor.availability import Parameters
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats.importer import import_file
from advisor.model import paths
from advisor.report.upgrade.migration import build_migration_phases
from advisor.upgrade import UpgradePlan, deadlines, find_removed_api_usages, plan_upgrade
from advisor.upgrade.manifests import UnreadableManifest
from tests.support.dates import TODAY
from tests.support.old_manifests import old_manifests
from tests.support.running_clusters import EKS_1_31, KOPS_1_30


def _plan(on: UpgradeSource, target: str | None = None) -> UpgradePlan:
    assert on.imported is not None
    return _of(on.imported.design, on, target)


def _of(design, on: UpgradeSource, target: str | None) -> UpgradePlan:
    return plan_upgrade(
        design, on.documents, bundled(), TODAY, target, Decimal(2709), Parameters.bundled()
    )


@pytest.fixture
def upgrade(tmp_path):
    """Plans the upgrade of a file's text. Returns the result and the text after each step."""

    def plan(text: str, target: str | None = None):
        file = tmp_path / "cluster.yaml"
        file.write_text(text, "utf-8")
        result = api.plan_upgrade(api.load(file, api.Context.create(at=TODAY)), to=target)
        return result, [each.after[str(file)] for each in result.files]

    return plan


def _climb(plan: UpgradePlan) -> list[str]:
    return [
        f"{'stop ' if step.rung.stop else ''}{step.rung.end}"
        f"{f' kops {step.rung.release.kops}' if step.rung.release else ''}"
        for step in plan.steps
    ]


def test_kops_climbs_with_few_releases_and_stops_for_etcd() -> None:
    on = read_upgrade_source("cluster.yaml", KOPS_1_30, bundled())
    plan = _plan(on)
    assert _climb(plan) == [
        "1.31 kops 1.33",
        "1.32 kops 1.33",
        "1.33 kops 1.33",
        "stop 1.33 kops 1.37",
        "1.34 kops 1.37",
        "1.35 kops 1.37",
        "1.36 kops 1.37",
        "1.37 kops 1.37",
    ]
    assert "3.5.26" in plan.steps[3].rung.why
    assert plan.effort.walk_hours == 44
    assert plan.effort.walk
    assert {step.minutes for step in plan.steps} == {78}


def test_a_network_that_goes_with_any_release_needs_no_stop() -> None:
    text = KOPS_1_30.replace("cilium:\n      version: v1.15.6", "calico: {}")
    plan = _plan(read_upgrade_source("cluster.yaml", text, bundled()))
    assert not [step for step in plan.steps if step.rung.stop]
    assert len(plan.releases) == 2


@pytest.mark.slow
def test_each_step_changes_its_lines_and_the_first_one_what_stands_in_the_way(upgrade) -> None:
    result, texts = upgrade(KOPS_1_30)
    files = result.files
    first = set(KOPS_1_30.splitlines()) - set(texts[0].splitlines())
    assert {line.strip().split(":")[0] for line in first} == {
        "containerd",
        "image",
        "kubernetesVersion",
        "version",
        "cilium",
    }
    assert "ubuntu-noble-24.04" in texts[0]
    assert not files[3].changed
    for before, after in pairwise(texts[:3]):
        changed = set(after.splitlines()) ^ set(before.splitlines())
        assert all("kubernetesVersion" in line for line in changed)
    assert {file.evaluated for file in files} == {"", "kops 1.37"}
    assert not [refusal for file in files for refusal in file.refused]


def test_eks_rolls_nodes_in_every_step() -> None:
    on = read_upgrade_source("cluster.yaml", EKS_1_31, bundled())
    plan = _plan(on, "1.37")
    assert [step.rung.nodes for step in plan.steps] == [True] * 6
    assert plan.standing.moved(TODAY)
    assert plan.standing.moved_to == "1.32"
    assert plan.standing.usd_per_month == 365


@pytest.mark.parametrize(
    ("version", "moved_on"), [("1.34", date(2026, 12, 2)), ("1.35", date(2027, 3, 27))]
)
def test_the_standard_support_type_has_an_earlier_deadline_and_no_fee(version, moved_on) -> None:
    text = EKS_1_31.replace("1.31", version) + "upgradePolicy: {supportType: STANDARD}\n"
    status = _plan(read_upgrade_source("cluster.yaml", text, bundled()), "1.36").standing
    assert (status.moved_on, status.extended_from, status.usd_per_month) == (moved_on, None, 0)


@pytest.mark.slow
def test_an_amazon_linux_2_group_is_replaced_once(upgrade) -> None:
    _, (first, *_, last) = upgrade(EKS_1_31)
    assert "amiFamily: AmazonLinux2023" in first
    assert "version: v1.23.2-eksbuild.8" in first
    assert "name: system-al2023\n" in first
    assert "name: system-al2023\n" in last


@pytest.mark.long
def test_only_unsupported_kops_amis_are_replaced(upgrade) -> None:
    custom = "image: ami-0123456789abcdef0"
    text = re.sub(r"image: \S*ubuntu\S*", custom, KOPS_1_30, count=1)
    _, texts = upgrade(text)
    assert custom in texts[-1]
    assert "focal" in text
    assert "focal" not in texts[0]


def test_kops_releases_that_are_already_in_use_are_not_planned_again() -> None:
    design = paths.replace(presets.load("ha-kops"), {"kubernetes.version": "1.33"})
    plan = _of(design, UpgradeSource("ha-kops", "", ""), None)
    assert plan.releases == ("1.37.0",)
    assert not [each.what.id for each in plan.met if "kops 1.34" in each.what.what]
    assert not [step for step in plan.steps if step.rung.stop]


def test_a_cluster_of_2018_is_rebuilt() -> None:
    design = presets.load("2018-kops")
    plan = _of(design, UpgradeSource("2018-kops", "", ""), "1.36")
    assert plan.releases == ("1.18.3", "1.23.4", "1.28.7", "1.33.2", "1.36.2")
    assert sum(not step.rung.stop for step in plan.steps) == 26
    assert not plan.effort.walk
    assert "weave" in {each.what.id for each in plan.met if each.blocks}
    assert plan.steps[1].api_minutes > 0, "etcd 2 becomes 3 on all masters at once"


_FLAG_AS_MAPPING = """\
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
kubernetesVersion: v1.32.4
apiServer:
  extraArgs:
    cloud-provider: external
"""
_FLAG_IN_A_LIST = _FLAG_AS_MAPPING.replace("v1beta3", "v1beta4").replace(
    "cloud-provider: external", "- name: cloud-provider\n      value: external"
)


@pytest.mark.slow
@pytest.mark.parametrize("text", [_FLAG_AS_MAPPING, _FLAG_IN_A_LIST])
def test_a_removed_flag_is_deleted_in_the_step_that_rejects_it(upgrade, text: str) -> None:
    result, texts = upgrade(text.replace("v1.32.4", "v1.31.4"), "1.34")
    assert ["cloud-provider" in each for each in texts] == [True, False, False]
    uploads = [any("upload-config" in each.line for each in result.commands(i)) for i in range(3)]
    assert uploads == [False, True, False]
    assert not result.blocked


def test_a_new_cluster_beside_one_of_kubeadm_ends_it_without_kops() -> None:
    on = read_upgrade_source("kubeadm.yaml", _FLAG_AS_MAPPING, bundled())
    parts = list(build_migration_phases(_plan(on), "kubernetes", "my file.yaml"))
    commands = [line for _, _, code in parts for line in code]
    assert "k8s-advisor compare 'my file.yaml' next" in commands
    assert commands[-1].startswith("kubeadm reset")


def test_what_an_import_only_assumed_breaks_nothing() -> None:
    design = import_file(KOPS_1_30.encode(), "cluster.yaml", catalog=bundled()).design
    stated = paths.replace(design, {"load_balancing.ingress": "ingress-nginx"})
    assumed = paths.replace(stated, {"origin.assumed": {"load_balancing": {}}})
    ids = {each.what.id for each in _of(assumed, UpgradeSource("a", "", ""), None).met}
    assert "ingress-nginx" not in ids


@pytest.mark.parametrize(
    ("target", "why"),
    [("1.29", "Cannot downgrade"), ("1.99", "not yet supported"), ("latest", "Invalid version")],
)
def test_a_target_that_cannot_be_reached_is_refused(target: str, why: str) -> None:
    with pytest.raises(AdvisorError, match=why):
        _plan(read_upgrade_source("cluster.yaml", KOPS_1_30, bundled()), target)


@pytest.mark.slow
def test_the_last_release_that_knows_a_feature_changes_it_first(upgrade) -> None:
    text = KOPS_1_30.replace("class: Network", "class: Classic").replace("1.30.4", "1.36.2")
    result, texts = upgrade(text, "1.37")
    assert _climb(result.plan) == ["stop 1.36 kops 1.36", "1.37 kops 1.37"]
    assert "class: Network" in texts[0]


def test_old_apis_are_found_in_lists_and_say_what_takes_their_place() -> None:
    text = (
        "apiVersion: v1\nkind: List\nitems:\n- apiVersion: policy/v1beta1\n"
        "  kind: PodDisruptionBudget\n  metadata: {name: web}\n"
    )
    known = bundled().upgrades.removed_apis
    [found] = find_removed_api_usages(text, "web.yaml", known, "1.25")
    assert (found.line, found.name, found.api.use_since) == (4, "web", "1.21")
    assert not find_removed_api_usages(text, "web.yaml", known, "1.24")
    with pytest.raises(UnreadableManifest, match="invalid YAML"):
        find_removed_api_usages("{{ .Values }}: [", "chart.yaml", known, "1.25")


def test_deadlines_come_by_day_with_what_they_cost() -> None:
    design = import_file(EKS_1_31.encode(), "cluster.yaml", catalog=bundled()).design
    found = deadlines([("shop", design)], bundled())
    assert [(each.day.isoformat(), each.usd_per_month) for each in found] == [
        ("2025-11-26", 365),
        ("2026-11-26", 0),
    ]


# Fifty manifests of their time, a few by day

OLD = list(old_manifests())


@pytest.mark.long
@pytest.mark.parametrize("first", range(20))
def test_all_steps_of_an_old_manifest_leave_a_file_that_the_tool_takes(upgrade, first: int) -> None:
    for old in OLD[first::20]:
        result, texts = upgrade(old.text)
        plan, files = result.plan, result.files
        minors = [int(step.rung.end.split(".")[1]) for step in plan.steps]
        assert all(b - a in (0, 1) for a, b in pairwise([old.minor, *minors])), old.name
        given_up = old.network in ("weave", "canal", "kopeio")
        assert bool(files[-1].refused) is given_up, (old.name, files[-1].refused)
        last = texts[-1]
        assert f"    {old.network}: {{}}\n" in last, "the network is for people to change"
        if "logOpt" in old.text:
            assert "containerLogMaxSize: 10Mi" in last, old.name
        if "maxPrice" in old.text:
            assert "maxPrice" in last, old.name
