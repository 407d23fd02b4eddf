"""The layout of a block, and the compound commands in it."""

import subprocess

import pytest

from advisor.formats.exporting.command_blocks import format_block, format_steps
from advisor.formats.exporting.conditional_commands import (
    pipe_on_success,
    run_if_missing,
    run_if_present,
    undo_on_failure,
)
from advisor.formats.exporting.shell_layout import WIDTH, wrap_command
from advisor.formats.steps.lines import Command

LONG = "x" * WIDTH


def run(lines):
    script = "\n".join(lines)
    return subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "command",
    [
        "false || echo a",
        "echo a; echo b",
        "if true; then echo a; fi; echo b",
        f"echo 'a &&  b; {LONG}' && echo \"$(echo \"c && d\")\" $'e\\' && f'",
        f"for a in do done {LONG}; do echo $a then fi && echo if || break; done",
        f"case a in b) echo {LONG} ;; a) echo a && echo b ;; esac",
        f"[[ a == b || {LONG} == x* ]] && echo ${{unset:-a && b}}",
        f"(false || echo {LONG}) && {{ false || echo b; }}",
    ],
)
def test_a_command_keeps_its_meaning_and_is_skipped_after_a_failure(command):
    expected = run([command]).stdout
    assert expected
    assert run(format_block(["true", command, "echo end"])).stdout == f"{expected}end\n"
    assert run(wrap_command(command)).stdout == expected
    assert run(format_block(["false", command, "echo end"])).stdout == ""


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
    aws = f"aws() {{ echo '{error}' >&2; return {254 if error else 0}; }}"
    for build, expected in ((run_if_present, if_present), (run_if_missing, if_missing)):
        command = build("aws cloudformation describe-stacks", "echo ran")
        result = run([aws, *format_block([command, "echo next"])])
        assert (result.stdout, result.stderr.strip()) == (expected, "" if expected else error)


def test_only_the_undo_follows_a_failure():
    opening = undo_on_failure(pipe_on_success("false", "echo piped"), "echo undone")
    assert run(format_block([opening, "echo next"])).stdout == "undone\n"


def test_prose_separates_blocks():
    steps = [Command("a && b"), "Review it:", Command("c"), "Done."]
    assert format_steps(steps, lambda line: [line]) == [
        "  a &&", "  b", "", "Continue only if that block succeeded.", "Review it:", "", "  c", "",
        "Done.",
    ]  # fmt: skip
