"""Classify the kubeadm documents of one cluster by their role."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from advisor.formats.import_result import LocatedDocumentError, Place
from advisor.formats.kubeadm.settings import get_component_flag, get_flag_text
from advisor.formats.reader_context import DocumentView, reserve_unique_name, slugify_name
from advisor.formats.yaml.documents import ParsedDocuments, Tree
from advisor.model.parse import find_template_expression
from advisor.model.sections.infrastructure import MAX_POOLS

GROUPS: Final = ("kubeadm.k8s.io", "kubelet.config.k8s.io", "kubeproxy.config.k8s.io")
_OLD: Final = ("MasterConfiguration", "NodeConfiguration")
_OLD_VERSION: Final = re.compile(r"kubeadm\.k8s\.io/v1alpha\d")
_TITLE: Final = re.compile(r"^# (.+) for kubeadm \d+\.\d+ \(v1beta\d\)", re.MULTILINE)
"""The title comment of an exported file, which is the only record of the file's role."""
NODE_GROUP_TITLE: Final = re.compile(r"(?:Machines|Patch for the kubelets) of the pool (\S+)")
_MAX_JOIN_CONFIGURATIONS: Final = MAX_POOLS
_ETCD_MEMBER_FLAG: Final = "initial-cluster"
"""The flag that marks the configuration of a dedicated etcd member."""

Titles = Mapping[int, str]
"""The title comment above each exported document, by document index."""


def parse_export_titles(foreign: ParsedDocuments) -> Titles:
    """Return the title comments above exported documents."""
    found = {}
    starts: dict[str, list[tuple[int, int]]] = {}
    for number in range(len(foreign.documents)):
        mark = foreign.where((number,))
        starts.setdefault(mark.file, []).append((mark.line, number))
    for text in foreign.texts:
        line, end = 1, 0
        for match in _TITLE.finditer(text.content):
            line += text.content.count("\n", end, match.start())
            end = match.start()
            below = bisect_right(starts[text.name], (line, len(foreign.documents)))
            if below < len(starts[text.name]):
                found[starts[text.name][below][1]] = match[1]
    return found


@dataclass(frozen=True, slots=True)
class WorkerJoinConfiguration:
    """A worker JoinConfiguration. ``pool`` is empty if no title names the node group."""

    view: DocumentView
    pool: str
    kubelet: DocumentView
    """The node group's kubelet patch, or else the cluster-wide KubeletConfiguration."""


@dataclass(frozen=True, slots=True)
class KubeadmDocuments:
    """The documents of one cluster, by role. A missing document is an absent view."""

    cluster: DocumentView
    init: DocumentView
    kubelet: DocumentView
    proxy: DocumentView
    planes: tuple[DocumentView, ...]
    """The JoinConfigurations of additional control plane nodes."""
    workers: tuple[WorkerJoinConfiguration, ...]
    members: tuple[DocumentView, ...]
    """The ClusterConfigurations of dedicated etcd members."""
    seen: set[Place]


