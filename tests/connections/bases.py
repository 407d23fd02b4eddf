"""The working clusters that the cases break: exports, and rewrites of them in other idioms."""

from __future__ import annotations

import tempfile
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from advisor import api
from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.connections.edits import (
    Edit,
    Files,
    add_blocks,
    add_resource,
    edit_block,
    extend_block,
    remove_blocks,
    replace_text,
    set_property,
)
from tests.support.exported_folders import answer_preset, write_export_directory

_WORKERS = "nodes.pools[workers]"
DESIGNS: dict[str, tuple[str, dict[str, Any]]] = {
    "standard": ("eks-standard", {}),
    "irsa": ("eks-standard", {"identity.irsa": True, "identity.pod_identity": False}),
    "public": ("eks-standard", {"network.node_subnets": "public"}),
    "neuron": ("eks-standard", {f"{_WORKERS}.instance_types": ["inf2.xlarge"]}),
    "neuron-without-gitops": (
        "eks-standard",
        {f"{_WORKERS}.instance_types": ["inf2.xlarge"], "platform.gitops": "none"},
    ),
    "unmanaged": (
        "eks-standard",
        {
            f"{_WORKERS}.kind": "self-managed",
            "autoscaling.interruption": "node-termination-handler",
        },
    ),
    "isolated": ("eks-private", {}),
    "karpenter": ("spot-saver", {}),
    "karpenter-without-gitops": ("spot-saver", {"platform.gitops": "none"}),
    "auto": ("eks-auto", {}),
    "self-hosted": ("ha-kops", {}),
}


def _use_trust_document(role: str, service: str, actions: str) -> tuple[Edit, ...]:
    return (
        edit_block(
            f"aws_iam_role.{role}",
            r"(?s)assume_role_policy = (?:local\.\w+|jsonencode\(.*\))",
            f"assume_role_policy = data.aws_iam_policy_document.{role}.json",
        ),
        add_blocks(f"""data "aws_iam_policy_document" "{role}" {{
  statement {{
    actions = [{actions}]
    principals {{
      type        = "Service"
      identifiers = ["{service}.amazonaws.com"]
    }}
  }}
}}"""),
    )


def _use_trust_heredoc(role: str, service: str, actions: str) -> tuple[Edit, ...]:
    statement = (
        f'{{"Effect": "Allow", "Principal": {{"Service": "{service}.amazonaws.com"}}, '
        f'"Action": [{actions}]}}'
    )
    return (
        edit_block(
            f"aws_iam_role.{role}",
            r"(?s)assume_role_policy = (?:local\.\w+|jsonencode\(.*\))",
            f'assume_role_policy = <<EOF\n{{"Version": "2012-10-17", "Statement": [{statement}]}}'
            "\nEOF",
        ),
    )


