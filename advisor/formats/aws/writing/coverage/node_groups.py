"""Node group coverage shared by EKS exports; each format supplies its own keys and notes."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Final, NamedTuple

from advisor.formats.aws.writing.coverage.node_pools import (
    build_node_settings_coverage,
    get_limit_path,
)
from advisor.formats.aws.writing.features import ComputeForm, has_node_auto_repair
from advisor.formats.aws.writing.nodes.auto_mode import is_built_in
from advisor.formats.aws.writing.nodes.pools import get_fargate_profile_name
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    PoolVerdictFunction,
    Verdict,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
    pool_of,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.draft import ExportDraft, mixes_spot_and_on_demand
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.values.labels import is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import ContainerRuntime, OperatingSystem, PoolKind, Purchase
from advisor.versions import minor_version

_POOL: Final = "nodes.pools[]"
_REQUIREMENTS: Final = ": spec.template.spec.requirements"


class ExportedLabels(NamedTuple):
    """The labels of a node group that are exported, and the key that holds them."""

    kept: dict[str, str]
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeGroupCoverageTerms:
    """The keys and notes that one format uses in node group coverage."""

    maker: str
    document: str
    profile_name: str
    name_note: str = ""
    labels: Callable[[NodePool, ComputeForm], ExportedLabels]
    # Notes for unsupported settings.
    no_own_group: str
    no_docker: str
    no_own_version: str
    # Keys, relative to the node group's path in the export.
    name: str = ""
    types: str
    single_type: str
    mixed_types: str
    minimum: str
    desired: str
    maximum: str
    zones: str
    taints: str
    spot: str
    spot_share: str
    on_demand_base: str
    system: str
    repair: str
    in_own_group: Mapping[str, str]
    """Replacements for the keys that differ in a self-managed node group."""


def build_eks_node_group_coverage(
    draft: ExportDraft,
    words: NodeGroupCoverageTerms,
    place: Callable[[NodePool], tuple[ComputeForm, str]],
    machines: dict[str, PoolVerdictFunction],
) -> CoverageTable:
    """Build the coverage table for ``nodes``.

    ``place`` returns a node group's form and its path in the export. ``machines`` holds the
    format-specific verdicts, keyed by node group field name.
    """
    design = draft.design
    # Computed once: every field needs it, and it depends on all node groups.
    places = {pool.name: place(pool) for pool in design.nodes.pools}

    def placed(pool: NodePool) -> _ExportedNodeGroup:
        form, at = places[pool.name]
        return _ExportedNodeGroup(
            pool, form, at, words, form == ComputeForm.AUTO and is_built_in(pool, draft)
        )

    def assessed(
        verdict: Callable[[_ExportedNodeGroup], Verdict], pool: NodePool, _at: str = ""
    ) -> Verdict:
        return verdict(placed(pool))

    def taint(field: Field) -> Verdict:
        owner = field.owners[-1]
        assert isinstance(owner, Taint)
        return placed(pool_of(field)).taint(owner)

    of_groups = _build_node_group_verdicts(design, words) | machines
    of_groups |= {
        name: partial(assessed, verdict) for name, verdict in _NODE_GROUP_ASSESSORS.items()
    }
    return {
        **common_coverage.node_group_coverage(),
        **{
            f"{_POOL}.{name}": for_pool(partial(assessed, each))
            for name, each in _COMMON_ASSESSORS.items()
        },
        **{f"{_POOL}.taints[].{key}": taint for key in Taint.model_fields},
        **build_node_settings_coverage(of_groups, draft, lambda pool: places[pool.name]),
        f"{_POOL}.runtime": only_when(
            lambda runtime: runtime != ContainerRuntime.CONTAINERD, not_expressible(words.no_docker)
        ),
    }


def assess_capped_volume_setting(
    asked: int | None, written: int | None, target: str, unit: str, by: str
) -> Verdict:
    """Assess a volume's IOPS or throughput, which the tool or service ``by`` may cap."""
    if asked is None:
        return INFORMS
    if written is None:
        return not_expressible(
            f"the export omits this {unit} value, because {by} does not accept it for the volume "
            f"type"
        )
    if asked == written:
        return expressed(target)
    return approximated(
        target, f"the value is capped at {written} {unit}, the maximum that {by} accepts"
    )


