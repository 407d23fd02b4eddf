"""Prepare two exports, so that their difference fits the access entries of the user's template."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import ACCESS_ENTRY, IDENTITY_PROVIDER
from advisor.formats.aws.writing.access_entries import align_groups, has_other_groups
from advisor.formats.reader_context import get_nested, get_nested_list
from advisor.formats.yaml.documents import Tree

_GROUPS: Final = "KubernetesGroups"
_PLAIN_ENTRY_KEYS: Final = frozenset(
    {"ClusterName", "PrincipalArn", "AccessPolicies", "Type", "Tags", _GROUPS}
)


def identify_access_resources(context: ResourceImport) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield the name-independent key and the logical ID of each entry, and of the provider."""
    for entry in context.find_cluster_resources(ACCESS_ENTRY):
        if arn := entry.get("PrincipalArn").nonempty_text():
            yield ("access", arn), entry.name
    for provider in context.find_cluster_resources(IDENTITY_PROVIDER)[:1]:
        yield ("identity provider",), provider.name


def align_entries(theirs: Tree, base: Tree, wanted: Tree, names: Mapping[str, str]) -> None:
    """Change the resources ``base`` and ``wanted`` in place. ``names`` has the user's IDs."""
    for name, entry in _select_listed_roles(wanted).items():
        # The user's template has none of the parameters behind the condition.
        wanted[name] = {key: value for key, value in entry.items() if key != "Condition"}
        if name in names and name not in base:
            base[name] = _clear_access(entry)
    for name, entry in _select_listed_roles(base).items():
        if name not in wanted and name in names and _has_other_access(theirs[names[name]], entry):
            wanted[name] = _clear_access(entry)
    for name in _select_listed_roles(wanted).keys() & names.keys():
        entries = theirs[names[name]], base[name], wanted[name]
        stated, old, new = (entry["Properties"] for entry in entries)
        old, new = align_groups(stated, old, new, _GROUPS)
        base[name] = base[name] | {"Properties": old}
        wanted[name] = wanted[name] | {"Properties": new}


def _select_listed_roles(resources: Tree) -> Tree:
    return {
        name: resource
        for name, resource in resources.items()
        if resource["Type"] == ACCESS_ENTRY
        and str(get_nested(resource, "Properties", "PrincipalArn")).startswith("arn:")
    }


def _clear_access(entry: Tree) -> Tree:
    kept = {key: value for key, value in entry["Properties"].items() if key != _GROUPS}
    return {"Type": ACCESS_ENTRY, "Properties": kept | {"AccessPolicies": []}}


def _has_other_access(stated: Tree, exported: Tree) -> bool:
    own, listed = (get_nested_list(e, "Properties", "AccessPolicies") for e in (stated, exported))
    properties = stated["Properties"]
    has_other_settings = bool(properties.keys() - _PLAIN_ENTRY_KEYS)
    return len(own) > len(listed) or has_other_settings or has_other_groups(properties.get(_GROUPS))
