"""List the feature gates, flags and admission plugins that a file passes to its components."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from advisor.catalog.removed_options import OptionType
from advisor.formats.import_result import Place
from advisor.formats.importing.component_sections import (
    KUBELET,
    ComponentSection,
    DocumentNode,
    Syntax,
    iter_extra_args,
    iter_section_groups,
)

_KOPS_PLUGIN_LISTS: Final = (
    "enableAdmissionPlugins",
    "appendAdmissionPlugins",
    "disableAdmissionPlugins",
)
_KOPS_FLAGS: Final = {
    "address": "address",
    "auditDynamicConfiguration": "audit-dynamic-configuration",
    "authorizationRbacSuperUser": "authorization-rbac-super-user",
    "babysitDaemons": "babysit-daemons",
    "basicAuthFile": "basic-auth-file",
    "enableCadvisorJsonEndpoints": "enable-cadvisor-json-endpoints",
    "enableCustomMetrics": "enable-custom-metrics",
    "etcdQuorumRead": "etcd-quorum-read",
    "experimentalClusterSigningDuration": "experimental-cluster-signing-duration",
    "experimentalEncryptionProviderConfig": "experimental-encryption-provider-config",
    "horizontalPodAutoscalerDownscaleDelay": "horizontal-pod-autoscaler-downscale-delay",
    "horizontalPodAutoscalerUpscaleDelay": "horizontal-pod-autoscaler-upscale-delay",
    "horizontalPodAutoscalerUseRestClients": "horizontal-pod-autoscaler-use-rest-clients",
    "imagePullProgressDeadline": "image-pull-progress-deadline",
    "networkPluginMTU": "network-plugin-mtu",
    "networkPluginName": "network-plugin",
    "nonMasqueradeCIDR": "non-masquerade-cidr",
    "nvidiaGPUs": "experimental-nvidia-gpus",
    "podEvictionTimeout": "pod-eviction-timeout",
    "reconcileCIDR": "reconcile-cidr",
    "registerSchedulable": "register-schedulable",
    "seccompProfileRoot": "seccomp-profile-root",
}
"""Fields that kops 1.36 and 1.37 pass on as a removed flag (pkg/apis/kops/componentconfig.go)."""
_LIST_FLAGS: Final = {
    "disable-admission-plugins": OptionType.ADMISSION_PLUGIN,
    "enable-admission-plugins": OptionType.ADMISSION_PLUGIN,
    "feature-gates": OptionType.FEATURE_GATE,
    "runtime-config": OptionType.API_VERSION,
}
_SCRIPT_ARGUMENTS: Final = re.compile(
    r"(?:--kubelet-extra-args[ =]+|KUBELET_EXTRA_ARGS=)"
    r"""(?:"((?:\\.|[^"\\])*)"|'([^']*)'|([^\s"';][^\s;]*))"""
)
_COMMENT_LINE: Final = re.compile(r"(?m)^[ \t]*#.*")
_COMMAND_LINE_FLAG: Final = re.compile(r"""(?<![\w-])--([\w-]+)(?:[= ]["']?(?!-)([^\s"']+))?""")
_NODE_CONFIG_GATE: Final = re.compile(r"(?m)^\s+([A-Z]\w+): *(true|false)\b")


@dataclass(frozen=True, slots=True)
class ComponentOption:
    """A setting for a Kubernetes component, and its position in the file."""

    type: OptionType
    component: str
    name: str
    value: str
    place: Place
    """The mapping entry or list element that holds the setting."""
    value_place: Place | None = None
    """The comma-separated string that holds the setting, if it shares ``place`` with others."""
    in_script: bool = False
    """Whether ``place`` is a script or command line, which cannot be edited safely."""


def list_component_options(documents: Sequence[Mapping[str, Any]]) -> Iterator[ComponentOption]:
    """Yield every feature gate, flag and admission plugin that ``documents`` set."""
    for group in iter_section_groups(documents):
        for section in group.sections:
            yield from _read_section(section)


