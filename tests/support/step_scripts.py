"""Find and run the scripts that apply a change."""

from __future__ import annotations

import os
import pty
import re
import subprocess
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from advisor.formats.steps.blocks import list_definitions, list_step_lines
from advisor.formats.steps.step import Consent, Mode, Phase, Procedure, list_calls
from advisor.formats.steps.summary import list_notice_texts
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


def list_change_lines(procedure: Procedure) -> list[str]:
    """Return the notices, prose and commands of a change, without the definitions."""
    steps = procedure.select_steps(Phase.CHANGE)
    return [*list_notice_texts(procedure), *(line for s in steps for line in list_step_lines(s))]


def add_definitions(procedure: Procedure, commands: Iterable[str]) -> list[str]:
    """Return some commands of ``procedure`` after its variables and functions."""
    return [*list_definitions(procedure, [*list_calls(procedure.steps)]), *commands]


def find_misnamed_steps(procedure: Procedure) -> list[str]:
    """Return the main commands that their step does not run, and the questions without a title."""
    faults = []
    for step in procedure.steps:
        calls = [*list_calls([step])]
        text = " && ".join(
            (*(call.format() for call in calls), *list_definitions(procedure, calls))
        )
        if not step.title and (step.deletes or step.consent is not Consent.NONE):
            faults.append(f"No title: {step.parts[0]}")
        elif step.mode is not Mode.MANUAL and any(w not in text for w in step.command.split()):
            faults.append(f"{step.title} does not run {step.command}")
    return faults
