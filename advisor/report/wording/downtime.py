"""Downtime figures, worded the same way in every front end.

The total is the estimated workload downtime per year (base case) with its availability percentage.
It rests on assumed rates, so default views show failure scenarios instead. All inputs are minutes
per year.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from advisor.availability import MINUTES_PER_YEAR
from advisor.availability.inputs import list_failover_steps
from advisor.plan.traffic.replication import list_additional_cluster_regions

if TYPE_CHECKING:
    from advisor.availability import Availability
    from advisor.evaluate import Evaluation

WORKLOAD_LABEL: Final = "Workload downtime"
DESIGN_SHARE_LABEL: Final = "Design-dependent share"
"""The part of a total that remains after Region outages and common-cause failures."""
API_LABEL: Final = "API downtime"
DATA_LABEL: Final = "Data unavailability"
NO_WORKERS: Final = "n/a (no worker nodes)"
SMALLEST_SHOWN: Final = 0.05
"""Smaller figures are shown as `<0.1 min/yr`, and smaller changes as no change."""

_WHOLE_MINUTES_FROM: Final = 9.95


def get_workload_minutes(availability: Availability) -> float | None:
    """Return the headline number, or None if the design has no worker nodes."""
    serving = availability.serving
    return serving.estimate.base if serving.applies else None


def format_minutes(minutes: float) -> str:
    """Return the number without its unit: `39`, `0.3` or `<0.1`."""
    if minutes <= 0:
        return "0"
    if minutes < SMALLEST_SHOWN:
        return "<0.1"
    return f"{minutes:.1f}" if minutes < _WHOLE_MINUTES_FROM else f"{minutes:,.0f}"


def format_downtime(minutes: float) -> str:
    """Return `39 min/yr`, `0.3 min/yr` or `<0.1 min/yr`."""
    return f"{format_minutes(minutes)} min/yr"


def format_percent(minutes: float) -> str:
    """Return the availability that corresponds to this downtime: `99.993%`."""
    percent = max(0.0, 100 * (1 - minutes / MINUTES_PER_YEAR))
    text = f"{percent:.3f}"
    if text == "100.000":
        return ">99.999%"
    # 99.9897% rounded to 99.990% would appear to meet a 99.99% target.
    if text.endswith("0") and float(text) > round(percent, 4):
        text = f"{percent:.4f}"
    return f"{text}%"


def format_with_percent(minutes: float) -> str:
    """Return `39 min/yr (99.993%)`."""
    return f"{format_downtime(minutes)} ({format_percent(minutes)})"


def format_headline(availability: Availability) -> str:
    """Return the headline without a label: `39 min/yr (99.993%)`."""
    minutes = get_workload_minutes(availability)
    return NO_WORKERS if minutes is None else format_with_percent(minutes)


def format_labelled_headline(availability: Availability) -> str:
    """Return `Workload downtime: 39 min/yr (99.993%)`."""
    return f"{WORKLOAD_LABEL}: {format_headline(availability)}"


def format_api_downtime(availability: Availability) -> str:
    """Return the total downtime of the Kubernetes API: `API downtime: 24 min/yr (99.995%)`."""
    return f"{API_LABEL}: {format_with_percent(availability.api.estimate.base)}"


def format_change(minutes: float, subject: str) -> str:
    """Word a difference (after minus before): `0.8 min/yr more downtime`.

    The result has no sign, because `+0.8` next to an availability label reads as a gain.
    """
    if abs(minutes) < SMALLEST_SHOWN:
        return f"no change in {subject}"
    direction = "more" if minutes > 0 else "less"
    return f"{format_downtime(abs(minutes))} {direction} {subject}"


def headline_data(availability: Availability) -> dict[str, Any] | None:
    """Return the headline for JSON, or None if the design has no worker nodes."""
    minutes = get_workload_minutes(availability)
    if minutes is None:
        return None
    return {
        "minutes_per_year": round(minutes, 6),
        "availability_percent": round(100 * (1 - minutes / MINUTES_PER_YEAR), 6),
        "text": format_with_percent(minutes),
    }


def describe_failover(evaluation: Evaluation) -> str:
    """Explain how a cluster in another Region affects the estimate; empty if there is none."""
    regions = list_additional_cluster_regions(evaluation.design)
    outage = evaluation.availability.serving.term("region")
    if not regions or outage is None:
        return ""
    if not list_failover_steps(evaluation.design):
        return f"Workload downtime counts no failover, because {regions[0]} lacks the data."
    minutes = outage.minutes_each
    duration = "" if minutes is None else f", assumed to take {minutes:.0f} min"
    return (
        f"Workload downtime includes failover to {' or '.join(regions)}{duration}. Failover "
        f"shortens Region outages and the common-cause failures that affect only one cluster. The "
        f"API and data figures cover the primary cluster only."
    )
