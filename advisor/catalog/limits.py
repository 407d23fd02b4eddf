"""AWS and tool limits, instance type specifications, and modeling assumptions.

Limits are in ``data/limits.json``. Assumptions (traffic, logs, nodes) are in
``data/assumptions.json``. Both files have one value per line, with its source and kind.

Keys by prefix (``@`` marks keys that have one value per version):

- ``time.hours_per_month``
- ``aws.new_regions``, commercial regions without bundled prices
- ``aws.default_regions``, commercial regions that every account has
- ``coredns.*``: nodes_per_replica, vcpus_per_replica
- ``karpenter.*``: pods_per_gib, most_vcpus
- ``kubernetes.*``: kubelet_skew_minors, upgrade_step_minors, max_nodes, max_pods,
  max_pods_per_node, max_services, max_services_per_namespace, iptables_services_comfort,
  minors_per_year, support_months, in_tree_aws_gone_in, dockershim_removed_in,
  cgroup_v1_refused_from, containerd_1_last, ipvs_deprecated_from, recommended,
  latest_patch @Kubernetes minor
- ``kops.*``: default_release, test_region, kubernetes_min / kubernetes_max /
  kubernetes_warned_below @kops
  minor (better: `Limits.kops_window`), etcd_version @Kubernetes minor, etcd_clusters,
  default_root_gib.node / .control_plane / .bastion, default_root_type, default_etcd_volume_gib,
  default_etcd_volume_type, default_group_size, default_instance_type.control_plane,
  default_imds_hop_limit, default_vpc_cidr, default_pod_cidr, default_service_cidr (also .ipv6),
  node_local_dns (also .ipv6), default_non_masquerade_cidr, containerd_min, etcd_least_iops,
  etcd_io2.iops_per_gib, instance_lifetime_min_seconds, etcd_backup_interval_minutes,
  etcd_backup_retention_days; @kops minor: default_containerd, default_runc, runc_checksums,
  reviewed_patch, cilium, karpenter; image.al2023 / .debian .amd64 / .arm64
- ``eksctl.*``: default_kubernetes, default_root_gib, default_root_type, default_group_size,
  default_instance_type, default_imds_hop_limit, default_vpc_cidr, gp3_min_iops, gp3_max_iops,
  gp3_min_throughput_mibps, gp3_max_throughput_mibps, max_instance_types, al2_refused_from,
  rollback_timeout_min_minutes, rollback_timeout_max_minutes, io1_min_iops, io1_max_iops,
  io2_min_iops, io2_max_iops, karpenter_min, ipv6_vpc_cni_min, ipv6_kubernetes_min,
  vpc_min_prefix, vpc_max_prefix, max_subnets, max_group_tags, min_instance_lifetime_seconds;
  space-separated lists: regions, log_retention_days
- ``kubeadm.*``: default_cluster_name, default_service_cidr, default_node_mask, api_from.v1beta3 /
  .v1beta4, api_until.v1beta1 / .v1beta2 / .v1beta3, reviewed_patch @kubeadm minor
- ``kube_aws.*``: default_cluster_name, default_kubernetes, default_vpc_cidr, default_subnet_cidr,
  default_pod_cidr, default_service_cidr, default_open_cidr, default_count,
  default_instance_type.controller / .etcd / .worker, default_root_gib, default_root_type,
  default_etcd_volume_gib, default_etcd_volume_type, default_etcd, default_etcd_quota_bytes,
  default_cni, default_runtime, default_image_family, default_dns_replicas,
  default_dns_memory_mib, default_log_retention_days, default_tls_ca_days, default_tls_cert_days,
  spot_fleet_unit_root_gib; space-separated list: spot_fleet_instance_types
- ``eks.*``: default_kubernetes, min_zones, control_plane_subnet_free_ips,
  control_plane_subnet_advised_free_ips, upgrade_subnet_ips, service_cidr_min_prefix,
  service_cidr_max_prefix, pods_per_node_cap.small / .large / .large_from_vcpus,
  auto_mode_built_in_categories, auto_mode_built_in_min_generation, auto_mode_volume_gib,
  auto_mode_expiry_hours, auto_mode_grace_period_hours, auto_mode_max_lifetime_hours,
  auto_mode_max_pods, drain_timeout_minutes, zonal_shift_max_hours, standard_support_months,
  extended_support_months, rollback_days, etcd_quota_gib, provisioned_etcd_quota_gib,
  talk_to_aws_nodes, talk_to_aws_pods, plan_ahead_nodes, plan_ahead_pods, nodegroup_instance_type,
  nodegroup_min, nodegroup_desired, nodegroup_max, nodegroup_disk_gib, nodegroup_windows_disk_gib,
  al2023_snapshot_gib, al2023_default_from, ami_max_age_days, max_unavailable_max,
  nodegroup_name_max_length
- ``ec2.*``: cpu_credit_options, imds_hop_limit_max
- ``cluster_api.*``: kubernetes_min (its kubeadm bootstrap provider), kubernetes_tested_max,
  default_vpc_cidr, default_zones, usual_instance_type, image_disk_gib, image_disk_type
- ``auto_scaling.max_spot_pools``, ``min_instance_lifetime_seconds``,
  ``spot_allocation_strategies``, ``processes``; ``eks.access_entry_types``, ``capacity_types``
- ``auto_scaling.max_instance_types``; ``karpenter.minimum`` @Kubernetes minor;
  ``cluster_autoscaler.max_nodes``
- ``kube_reserved.*`` (EKS images): memory_base_mib, memory_per_pod_mib, eviction_memory_mib,
  cpu_first_core_millicores, cpu_second_core_millicores, cpu_third_and_fourth_core_millicores,
  cpu_further_core_millicores, ephemeral_storage_mib, eviction_storage_percent
- ``gp3.*``: base_iops, base_throughput_mibps, max_iops, max_throughput_mibps, max_size_gib,
  iops_per_gib, throughput_per_iops; ``gp2.*``: min_iops, iops_per_gib, max_iops; ``io1.*`` and
  ``io2.*``: iops_per_gib, max_iops; ``io2.tier1_iops``, ``io2.tier2_iops``
- ``etcd.*``: max_members, quota_default_gib, quota_max_gib, heartbeat_ms, election_ms,
  election_max_ms, election_per_rtt, wal_fsync_p99_ms, backend_commit_p99_ms, zombie_safe_version
- ``alb_lcu.*``: new_connections_per_second, active_connections, gb_per_hour,
  rule_evaluations_per_second; ``nlb_lcu.*``: tcp_new_connections_per_second,
  tcp_active_connections, tcp_gb_per_hour, tls_new_connections_per_second,
  tls_active_connections, tls_gb_per_hour, udp_new_flows_per_second, udp_active_flows,
  udp_gb_per_hour
- ``alb.*``, ``nlb.*``, ``clb.*``: min_zones, subnet_free_ips, max_targets, max_targets_per_zone,
  quota
- ``internet_egress.*``: free_gb, tier1_gb, tier2_gb, tier3_gb (widths of the price tiers);
  ``interface_endpoint.*``: tier1_gb, tier2_gb
- ``upgrade.*``, assumed: hours_per_step, hours_per_change, hours_new_cluster, hours_per_volume,
  two_clusters_days, kops_node_minutes, eks_control_plane_minutes, eks_node_minutes
- ``free_allowance.*``, per account per month: log_gb, kms_requests, prometheus_samples
- ``prometheus.*``: tier1_samples, scrape_seconds, cadvisor_scrape_seconds
- ``vpc.*``: min_prefix, max_prefix, cidr_blocks, reserved_ips_per_subnet, routes_per_table,
  dns_packets_per_second; ``ec2.new_account_on_demand_vcpus``; ``ec2.standard_quota_classes``,
  a space-separated list; ``ec2.newer_generation_price_ratio``
- ``windows.license_usd_per_vcpu_hour``, the same in every region; burstable types differ
- ``savings_plan.compute_to_reserved_ratio``, for estimates until AWS's rates are refreshed
- ``beside.*``, USD rates of charges that estimates exclude: prometheus_usd, xray_usd, vpn_usd,
  guardduty_usd, runtime_monitoring_usd, runtime_monitoring_tier2_usd, key_rotation_usd,
  surplus_credit_usd
- ``runtime_monitoring.tier1_vcpus``, above which GuardDuty charges its second rate
- ``elsewhere.*``, control plane prices of other clouds: gke_cluster_usd_per_hour,
  gke_extended_cluster_usd_per_hour, aks_standard_cluster_usd_per_hour,
  aks_premium_cluster_usd_per_hour
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from typing import Any, NamedTuple

from advisor.catalog.prices import Provenance, ProvenanceKind
from advisor.errors import NotFoundError, did_you_mean
from advisor.model.vocabulary import Architecture
from advisor.versions import minor_version


class UnknownLimit(NotFoundError):
    """The requested key is not in the limits table."""

    def __init__(self, key: str, known: frozenset[str]) -> None:
        super().__init__(
            f"Unknown limit {key!r}.",
            hint=did_you_mean(key, known, otherwise="The keys are listed in data/limits.json."),
        )


class Fact(NamedTuple):
    """One limit or default. ``version`` is empty unless the fact belongs to one version."""

    key: str
    version: str
    value: int | Decimal | str
    unit: str
    provenance: Provenance

    @property
    def integer(self) -> int:
        """The value as an integer. Raises TypeError if it is not an integer."""
        if not isinstance(self.value, int):
            raise TypeError(
                f"The data value {self.key} is {self.value!r}, but a whole number was expected"
            )
        return self.value

    @property
    def number(self) -> Decimal:
        """The value as a number. Raises TypeError when it is text."""
        if isinstance(self.value, str):
            raise TypeError(
                f"The data value {self.key} is {self.value!r}, but a number was expected"
            )
        return Decimal(self.value)

    @property
    def text(self) -> str:
        return str(self.value)


class KopsKubernetesVersionRange(NamedTuple):
    """The inclusive range of Kubernetes minor versions that a kops minor version supports.

    kops accepts versions below ``warned_below`` but reports them as deprecated.
    """

    kops: str
    minimum: str
    maximum: str
    warned_below: str
    provenance: Provenance


class EtcdSize(NamedTuple):
    """Recommended instance size and disk IOPS for one etcd member, from the etcd hardware guide.

    ``iops`` is concurrent IOPS, as EBS provisions them: 10 times etcd's sequential IOPS.
    ``max_nodes`` is the largest cluster for this size, or None for no upper limit.
    """

    max_nodes: int | None
    vcpus: int
    memory_gib: int
    iops: int
    provenance: Provenance


class Limits:
    """Limits and defaults, indexed by key and optional version."""

    def __init__(self, *documents: Mapping[str, Any]) -> None:
        self._facts: dict[tuple[str, str], Fact] = {}
        for document in documents:
            for row in document["rows"]:
                fact = Fact(
                    row["key"],
                    row.get("version", ""),
                    row["value"],
                    row["unit"],
                    parse_row_provenance(row, document),
                )
                self._facts[fact.key, fact.version] = fact

    def find(self, key: str, version: str = "") -> Fact | None:
        """Return a limit, or None. A patch version is looked up by its minor version."""
        return self._facts.get((key, minor_version(version) if version else ""))

    def get(self, key: str, version: str = "") -> Fact:
        """Return a limit. Raises UnknownLimit if it does not exist."""
        fact = self.find(key, version)
        if fact is None:
            raise UnknownLimit(f"{key}@{version}" if version else key, self.keys())
        return fact

    def keys(self) -> frozenset[str]:
        return frozenset(key for key, _ in self._facts)

    def with_values(self, values: Mapping[str, int | Decimal]) -> Limits:
        """Return a copy with the given unversioned values overridden."""
        other = Limits()
        other._facts = dict(self._facts)
        for key, value in values.items():
            other._facts[key, ""] = self.get(key)._replace(value=value)
        return other

    def with_fact(self, fact: Fact) -> Limits:
        """Return a copy with one limit added or replaced."""
        other = Limits()
        other._facts = self._facts | {(fact.key, fact.version): fact}
        return other

    def by_version(self, key: str) -> dict[str, Fact]:
        """Return a key's value for each version, in file order (oldest first)."""
        return {version: fact for (name, version), fact in self._facts.items() if name == key}

    def kops_window(self, kops_version: str) -> KopsKubernetesVersionRange | None:
        """Return the Kubernetes versions that a kops version supports, or None if unknown."""
        minimum = self.find("kops.kubernetes_min", kops_version)
        if minimum is None:
            return None
        return KopsKubernetesVersionRange(
            kops=minimum.version,
            minimum=minimum.text,
            maximum=self.get("kops.kubernetes_max", kops_version).text,
            warned_below=self.get("kops.kubernetes_warned_below", kops_version).text,
            provenance=minimum.provenance,
        )


