"""Says what the export will do with the answers of ``ask``, while they are at hand."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.cli.output import detect_screen, print_status
from advisor.errors import AdvisorError
from advisor.formats.editing.manual_steps import ADD_GATEWAYS_ELSEWHERE, NAT
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import NatMode
from advisor.plan.provisioning import vpc_exists
from advisor.rules import Severity
from advisor.session import Session
from advisor.store.designs import DesignStore

if TYPE_CHECKING:
    from advisor.actions.editing.design_source import DesignSource


def print_export_verdict(
    session: Session, before: Design, file: Path, reference: str, store: DesignStore
) -> None:
    """Print what stops the export of the design that was saved to ``file``, or is left to do."""
    design, source = session.design, None
    if design.origin.location or is_imported(design):
        from advisor.actions.editing.design_source import find_design_source  # slow to import
        from advisor.store.origins import find_design_folder, load_original_file

        text = load_original_file(design, find_design_folder(design, file), store.folder).text
        source = find_design_source(design, text, file, store)
    if source is None:
        _print_export_errors(session, reference)
    else:
        for line in detect_screen(stderr=True).wrap_each(_judge_edit(session, before, source)):
            print_status(line)


def _judge_edit(session: Session, before: Design, source: DesignSource) -> list[str]:
    """Plan the write-back as ``export`` does, and describe it if it lacks the new answers."""
    from advisor.actions.editing.cluster_files import ClusterFiles
    from advisor.actions.editing.manual_changes import describe_step, locate_change
    from advisor.actions.editing.write_back import plan_write_back
    from advisor.formats.editing.concurrent_edits import list_changed_values
    from advisor.report.changes.write_back import describe_refusal, describe_unwritten_changes
    from advisor.report.wording.repairs import format_added_finding

    design, services = session.design, (session.catalog, session.evaluate)
    answered = {change.path for change in list_changed_values(before, design)}
    is_confirmed = NAT not in answered and _confirms_gateways(before, design)
    if not (answered or is_confirmed):
        return []
    try:
        if source.is_located:
            files = source.read_files(design, *services, os.environ)
        elif source.text is not None:
            files = ClusterFiles.from_text(design.origin.file, source.text, None, *services)
        else:
            return []
        planned = plan_write_back(design, source, files, as_export=True)
    except AdvisorError as error:
        return [f"Warning: {error.message}"]
    lines = describe_unwritten_changes(u for u in planned.unwritten if u.change.path in answered)
    if is_confirmed:
        step = describe_step(locate_change(files, NAT), ADD_GATEWAYS_ELSEWHERE)
        lines.append(f"The answer only records what the VPC has, and changes no file. {step}")
    # The list of new problems has those of the design, but not those that only a file can have.
    edit = planned.edit
    added = [f for f in edit.added_findings if f.about_file and f.severity is not Severity.ADVICE]
    shown = (edit.rejections or added) if answered else ()
    lines[:0] = (f"The edit adds {format_added_finding(finding)}" for finding in shown)
    if refusal := describe_refusal(planned):
        lines.insert(0, f"Warning: {refusal}. export will not write them.")
    return lines


def _confirms_gateways(before: Design, after: Design) -> bool:
    """Return whether the answer is what the import had guessed about a VPC that it cannot see."""
    was_assumed, is_still = (is_assumed(each.origin.assumed, NAT) for each in (before, after))
    is_per_zone = after.network.nat.mode == NatMode.PER_ZONE
    return was_assumed and not is_still and is_per_zone and vpc_exists(after)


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
