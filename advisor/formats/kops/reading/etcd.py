"""Reads the etcd clusters of kops manifests."""

from __future__ import annotations

import re
from typing import Final

from advisor.formats.importing.node_groups import assume_account_encryption
from advisor.formats.kops.import_context import KopsImportContext, parse_duration_minutes
from advisor.formats.reader_context import DocumentView, slugify_name
from advisor.model.vocabulary import EtcdTopology

BYTES_PER_GIB = 1024**3


_VERSION: Final = re.compile(r"v?(\d+\.\d+(?:\.\d+)?)")
_QUOTA: Final = "ETCD_QUOTA_BACKEND_BYTES"
_VOLUME_KEYS: Final = ("volumeType", "volumeSize", "volumeIops", "volumeThroughput")
_MEMBER_KEYS: Final = ("name", "instanceGroup", "encryptedVolume", "kmsKeyId", *_VOLUME_KEYS)


def read_etcd(case: KopsImportContext) -> None:
    """Import the design's ``etcd`` section."""
    view = case.spec.get("etcdClusters")
    clusters = [each for each in view.items() if each.get("name").word()]
    reason = "kops runs etcd on the control plane nodes"
    case.record.infer("etcd.topology", EtcdTopology.STACKED.value, view.place, reason)
    if not clusters:
        return
    main = next((each for each in clusters if each.get("name").text() == "main"), clusters[0])
    _read_cluster_list(case, clusters, view)
    _read_members(case, main)
    _read_version(case, main)
    _read_backup_and_quota(case, main)
    for each in clusters:
        _report_nonuniform_settings(case, each, main)
    members = [member for each in clusters for member in each.get("etcdMembers").items()]
    if any(m.get(key).value != members[0].get(key).value for m in members for key in _VOLUME_KEYS):
        case.record.mark_nonuniform("etcd.volume")


def _read_cluster_list(
    case: KopsImportContext, clusters: list[DocumentView], view: DocumentView
) -> None:
    found = []
    for each in clusters:
        name = slugify_name(each.get("name").text() or "") or "etcd"
        store = each.get("backups", "backupStore").word()
        found.append({"name": name} | ({"backup_store": store} if store else {}))
    case.record.read("etcd.clusters", found, view.place)


def _read_members(case: KopsImportContext, main: DocumentView) -> None:
    members = [*main.get("etcdMembers").items()]
    if not members:
        return
    case.record.read("etcd.members", min(len(members), 9), main.get("etcdMembers").place)
    _read_volume(case, members[0])


def _read_volume(case: KopsImportContext, member: DocumentView) -> None:
    kind = member.get("volumeType")
    usual = case.fact("kops.default_etcd_volume_type")
    reason = f"kops defaults to {usual}"
    case.choose("etcd.volume.type", kind, kind.word(), usual, reason, kind)
    size = member.get("volumeSize")
    gib = case.fact("kops.default_etcd_volume_gib")
    case.choose(
        "etcd.volume.size_gib", size, size.whole() or None, gib, f"kops defaults to {gib} GiB", size
    )
    for key, path in (
        ("volumeIops", "etcd.volume.iops"),
        ("volumeThroughput", "etcd.volume.throughput_mibps"),
    ):
        stated_number = member.get(key)
        if stated_number.whole() is not None:
            case.record.read(path, stated_number.whole(), stated_number.place)
    encrypted = member.get("encryptedVolume")
    if encrypted.flag() is None:
        unset = assume_account_encryption(member.place)
        case.record.assume("etcd.volume.encrypted", unset.value, unset.reason, member.place)
    else:
        case.record.read("etcd.volume.encrypted", encrypted.flag(), encrypted.place)


def _read_version(case: KopsImportContext, main: DocumentView) -> None:
    view = main.get("version")
    stated = _VERSION.fullmatch(view.text() or "")
    if stated:
        case.record.read("etcd.version", stated[1], view.place)


def _read_backup_and_quota(case: KopsImportContext, main: DocumentView) -> None:
    manager = main.get("manager")
    interval = manager.get("backupInterval")
    stated = parse_duration_minutes(interval.text())
    usual = case.fact("kops.etcd_backup_interval_minutes")
    case.choose(
        "etcd.backup.interval_minutes",
        interval,
        max(1, round(stated)) if stated is not None else None,
        usual,
        f"etcd-manager takes a backup every {usual} minutes by default",
        manager or main,
    )
    retention = manager.get("backupRetentionDays")
    days = case.fact("kops.etcd_backup_retention_days")
    case.choose(
        "etcd.backup.retention_days",
        retention,
        retention.whole(),
        days,
        f"kops keeps backups for {days} days by default",
        manager or main,
    )
    for each in manager.get("env").items():
        value = each.get("value").text() or ""
        if each.get("name").text() == _QUOTA and value.isdecimal() and len(value) < 16:
            case.record.read("etcd.quota_gib", int(value) / BYTES_PER_GIB, each.place)
    provider = main.get("provider")
    if provider.text() == "Legacy":
        reason = "the Legacy provider does not take backups"
        case.record.infer("etcd.backup.enabled", False, provider.place, reason)


def _report_nonuniform_settings(
    case: KopsImportContext, cluster: DocumentView, main: DocumentView
) -> None:
    """Record settings that differ from the main cluster, which a design cannot represent."""
    standard = next(iter(main.get("etcdMembers").items()), main)
    for member in cluster.get("etcdMembers").items():
        for key in _MEMBER_KEYS[2:]:
            view = member.get(key)
            if view.value != standard.get(key).value and key != "kmsKeyId" and view:
                case.record.record_unsupported(
                    view.place, view.value, "a design uses the same settings for all etcd volumes"
                )
        key_id = member.get("kmsKeyId")
        if key_id:
            case.record.record_unsupported(
                key_id.place, key_id.value, "the design has no KMS key field for etcd volumes"
            )
        for key in _MEMBER_KEYS[:2]:
            member.get(key)
    for key in ("version", "provider"):
        view = cluster.get(key)
        if view and view.value != main.get(key).value:
            case.record.record_unsupported(
                view.place, view.value, "a design uses the same settings for all etcd clusters"
            )
    for key in ("backupInterval", "backupRetentionDays"):
        view = cluster.get("manager", key)
        if view and view.value != main.get("manager", key).value:
            case.record.record_unsupported(
                view.place, view.value, "a design uses the same settings for all etcd clusters"
            )
