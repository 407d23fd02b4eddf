"""The upgrade commands fit the stack that the CloudFormation export creates."""

import json
import subprocess
from pathlib import Path

import pytest

from advisor import api
from advisor.model.documents.document import read_design
from advisor.report.upgrade import upgrade_data
from tests.support.pasting import join_block
from tests.support.stack_folders import StackFolder

DESIGN = """\
schema_version: 1
name: 2shop
kubernetes: {version: "1.35"}
provisioner: {tool: cloudformation}
control_plane: {count: 3}
etcd: {topology: %s, members: 3}
"""


def plan_stages(run, topology):
    Path("design.yaml").write_text(DESIGN % topology)
    done = run("upgrade", "design.yaml", "--to", "1.36", "--format", "json")
    (step,) = json.loads(done.out)["steps"]
    return [(stage["where"], stage["commands"]) for stage in step["stages"]]


@pytest.mark.parametrize("name", ["kubernetes.list", "k8s-machine.list"])
def test_only_the_kubernetes_repository_changes(run, tmp_path, name):
    sources = (
        "deb [signed-by=/k.asc] https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /\n"
        "deb https://packages.test/v1.2/deb /\n"
    )
    folder = tmp_path / "sources"
    folder.mkdir()
    (folder / name).write_text(sources)
    command = plan_stages(run, "stacked")[1][1][0].removeprefix("sudo ")
    subprocess.run(
        ["bash", "-c", command.replace("/etc/apt/sources.list.d", str(folder))], check=True
    )
    assert (folder / name).read_text() == sources.replace("v1.35", "v1.36")


@pytest.mark.long
@pytest.mark.parametrize("topology", ["stacked", "dedicated"])
def test_instances_are_replaced_after_the_stack_update(run, tmp_path, topology):
    stages = plan_stages(run, topology)
    etcd = ["workstation-for-each-etcd-instance"] * (topology == "dedicated")
    assert [where for where, _ in stages][3:] == [
        *("control-plane-nodes", "workstation", *etcd),
        *("workstation-for-each-worker-node", "workstation"),
    ]
    # On the nodes, only root has a kubeconfig, and workers have none.
    (drain,) = [line for line in stages[3][1] if "kubectl drain" in line]
    assert drain.startswith("sudo ")
    assert drain.endswith("--kubeconfig /etc/kubernetes/admin.conf")

    folder = StackFolder(tmp_path, read_design(DESIGN % topology, "design.yaml"))
    instances, variables = folder.instances, {"FOLDER": str(folder.path), "DESIGN": "design.yaml"}

    def run_stage(commands, **more):
        result = folder.run(join_block(commands), **variables, **more)
        assert result.code == 0, result.output
        return result

    run_stage(stages[0][1])
    instances.versions |= dict.fromkeys(instances.select("ControlPlane"), "1.36.1")
    folder.edit({"kubernetes.version": "1.36"})
    update = run_stage(stages[4][1])
    assert update.find("execute-change-set --stack-name k8s-2shop")
    members, workers = instances.select("Etcd"), instances.select(".*Workers")
    assert all(instance in update.output for instance in (*members, *workers))
    assert not any(instance in update.output for instance in instances.select("ControlPlane"))
    for instance in members:
        run_stage(stages[5][1], INSTANCE=instance)
    for instance in workers:
        run_stage(stages[-2][1], NODE=f"node-{instance}")
    assert {instances.versions[instance][:4] for instance in instances.groups} == {"1.36"}
    assert (len(folder.account.terminated), instances.faults) == (len(members + workers), [])


def test_the_profile_reaches_the_script(tmp_path):
    (tmp_path / "design.yaml").write_text(DESIGN % "stacked")
    plan = api.plan_upgrade(api.load(tmp_path / "design.yaml"), to="1.36", aws_profile="shop")
    (command,) = upgrade_data(plan)["steps"][0]["stages"][-2]["commands"]
    assert 'env CLI_PROFILE=shop "${FOLDER' in command
