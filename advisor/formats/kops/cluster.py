"""Export and import of the top-level kops Cluster."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, Final

from advisor.formats.exporting.draft import uses_ipv6
from advisor.formats.import_result import Place
from advisor.formats.kops import access, endpoint, pod_network
from advisor.formats.kops.access import read_access
from advisor.formats.kops.account import read_account
from advisor.formats.kops.addons import build_addons, read_addons
from advisor.formats.kops.control_plane import read_control_plane
from advisor.formats.kops.draft import (
    KopsExportContext,
    drop_none_values,
    get_state_store_url,
    resolve_kubernetes_patch_version,
)
from advisor.formats.kops.endpoint import read_endpoint
from advisor.formats.kops.etcd import build_etcd_clusters, read_etcd
from advisor.formats.kops.installed_software import declare_installed_software
from advisor.formats.kops.instance_groups import read_worker_groups
from advisor.formats.kops.instances import build_cluster_containerd
from advisor.formats.kops.network import (
    KopsSubnetLayout,
    build_egress_annotation,
    build_subnets,
    read_network,
)
from advisor.formats.kops.pause_image import build_pause_image_files, build_pause_image_hooks
from advisor.formats.kops.reader import (
    KopsImportContext,
    is_kops_document,
    parse_cluster_manifest,
    read_dns_type,
)
from advisor.formats.kops.releases import find_field_requiring_release, get_default_release
from advisor.formats.reader_context import DesignRecorder, find_unread_values, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import ApiDns, Tool

if TYPE_CHECKING:
    from advisor.catalog import Catalog


def build_cluster(draft: KopsExportContext, subnets: KopsSubnetLayout) -> dict[str, Any]:
    """Build the ``Cluster`` document."""
    from advisor.formats.kops.isolation import build_assets

    spec = {
        "cloudProvider": "aws",
        "channel": "stable",
        "configBase": draft.with_comment(
            f"{get_state_store_url(draft.design)}/{draft.cluster}",
            "provisioner.state_store",
            "Stores the cluster spec and etcd backups: KOPS_STATE_STORE plus the cluster name.",
        ),
        "kubernetesVersion": draft.with_comment(
            resolve_kubernetes_patch_version(draft.design, draft.catalog),
            "kubernetes.version",
            "kops installs exactly this patch release.",
        ),
        "assets": build_assets(draft),
        **_build_network_fields(draft, subnets),
        **_build_api_and_ssh_access_fields(draft),
        "etcdClusters": build_etcd_clusters(draft),
        **_build_security_fields(draft),
        "fileAssets": [*access.build_audit_policy_files(draft), *build_pause_image_files(draft)]
        or None,
        "hooks": build_pause_image_hooks(draft),
        "kubelet": access.build_kubelet_settings(),
        "containerd": build_cluster_containerd(draft),
        "kubeControllerManager": _build_controller_manager(draft),
        **build_addons(draft),
    }
    return {
        "apiVersion": "kops.k8s.io/v1alpha2",
        "kind": "Cluster",
        "metadata": drop_none_values(
            {"name": draft.cluster, "annotations": build_egress_annotation(draft)}
        ),
        "spec": drop_none_values(spec),
    }


def _build_network_fields(draft: KopsExportContext, subnets: KopsSubnetLayout) -> dict[str, Any]:
    network = draft.design.network
    six = uses_ipv6(draft.design)
    return {
        "networkID": draft.with_comment(network.vpc_id, "network.vpc_id", "An existing VPC.")
        if network.vpc_id
        else None,
        "networkCIDR": draft.with_comment(
            network.vpc_cidr, "network.vpc_cidr", "VPC CIDR. Cannot be changed after creation."
        ),
        "additionalNetworkCIDRs": list(network.additional_vpc_cidrs) or None,
        "nonMasqueradeCIDR": draft.with_comment(
            "::/0" if six else network.non_masquerade_cidr,
            "network.ip_family" if six else "network.non_masquerade_cidr",
            "Pods and Services use IPv6."
            if six
            else "CIDR for pods and Services; must not overlap the VPC.",
        ),
        "podCIDR": None if six else pod_network.get_pod_cidr(draft),
        "serviceClusterIPRange": network.service_cidr,
        "networking": pod_network.build_networking(draft),
        "kubeProxy": pod_network.build_kube_proxy(draft),
        "cloudControllerManager": {} if six else None,
        "subnets": build_subnets(draft, subnets),
    }


def _build_api_and_ssh_access_fields(draft: KopsExportContext) -> dict[str, Any]:
    return {
        "topology": endpoint.build_topology(draft),
        "dnsZone": endpoint.build_dns_zone(draft),
        "api": endpoint.build_api(draft),
        "kubernetesApiAccess": endpoint.build_api_access(draft),
        "sshAccess": endpoint.build_ssh_access(draft),
    }


def _build_security_fields(draft: KopsExportContext) -> dict[str, Any]:
    return {
        "encryptionConfig": access.build_encryption_config(draft),
        "authentication": access.build_authentication(draft),
        "authorization": access.build_authorization(draft),
        "iam": access.build_iam(draft),
        "serviceAccountIssuerDiscovery": access.build_issuer_discovery(draft),
        "kubeAPIServer": access.build_api_server(draft),
    }


def _build_controller_manager(draft: KopsExportContext) -> dict[str, Any] | None:
    mask = None if uses_ipv6(draft.design) else pod_network.get_node_cidr_mask_size(draft)
    if mask is None:
        return None
    reason = "Size of each node's pod CIDR. A smaller block allows more nodes."
    return {"nodeCIDRMaskSize": draft.with_comment(mask, "network.node_mask", reason)}


# Import

_VERSION: Final = re.compile(r"v?(1\.\d{1,3}(?:\.\d{1,3})?)(?:[-+].*)?")
_STORE: Final = re.compile(r"s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[A-Za-z0-9._/-]+)?")


def read_cluster(case: KopsImportContext) -> None:
    """Import the cluster's name, DNS, placement, versions and state store."""
    _read_name_and_dns(case)
    _read_placement(case)
    _read_tool_and_kubernetes_version(case)
    _read_state_store(case)


