"""Assemble the EKS template from its network, cluster, node and add-on resources."""

from __future__ import annotations

from advisor.formats.account_keys import ACCOUNT_ID_COMMENT, ACCOUNT_ID_KEY
from advisor.formats.aws.network_record import (
    RECORD_COMMENT,
    RECORD_KEY,
    build_network_record,
)
from advisor.formats.aws.writing.addons.identities import (
    ControllerIdentity,
    CredentialSource,
    choose_credential_source,
    list_controller_identities,
)
from advisor.formats.aws.writing.addons.selection import (
    SelectedAddon,
    list_addons_after_nodes,
    list_addons_before_nodes,
)
from advisor.formats.aws.writing.log_key import LOG_KEY, build_log_key_resources, encrypt_log_groups
from advisor.formats.aws.writing.network.stack_network import TemplateNetwork, build_network
from advisor.formats.aws.writing.nodes.interruptions import build_interruption_queue
from advisor.formats.aws.writing.nodes.node_class import NODE_CLASS_ROLE_ID, NODE_CLASS_ROLE_OUTPUT
from advisor.formats.aws.writing.nodes.pools import reject_windows_on_arm
from advisor.formats.aws.writing.resource_selection import needs_oidc_provider, uses_access_entries
from advisor.formats.aws.writing.stacks.account import add_account_settings
from advisor.formats.aws.writing.stacks.intrinsics import Value, get_att, ref
from advisor.formats.aws.writing.stacks.logical_ids import CLUSTER, OIDC, QUEUE
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate
from advisor.formats.cloudformation.eks import addons, cluster
from advisor.formats.cloudformation.eks.access import (
    build_access_conditions,
    build_access_resources,
)
from advisor.formats.cloudformation.eks.cluster import build_admin_access_entry
from advisor.formats.cloudformation.eks.iam_roles import build_controller_roles, build_node_roles
from advisor.formats.cloudformation.eks.node_groups import (
    NodeGroupBuilder,
    build_efa_resources,
    build_fargate_profiles,
    build_ssh_access,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.model.queries.protections import list_encrypted_log_groups
from advisor.plan.network.pod_subnets import uses_pod_node_class


def build_stack(draft: ExportDraft) -> CloudFormationTemplate:
    """Build the template.

    Raises:
        ExportError: the network is invalid, or a node group has no suitable AMI.
    """
    for pool in draft.design.nodes.pools:
        reject_windows_on_arm(pool, draft.catalog)
    net = build_network(draft)
    first = list_addons_before_nodes(draft)
    last = list_addons_after_nodes(draft)
    parameters, resources = _build_compute_and_addons(draft, net, first, last)
    admin_entry = build_admin_access_entry() if uses_access_entries(draft.design) else {}
    template = CloudFormationTemplate(
        description=f"EKS cluster {draft.design.name}",
        parameters={**cluster.build_cluster_parameters(draft), **net.parameters, **parameters},
        conditions=build_access_conditions(draft.design),
        resources={
            **_add_log_key(draft, {**net.resources, **cluster.build_cluster_resources(draft, net)}),
            **admin_entry,
            **build_access_resources(draft),
            **resources,
            **build_interruption_queue(draft),
            **build_controller_roles(draft),
        },
        outputs=_build_outputs(draft, net),
        metadata=_build_metadata(draft),
    )
    return add_account_settings(template, draft.design.account)


def _build_metadata(draft: ExportDraft) -> dict[str, Value]:
    metadata: dict[str, Value] = {}
    if record := build_network_record(draft.design):
        metadata[RECORD_KEY] = draft.with_comment(record, "", RECORD_COMMENT)
    if account_id := draft.design.account.id:
        metadata[ACCOUNT_ID_KEY] = draft.with_comment(account_id, "account.id", ACCOUNT_ID_COMMENT)
    return metadata


def _add_log_key(draft: ExportDraft, resources: dict[str, Value]) -> dict[str, Value]:
    if not list_encrypted_log_groups(draft.design):
        return resources
    encrypted = encrypt_log_groups(resources, draft.design, get_att(LOG_KEY, "Arn"))
    return encrypted | build_log_key_resources(draft.design)


def _build_compute_and_addons(
    draft: ExportDraft,
    net: TemplateNetwork,
    first: tuple[SelectedAddon, ...],
    last: tuple[SelectedAddon, ...],
) -> tuple[dict[str, Value], dict[str, Value]]:
    """Build add-ons, node groups and Fargate profiles, as (parameters, resources)."""
    after = [addon.resource for addon in first]
    groups = NodeGroupBuilder(draft, net, after).build()
    fargate = build_fargate_profiles(draft, net)
    ready = groups.names or [name for name in fargate if name.endswith("Profile")][-1:]
    programs = [*_list_addon_identities(first + last), *list_controller_identities(draft)]
    keys, port_22 = build_ssh_access(draft, net)
    return {**keys, **groups.parameters}, {
        **build_node_roles(draft, programs),
        **addons.build_addon_resources(draft, first),
        **port_22,
        **build_efa_resources(draft),
        **groups.resources,
        **fargate,
        **addons.build_addon_resources(draft, last, ready or after),
    }


def _list_addon_identities(found: tuple[SelectedAddon, ...]) -> list[ControllerIdentity]:
    return [addon.identity for addon in found if addon.identity]


def _build_outputs(draft: ExportDraft, net: TemplateNetwork) -> dict[str, Value]:
    found: dict[str, Value] = {
        "ClusterName": {"Value": ref(CLUSTER)},
        "ClusterArn": {"Value": get_att(CLUSTER, "Arn")},
        "ClusterEndpoint": {"Value": get_att(CLUSTER, "Endpoint")},
        "ClusterSecurityGroupId": {"Value": get_att(CLUSTER, "ClusterSecurityGroupId")},
        **net.outputs,
    }
    if uses_pod_node_class(draft.design):
        found[NODE_CLASS_ROLE_OUTPUT] = {"Value": ref(NODE_CLASS_ROLE_ID)}
    if needs_oidc_provider(draft.design):
        found["OidcProviderArn"] = {"Value": ref(OIDC)}
    if build_interruption_queue(draft):
        found["InterruptionQueueUrl"] = {"Value": ref(QUEUE)}
    for each in list_controller_identities(draft):
        if choose_credential_source(each, draft.design) is CredentialSource.OIDC:
            found[f"{each.role}Arn"] = {"Value": get_att(each.role, "Arn")}
    return found
