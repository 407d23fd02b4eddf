"""Render an upgrade plan for a terminal or as Markdown."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.formats.exporting.result import Command
from advisor.report.document import CodeBlock, ListBlock, Section
from advisor.report.document_markdown import render_section
from advisor.report.layout.screen import DEFAULT_SCREEN, Screen, Style, join_blocks
from advisor.report.upgrade.migration import list_migration_phases
from advisor.report.upgrade.preparation import build_preparation_sections
from advisor.report.upgrade.section import build_section
from advisor.report.upgrade.steps import build_step_section, describe_rollback_and_schedule
from advisor.report.upgrade.summary import format_plan_title, list_write_commands, summarize_plan
from advisor.report.wording.gaps import describe_gaps


def upgrade_text(result: UpgradeResult, screen: Screen = DEFAULT_SCREEN) -> str:
    """Render the whole upgrade plan for a terminal."""
    return join_blocks(*(list(_format_section(part, screen)) for part in _build_sections(result)))


def upgrade_markdown(result: UpgradeResult) -> str:
    """Render the upgrade plan as Markdown."""
    summary, *sections = _build_sections(result)
    parts = list(render_section(summary, "#"))
    parts += [part for section in sections for part in render_section(section, "##")]
    return "\n\n".join(parts) + "\n"


def _format_section(section: Section, screen: Screen) -> Iterator[str]:
    yield screen.paint(section.title, Style.BOLD)
    for number, block in enumerate(section.blocks):
        if number:
            yield ""
        if isinstance(block, CodeBlock):
            yield from (f"    {line}".rstrip() for line in block.lines)
        elif isinstance(block, ListBlock):
            for item in block.items:
                yield from screen.wrap(item, indent="  ", hanging="  ")


def _build_sections(result: UpgradeResult) -> Iterator[Section]:
    plan, write = result.plan, list_write_commands(result)
    yield build_section(
        format_plan_title(plan),
        [*summarize_plan(result), *write[:2]],
        after=write[2:],  # an alternative, not the next step
    )
    if gaps := describe_gaps(result.gaps):
        yield build_section("Not covered by this plan", gaps)
    if not plan.steps:
        return
    if result.new_cluster:
        for title, lines, code in list_migration_phases(result):
            yield build_section(title, [*lines, *map(Command, code)])
        return
    yield from build_preparation_sections(result)
    for position in range(len(plan.steps)):
        yield build_step_section(result, position)
    yield build_section("Rollback and schedule", describe_rollback_and_schedule(plan))
