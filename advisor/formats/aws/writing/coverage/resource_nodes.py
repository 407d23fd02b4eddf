"""Coverage of node group fields in the exports that declare AWS resources."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from advisor.formats.aws.writing.coverage.node_groups import (
    ExportedLabels,
    NodeGroupCoverageTerms,
    assess_capped_volume_setting,
    build_eks_node_group_coverage,
)
from advisor.formats.aws.writing.coverage.node_pools import (
    assess_disruption_budget,
    assess_root_volume,
)
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.nodes import root_volumes
from advisor.formats.aws.writing.nodes.amis import (
    choose_ami_family,
    choose_ami_type,
    choose_managed_ami_family,
    get_custom_ami,
)
from advisor.formats.aws.writing.nodes.auto_mode import is_built_in
from advisor.formats.aws.writing.nodes.pools import get_allowed_node_labels
from advisor.formats.aws.writing.nodes.root_volumes import choose_bootable_volume_type
from advisor.formats.aws.writing.nodes.user_data import prepares_instance_store
from advisor.formats.aws.writing.resource_selection import get_compute_form, has_auto_scaling_group
from advisor.formats.aws.writing.stacks.intrinsics import to_logical_id
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    PoolVerdictFunction,
    State,
    Verdict,
    approximated,
    expressed,
    not_expressible,
)
from advisor.formats.exporting.draft import (
    ExportDraft,
    has_private_nodes,
    is_windows_pool,
    spans_zones,
)
from advisor.formats.exporting.instance_store import assess_instance_store
from advisor.model.sections.infrastructure import NodePool, Volume


def get_node_group_path(pool: NodePool, draft: ExportDraft) -> str:
    """Return the path of ``pool`` in the export; ``*`` is a placeholder for the AZ letter."""
    match get_compute_form(pool, draft.design):
        case ComputeForm.MANAGED | ComputeForm.SELF_MANAGED:
            return to_logical_id(pool.name) + ("*Group" if pool.group_per_zone else "Group")
        case ComputeForm.FARGATE:
            return to_logical_id(pool.name, "profile")
        case ComputeForm.KARPENTER:
            return draft.file("karpenter")
        case ComputeForm.AUTO:
            built_in = is_built_in(pool, draft)
            return "Cluster.ComputeConfig.NodePools" if built_in else draft.file("nodepools")


def _get_exported_labels(
    pool: NodePool, kind: ComputeForm, reserved_keys: frozenset[str] = frozenset()
) -> ExportedLabels:
    if kind == ComputeForm.MANAGED:
        labels = get_allowed_node_labels(pool)
        kept = {key: value for key, value in labels.items() if key not in reserved_keys}
        return ExportedLabels(kept, ".Labels")
    keys = {
        ComputeForm.FARGATE: ".Selectors[].Labels",
        ComputeForm.SELF_MANAGED: "Template.UserData",
    }
    return ExportedLabels(get_allowed_node_labels(pool), keys.get(kind, ": metadata.labels"))


_COVERAGE_TERMS: Final = NodeGroupCoverageTerms(
    maker="EKS",
    document="export",
    profile_name="FargateProfile.FargateProfileName",
    name_note="the export names the node group's resources and instances after the node group",
    labels=_get_exported_labels,
    no_own_group=(
        "the node group is exported as a managed node group, so Windows nodes join without scripts"
    ),
    no_docker="the export ignores this setting, because EKS AMIs use containerd",
    no_own_version="the export uses the same Kubernetes version for the cluster and its nodes",
    types=".InstanceTypes",
    single_type="Template.InstanceType",
    mixed_types=".MixedInstancesPolicy.LaunchTemplate.Overrides",
    minimum=".MinSize",
    desired=".DesiredSize",
    maximum=".MaxSize",
    zones=".Subnets",
    taints=".Taints",
    spot=".CapacityType",
    spot_share=".MixedInstancesPolicy.InstancesDistribution",
    on_demand_base=".MixedInstancesPolicy.InstancesDistribution",
    system=".AmiType",
    repair=".NodeRepairConfig",
    in_own_group={
        ".DesiredSize": ".DesiredCapacity",
        ".Subnets": ".VPCZoneIdentifier",
        ".Taints": "Template.UserData",
    },
)


def build_node_coverage(draft: ExportDraft, reserved_labels: frozenset[str]) -> CoverageTable:
    """Build the coverage table for ``nodes``."""

    def place(pool: NodePool) -> tuple[ComputeForm, str]:
        return get_compute_form(pool, draft.design), get_node_group_path(pool, draft)

    return build_eks_node_group_coverage(
        draft,
        replace(
            _COVERAGE_TERMS, labels=partial(_get_exported_labels, reserved_keys=reserved_labels)
        ),
        place,
        _build_instance_verdicts(draft)
        | _build_root_volume_verdicts(draft)
        | _build_node_replacement_verdicts(draft),
    )


def _build_instance_verdicts(draft: ExportDraft) -> dict[str, PoolVerdictFunction]:
    return {
        "image_family": lambda pool, at: _assess_ami_family(pool, at, draft),
        "custom_image": _assess_custom_ami,
        "public_ip": lambda pool, _: _assess_public_ip(pool, draft),
        "max_pods": _assess_max_pods,
        "ssh": _assess_ssh,
        "efa": _assess_efa,
        "instance_store": lambda pool, at: assess_instance_store(
            pool, f"{at}Template.UserData" if prepares_instance_store(pool) else None
        ),
        "imds.tokens": lambda _, at: expressed(f"{at}Template.MetadataOptions.HttpTokens"),
        "imds.hops": lambda _, at: expressed(
            f"{at}Template.MetadataOptions.HttpPutResponseHopLimit"
        ),
    }


def _assess_ami_family(pool: NodePool, at: str, draft: ExportDraft) -> Verdict:
    if is_windows_pool(pool):
        return INFORMS
    managed = get_compute_form(pool, draft.design) == ComputeForm.MANAGED
    started = choose_managed_ami_family(pool) if managed else choose_ami_family(pool)
    kept = started == pool.image_family
    fallen = managed and not choose_ami_type(pool, draft.catalog).startswith(f"{started}_".upper())
    if kept and (get_custom_ami(pool) or not fallen):
        return expressed(
            f"{at}.AmiType" if managed and not get_custom_ami(pool) else f"{at}Template.ImageId"
        )
    why = "for this accelerator" if fallen else "that joins the cluster automatically"
    return not_expressible(
        f"EKS has no {pool.image_family} AMI {why}; the export uses Amazon Linux 2023 (al2023)"
    )


def _assess_custom_ami(pool: NodePool, at: str) -> Verdict:
    if not pool.custom_image:
        return INFORMS
    if get_custom_ami(pool):
        return expressed(f"{at}Template.ImageId")
    return not_expressible(
        "a custom AMI requires an AMI ID (ami-...) and an AMI family that joins the cluster "
        "without scripts: Amazon Linux 2023 or Bottlerocket"
    )


def _assess_public_ip(pool: NodePool, draft: ExportDraft) -> Verdict:
    if has_private_nodes(draft.design):
        lost = not_expressible("nodes in private subnets do not get public IP addresses")
        return lost if pool.public_ip else INFORMS
    target = "Subnet.MapPublicIpOnLaunch"
    if pool.public_ip:
        return expressed(target)
    return approximated(target, "the public node subnets assign a public IP to every instance")


def _assess_max_pods(pool: NodePool, at: str) -> Verdict:
    if pool.max_pods is None:
        return INFORMS
    if is_windows_pool(pool):
        return not_expressible("EKS sets the maximum number of pods on Windows nodes")
    return expressed(f"{at}Template.UserData")


def _assess_ssh(pool: NodePool, at: str) -> Verdict:
    if not pool.ssh:
        return INFORMS
    return expressed(
        f"{at}Template.KeyName", "provide the name of an EC2 key pair for SSH when you deploy"
    )


def _assess_efa(pool: NodePool, at: str) -> Verdict:
    if not pool.efa:
        return INFORMS
    return expressed(f"{at}Template.NetworkInterfaces")


def _build_root_volume_verdicts(draft: ExportDraft) -> dict[str, PoolVerdictFunction]:
    def of(name: str, assessor: Callable[[Volume, str], Verdict]) -> PoolVerdictFunction:
        def verdict(pool: NodePool, at: str) -> Verdict:
            if get_compute_form(pool, draft.design) == ComputeForm.KARPENTER:
                return assess_root_volume(pool.root, name, f"{at}: spec.blockDeviceMappings[].ebs")
            return assessor(pool.root, f"{at}Template.BlockDeviceMappings[].Ebs")

        return verdict

    return {
        "root.type": of("type", _assess_volume_type),
        "root.size_gib": of("size_gib", lambda _, at: expressed(f"{at}.VolumeSize")),
        "root.encrypted": of("encrypted", lambda _, at: expressed(f"{at}.Encrypted")),
        "root.iops": of(
            "iops",
            lambda volume, at: assess_capped_volume_setting(
                volume.iops, root_volumes.cap_iops(volume, draft), f"{at}.Iops", "IOPS", "EBS"
            ),
        ),
        "root.throughput_mibps": of(
            "throughput_mibps",
            lambda volume, at: assess_capped_volume_setting(
                volume.throughput_mibps,
                root_volumes.cap_throughput(volume, draft),
                f"{at}.Throughput",
                "MiB/s",
                "EBS",
            ),
        ),
    }


def _assess_volume_type(volume: Volume, at: str) -> Verdict:
    if choose_bootable_volume_type(volume.type) == volume.type:
        return expressed(f"{at}.VolumeType")
    return not_expressible(f"{volume.type} root volumes are not exported; gp3 is used instead")


# Node replacement and rebalancing.


def _build_node_replacement_verdicts(draft: ExportDraft) -> dict[str, PoolVerdictFunction]:
    """Build the verdicts for rollouts, AZ rebalancing and warm pools, keyed by field name."""

    def limit(name: str) -> PoolVerdictFunction:
        return lambda pool, at: _assess_max_unavailable(pool, at, draft, name)

    return {
        "rollout.max_unavailable": limit("max_unavailable"),
        "rollout.max_unavailable_percent": limit("max_unavailable_percent"),
        "az_rebalance": lambda pool, _: _assess_az_rebalance(pool, draft),
        "warm_pool": lambda pool, at: _assess_warm_pool(pool, at, draft),
    }


def _assess_max_unavailable(pool: NodePool, at: str, draft: ExportDraft, name: str) -> Verdict:
    verdict = assess_disruption_budget(pool, f"rollout.{name}", at)
    if verdict.state != State.EXPRESSED:
        return verdict
    if not getattr(pool.rollout, name):
        return not_expressible(
            "EKS must replace at least one node at a time during an update, so its default of 1 "
            "node applies"
        )
    if get_compute_form(pool, draft.design) == ComputeForm.SELF_MANAGED:
        if name == "max_unavailable":
            target = f"{at}.UpdatePolicy.AutoScalingRollingUpdate.MaxBatchSize"
            return approximated(
                target,
                "this rolling update limit applies to each Auto Scaling group; nodes are "
                "drained first only if the Node Termination Handler runs",
            )
        return not_expressible(
            "self-managed node groups do not support a percentage here; set "
            "rollout.max_unavailable to a node count"
        )
    field = "MaxUnavailable" if name == "max_unavailable" else "MaxUnavailablePercentage"
    return expressed(
        f"{at}.UpdateConfig.{field}",
        "this rolling update limit applies separately to each exported node group",
    )


def _assess_az_rebalance(pool: NodePool, draft: ExportDraft) -> Verdict:
    if not spans_zones(pool, draft.design):
        return INFORMS
    if pool.az_rebalance or not has_auto_scaling_group(pool, draft.design):
        return INFORMS
    return not_expressible(
        "CloudFormation cannot disable AZ rebalancing. Run aws autoscaling suspend-processes "
        "--scaling-processes AZRebalance, or use one node group per AZ"
    )


def _assess_warm_pool(pool: NodePool, at: str, draft: ExportDraft) -> Verdict:
    if not pool.warm_pool:
        return INFORMS
    if get_compute_form(pool, draft.design) == ComputeForm.KARPENTER:
        return not_expressible("Karpenter does not support warm pools")
    if pool.spot_percent:
        return not_expressible("warm pools do not support Spot Instances")
    return approximated(
        f"{at}: warm pool",
        "the warm pool size is split across the exported node groups and rounded up",
    )
