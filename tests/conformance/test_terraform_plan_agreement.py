"""Checking a root module's files gives the same result as checking its real plan."""

import json

import pytest

from advisor import api
from tests.support import terraform_roots as roots
from tests.support.root_module import write_module

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu")]

ROOTS = {
    "local modules": roots.LOCAL_MODULES,
    "single NAT gateway": roots.LOCAL_MODULES | {"nat.auto.tfvars": "single_nat = true\n"},
    "existing VPC": roots.EXISTING_VPC,
}


def summarize(path):
    cluster = api.load(path, api.Context.create())
    design = cluster.design.model_dump(mode="json", exclude={"origin"})
    design["nodes"]["pools"].sort(key=lambda pool: pool["name"])
    design["network"]["subnets"].sort(key=lambda subnet: subnet["cidr"])
    findings = {each.rule for each in api.check(cluster).findings} - {"TF-008"}
    bill = cluster.evaluation.bill
    return design | {"findings": findings, "total": (bill.total, bill.is_lower_bound)}


@pytest.mark.parametrize("name", ROOTS)
def test_files_agree_with_their_plan(tofu, tmp_path, name):
    root = write_module(tmp_path / "root", ROOTS[name])
    plan = tmp_path / "plan.json"
    plan.write_text(json.dumps(tofu.plan(root)), "utf-8")
    assert summarize(root) == summarize(plan)


def test_targeted_plan_is_reported_as_partial(tofu, tmp_path):
    root = write_module(tmp_path / "root", roots.EXISTING_VPC)
    plan = tmp_path / "plan.json"
    planned = tofu.plan(root, "-target=module.cluster.aws_eks_cluster.this")
    plan.write_text(json.dumps(planned), "utf-8")
    summary = summarize(plan)
    assert "TF-011" in summary["findings"]
    assert summary["total"][1], "the total must be a lower bound"
