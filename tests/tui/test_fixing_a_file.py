"""Problems offers only what an eksctl file can take, and shows all of it at 80 columns."""

from pathlib import Path

import pytest
from textual.dom import DOMNode

from advisor import api
from advisor.inputs import InputOptions
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.support.dates import TODAY
from tools.wizard_screen import wait_for_screen, wait_until_idle

CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: payments, region: us-east-1, version: "1.33"}
managedNodeGroups:
  - name: apps
    instanceType: m5.xlarge
    ssh: {allow: true, publicKeyName: ops}
"""


@pytest.fixture
def prepare(tmp_path, monkeypatch):
    (tmp_path / "repo").mkdir()
    monkeypatch.chdir(tmp_path / "repo")
    Path("cluster.yaml").write_text(CLUSTER)
    context = api.Context.create(at=TODAY, home=tmp_path / "home", environment="production")
    return lambda reference: prepare_wizard(context, reference, InputOptions())


def open_cluster(opening):
    return OpenDesign.from_source(DOMNode(), opening, opening.source)


async def select_rule(pilot, rule):
    pilot.app.screen.views.problems.select(rule)
    return await wait_until_idle(pilot)


def join_lines(text):
    return " ".join(text.replace("│", " ").split())


@pytest.mark.long
async def test_each_row_does_what_it_offers(prepare):
    app = AdvisorApp(prepare("."))
    async with app.run_test(size=(80, 24)) as pilot:
        text = await wait_until_idle(pilot)
        rows = app.screen.views.problems.list.rows
        problems = sum(row.symbol[0] in "✖!▲◆" for row in rows)
        shown = sum(line[4] in "✖!▲◆" for line in text.splitlines()[3:9])
        assert f"↓ {problems - shown} problems" in text

        text = await select_rule(pilot, "SEC-003")
        assert "No automatic fix: cluster.yaml" in text
        assert "⏎ Explain" in text
        await pilot.press("enter")
        text = await wait_for_screen(pilot, lambda text: "Esc: close" in text)
        assert text.count("An attacker who") == 1
        assert "Esc: close" in text
        assert "w Write" not in text, "the key does nothing in a dialog"
        await pilot.press("escape")
        assert "w Write" in await wait_until_idle(pilot)
        assert app.work.is_saved

        upgrade = next(row for row in rows if row.problem and row.problem.needs_upgrade)
        await select_rule(pilot, upgrade.findings[0].rule)
        target = upgrade.problem.saving.candidate.values["kubernetes.version"]
        await pilot.press("enter")
        text = await wait_for_screen(pilot, lambda text: "Recommendation" in text)
        assert f"Kubernetes 1.33 -> {target} " in text
        plan = app.screen.query_one("VerticalScroll > *")
        summary = plan.render().plain.partition("\nDetails\n")[0]
        assert max(map(len, summary.splitlines())) <= plan.size.width
        assert "See Details for the checks" in join_lines(summary)
        assert "Add -v" not in summary


@pytest.mark.long
async def test_a_fix_with_a_condition_asks_first_and_is_then_written(prepare):
    app = AdvisorApp(prepare("."))
    async with app.run_test(size=(80, 24)) as pilot:
        await wait_until_idle(pilot)
        await select_rule(pilot, "SEC-007")
        text = await wait_for_screen(
            pilot, lambda text: "drain and delete the old one." in join_lines(text)
        )
        assert "…" not in text
        assert text.count("Check that") == 1
        await pilot.press("enter")
        text = await wait_for_screen(pilot, lambda text: "Make the change" in text)
        assert "Session Manager works, if you need a shell on the nodes." in join_lines(text)
        await pilot.press("escape")
        await wait_until_idle(pilot)
        assert app.work.is_saved
        await pilot.press("enter", "enter")
        await wait_for_screen(pilot, lambda text: "●  Design" in text)
        assert app.work.storage.alert == "pending changes"

        app.work.apply({"security.secrets_encryption": True}, "Not in the file")
        await pilot.press("w")
        await wait_for_screen(pilot, lambda text: "Write this change" in text)
        await pilot.press("enter")
        text = await wait_for_screen(
            pilot, lambda text: "not writable to files" in text.splitlines()[0]
        )
        assert "● not writable to files" in text
    assert "allow: false" in Path("cluster.yaml").read_text()


@pytest.mark.parametrize("reference", ["cluster.yaml", "."])
def test_a_replaced_node_group_is_renamed_however_the_file_was_opened(prepare, reference):
    work = open_cluster(prepare(reference))
    work.apply({"nodes.pools[apps].instance_types": ["m6a.xlarge"]}, "Other type")
    write_back = work.original.plan_write()
    assert "+  - name: apps-2" in write_back.diff
    assert not write_back.effects.rollout.notes


@pytest.mark.long
async def test_the_preview_of_an_option_has_the_new_name_of_a_node_group(prepare):
    app = AdvisorApp(prepare("cluster.yaml"))
    async with app.run_test(size=(120, 40)) as pilot:
        await wait_until_idle(pilot)
        app.work.apply({"nodes.pools[apps].instance_types": ["m6a.xlarge"]}, "Other type")
        await select_rule(pilot, "STO-020")
        await pilot.press("enter")
        text = await wait_for_screen(pilot, lambda text: "Preview: Enabled" in text)
        assert "apps-2 m6a.xlarge" in text


@pytest.mark.slow
def test_a_node_group_never_takes_a_name_from_another_file(prepare):
    Path("cluster.yaml").write_text(CLUSTER + "vpc: {cidr: 10.20.0.0/16}\n")
    other = CLUSTER.replace("apps", "apps-2").replace(', version: "1.33"', "")
    Path("nodegroups.yaml").write_text(other)
    work = open_cluster(prepare("."))
    work.apply({"nodes.pools[apps].instance_types": ["m6a.xlarge"]}, "Other type")
    write_back = work.original.plan_write()
    assert "apps-2" not in write_back.diff
    assert 'First rename node group "apps" to "apps-3"' in write_back.effects.rollout.notes[0]
