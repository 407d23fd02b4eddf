"""Pasted commands define what they call, and skip what a script skips."""

import pytest

from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.calls import WIDTH, call_function, call_program
from advisor.formats.steps.definitions import format_assignment
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Mode, Phase, Procedure, Step
from tests.unit.formats.steps.sandbox import NOTE, REVIEW, always, ensure, once, retire, work

KUBECTL = call_function(BASICS, "run_kubectl", "get", "nodes")
DEFINITION = 'run_kubectl() { kubectl "${KUBE[@]:?}" "$@"; }'


def paste(sandbox, *steps, **variables):
    commands = [line for line in list_pasted_lines(Procedure(steps)) if isinstance(line, Command)]
    return sandbox.write(" &&\n".join(commands)).run(**variables).result


@pytest.mark.parametrize(
    ("step", "failing", "result"),
    [
        (ensure("new"), "", ("+new z", 0)),
        (ensure("there"), "", ("z", 0)),
        (ensure("new"), "has", ("", 1)),
        (ensure("new", work("a")), "work a", ("a", 1)),
        (ensure("new", call_program("add", "new"), REVIEW), "", ("+new +new z", 0)),
        (retire("there"), "", ("-there z", 0)),
        (retire("gone"), "", ("z", 0)),
        (retire("there"), "has", ("", 1)),
    ],
)
def test_one_check_decides_all_blocks_of_a_step(empty, step, failing, result):
    assert paste(empty.set(there=True), step, always("z"), FAILING=failing) == result


@pytest.mark.parametrize(
    ("words", "result"),
    [
        ("is_found Gone true", ("", 0)),
        ("is_found Gone has a", ("a", 0)),
        ("is_found Missing has a", ("", 1)),
        ("has_output echo 1", ("", 0)),
        ("has_output echo None", ("a", 0)),
        ("has_output true", ("a", 0)),
        ("has_output false", ("", 1)),
        ("has_value 1 echo 1", ("", 0)),
        ("has_value 1 echo 12", ("a", 0)),
        ("has_value 1 false", ("", 1)),
    ],
)
def test_the_basic_checks_tell_a_failure_from_no(empty, words, result):
    step = always("a", check=call_function(BASICS, *words.split()))
    assert paste(empty, step, FAILING="has", ERROR="It is Gone.") == result


def test_only_what_is_used_is_defined_before_the_first_command():
    steps = [always("is_found", NOTE), Step("b", [KUBECTL])]
    variables = {"KUBE": ("--context", "a b"), "REGION": "unused"}
    assert list_pasted_lines(Procedure(steps, (), variables, {"STORE": "s3://a"})) == [
        NOTE.text, "export STORE=s3://a", "KUBE=(--context 'a b')", DEFINITION, "work is_found",
        "run_kubectl get nodes",
    ]  # fmt: skip


def test_each_block_for_another_host_has_its_own_definitions():
    steps = [Step("a", [KUBECTL, NOTE, KUBECTL], mode=Mode.MANUAL), always("b")]
    block = [DEFINITION, "run_kubectl get nodes"]
    lines = list_pasted_lines(Procedure(steps, environment={"A": "1"}))
    assert lines == [*block, NOTE.text, *block, "export A=1", "work b"]


def test_a_creation_has_no_edits():
    steps = [once("a"), retire("b"), *(always(phase.name, phase=phase) for phase in Phase)]
    assert list_pasted_lines(Procedure(steps), Phase.CREATION) == ["work BOTH", "work CREATION"]


def test_a_long_call_keeps_each_option_next_to_its_value():
    first = "x" * (WIDTH - len("  v=$(a --b=1  \\"))
    call = call_program("a", "--b=1", first, "--c", "--d", first, into="v")
    assert call.wrap("  ", " || return") == [
        f"  v=$(a --b=1 {first} \\", "    --c \\", f"    --d {first}) || return",
    ]  # fmt: skip


def test_a_long_array_has_one_item_on_each_line():
    word = "x" * (WIDTH - len("A=()"))
    assert format_assignment("A", (word,)) == f"A=({word})"
    assert format_assignment("A", (word, "b")) == f"A=(\n  {word}\n  b\n)"
