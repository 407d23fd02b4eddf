"""Exports API access (DNS, load balancer, allowlist), SSH access and the bastion."""

from __future__ import annotations

from typing import Any

from advisor.formats.exporting.draft import has_api_load_balancer, has_dns_zone
from advisor.formats.exporting.private_api import is_api_private, list_private_api_cidrs
from advisor.formats.kops.capabilities import needs_bastion
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.model.vocabulary import ApiDns, ApiLoadBalancer, Scheme

_DNS_TYPES = {ApiDns.NONE: "None", ApiDns.PUBLIC: "Public", ApiDns.PRIVATE: "Private"}
_DNS_REASONS = {
    ApiDns.NONE: "No hosted zone. Clients reach the API through the load balancer's DNS name.",
    ApiDns.PUBLIC: "kops creates the API's DNS records in an existing public hosted zone.",
    ApiDns.PRIVATE: "kops creates the API's DNS records in an existing private hosted zone.",
}


def build_topology(draft: KopsExportContext) -> dict[str, Any] | None:
    """Build ``topology`` with DNS and bastion. Only subnet types determine what is public."""
    dns = draft.design.control_plane.dns
    found = drop_none_values(
        {
            "dns": draft.with_comment(
                {"type": _DNS_TYPES[dns]}, "control_plane.dns", _DNS_REASONS[dns]
            )
            if dns in _DNS_TYPES
            else None,
            "bastion": draft.with_comment(
                {"loadBalancer": {"type": "Public"}},
                "security.bastion",
                "The bastion is reached through a dedicated load balancer.",
            )
            if needs_bastion(draft.design)
            else None,
        }
    )
    return found or None


def build_dns_zone(draft: KopsExportContext) -> Any:
    """Build ``dnsZone``, or return None if the cluster has no hosted zone."""
    zone = draft.design.control_plane.dns_zone
    if not has_dns_zone(draft.design) or not zone:
        return None
    return draft.with_comment(
        zone, "control_plane.dns_zone", "Route 53 hosted zone for the cluster's DNS records."
    )


def build_api(draft: KopsExportContext) -> dict[str, Any]:
    """Build ``api``: a load balancer, or DNS records that point to the control plane nodes."""
    if not has_api_load_balancer(draft.design):
        reason = "No load balancer. DNS records point directly to the control plane nodes."
        return {"dns": draft.with_comment({}, "control_plane.api_load_balancer", reason)}
    plane = draft.design.control_plane
    network = plane.api_load_balancer == ApiLoadBalancer.NLB
    public = plane.api_scheme == Scheme.PUBLIC
    balancer = {
        "class": draft.with_comment(
            "Network" if network else "Classic",
            "control_plane.api_load_balancer",
            "Set explicitly: kops 1.36 defaults to Classic, which 1.37 no longer supports.",
        ),
        "type": draft.with_comment(
            "Public" if public else "Internal",
            "control_plane.api_scheme",
            "Reachable from the internet, subject to kubernetesApiAccess."
            if public
            else "Reachable only from the VPC and connected networks.",
        ),
        "crossZoneLoadBalancing": draft.with_comment(
            uses_cross_zone_load_balancing(draft),
            "control_plane.api_cross_zone",
            "When true, the load balancer in each AZ can reach control plane nodes in every AZ.",
        ),
        "useForInternalApi": plane.api_internal_through_load_balancer or None,
    }
    return {"loadBalancer": drop_none_values(balancer)}


def uses_cross_zone_load_balancing(draft: KopsExportContext) -> bool:
    """Return whether cross-zone load balancing is on. kops forces it with DNS type None."""
    plane = draft.design.control_plane
    return plane.api_cross_zone or plane.dns == ApiDns.NONE


def build_api_access(draft: KopsExportContext) -> Any:
    """Build ``kubernetesApiAccess``. It is always set, because the default allows no access."""
    design = draft.design
    endpoint = design.control_plane.endpoint
    if endpoint.public and endpoint.public_cidrs:
        cidrs = endpoint.public_cidrs
        if is_api_private(design) and "0.0.0.0/0" not in cidrs:
            cidrs += list_private_api_cidrs(design)
        return draft.with_comment(
            list(dict.fromkeys(cidrs)),
            "control_plane.endpoint.public_cidrs",
            "API allowlist. If omitted, kops allows no access to the API.",
        )
    return draft.with_comment(
        list(list_private_api_cidrs(design)),
        "control_plane.endpoint.public",
        "No public access: only the VPC and connected networks can reach the API.",
    )


def build_ssh_access(draft: KopsExportContext) -> Any:
    """Build ``sshAccess``. An empty list disables SSH."""
    cidrs = list(draft.design.security.ssh_cidrs)
    reason = "CIDRs that can connect with SSH." if cidrs else "SSH access is disabled."
    return draft.with_comment(cidrs, "security.ssh_cidrs", reason)
