"""What the Export page says before and after a write. No screen is needed."""

from advisor import presets
from advisor.actions.export.design import ExportResult
from advisor.catalog import bundled
from advisor.formats.steps.lines import Command
from advisor.formats.writing import export
from advisor.model import paths
from advisor.report.changes.export_changes import ApplyCommand
from advisor.tui.editing.placeholders import SUBNETS, Placeholder
from advisor.tui.screens.export.checklist import iter_checklist_rows
from advisor.tui.screens.export.outcome import find_only_command, list_step_rows, render_status
from advisor.tui.screens.export.preview import ExportPreview
from advisor.tui.screens.export.review import Review
from advisor.tui.screens.files.export_writing import WriteOutcome
from tests.support.tables import named_cases

CREATE, CHANGE = ApplyCommand("./apply.sh --create"), ApplyCommand("./apply.sh")
FIRST, SECOND = (Command("kops replace"),), (Command("kops update"),)
DOMAIN = Placeholder("load_balancing.domain", "Domain", "Set your domain.")
CREATED = WriteOutcome("Saved", steps=(CREATE,), output="infra")
TWO_CASES = CREATED._replace(cases=(("a new cluster", (CREATE,)), ("a running one", (CHANGE,))))
WROTE = "✓ Wrote infra  Nothing was deployed."


@named_cases(
    "outcome, placeholders, expected",
    {
        "before a write": (None, [], ["Writing deploys nothing."]),
        "a value is missing": (None, [DOMAIN], ["✎ Fill in 1 placeholder before you deploy."]),
        "written": (CREATED, [], [WROTE, "  Next, run ./apply.sh --create"]),
        "written without a value": (
            CREATED,
            [DOMAIN],
            [
                WROTE,
                "✎ Fill in 1 placeholder and write again before you deploy.",
                "  Then run ./apply.sh --create",
            ],
        ),
        "two cases": (TWO_CASES, [], [WROTE, "  For a new cluster, run ./apply.sh --create"]),
        "no folder": (WriteOutcome("Saved", steps=FIRST), [], ["Saved  Nothing was deployed."]),
    },
)
def test_the_status_names_what_comes_next(outcome, placeholders, expected):
    review = Review(None, "kops", None, placeholders=placeholders, outcome=outcome)
    assert render_status(review).plain.splitlines() == expected


@named_cases(
    "outcome, expected",
    {
        "before a write": (None, ""),
        "one script": (CREATED, CREATE),
        "two cases": (TWO_CASES, ""),
        "a further command": (CREATED._replace(steps=(CREATE, *FIRST)), ""),
    },
)
def test_only_a_single_script_takes_the_place_of_the_steps(outcome, expected):
    assert find_only_command(outcome) == expected


@named_cases(
    "outcome, rollouts, suffixes",
    {
        "nothing": (None, [], []),
        "an export": (CREATED, [], [""]),
        "an edit": (WriteOutcome("Saved", steps=FIRST), [FIRST], [""]),
        "two edits": (None, [FIRST, SECOND], [" of write 1", " of write 2"]),
        "an edit and an export": (CREATED, [FIRST], ["", " of the export"]),
        "two cases": (TWO_CASES, [], [" for a new cluster", " for a running one"]),
    },
)
def test_each_write_has_its_own_steps(outcome, rollouts, suffixes):
    labels = [row.label.plain for row in list_step_rows(outcome, rollouts, print)]
    headings = [label for label in labels if label.startswith("Next steps")]
    assert headings == [f"Next steps{suffix}" for suffix in suffixes]


def test_the_checklist_has_the_notes_and_the_values_that_the_form_cannot_take(judge, opening):
    preview = ExportPreview("Export", "", notes={"Old prices": ["Refresh them."]})
    placeholders = [DOMAIN, Placeholder(SUBNETS, "Subnets", ""), Placeholder("", "SSH key", "")]
    review = Review(judge(opening("dev").source.design), "kops", None, preview, placeholders)
    rows = list(iter_checklist_rows(review, print, input))
    assert [(row.title, row.action) for row in rows[:3]] == [
        ("Old prices", None),
        ("Subnets", ("fill in", input)),
        ("SSH key", None),
    ]


def test_a_rejected_setting_leads_to_its_question(judge):
    design = paths.replace(presets.load("ha-kops"), {"etcd.topology": "dedicated"})
    evaluation, posted = judge(design), []
    files = export("kops", presets.load("ha-kops"), bundled())
    ready = ExportResult(design, files, evaluation.findings.refused)
    review = Review(evaluation, "kops", None, ExportPreview("Export", "", ready))
    row = next(iter_checklist_rows(review, posted.append, input))
    assert row.title == "kops or AWS would reject this design"
    row.action[1]()
    assert [message.path for message in posted] == ["etcd.topology"]
