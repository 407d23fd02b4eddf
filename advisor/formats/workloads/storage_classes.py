"""Tells from the StorageClasses and PersistentVolumes of the input what backs a claim."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from advisor.formats.workloads.collector import Claim, ObjectCollector
from advisor.model.queries.node_disks import LOCAL_PROVISIONERS
from advisor.model.values.storage_classes import EBS_PROVISIONERS
from advisor.model.vocabulary import NodeVolume

_NO_PROVISIONER: Final = "kubernetes.io/no-provisioner"
_SHARED_STORAGE: Final = re.compile("efs|nfs|fsx|s3")
_EBS_CLASS: Final = re.compile(r"(?<![a-z])(ebs|gp[23]|io[12]|st1|sc1)(?![a-z0-9])")


class Backing(NamedTuple):
    """The storage behind a claim. The defaults describe an EBS volume."""

    is_zonal: bool = True
    takes_disk: bool = False
    """Whether it is a static local PersistentVolume, which is one whole disk."""
    other_provisioner: str = ""
    undefined_class: str = ""
    is_host_path: bool = False

    @property
    def node_volume(self) -> NodeVolume | None:
        """The kind of volume, if it is on the node."""
        if self.takes_disk or self.other_provisioner in LOCAL_PROVISIONERS:
            return NodeVolume.LOCAL
        return NodeVolume.HOST_PATH if self.is_host_path else None

    @property
    def counts_as_ebs(self) -> bool:
        """Whether it is priced as EBS, as are the volumes of unknown classes and provisioners."""
        return self.is_zonal and not self.node_volume


def find_backing(claim: Claim | None, found: ObjectCollector) -> Backing:
    """Return what backs a claim. One that is not in the input (None) counts as EBS."""
    if claim is None:
        return Backing()
    name = found.default_class if claim.storage_class is None else claim.storage_class
    if name is None:  # the design's default class
        return Backing(is_zonal=not claim.shared)
    provisioner, listed = found.provisioners.get(name), found.volume_sources.get(name)
    is_zonal = not claim.shared and not _SHARED_STORAGE.search(provisioner or name)
    if listed and provisioner in (None, _NO_PROVISIONER):  # static volumes can also be EBS or NFS
        if claim.volume_name and claim.volume_name in found.volume_kinds:
            listed = {found.volume_kinds[claim.volume_name]}
        takes_disk = is_zonal and NodeVolume.LOCAL in listed
        return Backing(is_zonal, takes_disk, is_host_path=listed == {NodeVolume.HOST_PATH})
    if provisioner == _NO_PROVISIONER:
        return Backing(is_zonal, takes_disk=is_zonal)
    if provisioner is None:
        return Backing(is_zonal, undefined_class="" if _EBS_CLASS.search(name) else name)
    other = "" if provisioner in EBS_PROVISIONERS else provisioner
    return Backing(is_zonal, other_provisioner=other)
