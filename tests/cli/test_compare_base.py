"""``compare --base``: a path against its version in git."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from advisor.report.summary import revision
from tests.cli.conftest import DESIGN, Run
from tests.cli.test_summaries import EKSCTL

pytestmark = pytest.mark.needs("git")

ROOT_MODULE = """\
provider "aws" { region = "eu-central-1" }
variable "nodes" { default = 3 }
module "cluster" {
  source = "../modules/cluster"
  nodes  = var.nodes
}
"""
MODULE = """\
variable "nodes" {}
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = "1.35"
}
resource "aws_eks_node_group" "web" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "web"
  instance_types  = ["m6i.large"]
  scaling_config {
    min_size     = 1
    desired_size = var.nodes
    max_size     = 20
  }
}
"""
TERRAFORM = {"infra/main.tf": ROOT_MODULE, "modules/cluster/main.tf": MODULE}


def git(*arguments: str) -> str:
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.com")
    return subprocess.run(
        ["git", *identity, *arguments], check=True, capture_output=True, text=True
    ).stdout


def write(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def commit(files: dict[str, str]) -> None:
    write(files)
    git("add", "--all")
    git("commit", "--quiet", "--allow-empty", "--message", "Change")


def compare(run: Run, *arguments: str) -> Any:
    done = run("compare", "--base", "HEAD", "--format", "json", *arguments)
    assert done.code in (0, 1), done.err
    return json.loads(done.out)


def list_changes(result: Any) -> dict[str, tuple[Any, Any]]:
    return {each["path"]: (each["old"], each["new"]) for each in result["changes"]}


@pytest.fixture(autouse=True)
def repository(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in [name for name in os.environ if name.startswith("GIT_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("GIT_CEILING_DIRECTORIES", str(tmp_path))
    folder = tmp_path / "repository"
    folder.mkdir()
    monkeypatch.chdir(folder)
    git("init", "--quiet")
    commit({"shop.yaml": EKSCTL})
    return folder


@pytest.mark.slow
def test_findings_that_the_base_has_do_not_fail(run: Run) -> None:
    write({"shop.yaml": f"# A comment moves every line.\n{EKSCTL}"})
    done = run("compare", "--base", "HEAD", "shop.yaml", "--fail-on", "advice")
    assert done.code == 0
    assert done.out.startswith("shop.yaml: no change in design, cost or findings since HEAD.")


@pytest.mark.slow
def test_the_comment_has_cost_findings_and_replacements(run: Run, repository: Path) -> None:
    changed = EKSCTL.replace("disableIMDSv1: false", "ssh: {allow: true}").replace("m5.x", "m5.2x")
    write({"shop.yaml": changed.replace("Single", "HighlyAvailable")})
    before = {file: file.read_bytes() for file in repository.rglob("*") if file.is_file()}
    arguments = ("compare", "--base", "HEAD", "shop.yaml", "--environment", "production")
    done = run(*arguments, "--format", "markdown")
    assert done.code == 0
    assert done.out.startswith(revision.COMMENT_MARKER)
    assert "/month more" in done.out
    assert "does better in 1 failure scenario (NAT gateway fails)" in done.out
    assert "may differ in 1 failure scenario (AZ down)" in done.out, "its outcome is unknown now"
    assert "| NAT gateway fails | workloads down | workloads degraded |" in done.out
    assert "min/yr" not in done.out
    assert "(requires a replacement node group)" in done.out
    resolved = done.out.partition("**Resolved findings**")[2]
    assert "NODE-013" in resolved
    assert "NET-021" in resolved
    assert {f: f.read_bytes() for f in repository.rglob("*") if f.is_file()} == before


@pytest.mark.slow
def test_a_known_finding_on_another_node_group_is_new(run: Run) -> None:
    group = EKSCTL.partition("managedNodeGroups:\n")[2].replace("general", "batch")
    write({"shop.yaml": EKSCTL + group})
    done = run("compare", "--base", "HEAD", "shop.yaml", "--fail-on", "warning")
    assert done.code == 1
    assert 'session token. This change concerns "batch".' in " ".join(done.out.split())
    assert 'Node group "batch": absent -> added' in done.out
    assert run("compare", "--base", "HEAD", "shop.yaml", "--fail-on", "never").code == 0


@pytest.mark.slow
def test_an_irreversible_change_of_a_design_is_named(run: Run) -> None:
    commit({"prod.yaml": DESIGN})
    write({"prod.yaml": DESIGN.replace("10.0.0.0/16", "10.1.0.0/16")})
    output = " ".join(run("compare", "--base", "HEAD", "prod.yaml").out.split())
    change = "VPC CIDR: 10.0.0.0/16 -> 10.1.0.0/16 (requires a new cluster). Irreversible:"
    assert f"Replaced or irreversible {change}" in output


@pytest.mark.slow
def test_a_waived_finding_is_not_resolved(run: Run) -> None:
    commit({"prod.yaml": DESIGN})
    rule = json.loads(run("check", "prod.yaml", "--format", "json").out)["findings"][0]["rule"]
    waiver = f"waivers: [{{rule: {rule}, reason: Accepted, who: me, until: '2999-01-01'}}]\n"
    write({"prod.yaml": DESIGN + waiver})
    result = compare(run, "prod.yaml")
    assert result["resolved_findings"] == []
    assert [each["rule"] for each in result["unchecked_findings"]] == [rule]


@pytest.mark.slow
def test_modules_and_variables_come_from_the_revision(
    run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    commit(TERRAFORM | {"infra/prod.tfvars": "nodes = 4\n"})
    write({"infra/prod.tfvars": "nodes = 6\n"})
    write({"modules/cluster/main.tf": MODULE.replace("m6i.large", "m6i.xlarge")})
    expected = {
        "nodes.pools[web].instance_types": (["m6i.large"], ["m6i.xlarge"]),
        "nodes.pools[web].desired": (4, 6),
    }
    for var_file in ("prod.tfvars", "infra/prod.tfvars"):
        assert list_changes(compare(run, "infra", "--var-file", var_file)) == expected
    monkeypatch.chdir("infra")
    assert list_changes(compare(run, ".", "--var-file", "prod.tfvars")) == expected


@pytest.mark.slow
def test_an_untracked_variables_file_applies_to_both_versions(run: Run) -> None:
    commit(TERRAFORM)
    write({"infra/terraform.tfvars": "nodes = 5\n"})
    result = compare(run, "infra")
    assert result["status"] == "unchanged"
    assert "used for both versions: infra/terraform.tfvars" in result["input_warnings"][0]
    git("add", "infra")
    assert list_changes(compare(run, "infra")) == {"nodes.pools[web].desired": (3, 5)}


@pytest.mark.slow
def test_a_link_is_followed_within_the_revision(run: Run) -> None:
    Path("link.yaml").symlink_to("shop.yaml")
    commit({})
    write({"shop.yaml": EKSCTL.replace("maxSize: 9", "maxSize: 12")})
    assert list_changes(compare(run, "link.yaml")) == {"nodes.pools[general].max": (9, 12)}


@pytest.mark.slow
def test_clusters_in_one_file_are_matched_by_name(run: Run) -> None:
    cluster = "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: NAME}\nspec: {}\n"
    clusters = {name: cluster.replace("NAME", name) for name in ("a", "b", "c")}
    commit({"all.yaml": f"{clusters['a']}---\n{clusters['b']}"})
    write({"all.yaml": f"{clusters['b']}---\n{clusters['c']}"})
    lines = run("compare", "--base", "HEAD", "all.yaml", "--format", "json").out.splitlines()
    assert {each["source"]: each["status"] for each in map(json.loads, lines)} == {
        "all.yaml#a": "deleted",
        "all.yaml#b": "unchanged",
        "all.yaml#c": "added",
    }


@pytest.mark.slow
def test_every_finding_of_a_new_file_is_new(run: Run) -> None:
    write({"new.yaml": EKSCTL})
    done = run("compare", "--base", "HEAD", "new.yaml", "--fail-on", "warning")
    assert done.code == 1
    assert done.out.startswith("new.yaml is new since HEAD.")


@pytest.mark.slow
def test_a_deleted_file_or_folder_passes(run: Run) -> None:
    commit(TERRAFORM)
    Path("shop.yaml").unlink()
    shutil.rmtree("infra")
    done = run("compare", "--base", "HEAD", "shop.yaml", "infra/", "--fail-on", "advice")
    assert done.code == 0
    assert "shop.yaml was deleted." in done.out
    assert "infra/ was deleted." in done.out


@pytest.mark.slow
def test_a_broken_base_is_reported_without_the_temporary_folder(run: Run) -> None:
    commit({"prod.yaml": "name: [\n"})
    write({"prod.yaml": DESIGN})
    output = " ".join(run("compare", "--base", "HEAD", "prod.yaml").out.split())
    assert "prod.yaml cannot be read at HEAD." in output
    assert "At the base revision: prod.yaml" in output


def test_a_path_in_neither_version_is_an_error(run: Run) -> None:
    done = run("compare", "--base", "HEAD", "ha-kops")
    assert done.code == 2
    assert "Cannot find a cluster at ha-kops, now or at HEAD." in done.err


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "base", ["", "--all", "nope", "HEAD..HEAD", "^HEAD", "HEAD:shop.yaml", "a\nb"]
)
def test_a_base_that_is_no_commit_is_an_error(run: Run, base: str) -> None:
    done = run("compare", f"--base={base}", "shop.yaml")
    assert done.code == 2
    assert "revision" in done.err


def test_a_shallow_clone_says_how_to_fetch(run: Run, repository: Path) -> None:
    commit({})
    git("clone", "--quiet", "--depth", "1", repository.as_uri(), "../shallow")
    done = run("compare", "--base", "HEAD~1", "../shallow/shop.yaml")
    assert done.code == 2
    assert "git fetch --unshallow" in done.err


def test_a_path_outside_a_repository_is_an_error(run: Run) -> None:
    write({"../plain/shop.yaml": EKSCTL})
    done = run("compare", "--base", "HEAD", "../plain/shop.yaml")
    assert done.code == 2
    assert "Cannot find a git repository" in done.err


def test_fail_on_requires_a_base(run: Run) -> None:
    assert "requires --base" in run("compare", "dev", "ha-kops", "--fail-on", "error").err


@pytest.mark.slow
@pytest.mark.parametrize("limit", [2_000, 300])
def test_a_long_comment_is_shortened(run: Run, monkeypatch: pytest.MonkeyPatch, limit: int) -> None:
    monkeypatch.setattr(revision, "MAX_COMMENT_LENGTH", limit)
    write({"old.yaml": run("designs", "show", "2018-kops").out})
    output = run("compare", "--base", "HEAD", "old.yaml", "--format", "markdown").out
    assert len(output) <= limit
    assert "to fit the comment size limit" in output


@pytest.mark.slow
def test_user_text_stays_text_in_the_comment(run: Run) -> None:
    commit({"prod.yaml": DESIGN})
    write({"prod.yaml": f'{DESIGN}title: "<b>@team</b>\\n# [a](b)"\n'})
    output = run("compare", "--base", "HEAD", "prod.yaml", "--format", "markdown").out
    assert "team" in output
    assert not any(text in output for text in (" <b>", "@team", "\n# ", " [a](b)"))


@pytest.mark.slow
@pytest.mark.parametrize(("name", "address"), [("cart", "cart"), ("shop", "c.yaml")])
def test_each_eksctl_file_of_a_folder_is_a_cluster(run: Run, name: str, address: str) -> None:
    second = EKSCTL.replace("shop", name)
    commit({"ek/a.yaml": EKSCTL, "ek/c.yaml": second})
    write({"ek/c.yaml": second.replace("maxSize: 9", "maxSize: 12")})
    lines = run("compare", "--base", "HEAD", "ek", "--format", "json").out.splitlines()
    unchanged, changed = map(json.loads, lines)
    assert unchanged["status"] == "unchanged"
    assert changed["source"] == f"ek#{address}"
    assert list_changes(changed) == {"nodes.pools[general].max": (9, 12)}
    checked = run("check", "ek").out
    assert "ek/a.yaml:" in checked
    assert "ek/c.yaml:" in checked


def test_a_folder_whose_files_moved_is_not_deleted(run: Run) -> None:
    commit({"ek/a.yaml": EKSCTL})
    Path("ek/prod").mkdir()
    git("mv", "ek/a.yaml", "ek/prod")
    done = run("compare", "--base", "HEAD", "ek")
    assert done.code == 0
    assert "no change in design, cost or findings" in done.out


@pytest.mark.slow
@pytest.mark.parametrize("names", [["prod"], ["prod", "dev"]])
def test_root_modules_below_the_folder_are_compared(run: Run, names: list[str]) -> None:
    commit({f"infra/{name}/main.tf": MODULE for name in names})
    done = run("compare", "--base", "HEAD", "infra/")
    assert done.code == 0
    titles = ", ".join(f"infra/{name}" for name in sorted(names))
    assert done.out.startswith(f"{titles}: no change in design, cost or findings")


@pytest.mark.slow
def test_a_variables_file_that_the_base_lacks_is_named(run: Run) -> None:
    commit(TERRAFORM)
    write({"infra/prod.tfvars": "nodes = 6\n"})
    git("add", "infra")
    output = run("compare", "--base", "HEAD", "infra", "--var-file", "prod.tfvars").out
    assert "--var-file prod.tfvars does not exist at HEAD" in output


@pytest.mark.slow
@pytest.mark.parametrize(("folder", "title"), [(".", "shop"), ("ek", "ek")])
def test_the_current_folder_has_a_name_in_the_comment(
    run: Run, monkeypatch: pytest.MonkeyPatch, folder: str, title: str
) -> None:
    Path("shop.yaml").unlink()
    commit({f"{folder}/a.yaml": EKSCTL})
    monkeypatch.chdir(folder)
    output = run("compare", "--base", "HEAD", ".", "--format", "markdown").out
    assert f"### {title}\n\n{title}: no change" in output
    assert compare(run, ".")["source"] == "."


ENVIRONMENTS = TERRAFORM | {
    "infra/env/prod.tfvars": "nodes = 12\n",
    "infra/env/qa.tfvars": "nodes = 2\n",
}
REMOTE_CLUSTER = 'module "eks" {\n  source = "git::https://example.com/eks.git"\n  nodes = 3\n}\n'


def compare_all(run: Run, *arguments: str, code: int = 0) -> dict[str, Any]:
    done = run("compare", "--base", "HEAD", "--format", "json", "--fail-on", "never", *arguments)
    assert done.code == code, done.err
    results = map(json.loads, done.out.splitlines())
    return {result["source"].partition("#")[2]: result for result in results}


def list_statuses(results: dict[str, Any]) -> dict[str, str]:
    return {name: result["status"] for name, result in results.items()}


@pytest.mark.slow
def test_environments_and_cluster_files_are_changed_added_and_deleted(run: Run) -> None:
    commit(ENVIRONMENTS)
    write({"infra/env/prod.tfvars": "nodes = 18\n", "infra/env/dev.tfvars": "nodes = 1\n"})
    Path("shop.yaml").unlink()
    results = compare_all(run, ".")
    assert list_statuses(results) == {
        "infra@dev": "added",
        "infra@prod": "changed",
        "infra@qa": "unchanged",
        "shop.yaml": "deleted",
    }
    assert list_changes(results["infra@prod"]) == {"nodes.pools[web].desired": (12, 18)}
    assert "k8s-advisor-" not in json.dumps(results), "the temporary folder is never named"


def test_deleting_the_only_cluster_of_a_folder_is_reported(run: Run) -> None:
    Path("shop.yaml").unlink()
    assert compare(run, ".")["status"] == "deleted"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text", "matters"),
    [
        ("payments/main.tf", REMOTE_CLUSTER, True),
        ("network/main.tf", 'resource "aws_nat_gateway" "a" { count = 3 }\n', True),
        ("config/sizes.json", '{"nodes": 3}\n', True),
        (".github/workflows/apply.yml", "env: {TF_VAR_nodes: 3}\n", True),
        (".github/workflows/lint.yml", "jobs: 3\n", False),
        ("dns/main.tf", 'resource "aws_route53_record" "a" { ttl = 3 }\n', False),
        ("README.md", "EKS with 3 nodes\n", False),
    ],
)
def test_a_change_that_was_not_read_is_never_no_change(
    run: Run, name: str, text: str, matters: bool
) -> None:
    commit({name: text})
    write({name: text.replace("3", "40")})
    result = compare(run, ".")
    assert result["status"] == ("incomplete" if matters else "unchanged")
    assert result["unread_changes"] == ([name] if matters else [])
    comment = run("compare", "--base", "HEAD", ".", "--format", "markdown").out
    assert ("no change" in comment, "Changed, but not read" in comment) == (not matters, matters)


@pytest.mark.slow
def test_a_file_with_only_a_new_timestamp_has_not_changed(run: Run) -> None:
    commit({"sizes.json": "{}"})
    os.utime("sizes.json", (1, 1))
    assert compare(run, ".")["status"] == "unchanged"


@pytest.mark.slow
def test_an_edit_for_a_module_that_is_not_downloaded_is_not_no_change(run: Run) -> None:
    call = 'module "gpu" {\n  source = "example/nodes/aws"\n  size = 3\n}\n'
    commit(TERRAFORM | {"infra/gpu.tf": call})
    write({"infra/gpu.tf": call.replace("3", "40")})
    assert "but may affect module.gpu" in " ".join(
        run("compare", "--base", "HEAD", "infra").out.split()
    )


@pytest.mark.slow
def test_a_deployment_that_breaks_is_not_deleted_and_hides_no_other(run: Run) -> None:
    commit(ENVIRONMENTS)
    write({"shop.yaml": f"{EKSCTL}oops: [\n", "infra/env/prod.tfvars": "nodes = 18\n"})
    assert list_statuses(compare_all(run, ".", code=2)) == {
        "infra@prod": "changed",
        "infra@qa": "unchanged",
        "shop.yaml": "unreadable",
    }


@pytest.mark.slow
def test_a_new_limit_of_a_node_pool_is_a_change(run: Run) -> None:
    text = "apiVersion: karpenter.sh/v1\nkind: NodePool\nmetadata: {name: a}\n"
    text += "spec: {limits: {cpu: 40}}\n"
    commit({"apps/pool.yaml": text})
    write({"apps/pool.yaml": text.replace("40", "400")})
    assert list_changes(compare(run, "."))["NodePool[a].limits.cpu"] == ("40", "400")


@pytest.mark.slow
def test_a_new_version_of_an_add_on_is_a_change(run: Run) -> None:
    text = f"{EKSCTL}addons: [{{name: coredns, version: v1.12.4-eksbuild.1}}]\n"
    commit({"shop.yaml": text})
    write({"shop.yaml": text.replace("12.4", "13.1")})
    versions = ("v1.12.4-eksbuild.1", "v1.13.1-eksbuild.1")
    assert list(list_changes(compare(run, "shop.yaml")).values()) == [versions]


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [("1.33", "1.34"), ("1.34", "1.35")])
def test_a_node_group_upgrade_is_a_change(run: Run, old: str, new: str) -> None:
    module = MODULE.replace("  instance_types", '  version = "%s"\n  instance_types')
    commit(TERRAFORM | {"modules/cluster/main.tf": module % old})
    write({"modules/cluster/main.tf": module % new})
    changes = list_changes(compare(run, "infra"))
    assert changes == {"nodes.pools[web].kubernetes_version": (old, new)}


@pytest.mark.long
def test_advice_for_production_changes_neither_the_status_nor_the_exit_code(run: Run) -> None:
    redundant = EKSCTL + "vpc: {nat: {gateway: HighlyAvailable}}\n"
    commit({"shop.yaml": redundant})
    write({"shop.yaml": f"# Reviewed\n{redundant}"})
    assert compare(run, "shop.yaml")["status"] == "unchanged"
    write({"shop.yaml": redundant.replace("HighlyAvailable", "Single")})
    result = compare(run, "shop.yaml")
    advice = [each["rule"] for each in result["new_findings"] if each.get("assumes_production")]
    assert advice == [each["rule"] for each in result["new_findings"]] == ["NET-021"]
    gate = ("compare", "--base", "HEAD", "shop.yaml", "--fail-on")
    assert [run(*gate, level).code for level in ("error", "warning", "advice")] == [0, 0, 0]
    assert run(*gate, "warning", "--environment", "production").code == 1
    commit({})
    write({"shop.yaml": f"# Reviewed\n{Path('shop.yaml').read_text()}"})
    assert compare(run, "shop.yaml")["status"] == "unchanged"
    assert run(*gate, "advice").code == 0


NETWORK_ACL = """
variable "action" { default = "allow" }
resource "aws_network_acl_rule" "egress" { rule_action = var.action }
"""
NETWORK_STACK = """\
AWSTemplateFormatVersion: "2010-09-09"
Parameters: {Action: {Type: String, Default: allow}}
Resources:
  Cluster: {Type: AWS::EKS::Cluster, Properties: {Name: shop}}
  Egress: {Type: AWS::EC2::NetworkAclEntry, Properties: {RuleAction: !Ref Action}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "text", "resource"),
    [
        (
            "net/main.tf",
            MODULE.replace("var.nodes", "2") + NETWORK_ACL,
            "aws_network_acl_rule.egress",
        ),
        ("net/stack.yaml", NETWORK_STACK, "Egress"),
        ("net/shop.yaml", EKSCTL + "vpc: {securityGroup: sg-allow}\n", "vpc"),
    ],
    ids=["terraform", "cloudformation", "eksctl"],
)
def test_changed_network_resources_are_named(run: Run, file: str, text: str, resource: str) -> None:
    commit({file: text})
    write({file: f"# A comment\n{text}"})
    assert compare(run, file)["network_changes"] == []
    write({file: text.replace("allow", "deny")})
    output = run("compare", "--base", "HEAD", file).out
    assert f"{resource}: changed" in output
    assert "no change" not in output


