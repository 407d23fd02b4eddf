"""Write design changes back to the user's template, whatever its logical IDs and structure.

A template that k8s-advisor exported has the same logical IDs as a new export and is edited
directly. In other templates, simple values are changed at their source, such as a parameter default
or mapping entry, and other changes are copied from the export by resource. A result is accepted
only if importing it yields the intended design.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from advisor.errors import AdvisorError
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.reading.launch_settings import find_launch_settings
from advisor.formats.aws.reading.node_groups import derive_node_group_name, find_self_managed_groups
from advisor.formats.aws.resource_types import EKS_CLUSTER, NODEGROUP
from advisor.formats.aws.resources import AwsResource
from advisor.formats.aws.values import walk_strings
from advisor.formats.aws.writing.pod_networking import extends_existing_vpc
from advisor.formats.cloudformation.access_edits import align_entries, identify_access_resources
from advisor.formats.cloudformation.reading.functions import EvaluatedResource, IntrinsicEvaluator
from advisor.formats.cloudformation.reading.names import find_name_usages, find_undefined_names
from advisor.formats.cloudformation.sibling_copies import (
    copy_resource,
    find_sibling,
    is_same_template,
)
from advisor.formats.import_result import ImportedField, ImportResult, Place, ValueOrigin
from advisor.formats.importer import import_file
from advisor.formats.importing.node_groups import ROOT_DEVICES
from advisor.formats.reader_context import get_nested, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import (
    DocumentEdit,
    EditOperation,
    apply_edits,
    compute_three_way_edits,
    get_element_identity,
)
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.design import Design
from advisor.model.documents.document import emit_yaml
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from advisor.model.vocabulary import Architecture, ControlPlaneTier
from advisor.plan.network.pod_subnets import list_new_pod_subnets

if TYPE_CHECKING:
    from advisor.catalog import Catalog

Key = tuple[str, ...]


def match_logical_ids(theirs: Tree, base: Tree, ours: Tree, catalog: Catalog) -> dict[str, str]:
    """Map the exports' logical IDs to those of the matching resources in ``theirs``."""
    from advisor.formats.cloudformation.reading.reader import run_template_import

    known = dict(_identify_resources(run_template_import([theirs], catalog)))
    found: dict[str, str] = {}
    for export in (base, ours):
        for key, name in _identify_resources(run_template_import([export], catalog)):
            if key in known:
                found.setdefault(name, known[key])
    return found


def _identify_resources(context: ResourceImport) -> Iterator[tuple[Key, str]]:
    """Yield each resource's name-independent key together with its logical ID."""
    templates = context.resources
    yield ("cluster",), context.cluster.name
    for each in templates.find_by_type("AWS::EC2::VPC")[:1]:
        yield ("vpc",), each.name
    for subnet in context.layout.subnets:
        if subnet.id is None:
            name = subnet.key.partition("/")[2]
            yield ("subnet", subnet.zone, subnet.role.value), name
    if context.cluster.kind != EKS_CLUSTER:
        return
    yield from _identify_node_groups(context)
    yield from _identify_named_resources(context)
    yield from identify_access_resources(context)


def _identify_node_groups(context: ResourceImport) -> Iterator[tuple[Key, str]]:
    roles: dict[str, str] = {}
    for group in [*context.find_cluster_resources(NODEGROUP), *find_self_managed_groups(context)]:
        machines = find_launch_settings(context, group)
        name = slugify_name(derive_node_group_name(context, group, machines))
        yield (group.kind, name), group.name
        if machines.template is not None:
            yield ("template", name), machines.template.name
        role = context.resources.find_by_reference(group.get("NodeRole").reference)
        if role is not None:
            roles.setdefault("node-role", role.name)
    yield from (((what,), name) for what, name in roles.items())


def _identify_named_resources(context: ResourceImport) -> Iterator[tuple[Key, str]]:
    for each in context.find_cluster_resources("AWS::EKS::Addon"):
        yield ("addon", each.get("AddonName").placeholder_text()), each.name
    for each in context.find_cluster_resources("AWS::EKS::FargateProfile"):
        yield ("profile", each.get("FargateProfileName").placeholder_text()), each.name
    for each in context.find_cluster_resources("AWS::EKS::PodIdentityAssociation"):
        yield ("identity", each.get("ServiceAccount").placeholder_text()), each.name
    for each in context.resources.find_by_type("AWS::EC2::VPCEndpoint"):
        yield ("endpoint", each.get("ServiceName").placeholder_text().rpartition(".")[2]), each.name
    for each in context.resources.find_by_type("AWS::Logs::LogGroup"):
        if each.get("LogGroupName").placeholder_text().startswith("/aws/eks/"):
            yield ("logs",), each.name
    role = context.resources.find_by_reference(context.cluster.get("RoleArn").reference)
    if role is not None:
        yield ("cluster-role",), role.name
    yield from _identify_kms_keys(context)


