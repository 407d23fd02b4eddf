"""State and helpers shared by all parts of the reader."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.import_result import Place
from advisor.formats.reader_context import DesignRecorder, ImportContext, slugify_name
from advisor.model.sections.infrastructure import SubnetRoute
from advisor.model.vocabulary import SubnetRole

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_HASH: Final = re.compile(r"(?<=[a-z])(?=[0-9A-F]*[0-9])[0-9A-F]{8}$")
"""The hash suffix that the CDK appends to logical IDs."""
SUBNET_ID: Final = re.compile(r"subnet-[0-9a-f]+")


class ImportedSubnet(NamedTuple):
    """A subnet that the source creates or references."""

    key: str
    """``<document index>/<logical ID>``, or the ID of an existing subnet."""
    zone: str
    role: SubnetRole
    cidr: str | None
    place: Place
    id: str | None = None
    assigns_public_ip: bool | None = None
    """Whether instances get a public IP address by default; None if unknown."""
    zone_id: str | None = None
    free_ips: int | None = None
    route: SubnetRoute | None = None
    """The default route of a subnet that exists."""


@dataclass(frozen=True, slots=True)
class ImportedNetworkLayout:
    """The cluster's region, AZs and subnets."""

    region: str = ""
    zones: tuple[str, ...] = ()
    subnets: tuple[ImportedSubnet, ...] = ()
    new_vpc: bool = True
    """Whether the source creates the VPC."""
    aliases: Mapping[str, str] = field(default_factory=dict)
    """Maps subnet IDs used in another stack to the keys of subnets that the source creates."""
    is_region_known: bool = True
    pod_subnets: tuple[ImportedSubnet, ...] = ()
    """The subnets that hold only pod addresses, which are not among ``subnets``."""
    pod_subnet_evidence: str = ""

    def find_subnets(self, keys: Iterable[str]) -> list[ImportedSubnet]:
        """Return the subnets with these keys, in the same order."""
        known = {subnet.key: subnet for subnet in self.subnets}
        resolved_keys = (self.aliases.get(key, key) for key in keys)
        return [known[key] for key in resolved_keys if key in known]


@dataclass(slots=True)
class ResourceImport(ImportContext[PropertyValue]):
    """The state of one import."""

    facts = "eks"

    resources: AwsResources
    catalog: Catalog
    record: DesignRecorder
    cluster: AwsResource
    """The EKS cluster resource, or the first member's group of a self-managed cluster."""
    managed: bool = True
    layout: ImportedNetworkLayout = field(default_factory=ImportedNetworkLayout)

    def find_cluster_resources(self, *kinds: str) -> list[AwsResource]:
        """Return the resources of these types whose ``ClusterName`` matches the cluster."""
        return [
            resource
            for resource in self.resources.find_by_type(*kinds)
            if self._belongs_to_cluster(resource)
        ]

    def _belongs_to_cluster(self, resource: AwsResource) -> bool:
        name = resource.get("ClusterName")
        if name.reference is not None:
            return self.resources.find_by_reference(name.reference) in (self.cluster, None)
        cluster_name = self.cluster.get("Name")
        return (
            not (name.nonempty_text() and cluster_name.nonempty_text())
            or name.nonempty_text() == cluster_name.nonempty_text()
        )

    def read(self, path: str, value: Any, node: PropertyValue) -> None:
        """Record ``value`` as read from ``node``."""
        self.record.read(path, value, node.place, node.note)

    def choose(
        self,
        path: str,
        at: PropertyValue,
        value: Any,
        absent: Any,
        reason: str,
        section: PropertyValue | None = None,
    ) -> None:
        """Record ``value`` if the source sets it, otherwise the AWS default ``absent``.

        If the property is set but cannot be resolved, ``absent`` is recorded as an assumption.
        """
        if value is not None:
            self.read(path, value, at)
        elif at:
            self.record.assume(
                path,
                absent,
                f"{explain_unknown_value(at)}; assuming {_format_value(absent)}",
                at.stated,
            )
        else:
            self.record.default(path, absent, reason, (section or at).place)


def _format_value(value: Any) -> str:
    """Format an assumed value for a message."""
    if isinstance(value, list):
        return ", ".join(map(str, value)) or "none"
    return str(value).lower() if value is None or isinstance(value, bool) else str(value)


def explain_unknown_value(node: PropertyValue) -> str:
    """Explain briefly why the value of ``node`` is unknown."""
    if node.unknown is not None:
        return node.unknown.reason
    return (
        "the value is unknown until deployment"
        if node.is_unresolved
        else "the value cannot be read"
    )


def logical_id_to_slug(name: str) -> str:
    """Convert a logical ID to a slug without the CDK hash: ``Web0A1B2C3D`` becomes ``web``."""
    name = _HASH.sub("", name)
    spaced = re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-", name)
    return slugify_name(spaced)


def list_subnet_keys(node: PropertyValue) -> list[str]:
    """Return the keys of the subnets that ``node`` lists, by reference or by ID."""
    keys = [f"{reference.document}/{reference.resource}" for reference in node.references()]
    return [*keys, *(text for text in node.texts() if SUBNET_ID.fullmatch(text))]
