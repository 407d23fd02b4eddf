"""Reads the objects and IAM roles of CloudFormation, eksctl and Cluster API files."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.formats.objects.builder import UNKNOWN_REASON, InventoryBuilder
from advisor.formats.objects.documents import parse_embedded_yaml
from advisor.formats.objects.fields import (
    UNKNOWN,
    Object,
    as_mapping,
    as_text,
    get_list,
    get_mapping,
    get_mappings,
)
from advisor.formats.objects.gitops import build_release
from advisor.formats.objects.inventory import FieldPath, IamRole, Inventory, TrustedSubject
from advisor.formats.objects.trust_policies import read_role
from advisor.model.values.lists import wrap_in_list
from advisor.model.values.position import Position

_MANIFEST_TYPES: Final = ("Custom::AWSCDK-EKS-KubernetesResource", "AWSQS::Kubernetes::Resource")
_CHART_TYPES: Final = ("Custom::AWSCDK-EKS-HelmChart", "AWSQS::Kubernetes::Helm")
_EXTERNAL_PROVIDER: Final = (
    {"cloud-provider": "external"},
    {"name": "cloud-provider", "value": "external"},
)


def read_cluster_file_objects(
    documents: Sequence[Object], locate: Callable[[FieldPath], Position]
) -> Inventory:
    """Return the inventory of parsed cluster files. ``locate`` takes a document number and keys."""
    builder, external = InventoryBuilder(), None
    for number, document in enumerate(documents):
        for name, resource in as_mapping(document.get("Resources")).items():
            if as_mapping(resource).get("Type") in (*_MANIFEST_TYPES, *_CHART_TYPES):
                _add_resource(builder, name, resource, locate((number, "Resources", name)))
        builder.roles += _iter_template_roles(document, number, locate)
        kind = document.get("kind")
        if kind == "ClusterConfig":
            _add_eksctl_accounts(builder, document, number, locate)
        if kind == "KubeadmControlPlane":
            field = ("spec", "kubeadmConfigSpec", "initConfiguration", "nodeRegistration")
            if _has_external_provider(get_mapping(document, *field).get("kubeletExtraArgs")):
                external = locate((number, *field, "kubeletExtraArgs"))
        elif kind == "HelmChartProxy":
            builder.add(document, locate((number,)), lambda _: None, is_exact=True)
        elif kind == "ClusterResourceSet" or (kind == "Cluster" and _has_addon_label(document)):
            builder.is_partial = True
    return replace(builder.build(), external_cloud_provider=external)


def _iter_template_roles(
    template: Object, number: int, locate: Callable[[FieldPath], Position]
) -> Iterator[IamRole]:
    for name, resource in as_mapping(template.get("Resources")).items():
        if as_mapping(resource).get("Type") == "AWS::IAM::Role":
            properties = get_mapping(resource, "Properties")
            policy = _resolve_nested(properties.get("AssumeRolePolicyDocument"))
            arguments = {
                "name": _resolve(properties.get("RoleName")),
                "assume_role_policy": policy,
            }
            field = (number, "Resources", name, "Properties", "AssumeRolePolicyDocument")
            yield read_role(name, arguments, locate(field))


def _add_eksctl_accounts(
    builder: InventoryBuilder, config: Object, number: int, locate: Callable[[FieldPath], Position]
) -> None:
    """Add the roles of ``iam.serviceAccounts``, each of which trusts exactly its own account."""
    for i, account in enumerate(get_mappings(get_mapping(config, "iam"), "serviceAccounts")):
        metadata = get_mapping(account, "metadata")
        subject = (
            f"{as_text(metadata.get('namespace')) or 'default'}:{as_text(metadata.get('name'))}"
        )
        if not account.get("attachRoleARN") and not account.get("subjectPattern"):
            builder.roles.append(
                IamRole(
                    f"iam.serviceAccounts[{i}]",
                    as_text(account.get("roleName")),
                    locate((number, "iam", "serviceAccounts", i)),
                    trusts_web_identity=True,
                    excludes_ec2=True,
                    subjects=(TrustedSubject(f"system:serviceaccount:{subject}", False),),
                )
            )


def _has_external_provider(arguments: Any) -> bool:
    listed = (
        arguments
        if isinstance(arguments, list)
        else [dict([e]) for e in as_mapping(arguments).items()]
    )
    return any(each in _EXTERNAL_PROVIDER for each in listed)


def _has_addon_label(cluster: Object) -> bool:
    """Add-ons that are defined elsewhere select a Cluster by a label such as ``ccm: external``."""
    return any("ccm" in key or "cloud" in key for key in get_mapping(cluster, "metadata", "labels"))


def _add_resource(
    builder: InventoryBuilder, name: str, resource: Object, position: Position
) -> None:
    properties = get_mapping(resource, "Properties")
    if resource.get("Condition"):
        builder.add_unread(name, UNKNOWN_REASON)
    elif resource["Type"] in _CHART_TYPES:
        fields = (
            _resolve(properties.get(key)) for key in ("Chart", "Version", "Namespace", "Repository")
        )
        values = properties.get("Values")
        layers = [_resolve(values) if _is_function(values) else values, properties.get("ValueYaml")]
        if properties.get("ValueOverrideURL"):
            layers.append(UNKNOWN)
        builder.releases.append(build_release(position, fields, layers))
    elif objects := list(_iter_manifest(_resolve(properties.get("Manifest")))):
        for whole in objects:
            builder.add(whole, position, lambda _: None, is_exact=True)
    else:
        builder.add_unread(name, UNKNOWN_REASON)


def _iter_manifest(text: str) -> Iterator[Object]:
    try:
        parsed = json.loads(text) if text.startswith("[") else parse_embedded_yaml(text)
    except (DocumentError, ValueError, RecursionError):
        return
    documents = wrap_in_list(parsed)
    yield from (each for each in documents if isinstance(each, dict))


def _is_function(value: Any) -> bool:
    return isinstance(value, dict) and len(value) == 1 and str(*value).startswith(("Ref", "Fn::"))


def _resolve_nested(value: Any) -> Any:
    if isinstance(value, list):
        return list(map(_resolve_nested, value))
    if isinstance(value, dict) and not _is_function(value):
        return {key: _resolve_nested(each) for key, each in value.items()}
    return _resolve(value)


def _resolve(value: Any) -> str:
    """Return text with a placeholder for each part that is known only at deployment."""
    if not isinstance(value, dict):
        return value if isinstance(value, str) else as_text(value)
    joined, substituted = get_list(value, "Fn::Join"), value.get("Fn::Sub")
    if len(joined) == 2 and isinstance(joined[0], str) and isinstance(joined[1], list):
        return joined[0].join(map(_resolve, joined[1]))
    return substituted if isinstance(substituted, str) else UNKNOWN