def _identify_kms_keys(context: ResourceImport) -> Iterator[tuple[Key, str]]:
    for each in context.cluster.get("EncryptionConfig").items():
        key: AwsResource | None = context.resources.find_by_reference(
            each.get("Provider", "KeyArn").reference
        )
        if key is not None:
            yield ("key",), key.name


_GROUP: Final = "AWS::EKS::Nodegroup"
_IGNORED_ATTRIBUTES: Final = ("Type", "DependsOn", "Metadata", "Condition")
_IN_SUB: Final = re.compile(r"\$\{([A-Za-z0-9]+)((?:\.[A-Za-z0-9.]+)?)\}")


def apply_export_changes(theirs: Tree, base: Tree, ours: Tree, catalog: Catalog) -> Tree:
    """Apply the differences between the exports ``base`` and ``ours`` to the user's resources.

    Raises:
        ValueError: a changed or new resource needs a resource that the template lacks.
    """
    return _ExportChangeApplier(theirs, base, ours, catalog).result()


class _ExportChangeApplier:
    """Single-use helper that copies resource changes from an export to the user's template."""

    def __init__(self, theirs: Tree, base: Tree, ours: Tree, catalog: Catalog) -> None:
        self._theirs = theirs
        self._ours = ours
        self._base = _inline_parameter_defaults(base)["Resources"]
        self._wanted = _inline_parameter_defaults(ours)["Resources"]
        self._names = match_logical_ids(theirs, base, ours, catalog)
        align_entries(theirs["Resources"], self._base, self._wanted, self._names)
        self._functions = IntrinsicEvaluator([theirs])
        self._parameters: dict[str, Any] = {}

    def result(self) -> Tree:
        """Return the updated template."""
        new = [name for name in self._wanted if self._is_new(name)]
        self._assign_logical_ids(new)
        changes: list[DocumentEdit] = []
        for name, resource in self._wanted.items():
            if name in new:
                place: Place = (0, "Resources", self._names[name])
                changes.append(DocumentEdit(EditOperation.SET, place, self._build_resource(name)))
            elif name in self._base and name in self._names and not _is_iam_resource(resource):
                changes += self._diff_resource(name, resource, new)
        gone = [name for name in self._base if name not in self._wanted and name in self._names]
        changes += [
            DocumentEdit(EditOperation.REMOVE, (0, "Resources", self._names[name])) for name in gone
        ]
        for name, parameter in self._parameters.items():
            if name not in self._theirs.get("Parameters", {}):
                changes.append(DocumentEdit(EditOperation.SET, (0, "Parameters", name), parameter))
        theirs = dict(self._theirs)
        if self._parameters and "Parameters" not in theirs:
            theirs["Parameters"] = {}
        found: Tree = apply_edits([theirs], changes)[0]
        self._check_references(found, {self._names[name] for name in gone})
        return found

    def _is_new(self, name: str) -> bool:
        """Whether to add the resource: it is new, or it changed and has no counterpart."""
        resource = self._wanted[name]
        if "Condition" in resource:
            return False  # optional, depends on a parameter that the user supplies
        if (sibling := find_sibling(name, self._base)) and sibling not in self._names:
            # The owner's group does without a launch template, and so does its copy.
            return not is_same_template(resource, self._base[sibling])
        if name not in self._base:
            # The log group must exist first, so it cannot be named after a generated name.
            is_unnamed = _get_cluster_name(self._theirs) is None
            return not (is_unnamed and _is_control_plane_log_group(resource))
        if _is_iam_resource(resource) and name not in self._names:
            # The template uses a role that is defined elsewhere, and switching to a new role would
            # replace the node group or the cluster.
            if set(walk_strings(resource)) - set(walk_strings(self._base[name])):
                raise ValueError(f"{name} needs more permissions and is not in the template")
            return False
        return name not in self._names and _strip_resource_attributes(
            resource
        ) != _strip_resource_attributes(self._base[name])

    def _assign_logical_ids(self, new: list[str]) -> None:
        """Assign unused logical IDs to the new resources."""
        taken = {*self._theirs["Resources"], *self._theirs.get("Parameters", {})}
        for name in new:
            free, number = name, 1
            while free in taken:
                number += 1
                free = f"{name}N{number}"
            taken.add(free)
            self._names[name] = free

    def _build_resource(self, name: str) -> Tree:
        """Return a new resource, as a copy of the owner's sibling if there is one."""
        wanted, sibling = self._wanted[name], find_sibling(name, self._base)
        if sibling is None or sibling not in self._names:
            return self._adapt_new_resource(wanted)
        exported, wanted = map(self._adapt_new_resource, (self._base[sibling], wanted))
        if _MISSING in str(wanted["Properties"].get("LaunchTemplate")):
            del exported["Properties"]["LaunchTemplate"], wanted["Properties"]["LaunchTemplate"]
        stated = self._theirs["Resources"][self._names[sibling]]
        return copy_resource(stated, exported, wanted, name)

    def _adapt_new_resource(self, resource: Tree) -> Tree:
        found = {
            key: self._rewrite_references(value)
            for key, value in resource.items()
            if key != "DependsOn"
        }
        before = resource.get("DependsOn")
        waits = [before] if isinstance(before, str) else before or []
        known = [self._names[each] for each in waits if each in self._names]
        if known:
            found["DependsOn"] = known[0] if len(known) == 1 else known
        if "Version" in found.get("Properties", {}) and resource["Type"] == _GROUP:
            found["Properties"]["Version"] = self._get_cluster_version(
                found["Properties"]["Version"]
            )
        if _is_control_plane_log_group(resource):
            found["Properties"]["LogGroupName"] = self._build_log_group_name()
        return found

    def _build_log_group_name(self) -> Any:
        """Name the log group after the template's cluster, whose name the design only resembles."""
        name = _get_cluster_name(self._theirs)
        match name:
            case str():
                return f"/aws/eks/{name}/cluster"
            case {"Ref": str(parameter)}:
                return {"Fn::Sub": f"/aws/eks/${{{parameter}}}/cluster"}
            case {"Fn::Sub": str(text)}:
                return {"Fn::Sub": f"/aws/eks/{text}/cluster"}
        return {"Fn::Join": ["", ["/aws/eks/", name, "/cluster"]]}

    def _get_cluster_version(self, otherwise: Any) -> Any:
        """Return the template's cluster version expression, so that new node groups follow it."""
        for resource in self._theirs["Resources"].values():
            if resource.get("Type") == EKS_CLUSTER:
                return resource.get("Properties", {}).get("Version", otherwise)
        return otherwise

    def _diff_resource(
        self, name: str, resource: Tree, new: Sequence[str]
    ) -> Iterator[DocumentEdit]:
        twin = self._names[name]
        place: Place = (0, "Resources", twin)
        theirs = self._theirs["Resources"][twin]
        if resource["Type"] == EKS_CLUSTER:
            yield from self._wait_for_log_group(place, theirs, new)
        before = _drop_properties_referencing(_strip_resource_attributes(self._base[name]), new)
        if before == _strip_resource_attributes(resource):
            return
        base, ours = (
            self._rewrite_references(each)
            for each in (before, _strip_resource_attributes(resource))
        )
        view = EvaluatedResource(self._functions, theirs, place)
        for edit in compute_three_way_edits([view.tree], [base], [ours], called=_identify_element):
            yield view.to_template_edit(DocumentEdit(edit.kind, edit.place[1:], edit.value))
            if edit.place[-1] == "LaunchTemplate" and "DiskSize" in theirs["Properties"]:
                yield DocumentEdit(
                    EditOperation.REMOVE, (*place, "Properties", "DiskSize")
                )  # EKS rejects both

    def _wait_for_log_group(
        self, place: Place, cluster: Tree, new: Sequence[str]
    ) -> Iterator[DocumentEdit]:
        """Create a new log group before EKS does so itself, which would fail the stack."""
        stated = cluster.get("DependsOn") or []
        for name in new:
            if _is_control_plane_log_group(self._wanted[name]):
                dependencies = [stated] if isinstance(stated, str) else stated
                waits = [*dependencies, self._names[name]]
                value = waits if stated else waits[0]
                yield DocumentEdit(EditOperation.SET, (*place, "DependsOn"), value)

    # References

    def _rewrite_references(self, value: Any) -> Any:
        """Rewrite the references in ``value`` to use the template's logical IDs."""
        if isinstance(value, Mapping):
            if set(value) == {"Ref"}:
                return {"Ref": self._map_logical_id(value["Ref"])}
            if set(value) == {"Fn::GetAtt"}:
                name, attribute = value["Fn::GetAtt"]
                return {"Fn::GetAtt": [self._map_logical_id(name), attribute]}
            if set(value) == {"Fn::Sub"} and isinstance(value["Fn::Sub"], str):
                return {"Fn::Sub": _IN_SUB.sub(self._rewrite_sub_variable, value["Fn::Sub"])}
            return {key: self._rewrite_references(inner) for key, inner in value.items()}
        if isinstance(value, list):
            return [self._rewrite_references(inner) for inner in value]
        return value

    def _rewrite_sub_variable(self, match: re.Match[str]) -> str:
        return f"${{{self._map_logical_id(match[1])}{match[2]}}}"

    def _map_logical_id(self, name: str) -> str:
        if name.startswith("AWS::") or name in self._names:
            return self._names.get(name, name)
        stated = self._ours.get("Parameters", {}).get(name)
        if stated is not None:
            self._parameters[name] = stated
            return name
        return f"{_MISSING}{name}"

    def _check_references(self, found: Tree, gone: set[str]) -> None:
        """Raise ``ValueError`` if the result references a missing or removed resource."""
        for text in walk_strings(found.get("Resources")):
            if _MISSING in text or text in gone:
                raise ValueError(f"{text} is not in the template")


