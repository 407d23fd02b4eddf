"""Models the resources that each provisioning tool creates, where the tools differ.

Each behavior was taken from the tool's source and is tested against the exported files. Terraform
and kube-aws create whatever their modules define, so their designs are taken literally.
"""

from __future__ import annotations

from enum import Enum, auto
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.existing_egress import list_fixed_subnets, resolve_nat_mode
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import WITHOUT_NAT, Etcd, EtcdCluster, NodePool
from advisor.model.vocabulary import (
    ApiDns,
    ApiLoadBalancer,
    Interruption,
    IpFamily,
    LoadBalancerKind,
    NatMode,
    NodeAutoscaler,
    NodeSubnets,
    PoolKind,
    SubnetLayout,
    SubnetRole,
    Tool,
)
from advisor.plan.layout import cache_per_design, deduplicate, subnets, zones_in_use
from advisor.versions import parse_version

KOPS_ETCD_CLUSTERS: Final = ("main", "events", "cilium", "leases")
"""The etcd cluster names that kops accepts (validateEtcdClusterSpec)."""


class BastionKind(Enum):
    """The kind of bastion host that a tool creates."""

    GROUP = auto()
    """A single-instance Auto Scaling group behind a dedicated Network Load Balancer."""
    MACHINE = auto()
    """One instance with a public IP address."""


def with_provisioner(tool: Tool, design: Design) -> Design:
    """Return ``design`` with its provisioner set to ``tool``, for an export to another tool."""
    provisioner = design.provisioner.model_copy(update={"tool": tool})
    return design.model_copy(update={"provisioner": provisioner})


def is_kops_cluster(design: Design) -> bool:
    """Return whether kops creates the cluster. kops never creates EKS clusters."""
    return design.provisioner.tool == Tool.KOPS and not design.control_plane.managed


def requires_etcd_manager(design: Design) -> bool:
    """Return whether etcd-manager runs etcd. kops allowed its Legacy provider until 1.18."""
    return is_kops_cluster(design) and parse_version(design.kubernetes.version) >= (1, 18)


def takes_etcd_backups(design: Design) -> bool:
    """Return whether a self-managed etcd is backed up. etcd-manager cannot turn that off."""
    if design.control_plane.managed:
        return False
    return design.etcd.backup.enabled or requires_etcd_manager(design)


def etcd_clusters(design: Design) -> tuple[EtcdCluster, ...]:
    """Return the etcd clusters that run: several with kops, otherwise only the first."""
    if design.control_plane.managed:
        return ()
    if is_kops_cluster(design):
        return kops_etcd_clusters(design.etcd)
    return design.etcd.clusters[:1]


def kops_etcd_clusters(etcd: Etcd) -> tuple[EtcdCluster, ...]:
    """Return the distinct etcd clusters that kops supports, always including ``main``."""
    named = {each.name: each for each in etcd.clusters if each.name in KOPS_ETCD_CLUSTERS}
    main = named.pop("main", None) or EtcdCluster(name="main")
    return (main, *named.values())


def count_dedicated_api_servers(design: Design) -> int:
    """Return the number of API-server-only nodes. Only kops supports them, and only with DNS."""
    plane = design.control_plane
    if not is_kops_cluster(design) or plane.dns == ApiDns.NONE:
        return 0
    return plane.dedicated_apiservers


def get_api_load_balancer_kind(design: Design) -> LoadBalancerKind | None:
    """Return the load balancer type in front of a self-managed API, or None.

    Cluster API always creates one, because nodes join through it. The CloudFormation export never
    creates a Classic Load Balancer.
    """
    wanted, tool = design.control_plane.api_load_balancer, design.provisioner.tool
    if wanted == ApiLoadBalancer.NONE:
        return LoadBalancerKind.NLB if tool == Tool.CAPA else None
    return LoadBalancerKind.NLB if tool == Tool.CLOUDFORMATION else LoadBalancerKind(wanted)


