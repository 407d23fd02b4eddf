"""Infrastructure sections of a design: placement, tool, control plane, etcd, nodes, network."""

# No `from __future__ import annotations`: pydantic would have to evaluate each annotation string.
from typing import Annotated, Final, Self, TypeVar

from pydantic import AfterValidator, Field, ValidationInfo, field_validator, model_validator

from advisor.model.base import (
    NODE_POOL_DURATION,
    Cidr,
    Count,
    DomainName,
    InstanceTypeName,
    MinorVersion,
    Percent,
    RegionName,
    Section,
    Slug,
    ZoneId,
    ZoneName,
    default_section,
)
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    ApiDns,
    ApiLoadBalancer,
    Architecture,
    CiliumIdentity,
    Cni,
    ConsolidationPolicy,
    ContainerRuntime,
    ControlPlaneLog,
    ControlPlaneTier,
    Encryption,
    EtcdTopology,
    ImageFamily,
    ImdsTokens,
    IngressController,
    InstanceStore,
    Interruption,
    IpFamily,
    KarpenterHost,
    KubeProxy,
    LoadBalancerController,
    LoadBalancerKind,
    LocalStorageEviction,
    NatMode,
    NodeAutoscaler,
    NodeSubnets,
    OperatingSystem,
    PoolKind,
    PrivatePath,
    Purchase,
    RegionMode,
    Scheme,
    SecurityGroupMode,
    ServiceDns,
    SubnetEgress,
    SubnetLayout,
    SubnetRole,
    SupportType,
    TaintEffect,
    TargetType,
    Tls,
    TlsPolicy,
    Tool,
    VolumeType,
    WafMode,
)

Z = TypeVar("Z", tuple[str, ...], dict[str, str])


class Placement(Section):
    """The Region and Availability Zones (AZs) of worker nodes and load balancers."""

    region: RegionName = "eu-central-1"
    """AWS Region of the cluster."""
    zones: tuple[ZoneName, ...] = Field(
        default=("eu-central-1a", "eu-central-1b", "eu-central-1c"),
        min_length=1,
        max_length=6,
        validate_default=True,
    )
    """Availability Zone names. The same name can map to a different AZ ID in each AWS account."""
    zone_ids: dict[ZoneName, ZoneId] = Field(default_factory=dict)
    """AZ ID for each Availability Zone name, if known. List them with aws ec2
    describe-availability-zones."""
    outpost: str | None = Field(default=None, pattern=r"^arn:aws[a-z-]*:outposts:[^\s]+$")
    """ARN of the AWS Outpost that hosts the control plane of a local, single-AZ cluster."""

    @field_validator("zones", "zone_ids")
    @classmethod
    def _zones_belong_to_the_region(cls, zones: Z, info: ValidationInfo) -> Z:
        region = info.data.get("region")
        strangers = [zone for zone in zones if region is not None and zone[:-1] != region]
        if strangers:
            raise ValueError(
                f"Availability Zone {strangers[0]} is not in {region} (placement.region); "
                f"expected a name such as {region}a or {region}b"
            )
        return zones


class Regions(Section):
    """Multi-Region strategy and disaster recovery."""

    mode: RegionMode = RegionMode.SINGLE
    """Multi-Region strategy, such as backup copies or a warm standby cluster."""
    additional: tuple[RegionName, ...] = ()
    """Other Regions that each run a separate cluster."""
    backup_regions: tuple[RegionName, ...] | None = None
    """Regions that backups are copied to. If not set, unknown."""
    standby_percent: int | None = Field(default=None, ge=1, le=100)
    """Share of the primary's pods and autoscaled nodes that a warm standby runs until a failover.
    If not set, the standby is a copy of the primary."""
    dns_routing: bool | None = None
    """Whether Route 53 routes between the Regions, with failover records for a warm standby and
    latency records for active-active clusters. If false or not set, the failover is manual."""
    hosts: int = Field(default=1, ge=1, le=200)
    """Number of host names that fail over. Each has its own Route 53 health check."""


class Provisioner(Section):
    """The tool that creates and upgrades the cluster."""

    tool: Tool = Tool.KOPS
    """Tool that creates and upgrades the cluster."""
    version: str | None = Field(default=None, pattern=r"^\d+\.\d+(\.\d+)?$")
    """Version of the provisioning tool. If not set, the latest version that k8s-advisor knows."""
    state_store: str | None = Field(
        default=None, pattern=r"^s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[A-Za-z0-9._/-]+)?$"
    )
    """kops only. S3 location of the cluster specification and etcd backups, such as s3://bucket."""


