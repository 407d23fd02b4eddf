"""Findings are fixed, waived and explained in the Problems view."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from textual.dom import DOMNode
from textual.pilot import Pilot
from textual.widgets import Input

from advisor import api, presets
from advisor.actions.fix.repair import propose_fix
from advisor.actions.problems import ProblemFix
from advisor.catalog import Catalog
from advisor.evaluate import evaluate
from advisor.inputs import InputKind, InputOptions, LoadedDesign
from advisor.model import paths
from advisor.rules import RuleBook, build_rule_environment
from advisor.tui import WizardContext
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.file_fixes import CheckedFix, check_fix_in_file
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.screens.design import DesignScreen
from tests.support.dates import TODAY
from tests.tui.typing_text import type_text
from tests.unit.rules.engine_fixtures import write_rule
from tools.wizard_screen import wait_until_idle

SMALL, USUAL = (80, 24), (120, 40)
UNTIL = (TODAY + timedelta(days=90)).isoformat()
"""Ninety days after the day of these tests."""
Wizard = Callable[..., AdvisorApp]


@pytest.fixture(autouse=True)
def _still(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Input, "cursor_blink", False)


@pytest.fixture
def rules(catalog: Catalog, tmp_path: Path) -> RuleBook:
    """One rule with a fix, one without, one whose fix breaks what another asks for."""
    write_rule(
        tmp_path,
        "!design.etcd.backup.enabled",
        id="ETCD-901",
        title="No backup of etcd",
        message="No backup of etcd is taken.",
        severity="error",
        fix={"etcd.backup.enabled": True},
        refused_by=[{"tool": "kops", "from": "1.36"}],
    )
    write_rule(
        tmp_path,
        'design.network.nat.mode == "per-zone" && !has(design.workload.dns_qps_per_node)',
        id="NET-902",
        title="Name lookups that nobody counted",
    )
    write_rule(
        tmp_path,
        "design.control_plane.count == 3",
        id="CP-903",
        title="Three control planes",
        severity="advice",
        fix={"control_plane.count": 5, "etcd.backup.enabled": False},
    )
    write_rule(
        tmp_path,
        "design.workload.dns_qps_per_node > 500",
        id="NET-904",
        title="Too many name lookups",
    )
    return RuleBook.load([tmp_path / "rules"], build_rule_environment(catalog), strict=True)


@pytest.fixture
def wizard(opening: Callable[..., WizardContext], rules: RuleBook, catalog: Catalog) -> Wizard:
    """Makes the app on a highly available design with changes."""

    def make(**changes: Any) -> AdvisorApp:
        named = {path.replace("__", "."): value for path, value in changes.items()}
        design = paths.replace(presets.load("ha-kops"), named)
        return AdvisorApp(
            opening(
                None,
                source=LoadedDesign(InputKind.PRESET, design, None),
                evaluator=lambda each: evaluate(each, catalog, rules, TODAY),
                offer=lambda session, finding: propose_fix(session, rules, finding),
                who=lambda: "Ada",
            )
        )

    return make


def waived(rule: str = "ETCD-901", until: str = "2027-01-31") -> dict[str, str]:
    return {"rule": rule, "reason": "A toy", "who": "Grace", "until": until}


def design_of(app: AdvisorApp) -> Any:
    assert app.work is not None
    return app.work.design


async def open_problems(pilot: Pilot[Any], rule: str = "") -> str:
    """Show the finished list, with the cursor on the row of ``rule``."""
    await pilot.press("2")
    await wait_until_idle(pilot)
    pilot.app.screen.views.problems.select(rule)
    return await wait_until_idle(pilot)


@pytest.mark.long
async def test_enter_applies_the_previewed_fix_and_undo_takes_it_back(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=USUAL) as pilot:
        before = design_of(app)
        text = await open_problems(pilot)
        assert "▸ ✖ No backup of etcd" in text
        assert "Preview: with the fix" in text
        assert "x Waive" in text
        await pilot.press("enter")
        assert "No backup of etcd" not in await wait_until_idle(pilot)
        assert design_of(app).etcd.backup.enabled
        await pilot.press("u")
        assert "No backup of etcd" in await wait_until_idle(pilot)
        assert design_of(app) == before


@pytest.mark.long
async def test_a_row_of_an_earlier_design_is_not_applied(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        app.work.apply({"workload.pods": 77}, "More pods")
        app.screen.views.problems.action_select()
        assert not design_of(app).etcd.backup.enabled


@pytest.mark.long
async def test_a_fix_that_adds_an_error_gives_way_to_the_question(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=USUAL) as pilot:
        before = design_of(app)
        assert "No automatic fix: the fix would cause" in await open_problems(pilot, "CP-903")
        await pilot.press("question_mark")
        text = await wait_until_idle(pilot)
        assert "CP-903 Three control planes" in text
        assert "Waive" in text
        await pilot.press("escape", "enter")
        await wait_until_idle(pilot)
        assert design_of(app) == before


@pytest.mark.slow
async def test_a_finding_is_waived_and_the_waiver_removed(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        await pilot.press("x")
        assert "still be rejected by kops" in await wait_until_idle(pilot)
        type_text(app, "A toy")
        await pilot.press("enter")
        assert f"Waived until {UNTIL} (Ada: A toy)" in await wait_until_idle(pilot)
        (waiver,) = design_of(app).waivers
        assert waiver.model_dump() == waived(until=UNTIL) | {"who": "Ada"}
        await pilot.press("x")
        await wait_until_idle(pilot)
        assert not design_of(app).waivers


@pytest.mark.long
async def test_a_waived_finding_still_stands_in_the_way_of_an_export(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False, waivers=[waived()])
    async with app.run_test(size=USUAL) as pilot:
        await pilot.press("4")
        assert "✖ No backup of etcd" in await wait_until_idle(pilot)


@pytest.mark.long
async def test_an_invalid_waiver_is_rejected_in_place(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        await pilot.press("x", "enter")
        assert "✖ Reason: this field is required" in await wait_until_idle(pilot)
        type_text(app, "A toy")
        await pilot.press("tab")
        type_text(app, "x" * 201)
        await pilot.press("tab")
        type_text(app, "soon")
        await pilot.press("enter")
        text = await wait_until_idle(pilot)
        assert "expected at most 200 characters" in text
        assert "expected a date such as 2027-06-30" in text
        type_text(app, "Ada")
        await pilot.press("tab")
        type_text(app, "2026-11-21")
        await pilot.press("enter")
        assert f"the date is in the past; expected {TODAY} or later" in await wait_until_idle(pilot)
        await pilot.press("escape")
        assert not design_of(app).waivers


@pytest.mark.long
async def test_an_expired_waiver_is_named_and_renewed_in_a_tiny_terminal(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False, waivers=[waived(until="2026-11-21")])
    async with app.run_test(size=USUAL) as pilot:
        assert "The waiver expired on 2026-11-21 (Grace: A toy)" in await open_problems(pilot)
        await pilot.press("x")
        await pilot.resize_terminal(40, 12)
        assert "Reason  A toy" in await wait_until_idle(pilot)
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert [(w.who, w.until) for w in design_of(app).waivers] == [("Grace", UNTIL)]


@pytest.mark.long
async def test_a_waiver_without_a_finding_can_go(wizard: Wizard) -> None:
    app = wizard(workload__dns_qps_per_node=10, waivers=[waived("CP-001")])
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        await pilot.press("pagedown", "pagedown")
        screen = await wait_until_idle(pilot)
        assert "▸ ~ The waiver of CP-001 matches no finding" in screen
        assert "x Remove the waiver" in screen.splitlines()[-1]
        await pilot.press("x")
        await wait_until_idle(pilot)
        assert not design_of(app).waivers


@pytest.mark.long
async def test_unevaluated_rules_are_one_row_until_the_search_opens_one(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=USUAL) as pilot:
        text = await open_problems(pilot)
        assert "1 rule was not checked, because some optional questions are unanswered" in text
        assert "Too many name lookups" not in text
        await pilot.press("slash")
        type_text(app, "NET-904")
        await pilot.press("enter")
        text = await wait_until_idle(pilot)
        assert "NET-904 Too many name lookups" in text
        assert "x Waive" not in text
        await pilot.press("x")
        assert isinstance(app.screen, DesignScreen), "there is no finding to waive"


@pytest.mark.long
async def test_a_broken_rule_can_be_neither_fixed_nor_waived(
    wizard: Wizard, catalog: Catalog, tmp_path: Path
) -> None:
    (tmp_path / "rules" / "testing" / "ETCD-901-problem.yaml").write_text("id: ETCD-901")
    broken = RuleBook.load([tmp_path / "rules"], build_rule_environment(catalog))
    context = replace(
        wizard().opening,
        evaluator=lambda each: evaluate(each, catalog, broken, TODAY),
        offer=lambda session, finding: propose_fix(session, broken, finding),
    )
    app = AdvisorApp(context)
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot, "ADV-000")
        assert "a rule file is invalid" in app.screen.views.problems.current.problem.no_fix_reason
        await pilot.press("x")
        await wait_until_idle(pilot)
        assert isinstance(app.screen, DesignScreen)
        assert not design_of(app).waivers


@pytest.mark.long
async def test_the_first_click_previews_and_the_second_fixes(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=SMALL) as pilot:
        lines = (await open_problems(pilot, "NET-902")).splitlines()
        place = (8, next(y for y, line in enumerate(lines) if "No backup of etcd" in line))
        await pilot.click(offset=place)
        assert not design_of(app).etcd.backup.enabled
        await pilot.click(offset=place)
        await wait_until_idle(pilot)
        assert design_of(app).etcd.backup.enabled


@pytest.mark.long
async def test_an_az_fails_and_escape_restores_it_before_it_leaves(wizard: Wizard) -> None:
    async with wizard().run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        await pilot.press("z")
        assert "✖ eu-central-1a is down" in await wait_until_idle(pilot)
        await pilot.press("escape")
        text = await wait_until_idle(pilot)
        assert "1a is down" not in text
        assert "Problems, worst first" in text


@pytest.mark.long
async def test_a_question_returns_to_the_list_and_home_moves_the_cursor(wizard: Wizard) -> None:
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=USUAL) as pilot:
        await open_problems(pilot)
        await pilot.press("end")
        assert "▸ ? 1 rule was not checked" in await wait_until_idle(pilot)
        await pilot.press("home", "right")
        assert "Esc Back" in await wait_until_idle(pilot)
        await pilot.press("escape")
        assert "▸ ✖ No backup of etcd" in await wait_until_idle(pilot)
        await pilot.press("right", "home", "enter")
        assert "Problems, worst first" in await wait_until_idle(pilot)
        assert design_of(app).etcd.backup.enabled


OPEN_SSH = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: orders, region: eu-west-1, version: "1.36"}
managedNodeGroups:
  - {name: general, instanceType: m5.xlarge, ssh: {allow: true, publicKeyName: ops}}
"""


