"""One cluster in four formats, whose values a test reads and edits without the code under test."""

import re
from typing import NamedTuple

from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tests.support.harmful_changes import KOPS


class Syntax(NamedTuple):
    file: str
    cluster: str
    group: str
    """With NAME in place of its name. Groups come last, so that another can be appended."""
    keys: dict[str, str]
    """The key in the file for each field of a node group."""

    def render(self, *groups):
        return self.cluster + "".join(map(self.render_group, groups))

    def render_group(self, name):
        return self.group.replace("NAME", name)

    def _find(self, text, group, field):
        return re.search(rf"(?s)\b{group}\b.*?\b{self.keys[field]}\s*[:=] (\d+)", text)

    def get(self, text, group, field):
        return int(self._find(text, group, field)[1])

    def set(self, text, group, field, value):
        start, end = self._find(text, group, field).span(1)
        return f"{text[:start]}{value}{text[end:]}"


def _split(text, start):
    cluster, _, group = text.partition(start)
    return cluster, (start + group).replace("web", "NAME")


_KOPS_GROUP = """\
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: NAME, labels: {kops.k8s.io/cluster: shop.example.com}}
spec:
  role: Node
  machineType: m6i.large
  minSize: 3
  maxSize: 6
  rootVolumeSize: 50
  subnets: [a]
"""
_STACK = """\
AWSTemplateFormatVersion: "2010-09-09"
Resources:
  Orders:
    Type: AWS::SQS::Queue
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.34"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig:
        SubnetIds: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]
  web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodegroupName: web
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]
      InstanceTypes: [m6i.large]
      AmiType: AL2023_x86_64_STANDARD
      DiskSize: 50
      ScalingConfig: {MinSize: 3, DesiredSize: 3, MaxSize: 6}
"""
# Terraform can replace these node groups safely, so an edit adds nothing but its value.
_MODULE = 'resource "aws_db_instance" "orders" {}\n\n' + TERRAFORM.replace(
    'node_group_name = "web"', 'node_group_name_prefix = "web-"'
).replace(
    "  scaling_config",
    "  disk_size = 50\n  lifecycle {\n    create_before_destroy = true\n  }\n  scaling_config",
)
SYNTAXES = {
    "eksctl": Syntax(
        "cluster.yaml",
        *_split(EKSCTL + "    volumeSize: 50\n", "  - name: web"),
        {"max": "maxSize", "root.size_gib": "volumeSize"},
    ),
    "kops": Syntax(
        "cluster.yaml",
        KOPS["cluster.yaml"].rpartition("---\n")[0],
        _KOPS_GROUP,
        {"max": "maxSize", "root.size_gib": "rootVolumeSize"},
    ),
    "cloudformation": Syntax(
        "stack.yaml", *_split(_STACK, "  web:"), {"max": "MaxSize", "root.size_gib": "DiskSize"}
    ),
    "terraform": Syntax(
        "main.tf",
        *_split(_MODULE, 'resource "aws_eks_node_group"'),
        {"max": "max_size", "root.size_gib": "disk_size"},
    ),
}
