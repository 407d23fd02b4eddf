"""Select the running resources that a takeover imports."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.reader_context import slugify_name
from advisor.model.design import Design
from advisor.model.sections.running_resource import RunningResource
from advisor.versions import minor_version

CLUSTER: Final = "aws_eks_cluster"
NODE_GROUP: Final = "aws_eks_node_group"
ADDON: Final = "aws_eks_addon"
LOG_GROUP: Final = "aws_cloudwatch_log_group"

_ROLE: Final = "arn:aws:iam::000000000000:role/not-recorded"
_SUBNETS: Final = ["subnet-not-recorded"]
_PLACEHOLDERS: Final[dict[str, tuple[str, str, dict[str, Any]]]] = {
    "nodegroup": (
        NODE_GROUP,
        "node_group_name",
        {
            "node_role_arn": _ROLE,
            "subnet_ids": _SUBNETS,
            "scaling_config": {"min_size": 1, "desired_size": 1, "max_size": 1},
        },
    ),
    "fargate": (
        "aws_eks_fargate_profile",
        "fargate_profile_name",
        {"pod_execution_role_arn": _ROLE, "selector": [{"namespace": "not-recorded"}]},
    ),
    "addon": (ADDON, "addon_name", {}),
}
"""The type, name argument and required arguments for each kind of key in ``Origin.running``."""


def is_takeover(design: Design) -> bool:
    """Whether the design describes the cluster that it was imported from, and not a copy of it."""
    running = design.origin.running
    name = slugify_name(running.get("cluster", ""))
    return (name, running.get("region")) == (design.name, design.placement.region)


def has_recorded_settings(design: Design) -> bool:
    """Whether the import recorded settings. Earlier releases recorded only the resource IDs."""
    return any(each.type == CLUSTER for each in design.origin.resources)


def list_resources(design: Design) -> tuple[RunningResource, ...]:
    """Return the running resources, with placeholder arguments if only their IDs are known."""
    if has_recorded_settings(design):
        return design.origin.resources
    return tuple(_build_placeholder_resources(design))


def _build_placeholder_resources(design: Design) -> Iterator[RunningResource]:
    running = design.origin.running
    cluster = {
        "name": running["cluster"],
        "version": minor_version(design.kubernetes.version),
        "role_arn": _ROLE,
        "vpc_config": {"subnet_ids": _SUBNETS},
    }
    yield RunningResource(type=CLUSTER, id=running["cluster"], arguments=cluster)
    for key, identity in running.items():
        kind, _, name = key.partition("/")
        if kind in _PLACEHOLDERS and "/" not in name:
            resource_type, name_argument, required = _PLACEHOLDERS[kind]
            arguments = {name_argument: name, **required}
            yield RunningResource(type=resource_type, id=identity, arguments=arguments)
    if name := running.get("log-group", ""):
        yield RunningResource(type=LOG_GROUP, id=name, arguments={"name": name})
