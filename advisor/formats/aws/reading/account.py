"""Read the cluster's tags, the permissions boundary of its roles, and its account."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.account_keys import CLUSTER_TAG
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.importing.account import (
    FoundTag,
    record_account_id,
    record_boundary,
    record_tags,
)
from advisor.model.vocabulary import Tool


def read_account(context: ResourceImport) -> None:
    """Record the section ``account``. The tags of the cluster stand for those of all resources."""
    _read_tags(context)
    _read_boundary(context)
    if stated := context.resources.evidence.account_id:
        record_account_id(context.record, *stated)


def _read_tags(context: ResourceImport) -> None:
    own, evidence = context.cluster.get("Tags"), context.resources.evidence
    inherited = (FoundTag(key, value, own.place) for key, value in evidence.inherited_tags.items())
    found = {tag.key: tag for tag in (*inherited, *_list_tags(own))}
    name = found.get(CLUSTER_TAG)
    is_named_by_export = name is not None and name.value == context.cluster.get("Name").text()
    if is_named_by_export and evidence.tool != Tool.CLOUDFORMATION:
        del found[CLUSTER_TAG]
    if own.is_unresolved and not found:
        found["*"] = FoundTag("*", None, own.place)
    record_tags(context.record, found.values(), own.place)


def _list_tags(tags: PropertyValue) -> Iterator[FoundTag]:
    pairs = list(tags.entries())
    pairs += [(tag.get("Key").placeholder_text(), tag.get("Value")) for tag in tags.items()]
    for key, value in pairs:
        yield FoundTag(str(key) or "*", value.text(), value.stated)


def _read_boundary(context: ResourceImport) -> None:
    """Other roles of a template can have nothing to do with the cluster, so its role decides."""
    resources = context.resources
    own = resources.find_referenced(context.cluster.get("RoleArn"), "AWS::IAM::Role")
    roles = [own] if own else resources.find_by_type("AWS::IAM::Role")
    boundaries = (role.get("PermissionsBoundary") for role in roles)
    if found := next((each for each in boundaries if each and each.text() != ""), None):
        record_boundary(context.record, found.text(), found.place)
    elif stated := resources.evidence.module_boundary:
        record_boundary(context.record, *stated)
