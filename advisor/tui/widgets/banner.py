"""The title line of the screens around the design screen."""

from __future__ import annotations

from textual.content import Content
from textual.widgets import Static

from advisor.tui.theme import FAINT, MUTED


def build_banner(title: str, about: str = "") -> Static:
    """Build the line that names the product and the screen."""
    text = Content.assemble(
        (" k8s-advisor ", "bold $text-primary"),
        ("│ ", FAINT),
        (title, "bold"),
        (f"   {about}", MUTED),
    )
    return Static(text, id="banner")
