"""An upgrade's script asks wherever its blocks leave something to the user."""

from dataclasses import replace

import pytest

from advisor.formats.exporting.steps import name_command, needs_answer, summarize_steps
from advisor.formats.steps.lines import Command
from advisor.report.upgrade.commands import list_script_lines
from advisor.upgrade.commands import CHECK_NODES, Host, UpgradeCommand

LINE = name_command("Roll", "kops roll", "kops roll")
NOTE = "`kops roll`: why."


def list_lines(*commands):
    """Mark the prose at which the script stops with a question mark."""
    return [line + "?" * needs_answer(line) for line in list_script_lines(commands)]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (UpgradeCommand(LINE), [LINE]),
        (UpgradeCommand(LINE, "why"), [NOTE, LINE]),
        (UpgradeCommand(LINE, "why", is_warning=True), [NOTE, f"{NOTE}?", LINE]),
        (UpgradeCommand(LINE, "why", ends_block=True), [LINE, f"Check the output of {NOTE}?"]),
        (UpgradeCommand(LINE, ends_block=True), [LINE]),
        (UpgradeCommand(LINE, introduction="Review:"), ["Review:?", LINE]),
        (replace(CHECK_NODES, why="why"), ["`kubectl get nodes`: why.", CHECK_NODES.line]),
        (
            UpgradeCommand(LINE, where=Host.MANAGEMENT_CLUSTER),
            ["The management cluster must be the current kubectl context.?", LINE],
        ),
    ],
)
def test_where_the_script_asks(command, expected):
    assert list_lines(command) == expected


@pytest.mark.parametrize("host", sorted(set(Host) - {Host.WORKSTATION, Host.MANAGEMENT_CLUSTER}))
def test_a_command_for_nodes_never_runs_once_on_the_workstation(host):
    (step,) = summarize_steps(list_script_lines([UpgradeCommand("a", where=host)]))
    is_repeated = host in (Host.EACH_ETCD_INSTANCE, Host.EACH_WORKER)
    assert step.endswith("(asks for each one)" if is_repeated else "(manual)")


def test_a_command_without_a_step_stays_a_command():
    assert [type(line) for line in list_script_lines([UpgradeCommand("a")])] == [Command]
