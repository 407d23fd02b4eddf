"""What accepting every recommendation may replace, and how it lists the changes."""

from types import SimpleNamespace

import pytest

from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE
from advisor.recommend import acceptance
from advisor.recommend.acceptance import derive_recommended, list_net_changes
from advisor.recommend.answers.applying import AnswerContext
from advisor.recommend.derivation_result import AutomaticFix, Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.stages import Choice
from tests.support.tables import EXISTING_SUBNETS, PUBLIC_NODES, named_cases, sizes, workers
from tests.unit.recommend.records import (
    AUTO_MODE,
    ENGINE,
    KARPENTER,
    MANAGED,
    NAT,
    SPOT,
    TOOL,
    UNREAD_MODULE,
    WARNING,
    ask,
    eks,
    get_derivation_context,
    kops,
    mark,
    node_line,
    sketch,
)

TYPES, GROUP = "nodes.pools[workers].instance_types", "nodes.pools[workers]"
CIDR, LAYOUT, ETCD = "network.vpc_cidr", "network.subnet_layout", "etcd.topology"
FIXED_NAT = AnswerContext(fixed={("nat", None): "per-zone"})
EDITED = AnswerContext(edited_groups=frozenset({"workers"}))
PRESET = AnswerContext(is_preset=True)
LABELED = workers(labels={"team": "shop"})
NO_SPOT = {"goals.allow_spot": False}


@pytest.fixture
def read_answers(monkeypatch):
    """Return the answers that the derivation would hold."""
    asked = []

    def derive(given, *_, **__):
        asked.append(given)
        return Derivation(given.design, None, {}, (), None)

    monkeypatch.setattr(acceptance, "fit_budget", derive)
    monkeypatch.setattr(edit_module, "fit_budget", derive)
    monkeypatch.setattr(edit_module, "derive_design", derive)

    def run(design, context=None, *, keep=False):
        run = context or AnswerContext()
        derive_recommended(design, run, get_derivation_context(), keep_answers=keep)
        return asked[-1]

    return run


@named_cases(
    "design, fields, run, stays",
    {
        "an architecture answer": (eks(), [NAT], None, False),
        "a fixed one": (eks(), [NAT], FIXED_NAT, True),
        "a need": (eks(), ["workload.pods"], None, True),
        "the control plane": (eks(), [MANAGED], None, True),
        "the tool": (eks(), [TOOL], None, True),
        "the Regions": (eks(), ["regions.mode"], None, True),
        "the API scheme": (kops(), ["control_plane.api_scheme"], None, True),
        "the IP family": (eks(), ["network.ip_family"], None, True),
        "the load balancer scheme": (eks(), ["load_balancing.scheme"], None, True),
        "the target type": (eks(), ["load_balancing.target_type"], None, True),
        "the egress of existing subnets": (eks(EXISTING_SUBNETS), [NAT], None, True),
        "the nodes' existing subnets": (eks(EXISTING_SUBNETS), [*PUBLIC_NODES], None, True),
        "a transit gateway": (eks({NAT: "external"}), [NAT], None, True),
        "Karpenter": (eks(KARPENTER), [ENGINE], None, False),
        "Auto Mode": (eks(AUTO_MODE), [ENGINE], None, True),
        "a topology that rules out EKS": (kops(), [ETCD], None, True),
        "members that do": (kops(), ["etcd.members"], None, True),
        "a count that does": (kops(), ["control_plane.count"], None, True),
        "a topology beside a tool": (kops(), [ETCD, TOOL], None, False),
        "a topology beside a control plane": (kops(), [ETCD, MANAGED], None, False),
        "the topology of EKS": (eks(), [ETCD], None, False),
        "an instance type": (eks(), [TYPES], None, False),
        "a Spot share": (eks(), [SPOT_SHARE], None, False),
        "another field of the group": (eks(), [GROUP], None, True),
        "a type that this run set": (eks(), [TYPES], EDITED, True),
        "a type of a group that the user set up": (eks(LABELED), [TYPES], None, True),
    },
)
def test_which_answers_of_a_derived_design_stay(read_answers, design, fields, run, stays):
    assert (fields[0] in read_answers(mark(design, *fields), run).fields) is stays