def get_bastion_kind(design: Design) -> BastionKind | None:
    """Return the bastion kind, or None. kops and Cluster API create one only for private nodes."""
    if not design.security.bastion:
        return None
    match design.provisioner.tool:
        case Tool.EKSCTL | Tool.CLOUDFORMATION:
            return None
        case Tool.TERRAFORM if design.control_plane.managed and design.origin.tool is None:
            return None  # the exported module has none, although an imported one may
        case Tool.KOPS if is_kops_cluster(design):
            private = design.network.node_subnets == NodeSubnets.PRIVATE
            return BastionKind.GROUP if private else None
        case Tool.CAPA:
            private = any(subnet.role != SubnetRole.PUBLIC for subnet in subnets(design))
            return BastionKind.MACHINE if private else None
        case _:
            return BastionKind.MACHINE


def uses_interruption_queue(design: Design) -> bool:
    """Return whether interruption notices arrive through an SQS queue instead of IMDS."""
    tool, managed = design.provisioner.tool, design.control_plane.managed
    with_karpenter = uses_karpenter(design)
    if with_karpenter and is_kops_cluster(design):
        # From 1.37, kops creates the queue whenever Karpenter is enabled.
        return parse_version(design.provisioner.version or "") >= (1, 37)
    match design.autoscaling.interruption:
        case Interruption.NODE_TERMINATION_HANDLER if is_kops_cluster(design):
            return True
        case Interruption.NODE_TERMINATION_HANDLER:
            return tool == Tool.TERRAFORM or (managed and tool == Tool.CLOUDFORMATION)
        case Interruption.KARPENTER:
            return with_karpenter and (managed or tool == Tool.TERRAFORM)
        case _:
            return False


def uses_auto_scaling_groups(pool: NodePool, design: Design) -> bool:
    """Return whether the node group's instances run in Auto Scaling groups.

    With Cluster API, only MachinePools do. On EKS, that is every group except a MachineDeployment.
    """
    if pool.kind in (PoolKind.FARGATE, PoolKind.AUTO_MODE, PoolKind.KARPENTER):
        return False
    if design.provisioner.tool != Tool.CAPA:
        return True
    if design.control_plane.managed:
        return pool.kind != PoolKind.MACHINE_DEPLOYMENT
    return pool.kind == PoolKind.MACHINE_POOL


def control_plane_uses_auto_scaling_groups(design: Design) -> bool:
    """Return whether each control plane node runs in a single-instance Auto Scaling group."""
    return design.provisioner.tool != Tool.CAPA


def get_effective_nat_mode(design: Design) -> NatMode:
    """Return the NAT mode that the tool applies to new subnets, which can differ from the design.

    Cluster API and kops always create one gateway per AZ; kops can share only an existing gateway.
    eksctl has no regional mode, and creates a single gateway for IPv6.
    """
    wanted, tool = resolve_nat_mode(design), design.provisioner.tool
    if wanted == NatMode.NONE:
        return wanted
    if tool == Tool.EKSCTL and design.network.ip_family == IpFamily.IPV6:
        return NatMode.SINGLE
    if wanted == NatMode.EXTERNAL:
        return wanted
    always = tool == Tool.CAPA or is_kops_cluster(design)
    if always or (tool == Tool.EKSCTL and wanted == NatMode.REGIONAL):
        return NatMode.PER_ZONE
    return wanted


@cache_per_design
def nat_zones(design: Design) -> tuple[str | None, ...]:
    """Return the AZ of each NAT gateway that is created, or None for a regional gateway.

    Tools create gateways only for new subnets. Existing subnets are expected to have egress.
    """
    network, zones = design.network, _list_zones_needing_nat(design)
    if _is_eksctl_cluster(design) and network.node_subnets != NodeSubnets.PRIVATE:
        return _eksctl_nat_beside_public_nodes(design, zones)
    if network.nat.gateway_id or get_effective_nat_mode(design) in WITHOUT_NAT:
        return ()
    if network.node_subnets != NodeSubnets.PRIVATE:
        # kops creates a NAT64 gateway in each AZ, even for public nodes.
        nat64 = is_kops_cluster(design) and network.ip_family == IpFamily.IPV6
        return zones if nat64 else ()
    match get_effective_nat_mode(design):
        case NatMode.SINGLE if zones:
            return zones_in_use(design)[:1]
        case NatMode.REGIONAL if zones:
            return (None,)
        case _:
            return zones


def _is_eksctl_cluster(design: Design) -> bool:
    return design.provisioner.tool == Tool.EKSCTL


