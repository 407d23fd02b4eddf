"""Put into words what the new files of a folder do to nodes and data."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.actions.export.file_effects import Count, FileEffects
from advisor.model.text import printable
from advisor.text import join_words

_PLACEHOLDERS: Final = "the placeholder pods that keep spare nodes running"
_MAX_SETTINGS: Final = 3


def describe_file_effects(effects: FileEffects) -> Iterator[str]:
    """Yield a clause for each effect, the most severe first."""
    yield from _describe_versions(effects)
    if nodes := effects.overridden_nodes:
        yield (
            f"your edits in the folder set {nodes.after} worker nodes, but any step that resizes a "
            f"node group uses the design, which has {nodes.before}"
        )
    for store in effects.deleted_stores:
        yield f"{printable(store, 200)} is deleted with its data"
    for name in effects.replaced_groups:
        yield f'the nodes of node group "{printable(name, 200)}" are replaced or removed'
    for name in effects.added_groups:
        yield f'node group "{printable(name, 200)}" is added'
    yield from _describe_node_counts(effects)
    yield from _describe_spare_capacity(effects)
    if effects.kops_settings:
        settings = printable(join_words(effects.kops_settings, limit=_MAX_SETTINGS), 400)
        yield f"kops may replace every node, because the manifest also differs in {settings}"
    if effects.unread_files:
        names = printable(", ".join(effects.unread_files), 400)
        yield f"the effect on nodes and data is unknown, because k8s-advisor cannot read {names}"


def _describe_versions(effects: FileEffects) -> Iterator[str]:
    """Yield the effects of another Kubernetes version or kops release."""
    if version := effects.older_version:
        yield f"the files go back to Kubernetes {printable(version)}, which no running cluster can"
    if release := effects.kops_release:
        yield f"kops {release} replaces every node"
    if addons := effects.unsupported_addons:
        yield f"the export neither installs nor upgrades {join_words(addons)} (no known release)"


def _describe_node_counts(effects: FileEffects) -> Iterator[str]:
    """Yield the changed node counts. The total is left out if the resized groups explain it."""
    for name, (before, after) in effects.resized_groups:
        yield f'node group "{printable(name, 200)}" goes from {before} to {after} nodes'
    if (nodes := effects.nodes) and (effects.added_groups or not effects.resized_groups):
        yield f"the worker nodes go from {nodes.before} to {nodes.after} in total"


def _describe_spare_capacity(effects: FileEffects) -> Iterator[str]:
    """Yield the changes of the placeholder pods, which make Karpenter keep spare nodes."""
    if vcpus := effects.spare_vcpus:
        yield (
            f"the spare capacity for an AZ outage goes from {vcpus.before} to {vcpus.after} vCPUs, "
            f"which can {'add' if vcpus.after > vcpus.before else 'remove'} nodes"
        )
    if pods := effects.placeholders:
        yield _describe_placeholders(pods)
    if effects.resizes_placeholders:
        yield f"{_PLACEHOLDERS} change in size, which can add or remove nodes"


def _describe_placeholders(pods: Count) -> str:
    """Say how the number of placeholder pods changes. With equal numbers, they have moved."""
    change = f"{_PLACEHOLDERS} go from {pods.before} to {pods.after}"
    if pods.after > pods.before:
        return f"{change}, which can add nodes"
    if pods.after < pods.before:
        return f"{change}, which can remove nodes"
    return f"{_PLACEHOLDERS} move, which can add or remove nodes"
