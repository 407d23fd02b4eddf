"""Estimate a cluster's monthly cost, optionally with another workload or other assumptions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property
from typing import Any

from advisor.actions.loading.cluster import Cluster
from advisor.catalog import Catalog, RegionPriceBook
from advisor.cost import Bill, sensitivity
from advisor.cost.assumed_usage import AssumedUsage, estimate_idle_usage, split_assumed_usage
from advisor.cost.control_planes import (
    ControlPlaneCost,
    compare_control_plane_costs,
    price_other_cloud_control_planes,
)
from advisor.cost.omissions import list_gaps
from advisor.cost.outlook import CostOutlook, build_cost_outlook
from advisor.cost.sensitivity import AssumptionSensitivity
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.gaps import Gap
from advisor.plan.pods.workloads import SIZES, apply_workload_profile
from advisor.plan.traffic.usage import USAGE_FIELDS, get_usage

_USAGE_NAMES = frozenset(f"workload.{name}" for name in USAGE_FIELDS)


@dataclass(frozen=True)
class CostResult:
    """A cost estimate. The analyses that build on it are calculated on request."""

    cluster: Cluster
    evaluation: Evaluation = field(repr=False)
    """The design as it was priced, with any overrides. It has no findings."""

    @property
    def bill(self) -> Bill:
        """The cost lines, each with its formula and price source."""
        return self.evaluation.bill

    @property
    def monthly_usd(self) -> Decimal:
        """The monthly total. It excludes the lines in ``bill.unpriced``."""
        return self.bill.total

    @property
    def is_lower_bound(self) -> bool:
        """Whether the total omits an unpriced line or the cost of a gap."""
        return self.bill.is_lower_bound

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What could not be read or priced."""
        return list_gaps(self.evaluation.design)

    @cached_property
    def usage(self) -> AssumedUsage:
        """The parts of the total that are stated and assumed, and the range of the assumed one."""
        return split_assumed_usage(self.bill, self.evaluation.design, self.cluster.context.catalog)

    @property
    def idle_usage_usd(self) -> Decimal:
        """The low end of the assumed part's range, which is the metrics of an idle cluster."""
        return estimate_idle_usage(self.bill, self.cluster.context.catalog)

    @cached_property
    def resized(self) -> Evaluation | None:
        """The design with enough nodes for its workload; ``None`` if it already has enough."""
        return self.cluster.context.without_rules().resize_for_workload(self.evaluation)

    def forecast(self) -> CostOutlook:
        """Calculate how scaling, commitments and support dates would change the total."""
        evaluation, context = self.evaluation, self.cluster.context
        return build_cost_outlook(
            evaluation.design,
            evaluation.plan.resources,
            self.bill,
            self._prices,
            context.catalog,
            context.today,
        )

    def analyze_assumptions(self) -> Sequence[AssumptionSensitivity]:
        """Calculate how much each assumption affects the total."""
        context = self.cluster.context
        return sensitivity.rank_assumptions_by_cost_impact(
            self.evaluation.design, self._prices, context.catalog, context.today
        )

    def price_control_planes(self) -> tuple[Sequence[ControlPlaneCost], Sequence[ControlPlaneCost]]:
        """Price alternative control planes: those on AWS, then those of other providers."""
        context, version = self.cluster.context, self.evaluation.design.kubernetes.version
        on_aws = compare_control_plane_costs(
            self.bill, version, self._prices, context.catalog, context.today
        )
        return on_aws, price_other_cloud_control_planes(self.bill.hours_per_month, context.catalog)

    @property
    def _prices(self) -> RegionPriceBook:
        return self.cluster.context.catalog.book(self.bill.region)


def cost(
    cluster: Cluster,
    *,
    workload: str | None = None,
    fit: bool = False,
    assumptions: Mapping[str, float] | None = None,
) -> CostResult:
    """Estimate the cluster's monthly cost.

    Args:
        cluster: The result of ``load``.
        workload: Use this workload profile (small, medium or large) instead of the design's.
        fit: Add nodes if the workload needs more than the design has.
        assumptions: Overrides by name, as ``k8s-advisor cost --assumptions`` lists them.
    """
    context, design = cluster.context.without_rules(), cluster.design
    if workload not in (None, *SIZES):
        raise AdvisorError(f"Invalid workload {workload!r}: expected small, medium or large.")
    if workload is not None:
        design = apply_workload_profile(design, workload, context.catalog)
    evaluation = context.evaluate(design)
    if fit:
        cluster.require_known_pods()
        evaluation = context.resize_for_workload(evaluation) or evaluation
    if assumptions:
        changes = convert_assumptions(evaluation.design, assumptions)
        evaluation = context.evaluate(paths.replace(evaluation.design, changes))
    return CostResult(cluster, evaluation)


def convert_assumptions(design: Design, assumptions: Mapping[str, float]) -> dict[str, Any]:
    """Return the design changes that override ``assumptions``, given by name."""
    fields = {*_USAGE_NAMES, "load_balancing.count"}
    usage = {name: value for name, value in assumptions.items() if name in fields}
    others = {name: value for name, value in assumptions.items() if name not in usage}
    changes: dict[str, Any] = {name: round(value) for name, value in usage.items()}
    if others:
        changes["assumptions.cost"] = {**design.assumptions.cost, **others}
    return changes


def get_assumed_value(design: Design, name: str, catalog: Catalog) -> float:
    """Return the value that the estimate of ``design`` uses for the assumption ``name``."""
    if name in _USAGE_NAMES:
        return get_usage(design, name.removeprefix("workload."))
    return design.assumptions.cost.get(name, float(catalog.limit(name).number))
