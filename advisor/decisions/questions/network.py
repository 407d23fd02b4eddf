"""Questions about the VPC, egress, CIDRs and IP family."""

from __future__ import annotations

from typing import Any, Final

from advisor.decisions.conditions import (
    has_private_nodes,
    is_eks,
    is_self_managed,
    uses_ipv4,
    uses_kops,
)
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import (
    ENDPOINTS_WITHOUT_NAT,
    Patch,
    make_cni_patcher,
    merge_unique,
    patch_all_node_groups,
)
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Cni,
    Interruption,
    NatMode,
    NodeSubnets,
    PrivatePath,
    SecretsDelivery,
    Tool,
)

_STEP: Final = Step.NETWORK


def _may_have_api_clients(design: Design) -> bool:
    network, path = design.network, design.control_plane.private_path
    is_remote = path in (PrivatePath.VPN, PrivatePath.DIRECT_CONNECT)
    return is_remote or bool(network.peer_cidrs) or network.api_client_cidrs is not None


def _needs_endpoints_in_existing_vpc(design: Design) -> bool:
    network = design.network
    return bool(network.endpoints and (network.vpc_id or any(s.id for s in network.subnets)))


def build_no_nat_patch(design: Design) -> Patch:
    """Build the patch that replaces internet egress with VPC endpoints and mirrored images."""
    more = (*ENDPOINTS_WITHOUT_NAT, "eks", "eks-auth") if is_eks(design) else ENDPOINTS_WITHOUT_NAT
    if design.security.secrets_delivery not in (SecretsDelivery.KUBERNETES, SecretsDelivery.TEAM):
        more = (*more, "secretsmanager")
    if design.autoscaling.interruption in (
        Interruption.KARPENTER,
        Interruption.NODE_TERMINATION_HANDLER,
    ):
        more = (*more, "sqs")
    if design.storage.efs:
        more = (*more, "elasticfilesystem")
    patch: dict[str, Any] = {}
    # Without NAT, eksctl creates no public subnets for an internet-facing load balancer.
    if design.provisioner.tool == Tool.EKSCTL and not design.network.vpc_id:
        patch["load_balancing.scheme"] = "internal"
    patch["network.nat.gateway_id"] = None
    if has_private_nodes(design):
        patch["security.image_mirror"] = True
    patch["network.endpoints"] = merge_unique(design.network.endpoints, more)
    return patch


def build_private_subnets_patch(design: Design) -> Patch:
    """Build the patch that moves the nodes to private subnets and keeps their egress."""
    patch: Patch = patch_all_node_groups(design, lambda _: {"public_ip": False})
    if (
        design.network.nat.mode == NatMode.NONE
        and design.network.node_subnets == NodeSubnets.PUBLIC
    ):
        patch["network.nat.mode"] = "per-zone"
    return patch


def _build_public_subnets_patch(design: Design) -> Patch:
    public = patch_all_node_groups(design, lambda pool: {"public_ip": pool.kind != "fargate"})
    return {"network.nat.mode": "none", "network.nat.gateway_id": None, **public}


def _build_ipv6_patch(design: Design) -> Patch:
    cni = Cni.AMAZON_VPC if is_eks(design) else Cni.CILIUM
    patch: Patch = {"network.service_cidr": None, "network.pod_cidr": None}
    if design.network.cni != cni:
        patch |= {"network.cni": cni.value, **make_cni_patcher(cni)(design)}
    patch |= {
        "network.encryption": "none",
        "network.custom_networking": False,
        "network.prefix_delegation": is_eks(design),
        "network.remote_networks": [],
    }
    return patch


def _clear_subnets_on_vpc_change(design: Design, vpc_id: Value, _: NodePool | None) -> Patch:
    return (
        {}
        if vpc_id == design.network.vpc_id
        else {
            "network.subnets": [],
            "network.pod_subnets": [],
            "network.vpc_has_public_subnets": None,
        }
    )


def _follow_pod_subnet_range(design: Design, cidr: Value, _: NodePool | None) -> Patch:
    if uses_auto_mode(design) or cidr == design.network.pod_vpc_cidr:
        return {}
    return {"network.custom_networking": bool(cidr or design.network.pod_subnets)}


