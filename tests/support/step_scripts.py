"""Find and run the scripts that apply a change."""

from __future__ import annotations

import os
import pty
import re
import subprocess
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from advisor.formats.exporting.step_kinds import Mode
from advisor.formats.exporting.steps import UNTITLED, outline_steps
from advisor.formats.steps.lines import Command
from tests.support.programs import require_program


def find_scripts(output: str) -> list[Path]:
    """Return the scripts that a command's output tells the user to run."""
    return list(map(Path, re.findall(r"\n\n +(\S+\.sh)$", output, re.MULTILINE)))


def read_scripts(output: str) -> str:
    """Return the text of those scripts, with each continued line joined."""
    return re.sub(r" \\\n +", " ", "".join(path.read_text() for path in find_scripts(output)))


@contextmanager
def open_terminal(*answers: str) -> Iterator[int]:
    """Yield a terminal's descriptor, on which the user types ``answers`` and then Ctrl+D."""
    keyboard, terminal = pty.openpty()
    try:
        os.write(keyboard, "".join(f"{answer}\n" for answer in answers).encode() + b"\x04")
        yield terminal
    finally:
        os.close(keyboard)
        os.close(terminal)


def run_script(
    path: Path, *answers: str, env: Mapping[str, str] | None = None
) -> subprocess.CompletedProcess[str]:
    """Run a script in a terminal."""
    with open_terminal(*answers) as terminal:
        return subprocess.run(
            [path.absolute()], stdin=terminal, env=env, capture_output=True, text=True,
            timeout=60, check=False,
        )  # fmt: skip


def shellcheck(scripts: Iterable[str], folder: Path) -> str:
    """Return what shellcheck reports for the texts of ``scripts``."""
    paths = []
    for number, text in enumerate(scripts):
        paths.append(folder / f"checked-{number}.sh")
        paths[-1].write_text(text)
    return shellcheck_files(paths, folder)


def shellcheck_files(paths: Iterable[Path | str], folder: Path) -> str:
    """Return what shellcheck reports for files of ``folder``, which can source each other."""
    command = [require_program("shellcheck"), "--format", "gcc", *paths]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    return done.stdout + done.stderr


def find_misnamed_steps(lines: Iterable[str]) -> list[str]:
    """Return the commands without a title, and the main commands that their step does not run."""
    faults = []
    steps = outline_steps(lines).steps
    functions = [line for each in steps for line in each.setup + each.lines if "() {\n" in line]
    for step, setup, own in steps:
        # The setup of such a step finds out whether it is needed, and may be its main command.
        run = setup + own if step.mode is Mode.IF_NEEDED else own
        commands = [line for line in run if isinstance(line, Command)]
        text = " ".join((*commands, *functions))
        if step == UNTITLED:
            faults.append(f"No title: {commands[0][:200]}")
        elif step.mode is not Mode.MANUAL and any(w not in text for w in step.command.split()):
            faults.append(f"{step.title} does not run {step.command}")
    return faults
