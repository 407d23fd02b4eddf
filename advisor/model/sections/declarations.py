"""What imported EKS configuration declares beyond the decisions of a design.

IAM roles, launch templates, access entries and Helm values are not design decisions, but their
mistakes break clusters. Every EKS format reports them in this one shape, so that a single rule
covers all formats. An optional field is ``None`` if the files do not determine it.
"""

# No `from __future__ import annotations`: pydantic would have to evaluate each annotation string.
from enum import StrEnum

from advisor.model.base import Section
from advisor.model.vocabulary import NatMode, SubnetEgress


class Installer(StrEnum):
    """What installs an add-on."""

    EKS = "eks"
    HELM = "helm"


class CreationOrder(StrEnum):
    """An explicit dependency between an add-on and the node groups."""

    BEFORE_NODES = "before-nodes"
    AFTER_NODES = "after-nodes"


class Credentials(StrEnum):
    """How a controller gets dedicated AWS credentials."""

    NONE = "none"
    IRSA = "irsa"
    POD_IDENTITY = "pod-identity"


class UserDataFormat(StrEnum):
    """The format of a launch template's user data."""

    NONE = "none"
    MIME = "mime"
    SCRIPT = "script"
    OTHER = "other"


class RolePurpose(StrEnum):
    """What assumes an IAM role."""

    CLUSTER = "cluster"
    NODE = "node"
    AUTO_MODE_NODE = "auto-mode-node"
    FARGATE = "fargate"
    POD_IDENTITY = "pod-identity"


class KeyUser(StrEnum):
    """What uses a KMS key on behalf of a resource."""

    AUTO_SCALING = "auto-scaling"
    LOGS = "cloudwatch-logs"
    CONTROLLER = "controller"


class DeclaredAddon(Section):
    """An EKS add-on or a Helm release."""

    name: str
    """Name of the EKS add-on or Helm chart."""
    installer: Installer = Installer.EKS
    """Whether the add-on is an EKS add-on or a Helm release."""
    version: str | None = None
    """Add-on or chart version, as written."""
    namespace: str | None = None
    """Namespace of the Helm release."""
    values: tuple[str, ...] | None = None
    """Dotted paths of all values that are set. Their contents are not stored."""
    image_tag: str | None = None
    """Version in the value image.tag. Not set if the chart's version is unknown, or if the values
    also change its readiness probe."""
    reserved_enis: int | None = None
    """Number in Karpenter's value reservedENIs."""
    non_string_values: tuple[str, ...] = ()
    """Dotted paths of the values that are booleans or numbers."""
    invalid_values: bool = False
    """Whether the configuration values are neither a JSON nor a YAML mapping."""
    is_pinned: bool = False
    """Whether the values were validated for a version that the files select."""
    is_offered: bool | None = None
    """Whether EKS offers its version for the cluster's Kubernetes version. Not set if unknown."""
    schema_version: str | None = None
    """Add-on version whose schema the values were validated against."""
    schema_problems: tuple[str, ...] | None = None
    """Keys and types that the schema rejects. Not set if the values or the schema are unknown."""
    api_server_port: int = 0
    """Port on which the API server calls an EKS add-on's pods; 0 if none is known."""
    order: CreationOrder | None = None
    """Whether all node groups wait for the add-on, or the add-on waits for a node group."""
    credentials: Credentials | None = None
    """How the add-on gets dedicated AWS credentials."""
    trusted_service_accounts: tuple[str, ...] | None = None
    """Names of the only service accounts that may assume the add-on's IRSA role."""
    role_trusts_account: bool | None = None
    """Whether the IRSA role of an EKS add-on accepts its namespace and service account."""
    role_trusts_cluster: bool | None = None
    """Whether that role accepts the cluster's OIDC provider and the audience of its tokens."""
    precedes_pod_identity: bool = False
    """Whether the Pod Identity association of its service account waits for the add-on."""


class UnusedVolume(Section):
    """A large volume on a device that the AMI does not use, while pod data has no volume."""

    device: str
    """Device name of the volume."""
    size_gib: int
    """Size of the volume."""
    pod_data_device: str
    """Device on which the AMI stores container images and pod data."""


