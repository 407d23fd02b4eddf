"""Rank what a proposal assumes by its part of the monthly estimate."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.charges import METRIC_CHARGES, Category, Charge
from advisor.cost.lines import Line
from advisor.cost.parts import sum_lines
from advisor.evaluate import Evaluation
from advisor.plan.traffic.replication import BACKUP_TRANSFER_PREFIX, backup_regions
from advisor.recommend.answers.applying import get_question
from advisor.recommend.proposals.proposing import Proposal, Proposals
from advisor.sizing.spare_cost import estimate_spare_cost
from advisor.text import format_dollars, join_words

_MAX_MAJOR: Final = 3
_MIN_MAJOR_USD: Final = 5
ASSUMPTION_HEADER: Final = ("Assumed", "Per month", "Change with")


class PricedAssumption(NamedTuple):
    """Something that the user did not ask for, its monthly cost, and the option that changes it."""

    usd: Decimal
    subject: str
    option: str

    @property
    def row(self) -> tuple[str, str, str]:
        """The cells below ``ASSUMPTION_HEADER``."""
        return self.subject, format_dollars(self.usd), self.option


class _AssumedCharge(NamedTuple):
    question: str
    subject: str
    includes: Callable[[Line], bool]


def _is_volume_backup(line: Line) -> bool:
    is_snapshot = line.charge is Charge.SNAPSHOT_STORAGE and line.category is Category.STORAGE
    return is_snapshot or line.resource.startswith(BACKUP_TRANSFER_PREFIX)


_CHARGES: Final = (
    _AssumedCharge("volume-snapshots", "EBS snapshots{copies}", _is_volume_backup),
    _AssumedCharge(
        "runtime-monitoring",
        "GuardDuty, which you enable manually",
        lambda line: line.charge is Charge.RUNTIME_MONITORING,
    ),
    _AssumedCharge("nat", "Egress through NAT", lambda line: line.category is Category.NAT),
    _AssumedCharge("endpoints", "VPC endpoints", lambda line: line.category is Category.ENDPOINTS),
    _AssumedCharge("metrics", "Managed metrics", lambda line: line.charge in METRIC_CHARGES),
    _AssumedCharge(
        "east-west-traffic", "Cross-AZ traffic", lambda line: line.charge is Charge.CROSS_ZONE_DATA
    ),
    _AssumedCharge(
        "egress-traffic",
        "Traffic to the internet",
        lambda line: line.charge is Charge.INTERNET_DATA,
    ),
)


def split_assumptions(found: Proposals) -> tuple[list[PricedAssumption], list[PricedAssumption]]:
    """Return the first proposal's most expensive assumptions and its others, by falling price."""
    priced = [*_price_spare_nodes(found.first), *price_assumed_charges(found.first.evaluation)]
    if saving := found.graviton_saving_usd:
        priced.append(PricedAssumption(saving, "Nodes with amd64, not Graviton", "--graviton"))
    priced.sort(reverse=True)
    count = sum(each.usd >= _MIN_MAJOR_USD for each in priced[:_MAX_MAJOR])
    return priced[:count], priced[count:]


def price_assumed_charges(evaluation: Evaluation) -> Iterator[PricedAssumption]:
    """Yield the cost lines of each question that the user has not answered."""
    design = evaluation.design
    regions = join_words(backup_regions(design))
    copies = f" and their copies in {regions}" if regions else ""
    logs = _AssumedCharge(
        "log-volume" if design.goals.needs_monitoring else "control-plane-logs",
        "Logs",
        lambda line: line.category is Category.OBSERVABILITY and line.charge not in METRIC_CHARGES,
    )
    for question, subject, includes in (*_CHARGES, logs):
        if includes is _is_volume_backup and not design.workload.stateful_gib:
            continue  # only the backups of etcd are copied
        usd = sum_lines(filter(includes, evaluation.bill.lines))
        if usd and get_question(question).path not in design.origin.given:
            yield PricedAssumption(usd, subject.format(copies=copies), f"ask --answer {question}")


def _price_spare_nodes(proposal: Proposal) -> Iterator[PricedAssumption]:
    evaluation = proposal.evaluation
    if usd := estimate_spare_cost(evaluation, evaluation.scenarios.catalog):
        subject = "Spare nodes for an AZ outage"
        if not (proposal.has_fixed_nodes or proposal.design.workload.shapes):
            subject += ", which need pods that spread across the AZs"
        yield PricedAssumption(usd, subject, "--zone-capacity")
