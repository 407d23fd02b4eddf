"""What a word on the command line means: a file or folder, a saved design or a preset."""

from __future__ import annotations

import os
import re
import sys
from dataclasses import dataclass, replace
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor import presets
from advisor.errors import DocumentError, NotFoundError
from advisor.formats.terraform_files import SUFFIXES, is_terraform, most_bytes
from advisor.model.text import MAX_PLAN_BYTES, in_utf8, marked, printable
from advisor.store.designs import Saved, Store, as_design
from advisor.store.files import is_path

if TYPE_CHECKING:
    from advisor.formats.imported import Imported
    from advisor.formats.sources import InputFile
    from advisor.model.design import Design

STDIN: Final = "-"
"""Stands for the design on standard input, wherever a design to read is named."""


# Keys that no design has at its top level; one of them starts a line of every file of another
# tool that is read as a design. In JSON it may stand anywhere.
_FOREIGN_KEYS: Final = rb"""["']?(?:apiVersion|AWSTemplateFormatVersion|Resources|clusterName)"""
_LINE: Final = rb"(?:\A|[\r\n])"
_FOREIGN_LINE: Final = _LINE + rb"(?:\xef\xbb\xbf)?(?:- )?" + _FOREIGN_KEYS + rb"""["']?[ \t]*:"""
_FOREIGN_JSON: Final = _FOREIGN_KEYS + rb"""["'][ \t]*:"""
_DESIGN_LINE: Final = _LINE + rb"schema_version[ \t]*:"
_ENDS: Final = (b"\n", b"\r")


class Kind(StrEnum):
    """Where a design comes from."""

    FILE = "file"
    SAVED = "saved"
    PRESET = "preset"


@dataclass(frozen=True, slots=True)
class Source:
    """A design and where it came from.

    ``saved`` is None for what nobody can overwrite with a design: a preset, standard input, and a
    file of another tool; such a file comes with what was read from it (``imported``), and with its
    ``name`` and ``text`` where that may be kept.
    """

    kind: Kind
    design: Design
    saved: Saved | None
    imported: Imported | None = None
    name: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class Document:
    """What a reference means, as bytes: not yet known to be a valid design."""

    kind: Kind
    reference: str
    data: bytes
    saved: Saved | None
    files: tuple[InputFile, ...] = ()
    """Those of a folder, whose text ``data`` is; empty where the reference is no folder."""
    encoding: str = ""
    """Of the file, where that is not UTF-8, in which ``data`` is."""
    cluster: str = ""
    """The one of its clusters that this is, where the reference means several."""

    @property
    def path(self) -> Path | None:
        """Where it lies, a file or a folder; None for a preset and for standard input."""
        if self.files:
            return Path(self.reference)
        return self.saved.path if self.saved is not None else None

    @property
    def name(self) -> str:
        """What messages call the document."""
        if self.saved is not None:
            return str(self.saved.path)
        return "standard input" if self.reference == STDIN else self.reference

    @property
    def foreign(self) -> bool:
        """Whether it looks like a file of another tool, which is imported, not like a design."""
        if self.files:
            return True
        if self.kind is not Kind.FILE or self._is_design():
            return False
        if is_terraform(self.data, self.name):
            return True
        first = self.data.removeprefix(b"\xef\xbb\xbf").lstrip()[:1]
        if first == b"[":
            return True  # a list of objects; a design is none
        return re.search(_FOREIGN_JSON if first == b"{" else _FOREIGN_LINE, self.data) is not None

    def _is_design(self) -> bool:
        # In a plan of many megabytes the pattern alone would take seconds.
        start = b"schema_version"
        near = self.data.startswith(start) or any(mark + start in self.data for mark in _ENDS)
        return near and re.search(_DESIGN_LINE, self.data) is not None

    def design(self) -> Design:
        """The document as a design.

        Raises:
            DesignError, DocumentError: it holds no valid design.
        """
        if self.foreign:
            raise DocumentError(
                f"{self.name} is a file of another tool, not a design.",
                hint=f"Make a design of it first: k8s-advisor import {self.reference}",
            )
        if self.kind is Kind.PRESET:
            return presets.load(self.reference)
        if self.saved is not None:
            return as_design(self.saved, self.data)
        from advisor.model.document import read_design

        return read_design(self.data, self.name)


