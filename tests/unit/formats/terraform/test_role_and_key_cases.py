"""Roles and KMS keys are followed to their users, in every form that a policy can have."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

from advisor import api
from advisor.formats.aws.declarations.role_permissions import RolePermissions, describe_permissions
from advisor.formats.aws.declarations.role_trust import describe_service_trust
from advisor.formats.iam_policy import parse_policy
from advisor.model.sections.declarations import RolePurpose
from tests.support.tables import named_cases
from tests.support.terraform_roots import import_root

FIRES, PASSES, OPEN = "fires", "passes", "not evaluated"
CLUSTER = """
provider "aws" { region = "eu-west-1" }
variable "unset" {}
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = "1.35"
  vpc_config { subnet_ids = ["subnet-0a", "subnet-0b"] }
}
"""
PODS, EC2 = "pods.eks.amazonaws.com", "ec2.amazonaws.com"
ASSUME = ["sts:AssumeRole", "sts:TagSession"]
AUTO_SCALING = (
    "arn:aws:iam::${var.unset}:role/aws-service-role/autoscaling.amazonaws.com/"
    "AWSServiceRoleForAutoScaling"
)
ROOT = {"AWS": "arn:aws:iam::${var.unset}:root"}
LOGS = {"Service": "logs.eu-west-1.amazonaws.com"}


def _allow(principal: Any, action: Any = "kms:*", **conditions: Any) -> dict[str, Any]:
    return {"Effect": "Allow", "Principal": principal, "Action": action, "Condition": conditions}


def _encode(*statements: Any) -> str:
    return f"jsonencode({json.dumps({'Statement': statements})})"


def _write_association(policy: str, more: str = "", settings: str = "") -> str:
    return f"""{more}
resource "aws_iam_role" "app" {{
  assume_role_policy = {policy}
}}
resource "aws_eks_pod_identity_association" "app" {{
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "shop"
  service_account = "web"
  role_arn        = aws_iam_role.app.arn
  {settings}
}}
"""


def _write_data_source(service: str, for_each: str = "[1]", more: str = "") -> str:
    document = f"""
data "aws_iam_policy_document" "trust" {{
  {more}
  dynamic "statement" {{
    for_each = {for_each}
    content {{
      sid     = "Trust"
      actions = {json.dumps(ASSUME)}
      principals {{
        type        = "Service"
        identifiers = ["{service}"]
      }}
    }}
  }}
}}"""
    return _write_association("data.aws_iam_policy_document.trust.json", document)


def _write_nodes(settings: str = "", policies: tuple[str, ...] = (), inline: str = "") -> str:
    text = f"""
resource "aws_iam_role" "node" {{ assume_role_policy = {_encode(EC2_TRUST)} }}
resource "aws_iam_role_policy_attachment" "node" {{
  for_each   = toset({json.dumps(policies)})
  role       = aws_iam_role.node.name
  policy_arn = "arn:aws:iam::aws:policy/${{each.key}}"
}}
resource "aws_eks_node_group" "web" {{
  cluster_name  = aws_eks_cluster.this.name
  node_role_arn = aws_iam_role.node.arn
  {settings}
}}
"""
    return text + (_write_inline("node", inline) if inline else "")


def _write_inline(role: str, policy: str) -> str:
    return f"""
resource "aws_iam_role_policy" "own" {{
  role   = aws_iam_role.{role}.id
  policy = {policy}
}}
"""


def _write_key(*statements: Any) -> str:
    policy = f"policy = {_encode(*statements)}" if statements else ""
    return f'resource "aws_kms_key" "this" {{ {policy} }}\n'


def _write_volumes(key: str, arn: str = "aws_kms_key.this.arn") -> str:
    template = f"""
resource "aws_launch_template" "web" {{
  block_device_mappings {{
    device_name = "/dev/xvda"
    ebs {{ kms_key_id = {arn} }}
  }}
}}
"""
    return key + template + _write_nodes("launch_template { id = aws_launch_template.web.id }")


def _write_grant(key: str, grantee: str = AUTO_SCALING) -> str:
    return f"""{_write_key()}
resource "aws_kms_grant" "this" {{
  key_id            = {key}
  grantee_principal = "{grantee}"
  operations        = ["CreateGrant", "GenerateDataKeyWithoutPlaintext"]
}}"""


def _write_key_module(inputs: str) -> str:
    module = f'module "kms" {{\n  source = "terraform-aws-modules/kms/aws"\n  {inputs}\n}}'
    return _write_volumes(module, "module.kms.key_arn")


def _write_logs(*statements: Any) -> str:
    return f"""{_write_key(*statements)}
