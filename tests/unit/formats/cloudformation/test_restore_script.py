"""The stack's restore discards changes only after a confirmation, and with a checked backup.

tests/conformance/test_self_managed_nodes.py runs the nodes' side with real etcd.
"""

import re
import subprocess

import pytest

from tests.unit.formats.cloudformation.test_export_self_managed import SCRIPTS

SETUP = """
CLUSTER=shop STACK=shop MEMBER_COUNT=3
aws() { if [ "$1" = ec2 ]; then echo "$RUNNING"; else echo bucket; fi; }
run_on_instances() { echo "$2" >&2 && [[ $2 != *"$FAILING"* ]]; }
"""
STAGES = ["prepare-restore", "stop-for-restore", "finish-restore", "wait-until-ready"]


@pytest.mark.parametrize(
    ("answer", "running", "failing", "stages"),
    [
        ("shop", "i-1 i-2 i-3", "nothing", STAGES),
        ("yes", "i-1 i-2 i-3", "nothing", []),
        ("shop", "i-1 i-2", "nothing", []),
        ("shop", "i-1 i-2 i-3", "prepare-restore", STAGES[:1]),
    ],
)
def test_etcd_stops_only_if_every_member_has_the_backup(answer, running, failing, stages):
    script = SETUP + (SCRIPTS / "restore-etcd.sh").read_text("utf-8")
    done = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", script, "restore-etcd.sh", "daily/1.db"],
        env={"PATH": "/usr/bin:/bin", "RUNNING": running, "FAILING": failing},
        input=f"{answer}\n",
        capture_output=True,
        text=True,
        check=False,
    )
    assert re.findall(r"k8s-machine (\S+)", done.stderr) == stages
    assert done.returncode == (0 if stages == STAGES else 1)
