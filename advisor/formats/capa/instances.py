"""Build instance settings: AMI, volumes, IMDS options and kubelet flags."""

from __future__ import annotations

from typing import Any, Final

from advisor.addons.cluster import count_pod_hops_to_imds
from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.aws.writing.nodes.pools import get_allowed_node_labels, get_valid_taints
from advisor.formats.capa.draft import (
    BASE_OS,
    CONTROL_PLANE_ROLE,
    NODE_ROLE,
    CapaDraft,
    NodeGroupExportKind,
    get_cpu_architecture,
    get_custom_ami_id,
    get_export_kind,
    is_eks,
)
from advisor.formats.exporting.draft import (
    drop_none_values,
    has_private_nodes,
    is_windows_pool,
    uses_ipv6,
)
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import Architecture, ImageFamily, VolumeType
from advisor.plan.nodes.volumes import CAPA_MIN_VOLUME_GIB

ETCD_DEVICE: Final = "/dev/sdb"
UBUNTU: Final = BASE_OS[ImageFamily.UBUNTU]
_LEAST_IOPS: Final = 100
"""The fallback for io1 and io2 volumes, which the webhook rejects without an IOPS value."""

_AMI_TYPES: Final = {
    ImageFamily.BOTTLEROCKET: {
        Architecture.AMD64: "BOTTLEROCKET_x86_64",
        Architecture.ARM64: "BOTTLEROCKET_ARM_64",
    },
}
_AL2023: Final = {
    Architecture.AMD64: "AL2023_x86_64_STANDARD",
    Architecture.ARM64: "AL2023_ARM_64_STANDARD",
}
_WINDOWS: Final = "WINDOWS_CORE_2022_x86_64"


def require_available_ami(pool: NodePool, draft: CapaDraft) -> None:
    """Raise ``ExportError`` if no AMI exists for the node group."""
    if not is_windows_pool(pool):
        return
    kind = get_export_kind(pool, draft.design)
    if kind in (NodeGroupExportKind.DEPLOYMENT, NodeGroupExportKind.POOL):
        raise ExportError(
            f"Cannot export Windows node group {pool.name!r}: CAPA provides only Linux AMIs.",
            hint="On EKS, set kind: managed-node-group. Otherwise, remove the node group.",
        )
    if (
        kind == NodeGroupExportKind.MANAGED
        and get_cpu_architecture(pool, draft.catalog) == Architecture.ARM64
    ):
        raise ExportError(
            f"Cannot export Windows node group {pool.name!r}: there are no Windows AMIs for arm64.",
            hint=f"Use x86 instance types in nodes.pools[{pool.name}].instance_types.",
        )


def build_volume_spec(wanted: Volume) -> dict[str, Any]:
    """Build a volume spec with the size, IOPS and throughput that its type accepts."""
    return drop_none_values(
        {
            "size": max(wanted.size_gib, CAPA_MIN_VOLUME_GIB),
            "type": str(wanted.type),
            "iops": get_volume_iops(wanted),
            "throughput": get_volume_throughput(wanted),
            "encrypted": wanted.encrypted,
        }
    )


def get_volume_iops(wanted: Volume) -> int | None:
    """Return the IOPS for volume types that accept them; io1 and io2 require a value."""
    match wanted.type:
        case VolumeType.GP3 | VolumeType.GP3A:
            return wanted.iops
        case VolumeType.IO1 | VolumeType.IO2 | VolumeType.IO2A:
            return wanted.iops or _LEAST_IOPS
        case _:
            return None


def get_volume_throughput(wanted: Volume) -> int | None:
    """Return the throughput in MiB/s, which only gp3 accepts."""
    return wanted.throughput_mibps if wanted.type == VolumeType.GP3 else None


def clamp_gp3_throughput(wanted: Volume, catalog: Catalog) -> int | None:
    """Return the throughput in MiB/s, clamped to the gp3 range as the pool webhook requires."""
    asked = get_volume_throughput(wanted)
    if asked is None:
        return None
    least = catalog.limit("gp3.base_throughput_mibps").integer
    return min(max(asked, least), catalog.limit("gp3.max_throughput_mibps").integer)


def build_imds_options(draft: CapaDraft, tokens: str, hops: int) -> dict[str, Any]:
    """Build the IMDS options. If they were omitted, CAPA would allow IMDSv1."""
    return drop_none_values(
        {
            "httpEndpoint": "enabled",
            "httpTokens": tokens,
            "httpPutResponseHopLimit": hops,
            "httpProtocolIpv6": "enabled"
            if uses_ipv6(draft.design) and not is_eks(draft.design)
            else None,
        }
    )


