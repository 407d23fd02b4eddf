"""Arithmetic on CIDRs, and the ranges that AWS accepts beside each other in a VPC."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Final

Network = IPv4Network | IPv6Network

PRIVATE_BLOCKS: Final = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
"""RFC 1918."""
SHARED_BLOCK: Final = "100.64.0.0/10"
"""RFC 6598. Any VPC accepts a secondary CIDR from it."""
_IPV4_BITS: Final = 32


@lru_cache(maxsize=4096)
def _parse(cidr: str) -> Network:
    return ip_network(cidr)


def count_addresses(cidr: str) -> int:
    """Return the size of ``cidr``."""
    return _parse(cidr).num_addresses


def get_prefix_length(cidr: str) -> int:
    """Return the number after the slash."""
    return _parse(cidr).prefixlen


def fit_prefix_length(addresses: int) -> int:
    """Return the prefix length of the smallest IPv4 CIDR with that many addresses."""
    return _IPV4_BITS - max(0, addresses - 1).bit_length()


def networks_overlap(one: Network | None, other: Network | None) -> bool:
    """Return whether two networks share an address. Those of different IP families never do."""
    if one is None or other is None:
        return False
    return one.version == other.version and one.overlaps(other)


def find_overlap(cidr: str, others: Iterable[str]) -> str | None:
    """Return the first of ``others`` that shares an address with ``cidr``."""
    network = _parse(cidr)
    return next((other for other in others if networks_overlap(network, _parse(other))), None)


def contains_cidr(outer: str, inner: str) -> bool:
    """Return whether every address of ``inner`` is in ``outer``."""
    whole, part = _parse(outer), _parse(inner)
    return part.network_address in whole and part.prefixlen >= whole.prefixlen


def find_free_cidr(
    blocks: Sequence[str], lengths: Iterable[int], taken: Iterable[str]
) -> str | None:
    """Return the first IPv4 CIDR in ``blocks`` that avoids ``taken``, for each length in turn."""
    networks = [network for network in map(_parse, taken) if isinstance(network, IPv4Network)]
    spans = sorted((int(network[0]), int(network[-1])) for network in networks)
    for length in lengths:
        size = 2 ** (_IPV4_BITS - length)
        for block in map(_parse, blocks):
            start = int(block[0])
            for first, last in spans:
                if first < start + size and last >= start:
                    start = (last // size + 1) * size
            if start + size - 1 <= int(block[-1]):
                return str(IPv4Network((start, length)))
    return None


def can_associate_cidr(secondary: str, associated: Sequence[str]) -> bool:
    """Return whether EC2 adds ``secondary`` to a VPC that has ``associated``, primary CIDR first.

    Source: Amazon VPC User Guide, "IPv4 CIDR block association restrictions", read 2026-12-28.
    """
    if find_overlap(secondary, ("172.31.0.0/16", "198.19.0.0/16")):
        return False
    if contains_cidr("10.0.0.0/16", secondary) and find_overlap("10.0.0.0/15", associated):
        return False
    block = find_overlap(secondary, PRIVATE_BLOCKS)
    return block is None or contains_cidr(block, associated[0])
