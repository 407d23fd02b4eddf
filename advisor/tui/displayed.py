"""The result types that widgets display.

Widgets import them from here, because they may not import the modules that compute results.
"""

from __future__ import annotations

from advisor.evaluate import Evaluation

__all__ = ["Evaluation"]
