"""The same text is the same answer wherever it is typed, or is rejected everywhere."""

import asyncio
import io

import click
import pytest
from hypothesis import given
from hypothesis import strategies as st
from textual.app import App

from advisor import decisions, presets
from advisor.actions.recommend import fix_answers
from advisor.catalog import bundled
from advisor.cli.creating.dialogue import Dialogue
from advisor.cli.creating.propose import propose as propose_command
from advisor.decisions.lookup.typed_values import parse_typed_value
from advisor.decisions.needs.declarations import NEEDS
from advisor.errors import AdvisorError
from advisor.model.amounts import parse_amount
from advisor.model.needs.need_form import Number
from advisor.recommend.answers.applying import get_question
from advisor.tui.application.app import AdvisorApp
from advisor.tui.widgets.requirement_settings import label_regions
from advisor.tui.widgets.requirements_form import RequirementsForm
from tests.unit.recommend.sessions import open_proposal, open_session
from tools.screenshot import build_wizard_options
from tools.wizard_screen import wait_for_screen

REJECTED = "rejected"
AMOUNTS = {
    "budget": {
        "1500": 1500, "$1,500": 1500, "2k": 2000, "$2.5K": 2500, "1.1k/month": 1100,
        "900 USD": 900, "1e3": 1000, "1,5": REJECTED, "10.5": REJECTED, "2m": REJECTED,
        "900 EUR": REJECTED, "-5": REJECTED, "2000k": REJECTED,
    },
    "pods": {
        "34": 34, "1,200": 1200, "2k": 2000, "12 pods": 12, "2.0": 2, "1,20": REJECTED,
        "1.5": REJECTED, "$40": REJECTED, "1e9": REJECTED, "nan": REJECTED,
    },
    "cpu-requests": {
        "2500m": 2.5, "16": 16, ".5": 0.5, "8 vCPUs": 8, "2500M": REJECTED, "4Gi": REJECTED,
        "2,5": REJECTED, "0,500": REJECTED,
    },
    "memory-requests": {
        "64Gi": 64, "64 GiB": 64, "512Mi": 0.5, "1Ti": 1024, "1,024": 1024, "64m": REJECTED,
        "2K": REJECTED, "512mib": 0.5, "1ti": 1024,
    },
    "peak-factor": {"2.5": 2.5, "1,5": REJECTED, "0.5": REJECTED},
    "hours-per-week": {"40 hours": 40, "60 hours per week": 60, "169": REJECTED},
}  # fmt: skip
REGIONS = {
    "region": {
        "Frankfurt": "eu-central-1", "N. Virginia": "us-east-1", "São Paulo": "sa-east-1",
        "US-EAST-1": "us-east-1",
    }
}  # fmt: skip
CHOICES = {
    "environment": {"prod": "production", "Staging": "staging", "live": REJECTED},
    "tool": {"CFN": "cloudformation"},
}
"""The wizard lists these, so that nothing is typed there."""


class Terminal(io.StringIO):
    def isatty(self):
        return True


def find_need(question):
    return next(need for need in NEEDS if need.path == get_question(question).path)


def pass_as_option(question, text):
    need = find_need(question)
    try:
        return propose_command.make_context("propose", [need.flag, text]).params[need.name]
    except click.BadParameter:
        return REJECTED


def pass_as_answer(question, text):
    session = open_session("dev")
    try:
        fix_answers(session, [(question, text)], bundled())
    except AdvisorError:
        return REJECTED
    return decisions.get_answer(get_question(question), session.design)


def type_at_prompt(question, stdin, monkeypatch, preset="dev"):
    session, decision = open_session(preset), get_question(question)
    monkeypatch.setattr("sys.stdin", stdin)
    outcome = Dialogue(session, bundled(), every=True, only=[decision]).run("")
    return decisions.get_answer(decision, session.design) if outcome == "done" else REJECTED


class FirstScreen(App):
    def compose(self):
        yield RequirementsForm()

    async def on_mount(self):
        form = self.query_one(RequirementsForm)
        form.connect(label_regions(bundled()), "eu-west-1", None)
        await form.toggle_settings()


async def type_on_first_screen(question, texts):
    results = {}
    async with FirstScreen().run_test() as pilot:
        field = pilot.app.query_one(f"#field-{find_need(question).name}")
        for text in texts:
            field.focus()
            await pilot.press("end", "ctrl+u", *text, "enter")
            try:
                results[text] = field.read()
            except AdvisorError:
                results[text] = REJECTED
    return results


