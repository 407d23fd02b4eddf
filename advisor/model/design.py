"""The design model: every decision about a cluster, without derived values."""

# No `from __future__ import annotations`: pydantic would have to evaluate each annotation string.
import json
from datetime import date
from typing import Annotated, Any, Final, Literal

from pydantic import AfterValidator, Field, StringConstraints, field_validator

from advisor.model.base import (
    Amount,
    BucketName,
    Cidr,
    Count,
    Gibibytes,
    GitUrl,
    IngressClassName,
    NamespaceName,
    RegistryPath,
    Section,
    Slug,
    default_section,
)
from advisor.model.gaps import Gap
from advisor.model.sections.company import (
    MOST_ROLES,
    Account,
    Oidc,
    RoleAccess,
    require_distinct_roles,
    sort_roles,
)
from advisor.model.sections.declarations import Declarations
from advisor.model.sections.infrastructure import (
    Autoscaling,
    ControlPlane,
    Etcd,
    Kubernetes,
    LoadBalancing,
    Network,
    Nodes,
    Placement,
    Provisioner,
    Regions,
)
from advisor.model.sections.running_resource import RunningResource
from advisor.model.sections.shapes import MAX_SHAPES, PodShape, RegistryHost
from advisor.model.sections.source_location import SourceLocation
from advisor.model.values.tags import MOST_OMITTED_TAGS
from advisor.model.vocabulary import (
    AccessMode,
    Alert,
    Alerting,
    ApplicationVolume,
    Authorization,
    BackupProvider,
    BindingMode,
    Clients,
    EksAuthMode,
    EksCapability,
    Environment,
    FailurePolicy,
    Framework,
    GitOps,
    Logging,
    MeshKind,
    MeshMode,
    Metrics,
    NetworkAccess,
    NodeUpgrade,
    PodSecurity,
    PolicyEngine,
    ProgressiveDelivery,
    RuleProfile,
    ScenarioId,
    SecretsDelivery,
    Serverless,
    Tool,
    Tracing,
    TrafficProtocol,
    UpgradeStrategy,
    UserAuthentication,
    VolumeType,
    WorkloadKind,
    ZoneLossCapacity,
)


class Goals(Section):
    """Requirements for the cluster. Rules check the design against these targets."""

    environment: Environment = Environment.PRODUCTION
    """Environment that the cluster serves. Some rules apply only to production."""
    availability_percent: float = Field(default=99.9, ge=90, le=99.9999)
    """Workload availability target, as a percentage of the year in which pods serve requests."""
    survive_zone_loss: bool = True
    """Whether the cluster must keep running if one Availability Zone (AZ) fails."""
    capacity_after_zone_loss: ZoneLossCapacity | None = None
    """What the nodes that remain after an AZ outage must hold without new nodes: the peak, the
    normal load, or nothing (wait). If not set, the peak with node groups, and wait with Karpenter
    or Auto Mode."""
    required_scenarios: tuple[ScenarioId, ...] = ()
    """Further failure scenarios that must leave the workloads and the Kubernetes API unaffected,
    such as no-launches. k8s-advisor whatif shows the result of each."""
    rpo_minutes: int | None = Field(default=None, ge=0, le=525_600)
    """Recovery point objective (RPO): minutes of changes to cluster state that may be lost."""
    rto_minutes: int | None = Field(default=None, ge=0, le=525_600)
    """Recovery time objective (RTO): minutes that a full restore may take."""
    monthly_budget_usd: Count | None = None
    """Monthly budget for the cluster, in whole US dollars at list price."""
    network_access: NetworkAccess = NetworkAccess.PUBLIC
    """Required separation from the internet. Public requires nothing. Private-api requires an
    internal API and private nodes. Private also requires internal ingress.
    Isolated also forbids internet egress."""
    compliance: tuple[Framework, ...] = ()
    """Frameworks whose technical controls the design must follow: PCI DSS 4.0, HIPAA or NIST
    800-53 r5. They are only a part of what an audit requires."""
    needs_control_plane_access: bool = False
    """Whether you need API server flags or access to etcd, which EKS does not offer."""
    needs_monitoring: bool = False
    """Whether the team has no monitoring and logs yet, so that the design must include them."""
    allow_spot: bool = True
    """Whether stateless pods may run on Spot Instances."""
    allow_graviton: bool = False
    """Whether pods that select no CPU architecture can run on arm64 (AWS Graviton)."""
    largest_pod_vcpus: float | None = Field(default=None, ge=0, le=100_000)
    """CPU request of the largest pod, in vCPUs. One node must hold that pod."""
    largest_pod_gib: float | None = Field(default=None, ge=0, le=100_000)
    """Memory request of the largest pod, in GiB."""
    gpus: int | None = Field(default=None, ge=1, le=5_000)
    """Number of NVIDIA GPUs, for pods in addition to workload.pods."""
    gpus_per_pod: int | None = Field(default=None, ge=1, le=8)
    """GPUs that each of those pods needs on one node. If not set, one."""
    gpu_memory_gib: float | None = Field(default=None, ge=1, le=100_000)
    """Memory that each GPU must have, in GiB. Without gpus, one GPU is assumed."""
    local_disk_gib: float | None = Field(default=None, ge=1, le=100_000)
    """Scratch space on NVMe instance store that each of local_disk_pods needs, in GiB."""
    local_disk_pods: int | None = Field(default=None, ge=1, le=5_000)
    """Number of pods that need local_disk_gib, in addition to workload.pods. The same number as
    there means those pods themselves. If not set, one."""


