"""Combine a cluster with the Kubernetes objects that run in it, from all of their sources."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO, Final, NamedTuple

from advisor.actions.loading.node_pools import add_node_pools
from advisor.actions.loading.object_sources import Evidence, ObjectSource, attach_folder_sources
from advisor.actions.loading.script_releases import build_script_source
from advisor.actions.loading.volume_hosts import mark_volume_hosts
from advisor.actions.loading.workload import apply_workload
from advisor.actions.loading.workload_files import collect_objects
from advisor.actions.loading.workload_gaps import (
    LOAD_RENDERED,
    describe_patched,
    list_workload_gaps,
)
from advisor.formats.input_files import Role
from advisor.formats.objects.inventory import Inventory, KubernetesObject, merge_inventories
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.formats.workloads import WorkloadTotals
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.checked_objects import CheckedObjects
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.design_fields import fill_design
from advisor.in_cluster.problems import Problem
from advisor.in_cluster.software import LOAD_BALANCER_CONTROLLER
from advisor.model.design_gaps import add_gaps
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import knowledge
from advisor.model.text import printable
from advisor.model.values.position import Position
from advisor.text import join_first

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.evaluate import Evaluation
    from advisor.formats.import_result import ImportResult
    from advisor.inputs import ResolvedInput
    from advisor.model.design import Design
    from advisor.rules import RuleBook

_MAX_NAMED_OBJECTS: Final = 5
_MAX_NAMED_KINDS: Final = 12
_NODE_KINDS: Final = ("NodePool", "EC2NodeClass")
_WORKLOAD_PARTS: Final = (
    *WORKLOAD_KINDS,
    "HorizontalPodAutoscaler",
    "PodDisruptionBudget",
    "Rollout",
    "ScaledObject",
)
_MAX_SOURCES_LENGTH: Final = 240
"""Two lines of a terminal, because the line precedes the result."""


@dataclass(frozen=True)
class Manifests:
    """The manifests that a user named, and what they contain."""

    names: tuple[str, ...]
    workload: WorkloadTotals
    inventory: Inventory


def read_manifests(
    names: Sequence[str],
    stdin: BinaryIO | None = None,
    root: Path | None = None,
    *,
    needs_objects: bool = True,
    is_strict: bool = True,
) -> Manifests:
    """Read the files of ``--load``. With ``needs_objects``, one must have a checked object."""
    collector = collect_objects(names, stdin, root, is_strict=is_strict)
    inventory = collector.inventory.build()
    others = [each for each in inventory.objects if each.kind not in _WORKLOAD_PARTS]
    allow_empty = bool(others or inventory.releases) or not needs_objects
    workload = compute_totals(collector, allow_empty=allow_empty)
    return Manifests(tuple(names), workload, inventory)


@dataclass(frozen=True)
class AttachedObjects:
    """The objects of a cluster, where they came from, and the design fields that they set."""

    joined: JoinedCluster
    sources: tuple[ObjectSource, ...]
    field_positions: Mapping[str, Position]
    has_workload: bool
    """Whether their pods have replaced those of the design."""

    @cached_property
    def checked(self) -> CheckedObjects:
        """What the checks of the objects find."""
        return CheckedObjects(self.joined, has_workload=self.has_workload)

    @property
    def problems(self) -> list[Problem]:
        """The faults of the objects."""
        return self.checked.problems

    def add_findings(self, evaluation: Evaluation, rules: RuleBook) -> Evaluation:
        """Return ``evaluation`` with the findings about the objects."""
        return self.checked.add_findings(evaluation, self.field_positions, rules)

    def omit_answered_findings(self, imported: ImportResult) -> ImportResult:
        """Drop the advice to set the controller's Region and VPC, if its release sets both."""
        controller = self.joined.installations.get(LOAD_BALANCER_CONTROLLER)
        values = controller.release.values if controller and controller.release else {}
        if values.get("region") is None or values.get("vpcId") is None:
            return imported
        kept = tuple(each for each in imported.findings if each.finding.rule != "EKSCTL-409")
        return replace(imported, findings=kept)

    def list_files(self) -> list[dict[str, str]]:
        """Return the ``path`` and ``role`` of the files that were found for the cluster."""
        roles = {
            name: "node-pools" if source.inventory.of_kind(*_NODE_KINDS) else "objects"
            for source in self.sources
            for name in source.files
        }
        return [{"path": name, "role": role} for name, role in roles.items()]

    def describe_sources(self, label: str = "") -> str:
        """Return one line that says which files were attached and why; empty if none were."""
        names: dict[Evidence, list[str]] = defaultdict(list)
        for source in self.sources:
            if source.files and (source.inventory.objects or source.inventory.releases):
                names[source.evidence].append(source.name)
        heading = "Kubernetes objects used" + (f" for {label}" if label else "")
        hint = ". To check that their pods fit, add --load." if self._has_unused_pods() else ""

        def describe(limit: int) -> str:
            parts = (f"{join_first(listed, limit)} ({why})" for why, listed in names.items())
            return printable(f"{heading}: {'; '.join(parts)}{hint}", 1_000)

        if not names:
            return ""
        text = describe(3)
        return text if len(text) <= _MAX_SOURCES_LENGTH else describe(1)

    def _has_unused_pods(self) -> bool:
        if any(source.evidence is Evidence.LOADED for source in self.sources):
            return False
        return any(s.files and s.inventory.of_kind(*WORKLOAD_KINDS) for s in self.sources)


class ClusterFiles(NamedTuple):
    """A cluster as its own files define it."""

    design: Design
    input: ResolvedInput
    imported: ImportResult | None


