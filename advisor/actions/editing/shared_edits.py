"""Find what an edit of one cluster's files does to the other deployments that read them."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import NamedTuple

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.field_change import FixFieldChange
from advisor.actions.editing.verified_edit import verify_texts
from advisor.actions.loading.cluster import Cluster
from advisor.changes.update_behavior import get_update_behavior
from advisor.errors import AdvisorError
from advisor.formats.registry import get_reader
from advisor.inputs import InputKind, ResolvedInput
from advisor.inputs.file_users import find_other_users
from advisor.model import paths
from advisor.rules import Finding


class SharingDeployment(NamedTuple):
    """Another cluster, or a root module without one, that reads some of the edited files."""

    name: str
    files: tuple[str, ...]
    """The edited files that it reads, under the names that the edited cluster has for them."""
    input: ResolvedInput | None
    """None for a root module without a cluster."""


@dataclass(frozen=True, slots=True)
class SharedEdit:
    """The effect of an edit on another deployment."""

    name: str
    files: tuple[str, ...]
    """The edited files that the deployment reads."""
    changes: tuple[FixFieldChange, ...] | None = None
    """The design fields that change; None if the deployment has no cluster that can be read."""
    added_findings: tuple[Finding, ...] = ()


def find_other_roots(
    cluster: Cluster | ClusterFiles, edited: Collection[str]
) -> list[SharingDeployment]:
    """Return the clusters of the other root modules and environments that read an edited file."""
    resolved, sharing = cluster.input, list[SharingDeployment]()
    if not edited or not resolved.format:
        return sharing
    for root in find_other_users(resolved, edited, cluster.options):
        read = {os.path.realpath(file.name) for file in root.files.files}
        files = tuple(name for name in edited if os.path.realpath(name) in read)
        path = str(root.path)
        whole = ResolvedInput(
            InputKind.FILE, path, path, root.files.files, is_folder=True, format=root.format
        )
        sharing += [
            SharingDeployment(
                f"{root.name}#{address}" if len(root.clusters) > 1 else root.name,
                files,
                replace(whole, cluster=address),
            )
            for address in root.clusters
        ] or [SharingDeployment(root.name, files, None)]
    return sharing


def _list_sibling_clusters(
    cluster: ClusterFiles, edited: Collection[str]
) -> list[SharingDeployment]:
    resolved = cluster.input
    if not (edited and resolved.format and resolved.cluster):
        return []
    return [
        SharingDeployment(address, tuple(edited), replace(resolved, cluster=address))
        for address in get_reader(resolved.format).list_clusters(resolved.files)
        if address != resolved.cluster
    ]


def verify_shared_edits(cluster: ClusterFiles, texts: Mapping[str, str]) -> Iterator[SharedEdit]:
    """Read every other deployment that uses one of the edited ``texts`` before and after."""
    siblings = _list_sibling_clusters(cluster, texts)
    for deployment in (*siblings, *find_other_roots(cluster, texts)):
        try:
            shared = _verify_deployment(deployment, cluster, texts)
        except AdvisorError:
            shared = SharedEdit(deployment.name, deployment.files)
        # A sibling in the same root module reads every file, so that alone says nothing.
        if deployment not in siblings or shared.changes != () or shared.added_findings:
            yield shared


def _verify_deployment(
    deployment: SharingDeployment, cluster: ClusterFiles, texts: Mapping[str, str]
) -> SharedEdit:
    resolved, catalog = deployment.input, cluster.catalog
    if resolved is None:
        return SharedEdit(deployment.name, deployment.files)
    imported = resolved.read(catalog)
    files = ClusterFiles(resolved, imported.design, imported, catalog, cluster.evaluator)
    by_real_path = {os.path.realpath(name): text for name, text in texts.items()}
    own_names = {os.path.realpath(file.name): file.name for file in resolved.files}
    edit = verify_texts(
        files, {own_names[path]: text for path, text in by_real_path.items() if path in own_names}
    )
    before, after = files.design, edit.after.design
    changes = tuple(
        FixFieldChange(path, old, new, get_update_behavior(before, after, path))
        for path, old, new in paths.list_changed_fields(before, after)
        if not path.startswith(("origin.", "workload."))  # both are derived from other fields
    )
    return SharedEdit(deployment.name, deployment.files, changes, edit.added_findings)
