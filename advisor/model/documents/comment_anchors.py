"""Put back the comments that an edit of a YAML file dropped, at the fields that they describe.

ruamel.yaml stores a comment with the value before it. Replacing a list therefore drops the comments
on the items that stay, and the one above the next field.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Final, NamedTuple

import yaml

_IDENTIFYING_KEYS: Final = ("name", "rule", "cidr", "arn")

_Anchor = tuple[str, ...]
"""The keys and item names that lead to a field. Empty for the end of the file."""


class _Comment(NamedTuple):
    anchor: _Anchor
    text: str
    is_inline: bool


def restore_comments(earlier: str, edited: str) -> str:
    """Return ``edited`` with each comment of ``earlier`` that it lacks, if the field remains."""
    before, after = _list_comments(earlier), _list_comments(edited)
    missing = Counter(each.text for each in before) - Counter(each.text for each in after)
    if not missing:
        return edited
    positions, lines = _locate_anchors(edited), [*edited.splitlines(), ""]
    above = [""] * len(lines)
    for comment in before:
        if comment in after or not missing[comment.text] or comment.anchor not in positions:
            continue
        missing[comment.text] -= 1
        at = positions[comment.anchor]
        if comment.is_inline:
            lines[at] += f"  {comment.text}"
        else:
            indent = lines[at].removesuffix(lines[at].lstrip())
            above[at] += f"{indent}{comment.text}\n"
    return "\n".join(comments + line for comments, line in zip(above, lines, strict=True))


def _list_comments(text: str) -> list[_Comment]:
    anchors = {line: anchor for anchor, line in reversed(_locate_anchors(text).items())}
    scalars = [
        range(token.start_mark.index, token.end_mark.index)
        for token in yaml.scan(text, yaml.SafeLoader)
        if isinstance(token, yaml.ScalarToken)
    ]
    comments, offset = [], 0
    for number, line in enumerate(text.splitlines(keepends=True)):
        for column, character in enumerate(line):
            if character == "#" and not any(offset + column in each for each in scalars):
                anchor = anchors[min(at for at in anchors if at >= number)]
                comments.append(_Comment(anchor, line[column:].rstrip(), number in anchors))
                break
        offset += len(line)
    return comments


def _locate_anchors(text: str) -> dict[_Anchor, int]:
    """Return the line of each field and list item, outer ones first."""
    root = yaml.compose(text, yaml.SafeLoader)
    return dict(_iter_anchors(root, ())) | {(): len(text.splitlines())}


def _iter_anchors(node: yaml.Node | None, parent: _Anchor) -> Iterator[tuple[_Anchor, int]]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            anchor = (*parent, key.value)
            yield anchor, key.start_mark.line
            yield from _iter_anchors(value, anchor)
    elif isinstance(node, yaml.SequenceNode):
        for position, item in enumerate(node.value):
            anchor = (*parent, _identify_item(item) or str(position))
            yield anchor, item.start_mark.line
            yield from _iter_anchors(item, anchor)


def _identify_item(item: yaml.Node) -> str:
    if isinstance(item, yaml.MappingNode):
        names = (value.value for key, value in item.value if key.value in _IDENTIFYING_KEYS)
        return next(names, "")
    return str(item.value)
