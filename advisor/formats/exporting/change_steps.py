"""Put a target's steps for a change in order with those that all targets share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.auto_mode_switch import (
    WAIT_FOR_NODE_POOLS,
    describe_auto_mode_switch,
)
from advisor.formats.exporting.change_plan import ChangePlan, Retirement, parse_file
from advisor.formats.exporting.conditional_commands import run_if_present
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.local_volumes import (
    REPLACED,
    REQUIRE_CONSENT,
    SCALED_IN,
    describe_erased_volumes,
)
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import (
    Note,
    as_step,
    get_step,
    insert_first_steps,
    name_command,
)
from advisor.formats.steps.lines import Command
from advisor.model.design import Design
from advisor.model.node_platforms import uses_auto_mode, uses_karpenter

_NODE_POOL_FILES: Final = ("-karpenter.yaml", "-nodepools.yaml")
_NODE_POOL_KINDS: Final = {
    "NodePool": "nodepools.karpenter.sh",
    "EC2NodeClass": "ec2nodeclasses.karpenter.k8s.aws",
    "NodeClass": "nodeclasses.eks.amazonaws.com",
}
"""The CRDs, in the order of deletion. A node class is deleted only once it has no nodes."""
_INGRESS_DOWNTIME: Final = (
    "Plan for downtime if the cluster has another ingress controller, or another type or scheme of "
    "load balancer. Its applications are unreachable from when the old load balancer is deleted "
    "until the new one is healthy and DNS points at it, so lower the TTL of your records first. "
    "Routes that name the old IngressClass, or use the other of Ingress and Gateway API, must be "
    "rewritten."
)
_REQUIRE_DRAINED_NODES: Final = name_command(
    "Stop unless you have drained the old nodes and set OLD_NODES_DRAINED=yes",
    "",
    '[ "${OLD_NODES_DRAINED-}" = yes ]',
)
_DELETE_NODE_POOLS: Final = Step("Delete the old NodePools and node classes", "kubectl delete")
_DELETE_STACKS: Final = Step("Delete the unused stacks", "aws cloudformation delete-stack")


def get_own_files(export: Export) -> dict[str, str]:
    """Return the text of the target's own files in a folder, without scripts and add-ons."""
    main = {file.name: file.text for file in export.apart} or {export.file: export.text}
    return main | {file.name: file.text for file in export.files}


def list_change_steps(export: Export, plan: ChangePlan, history: History) -> tuple[str, ...]:
    """Return all steps that bring a running cluster to the state of ``export``."""
    names = {file.name for file in export.deployment_files}

    def run_scripts(title: str, *scripts: str) -> list[Command]:
        command = " && ".join(f"./{script}" for script in scripts if script in names)
        return [name_command(title, command, command)] if command else []

    dns_steps = export.dns_steps if _track_load_balancer(export, history) else ()
    node_pools = _track_node_pools(get_own_files(export), history)
    first = run_scripts("Check and prepare the account", "preflight.sh", "prepare.sh")
    handover = list(_describe_karpenter_handover(export.design, history))
    if plan.undrained_groups or handover or _loses_node_pools(export.design, history):
        first.insert(0, _REQUIRE_DRAINED_NODES)
    replaced = [] if plan.asks_before_erasing else history.list_current(REPLACED)
    if erased := sorted({*replaced, *history.list_current(SCALED_IN)}):
        first.insert(0, REQUIRE_CONSENT)
    wait = _wait_for_node_pools(node_pools, history, plan.kubectl)
    has_own_wait = WAIT_FOR_NODE_POOLS in map(get_step, plan.clean_up)
    return (
        *describe_erased_volumes(erased),
        *plan.undrained_groups,
        *(handover or _describe_retired_node_pools(export.design, history)),
        *describe_auto_mode_switch(export.design, history),
        *([_INGRESS_DOWNTIME] if dns_steps else []),
        *_describe_upgrade(export, history),
        *plan.notes,
        *plan.retirement.notes,
        *insert_first_steps(first, plan.apply),
        *run_scripts(
            f"Update the add-ons{' and NodePools' * bool(node_pools)}", "addons/install.sh"
        ),
        *_change_dns(dns_steps),
        *as_step(WAIT_FOR_NODE_POOLS, () if has_own_wait else wait),
        *plan.clean_up,
        *as_step(_DELETE_NODE_POOLS, _delete_retired_node_pools(history, plan.kubectl)),
        *as_step(_DELETE_STACKS, plan.retirement.deletions),
        *run_scripts("Test the cluster", "smoke.sh"),
    )


