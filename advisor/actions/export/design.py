"""Export a design for a tool, and find the errors that would make the tool reject it."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, partial
from io import BytesIO
from pathlib import Path
from stat import S_IFREG
from typing import TYPE_CHECKING, Final, NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from advisor.actions.export.conversion_notes import (
    describe_unmodeled_settings,
    describe_unusable_zones,
    read_imported_text,
)
from advisor.actions.export.guessed_capacity import describe_guessed_capacity
from advisor.actions.export.joined_templates import reject_joined_templates
from advisor.actions.export.refusals import CORRECTED_BY_EXPORTS, find_startup_errors
from advisor.actions.export.targets import describe_conversion
from advisor.actions.export_history.target_design import convert_to_target
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import switch_to_folder_design
from advisor.actions.tool_versions import resolve_supported_release
from advisor.addons.resolution import describe_missing_releases
from advisor.addons.stand_ins import (
    SELECTING_FIELDS,
    clear_stand_ins,
    list_essential_fields,
    list_kept_selections,
)
from advisor.catalog import Catalog
from advisor.cost import Bill
from advisor.cost.omissions import list_gaps
from advisor.errors import (
    UPDATE_HINT,
    AdvisorError,
    DocumentError,
    ExportError,
    UnsupportedControlPlaneError,
)
from advisor.evaluate import Evaluation
from advisor.formats import writing
from advisor.formats.coverage import State
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.result import copy_dated_notes
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.registry import get_reader
from advisor.formats.writing import Export, versions
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, Origin, is_imported
from advisor.model.documents.baseline import is_unedited
from advisor.model.gaps import Gap
from advisor.model.imported.assumed_zones import (
    keep_assumed_zones,
    list_assumed_zones,
)
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.model.vocabulary import Tool
from advisor.plan.kubernetes_version import describe_expired_version
from advisor.rules import Finding, Severity
from advisor.rules.rule import PLACEHOLDER_RULES, Refusal
from advisor.store.origins import OriginalFileText
from advisor.text import format_usd, join_sentences
from advisor.versions import parse_version

if TYPE_CHECKING:
    from advisor.actions.editing.verified_edit import VerifiedEdit

_AWS: Final = "aws"


@dataclass(frozen=True, slots=True)
class ExportResult:
    """An export and the errors that would make a tool or AWS reject it, or block startup.

    ``design`` is the design that was checked and exported. Its tool version may differ from the
    input's.
    """

    design: Design
    export: Export
    refused: tuple[Finding, ...]
    warning: str = ""
    """Why an imported file was regenerated instead of edited, and which nodes are missing."""
    risks: tuple[str, ...] = ()
    """Effects on a running cluster that the edits of an imported file do not show."""
    outdated: tuple[str, ...] = ()
    """Values of an imported design that were not written to its file, because they differ from it
    only by how an earlier release of k8s-advisor read it."""
    original_errors: tuple[Finding, ...] = ()
    """What ``refused`` would be for the unedited imported file, if ``refused`` has anything."""
    other_errors: tuple[Finding, ...] = ()
    """The errors of the design that do not stop its export, apart from placeholders."""
    guessed_capacity: str = ""
    """Which minimum sizes and placeholder pods rest on guessed requests."""
    _verify_edit: Callable[[], VerifiedEdit] | None = field(default=None, compare=False, repr=False)

    @property
    def added_errors(self) -> tuple[Finding, ...]:
        """The errors that the imported file did not have. They stop a write-back."""
        if self._verify_edit:
            return self._verify_edit().rejections
        # A caller built this result, so there are no files to verify.
        return tuple(error for error in self.refused if not _is_known(error, self.original_errors))

    @property
    def version_warnings(self) -> tuple[str, ...]:
        """Warnings of an expired Kubernetes version, and of add-ons without a release for it."""
        titles = self.export.unsupported_addons if self.export.render_deployment else ()
        addons = describe_missing_releases(titles, self.design.kubernetes.version)
        return tuple(filter(None, (self.export.version_warning, addons)))

    @property
    def refusal(self) -> str:
        """Why the export is refused, as a clause."""
        tools = {refusal.tool for finding in self.refused for refusal in finding.refused_by}
        if tools & {_AWS, self.export.target}:
            return f"{self.export.target} or AWS would reject this design"
        if tools == {"aws-load-balancer-controller"}:
            return "The AWS Load Balancer Controller cannot build this design"
        return "A cluster with this design cannot start"

    @property
    def text(self) -> str:
        """The main file."""
        return self.export.text

    @property
    def files(self) -> dict[str, str]:
        """The text of every file by name, including a README with the commands to run."""
        return {file.name: file.text for file in list_files_with_readme(self.export)}

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What the design's input left unread, and so is missing from the files."""
        return list_gaps(self.design)

    @property
    def unsupported(self) -> dict[str, str]:
        """The design fields that the target cannot express, each with an explanation."""
        return {
            each.path: each.note
            for each in self.export.coverage
            if each.state is State.NOT_EXPRESSIBLE
        }


