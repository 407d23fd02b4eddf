"""The folded sections of the Export page, and the line that sums each of them up."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from textual.content import Content

from advisor.actions.export.tool_choice import describe_target
from advisor.text import format_count, join_words
from advisor.tui.rendering.theme import ERROR, MUTED, RECOMMENDED, SUCCESS, WARNING
from advisor.tui.screens.export.rows import join_lines, render_fold_mark, render_star
from advisor.tui.widgets.row_page import PageRow

if TYPE_CHECKING:
    from advisor.actions.export.addon_checklist import AddonChecklist
    from advisor.formats.writing import ExportFile
    from advisor.tui.screens.export.comparisons import Comparisons

TOOL: Final = "tool"
IRREVERSIBLE: Final = "irreversible"
ADDONS: Final = "addons"
FILES: Final = "files"
REPORTS: Final = "reports"
ABOUT_REPORT: Final = "The report explains the decisions, the cost and the failure scenarios."


class Section(NamedTuple):
    """A row that stands for other rows, which are built only when it is open."""

    summary: PageRow
    list_rows: Callable[[], Iterable[PageRow]] | None = None
    """None if there is nothing to open."""


def iter_section_rows(
    section: Section, toggle: Callable[[], object], *, is_open: bool
) -> Iterator[PageRow]:
    """Yield the summary and, if the section is open, its rows."""
    summary, list_rows = section
    if list_rows is None:
        yield summary._replace(label=Content("  ") + summary.label)
        return
    yield summary._replace(
        label=render_fold_mark(is_open=is_open) + summary.label,
        action=("hide" if is_open else "show", toggle),
        is_fold=True,
    )
    if is_open:
        for row in list_rows():
            yield row._replace(label=Content("  ") + row.label)


def summarize_tool(target: str, found: Comparisons, failure: str = "") -> PageRow:
    """Name the chosen tool, and the recommended one. ``failure`` is why that is unknown."""
    option, advice, tool = describe_target(target), found.advice, found.tools.get(target)
    value = Content(option.label)
    if tool is not None and tool.obstacle:
        value = Content.styled(f"✖ {option.label}", ERROR)
    note, reason = "", Content()
    if failure:
        note, reason = "▲ not compared ·", Content.styled(failure, WARNING)
    elif advice is not None and advice.target == target:
        value += Content.styled(f" {RECOMMENDED}", SUCCESS)
    elif advice is not None:
        better = describe_target(advice.target).label
        note, reason = f"{RECOMMENDED} {better} ·", render_star(f"{better}. {advice.reason}")
    about = join_lines(option.full_tradeoff, reason)
    return PageRow(TOOL, Content("Tool"), value, note, f"Tool: {option.label}", about)


def summarize_addons(addons: AddonChecklist) -> PageRow:
    """Count and name the add-ons that the export installs."""
    names = [*(addon.title for addon in addons.optional if addon.is_installed), *addons.implied]
    about = f"The export installs {join_words(names)}." if names else "No add-on is selected."
    value = Content.styled(f"{len(names)} selected", MUTED)
    return PageRow(ADDONS, Content("Add-ons"), value, title="Add-ons", about=Content(about))


def summarize_files(files: Sequence[ExportFile]) -> PageRow:
    """Count the files."""
    about = Content("Read or copy any file of the export.")
    value = Content.styled(format_count(len(files), "file"), MUTED)
    return PageRow(FILES, Content("Preview"), value, title="Preview the files", about=about)


def summarize_reports(names: Iterable[str]) -> PageRow:
    """Name the formats of the report."""
    value = Content.styled(" or ".join(names), MUTED)
    return PageRow(REPORTS, Content("Report"), value, title="Report", about=Content(ABOUT_REPORT))
