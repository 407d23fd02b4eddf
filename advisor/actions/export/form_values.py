"""What the export form offers instead of a typed value: a bucket name, or no domain."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from advisor.decisions.conditions import uses_kops
from advisor.decisions.patches.dependent_changes import disable_external_dns_without_zone
from advisor.decisions.patches.placeholders import is_example_bucket, is_example_cidr
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Design, cluster_exists
from advisor.model.vocabulary import NatMode, NodeSubnets, ServiceDns, Tls

DOMAIN: Final = "load_balancing.domain"
_TLS: Final = "load_balancing.tls"
_DNS: Final = "load_balancing.dns"
WITHOUT_DOMAIN: Final = {_TLS: Tls.NONE.value, _DNS: ServiceDns.NONE.value}
"""The answers with which an export needs no domain."""

_BUCKETS: Final = {
    "provisioner.state_store": "s3://{name}-state-{suffix}",
    "identity.discovery_store": "s3://{name}-oidc-{suffix}",
    "platform.backup_bucket": "{name}-backup-{suffix}",
}
_SUFFIX: Final = re.compile("[0-9a-f]{8}")
_MAX_NAME_LENGTH: Final = 24
"""S3 allows 63 characters, and the name of a replica adds "-copy-" and its Region."""
_RESERVED_PREFIXES: Final = ("xn--", "sthree-", "amzn-s3-demo-")
"""Amazon S3 User Guide, "General purpose bucket naming rules"."""


def suggest_bucket(design: Design, path: str, suffix: str) -> str:
    """Return a name for the new bucket in the field ``path``; empty if there is none to suggest.

    A cluster that exists already has its buckets, whose names only the user knows.
    """
    if path not in _BUCKETS or cluster_exists(design):
        return ""
    name = design.name[:_MAX_NAME_LENGTH].rstrip("-")
    if f"{name}-".startswith(_RESERVED_PREFIXES) or is_example_bucket(name):
        name = "cluster"
    return _BUCKETS[path].format(name=name, suffix=suffix)


def rename_suggested_buckets(design: Design, name: str) -> dict[str, str]:
    """Return the accepted suggestions as they would be for a cluster called ``name``."""
    renamed = design.model_copy(update={"name": name})
    changes = {}
    for path in _BUCKETS:
        bucket = paths.get(design, path) or ""
        suffix = bucket.rpartition("-")[2]
        if _SUFFIX.fullmatch(suffix) and bucket == suggest_bucket(design, path, suffix):
            changes[path] = suggest_bucket(renamed, path, suffix)
    return changes


def require_own_value(path: str, value: str | list[str] | None) -> None:
    """Raise ``AdvisorError`` if a typed value would leave the field empty, or is an example."""
    if not value:
        raise AdvisorError("Type a value, or leave the field empty to fill it in later.")
    if isinstance(value, list):
        examples = list(filter(is_example_cidr, value))
    else:
        examples = [value] if path in _BUCKETS and is_example_bucket(value) else []
    if examples:
        raise AdvisorError(f'"{examples[0]}" is reserved for examples. Type the real value.')


def can_go_without_domain(design: Design) -> bool:
    """Return whether plain HTTP may be offered. Routing between Regions needs DNS records."""
    return not (design.goals.compliance or design.regions.dns_routing)


def get_domain_answers(design: Design) -> dict[str, str]:
    """Return the answers that going without a domain replaces."""
    return {path: paths.get_plain(design, path) for path in WITHOUT_DOMAIN}


def choose_domain_answers(design: Design, earlier: Mapping[str, str]) -> dict[str, str]:
    """Return the TLS and DNS answers for a design that gets a domain again.

    They are the ``earlier`` answers, or else the defaults that work in this network.
    """
    answers = {_TLS: Tls.ACM.value, _DNS: ServiceDns.EXTERNAL_DNS.value}
    network = design.network
    if network.nat.mode is NatMode.NONE and network.node_subnets is NodeSubnets.PRIVATE:
        answers[_DNS] = ServiceDns.MANUAL.value  # external-dns could not reach Route 53
    answers |= earlier
    if uses_kops(design):
        answers |= disable_external_dns_without_zone(paths.replace(design, answers))
    return answers
