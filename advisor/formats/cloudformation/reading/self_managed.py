"""Import a self-managed cluster from a template that k8s-advisor exported."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from shlex import split
from typing import Final

from advisor.addons.cluster import CILIUM_HOPS_TO_IMDS, ESP_PROTOCOL, HUBBLE_PORT, WIREGUARD_PORTS
from advisor.errors import DocumentError
from advisor.formats.aws.declarations.node_groups import has_autoscaler_tag
from advisor.formats.aws.declarations.recorder import DeclarationRecorder
from advisor.formats.aws.declarations.routes import declare_routes
from advisor.formats.aws.reading.context import ResourceImport, list_subnet_keys, logical_id_to_slug
from advisor.formats.aws.reading.controllers import (
    CLUSTER_AUTOSCALER,
    LOAD_BALANCER_CONTROLLER,
    DetectedController,
    detect_controllers,
    find_karpenter_discovery_tag,
)
from advisor.formats.aws.reading.launch_settings import (
    find_launch_settings,
    read_launch_settings,
    set_field_or_default,
)
from advisor.formats.aws.reading.network import read_network, read_ssh_cidrs
from advisor.formats.aws.reading.node_groups import read_self_managed_group
from advisor.formats.aws.reading.nodes import record_node_group
from advisor.formats.aws.reading.routes import SubnetRoutes
from advisor.formats.aws.reading.subnets import SubnetUse, read_network_layout, record_subnets
from advisor.formats.aws.resource_types import AUTO_SCALING_GROUP
from advisor.formats.aws.resources import AwsResource, find_tag_value
from advisor.formats.cloudformation.tags import ALARM_TOPIC, MEMBER_TAG, METRIC_NAMESPACE
from advisor.formats.import_result import LocatedDocumentError, Place, ValueOrigin
from advisor.formats.importing.node_group_merging import merge_node_groups
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.formats.kubeadm import settings
from advisor.formats.kubeadm.registration import read_node_group_fields
from advisor.formats.kubeadm.settings import get_component_flag, get_flag_text
from advisor.formats.reader_context import DocumentView, SourcedValue, parse_cidr
from advisor.formats.yaml.documents import Tree, parse_documents
from advisor.model.vocabulary import (
    ApiDns,
    ApiLoadBalancer,
    Cni,
    Encryption,
    EtcdTopology,
    LoadBalancerController,
    Logging,
    NodeAutoscaler,
    NodeSubnets,
    PoolKind,
    Scheme,
    SubnetRole,
    Tool,
    VolumeType,
)
from advisor.plan.layout import assign_zones_round_robin, deduplicate

_SETTING: Final = re.compile(r"^([A-Z_]+)=(.*)$", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class ParsedBootstrapData:
    """The user data variables and configuration files of one launch template."""

    template: AwsResource
    settings: dict[str, str]
    files: dict[str, tuple[Tree, ...]]

    @property
    def place(self) -> Place:
        return (*self.template.place, "Metadata", "Files")

    def document(self, kind: str) -> DocumentView:
        """Return the first document of ``kind`` in any file, located at that file."""
        for name, documents in self.files.items():
            for each in documents:
                if each.get("kind") == kind:
                    return DocumentView(each, (*self.place, name), set())
        return DocumentView(None, self.template.place, set())

    @property
    def user_data_place(self) -> Place:
        """The location of the user data."""
        return (*self.template.place, "Properties", "LaunchTemplateData", "UserData")


def parse_bootstrap_data(template: AwsResource) -> ParsedBootstrapData:
    """Parse the user data variables and configuration files of a launch template."""
    text = template.get("LaunchTemplateData", "UserData").placeholder_text()
    settings: dict[str, str] = {}
    for name, value in _SETTING.findall(text):
        try:
            settings.setdefault(name, " ".join(split(value)))
        except ValueError:
            continue  # script code, not a variable
    metadata = template.tree.get("Metadata")
    files = metadata.get("Files") if isinstance(metadata, dict) else None
    found = dict(_parse_yaml_files(files)) if isinstance(files, dict) else {}
    return ParsedBootstrapData(template, settings, found)


def _parse_yaml_files(files: Tree) -> Iterator[tuple[str, tuple[Tree, ...]]]:
    for name, content in files.items():
        if not isinstance(content, str) or not name.endswith((".yaml", ".template")):
            continue
        try:
            yield name, parse_documents(content, name=name).documents
        except DocumentError:
            continue


_STACKED: Final = "STACKED"
_ROOT_VOLUME_FIELDS: Final = ("type", "size_gib", "iops", "throughput_mibps", "encrypted")


def read_control_plane_and_etcd(context: ResourceImport) -> ParsedBootstrapData:
    """Read the control plane and etcd, and return the control plane's bootstrap settings.

    Raises:
        LocatedDocumentError: there is no control plane node.
    """
    planes: list[AwsResource] = []
    stores: list[AwsResource] = []
    starts: dict[str, ParsedBootstrapData] = {}
    for group in context.resources.find_by_type(AUTO_SCALING_GROUP):
        if group.tag(MEMBER_TAG) is None:
            continue
        template = find_launch_settings(context, group).template
        if template is None:
            continue
        start = starts.setdefault(template.name, parse_bootstrap_data(template))
        (planes if _STACKED in start.settings else stores).append(group)
    if not planes:
        raise LocatedDocumentError(
            context.cluster.place,
            "no control plane nodes found: no launch template has control plane user data",
            "Import the unmodified template that k8s-advisor exported.",
        )
    plane = next(start for start in starts.values() if _STACKED in start.settings)
    _read_control_plane(context, planes)
    _read_etcd(context, planes, stores, plane)
    for each in (*planes, *stores):
        context.resources.mark_resource_read(each)
    for each in context.resources.find_by_type("AWS::EC2::NetworkInterface", "AWS::EC2::Volume"):
        context.resources.mark_resource_read(each)
    return plane


def _list_member_azs(context: ResourceImport, groups: Sequence[AwsResource]) -> list[str]:
    found = []
    for group in groups:
        places = context.layout.find_subnets(list_subnet_keys(group.get("VPCZoneIdentifier")))
        found += [each.zone for each in places[:1]]
    return found


def _record_member_azs(
    context: ResourceImport,
    path: str,
    zones: list[str],
    otherwise: Sequence[str],
    group: AwsResource,
) -> None:
    """Record the members' AZs, unless they match a round-robin over ``otherwise``."""
    if not zones or not otherwise or zones == list(assign_zones_round_robin(len(zones), otherwise)):
        return
    short = deduplicate(zones)
    stated = list(short) if zones == list(assign_zones_round_robin(len(zones), short)) else zones
    reason = "from the AZs of the members' subnets"
    context.record.infer(path, stated, group.get("VPCZoneIdentifier").stated, reason)


