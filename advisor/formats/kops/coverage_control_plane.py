"""How the kops export covers the design's control plane and etcd fields."""

from __future__ import annotations

from typing import Final

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    only_when,
    without_effect,
)
from advisor.formats.exporting.common_coverage import volume_throughput_verdict
from advisor.formats.exporting.draft import has_api_load_balancer
from advisor.formats.kops.capabilities import (
    ROOT_VOLUMES,
    WITH_IOPS,
    count_dedicated_api_servers,
    is_etcd_version_supported,
)
from advisor.formats.kops.draft import KopsExportContext
from advisor.model.sections.infrastructure import Etcd, Volume
from advisor.model.vocabulary import (
    ApiDns,
    ControlPlaneTier,
    EtcdTopology,
    PrivatePath,
    Purchase,
    SupportType,
    VolumeType,
)
from advisor.plan.provisioning import KOPS_ETCD_CLUSTERS

_GROUP: Final = "InstanceGroup[control-plane-*].spec"
_MEMBER: Final = "Cluster.spec.etcdClusters[].etcdMembers[]"
_MANAGER: Final = "Cluster.spec.etcdClusters[].manager"
_EKS_ONLY_VERDICT: Final = not_expressible(
    "this feature requires EKS; kops creates a self-managed control plane"
)
_SAVINGS_PLAN_VERDICT: Final = not_expressible(
    "purchase the Savings Plan in your AWS account; it does not affect the manifest"
)


def build_control_plane_coverage(draft: KopsExportContext) -> CoverageTable:
    """Build the coverage table for ``control_plane`` and ``etcd``."""
    return {
        **_build_control_plane_node_coverage(),
        **_build_api_endpoint_coverage(draft),
        **_build_etcd_coverage(draft),
        **_build_etcd_volume_coverage(),
        **_build_etcd_backup_coverage(),
    }


def assess_purchase_option(field: Field) -> Verdict:
    """Assess a purchase option. Commitments are bought per account, not in the manifest."""
    return INFORMS if field.value == Purchase.ON_DEMAND else _SAVINGS_PLAN_VERDICT


def build_root_volume_coverage(prefix: str, group: str) -> CoverageTable:
    """Build the coverage table for the root volume fields under ``prefix``."""
    return {
        f"{prefix}.type": only_when(
            lambda kind: kind in ROOT_VOLUMES,
            expressed(f"{group}.rootVolumeType"),
            not_expressible(
                "kops supports only the volume types standard, gp2, gp3, io1 and io2; the volume "
                "defaults to gp3"
            ),
        ),
        f"{prefix}.size_gib": expressed(f"{group}.rootVolumeSize"),
        f"{prefix}.iops": lambda field: _assess_volume_iops(field, f"{group}.rootVolumeIops"),
        f"{prefix}.throughput_mibps": lambda field: volume_throughput_verdict(
            field, f"{group}.rootVolumeThroughput"
        ),
        f"{prefix}.encrypted": expressed(f"{group}.rootVolumeEncryption"),
    }


def _assess_volume_iops(field: Field, target: str) -> Verdict:
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    if field.value is not None and volume.type in (VolumeType.GP3A, VolumeType.IO2A):
        return not_expressible(
            "the export omits this value, because it sets IOPS for gp3, io1 and io2 volumes only"
        )
    if field.value is None or volume.type not in WITH_IOPS:
        return INFORMS
    return expressed(target)


def _build_control_plane_node_coverage() -> CoverageTable:
    return {
        "control_plane.count": expressed(
            "InstanceGroup[control-plane-*]",
            "the export creates one instance group per control plane node",
        ),
        "control_plane.zones": expressed(f"{_GROUP}.subnets"),
        "control_plane.instance_type": expressed(f"{_GROUP}.machineType"),
        "control_plane.purchase": assess_purchase_option,
        "control_plane.spot": only_when(bool, expressed(f"{_GROUP}.mixedInstancesPolicy")),
        **build_root_volume_coverage("control_plane.root", _GROUP),
        "control_plane.max_surge": only_when(
            bool, not_expressible("kops does not support surge upgrades for control plane nodes")
        ),
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _EKS_ONLY_VERDICT
        ),
        "control_plane.subnet_zones": INFORMS,
        "control_plane.support_type": only_when(
            lambda kind: kind != SupportType.STANDARD, _EKS_ONLY_VERDICT
        ),
        "control_plane.zonal_shift": only_when(bool, _EKS_ONLY_VERDICT),
        "control_plane.deletion_protection": only_when(bool, _EKS_ONLY_VERDICT),
        "control_plane.logs": only_when(
            len,
            not_expressible(
                "managed control plane logging requires EKS; ship the logs from the control "
                "plane nodes instead"
            ),
        ),
    }


