"""Write design changes back to a user's manifests, whatever their names and layout.

Each object is edited where the export of the design changed, in the file's API version. The result
is accepted only if it imports as the intended design.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Final

from advisor.formats.capa import WRITTEN_FOR
from advisor.formats.capa.draft import CapaDraft, NodeGroupExportKind, get_export_kind, is_eks
from advisor.formats.capa.eks_control_plane import build_eks_cluster_objects
from advisor.formats.capa.manifest_edits import (
    ManifestEditCollector,
    compute_value_edits,
    convert_bootstrap_config,
    convert_to_v1beta1,
    force_complete_sections,
    get_inner_spec,
    get_inner_spec_view,
    is_before_v1beta2,
    match_api_version,
    match_version_format,
)
from advisor.formats.capa.reading.cluster import read_manifests
from advisor.formats.capa.reading.context import CapaImportContext, get_object_spec
from advisor.formats.capa.reading.control_plane import get_machine_template_reference
from advisor.formats.capa.reading.objects import find_first_variable, get_object_name
from advisor.formats.capa.reading.workers import CapaWorkerGroup
from advisor.formats.capa.self_managed import build_self_managed_cluster_objects
from advisor.formats.capa.workers import (
    ObjectNameAllocator,
    build_fargate_profiles,
    build_node_group_objects,
)
from advisor.formats.editing.corrected_values import is_az_rebalance_turned_off
from advisor.formats.editing.group_copies import Identity, relabel
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.reader_context import (
    DocumentView,
    get_nested,
    get_nested_list,
    parse_addon_configuration,
    slugify_name,
)
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import DocumentEdit, apply_edits
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.documents.document import emit_yaml
from advisor.model.sections.infrastructure import NodePool

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.design import Design

Document = dict[str, Any]

_DISKS: Final = "nonRootVolumes"
_VPC_CNI: Final = "vpc-cni"


def patch_control_plane(sheet: ManifestEditCollector, before: CapaDraft, after: CapaDraft) -> None:
    """Update the cluster and control plane objects to match the changed design."""
    case = sheet.case
    old, new = (_export_specs_by_kind(case, draft) for draft in (before, after))
    sheet.change(case.objects.cluster.get("spec"), old["Cluster"], new["Cluster"])
    places = "AWSManagedControlPlane" if case.managed else "AWSCluster"
    base, ours = old[places], new[places]
    force_complete_sections(case.network.value, base["network"], ours["network"], "subnets")
    if case.managed:
        _align_version_format(case.places.value, base, ours)
        _merge_addon_changes(case.places.value, base, ours)
    else:
        plane = get_object_spec(case.plane)
        _align_version_format(plane.value, old["KubeadmControlPlane"], new["KubeadmControlPlane"])
        name = case.objects.cluster.get("metadata", "name").text() or before.cluster
        for spec in (old["KubeadmControlPlane"], new["KubeadmControlPlane"]):
            for each in get_nested_list(spec, "kubeadmConfigSpec", "files"):
                if secret := get_nested(each, "contentFrom", "secret"):
                    secret["name"] = name + secret["name"].removeprefix(before.cluster)
        sheet.change(plane, old["KubeadmControlPlane"], new["KubeadmControlPlane"])
        _patch_control_plane_template(sheet, old["AWSMachineTemplate"], new["AWSMachineTemplate"])
    sheet.change(case.places, base, ours)


def _export_specs_by_kind(case: CapaImportContext, draft: CapaDraft) -> dict[str, Document]:
    """Return the exported specs by kind, in the file's API version."""
    documents = [
        strip_comments(each)
        for each in (
            build_eks_cluster_objects
            if is_eks(draft.design)
            else build_self_managed_cluster_objects
        )(draft)
    ]
    stated = case.plane.value
    return {
        each["kind"]: deepcopy(
            get_inner_spec(match_api_version(stated, each) if "Kubeadm" in each["kind"] else each)
        )
        for each in documents
    }


def _align_version_format(stated: Any, *specs: Document) -> None:
    for each in specs:
        each["version"] = match_version_format(get_nested(stated, "version"), each["version"])


