"""What of a self-run design the stack makes, and what its parts are called."""

from __future__ import annotations

import re
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.drafting import has_dns_zone, private_nodes, with_load_balancer
from advisor.formats.kubeadm.draft import api_host, dedicated_etcd, pools
from advisor.model.design import Design
from advisor.model.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, Logging, Scheme, SubnetRole, VolumeType

ROOT_VOLUMES: Final = (
    VolumeType.STANDARD, VolumeType.GP3, VolumeType.GP2, VolumeType.IO1, VolumeType.IO2,
)  # fmt: skip
"""What EC2 boots from; st1 and sc1 only hold data."""
DATA_GIB: Final = {VolumeType.ST1: 125, VolumeType.SC1: 125, VolumeType.IO1: 4, VolumeType.IO2: 4}
"""The smallest size of a type in GiB, where it is more than one (EBS volume types)."""
SMALLEST_ROOT_GIB: Final = 8
"""What the Ubuntu image takes."""

_IMAGE: Final = re.compile(r"ami-[0-9a-f]{8,17}")
_ARCHITECTURES: Final = {"x86_64": Architecture.AMD64, "amd64": Architecture.AMD64}


def machine_roles(design: Design) -> tuple[tuple[SubnetRole, ...], ...]:
    """The roles of subnets that hold machines, the best first."""
    if private_nodes(design):
        return ((SubnetRole.NODE,), (SubnetRole.PRIVATE,))
    return ((SubnetRole.PUBLIC,),)


def public_api(design: Design) -> bool:
    """Whether the load balancer has public addresses."""
    return with_load_balancer(design) and design.control_plane.api_scheme == Scheme.PUBLIC


def known_host(design: Design) -> str | None:
    """The name of the API; None where it is that of the load balancer, known to AWS alone."""
    return api_host(design) if has_dns_zone(design) or not with_load_balancer(design) else None


def stacked(design: Design) -> bool:
    """Whether etcd's volumes belong to control-plane machines."""
    return not dedicated_etcd(design)


def backups(design: Design) -> bool:
    """Whether etcd is backed up into a bucket."""
    return design.etcd.backup.enabled


def with_key(design: Design) -> bool:
    """Whether machines have a key pair for SSH."""
    return bool(design.security.ssh_cidrs)


def own_image(pool: NodePool) -> str | None:
    """The image of the pool, where it is stated by its id."""
    image = pool.custom_image
    return image if image and _IMAGE.fullmatch(image) else None


def architecture(instance_type: str, catalog: Catalog) -> Architecture:
    """What a machine type runs; x86 where it is not known."""
    known = catalog.instance_type(instance_type)
    if known is None:
        return Architecture.AMD64
    return _ARCHITECTURES.get(known.arch, Architecture.ARM64)


def groups(design: Design) -> tuple[NodePool, ...]:
    """The pools that become scaling groups."""
    return tuple(pool for pool in pools(design) if pool.max)


def log_group(design: Design) -> bool:
    """Whether logs of the workload have a place in CloudWatch."""
    return design.observability.logging == Logging.CLOUDWATCH


CONTROL_PLANE: Final = "ControlPlane"
ETCD: Final = "Etcd"
WORKER: Final = "Worker"
API: Final = "Api"
BUCKET: Final = "BackupBucket"
KEY_NAME: Final = "KeyName"
GROUP_TAG: Final = "k8s-advisor/group"
"""The scaling group of a machine, by the name it has in the template."""


def cluster_tag(cluster: str) -> str:
    """The tag of everything that belongs to a cluster; the cloud controller looks for it."""
    return f"kubernetes.io/cluster/{cluster}"


def parameter_path(cluster: str) -> str:
    """Where the machines of a cluster leave word for one another, in the Parameter Store."""
    return f"k8s/{cluster}"
