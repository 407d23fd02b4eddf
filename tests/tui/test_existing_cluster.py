"""An existing cluster opens on its worst problem, and the fix is written to its files."""

import re
import textwrap
from pathlib import Path

import pytest
import yaml

from advisor import api, decisions, presets
from advisor.actions.problems import ProblemKind, iter_problem_lists
from advisor.inputs import InputOptions
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.problems.rows import build_problem_rows
from advisor.tui.problems.table import ProblemTable
from advisor.tui.screens.upgrade_plan import build_upgrade_plan_dialog
from tests.support.dates import TODAY
from tests.support.existing_clusters import EKSCTL
from tests.support.step_scripts import read_scripts
from tools.wizard_screen import wait_for_screen, wait_until_idle

pytestmark = pytest.mark.slow

ONE_AZ = EKSCTL + "    availabilityZones: [eu-west-1a]\n    volumeType: gp2\n"
LIST_WIDTH = 116
"""Of the list in a terminal of 120 columns."""


@pytest.fixture
def prepare(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("shop.yaml").write_text(ONE_AZ)

    def prepare_context(reference="shop.yaml", **settings):
        context = api.Context.create(at=TODAY, home=tmp_path / "home", **settings)
        return prepare_wizard(context, reference, InputOptions())

    return prepare_context


def list_problems(opening, design, *, with_savings=False):
    session = Session(design, opening.evaluator, catalog=opening.catalog)
    evaluation = session.evaluation
    find_savings = SavingsList
    if with_savings:
        find_savings = opening.build_search_context().search_savings(evaluation).find
    *_, problems = iter_problem_lists(session, evaluation.findings, opening.offer, find_savings)
    return problems, evaluation


@pytest.mark.long
async def test_a_tag_selects_the_environment_and_an_upgrade_plan_admits_pending_changes(prepare):
    config = yaml.safe_load(ONE_AZ)
    config["metadata"] |= {"tags": {"env": "stg"}, "version": "1.34"}
    Path("shop.yaml").write_text(yaml.safe_dump(config))
    opening = prepare()
    app = AdvisorApp(opening)
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(
            pilot, lambda text: 'Staging is selected because of the tag "env: stg"' in text
        )
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert app.work.design.goals.environment == "staging"
        for is_pending in (False, True):
            if is_pending:
                app.work.apply({"control_plane.logs": ["api"]}, "Logs")
            await app.push_screen(build_upgrade_plan_dialog(app.work, opening, None))
            text = await wait_for_screen(pilot, lambda text: "Kubernetes upgrade plan" in text)
            assert ("leaves out your pending changes" in text) is is_pending
            await pilot.press("escape")


@pytest.mark.long
async def test_four_keys_write_the_fix_of_the_worst_problem(prepare):
    Path("shop.yaml").write_text(original := ONE_AZ + "vpc: {nat: {gateway: HighlyAvailable}}\n")
    app = AdvisorApp(prepare())
    async with app.run_test(size=(120, 40)) as pilot:
        assert "What is shop used for?" in await wait_for_screen(
            pilot, lambda text: "used for" in text
        )
        await pilot.press("p")
        text = await wait_until_idle(pilot)
        assert app.work.is_saved, "quitting now asks nothing"
        assert "▸ ! An AZ outage stops workloads" in text
        assert "-    availabilityZones: [eu-west-1a]" in text
        assert app.screen.views.problems.list.rows[-2].symbol[0] == "$", "savings come last"
        await pilot.press("enter", "w")
        await wait_for_screen(pilot, lambda text: "Write this change to shop.yaml?" in text)
        assert Path("shop.yaml").read_text() == original
        await pilot.press("a")
        text = await wait_for_screen(
            pilot, lambda text: "shop  written" in text and "Problems (" in text
        )
        assert app.work.is_saved, "the files hold everything, so quitting asks nothing"
        assert "STO-009" not in {finding.rule for finding in app.work.evaluation.findings.fired}
        in_tab = re.search(r"Problems ▲(\d+)", text)[1]
        assert f"Problems ({in_tab})" in text
        assert app.work.design.nodes.pools[0].name != "web", "eksctl replaces the group"
        app.work.apply({"nodes.pools[0].max": 9}, "More nodes")
        diff = app.work.original.preview_write_back(app.work.design).diff
        assert re.findall(r"^[+-] +(.*)", diff, re.MULTILINE) == ["maxSize: 6", "maxSize: 9"]
    assert (
        "    availabilityZones: [eu-west-1a, eu-west-1b, eu-west-1c]"
        in Path("shop.yaml").read_text()
    )


@pytest.mark.long
async def test_an_outage_keeps_its_row_until_its_fix_is_known_to_work(prepare):
    caveat = "The fixed cluster may not survive an AZ outage"
    Path("shop.yaml").write_text(ONE_AZ + "vpc: {nat: {gateway: HighlyAvailable}}\n")
    app = AdvisorApp(prepare())
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_for_screen(pilot, lambda text: "used for" in text)
        await pilot.press("p")
        assert caveat not in await wait_until_idle(pilot)
        await pilot.press("enter")
        text = await wait_for_screen(pilot, lambda text: f"▸ ? {caveat}" in text)
        assert "Set: Total CPU requests" in text
        await pilot.press("w")
        await wait_for_screen(
            pilot, lambda text: "Write this change" in text and f"▲ {caveat}" in text
        )
        await pilot.press("escape", "2")
        load = {"pods": 4, "cpu_requests_vcpus": 0.5, "memory_requests_gib": 1}
        app.work.apply({f"workload.{name}": value for name, value in load.items()}, "Load")
        await wait_for_screen(
            pilot, lambda text: "Problems, worst first" in text and caveat not in text
        )


@pytest.mark.long
async def test_an_old_error_does_not_interrupt_writing_and_a_waiver_stays_unsaved(prepare):
    Path("shop.yaml").write_text(EKSCTL.replace('"1.34"', '"1.24"'))
    app = AdvisorApp(prepare(environment="production"))
    async with app.run_test(size=(120, 40)) as pilot:
        assert app.work.session.evaluation.findings.refused
        waiver = {"rule": "CP-009", "reason": "A toy", "who": "Grace", "until": "2027-01-31"}
        app.work.apply({"nodes.pools[web].max": 9, "waivers": [waiver]}, "Edit")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda text: "Write this change" in text)
        await pilot.press("a")
        text = await wait_for_screen(
            pilot, lambda text: "Written:" in text and "not writable" in text
        )
        assert "● not writable to files" in text


