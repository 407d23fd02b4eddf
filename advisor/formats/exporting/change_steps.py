"""Put a target's steps for a change in order with those that all targets share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.change_plan import ChangePlan, Retirement, parse_file
from advisor.formats.exporting.conditional_commands import run_if_present
from advisor.formats.exporting.history import History
from advisor.formats.exporting.result import Command, Export
from advisor.formats.exporting.shell import quote_shell_word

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


def get_own_files(export: Export) -> dict[str, str]:
    """Return the text of the target's own files in a folder, without scripts and add-ons."""
    main = {file.name: file.text for file in export.apart} or {export.file: export.text}
    return main | {file.name: file.text for file in export.files}


def list_change_steps(export: Export, plan: ChangePlan, history: History) -> tuple[str, ...]:
    """Return all steps that bring a running cluster to the state of ``export``."""
    names = {file.name for file in export.deployment_files}

    def run_scripts(*scripts: str) -> list[Command]:
        command = " && ".join(f"./{script}" for script in scripts if script in names)
        return [Command(command)] if command else []

    dns_steps = export.dns_steps if _track_load_balancer(export, history) else ()
    return (
        *([_INGRESS_DOWNTIME] if dns_steps else []),
        *_describe_upgrade(export, history),
        *plan.notes,
        *plan.retirement.notes,
        *run_scripts("preflight.sh", "prepare.sh"),
        *plan.apply,
        *run_scripts("addons/install.sh"),
        *dns_steps,
        *plan.clean_up,
        *delete_retired_node_pools(get_own_files(export), history, plan.kubectl),
        *plan.retirement.deletions,
        *run_scripts("smoke.sh"),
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


def _describe_upgrade(export: Export, history: History) -> Iterator[str]:
    version = export.design.kubernetes.version if export.design else ""
    if history.track("setting", "kubernetes.version", version):
        yield (
            f"If the cluster does not run Kubernetes {version} yet, upgrade it first. Run "
            f"k8s-advisor upgrade --to {version} on the design that is deployed, and follow its "
            "steps."
        )


def delete_retired_node_pools(
    files: Mapping[str, str], history: History, kubectl: str
) -> Iterator[Command]:
    """Record the NodePools and node classes in ``files``, and yield the deletion of the others."""
    for name in files:
        for document in parse_file(files, name) if name.endswith(_NODE_POOL_FILES) else ():
            if document.get("kind") in _NODE_POOL_KINDS:
                history.track(document["kind"], document["metadata"]["name"])
    for kind in _NODE_POOL_KINDS:
        for name in history.list_retired(kind):
            subject = quote_shell_word(f"{kind.lower()}/{name}")
            # A cluster that skipped the export with this object may lack its kind too.
            yield run_if_present(
                f"{kubectl} get crd {_NODE_POOL_KINDS[kind]}",
                f"{kubectl} delete {subject} --ignore-not-found",
            )