def _read_member_instance_settings(
    context: ResourceImport, group: AwsResource
) -> ImportedNodeGroup:
    """Read a member's instance settings into a temporary node group."""
    pool = ImportedNodeGroup(
        "member", PoolKind.SELF_MANAGED, group.place, [], (1, 1, 1), spot=False
    )
    read_launch_settings(context, pool, group, find_launch_settings(context, group))
    return pool


def _read_control_plane(context: ResourceImport, planes: Sequence[AwsResource]) -> None:
    reason = "one Auto Scaling group per control plane node"
    context.record.infer("control_plane.count", len(planes), planes[0].place, reason)
    zones = _list_member_azs(context, planes)
    _record_member_azs(context, "control_plane.zones", zones, context.layout.zones, planes[0])
    pool = _read_member_instance_settings(context, planes[0])
    context.record.put(
        "control_plane.instance_type", _take_first_value(pool.fields["instance_types"])
    )
    for name in _ROOT_VOLUME_FIELDS:
        if f"root.{name}" in pool.fields:
            context.record.put(f"control_plane.root.{name}", pool.fields[f"root.{name}"])
    market = find_launch_settings(context, planes[0]).data.get(
        "InstanceMarketOptions", "MarketType"
    )
    if market.nonempty_text() == "spot":
        context.read("control_plane.spot", True, market)


