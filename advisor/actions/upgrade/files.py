"""Generate the edited files for each upgrade step, leaving unrelated lines unchanged."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final

from advisor.actions.editing.cluster_files import encode_text
from advisor.actions.editing.rewrite import OriginalFile
from advisor.actions.upgrade.docker_settings import list_lost_docker_settings
from advisor.actions.upgrade.removed_options import remove_options
from advisor.actions.upgrade.source import UpgradeSource
from advisor.catalog import Catalog
from advisor.changes import Loss
from advisor.formats.edit_risks import describe_edit_risks, find_node_group_replacements
from advisor.formats.importer import import_files
from advisor.formats.input_files import InputFile
from advisor.formats.registry import get_reader
from advisor.formats.yaml.files import YamlFiles
from advisor.formats.yaml.merge import apply_edits
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths
from advisor.model.documents.document import edit_document
from advisor.model.vocabulary import Tool
from advisor.rules import Finding
from advisor.upgrade import Step, UpgradePlan
from advisor.upgrade.fixes import build_fix_edits
from advisor.upgrade.planning import DetectedBreakingChange
from advisor.upgrade.tools.base import StepChange, ToolUpgrade

SEPARATE_SHARED_VALUES: Final = "Give this cluster separate values for what the step edits."


@dataclass(frozen=True, slots=True)
class StepFiles:
    """The text of each file before and after one step.

    ``refused`` lists the errors for which the tool would reject the result. ``evaluated`` names the
    tool release that was used for validation, and is empty if the step's release cannot be
    validated.
    """

    before: Mapping[str, str]
    after: Mapping[str, str]
    lost: tuple[str, ...] = ()
    """Docker settings that have no containerd equivalent."""
    evaluated: str = ""
    refused: tuple[str, ...] = ()
    risks: tuple[str, ...] = ()
    """Effects on the running cluster that the diff does not show."""
    added_findings: tuple[Finding, ...] = ()
    """The findings that ``check`` reports only after this step."""
    unfixed: tuple[DetectedBreakingChange, ...] = ()
    """The breaking changes that the step was to fix, but that its files still have."""
    needs_manual_change: bool = False
    """Whether the tool would reject the files, or the cluster would not start with them."""
    other_clusters: Loss | None = None
    """Names the other clusters that these files would change too. Such a step is not written."""

    @property
    def changed(self) -> list[str]:
        """The paths of the files that the step edits."""
        return [name for name, text in self.after.items() if text != self.before[name]]


def edit_yaml_files(
    plan: UpgradePlan, source: UpgradeSource, tool: ToolUpgrade
) -> Iterator[tuple[StepFiles, StepChange]]:
    """Yield the edited files and documents of each step.

    Raises:
        NotMergedError, ExportError: the layout of a file does not allow a change.
    """
    catalog, texts, documents = tool.deployment.catalog, source.texts, source.documents
    for position, step in enumerate(plan.steps):
        met = [each for each in plan.met if each.rung == position]
        files = YamlFiles(texts)
        if met and not step.rung.stop:
            minor = step.rung.end
            files = YamlFiles({n: remove_options(t, minor, catalog) for n, t in texts.items()})
        files.apply(build_fix_edits(files.documents, met, step, catalog))
        al2023 = tool.deployment.is_al2_replaced_by(step.rung)
        files.apply(tool.build_edits(files.documents, step, al2023=al2023))
        replaced = find_node_group_replacements(source.source, documents, files.documents)
        files.apply(edit for each in replaced for edit in each.edits)
        if source.source == Tool.CLOUDFORMATION and not plan.design.control_plane.managed:
            files = YamlFiles(_edit_user_data(files.texts, step, catalog))
        lost = list_lost_docker_settings(documents, files.documents)
        risks = describe_edit_risks(
            source.source, documents, files.documents, overrides_parameters=True
        )
        edited = StepFiles(texts, files.texts, lost, risks=tuple(risks))
        yield edited, StepChange(step, documents, files.documents, files.texts)
        texts, documents = files.texts, files.documents


def edit_documents(plan: UpgradePlan, tool: ToolUpgrade) -> Iterator[StepChange]:
    """Yield the change of each step, for a tool configuration that is not edited on disk."""
    documents = tool.deployment.documents
    for step in plan.steps:
        after = apply_edits(documents, list(tool.build_edits(documents, step, al2023=False)))
        yield StepChange(step, documents, after)
        documents = after


def edit_design_file(plan: UpgradePlan, source: UpgradeSource) -> Iterator[StepFiles]:
    """Yield the design file of each step."""
    text = source.text
    for step in plan.steps:
        change = {"kubernetes.version": step.rung.end}
        after = text
        if not step.rung.stop:
            after = edit_document(text, change, paths.replace(plan.design, change))
        yield StepFiles({source.name: text}, {source.name: after})
        text = after


def patch_files(
    plan: UpgradePlan, source: UpgradeSource, cluster: str, catalog: Catalog
) -> Iterator[StepFiles]:
    """Yield the files of each step, for a plug-in format that patches single fields.

    Raises:
        NotMergedError: the format cannot set the version.
    """
    texts = source.texts
    for step in plan.steps:
        files = [
            replace(each, data=encode_text(texts[each.name])) if each.name in texts else each
            for each in source.files
        ]
        wanted = {"kubernetes.version": step.rung.end}
        patched, outcomes = get_reader(source.source).patch(
            files, source.name, wanted, catalog, cluster
        )
        if not all(each.made for each in outcomes):
            raise NotMergedError(
                f"Cannot edit {source.name}: the Kubernetes version is not set as a literal value."
            )
        after = {name: patched[name] for name in texts}
        yield StepFiles(texts, after)
        texts = after


def _edit_user_data(texts: Mapping[str, str], step: Step, catalog: Catalog) -> dict[str, str]:
    """Set the version that the instances of a self-managed CloudFormation stack install."""
    if len(texts) != 1:
        raise NotMergedError("Cannot edit the templates: the cluster is defined in several files.")
    ((name, text),) = texts.items()
    design = import_files([InputFile(name, encode_text(text))], name, catalog=catalog).design
    wanted = paths.replace(design, {"kubernetes.version": step.rung.end})
    return {name: OriginalFile(text, Tool.CLOUDFORMATION, catalog, design).edit_to_match(wanted)}
