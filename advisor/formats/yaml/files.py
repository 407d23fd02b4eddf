"""Edit the documents of several YAML files as one list."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, Tree, apply_edits
from advisor.formats.yaml.splice import apply_edits_to_text


class YamlFiles:
    """YAML files whose documents are numbered in the order of the files."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self.texts = dict(texts)
        self._parsed: dict[str, Sequence[Tree]] = {
            name: parse_documents(text, name="the file").documents for name, text in texts.items()
        }

    @property
    def documents(self) -> list[Tree]:
        """The documents of all files."""
        return [document for documents in self._parsed.values() for document in documents]

    def apply(self, edits: Iterable[DocumentEdit]) -> None:
        """Make each edit in the file that has its document. A new one goes beside its like.

        Raises:
            NotMergedError: The layout of a file does not allow its edits.
        """
        pending, first = list(edits), 0
        homes = [(edit, self._find_home(edit.value)) for edit in pending if not edit.place]
        for name, documents in self._parsed.items():
            moved = (
                replace(edit, place=(int(edit.place[0]) - first, *edit.place[1:]))
                for edit in pending
                if edit.place
            )
            own = [
                edit
                for edit in moved
                if 0 <= int(edit.place[0]) < len(documents) and not _is_in_effect(edit, documents)
            ]
            own += (edit for edit, home in homes if home == name)
            first += len(documents)
            if own:
                self.texts[name] = apply_edits_to_text(self.texts[name], own)
                self._parsed[name] = apply_edits(documents, own)

    def _find_home(self, new: Tree) -> str:
        """Return the last file with the document that shares the most settings with ``new``."""
        own = new.get("spec") or {}

        def count_shared(document: Tree) -> int:
            spec = document.get("spec")
            if document.get("kind") != new.get("kind") or not isinstance(spec, Mapping):
                return 0
            shared = [key for key, value in spec.items() if own.get(key) == value]
            return len(shared) + len(own) * ("role" in shared)

        names = reversed(self._parsed)
        return max(names, key=lambda name: max(map(count_shared, self._parsed[name]), default=0))


def _is_in_effect(edit: DocumentEdit, documents: Sequence[Tree]) -> bool:
    """Return whether an edit sets the present value. Writing it again could change its quoting."""
    value: Any = documents
    for part in edit.place:
        value = value.get(part) if isinstance(value, Mapping) else value[part]
    return edit.kind is EditOperation.SET and bool(value == edit.value)
