"""Makes the nodes and pods fit the VPC: by dividing it differently, and then with pod subnets.

IPv6 is not chosen for a shortage, since it changes how applications work. Cilium in ENI mode has no
pod subnets, so the derivation falls back to its overlay.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.conditions import has_private_nodes
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.values.cidrs import SHARED_BLOCK, find_free_cidr, get_prefix_length
from advisor.model.vocabulary import (
    NatMode,
    OperatingSystem,
    SubnetLayout,
    Tool,
)
from advisor.plan.addresses.address_plan import AddressPlan, plan_addresses
from advisor.plan.addresses.demand import Consumer, count_fixed_addresses
from advisor.plan.addresses.table import describe_shortage
from advisor.plan.layout import LARGEST_VPC, SMALLEST_LOAD_BALANCER_SUBNET, zones_in_use
from advisor.plan.network.pod_subnets import list_pod_subnets, list_vpc_cidrs, supports_pod_subnets
from advisor.plan.provisioning import vpc_exists
from advisor.recommend.stages.choice import Choice, apply_choices
from advisor.recommend.stages.cidrs import list_connected_cidrs

LAYOUT: Final = "network.subnet_layout"
POD_VPC_CIDR: Final = "network.pod_vpc_cidr"
CUSTOM_NETWORKING: Final = "network.custom_networking"
_SECONDARY_CIDRS: Final = "network.additional_vpc_cidrs"
_POD_SUBNETS: Final = "network.pod_subnets"

IPV6_ALTERNATIVE: Final = (
    "The alternative is IPv6, which needs a dual-stack VPC, Nitro instances and applications that "
    "listen on IPv6, and cannot be undone."
)
_POD_CIDR_LENGTHS: Final = range(LARGEST_VPC, 23)
_LEAST_GAIN: Final = 1.1
"""Pod subnets that are no larger than the node subnets are not worth their setup."""
_USES_POD_SUBNETS: Final = Choice(True, "Custom networking places the pods in the pod subnets.")


def complete_pod_subnets(design: Design, given: Collection[str]) -> dict[str, Choice]:
    """Add custom networking to given pod subnets, or pod subnets to given custom networking."""
    if not _can_export_pod_subnets(design):
        return {}
    if list_pod_subnets(design):
        is_settled = CUSTOM_NETWORKING in given or uses_auto_mode(design)
        return {} if is_settled else {CUSTOM_NETWORKING: _USES_POD_SUBNETS}
    if design.network.custom_networking and CUSTOM_NETWORKING in given:
        return _add_pod_subnets(design, given, "Custom networking needs subnets for the pods.")
    return {}


def choose_subnets(design: Design, given: Collection[str], catalog: Catalog) -> dict[str, Choice]:
    """Return the changes, by field, that give the sized nodes and pods enough addresses."""
    plan = plan_addresses(design, catalog)
    if plan is not None and plan.has_reserve and _holds_load_balancers(plan):
        return {}
    choices = _choose_layout(design, given, catalog)
    design = apply_choices(design, choices)
    plan = plan_addresses(design, catalog)
    if plan is None or plan.has_reserve or list_pod_subnets(design):
        return choices
    pod_choices = _add_pod_subnets(design, given, _explain_shortage(plan))
    best: dict[str, Choice] = {}
    for option in _iter_pod_subnet_sizes(design, given, pod_choices):
        larger = plan_addresses(apply_choices(design, option), catalog)
        if larger is not None and larger.headroom > plan.headroom * _LEAST_GAIN:
            best, plan = option, larger
        if plan.has_reserve:
            break
    return choices | best


def _iter_pod_subnet_sizes(
    design: Design, given: Collection[str], one_cidr: dict[str, Choice]
) -> Iterator[dict[str, Choice]]:
    """Yield one secondary CIDR for all AZs and then, in a new VPC, a whole one for each AZ."""
    if not one_cidr:
        return
    yield one_cidr
    if vpc_exists(design) or _SECONDARY_CIDRS in given or _POD_SUBNETS in given:
        return
    zones, first = zones_in_use(design), one_cidr[POD_VPC_CIDR]
    taken, cidrs = [*list_connected_cidrs(design), *list_vpc_cidrs(design)], [first.value]
    for _ in zones[1:]:
        cidr = find_free_cidr((SHARED_BLOCK,), (LARGEST_VPC,), (*taken, *cidrs))
        if cidr is None:
            return
        cidrs.append(cidr)
    reason = "One /16 is too small for the pods, so each AZ gets its own."
    subnets = [{"zone": zone, "cidr": cidr} for zone, cidr in zip(zones, cidrs, strict=True)]
    yield one_cidr | {
        _SECONDARY_CIDRS: Choice([*design.network.additional_vpc_cidrs, *cidrs[1:]], reason),
        _POD_SUBNETS: Choice(subnets, reason),
    }


def explain_custom_networking(design: Design) -> Choice:
    """Return the choice to leave custom networking as it is."""
    if design.network.custom_networking:
        return _USES_POD_SUBNETS
    return Choice(False, "Pods share the node subnets, which is simpler and fits more on a node.")


def summarize_addresses(design: Design, catalog: Catalog) -> list[str]:
    """Say that a proposal adds a CIDR to the VPC, and what it still lacks."""
    sentences = []
    if design.network.pod_vpc_cidr:
        listed = [subnet.cidr for subnet in design.network.pod_subnets]
        cidr = ", ".join(listed) or design.network.pod_vpc_cidr
        sentences.append(
            f"The VPC has too few IP addresses for the pods, so the design adds {cidr} to it. "
            f"{IPV6_ALTERNATIVE}"
        )
    if shortage := describe_shortage(plan_addresses(design, catalog), design, catalog):
        sentences.append(shortage)
    return sentences


def _holds_load_balancers(plan: AddressPlan) -> bool:
    lengths = (get_prefix_length(subnet.cidr) for subnet in plan.subnets)
    return all(length <= SMALLEST_LOAD_BALANCER_SUBNET for length in lengths)


def _choose_layout(design: Design, given: Collection[str], catalog: Catalog) -> dict[str, Choice]:
    network = design.network
    if LAYOUT in given or network.subnets or network.subnet_layout is not SubnetLayout.EIGHTHS:
        return {}
    if _needs_public_subnets(design, catalog):
        return {
            LAYOUT: Choice(
                SubnetLayout.COMPACT.value, "Subnets of one eighth of the VPC would be too small."
            )
        }
    return {LAYOUT: Choice(SubnetLayout.PRIVATE.value, "Nothing needs a public subnet.")}


def _needs_public_subnets(design: Design, catalog: Catalog) -> bool:
    if design.network.nat.mode is not NatMode.EXTERNAL or design.security.bastion:
        return True
    if not (design.control_plane.managed and has_private_nodes(design)):
        return True
    if design.provisioner.tool is Tool.CAPA:  # it always creates NAT gateways
        return True
    demand = +count_fixed_addresses(design, catalog)
    return any(consumer is Consumer.PUBLIC for _, consumer in demand)


def _can_export_pod_subnets(design: Design) -> bool:
    has_windows = any(pool.os is OperatingSystem.WINDOWS for pool in design.nodes.pools)
    is_capa = design.provisioner.tool is Tool.CAPA
    return supports_pod_subnets(design) and not (has_windows or is_capa)


def _add_pod_subnets(design: Design, given: Collection[str], reason: str) -> dict[str, Choice]:
    is_declined = CUSTOM_NETWORKING in given and not design.network.custom_networking
    if is_declined or POD_VPC_CIDR in given or not _can_export_pod_subnets(design):
        return {}
    taken = [*list_connected_cidrs(design), *list_vpc_cidrs(design)]
    taken += [subnet.cidr for subnet in design.network.subnets]
    cidr = find_free_cidr((SHARED_BLOCK,), _POD_CIDR_LENGTHS, taken)
    if cidr is None:
        return {}
    choices = {POD_VPC_CIDR: Choice(cidr, reason)}
    if not uses_auto_mode(design):
        choices[CUSTOM_NETWORKING] = _USES_POD_SUBNETS
    return choices


def _explain_shortage(plan: AddressPlan) -> str:
    zone = plan.tightest
    assert zone is not None  # a cluster without nodes has its reserve
    return (
        f"With headroom, nodes and pods would need {plan.count_recommended(zone):,} addresses in "
        f"{zone.zone}, which has {zone.free:,}. Pods in a secondary CIDR need none of those "
        f"addresses. {IPV6_ALTERNATIVE}"
    )
