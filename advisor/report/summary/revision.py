"""Render the changes since a git revision: for a terminal, a pull request comment or JSON."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.actions.compare.revision_diff import ClusterChange, FieldChange
from advisor.model.gaps import Gap
from advisor.model.markdown import (
    escape_markdown,
)
from advisor.model.text import printable
from advisor.report.check.ci_formats import MAX_COMMENT_LENGTH
from advisor.report.layout.details import omit_repeats
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Row, Screen, Style, clip_text, join_blocks
from advisor.report.summary.comparison import build_outcome_rows, summarize_compared_gaps
from advisor.report.summary.comparison_rows import build_scenario_row
from advisor.report.summary.findings import describe_problem, format_finding, format_location
from advisor.report.summary.markdown import format_markdown_table
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.wording import downtime
from advisor.report.wording.fields import name_setting
from advisor.report.wording.findings import finding_data
from advisor.report.wording.gaps import (
    describe_gaps,
    describe_minor_gaps,
    join_subjects,
    serialize_gap,
    summarize_gaps,
)
from advisor.report.wording.repairs import describe_rollout, value_text
from advisor.report.wording.scenarios import scenario_data
from advisor.report.wording.totals import describe_compared_totals, format_total, total_data
from advisor.report.wording.trade_offs import describe_cost_and_scenario_change
from advisor.rules import Finding, Severity
from advisor.text import (
    capitalize_first,
    format_count,
    format_dollars,
    join_first,
    join_sentences,
    join_words,
    shorten_list,
)

COMMENT_MARKER: Final = "<!-- k8s-advisor compare -->"
"""Starts every comment, so that a pipeline can find and update its earlier one."""

_MAX_ITEMS: Final = 4
_MAX_LINES: Final = 36
"""Leaves four of 40 lines for the heading of the new findings, and the names of the others."""
_MIN_FINDING_LINES: Final = 4
_MAX_FILES: Final = 10
_UNREAD_HEADING: Final = "Changed, but not read"
_DISRUPTIVE_HEADING: Final = "Replaced or irreversible"
_RISKS_HEADING: Final = "Before you apply"
_NETWORK_HEADING: Final = "Network resources"
_OTHER_HEADING: Final = "Other changes"


def _summarize_change(change: ClusterChange, screen: Screen) -> str:
    """Render one cluster's changes."""
    warnings, notes = _summarize_notes(change, screen)
    blocks = [
        screen.wrap(_describe_change(change), Style.BOLD)
        + screen.wrap_each(warnings, Style.WARNING)
    ]
    if change.has_differences and change.evaluations:
        blocks.append(screen.format_table(*_build_figures(change)))
    later = []
    for title, findings in _list_former_findings(change):
        items = [
            f"{each.rule} {describe_problem(_name_changed_part(change, each))}" for each in findings
        ]
        if len(findings) >= _MAX_ITEMS:  # they need no action
            items = [", ".join(dict.fromkeys(finding.rule for finding in findings))]
        later.append(format_list(title, items, screen))
    disruptive, others = _describe_fields(change)
    later += [
        format_list(_DISRUPTIVE_HEADING, disruptive, screen),
        format_list(_RISKS_HEADING, change.risks, screen),
        format_list(_NETWORK_HEADING, _abbreviate(_describe_network(change)), screen),
        format_list(_OTHER_HEADING, _abbreviate(others), screen),
        screen.format_notes(notes),
    ]
    height = _MAX_LINES - join_blocks(*blocks, *later).count("\n")
    return join_blocks(*blocks, _format_new_findings(change, screen, height), *later)


def _format_new_findings(change: ClusterChange, screen: Screen, height: int) -> list[str]:
    """Format every new error and as many other findings as fit ``height``, and name the rest."""
    lines: list[str] = []
    hidden: list[str] = []
    for finding in change.new_findings:
        location = _locate_finding(change, finding)
        entry = format_finding(_name_changed_part(change, finding), screen, location)
        fits = not hidden and len(lines) + len(entry) <= max(height, _MIN_FINDING_LINES)
        if fits or finding.severity is Severity.ERROR:
            lines += entry
        else:
            hidden.append(finding.rule)
    if hidden:
        more = f"Add -v for {len(hidden)} more: {', '.join(dict.fromkeys(hidden))}."
        lines += screen.wrap(more, Style.DIM, indent="  ")
    return screen.wrap("New findings", Style.BOLD) + lines if lines else []


