"""Write a change of the tags, the boundary or the account ID to the user's template."""

from __future__ import annotations

from typing import Any

from advisor.formats.account_keys import ACCOUNT_ID_KEY
from advisor.formats.aws.resource_types import AUTO_SCALING_GROUP, EKS_CLUSTER, LAUNCH_TEMPLATE
from advisor.formats.aws.writing.stacks.account import (
    LAUNCHED_TYPES,
    TAG_MAPPINGS,
    TYPES_WITH_TAG_LIST,
)
from advisor.formats.editing.account_edits import set_or_remove, to_id_entry, update_mapping
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.sections.company import Account


def edit_account(template: Tree, old: Account, new: Account) -> None:
    """Change ``template``. Tags that the design does not have stay as they are.

    Raises:
        NotMergedError: The tags change, but a function computes those of the cluster.
    """
    update_mapping(template, "Metadata", *(to_id_entry(ACCOUNT_ID_KEY, a) for a in (old, new)))
    for resource in template["Resources"].values():
        kind, properties = get_nested(resource, "Type"), get_nested(resource, "Properties")
        if not isinstance(kind, str) or not isinstance(properties, dict):
            continue
        if old.tags != new.tags:
            _edit_tags(kind, properties, old.tags, new.tags)
        if kind == "AWS::IAM::Role" and old.permissions_boundary != new.permissions_boundary:
            stated = properties.get("PermissionsBoundary")
            # A function, such as a reference to a parameter, is where the old value came from.
            if not isinstance(stated, str) or stated == old.permissions_boundary:
                set_or_remove(properties, "PermissionsBoundary", new.permissions_boundary)


def _edit_tags(kind: str, properties: Tree, old: dict[str, str], new: dict[str, str]) -> None:
    if kind == EKS_CLUSTER and not isinstance(properties.get("Tags") or [], list):
        raise NotMergedError(
            "Cannot update the CloudFormation template: a function computes the cluster's tags.",
            hint="Change the tags in the template, and import it again.",
        )
    if kind in TAG_MAPPINGS:
        stated = properties.get(TAG_MAPPINGS[kind]) or {}
        if not any(str(key).startswith(("Fn::", "Ref")) for key in stated):
            update_mapping(properties, TAG_MAPPINGS[kind], old, new)
    elif kind in TYPES_WITH_TAG_LIST:
        _update_list(properties, old, new)
    elif kind == AUTO_SCALING_GROUP:
        _update_list(properties, old, new, PropagateAtLaunch=True)
    elif kind == LAUNCH_TEMPLATE and isinstance(data := properties.get("LaunchTemplateData"), dict):
        _edit_launched_tags(data, old, new)


def _edit_launched_tags(data: Tree, old: dict[str, str], new: dict[str, str]) -> None:
    specifications = data.get("TagSpecifications") or []
    if not isinstance(specifications, list):
        return
    for kind in LAUNCHED_TYPES:
        stated = next((s for s in specifications if get_nested(s, "ResourceType") == kind), None)
        if stated is None:
            stated = {"ResourceType": kind}
            specifications.append(stated)
        _update_list(stated, old, new)
        if "Tags" not in stated:
            specifications.remove(stated)
    set_or_remove(data, "TagSpecifications", specifications)


def _update_list(section: Tree, old: dict[str, str], new: dict[str, str], **more: Any) -> None:
    stated = section.get("Tags") or []
    if not isinstance(stated, list):
        return
    changed = {key: value for key, value in new.items() if old.get(key) != value}
    tags = []
    for tag in stated:
        key = str(get_nested(tag, "Key"))
        if key in changed:
            tags.append({**tag, "Value": changed.pop(key)})
        elif key in new or key not in old:
            tags.append(tag)
    tags += ({"Key": key, "Value": value, **more} for key, value in changed.items())
    set_or_remove(section, "Tags", tags)
