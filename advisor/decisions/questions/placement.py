"""Questions about the region, Availability Zones and multi-region strategy."""

from __future__ import annotations

from typing import Final

from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.region_changes import (
    build_region_change_patch,
    build_zone_change_patch,
    make_region_mode_patcher,
)
from advisor.decisions.questions import keywords
from advisor.decisions.questions.zone_loss_capacity import ZONE_LOSS_CAPACITY
from advisor.model.design import Design
from advisor.model.vocabulary import RegionMode

_STEP: Final = Step.WHERE
_RECOVERY_SOURCE: Final = "AWS disaster recovery whitepaper; Route 53 developer guide, DNS failover"


def _can_route_between_regions(design: Design) -> bool:
    return design.regions.mode in (RegionMode.WARM_STANDBY, RegionMode.INDEPENDENT)


def _routes_between_regions(design: Design) -> bool:
    return _can_route_between_regions(design) and bool(design.regions.dns_routing)


def _has_multi_region_clusters(design: Design) -> bool:
    return design.regions.mode not in (RegionMode.SINGLE, RegionMode.BACKUP_COPY)


DECISIONS: Final = (
    Decision(
        id="region",
        path="placement.region",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.DATA_LOCATION,
        essential=True,
        title="AWS Region",
        why=(
            "Prices differ between regions, and not every instance type is offered in each. A "
            "cluster cannot move to another region."
        ),
        input=Input.CHOICE,
        options_from="regions",
        also=build_region_change_patch,
        one_way="To move to another Region, you must create a new VPC and a new cluster.",
        source="EKS user guide clusters/create-cluster; AWS price list",
    ),
    ZONE_LOSS_CAPACITY,
    Decision(
        id="zones",
        path="placement.zones",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.HIGH_AVAILABILITY,
        essential=True,
        title="Availability Zones",
        why=(
            "etcd needs three AZs to keep quorum through an AZ outage. More AZs also reduce the "
            "spare capacity needed to survive one: 100% with two AZs, 50% with three. Traffic "
            "between AZs costs {cross_az_gb}/GB in each direction."
        ),
        input=Input.MANY,
        options_from="zones",
        also=build_zone_change_patch,
        one_way=(
            "EKS keeps its control plane network interfaces in the AZs chosen at creation, and "
            "self-managed etcd volumes cannot change AZ (EKS user guide networking/network-reqs; "
            "kubernetes/kops#2069)."
        ),
        source="availability model (data/availability.json); 2018 talk",
    ),
    Decision(
        id="region-mode",
        path="regions.mode",
        step=_STEP,
        in_dialogue=True,
        title="Multi-region strategy",
        why=(
            "What you keep in a second region for disaster recovery. In March 2026, two of three "
            "AZs in one region were down for weeks and its APIs were throttled. Customers with "
            "copies in other regions recovered."
        ),
        input=Input.CHOICE,
        source="availability model (data/availability.json); 2018 talk",
        options=(
            Option(
                "single",
                "Single region",
                "The cheapest and simplest option.",
                detail="You wait out a regional outage (estimated at one every 20 years).",
                also=make_region_mode_patcher(RegionMode.SINGLE),
            ),
            Option(
                "backup-copy",
                "Cross-region backups",
                "A rebuild takes hours, but your data survives.",
                also=make_region_mode_patcher(RegionMode.BACKUP_COPY),
            ),
            Option(
                "warm-standby",
                "Warm standby",
                "A smaller cluster that grows when it takes over.",
                detail="Without volumes, Route 53 fails over in minutes. With volumes, you run a "
                "script that restores the latest snapshots first.",
                also=make_region_mode_patcher(RegionMode.WARM_STANDBY),
            ),
            Option(
                "independent",
                "Active-active clusters",
                "Keeps serving when a region fails.",
                detail="Latency records divide the clients, and each cluster can hold the whole "
                "load. Your applications must replicate their data.",
                also=make_region_mode_patcher(RegionMode.INDEPENDENT),
            ),
            Option(
                "kubefed",
                "Federation (KubeFed)",
                "Archived in 2023. Use a warm standby or active-active clusters.",
                also=make_region_mode_patcher(RegionMode.KUBEFED),
                history=True,
            ),
        ),
    ),
    Decision(
        id="additional-regions",
        path="regions.additional",
        step=_STEP,
        in_dialogue=True,
        title="Additional cluster regions",
        why=(
            "Each region runs a separate cluster with its own control plane, network and "
            "upgrades. A failover doubles the load in the surviving region, so its vCPU quota "
            "must allow for that load."
        ),
        input=Input.MANY,
        options_from="regions",
        applies=_has_multi_region_clusters,
        source="EKS best practices scalability/quotas",
    ),
    Decision(
        id="standby-size",
        path="regions.standby_percent",
        step=_STEP,
        title="Size of the standby",
        why=(
            "The share of the pods that the standby runs until a failover. Autoscaled node groups "
            "shrink with it, to one node per AZ at least, and keep their maximum size. A smaller "
            "standby costs less, but needs new nodes when other customers fail over too."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=100,
        unit="%",
        optional=True,
        applies=lambda design: design.regions.mode == RegionMode.WARM_STANDBY,
        source=_RECOVERY_SOURCE,
    ),
    Decision(
        id="region-routing",
        path="regions.dns_routing",
        step=_STEP,
        title="DNS routing between regions",
        why=(
            "ExternalDNS can give each host a Route 53 record in each region. A warm standby "
            "gets failover records, and active-active clusters get latency records."
        ),
        input=Input.SWITCH,
        optional=True,
        applies=_can_route_between_regions,
        source=_RECOVERY_SOURCE,
        options=(
            Option(True, "Route 53", "You annotate the routes of each host once."),
            Option(False, "Manual", "You change the DNS records during the outage."),
        ),
    ),
    Decision(
        id="failover-hosts",
        path="regions.hosts",
        step=_STEP,
        title="Hosts that fail over",
        why=(
            "Each host name has its own Route 53 health check, so that one failing application "
            "does not move the others to another region. The number affects only the price."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=200,
        unit="hosts",
        applies=_routes_between_regions,
        source=_RECOVERY_SOURCE,
    ),
    Decision(
        id="backup-regions",
        path="regions.backup_regions",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.DATA_LOCATION,
        title="Backup regions",
        why=(
            "A regional outage also makes backups in that region unavailable. Copying etcd "
            "backups, volumes and images to another region costs {cross_region_gb}/GB for the "
            "transfer, plus storage."
        ),
        input=Input.MANY,
        options_from="regions",
        optional=True,
        applies=lambda d: d.regions.mode != RegionMode.SINGLE,
        source="k8s.af Spotify; availability model (data/availability.json)",
    ),
)
