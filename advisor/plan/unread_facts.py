"""The facts that an imported cluster has, although its files do not show them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.sections.declarations import Credentials, EndpointSharing, RolePurpose
from advisor.model.vocabulary import IpFamily
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC


def is_kops_release_assumed(design: Design) -> bool:
    """Return whether an imported spec is checked against a release that only stands in."""
    return design.origin.declared.tool_release_assumed and not design.provisioner.version


def shows_node_roles(design: Design) -> bool:
    """Return whether the IAM roles of all nodes were found. An EC2NodeClass names its own."""
    declared = design.origin.declared
    if any(a.name == "karpenter" and a.credentials != Credentials.NONE for a in declared.addons):
        return False
    return any(role.purpose is RolePurpose.NODE for role in declared.roles)


def build_evidence_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the facts that keep a rule from passing. None means that the input lacks them."""
    return {
        "shows_kops_release": None if is_kops_release_assumed(design) else True,
        "shows_node_roles": shows_node_roles(design) or None,
    }


def find_unread_facts(design: Design, facts: Mapping[str, Any]) -> dict[str, str]:
    """Map each fact that is missing only for lack of input to the field that would give it."""
    if not is_imported(design):
        return {}
    network = design.network
    cidrs = ["service_cidr"] if network.ip_family == IpFamily.IPV4 else []
    if cidrs and network.cni not in POD_ADDRESSES_FROM_VPC:
        cidrs.append("pod_cidr")
    unread = {f"plan.{name}": f"network.{name}" for name in cidrs if facts.get(name) is None}
    if design.origin.declared.endpoint_sharing is EndpointSharing.DNS:
        unread["plan.missing_endpoints"] = "origin.declared.endpoint_sharing"
    if not shows_node_roles(design):
        unread["plan.shows_node_roles"] = "origin.declared.roles"
    if is_kops_release_assumed(design):
        unread["plan.shows_kops_release"] = "provisioner.version"
    for pool in facts["pools"]:
        if pool["kubelet_max_pods"] is None and pool["max_pods"] is not None:
            where = f"pools[{pool['name']}]"
            unread[f"plan.{where}.kubelet_max_pods"] = f"nodes.{where}.max_pods"
    return unread
