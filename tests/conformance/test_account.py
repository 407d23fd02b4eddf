"""The real tools accept the tags, the boundary and the account ID, and apply them."""

from __future__ import annotations

import json
import subprocess

import pytest

from advisor.actions.step_scripts import ScriptSource
from advisor.catalog import bundled
from advisor.formats.importer import import_file
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.writing import export
from advisor.model import paths
from tests.support import oracles
from tests.support.account_designs import (
    ACCOUNT_ID,
    BOUNDARY,
    CASES,
    TAGS,
    add_account,
    build_complete_design,
    export_case,
)
from tests.support.exported_folders import ExportedFolder, list_text, write_export_directory
from tests.support.opentofu import run_opentofu
from tests.support.programs import require_program

pytestmark = [pytest.mark.conformance, pytest.mark.long]

SCRIPTS = ("preflight.sh", "prepare.sh", "addons/install.sh", "smoke.sh", "teardown.sh")
MOCK_ACCOUNT = "123456789012"
OTHER_ACCOUNT = "444455556666"
EKS_CASES = ("node groups", "auto mode", "karpenter", "private")


def test_eksctl_accepts_the_configs(tmp_path):
    cases = (case for case, target in CASES if target == "eksctl")
    exports = {case.replace(" ", "-"): export_case(case, "eksctl") for case in cases}
    verdicts = oracles.eksctl(exports, tmp_path)
    assert {name: each.message for name, each in verdicts.items() if not each.accepted} == {}


def test_kops_puts_the_tags_and_the_boundary_on_its_resources_and_addons(tmp_path):
    verdict = oracles.kops({"tagged": export_case("kops", "kops")}, tmp_path)["tagged"]
    assert verdict.accepted, verdict.message
    folder = tmp_path / "files" / "tagged"
    blocks = (folder / "kubernetes.tf").read_text().split('\nresource "')[1:]
    tagged = [block for block in blocks if '"KubernetesCluster"' in block]
    assert [block.split()[:2] for block in tagged if '"cost-center"' not in block] == []
    roles = [block for block in blocks if block.startswith('aws_iam_role"')]
    assert roles
    assert all(BOUNDARY in block for block in roles)
    for addon in ("aws-ebs-csi-driver", "aws-load-balancer-controller"):
        (file,) = folder.glob(f"data/aws_s3_object_*-addons-{addon}*")
        assert "cost-center=007" in file.read_text()


@pytest.mark.parametrize("case", EKS_CASES)
def test_cfn_lint_accepts_every_stack(case):
    texts = list_text(export_case(case, "cloudformation")).values()
    templates = [text for text in texts if "\nAWSTemplateFormatVersion" in text]
    assert len(templates) > 1
    assert [message for text in templates for message in oracles.cfn_lint(text)] == []


@pytest.mark.needs("tofu")
@pytest.mark.parametrize("case", EKS_CASES)
def test_each_resource_of_the_plan_that_the_provider_can_tag_has_the_tags(tmp_path, case):
    design = paths.replace(build_complete_design(case), {"account.id": MOCK_ACCOUNT})
    write_export_directory(export("terraform", design, bundled()), tmp_path)
    with run_opentofu() as tofu:
        tofu.run(tmp_path, "fmt", "-check", "-diff")
        plan = tofu.plan(tmp_path, "-var", 'tags={added="1"}')
    wanted, kinds = TAGS | {"added": "1", "Cluster": design.name}, set()
    for resource in plan["planned_values"]["root_module"]["resources"]:
        values, found = resource["values"], []
        if resource["mode"] == "managed" and "tags" in values:
            found.append(values["tags_all"])
        if "tag" in values:
            found.append({tag["key"]: tag["value"] for tag in values["tag"]})
        if "tag_specifications" in values:
            assert len(values["tag_specifications"]) == 3
            found += (each["tags"] for each in values["tag_specifications"])
        assert all(wanted.items() <= tags.items() for tags in found), resource["address"]
        assert values.get("permissions_boundary", BOUNDARY) == BOUNDARY, resource["address"]
        kinds |= {resource["type"]} if found else set()
    assert {"aws_eks_cluster", "aws_iam_role", "aws_eks_access_entry"} <= kinds
    read = import_file(json.dumps(plan).encode(), "plan.json", catalog=bundled()).design.account
    assert read == design.account.model_copy(update={"tags": TAGS | {"added": "1"}})


@pytest.mark.needs("tofu")
def test_opentofu_stops_in_another_account(tmp_path):
    write_export_directory(export_case("auto mode", "terraform"), tmp_path)
    with run_opentofu() as tofu, pytest.raises(AssertionError, match="account ID not allowed"):
        tofu.plan(tmp_path)


def test_every_script_stops_in_another_account_before_it_changes_anything(tmp_path):
    design = add_account("eks-auto", {"account.id": OTHER_ACCOUNT})
    folder = ExportedFolder(tmp_path, "cloudformation", design)
    step = Step("Create", [call_program("aws", "s3", "mb", "s3://a")])
    script = ScriptSource(design.name, Procedure([step]), {}, design=design).render()
    (folder.path / "edit.sh").write_text(script)
    (folder.path / "edit.sh").chmod(0o700)
    for name in (*SCRIPTS, "apply.sh", "change.sh", "edit.sh"):
        run = folder.run(name, EXPECTED_ACCOUNT_ID=ACCOUNT_ID)
        assert run.code == 1, name
        assert f"uses account {ACCOUNT_ID}, but account.id is {OTHER_ACCOUNT}." in run.output
        assert run.calls[-1].startswith("aws sts get-caller-identity"), name


@pytest.mark.needs("shellcheck")
def test_the_scripts_tag_what_they_create(tmp_path):
    changes = {"storage.efs": True, "observability.metrics": "managed-prometheus"}
    changes |= {"observability.log_encryption": True, "load_balancing.access_logs": True}
    folder = ExportedFolder(tmp_path, "eksctl", add_account("eks-auto", changes))
    assert "EXPECTED_ACCOUNT_ID is 1" in folder.run(SCRIPTS[0], EXPECTED_ACCOUNT_ID="1").output
    folder.toolbox.aws.efs_describe_file_systems = lambda *_: {"FileSystems": []}
    folder.toolbox.aws.logs_describe_log_groups = lambda *_: {"logGroups": []}
    runs = [folder.run(SCRIPTS[1])]
    del folder.toolbox.aws.efs_describe_file_systems
    runs.append(folder.run(SCRIPTS[2]))
    assert [run.code for run in runs] == [0, 0], runs[-1].output
    calls = [call for run in runs for call in run.calls if call.startswith("aws ")]
    verbs = ("create-", "request-", "deploy", "put-bucket-tagging")
    creations = [call for call in calls if call.split()[2].startswith(verbs)]
    assert {call.split()[1] for call in creations} == {
        "acm", "amp", "backup", "cloudformation", "ec2", "efs", "logs", "s3api"
    }  # fmt: skip
    assert [call for call in creations if "@platform a=b" not in call] == []
    assert not folder.run(SCRIPTS[1]).find("put-bucket-tagging")  # it would replace the user's
    command = [require_program("shellcheck"), "--external-sources", *SCRIPTS[1:3]]
    done = subprocess.run(command, cwd=folder.path, capture_output=True, text=True, check=False)
    assert done.stdout == ""
