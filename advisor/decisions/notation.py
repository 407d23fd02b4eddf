"""The one-line notation for answers with several parts, as typed in the wizard and ``ask``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from ipaddress import ip_network
from typing import Final

from advisor.decisions.company_notation import format_roles, format_tags, parse_roles, parse_tags
from advisor.decisions.decision import Input, Value
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.sections.infrastructure import Subnet, Taint
from advisor.model.text import printable
from advisor.model.values.labels import is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import SubnetRole, TaintEffect

STRUCTURED_INPUTS: Final = frozenset(
    {Input.LABELS, Input.TAINTS, Input.SUBNETS, Input.TAGS, Input.ROLES}
)
"""The input types that use this notation."""

_SUBNET_ID: Final = re.compile(r"subnet-[0-9a-f]+")
_ZONE_ROLE_AND_ADDRESS: Final = 3


def format_structured_answer(kind: Input, value: Value) -> str:
    """Format an answer that is given as model objects or plain values."""
    if kind is Input.TAGS:
        return format_tags(value)
    if kind is Input.ROLES:
        return format_roles(value)
    if kind is Input.LABELS:
        return ", ".join(f"{key}={each}" for key, each in value.items())
    if kind is Input.TAINTS:
        taints = map(_get_fields, value)
        return ", ".join(
            f"{each['key']}{'=' if each['value'] else ''}{each['value']}:{each['effect']}"
            for each in taints
        )
    subnets = map(_get_fields, value)
    return ", ".join(
        " ".join(filter(None, (each["zone"], each["role"], each["id"], each["cidr"])))
        for each in subnets
    )


def _get_fields(item: Subnet | Taint | Mapping[str, Value]) -> Mapping[str, Value]:
    return item if isinstance(item, Mapping) else vars(item)


def parse_structured_answer(kind: Input, text: str, design: Design) -> Value:
    """Parse an answer into plain values. Raises ``AdvisorError``."""
    if kind is Input.TAGS:
        return parse_tags(text)
    if kind is Input.ROLES:
        return parse_roles(text)
    if kind is Input.SUBNETS:
        return _parse_subnets((each for each in text.split(",") if each.strip()), design)
    words = text.replace(",", " ").split()
    if kind is Input.LABELS:
        return dict(map(_parse_label, words))
    return [_parse_taint(word) for word in words]


def _parse_label(word: str) -> tuple[str, str]:
    key, equals, value = word.partition("=")
    if not (equals and is_valid_label_key(key) and is_valid_label_value(value)):
        raise _build_error("label", word, "key=value, such as team=payments")
    return key, value


def _parse_taint(word: str) -> dict[str, str]:
    pair, _, effect = word.partition(":")
    key, _, value = pair.partition("=")
    if not (is_valid_label_key(key) and is_valid_label_value(value)):
        raise _build_error("taint", word, "key=value:Effect, such as dedicated=batch:NoSchedule")
    if effect not in set(TaintEffect):
        *others, last = (f":{each}" for each in TaintEffect)
        raise _build_error("taint", word, f"{', '.join(others)} or {last} at the end")
    return {"key": key, "value": value, "effect": effect}


def _parse_subnets(entries: Iterable[str], design: Design) -> list[dict[str, Value]]:
    subnets = [_parse_subnet(entry.strip(), design) for entry in entries]
    ids = [each["id"] for each in subnets if each["id"]]
    if repeated := next((each for each in ids if ids.count(each) > 1), None):
        raise AdvisorError(f'Subnet "{repeated}" is listed more than once.')
    return subnets


def _parse_subnet(entry: str, design: Design) -> dict[str, Value]:
    words = entry.split()
    if len(words) < _ZONE_ROLE_AND_ADDRESS or words[1] not in set(SubnetRole):
        example = f"{design.placement.zones[0]} private subnet-0abc123 10.0.32.0/19"
        raise _build_error("subnet", entry, f"AZ, role, ID and CIDR, such as {example}")
    zone, role, *address = words
    if zone[:-1] != design.placement.region:
        raise _build_error("AZ", zone, f"an AZ in {design.placement.region}")
    subnet_id, cidr = parse_subnet_address(" ".join(address))
    # The notation has no place for free_ips and the like, so a known subnet keeps its values.
    known = (each for each in design.network.subnets if (each.zone, each.cidr) == (zone, cidr))
    kept = next((each.model_dump(mode="json") for each in known), {})
    return kept | {"zone": zone, "role": role, "cidr": cidr, "id": subnet_id}


def parse_subnet_address(text: str) -> tuple[str | None, str]:
    """Parse a CIDR and an optional subnet ID, in either order. Raises ``AdvisorError``."""
    words = text.split()
    ids = [word for word in words if _SUBNET_ID.fullmatch(word)]
    cidrs = [word for word in words if "/" in word]
    if len(cidrs) != 1 or len(ids) > 1 or len(words) != len(ids) + 1:
        raise _build_error("subnet", text, "an ID and a CIDR, such as subnet-0abc123 10.0.32.0/19")
    try:
        return next(iter(ids), None), str(ip_network(cidrs[0]))
    except ValueError:
        raise _build_error("CIDR", cidrs[0], "a network address such as 10.0.32.0/19") from None


def _build_error(what: str, text: str, expected: str) -> AdvisorError:
    return AdvisorError(f'Invalid {what} "{printable(text)}": expected {expected}.')