_MISSING: Final = "Missing:"


def _identify_element(value: Any) -> str | None:
    """Identify access policies and block device mappings too, so that an edit keeps the others."""
    if isinstance(policy := get_nested(value, "PolicyArn"), str):
        return policy
    device = value.get("DeviceName") if isinstance(value, Mapping) else None
    if not isinstance(device, str):
        return get_element_identity(value)
    return "root volume" if device in ROOT_DEVICES else device


def _get_cluster_name(template: Tree) -> Any:
    """Return the value or expression that names the EKS cluster, or None."""
    clusters = (r for r in template["Resources"].values() if r.get("Type") == EKS_CLUSTER)
    return get_nested(next(clusters, None), "Properties", "Name")


def _is_control_plane_log_group(resource: Tree) -> bool:
    name = str(get_nested(resource, "Properties", "LogGroupName"))
    return resource["Type"] == "AWS::Logs::LogGroup" and name.startswith("/aws/eks/")


def _adds_log_group(base: Tree, ours: Tree) -> bool:
    added = (r for name, r in ours["Resources"].items() if name not in base["Resources"])
    return any(map(_is_control_plane_log_group, added))


def _is_iam_resource(resource: Tree) -> bool:
    """Whether it is an IAM resource. These are not edited: extra permissions may be deliberate."""
    return str(resource["Type"]).startswith("AWS::IAM::")


