"""Every command qualifies its total, and a proposal costs what it was quoted at."""

import html
import json
from decimal import Decimal
from pathlib import Path

import pytest

from advisor.inputs import open_design
from advisor.store.designs import DesignStore
from tests.unit.evaluations import judged

CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {{name: shop, region: {region}, version: "1.36"}}
managedNodeGroups:
  - {{name: general, instanceType: {instance_type}, desiredCapacity: 3}}
"""
COMMANDS = [
    ("cost",),
    ("cost", "--format", "markdown"),
    ("cost", "diff", "dev"),
    ("compare", "dev"),
    ("report",),
    ("explore",),
]


def write_cluster(region="eu-west-1", instance_type="m99z.large"):
    Path("shop.yaml").write_text(CLUSTER.format(region=region, instance_type=instance_type))
    return "shop.yaml"


def unwrap(text):
    return " ".join(html.unescape(text).replace("\\", "").split())


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS, ids=" ".join)
@pytest.mark.parametrize(
    ("region", "instance_type", "reason"),
    [
        ("eu-west-1", "m99z.large", 'instance type "m99z.large" is unknown'),
        ("eu-north-9", "m6i.large", 'no prices are available for Region "eu-north-9"'),
    ],
    ids=["type", "region"],
)
def test_unknown_input_is_named_with_a_command(run, command, region, instance_type, reason):
    out = run(*command, write_cluster(region, instance_type)).out
    assert "lower bound" in unwrap(out)
    assert reason in unwrap(out)
    assert f"k8s-advisor prices refresh --region {region}" in out


@pytest.mark.slow
def test_json_marks_lower_bounds(run):
    def ask(*command):
        return json.loads(run(*command, write_cluster(), "--format", "json").out)

    assert ask("cost")["lower_bound"] is True
    assert ask("cost", "diff", "dev")["after"]["lower_bound"] is True
    assert [each["lower_bound"] for each in ask("compare", "dev")["totals"]] == [False, True]


@pytest.mark.long
@pytest.mark.parametrize("command", [*COMMANDS, ("cost", "--sensitivity")], ids=" ".join)
def test_a_savings_plan_is_named_with_the_total_without_it(run, command):
    on_demand = judged("ha-kops", {"nodes.pools[0].purchase": "on-demand"}).bill.total
    out = unwrap(run(*command, "ha-kops").out)
    assert "Savings Plan" in out
    assert f"${on_demand:,}" in out or f"${on_demand:,.0f}" in out


@pytest.mark.slow
def test_upgrade_marks_the_cost_of_a_second_cluster_as_a_lower_bound(run):
    done = run("upgrade", write_cluster(), "--format", "json")
    assert json.loads(done.out)["effort"]["new_cluster_usd_lower_bound"] is True


@pytest.mark.slow
def test_sources_are_listed_on_request(run):
    assert "\n[1] " not in run("cost", "dev").out
    assert "\n[1] " in run("cost", "dev", "--sources").out


def test_new_reports_substituted_instance_types(run):
    done = run("new", "shop", "--preset", "eks-standard", "--region", "eu-south-2")
    assert "m6i.2xlarge is not offered in eu-south-2; using m7i.2xlarge" in unwrap(done.err)
    assert "AZ-003" not in run("check", "shop").out


def propose_cheapest(run, *options):
    done = run("propose", "--tool", "kops", "--format", "json", *options)
    return json.loads(done.out)["proposals"][0]


@pytest.mark.long
def test_propose_assumes_a_commitment_only_on_request(run):
    assert propose_cheapest(run)["commitments"] == []
    committed = propose_cheapest(run, "--commitment", "compute-savings-plan-3y")
    assert committed["commitments"] == ["compute-savings-plan-3y"]
    assert Decimal(committed["monthly_usd"]) < Decimal(committed["monthly_usd_without_commitment"])


@pytest.mark.long
def test_a_per_node_fee_leads_to_fewer_nodes(run):
    def count_nodes(name, *options):
        run("propose", "--pods", "100", "--vcpus", "130", "--name", name, *options)
        pools = open_design(f"{name}-cheapest", DesignStore()).design.nodes.pools
        return sum(pool.desired for pool in pools)

    assert count_nodes("licensed", "--node-fee", "150") < count_nodes("plain")
