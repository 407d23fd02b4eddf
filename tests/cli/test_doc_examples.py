"""Run the ``$ k8s-advisor`` lines in the ``console`` blocks of the README and the manual.

Each page gets one directory and one home, and its commands run in order. A code block that follows
a line ending in a file name and a colon is saved under that name first. Commands that need a
terminal, a network or a shell belong in ``sh`` blocks, which are not run.
"""

from __future__ import annotations

import re
import shlex
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.cli.conftest import Run

ROOT = Path(__file__).parents[2]
_CONSOLE_BLOCK = re.compile(r"^ *```console\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
_COMMAND = re.compile(r"^ *\$ (.*\bk8s-advisor\b.*)$", re.MULTILINE)
_FILE = re.compile(r"`(\w[\w/-]*\.(?:yaml|tf|tfvars))`:\n\n```(?:yaml|hcl)\n(.*?)```", re.DOTALL)


class Example(NamedTuple):
    arguments: list[str]
    stdout_file: str | None = None


def list_command_lines(page: str) -> list[str]:
    return _COMMAND.findall("".join(_CONSOLE_BLOCK.findall(page)).replace("\\\n", " "))


def parse_example(line: str) -> Example:
    program, *arguments = shlex.split(line, comments=True)
    stdout_file = None
    if arguments[-2:-1] == [">"]:
        *arguments, _, stdout_file = arguments
    needs_shell = program != "k8s-advisor" or {"|", "&&", "||", "<", ">", ">>"} & set(arguments)
    needs_network = {"refresh", "serve"} & set(arguments) or "--live" in line
    if needs_shell or needs_network:
        raise ValueError(f"Move this command to an sh block: {line}")
    return Example(arguments, stdout_file)


def list_pages() -> list[str]:
    paths = [ROOT / "README.md", ROOT / "data/README.md", *sorted((ROOT / "docs").rglob("*.md"))]
    texts = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in paths}
    return [
        name
        for name, text in texts.items()
        if not text.startswith("<!-- Generated") and list_command_lines(text)
    ]


@pytest.mark.parametrize("name", list_pages())
def test_console_examples_run(name: str, run: Run) -> None:
    page = (ROOT / name).read_text("utf-8")
    for file, text in _FILE.findall(page):
        Path(file).parent.mkdir(parents=True, exist_ok=True)
        Path(file).write_text(text, "utf-8")
    for line in list_command_lines(page):
        example = parse_example(line)
        done = run(*example.arguments)
        assert done.code in (0, 1), f"{line}\n{done.err}"
        if example.stdout_file:
            Path(example.stdout_file).write_text(done.out, "utf-8")


def test_the_readme_and_the_tutorial_have_examples() -> None:
    assert {"README.md", "docs/tutorial.md"} <= set(list_pages())


def test_only_console_blocks_are_read() -> None:
    page = (
        "```sh\n$ k8s-advisor serve\n```\n\n"
        "```console\n$ ls\n$ k8s-advisor cost \\\n  dev > cost.txt  # a comment\noutput\n```\n"
    )
    examples = [parse_example(line) for line in list_command_lines(page)]
    assert examples == [Example(["cost", "dev"], "cost.txt")]


@pytest.mark.parametrize(
    "line",
    [
        "k8s-advisor prices refresh",
        "k8s-advisor import --live eks:shop",
        "k8s-advisor cost dev | head",
        "COLUMNS=60 k8s-advisor cost dev",
    ],
)
def test_commands_that_need_a_network_or_a_shell_are_rejected(line: str) -> None:
    with pytest.raises(ValueError, match="sh block"):
        parse_example(line)