async def type_in_question(question, texts, home):
    results, app = {}, AdvisorApp(build_wizard_options(home, "dev"))
    start = ("right",) if question == "region" else ("end", "ctrl+u")
    async with app.run_test() as pilot:
        await wait_for_screen(pilot)
        for text in texts:
            app.screen.open_question(question)
            await wait_for_screen(pilot)
            await pilot.press(*start, *text, "enter")
            is_rejected = f'"{text}" is ' in await wait_for_screen(pilot)
            value = decisions.get_answer(get_question(question), app.work.design)
            results[text] = REJECTED if is_rejected else value
            await pilot.press("escape")  # for a stored design, a dialog offers to resize the nodes
    return results


@pytest.mark.parametrize(("question", "expected"), (AMOUNTS | REGIONS | CHOICES).items())
def test_the_commands_agree(question, expected, monkeypatch):
    for text, value in expected.items():
        assert pass_as_option(question, text) == value, text
        assert pass_as_answer(question, text) == value, text
        assert type_at_prompt(question, Terminal(f"{text}\n"), monkeypatch) == value, text


@pytest.mark.long
@pytest.mark.parametrize(("question", "expected"), (AMOUNTS | REGIONS).items())
def test_the_wizard_agrees_with_the_commands(question, expected, tmp_path):
    assert asyncio.run(type_on_first_screen(question, expected)) == expected
    assert asyncio.run(type_in_question(question, expected, tmp_path)) == expected


def test_a_need_and_its_question_have_one_unit():
    for need in (part for each in NEEDS for part in each.parts if isinstance(part.kind, Number)):
        question = decisions.find_decision_by_path(need.path)
        assert question.options or question.unit == need.kind.unit, need.name


@pytest.mark.parametrize(
    ("stdin", "count", "row"), [(Terminal, 3, "- 3"), (io.StringIO, 5, "2. 3")]
)
def test_only_a_script_selects_a_number_by_its_position(stdin, count, row, monkeypatch, capsys):
    assert type_at_prompt("control-plane-count", stdin("3\n"), monkeypatch, "ha-kops") == count
    assert f"  {row} nodes" in capsys.readouterr().out


def test_a_terminal_numbers_the_other_options(monkeypatch):
    assert type_at_prompt("environment", Terminal("2\n"), monkeypatch) == "staging"


@pytest.mark.parametrize(
    ("question", "text", "value"), [("backup-regions", "none", None), ("minors-per-year", "13", 13)]
)
def test_a_piped_answer_keeps_its_released_meaning(question, text, value, monkeypatch):
    assert type_at_prompt(question, io.StringIO(f"{text}\n"), monkeypatch, "ha-kops") == value


def parse(question, text):
    return parse_typed_value(get_question(question), text, presets.load("ha-kops"), bundled())


@pytest.mark.parametrize(
    ("question", "text", "value"),
    [
        ("budget", "  ", None),
        ("budget", "None", None),
        ("state-store", "acme-state", "s3://acme-state"),
        ("state-store", "s3://acme/kops", "s3://acme/kops"),
        ("state-store", "s3://acme-state/", "s3://acme-state"),
        ("state-store", "s3://acme/kops/", "s3://acme/kops/"),
        ("discovery-store", "acme-oidc/", "s3://acme-oidc"),
        ("backup-bucket", "s3://acme-backups/", "acme-backups"),
        ("application-domain", "Shop.Acme.com", "shop.acme.com"),
        ("application-domain", "shop.acme.com.", "shop.acme.com"),
        ("dns-zone", "Z1D633PJN98FT9", "Z1D633PJN98FT9"),
        ("region", "Virginia", "us-east-1"),
        ("region", "us-west-1 (California)", "us-west-1"),
        ("backup-regions", "Northern Virginia, Zürich", ["us-east-1", "eu-central-2"]),
        ("budget", "~", None),
        ("budget", "not stated", None),
        ("kms-key", "none", None),
        ("tags", "none", {}),
        ("tags", "-", {}),
        ("backup-regions", "none", []),
        ("api-ranges", "34.56.78.90", ["34.56.78.90/32"]),
        ("api-ranges", "10.0.0.0/8, ::1  1.2.3.0/24", ["10.0.0.0/8", "::1/128", "1.2.3.0/24"]),
        ("api-ranges", "-", []),
        ("api-ranges", "null", None),
    ],
)
def test_lists_and_empty_answers(question, text, value):
    assert parse(question, text) == value


