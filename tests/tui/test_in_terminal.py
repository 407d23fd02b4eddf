"""The program as a person has it: in a terminal, from the start to a file, and after a kill."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from tests.support import terminal

pytestmark = [
    pytest.mark.needs("tmux"),
]

WIZARD = (sys.executable, "-m", "advisor")


@pytest.mark.long
def test_from_the_start_to_an_export(private_home: Path, tmp_path: Path) -> None:
    with terminal.terminal(WIZARD, tmp_path, 80, 24) as shown:
        shown.shows("What do you need?")
        shown.press("Escape")
        shown.shows("Answer a few questions")
        shown.press("Down", "Enter")
        shown.shows("Design  Problems")
        shown.press("4")
        shown.shows("Before you deploy")
        shown.press("w")
        shown.shows("./eks-standard-cloudformation/apply.sh --create")
    folder = tmp_path / "eks-standard-cloudformation"
    assert "AWS::EKS::Cluster" in (folder / "eks-standard.yaml").read_text(encoding="utf-8")
    assert "./preflight.sh" in (folder / "README.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_an_invalid_option_ends_the_first_screen_with_its_message(
    private_home: Path, tmp_path: Path
) -> None:
    script = '"$@" open --rules none-such; echo "exit code $?"; read -r _'
    with terminal.terminal(("sh", "-c", script, "sh", *WIZARD), tmp_path) as shown:
        screen = shown.shows("exit code 2")
    assert screen.startswith("Error: ")
    assert "none-such" in screen


@pytest.mark.long
def test_an_answer_is_offered_again_after_a_kill(private_home: Path, tmp_path: Path) -> None:
    with terminal.terminal((*WIZARD, "dev"), tmp_path) as shown:
        shown.shows("Architecture")
        shown.press("Up", "Enter")
        shown.shows("not saved")
        terminal.wait_for_file(private_home, "recovery/*.json")
        shown.kill()
    with terminal.terminal(WIZARD, tmp_path) as shown:
        assert "dev" in shown.shows("nsaved")
