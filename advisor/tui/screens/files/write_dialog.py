"""The dialog that confirms an edit of the user's files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Container, VerticalScroll
from textual.content import Content
from textual.widgets import Static

from advisor.actions.editing.write_back import WriteBack
from advisor.formats.editing.rollout import Rollout
from advisor.formats.steps.summary import ListedStep, needs_script, summarize_steps
from advisor.model.text import printable
from advisor.report.changes.edit_effects import describe_obstacle
from advisor.report.changes.notice import build_edit_notice
from advisor.report.changes.write_back import describe_refusal, list_write_warnings
from advisor.tui.rendering.command_steps import CommandBlock, copy_block, name_block, split_blocks
from advisor.tui.rendering.diffs import render_diff
from advisor.tui.rendering.notice import render_notice
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.screens.dialogs import CANCEL_BINDING, Dialog

_MIN_PANE_HEIGHT: Final = 3
_BORDER: Final = 2
_FRAME_LINES: Final = 4
"""The dialog's border, title and keys."""


class WriteDialog(Dialog[str]):
    """The diff, the warnings and the commands, each in a pane that the others cannot push away."""

    AUTO_FOCUS = "#write-diff"
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("c", "dismiss(None)", show=False),
        Binding("enter,a", "write(False)", show=False),
        Binding("f", "write(True)", show=False),
        Binding("e", "export", show=False),
        Binding("y", "copy", show=False),
    ]

    def __init__(self, write_back: WriteBack, notice: str, *, offers_export: bool) -> None:
        """``notice`` is shown below the panes."""
        names = ", ".join(printable(edit.file.name, 200) for edit in write_back.edits)
        title, steps = _preview_steps(write_back.effects.rollout)
        blocks = split_blocks(steps)
        self._blocks = [block.text for block in blocks if block.text]
        self._refusal = describe_refusal(write_back)
        keys = {"f": "write anyway"} if self._refusal else {"Enter": "write"}
        keys["Tab"] = "next pane"
        if self._refusal:
            notice = f"{self._refusal}. {notice}".rstrip()
        if self._blocks:
            keys["y"] = "copy"
        if offers_export:
            keys["e"] = "export elsewhere"
        super().__init__(f"Write this change to {names}?", keys={**keys, "Esc": "cancel"})
        self._notice, self._offers_export, self._copied = notice, offers_export, 0
        self._summary = Static(render_notice(build_edit_notice(write_back.edit)), id="write-notice")
        warnings = list_write_warnings(write_back)
        marked = (Content.assemble(("▲ ", WARNING), text) for text in warnings)
        context = int(write_back.diff.count("\n") < self.app.size.height)
        texts = {
            ("diff", "Changes"): render_diff(write_back.diff, context=context),
            ("warnings", f"Before you apply it ({len(warnings)})"): Content("\n").join(marked),
            ("commands", title): Content("\n").join(_render(blocks)),
        }
        self._panes = [_build_pane(*names, text) for names, text in texts.items() if text]

    def compose_body(self) -> ComposeResult:
        """Create the panes."""
        self.show_note(self._notice, WARNING)
        yield self._summary
        yield Container(*self._panes)

    def on_resize(self) -> None:
        """Share the height once the texts are wrapped."""
        self.call_after_refresh(self._share_height)

    def on_descendant_focus(self) -> None:
        """Give the pane that is being read its share."""
        self.call_after_refresh(self._share_height)

    def _share_height(self) -> None:
        """The commands get less unless they have the focus, because they stay after the write."""
        room = self.size.height - _FRAME_LINES - self._note.outer_size.height
        room -= self._summary.outer_size.height
        needs = {pane: pane.children[0].outer_size.height + _BORDER for pane in self._panes}
        heights = dict.fromkeys(self._panes, _MIN_PANE_HEIGHT)
        for _ in range(room - sum(heights.values())):
            short = [pane for pane in self._panes if heights[pane] < needs[pane]]
            first = [
                pane
                for pane in short
                if pane.id != "write-commands" or pane.has_focus or heights[pane] < room // 4
            ]
            if short:
                heights[min(first or short, key=heights.__getitem__)] += 1
        for pane, height in heights.items():
            pane.styles.height = height
            keys = "↑↓" if pane.has_focus else "Tab"
            pane.border_subtitle = (
                f"{keys} {needs[pane] - height} more" if height < needs[pane] else ""
            )

    def action_write(self, is_forced: bool) -> None:
        """Confirm the edit. One that its tool rejects takes another key, as it takes --force."""
        if is_forced == bool(self._refusal):
            self.dismiss("apply")

    def action_export(self) -> None:
        """Write a full export to another path instead."""
        if self._offers_export:
            self.dismiss("elsewhere")

    def action_copy(self) -> None:
        """Copy the next block of commands."""
        if count := len(self._blocks):
            position, self._copied = self._copied % count, self._copied + 1
            copy_block(self.app, self._blocks[position], name_block(position, count))


def _preview_steps(rollout: Rollout) -> tuple[str, list[str]]:
    """Return the title and the lines of the last pane. Any script is saved only with the edit."""
    if needs_script(rollout.procedure):
        title = "Steps of the script to run after writing"
        return title, [*rollout.notes, *summarize_steps(rollout.procedure)]
    lines = [*rollout.notes, *rollout.steps, *describe_obstacle(rollout)]
    return "Commands to run after writing", lines


def _build_pane(name: str, title: str, text: Content) -> VerticalScroll:
    pane = VerticalScroll(Static(text), id=f"write-{name}", classes="pane")
    pane.border_title = title
    return pane


def _render(blocks: Sequence[CommandBlock]) -> Iterator[Content]:
    for block in blocks:
        for line in block.prose:
            yield Content(line) if isinstance(line, ListedStep) else Content.styled(line, MUTED)
            if isinstance(line, ListedStep) and line.command:
                yield Content.styled(f"   {line.summary}", MUTED)
        if block.text:
            yield Content(block.text)
