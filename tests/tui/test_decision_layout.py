"""The text of the decision pane with the real rules, without an app."""

import re
from dataclasses import replace
from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor import decisions, presets
from advisor.decisions.conditions import STACK_GAPS
from advisor.evaluate import evaluate
from advisor.model.setup import AnswerSetup, Setup
from advisor.recommend.answers.applying import get_question
from advisor.rules import RuleBook
from advisor.session import Session
from advisor.tui.decision.details import render_option_details
from advisor.tui.decision.layout import DecisionLayout
from advisor.tui.decision.state import DecisionState
from advisor.tui.nodes.shortlists import shorten_option_list
from advisor.tui.questions.question import build_question
from advisor.tui.questions.step_questions import (
    QuestionFilter,
    build_step_questions,
    list_route_steps,
)
from advisor.tui.rendering.wrapping import NUMBER
from advisor.tui.screens.help import render_question_help
from advisor.tui.threads.previews import iter_previews
from tests.support.dates import TODAY

SMALL, USUAL = (76, 13), (75, 19)
"""The room within the pane's border on terminals of 80x24 and 120x40."""
MAIN_QUESTIONS = (
    *("zone-count", "control-plane", "control-plane-count", "etcd-topology"),
    *("nat", "cni", "load-balancer", "ingress"),
)


@pytest.fixture(scope="module")
def open_session(catalog):
    rules = RuleBook.bundled(catalog)
    return cache(
        lambda preset: Session(
            presets.load(preset), lambda design: evaluate(design, catalog, rules, TODAY)
        )
    )


@pytest.fixture(scope="module")
def ask(catalog, open_session):
    """Return a question of a preset with its evaluated options."""

    @cache
    def run(preset, decision_id):
        session = open_session(preset)
        offered = {each.id: each for each in decisions.list_wizard_decisions(session.design)}
        decision = offered[decision_id]
        pool = "workers" if decision.pool else None
        question = build_question(decision, session.design, catalog, pool)
        question = shorten_option_list(question, session)
        *_, previews = iter_previews(session, question, 0)
        return question, previews

    return run


def lay_out(asked, size, cursor=0):
    question, previews = asked
    state = DecisionState(cursor, previews)
    return DecisionLayout(question, state, *size).draw(state)


def read_row(lines, asked, label):
    position = next(at for at, choice in enumerate(asked[0].choices) if label in choice.label)
    return " ".join(" ".join(line.text.plain for line in lines if line.option == position).split())


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("size", [SMALL, USUAL], ids=["80x24", "120x40"])
@pytest.mark.parametrize("decision_id", MAIN_QUESTIONS)
def test_all_options_and_the_whole_reason_are_visible(ask, decision_id, size):
    question, previews = asked = ask("ha-kops", decision_id)
    lines = lay_out(asked, size, [choice.chosen for choice in question.choices].index(True))
    assert {line.option for line in lines} - {None} == set(range(len(question.choices)))
    recommendation = previews.advice.recommendation
    text = " ".join(" ".join(line.text.plain for line in lines).split())
    assert recommendation.reason in text
    starred = [line.option for line in lines if "★" in line.text.plain]
    assert starred == [None, previews.recommended]


@pytest.mark.parametrize("size", [SMALL, USUAL], ids=["80x24", "120x40"])
@pytest.mark.parametrize("cursor", range(3))
def test_the_reason_stays_during_a_preview(ask, cursor, size):
    asked = ask("ha-kops", "zone-count")
    text = " ".join(" ".join(line.text.plain for line in lay_out(asked, size, cursor)).split())
    assert text.startswith(f"★ Recommended 3 AZs {asked[1].advice.recommendation.reason}")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("size", [(56, 4), (56, 10), SMALL, USUAL, (164, 23)])
@pytest.mark.parametrize("decision_id", ["zone-count", "nat", "cni", "zones", "pool-min"])
def test_the_pane_fits_and_keeps_its_height_while_the_cursor_moves(ask, decision_id, size):
    asked = ask("eks-standard", decision_id)
    drawn = [lay_out(asked, size, cursor) for cursor in range(len(asked[0].choices))]
    assert len({len(lines) for lines in drawn}) == 1
    for cursor, lines in enumerate(drawn):
        assert len(lines) <= size[1]
        assert max(line.text.cell_length for line in lines) <= size[0]
        assert cursor in {line.option for line in lines}


