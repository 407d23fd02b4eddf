"""Chooses the subnets of the nodes, their egress and the CNI."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.decisions.conditions import lacks_public_subnets, uses_kops
from advisor.model.design import Design, is_imported
from advisor.model.queries.existing_egress import list_fixed_subnets
from advisor.model.queries.node_zones import count_node_zones, count_zones
from advisor.model.vocabulary import (
    Cni,
    IpFamily,
    LoadBalancerKind,
    NatMode,
    NetworkAccess,
    ScenarioId,
    SubnetRole,
)
from advisor.plan.provisioning import vpc_exists
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.stages.choice import (
    Choice,
    is_production,
    keep,
    must_survive,
    must_survive_zone,
    prefer,
)
from advisor.recommend.stages.ingress import prefers_alb

DECIDED_BY_SUBNETS: Final = ("node-subnets", "nat")
"""The questions that existing subnets answer, since no export changes their routes."""
_OWN_EGRESS: Final = {
    NatMode.NONE: "Nodes reach AWS through VPC endpoints, so the cluster stays private.",
    NatMode.EXTERNAL: "The nodes use the egress route that you already have.",
}


def choose_node_subnets(design: Design) -> Iterator[Choice]:
    """Choose private subnets. Only a development budget gives them up."""
    roles = {subnet.role for subnet in design.network.subnets}
    if vpc_exists(design) and not is_imported(design) and roles == {SubnetRole.PUBLIC}:
        yield Choice("public", "All of your subnets are public.")
    else:
        reason = "Nodes are not reachable from the internet."
        yield prefer("private", "private-nodes", reason, "public")


def choose_api_scheme(design: Design) -> Iterator[Choice]:
    """Make a self-managed API internal if no subnet is public. Otherwise the user decides."""
    if lacks_public_subnets(design):
        yield Choice("internal", "An internet-facing API needs public subnets. You listed none.")


def choose_ip_family(design: Design) -> Iterator[Choice]:
    """Leave the IP family, because only the user knows whether the applications support IPv6."""
    if design.network.ip_family is IpFamily.IPV6:
        yield keep("ipv6", "Pods take no IPv4 addresses.", rival="ipv4")
    else:
        yield keep("ipv4", "All applications and networks support IPv4.", rival="ipv6")


def choose_nat(design: Design) -> Iterator[Choice]:
    """Choose a NAT gateway for each AZ if egress must outlast one, and otherwise a single one."""
    nat, per_zone, single = design.network.nat, NatMode.PER_ZONE.value, NatMode.SINGLE.value
    is_required = must_survive_zone(design) or must_survive(design, ScenarioId.NAT_GATEWAY)
    if design.goals.network_access is NetworkAccess.ISOLATED:
        yield Choice(NatMode.NONE.value, "You require a network without internet egress.")
    elif nat.mode in _OWN_EGRESS:
        yield keep(nat.mode.value, _OWN_EGRESS[nat.mode], rival=per_zone)
    elif list_fixed_subnets(design):
        yield keep(nat.mode.value, "Existing subnets keep their egress. Choose the one they have.")
    elif count_zones(design) == 1:
        mode = single if nat.mode is NatMode.SINGLE else per_zone
        reason = "In 1 AZ, there is only one gateway either way."
        yield Choice(mode, reason, Criterion.EQUIVALENT, rival=NatMode.NONE.value)
    elif count_node_zones(design) == 1:
        reason = "The nodes are in 1 AZ, so one gateway is enough."
        yield Choice(single, reason, Criterion.COST, rival=NatMode.NONE.value)
    elif is_required or is_production(design):
        need = "Egress must survive an AZ outage" if is_required else "This is a production cluster"
        reason = f"{need}. With this option, each AZ keeps its egress when another one fails."
        if nat.mode is NatMode.REGIONAL:
            yield prefer(nat.mode.value, "nat-in-each-zone", reason, rival=per_zone)
        yield prefer(per_zone, "nat-in-each-zone", reason, rival=single)
    elif uses_kops(design) and nat.gateway_id is None:
        reason = "kops creates a NAT gateway in each AZ. It can share only an existing one."
        yield Choice(per_zone, reason)
    else:
        reason = "Egress need not survive an AZ outage, so one gateway is enough."
        yield Choice(single, reason, Criterion.COST, rival=per_zone)


def choose_cni(design: Design) -> Iterator[Choice]:
    """Choose the default CNI of the platform, in the mode that its load balancer needs."""
    if design.control_plane.managed:
        reason = "The Amazon VPC CNI is the EKS default. AWS supports and updates it."
        yield prefer(Cni.AMAZON_VPC.value, "vpc-cni-on-eks", reason, rival=Cni.CILIUM.value)
        return
    if not uses_kops(design):
        reason = "Cilium enforces network policies. Pods use no VPC addresses."
        yield prefer(Cni.CILIUM.value, "cilium-by-default", reason, rival=Cni.CALICO.value)
        return
    reason = "Cilium is the kops default. In ENI mode, the ALB needs no node ports."
    eni = prefer(Cni.CILIUM_ENI.value, "cilium-by-default", reason, rival=Cni.CILIUM.value)
    if design.load_balancing.kind is LoadBalancerKind.ALB and prefers_alb(design):
        yield eni
    reason = "Cilium is the kops default for production. Pods use no VPC addresses."
    yield prefer(Cni.CILIUM.value, "cilium-by-default", reason, rival=Cni.CALICO.value)
    yield eni  # for an answer that needs IP targets
