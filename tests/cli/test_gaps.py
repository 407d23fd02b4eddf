"""What each kind of missing input does to a total, a comparison and a stored design."""

import json
import re
from pathlib import Path

import pytest

from advisor import api
from advisor.model import paths
from advisor.model.design_gaps import add_gaps
from advisor.model.documents.document import read_design, write_design
from advisor.model.gaps import Gap, GapKind
from advisor.report.wording.gaps import describe_gaps
from tests.support.dates import TODAY
from tests.support.incomplete_inputs import KARPENTER_ROOT, NODE_POOL, UNREAD_MODULE, write_root

AT = TODAY.isoformat()
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: orders, region: eu-west-1, version: "1.36"}
managedNodeGroups:
  - {name: general, instanceType: m7i.4xlarge, desiredCapacity: 10, minSize: 3, maxSize: 20}
"""
KARPENTER = "karpenter: {version: 1.15.0}\niam: {withOIDC: true}\n"
FARGATE = "fargateProfiles: [{name: apps, selectors: [{namespace: apps}]}]\n"
WITHOUT_KARPENTER = KARPENTER_ROOT.partition('module "karpenter"')[0]
WITHOUT_REGION = """
resource "aws_eks_cluster" "main" {
  name     = "shop"
  version  = "1.35"
  role_arn = "arn:aws:iam::111122223333:role/cluster"
  vpc_config { subnet_ids = ["subnet-0a", "subnet-0b"] }
}
"""
DAEMON_SET = """\
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: agent, image: agent, resources: {requests: {cpu: 50m}}}]}
"""


def write(name, text):
    Path(name).write_text(text, encoding="utf-8")
    return name


@pytest.fixture
def cost(run):
    def estimate(*arguments):
        return json.loads(run("cost", *map(str, arguments), "--at", AT, "--format", "json").out)

    return estimate


@pytest.fixture
def text(run):
    return lambda *arguments: " ".join(run(*map(str, arguments), "--at", AT).out.split())


def list_subjects(data):
    return [gap["subject"] for gap in data["gaps"]]


def test_a_complete_input_has_no_gap(cost):
    data = cost(write_root("infra", WITHOUT_KARPENTER, ""))
    assert (data["gaps"], data["input_warnings"], data["lower_bound"]) == ([], [], False)


@pytest.mark.slow
def test_moving_nodes_to_karpenter_is_no_saving(run, text):
    write("before.yaml", EKSCTL)
    write("after.yaml", EKSCTL.replace("desiredCapacity: 10", "desiredCapacity: 3") + KARPENTER)
    for command in (["compare"], ["compare", "-v"], ["cost", "diff"]):
        output = text(*command, "before.yaml", "after.yaml")
        assert "only one total omits nodes launched by Karpenter" in output
        assert "/month less" not in output
    diff = json.loads(run("cost", "diff", "before.yaml", "after.yaml", "--format", "json").out)
    assert diff["change_known"] is False


@pytest.mark.slow
def test_totals_that_omit_the_same_items_have_a_difference(text):
    write("before.yaml", EKSCTL + KARPENTER)
    write("after.yaml", EKSCTL.replace("desiredCapacity: 10", "desiredCapacity: 3") + KARPENTER)
    output = text("compare", "before.yaml", "after.yaml")
    assert "/month less than before.yaml for what is priced" in output
    assert "before.yaml, after.yaml: Not priced: nodes launched by Karpenter" in output


def test_a_partial_total_does_not_win_on_cost():
    whole = api.load("eks-standard").design
    smaller = paths.replace(whole, {"name": "smaller", "observability.logging": "none"})
    partial = add_gaps(smaller, [Gap(GapKind.MODULE, "module.a", "it is private", omits_cost=True)])
    result = api.compare([api.load(whole), api.load(partial)])
    assert result.monthly_usd[1] < result.monthly_usd[0]
    assert result.verdict.winner != 1
    assert not result.comparison.steps[0].usd_known


def test_a_lower_bound_under_the_budget_does_not_pass_the_budget_rule():
    design = paths.replace(api.load("dev").design, {"goals.monthly_budget_usd": 100_000})
    partial = add_gaps(design, [Gap(GapKind.MODULE, "module.a", "it is private", omits_cost=True)])
    assert "GOAL-001" in api.load(design).evaluation.findings.passed
    assert "GOAL-001" in {finding.rule for finding in api.check(api.load(partial)).not_evaluated}


@pytest.mark.slow
def test_a_node_pool_limit_gives_the_upper_end(text):
    output = text("cost", write_root("infra"))
    amount = output.partition("At the NodePool limits and maximum node count: $")[2]
    # 400 vCPUs are 50 c6i.2xlarge Spot nodes, which cost well over $100 a month each.
    assert int(amount.partition("/")[0].replace(",", "")) > 5_000
    unlimited = write_root("unlimited", node_pool=NODE_POOL.replace("  limits: {cpu: 400}\n", ""))
    assert "maximum node count" not in text("cost", unlimited)


@pytest.mark.long
def test_an_upgrade_plan_sees_the_ami_of_a_node_pool_file(text):
    output = text("upgrade", "-v", write_root("infra", KARPENTER_ROOT.replace("1.35", "1.32")))
    manual_steps = output.partition("Manual steps")[2].partition("What the steps upgrade")[0]
    assert "NodePool batch: Amazon Linux 2 has no AMI for Kubernetes 1.33" in manual_steps


def test_a_cluster_names_its_node_pool_files(run):
    cluster = api.load(write_root("infra"))
    assert [Path(name).name for name in cluster.node_pool_files] == ["nodepool.yaml"]
    assert cluster.without_manifests.node_pool_files == ()


@pytest.mark.slow
def test_a_finding_in_a_node_pool_file_is_remedied_there(run):
    findings = {f.rule: f for f in api.check(api.load(write_root("infra"))).findings}
    assert "`amiSelectorTerms" in findings["NODE-015"].remedy
    assert "K8S-045" not in findings  # the same fault
    assert "`metadataOptions.httpTokens: required`" in findings["NODE-013"].remedy
    group = KARPENTER_ROOT.replace("min_size = 3", 'ami_type = "AL2_x86_64", min_size = 3')
    findings = {f.rule: f for f in api.check(api.load(write_root("both", group))).findings}
    assert "`ami_type" in findings["NODE-015"].remedy


@pytest.mark.slow
@pytest.mark.parametrize(("target", "code"), [("1.32", 0), ("1.33", 1)])
def test_an_amazon_linux_2_node_pool_blocks_the_upgrade_to_1_33(run, target, code):
    root = write_root("infra", KARPENTER_ROOT.replace("1.35", "1.31"))
    done = run("upgrade", str(root), "--to", target)
    assert done.code == code
    assert ("Required changes\n  NodePool batch. Amazon Linux 2" in done.out) == bool(code)


@pytest.mark.long
def test_no_automatic_fix_is_promised_for_a_node_pool_file(text):
    root = write_root("infra")
    explanation = text("explain", "NODE-015", root)
    report = text("report", root, "--format", "markdown")
    row = report.rpartition("| Error NODE-015")[2].partition("| Warning")[0]
    for output in (explanation, row):
        assert "amiSelectorTerms" in output
        assert "Automatic fix" not in output


@pytest.mark.slow
def test_a_comparison_shows_no_placeholder_for_an_unread_value(text, monkeypatch):
    monkeypatch.setenv("COLUMNS", "120")
    invalid = EKSCTL.replace("desiredCapacity: 10", 'desiredCapacity: "10"')
    output = text("compare", write("invalid.yaml", invalid), write("valid.yaml", EKSCTL))
    assert "Desired node count unknown 10 nodes" in output
    assert "(size unknown) 10 x " in output


def write_root_with_unset_count():
    main = re.sub(r"_size = 3", "_size = var.nodes", WITHOUT_KARPENTER) + 'variable "nodes" {}\n'
    return write_root("unset", main, "")


@pytest.mark.slow
def test_a_comparison_derives_nothing_from_an_unset_node_count(text):
    output = text(
        "compare", write_root("set", WITHOUT_KARPENTER, ""), write_root_with_unset_count()
    )
    assert "The size of unset is unknown" in output
    assert "Desired node count 3 nodes unknown" in output
    assert "pod count" not in output  # a guess on both sides, from the node count


@pytest.mark.slow
def test_an_unknown_scenario_names_the_variable_to_set(text):
    assert "set var.nodes" in text("whatif", write_root_with_unset_count())


@pytest.mark.slow
def test_a_daemon_set_does_not_stand_for_the_workload(cost):
    data = cost(write_root("infra"), "--load", write("agent.yaml", DAEMON_SET))
    assert data["lower_bound"]
    assert "nodes launched by Karpenter" in list_subjects(data)


@pytest.mark.slow
def test_pods_size_the_built_in_node_pool_of_auto_mode(cost):
    write("auto.yaml", EKSCTL.partition("managedNodeGroups")[0] + "autoModeConfig: {enabled: true}")
    web = DAEMON_SET.replace("DaemonSet", "Deployment").replace("cpu: 50m", "cpu: 3, memory: 9Gi")
    without_pods, with_pods = cost("auto.yaml"), cost("auto.yaml", "--load", write("web.yaml", web))
    assert list_subjects(without_pods) == ["nodes launched by EKS Auto Mode"]
    assert "Worker nodes" not in without_pods["by_category"]
    assert (with_pods["gaps"], with_pods["lower_bound"]) == ([], False)
    assert any(
        re.match(r"m\w+\.xlarge, On-Demand", line["description"]) for line in with_pods["lines"]
    )


def test_the_discovery_tag_alone_omits_no_nodes(cost):
    tagged = WITHOUT_KARPENTER.replace(
        "enable_nat_gateway = true",
        'enable_nat_gateway = true\n  private_subnet_tags = { "karpenter.sh/discovery" = "shop" }',
    )
    data = cost(write_root("infra", tagged, ""))
    assert (data["gaps"], data["lower_bound"]) == ([], False)


@pytest.mark.slow
def test_a_fargate_profile_has_no_maximum_and_no_known_pods(text):
    assert "Total at maximum node count" in text("cost", write("nodes.yaml", EKSCTL))
    output = text("cost", write("fargate.yaml", EKSCTL + FARGATE))
    assert "maximum node count" not in output
    assert "pods on Fargate" in output
    assert "Scaling range" not in text("cost", "-v", "fargate.yaml")


def test_an_existing_vpc_makes_the_total_a_lower_bound(cost):
    data = cost(write_root("infra", WITHOUT_REGION, ""))
    assert data["lower_bound"]
    assert "NAT gateways and endpoints of the existing VPC" in list_subjects(data)


@pytest.mark.parametrize(
    ("wrong", "key", "field"),
    [
        (("instanceType", "instanceTyp"), "instanceTyp", "instance_types"),
        (("desiredCapacity: 10", 'desiredCapacity: "10"'), "desiredCapacity", "desired"),
    ],
)
def test_a_default_does_not_stand_in_for_an_invalid_setting(cost, wrong, key, field):
    data = cost(write("typo.yaml", EKSCTL.replace(*wrong)))
    (gap,) = data["gaps"]
    assert (gap["subject"], gap["line"]) == (f"managedNodeGroups[0].{key}", 5)
    assert (gap["fields"], data["lower_bound"]) == ([f"nodes.pools[general].{field}"], True)
    assert not any(line["amount"] for line in data["lines"] if "On-Demand" in line["description"])


def test_a_variables_file_with_a_syntax_error_is_a_gap(cost):
    write_root("infra", WITHOUT_KARPENTER, "")
    data = cost("infra", "--var-file", write("prod.tfvars", "nodes = = 40\n"))
    assert [(gap["kind"], gap["file"]) for gap in data["gaps"]] == [("file", "prod.tfvars")]
    assert data["lower_bound"]


def test_skipped_billable_resources_are_named_but_are_no_cost_of_the_cluster(cost):
    databases = """