def attach_objects(
    cluster: ClusterFiles, manifests: Manifests | None, catalog: Catalog, *, for_sizing: bool
) -> tuple[Design, AttachedObjects] | None:
    """Return the design with what its objects state, and the objects; None if there are none.

    Only ``manifests`` replace the workload, because nothing shows that other sources have all pods.
    """
    if manifests and for_sizing:
        manifests.workload.require_known_pods()
    sources, unattached = _collect_sources(cluster, manifests)
    inventory = merge_inventories(source.inventory for source in sources)
    folder = cluster.input.manifests
    if manifests is None and not inventory and not unattached and not (folder and folder.skipped):
        return None
    if unattached or (folder and (folder.has_other_roots or folder.skipped)):
        inventory = replace(inventory, is_partial=True)
    design, positions = fill_design(JoinedCluster(cluster.design, inventory, catalog))
    workload = manifests.workload if manifests else WorkloadTotals()
    if workload.workloads:
        design = apply_workload(design, workload, catalog, for_sizing=for_sizing)
    pools = add_node_pools(JoinedCluster(design, inventory, catalog))
    gaps = [*list_workload_gaps(workload), *pools.gaps, *_describe_unread(inventory, workload)]
    if unattached:
        remedy = "If they run in it, add them with --load."
        gaps.append(
            Gap(
                GapKind.OBJECT,
                join_first(unattached, _MAX_NAMED_OBJECTS),
                "nothing ties them to this cluster",
                remedy,
            )
        )
    named = {Path(gap.file).as_posix() for gap in cluster.input.gaps}
    if folder and (skipped := [name for name in folder.skipped if name not in named]):
        reason = "the files are unreadable or too large"
        gaps.append(
            Gap(
                GapKind.OBJECT,
                join_first(skipped, _MAX_NAMED_OBJECTS),
                reason,
                "Add those that matter with --load.",
            )
        )
    # A NodePool suggests Karpenter, but the checks must know whether anything installs it.
    joined = JoinedCluster(design, inventory, catalog)
    objects = AttachedObjects(
        joined, tuple(sources), positions | pools.positions, bool(workload.workloads)
    )
    return add_gaps(mark_volume_hosts(pools.design, catalog), gaps), objects


def _collect_sources(
    cluster: ClusterFiles, manifests: Manifests | None
) -> tuple[list[ObjectSource], list[str]]:
    """Return the attached sources, those with better evidence first, and the undecided ones."""
    resolved, sources, unattached = cluster.input, [], []
    if manifests is not None:
        sources.append(
            ObjectSource(", ".join(manifests.names), Evidence.LOADED, manifests.inventory)
        )
    own = cluster.imported.objects if cluster.imported else None
    if own is not None:
        sources.append(ObjectSource(resolved.name, Evidence.OWN_FILES, own))
    if resolved.install_script is not None and cluster.imported is not None:
        sources.append(build_script_source(resolved.install_script))
    if resolved.manifests is not None and cluster.imported is not None:
        name = cluster.design.origin.declared.cluster_name or cluster.design.name
        folder = attach_folder_sources(
            resolved.manifests,
            resolved.deployment,
            name,
            is_alone=not resolved.cluster,
            is_name_known=_is_name_known(cluster.design),
        )
        # A file that Terraform reads counts through its resource, which may not be created.
        read = {
            Path(file.name).as_posix()
            for file in resolved.files
            if file.role is not Role.INCLUDED or (own and not own.unread)
        }
        loaded = (
            {Path(each.start.file).resolve() for each in manifests.inventory.objects}
            if manifests
            else set()
        )

        def is_new(name: str) -> bool:
            return name not in read and not (loaded and Path(name).resolve() in loaded)

        # A Terragrunt unit already includes the units that add to its cluster.
        sources += (each for each in folder.attached if is_new(Path(each.files[0]).as_posix()))
        unattached = list(filter(is_new, folder.unattached))
    return list(_drop_replaced_objects(sources)), unattached


def _is_name_known(design: Design) -> bool:
    return bool(design.origin.declared.cluster_name) and not knowledge(design, "name").is_stand_in


def _drop_replaced_objects(sources: Iterable[ObjectSource]) -> Iterator[ObjectSource]:
    """Drop the objects that a source with better evidence has too.

    The NodePools of ``--load`` replace all others, so that a user can try different ones.
    """
    applied: set[tuple[str, str]] = set()
    replaces_pools = False

    def is_replaced(one: KubernetesObject) -> bool:
        return (one.kind, one.qualified_name) in applied or (
            replaces_pools and one.kind == "NodePool"
        )

    for source in sources:
        kept = tuple(each for each in source.inventory.objects if not is_replaced(each))
        yield source._replace(inventory=replace(source.inventory, objects=kept))
        applied |= {
            (each.kind, each.qualified_name) for each in kept if each.is_applied and each.is_exact
        }
        replaces_pools |= source.evidence is Evidence.LOADED and bool(
            source.inventory.of_kind("NodePool")
        )


def _describe_unread(inventory: Inventory, workload: WorkloadTotals) -> Iterator[Gap]:
    """Yield the gaps of the objects, except for those that the workload names."""
    described = {(gap.subject, gap.reason) for gap in workload.gaps}
    names: dict[str, list[str]] = defaultdict(list)
    for name, reason in inventory.unread:
        if (name, reason) not in described:
            names[reason].append(name)
    for reason, listed in names.items():
        yield Gap(GapKind.OBJECT, join_first(listed, _MAX_NAMED_OBJECTS), reason, LOAD_RENDERED)
    yield from describe_patched(inventory)
    if kinds := sorted(inventory.unchecked_kinds):
        subject = f"objects of kind {join_first(kinds, _MAX_NAMED_KINDS)}"
        yield Gap(GapKind.OBJECT, subject, "no check covers them")
