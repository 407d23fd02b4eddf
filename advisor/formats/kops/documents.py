"""How kops splits a file into documents, and which documents belong to each cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from advisor.formats.base import FileLinks
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.kops.import_context import LABEL, is_kops_document
from advisor.formats.yaml.documents import ParsedDocuments, SourceText, Tree
from advisor.rules import Severity

# kops splits only at lines that are exactly ``---``, whereas other YAML parsers accept more
# separators. kops reads only the first document in each section and rejects a section without one
# (SplitContentToSections in util/pkg/text, and Decode in pkg/kopscodecs, in kops 1.36.2).

_SEPARATOR = "---"
_LINE_ENDINGS = "\r\n\x85\u2028\u2029"


def check_document_splitting(foreign: ParsedDocuments) -> Iterator[Diagnostic]:
    """Report object lists, documents that kops would skip, and empty documents."""
    yield from _report_object_lists(foreign)
    first = 0
    for text in foreign.texts:
        yield from _report_unrecognized_separators(text, first)
        yield from _report_empty_documents(text, first)
        first += len(text.starts)


def _report_object_lists(foreign: ParsedDocuments) -> Iterator[Diagnostic]:
    for place in foreign.lists:
        yield Diagnostic(
            "KOPS-005",
            Severity.WARNING,
            place,
            "The objects are in a single list, as `kops get -o json` writes them. `kops create "
            "-f` and `kops replace -f` do not accept lists.",
            "Run `kops get --name NAME -o yaml` to get a file that kops can apply.",
            title="Object list cannot be applied by kops",
        )


def _report_unrecognized_separators(text: SourceText, first: int) -> Iterator[Diagnostic]:
    """Report separators that kops does not recognize. kops ends lines only at line feeds.

    YAML also ends lines at a carriage return and at three Unicode characters. ``splitlines`` does
    the same, so its line numbers match ``starts``.
    """
    lines = text.content.splitlines(keepends=True)
    foreign_ends = 0
    for number, start in enumerate(text.starts):
        line, before = lines[start - 1], lines[start - 2] if start > 1 else "\n"
        if not number or not line.startswith(_SEPARATOR):
            continue
        if line.rstrip(_LINE_ENDINGS) != _SEPARATOR:
            yield Diagnostic(
                "KOPS-003",
                Severity.ERROR,
                (first + number,),
                f"kops does not recognize line {start} as a document separator because it is not "
                f"exactly `---`, so kops ignores the document that follows.",
                "Remove everything except --- from that line.",
                title="Document separator is not recognized by kops",
            )
        elif not (
            before.endswith("\n") and line in (_SEPARATOR, f"{_SEPARATOR}\n", f"{_SEPARATOR}\r\n")
        ):
            foreign_ends = foreign_ends or number
    if foreign_ends:
        yield Diagnostic(
            "KOPS-003",
            Severity.ERROR,
            (first + foreign_ends,),
            "The file uses line endings other than LF or CRLF. kops does not recognize this "
            "document separator and ignores what follows.",
            "Save the file with Unix (LF) line endings.",
            title="Document separator is not recognized by kops",
        )


def _report_empty_documents(text: SourceText, first: int) -> Iterator[Diagnostic]:
    parts = text.content.replace("\r\n", "\n").split(f"\n{_SEPARATOR}\n")
    if len(parts) == 1:
        return
    before = 0
    for part in parts:
        lines = (line.strip() for line in part.removeprefix(f"{_SEPARATOR}\n").split("\n"))
        if any(line and not line.startswith("#") for line in lines):
            before += 1
            continue
        place: Place = (first + min(before, len(text.starts) - 1),)
        yield Diagnostic(
            "KOPS-004",
            Severity.ERROR,
            place,
            "A `---` separator creates a document that is empty or has only comments, which kops "
            "rejects.",
            "Remove the extra `---` separator.",
            refused="any",
            title="YAML document is empty",
        )


# Several clusters


def group_documents_by_cluster(documents: Sequence[Tree]) -> dict[str, list[int]]:
    """Return the document indexes for each cluster; see ``ManifestFormat.group_documents``."""
    clusters = [each for each in documents if each.get("kind") == "Cluster"]
    names = [_get_string_at(each, "metadata", "name") for each in clusters]
    if len(set(names)) < len(names):
        return {}
    return {
        name: [i for i, each in enumerate(documents) if _belongs_to_cluster(each, name)]
        for name in names
    }


def list_cluster_links(documents: Sequence[Tree]) -> FileLinks:
    """Return the clusters that the documents define, and those that their labels name."""
    clusters = (document for document in documents if document.get("kind") == "Cluster")
    defined = {_get_string_at(cluster, "metadata", "name") for cluster in clusters}
    named = {_get_string_at(document, "metadata", "labels", LABEL) for document in documents}
    return FileLinks(frozenset(defined - {""}), frozenset(named - defined - {""}))


def _belongs_to_cluster(document: Tree, cluster: str) -> bool:
    """Return whether a document belongs to ``cluster``. Non-kops objects belong to all."""
    if document.get("kind") == "Cluster":
        return _get_string_at(document, "metadata", "name") == cluster
    return not is_kops_document(document) or _get_string_at(
        document, "metadata", "labels", LABEL
    ) in ("", cluster)


def _get_string_at(document: Tree, *path: str) -> str:
    found: Any = document
    for key in path:
        found = found.get(key) if isinstance(found, dict) else None
    return found if isinstance(found, str) else ""
