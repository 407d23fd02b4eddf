"""Finds the changes of AZs, NAT gateways and control plane nodes that the owner must make manually.

Each of them needs several edits together, so writing only a part would leave a misleading file.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from advisor.formats.exporting.draft import has_private_nodes
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import NatMode, PoolKind, Tool
from advisor.plan.layout import subnets
from advisor.plan.network.added_subnets import list_added_zones
from advisor.plan.provisioning import nat_zones, vpc_exists
from advisor.text import join_words

ZONES: Final = "placement.zones"
SUBNETS: Final = "network.subnets"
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
    "Then copy a {} for the new subnet. Leave the subnets of the cluster itself as they are, "
    "because EKS rejects another AZ there"
)
REPEAT: Final = "Then import the files again, and repeat the change"
_NO_GROUPS: Final = (
    "the files lack the instance groups to copy",
    f"Add the output of `kops get instancegroups -o yaml` to the files. {REPEAT}",
)
_NO_CIDRS: Final = (
    "kops divides the VPC among the subnets without a cidr, so another subnet can move them",
    f"Set each subnet's cidr, which `kops get cluster --full -o yaml` shows. {REPEAT}",
)
_ADD_GATEWAYS: Final = (
    "Create a NAT gateway with an Elastic IP in a public subnet of each AZ that has none. Give "
    "each private subnet a route table whose 0.0.0.0/0 route leads to the gateway of its AZ"
)
_ADD_GATEWAYS_ELSEWHERE: Final = f"Change the VPC where it is defined. {_ADD_GATEWAYS}"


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
        if is_per_zone and has_private_nodes(before) and (step := self._plan_nat()):
            yield ManualStep(NAT, *step)

    def _plan_zones(self, added: Sequence[str]) -> tuple[str, str] | None:
        new = [subnet for subnet in subnets(self.wanted) if subnet.zone in added]
        is_named = not (self.before.origin.assumed_zones or self._is_assumed(ZONES))
        where = join_words(added) if is_named else "one more AZ"
        use = _describe_subnet_use(self.before)
        if _is_vpc_elsewhere(self.before) and not (new and all(subnet.id for subnet in new)):
            return _VPC_ELSEWHERE, _describe_subnets_elsewhere(self.before, where)
        if self._lacks_groups("Node"):
            return _NO_GROUPS
        if not all(s.keys() & {"cidr", "ipv6CIDR", "id"} for s in self._list_kops_subnets()):
            return _NO_CIDRS
        if not new and not self._is_assumed(ZONES, "network.subnets[].cidr", "network.vpc_cidr"):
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
        if any("id" in s for s in private) or (_is_vpc_elsewhere(self.before) and not private):
            has_egress = any("egress" in subnet for subnet in private)
            record = ". Then set each subnet's egress to that gateway" if has_egress else ""
            return _VPC_ELSEWHERE, _ADD_GATEWAYS_ELSEWHERE + record
        if self.written and self.written.network.nat.mode == NatMode.PER_ZONE:
            return None
        if private:
            return "", "Remove egress from the private subnets, so that kops creates the gateways"
        return "", _ADD_GATEWAYS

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


def list_confirmation_steps(read: Design, before: Design, after: Design) -> Iterator[ManualStep]:
    """Yield a step for each answer that equals a guess about a VPC which the files do not show.

    Such an answer changes no value, although the user may have asked for something new.

    Args:
        read: The design of the files alone.
    """

    def is_confirmed(path: str) -> bool:
        was_assumed, is_still = (is_assumed(each.origin.assumed, path) for each in (before, after))
        return was_assumed and not is_still and _is_vpc_elsewhere(read)

    if is_confirmed(ZONES) and len(after.placement.zones) <= len(read.placement.zones):
        yield ManualStep(ZONES, _VPC_ELSEWHERE, _describe_subnets_elsewhere(read, "each AZ"))
    if is_confirmed(NAT) and read.network.nat.mode == after.network.nat.mode == NatMode.PER_ZONE:
        yield ManualStep(NAT, _VPC_ELSEWHERE, _ADD_GATEWAYS_ELSEWHERE)


def _is_vpc_elsewhere(design: Design) -> bool:
    """Return whether the VPC exists, even if the files have no valid ID for it."""
    # Only subnets with an ID leave the subnets of kops unknown.
    is_kops = design.provisioner.tool == Tool.KOPS
    if vpc_exists(design) or (is_kops and is_assumed(design.origin.assumed, SUBNETS)):
        return True
    return design.network.nat.mode == NatMode.EXTERNAL and is_assumed(design.origin.assumed, NAT)


def _describe_subnets_elsewhere(design: Design, where: str) -> str:
    create = f"Where the VPC is defined, add subnets with routes in {where}, if it has none"
    return f"{create}. {_describe_subnet_use(design)}"


def _describe_subnet_use(design: Design) -> str:
    is_fargate = {pool.kind for pool in design.nodes.pools} == {PoolKind.FARGATE}
    copy = "Fargate profile" if is_fargate else "node group with at least one node"
    return _USE_SUBNETS.get(design.provisioner.tool, _USE_SUBNETS_IN_EKS.format(copy))
