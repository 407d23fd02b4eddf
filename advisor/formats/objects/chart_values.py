"""Flattens Helm values to dotted keys, and keeps only the values that cannot be secret."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.formats.objects.documents import parse_embedded_yaml
from advisor.formats.objects.fields import UNKNOWN, Object, is_unknown
from advisor.formats.objects.kept_fields import SECRET_ANNOTATION

_MAX_KEYS: Final = 5_000
_PLACEHOLDER: Final = re.compile(r"\$\{([^}\n]*)\}")
_PLACEHOLDER_LINE: Final = re.compile(r"(?m)^\s*(?:\$[{(]|%\{|\{\{)")
_KEPT_KEY: Final = re.compile(
    r"(?:^|\.)(?:clusterName|reservedENIs|defaultTargetType|ingress\.(?:ingressC|c)lassName"
    r"|loadBalancerClass|service\.type|image\.tag|ipam\.mode|routingMode|chainingMode|cni\.type"
    r"|defaultLoadBalancerScheme"
    r"|serviceAccount\.name|targetPorts\.https|resources\.requests\.(?:cpu|memory))$"
    r"|[aA]nnotations\.(?:eks\.amazonaws\.com|(?:service\.beta|alb\.ingress)\.kubernetes\.io)/"
    r"|[aA]nnotations\.kubernetes\.io/ingress\.class$"
)
_SECTION_KEY: Final = re.compile(
    r"^(?:controller|settings)$|(?:^|\.)(?:service|serviceAccount|controller\.config)(?:\.annotations)?$"
)
"""The sections that checks look into. If one is unknown, it can have any key."""
_SWITCHES: Final = {"true": True, "false": False}
_COUNT_KEY: Final = re.compile(r"(?:^|\.)(?:replicas|replicaCount|\w*[pP]ort)$")


def flatten_values(values: Any) -> Object | None:
    """Return a mapping or YAML text by dotted keys, or None if it may have other keys."""
    if isinstance(values, str):
        if _PLACEHOLDER_LINE.search(values):
            return None
        try:
            values = parse_embedded_yaml(mask_placeholders(values))
        except DocumentError:
            return None
    if values is None:
        return {}
    if not isinstance(values, dict):
        return None
    pending, flattened = list(values.items()), {}
    for key, value in pending:
        if len(pending) > _MAX_KEYS or is_unknown(key.partition("/")[0]):
            return None
        if isinstance(value, dict):
            pending += [(f"{key}.{inner}", each) for inner, each in value.items()]
        elif is_unknown(value) and _SECTION_KEY.search(key):
            return None
        else:
            flattened[key] = value
    return flattened


def mask_placeholders(text: str) -> str:
    """Rewrite each ``${...}`` so that it is a valid part of any YAML scalar."""
    return _PLACEHOLDER.sub(lambda match: f"$({mask_reference(match[1])})", text)


def mask_reference(reference: str) -> str:
    """Return a Terraform reference without the characters that YAML treats specially."""
    return re.sub(r"[^\w.-]", "_", reference)


def redact_values(values: Mapping[str, Any]) -> Object:
    """Return the keys that are set. Only switches, counts and well-known names keep a value."""
    return {
        key.replace("\\.", "."): _redact_value(key.replace("\\.", "."), value)
        for key, value in values.items()
        if value != ""
    }


def _redact_value(key: str, value: Any) -> Any:
    if value is None or isinstance(value, bool):  # null removes a default of the chart
        return value
    if isinstance(value, str) and value in _SWITCHES and "nnotations." not in key:
        return _SWITCHES[value]
    if _COUNT_KEY.search(key) and re.fullmatch("[0-9]{1,5}", str(value)):
        return int(value)
    if isinstance(value, str | int) and _KEPT_KEY.search(key) and not SECRET_ANNOTATION.search(key):
        return value
    return UNKNOWN


def get_chart_name(reference: str) -> str:
    """Return the name of a chart that is given as a name, a path, an archive or a URL."""
    name = reference.rstrip("/").rpartition("/")[2].partition(":")[0]
    return "" if is_unknown(name) else re.sub(r"-v?\d+\.\d+\.\d+.*\.tgz$", "", name)
