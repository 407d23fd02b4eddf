"""The whole text of a comparison, and the rows and JSON behind it."""

import re
from decimal import Decimal
from functools import cache

import pytest

from advisor import api, decisions
from advisor.changes.update_behavior import UpdateBehavior
from advisor.compare import (
    compare,
    find_decision_differences,
    format_decision_value,
    list_answering_designs,
    pick_best_design,
    split_compared_costs,
)
from advisor.model import paths
from advisor.recommend.ranking.ordering import Candidate
from advisor.recommend.ranking.requirements import REGULATED, Requirement
from advisor.recommend.ranking.verdict import _name_deciding_goal, choose_design
from advisor.report.comparison import comparison_data
from advisor.report.document import ListBlock, Paragraph
from advisor.report.layout.screen import Cell, Screen, Style
from advisor.report.record.comparison_page import render_comparison_page
from advisor.report.record.comparison_section import build_comparison
from advisor.report.summary.comparison import _describe_transition_risks, summarize_comparison
from advisor.report.summary.comparison_costs import build_caveat_rows, build_cost_rows
from advisor.report.summary.comparison_explanation import serialize_explanations
from advisor.report.summary.comparison_problems import build_transition_rows
from advisor.report.summary.comparison_rows import TableRow, draw_bars
from advisor.report.summary.comparison_table import SAME_DECISIONS, ComparisonTable
from advisor.store.designs import DesignStore
from tests.support.snapshots import TextSnapshot
from tests.support.tables import named_cases
from tests.unit.recommend.start_answers import derive
from tests.unit.report.test_comparison_explanation import (
    EKS,
    EXTERNAL_ETCD,
    KOPS,
    ONE_NAT,
    POOL,
    TWO_AZS,
    UNPRICED,
    VIRGINIA,
    build,
    explain,
    get_context,
    list_paragraphs,
    nodes,
)

BUDGET = "goals.monthly_budget_usd"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "designs",
    [
        pytest.param(({}, {}), id="same"),
        pytest.param(({}, TWO_AZS | nodes(8)), id="two-azs"),
        pytest.param((EKS, KOPS), id="eks-and-kops"),
        pytest.param((KOPS, KOPS | EXTERNAL_ETCD), id="external-etcd"),
        pytest.param(({}, UNPRICED), id="unpriced"),
        pytest.param(({}, ONE_NAT, VIRGINIA), id="three-designs"),
        pytest.param(({"preset": "dev"}, {"preset": "spot-saver"}), id="other-requirements"),
    ],
)
def test_the_summary(designs, snapshot, tmp_path):
    store, clusters = DesignStore(tmp_path), []
    for name, changes in zip("abc", designs, strict=False):
        design = paths.replace(build(changes).design, {"name": name})
        clusters.append(api.load(str(store.save(name, design).path), get_context()))
    result = api.compare(clusters)
    text = summarize_comparison(
        result, ComparisonTable(result.comparison, result.names), Screen(100)
    )
    assert text == snapshot.use_extension(TextSnapshot)


def test_the_step_between_two_designs_is_their_difference():
    old, new = pair = build(KOPS), build(EKS)
    comparison = compare(pair)
    (step,) = comparison.steps
    assert step.usd == new.bill.total - old.bill.total
    assert step.own_work == len(new.own_work) - len(old.own_work)
    before, after = old.availability, new.availability
    assert step.api_minutes == after.api.own.base - before.api.own.base
    assert step.serving_minutes == after.serving.own.base - before.serving.own.base
    assert comparison.minutes[0].values == (before.api.estimate, after.api.estimate)
    *categories, total = comparison.costs
    assert total.values == (old.bill.total, new.bill.total)
    assert sum(row.values[0] for row in categories) == old.bill.total
    assert all(any(row.values) for row in categories)


def test_the_best_design_is_the_first_unless_the_verdict_names_one():
    assert pick_best_design([build({}), build({})]) == 0
    assert pick_best_design([build(ONE_NAT), build({})]) == 1


def find_rows(*designs):
    rows = find_decision_differences([build(each).design for each in designs])
    return {row.path: row for row in rows}


def test_a_name_and_a_description_are_no_difference():
    assert find_rows({}, {"name": "other", "title": "Other", "story": "Once."}) == {}


def test_no_value_and_no_items_are_no_difference():
    path = "regions.backup_regions"
    assert find_rows({path: None}, {path: []}) == {}
    assert path in find_rows({path: None}, {path: ["eu-west-1"]})


