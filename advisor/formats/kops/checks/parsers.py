"""Parsers for the string formats in kops manifests, matching the Go libraries that kops uses."""

from __future__ import annotations

import json
import re
from base64 import b64decode
from functools import lru_cache
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from itertools import pairwise
from typing import Any, Final, NoReturn

from advisor.model.values.labels import is_valid_label_key, is_valid_label_value

Network = IPv4Network | IPv6Network


_MAX_DIGITS: Final = 19  # in a 64-bit integer
_SEMVER: Final = re.compile(
    r"(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)"
    r"(?:-[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?(?:\+[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?"
)
_IN_A_URL: Final = re.compile(r"/v1\.(\d+)\.")
_CONTROL: Final = re.compile(r"[\x00-\x1f\x7f]")
_BAD_ESCAPE: Final = re.compile(r"%(?![0-9A-Fa-f]{2})")
_SCHEME: Final = re.compile(r"[A-Za-z][A-Za-z0-9+.-]*:")
_HOST: Final = re.compile(r"(\[[^\]]*\]|[^ \"<>\\^`{|}:\[\]]*)(:[0-9]*)?")
_QUANTITY: Final = re.compile(
    r"[+-]?(?:\d+\.?\d*|\.\d+)(?:[numkMGTPE]?|[KMGTPE]i|[eE][+-]?\d+)", re.ASCII
)

Version = tuple[int, int, int]


@lru_cache(maxsize=256)
def parse_cidr(text: str) -> Network | None:
    """Parse a CIDR as Go's net.ParseCIDR does, clearing host bits. Return None if invalid."""
    address, slash, mask = text.partition("/")
    if not slash or not (mask.isascii() and mask.isdigit()) or len(mask) > 3 or "%" in address:
        return None
    try:
        return ip_network(text, strict=False)
    except ValueError:
        return None


def has_host_bits(text: str) -> bool:
    """Return whether ``text`` is a valid CIDR with host bits set."""
    found = parse_cidr(text)
    return found is not None and ip_address(text.partition("/")[0]) != found.network_address


def is_subnet_of(inner: Network, outer: Network) -> bool:
    """Return whether ``inner`` is within ``outer`` and of the same IP family."""
    if isinstance(inner, IPv4Network) and isinstance(outer, IPv4Network):
        return inner.subnet_of(outer)
    if isinstance(inner, IPv6Network) and isinstance(outer, IPv6Network):
        return inner.subnet_of(outer)
    return False


def is_ip_address(text: str, family: int = 0) -> bool:
    """Return whether Go's net.ParseIP accepts ``text``, optionally only for IP version 4 or 6."""
    try:
        found = ip_address(text)
    except ValueError:
        return False
    if "%" in text:
        return False
    mapped = found.version == 6 and found.ipv4_mapped is not None
    return not family or (4 if mapped else found.version) == family


def parse_semver(text: str) -> Version | None:
    """Parse a version as blang/semver does in strict mode, or return None."""
    found = _SEMVER.fullmatch(text)
    if found is None or max(map(len, found.group(1, 2, 3))) > _MAX_DIGITS:
        return None
    return int(found[1]), int(found[2]), int(found[3])


def parse_tolerant_semver(text: str) -> Version | None:
    """Parse a version as blang/semver does in tolerant mode (v1.36, 1, 01.2.3), or return None."""
    parts = text.strip().removeprefix("v").split(".", 2)
    for i, part in enumerate(parts):
        if len(part) > 1:
            bare = part.lstrip("0")
            parts[i] = bare if bare and bare[0].isdigit() else "0" + bare
    if len(parts) < 3:
        if any(sign in parts[-1] for sign in "+-"):
            return None
        parts += ["0"] * (3 - len(parts))
    return parse_semver(".".join(parts))


def parse_kubernetes_version(text: str) -> Version | None:
    """Parse a Kubernetes version or build URL as kops does, or return None."""
    found = parse_tolerant_semver(text)
    if found is None and (build := _IN_A_URL.search(text)):
        return 1, int(build[1]), 0
    return found


def format_minor_version(version: Version) -> str:
    """Format a version as ``MAJOR.MINOR``."""
    return f"{version[0]}.{version[1]}"


def is_quantity(text: str) -> bool:
    """Return whether ``text`` is a Kubernetes quantity such as 200m or 1Gi."""
    return _QUANTITY.fullmatch(text) is not None


def get_arn_resource(text: str) -> str | None:
    """Return the resource part of an ARN, or None if ``text`` is not an ARN."""
    parts = text.split(":", 5)
    return parts[5] if parts[0] == "arn" and len(parts) == 6 else None


def parse_ssh_public_key(text: str) -> bytes | None:
    """Return the first SSH public key in ``text`` if its encoded type matches its declared type."""
    for line in text.splitlines():
        words = line.split()
        for kind, encoded in pairwise(words):
            try:
                data = b64decode(encoded, validate=True)
            except ValueError:
                continue
            parts = _split_ssh_key_fields(data)
            if not line.startswith("#") and data[4 : 4 + len(kind)] == kind.encode() != b"":
                return data if len(parts) > 1 and parts[0] == kind.encode() else None
    return None


