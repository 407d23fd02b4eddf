"""What comparisons and the decision record say about a choice between designs."""

import pytest

from advisor import api, presets
from advisor.compare import compare, pick_best_design
from advisor.explore.platforms import apply_decision
from advisor.model import paths
from advisor.report.comparison import comparison_data
from advisor.report.record import RecordContext, build_decision_record, markdown
from advisor.report.summary.comparison_costs import build_cost_row
from advisor.report.summary.comparison_rows import build_scenario_rows
from advisor.report.wording.trade_offs import describe_cost_change, describe_scenario_differences


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


@pytest.fixture(scope="module")
def one_and_three(context):
    three = paths.replace(presets.load("ha-kops"), {"name": "three"})
    one = paths.replace(apply_decision(three, "control-plane-count", 1), {"name": "one"})
    return context.evaluate(one), context.evaluate(three)


def test_the_design_that_meets_the_requirements_beats_the_cheaper_one(one_and_three):
    data = comparison_data(compare(one_and_three))
    assert data["verdict"]["winner"] == pick_best_design(one_and_three) == 1
    assert {"control-plane-node", "zone"} <= set(data["differing_scenarios"])
    assert "region" not in data["differing_scenarios"]


def test_different_requirements_have_no_winner(context):
    pair = [context.evaluate(presets.load(name)) for name in ("eks-standard", "dev")]
    verdict = comparison_data(compare(pair))["verdict"]
    assert (verdict["winner"], verdict["comparable"]) == (None, False)


def test_the_cells_of_a_scenario_show_what_differs(one_and_three):
    rows = {
        row.label: [cell.text for cell in row.cells] for row in build_scenario_rows(one_and_three)
    }
    assert rows["Control plane node fails"] == ["API down", "unaffected"]
    assert "AZ down (required)" in rows


def test_a_charge_without_a_price_is_no_saving(context):
    design = presets.load("eks-standard")
    pair = [
        context.evaluate(each) for each in (design, apply_decision(design, "logging", "vendor"))
    ]
    assert pair[1].bill.total < pair[0].bill.total
    assert build_cost_row(pair).cells[1].text.endswith(" + usage")
    assert "before usage charges" in describe_cost_change(*pair)


@pytest.mark.long
def test_the_record_leads_with_scenarios_and_departures(context, one_and_three):
    one, three = one_and_three
    bench = RecordContext(context.catalog, context.parameters, context.rules, context.evaluate)
    main = markdown(build_decision_record(one, bench, against=three)).partition("## Appendix")[0]
    for expected in (
        "AZ down: missed",
        "Choose three:",
        "| An AZ is down (required) |",
        "| Control plane node count | 1 node | 3 nodes (+",
    ):
        assert expected in main.replace("\\", "")
    assert "99.99" not in main
    assert "Workload downtime" not in main


def test_a_gain_and_a_loss_name_their_failures(context):
    auto, standard = (context.evaluate(presets.load(n)) for n in ("eks-auto", "eks-standard"))
    assert (
        "Better if: AZ down, AZ impaired, EC2 launch outage"
        in describe_scenario_differences(auto, standard)[-1]
    )
    assert (
        "Worse if: AZ down, AZ impaired, EC2 launch outage"
        in describe_scenario_differences(standard, auto)[0]
    )
