"""The changes that exported files cannot make to a running cluster, although a person might.

``advisor.update_behavior`` has the fields that are fixed however a cluster is managed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from advisor.addons.capacity import uses_auto_mode
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.layout import subnets
from advisor.plan.pod_subnets import (
    get_added_pod_cidr,
    list_new_pod_subnets,
    list_pod_subnets,
    uses_pod_node_class,
)

POD_SUBNET_FIELDS: Final = (
    "network.pod_vpc_cidr",
    "network.pod_subnets",
    "network.custom_networking",
)

_API_ADDRESS_FIELDS: Final = (
    "control_plane.api_load_balancer",
    "control_plane.api_scheme",
    "control_plane.dns",
    "control_plane.dns_zone",
)
"""The address of a self-managed API is in its certificate and in the kubeconfig of every node."""


def list_changed(before: Design, after: Design, fields: Iterable[str]) -> list[str]:
    """Return the ``fields`` in which the designs differ."""
    return [path for path in fields if paths.get(before, path) != paths.get(after, path)]


def find_fixed_network_fields(before: Design, after: Design) -> Iterator[str]:
    """Yield the changes that replace a subnet in use, or take an AZ from an EKS control plane."""
    yield from find_fixed_pod_subnet_fields(before, after)
    if before.control_plane.managed and set(before.placement.zones) != set(after.placement.zones):
        yield "placement.zones"
    elif not list_changed(before, after, ("network.vpc_cidr", "network.vpc_id")):
        old, new = (
            {(subnet.zone, subnet.role): subnet.id or subnet.cidr for subnet in subnets(design)}
            for design in (before, after)
        )
        if any(old[key] != new[key] for key in old.keys() & new.keys()):
            causes = (
                "placement.zones",
                "network.node_subnets",
                "network.custom_networking",
                "network.subnet_layout",
            )
            yield from list_changed(before, after, causes) or ["network.subnets"]


def find_fixed_pod_subnet_fields(before: Design, after: Design) -> Iterator[str]:
    """Yield the changes that delete a pod subnet in use, or the NodePools that run all pods."""
    kept = {(subnet.zone, subnet.cidr) for subnet in list_pod_subnets(after)}
    loses_subnet = any((s.zone, s.cidr) not in kept for s in list_new_pod_subnets(before))
    cidrs = {get_added_pod_cidr(before), get_added_pod_cidr(after)} - {None}
    stays_auto_mode = uses_auto_mode(before) and uses_auto_mode(after)
    swaps_node_class = stays_auto_mode and uses_pod_node_class(before) != uses_pod_node_class(after)
    if loses_subnet or len(cidrs) > 1 or swaps_node_class:
        # Planned pod subnets follow the order of the AZs.
        causes = list_changed(before, after, (*POD_SUBNET_FIELDS, "network.cni"))
        yield from causes or ["placement.zones"]


def find_fixed_control_plane_fields(
    before: Design, after: Design, *, removes_members: bool
) -> Iterator[str]:
    """Yield such changes of a self-managed control plane.

    ``removes_members`` says whether the tool takes an instance out of etcd before deleting it.
    """
    yield from list_changed(before, after, _API_ADDRESS_FIELDS)
    if before.security.secrets_encryption and not after.security.secrets_encryption:
        yield "security.secrets_encryption"  # without the key, the stored Secrets are unreadable
    for path in () if removes_members else ("control_plane.count", "etcd.members"):
        if paths.get(after, path) < paths.get(before, path):
            yield path
