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
from advisor.formats.aws.writing.account import list_stack_tag_options, render_stack_file
from advisor.formats.aws.writing.intrinsics import Value, build_cfn_resource, ref, to_logical_id
from advisor.formats.aws.writing.stack_template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.buckets import Bucket, add_bucket_suffix
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command
from advisor.formats.kops.capabilities import mirrors_assets
from advisor.formats.kops.draft import KopsExportContext, get_state_bucket_name
from advisor.formats.steps.lines import Command
from advisor.model.design import Design
from advisor.model.vocabulary import Cni, Encryption, ImageFamily
from advisor.model.vpc_cidrs import list_stated_vpc_cidrs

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


def list_preparation_steps(draft: KopsExportContext) -> list[str]:
    """Return the steps that must come before ``kops update cluster`` starts any instance."""
    steps: list[str] = []
    if mirrors_assets(draft.design):
        assets = format_command("kops", "get", "assets", "--name", draft.cluster)
        steps += [
            *_describe_packages(draft.design),
            (
                "Log in to your mirror. Unless it creates repositories on push, create one for "
                "each container image in this list. Nodes use their instance role for ECR. Any "
                "other mirror must allow anonymous pulls."
            ),
            Command(assets),
            Command(f"{assets} --copy"),
        ]
    if creates_endpoints(draft.design):
        network = ("kops", "update", "cluster", "--name", draft.cluster, "--phase", "network")
        steps += [
            "Nodes need the VPC endpoints to boot, so create the network and the endpoints first.",
            Command(format_command(*network, "--yes", "--create-kube-config=false")),
            Command(_format_deploy_command(draft)),
        ]
    return steps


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
    stack = ("--region", draft.design.placement.region, "--stack-name", _get_stack_name(draft))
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
    about = f"{title} (CloudFormation, deployed in step 2)"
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


def _get_stack_name(draft: KopsExportContext) -> str:
    return to_stack_name(f"{draft.cluster}-endpoints")


def _format_deploy_command(draft: KopsExportContext) -> str:
    region = draft.design.placement.region

    def look_up(command: str, query: str, *filters: str) -> str:
        words = format_command("aws", "ec2", command, "--region", region, "--query", query)
        return f"$({words} --output text --filters {' '.join(filters)})"

    owned = format_command(f"Name=tag:kubernetes.io/cluster/{draft.cluster},Values=owned")
    vpc = look_up("describe-vpcs", "Vpcs[0].VpcId", owned)
    private = "Name=tag:SubnetType,Values=Private"
    subnets = look_up("describe-subnets", 'join(`","`, Subnets[].SubnetId)', owned, private)
    main = ('"Name=vpc-id,Values=$vpc"', "Name=association.main,Values=true")
    table = look_up("describe-route-tables", "RouteTables[0].RouteTableId", *main)
    deploy = format_command(
        *("aws", "cloudformation", "deploy", "--region", region, "--no-fail-on-empty-changeset"),
        *("--stack-name", _get_stack_name(draft), "--template-file", ENDPOINTS_FILE),
        *list_stack_tag_options(draft.design.account),
    )
    return (
        f"vpc={vpc} && subnets={subnets} && table={table} && {deploy} "
        '--parameter-overrides VpcId="$vpc" SubnetIds="$subnets" RouteTableId="$table"'
    )
