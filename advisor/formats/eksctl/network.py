"""Exports the VPC: AZs, subnets, egress and API endpoint access."""

from __future__ import annotations

from collections import Counter
from ipaddress import ip_network
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.network_stack_names import (
    NETWORK_STACK_FILE,
    RENDER_SCRIPT,
    VPC_CIDR_PLACEHOLDER,
)
from advisor.formats.aws.writing.features import allows_hybrid_nodes
from advisor.formats.aws.writing.network.api_access import list_api_clients
from advisor.formats.aws.writing.network.cluster_subnets import limit_cluster_zones
from advisor.formats.aws.writing.network.stack_network import name_subnets
from advisor.formats.aws.writing.pod_networking import validate_pod_subnets
from advisor.formats.eksctl.capabilities import uses_private_subnets
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.network_stack import (
    format_output_placeholder,
)
from advisor.formats.exporting.draft import drop_none_values, has_private_nodes, uses_ipv6
from advisor.model.design import Design
from advisor.model.queries.api_clients import get_api_client_field
from advisor.model.sections.infrastructure import Subnet
from advisor.model.vocabulary import NatMode, SubnetRole
from advisor.plan.layout import pool_zones, zones_in_use
from advisor.plan.network.eksctl_network import (
    OPTIONAL_ENDPOINTS,
    has_vpc_in_network_stack,
    is_fully_private,
    is_vpc_provided,
    needs_network_stack,
)
from advisor.plan.provisioning import (
    has_public_endpoint,
    keeps_nat_beside_public_nodes,
    uses_existing_endpoints,
    vpc_exists,
)

VPC_PREFIX_RANGE: Final = (16, 24)
"""The VPC prefix lengths that eksctl accepts (validateVPCCIDR). AWS allows smaller VPCs."""

_GATEWAYS: Final = {
    NatMode.NONE: "Disable",
    NatMode.EXTERNAL: "Disable",
    NatMode.SINGLE: "Single",
    NatMode.PER_ZONE: "HighlyAvailable",
    NatMode.REGIONAL: "HighlyAvailable",
}
_NAT_REASONS: Final = {
    NatMode.NONE: "No internet egress.",
    NatMode.EXTERNAL: "External egress: add the route before you create the first node.",
    NatMode.SINGLE: "One NAT gateway for all AZs. If its AZ fails, all nodes lose egress.",
    NatMode.PER_ZONE: "One NAT gateway per AZ. The eksctl default is one for all AZs.",
    NatMode.REGIONAL: "One NAT gateway per AZ; eksctl does not support regional NAT gateways.",
}


def validate_vpc(design: Design) -> None:
    """Raise ``ExportError`` if eksctl can neither create nor use the design's VPC."""
    validate_pod_subnets(design)
    if is_vpc_provided(design):
        _validate_existing_subnets(design)
        return
    prefix = ip_network(design.network.vpc_cidr).prefixlen
    if not VPC_PREFIX_RANGE[0] <= prefix <= VPC_PREFIX_RANGE[1]:
        raise ExportError(
            f"Cannot export to eksctl: network.vpc_cidr {design.network.vpc_cidr} is a /{prefix}, "
            f"but eksctl requires /{VPC_PREFIX_RANGE[0]} to /{VPC_PREFIX_RANGE[1]}.",
            hint=(
                "Change network.vpc_cidr, or list existing subnets with their IDs under "
                "network.subnets."
            ),
        )


def _validate_existing_subnets(design: Design) -> None:
    """Require a matching public or private subnet in each AZ of the cluster and its nodes."""
    sides = [(zone, has_private_nodes(design)) for zone in design.placement.zones]
    sides += [
        (zone, uses_private_subnets(pool, design))
        for pool in design.nodes.pools
        for zone in pool_zones(pool, design)
    ]
    for private, kind in ((True, "private"), (False, "public")):
        found = {subnet.zone for subnet in list_existing_subnets(design, private=private)}
        missing = [z for z, side in dict.fromkeys(sides) if side is private and z not in found]
        if missing and has_vpc_in_network_stack(design):
            raise ExportError(
                f"Cannot export to eksctl: the VPC has no {kind} subnet in {', '.join(missing)}.",
                hint="Use a larger network.vpc_cidr, or add the subnets to network.subnets.",
            )
        if missing:
            raise ExportError(
                f"Cannot export to eksctl: the design uses an existing VPC but lists no {kind} "
                f"subnet ID in {', '.join(missing)}.",
                hint=(
                    "Add the subnets to network.subnets with zone, role, cidr and id, or remove "
                    "network.vpc_id."
                ),
            )