def _name_changed_part(change: ClusterChange, finding: Finding) -> Finding:
    """A message names every affected item, although only some may be new or resolved."""
    is_whole = any(finding in side.findings for side in (change.before, change.after) if side)
    if is_whole or not finding.elements:
        return finding
    names = join_words([f'"{name}"' for name in finding.elements])
    return replace(finding, message=f"{finding.message} This change concerns {names}.")


def _abbreviate(items: Sequence[str]) -> Sequence[str]:
    if len(items) <= _MAX_ITEMS + 1:
        return items
    return [*items[:_MAX_ITEMS], f"Add -v for {len(items) - _MAX_ITEMS} more."]


def _summarize_notes(change: ClusterChange, screen: Screen) -> tuple[list[str], list[str]]:
    """Return what belongs next to the verdict, and the closing notes."""
    warnings = _list_input_warnings(change)
    if change.has_differences and change.evaluations:
        sides = _name_sides(change)
        major_gaps, minor_gaps = summarize_compared_gaps(sides, change.evaluations, screen)
        major_gaps += describe_incomplete_prices(change.evaluations, sides)
    else:
        major_gaps, minor_gaps = summarize_gaps(change.gaps, screen.width)
    return [*warnings, *major_gaps], [join_sentences(*_describe_coverage(change)), minor_gaps]


def summarize_changes(changes: Sequence[ClusterChange], screen: Screen) -> str:
    """Render the changes of all clusters, then the changed files that were not read."""
    detailed, verdicts = _split_changes(changes)
    warnings = screen.wrap_each(_describe_moved_base(changes), Style.WARNING)
    texts = [join_blocks(warnings)] if warnings else []
    texts += [_summarize_change(change, screen) for change in detailed]
    unread = _list_unread_changes(changes, _MAX_FILES)
    rest = [screen.wrap_each(verdicts, Style.BOLD), format_list(_UNREAD_HEADING, unread, screen)]
    major, minor = summarize_gaps([gap for c in changes for gap in c.search_gaps], screen.width)
    rest.append(screen.format_notes([*major, minor]))
    if any(rest):
        texts.append(join_blocks(*rest))
    return "\n".join(texts)


def iter_change_details(changes: Sequence[ClusterChange], screen: Screen) -> Iterator[list[str]]:
    """Yield the findings, changes and gaps that the summary only counts or names."""
    for change in _split_changes(changes)[0]:
        blocks = list(_iter_omitted_parts(change, screen))
        if any(blocks) and changes[1:]:
            yield screen.format_heading(printable(change.title, 300))
        yield from blocks
    yield format_list(_UNREAD_HEADING, _list_unread_changes(changes, None)[_MAX_FILES:], screen)
    yield screen.format_notes(describe_minor_gaps(gap for c in changes for gap in c.search_gaps))


def _iter_omitted_parts(change: ClusterChange, screen: Screen) -> Iterator[list[str]]:
    summary = _summarize_change(change, screen)
    entries = (
        "\n".join(format_finding(_name_changed_part(change, f), screen, _locate_finding(change, f)))
        for f in change.new_findings
    )
    if omitted := omit_repeats(entries, summary):
        yield screen.wrap("More new findings", Style.BOLD) + omitted
    for title, findings in _list_former_findings(change):
        items = [
            f"{finding.rule} {describe_problem(_name_changed_part(change, finding))}"
            for finding in findings
        ]
        yield format_list(title, omit_repeats(items, summary), screen)
    yield format_list(_NETWORK_HEADING, omit_repeats(_describe_network(change), summary), screen)
    yield format_list(_OTHER_HEADING, omit_repeats(_describe_fields(change)[1], summary), screen)
    yield screen.format_notes(omit_repeats(_list_notes(change), summary))