@named_cases("keep", {"they are replaced": False, "they are kept": True})
def test_answers_and_holds_of_earlier_runs(read_answers, keep):
    given = read_answers(mark(eks(), NAT, held=[HELD_TYPES]), keep=keep)
    assert (NAT in given.fields, given.holds_types) == (keep, keep)


ANSWERED_CIDR = {"answers": {("vpc-range", None): ask("vpc-range", "10.0.0.0/16")}}


@named_cases(
    "design, run, fields",
    {
        "a preset": (eks(), PRESET, {TOOL}),
        "a retired tool": (kops({TOOL: "kube-aws"}), PRESET, set()),
        "a fixed answer": (
            eks(),
            AnswerContext(fixed=FIXED_NAT.fixed, is_preset=True),
            {TOOL, NAT},
        ),
        "a fixed count": (
            eks(),
            AnswerContext(fixed={("pool-min", "workers"): 3}, is_preset=True),
            {TOOL},
        ),
        "a preset in a VPC": (eks(EXISTING_SUBNETS), PRESET, {TOOL, "network.subnets"}),
        "a preset's answered CIDR": (
            eks(),
            AnswerContext(is_preset=True, **ANSWERED_CIDR),
            {TOOL, CIDR},
        ),
        "a file": (eks(), None, {TOOL, CIDR, "network.non_masquerade_cidr", LAYOUT}),
        "a file's answered CIDR": (
            eks(),
            AnswerContext(**ANSWERED_CIDR),
            {TOOL, CIDR, "network.non_masquerade_cidr"},
        ),
        "a file's fixed CIDR": (
            eks(),
            AnswerContext(fixed={("vpc-range", None): "10.0.0.0/16"}),
            {TOOL, CIDR, "network.non_masquerade_cidr"},
        ),
    },
)
def test_what_a_design_without_a_record_holds(read_answers, design, run, fields):
    assert read_answers(design, run).fields == {MANAGED} | fields


@named_cases(
    "changes, run, keep, holds_groups",
    {
        "plain groups": ({}, None, False, False),
        "the answers are kept": ({}, None, True, True),
        "this run edited them": ({}, EDITED, False, True),
        "the user set them up": (LABELED, None, False, True),
        "the cluster exists": ({"origin.exists": True}, None, False, True),
    },
)
def test_node_groups_of_a_design_without_a_record(read_answers, changes, run, keep, holds_groups):
    given = read_answers(eks(changes), run, keep=keep)
    assert (given.holds_groups, NAT in given.fields) == (holds_groups, keep)


@named_cases(
    "changes, run, percent",
    {
        "Spot is allowed": ({}, None, 100),
        "Spot is ruled out": (NO_SPOT, None, 0),
        "a fixed answer misses the need": (
            NO_SPOT,
            AnswerContext(fixed={("pool-spot", "workers"): 100}),
            100,
        ),
    },
)
def test_a_missed_need_is_met_first(read_answers, changes, run, percent):
    assert read_answers(eks(SPOT, changes), run).design.nodes.pools[0].spot_percent == percent


def list_changes(before, after, choices=(), run=None, concessions=(), fixes=(), **stated):
    chosen = {question: Choice(value, "Why.") for question, value in dict(choices).items()}
    evaluation = sketch(2000, after, lines=[node_line(500)], **stated)
    context = get_derivation_context()._replace(
        evaluate=lambda d: sketch(1000, d, lines=[node_line(300)])
    )
    derivation = Derivation(after, evaluation, chosen, concessions, evaluation, fixes)
    row = SimpleNamespace(cost_change=SimpleNamespace(shown_usd=-70))
    return list_net_changes(before, derivation, run or AnswerContext(), lambda *_: row, context)


SINGLE = {NAT: "single"}


