"""What the Export page's folded sections say, and the steps that it lists after a write."""

from types import SimpleNamespace

import pytest
from textual.content import Content

from advisor.formats.steps.lines import Command, Heading
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.steps.summary import summarize_steps
from advisor.report.changes.export_changes import ApplyCommand
from advisor.tui.screens.export import sections
from advisor.tui.screens.export.comparisons import Comparisons
from advisor.tui.screens.export.steps import describe_script, iter_step_rows, preview_steps
from advisor.tui.widgets.row_page import PageRow

SUMMARY = PageRow("tool", Content("Tool"))


def list_labels(rows):
    return [row.label.plain for row in rows]


def test_a_closed_section_builds_no_rows():
    section = sections.Section(SUMMARY, lambda: pytest.fail("built"))
    (row,) = sections.iter_section_rows(section, print, is_open=False)
    assert (row.label.plain, row.action, row.is_fold) == ("+ Tool", ("show", print), True)


def test_an_open_section_indents_its_rows():
    section = sections.Section(SUMMARY, lambda: [PageRow("kops", Content("kops"))])
    rows = list(sections.iter_section_rows(section, print, is_open=True))
    assert list_labels(rows) == ["- Tool", "  kops"]
    assert rows[0].action == ("hide", print)


def test_an_empty_section_cannot_be_opened():
    (row,) = sections.iter_section_rows(sections.Section(SUMMARY), print, is_open=True)
    assert (row.label.plain, row.action, row.is_fold) == ("  Tool", None, False)


@pytest.mark.parametrize(
    ("recommended", "obstacle", "value", "note"),
    [
        (None, None, "kops", ""),
        ("kops", None, "kops ★", ""),
        ("eksctl", None, "kops", "★ eksctl ·"),
        (None, "needs a self-managed control plane", "✖ kops", ""),
    ],
)
def test_the_tool_names_the_recommendation(recommended, obstacle, value, note):
    advice = recommended and SimpleNamespace(target=recommended, reason="It fits.")
    found = Comparisons({"kops": SimpleNamespace(obstacle=obstacle)}, advice)
    row = sections.summarize_tool("kops", found)
    assert (row.value.plain, row.note) == (value, note)
    assert ("★ eksctl. It fits." in row.about.plain) == bool(note)


def test_the_tool_says_why_it_was_not_compared():
    row = sections.summarize_tool("kops", Comparisons(), "No price.")
    assert (row.value.plain, row.note) == ("kops", "▲ not compared ·")
    assert row.about.plain.endswith("No price.")


@pytest.mark.parametrize(
    ("is_installed", "implied", "value", "about"),
    [
        (True, ["CoreDNS"], "2 selected", "The export installs Velero and CoreDNS."),
        (False, [], "0 selected", "No add-on is selected."),
    ],
)
def test_the_add_ons_count_only_what_is_installed(is_installed, implied, value, about):
    velero = SimpleNamespace(title="Velero", is_installed=is_installed)
    row = sections.summarize_addons(SimpleNamespace(optional=[velero], implied=implied))
    assert (row.value.plain, row.about.plain) == (value, about)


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


@pytest.mark.parametrize(
    ("guide", "title"),
    [("", "Next commands"), ("out/README.md", "Next commands (see README.md)")],
)
def test_the_preview_has_the_prose_as_comments(guide, title):
    assert preview_steps(["First:", Command("plan")], guide)[:2] == (title, "# First:\n\nplan")


def test_the_result_names_the_script_but_no_command_to_paste():
    steps = [Command("eksctl apply")]
    listed = [Command("cd out"), *SCRIPT]
    assert describe_script(listed) == "To change the running cluster, run ./change.sh"
    assert describe_script(steps) == ""
    assert describe_script([ApplyCommand("./apply.sh --plan")]) == "Next, run ./apply.sh --plan"
