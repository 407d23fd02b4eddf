"""The documents of one kops cluster, and the state of their import."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final

from advisor.durations import parse_duration_seconds
from advisor.formats.import_result import LocatedDocumentError, Place
from advisor.formats.kops.releases import BASELINE_RELEASE
from advisor.formats.reader_context import DesignRecorder, DocumentView, ImportContext
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import ApiDns

if TYPE_CHECKING:
    from advisor.catalog import Catalog


LABEL: Final = "kops.k8s.io/cluster"
_KINDS: Final = ("Cluster", "InstanceGroup", "SSHCredential")
_GROUPS: Final = ("kops.k8s.io", "kops")
_ROLES: Final = {
    "Master": "ControlPlane", "ControlPlane": "ControlPlane", "master": "ControlPlane",
    "control-plane": "ControlPlane", "Node": "Node", "node": "Node", "Bastion": "Bastion",
    "bastion": "Bastion", "APIServer": "APIServer", "apiserver": "APIServer",
}  # fmt: skip
_UNNAMED: Final = "imported"
_ZONE_LIKE_NAME: Final = re.compile(r"[a-z]{2}(-[a-z]+)+-\d[a-z]")
_ZONE: Final = re.compile(r"[a-z]{2,4}(-[a-z]+)+-\d[a-z]")


@dataclass(frozen=True, slots=True)
class KopsManifestSubnet:
    """A usable entry in ``spec.subnets``."""

    view: DocumentView
    name: str
    zone: str
    kind: str
    """Public, Private, DualStack, Utility."""
    assumed: bool = False
    """Whether ``zone`` is assumed because the manifest has no valid AZ."""


@dataclass(frozen=True, slots=True)
class KopsInstanceGroup:
    """An InstanceGroup. ``subnets`` are the ones it lists, or the kops default."""

    view: DocumentView
    name: str
    role: str
    subnets: tuple[KopsManifestSubnet, ...]

    @property
    def spec(self) -> DocumentView:
        """The InstanceGroup's ``spec``."""
        return self.view.get("spec")

    @property
    def zones(self) -> tuple[str, ...]:
        """The distinct AZs of the group's subnets."""
        return tuple(dict.fromkeys(subnet.zone for subnet in self.subnets))


@dataclass(frozen=True, slots=True)
class KopsClusterManifest:
    """A Cluster and its instance groups, in file order."""

    cluster: DocumentView
    name: str
    """The cluster name. Falls back to the groups' cluster label, then to a placeholder."""
    subnets: tuple[KopsManifestSubnet, ...]
    groups: tuple[KopsInstanceGroup, ...]
    seen: set[Place]

    @property
    def spec(self) -> DocumentView:
        """The ``spec`` of the Cluster."""
        return self.cluster.get("spec")

    def groups_with_role(self, role: str) -> tuple[KopsInstanceGroup, ...]:
        """Return the instance groups that have this role."""
        return tuple(group for group in self.groups if group.role == role)


def parse_cluster_manifest(documents: Sequence[Tree]) -> KopsClusterManifest:
    """Return the single cluster that the documents describe.

    Raises:
        LocatedDocumentError: There is not exactly one Cluster, or it is not on AWS.
    """
    seen: set[Place] = set()
    views = [
        DocumentView(document, (i,), seen)
        for i, document in enumerate(documents)
        if is_kops_document(document)
    ]
    for view in views:
        kind = view.get("kind").text()
        if kind not in _KINDS:
            raise LocatedDocumentError(
                (*view.place, "kind"),
                f"unsupported kops document kind {kind}"
                if kind
                else "the kops document has no kind",
                f"Set kind to one of {', '.join(_KINDS)}.",
            )
    cluster = _select_single_aws_cluster(views)
    subnets = _parse_subnets(cluster)
    groups = [view for view in views if view.get("kind").text() == "InstanceGroup"]
    owners = [view.get("metadata", "labels", LABEL).word() for view in groups]
    name = cluster.get("metadata", "name").word() or next(filter(None, owners), _UNNAMED)
    # Skip groups that belong to another cluster; the checks report them.
    own_groups = (view for view, owner in zip(groups, owners, strict=True) if owner in (None, name))
    return KopsClusterManifest(
        cluster,
        name,
        subnets,
        tuple(_parse_instance_group(view, subnets) for view in own_groups),
        seen,
    )