def test_only_a_fixed_field_with_two_answers_is_irreversible():
    rows = find_rows({}, VIRGINIA | ONE_NAT)
    assert rows["placement.region"].one_way
    assert not rows["network.nat.mode"].one_way
    etcd = find_rows(EKS, KOPS)["etcd.topology"]
    assert (etcd.answers, etcd.one_way) == (("", "Stacked"), "")


@pytest.mark.parametrize(("tool", "how"), [("eksctl", UpdateBehavior.IN_PLACE), (None, None)])
def test_only_a_change_to_an_existing_cluster_says_how_it_is_applied(tool, how):
    origin = {"origin.tool": tool}
    assert find_rows(origin, origin | {f"{POOL}.max": 70})["nodes.pools[].max"].how is how


def add_group(design, **fields):
    (pool,) = design.nodes.pools
    groups = [pool, pool.model_copy(update={"name": "more", **fields})]
    return paths.replace(design, {"nodes.pools": [each.model_dump(mode="json") for each in groups]})


@named_cases(
    "path, fields, text",
    {
        "the same answer once": ("max", {}, "60 nodes"),
        "different answers by name": ("max", {"max": 70}, "workers: 60 nodes; more: 70 nodes"),
        "the names": ("name", {}, "workers, more"),
    },
)
def test_the_answers_of_several_node_groups(path, fields, text):
    decision = decisions.find_decision_by_path(f"nodes.pools[].{path}")
    assert format_decision_value(decision, add_group(build({}).design, **fields)) == text


@cache
def propose():
    return api.propose(get_context(), pods=60).recommended


@pytest.mark.slow(except_first=True)
@named_cases(
    "changes, path, answering",
    {
        "a field": (ONE_NAT, "network.nat.mode", (1,)),
        "a field of a node group": ({f"{POOL}.max": 77}, "nodes.pools[].max", (1,)),
    },
)
def test_a_derived_design_answers_only_what_was_edited(changes, path, answering):
    pair = [get_context().evaluate(d) for d in (propose(), paths.replace(propose(), changes))]
    assert list_answering_designs(compare(pair))[path] == answering


def test_a_question_that_applies_to_one_preset_only_is_no_answer():
    answering = list_answering_designs(compare([build(EKS), build(KOPS)]))
    assert answering["control_plane.managed"] == (0, 1)
    assert answering["etcd.topology"] == ()


def test_an_explanation_has_the_amounts_of_the_table():
    first, other = build({}), build(nodes(12))
    (explanation,) = explain({}, nodes(12))
    part = explanation.difference.price_parts[0]
    row = split_compared_costs([first, other])[0]
    assert part.usd == row.amounts[1] - row.amounts[0]
    assert part.dollars == row.dollars[1] - row.dollars[0]
    (data,) = serialize_explanations([first, other], "ab")
    assert Decimal(data["monthly_usd"]) == other.bill.total - first.bill.total
    assert (
        data["text"][1]
        == f"+${part.dollars:,} Worker nodes: It runs 12 x m6i.2xlarge instead of 6."
    )


def test_the_json_names_every_scenario_whose_outcome_is_unknown():
    for first, field in (({}, "undecided"), (UNPRICED, "unknown")):
        results = getattr(explain(first, UNPRICED)[0].risks, field)
        (data,) = serialize_explanations([build(first), build(UNPRICED)], "ab")
        risks = {each["design"]: each for each in data["risks"]}
        assert results[0].scenario.id.value in risks[1]["unknown_scenarios"]
        assert (data["monthly_usd"] is None) is (not first)


@pytest.mark.parametrize("names", [(), ("before", "after")])
def test_the_json_has_the_given_names_or_those_of_the_designs(names):
    data = comparison_data(compare([build(EKS), build(KOPS)]), names)
    assert tuple(data["designs"]) == (names or ("eks-standard", "ha-kops"))


def build_table(*designs, names="abcdef"):
    return ComparisonTable(compare(list(map(build, designs))), names[: len(designs)])


def find_row(table, label):
    return next(row for row in table.main_rows if row.label == label)


def test_only_equal_designs_are_called_the_same():
    assert SAME_DECISIONS in build_table({}, {}).notes
    assert SAME_DECISIONS not in build_table({}, {f"{POOL}.max": 70}).notes


