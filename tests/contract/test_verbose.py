"""``-v`` prints the default view unchanged, and appends details that do not repeat it."""

import subprocess
from pathlib import Path

import click
import pytest

from advisor.cli import COMMANDS as COMMAND_NAMES
from advisor.cli import root
from tests.contract import test_first_screens as screens

home, run, inputs = screens.home, screens.run, screens.inputs
COMMANDS = (
    "check cluster.yaml",
    "check 2018-kops --color always",
    "check two",
    "check one --write-baseline known.json",
    "cost cluster.yaml",
    "cost two",
    "whatif one",
    "whatif cluster.yaml --scenario zone",
    "whatif cluster.yaml --downtime",
    "availability dev",
    "upgrade cluster.yaml --color always",
    "upgrade one --new-cluster",
    "upgrade one --step 1",
    "compare 2018-kops eks-standard",
    "explore one --hold machines",
    "propose --pods 20 --tool eksctl",
    "import cluster.yaml -o -",
    "export eksctl one",
    "fix cluster.yaml --rule OBS-001",
    "advise cluster.yaml --rule OBS-001",
)
SENTENCE_LENGTH = 70


def get_details(run, command):
    default, verbose = (run(*command.split(), *flag) for flag in ((), ("-v",)))
    assert verbose.code == default.code != 2, verbose.err
    assert verbose.out.startswith(default.out)
    assert verbose.err.startswith(default.err)
    details = verbose.out.removeprefix(default.out) + verbose.err.removeprefix(default.err)
    details = " ".join(click.unstyle(details).split())
    assert details.startswith("Details =======")
    lines = (" ".join(line.split()) for line in click.unstyle(default.out).splitlines())
    assert [line for line in lines if len(line) > SENTENCE_LENGTH and line in details] == []
    return details


def iter_verbose_commands(group, ctx):
    for name in {*group.list_commands(ctx), *(COMMAND_NAMES if group is root else ())}:
        command = group.get_command(ctx, name)
        has_flag = any("-v" in parameter.opts for parameter in command.params)
        if has_flag or (
            isinstance(command, click.Group) and any(iter_verbose_commands(command, ctx))
        ):
            yield name


def test_every_command_with_the_flag_is_covered():
    covered = {command.split()[0] for command in COMMANDS}
    assert set(iter_verbose_commands(root, click.Context(root))) == covered


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("command", COMMANDS)
def test_details_follow_the_default_view(run, command):
    get_details(run, command)


@pytest.mark.slow
def test_details_follow_a_comparison_with_git(run):
    git = ("git", "-c", "user.name=test", "-c", "user.email=test@example.com")
    Path("cluster.yaml").write_text(screens.EKSCTL.partition("nodeGroups:")[0])
    for arguments in (("init", "-q"), ("add", "cluster.yaml"), ("commit", "-qm", "base")):
        subprocess.run([*git, *arguments], check=True)
    Path("cluster.yaml").write_text(screens.EKSCTL)
    assert "More new findings" in get_details(run, "compare --base HEAD cluster.yaml")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("option", ["-v", "--by=zone"])
def test_cost_derives_no_capacity_figure_from_a_guessed_workload(run, option):
    guessed, stated = (run("cost", name, option).out for name in ("cluster.yaml", "eks-standard"))
    for phrase in ("The workload requests", "Unrequested capacity", "cost per unit"):
        assert phrase in " ".join(stated.split())
        assert phrase not in " ".join(guessed.split())