class Application(Section):
    """An application whose volumes, topology spread and disruption settings the rules check.

    ``--load`` sets the switches that it does not read to null, which means unknown.
    """

    name: Slug
    """Name of the application, as shown in findings."""
    runs_on: Slug | None = None
    """Name of the node group that the application runs on. If not set, any node group."""
    replicas: Count = 2
    """Number of pod replicas."""
    critical: bool = False
    """Whether an outage of this application counts as workload downtime."""
    zone_spread: bool = False
    """Whether a topology spread constraint spreads the replicas across Availability Zones."""
    pdb_min_available: Count | None = None
    """The minAvailable value of the application's PodDisruptionBudget, in pods."""
    pdb_max_unavailable: Count | None = None
    """The maxUnavailable value of the application's PodDisruptionBudget, in pods."""
    requests: bool = True
    """Whether the containers set resource requests."""
    memory_limit: bool | None = True
    """Whether the containers set a memory limit."""
    priority_class: str | None = None
    """Name of the PriorityClass that the pods use."""
    autoscaled: bool = False
    """Whether a HorizontalPodAutoscaler controls the number of replicas."""
    liveness_checks_dependencies: bool | None = False
    """Whether the liveness probe checks external dependencies, such as a database."""
    volume: ApplicationVolume = ApplicationVolume.NONE
    """Type of persistent storage that the application uses."""
    access_mode: AccessMode = AccessMode.READ_WRITE_ONCE
    """Access mode of the application's PersistentVolumeClaim."""
    block_multi_attach: bool = False
    """Whether the application shares a raw block volume through EBS Multi-Attach."""
    replicated: bool = False
    """Whether the application replicates its data across its replicas."""
    rto_minutes: int | None = Field(default=None, ge=0)
    """Recovery time objective (RTO) of the application, in minutes."""
    daemonset: bool = False
    """Whether the application runs as a DaemonSet."""
    privileged: bool | None = False
    """Whether the application runs privileged containers."""
    host_network: bool | None = False
    """Whether the pods use the node's network (hostNetwork: true)."""
    gpu: bool = False
    """Whether the application needs a GPU."""
    uses_aws_api: bool | None = False
    """Whether the application calls AWS APIs and therefore needs IAM credentials."""
    registries: tuple[RegistryHost, ...] = ()
    """Hosts of the registries that serve the application's container images, such as quay.io. If
    empty, they are unknown."""


UNREAD_SWITCHES: Final = (
    "memory_limit", "liveness_checks_dependencies", "privileged", "host_network", "uses_aws_api",
)  # fmt: skip
"""The fields of an application that ``--load`` leaves unknown, as a design keeps no pod specs."""