def _split_ssh_key_fields(data: bytes) -> list[bytes]:
    """Split a key blob into its length-prefixed fields. Return [] if it is truncated."""
    parts: list[bytes] = []
    at = 0
    while at < len(data):
        end = at + 4 + int.from_bytes(data[at : at + 4], "big")
        if at + 4 > len(data) or end > len(data):
            return []
        parts.append(data[at + 4 : end])
        at = end
    return parts


def is_url(text: str) -> bool:
    """Return whether Go's net/url.Parse accepts ``text``, which includes relative references."""
    if _CONTROL.search(text) or _BAD_ESCAPE.search(text.partition("?")[0]):
        return False
    scheme = _SCHEME.match(text)
    rest = text[scheme.end() :] if scheme else text
    if not scheme and ":" in rest.partition("/")[0].partition("?")[0]:
        return False
    if not rest.startswith("//"):
        return True
    host = re.split("[/?#]", rest[2:], maxsplit=1)[0].rpartition("@")[2]
    return _HOST.fullmatch(host) is not None


def get_url_scheme_and_host(text: str) -> tuple[str, str]:
    """Return a URL's scheme and host, using empty strings for missing parts."""
    from urllib.parse import urlsplit

    try:
        found = urlsplit(text)
    except ValueError:
        return "", ""
    return found.scheme, found.netloc


_MAX_PORT: Final = 65535


def is_port_range(text: str) -> bool:
    """Return whether ``text`` is ``PORT``, ``FIRST-LAST`` or ``FIRST+COUNT``."""
    text = text.strip()
    sign = "-" if "-" in text else "+"
    first, found, last = text.partition(sign)
    low = _parse_port(first)
    high = _parse_port(last) if found else low
    if low is None or high is None:
        return False
    return low <= (min(low + high, _MAX_PORT) if found == "+" else high)


def _parse_port(text: str) -> int | None:
    return int(text) if text.isascii() and text.isdigit() and int(text) <= _MAX_PORT else None


def is_address_in_cidr(address: str, around: str) -> bool:
    """Return whether an IP address is within a CIDR, or True if the CIDR is invalid."""
    own, outer = parse_cidr(f"{address}/{ip_address(address).max_prefixlen}"), parse_cidr(around)
    return own is None or outer is None or is_subnet_of(own, outer)


def suggest_cidr_fix(text: str) -> str:
    """Return the remediation for an invalid CIDR."""
    try:
        found = ip_address(text)
    except ValueError:
        return "Use CIDR notation, such as 10.0.0.0/16."
    return f"Add a prefix length, such as {text}/{32 if found.version == 4 else 64}."


def is_netip_prefix(text: str) -> bool:
    """Return whether Go's netip.ParsePrefix accepts ``text``. Host bits are allowed."""
    mask = text.partition("/")[2]
    return parse_cidr(text) is not None and str(int(mask)) == mask


_INDEXED_IPV6_CIDR: Final = re.compile(r"/(\d+)#([a-f0-9]+)")


def is_indexed_ipv6_cidr(text: str) -> bool:
    """Return whether ``text`` has the form ``/64#1``, meaning the second /64 in the VPC."""
    found = _INDEXED_IPV6_CIDR.fullmatch(text)
    return found is not None and int(found[1]) <= 128 and int(found[2], 16) < 2**63


def is_calico_autodetection_method(text: str, key: str) -> bool:
    """Return whether ``text`` is a Calico IP autodetection method for the family in ``key``."""
    parts = text.split("=")
    if len(parts) != 2:
        return text == "first-found"  # kops crashes on any other bare word
    if parts[0] == "first-found":
        return True
    if parts[0] == "can-reach":
        return is_ip_address(parts[1], 4 if key.startswith("ipv4") else 6)
    return parts[0] in ("interface", "skip-interface") and _are_valid_regexes(parts[1])


def _are_valid_regexes(text: str) -> bool:
    found = re.split(r"\s*,\s*", text)
    try:
        for each in found:
            re.compile(each)
    except re.error:
        return False
    return bool(found[0])


_SCHEMES: Final = frozenset(
    {"azureblob", "do", "file", "gs", "hos", "linode", "memfs", "s3", "scw", "swift"}
)


def describe_invalid_store(key: str, text: str) -> str:
    """Return why kops cannot write to a store URL, or an empty string if it can."""
    scheme = text.partition("://")[0] if "://" in text else "file"
    if scheme == "file":
        # kops mirrors keys and secrets to a location that nodes can read, but not the config.
        return "which is a local directory that nodes cannot read" if key == "configBase" else ""
    if scheme == "k8s" and key != "secretStore":
        return "which kops cannot write to"
    if scheme not in _SCHEMES | {"k8s"}:
        return "which is not a store type that kops supports"
    if scheme == "s3" and not get_url_scheme_and_host(text)[1]:
        return "which has no bucket name"
    return ""


