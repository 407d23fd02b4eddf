"""What an edit does to a running cluster that its diff does not show."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Final

from advisor.changes import Loss, LossKind
from advisor.model.design import Design
from advisor.versions import parse_major_minor

NEEDS_UPGRADE_PLAN: Final = (
    "an upgrade also changes add-ons and AMIs, one minor version at a time; plan it with "
    "k8s-advisor upgrade"
)
VERSION_FIELD: Final = "kubernetes.version"
_LOSSES_THAT_A_DIFF_SHOWS: Final = frozenset(
    {LossKind.INTERRUPTION, LossKind.ARCHITECTURE, LossKind.PERFORMANCE, LossKind.CAPACITY,
     LossKind.TRAFFIC, LossKind.VISIBILITY, LossKind.COMMITMENT}
)  # fmt: skip


def changes_minor_version(design: Design, values: Mapping[str, Any]) -> bool:
    """Return whether ``values`` move ``design`` to another minor version of Kubernetes."""
    wanted = values.get(VERSION_FIELD)
    return isinstance(wanted, str) and parse_major_minor(wanted) != parse_major_minor(
        design.kubernetes.version
    )


def select_rollout_losses(
    losses: Iterable[Loss], before: Design, after: Design
) -> tuple[Loss, ...]:
    """Return the losses that happen on the way to ``after``, as opposed to its lasting traits."""
    old, new = before.kubernetes.version, after.kubernetes.version
    is_patch = old != new and not changes_minor_version(before, {VERSION_FIELD: new})
    return tuple(
        loss
        for loss in losses
        if loss.kind not in _LOSSES_THAT_A_DIFF_SHOWS
        and not (is_patch and loss.kind is LossKind.VERSION)
    )