def add_retirement(export: Export, retirement: Retirement) -> Export:
    """Return ``export`` with the scripts and the teardown that also cover earlier exports."""
    if not retirement.scripts or export.render_deployment is None:
        return export
    files = tuple(
        replace(file, text=retirement.scripts.get(file.name, file.text))
        for file in export.deployment_files
    )
    teardown = (*export.teardown, *retirement.teardown)
    return replace(export, teardown=teardown, render_deployment=lambda: files)


def _track_load_balancer(export: Export, history: History) -> bool:
    """Return whether an earlier export had settings with which AWS needs another load balancer."""
    if export.design is None:
        return False
    balancing = export.design.load_balancing
    settings = [balancing.ingress, balancing.controller, balancing.kind, balancing.scheme]
    return history.track("setting", "load balancer", settings)


def _change_dns(lines: Sequence[str]) -> list[str]:
    """The question comes last, because a command can print the address."""
    shown = [line if isinstance(line, Command) else Note(line) for line in lines]
    wait = "Continue once DNS points at the new load balancer."
    return as_step(Step("Point DNS at the new load balancer"), [*shown, wait]) if lines else []


def _describe_upgrade(export: Export, history: History) -> Iterator[str]:
    version = export.design.kubernetes.version if export.design else ""
    if history.track("setting", "kubernetes.version", version):
        yield (
            f"If the cluster does not run Kubernetes {version} yet, upgrade it first. Run "
            f"k8s-advisor upgrade --to {version} on the design that is deployed, and follow its "
            "steps."
        )


def _track_node_pools(files: Mapping[str, str], history: History) -> list[str]:
    """Record the NodePools and node classes in ``files``, and return the NodePools' names."""
    node_pools = []
    for name in files:
        for document in parse_file(files, name) if name.endswith(_NODE_POOL_FILES) else ():
            if document.get("kind") in _NODE_POOL_KINDS:
                history.track(document["kind"], document["metadata"]["name"])
            if document.get("kind") == "NodePool":
                node_pools.append(document["metadata"]["name"])
    return node_pools


def _wait_for_node_pools(names: Sequence[str], history: History, kubectl: str) -> Iterator[Command]:
    """A NodePool launches nodes only for evicted pods, so only its status can be checked."""
    if names and (history.list_retired("NodePool") or history.list_retired(NODE_GROUP)):
        subjects = " ".join(quote_shell_word(f"nodepool/{name}") for name in names)
        wait = f"{kubectl} wait --for=condition=Ready --timeout=5m {subjects}"
        yield Command(wait)


def _loses_node_pools(design: Design | None, history: History) -> bool:
    has_controller = design is None or uses_karpenter(design) or uses_auto_mode(design)
    return not has_controller and bool(history.list_retired("NodePool"))


def _describe_karpenter_handover(design: Design | None, history: History) -> Iterator[str]:
    if design is not None and uses_auto_mode(design) and history.list_retired("EC2NodeClass"):
        yield (
            "Stop if Karpenter still has nodes. Auto Mode cannot take over its NodePools, and "
            "these steps can remove the nodes that run it. First apply an export with node groups "
            "that can hold the pods. Then delete Karpenter's NodePools and EC2NodeClasses."
        )


def _describe_retired_node_pools(design: Design | None, history: History) -> Iterator[str]:
    if design is None or not (retired := ", ".join(history.list_retired("NodePool"))):
        return
    if not _loses_node_pools(design, history):
        yield (
            f"These steps delete any of these NodePools that still exist: {retired}. That drains "
            "all their nodes at once, before new ones start. Only PodDisruptionBudgets slow it, so "
            "give one to each workload that must stay up."
        )
    else:
        yield (
            f"Stop if any of these NodePools still has nodes: {retired}. These steps can remove "
            "the controller or IAM roles of those nodes before they are drained. First apply an "
            "export that has both them and the new node groups. Then delete the NodePools and "
            "their node classes."
        )


def _delete_retired_node_pools(history: History, kubectl: str) -> Iterator[Command]:
    for kind in _NODE_POOL_KINDS:
        for name in history.list_retired(kind):
            subject = quote_shell_word(f"{kind.lower()}/{name}")
            # A cluster that skipped the export with this object may lack its kind too.
            yield run_if_present(
                f"{kubectl} get crd {_NODE_POOL_KINDS[kind]}",
                f"{kubectl} delete {subject} --ignore-not-found",
            )
