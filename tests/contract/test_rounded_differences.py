"""Every front end gives a difference as that of the two totals in whole dollars."""

import re
from functools import cache
from types import SimpleNamespace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor import api, presets
from advisor.changes import assess
from advisor.cost.charges import Category
from advisor.decisions import Option
from advisor.model import paths
from advisor.recommend import choose_design
from advisor.recommend.options.option_rows import OptionRow
from advisor.report.architecture.describe import describe_architecture
from advisor.report.changes import notice
from advisor.report.problems import format_price
from advisor.report.summary.comparison_costs import build_cost_rows
from advisor.report.wording.effects import describe_effect
from advisor.report.wording.trade_offs import describe_cost_change
from advisor.savings import Saving
from advisor.session import compute_effect
from advisor.tui.picture import build_picture
from advisor.tui.picture.rows import compute_remainder, round_cost
from advisor.whatif.fixes import assess_mitigation

pytestmark = pytest.mark.long


@cache
def get_context():
    return api.Context.create()


def evaluate(nat, volume_gib):
    changes = {"network.nat.mode": nat, "nodes.pools[0].root.size_gib": volume_gib}
    return get_context().evaluate(paths.replace(presets.load("eks-standard"), changes))


def read_first_amount(text):
    return int(re.search(r"\$([\d,]+)(?![.\d]\d)", text)[1].replace(",", ""))


@given(st.integers(50, 100), st.integers(100, 300))
def test_a_difference_is_the_same_wherever_it_is_shown(smaller, larger):
    before, after = evaluate("single", smaller), evaluate("per-zone", larger)
    dollars = round(after.bill.total) - round(before.bill.total)
    catalog, effect = get_context().catalog, compute_effect(before, after)
    row = OptionRow(Option("per-zone", "Per AZ"), "", False, before, after, after.design)
    fix = SimpleNamespace(effect=effect, title="", values={})
    saving = Saving(None, assess(after, before, catalog), after.bill.total - before.bill.total, 0)
    cells = {row.label: row.cells for row in build_cost_rows([before, after])}
    texts = {
        "option table": row.change_text,
        "preview": describe_effect(effect),
        "reason and verdict": choose_design([before, after], "ab").reason,
        "explanation": describe_cost_change(before, after),
        "comparison table": cells["Total"][1].text.partition("(")[2],
        "fix": format_price(SimpleNamespace(saving=None, fix=fix)),
        "saving": format_price(SimpleNamespace(saving=saving, fix=None)),
        "notice": notice.describe_cost_change(before.bill, after.bill),
    }
    shown = {place: read_first_amount(text) for place, text in texts.items()}
    picture = build_picture(describe_architecture(after), describe_architecture(before))
    named = [row for row in picture.rows if row.is_zonal]
    parts = [*(round_cost([row]) for row in named), compute_remainder(picture, named)]
    shown["picture"] = sum(part.change for part in parts)
    shown["whatif"] = assess_mitigation(fix, before, after, catalog).whole_dollars
    assert shown == dict.fromkeys(shown, dollars)
    assert sum(part.cost for part in parts) == round(after.bill.total)
    *amounts, total = list(cells.values())[: list(cells).index("Total") + 1]
    assert sum(read_first_amount(row[1].text) for row in amounts) == read_first_amount(
        total[1].text
    )
    costs = {row.label: round_cost([row]).cost for row in named}
    assert costs["Ingress"] == round(after.bill.by_category()[Category.LOAD_BALANCING])
