"""Read the files and folders that a user names with ``--load``."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO

from advisor.errors import NotFoundError, StorageError
from advisor.formats.workloads import WorkloadTotals
from advisor.store.boundary import require_inside
from advisor.store.files import create_storage_error, format_path

if TYPE_CHECKING:
    from advisor.formats.workloads.collector import ObjectCollector


def read_workload(
    names: Sequence[str], stdin: BinaryIO | None = None, root: Path | None = None
) -> WorkloadTotals:
    """Read a workload from files, directories (recursively) and, for ``-``, ``stdin``.

    If ``root`` is given, relative paths start there and nothing outside it is read.
    """
    from advisor.formats.workloads.totals import compute_totals  # slow to import

    return compute_totals(collect_objects(names, stdin, root))


def collect_objects(
    names: Sequence[str], stdin: BinaryIO | None = None, root: Path | None = None
) -> ObjectCollector:
    """Read Kubernetes objects. An unreadable file in a directory is recorded as a problem."""
    # These are slow to import, and totals read no file.
    from advisor.formats.objects.documents import MANIFEST_SUFFIXES
    from advisor.formats.workloads.collector import ObjectCollector
    from advisor.inputs import STDIN
    from advisor.inputs.walk import list_named_folder

    collector = ObjectCollector()
    for name in names:
        if name == STDIN and stdin is not None:
            collector.read(stdin, "standard input")
            continue
        path = Path(name) if root is None else root / name
        require_inside(path, root)
        if not path.is_dir():
            _read_file(collector, path, root)
            continue
        files, problems = list_named_folder(path, MANIFEST_SUFFIXES, root)
        collector.problems += problems
        for file in files:
            try:
                _read_file(collector, file, root)
            except (NotFoundError, StorageError) as error:
                collector.problems.append(error)
    return collector


def _read_file(collector: ObjectCollector, path: Path, root: Path | None) -> None:
    name = path.relative_to(root) if root and path.is_relative_to(root) else path
    try:
        if root is not None and not path.is_file():  # reading a pipe would block the server
            raise FileNotFoundError
        with path.open("rb") as file:
            collector.read(file, str(name))
    except FileNotFoundError:
        raise NotFoundError(
            f"There is no file {format_path(name)}.", hint="Check the file name and its path."
        ) from None
    except OSError as error:
        raise create_storage_error(error, path, "read") from None
