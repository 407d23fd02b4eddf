"""Decides whether requests reach the pods during a failure, and whether pods can call out."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from advisor.model.imported.unseen_resources import is_load_balancer_unseen
from advisor.model.vocabulary import LoadBalancerKind, ServiceDns, TargetType, WafMode
from advisor.plan.provisioning import nat_zones
from advisor.scenarios.cluster import SHARED_NAT, RunningCluster
from advisor.scenarios.failure import (
    ALB,
    NLB,
    REGION,
    REGION_NETWORK,
    ROUTE_53,
    VPC_DNS,
    Failure,
    GroupLoss,
)
from advisor.scenarios.outcomes import (
    EGRESS,
    INGRESS,
    Impact,
    Outcome,
    ServiceHealth,
    report_unknown,
)
from advisor.text import pluralize

_DNS_TTL_SECONDS: Final = 60
"""The TTL of a load balancer's DNS record (Elastic Load Balancing User Guide)."""


def check_ingress(
    cluster: RunningCluster, failure: Failure, losses: Sequence[GroupLoss]
) -> ServiceHealth:
    """Return the health of the path from clients to the pods."""
    names = failure.names
    if failure.degraded_zones and (
        share := _compute_request_share(cluster, failure.degraded_zones)
    ):
        cause = f"{share:.0%} of requests reach the faulty AZ"
        if share < 1:  # or no AZ is left to shift to
            cause = f"without a zonal shift, {cause}"
        return ServiceHealth(INGRESS, Impact(Outcome.DEGRADED, cause, served=1 - share))
    if REGION_NETWORK in names:
        return ServiceHealth(INGRESS, Impact(Outcome.DEGRADED, "some requests fail in every AZ"))
    failed_nodes = failure.list_qualifiers("balancer-node:")
    depends_on_kind = failed_nodes or not names.isdisjoint((ALB, NLB, ROUTE_53))
    field = cluster.find_unknown("load_balancing.kind") if depends_on_kind else ""
    if field and REGION not in names:
        return ServiceHealth(INGRESS, report_unknown(field))
    zones = cluster.load_balancer_zones
    if not zones:
        return ServiceHealth(INGRESS, Impact(Outcome.UNAFFECTED, "the design has no load balancer"))
    is_unseen = is_load_balancer_unseen(cluster.design)
    subject = "the assumed load balancer" if is_unseen else "the load balancer"
    healthy = [zone for zone in zones if zone not in failure.zones and zone not in failed_nodes]
    if not healthy or "balancer" in names:
        cause = f"{subject} {'has only one AZ' if len(zones) == 1 else 'is down'}"
        detail = f"{subject} is down, so clients cannot reach any pods"
        return ServiceHealth(INGRESS, Impact(Outcome.DOWN, cause), detail)
    if impact := _check_load_balancer_services(cluster, failure):
        return ServiceHealth(INGRESS, impact)
    cause = f"{subject} is healthy in {len(healthy)} of {len(zones)} {pluralize('AZ', len(zones))}"
    seconds = cluster.timings.load_balancer_switch_seconds
    if failed_nodes.intersection(zones):
        impact = _check_stranded_targets(cluster, failed_nodes)
        seconds += _DNS_TTL_SECONDS
        return ServiceHealth(INGRESS, impact or Impact(Outcome.UNAFFECTED, cause, seconds))
    serving = [losses[index] for index in cluster.workers.general]
    lost = sum(loss.lost for loss in serving)
    if not lost:
        return ServiceHealth(INGRESS, Impact(Outcome.UNAFFECTED, cause))
    share = lost / (lost + sum(loss.healthy for loss in serving))
    detail = (
        f"{cause}; {share:.0%} of requests fail for {seconds:.0f} s until health checks detect "
        f"the failure"
    )
    return ServiceHealth(INGRESS, Impact(Outcome.UNAFFECTED, cause, seconds), detail)


