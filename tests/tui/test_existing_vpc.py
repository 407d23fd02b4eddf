"""The wizard reads an existing VPC from files, pasted text or an account."""

import pytest
from textual import events

from advisor.rules import RuleBook
from tests.support.company_vpc import build_mock_environment
from tests.support.loopback import LoopbackHandler, LoopbackServer, running
from tests.support.vpc_replies import (
    VPC_ID,
    build_replies,
    build_subnet,
    format_replies,
    save_replies,
    subnet_id,
)
from tests.tui.test_new_design import User

pytestmark = pytest.mark.long


async def test_a_failed_lookup_loses_nothing_and_pasted_subnets_are_one_edit(wizard, monkeypatch):
    other = build_subnet(99, "a", "10.5.0.0/24", VpcId="vpc-0b")
    pasted = format_replies([*build_replies(), other]).replace("shop", "[/b]")
    async with wizard("eks-standard").run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("1/15 · Must the cluster survive")
        user.app.screen.open_question("vpc")
        await user.wait_for("b Browse VPCs")
        before = user.app.work.design
        await user.press("b", then="Paste AWS CLI output")
        with running(LoopbackServer(LoopbackHandler)) as server:
            for name, value in build_mock_environment(server.url).items():
                monkeypatch.setenv(name, value)
            await user.press("a", then="AWS profile")
            await user.press("down x enter", then="Cannot authenticate")
        await user.press("escape", then="Paste AWS CLI output")
        assert user.app.work.design == before
        await user.press("p", then="Paste a VPC")
        await user.press("tab enter", then="it is empty")
        user.app.post_message(events.Paste(pasted))
        await user.wait_for("vpc-0b", without="it is empty")
        await user.press("tab enter", then="Choose the VPC")
        await user.press("enter", then="[x] [/b]-app-b")
        await user.press("space enter", then="different AZs")
        await user.press("space down down down right right enter", then=f"private {subnet_id(1)}")
        network = user.app.work.design.network
        assert (network.vpc_id, network.subnets[3].role) == (VPC_ID, "private")
        user.app.work.undo()
        assert user.app.work.design == before


async def test_a_new_design_is_derived_in_the_vpc(wizard, catalog, tmp_path):
    async with wizard(None, rules=RuleBook.bundled(catalog)).run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("What do you need?")
        await user.press("b", then="Paste AWS CLI output")
        await user.press("f", then="Route tables")
        await user.type(save_replies(tmp_path))
        await user.press("enter enter enter", then="[ ] shop-db-b")
        await user.press("enter", then=f"need in {VPC_ID}")
        await user.wait_for("Recommended", without="Searching")
        network = user.app.screen.query_one("SuggestionPane").current.evaluation.design.network
        assert (network.vpc_id, len(network.subnets)) == (VPC_ID, 6)
