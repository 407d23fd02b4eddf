"""Run the README, the tutorial and the wizard with an installed k8s-advisor.

    PATH/TO/python tools/check_installed.py

Run it as a file, as .ci/check-wheel does. With ``-m``, Python would import the checkout instead.
"""

from __future__ import annotations

import asyncio
import contextlib
import sys
import tempfile
from pathlib import Path

from doc_examples import ROOT, check_page
from wizard_screen import screen_text, wait_until_idle

import advisor
from advisor import api
from advisor.catalog import bundled
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard

PAGES = ("README.md", "docs/tutorial.md")
KEYS_TO_EXPORT = ("enter", *"60", "enter", *"1500", *["enter"] * 4, "4")
"""The tutorial's answers, the recommended design, and its Export page."""


def list_page_problems(name: str) -> list[str]:
    page = (ROOT / name).read_text("utf-8")
    checked = check_page(page)
    if checked.text != page:
        return [*checked.mismatches, f"{name} shows other figures than its commands print."]
    return checked.mismatches


async def walk_to_export(home: Path) -> str:
    """Return the wizard's screen after ``KEYS_TO_EXPORT``."""
    context = api.Context.create(at=bundled().as_of, home=home)
    app = AdvisorApp(prepare_wizard(context, None, InputOptions()))
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_until_idle(pilot)
        for key in KEYS_TO_EXPORT:
            await pilot.press(key)
            await wait_until_idle(pilot)
        screen = screen_text(app)
        app.exit()
    return screen


def main() -> int:
    if Path(advisor.__file__).is_relative_to(ROOT / "advisor"):
        print("This Python imports the checkout. Use one that has the wheel.", file=sys.stderr)
        return 2
    problems = [problem for name in PAGES for problem in list_page_problems(name)]
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        screen = asyncio.run(walk_to_export(Path(folder, "home")))
    if "Cluster name" not in screen:
        problems.append(f"The wizard did not reach its Export form:\n{screen}")
    for problem in problems:
        print(problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
