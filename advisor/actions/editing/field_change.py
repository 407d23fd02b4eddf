"""The change of one field, as a fix or an edit of shared files reports it."""

from __future__ import annotations

from typing import Any, NamedTuple

from advisor.changes.update_behavior import (
    UpdateBehavior,
)


class FixFieldChange(NamedTuple):
    """The old and new value of one field, as plain Python values.

    ``how`` is the update behavior on a running cluster, or ``None`` if the cluster is not deployed.
    """

    path: str
    old: Any
    new: Any
    how: UpdateBehavior | None = None
