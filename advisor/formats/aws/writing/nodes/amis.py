"""Select the AMI family and EKS AMI type of a node group."""

from __future__ import annotations

import re
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.exporting.draft import is_windows_pool
from advisor.formats.importing.node_groups import POD_DATA_DEVICES
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, ImageFamily

_IMAGE: Final = re.compile(r"ami-[0-9a-f]+")


_AMI_TYPES: Final = {
    (ImageFamily.AL2023, "amd64", ""): "AL2023_x86_64_STANDARD",
    (ImageFamily.AL2023, "arm64", ""): "AL2023_ARM_64_STANDARD",
    (ImageFamily.AL2023, "amd64", "gpu"): "AL2023_x86_64_NVIDIA",
    (ImageFamily.AL2023, "arm64", "gpu"): "AL2023_ARM_64_NVIDIA",
    (ImageFamily.AL2023, "amd64", "neuron"): "AL2023_x86_64_NEURON",
    (ImageFamily.AL2, "amd64", ""): "AL2_x86_64",
    (ImageFamily.AL2, "arm64", ""): "AL2_ARM_64",
    (ImageFamily.AL2, "amd64", "gpu"): "AL2_x86_64_GPU",
    (ImageFamily.AL2, "amd64", "neuron"): "AL2_x86_64_GPU",
    (ImageFamily.BOTTLEROCKET, "amd64", ""): "BOTTLEROCKET_x86_64",
    (ImageFamily.BOTTLEROCKET, "arm64", ""): "BOTTLEROCKET_ARM_64",
    (ImageFamily.BOTTLEROCKET, "amd64", "gpu"): "BOTTLEROCKET_x86_64_NVIDIA",
    (ImageFamily.BOTTLEROCKET, "arm64", "gpu"): "BOTTLEROCKET_ARM_64_NVIDIA",
}
_SSM_ARCHITECTURES: Final = {"amd64": "x86_64", "arm64": "arm64"}
_SSM_VARIANTS: Final = {"gpu": "nvidia", "neuron": "neuron"}
WINDOWS_AMI_TYPE: Final = "WINDOWS_CORE_2022_x86_64"


def get_node_architecture(pool: NodePool, catalog: Catalog) -> str:
    """Return the CPU architecture of the node group's first instance type."""
    known = catalog.instance_type(pool.instance_types[0])
    if known is None:
        return str(pool.architecture)
    return "arm64" if known.arch == Architecture.ARM64 else "amd64"


def choose_ami_family(pool: NodePool) -> ImageFamily:
    """Return the AMI family to export, falling back to Amazon Linux 2023 if it is unsupported."""
    known = (ImageFamily.AL2023, ImageFamily.BOTTLEROCKET)
    return pool.image_family if pool.image_family in known else ImageFamily.AL2023


def choose_managed_ami_family(pool: NodePool) -> ImageFamily:
    """Return the AMI family of a managed node group; AL2 is kept if it needs no user data."""
    alone = pool.max_pods is None and not pool.custom_image
    return (
        ImageFamily.AL2
        if alone and pool.image_family == ImageFamily.AL2
        else choose_ami_family(pool)
    )


def choose_ami_type(pool: NodePool, catalog: Catalog) -> str:
    """Return the EKS AMI type for the node group's family, architecture and accelerator."""
    if is_windows_pool(pool):
        return WINDOWS_AMI_TYPE
    arch = get_node_architecture(pool, catalog)
    known = catalog.instance_type(pool.instance_types[0])
    accelerator = known.ami_accelerator if known else ""
    found = _AMI_TYPES.get((choose_managed_ami_family(pool), arch, accelerator))
    return found or _AMI_TYPES[ImageFamily.AL2023, arch, ""]


def get_custom_ami(pool: NodePool) -> str | None:
    """Return the custom AMI ID if the export can generate user data for its family."""
    stated = pool.custom_image
    if not stated or not _IMAGE.fullmatch(stated) or is_windows_pool(pool):
        return None
    return stated if choose_ami_family(pool) == pool.image_family else None


def split_ami_parameter_path(pool: NodePool, catalog: Catalog) -> tuple[str, str]:
    """Return the SSM parameter of the latest AMI, as its text before and after the version."""
    architecture = _SSM_ARCHITECTURES[get_node_architecture(pool, catalog)]
    instance_type = catalog.instance_type(pool.instance_types[0])
    variant = _SSM_VARIANTS.get(instance_type.ami_accelerator if instance_type else "", "standard")
    if choose_ami_family(pool) == ImageFamily.BOTTLEROCKET:
        flavor = "-nvidia" if variant == "nvidia" else ""
        return "/aws/service/bottlerocket/aws-k8s-", f"{flavor}/{architecture}/latest/image_id"
    return (
        "/aws/service/eks/optimized-ami/",
        f"/amazon-linux-2023/{architecture}/{variant}/recommended/image_id",
    )


def get_data_device(pool: NodePool) -> str:
    """Return the device name of the volume that holds container images and pod data."""
    family = ImageFamily.WINDOWS if is_windows_pool(pool) else choose_ami_family(pool)
    return POD_DATA_DEVICES.get(family, POD_DATA_DEVICES[ImageFamily.AL2023])
