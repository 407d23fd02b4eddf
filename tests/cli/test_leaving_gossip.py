"""The commands of fix and upgrade take a cluster off gossip DNS, and keep access to its API."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from random import Random

import pytest
import yaml

from advisor.formats.editing.rollout import Rollout
from advisor.formats.kops.planner.api_migration import ApiMigration
from advisor.formats.kops.planner.commands import KopsCluster
from advisor.formats.steps.step import Procedure
from tests.support.tool_models.bash import run_in_shell
from tests.support.tool_models.configurations import build_kops_manifest
from tests.support.tool_models.kops import Kops

pytestmark = pytest.mark.slow

FILE = "shop.yaml"


def create_cluster(minor, load_balancer="Classic"):
    text = build_kops_manifest(Random(0), minor).replace("example.com", "k8s.local")
    cluster, *groups = yaml.safe_load_all(text.replace("focal-20", "jammy-22"))
    cluster["spec"]["api"]["loadBalancer"]["class"] = load_balancer
    Path(FILE).write_text(yaml.safe_dump_all([cluster, *groups]))
    return Kops(FILE)


def edit_with_fix(run):
    done = run("fix", FILE, "--rule", "CP-007", "--in-place", "--format", "json")
    return json.loads(done.out)["commands"]


def edit_with_upgrade(run):
    step = json.loads(run("upgrade", FILE, "--to", "1.37", "--format", "json").out)["steps"][0]
    subprocess.run(["git", "apply", "-"], input=step["diff"], text=True, check=True)
    return step["commands"]


@pytest.mark.parametrize("edit", [edit_with_fix, edit_with_upgrade])
@pytest.mark.parametrize("load_balancer", ["Classic", "Network"])
def test_workers_leave_gossip_first_and_only_with_kops_1_36(run, edit, load_balancer):
    kops = create_cluster(35, load_balancer)
    commands = edit(run)
    stopped = run_in_shell(kops.execute, commands)
    assert "This needs kops 1.36" in stopped.output
    assert all(call.startswith("kops version") for call in stopped.calls)

    kops.release = 36
    for _ in ("first run", "second run"):
        done = run_in_shell(kops.execute, commands)
        assert done.code == 0, done.output
        assert (kops.is_migrated, kops.undrained_rolls) == (True, 0)


def test_fix_leaves_a_version_that_kops_1_36_cannot_manage_to_upgrade(run):
    create_cluster(30)
    before = Path(FILE).read_text()
    done = run("fix", FILE, "--rule", "CP-007", "--in-place")
    assert "cannot manage Kubernetes 1.30" in " ".join((done.out + done.err).split())
    assert Path(FILE).read_text() == before


def test_an_old_kops_gets_a_certificate_for_the_nlb_once(run):
    kops = create_cluster(26)
    cluster = KopsCluster(kops.name, "s3://shop-state/clusters")
    Path(FILE).write_text(Path(FILE).read_text().replace("Classic", "Network"))
    switch = ApiMigration(leaves_classic=True).switch_load_balancer(cluster, (1, 26))
    steps = [cluster.replace([FILE]), *switch, cluster.apply((1, 26))]
    commands = Rollout.from_procedure(Procedure(steps)).commands
    done = run_in_shell(kops.execute, commands * 2)
    assert (done.code, kops.undrained_rolls) == (0, 1), done.output