def parse_etcd_sizes(document: Mapping[str, Any]) -> list[EtcdSize]:
    """Parse the rows of ``data/etcd_sizes.json``, smallest first."""
    return [
        EtcdSize(
            row["max_nodes"],
            row["vcpus"],
            row["memory_gib"],
            row["iops"],
            parse_row_provenance(row, document),
        )
        for row in document["rows"]
    ]


def parse_row_provenance(row: Mapping[str, Any], document: Mapping[str, Any]) -> Provenance:
    """Return the provenance of a row in a manually maintained data file."""
    source = document["sources"][row["source"]]
    return Provenance(source["text"], source["as_of"], ProvenanceKind(row["kind"]))


_ADDRESSES_PER_PREFIX = 2 ** (32 - 28)  # prefix delegation hands out /28 blocks
_HOST_NETWORK_PODS = 2  # the VPC CNI and kube-proxy use no ENI address


class InstanceType(NamedTuple):  # a dataclass would add 2 ms to startup
    """Specifications of an EC2 instance type.

    ``max_enis`` is the limit of the default network card, which the VPC CNI uses.
    ``trunking_branch_enis`` is 0 if security groups for pods are not supported. ``ebs_*`` values
    are None if AWS does not publish them. ``ebs_attachments`` includes the root volume and is
    shared with ENIs unless ``ebs_attachments_dedicated`` is set. ``pod_cap`` is the EKS recommended
    maximum: 110 pods below 30 vCPUs, otherwise 250.
    """

    name: str
    family: str
    vcpus: int
    memory_gib: Decimal
    arch: str
    hypervisor: str
    burstable: bool
    bare_metal: bool
    network_baseline_gbps: Decimal
    network_peak_gbps: Decimal
    max_enis: int
    ipv4_per_eni: int
    trunking_branch_enis: int
    ebs_baseline_mbps: Decimal | None
    ebs_max_mbps: Decimal | None
    ebs_baseline_iops: int | None
    ebs_max_iops: int | None
    ebs_attachments: int
    ebs_attachments_dedicated: bool
    instance_store_gb: int
    accelerator_kind: str
    accelerator_name: str
    accelerator_count: int
    accelerator_memory_gib: Decimal
    spot_supported: bool
    pod_cap: int
    efa_interfaces: int = 0
    neuron_cores: int = 0
    cpu_manufacturer: str = ""
    """``intel``, ``amd`` or ``aws``; empty if it is unknown."""
    gpu_memory_mib: int = 0
    """The memory of one GPU; 0 without GPUs or if it is unknown."""
    nvme_disks: int = 0
    """The number of NVMe instance store volumes; 0 without any or if it is unknown."""
    labeled_bandwidth_mbps: int | None = None
    """The network bandwidth in Karpenter's label; 0 if it sets none, and None if it is unknown."""

    @property
    def architecture(self) -> Architecture:
        """The CPU architecture as Kubernetes names it."""
        return Architecture.ARM64 if self.arch == "arm64" else Architecture.AMD64

    @property
    def nvme_gb(self) -> int:
        """The total size of the NVMe instance store. Most Xen types have other disks."""
        return self.instance_store_gb if self.nitro or self.nvme_disks else 0

    @property
    def nvidia_gpus(self) -> int:
        """The number of GPUs that pods can request as nvidia.com/gpu."""
        return self.accelerator_count if self.ami_accelerator == "gpu" else 0

    @property
    def nitro(self) -> bool:
        """On the Nitro system, virtualized or bare metal."""
        return self.hypervisor != "xen"

    @property
    def generation(self) -> int:
        """The number in the family's name: 5 for m5, 7 for c7i-flex."""
        found = re.search(r"\d+", self.family)
        return int(found[0]) if found else 0

    @property
    def gpu(self) -> bool:
        """Whether the type has GPUs. Other accelerators, such as Neuron, do not count."""
        return self.accelerator_kind == "gpu"

    @property
    def ami_accelerator(self) -> str:
        """``gpu`` or ``neuron`` if an EKS-optimized AMI has the driver for this type, else empty.

        The GPU AMIs contain NVIDIA drivers only.
        """
        supported = self.accelerator_kind == "neuron" or self.accelerator_name.startswith("NVIDIA")
        return self.accelerator_kind if supported else ""

    @property
    def trunking(self) -> bool:
        """Whether the type supports branch ENIs, which security groups for pods require."""
        return self.trunking_branch_enis > 0


