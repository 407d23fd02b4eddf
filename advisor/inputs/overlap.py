"""Keep the output of a command off the files that it reads."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.inputs.options import InputOptions
from advisor.inputs.resolved import STDIN, ResolvedInput
from advisor.inputs.resolver import resolve
from advisor.store.designs import DesignStore
from advisor.store.files import is_stream, read_destination
from advisor.store.user_files import reject_input

_REPORT_SUFFIXES: Final = (".md", ".html", ".svg", ".sarif", ".xml", ".drawio", ".mmd", ".txt")
_REPORT_START: Final = b'{"format_version":1,'
"""No search of a folder takes such a file for an input, so a pipeline is spared a second search."""


def reject_output_over_input(
    path: Path, references: Sequence[str], other_inputs: Sequence[str], options: InputOptions
) -> None:
    """Raise ``StorageError`` if ``path`` is one of the inputs, or too large to be replaced.

    ``references`` name clusters. ``other_inputs`` are files, or folders of YAML and JSON files.
    """
    if not (content := read_destination(path)):
        return
    named = (*references, *other_inputs, *options.var_files)
    reject_input(path, ("/dev/stdin" if name == STDIN else name for name in named))
    if path.suffix in _REPORT_SUFFIXES or content.startswith(_REPORT_START):
        return
    is_document = path.suffix in (".yaml", ".yml") or b'"apiVersion"' in content
    if is_document and any(path.resolve().is_relative_to(Path(n).resolve()) for n in other_inputs):
        reject_input(path, [path])
    for reference in references:
        if reference != STDIN and not is_stream(Path(reference)):
            reject_input(path, _find_files(reference, options, path))


def _find_files(reference: str, options: InputOptions, path: Path) -> list[str]:
    try:
        return list(list_input_files(resolve(reference, options, store=DesignStore())))
    except AdvisorError:  # a CI report is written even so, and any file may be the broken one
        is_inside = path.resolve().is_relative_to(Path(reference).resolve())
        return [str(path)] if is_inside and path.suffix != ".json" else []


def list_input_files(resolved: ResolvedInput) -> Iterator[str]:
    """Yield the files of an input, including its manifests and the files that it cannot read."""
    yield from (file["path"] for file in resolved.files_used())
    if resolved.manifests:
        yield from resolved.manifests.files
    yield from (gap.file for gap in resolved.gaps if gap.file and not gap.file.endswith(".json"))