def _patch_control_plane_template(
    sheet: ManifestEditCollector, base: Document, ours: Document
) -> None:
    """Update the control plane's AWSMachineTemplate, whose etcd volume may differ or be absent."""
    reference = get_machine_template_reference(get_object_spec(sheet.case.plane))
    target = get_inner_spec_view(sheet.case.objects.resolve_reference(reference))
    disks = get_nested(target.value, _DISKS)
    device = get_nested(disks[0], "deviceName") if isinstance(disks, list) and disks else None
    if device:
        base[_DISKS][0]["deviceName"] = ours[_DISKS][0]["deviceName"] = device
    else:  # no etcd volume, so apply its changes to the root volume
        old, new = base.pop(_DISKS)[0], ours.pop(_DISKS)[0]
        changed = (key for key in ("type", "encrypted") if old.get(key) != new.get(key))
        ours["rootVolume"] |= {key: new[key] for key in changed}
    force_complete_sections(target.value, base, ours, "rootVolume")
    sheet.record_reference(reference, target, (base, ours))


def _merge_addon_changes(stated: Any, base: Document, ours: Document) -> None:
    """Merge add-on changes, keeping the user's values. Listing one add-on requires listing all."""
    theirs = {str(get_nested(each, "name")): each for each in get_nested_list(stated, "addons")}
    variables = {str(get_nested(each, "name")) for each in get_nested_list(stated, "vpcCni", "env")}
    for each in (base, ours):
        _move_vpc_cni_env(each, variables, every=_VPC_CNI not in theirs)
    before, after = (
        {each["name"]: each.get("configuration") for each in spec.get("addons", ())}
        for spec in (base, ours)
    )
    if not theirs:
        if before == after:
            ours.pop("addons", None)
        base.pop("addons", None)
        return
    for each in ours.get("addons", ()):
        text, was = get_nested(theirs.get(each["name"]), "configuration"), before.get(each["name"])
        if isinstance(text, str) and was != after[each["name"]]:
            each["configuration"] = _merge_addon_configuration(text, was, after[each["name"]])


def _move_vpc_cni_env(spec: Document, names: set[str], *, every: bool) -> None:
    """Move the VPC CNI variables in ``names`` from the add-on to ``vpcCni.env``.

    ``every`` moves all variables, for a file that has no vpc-cni add-on.
    """
    addon: Document = next(
        (each for each in spec.get("addons", ()) if each["name"] == _VPC_CNI), {}
    )
    told = parse_addon_configuration(addon.get("configuration"))
    env = told.get("env", {})
    moved = {name: env.pop(name) for name in [*env] if every or name in names}
    if moved:
        listed = [{"name": name, "value": value} for name, value in moved.items()]
        spec["vpcCni"] = spec.get("vpcCni", {}) | {"env": listed}
        addon["configuration"] = emit_yaml({key: each for key, each in told.items() if each})
        if not any(told.values()):
            del addon["configuration"]


def _merge_addon_configuration(text: str, base: str | None, ours: str | None) -> str:
    """Apply an export change to an add-on's configuration, keeping it JSON or YAML."""
    trees = (
        parse_addon_configuration(text),
        parse_addon_configuration(base),
        parse_addon_configuration(ours),
    )
    found = apply_edits(
        [trees[0]],
        [DocumentEdit(e.kind, (0, *e.place), e.value) for e in compute_value_edits(*trees)],
    )
    return json.dumps(found[0]) if text.lstrip().startswith("{") else emit_yaml(found[0])


_NAMES: Final = ("name", "clusterName", "eksNodegroupName")
_REFERENCES: Final = ("clusterName", "selector", "infrastructureRef")
_IMAGE: Final = ("ami", "amiType")
_SIZES: Final = ("replicas", "minSize", "maxSize", "scaling")


@dataclass(frozen=True, slots=True)
class ExportedWorkerGroup:
    """An exported MachineDeployment or MachinePool with the objects that it references."""

    object: Document
    machines: Document
    bootstrap: Document
    """Empty if EKS bootstraps the nodes."""

    @property
    def zones(self) -> frozenset[str]:
        """The group's AZs."""
        spec = self.object["spec"]
        return frozenset(spec.get("failureDomains") or [spec["template"]["spec"]["failureDomain"]])

    @property
    def spot(self) -> bool:
        """Whether all of the group's nodes are Spot Instances."""
        spec = get_inner_spec(self.machines)
        return "spotMarketOptions" in spec or spec.get("capacityType") == "spot"

    @property
    def kinds(self) -> tuple[str, str]:
        """The kinds of the group object and of its infrastructure object."""
        return self.object["kind"], self.machines["kind"]


