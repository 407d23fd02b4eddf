"""Words the offer of topology-aware routing."""

from __future__ import annotations

import shlex

from advisor.evaluate import Evaluation
from advisor.model.vocabulary import Cni, KubeProxy
from advisor.plan.traffic.usage import is_usage_assumed
from advisor.recommend.proposals.routing_offer import estimate_routing_saving
from advisor.text import format_dollars


def describe_routing_offer(evaluation: Evaluation, reference: str = "DESIGN") -> str:
    """Return the saving, its conditions and the command that accepts it; empty without an offer."""
    design, catalog = evaluation.design, evaluation.scenarios.catalog
    saving = estimate_routing_saving(evaluation, catalog)
    if saving is None:
        return ""
    traffic = f"{design.workload.east_west_gb_month:,} GB"
    if is_usage_assumed(design, "east_west_gb_month"):
        traffic = f"an estimated {traffic}"
    conditions = "Each busy Service needs trafficDistribution, and pods spread evenly over the AZs."
    network = design.network
    if network.cni in (Cni.CILIUM, Cni.CILIUM_ENI) and network.kube_proxy is KubeProxy.OFF:
        conditions += " Cilium needs loadBalancer.serviceTopology."
    return (
        f"Not in the total: topology-aware routing would save about {format_dollars(saving)}/month "
        f"on {traffic} between pods, if that goes through Services. {conditions} To accept: "
        f"k8s-advisor ask {shlex.quote(reference)} --answer zone-aware-routing=true --no-input"
    )
