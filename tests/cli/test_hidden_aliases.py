"""The help shows one spelling for each job, and that spelling does what the hidden ones do."""

import re
from pathlib import Path

import click
import pytest

from advisor.cli import PROGRAM, root
from tests.cli.test_summaries import EKSCTL
from tools.cli_reference import render_cli_reference

HIDDEN = re.compile(r"(?:k8s-advisor |`)(?:advise|availability|new|cost diff)[ `]|--against")
SOURCES = Path(__file__).parents[2]
KUBE_AWS = """\
clusterName: old
externalDNSName: old.example.com
keyName: admin
region: us-east-1
availabilityZone: us-east-1a
kmsKeyArn: arn:aws:kms:us-east-1:111122223333:key/example
"""


@pytest.fixture(autouse=True)
def files(tmp_path):
    (tmp_path / "shop.yaml").write_text(EKSCTL)
    (tmp_path / "old.yaml").write_text(KUBE_AWS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hidden", "shown"),
    [
        ("advise shop.yaml --format json", "fix shop.yaml --no-warnings --format json"),
        ("advise shop.yaml --rule NODE-013", "fix shop.yaml --rule NODE-013"),
        ("advise shop.yaml --saving 1", "fix shop.yaml --saving 1"),
        ("advise old.yaml --to kops", "fix old.yaml --to kops"),
        ("availability dev --format json", "whatif dev --downtime --format json"),
        ("cost diff dev ha-kops --format json", "compare dev ha-kops --line-items --format json"),
    ],
)
def test_the_shown_spelling_prints_the_same(run, hidden, shown):
    expected, actual = run(*hidden.split()), run(*shown.split())
    assert expected.out
    assert (actual.code, actual.out) == (expected.code, expected.out)


@pytest.mark.parametrize("options", ["", "--region us-east-1 --workload large"])
def test_ask_without_input_saves_the_design_that_new_saves(run, home, options):
    saved = home / "designs" / "shop.yaml"
    assert run("new", "shop", "--preset", "eks-standard", *options.split()).code == 0
    expected = saved.read_text()
    saved.unlink()
    assert run("ask", "eks-standard", "--name", "shop", "--no-input", *options.split()).code == 0
    assert saved.read_text() == expected


def test_ask_saves_a_new_region_in_a_saved_design(run, home):
    run("ask", "dev", "--name", "shop", "--no-input")
    assert "No changes to save" in run("ask", "shop", "--no-input").err
    run("ask", "shop", "--no-input", "--region", "us-east-1")
    assert "region: us-east-1" in (home / "designs" / "shop.yaml").read_text()


@pytest.mark.slow
def test_fix_without_warnings_fixes_only_the_errors_of_a_design(run):
    def count_fixes(*options):
        return run("fix", "2018-kops", "--dry-run", "--format", "json", *options).out.count(
            "clears"
        )

    assert 0 < count_fixes("--no-warnings") < count_fixes() == count_fixes("--warnings")


def test_fix_saves_the_successor_of_a_kube_aws_cluster_by_name(run, home):
    assert run("fix", "old.yaml", "--to", "eksctl", "--name", "next").code == 0
    assert "tool: eksctl" in (home / "designs" / "next.yaml").read_text()


@pytest.mark.parametrize(
    "command",
    [
        "compare dev --line-items",
        "compare dev ha-kops --line-items --format markdown",
        "compare shop.yaml --base HEAD -o all.html",
        "whatif dev --downtime --fail zone:a",
        "fix shop.yaml --saving 1 --no-warnings",
        "fix dev --to kops",
        "ask dev --load -",
    ],
)
def test_options_that_do_not_apply_are_rejected(run, command):
    done = run(*command.split())
    assert (done.code, done.out) == (2, "")


def test_the_reference_and_completion_name_no_hidden_spelling():
    assert HIDDEN.findall(render_cli_reference()) == []
    completions = root.shell_complete(click.Context(root, info_name=PROGRAM), "")
    assert {"advise", "availability", "new", "fix"} & {c.value for c in completions} == {"fix"}


def test_no_hint_names_a_hidden_command():
    hint = re.compile(r"k8s-advisor (?:advise|new|cost diff|availability(?! model))\b")
    paths = (*SOURCES.glob("advisor/**/*.py"), *SOURCES.glob("data/checks/**/*.yaml"))
    assert [path.name for path in paths if hint.search(path.read_text(encoding="utf-8"))] == []
