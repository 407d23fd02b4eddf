"""Describe how the clusters in other Regions take over: the README, coverage and changes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.bundle import health_checks
from advisor.formats.bundle.failover_script import FAILOVER, REPLICAS_ANNOTATION
from advisor.formats.bundle.routing_script import ROUTE_HOST, format_routing_usage
from advisor.formats.coverage import (
    Verdict,
    approximated,
    expressed,
    not_expressible,
    partly_manual,
)
from advisor.formats.exporting.bundle_model.routing import Routing, plan_routing
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.folder import README
from advisor.formats.exporting.history import History
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.steps.lines import Detail, Heading
from advisor.formats.steps.scripts import APPLY_SCRIPT
from advisor.formats.steps.step import Consent, Notice, Prose
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import has_both_schemes, needs_layer_4_nlb
from advisor.model.queries.team_addons import installs_velero
from advisor.model.vocabulary import RegionMode, ServiceDns
from advisor.plan.regions.failover import (
    DataCopy,
    Failover,
    TrafficSwitch,
    copies_snapshots,
    plan_failover,
)
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.traffic.replication import backup_regions, list_additional_cluster_regions

_ROUTING_FIELD: Final = "regions.dns_routing"


def assess_additional_regions(design: Design) -> dict[str, Verdict]:
    """Return the verdicts of the ``regions`` fields, if other Regions run clusters."""
    failover = plan_failover(design)
    if failover is None:
        return {}
    verdicts = {
        "regions.additional": expressed(REGIONS_FOLDER),
        "regions.mode": approximated(
            REGIONS_FOLDER,
            "each Region gets a separate cluster; replicate your data and route the traffic as "
            "the README describes",
        ),
    }
    if design.regions.mode == RegionMode.WARM_STANDBY and design.regions.standby_percent:
        verdicts["regions.standby_percent"] = expressed(REGIONS_FOLDER)
    if failover.switch is not TrafficSwitch.MANUAL:
        verdicts[_ROUTING_FIELD] = partly_manual(
            ROUTE_HOST,
            f"annotate the routes of each host with {ROUTE_HOST}, in every Region; a host "
            "without the annotations does not fail over",
        )
    elif design.regions.dns_routing:
        verdicts[_ROUTING_FIELD] = not_expressible(
            f"change the DNS records manually in a failover, because {failover.obstacle}"
        )
    return verdicts


def add_routing_change(plan: ChangePlan, routing: Routing | None, history: History) -> ChangePlan:
    """Record how the traffic moves, and add a note to ``plan`` if an earlier export differed.

    A design that gains volumes would otherwise keep failing over to a standby without its data.
    """
    switch = routing.failover.switch.value if routing else ""
    if not history.track_once_set(_ROUTING_FIELD, switch):
        return plan
    if not _track_earlier_routing(switch, history):
        text = f"No host fails over until you run {ROUTE_HOST} for it. See {README}."
        return replace(plan, notes=[*plan.notes, Notice(Prose(text))])
    action = f"Run {ROUTE_HOST} for each host" if routing else "Remove the annotations"
    note = (
        "The routing between the Regions has changed, but routes keep their annotations and "
        f"health checks. {action}, and then delete the health check stacks that no record uses. "
        "To change between latency, failover and simple records, first delete the host's routes "
        "in the other Regions, and remove the old annotations in the primary."
    )
    return replace(plan, notes=[*plan.notes, Notice(Prose(note, Consent.PERSON), switch)])


def _track_earlier_routing(switch: str, history: History) -> bool:
    """Return whether any earlier export may have routed the traffic in another way."""
    is_first = history.is_known and not history.was_exported("setting", _ROUTING_FIELD)
    return history.track("setting", "kind of routing", switch, is_initial=is_first)


def describe_additional_regions(design: Design, *, has_apply_script: bool = False) -> Iterator[str]:
    """Yield the primary's instructions for the clusters in other Regions, if there are any."""
    failover = plan_failover(design)
    if failover is None:
        return
    size = "a cluster of the same size in each of these Regions"
    if is_standby_smaller(design):
        size = (
            f"a standby with {design.regions.standby_percent}% of the pods in each of these "
            "Regions. It can grow to the size of this cluster if that Region's quotas allow it"
        )
    yield Heading("Additional Regions")
    yield (
        f"The cost estimate includes {size}. The VPC CIDRs do not overlap, but the VPCs are not "
        "connected."
    )
    if has_apply_script:
        yield f"The last steps of {APPLY_SCRIPT} create them. First read each README:"
    else:
        yield "Follow each README:"
    regions = list_additional_cluster_regions(design)
    yield from (Detail(f"{REGIONS_FOLDER}{region}/{README}") for region in regions)
    if routing := plan_routing(design):
        yield from _describe_routing(routing)
    else:
        yield from _describe_manual_failover(design, failover)


