"""Search Kubernetes manifests for objects that an upgrade breaks or that block it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from advisor.actions.loading.workload_files import add_folder_files
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.objects.fields import MAX_REPLICAS
from advisor.formats.objects.repository_files import CHART_REASON
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.totals import compute_totals
from advisor.inputs import STDIN
from advisor.inputs.manifest_files import read_named_folders
from advisor.model.text import MAX_FOREIGN_BYTES, printable
from advisor.scheduling import PodSet
from advisor.scheduling.drain import EvictionCause, count_allowed_disruptions, find_permanent_block
from advisor.store.boundary import read_inside, require_inside
from advisor.store.files import format_path
from advisor.upgrade.manifests import (
    ManifestObject,
    RemovedApiUsage,
    UnreadableManifest,
    list_manifest_objects,
    select_removed_apis,
)


@dataclass(frozen=True, slots=True)
class BlockingBudget:
    """A PodDisruptionBudget that stops node drains. ``reason`` includes the remedy."""

    file: str
    line: int
    name: str
    reason: str


@dataclass(frozen=True, slots=True)
class ManifestSearch:
    """The result of searching a file or folder of manifests."""

    old_apis: tuple[RemovedApiUsage, ...] = ()
    """Objects whose API version the upgrade removes."""
    unreadable: tuple[str, ...] = ()
    """Manifests that could not be searched, each with the reason."""
    searched: int = 0
    blocking_budgets: tuple[BlockingBudget, ...] = ()


def search_manifests(
    places: Sequence[Path], catalog: Catalog, end: str, root: Path | None = None
) -> ManifestSearch:
    """Search the manifests in files and folders for an upgrade to Kubernetes ``end``.

    If ``root`` is given, relative paths start there and nothing outside it is read.
    """
    collector, unreadable = ObjectCollector(), list[str]()
    files, unapplied = _read_places(places, root, collector, unreadable)
    objects: list[ManifestObject] = []
    searched = 0
    for path, data in files.items():
        try:
            objects += list_manifest_objects(data.decode("utf-8-sig"), str(path))
            searched += 1
        except UnreadableManifest as problem:
            if path not in unapplied:  # one line names the whole chart
                unreadable.append(f"{format_path(path)}: {problem}")
        except UnicodeDecodeError:
            unreadable.append(f"{format_path(path)}: not valid UTF-8")
    for gap in (*collector.doubts, *collector.gaps):
        # An unknown workload matters only as the target of a PDB.
        if collector.budgets or gap.reason == CHART_REASON:
            unreadable.append(f"{gap.subject}: {gap.reason}")
    return ManifestSearch(
        old_apis=tuple(select_removed_apis(objects, catalog.upgrades.removed_apis, end)),
        unreadable=tuple(unreadable),
        searched=searched,
        blocking_budgets=tuple(_find_blocking_budgets(objects, collector)),
    )


def _find_blocking_budgets(
    objects: Sequence[ManifestObject], collector: ObjectCollector
) -> Iterator[BlockingBudget]:
    """Yield the PDBs that reject evictions even if all pods are healthy, in file order."""
    if not collector.budgets:
        return
    reasons: dict[str, dict[str, str]] = defaultdict(dict)
    for namespace, name, reason in _explain_blocks(collector):
        reasons[name].setdefault(namespace, reason)
    budgets = [each for each in objects if each.kind == "PodDisruptionBudget"]
    named = {(each.namespace, each.name) for each in budgets}
    for each in budgets:
        by_namespace = reasons[each.name]
        # Without a namespace, a PDB is in whichever one its workloads were assigned to.
        implied = (text for key, text in by_namespace.items() if (key, each.name) not in named)
        if reason := by_namespace.get(each.namespace, "") if each.namespace else next(implied, ""):
            name = printable(f"{each.namespace}/{each.name}".removeprefix("/"))
            yield BlockingBudget(each.file, each.line, name, reason)


def _explain_blocks(collector: ObjectCollector) -> Iterator[tuple[str, str, str]]:
    """Yield the namespace, the name and the problem of each blocking PDB."""
    for workload in compute_totals(collector, allow_empty=True).workloads:
        budgets, cause = workload.shape.budgets, find_permanent_block(PodSet.of(workload.shape))
        if cause in (None, EvictionCause.RUNNING_JOB):  # a Job only delays the drain
            continue
        target = f'{workload.kind} "{printable(workload.name)}"'
        if cause is EvictionCause.SEVERAL_BUDGETS:
            names = printable(", ".join(each.name for each in budgets), 300)
            reason = (
                f"Several PDBs ({names}) select the pods of {target}, so the API server rejects "
                f"every eviction. Keep one of them."
            )
        elif cause is EvictionCause.BARE_POD:
            reason = (
                f"The PDB allows no eviction of {target}, which no controller replaces. Run the "
                f"Pod in a Deployment with maxUnavailable: 1, or exclude it from the PDB."
            )
        elif cause is EvictionCause.UNSCALABLE_PODS:
            reason = (
                f"The PDB allows no eviction of the pods of {target}, because it also selects "
                f"those of {printable(budgets[0].unscalable or '')}, which has no scale. Narrow "
                f"its selector, or set minAvailable to a number of pods."
            )
        else:
            pods = "only pod" if workload.replicas == 1 else f"{workload.replicas} pods"
            addition = " and add a replica" if workload.replicas == 1 else ""
            reason = (
                f"The PDB allows no eviction of the {pods} of {target}. Set maxUnavailable: 1 in "
                f"place of its current limit{addition}."
            )
        yield from ((workload.namespace, each.name, reason) for each in budgets)
    for namespace, selector, limits in collector.budgets.values():
        if selector is not None and not count_allowed_disruptions(limits, MAX_REPLICAS):
            reason = (
                "The PDB allows no eviction, however many pods it selects. Set maxUnavailable: 1 "
                "in place of its current limit."
            )
            yield namespace, limits.name, reason


def _read_places(
    places: Sequence[Path], root: Path | None, collector: ObjectCollector, unreadable: list[str]
) -> tuple[dict[Path, bytes], set[Path]]:
    """Return the content of the files, and those among them that are patches or in a chart."""
    start = root or Path()
    paths = [start / place for place in places if str(place) != STDIN]
    if len(paths) < len(places):
        unreadable.append("standard input: it can be read only once, so save it to a file")
    for path in paths:
        require_inside(path, root)
    folders = [path for path in paths if path.is_dir()]
    found = read_named_folders(folders, root)
    applied = add_folder_files(collector, found.files)
    files = {start / name: data for name, data in found.files.items()}
    unreadable += (printable(f"{gap.subject}: {gap.reason}", 1_000) for gap in found.gaps)
    for path in (*paths, *(start / name for name in found.skipped)):
        if path in folders or path in files:
            continue
        try:
            files[path] = read_inside(path, root, MAX_FOREIGN_BYTES)
            collector.read(BytesIO(files[path]), str(path))
        except AdvisorError as problem:
            unreadable.append(problem.message.rstrip("."))
    return files, {start / name for name in found.files if name not in applied}
