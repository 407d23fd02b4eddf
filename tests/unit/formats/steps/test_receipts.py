"""A receipt skips an edit or a deletion for as long as that is safe."""

from dataclasses import replace

import pytest

from advisor.formats.steps.calls import call_program
from advisor.formats.steps.step import Mode, Notice, Once, Resource, Step
from tests.unit.formats.steps.sandbox import (
    CONNECT,
    HOSTILE,
    NOTE,
    always,
    ensure,
    guard,
    once,
    render_folder,
    retire,
)


def test_a_second_run_skips_edits_and_writes_no_receipt(running):
    running.set(old=True).export(once("a"), once("a"), ensure("b"), retire("old"), always("z"))
    assert running.apply() == ("a a +b -old z", 0)
    run = running.run("--yes")
    assert run.result == ("z", 0)
    assert not [call for call in run.calls if "kubectl apply" in call or "ssm" in call]


def test_a_failed_run_resumes_at_its_step_and_repeats_the_guards(running):
    running.export(guard(1), once("a"), once("b"), notices=[Notice(NOTE)])
    assert running.apply(FAILING="work b") == ("guard a b", 1)
    run = running.run("--yes")
    assert (run.result, NOTE.text in run.output) == (("guard b", 0), True)


@pytest.mark.parametrize(("edit", "done"), [(1, ""), (2, "guard")])
def test_only_another_edit_brings_back_a_guard_and_a_notice(running, edit, done):
    running.export(guard(1), notices=[Notice(NOTE, 1)]).apply()
    run = running.export(guard(edit), notices=[Notice(NOTE, edit)]).run("--yes")
    assert (run.result, NOTE.text in run.output) == ((done, 0), bool(done))


@pytest.mark.parametrize("failing", ["", "work b"])
def test_a_setting_can_change_back_even_after_a_failure(running, failing):
    running.export(once("a"), CONNECT).apply()
    running.export(once("b"), CONNECT).apply(FAILING=failing)
    assert running.export(once("a"), CONNECT).apply() == ("a", 0)


def test_what_the_team_removed_or_created_again_stays_so(running):
    running.set(old=True).export(ensure("new", once=Once("new", 1)), retire("old"))
    assert running.apply() == ("+new -old", 0)
    assert running.set(old=True, new=False).apply() == ("", 0)


@pytest.mark.parametrize(
    ("current", "done"),
    [
        pytest.param(["old"], "-old", id="retired twice"),
        pytest.param(["old-2"], "", id="older checkout"),
    ],
)
def test_the_receipt_of_a_deletion_lasts_until_the_design_has_the_name(running, current, done):
    running.set(old=True, receipts="finished group:old").export(current=current).apply()
    assert running.export(retire("old")).apply() == (done, 0)


@pytest.mark.parametrize(("answer", "done"), [("skip", "guard a -old"), ("done", "")])
def test_a_skipped_step_is_offered_again_with_its_guard(running, answer, done):
    optional = once("a", mode=Mode.OPTIONAL), retire("old", mode=Mode.OPTIONAL)
    running.set(old=True).export(guard(1), *optional, once("b"))
    assert running.run(answers=["yes", answer, answer]).result == ("guard b", 0)
    assert running.apply() == (done, 0)


@pytest.mark.parametrize(
    "failing",
    ["setup", "sts", "has cluster", "inspect", "login", "kubectl get", "has b", "has old"],
)
def test_a_failed_read_never_means_missing(running, failing):
    running.export(ensure("b"), retire("old"), once("a"))
    assert running.apply(FAILING=failing) == ("", 1)
    assert running.read("receipts") == "finished"


def test_an_empty_answer_never_means_missing(running):
    assert running.export(always("a", check=call_program("true"))).apply() == ("", 1)


def test_a_receipt_that_cannot_be_saved_stops_the_run(running):
    assert running.export(once("a"), once("b")).apply(FAILING="kubectl apply") == ("a", 1)


def test_access_is_restored_without_the_api_and_the_receipts_then_count(running):
    running.set(api=False, old=True, receipts="finished group:old")
    run = running.export(ensure("api", once=Once("api", 1)), CONNECT, retire("old")).run("--yes")
    assert run.result == ("+api", 0)
    assert "does not answer, so this list can have finished steps" in run.output
    assert "api-" in running.read("receipts")


def test_access_is_restored_for_a_caller_who_can_only_read(running):
    running.set(viewer=True, receipts="finished obsolete")
    grant = Step("Grant", [call_program("drop", "viewer")])
    assert running.export(grant, CONNECT).apply() == ("-viewer", 0)
    assert running.read("receipts") == "finished"


def test_nothing_is_deleted_while_the_api_does_not_answer(running):
    run = running.set(api=False, old=True).export(retire("old"), CONNECT).run("--yes", REMOVE="yes")
    assert run.result == ("", 1)
    assert "Cannot reach the Kubernetes API of shop" in run.output


def test_a_first_deletion_needs_remove_even_if_the_api_answers_only_later(earlier):
    earlier.set(api=False, old=True).export(ensure("api"), CONNECT, retire("old"))
    assert earlier.apply() == ("+api", 1)


def test_text_stays_text_in_a_receipt(running):
    deletion = replace(retire("old"), title=HOSTILE, deletes=Resource(HOSTILE, HOSTILE))
    edit = always("a", once=Once(HOSTILE, HOSTILE))
    running.set(old=True).export(edit, deletion, current=[HOSTILE])
    assert running.apply() == ("a -old", 0)
    assert running.set(old=True).apply() == ("", 0)


def test_two_deletions_cannot_share_a_receipt():
    with pytest.raises(ValueError, match="share a receipt"):
        render_folder(retire("old"), retire("old"))


@pytest.mark.parametrize("settings", [{"check": None}, {"once": Once("a", 1)}])
def test_a_deletion_has_a_check_and_no_second_receipt(settings):
    with pytest.raises(ValueError, match="needs a check"):
        replace(retire("old"), **settings)