@named_cases(
    "before, after, choices, run, changes",
    {
        "nothing changes": (eks(), eks(), {"nat": "per-zone"}, None, []),
        "a choice": (eks(), eks(SINGLE), {"nat": "single"}, None, [("nat", -70)]),
        "a choice that was not taken": (eks(), eks(SINGLE), {"nat": "regional"}, None, []),
        "a fixed answer": (eks(), eks(SINGLE), {"nat": "single"}, FIXED_NAT, []),
        "the nodes, at their own price": (
            eks(),
            eks(sizes(6, 6, 6)),
            {},
            None,
            [("node-groups", 200)],
        ),
        "a need is met": (
            eks(NO_SPOT, SPOT),
            eks(NO_SPOT),
            {},
            None,
            [("spot", None), ("node-groups", 200)],
        ),
        "a need was met before": (eks(NO_SPOT), eks(NO_SPOT), {}, None, []),
        "a need is still missed": (eks(NO_SPOT, SPOT), eks(NO_SPOT, SPOT), {}, None, []),
    },
)
def test_net_changes(before, after, choices, run, changes):
    found = list_changes(before, after, choices, run)
    assert [(each.decision.id, each.change_usd) for each in found] == changes


FLOW_LOGS, DNS_REPLICAS = "network.flow_logs", "network.dns.replicas"
FIXED = {FLOW_LOGS: True, DNS_REPLICAS: 5}


@named_cases(
    "after, fields_by_fix, changes",
    {
        "a field with a question": (FIXED, [[FLOW_LOGS]], [("VPC Flow Logs", 40)]),
        "a field without one": (FIXED, [[DNS_REPLICAS]], [("CoreDNS replicas", 40)]),
        "two fields have one cost": (
            FIXED,
            [[FLOW_LOGS, DNS_REPLICAS]],
            [("VPC Flow Logs", 40), ("CoreDNS replicas", 0)],
        ),
        "a field that is fixed twice": (FIXED, [[FLOW_LOGS], [FLOW_LOGS]], [("VPC Flow Logs", 40)]),
        "a field that had this value before": ({}, [[FLOW_LOGS]], []),
        "a field that is listed as an answer": (SINGLE, [[NAT]], [("NAT gateways", -70)]),
    },
)
def test_automatic_fixes_are_listed(after, fields_by_fix, changes):
    fixes = [AutomaticFix(WARNING, fields, sketch(100), sketch(140)) for fields in fields_by_fix]
    found = list_changes(eks(), eks(after), {"nat": "single"}, fixes=fixes)
    assert [(each.decision.title, each.change_usd) for each in found] == changes


WORKLOAD, AGAIN = "They run the workload and meet your goals.", "3 x m6i.large, planned again"


@named_cases(
    "after, concessions, label, reason",
    {
        "more nodes": (sizes(6, 6, 6), (), "6 x m6i.large", WORKLOAD),
        "more nodes on another platform": (
            sizes(6, 6, 6) | KARPENTER,
            (),
            "6 x m6i.large, without spare nodes for an AZ outage",
            WORKLOAD,
        ),
        "another platform": (
            KARPENTER,
            (),
            f"{AGAIN}, without spare nodes for an AZ outage",
            "They move to the new node platform.",
        ),
        "other limits": (
            sizes(3, 3, 9),
            (),
            AGAIN,
            "Their size limits follow the workload: workers 3 to 9.",
        ),
        "a budget": (
            sizes(6, 6, 6),
            ("a", "b"),
            "6 x m6i.large",
            WORKLOAD,  # the notes of the edit name the concessions
        ),
    },
)
def test_changed_nodes(after, concessions, label, reason):
    (change,) = list_changes(eks(), eks(after), concessions=concessions)
    assert (change.recommendation.label, change.recommendation.reason) == (label, reason)


@named_cases(
    "before, after, has_caution",
    {
        "enabled": (False, True, True),
        "still on": (True, True, False),
        "still off": (False, False, False),
    },
)
def test_new_prefix_delegation_is_named(before, after, has_caution):
    path = "network.prefix_delegation"
    (change,) = list_changes(eks({path: before}), eks({path: after}, sizes(6, 6, 6)))
    assert bool(change.recommendation.caution) is has_caution


def test_the_price_of_the_nodes_is_unknown_beside_a_new_gap():
    (change,) = list_changes(eks(), eks(sizes(6, 6, 6)), omitted=[UNREAD_MODULE])
    assert change.change_usd is None