def _take_first_value(found: SourcedValue) -> SourcedValue:
    return SourcedValue(found.value[0], found.how, found.place, found.reason)


def _read_etcd(
    context: ResourceImport,
    planes: Sequence[AwsResource],
    stores: Sequence[AwsResource],
    plane: ParsedBootstrapData,
) -> None:
    topology = EtcdTopology.DEDICATED if stores else EtcdTopology.STACKED
    place = (stores or planes)[0].place
    reason = (
        "etcd runs on dedicated instances" if stores else "etcd runs on the control plane nodes"
    )
    context.record.infer("etcd.topology", topology.value, place, reason)
    members = stores or planes
    reason = "one Auto Scaling group per etcd member"
    context.record.infer("etcd.members", len(members), place, reason)
    if stores:
        _record_member_azs(
            context,
            "etcd.zones",
            _list_member_azs(context, stores),
            _get_control_plane_azs(context),
            stores[0],
        )
        pool = _read_member_instance_settings(context, stores[0])
        context.record.put("etcd.instance_type", _take_first_value(pool.fields["instance_types"]))
    volumes = context.resources.find_by_type("AWS::EC2::Volume")
    if volumes:
        _read_etcd_volume(context, volumes[0])
    minutes = plane.settings.get("BACKUP_MINUTES", "")
    if not minutes and stores:
        template = find_launch_settings(context, stores[0]).template
        minutes = (
            parse_bootstrap_data(template).settings.get("BACKUP_MINUTES", "") if template else ""
        )
    if minutes.isdecimal():
        context.record.read("etcd.backup.interval_minutes", int(minutes), plane.user_data_place)


def _get_control_plane_azs(context: ResourceImport) -> Sequence[str]:
    stated = context.record.tree.get("control_plane", {}).get("zones")
    return tuple(stated) if stated else context.layout.zones


def _read_etcd_volume(context: ResourceImport, volume: AwsResource) -> None:
    pool = ImportedNodeGroup(
        "volume", PoolKind.SELF_MANAGED, volume.place, [], (1, 1, 1), spot=False
    )
    kind, size = volume.get("VolumeType"), volume.get("Size")
    default = VolumeType.GP2.value
    set_field_or_default(
        pool, "type", kind, kind.nonempty_text(), default, f"not set; defaults to {default}"
    )
    set_field_or_default(pool, "size_gib", size, size.integer(), 1, "no size is set")
    for path, name in (("iops", "Iops"), ("throughput_mibps", "Throughput")):
        part = volume.get(name)
        if part.integer() is not None:
            pool.fields[path] = SourcedValue(
                part.integer(), ValueOrigin.READ, part.place, part.note
            )
    encrypted = volume.get("Encrypted")
    set_field_or_default(
        pool,
        "encrypted",
        encrypted,
        encrypted.flag(),
        False,
        "not set; depends on the account's EBS encryption setting",
    )
    for name, found in pool.fields.items():
        context.record.put(f"etcd.volume.{name}", found)


_TEMPLATE: Final = "WorkersTemplate"
_HAS_PERMISSIONS_REASON: Final = (
    "the control plane IAM role has the permissions for this controller"
)


def read_workers(context: ResourceImport) -> list[ImportedNodeGroup]:
    """Record the detected controllers and return one node group per worker Auto Scaling group."""
    found = detect_controllers(context.resources)
    _infer_autoscaler(context, found)
    _infer_load_balancer_controller(context, found)
    _detect_efs_driver(context)
    groups = context.resources.find_by_type(AUTO_SCALING_GROUP)
    return [_read_worker_group(context, each) for each in groups if each.tag(MEMBER_TAG) is None]