def _build_api_endpoint_coverage(draft: KopsExportContext) -> CoverageTable:
    design = draft.design
    balanced = has_api_load_balancer(design)
    access = expressed("Cluster.spec.kubernetesApiAccess")
    return {
        "control_plane.dedicated_apiservers": only_when(
            bool,
            expressed("InstanceGroup[apiserver-*]")
            if count_dedicated_api_servers(design)
            else not_expressible(
                "kops requires DNS for dedicated API server nodes; set control_plane.dns and "
                "control_plane.dns_zone"
            ),
        ),
        "control_plane.api_load_balancer": expressed(
            "Cluster.spec.api.loadBalancer.class" if balanced else "Cluster.spec.api.dns"
        ),
        "control_plane.api_scheme": expressed("Cluster.spec.api.loadBalancer.type")
        if balanced
        else INFORMS,
        "control_plane.api_internal_through_load_balancer": only_when(
            bool, expressed("Cluster.spec.api.loadBalancer.useForInternalApi")
        )
        if balanced
        else INFORMS,
        "control_plane.api_cross_zone": only_when(
            lambda wanted: wanted or design.control_plane.dns != ApiDns.NONE,
            expressed("Cluster.spec.api.loadBalancer.crossZoneLoadBalancing"),
            approximated(
                "Cluster.spec.api.loadBalancer.crossZoneLoadBalancing",
                "kops always enables cross-zone load balancing when the DNS type is None",
            ),
        )
        if balanced
        else INFORMS,
        "control_plane.dns": expressed("Cluster.spec.topology.dns.type"),
        "control_plane.dns_zone": only_when(
            lambda zone: zone and design.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE),
            expressed("Cluster.spec.dnsZone"),
        ),
        "control_plane.endpoint.public": access,
        "control_plane.endpoint.public_cidrs": access
        if design.control_plane.endpoint.public
        else INFORMS,
        "control_plane.private_path": only_when(
            lambda path: path not in (PrivatePath.NONE, PrivatePath.BASTION),
            not_expressible(
                "set up private access to the VPC separately; kops can create only a bastion"
            ),
        ),
    }


def _build_etcd_coverage(draft: KopsExportContext) -> CoverageTable:
    design = draft.design
    dedicated = design.etcd.topology == EtcdTopology.DEDICATED
    stacked = not_expressible(
        "kops supports only stacked etcd, so each control plane node runs one member; use "
        "CloudFormation for external etcd"
    )
    standard = Etcd.model_fields
    return {
        "etcd.topology": only_when(
            lambda topology: topology == EtcdTopology.STACKED, expressed(_MEMBER), stacked
        ),
        "etcd.members": only_when(
            lambda count: count == design.control_plane.count,
            expressed(_MEMBER),
            not_expressible(
                f"kops runs one etcd member per control plane node ({design.control_plane.count} "
                f"in total)"
            ),
        ),
        "etcd.zones": only_when(lambda zones: zones and dedicated, stacked),
        "etcd.instance_type": only_when(lambda _: dedicated, stacked),
        "etcd.version": only_when(
            lambda version: version is not None,
            expressed("Cluster.spec.etcdClusters[].version")
            if is_etcd_version_supported(design.etcd.version)
            else not_expressible(
                "kops requires a full etcd version, 3.5.0 or later; the kops default is used"
            ),
        ),
        "etcd.quota_gib": only_when(
            lambda quota: quota != standard["quota_gib"].default, expressed(f"{_MANAGER}.env")
        ),
        "etcd.election_timeout_ms": only_when(
            lambda timeout: timeout != standard["election_timeout_ms"].default,
            not_expressible("etcd-manager does not support a custom election timeout"),
        ),
        "etcd.clusters": expressed("Cluster.spec.etcdClusters"),
        "etcd.clusters[].name": only_when(
            lambda name: name in KOPS_ETCD_CLUSTERS,
            expressed("Cluster.spec.etcdClusters[].name"),
            not_expressible(
                f"this etcd cluster is not exported, because kops supports only these etcd "
                f"clusters: {', '.join(KOPS_ETCD_CLUSTERS)}"
            ),
        ),
        "etcd.clusters[].backup_store": only_when(
            bool, expressed("Cluster.spec.etcdClusters[].backups.backupStore")
        ),
    }


def _build_etcd_volume_coverage() -> CoverageTable:
    return {
        "etcd.volume.type": expressed(f"{_MEMBER}.volumeType"),
        "etcd.volume.size_gib": expressed(f"{_MEMBER}.volumeSize"),
        "etcd.volume.iops": lambda field: _assess_volume_iops(field, f"{_MEMBER}.volumeIops"),
        "etcd.volume.throughput_mibps": lambda field: volume_throughput_verdict(
            field, f"{_MEMBER}.volumeThroughput"
        ),
        "etcd.volume.encrypted": expressed(f"{_MEMBER}.encryptedVolume"),
    }


def _build_etcd_backup_coverage() -> CoverageTable:
    return {
        "etcd.backup.enabled": only_when(
            bool,
            expressed(_MANAGER),
            without_effect(_MANAGER, "etcd-manager always takes backups; they cannot be disabled"),
        ),
        "etcd.backup.interval_minutes": expressed(f"{_MANAGER}.backupInterval"),
        "etcd.backup.retention_days": expressed(f"{_MANAGER}.backupRetentionDays"),
        "etcd.backup.bucket_versioned": only_when(
            bool,
            approximated(
                "prepare.sh",
                "a command in the export enables versioning on the backup bucket, because kops "
                "does not manage the bucket",
            ),
        ),
    }
