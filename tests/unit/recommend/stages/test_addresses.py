"""Derived CIDRs and subnets. The properties are checked with ``ipaddress`` alone."""

import random
from ipaddress import ip_network
from itertools import combinations

import pytest

from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.addresses.table import build_address_table
from advisor.recommend.stages.choice import apply_choices
from advisor.recommend.stages.cidrs import choose_cidrs
from advisor.recommend.stages.subnets import choose_subnets
from advisor.session import Session
from tests.support.tables import (
    CAPA,
    EKS,
    EKSCTL,
    EXISTING_SUBNETS,
    KUBEADM_STACK,
    A,
    B,
    build_design,
    sizes,
)
from tests.unit.recommend.sessions import advise, answer, get_context, open_session
from tests.unit.recommend.start_answers import propose

PRIVATE = [ip_network(cidr) for cidr in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")]
SHARED = ip_network("100.64.0.0/10")
CONTESTED = (
    "10.0.0.0/14",
    "10.96.0.0/13",
    "172.20.0.0/15",
    "192.168.0.0/16",
    "100.64.0.0/15",
    "100.96.0.0/15",
)


def draw_cidr(luck, taken, lengths):
    """Return a CIDR near one of the tools' defaults that overlaps none of ``taken``."""
    while True:
        block = ip_network(luck.choice(CONTESTED))
        address = block[luck.randrange(block.num_addresses)]
        cidr = ip_network((address, luck.choice(lengths)), strict=False)
        if not any(cidr.overlaps(other) for other in taken):
            return cidr


def draw_design(luck):
    peers = [draw_cidr(luck, [], range(16, 25)) for _ in range(luck.randint(0, 8))]
    given = {}
    if luck.random() < 0.6:
        given["network.vpc_cidr"] = str(draw_cidr(luck, peers, range(16, 25)))
    if luck.random() < 0.2:
        given["network.service_cidr"] = "172.22.0.0/16"
    nodes = 3 * round(100 ** luck.random())
    changes = {
        **luck.choice([{}, EKS, EKSCTL, CAPA, KUBEADM_STACK]),
        **sizes(3, 3, nodes),
        "network.peer_cidrs": [str(peer) for peer in peers],
        "workload.pods": 5 * nodes,
        "workload.peak_factor": 2,
    }
    return build_design(changes | given), given


def is_inside(cidr, blocks):
    return any(cidr.subnet_of(block) for block in blocks)


@pytest.mark.parametrize("seed", range(4))
def test_derived_ranges_are_legal_overlap_nothing_and_hold_the_peak(seed):
    luck, fitting = random.Random(seed), 0
    for _ in range(50):
        design, given = draw_design(luck)
        for choose in (choose_cidrs, choose_subnets):
            design = apply_choices(design, choose(design, given, bundled()))
        table = build_address_table(design, bundled())
        ranges = {row.purpose: ip_network(row.cidr) for row in table.ranges}
        assert {path: paths.get(design, path) for path in given} == given
        assert_legal(design, ranges, [ip_network(row.cidr) for row in table.subnets])
        if table.shortage:
            assert "network.vpc_cidr" in given
        else:
            fitting += 1
            assert_holds_peak(design, ranges, table.subnets)
    assert fitting >= 35


def assert_legal(design, ranges, subnets):
    peers = [ip_network(cidr) for cidr in design.network.peer_cidrs]
    assert not any(one.overlaps(peer) for one in ranges.values() for peer in peers)
    for group in (ranges.values(), subnets):
        assert not any(one.overlaps(other) for one, other in combinations(group, 2))
    vpc = [ranges["VPC"]]
    if design.control_plane.managed:
        assert is_inside(ranges["Services"], PRIVATE)
        assert 12 <= ranges["Services"].prefixlen <= 24
        if "Pods" in ranges:
            assert ranges["Pods"].subnet_of(SHARED)
            vpc.append(ranges["Pods"])
    if design.provisioner.tool == "kops":
        unmasqueraded = ip_network(design.network.non_masquerade_cidr)
        assert ranges["Pods"].subnet_of(unmasqueraded)
        assert not any(unmasqueraded.overlaps(other) for other in (*vpc, *peers))
    assert all(16 <= cidr.prefixlen <= 28 for cidr in vpc)
    assert subnets
    assert all(is_inside(subnet, vpc) and subnet.prefixlen <= 27 for subnet in subnets)


def assert_holds_peak(design, ranges, subnets):
    def count(role):
        return sum(ip_network(row.cidr).num_addresses - 5 for row in subnets if row.role == role)

    nodes, pods = design.nodes.pools[0].max, 2 * design.workload.pods
    assert count("private") >= nodes
    if design.control_plane.managed:
        assert (count("pod") or count("private") - nodes) >= pods
    else:
        assert ranges["Pods"].num_addresses >= 256 * (nodes + 3)


def accept(preset, answers, **options):
    session = open_session(preset, rules=get_context().rules, **options)
    for question, value in answers.items():
        answer(session, question, value)
    return session.find_best_design().design.network


def test_overlap_moves_the_service_cidr_of_a_preset_and_nothing_else():
    network = accept("eks-standard", {"peer-ranges": ["172.20.0.0/16"]}, is_preset=True)
    assert (network.service_cidr, network.vpc_cidr) == ("10.100.0.0/16", "10.0.0.0/16")
    assert (network.ip_family, network.cni) == ("ipv4", "amazonvpc")


@pytest.mark.long
def test_stored_and_answered_ranges_stay_despite_an_overlap():
    peers = {"peer-ranges": ["172.20.0.0/16", "10.0.0.0/16"]}
    stored = accept("eks-standard", peers)
    assert (stored.service_cidr, stored.vpc_cidr) == ("172.20.0.0/16", "10.0.0.0/16")
    answered = accept("eks-standard", peers | {"vpc-range": "10.0.0.0/24"}, is_preset=True)
    assert answered.vpc_cidr == "10.0.0.0/24"


def open_proposal():
    context = get_context()
    design = propose({"pods": 300, "region": "eu-central-1"}).proposals.recommended.design
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=True)