class LoadBalancerServices(Section):
    """The Services of type LoadBalancer, as read by --load. Each gets a load balancer."""

    public: Count = 0
    """Number of Services that ask for an internet-facing load balancer."""
    internal: Count = 0
    """Number of Services that ask for an internal load balancer."""
    without_scheme: Count = 0
    """Number of Services that get the controller's default scheme."""


class Workload(Section):
    """The size of the workload: total resource requests, storage and monthly traffic."""

    hours_per_week: int = Field(default=168, ge=1, le=168)
    """Hours per week that the worker nodes run. Node groups scale to zero the rest of the time."""
    runs: tuple[WorkloadKind, ...] = ()
    """What runs on the cluster. If empty, every pod counts as a service that can be evicted."""
    longest_run_hours: int | None = Field(default=None, ge=1, le=720)
    """Hours that the longest job runs. It sets the termination grace period of NodePools."""
    pods: Count = 100
    """Total number of application pods."""
    cpu_requests_vcpus: Amount = 20.0
    """Sum of the CPU requests of all pods, in vCPUs."""
    memory_requests_gib: Amount = 40.0
    """Sum of the memory requests of all pods, in GiB."""
    peak_factor: float = Field(default=1.5, ge=1, le=100)
    """Peak demand as a multiple of the CPU and memory requests."""
    services: Count = 30
    """Number of Kubernetes Services in the cluster."""
    max_services_per_namespace: Count | None = None
    """Largest number of Services in any one namespace."""
    daemonsets: Count = 6
    """Number of DaemonSet pods that run on each node."""
    node_fee_usd: float | None = Field(default=None, ge=0, le=100_000)
    """License fee for monitoring or security agents, in US dollars per worker node per month."""
    priority_classes: bool = False
    """Whether the cluster uses PriorityClasses."""
    graceful_pods: bool | None = None
    """Whether pods have readiness probes and shut down gracefully."""
    unprivileged_pods: bool | None = None
    """Whether pods run as non-root and do not mount unused service account tokens."""
    stateful_gib: Gibibytes = 0
    """Total size of all persistent EBS volumes, in GiB."""
    stateful_volumes: Count = 0
    """Number of persistent EBS volumes."""
    clients: Clients | None = None
    """Who connects to the applications. With both, an internal load balancer is added to the
    internet-facing ones."""
    protocols: tuple[TrafficProtocol, ...] = ()
    """Protocols of the clients outside the cluster. If empty, only HTTP is planned for."""
    needs_client_ip: bool = False
    """Whether applications must see the IP address of the client."""
    ingress_classes: tuple[IngressClassName, ...] = ()
    """Classes that the Ingresses use, as read by --load. An empty name is the default class."""
    exposed_namespaces: tuple[NamespaceName, ...] = ()
    """Namespaces with Ingresses, routes or LoadBalancer Services, as read by --load. An export
    enables readiness gates in them."""
    load_balancer_services: LoadBalancerServices = default_section(LoadBalancerServices)
    ingress_gb_month: Count = 100
    """Traffic from the internet to the load balancers, in GB per month."""
    egress_gb_month: Count = 300
    """Response traffic from the load balancers to the internet, in GB per month."""
    outbound_gb_month: Count = 100
    """Traffic that pods initiate, such as calls to third-party APIs and package mirrors, in GB per
    month. This traffic uses the NAT gateway if there is one."""
    image_pull_gb_month: Count = 100
    """Container image pulls from ECR, in GB per month. Image layers are downloaded from S3 through
    a NAT gateway or a VPC endpoint."""
    east_west_gb_month: Count = 500
    """Pod-to-pod traffic in all Availability Zones, in GB per month."""
    log_gb_month: Count = 50
    """Application log volume, in GB per month."""
    new_connections_per_second: Count = 20
    """New connections per second at the load balancers, averaged over the month."""
    active_connections: Count = 500
    """Concurrent connections at the load balancers, averaged over the month."""
    million_requests_month: Count | None = None
    """HTTP requests at the load balancers, in millions per month. If not set, estimated from the
    traffic."""
    dns_qps_per_node: Count | None = None
    """DNS queries per second from each node."""
    applications: tuple[Application, ...] = ()
    """Applications that the rules check individually."""
    shapes: tuple[PodShape, ...] = Field(default=(), max_length=MAX_SHAPES)
    """Requests and scheduling constraints of each workload's pods, as read by --load. Pods and
    requests that the totals have beyond these count as pods of average size."""


