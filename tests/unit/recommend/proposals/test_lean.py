"""A small production workload also gets a lean design, which says what it gives up."""

from decimal import Decimal

from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.proposals.lean import is_worth_offering, list_lean_answers
from advisor.report.search.priced_assumptions import price_assumed_charges
from advisor.report.wording.lean import list_lean_losses, summarize_lean_design
from tests.support.tables import named_cases, workers
from tests.unit.recommend.records import NAT, TWO_ZONES, derive, eks, give, kops

GOAL, GUARDDUTY = "goals.survive_zone_loss", "security.runtime_monitoring"
FLOW_LOGS, VCPUS = "network.flow_logs", "workload.cpu_requests_vcpus"
FULL = {GOAL: True, GUARDDUTY: True, FLOW_LOGS: True, NAT: "per-zone", VCPUS: 10}
THREE = workers(min=3, desired=3)
LEAN = {GOAL: False, FLOW_LOGS: False, NAT: "single"}


@named_cases(
    "design, given, changed",
    {
        "small": (eks(FULL), {}, set(LEAN)),
        "too large": (eks(FULL, {VCPUS: 10.1}), {}, set()),
        "staging": (eks(FULL, {"goals.environment": "staging"}), {}, set()),
        "self-managed": (kops(FULL), {}, set()),
        "must survive an AZ outage": (eks(FULL), {GOAL: True}, set()),
        "a given capacity": (eks(FULL), {CAPACITY_FIELD: "wait"}, set()),
        "need not survive one": (eks(FULL, {GOAL: False}), {GOAL: False}, set(LEAN) - {GOAL}),
        "a given answer stays": (eks(FULL), {FLOW_LOGS: True}, set(LEAN) - {FLOW_LOGS}),
        "no egress": (eks(FULL, {NAT: "none"}), {}, set(LEAN) - {NAT}),
        "an existing VPC": (eks(FULL, {"network.vpc_id": "vpc-1"}), {}, set(LEAN) - {NAT}),
    },
)
def test_lean_answers(design, given, changed):
    assert list_lean_answers(design, give(given)) == {path: LEAN[path] for path in changed}


def test_it_must_save_15_percent():
    assert is_worth_offering(Decimal(850), Decimal(1000))
    assert not is_worth_offering(Decimal(851), Decimal(1000))


@named_cases(
    "changes, loss",
    {
        "the AZ goal": ({GOAL: False}, "spare nodes for an AZ outage"),
        "an AZ": (TWO_ZONES, "a third AZ"),
        "two nodes": (workers(min=2, desired=2), "a third node"),
        "gateways": ({NAT: "single"}, "a NAT gateway in each AZ"),
        "flow logs": ({FLOW_LOGS: False}, "VPC Flow Logs"),
    },
)
def test_each_loss_is_named(changes, loss):
    lean, first = eks(FULL, THREE, changes), eks(FULL, THREE)
    assert list_lean_losses(lean, first) == [loss]
    assert ("AZ failure" in summarize_lean_design(lean, first)) is (GOAL in changes)


@named_cases(
    "answers, is_assumed",
    {
        "no answer": ({}, False),
        "PCI": ({"goals.compliance": ["pci"]}, True),
        "on": ({GUARDDUTY: True}, False),
        "off": ({GUARDDUTY: False}, False),
    },
)
def test_only_an_unanswered_charge_is_an_assumption(answers, is_assumed):
    options = [each.option for each in price_assumed_charges(derive(answers).evaluation)]
    assert ("ask --answer runtime-monitoring" in options) is is_assumed


def test_the_price_of_snapshots_includes_their_copies():
    volumes = {"workload.stateful_gib": 12288, "workload.stateful_volumes": 3}
    kept, dropped = derive(volumes), derive(volumes | {"storage.snapshots": False})
    largest = max(price_assumed_charges(kept.evaluation))
    assert largest.subject.startswith("EBS snapshots and their copies in ")
    assert largest.usd == kept.evaluation.bill.total - dropped.evaluation.bill.total