@pytest.mark.long
async def test_a_fix_that_eksctl_never_applies_is_an_instruction(prepare):
    app = AdvisorApp(prepare(environment="production"))
    async with app.run_test(size=(120, 40)) as pilot:
        assert "What it takes" in await wait_until_idle(pilot)
        await pilot.press("enter", "enter")
        assert app.work.is_saved
        await pilot.press("enter", "p", "1")  # the nodes can be spread, but the NAT gateway stays
        assert app.work.design.network.nat.mode == "single"
        assert re.search(r"Egress +! Single NAT gateway", await wait_until_idle(pilot))
        await pilot.press("2")
        await wait_until_idle(pilot)
        await pilot.press("enter", "e", "w")
        text = await wait_for_screen(
            pilot, lambda text: "⏎ Write" in text and "HighlyAvailable" in text
        )
        assert "Not applied to a running cluster" in text


@pytest.mark.long
async def test_an_edit_behind_the_dialog_asks_again_and_the_commands_stay(prepare):
    app = AdvisorApp(prepare(environment="production"))
    async with app.run_test(size=(80, 24)) as pilot:
        app.work.apply({"nodes.pools[web].max": 9}, "More nodes")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda text: "⏎ Write" in text)
        Path("shop.yaml").write_text(ONE_AZ.replace("maxSize: 6", "maxSize: 7"))
        await pilot.press("enter")
        assert "(web): 7 nodes in the files, 9 nodes here" in await wait_for_screen(
            pilot, lambda text: "Both you" in text
        )
        await pilot.press("k")
        dialog = await wait_for_screen(pilot, lambda text: "maxSize: 9" in text)
        assert "nothing was written" in dialog
        assert re.search(r"1\. Resize node group .*\n.* eksctl scale nodegroup", dialog)
        await pilot.press("enter")
        await wait_for_screen(pilot, lambda text: "Written:" in text)
        assert "maxSize: 9" in Path("shop.yaml").read_text()
        Path("shop.yaml").write_text(ONE_AZ.replace("maxSize: 6", "maxSize: 11"))
        await wait_for_screen(pilot, lambda _: app.screen.shown.design.nodes.pools[0].max == 11)
        assert app.screen.shown.design.nodes.pools[0].max == 11
        await pilot.press("m")
        assert "1. Resize node group" in await wait_for_screen(
            pilot, lambda text: "Written:" not in text
        )
    assert "--nodes-max 9" in read_scripts(app.format_rollouts())


@pytest.mark.long
async def test_plain_commands_can_be_copied_from_the_dialog(prepare):
    app = AdvisorApp(prepare(environment="production"))
    async with app.run_test(size=(80, 24)) as pilot:
        app.work.apply({"control_plane.endpoint.private": True}, "Private endpoint")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda text: "⏎ Write" in text)
        await pilot.press("y", "enter")
        await wait_for_screen(pilot, lambda text: "Written:" in text)
    assert app.clipboard.startswith("eksctl utils update-cluster-vpc-config")
    assert textwrap.indent(app.clipboard, "  ") in app.format_rollouts()


