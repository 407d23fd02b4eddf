"""Reads the cluster settings and all other parts of kops manifests."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

from advisor.formats.import_result import Place
from advisor.formats.kops.import_context import (
    KopsImportContext,
    is_kops_document,
    parse_cluster_manifest,
    read_dns_type,
)
from advisor.formats.kops.reading.access import read_access
from advisor.formats.kops.reading.account import read_account
from advisor.formats.kops.reading.addons import read_addons
from advisor.formats.kops.reading.control_plane import read_control_plane
from advisor.formats.kops.reading.endpoint import read_endpoint
from advisor.formats.kops.reading.etcd import read_etcd
from advisor.formats.kops.reading.installed_software import declare_installed_software
from advisor.formats.kops.reading.instance_groups import read_worker_groups
from advisor.formats.kops.reading.network import read_network
from advisor.formats.kops.releases import find_field_requiring_release, get_default_release
from advisor.formats.reader_context import DesignRecorder, find_unread_values, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import ApiDns, Tool

if TYPE_CHECKING:
    from advisor.catalog import Catalog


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
