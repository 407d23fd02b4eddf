"""Decides whether the Kubernetes API works during a failure."""

from __future__ import annotations

from typing import Final

from advisor.model.vocabulary import ApiDns, LoadBalancerKind, UserAuthentication
from advisor.plan.provisioning import get_api_load_balancer_kind, takes_etcd_backups
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import NLB, REGION, REGION_NETWORK, SPOT, STS, VPC_DNS, Failure
from advisor.scenarios.outcomes import API, Impact, Outcome, ServiceHealth, report_unknown
from advisor.text import pluralize

_LAYOUT_FIELDS: Final = ("control_plane.count", "control_plane.zones", "etcd.members")
_STOPS: Final = "so deployments and scaling stop"


def check_api(cluster: RunningCluster, failure: Failure) -> ServiceHealth:
    """Return the health of the Kubernetes API."""
    health = _check_members(cluster, failure)
    if health.impact.outcome is not Outcome.DOWN and (cause := _find_errors(cluster, failure)):
        return ServiceHealth(API, Impact(Outcome.DEGRADED, cause))
    return health


def _check_members(cluster: RunningCluster, failure: Failure) -> ServiceHealth:
    plane, names, zones = cluster.control_plane, failure.names, failure.zones
    everything = REGION in names or (SPOT in names and cluster.has_spot_control_plane)
    servers = [s for s in plane.api_servers if s.zone not in zones and s.name not in names]
    members = sum(
        member.zone not in zones and member.host not in names and member.volume not in names
        for member in plane.members
    )
    if everything:
        servers, members = [], members if plane.etcd_hosts and REGION not in names else 0
    total = len(plane.members)
    lost_any = members < total or len(servers) < len(plane.api_servers)
    if lost_any and REGION not in names:
        fields = _LAYOUT_FIELDS if plane.api_servers else ()
        if field := cluster.find_unknown("control_plane.managed", *fields):
            return ServiceHealth(API, report_unknown(field))
    if members < plane.quorum:
        cause = "the only etcd member is lost" if total == 1 else "etcd loses quorum"
        detail = f"etcd lost quorum ({members} of {total} healthy, {plane.quorum} needed), {_STOPS}"
        recovery = _describe_recovery(cluster, failure)
        return ServiceHealth(API, Impact(Outcome.DOWN, cause), f"{detail}; {recovery}")
    if cause := _find_unreachable_cause(cluster, failure, len(servers)):
        detail = f"etcd has quorum, but {cause}, {_STOPS}"
        return ServiceHealth(API, Impact(Outcome.DOWN, cause), detail)
    if not lost_any and not failure.list_qualifiers("balancer-node:"):
        if cluster.design.control_plane.managed:  # its etcd is not the user's concern
            return ServiceHealth(API, Impact(Outcome.UNAFFECTED, "the control plane keeps running"))
        healthy = f"all {total} etcd members are" if total > 1 else "the only etcd member is"
        return ServiceHealth(API, Impact(Outcome.UNAFFECTED, f"{healthy} healthy"))
    return _describe_failover(cluster, members, len(servers))


def _find_unreachable_cause(cluster: RunningCluster, failure: Failure, servers: int) -> str:
    plane = cluster.control_plane
    if plane.api_servers and not servers:
        only = len(plane.api_servers) == 1
        return "the only API server is lost" if only else "every API server is lost"
    entries = {server.zone for server in plane.api_servers} - failure.zones
    no_entry = plane.has_load_balancer and entries <= failure.list_qualifiers("balancer-node:")
    if no_entry or "api-balancer" in failure.names:
        return "the API load balancer is down"
    return "the API is unreachable" if "api" in failure.names else ""


def _describe_failover(cluster: RunningCluster, members: int, servers: int) -> ServiceHealth:
    plane = cluster.control_plane
    total, spare = len(plane.members), members - plane.quorum
    cause = f"{members} of {total} etcd members keep quorum"
    detail = f"{members} of {total} etcd members are healthy; " + (
        f"quorum tolerates {spare} more {pluralize('failure', spare)}"
        if spare
        else "one more failure breaks quorum"
    )
    if not plane.api_servers:
        cause = "AWS fails over the control plane"
        detail += "; AWS replaces failed members"
    elif members == total:
        cause = f"{servers} of {len(plane.api_servers)} API servers remain"
        detail = f"{cause}, and no etcd member is lost"
    seconds = cluster.timings.load_balancer_switch_seconds
    return ServiceHealth(API, Impact(Outcome.UNAFFECTED, cause, seconds), detail)


def _describe_recovery(cluster: RunningCluster, failure: Failure) -> str:
    design, members = cluster.design, cluster.control_plane.members
    if design.control_plane.managed:
        return "wait for AWS to restore the API, or create a new cluster"
    if not failure.zones and not any(member.volume in failure.names for member in members):
        return f"a replacement node takes about {cluster.timings.instance_mttr_minutes:g} min"
    backup = design.etcd.backup
    if not takes_etcd_backups(design):
        return "there is no backup to restore"
    if failure.zones.issuperset(design.placement.zones):
        copies = design.regions.backup_regions
        where = f"from the backups in {', '.join(copies)}" if copies else "after AWS recovers"
        return f"rebuild the cluster {where}"
    return (
        f"a manual restore in a healthy AZ takes 15 to 60 min and loses up to "
        f"{backup.interval_minutes} min of changes"
    )


def _find_errors(cluster: RunningCluster, failure: Failure) -> str:
    """Return why some API requests fail although the control plane runs, or ""."""
    design, plane, names = cluster.design, cluster.control_plane, failure.names
    managed = not plane.api_servers
    if REGION_NETWORK in names:
        return "some API requests fail"
    if STS in names and (managed or design.identity.authentication == UserAuthentication.IAM):
        return "new sessions cannot authenticate with IAM"
    if VPC_DNS in names and (managed or design.control_plane.dns != ApiDns.NONE):
        return "nodes cannot resolve the API endpoint"
    if NLB in names and not managed and get_api_load_balancer_kind(design) == LoadBalancerKind.NLB:
        return "the API's NLB drops connections"
    if any(server.zone in failure.degraded_zones for server in plane.api_servers):
        return "an API server in that AZ still gets requests"
    return ""