def _eksctl_nat_beside_public_nodes(design: Design, zones: tuple[str, ...]) -> tuple[str, ...]:
    """Return the AZs where eksctl creates a NAT gateway although all node groups are public.

    eksctl creates private subnets and their gateways wherever the nodes run (vpc_ipv4.go), and
    cannot disable the gateway of an IPv6 VPC.
    """
    if design.network.ip_family == IpFamily.IPV6:
        return zones[:1]
    if get_effective_nat_mode(design) in WITHOUT_NAT or not keeps_nat_beside_public_nodes(design):
        return ()
    return zones[:1] if get_effective_nat_mode(design) == NatMode.SINGLE else zones


def keeps_nat_beside_public_nodes(design: Design) -> bool:
    """Whether an eksctl config leaves NAT enabled: it was imported so, or Fargate needs it."""
    fargate = any(pool.kind == PoolKind.FARGATE for pool in design.nodes.pools)
    return fargate or design.network.nat.imported_gateways > 0


def count_idle_nat_gateways(design: Design) -> int:
    """Count the NAT gateways that eksctl creates, no node uses, and the config can disable."""
    network = design.network
    if not _is_eksctl_cluster(design) or network.node_subnets == NodeSubnets.PRIVATE:
        return 0
    launches_in_private_subnets = design.autoscaling.engine in (
        NodeAutoscaler.KARPENTER,
        NodeAutoscaler.AUTO_MODE,
    ) or not all(uses_auto_scaling_groups(pool, design) for pool in design.nodes.pools)
    if launches_in_private_subnets or network.ip_family == IpFamily.IPV6:
        return 0
    return len(nat_zones(design))


def count_imported_nat_gateways(design: Design) -> int:
    """Count the billed NAT gateways that an import found and an export would not create.

    The count follows ``network.nat.mode``, so that changing the mode shows its effect on cost.
    A regional gateway is billed once per AZ.
    """
    nat, declared = design.network.nat, design.origin.declared
    shares_one = nat.mode == declared.nat_mode == NatMode.SINGLE
    if shares_one and nat_zones(design) and any(s.gateway for s in declared.worker_subnets):
        return len(declared.unrouted_nat_gateways or ())  # the mode counts only the used one
    if not nat.imported_gateways or nat.mode in WITHOUT_NAT:
        return 0
    if created := nat_zones(design):
        return max(0, nat.imported_gateways - len(created)) if nat.mode == NatMode.PER_ZONE else 0
    if nat.mode == NatMode.SINGLE:
        return 1
    if nat.mode == NatMode.PER_ZONE and nat.imported_gateways > 1:
        return nat.imported_gateways
    return len(zones_in_use(design))


def vpc_exists(design: Design) -> bool:
    """Whether the cluster uses an existing VPC: the VPC or one of its subnets has an ID."""
    network = design.network
    return network.vpc_id is not None or any(subnet.id for subnet in network.subnets)


def has_chosen_layout(design: Design) -> bool:
    """Whether a new VPC has planned subnets in a layout that replaces eksctl's equal blocks."""
    network = design.network
    if network.subnet_layout == SubnetLayout.EIGHTHS or network.subnets or vpc_exists(design):
        return False
    return bool(subnets(design))


def is_isolated_vpc(design: Design) -> bool:
    """Whether the VPC is created without an internet gateway and without a NAT gateway.

    eksctl omits the public subnets of a fully private cluster. Other tools omit them only if the
    design lists its subnets and none is public.
    """
    network = design.network
    if network.nat.mode != NatMode.NONE or network.nat.gateway_id or vpc_exists(design):
        return False
    if network.node_subnets != NodeSubnets.PRIVATE:
        return False
    if _is_eksctl_cluster(design):
        return True
    roles = {subnet.role for subnet in network.subnets}
    return network.ip_family == IpFamily.IPV4 and bool(roles) and SubnetRole.PUBLIC not in roles


def omits_internet_gateway(design: Design) -> bool:
    """Whether the private layout leaves the gateway unused. A regional NAT gateway needs it."""
    network = design.network
    is_private = network.subnet_layout == SubnetLayout.PRIVATE and not network.subnets
    has_private_nodes = network.node_subnets == NodeSubnets.PRIVATE
    return is_private and has_private_nodes and get_effective_nat_mode(design) in WITHOUT_NAT


