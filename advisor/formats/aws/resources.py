"""The AWS resources of one import, with the types and properties of the CloudFormation schemas."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.properties import LITERALS, PropertyValue, ValueResolver, mark_as_read
from advisor.formats.aws.resource_types import EKS_CLUSTER, LAUNCH_TEMPLATE
from advisor.formats.aws.values import ResolvedValue, ResourceReference, UnknownValue
from advisor.formats.import_result import Place
from advisor.formats.yaml.documents import Tree

_THIRD_PARTY_CLUSTER_TYPES: Final[Mapping[str, tuple[str, ...]]] = {
    "Custom::AWSCDK-EKS-Cluster": ("Config",),
    "AWSQS::EKS::Cluster": (),
}
"""Third-party types that create an EKS cluster, with the path to their cluster settings."""
EKS_BOOTSTRAP_MARKERS: Final = ("bootstrap.sh", "nodeadm", "NodeConfig", "settings.kubernetes",
                  "Start-EKSBootstrap")  # fmt: skip
"""User data substrings which show that an instance joins an EKS cluster."""


class AwsResource:
    """One AWS resource."""

    __slots__ = ("document", "is_created", "kind", "name", "place", "properties", "tree")

    def __init__(
        self,
        name: str,
        tree: Tree,
        document: int,
        properties: PropertyValue,
        is_created: bool | None,
    ) -> None:
        self.name = name
        self.kind = (
            EKS_CLUSTER
            if tree.get("Type") in _THIRD_PARTY_CLUSTER_TYPES
            else str(tree.get("Type", ""))
        )
        """The resource type. Third-party cluster types are normalized to ``AWS::EKS::Cluster``."""
        self.tree = tree
        self.document = document
        self.place: Place = (document, "Resources", name)
        self.properties = properties
        self.is_created = is_created
        """Whether it is created; None if unknown until deployment."""

    def get(self, *keys: str) -> PropertyValue:
        """Return the property at the path ``keys``."""
        return self.properties.get(*keys)

    @property
    def reference(self) -> ResourceReference:
        """A reference to this resource."""
        return ResourceReference(self.document, self.name)

    @property
    def key(self) -> str:
        """An identifier that is unique among all documents."""
        return f"{self.document}/{self.name}"

    @property
    def physical_id(self) -> str | None:
        """The AWS ID of a resource that exists, which an export uses instead of creating it."""
        physical_id = self.tree.get("PhysicalId")
        return physical_id if isinstance(physical_id, str) else None

    def tag(self, key: str) -> PropertyValue | None:
        """Return the value of the tag ``key``."""
        return find_tag_value(self.get("Tags"), key)

    def depends_on(self) -> list[str]:
        """Return the logical IDs in ``DependsOn``."""
        depends_on = self.tree.get("DependsOn")
        names = [depends_on] if isinstance(depends_on, str) else depends_on
        return [name for name in names if isinstance(name, str)] if isinstance(names, list) else []


def find_tag_value(tags: PropertyValue, key: str) -> PropertyValue | None:
    """Return the value of the tag ``key`` from a list or mapping of tags."""
    if tags.mapping():
        return tags.get(key) if tags.has(key) else None
    for tag in tags.items():
        if tag.get("Key").text() == key or tag.get("Key").placeholder_text() == key:
            return tag.get("Value")
    return None


def list_tag_keys(tags: PropertyValue) -> list[str]:
    """Return the keys of a list or mapping of tags, with ``${...}`` for unknown parts."""
    if isinstance(tags.value, dict):
        return [str(key) for key in tags.value]
    return [tag.get("Key").placeholder_text() or "${?}" for tag in tags.items()]


class AwsResources:
    """All resources of one import, with a record of which values were read.

    Each document has a ``Resources`` mapping from a name to ``Type``, ``Properties`` and optionally
    ``DependsOn`` and ``PhysicalId``. An ``UnknownValue`` as ``Condition`` marks a resource that
    may not exist.
    """

    def __init__(
        self, documents: Sequence[Tree], evidence: Evidence, resolver: ValueResolver = LITERALS
    ) -> None:
        self.documents = documents
        self.evidence = evidence
        self.resolver = resolver
        self.seen: set[Place] = set()
        self.all: tuple[AwsResource, ...] = tuple(self._parse_resources())
        self._by_name = {(resource.document, resource.name): resource for resource in self.all}

    def _parse_resources(self) -> Iterator[AwsResource]:
        for number, document in enumerate(self.documents):
            section = document.get("Resources")
            if not isinstance(section, dict):
                continue
            for name, tree in section.items():
                if not isinstance(tree, dict) or not isinstance(tree.get("Type"), str):
                    continue
                place: Place = (number, "Resources", name, "Properties")
                resolved = ResolvedValue(tree.get("Properties"), place)
                if not isinstance(resolved.value, dict):
                    resolved = ResolvedValue(None, place[:-1])
                properties = PropertyValue(resolved, place, self.resolver, self.seen)
                properties = properties.get(*_THIRD_PARTY_CLUSTER_TYPES.get(tree["Type"], ()))
                is_created = self.evaluate_condition(tree.get("Condition"), number)
                yield AwsResource(name, tree, number, properties, is_created)

    # A source with parameters and outputs overrides the next five methods.

    def evaluate_condition(self, condition: Any, document: int) -> bool | None:
        """Return whether a resource with this condition is created, or None if that is unknown."""
        return None if isinstance(condition, UnknownValue) else True

    def outputs(self) -> Iterator[tuple[str, PropertyValue]]:
        """Yield the name and value of each output."""
        return iter(())

    def list_parameter_defaults(self) -> Iterator[tuple[str, str, Place]]:
        """Yield the name, default text and its location for each parameter that has one."""
        return iter(())

    def get_parameter_default(self, value: PropertyValue) -> str:
        """Return the default of the parameter behind an unknown value, such as an SSM path."""
        return ""

    def set_region(self, region: str) -> None:
        """Use ``region`` in the values that are resolved from now on."""

    def find_by_type(self, *kinds: str) -> list[AwsResource]:
        """Return the resources of these types in order, unless a condition excludes them."""
        return [
            resource
            for resource in self.all
            if resource.kind in kinds and resource.is_created is not False
        ]

    def find_by_reference(self, reference: ResourceReference | None) -> AwsResource | None:
        """Return the resource that ``reference`` points to."""
        if reference is None:
            return None
        return self._by_name.get((reference.document, reference.resource))

    def find_referenced(self, node: PropertyValue, *kinds: str) -> AwsResource | None:
        """Return the resource that ``node`` references, if it has one of these types."""
        resource = self.find_by_reference(node.reference)
        return resource if resource is not None and (not kinds or resource.kind in kinds) else None

    def mark_resource_read(self, resource: AwsResource) -> None:
        """Mark the whole resource as read."""
        mark_as_read(resource.tree, resource.place, self.seen)

    def mentions(self, resource: AwsResource, name: str) -> bool:
        """Whether any key or string in the unevaluated properties contains ``name``."""
        return any(name in text for text in _walk_keys_and_strings(resource.tree.get("Properties")))


def find_launch_template(
    resources: AwsResources, specification: PropertyValue
) -> AwsResource | None:
    """Find the launch template that a specification refers to, by id or by name."""
    identity = specification.get("Id") or specification.get("LaunchTemplateId")
    name = specification.get("Name") or specification.get("LaunchTemplateName")
    for reference in (identity, name):
        if template := resources.find_referenced(reference, LAUNCH_TEMPLATE):
            return template
    for candidate in resources.find_by_type(LAUNCH_TEMPLATE):
        candidate_name = candidate.get("LaunchTemplateName").placeholder_text()
        if candidate_name and candidate_name == name.placeholder_text():
            return candidate
    return None


def get_chart_name(release: AwsResource) -> str:
    """Return the chart of a Helm release without its repository, or "" if it is unknown."""
    return (release.get("Chart").nonempty_text() or "").rpartition("/")[2]


def _walk_keys_and_strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for key, inner in value.items():
            yield str(key)
            yield from _walk_keys_and_strings(inner)
    elif isinstance(value, list):
        for inner in value:
            yield from _walk_keys_and_strings(inner)
