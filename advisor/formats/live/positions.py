"""Name positions in the AWS responses, which have no file or line to cite."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from advisor.formats.import_result import ImportedField, Place, ValueOrigin
from advisor.formats.live.policy import RESOURCE_TYPES

_NAMES: Final = {
    "cluster": "cluster",
    "nodegroup": "node group",
    "fargateProfile": "Fargate profile",
    "addon": "add-on",
    "accessEntry": "access entry",
    "podIdentity": "Pod Identity association",
    "identityProvider": "identity provider",
    "vpc": "VPC",
    "subnet": "subnet",
    "routeTable": "route table",
    "natGateway": "NAT gateway",
    "vpcEndpoint": "VPC endpoint",
    "autoScalingGroup": "Auto Scaling group",
    "launchTemplate": "launch template",
    "launchConfiguration": "launch configuration",
    "instance": "instance",
    "logGroup": "log group",
    "loadBalancer": "load balancer",
    "oidcProvider": "OIDC provider",
}


def describe_response_position(place: Place) -> str:
    """Describe a position in the responses, such as ``node group web, scalingConfig.minSize``."""
    parts = [str(part) for part in place[1:]]
    if not parts:
        return "AWS"
    kind, *rest = parts
    plural = RESOURCE_TYPES[kind].title if kind in RESOURCE_TYPES else kind
    if kind == "cluster":
        return f"cluster, {_format_dotted_path(rest)}" if rest else "the cluster"
    if not rest:
        return plural
    resource = f"{_NAMES.get(kind, kind)} {rest[0]}"
    return f"{resource}, {_format_dotted_path(rest[1:])}" if rest[1:] else resource


def _format_dotted_path(parts: Iterable[str]) -> str:
    text = ""
    for part in parts:
        if part.isdigit():
            text += f"[{part}]"
        else:
            text += f".{part}" if text else part
    return text


def add_source_to_reason(reading: ImportedField) -> ImportedField:
    """Add the source to a reading's reason, because there is no file line to cite."""
    if reading.place is None or not reading.path:
        return reading
    where = describe_response_position(reading.place)
    if reading.how is ValueOrigin.READ:
        reason = f"read from {where}" + (f": {reading.reason}" if reading.reason else "")
    else:
        reason = f"{reading.reason} ({where})"
    return replace(reading, reason=reason)
