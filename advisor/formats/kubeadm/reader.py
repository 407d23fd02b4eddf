"""Import kubeadm configuration as a design, marking unknown values as assumed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

from advisor.formats.import_result import Place
from advisor.formats.kubeadm import settings
from advisor.formats.kubeadm.configurations import (
    KubeadmDocuments,
    Titles,
    classify_documents,
    derive_node_group_names,
    is_kubeadm_document,
)
from advisor.formats.kubeadm.placement import read_api_load_balancer, read_region_and_zones
from advisor.formats.kubeadm.registration import read_node_group_fields
from advisor.formats.kubeadm.settings import KubeadmImportContext
from advisor.formats.reader_context import DesignRecorder, find_unread_values, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.model.parse import find_template_expression
from advisor.model.vocabulary import ApiDns, ApiLoadBalancer, PoolKind, Tool

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_ASSUMED_HA_NODE_COUNT: Final = 3


def read_configurations(
    documents: Sequence[Tree], catalog: Catalog, known: Titles
) -> tuple[DesignRecorder, KubeadmDocuments]:
    """Read the documents into a record. ``known`` holds the titles from an earlier export.

    Raises:
        LocatedDocumentError: the documents do not describe exactly one cluster.
    """
    found = classify_documents(documents, known)
    case = KubeadmImportContext(catalog, DesignRecorder())
    _read_cluster_name(case, found)
    read_region_and_zones(case, found)
    if found.cluster or found.init:  # otherwise the input has only join files
        _read_cluster_settings(case, found)
    _read_control_plane(case, found)
    _read_node_groups(case, found)
    for place, value in _find_unmapped_values(documents, found):
        case.record.record_unsupported(place, value, _describe_unmapped_value(documents, place))
    return case.record, found


def _read_cluster_name(case: KubeadmImportContext, found: KubeadmDocuments) -> None:
    stated = found.cluster.get("clusterName")
    name = slugify_name(stated.text() or "")
    if name and name == stated.text():
        case.record.read("name", name, stated.place)
    elif name and not find_template_expression(stated.text() or ""):
        case.record.infer(
            "name", name, stated.place, "reduced to lowercase letters, digits and hyphens"
        )
    else:
        usual = case.fact("default_cluster_name")
        reason = f"the kubeadm default is {usual}"
        case.choose("name", stated, None, usual, reason, found.cluster)
    case.record.infer(
        "provisioner.tool",
        Tool.KUBEADM.value,
        found.cluster.place,
        "the input is a kubeadm configuration",
    )


def _read_cluster_settings(case: KubeadmImportContext, found: KubeadmDocuments) -> None:
    """Read the cluster-wide settings, using kubeadm's defaults for unset ones."""
    cluster, path = found.cluster, "kubernetes.version"
    version = cluster.get("kubernetesVersion")
    if release := settings.parse_kubernetes_version(version):
        case.record.read(path, release, version.place)
    else:
        newest = case.catalog.limit("kubernetes.recommended").text
        reason = f"kubeadm uses the latest release available when it runs; assuming {newest}"
        case.record.assume(path, newest, reason, version.place)
    settings.read_cluster_cidrs(case, cluster.get("networking"), cluster.get("controllerManager"))
    settings.read_kube_proxy_mode(case, cluster, found.proxy, found.init.get("skipPhases"))
    settings.read_etcd(case, cluster.get("etcd"))
    for each in found.members[:1]:
        settings.read_etcd_member(case, each.get("etcd", "local"))
    settings.read_api_server(case, cluster.get("apiServer"))


def _read_control_plane(case: KubeadmImportContext, found: KubeadmDocuments) -> None:
    """Read the control plane's node count and API endpoint."""
    record, endpoint = case.record, found.cluster.get("controlPlaneEndpoint")
    record.infer(
        "control_plane.managed",
        False,
        found.cluster.place,
        "kubeadm runs a self-managed control plane",
    )
    alone = bool(found.cluster or found.init) and not endpoint.word() and not found.planes
    stacked = not found.cluster.get("etcd", "external").mapping()
    counted = ["control_plane.count"]
    if stacked:
        counted.append("etcd.members")
    for path in counted:
        if alone:
            reason = "without controlPlaneEndpoint, no other control plane node can join"
            record.infer(path, 1, found.cluster.place, reason)
        else:
            count = _ASSUMED_HA_NODE_COUNT if found.planes else 1
            reason = f"the files do not show how many nodes join; assuming {count}"
            record.assume(path, count, reason, endpoint.place if endpoint else None)
    path = "control_plane.api_load_balancer"
    if alone:
        reason = "the API endpoint is the control plane node itself"
        record.infer(path, ApiLoadBalancer.NONE.value, found.cluster.place, reason)
    elif not read_api_load_balancer(case, endpoint):
        reason = "the files do not show whether the API endpoint is a load balancer"
        record.assume(path, ApiLoadBalancer.NONE.value, reason, endpoint.place)
    _infer_hosted_zone(case, found)


