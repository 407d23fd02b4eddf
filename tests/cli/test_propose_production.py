"""``propose`` offers a lean production design, and says what the recommended one lacks."""

import json
import re

import pytest


@pytest.mark.long
def test_propose_lists_and_saves_it(run):
    seoul = ("propose", "--pods", "20", "--region", "ap-northeast-2")
    output = " ".join(run(*seoul, "--name", "shop", "-v").out.split())
    summary, _, text = output.partition("Details =======")
    assert re.search(r"Lean production \$\d+ shop-lean No AZ failure tolerance", summary)
    assert "Gives up spare nodes for an AZ outage, a third AZ, a NAT gateway" in text
    assert "Worse if: AZ down" in text
    assert run("check", "shop-lean").code == 0
    data = json.loads(run(*seoul, "--format", "json").out)
    assert data["lean"]["gives_up"][-2:] == ["a NAT gateway in each AZ", "VPC Flow Logs"]
    assert "backup-copy" in data["lean"]["design"]
    assert not any("lean" in proposal["best_in"] for proposal in data["proposals"])


@pytest.mark.long
@pytest.mark.parametrize(
    "options", [("--survive-zone",), ("--survive", "nat-gateway"), ("--budget", "100")]
)
def test_it_never_gives_up_a_stated_requirement(run, options):
    lean = json.loads(run("propose", "--pods", "20", *options, "--format", "json").out)["lean"]
    assert lean is None


@pytest.mark.long
@pytest.mark.parametrize(("pods", "is_named"), [("600", True), ("60", False)])
def test_the_summary_says_that_karpenter_repairs_no_nodes(run, pods, is_named):
    text = " ".join(run("propose", "--pods", pods).out.split())
    assert ("alpha and skips draining" in text) is is_named
