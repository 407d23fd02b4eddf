"""Record the tags, the permissions boundary and the account ID that a reader found.

What a design cannot hold never rejects the import. It stays in the file, and a conversion names it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from advisor.formats.import_result import Place
from advisor.formats.reader_context import DesignRecorder, DocumentView
from advisor.model.base import ACCOUNT_ID_PATTERN
from advisor.model.text import printable
from advisor.model.values.arns import require_policy_arn
from advisor.model.values.tags import MOST_OMITTED_TAGS, require_valid_tags

_BOOKKEEPING: Final = (
    "aws:", "alpha.eksctl.io/", "eksctl.cluster.k8s.io/", "eksctl.io/", "k8s-advisor/",
    "karpenter.sh/discovery", "terraform-aws-modules",
)  # fmt: skip
"""The starts of the keys that the tools add to a cluster by themselves."""
_LONGEST_SHOWN_KEY: Final = 60


class FoundTag(NamedTuple):
    """A tag of the input."""

    key: str
    value: str | None
    """None if it is unknown."""
    place: Place


def is_bookkeeping(key: str) -> bool:
    """Return whether a tool, and not the user, sets the tag."""
    return key.startswith(_BOOKKEEPING)


def record_tags(record: DesignRecorder, found: Iterable[FoundTag], place: Place) -> None:
    """Record the user's tags, and the keys of those that the design cannot hold."""
    kept: dict[str, str] = {}
    omitted = []
    for tag in (each for each in found if not is_bookkeeping(each.key)):
        if problem := _find_problem(kept, tag):
            omitted.append(printable(tag.key, _LONGEST_SHOWN_KEY))
            record.record_unsupported(tag.place, tag.value, problem)
        else:
            kept[tag.key] = str(tag.value)
    if kept:
        record.read("account.tags", kept, place)
    if omitted:
        record.tree.setdefault("origin", {})["omitted_tags"] = omitted[:MOST_OMITTED_TAGS]


def _find_problem(kept: dict[str, str], tag: FoundTag) -> str:
    if tag.value is None:
        return "the value of the tag is unknown"
    try:
        require_valid_tags({**kept, tag.key: tag.value})
    except ValueError as error:
        return printable(str(error), 300)
    return ""


def read_tag_mapping(record: DesignRecorder, tags: DocumentView) -> None:
    """Record a YAML mapping of tags. The tools turn numbers and booleans into text."""
    found = []
    for key in (key for key in tags.non_null_keys() if not is_bookkeeping(str(key))):
        view = tags.get(key)
        text = view.text() if view.flag() is None else str(view.flag()).lower()
        found.append(FoundTag(str(key), text, view.place))
    record_tags(record, found, tags.place)


def record_boundary(record: DesignRecorder, arn: str | None, place: Place) -> None:
    """Record a boundary that the input sets. ``arn`` is None if its value is unknown."""
    path = "account.permissions_boundary"
    try:
        record.read(path, require_policy_arn(arn or ""), place)
    except ValueError:
        reason = "the roles have a permissions boundary, but its ARN is unknown or invalid"
        record.assume(path, None, reason, place)


def record_account_id(record: DesignRecorder, text: str | None, place: Place) -> None:
    """Record ``text`` if it is an account ID."""
    if re.fullmatch(ACCOUNT_ID_PATTERN, text or ""):
        record.read("account.id", text, place)
