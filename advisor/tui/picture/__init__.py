"""The architecture as text: components as rows, AZs as columns and costs at the right.

``rows`` compares the model of ``k8s-advisor diagram`` with a baseline, ``cells`` draws one row
within the AZ columns, and ``layout`` fits the rows to a pane.
"""

from __future__ import annotations

from advisor.tui.picture.layout import render_picture
from advisor.tui.picture.rows import Picture, build_picture

__all__ = ["Picture", "build_picture", "render_picture"]
