"""How the eksctl export covers node group fields, where it differs from other EKS targets."""

from __future__ import annotations

from collections.abc import Callable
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
from advisor.formats.aws.writing.nodes.auto_mode import is_built_in
from advisor.formats.aws.writing.nodes.pools import get_allowed_node_labels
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
from advisor.formats.eksctl import node_groups
from advisor.formats.eksctl.capabilities import get_node_group_form, uses_private_subnets
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.node_groups import suspends_az_rebalance
from advisor.formats.exporting.draft import spans_zones
from advisor.formats.exporting.instance_store import assess_instance_store
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool, Volume


def get_node_group_export_path(pool: NodePool, draft: EksctlExportContext) -> str:
    """Return the location of a node group in the export."""
    prefix = f"{draft.file('nodegroups')}: " if uses_auto_mode(draft.design) else ""
    match get_node_group_form(pool, draft.design):
        case ComputeForm.MANAGED:
            return f"{prefix}managedNodeGroups[]"
        case ComputeForm.SELF_MANAGED:
            return f"{prefix}nodeGroups[]"
        case ComputeForm.FARGATE:
            return "fargateProfiles[]"
        case ComputeForm.KARPENTER:
            return draft.file("karpenter")
        case ComputeForm.AUTO:
            built_in = is_built_in(pool, draft)
            return "autoModeConfig.nodePools" if built_in else draft.file("nodepools")


def _get_exported_labels(pool: NodePool, kind: ComputeForm) -> ExportedLabels:
    return ExportedLabels(
        get_allowed_node_labels(pool),
        ".selectors[].labels" if kind == ComputeForm.FARGATE else ".labels",
    )


_WORDS: Final = NodeGroupCoverageTerms(
    maker="eksctl",
    document="config",
    profile_name="fargateProfiles[].name",
    labels=_get_exported_labels,
    no_own_group="eksctl does not support self-managed node groups in an IPv6 cluster",
    no_docker="eksctl does not support Docker; EKS AMIs run containerd",
    no_own_version="eksctl creates node groups with the cluster's Kubernetes version",
    name=".name",
    types=".instanceTypes",
    single_type=".instanceType",
    mixed_types=".instancesDistribution.instanceTypes",
    minimum=".minSize",
    desired=".desiredCapacity",
    maximum=".maxSize",
    zones=".availabilityZones",
    taints=".taints",
    spot=".spot",
    spot_share=".instancesDistribution.onDemandPercentageAboveBaseCapacity",
    on_demand_base=".instancesDistribution.onDemandBaseCapacity",
    system=".amiFamily",
    repair=".nodeRepairConfig",
    in_own_group={},
)


