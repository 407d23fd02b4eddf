"""Field coverage of node groups that are exported as Karpenter or Auto Mode NodePools."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.nodes.auto_mode import is_built_in
from advisor.formats.aws.writing.nodes.karpenter import (
    UNSUPPORTED_VOLUME_TYPES,
    get_karpenter_custom_ami,
    has_ami_alias,
)
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    PoolVerdictFunction,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.common_coverage import NO_ADDON
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.instance_store import assess_node_pool_store
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import (
    NodeSubnets,
    OperatingSystem,
    VolumeType,
)
from advisor.plan.nodes.volumes import resolve_node_volume

_WITH_IOPS: Final = (VolumeType.GP3, VolumeType.IO1, VolumeType.IO2)
_NO_MINIMUM: Final = "Auto Mode has no minimum node count; it scales with pod demand"
_DISRUPTION_VERDICTS: Final[dict[str, PoolVerdictFunction]] = {
    "consolidation_policy": lambda _, at: expressed(f"{at}: spec.disruption.consolidationPolicy"),
    "termination_grace_period": lambda pool, at: (
        expressed(f"{at}: spec.template.spec.terminationGracePeriod")
        if pool.termination_grace_period
        else INFORMS
    ),
}


def build_node_settings_coverage(
    own: dict[str, PoolVerdictFunction],
    draft: ExportDraft,
    place: Callable[[NodePool], tuple[ComputeForm, str]],
) -> CoverageTable:
    """Build the coverage table for node settings, choosing the verdict by node group form.

    ``own`` holds the format's verdicts for managed and self-managed node groups. ``place`` returns
    a node group's form and its path in the export.
    """
    own = own | dict.fromkeys(_DISRUPTION_VERDICTS, lambda *_: INFORMS)
    scaled = own | build_karpenter_verdicts(draft.design)

    def assessed(name: str) -> VerdictFunction:
        def verdict(pool: NodePool) -> Verdict:
            form, at = place(pool)
            match form:
                case ComputeForm.AUTO:
                    return _assess_auto_mode_field(pool, name, at, draft)
                case ComputeForm.FARGATE:
                    return INFORMS
                case ComputeForm.KARPENTER:
                    return scaled[name](pool, at)
                case _:
                    return own[name](pool, at)

        return for_pool(verdict)

    return {f"nodes.pools[].{name}": assessed(name) for name in own}


def build_karpenter_verdicts(design: Design) -> dict[str, PoolVerdictFunction]:
    """Build the verdicts for a Karpenter NodePool, keyed by node group field name.

    Fields that are missing here do not depend on the autoscaler. See ``assess_root_volume`` for the
    root volume.
    """
    private = design.network.node_subnets == NodeSubnets.PRIVATE
    return {
        "instance_types": lambda _, at: expressed(_get_requirements_path(at)),
        "zones": lambda _, at: expressed(_get_requirements_path(at)),
        "max": lambda pool, at: expressed(get_limit_path(pool, at)),
        "min": lambda *_: not_expressible(
            "Karpenter has no minimum node count; it scales with pod demand"
        ),
        "desired": _assess_desired_size,
        "spot_percent": _assess_spot_percent,
        "on_demand_base": _assess_on_demand_base,
        "group_per_zone": lambda *_: INFORMS,
        "az_rebalance": lambda *_: INFORMS,
        "rollout.max_unavailable": lambda pool, at: assess_disruption_budget(
            pool, "rollout.max_unavailable", at
        ),
        "rollout.max_unavailable_percent": lambda pool, at: assess_disruption_budget(
            pool, "rollout.max_unavailable_percent", at
        ),
        "architecture": lambda _, at: expressed(_get_requirements_path(at)),
        **_DISRUPTION_VERDICTS,
        **_build_node_class_verdicts(private),
    }


def build_karpenter_chart_coverage() -> CoverageTable:
    """Build the verdicts for the settings that only the values of Karpenter's chart can hold."""
    return {
        "autoscaling.karpenter.node_repair": only_when(bool, NO_ADDON),
        "autoscaling.karpenter.cpu_millicores": NO_ADDON,
        "autoscaling.karpenter.memory_mib": NO_ADDON,
    }


