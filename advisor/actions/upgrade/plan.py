"""Plan a Kubernetes upgrade, with the file changes and the commands of each step."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor import upgrade
from advisor.actions.context import Context, StrPath, path_list
from advisor.actions.editing.cluster_files import encode_text
from advisor.actions.editing.file_edits import FileEdit, format_file_edits
from advisor.actions.editing.shared_files import transfer_edits
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import read_clusters
from advisor.actions.loading.manifest_search import ManifestSearch, search_manifests
from advisor.actions.upgrade.files import (
    StepFiles,
    edit_design_file,
    edit_documents,
    edit_yaml_files,
    patch_files,
)
from advisor.actions.upgrade.objects import detect_node_pool_breaks, list_separate_components
from advisor.actions.upgrade.removed_options import detect_removed_options
from advisor.actions.upgrade.source import UpgradeSource, find_upgrade_source
from advisor.actions.upgrade.verification import name_sharing_deployments, verify_steps
from advisor.availability import Parameters
from advisor.catalog import Catalog
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.errors import AdvisorError, DesignError, DocumentError, ExportError
from advisor.evaluate import Evaluation
from advisor.formats import writing
from advisor.formats.exporting.shell import format_command
from advisor.formats.import_result import ValueOrigin
from advisor.formats.input_files import InputFile
from advisor.formats.steps.calls import (
    call_program,
)
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.terraform.root_commands import TerraformRoot
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.splice import NotMergedError
from advisor.inputs import STDIN, InputOptions, resolve_fleet
from advisor.inputs.access import DiskAccess
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import Certainty, is_assumed, knowledge
from advisor.model.shell import quote_shell_word
from advisor.model.vocabulary import ApiDns, Tool
from advisor.upgrade import RemovedApiUsage, UpgradePlan
from advisor.upgrade.commands import UpgradeCommand, list_commands, list_standalone_commands
from advisor.upgrade.evidence import BreakWithEvidence, Documents
from advisor.upgrade.exported_addons import ExportedAddon, read_exported_addons
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.upgrade.planning import resolve_target_version, validate_version
from advisor.upgrade.stages import Stage, build_procedure, explain_call, group_into_stages
from advisor.upgrade.tools import select_tool_upgrade
from advisor.upgrade.tools.base import Deployment, StepChange, ToolUpgrade
from advisor.versions import minor_version, parse_major_minor

if TYPE_CHECKING:
    from advisor.formats.live.insights import UpgradeInsights

_VERSION_FIELD: Final = "kubernetes.version"


@dataclass(frozen=True, slots=True)
class UpgradeResult:
    """An upgrade plan, with the file changes and the commands of each step."""

    plan: UpgradePlan
    source: UpgradeSource = field(repr=False)
    tool: ToolUpgrade = field(repr=False)
    changes: tuple[StepChange, ...] = field(repr=False)
    """What each step does to the tool's configuration."""
    files: tuple[StepFiles, ...] = field(default=(), repr=False)
    """The source files before and after each step; empty if they cannot be edited."""
    edit_error: str = ""
    """Why ``files`` is empty."""
    manifests: ManifestSearch = field(default_factory=ManifestSearch)
    insights: UpgradeInsights | None = None
    """The EKS upgrade insights, for a running cluster."""
    new_cluster: bool = False
    """Whether to migrate to a new cluster instead of upgrading in place."""
    arguments: tuple[str, ...] = ()
    """The command-line arguments that select this cluster, for printed commands."""
    start: str | None = None
    """The running version, if the caller gave it."""
    target: str | None = None
    """The requested target version."""
    editable: bool = False
    """Whether a step can be applied in place."""
    copies: tuple[Mapping[str, str], ...] = ()
    """For each step, the path to which each source file was written, if they were written."""
    gaps: tuple[Gap, ...] = ()
    """What could not be read or priced, and so has no steps in the plan."""

    @property
    def cluster_name(self) -> str:
        """The name by which the provisioning tool knows the cluster."""
        return self.tool.deployment.name

    @property
    def old_apis(self) -> tuple[RemovedApiUsage, ...]:
        """Objects in the searched manifests whose API version the upgrade removes."""
        return self.manifests.old_apis

    @property
    def blocked(self) -> bool:
        """Whether a manual change or a missing AWS permission must be dealt with first, or a
        step's files would not work.
        """
        is_incomplete = bool(self.plan.steps) and any(gap.kind is GapKind.AWS for gap in self.gaps)
        is_unusable = any(file.needs_manual_change for file in self.files)
        return bool(self.plan.blocked) or is_incomplete or is_unusable

    @property
    def inspection_commands(self) -> list[str]:
        """The commands in ``plan.ask``, with the names of this input and cluster filled in."""
        cluster = format_command(self.cluster_name, *self.tool.deployment.aws_options)
        return [
            each.replace("k8s-advisor upgrade FILE", self.upgrade_command()).replace(
                "-name NAME", f"-name {cluster}"
            )
            for each in self.plan.ask
        ]

    def upgrade_arguments(self, *options: str) -> tuple[str, ...]:
        """Return the arguments that plan this upgrade again, with further ``options``."""
        start = ("--from", self.start) if self.start else ()
        target = ("--to", self.target) if self.target else ()
        return ("upgrade", *(self.arguments or (self.plan.design.name,)), *start, *target, *options)

    def upgrade_command(self, *options: str) -> str:
        """Return the command line of ``upgrade_arguments``."""
        return " ".join(map(quote_shell_word, ("k8s-advisor", *self.upgrade_arguments(*options))))

    def commands(self, index: int) -> tuple[UpgradeCommand, ...]:
        """Return the commands that perform ``plan.steps[index]``."""
        stages, variables = self._list_stages(index), self.tool.variables
        return tuple(command for stage in stages for command in list_commands(stage, variables))

    def list_standalone_commands(self, index: int) -> list[UpgradeCommand]:
        """Like ``commands``, but none needs a function that an earlier one defines."""
        stages, variables = self._list_stages(index), self.tool.variables
        return [each for stage in stages for each in list_standalone_commands(stage, variables)]

    def build_procedure(self, index: int) -> Procedure:
        """Return the steps of a script that performs ``plan.steps[index]``."""
        return build_procedure(self._list_stages(index), self.tool.variables)

    def _list_stages(self, index: int) -> list[Stage]:
        change, copies = self.changes[index], self.copies[index] if self.copies else {}
        first: list[Step | Stage] = [*self.tool.require_consent_to_erase(change.step)]
        if not self.source.files:  # the tool can read the copy of a single file where it is
            files = {copies.get(name, name): text for name, text in change.files.items()}
            change = replace(change, files=files)
        elif copies:
            first.append(_install_copies(copies))
        return list(group_into_stages([*first, *self.tool.build_steps(change)]))

    def diff(self, index: int, *, hide_free_text: bool = False) -> str | None:
        """Return the file changes of ``plan.steps[index]``, or ``None`` without editable files."""
        if not self.files:
            return None
        return format_file_edits(self.list_edits(index), hide_free_text=hide_free_text)

    def list_edits(self, index: int) -> tuple[FileEdit, ...]:
        """Return the files that ``plan.steps[index]`` changes, with their new text."""
        step = self.files[index]
        return tuple(
            FileEdit(
                InputFile(name, encode_text(step.before[name]), self.source.get_role(name)),
                step.after[name],
            )
            for name in step.changed
        )


