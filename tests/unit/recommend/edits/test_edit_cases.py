"""When an edit fits the budget, which answers a fix gives, and what a stored budget gave up."""

from types import SimpleNamespace

import pytest

from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_MINIMUMS,
    HELD_TYPES,
    REQUEST_FIELDS,
    SPOT_SHARE,
    update_origin,
)
from advisor.recommend.answers.applying import Answer, AnswerContext, record_answer
from advisor.recommend.answers.given import COMMITMENT, Holder, read_given
from advisor.recommend.derivation import stored_nodes
from advisor.recommend.derivation.stored_nodes import hold_stored_nodes, release_for_answer
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.edits.answered_fields import read_given_with_changes
from advisor.recommend.edits.edit import edit
from advisor.recommend.edits.fix_answers import (
    convert_to_answers,
    has_counts,
    list_remaining_changes,
)
from tests.support.tables import PUBLIC_NODES, A, B, named_cases, sizes, workers
from tests.unit.recommend.records import (
    BUDGET,
    DEVELOPMENT,
    EXISTS,
    NAT,
    NO_ZONE_GOAL,
    SPOT,
    TWO_ZONES,
    ZONES,
    ask,
    eks,
    get_derivation_context,
    group,
    groups,
    mark,
    pods,
)

KEEPS = AnswerContext(keeps_answers=True)
MINIMUM, TYPES = "nodes.pools[workers].min", "nodes.pools[workers].instance_types"


@pytest.fixture
def calls(monkeypatch):
    """Record each derivation and fit, which returns its design with the given fields."""
    made = []
    for name in ("derive_design", "fit_budget"):

        def derive(given, _, name=name):
            made.append(name)
            return Derivation(mark(given.design, *given.fields), None, {}, (), None)

        monkeypatch.setattr(edit_module, name, derive)
    return made


def fitted(usd, *changes):
    return update_origin(mark(eks({BUDGET: 900}, *changes), BUDGET), fitted_usd=usd)


@named_cases(
    "design, answers, options, expected",
    {
        "a new budget": (fitted(900), [ask("budget", 800)], {}, "fit_budget"),
        "no budget any more": (fitted(900), [ask("budget", None)], {}, "fit_budget"),
        "the same budget, met": (
            fitted(9000, {BUDGET: 9000}),
            [ask("budget", 9000)],
            {},
            "derive_design",
        ),
        "the same budget, missed": (fitted(9, {BUDGET: 9}), [ask("budget", 9)], {}, "fit_budget"),
        "another answer": (fitted(700), [ask("pods", 7)], {}, "derive_design"),
        "after all answers": (
            fitted(900),
            [ask("budget", 800), ask("pods", 7)],
            {},
            "derive_design fit_budget",
        ),
        "nothing changed": (fitted(900), [], {}, "derive_design"),
        "the budget changed in the file": (fitted(700), [], {}, "fit_budget"),
        "on request": (fitted(900), [], {"release": [Holder.BUDGET]}, "fit_budget"),
        "a running cluster": (fitted(900, EXISTS), [ask("budget", 800)], {}, "derive_design"),
        "a plain answer": (
            fitted(900),
            [ask("budget", 800)],
            {"answer_context": AnswerContext()},
            "",
        ),
        "a preset": (eks(), [], {}, ""),
        "an answer that leaves nothing of its fix": (
            fitted(900),
            [ask("nat", "single"), {NAT: "single", MINIMUM: 1}],
            {},
            "derive_design",
        ),
    },
)
def test_when_the_budget_selects(calls, design, answers, options, expected):
    edit(design, answers, get_derivation_context(), **options)
    assert calls == expected.split()


def test_a_running_cluster_returns_to_the_answer_that_it_had(calls):
    before, context, two = mark(eks(EXISTS)), get_derivation_context(), ask("zone-count", 2)
    after = edit(before, [two], context).design
    run = record_answer(KEEPS, two, before, after)
    assert edit(after, [ask("zone-count", 3)], context, answer_context=run).design == mark(
        before, ZONES
    )
    edited = paths.replace(after, {"title": "Shop"})
    assert edit(edited, [ask("zone-count", 3)], context, answer_context=run).design.title == "Shop"


@named_cases(
    "changes, answer",
    {
        "fewer AZs": (TWO_ZONES | sizes(4, 4, 8), ask("zone-count", 2)),
        "particular AZs": ({ZONES: [B, A]}, ask("zones", [B, A])),
        "one field": ({NAT: "single"}, ask("nat", "single")),
        "a type with its counts": (
            sizes(4, 4, 8) | workers(instance_types=["m6a.large"]),
            ask("pool-types", ["m6a.large"], "workers"),
        ),
        "two unrelated fields": ({NAT: "single", "network.flow_logs": True}, None),
        "only counts": (sizes(4, 4, 8), None),
        "a question that is not asked": ({"etcd.members": 5}, None),
    },
)
def test_the_answer_of_a_fix(changes, answer):
    answers = convert_to_answers(eks(), changes)
    assert [each for each in answers if isinstance(each, Answer)] == [answer] * bool(answer)


