"""What the start screen offers: a new design, unsaved work, clusters, designs and actions."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING

from advisor import presets
from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.text import printable
from advisor.store.designs import DesignListEntry, DesignStore
from advisor.store.files import format_path
from advisor.store.recovery import RecoveredDesign, RecoveryStore
from advisor.text import format_count
from advisor.tui import is_served_to_browser

if TYPE_CHECKING:
    from advisor.actions.local_clusters import LocalCluster
    from advisor.compare import DecisionDifferenceRow
    from advisor.inputs import LoadedDesign
    from advisor.model.design import Design
    from advisor.tui import WizardContext

_MAX_CLUSTERS = 5
_MINUTE = 60
_HOUR = 60 * _MINUTE
_DAY = 24 * _HOUR


def format_relative_time(then: datetime, now: datetime) -> str:
    """Format a past time as ``just now``, ``5 minutes ago``, ``yesterday`` or a date."""
    seconds = (now - then).total_seconds()
    if seconds < _MINUTE:
        return "just now"
    if seconds < _HOUR:
        return f"{format_count(int(seconds // _MINUTE), 'minute')} ago"
    if seconds < _DAY:
        return f"{format_count(int(seconds // _HOUR), 'hour')} ago"
    if seconds < 2 * _DAY:
        return "yesterday"
    return f"on {then.astimezone():%Y-%m-%d}"


class StartItemKind(StrEnum):
    """The kind of item in the start list."""

    PROPOSE = "propose"
    RECOVERY = "recovery"
    CLUSTER = "cluster"
    SAVED = "saved"
    PRESET = "preset"
    DELETED = "deleted"
    FOLD = "fold"
    FILE = "file"
    COMPARE = "compare"


class Fold(StrEnum):
    """Items that one row stands for until the user opens it."""

    COPIES = "saved-copies"
    CLUSTERS = "clusters"
    SAMPLES = "samples"
    OLD_PRESETS = "old-presets"
    DELETED = "deleted-designs"


HEADINGS = {
    StartItemKind.PROPOSE: "New design",
    StartItemKind.RECOVERY: "Unsaved work from an earlier session",
    StartItemKind.CLUSTER: "Clusters in this folder",
    StartItemKind.SAVED: "Saved designs",
    StartItemKind.PRESET: "Start from a preset (* with a Savings Plan)",
    StartItemKind.FILE: "Other actions",
}


_KINDS_OF_DESIGNS = (
    StartItemKind.RECOVERY, StartItemKind.CLUSTER, StartItemKind.SAVED, StartItemKind.PRESET,
)  # fmt: skip
_PLACES = {
    StartItemKind.RECOVERY: "unsaved work",
    StartItemKind.SAVED: "saved",
    StartItemKind.PRESET: "preset",
}


@dataclass(frozen=True, slots=True)
class StartItem:
    """One item in the start list."""

    origin: StartItemKind
    name: str
    note: str
    recovery: RecoveredDesign | None = None
    entry: DesignListEntry | None = None
    """The saved design that this item is, or that its unsaved work is based on."""
    source: LoadedDesign | AdvisorError | None = None
    """The cluster in the working directory that this item is, or why it cannot be read."""
    key: str = ""
    """What identifies the item if its name does not: the place of a cluster, or a ``Fold``."""
    is_nested: bool = False
    """Whether the item is below an open fold, whose heading it shares."""
    export_of: str = ""
    """The design that these files are an export of, if the folder does not hold it."""
    folder: Path | None = None
    """The exported folder whose design this cluster is."""
    copies: tuple[str, ...] = ()
    """The saved designs of the same cluster, which this row stands for."""

    @property
    def id(self) -> str:
        """An ID that is unique within the start list."""
        return f"{self.origin}:{self.recovery.id if self.recovery else self.key or self.name}"

    @property
    def is_broken(self) -> bool:
        """Whether the item is a saved file or a cluster that cannot be loaded."""
        if isinstance(self.source, AdvisorError):
            return True
        return self.recovery is None and self.entry is not None and bool(self.entry.problem)

    @property
    def has_design(self) -> bool:
        """Whether the item is a design that can be opened and compared, and not an action."""
        return self.origin in _KINDS_OF_DESIGNS and not self.is_broken

    @property
    def reference(self) -> str:
        """The name or path that loads the item on the command line; empty if it has none."""
        if self.folder is not None:
            return f"{self.folder}/"
        if self.source is not None and not isinstance(self.source, AdvisorError):
            return self.source.saved.name if self.source.saved else self.source.name
        return "" if self.recovery else self.name

    @property
    def place(self) -> str:
        """What tells the item from another one of the same name."""
        if self.folder is not None:
            return _describe_folder(self.folder)
        return _PLACES.get(self.origin) or printable(self.key, 200) or "this folder"

    def load(self, opening: WizardContext) -> LoadedDesign:
        """Load the item's design as it is stored now. Raises ``AdvisorError``."""
        from advisor.inputs import InputKind, LoadedDesign  # needs the engine

        if isinstance(self.source, AdvisorError):
            raise self.source
        if self.folder is not None:  # its design may have changed since the search
            return opening.load(self.reference)
        if self.source is not None:
            return self.source
        if self.recovery is not None:
            return LoadedDesign(InputKind.FILE, self.recovery.design(), None)
        if self.origin is StartItemKind.PRESET:  # even if a saved design has the same name
            return LoadedDesign(InputKind.PRESET, presets.load(self.name), None)
        return opening.load_listed(self.name)

    def changes(self) -> Sequence[DecisionDifferenceRow]:
        """Return how unsaved work differs from its original. Raises ``AdvisorError``."""
        from advisor.compare import find_decision_differences

        if self.recovery is None:
            return ()
        design = self.recovery.design()
        if self.entry is not None and self.entry.design is not None:
            return find_decision_differences((self.entry.design, design))
        if design.name in presets.names():
            return find_decision_differences((presets.load(design.name), design))
        return ()

    def design(self) -> Design | None:
        """Return the item's design, or None for an action. Raises ``AdvisorError``."""
        if isinstance(self.source, AdvisorError):
            raise self.source
        if self.source is not None:
            return self.source.design
        if self.recovery is not None:
            return self.recovery.design()
        if self.entry is not None:
            if self.entry.problem is not None:
                raise self.entry.problem
            return self.entry.design
        return presets.load(self.name) if self.origin is StartItemKind.PRESET else None


