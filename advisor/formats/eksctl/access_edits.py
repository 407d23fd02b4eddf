"""Prepare two exports, so that their difference keeps the access that only the user's file has."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.access_entries import align_groups, has_other_groups
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import apply_edits, compute_three_way_edits, get_element_identity

_GROUPS: Final = "kubernetesGroups"
_PLAIN_ENTRY_KEYS: Final = frozenset({"principalARN", "accessPolicies", "type", _GROUPS})


def identify_element(value: Any) -> str | None:
    """Identify access entries and their policies too, so that an edit keeps the others."""
    arn = value.get("principalARN") or value.get("policyARN") if isinstance(value, dict) else None
    return arn if isinstance(arn, str) else get_element_identity(value)


def align_access(theirs: Tree, base: Tree, ours: Tree) -> None:
    """Change ``base`` and ``ours`` in place."""
    _keep_other_access(theirs, base, ours)
    _align_provider(theirs, base, ours)


def _keep_other_access(theirs: Tree, base: Tree, ours: Tree) -> None:
    """A role that is no longer listed keeps its entry, if that has other groups or policies."""
    stated, before, after = (
        {
            str(entry.get("principalARN")): entry
            for entry in list_nested_mappings(config.get("accessConfig"), "accessEntries")
        }
        for config in (theirs, base, ours)
    )
    for arn in (arn for arn in before if arn not in after and arn in stated):
        has_other_policies = len(list_nested_mappings(stated[arn], "accessPolicies")) > len(
            before[arn]["accessPolicies"]
        )
        has_other_settings = stated[arn].keys() - _PLAIN_ENTRY_KEYS
        if has_other_policies or has_other_settings or has_other_groups(stated[arn].get(_GROUPS)):
            after[arn] = {"principalARN": arn, "accessPolicies": []}
    for arn in (arn for arn in after if arn in stated):
        old = before.get(arn, {"principalARN": arn})
        before[arn], after[arn] = align_groups(stated[arn], old, after[arn], _GROUPS)
    if before:  # without the key, the edit would remove the whole list
        for config, entries in ((base, before), (ours, after)):
            listed = {"accessEntries": list(entries.values())}
            config["accessConfig"] = config["accessConfig"] | listed


def _align_provider(theirs: Tree, base: Tree, ours: Tree) -> None:
    """A changed provider keeps the user's prefixes and claims, and gets a new name."""
    stated, before, after = (
        [dict(each) for each in list_nested_mappings(config, "identityProviders")]
        for config in (theirs, base, ours)
    )
    if not stated or not before or before == after:
        return
    base["identityProviders"] = stated[:1]
    if after:
        edits = compute_three_way_edits(stated[:1], before, after)
        ours["identityProviders"] = apply_edits(stated[:1], edits)