def plan_upgrade(
    cluster: Cluster,
    *,
    to: str | None = None,
    manifests: StrPath | None = None,
    new_cluster: bool | None = None,
    start: str | None = None,
    aws_profile: str | None = None,
    root: Path | None = None,
) -> UpgradeResult:
    """Plan the upgrade of a running cluster. Writes nothing.

    Args:
        cluster: The result of ``load``.
        to: The target Kubernetes minor version (default: the newest that the tool supports).
        manifests: A file or directory to search for API versions that the upgrade removes, besides
            the manifests that the cluster was loaded with.
        new_cluster: Migrate to a new cluster, or upgrade in place (default: whichever is less
            work).
        start: The version that the cluster runs. Required if the input does not state it.
        aws_profile: The profile for the AWS CLI commands of the steps.
        root: The directory outside which the add-ons of an exported folder are not read.
    """
    if cluster.design.provisioner.tool == Tool.KUBE_AWS:
        raise AdvisorError(
            "Cannot plan an upgrade: kube-aws is end of life, and no tool upgrades its clusters.",
            hint=f"See how to move to kops or EKS: k8s-advisor fix {cluster.command_arguments}",
        )
    complete, gaps, cluster = cluster, cluster.gaps, cluster.without_manifests
    context, source = cluster.context, find_upgrade_source(cluster)
    evaluation = context.without_rules().evaluate(
        _set_running_version(cluster.design, source, start)
    )
    deployment = replace(
        _describe_deployment(evaluation, context.catalog, source, to),
        aws_profile=aws_profile or "",
        address=cluster.address,
        root=_find_terraform_root(cluster),
        exported_addons=_find_exported_addons(cluster, root),
    )
    deployment = replace(
        deployment, separate=tuple(list_separate_components(complete, deployment.end))
    )
    result = _plan_steps(
        evaluation, context.parameters, source, deployment, detect_node_pool_breaks(complete)
    )
    result = _verify_files(replace(result, start=start, target=to, gaps=gaps), cluster)
    if cluster.input.unsplit_files:
        result = _restore_other_clusters(result, cluster)
    if not cluster.input.files:
        result = _add_running_cluster(result, cluster, aws_profile)
    elif cluster.reference != STDIN:
        # The steps of an imported design change the tool's file, not the design.
        is_own_file = cluster.imported is not None or not source.source
        editable = is_own_file and (bool(source.files) or cluster.input.saved is not None)
        result = replace(result, arguments=cluster.arguments, editable=editable)
    if new_cluster is not None:
        result = replace(result, new_cluster=new_cluster and bool(result.plan.steps))
    loaded = complete.manifests.names if complete.manifests else ()
    if names := (*loaded, *path_list([manifests] if manifests else [])):
        paths_to_search = [Path(name) for name in names]
        found = search_manifests(
            paths_to_search, context.catalog, result.plan.end, cluster.options.root
        )
        result = replace(result, manifests=found)
    return result


