"""`-o FILE` implies a format, and `--name` names a saved design in every command."""

import json
from pathlib import Path

import click
import pytest

from advisor.cli.output_formats import choose_format

CHECK_FORMATS = ("text", "json", "sarif", "junit", "github", "markdown")


@pytest.mark.parametrize(
    ("requested", "output", "expected"),
    [
        (None, None, "text"),
        (None, "-", "text"),
        (None, "findings.log", "text"),
        (None, "out.json/findings", "text"),
        (None, "findings.json", "json"),
        (None, "Findings.SARIF", "sarif"),
        (None, "findings.sarif.json", "sarif"),
        (None, "findings.xml", "junit"),
        ("text", "findings.json", "text"),
        ("json", "findings.pdf", "json"),
    ],
)
def test_the_option_wins_over_the_extension(requested, output, expected):
    assert choose_format(requested, output, CHECK_FORMATS) == expected


def test_the_error_lists_the_extensions_of_the_command():
    with pytest.raises(click.UsageError, match=r"\.txt, \.json, \.sarif, \.xml or \.md, or set"):
        choose_format(None, "findings.html", CHECK_FORMATS)


@pytest.mark.parametrize("command", ["check dev", "compare dev ha-kops", "report dev"])
def test_a_format_that_the_command_cannot_write_is_rejected(run, command):
    done = run(*command.split(), "-o", "out.pdf")
    assert (done.code, 'Cannot write a ".pdf" file' in done.err) == (2, True)
    assert not Path("out.pdf").exists()


def test_check_writes_the_format_of_the_extension(run):
    run("check", "dev", "-o", "findings.sarif")
    assert json.loads(Path("findings.sarif").read_text("utf-8"))["version"] == "2.1.0"


@pytest.mark.parametrize("command", ["ask", "import", "fix", "explore", "propose", "upgrade"])
def test_the_help_has_one_spelling_for_the_name_of_a_design(run, command):
    text = run(command, "--help").out
    assert "  --name " in text
    assert "--save " not in text
    assert "--output NAME" not in text


@pytest.mark.long
def test_fix_saves_the_same_design_with_either_spelling(run):
    run("fix", "2018-kops", "--name", "one")
    run("fix", "2018-kops", "-o", "two")
    one, two = (run("designs", "show", name) for name in ("one", "two"))
    assert (one.code, one.out) == (0, two.out.replace("name: two", "name: one"))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("fix dev --name fixed.yaml", "To write a file, use -o FILE"),
        ("fix dev --name a -o b.yaml", "Cannot combine --name with --output"),
        ("explore dev --name a", "require --take"),
    ],
)
def test_a_misused_name_is_rejected(run, arguments, message):
    done = run(*arguments.split())
    assert (done.code, message in done.err) == (2, True)


def test_fix_does_not_take_a_name_for_a_cluster_file(run):
    run("export", "kops", "ha-kops", "-o", "cluster.yaml")
    done = run("fix", "cluster.yaml", "--name", "fixed")
    assert (done.code, "applies only to designs" in done.err) == (2, True)
