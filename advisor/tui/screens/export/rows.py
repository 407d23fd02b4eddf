"""The rows of the Export page's lists. ``details`` adds what Enter does."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.decisions.wording.field_titles import name_setting
from advisor.formats.coverage import Coverage
from advisor.formats.exporting.folder import list_approximations, list_manual_steps
from advisor.text import format_count, format_whole_dollars, join_words
from advisor.tui.decision.consequences import gives_up_external_etcd, list_consequences
from advisor.tui.problems.rule_text import render_rule_text
from advisor.tui.rendering.theme import (
    CHOSEN,
    ERROR,
    FAINT,
    MUTED,
    OPEN,
    RECOMMENDED,
    SUCCESS,
    TICKED,
    UNTICKED,
    render_finding_counts,
)
from advisor.tui.widgets.row_page import PageRow, Source, build_heading

if TYPE_CHECKING:
    from advisor.actions.export.addon_checklist import AddonPrice, OptionalAddon
    from advisor.actions.export.tool_choice import ToolOption, ToolRecommendation
    from advisor.formats.writing import Export, ExportFile
    from advisor.recommend import OptionRow

_GAP: Final = PageRow("", Content())
_MAX_CHANGES: Final = 2
_MAX_CHANGES_IN_FULL: Final = 5
_EXTERNAL_ETCD: Final = ("etcd.topology", "etcd.instance_type")
_LANGUAGES: Final = {
    ".json": "json", ".md": "markdown", ".sh": "bash", ".tf": "terraform", ".tfvars": "terraform",
    ".yaml": "yaml", ".yml": "yaml",
}  # fmt: skip


def join_lines(*lines: Content | str) -> Content:
    """Join the lines that are not empty."""
    return Content("\n").join(Content.assemble(line) for line in lines if line)


def add_heading(title: str, section: Iterable[PageRow]) -> list[PageRow]:
    """Put a heading above the rows, if there are any."""
    listed = list(section)
    return [_GAP, build_heading(title), *listed] if listed else []


def render_star(reason: str) -> Content:
    """Render the reason for a recommendation."""
    return Content.assemble((f"{RECOMMENDED} ", f"bold {SUCCESS}"), reason)


def _render_effect(row: OptionRow) -> Content:
    """Render what an answer does to the cost, the findings and the other settings."""
    cost = f"{row.cost_text}/month ({row.change_text or 'no change'})"
    changes = _describe_dependent_changes(row)
    return join_lines(
        Content.styled(cost, "bold"),
        *list_consequences(row),
        Content.styled(changes and f"Also changes {changes}", MUTED),
    )


def _describe_dependent_changes(row: OptionRow) -> str:
    """Name a few changes, the main answers first. Another platform changes dozens."""
    answers, others = row.difference.settings
    changes = [change for change in (*answers, *others) if row.path not in change.fields]
    if gives_up_external_etcd(row):  # a consequence says so
        changes = [change for change in changes if not change.path.startswith(_EXTERNAL_ETCD)]
    named = [f"{c.title}: {c.after}" for c in changes]
    if len(changes) > _MAX_CHANGES_IN_FULL:
        del named[_MAX_CHANGES:]
    if rest := len(changes) - len(named):
        named.append(format_count(rest, "other setting"))
    return join_words(named) if named else ""


def build_tool_row(tool: ToolOption, advice: ToolRecommendation | None, *, chosen: bool) -> PageRow:
    """Build the row of an export target, with its effect or with what stops it."""
    is_starred = advice is not None and advice.target == tool.target
    if is_starred:
        name, style = f"{tool.option.label} {RECOMMENDED}", f"bold {SUCCESS}"
    else:
        name, style = tool.option.label, FAINT if tool.obstacle and not chosen else ""
    label = Content.assemble(
        (f"{CHOSEN if chosen else OPEN} ", "bold $text-primary" if chosen else FAINT),
        (name, style),
    )
    row = None if chosen or tool.row is None or tool.row.evaluation is None else tool.row
    if tool.obstacle:
        value = Content.styled(tool.obstacle.summary, ERROR if chosen else FAINT)
        lead = render_rule_text(tool.obstacle.explanation)
    else:
        counts = render_finding_counts(row.new_problems if row else ())
        change = (row.change_text or "same cost") if row else ""
        value = Content.assemble(counts, " " if counts else "", (change, MUTED))
        lead = (
            render_star(advice.reason)
            if advice and is_starred
            else Content(tool.option.full_tradeoff)
        )
    return PageRow(
        f"tool-{tool.target}",
        label,
        value,
        title=tool.option.label,
        about=join_lines(lead, _render_effect(row) if row else ""),
    )


def build_addon_row(
    addon: OptionalAddon, effect: OptionRow | None = None, price: AddonPrice | None = None
) -> PageRow:
    """Build the row of an optional add-on. Its price and the ``effect`` of a tick arrive later."""
    box = (f"{TICKED} ", SUCCESS) if addon.is_installed else (f"{UNTICKED} ", FAINT)
    lines: list[Content | str] = []
    figure = ""
    if price is not None:
        usd = ""
        if price.usd > 0:
            usd = format_whole_dollars(price.usd) if price.usd >= 1 else "<$1"
        figure = usd
        cost = f"This add-on costs {usd}/month." if usd else "This add-on adds no estimated cost."
        if price.unpriced:
            figure = f"{usd}+" if usd else "usage"
            cost += f" Not priced: {', '.join(price.unpriced)}."
        lines.append(cost)
    if consequences := list_consequences(effect, with_unpriced=False) if effect else []:
        lead = Content("Without it:" if addon.is_installed else "With it:")
        lines.append(Content("  ").join([lead, *consequences]))
    return PageRow(
        f"addon-{addon.decision.id}",
        Content.assemble(box, addon.title),
        Content(f"{figure:>6}"),
        addon.purpose,
        addon.title,
        join_lines(*lines, Content.styled(addon.why, MUTED)),
    )


def build_blocked_addon_row(addon: OptionalAddon) -> PageRow:
    """Build the row of an add-on that the design's tool cannot install with its other answers."""
    lead = "The chosen tool cannot install this add-on in this design."
    row = build_addon_row(addon)
    about = join_lines(lead, row.about)
    return row._replace(note="", value=Content.styled("not available", FAINT), about=about)