def _strip_resource_attributes(resource: Tree) -> Tree:
    return {key: value for key, value in resource.items() if key not in _IGNORED_ATTRIBUTES}


def _drop_properties_referencing(resource: Tree, names: Sequence[str]) -> Tree:
    """Return ``resource`` without the properties that reference one of ``names``."""
    properties = {
        key: value
        for key, value in resource.get("Properties", {}).items()
        if not any(
            each.name in names for each in find_name_usages({"Resources": {"": {key: value}}})
        )
    }
    return {**resource, "Properties": properties}


def _inline_parameter_defaults(template: Tree) -> Tree:
    """Return the template with parameter references replaced by their defaults."""
    functions = IntrinsicEvaluator([template])
    parameters = template.get("Parameters", {})
    known = {
        name: functions.resolve({"Ref": name}, (0,)).value
        for name, parameter in parameters.items()
        if "Default" in parameter and not parameter["Type"].startswith("AWS::SSM")
    }

    def inline(value: Any) -> Any:
        if isinstance(value, dict):
            if set(value) == {"Ref"} and value["Ref"] in known:
                return known[value["Ref"]]
            if set(value) == {"Fn::Sub"} and isinstance(value["Fn::Sub"], str):
                return _inline_sub_variables(value["Fn::Sub"], known)
            return {key: inline(inner) for key, inner in value.items()}
        return [inline(inner) for inner in value] if isinstance(value, list) else value

    return {**template, "Resources": inline(template["Resources"])}