def render_change_comment(changes: Sequence[ClusterChange]) -> str:
    """Render all changes as one Markdown comment, shortened if it exceeds the size limit."""
    detailed, others = _split_changes(changes)
    for limit in (None, 20, 3):
        blocks = [[escape_markdown(warning)] for warning in _describe_moved_base(changes)]
        blocks += [block for change in detailed for block in _build_comment_blocks(change, limit)]
        blocks += [["### Other clusters"]] if detailed and others else []
        blocks += [[escape_markdown(verdict)] for verdict in others]
        blocks += _build_bullet_blocks(
            _UNREAD_HEADING, _list_unread_changes(changes, _MAX_FILES), None
        )
        blocks += _build_bullet_blocks("Not compared", _list_shared_notes(changes), limit)
        comment = join_blocks([COMMENT_MARKER], *blocks)
        if len(comment) <= MAX_COMMENT_LENGTH:
            return comment
    verdicts = "".join(f"- {escape_markdown(_describe_change(each))}\n" for each in changes)
    kept = verdicts[:MAX_COMMENT_LENGTH].rpartition("\n")[0]
    return join_blocks([COMMENT_MARKER], [kept], ["*Shortened to fit the comment size limit.*"])


def serialize_change(change: ClusterChange) -> dict[str, Any]:
    """Return one cluster's changes for JSON. A side that does not exist is null."""
    sides = {
        name: side
        and {
            "design": side.cluster.name,
            "monthly_usd": str(side.cluster.evaluation.bill.total),
            **total_data(side.cluster.evaluation.bill),
            "workload_downtime": downtime.headline_data(side.cluster.evaluation.availability),
            "scenarios": list(map(scenario_data, side.cluster.evaluation.scenarios)),
        }
        for name, side in (("before", change.before), ("after", change.after))
    }
    return {
        "source": change.label,
        "base": change.base,
        "commit": change.commit,
        "status": change.status,
        **sides,
        "new_findings": [finding_data(each) for each in change.new_findings],
        "resolved_findings": [finding_data(each) for each in change.resolved_findings],
        "unapplied_findings": [finding_data(each) for each in change.unapplied_findings],
        "unchecked_findings": [finding_data(each) for each in change.unchecked_findings],
        "changes": [
            {
                "path": each.path,
                "old": each.old,
                "new": each.new,
                "how": each.behavior.value,
                "one_way": each.irreversible,
            }
            for each in change.fields
        ],
        "risks": list(change.risks),
        "network_changes": [resource._asdict() for resource in change.network_changes],
        "changed_files": list(change.changed_files),
        "unread_changes": list(change.unread_changes),
        "error": change.error or change.base_error or None,
        "commits_ahead": change.commits_ahead,
        "input_warnings": [
            *_describe_moved_base([change]),
            *change.warnings,
            *describe_gaps(_list_gaps(change)),
        ],
        "gaps": list(map(serialize_gap, _list_gaps(change))),
    }


def _split_changes(changes: Sequence[ClusterChange]) -> tuple[list[ClusterChange], list[str]]:
    """Return the changes that get a section, and one verdict for the clusters that are alike."""
    detailed, alike = [], defaultdict(list)
    for change in changes:
        if len(changes) == 1 or change.has_differences or change.changed_files:
            detailed.append(change)
        else:
            alike[change.status, change.base, change.is_ignored].append(change)
    verdicts = []
    for group in alike.values():
        titles = join_first([change.title for change in group], _MAX_FILES)
        verdicts.append(_describe_no_difference(group[0], titles))
    return detailed, verdicts


def _list_unread_changes(changes: Sequence[ClusterChange], limit: int | None) -> list[str]:
    names = sorted({printable(name, 300) for change in changes for name in change.unread_changes})
    return names if limit is None else shorten_list(names, limit)


