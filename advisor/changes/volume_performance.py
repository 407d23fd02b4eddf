"""The IOPS and throughput of an EBS volume, and what another volume has less of."""

from __future__ import annotations

from typing import Final

from advisor.model.sections.infrastructure import Volume
from advisor.model.vocabulary import VolumeType

# Amazon EBS User Guide, General Purpose SSD and Provisioned IOPS SSD volumes.
GP3_BASELINE_IOPS: Final = 3_000
GP3_BASELINE_MIBPS: Final = 125
_GP2_MAX_IOPS: Final = 16_000
_GP2_IOPS_PER_GIB: Final = 3
_GP2_FULL_THROUGHPUT_GIB: Final = 170
_GP2_MAX_MIBPS: Final = 250
_PROVISIONED_MAX_MIBPS: Final = 500
_IOPS_PER_MIBPS: Final = 4
"""Each I/O of a Provisioned IOPS volume moves up to 256 KiB."""
_PROVISIONED: Final = (VolumeType.IO1, VolumeType.IO2)


def count_iops(volume: Volume) -> int:
    """Return the sustained IOPS; 0 if they are unknown."""
    if volume.type == VolumeType.GP2:
        return min(_GP2_MAX_IOPS, volume.size_gib * _GP2_IOPS_PER_GIB)
    return volume.iops or (GP3_BASELINE_IOPS if volume.type == VolumeType.GP3 else 0)


def compute_throughput_mibps(volume: Volume) -> int:
    """Return the highest throughput; 0 if it is unknown.

    A small gp2 volume reaches 128 MiB/s, which counts as the baseline of gp3.
    """
    if volume.type == VolumeType.GP2:
        is_large = volume.size_gib > _GP2_FULL_THROUGHPUT_GIB
        return _GP2_MAX_MIBPS if is_large else GP3_BASELINE_MIBPS
    if volume.type in _PROVISIONED:
        return min(_PROVISIONED_MAX_MIBPS, (volume.iops or 0) // _IOPS_PER_MIBPS)
    return volume.throughput_mibps or (GP3_BASELINE_MIBPS if volume.type == VolumeType.GP3 else 0)


def list_volume_losses(old: Volume, new: Volume) -> list[str]:
    """Describe what ``new`` has less of than ``old``."""
    amounts = (
        ("GiB", old.size_gib, new.size_gib),
        ("IOPS", count_iops(old), count_iops(new)),
        ("MiB/s", compute_throughput_mibps(old), compute_throughput_mibps(new)),
    )
    losses = [
        f"{after:,} {unit} instead of {before:,}"
        for unit, before, after in amounts
        if 0 < after < before
    ]
    if old.type in _PROVISIONED and new.type not in _PROVISIONED:
        losses.append(f"less consistent latency than {old.type}")
    if old.type == VolumeType.IO2 and new.type != VolumeType.IO2:
        losses.append("99.8% durability instead of 99.999%")
    return losses
