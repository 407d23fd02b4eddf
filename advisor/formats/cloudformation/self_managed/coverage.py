"""Field coverage of the self-managed template: kubeadm's, plus instances and network."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.features import round_up_log_retention
from advisor.formats.aws.writing.network.vpc import (
    creates_private_subnets,
    creates_vpc,
    list_endpoint_services,
)
from advisor.formats.cloudformation.self_managed.access import has_public_api_address
from advisor.formats.cloudformation.self_managed.launch_templates import (
    replace_unlisted_volume_type,
)
from advisor.formats.cloudformation.self_managed.resource_selection import (
    ROOT_VOLUMES,
    get_custom_ami,
    has_etcd_backups,
    has_public_api_load_balancer,
    has_stacked_etcd,
    needs_log_group,
    uses_ssh_key,
)
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
    pool_of,
)
from advisor.formats.exporting.account_coverage import manual_account_coverage
from advisor.formats.exporting.common_coverage import (
    api_client_coverage,
    assess_subnet_layout,
    design_metadata_coverage,
    multi_region_coverage,
)
from advisor.formats.exporting.draft import has_api_load_balancer, has_dns_zone, has_private_nodes
from advisor.formats.exporting.private_api import is_api_private
from advisor.formats.kubeadm.coverage import (
    assess_kubernetes_version,
    build_node_setting_coverage,
    build_software_coverage,
    flag_omitted_node_groups,
)
from advisor.formats.kubeadm.coverage_cluster import build_cluster_coverage
from advisor.formats.kubeadm.draft import KubeadmDraft, is_dual_stack
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import (
    ApiLoadBalancer,
    ImageFamily,
    NatMode,
    PoolKind,
    PrivatePath,
    Purchase,
    Tool,
    VolumeType,
)
from advisor.plan.nodes.volumes import UNLISTED_VOLUME_TYPES

_TEMPLATE: Final = "AWS::EC2::LaunchTemplate"
_GROUP: Final = "AWS::AutoScaling::AutoScalingGroup"
_BALANCER: Final = "AWS::ElasticLoadBalancingV2::LoadBalancer"
_VOLUME: Final = "AWS::EC2::Volume"
_RULE: Final = "AWS::EC2::SecurityGroupIngress"
_BUCKET: Final = "AWS::S3::Bucket"
_SAVINGS_PLAN_VERDICT: Final = not_expressible(
    "purchase the Savings Plan in your AWS account; it does not affect the template"
)


def build_control_plane_coverage(draft: KubeadmDraft) -> CoverageTable:
    """Build the coverage table for the infrastructure in ``control_plane`` and ``etcd``."""
    return {
        **_assess_control_plane_instances(),
        **_assess_api_endpoint(draft),
        **_assess_etcd(draft),
    }


def assess_purchase_option(field: Field) -> Verdict:
    """Assess the purchase option. Savings Plans are bought separately from the template."""
    return INFORMS if field.value == Purchase.ON_DEMAND else _SAVINGS_PLAN_VERDICT


def _assess_control_plane_instances() -> CoverageTable:
    return {
        "control_plane.count": expressed(
            _GROUP, "the export creates one Auto Scaling group per control plane node"
        ),
        "control_plane.zones": expressed(f"{_GROUP}.VPCZoneIdentifier"),
        "control_plane.instance_type": expressed(f"{_TEMPLATE}.InstanceType"),
        "control_plane.purchase": assess_purchase_option,
        "control_plane.spot": only_when(bool, expressed(f"{_TEMPLATE}.InstanceMarketOptions")),
        **build_root_volume_coverage("control_plane.root"),
    }


def build_root_volume_coverage(prefix: str) -> CoverageTable:
    """Build the coverage table for the root volume fields under ``prefix``."""
    ebs = f"{_TEMPLATE}.BlockDeviceMappings"
    return {
        f"{prefix}.type": only_when(
            lambda kind: kind in ROOT_VOLUMES,
            expressed(f"{ebs}.VolumeType"),
            not_expressible("root volumes of this type are not exported; gp3 is used instead"),
        ),
        f"{prefix}.size_gib": expressed(f"{ebs}.VolumeSize"),
        f"{prefix}.iops": lambda field: _assess_iops(field, f"{ebs}.Iops"),
        f"{prefix}.throughput_mibps": lambda field: _assess_throughput(field, f"{ebs}.Throughput"),
        f"{prefix}.encrypted": expressed(f"{ebs}.Encrypted"),
    }


def _assess_iops(field: Field, target: str) -> Verdict:
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    volume = replace_unlisted_volume_type(volume)
    if volume.type not in (VolumeType.GP3, VolumeType.IO1, VolumeType.IO2) or field.value is None:
        return INFORMS
    return approximated(
        target, "the export keeps the IOPS value within the EBS limits for the volume size"
    )


def _assess_throughput(field: Field, target: str) -> Verdict:
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    volume = replace_unlisted_volume_type(volume)
    if field.value is None or volume.type != VolumeType.GP3:
        return INFORMS
    return approximated(target, "the export keeps the throughput within the EBS limits")


def _assess_api_endpoint(draft: KubeadmDraft) -> CoverageTable:
    design = draft.design
    with_one = has_api_load_balancer(design)
    record = expressed("AWS::Route53::RecordSet")
    manual_record = not_expressible("the API has no load balancer; create its DNS record manually")
    without_zone = INFORMS if with_one else manual_record
    return {
        "control_plane.api_load_balancer": only_when(
            lambda kind: kind == ApiLoadBalancer.CLB,
            approximated(
                _BALANCER,
                "the export creates a Network Load Balancer instead, because Classic Load "
                "Balancers are a previous generation",
            ),
            expressed(_BALANCER),
        ),
        "control_plane.api_scheme": expressed(f"{_BALANCER}.Scheme") if with_one else INFORMS,
        "control_plane.api_internal_through_load_balancer": _assess_internal_api_routing(draft),
        "control_plane.api_cross_zone": expressed(f"{_BALANCER}.LoadBalancerAttributes")
        if with_one
        else INFORMS,
        "control_plane.dns": record if has_dns_zone(design) else without_zone,
        "control_plane.dns_zone": only_when(lambda zone: zone and has_dns_zone(design), record),
        "control_plane.endpoint.public": expressed(_RULE)
        if has_public_api_load_balancer(design) or (not with_one and not has_private_nodes(design))
        else INFORMS,
        "control_plane.endpoint.public_cidrs": only_when(
            len,
            expressed(_RULE)
            if has_public_api_address(design) and design.control_plane.endpoint.public
            else INFORMS,
        ),
        "control_plane.private_path": only_when(
            lambda path: path not in (PrivatePath.NONE, PrivatePath.SESSION_MANAGER),
            not_expressible(
                "set up private access to the API, such as a VPN, separately, or connect to "
                "instances with Session Manager"
            ),
        ),
    }


def _assess_internal_api_routing(draft: KubeadmDraft) -> Verdict | VerdictFunction:
    if not has_api_load_balancer(draft.design):
        return INFORMS
    if not has_public_api_load_balancer(draft.design):
        return INFORMS
    return only_when(
        bool,
        not_expressible(
            "nodes connect directly to the fixed IP addresses of the control plane nodes"
        ),
    )


def _assess_etcd(draft: KubeadmDraft) -> CoverageTable:
    design = draft.design
    dedicated = not has_stacked_etcd(design)
    kept = has_etcd_backups(design)
    bucket = expressed(f"{_BUCKET}.LifecycleConfiguration") if kept else INFORMS
    timer = expressed(f"{_TEMPLATE}.UserData") if kept else INFORMS
    return {
        "etcd.members": expressed(
            _GROUP, "the export creates one Auto Scaling group per etcd member"
        )
        if dedicated
        else build_cluster_coverage(draft)["etcd.members"],
        "etcd.zones": only_when(
            lambda zones: zones and dedicated, expressed(f"{_GROUP}.VPCZoneIdentifier")
        ),
        "etcd.instance_type": only_when(
            lambda _: dedicated, expressed(f"{_TEMPLATE}.InstanceType")
        ),
        "etcd.volume.type": only_when(
            lambda kind: kind not in UNLISTED_VOLUME_TYPES,
            expressed(f"{_VOLUME}.VolumeType"),
            not_expressible("cfn-lint rejects this type; gp3 or io2 is used instead"),
        ),
        "etcd.volume.size_gib": expressed(f"{_VOLUME}.Size"),
        "etcd.volume.iops": lambda field: _assess_iops(field, f"{_VOLUME}.Iops"),
        "etcd.volume.throughput_mibps": lambda field: _assess_throughput(
            field, f"{_VOLUME}.Throughput"
        ),
        "etcd.volume.encrypted": expressed(f"{_VOLUME}.Encrypted"),
        "etcd.backup.enabled": expressed(_BUCKET),
        "etcd.backup.interval_minutes": timer,
        "etcd.backup.retention_days": bucket,
        "etcd.backup.bucket_versioned": expressed(f"{_BUCKET}.VersioningConfiguration")
        if kept
        else INFORMS,
        "etcd.clusters[].backup_store": only_when(
            bool,
            not_expressible(
                "the export ignores this location and creates a dedicated S3 bucket for etcd "
                "backups"
            ),
        ),
    }


_POOL: Final = "nodes.pools[]"


def build_node_coverage(draft: KubeadmDraft) -> CoverageTable:
    """Build the coverage table for ``nodes``."""
    entries: dict[str, Verdict | VerdictFunction] = {
        **_assess_node_capacity(),
        **_assess_instance_settings(draft),
        **build_root_volume_coverage(f"{_POOL}.root"),
        **build_node_setting_coverage(draft),
    }
    filled: dict[str, Verdict | VerdictFunction] = {
        name: _skip_empty_node_groups(entry) for name, entry in entries.items()
    }
    return {**flag_omitted_node_groups(filled), f"{_POOL}.kind": for_pool(_assess_node_group_kind)}


def _assess_node_capacity() -> CoverageTable:
    mixed = f"{_GROUP}.MixedInstancesPolicy"

    def share(pool: NodePool) -> Verdict:
        if len(pool.instance_types) == 1 and not pool.spot_percent:
            return INFORMS
        return expressed(f"{mixed}.InstancesDistribution")

    return {
        f"{_POOL}.instance_types": only_when(
            lambda types: len(types) > 1,
            expressed(f"{mixed}.LaunchTemplate"),
            expressed(f"{_TEMPLATE}.InstanceType"),
        ),
        f"{_POOL}.zones": expressed(f"{_GROUP}.VPCZoneIdentifier"),
        f"{_POOL}.group_per_zone": expressed(_GROUP),
        f"{_POOL}.min": expressed(f"{_GROUP}.MinSize"),
        f"{_POOL}.desired": expressed(f"{_GROUP}.DesiredCapacity"),
        f"{_POOL}.max": expressed(f"{_GROUP}.MaxSize"),
        f"{_POOL}.purchase": assess_purchase_option,
        f"{_POOL}.spot_percent": for_pool(share),
        f"{_POOL}.on_demand_base": for_pool(share),
        f"{_POOL}.az_rebalance": for_pool(_assess_az_rebalance),
        f"{_POOL}.warm_pool": for_pool(_assess_warm_pool),
    }


def _assess_instance_settings(draft: KubeadmDraft) -> CoverageTable:
    lost = not_expressible("nodes in private subnets do not get public IP addresses")
    return {
        f"{_POOL}.image_family": for_pool(_assess_ami_family),
        f"{_POOL}.custom_image": for_pool(_assess_custom_ami),
        f"{_POOL}.ssh": only_when(
            bool,
            approximated(_RULE, "all instances share one SSH key pair")
            if uses_ssh_key(draft.design)
            else not_expressible("no CIDR is allowed to use SSH; set security.ssh_cidrs"),
        ),
        f"{_POOL}.public_ip": only_when(bool, lost)
        if has_private_nodes(draft.design)
        else expressed(f"{_TEMPLATE}.NetworkInterfaces"),
        f"{_POOL}.efa": only_when(
            bool, not_expressible("EFA interfaces are exported only for EKS node groups")
        ),
        f"{_POOL}.imds.tokens": expressed(f"{_TEMPLATE}.MetadataOptions"),
        f"{_POOL}.imds.hops": expressed(f"{_TEMPLATE}.MetadataOptions"),
    }


def _assess_warm_pool(pool: NodePool) -> Verdict:
    if not pool.warm_pool:
        return INFORMS
    if pool.spot_percent or len(pool.instance_types) > 1:
        return not_expressible(
            "warm pools do not support Spot Instances or multiple instance types"
        )
    return approximated(
        "AWS::AutoScaling::WarmPool",
        "the warm pool size is split across the Auto Scaling groups and rounded up",
    )


def _assess_ami_family(pool: NodePool) -> Verdict:
    if get_custom_ami(pool):
        return INFORMS
    if pool.image_family == ImageFamily.UBUNTU:
        return expressed(f"{_TEMPLATE}.ImageId")
    return not_expressible(
        "the nodes run Ubuntu 24.04 instead, because the export's bootstrap scripts require it"
    )


def _assess_custom_ami(pool: NodePool) -> Verdict:
    if not pool.custom_image:
        return INFORMS
    if get_custom_ami(pool):
        return expressed(f"{_TEMPLATE}.ImageId")
    return not_expressible("specify the AMI by its ID (ami-...)")


def _assess_az_rebalance(pool: NodePool) -> Verdict:
    if pool.group_per_zone or pool.az_rebalance:
        return INFORMS
    return not_expressible(
        "to disable AZ rebalancing after deployment, run aws autoscaling suspend-processes "
        "--scaling-processes AZRebalance"
    )


def _skip_empty_node_groups(entry: Verdict | VerdictFunction) -> VerdictFunction:
    """Skip ``entry`` for node groups with a maximum size of 0, which are not exported."""

    def assessor(field: Field) -> Verdict:
        if not pool_of(field).max:
            return INFORMS
        return entry if isinstance(entry, Verdict) else entry(field)

    return assessor


def _assess_node_group_kind(pool: NodePool) -> Verdict:
    match pool.kind:
        case PoolKind.FARGATE | PoolKind.AUTO_MODE:
            return not_expressible(f"{pool.kind} requires EKS; this node group is omitted")
        case PoolKind.SELF_MANAGED:
            return expressed(_GROUP)
        case _:
            return approximated(
                _GROUP,
                f"the export creates an Auto Scaling group in place of the design's node group "
                f"type ({pool.kind})",
            )


_SUBNET: Final = "AWS::EC2::Subnet"


def build_coverage_table(draft: KubeadmDraft) -> CoverageTable:
    """Build the coverage table for all design fields."""
    return {
        **design_metadata_coverage("ClusterConfiguration.clusterName"),
        **multi_region_coverage(),
        **manual_account_coverage(),
        **_assess_placement_and_version(draft),
        **build_cluster_coverage(draft),
        **build_software_coverage(draft),
        **build_control_plane_coverage(draft),
        **_assess_network(draft),
        **build_node_coverage(draft),
        **_assess_logging_and_ssh(draft),
        "upgrades.nodes": INFORMS,  # replace-instances.sh replaces them, whatever the design says
    }


def _assess_placement_and_version(draft: KubeadmDraft) -> CoverageTable:
    return {
        "placement.zones": expressed("Parameters.Zone*"),
        "provisioner.tool": only_when(
            lambda tool: tool not in (Tool.CLOUDFORMATION, Tool.KUBEADM),
            approximated(
                "",
                "the design names a different provisioning tool, but this export uses "
                "CloudFormation and kubeadm",
            ),
        ),
        "kubernetes.version": assess_kubernetes_version(draft, f"{_TEMPLATE}.UserData"),
    }


def _assess_network(draft: KubeadmDraft) -> CoverageTable:
    design = draft.design
    new = creates_vpc(design)
    vpc = expressed("AWS::EC2::VPC") if new else INFORMS
    endpoints = len(list_endpoint_services(design)) == len(set(design.network.endpoints))
    # A public load balancer admits only its allowlist.
    admits_clients = not has_public_api_load_balancer(design) or is_api_private(design)
    return {
        "network.vpc_id": only_when(bool, expressed("VpcId")),
        "network.vpc_cidr": expressed("AWS::EC2::VPC.CidrBlock") if new else expressed(_RULE),
        "network.additional_vpc_cidrs": only_when(
            len, expressed("AWS::EC2::VPCCidrBlock") if new else expressed(_RULE)
        ),
        "network.vpc_dns_hostnames": vpc,
        "network.vpc_dns_resolution": vpc,
        "network.peer_cidrs": only_when(
            len,
            approximated(
                _RULE,
                "the export allows the peer CIDRs to reach the Kubernetes API; create the "
                "peering connections and routes separately",
            )
            if admits_clients
            else not_expressible("create the VPC peering connections and their routes separately"),
        ),
        **api_client_coverage(design, expressed(_RULE) if admits_clients else INFORMS),
        "network.subnets[].zone": approximated(
            _SUBNET, "if an AZ has several suitable subnets, instances use the first one listed"
        ),
        "network.subnets[].role": approximated(
            _SUBNET, "if an AZ has several suitable subnets, instances use the first one listed"
        ),
        "network.subnets[].cidr": approximated(
            f"{_SUBNET}.CidrBlock",
            "the export allocates the fixed IP addresses of the control plane and etcd nodes "
            "from this subnet CIDR",
        ),
        "network.subnets[].id": only_when(bool, expressed("SubnetId")),
        "network.subnet_layout": assess_subnet_layout(draft.design, f"{_SUBNET}.CidrBlock"),
        "network.node_subnets": expressed(f"{_GROUP}.VPCZoneIdentifier"),
        "network.nat.mode": lambda field: _assess_nat_mode(field, draft),
        "network.nat.gateway_id": only_when(
            lambda gateway: gateway and creates_private_subnets(design),
            expressed("AWS::EC2::Route.NatGatewayId"),
        ),
        "network.flow_logs": only_when(bool, expressed("AWS::EC2::FlowLog")),
        "network.endpoints": only_when(
            len,
            expressed("AWS::EC2::VPCEndpoint")
            if endpoints
            else approximated(
                "AWS::EC2::VPCEndpoint",
                "the export omits the VPC endpoints whose service names are invalid",
            ),
        ),
        "network.ip_family": only_when(
            lambda _: is_dual_stack(design),
            approximated(
                "UserData",
                "the cluster is exported as dual-stack: nodes keep IPv4, and pods get IPv4 and "
                "IPv6",
            ),
        ),
    }


def _assess_nat_mode(field: Field, draft: KubeadmDraft) -> Verdict:
    design = draft.design
    if not has_private_nodes(design) or design.network.nat.gateway_id:
        return INFORMS
    if field.value == NatMode.EXTERNAL:
        return INFORMS
    if design.network.subnets:
        return approximated(
            "AWS::EC2::NatGateway",
            "the export sets up NAT only for the subnets that it creates, not for existing subnets",
        )
    if field.value == NatMode.NONE:
        return approximated(
            "AWS::EC2::NatGateway",
            "no NAT gateway is created; provide package mirrors that the nodes can reach",
        )
    return expressed("AWS::EC2::NatGateway")


def _assess_logging_and_ssh(draft: KubeadmDraft) -> CoverageTable:
    design = draft.design
    group = "AWS::Logs::LogGroup"
    written = round_up_log_retention(design)
    kept: Verdict | VerdictFunction = INFORMS
    if needs_log_group(design) or design.network.flow_logs:
        kept = only_when(
            lambda days: days == written,
            expressed(f"{group}.RetentionInDays"),
            approximated(
                f"{group}.RetentionInDays",
                f"log retention is rounded to {written} days, a period that CloudWatch supports",
            ),
        )
    return {
        "observability.logging": only_when(
            lambda _: needs_log_group(design),
            approximated(
                group, "the export creates the CloudWatch log group; install a log agent separately"
            ),
        )
        if needs_log_group(design)
        else build_software_coverage(draft)["observability.logging"],
        "observability.log_retention_days": kept,
        "security.ssh_cidrs": only_when(len, expressed(_RULE)),
        "security.bastion": only_when(
            bool,
            not_expressible(
                "the export does not create a bastion host; connect to instances with Session "
                "Manager"
            ),
        ),
    }
