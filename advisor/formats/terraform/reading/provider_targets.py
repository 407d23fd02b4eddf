"""Find the cluster that a Kubernetes, Helm or kubectl provider connects to."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from advisor.formats.aws.values import ResourceReference
from advisor.formats.terraform.hcl.values import HclValue
from advisor.formats.terraform.references import UnknownArgument

_EKS_ATTRIBUTE: Final = re.compile(
    r"((?:.+\.)?aws_eks_cluster\.[\w-]+(?:\[[^\]]+\])?|module\..+(?=\.cluster_(?:endpoint|name|id)$))"
    r"\.\w+"
)
_OTHER_CLUSTER_TYPE: Final = re.compile(
    r"(?:^|\.)(?:(?:kind|k3d|minikube|linode_lke|google_container|\w+_kubernetes)_cluster)\."
)
_LOCAL_CONTEXT: Final = re.compile(
    r"kind-.+|k3d-.+|gke_.+|minikube|colima|orbstack|microk8s|(?:docker|rancher)-desktop"
)
_EKS_CONTEXT: Final = re.compile(r"arn:[\w-]+:eks:.*:cluster/([\w-]+)")


class ProviderTarget(NamedTuple):
    """What a provider's configuration says of its cluster. All fields are empty if nothing."""

    address: str = ""
    """The ``aws_eks_cluster`` resource, data source or module whose endpoint it uses."""
    name: str = ""
    is_foreign: bool = False
    """Whether the cluster is on another cloud or on a developer's computer."""


def find_provider_target(provider: HclValue) -> ProviderTarget:
    """Return the target of an evaluated provider block."""
    settings = dict(_iter_settings(provider))
    sources = settings["host"].unknown_references() if "host" in settings else ()
    addresses = {match[1] for match in map(_EKS_ATTRIBUTE.fullmatch, sources) if match}
    context = str(settings["config_context"].value) if "config_context" in settings else ""
    words = [word.value for word in settings["args"].items()] if "args" in settings else []
    name = words[words.index("--cluster-name") + 1] if "--cluster-name" in words[:-1] else None
    if match := _EKS_CONTEXT.fullmatch(context):
        name = match[1]
    if addresses or isinstance(name, str):
        address = addresses.pop() if len(addresses) == 1 else ""
        return ProviderTarget(address, name if isinstance(name, str) else "")
    is_foreign = _LOCAL_CONTEXT.fullmatch(context) or any(map(_OTHER_CLUSTER_TYPE.search, sources))
    return ProviderTarget(is_foreign=bool(is_foreign))


def _iter_settings(block: HclValue) -> Iterator[tuple[str, HclValue]]:
    """Yield the arguments of a block and of its ``kubernetes`` and ``exec`` sections."""
    section = next(iter(block.items()), block)
    if not isinstance(section.value, dict):
        return
    for name, value in section.value.items():
        if name in ("kubernetes", "exec"):
            yield from _iter_settings(value)
        else:
            yield name, value


def follow_data_source(target: ProviderTarget, names: Mapping[str, Any]) -> ProviderTarget:
    """Return the target without a data source. ``names`` has each cluster's name by address."""
    if "data.aws_eks_cluster." not in target.address:
        return target
    name = names.get(target.address)
    if isinstance(name, ResourceReference):
        return ProviderTarget(name.resource)
    if isinstance(name, UnknownArgument):
        matches = [match[1] for match in map(_EKS_ATTRIBUTE.fullmatch, name.depends_on) if match]
        return ProviderTarget(matches[0] if len(matches) == 1 else "", target.name)
    return ProviderTarget(name=name if isinstance(name, str) else target.name)