def assess_zonal_shift(design: Design, written: Verdict) -> Verdict:
    """The coverage of Karpenter's zonal shift setting; ``written`` applies if it is exported."""
    if not design.autoscaling.karpenter.zonal_shift:
        return INFORMS
    if not design.control_plane.zonal_shift:
        return not_expressible(
            "enable control_plane.zonal_shift first; without it, Karpenter would not start with "
            "this setting"
        )
    return written


def _build_node_class_verdicts(private: bool) -> dict[str, PoolVerdictFunction]:
    """Build the verdicts for the fields that an EC2NodeClass holds."""
    metadata = "spec.metadataOptions"
    no_key = not_expressible("Karpenter does not install an SSH key; use Session Manager")
    by_pods = not_expressible(
        "request the vpc.amazonaws.com/efa resource in the pods that need EFA"
    )

    def assess_public_ip(pool: NodePool, at: str) -> Verdict:
        if not private:
            return expressed(f"{at}: spec.associatePublicIPAddress")
        if pool.public_ip:
            return not_expressible("nodes in private subnets do not get public IP addresses")
        return INFORMS

    return {
        "image_family": lambda pool, at: (
            expressed(f"{at}: spec.amiSelectorTerms")
            if has_ami_alias(pool)
            else not_expressible(
                f"Karpenter has no {pool.image_family} AMI family; the export uses Amazon Linux "
                f"2023 (al2023)"
            )
        ),
        "custom_image": _assess_custom_ami,
        "public_ip": assess_public_ip,
        "max_pods": lambda pool, at: (
            INFORMS if pool.max_pods is None else expressed(f"{at}: spec.kubelet.maxPods")
        ),
        "ssh": lambda pool, _: no_key if pool.ssh else INFORMS,
        "efa": lambda pool, _: by_pods if pool.efa else INFORMS,
        "instance_store": lambda pool, at: assess_node_pool_store(
            pool, expressed(f"{at}: spec.instanceStorePolicy")
        ),
        "imds.tokens": lambda _, at: expressed(f"{at}: {metadata}.httpTokens"),
        "imds.hops": lambda _, at: expressed(f"{at}: {metadata}.httpPutResponseHopLimit"),
    }


def get_limit_path(pool: NodePool, at: str) -> str:
    """Return where the maximum size is. A NodePool that chooses its instances counts vCPUs."""
    return f"{at}: spec.limits.{'cpu' if pool.instance_categories else 'nodes'}"


def _get_requirements_path(at: str) -> str:
    return f"{at}: spec.template.spec.requirements"


def _assess_spot_percent(pool: NodePool, at: str) -> Verdict:
    if 0 < pool.spot_percent < 100:
        note = (
            "Karpenter cannot keep a fixed Spot percentage. The export caps an On-Demand "
            "NodePool at its share of the desired size; all further nodes are Spot"
        )
        return approximated(_get_requirements_path(at), note)
    return expressed(_get_requirements_path(at))


def _assess_desired_size(pool: NodePool, at: str) -> Verdict:
    if 0 < pool.spot_percent < 100:
        return approximated(
            f"{at}: spec.limits.nodes",
            "Karpenter has no desired size; the export uses this value to calculate the node "
            "limit of the On-Demand NodePool",
        )
    return INFORMS


def _assess_on_demand_base(pool: NodePool, at: str) -> Verdict:
    if not pool.spot_percent:
        return INFORMS
    if not pool.on_demand_base:
        return INFORMS
    note = (
        f'Karpenter launches On-Demand nodes from NodePool "{pool.name}-on-demand" until it '
        f"reaches its node limit, and then launches Spot nodes"
    )
    return approximated(f"{at}: spec.limits.nodes", note)


def _assess_custom_ami(pool: NodePool, at: str) -> Verdict:
    if not pool.custom_image:
        return INFORMS
    if get_karpenter_custom_ami(pool):
        return expressed(f"{at}: spec.amiSelectorTerms")
    return not_expressible("Karpenter requires an AMI ID (ami-...) and a supported AMI family")


