"""List the network resources that files define, so that two versions can be compared."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.detection import parse_input
from advisor.formats.input_files import InputFile
from advisor.formats.reader_context import get_nested, get_nested_list
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import Tool

_NETWORK_TYPE: Final = re.compile(
    r"AWS::(?:ElasticLoadBalancing|Network|Route53Resolver|EC2::\w*"
    r"(?:VPC|VPN|Vpn|Subnet|Route|Gateway|EIP|Network|SecurityGroup|PrefixList|DHCP|FlowLog))"
)
_NETWORK_KEY: Final = re.compile(r"(?i)vpc|subnet|network|securityGroup|egress|routeTable")
"""Matches the settings from which eksctl, kops and Cluster API create network resources."""
_NODE_GROUP_LISTS: Final = ("managedNodeGroups", "nodeGroups", "fargateProfiles")


def list_network_resources(
    files: Sequence[InputFile], name: str, source: str
) -> dict[str, Any] | None:
    """Return the settings of each network resource by name, or None if they are unknown.

    The settings can hold secrets, so they must only be compared.
    """
    if source == Tool.TERRAFORM:
        from advisor.formats.terraform.reading import network_resources  # slow to import

        return network_resources.list_network_resources(files)
    documents = parse_input(files, name, source=source)[1].documents
    if source == Tool.CLOUDFORMATION:
        return _list_template_resources(documents)
    return dict(setting for document in documents for setting in _iter_settings(document))


def _list_template_resources(documents: Sequence[Tree]) -> dict[str, Any]:
    from advisor.formats.cloudformation.reading.template import TemplateSet  # slow to import

    resources: dict[str, Any] = {}
    for resource in TemplateSet(documents).all:
        if _NETWORK_TYPE.match(resource.kind) and resource.is_created is not False:
            versions = resource.tree.get("Properties"), _resolve(resource.properties)
            resources.setdefault(resource.name, []).append(versions)
    return resources


def _resolve(value: PropertyValue) -> Any:
    if value.mapping():
        return {key: _resolve(inner) for key, inner in value.entries()}
    return list(map(_resolve, value.items())) or value.placeholder_text()


def _iter_settings(document: Tree) -> Iterator[tuple[str, Any]]:
    owner = f"{document.get('kind')}[{get_nested(document, 'metadata', 'name')}]"
    sections = {"": document, f"{owner}.spec.": document.get("spec")}
    for key in _NODE_GROUP_LISTS:
        for group in get_nested_list(document, key):
            sections[f"{key}[{get_nested(group, 'name')}]."] = group
    for prefix, section in sections.items():
        if not isinstance(section, dict):
            continue
        for key, value in section.items():
            if _NETWORK_KEY.search(str(key)):
                yield f"{prefix}{key}", value
