"""Write a change of the tags, the boundary or the account ID to the user's eksctl config."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.account_keys import ACCOUNT_ID_KEY
from advisor.formats.editing.account_edits import set_or_remove, to_id_entry, update_mapping
from advisor.formats.reader_context import get_nested, get_nested_list
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.company import Account


def edit_account(config: Tree, old: Account, new: Account) -> None:
    """Change ``config``. A role that has another boundary than the design's keeps it."""
    metadata = config.setdefault("metadata", {})
    update_mapping(metadata, "tags", old.tags, new.tags)
    update_mapping(metadata, "annotations", *(to_id_entry(ACCOUNT_ID_KEY, a) for a in (old, new)))
    for resource in _list_items(config, "addons", "fargateProfiles"):
        if old.tags and resource.get("tags") == old.tags:
            update_mapping(resource, "tags", old.tags, new.tags)
    if old.permissions_boundary == new.permissions_boundary:
        return
    owners = [config, *_list_items(config, "managedNodeGroups", "nodeGroups")]
    for owner in owners:
        owner["iam"] = owner.get("iam") or {}
    for role, key in _list_created_roles(config, owners[1:]):
        if role.get(key) in (None, old.permissions_boundary):
            set_or_remove(role, key, new.permissions_boundary)
    for owner in owners:
        set_or_remove(owner, "iam", owner["iam"])


def _list_items(section: Tree, *keys: str) -> list[Tree]:
    return [
        item for key in keys for item in get_nested_list(section, key) if isinstance(item, dict)
    ]


def _list_created_roles(config: Tree, groups: list[Tree]) -> Iterator[tuple[Tree, str]]:
    """Yield each section with its key for the boundary, unless it names an existing role."""
    iam, addons = config["iam"], _list_items(config, "addons")
    associations = (_list_items(each, "podIdentityAssociations") for each in (iam, *addons))
    auto_mode = config.get("autoModeConfig")
    has_node_role = get_nested(auto_mode, "enabled") and get_nested(auto_mode, "nodePools") != []
    sections = (
        ([iam], "serviceRolePermissionsBoundary", ["serviceRoleARN"]),
        (
            [iam] if config.get("fargateProfiles") else [],
            "fargatePodExecutionRolePermissionsBoundary",
            ["fargatePodExecutionRoleARN"],
        ),
        (_list_items(iam, "serviceAccounts"), "permissionsBoundary", ["attachRoleARN"]),
        ([each for found in associations for each in found], "permissionsBoundaryARN", ["roleARN"]),
        ([auto_mode] if has_node_role else [], "permissionsBoundaryARN", ["nodeRoleARN"]),
        (
            [group["iam"] for group in groups],
            "instanceRolePermissionsBoundary",
            ["instanceRoleARN", "instanceProfileARN"],
        ),
        (
            addons if get_nested(iam, "withOIDC") else [],
            "permissionsBoundary",
            ["serviceAccountRoleARN", "podIdentityAssociations"],
        ),
    )
    for roles, key, existing in sections:
        for role in roles:
            if isinstance(role, dict) and role.keys().isdisjoint(existing):
                yield role, key