def plan_design_upgrade(
    evaluation: Evaluation, catalog: Catalog, parameters: Parameters, to: str | None = None
) -> UpgradeResult:
    """Plan the steps for a design, such as an unsaved one in the wizard, without file changes."""
    source = UpgradeSource(evaluation.design.name, "", "")
    _set_running_version(evaluation.design, source, None)
    deployment = _describe_deployment(evaluation, catalog, source, to)
    return replace(_plan_steps(evaluation, parameters, source, deployment), target=to)


def _install_copies(copies: Mapping[str, str]) -> Step:
    first, *others = (call_program("cp", copy, name) for name, copy in copies.items())
    parts = explain_call(first, "cp", "overwrites edits made since this plan", is_warning=True)
    return Step("Copy the files of this step", [*parts, *others], "cp")


def _set_running_version(design: Design, source: UpgradeSource, start: str | None) -> Design:
    """Return the design at the version that runs, or raise ``AdvisorError`` if that is unknown."""
    readings = source.imported.readings if source.imported else ()
    reading = next((each for each in readings if each.path == _VERSION_FIELD), None)
    is_stated = not is_assumed(design.origin.assumed, _VERSION_FIELD) and (
        reading is None or reading.how is ValueOrigin.READ
    )
    if start is None:
        if is_stated:
            return design
        known = knowledge(design, _VERSION_FIELD)
        causes = known.causes if known.certainty is Certainty.UNKNOWN else ()
        causes = tuple(cause for cause in causes if not cause.startswith("the Kubernetes version"))
        reason = f", which depends on {', '.join(causes)}" if causes else ""
        raise AdvisorError(
            f"Cannot plan an upgrade: {source.name} does not state the Kubernetes version{reason}.",
            hint="Pass the version that kubectl version shows for the server, such as --from 1.33.",
        )
    validate_version(start, "--from")
    stated = design.kubernetes.version
    # A stack can be deployed with another value than its parameter's default.
    is_default = reading is not None and "Parameters" in (reading.place or ())
    if is_stated and not is_default and parse_major_minor(stated) > parse_major_minor(start):
        raise AdvisorError(
            f"Cannot plan an upgrade from {start}: {source.name} already sets Kubernetes {stated}.",
            hint="Roll out or revert that change first.",
        )
    return paths.replace(design, {_VERSION_FIELD: start.removeprefix("v")})


