"""Read the files and folders that a user names with ``--load``."""

from __future__ import annotations

import posixpath
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import BinaryIO, Final

from advisor.errors import NotFoundError, StorageError
from advisor.formats.objects.documents import ParsedObject
from advisor.formats.objects.file_names import CHART_NAME, is_kustomization
from advisor.formats.objects.kustomizations import quote_folder
from advisor.formats.objects.repository_files import (
    CHART_REASON,
    TEMPLATE_REASON,
    InclusionGraph,
    ManifestFile,
    apply_kustomizations,
    read_repository_files,
)
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.kustomized_pods import (
    WorkloadPart,
    describe_workload_part,
    find_rendering_need,
)
from advisor.formats.workloads.summary import WorkloadTotals
from advisor.formats.workloads.totals import compute_totals
from advisor.inputs import STDIN
from advisor.inputs.manifest_files import read_named_folders
from advisor.model.text import printable
from advisor.store.boundary import require_inside
from advisor.store.files import create_storage_error, format_path
from advisor.text import join_first

_MAX_NAMED_SOURCES: Final = 3
_RENDER_TEMPLATES: Final = "Render them, for example with helm template, and load the output too."


def read_workload(
    names: Sequence[str], stdin: BinaryIO | None = None, root: Path | None = None
) -> WorkloadTotals:
    """Read a workload that is about to be sized or stored, as ``collect_objects`` finds it.

    Raises:
        AdvisorError: There are no pods, or other pods may run than those that were read.
    """
    workload = compute_totals(collect_objects(names, stdin, root))
    workload.require_known_pods()
    return workload


def collect_objects(
    names: Sequence[str],
    stdin: BinaryIO | None = None,
    root: Path | None = None,
    *,
    is_strict: bool = True,
) -> ObjectCollector:
    """Read Kubernetes objects from files, folders (recursively) and, for ``-``, ``stdin``.

    If ``root`` is given, relative paths start there and nothing outside it is read. What cannot be
    read in a folder is recorded as a gap.

    Raises:
        AdvisorError: A named file is unreadable, or with ``is_strict`` has a syntax error.
    """
    collector = ObjectCollector()
    paths = {name: (root or Path()) / name for name in names}
    for path in paths.values():
        require_inside(path, root)
    folders = {name: path for name, path in paths.items() if name != STDIN and path.is_dir()}
    for name, path in paths.items():
        if name == STDIN and stdin is not None:
            collector.read(stdin, "standard input", is_strict=is_strict)
        elif name not in folders:
            _read_file(collector, path, root, is_strict=is_strict)
        elif name == next(
            iter(folders)
        ):  # together, as an overlay in one can use a base in another
            _read_folders(collector, list(folders.values()), root)
    return collector


def _read_file(
    collector: ObjectCollector, path: Path, root: Path | None, *, is_strict: bool
) -> None:
    name = path.relative_to(root) if root and path.is_relative_to(root) else path
    try:
        if root is not None and not path.is_file():  # reading a pipe would block the server
            raise FileNotFoundError
        with path.open("rb") as file:
            collector.read(file, str(name), is_strict=is_strict)
    except FileNotFoundError:
        raise NotFoundError(
            f"There is no file {format_path(name)}.", hint="Check the file name and its path."
        ) from None
    except OSError as error:
        raise create_storage_error(error, path, "read") from None
    if is_kustomization(name.as_posix()):
        command = f"kubectl kustomize {quote_folder(posixpath.dirname(name.as_posix()))}"
        reason = f"{name} is a kustomization that was loaded without its folder"
        collector.add_doubt(reason, _describe_rendering({str(name.parent): command}))


def _read_folders(collector: ObjectCollector, folders: Sequence[Path], root: Path | None) -> None:
    found = read_named_folders(folders, root)
    add_folder_files(collector, found.files)
    for gap in found.gaps:
        collector.add_gap(gap.subject, gap.reason, gap.remedy)
    for name in found.skipped:  # a listing of any size can be streamed
        try:
            _read_file(collector, (root or Path()) / name, root, is_strict=False)
        except (NotFoundError, StorageError) as error:
            collector.add_gap(name, f"reading it failed: {error.message.rstrip('.')}", error.hint)


def add_folder_files(collector: ObjectCollector, contents: Mapping[str, bytes]) -> Collection[str]:
    """Add the objects of a folder. Return its files, without patches and the parts of charts."""
    parts: dict[str, list[WorkloadPart]] = defaultdict(list)

    def read_pods(parsed: ParsedObject, name: str) -> None:
        if collector.add_pods(parsed, name):
            parts[name].append(describe_workload_part(parsed.body))

    files = read_repository_files(contents, read_pods)
    graph = InclusionGraph(files)
    patchers = graph.index_patchers()
    for name, file in files.items():
        own = [files[each] for each in patchers.get(name, ())]
        collector.inventory.add_inventory(apply_kustomizations(file, own, is_loaded=True))
        included = (path for each in file.kustomizations for path in each.included)
        collector.inventory.is_partial |= not all(map(graph.resolve, included))
        _add_unread(collector, name, file)
    need = find_rendering_need(files, parts)
    if need.commands:
        collector.rendering = _describe_rendering(need.commands)
    if need.reason:
        collector.add_doubt(need.reason, collector.rendering)
    return files.keys()


def _add_unread(collector: ObjectCollector, name: str, file: ManifestFile) -> None:
    for place, reason in file.inventory.unread:
        if reason != CHART_REASON:
            is_template = reason == TEMPLATE_REASON
            collector.add_gap(
                place, reason, _RENDER_TEMPLATES if is_template else "Correct the file."
            )
    # The pods of its dependencies are missing too, even if it has no templates.
    is_chart = any(each.reason == CHART_REASON for each in file.inventory.unread)
    if is_chart or (posixpath.basename(name) == CHART_NAME and file.inventory.releases):
        folder = posixpath.dirname(name) or "."
        remedy = (
            "Render each chart with its values, and load the output too. "
            f"Run: helm template {quote_folder(folder)} > rendered.yaml"
        )
        collector.add_gap(folder, CHART_REASON, remedy)


def _describe_rendering(commands: Mapping[str, str]) -> str:
    """Return the remedy for folders whose pods are known only after ``commands`` have run."""
    first, *others = (printable(name, 200) for name in commands)
    run = f"Run: {next(iter(commands.values()))} > rendered.yaml"
    if not others:
        return f"Render {first}, and load rendered.yaml in its place. {run}"
    listed = join_first([first, *others], _MAX_NAMED_SOURCES)
    return f"Render what the cluster runs ({listed}), and load the output instead. {run}"
