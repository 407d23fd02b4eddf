"""Which earlier answers a later one displaces, and when they return."""

from types import SimpleNamespace

import pytest

from advisor.errors import DesignError
from advisor.model import paths
from advisor.model.derived_fields import SPOT_SHARE, list_given_fields, update_origin
from advisor.model.design import SetAside
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.edits.existing_vpc import move_into_vpc
from advisor.recommend.edits.set_aside import restore_answers, restore_vpc, set_answers_aside
from tests.support.tables import EXISTING_SUBNETS, A, B, C, named_cases, workers
from tests.unit.recommend.records import (
    CATALOG,
    EXISTS,
    IMPORTED,
    NAT,
    SPOT,
    TOOL,
    TWO_ZONES,
    ZONES,
    ask,
    assumed,
    eks,
    get_derivation_context,
    mark,
    read,
    reject_workload,
)

REGION, VPC, SUBNETS = "placement.region", "network.vpc_id", "network.subnets"
KIND, INGRESS, CNI = "load_balancing.kind", "load_balancing.ingress", "network.cni"
IRELAND = {REGION: "eu-west-1", ZONES: ["eu-west-1a", "eu-west-1b", "eu-west-1c"]}
ALB, TRAEFIK = {KIND: "alb"}, {INGRESS: "traefik"}
TWO_ZONES_OF_THE_VPC = TWO_ZONES | {
    VPC: "vpc-1",
    SUBNETS: [subnet for subnet in EXISTING_SUBNETS[SUBNETS] if subnet["zone"] != C],
}
IN_VPC = mark(eks(EXISTING_SUBNETS), VPC, SUBNETS)
WHOLE_VPC = read(IN_VPC, (REGION, ZONES, VPC, SUBNETS))


def entry(values=None, *implied):
    return SetAside(values=values or {}, implied=implied)


def with_entries(design, entries):
    return update_origin(design, set_aside=entries)


@named_cases(
    "before, after, expected",
    {
        "nothing else was given": (mark(eks(ALB)), mark(eks(TRAEFIK), INGRESS), None),
        "another answer stays": (mark(eks(), NAT), mark(eks(TRAEFIK), NAT, INGRESS), None),
        "the answer replaces its own": (mark(eks(), INGRESS), mark(eks(TRAEFIK), INGRESS), None),
        "an answer is dropped": (
            mark(eks(), KIND),
            mark(eks(TRAEFIK), INGRESS),
            entry({KIND: "nlb"}),
        ),
        "an answer is changed": (
            mark(eks(ALB), KIND),
            mark(eks(TRAEFIK), KIND, INGRESS),
            entry(ALB),
        ),
        "the earlier answer to the question comes along": (
            mark(eks(ALB, {INGRESS: "alb"}), KIND, INGRESS),
            mark(eks(TRAEFIK), INGRESS),
            entry(ALB | {INGRESS: "alb"}),
        ),
        "it forces a tool": (mark(eks()), mark(eks(TRAEFIK), INGRESS, TOOL), entry({}, TOOL)),
        "the Spot share is dropped": (
            mark(eks(SPOT), SPOT_SHARE),
            mark(eks(TRAEFIK), INGRESS),
            entry({SPOT_SHARE: 1.0}),
        ),
        "the Spot share stays": (
            mark(eks(SPOT), SPOT_SHARE),
            mark(eks(TRAEFIK, SPOT), INGRESS, SPOT_SHARE),
            None,
        ),
    },
)
def test_what_an_answer_sets_aside(before, after, expected):
    entries = set_answers_aside(before, after, ask("ingress", "traefik"), CATALOG).origin.set_aside
    assert entries == ({INGRESS: expected} if expected else {})


