"""Sort the files that changed since a git revision by whether a comparison has read them."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path
from typing import Final

from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.errors import AdvisorError
from advisor.formats.importing.terraform_detection import SUFFIXES, VARIABLE_FILE_SUFFIXES
from advisor.formats.objects.file_names import is_manifest_name
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.totals import compute_totals
from advisor.inputs import ResolvedInput
from advisor.inputs.discovery import TEMPLATE_SUFFIXES
from advisor.inputs.git.path_states import Obstacle
from advisor.inputs.git.revision_folder import RevisionFolder
from advisor.model.gaps import Gap, GapKind
from advisor.model.text import MAX_FOREIGN_BYTES
from advisor.store.files import read_file

_NEVER_MATTERS: Final = re.compile(
    r"(?i)(?:\.(?:md|mdx|rst|adoc|txt|html|css|png|jpe?g|gif|svg|ico|pdf|drawio|lock|sum)"
    r"|[.-]lock\.(?:hcl|json|yaml)|\.tftest\.hcl|(?:^|/)(?:licen[cs]e|codeowners|\.[\w.-]+"
    r"|mkdocs\.yml|package\.json|tsconfig\.json|renovate\.json5?|dependabot\.ya?ml))$"
)
_SETTINGS_SUFFIXES: Final = (
    *VARIABLE_FILE_SUFFIXES,
    *(".hcl", ".yaml", ".yml", ".json", ".jsonnet", ".libsonnet", ".cue", ".toml", ".env"),
    *(".template", ".enc"),
    *TEMPLATE_SUFFIXES,
)
"""Files that any tool may take a cluster's settings from, whatever they contain."""
_CLUSTER_TERMS: Final = re.compile(
    rb"(?i)(?<![a-z])eks(?:ctl)?(?![a-z])|\bkops\b|kubeadm|karpenter|node_?group|TF_VAR_|-var-file"
    rb'|helm_release|"kube(?:rnetes|ctl)_|"aws_(?:vpc|subnet|nat_gateway|autoscaling_group)"|/vpc/aws'
)
_UNLOADED_PODS: Final = Obstacle(
    "its pods have changed, but are not part of the compared workload",
    "Add --load with the workload manifests.",
)


@dataclass(frozen=True, slots=True)
class ChangedFiles:
    """The absolute paths of the files that differ between a revision and the work tree."""

    paths: frozenset[Path]
    unread: tuple[Path, ...]
    """Those that could affect a cluster, but that no cluster was fully read from."""
    folder: RevisionFolder
    homes: frozenset[Path]
    """The folders of all clusters."""
    loaded: frozenset[Path]
    """The changed manifests of ``--load``, which every cluster was read from."""
    obstacles: Mapping[Path, Obstacle]
    """Why some of ``unread`` were not read, if that is more than being unknown to the readers."""

    def list_read_by(self, versions: Sequence[Cluster]) -> tuple[str, ...]:
        """Return the changed files that the versions of one cluster were read from."""
        paths = self.paths & _locate_files(versions, self.folder)
        documents = {tuple(cluster.input.data.split()) for cluster in versions}
        if versions[1:] and versions[-1].input.unsplit_files and len(documents) == 1:
            paths = frozenset()  # Only the other clusters in its file have changed.
        return self._name_files(sorted((paths | self.loaded).difference(self.unread)))

    def list_unread_for(self, versions: Sequence[Cluster]) -> tuple[str, ...]:
        """Return the unread changes, except those that belong to another cluster."""
        return self._name_files(self._select_unread(versions))

    def explain_unread_for(self, versions: Sequence[Cluster]) -> Iterator[Gap]:
        """Yield a gap for each of those changes that the user can make readable."""
        for path in self._select_unread(versions):
            if path in self.obstacles:
                reason, remedy = self.obstacles[path]
                yield Gap(GapKind.FILE, self._name_files([path])[0], reason, remedy)

    def _select_unread(self, versions: Sequence[Cluster]) -> list[Path]:
        own = {_locate_home(cluster.input, self.folder) for cluster in versions}
        files = _locate_files(versions, self.folder)
        used = files.union(*(file.parents for file in files))

        def concerns_cluster(path: Path) -> bool:
            if path in used or self.obstacles.get(path) is _UNLOADED_PODS:
                return path in used
            home = next((parent for parent in path.parents if parent in self.homes), None)
            return home is None or any(mine and mine.is_relative_to(home) for mine in own)

        return list(filter(concerns_cluster, self.unread))

    def _name_files(self, paths: Iterable[Path]) -> tuple[str, ...]:
        return tuple(
            path.relative_to(self.folder.states.revision.repository).as_posix() for path in paths
        )