def classify_documents(documents: Sequence[Tree], known: Titles) -> KubeadmDocuments:
    """Classify the documents of one cluster by role.

    Raises:
        LocatedDocumentError: there is no kubeadm document, the documents describe two
            clusters, or they use an obsolete API version.
    """
    seen: set[Place] = set()
    views = [
        DocumentView(each, (i,), seen)
        for i, each in enumerate(documents)
        if is_kubeadm_document(each)
    ]
    _reject_obsolete_api_versions(views)
    clusters = [*_filter_by_kind(views, "ClusterConfiguration")]
    members = tuple(each for each in clusters if _is_etcd_member_config(each))
    cluster = _get_single_cluster_configuration(
        [each for each in clusters if not _is_etcd_member_config(each)]
    )
    starts = {
        get_flag_text(get_component_flag(each.get("etcd", "local"), "name")) for each in members
    }
    inits = [
        each
        for each in _filter_by_kind(views, "InitConfiguration")
        if each.get("nodeRegistration", "name").text() not in starts
    ]
    joins = [*_filter_by_kind(views, "JoinConfiguration")]
    nothing = DocumentView(None, (views[0].place[0],), seen)
    if not (cluster or inits or joins):
        raise LocatedDocumentError(
            (*views[0].place, "kind"),
            f"{views[0].get('kind').text()} is only one part of a kubeadm cluster configuration",
            "Pass the folder, or the file that contains the ClusterConfiguration.",
        )
    kubelets = [*_filter_by_kind(views, "KubeletConfiguration")]
    patches = {pool: each for each in kubelets if (pool := _get_node_group_from_title(each, known))}
    # A KubeletConfiguration under a separate export title applies only to some nodes.
    common = (each for each in kubelets if each.place[0] not in known)
    kubelet = next(common, nothing)
    if len(joins) > _MAX_JOIN_CONFIGURATIONS:
        raise LocatedDocumentError(
            (*joins[_MAX_JOIN_CONFIGURATIONS].place, "kind"),
            f"found {len(joins):,} JoinConfiguration documents; the limit is "
            f"{_MAX_JOIN_CONFIGURATIONS}",
            "Keep one JoinConfiguration per node group.",
        )
    workers = []
    for each in joins:
        if not each.has("controlPlane"):
            pool = _get_node_group_from_title(each, known)
            workers.append(WorkerJoinConfiguration(each, pool, patches.get(pool, kubelet)))
    return KubeadmDocuments(
        cluster=cluster or nothing,
        init=next(iter(inits), nothing),
        kubelet=kubelet,
        proxy=next(_filter_by_kind(views, "KubeProxyConfiguration"), nothing),
        planes=tuple(each for each in joins if each.has("controlPlane")),
        workers=tuple(workers),
        members=members,
        seen=seen,
    )


def derive_node_group_names(workers: Sequence[WorkerJoinConfiguration]) -> list[str]:
    """Return node group names, from the export titles or else from the node names."""
    taken: set[str] = set()
    names = []
    for each in workers:
        stated = each.view.get("nodeRegistration", "name").text() or ""
        plain = "" if find_template_expression(stated) else slugify_name(stated.partition(".")[0])
        names.append(reserve_unique_name(each.pool or plain or "workers", taken))
    return names


def is_kubeadm_document(document: Tree) -> bool:
    """Return whether kubeadm reads the document."""
    version = document.get("apiVersion")
    return isinstance(version, str) and version.partition("/")[0] in GROUPS


def _is_etcd_member_config(cluster: DocumentView) -> bool:
    return bool(get_component_flag(cluster.get("etcd", "local"), _ETCD_MEMBER_FLAG))


def _reject_obsolete_api_versions(views: Sequence[DocumentView]) -> None:
    """Reject documents older than v1beta1, which have different fields."""
    for view in views:
        kind, version = view.get("kind"), view.get("apiVersion").text() or ""
        if kind.text() in _OLD or _OLD_VERSION.fullmatch(version):
            raise LocatedDocumentError(
                kind.place,
                f"{kind.text()} uses an obsolete kubeadm API version ({version})",
                "Convert the file with a kubeadm release that supports it: kubeadm config "
                "migrate --old-config FILE",
            )


def _filter_by_kind(views: Sequence[DocumentView], kind: str) -> Iterator[DocumentView]:
    return (view for view in views if view.get("kind").text() == kind)


def _get_single_cluster_configuration(clusters: Sequence[DocumentView]) -> DocumentView | None:
    """Return the single ClusterConfiguration. Identical copies in several files are allowed."""
    for again in clusters[1:]:
        if again.value != clusters[0].value:
            raise LocatedDocumentError(
                (*again.place, "kind"),
                "found a second ClusterConfiguration that differs from the first",
                "Pass a file or folder that contains the configuration of only one cluster.",
            )
        again.mark_all_read()
    return clusters[0] if clusters else None


def _get_node_group_from_title(view: DocumentView, known: Titles) -> str:
    """Return the node group that the document's export title names, or ""."""
    found = NODE_GROUP_TITLE.fullmatch(known.get(int(view.place[0]), ""))
    return found[1] if found else ""
