"""After ``advise --in-place``, ``check`` no longer reports what was called fixed.

A seeded sample runs by default. ``--exhaustive`` runs every corpus manifest and mutant, the
export of every corpus design, and the example of every rule with a fix in every format.
"""

from __future__ import annotations

import random
from collections import Counter
from functools import cache

import pytest

from advisor import api, presets
from advisor.actions.fix.advise import save_in_place
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.model import paths
from advisor.rules import Severity
from advisor.store.designs import DesignStore
from tests.corpus.program import DAY
from tests.support import fixable_inputs

SAMPLE_FIXES = 2
"""Without ``--exhaustive``, each kind of input is sampled until it has this many fixes."""


@cache
def create_context(day):
    return api.Context.create(at=day)


def shuffle(items):
    return random.Random(7).sample(items, k=len(items))


def list_inputs(kind):
    if kind == "examples":
        rules = create_context(DAY).rules
        return fixable_inputs.list_exported_examples(rules, shuffle(rules.rules))
    listers = {
        "manifests": fixable_inputs.list_manifests,
        "mutants": fixable_inputs.list_mutants,
        "designs": fixable_inputs.list_exported_designs,
    }
    return shuffle(list(listers[kind]()))


def list_ids(findings):
    return {rule for finding in findings for rule in finding.ids}


def list_requests(kind, source, fixable, *, is_exhaustive):
    """Return the arguments of each run. Naming a rule also fixes advice and irreversible fields."""
    if kind == "examples":
        return [{"rule_ids": [source.rule]}] if source.rule in fixable else []
    if kind == "mutants":
        return [{"warnings": True}]
    others = [{"warnings": True}, *({"rule_ids": [rule]} for rule in fixable)]
    return [{"rule_ids": fixable}, *(others if kind == "manifests" and is_exhaustive else [])]


def assert_edit_is_as_reported(cluster, request, store):
    advice = api.advise(cluster, **request)
    before = after = api.check(cluster).findings
    if list(save_in_place(advice, store)):
        after = api.check(api.load(cluster.reference, cluster.context)).findings
    case = cluster.reference, request
    fixes = advice.repairs.made
    resolved = {rule for fix in fixes for rule in (fix.finding.rule, *fix.effect.clears)}
    assert not resolved & list_ids(after), case
    added = {finding.rule for finding in after if list_ids(before).isdisjoint(finding.ids)}
    reported = list_ids(advice.added_findings)
    if advice.upgrade:  # the findings about the new version are an effect of the fix
        reported.update(rule for fix in fixes for rule in fix.effect.appears)
    assert added <= reported, case
    if not advice.renamed_keys:  # a key that is no longer ignored can reveal an error
        assert Severity.ERROR not in {finding.severity for finding in advice.added_findings}, case
    return [fix.finding.rule for fix in fixes]


def advise_on_export(folder, changes, rule, **options):
    design = paths.replace(presets.load("eks-standard"), changes)
    path = folder / "cluster.yaml"
    path.write_text(writing.export("cloudformation", design, bundled()).text)
    return api.advise(api.load(path, api.Context.create(at=DAY, **options)), rule_ids=[rule])


EFA = {"nodes.pools[workers].efa": True, "nodes.pools[workers].group_per_zone": False}


@pytest.mark.parametrize(
    ("changes", "environment", "added"),
    [
        (EFA, None, ["AZ-004"]),
        (EFA, "development", []),
        (EFA | {"network.nat.mode": "single"}, None, ["AZ-004"]),
    ],
    ids=["unknown environment", "development", "a risk that was there before"],
)
def test_a_fix_names_the_risk_that_it_adds_for_production(tmp_path, changes, environment, added):
    advice = advise_on_export(tmp_path, changes, "NODE-036", environment=environment)
    assert advice.repairs.made
    assert [each.rule for each in advice.added_findings if each.assumes_production] == added


def test_an_upgrade_step_has_its_added_findings(tmp_path):
    changes = {"kubernetes.version": "1.34", "control_plane.support_type": "extended"}
    advice = advise_on_export(tmp_path, changes, "UPG-002")
    assert "UPG-015" in list_ids(advice.added_findings)


def pytest_generate_tests(metafunc):
    if "kind" not in metafunc.fixturenames:
        return
    # Most mutants are unreadable or have nothing to fix, so a small sample says little.
    mutants = ["mutants"] if metafunc.config.getoption("exhaustive") else []
    metafunc.parametrize("kind", ["manifests", "examples", "designs", *mutants])


@pytest.mark.long
def test_check_confirms_every_reported_fix(kind, tmp_path, pytestconfig, record_property):
    is_exhaustive, store = pytestconfig.getoption("exhaustive"), DesignStore(tmp_path / "home")
    with_fix = {rule.id for rule in create_context(DAY).rules.rules if rule.fix}
    fixed, runs = Counter(), 0
    for source in list_inputs(kind):
        context, path = create_context(source.day), source.write(tmp_path / source.name)
        try:
            cluster = path and api.load(path, context)
        except AdvisorError:
            assert kind == "mutants", source.name
            continue
        fixable = sorted(list_ids(api.check(cluster).findings) & with_fix) if cluster else []
        requests = list_requests(kind, source, fixable, is_exhaustive=is_exhaustive)
        for number, request in enumerate(requests if fixable else ()):
            if number:
                cluster = api.load(source.write(tmp_path / f"{source.name}-run-{number}"), context)
            fixed.update(assert_edit_is_as_reported(cluster, request, store))
            runs += 1
        if not is_exhaustive and fixed.total() >= SAMPLE_FIXES:
            break
    record_property("coverage", f"{runs} runs, {fixed.total()} fixes of {len(fixed)} rules")
    assert fixed.total() >= SAMPLE_FIXES
