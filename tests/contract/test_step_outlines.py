"""The steps of each kind of change, in their order: renew with UPDATE_GOLDEN=1 and read the diff.

Slower tests run these commands. This one notices at once if a step, a guard or a question goes.
"""

import os
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.formats import writing
from advisor.formats.steps.step import Consent, Phase, Prose
from tests.contract.test_tool_limits import AUTO_MODE, KARPENTER, WORKERS
from tests.support import existing_clusters
from tests.support.exported_folders import answer_preset

GOLDEN = Path(__file__).parents[1] / "golden" / "steps"
TYPES = {f"{WORKERS}.instance_types": ["m7i.2xlarge"]}
SIZES = {f"{WORKERS}.min": 3, f"{WORKERS}.desired": 3, f"{WORKERS}.max": 9}
DISK = {f"{WORKERS}.root.size_gib": 120}
RENAMED = {f"{WORKERS}.name": "apps"}
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True}
PREFIXES = {"network.prefix_delegation": True}
ENDPOINTS = {"network.endpoints": ["s3", "ecr.api"]}
PRIVATE_API = {"control_plane.endpoint.public": False, "control_plane.endpoint.private": True}
SETTINGS = {
    "control_plane.logs": ["api"],
    "control_plane.deletion_protection": False,
    "control_plane.endpoint.public_cidrs": ["192.88.99.128/25"],
    "load_balancing.scheme": "internal",
}
EKS, SELF_MANAGED = "eks-standard", "ha-kops"
SHARED = {
    "other nodes": (EKS, {}, TYPES | SIZES),
    "pod subnets": (EKS, {}, POD_SUBNETS),
    "cluster settings": (EKS, {}, SETTINGS),
}
TO_AND_FROM_NODE_POOLS = {
    "to Auto Mode": (EKS, {}, AUTO_MODE),
    "from Auto Mode": (EKS, AUTO_MODE, {}),
    "from Karpenter": (EKS, KARPENTER, {}),
}
EDITS = {
    "eksctl": SHARED
    | TO_AND_FROM_NODE_POOLS
    | {
        "a disk and the NAT mode": (EKS, {}, DISK | {"network.nat.mode": "single"}),
        "the pod network of Karpenter": (EKS, KARPENTER, KARPENTER | PREFIXES),
        "Auto Mode stays": (EKS, AUTO_MODE, AUTO_MODE | SETTINGS),
    },
    "cloudformation": SHARED
    | {
        "a disk and the sizes": (EKS, {}, DISK | SIZES),
        "Karpenter to Auto Mode": (EKS, KARPENTER, AUTO_MODE),
        "an add-on alone": (EKS, {}, {"load_balancing.domain": "shop.example.org"}),
        "self-managed nodes": (SELF_MANAGED, {}, DISK),
    },
    "terraform": SHARED
    | TO_AND_FROM_NODE_POOLS
    | {
        "a renamed group": (EKS, {}, RENAMED),
        "sizes without an autoscaler": (EKS, {}, SIZES | {"autoscaling.engine": "none"}),
    },
    "capa": SHARED
    | {
        "an endpoint goes": (EKS, ENDPOINTS, {"network.endpoints": []}),
        "a renamed group": (SELF_MANAGED, {}, RENAMED),
    },
    "kops": {
        "other nodes": (SELF_MANAGED, {}, TYPES | SIZES),
        "a private API": (SELF_MANAGED, PRIVATE_API, PRIVATE_API | SIZES),
        "a renamed group and etcd": (SELF_MANAGED, {}, RENAMED | {"etcd.backup.retention_days": 9}),
    },
    "kubeadm": {"other nodes": (SELF_MANAGED, {}, {f"{WORKERS}.labels": {"team": "shop"}})},
}
UPGRADES = {
    "eksctl": existing_clusters.EKSCTL
    + "fargateProfiles: [{name: jobs, selectors: [{namespace: jobs}]}]\n",
    "cloudformation": existing_clusters.CLOUDFORMATION,
    "kops": existing_clusters.KOPS,
}


MARKS = {Consent.NONE: "-", Consent.REVIEW: "?", Consent.PERSON: "!"}


def shorten(part, mark="$"):
    mark, text = (
        (MARKS[part.consent], part.text) if isinstance(part, Prose) else (mark, part.format())
    )
    return f"   {mark} {' '.join(text.split()[:7])[:80]}".rstrip()


def format_outline(procedure, phase=Phase.CHANGE):
    outline = [shorten(notice.prose) for notice in procedure.notices if phase is Phase.CHANGE]
    for step in procedure.select_steps(phase):
        kinds = [f"[{kind}]" for kind in ("once", "deletes", "connects") if getattr(step, kind)]
        heading = " ".join((step.label or "(not listed)", *kinds))
        outline += [f"{heading}: {step.command}".removesuffix(": ")]
        outline += [shorten(step.check, "if")] if step.check else []
        outline += map(shorten, step.parts)
    return "\n".join(outline) + "\n"


def compare_with_golden(name, text):
    path = GOLDEN / f"{name.replace(' ', '-').lower()}.txt"
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(text, encoding="utf-8")
    assert text == path.read_text(encoding="utf-8")


@pytest.mark.parametrize(("target", "edit"), [(t, edit) for t in EDITS for edit in EDITS[t]])
def test_the_steps_of_a_change(target, edit):
    preset, *changes = EDITS[target][edit]
    old, new = (writing.export(target, answer_preset(preset, each), bundled()) for each in changes)
    record = plan_export_update(old, None, bundled(), is_first=True).record
    update = plan_export_update(new, record, bundled(), is_first=False)
    procedure, lifecycle, *_ = update.export.folder_plan
    compare_with_golden(f"{target} {edit}", format_outline(procedure))
    for phase in (Phase.CREATION, Phase.CHANGE) if lifecycle else ():
        assert sum(step.connects for step in procedure.select_steps(phase)) == 1


@pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform", "kops"])
def test_the_steps_of_a_creation(target):
    design = answer_preset(SELF_MANAGED if target == "kops" else EKS, PRIVATE_API)
    first = plan_export_update(
        writing.export(target, design, bundled()), None, bundled(), is_first=True
    )
    procedure = first.export.folder_plan.procedure
    compare_with_golden(f"{target} creation", format_outline(procedure, Phase.CREATION))


@pytest.mark.parametrize("tool", UPGRADES)
def test_the_steps_of_an_upgrade(tool, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("shop.yaml").write_text(UPGRADES[tool])
    result = api.plan_upgrade(api.load("shop.yaml"), to="1.35")
    compare_with_golden(f"{tool} upgrade", format_outline(result.build_procedure(0)))
