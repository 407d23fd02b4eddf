"""Digest what a YAML, JSON or Markdown file says, so that a formatter does not change the result.

Folders record these digests. A change to how they are computed makes reformatted files look edited.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import TYPE_CHECKING, Any, Final

from advisor.model.text import parse_plain_scalar
from advisor.store.files import compute_digest

if TYPE_CHECKING:
    import yaml

MARKDOWN: Final = ".md"
FORMATTED_SUFFIXES: Final = (".yaml", ".yml", ".json", MARKDOWN)

_DIGEST_LENGTH: Final = 32
_MAX_DEPTH: Final = 100
_COMMENT: Final = re.compile(r"#(.*)")
_SCALAR_HEADER: Final = re.compile(r"(?:[!&]\S*\s+|#.*\s+)*(?:[|>].*)?")
"""The tag, the anchor and the block indicator, each of which a comment can follow."""
_TYPED_SCALAR: Final = re.compile(
    r"(?i)y|n|yes|no|on|off|<<|\d{4}-\d\d?-\d\d?(?:[t ].*)?"
    r"|[-+]?(?:\.inf|\.nan|0[box][\da-f_]+|(?:\d[\d_:]*(?:\.[\d_]*)?|\.\d+)(?:e[-+]?\d+)?)"
)
"""What some YAML version may read as a boolean, a merge key, a number or a date."""
_MARKDOWN_LAYOUT: Final = re.compile(
    r"(?m)^ *(?:[-+*]|\d+[.)]) "  # list markers
    r"|^[-|: ]+$"  # the rule below the head of a table
    r"|^(?:`{3,}|~{3,})"
    r"|\\(?=\S)"
)
_AUTOLINK: Final = re.compile(r"<(https?://[^\s>]+)>")


@lru_cache(maxsize=64)  # planning an export asks about each file several times
def compute_content_digest(name: str, data: bytes) -> str | None:
    """Return the digest of the file ``name``; None if it has another format, or is invalid."""
    if not name.endswith(FORMATTED_SUFFIXES):
        return None
    try:
        text = data.decode("utf-8-sig").replace("\r\n", "\n")
        if name.endswith(MARKDOWN):
            return _hash(_remove_markdown_layout(text))
        if name.endswith(".json"):
            return _hash(json.loads(text, object_pairs_hook=_sort_entries))
        events = list(_parse_yaml(text))
        return _hash([_list_documents(events), sorted(_list_comments(text, events))])
    except (ValueError, KeyError, RecursionError):
        return None


def has_same_content(name: str, one: bytes, other: bytes) -> bool:
    """Return whether two versions of the file ``name`` differ at most in their formatting."""
    if one == other:
        return True
    digest = compute_content_digest(name, one)
    return digest is not None and digest == compute_content_digest(name, other)


def _hash(value: object) -> str:
    return compute_digest(ascii(value).encode())[:_DIGEST_LENGTH]


def _sort_entries(entries: Sequence[tuple[str, Any]]) -> tuple[tuple[str, Any], ...]:
    """Repeated keys keep their order, because the last one counts."""
    return tuple(sorted(entries, key=itemgetter(0)))


def _remove_markdown_layout(text: str) -> str:
    text = _AUTOLINK.sub(r"\1", _MARKDOWN_LAYOUT.sub("", text))
    return " ".join(text.replace("*", "_").replace("|", " | ").split())


def _parse_yaml(text: str) -> Iterator[yaml.Event]:
    """Events need no recursion and expand no alias, so any file is safe to read."""
    import yaml  # an unedited folder is read without it

    depth = 0
    try:
        for event in yaml.parse(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
            if isinstance(event, yaml.CollectionStartEvent):
                depth += 1
            elif isinstance(event, yaml.CollectionEndEvent):
                depth -= 1
            if depth > _MAX_DEPTH:
                raise ValueError("The YAML is nested too deeply")
            yield event
    except yaml.YAMLError as error:
        raise ValueError("The YAML is invalid") from error


def _list_documents(events: Sequence[yaml.Event]) -> list[str]:
    """Return a digest of the data of each document that is not empty."""
    import yaml

    items: list[str] = []
    parents: list[tuple[yaml.CollectionStartEvent, list[str]]] = []
    anchors: dict[str | None, str] = {}
    for event in events:
        if isinstance(event, yaml.ScalarEvent) and (parents or event.value):
            items.append(_describe_scalar(event))
            anchors[event.anchor] = items[-1]
        elif isinstance(event, yaml.CollectionStartEvent):
            parents.append((event, items))
            items = []
        elif isinstance(event, yaml.CollectionEndEvent):
            content: object = items
            if isinstance(event, yaml.MappingEndEvent):
                content = _sort_entries(list(zip(items[::2], items[1::2], strict=True)))
            start, items = parents.pop()
            items.append(_hash((start.tag, content)))
            anchors[start.anchor] = items[-1]
        elif isinstance(event, yaml.AliasEvent):
            items.append(anchors[event.anchor])
    return items


def _describe_scalar(event: yaml.ScalarEvent) -> str:
    """Quotes count only where they decide the type, as in "1.30" or "no"."""
    if event.implicit[0]:
        value = parse_plain_scalar(event.value)
        if value is None or isinstance(value, bool):
            return f"plain {value}"
        if _TYPED_SCALAR.fullmatch(event.value):
            return f"plain {event.value}"
    return f"{event.tag} {event.value}"


def _list_comments(text: str, events: Sequence[yaml.Event]) -> Iterator[tuple[int, str]]:
    """Yield each comment with the document of the next value, since scripts select by comments."""
    import yaml

    position, document, is_new_document = 0, 0, False
    for event in events:
        if isinstance(event, yaml.DocumentStartEvent):
            is_new_document = True
        elif isinstance(event, yaml.ScalarEvent) and event.value:
            assert event.start_mark is not None, "the parser sets both marks"
            assert event.end_mark is not None, "the parser sets both marks"
            if is_new_document:
                document, is_new_document = document + 1, False
            start, end = event.start_mark.index, event.end_mark.index
            header = _SCALAR_HEADER.match(text[start:end])
            for comment in _find_comments(text[position:start] + (header[0] if header else "")):
                yield document, comment
            position = end
    for comment in _find_comments(text[position:]):
        yield document, comment


def _find_comments(text: str) -> list[str]:
    return [" ".join(comment.split()) for comment in _COMMENT.findall(text)]