def list_start_items(
    store: DesignStore,
    recoveries: RecoveryStore,
    now: datetime,
    clusters: Sequence[LocalCluster] = (),
    opened: Collection[str] = (),
    *,
    reads_designs: bool = True,
) -> Sequence[StartItem]:
    """Return the items outside closed folds, the user's own first. Raises ``StorageError``.

    Without ``reads_designs``, this needs no engine, and the user's designs have no titles.
    """
    begin = StartItem(
        StartItemKind.PROPOSE, "Answer a few questions", "to get a recommended design"
    )
    newest = sorted(
        store.entries(reads=reads_designs), key=lambda entry: entry.modified, reverse=True
    )
    entries = {entry.name: entry for entry in newest}
    found = [
        StartItem(
            StartItemKind.RECOVERY,
            _name_recovery(each, reads_designs=reads_designs),
            format_relative_time(each.saved_at, now),
            recovery=each,
            entry=entries.get(each.origin),
        )
        for each in recoveries.pending()
    ]

    def fold(
        key: Fold, noun: str, items: Sequence[StartItem], plural: str = "", note: str = ""
    ) -> list[StartItem]:
        if not items:
            return []
        verb = "Hide" if key in opened else "Show"
        count = format_count(len(items), noun, plural)
        row = StartItem(StartItemKind.FOLD, f"{verb} {count}", note, key=key)
        return [row, *(replace(item, is_nested=True) for item in items if key in opened)]

    own = _build_cluster_items([each for each in clusters if not each.is_sample], newest)
    samples = _build_cluster_items([each for each in clusters if each.is_sample], newest)
    built_in = [StartItem(StartItemKind.PRESET, n, presets.summary(n)[0]) for n in presets.names()]
    old = [item for item in built_in if item.name[0].isdigit()]  # named after their year
    deleted = [StartItem(StartItemKind.DELETED, name, "") for name in store.list_deleted_names()]
    own.sort(key=lambda item: not item.copies)  # a row that stands for a saved design stays in view
    saved = [_build_saved_design_item(entry, now, store) for entry in entries.values()]
    copies = [item for item in saved if any(item.name in each.copies for each in own)]
    local = [
        *own[:_MAX_CLUSTERS],
        *fold(Fold.CLUSTERS, "more cluster", own[_MAX_CLUSTERS:]),
        *fold(Fold.COPIES, "saved copy", copies, "saved copies", _describe_copies(copies, own)),
    ]
    designs = [*(item for item in saved if item not in copies), begin]
    if any(item.folder for item in own):
        found += [*local, *designs]
    else:
        found += [*designs, *local]
    return [
        *found,
        *(item for item in built_in if item not in old),
        *fold(Fold.OLD_PRESETS, "older preset", old),
        StartItem(StartItemKind.FILE, "Open a file", "design, Terraform, eksctl, kops"),
        StartItem(StartItemKind.COMPARE, "Compare designs", "any of those above"),
        *fold(Fold.DELETED, "deleted design", deleted),
        *fold(Fold.SAMPLES, "test or example cluster", samples),
    ]


def choose_start_item(items: Sequence[StartItem], reference: str) -> StartItem | None:
    """Return the row of a saved design or design file, or else the row that stands for it."""
    for item in items:
        if item.origin is StartItemKind.SAVED and item.name == reference:
            return item
    for item in items:
        if is_stored_as(item, reference) or reference in item.copies:
            return item
    return None


def is_stored_as(item: StartItem, reference: str) -> bool:
    """Return whether ``item`` is the saved design or the design file of that name or path."""
    if item.origin is StartItemKind.SAVED:
        return item.name == reference
    file = item.folder / DESIGN_FILE if item.folder is not None else Path(item.reference)
    is_file = item.origin is StartItemKind.CLUSTER and bool(item.reference and reference)
    return is_file and file.resolve() == Path(reference).resolve()