def _inline_sub_variables(text: str, known: Mapping[str, Any]) -> Any:
    for name, value in known.items():
        text = text.replace(f"${{{name}}}", str(value))
    return {"Fn::Sub": text} if "${" in text else text


_RETENTION: Final = "observability.log_retention_days"
_TIER: Final = "control_plane.tier"
_VALUE_CONVERTERS: Final[Mapping[str, Callable[[Any], Any]]] = {
    "control_plane.support_type": lambda value: str(value).upper(),
    _TIER: lambda value: value if value == ControlPlaneTier.STANDARD else f"tier-{value}",
}
"""Converters for the fields whose values are spelled differently in a template."""
_PORTABLE_AMI_TYPE: Final = re.compile(
    r"(?P<family>AL2|AL2023|BOTTLEROCKET)_(x86|ARM)_64(?P<variant>(_STANDARD|_NVIDIA)?(_FIPS)?)"
)
_COMPOSITE_FIELDS: Final = (
    "kind", "image_family", "spot_percent", "ssh", "taints", "efa", "cni", "logs", "subnets",
    "endpoints", "secrets_encryption", "os", "name", "warm_pool", "remote_networks", "engine",
    "irsa", "pod_identity", "mode", "max_pods", "api_load_balancer", "prefix_delegation",
    "instance_store",
)  # fmt: skip
"""Last path segments of the fields that do not map to a single template value."""


def edit_values_in_place(theirs: Tree, wanted: Mapping[str, Any], catalog: Catalog) -> Tree:
    """Apply the changes that map to a single template value, and skip the others.

    Raises:
        ValueError: two changes need different values at the same location.
    """
    from advisor.formats.cloudformation.reading.reader import read_templates

    readings = read_templates([theirs], catalog).readings
    by_path = {each.path: each for each in readings if each.how is ValueOrigin.READ}
    changes: dict[Place, Any] = {}
    for path, value in wanted.items():
        reading = by_path.get(path)
        if reading is None or reading.place is None or value is None:
            continue
        if path.rpartition(".")[2] in _COMPOSITE_FIELDS:
            continue
        now = _get_current_value(theirs, reading)
        spelt = _format_like_current_value(path, value, now)
        edits = {reading.place: spelt}
        if spelt is None:
            edits = _edit_list_with_functions(theirs, reading.place, now, value)
        if any(changes.setdefault(place, new) != new for place, new in edits.items()):
            raise ValueError("two values at one place")
    found: Tree = apply_edits(
        [theirs], [DocumentEdit(EditOperation.SET, place, v) for place, v in changes.items()]
    )[0]
    return found


def _edit_list_with_functions(theirs: Tree, place: Place, now: Any, new: Any) -> dict[Place, Any]:
    """Keep items such as ``!Ref NodeType``, and change the parameter or mapping that they read."""
    if not (isinstance(now, list) and isinstance(new, list)):
        return {}
    functions = IntrinsicEvaluator([theirs])
    sources = [functions.resolve(item, (*place, index)) for index, item in enumerate(now)]
    if not all(isinstance(value, str) for value in (*new, *(s.value for s in sources))):
        return {}
    items = {source.value: item for source, item in zip(sources, now, strict=True)}
    added = [value for value in new if value not in items]
    freed = [
        s
        for s in sources
        if s.value not in new and s.literal and _is_own_input(theirs, s.place, place)
    ]
    edits: dict[Place, Any] = {}
    for source, value in zip(freed, added, strict=False):
        edits[source.place], items[value] = value, items[source.value]
    return edits | {place: [items.get(value, value) for value in new]}


def _is_own_input(theirs: Tree, source: Place, reader: Place) -> bool:
    """Whether only resources like ``reader`` use the parameter or mapping at ``source``.

    The verifier notices if another node group changes too, but not a bastion host.
    """
    if source[1] == "Resources" or reader[1] != "Resources":
        return False
    kind = theirs["Resources"][reader[2]].get("Type")
    others = {n: r for n, r in theirs["Resources"].items() if get_nested(r, "Type") != kind}
    return all(usage.name != source[2] for usage in find_name_usages({"Resources": others}))