resource "aws_cloudwatch_log_group" "this" {{
  name       = "/aws/eks/shop/cluster"
  kms_key_id = aws_kms_key.this.arn
}}
"""


def _write_logs_for(group: str) -> str:
    context = {"kms:EncryptionContext:aws:logs:arn": f"arn:aws:logs:eu-west-1:1:{group}"}
    return _write_logs(_allow(LOGS, ArnLike=context))


PROVIDER = "${aws_iam_openid_connect_provider.this.arn}"
FOREIGN = "arn:aws:iam::1:oidc-provider/oidc.eks.us-east-1.amazonaws.com/id/A"


def _write_irsa(
    provider: str = PROVIDER,
    subject: str = "kube-system:ebs-csi-controller-sa",
    audience: str = "sts.amazonaws.com",
    client: str = "sts.amazonaws.com",
) -> str:
    claims = {
        "${local.issuer}:sub": f"system:serviceaccount:{subject}",
        "${local.issuer}:aud": audience,
    }
    statement = _allow(
        {"Federated": provider}, "sts:AssumeRoleWithWebIdentity", StringEquals=claims
    )
    return f"""
locals {{ issuer = replace(aws_iam_openid_connect_provider.this.url, "https://", "") }}
resource "aws_iam_openid_connect_provider" "this" {{
  url            = aws_eks_cluster.this.identity[0].oidc[0].issuer
  client_id_list = ["{client}"]
}}
resource "aws_iam_role" "ebs" {{ assume_role_policy = {_encode(statement)} }}
resource "aws_iam_role_policy_attachment" "ebs" {{
  role       = aws_iam_role.ebs.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy"
}}
resource "aws_eks_addon" "ebs" {{
  cluster_name             = aws_eks_cluster.this.name
  addon_name               = "aws-ebs-csi-driver"
  service_account_role_arn = aws_iam_role.ebs.arn
}}
"""


ACCOUNT = """
resource "kubernetes_service_account" "ebs" {
  metadata {
    name        = "ebs-csi-controller-sa"
    namespace   = "kube-system"
    annotations = { "eks.amazonaws.com/role-arn" = aws_iam_role.ebs.arn }
  }
}
"""
STORAGE = """
resource "kubernetes_storage_class" "gp3" {
  metadata { name = "gp3" }
  storage_provisioner = "ebs.csi.aws.com"
  parameters          = { encrypted = "true", kmsKeyId = aws_kms_key.this.arn }
}
"""
NODE_CLASS = """
resource "kubernetes_manifest" "class" {
  manifest = {
    apiVersion = "karpenter.k8s.aws/v1", kind = "EC2NodeClass", metadata = { name = "web" }
    spec       = { blockDeviceMappings = [{ ebs = { kmsKeyID = aws_kms_key.this.arn } }] }
  }
}
"""
SELF_MANAGED = """
resource "aws_iam_role" "own" { assume_role_policy = POLICY }
resource "aws_iam_instance_profile" "own" { role = aws_iam_role.own.name }
resource "aws_launch_template" "own" {
  iam_instance_profile { arn = aws_iam_instance_profile.own.arn }
}
resource "aws_autoscaling_group" "own" {
  launch_template { id = aws_launch_template.own.id }
  tag {
    key   = "kubernetes.io/cluster/shop"
    value = "owned"
  }
}
"""
WORKER = ("AmazonEKSWorkerNodePolicy",)
POD_TRUST = _allow({"Service": PODS}, ASSUME)
EC2_TRUST = _allow({"Service": EC2}, ASSUME)
UNTAGGED = _encode(POD_TRUST | {"Action": "sts:AssumeRole"})
OVERRIDE = f"override_policy_documents = [{_encode(EC2_TRUST | {'Sid': 'Trust'})}]"
IRSA = _write_irsa()
KEY_POLICY = f"""
resource "aws_kms_key_policy" "this" {{
  key_id = aws_kms_key.this.id
  policy = {_encode(_allow({"AWS": AUTO_SCALING}))}
}}
"""


def _write_tag_condition(namespace: str) -> str:
    tags = {"aws:RequestTag/kubernetes-namespace": namespace}
    return _write_association(_encode(_allow({"Service": PODS}, ASSUME, StringEquals=tags)))


def _write_addon_with_pod_role(addon: str, account: str = "", settings: str = "") -> str:
    """Return an add-on that names a Pod Identity role as its IRSA role."""
    association = _write_association(_encode(POD_TRUST), settings=settings)
    association = association.replace('"shop"', '"kube-system"').replace('"web"', account)
    role = association if account else association.partition('resource "aws_eks_pod')[0]
    return f"""{role}
