"""The list of main answers: its words, what it leaves unknown, and its comparison."""

from itertools import pairwise

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.decisions.route import ROUTE
from advisor.model import paths
from advisor.recommend.main_answers import compare_main_answers, list_main_answers

VPC = "vpc-0123456789abcdef0"
ALLOWLIST = "control_plane.endpoint.public_cidrs"
ROLE = {"arn": "arn:aws:iam::111122223333:role/admin", "permissions": "admin"}


def load(preset, changes=None):
    return paths.replace(presets.load(preset), changes or {})


def read(design):
    return {answer.title: answer.text for answer in list_main_answers(design, bundled())}


def assume(*fields, unknown=()):
    assumed = dict.fromkeys((*fields, *unknown))
    causes = dict.fromkeys(unknown, ("var.value",))
    return {"origin": {"tool": "terraform", "assumed": assumed, "unknown": causes}}


def test_a_self_managed_design_has_every_row_of_the_route():
    assert list(read(load("ha-kops"))) == [screen.title for screen in ROUTE]


@pytest.mark.parametrize(
    ("preset", "absent"),
    [("eks-standard", {"Control plane", "etcd"}), ("eks-auto", {"Control plane", "etcd", "CNI"})],
)
def test_what_aws_decides_has_no_row(preset, absent):
    assert set(read(load("ha-kops"))) - set(read(load(preset))) == absent


@pytest.mark.parametrize(
    ("preset", "changes", "title", "text"),
    [
        ("dev", {}, "Goals", "None"),
        ("dev", {"goals.monthly_budget_usd": 1500}, "Goals", "$1,500 a month"),
        ("ha-kops", {}, "Goals", "Survive an AZ outage"),
        ("ha-kops", {}, "Size", "100 pods"),
        ("ha-kops", {"workload.pods": 0}, "Size", "20 vCPUs, 40 GiB"),
        ("dev", {}, "AZs", "1 AZ"),
        ("ha-kops", {}, "AZs", "3 AZs"),
        ("ha-kops", {}, "etcd", "Stacked"),
        ("2016-true-ha", {}, "etcd", "External, 5 members"),
        ("ha-kops", {}, "VPC", "10.0.0.0/16"),
        ("ha-kops", {"network.vpc_id": VPC}, "VPC", VPC),
        ("eks-standard", {"network.ip_family": "ipv6"}, "VPC", "10.0.0.0/16, IPv6"),
        ("ha-kops", {}, "API access", "Public, 203.0.113.0/24 (example)"),
        ("2018-eks", {}, "API access", "Public, any IP"),
        ("eks-private", {}, "API access", "Private, VPN"),
        ("ha-kops", {"control_plane.api_scheme": "internal"}, "API access", "Private"),
        (
            "ha-kops",
            {ALLOWLIST: [f"52.28.10.{n}/32" for n in range(3)]},
            "API access",
            "Public, 52.28.10.0/32, 52.28.10.1/32, 52.28.10.2/32",
        ),
        (
            "ha-kops",
            {ALLOWLIST: [f"52.28.10.{n}/32" for n in range(4)]},
            "API access",
            "Public, 4 CIDRs",
        ),
        ("ha-kops", {}, "Egress", "One NAT gateway per AZ"),
        ("2018-eks", {}, "Egress", "Public subnets"),
        ("ha-kops", {}, "Traffic", "HTTP"),
        ("ha-kops", {"workload.protocols": ["grpc", "tcp"]}, "Traffic", "gRPC, TCP"),
        ("ha-kops", {"workload.clients": "internal"}, "Traffic", "HTTP, Internal"),
        ("ha-kops", {"workload.clients": "both"}, "Traffic", "HTTP, Internet and internal"),
        ("dev", {}, "Nodes", "4 x t3.large, 75% Spot"),
        ("ha-kops", {}, "Access", "No IAM roles"),
        ("ha-kops", {"identity.roles": [ROLE]}, "Access", "1 IAM role"),
        ("ha-kops", {"identity.authentication": "oidc"}, "Access", "No IAM roles, OIDC"),
        ("ha-kops", assume("network.cni"), "CNI", "Cilium (assumed)"),
        ("ha-kops", assume(unknown=["network.cni"]), "CNI", "unknown"),
        ("ha-kops", assume("goals"), "Goals", "not set"),
        ("ha-kops", assume("workload"), "Size", "unknown"),
        ("ha-kops", assume("workload.protocols"), "Traffic", "HTTP (assumed)"),
        ("ha-kops", assume(unknown=["placement.zones"]), "AZs", "unknown"),
        ("ha-kops", assume(unknown=[ALLOWLIST]), "API access", "Public, allowlist unknown"),
        ("eks-standard", assume(unknown=["control_plane.endpoint"]), "API access", "unknown"),
        ("ha-kops", assume(unknown=["control_plane.api_scheme"]), "API access", "unknown"),
        ("ha-kops", assume(unknown=["network.vpc_id"]), "VPC", "unknown"),
        ("ha-kops", assume("nodes.pools[workers].desired"), "Nodes", 'node group "workers"'),
        ("ha-kops", assume(unknown=["nodes.pools"]), "Nodes", "unknown"),
    ],
)
def test_the_words_of_a_row(preset, changes, title, text):
    assert read(load(preset, changes))[title] == text


def test_a_node_in_one_az_counts_as_one_az_although_eks_has_subnets_in_two():
    design = load("eks-standard")
    patch = decisions.build_offered_answer_patch(decisions.ZONE_COUNT, 1, design)
    assert read(paths.replace(design, patch))["AZs"] == "1 AZ"


def test_rows_that_are_equal_agree_on_every_field_that_they_state():
    designs = [presets.load(name) for name in presets.names()]
    for first, second in pairwise(designs):
        rows = compare_main_answers([first, second], bundled())
        for design, position in ((first, 0), (second, 1)):
            assert {r.title: r.texts[position] for r in rows if r.texts[position]} == read(design)
        for row in rows:
            is_equal = all(paths.get(first, p) == paths.get(second, p) for p in row.paths)
            assert row.differs or is_equal, row


def test_a_field_that_only_one_design_states_is_left_to_the_other_differences():
    designs = [load("ha-kops"), load("ha-kops", {"network.vpc_id": VPC})]
    rows = {row.title: row for row in compare_main_answers(designs, bundled())}
    assert [title for title, row in rows.items() if row.differs] == ["VPC"]
    assert (rows["VPC"].paths, rows["CNI"].paths) == ((), ("network.cni",))


@pytest.mark.parametrize(
    ("cidr", "is_example"),
    [
        *((cidr, True) for cidr in ("192.0.2.0/24", "198.51.100.7/32", "2001:db8:1::/48")),
        *((cidr, False) for cidr in ("198.51.100.0/23", "52.28.10.0/24")),
    ],
)
def test_a_documentation_cidr_is_called_an_example(cidr, is_example):
    text = read(load("ha-kops", {ALLOWLIST: [cidr]}))["API access"]
    assert text.endswith("(example)") == is_example
