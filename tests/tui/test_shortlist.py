"""The designs of the first screen, and what the other screens and commands say about them."""

import re
from decimal import Decimal
from functools import cache

import pytest

from advisor import presets
from advisor.actions.export.addon_checklist import build_addon_checklist
from advisor.actions.export.tool_choice import ToolOption, assess_target, describe_target
from advisor.actions.new_design import suggest_designs
from advisor.actions.own_answers import omit_answered_savings
from advisor.actions.problems import Problem, ProblemKind, iter_problem_lists
from advisor.model import paths
from advisor.model.vocabulary import Environment, NetworkAccess, ScenarioId
from advisor.recommend.answers.applying import get_question
from advisor.recommend.derivation import type_advice
from advisor.report.new_design import (
    describe_address_fit,
    explain_suggestion,
    label_suggestion,
    list_suggestion_notes,
)
from advisor.session import Session
from advisor.text import format_dollars, format_whole_dollars
from advisor.tui.problems.details import needs_confirmation, render_background, render_change
from advisor.tui.problems.rows import build_problem_rows
from advisor.tui.problems.rule_text import render_rule_text
from advisor.tui.screens.export.rows import build_addon_row, build_tool_row
from advisor.tui.widgets.suggestions import _render_table
from tests.support.new_design import build_answers
from tests.unit.recommend.sessions import answer, get_context, preview

WIDTH_AT_80_COLUMNS = 76
LEAN_LOSSES = {
    "NET-071": "VPC Flow Logs",
    "NODE-011": "a third node",
    "SEC-012": "GuardDuty",
    "outage:nat-gateway": "a NAT gateway in each AZ",
}


@cache
def suggest(environment="production", pods=200, budget=None):
    answers = build_answers(
        Environment(environment), pods, budget, "eu-central-1", NetworkAccess.PUBLIC
    )
    suggestions = suggest_designs(answers, get_context().judgement)
    return suggestions, {label_suggestion(d, suggestions)[0]: d for d in suggestions.designs}


def open_suggestion(suggestion):
    context = get_context()
    design = suggestion.evaluation.design
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=True)


def list_problems(session, opened=None):
    savings = get_context().judgement.search_savings(session.evaluation).find()
    offered = omit_answered_savings(savings, opened or session.design)
    *_, problems = iter_problem_lists(session, session.evaluation.findings, None, lambda: offered)
    return problems


@pytest.mark.long
@pytest.mark.parametrize(
    "needs",
    [(), ("production", 10), ("production", 100, 1200), ("staging", 60), ("development", 20)],
)
def test_five_distinct_rows_and_the_lean_one_fit_a_small_terminal_and_name_kops(needs):
    suggestions, named = suggest(*needs)
    labels = {label_suggestion(design, suggestions) for design in suggestions.designs}
    assert len(labels) == len(suggestions.designs) <= 5 + ("Lean production" in named)
    is_listed = any(name.startswith("Self-managed with kops") for name in named)
    explanation = explain_suggestion(suggestions.designs[0], suggestions)
    assert is_listed == (suggestions.requirements.budget_usd is None)
    assert is_listed or re.search(r"Not listed, [^.]*kops", explanation)
    for row in _render_table(suggestions, WIDTH_AT_80_COLUMNS):
        assert row.cell_length <= WIDTH_AT_80_COLUMNS
        assert not re.search(r"[…↓✓\n]|\+\d", row.plain)
    assert not any(";" in explain_suggestion(d, suggestions) for d in suggestions.designs)


@pytest.mark.slow
@pytest.mark.parametrize("needs", [(), ("production", 300)])
@pytest.mark.parametrize(
    ("name", "question", "there", "back"),
    [
        ("Self-managed with kops", "control-plane", False, True),
        ("EKS with node groups", "autoscaler", "cluster-autoscaler", "karpenter"),
        ("EKS Auto Mode", "autoscaler", "auto-mode", "karpenter"),
    ],
)
def test_a_question_shows_the_prices_of_the_first_screen(needs, name, question, there, back):
    _, named = suggest(*needs)
    first, other = named["EKS with Karpenter"], named[name]
    for start, value, end in ((first, there, other), (other, back, first)):
        session = open_suggestion(start)
        assert preview(session, question, value).evaluation.bill.total == end.evaluation.bill.total
        answer(session, question, value)
        assert session.evaluation.bill.total == end.evaluation.bill.total


def test_half_a_dollar_is_rounded_alike_everywhere():
    total = Decimal("1784.50")
    assert format_dollars(total) == format_whole_dollars(total) == f"${round(total):,}"