def _allow_new_defaults(theirs: Tree, edited: Tree) -> Tree:
    """CloudFormation rejects a template whose default is not among the allowed values."""
    edits = []
    for name in get_nested(edited, "Parameters") or ():
        old, new = (get_nested(tree, "Parameters", name, "Default") for tree in (theirs, edited))
        allowed = get_nested(edited, "Parameters", name, "AllowedValues")
        if old != new and isinstance(allowed, list):
            values = new.split(",") if isinstance(new, str) else [new]
            known = {str(value).lower() for value in allowed}
            missing = [value for value in values if str(value).lower() not in known]
            place: Place = (0, "Parameters", name, "AllowedValues")
            edits.append(DocumentEdit(EditOperation.SET, place, [*allowed, *missing]))
    found: Tree = apply_edits([edited], edits)[0] if edits else edited
    return found


def _get_current_value(theirs: Tree, reading: ImportedField) -> Any:
    found: Any = [theirs]
    for part in reading.place or ():
        found = found[part]
    return found


def _format_like_current_value(path: str, value: Any, now: Any) -> Any:
    """Convert ``value`` to the representation of the current value ``now``, or return None."""
    if path.endswith(".architecture"):
        return _change_ami_architecture(now, value)
    value = _VALUE_CONVERTERS.get(path, lambda same: same)(value)
    if isinstance(value, list):
        if not all(isinstance(each, str) for each in value):
            return None
        if isinstance(now, list) and all(isinstance(each, str) for each in now):
            return value
        return ",".join(value) if isinstance(now, str) else None
    if isinstance(value, dict):
        plain = isinstance(now, dict) and all(isinstance(each, str) for each in now.values())
        return value if plain else None
    if isinstance(now, dict | list):
        return None
    if isinstance(now, str) and not isinstance(value, str):
        return str(value).lower() if isinstance(value, bool) else str(value)
    return value


def _change_ami_architecture(ami_type: Any, architecture: str) -> str | None:
    """Return the EKS AMI type for another CPU architecture, or None if there is none."""
    match = _PORTABLE_AMI_TYPE.fullmatch(str(ami_type))
    if match is None:
        return None
    spelling = "ARM_64" if architecture == Architecture.ARM64 else "x86_64"
    return f"{match['family']}_{spelling}{match['variant']}"


_SECTIONS_NOT_IN_TEMPLATES: Final = ("workload", "origin", "goals")
"""Design sections that templates never contain."""


def flatten_design_fields(design: Design) -> dict[str, Any]:
    """Flatten a design into values by path. Node groups are keyed by name; lists stay whole."""
    tree = design.model_dump(mode="json")
    for name in _SECTIONS_NOT_IN_TEMPLATES:
        tree.pop(name, None)
    pools = tree["nodes"].pop("pools")
    found = dict(_flatten_tree(tree, ""))
    for pool in pools:
        name = pool.pop("name")
        found |= dict(_flatten_tree(pool, f"nodes.pools[{name}]."))
    return found


def diff_design_fields(before: Design, after: Design) -> dict[str, Any]:
    """Return the changed fields with their new values; removed fields map to None."""
    old, new = flatten_design_fields(before), flatten_design_fields(after)
    paths = [*new, *(path for path in old if path not in new)]
    return {path: new.get(path) for path in paths if old.get(path) != new.get(path)}


