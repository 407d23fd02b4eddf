"""Manifest decoding that matches kops, and decoded resources with the kops defaults applied."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.durations import parse_duration_seconds
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.file_checks import describe_value_type, format_value
from advisor.formats.kops.checks.catalogue import build_diagnostic
from advisor.formats.kops.checks.parsers import (
    Network,
    Version,
    is_quantity,
    parse_cidr,
    parse_kubernetes_version,
    parse_semver,
    parse_tolerant_semver,
)
from advisor.formats.kops.releases import BASELINE_RELEASE, load_field_types
from advisor.formats.yaml.documents import Tree
from advisor.model.parse import PathPart
from advisor.versions import parse_major_minor

CONTROL_PLANE: Final = "ControlPlane"
NODE: Final = "Node"
BASTION: Final = "Bastion"
API_SERVER: Final = "APIServer"
_GOSSIP: Final = ".k8s.local"


@dataclass(frozen=True, slots=True)
class ManifestSection:
    """A mapping in a manifest and its location. A missing mapping is empty but has a location."""

    tree: Tree
    place: Place

    def at(self, *path: PathPart) -> Any:
        """Return the value at ``path``, or None if it is not set."""
        found: Any = self.tree
        for key in path:
            if isinstance(key, int):
                found = found[key] if isinstance(found, list) and key < len(found) else None
            else:
                found = found.get(key) if isinstance(found, dict) else None
        return found

    def has(self, *path: str) -> bool:
        """Return whether ``path`` is set, even to an empty value."""
        return self.at(*path) is not None

    def is_true(self, *path: str) -> bool:
        """Return whether the value at ``path`` is true."""
        return self.at(*path) is True

    def text(self, *path: str) -> str:
        """Return the string at ``path``, or an empty string."""
        found = self.at(*path)
        return found if isinstance(found, str) else ""

    def number(self, *path: str) -> int | None:
        """Return the integer at ``path``, or None."""
        found = self.at(*path)
        return int(found) if isinstance(found, int | float) else None

    def items(self, *path: str) -> list[Any]:
        """Return the list at ``path``, or an empty list."""
        found = self.at(*path)
        return found if isinstance(found, list) else []

    def part(self, *path: PathPart) -> ManifestSection:
        """Return the mapping at ``path`` with its location."""
        found = self.at(*path)
        return ManifestSection(found if isinstance(found, dict) else {}, self.location_of(*path))

    def parts(self, *path: str) -> list[ManifestSection]:
        """Return each mapping in the list at ``path``."""
        return [self.part(*path, i) for i in range(len(self.items(*path)))]

    def location_of(self, *path: PathPart) -> Place:
        """Return the document location of ``path``."""
        return (*self.place, *path)


@dataclass(frozen=True, slots=True)
class DecodedKopsSubnet:
    """One entry of ``spec.subnets``."""

    part: ManifestSection
    name: str
    zone: str
    kind: str
    cidr: str


@dataclass(frozen=True, slots=True)
class DecodedInstanceGroup:
    """A decoded InstanceGroup. ``subnets`` holds the subnet names that it lists."""

    metadata: ManifestSection
    spec: ManifestSection
    name: str
    role: str
    subnets: tuple[str, ...]

    @property
    def label(self) -> str:
        """The instance group's name as it appears at the start of a message."""

        return f"Instance group {format_value(self.name)}"

    @property
    def karpenter(self) -> bool:
        """Whether Karpenter manages the instance group."""
        return self.spec.text("manager") == "Karpenter"

    @property
    def types(self) -> list[str]:
        """The instance types in ``machineType``."""
        return [each for each in self.spec.text("machineType").split(",") if each]

    @property
    def mixed_instance_types(self) -> list[str]:
        """The instance types in ``mixedInstancesPolicy``."""
        listed = self.spec.items("mixedInstancesPolicy", "instances")
        return [each for text in listed for each in text.split(",")]


