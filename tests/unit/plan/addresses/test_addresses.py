"""The address table, the shortages that it names, and AWS's rules for secondary CIDRs."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.network_limits import describe_network_limits
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.values.cidrs import can_associate_cidr
from advisor.plan.addresses.table import build_address_table
from advisor.report.cost.outlook import describe_ip_shortage
from advisor.report.record.address_section import build_address_plan
from advisor.tui.picture.addresses import render_address_plan
from tests.support.tables import EKS, EXISTING_SUBNETS, A, build_design, named_cases, sizes

SMALL = {"network.vpc_cidr": "10.1.0.0/24", "goals.survive_zone_loss": False}
FULL_NODES = EKS | {
    "workload.pods": 600,
    "workload.peak_factor": 1,
    "goals.survive_zone_loss": False,
}


def build_table(changes):
    return build_address_table(build_design(changes), bundled())


def test_rows_count_nodes_gateways_and_load_balancers():
    private, public = (row for row in build_table(SMALL).subnet_rows if row[0] == A)
    # A control plane node and a worker. At most, a second worker and a surge node join them.
    assert private == (A, "private, planned", "10.1.0.0/27", "2", "4", "23")
    # The NAT gateway, and the NLBs of the API and the applications.
    assert public == (A, "public, planned", "10.1.0.96/27", "3", "3", "24")


@named_cases(
    "changes, nodes, first",
    {
        "25 workers in each /27": (SMALL, 75, f"The private subnet in {A}"),
        "16 blocks for all nodes": ({"network.pod_cidr": "100.96.0.0/20"}, 13, "The pod CIDR"),
    },
)
def test_capacity(changes, nodes, first):
    capacity = build_table(changes).capacity
    assert f" {nodes} nodes" in capacity
    assert f". {first} fills first." in capacity


def test_capacity_names_the_most_nodes_that_the_cluster_can_have():
    assert "The node groups scale to 8 nodes." in build_table(SMALL | sizes(3, 3, 8)).capacity


@named_cases(
    "changes, expected",
    {
        "an overlay network": (SMALL, False),
        "the VPC CNI": (EKS, True),
        "the VPC CNI with IPv6": (EKS | {"network.ip_family": "ipv6"}, False),
    },
)
def test_only_nodes_with_ipv4_pods_in_the_vpc_keep_warm_addresses(changes, expected):
    assert build_table(changes).has_warm_addresses is expected


def test_capacity_does_not_depend_on_which_az_has_the_odd_node():
    limits = {build_table(SMALL | sizes(3, 3, most)).capacity.split(".")[0] for most in (6, 7, 8)}
    assert limits == {"The network has IP addresses for 75 nodes with their pods"}


def test_capacity_follows_a_node_group_that_is_in_one_az():
    design = build_design(SMALL)
    (workers,) = design.nodes.pools
    zonal = workers.model_copy(update={"name": "zonal", "zones": (A,), "max": 6})
    design = paths.replace(design, {"nodes.pools": (workers, zonal)})
    # A has 10 of the 16 nodes, with the 4 surge nodes, and addresses for 26.
    assert " 37 nodes" in build_address_table(design, bundled()).capacity


# A full m6i.large holds 30 addresses, and EKS needs 6 in each AZ.
@named_cases(
    "changes, missing, request_text",
    {
        "six /27 in a /25": ({"network.vpc_cidr": "10.1.0.0/25"}, 192 - 128, "VPC CIDR to a /24"),
        "a new VPC": (SMALL | FULL_NODES, 3 * (96 - 27), "VPC CIDR to a /23"),
        "existing subnets": (
            EXISTING_SUBNETS | FULL_NODES | sizes(3, 3, 24),
            3 * (276 - 251),
            "Ask for a /23 node subnet",
        ),
        "only growth": (
            EXISTING_SUBNETS | FULL_NODES | sizes(3, 3, 21),
            3 * (306 - 251),
            "Ask for a /23 node subnet",
        ),
    },
)
def test_shortage_names_the_missing_addresses_and_the_prefix(changes, missing, request_text):
    shortage = build_table(changes).shortage
    assert f" {missing} addresses" in shortage
    assert request_text in shortage


def test_cost_offers_pod_subnets_only_for_a_shortage():
    changes = EXISTING_SUBNETS | FULL_NODES
    assert describe_ip_shortage(build_design(changes), bundled()) == ""
    short = build_design(changes | sizes(3, 3, 90))
    assert "network.pod_vpc_cidr to 100.64.0.0/16" in describe_ip_shortage(short, bundled())


def test_subnets_without_routes_are_marked():
    note = "The CIDRs were not checked against the VPC's routes."
    assert note in build_table(EXISTING_SUBNETS).notes
    routed = [
        row | {"route": {"egress": "external"}} for row in EXISTING_SUBNETS["network.subnets"]
    ]
    assert note not in build_table(EXISTING_SUBNETS | {"network.subnets": routed}).notes


def test_assumed_cidr_gives_no_table():
    assert build_table({"origin.assumed": {"network.vpc_cidr": None}}) is None


@pytest.mark.slow
def test_wizard_report_and_readme_show_the_same_subnets():
    changes = {"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True}
    design = paths.replace(presets.load("eks-standard"), changes)
    readme = list_files_with_readme(export("cloudformation", design, bundled()))[-1].text
    _, in_report, *_ = build_address_plan(design, bundled())
    lines = render_address_plan(build_address_table(design, bundled()), 76, 12)
    picture = "\n".join(line.plain for line in lines)
    assert len(in_report.rows) == 9
    for row in in_report.rows:
        assert " | ".join(row) in readme
        assert row[2] in picture
        assert f"{row[-1]} free" in picture


# Amazon VPC User Guide, "IPv4 CIDR block association restrictions".
@named_cases(
    "primary, secondary, is_accepted",
    {
        "the same block": ("10.0.0.0/16", "10.1.0.0/16", True),
        "another block": ("10.0.0.0/16", "192.168.0.0/16", False),
        "shared space": ("172.16.0.0/16", "100.64.0.0/16", True),
        "a public range": ("192.168.0.0/24", "52.0.0.0/24", True),
        "private beside shared space": ("100.64.0.0/16", "10.5.0.0/16", False),
        "198.19.0.0/16": ("10.0.0.0/16", "198.19.0.0/20", False),
        "the default VPC's": ("172.16.0.0/16", "172.31.0.0/20", False),
        "10.0.0.0/16 beside 10.1.0.0/16": ("10.1.0.0/16", "10.0.4.0/24", False),
        "10.0.0.0/16 beside 10.2.0.0/16": ("10.2.0.0/16", "10.0.4.0/24", True),
    },
)
def test_secondary_cidr_restrictions(primary, secondary, is_accepted):
    assert can_associate_cidr(secondary, [primary]) == is_accepted


@named_cases(
    "changes, limit",
    {
        "a shared ALB": ({"load_balancing.kind": "alb"}, "100 rules"),
        "an overlay on EKS": (EKS | {"network.cni": "calico"}, "hostNetwork"),
    },
)
def test_network_limits_are_named_only_where_they_apply(changes, limit):
    assert limit in " ".join(describe_network_limits(build_design(changes)))
    assert not list(describe_network_limits(build_design({})))