def _read_section(section: ComponentSection) -> Iterable[ComponentOption]:
    component, syntax, node = section
    match syntax:
        case Syntax.CONFIG:
            return _read_gate_mapping(node.get("featureGates"), component)
        case Syntax.KOPS:
            return _read_kops_fields(node, component)
        case Syntax.EXTRA_ARGS:
            return _read_extra_args(node, component)
        case Syntax.COMMAND_LINE:
            return _read_kubelet_command_line(node.text, node.place)
        case Syntax.SCRIPT:
            return _read_bootstrap_script(node)
        case Syntax.USER_DATA:
            return ()


def _read_kops_fields(section: DocumentNode, component: str) -> Iterator[ComponentOption]:
    for field, node in section.entries():
        if field == "featureGates":
            yield from _read_gate_mapping(node, component)
        elif field == "runtimeConfig":
            for name, entry in node.entries():
                yield ComponentOption(
                    OptionType.API_VERSION, component, name, entry.text, entry.place
                )
        elif field in _KOPS_PLUGIN_LISTS:
            for each in node.elements():
                yield ComponentOption(
                    OptionType.ADMISSION_PLUGIN, component, each.text, "", each.place
                )
        elif field in _KOPS_FLAGS and node.text and (field, node.text) != ("nvidiaGPUs", "0"):
            flag = _KOPS_FLAGS[field]
            yield ComponentOption(OptionType.FLAG, component, flag, node.text, node.place)


def _read_bootstrap_script(script: DocumentNode) -> Iterator[ComponentOption]:
    """Read the kubelet arguments of a bootstrap.sh call, or the settings of a nodeadm document."""
    if "kind: NodeConfig" not in script.text:
        for arguments in list_script_arguments(script.text):
            yield from _read_kubelet_command_line(arguments, script.place)
        return
    yield from _read_kubelet_command_line(_COMMENT_LINE.sub("", script.text), script.place)
    for name, value in _NODE_CONFIG_GATE.findall(script.text.partition("featureGates:")[2]):
        yield ComponentOption(
            OptionType.FEATURE_GATE, KUBELET, name, value, script.place, in_script=True
        )


def _read_kubelet_command_line(text: str, place: Place) -> Iterator[ComponentOption]:
    for name, value in iter_flags(text):
        for option in _read_flag(name, DocumentNode(value, place), place, KUBELET):
            yield replace(option, in_script=True)


def _read_gate_mapping(gates: DocumentNode, component: str) -> Iterator[ComponentOption]:
    for name, node in gates.entries():
        yield ComponentOption(OptionType.FEATURE_GATE, component, name, node.text, node.place)


def _read_extra_args(arguments: DocumentNode, component: str) -> Iterator[ComponentOption]:
    for name, value, place in iter_extra_args(arguments):
        yield from _read_flag(name, value, place, component)


def list_script_arguments(script: str) -> list[str]:
    """Return the kubelet command lines that a bootstrap script passes on."""
    commands = _COMMENT_LINE.sub("", script).replace("\\\n", "")
    return ["".join(quoted).replace('\\"', '"') for quoted in _SCRIPT_ARGUMENTS.findall(commands)]


def iter_flags(command_line: str) -> Iterator[tuple[str, str]]:
    """Yield the name and the value of each flag."""
    yield from _COMMAND_LINE_FLAG.findall(command_line)


def _read_flag(
    name: str, value: DocumentNode, place: Place, component: str
) -> Iterator[ComponentOption]:
    name = name.replace("_", "-")
    if (kind := _LIST_FLAGS.get(name)) is None:
        yield ComponentOption(OptionType.FLAG, component, name, value.text, place)
        return
    for item in value.text.split(","):
        yield ComponentOption(kind, component, *split_list_item(item), place, value.place)


def split_list_item(item: str) -> tuple[str, str]:
    """Return the name and value of one item of a list flag, such as ``kube:Name=true``."""
    name, _, value = item.partition("=")
    return name.strip().removeprefix("kube:"), value.strip()