@pytest.mark.long
def test_short_range_gets_pod_subnets_until_it_is_large_enough():
    session = open_proposal()
    answer(session, "vpc-range", "10.20.0.0/22")
    network = session.design.network
    assert (network.vpc_cidr, network.pod_vpc_cidr) == ("10.20.0.0/22", "100.64.0.0/16")
    assert (network.ip_family, network.cni, network.custom_networking) == (
        "ipv4",
        "amazonvpc",
        True,
    )
    answer(session, "vpc-range", "10.20.0.0/16")
    network = session.design.network
    assert (network.pod_vpc_cidr, network.custom_networking) == (None, False)


@pytest.mark.long
def test_declined_pod_subnets_lead_to_neither_ipv6_nor_another_cni():
    session = open_proposal()
    answer(session, "vpc-range", "10.20.0.0/23")
    answer(session, "custom-networking", False)
    assert session.design.network.pod_vpc_cidr is None
    advice = [advise(session, question) for question in ("ip-family", "cni", "custom-networking")]
    assert [each.recommendation.value for each in advice] == ["ipv4", "amazonvpc", True]


@pytest.mark.long
def test_existing_subnets_decide_the_zones_and_keep_their_egress():
    session = open_proposal()
    answer(session, "vpc", "vpc-1")
    subnets = [
        {"zone": A, "role": "private", "cidr": "10.0.0.0/20", "id": "subnet-a"},
        {"zone": B, "role": "private", "cidr": "10.0.16.0/20", "id": "subnet-b"},
    ]
    answer(session, "subnets", subnets)
    answer(session, "nat", "single")
    design = session.find_best_design().design
    assert (design.placement.zones, design.network.nat.mode) == ((A, B), "single")
    answer(session, "tool", "kops")
    assert session.design.control_plane.api_scheme == "internal"


@pytest.mark.long
def test_allocation_behind_a_transit_gateway_stays_and_is_no_overlap():
    session = open_proposal()
    answer(session, "peer-ranges", ["10.0.0.0/8"])
    answer(session, "vpc-range", "10.0.0.0/16")
    answer(session, "nat", "external")
    design = session.find_best_design().design
    assert (design.network.vpc_cidr, design.network.nat.mode) == ("10.0.0.0/16", "external")
    assert "NET-002" not in {each.rule for each in get_context().evaluate(design).findings.fired}


@pytest.mark.long
def test_recommendations_never_open_an_internal_api():
    session = open_proposal()
    answer(session, "tool", "kops")
    answer(session, "api-scheme", "internal")
    assert session.find_best_design().design.control_plane.api_scheme == "internal"


@pytest.mark.long
def test_private_goal_is_missed_in_a_vpc_with_only_public_subnets():
    public = [row for row in EXISTING_SUBNETS["network.subnets"] if row["role"] == "public"]
    session = open_session("eks-standard", EXISTING_SUBNETS | {"network.subnets": public})
    answer(session, "node-subnets", "public")
    answer(session, "network-access", "private")
    design = session.find_best_design().design
    assert design.network.node_subnets == "public"
    assert "GOAL-009" in {each.rule for each in get_context().evaluate(design).findings.fired}
