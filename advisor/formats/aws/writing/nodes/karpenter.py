"""Build Karpenter NodePools and EC2NodeClasses. Auto Mode uses the same NodePool API."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any, Final

from advisor.addons.pins import find_pinned_version
from advisor.formats.aws.writing.features import add_patch_version
from advisor.formats.aws.writing.nodes.amis import get_data_device
from advisor.formats.aws.writing.nodes.pools import get_allowed_node_labels, get_valid_taints
from advisor.formats.exporting.comments import Documents, strip_comments
from advisor.formats.exporting.draft import (
    LONGEST_NAME,
    ExportDraft,
    drop_none_values,
    has_private_nodes,
    is_windows_pool,
    reserve_name,
)
from advisor.formats.exporting.shell import format_command
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ConsolidationPolicy,
    ImageFamily,
    InstanceStore,
    NodeSubnets,
    PoolKind,
    SubnetRole,
    VolumeType,
)
from advisor.plan.capacity.instance_ranges import InstanceRange, find_instance_range
from advisor.plan.karpenter.node_pool_limits import (
    NodePoolLimit,
    NodePoolRole,
    list_node_pool_limits,
)
from advisor.plan.layout import pool_zones, subnets
from advisor.text import pluralize

UNSUPPORTED_VOLUME_TYPES: Final = (VolumeType.STANDARD, VolumeType.GP3A, VolumeType.IO2A)
DISCOVERY_TAG: Final = "karpenter.sh/discovery"
"""The tag that Karpenter uses to discover subnets."""

_FALLBACK_VERSION: Final = "1.0.0"
"""The version for Kubernetes releases that predate the catalog's compatibility table.

For releases newer than the table, ``check_releases`` requires an explicit Karpenter version.
"""
_BASE_WEIGHT: Final = 50
_RANGE_WEIGHT: Final = 10
_AUTO_MODE_LARGE_WEIGHT: Final = 5
"""Above the built-in NodePools, which may launch another architecture or generation."""
_ALIASES: Final = {
    ImageFamily.AL2023: "al2023",
    ImageFamily.BOTTLEROCKET: "bottlerocket",
    ImageFamily.WINDOWS: "windows2022",
}
_RELEASE_PLACEHOLDERS: Final = {"al2023": "AL2023_RELEASE", "bottlerocket": "BOTTLEROCKET_RELEASE"}
"""Karpenter advises against @latest in production (karpenter.sh/docs/tasks/managing-amis)."""
_FAMILIES: Final = {
    "al2023": "AL2023",
    "bottlerocket": "Bottlerocket",
    "windows2022": "Windows2022",
}


def choose_karpenter_version(draft: ExportDraft) -> str:
    """Return the chart version: the design's, the pinned one, or the oldest that is compatible."""
    stated, kubernetes = draft.design.autoscaling.karpenter.version, draft.design.kubernetes.version
    pinned = find_pinned_version("karpenter", kubernetes)
    oldest = draft.catalog.calendar.karpenter_min(kubernetes)
    return add_patch_version(stated or pinned or oldest or _FALLBACK_VERSION)


def build_karpenter_node_pools(
    draft: ExportDraft,
    pool: NodePool,
    *,
    suffix: str = "",
    weight: Any = None,
    node_class: dict[str, str] | None = None,
) -> Iterator[dict[str, Any]]:
    """The NodePools of ``pool``; ``suffix`` and ``weight`` apply to the main one."""
    if weight is None and find_instance_range(pool, draft.design, draft.catalog):
        reason = "Preferred over the NodePool for larger nodes."
        weight = draft.with_pool_comment(pool, "kind", _RANGE_WEIGHT, reason)
    for limit in list_node_pool_limits(pool, draft.design, draft.catalog):
        ending, own_weight, capacity = suffix, weight, get_capacity_types(pool)
        if limit.role is NodePoolRole.ON_DEMAND:
            nodes = f"{limit.nodes} On-Demand {pluralize('node', limit.nodes)}"
            reason = f"Used first, up to its limit of {nodes}."
            ending, capacity = "-on-demand", ["on-demand"]
            own_weight = draft.with_pool_comment(pool, "on_demand_base", _BASE_WEIGHT, reason)
        elif limit.role is NodePoolRole.LARGE:
            ending = "-large"
            own_weight = _AUTO_MODE_LARGE_WEIGHT if pool.kind == PoolKind.AUTO_MODE else None
        yield build_node_pool_manifest(
            draft,
            pool,
            _derive_name(draft, pool, ending),
            _build_limits(draft, pool, limit),
            capacity,
            weight=own_weight,
            node_class=node_class,
            any_size=limit.role is NodePoolRole.LARGE,
        )