class DeclaredNodeGroup(Section):
    """A node group and its launch template, before similar groups are merged."""

    name: str
    """Name of the node group."""
    managed: bool = True
    """Whether this is an EKS managed node group."""
    ami_type: str | None = None
    """EKS AMI type, such as AL2023_x86_64_STANDARD."""
    instance_types: tuple[str, ...] = ()
    """Instance types that the files set."""
    max_size: int | None = None
    """Maximum number of nodes."""
    kubernetes_version: str | None = None
    """Kubernetes version of the nodes, if it is set to another than that of the cluster."""
    ami_release_date: str | None = None
    """Date in the AMI release version that a managed node group is pinned to or runs."""
    has_launch_template: bool = False
    """Whether a managed node group is known to have its own launch template."""
    has_type_in_launch_template: bool = False
    """Whether that template sets the instance type."""
    custom_ami: bool | None = None
    """Whether the launch template sets an AMI."""
    amazon_linux_2023: bool = False
    """Whether the nodes are known to run Amazon Linux 2023."""
    user_data: UserDataFormat | None = None
    """Format of the launch template's user data."""
    calls_bootstrap_script: bool = False
    """Whether the user data runs /etc/eks/bootstrap.sh."""
    bootstrap_cluster_name: str | None = None
    """Cluster name that the user data passes to bootstrap.sh or nodeadm."""
    unused_volume: UnusedVolume | None = None
    """A volume that was probably meant for pod data."""
    beside_launch_template: tuple[str, ...] = ()
    """Settings of a managed node group that belong in its launch template."""
    reserved_in_launch_template: tuple[str, ...] = ()
    """Launch template settings that EKS controls for a managed node group."""
    unused_spot_options: bool = False
    """Whether the mixed instances policy has Spot options but launches only On-Demand Instances."""
    capacity_reservation: bool = False
    """Whether the nodes launch into a Capacity Reservation or a Capacity Block."""
    ssh_open: bool = False
    """Whether remote access is enabled without source security groups."""
    root_key_without_encryption: bool = False
    """Whether the root volume has a KMS key but does not enable encryption."""
    has_autoscaler_tag: bool | None = None
    """Whether a self-managed group has a tag by which Cluster Autoscaler discovers it."""
    cluster_security_groups: int | None = None
    """Number of attached security groups that have the kubernetes.io/cluster/NAME tag."""


class DeclaredRole(Section):
    """An IAM role that the cluster uses. Only its name is known if it is defined elsewhere."""

    name: str
    """Name of the role in the files."""
    purpose: RolePurpose
    """What assumes the role."""
    trusted_services: tuple[str, ...] | None = None
    """Service principals in the trust policy, without the domain, such as ec2 or pods.eks."""
    allows_tag_session: bool | None = None
    """Whether the trust policy allows sts:TagSession."""
    policies: tuple[str, ...] | None = None
    """Names of the attached AWS managed policies. Not set if any other policy could add
    permissions."""
    has_required_permissions: bool | None = None
    """For a role with other policies: whether a cluster role can manage nodes, or a node role can
    describe its instance and pull images from ECR."""
    has_auto_mode_policies: bool | None = None
    """For a cluster role with other policies: whether those of Auto Mode are attached."""
    permitted_addons: tuple[str, ...] = ()
    """For a node role with other policies: the add-ons whose permissions it is known to have."""
    assigns_ipv4: bool | None = None
    """For a node role with other policies: whether it can assign IPv4 addresses to pods."""
    assigns_ipv6: bool | None = None
    """For a node role with other policies: whether it can assign IPv6 addresses to pods."""


class DeclaredKeyUse(Section):
    """A resource that a customer managed KMS key encrypts."""

    name: str
    """Name of the resource in the files."""
    user: KeyUser
    """What needs access to the key."""
    is_allowed: bool | None = None
    """Whether the files give it that access."""


class DeclaredAccessPolicy(Section):
    """An access policy that is associated with an access entry."""

    arn: str | None = None
    """ARN of the access policy."""
    scope: str | None = None
    """Access scope type: cluster or namespace."""
    has_namespaces: bool | None = None
    """Whether the access scope lists namespaces."""


class DeclaredAccessEntry(Section):
    """An EKS access entry."""

    name: str
    """Name of the access entry in the files."""
    principal: str | None = None
    """ARN of the IAM principal, or the name of the resource that creates it."""
    type: str | None = None
    """Access entry type, such as STANDARD or EC2_LINUX."""
    groups: tuple[str, ...] | None = None
    """Kubernetes groups of the principal."""
    node_role: bool = False
    """Whether the principal is the role of a node group or of Karpenter's nodes."""
    has_username: bool = False
    """Whether the entry sets a Kubernetes username."""
    policies: tuple[DeclaredAccessPolicy, ...] | None = None
    """Associated access policies."""


class DeclaredPodIdentity(Section):
    """An EKS Pod Identity association."""

    name: str
    """Name of the service account."""
    namespace: str | None = None
    """Namespace of the service account."""
    meets_trust_conditions: bool | None = None
    """Whether the conditions in the role's trust policy admit the service account."""


