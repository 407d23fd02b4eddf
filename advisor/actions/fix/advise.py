"""Find the smallest edits that clear the findings in another tool's files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from advisor.actions.editing.cluster_files import ClusterFiles, encode_text
from advisor.actions.editing.edit_effects import find_edit_effects
from advisor.actions.editing.file_edits import list_file_edits, save_file_edits
from advisor.actions.editing.rewrite import open_original_file
from advisor.actions.editing.shared_edits import SharedEdit, verify_shared_edits
from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.actions.fix.advice_result import AdviceResult
from advisor.actions.fix.finding_fix import find_fix
from advisor.actions.fix.misspelled_keys import correct_misspelled_keys
from advisor.actions.fix.repair import (
    RepairOutcome,
    UnfixedFinding,
    answer_named_rules,
    apply_fix_changes,
    cache_evaluations,
    select_rules_to_fix,
)
from advisor.actions.fix.verified_fixes import VerifiedFixes, write_minimal_fixes
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import add_manifests, read_cluster
from advisor.changes import EditFacts, Loss, LossKind, list_losses
from advisor.errors import (
    AdvisorError,
)
from advisor.evaluate import Evaluation, add_architecture_advice, check_design_transition
from advisor.formats.import_result import FileFinding, ImportResult
from advisor.formats.importer import import_file
from advisor.formats.registry import get_reader
from advisor.formats.yaml.documents import parse_documents
from advisor.inputs import STDIN, resolve
from advisor.model.design import Design
from advisor.model.documents.design_merge import merge_designs
from advisor.model.shell import quote_shell_word
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.rules import Finding, Severity
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import format_path


def advise(
    cluster: Cluster, *, rule_ids: Sequence[str] = (), warnings: bool = False
) -> AdviceResult:
    """Propose the smallest edits that clear the errors in the cluster's files. Writes nothing.

    Args:
        cluster: A cluster loaded from another tool's files, or from an imported design.
        rule_ids: Clear the findings of these rules instead of all errors.
        warnings: Also clear warnings.
    """
    return propose_edits(cluster, rule_ids, warnings=warnings, limits_cost=False)


def propose_edits(
    cluster: Cluster, rule_ids: Sequence[str], *, warnings: bool, limits_cost: bool
) -> AdviceResult:
    """Do what ``advise`` does. ``limits_cost`` leaves out the expensive fixes, as ``fix`` does."""
    if needs_migration(cluster):
        raise AdvisorError(
            "Cannot edit a kube-aws file: kube-aws is retired.",
            hint=f"Plan a migration: k8s-advisor fix {cluster.command_arguments}",
        )
    cluster = _narrow_to_cluster_file(cluster)
    context, original = cluster.context, open_tool_files(cluster)
    if upgrades := select_named_upgrades(cluster, rule_ids):
        from advisor.actions.fix.upgrade_advice import advise_upgrade_findings  # loads the planner

        return advise_upgrade_findings(cluster, _get_import(original), upgrades)
    original = replace(
        original,
        design=answer_named_rules(original.design, context.rules, rule_ids),
        evaluator=cache_evaluations(context.evaluate),
    )
    files, renamed_keys = original, tuple[FileFinding, ...]()
    # A saved design has already changed the text, so the recorded key positions are stale.
    if cluster.imported is not None and not rule_ids and _merges_exports(original):
        files, renamed_keys = correct_misspelled_keys(original, warnings=warnings)
    wanted = select_rules_to_fix(
        files.evaluator(files.design), context.rules, named=rule_ids, warnings=warnings
    )
    if cluster.original is not None and not rule_ids:  # a manifest can resolve a finding
        wanted &= {finding.rule for finding in cluster.design_evaluation.findings.fired}
    fixes = write_minimal_fixes(
        files, context.rules, wanted, named=bool(rule_ids), limits_cost=limits_cost and not rule_ids
    )
    edit = replace(fixes.edit, before=original)
    remaining = edit.after.evaluation.findings.fired
    if cluster.original is not None:
        design = merge_designs(cluster.original.design, edit.after.design, cluster.design)
        edited = replace(cluster, design=design, imported=edit.after.imported)
        remaining = tuple(f for f in edited.evaluation.findings.fired if not f.assumes_production)
        requested = select_rules_to_fix(
            edited.evaluation, context.rules, named=rule_ids, warnings=warnings
        )
        in_manifests = [
            finding
            for finding in remaining
            if finding.rule in requested and not edit.find_remaining(finding.rule)
        ]
        fixes = fixes._replace(repairs=_add_manifest_findings(fixes.repairs, in_manifests, cluster))
    result = AdviceResult(
        cluster,
        _get_import(original),
        _adapt_remedies(fixes.repairs, cluster.adapt_remedies(edit.after.evaluation)),
        complete=not any(map(_is_error, remaining)),
        edits=list_file_edits(edit),
        editable=any(file.editable for file in original.input.files),
        field_edits=fixes.field_edits,
        renamed_keys=renamed_keys,
        remaining_file_findings=_list_remaining_file_findings(edit, fixes.repairs, warnings),
        replaced_groups=edit.replaced_groups,
        edit_error=fixes.error,
        added_findings=_list_added_findings(edit, cluster),
        losses=fixes.edit.rollout_losses,
        remaining=remaining,
    )
    result = _add_effects(result, fixes.edit)
    if _merges_exports(original):
        return _add_rollout_notes(result, fixes)
    shared_edits = tuple(verify_shared_edits(edit.before, result.files))
    breaks_others = any(_is_error(f) for shared in shared_edits for f in shared.added_findings)
    is_done = not result.repairs.left and (result.complete or bool(rule_ids))
    return replace(
        result,
        complete=is_done and not breaks_others,
        shared_edits=shared_edits,
        losses=(*_list_shared_replacements(edit, shared_edits), *result.losses),
    )


def _narrow_to_cluster_file(cluster: Cluster) -> Cluster:
    """Leave out the files that were joined to a cluster's file, if only one can be edited."""
    own = cluster.without_manifests
    joined = own.input
    if own.imported is None or joined.is_folder or len(joined.files) == 1:
        return cluster
    reader = get_reader(own.imported.source)
    if reader.edits_folders or not reader.merges_exports:
        return cluster
    options = replace(own.options, cluster="", clusters=())
    alone = resolve(joined.reference, options)
    notes = (
        f"{printable(file.name, 300)} is not fixed. Run the command on that file too."
        for file in joined.files
        if Path(file.name) != Path(joined.name)
    )
    alone = replace(
        joined,
        files=alone.files,
        saved=alone.saved,
        encoding=alone.encoding,
        warnings=(*joined.warnings, *notes),
    )
    return add_manifests(read_cluster(alone, own.context, own.options), cluster.manifests)