def test_a_row_has_the_cost_its_change_the_scenario_and_the_problem(ask):
    asked = ask("ha-kops", "control-plane-count")
    row = read_row(lay_out(asked, SMALL), asked, "1 node")
    assert re.match(r"▸ ○ 1 node -\$\d+ no nodes ✖ API down API down in every .* ✖1", row)
    assert "✓ survives" in read_row(lay_out(asked, SMALL), asked, "3 nodes")


def test_the_cheapest_option_says_what_it_gives_up_in_a_small_terminal(ask):
    asked = ask("ha-kops", "etcd-topology")
    row = read_row(lay_out(asked, SMALL), asked, "Managed by AWS")
    assert "(needs EKS)" in row
    assert "No access to etcd" in row


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "label"), [("eks-standard", "Ingress with ALB"), ("ha-kops", "with Cilium")]
)
def test_the_cheapest_ingress_has_its_whole_drawback_in_a_small_terminal(ask, preset, label):
    asked = ask(preset, "ingress")
    lines = lay_out(asked, SMALL)
    choice = next(choice for choice in asked[0].choices if label in choice.label)
    assert choice.written.drawback in read_row(lines, asked, label)
    assert "+ usage ▲ A load balancer per Service" in read_row(lines, asked, "None")


def test_the_help_names_the_dependent_changes(ask):
    text = render_question_help(*ask("ha-kops", "control-plane-count")).plain
    assert "etcd member count: 3 members → 1 member" in text


def test_an_option_with_unpriced_charges_shows_no_saving(ask):
    asked = ask("eks-standard", "nat")
    row = read_row(lay_out(asked, (164, 23)), asked, "Existing egress route")
    assert re.search(r"route \+ usage", row)
    assert "-$" not in row


@pytest.mark.long
def test_a_long_list_scrolls_and_shows_the_price_in_each_region(ask):
    question, previews = asked = ask("dev", "region")
    assert len(previews.rows) == len(question.choices)
    lines = lay_out(asked, SMALL, cursor=len(question.choices) - 1)
    assert re.match(r"▸ ○ us-west-2 \(Oregon\) -\$\d+", read_row(lines, asked, "us-west-2"))
    assert re.fullmatch(r" +↑ \d+ more", lines[-1].text.plain)
    assert not any("…" in line.text.plain for line in lines)


@pytest.mark.long
@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard", "eks-auto", "dev"])
def test_the_short_route_has_no_cut_text_and_its_reasons_are_sentences(
    open_session, catalog, preset
):
    session, sight, reasons = open_session(preset), QuestionFilter(), []
    for step in list_route_steps(session.design, sight):
        for question in build_step_questions(session.design, catalog, step, sight, {}):
            shortened = shorten_option_list(question, session)
            *_, previews = iter_previews(session, shortened, 0)
            lines = [line.text.plain for line in lay_out((shortened, previews), USUAL)]
            assert [line for line in lines if "…" in line] == [], question.key
            if advice := previews.advice and previews.advice.recommendation:
                reasons += [advice.reason, advice.runner_up, advice.reason_to_change]
    sentences = re.compile(r'([A-Z0-9"]|kops|etcd|[a-z]\d\w*\.)\S*( \S+){3,}\.')
    assert len(reasons) > 20
    assert [text for text in reasons if text and not sentences.fullmatch(text)] == []


def test_the_lead_has_the_caution_and_the_help_compares_with_other_answers(ask):
    question, previews = ask("ha-kops", "ingress")
    advice = replace(
        previews.advice.recommendation,
        runner_up_value="traefik",
        reason_to_change="Envoy needs proxy pods.",
        caution="This replaces the nodes.",
    )
    previews = replace(previews, advice=replace(previews.advice, recommendation=advice))
    text = " ".join(line.text.plain for line in lay_out((question, previews), USUAL))
    background = render_question_help(question, previews).plain
    for comparison in (f"Why change: {advice.reason_to_change}", advice.runner_up):
        assert comparison in background
        assert comparison not in text
    assert "▲ This replaces the nodes." in text


def test_external_etcd_says_what_its_stack_lacks(catalog, open_session):
    kops = open_session("ha-kops")
    session = Session(kops.design, kops.evaluate, chooses_tool_last=True)
    question = build_question(get_question("etcd-topology"), session.design, catalog, None)
    *_, previews = iter_previews(session, question, 0)
    lines = lay_out((question, previews), USUAL, cursor=1)
    row = " ".join(line.text.plain.strip() for line in lines if line.option == 1)
    assert "External" in row
    assert "More instances to run" in row
    assert "(leaves kops)" in row
    assert STACK_GAPS in " ".join(line.text.plain.strip() for line in lines)


