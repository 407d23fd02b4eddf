"""A script runs its steps in order, and stops at a failure or an unanswered question."""

import subprocess
from pathlib import PurePath

import pytest

from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.step_script import (
    ENTER_OWN_FOLDER,
    check_files,
    enter_folder,
    quote_script_path,
    render_step_script,
)
from advisor.formats.exporting.steps import (
    MAX_PASTED_COMMANDS,
    Connector,
    Note,
    as_setup,
    as_step,
    insert_first_steps,
    name_command,
    needs_script,
    summarize_steps,
)
from advisor.formats.steps.lines import Command
from tests.contract.test_step_outlines import compare_with_golden
from tests.support.step_scripts import run_script, shellcheck

HOSTILE = "it's $(touch injected) `touch injected`\n\x1b[2J; touch injected"


def call(text):
    return Command(f'echo "ran {text}"')


FIRST = name_command("First", "tool first", call("first"))
LAST = name_command("Last", "tool last", call("last"))


def between(mode, *lines, **settings):
    return [FIRST, *as_step(Step("Middle", "tool middle", mode, **settings), lines), LAST]


REVIEW = [FIRST, "Review it:", LAST]
OPTIONAL = between(Mode.OPTIONAL, "If needed:", call("a"))
FOR_EACH = between(Mode.FOR_EACH, "For each:", call("$A$B"), variables=("A", "B"))
UNTIL = between(Mode.UNTIL_CONFIRMED, call("a"))
MANUAL = between(Mode.MANUAL, "On each node:", call("a"))
ASKING = [REVIEW, OPTIONAL, FOR_EACH, UNTIL, MANUAL]


@pytest.fixture
def write(tmp_path):
    def write(lines, *preparation):
        path = tmp_path / "change.sh"
        path.write_text(render_step_script(lines, preparation))
        path.chmod(0o700)
        return path

    return write


def list_calls(done):
    return " ".join(line[4:] for line in done.stdout.splitlines() if line.startswith("ran "))


def run_without_terminal(*command, **options):
    return subprocess.run(
        command, input="yes\n" * 9, capture_output=True, text=True, check=False, **options
    )


@pytest.mark.parametrize(
    ("lines", "answers", "calls", "code"),
    [
        ([FIRST, LAST], [], "first last", 0),
        ([Note("To know."), FIRST, Note("More."), Connector("Then:"), LAST], [], "first last", 0),
        (["Stop if busy.", FIRST], ["no"], "", 1),
        (["Stop if busy.", FIRST], ["yes"], "first", 0),
        ([FIRST, "Then terminate it."], [], "first", 1),
        (REVIEW, ["yes"], "first last", 0),
        (REVIEW, ["no", "yes"], "first", 1),
        (REVIEW, ["", "y", "skip"], "first", 1),
        (REVIEW, ["", "yes"], "first last", 0),
        (OPTIONAL, ["yes"], "first a last", 0),
        (OPTIONAL, ["skip"], "first last", 0),
        (OPTIONAL, ["no"], "first", 1),
        (between(Mode.OPTIONAL, call("a"), "Drain:", call("b")), ["yes", "no"], "first a", 1),
        (FOR_EACH, ["done"], "first last", 0),
        (FOR_EACH, ["1", "2", "", "3", "4", "done"], "first 12 34 last", 0),
        (FOR_EACH, ["1", "2"], "first 12", 1),
        (UNTIL, ["yes"], "first a last", 0),
        (UNTIL, ["", "", "yes"], "first a a a last", 0),
        (UNTIL, ["no"], "first a", 1),
        (MANUAL, ["yes"], "first last", 0),
        (MANUAL, ["no"], "first", 1),
        (between(Mode.AUTOMATIC, call("a"), done_if=("echo 1", "1")), [], "first last", 0),
        (between(Mode.AUTOMATIC, call("a"), done_if=("echo 2", "1")), [], "first a last", 0),
        (between(Mode.AUTOMATIC, call("a"), done_if=("false", "1")), [], "first", 1),
        ([FIRST, "Connect:", as_setup(call("setup")), *OPTIONAL[1:]], ["yes", "skip"],
         "first setup last", 0),
        ([FIRST, "Connect:", as_setup(call("setup")), *OPTIONAL[1:]], ["no"], "first", 1),
        ([call("a"), "Review:", call("b")], ["yes"], "a b", 0),
    ],
)  # fmt: skip
def test_the_answers_decide_what_runs(write, lines, answers, calls, code):
    done = run_script(write(lines), *answers)
    assert (list_calls(done), done.returncode) == (calls, code)
    assert ("All steps are done." in done.stdout) == (code == 0)


@pytest.mark.parametrize(
    "mode", [Mode.AUTOMATIC, Mode.OPTIONAL, Mode.FOR_EACH, Mode.UNTIL_CONFIRMED]
)
@pytest.mark.parametrize(
    "failing", ["false", "false && true", "a=$(false)", "false || false", "if true; then false; fi"]
)
def test_nothing_runs_after_a_failure(write, mode, failing):
    lines = between(mode, Command(failing), call("a"), variables=("NODE",))
    done = run_script(write(lines), "yes", "yes", "done")
    assert (list_calls(done), done.returncode) == ("first", 1)
    assert "change.sh: Stopped at step 2. Fix the cause" in done.stderr


@pytest.mark.parametrize("lines", ASKING)
def test_a_pipe_answers_no_question(write, lines):
    done = run_without_terminal(write(lines))
    assert ("last" not in list_calls(done), done.returncode) == (True, 1)
    assert "Stopped at step 2, which needs your answer" in done.stderr