class Kubernetes(Section):
    """The Kubernetes release that the cluster runs."""

    version: MinorVersion = "1.36"
    """Kubernetes version of the control plane."""


_TOTAL_PERCENT: Final = 100


def _validate_percentages_total(
    purchase: Purchase | dict[Purchase, int],
) -> Purchase | dict[Purchase, int]:
    if isinstance(purchase, dict) and (total := sum(purchase.values())) != _TOTAL_PERCENT:
        raise ValueError(f"the percentages must add up to {_TOTAL_PERCENT}, but add up to {total}")
    return purchase


Purchases = Annotated[
    Purchase | dict[Purchase, Percent], AfterValidator(_validate_percentages_total)
]
"""One purchase option, or percentages that total 100: ``{on-demand: 40, committed-1y: 60}``."""


def list_purchase_shares(
    purchase: Purchase | dict[Purchase, int],
) -> tuple[tuple[Purchase, int], ...]:
    """Return each purchase option with its percentage, omitting options at 0%."""
    mix = {purchase: _TOTAL_PERCENT} if isinstance(purchase, Purchase) else purchase
    return tuple((way, mix[way]) for way in Purchase if mix.get(way))


class Volume(Section):
    """An EBS volume. IOPS and throughput above the baseline of the volume type cost extra."""

    type: VolumeType = VolumeType.GP3
    """EBS volume type."""
    unknown_type: str | None = Field(default=None, max_length=63)
    """A volume type that the import did not recognize. While this is set, the volume has no
    price."""
    size_gib: int = Field(default=20, ge=1, le=65_536)
    """Volume size, in GiB."""
    iops: Count | None = None
    """Provisioned IOPS (gp3, io1, io2). If not set, the baseline of the volume type."""
    throughput_mibps: Count | None = None
    """Provisioned throughput in MiB/s (gp3). If not set, the baseline of the volume type."""
    encrypted: bool = True
    """Whether the volume is encrypted at rest."""


class Endpoint(Section):
    """Network access to the Kubernetes API endpoint."""

    public: bool = True
    """Whether the Kubernetes API endpoint is reachable from the internet."""
    private: bool = True
    """Whether the Kubernetes API has a private endpoint inside the VPC."""
    public_cidrs: tuple[Cidr, ...] = ("0.0.0.0/0",)
    """CIDRs that are allowed to reach the public API endpoint."""


class ControlPlane(Section):
    """The Kubernetes control plane, either managed by Amazon EKS or self-managed on EC2."""

    managed: bool = False
    """Whether Amazon EKS manages the control plane."""
    count: int = Field(default=3, ge=1, le=9)
    """Self-managed control plane only. Number of control plane nodes."""
    zones: tuple[ZoneName, ...] = ()
    """Availability Zones of the control plane nodes, assigned round-robin. If empty,
    placement.zones."""
    subnet_zones: tuple[ZoneName, ...] = ()
    """EKS only. Availability Zones of the control plane's subnets, which are fixed at creation.
    If empty, all AZs with subnets. Set when an AZ is added to an existing cluster."""
    instance_type: InstanceTypeName = "m6i.large"
    """EC2 instance type of self-managed control plane nodes."""
    purchase: Purchases = Purchase.ON_DEMAND
    """Purchase option for control plane instances, or a map of options to percentages that add up
    to 100."""
    spot: bool = False
    """Whether control plane nodes run on Spot Instances."""
    root: Volume = default_section(Volume, size_gib=64)
    max_surge: Count | None = None
    """Extra instances to launch during a rolling update of the control plane."""
    dedicated_apiservers: Count = 0
    """Self-managed control plane only. Number of additional nodes that run only the API server."""
    tier: ControlPlaneTier = ControlPlaneTier.STANDARD
    """EKS only. Scaling tier of the control plane."""
    support_type: SupportType = SupportType.STANDARD
    """EKS only. Upgrade policy at the end of standard support: automatic upgrade (standard) or paid
    extended support (extended)."""
    zonal_shift: bool = False
    """EKS only. Whether ARC zonal shift can move traffic away from an impaired Availability
    Zone."""
    deletion_protection: bool = False
    """EKS only. Whether deletion protection is enabled for the cluster."""
    logs: tuple[ControlPlaneLog, ...] = ()
    """EKS only. Control plane log types that are sent to CloudWatch Logs."""
    api_load_balancer: ApiLoadBalancer = ApiLoadBalancer.NLB
    """Type of load balancer in front of self-managed API servers."""
    api_scheme: Scheme = Scheme.PUBLIC
    """Whether the API load balancer is internet-facing (public) or internal."""
    api_internal_through_load_balancer: bool = False
    """Self-managed control plane only. Whether nodes also reach the API through the load
    balancer."""
    api_cross_zone: bool = True
    """Whether cross-zone load balancing is enabled on the API load balancer."""
    dns: ApiDns = ApiDns.NONE
    """How clients resolve the API server: a public or private hosted zone, gossip, or no DNS."""
    dns_zone: str | None = Field(default=None, max_length=253)
    """Route 53 hosted zone for the API's DNS name. Applies if dns is public or private."""
    endpoint: Endpoint = default_section(Endpoint)
    private_path: PrivatePath = PrivatePath.NONE
    """How users and CI pipelines reach private endpoints, such as a VPN or a bastion host."""

    @field_validator("subnet_zones")
    @classmethod
    def _require_two_zones(cls, zones: tuple[str, ...]) -> tuple[str, ...]:
        if len(set(zones)) == 1:
            raise ValueError("EKS needs subnets in at least two Availability Zones")
        return zones