def patch_worker_groups(
    sheet: ManifestEditCollector,
    stated: Sequence[CapaWorkerGroup],
    before: CapaDraft,
    after: CapaDraft,
) -> None:
    """Add, update and remove worker objects to match the changed design."""
    old = {pool.name: pool for pool in before.design.nodes.pools}
    for pool in after.design.nodes.pools:
        theirs = [each for each in stated if each.pool.home == pool.name]
        if theirs and pool.name in old:
            _NodeGroupPatcher(sheet, theirs, (old[pool.name], pool), (before, after)).change()
        elif not theirs:  # new, or previously on Fargate
            _add_exported_objects(
                sheet, after, build_node_group_objects(after, pool, ObjectNameAllocator())
            )
    kept = {pool.name for pool in after.design.nodes.pools}
    for each in stated:
        if each.pool.home not in kept:
            _remove_worker_group(sheet, each)
    _patch_fargate_profiles(sheet, before, after)


def _remove_worker_group(sheet: ManifestEditCollector, group: CapaWorkerGroup) -> None:
    for each in (group.object, group.machines, group.bootstrap):
        sheet.drop(each)


def _add_exported_objects(
    sheet: ManifestEditCollector, draft: CapaDraft, documents: Iterable[Any]
) -> None:
    """Add exported objects, adapted to the file's cluster name, namespace and API version."""
    cluster = sheet.documents[int(sheet.case.objects.cluster.place[0])]
    namespace = get_nested(cluster, "metadata", "namespace")
    for each in documents:
        found = (
            convert_to_v1beta1(strip_comments(each))
            if is_before_v1beta2(cluster)
            else strip_comments(each)
        )
        found = _replace_cluster_name(found, draft.cluster, get_object_name(cluster))
        if namespace:
            found["metadata"]["namespace"] = namespace
        sheet.add(found)


def _replace_cluster_name(value: Any, old: str, new: str, key: str = "") -> Any:
    """Replace the cluster name prefix ``old`` with ``new`` in all object names."""
    if isinstance(value, dict):
        return {key: _replace_cluster_name(each, old, new, key) for key, each in value.items()}
    if isinstance(value, list):
        return [_replace_cluster_name(each, old, new) for each in value]
    if key in _NAMES and isinstance(value, str) and f"{value}-".startswith(f"{old}-"):
        return new + value.removeprefix(old)
    return value


def _patch_fargate_profiles(
    sheet: ManifestEditCollector, before: CapaDraft, after: CapaDraft
) -> None:
    """Add new Fargate profiles and remove deleted ones."""
    old, new = (
        [strip_comments(each) for each in build_fargate_profiles(draft)]
        for draft in (before, after)
    )
    known, wanted = ([get_object_name(each) for each in listed] for listed in (old, new))
    _add_exported_objects(
        sheet, after, [each for each in new if get_object_name(each) not in known]
    )
    gone = {each["spec"]["profileName"] for each in old if get_object_name(each) not in wanted}
    for view in sheet.case.objects.filter_by_kind("AWSFargateProfile"):
        stated = slugify_name(view.get("spec", "profileName").text() or get_object_name(view.value))
        if {stated, stated.removeprefix(f"{before.cluster}-")} & gone:
            sheet.drop(view)


