"""Reads the account settings of an eksctl config."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from advisor.formats.account_keys import ACCOUNT_ID_KEY
from advisor.formats.eksctl.draft import EksctlImportContext
from advisor.formats.importing.account import read_tag_mapping, record_account_id, record_boundary
from advisor.formats.reader_context import DocumentView, get_nested

GROUP_LISTS: Final = ("managedNodeGroups", "nodeGroups")


# Import

_SECTIONS: Final = (
    "iam", *GROUP_LISTS, "serviceAccounts", "podIdentityAssociations", "autoModeConfig", "addons",
    "fargateProfiles", "identityProviders",
)  # fmt: skip
_BOUNDARY_KEYS: Final = (
    "serviceRolePermissionsBoundary",
    "instanceRolePermissionsBoundary",
    "fargatePodExecutionRolePermissionsBoundary",
    "permissionsBoundaryARN",
    "permissionsBoundary",
)


def read_account(case: EksctlImportContext) -> None:
    """Import the section ``account``. Tags and boundaries that differ from it stay unread."""
    config, record = case.config, case.record
    read_tag_mapping(record, config.get("metadata", "tags"))
    if config.has("metadata", "annotations", ACCOUNT_ID_KEY):
        recorded = config.get("metadata", "annotations", ACCOUNT_ID_KEY)
        record_account_id(record, recorded.text(), recorded.place)
    tags, boundary = get_nested(record.tree, "account", "tags"), None
    for path in _list_section_paths(config.value):
        section = _follow(config.value, path)
        if tags and section.get("tags") == tags:
            _open(config, path).get("tags").mark_all_read()
        for key in (key for key in _BOUNDARY_KEYS if section.get(key)):
            if boundary in (None, section[key]):
                view = _open(config, path).get(key)
                if boundary is None:
                    record_boundary(record, view.word(), view.place)
                boundary = view.value


def _list_section_paths(value: Any, path: tuple[str | int, ...] = ()) -> Iterator[Any]:
    """Yield the paths of the sections that can have tags or a boundary, the cluster's first."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _list_section_paths(item, (*path, index))
    elif isinstance(value, dict):
        yield path
        for key in _SECTIONS:
            yield from _list_section_paths(value.get(key), (*path, key))


def _follow(value: Any, path: tuple[str | int, ...]) -> Any:
    for step in path:
        value = value[step]
    return value


def _open(view: DocumentView, path: tuple[str | int, ...]) -> DocumentView:
    """Unlike ``_follow``, this marks the sections as read, so their other keys are reported."""
    for step in path:
        view = view.get(step) if isinstance(step, str) else list(view.items())[step]
    return view
