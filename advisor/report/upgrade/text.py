"""Render an upgrade plan for a terminal or as Markdown."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import PurePath

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.formats.exporting.script_setup import ENTER_OWN_FOLDER, check_account
from advisor.formats.steps.lines import Command
from advisor.formats.steps.scripts import render_single_script
from advisor.formats.steps.summary import (
    list_notice_texts,
    needs_script,
    quote_script_path,
    summarize_steps,
)
from advisor.report.document import CodeBlock, ListBlock, Section
from advisor.report.document_markdown import render_section
from advisor.report.layout.details import append_details, omit_repeats
from advisor.report.layout.screen import DEFAULT_SCREEN, Screen, Style
from advisor.report.upgrade.commands import list_shown_steps, list_steps
from advisor.report.upgrade.migration import list_migration_phases
from advisor.report.upgrade.overview import summarize_upgrade
from advisor.report.upgrade.preparation import build_preparation_sections
from advisor.report.upgrade.section import build_section
from advisor.report.upgrade.steps import build_step_section, describe_rollback_and_schedule
from advisor.report.upgrade.summary import (
    describe_overlap_cost,
    format_plan_title,
    list_write_commands,
    summarize_plan,
)
from advisor.report.wording.gaps import describe_gaps
from advisor.store.designs import DesignStore

_ShowStep = Callable[[int], Iterable[str]]
"""Returns the prose and commands for the step at a position of the plan."""


def upgrade_text(
    result: UpgradeResult, screen: Screen = DEFAULT_SCREEN, store: DesignStore | None = None
) -> str:
    """Render the summary, and then the rest of the plan. Scripts are saved in any ``store``."""
    summary = summarize_upgrade(result, screen)
    show = (
        partial(list_shown_steps, result, store=store) if store else partial(_list_blocks, result)
    )
    _, *sections = _build_sections(result, show)
    sections = [_omit_summarized(section, summary) for section in sections]
    details = [list(_format_section(section, screen)) for section in sections if section.blocks]
    if result.plan.steps:
        details.append(screen.wrap(describe_overlap_cost(result.plan)))
    if list_write_commands(result) and result.editable:  # otherwise the summary ends with it
        arguments = result.upgrade_arguments("-o", "upgrade-steps")
        details.append(screen.format_command("Write one file per step", *arguments))
    return append_details(summary, details, screen)


def upgrade_markdown(result: UpgradeResult) -> str:
    """Render the upgrade plan as Markdown. The page stands alone, so it has every command."""
    return _render_markdown(result, partial(_list_blocks, result))


def render_step_folder(result: UpgradeResult, stems: Sequence[str]) -> dict[str, str]:
    """Return the README and the scripts for the files of each step, whose names have ``stems``."""
    scripts: dict[str, str] = {}
    # The paths of several source files start at the working directory.
    preparation = [] if result.source.files else [ENTER_OWN_FOLDER]
    preparation += check_account(result.plan.design)

    def show(position: int) -> Iterable[str]:
        procedure, path = result.build_procedure(position), PurePath(f"{stems[position]}.sh")
        if not needs_script(procedure):
            return _list_blocks(result, position)
        scripts[path.name] = render_single_script(procedure, preparation)
        return [*list_notice_texts(procedure), *summarize_steps(procedure, quote_script_path(path))]

    readme = _render_markdown(result, show)
    return {**scripts, "README.md": readme}


def _list_blocks(result: UpgradeResult, position: int) -> Iterable[str]:
    return list_steps(result.commands(position))


def _render_markdown(result: UpgradeResult, show: _ShowStep) -> str:
    summary, *sections = _build_sections(result, show)
    parts = list(render_section(summary, "#"))
    parts += [part for section in sections for part in render_section(section, "##")]
    return "\n\n".join(parts) + "\n"


def _omit_summarized(section: Section, summary: str) -> Section:
    """A section with commands stays whole, because a warning belongs next to its command."""
    lists = [block for block in section.blocks if isinstance(block, ListBlock)]
    if len(lists) < len(section.blocks):
        return section
    lists = [replace(block, items=tuple(omit_repeats(block.items, summary))) for block in lists]
    return Section(section.title, tuple(block for block in lists if block.items))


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


def _build_sections(result: UpgradeResult, show: _ShowStep) -> Iterator[Section]:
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
        yield build_step_section(result, position, show(position))
    yield build_section("Rollback and schedule", describe_rollback_and_schedule(plan))