@dataclass(frozen=True, slots=True)
class _NodeGroupPatcher:
    """Updates the worker objects of a node group that is in both designs."""

    sheet: ManifestEditCollector
    stated: Sequence[CapaWorkerGroup]
    pools: tuple[NodePool, NodePool]
    drafts: tuple[CapaDraft, CapaDraft]

    def change(self) -> None:
        """Record the edits for each of the node group's objects."""
        old, new = self._export_before_and_after()
        before, after = (
            _match_groups_to_export(self.stated, old),
            _match_groups_to_export(self.stated, new),
        )
        waiting = [each for each in new if each not in after]
        if after == [None] and len(waiting) == 1:
            after = [waiting.pop()]  # the only group moved to another AZ
        for group, was, now in zip(self.stated, before, after, strict=True):
            if now is None:
                _remove_worker_group(self.sheet, group)
            elif was is not None and was.kinds != now.kinds:
                _remove_worker_group(self.sheet, group)
                waiting.append(now)
            else:
                # A group with size zero is not exported, so only its sizes count as changes.
                self._patch_existing_group(group, was or _strip_size_fields(now), now)
        for each in waiting:
            if before[0] is not None and before[0].kinds == each.kinds:
                self._clone_sibling_group(self.stated[0], before[0], each)
            else:
                parts = (each.object, each.bootstrap, each.machines)
                _add_exported_objects(self.sheet, self.drafts[1], [part for part in parts if part])

    def _export_before_and_after(
        self,
    ) -> tuple[list[ExportedWorkerGroup], list[ExportedWorkerGroup]]:
        """Export the groups before and after the change.

        If the file has no launch templates, omit them unless the change requires one.
        """
        templates = any(each.machines.has("spec", "awsLaunchTemplate") for each in self.stated)
        simple = (
            get_export_kind(self.pools[0], self.drafts[0].design) is NodeGroupExportKind.MANAGED
            and not templates
        )
        before, after = (
            _collect_exported_groups(
                build_node_group_objects(draft, pool, ObjectNameAllocator(), plain=wanted)
            )
            for draft, pool, wanted in zip(
                self.drafts,
                self.pools,
                (simple, simple and _can_skip_launch_template(*self.pools)),
                strict=True,
            )
        )
        return before, after

    def _patch_existing_group(
        self, group: CapaWorkerGroup, before: ExportedWorkerGroup, after: ExportedWorkerGroup
    ) -> None:
        """Update a group that exists before and after the change."""
        for key, base, ours in self._diff_group_object(group.object, before, after):
            self.sheet.change(group.object.get(key), base, ours)
        for reference, target, base, ours in self._diff_referenced_objects(group, before, after):
            base.pop("eksNodegroupName", None)
            ours.pop("eksNodegroupName", None)
            self.sheet.record_reference(reference, target, (base, ours))
        if after.bootstrap and not before.bootstrap:
            _add_exported_objects(self.sheet, self.drafts[1], [after.bootstrap])

    def _clone_sibling_group(
        self, group: CapaWorkerGroup, before: ExportedWorkerGroup, after: ExportedWorkerGroup
    ) -> None:
        """Create a new group as an edited copy of a sibling.

        A group that is split across AZs thereby keeps its IAM role, scripts and SSH keys.
        """
        old, found = group.object.get("metadata", "name").value, self.sheet.copy(group.object)
        found = apply_edits(
            [found],
            [
                DocumentEdit(each.kind, (0, key, *each.place), each.value)
                for key, base, ours in self._diff_group_object(group.object, before, after)
                for each in compute_value_edits(found.get(key), base, ours)
            ],
        )[0]
        cluster = get_object_name(
            self.sheet.documents[int(self.sheet.case.objects.cluster.place[0])]
        )
        name = _replace_cluster_name(after.object["metadata"], self.drafts[1].cluster, cluster)[
            "name"
        ]
        name = self.sheet.find_unused_name(str(found["kind"]), name)
        zones = (min(each.zones) if len(each.zones) == 1 else "" for each in (before, after))
        _relabel_copied_group(found, *map(Identity, (old, name), zones))
        machine = found["spec"]["template"]["spec"]
        references = (
            machine.get("infrastructureRef"),
            get_nested(machine, "bootstrap", "configRef"),
        )
        for reference, (_, target, base, ours) in zip(
            references, self._diff_referenced_objects(group, before, after), strict=False
        ):
            if "eksNodegroupName" in ours:
                ours["eksNodegroupName"] = name
            template = str(get_nested(reference, "kind")).endswith("Template")
            self.sheet.record_reference(reference, target, (base, ours), "" if template else name)
        self.sheet.add(found)

    def _diff_group_object(
        self, stated: DocumentView, before: ExportedWorkerGroup, after: ExportedWorkerGroup
    ) -> Iterator[tuple[str, Document, Document]]:
        """Yield the old and new ``metadata`` and ``spec`` of a MachineDeployment or MachinePool."""
        found = [deepcopy(match_api_version(stated.value, each.object)) for each in (before, after)]
        for each in found:
            machine = each["spec"]["template"]["spec"]
            for key in _REFERENCES:
                each["spec"].pop(key, None)
                machine.pop(key, None)
            if bool(before.bootstrap) == bool(after.bootstrap):
                machine.pop("bootstrap")
            if not stated.has("spec", "failureDomains"):
                each["spec"].pop("failureDomains", None)  # the infrastructure object sets the AZs
            version = stated.get("spec", "template", "spec", "version").value
            machine["version"] = match_version_format(version, machine["version"])
        base, ours = found
        limits = [{k: v for k, v in e["metadata"].items() if k == "annotations"} for e in found]
        yield "metadata", limits[0], limits[1]
        yield "spec", base["spec"], ours["spec"]

    def _diff_referenced_objects(
        self, group: CapaWorkerGroup, before: ExportedWorkerGroup, after: ExportedWorkerGroup
    ) -> Iterator[tuple[DocumentView, DocumentView, Document, Document]]:
        """Yield the old and new specs of the group's infrastructure and bootstrap objects."""
        spec = group.object.get("spec", "template", "spec")
        target = get_inner_spec_view(group.machines)
        base, ours = (deepcopy(get_inner_spec(each.machines)) for each in (before, after))
        one, other = (each.image_family for each in self.pools)
        if one != other:  # the file's AMI may differ from the exported one
            base = {key: each for key, each in base.items() if key not in _IMAGE}
            base.get("awsLaunchTemplate", {}).pop("ami", None)
        if is_az_rebalance_turned_off(self.pools[0].name, *(d.design for d in self.drafts)):
            base.pop("suspendProcesses", None)
        force_complete_sections(target.value, base, ours, "rootVolume")
        template = (get_nested(each, "awsLaunchTemplate") for each in (target.value, base, ours))
        stated, old, new = template
        if stated and old and new:
            force_complete_sections(stated, old, new, "rootVolume")
        yield spec.get("infrastructureRef"), target, base, ours
        joins: tuple[Document, Document] = ({}, {})
        if before.bootstrap and after.bootstrap:
            stated = group.bootstrap.value
            joins = (
                convert_bootstrap_config(stated, before.bootstrap),
                convert_bootstrap_config(stated, after.bootstrap),
            )
        yield spec.get("bootstrap", "configRef"), get_inner_spec_view(group.bootstrap), *joins


