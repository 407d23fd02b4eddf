"""Guards against lost addresses and access, and traffic that takes a more expensive route."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import Transition
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.gaps import GapKind
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.ingress_traffic import (
    DEFAULT_CLASS,
    accepts_old_tls,
    get_ingress_class,
    list_public_defaults,
    needs_node_ports,
    serves_class,
)
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import (
    ApiLoadBalancer,
    LoadBalancerController,
    LoadBalancerKind,
    NatMode,
    Scheme,
    ServiceDns,
    Tool,
)
from advisor.plan.provisioning import nat_zones, vpc_exists

_OWN_NAT: Final = (NatMode.PER_ZONE, NatMode.SINGLE, NatMode.REGIONAL)
_INSTANCE_ADDRESS: Final = re.compile(r"(?:^|\.)aws_instance\.")
_EFFECTS_OF_PUBLIC_DEFAULTS: Final = {
    "scheme": "a Service or Ingress that sets no scheme gets an internet-facing load balancer",
    "class": "an Ingress without a class joins the internet-facing ALB",
}


def find_lost_addresses(transition: Transition) -> Iterator[Loss]:
    """Allowlists and DNS records outside the cluster can depend on its addresses."""
    before, after = transition.before, transition.after
    if transition.irreversible_fields:
        return  # a new cluster has new addresses throughout
    if _removes_nat_gateway(before, after) and transition.is_known("network.nat.mode"):
        yield Loss(
            LossKind.ADDRESS,
            "other egress IPs",
            "the public IP addresses of the removed NAT gateways are released",
            "No allowlist depends on those addresses.",
        )
    replaced = {
        "load_balancing.kind": before.load_balancing.kind != LoadBalancerKind.NONE,
        "control_plane.api_load_balancer": not before.control_plane.managed
        and before.control_plane.api_load_balancer != ApiLoadBalancer.NONE,
    }
    if any(
        exists and path in transition.fields and transition.is_known(path)
        for path, exists in replaced.items()
    ):
        yield Loss(
            LossKind.ADDRESS,
            "new DNS name",
            "the new load balancer has another DNS name",
            "No client or DNS record depends on the old name.",
        )


def find_interrupted_clients(transition: Transition) -> Iterator[Loss]:
    """No file shows all objects that rely on a default of the ingress, nor all of its clients.

    Mostly earlier releases chose these values, so the design may well have been deployed.
    """
    before, after = transition.before, transition.after
    if transition.irreversible_fields:
        return
    old, new = before.load_balancing, after.load_balancing
    # An import only assumes a value, which is no change.
    changed = {
        path.rpartition(".")[2]
        for path in NEW_INGRESS_DEFAULTS
        if paths.get(before, path) != paths.get(after, path) and not is_stand_in(after, path)
    }
    if "public_by_default" in changed:
        yield from _find_lost_public_defaults(before, after)
    if accepts_old_tls(before) and "tls_policy" in changed:
        yield Loss(
            LossKind.ACCESS,
            "ends TLS 1.0",
            "clients without TLS 1.2 can no longer connect to the load balancers",
            "All clients support TLS 1.2.",
        )
    if _gets_internal_nlb(before) and not _gets_internal_nlb(after) and new.scheme == Scheme.PUBLIC:
        yield Loss(
            LossKind.ACCESS,
            "makes ingress public",
            "the internal NLB that the controller created is replaced with an internet-facing one",
            "The applications may be public.",
        )
    if needs_node_ports(before) and not is_imported(before):
        yield from _find_replaced_targets(before, after)
    if old.dns == new.dns == ServiceDns.EXTERNAL_DNS and "dns_txt_prefix" in changed:
        yield Loss(
            LossKind.ACCESS,
            "orphans DNS records",
            "external-dns stops updating its existing records, whose ownership records have other "
            "names",
            "You have copied each ownership record to its new name.",
        )


def _find_lost_public_defaults(before: Design, after: Design) -> Iterator[Loss]:
    if "scheme" in list_public_defaults(before):
        yield Loss(
            LossKind.ACCESS,
            "replaces public ALBs",
            "the ALBs of Ingresses and Gateways that set no scheme are replaced with internal ones",
            "Each object that must stay public sets its scheme.",
        )
    if serves_class(before, DEFAULT_CLASS) and not serves_class(after, DEFAULT_CLASS):
        yield Loss(
            LossKind.ACCESS,
            "no default class",
            "an Ingress that is created without a class is no longer served",
            "Each Ingress names its class.",
        )


def find_new_exposure(transition: Transition) -> Iterator[Loss]:
    """An edit of a design's file can put a default of an earlier release into effect."""
    before, after = transition.before, transition.after
    if transition.irreversible_fields or is_imported(after):
        return
    for default in list_public_defaults(after):
        if default not in list_public_defaults(before):
            message = f"{_EFFECTS_OF_PUBLIC_DEFAULTS[default]} (LB-025)"
            condition = f"Each internal object sets its {default}."
            yield Loss(LossKind.ACCESS, f"public default {default}", message, condition)
    if accepts_old_tls(after) and not accepts_old_tls(before):
        message = "the listeners start to accept TLS 1.0 and 1.1 (LB-026)"
        yield Loss(LossKind.ACCESS, "accepts TLS 1.0", message, "No policy forbids those versions.")


