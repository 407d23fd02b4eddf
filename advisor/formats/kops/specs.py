"""Look up the specs in parsed kops manifests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from advisor.formats.reader_context import get_nested


def find_cluster_spec(documents: Sequence[Mapping[str, Any]]) -> Any:
    """Return the spec of the Cluster, or None."""
    return next((each.get("spec") for each in documents if each.get("kind") == "Cluster"), None)


def find_state_store(documents: Sequence[Mapping[str, Any]], name: str) -> str:
    """Return the state store that the manifests name; empty if they do not."""
    base, _, last = str(get_nested(find_cluster_spec(documents), "configBase")).rpartition("/")
    return base if last == name else ""


def index_instance_groups(documents: Sequence[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return the spec of each instance group by name."""
    return {
        str(get_nested(each, "metadata", "name")): each.get("spec") or {}
        for each in documents
        if each.get("kind") == "InstanceGroup"
    }