_HASHES: Final = {"md5": 32, "sha1": 40, "sha256": 64}
_HEXADECIMAL: Final = re.compile("[0-9a-fA-F]*")


def is_file_hash(text: str) -> bool:
    """Return whether kops accepts ``text`` as a file hash, with or without an algorithm prefix."""
    kind, colon, digits = text.rpartition(":")
    lengths = [_HASHES.get(kind)] if colon else list(_HASHES.values())
    return len(digits) in lengths and _HEXADECIMAL.fullmatch(digits) is not None


def is_etcd_version_supported(text: str, newest: str) -> bool:
    """Return whether etcd ``text`` has the same minor version as ``newest`` and is not newer."""
    found, last = parse_semver(text.removeprefix("v")), parse_semver(newest)
    if found is None or last is None or "-" in text:
        return False
    return found[:2] == last[:2] and found <= last


# IAM policies


def parse_policy_statements(text: str) -> list[dict[str, Any]] | None:
    """Parse IAM statements, or return None. Keys are lowercased because Go ignores their case."""
    try:
        found = json.loads(text, parse_constant=_reject_json_constant)
    except (ValueError, RecursionError):
        return None
    if not isinstance(found, list | None):
        return None
    lowered = []
    for each in found or []:
        if not isinstance(each, dict | None):
            return None
        one = {key.lower(): value for key, value in (each or {}).items()}
        if not _has_valid_statement_types(one):
            return None
        lowered.append(one)
    return lowered


def _reject_json_constant(_: str) -> NoReturn:
    raise ValueError


def _has_valid_statement_types(statement: dict[str, Any]) -> bool:
    texts = all(isinstance(statement.get(key), str | list | None) for key in ("action", "resource"))
    mappings = all(isinstance(statement.get(key) or {}, dict) for key in ("condition", "principal"))
    return isinstance(statement.get("effect"), str | None) and texts and mappings


def list_statement_effects(text: str) -> list[list[Any]]:
    """Return the 1-based number and the effect of each IAM statement."""
    return [
        [i, each.get("effect") or ""]
        for i, each in enumerate(parse_policy_statements(text) or [], 1)
    ]


# Instance groups

_EFFECTS: Final = ("NoSchedule", "PreferNoSchedule", "NoExecute")
_RESERVED_TAGS: Final = ("Name", "KubernetesCluster")
_RESERVED_TAG_PREFIXES: Final = ("kubernetes.io/cluster/", "k8s.io/role/", "kops.k8s.io/")


def is_reserved_kops_tag(key: str) -> bool:
    """Return whether kops reserves this tag key."""
    return key in _RESERVED_TAGS or key.startswith(_RESERVED_TAG_PREFIXES)


def is_taint_accepted_by_kubelet(text: str) -> bool:
    """Return whether the kubelet accepts a taint. Taints that kops rejects first return True."""
    stated, _, effect = text.partition(":")
    key, _, value = stated.partition("=")
    return ":" in effect or (
        effect in _EFFECTS and is_valid_label_key(key) and is_valid_label_value(value)
    )


def is_static_capacity_enabled(gates: str) -> bool:
    """Return whether Karpenter's feature gates allow a static node count."""
    if not gates:
        return True
    enabled = False
    for each in gates.split(","):
        name, sign, value = each.partition("=")
        if sign and name.strip() == "StaticCapacity":
            enabled = value.strip().lower() == "true"
    return enabled


def is_karpenter_ami_reference(text: str) -> bool:
    """Return whether Karpenter can resolve ``text`` to an AMI."""
    text = text.strip()
    if not text or text.startswith("ami-"):
        return True
    if "://" in text or text == "ssm:":
        return False
    owner, slash, name = text.partition("/")
    return text.startswith("ssm:") or not slash or bool(owner and name)


_PERCENT: Final = re.compile(r"([+-]?\d+)%")


def resolve_int_or_percent(value: Any, of: int, *, up: bool) -> int | None:
    """Return an integer, or a percentage of ``of``. Return None if ``value`` is invalid."""
    if isinstance(value, int | float):
        return int(value)
    found = _PERCENT.fullmatch(value) if isinstance(value, str) else None
    if found is None:
        return None
    share = int(found[1]) * of
    return -(-share // 100) if up else share // 100


ARCHITECTURE: Final = re.compile(r"(?<![a-z0-9])(amd64|x86_64|x86-64|arm64|aarch64)(?![a-z0-9])")
"""Matches the CPU architecture in an AMI name."""


def is_patch_release_listed(version: str, newest: list[str]) -> bool:
    """Return whether ``version`` is one of ``newest`` or an earlier patch release of one."""
    wanted = parse_semver(version) or ()
    releases = (parse_semver(text) or () for text in newest)
    return any(wanted[:2] == release[:2] and wanted <= release for release in releases)
