"""Say which export targets build a design's platform, and how to convert it for the others."""

from __future__ import annotations

from advisor.actions.loading.cluster import Cluster
from advisor.decisions.conditions import has_private_nodes, is_eks
from advisor.inputs import STDIN
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import NatMode, Tool
from advisor.store.files import append_name_suffix, slugify_design_name


def list_platform_targets(design: Design) -> tuple[str, ...]:
    """Return the bundled targets that build the design's control plane, etcd, nodes and egress."""
    if is_eks(design):
        tools = [Tool.EKSCTL, Tool.CLOUDFORMATION, Tool.TERRAFORM]
        if not uses_auto_mode(design):
            tools.append(Tool.CAPA)
    else:
        has_stacked_etcd = design.etcd.topology != "dedicated"
        tools = [Tool.KOPS] if has_stacked_etcd else []
        if not uses_karpenter(design):
            tools += [Tool.CLOUDFORMATION, Tool.KUBEADM]
            if has_stacked_etcd:
                tools.append(Tool.CAPA)
    if Tool.CAPA in tools and _creates_vpc_without_nat(design):
        tools.remove(Tool.CAPA)
    return tuple(tool.value for tool in tools)


def _creates_vpc_without_nat(design: Design) -> bool:
    lacks_nat = design.network.nat.mode in (NatMode.NONE, NatMode.EXTERNAL)
    return lacks_nat and has_private_nodes(design) and design.network.vpc_id is None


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
