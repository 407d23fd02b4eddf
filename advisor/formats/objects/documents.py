"""Streams the Kubernetes objects of a YAML or JSON file, one at a time.

The items of a list are yielded as they are parsed, so a listing of any size needs little memory.
"""

from __future__ import annotations

import codecs
import json
import re
from collections.abc import Iterator
from typing import IO, Any, Final, NamedTuple

import yaml

from advisor.errors import DocumentError
from advisor.formats.objects.fields import Object, as_mapping, as_text
from advisor.model.text import detect_bom_encoding
from advisor.model.values.lists import wrap_in_list

MAX_STREAM_BYTES: Final = 4 * 1024**3
_SMALL_FILE_BYTES: Final = 4 * 1024**2
_MAX_DEPTH: Final = 200
_MAX_VALUES_PER_OBJECT: Final = 2_000_000

_Loader: Final[Any] = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_DOCUMENT_START: Final = re.compile(rb"^(?=---(?:\s|$))", re.MULTILINE)
_LIST_KIND: Final = re.compile(rb'"kind"\s*:\s*"(\w*List)"')
_INTEGER: Final = re.compile(r"-?(0|[1-9][0-9]{0,17})")
_CONSTANTS: Final = {"": None, "~": None, "null": None, "true": True, "false": False}
_SYNTAX_REASON: Final = "the YAML or JSON is invalid"
_SYNTAX_HINT: Final = (
    "Correct the syntax. If the file is part of a Helm chart, load the output of helm template."
)

KeyLines = list[tuple[Object, str, int]]
"""Each mapping of an object with one of its keys, and the line of that key."""


class ParsedObject(NamedTuple):
    """An object with the lines of its keys. JSON is parsed without lines."""

    body: Object
    key_lines: KeyLines


class ManifestError(DocumentError):
    """A part of a file cannot be parsed. ``reason`` is a clause without a period."""

    def __init__(self, file: str, line: int | None, reason: str, *, hint: str) -> None:
        self.place = f"{file}:{line}" if line else file
        self.reason = reason
        where = f"{file}, line {line}" if line else file
        super().__init__(f"{where}: {reason}.", hint=hint)


def iter_objects(stream: IO[bytes], name: str) -> Iterator[ParsedObject | ManifestError]:
    """Yield each object of a file, and an error for each part that cannot be read."""
    source = _Utf8Reader(stream, name)
    try:
        head = source.peek(_SMALL_FILE_BYTES)
        is_json = head.lstrip().startswith(b"{")
        if len(head) < _SMALL_FILE_BYTES:
            yield from _iter_small_file(head, name, is_json=is_json)
        elif is_json:
            yield from (ParsedObject(each, []) for each in _iter_json_items(source, head, name))
        else:
            yield from _YamlObjects(source, name)
    except ManifestError as error:
        yield error


class _Utf8Reader:
    """A binary stream as valid UTF-8, whichever encoding its byte order mark names."""

    def __init__(self, stream: IO[bytes], name: str) -> None:
        self._stream, self._name = stream, name
        start = stream.read(4)
        encoding = detect_bom_encoding(start) or "utf-8-sig"
        self._decoder = codecs.getincrementaldecoder(encoding)(errors="replace")
        self._buffer = self._decoder.decode(start).encode()
        self._position = self._total = 0

    def peek(self, size: int) -> bytes:
        """Return at least the first ``size`` bytes, or the whole stream if it is shorter."""
        while len(self._buffer) < size and (more := self._read_more(size)):
            self._buffer += more
        return self._buffer

    def read(self, size: int) -> bytes:
        """Return up to ``size`` bytes; none at the end of the stream."""
        if size and self._position >= len(self._buffer):
            self._buffer, self._position = self._read_more(1024**2), 0
        chunk = self._buffer[self._position : self._position + size]
        self._position += len(chunk)
        return chunk

    def _read_more(self, size: int) -> bytes:
        data = self._stream.read(size)
        self._total += len(data)
        if self._total > MAX_STREAM_BYTES:
            reason = f"the input is larger than {MAX_STREAM_BYTES // 1024**3} GiB"
            hint = "List the workload controllers instead of their pods."
            raise ManifestError(self._name, None, reason, hint=hint)
        return self._decoder.decode(data, final=not data).encode()