def build_file_item(source: LoadedDesign) -> StartItem:
    """Return the item of a file that the search of the working directory does not list."""
    path = source.saved.path if source.saved else Path(source.name)
    if path.name == DESIGN_FILE:
        return _build_folder_item(source, path.parent, ())
    name, place = printable(source.design.name, 200), format_path(path)
    return StartItem(StartItemKind.CLUSTER, name, place, source=source, key=place)


def _describe_copies(copies: Sequence[StartItem], clusters: Sequence[StartItem]) -> str:
    """Say so if the fold hides a design that differs from the folder's."""
    if not copies:
        return ""
    from advisor.model.documents.folder_design import list_different_fields  # needs the engine

    for cluster in clusters:
        for copy in (each for each in copies if each.name in cluster.copies):
            own, folder = copy.design(), cluster.design()
            if own and folder and list_different_fields(own, folder):
                return f"{copy.name} differs from its folder"
    return ""


def _name_recovery(recovery: RecoveredDesign, *, reads_designs: bool) -> str:
    """Return the name of the saved design that was edited, or else that of the cluster."""
    if recovery.origin and Path(recovery.origin).name != DESIGN_FILE:
        return recovery.origin
    if not reads_designs:
        return "…"
    try:
        return recovery.design().name
    except AdvisorError:
        return "a new design"


def _build_cluster_items(
    clusters: Sequence[LocalCluster], saved: Sequence[DesignListEntry]
) -> list[StartItem]:
    """Several files of an exported folder can lead to its one design."""
    items = (_build_cluster_item(cluster, saved) for cluster in clusters)
    return list({item.id: item for item in items}.values())


def _build_cluster_item(cluster: LocalCluster, saved: Sequence[DesignListEntry]) -> StartItem:
    source = cluster.source
    export_of = next(
        (e.name for e in saved if e.design and e.design.name == cluster.exported_name),
        printable(cluster.exported_name, 200),
    )
    if isinstance(source, AdvisorError):
        note = f"✖ {source.message.splitlines()[0]}"
    elif export_of and source.saved:
        return _build_folder_item(source, source.saved.path.parent, saved)
    elif export_of:
        note = f"export of {export_of}, {printable(source.name, 200)}"
    else:
        place = printable(cluster.place, 200) if cluster.place != cluster.name else ""
        note = ", ".join(filter(None, (source.design.provisioner.tool.value, place)))
    name = printable(cluster.name, 200)
    return StartItem(
        StartItemKind.CLUSTER, name, note, source=source, key=cluster.place, export_of=export_of
    )


def _build_folder_item(
    source: LoadedDesign, folder: Path, saved: Sequence[DesignListEntry]
) -> StartItem:
    from advisor.actions.loading.folder_design import read_folder_of  # both need the engine
    from advisor.model.documents.folder_design import is_same_cluster

    export = read_folder_of(folder / DESIGN_FILE)
    is_outdated = export is not None and export.list_pending_fields(export.current)
    copies = (e.name for e in saved if e.design and is_same_cluster(e.design, source.design))
    return StartItem(
        StartItemKind.CLUSTER,
        printable(source.design.name, 200),
        _describe_folder(folder) + (", files out of date" if is_outdated else ""),
        source=source,
        key=f"{folder}/",
        folder=folder,
        copies=tuple(copies),
    )


def _describe_folder(folder: Path) -> str:
    return "this folder" if folder == Path() else f"{format_path(folder)}/"


def _is_behind_folder(entry: DesignListEntry, store: DesignStore) -> bool:
    from advisor.actions.linked_folder import find_linked_folder  # needs the engine

    if entry.design is None or is_served_to_browser():
        return False
    with suppress(AdvisorError):  # it was deleted meanwhile
        folder = find_linked_folder(store.read(entry.name)[0], entry.design, store)
        return folder is not None and folder.is_newer
    return False


def _build_saved_design_item(
    entry: DesignListEntry, now: datetime, store: DesignStore
) -> StartItem:
    note = format_relative_time(entry.modified, now)
    if entry.problem is not None:
        note = f"✖ {entry.problem.message.splitlines()[0]}"
    elif entry.design is not None:
        from advisor.tui.rendering.platform_line import name_platform

        if _is_behind_folder(entry, store):
            note = "behind its folder"
        else:
            note += f", {entry.design.title or name_platform(entry.design)}"
    return StartItem(StartItemKind.SAVED, entry.name, note, entry=entry)


def summarize_unsaved_work(changes: Sequence[DecisionDifferenceRow], design: Design) -> str:
    """Summarize unsaved work by its first change, or else by platform, pod count and region."""
    from advisor.tui.rendering.platform_line import name_platform

    if not changes:
        return f"{name_platform(design)}, {design.workload.pods} pods, {design.placement.region}"
    first = f"{changes[0].title}: {changes[0].answers[1] or '-'}"
    return f"{first}, and {len(changes) - 1} more" if changes[1:] else first
