"""The title line of the screens around the design screen."""

from __future__ import annotations

from textual.content import Content
from textual.widgets import Static

from advisor.tui.rendering.theme import FAINT, MUTED, WARNING


def build_banner(title: str, about: str = "") -> Static:
    """Build the line that names the product and the screen."""
    return Static(render_banner(title, about), id="banner")


def render_banner(title: str, about: str, *, stands_out: bool = False) -> Content:
    """Render the text of the banner."""
    return Content.assemble(
        (" k8s-advisor ", "bold $text-primary"),
        ("│ ", FAINT),
        (title, "bold"),
        (f"   {about}", WARNING if stands_out else MUTED),
    )
