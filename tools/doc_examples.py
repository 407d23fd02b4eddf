"""Run the examples of the manual, and update the figures in their output.

    python -m tools.doc_examples [PAGE...]

An example is a ``$ k8s-advisor`` line in a ``console`` block, with the output below it. ``...``
stands for any text, and line wrapping is ignored. An example whose output differs in more than its
figures is printed with the real output, and the exit code is 1.

Each page gets one directory and one home, and its commands run in order. A code block that follows
a line ending in a file name and a colon is saved under that name first. Commands run on the date of
the bundled data, so the pages do not change from day to day.
"""

from __future__ import annotations

import io
import os
import re
import shlex
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import chdir, contextmanager, redirect_stderr, redirect_stdout
from pathlib import Path
from typing import NamedTuple
from unittest import mock

from advisor.__main__ import main as run_advisor
from advisor.actions.dates import TODAY_VARIABLE
from advisor.catalog import bundled

ROOT = Path(__file__).resolve().parents[1]
_CONSOLE_BLOCK = re.compile(r"^ *```console\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
_PROMPT = re.compile(r"^( *)\$ ((?:.*\\\n)*.*)\n((?:(?! *\$ ).*\n)*)", re.MULTILINE)
_FILE = re.compile(r"`(\w[\w/-]*\.(?:yaml|tf|tfvars))`:\n\n```(?:yaml|hcl)\n(.*?)```", re.DOTALL)
# Digits inside a name, such as m6a.large or NODE-009, are text: another value is another example.
_FIGURE = r"(?<![\w.])(?<![A-Za-z]-)\d+(?:[,.]\d+)*(?!\w)"
_ELISION = "..."


class Example(NamedTuple):
    command: str
    shown_output: str
    output_start: int
    """The offset of ``shown_output`` in the page."""
    indent: str


class Invocation(NamedTuple):
    arguments: list[str]
    stdout_file: str | None = None


class CheckedPage(NamedTuple):
    text: str
    """The page with current figures."""
    mismatches: list[str]
    """A description of each example that failed, or whose wording differs."""


def list_pages() -> list[str]:
    """Return the handwritten pages that have examples, relative to the repository."""
    paths = [ROOT / "README.md", ROOT / "data/README.md", *sorted((ROOT / "docs").rglob("*.md"))]
    texts = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in paths}
    return [
        name
        for name, text in texts.items()
        if not text.startswith("<!-- Generated") and list_examples(text)
    ]


def list_examples(page: str) -> list[Example]:
    return [
        Example(prompt[2].replace("\\\n", " "), prompt[3], prompt.start(3), prompt[1])
        for block in _CONSOLE_BLOCK.finditer(page)
        for prompt in _PROMPT.finditer(page, *block.span(1))
        if re.search(r"\bk8s-advisor\b", prompt[2])
    ]


def parse_command(command: str) -> Invocation:
    program, *arguments = shlex.split(command, comments=True)
    stdout_file = None
    if arguments[-2:-1] == [">"]:
        *arguments, _, stdout_file = arguments
    needs_shell = program != "k8s-advisor" or {"|", "&&", "||", "<", ">", ">>"} & set(arguments)
    needs_network = {"refresh", "serve"} & set(arguments) or "--live" in command
    if needs_shell or needs_network:
        raise ValueError(f"Move this command to an sh block: {command}")
    return Invocation(arguments, stdout_file)


def update_figures(shown_output: str, real_output: str, indent: str = "") -> str:
    """Return ``shown_output`` with the figures of ``real_output``.

    Raises:
        LookupError: With the excerpt that the real output lacks at that position.
    """
    excerpts, position = [], 0
    for excerpt in shown_output.split(_ELISION):
        text = excerpt.strip()
        if match := _compile_excerpt(text, any_figures=False).search(real_output, position):
            excerpts.append(excerpt)
        elif match := _compile_excerpt(text, any_figures=True).search(real_output, position):
            excerpts.append(excerpt.replace(text, re.sub(r"\n(?=.)", f"\n{indent}", match[0])))
        else:
            raise LookupError(text)
        position = match.end()
    return _ELISION.join(excerpts)


def _compile_excerpt(text: str, *, any_figures: bool) -> re.Pattern[str]:
    if not text:
        return re.compile("")
    parts = re.split(_FIGURE, text) if any_figures else [text]
    patterns = [r"\s+".join(map(re.escape, re.split(r"\s+", part))) for part in parts]
    return re.compile(rf"(?<!\d){_FIGURE.join(patterns)}(?![,.]?\d)")


def check_page(page: str) -> CheckedPage:
    """Run the examples of a page, and compare their output with what the page shows."""
    parts, mismatches, position = [], [], 0
    with _enter_empty_home():
        for name, text in _FILE.findall(page):
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text, "utf-8")
        for example in list_examples(page):
            exit_code, output = _run_command(parse_command(example.command))
            if exit_code not in (0, 1):
                mismatches.append(f"$ {example.command}\nexits with {exit_code}:\n{output}")
                continue
            try:
                current = update_figures(example.shown_output, output, example.indent)
            except LookupError as missing:
                mismatches.append(
                    f"$ {example.command}\ndoes not print:\n{missing.args[0]}\nIt prints:\n{output}"
                )
                continue
            parts += [page[position : example.output_start], current]
            position = example.output_start + len(example.shown_output)
    return CheckedPage("".join(parts) + page[position:], mismatches)


@contextmanager
def _enter_empty_home() -> Iterator[None]:
    with (
        tempfile.TemporaryDirectory() as home,
        tempfile.TemporaryDirectory() as folder,
        chdir(folder),
        mock.patch.dict(os.environ, {"HOME": home, "PATH": os.defpath}, clear=True),
    ):
        os.environ[TODAY_VARIABLE] = bundled().as_of.isoformat()
        yield


def _run_command(invocation: Invocation) -> tuple[int, str]:
    """Return the exit code and what the terminal shows."""
    terminal = io.TextIOWrapper(io.BytesIO(), "utf-8")
    path = invocation.stdout_file
    with (
        terminal,
        Path(path or os.devnull).open("w", encoding="utf-8") as file,
        redirect_stdout(file if path else terminal),
        redirect_stderr(terminal),
        mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO())),
    ):
        exit_code = int(run_advisor(invocation.arguments))
        terminal.seek(0)
        return exit_code, terminal.read()


def main(names: Sequence[str]) -> int:
    exit_code = 0
    for name in names or list_pages():
        path = ROOT / name
        checked = check_page(path.read_text("utf-8"))
        path.write_text(checked.text, "utf-8", newline="\n")
        for mismatch in checked.mismatches:
            print(f"{name}: {mismatch}", file=sys.stderr)
            exit_code = 1
    return exit_code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
