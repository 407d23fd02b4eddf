"""A script runs its steps in order, and stops at a failure or an unanswered question."""

import pytest

from advisor.formats.steps.calls import Expansion, call_function, call_program, expand_variable
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.step import Consent, Mode, Notice, Phase, Prose, Step
from tests.unit.formats.steps.sandbox import (
    HOSTILE,
    NOTE,
    PERSON,
    REVIEW,
    always,
    ensure,
    once,
    retire,
    work,
)

FIRST, LAST = always("first"), always("last")
REVIEWED = always("a", REVIEW)
OPTIONAL = always("a", NOTE, mode=Mode.OPTIONAL)
FOR_EACH = Step("a", [NOTE, work(Expansion('"$A$B"'))], mode=Mode.FOR_EACH, variables=("A", "B"))
UNTIL = always("a", mode=Mode.UNTIL_CONFIRMED)
MANUAL = always("a", NOTE, mode=Mode.MANUAL)
ASKING = [REVIEWED, OPTIONAL, FOR_EACH, UNTIL, MANUAL]
LONG = "x" * 70


@pytest.mark.parametrize(
    ("step", "answers", "done", "code"),
    [
        (always("a", NOTE), None, "first a last", 0),
        (Step("a", [work("a"), PERSON]), [], "first a", 1),
        (REVIEWED, ["no", "yes"], "first", 1),
        (REVIEWED, ["", "y", "skip"], "first", 1),
        (REVIEWED, ["", "yes"], "first a last", 0),
        (OPTIONAL, ["yes"], "first a last", 0),
        (OPTIONAL, ["skip"], "first last", 0),
        (OPTIONAL, ["no"], "first", 1),
        (always("b", work("a"), REVIEW, mode=Mode.OPTIONAL), ["yes", "no"], "first a", 1),
        (FOR_EACH, ["done"], "first last", 0),
        (FOR_EACH, ["1", "2", "", "3", "4", "done"], "first 12 34 last", 0),
        (FOR_EACH, ["1", "2"], "first 12", 1),
        (UNTIL, ["", "", "yes"], "first a a a last", 0),
        (UNTIL, ["no"], "first a", 1),
        (MANUAL, ["yes"], "first last", 0),
        (MANUAL, ["no"], "first", 1),
        (once("a"), None, "first a last", 0),
        (always("a", phase=Phase.CREATION), None, "first last", 0),
        (ensure("there", REVIEW), None, "first last", 0),
        (ensure("new"), None, "first +new last", 0),
        (ensure(LONG), None, f"first +{LONG} last", 0),
        (retire("there"), None, "first -there last", 0),
        (retire("gone"), None, "first last", 0),
        (always("a", check=call_program("has", "new")), None, "first a last", 0),
        (always("a", check=call_program("false")), None, "first", 1),
    ],
)
def test_answers_and_checks_decide_what_runs(empty, step, answers, done, code):
    run = empty.set(there=True).write_single(FIRST, step, LAST).run(answers=answers)
    assert run.result == (done, code)
    assert ("All steps are done." in run.output) == (code == 0)


@pytest.mark.parametrize(
    ("prose", "answers", "result"),
    [(NOTE, None, ("first", 0)), (REVIEW, ["no"], ("", 1)), (REVIEW, ["yes"], ("first", 0))],
)
def test_a_notice_can_need_an_answer(empty, prose, answers, result):
    assert empty.write_single(FIRST, notices=[Notice(prose)]).run(answers=answers).result == result


@pytest.mark.parametrize("mode", [mode for mode in Mode if mode is not Mode.MANUAL])
@pytest.mark.parametrize("into", ["", "value"])
def test_nothing_runs_after_a_failure(empty, mode, into):
    step = always("a", call_program("false", into=into), mode=mode, variables=("NODE",))
    run = empty.write_single(FIRST, step, LAST).run(answers=["yes", "yes", "done"])
    assert run.result == ("first", 1)
    assert f'Stopped at "{step.label}". Fix the cause, then run this script again.' in run.output


def test_nothing_runs_after_a_failed_setup(empty):
    assert empty.write_single(FIRST, setup=[call_program("false"), work("a")]).run().result == (
        "",
        1,
    )


@pytest.mark.parametrize("step", ASKING)
def test_a_pipe_answers_no_question(empty, step):
    run = empty.write_single(step, LAST).run()
    assert ("work last" in run.calls, run.code) == (False, 1)
    assert "which needs your answer" in run.output


def test_a_step_gets_the_variable_that_an_earlier_one_with_its_title_set(empty):
    calls = call_program("echo", "a  b", into="value"), work(expand_variable("value", "it's "))
    steps = (Step("Same", [call]) for call in calls)
    assert empty.write_single(*steps).run().result == ("it's a  b", 0)


def test_a_manual_step_shows_its_commands_with_their_functions(empty):
    step = always("a", NOTE, call_function(BASICS, "report_failure", "b"), mode=Mode.MANUAL)
    shown = empty.write_single(step).run(answers=["yes"]).output
    assert "==> a (manual)\nAbout NONE.\n  report_failure() {\n" in shown
    assert "\n  } &&\n  report_failure b &&\n  work a\n" in shown


def test_the_list_runs_nothing(empty):
    steps = FIRST, always("", REVIEW), ensure("b", REVIEW), OPTIONAL
    run = empty.write_single(*steps, notices=[Notice(REVIEW)], setup=[work("a")]).run("--list")
    listed = "About REVIEW.\n\n1. first\n2. Create b (asks you)\n3. a (you can skip it)\n"
    assert run == (0, listed, [])


def test_an_unknown_option_runs_nothing(empty):
    assert empty.write_single(FIRST).run("--dry-run").result == ("", 2)


@pytest.mark.parametrize("mode", [Mode.AUTOMATIC, Mode.MANUAL])
def test_text_stays_text(empty, mode):
    prose = Prose(HOSTILE, Consent.REVIEW)
    step = Step(HOSTILE, [prose, work(HOSTILE)], HOSTILE, mode=mode)
    run = empty.write_single(step, notices=[Notice(prose)]).run(answers=["yes", "yes"])
    assert (run.code, "\x1b" in run.output) == (0, False)
    assert empty.read("calls") == ("" if mode is Mode.MANUAL else f"work {HOSTILE}")
