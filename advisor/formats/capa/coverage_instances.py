"""CAPA coverage of the instance settings of node groups: AMI, access and root volume."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.coverage.node_pools import assess_root_volume
from advisor.formats.capa.draft import (
    CapaDraft,
    NodeGroupExportKind,
    get_custom_ami_id,
    get_export_kind,
    is_eks,
    uses_launch_template,
)
from advisor.formats.capa.instances import clamp_gp3_throughput
from advisor.formats.coverage import (
    INFORMS,
    PoolVerdictFunction,
    Verdict,
    approximated,
    expressed,
    not_expressible,
)
from advisor.formats.exporting.draft import has_private_nodes, is_windows_pool
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import (
    ImageFamily,
    ImdsTokens,
    OperatingSystem,
    VolumeType,
)
from advisor.plan.nodes.volumes import CAPA_MIN_VOLUME_GIB

_EKS_DEFAULT_TEMPLATE: Final = not_expressible(
    "this setting is not exported: EKS launches these nodes from its default launch template, "
    "which allows changing only the disk size"
)


def build_instance_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    """Return the coverage of instance settings, keyed by field path within the node group."""
    return {
        **_build_ami_coverage(draft),
        **_build_instance_access_coverage(draft),
        **_build_root_volume_coverage(draft),
    }


def uses_eks_default_launch_template(pool: NodePool, draft: CapaDraft) -> bool:
    """Return whether EKS launches the nodes from its default launch template."""
    return get_export_kind(
        pool, draft.design
    ) == NodeGroupExportKind.MANAGED and not uses_launch_template(pool)


def _get_instance_spec_path(pool: NodePool, at: str, draft: CapaDraft) -> str:
    """Return the manifest path of a node group's instance settings."""
    match get_export_kind(pool, draft.design):
        case NodeGroupExportKind.DEPLOYMENT:
            return "AWSMachineTemplate.spec.template.spec"
        case _:
            return f"{at}.spec.awsLaunchTemplate"


def _build_ami_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    return {
        "image_family": lambda pool, at: _assess_ami_family(pool, at, draft),
        "custom_image": lambda pool, at: _assess_custom_ami(pool, at, draft),
        "os": _assess_operating_system,
        "architecture": lambda *_: INFORMS,
        "kubernetes_version": lambda pool, at: _assess_node_kubernetes_version(pool, at, draft),
    }


