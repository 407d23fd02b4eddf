"""Prepare two exports, so that their difference keeps the access that only the user's file has."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from advisor.formats.kops.reading.user_access import MASTERS
from advisor.formats.reader_context import get_nested, get_nested_list, list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import get_element_identity
from advisor.model.sections.company import GROUP_PREFIX
from advisor.model.vocabulary import Permissions

_ADMINS: Final = f"{GROUP_PREFIX}{Permissions.ADMIN}"

Mappings = dict[str, Mapping[str, Any]]


def identify_element(value: Any) -> str | None:
    """Identify identity mappings too, so that an edit keeps the others."""
    arn = value.get("arn") if isinstance(value, dict) else None
    return arn if isinstance(arn, str) else get_element_identity(value)


def align_mappings(
    spec: Any, base: Sequence[Tree], ours: Sequence[Tree]
) -> tuple[list[Tree], list[Tree]]:
    """Return both exports with the user's admin group, and with the mappings that must stay."""
    stated, before, after = map(_index_mappings, (spec, base[0]["spec"], ours[0]["spec"]))
    if not before or before == after:
        return list(base), list(ours)
    for arn, exported in list(before.items()):
        if arn not in stated or exported == after.get(arn):
            continue
        # The file can spell the same permissions with other groups, which must go with them.
        groups = get_nested_list(stated[arn], "groups")
        before[arn] = {**exported, "groups": list(filter(_is_read_as_permissions, groups))}
        if arn in after and MASTERS in groups:
            kept = [MASTERS if group == _ADMINS else group for group in after[arn]["groups"]]
            after[arn] = {**after[arn], "groups": kept}
        elif arn not in after and groups != before[arn]["groups"]:
            after[arn] = {**exported, "groups": []}
    settings = base[0]["spec"]["authentication"]["aws"]
    keeps_authenticator = after or stated.keys() - before.keys()
    if keeps_authenticator or "authentication" in ours[0]["spec"]:
        ours = _set_mappings(ours, settings, after)
    return _set_mappings(base, settings, before), list(ours)


def _index_mappings(spec: Any) -> Mappings:
    mappings = list_nested_mappings(get_nested(spec, "authentication", "aws"), "identityMappings")
    return {str(mapping.get("arn")): mapping for mapping in mappings}


def _is_read_as_permissions(group: Any) -> bool:
    prefixes = tuple(f"{GROUP_PREFIX}{permissions}:" for permissions in Permissions)
    return group == MASTERS or f"{group}:".startswith(prefixes)


def _set_mappings(export: Sequence[Tree], settings: Tree, mappings: Mappings) -> list[Tree]:
    cluster, *groups = export
    authentication = {"aws": settings | {"identityMappings": list(mappings.values())}}
    return [cluster | {"spec": cluster["spec"] | {"authentication": authentication}}, *groups]
