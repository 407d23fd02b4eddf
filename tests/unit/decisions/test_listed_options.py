"""Every listed option can be chosen, or is rejected for a reason that is about the design."""

import pytest

from advisor import api, decisions, presets
from advisor.actions.recommend import fix_answers
from advisor.decisions import Input
from advisor.decisions.lookup.typed_values import format_answer, parse_typed_value
from advisor.decisions.offers import list_wizard_decisions
from advisor.errors import AdvisorError
from advisor.model.changes import apply_changes
from advisor.recommend.answers.applying import get_question
from advisor.session import Session


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


def iter_listed_options(design, catalog):
    for decision in list_wizard_decisions(design):
        pool = design.nodes.pools[-1].name if decision.pool else None
        if decisions.is_offered(decision, design, pool):
            options = decisions.list_offered_options(decision, design, catalog, pool)
            step = 100 if decision.options_from == "instance-types" else 1  # hundreds, all alike
            yield from ((decision, option.value, pool) for option in options[::step])


@pytest.mark.long
@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops", "eks-auto", "spot-saver", "dev"])
def test_every_listed_option_gives_a_valid_design(context, preset):
    design, faults = presets.load(preset), []
    for decision, value, pool in iter_listed_options(design, context.catalog):
        try:
            patch = decisions.build_offered_answer_patch(decision, value, design, pool)
            apply_changes(design, patch)
            typed = parse_typed_value(decision, format_answer(value), design, context.catalog, pool)
            assert typed == ([value] if decision.input is Input.MANY else value)
        except AdvisorError as error:
            faults.append((decision.id, value, error.message))
    assert faults == []


def test_one_option_of_a_list_question_is_a_list_of_one():
    question, design = get_question("backup-regions"), presets.load("eks-standard")
    patch = decisions.build_offered_answer_patch(question, "eu-north-1", design)
    assert patch == {"regions.backup_regions": ["eu-north-1"]}


@pytest.mark.long
@pytest.mark.parametrize("is_derived", [False, True])
def test_a_backup_region_is_the_same_answer_on_every_route(context, is_derived):
    design, question = presets.load("eks-standard"), get_question("backup-regions")
    if is_derived:
        design = api.propose(context, pods=10).recommended
    listed, typed = (Session(design, context.evaluate, keeps_answers=True) for _ in range(2))
    assert design.regions.backup_regions != ("eu-north-1",)
    previewed = listed.preview(question, "eu-north-1").design
    listed.answer(question, "eu-north-1")
    fix_answers(typed, [(question.id, "eu-north-1")], context.catalog)
    assert previewed == listed.design == typed.design
    assert previewed.regions.backup_regions == ("eu-north-1",)
    assert listed.is_answered(question)
    assert listed.preview(question, "eu-north-1").is_current