@pytest.mark.long
@pytest.mark.parametrize("needs", [(), ("production", 10), ("development", 20)])
def test_problems_does_not_contradict_an_untouched_design(needs):
    for suggestion in suggest(*needs)[0].designs:
        session = open_suggestion(suggestion)
        problems = list_problems(session)
        assert not any(problem.saving and problem.saving.is_safe for problem in problems)
        rules = {problem.id for problem in problems if problem.kind < ProblemKind.ACCEPTED_OUTAGE}
        if suggestion.proposal is suggest(*needs)[0].proposals.lean:
            explanation = explain_suggestion(suggestion, suggest(*needs)[0])
            rules -= {rule for rule, loss in LEAN_LOSSES.items() if loss in explanation}
        assert rules <= {"CP-033", "STO-016", "GOAL-007"}
        rows = build_problem_rows(problems, session.evaluation, is_unfolded=False)
        assert sum("Savings Plan" in row.title for row in rows) <= 1
        for row in rows:
            text = f"{render_change(row)} {render_background(row)}"
            assert not re.search(r"`|design:|control_plane\.", text)


@pytest.mark.long
def test_external_etcd_has_the_cheapest_equivalent_instances():
    session = open_suggestion(suggest()[0].designs[0])
    answer(session, "etcd-topology", "dedicated")
    assert session.design.etcd.instance_type == "m6a.large"
    assert "CP-012" not in {problem.id for problem in list_problems(session)}


@pytest.mark.long
def test_an_answer_is_not_offered_back_as_a_saving():
    suggestions, named = suggest("development")
    session = open_suggestion(suggestions.designs[0])
    answer(session, "nat", "per-zone")
    assert not {"NET-053", "saving:nat"} & {problem.id for problem in list_problems(session)}
    on_demand = open_suggestion(named["EKS with Karpenter, On-Demand"])
    assert not any("spot" in problem.id for problem in list_problems(on_demand))


@pytest.mark.slow
def test_an_edit_of_a_preset_is_not_offered_back_as_a_saving():
    edited = paths.replace(presets.load("eks-standard"), {"goals.survive_zone_loss": False})
    opened = paths.replace(edited, {"network.nat.mode": "single", "nodes.pools[0].name": "old"})
    session = Session(edited, get_context().evaluate)
    assert "saving:nat" in {problem.id for problem in list_problems(session)}
    assert "saving:nat" not in {problem.id for problem in list_problems(session, opened)}


@pytest.mark.slow
def test_export_says_in_words_what_a_tool_and_an_add_on_change():
    session = open_suggestion(suggest("production", 10)[1]["Self-managed with kops"])
    tool = ToolOption(
        "eksctl", describe_target("eksctl"), row=preview(session, "control-plane", True)
    )
    row = build_tool_row(tool, None, chosen=False)
    assert re.search(r"Also changes .{,200} and \d+ other settings", row.about.plain)
    for addon in build_addon_checklist(session.design, session.catalog).optional:
        assert "{" not in build_addon_row(addon).about.plain


def test_eks_shows_no_etcd_members():
    scenarios = get_context().evaluate(presets.load("eks-standard")).scenarios
    assert scenarios[ScenarioId.ZONE].api.cause == "AWS fails over the control plane"


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Use one (design: `network.nat.mode: single`).", "Use one."),
        ("Set `etcd.topology: stacked`.", 'Set "etcd topology: stacked".'),
        ("Set `vpc.nat.gateway` on [b]x[/b].", "Set vpc.nat.gateway on [b]x[/b]."),
    ],
)
def test_rule_text_names_fields_by_their_titles(text, shown):
    assert render_rule_text(text).plain == shown


@pytest.mark.long
@pytest.mark.parametrize(
    ("pods", "cidr", "notice"),
    [
        (100, "10.42.0.0/16", ""),
        (100, "10.42.7.0/24", r"EKS pods .* 100\.64\.0\.0/16 is added to the VPC\."),
        (8000, "10.42.7.0/24", r"At maximum size, the subnets lack .* a /24 node subnet .*"),
    ],
)
def test_the_first_screen_says_how_the_design_fits_the_cidr(pods, cidr, notice):
    answers = build_answers(
        Environment.PRODUCTION, pods, None, "eu-central-1", NetworkAccess.PUBLIC, vpc_cidr=cidr
    )
    suggestions = suggest_designs(answers, get_context().judgement)
    assert re.fullmatch(notice, describe_address_fit(suggestions))


@pytest.mark.long
@pytest.mark.parametrize(("pods", "has_karpenter"), [(100, False), (200, True)])
def test_the_reason_for_karpenter_names_the_whole_difference_in_the_list(pods, has_karpenter):
    answers = build_answers(
        Environment.PRODUCTION, pods, None, "eu-central-1", NetworkAccess.PUBLIC
    )
    suggestions = suggest_designs(answers, get_context().judgement)
    text = explain_suggestion(suggestions.designs[0], suggestions)
    found = re.search(r"EKS with node groups costs \$(\d+)/month less", text)
    assert bool(found) is has_karpenter
    if found:
        karpenter, groups = (each.evaluation.bill for each in suggestions.designs[:2])
        assert int(found[1]) == round(karpenter.total) - round(groups.total)


