"""Word the controls of the regulated baseline, and what it costs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any, Final

from advisor.evaluate import Evaluation
from advisor.model.needs.frameworks import name_frameworks
from advisor.model.vocabulary import Framework
from advisor.rules.control_status import ControlResult, ControlStatus
from advisor.rules.controls import STANDARD_NAMES, Control, ControlSource
from advisor.text import format_dollars, join_words

_LIMITS: Final = (
    "These controls are a sample, and describe the configuration only. Processes, the AWS account, "
    "RBAC objects and your applications are out of scope."
)


def label_status(status: ControlStatus) -> str:
    """Return a status in words."""
    return status.value.replace("-", " ")


def count_statuses(results: Sequence[ControlResult]) -> str:
    """Count the controls by status, as in ``14 met, 1 missed, 5 manual``."""
    counts = Counter(result.status for result in results)
    return ", ".join(f"{counts[s]} {label_status(s)}" for s in ControlStatus if counts[s])


def summarize_controls(evaluation: Evaluation) -> str:
    """Name the frameworks and count the controls, in one line without a period."""
    frameworks = name_frameworks(evaluation.frameworks)
    return f"Controls for {frameworks}: {count_statuses(evaluation.controls)}"


def format_control_ids(control: Control, frameworks: Sequence[str]) -> str:
    """Return the IDs of a control in these frameworks, in Security Hub and in the CIS benchmark."""
    selected = control.select_ids(frameworks)
    return "; ".join(f"{STANDARD_NAMES[name]} {', '.join(ids)}" for name, ids in selected.items())


def explain_status(result: ControlResult) -> str:
    """Say why a control is not met, with the rules that report it."""
    return f"{result.detail} See {join_words(result.rules)}." if result.rules else result.detail


def describe_control_limits(evaluation: Evaluation) -> str:
    """Say what the list of controls leaves to the reader."""
    sentences = [_LIMITS]
    if Framework.HIPAA in evaluation.frameworks:
        sentences.append("HIPAA also needs a business associate addendum with AWS.")
    return " ".join(sentences)


def list_control_sources(results: Sequence[ControlResult]) -> list[ControlSource]:
    """Return the sources of the controls, each once."""
    return list(dict.fromkeys(source for result in results for source in result.control.sources))


def describe_regulated_cost(evaluation: Evaluation) -> str:
    """Say what the regulated baseline adds per month; empty if the design has none."""
    if not evaluation.design.goals.compliance:
        return ""
    from advisor.recommend.edits.regulated_baseline import estimate_regulated_cost  # slow to import

    added = estimate_regulated_cost(evaluation)
    if added is None:
        return "The cost of the regulated baseline is unknown, because prices are missing."
    # An internal API load balancer saves its public IP addresses.
    amount = f"adds {format_dollars(added)}/month" if added > 0 else "adds no cost"
    return f"The regulated baseline {amount}, excluding your private access to the API."


def regulated_cost_data(evaluation: Evaluation) -> dict[str, str | None]:
    """Return what the regulated baseline adds for JSON; nothing if the design has none."""
    if not evaluation.design.goals.compliance:
        return {}
    from advisor.recommend.edits.regulated_baseline import estimate_regulated_cost  # slow to import

    added = estimate_regulated_cost(evaluation)
    return {"regulated_baseline_usd": None if added is None else str(added)}


def controls_data(evaluation: Evaluation) -> list[dict[str, Any]]:
    """Return the controls for JSON."""
    return [
        {
            "id": result.control.id,
            "title": result.control.title,
            "status": result.status.value,
            "detail": result.detail or None,
            "findings": list(result.rules),
            "ids": {
                standard: list(ids)
                for standard, ids in result.control.select_ids(evaluation.frameworks).items()
            },
            "sources": [source._asdict() for source in result.control.sources],
        }
        for result in evaluation.controls
    ]
