"""The Findings view, which lists active, waived and unevaluated findings with their fixes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import ClassVar

from textual.binding import Binding, BindingType
from textual.content import Content

from advisor import decisions
from advisor.decisions import STEPS
from advisor.model.design import Waiver
from advisor.rules import Finding, Findings, Severity, State
from advisor.tui.messages import FindingOpened, FindingShown, FixWanted, WaiverWanted
from advisor.tui.theme import SEVERITY_SYMBOLS, WAIVED
from advisor.tui.widgets.detail_list import (
    Detailed,
    DetailRow,
    build_heading_row,
    pad_or_truncate,
    truncate_text,
)

_MUTED = "$foreground-muted"
_TITLES = {
    Severity.ERROR: "Errors: rejected by AWS or the tool, or a requirement is not met",
    Severity.WARNING: "Warnings: works, but has a known failure mode",
    Severity.ADVICE: "Advice: trade-offs to consider",
}
_STEP_TITLES = {info.step: info.title for info in STEPS}
_IDLE = "idle-"


@dataclass(frozen=True, slots=True)
class FixDisplay:
    """The display text for an automatic fix, or the reason there is none."""

    changes: tuple[str, ...] = ()
    """The field changes, such as ``etcd.members: 2 -> 3``."""
    effect: str = ""
    """The effect, such as ``+$66/month · 1 fewer finding · introduces ETCD-005``."""
    reason: str = ""
    patch: tuple[str, ...] = ()
    """The fix as diff lines against the imported source file."""


class FindingsView(Detailed):
    """The list of findings, which posts requests to preview, fix or waive them."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("x", "fix", "Fix", id="finding.fix"),
        Binding("w", "waive", "Waive", id="finding.waive"),
    ]

    def __init__(self, *, id: str) -> None:  # noqa: A002 - textual's name for it
        super().__init__(id=id)
        self._findings: dict[str, Finding] = {}
        self._counts: Findings | None = None
        self._offers = False
        self._remedies: dict[str, FixDisplay] = {}

    def show_findings(
        self,
        findings: Findings,
        waivers: Sequence[Waiver] = (),
        *,
        offers: bool = False,
        note: str = "",
    ) -> None:
        """Redraw the findings, with ``note`` as the status of the last action.

        If ``offers`` is set, fixes are supplied later through ``show_remedy``.
        """
        known = (*findings.fired, *findings.waived, *findings.not_evaluated)
        before, self._findings = self._findings, {row_id(finding): finding for finding in known}
        self._offers = offers
        self._remedies = {}
        self._counts = findings
        self.show(
            make_findings_header_renderer(findings, note), build_finding_rows(findings, waivers)
        )
        new = next((each for each in map(row_id, findings.fired) if each not in before), "")
        if before and new:  # highlight the finding that the last edit caused
            self.move_to(new)
        self._post_highlighted_finding()

    def show_note(self, note: str) -> None:
        """Update only the status message in the header."""
        if self._counts is not None:
            self.redraw_head(make_findings_header_renderer(self._counts, note))

    def show_remedy(self, rule: str, remedy: FixDisplay) -> None:
        """Store the fix for ``rule``, and show it if that finding is highlighted."""
        self._remedies[rule] = remedy
        finding = self.current
        if finding is not None and finding.rule == rule:
            self.redraw_detail()

    @property
    def current(self) -> Finding | None:
        """The highlighted finding."""
        row = self.current_row
        return self._findings.get(row.id) if row else None

    def detail_of(self, row: DetailRow) -> Content:
        """Render a finding's message, automatic fix and background."""
        finding = self._findings.get(row.id)
        if finding is None:
            return row.detail
        offers = self._offers and finding.state is State.FIRES and not finding.about_file
        fix = (
            _render_automatic_fix(self._remedies.get(finding.rule), finding)
            if offers
            else Content("")
        )
        return Content.assemble(
            _render_finding_summary(finding), fix, _render_finding_background(finding)
        )

    def row_changed(self) -> None:
        """Notify the screen of the highlighted finding."""
        self._post_highlighted_finding()

    def open_row(self, row: DetailRow) -> None:
        """Request the question that resolves the row's finding."""
        if row.id in self._findings:
            self.post_message(FindingOpened(self._findings[row.id]))

    def action_fix(self) -> None:
        """Request the automatic fix for the highlighted finding."""
        finding = self.current
        if finding is not None:
            self.post_message(FixWanted(finding))

    def action_waive(self) -> None:
        """Request that the highlighted rule's waiver be added or removed."""
        row = self.current_row
        if row is None:
            return
        finding = self._findings.get(row.id)
        rule = finding.rule if finding else row.id.removeprefix(_IDLE)
        self.post_message(WaiverWanted(rule))

    def _post_highlighted_finding(self) -> None:
        finding = self.current
        if finding is not None and self.is_mounted:
            self.post_message(FindingShown(finding))