def _list_shared_notes(changes: Sequence[ClusterChange]) -> list[str]:
    """Describe what the search of a folder skipped, which is no gap of one cluster."""
    return describe_gaps(gap for change in changes for gap in change.search_gaps)


def _name_base(change: ClusterChange) -> str:
    branch, dots, _ = printable(change.base).partition("...")
    return f"the merge base with {branch}" if dots else branch


def _describe_moved_base(changes: Sequence[ClusterChange]) -> list[str]:
    moved = ((printable(c.base), c.commits_ahead) for c in changes if c.commits_ahead)
    return [
        f"{base} has {format_count(count, 'commit')} that HEAD lacks, so changes made there appear "
        f"reversed. To see only this branch's changes, use --base {base}..."
        for base, count in dict.fromkeys(moved)
    ]


def _describe_no_difference(change: ClusterChange, titles: str) -> str:
    label, base = printable(titles, 2_000), _name_base(change)
    if change.status == "unchanged":
        return f"{label}: no change in design, cost or findings since {base}."
    if change.is_ignored:
        return f"{label}: not compared with {base}, because git ignores it."
    if change.unread_changes:
        return f"{label}: not fully compared with {base}, because files changed that were not read."
    return (
        f"{label}: not fully compared with {base}. The edits change no evaluated setting, but may "
        f"affect {join_subjects(change.hiding_gaps)}, which could not be read."
    )


def _describe_change(change: ClusterChange) -> str:
    label, base = printable(change.title, 300), _name_base(change)
    before, after = change.before, change.after
    new = format_count(len(change.new_findings), "new finding")
    if change.error:
        return f"{label} cannot be read. {printable(change.error, 1_000)}"
    if before and after:
        if not change.has_differences:
            return _describe_no_difference(change, change.title)
        effect = describe_cost_and_scenario_change(
            before.cluster.evaluation, after.cluster.evaluation
        )
        resolved = f", {len(change.resolved_findings)} resolved" if change.resolved_findings else ""
        if change.network_changes and not change.fields:
            count = format_count(len(change.network_changes), "network resource")
            effect = f"changes {count}. It {effect}"
        text = f"Compared with {base}, {label} {effect}. {capitalize_first(new)}{resolved}."
        if any(field.behavior.is_never_applied for field in change.fields):
            text += " Applying the files does not make all of this change on a running cluster."
        return text
    total = format_total(change.evaluations[0].bill, format_dollars)
    if before:
        return f"{label} was deleted. At {base}, it cost {total}/month."
    state = f"cannot be read at {base}" if change.base_error else f"is new since {base}"
    return f"{label} {state}. It costs {total}/month and has {new}."


def _list_gaps(change: ClusterChange) -> tuple[Gap, ...]:
    return (*change.gaps, *change.search_gaps)


def _name_sides(change: ClusterChange) -> list[str]:
    return [name for name, side in (("Before", change.before), ("After", change.after)) if side]


def _build_figures(change: ClusterChange) -> tuple[Row, list[Row]]:
    """Return the table of cost and scenarios. A new cluster shows its required scenarios."""
    rows = build_outcome_rows(change.evaluations)
    if change.before is None and change.after is not None:
        added = change.after.cluster.evaluation
        required = (result.scenario.id for result in added.scenarios.required)
        scenarios = (build_scenario_row([added], each, is_required=True) for each in required)
        rows += [(row.label, *row.cells) for row in scenarios]
    return ("", *_name_sides(change)), rows


def _locate_finding(change: ClusterChange, finding: Finding) -> str:
    return format_location(change.after, finding) if change.after else ""


def _list_former_findings(change: ClusterChange) -> list[tuple[str, Sequence[Finding]]]:
    sections = (
        ("Resolved findings", change.resolved_findings),
        ("Fixed in the files, but not on a running cluster", change.unapplied_findings),
        ("No longer checked (waived, excluded or missing a value)", change.unchecked_findings),
    )
    return [(title, findings) for title, findings in sections if findings]


