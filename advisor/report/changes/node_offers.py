"""Word the offers to keep the nodes of an exported folder, or to derive them again."""

from __future__ import annotations

from typing import TYPE_CHECKING

from advisor.report.layout.screen import Screen
from advisor.report.wording.totals import format_monthly_total
from advisor.text import format_dollars

if TYPE_CHECKING:
    from advisor.actions.export.node_offers import KeptNodesOffer, NewNodesOffer


def describe_kept_nodes(offer: KeptNodesOffer) -> str:
    """Say why the nodes would be replaced, and what keeping them costs."""
    total = format_monthly_total(offer.evaluation.bill, format_dollars)
    return (
        "None of your answers needs new nodes: only values that follow from them have moved. On "
        f"the nodes of the earlier export, the design costs {total}."
    )


def format_kept_nodes(offer: KeptNodesOffer, reference: str, screen: Screen) -> list[str]:
    """Return the offer with the command that takes it."""
    answers = (word for key, text in offer.answers for word in ("--answer", f"{key}={text}"))
    arguments = ("ask", reference, *answers, "--keep-answers", "--no-input")
    return [
        *screen.wrap(describe_kept_nodes(offer)),
        *screen.format_command("To keep them, export again after", *arguments),
    ]


def format_derivation(offer: NewNodesOffer, reference: str, screen: Screen) -> list[str]:
    """Return the offer with the command that takes it."""
    total = format_monthly_total(offer.evaluation.bill, format_dollars)
    if not offer.releases_nodes:
        text = f"The design has errors that its answers do not need. Without them it costs {total}."
    elif offer.is_needed:
        text = (
            f"The design keeps nodes or ranges that cannot run its workload. Others cost {total}."
        )
    else:
        text = f"The design keeps its node platform and instance types. Others would cost {total}."
    if offer.transition.irreversible_fields:
        text += " That needs a new cluster."
    elif offer.transition.replaces_nodes:
        text += " That replaces nodes."
    release = ("--answer", "cluster-exists=false") if offer.releases_nodes else ()
    arguments = ("ask", reference, *release, "--recommended", "--keep-answers")
    return [*screen.wrap(text), *screen.format_command("To derive it again", *arguments)]