@named_cases(
    "question, entries, remaining",
    {
        "another question": ("nat", {INGRESS: entry(ALB)}, {INGRESS: entry(ALB)}),
        "the displaced answer is given again": ("load-balancer", {INGRESS: entry(ALB)}, {}),
        "only the answer's own value would be left": (
            "load-balancer",
            {INGRESS: entry(ALB | {INGRESS: "alb"})},
            {},
        ),
        "one of two displaced answers": (
            "load-balancer",
            {INGRESS: entry(ALB | {CNI: "calico"})},
            {INGRESS: entry({CNI: "calico"})},
        ),
        "the forced tool is confirmed": ("tool", {CNI: entry({}, TOOL)}, {}),
        "a forced tool outlasts another answer": (
            "load-balancer",
            {CNI: entry(ALB, TOOL)},
            {CNI: entry({}, TOOL)},
        ),
        "the same question keeps its entry": (
            "ingress",
            {INGRESS: entry(ALB | {INGRESS: "alb"})},
            {INGRESS: entry(ALB | {INGRESS: "alb"})},
        ),
        "a move drops the AZs of another place": ("region", {TOOL: entry(TWO_ZONES)}, {}),
        "a move keeps the VPC": ("zones", {VPC: entry(WHOLE_VPC)}, {VPC: entry(WHOLE_VPC)}),
        "so does another answer": ("nat", {VPC: entry(WHOLE_VPC)}, {VPC: entry(WHOLE_VPC)}),
        "new subnets end it": ("subnets", {VPC: entry(WHOLE_VPC)}, {}),
        "so does a gateway": ("nat-gateway", {VPC: entry(WHOLE_VPC)}, {}),
        "so does another VPC": ("vpc", {VPC: entry(WHOLE_VPC)}, {}),
    },
)
def test_what_stays_set_aside(question, entries, remaining):
    design = with_entries(mark(eks()), entries)
    after = set_answers_aside(design, design, ask(question, None), CATALOG)
    assert after.origin.set_aside == remaining


@named_cases(
    "question, after, earlier, expected",
    {
        "an AZ loses its subnets": ("zone-count", eks(TWO_ZONES_OF_THE_VPC), None, WHOLE_VPC),
        "the AZs are named": ("zones", eks(TWO_ZONES_OF_THE_VPC), None, WHOLE_VPC),
        "another Region": ("region", eks(IRELAND), None, WHOLE_VPC),
        "only the ID is lost": ("region", eks(EXISTING_SUBNETS, {VPC: None}), None, WHOLE_VPC),
        "nothing is lost": ("zones", eks(EXISTING_SUBNETS), None, None),
        "the first record stays": ("region", eks(IRELAND), {VPC: "vpc-2"}, {VPC: "vpc-2"}),
        "the user removes the VPC": ("vpc", eks(), None, None),
    },
)
def test_when_a_vpc_is_set_aside(question, after, earlier, expected):
    after = with_entries(mark(after), {VPC: entry(earlier)} if earlier else {})
    found = set_answers_aside(IN_VPC, after, ask(question, None), CATALOG).origin.set_aside.get(VPC)
    assert (found and found.values) == expected


def test_the_vpc_is_set_aside_with_its_az_ids_and_pod_subnets():
    parts = {
        "placement.zone_ids": {A: "euc1-az2"},
        "network.pod_subnets": [{"zone": A, "cidr": "100.64.0.0/20"}],
    }
    before = mark(eks(EXISTING_SUBNETS, parts), VPC, SUBNETS, *parts)
    after = set_answers_aside(before, mark(eks(IRELAND)), ask("region", "eu-west-1"), CATALOG)
    assert after.origin.set_aside[VPC].values.keys() == {*WHOLE_VPC, *parts}


TWO_IN_IRELAND = IRELAND | {ZONES: IRELAND[ZONES][:2]}


@named_cases(
    "now, answer, subnets, is_still_aside",
    {
        "the third AZ returns": (TWO_ZONES_OF_THE_VPC, ask("zone-count", 3), 6, False),
        "the same number of AZs": (TWO_ZONES_OF_THE_VPC, ask("zone-count", 2), 4, True),
        "another question": (TWO_ZONES_OF_THE_VPC, ask("nat", "single"), 4, True),
        "back in its Region": (IRELAND, ask("region", "eu-central-1"), 6, False),
        "back with two AZs": (TWO_IN_IRELAND, ask("region", "eu-central-1"), 4, True),
        "a third Region": (IRELAND, ask("region", "us-east-1"), 0, True),
        "other AZs in another Region": (IRELAND, ask("zone-count", 2), 0, True),
    },
)
def test_when_a_vpc_returns(now, answer, subnets, is_still_aside):
    restored = restore_vpc(with_entries(mark(eks(now)), {VPC: entry(WHOLE_VPC)}), answer)
    assert (len(restored.network.subnets), VPC in restored.origin.set_aside) == (
        subnets,
        is_still_aside,
    )


