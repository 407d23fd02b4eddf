"""Evaluates variants of a design, where the design itself would misstate what an option does."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from advisor.decisions.prerequisites import lacks_gateway_to_share
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import NatMode
from advisor.recommend.difference import list_new_findings
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.price_split import price_on_workers_of
from advisor.rules.order import sort_findings

_ONE_BILLED_GATEWAY: Final = {
    "network.nat.gateway_id": "nat-00000000000000000",
    "network.nat.imported_gateways": 1,
}


def assume_shared_gateway(row: OptionRow, evaluate: Callable[[Design], Evaluation]) -> OptionRow:
    """Show what a single NAT gateway on kops risks and saves once the user has created it."""
    design, actual = row.design, row.evaluation
    if design is None or actual is None or not lacks_gateway_to_share(design):
        return row
    if (row.path, row.option.value) != ("network.nat.mode", NatMode.SINGLE):
        return row
    shared = evaluate(paths.replace(design, _ONE_BILLED_GATEWAY))
    added = [each for each in list_new_findings(actual, shared) if each.path == row.path]
    findings = replace(actual.findings, fired=sort_findings([*actual.findings.fired, *added]))
    # The lines of a bill name the resources of its plan.
    evaluation = replace(
        shared, design=actual.design, findings=findings, plan=actual.plan, bill=actual.bill
    )
    return replace(row, evaluation=evaluation, with_prerequisite=shared)


def price_on_same_nodes(row: OptionRow) -> OptionRow:
    """Keep the charges that follow the node count, such as logs, out of an option's price."""
    if row.evaluation is None or not row.cost_change.nodes_usd:
        return row
    return replace(row, on_same_nodes=price_on_workers_of(row.baseline, row.evaluation))
