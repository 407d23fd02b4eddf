"""The fake tools reject what the real ones reject, so that a script that passes would work."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from tests.support.fake_tools import kubectl
from tests.support.fake_tools.toolbox import Toolbox
from tests.support.programs import require_program

pytestmark = pytest.mark.conformance

SETTINGS = {"FAKE_CLUSTER": "", "FAKE_SERVER": "", "FAKE_NODES": "", "AWS_REGION": "eu-west-1"}


@pytest.mark.parametrize(
    ("command", "code", "message"),
    [
        ("helm template a oci://r.test/a | kubectl apply -f -", 1, "apiVersion not set, kind not"),
        ("helm show crds oci://r.test/a | kubectl apply -f -", 1, "apiVersion not set, kind not"),
        ("helm upgrade a ./missing", 1, "not found"),
        ("helm upgrade a oci://r.test/a --context x", 1, "unknown flag: --context"),
        ("echo '[a]' | helm upgrade a oci://r.test/a --values -", 1, "failed to parse"),
        ("helm instal a b", 1, "unknown command"),
        ("echo '# empty' | kubectl apply -f -", 1, "no objects passed"),
        ("kubectl rollout restart deployment/a --timeout 1m", 1, "unknown flag: --timeout"),
        ("kubectl wait --for=Ready pod/a", 1, "unrecognized condition"),
        ("kubectl delete ingresses", 1, "no name was specified"),
        ("aws eks describe-clusters --name a", 252, "Invalid choice"),
        ("aws eks describe-cluster --cluster-name a", 252, "Unknown options: --cluster-name"),
        ("aws eks wait cluster-active", 252, "required: --name"),
        ("aws s3api put-bucket-replication --bucket b --replication-configuration {}", 252, "Role"),
        ("aws cloudformation describe-stacks --stack-name a", 254, "does not exist"),
        ("aws iam get-role --role-name a", 254, "NoSuchEntity"),
        ("aws sts get-caller-identity --query ARN --output text", 0, "None"),
    ],
)
def test_wrong_calls_fail(tmp_path: Path, command: str, code: int, message: str) -> None:
    run = Toolbox(tmp_path / "bin").run(["bash", "-c", command], tmp_path, SETTINGS)
    assert run.code == code
    assert message in run.output


@pytest.mark.needs("kubectl")
def test_the_real_kubectl_has_every_flag_of_the_fake() -> None:
    commands = {f"{name} --help": flags for name, flags in kubectl.COMMAND_FLAGS.items()}
    for command, flags in {**commands, "options": kubectl.GLOBAL_FLAGS}.items():
        arguments = [require_program("kubectl"), *command.split()]
        usage = subprocess.run(arguments, capture_output=True, text=True, check=True).stdout
        takes_value = {
            name: default not in ("true", "false")
            for name, default in re.findall(r"^ +(?:-\w, )?(--[\w-]+)=(.*):$", usage, re.MULTILINE)
        }
        for flag in flags.split():
            assert takes_value[flag.rstrip("=").split(",")[-1]] == flag.endswith("="), command