@named_cases(
    "values, expected",
    {
        "an invalid ID": ({VPC: "none"}, {VPC: None}),
        "a field of another kind": ({NAT: "none"}, {VPC: "vpc-1", NAT: "per-zone"}),
    },
)
def test_an_edited_record_of_a_vpc(values, expected):
    design = with_entries(mark(eks(IRELAND)), {VPC: entry(WHOLE_VPC | values)})
    assert read(restore_vpc(design, ask("region", "eu-central-1")), expected) == expected


@pytest.fixture
def derivations(monkeypatch):
    """Record each derivation, which returns a design with nothing but its answers."""
    calls = []

    def derive(given, context):
        calls.append(SimpleNamespace(given=given, spot_share=given.design.origin.spot_share))
        return Derivation(eks(given.values), None, {}, (), None)

    monkeypatch.setattr(edit_module, "derive_design", derive)
    return calls


def restore(entries, answer=None, *changes):
    design = with_entries(mark(eks(TRAEFIK, *changes), INGRESS, NAT, TOOL), entries)
    return restore_answers(
        design,
        answer or ask("ingress", "alb"),
        lambda given: edit_module.derive_design(given, None).design,
    )


@named_cases(
    "entries, fields, share",
    {
        "a displaced answer": ({INGRESS: entry(ALB)}, {NAT, TOOL, KIND}, None),
        "a forced tool": ({INGRESS: entry({}, TOOL)}, {NAT}, None),
        "a Spot share": ({INGRESS: entry({SPOT_SHARE: 0.5})}, {NAT, TOOL, SPOT_SHARE}, 0.5),
        "no Spot": ({INGRESS: entry({SPOT_SHARE: 0})}, {NAT, TOOL, SPOT_SHARE}, 0),
        "an unknown field": ({INGRESS: entry({"color": "red"})}, {NAT, TOOL}, None),
    },
)
def test_what_returns(derivations, entries, fields, share):
    restore(entries)
    (call,) = derivations
    assert (call.given.fields, call.spot_share) == (fields, share)
    assert call.given.design.origin.set_aside == {}


@named_cases(
    "entries, answer",
    {
        "nothing was set aside": ({}, None),
        "the same answer": ({INGRESS: entry(ALB)}, ask("ingress", "traefik")),
        "another question": ({INGRESS: entry(ALB)}, ask("nat", "single")),
        "a VPC has its own way back": ({VPC: entry(WHOLE_VPC)}, ask("vpc", "vpc-2")),
    },
)
def test_nothing_returns(derivations, entries, answer):
    assert (restore(entries, answer).origin.set_aside, derivations) == (entries, [])


@named_cases(
    "derive, kind",
    {
        "the other answers hold": (lambda *_, **__: SimpleNamespace(design=eks(ALB)), "alb"),
        "a later answer would be lost": (
            lambda *_, **__: SimpleNamespace(design=eks(ALB, {NAT: "single"})),
            "nlb",
        ),
        "the pods no longer fit": (reject_workload, "nlb"),
    },
)
def test_an_answer_returns_only_beside_the_others(monkeypatch, derive, kind):
    monkeypatch.setattr(edit_module, "derive_design", derive)
    restored = restore({INGRESS: entry(ALB)})
    assert (restored.load_balancing.kind, restored.origin.set_aside) == (kind, {})


@named_cases(
    "now, values, pinned",
    {
        "nodes in one AZ": ({ZONES: [A]}, TWO_ZONES, (A,)),
        "nodes in two AZs": (TWO_ZONES, TWO_ZONES, ()),
        "the AZs were not set aside": ({ZONES: [A]}, ALB, ()),
    },
)
def test_returning_azs_leave_the_nodes_in_one(derivations, now, values, pinned):
    restore({INGRESS: entry(values)}, None, now)
    assert derivations[0].given.design.nodes.pools[0].zones == pinned


