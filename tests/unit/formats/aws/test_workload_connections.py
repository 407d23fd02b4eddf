"""The connections of nodes, add-ons and queues: broken, working in another way, or unknown."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor import api
from tests.support.tables import named_cases

CONTEXT = api.Context.create()
UNKNOWN = {"Fn::ImportValue": "elsewhere"}
CUSTOM = {"Hidden": {"Type": "Custom::Anything", "Properties": {}}}


def build(kind: str, **properties: Any) -> dict[str, Any]:
    return {"Type": f"AWS::{kind}", "Properties": properties}


def arn(name: str) -> dict[str, Any]:
    return {"Fn::GetAtt": [name, "Arn"]}


def allow(service: str, action: str) -> dict[str, Any]:
    principal = {"Service": f"{service}.amazonaws.com"}
    return {"Statement": [{"Effect": "Allow", "Principal": principal, "Action": action}]}


def role(service: str = "ec2", **properties: Any) -> dict[str, Any]:
    trust = allow(service, "sts:AssumeRole")
    return build("IAM::Role", AssumeRolePolicyDocument=trust, **properties)


def cluster(mode: str = "API", **network: Any) -> dict[str, Any]:
    return build(
        "EKS::Cluster",
        Name="shop",
        AccessConfig={"AuthenticationMode": mode},
        ResourcesVpcConfig={"SubnetIds": ["subnet-0a", "subnet-0b"], **network},
    )


def template(**data: Any) -> dict[str, Any]:
    return build("EC2::LaunchTemplate", LaunchTemplateData={"InstanceType": "m6i.large", **data})


def name_profile(name: str) -> dict[str, Any]:
    return template(IamInstanceProfile={"Name": name})


def entry(principal: Any, **properties: Any) -> dict[str, Any]:
    return build("EKS::AccessEntry", PrincipalArn=principal, **properties)


def ingress(group: Any, port: int = 443) -> dict[str, Any]:
    return build(
        "EC2::SecurityGroupIngress", GroupId=group, IpProtocol="tcp", FromPort=port, ToPort=port
    )


def cni(account: Any = "aws-node", name: str = "vpc-cni") -> dict[str, Any]:
    association = {"ServiceAccount": account, "RoleArn": arn("Pods")}
    return build("EKS::Addon", AddonName=name, PodIdentityAssociations=[association])


def associate(account: str) -> dict[str, Any]:
    return build(
        "EKS::PodIdentityAssociation", ServiceAccount=account, Namespace="a", RoleArn=arn("Pods")
    )


def events(**target: Any) -> dict[str, Any]:
    return build("Events::Rule", Targets=[{"Arn": arn("Queue"), **target}])


def queue_policy(queue: Any, service: str = "events") -> dict[str, Any]:
    document = allow(service, "sqs:SendMessage")
    return build("SQS::QueuePolicy", Queues=[queue], PolicyDocument=document)


GROUP = build(
    "AutoScaling::AutoScalingGroup",
    MinSize=1,
    MaxSize=1,
    LaunchTemplate={"LaunchTemplateId": {"Ref": "Template"}},
    Tags=[{"Key": "kubernetes.io/cluster/shop", "Value": "owned"}],
)
NODES = {
    "Group": GROUP,
    "Template": template(IamInstanceProfile={"Arn": arn("Profile")}),
    "Profile": build("IAM::InstanceProfile", Roles=[{"Ref": "Nodes"}]),
    "Nodes": role(),
}
NAMED = NODES | {"Profile": build("IAM::InstanceProfile", InstanceProfileName="nodes", Roles=[])}
WORKER_POLICY = ["arn:aws:iam::aws:policy/AmazonEKSWorkerNodePolicy"]
OWN_GROUP = {
    "Group": GROUP,
    "Template": template(SecurityGroupIds=[{"Ref": "Own"}]),
    "Own": build("EC2::SecurityGroup"),
}
ADDITIONAL = OWN_GROUP | {
    "Cluster": cluster(SecurityGroupIds=[{"Ref": "Api"}]),
    "Api": build("EC2::SecurityGroup"),
}
HTTPS = [{"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443}]
OPEN_GROUP = build("EC2::SecurityGroup", SecurityGroupIngress=HTTPS)
POD_POLICY = build("IAM::Policy", Roles=[{"Ref": "Pods"}])
PODS = {"Pods": role("pods.eks")}
KARPENTER = PODS | {"Identity": associate("karpenter"), "Queue": build("SQS::Queue")}
EVENTS = KARPENTER | {"Rule": events(), "Policy": queue_policy({"Ref": "Queue"})}

MAYBE = {"Condition": "Maybe"}
UNKNOWN_CONDITION = {
    "Parameters": {"Switch": {"Type": "String"}},
    "Conditions": {"Maybe": {"Fn::Equals": [{"Ref": "Switch"}, "on"]}},
}
SEND = allow("events", "sqs:SendMessage")
EBS = "aws-ebs-csi-driver"

TEMPLATES: dict[str, dict[str, tuple[dict[str, Any], list[str] | None]]] = {
    "node_groups_without_role": {
        "connected": (NODES, []),
        "no profile": (NODES | {"Template": template()}, ["Group"]),
        "empty profile": (NODES | {"Profile": build("IAM::InstanceProfile", Roles=[])}, ["Group"]),
        "external profile": (NODES | {"Template": template(IamInstanceProfile=UNKNOWN)}, []),
        "empty profile of the same name": (NAMED | {"Template": name_profile("nodes")}, ["Group"]),
        "empty profile of another name": (NAMED | {"Template": name_profile("other")}, []),
        "empty profile without a name": (
            NODES
            | {
                "Template": template(IamInstanceProfile=UNKNOWN),
                "Profile": build("IAM::InstanceProfile", Roles=[]),
            },
            [],
        ),
        "empty profile as text": (
            NAMED | {"Template": template(IamInstanceProfile="nodes")},
            ["Group"],
        ),
        "group that may not exist": (
            NODES | {"Template": template(), "Group": GROUP | MAYBE},
            None,
        ),
        "external template": ({"Group": GROUP}, None),
        "custom resource": (NODES | {"Template": template()} | CUSTOM, None),
    },
    "node_roles_without_access": {
        "no entry": (NODES, ["Nodes"]),
        "entry": (NODES | {"Entry": entry(arn("Nodes"), Type="EC2_LINUX")}, []),
        "entry of another type": (NODES | {"Entry": entry(arn("Nodes"))}, []),
        "unknown user": (NODES | {"Entry": entry(UNKNOWN, Type="STANDARD")}, ["Nodes"]),
        "unknown node role": (NODES | {"Entry": entry(UNKNOWN, Type="EC2_LINUX")}, None),
        "unknown user without a type": (NODES | {"Entry": entry(UNKNOWN)}, ["Nodes"]),
        "entry of another role": (
            NODES | PODS | {"Entry": entry(arn("Pods"), Type="EC2_LINUX")},
            ["Nodes"],
        ),
        "role that may not exist": (NODES | {"Nodes": role() | MAYBE}, None),
        "Karpenter in the role name": (
            {"Own": role(RoleName="Karpenter", ManagedPolicyArns=WORKER_POLICY)},
            ["Own"],
        ),
        "Karpenter without the node policy": ({"Karpenter": role()}, []),
        "aws-auth": (NODES | {"Cluster": cluster("API_AND_CONFIG_MAP")}, []),
        "shared role": (NODES | {"Managed": build("EKS::Nodegroup", NodeRole=arn("Nodes"))}, []),
        "custom resource": (NODES | CUSTOM, None),
        "Karpenter's nodes": ({"Karpenter": role(ManagedPolicyArns=WORKER_POLICY)}, ["Karpenter"]),
        "its controller": ({"Karpenter": role("pods.eks", ManagedPolicyArns=WORKER_POLICY)}, []),
        "bastion": ({"Bastion": role(ManagedPolicyArns=WORKER_POLICY)}, []),
    },
    "roles_without_policies": {
        "add-on": (PODS | {"Addon": cni()}, ["Pods"]),
        "other add-on": (PODS | {"Addon": cni(name="other")}, []),
        "controller": (PODS | {"Identity": associate("karpenter")}, ["Pods"]),
        "application": (PODS | {"Identity": associate("web")}, []),
        "unknown policies": ({"Pods": role(ManagedPolicyArns=UNKNOWN), "Addon": cni()}, []),
        "IRSA": (
            PODS | {"Addon": build("EKS::Addon", AddonName=EBS, ServiceAccountRoleArn=arn("Pods"))},
            ["Pods"],
        ),
        "inline": ({"Pods": role(Policies=[{"PolicyDocument": SEND}]), "Addon": cni()}, []),
        "role that may not exist": ({"Pods": role() | MAYBE, "Addon": cni()}, None),
        "attached": (PODS | {"Addon": cni(), "Policy": POD_POLICY}, []),
        "custom resource": (PODS | {"Addon": cni()} | CUSTOM, None),
    },
    "addons_with_other_account": {
        "own": (PODS | {"Addon": cni()}, []),
        "other": (PODS | {"Addon": cni("cni")}, ["Addon"]),
        "unknown": (PODS | {"Addon": cni(UNKNOWN)}, None),
        "separate": (PODS | {"Addon": cni("cni"), "Identity": associate("aws-node")}, []),
        "EBS CSI driver": (PODS | {"Addon": cni("ebs", EBS)}, ["Addon"]),
        "configurable account": (PODS | {"Addon": cni("dns", "external-dns")}, []),
        "add-on that may not exist": (PODS | {"Addon": cni("cni") | MAYBE}, []),
        "no association": ({"Addon": build("EKS::Addon", AddonName="vpc-cni")}, []),
    },
    "security_groups_without_api_access": {
        "no rule": (OWN_GROUP, ["Own"]),
        "rule": (OWN_GROUP | {"Rule": ingress(UNKNOWN)}, []),
        "lower port": (OWN_GROUP | {"Rule": ingress(UNKNOWN, 442)}, ["Own"]),
        "higher port": (OWN_GROUP | {"Rule": ingress(UNKNOWN, 444)}, ["Own"]),
        "rule of the nodes": (OWN_GROUP | {"Rule": ingress({"Ref": "Own"})}, ["Own"]),
        "closed additional group": (ADDITIONAL, ["Own"]),
        "additional rule": (ADDITIONAL | {"Rule": ingress({"Ref": "Api"})}, []),
        "inline": (ADDITIONAL | {"Api": OPEN_GROUP}, []),
        "unknown inline rules": (
            ADDITIONAL | {"Api": build("EC2::SecurityGroup", SecurityGroupIngress=UNKNOWN)},
            None,
        ),
        "group that may not exist": (OWN_GROUP | {"Own": OWN_GROUP["Own"] | MAYBE}, None),
        "rule beside a custom resource": (OWN_GROUP | {"Rule": ingress(UNKNOWN)} | CUSTOM, []),
        "external group": (OWN_GROUP | {"Cluster": cluster(SecurityGroupIds=["sg-0a"])}, None),
        "unknown groups": (OWN_GROUP | {"Cluster": cluster(SecurityGroupIds=UNKNOWN)}, None),
        "custom resource": (OWN_GROUP | CUSTOM, None),
    },
    "security_groups_without_egress": {
        "default rule": (OWN_GROUP, []),
        "default rule beside a custom resource": (OWN_GROUP | CUSTOM, []),
    },
    "queues_without_events": {
        "connected": (EVENTS, []),
        "connected beside a custom resource": (EVENTS | CUSTOM, []),
        "no Karpenter": ({"Queue": build("SQS::Queue")}, []),
        "no rule": (KARPENTER, ["Queue"]),
        "no policy": (KARPENTER | {"Rule": events()}, ["Queue"]),
        "target role": (KARPENTER | {"Rule": events(RoleArn=UNKNOWN)}, []),
        "other service": (EVENTS | {"Policy": queue_policy({"Ref": "Queue"}, "sns")}, ["Queue"]),
        "other target": (EVENTS | {"Rule": events(Arn=arn("Pods"))}, ["Queue"]),
        "unknown target": (EVENTS | {"Rule": events(Arn=UNKNOWN)}, None),
        "unknown targets": (EVENTS | {"Rule": build("Events::Rule", Targets=UNKNOWN)}, None),
        "unknown queue": (EVENTS | {"Policy": queue_policy(UNKNOWN)}, None),
        "inline policy": (
            EVENTS
            | {
                "Policy": build(
                    "SQS::QueueInlinePolicy", Queue={"Ref": "Queue"}, PolicyDocument=SEND
                )
            },
            [],
        ),
        "policy of another queue": (
            EVENTS | {"Jobs": build("SQS::Queue"), "Policy": queue_policy({"Ref": "Jobs"})},
            ["Queue", "Jobs"],
        ),
        "rule without targets": (EVENTS | {"Rule": build("Events::Rule")}, ["Queue"]),
        "second queue": (EVENTS | {"Jobs": build("SQS::Queue")}, []),
        "custom resource": (KARPENTER | CUSTOM, None),
    },
}


def read_field(path: Path, text: str, field: str) -> list[str] | None:
    path.write_text(text, "utf-8")
    declared = api.load(path, CONTEXT).design.origin.declared
    return None if field in declared.unread else list(getattr(declared, field))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("field", "name"), [(field, name) for field, cases in TEMPLATES.items() for name in cases]
)
def test_cloudformation_connection(tmp_path: Path, field: str, name: str) -> None:
    resources, expected = TEMPLATES[field][name]
    text = json.dumps({"Resources": {"Cluster": cluster()} | resources} | UNKNOWN_CONDITION)
    assert read_field(tmp_path / "stack.yaml", text, field) == expected


TERRAFORM = """
variable "group" {}
resource "aws_eks_cluster" "main" { name = "shop" }
resource "aws_launch_template" "nodes" { vpc_security_group_ids = [aws_security_group.nodes.id] }
resource "aws_eks_node_group" "nodes" {
  cluster_name = aws_eks_cluster.main.name
  launch_template { id = aws_launch_template.nodes.id }
}
resource "aws_security_group" "other" {}
resource "aws_security_group" "nodes" {
"""
_RULE = '}}\nresource "aws_security_group_rule" "a" {{\ntype = "{}"\nsecurity_group_id = {}\n}}'
_CLOSED = ["aws_security_group.nodes"]


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        ("}", _CLOSED),
        ('egress { protocol = "-1" }\n}', []),
        (_RULE.format("egress", "aws_security_group.nodes.id"), []),
        (_RULE.format("ingress", "aws_security_group.nodes.id"), _CLOSED),
        (_RULE.format("egress", "aws_security_group.other.id"), _CLOSED),
        (_RULE.format("egress", "var.group"), None),
    ],
    ids=["no rule", "inline", "rule", "ingress rule", "other group", "unknown group"],
)
def test_terraform_egress(tmp_path: Path, rest: str, expected: list[str] | None) -> None:
    field = "security_groups_without_egress"
    assert read_field(tmp_path / "main.tf", f"{TERRAFORM}{rest}\n", field) == expected


def list_messages(path: Path, *documents: dict[str, Any]) -> dict[str, str]:
    path.write_text(yaml.safe_dump_all(json.loads(json.dumps(documents))), "utf-8")
    return {each.rule: each.message for each in api.check(api.load(path, CONTEXT)).findings}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("name", "tag", "is_reported"),
    [("other", "shop", True), ("shop", "shop", False), ("other", "other", False)],
)
def test_node_config_of_another_cluster(
    tmp_path: Path, name: str, tag: str, is_reported: bool
) -> None:
    tags = [{"Key": f"kubernetes.io/cluster/{tag}", "Value": "owned"}]
    resources = {
        "Cluster": cluster(),
        "Group": GROUP | {"Properties": GROUP["Properties"] | {"Tags": tags}},
        "Template": template(UserData={"Fn::Base64": f"spec:\n  cluster:\n    name: {name}\n"}),
    }
    path = tmp_path / "stack.yaml"
    path.write_text(json.dumps({"Resources": resources}), "utf-8")
    rules = {finding.rule for finding in api.check(api.load(path, CONTEXT)).findings}
    assert ("NODE-121" in rules) is is_reported


def build_object(group: str, kind: str, **spec: Any) -> dict[str, Any]:
    version = f"{group}cluster.x-k8s.io/v1beta2"
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "shop"}, "spec": spec}


PROFILE = {"iamInstanceProfile": "nodes"}
PRIVATE = {"subnets": [{"id": "a", "isPublic": False}]}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("network", "machine", "bootstrap", "expected"),
    [
        ({}, PROFILE, "shop", set()),
        ({}, PROFILE, "other", {"CAPA-006"}),
        ({}, None, "other", set()),
        ({}, PROFILE, None, set()),
        ({}, {}, "shop", {"CAPA-007"}),
        ({}, {"iamInstanceProfile": "${PROFILE}"}, "shop", set()),
        ({}, {"ignition": {"version": "3.4"}}, "shop", set()),
        ({}, {"cloudInit": {"insecureSkipSecretsManager": True}}, "shop", set()),
        (PRIVATE, PROFILE, "shop", {"CAPA-008"}),
        (PRIVATE | {"vpc": {"id": "vpc-0123abcd"}}, PROFILE, "shop", set()),
        (PRIVATE | {"vpc": {"id": "${VPC_ID}"}}, PROFILE, "shop", set()),
        ({"subnets": [{"id": "a", "isPublic": "${PUBLIC}"}]}, PROFILE, "shop", set()),
        ({"subnets": [{"id": "a", "isPublic": True}]}, PROFILE, "shop", set()),
    ],
)
def test_cluster_api_connection(tmp_path: Path, network, machine, bootstrap, expected) -> None:
    workers = {
        "infrastructureRef": {"kind": "AWSMachineTemplate", "name": "shop"},
        "bootstrap": {"configRef": {"kind": "KubeadmConfigTemplate", "name": bootstrap}},
    }
    documents = [
        build_object(
            "",
            "Cluster",
            infrastructureRef={"kind": "AWSCluster", "name": "shop"},
            controlPlaneRef={"kind": "KubeadmControlPlane", "name": "shop"},
        ),
        build_object("controlplane.", "KubeadmControlPlane", version="v1.35.0"),
        build_object("infrastructure.", "AWSCluster", region="eu-west-1", network=network),
        build_object("", "MachineDeployment", clusterName="shop", template={"spec": workers}),
        build_object("bootstrap.", "KubeadmConfigTemplate"),
    ]
    if machine is not None:
        spec = {"instanceType": "m6i.large", **machine}
        documents.append(
            build_object("infrastructure.", "AWSMachineTemplate", template={"spec": spec})
        )
    messages = list_messages(tmp_path / "cluster.yaml", *documents)
    assert messages.keys() & {"CAPA-006", "CAPA-007", "CAPA-008"} == expected
    if "CAPA-007" in expected:
        assert 'AWSMachineTemplate "shop"' in messages["CAPA-007"]


def read_template(path: Path, resources: dict[str, Any], **sections: Any):
    path.write_text(json.dumps({"Resources": resources, **sections}), "utf-8")
    return api.load(path, CONTEXT).design.origin.declared


def test_template_of_eksctl_is_connected_by_its_other_stacks(tmp_path: Path) -> None:
    description = "EKS cluster (dedicated VPC: true) [created and managed by eksctl]"
    resources = {"Cluster": cluster()} | NODES | KARPENTER
    declared = read_template(tmp_path / "stack.json", resources, Description=description)
    assert declared.node_roles_without_access == ()
    assert {"node_roles_without_access", "queues_without_events"}.isdisjoint(declared.unread)


def test_api_access_is_unknown_if_the_cluster_is_defined_elsewhere(tmp_path: Path) -> None:
    data = template(SecurityGroupIds=[{"Ref": "Own"}], UserData="/etc/eks/bootstrap.sh shop")
    declared = read_template(tmp_path / "stack.json", OWN_GROUP | {"Template": data})
    assert "security_groups_without_api_access" in declared.unread


@pytest.mark.parametrize(
    ("kind", "is_node_role"), [("EC2_LINUX", True), ("EC2_WINDOWS", True), ("STANDARD", False)]
)
def test_access_entry_identifies_a_node_role(tmp_path: Path, kind: str, is_node_role: bool) -> None:
    resources = {"Cluster": cluster(), "Nodes": role(), "Entry": entry(arn("Nodes"), Type=kind)}
    declared = read_template(tmp_path / "stack.json", resources)
    assert ("nodes" in [each.name for each in declared.roles]) is is_node_role


def require_tls(effect: str, value: str) -> dict[str, Any]:
    statement = allow("events", "sqs:*")["Statement"][0]
    return statement | {"Effect": effect, "Condition": {"Bool": {"aws:SecureTransport": value}}}


@pytest.mark.parametrize(
    ("statements", "is_reported"),
    [
        ([require_tls("Allow", "true")], False),
        ([require_tls("Allow", "true"), require_tls("Deny", "false")], False),
        ([require_tls("Allow", "true"), SEND["Statement"][0] | {"Effect": "Deny"}], True),
        ([require_tls("Deny", "false")], True),
    ],
)
def test_queue_policy_that_requires_tls(tmp_path: Path, statements, is_reported: bool) -> None:
    document = {"Statement": statements}
    policy = build("SQS::QueuePolicy", Queues=[{"Ref": "Queue"}], PolicyDocument=document)
    resources = {"Cluster": cluster()} | EVENTS | {"Policy": policy}
    declared = read_template(tmp_path / "stack.json", resources)
    assert bool(declared.queues_without_events) is is_reported


TERRAFORM_QUEUE = """
resource "aws_eks_cluster" "main" { name = "shop" }
resource "helm_release" "karpenter" { chart = "karpenter" }
resource "aws_sqs_queue" "main" {}
resource "aws_sqs_queue_policy" "main" {
  queue_url = aws_sqs_queue.main.id
  policy    = jsonencode(%s)
}
"""


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        ('resource "aws_cloudwatch_event_target" "a" { arn = aws_sqs_queue.main.arn }', []),
        ("", ["aws_sqs_queue.main"]),
    ],
    ids=["target", "no target"],
)
def test_terraform_event_target(tmp_path: Path, target: str, expected: list[str]) -> None:
    text = TERRAFORM_QUEUE % json.dumps(allow("events", "sqs:SendMessage")) + target
    assert read_field(tmp_path / "main.tf", text, "queues_without_events") == expected


def test_terraform_event_target_with_a_role_needs_no_queue_policy(tmp_path: Path) -> None:
    text = TERRAFORM_QUEUE % json.dumps(allow("sns", "sqs:SendMessage"))
    text += """resource "aws_cloudwatch_event_target" "a" {
  arn      = aws_sqs_queue.main.arn
  role_arn = "arn:aws:iam::111122223333:role/events"
}"""
    assert read_field(tmp_path / "main.tf", text, "queues_without_events") == []


@pytest.mark.parametrize(
    ("additional", "expected"), [("[]", _CLOSED), ("[aws_security_group.other.id]", None)]
)
def test_terraform_api_access(tmp_path: Path, additional: str, expected: list[str] | None) -> None:
    config = f'{{\nname = "shop"\nvpc_config {{ security_group_ids = {additional} }}\n}}'
    text = TERRAFORM.replace('{ name = "shop" }', config) + "}\n"
    assert read_field(tmp_path / "main.tf", text, "security_groups_without_api_access") == expected


def test_access_entry_that_may_not_exist_identifies_no_node_role(tmp_path: Path) -> None:
    optional = entry(arn("Nodes"), Type="EC2_LINUX") | MAYBE
    resources = {"Cluster": cluster(), "Nodes": role(), "Entry": optional}
    assert read_template(tmp_path / "stack.json", resources, **UNKNOWN_CONDITION).roles == ()


def test_access_entry_for_an_external_role_declares_no_role(tmp_path: Path) -> None:
    resources = {"Cluster": cluster(), "Entry": entry(UNKNOWN, Type="EC2_LINUX")}
    assert read_template(tmp_path / "stack.json", resources).roles == ()


@named_cases(
    "name, expected",
    {
        "Karpenter in its name": ("Karpenter", ["aws_iam_role.own"]),
        "another name": ("bastion", []),
    },
)
def test_terraform_node_role(tmp_path: Path, name: str, expected: list[str]) -> None:
    text = f"""
resource "aws_eks_cluster" "main" {{
  name = "shop"
  access_config {{ authentication_mode = "API" }}
}}
resource "aws_iam_role" "own" {{
  name                = "{name}"
  assume_role_policy  = jsonencode({json.dumps(allow("ec2", "sts:AssumeRole"))})
  managed_policy_arns = {json.dumps(WORKER_POLICY)}
}}
"""
    assert read_field(tmp_path / "main.tf", text, "node_roles_without_access") == expected


@named_cases(
    "policy, expected",
    {"none": ("", ["aws_iam_role.own"]), "inline": ('inline_policy { policy = "{}" }', [])},
)
def test_terraform_inline_policy(tmp_path: Path, policy: str, expected: list[str]) -> None:
    text = f"""
resource "aws_eks_cluster" "main" {{ name = "shop" }}
resource "aws_iam_role" "own" {{
  {policy}
}}
resource "aws_eks_addon" "cni" {{
  cluster_name             = aws_eks_cluster.main.name
  addon_name               = "vpc-cni"
  service_account_role_arn = aws_iam_role.own.arn
}}
"""
    assert read_field(tmp_path / "main.tf", text, "roles_without_policies") == expected
