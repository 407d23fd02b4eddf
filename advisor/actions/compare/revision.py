"""Compare the clusters at a path with their versions at a git revision."""

from __future__ import annotations

import os
from collections.abc import Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from advisor.actions.check.cluster import check
from advisor.actions.compare.base_inputs import (
    describe_shared_files,
    list_shared_variables,
    locate_var_file,
    read_base_manifests,
)
from advisor.actions.compare.changed_files import ChangedFiles, classify_changes
from advisor.actions.compare.cluster_pairs import ClusterPair, pair_clusters
from advisor.actions.compare.revision_diff import ClusterChange
from advisor.actions.context import Context
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.actions.loading.load import add_manifests, read_each_cluster
from advisor.actions.loading.manifests import Manifests
from advisor.errors import AdvisorError, NotFoundError
from advisor.inputs import STDIN, InputOptions, ResolvedInput, resolve, split_clusters
from advisor.inputs.clusters import match_clusters
from advisor.inputs.discovery import NoClusterFilesError
from advisor.inputs.git.path_states import read_path_states
from advisor.inputs.git.revision import Revision, find_revision, make_absolute
from advisor.inputs.git.revision_folder import RevisionFolder
from advisor.model.gaps import Gap, GapKind
from advisor.model.text import printable


class _Version:
    """The clusters at a path in the work tree or at the revision."""

    def __init__(self) -> None:
        self.input: ResolvedInput | None = None
        self.outcomes: list[Cluster | UnreadableCluster] = []
        self.gaps: tuple[Gap, ...] = ()
        """What the search of a folder could not read."""
        self.error: AdvisorError | None = None
        """Why no cluster was found, although the path exists."""

    def load(
        self,
        path: str,
        context: Context,
        options: InputOptions,
        selected: Sequence[str],
        manifests: Manifests | None,
    ) -> None:
        try:
            self.input = resolve(path, options)
        except NoClusterFilesError as error:
            self.gaps, self.error = error.gaps, error
            return
        searched = self.input.repository.gaps if self.input.repository else ()
        self.gaps = tuple(gap for gap in searched if gap in self.input.gaps)
        parts = split_clusters(self.input)
        if selected:
            parts = tuple(part for name in selected for part in match_clusters(parts, name))
        # What the search skipped is reported once, not as a gap of each cluster.
        parts = tuple(
            replace(part, gaps=tuple(gap for gap in part.gaps if gap not in self.gaps))
            for part in parts
        )
        self.outcomes = [
            add_manifests(outcome, manifests) if isinstance(outcome, Cluster) else outcome
            for outcome in read_each_cluster(parts, context, options)
        ]

    @property
    def clusters(self) -> list[Cluster]:
        return [outcome for outcome in self.outcomes if isinstance(outcome, Cluster)]


