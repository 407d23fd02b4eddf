"""Strict ClusterConfig decoding that matches eksctl, and value parsers for the checks."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cache
from ipaddress import ip_address, ip_network
from math import isfinite
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.file_checks import (
    STATED,
    CheckDefinitions,
    describe_value_type,
    format_value,
)
from advisor.formats.importing.key_suggestions import Fields, ToolSchema
from advisor.formats.yaml.documents import Tree, parse_documents
from advisor.resources import find_bundled_directory
from advisor.rules.functions import version_at_least

EKSCTL: Final = "0.230"
"""The eksctl release that these checks were derived from (0.230.0)."""

ENTRIES: Final = CheckDefinitions(
    "eksctl",
    (
        "document",
        "network",
        "addons",
        "features",
        "cluster",
        "iam",
        "addresses",
        "groups",
        "outposts",
        "access",
        "machines",
        "vpc",
        "stacks",
        "traps",
    ),
)


def build_diagnostic(number: int, path: Place, message: str, remedy: str = "") -> Diagnostic:
    """Build the finding of check ``number`` for ``path`` in the first document."""
    return ENTRIES.by_number[number].diagnostic((0, *path), message, remedy, EKSCTL)


_VERSION: Final = re.compile(
    r"v?([0-9]+(?:\.[0-9]+)*?)"
    r"(-?(?:[0-9]+[0-9A-Za-z\-~]*|[A-Za-z\-~]+[0-9A-Za-z\-~]*)(?:\.[0-9A-Za-z\-~]+)*)?"
    r"(?:\+[0-9A-Za-z\-~]+(?:\.[0-9A-Za-z\-~]+)*)?"
)
_KUBERNETES: Final = re.compile(r"v?(\d+)(?:\.(\d+)(?:\.(\d+)(?:[-+].*)?)?)?")


def is_cidr(text: str) -> bool:
    """Return whether Go's net.ParseCIDR accepts ``text``. Host bits are allowed."""
    address, slash, mask = text.partition("/")
    if not slash or not (mask.isascii() and mask.isdigit()) or "%" in address:
        return False
    try:
        bits = ip_address(address).max_prefixlen
    except ValueError:
        return False
    return int(mask[:4]) <= bits


def is_arn(text: str) -> bool:
    """Return whether the AWS SDK parses ``text`` as an ARN: six parts, starting with ``arn``."""
    return text.startswith("arn:") and text.count(":") >= 5


def get_arn_part(text: str, number: int) -> str:
    """Return part ``number`` of an ARN (1: partition, 2: service, 5: resource)."""
    return text.split(":", 5)[number]


def parse_version(text: str) -> tuple[tuple[int, ...], bool] | None:
    """Parse a version as hashicorp/go-version does; return its numbers and whether it is final."""
    found = _VERSION.fullmatch(text)
    if found is None:
        return None
    numbers = tuple(int(part[:9]) for part in found[1].split("."))
    return (*numbers, *(0,) * (3 - len(numbers))), not found[2]


def parse_kubernetes_version(text: str) -> tuple[int, int, int] | None:
    """Parse a Kubernetes version, or return None if eksctl cannot parse it."""
    found = _KUBERNETES.fullmatch(text.strip())
    return (int(found[1]), int(found[2] or 0), int(found[3] or 0)) if found else None


def is_kubernetes_at_least(text: str, minimum: str) -> bool:
    """Return whether ``text`` is a valid Kubernetes version of ``minimum`` or later."""
    found, least = parse_kubernetes_version(text), parse_kubernetes_version(minimum)
    return found is not None and least is not None and found >= least


# Keys and types.

_ROOT: Final = "ClusterConfig"
_LIST: Final = re.compile(r"\[\](.+)")
_MAP: Final = re.compile(r"map\[string\](.+)")
_TYPE_DESCRIPTIONS: Final[dict[str, str]] = {
    "string": "a string",
    "bool": "true or false",
    "int": "an integer",
    "float": "a number",
    "object": "a mapping",
}

