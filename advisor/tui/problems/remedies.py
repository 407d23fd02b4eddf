"""Words the remediations of a design that is changed by answering questions."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from advisor.actions.loading.remedies import names_design_field
from advisor.actions.problems import Problem
from advisor.model.design import Design, is_imported
from advisor.rules import Finding, RuleBook
from advisor.rules.rule import ANY, EXISTING_SUBNETS


def use_design_remedies(
    problems: Sequence[Problem], design: Design, rules: RuleBook | None
) -> Sequence[Problem]:
    """Prefer the remediations that name a design field, unless the user has a tool's files."""
    if rules is None or is_imported(design):
        return problems
    remedies = {rule.id: rule.remedy for rule in rules.rules}
    keys = ("eks", ANY) if design.control_plane.managed else (ANY,)

    def adapt(finding: Finding) -> Finding:
        texts = remedies.get(finding.rule, {})
        general = next((texts[key] for key in keys if key in texts), "")
        # No answer changes the routes of existing subnets.
        usual = (text for key, text in texts.items() if not key.endswith(EXISTING_SUBNETS))
        is_better = finding.remedy in usual and names_design_field(general)
        return replace(finding, remedy=general) if is_better else finding

    return [replace(each, findings=tuple(map(adapt, each.findings))) for each in problems]
