"""The wait for replacement nodes, run in a shell against a kubectl that prints fixed nodes."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Sequence

import pytest

from advisor.catalog import bundled
from advisor.formats.exporting.cluster_steps.capacity import CAPACITY, Successor, wait_for_capacity
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.calls import call_function, call_program
from advisor.formats.steps.step import Procedure, Step

XLARGE, MEMORY_XLARGE = "4   16069020Ki", "4   31600Mi"
TOOLS = """
sleep() { :; }
seq() { echo 1 2; }
kubectl() {
  [ "$6" != "$FAILING" ] || return 1
  case $6 in old) printf %s "$OLD" ;; *) printf %s "$NEW" ;; esac
}
"""


@pytest.fixture(params=[name for name in ("bash", "zsh") if shutil.which(name)])
def shell(request: pytest.FixtureRequest) -> str:
    return request.param


def group(instance_type: str, max_size: int = 50) -> Successor:
    return Successor("new", max_size, [instance_type], call_program("echo", "scale"))


def run(
    shell: str,
    old: Sequence[str],
    successors: Sequence[Successor],
    statuses: Sequence[str],
    failing: str = "",
    kube: tuple[str, ...] = ("--context", "shop"),
    **environment: str,
) -> subprocess.CompletedProcess[str]:
    wait = Step("", list(wait_for_capacity("old", successors, bundled(), others="others")))
    commands = list_pasted_lines(Procedure([wait], variables={"KUBE": kube}))
    new = "\n".join(f"node {status} <none> 1m v1.36.0" for status in statuses)
    variables = {"OLD": "\n".join(old), "NEW": new, "FAILING": failing, "PATH": "/usr/bin:/bin"}
    script = TOOLS + " &&\n".join(commands)
    return subprocess.run(
        [shell, "-c", script],
        env=variables | environment,
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("old", "successors", "needed"),
    [
        pytest.param([XLARGE] * 12, [group("m7a.xlarge")], [12], id="same size"),
        pytest.param([XLARGE] * 3, [group("m7a.large")], [6], id="smaller"),
        pytest.param([XLARGE] * 3, [group("m7a.2xlarge")], [2], id="larger"),
        pytest.param([MEMORY_XLARGE] * 3, [group("m7a.xlarge")], [6], id="less memory"),
        pytest.param([XLARGE] * 12, [group("m7a.xlarge", 12)], [12], id="at its maximum"),
        pytest.param([XLARGE] * 7, [group("m7a.xlarge", 4)] * 3, [3, 3, 3], id="one per AZ"),
        pytest.param([XLARGE] * 4, [group("g5.2xlarge")], [4], id="GPUs"),
        pytest.param([XLARGE] * 4, [group("zz9.huge")], [4], id="unknown type"),
    ],
)
def test_successors_need_the_current_capacity(shell, old, successors, needed):
    done = run(shell, old, successors, ["Ready"] * max(needed))
    assert done.returncode == 0, done.stderr
    assert [int(line[6:]) for line in done.stdout.splitlines() if "scale" in line] == needed
    assert run(shell, old, successors, ["Ready"] * (max(needed) - 1)).returncode == 1


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("statuses", [[], ["NotReady"], ["Ready,SchedulingDisabled"]])
@pytest.mark.parametrize("successors", [[group("m7a.xlarge")], []])
def test_only_ready_and_schedulable_nodes_count(shell, statuses, successors):
    done = run(shell, [XLARGE], successors, statuses)
    assert done.returncode == 1
    assert "the old node group is kept" in done.stderr


def test_a_successor_that_is_too_small_needs_consent(shell):
    case = shell, [XLARGE] * 12, [group("m7a.xlarge", 9)], ["Ready"] * 9
    refused = run(*case)
    assert (refused.returncode, refused.stdout) == (1, "")
    assert "need 12 new ones, but the maximum is 9" in refused.stderr
    assert run(*case, ALLOW_LESS_CAPACITY="yes").returncode == 0


def test_a_group_without_a_successor_needs_one_other_node(shell):
    assert run(shell, [XLARGE] * 3, [], ["Ready"]).returncode == 0


def test_an_empty_group_needs_no_wait(shell):
    assert run(shell, [], [group("m7a.xlarge")], [], failing="new").returncode == 0


@pytest.mark.parametrize("failing", ["old", "new"])
def test_a_failed_lookup_is_a_failure(shell, failing):
    assert run(shell, [XLARGE], [group("m7a.xlarge")], ["Ready"], failing).returncode == 1


def test_the_current_context_is_not_trusted(shell):
    done = run(shell, [], [], [], kube=())
    assert done.returncode != 0
    assert "KUBE" in done.stderr


@pytest.mark.parametrize(
    ("sizes", "expected"),
    [("1,2,", "2"), ("9,2,", "9"), ("9,,5", "5"), ("3,2,5", "3"), ("None,2,5", ""), (",2,5", "")],
)
def test_only_a_size_that_was_read_is_kept_within_its_limits(shell, sizes, expected):
    step = Step("", [call_function(CAPACITY, "clamp_size", *sizes.split(","))])
    script = " &&\n".join(list_pasted_lines(Procedure([step])))
    done = subprocess.run([shell, "-c", script], capture_output=True, text=True, check=False)
    assert (done.stdout.strip(), done.returncode) == (expected, 0 if expected else 1)