_STRING_MAP: Final = "map[string]string"
_CUSTOM_DECODED_TYPES: Final[Mapping[str, Mapping[str, str]]] = {
    "IdentityProvider": {
        "type": "string",
        "name": "string",
        "issuerURL": "string",
        "clientID": "string",
        "usernameClaim": "string",
        "usernamePrefix": "string",
        "groupsClaim": "string",
        "groupsPrefix": "string",
        "requiredClaims": _STRING_MAP,
        "tags": _STRING_MAP,
    },
}
"""Types with custom decoders (identity_provider.go), which the JSON schema omits."""

_LENIENT: Final = frozenset({"AZSubnetSpec", "IdentityProvider"})
"""Types in which eksctl ignores unknown keys and matches keys case-insensitively."""
_POINTERS: Final = frozenset(
    {
        "NodeGroup", "ManagedNodeGroup", "Addon", "ClusterIAMServiceAccount", "IAMIdentityMapping",
        "FargateProfile", "RemoteNetwork", "VolumeMapping",
    }
)  # fmt: skip
"""List element types that eksctl dereferences without a nil check."""
_DEREFERENCED_AFTER_VALIDATION: Final = frozenset({"FargateProfile", "RemoteNetwork"})
_HEADER: Final = frozenset({"kind", "apiversion"})
_PROVIDER: Final = "IdentityProvider"
_OIDC: Final = "oidc"
_CIDRS: Final = frozenset({("ClusterVPC", "cidr"), ("AZSubnetSpec", "cidr")})
_ARNS: Final = frozenset(
    {
        ("AccessEntry", "principalARN"), ("AccessPolicy", "policyARN"),
        ("AutoModeConfig", "nodeRoleARN"), ("AutoModeConfig", "permissionsBoundaryARN"),
    }
)  # fmt: skip
_UNKNOWN_FIELD_REMEDY: Final = (
    "Remove the field, or run `eksctl utils schema` to list the valid fields."
)

_INT64_LIMIT: Final = 2**63


class _EksctlMissingValue:
    """Sentinel for a null or discarded value."""


_NOTHING: Final = _EksctlMissingValue()


@cache
def _load_schema_types() -> dict[str, dict[str, Any]]:
    rows = json.loads((find_bundled_directory("data") / "eksctl_fields.json").read_text("utf-8"))[
        "rows"
    ]
    return {row["type"]: row for row in rows}


@cache
def get_type_fields(kind: str) -> Mapping[str, str]:
    """Return the fields of a config type, mapped to their types."""
    known = _CUSTOM_DECODED_TYPES.get(kind)
    found: Mapping[str, str] = known if known is not None else _load_schema_types()[kind]["fields"]
    return found


@cache
def _get_field_first_releases(kind: str) -> Mapping[str, str]:
    """Return the newer fields of a type, mapped to the release that introduced them."""
    found: Mapping[str, str] = _load_schema_types().get(kind, {}).get("since", {})
    return found


@cache
def _build_schema() -> ToolSchema:
    types: dict[str, Fields] = {
        kind: get_type_fields(kind) for kind in (*_load_schema_types(), *_CUSTOM_DECODED_TYPES)
    }
    return ToolSchema("eksctl", types, {"": _ROOT})


@cache
def get_enum_values(kind: str, field: str) -> tuple[str, ...]:
    """Return a field's enum values from the schema. For some fields, eksctl accepts more."""
    return tuple(_load_schema_types()[kind].get("words", {}).get(field, ()))