def _read_name_and_dns(case: KopsImportContext) -> None:
    """Import the name and DNS zone together, as a kops cluster name includes its hosted zone."""
    kind, view = read_dns_type(case)
    name, place = case.manifest.name, (*case.manifest.cluster.place, "metadata", "name")
    zone = case.spec.get("dnsZone")
    inside = (
        _derive_hosted_zone(name, zone.word()) if kind in (ApiDns.PUBLIC, ApiDns.PRIVATE) else ""
    )
    short = name.removesuffix(f".{inside}") if inside else name
    if kind is ApiDns.GOSSIP:
        short = name.removesuffix(".k8s.local")
    if not case.manifest.cluster.get("metadata", "name").word():
        case.record.assume("name", slugify_name(short), "the Cluster has no name", place)
    elif slugify_name(short) == name:
        case.record.read("name", name, place)
    else:
        reason = f"shortened from the cluster name {name}"
        case.record.infer("name", slugify_name(short) or "imported", place, reason)
    if view and kind is ApiDns.GOSSIP:
        reason = "a name that ends in .k8s.local uses gossip DNS, regardless of topology.dns.type"
        case.record.infer("control_plane.dns", kind.value, place, reason)
    elif view:
        case.record.read("control_plane.dns", kind.value, view.place)
    elif kind is ApiDns.GOSSIP:
        reason = "a name that ends in .k8s.local uses gossip DNS by default"
        case.record.infer("control_plane.dns", kind.value, place, reason)
    else:
        reason = "kops defaults to a public hosted zone"
        case.record.default("control_plane.dns", kind.value, reason, view.place)
    if not inside:
        return
    if zone.word() and zone.word() == inside:
        case.record.read("control_plane.dns_zone", inside, zone.place)
    else:
        reason = "the cluster name after its first dot; kops uses the longest matching hosted zone"
        case.record.infer("control_plane.dns_zone", inside, place, reason)


def _derive_hosted_zone(name: str, zone: str | None) -> str:
    """Return the hosted zone that contains the cluster name."""
    if zone and name.endswith(f".{zone.rstrip('.')}"):
        return zone
    return name.partition(".")[2]


def _read_placement(case: KopsImportContext) -> None:
    found = case.manifest.subnets
    region = found[0].zone[:-1]
    view = found[0].view.get("zone")
    reason = f"no subnet has a valid zone, so {region} is assumed"
    if found[0].assumed:
        case.record.assume("placement.region", region, reason, view.place)
    else:
        case.record.infer("placement.region", region, view.place, f"from AZ {found[0].zone}")
    zones = [*dict.fromkeys(s.zone for s in found if s.zone[:-1] == region)]
    without = next((subnet for subnet in found if subnet.assumed), None)
    if without is not None:
        reason = f"subnet {without.name} has no valid zone, so the missing AZs are assumed"
        case.record.assume("placement.zones", zones, reason, without.view.place)
    else:
        reason = "from the AZs of the subnets"
        case.record.infer("placement.zones", zones, view.place, reason)