@pytest.mark.slow(except_first=True)
@named_cases(
    "designs, headline",
    {
        "one survives": (({}, ONE_NAT), "Choose a: the only design that survives an AZ outage."),
        "a cheaper one does not": (
            (ONE_NAT, nodes(9), {}),
            "Choose c: the cheapest design that survives an AZ outage.",
        ),
        "all survive": (
            (nodes(9), {}),
            "Choose b: the cheapest design, and no other meets the requirements better.",
        ),
        "one fits the budget": (
            (nodes(30) | {BUDGET: 5000}, {BUDGET: 5000}),
            "Choose b: the only design that stays within the budget.",
        ),
        "the other one may": (
            ({}, UNPRICED),
            "Choose a: the only design that is known to meet all requirements.",
        ),
        "a cheaper one has a warning": (
            ({}, VIRGINIA),
            'Choose a: it avoids the warning "Backups are not copied to a second Region".',
        ),
        "no design fits the budget": (
            (nodes(30) | {BUDGET: 100}, {BUDGET: 100}),
            "Choose b: no design meets all requirements, and it comes closest.",
        ),
    },
)
def test_the_verdict_is_one_line(designs, headline):
    assert build_table(*designs).headline == headline


def test_the_regulated_baseline_decides_between_otherwise_equal_designs():
    compliant = derive("kops", 30, {"goals.compliance": ["pci"]}).design
    lacking = paths.replace(compliant, {"network.flow_logs": False})
    evaluations = [get_context().evaluate(design) for design in (lacking, compliant)]
    assert choose_design(evaluations, "ab").winner == 1
    assert choose_design([evaluations[1]] * 2, "ab").winner is None
    assert choose_design([evaluations[0]] * 2, "ab").winner is None


@named_cases(
    "own, rivals, expected",
    {
        "all are met": ({"budget": True}, [{"node": False}], "meets all requirements"),
        "the baseline is missed": (
            {REGULATED: False},
            [{"node": False}],
            "meets all requirements apart from the regulated baseline",
        ),
        "within the budget": ({"budget": True}, [{"budget": False}], "stays within the budget"),
        "an unknown total": (
            {"budget": None},
            [{"budget": False}],
            "is not known to exceed the budget",
        ),
    },
)
def test_the_verdict_claims_only_what_the_winner_meets(own, rivals, expected):
    def build_candidate(goals):
        titles = {REGULATED: "Regulated baseline"}
        candidate = Candidate("a", build({}))
        vars(candidate)["requirements"] = tuple(
            Requirement(goal, titles.get(goal, goal), met, "") for goal, met in goals.items()
        )
        return candidate

    assert _name_deciding_goal(build_candidate(own), [*map(build_candidate, rivals)]) == expected


def test_after_a_tie_the_differences_count_from_one_of_the_best():
    table = build_table(ONE_NAT, {}, {})
    assert table.headline.endswith("cost the same. No other design is better.")
    assert list(table.summaries) == [0, 2]
    assert table.summaries[2].lead == "c costs the same as b."


def test_a_budget_is_met_missed_unknown_or_not_set():
    table = build_table({BUDGET: 5000}, {BUDGET: 100}, UNPRICED | {BUDGET: 5000}, {})
    assert find_row(table, "Budget").cells == (
        Cell("within $5,000", Style.GOOD),
        Cell("over $100", Style.BAD),
        Cell("unknown"),
        Cell("-"),
    )
    assert find_row(table, "Per month").shares == (1, 1, None, 1), "a lower bound has no bar"


@pytest.mark.parametrize(
    ("width", "cells"),
    [
        (15, [("$1,000 ", "########"), ("$500   ", "####"), ("at least $1", "")]),
        (10, [("$1,000", ""), ("$500", ""), ("at least $1", "")]),
    ],
)
def test_bars_start_in_one_column_if_they_fit(width, cells):
    amounts = tuple(map(Cell, ("$1,000", "$500", "at least $1")))
    assert draw_bars(TableRow("", amounts, shares=(1, 0.5, None)), width, "#") == cells


def test_unrelated_environments_are_added_up_only_in_json():
    table = build_table({"preset": "dev"}, {"preset": "eks-auto"})
    assert "Together" not in " ".join(table.notes)
    total = sum(each.bill.total for each in table.comparison.evaluations)
    assert comparison_data(table.comparison)["environments_total"]["monthly_usd"] == str(total)
    assert "goals." not in table.headline


