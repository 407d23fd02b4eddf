"""The example values that presets and default answers use for a user's own resources."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Final

from advisor.model.design import Design, is_imported
from advisor.model.vocabulary import ApiLoadBalancer, NodeSubnets, Scheme

EXAMPLE_HOSTED_ZONE: Final = "example.com"
_EXAMPLE_BUCKET: Final = "example-com"
"""The part of a bucket name that rule STO-016 reports."""
EXAMPLE_DISCOVERY_STORE: Final = f"s3://{_EXAMPLE_BUCKET}-oidc"
_DOCUMENTATION_CIDRS: Final = ("192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "2001:db8::/32")


def is_example_cidr(cidr: str) -> bool:
    """Return whether a CIDR lies in one that is reserved for documentation."""
    network = ip_network(cidr)
    return any(
        network.prefixlen >= example.prefixlen and network[0] in example
        for example in map(ip_network, _DOCUMENTATION_CIDRS)
    )


def list_example_cidrs(design: Design) -> list[str]:
    """Return the example CIDRs in the allowlist of a public API."""
    plane = design.control_plane
    is_on_public_nodes = (
        plane.api_load_balancer == ApiLoadBalancer.NONE
        and design.network.node_subnets == NodeSubnets.PUBLIC
    )
    is_public = plane.managed or plane.api_scheme == Scheme.PUBLIC or is_on_public_nodes
    if not (plane.endpoint.public and is_public):
        return []
    return [cidr for cidr in plane.endpoint.public_cidrs if is_example_cidr(cidr)]


def lacks_subnets(design: Design) -> bool:
    """Return whether the design uses an existing VPC, in which its subnets are only invented."""
    return bool(design.network.vpc_id) and not design.network.subnets and not is_imported(design)


def is_example_bucket(location: str | None) -> bool:
    """Return whether an S3 location is a preset's example."""
    return location is not None and _EXAMPLE_BUCKET in location


def list_example_bucket_paths(design: Design) -> list[str]:
    """Return the paths of the fields that still name an example bucket."""
    buckets = {
        "provisioner.state_store": design.provisioner.state_store,
        "identity.discovery_store": design.identity.discovery_store,
    }
    return [path for path, location in buckets.items() if is_example_bucket(location)]
