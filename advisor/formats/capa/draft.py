"""The CAPA export context, and helpers that map a design to CAPA's features."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.exporting import draft as export_draft
from advisor.formats.exporting.draft import is_windows_pool, uses_ipv6
from advisor.formats.exporting.versions import resolve_kubernetes_patch_version
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    Architecture,
    Cni,
    ImageFamily,
    KubeProxy,
    PoolKind,
)
from advisor.plan.addresses.cluster_cidrs import choose_capa_pod_cidr
from advisor.plan.layout import pool_zones, zones_in_use

_LONGEST_NAME: Final = 63
"""The label value limit. Object names become labels, as a MachineDeployment's does on its Machines.
"""


@dataclass(frozen=True, slots=True)
class CapaDraft(export_draft.ExportDraft):
    """The design and catalog being exported, and the target CAPA release."""

    capa: str
    """The CAPA release, such as ``2.13``."""

    def name(self, *parts: str) -> str:
        """Return an object name prefixed with the cluster name and short enough for a label."""
        return make_unique_short_name("-".join((self.design.name, *parts)))

    @property
    def cluster(self) -> str:
        """The name of the Cluster object and of other per-cluster objects."""
        return self.design.name

    @property
    def eks(self) -> EksctlExportContext:
        """A draft of the same design for the shared EKS export code."""
        return EksctlExportContext(self.design, self.catalog, "")


def make_unique_short_name(name: str, taken: tuple[str, ...] = ()) -> str:
    """Truncate ``name`` to the label value limit, and add a number if it is in ``taken``."""
    found, number = name[:_LONGEST_NAME].rstrip("-"), 1
    while found in taken:
        number += 1
        suffix = f"-{number}"
        found = name[: _LONGEST_NAME - len(suffix)].rstrip("-") + suffix
    return found


def format_full_kubernetes_version(stated: str, catalog: Catalog) -> str:
    """Return ``vX.Y.Z``, using the latest known patch version if none is given."""
    return f"v{resolve_kubernetes_patch_version(stated, catalog)}"


def build_object(group: str, kind: str, name: str, spec: Any, **metadata: Any) -> dict[str, Any]:
    """Build a v1beta2 object for the management cluster."""
    return {
        "apiVersion": f"{group}/v1beta2",
        "kind": kind,
        "metadata": {"name": name, **metadata},
        "spec": spec,
    }


def build_object_reference(group: str, kind: str, name: str) -> dict[str, str]:
    """Build a v1beta2 object reference, which has an API group but no version."""
    return {"apiGroup": group, "kind": kind, "name": name}


CLUSTER: Final = "cluster.x-k8s.io"
INFRASTRUCTURE: Final = "infrastructure.cluster.x-k8s.io"
CONTROL_PLANE: Final = "controlplane.cluster.x-k8s.io"
BOOTSTRAP: Final = "bootstrap.cluster.x-k8s.io"

NODE_ROLE: Final = "nodes.cluster-api-provider-aws.sigs.k8s.io"
CONTROL_PLANE_ROLE: Final = "control-plane.cluster-api-provider-aws.sigs.k8s.io"
EKS_ROLE: Final = "eks-controlplane.cluster-api-provider-aws.sigs.k8s.io"
"""IAM roles that ``clusterawsadm bootstrap iam`` creates."""

DEFAULT_POD_CIDR_IPV6: Final = "fd01::/48"
DEFAULT_SERVICE_CIDR_IPV6: Final = "fd02::/112"

BASE_OS: Final[Mapping[ImageFamily, str]] = {ImageFamily.UBUNTU: "ubuntu-24.04"}
"""Base OS names of the public CAPA AMIs. Flatcar is omitted because Ignition is disabled."""
_ADDRESSES_FROM_VPC: Final = (Cni.AMAZON_VPC, Cni.CILIUM_ENI)
_REPLACES_KUBE_PROXY: Final = (Cni.CILIUM, Cni.CILIUM_ENI, Cni.KUBE_ROUTER, Cni.CALICO)


class NodeGroupExportKind(Enum):
    """The kind of object that a node group is exported as."""

    DEPLOYMENT = auto()
    """MachineDeployments of individual instances, one per AZ."""
    POOL = auto()
    """MachinePools backed by an Auto Scaling group."""
    MANAGED = auto()
    """MachinePools backed by an EKS managed node group."""
    FARGATE = auto()
    KARPENTER = auto()
    NONE = auto()
    """Not exported: the node group requires EKS, but the cluster is self-managed."""


def get_export_kind(pool: NodePool, design: Design) -> NodeGroupExportKind:
    """Return what a node group is exported as.

    Kinds that belong to other tools map to managed node groups on EKS and to MachineDeployments
    otherwise.
    """
    match pool.kind:
        case PoolKind.FARGATE | PoolKind.AUTO_MODE if not is_eks(design):
            return NodeGroupExportKind.NONE
        case PoolKind.FARGATE:
            return NodeGroupExportKind.FARGATE
        case PoolKind.MACHINE_DEPLOYMENT:
            return NodeGroupExportKind.DEPLOYMENT
        case PoolKind.MACHINE_POOL:
            return NodeGroupExportKind.POOL
        case PoolKind.SELF_MANAGED if is_eks(design):
            return NodeGroupExportKind.POOL
        case PoolKind.KARPENTER if is_eks(design) and uses_karpenter(design):
            return NodeGroupExportKind.KARPENTER
        case _:
            return NodeGroupExportKind.MANAGED if is_eks(design) else NodeGroupExportKind.DEPLOYMENT


def filter_pools_by_export_kind(
    design: Design, *forms: NodeGroupExportKind
) -> tuple[NodePool, ...]:
    """Return the node groups that are exported as one of ``forms``."""
    return tuple(pool for pool in design.nodes.pools if get_export_kind(pool, design) in forms)


def autoscales_node_groups_directly(design: Design) -> bool:
    """Whether Cluster Autoscaler uses its AWS provider instead of scaling Cluster API objects.

    Its Cluster API provider removes a node by its Machine, and managed node groups have none.
    """
    others = (NodeGroupExportKind.POOL, NodeGroupExportKind.DEPLOYMENT)
    return is_eks(design) and not filter_pools_by_export_kind(design, *others)


def is_eks(design: Design) -> bool:
    """Return whether the control plane is EKS."""
    return design.control_plane.managed


def pods_use_vpc_ips(design: Design) -> bool:
    """Return whether pods get VPC IP addresses."""
    return design.network.cni in _ADDRESSES_FROM_VPC


def uses_vpc_cni(design: Design) -> bool:
    """Return whether the CNI is the Amazon VPC CNI, the only choice for EKS with IPv6."""
    return design.network.cni == Cni.AMAZON_VPC or (is_eks(design) and uses_ipv6(design))


def cni_replaces_kube_proxy(design: Design) -> bool:
    """Return whether the CNI replaces kube-proxy."""
    off = design.network.kube_proxy == KubeProxy.OFF
    return (
        off
        and not (is_eks(design) and uses_ipv6(design))
        and (design.network.cni in _REPLACES_KUBE_PROXY or design.network.cni == Cni.BYO)
    )


def choose_pod_cidr(design: Design) -> str | None:
    """Return the design's pod CIDR, or a default that avoids the VPC and Service CIDRs.

    Return None if pods use VPC IP addresses.
    """
    stated = design.network.pod_cidr
    if pods_use_vpc_ips(design) or (is_eks(design) and uses_vpc_cni(design)):
        return None
    if stated and (":" in stated) == uses_ipv6(design):
        return stated
    if uses_ipv6(design):
        return DEFAULT_POD_CIDR_IPV6
    return choose_capa_pod_cidr(design)


def choose_service_cidr(design: Design) -> str | None:
    """Return the Service CIDR for the design's IP family, or None to use the default."""
    stated = design.network.service_cidr
    if stated and (":" in stated) == uses_ipv6(design):
        return stated
    return DEFAULT_SERVICE_CIDR_IPV6 if uses_ipv6(design) and not is_eks(design) else None


