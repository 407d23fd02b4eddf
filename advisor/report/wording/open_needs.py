"""Word the needs that a proposal does not meet or model."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.model.text import printable
from advisor.report.layout.screen import DEFAULT_SCREEN
from advisor.text import join_first

_LABELS: Final = {
    OpenNeedKind.UNMET: "Not met",
    OpenNeedKind.NOT_READ: "Not read",
    OpenNeedKind.NOT_MODELED: "Not modeled",
}
_MAX_WORKLOADS: Final = 3
_MAX_NAME_LENGTH: Final = 200
_MAX_SUMMARY_LINES: Final = 3


def describe_open_needs(needs: Sequence[OpenNeed]) -> list[str]:
    """Return one paragraph for each need. Those of a kind that need no explanation share one."""
    paragraphs = []
    for kind, label in _LABELS.items():
        bare = []
        for need in (each for each in needs if each.kind is kind):
            if need.cause or need.remedy:
                paragraphs.append(describe_open_need(need))
            else:
                bare.append(_name_need(need))
        if bare:
            paragraphs.append(f"{label}: {'; '.join(bare)}.")
    return paragraphs


def shorten_open_need(need: OpenNeed) -> OpenNeed:
    """Drop the remedy of a rule, and then its cause, if the need is too long for a summary."""
    for form in (need, replace(need, remedy="")):
        if (
            not need.rule
            or len(DEFAULT_SCREEN.wrap(describe_open_need(form))) <= _MAX_SUMMARY_LINES
        ):
            return form
    return replace(need, remedy="", cause="")


def describe_open_need(need: OpenNeed) -> str:
    """Return a need as text that is safe to print, such as ``Not met: X (web), because Y.``"""
    cause = f", because {printable(need.cause, 1_000)}" if need.cause else ""
    remedy = printable(need.remedy, 1_000)
    return f"{_LABELS[need.kind]}: {_name_need(need)}{cause}. {remedy}".rstrip()


def _name_need(need: OpenNeed) -> str:
    names = [printable(name, _MAX_NAME_LENGTH) for name in need.workloads]
    details = "; ".join(filter(None, (join_first(names, _MAX_WORKLOADS), need.rule)))
    subject = printable(need.need, 1_000)
    return f"{subject} ({details})" if details else subject


def open_needs_data(needs: Sequence[OpenNeed]) -> list[dict[str, Any]]:
    """Return the needs for JSON."""
    return [
        {
            "kind": need.kind.value,
            "need": need.need,
            "workloads": list(need.workloads),
            "cause": need.cause or None,
            "remedy": need.remedy or None,
            "rule": need.rule or None,
        }
        for need in needs
    ]
