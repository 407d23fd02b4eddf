"""The cost difference between two designs, with the charges that neither total includes."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.estimate import USAGE_CHARGES
from advisor.cost.excluded_charges import describe_team_charge, list_unpriced_choices
from advisor.cost.lines import Line
from advisor.cost.parts import sum_lines
from advisor.decisions import Decision, Step
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.nodes.node_groups import follows_pods
from advisor.plan.resources import ResourceRole
from advisor.text import format_dollar_change, subtract_rounded

_MATERIAL_USD: Final = Decimal(10)
_MATERIAL_SHARE: Final = Decimal("0.02")
_NODE_QUESTIONS: Final = ("prefix-delegation", "ip-family", "node-subnets", "node-fee")
_LONGEST_CHARGE_NAME: Final = 15
_UNKNOWN_NODES: Final = "the nodes of a workload whose size is not set"


class CostChange(NamedTuple):
    """A change of the monthly cost."""

    priced_usd: Decimal
    """The change of the priced lines alone."""
    added: tuple[str, ...]
    """The new charges that have no price."""
    removed: tuple[str, ...]
    """The charges without a price that end."""
    omits_same_gaps: bool = True
    """False if only one total lacks something unread or a fixed charge, of unknown size."""
    nodes_usd: Decimal = Decimal(0)
    """For an option: the part of ``priced_usd`` that is only due to other nodes."""
    between_totals: int | None = None
    """The difference of the two totals in whole dollars, if the change is that of a total."""

    @property
    def whole_dollars(self) -> int:
        """``priced_usd`` as it is shown, so that it agrees with the rounded totals beside it."""
        return round(self.priced_usd) if self.between_totals is None else self.between_totals

    @property
    def usd(self) -> Decimal | None:
        """The change, or None if unpriced charges could reverse its sign."""
        if not self.omits_same_gaps:
            return None
        if _UNKNOWN_NODES in (*self.added, *self.removed):  # there may be more nodes or fewer
            return None
        if (self.added and self.priced_usd <= 0) or (self.removed and self.priced_usd >= 0):
            return None
        return self.priced_usd

    @property
    def shown_usd(self) -> Decimal | None:
        """``usd`` in whole dollars."""
        return None if self.usd is None else Decimal(self.whole_dollars)

    def describe(self, unit: str = "") -> str:
        """Return text such as ``-$189`` or ``+$12 + usage``; empty if nothing changes."""
        if not self.omits_same_gaps:
            return "unknown"
        dollars = 0 if self.usd is None else self.whole_dollars
        amount = format_dollar_change(dollars) + unit
        if self.added:
            return f"{amount} + usage" if dollars > 0 else "usage charges"
        if self.removed:
            return f"{amount} - usage" if dollars else "ends usage charges"
        return amount if dollars else ""

    def describe_in_sentence(self) -> str:
        """Return the monthly change for a text in which no heading says that it is a cost."""
        return self.describe("/month") if self.omits_same_gaps else "cost unknown"

    def describe_with_charge(self, unit: str = "") -> str:
        """Return text such as ``+ VPN``, which names an unpriced charge if a table cell can."""
        charges = self.added or self.removed
        if not charges or not self.omits_same_gaps:
            return self.describe(unit)
        amount = "" if self.usd is None else self._replace(added=(), removed=()).describe(unit)
        is_short = len(charges) == 1 and len(charges[0]) <= _LONGEST_CHARGE_NAME
        return (
            f"{amount} {'+' if self.added else '-'} {charges[0] if is_short else 'usage'}".strip()
        )


def compute_cost_change(before: Evaluation, after: Evaluation) -> CostChange:
    """Return how the cost changes from ``before`` to ``after``."""
    old, new = _list_unpriced(before), _list_unpriced(after)
    added = [name for name in new if name not in old]
    # What the team runs has an unknown cost, which does not end if one cluster stops using it.
    if team_charge := describe_team_charge(after.design, before.design):
        added.append(team_charge)
    return CostChange(
        after.bill.total - before.bill.total,
        tuple(added),
        tuple(name for name in old if name not in new),
        before.bill.omits_same_gaps(after.bill),
        between_totals=subtract_rounded(after.bill.total, before.bill.total),
    )


def compute_node_cost_change(before: Evaluation, after: Evaluation) -> Decimal:
    """Return how the cost of the worker nodes changes, with their volumes and fees."""
    return _sum_node_cost(after) - _sum_node_cost(before)


def compute_worker_row_change(before: Evaluation, after: Evaluation) -> Decimal:
    """Like ``compute_node_cost_change``, without the services that views list separately."""
    return _sum_node_cost(after, with_services=False) - _sum_node_cost(before, with_services=False)


def compute_own_cost_change(
    before: Evaluation, after: Evaluation, decision: Decision
) -> CostChange:
    """Return the price of the answer that leads to ``after``, without any change of nodes.

    A few more pods can tip a cluster into one more node, which says nothing about the option. An
    answer about the nodes, such as the AZs or the platform, has the whole change as its price.
    """
    change = compute_cost_change(before, after)
    old, new = before.design, after.design
    has_budget = new.goals.monthly_budget_usd is not None  # it may be what switched the platform
    is_about_nodes = (
        decision.step in (Step.WHAT_FOR, Step.WHERE, Step.NODES)
        or decision.id in _NODE_QUESTIONS
        or old.control_plane.managed != new.control_plane.managed
        or (old.autoscaling.engine != new.autoscaling.engine and not has_budget)
    )
    if is_about_nodes or have_same_workers(old, new):
        return change
    own_usd = change.priced_usd - compute_node_cost_change(before, after)
    return change._replace(priced_usd=own_usd, between_totals=None)


def have_same_workers(one: Design, other: Design) -> bool:
    """Return whether the node groups agree in their instance types, sizes and use of Spot."""
    return _list_nodes(one) == _list_nodes(other)


def _list_nodes(design: Design) -> list[tuple[object, ...]]:
    return [(p.instance_types[0], p.desired, p.spot_percent) for p in design.nodes.pools]


def list_node_lines(evaluation: Evaluation, *, with_services: bool) -> list[Line]:
    """Return the lines of the worker nodes, with or without services such as GuardDuty."""
    lines = [line for line in evaluation.bill.lines if line.role is ResourceRole.WORKERS]
    return lines if with_services else [line for line in lines if not line.separate_service]


def _sum_node_cost(evaluation: Evaluation, *, with_services: bool = True) -> Decimal:
    return sum_lines(list_node_lines(evaluation, with_services=with_services))


def is_materially_cheaper(one: Evaluation, other: Evaluation) -> bool:
    """Return whether ``one`` is known to cost enough less than ``other`` to justify a change."""
    threshold = max(_MATERIAL_USD, _MATERIAL_SHARE * other.bill.total)
    return other.bill.total - one.bill.total >= threshold and _is_saving_known(one, other)


def is_cheaper_by(one: Evaluation, other: Evaluation, share: Decimal) -> bool:
    """Return whether ``other`` is known to cost over ``share`` more than ``one``.

    The share is of the cost without usage, or heavy traffic would make any two designs similar.
    """
    lines = (line for line in one.bill.lines if line.charge not in USAGE_CHARGES)
    tolerance = share * sum(line.amount or 0 for line in lines)
    return other.bill.total - one.bill.total > tolerance and _is_saving_known(one, other)


def _is_saving_known(cheaper: Evaluation, other: Evaluation) -> bool:
    change = compute_cost_change(other, cheaper)
    return change.omits_same_gaps and not change.added


def is_sized_by_placeholder(design: Design) -> bool:
    """Return whether a NodePool's nodes follow a workload that an import only assumed."""
    return is_workload_assumed(design) and any(follows_pods(p, design) for p in design.nodes.pools)


def _list_unpriced(evaluation: Evaluation) -> dict[str, None]:
    lines = [line.description for line in evaluation.bill.unpriced]
    lines += (gap.subject for gap in evaluation.bill.omitted)
    if is_sized_by_placeholder(evaluation.design):
        lines.append(_UNKNOWN_NODES)
    return dict.fromkeys((*list_unpriced_choices(evaluation.design), *lines))