def uses_existing_endpoints(design: Design) -> bool:
    """Whether the VPC already has the design's endpoints. A new VPC never does."""
    return design.network.endpoints_exist and vpc_exists(design)


def list_eksctl_endpoints(*, control_plane_logs: bool) -> tuple[str, ...]:
    """List the VPC endpoints that eksctl adds to a fully private cluster (endpoint_service.go)."""
    required = ("ec2", "ecr.api", "ecr.dkr", "s3", "sts")
    return (*required, "logs") if control_plane_logs else required


def list_vpc_endpoints(design: Design) -> tuple[str, ...]:
    """List the services that get a VPC endpoint, including those that the tool adds unasked."""
    services = design.network.endpoints
    if _is_eksctl_cluster(design) and is_isolated_vpc(design):
        services += list_eksctl_endpoints(control_plane_logs=bool(design.control_plane.logs))
    return deduplicate(services)


def list_serving_endpoints(design: Design) -> tuple[str, ...]:
    """List the endpoints that carry the nodes' traffic. The others are only paid for."""
    disconnected = {endpoint.service for endpoint in design.origin.declared.disconnected_endpoints}
    return tuple(service for service in list_vpc_endpoints(design) if service not in disconnected)


def uses_existing_nat_gateway(design: Design) -> bool:
    """Return whether nodes use an existing NAT gateway, set by ID or through their subnets."""
    network = design.network
    if network.node_subnets != NodeSubnets.PRIVATE:
        return False
    wanted = get_effective_nat_mode(design) not in WITHOUT_NAT and not nat_zones(design)
    return network.nat.gateway_id is not None or wanted


def uses_single_nat_gateway(design: Design) -> bool:
    """Return whether all AZs share one NAT gateway."""
    if design.network.nat.gateway_id:
        return True
    mode = (
        resolve_nat_mode(design)
        if uses_existing_nat_gateway(design)
        else get_effective_nat_mode(design)
    )
    return mode == NatMode.SINGLE


def _list_zones_needing_nat(design: Design) -> tuple[str, ...]:
    """Return the AZs that get a new node subnet, or all AZs if no subnets can be planned."""
    network, planned = design.network, subnets(design)
    if not planned:
        return zones_in_use(design)
    stated = network.vpc_id is not None or any(subnet.id for subnet in planned)
    if stated and design.provisioner.tool in (Tool.EKSCTL, Tool.CAPA):
        return ()  # these tools create the whole network or none of it
    if stated and is_kops_cluster(design) and is_assumed(design.origin.assumed, "network.subnets"):
        return ()  # the default layout stands in for existing subnets whose CIDRs are not known
    private = network.node_subnets == NodeSubnets.PRIVATE
    made = {s.zone for s in planned if s.id is None and (s.role != SubnetRole.PUBLIC) == private}
    return tuple(zone for zone in zones_in_use(design) if zone in made)


def has_unmanaged_routes(design: Design) -> bool:
    """Return whether the nodes' subnets and routes are defined outside the cluster's files."""
    if design.provisioner.tool == Tool.KUBEADM or list_fixed_subnets(design):
        return True
    # Files that declare NAT gateways in an existing VPC also declare their routes.
    if not vpc_exists(design) or (
        design.network.nat.imported_gateways and not design.origin.running
    ):
        return False
    return is_assumed(design.origin.assumed, "network.subnets") or not _list_zones_needing_nat(
        design
    )


def uses_guardduty_agent(design: Design) -> bool:
    """Return whether runtime monitoring means GuardDuty. An imported cluster may run Falco."""
    if not (design.security.runtime_monitoring and design.control_plane.managed):
        return False
    declared = design.origin.declared
    # Only the design of an exported folder says that it exists, and also has declarations.
    is_designed = design.origin.exists or not declared.imported
    return is_designed or any(addon.name == "aws-guardduty-agent" for addon in declared.addons)


def has_public_endpoint(design: Design) -> bool:
    """Whether the public API endpoint is enabled; an empty allowlist disables it if possible."""
    endpoint = design.control_plane.endpoint
    return endpoint.public and (bool(endpoint.public_cidrs) or not endpoint.private)
