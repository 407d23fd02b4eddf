"""Report how applying a plan changes a running cluster's monthly cost."""

from __future__ import annotations

from typing import TYPE_CHECKING

from advisor import plan
from advisor.cost.estimate import Bill, bill
from advisor.cost.omissions import list_omitted_costs
from advisor.formats.import_result import Diagnostic
from advisor.formats.importer import import_from_design_tree
from advisor.formats.terraform.reading.reader import read_resources
from advisor.rules import Severity
from advisor.text import format_whole_dollars, subtract_rounded

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.yaml.documents import Tree
    from advisor.model.design import Design


def report_cost_change(after: Tree, before: Tree, catalog: Catalog) -> Diagnostic | None:
    """Report the monthly cost change for the same workload, if it is known and at least $1."""
    becomes, was = _import_design(after, catalog), _import_design(before, catalog)
    old, new = (
        _estimate_monthly_cost(each, catalog)
        for each in (was.model_copy(update={"workload": becomes.workload}), becomes)
    )
    now, then = old.total, new.total
    change = subtract_rounded(then, now)
    if abs(then - now) < 1 or not change or not old.omits_same_gaps(new):
        return None
    partial = old.is_lower_bound or new.is_lower_bound
    caveat = " Both totals omit some costs, so they are lower bounds." if partial else ""
    verb = "increases" if then > now else "reduces"
    return Diagnostic(
        "TF-009",
        Severity.ADVICE,
        (0,),
        f"Applying this plan {verb} the cost by about {format_whole_dollars(abs(change))}/month, "
        f"from {format_whole_dollars(now)} to {format_whole_dollars(then)} at list prices.{caveat}",
        "Review the cost breakdown: k8s-advisor cost plan.json",
        title="Plan changes the monthly cost",
    )


def _import_design(document: Tree, catalog: Catalog) -> Design:
    record = read_resources([document], catalog)
    return import_from_design_tree(
        record.tree, record.readings, "terraform", "the plan", catalog
    ).design


def _estimate_monthly_cost(design: Design, catalog: Catalog) -> Bill:
    made = plan.build(design, catalog)
    prices = catalog.book(design.placement.region)
    priced = bill(made.resources, prices, catalog, catalog.as_of, design.kubernetes.version)
    return priced._replace(omitted=list_omitted_costs(design))
