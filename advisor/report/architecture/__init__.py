"""The architecture diagram of a design.

``describe`` and ``build`` turn the plan into an ``Architecture``: what the diagram shows.
``layout`` positions it as a ``Drawing``, which ``svg`` and ``drawio`` write as it is.
``mermaid`` writes the ``Architecture`` directly, because Mermaid does its own layout. The wizard
draws the same ``Architecture`` as text.
"""

from __future__ import annotations

import importlib
from typing import TYPE_CHECKING, Final

from advisor.report.architecture.describe import describe_architecture
from advisor.report.architecture.model import Architecture

if TYPE_CHECKING:
    from advisor.report.architecture.build import build_architecture
    from advisor.report.architecture.drawio import render_drawio
    from advisor.report.architecture.files import render_diagram
    from advisor.report.architecture.layout import lay_out_diagram
    from advisor.report.architecture.mermaid import render_mermaid
    from advisor.report.architecture.svg import render_svg

_LAZY_MODULES: Final = {
    "build_architecture": "build",
    "lay_out_diagram": "layout",
    "render_diagram": "files",
    "render_drawio": "drawio",
    "render_mermaid": "mermaid",
    "render_svg": "svg",
}
"""Imported on first use, because the wizard's first paint needs only the model."""

if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        if name not in _LAZY_MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(importlib.import_module(f"{__name__}.{_LAZY_MODULES[name]}"), name)


__all__ = [
    "Architecture",
    "build_architecture",
    "describe_architecture",
    "lay_out_diagram",
    "render_diagram",
    "render_drawio",
    "render_mermaid",
    "render_svg",
]
