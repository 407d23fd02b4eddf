"""The default output: one screen, color only on a terminal, and commands that can be pasted."""

from __future__ import annotations

import json
import re
import shlex
import sys
from pathlib import Path

import click
import pytest

from advisor.actions.input_spec import ENVIRONMENTS
from advisor.cli import COMMANDS, root
from advisor.cli.creating.propose import propose as propose_command
from advisor.cli.help import EXAMPLES
from advisor.model.vocabulary import Environment
from advisor.rules import State
from advisor.scenarios import load_scenarios
from tests.cli.conftest import Run

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: shop
  region: us-east-1
  version: "1.35"
availabilityZones: [us-east-1a, us-east-1b, us-east-1c]
vpc:
  nat:
    gateway: Single
managedNodeGroups:
  - name: general
    instanceType: m5.xlarge
    minSize: 3
    maxSize: 9
    desiredCapacity: 3
    privateNetworking: true
    disableIMDSv1: false
"""

SUMMARIES = (
    "check shop.yaml",
    "cost eks-standard",
    "cost shop.yaml --per hour",
    "compare ha-kops eks-standard",
    "import shop.yaml -o imported.yaml",
    "whatif eks-standard",
    "whatif dev --fail zone:a",
    "explore eks-auto --hold machines",
    "propose --pods 20 --tool eksctl",
)


@pytest.fixture(autouse=True)
def shop(tmp_path: Path) -> Path:
    file = tmp_path / "shop.yaml"
    file.write_text(EKSCTL)
    return file


def list_commands(text: str) -> list[list[str]]:
    return [shlex.split(each) for each in re.findall(r"(?m)(?:: |^  )k8s-advisor (.+)$", text)]


def list_rules(output: str) -> list[str]:
    findings = json.loads(output)["findings"]
    return [each["rule"] for each in findings if each["state"] == State.FIRES]


@pytest.mark.slow
@pytest.mark.parametrize("command", SUMMARIES)
@pytest.mark.parametrize("width", [80, 40])
def test_a_summary_fits_the_terminal(
    run: Run, monkeypatch: pytest.MonkeyPatch, command: str, width: int
) -> None:
    monkeypatch.setenv("COLUMNS", str(width))
    lines = run(*command.split()).out.splitlines()
    assert 5 < len(lines) <= (40 if width == 80 else 100)
    assert [line for line in lines if len(line) > width and "k8s-advisor " not in line] == []


@pytest.mark.slow
@pytest.mark.parametrize("design", ["2018-kops", "shop.yaml"])
def test_check_wraps_the_whole_remediation_of_each_detailed_finding(run: Run, design: str) -> None:
    findings = json.loads(run("check", design, "--format", "json").out)["findings"]
    remedies = {each["rule"]: each["remedy"] for each in findings if each["state"] == State.FIRES}
    *detailed, brief, _ = run("check", design).out.split("\n\n")[1:]
    detailed = [re.sub(r"^RISK .*\n( .*\n)*", "", block) for block in detailed]
    rules = [block.split()[1] for block in detailed]
    assert len(rules) >= 3
    assert all(rule in rules or rule in brief for rule in remedies)
    for block, rule in zip(detailed, rules, strict=True):
        assert "".join(block.split()).endswith("".join(remedies[rule].replace("`", "").split()))


@pytest.mark.long
def test_check_locates_findings_and_marks_those_that_advise_fixes(run: Run) -> None:
    output = run("check", "shop.yaml").out
    assert re.search(r'\[\*\] Node group "general" allows IMDSv1[^.]+\.\s+\(?shop.yaml:18', output)
    assert "nodes.pools" not in output
    fixed = json.loads(run("advise", "shop.yaml", "--warnings", "--format", "json").out)["fixed"]
    assert set(re.findall(r"([A-Z]+-\d+)\s+\[\*\]", output)) == {each["rule"] for each in fixed}


@pytest.mark.long
@pytest.mark.parametrize(
    "command",
    [
        "check 'my shop.yaml' --environment production",
        "check 2018-kops --profile security",
        "whatif 'my shop.yaml'",
        "advise 'my shop.yaml'",
    ],
)
def test_suggested_commands_work_as_pasted(
    run: Run, shop: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    shop.rename(shop.with_name("my shop.yaml"))
    monkeypatch.setenv("COLUMNS", "40")
    done = run(*shlex.split(command))
    suggested = list_commands(done.out + done.err)
    assert suggested
    for arguments in suggested:
        assert run(*arguments).code in (0, 1), arguments


@pytest.mark.slow
def test_no_command_is_suggested_for_standard_input(run: Run) -> None:
    output = run("check", "-", stdin=EKSCTL).out
    assert "NODE-013" in output
    assert list_commands(output) == []


@pytest.mark.slow
def test_a_command_in_the_details_stays_on_one_line(run: Run) -> None:
    assert re.search(
        r"kubectl get pods .* jq .*\.metadata\.name'\n", run("check", "shop.yaml", "-v").out
    )


@pytest.mark.long
def test_color_needs_a_terminal_and_is_not_served_from_the_cache(
    run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("NO_COLOR", raising=False)
    monkeypatch.setenv("TERM", "xterm")
    plain = run("check", "shop.yaml").out
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    colored = run("check", "shop.yaml").out
    assert "\x1b[33mWARN\x1b[0m" in colored
    assert click.unstyle(colored) == plain
    assert "\x1b[32m+" in run("advise", "shop.yaml", "--warnings").out
    run("check", "shop.yaml", "-o", "report.txt")
    assert Path("report.txt").read_text() == plain
    monkeypatch.setenv("NO_COLOR", "1")
    assert run("check", "shop.yaml").out == plain


@pytest.mark.slow
def test_the_cache_keeps_summary_and_details_apart(run: Run) -> None:
    summary, details = run("cost", "eks-standard").out, run("cost", "eks-standard", "-v").out
    assert "without a commitment: $" in " ".join(summary.lower().split())
    assert "730 h x" in details
    assert "730 h x" not in summary
    assert "log ingestion (flow logs)" in details
    assert max(map(len, details.splitlines())) <= 80


@pytest.mark.long
def test_the_environment_enables_production_rules(run: Run) -> None:
    def check(*options: str) -> list[str]:
        return list_rules(run("check", "shop.yaml", "--format", "json", *options).out)

    assert "if this is production" in " ".join(run("check", "shop.yaml").out.split())
    assert "--environment production" in run("check", "shop.yaml").out
    assert "NET-021" in check("--environment", "production")
    assert "NET-021" in check("--profile", "production")
    assert "NET-021" not in check("--profile", "production", "--environment", "development")
    diff = run("advise", "shop.yaml", "--rule", "NET-021", "--environment", "production").out
    assert "+    gateway: HighlyAvailable" in diff
    assert tuple(Environment) == ENVIRONMENTS


@pytest.mark.slow
def test_the_production_profile_keeps_an_environment_that_is_set(run: Run) -> None:
    def check(*options: str) -> set[str]:
        return set(list_rules(run("check", "dev", "--format", "json", *options).out))

    assert check("--profile", "production") <= check("--profile", "all")
    assert check("--profile", "all", "--environment", "production") > check("--profile", "all")


@pytest.mark.slow
def test_the_environment_is_not_saved(run: Run) -> None:
    fixed = run("fix", "dev", "--environment", "production", "-o", "-").out
    assert "environment: development" in fixed


@pytest.mark.long
def test_whatif_alone_gives_the_same_results_as_each_scenario(run: Run) -> None:
    results = run("whatif", "dev", "--format", "json").out.splitlines()
    assert (
        run("whatif", "dev", "--scenario", "region", "--format", "json").out.strip() == results[-1]
    )
    table = run("whatif", "dev").out.splitlines()
    for scenario in load_scenarios().values():
        assert any(line.startswith(scenario.short_title) for line in table)
    assert len(results) == len(load_scenarios())


def test_compare_writes_markdown_to_a_file(run: Run) -> None:
    assert run("compare", "dev", "ha-kops", "--format", "markdown", "-o", "c.md").out == ""
    assert "| Other answers | dev | ha-kops |" in Path("c.md").read_text()


@pytest.mark.parametrize(
    ("text", "gib"), [("64Gi", 64), ("512Mi", 0.5), ("1TiB", 1024), ("64", 64), ("1e3", 1000)]
)
def test_memory_accepts_quantities(text: str, gib: float) -> None:
    assert get_option_type("memory_gib").convert(text, None, None) == gib


def get_option_type(name: str):
    return next(option.type for option in propose_command.params if option.name == name)


def test_vcpus_accept_millicores() -> None:
    assert get_option_type("vcpus").convert("2500m", None, None) == 2.5


@pytest.mark.parametrize("text", ["", "Gi", "64gx", "500m", "-1Gi", "nan", "1e99"])
def test_an_invalid_quantity_is_a_usage_error(run: Run, text: str) -> None:
    done = run("propose", "--memory", text)
    assert done.code == 2
    assert "--memory" in done.err


@pytest.mark.parametrize("command", ["import", "upgrade"])
@pytest.mark.parametrize("option", ["--aws-profile", "--profile"])
def test_both_spellings_of_the_aws_profile_need_live(run: Run, command: str, option: str) -> None:
    assert "require --live" in run(command, "shop.yaml", option, "readonly").err


def test_help_groups_the_commands(run: Run) -> None:
    output = run("--help").out
    assert re.search(r"Check and fix:\n  check ", output)
    listed = [name for name in re.findall(r"(?m)^  ([a-z]+)  ", output) if name in COMMANDS]
    assert sorted(listed) == sorted(COMMANDS.keys() - {"advise", "availability", "new"})


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_examples_that_parse(run: Run, name: str) -> None:
    assert f"k8s-advisor {name}" in run(name, "--help").out.partition("Examples:")[2]
    examples = [each for path in EXAMPLES if path.split()[0] == name for each in EXAMPLES[path]]
    for example in examples:
        _, *arguments = shlex.split(example)
        command = root.get_command(click.Context(root), name)
        if isinstance(command, click.Group):
            command = command.commands[arguments.pop(0)]
        assert command is not None
        command.make_context(name, arguments)


@pytest.mark.long
def test_terraform_fixes_are_promised_only_if_advise_writes_them(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "main.tf"
    text = """\
provider "aws" { region = "eu-central-1" }
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = "1.35"
}
resource "aws_eks_node_group" "web" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "web"
  instance_types  = ["m6i.large"]
  ami_type        = format("AL2_%s", "x86_64")
  scaling_config {
    min_size     = 1
    desired_size = 3
    max_size     = 2
  }
}
"""
    file.write_text(text)
    marked = re.findall(r"(\S+) +\[\*\] ", run("check", "main.tf").out.partition("passed")[0])
    assert marked
    assert "Manually change" in run("advise", "main.tf", "--warnings").err
    for rule in marked:
        preview = run("advise", "main.tf", "--rule", rule).err
        assert "Would change" in preview
        assert "Manually change" not in preview
    assert file.read_text() == text
    assert "\nChanged " in run("advise", "main.tf", "--rule", marked[0], "--in-place").err