def _build_limits(draft: ExportDraft, pool: NodePool, limit: NodePoolLimit) -> dict[str, Any]:
    vcpus = str(limit.vcpus)
    if limit.role is NodePoolRole.LARGE:
        reason = "For pods that the preferred NodePool cannot take, by their size or its limit."
        return {"cpu": draft.with_pool_comment(pool, "instance_categories", vcpus, reason)}
    if not limit.limits_nodes:
        reason = f"The vCPUs of {limit.nodes} x {pool.instance_types[0]}."
        return {"cpu": draft.with_pool_comment(pool, "max", vcpus, reason)}
    nodes = draft.with_pool_comment(pool, "max", str(limit.nodes), "Maximum number of nodes.")
    # Karpenter does not count limits.nodes down within one batch of pods, so vCPUs limit too.
    return {"nodes": nodes} if limit.vcpus is None else {"nodes": nodes, "cpu": vcpus}


def _derive_name(draft: ExportDraft, pool: NodePool, suffix: str) -> str:
    """The pool's name with ``suffix``, numbered if another pool already has that name."""
    taken = {other.name for other in draft.design.nodes.pools if other.name != pool.name}
    return reserve_name(pool.name[: LONGEST_NAME - len(suffix)] + suffix, taken)


def get_capacity_types(pool: NodePool) -> list[str]:
    """Return the allowed capacity types. If both are allowed, Karpenter prefers Spot."""
    if pool.spot_percent == 0:
        return ["on-demand"]
    # A NodePool that chooses its instances falls back to On-Demand while EC2 has no Spot capacity.
    is_spot_only = pool.spot_percent == 100 and not pool.instance_categories
    return ["spot"] if is_spot_only else ["spot", "on-demand"]


def build_node_pool_manifest(
    draft: ExportDraft,
    pool: NodePool,
    name: str,
    limits: dict[str, Any],
    capacity: list[str],
    *,
    weight: Any = None,
    node_class: dict[str, str] | None = None,
    any_size: bool = False,
) -> dict[str, Any]:
    """Build one NodePool manifest for Karpenter or Auto Mode."""
    system = "windows" if is_windows_pool(pool) and node_class is None else "linux"
    template = {
        "metadata": {"labels": get_allowed_node_labels(pool)}
        if get_allowed_node_labels(pool)
        else None,
        "spec": drop_none_values(
            {
                "nodeClassRef": node_class
                or {"group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": pool.name},
                "requirements": _build_requirements(draft, pool, capacity, system, any_size),
                "taints": get_valid_taints(pool) or None,
                "terminationGracePeriod": _build_termination_grace_period(draft, pool),
            }
        ),
    }
    spec = {
        "weight": weight,
        "template": drop_none_values(template),
        "disruption": drop_none_values(
            {
                "consolidationPolicy": _build_consolidation_policy(draft, pool),
                "consolidateAfter": "1m",
                "budgets": _build_disruption_budgets(draft, pool),
            }
        ),
        "limits": limits,
    }
    return {
        "apiVersion": "karpenter.sh/v1",
        "kind": "NodePool",
        "metadata": {"name": name},
        "spec": drop_none_values(spec),
    }


def _build_requirements(
    draft: ExportDraft, pool: NodePool, capacity: list[str], system: str, any_size: bool
) -> list[dict[str, Any]]:
    types = draft.with_pool_comment(
        pool,
        "instance_types",
        list(dict.fromkeys(pool.instance_types)),
        "Karpenter selects from these instance types by availability and price.",
    )
    wanted: dict[str, Any] = {
        "kubernetes.io/arch": [str(pool.architecture)],
        "kubernetes.io/os": [system],
        "karpenter.sh/capacity-type": capacity,
        "topology.kubernetes.io/zone": list(pool_zones(pool, draft.design)),
    }
    sizes = find_instance_range(pool, draft.design, draft.catalog)
    if sizes is None:
        wanted["node.kubernetes.io/instance-type"] = types
    found = [{"key": key, "operator": "In", "values": values} for key, values in wanted.items()]
    return found + _build_range_requirements(pool, sizes, any_size) if sizes else found


