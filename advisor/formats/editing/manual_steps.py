"""Finds the changes of AZs, NAT gateways and control plane nodes that the owner must make manually.

Each of them needs several edits together, so writing only a part would leave a misleading file.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import NatMode, NodeSubnets, Tool
from advisor.plan.layout import subnets
from advisor.plan.network.added_subnets import list_added_zones
from advisor.plan.provisioning import nat_zones, vpc_exists
from advisor.text import join_words

ZONES: Final = "placement.zones"
NAT: Final = "network.nat.mode"
COUNT: Final = "control_plane.count"
_CONTROL_PLANE: Final = r"control_plane\.(count|zones)|etcd\.(members|zones)"
DEPENDENT_FIELDS: Final = {
    ZONES: re.compile(
        rf"{_CONTROL_PLANE}|control_plane\.subnet_zones|network\.subnets"
        r"|load_balancing\.cross_zone|nodes\.pools\[[^\]]+\](\.(min|desired|max|on_demand_base|zones))?"
    ),
    NAT: re.compile(r"network\.nat\..+"),
    COUNT: re.compile(_CONTROL_PLANE),
}
"""For each change that can be manual, the fields that must wait for it."""

_VPC_ELSEWHERE: Final = "these files do not manage the VPC"
_USE_SUBNETS: Final = {
    Tool.KOPS: "List them under spec.subnets, and copy an instance group for that AZ",
    Tool.EKSCTL: "List their IDs under vpc.subnets, and add a node group in that AZ, because an "
    "existing one keeps its subnets",
}
_USE_SUBNETS_IN_EKS: Final = (
    "Then copy a node group for the new subnet, with at least one node. Leave the subnets of the "
    "cluster itself as they are, because EKS rejects another AZ there"
)
_REPEAT: Final = "Then import the files again, and repeat the change"
_NO_GROUPS: Final = (
    "the files lack the instance groups to copy",
    f"Add the output of `kops get instancegroups -o yaml` to the files. {_REPEAT}",
)
_NO_CIDRS: Final = (
    "kops divides the VPC among the subnets without a cidr, so another subnet can move them",
    f"Set each subnet's cidr, which `kops get cluster --full -o yaml` shows. {_REPEAT}",
)
_ADD_GATEWAYS: Final = (
    "Create a NAT gateway with an Elastic IP in a public subnet of each AZ that has none. Give "
    "each private subnet a route table whose 0.0.0.0/0 route leads to the gateway of its AZ"
)
ADD_GATEWAYS_ELSEWHERE: Final = f"Change the VPC where it is defined. {_ADD_GATEWAYS}"


class ManualStep(NamedTuple):
    """A change that cannot be written, and what to do instead."""

    path: str
    obstacle: str
    """A lowercase clause. Empty if the format's editor has the reason."""
    step: str
    """Sentences without the last period."""


@dataclass(frozen=True, slots=True)
class AttemptedEdit:
    """A change to a cluster's files, and what writing it gave."""

    tool: str
    documents: Sequence[Tree]
    """Those of kops. The other formats need none."""
    before: Design
    wanted: Design
    written: Design | None
    """What the edited files say; None if the editor has failed."""

    def list_manual_steps(self) -> Iterator[ManualStep]:
        """Yield the steps for the changes that were not written, or were written in vain."""
        before, wanted = self.before, self.wanted
        if (added := list_added_zones(before, wanted)) and (step := self._plan_zones(added)):
            yield ManualStep(ZONES, *step)
        elif wanted.control_plane.count > before.control_plane.count and self._lacks_groups():
            yield ManualStep(COUNT, *_NO_GROUPS)
        is_per_zone = before.network.nat.mode != wanted.network.nat.mode == NatMode.PER_ZONE
        if is_per_zone and _has_private_nodes(before) and (step := self._plan_nat()):
            yield ManualStep(NAT, *step)

    def _plan_zones(self, added: Sequence[str]) -> tuple[str, str] | None:
        new = [subnet for subnet in subnets(self.wanted) if subnet.zone in added]
        is_named = not (self.before.origin.assumed_zones or self._is_assumed(ZONES))
        where = join_words(added) if is_named else "one more AZ"
        use = _USE_SUBNETS.get(self.before.provisioner.tool, _USE_SUBNETS_IN_EKS)
        if self._is_vpc_elsewhere() and not (new and all(subnet.id for subnet in new)):
            create = f"Where the VPC is defined, add subnets with routes in {where}, if it has none"
            return _VPC_ELSEWHERE, f"{create}. {use}"
        if self._lacks_groups("Node"):
            return _NO_GROUPS
        if not all(s.keys() & {"cidr", "ipv6CIDR", "id"} for s in self._list_kops_subnets()):
            return _NO_CIDRS
        if not new and not self._is_assumed("network.subnets[].cidr", "network.vpc_cidr"):
            key = " under spec.additionalNetworkCIDRs" if self.tool == Tool.KOPS else ""
            create = f"Add a CIDR to the VPC{key}, and create the subnets of {where} in it"
            return (
                f"{self.before.network.vpc_cidr} has no free CIDR for subnets",
                f"{create}. {use}",
            )
        if self.written and len(self.written.placement.zones) >= len(self.wanted.placement.zones):
            return None
        cidrs = f" ({', '.join(f'{s.role} {s.cidr}' for s in new)})" if new else ""
        create = f"Copy the subnets of an existing AZ for {where}{cidrs}, with their routes"
        if not set(added).isdisjoint(nat_zones(self.wanted)):
            create += " and a NAT gateway"
        return "", f"{create}. {use}"

    def _plan_nat(self) -> tuple[str, str] | None:
        private = [s for s in self._list_kops_subnets() if s.get("type") != "Utility"]
        if any("id" in subnet for subnet in private) or (self._is_vpc_elsewhere() and not private):
            has_egress = any("egress" in subnet for subnet in private)
            record = ". Then set each subnet's egress to that gateway" if has_egress else ""
            return _VPC_ELSEWHERE, ADD_GATEWAYS_ELSEWHERE + record
        if self.written and self.written.network.nat.mode == NatMode.PER_ZONE:
            return None
        if private:
            return "", "Remove egress from the private subnets, so that kops creates the gateways"
        return "", _ADD_GATEWAYS

    def _is_vpc_elsewhere(self) -> bool:
        is_egress_unseen = self.before.network.nat.mode == NatMode.EXTERNAL and self._is_assumed(
            NAT
        )
        return vpc_exists(self.before) or is_egress_unseen

    def _is_assumed(self, *paths: str) -> bool:
        return any(is_assumed(self.before.origin.assumed, path) for path in paths)

    def _lacks_groups(self, *needed: str) -> bool:
        """Return whether kops files lack a control plane group, or a group with these roles."""
        roles = {str(get_nested(each, "spec", "role")).lower() for each in self.documents}
        has_plane = not roles.isdisjoint(("master", "controlplane", "control-plane"))
        return self.tool == Tool.KOPS and not (has_plane and {r.lower() for r in needed} <= roles)

    def _list_kops_subnets(self) -> list[Tree]:
        specs = (each.get("spec") for each in self.documents if each.get("kind") == "Cluster")
        return [dict(subnet) for spec in specs for subnet in list_nested_mappings(spec, "subnets")]


def _has_private_nodes(design: Design) -> bool:
    return design.network.node_subnets == NodeSubnets.PRIVATE
