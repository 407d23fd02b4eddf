"""Suggest how to convert a design for an export target that cannot build its control plane."""

from __future__ import annotations

from advisor.actions.loading.cluster import Cluster
from advisor.inputs import STDIN
from advisor.store.files import append_name_suffix, slugify_design_name


def describe_conversion(cluster: Cluster, target: str) -> str:
    """Return a hint with the command that saves a copy of the design for ``target``."""
    name = _choose_copy_name(cluster, target)
    arguments = "DESIGN" if cluster.reference == STDIN else cluster.command_arguments
    # The copy is another cluster, so nothing of the running one holds it back.
    as_new = " --answer cluster-exists=false" if cluster.design.origin.exists else ""
    return (
        f"To convert a copy of the design, run: k8s-advisor ask {arguments} --name {name} "
        f"--answer tool={target}{as_new} --recommended\n"
        f"Then run: k8s-advisor export {target} {name}"
    )


def _choose_copy_name(cluster: Cluster, target: str) -> str:
    """Return an unused name, because ``ask`` rejects that of a saved design."""
    store, stem = cluster.context.store, slugify_design_name(cluster.name)
    taken = set(store.names()) if store else set()
    name, number = append_name_suffix(stem, target), 1
    while name in taken:
        number += 1
        name = append_name_suffix(stem, f"{target}-{number}")
    return name
