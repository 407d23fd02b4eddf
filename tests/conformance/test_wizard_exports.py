"""``k8s-advisor --export TARGET``, with Enter throughout, ends in files that the tool accepts."""

import pytest
import yaml

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats.writing import export
from advisor.rules import RuleBook
from tests.benchmarks.against_release import generate_deployments
from tests.support import oracles
from tests.support.dates import TODAY
from tests.tui.conftest import *  # noqa: F403 - the wizard's fixtures
from tests.tui.test_new_design import User
from tools.wizard_screen import screen_text, wait_until_idle

pytestmark = pytest.mark.conformance

MAX_SCREENS = 40
MAX_DIALOGS = 12
JUDGES = {"kops": oracles.kops, "eksctl": oracles.eksctl, "cloudformation": oracles.cloudformation}


@pytest.mark.parametrize(
    ("target", "deployments"),
    [
        *((target, 0) for target in JUDGES),
        pytest.param("kops", 5, marks=pytest.mark.long),
        pytest.param("kops", 30, marks=pytest.mark.long),
    ],
)
async def test_enter_throughout_ends_in_files_that_the_tool_accepts(
    wizard, tmp_path, monkeypatch, target, deployments
):
    monkeypatch.chdir(tmp_path)
    catalog = bundled()
    rules = RuleBook.bundled(catalog)
    app = wizard(
        None,
        export_target=target,
        rules=rules,
        evaluator=lambda design: evaluate(design, catalog, rules, TODAY),
    )
    screens = []
    async with app.run_test(size=(120, 40)) as pilot:
        user = User(pilot)
        await user.wait_for("New design for")
        await user.wait_for("★", without="Searching")
        if deployments:
            manifests = yaml.safe_dump_all(generate_deployments(deployments))
            (tmp_path / "services.yaml").write_text(manifests, encoding="utf-8")
            await user.press("enter tab")
            await user.type("services.yaml")
        while "Irreversible answers" not in (screen := screen_text(app)):
            screens.append(screen)
            assert len(screens) < MAX_SCREENS, screen
            await user.press("enter", without="Searching")
        await user.wait_for_export()
        for _ in range(MAX_DIALOGS):  # the form, quitting, and the offer to save
            if app.return_value is None:
                await pilot.press("enter")
                await wait_until_idle(pilot)
        assert app.return_value is not None, screen_text(app)
    design = app.work.design
    assert (app.return_value.exit_code, design.provisioner.tool) == (0, target)
    assert len(design.workload.shapes) == deployments
    asks_for_etcd = any("How many control plane" in screen for screen in screens)
    assert asks_for_etcd == (target == "kops")
    verdict = JUDGES[target]({"design": export(target, design, catalog)}, tmp_path)["design"]
    assert verdict.accepted, verdict
