"""Fit the root volume settings of a node group to the EBS limits."""

from __future__ import annotations

from typing import Final

from advisor.formats.exporting.draft import ExportDraft
from advisor.model.sections.infrastructure import Volume
from advisor.model.vocabulary import VolumeType

_BOOTABLE: Final = (
    VolumeType.GP3, VolumeType.GP2, VolumeType.IO1, VolumeType.IO2, VolumeType.STANDARD,
)  # fmt: skip


def choose_bootable_volume_type(volume_type: VolumeType) -> VolumeType:
    """Return ``volume_type`` if it is bootable, otherwise gp3."""
    return volume_type if volume_type in _BOOTABLE else VolumeType.GP3


def cap_iops(volume: Volume, draft: ExportDraft) -> int | None:
    """Return the IOPS capped at the EBS limit, or None to use the volume's baseline."""
    limit = draft.catalog.limit
    match volume.type:
        case _ if volume.iops is None:
            return None
        case VolumeType.GP3 if volume.iops >= limit("gp3.base_iops").integer:
            return min(volume.iops, limit("gp3.max_iops").integer)
        case VolumeType.IO1 | VolumeType.IO2:
            return min(volume.iops, limit(f"{volume.type}.max_iops").integer)
        case _:
            return None


def cap_throughput(volume: Volume, draft: ExportDraft) -> int | None:
    """Return the gp3 throughput in MiB/s capped at the EBS limit, or None to use the baseline."""
    wanted = volume.throughput_mibps
    if wanted is None or volume.type != VolumeType.GP3:
        return None
    if wanted < draft.catalog.limit("gp3.base_throughput_mibps").integer:
        return None
    return min(wanted, draft.catalog.limit("gp3.max_throughput_mibps").integer)
