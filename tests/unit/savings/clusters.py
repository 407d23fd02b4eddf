"""Clusters with known savings, and manifests for them."""

import json

import yaml

from advisor.actions.savings import list_savings


def eksctl(*groups, version="1.36", **sections):
    config = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": {"name": "shop-prod", "region": "us-east-1", "version": version},
        "availabilityZones": ["us-east-1a", "us-east-1b", "us-east-1c"],
        "vpc": {"nat": {"gateway": "HighlyAvailable"}},
        "managedNodeGroups": list(groups),
    }
    return yaml.safe_dump(config | sections, sort_keys=False)


def group(name, instance_type, size, most=None, *, reserved=False, **fields):
    sizes = {"minSize": size, "desiredCapacity": size, "maxSize": most or size}
    if reserved:
        taint = {"key": "tier", "value": name, "effect": "NoSchedule"}
        fields |= {"labels": {"tier": name}, "taints": [taint]}
    return {
        "name": name,
        "instanceType": instance_type,
        **sizes,
        "privateNetworking": True,
    } | fields


def workload(name, replicas, cpu, memory, *, tier=None, kind="Deployment", selector=None):
    container = {"name": name, "resources": {"requests": {"cpu": cpu, "memory": memory}}}
    pod = {"containers": [container], "nodeSelector": selector or {}}
    if tier:
        toleration = {"key": "tier", "value": tier, "effect": "NoSchedule"}
        pod |= {"nodeSelector": {"tier": tier}, "tolerations": [toleration]}
    spec = {"replicas": replicas, "template": {"metadata": {"labels": {"app": name}}, "spec": pod}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def manifests(*objects):
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})


PRODUCTION = eksctl(
    group("web", "m5.2xlarge", 18, 30, volumeType="gp2", volumeSize=200),
    group("data", "r5.2xlarge", 3, reserved=True, volumeType="gp2", volumeSize=200),
    group("ci", "c5.4xlarge", 4, 12, reserved=True, volumeType="gp2", volumeSize=300),
    version="1.32",
)
WEB = workload("web", 40, "1", "2Gi")
PRODUCTION_PODS = manifests(
    WEB,
    workload("runner", 2, "4", "8Gi", tier="ci"),
    workload("db", 3, "4", "48Gi", tier="data", kind="StatefulSet"),
)

STAGING = """\
provider "aws" { region = "eu-west-1" }

module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "~> 6.0"
  cidr               = "10.20.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
  private_subnets    = ["10.20.0.0/19", "10.20.32.0/19", "10.20.64.0/19"]
  public_subnets     = ["10.20.96.0/22", "10.20.100.0/22", "10.20.104.0/22"]
  enable_nat_gateway = true
}

resource "aws_vpc_endpoint" "this" {
  for_each          = toset(["ecr.api", "ecr.dkr", "sts", "ec2"])
  vpc_id            = module.vpc.vpc_id
  service_name      = "com.amazonaws.eu-west-1.${each.key}"
  vpc_endpoint_type = "Interface"
  subnet_ids        = module.vpc.private_subnets
}

module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "~> 21.0"
  name               = "staging"
  kubernetes_version = "1.34"
  vpc_id             = module.vpc.vpc_id
  subnet_ids         = module.vpc.private_subnets

  eks_managed_node_groups = {
    apps = {
      instance_types = ["m5.xlarge"]
      min_size       = 9
      desired_size   = 9
      max_size       = 12
      block_device_mappings = {
        root = {
          device_name = "/dev/xvda"
          ebs         = { volume_size = 100, volume_type = "io1", iops = 3000 }
        }
      }
    }
    gpu = {
      instance_types = ["g4dn.xlarge"]
      ami_type       = "AL2023_x86_64_NVIDIA"
      min_size       = 2
      desired_size   = 2
      max_size       = 4
    }
  }
}
"""


def kops():
    zones = {letter: f"eu-west-1{letter}" for letter in "abc"}
    members = [
        {"name": name, "instanceGroup": f"cp-{name}", "volumeType": "io1", "volumeIops": 1000}
        for name in zones
    ]
    cluster = {
        "cloudProvider": "aws",
        "kubernetesVersion": "1.35.4",
        "networkCIDR": "172.20.0.0/16",
        "networking": {"calico": {}},
        "api": {"loadBalancer": {"class": "Network", "type": "Public"}},
        "subnets": [
            {"name": name, "zone": zone, "type": "Public", "cidr": f"172.20.{32 * index}.0/19"}
            for index, (name, zone) in enumerate(zones.items(), 1)
        ],
        "etcdClusters": [{"name": name, "etcdMembers": members} for name in ("main", "events")],
    }
    groups = {f"cp-{name}": ("ControlPlane", 1, 1, [name]) for name in zones}
    groups["nodes"] = ("Node", 15, 24, list(zones))
    documents = [("Cluster", {"name": "apps.example.com"}, cluster)]
    for name, (role, least, most, subnets) in groups.items():
        spec = {"role": role, "machineType": "m4.2xlarge", "minSize": least, "maxSize": most}
        metadata = {"name": name, "labels": {"kops.k8s.io/cluster": "apps.example.com"}}
        documents.append(("InstanceGroup", metadata, spec | {"subnets": subnets}))
    return "---\n".join(
        yaml.safe_dump(json.loads(json.dumps(document)), sort_keys=False)
        for kind, metadata, spec in documents
        for document in [
            {"apiVersion": "kops.k8s.io/v1alpha2", "kind": kind, "metadata": metadata, "spec": spec}
        ]
    )


def select_rows_without_trade_off(cluster):
    """Return the selector of the safe savings, and those that only replace nodes."""
    rows = list_savings(cluster).ranked.rows
    return ",".join(row.id for row in rows if not row.assessment.has_drawbacks)