def _build_node_group_verdicts(
    design: Design, words: NodeGroupCoverageTerms
) -> dict[str, PoolVerdictFunction]:
    def version(pool: NodePool, _at: str) -> Verdict:
        of_cluster = design.kubernetes.version
        same = minor_version(pool.kubernetes_version or of_cluster) == minor_version(of_cluster)
        return INFORMS if same else not_expressible(words.no_own_version)

    commitment = not_expressible(
        f"purchase the Savings Plan in your AWS account; it does not affect the {words.document}"
    )
    surge = not_expressible(
        "the export sets no surge limit, because EKS decides how many extra nodes to launch "
        "during an update"
    )
    return {
        "min": lambda _, at: expressed(at + words.minimum),
        "purchase": lambda pool, _: INFORMS if pool.purchase == Purchase.ON_DEMAND else commitment,
        "group_per_zone": lambda pool, at: expressed(
            at,
            "the export creates one node group per AZ"
            if pool.group_per_zone
            else "the export creates a single node group for all of its AZs",
        ),
        "architecture": lambda *_: INFORMS,
        "kubernetes_version": version,
        "rollout.max_surge": lambda pool, _: surge if pool.rollout.max_surge else INFORMS,
    }


class _ExportedNodeGroup(NamedTuple):
    """A node group with its form and export path, and the verdicts that depend on them."""

    pool: NodePool
    form: ComputeForm
    at: str
    words: NodeGroupCoverageTerms
    built_in: bool
    """Whether a built-in NodePool of Auto Mode launches its nodes."""

    @property
    def mixed(self) -> bool:
        return len(self.pool.instance_types) > 1 or self.pool.spot_percent > 0

    def name(self) -> Verdict:
        if (
            self.form == ComputeForm.FARGATE
            and get_fargate_profile_name(self.pool) != self.pool.name
        ):
            return approximated(
                self.words.profile_name,
                "the node group is renamed, because EKS reserves the prefix eks-",
            )
        return expressed(self.at + self.words.name, self.words.name_note)

    def kind(self) -> Verdict:
        pool, form, at, words, _ = self
        match form, pool.kind:
            case ComputeForm.FARGATE, _:
                return approximated(
                    at,
                    f"the Fargate profile selects pods in namespace {pool.name}; for another "
                    "namespace, add a Fargate node group with its name to the design",
                )
            case ComputeForm.MANAGED, PoolKind.SELF_MANAGED:
                return approximated(at, words.no_own_group)
            case ComputeForm.MANAGED, PoolKind.KARPENTER:
                return approximated(
                    at,
                    "the node group is exported as a managed node group, because Karpenter is "
                    "not this cluster's autoscaler",
                )
            case ComputeForm.MANAGED, kind if kind != PoolKind.MANAGED_NODE_GROUP:
                return approximated(
                    at,
                    f"the node group is exported as a managed node group, because {words.maker} "
                    f"does not support {kind}",
                )
            case _:
                return expressed(at)

    def assess_instance_types(self) -> Verdict:
        if self.built_in:
            return approximated(
                self.at, "Auto Mode selects instance types from the C, M and R families"
            )
        own = self.words.mixed_types if self.mixed else self.words.single_type
        return self._assess_by_form(
            own if self.form == ComputeForm.SELF_MANAGED else self.words.types, _REQUIREMENTS
        )

    def assess_max_size(self) -> Verdict:
        if self.built_in:
            return not_expressible(
                "built-in Auto Mode NodePools have no size limit; add a custom NodePool with a "
                "limit"
            )
        if self.form == ComputeForm.AUTO:
            note = (
                "when this NodePool reaches its limit, Auto Mode can still launch On-Demand "
                "nodes from the built-in general-purpose NodePool"
            )
            return approximated(get_limit_path(self.pool, self.at), note)
        return self._assess_by_form(self.words.maximum, ": spec.limits")

    def zones(self) -> Verdict:
        return INFORMS if self.built_in else self._assess_by_form(self.words.zones, _REQUIREMENTS)

    def _assess_by_form(self, of_group: str, of_node_pool: str) -> Verdict:
        if self.form == ComputeForm.FARGATE:
            return INFORMS
        if self.form in (ComputeForm.AUTO, ComputeForm.KARPENTER):
            return expressed(self.at + of_node_pool)
        renamed = self.words.in_own_group if self.form == ComputeForm.SELF_MANAGED else {}
        return expressed(self.at + renamed.get(of_group, of_group))

    def desired(self) -> Verdict:
        return self._assess_by_form(self.words.desired, "")

    def assess_operating_system(self) -> Verdict:
        if self.pool.os == OperatingSystem.LINUX:
            return INFORMS
        return self._assess_by_form(self.words.system, ": spec.amiSelectorTerms")

    def labels(self) -> Verdict:
        pool, form, at, words, _ = self
        if not pool.labels:
            return INFORMS
        if self.built_in:
            return not_expressible("built-in Auto Mode NodePools do not support custom labels")
        kept, key = words.labels(pool, form)
        if lost := sorted(map(repr, pool.labels.keys() - kept.keys())):
            return approximated(
                at + key, f"invalid or reserved labels are omitted: {', '.join(lost)}"
            )
        if form == ComputeForm.FARGATE:
            return approximated(
                at + key,
                "the labels select the pods that run on Fargate; they are not applied as node "
                "labels",
            )
        return expressed(at + key)

    def taint(self, taint: Taint) -> Verdict:
        if self.form == ComputeForm.FARGATE or self.built_in:
            return not_expressible(
                f"node groups of kind {self.pool.kind} do not support custom taints"
            )
        if is_valid_label_key(taint.key) and is_valid_label_value(taint.value):
            return self._assess_by_form(self.words.taints, ": spec.template.spec.taints")
        return not_expressible(
            "the taint is omitted because its key or value is not valid in Kubernetes"
        )

    def spot(self) -> Verdict:
        pool, form, at, words, _ = self
        if form != ComputeForm.MANAGED:
            share = expressed(
                at + words.spot_share,
                "the Spot percentage is rounded to whole nodes in each node group",
            )
            return share if self.mixed else INFORMS
        if mixes_spot_and_on_demand(pool):
            return approximated(
                at + words.spot,
                "the node group is split into an On-Demand node group and a Spot node group",
            )
        return expressed(at + words.spot) if pool.spot_percent else INFORMS

    def assess_on_demand_base(self) -> Verdict:
        pool, form, at, words, _ = self
        if not pool.on_demand_base or not pool.spot_percent:
            return INFORMS
        if form == ComputeForm.MANAGED:
            return approximated(
                at + words.minimum,
                "the minimum number of On-Demand nodes is applied to the On-Demand node group",
            )
        return expressed(
            at + words.on_demand_base, "the minimum number of On-Demand nodes is split across AZs"
        )

    def assess_auto_repair(self) -> Verdict:
        if not self.pool.auto_repair:
            return INFORMS
        if has_node_auto_repair(self.pool, self.form):
            note = (
                "the export enables node auto repair on the node group and installs the node "
                "monitoring agent"
            )
            return expressed(self.at + self.words.repair, note)
        return not_expressible("node auto repair requires a managed node group that runs Linux")


_COMMON_ASSESSORS: Final = {
    "name": _ExportedNodeGroup.name,
    "kind": _ExportedNodeGroup.kind,
    "instance_types": _ExportedNodeGroup.assess_instance_types,
    "max": _ExportedNodeGroup.assess_max_size,
    "zones": _ExportedNodeGroup.zones,
    "labels": _ExportedNodeGroup.labels,
}
_NODE_GROUP_ASSESSORS: Final = {
    "desired": _ExportedNodeGroup.desired,
    "os": _ExportedNodeGroup.assess_operating_system,
    "spot_percent": _ExportedNodeGroup.spot,
    "on_demand_base": _ExportedNodeGroup.assess_on_demand_base,
    "auto_repair": _ExportedNodeGroup.assess_auto_repair,
}