def test_a_name_stays_text_on_the_page():
    name = '<i a="b">&amp;'
    page = render_comparison_page(build_table({}, ONE_NAT, names=(name, f"{name}2")), [name])
    assert "<i " not in page
    assert "<figcaption>★ &lt;i a=&quot;b&quot;&gt;&amp;amp;</figcaption>" in page


def test_the_page_opens_with_the_table_and_the_diagrams_and_folds_the_rest():
    page = render_comparison_page(build_table({}, ONE_NAT, VIRGINIA), ["A warning about b."])
    top, _, rest = page.partition("</main>")
    assert (top.count("<table"), top.count("<svg"), top.count("<details")) == (1, 3, 0)
    assert '<td class="bad">✖ workloads down</td>' in top
    assert "A warning about b." in top
    assert re.sub(r"(?s)<details>.*?</details>", "", rest).split() == ["</body>", "</html>"]


def test_a_cost_row_names_the_items_that_differ():
    pair = [build({}), build({f"{POOL}.root.size_gib": 500})]
    row = build_cost_rows(pair)[0]
    assert row.details == (
        "EBS gp3, 64 GiB $36.57; other items are equal",
        "EBS gp3, 500 GiB $285.60; other items are equal",
    )


@pytest.mark.parametrize("is_baseline", [False, True])
def test_the_record_explains_the_comparison_from_its_baseline(is_baseline):
    pair, rules = (build({}), build(ONE_NAT)), get_context().rules
    lead, *remarks = list_paragraphs(*pair)
    order = slice(None, None, -1 if is_baseline else 1)
    verdict, *blocks = build_comparison(
        *pair[order], rules, ("a", "b")[order], is_baseline=is_baseline
    )
    assert verdict.text.startswith("Choose a:")
    assert blocks[0].head == ("Design", "a", "b")
    (minor,) = (text for text in remarks if "also does worse" in text)
    remarks.remove(minor)
    assert blocks[1:3] == [Paragraph(lead), ListBlock(tuple(remarks))]
    assert Paragraph(f"More on b. {minor}") in blocks


def test_an_import_without_node_groups_has_unknown_answers_only_about_them():
    design = paths.replace(build({}).design, {"nodes.pools": []})
    origin = design.origin.model_copy(update={"assumed": {"nodes.pools": None}})
    unread = design.model_copy(update={"origin": origin})
    maximum, nat = map(decisions.find_decision_by_path, ("nodes.pools[].max", "network.nat.mode"))
    assert [format_decision_value(maximum, each) for each in (unread, design)] == ["unknown", ""]
    assert format_decision_value(nat, unread) == "One NAT gateway per AZ"


def test_the_risks_of_changing_a_running_cluster_are_named_once_for_all_designs():
    skipping = {"kubernetes.version": "1.36"}
    evaluations = [build({"kubernetes.version": "1.34"}), build(skipping), build(skipping)]
    drafts = ComparisonTable(compare(evaluations, get_context().rules), "abc")
    assert _describe_transition_risks(drafts) == build_transition_rows(drafts.comparison) == []
    evaluations[0] = build({"kubernetes.version": "1.34", "origin.exists": True})
    table = ComparisonTable(compare(evaluations, get_context().rules), "abc")
    (sentence,) = _describe_transition_risks(table)
    assert sentence.startswith("Risks of changing a running cluster from a to b or c: ")
    rows = build_transition_rows(table.comparison)
    assert {(row.cells[0].text, len(row.cells)) for row in rows} == {("running", 3)}


def test_only_exclusions_that_differ_get_a_row():
    left_to_team = build({"observability.metrics": "team"})
    (row,) = build_caveat_rows([build({}), left_to_team])
    assert (row.label, row.cells[1].text) == ("excluding", "monitoring")
    assert build_caveat_rows([left_to_team, left_to_team]) == []


def test_a_design_that_costs_more_and_fails_more_says_both():
    lead, *remarks = list_paragraphs(build({}), build(nodes(12) | ONE_NAT))
    assert "more than a" in lead
    assert "Worker nodes" in remarks[0]
    assert "Risk: Its workloads are down when an AZ is down, because" in " ".join(remarks)


@pytest.mark.slow
def test_a_third_az_is_the_reason_against_a_cheaper_design_with_two():
    design = derive("eksctl", 30).design
    three = paths.replace(design, nodes(21))
    two = paths.replace(design, nodes(20) | {"placement.zones": design.placement.zones[:2]})
    verdict = choose_design([get_context().evaluate(each) for each in (three, two)], "ab")
    assert verdict.summary == "an AZ outage takes a third of its nodes instead of half."
