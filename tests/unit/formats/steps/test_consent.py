"""What apply.sh and change.sh do with and without a terminal or --yes."""

import pytest

from advisor.formats.steps.calls import Expansion
from advisor.formats.steps.step import Mode, Notice, Step
from tests.unit.formats.steps.sandbox import (
    NOTE,
    PERSON,
    REVIEW,
    always,
    ensure,
    once,
    retire,
    work,
)

CHANGE_SCRIPT = {"AS_CHANGE_SCRIPT": "yes"}


def test_without_a_terminal_or_yes_it_only_prints_the_plan(running):
    run = running.export(always("a")).run()
    assert run.result == ("", 1)
    assert "Steps for shop in account 111122223333, eu-west-1:\n\n1. a\n" in run.output
    assert "add --yes" in run.output


@pytest.mark.parametrize(
    ("answers", "result"),
    [([], ("", 1)), (["no"], ("", 1)), (["yes", "no"], ("a", 1)), (["yes", "yes"], ("a b", 0))],
)
def test_a_terminal_is_asked_at_the_start_and_at_each_review(running, answers, result):
    assert running.export(always("a"), always("b", REVIEW)).run(answers=answers).result == result


@pytest.mark.parametrize(
    ("step", "result"),
    [
        (always("a", NOTE, REVIEW), ("a z", 0)),
        (always("a", PERSON, REVIEW), ("", 1)),
        (always("a", REVIEW, mode=Mode.OPTIONAL), ("a z", 0)),
        (always("a", PERSON, mode=Mode.OPTIONAL), ("", 1)),
        (always("a", mode=Mode.MANUAL), ("", 1)),
        (always("a", mode=Mode.UNTIL_CONFIRMED), ("a", 1)),
        (always("a", mode=Mode.FOR_EACH, variables=("NODE",)), ("", 1)),
    ],
)
def test_yes_accepts_only_reviews(running, step, result):
    assert running.export(step, always("z")).apply() == result


def test_yes_sets_no_variable_of_a_guard(running):
    shown = Expansion('"[$REMOVE$ERASE_LOCAL_VOLUMES$OLD_NODES_DRAINED$ALLOW_LESS_CAPACITY]"')
    assert running.export(Step("Show", [work(shown)])).apply() == ("[]", 0)


@pytest.mark.parametrize(
    ("prose", "options", "variables", "code"),
    [
        ([REVIEW], ["--yes"], {}, 0),
        ([PERSON, REVIEW], ["--yes"], {}, 1),
        ([NOTE], [], CHANGE_SCRIPT, 0),
        ([REVIEW, NOTE], [], CHANGE_SCRIPT, 1),
        ([], [], {"YES": "yes"}, 1),
    ],
)
def test_notices_decide_the_opening_question(running, prose, options, variables, code):
    run = running.export(always("a"), notices=[*map(Notice, prose)]).run(*options, **variables)
    assert run.result == ("" if code else "a", code)
    assert all(run.output.count(each.text) == 1 for each in prose)


@pytest.mark.parametrize(
    ("options", "settings", "result"),
    [
        (["--yes"], {}, ("", 1)),
        (["--yes"], {"REMOVE": "no"}, ("", 1)),
        (["--yes"], {"REMOVE": "yes"}, ("a -old", 0)),
        (["--yes", "--plan"], {}, ("", 0)),
        ([], {"answers": ["yes"]}, ("a -old", 0)),
        ([], CHANGE_SCRIPT, ("a -old", 0)),
    ],
)
def test_yes_deletes_nothing_until_a_run_has_finished(earlier, options, settings, result):
    run = earlier.set(old=True).export(always("a"), retire("old")).run(*options, **settings)
    assert run.result == result
    assert ("who created old. To delete it, set REMOVE=yes" in run.output) == bool(run.code)


def test_what_is_gone_already_needs_no_consent(earlier):
    assert earlier.export(retire("old")).apply() == ("", 0)
    assert earlier.read("receipts") == "group:old finished"


def test_change_script_creates_nothing_without_an_answer(empty):
    assert empty.export().run("--create", **CHANGE_SCRIPT).result == ("", 1)


def test_a_plan_lists_the_pending_steps_and_changes_nothing(running):
    running.set(there=True, old=True, teams=True, receipts="finished group:teams obsolete")
    steps = ensure("there"), ensure("new"), once("a"), *map(retire, ("gone", "teams", "old"))
    run = running.export(*steps).run("--plan", "--yes", KUBECONFIG="mine")
    assert run.output.endswith("\n\n1. Create new\n2. a\n3. Delete old\n")
    assert run.result == ("", 0)
    assert running.read("receipts") == "finished group:teams obsolete"
    assert run.calls[0] == "setup"
    assert "login mine" not in run.calls


@pytest.mark.parametrize(
    ("options", "end", "code"),
    [
        (["--list", "--plan"], "1. a (asks you)\n2. Delete old\n", 0),
        (["--list", "--create"], "1. Create cluster\n2. Create api\n", 0),
        (["--help"], "[--yes]\n1. a (asks you)\n2. Delete old\n", 0),
        (["--yes", "--dry-run"], "[--list | --plan] [--create] [--yes]\n", 2),
    ],
)
def test_a_list_or_an_unknown_option_calls_no_tool(running, options, end, code):
    run = running.export(once("a", REVIEW), retire("old")).run(*options)
    assert (run.calls, run.code) == ([], code)
    assert run.output.endswith(end)