def _build_range_requirements(
    pool: NodePool, sizes: InstanceRange, any_size: bool
) -> list[dict[str, Any]]:
    """Use Gt and Lt, because older Karpenter releases reject Gte and Lte."""
    domain = "eks.amazonaws.com" if pool.kind == PoolKind.AUTO_MODE else "karpenter.k8s.aws"
    rows = [
        ("category", "In", list(sizes.categories)),
        ("generation", "Gt", [str(sizes.min_generation - 1)]),
        ("cpu", "Gt", [str(sizes.min_vcpus - 1)]),
    ]
    if not any_size:
        rows.append(("cpu", "Lt", [str(sizes.max_vcpus + 1)]))
        rows.append(("memory", "Lt", [str(sizes.max_memory_mib + 1)]))
    if sizes.excluded_families:
        rows.append(("family", "NotIn", list(sizes.excluded_families)))
    if sizes.excludes_instance_store:
        rows.append(("local-nvme", "DoesNotExist", []))
    return [
        {"key": f"{domain}/instance-{name}", "operator": operator}
        | ({"values": values} if values else {})
        for name, operator, values in rows
    ]


def _build_consolidation_policy(draft: ExportDraft, pool: NodePool) -> Any:
    policy = pool.consolidation_policy
    if policy != ConsolidationPolicy.WHEN_EMPTY:
        return str(policy)
    reason = "Running pods are not evicted to save cost. Drift and expiry still replace nodes."
    return draft.with_pool_comment(pool, "consolidation_policy", str(policy), reason)


def _build_termination_grace_period(draft: ExportDraft, pool: NodePool) -> Any:
    period = pool.termination_grace_period
    if period is None:
        return None
    reason = "After a node has drained this long, its pods are deleted despite any PDB."
    return draft.with_pool_comment(pool, "termination_grace_period", period, reason)


def _build_disruption_budgets(draft: ExportDraft, pool: NodePool) -> Any:
    """Build the disruption budgets, or return None to use Karpenter's default of 10%."""
    rollout = pool.rollout
    if rollout.max_unavailable is not None:
        nodes, field = str(rollout.max_unavailable), "max_unavailable"
    elif rollout.max_unavailable_percent is not None:
        nodes, field = f"{rollout.max_unavailable_percent}%", "max_unavailable_percent"
    else:
        return None
    return draft.with_pool_comment(
        pool, f"rollout.{field}", [{"nodes": nodes}], "Maximum nodes disrupted at a time."
    )


def build_subnet_selector_terms(design: Design, zones: Collection[str]) -> list[dict[str, Any]]:
    """Select existing node subnets by ID and newly created ones by discovery tag."""
    roles = (SubnetRole.PRIVATE, SubnetRole.NODE)
    wanted = roles if has_private_nodes(design) else (SubnetRole.PUBLIC,)
    here = [s for s in subnets(design) if s.role in wanted and s.zone in zones]
    terms: list[dict[str, Any]] = [{"id": subnet.id} for subnet in here if subnet.id]
    if len(terms) < len(here):
        terms.append({"tags": {DISCOVERY_TAG: design.name}})
    return terms


def build_ec2_node_class(
    draft: ExportDraft, pool: NodePool, profile: str, subnets: list[dict[str, Any]]
) -> dict[str, Any]:
    """Build the EC2NodeClass for ``pool`` from an instance profile and subnet selector terms."""
    public = draft.design.network.node_subnets == NodeSubnets.PUBLIC
    spec = {
        "instanceProfile": profile,
        **_build_ami_selector(draft, pool),
        "subnetSelectorTerms": subnets,
        "securityGroupSelectorTerms": [{"tags": {"aws:eks:cluster-name": draft.design.name}}],
        "associatePublicIPAddress": pool.public_ip if public else None,
        "blockDeviceMappings": _build_block_device_mappings(pool),
        "instanceStorePolicy": "RAID0" if pool.instance_store is InstanceStore.RAID0 else None,
        "metadataOptions": {
            "httpTokens": str(pool.imds.tokens),
            "httpPutResponseHopLimit": pool.imds.hops,
        },
        "kubelet": _build_kubelet(draft, pool),
        "tags": draft.design.account.tags or None,
    }
    return {
        "apiVersion": "karpenter.k8s.aws/v1",
        "kind": "EC2NodeClass",
        "metadata": {"name": pool.name},
        "spec": drop_none_values(spec),
    }


