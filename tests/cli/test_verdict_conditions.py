"""A verdict names the autoscaler or the plugin that it counts on, and contradicts no other line."""

import json
import random
import re

import pytest

from advisor import api
from advisor.__main__ import main
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.documents.document import write_design
from tests.support.dates import TODAY
from tests.unit.plan.nodes.test_installed_software_cases import (
    KOPS_GPU,
    SCALER,
    kops,
)
from tests.unit.plan.placement.test_prerequisite_cases import (
    GPU,
    NO_AUTOSCALER,
    PREPARED,
    describe_pods,
)


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)

    def run_command(command, cluster, pods, *options):
        (tmp_path / cluster[0]).write_text(cluster[1])
        (tmp_path / "app.yaml").write_text(pods)
        main([command, cluster[0], "--load", "app.yaml", *options])
        output = capsys.readouterr().out
        return json.loads(output) if "json" in options else " ".join(output.split())

    return run_command


def read_scenario(run, cluster, pods, scenario):
    return run("whatif", cluster, pods, "--scenario", scenario, "--format", "json")


@pytest.mark.long
def test_report_and_mcp_name_the_assumption(run, tmp_path):
    report, check = (run(command, PREPARED, describe_pods(6)) for command in ("report", "check"))
    assert NO_AUTOSCALER in report.partition("assume")[2]
    assert re.search(r"Scheduling.*?\.(?= )", check)[0] in report.replace("\\", "")
    tools = AdvisorTools(tmp_path, api.Context.create(), TODAY.isoformat())
    result = tools.check("cluster.yaml", manifests=["app.yaml"])
    assert NO_AUTOSCALER in result.scheduling["assumptions"][0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cluster", "ending"), [("", f"but {NO_AUTOSCALER}"), (SCALER, "Scheduling")]
)
def test_price_at_maximum_size_names_a_missing_autoscaler(run, cluster, ending):
    output = run("cost", kops(cluster), describe_pods(2))
    assert re.search(rf"Total at maximum node count \$[\d,]+ {re.escape(ending)}", output)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(10))
def test_no_two_lines_contradict_each_other(run, seed):
    choose = random.Random(seed)
    cluster = choose.choice([kops(), kops(), kops(SCALER), PREPARED, kops("", KOPS_GPU)])
    replicas = choose.choice([1, 2, 5, 8, 40])
    pods = describe_pods(
        replicas,
        replicas * choose.choice([1, 2, 4]),
        choose.choice(["200m", "500m", "1"]),
        GPU if KOPS_GPU in cluster[1] else "",
    )
    cost, check = run("cost", cluster, pods), run("check", cluster, pods)
    scheduling = run("cost", cluster, pods, "--format", "json")["scheduling"]
    verdict = re.search(r"Scheduling.*?\.(?= |$)", cost)[0]
    assert verdict in check
    if "all pods run." in verdict:
        assert "Undersized" not in cost
        assert not re.search("WARN NODE-16[01]|Pending", check)
    is_certain = not (scheduling["assumptions"] or scheduling["pending_at_peak"])
    assert ("all pods run" in verdict) is (scheduling["fits"] and is_certain)
    missing = re.search(r"(at peak load, )?(\d+) more node", verdict)
    if missing and (
        sizes := re.search(r"needs (\d+) nodes, but this estimate includes (\d+)", cost)
    ):
        added = int(sizes[1]) - int(sizes[2])
        assert int(missing[2]) == added if missing[1] else int(missing[2]) <= added
    if not scheduling["fits"]:
        result = read_scenario(run, cluster, pods, "sts")
        assert result["workloads"]["outcome"] != "unaffected"


@pytest.mark.long
def test_exported_commands_give_karpenter_nodes_access_and_plugins(tmp_path, capsys):
    changes = {
        "nodes.pools[workers].instance_types": ["inf2.xlarge"],
        "nodes.pools[workers].image_family": "al2023",
        "platform.gitops": "none",
    }
    design, folder = tmp_path / "design.yaml", tmp_path / "out"
    design.write_text(write_design(paths.replace(api.load("spot-saver").design, changes)))
    main(["export", "eksctl", str(design), "-o", str(folder), "--force"])
    assert "create-access-entry" in (folder / "README.md").read_text()
    assert "neuron-helm-chart" in (folder / "addons" / "install.sh").read_text()
    capsys.readouterr()
    main(["check", str(folder), "-v"])
    shown = capsys.readouterr().out
    assert "rules passed" in shown
    assert not re.search(r"EKSCTL-055|K8S-086|NODE-16\d", shown)