@pytest.mark.slow
@pytest.mark.parametrize("size", [SMALL, USUAL], ids=["80x24", "120x40"])
def test_a_platform_option_says_who_sets_it_up(ask, size):
    asked = ask("ha-kops", "logging")
    lines = lay_out(asked, size, cursor=1)
    assert "by export" in read_row(lines, asked, "CloudWatch")
    assert re.search(r"manual step unknown", read_row(lines, asked, "Loki"))
    if size == USUAL:  # a small terminal has no line left for details
        assert any("Manual step: " in line.text.plain for line in lines)
    assert "Manual step: " in render_question_help(*asked).plain


def test_an_architecture_question_has_no_setup_column(ask):
    lines = lay_out(ask("ha-kops", "control-plane-count"), USUAL)
    assert not any("Setup" in line.text.plain for line in lines)


@pytest.mark.parametrize(
    ("kind", "start"),
    [(Setup.MANUAL, "Loki: Manual step"), (Setup.PARTLY_MANUAL, "Loki: ✖ a problem")],
)
def test_only_a_step_that_replaces_the_export_leads_the_details(ask, kind, start):
    question, previews = ask("ha-kops", "logging")
    row = replace(previews.rows[1], setup=AnswerSetup(kind, "a step"), refused="a problem")
    (line,) = render_option_details(question.choices[1], row, "", (80, 1))
    assert line.plain.startswith(start)


def test_only_another_option_than_the_answer_has_details(ask):
    asked = ask("ha-kops", "control-plane-count")
    panes = ["\n".join(line.text.plain for line in lay_out(asked, (116, 18), at)) for at in (1, 2)]
    assert panes[0].rstrip().splitlines()[-1].startswith("  ○ 5 nodes")
    assert "─ 5 nodes ─" in panes[1]


@pytest.mark.parametrize(("size", "is_whole"), [(USUAL, True), ((56, 2), False)])
def test_a_low_pane_leaves_the_end_of_an_explanation_to_the_help(ask, size, is_whole):
    question, _ = asked = ask("ha-kops", "vpc")
    lines = lay_out(asked, size)
    text = " ".join(line.text.plain for line in lines)
    assert question.why.startswith(text)
    assert text.endswith(".")
    assert (text == question.why) == is_whole


@pytest.mark.long
@given(st.sampled_from(MAIN_QUESTIONS), st.integers(56, 130), st.integers(4, 20), st.integers(0, 1))
def test_no_number_of_a_question_is_cut(ask, decision_id, width, height, cursor):
    asked = ask("ha-kops", decision_id)

    def list_numbers(size):
        lines = (line.text.plain for line in lay_out(asked, size, cursor))
        return set(NUMBER.findall(re.sub(r"\d+ more", "", " ".join(lines))))

    background = set(NUMBER.findall(render_question_help(*asked).plain))
    assert list_numbers((width, height)) <= list_numbers((400, 60)) | background


def test_details_have_what_the_table_lacks(ask):
    question, previews = ask("ha-kops", "control-plane")
    position = next(i for i, choice in enumerate(question.choices) if not choice.chosen)
    choice, row = question.choices[position], previews.rows[position]

    def read(visible, height):
        lines = render_option_details(choice, row, visible, (400, height))
        return "\n".join(line.plain for line in lines)

    for phrase, sentence in choice.written.sentences.items():
        assert sentence in read("", 8)
        assert sentence not in read(phrase, 8)


def test_a_row_that_adds_workers_has_both_prices(ask):
    asked = ask("eks-standard", "ingress")
    lines = lay_out(asked, SMALL)
    assert any("Option  Workers" in line.text.plain for line in lines)
    assert " +$3 +$604 " in read_row(lines, asked, "Gateway API with Envoy")
    assert " +$3 You" in read_row(lines, asked, "Traefik")


def test_the_etcd_options_say_how_many_nodes_and_members_may_fail(ask):
    asked = ask("ha-kops", "etcd-topology")
    assert " 1 / 1 " in read_row(lay_out(asked, SMALL), asked, "Stacked")
    assert " 2 / 1 " in read_row(lay_out(asked, SMALL), asked, "External")
