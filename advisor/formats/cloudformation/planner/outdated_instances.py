"""The steps that replace the outdated instances of a self-managed stack.

The Auto Scaling groups say which are outdated, so a newer AMI needs no edit and no receipt.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.changes.guards import find_disk_losses
from advisor.changes.losses import describe_loss
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.cloudformation.planner.libraries import REPLACEMENT, UPDATES
from advisor.formats.cloudformation.tags import ALARM_TOPIC
from advisor.formats.kubeadm.draft import list_control_plane_nodes, list_etcd_nodes
from advisor.formats.steps.calls import (
    Expansion,
    Word,
    call_function,
    call_program,
    expand_variable,
)
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.step import Consent, Mode, Phase, Prose, Step
from advisor.model.design import Design

REPLACE_SCRIPT: Final = "replace-instances.sh"
REPLACEMENT_NOTICE: Final = (
    "This change outdates running instances. They keep running until you confirm their "
    "replacement, which follows the stack update. Control plane and etcd instances keep their "
    "volumes and IP addresses."
)
_MEMBERS: Final = (
    "This takes an etcd backup, and then replaces the etcd and control plane instances one at a "
    "time. It continues only while every member is healthy."
)
_WORKERS: Final = (
    "This drains and replaces the workers one at a time, so their pods need the spare capacity of "
    "one node. Data in emptyDir and hostPath volumes is lost. It stops at a blocked drain, and at "
    "a node with a local PersistentVolume."
)
_ACCEPT_DOWNTIME: Final = "--accept-downtime"


class Risk(NamedTuple):
    """What only a person can accept before a member is replaced."""

    option: str
    """The option of the script. Without it, the script refuses."""
    warning: str


def list_etcd_risks(design: Design) -> list[Risk]:
    """Return the risks of replacing the instances that run etcd."""
    risks = []
    if len(list_etcd_nodes(design) or list_control_plane_nodes(design)) < 3:
        warning = "etcd loses quorum while a member is replaced, so the Kubernetes API is down."
        risks.append(Risk(_ACCEPT_DOWNTIME, warning))
    if not design.etcd.backup.enabled:
        warning = "The stack takes no etcd backups (etcd.backup.enabled), so this takes none."
        risks.append(Risk("--without-backup", warning))
    return risks


def require_current_stack(stack: Stack) -> Step:
    """Return the step that rejects an older stack, whose new instances would not find its CAs."""
    call = call_function(UPDATES, "require_current_stack", ALARM_TOPIC, *stack.selector)
    command = "aws cloudformation describe-stack-resource"
    return Step("Check that the stack can be updated", [call], command, phase=Phase.CHANGE)


def plan_replacements(design: Design, catalog: Catalog, *, has_script: bool) -> Iterator[Step]:
    """Yield the steps. Without a folder's script, they define its functions themselves."""
    risks = list_etcd_risks(design)
    if len(list_control_plane_nodes(design)) == 1:
        warning = "The Kubernetes API is down while its only control plane node is replaced."
        risks.insert(0, Risk(_ACCEPT_DOWNTIME, warning))
    members = [Prose(_MEMBERS, Consent.REVIEW)]
    members += (Prose(risk.warning, Consent.PERSON) for risk in risks)
    options = list(dict.fromkeys(risk.option for risk in risks))
    title = "Replace the outdated etcd and control plane instances"
    yield from _plan_kind("members", title, members, options, has_script=has_script)
    title, workers = "Drain and replace the outdated workers", [Prose(_WORKERS, Consent.REVIEW)]
    losses = find_disk_losses(design, catalog).values()
    workers += (Prose(describe_loss(loss), Consent.PERSON) for loss in losses)
    yield from _plan_kind("workers", title, workers, [], has_script=has_script)


def _plan_kind(
    kind: str, title: str, prose: list[Prose], options: list[str], *, has_script: bool
) -> Iterator[Step]:
    variable = f"OUTDATED_{kind.upper()}"
    arguments: list[Word] = [expand_variable(variable), *options]
    if has_script:
        command = f"./{REPLACE_SCRIPT}"
        listing = call_program(command, "--list", kind, into=variable)
        replacement = call_program(command, *arguments)
    else:
        command = "aws autoscaling terminate-instance-in-auto-scaling-group"
        listing = call_function(REPLACEMENT, "list_outdated_instances", kind, into=variable)
        replacement = call_function(REPLACEMENT, "replace_instances", *arguments)
    # A plan precedes the stack update, so it cannot tell yet, and lists the step.
    is_done = call_function(
        BASICS, "has_value", "", "echo", Expansion(f'"${{{variable}-unknown}}"')
    )
    yield Step("", [listing], phase=Phase.CHANGE)
    yield Step(
        title,
        [*prose, replacement],
        command,
        check=is_done,
        mode=Mode.DEFERRABLE,
        phase=Phase.CHANGE,
    )