def _describe_deployment(
    evaluation: Evaluation, catalog: Catalog, source: UpgradeSource, to: str | None
) -> Deployment:
    design = evaluation.design
    end = resolve_target_version(design, catalog, evaluation.today, to)
    documents = source.documents or _export_documents(design, source, catalog)
    return Deployment(
        design=design,
        catalog=apply_cost_assumptions(catalog, design.assumptions.cost),
        name=_find_cluster_name(design, documents),
        start=minor_version(design.kubernetes.version),
        end=end,
        documents=documents,
        has_files=bool(source.documents),
        files=source.files,
    )


def _export_documents(design: Design, source: UpgradeSource, catalog: Catalog) -> Documents:
    """Return what a design exports, if the commands of its tool name resources in that export."""
    tool = design.provisioner.tool
    names_resources = tool == Tool.CAPA or (
        design.control_plane.managed and tool in (Tool.EKSCTL, Tool.CLOUDFORMATION)
    )
    if not names_resources or source.imported or design.origin.tool or design.origin.running:
        return ()
    try:
        return parse_documents(writing.export(tool, design, catalog).text, name=tool).documents
    except ExportError:
        return ()


def _find_cluster_name(design: Design, documents: Documents) -> str:
    """Return the name by which the provisioning tool knows the cluster."""
    for document in documents:
        metadata = document.get("metadata")
        if document.get("kind") in ("Cluster", "ClusterConfig") and isinstance(metadata, dict):
            return str(metadata.get("name") or design.name)
    plane = design.control_plane
    if plane.managed or design.provisioner.tool != Tool.KOPS or plane.dns == ApiDns.NONE:
        return design.name
    domain = "k8s.local" if plane.dns == ApiDns.GOSSIP else plane.dns_zone
    return f"{design.name}.{domain}" if domain else design.name


def _find_exported_addons(cluster: Cluster, root: Path | None) -> tuple[ExportedAddon, ...]:
    """Read the add-ons if the input is an exported folder or its main file."""
    path = cluster.input.path
    if path is None or not cluster.input.foreign:
        return ()
    return read_exported_addons(path if cluster.input.is_folder else path.parent, DiskAccess(root))


def _find_terraform_root(cluster: Cluster) -> TerraformRoot:
    """Find the root module that printed commands run in."""
    resolved = cluster.input
    if resolved.format != Tool.TERRAFORM or not any(file.editable for file in resolved.files):
        return TerraformRoot()
    root = TerraformRoot.from_input(resolved.name, resolved.files, is_folder=resolved.is_folder)
    # If values depend on the workspace, the commands must not follow a later selection.
    return replace(root, workspace=root.workspace or cluster.design.origin.workspace)


def _plan_steps(
    evaluation: Evaluation,
    parameters: Parameters,
    source: UpgradeSource,
    deployment: Deployment,
    manifest_breaks: Sequence[BreakWithEvidence] = (),
) -> UpgradeResult:
    tool = select_tool_upgrade(deployment)
    plan = upgrade.plan_upgrade(
        evaluation.design,
        source.documents,
        deployment.catalog,
        evaluation.today,
        deployment.end,
        evaluation.bill.total,
        parameters,
        inventory=tool.inventory,
        preparation=tool.plan_preparation(),
        replaces_al2=tool.replaces_al2,
        removed_options=(
            *detect_removed_options(source.documents, deployment.catalog),
            *manifest_breaks,
        ),
    )
    if evaluation.bill.is_lower_bound:
        plan = replace(plan, effort=replace(plan.effort, new_usd_is_lower_bound=True))
    result = UpgradeResult(
        plan, source, tool, (), new_cluster=bool(plan.steps) and not plan.effort.walk
    )
    try:
        files, changes = _edit_source(plan, source, tool)
    except (ExportError, NotMergedError, DesignError) as error:
        return _leave_edits_to_user(result, error.message)
    erased = tuple(dict.fromkeys(c.how for c in plan.inventory if c.erases_data))
    files = tuple(
        replace(edited, risks=(*erased, *edited.risks)) if step.rung.nodes else edited
        for step, edited in zip(plan.steps, files, strict=False)
    )
    return replace(result, files=files, changes=changes)