def export(cluster: Cluster, target: str, *, tool_version: str | None = None) -> ExportResult:
    """Generate the files for ``target``, such as "eksctl". Check ``refused`` before using them.

    If the cluster was imported from that tool's YAML, only the differences are applied to it.
    If it was loaded from an exported folder, the design in that folder is exported.

    Raises:
        AdvisorError: The target or its version is unknown, or it cannot create such a cluster.
    """
    result = prepare_export(cluster, target, tool_version=tool_version)
    reject_joined_templates(target, result.text)
    return result


def prepare_export(
    cluster: Cluster, target: str, *, tool_version: str | None = None
) -> ExportResult:
    """Export like ``export``, but accept several templates, which a write-back edits one by one."""
    cluster.require_known_pods()
    cluster = switch_to_folder_design(cluster)
    try:
        result = _export_cluster(cluster, target, tool_version)
    except UnsupportedControlPlaneError as error:
        hint = f"{error.hint}\n{describe_conversion(cluster, target)}"
        raise UnsupportedControlPlaneError(error.message, hint=hint) from None
    if result.export.holds_design and (unread := _describe_unread_settings(cluster)):
        result = replace(result, warning=f"{result.warning} {unread}".lstrip())
    if cluster.design.workload.shapes:
        from advisor.recommend.derivation.arrival_orders import (
            describe_missing_nodes,  # slow to import
        )

        if missing := describe_missing_nodes(cluster.design, cluster.context.catalog):
            result = replace(result, warning=f"{result.warning} {missing}".lstrip())
    return result


def _export_cluster(cluster: Cluster, target: str, tool_version: str | None) -> ExportResult:
    """Edit the imported file if it is for ``target``, and otherwise generate new files."""
    context, design = cluster.context, cluster.design
    generate = partial(
        export_and_check_design,
        target,
        catalog=context.catalog,
        evaluator=context.evaluate,
        tool_version=tool_version,
    )
    source_format = cluster.imported.source if cluster.imported else design.origin.tool
    if source_format != target:
        if cluster.imported is None:
            original = cluster.original_text()
            return convert_imported_design(design, original, context.catalog, generate)
        return _warn_of_generation(generate(design), describe_unmodeled_settings(cluster.imported))
    can_edit = cluster.keeps_source and get_reader(target).merges_exports
    if cluster.imported is not None and not can_edit:
        warning = join_sentences(
            "This export was generated from the design, not by editing your original files.",
            describe_unmodeled_settings(cluster.imported),
        )
        return _warn_of_generation(generate(design), warning)
    if cluster.imported is not None:
        design = cluster.without_manifests.design  # objects beside the file are no edits of it
    original = cluster.original_text()
    result = export_imported_design(target, design, original, context.catalog, generate)
    if original.text is None:
        return result
    verify = cache(partial(_verify_export, cluster, original.text, result.text))
    known: tuple[Finding, ...] = ()
    if result.refused:
        with suppress(AdvisorError):  # a write-back reports files that cannot be verified
            known = _list_original_errors(result.refused, verify())
    return replace(result, original_errors=known, _verify_edit=verify)


def _list_original_errors(refused: Sequence[Finding], edit: VerifiedEdit) -> tuple[Finding, ...]:
    added = {error.rule for error in edit.rejections}
    kept = (error for error in refused if error.rule not in added)
    return (*kept, *filter(edit.is_rejection, edit.resolved_findings))


def _is_known(error: Finding, known: Sequence[Finding]) -> bool:
    """Return whether a ``known`` finding of the same rule covers all that ``error`` names."""
    return any(error.rule == old.rule and set(error.elements) <= set(old.elements) for old in known)