def test_steps_without_a_question_need_no_terminal(write):
    assert list_calls(run_without_terminal(write([FIRST, LAST]))) == "first last"


def test_a_manual_step_shows_its_commands(write):
    assert 'On each node:\n\n  echo "ran a"\n' in run_script(write(MANUAL), "yes").stdout


def test_the_prose_of_a_step_is_shown_but_no_connector(write):
    shown = run_script(write([*OPTIONAL, Connector("Then:")]), "skip").stdout
    assert "==> 2. Middle\nIf needed:\n\n==> 3. Last\nran last\n\nAll" in shown


def test_the_list_runs_nothing(write):
    done = run_without_terminal(write(["Stop if busy.", *REVIEW], "echo ran"), "--list")
    assert done.returncode == 0
    assert done.stdout.splitlines() == [
        "Stop if busy.", "1. First", "     tool first ...",
        "2. Last (asks you)", "     tool last ...",
    ]  # fmt: skip


def test_an_unknown_option_runs_nothing(write):
    done = run_without_terminal(write([FIRST]), "--dry-run")
    assert (done.stdout, done.returncode) == ("", 2)


def test_text_stays_text(write, tmp_path):
    lines = [HOSTILE, *as_step(Step(HOSTILE, HOSTILE), [HOSTILE, call("a")])]
    script = write(lines, ENTER_OWN_FOLDER, *check_files({"change.sh": HOSTILE}))
    done = run_script(script, "yes", "yes", "yes")
    assert (list_calls(done), done.returncode) == ("a", 0)
    assert "\x1b" not in done.stdout
    assert not (tmp_path / "injected").exists()


@pytest.mark.parametrize(
    ("text", "answers", "calls"),
    [("new", [], "first"), ("old", [], ""), ("old", ["yes"], "first"), (None, ["yes"], "")],
)
def test_a_file_without_the_edit_needs_an_answer(write, tmp_path, text, answers, calls):
    (folder := tmp_path / "it's here").mkdir()
    if text:
        (folder / "a b.yaml").write_text(text)
    script = write([FIRST], enter_folder(str(folder)), *check_files({"a b.yaml": "new"}))
    assert list_calls(run_script(script, *answers)) == calls


def test_a_missing_folder_runs_nothing(write, tmp_path):
    assert not list_calls(run_script(write([FIRST], enter_folder(str(tmp_path / "gone")))))


@pytest.mark.slow
@pytest.mark.needs("shellcheck")
def test_each_kind_of_step_passes_shellcheck(tmp_path):
    scripts = [render_step_script(lines, check_files({"a": ""})) for lines in (*ASKING, [FIRST])]
    assert not shellcheck(scripts, tmp_path)


def test_a_warning_stays_before_the_steps_that_are_inserted():
    lines = insert_first_steps([FIRST], ["Warning.", *OPTIONAL[1:]])
    assert lines == ["Warning.", *OPTIONAL]
    assert insert_first_steps([FIRST], [call("a"), "Review:"]) == [FIRST, call("a"), "Review:"]


@pytest.mark.parametrize(
    ("main", "shown"), [("tool run", "tool run ..."), ("tool run a", "tool run a"), ("", "")]
)
def test_an_abridged_command_is_marked(main, shown):
    (step,) = summarize_steps(as_step(Step("Run", main), [Command("tool run a")]))
    assert step.summary == shown


def test_the_summary_has_one_entry_for_each_step():
    lines = ["Note.", as_setup("cd a"), FIRST, FIRST, *MANUAL[1:], "Repeat."]
    note, *steps, _, command = summarize_steps(lines, "./a.sh")
    assert (note, command, type(command)) == ("Note.", "./a.sh", Command)
    assert steps == ["1. First", "2. Middle (manual)", "3. Last (asks you)"]
    assert [step.command for step in steps] == ["tool first", "tool middle", "tool last"]
    assert summarize_steps(lines) == [note, *steps]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([FIRST] * MAX_PASTED_COMMANDS, False),
        ([FIRST] * (MAX_PASTED_COMMANDS + 1), True),
        (["Prose; with $(signs)", Command('a "$B" && c')], False),
        ([Command("a=$(b)")], True),
        ([Command("if a; then b; fi")], True),
        ([Command("a | b")], True),
        ([Command("a() {\n  b\n}")], True),
        (between(Mode.MANUAL, *[Command("a | b")] * 9), False),
    ],
)
def test_a_few_plain_commands_need_no_script(lines, expected):
    assert needs_script(lines) is expected


@pytest.mark.parametrize(
    ("path", "word"), [("a.sh", "./a.sh"), ("/a/b.sh", "/a/b.sh"), ("a b/c.sh", "'./a b/c.sh'")]
)
def test_a_script_is_run_by_its_path(path, word):
    assert quote_script_path(PurePath(path)) == word


def test_the_text_of_a_script_with_each_kind_of_step():
    """Renew it with UPDATE_GOLDEN=1, and read the diff."""
    once = between(Mode.AUTOMATIC, Note("A note."), call("a"), done_if=("tool state", "done"))
    setup = [as_setup("helper() {\n  true\n}"), "Review the setup:"]
    lines = ["A warning.", *setup, *once, *OPTIONAL, *FOR_EACH, *UNTIL, *MANUAL, "Check it."]
    text = render_step_script(lines, [ENTER_OWN_FOLDER, *check_files({"a.yaml": "a"})])
    compare_with_golden("script", text)
