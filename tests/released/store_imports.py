"""Import samples of every format with earlier commits, and archive the designs that they store.

    python -m tests.released.store_imports 401813a 059634ab 35d4b4a6 8dc822d8

Each archive in ``imports/`` holds one commit's ``designs`` folder, with the original files. A
sample that the commit cannot import is left out. Add a sample for each changed reading.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model import paths
from tests.released.store_data import MANIFEST
from tests.support import capa_shapes, cloudformation_others, eksctl_shapes
from tests.unit.formats.same_cluster import terraform, yaml_formats
from tests.unit.formats.same_cluster.cluster import Cluster

FOLDER = Path(__file__).with_name("imports")
VALUES = "values.json"
"""The archive member with every value of each design, as the commit itself read them."""

_ROOT = Path(__file__).parents[2]
_EXISTING_VPC = """\
Parameters:
  Vpc: {Type: "AWS::EC2::VPC::Id"}
Resources:
  SubnetA:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Vpc, CidrBlock: 172.31.0.0/20, AvailabilityZone: eu-west-1a}
  SubnetB:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Vpc, CidrBlock: 172.31.16.0/20, AvailabilityZone: eu-west-1b}
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [!Ref SubnetA, !Ref SubnetB]}
  Nodes:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodeRole: arn:aws:iam::111122223333:role/nodes
      InstanceTypes: [m6i.large]
      DiskSize: 50
      ScalingConfig: {MinSize: 2, DesiredSize: 3, MaxSize: 4}
      Subnets: [!Ref SubnetA, !Ref SubnetB]
"""
_DEFAULT_SUBNETS = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata:
  name: shop.example.com
spec:
  cloudProvider: aws
  configBase: s3://state/shop.example.com
  kubernetesVersion: "1.36.4"
  networkCIDR: 172.20.0.0/16
  networking: {cilium: {}}
  topology: {dns: {type: None}}
  api: {loadBalancer: {class: Network, type: Public}}
  kubernetesApiAccess: [198.51.100.0/24]
  subnets:
  - {name: eu-west-1a, availabilityZone: eu-west-1a, type: Private, cidr: 172.20.32.0/19}
  - {name: eu-west-1b, availabilityZone: eu-west-1b, type: Private, cidr: 172.20.64.0/19}
  - {name: utility-eu-west-1a, availabilityZone: eu-west-1a, type: Utility, cidr: 172.20.0.0/22}
  - {name: utility-eu-west-1b, availabilityZone: eu-west-1b, type: Utility, cidr: 172.20.4.0/22}
  etcdClusters:
  - name: main
    etcdMembers:
    - {name: a, instanceGroup: master-eu-west-1a}
"""
_OLD_STACK = """\
Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, EnableDnsHostnames: true}}
  SubnetA:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/20, AvailabilityZone: eu-west-1a}
  SubnetB:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.16.0/20, AvailabilityZone: eu-west-1b}
  Table: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  TableA:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties: {SubnetId: !Ref SubnetA, RouteTableId: !Ref Table}
  TableB:
    Type: AWS::EC2::SubnetRouteTableAssociation
    Properties: {SubnetId: !Ref SubnetB, RouteTableId: !Ref Table}
  Egress:
    Type: AWS::EC2::Route
    Properties:
      {RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, VpcPeeringConnectionId: pcx-01}
  Endpoint:
    Type: AWS::EC2::VPCEndpoint
    Properties:
      VpcId: !Ref Vpc
      ServiceName: cn.com.amazonaws.cn-north-1.ec2
      VpcEndpointType: Interface
      SubnetIds: [!Ref SubnetA, !Ref SubnetB]
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.29"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      Logging: {ClusterLogging: {EnabledTypes: [{Type: audit}]}}
      ResourcesVpcConfig: {SubnetIds: [!Ref SubnetA, !Ref SubnetB]}
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: !Sub "/aws/eks/${Cluster}/cluster", RetentionInDays: 14}
  Managed:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodeRole: arn:aws:iam::111122223333:role/nodes
      Subnets: [!Ref SubnetA, !Ref SubnetB]
  Launch:
    Type: AWS::AutoScaling::LaunchConfiguration
    Properties:
      ImageId: ami-0123456789abcdef0
      InstanceType: m5.large
      SpotPrice: "0.1"
      AssociatePublicIpAddress: true
      UserData:
        Fn::Base64: |
          #!/bin/bash
          /etc/eks/bootstrap.sh shop --kubelet-extra-args \\
            "--node-labels=team=$TEAM,tier=web --register-with-taints=team=$TEAM:NoSchedule"
  Spot:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      LaunchConfigurationName: !Ref Launch
      MinSize: "1"
      MaxSize: "3"
      VPCZoneIdentifier: [!Ref SubnetA, !Ref SubnetB]
      Tags: [{Key: kubernetes.io/cluster/shop, Value: owned, PropagateAtLaunch: true}]
"""
_OTHER_DEVICE = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
managedNodeGroups:
  - name: web
    amiFamily: Bottlerocket
    volumeName: /dev/xvda
    volumeSize: 100
    volumeType: io1
    volumeIOPS: 4000
    volumeEncrypted: true
