"""What a kops cluster without internet egress needs before its first instance boots.

Nodes download nodeup, the kubelet and every container image, so ``spec.assets`` points to copies.
kops creates no VPC endpoints, so a stack adds them between its network phase and its instances.
Sources, at kops 1.36.2: docs/operations/asset-repository.md, pkg/assets/builder.go and
pkg/model/awsmodel/network.go.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.addons.cluster import get_mirror_prefix, lacks_internet_egress
from advisor.formats.aws.network_stack_names import ENDPOINTS_FILE
from advisor.formats.aws.writing.stacks.account import render_stack_file
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    ref,
    to_logical_id,
)
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.buckets import Bucket, add_bucket_suffix
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command
from advisor.formats.kops.capabilities import mirrors_assets
from advisor.formats.kops.draft import KopsExportContext, get_state_bucket_name
from advisor.formats.steps.lines import Command
from advisor.model.design import Design
from advisor.model.queries.vpc_cidrs import list_stated_vpc_cidrs
from advisor.model.vocabulary import Cni, Encryption, ImageFamily

_GATEWAY_SERVICES: Final = ("s3", "dynamodb")


def creates_endpoints(design: Design) -> bool:
    """Return whether the export has a stack with the VPC endpoints that nodes need to boot."""
    network = design.network
    return lacks_internet_egress(design) and bool(network.endpoints) and not network.vpc_id


def list_asset_buckets(design: Design) -> tuple[Bucket, ...]:
    """Return the bucket for the files that nodes download, if the export mirrors them."""
    if not mirrors_assets(design):
        return ()
    # The certificate of S3 does not cover a host name with further dots.
    name = add_bucket_suffix(get_state_bucket_name(design).replace(".", "-"), "assets")
    return (Bucket("provisioner.state_store", name, holds_kops_assets=True),)


def build_assets(draft: KopsExportContext) -> dict[str, Any] | None:
    """Build ``spec.assets``, or return None if nodes download from the internet."""
    design, region = draft.design, draft.design.placement.region
    if not mirrors_assets(design):
        return None
    (bucket,) = list_asset_buckets(design)
    domain = "amazonaws.com.cn" if region.startswith("cn-") else "amazonaws.com"
    return {
        "containerRegistry": draft.with_comment(
            mark_missing_answers(get_mirror_prefix(design)).rstrip("/"),
            "security.image_mirror",
            "Nodes have no internet egress. kops get assets --copy fills both locations.",
        ),
        "fileRepository": f"https://{bucket.name}.s3.{region}.{domain}",
    }


def describe_mirror_needs(design: Design) -> list[str]:
    """Return what the user must provide before kops copies its assets, if it does."""
    login = (
        "Log in to your mirror. Unless it creates repositories on push, create one for each "
        "container image that kops get assets lists. Nodes use their instance role for ECR. Any "
        "other mirror must allow anonymous pulls."
    )
    return [*_describe_packages(design), login] if mirrors_assets(design) else []


def _describe_packages(design: Design) -> list[str]:
    """nodeup installs missing packages from the internet (nodeup/pkg/model/packages.go, ntp.go)."""
    network = design.network
    uses_wireguard = network.cni == Cni.CALICO and network.encryption == Encryption.WIREGUARD
    note = (
        "A node cannot boot until it has the OS packages iptables, chrony and logrotate"
        f"{', and on Ubuntu wireguard' if uses_wireguard else ''}. Use AMIs that have them, or "
        "that can reach a package mirror."
    )
    has_other_ami = any(
        pool.custom_image or pool.image_family == ImageFamily.DEBIAN for pool in design.nodes.pools
    )
    return [note] if uses_wireguard or has_other_ami else []


def list_endpoint_deletion_steps(draft: KopsExportContext) -> list[str]:
    """Return the steps that must come before ``kops delete cluster``."""
    if not creates_endpoints(draft.design):
        return []
    stack = ("--region", draft.design.placement.region, "--stack-name", get_stack_name(draft))
    return [
        "kops cannot delete a VPC that still has endpoints.",
        Command(format_command("aws", "cloudformation", "delete-stack", *stack)),
        Command(format_command("aws", "cloudformation", "wait", "stack-delete-complete", *stack)),
    ]


def render_endpoint_files(draft: KopsExportContext) -> tuple[ExportFile, ...]:
    """Render the stack with the VPC endpoints, if the export creates them."""
    if not creates_endpoints(draft.design):
        return ()
    parameters = {
        "VpcId": {"Type": "AWS::EC2::VPC::Id"},
        "SubnetIds": {"Type": "List<AWS::EC2::Subnet::Id>"},
        "RouteTableId": {"Type": "String"},
    }
    title = f"VPC endpoints of {draft.cluster}"
    template = CloudFormationTemplate(title, _build_resources(draft.design), parameters)
    about = f"{title} (CloudFormation, deployed by apply.sh)"
    return (render_stack_file(ENDPOINTS_FILE, template, draft.design.account, about),)


def _build_resources(design: Design) -> dict[str, Value]:
    network, resources = design.network, dict[str, Value]()
    services = dict.fromkeys(network.endpoints)
    if services.keys() - _GATEWAY_SERVICES:
        https = {"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443}
        cidrs = list_stated_vpc_cidrs(design)
        group = {
            "GroupDescription": "HTTPS to the VPC endpoints from inside the VPC",
            "VpcId": ref("VpcId"),
            "SecurityGroupIngress": [{**https, "CidrIp": cidr} for cidr in cidrs],
        }
        resources["SecurityGroup"] = build_cfn_resource("AWS::EC2::SecurityGroup", group)
    # Subnets with "egress: External" use the main route table.
    gateway = {"VpcEndpointType": "Gateway", "RouteTableIds": [ref("RouteTableId")]}
    interface = {
        "VpcEndpointType": "Interface",
        "PrivateDnsEnabled": True,
        "SubnetIds": ref("SubnetIds"),
        "SecurityGroupIds": [ref("SecurityGroup")],
    }
    for service in services:
        endpoint = {
            "ServiceName": f"com.amazonaws.{design.placement.region}.{service}",
            "VpcId": ref("VpcId"),
            **(gateway if service in _GATEWAY_SERVICES else interface),
        }
        name = to_logical_id("Endpoint", service)
        resources[name] = build_cfn_resource("AWS::EC2::VPCEndpoint", endpoint)
    return resources


def get_stack_name(draft: KopsExportContext) -> str:
    """Return the name of the stack with the VPC endpoints."""
    return to_stack_name(f"{draft.cluster}-endpoints")