class EtcdCluster(Section):
    """An etcd cluster. kops stores Kubernetes events in a separate etcd cluster."""

    name: Slug
    """Name of the etcd cluster, such as main or events."""
    backup_store: str | None = None
    """Backup location of this etcd cluster. If not set, a dedicated path in the state store."""


class EtcdBackup(Section):
    """Backups of a self-managed etcd cluster."""

    enabled: bool = True
    """Whether etcd is backed up."""
    interval_minutes: int = Field(default=15, ge=1, le=10_080)
    """Minutes between etcd backups."""
    retention_days: Count = 90
    """Number of days that daily etcd backups are retained."""
    bucket_versioned: bool = False
    """Whether S3 Versioning is enabled on the backup bucket."""
    restore_drill_days: Count | None = None
    """Days since the last etcd restore test. If not set, a restore has never been tested."""


class Etcd(Section):
    """The etcd database that stores the cluster state."""

    topology: EtcdTopology = EtcdTopology.STACKED
    """Where etcd runs: managed by EKS, stacked on the control plane nodes, or on dedicated
    instances."""
    members: int = Field(default=3, ge=1, le=9)
    """Number of etcd members."""
    zones: tuple[ZoneName, ...] = ()
    """Availability Zones of dedicated etcd members, assigned round-robin. If empty, the zones of
    the control plane."""
    instance_type: InstanceTypeName = "m6i.large"
    """EC2 instance type of dedicated etcd members."""
    version: str | None = Field(default=None, pattern=r"^\d+\.\d+(\.\d+)?$")
    """etcd version. If not set, the default of the provisioning tool."""
    quota_gib: float = Field(default=2.0, gt=0, le=64)
    """etcd storage quota (quota-backend-bytes), in GiB."""
    expected_db_gib: float | None = Field(default=None, ge=0, le=64)
    """Expected size of the etcd database, in GiB."""
    member_rtt_ms: float | None = Field(default=None, ge=0)
    """Network round-trip time between etcd members, in milliseconds."""
    election_timeout_ms: Count = 1000
    """etcd leader election timeout, in milliseconds."""
    volume: Volume = default_section(Volume)
    backup: EtcdBackup = default_section(EtcdBackup)
    clusters: tuple[EtcdCluster, ...] = Field(
        default=({"name": "main"}, {"name": "events"}), min_length=1, validate_default=True
    )
    """The etcd clusters to run. Tools other than kops use only the first one."""


MAX_POOLS: Final = 500
"""The default quota of Auto Scaling groups in an AWS account."""


class Taint(Section):
    """A Kubernetes node taint."""

    key: str = Field(min_length=1, max_length=317)
    """Key of the node taint."""
    value: str = Field(default="", max_length=63)
    """Value of the node taint."""
    effect: TaintEffect = TaintEffect.NO_SCHEDULE
    """Effect of the taint on pods that do not tolerate it."""


