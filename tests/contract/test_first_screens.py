"""The default text of a command is a verdict, one table or list, and at most three notes.

To cover another command, add it to ``ONE_CLUSTER``.
"""

import json
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from tests.cli import conftest as cli

home, run = cli.home, cli.run
WIDTH, HEIGHT, FIRST_FINDING, NOTES = 120, 40, 8, 3
FINDING = re.compile(r"(ERROR|WARN|INFO) ")
ALWAYS_NAMED = re.compile(
    r"(?ms)^ERROR .*?\n\n|^(?: +Error|Also different or unknown|Also different in the nodes)"
    r": [^\n]*\n(?:  [^\n:]+\n)*"
)
"""Errors, and differences in access, backups and nodes, are named however many there are."""

MODULE = """\
module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "~> 21.0"
  for_each           = toset(NAMES)
  name               = each.key
  kubernetes_version = "1.35"
  vpc_id             = "vpc-0a1b2c3d4e5f60718"
  subnet_ids         = ["subnet-0a1b2c3d4e5f60718", "subnet-0a1b2c3d4e5f60719"]

  endpoint_public_access = true
  addons                 = { coredns = {}, kube-proxy = {}, vpc-cni = { before_compute = true } }
  eks_managed_node_groups = {
    batch = { instance_types = ["m4.large"], capacity_type = "SPOT", min_size = 2, max_size = 8, desired_size = 2 }
  }
}
"""  # noqa: E501
PROVIDER = 'provider "aws" { region = "eu-west-1" }\n'
UNREAD_MODULES = "".join(
    f'module "team_database_{number}" {{\n  source = "acme/database/aws"\n}}\n'
    for number in range(9)
)
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: billing
  region: us-east-1
  version: "1.34"
nodeGroups:
  - name: general
    instanceType: t2.large
    minSize: 1
    maxSize: 40
    desiredCapacity: 3
    volumeType: gp2
    volumeSize: 900
    disableIMDSv1: false
    ssh: {allow: true}
managedNodeGroups:
  - name: batch
    instanceType: c4.2xlarge
    spot: true
    desiredCapacity: 2
