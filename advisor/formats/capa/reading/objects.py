"""Find the objects of one cluster, and expand variables and ClusterClasses.

``clusterctl generate cluster`` substitutes ``${NAME}`` and ``${NAME:=default}``. Here only defaults
are substituted, and other variables stay unresolved. A ClusterClass is expanded using its templates
and the patches that set a literal or a variable. Computed and conditional patches stay unresolved.
Every value keeps its source position.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.import_result import LocatedDocumentError, Place
from advisor.formats.reader_context import DocumentView, get_nested, get_nested_list
from advisor.formats.yaml.documents import Tree, resolve_plain_scalar
from advisor.model.text import printable

GROUP: Final = "cluster.x-k8s.io"
LABEL: Final = f"{GROUP}/cluster-name"
_ROSA: Final = "ROSA"
_PROVIDERS: Final = {
    "Azure": "Azure",
    "GCP": "Google Cloud",
    "VSphere": "vSphere",
    "Docker": "Docker",
    "OpenStack": "OpenStack",
    "Hetzner": "Hetzner",
    "Metal3": "Metal3",
    "Nutanix": "Nutanix",
    "Packet": "Equinix Metal",
    "DO": "DigitalOcean",
    "Linode": "Linode",
    "OCI": "Oracle Cloud",
    "IBM": "IBM Cloud",
    "Proxmox": "Proxmox",
    "KubeVirt": "KubeVirt",
    "Kubevirt": "KubeVirt",
    "Cloudstack": "CloudStack",
    "CloudStack": "CloudStack",
    _ROSA: "OpenShift on AWS (ROSA)",
}
"""The platform name for the kind prefix of each unsupported infrastructure provider."""


def is_cluster_api_object(document: Tree) -> bool:
    """Return whether a document belongs to Cluster API or one of its providers."""
    version = document.get("apiVersion")
    return isinstance(version, str) and version.partition("/")[0].endswith(GROUP)


def get_unsupported_platform(kind: str) -> str:
    """Return the unsupported platform that ``kind`` belongs to, or "" if there is none."""
    return next((name for start, name in _PROVIDERS.items() if kind.startswith(start)), "")


def find_aws_clusters(documents: Sequence[Tree]) -> Iterator[tuple[int, str]]:
    """Yield the index and name of each Cluster that is on AWS or on an unknown platform."""
    for number, document in enumerate(documents):
        if (
            is_cluster_api_object(document)
            and document.get("kind") == "Cluster"
            and not _get_unsupported_cluster_platform(document)
        ):
            yield number, get_object_name(document)


def group_documents_by_cluster(documents: Sequence[Tree]) -> dict[str, list[int]]:
    """Return the document indexes of each cluster; see ``ManifestFormat.group_documents``."""
    names = [name for _, name in find_aws_clusters(documents)]
    if len(set(names)) < len(names):
        return {}
    belongs = find_owning_clusters(documents)
    return {
        name: [i for i, names in enumerate(belongs) if name in names or not names] for name in names
    }


def _get_unsupported_cluster_platform(cluster: Tree) -> str:
    kinds = (
        get_nested(cluster, "spec", key, "kind") for key in ("infrastructureRef", "controlPlaneRef")
    )
    return next((found for kind in kinds if (found := get_unsupported_platform(str(kind)))), "")


def get_object_name(document: Tree) -> str:
    """Return a document's ``metadata.name``, or "" if it has none."""
    name = get_nested(document, "metadata", "name")
    return name if isinstance(name, str) else ""


def find_owning_clusters(documents: Sequence[Tree]) -> list[frozenset[str]]:
    """Return the names of the clusters that each document belongs to.

    An object belongs to a cluster through ``clusterName`` or the cluster-name label, or by being
    referenced from an object that does.
    """
    found: list[set[str]] = [_get_declared_cluster_names(each) for each in documents]
    by_name: dict[tuple[str, str], list[int]] = {}
    for number, document in enumerate(documents):
        by_name.setdefault((str(document.get("kind")), get_object_name(document)), []).append(
            number
        )
    named = [
        [number for each in _find_references(document) for number in by_name.get(each, ())]
        for document in documents
    ]
    waiting = [number for number, names in enumerate(found) if names]
    while waiting:
        number = waiting.pop()
        for other in named[number]:
            if not found[number] <= found[other]:
                found[other] |= found[number]
                waiting.append(other)
    return [frozenset(each) for each in found]