class Imds(Section):
    """Instance Metadata Service (IMDS) settings of a node."""

    tokens: ImdsTokens = ImdsTokens.REQUIRED
    """Whether IMDS requires session tokens: required allows only IMDSv2, optional also allows
    IMDSv1."""
    hops: int = Field(default=1, ge=1, le=64)
    """IMDS response hop limit. A limit of 1 blocks IMDSv2 for pods that do not use the host
    network."""


class Rollout(Section):
    """Rolling update settings of a node group."""

    max_unavailable: Count | None = None
    """Maximum number of nodes that can be unavailable during a rolling update."""
    max_unavailable_percent: Percent | None = None
    """Maximum percentage of nodes that can be unavailable during a rolling update."""
    max_surge: Count | None = None
    """Maximum number of extra nodes to launch during a rolling update."""


class NodePool(Section):
    """A node group: worker nodes with the same configuration. Sizes are totals across all its
    zones.
    """

    name: Slug
    """Name of the node group. Must be unique in the design."""
    kind: PoolKind = PoolKind.KOPS
    """How the nodes are provisioned, such as an EKS managed node group, Karpenter or Fargate."""
    instance_types: tuple[InstanceTypeName, ...] = Field(default=("m6i.large",), min_length=1)
    """EC2 instance types of the nodes. The cost estimate uses the first type, or for a NodePool
    with pod shapes, those that Karpenter would launch."""
    instance_categories: tuple[Slug, ...] = ()
    """Karpenter and Auto Mode on EKS only. Instance categories, such as c, m and r, that the
    NodePool chooses from instead of instance_types. The first instance type then sets the minimum
    generation and the largest preferred size. If empty, only instance_types are launched."""
    architecture: Architecture = Architecture.AMD64
    """CPU architecture: amd64 (Intel or AMD) or arm64 (AWS Graviton)."""
    zones: tuple[ZoneName, ...] = ()
    """Availability Zones of the node group. If empty, placement.zones."""
    group_per_zone: bool = True
    """Whether to create one Auto Scaling group per Availability Zone instead of one that spans all
    zones."""
    min: Count = 3
    """Minimum number of nodes, across all Availability Zones."""
    desired: Count = 3
    """Desired number of nodes, across all Availability Zones. The cost estimate uses this size."""
    max: Count = 6
    """Maximum number of nodes, across all Availability Zones."""
    placeholder_pods: bool = False
    """Karpenter and Auto Mode only. Whether placeholder pods keep the minimum number of nodes
    running. A capacity of normal or peak after an AZ outage implies them. Otherwise, the workload
    determines the number of nodes, and min and desired are not used."""
    always_on: bool = False
    """Whether the nodes run all week regardless of workload.hours_per_week, as system nodes do."""
    purchase: Purchases = Purchase.ON_DEMAND
    """Purchase option for non-Spot nodes, or a map of options to percentages that add up to 100."""
    spot_percent: Percent = 0
    """Percentage of the nodes above on_demand_base that run on Spot Instances."""
    on_demand_base: Count = 0
    """Number of nodes that always run On-Demand, before spot_percent applies."""
    os: OperatingSystem = OperatingSystem.LINUX
    """Operating system of the nodes."""
    image_family: ImageFamily = ImageFamily.UBUNTU
    """AMI family of the nodes."""
    custom_image: str | None = None
    """Custom AMI to use instead of the default AMI of the family."""
    ssh: bool = False
    """Whether SSH access to the nodes is enabled."""
    kubernetes_version: MinorVersion | None = None
    """Kubernetes version of the kubelet. If not set, the cluster version."""
    runtime: ContainerRuntime = ContainerRuntime.CONTAINERD
    """Container runtime of the nodes."""
    runtime_version: str | None = Field(default=None, pattern=r"^\d+\.\d+(\.\d+)?$")
    """Version of the container runtime."""
    cgroup: int = Field(default=2, ge=1, le=2)
    """Linux cgroup version of the nodes: 1 or 2."""
    max_pods: int | None = Field(default=None, ge=1, le=1000)
    """Maximum pods per node. If not set, the default for the CNI and the provisioning tool."""
    root: Volume = default_section(Volume, size_gib=64)
    instance_store: InstanceStore = InstanceStore.UNUSED
    """Use of the NVMe instance store: raid0 joins the disks for container images and ephemeral
    storage, and volumes mounts each disk for a local PersistentVolume. Replacing a node erases
    them."""
    expected_root_gib: Count | None = None
    """Root volume space that container images and ephemeral storage are expected to use, in GiB."""
    volumes_per_node: Count | None = None
    """Expected number of persistent EBS volumes attached to each node."""
    hosts_zonal_volumes: bool = False
    """Whether the node group runs pods with EBS volumes, which are bound to one Availability
    Zone."""
    public_ip: bool = False
    """Whether each node gets a public IPv4 address."""
    imds: Imds = default_section(Imds)
    pods_need_imds: bool = False
    """Whether pods on these nodes need access to the Instance Metadata Service (IMDS)."""
    rollout: Rollout = default_section(Rollout)
    consolidation_policy: ConsolidationPolicy = ConsolidationPolicy.WHEN_EMPTY_OR_UNDERUTILIZED
    """Karpenter and Auto Mode only. Which nodes are removed to save cost. With WhenEmpty,
    consolidation evicts no workload pod."""
    termination_grace_period: str | None = Field(default=None, pattern=NODE_POOL_DURATION)
    """Karpenter and Auto Mode only. How long a node may drain, such as 6h, before its pods are
    deleted regardless of PDBs and do-not-disrupt. If not set, Karpenter waits indefinitely, and
    Auto Mode for 24 hours."""
    az_rebalance: bool = True
    """Whether the Auto Scaling group can terminate nodes to rebalance Availability Zones
    (AZRebalance)."""
    auto_repair: bool = False
    """EKS only. Whether node auto repair replaces unhealthy nodes, using the node monitoring
    agent."""
    warm_pool: Count = 0
    """Number of pre-initialized instances in the Auto Scaling warm pool."""
    efa: bool = False
    """Whether the nodes use Elastic Fabric Adapter (EFA)."""
    taints: tuple[Taint, ...] = ()
    """Kubernetes taints to apply to the nodes."""
    labels: dict[str, str] = Field(default_factory=dict)
    """Kubernetes labels to apply to the nodes."""

    @field_validator("instance_categories", "consolidation_policy", "termination_grace_period")
    @classmethod
    def _drop_unused_setting(cls, value: object, info: ValidationInfo) -> object:
        """Only a NodePool has these settings, so every change to another kind clears them."""
        if info.data.get("kind") in NODE_POOL_KINDS:
            return value
        return cls.model_fields[str(info.field_name)].default


