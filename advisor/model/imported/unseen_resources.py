"""The resources that a design has by default, but of which its input shows no sign.

They are not planned, so they are neither priced nor drawn. Their fields keep the defaults, because
an export needs a value.
"""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.vocabulary import IngressController, Logging, Metrics

LOAD_BALANCERS: Final = "ingress load balancers"
WORKLOAD_LOGS: Final = "workload logs"
LOAD_BALANCER_FIELDS: Final = (
    "load_balancing.kind",
    "load_balancing.count",
    "load_balancing.scheme",
)


def is_load_balancer_unseen(design: Design) -> bool:
    """Return whether nothing says if the applications have a load balancer."""
    if not all(is_stand_in(design, f"load_balancing.{field}") for field in ("kind", "count")):
        return False
    # The chart of an ingress controller creates one by default.
    has_no_ingress = design.load_balancing.ingress == IngressController.NONE
    return has_no_ingress or is_stand_in(design, "load_balancing.ingress")


def are_workload_logs_unseen(design: Design) -> bool:
    """Return whether nothing says if the logs of pods leave the cluster."""
    if not all(is_stand_in(design, p) for p in ("observability.logging", "workload.log_gb_month")):
        return False
    # The CloudWatch Observability add-on sends them by default.
    has_no_agent = design.observability.metrics != Metrics.CLOUDWATCH
    return has_no_agent or is_stand_in(design, "observability.metrics")


def get_log_destination(design: Design) -> Logging | None:
    """Return where the logs of pods go, or None if they are unseen."""
    return None if are_workload_logs_unseen(design) else design.observability.logging


def list_unseen_resources(design: Design) -> tuple[str, ...]:
    """Name the unseen resources, for the note next to a total."""
    unseen = {
        LOAD_BALANCERS: is_load_balancer_unseen(design),
        WORKLOAD_LOGS: are_workload_logs_unseen(design),
    }
    return tuple(name for name, is_unseen in unseen.items() if is_unseen)