def _verify_export(cluster: Cluster, original: str, edited: str) -> VerifiedEdit:
    from advisor.actions.editing.cluster_files import ClusterFiles  # slow to import
    from advisor.actions.editing.verified_edit import verify_texts

    name, context = cluster.design.origin.file or "cluster.yaml", cluster.context
    files = ClusterFiles.from_text(name, original, None, context.catalog, context.evaluate)
    return verify_texts(files, {name: edited})


def export_and_check_design(
    target: str,
    design: Design,
    catalog: Catalog,
    evaluator: Callable[[Design], Evaluation],
    tool_version: str | None = None,
) -> ExportResult:
    """Export and check ``design`` for ``target``, using ``tool_version`` if set.

    Raises:
        NotFoundError: The target is unknown.
        ExportError: The target cannot express the design, or the version is not supported.
    """
    version = _select_tool_version(target, design, tool_version)
    essential_fields = list_essential_fields(design, target)
    if tool_version is not None and target in set(Tool):
        changes = {"provisioner.tool": target, "provisioner.version": version}
        design = paths.replace(design, changes)
    # The design in a folder names the tool of its files. An import names that of its source.
    folder_design = design if is_imported(design) else convert_to_target(design, target)
    folder_design = update_origin(
        folder_design, location=None
    )  # the folder's design has no local path

    def generate_files(variant: Design, kept_selections: Collection[str]) -> Export:
        without_assumptions = clear_stand_ins(variant, (*essential_fields, *kept_selections))
        return replace(writing.export(target, without_assumptions, catalog), holds_design=True)

    exported = generate_files(folder_design, ())
    if target == Tool.TERRAFORM and design.origin.running:
        from advisor.formats.terraform.takeover import is_takeover  # only live imports need this

        if is_takeover(design):  # it creates nothing that AWS could reject
            return ExportResult(design, replace(exported, design=folder_design), ())
    target_design = _set_target_provisioner(target, design, version)
    evaluation = evaluator(target_design)
    version_warning = describe_expired_version(target_design, catalog, evaluation.today)
    guessed_capacity = describe_guessed_capacity(design, catalog)
    estimate = join_sentences(_describe_estimate(evaluation.bill), guessed_capacity)
    exported = replace(exported, version_warning=version_warning, estimate=estimate)
    exported = _add_export_after(exported, folder_design, generate_files)
    errors = _classify_errors(target_design, evaluation, exported, version, evaluator)
    return ExportResult(
        design,
        exported,
        errors.blocking,
        other_errors=errors.other,
        guessed_capacity=guessed_capacity,
    )


class _ExportErrors(NamedTuple):
    """The errors of a design, by whether they stop its export."""

    blocking: tuple[Finding, ...]
    other: tuple[Finding, ...]


def _classify_errors(
    design: Design,
    evaluation: Evaluation,
    exported: Export,
    tool_version: str,
    evaluator: Callable[[Design], Evaluation],
) -> _ExportErrors:
    """Separate what the tool or AWS rejects, or what stops the cluster, from the other errors."""
    rejected = [
        finding
        for finding in evaluation.findings.refused
        if is_rejected_by_tool(finding.refused_by, exported.target, tool_version)
    ]
    startup_errors = find_startup_errors(evaluation, exported)
    if startup_errors and design.origin.declared.imported:
        # An export is generated from the design, without the declarations of the imported files.
        origin = design.origin.model_copy(update={"declared": Origin().declared})
        evaluation = evaluator(design.model_copy(update={"origin": origin}))
        remaining_rules = {error.rule for error in find_startup_errors(evaluation, exported)}
        startup_errors = [error for error in startup_errors if error.rule in remaining_rules]
    rejected_rules = {error.rule for error in rejected}
    blocking = rejected + [error for error in startup_errors if error.rule not in rejected_rules]
    handled_rules = {*PLACEHOLDER_RULES, *CORRECTED_BY_EXPORTS, *(error.rule for error in blocking)}
    other = [
        finding
        for finding in evaluation.findings.fired
        if finding.severity is Severity.ERROR and finding.rule not in handled_rules
    ]
    return _ExportErrors(tuple(blocking), tuple(other))