def _collect_exported_groups(documents: Iterable[Any]) -> list[ExportedWorkerGroup]:
    """Collect the exported groups, each with the objects that it references."""
    found = [strip_comments(each) for each in documents]
    by_name = {(each["kind"], get_object_name(each)): each for each in found}

    def named(reference: Any) -> Document:
        found: Document = by_name.get(
            (get_nested(reference, "kind"), get_nested(reference, "name")), {}
        )
        return found

    return [
        ExportedWorkerGroup(
            each,
            named(spec["infrastructureRef"]),
            named(get_nested(spec, "bootstrap", "configRef")),
        )
        for each in found
        if each["kind"] in ("MachineDeployment", "MachinePool")
        for spec in [each["spec"]["template"]["spec"]]
    ]


def _match_groups_to_export(
    stated: Sequence[CapaWorkerGroup], made: Sequence[ExportedWorkerGroup]
) -> list[ExportedWorkerGroup | None]:
    """Match each of the user's groups to an exported group by AZs and capacity type."""
    left = [*made]
    found: dict[int, ExportedWorkerGroup] = {}
    for strict in (True, False):
        for number, group in enumerate(stated):
            zones, spot = frozenset(group.pool.zones), group.pool.spot
            like = (e for e in left if e.zones == zones and (e.spot == spot or not strict))
            if number not in found and (one := next(like, None)) is not None:
                found[number] = one
                left.remove(one)
    return [found.get(number) for number in range(len(stated))]


def _strip_size_fields(made: ExportedWorkerGroup) -> ExportedWorkerGroup:
    spec = {key: value for key, value in made.object["spec"].items() if key not in _SIZES}
    machines = {key: value for key, value in made.machines["spec"].items() if key not in _SIZES}
    return replace(
        made, object=made.object | {"spec": spec}, machines=made.machines | {"spec": machines}
    )