@dataclass(frozen=True, slots=True)
class DecodedKopsCluster:
    """A decoded Cluster with its instance groups."""

    metadata: ManifestSection
    spec: ManifestSection
    groups: tuple[DecodedInstanceGroup, ...]
    catalog: Catalog
    release: str
    """The kops release to validate against."""

    @property
    def name(self) -> str:
        return self.metadata.text("name")

    @property
    def version(self) -> Version | None:
        """The Kubernetes version, or None if it is missing or invalid."""
        return parse_kubernetes_version(self.spec.text("kubernetesVersion"))

    @property
    def dns(self) -> str:
        """The DNS type, which defaults to Public."""
        return self.spec.text("topology", "dns", "type") or "Public"

    @property
    def without_dns(self) -> bool:
        return self.dns == "None"

    @property
    def gossip(self) -> bool:
        return not self.without_dns and f".{self.name.removesuffix('.')}".endswith(_GOSSIP)

    @property
    def non_masquerade_cidr(self) -> str:
        """The effective ``nonMasqueradeCIDR``, which supplies pod and Service IPs."""
        stated = self.spec.text("nonMasqueradeCIDR")
        own = self.spec.text("networkCIDR") or self.spec.text("networkID")
        if self.spec.has("networking", "amazonvpc") and not own and stated != "::/0":
            return self.network_cidr
        return stated or self.catalog.limit("kops.default_non_masquerade_cidr").text

    @property
    def ipv6(self) -> bool:
        found = parse_cidr(self.non_masquerade_cidr)
        return found is not None and found.version == 6

    @property
    def network_cidr(self) -> str:
        """The VPC CIDR, or an empty string for an existing VPC whose CIDR is not set."""
        stated = self.spec.text("networkCIDR")
        if stated or self.spec.text("networkID"):
            return stated
        return self.catalog.limit("kops.default_vpc_cidr").text

    @property
    def vpc_cidrs(self) -> list[Network]:
        """All valid CIDRs of the VPC."""
        texts = [self.network_cidr, *self.spec.items("additionalNetworkCIDRs")]
        return [found for text in texts if (found := parse_cidr(text)) is not None]

    @property
    def pod_cidr(self) -> Network | None:
        """The pod CIDR, which defaults to the upper half of ``nonMasqueradeCIDR``."""
        stated = self.spec.text("podCIDR")
        if stated:
            return parse_cidr(stated)
        around = parse_cidr(self.non_masquerade_cidr)
        if around is None or around.version == 6 or around.prefixlen == around.max_prefixlen:
            return None
        return list(around.subnets())[1]

    @property
    def service_cidr(self) -> Network | None:
        """The configured Service CIDR, or the kops default."""
        stated = self.spec.text("serviceClusterIPRange")
        if stated:
            return parse_cidr(stated)
        if self.ipv6:
            return parse_cidr(self.catalog.limit("kops.default_service_cidr.ipv6").text)
        return parse_cidr(self.catalog.limit("kops.default_service_cidr").text)

    @property
    def subnets(self) -> list[DecodedKopsSubnet]:
        return [
            DecodedKopsSubnet(
                each, each.text("name"), each.text("zone"), each.text("type"), each.text("cidr")
            )
            for each in self.spec.parts("subnets")
        ]

    @property
    def etcd(self) -> list[ManifestSection]:
        return self.spec.parts("etcdClusters")

    @property
    def etcd_default(self) -> str:
        """The etcd version that kops uses by default."""
        found = self.version
        stated = f"{found[0]}.{found[1]}" if found else BASELINE_RELEASE
        fact = self.catalog.limits.find("kops.etcd_version", stated)
        usual = (fact or self.catalog.limit("kops.etcd_version", BASELINE_RELEASE)).text
        return self._find_later_etcd(stated) or usual

    def _find_later_etcd(self, kubernetes: str) -> str:
        """Return the etcd version of a kops release that is later than the baseline, or ""."""
        if self.release == BASELINE_RELEASE:  # the usual case needs no table of releases
            return ""
        own = (parse_tolerant_semver(self.release) or ())[:2]
        later = (
            release.etcd_for(kubernetes)
            for release in self.catalog.upgrades.kops
            if parse_major_minor(release.kops) == own > parse_major_minor(BASELINE_RELEASE)
        )
        return next(later, "")

    @property
    def newest_etcd(self) -> list[str]:
        """The newest patch of each etcd minor version that this kops release supports.

        A kops release supports the etcd version of every Kubernetes version up to its own.
        """
        known = self.catalog.limits.by_version("kops.etcd_version").items()
        own = parse_tolerant_semver(self.release) or ()
        found = {
            parse_semver(self._find_later_etcd(version) or fact.text)
            for version, fact in known
            if (parse_tolerant_semver(version) or ()) <= own
        }
        return [".".join(map(str, each)) for each in sorted(each for each in found if each)]

    @property
    def has_api_load_balancer(self) -> bool:
        """Whether the API has a load balancer, explicitly or because its nodes are private."""
        if self.spec.has("api", "loadBalancer"):
            return True
        carriers = list(self.groups_with_role(API_SERVER)) or list(
            self.groups_with_role(CONTROL_PLANE)
        )
        named = {name for group in carriers for name in group.subnets}
        private = any(each.kind == "Private" for each in self.subnets if each.name in named)
        return private and not self.spec.has("api", "dns")

    def subnets_of(self, group: DecodedInstanceGroup) -> list[DecodedKopsSubnet]:
        """Return the subnets that a group lists, or the kops default for its role."""
        if group.subnets:
            return [each for each in self.subnets if each.name in group.subnets]
        if group.role == CONTROL_PLANE:
            return []
        if group.role == API_SERVER and self.ipv6:
            return [each for each in self.subnets if each.kind not in ("Private", "Utility")]
        plain = [each for each in self.subnets if each.kind not in ("DualStack", "Utility")]
        return plain or [each for each in self.subnets if each.kind != "Utility"]

    def groups_with_role(self, *roles: str) -> Iterator[DecodedInstanceGroup]:
        """Return the instance groups that have one of ``roles``."""
        return (group for group in self.groups if group.role in roles)


