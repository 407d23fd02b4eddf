"""The widget that draws a design's architecture."""

from __future__ import annotations

from collections import deque
from typing import TYPE_CHECKING, Final

from textual.content import Content
from textual.geometry import Size

from advisor.report.architecture import Architecture, describe_architecture
from advisor.tui.picture import Picture, build_picture, render_picture
from advisor.tui.widgets.lines import LinesWidget

if TYPE_CHECKING:
    from advisor.tui.displayed import Evaluation

_MAX_NODE_GROUPS: Final = 4
_KEPT_LAYOUTS: Final = 8
"""The cursor moves back and forth among the options of one question."""


def describe_for_pane(evaluation: Evaluation) -> Architecture:
    """Describe the architecture with only a few rows of node groups. Further ones share a row."""
    return describe_architecture(evaluation, max_node_groups=_MAX_NODE_GROUPS)


class ArchitecturePicture(LinesWidget):
    """Components as rows, AZs as columns and costs at the right.

    With ``height: auto`` it shows the main components. With any other height, it adds or drops
    details to fit.
    """

    DEFAULT_CSS = "ArchitecturePicture { height: auto; width: 1fr; }"

    def __init__(
        self,
        *,
        id: str | None = None,  # noqa: A002
        classes: str | None = None,
        is_detailed: bool = False,
    ) -> None:
        super().__init__(id=id, classes=classes)
        self._is_detailed = is_detailed
        self._picture: Picture | None = None
        self._recent: deque[tuple[Picture, Size, list[Content]]] = deque(maxlen=_KEPT_LAYOUTS)

    def show(self, evaluation: Evaluation) -> None:
        """Draw a design."""
        self.show_architecture(describe_for_pane(evaluation))

    def show_architecture(
        self,
        architecture: Architecture,
        baseline: Architecture | None = None,
        subject: str = "",
    ) -> None:
        """Draw an architecture, which may be marked with a failure. ``subject`` is a part's key."""
        picture = build_picture(architecture, baseline)
        picture = picture._replace(subject=subject, is_detailed=self._is_detailed)
        if picture != self._picture:
            self._picture = picture
            self.redraw()
            if self._has_auto_height:
                self.refresh(layout=True)

    @property
    def _has_auto_height(self) -> bool:
        return self.styles.height is None or self.styles.height.is_auto

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        """Return the number of lines of the main components."""
        return len(render_picture(self._picture, width)) if self._picture else 0

    def lay_out(self, size: Size) -> list[Content]:
        """Return the lines of the picture."""
        if self._picture is None:
            return []
        for picture, known_size, lines in self._recent:
            if known_size == size and picture == self._picture:
                return lines
        height = None if self._has_auto_height else size.height
        lines = render_picture(self._picture, size.width, height)
        self._recent.appendleft((self._picture, size, lines))
        return lines
