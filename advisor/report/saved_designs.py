"""List saved designs with their price and the answers that tell them apart."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final

from advisor.errors import AdvisorError
from advisor.model.text import printable
from advisor.recommend.main_answers import list_main_answers
from advisor.report.wording.totals import format_total
from advisor.text import format_whole_dollars, shorten_list

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.report.layout.screen import Screen
    from advisor.session import DesignEvaluator
    from advisor.store.designs import DesignListEntry

_ALWAYS: Final = ("Region", "Size", "Nodes")
_MAX_ANSWERS: Final = 4


def format_saved_designs(
    entries: Sequence[DesignListEntry], evaluate: DesignEvaluator, screen: Screen
) -> list[str]:
    """Return one line for each design. One that cannot be read or priced has the reason."""
    evaluations: dict[str, Evaluation] = {}
    problems = {entry.name: entry.problem for entry in entries if entry.problem}
    for entry in entries:
        if entry.design is not None:
            try:
                evaluations[entry.name] = evaluate(entry.design)
            except AdvisorError as problem:
                problems[entry.name] = problem
    descriptions = _describe_designs(evaluations)
    rows = []
    for entry in entries:
        if entry.name in problems:
            price, about = "", f"! {printable(problems[entry.name].message.splitlines()[0], 200)}"
        else:
            bill = evaluations[entry.name].bill
            price = (
                f"{format_total(bill, format_whole_dollars)}/month" if bill.total else "not priced"
            )
            about = descriptions[entry.name]
        rows.append((entry.name, f"{entry.modified.astimezone():%Y-%m-%d %H:%M}", price, about))
    return screen.format_records((), rows, right={2})


def _describe_designs(evaluations: Mapping[str, Evaluation]) -> dict[str, str]:
    """Describe each design by name, against the others of its tool or else against all."""
    answers = {name: _list_answers(each) for name, each in evaluations.items()}
    tools = {name: each.design.provisioner.tool for name, each in evaluations.items()}
    descriptions = {}
    for name, own in answers.items():
        peers = [answers[other] for other in answers if tools[other] is tools[name]]
        if len(peers) == 1:
            peers = list(answers.values())
        basics = ", ".join((tools[name].value, *(own[title] for title in _ALWAYS if title in own)))
        rare = shorten_list(_list_rare_answers(own, peers), _MAX_ANSWERS)
        parts = (basics, *rare, evaluations[name].design.title)
        descriptions[name] = printable("; ".join(filter(None, parts)), 300)
    return descriptions


def _list_answers(evaluation: Evaluation) -> dict[str, str]:
    """Return the main answers and the Kubernetes version, by title."""
    design = evaluation.design
    answers = list_main_answers(design, evaluation.scenarios.catalog)
    return {each.title: each.text for each in answers} | {"Kubernetes": design.kubernetes.version}


def _list_rare_answers(own: Mapping[str, str], peers: Sequence[Mapping[str, str]]) -> list[str]:
    """Return the answers that at most half of ``peers`` share, which include ``own``."""
    rare = []
    for title, text in own.items():
        sharing = sum(peer.get(title) == text for peer in peers)
        if title not in _ALWAYS and 2 * sharing <= len(peers):
            rare.append(f"{title}: {text}")
    return rare