class Nodes(Section):
    """The worker nodes of the cluster."""

    pools: tuple[NodePool, ...] = Field(
        default=({"name": "workers"},), max_length=MAX_POOLS, validate_default=True
    )
    """The node groups of the cluster."""

    @model_validator(mode="after")
    def _pool_names_are_unique(self) -> Self:
        seen: set[str] = set()
        for pool in self.pools:
            if pool.name in seen:
                raise ValueError(f'duplicate node group name "{pool.name}"; names must be unique')
            seen.add(pool.name)
        return self


class ClusterAutoscaler(Section):
    """Cluster Autoscaler settings."""

    version: MinorVersion | None = None
    """Cluster Autoscaler version. The minor version should match the Kubernetes version."""
    balance_similar: bool = True
    """Whether Cluster Autoscaler keeps similar node groups the same size
    (--balance-similar-node-groups)."""
    expander: str = Field(default="least-waste", pattern=r"^[a-z-]+$")
    """Strategy that Cluster Autoscaler uses to choose which node group to scale up (--expander)."""
    max_unready_percent: int | None = Field(default=None, ge=1, le=100)
    """Share of unready nodes above which Cluster Autoscaler stops (--max-total-unready-percentage).
    If not set, enough for the largest Availability Zone. kops always has 45."""
    provision_minutes: int | None = Field(default=None, ge=1, le=1440)
    """How long Cluster Autoscaler waits for a node (--max-node-provision-time). If not set, 10
    minutes, or 15 with accelerators, bare metal, Windows or a custom AMI."""
    local_storage_eviction: LocalStorageEviction = LocalStorageEviction.NEVER
    """Whether Cluster Autoscaler evicts pods with emptyDir or hostPath volumes to remove a node.
    if-needed does so only on kops, whose Metrics Server would keep its node, and only while the
    design has no jobs, databases or pods with local storage."""
    groups_without_labels: tuple[Slug, ...] | None = None
    """Node groups that get the labels and tags for Cluster Autoscaler only if that replaces no
    node. If not set, all node groups. Groups are balanced by label only if the list is empty."""


