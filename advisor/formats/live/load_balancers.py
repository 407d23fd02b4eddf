"""Read the load balancers that Kubernetes has created, which no configuration file shows."""

from __future__ import annotations

from collections import Counter
from typing import Any, Final

from advisor.formats.aws.reading.load_balancers import GATEWAY_TYPE, KINDS_BY_TYPE
from advisor.formats.importing.billable_resources import describe_billable_resource
from advisor.formats.live.context import RunningCluster, get_tag
from advisor.formats.reader_context import DesignRecorder, DocumentView
from advisor.model.vocabulary import (
    IngressController,
    LoadBalancerController,
    LoadBalancerKind,
    Scheme,
)

_CONTROLLER_TAG: Final = "elbv2.k8s.aws/cluster"
_INGRESS_TAG: Final = "ingress.k8s.aws/stack"


def find_controller_load_balancer(running: RunningCluster) -> DocumentView | None:
    """Return a load balancer that the AWS Load Balancer Controller created."""
    balancers = running.get_resources("loadBalancer").values()
    return next(
        (view for view in balancers if get_tag(view, _CONTROLLER_TAG) == running.name), None
    )


def read_load_balancers(running: RunningCluster, record: DesignRecorder) -> None:
    """Record the number, type and scheme of the cluster's load balancers."""
    if (created := find_controller_load_balancer(running)) is not None:
        reason = "load balancers have the AWS Load Balancer Controller tag"
        controller = LoadBalancerController.AWS_LBC.value
        record.infer("load_balancing.controller", controller, created.place, reason)
    if running.was_fully_read("loadBalancer"):
        place = running.responses.get("loadBalancer").place
        balancers = []
        for name, view in running.get_resources("loadBalancer").items():
            if view.get("Type").text() == GATEWAY_TYPE:
                record.add_gap(describe_billable_resource(f"Gateway Load Balancer {name}"))
            else:
                balancers.append(view)
        for key, (value, reason) in _describe_load_balancers(balancers).items():
            record.infer(f"load_balancing.{key}", value, place, reason)


def _describe_load_balancers(balancers: list[DocumentView]) -> dict[str, tuple[Any, str]]:
    """Return each field below ``load_balancing`` with its value and reason."""
    if not balancers:
        reason = "no load balancer has the cluster's tags"
        return {"kind": (LoadBalancerKind.NONE.value, reason), "count": (0, reason)}
    kinds = Counter(
        KINDS_BY_TYPE.get(view.get("Type").text() or "", LoadBalancerKind.CLB) for view in balancers
    )
    counts = ", ".join(f"{number} {kind.value}" for kind, number in sorted(kinds.items()))
    public = sum(view.get("Scheme").text() == "internet-facing" for view in balancers)
    fields: dict[str, tuple[Any, str]] = {
        "kind": (
            max(sorted(kinds), key=kinds.__getitem__).value,
            f"the most common type among the cluster's load balancers: {counts}",
        ),
        "count": (len(balancers), "load balancers with the cluster's tags"),
        "scheme": (
            (Scheme.PUBLIC if public else Scheme.INTERNAL).value,
            f"internet-facing load balancers: {public} of {len(balancers)}",
        ),
    }
    if any(get_tag(view, _INGRESS_TAG) is not None for view in balancers):
        reason = "at least one load balancer was created for an Ingress"
        fields["ingress"] = (IngressController.ALB.value, reason)
    return fields