@pytest.mark.long
def test_a_cidr_for_the_pods_leaves_the_nodes_as_they_are():
    needs = (Environment.PRODUCTION, 400, None, "eu-central-1", NetworkAccess.PUBLIC)
    large, small = (
        suggest_designs(build_answers(*needs, vpc_cidr=cidr), get_context().judgement)
        for cidr in ("10.20.0.0/16", "10.20.0.0/23")
    )
    assert describe_address_fit(large) == ""
    assert describe_address_fit(small).endswith("so 100.64.0.0/16 is added to the VPC.")
    assert small.designs[0].evaluation.design.nodes == large.designs[0].evaluation.design.nodes
    notice = describe_address_fit(small._replace(type_without_addresses="m6a.xlarge"))
    assert notice.endswith("too small for m6a.xlarge nodes, so the nodes are larger.")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "looks_cheaper"), [("EKS with Karpenter", True), ("EKS with node groups", False)]
)
def test_a_control_plane_that_only_looks_cheaper_says_why(name, looks_cheaper):
    advice = open_suggestion(suggest(pods=300)[1][name]).advise(get_question("control-plane"), None)
    alternative = advice.recommendation.runner_up
    assert ("(-$" in alternative) is looks_cheaper
    reason = r"The largest saving is \$\d+ on system nodes\. Only EKS with Karpenter reserves"
    assert bool(re.search(reason, alternative)) is looks_cheaper


@pytest.mark.long
def test_the_lean_design_is_the_last_row_and_says_what_it_gives_up():
    suggestions, designs = suggest(pods=20)
    lean = designs["Lean production"]
    assert lean is suggestions.designs[-1]
    assert label_suggestion(lean, suggestions)[1] == "No AZ failure tolerance"
    assert explain_suggestion(lean, suggestions).startswith("Gives up spare nodes for an AZ outage")
    rows = _render_table(suggestions, WIDTH_AT_80_COLUMNS)
    assert max(row.cell_length for row in rows) <= WIDTH_AT_80_COLUMNS
    session = open_suggestion(lean)
    answer(session, "log-retention", 14)
    assert session.design.network == lean.evaluation.design.network


@pytest.mark.long
def test_no_tool_is_said_to_need_the_external_etcd_that_kops_displaced():
    session = open_suggestion(suggest("production", 10)[1]["Self-managed with kops"])
    session.answer(get_question("etcd-topology"), "dedicated")
    session.answer(get_question("tool"), "kops")
    session.answer(get_question("cni"), "cilium")  # the tools derive different CNIs
    assert assess_target(session, "capa").obstacle is None
    restores = 'Choosing kubeadm restores your earlier etcd topology, "External".'
    assert assess_target(session, "kubeadm").obstacle.explanation == restores


@pytest.mark.slow
def test_every_sentence_about_the_designs(screens):
    found, by_label = suggest()
    lines = [f"{label}: {explain_suggestion(each, found)}" for label, each in by_label.items()]
    assert "\n".join([*lines, *list_suggestion_notes(found)]) + "\n" == screens


@pytest.mark.parametrize(
    ("changes", "is_explained"),
    [
        ({"workload.pods": 150}, True),
        ({}, False),
        ({"workload.pods": 250}, False),
        ({"workload.pods": 150, "nodes.pools[0].instance_types": ["m6a.large"]}, False),
    ],
)
def test_the_same_nodes_for_fewer_pods_are_explained_on_both_rows(changes, is_explained):
    found, by_label = suggest()
    eks, kops = by_label["EKS with node groups"], by_label["Self-managed with kops"]
    (pool,) = eks.evaluation.design.nodes.pools
    same = {f"nodes.pools[0].{f}": getattr(pool, f) for f in ("instance_types", "min", "desired")}
    design = paths.replace(kops.evaluation.design, same | changes)
    kops = kops._replace(evaluation=get_context().evaluate(design))
    found = found._replace(designs=(found.designs[0], eks, kops))
    explained = ["the same nodes have" in explain_suggestion(each, found) for each in found.designs]
    assert explained == [False, is_explained, is_explained]


def test_a_type_that_the_catalog_lacks_is_not_called_larger(monkeypatch):
    steady = type_advice._PreferredType("m6a.large", lacks_addresses=True, usual_type="")
    monkeypatch.setattr(type_advice, "_find_preferred_type", lambda *_: steady)
    found = [
        type_advice.find_type_without_addresses(
            paths.replace(presets.load("eks-standard"), {"nodes.pools[0].instance_types": [name]}),
            get_context().catalog,
        )
        for name in ("m6a.xlarge", "m6i.large", "z9.large")
    ]
    assert found == ["m6a.large", "", ""]


def test_a_problem_without_a_fix_needs_no_confirmation():
    assert not needs_confirmation(Problem("NET-021", ProblemKind.WARNING))
