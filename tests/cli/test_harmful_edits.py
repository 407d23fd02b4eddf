"""``advise``, ``fix`` and ``upgrade`` agree on what a fix is, and on what an edit loses."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from tests.support.existing_clusters import EKSCTL, EKSCTL_DATABASE, TERRAFORM
from tests.support.step_scripts import find_scripts
from tests.support.terraform_roots import PUBLIC_MODULES

pytestmark = pytest.mark.slow

ERASES = "nodes of db erases 1,875 GB of instance store"
DATABASE_GROUP = (
    TERRAFORM[TERRAFORM.index('resource "aws_eks_node_group"') :]
    .replace('"web"', '"db"')
    .replace("m6i.large", "i4i.2xlarge")
)


def write(text):
    file = Path("shop.yaml" if text.startswith("apiVersion") else "infra/main.tf")
    file.parent.mkdir(exist_ok=True)
    file.write_text(text)
    return file.parts[0]


def unwrap(text):
    return " ".join(text.split())


def plan(run, reference, *options):
    return json.loads(run("upgrade", reference, "--to", "1.35", "--format", "json", *options).out)


@pytest.mark.long
@pytest.mark.parametrize("text", [EKSCTL, EKSCTL + EKSCTL_DATABASE, TERRAFORM])
def test_exactly_the_marked_findings_are_fixed(run, text):
    reference = write(text)
    marked = set(re.findall(r"([A-Z]+-\d+)\s+\[\*\]", run("check", reference).out))
    assert marked
    for command in (("advise", "--warnings"), ("fix",)):
        result = json.loads(run(*command, reference, "--format", "json").out)
        assert {fix["rule"] for fix in result["fixed"]} == marked
        assert "1.35" not in result["diff"]
        (upgrade,) = (left for left in result["left"] if left["rule"] == "UPG-002")
        assert "k8s-advisor upgrade" in upgrade["reason"]


@pytest.mark.long
def test_fix_writes_cluster_files_only_in_place(run):
    reference = write(EKSCTL)
    preview = run("fix", reference)
    assert "+    privateAccess: true" in preview.out
    assert Path(reference).read_text() == EKSCTL
    assert run("fix", reference, "--in-place", "--dry-run").code == 2
    assert run("fix", reference, "--in-place").out == preview.out
    assert "privateAccess: true" in Path(reference).read_text()


@pytest.mark.long
@pytest.mark.parametrize("command", ["advise", "fix"])
@pytest.mark.parametrize("text", [EKSCTL, TERRAFORM])
def test_a_named_upgrade_is_the_first_step_of_the_plan(run, command, text):
    reference = write(text.replace("1.34", "1.33"))
    done = run(command, reference, "--rule", "UPG-002")
    assert done.out == run("upgrade", reference, "--step", "1").out
    assert re.search(r'^\+.*"1\.34"', done.out, re.MULTILINE)
    assert "more upgrade steps are needed" in unwrap(done.err)
    assert "kubectl get nodes" in done.err


@pytest.mark.long
def test_a_saved_import_gets_the_autoscaler_of_the_first_step(run):
    run("import", write(EKSCTL), "-o", "design.yaml")
    design = Path("design.yaml")
    text = re.sub(r"(?m)^autoscaling:\n(  .*\n)*", "", design.read_text())
    design.write_text(
        text
        + 'autoscaling:\n  engine: cluster-autoscaler\n  cluster_autoscaler: {version: "1.34"}\n'
    )
    done = run("fix", "design.yaml", "--rule", "UPG-002", "--dry-run", "--format", "json")
    changes = {c["path"]: c["new"] for c in json.loads(done.out)["fixed"][0]["changes"]}
    assert changes == {
        "kubernetes.version": "1.35",
        "autoscaling.cluster_autoscaler.version": "1.35",
    }


@pytest.mark.parametrize("command", [("advise", "--warnings"), ("fix",)])
def test_a_fix_that_erases_disks_is_made_only_by_name_and_without_a_delete_command(run, command):
    reference = write(EKSCTL + EKSCTL_DATABASE)
    unnamed = run(*command, reference)
    assert "name: db-" not in unnamed.out
    assert f"{ERASES} on each; apply it with --rule SEC-004" in unwrap(unnamed.err)
    named = run(command[0], reference, "--rule", "SEC-004")
    assert "name: db-2" in named.out
    assert unwrap(named.err).startswith(f"Data loss: replacing the {ERASES}")
    assert "eksctl create nodegroup" in named.err
    assert "eksctl delete" not in named.err


@pytest.mark.parametrize(
    "text",
    [
        EKSCTL + EKSCTL_DATABASE,
        EKSCTL + EKSCTL_DATABASE.removeprefix("nodeGroups:\n"),
        f"{TERRAFORM}\n{DATABASE_GROUP}",
    ],
)
def test_an_upgrade_leaves_a_group_with_local_disks_to_the_user(run, text):
    reference = write(text)
    result = plan(run, reference)
    (manual,) = (step for step in result["manual_steps"] if step["name"] == "db")
    assert ERASES in manual["how"]
    (step,) = result["steps"]
    assert step["risks"] == [manual["how"]]
    assert not re.search(r"\bdb\b", " ".join(step["commands"]))
    run("upgrade", reference, "--to", "1.35", "--step", "1", "--in-place")
    edited = Path(reference if reference.endswith("yaml") else "infra/main.tf").read_text()
    assert edited != text
    assert edited.endswith(text[text.index('"db"' if "resource" in text else "name: db") :])


def test_an_upgrade_says_when_a_group_with_local_disks_follows_the_cluster(run):
    follows = DATABASE_GROUP.replace(
        "  ami_type", "  version = aws_eks_cluster.this.version\n  ami_type"
    )
    (step,) = plan(run, write(f"{TERRAFORM}\n{follows}"))["steps"]
    assert "applying a step replaces its nodes" in step["risks"][0]


def plan_kops_upgrade(run, version, database_type):
    """Return the name of a worker group, and the commands for the next minor version."""
    text = run("export", "kops", "ha-kops").out
    worker = next(part for part in text.split("\n---\n") if "role: Node" in part)
    name = re.search(r"(?m)^  name: (\S+)", worker)[1]
    database = re.sub(r"machineType: \S+", f"machineType: {database_type}", worker)
    database = database.replace(name, "db")
    database = re.sub(r"(?m)^  mixedInstancesPolicy:\n(    .*\n)*", "", database)
    text = re.sub(r"kubernetesVersion: \S+", f"kubernetesVersion: {version}.0", text)
    Path("shop.yaml").write_text(f"{text}---\n{database}\n")
    done = run("upgrade", "shop.yaml", "--format", "json", "--to", f"1.{int(version[2:]) + 1}")
    return name, [line for step in json.loads(done.out)["steps"] for line in step["commands"]]


@pytest.mark.parametrize(("version", "prunes"), [("1.23", False), ("1.29", True)])
def test_an_upgrade_prunes_last_if_its_kops_has_the_option(run, version, prunes):
    _, commands = plan_kops_upgrade(run, version, "m5.large")
    assert [line for line in commands if "--prune" in line] == ([commands[-2]] if prunes else [])


@pytest.mark.parametrize("version", ["1.29", "1.34"])
def test_kops_rolls_only_the_groups_without_local_disks(run, version):
    name, commands = plan_kops_upgrade(run, version, "i4i.2xlarge")
    rolls = [line for line in commands if re.match("kops (rolling-update|reconcile)", line)]
    assert rolls
    assert all("--instance-group" in line and not re.search(r"\bdb\b", line) for line in rolls)
    assert name in rolls[-1]
    assert not any("--prune" in line for line in commands)
    text = run("upgrade", "-v", "shop.yaml", "--to", f"1.{int(version[2:]) + 1}").out
    text += "".join(script.read_text() for script in find_scripts(text))
    assert "--prune" in text, "a remark gives the command for later"


@pytest.mark.long
def test_a_step_that_moves_another_cluster_is_not_written(run):
    shared = TERRAFORM.replace('"1.34"', "local.version") + '\nlocals {\n  version = "1.34"\n}\n'
    cluster = shared[
        shared.index('resource "aws_eks_cluster"') : shared.index('resource "aws_eks_node')
    ]
    text = shared + cluster.replace('"this"', '"prod"').replace('"shop"', '"prod"')
    arguments = (write(text), "--cluster", "aws_eks_cluster.this")
    for options in (("--step", "1", "--in-place"), ("-o", "steps"), ()):
        done = run("upgrade", *arguments, *options)
        assert done.code == 1
        assert "edit also changes aws_eks_cluster.prod" in unwrap(done.out + done.err)
    assert not run("advise", *arguments, "--rule", "UPG-002", "--in-place").out
    assert Path("infra/main.tf").read_text() == text
    assert not Path("steps").exists()


@pytest.mark.long
def test_a_root_module_stands_for_its_environments_unless_one_is_selected(run):
    write(
        TERRAFORM.replace("max_size     = 6", "max_size = var.most")
        + 'variable "most" { default = 6 }\n'
    )
    for name in ("dev", "prod"):
        Path(f"infra/{name}.tfvars").write_text("most = 9\n")
    whole = run("upgrade", "infra", "--step", "1")
    assert whole.code == 0
    assert "also used by" in unwrap(whole.err)
    selected = run("upgrade", "infra", "--var-file", "dev.tfvars", "--step", "1")
    assert selected.code == 1
    assert re.search("edit also changes .*prod", unwrap(selected.err))


def test_a_long_roll_gets_a_longer_timeout(run):
    large = re.sub(
        r"(desired_size|max_size|desiredCapacity|maxSize)(\W+)\d+",
        r"\g<1>\g<2>85",
        f"{EKSCTL}\0{TERRAFORM}",
    )
    config, module = large.split("\0")
    (step,) = plan(run, write(config))["steps"]
    assert any(
        line.endswith("--kubernetes-version 1.35 --timeout 15h") for line in step["commands"]
    )
    (step,) = plan(run, write(module))["steps"]
    assert re.search(r'\+ +timeouts \{\n\+ +update = "15h"', step["diff"])
    assert "timeouts" not in plan(run, write(TERRAFORM))["steps"][0]["diff"]


def advise(run, *arguments):
    return json.loads(run("advise", *arguments, "--format", "json").out)


def find_reason(result, rule):
    (reason,) = (left["reason"] for left in result["left"] if rule in left["rule"])
    return reason


def test_a_pinned_node_group_is_upgraded_only_by_name(run):
    reference = write(TERRAFORM.replace("  ami_type", '  version         = "1.30"\n  ami_type'))
    unnamed = advise(run, reference)
    assert "1.30" not in "".join(re.findall(r"(?m)^-.*", unnamed["diff"]))
    assert "version of web is upgraded; apply it with --rule" in find_reason(unnamed, "UPG-003")
    named = advise(run, reference, "--rule", "UPG-003")
    assert '-  version         = "1.30"' in named["diff"]
    assert [loss["kind"] for loss in named["losses"]] == ["version"]


@pytest.mark.long
def test_replacing_a_node_group_that_is_behind_is_not_safe(run):
    older = TERRAFORM.replace("m6i.large", "m5.2xlarge")
    assert "pinned version" not in run("explore", write(older)).out
    reference = write(older.replace("  ami_type", '  version         = "1.33"\n  ami_type'))
    done = run("advise", reference, "--saving", "safe")
    assert done.out == ""
    assert "No saving is safe" in done.err
    listed = run("explore", reference).out
    assert "pinned version" in listed
    assert listed.count("Upgrade plan for") == 1  # that of the control plane


@pytest.mark.long
@pytest.mark.parametrize("commands", ["", "    preBootstrapCommands: [yum install -y htop]\n"])
def test_boot_commands_move_to_another_ami_family_only_by_name(run, commands):
    reference = write(EKSCTL.replace("Linux2023", "Linux2").replace("1.34", "1.32") + commands)
    is_marked = re.search(r"(NODE-076|EKSCTL-406) +\[\*\]", run("check", reference).out)
    unnamed = advise(run, reference)
    assert bool(is_marked) == ("AmazonLinux2023" in unnamed["diff"]) == (not commands)
    named = advise(run, reference, "--rule", "NODE-076")
    assert "+    amiFamily: AmazonLinux2023" in named["diff"]
    assert [loss["kind"] for loss in named["losses"]] == ["boot-commands"] * bool(commands)


def test_the_same_edit_of_many_node_groups_is_described_once(run):
    group = TERRAFORM[TERRAFORM.index('resource "aws_eks_node_group"') :]
    text = TERRAFORM + "".join(group.replace('"web"', f'"{name}"') for name in ("a", "b", "c"))
    text = text.replace("AL2023_x86_64_STANDARD", "AL2_x86_64").replace("1.34", "1.32")
    said = unwrap(run("advise", write(text), "--rule", "NODE-076").err)
    assert said.count("Would change AMI family") == 1
    assert "of 4 node groups at infra/main.tf, lines 20, 33, 46 and 59:" in said


@pytest.mark.parametrize("has_bastion", [True, False])
def test_the_private_endpoint_is_enabled_only_by_name_beside_other_hosts(run, has_bastion):
    bastion = 'resource "aws_instance" "bastion" {\n  instance_type = "t3.nano"\n}\n'
    call = PUBLIC_MODULES["main.tf"].replace(
        "endpoint_public_access = false",
        "endpoint_public_access = true\n  endpoint_private_access = false",
    )
    reference = write(call + bastion * has_bastion)
    unnamed = advise(run, reference, "--warnings")
    assert ("+  endpoint_private_access = true" in unnamed["diff"]) is not has_bastion
    (loss,) = advise(run, reference, "--rule", "CP-011")["losses"]
    assert loss["kind"] == ("access" if has_bastion else "address")
    assert ("aws_instance.bastion" in loss["message"]) is has_bastion


def test_ssh_access_ends_only_by_name(run):
    reference = write(EKSCTL + "    ssh: {allow: true, publicKeyName: ops}\n")
    assert "allow: false" not in advise(run, reference, "--warnings")["diff"]
    named = advise(run, reference, "--rule", "SEC-007")
    assert "allow: false" in named["diff"]
    assert [loss["kind"] for loss in named["losses"]] == ["access"]


@pytest.mark.parametrize("name", ['"shop"', '"${local.team}-shop"', "local.team"])
def test_new_control_plane_logs_get_a_retention_period(run, name):
    reference = write(TERRAFORM.replace('"shop"', name) + 'locals {\n  team = "sales"\n}\n')
    result = advise(run, reference, "--rule", "OBS-001")
    assert "+  depends_on                = [aws_cloudwatch_log_group.this]" in result["diff"]
    assert "+  retention_in_days = 30" in result["diff"]
    assert not result["added_findings"]


@pytest.mark.parametrize(("old", "new"), [("web", "web-2"), ("web-v9", "web-v10")])
def test_a_replacement_is_named_after_its_ami_family_only_if_that_changes(run, old, new):
    public = EKSCTL.replace("    privateNetworking: true\n", "").replace("web", old)
    assert f"+  - name: {new}\n" in advise(run, write(public), "--rule", "SEC-004")["diff"]