@named_cases(
    "given, changes, is_left",
    {
        "it has followed": ((), {NAT: "per-zone"}, False),
        "it has not": ((), {NAT: "single"}, True),
        "a derived count": ((), {MINIMUM: 1}, False),
        "a count of the user's": (["nodes.pools[workers].max"], {MINIMUM: 1}, True),
        "a group that is gone": ((), {"nodes.pools[spot].spot_percent": 0}, False),
    },
)
def test_what_an_answer_leaves_of_a_fix(given, changes, is_left):
    assert list_remaining_changes(mark(eks(), *given), changes) == (changes if is_left else {})


def test_the_counts_of_a_fix_stay_derived():
    assert read_given_with_changes(mark(eks()), {MINIMUM: 1, TYPES: ["m6a.large"]}).fields == {
        TYPES
    }


@named_cases(
    "wanted, derived, expected",
    {
        "more, and reached": (5, sizes(5, 9, 9), True),
        "more, and not reached": (5, sizes(4, 9, 9), False),
        "fewer, and reached": (1, sizes(1, 9, 9), True),
        "fewer, and not reached": (1, sizes(2, 9, 9), False),
        "other nodes": (5, sizes(3, 9, 9) | workers(instance_types=["m6a.large"]), True),
    },
)
def test_whether_the_derived_counts_make_a_fix(wanted, derived, expected):
    assert has_counts(eks(derived), {MINIMUM: wanted}, eks(sizes(3, 9, 9))) is expected


def test_a_commitment_covers_the_on_demand_groups_and_holds_none():
    design = mark(eks(groups(group("a"), group("b"), group("spot", spot_percent=100))))
    given = read_given_with_changes(design, {COMMITMENT: "savings-plan-1y"})
    purchases = [pool.purchase for pool in given.design.nodes.pools]
    assert (purchases, given.holds_groups) == (["savings-plan-1y"] * 2 + ["on-demand"], False)


LIMITED, DATABASES = {BUDGET: 900}, {"workload.runs": ["databases"]}


@named_cases(
    "needs, own, record",
    {
        "public nodes in development": (
            LIMITED | DEVELOPMENT,
            PUBLIC_NODES,
            (("public-nodes",), (HELD_MINIMUMS,), False),
        ),
        "Spot": (LIMITED, SPOT, (("some-spot",), (), False)),
        "Spot for databases": (
            LIMITED | DATABASES,
            SPOT,
            (("earlier-rules",), (SPOT_SHARE,), False),
        ),
        "Spot without a budget": ({}, SPOT, ((), (SPOT_SHARE,), False)),
        "no AZ goal": (
            {"workload.hours_per_week": 60},
            NO_ZONE_GOAL,
            ((), (*NO_ZONE_GOAL,), False),
        ),
        "a node for a rare order": (pods(), sizes(4, 4, 8), ((), (), True)),
        "no such node": (pods(), {}, ((), (), False)),
    },
)
def test_the_record_that_a_stored_design_gets(monkeypatch, needs, own, record):
    def derive(given, _):
        origin = given.design.origin
        is_kept = origin.conceded or origin.needs_all_orders or given.held - {HELD_MINIMUMS}
        return SimpleNamespace(design=eks(needs, own if is_kept else {}))

    monkeypatch.setattr(stored_nodes, "derive_design", derive)
    stored = update_origin(mark(eks(needs, own), *REQUEST_FIELDS), rules_version=6)
    origin = hold_stored_nodes(stored, get_derivation_context()).origin
    assert (origin.conceded, origin.held, origin.needs_all_orders) == record
    assert origin.fitted_usd == needs.get(BUDGET)


@named_cases("hours, is_held", {"the whole week": (168, False), "other hours": (100, True)})
def test_a_stored_batch_cluster_keeps_its_goals_while_it_is_part_time(hours, is_held):
    design = mark(eks(), held=[*NO_ZONE_GOAL, SPOT_SHARE])
    assert bool(release_for_answer(design, "workload.hours_per_week", hours).origin.held) is is_held


@named_cases(
    "conceded, held",
    {
        "an earlier budget": (("earlier-rules",), {HELD_TYPES}),
        "a later one": ((), {HELD_TYPES, SPOT_SHARE}),
    },
)
def test_fitting_again_releases_what_an_earlier_budget_chose(conceded, held):
    design = update_origin(
        mark(eks(), held=[HELD_TYPES, SPOT_SHARE]), fitted_usd=900, conceded=conceded
    )
    assert read_given(design, ()).release_for_budget().held == held