def control_plane_allows_all_zones(design: Design) -> bool:
    """Return whether the control plane may use every AZ, which is what Cluster API does."""
    asked = design.control_plane.zones
    return not asked or set(asked) == set(zones_in_use(design))


def get_custom_ami_id(pool: NodePool) -> str | None:
    """Return the node group's custom AMI ID, if it has one."""
    image = pool.custom_image
    return image if image and image.startswith("ami-") else None


def uses_launch_template(pool: NodePool) -> bool:
    """Return whether a managed node group gets a launch template.

    A launch template needs a bootstrap config, which Windows and Bottlerocket lack here.
    """
    return not is_windows_pool(pool) and pool.image_family != ImageFamily.BOTTLEROCKET


def get_cpu_architecture(pool: NodePool, catalog: Catalog) -> Architecture:
    """Return the CPU architecture, preferring that of the first instance type."""
    known = catalog.instance_type(pool.instance_types[0])
    arm = known.arch if known else pool.architecture
    return Architecture.ARM64 if arm == Architecture.ARM64 else Architecture.AMD64


def has_multi_az_scaling_group(pool: NodePool, design: Design) -> bool:
    """Return whether a single Auto Scaling group spans several AZs."""
    zones = len(pool_zones(pool, design))
    grouped = get_export_kind(pool, design) in (
        NodeGroupExportKind.POOL,
        NodeGroupExportKind.MANAGED,
    )
    return grouped and not pool.group_per_zone and zones > 1