def make_findings_header_renderer(findings: Findings, note: str = "") -> Callable[[int], Content]:
    """Return a renderer for the finding counts, key hints and status message."""
    number = len(findings.fired)
    if number:
        first = Content.styled(f"{number} finding{'' if number == 1 else 's'}", "bold")
    else:
        first = Content.styled("✓ No findings", "bold $text-success")
    waived = f"   {len(findings.waived)} waived" if findings.waived else ""
    rest = f"   {len(findings.passed)} rules passed, {len(findings.not_evaluated)} not evaluated"
    keys = ("   Enter: question", "   J K: scroll details")

    def draw(width: int) -> Content:
        line = Content.assemble(first, waived, (rest, _MUTED))
        for each in keys:
            if line.cell_length + len(each) <= width - 2:  # the margin of the head is wider
                line = Content.assemble(line, (each, _MUTED))
        return Content.assemble(line, "\n", truncate_text(note, width - 2))

    return draw


def build_finding_rows(findings: Findings, waivers: Sequence[Waiver] = ()) -> list[DetailRow]:
    """Build the rows: active findings by severity, then waived, then not evaluated."""
    return list(_iter_finding_rows(findings, waivers))


def row_id(finding: Finding) -> str:
    """Return the unique row ID for a finding."""
    return f"{finding.state}-{finding.rule}-{finding.path}"


def _iter_finding_rows(findings: Findings, waivers: Sequence[Waiver]) -> Iterator[DetailRow]:
    for severity in Severity:
        each = [finding for finding in findings.fired if finding.severity is severity]
        if each:
            yield build_heading_row(severity, _TITLES[severity])
            yield from (_build_finding_row(finding) for finding in each)
    if findings.waived:
        yield build_heading_row("waived", f"Waived: {len(findings.waived)} temporarily accepted")
        yield from (_build_finding_row(finding) for finding in findings.waived)
    idle = [waiver for waiver in waivers if waiver.rule in findings.idle_waivers]
    if idle:
        yield build_heading_row("idle", "Unused waivers (press w to remove)")
        yield from (_build_unused_waiver_row(waiver) for waiver in idle)
    if findings.not_evaluated:
        yield build_heading_row("open", "Not evaluated: a required value is not set")
        yield from (_build_finding_row(finding) for finding in findings.not_evaluated)


def _build_finding_row(finding: Finding) -> DetailRow:
    glyph, style = _get_finding_symbol(finding)
    settled = finding.path and not finding.about_file
    step = _STEP_TITLES[decisions.find_step_for_path(finding.path)] if settled else ""

    def draw(width: int) -> Content:
        right = _get_step_or_waiver_label(finding, step) if width >= 70 else ""
        room = width - 3 - max(8, len(finding.rule)) - len(right) - 1
        return Content.assemble(
            (f"{glyph} ", style),
            (f"{finding.rule:<8} ", _MUTED),
            f"{pad_or_truncate(finding.title, room)} ",
            (right, _MUTED),
        )

    return DetailRow(row_id(finding), draw, path=finding.path if settled else "")


def _get_finding_symbol(finding: Finding) -> tuple[str, str]:
    if finding.state is State.NOT_EVALUATED:
        return "?", _MUTED
    return (WAIVED, _MUTED) if finding.state is State.WAIVED else SEVERITY_SYMBOLS[finding.severity]