class Storage(Section):
    """Persistent storage for applications."""

    ebs_csi: bool = True
    """Whether the Amazon EBS CSI driver is installed."""
    default_class: str | None = "gp3"
    """Name of the default StorageClass. Set to null if the cluster has none."""
    volume_type: VolumeType = VolumeType.GP3
    """EBS volume type of persistent volumes."""
    unknown_volume_type: str | None = Field(default=None, max_length=63)
    """A volume type that the import did not recognize. While this is set, the volumes have no
    price."""
    iops_per_volume: Count | None = None
    """Provisioned IOPS of each persistent volume. If not set, the baseline of the volume type."""
    throughput_mibps_per_volume: Count | None = None
    """Provisioned throughput of each persistent volume, in MiB/s. If not set, the baseline of the
    volume type."""
    binding_mode: BindingMode = BindingMode.WAIT_FOR_FIRST_CONSUMER
    """The volumeBindingMode of the default StorageClass."""
    encrypted: bool = True
    """Whether persistent volumes are encrypted at rest."""
    snapshots: bool = False
    """Whether persistent volumes are backed up with EBS snapshots."""
    snapshot_change_percent: int = Field(default=30, ge=0, le=1000)
    """Storage that incremental snapshots add to the first full snapshot, as a percentage of the
    total volume size."""
    efs: bool = False
    """Whether pods use Amazon EFS for shared file storage."""
    efs_gib: Count = 0
    """Data stored in Amazon EFS, in GiB."""


class Identity(Section):
    """Access to the Kubernetes API for users, and access to AWS APIs for pods."""

    authentication: UserAuthentication = UserAuthentication.IAM
    """How users authenticate to the Kubernetes API."""
    authorization: Authorization = Authorization.RBAC
    """Authorization mode of the API server."""
    eks_auth_mode: EksAuthMode = EksAuthMode.API
    """EKS only. Cluster authentication mode: access entries (API), the aws-auth ConfigMap, or
    both."""
    irsa: bool = True
    """Whether IAM roles for service accounts (IRSA) is enabled."""
    pod_identity: bool = False
    """Whether EKS Pod Identity is enabled."""
    creator_admin: bool = True
    """EKS only. Whether the IAM principal that creates the cluster gets a cluster admin access
    entry."""
    discovery_store: str | None = None
    """kops only. Public S3 bucket (s3://...) for the OIDC discovery documents that IRSA
    requires."""
    roles: tuple[RoleAccess, ...] = Field(default=(), max_length=MOST_ROLES)
    """IAM roles that may use the cluster. A role can have several kinds of permissions."""
    oidc: Oidc = default_section(Oidc)

    @field_validator("roles")
    @classmethod
    def _require_distinct_roles(cls, roles: tuple[RoleAccess, ...]) -> tuple[RoleAccess, ...]:
        require_distinct_roles(roles)
        return sort_roles(roles)


class Security(Section):
    """Pod security, secrets, audit logging and node access."""

    network_policy: bool = True
    """Whether the cluster uses Kubernetes NetworkPolicies."""
    pod_security: PodSecurity = PodSecurity.BASELINE
    """Pod Security Standard that the cluster enforces."""
    policy_engine: PolicyEngine = PolicyEngine.NONE
    """Policy engine that enforces additional rules at admission."""
    secrets_encryption: bool = False
    """Whether Kubernetes Secrets are encrypted at rest in etcd."""
    kms_key: str | None = Field(default=None, max_length=2048)
    """AWS KMS key that encrypts Kubernetes Secrets."""
    secrets_delivery: SecretsDelivery = SecretsDelivery.KUBERNETES
    """How applications receive their secrets. With team, an export installs none."""
    audit_log: bool = False
    """Self-managed control plane only. Whether the API server writes an audit log."""
    ssh_cidrs: tuple[Cidr, ...] = ()
    """CIDRs that are allowed to connect to nodes over SSH."""
    bastion: bool = False
    """Whether the cluster has a bastion host."""
    image_scanning: bool = False
    """Whether container images are scanned for vulnerabilities."""
    runtime_monitoring: bool = False
    """Whether runtime threat detection, such as GuardDuty or Falco, is enabled."""
    image_mirror: bool = False
    """Whether add-on container images are mirrored to a registry that the nodes can reach."""
    image_registry: RegistryPath | None = None
    """Registry that mirrors the add-on images, with one path for each upstream registry, such as
    REGISTRY/quay.io. Applies if image_mirror is true."""