def build_instance_group(number: int, tree: Tree) -> DecodedInstanceGroup:
    """Build an instance group from a decoded document."""
    document = ManifestSection(tree, (number,))
    metadata, spec = document.part("metadata"), document.part("spec")
    role = spec.text("role")
    return DecodedInstanceGroup(
        metadata,
        spec,
        metadata.text("name"),
        CONTROL_PLANE if role == "Master" else role,
        tuple(spec.items("subnets")),
    )


def build_cluster(
    number: int,
    tree: Tree,
    groups: tuple[DecodedInstanceGroup, ...],
    catalog: Catalog,
    release: str,
) -> DecodedKopsCluster:
    """Build a cluster from a decoded document."""
    document = ManifestSection(tree, (number,))
    return DecodedKopsCluster(
        document.part("metadata"), document.part("spec"), groups, catalog, release
    )


# Decoding follows pkg/kopscodecs and the k8s.io/apimachinery JSON decoder. Keys are case-sensitive,
# unknown keys are ignored, null means not set, and a value of the wrong type is an error.

VERSION: Final = "v1alpha2"
_GROUPS: Final = ("kops.k8s.io", "kops")
_V1ALPHA3: Final = "kops.k8s.io/v1alpha3"
KINDS: Final = ("Cluster", "InstanceGroup", "SSHCredential")
METADATA: Final = {
    "name": "string", "namespace": "string", "generateName": "string",
    "labels": "map[string]string", "annotations": "map[string]string",
}  # fmt: skip
_LIST: Final = re.compile(r"\[\](.+)")
_MAP: Final = re.compile(r"map\[string\](.+)")
_INT64_LIMIT: Final = 2**63


def _is_integer(value: Any) -> bool:
    if isinstance(value, float) and value.is_integer():
        return abs(value) < _INT64_LIMIT  # YAML 3.0 converts to JSON 3
    return isinstance(value, int) and not isinstance(value, bool) and abs(value) < _INT64_LIMIT


def _is_quantity(value: Any) -> bool:
    if isinstance(value, str):
        return is_quantity(value)
    return isinstance(value, int | float) and not isinstance(value, bool)


_SCALARS: Final[dict[str, tuple[str, Callable[[Any], bool]]]] = {
    "string": ("a string", lambda value: isinstance(value, str)),
    "bool": ("true or false", lambda value: isinstance(value, bool)),
    "int": ("an integer", _is_integer),
    "float": ("a number", lambda value: isinstance(value, float) or _is_integer(value)),
    "quantity": ("a quantity such as 200m or 1Gi", _is_quantity),
    "duration": (
        "a duration such as 15m",
        lambda value: isinstance(value, str) and parse_duration_seconds(value) is not None,
    ),
    "int|string": (
        "an integer or a string",
        lambda value: isinstance(value, str) or _is_integer(value),
    ),
}
_EMPTY: Final[dict[str, Any]] = {"string": "", "bool": False, "int": 0, "float": 0}


class _KopsMissingValue:
    """Sentinel for a null or discarded value."""


_NOTHING: Final = _KopsMissingValue()


