"""The running cluster that every failure starts from."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final, NamedTuple

from advisor.availability.scenario import Scenario as Timings
from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.values.quorum import quorum
from advisor.model.vocabulary import LoadBalancerKind, NodeAutoscaler, ZoneLossCapacity
from advisor.plan.layout import control_plane_zones, deduplicate, etcd_zones, has_external_etcd
from advisor.plan.network.endpoints import can_join_without_nat
from advisor.plan.network.worker_subnets import (
    WorkerSubnet,
    find_unknown_egress_field,
    list_load_balancer_zones,
    list_worker_subnets,
)
from advisor.plan.nodes.zone_capacity import get_zone_loss_capacity, loses_autoscaler
from advisor.plan.placement.volume_zones import list_groups_that_strand_volumes
from advisor.plan.pods.applications import ApplicationModel, list_applications
from advisor.plan.provisioning import (
    get_api_load_balancer_kind,
)
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.scenarios.workers import Workers

SHARED_NAT: Final = "nat:shared"
"""An existing NAT gateway for several AZs. The design does not say which AZ it is in."""
_EKS_ETCD_MEMBERS: Final = 3


class Component(NamedTuple):
    """A component in one AZ, named as ``whatif --fail`` accepts it."""

    name: str
    zone: str


class EtcdMember(NamedTuple):
    """An etcd member. On EKS, it has no host or volume, and may be in no AZ of the design."""

    zone: str
    host: str = ""
    volume: str = ""


class ControlPlaneLayout(NamedTuple):
    """The API servers and etcd members. EKS has no API servers that can fail singly."""

    api_servers: tuple[Component, ...]
    etcd_hosts: tuple[Component, ...]
    """Empty if etcd is stacked or managed."""
    members: tuple[EtcdMember, ...]
    has_load_balancer: bool

    @property
    def quorum(self) -> int:
        """The number of members that must be healthy."""
        return quorum(len(self.members))


class RunningCluster:
    """The components of a design, each derived on first use."""

    def __init__(
        self, design: Design, catalog: Catalog, timings: Timings, *, simulate_pods: bool = True
    ) -> None:
        self._simulate_pods = simulate_pods
        self.design = design
        self.catalog = catalog
        self.timings = timings
        self._unknown: dict[tuple[str, ...], str] = {}

    @cached_property
    def zones(self) -> tuple[str, ...]:
        """Every AZ of the design, including one that holds only a NAT gateway."""
        design = self.design
        plane = [*control_plane_zones(design), *etcd_zones(design)]
        egress = [gateway.zone for gateway in self.nat_routes.values() if gateway.zone]
        return deduplicate([*design.placement.zones, *plane, *self.worker_zones, *egress])

    @cached_property
    def groups_that_strand_volumes(self) -> list[str]:
        """The node groups whose next node can start in another AZ than a pod's volume."""
        return list_groups_that_strand_volumes(self.design, self.catalog)

    @cached_property
    def worker_zones(self) -> tuple[str, ...]:
        """The AZs of the node groups."""
        return worker_zones(self.design)

    @cached_property
    def workers(self) -> Workers:
        """The running worker nodes."""
        return Workers(self.design, self.catalog, simulate_pods=self._simulate_pods)

    @cached_property
    def zone_loss_capacity(self) -> ZoneLossCapacity:
        """What the nodes that remain in an AZ outage must hold without launches."""
        return get_zone_loss_capacity(self.design)

    @cached_property
    def applications(self) -> tuple[ApplicationModel, ...]:
        """The listed and loaded applications."""
        return list_applications(self.design)

    @cached_property
    def control_plane(self) -> ControlPlaneLayout:
        """The layout of the control plane."""
        design = self.design
        api, etcd = control_plane_zones(design), etcd_zones(design)
        if not api:
            zones = [*deduplicate(design.placement.zones), *[""] * _EKS_ETCD_MEMBERS]
            members = tuple(map(EtcdMember, zones[:_EKS_ETCD_MEMBERS]))
            return ControlPlaneLayout((), (), members, has_load_balancer=False)
        servers = tuple(_name_components("machine", api))
        external = has_external_etcd(design)
        hosts = tuple(_name_components("etcd-machine", etcd)) if external else ()
        volumes = _name_components("etcd-volume", etcd or api)
        members = tuple(
            EtcdMember(host.zone, host.name, volume.name)
            for host, volume in zip(hosts or servers, volumes, strict=False)
        )
        balanced = get_api_load_balancer_kind(design) is not None
        return ControlPlaneLayout(servers, hosts, members, balanced)

    @cached_property
    def load_balancer_zones(self) -> tuple[str, ...]:
        """The AZs of the load balancer for applications; empty if there is none."""
        balancing = self.design.load_balancing
        exists = balancing.kind != LoadBalancerKind.NONE and balancing.count
        return list_load_balancer_zones(self.design) if exists else ()

    @cached_property
    def subnets(self) -> tuple[WorkerSubnet, ...]:
        """The subnets that run pods."""
        return list_worker_subnets(self.design)

    @cached_property
    def unknown_egress(self) -> str:
        """The field without which the egress paths are unknown, or ""."""
        return find_unknown_egress_field(self.design)

    @cached_property
    def nat_routes(self) -> Mapping[str, Component]:
        """The NAT gateway that the nodes of each AZ use. One in another AZ matters most."""
        routes: dict[str, Component] = {}
        for subnet in self.subnets:
            if subnet.gateway and (subnet.zone not in routes or subnet.gateway.zone != subnet.zone):
                home = subnet.gateway.zone
                routes[subnet.zone] = Component(f"nat:{home}" if home else SHARED_NAT, home)
        return routes

    @cached_property
    def launch_seconds(self) -> float:
        """The time from Pending pods to a ready node."""
        match self.design.autoscaling.engine:
            case NodeAutoscaler.NONE:
                return self.timings.provision_node_group_seconds
            case NodeAutoscaler.CLUSTER_AUTOSCALER:
                return self.timings.provision_cluster_autoscaler_seconds
        return self.timings.provision_karpenter_seconds

    @property
    def has_spot_control_plane(self) -> bool:
        """Whether self-managed API servers run on Spot Instances."""
        return bool(self.control_plane.api_servers) and self.design.control_plane.spot

    @property
    def has_system_images_in_ecr(self) -> bool:
        """Whether the CNI, CoreDNS and other system pods need no registry outside AWS."""
        return bool(self.design.control_plane.managed or self.design.security.image_mirror)

    def find_unknown(self, *fields: str) -> str:
        """Return the first of ``fields`` that holds an import's placeholder, or ""."""
        assumed = self.design.origin.assumed
        if assumed and fields not in self._unknown:
            self._unknown[fields] = next((f for f in fields if is_assumed(assumed, f)), "")
        return self._unknown.get(fields, "")

    def find_launch_blocker(self, lost: Collection[str], lost_zones: Collection[str]) -> str:
        """Return why no node can launch and join without ``lost`` and ``lost_zones``, or ""."""
        design = self.design
        if lost_zones and not self.workers.unknown_nodes and loses_autoscaler(design, lost_zones):
            is_karpenter = uses_karpenter(design)
            return f"{'Karpenter' if is_karpenter else 'Cluster Autoscaler'} has no node left"
        cut_off = self.list_cut_off_zones(lost, lost_zones)
        if (
            cut_off
            and set(self.worker_zones) <= {*cut_off, *lost_zones}
            and not can_join_without_nat(design)
            and not self.unknown_egress
        ):
            return "new nodes have no route to EC2 and ECR"
        return ""

    def list_cut_off_zones(self, lost: Collection[str], lost_zones: Collection[str]) -> list[str]:
        """Return the healthy AZs whose NAT gateway is among ``lost`` or in ``lost_zones``."""
        return [
            zone
            for zone, gateway in self.nat_routes.items()
            if zone not in lost_zones
            and (
                gateway.name in lost
                or gateway.zone in lost_zones
                or (not gateway.zone and any(failed in self.nat_routes for failed in lost_zones))
            )
        ]


def _name_components(kind: str, zones: Sequence[str]) -> Iterator[Component]:
    """Yield one component per entry in ``zones``, numbering repeats within an AZ."""
    seen: Counter[str] = Counter()
    for zone in zones:
        seen[zone] += 1
        yield Component(f"{kind}:{zone}" + (f"-{seen[zone]}" if seen[zone] > 1 else ""), zone)