def _add_export_after(
    exported: Export, design: Design, generate_files: Callable[[Design, Collection[str]], Export]
) -> Export:
    """Set ``export_after`` for an import, with which a folder keeps its assumed add-ons and AZs."""

    def export_after(earlier: Design | None) -> Export:
        earlier = earlier or design
        with_earlier_zones = keep_assumed_zones(design, list_assumed_zones(earlier))
        return copy_dated_notes(
            exported, generate_files(with_earlier_zones, list_kept_selections(design, earlier))
        )

    return replace(exported, export_after=export_after) if is_imported(design) else exported


def convert_imported_design(
    design: Design,
    original: OriginalFileText,
    catalog: Catalog,
    generate: Callable[[Design], ExportResult],
) -> ExportResult:
    """Generate another tool's files, with a warning of what only the ``original`` has."""
    unmodeled = describe_unmodeled_settings(read_imported_text(original, catalog))
    return _warn_of_generation(generate(design), unmodeled)


def _describe_estimate(bill: Bill) -> str:
    """Return the README's sentence on the monthly cost; empty if nothing is priced."""
    if not bill.total:
        return ""
    amount = f"at least {format_usd(bill.total)}" if bill.is_lower_bound else format_usd(bill.total)
    commitment = ", with the design's commitments" if bill.commitments else ""
    return (
        f"The estimated cost is {amount} a month{commitment}. For the details at current prices, "
        "run k8s-advisor cost on this folder."
    )


def export_imported_design(
    target: str,
    design: Design,
    original: OriginalFileText,
    catalog: Catalog,
    generate: Callable[[Design], ExportResult],
) -> ExportResult:
    """Apply the user's changes to the imported file, as a minimal edit.

    If the file is unavailable or cannot be edited, the result of ``generate`` is returned with a
    warning.
    """
    problem = original.problem
    if original.text is not None:
        from advisor.formats.yaml.splice import NotMergedError  # slow to import

        try:
            return _edit_original_file(target, design, original.text, catalog, generate)
        except NotMergedError as error:
            problem = error.message
    warning = f"{problem} The export was generated from the design instead." if problem else ""
    return _warn_of_generation(generate(design), warning)


def _describe_unread_settings(cluster: Cluster) -> str:
    """Name the tags and roles in the imported file that an earlier release did not import."""
    if cluster.imported is not None or cluster.design.origin.tool is None:
        return ""
    from advisor.actions.editing.rewrite import find_outdated_values  # slow to import

    unread = [each.path for each in find_outdated_values(cluster) if each.path in COMPANY_FIELDS]
    if not unread:
        return ""
    return (
        f"The export leaves out what an earlier release did not read from the imported file: "
        f"{', '.join(unread)}. To keep that, import the file again."
    )


def _warn_of_generation(result: ExportResult, warning: str) -> ExportResult:
    """Add ``warning``, and name the access and the AZs that generated files get wrong."""
    if "origin.other_access" in result.unsupported:  # a takeover imports every entry
        names = result.design.origin.other_access
        lost = f"The export leaves out access that a design cannot hold: {'; '.join(names)}."
        warning = f"{warning} {lost}".lstrip()
    return replace(result, warning=join_sentences(warning, describe_unusable_zones(result.design)))


def _edit_original_file(
    target: str,
    design: Design,
    text: str,
    catalog: Catalog,
    generate: Callable[[Design], ExportResult],
) -> ExportResult:
    """Export ``design`` as an edit of ``text``, the file that it was imported from."""
    from advisor.actions.editing.rewrite import open_original_file
    from advisor.formats.edit_risks import list_edit_risks

    try:
        original = open_original_file(text, target, catalog)
    except DocumentError as error:  # a later release can reject a file that the import accepted
        if not is_unedited(design):
            raise
        return _export_original_file_alone(target, design, text, error)
    from advisor.changes.guards.access import require_remaining_admin  # slow to import

    edited_design, outdated = original.rebase(design)
    require_remaining_admin(original.design, edited_design)
    try:
        result = generate(edited_design)
    except ExportError as error:
        # The tools accept files that an export would not write, such as one without public subnets.
        if not original.matches(edited_design, SELECTING_FIELDS) or original.is_exportable:
            raise
        result = _export_original_file_alone(target, edited_design, text, error)
    else:
        edited_export = copy_dated_notes(result.export, original.build_merged_export(result.design))
        edited_export = _add_export_after(
            edited_export, result.design, original.build_merged_export
        )
        result = replace(
            result, export=edited_export, risks=list_edit_risks(target, text, edited_export.text)
        )
    return replace(result, outdated=tuple(value.describe() for value in outdated))