_NO_SHARED_GATEWAY: Final = {"network.nat.gateway_id": None}
_EGRESS_DECISIONS: Final = (
    Decision(
        id="node-subnets",
        path="network.node_subnets",
        step=_STEP,
        in_dialogue=True,
        keywords=(*keywords.COMPLIANCE, "topology"),
        essential=True,
        title="Node subnets",
        why=(
            "Nodes in public subnets have public IP addresses, which expose them to the internet "
            "and cost {public_ipv4_month}/month each. Nodes in private subnets need a NAT gateway "
            "or VPC endpoints for egress."
        ),
        input=Input.CHOICE,
        one_way=(
            "Changing this replaces every node. It needs a new cluster with kops, and with other "
            "tools if it replaces subnets or eksctl's NAT gateways."
        ),
        source="SEC-004; AWS price list",
        options=(
            Option("private", "Private subnets", also=build_private_subnets_patch),
            Option("public", "Public subnets", also=_build_public_subnets_patch),
        ),
    ),
    Decision(
        id="nat",
        path="network.nat.mode",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.AIR_GAP,
        essential=True,
        title="NAT gateways",
        why=(
            "How private nodes reach the internet. If the Availability Zone of a single NAT "
            "gateway fails, image pulls and AWS API calls fail in every AZ. Each extra gateway "
            "costs {nat_month}/month. Cross-AZ traffic to a shared gateway costs {cross_az_gb}/GB "
            "in each direction."
        ),
        input=Input.CHOICE,
        applies=has_private_nodes,
        one_way=(
            "eksctl creates NAT gateways only together with the cluster. A change to or from a "
            "fully private cluster needs a new one."
        ),
        source="NET-021; eksctl-io/eksctl#392; kubernetes/kops#1368; k8s.af Datadog",
        options=(
            Option("per-zone", "One NAT gateway per AZ", also=_NO_SHARED_GATEWAY),
            Option("single", "Single NAT gateway"),
            Option("regional", "Regional NAT gateway", also=_NO_SHARED_GATEWAY),
            Option("external", "Existing egress route", also=_NO_SHARED_GATEWAY),
            Option("none", "No internet egress", also=build_no_nat_patch),
        ),
    ),
    Decision(
        id="nat-gateway",
        path="network.nat.gateway_id",
        step=_STEP,
        in_dialogue=True,
        title="Existing NAT gateway ID",
        why=(
            "kops cannot create a single NAT gateway for all AZs. Create the gateway first and "
            "enter its ID, so that every AZ routes through it. Until then, the estimate has one "
            "gateway per AZ, as kops would create. Example: nat-0123456789abcdef0."
        ),
        input=Input.TEXT,
        optional=True,
        applies=lambda d: (
            uses_kops(d) and has_private_nodes(d) and d.network.nat.mode == NatMode.SINGLE
        ),
        one_way="With eksctl, a cluster cannot become fully private, or stop being so.",
        source="kops v1.36.2 validation validateSubnet",
    ),
    Decision(
        id="flow-logs",
        path="network.flow_logs",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="VPC Flow Logs",
        why=(
            "Flow logs are the only record of network connections after a breach, or when a "
            "security group drops packets. They cannot be generated retroactively."
        ),
        input=Input.SWITCH,
        source="EKS best practices security/network; CIS AWS Foundations 3.9",
        options=(
            Option(True, "Enabled", "Charged by log volume, which grows with the node count."),
            Option(False, "Disabled", "No cost, but no record of connections."),
        ),
    ),
    Decision(
        id="endpoints",
        path="network.endpoints",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.AIR_GAP,
        title="VPC endpoints",
        why=(
            "The S3 gateway endpoint is free and keeps container image layers off the NAT "
            "gateway. An interface endpoint costs {endpoint_month}/month per AZ. It carries "
            "traffic for {endpoint_gb}/GB instead of the NAT gateway's {nat_gb}/GB, and is "
            "required if there is no NAT gateway."
        ),
        input=Input.MANY,
        applies=has_private_nodes,
        source=(
            "EKS best practices cost/cost_opt_networking; EKS user guide clusters/private-clusters"
        ),
        options=(
            Option(
                "s3",
                "S3 (gateway)",
                "Free.",
                detail="Container image layers and backups bypass the NAT gateway.",
            ),
            Option(
                "dynamodb",
                "DynamoDB (gateway)",
                "Free.",
                detail="Useful only if applications use DynamoDB.",
            ),
            Option(
                "ecr.api",
                "ECR API",
                "Used for registry authentication.",
                detail="Required without NAT.",
            ),
            Option(
                "ecr.dkr",
                "ECR registry",
                "Used for container image manifests.",
                detail="Required without NAT.",
            ),
            Option(
                "ec2",
                "EC2",
                "Used by the CNI, the EBS CSI driver and the autoscaler.",
                detail="Required without NAT.",
            ),
            Option(
                "sts", "STS", "Used by pods to assume IAM roles.", detail="Required without NAT."
            ),
            Option(
                "elasticloadbalancing",
                "Elastic Load Balancing",
                "Used by the load balancer controller.",
                detail="Required without NAT.",
            ),
            Option(
                "autoscaling",
                "Auto Scaling",
                "Used by Cluster Autoscaler.",
                detail="Required without NAT.",
            ),
            Option(
                "logs",
                "CloudWatch Logs",
                "Logs bypass the NAT gateway.",
                detail="Savings depend on log volume.",
            ),
            Option(
                "sns", "SNS", "Used by Alertmanager to send alerts.", detail="Required without NAT."
            ),
            Option(
                "eks",
                "EKS",
                "Used for node registration and by the Pod Identity Agent.",
                applies=is_eks,
            ),
            Option(
                "eks-auth",
                "EKS Pod Identity",
                "Used by the Pod Identity Agent to get IAM credentials for pods.",
                applies=is_eks,
            ),
            Option(
                "kms",
                "KMS",
                "Used by workloads that call AWS KMS directly to encrypt or decrypt data.",
            ),
            Option(
                "secretsmanager",
                "Secrets Manager",
                "Required if pods read from Secrets Manager and there is no NAT gateway.",
            ),
            Option(
                "ssm",
                "Systems Manager",
                "Used for Session Manager access to nodes.",
                detail="Also requires ssmmessages and ec2messages.",
            ),
            Option("ssmmessages", "SSM messages", "Required for Session Manager without NAT."),
            Option("ec2messages", "EC2 messages", "Required for Session Manager without NAT."),
            Option(
                "sqs",
                "SQS",
                "Used for the interruption queue of Karpenter or Node Termination Handler.",
            ),
            Option(
                "elasticfilesystem",
                "EFS",
                "Used by the EFS CSI driver to create volumes.",
                detail="Required for EFS without NAT.",
            ),
        ),
    ),
)

