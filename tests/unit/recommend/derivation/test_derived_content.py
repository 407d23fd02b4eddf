"""A derived design claims nothing untrue, can be built, and has one price."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_manual_steps
from advisor.formats.writing import export
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking.preferences import build_preference_facts, get_preference
from advisor.report.wording.trade_offs import describe_scenario_differences
from advisor.savings import SavingKind
from advisor.scenarios.changes import list_regressions
from advisor.session import Session
from advisor.tui.widgets.cost_rows import _iter_line_rows
from tests.unit.recommend.sessions import answer, get_context
from tests.unit.recommend.start_answers import derive, propose

DRILL = "etcd.backup.restore_drill_days"


def list_rules(design, changes=None):
    evaluation = get_context().evaluate(paths.replace(design, changes or {}))
    return {finding.rule for finding in evaluation.findings.fired}


@pytest.mark.parametrize("engine", ["karpenter", "auto-mode", "cluster-autoscaler"])
def test_auto_repair_is_set_only_where_it_is_exported(engine):
    design = derive("eksctl", 30, {"autoscaling.engine": engine}).design
    for pool in design.nodes.pools:
        assert pool.auto_repair == (pool.kind == "managed-node-group")
    steps = list_manual_steps(export("eksctl", design, bundled()))
    assert not [step for step in steps if step.path.endswith("auto_repair")]


def test_kubeadm_has_one_manual_step_for_each_component():
    steps = list_manual_steps(export("kubeadm", derive("kubeadm", 30).design, bundled()))
    (workers,) = (step for step in steps if step.path.startswith("nodes.pools[workers]"))
    assert workers.note.startswith("launch the worker nodes (")
    assert "instance_types: m6a.2xlarge" in workers.note
    assert "root.encrypted: true" in workers.note
    assert not [step for step in steps if "creates no infrastructure" in step.note]


@pytest.mark.parametrize("tool", ["kops", "kubeadm"])
def test_a_restore_test_is_expected_only_once_one_was_recorded(tool):
    design = derive(tool, 30).design
    assert paths.get(design, DRILL) is None
    assert "ETCD-005" not in list_rules(design)
    assert "ETCD-005" not in list_rules(design, {"origin.exists": True})  # as in a fresh export
    findings = get_context().evaluate(paths.replace(design, {"origin.exists": True})).findings
    assert "ETCD-005" in [finding.rule for finding in findings.not_evaluated]
    # Replication needs versioning, so only a bucket that is not copied can lack it.
    unversioned = {"etcd.backup.bucket_versioned": False, "regions.mode": "single"}
    for changes in ({DRILL: 91}, unversioned):
        assert "ETCD-005" in list_rules(design, changes)


@pytest.mark.long
@pytest.mark.parametrize("vcpus", [12, 30, 120])
@pytest.mark.parametrize("environment", ["staging", "production"])
def test_graviton_saves_what_the_answer_saves(environment, vcpus):
    answers, context = {"goals.environment": environment}, get_context()
    now = context.evaluate(derive(None, vcpus, answers).design)
    on_arm = derive(None, vcpus, answers | {"goals.allow_graviton": True}).evaluation
    rows = context.judgement.search_savings(now).find().rows
    graviton = [row for row in rows if row.candidate.kind is SavingKind.GRAVITON]
    savings = [row.monthly_usd + row.uncounted_usd for row in graviton]
    saved = now.bill.total - on_arm.bill.total
    assert savings == ([saved] if saved > 0 else [])


def test_a_scenario_that_differs_only_for_the_api_says_so():
    kops, eks = (get_context().evaluate(derive(tool, 12).design) for tool in ("kops", "eksctl"))
    assert describe_scenario_differences(kops, eks)[0] == "Worse if: VPC DNS outage (API)."
    (change,) = list_regressions(kops.scenarios, eks.scenarios)
    assert change.cause == "nodes cannot resolve the API endpoint"


def test_cost_rows_name_the_logs_as_aws_does():
    now = derive("eksctl", 12).evaluation
    titles = [row.title for row in _iter_line_rows("all", now.bill.lines, now.today, None)]
    assert "log ingestion (VPC Flow Logs)" in titles
    assert not [title for title in titles if "logs-" in title or "workers/" in title]


@pytest.mark.parametrize(
    ("question", "value", "engine"),
    [
        ("etcd-topology", "dedicated", "cluster-autoscaler"),
        ("tool", "kubeadm", "cluster-autoscaler"),
        ("tool", "kops", "karpenter"),
        ("control-plane", False, "karpenter"),
    ],
)
def test_a_plain_answer_replaces_karpenter_only_where_it_cannot_work(question, value, engine):
    before, context = derive(None, 40).design, get_context()
    session = Session(before, context.evaluate, rules=context.rules)
    answer(session, question, value, fix=True)
    assert session.design.autoscaling.engine == engine
    assert not [f.rule for f in session.evaluation.findings.fired if f.severity == "error"]
    assert session.design.workload == before.workload
    assert session.design.load_balancing.kind == before.load_balancing.kind


@pytest.mark.long
def test_the_advice_on_a_second_region_is_the_choice_of_the_stage():
    context = get_context()
    design = propose({"pods": 30, "availability_percent": 99.99}).recommended
    wizard = Session(design, context.evaluate, rules=context.rules, keeps_answers=True)
    advice = wizard.advise(get_question("region-mode")).recommendation
    assert (advice.value, advice.is_current) == ("warm-standby", True)
    assert "99.99%" in advice.reason


@pytest.mark.parametrize(("cni", "is_met"), [("calico", True), ("weave", False), ("lyft", False)])
def test_a_retired_cni_is_not_maintained_software(cni, is_met):
    design = paths.replace(presets.load("ha-kops"), {"network.cni": cni})
    facts = build_preference_facts(get_context().evaluate(design))
    assert get_preference("maintained-software").is_met_by(facts) is is_met