def _read_worker_group(context: ResourceImport, group: AwsResource) -> ImportedNodeGroup:
    template = find_launch_settings(context, group).template
    stem = template.name if template is not None else group.name
    known = _TEMPLATE in stem
    plain = logical_id_to_slug(stem.partition(_TEMPLATE)[0] if known else stem) or "workers"
    extra = stem.partition(_TEMPLATE)[2]
    name = f"{plain}-{extra.lower()}" if extra else plain
    zones = [
        each.zone
        for each in context.layout.find_subnets(list_subnet_keys(group.get("VPCZoneIdentifier")))
    ]
    in_one = len(zones) == 1 and group.name != f"{stem.partition('Template')[0]}Group"
    pool = read_self_managed_group(
        context, group, f"{name}-{zones[0]}" if known and in_one else name
    )
    if template is not None:
        start = parse_bootstrap_data(template)
        registration = start.document("JoinConfiguration").get("nodeRegistration")
        pool.fields |= read_node_group_fields(registration, start.document("KubeletConfiguration"))
        context.resources.mark_resource_read(template)
    return pool


def _infer_autoscaler(context: ResourceImport, found: dict[str, DetectedController]) -> None:
    path = "autoscaling.engine"
    if CLUSTER_AUTOSCALER in found:
        word = NodeAutoscaler.CLUSTER_AUTOSCALER.value
        found[CLUSTER_AUTOSCALER].record(context, path, word, _HAS_PERMISSIONS_REASON)
    elif (tag := find_karpenter_discovery_tag(context.resources)) is not None:
        reason = "subnets have the karpenter.sh/discovery tag"
        context.record.suspect(path, NodeAutoscaler.KARPENTER.value, tag, reason)
    else:
        reason = "no IAM permissions for an autoscaler are defined"
        context.record.default(path, NodeAutoscaler.NONE.value, reason)


def _infer_load_balancer_controller(
    context: ResourceImport, found: dict[str, DetectedController]
) -> None:
    path, program = "load_balancing.controller", found.get(LOAD_BALANCER_CONTROLLER)
    if program is not None:
        program.record(context, path, LoadBalancerController.AWS_LBC.value, _HAS_PERMISSIONS_REASON)
    else:
        reason = (
            "no IAM role for the AWS Load Balancer Controller is defined, so the cloud "
            "controller manager is used"
        )
        context.record.default(path, LoadBalancerController.IN_TREE.value, reason)


def _detect_efs_driver(context: ResourceImport) -> None:
    """Detect the EFS CSI driver from its AWS managed policy."""
    for role in context.resources.find_by_type("AWS::IAM::Role"):
        for each in role.get("ManagedPolicyArns").items():
            if each.placeholder_text().endswith("AmazonEFSCSIDriverPolicy"):
                context.record.infer("storage.efs", True, each.place, _HAS_PERMISSIONS_REASON)


_BALANCER: Final = "AWS::ElasticLoadBalancingV2::LoadBalancer"
_PARTS: Final = (
    "AWS::ElasticLoadBalancingV2::TargetGroup",
    "AWS::ElasticLoadBalancingV2::Listener",
)
_PORT: Final = 6443
_CROSS_ZONE_ATTRIBUTE: Final = "load_balancing.cross_zone.enabled"