def is_kops_document(document: Tree) -> bool:
    """Return whether a document is a kops resource. kops applies other objects as add-ons."""
    version = document.get("apiVersion")
    return isinstance(version, str) and version.partition("/")[0] in _GROUPS


def _select_single_aws_cluster(views: Sequence[DocumentView]) -> DocumentView:
    clusters = [view for view in views if view.get("kind").text() == "Cluster"]
    if not clusters:
        raise LocatedDocumentError(
            (0, "kind"),
            "the kops manifests contain no Cluster",
            "Pass the directory if the Cluster is in another file, or save all manifests to one "
            "file: kops get --name NAME -o yaml > cluster.yaml",
        )
    if len(clusters) > 1:
        raise LocatedDocumentError(
            (*clusters[1].place, "kind"),
            "the input contains more than one Cluster",
            "Pass only the files of one Cluster. Clusters with the same name, or in one List, "
            "cannot be told apart.",
        )
    cluster = clusters[0]
    provider = cluster.get("spec", "cloudProvider")
    if provider.mapping() or cluster.get("spec", "networking", "subnets"):
        place = provider.place if provider.mapping() else (*cluster.place, "spec", "networking")
        raise LocatedDocumentError(
            place,
            "the Cluster uses the kops v1alpha3 schema, which is not supported",
            "Save the cluster as v1alpha2: kops get --name NAME -o yaml > cluster.yaml",
        )
    if provider.word() not in (None, "aws"):
        raise LocatedDocumentError(
            provider.place,
            f"the cluster's cloudProvider is {provider.text()}",
            "k8s-advisor supports only clusters on AWS.",
        )
    return cluster


def _parse_subnets(cluster: DocumentView) -> tuple[KopsManifestSubnet, ...]:
    """Parse the subnets, assuming an AZ in the same Region for those that have none.

    The checks report that kops rejects such subnets. At least one subnet is always returned, so
    that the rest of the cluster can still be checked.
    """
    found: list[KopsManifestSubnet] = []
    without: list[tuple[DocumentView, str, str]] = []
    for each in cluster.get("spec", "subnets").items():
        name, zone = each.get("name").word(), each.get("zone").word()
        zone = zone or each.get("availabilityZone").word()  # the AWS and eksctl name
        kind = each.get("type").word() or "Public"
        if zone is None and name is not None and _ZONE_LIKE_NAME.fullmatch(name):
            zone = name  # old kops manifests named subnets after their AZ
        if name is not None and zone is not None and _ZONE.fullmatch(zone):
            found.append(KopsManifestSubnet(each, name, zone, kind))
        elif name is not None:
            without.append((each, name, kind))
    if not found and not without:
        without.append((cluster.get("spec", "subnets"), "subnet", "Public"))
    region = found[0].zone[:-1] if found else str(Placement().region)
    zones = list_zone_names(region, 3)
    seen: dict[str, int] = {}
    for view, name, kind in without:
        turn = seen[kind] = seen.get(kind, -1) + 1
        found.append(KopsManifestSubnet(view, name, zones[turn % len(zones)], kind, assumed=True))
    return tuple(found)