def list_existing_subnets(design: Design, *, private: bool) -> tuple[Subnet, ...]:
    """Return the design's existing private or public subnets."""
    roles = (SubnetRole.PRIVATE, SubnetRole.NODE) if private else (SubnetRole.PUBLIC,)
    return tuple(s for s in _list_provided_subnets(design) if s.role in roles)


def _list_provided_subnets(design: Design) -> list[Subnet]:
    """Return the subnets that exist when eksctl runs. New ones have a placeholder as their ID."""
    if not has_vpc_in_network_stack(design):
        return [subnet for subnet in design.network.subnets if subnet.id]
    return [
        Subnet.model_construct(
            zone=s.zone, role=s.role, cidr=s.cidr, id=format_output_placeholder(name)
        )
        for s, name in name_subnets(design)
        if name
    ]


def build_availability_zones(draft: EksctlExportContext) -> Any:
    """Build ``availabilityZones``, or return None if existing subnets determine the AZs."""
    if is_vpc_provided(draft.design):
        return None
    reason = (
        "Pinned, because eksctl otherwise picks AZs at random. AZ names can map to different AZ "
        "IDs in each account."
    )
    return draft.with_comment(list(zones_in_use(draft.design)), "placement.zones", reason)


def build_kubernetes_network_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``kubernetesNetworkConfig``: the IP family and the Service CIDR."""
    six = uses_ipv6(draft.design)
    service = draft.design.network.service_cidr
    reason = "Pods and Services use IPv6." if six else "Pods and Services use IPv4."
    return drop_none_values(
        {
            "ipFamily": draft.with_comment("IPv6" if six else "IPv4", "network.ip_family", reason),
            "serviceIPv4CIDR": None
            if six or service is None
            else draft.with_comment(
                service, "network.service_cidr", "Service CIDR; must not overlap the VPC."
            ),
        }
    )


def build_vpc(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the ``vpc`` section."""
    return drop_none_values(
        {
            "id": _build_vpc_id(draft),
            "cidr": _build_vpc_cidr(draft),
            "subnets": _build_existing_subnets(draft) if is_vpc_provided(draft.design) else None,
            "controlPlaneSubnetIDs": _build_control_plane_subnet_ids(draft),
            "nat": _build_nat(draft),
            "extraCIDRs": _build_api_client_cidrs(draft, ipv6=False),
            "extraIPv6CIDRs": _build_api_client_cidrs(draft, ipv6=True)
            if uses_ipv6(draft.design)
            else None,
            **_build_api_endpoint_access(draft),
        }
    )


def _build_vpc_id(draft: EksctlExportContext) -> Any:
    if has_vpc_in_network_stack(draft.design):
        return format_output_placeholder("VpcId")
    vpc_id = draft.design.network.vpc_id
    return draft.with_comment(vpc_id, "network.vpc_id", "An existing VPC.") if vpc_id else None


def _build_vpc_cidr(draft: EksctlExportContext) -> Any:
    if needs_network_stack(draft.design):
        reason = f"{RENDER_SCRIPT} fills in the outputs of {NETWORK_STACK_FILE}."
        return draft.with_comment(VPC_CIDR_PLACEHOLDER, "", reason)
    if vpc_exists(draft.design):
        return None
    reason = "eksctl splits this CIDR into 8 equal blocks for subnets (16 with more than four AZs)."
    return draft.with_comment(draft.design.network.vpc_cidr, "network.vpc_cidr", reason)


def _build_api_client_cidrs(draft: EksctlExportContext, *, ipv6: bool) -> Any:
    """List the CIDRs of one IP family. eksctl admits the networks of hybrid nodes by itself."""
    cidrs = [
        cidr
        for clients in list_api_clients(draft.design, private_only=is_fully_private(draft.design))
        for cidr in clients.cidrs
        if clients.path != "network.remote_networks" and (":" in cidr) == ipv6
    ]
    reason = "CIDRs that can reach the private API endpoint."
    return draft.with_comment(cidrs, get_api_client_field(draft.design), reason) if cidrs else None


def _build_existing_subnets(draft: EksctlExportContext) -> Any:
    sides = {"private": True, "public": False}
    found = {
        side: {
            key: {"id": s.id, "az": s.zone} for key, s in _assign_subnet_keys(draft.design, private)
        }
        for side, private in sides.items()
        if private or not is_fully_private(draft.design)
    }
    reason = "Existing subnets. A fully private cluster accepts only private subnets."
    return draft.with_comment(
        {side: subnets for side, subnets in found.items() if subnets}, "network.subnets", reason
    )


