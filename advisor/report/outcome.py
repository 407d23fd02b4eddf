"""What ``check`` finds in a design or in a file of another tool, whatever form its answer has."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.evaluate import Evaluation
from advisor.report.findings import findings_data, findings_text
from advisor.rules import Finding

if TYPE_CHECKING:
    from advisor.formats.imported import Imported, Where


class Outcome(NamedTuple):
    """All findings about what ``reference`` names; of a tool's file also ``where`` they stand."""

    evaluation: Evaluation
    reference: str
    where: Where | None = None
    left_open: str = ""

    def without(self, known: Collection[Finding]) -> Outcome:
        """The same, but for the findings that a baseline lists."""
        findings = self.evaluation.findings
        others = replace(findings, fired=tuple(f for f in findings.fired if f not in known))
        return self._replace(evaluation=replace(self.evaluation, findings=others))

    def text(self, *, verbose: bool) -> str:
        """For people."""
        return findings_text(
            self.evaluation,
            self.reference,
            verbose=verbose,
            where=self.where,
            left_open=self.left_open,
        )

    def data(self) -> dict[str, Any]:
        """For programs."""
        return findings_data(self.evaluation, self.reference, where=self.where)


def outcome_of(evaluation: Evaluation, reference: str, imported: Imported | None) -> Outcome:
    """What the rules have found, with what is wrong with the ``imported`` file itself."""
    if imported is None:
        return Outcome(evaluation, reference)
    from advisor.formats.imported import where, with_file_findings  # a design pays for none of it
    from advisor.report.imported import left_open

    whole = with_file_findings(evaluation, imported)
    return Outcome(whole, reference, where(imported), left_open(imported))
