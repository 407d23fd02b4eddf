"""Put a target's network step in order with the creation, change and deletion of its cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.network.added_cidrs import plan_cidr_wait, track_added_cidrs
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.change_plan import ChangePlan, ChangePlanner
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Once, Phase, Step

_LEFTOVER_ENIS: Final = (
    "If a subnet is still in use, delete its network interfaces that have the status available, "
    "and try again. The VPC CNI can leave them behind."
)


def describe_network_deletion(deployment: Deployment) -> Iterator[str]:
    """Yield the steps after the cluster is deleted."""
    if step := deployment.network_step:
        yield f"Once the cluster is gone, delete its network resources. {_LEFTOVER_ENIS}"
        yield from step.delete


def plan_network_first(
    deployment: Deployment, plan_change: ChangePlanner, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the target's plan, preceded by the steps that create or update the network."""
    plan, step = plan_change(files, history), deployment.network_step
    if step is None:
        return plan
    parts, texts = step.apply, [file.text for file in step.files]
    steps = [Step(step.title, parts, step.main_command, phase=Phase.CREATION)]
    cidrs = track_added_cidrs(deployment.design, history)
    if history.track("setting", "network", texts):
        once = Once("network", [texts, deployment.design.account.tags])
        steps.append(Step("Update the network", parts, step.main_command, once=once))
        if cidrs:
            steps.append(plan_cidr_wait(cidrs))
    return replace(plan, apply=[*steps, *plan.apply])
