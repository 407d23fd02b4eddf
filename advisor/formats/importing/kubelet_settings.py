"""Collect the settings that each kubelet gets, whichever format passes them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.errors import DocumentError
from advisor.formats.import_result import Place
from advisor.formats.importing.component_options import iter_flags, list_script_arguments
from advisor.formats.importing.component_sections import (
    KUBELET,
    ComponentSection,
    DocumentNode,
    SectionGroup,
    Syntax,
    iter_extra_args,
    iter_section_groups,
    list_nodeadm_sections,
)
from advisor.formats.importing.value_formats import load_value_rules
from advisor.formats.yaml.documents import parse_documents

_NODE_CONFIG: Final = re.compile(
    r"^apiVersion: *[\"']?node\.eks\.aws/.*?(?=^--|\Z)", re.MULTILINE | re.DOTALL
)
_CONFIG_EDIT: Final = re.compile(
    r"kubelet-config\.|kubelet/config|KUBELET_CONFIG|(?i:kubeletconfiguration)"
)
_KUBEADM_NODES: Final = ("InitConfiguration", "JoinConfiguration")
_MAX_DEPTH: Final = 12


class KubeletSetting(NamedTuple):
    """One setting, under the name that the file uses for it."""

    name: str
    value: Any
    place: Place


class KubeletSettings(NamedTuple):
    """The settings of one group of nodes, by field of ``KubeletConfiguration``."""

    fields: Mapping[str, KubeletSetting]
    tool: str = ""
    """``kops`` or ``kubeadm`` if that tool builds the node. Otherwise the AMI adds settings."""
    is_complete: bool = True
    """False if a script or a file can add the counterpart of a setting."""


Fields = dict[str, KubeletSetting]


def list_kubelet_settings(documents: Sequence[Mapping[str, Any]]) -> Iterator[KubeletSettings]:
    """Yield the settings of each node group, merged with those that it inherits."""
    groups = [
        (group, _read_sections(group.sections))
        for group in iter_section_groups(documents)
        if all(section.component == KUBELET for section in group.sections)
    ]
    kops_defaults: Fields = {}
    kubeadm_defaults: Fields = {}
    for group, fields in groups:
        if _is_kops_default(group):
            kops_defaults |= fields
        elif group.kind == "KubeletConfiguration":
            kubeadm_defaults |= fields
    if not any(group.kind in _KUBEADM_NODES for group, _ in groups):
        yield KubeletSettings(kubeadm_defaults, "kubeadm")
    for group, fields in groups:
        if group.kind in _KUBEADM_NODES:
            yield KubeletSettings(kubeadm_defaults | fields, "kubeadm")
        elif group.kind == "KubeletConfiguration" or _is_kops_default(group):
            continue
        elif group.kind == "InstanceGroup" or (group.kind == "Cluster" and fields):
            yield KubeletSettings(kops_defaults | fields, "kops")
        elif fields:
            yield KubeletSettings(fields, is_complete=not _may_edit_config(group.document))


def _is_kops_default(group: SectionGroup) -> bool:
    return group.kind == "Cluster" and group.sections[0].node.place[-1] == "kubelet"


def _may_edit_config(document: DocumentNode) -> bool:
    return any(_CONFIG_EDIT.search(text) for text, _ in _iter_texts(document))


def _read_sections(sections: Sequence[ComponentSection]) -> Fields:
    fields: Fields = {}
    for _, syntax, node in sections:
        match syntax:
            case Syntax.CONFIG | Syntax.KOPS:
                fields |= _read_config(node)
            case Syntax.EXTRA_ARGS:
                fields |= _read_extra_args(node)
            case Syntax.COMMAND_LINE:
                fields |= _read_command_line(node.text, node.place)
            case Syntax.SCRIPT | Syntax.USER_DATA:
                fields |= _read_scripts(node)
    return fields


def _read_config(config: DocumentNode) -> Fields:
    fields = {}
    for name, node in config.entries():
        if rule := load_value_rules("kubelet").get(name):
            fields[name] = KubeletSetting(name, _split_text(node.value, rule), node.place)
    return fields


def _read_flag(flag: str, value: Any, place: Place) -> Fields:
    return {
        name: KubeletSetting(f"--{flag}", _split_text(value, rule), place)
        for name, rule in load_value_rules("kubelet").items()
        if rule.get("flag") == flag
    }


def _split_text(value: Any, rule: Mapping[str, Any]) -> Any:
    """Convert the text of a list or mapping, as flags and kops write it: ``cpu=1,memory=1Gi``."""
    if not isinstance(value, str) or not ("keys" in rule or rule.get("is_list")):
        return value
    items = [item.strip() for item in value.split(",") if item.strip()]
    if "keys" not in rule:
        return items
    pairs = (re.split(r"\\?[<=]", item, maxsplit=1) for item in items)
    return {pair[0].strip(): pair[-1].strip() for pair in pairs}


def _read_extra_args(arguments: DocumentNode) -> Fields:
    fields: Fields = {}
    for flag, value, place in iter_extra_args(arguments):
        fields |= _read_flag(flag, value.text, place)
    return fields


def _read_command_line(text: str, place: Place) -> Fields:
    fields: Fields = {}
    for flag, value in iter_flags(text):
        fields |= _read_flag(flag, value, place)
    return fields


def _iter_texts(node: DocumentNode, depth: int = 0) -> Iterator[tuple[str, Place]]:
    children = [*(child for _, child in node.entries()), *node.elements()]
    if depth < _MAX_DEPTH:
        for child in children:
            yield from _iter_texts(child, depth + 1)
    text = node.text or getattr(node.value, "text", "")  # a partly unknown value keeps its text
    if text and isinstance(text, str):
        yield text, node.place


def _read_scripts(node: DocumentNode) -> Fields:
    """Read the bootstrap.sh calls and nodeadm documents in all texts below ``node``."""
    fields: Fields = {}
    for text, place in _iter_texts(node):
        for arguments in list_script_arguments(text):
            fields |= _read_command_line(arguments, place)
        for config in _parse_node_configs(text):
            own = _read_sections(list_nodeadm_sections(DocumentNode(config, ()).get("spec")))
            fields |= {name: setting._replace(place=place) for name, setting in own.items()}
    return fields


def _parse_node_configs(text: str) -> Iterator[Mapping[str, Any]]:
    for source in _NODE_CONFIG.findall(text):
        try:
            yield from parse_documents(source, name="user data").documents
        except DocumentError:
            continue  # a template, or part of a script