def _flatten_tree(tree: dict[str, Any], prefix: str) -> Iterator[tuple[str, Any]]:
    for key, value in tree.items():
        if isinstance(value, dict) and key not in ("labels", "tags", "zone_ids"):
            yield from _flatten_tree(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", value


def compute_template_edits(
    documents: Sequence[Tree],
    base: list[Tree],
    ours: list[Tree],
    designs: tuple[Design, Design],
    catalog: Catalog,
) -> tuple[DocumentEdit, ...]:
    """Compute the edits that update the template to the changed design; see ``Rewriter``.

    Raises:
        NotMergedError: the changes cannot be applied to this template.
    """
    theirs = documents[0]
    assessor = _PatchVerifier(theirs, base[0], ours[0], designs, catalog)
    if base == ours and not assessor.wanted:
        return ()
    if len(documents) > 1:
        raise NotMergedError(
            "Cannot update the CloudFormation templates: the design was imported from more than "
            "one template.",
            hint="Export the design as a single template and copy the changes manually.",
        )
    if extends_existing_vpc(designs[1]) and len(set(map(list_new_pod_subnets, designs))) > 1:
        raise NotMergedError(
            "Cannot update the CloudFormation template: its VPC is defined elsewhere.",
            hint="Create the pod subnets there, and list their IDs in network.pod_subnets.",
        )
    ways: tuple[Callable[[], Tree], ...] = (
        lambda: _apply_direct_edits(theirs, base, ours),
        lambda: edit_values_in_place(theirs, assessor.wanted, catalog),
        lambda: apply_export_changes(
            edit_values_in_place(theirs, assessor.wanted, catalog), base[0], ours[0], catalog
        ),
        lambda: apply_export_changes(theirs, base[0], ours[0], catalog),
    )
    for way in ways:
        try:
            found = _allow_new_defaults(theirs, way())
        except (AdvisorError, LookupError, TypeError, ValueError):
            continue
        if assessor.accepts(found):
            return compute_three_way_edits(documents, [theirs], [found])
    raise NotMergedError(
        "Cannot update the CloudFormation template: k8s-advisor cannot find where the design "
        "changes belong in it.",
        hint="Export the design as a new template and copy the changes manually.",
    )


def _apply_direct_edits(theirs: Tree, base: list[Tree], ours: list[Tree]) -> Tree:
    is_renamed = _get_cluster_name(theirs) != _get_cluster_name(base[0])
    if is_renamed and _adds_log_group(base[0], ours[0]):
        raise ValueError("the exported log group is named after another cluster")
    stated, old, new = (tree["Resources"] for tree in (theirs, base[0], ours[0]))
    copies = {
        name: copy_resource(stated[sibling], old[sibling], resource, name)
        for name, resource in new.items()
        if (sibling := find_sibling(name, old)) and sibling in stated
    }
    ours = [ours[0] | {"Resources": new | copies}]
    edits = compute_three_way_edits([theirs], base, ours, called=_identify_element)
    found: Tree = apply_edits([theirs], edits)[0]
    return found


class _PatchVerifier:
    """Verifies that an edited template imports as the intended design."""

    def __init__(
        self,
        theirs: Tree,
        base: Tree,
        ours: Tree,
        designs: tuple[Design, Design],
        catalog: Catalog,
    ) -> None:
        self._catalog = catalog
        self._dangling = {each.name for each in find_undefined_names(theirs)}
        after = _import_template(ours, catalog).design
        said = flatten_design_fields(after)
        # The old export may have approximated a value, so the two exports can agree on a field that
        # changed in the design.
        moved = diff_design_fields(*designs).items()
        self.wanted = {
            **diff_design_fields(_import_template(base, catalog).design, after),
            **{path: value for path, value in moved if path in said and said[path] == value},
        }
        """The changed fields with their new values; removed fields map to None."""
        if _get_cluster_name(theirs) is None and _adds_log_group(base, ours):
            self.wanted[_RETENTION] = None  # such a template gets no log group
        # No template states these, so each reading has today's, whatever a stored design keeps.
        before = copy_ingress_defaults(after, designs[0])
        self._fields = {**flatten_design_fields(before), **self.wanted}
        self._silent = (
            _list_defaulted_fields(_import_template(theirs, catalog)) - self.wanted.keys()
        )

    def accepts(self, template: Tree) -> bool:
        """Whether ``template`` has all the intended changes and no others.

        Fields left at their EKS defaults are ignored, because a default can depend on other fields.
        For example, a different AMI may require IMDSv2.
        """
        if not self._is_well_formed(template):
            return False
        try:
            found = _import_template(template, self._catalog)
        except AdvisorError:
            return False
        silent = self._silent & _list_defaulted_fields(found)
        return _drop_defaulted_fields(
            flatten_design_fields(found.design), silent
        ) == _drop_defaulted_fields(self._fields, silent)

    def _is_well_formed(self, template: Tree) -> bool:
        """Whether every resource has a type and no new undefined references appear."""
        if {each.name for each in find_undefined_names(template)} - self._dangling:
            return False
        return all("Type" in each for each in template["Resources"].values())


def _list_defaulted_fields(found: ImportResult) -> set[str]:
    """Return the fields that the template leaves at their EKS defaults."""
    return {each.path for each in found.readings if each.how is ValueOrigin.DEFAULTED}


def _drop_defaulted_fields(found: dict[str, Any], silent: set[str]) -> dict[str, Any]:
    return {path: v for path, v in found.items() if v is not None and path not in silent}


def _import_template(template: Tree, catalog: Catalog) -> ImportResult:
    text: Any = emit_yaml(template)
    return import_file(text.encode(), "the template", catalog=catalog, source="cloudformation")
