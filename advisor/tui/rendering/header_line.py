"""Fits the design's name, the tabs, the total and the goals into one line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING, Final, NamedTuple

from textual.content import Content

from advisor.tui.rendering.summary import (
    has_too_few_nodes,
    list_goal_forms,
    list_price_caveats,
    render_goal_symbol,
    render_total,
)
from advisor.tui.rendering.theme import MUTED, WARNING

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation

_CHANGED: Final = "$text-secondary"
_ALERT: Final = "●"
_USUAL_STATUS_WIDTH: Final = len(f"{_ALERT} not saved")
_WIDTH_WITH_STATUS: Final = 110
_FEWEST_FIGURE_COLUMNS: Final = len(" $10,000/mo  ✖ ")
_GAP: Final = "  "


class SaveAlert(StrEnum):
    """Why the design on screen is not what is stored, in the header's words."""

    NOT_SAVED = "not saved"
    PENDING = "pending changes"
    UNWRITABLE = "not writable to files"
    OUTDATED_FILES = "files out of date"
    CONFLICT = "conflict with the files"
    UNREADABLE = "files changed, not read"

    @property
    def is_urgent(self) -> bool:
        """Whether a narrow header needs these words more than the design's name."""
        return self not in (SaveAlert.NOT_SAVED, SaveAlert.PENDING)


class DesignStatus(NamedTuple):
    """What the header says about the open design, besides its figures."""

    name: str = ""
    standing: str = ""
    """Such as "saved" or "preset"."""
    alert: SaveAlert | None = None
    """It replaces ``standing``."""
    platform: str = ""


@dataclass(frozen=True)
class HeaderFigures:
    """The design whose total and goals are shown."""

    evaluation: Evaluation
    is_preview: bool = False
    change: Sequence[str] = ()
    """The effects of the last edit, most important first."""
    names_exclusions: bool = False
    """Whether to say what the total leaves out, because nothing else on screen does."""


def render_status(status: DesignStatus, width: int, tabs_width: int) -> Content:
    """Render the part before the tabs. Its width does not change with an edit or a preview."""
    room = width - tabs_width - _FEWEST_FIGURE_COLUMNS
    text = Content.styled(status.standing, MUTED)
    if status.alert:
        text = Content.styled(f"{_ALERT} {status.alert}", WARNING)
    if width >= _WIDTH_WITH_STATUS:
        text = text.pad_right(max(0, _USUAL_STATUS_WIDTH - text.cell_length)).pad_left(1)
    elif not (status.alert and status.alert.is_urgent) or text.cell_length + 2 > room:
        text = Content.styled(_ALERT if status.alert else " ", WARNING)
    name_width = room - text.cell_length - len("   ")
    if name_width < min(len(status.name), 4):
        return Content.assemble(" ", text, " ")
    name = Content.styled(status.name, "bold").truncate(name_width, ellipsis=True)
    return Content.assemble(" ", name, " ", text, " ")


def render_figures(figures: HeaderFigures, platform: str, width: int) -> Content:
    """Render the part after the tabs, right-aligned, with as many details as fit."""
    for line in _iter_figure_forms(figures):
        if line.cell_length + 1 < width:
            break
    note = Content()
    for position, phrase in enumerate(figures.change):
        longer = note + Content.styled(f" · {phrase}" if position else f"{_GAP}{phrase}", _CHANGED)
        if longer.cell_length + line.cell_length + len(_GAP) >= width:
            break
        note = longer
    if not note and len(platform) + line.cell_length + 2 * len(_GAP) < width:
        note = Content.styled(f"{_GAP}{platform}", MUTED)
    gap = max(0, width - note.cell_length - line.cell_length - 1)
    return note + " " * gap + line + " "


def _iter_figure_forms(figures: HeaderFigures) -> Iterator[Content]:
    """Yield the total with the goals, from the longest form to the shortest."""
    evaluation = figures.evaluation
    goals, symbol = list_goal_forms(evaluation), render_goal_symbol(evaluation)
    total, brief = render_total(evaluation), render_total(evaluation, "/mo")
    if figures.is_preview:
        total, brief = total.stylize(_CHANGED), brief.stylize(_CHANGED)
        lead = Content.styled("Preview: ", _CHANGED)
        yield from (_join(lead + total, form) for form in goals)
        yield from (_join(lead + brief, form) for form in (*goals, symbol))
    elif figures.names_exclusions or has_too_few_nodes(evaluation):
        for caveat in list_price_caveats(evaluation):
            yield _join(total + " " + caveat, goals[0])
    for unit in (total, brief):
        yield from (_join(unit, form) for form in goals)
    if symbol:
        yield from (_join(total, symbol + " Goals"), _join(brief, symbol + " Goals"))
    yield _join(brief, symbol)


def _join(total: Content, goals: Content) -> Content:
    return total + _GAP + goals if goals else total
