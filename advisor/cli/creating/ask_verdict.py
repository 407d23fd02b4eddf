"""Says what the export will do with the answers of ``ask``, while they are at hand."""

from __future__ import annotations

import os
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from advisor.cli.creating.ask_edit import AppliedAnswers, print_new_cluster_warning
from advisor.cli.output import detect_screen, print_status
from advisor.errors import AdvisorError
from advisor.model.design import Design, is_imported
from advisor.rules import Severity
from advisor.session import Session
from advisor.store.designs import DesignStore

if TYPE_CHECKING:
    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.editing.write_back import WriteBack


class _Verdict(NamedTuple):
    lines: Sequence[str] = ()
    explained: Collection[str] = ()
    """The fields for which the lines say what the running cluster needs."""


def print_export_verdict(
    session: Session,
    edit: tuple[Design, AppliedAnswers],
    file: Path,
    reference: str,
    store: DesignStore,
) -> None:
    """Print what stops the export of the design that was saved to ``file``, or is left to do."""
    (before, applied), design, source = edit, session.design, None
    if design.origin.location or is_imported(design):
        from advisor.actions.editing.design_source import find_design_source  # slow to import
        from advisor.store.origins import find_design_folder, load_original_file

        text = load_original_file(design, find_design_folder(design, file), store.folder).text
        source = find_design_source(design, text, file, store)
    lines, explained = _judge_edit(session, before, source) if source else _Verdict()
    print_new_cluster_warning(session, [f for f in applied.irreversible if f not in explained])
    for line in detect_screen(stderr=True).wrap_each(lines):
        print_status(line)
    if source is None:
        _print_export_errors(session, reference)


def _judge_edit(session: Session, before: Design, source: DesignSource) -> _Verdict:
    """Plan the write-back as ``export`` does, and say what it leaves of the new answers."""
    from advisor.actions.editing.cluster_files import ClusterFiles
    from advisor.actions.editing.manual_changes import ManualChangeError, describe_confirmations
    from advisor.actions.editing.write_back import plan_write_back
    from advisor.formats.editing.concurrent_edits import list_changed_values

    design, services = session.design, (session.catalog, session.evaluate)
    answered = {change.path for change in list_changed_values(before, design)}
    if not (answered or before.origin.assumed != design.origin.assumed):
        return _Verdict()
    try:
        if source.is_located:
            files = source.read_files(design, *services, os.environ)
        elif source.text is not None:
            files = ClusterFiles.from_text(design.origin.file, source.text, None, *services)
        else:
            return _Verdict()
        confirmed = describe_confirmations(files, before, design)
        if not answered:
            return _Verdict(confirmed)
        planned = plan_write_back(design, source, files, as_export=True)
    except AdvisorError as error:
        manual = error.paths if isinstance(error, ManualChangeError) else ()
        return _Verdict([f"Warning: {error.message}"], manual)
    lines, explained = _describe_plan(planned, answered)
    return _Verdict([*lines, *confirmed], explained)


def _describe_plan(planned: WriteBack, answered: Collection[str]) -> _Verdict:
    from advisor.actions.editing.manual_changes import WAITS
    from advisor.report.changes import write_back as wording
    from advisor.report.wording.repairs import describe_unapplied, format_added_finding

    edit, unwritten = planned.edit, [u for u in planned.unwritten if u.change.path in answered]
    explained = [u.change.path for u in unwritten if u.step or u.reason == WAITS]
    steps = wording.describe_unwritten_changes(unwritten)
    if refusal := wording.describe_refusal(planned):
        lines = [f"Warning: {refusal}. export will not write them."]
        added = wording.list_own_rejections(planned)
    else:
        # The list of new problems has those of the design, but not those that only a file can have.
        findings = edit.added_findings
        added = tuple(f for f in findings if f.about_file and f.severity is not Severity.ADVICE)
        unapplied = [update for update in edit.transition.unapplied if update.path in answered]
        explained += (update.path for update in unapplied)
        lines, steps = [], [*steps, *describe_unapplied(unapplied)]
    lines += (f"The edit adds {format_added_finding(finding)}" for finding in added)
    return _Verdict([*lines, *steps], explained)


def _print_export_errors(session: Session, reference: str) -> None:
    """Name the errors that will stop the export of a design that has no files yet."""
    design, findings = session.design, session.evaluation.findings
    if not (findings.count(Severity.ERROR) or findings.refused):
        return
    from advisor.actions.export.design import export_and_check_design
    from advisor.report.changes.difference import format_fix_command

    target = design.provisioner.tool.value
    try:
        result = export_and_check_design(target, design, session.catalog, session.evaluate)
    except AdvisorError:  # the design may be meant for another target than its tool
        return
    for finding in result.refused:
        print_status(
            f"Warning: {finding.rule} will stop the export. {finding.message} {finding.remedy}"
        )
        if command := format_fix_command([finding], session.rules, reference):
            print_status(f"To fix it, run: {command}")
