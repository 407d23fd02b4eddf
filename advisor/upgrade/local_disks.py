"""Mark the node groups whose upgrade erases data, which a plan leaves to the user."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.changes import Loss
from advisor.changes.losses import describe_condition
from advisor.model.design import Design
from advisor.text import capitalize_first
from advisor.upgrade.inventory import NODE_GROUP_KINDS, Component, ComponentKind, match_pool_name

LEFT_OUT: Final = (
    "The steps leave it at its version. After each step, upgrade or replace its nodes yourself, "
    "one at a time."
)
FOLLOWS_CLUSTER: Final = (
    "It takes its version from a value that the steps edit, so applying a step replaces its nodes. "
    "To upgrade it separately, first set its version to a separate value."
)
_DRIFTS: Final = (
    "Its controller replaces the nodes after each control plane upgrade. To control when, first "
    "set nodes to 0 in its spec.disruption.budgets."
)


def describe_disk_loss(loss: Loss, action: str) -> str:
    """Return the text of a manual step. ``action`` says what the steps do with the group."""
    message = capitalize_first(loss.message)
    return f"{message}. {action} {describe_condition(loss.confirm)}"


def mark_manual_groups(
    components: Iterable[Component],
    design: Design,
    losses: Mapping[str, Loss],
    actions: Mapping[str, str],
) -> Iterator[Component]:
    """Yield ``components``, with a manual step for each node group that has one of ``losses``.

    ``actions`` has the text for the groups that the steps cannot leave out, by component name.
    """
    unmatched = dict(losses)
    for component in components:
        is_pool = component.kind == ComponentKind.NODE_POOL
        pool = match_pool_name(design, component.name)
        if pool not in losses or not (is_pool or component.kind in NODE_GROUP_KINDS):
            yield component
            continue
        unmatched.pop(pool, None)
        action = _DRIFTS if is_pool else actions.get(component.name, LEFT_OUT)
        how = describe_disk_loss(losses[pool], component.how if component.manual else action)
        yield replace(component, how=how, manual=True, erases_data=True)
    for pool, loss in unmatched.items():
        how = describe_disk_loss(loss, "The commands of the steps may replace its nodes.")
        yield Component(ComponentKind.NODE_GROUP, pool, how, manual=True, erases_data=True)
