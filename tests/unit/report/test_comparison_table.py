"""A comparison leads with the answers that differ, and its amounts add up."""

import re
from decimal import Decimal

import pytest

from advisor import api, presets
from advisor.compare import compare
from advisor.model import paths
from advisor.recommend.answers import get_question
from advisor.report.comparison import comparison_data
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison import render_comparison_markdown, summarize_comparison
from advisor.report.summary.comparison_table import ANSWERS, CONSEQUENCES, COST, ComparisonTable
from advisor.session import Session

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


def read_sections(comparison, max_rows=1000):
    return {
        section.title: {row.label: [cell.text for cell in row.cells] for row in section.rows}
        for section in ComparisonTable(comparison).list_sections(max_rows)
    }


def read_amounts(cell):
    minus, amount, sign, change = AMOUNT.fullmatch(cell.replace(",", "")).groups()
    return Decimal(minus + amount), Decimal(f"{sign}{change}" if sign else 0)


@pytest.mark.parametrize(
    ("names", "answers", "consequences"),
    [
        ("recommended one-nat", ["NAT gateways"], []),
        ("recommended cheapest", ["Node autoscaler", "Spot share of vCPUs"], ["Nodes"]),
        ("recommended larger", ["Size in pods"], ["Total CPU requests", "Nodes"]),
        ("recommended virginia", ["AWS Region"], ["Availability Zones"]),
        ("import larger-import", ["Nodes"], []),
        ("eks-standard higher-limit", ["Maximum node count"], []),
    ],
)
def test_the_answers_come_before_what_follows(compared, names, answers, consequences):
    sections = read_sections(compared(names))
    assert next(iter(sections)) == ANSWERS
    assert list(sections[ANSWERS]) == answers
    follows = set(sections.get(CONSEQUENCES, ()))
    assert set(consequences) <= follows
    assert not follows & {"Instance types", "Minimum node count", "Desired node count"}


def test_without_a_record_a_question_of_one_platform_follows_from_it(compared):
    sections = read_sections(compared("eks-standard ha-kops"))
    assert {"Control plane type", "CNI plugin", "Nodes"} <= set(sections[ANSWERS])
    assert sections[CONSEQUENCES]["etcd topology"] == ["-", "Stacked"]


@pytest.mark.parametrize("max_rows", [1, 20, 1000])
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
def test_the_amounts_and_their_differences_add_up(compared, names, max_rows):
    comparison = compared(names)
    rows = read_sections(comparison, max_rows)[COST]
    parts = [rows[label] for label in list(rows)[: list(rows).index("Total")]]
    assert len(parts) >= 2
    first = comparison.evaluations[0].bill
    for position, evaluation in enumerate(comparison.evaluations):
        amounts, changes = zip(*(read_amounts(cells[position]) for cells in parts), strict=True)
        total, change = read_amounts(rows["Total"][position])
        assert sum(amounts) == total == round(evaluation.bill.total)
        if first.omits_same_items(evaluation.bill):
            assert sum(changes) == total - round(first.total)
            assert change in (0, sum(changes))
        else:
            assert not any((*changes, change))


def test_the_system_nodes_and_spot_are_separate_savings(compared):
    rows = read_sections(compared("recommended cheapest"))[COST]
    assert read_amounts(rows["System nodes"][1])[0] == 0
    assert read_amounts(rows["Worker nodes"][1])[1] < 0


def test_json_says_who_answered_and_where_the_cost_differs(compared):
    data = comparison_data(compared("recommended one-nat unpriced"))
    _, saving, unknown = data["cost_differences"]
    assert sorted(saving["parts"]) == ["NAT and egress", "Traffic"]
    assert sum(map(Decimal, saving["parts"].values())) == Decimal(saving["monthly_usd"]) < 0
    assert unknown is None
    (nat,) = comparison_data(compared("recommended one-nat"))["differences"]
    assert (nat["path"], nat["given_in"]) == ("network.nat.mode", [1])


def test_text_and_markdown_have_the_same_sections(context, designs):
    pair = [paths.replace(designs[name], {"name": name}) for name in ("recommended", "cheapest")]
    result = api.compare([api.load(design, context) for design in pair])
    titles = list(read_sections(result.comparison))
    text = summarize_comparison(result, Screen(80))
    assert [line for line in text.splitlines() if line in titles] == titles
    assert "..." not in text
    assert re.findall(r"\n\n\| (.+?) \|", render_comparison_markdown(result)) == titles


def test_a_disabled_feature_does_not_follow_from_one_that_does_not_apply(context, designs):
    session = Session(designs["recommended"], context.evaluate, catalog=context.catalog)
    before = session.evaluation
    session.answer(get_question("cni"), "cilium")
    comparison = compare([before, session.evaluation])
    assert ("Disabled", "") in [row.answers for row in comparison.differences]
    assert ["Disabled", "-"] not in read_sections(comparison).get(CONSEQUENCES, {}).values()