resource "aws_eks_addon" "this" {{
  cluster_name             = aws_eks_cluster.this.name
  addon_name               = "{addon}"
  service_account_role_arn = aws_iam_role.app.arn
}}
"""


EBS, CLOUDWATCH = "aws-ebs-csi-driver", "amazon-cloudwatch-observability"
EBS_ACCOUNT = '"ebs-csi-controller-sa"'
FOREIGN_LOGS = _write_logs(_allow({"Service": "logs.us-east-1.amazonaws.com"}))
SECOND_LOG_GROUP = 'resource "aws_cloudwatch_log_group" "b" { name = "/aws/eks/shop/cluster" }'

CASES = {
    "association beside IRSA": ("IAM-037", PASSES, _write_addon_with_pod_role(EBS, EBS_ACCOUNT)),
    "association of another account": ("IAM-037", FIRES, _write_addon_with_pod_role(EBS, '"web"')),
    "association of an unknown account": (
        "IAM-037",
        OPEN,
        _write_addon_with_pod_role(EBS, "var.unset"),
    ),
    "association that may not exist": (
        "IAM-037",
        OPEN,
        _write_addon_with_pod_role(EBS, EBS_ACCOUNT, "count = var.unset"),
    ),
    "Pod Identity role for IRSA": ("IAM-080", FIRES, _write_addon_with_pod_role(CLOUDWATCH)),
    "role shared with an association": (
        "IAM-080",
        OPEN,
        _write_addon_with_pod_role(CLOUDWATCH, '"cloudwatch-agent"'),
    ),
    "add-on that calls no AWS API": ("IAM-080", PASSES, _write_addon_with_pod_role("coredns")),
    "logs of another cluster": ("SEC-041", OPEN, FOREIGN_LOGS.replace("eks/shop", "eks/standby")),
    "logs of a namesake": ("SEC-041", OPEN, FOREIGN_LOGS + SECOND_LOG_GROUP),
    "data source": ("IAM-031", PASSES, _write_data_source(PODS)),
    "data source for EC2": ("IAM-031", FIRES, _write_data_source(EC2)),
    "unknown dynamic statement": ("IAM-031", OPEN, _write_data_source(PODS, "var.unset")),
    "overridden statement": ("IAM-031", FIRES, _write_data_source(PODS, more=OVERRIDE)),
    "source document": (
        "IAM-031",
        PASSES,
        _write_data_source(EC2, more=f"source_policy_documents = [{_encode(POD_TRUST)}]"),
    ),
    "heredoc": (
        "IAM-031",
        FIRES,
        _write_association(f"<<EOT\n{json.dumps({'Statement': EC2_TRUST})}\nEOT"),
    ),
    "file": ("IAM-031", FIRES, _write_association('file("${path.module}/trust.json")')),
    "template": (
        "IAM-031",
        PASSES,
        _write_association(f'templatefile("trust.tftpl", {{ service = "{PODS}" }})'),
    ),
    "missing file": ("IAM-031", OPEN, _write_association('file("missing.json")')),
    "external role": (
        "IAM-031",
        OPEN,
        _write_association("null").replace("aws_iam_role.app.arn", '"arn:aws:iam::1:role/app"'),
    ),
    "no session tags": ("IAM-031", FIRES, _write_association(UNTAGGED)),
    "disabled session tags": (
        "IAM-031",
        OPEN,
        _write_association(UNTAGGED, settings="disable_session_tags = true"),
    ),
    "instance profile": ("IAM-031", PASSES, SELF_MANAGED.replace("POLICY", _encode(EC2_TRUST))),
    "instance profile for pods": (
        "IAM-031",
        FIRES,
        SELF_MANAGED.replace("POLICY", _encode(POD_TRUST)),
    ),
    "own namespace tag": ("IAM-081", PASSES, _write_tag_condition("shop")),
    "other namespace tag": ("IAM-081", FIRES, _write_tag_condition("prod")),
    "missing principal is another rule": ("IAM-081", PASSES, _write_data_source(EC2)),
    "inline ECR access": (
        "IAM-028",
        PASSES,
        _write_nodes("", WORKER, _encode({"Action": "ecr:*"})),
    ),
    "unrelated inline policy": (
        "IAM-028",
        FIRES,
        _write_nodes("", WORKER, _encode({"Action": "s3:*"})),
    ),
    "unknown inline policy": ("IAM-028", OPEN, _write_nodes("", WORKER, "var.unset")),
    "broad managed policy": ("IAM-028", OPEN, _write_nodes("", (*WORKER, "PowerUserAccess"))),
    "enough beside an unknown policy": (
        "IAM-028",
        PASSES,
        _write_nodes("", (*WORKER, "AmazonEC2ContainerRegistryPullOnly"), "var.unset"),
    ),
    "no attachments": ("IAM-028", OPEN, _write_nodes()),
    "inline CNI access": (
        "IAM-029",
        PASSES,
        _write_nodes("", WORKER, _encode({"Action": "ec2:Assign*"})),
    ),
    "no CNI access": ("IAM-029", FIRES, _write_nodes("", WORKER, _encode({"Action": "s3:*"}))),
    "own service account": ("IAM-037", PASSES, IRSA),
    "other namespace": ("IAM-037", FIRES, _write_irsa(subject="ebs:ebs-csi-controller-sa")),
    "unknown subject": ("IAM-037", OPEN, _write_irsa(subject="${var.unset}")),
    "own provider": ("IAM-080", PASSES, IRSA),
    "provider in another Region": ("IAM-080", FIRES, _write_irsa(FOREIGN)),
    "literal provider": ("IAM-080", OPEN, _write_irsa(FOREIGN.replace("us-east", "eu-west"))),
    "other audience": ("IAM-080", FIRES, _write_irsa(audience="sts")),
    "other client ID": ("IAM-080", FIRES, _write_irsa(client="eks.amazonaws.com")),
    "ServiceAccount": ("K8S-060", PASSES, IRSA + ACCOUNT),
    "ServiceAccount of another Region": ("K8S-060", FIRES, _write_irsa(FOREIGN) + ACCOUNT),
    "ServiceAccount of another audience": ("K8S-060", FIRES, _write_irsa(audience="sts") + ACCOUNT),
    "ServiceAccount with an unread trust policy": (
        "K8S-060",
        OPEN,
        re.sub(r"assume_role_policy = .*", "assume_role_policy = var.unset }", IRSA) + ACCOUNT,
    ),
    "ServiceAccount with an unknown subject": (
        "K8S-060",
        OPEN,
        IRSA.replace("system:serviceaccount:kube-system:", "${var.unset}") + ACCOUNT,
    ),
    "default key policy": ("SEC-040", FIRES, _write_volumes(_write_key())),
    "account only": ("SEC-040", FIRES, _write_volumes(_write_key(_allow(ROOT), _allow(LOGS)))),
    "node role only": (
        "SEC-040",
        FIRES,
        _write_volumes(_write_key(_allow({"AWS": "${aws_iam_role.node.arn}"}))),
    ),
    "service-linked role": (
        "SEC-040",
        PASSES,
        _write_volumes(_write_key(_allow({"AWS": AUTO_SCALING}))),
    ),
    "no CreateGrant": (
        "SEC-040",
        FIRES,
        _write_volumes(_write_key(_allow({"AWS": AUTO_SCALING}, "kms:Generate*"))),
    ),
    "unknown principal": (
        "SEC-040",
        OPEN,
        _write_volumes(_write_key(_allow({"AWS": "${var.unset}"}))),
    ),
    "through EC2": (
        "SEC-040",
        PASSES,
        _write_volumes(
            _write_key(
                _allow("*", StringEquals={"kms:ViaService": "ec2.${var.unset}.amazonaws.com"})
            )
        ),
    ),
    "through S3": (
        "SEC-040",
        FIRES,
        _write_volumes(
            _write_key(_allow("*", StringEquals={"kms:ViaService": "s3.eu-west-1.amazonaws.com"}))
        ),
    ),
    "grant": ("SEC-040", PASSES, _write_volumes(_write_grant("aws_kms_key.this.key_id"))),
    "grant for another key": ("SEC-040", FIRES, _write_volumes(_write_grant('"1234"'))),
    "grant for an unknown key": ("SEC-040", OPEN, _write_volumes(_write_grant("var.unset"))),
    "separate key policy": (
        "SEC-040",
        PASSES,
        _write_volumes(_write_key() + KEY_POLICY),
    ),
    "external key": ("SEC-040", OPEN, _write_volumes("", "var.unset")),
    "AWS managed key": ("SEC-040", PASSES, _write_volumes("", '"alias/aws/ebs"')),
    "KMS module": ("SEC-040", FIRES, _write_key_module("")),
    "KMS module for Auto Scaling": (
        "SEC-040",
        PASSES,
        _write_key_module(f'key_service_roles_for_autoscaling = ["{AUTO_SCALING}"]'),
    ),
    "KMS module with unknown statements": (
        "SEC-040",
        OPEN,
        _write_key_module("key_statements = var.unset"),
    ),
    "logs with the default key policy": ("SEC-041", FIRES, _write_logs()),
    "logs beside an unread module": (
        "SEC-041",
        OPEN,
        _write_logs() + 'module "a" { source = "example/a/aws" }',
    ),
    "logs": ("SEC-041", PASSES, _write_logs(_allow(LOGS))),
    "logs of an unknown Region": (
        "SEC-041",
        PASSES,
        _write_logs(_allow({"Service": "logs.${var.unset}.amazonaws.com"})),
    ),
    "logs of another Region": ("SEC-041", FIRES, FOREIGN_LOGS),
    "logs with some actions": ("SEC-041", OPEN, _write_logs(_allow(LOGS, "kms:Encrypt"))),
    "own log group": ("SEC-041", PASSES, _write_logs_for("log-group:/aws/eks/*")),
    "all log groups": ("SEC-041", PASSES, _write_logs_for("*")),
    "one other ARN": ("SEC-041", OPEN, _write_logs_for("${var.unset}")),
    "other log group": ("SEC-041", FIRES, _write_logs_for("log-group:/aws/lambda/*")),
    "driver without KMS permissions": ("SEC-042", FIRES, IRSA + STORAGE + _write_key()),
    "driver with KMS permissions": (
        "SEC-042",
        PASSES,
        IRSA + STORAGE + _write_key() + _write_inline("ebs", _encode({"Action": "kms:*"})),
    ),
    "key that does not delegate": (
        "SEC-042",
        FIRES,
        IRSA
        + STORAGE
        + _write_key(_allow({"AWS": AUTO_SCALING}))
        + _write_inline("ebs", _encode({"Action": "kms:*"})),
    ),
    "driver in the key policy": (
        "SEC-042",
        PASSES,
        IRSA + STORAGE + _write_key(_allow({"AWS": "${aws_iam_role.ebs.arn}"})),
    ),
    "driver with an unknown key user": (
        "SEC-042",
        OPEN,
        IRSA + STORAGE + _write_key(_allow({"AWS": "${var.unset}"})),
    ),
    "Karpenter without a role": ("SEC-042", OPEN, IRSA + NODE_CLASS + _write_key()),
}


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


def _check(path: Path, rule: str, context: api.Context) -> str:
    result = api.check(api.load(path, context))
    if any(rule in each.ids for each in result.findings):
        return FIRES
    return OPEN if any(each.rule == rule for each in result.not_evaluated) else PASSES


@pytest.mark.parametrize(("rule", "expected", "text"), CASES.values(), ids=CASES)
def test_configuration(
    rule: str, expected: str, text: str, tmp_path: Path, context: api.Context
) -> None:
    (tmp_path / "main.tf").write_text(CLUSTER + text)
    (tmp_path / "trust.json").write_text(json.dumps({"Statement": EC2_TRUST}))
    (tmp_path / "trust.tftpl").write_text(
        json.dumps({"Statement": _allow({"Service": "${service}"}, ASSUME)})
    )
    assert _check(tmp_path, rule, context) == expected


@pytest.mark.parametrize(
    ("service", "references", "expected"),
    [(PODS, [], PASSES), (EC2, [], FIRES), (None, [], OPEN), (EC2, ["var.other"], OPEN)],
)
def test_plan_with_a_document_that_is_read_during_apply(
    service: str | None, references: list[str], expected: str, tmp_path: Path, context: api.Context
) -> None:
    document = "data.aws_iam_policy_document.trust"
    statement = {"actions": ASSUME, "principals": [{"type": "Service", "identifiers": [service]}]}
    marks = {"json": True, "statement": [{"principals": [{"identifiers": [service is None]}]}]}
    resources: list[tuple[str, Any, Any, Any]] = [
        (document, {"statement": [statement]}, marks, {}),
        ("aws_eks_cluster.this", {"name": "shop", "version": "1.35"}, {}, {}),
        (
            "aws_iam_role.app",
            {},
            {"assume_role_policy": True},
            {"assume_role_policy": {"references": [f"{document}.json", *references]}},
        ),
        (
            "aws_eks_pod_identity_association.app",
            {"cluster_name": "shop"},
            {"role_arn": True},
            {"role_arn": {"references": ["aws_iam_role.app.arn"]}},
        ),
    ]
    planned = [
        {
            "address": address,
            "type": address.split(".")[-2],
            "mode": "data" if address == document else "managed",
            "values": values,
            "expressions": expressions,
            "change": {"actions": ["create"], "after_unknown": unknown},
        }
        for address, values, unknown, expressions in resources
    ]
    plan = {
        "format_version": "1.2",
        "terraform_version": "1.9.0",
        "planned_values": {"root_module": {"resources": planned}},
        "resource_changes": planned,
        "configuration": {"root_module": {"resources": planned}},
    }
    (tmp_path / "plan.json").write_text(json.dumps(plan))
    assert _check(tmp_path / "plan.json", "IAM-031", context) == expected


@pytest.mark.parametrize(
    ("service", "expected"), [("eks", PASSES), ("ecs", FIRES), ("${Unset}", OPEN)]
)
def test_template_with_a_policy_as_text(
    service: str, expected: str, tmp_path: Path, context: api.Context
) -> None:
    policy = json.dumps(
        {"Statement": _allow({"Service": f"{service}.${{AWS::URLSuffix}}"}, ASSUME)}
    )
    resources = {
        "Role": {
            "Type": "AWS::IAM::Role",
            "Properties": {"AssumeRolePolicyDocument": {"Fn::Sub": policy}},
        },
        "Cluster": {
            "Type": "AWS::EKS::Cluster",
            "Properties": {"RoleArn": {"Fn::GetAtt": "Role.Arn"}},
        },
    }
    template = {"Parameters": {"Unset": {"Type": "String"}}, "Resources": resources}
    (tmp_path / "stack.json").write_text(json.dumps(template))
    assert _check(tmp_path / "stack.json", "IAM-031", context) == expected


def test_unread_policy_is_not_called_unset(tmp_path: Path, context: api.Context) -> None:
    (tmp_path / "main.tf").write_text(CLUSTER + _write_association("var.unset"))
    result = api.check(api.load(tmp_path, context))
    (message,) = (each.message for each in result.not_evaluated if each.rule == "IAM-031")
    assert message.endswith("could not be read, or is defined elsewhere.")


def test_finding_names_the_role_with_the_fault(tmp_path: Path, context: api.Context) -> None:
    (tmp_path / "main.tf").write_text(CLUSTER + _write_nodes() + _write_data_source(EC2))
    result = api.check(api.load(tmp_path, context))
    assert [each.elements for each in result.findings if each.rule == "IAM-031"] == [("app",)]


@pytest.mark.parametrize(
    ("owner", "expected"), [({"Ref": "Role"}, PASSES), ("nodes", PASSES), ("other", FIRES)]
)
def test_template_policy_counts_for_the_roles_that_it_names(
    owner: Any, expected: str, tmp_path: Path, context: api.Context
) -> None:
    properties = {
        "IAM::Role": {
            "RoleName": "nodes",
            "ManagedPolicyArns": [f"arn:aws:iam::aws:policy/{WORKER[0]}"],
        },
        "IAM::Policy": {"Roles": [owner], "PolicyDocument": {"Statement": {"Action": "ecr:*"}}},
        "EKS::Cluster": {"Name": "shop"},
        "EKS::Nodegroup": {"ClusterName": "shop", "NodeRole": {"Fn::GetAtt": "Role.Arn"}},
    }
    resources = {
        kind.partition("::")[2]: {"Type": f"AWS::{kind}", "Properties": each}
        for kind, each in properties.items()
    }
    (tmp_path / "stack.json").write_text(json.dumps({"Resources": resources}))
    assert _check(tmp_path / "stack.json", "IAM-028", context) == expected


def _read_declared(text: str) -> Any:
    return import_root({"main.tf": text}).design.origin.declared


def _describe(purpose: RolePurpose, managed: list[str], action: str = "s3:*") -> Any:
    custom = parse_policy({"Statement": {"Action": action}})
    return describe_permissions(RolePermissions(managed, custom), purpose)


AUTO_MODE = [
    f"AmazonEKS{name}Policy" for name in ("Compute", "BlockStorage", "LoadBalancing", "Networking")
]


@pytest.mark.parametrize("missing", [None, *AUTO_MODE])
def test_auto_mode_needs_each_of_its_policies(missing: str | None) -> None:
    fields = _describe(RolePurpose.CLUSTER, [name for name in AUTO_MODE if name != missing])
    assert fields["has_auto_mode_policies"] is (None if missing else True)


@named_cases(
    "purpose, managed, action, expected",
    {
        "cluster policy": ("cluster", ["AmazonEKSClusterPolicy"], "s3:*", True),
        "local cluster": ("cluster", ["AmazonEKSLocalOutpostClusterPolicy"], "s3:*", True),
        "custom cluster policy": ("cluster", [], "ec2:Describe*", True),
        "unrelated policies": ("cluster", [*WORKER], "s3:*", False),
        "node that only pulls": ("node", [], "ecr:*", False),
        "node that only joins": ("node", [], "ec2:*", False),
        "node with both": ("node", [], "*", True),
    },
)
def test_required_permissions(
    purpose: str, managed: list[str], action: str, expected: bool
) -> None:
    assert _describe(RolePurpose(purpose), managed, action)["has_required_permissions"] is expected


@named_cases(
    "action, expected",
    {
        "none": ("s3:*", []),
        "volumes": ("ec2:CreateVolume", [EBS]),
        "DNS": ("route53:*", ["external-dns"]),
    },
)
def test_addons_that_a_node_role_permits(action: str, expected: list[str]) -> None:
    assert _describe(RolePurpose.NODE, [*WORKER], action)["permitted_addons"] == expected


@named_cases(
    "other, expected",
    {
        "another service": (POD_TRUST, ["ec2", "pods.eks"]),
        "another action": (_allow({"Service": PODS}, "sts:TagSession"), ["ec2"]),
        "unknown service": (_allow({"Service": "${var.unset}"}, ASSUME), ["ec2"]),
        "account": (_allow({"AWS": "111122223333"}, ASSUME), ["ec2"]),
    },
)
def test_trusted_services(other: Any, expected: list[str]) -> None:
    policy = parse_policy({"Statement": [EC2_TRUST, other]})
    assert describe_service_trust(policy, RolePurpose.NODE)["trusted_services"] == expected


ISSUER = "aws_eks_cluster.this.identity[0].oidc[0].issuer"
OWN_URL = "oidc.eks.eu-west-1.amazonaws.com/id/A"
OWN_ARN = f"arn:aws:iam::1:oidc-provider/{OWN_URL}"


@named_cases(
    "text, expected",
    {
        "an AWS principal": (IRSA.replace('"Federated"', '"AWS"'), False),
        "everyone": (_write_irsa("*"), None),
        "unknown principal type": (IRSA.replace('"Federated"', '"${var.unset}"'), None),
        "provider by its URL": (_write_irsa(OWN_ARN).replace(ISSUER, f'"https://{OWN_URL}"'), True),
        "provider of another issuer": (IRSA.replace(ISSUER, '"https://gitlab.example.com"'), False),
        "provider of an unknown issuer": (IRSA.replace(ISSUER, "var.unset"), None),
        "ARN from the cluster": (_write_irsa(f"arn:aws:iam::1:oidc-provider/${{{ISSUER}}}"), True),
        "client ID with an unknown domain": (_write_irsa(client="sts.${var.unset}"), True),
    },
)
def test_irsa_role_trusts_the_cluster(text: str, expected: bool | None) -> None:
    (addon,) = _read_declared(CLUSTER + text).addons
    assert addon.role_trusts_cluster is expected


@named_cases(
    "text, expected",
    {
        "equal": (IRSA, ("ebs-csi-controller-sa",)),
        "like": (IRSA.replace("StringEquals", "StringLike"), ("ebs-csi-controller-sa",)),
        "negated": (IRSA.replace("StringEquals", "StringNotEquals"), None),
        "denied": (IRSA.replace('"Allow"', '"Deny"'), None),
        "wildcard": (_write_irsa(subject="kube-system:*"), None),
        "no subject": (IRSA.replace("}:sub", "}:amr"), None),
    },
)
def test_trusted_service_accounts(text: str, expected: tuple[str, ...] | None) -> None:
    (addon,) = _read_declared(CLUSTER + text).addons
    assert addon.trusted_service_accounts == expected


def test_irsa_role_must_trust_the_custom_namespace() -> None:
    text = _write_irsa(subject="ebs:ebs-csi-controller-sa").replace(
        "  addon_name ", '  namespace_config { namespace = "ebs" }\n  addon_name '
    )
    assert _read_declared(CLUSTER + text).addons[0].role_trusts_account is True


def _write_driver_key(principal: Any, more: str = "", action: str = "kms:*") -> str:
    named = IRSA.replace('"ebs" { assume_role_policy', '"ebs" {\nname = "ebs"\nassume_role_policy')
    return (
        named.replace("}]}) }", "}]})\n}") + STORAGE + _write_key(_allow(principal, action)) + more
    )


def _write_pod_driver_key(account: str) -> str:
    role = _write_association(_encode(POD_TRUST)).replace('"web"', account)
    return role + STORAGE + _write_key(_allow({"AWS": "${aws_iam_role.app.arn}"}))


def _write_volumes_for(principal: Any, action: str = "kms:*", **conditions: Any) -> str:
    return _write_volumes(_write_key(_allow(principal, action, **conditions)))


KMS_ACCESS = _write_inline("ebs", _encode({"Action": "kms:*"}))
CALLER = 'data "aws_caller_identity" "me" {}\n'
ALIAS = 'resource "aws_kms_alias" "this" { target_key_id = aws_kms_key.this.key_id }\n'
OTHER_ROLE = 'resource "aws_iam_role" "other" {}\n'
ROLES = "arn:aws:iam::111122223333:role"


@named_cases(
    "text, expected",
    {
        "driver: everyone": (_write_driver_key("*"), True),
        "driver: a service": (_write_driver_key({"Service": "${var.unset}"}), False),
        "driver: its name": (_write_driver_key({"AWS": f"{ROLES}/ebs"}), True),
        "driver: another name": (_write_driver_key({"AWS": f"{ROLES}/other"}), False),
        "driver: unknown name": (_write_driver_key({"AWS": f"{ROLES}/${{var.unset}}"}), None),
        "driver: generated name": (
            IRSA + STORAGE + _write_key(_allow({"AWS": f"{ROLES}/ebs"})),
            None,
        ),
        "driver: another role": (
            _write_driver_key({"AWS": "${aws_iam_role.other.arn}"}, OTHER_ROLE + KMS_ACCESS),
            False,
        ),
        "driver: account number": (_write_driver_key({"AWS": "111122223333"}, KMS_ACCESS), True),
        "driver: account of the caller": (
            _write_driver_key(
                {"AWS": "${data.aws_caller_identity.me.account_id}"}, CALLER + KMS_ACCESS
            ),
            True,
        ),
        "driver: unknown principal": (_write_driver_key({"AWS": "${var.unset}"}, KMS_ACCESS), None),
        "driver: only grants": (_write_driver_key("*", action="kms:CreateGrant"), False),
        "driver: Pod Identity": (_write_pod_driver_key(EBS_ACCOUNT), True),
        "driver: association of another account": (_write_pod_driver_key('"web"'), None),
        "nodes: only grants": (_write_volumes_for({"AWS": AUTO_SCALING}, "kms:CreateGrant"), False),
        "nodes: unknown service": (_write_volumes_for({"Service": "${var.unset}"}), False),
        "nodes: unknown provider": (_write_volumes_for({"Federated": "${var.unset}"}), False),
        "nodes: the caller": (
            CALLER + _write_volumes_for({"AWS": "${data.aws_caller_identity.me.arn}"}),
            False,
        ),
        "nodes: own principal ARN": (
            _write_volumes_for("*", ArnLike={"aws:PrincipalArn": AUTO_SCALING}),
            True,
        ),
        "nodes: other principal ARN": (
            _write_volumes_for("*", ArnLike={"aws:PrincipalArn": f"{ROLES}/a"}),
            False,
        ),
        "nodes: alias": (_write_volumes(_write_key() + ALIAS, "aws_kms_alias.this.arn"), False),
        "nodes: a service-linked role of the files": (
            'resource "aws_iam_service_linked_role" "asg" {}\n'
            + _write_volumes_for({"AWS": "${aws_iam_service_linked_role.asg.arn}"}),
            True,
        ),
        "nodes: a role of the files": (
            _write_volumes_for({"AWS": "${aws_iam_role.node.arn}"}),
            False,
        ),
        "nodes: all service-linked roles": (
            _write_volumes_for("*", ArnLike={"aws:PrincipalArn": f"{ROLES}/aws-service-role/*"}),
            True,
        ),
        "nodes: only data keys": (
            _write_volumes_for({"AWS": AUTO_SCALING}, "kms:GenerateDataKeyWithoutPlaintext"),
            False,
        ),
        "nodes: a grant for a service": (
            _write_volumes(_write_grant("aws_kms_key.this.key_id", "${var.unset}.amazonaws.com")),
            False,
        ),
        "nodes: a grant for an unknown principal": (
            _write_volumes(_write_grant("aws_kms_key.this.key_id", "${var.unset}")),
            None,
        ),
        "logs: another service": (_write_logs(_allow({"Service": EC2})), False),
        "logs: everyone": (_write_logs(_allow("*")), None),
        "logs: another Region": (FOREIGN_LOGS, False),
        "logs: another Region for another group": (
            FOREIGN_LOGS.replace("/aws/eks/shop/cluster", "/shop/app"),
            None,
        ),
        "logs: the exact group": (_write_logs_for("log-group:/aws/eks/shop/cluster"), True),
        "logs: a pattern without wildcards": (
            _write_logs_for("log-group:/aws/eks/*").replace("ArnLike", "StringEquals"),
            False,
        ),
        "logs: no Region": (_write_logs(_allow({"Service": "logs.amazonaws.com"})), None),
        "logs: streams of the group": (_write_logs_for("log-group:/aws/eks/shop/cluster:*"), None),
        "logs: streams of another group": (_write_logs_for("log-group:/aws/lambda/a:*"), False),
        "logs: literal asterisk": (_write_logs_for("*").replace("ArnLike", "StringEquals"), None),
        "logs: group that may not exist": (
            _write_logs().replace("  name  ", "  count = var.unset\n  name  "),
            None,
        ),
        "logs: beside an unread module": (
            _write_logs(_allow(LOGS)) + 'module "a" { source = "example/a/aws" }',
            True,
        ),
        **{
            f"logs: all but {action}": (
                _write_logs(_allow(LOGS), _allow(LOGS, action) | {"Effect": "Deny"}),
                None,
            )
            for action in ("kms:Encrypt", "kms:Decrypt", "kms:GenerateDataKey")
        },
    },
)
def test_key_admits_its_user(
    text: str, expected: bool | None, tmp_path: Path, context: api.Context
) -> None:
    (tmp_path / "main.tf").write_text(CLUSTER + text)
    (use,) = api.load(tmp_path, context).design.origin.declared.key_uses
    assert use.is_allowed is expected


def test_two_groups_with_the_name_of_the_cluster_logs_can_be_in_two_regions() -> None:
    second = FOREIGN_LOGS[FOREIGN_LOGS.index('resource "aws_cloudwatch') :].replace('"this"', '"b"')
    uses = _read_declared(CLUSTER + FOREIGN_LOGS + second).key_uses
    assert [use.is_allowed for use in uses] == [None, None]


def test_logs_of_any_region_count_if_the_region_is_unknown() -> None:
    (use,) = _read_declared(CLUSTER.replace('"eu-west-1"', "var.unset") + FOREIGN_LOGS).key_uses
    assert use.is_allowed is True
