"""The real AWS CLI and kubectl connect a folder to a cluster in an AWS mock on loopback."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

from advisor.formats.aws.steps.cluster import build_variables, connect_to_cluster, log_in
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.step import Procedure
from tests.support.exported_folders import answer_preset
from tests.support.mock_aws import connect_to_mock, run_mock_aws
from tests.support.programs import require_program

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("aws", "kubectl")]

REGION = "eu-central-1"
ARN = f"arn:aws:eks:{REGION}:123456789012:cluster/shop"
ROLE = "arn:aws:iam::123456789012:role/viewer"
SERVER = {"server": "https://eks.invalid", "certificate-authority-data": "Y2E="}
TUNNEL = {"server": "https://127.0.0.1:8443"}


@pytest.fixture(scope="module")
def mock_url():
    with (
        run_mock_aws() as url,
        connect_to_mock("ec2", url, REGION) as ec2,
        connect_to_mock("eks", url, REGION) as eks,
    ):
        subnets = [each["SubnetId"] for each in ec2.describe_subnets()["Subnets"]]
        eks.create_cluster(name="shop", roleArn=ROLE, resourcesVpcConfig={"subnetIds": subnets})
        yield url


def build_kubeconfig(contexts, current, server=SERVER):
    login = {"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "aws"}
    login |= {"args": ["eks", "get-token", "--role", ROLE], "env": None}
    login |= {"interactiveMode": "IfAvailable", "provideClusterInfo": False}
    clusters = dict.fromkeys(contexts, ARN) | {"dev": "dev"}
    return {
        "clusters": [
            {"name": ARN, "cluster": server | {"proxy-url": "socks5://127.0.0.1:1080"}},
            {"name": "dev", "cluster": TUNNEL},
        ],
        "users": [{"name": ARN, "user": {"exec": login}}],
        "contexts": [
            {"name": name, "context": {"cluster": cluster, "user": ARN, "namespace": "cart"}}
            for name, cluster in sorted(clusters.items())
        ],
        "current-context": current,
    }


def connect(url: str, home: Path, before, shell="bash"):
    """Run the connecting step, and return the user's kubeconfig after it."""
    for name in ("aws", "kubectl"):
        (home / name).symlink_to(require_program(name))
    file = home / ".kube/config"
    if before:
        file.parent.mkdir()
        file.write_text(yaml.safe_dump({"apiVersion": "v1", "kind": "Config"} | before))
    design = answer_preset("eks-standard", {"name": "shop"})
    procedure = Procedure([connect_to_cluster(log_in(design))], variables=build_variables(design))
    script = " &&\n".join([*list_pasted_lines(procedure), "kubectl config view --minify >used"])
    variables = {
        **dict.fromkeys(("HOME", "TMPDIR"), str(home)),
        **dict.fromkeys(("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"), "testing"),
        "PATH": f"{home}:/usr/bin:/bin",
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_ENDPOINT_URL": url,
    }
    output = subprocess.check_output([shell, "-c", script], cwd=home, env=variables, text=True)
    after, used = yaml.safe_load(file.read_text()), (home / "used").read_text()
    assert f"Your current kubectl context is now {after['current-context']}." in output
    assert (ARN in used, ROLE in used, "namespace" in used) == (True, False, False)
    return {key: after[key] for key in ("clusters", "users", "contexts", "current-context")}


@pytest.mark.parametrize(
    ("contexts", "current", "selected", "server"),
    [
        (["a shop", ARN], "dev", ARN, SERVER),
        ([ARN, "prod"], "prod", "prod", SERVER | TUNNEL),
        (["a dev shop", "prod"], "dev", "a dev shop", TUNNEL),
        (["prod"], "", "prod", SERVER),
    ],
)
def test_only_the_current_context_changes(mock_url, tmp_path, contexts, current, selected, server):
    after = connect(mock_url, tmp_path, build_kubeconfig(contexts, current, server))
    assert after == build_kubeconfig(contexts, selected, server)


@pytest.mark.parametrize("shell", ["bash", pytest.param("zsh", marks=pytest.mark.needs("zsh"))])
def test_a_cluster_that_was_created_again_gets_its_new_address(mock_url, tmp_path, shell):
    old = {"server": "https://old.invalid", "certificate-authority-data": "b2xk"}
    after = connect(mock_url, tmp_path, build_kubeconfig([ARN], "dev", old), shell)
    assert after == build_kubeconfig([ARN], ARN)


@pytest.mark.parametrize("missing", ["file", "clusters", "contexts"])
def test_a_missing_entry_is_added(mock_url, tmp_path, missing):
    before = None if missing == "file" else build_kubeconfig([ARN], "") | {missing: []}
    after = connect(mock_url, tmp_path, before)
    assert (after["current-context"], after["clusters"][0]["cluster"]) == (ARN, SERVER)