def read_api_endpoint(context: ResourceImport, plane: ParsedBootstrapData) -> None:
    """Read the API load balancer, DNS record and allowed CIDRs."""
    balancers = context.resources.find_by_type(_BALANCER)
    path = "control_plane.api_load_balancer"
    public = False
    if balancers:
        context.record.read(path, ApiLoadBalancer.NLB.value, balancers[0].place)
        scheme = balancers[0].get("Scheme")
        public = scheme.nonempty_text() == "internet-facing"
        word = Scheme.PUBLIC if public else Scheme.INTERNAL
        context.read("control_plane.api_scheme", word.value, scheme)
        crossing = find_tag_value(balancers[0].get("LoadBalancerAttributes"), _CROSS_ZONE_ATTRIBUTE)
        if crossing is not None:
            context.read("control_plane.api_cross_zone", crossing.flag(), crossing)
    else:
        reason = "no load balancer is defined"
        context.record.infer(path, ApiLoadBalancer.NONE.value, plane.user_data_place, reason)
    _read_api_dns_record(context)
    _read_api_cidrs(context, public=public, balanced=bool(balancers))
    for each in context.resources.find_by_type(_BALANCER, *_PARTS):
        context.resources.mark_resource_read(each)


def _read_api_dns_record(context: ResourceImport) -> None:
    for each in context.resources.find_by_type("AWS::Route53::RecordSet"):
        zone = each.get("HostedZoneName")
        comment = each.get("Comment")
        if not zone.nonempty_text():
            continue
        word = ApiDns.PRIVATE if "private" in comment.placeholder_text() else ApiDns.PUBLIC
        context.record.infer(
            "control_plane.dns", word.value, each.place, "from the Route 53 record"
        )
        context.read("control_plane.dns_zone", (zone.nonempty_text() or "").rstrip("."), zone)
        context.resources.mark_resource_read(each)
        return
    reason = "no Route 53 record is defined for the API"
    context.record.default("control_plane.dns", ApiDns.NONE.value, reason)


def _read_api_cidrs(context: ResourceImport, *, public: bool, balanced: bool) -> None:
    """Read the CIDRs that are allowed to reach the API."""
    ranges, place = [], None
    for rule in context.resources.find_by_type("AWS::EC2::SecurityGroupIngress"):
        cidr = parse_cidr(rule.get("CidrIp")) or parse_cidr(rule.get("CidrIpv6"))
        if cidr and rule.get("FromPort").integer() == _PORT:
            ranges.append(cidr)
            place = place or rule.place
    tree = context.record.tree.get("network", {})
    inside = [tree.get("vpc_cidr"), *tree.get("additional_vpc_cidrs", [])]
    exposed = not balanced and tree.get("node_subnets") == NodeSubnets.PUBLIC.value
    outside = [each for each in ranges if each not in inside]
    path = "control_plane.endpoint"
    if public and not outside and place is not None:
        reason = "the load balancer is internet-facing, but allows no CIDR outside the VPC"
        context.record.infer(f"{path}.public", False, place, reason)
    elif public or exposed:
        context.record.infer(f"{path}.public", bool(ranges), place, "from the security group rules")
        if ranges and place is not None:
            found = ranges if public else outside
            context.record.read(f"{path}.public_cidrs", found, place)
    else:
        context.record.infer(f"{path}.public", False, place, "the API has no public address")
        if outside:
            reason = "CIDRs outside the VPC that are allowed to reach the API"
            context.record.infer("network.peer_cidrs", outside, place, reason)


def read_kubeadm_configuration(context: ResourceImport, plane: ParsedBootstrapData) -> None:
    """Read the cluster-wide kubeadm configuration."""
    cluster = plane.document("ClusterConfiguration")
    told = settings.KubeadmImportContext(context.catalog, context.record)
    version = settings.parse_kubernetes_version(
        cluster.get("kubernetesVersion")
    ) or plane.settings.get("KUBERNETES")
    if version:
        context.record.read("kubernetes.version", version, cluster.place)
    settings.read_cluster_cidrs(told, cluster.get("networking"), cluster.get("controllerManager"))
    skipped = plane.document("InitConfiguration").get("skipPhases")
    settings.read_kube_proxy_mode(told, cluster, plane.document("KubeProxyConfiguration"), skipped)
    _infer_cni(context, cluster, plane.template)
    settings.read_api_server(told, cluster.get("apiServer"))
    if local := cluster.get("etcd", "local"):
        settings.read_etcd_member(told, local)
    context.resources.mark_resource_read(plane.template)