_TRUSTS = (
    ("cluster", "eks", '"sts:AssumeRole"'),
    ("node", "ec2", '"sts:AssumeRole"'),
    ("ebs_csi", "pods.eks", '"sts:AssumeRole", "sts:TagSession"'),
)
_IRSA_DOCUMENT = """locals {
  issuer = replace(aws_iam_openid_connect_provider.this.url, "https://", "")
}
data "aws_iam_policy_document" "ebs_csi" {
  statement {
    actions = ["sts:AssumeRoleWithWebIdentity"]
    principals {
      type        = "Federated"
      identifiers = [aws_iam_openid_connect_provider.this.arn]
    }
    condition {
      test     = "StringEquals"
      variable = "${local.issuer}:sub"
      values   = ["system:serviceaccount:kube-system:ebs-csi-controller-sa"]
    }
    condition {
      test     = "StringEquals"
      variable = "${local.issuer}:aud"
      values   = ["sts.amazonaws.com"]
    }
  }
}"""
_INLINE = (
    remove_blocks("aws_route.public", "aws_route.private"),
    extend_block(
        "aws_route_table.public",
        'route {\ncidr_block = "0.0.0.0/0"\ngateway_id = aws_internet_gateway.this.id\n}',
    ),
    extend_block(
        "aws_route_table.private",
        'route {\ncidr_block = "0.0.0.0/0"\nnat_gateway_id = aws_nat_gateway.this[each.key].id\n}',
    ),
    remove_blocks("aws_iam_role_policy_attachment.node", "aws_iam_role_policy_attachment.cluster"),
    extend_block(
        "aws_iam_role.node",
        """managed_policy_arns = [
    "arn:aws:iam::aws:policy/AmazonEKSWorkerNodePolicy",
    "arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryPullOnly",
  ]""",
    ),
    extend_block(
        "aws_iam_role.cluster",
        'managed_policy_arns = ["arn:aws:iam::aws:policy/AmazonEKSClusterPolicy"]',
    ),
)
_INLINE_ENDPOINT_RULE = (
    remove_blocks("aws_vpc_security_group_ingress_rule.endpoints"),
    extend_block(
        "aws_security_group.endpoints",
        'ingress {\nprotocol = "tcp"\nfrom_port = 443\nto_port = 443\n'
        'cidr_blocks = ["10.0.0.0/16"]\n}',
    ),
)
_ENDPOINT_ASSOCIATIONS = (
    edit_block("aws_vpc_endpoint.gateway", r"route_table_ids .*"),
    add_blocks("""resource "aws_vpc_endpoint_route_table_association" "s3" {
  for_each        = aws_route_table.private
  route_table_id  = each.value.id
  vpc_endpoint_id = aws_vpc_endpoint.gateway["s3"].id
}"""),
)
_NODE_GROUP_RULES = """resource "aws_security_group" "nodes" {
  vpc_id = aws_vpc.this.id
}
resource "aws_vpc_security_group_ingress_rule" "from_control_plane" {
  security_group_id            = aws_security_group.nodes.id
  referenced_security_group_id = aws_eks_cluster.this.vpc_config[0].cluster_security_group_id
  ip_protocol                  = "-1"
}
resource "aws_vpc_security_group_ingress_rule" "from_nodes" {
  security_group_id            = aws_security_group.nodes.id
  referenced_security_group_id = aws_security_group.nodes.id
  ip_protocol                  = "-1"
}
resource "aws_vpc_security_group_ingress_rule" "to_api" {
  security_group_id            = aws_eks_cluster.this.vpc_config[0].cluster_security_group_id
  referenced_security_group_id = aws_security_group.nodes.id
  ip_protocol                  = "tcp"
  from_port                    = 443
  to_port                      = 443
}
resource "aws_vpc_security_group_egress_rule" "nodes" {
  security_group_id = aws_security_group.nodes.id
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "-1"
}"""
_NODES = {"Fn::GetAtt": ["NodeSecurityGroup", "GroupId"]}
_CONTROL_PLANE = {"Fn::GetAtt": ["Cluster", "ClusterSecurityGroupId"]}


def _admit(name: str, group: Any, source: Any, **ports: Any) -> Edit:
    return add_resource(
        name, "EC2::SecurityGroupIngress", GroupId=group, SourceSecurityGroupId=source, **ports
    )


def _install_chart(chart: str, namespace: str) -> Edit:
    return add_blocks(f"""resource "helm_release" "{chart}" {{
  name      = "{chart}"
  chart     = "{chart}"
  namespace = "{namespace}"
  values    = [file("${{path.module}}/addons/values/{chart}.yaml")]
}}""")


_LOAD_BALANCER_CHART = _install_chart("aws-load-balancer-controller", "kube-system")