def _parse_instance_group(
    view: DocumentView, subnets: tuple[KopsManifestSubnet, ...]
) -> KopsInstanceGroup:
    name = view.get("metadata", "name").word() or f"group-{view.place[0]}"
    role = _ROLES.get(view.get("spec", "role").word() or "", "Node")
    named = view.get("spec", "subnets").texts()
    zones = view.get("spec", "zones").texts()  # old manifests list zones
    own = tuple(s for each in named for s in subnets if s.name == each)
    own = own or tuple(
        s for zone in zones for s in subnets if s.zone == zone and _is_default_node_subnet(s)
    )
    return KopsInstanceGroup(view, name, role, own or _get_default_group_subnets(subnets))


def _is_default_node_subnet(subnet: KopsManifestSubnet) -> bool:
    return subnet.kind not in ("DualStack", "Utility")


def _get_default_group_subnets(
    subnets: tuple[KopsManifestSubnet, ...],
) -> tuple[KopsManifestSubnet, ...]:
    """Return the subnets that kops uses for a group that lists none (PopulateInstanceGroupSpec)."""
    plain = tuple(s for s in subnets if _is_default_node_subnet(s))
    return plain or tuple(s for s in subnets if s.kind != "Utility")


# Import state


@dataclass(frozen=True, slots=True)
class KopsImportContext(ImportContext[DocumentView]):
    """The state of one import of kops manifests."""

    manifest: KopsClusterManifest
    catalog: Catalog
    record: DesignRecorder
    release: str
    """The kops release whose defaults apply."""
    names: dict[str, str] = field(default_factory=dict)
    """Maps the exporter's instance group names to the names in the manifest."""

    @property
    def spec(self) -> DocumentView:
        """The ``spec`` of the Cluster."""
        return self.manifest.spec

    def fact(self, key: str) -> Any:
        """Return a kops default from the catalog as a plain value."""
        limits = self.catalog.limits
        found = (
            limits.find(key, self.release) or limits.find(key, BASELINE_RELEASE) or limits.get(key)
        )
        return found.integer if isinstance(found.value, int) else found.text


def find_first_differing_value(
    groups: Sequence[KopsInstanceGroup], *keys: str
) -> tuple[Place, Any] | None:
    """Return the location and value of the first group that differs from ``groups[0]``."""
    standard = groups[0].spec.get(*keys).value
    for group in groups[1:]:
        view = group.spec.get(*keys)
        if view.value != standard:
            return view.place, view.value
    return None


def get_imported_zones(case: KopsImportContext) -> tuple[str, ...]:
    """Return the AZs of the design being imported."""
    return tuple(case.record.tree["placement"]["zones"])


def read_dns_type(case: KopsImportContext) -> tuple[ApiDns, DocumentView]:
    """Return the API's DNS mode and the view of ``topology.dns.type``."""
    view = case.spec.get("topology", "dns", "type")
    stated = (view.text() or "").lower()
    if stated == "none":
        return ApiDns.NONE, view
    if case.manifest.name.endswith(".k8s.local"):
        return ApiDns.GOSSIP, view
    return ApiDns.PRIVATE if stated == "private" else ApiDns.PUBLIC, view


# Go durations and Kubernetes quantities

_MAX_DURATION_SECONDS: Final = 2**63 // 10**9  # Go counts nanoseconds in 64 bits
_SIZE: Final = re.compile(r"(\d{1,12})(Ki|Mi|Gi|k|M|G)?")
_BYTES: Final = {
    "": 1, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30, "k": 10**3, "M": 10**6, "G": 10**9
}  # fmt: skip


def parse_duration_minutes(text: str | None) -> float | None:
    """Parse a Go duration (``15m``, ``1h30m0s``) into minutes, or return None."""
    seconds = parse_duration_seconds(text or "")
    if seconds is None or not 0 <= seconds <= _MAX_DURATION_SECONDS:
        return None
    return float(seconds / 60)


def parse_mebibytes(text: str | None) -> int | None:
    """Parse a memory quantity (``170Mi``) into MiB, rounded down, or return None."""
    found = _SIZE.fullmatch(text or "")
    return int(found[1]) * _BYTES[found[2] or ""] // 2**20 if found else None