class Observability(Section):
    """Metrics, logs, traces and alerts."""

    metrics: Metrics = Metrics.PROMETHEUS
    """Backend that stores metrics. With team, an export installs none."""
    logging: Logging = Logging.CLOUDWATCH
    """Backend that stores application logs. With team, an export installs none."""
    log_retention_days: Annotated[int, Field(ge=1, le=3653)] | None = 30
    """Log retention period, in days. Set to null to keep logs indefinitely."""
    log_encryption: bool = False
    """Whether a customer managed KMS key encrypts the CloudWatch log groups."""
    tracing: Tracing = Tracing.NONE
    """Backend for distributed tracing."""
    alerting: Alerting = Alerting.EXTERNAL
    """Whether alerting runs inside the cluster, outside it, or not at all."""
    alerts: tuple[Alert, ...] = ()
    """Cluster health alerts that are configured."""


class InstalledAddon(Section):
    """An add-on that is installed in the cluster."""

    name: Slug
    """Name of the add-on."""
    version: str
    """Installed version of the add-on."""


class Webhook(Section):
    """An admission webhook, which the API server calls before it stores an object."""

    name: Slug
    """Name of the admission webhook."""
    failure_policy: FailurePolicy = FailurePolicy.FAIL
    """Whether the API server rejects (Fail) or admits (Ignore) a request if the webhook call
    fails."""
    catch_all: bool = False
    """Whether the webhook matches all resources instead of a narrow selection."""
    replicas: Count = 1
    """Number of pods that serve the webhook."""
    timeout_seconds: int = Field(default=10, ge=1, le=30)
    """Seconds that the API server waits for the webhook to respond."""


class Addons(Section):
    """Cluster add-ons and admission webhooks."""

    metrics_server: bool = True
    """Whether Metrics Server is installed."""
    metrics_server_insecure: bool = False
    """Whether Metrics Server runs in insecure mode, without TLS certificate verification."""
    cert_manager: bool = True
    """Whether cert-manager is installed."""
    snapshot_controller: bool = False
    """Whether the CSI snapshot controller is installed."""
    pod_identity_webhook: bool = False
    """Whether the pod identity webhook, which injects IRSA credentials into pods, is installed."""
    installed: tuple[InstalledAddon, ...] = ()
    """Installed add-ons and their versions."""
    webhooks: tuple[Webhook, ...] = ()
    """Admission webhooks in the cluster."""
    eks_capabilities: tuple[EksCapability, ...] = ()
    """EKS Capabilities that are enabled: AWS-managed Argo CD, ACK or kro."""


class Upgrades(Section):
    """How and how often the cluster is upgraded."""

    minors_per_year: Count = 3
    """Number of Kubernetes minor version upgrades per year."""
    strategy: UpgradeStrategy = UpgradeStrategy.IN_PLACE
    """Whether upgrades are done in place or by moving to a new cluster (blue/green)."""
    nodes: NodeUpgrade = NodeUpgrade.ROLLING_UPDATE
    """How worker nodes are upgraded to a new version."""
    rolls_per_year: Count = 12
    """Rolling updates of the control plane per year, for minor versions, patches and AMIs."""


class Quotas(Section):
    """Service quotas of the AWS account in the cluster's Region."""

    on_demand_vcpus: Count | None = None
    """EC2 quota for running On-Demand Standard instances, in vCPUs. If not set, the quota is
    unknown."""
    routes_per_table: Count = 500
    """VPC quota for routes per route table."""
    cidrs_per_vpc: Count | None = None
    """VPC quota for IPv4 CIDR blocks per VPC. If not set, the default quota applies to a new
    design, and the quota is unknown for imported EKS configuration."""