def compare_with_revision(
    path: str,
    base: str,
    context: Context,
    options: InputOptions,
    selected: Sequence[str] = (),
    manifests: Manifests | None = None,
) -> list[ClusterChange]:
    """Compare each cluster at ``path``, or the ``selected`` ones, with the git revision ``base``.

    Raises:
        AdvisorError: The revision is unknown, the only cluster at ``path`` is invalid, or neither
            version has a cluster at ``path``.
    """
    if path == STDIN:
        raise AdvisorError(
            "Cannot compare standard input with a git revision.", hint="Specify a path."
        )
    target = make_absolute(path)
    revision = find_revision(base, target)
    current = _Version()
    if target.exists():
        current.load(path, context, options, selected, manifests)
    if len(current.outcomes) == 1 and isinstance(current.outcomes[0], UnreadableCluster):
        raise current.outcomes[0].error
    states = read_path_states(revision)
    shared = list_shared_variables(current.clusters, states)
    shared |= {target} if target.is_file() and states.is_unversioned(target) else set()
    is_relative = not Path(path).is_absolute()
    with (
        TemporaryDirectory(prefix="k8s-advisor-") as temporary,
        closing(
            RevisionFolder(states, Path(temporary).resolve(), shared, is_relative=is_relative)
        ) as folder,
    ):
        loaded = read_base_manifests(manifests, folder)
        earlier, missing = _load_base(target, folder, context, options, selected, loaded.manifests)
        warnings = [
            f"--var-file {name} does not exist at {base}, so the former cost and findings were "
            "computed without it and may be wrong."
            for name in missing
        ]
        pairs = pair_clusters(earlier.outcomes, current.outcomes)
        if not any(pair.clusters for pair in pairs) or (current.error and current.gaps):
            _raise_nothing_to_compare(path, base, selected, earlier, current, folder)
        pairs = _drop_ignored(pairs, current, folder)
        compared = [pair.after for pair in pairs if isinstance(pair.after, Cluster)]
        if earlier.outcomes:
            warnings += describe_shared_files(compared, states, shared, loaded.shared)
        inputs = [version.input for version in (earlier, current) if version.input]
        outcomes = [*earlier.outcomes, *current.outcomes]
        gaps = (*earlier.gaps, *current.gaps)
        files = classify_changes(target, inputs, outcomes, gaps, folder, loaded.compared)
        commits_ahead = revision.count_commits_ahead()
        changes = []
        for pair in pairs:
            label, title = _name_pair(
                pair, path, revision, is_one_of_many=len(pairs) > 1 or bool(selected)
            )
            change = ClusterChange(
                label,
                title,
                base,
                revision.commit,
                None,
                None,
                warnings=tuple(warnings),
                commits_ahead=commits_ahead,
            )
            changes.append(_add_versions(change, pair, earlier, current, files, folder))
        return changes


def _load_base(
    target: Path,
    folder: RevisionFolder,
    context: Context,
    options: InputOptions,
    selected: Sequence[str],
    manifests: Manifests | None,
) -> tuple[_Version, list[str]]:
    """Return the earlier version, and the variables files that it lacks."""
    earlier = _Version()
    if not folder.contains(target):
        return earlier, []
    copies = {name: locate_var_file(name, target, folder, options) for name in options.var_files}
    var_files = tuple(filter(None, copies.values()))
    at_base = replace(options, var_files=var_files, root=folder.root, extract=folder.extract)
    try:
        earlier.load(str(folder.mirror(target)), context, at_base, selected, manifests)
    except AdvisorError as error:
        earlier.error = error  # A change that repairs a broken file must still be checked.
    earlier.outcomes = [_hide_folder(outcome, folder) for outcome in earlier.outcomes]
    return earlier, [name for name, copy in copies.items() if earlier.outcomes and not copy]


def _is_ignored(pair: ClusterPair, folder: RevisionFolder) -> bool:
    """Whether git ignores the file that defines the cluster, which so has no earlier version."""
    if pair.after is None:
        return False
    path = folder.locate(pair.after.input.files[0].name)
    return path.is_file() and folder.states.is_unversioned(path)


def _drop_ignored(
    pairs: list[ClusterPair], current: _Version, folder: RevisionFolder
) -> list[ClusterPair]:
    """Turn the clusters that git ignores into gaps of ``current``, unless there are no others."""
    kept = [pair for pair in pairs if not _is_ignored(pair, folder)]
    if not any(pair.clusters for pair in kept):
        return pairs
    names = (pair.after.input.title for pair in pairs if pair.after and pair not in kept)
    current.gaps += tuple(Gap(GapKind.FILE, name, "git ignores it") for name in names)
    return kept


def _hide_folder(
    outcome: Cluster | UnreadableCluster, folder: RevisionFolder
) -> Cluster | UnreadableCluster:
    """Give the gaps of an earlier version the paths that those of the current version have."""
    if isinstance(outcome, UnreadableCluster):
        return outcome
    design, hide = outcome.design, folder.hide_in
    gaps = tuple(
        replace(
            gap,
            subject=hide(gap.subject),
            reason=hide(gap.reason),
            remedy=hide(gap.remedy),
            file=hide(gap.file),
        )
        for gap in design.origin.gaps
    )
    origin = design.origin.model_copy(update={"gaps": gaps})
    return replace(outcome, design=design.model_copy(update={"origin": origin}))


