"""Parses untrusted YAML within size limits and records the position of every value.

The parser consumes the event stream, so it rejects hostile files (deep nesting, alias bombs,
millions of entries) as soon as they exceed a limit.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, ClassVar, Final, NoReturn

import yaml

from advisor.errors import DocumentError
from advisor.model.text import (
    MAX_BYTES,
    convert_to_utf8,
    detect_bom_encoding,
    parse_plain_scalar,
    printable,
    raise_file_too_large,
)

# JSON escapes some characters as surrogate pairs (``\ud83d\ude80``), which YAML does not support.
# Each half is parsed as a private-use character and joined afterwards, preserving positions.
_HALF: Final = re.compile(r"\\(?:u[dD]([89a-fA-F][0-9a-fA-F]{2})|.)", re.DOTALL)
_PAIR: Final = re.compile("([\ue800-\uebff])([\uec00-\uefff])")
_OFFSET: Final = 0x1000
"""The offset from surrogates (U+D800) to the private-use characters that mask them (U+E800)."""


def mask_surrogate_escapes(text: str) -> str:
    """Replace surrogate escapes in JSON text with private-use escapes of the same length.

    Text that is not JSON is returned unchanged.
    """
    if not text.lstrip().startswith(("{", "[")) or "\\ud" not in text.lower():
        return text
    return _HALF.sub(lambda found: f"\\ue{found[1]}" if found[1] else found[0], text)


def join_masked_surrogates(value: str) -> str:
    """Join the masked surrogate pairs in a parsed value into their original characters."""
    return _PAIR.sub(_combine_surrogate_pair, value)


def _combine_surrogate_pair(pair: re.Match[str]) -> str:
    high, low = (ord(half) - _OFFSET for half in pair.groups())
    return chr(0x10000 + ((high - 0xD800) << 10) + (low - 0xDC00))


MAX_DEPTH: Final = 32
MAX_NODES: Final = 50_000

PathPart = str | int

# Without libyaml, the pure Python loader emits the same events about ten times more slowly.
_LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)

_NOT_TEXT: Final = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\x80-\x84\x86-\x9f]")
_OTHER_BLANK: Final = re.compile(r":([^\S \t\r\n])")
"""Matches a colon followed by unusual whitespace, such as a no-break space from a web page."""
_CONFLICT_MARKER: Final = re.compile(r"^(?:<{7,}|\|{7,}|={7,}|>{7,})(?= |\r?$)", re.MULTILINE)
_DIGESTS: Final = ["origin", "derived"]
_ALWAYS_TEXT: Final = (["account", "id"], ["account", "tags"])
_EXPRESSION: Final = re.compile(r"\{\{|\{%|%\{|\$\{")


@dataclass(frozen=True, slots=True)
class SourcePosition:
    """A 1-based line and column in a file."""

    line: int
    column: int


class PositionNode:
    """The position of a value, its children by key or index, and the number of values it holds."""

    __slots__ = ("children", "mark", "size")

    def __init__(
        self,
        mark: SourcePosition,
        children: dict[PathPart, PositionNode] | None = None,
        size: int = 1,
    ) -> None:
        self.mark = mark
        self.children = {} if children is None else children
        self.size = size


def find_deepest_node(node: PositionNode, path: Sequence[PathPart]) -> PositionNode:
    """Return the node at ``path`` below ``node``, or the deepest ancestor that exists."""
    for part in path:
        inner = node.children.get(part)
        if inner is None:
            break
        node = inner
    return node


@dataclass(frozen=True, slots=True)
class ParsedDocument:
    """A document as plain dicts, lists and scalars, with the position of every value."""

    name: str
    tree: dict[str, Any]
    _root: PositionNode
    repeated_digests: Mapping[str, list[str]] = field(default_factory=dict)
    """The earlier values of the keys that ``origin.derived`` repeats, as it does after a merge that
    kept both sides."""

    def where(self, path: Sequence[PathPart]) -> SourcePosition:
        """Return the position of the value at ``path``, or of its deepest existing ancestor.

        A mapping entry has the position of its key.
        """
        return find_deepest_node(self._root, path).mark


def parse_yaml(data: bytes | str, *, name: str) -> ParsedDocument:
    """Parse ``data`` as a single YAML mapping. Error messages refer to it as ``name``.

    Raises:
        DocumentError: The data is too large, not UTF-8, not a single YAML mapping, has a
            merge conflict or a duplicate key, or exceeds the nesting or alias limits.
    """
    name = printable(name, 200)
    text = decode_text(data, name)
    _reject_conflict_markers(name, text)  # not only on a syntax error: a label can make one a key
    builder = YamlTreeBuilder(name)
    builder.take_all(text)
    return builder.result()


def _reject_conflict_markers(name: str, text: str) -> None:
    if marker := _CONFLICT_MARKER.search(text):
        raise_document_error(
            name,
            f"found a merge conflict marker ({marker[0][:7]})",
            "Resolve each conflict in the file, delete its markers, and run the command again.",
            SourcePosition(text.count("\n", 0, marker.start()) + 1, 1),
        )


def raise_document_error(
    name: str, what: str, hint: str, mark: SourcePosition | None = None
) -> NoReturn:
    """Raise a ``DocumentError`` for the problem ``what`` at ``mark`` in the document ``name``."""
    place = f"{name}, line {mark.line}" if mark else name
    raise DocumentError(f"{place}: {what}", hint=hint)


RENDER_TEMPLATE_HINT: Final = (
    "Render the template first, for example with helm template, kops toolbox template or "
    "envsubst. Then pass the rendered file."
)
"""The hint for a file that is an unrendered template."""


def find_template_expression(text: str) -> str:
    """Return the syntax of the first template expression, such as ``${ ... }``, or "" if none."""
    found = _EXPRESSION.search(text)
    if found is None:
        return ""
    start = found.group()
    closed = {"{{": "}}", "{%": "%}"}.get(start, "}")
    return f"{start} ... {closed}"


def raise_template_error(name: str, expression: str, mark: SourcePosition | None) -> NoReturn:
    """Raise a ``DocumentError`` saying that ``name`` is a template that must be rendered first."""
    raise_document_error(
        name, f"found an unrendered template expression ({expression})", RENDER_TEMPLATE_HINT, mark
    )


def decode_text(data: bytes | str, name: str, max_bytes: int = MAX_BYTES) -> str:
    """Decode ``data`` and strip its byte order mark. Raises ``DocumentError`` if it is not text."""
    if len(data) > max_bytes:
        raise_file_too_large(name, len(data), max_bytes)
    text = data if isinstance(data, str) else _decode_bytes(data, name)
    text = text.removeprefix("\ufeff")
    odd = _NOT_TEXT.search(text)
    if odd:
        line = text.count("\n", 0, odd.start()) + 1
        raise_document_error(
            name,
            f"not a text file (found control character U+{ord(odd.group()):04X})",
            "Check the path. The file must be YAML text encoded as UTF-8.",
            SourcePosition(line, odd.start() - text.rfind("\n", 0, odd.start())),
        )
    return text


def _decode_bytes(data: bytes, name: str) -> str:
    data = convert_to_utf8(data)
    if encoding := detect_bom_encoding(data):
        raise_document_error(
            name,
            f"the file has a {encoding} byte order mark but is not valid {encoding}",
            "Save the file as UTF-8.",
        )
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError as error:
        start = data.rfind(b"\n", 0, error.start)
        raise_document_error(
            name,
            f"not UTF-8 text (found byte 0x{data[error.start]:02x})",
            "Check that this is a text file, and save it as UTF-8.",
            SourcePosition(data.count(b"\n", 0, error.start) + 1, error.start - start),
        )


def _reject_irregular_space(name: str, lines: Sequence[str], mark: SourcePosition) -> None:
    # The parser reports an incomplete entry on the following line.
    for number in (mark.line - 1, mark.line):
        blank = _OTHER_BLANK.search(lines[number - 1]) if 0 < number <= len(lines) else None
        if blank:
            what = f"the character after the colon is U+{ord(blank[1]):04X}, not a regular space"
            raise_document_error(
                name, what, "Replace it with a regular space.", SourcePosition(number, blank.end())
            )


def _raise_syntax_error(name: str, text: str, error: yaml.YAMLError) -> NoReturn:
    _reject_conflict_markers(name, text)
    where = getattr(error, "problem_mark", None) or getattr(error, "context_mark", None)
    mark = SourcePosition(where.line + 1, where.column + 1) if where else None
    lines = text.splitlines()
    source = lines[mark.line - 1] if mark and mark.line <= len(lines) else ""
    if "\t" in source[: len(source) - len(source.lstrip())]:
        raise_document_error(
            name,
            "YAML does not allow tabs for indentation",
            "Indent with two spaces per level instead.",
            mark,
        )
    if source.lstrip().startswith("```"):
        raise_document_error(
            name,
            "found a Markdown code fence (```), which is not valid YAML",
            "Delete the ``` lines.",
            mark,
        )
    if mark:
        _reject_irregular_space(name, lines, mark)
    begun = getattr(error, "context_mark", None)
    for each in filter(None, (begun, where)):
        line = lines[each.line] if each.line < len(lines) else ""
        if expression := find_template_expression(line):
            raise_template_error(name, expression, SourcePosition(each.line + 1, each.column + 1))
    problem = (
        getattr(error, "problem", None) or getattr(error, "reason", None) or "cannot parse the file"
    )
    context = getattr(error, "context", None)
    what = f"not valid YAML: {problem}" + (f" {context}" if context else "")
    raise_document_error(
        name,
        printable(what, 200),
        f"The line reads: {printable(source.strip())}" if source.strip() else "Check this line.",
        mark,
    )


def get_event_position(event: yaml.Event) -> SourcePosition:
    """Return the start position of ``event``."""
    start = event.start_mark
    return SourcePosition(start.line + 1, start.column + 1) if start else SourcePosition(1, 1)


class OpenCollection:
    """A mapping or sequence that has not been closed yet."""

    __slots__ = ("anchor", "key", "key_mark", "merging", "node", "tag", "value")

    def __init__(
        self,
        value: dict[str, Any] | list[Any],
        node: PositionNode,
        event: yaml.CollectionStartEvent,
    ) -> None:
        self.value = value
        self.node = node
        self.anchor: str | None = event.anchor
        self.tag: str | None = event.tag
        self.key: str | None = None
        self.key_mark: SourcePosition | None = None
        self.merging = False
        """Whether the current key is ``<<``, for subclasses that support merge keys."""


class YamlTreeBuilder:
    """Builds the tree of one document from parser events.

    This class accepts only the YAML that designs need. Importers subclass it to accept more.
    """

    max_depth: ClassVar[int] = MAX_DEPTH
    max_nodes: ClassVar[int] = MAX_NODES

    def __init__(self, name: str) -> None:
        self._name = name
        self._open: list[OpenCollection] = []
        self._anchors: dict[str, tuple[Any, PositionNode]] = {}
        self._documents = 0
        self._nodes = 0
        self._expanded = False
        self._repeated_digests: dict[str, list[str]] = {}
        self._root: tuple[Any, PositionNode] | None = None

    def take_all(self, text: str) -> None:
        """Consume a whole YAML stream. Raises ``DocumentError`` on invalid YAML."""
        whole = mask_surrogate_escapes(text)
        try:
            for event in yaml.parse(whole, Loader=_LOADER):
                if whole is not text and isinstance(event, yaml.ScalarEvent):
                    event.value = join_masked_surrogates(event.value)
                self.take(event)
        except yaml.YAMLError as error:
            _raise_syntax_error(self._name, text, error)

    def take(self, event: yaml.Event) -> None:
        """Consume the next parser event."""
        mark = get_event_position(event)
        if getattr(event, "tag", None) is not None:
            self._take_tag(event, mark)
        match event:
            case yaml.ScalarEvent():
                self._take_scalar(event, mark)
            case yaml.MappingStartEvent():
                self._begin({}, event, mark)
            case yaml.SequenceStartEvent():
                self._begin([], event, mark)
            case yaml.MappingEndEvent() | yaml.SequenceEndEvent():
                self._end(self._open.pop())
            case yaml.AliasEvent():
                self._take_alias(str(event.anchor), mark)
            case yaml.DocumentStartEvent():
                self._start_document(mark)

    def result(self) -> ParsedDocument:
        """Return the finished document."""
        value, node = self._root or (None, PositionNode(SourcePosition(1, 1)))
        if value is None:
            raise_document_error(
                self._name, "the file is empty", "Create a design with: k8s-advisor ask --name NAME"
            )
        if not isinstance(value, dict):
            kind = "a list" if isinstance(value, list) else "a single value"
            self._refuse(
                node.mark,
                f"expected a YAML mapping, found {kind}",
                "Start the file with `key: value` lines, such as `name: my-cluster`.",
            )
        return ParsedDocument(self._name, value, node, self._repeated_digests)

    def _start_document(self, mark: SourcePosition) -> None:
        self._documents += 1
        if self._documents > 1:
            self._refuse(
                mark,
                "found a second YAML document (---)",
                "Keep one design per file. Move the other documents to separate files.",
            )

    def _take_tag(self, event: yaml.Event, mark: SourcePosition) -> None:
        del event
        self._refuse(mark, "YAML tags (!...) are not supported", "Remove the tag from the value.")

    def _take_scalar(self, event: yaml.ScalarEvent, mark: SourcePosition) -> None:
        frame = self._open[-1] if self._open else None
        if frame and isinstance(frame.value, dict) and frame.key is None:
            self._take_key(frame, event.value, event.implicit[0], mark)
        else:
            self._add(self._scalar(event), PositionNode(mark), event.anchor)

    def _scalar(self, event: yaml.ScalarEvent) -> Any:
        value = parse_plain_scalar(event.value) if event.implicit[0] else event.value
        # As a number, an account ID or a tag such as 007 would lose its leading zeros.
        if isinstance(value, int) and [each.key for each in self._open[:2]] in _ALWAYS_TEXT:
            return event.value
        return value

    def _end(self, done: OpenCollection) -> None:
        self._add(done.value, done.node, done.anchor)

    def _take_key(self, frame: OpenCollection, key: str, plain: bool, mark: SourcePosition) -> None:
        if plain and parse_plain_scalar(key) is None:
            self._refuse(mark, "a key is empty", "Write `key: value`.")
        if plain and key == "<<":
            self._refuse(mark, "merge keys (<<) are not supported", "Repeat the values here.")
        if key in frame.node.children and [each.key for each in self._open[:-1]] == _DIGESTS:
            assert isinstance(frame.value, dict), "only a mapping has keys"
            self._repeated_digests.setdefault(key, []).append(str(frame.value[key]))
        elif key in frame.node.children:
            first = frame.node.children[key].mark.line
            self._refuse(
                mark,
                f'duplicate key "{printable(key)}", first defined on line {first}',
                "Remove one of the two entries.",
            )
        frame.key, frame.key_mark = key, mark

    def _take_alias(self, anchor: str, mark: SourcePosition) -> None:
        self._refuse_as_key(mark)
        shown = printable(anchor)
        if anchor in self._anchors:
            value, node = self._anchors[anchor]
            self._expanded = True
            self._add(value, node, None, cost=node.size)
        elif any(frame.anchor == anchor for frame in self._open):
            self._refuse(
                mark, f"alias *{shown} refers to itself", "Replace the alias with its values."
            )
        else:
            hint = f"Define the anchor &{shown} earlier in the same document."
            self._refuse(mark, f"alias *{shown} is not defined", hint)

    def _begin(
        self,
        value: dict[str, Any] | list[Any],
        event: yaml.CollectionStartEvent,
        mark: SourcePosition,
    ) -> None:
        if len(self._open) >= self.max_depth:
            self._refuse(
                mark,
                f"the YAML is nested more than {self.max_depth} levels deep",
                "Check that this is the right file. Designs are never nested this deeply.",
            )
        self._refuse_as_key(mark)
        self._open.append(OpenCollection(value, PositionNode(mark), event))

    def _refuse_as_key(self, mark: SourcePosition) -> None:
        frame = self._open[-1] if self._open else None
        if frame and isinstance(frame.value, dict) and frame.key is None:
            self._refuse(mark, "keys must be plain text", "Write `key: value`.")

    def _add(self, value: Any, node: PositionNode, anchor: str | None, cost: int = 1) -> None:
        self._count(cost, node.mark)
        if anchor is not None:
            self._anchors[anchor] = (value, node)
        if not self._open:
            self._root = (value, node)
            return
        frame = self._open[-1]
        frame.node.size += node.size
        if isinstance(frame.value, list):
            frame.node.children[len(frame.value)] = node
            frame.value.append(value)
        elif frame.key is not None and frame.key_mark is not None:
            frame.node.children[frame.key] = PositionNode(frame.key_mark, node.children, node.size)
            frame.value[frame.key] = value
            frame.key = None

    def _count(self, values: int, mark: SourcePosition) -> None:
        self._nodes += values
        if self._nodes > self.max_nodes:
            what = f"the file has more than {self.max_nodes:,} values"
            if self._expanded:
                hint = (
                    "Check that this is the right file. If it is, replace its aliases (*name) "
                    "with their values."
                )
                self._refuse(mark, f"{what} after expanding aliases", hint)
            where, count = self._longest()
            hint = f"{where} has at least {count:,} entries." if count > 1 else ""
            self._refuse(mark, what, f"{hint} Check that this is the right file.".strip())

    def _longest(self) -> tuple[str, int]:
        """Return the key path and length of the longest list or mapping that is still open."""
        keys = [str(frame.key) for frame in self._open if isinstance(frame.value, dict)]
        lengths = [len(frame.value) for frame in self._open]
        at = max(range(len(lengths)), key=lengths.__getitem__, default=0)
        above = sum(isinstance(frame.value, dict) for frame in self._open[:at])
        return printable(".".join(keys[:above])) or "The file", lengths[at] if lengths else 0

    def _refuse(self, mark: SourcePosition, what: str, hint: str) -> NoReturn:
        raise_document_error(self._name, what, hint, mark)


# Former names, kept for compatibility.
Builder = YamlTreeBuilder
Mark = SourcePosition
Node = PositionNode
Opened = OpenCollection
Parsed = ParsedDocument
decoded = decode_text
halves_hidden = mask_surrogate_escapes
halves_joined = join_masked_surrogates
innermost = find_deepest_node
mark_of = get_event_position
refuse = raise_document_error
refuse_template = raise_template_error
template_expression = find_template_expression