IDIOMS: dict[str, tuple[Edit, ...]] = {
    "terraform/standard/policy-document": tuple(
        edit for trust in _TRUSTS for edit in _use_trust_document(*trust)
    ),
    "terraform/standard/heredoc": tuple(
        edit for trust in _TRUSTS for edit in _use_trust_heredoc(*trust)
    ),
    "terraform/irsa/policy-document": (
        edit_block(
            "aws_iam_role.ebs_csi",
            r"(?s)jsonencode\(.*\)",
            "data.aws_iam_policy_document.ebs_csi.json",
        ),
        add_blocks(_IRSA_DOCUMENT),
    ),
    "terraform/standard/inline": _INLINE,
    "terraform/isolated/inline": _INLINE_ENDPOINT_RULE,
    "terraform/isolated/associations": _ENDPOINT_ASSOCIATIONS,
    "terraform/standard/node-security-group": (
        extend_block(
            "aws_launch_template.workers", "vpc_security_group_ids = [aws_security_group.nodes.id]"
        ),
        add_blocks(_NODE_GROUP_RULES),
    ),
    "cloudformation/standard/node-security-group": (
        add_resource(
            "NodeSecurityGroup", "EC2::SecurityGroup", GroupDescription="x", VpcId={"Ref": "Vpc"}
        ),
        set_property("Workers?GroupTemplate", "LaunchTemplateData SecurityGroupIds", [_NODES]),
        _admit("FromControlPlane", _NODES, _CONTROL_PLANE, IpProtocol="-1"),
        _admit("FromNodes", _NODES, _NODES, IpProtocol="-1"),
        _admit("ToApi", _CONTROL_PLANE, _NODES, IpProtocol="tcp", FromPort=443, ToPort=443),
    ),
    "terraform/standard/helm": (
        _LOAD_BALANCER_CHART,
        _install_chart("cluster-autoscaler", "kube-system"),
    ),
    "terraform/irsa/helm": (
        _LOAD_BALANCER_CHART,
        replace_text(
            "addons/values/aws-load-balancer-controller.yaml",
            r"\$\{ROLE_ARN_\w+\}",
            "arn:aws:iam::111122223333:role/load-balancers",
        ),
        edit_block(
            "aws_iam_role.load_balancer_controller", r"name_prefix .*", 'name = "load-balancers"'
        ),
    ),
    "terraform/unmanaged/helm": (_install_chart("cluster-autoscaler", "kube-system"),),
    "terraform/karpenter/helm": (_install_chart("karpenter", "karpenter"),),
    "terraform/karpenter/role": (
        remove_blocks("aws_iam_instance_profile.karpenter_node"),
        edit_block("aws_iam_role.karpenter_node", r"name_prefix .*", 'name = "karpenter-nodes"'),
        replace_text("*-karpenter.yaml", r"instanceProfile: .*", "role: karpenter-nodes"),
    ),
}
"""By ``TARGET/DESIGN/IDIOM``: the edits that write the same working cluster in another way."""


class Outcome(NamedTuple):
    """The rule IDs in the result of ``check``."""

    findings: frozenset[str]
    not_evaluated: frozenset[str]


@cache
def _export_files(target: str, design: str) -> Files:
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary, "export")
        write_export_directory(export(target, answer_preset(*DESIGNS[design]), bundled()), folder)
        paths = (path for path in folder.rglob("*") if path.is_file())
        return {str(path.relative_to(folder)): path.read_text("utf-8") for path in paths}


@cache
def _create_context() -> api.Context:
    return api.Context.create()


def check_edited(base: str, edits: Iterable[Edit]) -> Outcome:
    """Check the folder of ``TARGET/DESIGN`` or ``TARGET/DESIGN/IDIOM`` after the edits."""
    target, design, *idiom = base.split("/")
    files = dict(_export_files(target, design))
    for edit in (*(IDIOMS[base] if idiom else ()), *edits):
        edit(files)
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            path = Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, "utf-8")
        result = api.check(api.load(folder, _create_context()))
    return Outcome(
        frozenset(finding.rule for finding in result.findings),
        frozenset(finding.rule for finding in result.not_evaluated),
    )


@cache
def check_unbroken(base: str) -> Outcome:
    return check_edited(base, ())
