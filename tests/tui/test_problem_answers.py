"""A problem, its fix and the question that it opens agree with each other."""

import pytest

from advisor import api
from advisor.actions.problems import iter_problem_lists
from advisor.inputs import InputOptions
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.problems.remedies import use_design_remedies
from tests.support.dates import TODAY
from tests.tui.test_problems import open_problems
from tools.wizard_screen import wait_until_idle

ONE_AZ = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: orders, region: us-east-1, version: "1.36", tags: {environment: production}}
availabilityZones: [us-east-1a, us-east-1b, us-east-1c]
vpc: {nat: {gateway: HighlyAvailable}}
managedNodeGroups:
  - name: apps
    instanceType: m5.xlarge
    availabilityZones: [us-east-1a]
    desiredCapacity: 4
    privateNetworking: true
    ssh: {allow: true, publicKeyName: ops}
"""


@pytest.mark.long
async def test_the_problems_of_a_file_agree_with_their_fixes_and_questions(tmp_path):
    (tmp_path / "orders.yaml").write_text(ONE_AZ)
    context = api.Context.create(at=TODAY, home=tmp_path / "home")
    app = AdvisorApp(prepare_wizard(context, str(tmp_path / "orders.yaml"), InputOptions()))
    notes = []
    app.notify = lambda text, **_: notes.append(text)
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        await pilot.press("p")  # the cluster is for production
        assert "Unknown: set" in await open_problems(pilot, "AZ-004")
        await pilot.press("enter")
        await wait_until_idle(pilot)
        assert any("AZ down: down ->" in text for text in notes)
        await open_problems(pilot, "SEC-007")
        await pilot.press("enter")
        dialog = await wait_until_idle(pilot)
        assert dialog.count("SSH access to the nodes of") == dialog.count("of apps ends") == 1
        await pilot.press("c")
        await open_problems(pilot, "STO-020")
        await pilot.press("enter")
        question = await wait_until_idle(pilot)
        assert "is not installed, as far as the imported files show" in question
        assert "▸ ○ Enabled" in question
        await open_problems(pilot, "CP-009")
        await pilot.press("enter")
        assert "Which CIDRs may reach the API?" in await wait_until_idle(pilot)
        await pilot.press("shift+tab")
        assert "Enabled (open to any IP)" in await wait_until_idle(pilot)


@pytest.mark.parametrize(("origin", "names_key"), [(None, False), ("eksctl", True)])
def test_a_remediation_names_a_key_only_if_the_user_has_the_file(origin, names_key):
    context = api.Context.create(at=TODAY)
    design = api.load("eks-standard", context=context).design
    session = Session(design, context.evaluate, catalog=context.catalog)
    findings = session.evaluation.findings
    problems = next(iter_problem_lists(session, findings, None, SavingsList, None))
    design = design.model_copy(update={"origin": design.origin.model_copy(update={"tool": origin})})
    adapted = use_design_remedies(problems, design, context.rules)
    (remedy,) = (f.remedy for each in adapted for f in each.findings if f.rule == "CP-033")
    assert ("PublicAccessCidrs" in remedy) == names_key