def test_recovered_edits_meet_the_files_as_they_are_now(prepare):
    opening, owner = prepare(), type("Owner", (), {})()
    work = OpenDesign.from_source(owner, opening, opening.source)
    work.set_environment("production")
    work.apply({"nodes.pools[web].max": 9}, "More nodes")
    work.storage.close_keeping_recovery()
    (recovery,) = opening.recoveries.pending()
    Path("shop.yaml").unlink()
    assert OpenDesign.from_recovery(owner, opening, recovery).design.nodes.pools[0].max == 9
    Path("shop.yaml").write_text(ONE_AZ.replace("m6i.large", "m6i.4xlarge"))
    work = OpenDesign.from_recovery(owner, opening, recovery)
    shown = work.evaluation.bill.total
    work.original.save_write_back(work.original.plan_write())
    assert shown == prepare().source.cluster.evaluation.bill.total
    assert (work.is_saved, opening.recoveries.pending()) == (True, [])


@pytest.mark.long
@pytest.mark.parametrize("is_reopened", [False, True])
def test_undoing_the_write_of_a_saved_cluster_keeps_an_outside_edit(prepare, is_reopened):
    opening, owner = prepare(), type("Owner", (), {})()
    work = OpenDesign.from_source(owner, opening, opening.source)
    work.storage.save("mine")
    if is_reopened:
        work = OpenDesign.from_source(owner, opening, opening.load("mine"))
    work.apply({"nodes.pools[web].max": 9}, "More nodes")
    Path("shop.yaml").write_text(theirs := ONE_AZ.replace("m6i.large", "m6i.4xlarge"))
    work.original.save_write_back(work.original.plan_write())
    assert work.is_saved
    work.undo()
    work.original.save_write_back(work.original.plan_write())
    assert Path("shop.yaml").read_text() == theirs


def test_a_known_environment_is_not_asked_for(prepare):
    opening = prepare()
    design = opening.source.design
    assert opening.needs_environment(design)
    assert not opening.needs_environment(paths.replace(design, {"goals.environment": "staging"}))
    assert not prepare(environment="production").needs_environment(design)


@pytest.mark.parametrize(
    ("environment", "kind"),
    [("production", ProblemKind.OUTAGE), ("development", ProblemKind.ACCEPTED_OUTAGE)],
)
def test_one_cause_is_one_row_whose_place_follows_the_environment(prepare, environment, kind):
    opening = prepare()
    design = paths.replace(opening.source.design, {"goals.environment": environment})
    problems, _ = list_problems(opening, design)
    (outage,) = (problem for problem in problems if problem.id == "outage:zone")
    assert outage.kind is kind
    assert any(f.rule == "AZ-004" for f in outage.findings) == (environment == "production")
    assert [p.kind for p in problems] == sorted(p.kind for p in problems)
    assert sum(f.rule == "AZ-004" for p in problems for f in p.findings) <= 1


@pytest.mark.parametrize("with_savings", [False, pytest.param(True, marks=pytest.mark.long)])
@pytest.mark.parametrize("preset", presets.names())
def test_no_row_of_a_preset_is_cut(prepare, preset, with_savings):
    problems, evaluation = list_problems(
        prepare(None), presets.load(preset), with_savings=with_savings
    )
    rows = build_problem_rows(problems, evaluation, is_unfolded=True)
    table = ProblemTable(rows, LIST_WIDTH)
    lines = [line.text for line in table.draw(0, 0, table.count_lines())]
    assert [line.plain for line in lines if "…" in line.plain] == []
    assert max(line.cell_length for line in lines) <= LIST_WIDTH


def test_unknown_azs_are_confirmed_by_their_count_and_not_by_the_region(prepare):
    Path("main.tf").write_text("""
        variable "subnets" {}
        resource "aws_eks_cluster" "shop" {
          name = "shop"
          vpc_config { subnet_ids = var.subnets }
        }
    """)
    opening = prepare("main.tf")
    session = Session(opening.source.design, opening.evaluator, keeps_answers=True)
    session.answer(decisions.find_decision_by_id("region"), "eu-west-1")
    saved = read_design(write_design(session.design), "shop")
    assert not is_stand_in(saved, "placement.region")
    assert is_stand_in(saved, "placement.zones")
    session.answer(decisions.ZONE_COUNT, 3)
    assert not is_stand_in(session.design, "placement.zones")