def _infer_cni(context: ResourceImport, cluster: DocumentView, template: AwsResource) -> None:
    off = cluster.get("proxy", "disabled").flag() is True
    hops = template.get("LaunchTemplateData", "MetadataOptions", "HttpPutResponseHopLimit")
    has_cilium_hops = hops.integer() == CILIUM_HOPS_TO_IMDS
    if (
        get_flag_text(get_component_flag(cluster.get("controllerManager"), "allocate-node-cidrs"))
        == "false"
    ):
        network = Cni.CILIUM_ENI if off or has_cilium_hops else Cni.AMAZON_VPC
        reason = "pods get IP addresses from the VPC"
    elif off:
        network, reason = Cni.CILIUM, "kube-proxy is disabled, so the CNI must replace it"
    elif has_cilium_hops:
        network, reason = Cni.CILIUM, "the control plane has the IMDS hop limit that Cilium needs"
    else:
        network = Cni.BYO
        reason = (
            "the CNI is installed with Helm after deployment; the template does not identify it"
        )
    context.record.infer("network.cni", network.value, cluster.place, reason)
    if network is Cni.CILIUM:
        _infer_hubble(context)
        _infer_cilium_encryption(context)


def _infer_cilium_encryption(context: ResourceImport) -> None:
    """Record the encryption between pods that a rule between the nodes allows."""
    for rule in context.resources.find_by_type("AWS::EC2::SecurityGroupIngress"):
        if rule.get("FromPort").integer() == WIREGUARD_PORTS[Cni.CILIUM]:
            encryption = Encryption.WIREGUARD
        elif rule.get("IpProtocol").value == ESP_PROTOCOL:
            encryption = Encryption.IPSEC
        else:
            continue
        reason = "the nodes allow its traffic"
        context.record.infer("network.encryption", encryption.value, rule.place, reason)
        return


def _infer_hubble(context: ResourceImport) -> None:
    for rule in context.resources.find_by_type("AWS::EC2::SecurityGroupIngress"):
        if rule.get("FromPort").integer() == HUBBLE_PORT:
            context.record.infer("network.hubble", True, rule.place, "the nodes open Hubble's port")
            return


def read_backup_bucket_and_logs(context: ResourceImport, plane: ParsedBootstrapData) -> None:
    """Read the etcd backup bucket and the workload log group."""
    buckets = context.resources.find_by_type("AWS::S3::Bucket")
    path = "etcd.backup.enabled"
    if buckets:
        bucket = buckets[0]
        context.record.read(path, True, bucket.place)
        for rule in bucket.get("LifecycleConfiguration", "Rules").items():
            days = rule.get("ExpirationInDays")
            if days.integer() and not rule.get("Prefix").nonempty_text():
                context.read("etcd.backup.retention_days", days.integer(), days)
        versions = bucket.get("VersioningConfiguration", "Status")
        kept = versions.nonempty_text() == "Enabled"
        context.choose(
            "etcd.backup.bucket_versioned",
            versions,
            kept or None,
            False,
            "S3 versioning is disabled by default",
        )
        context.resources.mark_resource_read(bucket)
    else:
        place = plane.user_data_place
        context.record.infer(path, False, place, "no S3 bucket for backups is defined")
    groups = context.resources.find_by_type("AWS::Logs::LogGroup")
    logs = [each for each in groups if each.place not in context.resources.seen]  # skip flow logs
    if logs:
        reason = "a log group for workload logs is defined; the log agent is installed separately"
        context.record.infer(
            "observability.logging", Logging.CLOUDWATCH.value, logs[0].place, reason
        )
        days = logs[0].get("RetentionInDays")
        context.choose(
            "observability.log_retention_days",
            days,
            days.integer(),
            None,
            "no retention period is set, so the logs never expire",
        )
        context.resources.mark_resource_read(logs[0])
    else:
        context.record.default(
            "observability.logging", Logging.NONE.value, "no log group is defined"
        )


