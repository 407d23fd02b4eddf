"""The cost estimate: one line per billable item, and the totals."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog, ProvenanceKind, RegionPriceBook
from advisor.cost.capabilities import price_eks_capability
from advisor.cost.charges import ALLOWANCES, METRIC_CHARGES, Category, Charge
from advisor.cost.commitments import estimate_one_year_commitment_savings
from advisor.cost.compute import (
    PricingContext,
    price_eks_cluster,
    price_fargate_pods,
    price_instances,
    price_volumes,
)
from advisor.cost.eks import compute_fee_from_rates
from advisor.cost.lines import CostRange, Line
from advisor.cost.network import (
    price_flat_monthly_resource,
    price_health_checks,
    price_load_balancers,
    price_nat_gateways,
    price_public_ipv4_addresses,
    price_usage,
    price_vpc_endpoints,
    price_web_acl,
)
from advisor.cost.rates import get_region_rates
from advisor.model.gaps import Gap, GapKind
from advisor.model.vocabulary import Purchase, SupportType
from advisor.plan.resources import ClusterSize, Resource, ResourceKind, ResourceRole, Resources

_NOTHING = Decimal("0.00")

PRICERS_BY_KIND: Final[
    Mapping[ResourceKind, Callable[[Resource, PricingContext], Iterator[Line]]]
] = {
    ResourceKind.INSTANCE: price_instances,
    ResourceKind.FARGATE_POD: price_fargate_pods,
    ResourceKind.EKS_CLUSTER: price_eks_cluster,
    ResourceKind.EKS_CAPABILITY: price_eks_capability,
    ResourceKind.VOLUME: price_volumes,
    ResourceKind.NAT_GATEWAY: price_nat_gateways,
    ResourceKind.ELASTIC_IP: price_public_ipv4_addresses,
    ResourceKind.PUBLIC_IPV4: price_public_ipv4_addresses,
    ResourceKind.LOAD_BALANCER: price_load_balancers,
    ResourceKind.VPC_ENDPOINT: price_vpc_endpoints,
    ResourceKind.KMS_KEY: price_flat_monthly_resource,
    ResourceKind.HOSTED_ZONE: price_flat_monthly_resource,
    ResourceKind.ALARM: price_flat_monthly_resource,
    ResourceKind.HEALTH_CHECK: price_health_checks,
    ResourceKind.WEB_ACL: price_web_acl,
}
"""The pricing function of each kind that has a fixed charge. Usage is priced by its meter."""


USAGE_CHARGES: Final = frozenset(
    {
        Charge.OBJECT_STORAGE,
        Charge.WRITE_REQUESTS,
        Charge.NAT_DATA,
        Charge.BALANCER_UNITS,
        Charge.BALANCER_DATA,
        Charge.ENDPOINT_DATA,
        Charge.CROSS_ZONE_DATA,
        Charge.INTERNET_DATA,
        Charge.INTER_REGION_DATA,
        Charge.LOG_INGESTION,
        Charge.LOG_STORAGE,
        *METRIC_CHARGES,
        Charge.KMS_REQUESTS,
        Charge.WAF_REQUESTS,
    }
)
"""Charges that depend on usage instead of provisioned resources."""

CHARGES_WITH_FREE_TIER: Final = frozenset({Charge.INTERNET_DATA, *ALLOWANCES})
"""Charges with a free first tier that applies once per account."""

_GAP_KINDS_BY_CATEGORY: Final[Mapping[str, GapKind]] = {
    Category.NODES: GapKind.NODES,
    Category.NAT: GapKind.CHARGE,
}
_PLANE = (Category.CONTROL_PLANE, Category.ETCD)
_LOGS = (Charge.LOG_INGESTION, Charge.LOG_STORAGE)
_BALANCERS = (Charge.BALANCER_HOURS, Charge.BALANCER_UNITS, Charge.BALANCER_DATA)


class Bill(NamedTuple):
    """The monthly cost of a plan at its desired size, in US dollars at list price before tax.

    Each total is the exact sum of the displayed amounts, which are rounded to the cent. Unpriced
    lines are excluded, so an estimate that has any is a lower bound.
    """

    region: str
    lines: tuple[Line, ...]
    hours_per_month: Decimal
    eks_fee_usd: Decimal | None = None
    """The EKS fee for the design's Kubernetes version, even if the control plane is self-managed.
    """
    commitment_saves_usd: Decimal | None = None
    """The monthly savings from a one-year commitment, if the design has no commitment yet."""
    omitted: tuple[Gap, ...] = ()
    """What has a cost but no line, such as an unread module or the nodes of Karpenter."""
    unseen: tuple[str, ...] = ()
    """What most clusters pay for, but the input shows no sign of. It may not exist, so the total
    is no lower bound."""
    excluded: tuple[str, ...] = ()
    """Which of monitoring and logs the cluster has, but the total leaves out."""

    @property
    def total(self) -> Decimal:
        """The total monthly cost."""
        return _sum_priced_lines(self.lines)

    @property
    def unpriced(self) -> tuple[Line, ...]:
        """The lines that have no price."""
        return tuple(line for line in self.lines if line.amount is None)

    @property
    def is_lower_bound(self) -> bool:
        """Whether `total` omits lines that have no price, or the cost of something unread."""
        return bool(self.omitted) or any(line.amount is None for line in self.lines)

    def omits_same_items(self, other: Bill) -> bool:
        """Return whether both totals lack the same costs, so that their difference is known."""
        return self.omits_same_gaps(other) and self.unpriced == other.unpriced

    def omits_same_gaps(self, other: Bill) -> bool:
        """Return whether ``omitted`` names the same items in both, wherever they are defined."""
        mine, theirs = ({(gap.kind, gap.subject) for gap in x.omitted} for x in (self, other))
        return mine == theirs

    def is_category_partial(self, category: str) -> bool:
        """Return whether the subtotal of a category is known to lack something."""
        kind = _GAP_KINDS_BY_CATEGORY.get(category)
        return any(gap.kind is kind for gap in self.omitted) or any(
            line.category == category for line in self.unpriced
        )

    def fits_budget(self, budget_usd: float) -> bool:
        """Return whether the cost is known to be within a monthly budget."""
        return not self.is_lower_bound and self.total <= budget_usd

    @property
    def estimated(self) -> tuple[Line, ...]:
        """The lines that use an estimate in place of a missing price."""
        return tuple(
            x for x in self.lines if x.provenance and x.provenance.kind is ProvenanceKind.ESTIMATED
        )

    @property
    def estimated_total(self) -> Decimal:
        """The part of `total` that comes from estimated lines."""
        return _sum_priced_lines(self.estimated)

    @property
    def commitments(self) -> tuple[Purchase, ...]:
        """The kinds of Savings Plan and Reserved Instance that `total` assumes."""
        return tuple(dict.fromkeys(x.commitment for x in self.lines if x.commitment and x.amount))

    @property
    def total_without_commitment(self) -> Decimal:
        """The total if committed instances ran On-Demand instead."""
        amounts = (x.on_demand_amount if x.commitment else x.amount for x in self.lines)
        return sum(filter(None, amounts), _NOTHING)

    @property
    def spot_range(self) -> CostRange | None:
        """The total at low and at high Spot prices; None if no line has a Spot range."""
        ranges = [line.spot_range for line in self.lines if line.spot_range]
        if not ranges:
            return None
        rest = _sum_priced_lines(line for line in self.lines if not line.spot_range)
        return CostRange(sum((x.low for x in ranges), rest), sum((x.high for x in ranges), rest))

    @property
    def oldest_price_date(self) -> str:
        """The date of the oldest price used, as an ISO date, month or year; empty if none is dated.

        Unverified prices have no date and are ignored.
        """
        dates = (line.unit_price.provenance.as_of for line in self.lines if line.unit_price)
        return min(filter(None, dates), default="")

    def by_category(self) -> dict[Category, Decimal]:
        """Return the subtotal of each category that has lines, in `Category` order."""
        sums: dict[Category, Decimal] = {}
        for line in self.lines:
            sums[line.category] = sums.get(line.category, _NOTHING) + (line.amount or 0)
        return {category: sums[category] for category in Category if category in sums}

    def facts(self) -> dict[str, Any]:
        """Return the cost facts that rules read.

        A specific subtotal (NAT, endpoints, logs and so on) is ``None`` if any of its lines is
        unpriced. The broad totals (``monthly_usd``, ``control_plane_usd``, ``nodes_usd``) are
        ``None`` only if a provisioned resource is unpriced. Unpriced usage, such as requests and
        log storage in many Regions, makes them a lower bound and is counted in ``unpriced_lines``.
        A total is also ``None`` if it lacks one of the ``omitted`` items.
        """
        lines, omits_nodes = self.lines, any(gap.kind is GapKind.NODES for gap in self.omitted)
        return {
            "monthly_usd": None if self.omitted else _sum_ignoring_unpriced_usage(lines),
            "priced_usd": self.total,
            "complete_usd": None if self.omitted else _sum_if_fully_priced(lines),
            "without_commitment_usd": self.total_without_commitment,
            "control_plane_usd": _sum_ignoring_unpriced_usage(
                x for x in lines if x.category in _PLANE and not _is_assumed_usage(x)
            ),
            "eks_fee_usd": self.eks_fee_usd,
            "commitment_saves_usd": self.commitment_saves_usd,
            "nodes_usd": None
            if omits_nodes
            else _sum_ignoring_unpriced_usage(x for x in lines if x.category is Category.NODES),
            "nat_usd": _sum_if_fully_priced(
                x for x in lines if x.charge in (Charge.NAT_HOURS, Charge.NAT_DATA)
            ),
            "cross_zone_usd": _sum_if_fully_priced(
                x for x in lines if x.charge is Charge.CROSS_ZONE_DATA
            ),
            "endpoints_usd": _sum_if_fully_priced(
                x for x in lines if x.category is Category.ENDPOINTS
            ),
            "load_balancers_usd": _sum_if_fully_priced(
                x for x in lines if x.charge in _BALANCERS and x.role is ResourceRole.INGRESS
            ),
            "public_ipv4_usd": _sum_if_fully_priced(
                x for x in lines if x.charge is Charge.PUBLIC_IPV4_HOURS
            ),
            "logs_usd": _sum_if_fully_priced(
                x for x in lines if x.charge in _LOGS and x.role is ResourceRole.OBSERVABILITY
            ),
            "unpriced_lines": len(self.unpriced),
        }


def bill(
    resources: Resources,
    prices: RegionPriceBook,
    catalog: Catalog,
    today: date,
    kubernetes_version: str | None = None,
) -> Bill:
    """Estimate the cost of a plan. A missing price gives an unpriced line, never an error.

    ``today`` selects standard or extended EKS support. For a self-managed control plane, pass
    ``kubernetes_version`` to also get the equivalent EKS fee.
    """
    rate = get_region_rates(prices, catalog)
    pricing = {prices.name: PricingContext(rate, catalog, today)}
    lines: list[Line] = []
    version, support = kubernetes_version, SupportType.EXTENDED
    for resource in (*resources, *resources.elsewhere):
        lines += _price_resource(
            resource, _get_region_pricing(resource.region or prices.name, pricing)
        )
        if isinstance(resource.size, ClusterSize):
            version, support = resource.size.version, resource.size.support
    due = compute_fee_from_rates(version, today, catalog, rate, support) if version else None
    instead = due.monthly_usd(rate.hours) if due else None
    return Bill(
        prices.name,
        tuple(lines),
        rate.hours,
        instead,
        estimate_one_year_commitment_savings(resources, rate),
    )


def _get_region_pricing(region: str, known: dict[str, PricingContext]) -> PricingContext:
    """Return a Region's pricing context. Free allowances apply once, primary Region first."""
    home, found = next(iter(known.values())), known.get(region)
    if found is None:
        book = home.catalog.book(region)
        found = known[region] = replace(home, rates=get_region_rates(book, home.catalog), used={})
    if found is not home:
        for charge in CHARGES_WITH_FREE_TIER & home.used.keys():
            gone = min(home.used[charge], home.rates.bounds[charge][0])
            found.used[charge] = max(gone, found.used.get(charge, _NOTHING))
    return found


def _price_resource(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the fixed and usage cost lines of a resource."""
    priced_by = PRICERS_BY_KIND.get(resource.kind)
    if priced_by is not None and resource.quantity:
        yield from priced_by(resource, pricing)
    for usage in resource.usage:
        yield from price_usage(resource, usage, pricing)


def _is_assumed_usage(line: Line) -> bool:
    return line.is_assumed and line.charge in USAGE_CHARGES


def _sum_priced_lines(lines: Iterable[Line]) -> Decimal:
    return sum((line.amount for line in lines if line.amount is not None), _NOTHING)


def _sum_ignoring_unpriced_usage(lines: Iterable[Line]) -> Decimal | None:
    """Sum the lines, ignoring unpriced usage. Return None if a fixed charge is unpriced."""
    return _sum_if_fully_priced(
        x for x in lines if x.amount is not None or x.charge not in USAGE_CHARGES
    )


def _sum_if_fully_priced(lines: Iterable[Line]) -> Decimal | None:
    total = _NOTHING
    for line in lines:
        if line.amount is None:
            return None
        total += line.amount
    return total
