"""Convert running resources to resource and import blocks."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.errors import ExportError
from advisor.formats.exporting.comments import CommentedValue
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    NestedBlock,
    TopLevelBlock,
    reserve_identifier,
    resource_block,
)
from advisor.formats.terraform.takeover.resources import ADDON, CLUSTER, LOG_GROUP, NODE_GROUP
from advisor.model.sections.running_resource import RunningResource
from advisor.model.text import printable
from advisor.model.values.lists import wrap_in_list

_MAP_ARGUMENTS: Final = frozenset({"tags", "labels"})
_ARGUMENT_NAME: Final = re.compile(r"[a-z][a-z0-9_]*")
_OIDC_PROVIDER: Final = "aws_iam_openid_connect_provider"


class _Layout(NamedTuple):
    """How resources of one type are written."""

    file: str
    named_after: tuple[str, ...] = ()
    """The arguments that form the resource name. Without any, the name is ``this``."""
    ignored: tuple[str, ...] = ()
    why_ignored: str = ""


_LAYOUTS: Final = {
    CLUSTER: _Layout(
        "cluster.tf",
        ignored=(
            "bootstrap_self_managed_addons",
            "access_config[0].bootstrap_cluster_creator_admin_permissions",
        ),
        why_ignored="Used only at creation. AWS does not return them.",
    ),
    LOG_GROUP: _Layout("cluster.tf", ignored=("tags",), why_ignored="Not read by the import."),
    _OIDC_PROVIDER: _Layout(
        "access.tf", ignored=("client_id_list", "tags"), why_ignored="Not read by the import."
    ),
    NODE_GROUP: _Layout(
        "nodes.tf",
        ("node_group_name",),
        ("scaling_config[0].desired_size",),
        "An autoscaler may change the desired size.",
    ),
    "aws_eks_fargate_profile": _Layout("nodes.tf", ("fargate_profile_name",)),
    ADDON: _Layout(
        "addons.tf",
        ("addon_name",),
        ("configuration_values", "pod_identity_association"),
        "These keep their running values. The configuration is not copied: it can contain secrets.",
    ),
    "aws_eks_pod_identity_association": _Layout("access.tf", ("namespace", "service_account")),
    "aws_eks_access_entry": _Layout("access.tf", ("principal_arn",)),
    "aws_eks_access_policy_association": _Layout("access.tf", ("principal_arn", "policy_arn")),
}


class AddressedResource(NamedTuple):
    """A running resource with its name in the root module."""

    resource: RunningResource
    name: str

    @property
    def address(self) -> str:
        return f"{self.resource.type}.{self.name}"


def assign_addresses(resources: Sequence[RunningResource]) -> list[AddressedResource]:
    """Name the resources that a takeover imports, and drop the others."""
    taken: dict[str, set[str]] = defaultdict(set)
    found = []
    for each in resources:
        if layout := _LAYOUTS.get(each.type):
            words = (str(each.arguments.get(key)).rpartition("/")[2] for key in layout.named_after)
            name = reserve_identifier("_".join(words) or "this", taken[each.type])
            found.append(AddressedResource(each, name))
    return found


def build_blocks_by_file(
    resources: Sequence[AddressedResource], *, ignore_all: bool
) -> dict[str, list[TopLevelBlock]]:
    """Return the variable, resource and import blocks by file name."""
    cluster = next(each.resource for each in resources if each.resource.type == CLUSTER)
    version = cluster.arguments.get("version")
    files: dict[str, list[TopLevelBlock]] = defaultdict(list)
    files["variables.tf"].append(_build_version_variable(version))
    for resource, name in resources:
        body = _build_body(resource, version)
        body["lifecycle"] = _build_lifecycle(resource.type, ignore_all=ignore_all)
        files[_LAYOUTS[resource.type].file].append(resource_block(resource.type, name, body))
    files["imports.tf"] = [
        TopLevelBlock("import", (), {"to": HclExpression(each.address), "id": each.resource.id})
        for each in resources
    ]
    return files


def _build_version_variable(version: Any) -> TopLevelBlock:
    body = {
        "description": "Kubernetes minor version. Upgrade one minor version at a time",
        "type": HclExpression("string"),
        "default": version,
    }
    return TopLevelBlock("variable", ("kubernetes_version",), body)


def _build_body(resource: RunningResource, cluster_version: Any) -> dict[str, Any]:
    body = dict(_convert_arguments(resource.arguments))
    if resource.type == CLUSTER:
        body["version"] = HclExpression("var.kubernetes_version")
    elif resource.type == _OIDC_PROVIDER:
        body["client_id_list"] = ["sts.amazonaws.com"]
    elif resource.type.startswith("aws_eks_"):
        body = {"cluster_name": HclExpression(f"{CLUSTER}.this.name"), **body}
    if resource.type == NODE_GROUP and "version" in body:
        body["version"] = _choose_node_group_version(body, cluster_version)
    return body


def _choose_node_group_version(group: Mapping[str, Any], cluster_version: Any) -> Any:
    if group.get("ami_type") == "CUSTOM":
        return None  # EKS rejects a version for a custom AMI
    if group["version"] == cluster_version:
        return HclExpression(f"{CLUSTER}.this.version")
    why = f"Behind the control plane. Set {CLUSTER}.this.version to upgrade the nodes."
    return CommentedValue(group["version"], "", why)


def _convert_arguments(arguments: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the plain arguments, then the nested blocks."""
    blocks: dict[str, Any] = {}
    for name, value in arguments.items():
        if not _ARGUMENT_NAME.fullmatch(str(name)):
            raise ExportError(
                f'Cannot export: invalid argument "{printable(str(name))}" in origin.resources.',
                hint="Import it again: k8s-advisor import --live eks:NAME --overwrite",
            )
        nested = wrap_in_list(value)
        if name not in _MAP_ARGUMENTS and nested and all(isinstance(e, Mapping) for e in nested):
            blocks[name] = [NestedBlock(_convert_arguments(each)) for each in nested]
        else:
            yield name, value
    yield from blocks.items()


def _build_lifecycle(kind: str, *, ignore_all: bool) -> NestedBlock | None:
    layout, lifecycle = _LAYOUTS[kind], NestedBlock()
    if kind == CLUSTER:
        why = "Fails any plan that would replace the cluster."
        lifecycle["prevent_destroy"] = CommentedValue(True, "", why)
    if ignore_all:
        why = "The import did not record this resource's settings."
        lifecycle["ignore_changes"] = CommentedValue(HclExpression("all"), "", why)
    elif layout.ignored:
        ignored = [HclExpression(each) for each in layout.ignored]
        lifecycle["ignore_changes"] = CommentedValue(ignored, "", layout.why_ignored)
    return lifecycle or None