def select_named_upgrades(cluster: Cluster, rule_ids: Sequence[str]) -> list[Finding]:
    """Return the findings of the named rules, if the fix of every one of them is an upgrade.

    An upgrade is never combined with other fixes, because it must be rolled out separately.
    """
    if not rule_ids:
        return []
    own, rules = cluster.without_manifests, cluster.context.rules
    named = {rules.rule(rule_id).id for rule_id in rule_ids}
    evaluation, running = own.design_evaluation, own.imported is not None
    findings = [finding for finding in evaluation.findings.fired if finding.rule in named]
    fixes = (find_fix(evaluation, rules, finding.rule, running=running) for finding in findings)
    return findings if all(fix.needs_upgrade for fix in fixes) else []


def advise_edit(cluster: Cluster, edit: VerifiedEdit, intended: Design) -> AdviceResult:
    """Return the advice for an edit that clears no finding, such as a saving.

    ``intended`` is the design that the edit produces, with the node groups under their old names.
    """
    result = AdviceResult(
        cluster,
        _get_import(edit.before),
        RepairOutcome((), ()),
        complete=True,
        edits=list_file_edits(edit),
        editable=any(file.editable for file in edit.before.input.files),
        field_edits=edit.field_edits,
        replaced_groups=edit.replaced_groups,
        added_findings=_list_added_findings(edit, cluster),
        losses=edit.rollout_losses,
    )
    if not result.edits:
        return result
    result = _add_effects(result, edit)
    if _merges_exports(edit.before):
        context = cluster.context
        transition = check_design_transition(
            cluster.design, context.evaluate(intended), context.rules
        )
        return replace(result, transition_findings=transition.fired)
    shared_edits = tuple(verify_shared_edits(edit.before, result.files))
    breaks_others = any(_is_error(f) for shared in shared_edits for f in shared.added_findings)
    return replace(result, complete=not breaks_others, shared_edits=shared_edits)


