"""What is deployed in a cluster, and how an upgrade plan upgrades each part."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.reader_context import slugify_name
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import Certainty, is_assumed, knowledge
from advisor.model.vocabulary import NodeAutoscaler, PoolKind
from advisor.versions import parse_major_minor

CORE_ADDONS: Final = ("vpc-cni", "coredns", "kube-proxy")
"""The add-ons that EKS installs by default, and builds for each Kubernetes version."""

_WORD_START: Final = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])")
"""In a logical ID of CloudFormation, such as WorkersAGroup."""
_ADDON_FIELDS: Final[Mapping[str, tuple[str, Callable[[Design], bool]]]] = {
    "karpenter": ("autoscaling.engine", lambda d: d.autoscaling.engine == NodeAutoscaler.KARPENTER),
    "cluster-autoscaler": (
        "autoscaling.engine",
        lambda d: d.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER,
    ),
    "cilium": ("network.cni", lambda d: d.network.cni.startswith("cilium")),
    "calico": ("network.cni", lambda d: d.network.cni == "calico"),
    "cert-manager": ("addons.cert_manager", lambda d: d.addons.cert_manager),
    "external-dns": ("load_balancing.dns", lambda d: d.load_balancing.dns == "external-dns"),
    "aws-load-balancer-controller": (
        "load_balancing.controller",
        lambda d: d.load_balancing.controller == "aws-lbc",
    ),
    "ingress-nginx": (
        "load_balancing.ingress",
        lambda d: d.load_balancing.ingress == "ingress-nginx",
    ),
}
"""Add-ons that depend on the Kubernetes version: the design field, and whether it selects them."""
VERSION_DEPENDENT_CHARTS: Final = frozenset(_ADDON_FIELDS)


class ComponentKind(StrEnum):
    """The kinds of things that have a version."""

    CONTROL_PLANE = "control plane"
    MANAGED_NODE_GROUP = "managed node group"
    SELF_MANAGED_NODE_GROUP = "self-managed node group"
    NODE_GROUP = "node group"
    NODE_POOL = "NodePool"
    FARGATE_PROFILE = "Fargate profile"
    ADDON = "add-on"
    CHART = "Helm chart"
    MODULE = "Terraform module"
    CONFIGURATION = "configuration"


NODE_GROUP_KINDS: Final = frozenset(
    {
        ComponentKind.MANAGED_NODE_GROUP,
        ComponentKind.SELF_MANAGED_NODE_GROUP,
        ComponentKind.NODE_GROUP,
    }
)


@dataclass(frozen=True, slots=True)
class Component:
    """One deployed thing, under the name that its tool uses.

    ``how`` says how the steps upgrade it or, if it is ``manual``, what the user must do.
    ``version`` is empty if the input does not state it.
    """

    kind: ComponentKind
    name: str
    how: str
    version: str = ""
    manual: bool = False
    erases_data: bool = False
    """Whether replacing its nodes erases local disks."""
    comes_first: bool = False
    """Whether this manual step must precede the upgrade."""

    def lags_behind(self, kubernetes: str) -> bool:
        """Return whether this is a node group that the steps must first bring to ``kubernetes``."""
        if self.kind not in NODE_GROUP_KINDS or self.manual or not self.version:
            return False
        return parse_major_minor(self.version) < parse_major_minor(kubernetes)


def find_lagging_shares(
    design: Design, inventory: Iterable[Component], kubernetes: str
) -> dict[str, float]:
    """Return the share of each pool's node groups that is behind ``kubernetes``, by pool name.

    A pool can stand for one group per AZ or capacity type. If a group that is behind matches no
    pool by name, all pools count in full.
    """
    names = [pool.name for pool in design.nodes.pools]
    is_behind: dict[str, list[bool]] = {}
    for group in (each for each in inventory if each.kind in NODE_GROUP_KINDS):
        pool = match_pool_name(design, group.name)
        is_behind.setdefault(pool, []).append(group.lags_behind(kubernetes))
    if any(is_behind.pop("", ())):
        return dict.fromkeys(names, 1.0)
    return {name: sum(each) / len(each) for name, each in is_behind.items()}


def match_pool_name(design: Design, name: str) -> str:
    """Return the design's name for the node group that a tool calls ``name``; empty if unknown."""
    spellings = (slugify_name(name), slugify_name(_WORD_START.sub("-", name)))
    matches = (
        pool.name
        for pool in design.nodes.pools
        if any(f"-{pool.name}-" in f"-{words}-" for words in spellings)
    )
    return max(matches, key=len, default="")