CIDR, PEERS, POD_SUBNETS = "network.vpc_cidr", "network.peer_cidrs", "network.pod_subnets"
CUSTOM, POD_CIDR = "network.custom_networking", "network.pod_vpc_cidr"
FOUND = {REGION: "eu-central-1", CIDR: "10.0.0.0/16"} | EXISTING_SUBNETS
OFFICE, VPN = "192.168.0.0/24", "192.168.1.0/24"
WITH_POD_SUBNETS = {
    POD_SUBNETS: [{"zone": z, "cidr": f"100.64.{n}.0/24"} for n, z in enumerate((A, B, C))]
}


@named_cases(
    "changes, answers, expected",
    {
        "the VPC's values": ({}, {CIDR: "10.0.0.0/20"}, {VPC: "vpc-1", CIDR: "10.0.0.0/20"}),
        "peers are merged, and only the listed ones reach the API": (
            {PEERS: [OFFICE]},
            {PEERS: [VPN, OFFICE]},
            {PEERS: [OFFICE, VPN], "network.api_client_cidrs": [OFFICE]},
        ),
        "the former gateway": (
            {"network.nat.gateway_id": "nat-1"},
            {},
            {"network.nat.gateway_id": None},
        ),
        "the former pod subnets": (
            WITH_POD_SUBNETS | {CUSTOM: True},
            {},
            {POD_SUBNETS: [], CUSTOM: False},
        ),
        "a planned pod CIDR stays": (
            {POD_CIDR: "100.64.0.0/16", CUSTOM: True},
            {},
            {POD_CIDR: "100.64.0.0/16", CUSTOM: True},
        ),
        "its pod subnets replace a planned CIDR": (
            {POD_CIDR: "100.64.0.0/16"},
            WITH_POD_SUBNETS,
            {POD_CIDR: None, CUSTOM: True},
        ),
        "a running cluster gets no custom networking": (EXISTS, WITH_POD_SUBNETS, {CUSTOM: False}),
        "another Region moves the node groups too": (
            workers(zones=[A]),
            {REGION: "eu-west-1", SUBNETS: []},
            workers(zones=["eu-west-1a"]),
        ),
    },
)
def test_moving_into_a_vpc(changes, answers, expected):
    assert read(move_into_vpc(eks(changes), FOUND | answers, None), expected) == expected


@named_cases(
    "changes, answers, is_possible",
    {
        "a planned cluster": ({VPC: "vpc-2"}, {}, True),
        "its own VPC": (EXISTS | {VPC: "vpc-1"}, {CIDR: "10.0.0.0/20"}, True),
        "another VPC": (EXISTS | {VPC: "vpc-2"}, {}, False),
        "no ID, and the same CIDR": (EXISTS, {}, True),
        "no ID, and another CIDR": (IMPORTED, {CIDR: "10.0.0.0/20"}, False),
        "no ID, and an unknown CIDR": (assumed(CIDR), {CIDR: "10.0.0.0/20"}, True),
        "the same CIDR in another Region": (EXISTS | IRELAND, {}, False),
    },
)
def test_a_running_cluster_cannot_move(changes, answers, is_possible):
    if is_possible:
        assert move_into_vpc(eks(changes), FOUND | answers, None).network.vpc_id == "vpc-1"
    else:
        with pytest.raises(DesignError, match="Cannot move an existing cluster to vpc-1"):
            move_into_vpc(eks(changes), FOUND | answers, None)


def test_the_values_of_a_vpc_become_given_answers(derivations):
    design = mark(eks({"network.nat.gateway_id": "nat-1"}), NAT, "network.nat.gateway_id")
    design = with_entries(design, {VPC: entry(WHOLE_VPC)})
    fields = {NAT, *FOUND, "network.api_client_cidrs"}
    moved = move_into_vpc(design, FOUND, None)
    assert (list_given_fields(moved), moved.origin.set_aside, derivations) == (fields, {}, [])
    move_into_vpc(design, FOUND, get_derivation_context())
    assert [call.given.fields for call in derivations] == [fields]


def test_a_design_without_a_record_is_not_derived_in_a_vpc(derivations):
    moved = move_into_vpc(eks(), FOUND, get_derivation_context())
    assert (paths.get(moved, VPC), moved.origin.given, derivations) == ("vpc-1", (), [])
