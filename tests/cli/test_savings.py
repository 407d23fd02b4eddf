"""``explore`` lists savings, and ``advise --saving`` writes them."""

import json
import re
from pathlib import Path

import pytest

from tests.unit.savings.clusters import eksctl, group

pytestmark = pytest.mark.slow

ONLY_INSTANCES = ("--hold", "all", "--free", "machines")


@pytest.fixture
def config(run):
    path = Path("cluster.yaml")
    path.write_text(eksctl(group("web", "m5.2xlarge", 6)))
    return path


@pytest.mark.long
def test_a_saving_that_replaces_nodes_is_listed_first_but_is_not_safe(run, config):
    found = json.loads(run("explore", "cluster.yaml", *ONLY_INSTANCES, "--format", "json").out)
    assert (found["savings"], found["safe_total"]) == ([], None)
    amd, graviton = found["conditional_savings"]
    assert (amd["number"], amd["id"], amd["has_diff"]) == (1, "instance-type:web", True)
    assert "m5.2xlarge" in config.read_text().splitlines()[amd["line"] - 1]
    assert amd["changes"] == {"nodes.pools[web].instance_types": ["m6a.2xlarge"]}
    assert (amd["safe"], amd["monthly_saving_usd"]) == (False, "168.18")
    assert (graviton["number"], graviton["safe"]) == (2, False)
    unselected = run("fix", "cluster.yaml", "--saving", "safe")
    assert (unselected.code, unselected.out) == (0, "")


@pytest.mark.long
def test_numbers_run_down_the_screen_and_select_the_same_rows(run, config):
    shown = re.findall(r"^ ?(\d+) +(\$[\d,]+)  ", run("explore", "cluster.yaml").out, re.MULTILINE)
    found = json.loads(run("explore", "cluster.yaml", "--format", "json").out)
    rows = found["savings"] + found["conditional_savings"]
    assert float(rows[0]["monthly_saving_usd"]) < float(rows[1]["monthly_saving_usd"])
    for number, row in enumerate(rows, 1):
        assert shown[number - 1] == (str(number), f"${float(row['monthly_saving_usd']):,.0f}")
        done = run("advise", "cluster.yaml", "--saving", str(number), "--format", "json")
        assert [each["id"] for each in json.loads(done.out)["savings"]] == [row["id"]]


@pytest.mark.long
def test_a_long_list_names_the_numbers_that_it_leaves_out(run, config, monkeypatch):
    monkeypatch.setattr("advisor.report.summary.savings._MAX_ROWS_WITH_DESIGNS", 3)
    config.write_text(eksctl(*(group(f"g{n}", "m5.xlarge", 9 - n) for n in range(3))))
    shown = run("explore", "cluster.yaml", *ONLY_INSTANCES).out
    numbers = re.findall(r"^ *(\d+(?:-\d+)?)  ", shown, re.MULTILINE)
    assert numbers[:5] == ["1", "2-3", "4", "5", "6"]
    assert "2 smaller savings" in shown


@pytest.mark.long
def test_the_printed_command_writes_the_diff(run, config):
    shown = run("explore", "cluster.yaml", *ONLY_INSTANCES).out
    assert shown.startswith("Change 1 saves $168/month, but")
    command = shown.partition("k8s-advisor ")[2].splitlines()[0].split()
    done = run(*command, "--in-place")
    assert done.code == 0
    assert "The diff saves $168.18/month" in done.err
    assert "m6a.2xlarge" in config.read_text()


@pytest.mark.parametrize(
    ("arguments", "code", "message"),
    [
        (("cluster.yaml", "--saving", "99"), 2, 'no saving "99"'),
        (("cluster.yaml", "--saving", "commitment"), 1, "Not in the diff: A Savings Plan"),
        (("cluster.yaml", "--saving", "1", "--warnings"), 2, "Cannot combine --saving"),
        (("eks-standard", "--saving", "1"), 2, "explore eks-standard --take N"),
    ],
)
def test_a_saving_without_a_diff_is_explained(run, config, arguments, code, message):
    done = run("advise", *arguments)
    assert (done.code, done.out) == (code, "")
    assert message in done.err


@pytest.mark.long
def test_a_saved_alternative_keeps_the_name_of_the_cluster(run, config):
    run("import", "cluster.yaml")
    assert run("explore", "shop-prod", *ONLY_INSTANCES, "--take", "1", "-o", "cheaper").code == 0
    exported = run("export", "eksctl", "cheaper").out
    assert "name: shop-prod" in exported
    assert "m6a.2xlarge" in exported


def test_the_cost_profile_names_the_extended_support_fee(run, config):
    config.write_text(eksctl(group("web", "m5.2xlarge", 6), version="1.33"))
    found = json.loads(run("check", "cluster.yaml", "--profile", "cost", "--format", "json").out)
    assert any("an extra $365/month" in finding["message"] for finding in found["findings"])


@pytest.mark.long
def test_every_view_of_a_comparison_has_the_assumed_part_of_each_total(run, config):
    Path("small.yaml").write_text(eksctl(group("web", "m5.large", 2)))
    files = ("cluster.yaml", "small.yaml")
    costs = [json.loads(run("cost", name, "--format", "json").out) for name in files]
    totals = json.loads(run("compare", *files, "--format", "json").out)["totals"]
    for key in ("monthly_usd_stated", "monthly_usd_assumed"):
        assert [total[key] for total in totals] == [cost[key] for cost in costs]
    large, small = (float(cost["monthly_usd_assumed"]) for cost in costs)
    row = rf"of which assumed usage +\${large:.0f} +\${small:.2f}\n"
    text = run("compare", *files, "--format", "markdown").out.replace("\\", "")
    assert f"of which assumed usage | ${large:.0f} | ${small:.2f} |" in text
    assert re.search(row, run("compare", *files, "-v").out)


def test_markdown_separates_stated_from_assumed_cost(run, config):
    cost = json.loads(run("cost", "cluster.yaml", "--format", "json").out)
    page = run("cost", "cluster.yaml", "--format", "markdown").out.replace("\\", "")
    stated, assumed = (float(cost[f"monthly_usd_{part}"]) for part in ("stated", "assumed"))
    assert f"${stated:,.2f}/month is for resources and ${assumed:,.2f} for assumed usage" in page