_CLUSTER_TAG: Final = "kubernetes.io/cluster/"
_RULES: Final = ("AWS::EC2::SecurityGroup", "AWS::EC2::SecurityGroupIngress")


def read_self_managed_cluster(context: ResourceImport) -> None:
    """Read all design fields of a self-managed cluster."""
    routes = SubnetRoutes(context.resources)
    groups = context.resources.find_by_type(AUTO_SCALING_GROUP)
    machines = [(each.get("VPCZoneIdentifier"), "") for each in groups]
    balancers = context.resources.find_by_type("AWS::ElasticLoadBalancingV2::LoadBalancer")
    read_network_layout(
        context, SubnetUse([each.get("Subnets") for each in balancers], machines), routes
    )
    _read_cluster_name(context)
    context.record.infer(
        "control_plane.managed",
        False,
        context.cluster.place,
        "the template defines control plane nodes",
    )
    tool = Tool.CLOUDFORMATION.value
    context.record.infer(
        "provisioner.tool", tool, context.cluster.place, "the input is a CloudFormation template"
    )
    read_network(context, routes)
    plane = read_control_plane_and_etcd(context)
    read_kubeadm_configuration(context, plane)
    _infer_node_subnet_type(context)
    taken: set[str] = set()
    context.record.infer(
        "nodes.pools", [], context.cluster.place, "from the node groups that are defined"
    )
    workers = read_workers(context)
    for pool in merge_node_groups(workers):
        record_node_group(context, pool, taken)
    read_backup_bucket_and_logs(context, plane)
    read_api_endpoint(context, plane)
    read_ssh_cidrs(context)
    for each in context.resources.find_by_type(*_RULES):
        context.resources.mark_resource_read(
            each
        )  # rules between nodes follow from the other fields
    for topic in context.resources.find_by_type("AWS::SNS::Topic"):
        if topic.name == ALARM_TOPIC:
            context.resources.mark_resource_read(topic)
    for alarm in context.resources.find_by_type("AWS::CloudWatch::Alarm"):
        if alarm.get("Namespace").nonempty_text() == METRIC_NAMESPACE:  # every export has these
            context.resources.mark_resource_read(alarm)
    record_subnets(context)
    _declare_connections(context, workers)


def _declare_connections(context: ResourceImport, workers: Sequence[ImportedNodeGroup]) -> None:
    """Record the routes of the nodes, and the tags by which Cluster Autoscaler finds them."""
    declared = DeclarationRecorder(context.record, context.cluster.place, is_eks=False)
    declare_routes(context, declared)
    groups = {group.place: group for group in context.resources.find_by_type(AUTO_SCALING_GROUP)}
    for pool in workers:
        is_tagged = has_autoscaler_tag(groups[pool.place].get("Tags"))
        fields = {"managed": False, "has_autoscaler_tag": is_tagged}
        declared.add("node_groups", pool.name, pool.place, fields)


def _read_cluster_name(context: ResourceImport) -> None:
    for each in context.cluster.get("Tags").items():
        key = each.get("Key").text() or ""
        if key.startswith(_CLUSTER_TAG):
            context.record.read("name", key.removeprefix(_CLUSTER_TAG), each.place)
            return
    context.record.infer(
        "name",
        "cluster",
        context.cluster.place,
        "no kubernetes.io/cluster/ tag gives the cluster name",
    )


def _infer_node_subnet_type(context: ResourceImport) -> None:
    used = context.cluster.get("VPCZoneIdentifier")
    roles = {each.role for each in context.layout.subnets}
    inside = roles - {SubnetRole.PUBLIC}
    word = NodeSubnets.PRIVATE if inside else NodeSubnets.PUBLIC
    context.record.infer("network.node_subnets", word.value, used.stated, "from the subnets")