def assess_root_volume(volume: Volume, name: str, target: str) -> Verdict:
    """Assess the root volume field ``name``, which is exported at ``target``."""
    match name:
        case "type" if volume.type in UNSUPPORTED_VOLUME_TYPES:
            return not_expressible(
                f"Karpenter does not support {volume.type} volumes; the export uses gp3"
            )
        case "iops" if volume.iops is None or volume.type not in _WITH_IOPS:
            return INFORMS
        case "throughput_mibps" if volume.throughput_mibps is None or volume.type != VolumeType.GP3:
            return INFORMS
        case _:
            return expressed(target)


def assess_disruption_budget(pool: NodePool, name: str, at: str) -> Verdict:
    """Assess a rollout limit. If both are set, the node count wins over the percentage."""
    number, percent = pool.rollout.max_unavailable, pool.rollout.max_unavailable_percent
    if (number if name == "rollout.max_unavailable" else percent) is None:
        return INFORMS
    if name != "rollout.max_unavailable" and number is not None:
        return not_expressible(
            "the export ignores the percentage and uses rollout.max_unavailable, because only "
            "one limit can be set"
        )
    return expressed(f"{at}: spec.disruption.budgets")


def _assess_auto_mode_field(pool: NodePool, name: str, at: str, draft: ExportDraft) -> Verdict:
    """Assess the field ``name`` of a built-in or custom Auto Mode NodePool."""
    if name.startswith("root."):
        return _assess_auto_mode_volume(pool, name.removeprefix("root."), draft)
    match name:
        case "max_pods" if pool.max_pods is not None:
            return not_expressible("Auto Mode sets the maximum number of pods on a node")
        case "instance_store":  # it sets up RAID0 by itself
            return assess_node_pool_store(pool, INFORMS)
        case "os" if pool.os != OperatingSystem.LINUX:
            return not_expressible("Auto Mode supports only Linux")
        case "public_ip" if pool.public_ip:
            return approximated("", "the subnet decides whether Auto Mode nodes get a public IP")
        case _ if is_built_in(pool, draft):
            return _assess_built_in_field(pool, name)
        case _:
            return _assess_custom_field(pool, name, at)


def _assess_auto_mode_volume(pool: NodePool, name: str, draft: ExportDraft) -> Verdict:
    """The coverage of one root volume field, given that nodes use the default NodeClass."""
    created = resolve_node_volume(pool, draft.design, draft.catalog)
    if getattr(pool.root, name) in (None, getattr(created, name)):
        return INFORMS
    return not_expressible(
        f"Auto Mode nodes get an encrypted {created.size_gib} GiB gp3 volume, and the cost "
        f"estimate assumes that size; to change it, set ephemeralStorage in a custom NodeClass"
    )


def _assess_built_in_field(pool: NodePool, name: str) -> Verdict:
    """Assess the field ``name`` of a built-in Auto Mode NodePool, which cannot be edited."""
    if name == "min" and pool.min:
        return approximated("", _NO_MINIMUM)
    limits = {
        "rollout.max_unavailable": pool.rollout.max_unavailable,
        "rollout.max_unavailable_percent": pool.rollout.max_unavailable_percent,
    }
    if limits.get(name) is not None:
        return approximated("", "a built-in Auto Mode NodePool has its own disruption budget")
    return INFORMS


def _assess_custom_field(pool: NodePool, name: str, at: str) -> Verdict:
    """Assess the field ``name`` of a custom Auto Mode NodePool."""
    match name:
        case "architecture":
            return expressed(_get_requirements_path(at))
        case "spot_percent":
            return _assess_spot_percent(pool, at)
        case "on_demand_base":
            return _assess_on_demand_base(pool, at)
        case "desired":
            return _assess_desired_size(pool, at)
        case "min" if pool.min:
            return not_expressible(_NO_MINIMUM)
        case "rollout.max_unavailable" | "rollout.max_unavailable_percent":
            return assess_disruption_budget(pool, name, at)
        case "consolidation_policy" | "termination_grace_period":
            return _DISRUPTION_VERDICTS[name](pool, at)
        case _:
            return INFORMS