def _infer_hosted_zone(case: KubeadmImportContext, found: KubeadmDocuments) -> None:
    """Infer the hosted zone from an endpoint named ``api.CLUSTER.ZONE``.

    The name does not show whether the zone is public, so it is assumed to be private.
    """
    endpoint = found.cluster.get("controlPlaneEndpoint")
    start = f"api.{found.cluster.get('clusterName').text()}."
    host = (endpoint.text() or "").rpartition(":")[0] or endpoint.text() or ""
    zone = host.removeprefix(start) if host.startswith(start) else ""
    if "." in zone:
        record = case.record
        record.infer(
            "control_plane.dns_zone",
            zone,
            endpoint.place,
            "the domain part of controlPlaneEndpoint",
        )
        reason = "the files do not show whether the DNS name is public or private"
        record.assume("control_plane.dns", ApiDns.PRIVATE.value, reason, endpoint.place)


def _read_node_groups(case: KubeadmImportContext, found: KubeadmDocuments) -> None:
    """Record one node group per worker JoinConfiguration."""
    if not found.workers:
        reason = "the files contain no JoinConfiguration for worker nodes"
        case.record.assume("nodes.pools", [], reason)
    for each, name in zip(found.workers, derive_node_group_names(found.workers), strict=True):
        path = f"nodes.pools[{name}]"
        reason = "the nodes join with kubeadm"
        case.record.infer(f"{path}.kind", PoolKind.SELF_MANAGED.value, each.view.place, reason)
        fields = read_node_group_fields(each.view.get("nodeRegistration"), each.kubelet)
        for field, value in fields.items():
            case.record.put(f"{path}.{field}", value, each.view.place)
        for size in ("min", "desired", "max"):
            reason = "kubeadm files do not contain node counts"
            case.record.assume(f"{path}.{size}", 0, reason)


# Values that have no design field

_NO_DESIGN_FIELD: Final = "the design has no equivalent field"
_REASONS: Final = {
    "apiServer": "API server settings",
    "controllerManager": "controller manager settings",
    "scheduler": "scheduler settings",
    "etcd": "etcd settings",
    "kubeletExtraArgs": "kubelet flags",
    "imageRepository": "the container image registry",
    "certSANs": "additional names in the API server certificate",
    "featureGates": "feature gates",
    "ignorePreflightErrors": "preflight errors that kubeadm ignores",
    "patches": "patches to the files that kubeadm generates",
    "KubeletConfiguration": "kubelet settings",
    "KubeProxyConfiguration": "kube-proxy settings",
}
_IGNORED_KEYS: Final = frozenset(
    {"apiVersion", "kind", "metadata", "bootstrapTokens", "certificateKey", "discovery",
     "localAPIEndpoint", "certificatesDir", "caCertPath", "controlPlane", "timeouts"}
)  # fmt: skip
"""Keys that are not reported: those irrelevant to a design, and join credentials."""


def _find_unmapped_values(
    documents: Sequence[Tree], found: KubeadmDocuments
) -> Iterator[tuple[Place, object]]:
    """Yield the values that no reader used."""
    for number, document in enumerate(documents):
        if not is_kubeadm_document(document):
            yield (number,), document.get("kind")
            continue
        for place, value in find_unread_values(document, (number,), found.seen):
            if place[1] not in _IGNORED_KEYS and value not in (None, {}, []):
                yield place, value


def _describe_unmapped_value(documents: Sequence[Tree], place: Place) -> str:
    """Describe the unmapped value at ``place``."""
    kind = str(documents[int(place[0])].get("kind"))
    if len(place) == 1:
        return f"{kind} is not a kubeadm configuration"
    words = (each for each in (*reversed(place[1:]), kind) if isinstance(each, str))
    return next((_REASONS[each] for each in words if each in _REASONS), _NO_DESIGN_FIELD)