resource "aws_db_instance" "orders" { multi_az = true }
resource "aws_db_instance" "unused" { count = 0 }
resource "aws_sqs_queue" "jobs" {}
"""
    data = cost(write_root("infra", WITHOUT_KARPENTER + databases, ""))
    assert (list_subjects(data), data["lower_bound"]) == (["aws_db_instance.orders"], False)


def test_skipped_billable_resources_of_a_template_are_named(cost):
    template = """
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties: {RoleArn: "arn:aws:iam::111122223333:role/a", ResourcesVpcConfig: {SubnetIds: [a]}}
  Orders: {Type: "AWS::RDS::DBInstance", Properties: {MultiAZ: true}}
"""
    gaps = cost(write("stack.yaml", template))["gaps"]
    assert [(gap["subject"], gap["line"]) for gap in gaps if gap["kind"] == "resource"] == [
        ("Orders", 6)
    ]


@pytest.mark.slow
def test_an_unread_module_without_charges_keeps_the_total_exact(cost):
    group = 'module "ssh" { source = "terraform-aws-modules/security-group/aws" }\n'
    data = cost(write_root("infra", WITHOUT_KARPENTER + group, ""))
    assert (data["unread_modules"], data["lower_bound"]) == (["module.ssh"], False)
    assert cost(write_root("infra", WITHOUT_KARPENTER + UNREAD_MODULE, ""))["lower_bound"]


@pytest.mark.slow
def test_the_region_comes_from_the_option_the_provider_or_the_environment(cost, monkeypatch):
    for name in ("AWS_REGION", "AWS_DEFAULT_REGION"):
        monkeypatch.delenv(name, raising=False)
    unset, stated = write_root("unset", WITHOUT_REGION, ""), write_root("stated")
    assert "the AWS Region" in list_subjects(cost(unset))
    monkeypatch.setenv("AWS_REGION", "us-west-2")
    from_environment = cost(unset)
    assert from_environment["region"] == "us-west-2"
    assert "the AWS Region" not in list_subjects(from_environment)
    assert "from AWS_REGION" in from_environment["input_warnings"][0]
    assert cost(stated)["region"] == "eu-west-1"
    assert cost(stated, "--region", "us-east-1")["region"] == "us-east-1"


def test_an_unknown_region_is_rejected(run):
    done = run("cost", "dev", "--region", "us-east-11")
    assert (done.code, "us-east-1" in done.err) == (2, True)


@pytest.mark.slow
def test_objects_beside_a_file_are_no_edits_of_it(run):
    Path("infra").mkdir()
    write("infra/cluster.yaml", EKSCTL)
    write("infra/nodepool.yaml", NODE_POOL)
    assert "nodes launched by Karpenter" in run("cost", "infra").out
    assert run("export", "eksctl", "infra", "--force").out == EKSCTL
    run("import", "infra")
    assert run("export", "eksctl", "orders", "--force").out == EKSCTL


@pytest.mark.parametrize(
    ("origin", "subjects"),
    [
        ("{unread_modules: [module.nodes]}", ["module.nodes"]),
        ("{running: {unread: 'managed node groups, add-ons'}}", ["managed node groups", "add-ons"]),
    ],
)
def test_the_records_of_older_designs_become_gaps(cost, origin, subjects):
    data = cost(write("old.yaml", f"schema_version: 1\nname: old\norigin: {origin}\n"))
    assert (list_subjects(data), data["lower_bound"]) == (subjects, True)


def test_a_stored_gap_closes_when_its_fields_are_set():
    path = "nodes.pools[general].instance_types"
    gap = Gap(GapKind.VALUE, "instanceTyp", "the key is misspelled", fields=(path,))
    design = api.load("dev").design
    design = add_gaps(paths.replace(design, {"nodes.pools[0].name": "general"}), [gap])
    stored = read_design(write_design(design), "stored.yaml")
    assert api.cost(api.load(stored)).monthly_usd < api.cost(api.load("dev")).monthly_usd
    assert [open_gap.subject for open_gap in api.load(stored).gaps] == ["instanceTyp"]
    answered = api.cost(api.load(paths.replace(stored, {path: ["m7i.large"]})))
    assert (answered.gaps, answered.is_lower_bound) == ((), False)


def test_gaps_with_one_cause_share_a_paragraph_and_cannot_control_the_terminal():
    gaps = [Gap(GapKind.VARIABLE, f"var.v{number}\x1b", "no value is set") for number in range(7)]
    (paragraph,) = describe_gaps(gaps)
    assert paragraph.endswith("and 2 more, because no value is set.")
    assert "\x1b" not in paragraph


def test_a_node_pool_whose_name_is_a_number_is_read(tmp_path):
    (tmp_path / "cluster.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\n"
        "kind: ClusterConfig\n"
        "metadata: {name: shop, region: us-east-1}\n"
        "managedNodeGroups: [{name: system}]\n"
    )
    (tmp_path / "pool.yaml").write_text(
        "apiVersion: karpenter.sh/v1\n"
        "kind: NodePool\n"
        'metadata: {name: "2024"}\n'
        "spec: {limits: {cpu: 100}, template: {spec: {requirements: []}}}\n"
    )
    assert [pool.name for pool in api.load(tmp_path).design.nodes.pools] == ["system", "pool-2024"]
