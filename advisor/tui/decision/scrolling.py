"""Keeps the rows of a question where the user last saw them."""

from __future__ import annotations

from collections.abc import Collection, Sequence


def find_visible_rows(
    options: Sequence[int | None], cursor: int, size: int, visible: Collection[int]
) -> range:
    """Return the indexes of the rows to show, given the option of each and those last ``visible``.

    A list opens around the row ``cursor``, and then scrolls only at its edges.
    """
    earlier = (index for index, option in enumerate(options) if option in visible)
    first = next(earlier, cursor - size // 2)
    first = max(min(first, cursor), cursor - size + 1)
    first = max(0, min(first, len(options) - size))
    return range(first, min(len(options), first + size))