class KopsManifestDecoder:
    """Decodes one document into its valid values (``tree``) and its errors (``diagnostics``).

    ``tree`` contains no unknown keys and no nulls.
    """

    def __init__(self, number: int, document: Tree) -> None:
        self.diagnostics: list[Diagnostic] = []
        self.kind = str(document.get("kind"))
        self.types = load_field_types()
        self.tree: Tree = {}
        for key in ("metadata", "spec"):
            value = document.get(key)
            if value is None:
                continue
            kind = "metadata" if key == "metadata" else self.types[self.kind]["spec"]
            sound = self._decode_value(value, kind, (number, key))
            if not isinstance(sound, _KopsMissingValue):
                self.tree[key] = sound

    def _decode_value(self, value: Any, kind: str, place: Place) -> Any:
        if value is None:
            return _NOTHING
        if element := _LIST.fullmatch(kind):
            return self._decode_list(value, element[1], place)
        if element := _MAP.fullmatch(kind):
            return self._decode_map(value, element[1], place)
        if kind in _SCALARS:
            wanted, fits = _SCALARS[kind]
            return value if fits(value) else self._report_wrong_type(value, wanted, place)
        if kind != "metadata" and kind not in self.types:
            return value
        return self._decode_object(value, kind, place)

    def _decode_list(self, value: Any, kind: str, place: Place) -> Any:
        if not isinstance(value, list):
            return self._report_wrong_type(value, "a list", place)
        found = (self._decode_value(item, kind, (*place, i)) for i, item in enumerate(value))
        return [_value_or_zero(sound, kind) for sound in found]

    def _decode_map(self, value: Any, kind: str, place: Place) -> Any:
        if not isinstance(value, dict):
            return self._report_wrong_type(value, "a mapping", place)
        found = (
            (key, self._decode_value(item, kind, (*place, key))) for key, item in value.items()
        )
        return {key: _value_or_zero(sound, kind) for key, sound in found}

    def _decode_object(self, value: Any, kind: str, place: Place) -> Any:
        if not isinstance(value, dict):
            return self._report_wrong_type(value, "a mapping", place)
        known = METADATA if kind == "metadata" else self.types[kind]
        found = {}
        for key, item in value.items():
            if key in known:
                sound = self._decode_value(item, known[key], (*place, key))
                if not isinstance(sound, _KopsMissingValue):
                    found[key] = sound
        return found

    def _report_wrong_type(self, value: Any, wanted: str, place: Place) -> _KopsMissingValue:
        message = (
            f"{format_field_path(place)} is {describe_value_type(value)}, but kops expects "
            f"{wanted}."
        )
        self.diagnostics.append(
            build_diagnostic(10, place, message, _suggest_type_fix(value, wanted, place))
        )
        return _NOTHING


def check_kind_and_api_version(number: int, document: Tree) -> Iterator[Diagnostic]:
    """Report a ``kind`` or ``apiVersion`` that kops does not accept."""
    kind, version = document.get("kind"), document.get("apiVersion")
    if not isinstance(version, str) or not isinstance(kind, str):
        key = "apiVersion" if not isinstance(version, str) else "kind"
        yield build_diagnostic(
            12 if key == "apiVersion" else 11,
            (number, key),
            f"The document has no {key}, so kops cannot determine its type.",
            f"Set {key} at the top level of the document.",
        )
        return
    group, _, release = version.partition("/")
    if group not in _GROUPS:
        return  # kops stores other API groups as add-on objects
    if kind not in KINDS:
        yield build_diagnostic(
            11,
            (number, "kind"),
            f"{format_value(kind)} is not a kops resource kind.",
            f"Set kind to one of {', '.join(KINDS)}.",
        )
    if version == _V1ALPHA3:
        yield from _check_v1alpha3_document(number, document)
    elif release != VERSION:
        yield build_diagnostic(
            12,
            (number, "apiVersion"),
            f"kops does not support apiVersion {format_value(version)}.",
            f"Set apiVersion: kops.k8s.io/{VERSION}.",
        )


def is_decodable(document: Tree) -> bool:
    """Return whether the document is a v1alpha2 kops resource."""
    version = document.get("apiVersion")
    group, _, release = version.partition("/") if isinstance(version, str) else ("", "", "")
    return group in _GROUPS and release == VERSION and document.get("kind") in KINDS


def format_field_path(place: Place) -> str:
    """Format a location as a dotted field path within its document."""
    text = "".join(
        f"[{part}]" if isinstance(part, int) else f".{format_value(part)[1:-1]}"
        for part in place[1:]
    )
    return text.removeprefix(".")


def _check_v1alpha3_document(number: int, document: Tree) -> Iterator[Diagnostic]:
    spec = document.get("spec")
    provider = spec.get("cloudProvider") if isinstance(spec, dict) else None
    if isinstance(provider, str):
        yield build_diagnostic(
            13,
            (number, "spec", "cloudProvider"),
            f"cloudProvider is the string {format_value(provider)}, which is v1alpha2 syntax; "
            f"v1alpha3 "
            f"expects a mapping.",
            f"Set apiVersion: kops.k8s.io/{VERSION}.",
        )


def _value_or_zero(sound: Any, kind: str) -> Any:
    if not isinstance(sound, _KopsMissingValue):
        return sound
    if kind in _SCALARS:
        return _EMPTY.get(kind, "")
    return [] if _LIST.fullmatch(kind) else {}


def _suggest_type_fix(value: Any, wanted: str, place: Place) -> str:
    if wanted == _SCALARS["string"][0] and isinstance(value, bool | int | float):
        return f'Quote the value: {place[-1]}: "{format_value(value)}".'
    return f"Change the value to {wanted}."
