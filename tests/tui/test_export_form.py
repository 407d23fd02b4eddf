"""The Export form asks for what only the user knows, and tells a draft from a cluster."""

import re
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.tui import WizardResult
from advisor.tui.application.app import AdvisorApp
from tests.support.exported_folders import write_export_directory
from tests.support.vpc_replies import VPC_ID, save_replies
from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import open_proposal
from tools.screenshot import build_wizard_options
from tools.wizard_screen import screen_text, wait_until_idle

pytestmark = pytest.mark.slow

VALUES = {"Cluster name": "shop", "API allowlist": "34.56.78.90", "Application domain": "acme.test"}
QUESTION = 'Was the cluster "draft" created?'


def propose(tool="kops", **changes):
    design = open_proposal(tool=tool, pods=20, environment="development").design
    return paths.replace(design, {"name": "draft", **changes})


@pytest.fixture
def start(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    @asynccontextmanager
    async def run(design, **fields):
        """Open a folder by its path, or a design on its Export tab."""
        is_folder = isinstance(design, str)
        opening = build_wizard_options(tmp_path, design if is_folder else "dev")
        if not is_folder:
            opening.source = replace(opening.source, design=design)
        async with AdvisorApp(replace(opening, **fields)).run_test(size=(80, 24)) as pilot:
            user = User(pilot)
            await (wait_until_idle(pilot) if is_folder else user.press("4", then="Tool"))
            yield user

    return run


def write_draft(design):
    exported = export(design.provisioner.tool.value, design, bundled())
    write_export_directory(replace(exported, holds_design=True), Path("out"))


def list_titles(user):
    return [row.title for row in user.export.form.rows.values() if row.title]


def read_closing_message(app, capsys):
    app.run = WizardResult
    app.run_to_end()
    return capsys.readouterr().err


async def test_enter_accepts_the_buckets_and_the_folder_stores_them(start, capsys):
    async with start(propose()) as user:
        await user.fill(VALUES)
        await user.press("enter", then="./shop-kops/apply.sh --create")
    design = api.load("shop-kops/cluster.design.yaml").design
    assert design.provisioner.state_store == "s3://shop-state-5e1f07ab"
    assert design.identity.discovery_store == "s3://shop-oidc-5e1f07ab"
    assert design.control_plane.endpoint.public_cidrs == ("34.56.78.90/32",)
    assert not export("kops", design, bundled()).missing_values
    assert read_closing_message(user.app, capsys).endswith("./shop-kops/apply.sh --create\n")


async def test_enter_alone_writes_a_draft_that_guesses_no_allowlist_or_domain(start, capsys):
    async with start(before := propose()) as user:
        await user.fill({"OIDC discovery bucket": ""})
        await user.wait_for("Write a draft: 3 values missing")
        assert "apply.sh" not in await user.press("enter", then="k8s-advisor draft-kops/")
    after = user.app.work.design
    assert (after.control_plane, after.load_balancing) == (
        before.control_plane,
        before.load_balancing,
    )
    assert read_closing_message(user.app, capsys) == (
        "Wrote draft-kops/.\n"
        "Still missing: API allowlist, OIDC discovery bucket, Application domain. "
        "To continue, run:\n\n  k8s-advisor draft-kops/\n"
    )


@pytest.mark.long
async def test_typing_a_domain_restores_the_answers_that_no_domain_replaced(start):
    async with start(propose("eksctl", **{"load_balancing.dns": "manual"})) as user:
        await user.click("No domain yet", then="unencrypted HTTP")
        answers = user.app.work.design.load_balancing
        assert (answers.tls, answers.dns) == ("none", "none")
        await user.wait_for("1 value missing")
        await user.fill(VALUES)
        answers = user.app.work.design.load_balancing
        assert (answers.tls, answers.dns, answers.domain) == ("acm", "manual", "acme.test")
        assert "[ ] No domain yet" in screen_text(user.app)


async def test_escape_keeps_a_valid_value_and_an_example_is_none(start):
    async with start(propose("eksctl")) as user:
        await user.click("API allowlist")
        await user.type("203.0.113.7")
        assert "2 values missing" in await user.press("enter", then="reserved for examples")
        await user.type("0.0.0.0/0")
        screen = await user.press("escape", then="1 value missing")
        assert re.search("▲ .*API", screen)


async def test_an_allowlist_that_admits_no_client_is_explained_at_its_field(start):
    stored = {"control_plane.endpoint.public_cidrs": ["192.168.1.23/32"]}
    async with start(propose(**stored)) as user:
        screen = await user.click("API allowlist", then="no client: 192.168.1.23/32")
        assert re.search("API allowlist +✎", screen)
        await user.type("0.0.0.0")
        await user.press("enter", then="no client: 0.0.0.0/32")
        await user.press("escape")
        await user.fill({})
        await user.press("enter", then="k8s-advisor draft-kops/")
    design = api.load("draft-kops/cluster.design.yaml").design
    assert design.control_plane.endpoint.public_cidrs == ("192.168.1.23/32",)


@pytest.mark.long
async def test_a_click_replaces_the_name_and_the_accepted_buckets_follow_it(start):
    async with start(propose()) as user:
        await user.fill({})
        await user.pilot.click(user.export.form.rows["name"].input, offset=(20, 0))
        await user.press("w e b enter", then="s3://web-state-5e1f07ab")
        assert user.app.work.design.name == "web"


@pytest.mark.long
async def test_a_reopened_draft_keeps_its_name_and_nodes_by_default(start):
    write_draft(propose())
    async with start("out/") as user:
        await user.wait_for(QUESTION)
        assert "5e1f07ab" not in await user.press("enter", then="4 values missing")
        assert "Cluster name" not in list_titles(user)
        assert user.app.work.design.origin.exists
    async with start("out/") as user:
        assert QUESTION not in await user.wait_for("4 values missing"), "a yes is remembered"
        assert "Cluster name" not in list_titles(user)


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("tool", ["eksctl", "kops"])
async def test_a_draft_that_was_not_created_gets_another_name_and_other_nodes(start, tool):
    write_draft(before := propose(tool))
    async with start("out/") as user:
        await user.press("n", then="Cluster name")
        assert user.app.work.is_saved
        await user.app.work.answer(get_question("pods"), 400)
        await user.fill(VALUES)
        assert "new cluster" not in await user.press("enter", then="./out/apply.sh --create")
    after = api.load("out/cluster.design.yaml").design
    assert (after.name, after.origin.exists) == ("shop", True)
    assert after.nodes.pools[0].instance_types != before.nodes.pools[0].instance_types
    async with start("out/") as user:
        assert "created?" not in screen_text(user.app), "the folder is complete"


@pytest.mark.long
@pytest.mark.parametrize(("key", "name"), [("n", "shop"), ("y", "draft")])
async def test_only_the_answer_frees_the_name_after_a_write(start, key, name):
    async with start(propose("eksctl")) as user:
        await user.press("w", then="Files written")
        await user.click("Cluster name")
        await user.press("s h o p enter", then=QUESTION)
        await user.press(key, without=QUESTION)
        assert user.app.work.design.name == name
        await user.click("Write a draft", then="Files written")
    assert not Path("draft-eksctl/.k8s-advisor-new-cluster").exists()


async def test_a_tool_that_needs_subnet_ids_gets_them_from_the_form(start, tmp_path):
    async with start(propose("eksctl", **{"network.vpc_id": VPC_ID})) as user:
        await user.wait_for("List the subnets first")
        await user.press("enter enter enter", then=f"Which subnets of {VPC_ID}?")
        await user.press("f", then="Route tables")
        await user.type(save_replies(tmp_path))
        await user.press("enter enter enter", then="shop-db-b")
        await user.press("enter", then="Write a draft")
        assert user.export.form.current_row.title == "API allowlist"
        assert all(subnet.id for subnet in user.app.work.design.network.subnets)


@pytest.mark.long
async def test_a_pipe_gets_the_main_file_and_no_folder_is_written(start, tmp_path):
    async with start(propose(), export_target="kops") as user:
        assert "Folder" not in list_titles(user)
        await user.fill(VALUES)
        await user.wait_for("Quit and print the main file")
        await user.press("enter", then="unsaved")
        await user.pilot.press("d")
    user.app.run = WizardResult
    assert user.app.run_to_end().design.provisioner.state_store == "s3://shop-state-5e1f07ab"
    assert not list(tmp_path.glob("*-kops"))


@pytest.mark.long
async def test_the_details_are_one_key_or_one_click_away(start):
    async with start(propose()) as user:
        for key, label, title in (
            ("m", "Manual steps", "Steps"),
            ("i", "Irreversible", "Irreversible"),
            ("v", "Files", "Files"),
        ):
            await user.press(key, then=f"─ {title} ")
            await user.press("escape", then="Cluster name")
            await user.click("Cluster name")
            await user.click(label, then=f"─ {title} ")
        await user.press("2", then="Problems, worst first")
