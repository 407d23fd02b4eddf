"""Exports the VPC: CIDRs, subnets and egress."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.addons.cluster import lacks_internet_egress
from advisor.errors import ExportError
from advisor.formats.exporting.comments import CommentedValue
from advisor.formats.exporting.draft import has_private_nodes, uses_ipv6
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.formats.kops.reading.network import EGRESS_ANNOTATION
from advisor.model.design import Design
from advisor.model.vocabulary import NatMode, SubnetRole
from advisor.plan.layout import PlannedSubnet, subnets, zones_in_use

_SMALL_VPC_HINT: Final = (
    "Set network.vpc_cidr to a /22 or larger, or list a subnet for each AZ under network.subnets."
)
_MISSING_SUBNET_HINT: Final = (
    "Add the subnet to network.subnets with an unused CIDR. If the VPC is full, add a CIDR to "
    "network.additional_vpc_cidrs."
)


@dataclass(frozen=True, slots=True)
class KopsSubnet:
    """A subnet to export. ``kind`` is Public, Private, DualStack or Utility."""

    name: str
    zone: str
    kind: str
    cidr: str | None
    id: str | None = None


class KopsSubnetLayout:
    """A design's subnets in kops terms, and which of them each instance group uses."""

    def __init__(self, design: Design) -> None:
        """Plan the subnets, raising ``ExportError`` if an AZ in use has no node subnet."""
        self.design = design
        self.all = _plan_kops_subnets(design)
        for zone in zones_in_use(design):
            self.for_nodes((zone,))

    def for_nodes(self, zones: Sequence[str]) -> list[str]:
        """Return the names of the worker subnets in these AZs."""
        kind = "Private" if has_private_nodes(self.design) else "Public"
        found = [s.name for zone in zones for s in self.all if (s.zone, s.kind) == (zone, kind)]
        if not found:
            raise ExportError(
                f"Cannot export to kops: the design has no {kind.lower()} subnet for nodes in "
                f"{', '.join(zones)}, but kops requires one in every AZ.",
                hint=_MISSING_SUBNET_HINT if self.design.network.subnets else _SMALL_VPC_HINT,
            )
        return found

    def for_control_plane(self, zone: str) -> list[str]:
        """Return the single subnet for a control plane node, which needs IPv4 even with IPv6."""
        dual = [s.name for s in self.all if s.zone == zone and s.kind == "DualStack"]
        return (dual or self.for_nodes((zone,)))[:1]


def build_subnets(draft: KopsExportContext, planned: KopsSubnetLayout) -> list[dict[str, Any]]:
    """Build the Cluster's ``subnets``."""
    return [_build_subnet_entry(draft, i, subnet) for i, subnet in enumerate(planned.all)]


def _build_subnet_entry(
    draft: KopsExportContext, number: int, subnet: KopsSubnet
) -> dict[str, Any]:
    made = uses_ipv6(draft.design) and subnet.id is None
    return drop_none_values(
        {
            "name": subnet.name,
            "zone": subnet.zone,
            "type": subnet.kind,
            "cidr": subnet.cidr,
            "ipv6CIDR": f"/64#{number:x}" if made else None,
            "id": subnet.id,
            "egress": _build_egress(draft, subnet),
        }
    )


def _build_egress(draft: KopsExportContext, subnet: KopsSubnet) -> Any:
    """Build a subnet's ``egress``, or return None for the default NAT gateway per AZ."""
    design = draft.design
    # Public nodes need no NAT, except that kops adds a NAT64 gateway with IPv6.
    direct = subnet.kind == "Public" and (not uses_ipv6(design) or subnet.id is not None)
    if subnet.kind == "Utility" or direct:
        return None
    nat = design.network.nat
    if nat.mode == NatMode.NONE:
        return draft.with_comment(
            "External", "network.nat.mode", "No NAT gateway. kops creates no route to the internet."
        )
    if nat.mode == NatMode.EXTERNAL:
        return draft.with_comment(
            "External", "network.nat.mode", "External egress: add the route manually."
        )
    if nat.gateway_id:
        return draft.with_comment(
            nat.gateway_id, "network.nat.gateway_id", "Existing NAT gateway, shared by all AZs."
        )
    return None


def build_egress_annotation(draft: KopsExportContext) -> Any:
    """Build the Cluster's annotations. ``egress: External`` does not say whether a route exists."""
    if not lacks_internet_egress(draft.design):
        return None
    reason = "Tells k8s-advisor that the subnets have no internet route. Remove it if you add one."
    return CommentedValue({EGRESS_ANNOTATION: NatMode.NONE.value}, reason)


def _plan_kops_subnets(design: Design) -> tuple[KopsSubnet, ...]:
    planned = subnets(design)
    private = has_private_nodes(design)
    found: list[KopsSubnet] = []
    subnet_types = ("Private", "Utility") if private else ("Public",)
    for role_kind in subnet_types:
        for subnet in planned:
            if _get_kops_subnet_type(subnet, private) == role_kind:
                found.append(_build_named_subnet(subnet, role_kind, found))
    return _add_dual_stack_subnets(tuple(found)) if private and uses_ipv6(design) else tuple(found)


def _get_kops_subnet_type(subnet: PlannedSubnet, private: bool) -> str:
    """Return the kops type for a subnet's role, or "" if the cluster does not use it."""
    if subnet.role == SubnetRole.PUBLIC:
        return "Utility" if private else "Public"
    if subnet.role in (SubnetRole.PRIVATE, SubnetRole.NODE):
        return "Private" if private else ""
    return ""


def _build_named_subnet(
    subnet: PlannedSubnet, kind: str, before: Sequence[KopsSubnet]
) -> KopsSubnet:
    """Name a subnet after its AZ, as ``kops create cluster`` does, numbering duplicates."""
    base = f"utility-{subnet.zone}" if kind == "Utility" else subnet.zone
    same = sum(1 for s in before if (s.zone, s.kind) == (subnet.zone, kind))
    return KopsSubnet(
        f"{base}-{same + 1}" if same else base, subnet.zone, kind, subnet.cidr, subnet.id
    )


def _add_dual_stack_subnets(planned: tuple[KopsSubnet, ...]) -> tuple[KopsSubnet, ...]:
    """Make new private subnets IPv6-only and move each IPv4 CIDR to a DualStack subnet."""
    found: list[KopsSubnet] = []
    dual: list[KopsSubnet] = []
    for subnet in planned:
        if subnet.kind != "Private" or subnet.id:
            found.append(subnet)
            continue
        found.append(KopsSubnet(subnet.name, subnet.zone, "Private", None))
        dual.append(KopsSubnet(f"dualstack-{subnet.name}", subnet.zone, "DualStack", subnet.cidr))
    return (*found, *dual)
