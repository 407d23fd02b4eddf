"""Exports etcd clusters, including members, volumes and backups."""

from __future__ import annotations

from typing import Any

from advisor.formats.kops.capabilities import (
    WITH_IOPS,
    is_etcd_version_supported,
    list_control_plane_members,
)
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.formats.kops.reading.etcd import BYTES_PER_GIB
from advisor.model.design import is_imported
from advisor.model.sections.infrastructure import EtcdCluster
from advisor.model.vocabulary import VolumeType
from advisor.plan.provisioning import kops_etcd_clusters


def build_etcd_clusters(draft: KopsExportContext) -> list[dict[str, Any]]:
    """Build ``etcdClusters``, each with one member per control plane node."""
    found = kops_etcd_clusters(draft.design.etcd)
    return [_build_etcd_cluster(draft, each, i == 0) for i, each in enumerate(found)]


def _build_etcd_cluster(
    draft: KopsExportContext, cluster: EtcdCluster, first: bool
) -> dict[str, Any]:
    etcd = draft.design.etcd
    version: Any = None
    if is_etcd_version_supported(etcd.version):
        version = etcd.version
        if first:
            version = draft.with_comment(
                version, "etcd.version", "etcd version pinned by the design."
            )
    found = {
        "name": cluster.name,
        "version": version,
        "etcdMembers": _build_members(draft, first),
        "manager": _build_etcd_manager(draft, first),
        "backups": {"backupStore": cluster.backup_store} if cluster.backup_store else None,
    }
    return drop_none_values(found)


def _build_members(draft: KopsExportContext, first: bool) -> Any:
    found = [
        {"name": each.etcd_name, "instanceGroup": each.group, **_build_volume_fields(draft)}
        for each in list_control_plane_members(draft.design)
    ]
    if not first:
        return found
    reason = "One member per control plane node. kops supports only stacked etcd."
    return draft.with_comment(found, "etcd.members", reason)


def _build_volume_fields(draft: KopsExportContext) -> dict[str, Any]:
    volume = draft.design.etcd.volume
    # Either way, the account's default decides. A new member must not read as an opt-out.
    unencrypted = None if is_imported(draft.design) else False
    return drop_none_values(
        {
            "encryptedVolume": volume.encrypted or unencrypted,
            "volumeType": str(volume.type),
            "volumeSize": volume.size_gib,
            "volumeIops": volume.iops if volume.type in WITH_IOPS else None,
            "volumeThroughput": volume.throughput_mibps if volume.type == VolumeType.GP3 else None,
        }
    )


def _build_etcd_manager(draft: KopsExportContext, first: bool) -> dict[str, Any]:
    etcd = draft.design.etcd
    interval: Any = f"{etcd.backup.interval_minutes}m"
    retention: Any = etcd.backup.retention_days
    if first:
        interval = draft.with_comment(
            interval,
            "etcd.backup.interval_minutes",
            "A restore loses all writes since the last backup.",
        )
        retention = draft.with_comment(
            retention,
            "etcd.backup.retention_days",
            "etcd-manager deletes daily backups that are older than this.",
        )
    quota = etcd.quota_gib
    standard = type(etcd).model_fields["quota_gib"].default
    return drop_none_values(
        {
            "backupInterval": interval,
            "backupRetentionDays": retention,
            "env": [{"name": "ETCD_QUOTA_BACKEND_BYTES", "value": str(int(quota * BYTES_PER_GIB))}]
            if quota != standard
            else None,
        }
    )
