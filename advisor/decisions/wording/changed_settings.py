"""Lists the fields that differ between two designs, in the words of their questions."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Final, NamedTuple

from advisor.decisions.questions.company import describe_changed_entries
from advisor.decisions.registry import find_decision_by_path
from advisor.decisions.wording.field_titles import generalize_path, name_field, name_setting
from advisor.decisions.wording.labels import label_value
from advisor.model import paths
from advisor.model.derived_fields import DESCRIPTIVE_FIELDS, NODE_GROUPS
from advisor.model.design import Design
from advisor.model.imported.unknown_inputs import qualify_answer
from advisor.model.text import printable
from advisor.text import join_first

NOT_APPLICABLE: Final = "does not apply"
_MAX_NAMED_ITEMS: Final = 3
_MAX_NAMED_ENTRIES: Final = 40
"""The longest allowlist that EKS takes."""
_MAX_TEXT_LENGTH: Final = 1_000
_LIST_ITEM: Final = re.compile(r"([^\[]+)\[([^\]]*)\]")
_ACCESS_FIELDS: Final = (
    "control_plane.api_scheme",
    "control_plane.endpoint",
    "control_plane.private_path",
    "identity.authentication",
    "identity.authorization",
    "identity.creator_admin",
    "identity.eks_auth_mode",
    "identity.oidc",
    "identity.roles",
    "load_balancing.public_by_default",
    "load_balancing.scheme",
    "load_balancing.waf",
    "network.api_client_cidrs",
    "network.node_subnets",
    "security.bastion",
    "security.ssh_cidrs",
)
_BACKUP_FIELDS: Final = (
    "control_plane.deletion_protection",
    "etcd.backup",
    "load_balancing.deletion_protection",
    "platform.backup_tool",
    "regions.backup_regions",
    "regions.mode",
    "storage.snapshots",
)
_NODE_FIELDS: Final = (
    NODE_GROUPS,
    "control_plane.instance_type",
    "etcd.instance_type",
    "kubernetes.version",
    "provisioner.tool",
)


class ChangedSetting(NamedTuple):
    """A difference between two designs, in display form."""

    path: str
    title: str
    before: str
    """Empty if ``after`` describes the change by itself, as in "added web"."""
    after: str
    fields: frozenset[str]
    """The fields that it stands for, such as ``nodes.pools[].min``."""

    @property
    def is_vital(self) -> bool:
        """Whether it concerns access, backups or nodes, and so must never be only counted."""
        return self.is_safeguard or self.concerns(_NODE_FIELDS)

    @property
    def is_safeguard(self) -> bool:
        """Whether it concerns who has access, or what protects the data."""
        return self.concerns((*_ACCESS_FIELDS, *_BACKUP_FIELDS))

    def concerns(self, sections: Collection[str]) -> bool:
        """Return whether one of its fields is among ``sections``, or inside one."""
        parents = tuple(section + step for section in sections for step in ".[")
        return any(field in sections or field.startswith(parents) for field in self.fields)

    def describe_values(self, arrow: str = "->") -> str:
        """Return text such as ``off -> on``."""
        return f"{self.before} {arrow} {self.after}" if self.before else self.after

    def describe(self, arrow: str = "->") -> str:
        """Return text such as ``VPC Flow Logs: off -> on``."""
        return f"{self.title}: {self.describe_values(arrow)}"


def iter_changed_settings(before: Design, after: Design) -> Iterator[ChangedSetting]:
    """Yield the changed fields. Added and removed list items, and each answer, count as one."""
    changes = {
        path: (old, new)
        for path, old, new in paths.list_changed_fields(before, after)
        if not path.startswith("origin.") and path not in DESCRIPTIVE_FIELDS
    }
    added, removed = dict[str, list[str]](), dict[str, list[str]]()
    one_sided = set()
    for path, (old, _) in changes.items():
        if (item := _LIST_ITEM.match(path)) and path == f"{item[0]}.name":
            (added if old is None else removed).setdefault(item[1], []).append(item[2])
            one_sided.add(item[0])
    lists = dict.fromkeys([*removed, *added])
    for path in lists:
        yield _describe_items(path, removed.get(path, []), added.get(path, []))
    answers: dict[str, None] = {}
    for path, values in changes.items():
        item = _LIST_ITEM.match(path)
        if path in lists or (item and item[0] in one_sided):
            continue
        if answer := _find_whole_answer(path):
            answers[answer] = None
        elif values not in (({}, None), (None, {})):  # otherwise, its keys are listed
            yield _describe_field(path, values, before, after)
    for path in answers:
        values = paths.find_plain(before, path), paths.find_plain(after, path)
        yield _describe_field(path, values, before, after)


def _find_whole_answer(path: str) -> str | None:
    """Return the field of the question that sets ``path`` as a part of its answer."""
    if name_field(path) != path:
        return None
    parent = path
    while parent := parent.rpartition(".")[0]:
        if find_decision_by_path(parent):
            return parent
    return None


def _describe_items(path: str, removed: list[str], added: list[str]) -> ChangedSetting:
    text = printable(_join_entries(removed, added, _MAX_NAMED_ITEMS), _MAX_TEXT_LENGTH)
    return ChangedSetting(path, name_setting(path), "", text, frozenset({path}))


def _describe_field(
    path: str, values: tuple[object, object], before: Design, after: Design
) -> ChangedSetting:
    field = generalize_path(path)
    has_one_group = path.startswith(NODE_GROUPS) and len(after.nodes.pools) == 1
    title = name_setting(field if has_one_group else path)
    old = _label_side(path, values[0], before, after)
    new = _label_side(path, values[1], after, before)
    if entries := describe_changed_entries(path, *values) or _describe_entries(path, *values):
        old, new = "", printable(entries, _MAX_TEXT_LENGTH)
    elif old == new:
        old, new = "", "changed"
    return ChangedSetting(path, title, old, new, frozenset({field}))


def _describe_entries(path: str, old: object, new: object) -> str:
    """Name the entries that a list loses and gains, unless it keeps none or has other records."""
    if not (isinstance(old, list) and isinstance(new, list) and any(each in new for each in old)):
        return ""
    if path != "network.subnets" and not all(isinstance(each, str) for each in old):
        return ""
    removed = [label_value(path, [each]) for each in old if each not in new]
    added = [label_value(path, [each]) for each in new if each not in old]
    return _join_entries(removed, added, _MAX_NAMED_ENTRIES)


def _join_entries(removed: list[str], added: list[str], limit: int) -> str:
    sides = (("removed", removed), ("added", added))
    return "; ".join(f"{verb} {join_first(names, limit)}" for verb, names in sides if names)


def _label_side(path: str, value: object, design: Design, other: Design) -> str:
    """Another platform leaves values in the fields that it ignores."""
    question = find_decision_by_path(path)
    is_other_platform = design.control_plane.managed != other.control_plane.managed
    if is_other_platform and question and question.applies(other) and not question.applies(design):
        return NOT_APPLICABLE
    return qualify_answer(design, path, label_value(path, value, _MAX_TEXT_LENGTH))
