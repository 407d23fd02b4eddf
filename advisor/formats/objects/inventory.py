"""The Kubernetes objects, Helm releases and IAM roles that are known to belong to a cluster.

An inventory is rarely complete, so the absence of an object proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from advisor.formats.objects.fields import Object, as_mapping, as_text, is_unknown
from advisor.model.values.position import Position

FieldPath = tuple[str | int, ...]

DISCOVERY_TAG: Final = "karpenter.sh/discovery"


class Unread(NamedTuple):
    """A file or resource whose objects are missing from an inventory."""

    name: str
    reason: str
    """A clause that also fits several of them, so that they can be listed together."""


@dataclass(frozen=True, slots=True, eq=False)
class KubernetesObject:
    """An object, reduced to the fields that are checked. It holds no secret data."""

    api_version: str
    kind: str
    namespace: str
    """Empty if the object does not set one."""
    name: str
    body: Object = field(repr=False)
    start: Position
    positions: Mapping[FieldPath, Position] = field(default_factory=dict, repr=False)
    is_exact: bool = True
    """False if a patch or an unknown value may add, change or remove any of its fields."""
    is_applied: bool = True
    """False if only the location of its file suggests that the cluster has it."""
    is_patched: bool = False
    """Whether a kustomization of the cluster may change it."""
    chart: str = ""
    """The chart whose values describe it, if it is not written as a manifest."""

    @property
    def group(self) -> str:
        """The API group; empty for the core group."""
        return self.api_version.rpartition("/")[0]

    @property
    def qualified_name(self) -> str:
        """``NAMESPACE/NAME``, or the name alone if the namespace is not known."""
        has_namespace = self.namespace and not is_unknown(self.namespace)
        return f"{self.namespace}/{self.name}" if has_namespace else self.name

    @property
    def label(self) -> str:
        """How messages name the object: ``Ingress "shop/web"``."""
        if is_unknown(self.name):
            return f'{self.kind} of chart "{self.chart}"' if self.chart else self.kind
        return f'{self.kind} "{self.qualified_name}"'

    @property
    def spec(self) -> Object:
        """The object's ``spec``, or an empty mapping."""
        return as_mapping(self.body.get("spec"))

    @property
    def annotations(self) -> dict[str, Any]:
        """The annotations that controllers of AWS resources read."""
        return as_mapping(self.get("metadata", "annotations"))

    def get(self, *path: str | int) -> Any:
        """Return the value at ``path``, the unknown value above it, or None if it is not set."""
        value: Any = self.body
        for step in path:
            if is_unknown(value):
                break
            if type(value) is list and type(step) is int and step < len(value):
                value = value[step]
            else:
                value = as_mapping(value).get(str(step))
        return value

    def get_text(self, *path: str | int) -> str:
        """Return the scalar at ``path`` as text, which may be unknown."""
        return as_text(self.get(*path))

    def locate(self, *path: str | int) -> Position:
        """Return the position of the field at ``path``, or of its closest parent."""
        above = (self.positions.get(path[:length]) for length in range(len(path), 0, -1))
        return next(filter(None, above), self.start)


@dataclass(frozen=True, slots=True, eq=False)
class ChartRelease:
    """A Helm release. Its chart is not rendered."""

    chart: str
    """The chart's name, without a repository or a folder."""
    position: Position
    version: str = ""
    namespace: str = ""
    repository: str = ""
    values: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The values by dotted key. Those that could be secret are ``UNKNOWN``."""
    has_all_values: bool = False
    """False if values also come from files or objects that were not read."""
    is_applied: bool = True
    """False if only the location of its file suggests that the cluster has it."""
    name: str = ""
    """The name of the release; empty if it is unknown."""
    unescaped_keys: tuple[tuple[str, Position], ...] = ()
    """The ``set`` names in which the dots of an annotation's name are not escaped."""
    is_exported: bool = False
    """Whether an export's script installs it. The cluster files then define what it needs."""

    @property
    def label(self) -> str:
        """How messages name the release."""
        return f'Helm release of "{self.chart}"'

    def get_values_below(self, prefix: str) -> dict[str, Any]:
        """Return the values in the section ``prefix``, by the rest of their keys."""
        start = f"{prefix}."
        return {k.removeprefix(start): v for k, v in self.values.items() if k.startswith(start)}