LOCAL_STORAGE_EVICTION: Final = "autoscaling.cluster_autoscaler.local_storage_eviction"
UNLABELED_GROUPS: Final = "autoscaling.cluster_autoscaler.groups_without_labels"
NEW_AUTOSCALER_DEFAULTS: Final = {
    LOCAL_STORAGE_EVICTION: LocalStorageEviction.IF_NEEDED,
    UNLABELED_GROUPS: (),
}
"""A new derived design has these. On a running cluster, they would evict pods or replace nodes."""


class Karpenter(Section):
    """Karpenter settings."""

    version: str | None = Field(default=None, pattern=r"^\d+\.\d+(\.\d+)?$")
    """Version of the Karpenter controller."""
    runs_on: KarpenterHost = KarpenterHost.NODE_GROUP
    """Where the Karpenter controller runs."""
    zonal_shift: bool = False
    """Whether Karpenter avoids launching nodes in an Availability Zone during a zonal shift."""
    node_repair: bool = False
    """Whether Karpenter replaces unhealthy nodes. This alpha feature does not drain them."""
    cpu_millicores: int = Field(default=1000, ge=1, le=64_000)
    """CPU request of each controller pod, in millicores."""
    memory_mib: int = Field(default=1024, ge=1, le=1_048_576)
    """Memory request and limit of each controller pod, in MiB."""


class Autoscaling(Section):
    """Autoscaling of nodes and pods."""

    engine: NodeAutoscaler = NodeAutoscaler.CLUSTER_AUTOSCALER
    """Autoscaler that adds and removes nodes."""
    interruption: Interruption = Interruption.NODE_TERMINATION_HANDLER
    """Component that drains a node before EC2 interrupts it."""
    cluster_autoscaler: ClusterAutoscaler = default_section(ClusterAutoscaler)
    karpenter: Karpenter = default_section(Karpenter)
    hpa: bool = True
    """Whether applications use the Horizontal Pod Autoscaler (HPA)."""
    vpa: bool = False
    """Whether the Vertical Pod Autoscaler (VPA) adjusts resource requests."""
    keda: bool = False
    """Whether applications use KEDA for event-driven autoscaling."""


WITHOUT_NAT: Final = (NatMode.NONE, NatMode.EXTERNAL)
"""The egress modes that use no NAT gateway."""


class Nat(Section):
    """Internet egress for instances in private subnets."""

    mode: NatMode = NatMode.PER_ZONE
    """How private subnets reach the internet: one NAT gateway per AZ, a single or regional NAT
    gateway, an external route such as a transit gateway, or no egress."""
    gateway_id: str | None = Field(default=None, pattern=r"^nat-[0-9a-f]+$")
    """ID of an existing NAT gateway to share. kops can use a single NAT gateway only if it already
    exists."""
    imported_gateways: int = Field(default=0, ge=0, le=1000)
    """NAT gateways that an import found in an existing VPC or alongside public nodes. The cost
    estimate includes them. Set to 0 if they are paid for elsewhere."""


class SubnetRoute(Section):
    """The default route of a subnet, as read from AWS or from files."""

    egress: SubnetEgress
    """Where the default route leads."""
    target: str | None = Field(default=None, max_length=2048)
    """ID or resource name of the route's target, such as a NAT gateway or a transit gateway."""
    table_id: str | None = Field(default=None, pattern=r"^rtb-[0-9a-f]+$")
    """ID of the subnet's route table, if that exists."""
    has_gateway_endpoint: bool | None = None
    """Whether the route table leads to a gateway endpoint, which is for S3 or DynamoDB. Not set
    if that is unknown."""


class Subnet(Section):
    """An existing or manually planned subnet."""

    zone: ZoneName
    """Availability Zone of the subnet."""
    role: SubnetRole
    """Purpose of the subnet."""
    cidr: Cidr
    """CIDR of the subnet."""
    id: str | None = Field(default=None, pattern=r"^subnet-[0-9a-f]+$")
    """ID of an existing subnet. If not set, the subnet is created."""
    free_ips: Count | None = None
    """Number of available IP addresses. If not set, calculated from the CIDR."""
    shared: bool = False
    """Whether the subnet is shared with resources outside the cluster."""
    prefix_reserved: bool = False
    """Whether the subnet has a CIDR reservation for prefix delegation."""
    route: SubnetRoute | None = None
    """The default route that the subnet has. If not set, it follows network.nat."""