class Mesh(Section):
    """The service mesh, if the cluster has one."""

    kind: MeshKind = MeshKind.NONE
    """Service mesh that the cluster uses."""
    mode: MeshMode = MeshMode.NONE
    """Data plane mode of the service mesh."""
    version: str | None = Field(default=None, pattern=r"^\d+\.\d+(\.\d+)?$")
    """Version of the service mesh."""
    install: bool = False
    """Whether the export installs Istio in ambient mode. Otherwise the mesh is a manual step."""


class Platform(Section):
    """Application delivery and backup tools that run on the cluster."""

    gitops: GitOps = GitOps.NONE
    """GitOps controller that deploys manifests. With team, an export installs none."""
    git_url: GitUrl | None = None
    """URL of the Git repository that the GitOps controller deploys from."""
    serverless: Serverless = Serverless.NONE
    """Serverless platform that scales applications to zero when idle."""
    delivery: ProgressiveDelivery = ProgressiveDelivery.NONE
    """Progressive delivery controller that shifts traffic to new application versions."""
    backup_tool: bool = False
    """Whether a tool such as Velero or AWS Backup backs up Kubernetes objects and volumes."""
    backup_provider: BackupProvider = BackupProvider.VELERO
    """With backup_tool, whether an export installs Velero or the team provides the tool."""
    backup_bucket: BucketName | None = None
    """Name of the S3 bucket that stores the backups of Kubernetes objects."""


RuleId = Annotated[
    str, StringConstraints(pattern=r"^([a-z0-9][a-z0-9-]{0,30}/)?[A-Z][A-Z0-9]{0,11}-\d{3}$")
]
"""A rule ID: ``ETCD-001``, or ``acme/NET-001`` for a rule in the pack "acme"."""


def _validate_iso_date(text: str) -> str:
    date.fromisoformat(text)  # rejects dates such as 2027-02-30
    return text


Day = Annotated[
    str, StringConstraints(pattern=r"^\d{4}-\d{2}-\d{2}$"), AfterValidator(_validate_iso_date)
]
"""An ISO date such as ``2027-06-30``, kept as text because it sorts chronologically."""


class Waiver(Section):
    """An accepted finding, with a reason, an owner and an expiry date."""

    rule: RuleId
    """ID of the rule to waive."""
    reason: str = Field(min_length=1, max_length=1000)
    """Why the finding is accepted."""
    who: str = Field(min_length=1, max_length=200)
    """Owner of the waiver: a person, a team or a ticket."""
    until: Day
    """Last day on which the waiver applies."""


class Inference(Section):
    """Software that the imported files suggest, but do not install."""

    value: str = Field(max_length=100)
    """The inferred value of the field."""
    evidence: str = Field(max_length=500)
    """What the files contain instead, such as an IAM policy or a tag."""


Digest = Annotated[str, StringConstraints(pattern=r"^x[0-9a-f]{8}$")]
"""The letter keeps YAML from reading a digest as a number."""


class SetAside(Section):
    """The answers that a later answer displaced. They return when that answer is changed."""

    values: dict[str, Any] = Field(default_factory=dict, max_length=1_000)
    """The earlier answers, by field."""
    implied: tuple[str, ...] = Field(default=(), max_length=100)
    """The fields that count as given only because of the later answer."""

    @field_validator("values", mode="before")
    @classmethod
    def _keep_fractions_as_text(cls, values: Any) -> Any:
        """A file's fractions stay text until a field gives them a type, and these have none."""
        return json.loads(json.dumps(values, default=str), parse_float=str)


MOST_OTHER_ACCESS: Final = 1_000


