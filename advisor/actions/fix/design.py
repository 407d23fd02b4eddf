"""Apply the automatic fixes of a design's findings, and save the result."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from advisor.actions.check.cluster import meets_fail_threshold
from advisor.actions.designs import copy_design, validate_new_name
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.verified_edit import write_changes
from advisor.actions.fix.advice_result import AdviceResult
from advisor.actions.fix.advise import propose_edits, select_named_upgrades
from advisor.actions.fix.repair import RepairOutcome, answer_named_rules, apply_automatic_fixes
from advisor.actions.fix.verified_fixes import write_fixes
from advisor.actions.loading.cluster import Cluster
from advisor.cost import Bill
from advisor.cost.scaling_range import estimate_bill_at_maximum
from advisor.errors import (
    AdvisorError,
)
from advisor.evaluate import Evaluation
from advisor.inputs import STDIN, InputKind
from advisor.model.derived_fields import has_derived_architecture
from advisor.model.documents.comments import write_keeping_comments
from advisor.model.documents.document import write_design
from advisor.session import Session
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import is_path

STDOUT: Final = "-"


@dataclass(frozen=True, slots=True)
class FixResult:
    """The fixes that were applied to a design, and its evaluation afterwards."""

    cluster: Cluster
    repairs: RepairOutcome
    evaluation: Evaluation
    """The evaluation of ``text``, which is read again to confirm the fixes."""
    text: str
    """The fixed design file, with the comments of the original."""

    def fails(self) -> bool:
        """Whether a remaining finding is at or above the ``fail_on`` setting."""
        fail_on = self.cluster.context.settings.fail_on
        return any(meets_fail_threshold(each, fail_on) for each in self.evaluation.findings.fired)

    def bill_at_maximum(self) -> Bill:
        """Calculate the monthly cost with every node group at its maximum size."""
        design, today = self.evaluation.design, self.evaluation.today
        return estimate_bill_at_maximum(design, self.cluster.context.catalog, today)

    def design_text(self, destination: str) -> str:
        """Return the fixed design file, preserving the comments of the original."""
        design = self.evaluation.design
        if self.cluster.input.kind is not InputKind.PRESET:
            return self.text
        if destination != STDOUT and not is_path(destination):
            design = copy_design(design, destination, keep_description=False)
        return write_design(design)


def fix_design(
    cluster: Cluster, rule_ids: Sequence[str] = (), *, warnings: bool = True
) -> FixResult:
    """Fix the findings of ``rule_ids``, by default all errors and warnings. Saves nothing."""
    assert cluster.imported is None, "fix_files edits the files of other tools"
    rules = cluster.context.rules
    files = ClusterFiles.from_cluster(cluster)
    files = replace(files, design=answer_named_rules(files.design, rules, rule_ids))
    session = Session(files.design, files.evaluator, catalog=files.catalog)
    if upgrades := select_named_upgrades(cluster, rule_ids):
        from advisor.actions.fix.upgrade_advice import upgrade_imported_design  # loads the planner

        repairs = upgrade_imported_design(cluster, upgrades)
        after = write_changes(
            files, {p: v for fix in repairs.applied for p, v in fix.edits.items()}
        ).after
        return FixResult(cluster, repairs, after.evaluation, after.input.files[0].text)
    proposed = apply_automatic_fixes(
        session, rules, {rules.rule(rule_id).id for rule_id in rule_ids}, warnings=warnings
    )
    files = replace(files, evaluator=session.evaluate)
    edit, repairs, _ = write_fixes(files, proposed, named=bool(rule_ids))
    if has_derived_architecture(files.design):
        from advisor.actions.fix.derived_design import give_fixes_as_answers  # slow to import

        if answered := give_fixes_as_answers(cluster, files.design, repairs):
            design, repairs = answered
            text = write_keeping_comments(design, files.input.files[0].text)
            return FixResult(cluster, repairs, files.evaluator(design), text)
    return FixResult(cluster, repairs, edit.after.evaluation, edit.after.input.files[0].text)


def fix_files(
    cluster: Cluster, rule_ids: Sequence[str] = (), *, warnings: bool = True
) -> AdviceResult:
    """Return the edits of another tool's files for the findings that ``fix_design`` selects."""
    advice = propose_edits(cluster, rule_ids, warnings=warnings and not rule_ids, limits_cost=True)
    fail_on = cluster.context.settings.fail_on
    fails = any(meets_fail_threshold(finding, fail_on) for finding in advice.remaining)
    return replace(advice, complete=not fails)


def choose_destination(cluster: Cluster, output: str | None) -> str:
    """Return where the fixed design goes: ``output`` if given, otherwise where it came from."""
    if output is not None:
        if output != STDOUT and not is_path(output):
            validate_new_name(output)
        return output
    name = cluster.reference
    if cluster.input.kind is InputKind.PRESET:
        raise AdvisorError(
            f"Cannot edit preset {name}: presets are read-only.",
            hint=f"Save a fixed copy: k8s-advisor fix {name} --name my-{name}",
        )
    return STDOUT if name == STDIN else name


def save_fixed_design(
    result: FixResult, destination: str, store: DesignStore
) -> SavedDesignFile | None:
    """Save the fixed design. Returns ``None`` if it would replace itself without a change."""
    replaced = result.cluster.input.saved if destination == result.cluster.reference else None
    if replaced is not None and not result.repairs.applied:
        return None
    return store.save(
        destination, result.design_text(destination), expected=replaced.digest if replaced else None
    )
