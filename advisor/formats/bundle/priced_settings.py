"""Give a verdict to each priced setting that neither the target nor an add-on reports.

Without one, a setting that changes the estimate would count as unused and go unmentioned.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.addons.addon import Installation
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE
from advisor.formats.bundle.smoke_script import SMOKE
from advisor.formats.coverage import Verdict, approximated, expressed, not_expressible
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import WITHOUT_NAT
from advisor.model.vocabulary import (
    Cni,
    ImageFamily,
    Interruption,
    LoadBalancerKind,
    Logging,
    OperatingSystem,
    PoolKind,
)

_BUILT_IN: Final = "built into EKS"


def assess_priced_settings(
    design: Design, installation: Installation
) -> Iterator[tuple[str, Verdict]]:
    """Yield the verdicts to use for fields that have no other."""
    yield from _assess_built_in_features(design)
    yield from _assess_load_balancers(design, installation)
    for pool in design.nodes.pools:
        if pool.kind in (PoolKind.KARPENTER, PoolKind.AUTO_MODE, PoolKind.FARGATE):
            note = "nodes are launched for pending pods, so their number and cost follow your load"
            target = "" if pool.kind == PoolKind.FARGATE else SMOKE
            yield f"nodes.pools[{pool.name}].desired", approximated(target, note)
        if pool.image_family == ImageFamily.WINDOWS and pool.os == OperatingSystem.LINUX:
            note = "the node group's operating system is Linux, so it gets no Windows AMI"
            yield f"nodes.pools[{pool.name}].image_family", approximated("", note)
    if design.network.nat.gateway_id and design.network.nat.mode in WITHOUT_NAT:
        note = f"the NAT mode is {design.network.nat.mode}, so no route leads to this NAT gateway"
        yield "network.nat.gateway_id", approximated("", note)
    retention = "observability.log_retention_days"
    if design.observability.logging == Logging.CLOUDWATCH:
        yield retention, not_expressible("set this retention on the log group of your applications")
    elif design.network.flow_logs:
        yield retention, expressed(ADDON_STACK_FILE)
    if design.workload.stateful_gib:
        note = f"create a StorageClass for the {design.storage.volume_type} volumes in the estimate"
        if not design.storage.default_class or not (
            design.storage.ebs_csi or uses_auto_mode(design)
        ):
            yield "storage.volume_type", not_expressible(note)


def _assess_built_in_features(design: Design) -> Iterator[tuple[str, Verdict]]:
    if not design.control_plane.managed:
        return
    if design.autoscaling.interruption == Interruption.MANAGED:
        note = "EKS drains interrupted nodes of managed node groups and Auto Mode"
        yield "autoscaling.interruption", expressed(_BUILT_IN, note)
    if uses_auto_mode(design):
        included = expressed(_BUILT_IN, "Auto Mode includes this")
        if design.network.cni == Cni.AMAZON_VPC:
            yield "network.cni", included
        if design.storage.ebs_csi:
            yield "storage.ebs_csi", included


def _assess_load_balancers(
    design: Design, installation: Installation
) -> Iterator[tuple[str, Verdict]]:
    wanted = design.load_balancing
    created = any(addon.address for addon in installation.addons)
    if wanted.kind == LoadBalancerKind.NONE or not wanted.count:
        if created:
            note = "the ingress needs a load balancer, which the cost estimate does not include"
            yield (
                "load_balancing.count" if wanted.count == 0 else "load_balancing.kind",
                (approximated("", note)),
            )
        elif wanted.kind != LoadBalancerKind.NONE:
            note = "load_balancing.count is 0, so the export creates no load balancer"
            for name in ("kind", "count", "scheme"):
                yield f"load_balancing.{name}", approximated("", note)
    elif created:
        note = "the ingress option determines the type of load balancer, whose price may differ"
        yield "load_balancing.kind", approximated("", note)
        if not wanted.cross_zone:
            note = "an Application Load Balancer always distributes requests across AZs"
            yield "load_balancing.cross_zone", approximated("", note)
    else:
        for name in ("kind", "count", "scheme", "target_type", "cross_zone", "readiness_gates"):
            if value := getattr(wanted, name):
                note = f"the export creates no load balancer; the estimate assumes {value}"
                yield f"load_balancing.{name}", not_expressible(note)
