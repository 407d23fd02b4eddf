"""Under ``--export kops``, the design, the Export view and the export have one tool."""

import re

import pytest

from advisor import api, presets
from advisor.model import paths
from advisor.model.vocabulary import Tool
from advisor.recommend.answers.applying import get_question
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.screens.start.screen import StartChosen
from advisor.tui.start_items import StartItem, StartItemKind
from tests.tui.test_new_design import User
from tests.tui.test_shortlist import open_suggestion
from tests.unit.recommend.derivation.test_budgets import suggest
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose
from tools.wizard_screen import screen_text

DIALOG = "Switch to CloudFormation?"


@pytest.fixture
def app(wizard):
    context = get_context()
    return wizard(None, export_target="kops", rules=context.rules, evaluator=context.evaluate)


async def ask_for_external_etcd(pilot):
    user = User(pilot)
    await user.wait_for("New design for")
    await user.wait_for("★", without="Searching")
    while pilot.app.work is None:
        await user.press("enter", without="Searching")
    await user.wait_for("Availability Zones")
    pilot.app.screen.open_question("etcd-topology")
    await user.wait_for("(leaves kops)")
    await user.press("down enter", then=DIALOG)
    return user


def describe(design):
    return design.provisioner.tool, design.etcd.topology


@pytest.mark.long
async def test_staying_with_kops_keeps_the_answer_and_the_question(app):
    async with app.run_test(size=(120, 40)) as pilot:
        user = await ask_for_external_etcd(pilot)
        await user.press("enter", then="(leaves kops)", without=DIALOG)
        await user.wait_for("▸ ● Stacked", without="Preview: ")
        assert describe(app.work.design) == ("kops", "stacked")
        assert (app.work.export_target, app.work.session.undo_label) == ("kops", "")


@pytest.mark.long
async def test_the_dialog_offers_only_the_stack_and_says_what_it_lacks(app):
    async with app.run_test(size=(120, 40)) as pilot:
        user = await ask_for_external_etcd(pilot)
        text = await user.wait_for("IAM")
        assert "kubeadm" not in text
        assert re.search(r" Preview: \$[\d,]+/month", text.splitlines()[0])


@pytest.mark.long
async def test_after_the_switch_the_export_is_for_cloudformation_until_it_is_undone(app):
    async with app.run_test(size=(120, 40)) as pilot:
        user = await ask_for_external_etcd(pilot)
        await user.press("s", without=DIALOG)
        assert describe(app.work.design) == ("cloudformation", "dedicated")
        app.screen.action_view("export")
        await user.wait_for_export()
        assert re.search("Tool +CloudFormation", screen_text(app))
        assert "Quit and print the main file" in screen_text(app)
        await app.work.answer(get_question("etcd-topology"), "stacked")
        assert app.work.export_target == "kops"


@pytest.mark.long
@pytest.mark.parametrize(("key", "tool"), [("k", "cloudformation"), ("s", "kops")])
async def test_a_design_of_another_tool_is_settled_when_it_opens(app, key, tool):
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("New design for kops")
        first_screen = await user.wait_for("★", without="Searching")
        assert "Steady load" in first_screen
        assert "AWS operates nodes" not in first_screen
        await user.press("escape", then="Choose a design to export for kops")
        app.post_message(StartChosen(StartItem(StartItemKind.PRESET, "eks-standard", "")))
        await user.wait_for("control plane would have to be self-managed")
        await user.press(key, without="Switch to kops?")
        assert app.work.design.provisioner.tool == app.work.export_target == tool


@pytest.mark.long
@pytest.mark.parametrize(("tool", "is_eks"), [("kops", False), ("cloudformation", True)])
def test_the_control_plane_that_is_recommended_suits_the_given_tool(tool, is_eks):
    session = open_suggestion(suggest("development", 5, None, tool=Tool(tool)).designs[0])
    advice = session.advise(get_question("control-plane"))
    assert advice.current_row.option.value is is_eks
    assert advice.recommended_row is (advice.current_row if is_eks else None)
    assert is_eks or advice.note.startswith("You chose kops")


@pytest.mark.parametrize(("tool", "rule"), [("kops", "CP-003"), ("capa", "ETCD-020")])
def test_the_way_to_keep_external_etcd_is_cloudformation_and_it_works(tool, rule):
    evaluate = get_context().evaluate
    changes = {"provisioner.tool": tool, "etcd.topology": "dedicated"}
    design = paths.replace(presets.load("ha-kops"), changes)
    (finding,) = (each for each in evaluate(design).findings.fired if each.rule == rule)
    assert "`provisioner.tool: cloudformation`" in finding.remedy
    switched = paths.replace(design, {"provisioner.tool": "cloudformation"})
    assert not api.export(api.load(switched), "cloudformation").refused


@pytest.mark.long
async def test_no_budget_replaces_the_tool_of_the_export(app):
    design = propose({"pods": 20, "environment": "development", "budget_usd": 230}).recommended
    async with app.run_test():
        work = OpenDesign(app, app.opening, design)
        assert (work.export_target, work.is_saved) == ("kops", True)
        await work.answer(get_question("budget"), 900)
        assert work.export_target == "kops"