def _get_declared_cluster_names(document: Tree) -> set[str]:
    if not is_cluster_api_object(document):
        return set()
    if document.get("kind") == "Cluster":
        return {get_object_name(document)}
    label = get_nested(document, "metadata", "labels", LABEL)
    stated = get_nested(document, "spec", "clusterName") or label
    return {stated} if isinstance(stated, str) and stated else set()


def _find_references(value: Any) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of every object that a document references."""
    if isinstance(value, Mapping):
        kind, name = value.get("kind"), value.get("name")
        if isinstance(kind, str) and isinstance(name, str):
            yield kind, name
        topology = value.get("topology")
        stated = get_nested(topology, "class") or get_nested(topology, "classRef", "name")
        if isinstance(stated, str):
            yield "ClusterClass", stated
        for inner in value.values():
            yield from _find_references(inner)
    elif isinstance(value, list):
        for inner in value:
            yield from _find_references(inner)


@dataclass(frozen=True, slots=True)
class ClusterApiObjects:
    """The objects of one cluster."""

    cluster: DocumentView
    views: tuple[DocumentView, ...]
    """All objects of the cluster, in file order."""
    beside: tuple[DocumentView, ...]
    """Objects for the workload cluster that are not part of Cluster API."""
    seen: set[Place]

    def filter_by_kind(self, *kinds: str) -> tuple[DocumentView, ...]:
        """Return the objects of the given kinds."""
        return tuple(each for each in self.views if each.get("kind").text() in kinds)

    def resolve_reference(self, reference: DocumentView) -> DocumentView:
        """Return the referenced object, or an absent view if it is missing."""
        for key in ("apiVersion", "apiGroup", "namespace"):
            reference.get(key)
        kind, name = reference.get("kind").text(), reference.get("name").text()
        for each in self.filter_by_kind(str(kind)):
            if each.get("metadata", "name").text() == name:
                return each
        return DocumentView(None, reference.place, self.seen)


def collect_cluster_objects(documents: Sequence[Tree]) -> ClusterApiObjects:
    """Return the objects of the single AWS cluster in ``documents``.

    Raises:
        LocatedDocumentError: there is no such cluster, or more than one.
    """
    found = list(find_aws_clusters(documents))
    if len(found) > 1:
        raise LocatedDocumentError(
            (found[1][0], "kind"),
            f"found more than one Cluster: {printable(found[0][1])} and {printable(found[1][1])}",
            "Pass only the files of one Cluster. Clusters with the same name, or in one List, "
            "cannot be told apart.",
        )
    if not found:
        _raise_no_cluster_error(documents)
    number, name = found[0]
    seen: set[Place] = set()
    belongs = find_owning_clusters(documents)
    views = [
        DocumentView(document, (i,), seen)
        for i, document in enumerate(documents)
        if is_cluster_api_object(document) and (name in belongs[i] or not belongs[i])
    ]
    cluster = next(each for each in views if each.place == (number,))
    beside = (
        DocumentView(each, (i,), seen)
        for i, each in enumerate(documents)
        if not is_cluster_api_object(each)
    )
    return ClusterApiObjects(cluster, tuple(views), tuple(beside), seen)


def _raise_no_cluster_error(documents: Sequence[Tree]) -> None:
    """Raise an error that explains why there is no cluster to read."""
    for number, document in enumerate(documents):
        if is_cluster_api_object(document) and (
            where := _get_unsupported_cluster_platform(document)
            or get_unsupported_platform(str(document.get("kind")))
        ):
            raise LocatedDocumentError(
                (number, "kind"),
                f"this Cluster API cluster runs on {where}, not on AWS",
                "k8s-advisor supports only clusters on AWS.",
            )
    number = next(i for i, document in enumerate(documents) if is_cluster_api_object(document))
    raise LocatedDocumentError(
        (number, "kind"),
        "these Cluster API manifests contain no Cluster object",
        "If the Cluster is in another file, pass the folder. Or dump all objects: kubectl get "
        "cluster-api -o yaml > cluster.yaml",
    )


_VARIABLE: Final = re.compile(r"(?<!\$)\$\{([A-Za-z_][A-Za-z0-9_]*)(?::?[-=]([^{}]*))?\}")
"""A clusterctl variable. ``$$`` escapes a variable that is expanded on the node."""
_NAMES: Final = frozenset({"name", "clusterName"})
"""Keys of object names. References match on them even with unresolved variables."""
NUMERIC_KEYS: Final = frozenset(
    {"replicas", "minSize", "maxSize", "size", "diskSize", "iops", "throughput", "maxPods",
     "httpPutResponseHopLimit", "fromPort", "toPort"}
)  # fmt: skip
"""Keys whose values are read as numbers even if quoted."""
_MAX_VARIABLE_DEPTH: Final = 4
"""The maximum nesting depth of variables in defaults."""


def substitute_variable_defaults(documents: Sequence[Tree]) -> tuple[list[Tree], dict[Place, str]]:
    """Substitute variable defaults, and return the documents and the unresolved positions.

    An unresolved value becomes None, and its position maps to the reason.
    """
    defaults = {
        name: default
        for _, text in _find_strings_with_variables(documents, ())
        for name, default in _VARIABLE.findall(text)
        if default
    }
    open_places: dict[Place, str] = {}
    found = [
        _substitute_in_value(each, (i,), defaults, open_places) for i, each in enumerate(documents)
    ]
    return found, open_places


def find_first_variable(text: str) -> str | None:
    """Return the first variable in ``text``, if any."""
    found = _VARIABLE.search(text)
    return f"${{{found[1]}}}" if found else None


def _find_strings_with_variables(value: Any, place: Place) -> Iterator[tuple[Place, str]]:
    if isinstance(value, str):
        if "${" in value:
            yield place, value
    elif isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _find_strings_with_variables(inner, (*place, key))
    elif isinstance(value, list | tuple):
        for position, inner in enumerate(value):
            yield from _find_strings_with_variables(inner, (*place, position))


def _substitute_in_value(
    value: Any, place: Place, defaults: Mapping[str, str], found: dict[Place, str]
) -> Any:
    if isinstance(value, dict):
        return {
            key: _substitute_in_value(each, (*place, key), defaults, found)
            for key, each in value.items()
        }
    if isinstance(value, list):
        return [
            _substitute_in_value(each, (*place, i), defaults, found) for i, each in enumerate(value)
        ]
    if not isinstance(value, str) or "${" not in value:
        quoted = isinstance(value, str) and place[-1] in NUMERIC_KEYS and value.isdecimal()
        return resolve_plain_scalar(value) if quoted else value
    text = value
    for _ in range(_MAX_VARIABLE_DEPTH):
        text = _VARIABLE.sub(lambda match: defaults.get(match[1], f"${{{match[1]}}}"), text)
    left = find_first_variable(text)
    if left is None:
        return _parse_default_scalar(text) if _VARIABLE.fullmatch(value) else text
    if place[-1] in _NAMES:
        return text
    if "\n" in text:
        return text  # a script, whose variables are not clusterctl's
    found[place] = f"the variable {left} has no value"
    return None


def _parse_default_scalar(text: str) -> Any:
    """Parse a default that makes up the whole value as a YAML scalar."""
    if len(text) > 1 and text[0] == text[-1] and text[0] in "\"'":
        return text[1:-1]
    return resolve_plain_scalar(text) if text else text


_COMPUTED_BY_PATCH: Final = "a ClusterClass patch computes this value"
_ON_CONDITION: Final = "a conditional ClusterClass patch may change this value"
_KINDS: Final = {"machineDeployments": "MachineDeployment", "machinePools": "MachinePool"}
_SELECTED: Final = {
    "machineDeployments": "machineDeploymentClass",
    "machinePools": "machinePoolClass",
}


class SourcePositionMap:
    """Maps positions in generated documents back to the source files."""

    def __init__(self) -> None:
        self._of: dict[Place, Place] = {}

    def put(self, place: Place, origin: Place) -> None:
        """Record that the value at ``place``, and everything under it, comes from ``origin``."""
        self._of[place] = origin

    def resolve_source_position(self, place: Place) -> Place:
        """Return the source position of the value at ``place``."""
        for length in range(len(place), 0, -1):
            if (found := self._of.get(place[:length])) is not None:
                return (*found, *place[length:])
        return place


def expand_cluster_classes(
    documents: Sequence[Tree], blanks: dict[Place, str]
) -> tuple[list[Tree], SourcePositionMap]:
    """Return ``documents`` plus the objects that ClusterClasses generate, and their origins.

    Unresolved positions are added to ``blanks``.

    Raises:
        LocatedDocumentError: a referenced ClusterClass is missing.
    """
    found, origins = list(documents), SourcePositionMap()
    for number, document in enumerate(documents):
        topology = get_nested(document, "spec", "topology")
        if (
            is_cluster_api_object(document)
            and document.get("kind") == "Cluster"
            and isinstance(topology, dict)
        ):
            _ClusterClassExpander(found, origins, blanks, number).write(topology)
    return found, origins


class _ClusterClassExpander:
    """Expands the ClusterClass topology of one cluster. Each instance is used once."""

    def __init__(
        self,
        documents: list[Tree],
        origins: SourcePositionMap,
        blanks: dict[Place, str],
        cluster: int,
    ) -> None:
        self._documents = documents
        self._origins = origins
        self._blanks = blanks
        self._cluster = cluster
        self._class: Tree = {}
        self._class_at = 0

    def write(self, topology: Tree) -> None:
        self._find_class(topology)
        cluster = deepcopy(self._documents[self._cluster])
        self._documents[self._cluster] = cluster
        name, at = get_object_name(cluster), (self._cluster, "spec", "topology")
        spec = self._class["spec"]
        infrastructure = self._copy_patched_template(
            spec.get("infrastructure"), {"infrastructureCluster"}
        )
        plane = self._copy_patched_template(spec.get("controlPlane"), {"controlPlane"})
        if plane is not None:
            machines = self._copy_patched_template(
                get_nested(spec, "controlPlane", "machineInfrastructure"), {"controlPlane"}
            )
            self._apply_control_plane_topology(plane, machines, topology, at)
        for key, number in (("infrastructureRef", infrastructure), ("controlPlaneRef", plane)):
            if number is not None:
                cluster["spec"][key] = self._build_reference(number)
                self._origins.put((self._cluster, "spec", key), at)
        for group in _KINDS:
            for i, each in enumerate(get_nested_list(topology, "workers", group)):
                if isinstance(each, dict):
                    self._generate_worker_group(
                        group, each, (*at, "workers", group, i), name, topology
                    )

    def _find_class(self, topology: Tree) -> None:
        stated = topology.get("class") or get_nested(topology, "classRef", "name")
        for number, document in enumerate(self._documents):
            named = document.get("kind") == "ClusterClass" and get_object_name(document) == stated
            if named and isinstance(document.get("spec"), dict):
                self._class, self._class_at = document, number
                return
        raise LocatedDocumentError(
            (self._cluster, "spec", "topology"),
            f"the Cluster references ClusterClass {printable(str(stated))}, which is not in the "
            f"input",
            "Pass a folder that also contains the ClusterClass and its templates. Or dump the "
            "generated objects: kubectl get cluster-api -o yaml > cluster.yaml",
        )

    def _copy_patched_template(
        self, stated: Any, roles: set[str], group: str = "", name: str = ""
    ) -> int | None:
        """Append a patched copy of a ClusterClass template and return its index."""
        reference = get_nested(stated, "ref") or get_nested(stated, "templateRef")
        kind, called = get_nested(reference, "kind"), get_nested(reference, "name")
        for number, document in enumerate(self._documents):
            if document.get("kind") == kind and get_object_name(document) == called:
                made = deepcopy(document)
                at = len(self._documents)
                made["metadata"] = {"name": f"{called}-{at}"}
                self._documents.append(made)
                self._origins.put((at,), (number,))
                for place, text in [*self._blanks.items()]:
                    if place[0] == number:
                        self._blanks[(at, *place[1:])] = text
                self._apply_matching_patches(at, made, roles, group, name)
                return at
        return None

    def _build_reference(self, number: int) -> dict[str, str]:
        document = self._documents[number]
        return {"kind": document["kind"], "name": get_object_name(document)}

    def _apply_control_plane_topology(
        self, plane: int, machines: int | None, topology: Tree, at: Place
    ) -> None:
        """Apply the topology's version, replicas and node template to the control plane."""
        stated = {"version": topology.get("version")}
        stated["replicas"] = get_nested(topology, "controlPlane", "replicas")
        places = {"version": (*at, "version"), "replicas": (*at, "controlPlane", "replicas")}
        spec = _ensure_nested_mapping(self._documents[plane], "spec", "template", "spec")
        for key, value in stated.items():
            self._set_with_origin(
                spec, (plane, "spec", "template", "spec", key), value, places[key]
            )
        if machines is not None:
            spec["machineTemplate"] = {"infrastructureRef": self._build_reference(machines)}

    def _generate_worker_group(
        self, group: str, each: Tree, at: Place, cluster: str, topology: Tree
    ) -> None:
        """Generate one MachineDeployment or MachinePool from its worker class."""
        kind = str(each.get("class"))
        classes = get_nested_list(self._class, "spec", "workers", group)
        stated = next((one for one in classes if get_nested(one, "class") == kind), None)
        if stated is None:
            return
        template = get_nested(stated, "template") or stated
        role = _SELECTED[group]
        machines = self._copy_patched_template(
            get_nested(template, "infrastructure"), {role}, group, kind
        )
        joins = self._copy_patched_template(get_nested(template, "bootstrap"), {role}, group, kind)
        number = len(self._documents)
        inner = {
            "clusterName": cluster,
            "bootstrap": {"configRef": self._build_reference(joins)} if joins is not None else None,
            "infrastructureRef": self._build_reference(machines) if machines is not None else None,
        }
        document = {
            "apiVersion": self._documents[self._cluster]["apiVersion"],
            "kind": _KINDS[group],
            "metadata": {"name": f"{cluster}-{each.get('name')}"},
            "spec": {"clusterName": cluster, "template": {"spec": inner}},
        }
        self._documents.append(document)
        self._origins.put((number,), at)
        annotations = get_nested(each, "metadata", "annotations")
        if annotations is not None:
            document["metadata"]["annotations"] = annotations
        spec = document["spec"]
        for key in ("replicas", "failureDomains", "strategy", "rollout"):
            self._set_with_origin(spec, (number, "spec", key), each.get(key), (*at, key))
        place: Place = (number, "spec", "template", "spec")
        self._set_with_origin(
            inner, (*place, "failureDomain"), each.get("failureDomain"), (*at, "failureDomain")
        )
        self._set_with_origin(
            inner,
            (*place, "version"),
            topology.get("version"),
            (self._cluster, "spec", "topology", "version"),
        )

    def _set_with_origin(self, section: Any, place: Place, value: Any, origin: Place) -> None:
        if value is None and origin not in self._blanks:
            return
        section[place[-1]] = value
        self._origins.put(place, origin)
        if origin in self._blanks:
            self._blanks[place] = self._blanks[origin]

    # Patches

    def _apply_matching_patches(
        self, number: int, made: Tree, roles: set[str], group: str, name: str
    ) -> None:
        for at, definition, condition in self._list_patch_definitions():
            selector = definition.get("selector")
            if get_nested(selector, "kind") != made["kind"]:
                continue
            matched = get_nested(selector, "matchResources") or {}
            if not any(_patch_selector_matches(get_nested(matched, role), name) for role in roles):
                continue
            for i, change in enumerate(get_nested_list(definition, "jsonPatches")):
                if isinstance(change, dict):
                    self._apply_json_patch(
                        number, made, change, (*at, "jsonPatches", i), condition=condition
                    )

    def _list_patch_definitions(self) -> Iterator[tuple[Place, Tree, bool]]:
        """Yield each patch definition with its position and whether it is conditional."""
        for i, patch in enumerate(get_nested_list(self._class, "spec", "patches")):
            for j, definition in enumerate(get_nested_list(patch, "definitions")):
                if isinstance(definition, dict):
                    at = (self._class_at, "spec", "patches", i, "definitions", j)
                    yield at, definition, "enabledIf" in patch

    def _apply_json_patch(
        self, number: int, made: Tree, change: Tree, at: Place, *, condition: bool
    ) -> None:
        keys = [key for key in str(change.get("path", "")).split("/") if key]
        keys = [key.replace("~1", "/").replace("~0", "~") for key in keys]
        if not keys or any(key == "-" or key.isdecimal() for key in keys):
            return  # list elements do not map to design fields
        place: Place = (number, *keys)
        section = _ensure_nested_mapping(made, *keys[:-1])
        value, origin, reason = self._resolve_patch_value(change, at)
        if condition or reason:
            section[keys[-1]] = None
            self._blanks[place] = reason or _ON_CONDITION
        elif change.get("op") == "remove":
            section.pop(keys[-1], None)
            return
        else:
            section[keys[-1]] = deepcopy(value)
            self._blanks.pop(place, None)
        self._origins.put(place, origin)

    def _resolve_patch_value(self, change: Tree, at: Place) -> tuple[Any, Place, str]:
        """Return a patch's value, its source position, and the reason if it is unknown."""
        if "value" in change or change.get("op") == "remove":
            return change.get("value"), (*at, "value"), ""
        name = get_nested(change, "valueFrom", "variable")
        if not isinstance(name, str) or name.startswith("builtin"):
            return None, at, _COMPUTED_BY_PATCH
        first, *inner = name.split(".")
        value, place = self._resolve_variable(first)
        if place in self._blanks:
            return None, place, self._blanks[place]
        return get_nested(value, *inner), (*place, *inner), ""

    def _resolve_variable(self, name: str) -> tuple[Any, Place]:
        """Return a variable's value from the Cluster, or else its ClusterClass default."""
        places: tuple[tuple[Place, str | None], ...] = (
            ((self._cluster, "spec", "topology", "variables"), "value"),
            ((self._class_at, "spec", "variables"), None),
        )
        for place, key in places:
            listed = get_nested_list(
                self._documents[int(place[0])], *(str(each) for each in place[1:])
            )
            for i, each in enumerate(listed):
                if get_nested(each, "name") == name:
                    keys = (key,) if key else ("schema", "openAPIV3Schema", "default")
                    return get_nested(each, *keys), (*place, i, *keys)
        return None, (self._class_at, "spec", "variables")


def _patch_selector_matches(stated: Any, name: str) -> bool:
    """Return whether a patch selector matches this role and the worker class ``name``."""
    if isinstance(stated, Mapping):
        names = get_nested_list(stated, "names")
        return name in names or "*" in names
    return stated is True


def _ensure_nested_mapping(tree: Any, *keys: str) -> Any:
    """Return the mapping at ``keys``, creating it if necessary."""
    for key in keys:
        if not isinstance(tree.get(key), dict):
            tree[key] = {}
        tree = tree[key]
    return tree