"""
_EXPORTS = {
    "cloudformation-dev": ("dev", {}),
    "cloudformation-auto-mode": ("eks-auto", {}),
    "cloudformation-private": (
        "eks-private",
        {"network.flow_logs": True, "nodes.pools[0].warm_pool": 3},
    ),
    "cloudformation-karpenter": ("spot-saver", {}),
    "cloudformation-self-managed": ("2016-true-ha", {}),
    "eksctl-exported-private": ("eks-private", {}),
    "kubeadm-ha": ("ha-kops", {}),
}
_IMPORT = """
import json, sys
from pathlib import Path
from advisor.__main__ import main
from advisor.model.documents.document import read_design

for name, arguments in json.loads(sys.argv[1]).items():
    main(["import", *arguments, "--name", name])
files = sorted(Path("home/designs").glob("*.yaml"))
designs = {file.stem: read_design(file.read_bytes(), file.name) for file in files}
values = {name: design.model_dump(mode="json") for name, design in designs.items()}
Path("home/designs/values.json").write_text(json.dumps(values))
"""


def build_samples() -> dict[str, str]:
    """Return the files to import, by the name of their design."""
    samples = {
        "cloudformation-existing-vpc": _EXISTING_VPC,
        "cloudformation-sample": cloudformation_others.SAMPLE,
        "cloudformation-json": cloudformation_others.JSON_TEMPLATE,
        "cloudformation-old": _OLD_STACK,
        "eksctl-other-device": _OTHER_DEVICE,
        "kops-small": MANIFEST,
        "kops-default-subnets": _DEFAULT_SUBNETS,
    }
    samples |= {f"eksctl-{name}": text for name, text in eksctl_shapes.SHAPES.items()}
    samples |= {f"capa-{name}": text for name, text in capa_shapes.SHAPES.items()}
    for tool in ("eksctl", "cloudformation", "capa"):
        samples[f"{tool}-orders"] = getattr(yaml_formats, f"write_{tool}")(Cluster())
    for file in sorted((_ROOT / "tests/corpus/manifests").iterdir()):
        if file.stem.endswith(("by-hand", "2018-kops", "ha-kops", "shop")):
            samples[file.stem] = file.read_text(encoding="utf-8")
    for name, (preset, changes) in _EXPORTS.items():
        design = paths.replace(presets.load(preset), changes)
        samples[name] = export(name.partition("-")[0], design, bundled()).text
    return {name.replace(" ", "-").lower(): text for name, text in samples.items()}


def store(commit: str, samples: dict[str, str]) -> None:
    """Import the samples, Terraform and a mock cluster with ``commit``, and archive them."""
    from tests.support.live_clusters import REGION

    with tempfile.TemporaryDirectory() as temporary:
        work, source = Path(temporary), Path(temporary, "source")
        source.mkdir()
        tree = subprocess.check_output(
            ["git", "archive", commit, "advisor", "rules", "data"], cwd=_ROOT
        )
        subprocess.run(["tar", "x"], input=tree, cwd=source, check=True)
        for name, text in samples.items():
            (work / f"{name}.yaml").write_text(text, encoding="utf-8")
        (work / "infra").mkdir()
        (work / "infra/main.tf").write_text(terraform.write_resources(Cluster()), encoding="utf-8")
        imports = {name: [f"{name}.yaml"] for name in samples} | {
            "terraform-orders": ["infra"],
            "live-shop": ["--live", "eks:shop", "--region", REGION],
        }
        variables = {"PYTHONPATH": str(source), "K8S_ADVISOR_HOME": str(work / "home")}
        subprocess.run(
            [sys.executable, "-c", _IMPORT, json.dumps(imports)],
            cwd=work,
            env=os.environ | variables,
            capture_output=True,
            check=True,
        )
        designs = work / "home/designs"
        with ZipFile(FOLDER / f"{commit}.zip", "w") as archive:
            for file in sorted(designs.rglob("*.*")):
                member = ZipInfo(file.relative_to(designs).as_posix())
                archive.writestr(member, file.read_bytes(), ZIP_DEFLATED, compresslevel=9)


def main() -> None:
    """Write an archive for each commit in the arguments."""
    from tests.support.aws_services import aws_services, sign_in
    from tests.support.live_clusters import World

    FOLDER.mkdir(exist_ok=True)
    samples = build_samples()
    with pytest.MonkeyPatch.context() as patch, aws_services() as server:
        sign_in(patch, server.url)
        World().answer_at(server)
        for commit in sys.argv[1:]:
            store(commit, samples)


if __name__ == "__main__":
    main()
