"""Validate settings of the kubelet and kubeadm against ``data/checks/component_values.yaml``."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from ipaddress import ip_address, ip_network
from typing import Any, Final

from advisor.durations import parse_duration_seconds
from advisor.formats.objects.fields import is_unknown
from advisor.model.parse import parse_yaml
from advisor.model.text import printable
from advisor.resources import find_bundled_directory

_SCRIPT_TEXT: Final = re.compile(r"[$<`]|%[({s]|^_*[A-Z][A-Z0-9]*(?:_[A-Z0-9]*)+\b|^[A-Z]{5,}\b")
"""What only a script leaves in these settings. Elsewhere, ``$1`` or ``HTTPS`` is a real value."""
_NUMBER: Final = r"(?:\d+\.?\d*|\.\d+)"
_QUANTITY: Final = rf"\+?{_NUMBER}(?:[KMGTPE]i|[numkMGTPE]|[eE][-+]?\d+)?"
_LABEL: Final = r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
_DNS_NAME: Final = rf"{_LABEL}(?:\.{_LABEL})*"
_MAX_LENGTH: Final = 300
_MAX_SERVICE_BITS: Final = 20
_SECRET_FORMATS: Final = ("bootstrap_token", "certificate_key")


@cache
def load_value_rules(component: str) -> Mapping[str, Any]:
    """Return what ``kubelet`` or ``kubeadm`` accepts, by field."""
    path = find_bundled_directory("data") / "checks" / "component_values.yaml"
    rules: Mapping[str, Any] = parse_yaml(path.read_bytes(), name=path.name).tree[component]
    return rules


def is_placeholder(value: Any) -> bool:
    """Return whether a value is replaced before the program reads it."""
    return is_unknown(value) or (isinstance(value, str) and _SCRIPT_TEXT.search(value) is not None)


def parse_duration(value: Any) -> float | None:
    """Return the seconds of a Go duration such as ``1m30s``, or None if it is not one."""
    seconds = parse_duration_seconds(str(value)[:_MAX_LENGTH])
    return None if seconds is None else float(seconds)


def find_invalid_values(name: str, value: Any, rule: Mapping[str, Any]) -> Iterator[str]:
    """Yield what is wrong with the setting ``name``, as sentences without the final period."""
    if isinstance(value, list):
        for element in value:
            yield from find_invalid_values(name, element, rule)
    elif isinstance(value, Mapping):
        if "keys" not in rule:
            return
        for key, element in value.items():
            if key in rule["keys"]:
                yield from find_invalid_values(f"{name}[{key}]", element, rule)
            elif not is_placeholder(key):
                allowed = ", ".join(rule["keys"])
                yield f'{name} has the key "{printable(str(key))}", but accepts only {allowed}'
    elif value in (None, "") or is_placeholder(value):
        return
    elif expected := _describe_expected_value(str(value)[:_MAX_LENGTH], rule):
        shown = "" if rule.get("format") in _SECRET_FORMATS else f', not "{printable(str(value))}"'
        yield f"{name} must be {expected}{shown}"


def _describe_expected_value(text: str, rule: Mapping[str, Any]) -> str:
    """Return what ``text`` should be instead, or nothing if it is valid."""
    if "values" in rule:
        return "" if text in rule["values"] else f"one of {', '.join(rule['values'])}"
    if "range" in rule:
        low, high = rule["range"]
        if re.fullmatch(r"[-+]?\d+", text) and low <= int(text) <= (high or int(text)):
            return ""
        return f"a whole number from {low} to {high}" if high else f"a whole number, at least {low}"
    if "format" not in rule:
        return ""
    is_valid, expected = _FORMATS[rule["format"]]
    return "" if is_valid(text) else expected


def _is_ip_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return True


def _is_endpoint(text: str) -> bool:
    host = re.sub(r":\d+$", "", text).strip("[]")
    return _is_ip_address(text) or _is_ip_address(host) or bool(re.fullmatch(_DNS_NAME, host))


def list_host_bits(text: str) -> dict[int, int]:
    """Return the host bits of one or two CIDRs by IP version; empty if they are invalid."""
    cidrs = [cidr.strip() for cidr in text.split(",")]
    try:
        networks = [ip_network(cidr, strict=False) for cidr in cidrs if "/" in cidr]
    except ValueError:
        return {}
    bits: dict[int, int] = {
        network.version: network.max_prefixlen - network.prefixlen for network in networks
    }
    return bits if len(bits) == len(cidrs) else {}


def _is_service_range(text: str) -> bool:
    bits = list_host_bits(text).values()
    return bool(bits) and all(4 <= count <= _MAX_SERVICE_BITS for count in bits)


def _match(pattern: str) -> Callable[[str], object]:
    return lambda text: re.fullmatch(pattern, text)


_FORMATS: Final[Mapping[str, tuple[Callable[[str], object], str]]] = {
    "absolute_path": (_match(r"(?:/|[A-Za-z]:).*"), "an absolute path"),
    "bootstrap_token": (
        _match(r"[a-z0-9]{6}\.[a-z0-9]{16}"),
        "6 and 16 lowercase letters or digits, joined by a period",
    ),
    "certificate_key": (_match(r"[0-9a-fA-F]{64}"), "64 hexadecimal digits"),
    "certificate_name": (
        lambda text: _is_ip_address(text) or re.fullmatch(rf"(?:\*\.)?{_DNS_NAME}", text),
        "an IP address or a lowercase DNS name",
    ),
    "cpu_list": (_match(r"\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*"), "a list of CPUs, such as 0,2-3"),
    "dns_name": (_match(_DNS_NAME), "a lowercase DNS name"),
    "duration": (
        lambda text: parse_duration(text) is not None,
        "a duration in s, m or h, such as 90s",
    ),
    "endpoint": (_is_endpoint, "a lowercase DNS name or an IP address, with an optional port"),
    "host_and_port": (_match(r"(?:\[.*\]|[^:]*):[^:]*"), "a host and a port, such as api:6443"),
    "ip_address": (_is_ip_address, "an IP address"),
    "quantity": (_match(_QUANTITY), "a quantity, such as 500m or 512Mi"),
    "service_subnets": (_is_service_range, "a CIDR from /12 to /28, or from /108 to /124 for IPv6"),
    "subnets": (list_host_bits, "a CIDR, or one for each IP family"),
    "threshold": (_match(rf"{_QUANTITY}|{_NUMBER}%"), "a quantity or percentage, such as 500Mi"),
    "url": (_match(r"[a-zA-Z][-+.\w]*:.*"), "a URL, such as https://etcd:2379"),
}