def _add_versions(
    change: ClusterChange,
    pair: ClusterPair,
    earlier: _Version,
    current: _Version,
    files: ChangedFiles,
    folder: RevisionFolder,
) -> ClusterChange:
    before, after = (side if isinstance(side, Cluster) else None for side in pair)
    last = after or before
    warnings = (*after.warnings, *change.warnings) if after else change.warnings
    return replace(
        change,
        before=check(before) if before else None,
        after=check(after) if after else None,
        base_error=folder.hide_in(_explain_missing(pair.before, pair.after, earlier, folder)),
        error=_explain_missing(pair.after, pair.before, current, folder),
        warnings=tuple(dict.fromkeys(warnings)),
        gaps=last.gaps if last else (),
        search_gaps=(*current.gaps, *files.explain_unread_for(pair.clusters)),
        is_ignored=_is_ignored(pair, folder),
        changed_files=files.list_read_by(pair.clusters),
        unread_changes=files.list_unread_for(pair.clusters),
    )


def _explain_missing(
    side: Cluster | UnreadableCluster | None,
    other_side: Cluster | UnreadableCluster | None,
    version: _Version,
    folder: RevisionFolder,
) -> str:
    """Return why a version of a cluster cannot be read; empty if it was read or does not exist."""
    if isinstance(side, UnreadableCluster):
        return side.error.message
    if side is not None or other_side is None or other_side.input.path is None:
        return ""
    if version.error and not isinstance(version.error, NoClusterFilesError):
        return version.error.message
    # A deployment that the search has to skip was neither added nor deleted.
    own = {
        folder.locate(name)
        for name in (str(other_side.input.path), *(f.name for f in other_side.input.files))
    }
    skipped = (gap for gap in version.gaps if gap.file and folder.locate(gap.file) in own)
    return next((gap.describe() for gap in skipped), "")


def _raise_nothing_to_compare(
    path: str,
    base: str,
    selected: Sequence[str],
    earlier: _Version,
    current: _Version,
    folder: RevisionFolder,
) -> None:
    failures = [outcome for outcome in current.outcomes if isinstance(outcome, UnreadableCluster)]
    if error := current.error or next((failure.error for failure in failures), None):
        raise error
    target = make_absolute(path)
    for hidden, obstacle in folder.states.obstacles.items():
        if hidden.is_relative_to(target) or target.is_relative_to(hidden):
            place = printable(os.path.relpath(hidden), 300)
            raise NotFoundError(f"Cannot compare {place}: {obstacle.reason}.", hint=obstacle.remedy)
    what = f'cluster "{printable(selected[0])}"' if selected else "a cluster"
    base_errors = [o.error for o in earlier.outcomes if isinstance(o, UnreadableCluster)]
    base_error = earlier.error or next(iter(base_errors), None)
    raise NotFoundError(
        f"Cannot find {what} at {printable(path, 300)}, now or at {printable(base)}.",
        hint=folder.hide_in(base_error.message)
        if base_error
        else "--base needs the path of a design, a cluster file or a folder.",
    )


def _name_pair(
    pair: ClusterPair, path: str, revision: Revision, *, is_one_of_many: bool
) -> tuple[str, str]:
    """Return the label and the title of a change."""
    outcome = pair.after or pair.before
    assert outcome is not None
    resolved, place = outcome.input, _describe_path(path, revision)
    key = resolved.cluster or (outcome.name if isinstance(outcome, Cluster) else "")
    deployment = resolved.deployment
    if deployment is None or deployment.name == ".":
        if not is_one_of_many:
            return path, place or key
        return f"{path}#{key}", f"{place}#{key}" if place else key
    is_plain_root = deployment.is_folder and not deployment.environment
    label = f"{path}#{deployment.name}/{key}" if is_plain_root else f"{path}#{resolved.label}"
    separator = "@" if deployment.name == deployment.environment else "/"
    title = separator.join(filter(None, (place.rstrip("/"), resolved.label)))
    return label if is_one_of_many else path, title


def _describe_path(path: str, revision: Revision) -> str:
    """Replace a path such as ``.`` with its place in the repository, which is empty at the top."""
    absolute = make_absolute(path)
    if Path(path).name not in ("", "..") or not absolute.is_relative_to(revision.repository):
        return path
    return "/".join(absolute.relative_to(revision.repository).parts)