def _build_kubelet(draft: ExportDraft, pool: NodePool) -> dict[str, Any] | None:
    max_pods = draft.get_max_pods(pool)
    if not max_pods:
        return None
    kubelet: dict[str, Any] = {"maxPods": max_pods}
    sizes = find_instance_range(pool, draft.design, draft.catalog)
    if sizes and sizes.pods_per_core:
        reason = "Smaller instances have too few IP addresses for maxPods."
        per_core = sizes.pods_per_core
        kubelet["podsPerCore"] = draft.with_pool_comment(pool, "max_pods", per_core, reason)
    return kubelet


def get_ami_alias(pool: NodePool) -> str:
    """Return Karpenter's AMI alias for ``pool``, or ``al2023`` if its family is unsupported."""
    family = ImageFamily.WINDOWS if is_windows_pool(pool) else pool.image_family
    return _ALIASES.get(family, "al2023")


def has_ami_alias(pool: NodePool) -> bool:
    """Whether Karpenter supports the AMI family of ``pool``."""
    return is_windows_pool(pool) or pool.image_family in _ALIASES


def get_karpenter_custom_ami(pool: NodePool) -> str | None:
    """Return the custom AMI if it is an AMI ID and Karpenter supports its family."""
    image = pool.custom_image
    return image if image and image.startswith("ami-") and has_ami_alias(pool) else None


def _build_ami_selector(draft: ExportDraft, pool: NodePool) -> dict[str, Any]:
    if image := get_karpenter_custom_ami(pool):
        return {
            "amiFamily": _FAMILIES[get_ami_alias(pool)],
            "amiSelectorTerms": [
                {"id": draft.with_pool_comment(pool, "custom_image", image, "Custom AMI.")}
            ],
        }
    family = get_ami_alias(pool)
    if family in _RELEASE_PLACEHOLDERS:
        release = f"${{{_RELEASE_PLACEHOLDERS[family]}}}"
        reason = "addons/install.sh pins the newest AMI release, and keeps it until UPDATE_AMI=yes."
    else:
        release = "latest"
        reason = "Karpenter cannot pin a Windows alias, so each new AMI replaces the nodes."
    term = draft.with_pool_comment(pool, "image_family", f"{family}@{release}", reason)
    return {"amiSelectorTerms": [{"alias": term}]}


def list_ami_release_lookups(manifests: Documents) -> dict[str, str]:
    """Return the install script's command for each AMI release that ``manifests`` leave open."""
    aliases = {
        manifest["metadata"]["name"]: manifest["spec"]["amiSelectorTerms"][0].get("alias", "")
        for manifest in strip_comments(manifests)
        if manifest["kind"] == "EC2NodeClass"
    }
    return {
        placeholder: format_command("find_ami_release", family, *names)
        for family, placeholder in _RELEASE_PLACEHOLDERS.items()
        if (names := [name for name, alias in aliases.items() if placeholder in alias])
    }


def _build_block_device_mappings(pool: NodePool) -> list[dict[str, Any]]:
    """Build the mapping for the container data volume. Bottlerocket has a separate OS volume."""
    volume = pool.root
    ebs = {
        "volumeType": "gp3" if volume.type in UNSUPPORTED_VOLUME_TYPES else str(volume.type),
        "volumeSize": f"{volume.size_gib}Gi",
        "iops": volume.iops
        if volume.type in (VolumeType.GP3, VolumeType.IO1, VolumeType.IO2)
        else None,
        "throughput": volume.throughput_mibps if volume.type == VolumeType.GP3 else None,
        "encrypted": volume.encrypted,
    }
    return [{"deviceName": get_data_device(pool), "ebs": drop_none_values(ebs)}]
