"""The files of an eksctl export for what a ClusterConfig cannot hold."""

from __future__ import annotations

from typing import Any

from advisor.formats.aws.writing.features import (
    ComputeForm,
    get_kubernetes_minor,
    list_node_group_pools,
)
from advisor.formats.aws.writing.nodes.auto_mode import build_auto_mode_manifests
from advisor.formats.aws.writing.stacks.account import add_to_resources
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.eksctl.account import add_account_settings
from advisor.formats.eksctl.addons import build_core_addons
from advisor.formats.eksctl.capabilities import list_pools_exported_as
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_endpoints import (
    list_config_endpoints,
    list_extra_interface_endpoints,
)
from advisor.formats.eksctl.network import build_vpc
from advisor.formats.eksctl.node_groups import build_node_groups
from advisor.formats.eksctl.nodes import build_karpenter_manifests, select_node_subnets
from advisor.formats.exporting.comments import CommentedValue, Documents
from advisor.formats.exporting.draft import drop_none_values
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.plan.network.eks_subnets import list_node_only_zones
from advisor.plan.network.eksctl_network import is_fully_private
from advisor.plan.network.pod_subnets import list_vpc_cidrs


def build_extra_files(draft: EksctlExportContext) -> dict[str, Documents]:
    """Return the documents of each extra file, keyed by its file name suffix."""
    found: dict[str, Documents] = {
        "karpenter": build_karpenter_manifests(draft),
        "nodepools": build_auto_mode_manifests(
            draft, list_pools_exported_as(draft.design, ComputeForm.AUTO), select_node_subnets
        ),
        "nodegroups": [
            add_account_settings(dict(each), draft)
            for each in build_auto_mode_node_group_config(draft)
        ],
        "storage": build_storage_class(draft, built_in=uses_auto_mode(draft.design)),
        "endpoints": build_endpoints_template(draft),
    }
    return {part: documents for part, documents in found.items() if documents}


def build_auto_mode_node_group_config(draft: EksctlExportContext) -> Documents:
    """Build a second config for node groups, which eksctl rejects when creating Auto Mode."""
    if not uses_auto_mode(draft.design) or not list_node_group_pools(draft.design):
        return ()
    config: dict[str, Any] = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": {
            "name": draft.design.name,
            "region": draft.design.placement.region,
            "version": get_kubernetes_minor(draft.design),
        },
    }
    if list_node_only_zones(draft.design):
        # Otherwise eksctl knows only the subnets that it created the cluster with.
        config["vpc"] = build_vpc(draft)
    config["addons"] = build_core_addons(draft)
    config |= drop_none_values(build_node_groups(draft))
    return (config,)


def must_create_node_groups_after_endpoints(design: Design) -> bool:
    """Return whether node groups must wait for the eks-auth endpoint, which eksctl omits.

    The VPC CNI gets its credentials through that endpoint, and nodes stay NotReady without it. With
    Karpenter they cannot wait, because eksctl installs it with the cluster and it needs nodes.
    """
    cut_off = is_fully_private(design) and "eks-auth" in list_extra_interface_endpoints(design)
    asked = design.identity.pod_identity and not uses_karpenter(design)
    return cut_off and asked and bool(list_node_group_pools(design))


def needs_endpoints_stack(design: Design) -> bool:
    """Return whether there are endpoints to add, or eksctl's own, which admit only the nodes."""
    return bool(list_config_endpoints(design) or list_extra_interface_endpoints(design))


def build_endpoints_template(draft: EksctlExportContext) -> Documents:
    """Build a CloudFormation template for extra interface endpoints and access to all of them."""
    if not needs_endpoints_stack(draft.design):
        return ()
    wanted = list_extra_interface_endpoints(draft.design)
    region = draft.design.placement.region

    def of_cluster(output: str) -> dict[str, str]:
        return {"Fn::ImportValue": f"eksctl-{draft.design.name}-cluster::{output}"}

    resources = {
        _make_endpoint_logical_id(service, number): {
            "Type": "AWS::EC2::VPCEndpoint",
            "Properties": {
                "ServiceName": f"com.amazonaws.{region}.{service}",
                "VpcEndpointType": "Interface",
                "PrivateDnsEnabled": True,
                "VpcId": of_cluster("VPC"),
                "SubnetIds": {"Fn::Split": [",", of_cluster("SubnetsPrivate")]},
                "SecurityGroupIds": [of_cluster("SharedNodeSecurityGroup")],
            },
        }
        for number, service in enumerate(wanted)
    }
    # The private DNS names also send a bastion host's AWS calls to the endpoints. That host
    # still needs eksctl's endpoints for "eksctl delete cluster", after this stack is deleted, so
    # the rules stay until their security group is deleted.
    access = {
        f"VpcAccess{number}": {
            "Type": "AWS::EC2::SecurityGroupIngress",
            "DeletionPolicy": "RetainExceptOnCreate",
            "UpdateReplacePolicy": "Delete",
            "Properties": {
                "GroupId": of_cluster("SharedNodeSecurityGroup"),
                "IpProtocol": "tcp",
                "FromPort": 443,
                "ToPort": 443,
                "CidrIp": cidr,
                "Description": "HTTPS to the VPC endpoints from inside the VPC",
            },
        }
        for number, cidr in enumerate((c for c in list_vpc_cidrs(draft.design) if ":" not in c), 1)
    }
    reason = (
        "Private access to AWS services. Each endpoint is charged per AZ."
        if wanted
        else "Lets other hosts in the VPC use eksctl's endpoints, which admit only the nodes."
    )
    return (
        {
            "AWSTemplateFormatVersion": "2010-09-09",
            "Description": f"Interface endpoints of the cluster {draft.design.name}",
            "Resources": CommentedValue(
                add_to_resources(resources | access, draft.design.account),
                reason,
                "network.endpoints",
            ),
        },
    )


def _make_endpoint_logical_id(service: str, number: int) -> str:
    """Return a unique, alphanumeric CloudFormation logical ID."""
    letters = "".join(char for char in service.title() if char.isascii() and char.isalnum())
    return f"Endpoint{number + 1}{letters}"[:255]


def get_endpoints_stack_name(design: Design) -> str:
    """Return the name of the stack with the extra interface endpoints."""
    return to_stack_name(f"{design.name}-endpoints")
