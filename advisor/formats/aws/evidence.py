"""What a source of AWS resources can know about them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from advisor.formats.aws.network_record import (
    NetworkRecord,
)
from advisor.formats.import_result import Place
from advisor.model.vocabulary import Tool


def _keep_place(place: Place) -> Place:
    return place


class VolumeKey(NamedTuple):
    """A customer managed KMS key in a Kubernetes object."""

    controller: str
    """The add-on that creates the volumes."""
    name: str
    """The kind and name of the object."""
    key: str
    """The name of the key among the resources; empty if it is defined elsewhere."""


@dataclass(frozen=True, slots=True)
class Evidence:
    """The limits of a source. The reader asks these questions instead of testing the format."""

    tool: Tool | None
    """The tool that deploys the resources; None for a running cluster."""
    region: str = ""
    """The Region, if the source names it. Otherwise it is inferred from AZ names and ARNs."""
    incomplete_types: frozenset[str] = frozenset()
    """Types of which more resources may exist, so that a missing one proves nothing."""
    is_deployed: bool = False
    """Whether AWS has accepted the values, including those newer than the bundled data."""
    is_running: bool = False
    """Whether the values were observed: sizes are current, and running instances are listed."""
    has_exact_references: bool = True
    """False if a reference can stand for another instance of its resource, as in a plan."""
    knows_partition: bool = True
    """Whether ARNs that the source computed have the real partition instead of an assumed one."""
    installs_addons_separately: bool = False
    """Whether the tool installs the default add-ons outside these resources, as eksctl does."""
    has_custom_dns: bool = False
    """Whether the source has a private hosted zone or a Resolver rule outside these resources."""
    eni_config_subnets: tuple[str, ...] = ()
    """The subnet of each ENIConfig that the source applies, as its inventory spells it."""
    pod_subnet_terms: tuple[Mapping[str, Any], ...] = ()
    """The ``podSubnetSelectorTerms`` of the NodeClasses that the source applies."""
    volume_keys: tuple[VolumeKey, ...] = ()
    """The keys of the StorageClasses and EC2NodeClasses that the source applies."""
    network_record: NetworkRecord | None = None
    """What an export recorded about the existing VPC."""
    inherited_tags: Mapping[str, str | None] = field(default_factory=dict)
    """The tags that the tool adds to every resource. None stands for an unknown value."""
    account_id: tuple[str | None, Place] | None = None
    """The only account that the source is for, and where it says so."""
    module_boundary: tuple[str | None, Place] | None = None
    """The permissions boundary that a module gets for roles that the resources do not show."""
    locate: Callable[[Place], Place] = _keep_place
    """Converts the location of a resource or property to a location in the source."""

    def is_complete(self, *types: str) -> bool:
        """Return whether the source shows every resource of these types."""
        return self.incomplete_types.isdisjoint(types)
