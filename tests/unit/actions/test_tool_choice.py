"""The tool follows the architecture, in the wizard and in ``ask``."""

import pytest

from advisor import api, presets
from advisor.actions.export.tool_choice import (
    TOOL_QUESTION,
    assess_target,
    describe_merit,
    recommend_tool,
    sort_targets,
)
from advisor.actions.recommend import fix_answers
from advisor.decisions.conditions import STACK_GAPS
from advisor.errors import AdvisorError
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export, targets
from advisor.model import paths
from advisor.model.vocabulary import Tool
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from tests.unit.recommend.derivation.test_budgets import open_wizard, suggest


@pytest.fixture(scope="module")
def context():
    return api.load("ha-kops").context


def open_session(context, preset, **options):
    return Session(presets.load(preset), context.evaluate, catalog=context.catalog, **options)


def get_platform(session):
    return session.design.provisioner.tool, session.design.control_plane.managed


def assess_all(session):
    tools = [assess_target(session, target) for target in sort_targets(targets())]
    obstacles = {tool.target: tool.obstacle for tool in tools if tool.obstacle}
    return obstacles, recommend_tool(tools, session.evaluation)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "others", "is_eks"),
    [
        ("ha-kops", {}, True),
        ("ha-kops", {"nat": "single", "cni": "cilium"}, True),
        ("ha-kops", {"etcd-topology": "dedicated"}, False),
        ("ha-kops", {"etcd-topology": "stacked"}, False),
        ("ha-kops", {"control-plane-count": "5"}, False),
        ("ha-kops", {"cni": "flannel"}, False),
        ("eks-standard", {"control-plane": "false"}, False),
        ("eks-standard", {"etcd-topology": "dedicated", "etcd-members": "5"}, False),
    ],
)
def test_cloudformation_means_eks_unless_another_answer_rules_it_out(
    context, preset, others, is_eks
):
    session = open_session(context, preset)
    fix_answers(session, [("tool", "cloudformation"), *others.items()], context.catalog)
    assert get_platform(session) == ("cloudformation", is_eks)
    tool = assess_target(session, "cloudformation")
    assert tool.obstacle is None
    assert ("AWS::EKS::Cluster" in tool.result.text) == is_eks


def test_a_combination_that_no_exporter_writes_is_rejected(context):
    session = open_session(context, "ha-kops")
    with pytest.raises(AdvisorError, match="conflicts"):
        fix_answers(session, [("tool", "kops"), ("etcd-topology", "dedicated")], context.catalog)


def test_cloudformation_survives_a_later_self_managed_answer(context):
    session = open_session(context, "ha-kops")
    session.answer(TOOL_QUESTION, "cloudformation")
    assert get_platform(session) == ("cloudformation", True)
    session.answer(get_question("etcd-topology"), "dedicated")
    assert get_platform(session) == ("cloudformation", False)


@pytest.mark.long
def test_the_design_carries_the_recommended_tool_until_one_is_chosen(context):
    session = open_session(context, "ha-kops", chooses_tool_last=True)
    session.answer(get_question("environment"), "staging")
    for question, value, tool in (
        ("etcd-topology", "dedicated", "cloudformation"),
        ("etcd-topology", "stacked", "kops"),
        ("control-plane", True, "cloudformation"),
    ):
        session.answer(get_question(question), value)
        assert session.design.provisioner.tool == assess_all(session)[1].target == tool