def describe_routed_region(routing: Routing) -> Iterator[str]:
    """Yield the section of an additional Region's README."""
    yield Heading("Routing between Regions")
    yield (
        f"Deploy each application to the primary cluster in {routing.primary.placement.region} "
        f"first, and run {ROUTE_HOST} there. Then deploy it here, and run "
        f"{format_routing_usage(routing)} in this folder. The primary's {README} has the details."
    )
    if routing.turns_switch:
        yield from _describe_script(routing, f"./{FAILOVER}")


def _describe_routing(routing: Routing) -> Iterator[str]:
    failover = routing.failover
    yield Heading("Failover")
    yield _summarize_switch(failover)
    yield "No host fails over until you annotate its routes. For each host, in this order:"
    yield from map(Detail, _list_host_steps(routing))
    yield (
        "ExternalDNS replaces a simple record that it owns in one change, without downtime. Delete "
        "any other record of the host once the routes are annotated. Deleting a host's routes in "
        "one cluster sends all its traffic to the other."
    )
    if routing.checks_hosts:
        yield (
            "The script creates the host's health check as a CloudFormation stack, and annotates "
            "the routes only after it passes. Behind a shared load balancer, it adds a route that "
            f"serves PATH under a regional name, such as shop-{routing.region} for shop. Use a "
            "public path that returns 2xx only while the application works. A gRPC service needs "
            "an HTTP port for it. Do not block the Route 53 health checkers with AWS WAF or a "
            "security group. To remove a host, delete its routes and then its stack."
        )
    yield (
        f"{ROUTE_HOST} needs IAM permissions to deploy CloudFormation stacks"
        f"{' with CloudWatch alarms' if routing.creates_switch else ''}, and route53:List*, "
        "route53:ChangeTagsForResource and route53:*HealthCheck*."
    )
    if routing.creates_switch:
        yield from _describe_script(routing, f"{REGIONS_FOLDER}{failover.region}/{FAILOVER}")
    yield "These stay manual:"
    yield from map(Detail, list_manual_parts(routing))


def _summarize_switch(failover: Failover) -> str:
    if failover.switch is TrafficSwitch.LATENCY_RECORDS:
        return (
            "Latency records send each client to the nearest Region in which the host's health "
            "check passes."
        )
    if failover.switch is TrafficSwitch.HEALTH_CHECKS:
        return (
            f"Failover records send a host's traffic to {failover.region} while its health check "
            "fails, and back once it passes. The standby grows only as its pods do, so give them "
            "HorizontalPodAutoscalers with the same maximum as here."
        )
    return f"The traffic moves only when you run {FAILOVER}, because {failover.obstacle}."


def _list_host_steps(routing: Routing) -> Iterator[str]:
    yield f"Deploy the application here, and run {format_routing_usage(routing)}."
    for region in list_additional_cluster_regions(routing.primary):
        if other := plan_routing(routing.primary, region):
            yield (
                f"Deploy it in {region}, and run {format_routing_usage(other)} in "
                f"{REGIONS_FOLDER}{region}. If it is deployed there first, that cluster takes "
                "the host."
            )
    yield (
        "Commit what the script prints to each cluster's Kustomize overlay or Helm values. The "
        "annotations differ between the clusters."
    )


def _describe_script(routing: Routing, script: str) -> Iterator[str]:
    standby = routing.failover.region
    restores = copies_snapshots(routing.primary, standby)
    yield (
        "Prepare the standby before you need it, and test the failover. Keep a copy of the "
        f"exported folder outside {routing.primary.placement.region}."
    )
    yield Detail(
        f"Set the annotation {REPLICAS_ANNOTATION} to the primary's replica count on each "
        "Deployment and StatefulSet, or on its HorizontalPodAutoscaler if it has one. Keep your "
        "GitOps controller from resetting those replicas."
    )
    if restores:
        yield Detail(
            "Keep the workloads with volumes at zero replicas. Otherwise their claims get empty "
            "volumes, which the script does not replace."
        )
    restore = (
        "shows the age of each claim's newest recovery point, asks, restores the volumes"
        if restores
        else "asks"
    )
    permissions = "cloudwatch:DescribeAlarms and cloudwatch:PutMetricData"
    if restores:
        permissions = (
            "backup:ListRecoveryPointsByBackupVault, ec2:DescribeSnapshots, ec2:DescribeVolumes, "
            f"ec2:CreateVolume, ec2:CreateTags, use of the snapshots' KMS key, {permissions}"
        )
    yield (
        f"To fail over, run {script} with the standby's kubectl context. It {restore}, scales up, "
        "and then turns on a CloudWatch alarm that fails the health check of the primary's "
        f"records. It calls only {standby}, so it works without the primary Region and the "
        f"Route 53 API. It needs {permissions}."
    )