def _iter_small_file(
    data: bytes, name: str, *, is_json: bool
) -> Iterator[ParsedObject | ManifestError]:
    if is_json:
        try:
            document = json.loads(data)
        except (ValueError, RecursionError):
            pass  # several documents, or flow-style YAML
        else:
            yield from (ParsedObject(each, []) for each in flatten_list(document))
            return
    for line, part in split_documents(data):
        yield from iter_document_objects(part, name, line)


def split_documents(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield each YAML document with the number of lines before it."""
    line = 0
    for part in _DOCUMENT_START.split(data):
        yield line, part
        line += part.count(b"\n")


def iter_document_objects(
    document: bytes, name: str, first_line: int = 0
) -> Iterator[ParsedObject | ManifestError]:
    """Parse one document alone, so that a broken one does not hide those after it."""
    try:
        yield from _YamlObjects(document, name, first_line)
    except ManifestError as error:
        yield error


def parse_embedded_yaml(text: str) -> Any:
    """Return the value of YAML or JSON text inside an object; None for empty text.

    Raises:
        DocumentError: the text is invalid.
    """
    return _YamlObjects(text.encode(errors="replace"), "the value").build_first_value()


def flatten_list(whole: Object) -> list[Object]:
    """Return an object, or the items of a list."""
    kind, items = as_text(whole.get("kind")), whole.get("items")
    if isinstance(items, list) and (kind or "List").endswith("List"):
        return [_with_kind(as_mapping(item), kind) for item in items]
    return [whole]


def _with_kind(item: Object, list_kind: str) -> Object:
    """Return a list item with its kind, which the API server omits in lists such as PodList."""
    if "kind" in item:
        return item
    is_pod = "containers" in as_mapping(item.get("spec"))
    return {**item, "kind": "Pod" if is_pod else list_kind.removesuffix("List")}


def _iter_json_items(source: _Utf8Reader, head: bytes, name: str) -> Iterator[Object]:
    import ijson  # slow to import

    named = _LIST_KIND.search(head[:1024])
    count = 0
    try:
        for item in ijson.items(source, "items.item", multiple_values=True, use_float=True):
            count += 1
            yield _with_kind(as_mapping(item), named[1].decode() if named else "")
    except (ijson.JSONError, ValueError, OverflowError):
        reason = f"the JSON is invalid or incomplete after {count:,} objects"
        hint = "Create the file again with: kubectl get pods -A -o json"
        raise ManifestError(name, None, reason, hint=hint) from None
    if not count:
        reason = "a JSON file of this size must be a list with `items`"
        hint = "Create the file with: kubectl get pods -A -o json"
        raise ManifestError(name, None, reason, hint=hint)


class _YamlObjects:
    """Builds objects from the events of the YAML parser, which needs no whole document."""

    def __init__(self, source: bytes | _Utf8Reader, name: str, first_line: int = 0) -> None:
        self._source, self._parser = source, _Loader(source)
        self._name, self._first_line = name, first_line
        self._anchors: dict[str, Any] = {}
        self._values = 0
        self._key_lines: KeyLines = []

    def build_first_value(self) -> Any:
        try:
            while event := self._parser.get_event():
                if isinstance(event, yaml.NodeEvent):
                    return self._build(event, 0)
        except (yaml.YAMLError, ValueError) as problem:
            raise self._describe_syntax(problem) from None
        return None

    def __iter__(self) -> Iterator[ParsedObject]:
        try:
            while event := self._parser.get_event():
                if isinstance(event, yaml.MappingStartEvent):
                    yield from self._iter_document()
                elif isinstance(event, yaml.SequenceStartEvent):
                    yield from self._iter_items("")
        except (yaml.YAMLError, ValueError) as problem:
            raise self._describe_syntax(problem) from None

    def _iter_document(self) -> Iterator[ParsedObject]:
        whole: Object = {}
        self._values, self._key_lines = 0, []
        for key, event in self._iter_entries(whole, 0):
            if key == "items" and isinstance(event, yaml.SequenceStartEvent):
                yield from self._iter_items(as_text(whole.get("kind")))
            else:
                whole[key] = self._build(event, 1)
        yield ParsedObject(whole, self._key_lines)

    def _iter_items(self, list_kind: str) -> Iterator[ParsedObject]:
        while not isinstance(item := self._parser.get_event(), yaml.SequenceEndEvent):
            self._values, self._key_lines = 0, []
            body = _with_kind(as_mapping(self._build(item, 1)), list_kind)
            yield ParsedObject(body, self._key_lines)
        self._key_lines = []

    def _iter_entries(self, mapping: Object, depth: int) -> Iterator[tuple[str, Any]]:
        """Yield each key of the current mapping with the first event of its value."""
        next_event = self._parser.get_event
        while not isinstance(event := next_event(), yaml.MappingEndEvent):
            if not isinstance(event, yaml.ScalarEvent):
                if not isinstance(event, yaml.AliasEvent):  # such as {{ .Values.name }}
                    raise self._describe(event.start_mark, _SYNTAX_REASON)
                yield as_text(self._build(event, depth + 1)), next_event()
            else:
                mark: Any = event.start_mark
                self._key_lines.append((mapping, event.value, self._first_line + mark.line + 1))
                yield event.value, next_event()

    def _build(self, event: Any, depth: int) -> Any:
        value: Any
        self._values += 1
        if isinstance(event, yaml.ScalarEvent):
            value = _resolve_plain_scalar(event.value) if event.implicit[0] else event.value
        elif depth > _MAX_DEPTH or self._values > _MAX_VALUES_PER_OBJECT:
            raise self._describe(event.start_mark, "the object is too large or too deeply nested")
        elif isinstance(event, yaml.AliasEvent):
            if event.anchor not in self._anchors:
                raise self._describe(event.start_mark, "the alias has no anchor")
            value, size = self._anchors[event.anchor]
            self._values += size
            return value
        else:
            before = self._values
            is_mapping = isinstance(event, yaml.MappingStartEvent)
            value = self._build_mapping(depth) if is_mapping else self._build_sequence(depth)
            if event.anchor:
                self._anchors[event.anchor] = value, self._values - before
            return value
        if event.anchor:
            self._anchors[event.anchor] = value, 0
        return value

    def _build_mapping(self, depth: int) -> Object:
        found: Object = {}
        for key, event in self._iter_entries(found, depth):
            value = self._build(event, depth + 1)
            if key == "<<":
                sources = wrap_in_list(value)
                for merged in sources:
                    found |= as_mapping(merged) | found
            else:
                found[key] = value
        return found

    def _build_sequence(self, depth: int) -> list[Any]:
        found = []
        while not isinstance(event := self._parser.get_event(), yaml.SequenceEndEvent):
            found.append(self._build(event, depth + 1))
        return found

    def _describe(self, mark: Any, problem: str) -> ManifestError:
        line = self._first_line + mark.line + 1 if mark else None
        return ManifestError(self._name, line, problem, hint=_SYNTAX_HINT)

    def _describe_syntax(self, problem: Exception) -> ManifestError:
        if isinstance(problem, yaml.reader.ReaderError) and isinstance(self._source, bytes):
            # For a character that YAML forbids, the parser reports only an offset.
            line = self._first_line + self._source.count(b"\n", 0, problem.position) + 1
            return ManifestError(self._name, line, _SYNTAX_REASON, hint=_SYNTAX_HINT)
        return self._describe(getattr(problem, "problem_mark", None), _SYNTAX_REASON)


def _resolve_plain_scalar(text: str) -> Any:
    """Return null, a boolean or an integer. Other scalars, such as quantities, remain text."""
    if len(text) > 19:
        return text
    return int(text) if _INTEGER.fullmatch(text) else _CONSTANTS.get(text.lower(), text)
