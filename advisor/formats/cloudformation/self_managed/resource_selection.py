"""Decide which resources a self-managed cluster needs, and define their names."""

from __future__ import annotations

import re
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.exporting.draft import has_api_load_balancer, has_dns_zone, has_private_nodes
from advisor.formats.kubeadm.draft import (
    get_api_dns_name,
    has_dedicated_etcd,
    list_joinable_node_groups,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, Logging, Scheme, SubnetRole, VolumeType

ROOT_VOLUMES: Final = (
    VolumeType.STANDARD, VolumeType.GP3, VolumeType.GP2, VolumeType.IO1, VolumeType.IO2,
)  # fmt: skip
"""Bootable volume types; st1 and sc1 can only hold data."""

_IMAGE: Final = re.compile(r"ami-[0-9a-f]{8,17}")
_ARCHITECTURES: Final = {"x86_64": Architecture.AMD64, "amd64": Architecture.AMD64}


def list_instance_subnet_roles(design: Design) -> tuple[tuple[SubnetRole, ...], ...]:
    """Return the subnet roles that can hold instances, in order of preference."""
    if has_private_nodes(design):
        return ((SubnetRole.NODE,), (SubnetRole.PRIVATE,))
    return ((SubnetRole.PUBLIC,),)


def has_public_api_load_balancer(design: Design) -> bool:
    """Whether the API load balancer is internet-facing."""
    return has_api_load_balancer(design) and design.control_plane.api_scheme == Scheme.PUBLIC


def get_static_api_host(design: Design) -> str | None:
    """Return the API host name, or None if it is the load balancer's generated DNS name."""
    return (
        get_api_dns_name(design)
        if has_dns_zone(design) or not has_api_load_balancer(design)
        else None
    )


def has_stacked_etcd(design: Design) -> bool:
    """Whether etcd runs on the control plane nodes."""
    return not has_dedicated_etcd(design)


def has_etcd_backups(design: Design) -> bool:
    """Whether etcd is backed up to S3."""
    return design.etcd.backup.enabled


def uses_ssh_key(design: Design) -> bool:
    """Whether the instances have an SSH key pair."""
    return bool(design.security.ssh_cidrs)


def get_custom_ami(pool: NodePool) -> str | None:
    """Return the node group's custom AMI if it is an AMI ID."""
    image = pool.custom_image
    return image if image and _IMAGE.fullmatch(image) else None


def get_instance_architecture(instance_type: str, catalog: Catalog) -> Architecture:
    """Return the CPU architecture of an instance type, or amd64 if the type is unknown."""
    known = catalog.instance_type(instance_type)
    if known is None:
        return Architecture.AMD64
    return _ARCHITECTURES.get(known.arch, Architecture.ARM64)


def list_exported_node_groups(design: Design) -> tuple[NodePool, ...]:
    """Return the node groups that are exported as Auto Scaling groups."""
    return tuple(pool for pool in list_joinable_node_groups(design) if pool.max)


def needs_log_group(design: Design) -> bool:
    """Whether workload logs need a CloudWatch log group."""
    return design.observability.logging == Logging.CLOUDWATCH


CONTROL_PLANE: Final = "ControlPlane"
ETCD: Final = "Etcd"
WORKER: Final = "Worker"
API: Final = "Api"
BUCKET: Final = "BackupBucket"
RECENT_BACKUP_DAYS: Final = 2
"""How long every backup is kept. After that, only one per day remains."""
KEY_NAME: Final = "KeyName"
OIDC_ISSUER: Final = "OidcIssuerUrl"
GROUP_TAG: Final = "k8s-advisor/group"
"""The instance tag that holds the logical ID of its Auto Scaling group."""


def get_cluster_tag_key(cluster: str) -> str:
    """Return the tag key that the cloud controller manager uses to find cluster resources."""
    return f"kubernetes.io/cluster/{cluster}"


def get_ssm_parameter_path(cluster: str) -> str:
    """Return the SSM Parameter Store path that has one subfolder for each stack of a cluster."""
    return f"k8s/{cluster}"
