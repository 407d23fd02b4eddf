"""The first output of ``propose`` and ``cost`` reads at a glance, and always leads somewhere."""

import re
import shlex
from decimal import Decimal

import pytest

from advisor import presets
from advisor.errors import ExitCode
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.report.wording.open_needs import shorten_open_need
from advisor.store.designs import DesignStore

SMALL = ("propose", "--pods", "10", "--region", "us-east-1")
DEVELOPMENT = ("propose", "--pods", "5", "--environment", "development", "--tool", "kops")


@pytest.fixture(autouse=True)
def narrow_screen(monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")


def list_commands(text):
    return [shlex.split(each) for each in re.findall(r"(?m)(?:: |^  )k8s-advisor (.+)$", text)]


def flatten(text):
    return " ".join(text.split())


@pytest.mark.long
def test_the_summary_keeps_the_guess_the_excluded_costs_and_the_copy_abroad(run):
    done = run("propose", "--tool", "eksctl", "--name", "shop")
    assert done.err == ""
    assert max(map(len, done.out.splitlines())) <= 80
    assert ";" not in done.out
    for pattern in (
        r"excluding\s+monitoring\s+and\s+pod\s+logs\. It survives an AZ outage\.",
        r"\n100 pods +--pods or --load\n",
        r"\nGuess: 0\.2 vCPUs and 0\.4 GiB a pod +--vcpus",
        r"\n  total at 500m and 1Gi +\$[\d,]+\n",
        r"\nA production cluster +--environment\n",
        r"\nBackups are copied to eu-west-1, in .*\n?another country",
    ):
        assert re.search(pattern, done.out), pattern
    review, export = list_commands(done.out)
    assert review == ["shop-recommended"]
    assert run(*export).code == ExitCode.OK


@pytest.mark.long
def test_a_missed_budget_offers_the_development_cluster_at_the_price_of_its_option(run):
    done = run(*SMALL, "--budget", "250", "--name", "shop")
    assert (done.code, DesignStore().names()) == (ExitCode.FINDINGS, [])
    assert "Nothing was saved." in done.out
    price, option = re.search(r"As a development cluster +(\S+) +down +add (.+)", done.out).groups()
    taken = run(*SMALL, "--budget", "250", *option.split())
    assert taken.code == ExitCode.OK
    assert f"for {price}/month" in flatten(taken.out)


@pytest.mark.long
def test_a_budget_below_every_design_gets_the_lowest_price(run):
    text = flatten(run(*SMALL, "--budget", "100").out)
    pattern = r"The lowest price is (\S+), for a development cluster: use ([^.]+)\."
    price, options = re.search(pattern, text).groups()
    taken = run(*SMALL, *options.split())
    assert taken.code == ExitCode.OK
    assert f"for {price}" in flatten(taken.out)


@pytest.mark.long
def test_a_production_cluster_that_was_asked_for_stays_one(run):
    production = (*SMALL, "--environment", "production")
    text = run(*production, "--budget", "250").out
    assert "development" not in text
    option = re.search(r"As specified .* use (.+)", text)[1]
    assert run(*production, *option.split()).code == ExitCode.OK


@pytest.mark.long
@pytest.mark.parametrize("output_format", ["text", "json"])
def test_propose_says_that_a_preset_hides_the_short_name(run, output_format):
    done = run(*DEVELOPMENT, "--name", "dev", "--format", output_format)
    note = "The name dev means a preset. For the proposal, use dev-recommended."
    assert note in flatten(done.out if output_format == "text" else done.err)


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "hint"), [("shop", "--name shop-2."), ("My Shop", "Try my-shop.")]
)
def test_a_name_that_cannot_be_used_saves_nothing_and_keeps_the_result(run, name, hint):
    DesignStore().save("shop-cheapest", presets.text("dev"))
    done = run(*DEVELOPMENT, "--name", name)
    assert (done.code, DesignStore().names()) == (ExitCode.USAGE, ["shop-cheapest"])
    assert hint in done.err
    assert done.out.startswith("Recommended: ")
    assert "Saved" not in done.out


@pytest.mark.long
def test_export_without_terminal_or_design_prints_commands_that_work(run, tmp_path):
    DesignStore().save("cluster-recommended", presets.text("dev"))
    commands = list_commands(run("--export", "kops", "-o", "my files/").err)
    assert [run(*command).code for command in commands] == [ExitCode.OK, ExitCode.OK]
    assert (tmp_path / "my files" / "apply.sh").exists()


@pytest.mark.parametrize(
    ("rule", "cause_words", "remedy_words", "kept"),
    [
        ("K8S-038", 5, 5, (True, True)),
        ("K8S-038", 5, 60, (True, False)),
        ("K8S-038", 60, 5, (False, False)),
        ("", 60, 60, (True, True)),
    ],
)
def test_a_long_need_is_shortened_only_if_a_rule_explains_it(rule, cause_words, remedy_words, kept):
    need = OpenNeed(
        OpenNeedKind.UNMET, "x", (), "word " * cause_words, "word " * remedy_words, rule
    )
    short = shorten_open_need(need)
    assert (bool(short.cause), bool(short.remedy)) == kept
    assert (short.need, short.rule) == (need.need, need.rule)


@pytest.mark.slow
def test_the_amounts_below_the_categories_follow_the_period(run):
    monthly, yearly = (run("cost", "eks-standard", "--per", per).out for per in ("month", "year"))
    for label in ("Spare nodes for an AZ outage", "GuardDuty", "Assumed usage", "Total at max"):
        month, year = (
            Decimal(re.search(rf"\n{label}[^$]*\$([\d,.]+)", text)[1].replace(",", ""))
            for text in (monthly, yearly)
        )
        assert abs(year / 12 - month) < 1, label
    assert "\nBackups are copied to eu-west-1, in another country.\n" in monthly


@pytest.mark.slow
def test_the_details_of_cost_have_the_capacity_level_and_both_parts_of_the_total(run):
    summary, _, details = flatten(run("cost", "eks-standard", "-v").out).partition("Details ==")
    for phrase in ("Capacity after an AZ outage: peak", "The peak adds no", "is for resources"):
        assert (phrase in summary, phrase in details) == (False, True)
