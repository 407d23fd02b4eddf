"""The chosen subnets of an existing VPC, and the answers that follow from them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Final

from advisor.errors import AdvisorError
from advisor.formats.vpc.inventory import ExistingSubnet, ExistingVpc, SubnetPurpose
from advisor.formats.vpc.preselection import MOST_ZONES, explain_unusable, lacks_egress
from advisor.formats.vpc.replies import COMMANDS, ROUTE_TABLES
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.design import Design
from advisor.model.queries.existing_egress import summarize_routes
from advisor.model.text import printable
from advisor.model.vocabulary import NatMode, SubnetEgress

_GATEWAY_IPS: Final = 16
"""More used addresses than gateways and endpoints take show that other workloads share a subnet."""


@dataclass(frozen=True, slots=True)
class VpcSelection:
    """A VPC and the subnets that the cluster uses. Raises ``AdvisorError`` if it cannot."""

    vpc: ExistingVpc
    subnets: tuple[ExistingSubnet, ...]

    def __post_init__(self) -> None:
        """Reject the subnets that no design can describe."""
        for subnet in self.subnets:
            if reason := explain_unusable(subnet):
                raise AdvisorError(
                    f"Cannot use {subnet.id} ({reason}).",
                    hint="Choose subnets with an IPv4 CIDR in the Region's Availability Zones.",
                )
        if not self.node_subnets:
            raise AdvisorError("The nodes have no subnet.", hint="Choose a private or public one.")
        pod_zones = {subnet.zone for subnet in self._filter(SubnetPurpose.POD)}
        if pod_zones and (unpaired := pod_zones.symmetric_difference(self.zones)):
            raise AdvisorError(
                f"The node and pod subnets are in different AZs: {', '.join(sorted(unpaired))}.",
                hint="Choose a pod subnet in each AZ of the nodes, or none at all.",
            )

    @property
    def node_subnets(self) -> list[ExistingSubnet]:
        """The private subnets, or else the public ones."""
        return self._filter(SubnetPurpose.PRIVATE) or self._filter(SubnetPurpose.PUBLIC)

    @property
    def zones(self) -> list[str]:
        """The AZs of the nodes."""
        return sorted({subnet.zone for subnet in self.node_subnets})

    def _filter(self, *purposes: SubnetPurpose) -> list[ExistingSubnet]:
        return [subnet for subnet in self.subnets if subnet.purpose in purposes]

    def build_answers(self) -> dict[str, Any]:
        """Return the values that the VPC gives a design, by field path."""
        primary, *secondary = map(str, self.vpc.cidrs)
        zone_ids = {s.zone: s.reply.availability_zone_id for s in self.node_subnets}
        listed = self._filter(SubnetPurpose.PRIVATE, SubnetPurpose.PUBLIC)
        nat_mode, gateway_id = self._read_nat()
        values = {
            "placement.region": self.vpc.region,
            "placement.zones": self.zones,
            "placement.zone_ids": {zone: zone_id for zone, zone_id in zone_ids.items() if zone_id},
            "network.vpc_id": self.vpc.id,
            "network.vpc_cidr": primary,
            "network.additional_vpc_cidrs": secondary,
            "network.subnets": list(map(_describe_subnet, listed)),
            "network.node_subnets": self.node_subnets[0].purpose.value,
            "network.nat.mode": nat_mode.value,
            "network.api_client_cidrs": [],  # a route to a network does not make it a client
        }
        optional = {
            "network.nat.gateway_id": gateway_id,
            "network.peer_cidrs": list(self.vpc.routed_cidrs),
            "network.pod_subnets": list(map(_describe_addresses, self._filter(SubnetPurpose.POD))),
        }
        answers: dict[str, Any] = values | {
            path: value for path, value in optional.items() if value
        }
        if self.vpc.has_public_subnets is not None:
            answers["network.vpc_has_public_subnets"] = self.vpc.has_public_subnets
        # Given answers are compared with a design's values, so they need the same spelling.
        design = apply_changes(Design(name="vpc"), answers)
        return {path: paths.get_plain(design, path) for path in answers}

    def _read_nat(self) -> tuple[NatMode, str | None]:
        """Summarize the nodes' egress, with the ID of a NAT gateway that all AZs share."""
        private = self._filter(SubnetPurpose.PRIVATE)
        routes = [subnet.route for subnet in private if subnet.route]
        if len(routes) < len(private):
            return NatMode.EXTERNAL, None  # an assumption, which the notes name
        mode = summarize_routes(routes)
        if mode is not NatMode.SINGLE or self._list_targets(SubnetEgress.EXTERNAL):
            return mode, None
        return mode, self._list_targets(SubnetEgress.NAT_GATEWAY)[0]

    def _list_targets(self, egress: SubnetEgress) -> list[str]:
        routes = (subnet.route for subnet in self.node_subnets)
        return sorted(
            {printable(r.target) for r in routes if r and r.target and r.egress is egress}
        )

    def list_notes(self) -> list[str]:
        """Say what is assumed or was not read, and what the choice means for the nodes."""
        return [
            *self.vpc.notes,
            *self._describe_unknowns(),
            *self._describe_blocks(),
            *self._describe_blackholes(),
            *self._describe_gateway_endpoints(),
            *self._describe_consequences(),
        ]

    def _describe_blocks(self) -> Iterator[str]:
        has_open_subnets = any(not s.is_blocked for s in self._filter(SubnetPurpose.PUBLIC))
        relevant = self.subnets if has_open_subnets else self.vpc.subnets
        if blocked := [subnet for subnet in relevant if subnet.is_blocked]:
            modes = ", ".join(sorted({subnet.block_mode for subnet in blocked}))
            yield (
                f"VPC Block Public Access ({modes}) applies to {_join_ids(blocked)}. No "
                "internet-facing load balancer or public node works there without an exclusion."
            )
        if cut_off := [subnet for subnet in self.node_subnets if subnet.has_blocked_nat]:
            yield f"VPC Block Public Access also stops the NAT egress of {_join_ids(cut_off)}."

    def _describe_blackholes(self) -> Iterator[str]:
        """Leave out the subnets in AZs that the cluster uses anyway."""
        chosen, zones = {subnet.id for subnet in self.subnets}, self.zones
        by_target = defaultdict(list)
        for subnet in self.vpc.subnets:
            if subnet.blackhole and (subnet.id in chosen or subnet.zone not in zones):
                by_target[subnet.blackhole].append(subnet)
        for target, subnets in by_target.items():
            note = (
                f"The default route of {_join_ids(subnets)} is a blackhole, because {target} is "
                "deleted or unavailable."
            )
            unused = sorted({subnet.zone for subnet in subnets}.difference(zones))
            if unused and len(zones) < MOST_ZONES:
                note += f" To use {', '.join(unused)}, repair the route and read the VPC again."
            yield note

    def _describe_gateway_endpoints(self) -> Iterator[str]:
        private = self._filter(SubnetPurpose.PRIVATE)
        missing = [s for s in private if s.route and not s.route.has_gateway_endpoint]
        if missing:
            effect = "Image pulls from ECR use the default route."
            if any(map(lacks_egress, missing)):
                effect = "Without egress, nodes there cannot pull images from ECR."
            which = "the node subnets" if missing == private else _join_ids(missing)
            yield f"No S3 gateway endpoint serves {which}. {effect} Adding one is free."
        elif any(subnet.route for subnet in private):
            yield "The node subnets' gateway endpoint is assumed to be for S3, not DynamoDB."

    def _describe_unknowns(self) -> Iterator[str]:
        if unread := [subnet for subnet in self.subnets if subnet.route is None]:
            which = "" if len(unread) == len(self.subnets) else f" for {_join_ids(unread)}"
            yield (
                f"No route table was read{which}. Roles are assumed from tags, names and public IP "
                "settings, and egress is assumed to exist. Derived CIDRs are not checked against "
                f"routes. Add the output of `{COMMANDS[ROUTE_TABLES]}`."
            )
        if any(subnet.free_ips is None for subnet in self.subnets):
            yield "Subnets without a valid AvailableIpAddressCount are assumed to be empty."
        if targets := self._list_targets(SubnetEgress.EXTERNAL):
            yield (
                f"The default route to {', '.join(targets)} does not show the networks behind it. "
                "Add them to the connected networks (peer-ranges)."
            )
        if len(self.zones) > 1 and (gateway_id := self._read_nat()[1]):
            yield f"The only NAT gateway, {gateway_id}, is assumed to be zonal, not regional."

    def _describe_consequences(self) -> Iterator[str]:
        nodes = self.node_subnets
        if len(self.zones) == 1:
            yield f"All node subnets are in {self.zones[0]}. EKS needs subnets in 2 AZs."
        private = {s.zone for s in self.vpc.subnets if s.purpose is SubnetPurpose.PRIVATE}
        public = {s.zone for s in self.vpc.subnets if s.purpose is SubnetPurpose.PUBLIC}
        if public and len(self.zones) < MOST_ZONES and (unused := private - public - {*self.zones}):
            yield (
                f"No public subnet serves {', '.join(sorted(unused))}. With only internal load "
                "balancers, you can choose a private subnet there too."
            )
        if isolated := list(filter(lacks_egress, nodes)):
            yield (
                f"There is no working default route in {_join_ids(isolated)}. Nodes there need VPC "
                "endpoints and mirrored container images. If the VPC has the endpoints, answer "
                "endpoints-exist=true."
            )
        if nodes[0].purpose is not SubnetPurpose.PUBLIC:
            return
        yield "No private subnet is chosen, so the nodes get public IP addresses."
        if manual := [subnet for subnet in nodes if subnet.reply.map_public_ip_on_launch is False]:
            yield f"Managed node groups need MapPublicIpOnLaunch enabled in {_join_ids(manual)}."


def _describe_addresses(subnet: ExistingSubnet) -> dict[str, Any]:
    return {
        "zone": subnet.zone,
        "cidr": str(subnet.reply.cidr_block),
        "id": subnet.id,
        "free_ips": subnet.free_ips,
    }


def _describe_subnet(subnet: ExistingSubnet) -> dict[str, Any]:
    return _describe_addresses(subnet) | {
        "role": subnet.purpose.value,
        "shared": subnet.usable_ips - subnet.most_free_ips > _GATEWAY_IPS,
        "route": subnet.route.model_dump(mode="json") if subnet.route else None,
    }


def _join_ids(subnets: Iterable[ExistingSubnet]) -> str:
    return ", ".join(subnet.id for subnet in subnets)
