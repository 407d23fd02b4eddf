"""``check``, the report and the wizard lead with the same problem, and agree on how bad it is."""

import re
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.fix.repair import propose_fix
from advisor.actions.problems import iter_problem_lists
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.tui.problems.rows import build_problem_rows
from tests.cli import conftest as cli
from tests.support.dates import TODAY
from tests.unit.test_imported_problems import KOPS

home, run = cli.home, cli.run
DAY = TODAY.isoformat()
SINGLE_NAT = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: payments, region: eu-west-1, version: "1.34"}
availabilityZones: [eu-west-1a, eu-west-1b, eu-west-1c]
vpc:
  nat: {gateway: Single}
  clusterEndpoints: {privateAccess: true, publicAccess: true}
managedNodeGroups:
  - {name: api, instanceType: m6i.xlarge, desiredCapacity: 6, privateNetworking: true}
"""
REDUNDANT = SINGLE_NAT.replace("Single", "HighlyAvailable").replace("1.34", "1.36")
ONE_NODE = REDUNDANT.replace("Capacity: 6", "Capacity: 1")
LABELS = {"ERROR": ("Error", "✖"), "RISK": ("Outage risk", "!"), "WARN": ("Warning", "▲")}
CASES = {
    "outage": (SINGLE_NAT, "production", "RISK", "An AZ outage stops workloads"),
    "unknown environment": (SINGLE_NAT, None, "RISK", "An AZ outage stops workloads"),
    "accepted outage": (
        SINGLE_NAT,
        "development",
        "WARN",
        "EKS standard support for Kubernetes 1.34 ended",
    ),
    "outage without a rule": (ONE_NODE, None, "RISK", "An AZ outage stops workloads"),
    "blocker": (
        SINGLE_NAT.replace("1.34", "1.20"),
        None,
        "ERROR",
        "EKS support for Kubernetes 1.20",
    ),
    "only general advice": (REDUNDANT, None, "WARN", "The public API endpoint accepts"),
    "kops": (KOPS, "production", "RISK", "An AZ outage stops workloads and the API"),
}


def show(run, command, text, *options):
    Path("cluster.yaml").write_text(text)
    return run(command, "cluster.yaml", "--at", DAY, *options)


@pytest.mark.long
@pytest.mark.parametrize(("text", "environment", "tag", "found"), CASES.values(), ids=CASES)
def test_every_view_leads_with_the_same_problem(run, text, environment, tag, found):
    options = ("--environment", environment) if environment else ()
    label, symbol = LABELS[tag]
    first = " ".join(show(run, "check", text, *options).out.split("\n\n")[1].split())
    assert re.match(rf"{tag} (\w+-\d+ )?(\[\*\] )?{found}", first)

    report = show(run, "report", text, *options, "--format", "markdown").out
    row = [line for line in report.splitlines() if line.startswith("|")][2]
    assert re.match(rf"\| {label}( \S+)? \| {found}", row)

    context = api.Context.create(at=DAY, environment=environment)
    cluster = api.load("cluster.yaml", context)
    for problems in iter_problem_lists(
        Session(cluster.design, context.evaluate),
        cluster.evaluation.findings,
        lambda session, finding: propose_fix(session, context.rules, finding),
        SavingsList,
    ):
        row = build_problem_rows(problems, cluster.evaluation, is_unfolded=False)[0]
        assert (row.symbol[0], row.title[: len(found)]) == (symbol, found)


@pytest.mark.slow
def test_an_outage_risk_changes_no_exit_code_and_leaves_with_its_finding(run):
    production = ("--environment", "production")
    done = show(run, "check", SINGLE_NAT, *production)
    assert done.code == 0
    assert "1 outage risk; no errors" in done.out
    assert "NAT gateway is lost.\nWARN  NET-021" in done.out
    assert "$365/month" in done.out
    assert "RISK" not in show(run, "check", SINGLE_NAT, *production, "--write-baseline", "b").out


@pytest.mark.slow
def test_a_message_is_not_claimed_for_a_cluster_where_it_differs(run):
    Path("a.yaml").write_text(SINGLE_NAT)
    Path("b.yaml").write_text(SINGLE_NAT.replace("payments", "search").replace("1.34", "1.33"))
    text = " ".join(run("check", ".", "--at", DAY, "-v").out.split())
    assert text.count("RISK") == 1
    assert re.search(r"For example, in \S+: EKS standard support for Kubernetes 1.34", text)
    assert re.search(r"In \S+: EKS standard support for Kubernetes 1.33", text)


@pytest.mark.slow
def test_a_commitment_is_never_offered_with_a_fix_that_the_savings_replace():
    cluster = api.load("eks-standard", api.Context.create(at=DAY))
    context, design = cluster.context, cluster.design
    session = Session(design, context.evaluate)
    session.apply({"nodes.pools[workers].purchase": {"on-demand": 100}}, "Purchase")
    lists = iter_problem_lists(
        session,
        session.evaluation.findings,
        lambda session, finding: propose_fix(session, context.rules, finding),
        lambda: context.judgement.search_savings(session.evaluation).find(),
    )
    rows = [next(each for each in problems if each.id == "GOAL-007") for problems in lists]
    assert [row.fix is not None for row in rows] == [False, False, True]
