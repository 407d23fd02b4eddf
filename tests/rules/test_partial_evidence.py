"""A rule neither passes nor reports an error on what the files show only in part."""

from datetime import date

import pytest

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats.import_result import with_file_findings
from advisor.formats.importer import import_file
from advisor.rules import RuleBook
from tests.support.dates import TODAY
from tests.support.existing_clusters import KOPS
from tests.support.tables import named_cases
from tests.support.terraform_roots import import_root
from tests.support.versions import KOPS_RELEASE
from tests.unit.formats.aws.test_worker_subnets import ROOT

RULES = RuleBook.bundled(bundled())
PASSES, OPEN = "passes", "not evaluated"


def check(imported, today=TODAY):
    return with_file_findings(evaluate(imported.design, bundled(), RULES, today), imported).findings


def find_outcome(findings, rule):
    """Return the severity of a rule's finding, or why there is none."""
    for finding in findings.fired:
        if rule in finding.ids:
            return finding.severity
    return OPEN if any(each.rule == rule for each in findings.not_evaluated) else PASSES


def edit(text, edits):
    for old, new in edits.items():
        assert old in text
        text = text.replace(old, new)
    return text


def read_root(edits, added=""):
    return import_root({"main.tf": edit(ROOT, edits) + added})


ISOLATED = {"3 # gateways": "0", "3 # routes": "0"}
HUB_ROUTE = """
resource "aws_route" "hub" {
  count                  = 3
  route_table_id         = aws_route_table.all[count.index + 3].id
  destination_cidr_block = "10.200.0.0/16"
  transit_gateway_id     = "tgw-0123456789abcdef0"
}
"""
RESOLVER_RULE = 'resource "aws_route53_resolver_rule_association" "hub" {}\n'
ZONE = 'resource "aws_route53_zone_association" "hub" {}\n'


@pytest.mark.slow(except_first=True)
@named_cases(
    "added, outcome",
    {
        "no other network": ("", "error"),
        "custom DNS without a route": (ZONE, "error"),
        "a route for the public subnets": (HUB_ROUTE.replace(" + 3", ""), "error"),
        "a route": (HUB_ROUTE, "warning"),
        "a route and a Resolver rule": (HUB_ROUTE + RESOLVER_RULE, OPEN),
        "a route and a private hosted zone": (HUB_ROUTE + ZONE, OPEN),
    },
)
def test_endpoints_can_be_in_a_hub_vpc(added, outcome):
    assert find_outcome(check(read_root(ISOLATED, added)), "NET-024") == outcome


def test_nodes_with_nat_need_no_endpoints_of_a_hub_vpc():
    assert find_outcome(check(read_root({}, HUB_ROUTE + ZONE)), "NET-024") == PASSES


@named_cases(
    "subnets, is_complete",
    {
        "all known": ("aws_subnet.all[3].id, aws_subnet.all[4].id", True),
        "one unknown": ("aws_subnet.all[3].id, var.unset", False),
        "one defined elsewhere": ('aws_subnet.all[3].id, "subnet-0123456789abcdef0"', False),
    },
)
def test_routes_are_known_only_if_every_worker_subnet_is(subnets, is_complete):
    edits = {"subnet_ids   = slice(aws_subnet.all[*].id, 3, 6)": f"subnet_ids = [{subnets}]"}
    declared = read_root(edits).design.origin.declared
    assert bool(declared.worker_subnets) is is_complete
    assert declared.unread_routes is not is_complete


@pytest.mark.slow(except_first=True)
@named_cases(
    "subnets, outcome",
    {
        "two AZs": ("aws_subnet.all[3].id, aws_subnet.all[4].id", PASSES),
        "two AZs and an ID": ('aws_subnet.all[3].id, aws_subnet.all[4].id, "subnet-0a"', PASSES),
        "one AZ": ("aws_subnet.all[0].id, aws_subnet.all[3].id", "error"),
        "one AZ and an ID": ('aws_subnet.all[3].id, "subnet-0123456789abcdef0"', OPEN),
        "one ID": ('"subnet-0123456789abcdef0"', "error"),
        "two IDs": ('"subnet-0123456789abcdef0", "subnet-0123456789abcdef1"', OPEN),
        "an unknown value": ("var.unset", OPEN),
    },
)
def test_cluster_subnets_pass_only_in_two_known_azs(subnets, outcome):
    edits = {"             = slice(aws_subnet.all[*].id, 3, 6)": f" = [{subnets}]"}
    assert find_outcome(check(read_root(edits)), "AZ-025") == outcome