def _check_load_balancer_services(cluster: RunningCluster, failure: Failure) -> Impact | None:
    balancing = cluster.design.load_balancing
    if ROUTE_53 in failure.names and balancing.dns == ServiceDns.EXTERNAL_DNS:
        return Impact(Outcome.DOWN, "clients cannot resolve the names in Route 53")
    if NLB in failure.names and balancing.kind == LoadBalancerKind.NLB:
        return Impact(Outcome.DEGRADED, "the NLB drops connections")
    if ALB in failure.names and balancing.kind == LoadBalancerKind.ALB:
        if balancing.waf != WafMode.NONE:
            return Impact(Outcome.DEGRADED, "the ALB fails requests, because it uses AWS WAF")
        return Impact(Outcome.UNKNOWN, "the ALB fails if it uses AWS WAF or sticky sessions")
    if ROUTE_53 in failure.names:
        cause = "it is not known whether Route 53 serves the names"
        return Impact(Outcome.UNKNOWN, cause, missing_field="load_balancing.dns")
    return None


def _check_stranded_targets(cluster: RunningCluster, zones: Collection[str]) -> Impact | None:
    """Without cross-zone load balancing, the pods behind a failed NLB node get no requests."""
    balancing, workers = cluster.design.load_balancing, cluster.workers
    # With instance targets, kube-proxy forwards to the pods in every AZ.
    direct = balancing.kind == LoadBalancerKind.NLB and balancing.target_type == TargetType.IP
    if balancing.cross_zone or not direct:
        return None
    if workers.unknown_capacity:
        return report_unknown(workers.unknown_capacity)
    counts = [
        sum(count for zone, count in group.nodes.items() if zone not in zones)
        for group in workers.groups
    ]
    served = workers.compute_served_share(counts, zone_lost=True)
    if served >= 1:
        return None
    return Impact(Outcome.DEGRADED, "the NLB cannot reach the pods in that AZ", served=served)


def check_egress(cluster: RunningCluster, failure: Failure) -> ServiceHealth:
    """Return the health of the calls that pods make to the internet."""
    living = [zone for zone in cluster.worker_zones if zone not in failure.zones]
    if failure.zones and not living:
        return ServiceHealth(EGRESS, Impact(Outcome.DOWN, "no healthy AZ remains"))
    at_risk = failure.zones or failure.list_qualifiers("nat:")
    if at_risk and (field := cluster.unknown_egress):
        return ServiceHealth(EGRESS, report_unknown(field))
    cut_off = cluster.list_cut_off_zones(failure.names, failure.zones) if at_risk else []
    no_dns = VPC_DNS in failure.names
    if not cut_off and not no_dns:
        cause = "outbound traffic works from every healthy AZ"
        return ServiceHealth(EGRESS, Impact(Outcome.UNAFFECTED, cause))
    calls_out = cluster.design.workload.outbound_gb_month > 0
    if not calls_out and not (no_dns and any(app.calls_aws for app in cluster.applications)):
        return ServiceHealth(EGRESS, Impact(Outcome.UNAFFECTED, "the pods make no outbound calls"))
    if len(cut_off) == len(living):
        detail = "outbound traffic stops in every AZ"
        if failure.zones and cluster.nat_routes[cut_off[0]].name == SHARED_NAT:
            detail = "outbound traffic stops if the shared NAT gateway is in a failed AZ"
        return ServiceHealth(EGRESS, Impact(Outcome.DOWN, _name_lost_gateways(cluster)), detail)
    if no_dns:
        cause = "pods cannot resolve names outside the cluster"
        return ServiceHealth(EGRESS, Impact(Outcome.DEGRADED, cause))
    cause = f"pods in {len(cut_off)} of {len(living)} AZs lose egress"
    detail = f"{cause} but pass health checks, so they keep getting requests"
    served = 1 - len(cut_off) / len(living)
    return ServiceHealth(EGRESS, Impact(Outcome.DEGRADED, cause, served=served), detail)


def _name_lost_gateways(cluster: RunningCluster) -> str:
    """The VPC can have further gateways, in AZs without nodes."""
    if len(set(cluster.nat_routes.values())) > 1:
        return "every NAT gateway of the nodes is lost"
    if len(nat_zones(cluster.design)) <= 1:
        return "the only NAT gateway is lost"
    if len(set(cluster.worker_zones)) == 1:
        return "all nodes are in one AZ and use only its NAT gateway"
    return "the NAT gateway that all nodes use is lost"


def _compute_request_share(cluster: RunningCluster, zones: Collection[str]) -> float:
    """Return the share of the worker AZs that ``zones`` are, which is their share of requests."""
    affected = sum(zone in zones for zone in cluster.worker_zones)
    return affected / len(cluster.worker_zones) if affected else 0.0
