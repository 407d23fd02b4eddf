"""Checks the Ingresses that share an ALB against each other."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.objects.fields import as_text, is_unknown
from advisor.in_cluster.checks.annotations import read_listeners, split_list
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import LoadBalancer
from advisor.in_cluster.problems import Problem, annotation_path, quote, report

_EXCLUSIVE_IN_GROUP: Final = {
    "scheme": "scheme",
    "load-balancer-name": "loadBalancerName",
    "ip-address-type": "ipAddressType",
    "subnets": "subnets",
    "security-groups": None,
    "wafv2-acl-arn": "wafv2AclArn",
    "ssl-redirect": "sslRedirectPort",
}
"""Each annotation, and any field of IngressClassParams that overrules it."""


def check_groups(cluster: JoinedCluster, balancers: Sequence[LoadBalancer]) -> Iterator[Problem]:
    """Yield the conflicts within each IngressGroup."""
    exported = cluster.export.objects if cluster.export else frozenset()
    groups: dict[str, list[LoadBalancer]] = defaultdict(list)
    # A conflict is reported at the later member, which must be one that the user can edit.
    for balancer in sorted(balancers, key=lambda each: each.source not in exported):
        if balancer.group and not is_unknown(balancer.group) and balancer.parameters is not None:
            groups[balancer.group].append(balancer)
    for members in groups.values():
        for name in _EXCLUSIVE_IN_GROUP:
            yield from _check_annotation(members, name)
        yield from _check_redirect(members)
        yield from _check_default_backends(members)


def find_redirect_port(balancer: LoadBalancer) -> str:
    """Return the port to which an Ingress redirects the HTTP of its group; empty if unknown."""
    port = as_text((balancer.parameters or {}).get("sslRedirectPort"))
    port = port or balancer.get_annotation("ssl-redirect")
    return port if port.isdecimal() else ""


def is_http_only(balancer: LoadBalancer) -> bool:
    """Return whether an Ingress is known to have no HTTPS listener."""
    return set(_read_known_listeners(balancer).values()) == {"HTTP"}


def format_https_ports(balancer: LoadBalancer, port: str) -> str:
    """Return the annotation that puts the rules of an Ingress on an HTTPS port."""
    return f"""`{balancer.get_key("listen-ports")}: '[{{"HTTPS": {port}}}]'`"""


def _read_known_listeners(balancer: LoadBalancer) -> dict[int, str]:
    if is_unknown(balancer.source.get("metadata", "annotations")):
        return {}
    return read_listeners(balancer) or {}


def _check_annotation(members: Sequence[LoadBalancer], name: str) -> Iterator[Problem]:
    stated = [each for each in members if _uses_annotation(each, name)]
    for member in stated[1:]:
        first, own = stated[0].get_annotation(name), member.get_annotation(name)
        is_same = sorted(split_list(first)) == sorted(split_list(own))
        if not is_same and not _are_variants(member, stated[0]):
            fault = f"sets {name} to {quote(own)}, but {_name_peer(stated[0])} sets {quote(first)}."
            remedy = "Use the same value in the whole group, or different groups."
            field = annotation_path(member.get_key(name))
            yield _report_conflict(member, stated[0], field, fault, remedy)
            return


def _uses_annotation(member: LoadBalancer, name: str) -> bool:
    value = member.get_annotation(name)
    is_overruled = _EXCLUSIVE_IN_GROUP[name] in (member.parameters or {})
    return bool(value) and not is_unknown(value) and not is_overruled


def _check_redirect(members: Sequence[LoadBalancer]) -> Iterator[Problem]:
    """Yield the members without HTTPS, since a redirect drops the rules of all HTTP listeners."""
    redirecting = list(filter(find_redirect_port, members))
    for member in filter(is_http_only, members):
        if member.get_annotation("ssl-redirect"):  # it may exist only to add the HTTP listener
            continue
        other = next((each for each in redirecting if not _are_variants(member, each)), None)
        if other is None:
            continue
        port = find_redirect_port(other)
        fault = (
            f"listens only on HTTP, but {_name_peer(other)} redirects all HTTP requests to port "
            f"{port}. No request reaches its backends."
        )
        remedy = f"Set {format_https_ports(member, port)}, or use another group."
        field = annotation_path(member.get_key("listen-ports"))
        yield _report_conflict(member, other, field, fault, remedy)


def _check_default_backends(members: Sequence[LoadBalancer]) -> Iterator[Problem]:
    """Yield each further default backend of a listener. One that redirects ignores them all."""
    has_redirect = any(map(find_redirect_port, members))
    owners: dict[int, LoadBalancer] = {}
    for member in members:
        if not isinstance(member.source.get("spec", "defaultBackend"), dict):
            continue
        for port, protocol in _read_known_listeners(member).items():
            owner = owners.setdefault(port, member)
            if _are_variants(member, owner) or (has_redirect and protocol == "HTTP"):
                continue
            fault = f"has a default backend on port {port}, and so does {_name_peer(owner)}."
            remedy = "Replace `spec.defaultBackend` with a rule for a host, or use another group."
            yield _report_conflict(member, owner, ("spec", "defaultBackend"), fault, remedy)
            break


def _are_variants(one: LoadBalancer, other: LoadBalancer) -> bool:
    """Return whether both are the same object, as in the files of different environments."""
    return one.source.qualified_name == other.source.qualified_name


def _name_peer(peer: LoadBalancer) -> str:
    return f"{peer.source.label} in the same group {quote(peer.group)}"


def _report_conflict(
    member: LoadBalancer, other: LoadBalancer, field: tuple[str, ...], fault: str, remedy: str
) -> Problem:
    is_proven = member.source.is_applied and other.source.is_applied
    return report("K8S-025", member.source, field, fault, remedy, is_proven=is_proven)