def _edit_source(
    plan: UpgradePlan, source: UpgradeSource, tool: ToolUpgrade
) -> tuple[tuple[StepFiles, ...], tuple[StepChange, ...]]:
    """Return the files and the configuration change of each step."""
    if source.documents:
        edited = list(edit_yaml_files(plan, source, tool))
        return tuple(each[0] for each in edited), tuple(each[1] for each in edited)
    files: Iterator[StepFiles] = iter(())
    if source.source == Tool.TERRAFORM:
        texts = pairwise([source.texts, *tool.edit_files(plan.steps)])
        files = (
            StepFiles(before, after, risks=tuple(tool.list_risks(step)))
            for step, (before, after) in zip(plan.steps, texts, strict=True)
        )
    elif source.texts and source.source:
        files = patch_files(plan, source, tool.deployment.address, tool.deployment.catalog)
    elif source.texts:
        files = edit_design_file(plan, source)
    return tuple(files), tuple(edit_documents(plan, tool))


def _verify_files(result: UpgradeResult, cluster: Cluster) -> UpgradeResult:
    if not result.files:
        return result
    try:
        files = tuple(verify_steps(cluster, result.source, result.plan, result.files))
    except (NotMergedError, DocumentError, DesignError) as error:
        return _leave_edits_to_user(result, error.message)
    return replace(result, files=tuple(name_sharing_deployments(cluster, files)))


def _leave_edits_to_user(result: UpgradeResult, reason: str) -> UpgradeResult:
    """Return a result without file changes, which lists the edits as a manual step."""
    source, plan, documents = result.source, result.plan, result.tool.deployment.documents
    how = f"{reason} Before each step, set the versions of the cluster, nodes and add-ons yourself."
    edits = Component(ComponentKind.CONFIGURATION, source.name, how, manual=True)
    texts = source.texts if source.documents else {}
    return replace(
        result,
        plan=replace(plan, inventory=(edits, *plan.inventory)),
        changes=tuple(StepChange(step, documents, documents, texts) for step in plan.steps),
        files=(),
        edit_error=reason,
    )


def _add_running_cluster(
    result: UpgradeResult, cluster: Cluster, profile: str | None
) -> UpgradeResult:
    """Add the arguments that select a running cluster, and its EKS upgrade insights."""
    from advisor.formats.live import LiveCluster
    from advisor.formats.live.insights import read_upgrade_insights  # imports boto3

    region = cluster.design.placement.region
    live = LiveCluster(cluster.reference.removeprefix("eks:"), region, profile)
    credentials = ("--aws-profile", profile) if profile else ()
    return replace(
        result,
        arguments=("--live", cluster.reference, "--region", region, *credentials),
        insights=read_upgrade_insights(live, catalog=cluster.context.catalog),
    )


def _restore_other_clusters(result: UpgradeResult, cluster: Cluster) -> UpgradeResult:
    """Move the edits to the files on disk, in which other clusters are not blanked out."""
    selected = result.source.texts
    on_disk = {each.name: each.text for each in cluster.input.unsplit_files}
    if not result.source.files:
        on_disk = {result.source.name: cluster.shared_text}

    def restore(texts: Mapping[str, str]) -> dict[str, str]:
        return {name: transfer_edits(on_disk[name], selected[name], texts[name]) for name in texts}

    try:
        files = [replace(f, before=restore(f.before), after=restore(f.after)) for f in result.files]
    except NotMergedError as error:
        return _leave_edits_to_user(result, error.message)
    return replace(result, files=tuple(files))


def load_fleet(
    references: Sequence[str], context: Context, options: InputOptions
) -> tuple[list[Cluster], list[AdvisorError]]:
    """Load the clusters for a deadline calendar, where a directory may hold unrelated clusters.

    Unreadable clusters are returned as errors, unless a reference has no readable cluster at all.
    """
    clusters: list[Cluster] = []
    errors: list[AdvisorError] = []
    for reference in references:
        loaded_before = len(clusters)
        for resolved in resolve_fleet(reference, options, store=context.store):
            try:
                clusters += read_clusters(resolved, context, options)
            except AdvisorError as error:
                errors.append(error)
        if errors and len(clusters) == loaded_before:
            raise errors[-1]
    return clusters, errors
