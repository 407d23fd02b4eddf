"""The real kops creates and changes a cluster with the unmodified apply.sh."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest

from advisor import api
from tests.support.real_kops.cluster import PROGRAMS, RealKopsCluster, Run, run_kops_cluster
from tests.support.script_cluster.stand_ins import build_workload, join_documents

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs(*PROGRAMS)]

NEEDS = "--tool kops --pods 20 --environment staging --no-survive-zone --no-spot"
ANSWERS = (
    "azs=2",
    "masters=1",
    "kubernetes-version=1.35",
    "control_plane.endpoint.public_cidrs=192.88.99.0/24",
    "identity.discovery_store=s3://acme-oidc",
    "load_balancing.domain=apps.acme.test",
    "provisioner.state_store=s3://acme-state",
)
NAME = "shop-recommended"
EVERY_GROUP = {"control-plane", "workers"}
REPEATED_WRITE = re.compile(
    rf"PUT /\?versioning|CreateChangeSet|PUT /{NAME}/(config|cluster-completed|instancegroup/)"
)
"""Each run stores the manifests, and asks CloudFormation for the difference."""


def run_advisor(root: Path, arguments: str) -> str:
    done = subprocess.run(
        [sys.executable, "-m", "advisor", *arguments.split()],
        cwd=root,
        env=os.environ | {"K8S_ADVISOR_HOME": str(root / "designs")},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return " ".join((done.stdout + done.stderr).split())


class Deployment(NamedTuple):
    """The exported folder ``root/shop``, and its cluster."""

    root: Path
    cluster: RealKopsCluster

    def run(self, command: str, *answers: str) -> Run:
        run = self.cluster.run(command, *answers)
        assert run.code == 0, run.output[-4000:]
        return run

    def answer(self, answer: str) -> set[str]:
        """Edit and export the folder, and return the groups that the notice says are replaced."""
        run_advisor(self.root, f"ask shop/ --in-place --no-input --answer {answer}")
        notice = run_advisor(self.root, "export kops shop/ -o shop/")
        assert "may replace" not in notice
        groups = set(re.findall(r'node group "(\S+)" are replaced', notice))
        if "control plane or etcd instances are replaced" in notice:
            groups.add("control-plane")
        return groups

    def apply(self, announced: set[str], *answers: str) -> None:
        """Run the script twice. Only the first run replaces nodes: all those of ``announced``."""
        before = self.cluster.list_instances()
        run = self.run("./apply.sh --yes", *answers)
        outdated = re.findall(r"(?m)^(\S+)\s+NeedsUpdate", run.output)
        assert set(map(remove_zone, outdated)) == announced
        assert run.terminated == [each for each in before if remove_zone(each.group) in announced]
        again = self.run("./apply.sh --yes")
        # kops counts the changes of a spec in its metadata, and `kops replace` resets the count.
        assert set(re.findall(r"\t[-+] +(\S+)", again.output)) <= {"generation:"}
        assert [write for write in again.writes if not REPEATED_WRITE.match(write)] == []

    def count_nodes(self) -> Counter[str]:
        return Counter(remove_zone(each.group) for each in self.cluster.list_instances())


def remove_zone(group: str) -> str:
    return group.partition("-eu-")[0]


@pytest.fixture(scope="module")
def deployment(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployment]:
    root = tmp_path_factory.mktemp("kops")
    answers = " ".join(f"--answer {answer}" for answer in ANSWERS)
    run_advisor(root, f"propose --name shop {NEEDS}")
    run_advisor(root, f"ask {NAME} --recommended --keep-answers {answers}")
    run_advisor(root, f"export kops {NAME} -o shop/")
    design = api.load(root / "shop/cluster.design.yaml").design
    with run_kops_cluster(root / "shop", design) as cluster:
        created = Deployment(root, cluster)
        created.run("./apply.sh --create --yes")
        yield created


def test_an_upgrade_replaces_every_node(deployment):
    assert deployment.answer("kubernetes-version=1.36") == EVERY_GROUP
    deployment.apply(EVERY_GROUP, "yes")  # only a person can start an upgrade
    versions = deployment.run("kubectl get nodes --output jsonpath={..kubeletVersion}").output
    assert {version.rpartition(".")[0] for version in versions.split()} == {"v1.36"}


def build_budget(name: str) -> dict:
    spec = {"maxUnavailable": 0, "selector": {"matchLabels": {"k8s-app": "ledger"}}}
    header = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget"}
    return header | {"metadata": {"name": name}, "spec": spec}


def test_a_protected_pod_keeps_its_node_until_its_budget_allows_the_eviction(deployment):
    # With a second budget, the API rejects the eviction for good, so kops does not try for 15 min.
    objects = [build_workload("StatefulSet", "ledger"), build_budget("one"), build_budget("two")]
    (deployment.root / "ledger.yaml").write_text(join_documents(objects))
    deployment.run("kubectl apply -f ../ledger.yaml && kubectl rollout status statefulset/ledger")
    read_pod = "kubectl get pod ledger-0 --output json"
    pod = json.loads(deployment.run(read_pod).output)
    node = pod["spec"]["nodeName"]

    assert deployment.answer("pool-types=m7i.large") == {"workers"}
    stopped = deployment.cluster.run("./apply.sh --yes")
    assert stopped.code == 1
    assert f'failed to drain node "{node}"' in stopped.output
    assert node not in [each.id for each in stopped.terminated]
    assert json.loads(deployment.run(read_pod).output)["metadata"]["uid"] == pod["metadata"]["uid"]

    deployment.run("kubectl delete pdb two")
    deployment.run("""kubectl patch pdb one --patch '{"spec": {"maxUnavailable": 1}}'""")
    assert node in [each.id for each in deployment.run("./apply.sh --yes").terminated]


def test_a_cluster_gets_a_third_az_and_then_three_control_plane_nodes(deployment):
    assert deployment.answer("azs=3") == EVERY_GROUP
    plan = deployment.run("./apply.sh --plan")
    assert plan.writes == []
    assert "kops cannot preview the other changes" in plan.output
    assert "the only control plane node is replaced" in " ".join(plan.output.split())
    deployment.apply(EVERY_GROUP)
    assert deployment.count_nodes() == {"control-plane": 1, "workers": 3}

    deployment.apply(deployment.answer("masters=3"))
    assert deployment.count_nodes() == {"control-plane": 3, "workers": 3}


def test_another_instance_type_replaces_only_the_workers(deployment):
    deployment.apply(deployment.answer("pool-types=m6i.large"))
    instances = deployment.cluster.list_instances()
    assert {each.type for each in instances if not each.is_control_plane} == {"m6i.large"}


def test_the_plan_warns_if_another_release_last_updated_the_cluster(deployment):
    file = f"s3://acme-state/{NAME}/kops-version.txt"
    assert "last updated" not in deployment.run("./apply.sh --plan").output
    deployment.run(f"printf 1.36.2 | aws s3 cp - {file}")
    assert "kops 1.37.0 replaces every node" in deployment.run("./apply.sh --plan").output
    deployment.run(f"printf 1.37.0 | aws s3 cp - {file}")
