"""The real eksctl, AWS CLI and kubectl run apply.sh against an AWS mock on loopback.

eksctl sleeps for 150 seconds while it creates a cluster, so several are created at once.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from threading import Lock
from typing import Any, NamedTuple

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats import writing
from advisor.formats.eksctl.planner.access import name_entry_stack
from advisor.model import paths
from advisor.model.design import Design
from tests.support.control_plane import run_control_plane
from tests.support.eksctl_oracle import remove_keys_after_0_215
from tests.support.exported_folders import ANSWERS, answer_preset, update_export_directory
from tests.support.go_oracles import build_oracle
from tests.support.mock_aws import connect_to_mock, run_mock_aws
from tests.support.programs import require_program
from tests.support.script_cluster.stand_ins import find_chart
from tests.support.step_scripts import open_terminal

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go", "aws", "kube-apiserver", "kubectl", "helm"),
]

PARALLEL_CREATIONS = 6
"""With all clusters at once on two cores, kubectl times out while it waits for its token."""
EXPORT_LOCK = Lock()
REGION = "eu-central-1"
WORKERS = {
    "name": "workers", "kind": "managed-node-group", "image_family": "al2023",
    "instance_types": ["m6a.xlarge"], "min": 3, "desired": 3, "max": 12, "group_per_zone": False,
    "labels": {"team": "red", "tier": "web"}, "auto_repair": True,
    "taints": [{"key": "web", "value": "yes", "effect": "PreferNoSchedule"}],
}  # fmt: skip
BATCH = WORKERS | {"name": "batch", "min": 0, "desired": 1, "max": 4}
BASE = {
    "nodes.pools": [WORKERS, BATCH],
    "network.prefix_delegation": False,
    "network.endpoints": [],
    "identity.irsa": False,
    "security.secrets_encryption": False,
    "control_plane.logs": [],
    "control_plane.deletion_protection": False,
}


def edit_workers(**settings: Any) -> dict[str, Any]:
    return {"nodes.pools": [WORKERS | settings, BATCH]}


NEW_LABELS = {
    "labels": {"team": "blue"},
    "taints": [{"key": "jobs", "value": "yes", "effect": "PreferNoSchedule"}],
}
EDITS = {
    "type": edit_workers(instance_types=["m7a.xlarge"]),
    "volume": edit_workers(root={"size_gib": 120}),
    "labels": {"nodes.pools": [WORKERS, BATCH | NEW_LABELS]},
    "rollout": edit_workers(rollout={"max_unavailable": 2}, auto_repair=False),
    "sizes": edit_workers(min=4, desired=5, max=18),
    "zonal": edit_workers(group_per_zone=True),
    "added": {"nodes.pools": [WORKERS, BATCH, WORKERS | {"name": "search"}]},
    "removed": {"nodes.pools": [WORKERS]},
    "prefixes": {"network.prefix_delegation": True},
    "autoscaler": {"autoscaling.engine": "none"},
}
REPLACES = {"type", "volume", "zonal", "removed", "prefixes"}
GROUP_SETTINGS = (
    "instanceTypes", "amiType", "capacityType", "scalingConfig", "labels", "taints", "updateConfig",
)  # fmt: skip


class Account(NamedTuple):
    folder: Path
    variables: dict[str, str]
    clients: dict[str, Any]


@pytest.fixture(scope="module")
def account(tmp_path_factory):
    folder = tmp_path_factory.mktemp("eksctl")
    (folder / "bin").mkdir()
    (folder / "bin/eksctl").symlink_to(build_oracle("eksctl-cli"))
    for name in ("aws", "kubectl", "helm"):
        (folder / "bin" / name).symlink_to(require_program(name))
    with ExitStack() as stack:
        kubeconfig = stack.enter_context(run_control_plane()).kubeconfig
        url = stack.enter_context(run_mock_aws("tests.support.mock_eks_clusters", str(kubeconfig)))
        variables = {
            "PATH": f"{folder / 'bin'}:/usr/bin:/bin",
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": url,
            # The mock rejects a request for any other host.
            "HTTPS_PROXY": url,
            "HTTP_PROXY": url,
            "CREATOR_CIDR": "192.88.99.1/32",
            "NO_PROXY": "127.0.0.1",
        }
        services = ("autoscaling", "cloudformation", "ec2", "eks", "kms")
        clients = {s: stack.enter_context(connect_to_mock(s, url, REGION)) for s in services}
        yield Account(folder, variables, clients)


class Cluster:
    """An exported folder, and the cluster that its apply.sh creates."""

    def __init__(self, account: Account, name: str) -> None:
        self._account, self._name, self._home = account, name, account.folder / name
        self._home.mkdir()

    def create(self, changes: dict[str, Any]) -> Cluster:
        created = self.apply(changes, "--create")
        assert created.returncode == 0, created.stdout
        return self

    def apply(self, changes: dict[str, Any], *options: str) -> subprocess.CompletedProcess[str]:
        with EXPORT_LOCK:
            design = answer_preset("eks-standard", BASE | changes | {"name": self._name})
        return self.apply_design(design, *options)

    def apply_design(self, design: Design, *options: str) -> subprocess.CompletedProcess[str]:
        with EXPORT_LOCK:
            export, folder = writing.export("eksctl", design, bundled()), self._home / "export"
            update_export_directory(export, folder, bundled(), overwrite=True)
        config = folder / export.file
        config.write_text(remove_keys_after_0_215(config.read_text()))
        for name in ("preflight.sh", "prepare.sh", "addons/install.sh", "smoke.sh"):
            (folder / name).write_text("#!/bin/sh\n")  # these need charts and running pods
        command = f"./apply.sh --yes {' '.join(options)} 2>&1 | tee -a ../output.log"
        return self.run(command)

    def run(self, command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            ["bash", "-o", "pipefail", "-c", command],
            cwd=self._home / "export",
            env=self._account.variables | dict.fromkeys(("HOME", "TMPDIR"), str(self._home)),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            text=True,
            timeout=1800,
            check=False,
        )

    def list_groups(self) -> dict[str, Any]:
        eks, cluster = self._account.clients["eks"], {"clusterName": self._name}
        names = eks.list_nodegroups(**cluster)["nodegroups"]
        return {n: eks.describe_nodegroup(**cluster, nodegroupName=n)["nodegroup"] for n in names}

    def autoscale(self, group: str, count: int) -> None:
        name = self.list_groups()[group]["resources"]["autoScalingGroups"][0]["name"]
        scaling = self._account.clients["autoscaling"]
        scaling.set_desired_capacity(AutoScalingGroupName=name, DesiredCapacity=count)

    def count_nodes(self) -> dict[str, int]:
        groups = self.list_groups().items()
        return self._drop_names({n: each["scalingConfig"]["desiredSize"] for n, each in groups})

    def describe(self) -> dict[str, Any]:
        """Return the stacks, node groups and add-ons, apart from their names."""
        eks, cluster = self._account.clients["eks"], {"clusterName": self._name}
        pages = self._account.clients["cloudformation"].get_paginator("describe_stacks").paginate()
        stacks = pages.search(
            f"Stacks[?contains(StackName, '{self._name}-')].[StackName, StackStatus]"
        )
        addons = {
            # An update without a configuration keeps the old one, so apply.sh clears it with {}.
            name: eks.describe_addon(**cluster, addonName=name)["addon"].get("configurationValues")
            or "{}"
            for name in eks.list_addons(**cluster)["addons"]
        }
        groups = [self._describe_group(group) for _, group in sorted(self.list_groups().items())]
        state = {"stacks": sorted(stacks), "groups": groups, "addons": addons}
        assert all(state.values()), f"There is nothing to compare: {state}"
        return self._drop_names(state)

    def _describe_group(self, group: dict[str, Any]) -> dict[str, Any]:
        ec2, scaling = self._account.clients["ec2"], self._account.clients["autoscaling"]
        names = [each["name"] for each in group["resources"]["autoScalingGroups"]]
        (asg,) = scaling.describe_auto_scaling_groups(AutoScalingGroupNames=names)[
            "AutoScalingGroups"
        ]
        versions = ec2.describe_launch_template_versions(
            LaunchTemplateId=group["launchTemplate"]["id"]
        )
        template = versions["LaunchTemplateVersions"][0]["LaunchTemplateData"]
        return {key: group.get(key) or None for key in GROUP_SETTINGS} | {
            "repair": group.get("nodeRepairConfig", {}).get("enabled", False),
            "volumes": template["BlockDeviceMappings"],
            "zones": sorted(asg["AvailabilityZones"]),
            "suspended": [each["ProcessName"] for each in asg.get("SuspendedProcesses", ())],
            "tags": {t["Key"]: t["Value"] for t in asg["Tags"] if "eksctl.io" not in t["Key"]},
        }

    def _drop_names(self, value: Any) -> Any:
        text = json.dumps(value).replace(self._name, "cluster")
        return json.loads(re.sub(r'-[0-9a-f]{5}"', '"', text))


@pytest.fixture(scope="module")
def clusters(account, request):
    """Futures for the clusters that the selected tests name in their parameters."""
    items = (item for item in request.session.items if item.module is request.module)
    names = [item.callspec.params["name"] for item in items if "clusters" in item.fixturenames]
    wanted = {}
    for name in names:
        wanted[f"a-{name}"] = {}
        if name in EDITS:
            wanted[f"b-{name}"] = EDITS[name]
    with ThreadPoolExecutor(PARALLEL_CREATIONS) as pool:
        yield {
            name: pool.submit(Cluster(account, name).create, edit) for name, edit in wanted.items()
        }


@pytest.mark.parametrize("name", EDITS)
def test_a_changed_cluster_equals_a_new_one(clusters, name):
    changed, new = clusters[f"a-{name}"].result(), clusters[f"b-{name}"].result()
    assert changed.describe() != new.describe()
    groups = changed.list_groups().keys()
    for _ in range(2):  # the script is safe to repeat
        done = changed.apply(EDITS[name])
        assert done.returncode == 0, done.stdout
        assert changed.describe() == new.describe()
    assert bool(groups - changed.list_groups().keys()) == (name in REPLACES)


def test_the_default_cluster_is_created_with_its_key(account):
    kms, eks = account.clients["kms"], account.clients["eks"]
    key = kms.create_key()["KeyMetadata"]  # in place of prepare.sh
    kms.create_alias(AliasName="alias/keyed-secrets", TargetKeyId=key["KeyId"])
    design = paths.replace(api.propose(tool="eksctl").recommended, ANSWERS | {"name": "keyed"})
    assert not design.identity.irsa  # eksctl would contact the OIDC issuer
    done = Cluster(account, "keyed").apply_design(design, "--create")
    assert done.returncode == 0, done.stdout
    cluster = eks.describe_cluster(name="keyed")["cluster"]
    assert cluster["encryptionConfig"] == [
        {"provider": {"keyArn": key["Arn"]}, "resources": ["secrets"]}
    ]
    assert cluster["deletionProtection"] is True
    assert "80 minutes" not in done.stdout
    assert f"Your current kubectl context is now {cluster['arn']}." in done.stdout


def test_a_resumed_and_changed_cluster_equals_a_new_one(account):
    from tests.support.mock_eks_clusters import NEW_ROLE

    private = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
    admin = {"arn": NEW_ROLE.replace("new", "ops"), "permissions": "admin"}
    first = private | {"identity.roles": [admin, {"arn": NEW_ROLE, "permissions": "view"}]}
    second = private | {"identity.roles": [admin]} | EDITS["type"]
    cluster, eks = Cluster(account, "resumed"), account.clients["eks"]
    with ThreadPoolExecutor() as pool:
        new = pool.submit(Cluster(account, "fresh").create, second)
        done = cluster.apply(first, "--create")
        assert (done.returncode, "failed to create cluster" in done.stdout) == (1, True), (
            done.stdout
        )
        access = eks.describe_cluster(name="resumed")["cluster"]["resourcesVpcConfig"]
        assert access["endpointPublicAccess"] is False

        stack, done = f"eksctl-resumed-{name_entry_stack(NEW_ROLE)}", cluster.apply(first)
        assert (done.returncode, f"Stack {stack} is left" in done.stdout) == (1, True), done.stdout
        account.clients["cloudformation"].delete_stack(StackName=stack)
        done = cluster.apply(first)
        assert done.returncode == 0, done.stdout
        granted = eks.list_associated_access_policies(clusterName="resumed", principalArn=NEW_ROLE)
        assert granted["associatedAccessPolicies"]

        done = cluster.apply(second)
        assert done.returncode == 0, done.stdout
        assert cluster.describe() == new.result().describe()
    assert len(re.findall(r"(?m)^\d+\. ", cluster.apply(second, "--plan").stdout)) == 3


@pytest.mark.parametrize("name", ["rollback"])
def test_a_rolled_back_group_costs_no_old_one(clusters, name):
    from tests.support.mock_eks_clusters import SOLD_OUT_TYPE

    cluster = clusters[f"a-{name}"].result()
    groups = cluster.list_groups()
    for message in ("failed to create nodegroups", "Cannot confirm that node group workers-"):
        done = cluster.apply(edit_workers(instance_types=[SOLD_OUT_TYPE]))
        assert done.returncode != 0
        assert message in done.stdout
        assert cluster.list_groups() == groups
    done = cluster.apply(EDITS["type"])
    assert done.returncode == 0, done.stdout
    assert {status for _, status in cluster.describe()["stacks"]} == {"CREATE_COMPLETE"}


@pytest.mark.parametrize("name", ["busy"])
def test_an_autoscaled_group_keeps_its_capacity(clusters, name):
    cluster = clusters[f"a-{name}"].result()
    cluster.autoscale("workers", 11)
    for settings, count in (
        ({"max": 18}, 11),
        ({"max": 9}, 9),
        ({"max": 20, "instance_types": ["m7a.large"]}, 18),
    ):
        done = cluster.apply(edit_workers(**settings))
        assert done.returncode == 0, done.stdout
        assert cluster.count_nodes() == {"workers": count, "batch": 1}


@pytest.mark.parametrize("name", ["ingress"])
def test_external_dns_changes_from_helm_to_an_addon_and_back(clusters, name, tmp_path):
    cluster = clusters[f"a-{name}"].result()
    helm, chart = "helm --namespace external-dns", find_chart("external-dns", tmp_path)
    assert cluster.run(f"{helm} install external-dns {chart} --create-namespace").returncode == 0
    first = cluster.describe()
    role = ["eksctl-cluster-podidentityrole-external-dns-external-dns", "CREATE_COMPLETE"]
    assert role in first["stacks"]
    with open_terminal(*["yes"] * 9) as terminal:
        answers = f"<{os.ttyname(terminal)}"
        done = cluster.apply({"load_balancing.ingress": "alb"}, answers)
        assert done.returncode == 0, done.stdout
        assert cluster.run(f"{helm} list --output json").stdout.strip() == "[]"
        second = cluster.describe()
        assert ("external-dns" in second["addons"], role in second["stacks"]) == (True, False)
        done = cluster.apply({}, answers)
    assert done.returncode == 0, done.stdout
    assert cluster.describe() == first