def write_resource(kind, *arguments):
    lines = "\n".join(("cluster_name = aws_eks_cluster.main.name", *arguments))
    return f'resource "aws_eks_{kind}" "r{len(lines)}" {{\n{lines}\n}}\n'


def associate(account):
    arguments = ('namespace = "kube-system"', f"service_account = {account}")
    return write_resource("pod_identity_association", *arguments)


NODES = write_resource("node_group", "node_role_arn = aws_iam_role.node.arn")
NODE_ROLE = 'resource "aws_iam_role" "node" { managed_policy_arns = [] }\n'
AGENT = write_resource("addon", 'addon_name = "eks-pod-identity-agent"')
DRIVER = 'addon_name = "aws-ebs-csi-driver"'
KARPENTER = 'resource "helm_release" "a" { chart = "karpenter" }\n' + associate('"karpenter"')


@pytest.mark.slow(except_first=True)
@named_cases(
    "added, outcome",
    {
        "no association": ("", PASSES),
        "an association": (associate('"web"'), "warning"),
        "an unknown service account": (associate("var.unset"), OPEN),
        "an unknown service account and the agent": (associate("var.unset") + AGENT, PASSES),
    },
)
def test_associations_need_the_agent(added, outcome):
    assert find_outcome(check(read_root({}, NODES + NODE_ROLE + added)), "IAM-032") == outcome


@pytest.mark.slow(except_first=True)
@named_cases(
    "arguments, added, outcome",
    {
        "no role": ((), NODES + NODE_ROLE, "warning"),
        "its association": ((), NODES + NODE_ROLE + associate('"ebs-csi-controller-sa"'), PASSES),
        "an unknown service account": ((), NODES + NODE_ROLE + associate("var.unset"), OPEN),
        "unknown values": (("configuration_values = var.unset",), NODES + NODE_ROLE, OPEN),
        "the role of Karpenter's nodes": ((), NODES + NODE_ROLE + KARPENTER, OPEN),
    },
)
def test_addon_passes_only_with_credentials_that_were_read(arguments, added, outcome):
    imported = read_root({}, write_resource("addon", DRIVER, *arguments) + added)
    assert find_outcome(check(imported), "IAM-035") == outcome


HEADER = "# Cluster shop for kops 1.36, exported by k8s-advisor.\n"


def read_kops(version, *, header="", release="", etcd=""):
    text = edit(KOPS, {"kubernetesVersion: ": f"kubernetesVersion: {version} # "})
    if etcd:
        text = edit(text, {"- name: main\n": f"- name: main\n      version: {etcd}\n"})
    return import_file((header + text).encode(), "shop.yaml", catalog=bundled(), release=release)


@pytest.mark.slow(except_first=True)
@named_cases(
    "version, known, rule, outcome",
    {
        "supported by the default": ("1.35.2", {}, "UPG-005", OPEN),
        "supported by the given release": ("1.35.2", {"release": "1.36"}, "UPG-005", PASSES),
        "supported by the exported release": ("1.35.2", {"header": HEADER}, "UPG-005", PASSES),
        "too old for the default": ("1.30.9", {}, "KOPS-031", "error"),
        "too old for the given release": ("1.30.9", {"release": "1.36"}, "KOPS-031", "error"),
        "current in the default": ("1.35.2", {}, "UPG-010", OPEN),
        "current in the given release": ("1.35.2", {"release": "1.36"}, "UPG-010", PASSES),
        "etcd that no such kops runs": ("1.36.2", {"etcd": "3.4.13"}, "KOPS-161", "error"),
    },
)
def test_kops_release_is_unknown_unless_it_is_named(version, known, rule, outcome):
    assert find_outcome(check(read_kops(version, **known)), rule) == outcome


def test_findings_name_the_assumed_kops_release():
    messages = {f.rule: f.message for f in check(read_kops("1.32.9"), date(2027, 8, 1)).fired}
    assert f"kops {KOPS_RELEASE}" in messages["UPG-010"]
    assert messages["ETCD-012"].startswith("etcd 3.5 reached")