def iter_note_rows(export: Export) -> Iterator[PageRow]:
    """Yield the settings that the files leave to the user, and those that they cannot match."""
    yield from add_heading("Manual steps", map(_build_note_row, list_manual_steps(export)))
    approximations = map(_build_note_row, list_approximations(export))
    yield from add_heading("Not exactly as designed", approximations)


def _build_note_row(entry: Coverage) -> PageRow:
    title = name_setting(entry.path)
    return PageRow(
        entry.path,
        Content(title),
        title=title,
        about=Content(f"{title}: {entry.note.removesuffix('.')}."),
    )


def preview_file(file: ExportFile) -> Source:
    """Return a file with the language to highlight it in."""
    return Source(file.name, file.text, _LANGUAGES.get(PurePosixPath(file.name).suffix, "text"))


def iter_file_rows(files: Sequence[ExportFile], open_folders: Collection[str]) -> Iterator[PageRow]:
    """Yield the tree of the exported files. The last one, the README, leads."""
    return _iter_folder_rows([*files[-1:], *files[:-1]], "", open_folders)


def _iter_folder_rows(
    files: Sequence[ExportFile], prefix: str, open_folders: Collection[str]
) -> Iterator[PageRow]:
    indent = "  " * prefix.count("/")
    folders: dict[str, list[ExportFile]] = {}
    for file in files:
        name, slash, _ = file.name.removeprefix(prefix).partition("/")
        if slash:
            folders.setdefault(f"{name}/", []).append(file)
            continue
        yield PageRow(
            f"file:{file.name}",
            Content(f"{indent}  {name}"),
            note=format_count(len(file.text.splitlines()), "line"),
            about=Content(file.about),
            source=preview_file(file),
        )
    for name, contents in folders.items():
        row_id = f"file:{prefix}{name}"
        is_open = row_id in open_folders
        listing = "\n".join(file.name.removeprefix(prefix + name) for file in contents)
        yield PageRow(
            row_id,
            Content.assemble(indent, ("- " if is_open else "+ ", MUTED), (name, "bold")),
            note=format_count(len(contents), "file"),
            about=Content(f"This folder has {format_count(len(contents), 'file')}."),
            source=Source(prefix + name, listing),
            is_switch=True,
        )
        if is_open:
            yield from _iter_folder_rows(contents, prefix + name, open_folders)
