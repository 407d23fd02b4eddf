"""Exports instance settings: types, AMI, root volume, IMDS and container runtime."""

from __future__ import annotations

import re
from typing import Any, Final

from advisor.formats.exporting.comments import CommentedValue
from advisor.formats.kops.capabilities import ROOT_VOLUMES, WITH_IOPS, is_managed_by_karpenter
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import VolumeType
from advisor.versions import parse_version

_OLDEST_CONTAINERD: Final = (2, 1, 0)
"""The minimum of kops 1.37."""
_BROKEN_CONTAINERD: Final = ((2, 3, 0), (2, 3, 3))
"""These cannot find a sandbox image that is pinned by digest, as kops does (containerd#13529)."""
_SPOT_STRATEGY: Final = "price-capacity-optimized"


def build_root_volume(volume: Volume) -> dict[str, Any]:
    """Build an instance group's root volume fields."""
    kind = volume.type
    return drop_none_values(
        {
            "rootVolumeType": str(kind) if kind in ROOT_VOLUMES else None,
            "rootVolumeSize": volume.size_gib,
            "rootVolumeIops": volume.iops if kind in WITH_IOPS else None,
            "rootVolumeThroughput": volume.throughput_mibps if kind == VolumeType.GP3 else None,
            "rootVolumeEncryption": volume.encrypted,
        }
    )


def get_ami(draft: KopsExportContext, pool: NodePool) -> str | None:
    """Return the AMI, or None to use the Ubuntu AMI from the kops channel."""
    if pool.custom_image:
        return pool.custom_image
    fact = draft.catalog.limits.find(f"kops.image.{pool.image_family}.{pool.architecture}")
    return fact.text if fact else None


def build_machine_type_field(draft: KopsExportContext, pool: NodePool) -> Any:
    """Build ``machineType`` from the first instance type, with a comment about the AMI."""
    first = pool.instance_types[0]
    where = f"nodes.pools[{pool.name}].instance_types"
    if get_ami(draft, pool):
        return draft.with_comment(
            first, where, f"{pool.architecture} instance type, matching the AMI."
        )
    reason = (
        f"No AMI is set, so kops uses the {pool.architecture} Ubuntu AMI from its release channel."
    )
    return draft.with_comment(first, where, reason)


def build_mixed_instances_policy(draft: KopsExportContext, pool: NodePool, base: int) -> Any:
    """Build ``mixedInstancesPolicy``. kops uses Spot only if ``onDemandAboveBase`` is set."""
    if len(pool.instance_types) == 1 and not pool.spot_percent:
        return None
    if is_managed_by_karpenter(pool, draft.design):
        reason = "Karpenter chooses among these instance types."
    elif pool.spot_percent:
        reason = (
            f"{pool.spot_percent}% Spot above the On-Demand base. More instance types give access "
            f"to more Spot capacity pools."
        )
    else:
        reason = "Equivalent instance types. The group uses the first one with available capacity."
    spot = pool.spot_percent > 0
    found = {
        "instances": list(dict.fromkeys(pool.instance_types)),
        "onDemandBase": base,
        "onDemandAboveBase": 100 - pool.spot_percent,
        "spotAllocationStrategy": _SPOT_STRATEGY if spot else None,
    }
    return draft.with_comment(
        drop_none_values(found), f"nodes.pools[{pool.name}].spot_percent", reason
    )


def build_spot_only_policy(instance_type: str) -> dict[str, Any]:
    """Build a ``mixedInstancesPolicy`` that runs one instance type entirely on Spot."""
    return {
        "instances": [instance_type],
        "onDemandBase": 0,
        "onDemandAboveBase": 0,
        "spotAllocationStrategy": _SPOT_STRATEGY,
    }


def build_imds_settings(pool: NodePool) -> dict[str, Any]:
    """Build ``instanceMetadata``: the IMDS token requirement and hop limit."""
    return {"httpTokens": str(pool.imds.tokens), "httpPutResponseHopLimit": pool.imds.hops}


def build_cluster_containerd(draft: KopsExportContext) -> Any:
    """Build the cluster's ``containerd``, or return None to use the release that kops tests."""
    version = choose_containerd_version(draft)
    if version is None:
        return None
    runc = draft.catalog.limit("kops.default_runc", draft.kops).text
    return CommentedValue(
        {"version": version, "runc": {"version": runc}},
        "Pinned by the design. kops then needs a runc release whose checksum it knows.",
    )


def choose_containerd_version(draft: KopsExportContext) -> str | None:
    """Return the version that the node groups pin, if they agree and kops can run it.

    kops downloads the cluster's containerd for every node, whatever an instance group sets.
    """
    pins = {pool.runtime_version for pool in draft.design.nodes.pools} - {None}
    version = pins.pop() if len(pins) == 1 else None
    if version is None or not re.fullmatch(r"\d+\.\d+\.\d+", version):
        return None
    release = parse_version(version)
    is_broken = _BROKEN_CONTAINERD[0] <= release <= _BROKEN_CONTAINERD[1]
    return version if release >= _OLDEST_CONTAINERD and not is_broken else None