class DeclaredFargateProfile(Section):
    """A Fargate profile."""

    name: str
    """Name of the Fargate profile."""
    reserved_name: bool = False
    """Whether the name that EKS receives starts with eks-."""
    namespaces: tuple[str, ...] | None = None
    """Namespace of each selector; empty text for a selector without one."""
    whole_namespaces: tuple[str, ...] = ()
    """Namespaces that are selected without a label condition."""
    public_subnets: bool = False
    """Whether any of the profile's subnets routes to an internet gateway."""


class PartitionMismatch(Section):
    """The partition of an ARN, and that of the cluster's Region."""

    written: str
    """Partition in the ARN, such as aws."""
    expected: str
    """Partition of the Region, such as aws-cn."""


class PortRange(Section):
    """A range of TCP ports."""

    first: int
    """Lowest port."""
    last: int
    """Highest port."""


class RejectedValue(Section):
    """A value that the EKS, EC2 or Auto Scaling API rejects."""

    name: str
    """Name of the setting."""
    problem: str
    """The setting, its value and what AWS expects."""


class RouteState(StrEnum):
    """Whether the default route of a subnet leads out of the VPC."""

    PLANNED = "planned"
    """The provisioning tool creates the routes."""
    ROUTED = "routed"
    UNASSOCIATED = "unassociated"
    NO_DEFAULT_ROUTE = "no-default-route"
    GATEWAY_NOT_PUBLIC = "gateway-not-public"


class DeclaredSubnet(Section):
    """A subnet that runs nodes or Fargate pods."""

    resource: str
    """ID or resource name of the subnet."""
    zone: str
    """Availability Zone that the subnet is in."""
    egress: SubnetEgress
    """Where the subnet's outbound traffic goes."""
    state: RouteState
    """Whether the default route works, or why not."""
    gateway: str | None = None
    """ID or resource name of the subnet's NAT gateway."""
    gateway_zone: str | None = None
    """Availability Zone of that NAT gateway."""


class EndpointSharing(StrEnum):
    """How much of a connection to the endpoints of a hub VPC the files show."""

    ROUTE = "route"
    """The nodes have a route to another network, whose owner can share its DNS with this VPC."""
    DNS = "dns"
    """A private hosted zone or a Resolver rule can also lead the service names there."""


class EndpointState(StrEnum):
    """Whether a VPC endpoint serves the nodes, or why not."""

    CONNECTED = "connected"
    UNKNOWN = "unknown"
    OTHER_VPC = "other-vpc"
    WRONG_TYPE = "wrong-type"
    NO_ROUTE_TABLE = "no-route-table"
    OTHER_ROUTE_TABLES = "other-route-tables"
    NO_SUBNET = "no-subnet"
    NO_PRIVATE_DNS = "no-private-dns"
    NO_VPC_DNS = "no-vpc-dns"
    HTTPS_BLOCKED = "https-blocked"


class DisconnectedEndpoint(Section):
    """A VPC endpoint that some or all nodes cannot use."""

    service: str
    """Short name of the AWS service, as in network.endpoints."""
    state: EndpointState
    """The connection that is missing."""
    subnets: tuple[str, ...] = ()
    """Node subnets that its route tables or security groups leave out."""


