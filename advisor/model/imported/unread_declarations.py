"""Tells the declarations that were not read from those that the files leave out.

Both are ``None``, but only the second is an answer. An import lists the first in
``origin.assumed``, so that no rule passes on them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from advisor.model.sections.declarations import Declarations, DeclaredAddon, Installer

_ROOT: Final = "origin.declared"

ALWAYS_HAVE_A_VALUE: Final[Mapping[str, tuple[str, ...]]] = {
    "access_entries": ("type", "groups", "policies"),
    "fargate_profiles": ("namespaces",),
    "pod_identities": ("namespace",),
}
"""The fields that every such resource has, by section, so that ``None`` means not read.

For a field that the files can leave out, the reader records ``UNREAD``.
"""


def list_unread_declarations(declared: Declarations) -> list[str]:
    """Return the path of each declaration whose value was not read."""
    if not declared.imported:
        return []
    paths = [*declared.unread, *_iter_missing_values(declared)]
    for addon in filter(_has_unread_values, declared.addons):
        paths += (f"addons[{addon.name}].{field}" for field in _list_value_fields(addon))
    return [f"{_ROOT}.{path}" for path in dict.fromkeys(paths)]


def _iter_missing_values(declared: Declarations) -> Iterator[str]:
    for section, fields in ALWAYS_HAVE_A_VALUE.items():
        for resource in getattr(declared, section):
            missing = (field for field in fields if getattr(resource, field) is None)
            yield from (f"{section}[{resource.name}].{field}" for field in missing)


def _has_unread_values(addon: DeclaredAddon) -> bool:
    return addon.values is None and not addon.invalid_values


def _list_value_fields(addon: DeclaredAddon) -> tuple[str, ...]:
    """Return the fields that describe the values of this kind of add-on."""
    if addon.installer is Installer.HELM:
        return ("values", "image_tag")
    return ("values", "non_string_values", "invalid_values")