def _describe_fields(change: ClusterChange) -> tuple[list[str], list[str]]:
    """Describe the changed fields: those that replace something or are permanent, and the rest."""
    return (
        [_describe_field(each) for each in change.fields if each.is_disruptive],
        [_describe_field(each) for each in change.fields if not each.is_disruptive],
    )


def _describe_network(change: ClusterChange) -> list[str]:
    return [f"{printable(name, 300)}: {action}" for name, action in change.network_changes]


def _describe_field(field: FieldChange) -> str:
    old, new = (clip_text(printable(value_text(each), 500), 120) for each in (field.old, field.new))
    title = name_setting(field.path) if field.title == field.path else printable(field.title, 200)
    text = f"{title}: {old} -> {new}"
    if field.irreversible:
        return f"{text} ({describe_rollout(field.behavior)}). Irreversible: {field.irreversible}"
    if field.instruction:
        return f"{text} ({describe_rollout(field.behavior)}). {field.instruction}"
    return f"{text} ({describe_rollout(field.behavior)})" if field.is_disruptive else text


def _list_notes(change: ClusterChange) -> list[str]:
    if change.has_differences and change.evaluations:
        gaps = describe_compared_totals(_name_sides(change), change.evaluations)
    else:
        gaps = describe_gaps(change.gaps)
    return [*_list_input_warnings(change), *map(_flatten_note, gaps), *_describe_coverage(change)]


def _list_input_warnings(change: ClusterChange) -> list[str]:
    warnings = list(change.warnings)
    if change.base_error and not change.error:
        warnings.append(f"All findings count as new. At the base revision: {change.base_error}")
    return list(map(_flatten_note, warnings))


def _describe_coverage(change: ClusterChange) -> Iterator[str]:
    if change.changed_files and not change.has_differences:
        files = ", ".join(change.changed_files[:_MAX_FILES])
        yield _flatten_note(f"Changed, without effect on the evaluated settings: {files}.")
    if change.after and (unchecked := len(change.after.not_evaluated)):
        yield f"{format_count(unchecked, 'rule')} not evaluated, because values are not set."


def _flatten_note(note: str) -> str:
    return printable(" ".join(note.split()), 2_000)


def _build_comment_blocks(change: ClusterChange, limit: int | None) -> list[list[str]]:
    blocks = [[f"### {escape_markdown(change.title)}"], [escape_markdown(_describe_change(change))]]
    if change.has_differences and change.evaluations:
        blocks.append(format_markdown_table(*_build_figures(change)))
    disruptive, others = _describe_fields(change)
    blocks += _build_bullet_blocks(_DISRUPTIVE_HEADING, disruptive, limit)
    blocks += _build_bullet_blocks(_RISKS_HEADING, change.risks, limit)
    if change.new_findings:
        rows = [
            (
                each.severity.value,
                each.rule,
                _locate_finding(change, each),
                each.message,
                each.remedy,
            )
            for each in change.new_findings[:limit]
        ]
        header = ("Severity", "Rule", "Location", "Finding", "Remediation")
        blocks += [["**New findings**"], format_markdown_table(header, rows)]
        blocks.append(_note_omitted(len(change.new_findings) - len(rows)))
    for title, findings in _list_former_findings(change):
        items = [
            f"{each.rule} {describe_problem(_name_changed_part(change, each))}" for each in findings
        ]
        blocks += _build_bullet_blocks(title, items, limit)
    blocks += _build_bullet_blocks(_NETWORK_HEADING, _describe_network(change), limit)
    blocks += _build_bullet_blocks(_OTHER_HEADING, others, limit)
    return blocks + _build_bullet_blocks("Notes", _list_notes(change), None)


def _build_bullet_blocks(title: str, items: Sequence[str], limit: int | None) -> list[list[str]]:
    bullets = [f"- {escape_markdown(item)}" for item in items[:limit]]
    return [[f"**{title}**"], bullets, _note_omitted(len(items) - len(bullets))] if items else []


def _note_omitted(count: int) -> list[str]:
    return [f"*Omitted {count} more to fit the comment size limit.*"] if count else []