@pytest.mark.parametrize(
    ("question", "text", "advice"),
    [
        ("peak-factor", "1,5", "Type a number from 1 to 100, such as 1.5."),
        ("pods", "", "Type a whole number from 0 to 1,000,000, such as 2."),
        ("budget", "cheap", "such as 800, $1,500 or 2k."),
        ("api-ranges", "office", "Type an IP address or a CIDR, such as 203.0.113.0/24."),
        ("api-ranges", "1.2.3.4/8", "Type 1.2.3.4 for that address, or 1.0.0.0/8 for its network."),
    ],
)
def test_a_rejection_has_an_example(question, text, advice):
    with pytest.raises(AdvisorError) as rejection:
        parse(question, text)
    assert rejection.value.message.endswith(advice)


@pytest.mark.slow
@given(st.text(max_size=20) | st.text("0123456789,.ekm$-_ sNa", max_size=12))
def test_any_text_is_a_number_in_range_or_rejected(text):
    try:
        value = parse("pods", text)
    except AdvisorError:
        return
    assert 0 <= value <= 1_000_000


@pytest.mark.slow
def test_too_many_pods_get_an_error_that_names_the_limit():
    with pytest.raises(AdvisorError, match="traffic of 1,000,000 pods") as error:
        fix_answers(open_proposal(pods=60), [("pods", "1000000")], bundled())
    assert "150,000" in error.value.hint


@pytest.mark.parametrize(
    ("question", "text", "fraction", "advice"),
    [
        ("budget", "2.000", 2, "Type 2000 or 2."),
        ("budget", "$20.000/month", 20, "Type $20000/month or $20/month."),
        ("pods", "1.000", 1, "Type 1000 or 1."),
        ("cpu-requests", "1.500", 1.5, "Type 1500 or 1.5."),
    ],
)
def test_only_a_person_is_asked_what_a_dot_means(
    question, text, fraction, advice, monkeypatch, capsys
):
    assert pass_as_option(question, text) == pass_as_answer(question, text) == fraction
    assert type_at_prompt(question, io.StringIO(f"{text}\n"), monkeypatch) == fraction
    assert type_at_prompt(question, Terminal(f"{text}\n"), monkeypatch) == REJECTED
    assert f'"{text}" is ambiguous. {advice}' in capsys.readouterr().out


@pytest.mark.slow
def test_the_wizard_asks_what_a_dot_means(tmp_path):
    expected = {"2.000": REJECTED, "2.0": 2}
    assert asyncio.run(type_on_first_screen("budget", expected)) == expected
    assert asyncio.run(type_in_question("budget", expected, tmp_path)) == expected


@pytest.mark.parametrize(
    ("text", "high"),
    [("2.375", 9999), ("0.500", 9999), ("2.50", 9999), ("2.5000", 9999), ("99.990", 100)],
)
def test_a_dot_with_one_meaning_is_a_decimal_mark(text, high):
    assert parse_amount(text, Number(0, high, whole=False), is_interactive=True) == float(text)


@pytest.mark.parametrize("text", ["64G", "64GB", "64gb", "64 g", "64000mb"])
def test_a_decimal_suffix_is_a_power_of_1000(text):
    assert parse_amount(text, Number(0, 100, unit="GiB", whole=False)) == pytest.approx(59.6046)


def test_the_first_option_has_the_number_one():
    question, design = get_question("cni"), presets.load("ha-kops")
    value = parse_typed_value(question, "1", design, bundled(), numbered=question.options)
    assert value == question.options[0].value


@pytest.mark.parametrize(
    "text", ["40 on-demand, 60 committed-1y", "{on-demand: 40, committed-1y: 60}"]
)
def test_a_mix_has_two_notations(text):
    question, design = get_question("pool-purchase"), presets.load("ha-kops")
    value = parse_typed_value(question, text, design, bundled(), "workers")
    assert value == {"on-demand": 40, "committed-1y": 60}


def test_an_instance_type_of_another_architecture_is_explained():
    question, design = get_question("pool-types"), presets.load("ha-kops")
    with pytest.raises(AdvisorError, match="is an arm64 instance type"):
        parse_typed_value(question, "m7g.large", design, bundled(), "workers")