class TrustedSubject(NamedTuple):
    """A token subject that an IAM role's trust policy accepts."""

    pattern: str
    allows_wildcards: bool


@dataclass(frozen=True, slots=True, eq=False)
class IamRole:
    """An IAM role that the files create, which a ServiceAccount or aws-auth can name."""

    address: str
    name: str
    """The name in AWS; empty if it is unknown."""
    position: Position
    trusts_web_identity: bool | None = None
    """Whether a statement allows sts:AssumeRoleWithWebIdentity; None if that is unknown."""
    excludes_ec2: bool = False
    """Whether it is known that EC2 instances cannot assume it."""
    subjects: tuple[TrustedSubject, ...] | None = None
    """The only subjects that may assume it with a token; None if there may be others."""
    audiences: tuple[str, ...] | None = None
    """The only audiences that it accepts; None if there may be others."""
    providers: tuple[str, ...] = ()
    """The principals that may assume it with a token."""
    condition_keys: tuple[str, ...] = ()
    has_path: bool = False
    output: str = ""
    """The module output that has its name, such as ``module.karpenter.iam_role_name``."""
    is_used_by_cluster: bool | None = None
    """Whether an access entry, a node group or the cluster names it; None if that is unknown."""


@dataclass(frozen=True, slots=True)
class Inventory:
    """What runs in a cluster, as far as the input shows it."""

    objects: tuple[KubernetesObject, ...] = ()
    releases: tuple[ChartRelease, ...] = ()
    roles: tuple[IamRole, ...] = ()
    unchecked_kinds: frozenset[str] = frozenset()
    """The kinds that the input has, but that no check reads."""
    unread: tuple[Unread, ...] = ()
    is_partial: bool = False
    """Whether the input shows that more objects are applied from elsewhere."""
    subnet_tags: tuple[Object, ...] = ()
    """The tags of each subnet that the files create, which node classes select by."""
    discovery_values: tuple[str, ...] | None = None
    """The values of karpenter.sh/discovery that security groups can have; None if unknown."""
    external_cloud_provider: Position | None = None
    """Where the kubelets are told to wait for a cloud controller manager, if they are."""
    associated_accounts: tuple[str, ...] = ()
    """The service accounts that get a Pod Identity association outside the cluster's files."""

    def __bool__(self) -> bool:
        """Whether there is anything to check or to report."""
        has_conditions = any(role.condition_keys for role in self.roles)
        parts = (self.objects, self.releases, self.unchecked_kinds, self.unread)
        return any(parts) or has_conditions or self.external_cloud_provider is not None

    def of_kind(self, *kinds: str) -> list[KubernetesObject]:
        """Return the objects of these kinds, in the order of the input."""
        return [each for each in self.objects if each.kind in kinds]

    def find_release(self, *charts: str) -> ChartRelease | None:
        """Return the first release of one of these charts."""
        return next((each for each in self.releases if each.chart in charts), None)


def merge_inventories(parts: Iterable[Inventory]) -> Inventory:
    """Return one inventory with the contents of all ``parts``, in order."""
    listed = list(parts)
    return Inventory(
        objects=tuple(each for part in listed for each in part.objects),
        releases=tuple(each for part in listed for each in part.releases),
        roles=tuple(each for part in listed for each in part.roles),
        unchecked_kinds=frozenset(each for part in listed for each in part.unchecked_kinds),
        unread=tuple(dict.fromkeys(each for part in listed for each in part.unread)),
        is_partial=any(part.is_partial for part in listed),
        discovery_values=next(
            (e.discovery_values for e in listed if e.discovery_values is not None), None
        ),
        associated_accounts=tuple(each for part in listed for each in part.associated_accounts),
        subnet_tags=tuple(each for part in listed for each in part.subnet_tags),
        external_cloud_provider=next(
            filter(None, (e.external_cloud_provider for e in listed)), None
        ),
    )
