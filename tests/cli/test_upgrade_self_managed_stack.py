"""The upgrade commands fit the stack that the CloudFormation export creates."""

import json
import subprocess
from pathlib import Path

import pytest

from advisor.model.documents.document import read_design
from tests.support.exported_folders import ExportedFolder
from tests.support.pasting import join_block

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


@pytest.mark.slow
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

    folder = ExportedFolder(
        tmp_path, "cloudformation", read_design(DESIGN % topology, "design.yaml")
    )
    folder.toolbox.tools["kubectl"] = lambda call: "aws:///eu-central-1a/i-0123"
    commands = [line for _, lines in stages[4:] for line in lines if not line.startswith("k8s-")]
    commands += stages[0][1]
    variables = {"FOLDER": str(folder.path), "BUCKET": "b", "NODE": "n", "INSTANCE": "i-0456"}
    result = folder.run_shell(join_block(commands), **variables)
    assert result.code == 0, result.output
    assert result.find("execute-change-set --stack-name k8s-2shop")
    assert result.find("--instance-id i-0123")
