"""The program as a person has it: in a terminal, from the start to a file, and after a kill."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from advisor import api
from advisor.formats.input_files import DESIGN_FILE
from tests.support import terminal
from tests.support.applied_folders import AppliedFolder
from tests.support.fake_tools.toolbox import PUBLIC_ADDRESS

pytestmark = [
    pytest.mark.needs("tmux"),
]

WIZARD = (sys.executable, "-m", "advisor")


@pytest.mark.slow
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(
    ("target", "questions", "buckets"),
    [("kops", 11, 2), ("eksctl", 9, 0), ("cloudformation", 10, 0)],
)
def test_a_name_an_address_and_a_domain_end_in_a_cluster(
    private_home: Path, tmp_path: Path, target: str, questions: int, buckets: int
) -> None:
    script = '"$@"; echo "exit code $?"; read -r _'
    command = ("sh", "-c", script, "sh", *WIZARD, "--export", target)
    stops = {
        "★ Recommended": ["Enter"] * 6,
        "How many Availability Zones?": ["Enter"] * questions,
        "2 values missing": ["Enter", "shop", "Enter", PUBLIC_ADDRESS, *["Enter"] * (1 + buckets)],
        "─ Application domain": ["apps.acme.test", "Enter", "Enter", "Enter"],
        "Files written": ["Enter"],
    }
    assert sum(keys.count("Enter") for keys in stops.values()) <= 26
    with terminal.terminal(command, tmp_path, 80, 24) as shown:
        for text, keys in stops.items():
            shown.shows(text)
            shown.press(*keys)
        assert f"./shop-{target}/apply.sh --create" in shown.shows("exit code 0")
    written = tmp_path / f"shop-{target}"
    design = api.load(written / DESIGN_FILE).design
    folder = AppliedFolder(tmp_path, target, design, has_real_scripts=True)
    folder.path = written
    for script in written.glob("pin-amis.sh"):  # the fake account has no AMIs
        script.unlink()
        script.symlink_to(folder.toolbox.directory / "client")
    assert "All steps are done" in folder.apply("--create").output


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
