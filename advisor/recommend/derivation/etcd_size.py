"""Gives a self-managed etcd the quota and the memory that its expected database needs."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.etcd_size import (
    compute_needed_quota_gib,
    find_instance_type_for_quota,
    get_etcd_instance_field,
)

DATABASE_SIZE: Final = "etcd.expected_db_gib"
QUOTA: Final = "etcd.quota_gib"
SIZED_FOR_DATABASE: Final = (QUOTA, "control_plane.instance_type", "etcd.instance_type")


def list_etcd_differences(before: Design, after: Design) -> list[str]:
    """Return which of etcd's quota and instance type differ between two designs.

    The list is empty on EKS, and if the design has no expected database size.
    """
    if before.control_plane.managed or after.control_plane.managed:
        return []
    if after.etcd.expected_db_gib is None:
        return []
    fields = (QUOTA, get_etcd_instance_field(after))
    return [path for path in fields if paths.get(before, path) != paths.get(after, path)]


def size_etcd(design: Design, keep: Collection[str], catalog: Catalog) -> Design:
    """Raise etcd's quota and instance size to fit its database, except for fields in ``keep``."""
    needed_gib = compute_needed_quota_gib(design, catalog)
    if design.control_plane.managed or needed_gib is None or needed_gib <= design.etcd.quota_gib:
        return design
    if QUOTA in keep:
        return design
    changes: dict[str, object] = {QUOTA: needed_gib}
    instance_field = get_etcd_instance_field(design)
    if instance_field not in keep:
        changes[instance_field] = find_instance_type_for_quota(design, needed_gib, catalog)
    return paths.replace(design, changes)
