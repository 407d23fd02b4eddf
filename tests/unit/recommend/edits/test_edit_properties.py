"""What holds for any sequence of answers, savings, fixes and undo in the wizard's session."""

import random

import pytest

from advisor import api, decisions
from advisor.actions.fix.repair import propose_fix
from advisor.actions.new_design import suggest_designs
from advisor.actions.problems import iter_problem_lists
from advisor.decisions import Input
from advisor.model import paths
from advisor.model.derived_fields import remove_record
from advisor.model.documents.document import read_design, write_design
from advisor.model.vocabulary import Environment, NetworkAccess, Tool
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.sizing.counts import compute_size_increases
from tests.support.new_design import build_answers
from tests.support.vpc_replies import save_replies
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose, write_manifests

ARCHITECTURE = (
    "zone-count", "region", "control-plane", "tool", "etcd-topology", "nat", "node-subnets", "cni",
    "load-balancer", "ingress", "autoscaler", "environment", "zone-loss-capacity", "spot",
    "graviton", "network-access",
)  # fmt: skip
NUMBERS = {"pods": (12, 45, 130, 420), "peak-factor": (1, 2), "budget": (400, 900, 2_500)}
REGIONS = ("us-east-1", "eu-west-1", "eu-central-1")


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        is_exhaustive = metafunc.config.getoption("exhaustive")
        # These have an existing VPC, a budget and manifests.
        metafunc.parametrize("seed", range(60) if is_exhaustive else [1, 2, 3])


def start_wizard(seed, folder):
    """Open one of the designs that the first answers lead to, as the wizard does."""
    luck, context = random.Random(seed), get_context()
    vpc = api.read_vpc([save_replies(folder)]) if seed % 3 == 1 else None
    pods = luck.choice([8, 20, 60, 150, 400])
    answers = build_answers(
        Environment(luck.choice(["production", "production", "staging", "development"])),
        pods,
        round(luck.uniform(200 + 4 * pods, 400 + 14 * pods)) if seed % 4 == 2 else None,
        vpc.vpc.region if vpc else luck.choice(REGIONS),
        NetworkAccess.PUBLIC,
        manifests=str(write_manifests(luck, folder / "pods.yaml")) if seed % 5 == 3 else "",
        tool=luck.choice([None, None, Tool.KOPS, Tool.EKSCTL, Tool.TERRAFORM]),
        vpc=vpc,
        vpc_id=vpc.vpc.id if vpc else "",
    )
    rows = suggest_designs(answers, context.judgement).designs
    row = rows[0] if luck.random() < 0.7 else luck.choice(rows)
    wizard = Session(
        row.evaluation.design,
        context.evaluate,
        catalog=context.catalog,
        rules=context.rules,
        keeps_answers=True,
        chooses_tool_last=True,
    )
    return wizard, luck


def draw_answer(wizard, luck):
    """Return a question of the whole cluster, and a possible answer other than the current one."""
    while True:
        offered = decisions.list_wizard_decisions(wizard.design)
        choices = [q for q in offered if not q.pool and q.input in (Input.CHOICE, Input.SWITCH)]
        main = [q for q in offered if q.id in (*ARCHITECTURE, *NUMBERS)]
        question = luck.choice(main if luck.random() < 0.7 else choices)
        if question.id == "pods" and wizard.design.workload.shapes:
            continue
        values = [option.value for option in wizard.list_options(question)]
        values = REGIONS if question.id == "region" else NUMBERS.get(question.id, values)
        if question.id == "cluster-exists" or not values:
            continue
        row = wizard.preview(question, luck.choice(values))
        if not (row.is_current or row.refused):
            return question, row


def list_fixes(wizard):
    context = get_context()

    def find_savings():
        search = context.judgement.search_savings(wizard.evaluation, follow=wizard.preview_edit)
        return search.find()

    def propose(session, finding):
        return propose_fix(session, context.rules, finding)

    *_, problems = iter_problem_lists(wizard, wizard.evaluation.findings, propose, find_savings)
    fixes = [problem.fix for problem in problems if problem.fix]
    for path in (path for fix in fixes for path in fix.values):
        paths.get(wizard.design, path)  # the preview of a fix shows the value that it replaces
    return fixes


def assert_has_enough_nodes(wizard):
    counts = ("].min", "].desired", "].max")
    if not any(path.endswith(counts) for path in wizard.design.origin.given):
        assert compute_size_increases(wizard.design, wizard.catalog) == {}


def list_differences(design, other):
    return paths.list_changed_fields(remove_record(design), remove_record(other))


@pytest.mark.long
def test_the_shown_change_is_the_real_one_and_no_edit_leaves_too_few_nodes(seed, tmp_path):
    wizard, luck = start_wizard(seed, tmp_path)
    for step in ("answer", "fix", "answer", "undo", "answer", "fix"):
        before, total = wizard.design, wizard.evaluation.bill.total
        if step == "answer":
            question, row = draw_answer(wizard, luck)
            wizard.answer(question, row.option.value)
            assert row.cost_change.priced_usd == wizard.evaluation.bill.total - total, question.id
            earlier = before
        elif step == "undo":
            wizard.undo()
            assert wizard.design == earlier
        elif fixes := list_fixes(wizard):
            fix = luck.choice(fixes)
            wizard.replace(fix.result, "Fix")
            assert fix.effect.usd == wizard.evaluation.bill.total - total
        assert_has_enough_nodes(wizard)
        assert read_design(write_design(wizard.design), "saved") == wizard.design
        # The next answer must not find anything left to do.
        settled = wizard.find_best_design(keep_answers=True).design
        assert list_differences(wizard.design, settled) == ()


@pytest.mark.long
def test_changing_an_answer_and_changing_it_back_restores_the_design(seed, tmp_path, request):
    if seed == 32:
        reason = "An NLB that the user chose gets cross-zone load balancing even in a single AZ."
        request.applymarker(pytest.mark.xfail(reason=reason, raises=AssertionError, strict=True))
    wizard, luck = start_wizard(seed, tmp_path)
    for _ in range(5):
        before = wizard.design
        question, row = draw_answer(wizard, luck)
        wizard.answer(question, row.option.value)
        wizard.replace(read_design(write_design(wizard.design), "saved"), "Save and open")
        wizard.answer(question, decisions.get_answer(question, before))
        assert list_differences(before, wizard.design) == (), (question.id, row.option.value)
        if luck.random() < 0.5:
            wizard.answer(question, row.option.value)


def open_wizard(design):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=True)


@pytest.mark.long
@pytest.mark.parametrize(
    ("question_id", "value"),
    [("spot", False), ("autoscaler", "cluster-autoscaler"), ("tool", "kops"), ("zone-count", 2)],
)
def test_a_chosen_share_of_spot_is_saved_and_returns(question_id, value):
    proposals = propose({"pods": 250}).proposals.fitting
    before = next(each.design for each in proposals if "cheapest" in each.titles)
    wizard, question = open_wizard(before), get_question(question_id)
    wizard.answer(question, value)
    wizard.replace(read_design(write_design(wizard.design), "saved"), "Save and open")
    wizard.answer(question, decisions.get_answer(question, before))
    assert wizard.design.nodes == before.nodes


@pytest.mark.long
def test_a_saving_that_adds_a_node_group_names_only_its_cause():
    wizard = open_wizard(propose({"pods": 50, "environment": "staging"}).recommended)
    (fix,) = (fix for fix in list_fixes(wizard) if fix.values == {"goals.allow_graviton": True})
    assert {pool.architecture for pool in fix.result.nodes.pools} == {"arm64"}
