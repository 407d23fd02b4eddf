"""Split edited configuration back into files, because kubeadm rejects repeated kinds in one."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.kubeadm.configurations import (
    classify_documents,
    derive_node_group_names,
    parse_export_titles,
)
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.documents import ParsedDocuments, parse_documents
from advisor.formats.yaml.splice import is_json

_SEPARATOR: Final = "---"
_ABOUT: Final = "Your original file, with the design changes applied"


def split_into_files(changed: Export, before: Export) -> Export:
    """Return ``changed``, an edit of the user's configuration, split into separate files.

    Companion files are kept only if they differ from those of ``before``, the export of the
    unchanged design. The user already has the others, and the add-ons of the running cluster.
    """
    cut = () if is_json(changed.text) else tuple(_group_documents_into_files(changed, before))
    known = {each.name: _strip_comments(each) for each in before.files}
    taken = {each.name for each in cut}
    new = tuple(
        each
        for each in changed.files
        if each.name not in taken and _strip_comments(each) != known.get(each.name)
    )
    title, *_ = changed.header
    lines = (
        title,
        "",
        "These are your original files, edited only where the design changed.",
        "Validate each file before you use it:",
        Command(f"kubeadm config validate --config {changed.file}"),
    )
    apart = cut if len(cut) > 1 else ()
    return replace(
        changed,
        files=new,
        apart=apart,
        header=lines,
        file_steps=None,
        teardown=(),
        placeholders=(),
        render_deployment=None,
    )


def _group_documents_into_files(changed: Export, before: Export) -> Iterator[ExportFile]:
    """Group the documents into files, starting with the cluster's file."""
    foreign = parse_documents(changed.text, name=changed.file)
    names = dict(_assign_file_names(foreign, changed, before))
    text = foreign.texts[0]
    lines = text.content.splitlines(keepends=True)
    ends = [*(start - 1 for start in text.starts[1:]), len(lines)]
    found: dict[str, str] = {changed.file: ""}
    name = changed.file
    for number, (start, end) in enumerate(zip([1, *text.starts[1:]], ends, strict=True)):
        name = names.get(number, name)
        own = lines[start - 1 : end]
        if not found.get(name) and own and own[0].startswith(_SEPARATOR):
            own = own[1:]
        found[name] = found.get(name, "") + "".join(own)
    return (ExportFile(name, content, _ABOUT) for name, content in found.items() if content)


def _assign_file_names(
    foreign: ParsedDocuments, changed: Export, before: Export
) -> Iterator[tuple[int, str]]:
    """Yield the index and file name of each document at which the target file changes."""
    known = parse_export_titles(foreign)
    of_export = {each.about: each.name for each in (*before.files, *changed.files)}
    stem = changed.file.removesuffix(".yaml")
    for number, document in enumerate(foreign.documents):
        if number in known:
            yield number, of_export.get(known[number], changed.file)
        elif document.get("kind") in ("ClusterConfiguration", "InitConfiguration"):
            yield number, changed.file
    found = classify_documents(foreign.documents, known)
    for i, plane in enumerate(found.planes):
        if plane.place[0] not in known:
            yield int(plane.place[0]), f"{stem}-control-plane{f'-{i + 1}' if i else ''}.yaml"
    for worker, name in zip(found.workers, derive_node_group_names(found.workers), strict=True):
        if worker.view.place[0] not in known:
            yield int(worker.view.place[0]), f"{stem}-join-{name}.yaml"


def _strip_comments(file: ExportFile) -> list[str]:
    """Return a file's lines without comments, which contain version numbers."""
    return [line for line in file.text.splitlines() if not line.lstrip().startswith("#")]