def _get_step_or_waiver_label(finding: Finding, step: str) -> str:
    """Return the right-hand column: the waiver status if there is one, else the step."""
    if finding.waiver is None:
        return step
    if finding.state is State.WAIVED:
        return f"until {finding.waiver.until}"
    return f"waiver expired {finding.waiver.until}"


def _build_unused_waiver_row(waiver: Waiver) -> DetailRow:
    def draw(width: int) -> Content:
        right = f"until {waiver.until}" if width >= 70 else ""
        room = width - 3 - max(8, len(waiver.rule)) - len(right) - 1
        return Content.assemble(
            (f"{WAIVED} {waiver.rule:<8} ", _MUTED),
            f"{pad_or_truncate(waiver.reason, room)} ",
            (right, _MUTED),
        )

    detail = Content.assemble(
        (f"The waiver for {waiver.rule} matches no finding", "bold"),
        f"\nUntil {waiver.until}, by {waiver.who}: {waiver.reason}",
        ("\nPress w to remove the waiver.", _MUTED),
    )
    return DetailRow(f"{_IDLE}{waiver.rule}", draw, detail)


def _render_finding_summary(finding: Finding) -> Content:
    """Render a finding's title, message and waiver status."""
    parts: list[Content | str | tuple[str, str]] = [(finding.title, "bold"), "\n"]
    if finding.state is State.NOT_EVALUATED:
        parts += [("Not set: ", _MUTED), finding.missing, "\n"]
    else:
        parts += [finding.message, "\n"]
    waiver = finding.waiver
    if waiver is not None:
        said = f"by {waiver.who}: {waiver.reason}"
        if finding.state is State.WAIVED:
            parts += [("Waived  ", "$text-primary"), f"until {waiver.until} {said}"]
            parts += [("  w: remove waiver", _MUTED), "\n"]
        else:
            parts += [("Waiver expired  ", "$text-warning")]
            parts += [f"on {waiver.until}, granted {said}"]
            parts += [("  w: renew waiver", _MUTED), "\n"]
    return Content.assemble(*parts)


def _render_automatic_fix(remedy: FixDisplay | None, finding: Finding) -> Content:
    label = ("Auto-fix  ", "$text-success")
    if remedy is None:
        return Content.assemble(label, ("…", _MUTED), "\n")
    if remedy.reason:
        # A missed requirement depends on many settings, so point to the variant search.
        search = (
            "   v: find designs that meet this requirement"
            if finding.path.startswith("goals.")
            else ""
        )
        return Content.assemble(label, (f"not available: {remedy.reason}{search}", _MUTED), "\n")
    lines: list[Content | str | tuple[str, str]] = [label, (remedy.effect, "bold"), "\n"]
    if remedy.patch:
        lines += [part for line in remedy.patch for part in (_style_diff_line(line), "\n")]
    else:
        lines += [part for change in remedy.changes for part in (f"     {change}", "\n")]
    return Content.assemble(*lines)


def _style_diff_line(line: str) -> tuple[str, str]:
    """Return an indented diff line and its style."""
    styles = {"+": "$text-success", "-": "$text-error", "@": _MUTED}
    return f"     {line}", styles.get(line[:1], "")


def _render_finding_background(finding: Finding) -> Content:
    parts: list[Content | str | tuple[str, str]] = []
    if finding.why:
        parts += [("Why  ", "$text-primary"), finding.why, "\n"]
    parts += [("Fix  ", "$text-success"), finding.remedy, "\n"]
    if finding.refused_by:
        tools = ", ".join(f"{r.tool} {r.since}".strip() for r in finding.refused_by)
        parts += [("Rejected by  ", "$text-error"), tools, "\n"]
    sources = [f"{source.ref} ({source.seen})" for source in finding.sources]
    last = [
        finding.rule,
        finding.path or "no single field",
        *(["; ".join(sources)] * bool(sources)),
    ]
    parts.append((" · ".join(last), _MUTED))
    return Content.assemble(*parts)
