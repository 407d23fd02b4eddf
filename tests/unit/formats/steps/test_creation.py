"""Only --create creates, and only its mark makes a later run resume."""

import pytest

from advisor.formats.steps.step import Notice, Phase
from tests.unit.formats.steps.sandbox import PERSON, always, ensure, guard, once, retire

STEPS = (ensure("key", phase=Phase.CREATION), always("change", phase=Phase.CHANGE), always("z"))


def test_only_create_creates(empty):
    run = empty.export(*STEPS).run("--yes", CREATE="yes")
    assert run.result == ("", 1)
    assert "Account 111122223333 has no cluster shop. To create it, run" in run.output


def test_create_rejects_an_existing_cluster(earlier):
    run = earlier.export(*STEPS).run("--yes", "--create")
    assert (run.result, "omit --create" in run.output) == (("", 1), True)


@pytest.mark.parametrize("failing", ["has cluster", "put-parameter", "--overwrite"])
def test_nothing_is_created_after_a_failed_lookup_or_without_the_mark(empty, failing):
    assert empty.set(mark="old").export(*STEPS).apply("--create", FAILING=failing) == ("", 1)


def test_the_plan_of_a_creation_writes_no_mark(empty):
    run = empty.export(*STEPS).run("--create", "--plan")
    assert run.output.endswith("3. Create key\n4. z\n")
    assert (run.code, run.calls[-1]) == (0, "has cluster")


def test_a_new_cluster_has_the_edits_of_its_folder(empty):
    edits = guard(1), once("a"), once("b", phase=Phase.CHANGE), retire("old")
    empty.set(mark="of a deleted cluster").export(*edits, *STEPS, notices=[Notice(PERSON)])
    assert empty.apply("--create") == ("+cluster +api +key z", 0)
    assert not empty.read("mark")
    assert empty.set(old=True, key=False).apply() == ("change z", 0)


@pytest.mark.parametrize(
    ("failing", "done"), [("+api", "+api +key z"), ("kubectl apply", "+key z"), ("work z", "z")]
)
def test_a_creation_resumes(empty, failing, done):
    assert empty.export(once("a"), *STEPS).apply("--create", FAILING=failing)[1] == 1
    run = empty.run("--yes")
    assert run.result == (done, 0)
    assert "These steps resume the creation." in run.output
    assert "inspect" not in run.calls


def test_a_cluster_without_the_mark_is_only_inspected_and_changed(earlier):
    run = earlier.export(once("a"), *STEPS).run("--yes")
    assert (run.result, "inspect" in run.calls) == (("a change z", 0), True)


def test_a_mark_means_nothing_once_a_run_has_finished(running):
    assert running.set(mark="stale").export(*STEPS).apply() == ("change z", 0)


def test_a_mark_that_cannot_be_removed_leaves_the_creation_unfinished(earlier):
    earlier.set(mark="edited", receipts="").export(*STEPS)
    assert earlier.apply(FAILING="delete-parameter") == ("+key z", 1)
    assert not earlier.read("receipts")


@pytest.mark.parametrize(("alias", "result"), [("", ("", 1)), ("yes", ("change z", 0))])
def test_only_change_script_runs_without_reading_the_mark(earlier, alias, result):
    earlier.set(receipts="").export(*STEPS)
    run = earlier.run("--yes", FAILING="ssm", ERROR="AccessDenied", AS_CHANGE_SCRIPT=alias)
    assert (run.result, "needs ssm:GetParameter" in run.output) == (result, True)
    assert not earlier.read("receipts"), "apply.sh must still be able to resume"


@pytest.mark.parametrize(("edit", "done"), [(once("a"), "a"), (retire("old"), "-old")])
def test_a_later_export_adds_its_edits_to_the_creation(empty, edit, done):
    empty.export(*STEPS).apply("--create", FAILING="+key")
    assert empty.set(old=True).export(edit, *STEPS).apply(REMOVE="yes") == (f"{done} +key z", 0)


def test_a_setting_can_change_back_during_a_creation(empty):
    empty.export(once("a"), *STEPS).apply("--create", FAILING="+api")
    empty.export(once("b"), *STEPS).apply(FAILING="work z")
    assert empty.export(once("a"), *STEPS).apply() == ("a z", 0)


def test_a_guard_that_a_resumed_creation_left_out_still_runs(earlier):
    assert earlier.set(mark="edited").export(guard(1, phase=Phase.CHANGE)).apply() == ("", 0)
    assert earlier.apply() == ("guard", 0)


def test_an_export_that_needs_a_new_cluster_changes_no_existing_one(running):
    run = running.export(*STEPS, new_cluster="CIDR").run("--yes")
    assert (run.result, "needs a new cluster" in run.output) == (("", 1), True)


@pytest.mark.parametrize(("created_with", "result"), [("CIDR", ("+key z", 0)), ("", ("", 1))])
def test_such_an_export_resumes_only_its_own_creation(empty, created_with, result):
    empty.export(*STEPS, new_cluster=created_with).apply("--create", FAILING="+key")
    assert empty.export(*STEPS, new_cluster="CIDR").apply() == result


@pytest.mark.parametrize(("reasons", "result"), [("CIDR", ("change z", 0)), ("CNI", ("", 1))])
def test_such_an_export_changes_the_cluster_that_it_created(empty, reasons, result):
    empty.export(*STEPS, new_cluster="CIDR").apply("--create")
    assert empty.export(*STEPS, new_cluster=reasons).apply() == result
