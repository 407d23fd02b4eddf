"""Terraform exports, planned and applied by OpenTofu with the real AWS provider."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Mapping
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.evaluate import Evaluation, evaluate
from advisor.formats.importer import import_file
from advisor.formats.live import LiveCluster, read_live
from advisor.formats.writing import Export, ExportFile, export
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.resources import ResourceKind
from advisor.rules import RuleBook
from tests.support import oracles
from tests.support.access_designs import OIDC, ROLES
from tests.support.aws_services import sign_in
from tests.support.dates import TODAY
from tests.support.exported_folders import write_export_directory
from tests.support.opentofu import OpenTofu, run_opentofu
from tests.support.oracles import Verdict
from tests.support.protected_designs import PROTECTIONS
from tests.support.takeover import list_check_errors, plan_takeover

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("tofu"),
]

_WORKERS = "nodes.pools[workers]"
DESIGNS: dict[str, tuple[str, Mapping[str, Any]]] = {
    **{name: (name, {}) for name in presets.names() if presets.load(name).control_plane.managed},
    "roles-and-oidc": ("eks-standard", {"identity.roles": list(ROLES), **OIDC}),
    "single-nat": ("eks-standard", {"network.nat.mode": "single"}),
    "regional-nat": ("eks-standard", {"network.nat.mode": "regional"}),
    "ipv6": ("eks-standard", {"network.ip_family": "ipv6", "load_balancing.target_type": "ip"}),
    "public-nodes": ("eks-standard", {"network.node_subnets": "public"}),
    "uneven-zones": ("eks-standard", {f"{_WORKERS}.max": 10}),
    "half-spot": ("eks-standard", {f"{_WORKERS}.spot_percent": 50}),
    "own-groups": (
        "eks-standard",
        {f"{_WORKERS}.kind": "self-managed", f"{_WORKERS}.max_pods": 50, f"{_WORKERS}.ssh": True},
    ),
    "own-spot-groups": (
        "eks-standard",
        {f"{_WORKERS}.kind": "self-managed", f"{_WORKERS}.spot_percent": 50},
    ),
    "one-group": ("eks-standard", {f"{_WORKERS}.group_per_zone": False}),
    "protected": ("eks-standard", {**PROTECTIONS, "network.flow_logs": True}),
    "existing-subnets": (
        "eks-standard",
        {
            "network.vpc_id": "vpc-0a1b2c3d",
            "network.subnets": [
                {
                    "zone": f"eu-central-1{letter}",
                    "role": "private",
                    "cidr": f"10.0.{i}.0/24",
                    "id": f"subnet-0a{i}",
                }
                for i, letter in enumerate("abc")
            ],
        },
    ),
}

PAID = {
    "aws_eks_cluster": ResourceKind.EKS_CLUSTER,
    "aws_nat_gateway": ResourceKind.NAT_GATEWAY,
    "aws_eip": ResourceKind.ELASTIC_IP,
    "aws_kms_key": ResourceKind.KMS_KEY,
}
"""Types of which a plan has as many as the bill."""

SAME = (
    "name", "kubernetes.version", "placement.region", "network.vpc_cidr", "network.cni",
    "control_plane.logs", "control_plane.support_type", "control_plane.deletion_protection",
    "control_plane.endpoint.public", "security.secrets_encryption", "identity.eks_auth_mode",
    "identity.pod_identity", "identity.irsa", "storage.ebs_csi", "autoscaling.engine",
)  # fmt: skip
"""Fields that a plan says as plainly as the design."""
OF_POOLS = ("kind", "instance_types", "min", "desired", "max", "spot_percent", "group_per_zone",
            "taints", "labels", "root", "imds", "ssh")  # fmt: skip


APPLIED = ["eks-standard", "eks-auto", "eks-private", "spot-saver", "single-nat", "own-spot-groups"]
"""Designs that are planned, applied and then taken over."""
PLANNED = [name for name in DESIGNS if name not in APPLIED]
"""Other designs that get a plan of their own, besides the shared plan of all designs."""


@cache
def evaluate_design(name: str) -> Evaluation:
    preset, changes = DESIGNS[name]
    design = paths.replace(presets.load(preset), {"provisioner.tool": "terraform", **changes})
    return evaluate(design, CATALOG, RULES, TODAY)


def export_design(name: str) -> Export:
    return export("terraform", evaluate_design(name).design, CATALOG)


@pytest.fixture(scope="module")
def verdicts(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Verdict]:
    exports = {name: export_design(name) for name in DESIGNS}
    valid = exports["eks-auto"]
    invalid_vpc = 'resource "aws_vpc" "invalid" {\n  cidr_block = "10.0.0.0/8"\n}\n'
    exports["invalid-cidr"] = replace(
        valid, files=(*valid.files, ExportFile("invalid.tf", invalid_vpc))
    )
    return oracles.terraform(exports, tmp_path_factory.mktemp("terraform"))


@pytest.mark.parametrize("name", DESIGNS)
def test_opentofu_accepts_and_plans_it(name: str, verdicts: dict[str, Verdict]) -> None:
    assert verdicts[name].accepted, verdicts[name].message


def test_the_provider_rejects_an_invalid_value(verdicts: dict[str, Verdict]) -> None:
    assert not verdicts["invalid-cidr"].accepted
    assert "between 16 and 28" in verdicts["invalid-cidr"].message


@pytest.mark.parametrize("name", DESIGNS)
def test_the_plan_creates_what_was_priced(name: str, verdicts: dict[str, Verdict]) -> None:
    listed = evaluate_design(name).plan.resources.items
    for kind, ours in PAID.items():
        priced = sum(each.quantity for each in listed if each.kind is ours)
        if ours is ResourceKind.NAT_GATEWAY and name == "regional-nat":
            priced = min(priced, 1)  # one gateway, paid in each zone
        assert verdicts[name].resources.get(kind, 0) == priced, kind


@pytest.mark.parametrize("name", PLANNED)
def test_the_plan_imports_as_the_design(name: str, tofu: OpenTofu, tmp_path: Path) -> None:
    write_export_directory(export_design(name), tmp_path)
    assert_imports_as(json.dumps(tofu.plan(tmp_path)), evaluate_design(name).design)


@pytest.mark.parametrize("name", APPLIED)
def test_the_applied_export_passes_check_and_can_be_taken_over(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    design, root = evaluate_design(name).design, tmp_path / "applied"
    write_export_directory(export_design(name), root)
    with run_opentofu() as tofu:  # a new account: variants of a preset use the same names
        (root / "plan.json").write_text(json.dumps(tofu.plan(root)), "utf-8")
        tofu.apply(root, "tfplan")
        (root / "state.json").write_text(tofu.run(root, "show", "-json").stdout, "utf-8")
        planned_errors = list_check_errors(root / "plan.json")
        for file in ("plan.json", "state.json", "terraform.tfstate"):
            assert_imports_as((root / file).read_text("utf-8"), design)
            assert list_check_errors(root / file) <= planned_errors, file
        assert not planned_errors
        tofu.run(root, "plan", "-detailed-exitcode")  # fails on drift

        if name == APPLIED[0]:
            assert_teardown_lifts_the_protection(tofu, root)

        sign_in(monkeypatch, tofu.aws_url)
        running = read_live(LiveCluster(design.name, design.placement.region), catalog=CATALOG)
        imported = plan_takeover(tofu, running.design, tmp_path / "takeover")
    resources = json.loads((root / "terraform.tfstate").read_text("utf-8"))["resources"]
    for kind in ("aws_eks_cluster", "aws_eks_node_group", "aws_eks_addon"):
        applied = [e for each in resources if each["type"] == kind for e in each["instances"]]
        assert imported[kind] == {each["attributes"]["id"] for each in applied}, kind
    assert list_check_errors(tmp_path / "takeover" / "plan.json") <= planned_errors


def assert_teardown_lifts_the_protection(tofu: OpenTofu, root: Path) -> None:
    destroy = ("plan", "-destroy", "-refresh=false")
    assert "prevent_destroy" in tofu.run(root, *destroy, check=False).stderr
    (copy,) = re.findall(r"^(cp .*) &&$", (root / "README.md").read_text("utf-8"), re.MULTILINE)
    subprocess.run(copy.split(), cwd=root, check=True)
    update = tofu.run(root, "plan", "-refresh=false", "-target=aws_eks_cluster.this").stdout
    assert re.search(r"deletion_protection += true -> false", update)
    tofu.run(root, *destroy)


def assert_imports_as(plan_or_state: str, design: Design) -> None:
    again = import_file(plan_or_state.encode(), "terraform.json", catalog=CATALOG).design
    for path in SAME:
        assert paths.get(again, path) == paths.get(design, path), path
    if '"aws_nat_gateway"' in plan_or_state:
        assert again.network.nat == design.network.nat
    pools = {pool.name: pool for pool in again.nodes.pools}
    for pool in design.nodes.pools:
        if pool.kind not in ("karpenter", "auto-mode", "fargate"):
            for field in OF_POOLS:
                assert getattr(pools[pool.name], field) == getattr(pool, field), (pool.name, field)