"""
FILES = {
    "cluster.yaml": EKSCTL,
    "one/main.tf": PROVIDER + MODULE.replace("NAMES", '["ledger"]') + UNREAD_MODULES,
    "two/main.tf": PROVIDER + MODULE.replace("NAMES", '["ledger", "search"]') + UNREAD_MODULES,
    "six/main.tf": PROVIDER + MODULE.replace("NAMES", json.dumps([f"team-{n}" for n in range(6)])),
    "nowhere/main.tf": MODULE.replace("NAMES", '["ledger"]'),
}

ONE_CLUSTER = (
    "check cluster.yaml",
    "check cluster.yaml --environment production",
    "check one",
    "check nowhere",
    "check two --cluster search",
    "check 2018-kops",
    "cost cluster.yaml",
    "cost one",
    "cost eks-standard",
    "whatif cluster.yaml",
    "whatif one",
    "whatif cluster.yaml --scenario zone",
    "whatif cluster.yaml --downtime",
    "upgrade cluster.yaml",
    "upgrade one",
    "upgrade one --new-cluster",
    "compare cluster.yaml one",
    "compare 2018-kops eks-standard",
    "explore cluster.yaml",
    "explore eks-standard --hold machines",
    "propose --pods 20 --tool eksctl",
)
SEVERAL_CLUSTERS = ("check two", "check six", "cost two", "cost six")


@pytest.fixture(autouse=True)
def inputs(run, monkeypatch):
    monkeypatch.setenv("COLUMNS", str(WIDTH))
    for name, text in FILES.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)


def show(run, command):
    """Return what a terminal shows: the status lines, then the result."""
    done = run(*command.split())
    assert done.code in (0, 1), done.err
    return done.err + done.out


def list_notes(text):
    last_block = text.rstrip("\n").rpartition("\n\n")[2].splitlines()
    starts = [line for line in last_block if not line.startswith(" ") and not line.endswith(":")]
    return [line for line in starts if ": k8s-advisor " not in line]


def list_fired(run, *arguments):
    findings = json.loads(run("check", *arguments, "--format", "json").out)["findings"]
    return [finding for finding in findings if finding["state"] == "fires"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("command", ONE_CLUSTER + SEVERAL_CLUSTERS)
def test_a_first_screen_keeps_its_limits(run, command):
    text = show(run, command)
    lines = text.splitlines()
    assert [line for line in lines if len(line) > WIDTH and "k8s-advisor " not in line] == []
    assert len(list_notes(text)) <= NOTES
    assert "aws_eks_cluster.this" not in text
    if command in ONE_CLUSTER:
        assert len(ALWAYS_NAMED.sub("", text).splitlines()) <= HEIGHT
    if command.startswith("check"):
        assert any(map(FINDING.match, lines[:FIRST_FINDING]))
    if not re.search("2018-kops|eks-standard", command):
        assert not re.search(r"design:|nodes\.pools|network\.nat|goals\.|workload\.\w", text)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("reference", ["cluster.yaml", "2018-kops"])
def test_a_crowded_screen_names_every_finding_and_details_every_error(run, reference):
    fired, text = list_fired(run, reference), show(run, f"check {reference}")
    assert len(fired) > 12
    assert [finding["rule"] for finding in fired if finding["rule"] not in text] == []
    details = "".join(show(run, f"check {reference} -v").split())
    for finding in fired:
        remedy = "".join(finding["remedy"].split())
        assert remedy.replace("`", "") in details
        if finding["severity"] == "error" or finding.get("assumes_production"):
            assert remedy.replace("`", "") in "".join(text.split())


@pytest.mark.slow
def test_stock_advice_takes_one_line_below_the_findings_about_this_cluster(run):
    findings = list(filter(FINDING.match, show(run, "check one").splitlines()))
    assert findings[-1].startswith("WARN  General advice: restrict API access (CP-009)")
    assert all(rule in findings[-1] for rule in ("IAM-003", "UPG-015", "TF-008"))
    assert findings[0].startswith("INFO  NODE-028 Every worker node is a Spot Instance")


@pytest.mark.slow
def test_stock_advice_that_the_settings_make_an_error_is_shown_in_full(run, home):
    (home / "settings.toml").write_text('[severity]\nCP-009 = "error"\n')
    assert "ERROR CP-009   The public API endpoint accepts" in show(run, "check one")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("command", ["check", "cost"])
def test_only_a_gap_that_changes_the_result_much_stays_in_full(run, command):
    (line,) = (line for line in show(run, f"{command} one").splitlines() if "Not read" in line)
    assert re.search(r"module\.team_database_0.* and \d more\. Not priced: NAT gateways", line)
    assert "because the source is not downloaded" in " ".join(
        show(run, f"{command} one -v").split()
    )
    assert "Not read: the AWS Region, because" in show(run, f"{command} nowhere")


@pytest.mark.slow
def test_several_clusters_are_named_and_priced_by_category(run):
    text = show(run, "cost two")
    assert re.search(
        r"Cluster +Worker nodes +Control plane .* Per month\nledger +.*\nsearch ", text
    )
    assert re.search(r"Total +.*\$146 ", text)
    assert "--cluster ledger\n" in text
    assert show(run, "check two --cluster search").splitlines()[1].startswith("search in two: ")


@pytest.mark.slow
def test_the_hint_for_several_clusters_is_short_and_selects_one(run):
    error = run("whatif", "two").err
    assert "aws_eks_cluster.this" not in error
    selection = shlex.split(error.partition("Select one with ")[2])
    assert "ledger is " in run("whatif", "two", *selection).out


@pytest.mark.slow
def test_a_finding_shows_its_source_line(run):
    assert '      cluster.yaml:6 | version: "1.34"\n' in show(run, "check cluster.yaml")


def test_a_cluster_whose_name_is_unknown_is_called_by_its_folder(run):
    text = FILES["one/main.tf"].replace("each.key", "var.name") + 'variable "name" {}\n'
    Path("one/main.tf").write_text(text)
    assert show(run, "cost one").splitlines()[1].startswith("one: ")


def test_whatif_leads_with_outages_and_gives_unknown_results_one_note(run):
    text = show(run, "whatif cluster.yaml")
    verdict, table, notes = text.split("\n\n")
    assert re.match(r"billing is (down|degraded) in \d+ of 12 failure scenarios", verdict)
    assert re.search(r"\d (Down|Degraded)|yr  (Down|Degraded)", table.splitlines()[1])
    assert "Unknown:" not in table
    assert notes.startswith("Unknown until you add --load MANIFESTS: ")


@pytest.mark.slow
def test_upgrade_keeps_the_commands_of_the_steps_for_the_details(run):
    summary, details = show(run, "upgrade cluster.yaml"), show(run, "upgrade cluster.yaml -v")
    assert summary.endswith("k8s-advisor upgrade cluster.yaml --step 1 --in-place\n")
    assert "eksctl upgrade cluster" in details
    assert "eksctl upgrade cluster" not in summary


@pytest.mark.long
def test_upgrade_never_hides_the_loss_of_local_disks(run):
    Path("cluster.yaml").write_text(EKSCTL.replace("c4.2xlarge", "i4i.2xlarge"))
    plan = json.loads(run("upgrade", "cluster.yaml", "--format", "json").out)
    (warning,) = (part["how"] for part in plan["inventory"] if "instance store" in part["how"])
    assert warning in " ".join(show(run, "upgrade cluster.yaml").split())


@pytest.mark.slow
def test_compare_shows_no_guessed_workload_as_a_fact(run):
    Path("small.yaml").write_text(EKSCTL.replace("desiredCapacity: 3", "desiredCapacity: 30"))
    text = " ".join(show(run, "compare cluster.yaml small.yaml -v").split())
    assert "The workload of cluster.yaml is unknown" in text
    assert "Total CPU requests" not in text


@pytest.mark.slow
def test_a_crowded_comparison_with_git_fits_the_screen(run):
    git = ("git", "-c", "user.name=test", "-c", "user.email=test@example.com")
    Path("cluster.yaml").write_text(EKSCTL.partition("nodeGroups:")[0].replace("1.34", "1.35"))
    for arguments in (("init", "-q"), ("add", "cluster.yaml"), ("commit", "-qm", "base")):
        subprocess.run([*git, *arguments], check=True)
    Path("cluster.yaml").write_text(EKSCTL)
    text = show(run, "compare --base HEAD cluster.yaml")
    new = json.loads(run("compare", "--base", "HEAD", "cluster.yaml", "--format", "json").out)
    assert len(new["new_findings"]) > 5
    assert [finding["rule"] for finding in new["new_findings"] if finding["rule"] not in text] == []
    assert len(text.splitlines()) <= HEIGHT
    assert len(list_notes(text)) <= NOTES