class PodSubnet(Section):
    """A subnet that holds only pod addresses."""

    zone: ZoneName
    """Availability Zone of the pod subnet."""
    cidr: Cidr
    """CIDR of the pod subnet."""
    id: str | None = Field(default=None, pattern=r"^subnet-[0-9a-f]+$")
    """ID of an existing pod subnet. If not set, the subnet is created."""
    free_ips: Count | None = None
    """Number of available IP addresses. If not set, calculated from the CIDR."""


class ClusterDns(Section):
    """CoreDNS settings."""

    replicas: Count = 2
    """Number of CoreDNS replicas."""
    autoscale: bool = True
    """Whether the number of CoreDNS replicas scales with the cluster size."""
    max_replicas: Count = 10
    """EKS only. Most replicas that CoreDNS scales to, unless `replicas` is higher."""
    memory_mib: Count = 170
    """Memory limit of each CoreDNS pod, in MiB."""
    node_local: bool = False
    """Whether NodeLocal DNSCache is enabled."""


class Network(Section):
    """The VPC, IP addressing, egress and pod networking."""

    vpc_id: str | None = Field(default=None, pattern=r"^vpc-[0-9a-f]+$")
    """ID of an existing VPC. If not set, a new VPC is created."""
    vpc_cidr: Cidr = "10.0.0.0/16"
    """Primary CIDR of the VPC."""
    additional_vpc_cidrs: tuple[Cidr, ...] = ()
    """Secondary CIDRs of the VPC."""
    vpc_has_public_subnets: bool | None = None
    """Existing VPC only. Whether any of its subnets, listed or not, can hold an internet-facing
    load balancer. Not set if that is unknown."""
    vpc_dns_hostnames: bool = True
    """Whether DNS hostnames are enabled for the VPC (enableDnsHostnames)."""
    vpc_dns_resolution: bool = True
    """Whether DNS resolution is enabled for the VPC (enableDnsSupport)."""
    flow_logs: bool = False
    """Whether VPC Flow Logs are enabled."""
    peer_cidrs: tuple[Cidr, ...] = ()
    """CIDRs of peered VPCs and on-premises networks that must remain reachable."""
    api_client_cidrs: tuple[Cidr, ...] | None = None
    """CIDRs outside the VPC that may reach the private API endpoint. If not set, peer_cidrs."""
    subnets: tuple[Subnet, ...] = ()
    """Existing or manually planned subnets. If empty, subnets are planned from vpc_cidr."""
    subnet_layout: SubnetLayout = SubnetLayout.EIGHTHS
    """How vpc_cidr is divided if no subnets are listed: into eighths, which leaves space for more
    AZs, or into the largest node subnets that fit, with public subnets (compact) or without them
    (private). A VPC smaller than /22 is never divided into eighths."""
    pod_vpc_cidr: Cidr | None = None
    """EKS only. Secondary CIDR to add to the VPC for pod subnets, such as 100.64.0.0/16."""
    pod_subnets: tuple[PodSubnet, ...] = ()
    """EKS only. Existing or manually planned pod subnets. If empty, they are planned from
    pod_vpc_cidr. Without custom_networking or Auto Mode, pods use the node subnets too."""
    node_subnets: NodeSubnets = NodeSubnets.PRIVATE
    """Whether nodes run in private or public subnets."""
    nat: Nat = default_section(Nat)
    endpoints: tuple[str, ...] = ("s3",)
    """VPC endpoints by service name, such as s3 (a free gateway endpoint), ecr.api, ecr.dkr, ec2 or
    sts."""
    endpoints_exist: bool = False
    """Existing VPC only. Whether it already has these endpoints, so none is created or priced."""
    ip_family: IpFamily = IpFamily.IPV4
    """IP family of pod and Service addresses."""
    cni: Cni = Cni.CILIUM
    """CNI plugin that provides pod networking."""
    pod_cidr: Cidr | None = None
    """Pod CIDR of an overlay network. If not set, the default of the provisioning tool."""
    service_cidr: Cidr | None = None
    """CIDR for Service cluster IPs. If not set, the default of the provisioning tool."""
    non_masquerade_cidr: Cidr = "100.64.0.0/10"
    """kops only. CIDR that contains the pod and Service CIDRs. Traffic to this CIDR is not
    masqueraded."""
    node_mask: int = Field(default=24, ge=16, le=28)
    """Prefix length of the block that each node receives from the pod CIDR."""
    kube_proxy: KubeProxy = KubeProxy.OFF
    """kube-proxy mode. Set to off if the CNI replaces kube-proxy."""
    network_policy_agent: bool = False
    """Amazon VPC CNI only. Whether the network policy agent is enabled."""
    prefix_delegation: bool = False
    """Whether the CNI assigns /28 prefixes to network interfaces instead of single IP addresses."""
    custom_networking: bool = False
    """Whether VPC CNI custom networking places pods in different subnets from their nodes."""
    security_groups_for_pods: bool = False
    """Whether security groups for pods is enabled in the Amazon VPC CNI."""
    security_group_mode: SecurityGroupMode = SecurityGroupMode.STANDARD
    """Enforcing mode of security groups for pods (POD_SECURITY_GROUP_ENFORCING_MODE)."""
    cilium_identity: CiliumIdentity = CiliumIdentity.CRD
    """Cilium only. Whether identities are stored as custom resources (crd) or in etcd (kvstore)."""
    hubble: bool = False
    """Cilium only. Whether Hubble records network flows."""
    calico_bpf: bool = False
    """Calico only. Whether the eBPF data plane is enabled."""
    encryption: Encryption = Encryption.NONE
    """How the CNI encrypts pod traffic between nodes."""
    remote_networks: tuple[Cidr, ...] = ()
    """EKS Hybrid Nodes only. CIDRs of on-premises networks whose nodes join the cluster."""
    zone_aware_routing: bool = False
    """Whether Services prefer endpoints in the client's Availability Zone (trafficDistribution)."""
    dns: ClusterDns = default_section(ClusterDns)


