"""The checklist of add-ons agrees with what an export installs."""

from dataclasses import replace
from functools import cache

import pytest

from advisor import presets
from advisor.actions.export.addon_checklist import build_addon_checklist, price_addon
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.explore.platforms import apply_decision
from advisor.model.queries.team_addons import TEAM, list_team_addons
from advisor.model.vocabulary import Tool
from advisor.recommend.needs import DesignRequirements
from advisor.rules import RuleBook
from tests.support.dates import TODAY
from tests.unit.recommend.start_answers import build_start


@cache
def load_rules():
    return RuleBook.bundled(bundled())


def evaluate_design(design):
    return evaluate(design, bundled(), load_rules(), TODAY)


def list_rule_ids(design):
    return {finding.rule for finding in evaluate_design(design).findings.fired}


def list_ticks(design):
    checklist = build_addon_checklist(design, bundled())
    return {addon.title: addon.is_installed for addon in checklist.optional}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops", "dev"])
def test_every_add_on_is_listed_once_and_each_tick_takes_effect(preset):
    design = presets.load(preset)
    checklist = build_addon_checklist(design, bundled())
    addons = resolve(design, bundled(), infer_target(design)).addons
    installed = [addon for addon in addons if not addon.is_manual]
    assert "Zonal autoshift" not in checklist.implied
    assert sum(list_ticks(design).values()) + len(checklist.implied) == len(installed)
    for addon in checklist.optional:
        toggled = apply_decision(design, addon.decision.id, addon.toggled_answer)
        assert list_ticks(toggled)[addon.title] is not addon.is_installed, addon.title


def test_a_tick_cannot_replace_another_answer():
    design = apply_decision(presets.load("eks-standard"), "gitops", "flux")
    ticks = list_ticks(apply_decision(design, "logging", "vendor"))
    assert ticks["Flux"]
    assert not {"Argo CD", "Fluent Bit"} & ticks.keys()


@pytest.mark.slow
def test_a_new_design_leaves_the_five_add_ons_to_the_team():
    requirements = DesignRequirements(pods=60, vcpus=15, memory_gib=30, region="eu-central-1")
    five = ["Argo CD", "Velero", "Prometheus", "Fluent Bit", "External Secrets"]
    for design in map(build_start, (requirements, replace(requirements, tool=Tool.KOPS))):
        assert [list_ticks(design)[title] for title in five] == [False] * 5
        assert len(list_team_addons(design)) == 5
        current = evaluate_design(design)
        prices = {
            addon.title: price_addon(addon, current, evaluate_design)
            for addon in build_addon_checklist(design, bundled()).optional
        }
        assert prices["Fluent Bit"].usd > 0
        assert prices["Prometheus"].usd > 0
        assert prices["Velero"].unpriced == ("Velero backups in S3",)


@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops"])
def test_unticking_is_no_finding_but_none_is(preset):
    design = presets.load(preset)
    before = list_rule_ids(design)
    for addon in build_addon_checklist(design, bundled()).optional:
        if addon.toggled_answer == TEAM:
            design = apply_decision(design, addon.decision.id, TEAM)
    assert len(list_team_addons(design)) == 5
    assert list_rule_ids(design) <= before
    assert "OBS-008" in list_rule_ids(apply_decision(design, "metrics", "none"))
