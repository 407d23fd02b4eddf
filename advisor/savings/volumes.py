"""Proposes gp3 in place of gp2, io1 and io2 volumes, with the same IOPS and throughput."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.changes.guards.capacity import build_average_claim
from advisor.changes.volume_performance import (
    GP3_BASELINE_IOPS,
    GP3_BASELINE_MIBPS,
    compute_throughput_mibps,
    count_iops,
)
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import Certainty, is_assumed, knowledge
from advisor.model.sections.infrastructure import Volume
from advisor.model.vocabulary import NODE_POOL_KINDS, VolumeType
from advisor.savings.group_usage import GroupUsage
from advisor.savings.saving import Candidate, SavingKind, SettingChange

_GP3_MAX_IOPS: Final = 16_000
"""The limit that every provisioning tool accepts."""
_GP2_SUSTAINED_GIB: Final = 334
"""A smaller gp2 volume reaches 250 MiB/s only in bursts, which costs about what gp3 saves."""
_REPLACED_TYPES: Final = (VolumeType.GP2, VolumeType.IO1, VolumeType.IO2)


def propose_volume_types(design: Design, groups: Sequence[GroupUsage]) -> Iterator[Candidate]:
    """Yield a candidate for each set of volumes whose type the input sets."""
    places = [
        (group.pool.name, f"{group.pool.name}: root", group.path("root"), group.pool.root)
        for group in groups
        if group.pool.kind not in NODE_POOL_KINDS or not is_imported(design)
    ]
    if not design.control_plane.managed:
        root = design.control_plane.root
        places += [
            ("control-plane.root", "Control plane: root", "control_plane.root", root),
            ("etcd.data", "etcd", "etcd.volume", design.etcd.volume),
        ]
    for subject, label, path, volume in places:
        is_replaceable = volume.type in _REPLACED_TYPES and count_iops(volume) <= _GP3_MAX_IOPS
        if is_replaceable and _is_performance_known(design, path, volume):
            yield _replace_volume(subject, label, path, volume)
    yield from _replace_persistent_volumes(design)


def _is_performance_known(design: Design, path: str, volume: Volume) -> bool:
    """The IOPS to keep follow from the size of a gp2 volume, and are set for the other types."""
    is_gp2 = volume.type == VolumeType.GP2
    if volume.unknown_type or not (is_gp2 or volume.iops):
        return False
    fields = ("type", "size_gib" if is_gp2 else "iops")
    return all(knowledge(design, f"{path}.{f}").certainty is Certainty.KNOWN for f in fields)


def _replace_volume(subject: str, label: str, path: str, volume: Volume) -> Candidate:
    changes: dict[str, Any] = {f"{path}.type": VolumeType.GP3.value}
    iops = count_iops(volume)
    if iops > GP3_BASELINE_IOPS:
        changes[f"{path}.iops"] = iops
    elif volume.iops is not None:
        changes[f"{path}.iops"] = GP3_BASELINE_IOPS
    if mibps := _choose_throughput(volume):
        changes[f"{path}.throughput_mibps"] = mibps
    setting = "etcd-volume-type" if path == "etcd.volume" else "volume-type"
    return Candidate(
        f"{label} volumes {volume.type} -> gp3",
        changes,
        SavingKind.VOLUME_TYPE,
        subject,
        (SettingChange(setting, f"{label} volumes", volume.type.value, "gp3"),),
    )


def _replace_persistent_volumes(design: Design) -> Iterator[Candidate]:
    storage, workload = design.storage, design.workload
    fields = ("storage.volume_type", "workload.stateful_gib")
    if storage.volume_type not in _REPLACED_TYPES or not workload.stateful_gib:
        return
    if any(is_assumed(design.origin.assumed, field) for field in fields):
        return
    average = build_average_claim(design)
    if (iops := count_iops(average)) > _GP3_MAX_IOPS:
        return
    changes: dict[str, Any] = {"storage.volume_type": VolumeType.GP3.value}
    if iops > GP3_BASELINE_IOPS:
        changes["storage.iops_per_volume"] = iops
    elif storage.iops_per_volume is not None:
        changes["storage.iops_per_volume"] = None
    if mibps := _choose_throughput(average):
        changes["storage.throughput_mibps_per_volume"] = mibps
    yield Candidate(
        f"Persistent volumes {storage.volume_type} -> gp3",
        changes,
        SavingKind.VOLUME_TYPE,
        "persistent.volumes",
        (SettingChange("volume-type", "Persistent volumes", storage.volume_type.value, "gp3"),),
        no_diff_reason=(
            "A StorageClass cannot be edited and applies only to new volumes. Create one for gp3, "
            "and convert the existing volumes with aws ec2 modify-volume."
        ),
    )


def _choose_throughput(volume: Volume) -> int | None:
    """Return the MiB/s to provision, or None if the baseline of gp3 is to be used."""
    mibps = compute_throughput_mibps(volume)
    only_bursts = volume.type == VolumeType.GP2 and volume.size_gib < _GP2_SUSTAINED_GIB
    return mibps if mibps > GP3_BASELINE_MIBPS and not only_bursts else None