def _assign_subnet_keys(design: Design, private: bool) -> list[tuple[str, Subnet]]:
    """Key existing subnets by AZ, with a number if an AZ has several.

    In that case no key is the bare AZ name, which eksctl would match to all of the AZ's subnets.
    """
    subnets = list_existing_subnets(design, private=private)
    count = Counter(subnet.zone for subnet in subnets)
    seen: Counter[str] = Counter()
    found = []
    for subnet in subnets:
        seen[subnet.zone] += 1
        alone = count[subnet.zone] == 1
        found.append((subnet.zone if alone else f"{subnet.zone}-{seen[subnet.zone]}", subnet))
    return found


def _build_control_plane_subnet_ids(draft: EksctlExportContext) -> Any:
    design, zones = draft.design, limit_cluster_zones(draft.design)
    chosen = [s for s in _list_provided_subnets(design) if s.role == SubnetRole.CLUSTER]
    if zones:
        if not chosen:  # eksctl's default is all of vpc.subnets
            chosen += list_existing_subnets(design, private=True)
            if not is_fully_private(design):
                chosen += list_existing_subnets(design, private=False)
        chosen = [subnet for subnet in chosen if subnet.zone in zones]
    if not (ids := [subnet.id for subnet in chosen]):
        return None
    return draft.with_comment(
        ids,
        "network.subnets",
        "EKS creates the control plane's network interfaces in these subnets.",
    )


def get_exported_nat_mode(design: Design) -> NatMode | None:
    """Return the NAT mode to export, or None if ``vpc.nat`` must be omitted."""
    if is_vpc_provided(design) or uses_ipv6(design):
        return None  # an existing VPC has its own egress; eksctl rejects vpc.nat with IPv6
    if not has_private_nodes(design) and not keeps_nat_beside_public_nodes(design):
        return NatMode.NONE  # public nodes need no NAT; Fargate counts as private
    return design.network.nat.mode


def _build_nat(draft: EksctlExportContext) -> dict[str, Any] | None:
    mode = get_exported_nat_mode(draft.design)
    if mode is None:
        return None
    unneeded = mode == NatMode.NONE and not has_private_nodes(draft.design)
    reason = "Nodes in public subnets do not need NAT." if unneeded else _NAT_REASONS[mode]
    return {"gateway": draft.with_comment(_GATEWAYS[mode], "network.nat.mode", reason)}


def _build_api_endpoint_access(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the API endpoint fields, which a fully private cluster must not set."""
    if is_fully_private(draft.design):
        return {}
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    private = (
        "Nodes reach the API from inside the VPC."
        if endpoint.private
        else "Nodes reach the API through the public endpoint."
    )
    found: dict[str, Any] = {
        "clusterEndpoints": {
            "publicAccess": draft.with_comment(
                public,
                "control_plane.endpoint.public",
                "The API is reachable from the internet, subject to publicAccessCIDRs."
                if public
                else "No public endpoint. Run eksctl from a host that can reach the VPC.",
            ),
            "privateAccess": draft.with_comment(
                endpoint.private, "control_plane.endpoint.private", private
            ),
        }
    }
    if public and endpoint.public_cidrs:
        found["publicAccessCIDRs"] = draft.with_comment(
            list(endpoint.public_cidrs),
            "control_plane.endpoint.public_cidrs",
            "API allowlist. The default is 0.0.0.0/0.",
        )
    return found


def build_private_cluster(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``privateCluster``, which replaces internet egress with VPC endpoints."""
    if not is_fully_private(draft.design):
        return None
    if has_vpc_in_network_stack(draft.design):
        reason = f"No internet egress. {NETWORK_STACK_FILE} creates the VPC endpoints."
        enabled = draft.with_comment(True, "network.nat.mode", reason)
        return {"enabled": enabled, "skipEndpointCreation": True}
    if uses_existing_endpoints(draft.design):
        reason = "No internet egress. The VPC already has the endpoints."
        skip = draft.with_comment(True, "network.endpoints_exist", reason)
        return {"enabled": True, "skipEndpointCreation": skip}
    wanted = draft.design.network.endpoints
    more = [service for service in OPTIONAL_ENDPOINTS if service in wanted]
    return drop_none_values(
        {
            "enabled": draft.with_comment(
                True,
                "network.nat.mode",
                "No internet egress. eksctl creates VPC endpoints for EC2, ECR, S3 and STS, and "
                "disables the public API endpoint after creation.",
            ),
            "additionalEndpointServices": draft.with_comment(
                more, "network.endpoints", "Created in addition to the required VPC endpoints."
            )
            if more
            else None,
        }
    )


def build_remote_network_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``remoteNetworkConfig`` for hybrid nodes."""
    if not allows_hybrid_nodes(draft.design):
        return None
    networks = list(draft.design.network.remote_networks)
    return {
        "iam": {"provider": "ssm"},
        "remoteNodeNetworks": draft.with_comment(
            [{"cidrs": networks}],
            "network.remote_networks",
            "CIDRs of hybrid nodes outside AWS.",
        ),
    }