class RecommendedMaxPods(NamedTuple):
    """The EKS recommended maximum pods per node, by vCPU count."""

    small: int
    large: int
    large_from_vcpus: int

    def for_vcpus(self, vcpus: int) -> int:
        return self.large if vcpus >= self.large_from_vcpus else self.small


def eni_max_pods(
    instance_type: InstanceType,
    *,
    prefix_delegation: bool,
    custom_networking: bool,
    windows: bool = False,
    trunk: bool = False,
    reserved: int = 0,
) -> int:
    """Return the maximum number of pods that the VPC CNI supports on an instance type.

    Each ENI reserves its primary IP, and custom networking excludes the primary ENI. Two pods use
    host networking. Prefix delegation provides 16 IPs per slot, so the recommended maximum is
    reached before IPs run out. Windows uses only one ENI and has no host network pods. Security
    groups for pods take one ENI as the ``trunk``, which gives no addresses to ordinary pods.
    ``reserved`` leaves out more ENIs, as Karpenter's setting ``reservedENIs`` does.

    Source: EKS user guide, "Choosing an instance type" and "Windows"; max-pods-calculator in
    amazon-eks-ami; Karpenter documentation, "Troubleshooting".
    """
    if windows:
        slots = instance_type.ipv4_per_eni - 1
        most = slots * _ADDRESSES_PER_PREFIX if prefix_delegation else slots
        return min(most, instance_type.pod_cap)
    enis = instance_type.max_enis - custom_networking - trunk - reserved
    slots = max(enis, 0) * (instance_type.ipv4_per_eni - 1)
    if not prefix_delegation:
        return slots + _HOST_NETWORK_PODS
    return min(slots * _ADDRESSES_PER_PREFIX + _HOST_NETWORK_PODS, instance_type.pod_cap)


