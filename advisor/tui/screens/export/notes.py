"""The texts that the Export page shows for its tool and for its button."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.actions.export.tool_choice import describe_target
from advisor.decisions.conditions import describe_stack, goes_without_domain
from advisor.formats.steps.lines import Command, Heading
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.report.wording.scenarios import describe_unprotected
from advisor.tui.rendering.theme import ERROR, KEY, MUTED, RECOMMENDED, SUCCESS, WARNING
from advisor.tui.screens.export.rows import join_lines, render_star

if TYPE_CHECKING:
    from advisor.tui.screens.export.review import Review
    from advisor.tui.screens.files.export_writing import WriteOutcome

_OPEN_API_RULE: Final = "CP-009"
PLAIN_HTTP: Final = (
    "Without a domain, applications get unencrypted HTTP on the load balancer's own name. "
    "Typing a domain restores TLS and DNS."
)


def describe_tool(review: Review) -> tuple[Content, Content]:
    """Return the name of the chosen tool, and what to know about it."""
    option, advice = describe_target(review.target), review.comparisons.advice
    label, reason = Content(option.label), Content.styled(review.failure, WARNING)
    if advice is not None and advice.target == review.target:
        label += f" {RECOMMENDED}"
    elif advice is not None:
        reason = render_star(f"{describe_target(advice.target).label}. {advice.reason}")
    hint = Content.styled("Press Space to compare the tools.", MUTED)
    return label, join_lines(*_iter_errors(review), option.full_tradeoff, reason, hint)


def describe_write(review: Review) -> Content:
    """Say what stops the export, then what to know before writing."""
    warnings = [Content.assemble(("▲ ", WARNING), text) for text in _iter_warnings(review) if text]
    about = review.export.about if review.export.can_write else ""
    return join_lines(*_iter_errors(review), about, *warnings)


def _iter_errors(review: Review) -> Iterator[Content]:
    export = review.export
    if export.about and not export.can_write:
        yield Content.styled(f"✖ {export.about}", ERROR)
    for error in (*export.ready.refused, *export.ready.other_errors) if export.ready else ():
        yield Content.assemble((f"✖ {error.message}", ERROR), f" {error.remedy}")


def _iter_warnings(review: Review) -> Iterator[str]:
    ready = review.export.ready
    if ready and (design := ready.export.design) and not review.export.is_edit:
        if goes_without_domain(design):
            yield PLAIN_HTTP
        if is_self_managed_stack(design):
            yield describe_stack(design)
        yield from (
            each.message for each in review.evaluation.findings.fired if each.rule == _OPEN_API_RULE
        )
        yield describe_unprotected(review.evaluation.scenarios)
    yield from review.export.notes


def describe_outcome(outcome: WriteOutcome) -> Content:
    """Say what was written and, if one command follows, which."""
    lines: list[Content | str] = [Content.styled(outcome.status, SUCCESS), "Nothing was deployed."]
    if not outcome.has_several_commands:
        steps = (line for line in outcome.steps if not isinstance(line, Heading))
        lines += (
            Content.styled(f"  {line}", KEY) if isinstance(line, Command) else line
            for line in steps
        )
    return join_lines(*lines, *outcome.notes)