def build_node_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for ``nodes``."""

    def place(pool: NodePool) -> tuple[ComputeForm, str]:
        return get_node_group_form(pool, draft.design), get_node_group_export_path(pool, draft)

    return build_eks_node_group_coverage(
        draft,
        _WORDS,
        place,
        _build_instance_setting_coverage(draft)
        | _build_root_volume_coverage(draft)
        | _build_node_replacement_coverage(draft),
    )


def _build_instance_setting_coverage(draft: EksctlExportContext) -> dict[str, PoolVerdictFunction]:
    def public_ip(pool: NodePool, at: str) -> Verdict:
        if uses_private_subnets(pool, draft.design):
            lost = not_expressible("nodes in private subnets do not get public IP addresses")
            return lost if pool.public_ip else INFORMS
        if pool.public_ip:
            return expressed(f"{at}.privateNetworking")
        return approximated(
            f"{at}.privateNetworking",
            "eksctl's public subnets assign a public IP address to every node",
        )

    def max_pods(pool: NodePool, at: str) -> Verdict:
        kind = get_node_group_form(pool, draft.design)
        if pool.max_pods is None:
            return INFORMS
        if kind == ComputeForm.MANAGED and node_groups.get_exportable_custom_ami(pool, kind):
            return not_expressible(
                "eksctl does not support maxPodsPerNode on a managed node group with a custom AMI"
            )
        return expressed(f"{at}.maxPodsPerNode")

    return {
        "image_family": _assess_ami_family,
        "custom_image": lambda pool, at: _assess_custom_ami(pool, at, draft),
        "public_ip": public_ip,
        "max_pods": max_pods,
        "ssh": lambda pool, at: _assess_ssh(pool, at, draft),
        "efa": _assess_efa,
        "instance_store": lambda pool, at: assess_instance_store(
            pool, node_groups.build_instance_store_config(pool) and f"{at}.overrideBootstrapCommand"
        ),
        "imds.tokens": _assess_imds_tokens,
        "imds.hops": _assess_imds_hop_limit,
    }


def _assess_ami_family(pool: NodePool, at: str) -> Verdict:
    if node_groups.is_ami_family_supported(pool):
        return expressed(f"{at}.amiFamily")
    return not_expressible(
        f"eksctl does not support {pool.image_family} AMIs; the export uses "
        f"{node_groups.AMAZON_LINUX}"
    )


def _assess_custom_ami(pool: NodePool, at: str, draft: EksctlExportContext) -> Verdict:
    kind = get_node_group_form(pool, draft.design)
    if not pool.custom_image:
        return INFORMS
    if node_groups.get_exportable_custom_ami(pool, kind):
        return expressed(f"{at}.ami")
    return not_expressible(
        "for a custom AMI, eksctl requires an AMI ID (ami-...). AMI families other than Amazon "
        "Linux 2023 and Bottlerocket also need overrideBootstrapCommand"
    )


def _assess_ssh(pool: NodePool, at: str, draft: EksctlExportContext) -> Verdict:
    if not pool.ssh:
        return INFORMS
    ranges = "the VPC" if uses_private_subnets(pool, draft.design) else "the internet"
    return approximated(
        f"{at}.ssh",
        f"the export installs the SSH key ~/.ssh/id_rsa.pub and opens port 22 to {ranges}",
    )


def _assess_efa(pool: NodePool, at: str) -> Verdict:
    if not pool.efa:
        return INFORMS
    return expressed(f"{at}.efaEnabled")


def _assess_imds_tokens(pool: NodePool, at: str) -> Verdict:
    if pool.imds.hops < node_groups.DEFAULT_HOPS and pool.imds.tokens != "required":
        return approximated(
            f"{at}.disableIMDSv1",
            "the export requires IMDSv2, because eksctl enforces it when the hop limit is 1",
        )
    return expressed(f"{at}.disableIMDSv1")


def _assess_imds_hop_limit(pool: NodePool, at: str) -> Verdict:
    if pool.imds.hops > node_groups.DEFAULT_HOPS:
        return approximated(
            f"{at}.disablePodIMDS",
            "the export sets the IMDS hop limit to 2, because eksctl supports only 1 or 2",
        )
    return expressed(f"{at}.disablePodIMDS")


def _build_root_volume_coverage(draft: EksctlExportContext) -> dict[str, PoolVerdictFunction]:
    def of(
        name: str, assess_field: Callable[[Volume, str], Verdict], manifest: str
    ) -> PoolVerdictFunction:
        def verdict(pool: NodePool, at: str) -> Verdict:
            if get_node_group_form(pool, draft.design) == ComputeForm.KARPENTER:
                return assess_root_volume(
                    pool.root, name, f"{at}: spec.blockDeviceMappings{manifest}"
                )
            return assess_field(pool.root, at)

        return verdict

    catalog = draft.catalog
    return {
        "root.type": of("type", _assess_volume_type, "[].ebs.volumeType"),
        "root.size_gib": of(
            "size_gib", lambda _, at: expressed(f"{at}.volumeSize"), "[].ebs.volumeSize"
        ),
        "root.encrypted": of(
            "encrypted", lambda _, at: expressed(f"{at}.volumeEncrypted"), "[].ebs.encrypted"
        ),
        "root.iops": of(
            "iops",
            lambda volume, at: assess_capped_volume_setting(
                volume.iops,
                node_groups.clamp_root_iops(volume, catalog),
                f"{at}.volumeIOPS",
                "IOPS",
                "eksctl",
            ),
            "[].ebs.iops",
        ),
        "root.throughput_mibps": of(
            "throughput_mibps",
            lambda volume, at: assess_capped_volume_setting(
                volume.throughput_mibps,
                node_groups.clamp_root_throughput(volume, catalog),
                f"{at}.volumeThroughput",
                "MiB/s",
                "eksctl",
            ),
            "[].ebs.throughput",
        ),
    }


def _assess_volume_type(volume: Volume, at: str) -> Verdict:
    if volume.type in node_groups.ROOT_VOLUMES:
        return expressed(f"{at}.volumeType")
    return not_expressible(f"eksctl does not support {volume.type} volumes; the export uses gp3")


# Node replacement and rebalancing


def _build_node_replacement_coverage(draft: EksctlExportContext) -> dict[str, PoolVerdictFunction]:
    """Cover rollout, AZ rebalancing and warm pools, keyed by node group field."""

    def limit(name: str) -> PoolVerdictFunction:
        return lambda pool, at: _assess_max_unavailable(pool, at, draft, name)

    return {
        "rollout.max_unavailable": limit("max_unavailable"),
        "rollout.max_unavailable_percent": limit("max_unavailable_percent"),
        "az_rebalance": lambda pool, at: _assess_az_rebalance(pool, at, draft),
        "warm_pool": lambda pool, _: (
            not_expressible(
                "eksctl does not support warm pools; export to CloudFormation to use one"
            )
            if pool.warm_pool
            else INFORMS
        ),
    }


def _assess_max_unavailable(
    pool: NodePool, at: str, draft: EksctlExportContext, name: str
) -> Verdict:
    verdict = assess_disruption_budget(pool, f"rollout.{name}", at)
    if verdict.state != State.EXPRESSED:
        return verdict
    if get_node_group_form(pool, draft.design) == ComputeForm.SELF_MANAGED:
        return not_expressible(
            "eksctl has no rolling update for self-managed node groups; replace them with new "
            "groups, one at a time"
        )
    if not getattr(pool.rollout, name):
        return not_expressible(
            "EKS must replace at least one node at a time during an update, so its default of 1 "
            "node applies"
        )
    field = "maxUnavailable" if name == "max_unavailable" else "maxUnavailablePercentage"
    return expressed(
        f"{at}.updateConfig.{field}",
        "this rolling update limit applies separately to each exported node group",
    )


def _assess_az_rebalance(pool: NodePool, at: str, draft: EksctlExportContext) -> Verdict:
    if not spans_zones(pool, draft.design):
        return INFORMS
    target = f"{at}.asgSuspendProcesses"
    if pool.az_rebalance and suspends_az_rebalance(draft, pool):
        return approximated(
            target, "AZRebalance is suspended, because it conflicts with Cluster Autoscaler"
        )
    return expressed(target)
