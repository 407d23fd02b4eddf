"""The steps that roll out one version, and the places where they run."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import groupby
from typing import Final, NamedTuple

from advisor.formats.capa.planner.steps import REQUIRE_MANAGEMENT_CONTEXT
from advisor.formats.steps.calls import Call, Word, call_program
from advisor.formats.steps.step import Consent, Mode, Notice, Procedure, Prose, Step

Variables = Mapping[str, Word | tuple[Word, ...]]


class Host(StrEnum):
    """Where a command runs. Commands for several nodes are repeated for one node at a time."""

    WORKSTATION = "workstation"
    MANAGEMENT_CLUSTER = "management-cluster"
    FIRST_CONTROL_PLANE_NODE = "first-control-plane-node"
    OTHER_CONTROL_PLANE_NODES = "other-control-plane-nodes"
    CONTROL_PLANE_NODES = "control-plane-nodes"
    WORKER_NODES = "worker-nodes"
    EACH_ETCD_INSTANCE = "workstation-for-each-etcd-instance"
    EACH_WORKER = "workstation-for-each-worker-node"


_EACH_NODE: Final = "one at a time. Set NODE to its name"
HOST_HEADINGS: Final = {
    Host.WORKSTATION: "On your workstation:",
    Host.MANAGEMENT_CLUSTER: "With the kubeconfig of the management cluster:",
    Host.FIRST_CONTROL_PLANE_NODE: "On the first control plane node:",
    Host.OTHER_CONTROL_PLANE_NODES: "On each other control plane node, one at a time:",
    Host.CONTROL_PLANE_NODES: f"On each control plane node, {_EACH_NODE}:",
    Host.WORKER_NODES: f"On each worker node, {_EACH_NODE}; kubectl needs an admin kubeconfig:",
    Host.EACH_ETCD_INSTANCE: "On your workstation, for each etcd instance, one at a time:",
    Host.EACH_WORKER: f"On your workstation, for each worker node, {_EACH_NODE}:",
}


class Stage(NamedTuple):
    """Consecutive steps that run in the same place."""

    steps: Sequence[Step]
    where: Host = Host.WORKSTATION
    warnings: Sequence[str] = ()
    """What the user must accept before any stage starts."""


@dataclass(frozen=True, slots=True)
class Chain(Step):
    """A step that is one command in JSON, because its later calls are unsafe on their own."""


@dataclass(frozen=True, slots=True)
class Remark(Prose):
    """Prose about one call. It is shown above the whole pasted block, so it names the call."""

    subject: str = ""
    why: str = ""

    @property
    def is_review(self) -> bool:
        """Whether it is about the output of the call before it, and not about the next call."""
        return self.consent is Consent.REVIEW

    @property
    def is_warning(self) -> bool:
        """Whether the user must act on it."""
        return self.consent is Consent.PERSON


def format_remark(subject: str, why: str) -> str:
    """Return the sentence about the command that starts with ``subject``."""
    return f"`{subject}`: {why}."


def explain_call(
    call: Call, subject: str, why: str, *, is_warning: bool = False
) -> list[Call | Prose]:
    """Return ``call`` after any remark. At a warning, a script asks before it continues."""
    consent = Consent.PERSON if is_warning else Consent.NONE
    return [Remark(format_remark(subject, why), consent, subject, why), call] if why else [call]


def review_output(step: Step, why: str) -> Step:
    """Return ``step``, after which the user must check its output."""
    text = f"Check the output of {format_remark(step.command, why)}"
    return replace(step, parts=[*step.parts, Remark(text, Consent.REVIEW, step.command, why)])


def explain_step(step: Step, why: str, *, is_warning: bool = False) -> Step:
    """Return ``step`` with a remark about its last call."""
    main = step.calls[-1]
    position = step.parts.index(main)
    explained = explain_call(main, step.command, why, is_warning=is_warning)
    return replace(step, parts=[*step.parts[:position], *explained, *step.parts[position + 1 :]])


CHECK_NODES: Final = explain_step(
    Step(
        "Check the nodes",
        [call_program("kubectl", "get", "nodes")],
        "kubectl get nodes",
        mode=Mode.UNTIL_CONFIRMED,
    ),
    "wait until every node is Ready and runs the new version",
)


def group_into_stages(items: Iterable[Step | Stage]) -> Iterator[Stage]:
    """Yield the stages among ``items``, and one on the workstation for the steps between them."""
    for _, group in groupby(items, lambda each: isinstance(each, Step)):
        run = list(group)
        yield from (each for each in run if isinstance(each, Stage))
        if steps := [each for each in run if isinstance(each, Step)]:
            yield Stage(steps)


def build_procedure(stages: Sequence[Stage], variables: Variables) -> Procedure:
    """Return the procedure of a script, which runs on the workstation and shows warnings first."""
    steps = [step for stage in stages for step in _add_headings(stage)]
    remarks = (part for step in steps for part in step.parts if isinstance(part, Remark))
    notices = [Notice(Prose(text, Consent.PERSON)) for stage in stages for text in stage.warnings]
    notices += dict.fromkeys(Notice(Prose(each.text)) for each in remarks if each.is_warning)
    if any(stage.where is Host.MANAGEMENT_CLUSTER for stage in stages):
        notices.append(REQUIRE_MANAGEMENT_CONTEXT)
    return Procedure(steps, notices, variables)


def _add_headings(stage: Stage) -> Iterator[Step]:
    """The remarks go first, because they would split the block that the user pastes on a node."""
    for step in stage.steps:
        if step.mode in (Mode.MANUAL, Mode.FOR_EACH):
            parts = sorted(step.parts, key=lambda part: not isinstance(part, Remark))
            yield replace(step, parts=[Prose(HOST_HEADINGS[stage.where]), *parts])
        else:
            yield step


def choose_timeout(minutes: float) -> str:
    """Return twice the estimated duration, in whole hours. PDBs and slow pods prolong a roll."""
    return f"{math.ceil(2 * minutes / 60)}h"