class ClusterConfigDecoder:
    """Decodes one document into its valid values (``tree``) and its errors (``diagnostics``)."""

    def __init__(self, document: Tree, release: str) -> None:
        self._release = release
        self.diagnostics: list[Diagnostic] = []
        self.tree: Tree = self._decode_object(document, _ROOT, ())

    def _decode_value(self, value: Any, kind: str, path: Place) -> Any:
        if value is None:
            return _NOTHING
        if kind == "FluxFlags":
            kind = _STRING_MAP
        if element := _LIST.fullmatch(kind):
            return self._decode_list(value, element[1], path)
        if element := _MAP.fullmatch(kind):
            return self._decode_map(value, element[1], path)
        if kind in _TYPE_DESCRIPTIONS:
            return self._decode_scalar(value, kind, path)
        if not isinstance(value, dict):
            return self._report_wrong_type(value, "a mapping", path)
        return self._decode_object(value, kind, path)

    def _report_wrong_type(self, value: Any, wanted: str, path: Place) -> _EksctlMissingValue:
        message = (
            f"{format_field_path(path)} is {describe_value_type(value)}, but eksctl expects "
            f"{wanted}."
        )
        self.diagnostics.append(
            build_diagnostic(5, path, message, _suggest_type_fix(value, wanted, path))
        )
        return _NOTHING

    def _decode_scalar(self, value: Any, kind: str, path: Place) -> Any:
        number = (
            isinstance(value, int) and not isinstance(value, bool) and abs(value) < _INT64_LIMIT
        )
        fits = {
            "string": isinstance(value, str),
            "bool": isinstance(value, bool),
            "int": number,
            "float": number or (isinstance(value, float) and isfinite(value)),
            "object": isinstance(value, dict),
        }[kind]
        return value if fits else self._report_wrong_type(value, _TYPE_DESCRIPTIONS[kind], path)

    def _decode_list(self, value: Any, kind: str, path: Place) -> Any:
        if kind == "NodeGroupTaint" and isinstance(value, dict) and path[0] == "nodeGroups":
            return self._decode_legacy_taints(value, path)
        if not isinstance(value, list):
            return self._report_wrong_type(value, "a list", path)
        found = []
        for i, item in enumerate(value):
            if item is None and kind in _POINTERS:
                self.diagnostics.append(
                    build_diagnostic(
                        12 if kind in _DEREFERENCED_AFTER_VALIDATION else 11,
                        (*path, i),
                        f"{format_field_path((*path, i))} is empty.",
                        "Complete the list entry, or remove its leading dash.",
                    )
                )
            if item is None and kind == _PROVIDER:
                item = {}  # its custom decoder also runs on null
            sound = self._decode_value(item, kind, (*path, i))
            if sound is _NOTHING:
                sound = "" if kind == "string" else {}
            found.append(sound)
        return found

    def _decode_legacy_taints(self, value: Tree, path: Place) -> Any:
        """Decode the legacy ``key: value:effect`` form, which self-managed groups accept."""
        odd = next((key for key, text in value.items() if not isinstance(text, str)), None)
        if odd is not None:
            return self._report_wrong_type(
                value[odd], "a string such as value:NoSchedule", (*path, odd)
            )
        found = []
        for key, text in value.items():
            parts = text.split(":")
            taint = {"key": key, "value": parts[0] if len(parts) == 2 else ""}
            if len(parts) < 3:
                taint["effect"] = parts[-1]
            found.append(taint)
        return found

    def _decode_map(self, value: Any, kind: str, path: Place) -> Any:
        if not isinstance(value, dict):
            return self._report_wrong_type(value, "a mapping", path)
        found = {}
        for key, item in value.items():
            sound = self._decode_value(item, kind, (*path, key))
            if sound is _NOTHING:
                sound = "" if kind == "string" else {}
            found[key] = sound
        return found

    def _decode_object(self, value: Tree, kind: str, path: Place) -> Tree:
        known = get_type_fields(kind)
        found: Tree = {}
        for key, item in value.items():
            name = key if key in known else _find_case_insensitive_field(key, known)
            if name is None:
                self._report_unknown_field(key, value, kind, path)
                continue
            if (since := _get_field_first_releases(kind).get(name)) and not version_at_least(
                self._release, since
            ):
                self._report_field_too_new(key, since, path)
                continue
            sound = self._decode_value(item, known[name], (*path, key))
            if isinstance(sound, _EksctlMissingValue):
                if known[name] == "string" and _is_number(item):
                    found[name] = format_value(item)  # continue as if it were quoted
                continue
            if not self._check_cidr_or_arn(sound, kind, name, (*path, key)):
                continue
            if name == key or kind in _LENIENT:
                found[name] = sound
            elif path or name.lower() not in _HEADER:
                self._report_miscapitalized_field(key, name, path)
        if kind == _PROVIDER and found.get("type") != _OIDC:
            self._report_invalid_provider_type(found, path)
        return found

    def _check_cidr_or_arn(self, value: Any, kind: str, name: str, path: Place) -> bool:
        if (kind, name) in _CIDRS and not is_cidr(value):
            message = (
                f"{format_field_path(path)} is {format_value(value)}, which is not a valid CIDR."
            )
            remedy = "Use CIDR notation, such as 10.0.0.0/16."
            self.diagnostics.append(build_diagnostic(6, path, message, remedy))
            return False
        if (kind, name) in _ARNS and not is_arn(value):
            message = f"{format_field_path(path)} is {format_value(value)}, which is not an ARN."
            remedy = "Use the full ARN, such as arn:aws:iam::111122223333:role/name."
            self.diagnostics.append(build_diagnostic(7, path, message, remedy))
            return False
        return True

    def _report_invalid_provider_type(self, found: Tree, path: Place) -> None:
        stated = format_value(found.get("type") or "")
        message = f"The identity provider type is {stated}, but eksctl supports only {_OIDC}."
        self.diagnostics.append(build_diagnostic(8, path, message, f"Set type: {_OIDC}."))

    def _report_unknown_field(self, key: str, section: Tree, kind: str, path: Place) -> None:
        place = (*path, key)
        meant = _build_schema().suggest_key_fix(key, section[key], kind, section.keys())
        remedy = meant.remedy or _UNKNOWN_FIELD_REMEDY
        if kind in _LENIENT:
            message = (
                f"{format_field_path(place)} is not a known field, so eksctl silently ignores it."
            )
            found = build_diagnostic(4, place, message, remedy)
        else:
            message = (
                f"{format_field_path(place)} is not a known field, so eksctl rejects the file."
            )
            found = build_diagnostic(3, place, message, remedy)
        self.diagnostics.append(replace(found, rename=meant.rename))

    def _report_field_too_new(self, key: str, since: str, path: Place) -> None:
        place = (*path, key)
        message = (
            f"{format_field_path(place)} is not a known field in eksctl {self._release}, which "
            f"rejects the "
            f"file."
        )
        remedy = f"Upgrade to eksctl {since} or later, or remove the field."
        self.diagnostics.append(build_diagnostic(3, place, message, remedy))

    def _report_miscapitalized_field(self, key: str, name: str, path: Place) -> None:
        place = (*path, key)
        message = (
            f"eksctl silently ignores {format_field_path(place)} because field names are "
            f"case-sensitive."
        )
        found = build_diagnostic(4, place, message, f"Rename the field to {name}.")
        self.diagnostics.append(replace(found, rename=name))