@pytest.mark.slow
@pytest.mark.parametrize("is_written", [True, False])
async def test_a_fix_that_the_file_does_not_confirm_says_so(tmp_path, monkeypatch, is_written):
    if not is_written:
        monkeypatch.setattr("advisor.formats.eksctl.patch._disable_ssh_explicitly", lambda *_: None)
    (tmp_path / "orders.yaml").write_text(OPEN_SSH)
    context = api.Context.create(at=TODAY, home=tmp_path / "home")
    opening = prepare_wizard(context, str(tmp_path / "orders.yaml"), InputOptions())
    work = OpenDesign.from_source(DOMNode(), opening, opening.source)
    finding = next(f for f in work.session.evaluation.findings.fired if f.rule == "SEC-007")
    repair = opening.offer(work.session, finding)
    checked = check_fix_in_file(work, ProblemFix(repair.edits, repair.effect, repair=repair))
    assert checked.caveat.startswith("The problem stays, because") != is_written
    assert bool(checked.diff) or not is_written


@pytest.mark.long
async def test_the_cursor_goes_to_an_error_that_an_edit_causes(wizard: Wizard) -> None:
    app = wizard()
    async with app.run_test(size=SMALL) as pilot:
        assert "Architecture" not in await open_problems(pilot, "CP-903")
        app.work.apply({"etcd.backup.enabled": False}, "No backup")
        assert "▸ ✖ No backup of etcd" in await wait_until_idle(pilot)
        await pilot.press("z")
        assert "╭✖1a╮" in await wait_until_idle(pilot), "a failed AZ brings the picture back"


@pytest.mark.long
@pytest.mark.parametrize(("lines", "asks"), [(8, False), (9, True)])
async def test_a_warning_that_does_not_fit_is_confirmed(wizard, monkeypatch, lines, asks) -> None:
    checked = CheckedFix(notes=("Nodes are replaced.",) * lines)
    monkeypatch.setattr("advisor.tui.screens.problems.view.check_fix_in_file", lambda *_: checked)
    app = wizard(etcd__backup__enabled=False)
    async with app.run_test(size=SMALL) as pilot:
        await open_problems(pilot)
        await pilot.press("enter")
        assert ("Make the change" in await wait_until_idle(pilot)) is asks
        assert design_of(app).etcd.backup.enabled is not asks
