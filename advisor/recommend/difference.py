"""The one account of how two designs differ, which ``ask``, the wizard and Compare render."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.cost_causes.part_causes import ExplainedPart, explain_parts
from advisor.decisions import ZONE_COUNT
from advisor.decisions.lookup.question_names import get_question
from advisor.decisions.route import POOLS, ROUTE
from advisor.decisions.wording.changed_settings import (
    NOT_APPLICABLE,
    ChangedSetting,
    iter_changed_settings,
)
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.recommend.main_answers import AnswerComparison, compare_main_answers
from advisor.recommend.ranking.cost_change import (
    CostChange,
    compute_cost_change,
)
from advisor.rules import Finding, Severity
from advisor.scenarios import ScenarioChange, ScenarioId, list_differences

NODE_COUNT: Final = "nodes.pools[].desired"
_MAX_PRICE_PARTS: Final = 3
_SUMMARIZED_FIELDS: Final = {
    "zone-count": (ZONE_COUNT.path,),
    POOLS: (NODE_COUNT, "nodes.pools[].instance_types", "nodes.pools[].spot_percent"),
}
"""The fields that a main answer sums up without stating them in full."""


class ChangedSettings(NamedTuple):
    """Every field that differs between two designs, each in one entry."""

    answers: tuple[ChangedSetting, ...]
    """The main answers, in the order of the route."""
    others: tuple[ChangedSetting, ...]
    """What those do not state. The vital settings come first."""


@dataclass(frozen=True, eq=False)
class Difference:
    """How ``after`` differs from ``before``. Each part is computed on first use."""

    before: Evaluation
    after: Evaluation

    @cached_property
    def settings(self) -> ChangedSettings:
        """The main answers and the other settings that differ."""
        return compare_settings(self.before.design, self.after.design, self.after.scenarios.catalog)

    @cached_property
    def cost_change(self) -> CostChange:
        """The change of the monthly total."""
        return compute_cost_change(self.before, self.after)

    @cached_property
    def price_parts(self) -> tuple[ExplainedPart, ...]:
        """The largest causes of ``cost_change``, and the workers if they differ."""
        is_same = self.before.design.nodes == self.after.design.nodes
        return explain_parts(self.before, self.after, _MAX_PRICE_PARTS, with_workers=not is_same)

    @cached_property
    def scenario_changes(self) -> tuple[ScenarioChange, ...]:
        """The failures whose outcome changes, the deciding ones first."""
        if self.after is self.before:
            return ()
        changes = list_differences(self.before.scenarios, self.after.scenarios)
        return tuple(sort_scenario_changes(changes, self.before, self.after))

    @cached_property
    def new_findings(self) -> tuple[Finding, ...]:
        """The findings that only ``after`` has, worst first."""
        return list_new_findings(self.before, self.after)

    @cached_property
    def resolved_findings(self) -> tuple[Finding, ...]:
        """The findings that only ``before`` has, worst first."""
        return list_new_findings(self.after, self.before)

    @property
    def new_problems(self) -> tuple[Finding, ...]:
        """One finding for each new error or warning. A warning that becomes an error is new."""
        errors = {each.rule for each in self.before.findings.fired if _is_error(each)}
        raised = (f for f in self.after.findings.fired if _is_error(f) and f.rule not in errors)
        first: dict[str, Finding] = {}
        for finding in (*raised, *self.new_findings):
            if finding.severity is not Severity.ADVICE:
                first.setdefault(finding.rule, finding)
        return tuple(first.values())


def _is_error(finding: Finding) -> bool:
    return finding.severity is Severity.ERROR


def sort_scenario_changes(
    changes: Iterable[ScenarioChange], *evaluations: Evaluation
) -> list[ScenarioChange]:
    """Put the goals of ``evaluations`` first, then an AZ outage, and then the worst outcomes."""
    required = {result.scenario.id for each in evaluations for result in each.scenarios.required}
    return sorted(
        changes,
        key=lambda change: (
            change.scenario.id not in required,
            change.scenario.id is not ScenarioId.ZONE,
            -max(change.before.outcome.rank, change.after.outcome.rank),
        ),
    )


def list_new_findings(before: Evaluation, after: Evaluation) -> tuple[Finding, ...]:
    """Return the findings of ``after`` whose rule does not fire in ``before``, worst first."""
    known = {finding.rule for finding in before.findings.fired}
    return tuple(finding for finding in after.findings.fired if finding.rule not in known)


def compare_settings(before: Design, after: Design, catalog: Catalog) -> ChangedSettings:
    """Return what differs between two designs. It needs no evaluation."""
    rows = [row for row in compare_main_answers((before, after), catalog) if row.differs]
    stated = {path for row in rows for path in row.paths}
    stated.update(path for row in rows for path in _SUMMARIZED_FIELDS.get(row.question, ()))
    changes = list(iter_changed_settings(before, after))
    changed_fields = {field for change in changes for field in change.fields}
    others = [change for change in changes if not change.fields <= stated]
    others.sort(key=lambda each: (not each.is_vital, NOT_APPLICABLE in (each.before, each.after)))
    return ChangedSettings(tuple(_describe_row(row, changed_fields) for row in rows), tuple(others))


def _describe_row(row: AnswerComparison, changed_fields: set[str]) -> ChangedSetting:
    questions = next(screen.questions for screen in ROUTE if screen.title == row.title)
    asked = [get_question(question).path for question in questions if question != POOLS]
    # An answer can also change with another field, as the API's access does with the platform.
    fields = [field for field in asked if field in changed_fields] or asked[:1]
    fields += _SUMMARIZED_FIELDS.get(row.question, ())
    old, new = (text or NOT_APPLICABLE for text in row.texts)
    return ChangedSetting(fields[0], row.title, old, new, frozenset(fields))