class Origin(Section):
    """Where the design's values come from: your answers, or an imported file. A copy of that file
    is stored next to the design, so that an export can update the changed settings and preserve
    the rest of the file.
    """

    tool: Tool | None = None
    """Tool that the imported file belongs to. Not set if the design was not imported."""
    file: str = Field(default="", max_length=1024, pattern=r"^[^\x00-\x1f]*$")
    """Path of the stored copy of the imported file, relative to the design's directory."""
    sha256: str = Field(default="", pattern=r"^([0-9a-f]{64})?$")
    """SHA-256 checksum of the file at the time of the import or the last write-back."""
    location: SourceLocation | None = None
    """Where the imported files are, so that changes can be written back to them."""
    assumed: dict[str, Any] = Field(default_factory=dict, max_length=10_000)
    """Fields and sections that the imported file does not specify. Each maps to its placeholder
    value (a list for a field of list items), or to null if the default is used. Rules do not
    evaluate these fields until you set them."""
    unknown: dict[str, tuple[str, ...]] = Field(default_factory=dict, max_length=10_000)
    """The assumed fields that the input sets to an unknown value, each with the variables, modules
    or data sources that it depends on. Costs that depend on these fields are not priced."""
    gaps: tuple[Gap, ...] = Field(default=(), max_length=10_000)
    """What the import could not read, each with its kind, subject, reason and remedy. Every result
    names these. Delete an entry when you have added the missing part to the design."""
    inferred: dict[str, Inference] = Field(default_factory=dict, max_length=100)
    """Fields whose value rests on indirect evidence. A finding that depends on one says so and is
    at most a warning, until you set the field or delete its entry."""
    nonuniform: tuple[str, ...] = Field(default=(), max_length=100)
    """Fields and sections whose values differ between the control plane nodes or etcd volumes of
    the file. The design has those of the first, so no saving changes them."""
    other_access: tuple[str, ...] = Field(default=(), max_length=MOST_OTHER_ACCESS)
    """Access to the cluster that the imported files grant and a design cannot hold, such as that
    of IAM users and Kubernetes groups. An export to another tool names it."""
    assumed_zones: tuple[str, ...] = Field(default=(), max_length=100)
    """AZ names that stand in for those chosen at deployment. The number of AZs is still known."""
    external_addons: tuple[str, ...] = Field(default=(), max_length=100)
    """The add-ons that an export leaves to your own configuration, because the imported file only
    suggests them. Only the record of an exported folder sets this."""
    omitted_tags: tuple[str, ...] = Field(default=(), max_length=MOST_OMITTED_TAGS)
    """Keys of the imported tags that account.tags cannot hold, with * for unknown keys. The files
    keep them, and an export names them. Delete an entry when you no longer need the tag."""
    unread_modules: tuple[str, ...] = ()
    """Addresses of the Terraform modules that were not downloaded. Only older imports set this;
    newer ones use gaps."""
    workspace: str = ""
    """The Terraform workspace that was read, if the configuration depends on it."""
    running: dict[str, str] = Field(default_factory=dict, max_length=10_000)
    """AWS identifiers of the resources found when the design was imported from a live cluster, so
    that an export can adopt them. Keys include cluster, region, nodegroup/NAME and addon/NAME."""
    declared: Declarations = default_section(Declarations)
    baseline: str = Field(default="", max_length=1_000_000)
    """The design as it was imported or last written back, compressed, so that an export can tell
    your later changes from the settings of the files. Do not edit it."""
    written: dict[str, Digest] = Field(default_factory=dict, max_length=10_000)
    """The fields that were written back, each with a digest of the value that it replaced."""
    from_objects: tuple[str, ...] = Field(default=(), max_length=10_000)
    """The fields that Kubernetes objects beside the imported file set, such as a NodePool."""
    resources: tuple[RunningResource, ...] = Field(default=(), max_length=10_000)
    """The resources of the live cluster with their settings, which a Terraform export imports
    unchanged."""
    exists: bool = False
    """Whether the cluster has been created. No recommendation then changes its irreversible
    settings, its tool, its node platform or its instance types. An import always exists."""
    sibling_of: Slug | None = None
    """Name of the design that this one is another environment of. Their CIDRs are kept apart."""
    given: tuple[str, ...] = Field(default=(), max_length=10_000)
    """The fields that you answered. They stay when the rest of the design is derived again."""
    derived: dict[str, Digest] = Field(default_factory=dict, max_length=10_000)
    """The fields that follow from your answers, each with a digest of its value. A value that you
    edit no longer matches, and counts as given. Without this record, every field is given."""
    rules_version: int = Field(default=1, ge=1)
    """The version of the rules that derived the design. If later rules would choose another node
    platform or instance type, the design holds its own."""
    held: tuple[str, ...] = Field(default=(), max_length=100)
    """The derived fields that keep the values of earlier rules. `ask --recommended` derives them
    again."""
    conceded: tuple[str, ...] = Field(default=(), max_length=100)
    """What the design gives up for its budget, such as `no-spare-nodes`. Each concession applies
    while its condition holds and no answer overrules it."""
    fitted_usd: int | None = Field(default=None, ge=0)
    """The budget that those concessions were chosen for."""
    needs_all_orders: bool = False
    """Whether a rare arrival order of the pods took a further node, which later edits then keep."""
    spot_share: float | None = Field(default=None, ge=0, le=1)
    """The share of Spot that you chose. Each node platform comes as near to it as it can."""
    set_aside: dict[str, SetAside] = Field(default_factory=dict, max_length=1_000)
    """For an answered field, the earlier answers that cannot hold beside it, such as the subnets
    of an AZ that is no longer used."""