def check_kind_and_api_version(document: Tree) -> Iterator[Diagnostic]:
    """Report a ``kind`` or ``apiVersion`` that eksctl does not accept."""
    lower = {key.lower(): value for key, value in document.items()}  # decoded separately
    kind, version = lower.get("kind"), lower.get("apiversion")
    if kind != _ROOT:
        stated = f"is {format_value(kind)}" if kind else "is missing"
        yield build_diagnostic(
            9,
            ("kind",),
            f"kind {stated}, but eksctl accepts only ClusterConfig.",
            "Set kind: ClusterConfig.",
        )
    if version not in get_enum_values(_ROOT, "apiVersion"):
        stated = f"is {format_value(version)}" if version else "is missing"
        yield build_diagnostic(
            2,
            ("apiVersion",),
            f"apiVersion {stated}, but eksctl 0.230 accepts only eksctl.io/v1alpha5.",
            "Set apiVersion: eksctl.io/v1alpha5. Some fields have moved since v1alpha4.",
        )


def format_field_path(path: Place) -> str:
    """Format a field path as eksctl's error messages do."""
    text = "".join(
        f"[{part}]" if isinstance(part, int) else f".{format_value(part)[1:-1]}" for part in path
    )
    return text.removeprefix(".")


def _find_case_insensitive_field(key: str, known: Mapping[str, str]) -> str | None:
    return next((name for name in known if name.lower() == key.lower()), None)


