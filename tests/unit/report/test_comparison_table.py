"""A comparison leads with the totals, the goals and the answers, and its amounts add up."""

import re
from decimal import Decimal

import pytest

from advisor import api, presets
from advisor.actions.problem_order import ProblemKind
from advisor.compare import compare
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.report.comparison import comparison_data
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison import format_section
from advisor.report.summary.comparison_table import (
    ANSWERS,
    CONSEQUENCES,
    COST,
    PROBLEMS,
    ComparisonTable,
    Section,
)
from advisor.session import Session
from advisor.tui.rendering.problem_marks import list_problem_marks

pytestmark = pytest.mark.slow

AMOUNT = re.compile(r"(?:at least )?(-?)\$([\d,.]+)(?: \+ usage)?(?: \(([+-])\$([\d,.]+)\))?")
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
managedNodeGroups:
  - {name: general, instanceType: m5.xlarge, minSize: 3, desiredCapacity: 3, maxSize: 6}
"""


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


@pytest.fixture(scope="module")
def designs(context, tmp_path_factory):
    proposed = api.propose(context, pods=200)
    recommended = proposed.recommended

    def answer(question, value):
        session = Session(recommended, context.evaluate, catalog=context.catalog)
        session.answer(get_question(question), value)
        return session.design

    def read(text):
        file = tmp_path_factory.mktemp("import") / "cluster.yaml"
        file.write_text(text)
        return api.load(str(file), context).design

    standard = presets.load("eks-standard")
    return {name: presets.load(name) for name in presets.names()} | {
        "recommended": recommended,
        "cheapest": proposed.proposals.fitting[0].design,
        "one-az": answer("zone-count", 1),
        "two-az": answer("zone-count", 2),
        "one-nat": answer("nat", "single"),
        "virginia": answer("region", "us-east-1"),
        "larger": answer("pods", 600),
        "import": read(EKSCTL),
        "larger-import": read(EKSCTL.replace("m5.xlarge", "m5.2xlarge")),
        "unpriced": paths.replace(standard, {"nodes.pools[0].instance_types": ["z9.large"]}),
        "higher-limit": paths.replace(standard, {"nodes.pools[0].max": 30}),
    }


@pytest.fixture
def compared(context, designs):
    return lambda names: compare([context.evaluate(designs[name]) for name in names.split()])


@pytest.fixture
def build_table(compared):
    return lambda names: ComparisonTable(compared(names), names.split())


def read_rows(rows):
    return {row.label: [cell.text for cell in row.cells] for row in rows}


def read_sections(table):
    return {section.title: read_rows(section.rows) for section in table.sections}


def list_answers(table):
    return [row.label for row in table.main_rows if row.path or row.label == "Nodes"]


def read_amounts(cell):
    minus, amount, sign, change = AMOUNT.fullmatch(cell.replace(",", "")).groups()
    return Decimal(minus + amount), Decimal(f"{sign}{change}" if sign else 0)


def test_one_two_and_three_azs(build_table):
    table = build_table("one-az two-az recommended")
    rows = read_rows(table.main_rows)
    assert list(rows)[:3] == ["Per month", "AZ outage", "AZs"]
    assert rows["AZ outage"] == ["workloads down", "survives", "survives"]
    assert rows["AZs"] == ["1 AZ", "2 AZs", "3 AZs"]
    assert "Availability Zones" not in read_rows([*table.main_rows, *table.minor_decisions])
    assert table.headline == "Choose recommended: the cheapest design that survives an AZ outage."
    assert list(table.summaries) == [0, 1]
    one, two = (" ".join(each.list_paragraphs()) for each in table.summaries.values())
    assert "Risk: Its workloads are down when an AZ is down" in one
    assert "half of the nodes are spare with two AZs" in two
    totals = [each.bill.total for each in table.comparison.evaluations]
    assert table.main_rows[0].shares == pytest.approx([float(t / max(totals)) for t in totals])
    assert "Both" not in table.verdict.reason


def test_no_risk_is_named_twice(build_table):
    table = build_table("one-nat two-az larger")
    assert table.baseline == 0
    texts = [*table.reasons, *(str(r) for each in table.summaries.values() for r in each.remarks)]
    assert " ".join(texts).count("(NET-021)") == 1


@pytest.mark.parametrize(
    ("names", "answers"),
    [
        ("recommended one-nat", ["Egress"]),
        ("recommended cheapest", ["Autoscaler", "Nodes"]),
        ("recommended larger", ["Size", "Nodes"]),
        ("recommended virginia", ["Region", "Backup regions"]),
        ("import larger-import", ["Nodes"]),
        ("eks-standard higher-limit", ["Maximum node count"]),
    ],
)
def test_the_main_rows_have_the_answers_but_not_what_follows(build_table, names, answers):
    table = build_table(names)
    assert list_answers(table) == answers
    others = read_rows(table.minor_decisions).keys()
    assert "Desired node count" not in others


def test_without_a_record_a_question_of_one_platform_follows_from_it(build_table):
    table = build_table("eks-standard ha-kops")
    assert {"Platform", "etcd", "CNI", "Nodes"} <= set(list_answers(table))
    sections = read_sections(table)
    assert all(cells.count("-") == 0 for cells in sections[ANSWERS].values())
    assert any(cells[0] == "-" for cells in sections[CONSEQUENCES].values())


def test_problems_are_counted_as_in_the_wizard(build_table):
    table = build_table("one-az recommended")
    kinds = [mark.kind for mark in list_problem_marks(table.comparison.evaluations[0])]
    text = read_sections(table)[PROBLEMS]["Open problems"][0]
    assert text.startswith(f"{kinds.count(ProblemKind.OUTAGE)} outage risks, ")
    assert sum(map(int, re.findall(r"\d+", text))) == len(kinds)


@pytest.mark.parametrize("width", [40, 80, 120])
def test_designs_that_do_not_fit_continue_below(build_table, width):
    table = build_table("one-az two-az recommended one-nat cheapest virginia")
    lines = format_section(Section("", table.main_rows), table.names, Screen(width))
    assert max(map(len, lines)) <= width
    totals = [line for line in lines if line.startswith("Per month")]
    assert re.findall(r"\$[\d,]+", " ".join(totals)) == read_rows(table.main_rows)["Per month"]
    assert len(totals) == {40: 6, 80: 2, 120: 2}[width]


@pytest.mark.parametrize(
    "names",
    [
        "recommended one-nat",
        "recommended cheapest virginia larger",
        "eks-standard ha-kops",
        "import larger-import",
        "recommended import",
        "eks-standard unpriced",
        " ".join(presets.names()),
    ],
)
def test_the_amounts_and_their_differences_add_up(build_table, names):
    table = build_table(names)
    comparison, rows = table.comparison, read_sections(table)[COST]
    parts = [rows[label] for label in list(rows)[: list(rows).index("Total")]]
    assert len(parts) >= 2
    first = comparison.evaluations[table.baseline].bill
    for position, evaluation in enumerate(comparison.evaluations):
        amounts, changes = zip(*(read_amounts(cells[position]) for cells in parts), strict=True)
        total, change = read_amounts(rows["Total"][position])
        assert sum(amounts) == total == round(evaluation.bill.total)
        if first.omits_same_items(evaluation.bill):
            assert sum(changes) == total - round(first.total)
            assert change in (0, sum(changes))
        else:
            assert not any((*changes, change))


def test_the_system_nodes_and_spot_are_separate_savings(build_table):
    rows = read_sections(build_table("recommended cheapest"))[COST]
    assert read_amounts(rows["System nodes"][1])[0] == 0
    recommended, cheapest = (read_amounts(cell)[0] for cell in rows["Worker nodes"])
    assert cheapest < recommended


def test_json_says_who_answered_and_where_the_cost_differs(compared):
    data = comparison_data(compared("recommended one-nat unpriced"))
    _, saving, unknown = data["cost_differences"]
    assert sorted(saving["parts"]) == ["NAT and egress", "Traffic"]
    assert sum(map(Decimal, saving["parts"].values())) == Decimal(saving["monthly_usd"]) < 0
    assert unknown is None
    (nat,) = comparison_data(compared("recommended one-nat"))["differences"]
    assert (nat["path"], nat["given_in"]) == ("network.nat.mode", [1])


def test_a_disabled_feature_does_not_follow_from_one_that_does_not_apply(context, designs):
    session = Session(designs["recommended"], context.evaluate, catalog=context.catalog)
    before = session.evaluation
    session.answer(get_question("cni"), "cilium")
    comparison = compare([before, session.evaluation])
    assert ("Disabled", "") in [row.answers for row in comparison.differences]
    table = ComparisonTable(comparison, "ab")
    assert ["Disabled", "-"] not in read_rows([*table.main_rows, *table.minor_decisions]).values()
