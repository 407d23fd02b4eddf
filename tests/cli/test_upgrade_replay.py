"""Following a plan upgrades everything: its commands are replayed against models of the tools."""

from __future__ import annotations

import json
import re
import subprocess
from itertools import pairwise
from pathlib import Path
from random import Random

import pytest

from advisor.catalog import bundled
from advisor.formats import writing
from advisor.model.documents.document import write_design
from tests.support.exported_folders import answer_preset, update_export_directory
from tests.support.tool_models import configurations
from tests.support.tool_models.bash import run_in_shell
from tests.support.tool_models.capa import ClusterApi
from tests.support.tool_models.capa_manifests import build_capa_manifests
from tests.support.tool_models.cloudformation import STACK, CloudFormation
from tests.support.tool_models.eksctl import Eksctl
from tests.support.tool_models.kops import Kops
from tests.support.tool_models.kubeadm import Kubeadm
from tests.support.tool_models.shell import Shell, parse_minor

FILE = "my cluster.yaml"
CASES = [
    *(("eksctl", seed) for seed in range(16)),
    *(("cloudformation", seed) for seed in range(16)),
    *(("kops", seed) for seed in range(12)),
    *(("kubeadm", seed) for seed in range(6)),
    *(("capa", seed) for seed in range(6)),
]


def create_cluster(tool: str, seed: int):
    """Write a configuration; return a model of its cluster and the version to upgrade to."""
    random = Random(f"{tool}-{seed}")
    start = random.randint(29, 36) if tool == "kops" else random.randint(31, 34)
    build, create = {
        "eksctl": (
            configurations.build_eksctl_config,
            lambda file: Eksctl(file, created_before_0_184=seed % 2 == 0),
        ),
        "cloudformation": (configurations.build_cloudformation_template, CloudFormation),
        "capa": (lambda r, minor: build_capa_manifests(r, minor, eks=seed % 2 == 0), ClusterApi),
        "kops": (configurations.build_kops_manifest, Kops),
        "kubeadm": (configurations.build_kubeadm_config, lambda f: Kubeadm(f, 1 + seed % 2 * 2)),
    }[tool]
    Path(FILE).write_text(build(random, start), "utf-8")
    last = 37 if tool == "kops" else 36
    return create(FILE), min(start + random.randint(1, 4), last)


def run_commands(model, step) -> None:
    if isinstance(model, Kops):
        model.release = parse_minor(step["tool_release"])
    if isinstance(model, CloudFormation | ClusterApi | Eksctl | Kops):
        variables = {"STACK": STACK, "WORKLOAD_KUBECONFIG": "workload"}
        done = run_in_shell(model.execute, step["commands"], variables)
        assert done.code == 0, done.output
        return
    shell = Shell(model.execute, {"STACK": STACK})
    for stage in step.get("stages") or [{"where": "workstation", "commands": step["commands"]}]:
        hosts = [None]
        if isinstance(model, Kubeadm):
            hosts = {
                "other-control-plane-nodes": model.control_plane[1:],
                "control-plane-nodes": model.control_plane,
                "worker-nodes": model.workers,
            }.get(stage["where"], model.control_plane[:1])
        for model.host in hosts:
            shell.variables["NODE"] = model.host
            for line in stage["commands"]:
                shell.run(line)


def plan_upgrade(run, target: int):
    done = run("upgrade", FILE, "--to", f"1.{target}", "--format", "json")
    assert done.code == 0, done.out + done.err
    return json.loads(done.out)


def assert_upgraded(model, target: int, manual: set[str]) -> None:
    versions = model.list_versions()
    assert {name for name, minor in versions.items() if minor != target} <= manual
    if isinstance(model, Eksctl | CloudFormation):
        releases = model.cluster.vpc_cni_releases
        assert all(new - old <= 1 for old, new in pairwise(releases)), releases
    # These groups have a custom AMI. The tools can upgrade everything else in the configurations.
    assert manual & versions.keys() <= {"hardened", "Own", "Edge"}


@pytest.mark.slow
# with 12, the AWS CLI updates an add-on of eksctl
@pytest.mark.long(except_for={"seed": [*range(6), 12]})
@pytest.mark.parametrize(("tool", "seed"), CASES)
def test_following_the_plan_upgrades_every_component(run, tool, seed):
    model, target = create_cluster(tool, seed)
    plan = plan_upgrade(run, target)
    manual = {each["name"] for each in plan.get("manual_steps", ())}
    for step in plan["steps"]:
        if step["diff"]:
            subprocess.run(["git", "apply", "-"], input=step["diff"], text=True, check=True)
        run_commands(model, step)
        model.check_skew(manual)
    assert_upgraded(model, target, manual)


@pytest.mark.long
@pytest.mark.parametrize("tool", ["eksctl", "cloudformation", "kubeadm"])
def test_planning_again_after_each_step_upgrades_every_component(run, tool):
    model, target = create_cluster(tool, 1)
    manual = set()
    while (plan := plan_upgrade(run, target))["steps"]:
        manual |= {each["name"] for each in plan.get("manual_steps", ())}
        assert run("upgrade", FILE, "--to", f"1.{target}", "--step", "1", "--in-place").code == 0
        run_commands(model, plan["steps"][0])
        model.check_skew(manual)
    assert_upgraded(model, target, manual)


@pytest.mark.long
@pytest.mark.parametrize(("tool", "create"), [("eksctl", Eksctl), ("capa", ClusterApi)])
def test_the_plan_of_a_design_upgrades_the_groups_that_an_export_renamed(run, tool, create):
    settings = {"provisioner.tool": tool, "provisioner.version": None, "kubernetes.version": "1.35"}
    for family in ("al2023", "bottlerocket"):
        design = answer_preset(
            "eks-standard", settings | {"nodes.pools[workers].image_family": family}
        )
        update_export_directory(writing.export(tool, design, bundled()), Path("out"), bundled())
    Path(FILE).write_text(write_design(design))
    exported = Path("out/eks-standard.yaml")
    exported.write_text(re.sub(r"VERSION-OF-[\w-]+", "v1.35.0", exported.read_text()))
    model = create(str(exported))
    run_commands(model, plan_upgrade(run, 36)["steps"][0])
    renamed = [v for name, v in model.list_versions().items() if re.search("-[0-9a-f]{5}$", name)]
    assert renamed == [36] * 3