def explain_unwritable_fix(cluster: Cluster, rule_id: str) -> str | None:
    """Return why ``advise`` cannot fix a rule in the files that ``cluster`` was loaded from."""
    if cluster.imported is None:
        return None
    try:
        open_tool_files(cluster)  # advise would skip the findings in joined files
        left = advise(cluster, rule_ids=[rule_id]).repairs.left
    except AdvisorError as error:
        return error.message
    return left[0].reason if left else None


def needs_migration(cluster: Cluster) -> bool:
    """Whether the cluster's tool is retired, so that ``plan_migration`` replaces ``advise``."""
    return cluster.design.provisioner.tool is Tool.KUBE_AWS


def read_original(cluster: Cluster) -> tuple[str, ImportResult]:
    """Return the text that the cluster was imported from, and the result of reading it."""
    original = cluster.original_text()
    if original.text is None:
        raise AdvisorError(
            original.problem
            or (
                f"Cannot suggest file edits for {cluster.input.name}: this design was not "
                f"imported from another tool."
            ),
            hint=f"Fix the design instead: k8s-advisor fix {cluster.command_arguments}",
        )
    imported = cluster.imported or import_file(
        encode_text(original.text), cluster.design.origin.file, catalog=cluster.context.catalog
    )
    return original.text, imported


def open_tool_files(cluster: Cluster) -> ClusterFiles:
    """Return the other tool's files that ``cluster`` was loaded or imported from."""
    if cluster.imported is not None:
        files = ClusterFiles.from_cluster(cluster)
        if _merges_exports(files):
            _ = files.original_file  # rejects a directory that the format cannot edit
        return files
    context, design = cluster.context, cluster.without_manifests.design
    text, imported = read_original(cluster)
    # Changes that were made to the saved design since its import are not advice.
    file = open_original_file(text, imported.source, context.catalog)
    return ClusterFiles.from_text(
        design.origin.file,
        file.edit_to_match(design),
        file.rebase(design).design,
        context.catalog,
        context.evaluate,
    )


def _list_shared_replacements(edit: VerifiedEdit, others: Sequence[SharedEdit]) -> tuple[Loss, ...]:
    """A generated name replaces the node group of every reader, and no design field shows that."""
    if not (edit.facts.renamed_groups and others):
        return ()
    design, facts = edit.before.design, EditFacts(other_clusters=tuple(o.name for o in others))
    losses = list_losses(design, design, edit.before.catalog, facts, running=True)
    return tuple(loss for loss in losses if loss.kind is LossKind.OTHER_CLUSTER)


def _get_import(files: ClusterFiles) -> ImportResult:
    assert files.imported is not None, "advise edits only the files of other tools"
    return files.imported


def _merges_exports(files: ClusterFiles) -> bool:
    return get_reader(_get_import(files).source).merges_exports


def _is_error(finding: Finding) -> bool:
    return finding.severity is Severity.ERROR


def _adapt_remedies(repairs: RepairOutcome, adapted: Evaluation) -> RepairOutcome:
    """Give the unfixed findings the remediation that ``check`` shows for these files."""
    findings = {(finding.rule, finding.message): finding for finding in adapted.findings.fired}
    left = (
        u._replace(finding=findings.get((u.finding.rule, u.finding.message), u.finding))
        for u in repairs.left
    )
    return repairs._replace(left=tuple(left))


def _explain_manifest_finding(finding: Finding, cluster: Cluster) -> str:
    if (exported := cluster.input.exported) and exported.design_data:
        command = f"k8s-advisor fix {quote_shell_word(format_path(exported.design_file))}"
        return (
            f"it follows from the folder's design. Run {command} --rule {finding.rule}, then export"
        )
    return "the finding concerns Kubernetes manifests, which fix does not edit"


def _add_manifest_findings(
    repairs: RepairOutcome, findings: Sequence[Finding], cluster: Cluster
) -> RepairOutcome:
    """List findings about NodePools or other manifests. A fix of the same rule is a first step."""
    rules = {finding.rule for finding in findings}
    partial = tuple(fix for fix in repairs.made if fix.finding.rule in rules)
    left = (UnfixedFinding(each, _explain_manifest_finding(each, cluster)) for each in findings)
    return RepairOutcome(
        tuple(fix for fix in repairs.made if fix not in partial),
        (*repairs.left, *left),
        (*repairs.first_steps, *partial),
    )


