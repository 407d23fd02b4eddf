"""Write the files of an upgrade plan: one step in place, or every step to a directory."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.actions.editing.file_edits import save_file_edits
from advisor.actions.export.joined_templates import reject_joined_templates
from advisor.actions.loading.cluster import Cluster
from advisor.actions.upgrade.files import SEPARATE_SHARED_VALUES, StepFiles
from advisor.actions.upgrade.plan import UpgradeResult
from advisor.errors import AdvisorError, ExitCode
from advisor.inputs.git.commands import run_git
from advisor.model.git_ignore import (
    DEPLOYMENT_PATTERNS,
    GIT_IGNORE,
    build_file_pattern,
    format_ignore_file,
)
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.output_folder import (
    OutputFile,
    OutputKind,
    WrittenFolder,
    open_output_folder,
    read_record,
    write_output_folder,
)

_UPGRADE: Final = OutputKind(
    "upgrade", re.compile(r"# .+: Kubernetes 1\.\d+ -\\?> 1\.\d+ \(\S+\), as of [\d-]{10}")
)


class BreakingStepError(AdvisorError):
    """A step would break the cluster until the user makes a required change."""

    exit_code = ExitCode.FINDINGS


def reject_breaking_step(result: UpgradeResult, number: int) -> None:
    """Raise ``BreakingStepError`` if a manual change must come before step ``number``."""
    if change := result.plan.find_blocking_change(result.plan.steps[number - 1]):
        raise BreakingStepError(
            f"Cannot write step {number}, because it would break the cluster. {change.what}.",
            hint=f"{change.do}. Then plan again.",
        )
    if result.files and (shared := result.files[number - 1].other_clusters):
        raise BreakingStepError(
            f"Cannot write step {number}: {shared.message}.",
            hint=f"{SEPARATE_SHARED_VALUES} Then plan again.",
        )


def select_step(result: UpgradeResult, number: int) -> StepFiles:
    """Return the file changes of step ``number``, counting from 1."""
    if not result.plan.steps:
        raise AdvisorError(f"Invalid step {number}: the cluster already runs the target version.")
    if not result.files:
        raise AdvisorError(
            result.edit_error or "Cannot write the step: the cluster has no source file to edit.",
            hint="Run the command on the file that the cluster was created from.",
        )
    if number > len(result.files):
        raise AdvisorError(
            f"Invalid step {number}: the last step is {len(result.files)}, counting intermediate "
            f"stops.",
            hint=f"List the steps with: {result.upgrade_command()}",
        )
    return result.files[number - 1]


def apply_step(
    cluster: Cluster, result: UpgradeResult, number: int, store: DesignStore
) -> Sequence[SavedDesignFile]:
    """Make the changes of step ``number`` in place. Returns the files that changed."""
    if select_step(result, number).before != result.files[0].before:
        raise AdvisorError(
            f"Cannot apply step {number}: the earlier steps have not been applied to this file.",
            hint=(
                "Apply one step and roll it out to the cluster, then plan again. The next step "
                "is then step 1."
            ),
        )
    reject_breaking_step(result, number)
    if not result.editable:
        raise AdvisorError(
            f"Cannot edit {result.source.name} in place.", hint="Write the step files with -o DIR."
        )
    edits = result.list_edits(number - 1)
    if not result.source.files:  # a saved design keeps its history under its name
        edits = tuple(replace(e, file=replace(e.file, name=cluster.reference)) for e in edits)
    return save_file_edits(edits, store)


def write_step_files(
    result: UpgradeResult,
    folder: Path,
    render_guides: Callable[[UpgradeResult, Sequence[str]], Mapping[str, str]],
    *,
    overwrite: bool = False,
) -> WrittenFolder:
    """Write the files of each step to ``folder``, with a README whose commands use them.

    ``render_guides`` returns the README and its scripts by name. It gets the stem of each step's
    files, as a path from where the commands run.

    Raises:
        EditedFilesError: The user wrote or edited one of the files, and ``overwrite`` is not set.
        StorageError: A file or the folder cannot be written.
    """
    if not result.files:
        raise AdvisorError(
            result.edit_error or "The upgrade plan has no step files to write.",
            hint=f"For the reason, run: {result.upgrade_command()}",
        )
    for number in range(1, len(result.files) + 1):
        reject_breaking_step(result, number)
    copies, outputs, stems = [], [], []
    for number, (step, files) in enumerate(zip(result.plan.steps, result.files, strict=True), 1):
        stem = f"{number:02}-{'stop-' if step.rung.stop else ''}{step.rung.end}"
        names = _name_copies(stem, files, several_sources=bool(result.source.files))
        for source, name in names.items():
            reject_joined_templates(result.source.source, files.after[source])
            data = files.after[source].encode("utf-8", errors="surrogateescape")
            outputs.append(OutputFile(name, data, copy_of=Path(source)))
        if result.source.files:
            # These commands name the source files too, so all paths start at the working directory.
            names = {source: str(folder / name) for source, name in names.items()}
        copies.append(names)
        stems.append(str(folder / stem) if result.source.files else stem)
    guides = render_guides(replace(result, copies=tuple(copies), new_cluster=False), stems)
    for name, text in guides.items():
        outputs.append(
            OutputFile(name, text.encode(errors="surrogateescape"), name.endswith(".sh"))
        )
    outputs.append(_build_ignore_file(folder, outputs))
    with open_output_folder(folder):
        return write_output_folder(folder, outputs, _UPGRADE, overwrite=overwrite)


def _build_ignore_file(folder: Path, outputs: Sequence[OutputFile]) -> OutputFile:
    """Return a ``.gitignore`` that also hides each copy of a file that is kept out of Git."""
    private = [file.name for file in outputs if file.copy_of and _is_private(file.copy_of)]
    if record := read_record(folder, overwrite=True):  # the steps of an earlier plan stay
        suffixes = {Path(name).suffix for name in private}
        earlier = record.digests.get(_UPGRADE.name, {}).keys() - {file.name for file in outputs}
        private += sorted(name for name in earlier if Path(name).suffix in suffixes)
    text = format_ignore_file((*DEPLOYMENT_PATTERNS, *map(build_file_pattern, private)))
    return OutputFile(GIT_IGNORE, text.encode(errors="surrogateescape"), is_user_owned=True)


def _is_private(source: Path) -> bool:
    """Return whether Git ignores a file. Outside a repository, any variables file counts."""
    path = source.resolve()
    try:
        ignored = run_git(
            path.parent,
            *("ls-files", "--others", "--ignored", "--exclude-standard"),
            f":(literal){path.name}",
        )
    except AdvisorError:
        return ".tfvars" in source.name
    return bool(ignored)


def _name_copies(stem: str, files: StepFiles, *, several_sources: bool) -> dict[str, str]:
    """Name a step's files: after the step if there is one, else inside a directory of that name."""
    if not several_sources:
        return dict.fromkeys(files.after, f"{stem}.yaml")
    changed = files.changed
    if len(changed) <= 1:
        return {name: stem + Path(name).suffix for name in changed}
    top = os.path.commonpath([Path(name).absolute().resolve() for name in changed])
    return {name: str(stem / Path(name).resolve().relative_to(top)) for name in changed}
