"""A newcomer can enter what they have, and two screens never disagree about a design."""

import re
from datetime import UTC, datetime

import pytest

from advisor import api, presets
from advisor.actions.local_clusters import LocalCluster, find_local_clusters
from advisor.actions.new_design import parse_vpc
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.inputs import InputKind, InputOptions, LoadedDesign
from advisor.plan.addresses.table import build_address_table
from advisor.recommend.answers.applying import get_question
from advisor.session import apply_changes
from advisor.store.recovery import RecoveryStore
from advisor.tui.picture.addresses import render_address_plan
from advisor.tui.questions.subnet_needs import describe_subnet_needs
from advisor.tui.start_items import list_start_items
from tests.tui.test_new_design import app, context, searches  # noqa: F401
from tests.tui.test_route_screens import Walker
from tools.wizard_screen import wait_until_idle

# ruff: noqa: F811

CIDR = "10.42.7.0/24"


def test_a_vpc_is_a_cidr_an_id_or_both():
    assert parse_vpc("") == ("", "")
    assert parse_vpc(CIDR) == ("", CIDR)
    assert parse_vpc(f"{CIDR}, vpc-0a") == ("vpc-0a", CIDR)


@pytest.mark.parametrize(
    "text", ["10.42", "10.42.7.1/24", "10.0.0.0/8", "::/20", "vpc-", "vpc-0a vpc-0b", "[b]"]
)
def test_a_wrong_vpc_gets_one_line_without_a_field_path(text):
    with pytest.raises(AdvisorError) as caught:
        parse_vpc(text)
    assert len(caught.value.message + caught.value.hint) < 70
    assert "network." not in caught.value.message


@pytest.mark.long
async def test_a_design_starts_from_a_cidr_and_outgrows_its_headroom(app, catalog):
    async with app.run_test(size=(80, 24)) as pilot:
        user = Walker(pilot)
        await user.wait_for("b VPC or CIDR")
        await user.press("b", then="Type a CIDR")
        await user.press("enter", then="that you were allocated")
        assert f"What do you need in {CIDR}?" in await user.enter(CIDR)
        await user.wait_for("so 100.64.0.0/16 is added to the VPC.")
        await user.press("enter " * 5, then="Recommended", without="Searching")
        await user.press("enter", then="How many Availability Zones?")
        await app.work.answer(get_question("pods"), 1000)
        assert user.design.network.vpc_cidr == CIDR
        table = build_address_table(user.design, catalog)
        assert "Enlarge the VPC CIDR to a /23" in table.shortage
        lines = render_address_plan(table, 120, 30)
        assert any(
            line.plain.startswith("The maximum size fits only with all AZs up.") for line in lines
        )
        await user.press("2")
        assert "…" not in (await wait_until_idle(pilot)).partition("╰")[0]
        await app.work.answer(get_question("vpc"), "vpc-0a")
        assert user.design.network.vpc_cidr == CIDR
        assert "a VPC with space for a /26" in build_address_table(user.design, catalog).shortage


@pytest.mark.long
async def test_one_nat_gateway_reads_the_same_everywhere(app, monkeypatch):
    notify = app.notify  # a toast must not expire before a busy machine has painted it
    monkeypatch.setattr(app, "notify", lambda text, **rest: notify(text, **rest | {"timeout": 600}))
    async with app.run_test(size=(80, 24), notifications=True) as pilot:
        user = Walker(pilot)
        await user.wait_for("What do you need?")
        await user.press("enter " * 5, then="Recommended", without="Searching")
        await user.press("enter", then="How many Availability Zones?")
        await app.work.answer(get_question("nat"), "single")
        assert "…" not in (await user.wait_for("✖ AZ outage")).splitlines()[0]
        assert not app.work.session.advise(get_question("cni"), None).note
        await user.press("slash")
        await user.type("grpc")
        await user.wait_for("HTTP · ")
        await user.press("escape")
        assert "2 Problems" not in await user.open("pods"), "a digit would be typed"
        text = await user.press("escape", then="2 Problems")
        counts = re.search(r"Problems ((?:\S\d+ )+)", text)[1]
        await user.press("2", then="! outage risk  ▲ warning")
        await user.press("s", then="Save the design")
        await user.enter("shop")
        await user.wait_for("Saved: ")
        await user.press("c", then="eks-standard", without="Saved: ")
        await user.press("escape", without="eks-standard")
        await user.press("o", then="Saved designs")
        await user.wait_for(f"Problems        {counts}")
        await user.press("right", then="This renames the saved design", without="deployed")


@pytest.mark.long
async def test_find_opens_what_it_shows(app):
    async with app.run_test(size=(120, 40)) as pilot:
        user = Walker(pilot)
        await user.wait_for("What do you need?")
        await user.press("enter " * 5, then="Recommended", without="Searching")
        await user.press("enter", then="How many Availability Zones?")
        await user.press("enter", then="▸ Platform")
        await user.press("slash")
        await user.type("maximum node count")
        assert re.search(r"Maximum node count +18 ", await user.wait_for("Maximum node count"))
        await user.press("enter", then="▸   Maximum node count")
        assert user.pane.current.key == "pool-max@workers"
        await user.press("escape slash")
        assert "▸ Size" in await user.enter("size")
        assert user.pane.current.key == "pods"


def test_the_export_of_an_unsaved_design_is_listed_as_an_export(store):
    source = LoadedDesign(InputKind.PRESET, presets.load("ha-kops"), None)
    cluster = LocalCluster("kp", source, "kp-kops", False, exported_name="kp")
    items = list_start_items(store, RecoveryStore(store.root), datetime.now(UTC), [cluster])
    assert [item.export_of for item in items if item.source] == ["kp"]


@pytest.mark.long
async def test_an_export_names_its_steps_its_design_and_its_row(
    wizard, store, tmp_path, monkeypatch
):
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    services = api.Context.create(home=store.root)
    app = wizard(find_clusters=lambda _: find_local_clusters(services, InputOptions()))
    async with app.run_test(size=(80, 24)) as pilot:
        user = Walker(pilot)
        await user.press("escape 4")
        await user.wait_for_export()
        await user.press("tab", then="─ Cluster name ─")
        await user.enter("kp")
        await user.press("escape", then="⏎ Write")
        text = await user.press("enter", then="k8s-advisor kp-kops/")
        assert "Step 2" not in text
        assert "Copy block" not in text
        await user.press("s", then=" kp    Design")
        screen = await user.press("o", then="Show 1 saved copy")
        assert re.search(r"kp +(\S+ +)?kp-kops/", screen)
        assert "files alone" not in screen


@pytest.mark.slow
@pytest.mark.parametrize(
    "tool", ["eksctl", "terraform", "cloudformation", "kops", "capa", "kubeadm"]
)
def test_the_subnets_question_says_what_the_export_needs(tool, catalog):
    preset = presets.load("eks-standard" if tool in ("eksctl", "terraform") else "ha-kops")
    design = apply_changes(preset, {"network.vpc_id": "vpc-0a", "provisioner.tool": tool})
    if "needs their IDs" in describe_subnet_needs(design):
        with pytest.raises(AdvisorError, match="subnet"):
            writing.export(tool, design, catalog)
    else:
        assert writing.export(tool, design, catalog).text