def _gets_internal_nlb(design: Design) -> bool:
    """The controller that kops installs claims a Service that was meant for a Classic one."""
    balancing = design.load_balancing
    is_classic = balancing.kind == LoadBalancerKind.CLB
    has_webhook = balancing.controller == LoadBalancerController.AWS_LBC
    is_exported = design.provisioner.tool == Tool.KOPS and not is_imported(design)
    return is_classic and has_webhook and is_exported


def _find_replaced_targets(before: Design, after: Design) -> Iterator[Loss]:
    kind, condition = after.load_balancing.kind, "A short outage is acceptable."
    if kind == LoadBalancerKind.ALB and not needs_node_ports(after):
        message = "the target groups of the ALB are replaced, and requests can fail meanwhile"
        yield Loss(LossKind.ACCESS, "new target groups", message, condition)
    elif kind == LoadBalancerKind.NLB:
        message = "an NLB with another DNS name replaces the ALB, and ingress is interrupted"
        if get_ingress_class(before) and (name := get_ingress_class(after)):
            message += f" until each Ingress names the class {name}"
        yield Loss(LossKind.ACCESS, "replaces the ALB", message, condition)


def _removes_nat_gateway(before: Design, after: Design) -> bool:
    """The mode alone does not say that: kops and Cluster API keep a gateway in each AZ."""
    if created := set(nat_zones(before)):
        return not created <= set(nat_zones(after))
    old, new = before.network.nat.mode, after.network.nat.mode
    has_gateways = old in _OWN_NAT and (vpc_exists(before) or before.network.nat.imported_gateways)
    return bool(has_gateways) and old != new and (old, new) != (NatMode.SINGLE, NatMode.PER_ZONE)


def find_lost_ssh_access(transition: Transition) -> Iterator[Loss]:
    """No file shows whether the team has another way to reach its nodes."""
    before, after = transition.before.security, transition.after.security
    groups = tuple(g.name for g in transition.groups if g.old.ssh and g.new and not g.new.ssh)
    closes_port = bool(before.ssh_cidrs) and not after.ssh_cidrs
    if (closes_port or groups) and not transition.irreversible_fields:
        nodes = "the nodes" if closes_port else f"the nodes of {', '.join(groups)}"
        yield Loss(
            LossKind.ACCESS,
            "ends SSH access",
            f"SSH access to {nodes} ends",
            "Session Manager works, if you need a shell on the nodes.",
            () if closes_port else groups,
        )


def find_redirected_api_clients(transition: Transition) -> Iterator[Loss]:
    """Inside the VPC, the API's name resolves to the private endpoint as soon as that exists.

    Only the security groups of the control plane admit clients there (Amazon EKS user guide,
    "Control network access to cluster API server endpoint").
    """
    before, after = transition.before, transition.after
    is_enabled = after.control_plane.endpoint.private and not before.control_plane.endpoint.private
    if not (is_enabled and before.control_plane.managed) or transition.irreversible_fields:
        return
    if list_disabled_vpc_dns(after):
        message = "the private API endpoint needs the VPC's DNS hostnames and DNS resolution"
        yield Loss(LossKind.PREREQUISITE, "VPC DNS needed", message, "Both are enabled.")
    confirm = "The cluster's security groups allow port 443 from those that use the API."
    hosts = [
        gap.subject
        for gap in before.origin.gaps
        if gap.kind is GapKind.RESOURCE and _INSTANCE_ADDRESS.search(gap.subject)
    ]
    if hosts:
        message = (
            f"hosts in the VPC, such as {hosts[0]}, switch to the private API endpoint, which "
            "blocks them unless a security group admits them"
        )
        yield Loss(LossKind.ACCESS, "blocks API clients", message, confirm)
    else:
        message = "any bastion host or CI runner in the VPC switches to the private API endpoint"
        yield Loss(LossKind.ADDRESS, "private API address", message, confirm)


def list_disabled_vpc_dns(design: Design) -> list[str]:
    """Return the fields to enable before the name of a private EKS endpoint resolves.

    Amazon EKS user guide, "Cluster API server endpoint".
    """
    enabled = {
        "network.vpc_dns_hostnames": design.network.vpc_dns_hostnames,
        "network.vpc_dns_resolution": design.network.vpc_dns_resolution,
    }
    return [path for path, is_on in enabled.items() if design.control_plane.managed and not is_on]


def find_rerouted_traffic(transition: Transition) -> Iterator[Loss]:
    """NAT costs several times as much per GB as a VPC endpoint, and no file shows the traffic."""
    kept = transition.after.network.endpoints
    removed = [name for name in transition.before.network.endpoints if name not in kept]
    has_nat = transition.after.network.nat.mode != NatMode.NONE
    if removed and has_nat and transition.is_known("network.endpoints"):
        yield Loss(
            LossKind.TRAFFIC,
            "unknown traffic",
            f"traffic to {', '.join(removed)} goes through NAT",
            "No policy or other client needs the endpoints, and each carries under 200 GB/month "
            "per AZ.",
        )