TWO_ZONES = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: depot, region: eu-central-1, version: "1.35"}
availabilityZones: [eu-central-1a, eu-central-1b]
managedNodeGroups:
  - {name: web, instanceType: m6i.large, desiredCapacity: 4, privateNetworking: true}
"""


@pytest.mark.slow
def test_a_finding_that_the_running_cluster_keeps_is_not_resolved(run: Run) -> None:
    commit({"shop.yaml": TWO_ZONES})
    write({"shop.yaml": TWO_ZONES + "vpc: {nat: {gateway: HighlyAvailable}}\n"})
    result = compare(run, "shop.yaml", "--environment", "production")
    assert [change["how"] for change in result["changes"]] == ["manual"]
    assert [finding["rule"] for finding in result["unapplied_findings"]] == ["NET-021"]
    assert result["resolved_findings"] == []


NAMED_GROUP = """\
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties: {Name: shop, Version: "1.35", RoleArn: arn, ResourcesVpcConfig: {SubnetIds: [a, b]}}
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodegroupName: web
      NodeRole: role
      Subnets: [a, b]
      InstanceTypes: [m5.large]
"""


@pytest.mark.long
@pytest.mark.parametrize(
    ("edited", "risk"),
    [
        (NAMED_GROUP.replace("m5.", "m6a."), "fails unless you also change NodegroupName"),
        (NAMED_GROUP + "      LaunchTemplate: {Id: lt-1}\n", "cannot add or remove the launch"),
    ],
    ids=["same-name", "first-launch-template"],
)
def test_stack_update_that_would_fail_is_named(run, edited, risk):
    commit({"stack.yaml": NAMED_GROUP})
    write({"stack.yaml": edited})
    assert risk in compare(run, "stack.yaml")["risks"][0]
    for form in ("text", "markdown"):
        shown = run("compare", "--base", "HEAD", "--format", form, "stack.yaml").out
        assert risk in " ".join(shown.split())
