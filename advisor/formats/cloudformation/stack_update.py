"""Describe what a stack update with an edited template replaces, deletes or overwrites."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.aws.default_ami import describe_os_change, is_default_ami_unknown
from advisor.formats.aws.resource_types import (
    ACCESS_ENTRY,
    EKS_CLUSTER,
    IDENTITY_PROVIDER,
    NODEGROUP,
)
from advisor.formats.aws.schemas import list_replacement_properties
from advisor.formats.cloudformation.reading.functions import EvaluatedResource, IntrinsicEvaluator
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree
from advisor.model.text import printable

_ADDON: Final = "AWS::EKS::Addon"
_DEFAULT_ADDONS: Final = ("vpc-cni", "coredns", "kube-proxy")
_NAME_PROPERTIES: Final = {
    EKS_CLUSTER: "Name",
    NODEGROUP: "NodegroupName",
    "AWS::EKS::FargateProfile": "FargateProfileName",
}


class StackUpdate:
    """The difference between two versions of a template, with parameters at their defaults."""

    def __init__(self, before: Tree, after: Tree) -> None:
        self._before, self._after = before, after
        self._old, self._new = evaluate_resources(before), evaluate_resources(after)

    def list_replaced_resources(self) -> list[str]:
        """Return the logical IDs of the resources that CloudFormation replaces."""
        return [name for name in self._old if self.list_replacement_causes(name)]

    def list_cluster_replacement_causes(self) -> list[str]:
        """Return the changed properties for which CloudFormation replaces the EKS cluster."""
        clusters = (name for name, each in self._old.items() if each.get("Type") == EKS_CLUSTER)
        return [each for name in clusters for each in self.list_replacement_causes(name)]

    def describe_risks(self) -> Iterator[str]:
        """Yield one message for each effect that the diff does not show."""
        for name, resource in self._old.items():
            if name in self._new:
                yield from self._describe_changed_resource(name)
            elif not str(resource.get("DeletionPolicy")).startswith("Retain"):
                yield f"CloudFormation deletes {_format_resource(name, resource)}."
        for name, resource in self._new.items():
            if name not in self._old:
                yield from self._describe_added_resource(name, resource)

    def describe_changed_defaults(self) -> Iterator[str]:
        """Yield a message for each parameter whose new default a deployed stack would ignore."""
        for name in _get_section(self._before, "Parameters"):
            old, new = (
                get_nested(each, "Parameters", name, "Default")
                for each in (self._before, self._after)
            )
            if new is not None and old != new:
                yield (
                    f'A deployed stack keeps its value of parameter "{printable(str(name))}". '
                    "Pass the new default with --parameter-overrides."
                )

    def list_replacement_causes(self, name: str) -> list[str]:
        """Return the changed properties for which CloudFormation replaces a resource."""
        keys = list_replacement_properties(str(self._old[name].get("Type")))
        return [each for each in keys if name in self._new and self._is_changed(name, each)]

    def _may_run_amazon_linux_2(self) -> bool:
        clusters = (each for each in self._old.values() if each.get("Type") == EKS_CLUSTER)
        version = next((str(_get_property(each, "Version")) for each in clusters), "")
        return not re.fullmatch(r"1\.\d\d", version) or is_default_ami_unknown(version)

    def _is_changed(self, name: str, key: str) -> bool:
        old, new = (_get_property(each[name], key) for each in (self._old, self._new))
        return bool(old != new)

    def _describe_changed_resource(self, name: str) -> Iterator[str]:
        old, new = self._old[name], self._new[name]
        kind, label = str(old.get("Type")), _format_resource(name, old)
        if causes := self.list_replacement_causes(name):
            message = f"CloudFormation replaces {label} to change {', '.join(causes)}."
            key = _NAME_PROPERTIES.get(kind)
            if key and key not in causes and _get_property(new, key) is not None:
                message += f" The update fails unless you also change {key}."
            if kind == IDENTITY_PROVIDER:
                message += " A cluster has only one provider, so disassociate the old one first."
            if kind == EKS_CLUSTER:
                message += " The new cluster is empty, and the old one is deleted."
            if kind == NODEGROUP:
                message += " Set DesiredSize to the number of nodes that the group has now."
                if not _get_property(new, "AmiType") and self._may_run_amazon_linux_2():
                    message += f" {describe_os_change('AmiType')}."
            yield message
        elif kind == NODEGROUP and _has_launch_template(old) != _has_launch_template(new):
            yield (
                f"EKS cannot add or remove the launch template of {label}. To replace the group, "
                "change its logical ID and any NodegroupName."
            )
        if (
            kind == NODEGROUP
            and _has_launch_template(old)
            and str(_get_property(old, "AmiType")).startswith("AL2_")
            and str(_get_property(new, "AmiType")).startswith("AL2023_")
        ):
            yield (
                f"Check that the user data in the launch template of {label} works on Amazon "
                "Linux 2023, which has no bootstrap.sh."
            )
        values = "ConfigurationValues"
        if isinstance(_get_property(old, values), Mapping) and self._is_changed(name, values):
            yield f"The edit overwrites {values} of {label}. Add your own settings again."

    def _describe_added_resource(self, name: str, resource: Tree) -> Iterator[str]:
        label = _format_resource(name, resource)
        addon = _get_property(resource, "AddonName")
        overwrites = _get_property(resource, "ResolveConflicts") == "OVERWRITE"
        if resource.get("Type") == _ADDON and addon in _DEFAULT_ADDONS and overwrites:
            yield (
                f"Creating {label} resets the settings of the running {addon}. Copy any custom "
                "settings to ConfigurationValues first."
            )
        if resource.get("Type") == ACCESS_ENTRY and not _get_property(resource, "Type"):
            yield (
                f"The update fails if the principal of {label} has an access entry already, as the "
                "cluster's creator does. In that case, import that entry into the stack."
            )
        group = _get_property(resource, "LogGroupName")
        if resource.get("Type") == "AWS::Logs::LogGroup" and "/aws/eks/" in str(group):
            group = group if isinstance(group, str) else "/aws/eks/CLUSTER/cluster"
            yield (
                f"The update fails if EKS has already created log group {printable(str(group))}. "
                f"In that case, import it into the stack as {printable(name)}; deleting it loses "
                "the logs."
            )


def evaluate_resources(template: Tree) -> dict[str, Tree]:
    """Return the resources by logical ID, with parameters at their defaults."""
    functions = IntrinsicEvaluator([template])
    return {
        name: EvaluatedResource(functions, resource, (0, "Resources", name)).tree
        for name, resource in _get_section(template, "Resources").items()
        if isinstance(resource, Mapping) and "Type" in resource
    }


def select_resources(template: Mapping[str, Any], *kinds: str) -> dict[str, Mapping[str, Any]]:
    """Return the resources of some types by logical ID."""
    resources = template.get("Resources") or {}
    return {name: each for name, each in resources.items() if get_nested(each, "Type") in kinds}


def find_changed_defaults(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, str]:
    """Return the new defaults of parameters, which a deployed stack would ignore."""
    return {
        name: str(value).lower() if isinstance(value, bool) else str(value)
        for name in before.get("Parameters") or ()
        if (value := get_nested(after, "Parameters", name, "Default"))
        not in (None, get_nested(before, "Parameters", name, "Default"))
    }


def list_required_parameters(template: Mapping[str, Any]) -> list[str]:
    """Return the parameters that have no default."""
    parameters = template.get("Parameters") or {}
    return [name for name, each in parameters.items() if get_nested(each, "Default") is None]


def _get_section(template: Tree, name: str) -> Mapping[str, Any]:
    section = template.get(name)
    return section if isinstance(section, Mapping) else {}


def _get_property(resource: Tree, dotted_key: str) -> Any:
    return get_nested(resource, "Properties", *dotted_key.split("."))


def _has_launch_template(group: Tree) -> bool:
    return _get_property(group, "LaunchTemplate") is not None


def _format_resource(name: str, resource: Tree) -> str:
    return f'{printable(str(resource.get("Type")))} "{printable(str(name))}"'


def list_stack_updates(before: Sequence[Tree], after: Sequence[Tree]) -> list[StackUpdate]:
    """Return an update for each template that changed."""
    return [StackUpdate(old, new) for old, new in zip(before, after, strict=False) if old != new]