SCHEMA_VERSION: Final = 1


class Assumptions(Section):
    """Overrides for the built-in assumptions of k8s-advisor, by parameter name."""

    availability: dict[str, float | tuple[float, float, float]] = Field(default_factory=dict)
    """Overrides for availability model parameters. Map each parameter name to one number, or to
    [optimistic, base, pessimistic]."""
    cost: dict[str, Amount] = Field(default_factory=dict)
    """Overrides for cost assumptions. Map each name, such as traffic.zone_aware_leak, to a
    number."""
    measured_period: str = Field(default="", max_length=100)
    """The days of the AWS bill from which `cost --bill --save` took the traffic and log volumes."""


class Design(Section):
    """A cluster design. Resources, cost, downtime, findings and exports are all computed from
    it.
    """

    schema_version: Literal[1] = SCHEMA_VERSION
    """Version of the design file format."""
    name: Slug
    """Name of the design."""
    title: str = Field(default="", max_length=200)
    """One-line summary of the design."""
    story: str = Field(default="", max_length=4000)
    """Background and rationale for the design."""
    sources: tuple[str, ...] = ()
    """References that the design is based on."""
    origin: Origin = default_section(Origin)
    """The file that the design was imported from."""
    notes: dict[str, str] = Field(default_factory=dict)
    """Your notes on individual decisions, keyed by field path."""
    goals: Goals = default_section(Goals)
    workload: Workload = default_section(Workload)
    account: Account = default_section(Account)
    placement: Placement = default_section(Placement)
    regions: Regions = default_section(Regions)
    provisioner: Provisioner = default_section(Provisioner)
    kubernetes: Kubernetes = default_section(Kubernetes)
    control_plane: ControlPlane = default_section(ControlPlane)
    etcd: Etcd = default_section(Etcd)
    network: Network = default_section(Network)
    load_balancing: LoadBalancing = default_section(LoadBalancing)
    nodes: Nodes = default_section(Nodes)
    autoscaling: Autoscaling = default_section(Autoscaling)
    storage: Storage = default_section(Storage)
    identity: Identity = default_section(Identity)
    security: Security = default_section(Security)
    observability: Observability = default_section(Observability)
    addons: Addons = default_section(Addons)
    upgrades: Upgrades = default_section(Upgrades)
    quotas: Quotas = default_section(Quotas)
    mesh: Mesh = default_section(Mesh)
    platform: Platform = default_section(Platform)
    assumptions: Assumptions = default_section(Assumptions)
    profile: RuleProfile = RuleProfile.ALL
    """Rule profile that selects which rules check the design."""
    waivers: tuple[Waiver, ...] = Field(default=(), max_length=200)
    """Findings that are temporarily accepted. If a rule has several waivers, the last one
    applies."""


def is_imported(design: Design) -> bool:
    """Return whether the design describes an existing cluster, saved or only just read."""
    origin = design.origin
    if origin.tool is not None or origin.running:
        return True
    # Only a saved file import names its tool. Loaded NodePools assume only their own fields.
    assumed = origin.assumed
    return bool(assumed) and any(not path.startswith("nodes.pools[") for path in assumed)


def cluster_exists(design: Design) -> bool:
    """Return whether the design describes a running cluster."""
    return design.origin.exists or is_imported(design)
