"""A saved proposal has the same nodes and total in `cost`, the wizard and its export."""

import json
import re

import pytest

from advisor.__main__ import main
from tests.contract.test_estimate_matches_export import find_differences
from tools.wizard_screen import wait_for_screen


@pytest.mark.long
async def test_the_cheapest_proposal_in_zurich(
    wizard, opening, store, tmp_path, monkeypatch, capsys
):
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(store.root))
    monkeypatch.chdir(tmp_path)

    def run(command):
        assert main(command.split()) == 0
        return " ".join(capsys.readouterr().out.split())

    proposed = run("propose --pods 200 --budget 5000 --region eu-central-2 --save p -v")
    row = re.search(r"on each platform:\D*([\d,]+\.\d\d) .*? (\d+) x (\w+\.\w+)", proposed)
    total, nodes, instance_type = row.groups()

    cost = json.loads(run("cost p-cheapest --format json"))
    assert (cost["total"], cost["lower_bound"]) == (total.replace(",", ""), False)
    lines = [line for line in cost["lines"] if line["description"].startswith(instance_type)]
    assert sum(float(line["quantity"]) for line in lines) == int(nodes) * 730

    source = opening(None).load("p-cheapest")
    async with wizard(None, source=source).run_test(size=(80, 24)) as pilot:
        await wait_for_screen(pilot, lambda text: "/month" in text)
        await pilot.press("3")
        screen = await wait_for_screen(pilot, lambda text: "Cost · " in text)
        rows = pilot.app.screen.query_one("#bill").rows
    assert f"${total}/month" in screen
    formulas = "\n".join(row.note for row in rows if row.label.plain.startswith(instance_type))
    shown = re.findall(r"^(?:(\d+) x )?(?:(\d+) x )?730 h", formulas, re.MULTILINE)
    assert sum(int(zones or 1) * int(each or 1) for zones, each in shown) == int(nodes)

    run(f"export {source.design.provisioner.tool} p-cheapest -o out/")
    assert any(instance_type in file.read_text() for file in tmp_path.glob("out/*.yaml"))
    assert find_differences(source.design) == []
