"""Convert ``helm_release`` resources for the checks that all EKS formats share."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.declarations.recorder import (
    IMAGE_TAG,
    READINESS_PROBE,
    RESERVED_ENIS,
    is_image_version,
    read_reserved_enis,
)
from advisor.formats.aws.values import UnknownValue
from advisor.formats.terraform.reading.kubernetes_objects import read_helm_release
from advisor.formats.terraform.references import TerraformResourceInstance, Tree
from advisor.model.values.position import Position

_UNKNOWN: Final = UnknownValue("Helm values are not read")


def convert_helm_release(instance: TerraformResourceInstance) -> Tree:
    """Return the CloudFormation form of a release, in which values only show that they are set."""
    marks = instance.unknown if isinstance(instance.unknown, dict) else {}

    def read(name: str, default: Any = None) -> Any:
        return instance.values.get(name) or (_UNKNOWN if marks.get(name) is True else default)

    release = read_helm_release(instance, Position(""))
    chart, version = read("chart", _UNKNOWN), read("version")
    values: Tree = {key: _UNKNOWN for key, value in release.values.items() if value is not None}
    # Without a version, Helm installs the repository's latest chart. A local chart can be any.
    is_latest = version is None and isinstance(chart, str) and "/" not in chart
    tag = release.values.get(IMAGE_TAG)
    has_probe = any(key.startswith(READINESS_PROBE) for key in release.values)
    if (is_latest or isinstance(version, str)) and not has_probe and is_image_version(tag):
        values[IMAGE_TAG] = tag
    if (reserved_enis := read_reserved_enis(release.values)) is not None:
        values[RESERVED_ENIS] = str(reserved_enis)
    properties = {
        "Chart": chart,
        "Version": instance.values.get("version"),
        "Namespace": read("namespace", "default"),
        "Values": values if release.has_all_values else _UNKNOWN,
    }
    stated = {name: each for name, each in properties.items() if each is not None}
    return {"Type": "AWSQS::Kubernetes::Helm", "Properties": stated}