def classify_changes(
    target: Path,
    inputs: Sequence[ResolvedInput],
    outcomes: Sequence[Cluster | UnreadableCluster],
    search_gaps: Sequence[Gap],
    folder: RevisionFolder,
    manifests: Sequence[Path],
) -> ChangedFiles:
    """Find the changes below ``target``, in the clusters' modules and in the files of their gaps.

    ``inputs`` and ``outcomes`` are those of both versions, which have each read their own
    ``manifests``. A file that may matter counts as unread
    even if it turns out not to, because a wrong "no change" is the worse mistake.
    """
    clusters = [outcome for outcome in outcomes if isinstance(outcome, Cluster)]
    parts = [part for resolved in inputs for part in resolved.parts or (resolved,)]
    compared = {
        (outcome.input.deployment and outcome.input.deployment.name) for outcome in outcomes
    }
    unselected = [
        part for part in parts if part.deployment and part.deployment.name not in compared
    ]
    states = folder.states
    loaded = {
        path
        for path in states.touched
        if path in manifests
        or (is_manifest_name(path.name) and any(map(path.is_relative_to, manifests)))
    }
    read = _locate_files(clusters, folder) | loaded
    read |= {folder.locate(file.name) for part in unselected for file in part.files}

    gaps = (*search_gaps, *(gap for cluster in clusters for gap in cluster.gaps))
    unread = (gap for gap in gaps if gap.file and gap.kind is not GapKind.DISABLED)
    skipped = {folder.locate(gap.file) for gap in unread} - read
    failed = (outcome.input for outcome in outcomes if isinstance(outcome, UnreadableCluster))
    skipped |= {folder.locate(file.name) for resolved in failed for file in resolved.files}
    skipped |= set(_list_related_roots(inputs, folder))
    searched = {target, *(path.parent for path in read if path.suffix in SUFFIXES)}

    def is_unread(path: Path) -> bool:
        place = path.relative_to(states.revision.repository)
        if path in read or _NEVER_MATTERS.search(place.as_posix()):
            return False
        if not skipped.isdisjoint((path, *path.parents)):
            return True
        is_searched = path.parent in searched or path.is_relative_to(target)
        return is_searched and _could_matter(path, place, folder)

    candidates = (p for p in sorted(states.touched) if p in read or is_unread(p))
    changed = [path for path in candidates if len(set(_read_versions(path, folder))) > 1]
    has_missing_module = any(gap.kind in (GapKind.MODULE, GapKind.FILE) for gap in gaps)
    places = (*searched, *manifests, *read, *skipped)
    obstacles = {
        path: obstacle
        for path, obstacle in states.obstacles.items()
        if (path in read or path in states.submodules or _holds_settings(path))
        and (
            has_missing_module
            or any(path.is_relative_to(p) or p.is_relative_to(path) for p in places)
        )
    }
    attached = {
        folder.locate(file["path"])
        for c in clusters
        if c.objects
        for file in c.objects.list_files()
    }
    unloaded = (attached - loaded).intersection(changed)
    obstacles |= {path: _UNLOADED_PODS for path in unloaded if _has_changed_pods(path, folder)}
    homes = (_locate_home(part, folder) for part in parts)
    return ChangedFiles(
        frozenset(changed),
        tuple(sorted({*(path for path in changed if path not in read), *obstacles})),
        folder,
        frozenset(filter(None, homes)),
        frozenset(loaded.intersection(changed)),
        obstacles,
    )


def _holds_settings(path: Path) -> bool:
    name = path.name.lower()
    return name.endswith((*_SETTINGS_SUFFIXES, *SUFFIXES)) and not _NEVER_MATTERS.search(name)


def _has_changed_pods(path: Path, folder: RevisionFolder) -> bool:
    """Whether the versions of a manifest differ in what scheduling depends on."""
    if not is_manifest_name(path.name):
        return False
    shapes = []
    for data in _read_versions(path, folder):
        collector = ObjectCollector()
        collector.read(BytesIO(data or b""), path.name)
        totals = compute_totals(collector, allow_empty=True)
        shapes.append([workload.shape for workload in totals.workloads])
    return shapes[0] != shapes[1]


def _could_matter(path: Path, place: Path, folder: RevisionFolder) -> bool:
    is_hidden = any(part.startswith(".") for part in place.parts)
    if path.name.lower().endswith(_SETTINGS_SUFFIXES) and not is_hidden:
        return True
    return any(data and _CLUSTER_TERMS.search(data) for data in _read_versions(path, folder))


def _list_related_roots(inputs: Sequence[ResolvedInput], folder: RevisionFolder) -> Iterator[Path]:
    """Yield the files of the root modules without a cluster that deal with one, or its network."""
    for resolved in inputs:
        if not resolved.repository:
            continue
        for root in resolved.repository.other_roots:
            if any(_CLUSTER_TERMS.search(file.data) for file in root.files.files):
                yield from (folder.locate(file.name) for file in root.files.files)


def _read_versions(path: Path, folder: RevisionFolder) -> Iterator[bytes | None]:
    """Yield a file's content at the revision and now. Line endings depend on the checkout."""
    folder.extract(folder.mirror(path))
    for version in (folder.mirror(path), path):
        try:
            # A link may lead outside the repository, and reading a pipe would block.
            if version.is_symlink():
                data: bytes | None = os.fsencode(folder.locate(os.path.realpath(version)))
            else:
                data = read_file(version, MAX_FOREIGN_BYTES) if version.is_file() else None
        except (AdvisorError, OSError):
            data = str(version).encode(errors="replace")  # differs from the other version
        yield data and data.replace(b"\r\n", b"\n")


def _locate_files(clusters: Sequence[Cluster], folder: RevisionFolder) -> set[Path]:
    names = {file["path"] for cluster in clusters for file in cluster.files}
    paths = set(map(folder.locate, names))
    return paths | {folder.locate(os.path.realpath(name)) for name in names}


def _locate_home(resolved: ResolvedInput, folder: RevisionFolder) -> Path | None:
    if resolved.path is None:
        return None
    path = folder.locate(str(resolved.path))
    return path if resolved.is_folder else path.parent