def _can_skip_launch_template(before: NodePool, after: NodePool) -> bool:
    """Return whether a managed node group can express the change without a launch template."""
    sized = before.root.model_copy(update={"size_gib": after.root.size_gib})
    kept = ("imds", "max_pods", "custom_image", "efa")
    return sized == after.root and all(getattr(before, k) == getattr(after, k) for k in kept)


def _relabel_copied_group(document: Document, old: Identity, new: Identity) -> None:
    """Rename a copied object, and relabel it so that it does not select the original's nodes."""

    def rename(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: rename(each) for key, each in value.items()}
        return new.name if value == old.name else value

    metadata, spec = document["metadata"], document["spec"]
    for key in metadata.keys() & {"labels", "annotations"}:
        metadata[key] = relabel(metadata[key], old, new)
    metadata["name"] = new.name
    for section, key in ((spec, "selector"), (spec["template"], "metadata")):
        if key in section:
            section[key] = relabel(rename(section[key]), old, new)


_REGROUPING_FIELDS: Final = (".zones", ".kind", ".spot_percent", ".group_per_zone")


def changes(
    documents: Sequence[Tree],
    base: list[Tree],
    ours: list[Tree],
    designs: tuple[Design, Design],
    catalog: Catalog,
) -> Sequence[DocumentEdit]:
    """Return the edits that make the manifests match the changed design; see ``Rewriter``.

    Raises:
        NotMergedError: the change cannot be written to these manifests.
    """
    before, after = designs
    case, groups = read_manifests(documents, catalog)
    _reject_cluster_replacement(case, before, after)
    # Object names derive from the cluster name, so a rename would change every object.
    after = after.model_copy(update={"name": before.name})
    drafts = CapaDraft(before, catalog, WRITTEN_FOR), CapaDraft(after, catalog, WRITTEN_FOR)
    sheet = ManifestEditCollector(documents, case)
    patch_control_plane(sheet, *drafts)
    patch_worker_groups(sheet, groups, *drafts)
    found = sheet.edits()
    _verify_patched_manifests(
        apply_edits(documents, found), _find_changed_fields(base, ours, catalog), catalog
    )
    return found


def _reject_cluster_replacement(case: CapaImportContext, before: Design, after: Design) -> None:
    """Reject changes that would require a new cluster."""
    if is_eks(before) != is_eks(after):
        raise NotMergedError(
            "Cannot switch an existing cluster between EKS and a self-managed control plane. "
            "Export the design and create a new cluster."
        )
    stated = case.objects.cluster.get("metadata", "name").text() or ""
    if before.name != after.name and not find_first_variable(stated):
        raise NotMergedError(
            f'Cannot rename the cluster: the manifests name it "{stated}". Keep that name, or '
            f"export the design as a new cluster."
        )


def _find_changed_fields(
    base: Sequence[Tree], ours: Sequence[Tree], catalog: Catalog
) -> dict[str, Any]:
    """Return the changed fields that manifests can express, with their new values."""
    old, new = _read_field_values(base, catalog), _read_field_values(ours, catalog)
    found = {path: value for path, value in new.items() if old.get(path, value) != value}
    # Groups that are added, removed or moved may be imported as different node groups.
    moved = {path.rpartition(".")[0] for path in found if path.endswith(_REGROUPING_FIELDS)}
    left = ("name", "nodes.pools", *moved)
    return {
        path: value
        for path, value in found.items()
        if path not in left and path.rpartition(".")[0] not in left
    }


def _verify_patched_manifests(
    documents: Sequence[Tree], wanted: dict[str, Any], catalog: Catalog
) -> None:
    """Reject edited manifests that do not import with the intended values."""
    found = _read_field_values(documents, catalog)
    if lost := [path for path, value in wanted.items() if found.get(path, value) != value]:
        raise NotMergedError(
            f"Cannot update {', '.join(sorted(lost))} automatically, because k8s-advisor does not "
            f"recognize how these manifests are structured.",
            hint="Export the design to new files, then copy the change into your manifests.",
        )


def _read_field_values(documents: Sequence[Tree], catalog: Catalog) -> dict[str, Any]:
    readings = read_manifests(documents, catalog)[0].record.readings
    return {each.path: each.value for each in readings if each.path}
