"""Mark the node groups of an import on which loaded pods with EBS volumes can run."""

from __future__ import annotations

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import is_eligible


def mark_volume_hosts(design: Design, catalog: Catalog) -> Design:
    """Return ``design`` with ``hosts_zonal_volumes`` set, if its workload shows the answer."""
    shapes = [shape for shape in design.workload.shapes if shape.ebs_volumes]
    if not shapes or not is_assumed(design.origin.assumed, "nodes.pools[].hosts_zonal_volumes"):
        return design
    pods = collect_cluster_pods(design, catalog)
    hosts = {}
    for pool in design.nodes.pools:
        if pool.kind == PoolKind.FARGATE:
            continue
        template = build_node_template(pool, design, catalog, pods)
        if template is None:
            return design
        if any(is_eligible(shape, template) for shape in shapes):
            hosts[f"nodes.pools[{pool.name}].hosts_zonal_volumes"] = True
    return paths.replace(design, hosts)