def _is_number(value: Any) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool)


def _suggest_type_fix(value: Any, wanted: str, path: Place) -> str:
    if wanted == _TYPE_DESCRIPTIONS["string"] and isinstance(value, bool | int | float):
        return f'Quote the value: {path[-1]}: "{format_value(value)}".'
    if wanted == _TYPE_DESCRIPTIONS["string"] and path[-1] == "configurationValues":
        return "Use a block string: `configurationValues: |-` followed by the indented YAML."
    return f"Change the value to {wanted}."


# Helpers that the CEL checks call.

Section = Mapping[str, Any]


def list_enabled_keys(switches: Section) -> list[str]:
    """Return the keys whose value is true, in file order."""
    return [key for key in switches[STATED] if switches[key]]


def has_well_known_policy(section: Section) -> bool:
    """Return whether any entry of ``wellKnownPolicies`` is enabled."""
    return bool(list_enabled_keys(section["wellKnownPolicies"]))


def list_association_policy_fields(association: Section) -> list[str]:
    """Return the policy fields that are set on a Pod Identity association."""
    found = [key for key in ("permissionPolicy", "permissionPolicyARNs") if association[key]]
    return [*found, "wellKnownPolicies"] if has_well_known_policy(association) else found


def format_service_account_name(account: Section) -> str:
    """Return a service account's ``namespace/name``."""
    metadata = account["metadata"]
    return f"{metadata['namespace'] or 'default'}/{metadata['name']}"


def is_outpost_arn(arn: str) -> bool:
    """Return whether ``arn`` is the ARN of an Outpost."""
    return is_arn(arn) and get_arn_part(arn, 2) == "outposts"


def is_valid_configuration_values(text: str) -> bool:
    """Return whether ``text`` is JSON or a YAML mapping without duplicate keys."""
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        pass
    else:
        return "NaN" not in text and "Infinity" not in text
    lines = [line.strip() for line in text.splitlines()]
    if all(not line or line.startswith("#") or line == "---" for line in lines):
        return True
    try:
        return not parse_documents(text, name="configurationValues").repeated
    except DocumentError:
        return False


def is_yaml_mapping(text: str) -> bool:
    """Return whether ``text`` is blank or a YAML mapping."""
    try:
        return not text.strip() or bool(parse_documents(text, name="overrideBootstrapCommand"))
    except DocumentError:
        return False


_COUNT: Final = re.compile(r"[+-]?[0-9]+")


def is_positive_integer(text: str) -> bool:
    """Return whether ``text`` is an integer of 1 or more."""
    return _COUNT.fullmatch(text[:20]) is not None and int(text) >= 1


def find_invalid_stack_name_character(name: str) -> str:
    """Return the first character that a CloudFormation stack name cannot contain, or ""."""
    odd = (char for char in name if not (char.isascii() and (char.isalnum() or char == "-")))
    return next(odd, "")


def is_container_runtime_supported(
    runtime: str, family: str, version: str, docker_until: str
) -> bool:
    """Return whether the container runtime exists for the AMI family and Kubernetes version."""
    modern = family == "AmazonLinux2023" or is_kubernetes_at_least(version, docker_until)
    known = ("containerd",) if modern else ("containerd", "dockerd", "docker")
    return runtime in known and parse_kubernetes_version(version) is not None


def has_host_bits(cidr: str) -> bool:
    """Return whether a CIDR has host bits set."""
    address, slash, _ = cidr.partition("/")
    return bool(slash) and ip_address(address) != ip_network(cidr, strict=False).network_address