def list_design_addons(design: Design) -> Iterator[str]:
    """Yield the version-dependent add-ons that the cluster is known to run."""
    for name, (field, is_used) in _ADDON_FIELDS.items():
        if is_used(design) and not is_assumed(design.origin.assumed, field):
            yield name
    kinds = {pool.kind for pool in design.nodes.pools}
    if design.control_plane.managed and kinds != {PoolKind.AUTO_MODE}:
        unused = {
            "vpc-cni": design.network.cni != "amazonvpc",
            "kube-proxy": design.network.kube_proxy == "off",
        }
        yield from (name for name in CORE_ADDONS if not unused.get(name))


def list_unmanaged_addons(
    design: Design, managed: Collection[str], end: str, catalog: Catalog
) -> Iterator[Component]:
    """Yield the add-ons that the cluster runs but that its provisioning tool does not install."""
    are_addons_unread = is_assumed(design.origin.assumed, "addons.installed")
    for name in list_design_addons(design):
        if name in managed or (name in CORE_ADDONS and are_addons_unread):
            continue
        if name in CORE_ADDONS:
            how = (
                "The input does not list it as an EKS add-on, and EKS never upgrades the copy that "
                "it installs by default. Add it as an EKS add-on, then plan again."
            )
            yield Component(ComponentKind.ADDON, name, how, manual=True)
        else:
            how = describe_chart_upgrade(name, end, catalog)
            known = knowledge(design, _ADDON_FIELDS[name][0])
            if known.certainty is Certainty.INFERRED:
                how = f"Check whether it is installed; {known.causes[0]}. {how}"
            yield Component(ComponentKind.CHART, name, how, manual=True)


def describe_chart_upgrade(name: str, end: str, catalog: Catalog) -> str:
    """Tell the user how to upgrade a chart for which the plan has no command."""
    known = catalog.upgrades.addon(name, end)
    if known is None or not known.recommended:
        return f"Check which release supports Kubernetes {end}, and upgrade to that release."
    when = "before" if name == "karpenter" else "with"
    return f"Upgrade it {when} each step, to the recommended version that the step lists."


def list_node_pools(design: Design) -> Iterator[Component]:
    """Yield the Karpenter and Auto Mode NodePools, whose controllers replace their nodes."""
    for pool in design.nodes.pools:
        if pool.kind == PoolKind.AUTO_MODE:
            how = "EKS Auto Mode replaces the nodes after each control plane upgrade."
            yield Component(ComponentKind.NODE_POOL, pool.name, how)
        elif pool.kind == PoolKind.KARPENTER and pool.image_family == "al2":
            how = (
                "Amazon Linux 2 has no AMI for Kubernetes 1.33 or later. Before that step, select "
                "AL2023 or Bottlerocket in its EC2NodeClass, or Karpenter cannot launch nodes."
            )
            yield Component(ComponentKind.NODE_POOL, pool.name, how, manual=True)
        elif pool.kind == PoolKind.KARPENTER and pool.custom_image:
            how = "After each step, select an AMI for the new version in its EC2NodeClass."
            yield Component(ComponentKind.NODE_POOL, pool.name, how, manual=True)
        elif pool.kind == PoolKind.KARPENTER:
            how = (
                "Karpenter replaces the nodes as drifted after each control plane upgrade, if "
                "their EC2NodeClass selects the AMI by alias. Raise an alias with a fixed release "
                "to one that has AMIs for the new version. In an exported folder, run "
                "UPDATE_AMI=yes ./addons/install.sh karpenter."
            )
            yield Component(ComponentKind.NODE_POOL, pool.name, how)
