"""Put a target's network step in order with the creation, change and deletion of its cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.added_cidrs import describe_cidr_wait, track_added_cidrs
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.change_plan import ChangePlan, ChangePlanner
from advisor.formats.exporting.history import History
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_step, insert_first_steps
from advisor.formats.steps.lines import Heading

_LEFTOVER_ENIS: Final = (
    "If a subnet is still in use, delete its network interfaces that have the status available, "
    "and try again. The VPC CNI can leave them behind."
)


def describe_network_creation(deployment: Deployment) -> Iterator[str]:
    """Yield the section before the cluster is created. Other text refers to the step numbers."""
    if step := deployment.network_step:
        yield Heading(f"Step 1b: {step.title}")
        yield from (*step.explanation, *step.apply)


def describe_network_deletion(deployment: Deployment) -> Iterator[str]:
    """Yield the steps after the cluster is deleted."""
    if step := deployment.network_step:
        yield f"Once the cluster is gone, delete the resources of step 1b. {_LEFTOVER_ENIS}"
        yield from step.delete


def plan_network_first(
    deployment: Deployment, plan_change: ChangePlanner, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the target's plan, preceded by the network step if an earlier export differs in it."""
    plan, step = plan_change(files, history), deployment.network_step
    if step is None:
        return plan
    cidrs = track_added_cidrs(deployment.design, history)
    if not history.track("setting", "network", [f.text for f in step.files]):
        return plan
    wait = [describe_cidr_wait(cidrs)] if cidrs else []
    network = as_step(Step("Update the network", step.main_command), [*step.apply, *wait])
    return replace(plan, apply=insert_first_steps(network, plan.apply))