class Gateway(Section):
    """A Gateway API Gateway."""

    name: Slug
    """Name of the Gateway."""
    l4_routes: bool = False
    """Whether the Gateway has layer 4 routes, such as TCPRoute or UDPRoute."""
    l7_routes: bool = True
    """Whether the Gateway has layer 7 routes, such as HTTPRoute or GRPCRoute."""


class LoadBalancing(Section):
    """Load balancers and ingress for application traffic."""

    kind: LoadBalancerKind = LoadBalancerKind.NLB
    """Type of load balancer for application traffic."""
    count: Count = 1
    """Number of load balancers of this type and scheme. workload.clients and workload.protocols
    can add others."""
    scheme: Scheme = Scheme.PUBLIC
    """Whether the load balancers are internet-facing (public) or internal."""
    public_by_default: bool = True
    """Whether a Service or Ingress that names no scheme or class gets an internet-facing load
    balancer, if scheme is public. New designs turn this off."""
    controller: LoadBalancerController = LoadBalancerController.AWS_LBC
    """Controller that provisions the load balancers."""
    ingress: IngressController = IngressController.GATEWAY_API_ENVOY
    """Ingress controller or Gateway API implementation that routes HTTP traffic."""
    gateways: tuple[Gateway, ...] = ()
    """Gateway API Gateways in the cluster."""
    target_type: TargetType = TargetType.INSTANCE
    """Whether the load balancer targets nodes (instance) or pods (ip)."""
    cross_zone: bool = False
    """Whether cross-zone load balancing is enabled."""
    backend_replicas: Count = 3
    """Number of pod replicas behind a load balancer."""
    readiness_gates: bool = False
    """Whether pods use readiness gates, which wait until the load balancer target is healthy."""
    dns: ServiceDns = ServiceDns.EXTERNAL_DNS
    """How DNS records for applications are managed."""
    dns_txt_prefix: bool = False
    """Whether the ownership records of external-dns have a prefix, without which it cannot own the
    apex of a hosted zone. New designs turn this on. A change orphans the existing records."""
    tls: Tls = Tls.ACM
    """Source of TLS certificates for applications."""
    tls_policy: TlsPolicy = TlsPolicy.DEFAULT
    """Security policy of the listeners with an ACM certificate. The default accepts TLS 1.0, except
    on a Gateway's ALB. New designs have tls-1.2, which requires TLS 1.2 or later."""
    access_logs: bool = False
    """Whether the load balancers write access logs to an S3 bucket."""
    deletion_protection: bool = False
    """Whether deletion protection is enabled for the load balancers."""
    waf: WafMode = WafMode.NONE
    """Whether an AWS WAF web ACL inspects the requests of the ALBs, and whether its rules only
    count the requests that match or block them."""
    domain: DomainName | None = None
    """Domain under which applications get their host names, such as apps.example.com. Exports use
    it for the certificate and the DNS records."""