def build_ami_selection(draft: CapaDraft, pool: NodePool) -> dict[str, Any]:
    """Build the AMI selection: a custom, an EKS-optimized or a public CAPA AMI."""
    where = f"nodes.pools[{pool.name}]"
    if found := get_custom_ami_id(pool):
        return {"ami": {"id": draft.with_comment(found, f"{where}.custom_image", "Custom AMI.")}}
    if is_eks(draft.design):
        known = draft.catalog.instance_type(pool.instance_types[0])
        nvidia = known is not None and known.ami_accelerator == "gpu"
        kind = "AmazonLinux2023GPU" if nvidia else "AmazonLinux2023"
        reason = (
            "EKS-optimized AMI for this Kubernetes version. If omitted, CAPA uses Amazon Linux 2."
        )
        return {"ami": {"eksLookupType": draft.with_comment(kind, f"{where}.image_family", reason)}}
    reason = (
        "Public CAPA AMI for this Kubernetes version, intended for testing. Build a custom AMI "
        "for production."
    )
    return {"imageLookupBaseOS": draft.with_comment(UBUNTU, f"{where}.image_family", reason)}


def get_eks_ami_type(pool: NodePool, catalog: Catalog) -> str:
    """Return the EKS ``amiType`` of a managed node group without a launch template."""
    if is_windows_pool(pool):
        return _WINDOWS
    return _AMI_TYPES.get(pool.image_family, _AL2023)[get_cpu_architecture(pool, catalog)]


def build_worker_instance_spec(draft: CapaDraft, pool: NodePool, *, spot: bool) -> dict[str, Any]:
    """Build the AWSMachineTemplate spec of a worker node."""
    public = not has_private_nodes(draft.design) or pool.public_ip
    return drop_none_values(
        {
            "instanceType": draft.with_pool_comment(
                pool,
                "instance_types",
                pool.instance_types[0],
                f"Architecture: {pool.architecture}.",
            ),
            "iamInstanceProfile": NODE_ROLE,
            **build_ami_selection(draft, pool),
            "publicIP": True if public else None,
            "sshKeyName": draft.cluster if pool.ssh else "",
            "rootVolume": build_volume_spec(pool.root),
            "instanceMetadataOptions": build_imds_options(
                draft, str(pool.imds.tokens), pool.imds.hops
            ),
            "networkInterfaceType": draft.with_pool_comment(
                pool, "efa", "efa", "Elastic Fabric Adapter."
            )
            if pool.efa
            else None,
            "spotMarketOptions": draft.with_pool_comment(
                pool, "spot_percent", {}, "Spot Instances, capped at the On-Demand price."
            )
            if spot
            else None,
            "privateDnsName": build_private_dns_name_options(draft),
        }
    )


def build_control_plane_instance_spec(draft: CapaDraft) -> dict[str, Any]:
    """Build the AWSMachineTemplate spec of a control plane node, with an etcd volume."""
    plane = draft.design.control_plane
    disk = {"deviceName": ETCD_DEVICE, **build_volume_spec(draft.design.etcd.volume)}
    return drop_none_values(
        {
            "instanceType": draft.with_comment(
                plane.instance_type, "control_plane.instance_type", "Runs the API server and etcd."
            ),
            "iamInstanceProfile": CONTROL_PLANE_ROLE,
            "imageLookupBaseOS": UBUNTU,
            "publicIP": None if has_private_nodes(draft.design) else True,
            "sshKeyName": draft.cluster if draft.design.security.bastion else "",
            "rootVolume": build_volume_spec(plane.root),
            "nonRootVolumes": draft.with_comment(
                [disk], "etcd.volume", "A dedicated volume isolates etcd from other disk I/O."
            ),
            # Controllers run here as pods and use the instance role.
            "instanceMetadataOptions": build_imds_options(
                draft, "required", count_pod_hops_to_imds(draft.design)
            ),
            "spotMarketOptions": draft.with_comment(
                {}, "control_plane.spot", "EC2 can interrupt Spot Instances."
            )
            if plane.spot
            else None,
            "privateDnsName": build_private_dns_name_options(draft),
        }
    )


def build_private_dns_name_options(draft: CapaDraft) -> dict[str, Any] | None:
    """Build ``privateDnsName`` for IPv6, where only resource-name hostnames resolve."""
    if is_eks(draft.design) or not uses_ipv6(draft.design):
        return None
    return {
        "enableResourceNameDnsAAAARecord": True,
        "enableResourceNameDnsARecord": True,
        "hostnameType": "resource-name",
    }


def build_kubelet_flags(draft: CapaDraft, pool: NodePool | None = None) -> list[dict[str, str]]:
    """Return the kubelet flags as a list of names and values."""
    found: dict[str, str] = {"cloud-provider": "external"}
    if uses_ipv6(draft.design):
        found["node-ip"] = "::"
    if pool is not None:
        if kept := get_allowed_node_labels(pool):
            found["node-labels"] = format_label_flag(kept)
        if pool.max_pods is not None:
            found["max-pods"] = str(pool.max_pods)
    return [{"name": name, "value": value} for name, value in found.items()]


def format_label_flag(kept: dict[str, str]) -> str:
    """Format labels for the kubelet's ``--node-labels`` flag."""
    return ",".join(f"{key}={value}" for key, value in kept.items())


def format_taint_flag(pool: NodePool) -> str:
    """Format taints for the kubelet's ``--register-with-taints`` flag."""
    return ",".join(
        f"{t['key']}={t.get('value', '')}:{t['effect']}" for t in get_valid_taints(pool)
    )
