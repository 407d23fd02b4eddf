"""The list that stands for a script, the checks before it, and the lines of plug-ins."""

from dataclasses import replace
from pathlib import PurePath

import pytest

from advisor.actions.step_scripts import ScriptSource
from advisor.formats.editing.rollout import Rollout
from advisor.formats.exporting.folder_scripts import render_folder_scripts
from advisor.formats.exporting.result import Export
from advisor.formats.steps.calls import call_function, call_program
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Consent, Mode, Phase, Procedure, Prose, Step
from advisor.formats.steps.summary import (
    MAX_PASTED_COMMANDS,
    needs_script,
    quote_script_path,
    summarize_steps,
)
from tests.support.step_scripts import run_script

CALL = call_program("echo", "ran", "a")
FIRST = Step("First", [CALL], "echo ran")
FUNCTION = call_function(BASICS, "run_kubectl")


def run_text(folder, text, answers):
    script = folder / "change.sh"
    script.write_text(text)
    script.chmod(0o755)
    lines = run_script(script, *answers).stdout.splitlines()
    return "".join(line.removeprefix("ran ") for line in lines if line.startswith("ran "))


@pytest.mark.parametrize(
    ("main", "shown"), [("echo ran", "echo ran ..."), ("echo ran a", "echo ran a"), ("", "")]
)
def test_an_abridged_command_is_marked(main, shown):
    (step,) = summarize_steps(Procedure([replace(FIRST, command=main)]))
    assert step.summary == shown


def test_the_summary_has_one_entry_for_each_step_of_a_change():
    last = Step("Last", [Prose("Review it.", Consent.REVIEW), CALL])
    procedure = Procedure([Step("", [CALL]), replace(FIRST, phase=Phase.CREATION), FIRST, last])
    *steps, _, command = summarize_steps(procedure, "./a.sh")
    assert (command, type(command)) == ("./a.sh", Command)
    assert steps == ["1. First", "2. Last (asks you)"] == summarize_steps(procedure)


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ([FIRST] * MAX_PASTED_COMMANDS, False),
        ([FIRST] * (MAX_PASTED_COMMANDS + 1), True),
        ([Step("", [call_program("echo", "a; $(b) | c")])], False),
        ([Step("", [call_program("b", into="a")])], True),
        ([replace(FIRST, check=CALL)], True),
        ([Step("", [FUNCTION])], True),
        ([Step("", [FUNCTION] * 9, mode=Mode.MANUAL)], False),
    ],
)
def test_a_few_plain_commands_need_no_script(steps, expected):
    assert needs_script(Procedure(steps)) is expected


@pytest.mark.parametrize(
    ("path", "word"), [("a.sh", "./a.sh"), ("/a/b.sh", "/a/b.sh"), ("a b/c.sh", "'./a b/c.sh'")]
)
def test_a_script_is_run_by_its_path(path, word):
    assert quote_script_path(PurePath(path)) == word


@pytest.mark.parametrize(
    ("text", "answers", "ran"),
    [("new", [], "a"), ("old", [], ""), ("old", ["yes"], "a"), (None, ["yes"], "")],
)
def test_a_file_without_the_edit_needs_an_answer(tmp_path, text, answers, ran):
    (folder := tmp_path / "it's here").mkdir()
    if text:
        (folder / "a b.yaml").write_text(text)
    source = ScriptSource("shop", Procedure([FIRST]), {"a b.yaml": "new"})
    assert run_text(tmp_path, source.render(call_program("cd", str(folder))), answers) == ran


def test_a_missing_folder_runs_nothing(tmp_path):
    source = ScriptSource("shop", Procedure([FIRST]), {})
    assert not run_text(tmp_path, source.render(call_program("cd", str(tmp_path / "gone"))), [])


@pytest.mark.parametrize(("answers", "ran"), [([], ""), (["yes"], "a"), (["yes", "yes"], "ab")])
def test_the_script_of_a_plugin_asks_at_all_prose(tmp_path, answers, ran):
    lines = ("Warning.", Command("echo ran a | cat"), "Review it.", Command("true && echo ran b"))
    (file,) = render_folder_scripts(Export("acme", "", (), change_steps=lines))
    own = ScriptSource("shop", Rollout.from_steps(lines).procedure, {}).render()
    assert [run_text(tmp_path, text, answers) for text in (file.text, own)] == [ran, ran]