@pytest.mark.long
@pytest.mark.parametrize(
    ("topology", "tool", "rules"),
    [
        ("dedicated", "cloudformation", {"kops": "CP-003", "capa": "ETCD-020"}),
        ("stacked", "kops", {"cloudformation": "CP-036"}),
    ],
)
def test_every_route_recommends_the_same_tool(context, topology, tool, rules):
    wizard = open_session(context, "eks-standard", chooses_tool_last=True)
    wizard.answer(get_question("etcd-topology"), topology)
    export_page = assess_all(wizard)[1]
    asked = open_session(context, "eks-standard")
    fix_answers(asked, [("etcd-topology", topology)], context.catalog)
    on_kubeadm = open_session(context, "ha-kops")
    fix_answers(on_kubeadm, [("tool", "kubeadm"), ("etcd-topology", topology)], context.catalog)
    assert on_kubeadm.design.provisioner.tool == "kubeadm"
    advice = wizard.advise(TOOL_QUESTION).recommendation
    derived = open_wizard(suggest("production", 10, None).designs[0].evaluation.design)
    derived.answer(get_question("etcd-topology"), topology)
    tools = {each.design.provisioner.tool for each in (wizard, asked, derived)}
    assert {*tools, export_page.target, advice.value} == {tool}

    readme = list_files_with_readme(export("kubeadm", on_kubeadm.design, context.catalog))[-1].text
    texts = [export_page.reason, advice.reason, readme]
    assert f"export to {tool}," in readme
    for other, rule in rules.items():
        design = paths.replace(asked.design, {"provisioner.tool": other})
        (finding,) = (f for f in context.evaluate(design).findings.fired if f.rule == rule)
        assert f"`provisioner.tool: {tool}`" in finding.remedy
        assert STACK_GAPS in f"{finding.message} {finding.remedy}"
    assert {STACK_GAPS in text for text in texts} == {tool == "cloudformation"}


def test_choosing_a_tool_does_not_return_to_an_earlier_architecture(context):
    session = open_session(context, "eks-standard", chooses_tool_last=True)
    session.answer(get_question("control-plane"), False)
    session.answer(TOOL_QUESTION, "cloudformation")
    assert get_platform(session) == ("cloudformation", False)


@pytest.mark.slow
def test_a_target_that_cannot_build_the_design_says_what_would_have_to_change(context):
    session = open_session(context, "ha-kops", chooses_tool_last=True)
    session.answer(get_question("etcd-topology"), "dedicated")
    obstacles, _ = assess_all(session)
    assert obstacles.keys() == {"kops", "eksctl", "terraform", "capa"}
    assert 'from "External" to "Stacked"' in obstacles["kops"].explanation
    assert obstacles["eksctl"].summary == "needs EKS"
    assert obstacles["kops"].summary == obstacles["capa"].summary == "uses stacked etcd"
    assert "switch to CloudFormation" not in obstacles["capa"].explanation


@pytest.mark.slow
@pytest.mark.parametrize(
    ("preset", "recommended"), [("eks-standard", "cloudformation"), ("ha-kops", "cloudformation")]
)
def test_no_tool_wins_by_building_more_nat_gateways_than_were_chosen(context, preset, recommended):
    session = open_session(context, preset, chooses_tool_last=True)
    session.answer(get_question("nat"), "single")
    obstacles, recommendation = assess_all(session)
    assert obstacles["capa"] == (
        "adds NAT gateways",
        "Cluster API would create 3 NAT gateways, but the design has a single one.",
    )
    assert recommendation.target == recommended
    assert assess_target(session, "capa").result == "deferred"


@pytest.mark.parametrize(
    ("preset", "target", "summary"),
    [
        ("eks-standard", "kops", "self-managed only"),
        ("eks-standard", "kubeadm", "self-managed only"),
        ("ha-kops", "eksctl", "needs EKS"),
        ("ha-kops", "terraform", "needs EKS"),
    ],
)
def test_a_tool_for_another_control_plane_is_neither_derived_nor_exported(
    context, monkeypatch, preset, target, summary
):
    monkeypatch.delattr(Session, "preview")
    tool = assess_target(open_session(context, preset), target)
    assert (tool.obstacle.summary, tool.result, tool.row.design) == (summary, "deferred", None)


@pytest.mark.parametrize("tool", [Tool.CLOUDFORMATION, Tool.EKSCTL, Tool.TERRAFORM])
def test_no_tool_is_said_to_create_an_existing_network(tool):
    new = presets.load("eks-standard")
    existing = paths.replace(new, {"network.vpc_id": "vpc-1"})
    assert "creates the network and the cluster " in describe_merit(tool, new)
    assert "creates the cluster in your VPC " in describe_merit(tool, existing)