def _export_original_file_alone(
    target: str, design: Design, text: str, error: AdvisorError
) -> ExportResult:
    """Return the unchanged imported file, with the ``error`` that prevents a full export."""
    warning = (
        f"The design is unchanged, so the export is the imported file. It was not checked, and no "
        f"other files were generated. {error.message}"
    )
    return ExportResult(design, Export(target, text, (), file=f"{design.name}.yaml"), (), warning)


def rename_main_file_in_commands(export: Export, name: str) -> Export:
    """Return ``export`` with its main file called ``name`` in the commands of its comments."""
    old, new = quote_shell_word(export.file), quote_shell_word(name)
    if not export.file or old == new:
        return export
    whole_word = re.compile(rf"(?<![\w./'-]){re.escape(old)}(?![\w./'-])")

    def rename(line: str) -> str:
        # The class of a line, such as Command or Heading, decides how it is rendered.
        return type(line)(whole_word.sub(lambda _: new, line))

    lines = export.text.splitlines(keepends=True)
    return replace(
        export,
        text="".join(rename(line) if line.startswith("#") else line for line in lines),
        header=tuple(map(rename, export.header)),
        file_steps=export.file_steps and tuple(map(rename, export.file_steps)),
    )


def is_rejected_by_tool(refusals: Sequence[Refusal], tool: str, version: str) -> bool:
    """Whether ``refusals`` apply to ``version`` of ``tool``. An empty version means the newest.

    A rejection by AWS applies to every tool.
    """
    for refusal in refusals:
        is_in_version = not version or _parse_minor_version(refusal.since) <= _parse_minor_version(
            version
        )
        if refusal.tool == _AWS or (refusal.tool == tool and is_in_version):
            return True
    return False


def is_directory_output(output: str) -> bool:
    """Whether ``output`` is a directory, ends in a slash, or is a new path without a suffix."""
    if output == "-":
        return False
    path = Path(output)
    return path.is_dir() or output.endswith("/") or not (path.suffix or path.exists())


def build_zip_archive(export: Export) -> bytes:
    """Return all files of ``export`` as a reproducible ZIP archive."""
    packed = BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as target:
        for file in list_files_with_readme(export):
            entry = ZipInfo(file.name)
            entry.external_attr = (S_IFREG | (0o755 if file.is_executable else 0o644)) << 16
            target.writestr(entry, file.text, ZIP_DEFLATED)
    return packed.getvalue()


def _select_tool_version(target: str, design: Design, requested: str | None) -> str:
    """Return the tool version: the ``requested`` one, the design's or the default."""
    if requested is not None:
        return resolve_supported_release(target, requested)
    supported = versions(target)
    design_version = design.provisioner.version if design.provisioner.tool == target else None
    if supported and _parse_minor_version(design_version) > max(
        map(_parse_minor_version, supported)
    ):
        newest = max(supported, key=_parse_minor_version)
        raise ExportError(
            f"Cannot export {design.name} for {target} {design_version}: the newest supported "
            f"version is {newest}.",
            hint=f"Update k8s-advisor, or export with --tool-version {newest}. {UPDATE_HINT}",
        )
    for version in supported:
        if _parse_minor_version(version) == _parse_minor_version(design_version):
            return version
    return supported[0] if supported else ""


def _set_target_provisioner(target: str, design: Design, version: str) -> Design:
    """Return ``design`` with ``target`` as its provisioner, so that the target's rules apply.

    No rule covers a plugin's target, so the design is then returned unchanged.
    """
    if target not in set(Tool):
        return design
    tool, design_version = design.provisioner.tool, design.provisioner.version
    if tool == target and (
        design_version is None
        or _parse_minor_version(design_version) == _parse_minor_version(version)
    ):
        return design
    return paths.replace(
        convert_to_target(design, target), {"provisioner.version": version or None}
    )


def _parse_minor_version(version: str | None) -> tuple[int, ...]:
    """Return the major and minor version numbers. A missing version sorts first."""
    return parse_version(version or "")[:2]