def max_attachable_ebs_volumes(instance_type: InstanceType) -> int:
    """Return the number of EBS volumes that pods can attach when every ENI is in use.

    Nitro types up to generation 6, and some later ones, share attachment slots among volumes, ENIs
    and NVMe disks. The slot count already excludes one ENI and the disks, so the remaining ENIs and
    the root volume are subtracted. Types with dedicated slots and Xen types subtract only the root
    volume.

    Source: EC2 user guide, "EBS volume limits"; aws-ebs-csi-driver docs/faq.md.
    """
    if instance_type.ebs_attachments_dedicated or not instance_type.nitro:
        return max(instance_type.ebs_attachments - 1, 0)
    return max(instance_type.ebs_attachments - instance_type.max_enis, 0)


def parse_instance_type(
    name: str, cells: Mapping[str, str], pod_cap: RecommendedMaxPods
) -> InstanceType:
    """Parse a row of ``data/instance_types.json``, keyed by column name.

    Numbers are stored as strings. An empty string means no value.
    """
    vcpus = int(cells["vcpu"])
    return InstanceType(
        name=name,
        family=cells["family"],
        vcpus=vcpus,
        memory_gib=Decimal(cells["memory_gib"]),
        arch=cells["arch"],
        hypervisor=cells["hypervisor"],
        burstable=cells["burstable"] == "1",
        bare_metal=cells["bare_metal"] == "1",
        network_baseline_gbps=Decimal(cells["network_baseline_gbps"]),
        network_peak_gbps=Decimal(cells["network_peak_gbps"]),
        max_enis=int(cells["max_enis"]),
        ipv4_per_eni=int(cells["ipv4_per_eni"]),
        trunking_branch_enis=int(cells["trunking_branch_enis"] or 0),
        ebs_baseline_mbps=_decimal_or_none(cells["ebs_baseline_mbps"]),
        ebs_max_mbps=_decimal_or_none(cells["ebs_max_mbps"]),
        ebs_baseline_iops=_integer_or_none(cells["ebs_baseline_iops"]),
        ebs_max_iops=_integer_or_none(cells["ebs_max_iops"]),
        ebs_attachments=int(cells["ebs_attachments"]),
        ebs_attachments_dedicated=cells["ebs_attachment_limit"] == "dedicated",
        instance_store_gb=int(cells["instance_store_gb"] or 0),
        accelerator_kind=cells["accel_kind"],
        accelerator_name=cells["accel_name"],
        accelerator_count=int(cells["accel_count"] or 0),
        accelerator_memory_gib=Decimal(cells["accel_memory_gib"] or 0),
        spot_supported=cells["spot_supported"] == "1",
        pod_cap=pod_cap.for_vcpus(vcpus),
    )


def _decimal_or_none(text: str) -> Decimal | None:
    return Decimal(text) if text else None


def _integer_or_none(text: str) -> int | None:
    return int(text) if text else None
