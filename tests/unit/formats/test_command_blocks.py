"""The layout of a block."""

import subprocess

import pytest

from advisor.formats.steps.command_blocks import format_block, format_steps
from advisor.formats.steps.lines import Command


def run(lines):
    script = "\n".join(lines)
    return subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "command",
    [
        "{ false || echo a; }",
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