def list_manual_parts(routing: Routing) -> Iterator[str]:
    """Yield what neither Route 53 nor the scripts do."""
    design, failover = routing.primary, routing.failover
    yield "Replicating and promoting databases outside the cluster."
    if failover.data is DataCopy.MISSING:
        yield f"Copying and restoring {failover.uncopied}. {failover.region} has no copy."
    if failover.data is DataCopy.OWN_VOLUMES:
        yield "Replicating the data on volumes. Each cluster writes to its own."
    if failover.switch is TrafficSwitch.SCRIPT:
        yield (
            "Failing back. Copy the new data to the primary, and then run this each minute for "
            f"three minutes: aws cloudwatch put-metric-data --region {failover.region} --namespace "
            f"{health_checks.SWITCH_NAMESPACE} --metric-name "
            f"{health_checks.get_switch_name(design)} --value 0. Then scale the standby down, and "
            "delete any restored claims with their PersistentVolumes and EBS volumes."
        )
        yield from _describe_velero_restore(design, failover.region)
    else:
        if needs_layer_4_nlb(design):
            yield "Moving TCP and UDP traffic, which has no HTTP host to check."
        if has_both_schemes(design):
            yield "Moving the hosts of the internal load balancer, which Route 53 cannot check."
    regions = list_additional_cluster_regions(design)
    if others := [region for region in regions if plan_routing(design, region) is None]:
        yield f"Failing over to {' or '.join(others)}. A failover record has one secondary."


def _describe_manual_failover(design: Design, failover: Failover) -> Iterator[str]:
    yield f"Failover is manual, because {failover.obstacle}."
    if design.regions.mode == RegionMode.KUBEFED:
        yield "For exported routing, choose the Region mode warm-standby or independent."
    elif needed := list(_list_missing_settings(design)):
        yield f"To export health checks and Route 53 routing, set {' and '.join(needed)}."
    if design.regions.mode == RegionMode.WARM_STANDBY:
        yield "Deploy your applications to the standby as well. To fail over:"
        yield from map(Detail, _list_manual_failover_steps(design, failover.region))
    else:
        yield (
            "Deploy your applications to every cluster. Create Route 53 latency records with "
            "health checks that point to each cluster's load balancer."
        )


def _list_missing_settings(design: Design) -> Iterator[str]:
    if design.load_balancing.dns != ServiceDns.EXTERNAL_DNS:
        yield "load_balancing.dns to external-dns"
    if not design.regions.dns_routing:
        yield f"{_ROUTING_FIELD} to true"


def _describe_velero_restore(design: Design, standby: str) -> Iterator[str]:
    if standby in backup_regions(design) and installs_velero(design):
        yield (
            f"For objects that are not in Git, add the primary's Velero bucket in {standby} "
            f"to the standby as a read-only backup location, and run velero restore create."
        )


def _list_manual_failover_steps(design: Design, standby: str) -> Iterator[str]:
    copied = standby in backup_regions(design)
    yield "Stop all writes in the primary cluster, if you can still reach it."
    yield f"Run {REGIONS_FOLDER}{standby}/smoke.sh with the standby's kubectl context."
    if copies_snapshots(design, standby):
        yield (
            f"Restore the EBS volumes from the AWS Backup vault in {standby}, and create a "
            f"PersistentVolume for each."
        )
    yield from _describe_velero_restore(design, standby)
    if not copied:
        yield (
            f"Restore your data. No backups are copied to {standby}; add it to "
            f"regions.backup_regions to change that."
        )
    yield "Promote your database replicas and scale up the applications."
    if design.load_balancing.dns == ServiceDns.EXTERNAL_DNS:
        yield "Stop ExternalDNS in the primary cluster, or it will restore the old DNS records."
    yield "Point the DNS records of your applications to the standby's load balancer."
