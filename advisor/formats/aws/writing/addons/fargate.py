"""The Fargate profiles that add-ons need, in addition to those of the design's Fargate pools."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from advisor.addons.capacity import runs_karpenter_on_fargate
from advisor.formats.aws.writing.addons.installation import (
    resolve_eks_installation,
    waits_for_karpenter,
)
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.nodes.pools import get_fargate_profile_name
from advisor.formats.aws.writing.resource_selection import filter_pools_by_form, is_fargate_only
from advisor.formats.exporting.bundle_model.description import SMOKE_NAMESPACE
from advisor.formats.exporting.draft import ExportDraft, reserve_name
from advisor.formats.importing.node_groups import ADDON_PROFILE

_MAX_SELECTORS: Final = 5
"""Per profile (Amazon EKS quotas)."""


class FargateSelector(NamedTuple):
    """The pods of one namespace that have all ``labels``."""

    namespace: str
    labels: Mapping[str, str]


class AddonProfile(NamedTuple):
    """A Fargate profile with the design field that causes it and a comment."""

    name: str
    selectors: list[FargateSelector]
    path: str
    why: str


def list_addon_profiles(draft: ExportDraft) -> Iterator[AddonProfile]:
    """Yield a profile for each group of add-on pods that no EC2 node can run."""
    design = draft.design
    pools = filter_pools_by_form(design, ComputeForm.FARGATE)
    taken = {get_fargate_profile_name(pool) for pool in pools}
    if runs_karpenter_on_fargate(design):
        name = "karpenter-controller" if "karpenter" in taken else "karpenter"
        why = "Runs Karpenter on Fargate, separate from the nodes that it manages."
        selectors = [FargateSelector("karpenter", {})]
        yield AddonProfile(name, selectors, "autoscaling.karpenter.runs_on", why)
    if design.origin.running:
        return  # the add-ons of a running cluster already have their capacity
    selectors, why = [], ""
    if is_fargate_only(draft):
        addons = resolve_eks_installation(draft).addons
        examples = (
            manifest["metadata"]["name"]
            for each in addons
            for manifest in each.examples
            if manifest["kind"] == "Namespace"
        )
        namespaces = dict.fromkeys(
            (*(each.namespace for each in addons), SMOKE_NAMESPACE, *examples)
        )
        selectors = [FargateSelector(each, {}) for each in namespaces if each != "kube-system"]
        why = "The cluster has no EC2 nodes, so the add-ons run on Fargate too."
    elif runs_karpenter_on_fargate(design) and waits_for_karpenter(design):
        selectors = [FargateSelector("kube-system", {"k8s-app": "kube-dns"})]
        why = "CoreDNS must run before Karpenter launches the first node."
    for start in range(0, len(selectors), _MAX_SELECTORS):
        name = reserve_name(ADDON_PROFILE, taken)
        yield AddonProfile(name, selectors[start : start + _MAX_SELECTORS], "", why)
