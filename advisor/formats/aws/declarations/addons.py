"""Declare the EKS add-ons and Helm releases."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.api_server_calls import find_listener
from advisor.formats.aws.declarations.addon_schemas import (
    is_addon_version_offered,
    validate_addon_values,
)
from advisor.formats.aws.declarations.recorder import (
    SERVICE_ACCOUNTS,
    DeclarationRecorder,
    Fields,
    describe_values,
    describe_values_text,
    parse_values_text,
    read_text,
)
from advisor.formats.aws.declarations.role_trust import describe_irsa_trust
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import (
    ADDON,
    HELM_RELEASES,
    NODEGROUP,
    POD_IDENTITY_ASSOCIATION,
    ROLE,
)
from advisor.formats.aws.resources import (
    AwsResource,
    get_chart_name,
)
from advisor.formats.iam_policy import UNKNOWN_PART, all_true, any_true, match_text
from advisor.model.sections.declarations import CreationOrder, Credentials, Installer
from advisor.model.vocabulary import Tool

_VERSION_LOOKUP: Final = "data.aws_eks_addon_version."


def declare_addons(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record the add-ons. Call this after recording the Pod Identity associations."""
    groups = context.find_cluster_resources(NODEGROUP)
    for addon in context.find_cluster_resources(ADDON):
        # Add-ons under unknown conditions can exclude each other.
        if (name := addon.get("AddonName").nonempty_text()) and addon.is_created:
            fields = _describe_eks_addon(context, addon) | {
                **_validate_values(context, addon, name),
                "is_offered": _is_offered(context, addon, name),
                "order": _find_creation_order(addon, groups),
                "precedes_pod_identity": _precedes_pod_identity(context, addon, name),
            }
            places = {"values": addon.get("ConfigurationValues").stated}
            if addon.depends_on():
                places["order"] = (*addon.place, "DependsOn")
            declared.add_addon(name, addon.place, fields, places)
    for release in context.resources.find_by_type(*HELM_RELEASES):
        if (name := get_chart_name(release)) and release.is_created:
            fields = {
                "installer": Installer.HELM,
                "version": read_text(release.get("Version")),
                "namespace": read_text(release.get("Namespace")),
                "order": _find_creation_order(release, groups),
                "precedes_pod_identity": _precedes_pod_identity(context, release, name),
                **_describe_helm_values(release),
            }
            if release.get("Version").is_unresolved:
                fields["image_tag"] = None
            if context.resources.evidence.tool is Tool.EKSCTL:  # it gives its charts a role
                declared.add("addons", name, release.place, fields)
            else:
                declared.add_addon(name, release.place, fields)


def _describe_eks_addon(context: ResourceImport, addon: AwsResource) -> Fields:
    values = addon.get("ConfigurationValues")
    fields = {} if values.is_unresolved else describe_values_text(values.text())
    if addon.get("PodIdentityAssociations"):
        fields["credentials"] = Credentials.POD_IDENTITY
    elif addon.get("ServiceAccountRoleArn"):
        # The pod identity webhook prefers an association to the IRSA annotation.
        has_association = _has_separate_association(context, addon)
        fields["credentials"] = Credentials.POD_IDENTITY if has_association else Credentials.IRSA
        if has_association is False:
            fields |= describe_irsa_trust(context, addon)
    name, version = (addon.get(key).nonempty_text() for key in ("AddonName", "AddonVersion"))
    if listener := find_listener(
        name or "", Installer.EKS, version or "", fields.get("values", ())
    ):
        fields["api_server_port"] = listener.port
    return fields | {"version": _read_addon_version(addon.get("AddonVersion"))}


def _has_separate_association(context: ResourceImport, addon: AwsResource) -> bool | None:
    """Whether a Pod Identity association serves an add-on that also names an IRSA role."""
    resources = context.resources
    account = SERVICE_ACCOUNTS.get(addon.get("AddonName").text() or "")
    role = resources.find_referenced(addon.get("ServiceAccountRoleArn"), ROLE)

    def serves_addon(association: AwsResource) -> bool | None:
        if account is None:  # only a shared role hints at the add-on's service account
            shared = resources.find_referenced(association.get("RoleArn"), ROLE)
            return None if role and shared is role else False
        named = association.get("ServiceAccount").placeholder_text() or UNKNOWN_PART
        return all_true([match_text(named, account), association.is_created])

    return any_true(map(serves_addon, context.find_cluster_resources(POD_IDENTITY_ASSOCIATION)))


def _read_addon_version(version: PropertyValue) -> object:
    """A version that is looked up in EKS is as valid as the default one."""
    return None if _VERSION_LOOKUP in version.placeholder_text() else read_text(version)


def _is_offered(context: ResourceImport, addon: AwsResource, name: str) -> bool | None:
    version, kubernetes_version = addon.get("AddonVersion"), context.cluster.get("Version")
    return is_addon_version_offered(
        name, version.nonempty_text() or "", kubernetes_version.nonempty_text() or ""
    )


def _validate_values(context: ResourceImport, addon: AwsResource, name: str) -> Fields:
    values, version = addon.get("ConfigurationValues"), addon.get("AddonVersion")
    if context.resources.evidence.is_deployed:
        return {"schema_problems": []}
    parsed = None if values.is_unresolved else parse_values_text(values.text())
    if parsed is None or (parsed and version.is_unresolved):
        return {}
    kubernetes_version = context.cluster.get("Version").nonempty_text()
    return validate_addon_values(name, version.nonempty_text(), kubernetes_version, parsed)


def _precedes_pod_identity(context: ResourceImport, addon: AwsResource, name: str) -> bool:
    return name in SERVICE_ACCOUNTS and any(
        association.is_created
        and association.get("ServiceAccount").nonempty_text() == SERVICE_ACCOUNTS[name]
        and addon.name in association.depends_on()
        for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION)
    )


def _describe_helm_values(release: AwsResource) -> Fields:
    values = release.get("Values")
    if values.is_unresolved or release.get("ValueYaml") or release.get("ValueOverrideURL"):
        return {}
    if isinstance(values.value, dict):
        return describe_values(values.value)
    return describe_values_text(values.text())


def _find_creation_order(addon: AwsResource, groups: Sequence[AwsResource]) -> CreationOrder | None:
    if any(group.name in addon.depends_on() for group in groups):
        return CreationOrder.AFTER_NODES
    if groups and all(addon.name in group.depends_on() for group in groups):
        return CreationOrder.BEFORE_NODES
    return None
