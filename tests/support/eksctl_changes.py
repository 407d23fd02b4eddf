"""States of a small eksctl cluster, and the steps that the planner finds between them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from advisor.catalog import bundled
from advisor.formats.editing.node_group_replacement import select_eksctl_pod_network
from advisor.formats.eksctl import WRITTEN_FOR
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.planner.changes import ChangeSteps, plan_steps
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Step
from tests.support.tables import EKSCTL, build_design

REGION = "--region eu-central-1"
CLUSTER = f"--cluster shop {REGION}"
"""The options with which eksctl finds the cluster."""
EKS_CLUSTER = f"{REGION} --cluster-name shop"
"""The options with which ``aws eks`` finds a part of the cluster."""

AUTO_MODE = {"autoscaling.engine": "auto-mode"}
KARPENTER = {"autoscaling.engine": "karpenter"}
PREFIX_CNI = {"name": "vpc-cni", "configurationValues": "env: {ENABLE_PREFIX_DELEGATION: 'true'}"}


class PlanLines(NamedTuple):
    notes: list[str]
    access: list[str]
    updates: list[str]
    removals: list[str]


def build_draft(changes: Mapping[str, Any]) -> EksctlExportContext:
    """Return the draft of a default eksctl design after ``changes``."""
    return EksctlExportContext(build_design(EKSCTL | dict(changes)), bundled(), WRITTEN_FOR)


def state(changes: Mapping[str, Any] | None = None, **config: Any) -> ClusterState:
    """Return a cluster whose design has ``changes``, and whose config has only the given keys."""
    files = [ConfigFile("shop.yaml", config)]
    return ClusterState(build_draft(changes or {}), files, select_eksctl_pod_network([config]))


def group(name: str = "web", **settings: Any) -> dict[str, Any]:
    """Return a node group of a config, with 3 to 6 nodes. None removes a key."""
    sizes = {"minSize": 3, "desiredCapacity": 4, "maxSize": 6}
    found = {"name": name, "instanceType": "m6i.large", **sizes, **settings}
    return {key: value for key, value in found.items() if value is not None}


def plan(*states: ClusterState, history: History | None = None, **last: Any) -> ChangeSteps:
    """Return the steps that reach the last of ``states``. ``last`` has its other arguments."""
    history = history or History()
    for each in states[:-1]:
        plan_steps(each, history, {})
        history = History(history.entries)
    return plan_steps(states[-1], history, **{"renamed": {}} | last)


def list_calls(steps: Iterable[Step]) -> list[str]:
    """Return the main commands, without their options."""
    return [step.command.partition(" --")[0] for step in steps if step.command]


def list_lines(steps: Iterable[Step]) -> list[str]:
    """Return the calls. A check precedes them as "unless CHECK", or "if CHECK" for a deletion."""
    lines = []
    for step in steps:
        if step.check:
            lines.append(f"{'if' if step.deletes else 'unless'} {step.check.format()}")
        lines += [call.format() for call in step.calls]
    return lines


def list_deleted(steps: Iterable[Step]) -> list[str]:
    """Return the names of what the steps delete."""
    return [step.deletes.name for step in steps if step.deletes]


def show_plan(*states: ClusterState, **options: Any) -> PlanLines:
    """Like ``plan``, as text."""
    steps = plan(*states, **options)
    lines = map(list_lines, (steps.access, steps.updates, steps.removals))
    return PlanLines([notice.prose.text for notice in steps.notices], *lines)