def _read_tool_and_kubernetes_version(case: KopsImportContext) -> None:
    case.record.infer(
        "provisioner.tool",
        Tool.KOPS.value,
        (case.manifest.cluster.place[0], "apiVersion"),
        "the input is a kops manifest",
    )
    view = case.spec.get("kubernetesVersion")
    stated = _VERSION.fullmatch(view.text() or "")
    recommended = case.fact("kubernetes.recommended")
    if stated:
        case.record.read("kubernetes.version", stated[1], view.place)
    else:
        reason = f"not set, so kops uses what its channel recommends; assuming {recommended}"
        case.record.assume("kubernetes.version", recommended, reason, view.place)


def _read_state_store(case: KopsImportContext) -> None:
    view = case.spec.get("configBase")
    stated = view.word()
    if stated is None:
        return
    store = stated.rstrip("/").removesuffix(f"/{case.manifest.name}")
    if _STORE.fullmatch(store):
        case.record.read("provisioner.state_store", store, view.place)
    else:
        case.record.record_unsupported(view.place, stated, "a design supports only S3 state stores")


# Import of all sections, in dependency order

_NO_DESIGN_FIELD_REASON: Final = "the design has no equivalent field"
_UNREAD_FIELD_DESCRIPTIONS: Final = {
    "assets": "mirrors for the files and container images of kops",
    "hooks": "systemd units that run on the nodes",
    "fileAssets": "files written to the nodes",
    "additionalUserData": "user data scripts that run on the nodes",
    "additionalPolicies": "custom IAM policy statements",
    "externalPolicies": "custom IAM policies",
    "addons": "add-on manifests that kops applies",
    "kubelet": "kubelet flags",
    "masterKubelet": "kubelet flags",
    "kubeAPIServer": "API server flags",
    "kubeControllerManager": "controller manager flags",
    "kubeScheduler": "scheduler flags",
    "publicKey": "an SSH public key",
}
# kops bookkeeping fields that do not describe the cluster and are not reported as skipped.
_BOOKKEEPING_FIELDS: Final = frozenset({"apiVersion", "kind", "metadata", "channel", "status"})


def import_manifests(
    documents: Sequence[Tree], catalog: Catalog, release: str = ""
) -> KopsImportContext:
    """Import the manifests. The result's ``record`` holds the design and each value's source.

    ``release`` is the kops release to assume, or empty for the default release.

    Raises:
        LocatedDocumentError: The documents do not describe exactly one cluster on AWS.
    """
    case = KopsImportContext(
        parse_cluster_manifest(documents),
        catalog,
        DesignRecorder(),
        release or get_default_release(catalog),
    )
    read_cluster(case)
    _record_kops_release(case, documents)
    read_control_plane(case)
    declare_installed_software(case)
    read_network(case)
    read_endpoint(case)
    read_etcd(case)
    read_worker_groups(case)
    read_access(case)
    read_addons(case)
    read_account(case)
    for place, value in _find_unread_fields(documents, case.manifest.seen):
        if len(place) == 1:
            case.record.record_unsupported(
                place, value, "a Kubernetes object that kops applies as an add-on"
            )
            continue
        word = next(
            (
                _UNREAD_FIELD_DESCRIPTIONS[part]
                for part in reversed(place)
                if part in _UNREAD_FIELD_DESCRIPTIONS
            ),
            _NO_DESIGN_FIELD_REASON,
        )
        case.record.record_unsupported(place, value, word)
    return case


def _record_kops_release(case: KopsImportContext, documents: Sequence[Tree]) -> None:
    """Record the kops release in the design if it is not the default release."""
    if case.release != get_default_release(case.catalog):
        place = find_field_requiring_release(documents, case.release)
        what = f"{place[-1]} requires" if place else "the file is checked against"
        case.record.infer("provisioner.version", case.release, place, f"{what} kops {case.release}")


def _find_unread_fields(
    documents: Sequence[Tree], seen: set[Place]
) -> Iterator[tuple[Place, object]]:
    """Yield the fields and documents that the import did not read."""
    for number, document in enumerate(documents):
        if not is_kops_document(document):
            yield (number,), document.get("kind")
            continue
        for place, value in find_unread_values(document, (number,), seen):
            if (
                (len(place) > 1 and place[1] in _BOOKKEEPING_FIELDS)
                or place[-1] == "channel"
                or value is None
            ):
                continue
            yield place, value