def _assess_ami_family(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if is_windows_pool(pool) and pool.os == OperatingSystem.WINDOWS:
        return INFORMS
    if uses_eks_default_launch_template(pool, draft):
        return expressed(f"{at}.spec.amiType")
    if get_custom_ami_id(pool):
        return INFORMS
    return _assess_ami_lookup(pool, _get_instance_spec_path(pool, at, draft), draft)


def _assess_ami_lookup(pool: NodePool, target: str, draft: CapaDraft) -> Verdict:
    if is_eks(draft.design):
        if pool.image_family == ImageFamily.AL2023:
            return expressed(f"{target}.ami.eksLookupType")
        return not_expressible(
            f"CAPA cannot look up {pool.image_family} AMIs; the export uses Amazon Linux 2023 "
            f"(al2023)"
        )
    if pool.image_family == ImageFamily.UBUNTU:
        return expressed(f"{target}.imageLookupBaseOS")
    return not_expressible(
        f"CAPA publishes no compatible {pool.image_family} AMIs, so the export uses ubuntu. Build "
        f"an AMI with image-builder and set custom_image"
    )


def _assess_custom_ami(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if not pool.custom_image:
        return INFORMS
    if uses_eks_default_launch_template(pool, draft):
        return not_expressible(
            "a custom AMI in a managed node group requires a launch template; set image_family: "
            "al2023"
        )
    if get_custom_ami_id(pool):
        return expressed(f"{_get_instance_spec_path(pool, at, draft)}.ami.id")
    return not_expressible("specify the custom AMI by its ID (ami-...), which CAPA requires")


def _assess_operating_system(pool: NodePool, at: str) -> Verdict:
    if pool.image_family == ImageFamily.WINDOWS:
        return INFORMS
    if pool.os == OperatingSystem.LINUX:
        return INFORMS
    return expressed(f"{at}: the image")


def _assess_node_kubernetes_version(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if pool.kubernetes_version is None:
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.KARPENTER:
        return not_expressible("Karpenter launches nodes with the cluster's Kubernetes version")
    if uses_eks_default_launch_template(pool, draft):
        return approximated(
            f"{at}: version", "EKS-provided AMIs use the cluster's Kubernetes version"
        )
    return expressed("spec.template.spec.version")


def _build_instance_access_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    return {
        "imds.tokens": _make_imds_assessor(draft, "tokens", "httpTokens"),
        "imds.hops": _make_imds_assessor(draft, "hops", "httpPutResponseHopLimit"),
        "public_ip": lambda pool, at: _assess_public_ip(pool, at, draft),
        "max_pods": lambda pool, at: _assess_max_pods(pool, at, draft),
        "ssh": lambda pool, at: _assess_ssh_access(pool, at, draft),
        "efa": lambda pool, at: _assess_efa(pool, at, draft),
    }


def _make_imds_assessor(draft: CapaDraft, name: str, target: str) -> PoolVerdictFunction:
    def verdict(pool: NodePool, at: str) -> Verdict:
        if uses_eks_default_launch_template(pool, draft):
            return _assess_eks_default_imds(pool, name)
        return expressed(
            f"{_get_instance_spec_path(pool, at, draft)}.instanceMetadataOptions.{target}"
        )

    return verdict


def _assess_public_ip(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    kind = get_export_kind(pool, draft.design)
    private = has_private_nodes(draft.design)
    if kind == NodeGroupExportKind.DEPLOYMENT:
        return _assess_deployment_public_ip(pool, at, private)
    if private:
        lost = not_expressible("nodes in private subnets do not get public IP addresses")
        return lost if pool.public_ip else INFORMS
    given = "every node in a public subnet gets a public IP address"
    return INFORMS if pool.public_ip else approximated(at, given)


def _assess_max_pods(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if pool.max_pods is None:
        return INFORMS
    return (
        _EKS_DEFAULT_TEMPLATE
        if uses_eks_default_launch_template(pool, draft)
        else expressed(f"{at}: the kubelet's maxPods")
    )


def _assess_ssh_access(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if not pool.ssh:
        return INFORMS
    note = (
        "SSH uses a key pair that a command in the export creates; set up network access to the "
        "nodes separately"
    )
    target = (
        f"{at}.spec.remoteAccess"
        if uses_eks_default_launch_template(pool, draft)
        else _get_instance_spec_path(pool, at, draft)
    )
    return approximated(f"{target}: sshKeyName", note)


def _assess_efa(pool: NodePool, at: str, draft: CapaDraft) -> Verdict:
    if not pool.efa:
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.DEPLOYMENT:
        return expressed(f"{_get_instance_spec_path(pool, at, draft)}.networkInterfaceType")
    return not_expressible(
        "the export attaches no Elastic Fabric Adapter, because CAPA launch templates have no "
        "field for EFA"
    )


def _assess_deployment_public_ip(pool: NodePool, at: str, private: bool) -> Verdict:
    target = f"{at}: publicIP"
    if private and pool.public_ip:
        return approximated(
            target, "nodes with a public IP address are placed in the public subnets"
        )
    if private:
        return INFORMS
    if pool.public_ip:
        return INFORMS
    return approximated(
        target,
        "the export sets publicIP to true, because CAPA would otherwise look for private subnets "
        "for these nodes",
    )


def _assess_eks_default_imds(pool: NodePool, name: str) -> Verdict:
    if name == "tokens" and pool.imds.tokens == ImdsTokens.REQUIRED:
        return INFORMS
    return _EKS_DEFAULT_TEMPLATE


def _build_root_volume_coverage(draft: CapaDraft) -> dict[str, PoolVerdictFunction]:
    return {
        f"root.{name}": _make_root_volume_assessor(name, draft)
        for name in ("type", "size_gib", "iops", "throughput_mibps", "encrypted")
    }


def _make_root_volume_assessor(name: str, draft: CapaDraft) -> PoolVerdictFunction:
    def verdict(pool: NodePool, at: str) -> Verdict:
        if get_export_kind(pool, draft.design) == NodeGroupExportKind.KARPENTER:
            return assess_root_volume(pool.root, name, f"{at}: spec.blockDeviceMappings")
        if uses_eks_default_launch_template(pool, draft):
            if name == "size_gib" and pool.root.size_gib < CAPA_MIN_VOLUME_GIB:
                return approximated(
                    f"{at}.spec.diskSize",
                    f"the export raises the volume size to the CAPA minimum of "
                    f"{CAPA_MIN_VOLUME_GIB} GiB",
                )
            if name == "size_gib":
                return expressed(f"{at}.spec.diskSize")
            stated = getattr(pool.root, name) not in (None, VolumeType.GP3)
            return _EKS_DEFAULT_TEMPLATE if stated or name == "encrypted" else INFORMS
        target = f"{_get_instance_spec_path(pool, at, draft)}.rootVolume"
        return _assess_volume_field(pool.root, name, target, pool, draft)

    return verdict


def _assess_volume_field(
    volume: Volume, name: str, target: str, pool: NodePool, draft: CapaDraft
) -> Verdict:
    match name:
        case "size_gib" if volume.size_gib < CAPA_MIN_VOLUME_GIB:
            return approximated(
                f"{target}.size",
                f"the export raises the volume size to the CAPA minimum of {CAPA_MIN_VOLUME_GIB} "
                f"GiB",
            )
        case "size_gib":
            return expressed(f"{target}.size")
        case "iops" if (
            volume.type in (VolumeType.IO1, VolumeType.IO2, VolumeType.IO2A) and not volume.iops
        ):
            return approximated(
                f"{target}.iops",
                "the export sets 100 IOPS, because CAPA requires an IOPS value for this volume "
                "type",
            )
        case "iops" if volume.iops is None or volume.type not in _WITH_IOPS:
            return INFORMS
        case "throughput_mibps":
            return _assess_volume_throughput(volume, f"{target}.throughput", pool, draft)
        case _:
            return expressed(f"{target}.{name}")


_WITH_IOPS: Final = (
    VolumeType.GP3,
    VolumeType.GP3A,
    VolumeType.IO1,
    VolumeType.IO2,
    VolumeType.IO2A,
)


def _assess_volume_throughput(
    volume: Volume, target: str, pool: NodePool, draft: CapaDraft
) -> Verdict:
    asked = volume.throughput_mibps
    if asked is not None and volume.type == VolumeType.GP3A:
        return not_expressible(
            "the export omits this value, because it sets throughput for gp3 volumes only"
        )
    if asked is None or volume.type != VolumeType.GP3:
        return INFORMS
    if get_export_kind(pool, draft.design) == NodeGroupExportKind.DEPLOYMENT:
        return expressed(target)
    written = clamp_gp3_throughput(volume, draft.catalog)
    if written == asked:
        return expressed(target)
    return approximated(
        target,
        f"the export sets the throughput to {written} MiB/s, because CAPA rejects values outside "
        f"the gp3 range",
    )
