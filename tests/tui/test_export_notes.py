"""What the Export page says about its tool, and the steps that it lists after a write."""

from types import SimpleNamespace

import pytest

from advisor.formats.steps.lines import Command, Heading
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.steps.summary import summarize_steps
from advisor.tui.screens.export.comparisons import Comparisons
from advisor.tui.screens.export.notes import describe_outcome, describe_tool
from advisor.tui.screens.export.review import Review
from advisor.tui.screens.export.steps import (
    iter_step_rows,
    list_step_rows,
)
from advisor.tui.screens.files.export_writing import WriteOutcome
from tests.support.tables import named_cases

CREATED = WriteOutcome("Saved", steps=(Command("./apply.sh --create"),))
FIRST, SECOND = (Command("kops replace"),), (Command("kops update"),)


@pytest.mark.parametrize(
    ("recommended", "label"), [(None, "kops"), ("kops", "kops ★"), ("eksctl", "kops")]
)
def test_the_tool_names_the_recommendation(recommended, label):
    advice = recommended and SimpleNamespace(target=recommended, reason="It fits.")
    name, about = describe_tool(Review(None, "kops", None, comparisons=Comparisons(advice=advice)))
    assert name.plain == label
    assert ("★ eksctl. It fits." in about.plain) == (recommended == "eksctl")


def test_the_tool_says_why_it_was_not_compared():
    assert "No price." in describe_tool(Review(None, "kops", None, failure="No price."))[1].plain


@pytest.mark.parametrize(("count", "shown"), [(1, 1), (2, 2), (3, 0)])
def test_only_a_few_commands_stand_beside_the_form(count, shown):
    assert describe_outcome(WriteOutcome("Saved", steps=FIRST * count)).plain.count("kops") == shown


@named_cases(
    "outcome, rollouts, suffixes",
    {
        "nothing": (None, [], []),
        "an export": (CREATED, [], [""]),
        "an edit": (WriteOutcome("Saved", steps=FIRST), [FIRST], [""]),
        "two edits": (None, [FIRST, SECOND], [" of write 1", " of write 2"]),
        "an edit and an export": (CREATED, [FIRST], ["", " of the export"]),
    },
)
def test_each_write_has_its_own_steps(outcome, rollouts, suffixes):
    labels = [row.label.plain for row in list_step_rows(outcome, rollouts, print)]
    headings = [label for label in labels if label.startswith("Next steps")]
    assert headings == [f"Next steps{suffix}" for suffix in suffixes]


SCRIPT = summarize_steps(
    Procedure([Step("Create it", [], "create"), Step("Drain it", [])]),
    "./change.sh",
)


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        pytest.param(["Nothing to run."], {}, id="no command"),
        pytest.param(
            [Heading("Step 1: Create"), Command("plan"), "Review it.", Command("apply")],
            {"Step 1: Create": "plan", "Step 1: Create (part 2)": "apply"},
            id="a README",
        ),
        pytest.param(
            [Command("cd x"), Command("plan"), "Review it.", Command("apply"), "Done."],
            {"1. cd x": "cd x &&\nplan", "2. apply": "apply"},
            id="plain commands",
        ),
        pytest.param(
            SCRIPT,
            dict.fromkeys(
                ("→ Run the script for these steps", "  1. Create it", "  2. Drain it"),
                "./change.sh",
            ),
            id="a script",
        ),
        pytest.param(
            [Heading("Apply it in eu-west-1 too"), *SCRIPT],
            dict.fromkeys(
                ("→ Apply it in eu-west-1 too", "  1. Create it", "  2. Drain it"), "./change.sh"
            ),
            id="a script with a title",
        ),
    ],
)
def test_each_step_has_a_row_that_copies_its_commands(steps, expected):
    rows = list(iter_step_rows(steps, "", lambda text, _: text))
    assert [(row.label.plain, row.action[1]()) for row in rows] == list(expected.items())
    assert len({row.id for row in rows}) == len(rows)


def test_a_step_does_not_repeat_its_title():
    steps = [Heading("One"), Command("a"), Heading("Two"), "Wait.", Command("b")]
    steps += ["Check b.", Heading("Three"), Command("c")]
    first, second, third = (
        row.about.plain.splitlines() for row in iter_step_rows(steps, "", print)
    )
    assert first == ["k8s-advisor deploys nothing. Run these commands yourself."]
    assert second == ["Continue only if the previous commands succeeded.", "Wait."]
    assert third[1:] == ["Check b.", "Three"]