class Declarations(Section):
    """Resources and settings of imported EKS configuration that rules check as they are written."""

    imported: bool = False
    """Whether the design was read from EKS configuration files or from AWS. Neither shows all
    NodePools of Karpenter or Auto Mode."""
    complete: bool = False
    """Whether the files create the cluster and were read in full, so that rules can report a
    missing resource."""
    eks_resources_complete: bool = False
    """Whether all nodes, EKS add-ons and Pod Identity associations are known, even if Helm releases
    are not."""
    unread: tuple[str, ...] = ()
    """Paths of the declarations that the files can set, but whose values were not read."""
    cluster_name: str | None = None
    """Name of the cluster, as written."""
    cluster_tags: tuple[str, ...] = ()
    """Keys of the cluster's tags."""
    cluster_zones: int | None = None
    """Largest number of Availability Zones that the cluster's subnets can be in."""
    log_group_after_cluster: bool = False
    """Whether control plane logging is enabled, and its log group waits for the cluster."""
    worker_subnets: tuple[DeclaredSubnet, ...] = ()
    """Subnets that run nodes or Fargate pods, if all of their default routes are known."""
    nat_mode: NatMode | None = None
    """NAT mode that was read. The routes in worker_subnets apply until the design has another."""
    unread_routes: bool = False
    """Whether the default route of a subnet that runs pods is unknown."""
    unrouted_pod_subnets: tuple[str, ...] = ()
    """Pod subnets without a default route, if the VPC CNI does no SNAT on the nodes."""
    api_admits_only_nodes: bool = False
    """Whether the API endpoint is private, and no security group rule admits other clients."""
    unassociated_node_subnets: tuple[str, ...] = ()
    """Node subnets without a route table association, if the VPC has egress."""
    nodes_without_egress: bool = False
    """Whether the VPC is known to give the nodes no route to the internet."""
    disconnected_endpoints: tuple[DisconnectedEndpoint, ...] = ()
    """VPC endpoints that exist, but do not serve all nodes."""
    unverified_endpoints: tuple[str, ...] = ()
    """Services whose VPC endpoint has route tables, DNS or security groups that were not read."""
    endpoint_sharing: EndpointSharing | None = None
    """The sign that the nodes may use the interface endpoints of another VPC."""
    detached_internet_gateways: tuple[str, ...] | None = ()
    """Internet gateways that a route leads to, but that are attached to no VPC."""
    unrouted_nat_gateways: tuple[str, ...] | None = ()
    """NAT gateways that no route leads to."""
    node_ports: tuple[PortRange, ...] | None = None
    """The only ports on which the nodes' security groups can admit the control plane. Not set if
    they admit all ports, or if a group or rule is unknown."""
    policy_partition: PartitionMismatch | None = None
    """The first partition in an IAM policy that differs from that of the Region."""
    subnet_tags: tuple[str, ...] | None = None
    """Keys of the Kubernetes and Karpenter tags on any subnet. Not set for existing subnets."""
    karpenter_subnets_without_egress: bool = False
    """Whether a public subnet that assigns no public IP addresses has the Karpenter discovery
    tag."""
    subnet_discovery_values: tuple[str, ...] | None = None
    """Values of the Karpenter discovery tag on the subnets. Not set for existing subnets."""
    node_groups_without_role: tuple[str, ...] = ()
    """Self-managed node groups without an instance profile that has a role."""
    node_roles_without_access: tuple[str, ...] = ()
    """Roles of self-managed or Karpenter nodes without an access entry, in API mode."""
    roles_without_policies: tuple[str, ...] = ()
    """Roles of add-ons and controllers that have no policy."""
    addons_with_other_account: tuple[str, ...] = ()
    """EKS add-ons whose Pod Identity associations leave out their service account."""
    security_groups_without_api_access: tuple[str, ...] = ()
    """Security groups of nodes that the control plane's security groups do not admit."""
    security_groups_without_egress: tuple[str, ...] = ()
    """Security groups of nodes that have no egress rule."""
    queues_without_events: tuple[str, ...] = ()
    """SQS queues, if Karpenter needs one and EventBridge can send to none."""
    default_addons: bool | None = None
    """Whether the VPC CNI, CoreDNS and kube-proxy are installed even if they are not listed."""
    mentions_ebs_driver: bool = False
    """Whether any add-on, chart, policy or service account refers to the EBS CSI driver."""
    lists_all_principals: bool = False
    """Whether the access entries show everyone who has access, including the cluster's creator."""
    aws_auth_mappings: bool = False
    """Whether the files map IAM principals in the aws-auth ConfigMap."""
    auto_mode_enabled: tuple[str, ...] | None = None
    """Enabled Auto Mode capabilities: compute, block storage and load balancing."""
    auto_mode_node_pools: tuple[str, ...] | None = None
    """Built-in Auto Mode NodePools."""
    auto_mode_node_role: bool | None = None
    """Whether the built-in Auto Mode NodePools have a node IAM role."""
    addons: tuple[DeclaredAddon, ...] = ()
    """EKS add-ons and Helm releases."""
    software: tuple[str, ...] | None = None
    """Device plugins that the provisioning tool or Kubernetes objects install, and eni-configs if
    there are ENIConfigs. Not set if no node has a device and there are none."""
    tool_release_assumed: bool = False
    """Whether the files were checked against a default release of kops, which they do not name."""
    groups_without_autoscaling: tuple[str, ...] = ()
    """Node groups that opt out of the Cluster Autoscaler that kops installs."""
    node_groups: tuple[DeclaredNodeGroup, ...] = ()
    """Managed and self-managed node groups."""
    roles: tuple[DeclaredRole, ...] = ()
    """IAM roles of the cluster, its nodes and its pods."""
    key_uses: tuple[DeclaredKeyUse, ...] = ()
    """Resources that a customer managed KMS key encrypts."""
    lists_all_pod_identities: bool = True
    """Not read if a Pod Identity association has an unknown service account, or may not exist."""
    access_entries: tuple[DeclaredAccessEntry, ...] = ()
    """EKS access entries."""
    pod_identities: tuple[DeclaredPodIdentity, ...] = ()
    """EKS Pod Identity associations."""
    fargate_profiles: tuple[DeclaredFargateProfile, ...] = ()
    """Fargate profiles."""
    rejected_values: tuple[RejectedValue, ...] = ()
    """Values that AWS rejects."""