def kind_of(reference: str, store: Store) -> Kind:
    """What ``reference`` means: a path first, then a saved design, then a preset.

    Raises:
        NotFoundError: it is neither; the hint names what is similar.
    """
    if reference == STDIN or is_path(reference):
        return Kind.FILE
    saved = store.names()
    if reference in saved:
        return Kind.SAVED
    if reference in presets.names():
        return Kind.PRESET
    if _is_folder(reference):
        return Kind.FILE
    raise NotFoundError(
        f'There is no file, saved design or preset called "{printable(reference)}".',
        hint=_hint(reference, saved, store.deleted()),
    )


def find(reference: str, store: Store) -> Document:
    """The document that ``reference`` means, without loading what it takes to understand it.

    Raises:
        NotFoundError: nothing is called that.
        DocumentError, StorageError: it cannot be read.
    """
    kind = kind_of(reference, store)
    if kind is Kind.PRESET:
        return Document(kind, reference, presets.text(reference).encode(), None)
    if reference == STDIN:
        data = sys.stdin.buffer.read(MAX_PLAN_BYTES + 1)
        return Document(kind, reference, in_utf8(data), None, encoding=marked(data))
    if kind is Kind.FILE and _is_folder(reference):
        from advisor.store.folders import files_of_cluster, joined  # a file pays for no importer

        files = files_of_cluster(Path(reference))
        return Document(kind, reference, joined(files), None, files)
    saved, data = store.read(reference, most_bytes(reference))
    if reference.endswith(SUFFIXES):
        from advisor.store.folders import with_values

        files = with_values(saved.path, in_utf8(data))
        if len(files) > 1:
            return Document(kind, reference, b"\n".join(each.data for each in files), saved, files)
    return Document(kind, reference, in_utf8(data), saved, encoding=marked(data))


def _is_folder(reference: str) -> bool:
    return os.path.isdir(reference)  # noqa: PTH112 - any text is asked about, one with a NUL too


def open_design(reference: str, store: Store) -> Source:
    """The design that ``reference`` means.

    Raises:
        NotFoundError: nothing is called that.
        DesignError, DocumentError, StorageError: it cannot be read.
    """
    found = find(reference, store)
    return Source(found.kind, found.design(), found.saved)


def _hint(reference: str, saved: list[str], deleted: list[str]) -> str:
    from advisor.errors import did_you_mean

    if reference in deleted:
        return f"It was deleted; bring it back: k8s-advisor designs restore {reference}"
    return did_you_mean(
        reference,
        [*saved, *presets.names()],
        otherwise=f"Presets: {', '.join(presets.names())}.",
    )


_MADE_BY: Final = (b'"aws_eks_cluster"', b"terraform-aws-modules/eks/aws")
"""One of them stands in every plan and configuration of Terraform that makes a cluster."""
_CLUSTER: Final = re.compile(rb"""(?m)^kind:[ \t]*["']?Cluster\b""")


def each_cluster(document: Document) -> tuple[Document, ...]:
    """``document``, or what it holds of each of its clusters where it has several.

    Manifests have more than one beside one another in a file or a folder, and a plan of Terraform
    has those of its root module.
    """
    if (
        any(each in document.data for each in _MADE_BY)
        and document.foreign
        and is_terraform(document.data, document.name)
    ):
        from advisor.formats.sources import InputFile
        from advisor.formats.terraform.documents import clusters_in

        addresses = clusters_in(document.files or (InputFile(document.name, document.data),))
        if len(addresses) > 1:
            return tuple(replace(document, cluster=each) for each in addresses)
    if len(_CLUSTER.findall(document.data)) < 2 or not document.foreign:
        return (document,)
    from advisor.formats.sources import InputFile  # one cluster pays for no importer
    from advisor.formats.sources import each_cluster as taken_apart
    from advisor.store.folders import joined

    files = document.files or (InputFile(document.name, document.data),)
    found = tuple(
        replace(document, data=joined(own), files=own if document.files else (), cluster=name)
        for name, own in taken_apart(files).items()
    )
    return found or (document,)