_ADDRESSES: Final = (
    Decision(
        id="vpc",
        path="network.vpc_id",
        step=_STEP,
        in_dialogue=True,
        title="Existing VPC ID",
        why=(
            "Enter a VPC ID to use that VPC with its subnets, routes and peering connections. "
            "Leave this empty to create a new VPC. Example: vpc-0123456789abcdef0."
        ),
        input=Input.TEXT,
        optional=True,
        also=_clear_subnets_on_vpc_change,
        one_way="A cluster cannot move to another VPC.",
        source="EKS user guide clusters/create-cluster",
    ),
    Decision(
        id="endpoints-exist",
        path="network.endpoints_exist",
        step=_STEP,
        title="Existing VPC endpoints",
        why=(
            "AWS rejects a second interface endpoint with private DNS for the same service. "
            "The preflight script of an export compares this answer with the VPC."
        ),
        input=Input.SWITCH,
        applies=_needs_endpoints_in_existing_vpc,
        source="eksctl privateCluster.skipEndpointCreation",
        options=(
            Option(False, "Add to the VPC", "The endpoints belong to this cluster."),
            Option(
                True,
                "Use existing",
                "None is created or priced.",
                detail="Those that an earlier export created are deleted.",
            ),
        ),
    ),
    Decision(
        id="vpc-range",
        path="network.vpc_cidr",
        step=_STEP,
        in_dialogue=True,
        title="VPC CIDR",
        why=(
            "Enter the CIDR that you were allocated, with a size from /16 to /24. "
            "Networks with overlapping CIDRs cannot be routed to each other, and changing the "
            "CIDR requires a new cluster."
        ),
        platform_notes={
            "eks": "If it is too small for the pods on EKS, they get a secondary CIDR."
        },
        input=Input.TEXT,
        one_way="The primary CIDR of a VPC cannot be changed, but you can add secondary CIDRs.",
        source="EKS user guide networking/network-reqs; k8s.af Veracode",
    ),
    Decision(
        id="subnets",
        path="network.subnets",
        step=_STEP,
        in_dialogue=True,
        compared=False,
        title="Subnets",
        why=(
            "Each AZ needs a private subnet for nodes, and a public one for internet-facing load "
            "balancers. To use existing subnets, list their IDs and CIDRs."
        ),
        input=Input.SUBNETS,
        one_way=(
            "A subnet that is in use cannot be deleted or get another CIDR, and an EKS control "
            "plane stays in its AZs."
        ),
        source="EKS user guide networking/network-reqs; NET-044",
    ),
    Decision(
        id="secondary-ranges",
        path="network.additional_vpc_cidrs",
        step=_STEP,
        title="Secondary VPC CIDRs",
        why=(
            "The other CIDRs of the VPC, in which subnets can lie too. AWS accepts those from "
            "100.64.0.0/10, and from the same private block as the primary CIDR."
        ),
        input=Input.RANGES,
        source="VPC user guide, IPv4 CIDR block association restrictions",
    ),
    Decision(
        id="peer-ranges",
        path="network.peer_cidrs",
        step=_STEP,
        in_dialogue=True,
        title="Connected network CIDRs",
        why=(
            "Enter the CIDRs of the offices, VPCs and data centers that the cluster must reach. "
            "They must not overlap with its own. Planning them together avoids renumbering later."
        ),
        input=Input.RANGES,
        source="EKS user guide networking/network-reqs",
    ),
    Decision(
        id="api-clients",
        path="network.api_client_cidrs",
        step=_STEP,
        title="Private API client CIDRs",
        why=(
            "The connected networks that may reach the private API endpoint, such as VPN clients "
            "and offices. Each takes one security group rule. The default is all connected "
            "networks, or none for a VPC that was read."
        ),
        input=Input.RANGES,
        applies=_may_have_api_clients,
        source="EKS user guide clusters/cluster-endpoint",
    ),
    Decision(
        id="ip-family",
        path="network.ip_family",
        step=_STEP,
        in_dialogue=True,
        title="IP family",
        why=(
            "IPv6 eliminates pod IP address exhaustion. It does not support Windows nodes, "
            "hybrid nodes, custom networking or most CNIs."
        ),
        input=Input.CHOICE,
        one_way=(
            "The IP family is fixed when the cluster is created (EKS user guide networking; kops "
            "v1.36.2 validation.go)."
        ),
        source="EKS user guide networking; EKS best practices networking/ipv6",
        options=(
            Option("ipv4", "IPv4"),
            Option("ipv6", "IPv6", also=_build_ipv6_patch),
        ),
    ),
    Decision(
        id="pod-range",
        path="network.pod_cidr",
        step=_STEP,
        in_dialogue=True,
        title="Pod CIDR",
        why=(
            "With an overlay network, each node uses a block of this CIDR. A /16 split into /24 "
            "blocks supports 256 nodes."
        ),
        platform_notes={"kops": "kops defaults to 100.96.0.0/11."},
        input=Input.TEXT,
        optional=True,
        applies=lambda d: (
            is_self_managed(d) and d.network.cni not in (Cni.AMAZON_VPC, Cni.CILIUM_ENI)
        ),
        one_way="Changing the pod CIDR requires a new cluster.",
        source="NET-003, NET-013; k8s.af Veracode, loveholidays",
    ),
    Decision(
        id="pod-subnet-range",
        path="network.pod_vpc_cidr",
        step=_STEP,
        title="Secondary CIDR for pods",
        why=(
            "Adds a CIDR such as 100.64.0.0/16 to the VPC, with a pod subnet in each AZ, so that "
            "only nodes and load balancers need routable addresses. The alternative is IPv6, which "
            "needs a dual-stack VPC, Nitro instances and applications that listen on IPv6."
        ),
        input=Input.TEXT,
        optional=True,
        applies=lambda d: is_eks(d) and d.network.cni == Cni.AMAZON_VPC and uses_ipv4(d),
        also=_follow_pod_subnet_range,
        one_way=(
            "A pod subnet that is in use cannot be deleted or get another CIDR. eksctl cannot add "
            "one to a VPC that it created."
        ),
        source="EKS best practices networking/custom-networking",
    ),
    Decision(
        id="service-range",
        path="network.service_cidr",
        step=_STEP,
        in_dialogue=True,
        title="Service CIDR",
        why=(
            "The Service CIDR must not overlap with the VPC. Each ClusterIP takes one address, so "
            "a /24 holds about 250 Services."
        ),
        platform_notes={"eks": "EKS requires a private CIDR between /12 and /24."},
        input=Input.TEXT,
        optional=True,
        one_way="The Service CIDR is fixed when the cluster is created.",
        source="EKS user guide networking/network-reqs, clusters/create-cluster",
    ),
    Decision(
        id="zone-aware-routing",
        path="network.zone_aware_routing",
        step=_STEP,
        in_dialogue=True,
        shown_in=Step.INGRESS,
        title="Topology-aware routing",
        why=(
            "Keeps Service traffic in the caller's AZ. Crossing AZs costs {cross_az_gb}/GB in each "
            "direction. It needs Kubernetes 1.31 or later, and Cilium without kube-proxy needs "
            "loadBalancer.serviceTopology."
        ),
        input=Input.SWITCH,
        applies=lambda d: len(d.placement.zones) > 1,
        source="EKS best practices cost/cost_opt_networking; kubernetes#124699",
        options=(
            Option(True, "Enabled (trafficDistribution)"),
            Option(False, "Disabled"),
        ),
    ),
)

DECISIONS: Final = _EGRESS_DECISIONS + _ADDRESSES
