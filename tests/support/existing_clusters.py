"""Small files of running clusters, for tests that edit them."""

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: shop
  region: eu-west-1
  version: "1.34"
availabilityZones: [eu-west-1a, eu-west-1b, eu-west-1c]
managedNodeGroups:
  - name: web
    instanceType: m6i.large
    amiFamily: AmazonLinux2023
    privateNetworking: true
    minSize: 3
    desiredCapacity: 3
    maxSize: 6
"""
EKSCTL_DATABASE = """\
nodeGroups:
  - name: db
    instanceType: i4i.2xlarge
    amiFamily: AmazonLinux2023
    desiredCapacity: 3
"""
TERRAFORM = """\
provider "aws" {
  region = "eu-west-1"
}

resource "aws_eks_cluster" "this" {
  name     = "shop"
  version  = "1.34"
  role_arn = "arn:aws:iam::111122223333:role/cluster"
  vpc_config {
    subnet_ids = ["subnet-0a1b2c3d4e5f60001", "subnet-0a1b2c3d4e5f60002"]
  }
}

resource "aws_eks_node_group" "web" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "web"
  node_role_arn   = "arn:aws:iam::111122223333:role/node"
  subnet_ids      = ["subnet-0a1b2c3d4e5f60001", "subnet-0a1b2c3d4e5f60002"]
  instance_types  = ["m6i.large"]
  ami_type        = "AL2023_x86_64_STANDARD"
  scaling_config {
    min_size     = 3
    desired_size = 3
    max_size     = 6
  }
}
"""
CLOUDFORMATION = """\
AWSTemplateFormatVersion: "2010-09-09"
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.34"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig:
        SubnetIds: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodegroupName: web
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0a1b2c3d4e5f60001, subnet-0a1b2c3d4e5f60002]
      InstanceTypes: [m6i.large]
      AmiType: AL2023_x86_64_STANDARD
      ScalingConfig:
        MinSize: 3
        DesiredSize: 3
        MaxSize: 6
"""
KOPS = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: shop.k8s.local}
spec:
  cloudProvider: aws
  configBase: s3://shop-state/shop.k8s.local
  kubernetesVersion: 1.34.2
  networkCIDR: 10.0.0.0/16
  networking: {calico: {}}
  api:
    loadBalancer: {class: Network, type: Public}
  etcdClusters:
    - name: main
      etcdMembers:
        - {name: a, instanceGroup: control-plane}
  subnets:
    - {name: a, zone: eu-west-1a, type: Public, cidr: 10.0.0.0/19}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata:
  name: control-plane
  labels: {kops.k8s.io/cluster: shop.k8s.local}
spec: {role: Master, machineType: m5.large, minSize: 1, maxSize: 1, subnets: [a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata:
  name: web
  labels: {kops.k8s.io/cluster: shop.k8s.local}
spec:
  role: Node
  machineType: m6i.large
  minSize: 3
  maxSize: 6
  subnets: [a]
"""
