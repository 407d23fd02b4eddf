"""Build the EKS add-on resources and their IAM roles."""

from __future__ import annotations

import json
from collections.abc import Sequence

from advisor.formats.aws.writing.addons.identities import (
    ControllerIdentity,
    CredentialSource,
    choose_credential_source,
)
from advisor.formats.aws.writing.addons.selection import SelectedAddon
from advisor.formats.aws.writing.network.stack_network import (
    map_az_suffixes,
    name_pod_subnets,
    refer_to_pod_subnet,
)
from advisor.formats.aws.writing.network.vpc import creates_vpc
from advisor.formats.aws.writing.pod_networking import add_eni_configs
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    get_att,
    ref,
    sub,
)
from advisor.formats.aws.writing.stacks.logical_ids import CLUSTER
from advisor.formats.cloudformation.eks.iam_roles import build_controller_role
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.design import Design


def build_addon_resources(
    draft: ExportDraft, addons: Sequence[SelectedAddon], depends_on: Sequence[str] = ()
) -> dict[str, Value]:
    """Build the add-on resources and their IAM roles."""
    found: dict[str, Value] = {}
    for addon in addons:
        if addon.identity:
            found |= build_controller_role(draft, addon.identity)
        found[addon.resource] = _build_addon_resource(draft, addon, depends_on)
    return found


def _build_addon_resource(
    draft: ExportDraft, addon: SelectedAddon, depends_on: Sequence[str]
) -> Value:
    properties = {
        "ClusterName": ref(CLUSTER),
        "AddonName": draft.with_comment(addon.name, addon.path, addon.why),
        "ConfigurationValues": _build_configuration(draft.design, addon),
        "ResolveConflicts": "OVERWRITE",
        **_build_credential_properties(draft.design, addon.identity),
    }
    return build_cfn_resource("AWS::EKS::Addon", properties, depends_on=depends_on)


def _build_configuration(design: Design, addon: SelectedAddon) -> Value:
    values, names = addon.values or {}, name_pod_subnets(design)
    if addon.name == "vpc-cni":
        values = add_eni_configs(values, design, lambda subnet: f"${{{names[subnet]}}}")
    text = json.dumps(values, separators=(",", ":"))
    used = [name for name in names.values() if f"${{{name}}}" in text]
    if not used:
        return text if values else None
    if not creates_vpc(design):
        return sub(text, **{name: refer_to_pod_subnet(design, name) for name in used})
    # An ENIConfig must follow its subnet if a parameter selects another AZ.
    for zone, suffix in map_az_suffixes(design).items():
        text = text.replace(f'"{zone}":', f'"${{Zone{suffix}}}":')
    return sub(text)


def _build_credential_properties(
    design: Design, identity: ControllerIdentity | None
) -> dict[str, Value]:
    if identity is None or choose_credential_source(identity, design) is CredentialSource.NODE:
        return {}
    arn = get_att(identity.role, "Arn")
    if choose_credential_source(identity, design) is CredentialSource.OIDC:
        return {"ServiceAccountRoleArn": arn}
    return {"PodIdentityAssociations": [{"ServiceAccount": identity.account, "RoleArn": arn}]}
