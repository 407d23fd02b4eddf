"""What stops a change that loses data or nodes, in a folder and for the user's own files alike."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.auto_mode_switch import describe_auto_mode_switch
from advisor.formats.exporting.cluster_steps.guards import require_erasing_consent, require_variable
from advisor.formats.exporting.history import History
from advisor.formats.exporting.local_volumes import (
    REPLACED,
    SCALED_IN,
    describe_erased_volumes,
    list_erasing_edits,
    list_groups_with_volumes,
)
from advisor.formats.exporting.node_pools import KARPENTER_NODE_CLASS, NODE_POOL
from advisor.formats.steps.step import Consent, Notice, Phase, Procedure, Prose, Step
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import PoolKind

_NEW_AMI: Final = "A new AMI can replace self-managed nodes, which erases their local volumes."
_KARPENTER_HANDOVER: Final = (
    "Stop if Karpenter still has nodes. Auto Mode cannot take over its NodePools, and these steps "
    "can remove the nodes that run it. First apply a design with node groups that can hold the "
    "pods. Then delete Karpenter's NodePools and EC2NodeClasses."
)


def add_guards(
    procedure: Procedure,
    design: Design | None,
    history: History,
    undrained_groups: Sequence[str],
    *,
    asks_before_erasing: bool,
) -> Procedure:
    """Return ``procedure`` with the guards first. See ``ChangePlan`` for the last two arguments."""
    kinds = [SCALED_IN] if asks_before_erasing else [SCALED_IN, REPLACED]
    erased = sorted({name for kind in kinds for name in history.list_current(kind)})
    orphaned = list(_describe_orphaned_nodes(design, history))
    undrained = [*undrained_groups, *orphaned]
    switch = describe_auto_mode_switch(design, history)
    if design is not None and not asks_before_erasing and _has_volumes_on_floating_ami(design):
        procedure = replace(procedure, steps=[_require_person(step) for step in procedure.steps])
    parts = [
        _explain_guard(
            require_erasing_consent(list_erasing_edits(erased, history)),
            describe_erased_volumes(erased),
        ),
        _explain_guard(
            require_variable("OLD_NODES_DRAINED", "you have drained the old nodes", undrained),
            undrained,
        ),
        Procedure(notices=[] if orphaned else list(_announce_node_pool_deletion(procedure))),
        Procedure(notices=[Notice(Prose(text, Consent.PERSON)) for text in switch]),
        procedure,
    ]
    return replace(
        procedure,
        steps=[step for part in parts for step in part.steps],
        notices=[notice for part in parts for notice in part.notices],
    )


def _has_volumes_on_floating_ami(design: Design) -> bool:
    """Any update can give a self-managed group the latest AMI, and so replace its nodes."""
    with_volumes = list_groups_with_volumes(design)
    return any(
        pool.name in with_volumes and pool.kind is PoolKind.SELF_MANAGED and not pool.custom_image
        for pool in design.nodes.pools
    )


def _require_person(step: Step) -> Step:
    """Return ``step`` of a change with reviews that ``--yes`` does not answer."""
    if step.phase is Phase.CREATION:
        return step
    parts = list(step.parts)
    for position, part in enumerate(parts):
        if isinstance(part, Prose) and part.consent is Consent.REVIEW:
            parts[position] = Prose(f"{_NEW_AMI} {part.text}", Consent.PERSON)
    return replace(step, parts=parts)


def _explain_guard(guard: Step, warnings: Sequence[str]) -> Procedure:
    """The guard's variable is the consent, so ``--yes`` may pass the warnings."""
    settings = guard.once.settings if guard.once else None
    notices = [Notice(Prose(text, Consent.REVIEW), settings) for text in warnings]
    return Procedure([guard] if warnings else [], notices)


def _describe_orphaned_nodes(design: Design | None, history: History) -> Iterator[str]:
    if design is None:
        return
    retired = ", ".join(sorted(history.list_retired(NODE_POOL)))
    if uses_auto_mode(design):
        if history.list_retired(KARPENTER_NODE_CLASS):
            yield _KARPENTER_HANDOVER
    elif retired and not uses_karpenter(design):
        yield (
            f"Stop if any of these NodePools still has nodes: {retired}. These steps can remove "
            "the controller or IAM roles of those nodes before they are drained. First apply a "
            "design that has both them and the new node groups. Then delete the NodePools and "
            "their node classes."
        )


def _announce_node_pool_deletion(procedure: Procedure) -> Iterator[Notice]:
    deleted = [step.deletes for step in procedure.steps if step.deletes]
    if names := ", ".join(name for kind, name in deleted if kind == NODE_POOL):
        text = (
            f"These steps delete any of these NodePools that still exist: {names}. That drains "
            "all their nodes at once, before new ones start. Only PodDisruptionBudgets slow it, so "
            "give one to each workload that must stay up."
        )
        yield Notice(Prose(text, Consent.REVIEW))
