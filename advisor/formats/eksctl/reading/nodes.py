"""Reads the Fargate profiles, Auto Mode and Karpenter settings of an eksctl config."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.eksctl.reading.addons import detect_node_autoscaler
from advisor.formats.importing.node_group_merging import merge_node_groups
from advisor.formats.importing.node_groups import ImportedFargateProfile, ImportedNodeGroup
from advisor.formats.reader_context import reserve_unique_name
from advisor.model.vocabulary import (
    ImageFamily,
    Interruption,
    NodeAutoscaler,
    NodeSubnets,
    PoolKind,
)

# Import

_BUILT_IN: Final = ("general-purpose", "system")
_KARPENTER: Final = "karpenter"


def read_nodes(case: EksctlImportContext, groups: Sequence[ImportedNodeGroup]) -> None:
    """Import the node groups, Fargate profiles, Auto Mode and the node autoscaler."""
    all_zones = case.record.tree.get("placement", {}).get("zones", [])
    taken: set[str] = set()
    case.record.infer(
        "nodes.pools", [], (0,), "from the node groups and Fargate profiles in the config"
    )
    _read_node_subnet_type(case, groups)
    for pool in merge_node_groups(groups):
        pool.write(case.record, taken, all_zones)
    _read_fargate_profiles(case, taken)
    _read_auto_mode(case, taken)
    if not taken and "outpost" in case.record.tree.get("placement", {}):
        reason = "a local Outposts cluster is created without nodes, which are added later"
        case.record.assume("nodes.pools", [], reason, (0,))
    elif not taken and case.auto_mode:
        reason = "Auto Mode has no built-in NodePools; custom NodePools are not in the config"
        case.record.assume("nodes.pools", [], reason, (0,))
    _read_autoscaling(case, groups)


def _read_node_subnet_type(case: EksctlImportContext, groups: Sequence[ImportedNodeGroup]) -> None:
    """Import one subnet type for all nodes: public only if every node group is public.

    Fargate pods always run in private subnets.
    """
    flags = [pool.fields["public_ip"] for pool in groups]
    fargate = bool(case.config.get("fargateProfiles"))
    public = bool(flags) and all(each.value for each in flags) and not fargate
    word = NodeSubnets.PUBLIC.value if public else NodeSubnets.PRIVATE.value
    place = flags[0].place if flags else (0,)
    mixed = not public and any(each.value for each in flags)
    reason = (
        "the config has both public and private node groups"
        if mixed
        else "from privateNetworking on the node groups"
    )
    if mixed and fargate:
        reason = "some node groups are public, but Fargate runs in private subnets"
    if not flags:
        reason = "the config has no node groups; Fargate and Auto Mode use private subnets"
        nat = case.config.get("vpc", "nat", "gateway")
        if nat.word() == "Disable" and not case.fully_private and not fargate:
            word, place = NodeSubnets.PUBLIC.value, nat.place
            reason = (
                "the config has no node groups and NAT is disabled, so private nodes would have "
                "no egress"
            )
        subnets = case.config.get("vpc", "subnets")
        if subnets.has("public") and not subnets.has("private"):
            word, place = NodeSubnets.PUBLIC.value, subnets.place
            reason = "the config has no node groups and lists only public subnets"
    if mixed:
        case.record.assume("network.node_subnets", word, reason, place)
    else:
        case.record.infer("network.node_subnets", word, place, reason)


def _read_fargate_profiles(case: EksctlImportContext, taken: set[str]) -> None:
    for each in case.config.get("fargateProfiles").items():
        if not each.mapping():
            continue
        selectors = list(each.get("selectors").items())
        namespaces = [selector.get("namespace").word() for selector in selectors]
        labels = selectors[0].get("labels") if selectors else each.get("selectors")
        name = each.get("name").word() or "fargate"
        profile = ImportedFargateProfile(
            name, each.place, namespaces, labels.text_entries(), labels.place
        )
        karpenter = case.config.has(_KARPENTER)
        profile.write(case.record, taken, "not in the config", karpenter=karpenter)


def _read_auto_mode(case: EksctlImportContext, taken: set[str]) -> None:
    if not case.auto_mode:
        return
    stated = case.config.get("autoModeConfig", "nodePools")
    names = [name for name in stated.texts() if name in _BUILT_IN]
    if not stated:
        names = list(_BUILT_IN)
    # The system NodePool launches nodes only for pods that request it.
    name = names[0] if names else None
    if name is None:
        return
    path = f"nodes.pools[{reserve_unique_name(name, taken)}]"
    where = stated.place
    case.record.infer(
        f"{path}.kind", PoolKind.AUTO_MODE.value, where, "a built-in Auto Mode NodePool"
    )
    reason = "Auto Mode selects instance types and node counts; this value is assumed"
    case.record.assume(f"{path}.instance_types", ["m6i.large"], reason, where)
    for key, count in (("min", 0), ("desired", 0), ("max", case.fact("default_group_size"))):
        case.record.assume(f"{path}.{key}", count, reason, where)
    image = ImageFamily.BOTTLEROCKET.value
    case.record.infer(f"{path}.image_family", image, where, "Auto Mode runs Bottlerocket")
    case.record.infer(f"{path}.group_per_zone", False, where, "an Auto Mode NodePool spans all AZs")
    case.record.infer(
        f"{path}.az_rebalance", False, where, "Auto Mode does not use Auto Scaling groups"
    )


def _read_autoscaling(case: EksctlImportContext, groups: Sequence[ImportedNodeGroup]) -> None:
    engine, place, reason = detect_node_autoscaler(case)
    if place is None:
        case.record.default("autoscaling.engine", engine, reason)
    elif engine == NodeAutoscaler.CLUSTER_AUTOSCALER:  # eksctl never installs it
        case.record.suspect("autoscaling.engine", engine, place, reason)
    else:
        case.record.infer("autoscaling.engine", engine, place, reason)
    karpenter = case.config.get(_KARPENTER)
    path = "autoscaling.interruption"
    managed = any(pool.kind is PoolKind.MANAGED_NODE_GROUP for pool in groups)
    if engine == NodeAutoscaler.KARPENTER.value:
        version = karpenter.get("version")
        if version.word():
            stated = (version.word() or "").removeprefix("v")
            case.record.read("autoscaling.karpenter.version", stated, version.place)
        karpenter.get("createServiceAccount")
        case.config.get("metadata", "tags", "karpenter.sh/discovery")
        queue = karpenter.get("withSpotInterruptionQueue")
        word = Interruption.KARPENTER if queue.flag() else Interruption.NONE
        reason = "Karpenter handles interruptions only if withSpotInterruptionQueue is true"
        case.record.infer(path, word.value, queue.place, reason)
    elif managed or case.auto_mode:
        reason = "EKS drains interrupted nodes in managed node groups and Auto Mode"
        case.record.infer(path, Interruption.MANAGED.value, None, reason)
    else:
        reason = "eksctl does not install an interruption handler"
        case.record.default(path, Interruption.NONE.value, reason)
