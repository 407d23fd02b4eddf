"""Draws how a node's resources are split. Each part has its own character, so needs no color."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.sizing.node_split import NodeSplit, Shares
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.widgets.columns import align_columns

_PARTS: Final = (("█", "$text-primary"), ("▒", WARNING), ("#", MUTED), ("·", MUTED))
"""The character and the style of each field of ``Shares``."""
_WIDTH_BESIDE_BAR: Final = 56
_BAR_WIDTHS: Final = (8, 80)


def render_bars(node: NodeSplit, width: int) -> list[Content]:
    """Return a bar for each resource, below headings that also serve as the legend."""
    labels = {
        "cpu": "vCPUs",
        "memory": "Memory GiB",
        "pods": "Pod slots",
    }
    if node.whole.gpus:
        labels["gpus"] = "GPUs"
    names = ("Pods", "DaemonSets", "Reserve", "Unused" if node.fill else "Free")
    legend = (Content.assemble(p, (f" {n}", MUTED)) for p, n in zip(_PARTS, names, strict=True))
    rows: list[list[Content | str]] = [["", "", *legend]]
    length = max(_BAR_WIDTHS[0], min(_BAR_WIDTHS[1], width - _WIDTH_BESIDE_BAR))
    for resource, label in labels.items():
        shares = node.split_resource(resource)
        amounts = [_format_amount(amount, resource) for amount in shares]
        if node.fill is None and not node.too_large:
            amounts[0] = "?"
        is_limit = node.fill is not None and node.fill.scarcest == resource
        name = Content.styled(label, "bold" if is_limit else MUTED)
        rows.append([name, render_bar(shares, length), *amounts])
    return align_columns(rows, width, right=range(1, 6))


def render_bar(shares: Shares, length: int) -> Content:
    """Return a bar of ``length`` cells, in which each part above zero has at least one."""
    total = sum(shares) or 1
    cells = [max(1, round(share * length / total)) if share else 0 for share in shares]
    cells[cells.index(max(cells))] += length - sum(cells)
    parts = zip(_PARTS, cells, strict=True)
    return Content.assemble(*((character * count, style) for (character, style), count in parts))


def _format_amount(amount: int, resource: str) -> str:
    if resource == "cpu":
        return f"{amount / 1000:.2f}"
    return f"{amount / 1024:,.1f}" if resource == "memory" else str(amount)