def _list_remaining_file_findings(
    edit: VerifiedEdit, repairs: RepairOutcome, warnings: bool
) -> tuple[FileFinding, ...]:
    """Return the file errors, and optionally warnings, that ``check`` reports after the edit."""
    severities = {Severity.ERROR, Severity.WARNING} if warnings else {Severity.ERROR}
    listed = [unfixed.finding for unfixed in repairs.left]
    reported = {
        (finding.rule, finding.path, finding.message): finding
        for finding in edit.after.evaluation.findings.fired
        if finding.severity in severities and finding not in listed
    }
    return tuple(
        replace(check, finding=reported[key])
        for check in _get_import(edit.after).findings
        if (key := (check.finding.rule, check.finding.path, check.finding.message)) in reported
    )


def _list_added_findings(edit: VerifiedEdit, cluster: Cluster) -> tuple[Finding, ...]:
    """Return the findings that ``check`` gains, with those that matter only in production."""
    if cluster.context.environment is not None or not edit.texts:
        return edit.added_findings
    before, after = (
        add_architecture_advice(files.evaluation, cluster.context.rules).findings.fired
        for files in (edit.before, edit.after)
    )
    known_ids = {rule for finding in before for rule in finding.ids}
    risks = (each for each in after if each.assumes_production and each.rule not in known_ids)
    return (*edit.added_findings, *risks)


def _add_effects(result: AdviceResult, edit: VerifiedEdit) -> AdviceResult:
    if not result.edits:
        return result
    effects = find_edit_effects(edit, result.edits[0].file.name)
    return replace(result, _edit=edit, risks=effects.risks, rollout=effects.rollout)


def _find_lost_docker_settings(source: str, before: str, after: str) -> tuple[str, ...]:
    if source != "kops" or "docker" not in before:
        return ()
    from advisor.actions.upgrade.docker_settings import list_lost_docker_settings  # slow to import

    old, new = (parse_documents(text, name="the file").documents for text in (before, after))
    return list_lost_docker_settings(old, new)


def _add_rollout_notes(result: AdviceResult, fixes: VerifiedFixes) -> AdviceResult:
    """Add what applying the edited YAML files to a running cluster involves."""
    complete = result.complete and result.edit_error is None
    if not result.edits:
        return replace(result, complete=complete)
    before, source = fixes.edit.before, result.imported.source
    old, new = before.text, fixes.edit.after.text
    lost_settings = _find_lost_docker_settings(source, old, new)
    # The design that was read again has other names for replaced node groups.
    after = before.evaluator(apply_fix_changes(before.design, fixes.repairs.applied))
    return replace(
        result,
        complete=complete and not lost_settings,
        transition_findings=check_design_transition(
            before.design, after, result.cluster.context.rules
        ).fired,
        extra_files=before.original_file.list_additional_files(after.design),
        lost_settings=lost_settings,
    )


def require_writable(result: AdviceResult, *, in_place: bool) -> None:
    """Reject input whose edits cannot be saved in place, or to a single output file."""
    resolved = result.cluster.input
    if not result.editable:
        raise AdvisorError(
            f"Cannot edit {resolved.name}: it is a generated file.",
            hint="Pass the directory with its source files: k8s-advisor fix DIR --in-place",
        )
    if in_place and (resolved.reference == STDIN or result.cluster.imported is None):
        hint = "Save the result with --output FILE."
        if location := result.cluster.design.origin.location:
            hint += f" Or run the command on {printable(location.path, 300)}, its source."
        raise AdvisorError(f"Cannot edit {resolved.name} in place.", hint=hint)
    if not in_place and len(result.edits) > 1:
        raise AdvisorError(
            f"Cannot write one output file: the edits affect {len(result.edits)} files "
            f"({', '.join(map(printable, result.files))}).",
            hint="Edit the files with --in-place, or save the diff.",
        )


def save_in_place(result: AdviceResult, store: DesignStore) -> Iterator[SavedDesignFile]:
    """Write all edited files or none, and yield each. Old versions go to the history."""
    require_writable(result, in_place=True)
    yield from save_file_edits(result.edits, store)


def save_copy(result: AdviceResult, output: str, store: DesignStore) -> SavedDesignFile | None:
    """Write the edited file to ``output``. Returns ``None`` if there is no such single file."""
    require_writable(result, in_place=False)
    if result.edits:
        return store.save(output, result.edits[0].text, copy_of=Path(result.edits[0].file.name))
    cluster = result.cluster
    if get_reader(result.imported.source).merges_exports and not cluster.input.is_folder:
        text = cluster.shared_text or open_tool_files(cluster).input.files[0].text
        return store.save(output, text, copy_of=cluster.input.path)
    return None
