"""Parse other tools' YAML and JSON into plain trees with source positions.

Parsing follows those tools: anchors, aliases, merge keys and CloudFormation short forms are
supported. Duplicate keys are recorded, not rejected, because tools treat them differently and the
format is detected only after parsing.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from math import isfinite
from typing import TYPE_CHECKING, Any, Final, NamedTuple, NoReturn

import yaml

from advisor.errors import DocumentError
from advisor.formats.import_result import FilePosition, Place
from advisor.formats.yaml.expression_masking import mask_expressions, unmask_expressions
from advisor.model.parse import (
    OpenCollection,
    PositionNode,
    SourcePosition,
    YamlTreeBuilder,
    decode_text,
    find_deepest_node,
    find_template_expression,
    get_event_position,
    raise_document_error,
    raise_template_error,
)
from advisor.model.text import MAX_FOREIGN_BYTES, printable
from advisor.model.values.position import Position

if TYPE_CHECKING:
    from advisor.formats.eks_module_use import EksModuleUse
    from advisor.formats.objects.inventory import Inventory

# Unquoted scalars. kops and eksctl use sigs.k8s.io/yaml, which converts to JSON with go-yaml v2, a
# YAML 1.1 dialect: ``yes`` and ``off`` are booleans, ``1.30`` is the number 1.3, ``0755`` is octal
# and ``12:30`` is a string (resolve.go in go.yaml.in/yaml/v2 v2.4.3).

_WORDS: Final[dict[str, bool | None]] = {
    **dict.fromkeys(("y", "Y", "yes", "Yes", "YES", "on", "On", "ON"), True),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("n", "N", "no", "No", "NO", "off", "Off", "OFF"), False),
    **dict.fromkeys(("false", "False", "FALSE"), False),
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
}
_WHOLE: Final = re.compile(
    r"(?P<sign>[-+]?)(?:0[xX](?P<hex>[0-9a-fA-F]+)|0[bB](?P<binary>[01]+)"
    r"|0[oO]?(?P<octal>[0-7]+)|(?P<decimal>0|[1-9][0-9]*))"
)
_REAL: Final = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
_NOT_FINITE: Final = re.compile(r"[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)")
_BASES: Final = {"hex": 16, "binary": 2, "octal": 8, "decimal": 10}
_DIGITS: Final = 64
_LARGEST: Final = 2**64
# Go writes smaller floats to JSON without an exponent, so whole ones are decoded as integers.
_WRITTEN_WHOLE: Final = 1e21


class IntWithSourceText(int):
    """An integer that keeps its source text, such as ``1e3``, ``0x10`` or ``2.0``."""

    text: str


class FloatWithSourceText(float):
    """A float that keeps its source text, so that version ``1.30`` does not become 1.3."""

    text: str


def resolve_plain_scalar(text: str) -> Any:
    """Convert an unquoted scalar to None, bool, int, float or str, as go-yaml does."""
    if text in _WORDS:
        return _WORDS[text]
    if not (text[0] in "+-." or "0" <= text[0] <= "9"):
        return text
    digits = text if text[0] == "." else text.replace("_", "")
    whole = _WHOLE.fullmatch(digits) if len(digits) <= _DIGITS else None
    if whole:
        base = next(base for base in _BASES if whole[base])
        number = int(whole["sign"] + whole[base], _BASES[base])
        if -_LARGEST // 2 <= number < _LARGEST:
            return _int_with_source_text(number, text)
    real = len(digits) <= _DIGITS and _REAL.fullmatch(digits) is not None
    if real or _NOT_FINITE.fullmatch(text):
        finite = digits.lower().replace(".inf", "inf").replace(".nan", "nan")
        value = float(finite)
        return _float_with_source_text(value, text) if real <= isfinite(value) else text
    return text


def get_scalar_source_text(value: Any) -> str:
    """Return a scalar as it was written in the file, if that is known."""
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(getattr(value, "text", value))


def _int_with_source_text(number: int, text: str) -> int:
    if str(number) == text:
        return number
    found = IntWithSourceText(number)
    found.text = text
    return found


def _float_with_source_text(number: float, text: str) -> int | float:
    if number.is_integer() and abs(number) < _WRITTEN_WHOLE:
        return _int_with_source_text(int(number), text)
    found = FloatWithSourceText(number)
    found.text = text
    return found


# Documents

Tree = dict[str, Any]

_FUNCTION_TAG: Final = re.compile(r"![A-Z]\w+")
_MERGE: Final = "<<"
_STANDARD_TAG: Final = "tag:yaml.org,2002:"
_TEXT_TAGS: Final = ("!", _STANDARD_TAG + "str")
_RESOLVED_TAGS: Final = frozenset(
    _STANDARD_TAG + each for each in ("bool", "float", "int", "map", "null", "seq", "timestamp")
)
_UNPREFIXED: Final = ("Ref", "Condition")


@dataclass(frozen=True, slots=True)
class DuplicateKey:
    """A duplicate mapping key. Tools either use the last value or reject the file."""

    place: Place
    key: str
    mark: FilePosition
    first: FilePosition
    merged: bool
    """Whether one of the two keys comes from a merge key (``<<``)."""


class SourceText(NamedTuple):
    """One source file: its display name, its content and the positions of its documents."""

    name: str
    content: str
    starts: tuple[int, ...]
    """The first line of each non-empty document, which is its ``---`` if it has one."""
    separators: tuple[SourcePosition, ...]
    """The position of every ``---``, including those of empty documents."""
    quoted_variables: frozenset[str] = frozenset()
    """The scalars such as ``"${NAME:=1}"`` that are always in quotes, and so stay strings."""


@dataclass(frozen=True, slots=True)
class ParsedDocuments:
    """The parsed documents of one or more files, in order."""

    name: str
    texts: tuple[SourceText, ...]
    documents: tuple[Tree, ...]
    repeated: tuple[DuplicateKey, ...]
    functions: tuple[FilePosition, ...]
    """The positions of CloudFormation short-form functions, such as ``!Ref``."""
    lists: tuple[Place, ...]
    """The first document of each list of objects."""
    _roots: tuple[tuple[str, PositionNode], ...]

    def get_eks_module(self) -> EksModuleUse | None:
        """Return the call of the Terraform EKS module that creates the cluster, if there is one."""
        return None

    def read_objects(self) -> Inventory | None:
        """Return the Kubernetes objects and Helm releases that the files apply to the cluster."""
        if not any(map(_may_define_objects, self.documents)):
            return None
        from advisor.formats.objects.cluster_files import read_cluster_file_objects

        def locate(place: Sequence[str | int]) -> Position:
            mark = self.where(place)
            return Position(mark.file, mark.line)

        return read_cluster_file_objects(self.documents, locate)

    def where(self, place: Sequence[str | int]) -> FilePosition:
        """Return the position of ``place`` or of its nearest existing parent.

        A mapping entry is located at its key.
        """
        if not place or not isinstance(place[0], int) or place[0] >= len(self._roots):
            return FilePosition(1, 1, self.texts[0].name)
        file, root = self._roots[place[0]]
        mark = find_deepest_node(root, place[1:]).mark
        return FilePosition(mark.line, mark.column, file)

    def value(self, place: Sequence[str | int]) -> Any:
        """Return the value at ``place``, or None."""
        found: Any = self.documents
        for part in place:
            try:
                found = found[part]
            except (LookupError, TypeError):
                return None
        return found

    def refuse(self, place: Sequence[str | int], what: str, hint: str) -> NoReturn:
        """Raise a ``DocumentError`` that points at ``place``."""
        mark = self.where(place)
        raise_document_error(mark.file, what, hint, mark)


def parse_documents(data: bytes | str, *, name: str) -> ParsedDocuments:
    """Parse all documents in ``data``. ``name`` is the file name to show in messages.

    Raises:
        DocumentError: the file is not UTF-8 or YAML, a document is not a mapping, or a limit on
            size, depth or alias expansion is exceeded.
    """
    name = printable(name, 200)
    text = decode_text(data, name, MAX_FOREIGN_BYTES)
    builder = _build_trees(name, text)
    if not builder.documents:
        raise_document_error(name, "the file is empty", "Specify a file that defines a cluster.")
    quoted = frozenset(builder.quoted_variables - builder.plain_variables)
    return ParsedDocuments(
        name=name,
        texts=(SourceText(name, text, tuple(builder.starts), tuple(builder.separators), quoted),),
        documents=tuple(builder.documents),
        repeated=tuple(builder.repeated),
        functions=tuple(builder.functions),
        lists=tuple((number,) for number in builder.lists),
        _roots=tuple((name, root) for root in builder.roots),
    )


def _build_trees(name: str, text: str) -> _DocumentTreeBuilder:
    builder = _DocumentTreeBuilder(name, text)
    try:
        builder.take_all(text)
    except DocumentError:
        if (masked := mask_expressions(text)) != text:
            builder = _MaskedTreeBuilder(name, text)
            with suppress(DocumentError):  # the first error is about the text that the user wrote
                builder.take_all(masked)
                return builder
        raise
    return builder


def concatenate_documents(name: str, files: Iterable[ParsedDocuments]) -> ParsedDocuments:
    """Concatenate the documents of several parsed files."""
    parts = tuple(files)
    before = [sum(len(each.documents) for each in parts[:i]) for i in range(len(parts))]
    return ParsedDocuments(
        name=name,
        texts=tuple(text for each in parts for text in each.texts),
        documents=tuple(document for each in parts for document in each.documents),
        repeated=tuple(
            DuplicateKey(
                (_document_index(again.place) + offset, *again.place[1:]),
                again.key,
                again.mark,
                again.first,
                again.merged,
            )
            for each, offset in zip(parts, before, strict=True)
            for again in each.repeated
        ),
        functions=tuple(mark for each in parts for mark in each.functions),
        lists=tuple(
            (_document_index(place) + offset,)
            for each, offset in zip(parts, before, strict=True)
            for place in each.lists
        ),
        _roots=tuple(root for each in parts for root in each._roots),
    )


def find_object_list_path(value: Any) -> Place | None:
    """Return the path of a document's list of objects, or None if it is not such a list.

    ``kops get -o json`` writes a top-level array, and kubectl writes a ``List`` with ``items``.
    """
    below: Place = ()
    if isinstance(value, dict) and value.get("kind") == "List":
        below, value = ("items",), value.get("items")
    if isinstance(value, list) and value and all(isinstance(each, dict) for each in value):
        return below
    return None


def _document_index(place: Place) -> int:
    return place[0] if isinstance(place[0], int) else 0


class _DocumentTreeBuilder(YamlTreeBuilder):
    """Builds the trees of all documents of a file from parser events."""

    max_depth = 100
    max_nodes = 500_000

    def __init__(self, name: str, text: str) -> None:
        super().__init__(name)
        self._text = text
        self.documents: list[Tree] = []
        self.roots: list[PositionNode] = []
        self.starts: list[int] = []
        self.separators: list[SourcePosition] = []
        self.repeated: list[DuplicateKey] = []
        self.functions: list[FilePosition] = []
        self.lists: list[int] = []
        self.quoted_variables: set[str] = set()
        self.plain_variables: set[str] = set()
        self._start = 1

    def take(self, event: yaml.Event) -> None:
        super().take(event)
        if isinstance(event, yaml.DocumentStartEvent):
            start = get_event_position(event)
            self._start = start.line
            if event.explicit:
                self.separators.append(start)
        elif isinstance(event, yaml.DocumentEndEvent):
            self._finish_document()

    def _start_document(self, mark: SourcePosition) -> None:
        self._documents += 1
        self._anchors = {}
        self._root = None

    def _finish_document(self) -> None:
        value, node = self._root or (None, PositionNode(SourcePosition(self._start, 1)))
        if value is None:
            return  # the document is empty or has only comments
        below = find_object_list_path(value)
        if below is not None:
            self._finish_list(value, node, below)
            return
        if not isinstance(value, dict):
            kind = "a list" if isinstance(value, list) else "a single value"
            self._refuse(
                node.mark,
                f"expected a mapping, but found {kind}",
                "Start each document with keys such as `apiVersion: ...` and `kind: ...`.",
            )
        self.documents.append(value)
        self.roots.append(node)
        self.starts.append(self._start)

    def _finish_list(self, value: Any, node: PositionNode, below: Place) -> None:
        """Add each object in a list as a separate document."""
        first = len(self.documents)
        for key in below:
            value, node = value[key], node.children[key]
        for position, each in enumerate(value):
            self.documents.append(each)
            self.roots.append(node.children[position])
            self.starts.append(node.children[position].mark.line)
        self.lists.append(first)
        inner = (first, *below)
        for i, again in enumerate(self.repeated):
            number = again.place[len(inner) : len(inner) + 1]
            if again.place[: len(inner)] == inner and number and isinstance(number[0], int):
                place = (first + number[0], *again.place[len(inner) + 1 :])
                self.repeated[i] = replace(again, place=place)

    # Tags

    def _take_tag(self, event: yaml.Event, mark: SourcePosition) -> None:
        tag = str(getattr(event, "tag", ""))
        if tag in _TEXT_TAGS or tag in _RESOLVED_TAGS:
            return
        if tag.startswith("!") and tag[1:].replace("::", "").isalnum():
            self.functions.append(FilePosition(mark.line, mark.column, self._name))
            return
        self._refuse(
            mark, f"unsupported YAML tag {printable(tag)}", "Remove the tag and keep the value."
        )

    def _scalar(self, event: yaml.ScalarEvent) -> Any:
        tag = event.tag
        if event.value.startswith("${"):
            (self.quoted_variables if event.style else self.plain_variables).add(event.value)
        if tag is None:
            return resolve_plain_scalar(event.value) if event.implicit[0] else event.value
        if tag in _TEXT_TAGS:
            return event.value
        if tag in _RESOLVED_TAGS:
            return resolve_plain_scalar(event.value)
        return event.value

    def _take_scalar(self, event: yaml.ScalarEvent, mark: SourcePosition) -> None:
        function = intrinsic_function_name(event.tag)
        if not function:
            super()._take_scalar(event, mark)
            return
        self._refuse_as_key(mark)
        argument: Any = event.value
        if function == "Fn::GetAtt":
            argument = argument.split(".", 1)
        inner = PositionNode(mark)
        self._add(
            {function: argument}, PositionNode(mark, {function: inner}, 2), event.anchor, cost=2
        )

    def _end(self, done: OpenCollection) -> None:
        function = intrinsic_function_name(done.tag)
        if not function:
            super()._end(done)
            return
        outer = PositionNode(done.node.mark, {function: done.node}, done.node.size + 1)
        self._add({function: done.value}, outer, done.anchor)

    # Keys

    def _refuse_as_key(self, mark: SourcePosition) -> None:
        frame = self._open[-1] if self._open else None
        if frame and isinstance(frame.value, dict) and frame.key is None and not frame.merging:
            line = self._text.splitlines()[mark.line - 1]
            if function := _FUNCTION_TAG.match(line, mark.column - 1):
                self._refuse(
                    mark,
                    f"CloudFormation does not allow a function ({function[0]}) as a mapping key",
                    "Write the key as plain text. For a condition key of an IAM policy, write the "
                    "whole policy document as one JSON string in `!Sub`.",
                )
            if expression := find_template_expression(line):
                raise_template_error(self._name, expression, mark)
            self._refuse(mark, "a mapping key must be a plain string", "Use the form `key: value`.")

    def _take_key(self, frame: OpenCollection, key: str, plain: bool, mark: SourcePosition) -> None:
        if plain and key != _MERGE:
            if resolve_plain_scalar(key) is None:
                self._refuse(mark, "a mapping key is empty", "Use the form `key: value`.")
            key = normalize_key(key)
        if key in frame.node.children:
            self._record_duplicate_key(frame, key, mark, merged=False)
        frame.key, frame.key_mark = key, mark
        frame.merging = plain and key == _MERGE

    def _add(self, value: Any, node: PositionNode, anchor: str | None, cost: int = 1) -> None:
        frame = self._open[-1] if self._open else None
        if frame is None or not frame.merging:
            super()._add(value, node, anchor, cost)
            return
        if anchor is not None:
            self._anchors[anchor] = (value, node)
        frame.key, frame.merging = None, False
        sources = [(value, node)]
        if isinstance(value, list):
            # In a list of merged mappings, the first one takes precedence.
            sources = [(each, node.children[i]) for i, each in enumerate(value)][::-1]
        for each, inner in sources:
            self._merge(frame, each, inner, node.mark)

    def _merge(
        self, frame: OpenCollection, value: Any, node: PositionNode, mark: SourcePosition
    ) -> None:
        if not isinstance(value, dict) or not isinstance(frame.value, dict):
            self._refuse(
                mark,
                "the merge key (<<) does not refer to a mapping",
                "Refer to an anchored mapping, as in `<<: *anchor`.",
            )
        self._count(node.size, mark)
        for key, inner in value.items():
            if key in frame.node.children:
                self._record_duplicate_key(frame, key, mark, merged=True)
            # As in go-yaml, merged keys override earlier keys but not later ones.
            frame.value[key] = inner
            frame.node.children[key] = node.children[key]
        frame.node.size += node.size

    def _record_duplicate_key(
        self, frame: OpenCollection, key: str, mark: SourcePosition, *, merged: bool
    ) -> None:
        first = frame.node.children[key].mark
        self.repeated.append(
            DuplicateKey(
                (*self._place(), key),
                key,
                FilePosition(mark.line, mark.column, self._name),
                FilePosition(first.line, first.column, self._name),
                merged,
            )
        )

    def _place(self) -> Place:
        """Return the location of the innermost open mapping."""
        inner = (
            len(frame.value) if isinstance(frame.value, list) else str(frame.key)
            for frame in self._open[:-1]
        )
        return (len(self.documents), *inner)


class _MaskedTreeBuilder(_DocumentTreeBuilder):
    """Builds the trees of a template, in which each expression is a string."""

    def take(self, event: yaml.Event) -> None:
        if isinstance(event, yaml.ScalarEvent):
            event.value = unmask_expressions(event.value)
        super().take(event)


def intrinsic_function_name(tag: str | None) -> str:
    """Return the long name of a CloudFormation short-form tag: ``!Sub`` gives ``Fn::Sub``."""
    if tag is None or tag == "!" or not tag.startswith("!"):
        return ""
    name = tag[1:]
    return name if name in _UNPREFIXED or name.startswith("Fn::") else f"Fn::{name}"


def normalize_key(key: str) -> str:
    """Convert an unquoted key to a string as the tools do: ``yes`` becomes ``"true"``."""
    value = resolve_plain_scalar(key)
    return get_scalar_source_text(value) if isinstance(value, bool) else str(value)


def _may_define_objects(document: Tree) -> bool:
    iam = document.get("iam")
    has_accounts = isinstance(iam, dict) and "serviceAccounts" in iam
    return has_accounts or "Resources" in document or document.get("kind") == "KubeadmControlPlane"
