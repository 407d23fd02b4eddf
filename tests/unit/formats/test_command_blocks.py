"""The layout of a block."""

import subprocess

import pytest

from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.command_blocks import format_block, format_steps
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Procedure, Resource, Step


def run(lines):
    script = "\n".join(lines)
    return subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "command",
    [
        "false || echo a",
        "echo a; echo b",
        "if true; then echo a; fi; echo b",
        "(false || echo a) && { false || echo b; }",
        "if true; then\n  echo a\nfi",
        "echo 'a &&  b; c' && echo d",
    ],
)
def test_a_command_keeps_its_meaning_and_is_skipped_after_a_failure(command):
    expected = run([command]).stdout
    assert expected
    assert run(format_block(["true", command, "echo end"])).stdout == f"{expected}end\n"
    assert run(format_block(["false", command, "echo end"])).stdout == ""


def test_prose_separates_blocks():
    steps = [Command("a"), Command("b"), "Review it:", Command("c"), "Done."]
    assert format_steps(steps, lambda line: [line]) == [
        "  a &&", "  b", "", "Continue only if that block succeeded.", "Review it:", "", "  c", "",
        "Done.",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("error", "if_present", "if_missing"),
    [
        ("", "ran\nnext\n", "next\n"),
        ("(ValidationError): Stack with id a does not exist", "next\n", "ran\nnext\n"),
        ("(ExpiredToken): The security token included in the request is expired", "", ""),
        ("Error loading SSO Token: Token for acme does not exist", "", ""),
        ("aws: command not found", "", ""),
    ],
)
def test_a_failed_lookup_is_not_a_missing_subject(error, if_present, if_missing):
    aws = (
        f"aws() {{ echo '{error}' >&2; return 254; }}"
        if error
        else "aws() { echo CREATE_COMPLETE; }"
    )
    check = Stack("a", ()).call_function("stack_exists")
    for deletes, expected in ((Resource("stack", "a"), if_present), (None, if_missing)):
        step = Step("Run", [call_program("echo", "ran")], check=check, deletes=deletes)
        result = run([aws, *format_block([*list_pasted_lines(Procedure([step])), "echo next"])])
        assert (result.stdout, result.stderr.strip()) == (expected, "" if expected else error)
