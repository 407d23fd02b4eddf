"""What is listed, recommended and written for a cluster whose files leave much unsaid."""

from pathlib import Path

import pytest

from advisor import api
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import find_design_source
from advisor.actions.editing.write_back import plan_write_back
from advisor.actions.fix.repair import propose_fix
from advisor.actions.local_clusters import find_local_clusters
from advisor.actions.problems import iter_problem_lists
from advisor.decisions.wording.field_titles import generalize_path, name_field
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.model.vocabulary import Tool
from advisor.recommend.answers.applying import get_question
from advisor.report.problems import name_field_change
from advisor.report.wording.effects import describe_effect
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.store.origins import save_original_file
from tests.support.existing_clusters import EKSCTL

SINGLE_NAT = EKSCTL + "vpc: {nat: {gateway: Single}}\n"
KOPS = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: orders.example.com}
spec:
  cloudProvider: aws
  kubernetesVersion: 1.35.0
  networkCIDR: 10.0.0.0/16
  networking: {cilium: {}}
  etcdClusters:
  - {name: main, etcdMembers: [{name: a, instanceGroup: control}]}
  subnets:
  - {name: a, zone: eu-west-1a, type: Public, cidr: 10.0.32.0/19}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control, labels: {kops.k8s.io/cluster: orders.example.com}}
spec: {role: ControlPlane, machineType: m6i.large, minSize: 1, maxSize: 1, subnets: [a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: nodes, labels: {kops.k8s.io/cluster: orders.example.com}}
spec: {role: Node, machineType: m6i.large, minSize: 3, maxSize: 3, subnets: [a]}
"""


@pytest.fixture
def load(tmp_path):
    def load_text(text):
        (tmp_path / "cluster.yaml").write_text(text)
        return api.load(tmp_path / "cluster.yaml")

    return load_text


def list_problems(cluster):
    def propose(session, finding):
        return propose_fix(session, cluster.context.rules, finding)

    session = Session(cluster.design, cluster.context.evaluate)
    *_, problems = iter_problem_lists(session, cluster.evaluation.findings, propose, SavingsList)
    return problems


@pytest.mark.slow
def test_a_risk_in_production_shares_the_row_of_its_outage(load):
    (problem,) = (
        problem
        for problem in list_problems(load(SINGLE_NAT))
        if any(finding.assumes_production for finding in problem.findings)
    )
    assert problem.id == "outage:zone"
    assert problem.manual_fix.values == {"network.nat.mode": "per-zone"}
    assert "AZ down: down -> depends on spare capacity" in describe_effect(
        problem.manual_fix.effect
    )


@pytest.mark.slow
def test_a_risk_in_production_without_a_mitigation_has_its_fix(load, monkeypatch):
    monkeypatch.setattr("advisor.actions.outages.find_outages", lambda _: ())
    problem = next(p for p in list_problems(load(SINGLE_NAT)) if p.id == "outage:zone")
    assert problem.manual_fix.values == {"network.nat.mode": "per-zone"}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("environment", "recommended"),
    [(None, None), ("production", "per-zone"), ("development", "single")],
)
def test_an_outage_is_recommended_only_where_it_is_accepted(load, environment, recommended):
    cluster = load(SINGLE_NAT)
    session = Session(cluster.design, cluster.context.evaluate)
    if environment:
        session.apply({"goals.environment": environment})
    advice = session.advise(get_question("nat"))
    assert (advice.recommendation and advice.recommendation.value) == recommended
    assert ("Set the environment" in advice.note) == (environment is None)


@pytest.mark.long
def test_more_kops_zones_are_written_whole_and_decide_no_encryption(load):
    cluster = load(KOPS)
    design = cluster.design.model_copy(
        update={"origin": cluster.design.origin.model_copy(update={"tool": Tool.KOPS})}
    )
    fix = next(p.fix for p in list_problems(cluster) if p.id == "outage:zone")
    assert "control_plane.zones" in fix.values
    source = find_design_source(design, KOPS, None, None)
    files = ClusterFiles.from_cluster(cluster)
    write_back = plan_write_back(paths.replace(design, fix.values), source, files)
    assert write_back.unwritten == ()
    assert "instanceGroup: control-eu-west-1c" in write_back.diff
    assert "+  name: control-eu-west-1c" in write_back.diff
    assert "encryptedVolume" not in write_back.diff


@pytest.mark.parametrize("selector", ["web", "0"])
def test_a_renamed_node_group_has_no_new_findings(load, selector):
    cluster = load(EKSCTL)
    renamed = paths.replace(cluster.design, {f"nodes.pools[{selector}].name": "web-2"})
    before, after = (
        {finding.rule for finding in cluster.context.evaluate(design).findings.fired}
        for design in (cluster.design, renamed)
    )
    assert after == before


def test_stored_copies_are_not_clusters_of_the_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("K8S_ADVISOR_HOME", "data")
    Path("data/history").mkdir(parents=True)
    for name in ("shop.yaml", "billing.yaml", "data/history/000001.yaml"):
        Path(name).write_text(EKSCTL)
    save_original_file(EKSCTL.encode(), "shop.yaml", tmp_path, tmp_path / "data/designs")
    clusters = find_local_clusters(api.Context.create(), InputOptions())
    assert [cluster.place for cluster in clusters] == ["billing.yaml", "shop.yaml"]


def test_every_field_that_a_rule_fixes_has_a_title():
    fields = {
        generalize_path(path) for rule in api.Context.create().rules.rules for path in rule.fix
    }
    assert sorted(field for field in fields if name_field(field) == field) == []


@pytest.mark.parametrize(
    ("path", "value", "name"),
    [
        ("nodes.pools[web].root.encrypted", True, "Turn on root volume encryption"),
        ("nodes.pools[web].az_rebalance", False, "Turn off AZRebalance"),
        ("etcd.clusters", [{"name": "main"}, {"name": "events"}], "Add an etcd cluster for events"),
        ("etcd.quota_gib", 1.0, "etcd storage quota (GiB): 1"),
        ("etcd.version", None, "Remove the pinned etcd version"),
        ("security.ssh_cidrs", [], "Close the SSH port"),
    ],
)
def test_a_fix_is_named_without_design_fields(path, value, name):
    assert name_field_change(path, value) == name
