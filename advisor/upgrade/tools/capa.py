"""Upgrade with Cluster API (1.13: "Upgrading management and workload clusters") and CAPA 2.13."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, Final

from advisor.formats.capa.planner.own_files import list_chosen_counts, plan_edit
from advisor.formats.capa.planner.steps import ClusterState, build_variables, wait_for_machines
from advisor.formats.capa.planner.worker_groups import WORKER_KINDS, find_eks_name
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Expansion,
    Word,
    call_program,
    format_word,
)
from advisor.formats.steps.step import Step
from advisor.formats.yaml.merge import DocumentEdit, EditOperation
from advisor.upgrade.addons import choose_addon_build, describe_pinned_addon
from advisor.upgrade.deployed_names import look_up_deployed_names
from advisor.upgrade.eks_commands import EksCommands, describe_fargate_profile
from advisor.upgrade.evidence import Documents
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    Host,
    Stage,
    Variables,
)
from advisor.upgrade.tools.base import (
    AL2023_AMI_TYPES,
    MINOR_VERSION,
    REPLACES_AL2,
    StepChange,
    ToolUpgrade,
    describe_custom_ami,
    list_mappings,
    set_value,
)
from advisor.versions import minor_version

_Object = Mapping[str, Any]

_CONTROL_PLANES: Final = ("KubeadmControlPlane", "AWSManagedControlPlane")
_MANAGED_POOL: Final = "AWSManagedMachinePool"
_LIST_MACHINE_POOLS: Final = call_program(
    *("kubectl", "get", "machinepools", "--no-headers"),
    *("--output", "custom-columns=NAME:.metadata.name"),
)
_UNKNOWN_CLUSTER: Final = Expansion('"${CLUSTER:?set it to the EKS cluster}"')
_NEW_TEMPLATE: Final = "apply it together with the version. An AWSMachineTemplate needs a new name"


class ClusterApiUpgrade(ToolUpgrade):
    """Upgrades the control plane and waits for it before the workers get the new version."""

    def list_components(self) -> Iterator[Component]:
        deployment = self.deployment
        documents = deployment.documents
        if not documents:
            how = "Run k8s-advisor upgrade on the Cluster API manifests to get the commands."
            yield Component(ComponentKind.CONFIGURATION, "manifests", how, manual=True)
        for each in documents:
            kind, name = each.get("kind"), _get_name(each)
            if kind == "KubeadmControlPlane" and _has_custom_ami(each, documents):
                how = (
                    "It uses a custom AMI. Before each step, create an AWSMachineTemplate with an "
                    "AMI for the new version, and add its name to the patch and the file."
                )
                yield Component(ComponentKind.CONTROL_PLANE, name, how, manual=True)
            elif kind in WORKER_KINDS and _has_custom_ami(each, documents):
                yield describe_custom_ami(ComponentKind.NODE_GROUP, name, _NEW_TEMPLATE)
            elif kind in WORKER_KINDS:
                stated = MINOR_VERSION.search(str(_get_machine_spec(each).get("version")))
                is_replaced = deployment.edits_al2 and _runs_al2(each, documents)
                how = REPLACES_AL2 if is_replaced else "Each step replaces its nodes."
                yield Component(ComponentKind.NODE_GROUP, name, how, stated[0] if stated else "")
            elif kind == "AWSFargateProfile":
                yield describe_fargate_profile(name)
            for _, addon in list_mappings(get_nested(each, "spec", "addons")):
                yield self._describe_addon(str(addon.get("name")), str(addon.get("version")))

    def _describe_addon(self, name: str, pinned: str) -> Component:
        deployment, setting = self.deployment, "its version in spec.addons"
        if not deployment.has_files or not deployment.has_known_builds(name):
            how = (
                f"CAPA requires an exact build. After each step, set {setting} to one that "
                "aws eks describe-addon-versions lists for the new Kubernetes version."
            )
            return Component(ComponentKind.ADDON, name, how, pinned, manual=True)
        return describe_pinned_addon(name, pinned, setting, is_raised=True)

    def build_edits(
        self, documents: Documents, step: PlanStep, *, al2023: bool
    ) -> Iterator[DocumentEdit]:
        minor = step.rung.end
        # Machines need a full version. EKS ignores the patch number.
        version = f"v{minor}.0" if step.version == minor else f"v{step.version}"
        for i, each in enumerate(documents):
            kind, spec = each.get("kind"), get_nested(each, "spec") or {}
            if kind in _CONTROL_PLANES and not step.rung.stop:
                yield set_value((i, "spec", "version"), version)
            elif kind == "Cluster" and spec.get("topology") and not step.rung.stop:
                yield set_value((i, "spec", "topology", "version"), version)
            elif kind in (*WORKER_KINDS, _MANAGED_POOL) and self.has_local_data(_get_name(each)):
                continue
            elif kind in WORKER_KINDS and not _has_custom_ami(each, documents):
                if minor_version(str(_get_machine_spec(each).get("version"))) != minor:
                    yield set_value((i, "spec", "template", "spec", "version"), version)
            elif kind == _MANAGED_POOL:
                yield from _build_ami_edits(i, spec, al2023=al2023)
            if self.deployment.has_files:
                yield from self._build_addon_edits(i, spec, minor)

    def _build_addon_edits(
        self, i: int, spec: Mapping[str, Any], minor: str
    ) -> Iterator[DocumentEdit]:
        for j, addon in list_mappings(spec.get("addons")):
            name, pinned = str(addon.get("name")), str(addon.get("version"))
            if build := choose_addon_build(name, pinned, minor, self.deployment.catalog):
                yield set_value((i, "spec", "addons", j, "version"), build)

    @property
    def variables(self) -> Variables:
        return {**build_variables(self.deployment.documents), **super().variables}

    def build_steps(self, change: StepChange) -> Iterator[Step | Stage]:
        yield Stage(list(self._build_management_steps(change)), Host.MANAGEMENT_CLUSTER)
        if any(each.get("kind") == "AWSFargateProfile" for each in change.after):
            cluster = find_eks_name(change.after) or _UNKNOWN_CLUSTER
            yield EksCommands(cluster, self.deployment.aws_options).restart_fargate_pods()

    def _build_management_steps(self, change: StepChange) -> Iterator[Step]:
        pairs = [
            (old, new) for old, new in zip(change.before, change.after, strict=True) if old != new
        ]
        # A later export to the design's folder renames only MachinePools.
        pools = [] if change.files else [new for _, new in pairs if new["kind"] == "MachinePool"]
        lookups, deployed = look_up_deployed_names(_LIST_MACHINE_POOLS, map(_get_name, pools))
        yield from lookups
        # Applying all objects at once would let a MachinePool start nodes that are too new.
        for old, new in pairs:
            if new["kind"] in _CONTROL_PLANES and not change.step.rung.stop:
                yield _patch_object(old, new)
                yield _wait_for_version(new)
        if change.files:
            chosen = list_chosen_counts(change.before, change.after)
            state = ClusterState(change.after, list(change.files), chosen)
            plan = plan_edit(change.before, state, self.deployment.catalog)
            yield from (*plan.apply, *plan.clean_up)
            return
        for old, new in pairs:
            if new["kind"] in WORKER_KINDS:
                yield _patch_object(old, new, deployed.get(_get_name(new), ""))
        yield wait_for_machines(self.deployment.name, change.after)


def _build_ami_edits(index: int, spec: _Object, *, al2023: bool) -> Iterator[DocumentEdit]:
    if "amiVersion" in spec:  # it names an AMI of the old version
        yield DocumentEdit(EditOperation.REMOVE, (index, "spec", "amiVersion"))
    if al2023 and str(spec.get("amiType")) in AL2023_AMI_TYPES:
        yield set_value((index, "spec", "amiType"), AL2023_AMI_TYPES[spec["amiType"]])


def _get_name(document: _Object) -> str:
    return str(get_nested(document, "metadata", "name"))


def _get_machine_spec(document: _Object) -> _Object:
    template = get_nested(document, "spec", "template") or get_nested(
        document, "spec", "machineTemplate"
    )
    return get_nested(template, "spec") or template or {}


def _find_infrastructure(owner: _Object, documents: Documents) -> Iterator[_Object]:
    reference = _get_machine_spec(owner).get("infrastructureRef")
    wanted = get_nested(reference, "kind"), get_nested(reference, "name")
    return (each for each in documents if (each.get("kind"), _get_name(each)) == wanted)


def _runs_al2(owner: _Object, documents: Documents) -> bool:
    pools = _find_infrastructure(owner, documents)
    return any(str(get_nested(each, "spec", "amiType")) in AL2023_AMI_TYPES for each in pools)


def _has_custom_ami(owner: _Object, documents: Documents) -> bool:
    return any(
        get_nested(_get_machine_spec(each), "ami", "id")
        or get_nested(each, "spec", "awsLaunchTemplate", "ami", "id")
        for each in _find_infrastructure(owner, documents)
    )


def _select_object(document: _Object, name: Word = "") -> tuple[Word, ...]:
    """Name an object with the API version of its manifest, which decides the shape of a patch."""
    group, _, version = str(document.get("apiVersion")).partition("/")
    resource = format_word(f"{document['kind'].lower()}s.{version}.{group}/")
    subject = Expansion(resource + format_word(name or _get_name(document)))
    namespace = get_nested(document, "metadata", "namespace")
    return (subject, "--namespace", str(namespace)) if namespace else (subject,)


def _patch_object(old: _Object, new: _Object, name: Word = "") -> Step:
    # Add-on builds for the new version can be installed only after the control plane runs it.
    specs = ({**each.get("spec", {}), "addons": None} for each in (old, new))
    patch = json.dumps({"spec": _compute_merge_patch(*specs)})
    main = call_program("kubectl", "patch", *_select_object(new, name))
    title = f"Upgrade {new['kind']} {_get_name(new)}"
    return Step(title, [main.extend("--type", "merge", "-p", patch)], main.format())


def _compute_merge_patch(old: Any, new: Any) -> Any:
    """Return the JSON merge patch (RFC 7386) that turns ``old`` into ``new``."""
    if not isinstance(old, Mapping) or not isinstance(new, Mapping):
        return new
    changed = [key for key in {**old, **new} if old.get(key) != new.get(key)]
    return {key: _compute_merge_patch(old.get(key), new.get(key)) for key in changed}


def _wait_for_version(control_plane: _Object) -> Step:
    version = control_plane["spec"]["version"]
    if control_plane["kind"] == "AWSManagedControlPlane":
        version = minor_version(version)  # as EKS reports it, for a patch number of 0
    options = (f"--for=jsonpath={{.status.version}}={version}", "--timeout=90m")
    wait = call_program("kubectl", "wait", *_select_object(control_plane), *options)
    return Step("Wait for the control plane", [wait], "kubectl wait")
