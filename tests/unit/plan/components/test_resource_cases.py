"""The resources of a design: how many, where and how large.

The expected values follow each tool's documented behavior and the EBS and EC2 user guides.
"""

from collections import Counter
from decimal import Decimal

from advisor import plan
from advisor.catalog import bundled
from advisor.plan.resources import ResourceKind as Kind
from advisor.plan.resources import ResourceRole as Role
from tests.support.tables import (
    CAPA,
    EKS,
    EKSCTL,
    EXISTING_SUBNETS,
    HOSTED_ZONE,
    IPV6,
    KUBEADM_STACK,
    PUBLIC_NODES,
    A,
    B,
    C,
    build_design,
    named_cases,
    sizes,
    workers,
)

EXTERNAL_ETCD = KUBEADM_STACK | {"etcd.topology": "dedicated"}
BASTION = {"security.bastion": True}


def plan_resources(changes):
    return plan.build(build_design(changes), bundled()).resources


def list_az_letters(resources):
    """Return one letter for each resource: its AZ, or "-" if it has none."""
    return "".join(sorted((item.zone or "-")[-1] * item.quantity for item in resources))


def nat(mode, **fields):
    return {"network.nat": {"mode": mode, **fields}}


@named_cases(
    "changes, gateways",
    {
        "one in each AZ": (EKS, "abc"),
        "two AZs": (EKS | {"placement.zones": [B, C]}, "bc"),
        "an AZ that only nodes use": (EKS | {"placement.zones": [A]} | workers(zones=[C]), "ac"),
        "single": (EKS | nat("single"), "a"),
        "regional is billed in each AZ": (EKS | nat("regional"), "---"),
        "none": (EKS | nat("none"), ""),
        "external": (EKS | nat("external"), ""),
        "an existing gateway": (EKS | nat("single", gateway_id="nat-1"), ""),
        "existing subnets": (EKS | EXISTING_SUBNETS, ""),
        "public nodes": (EKS | PUBLIC_NODES, ""),
        "kops has no single mode": (nat("single"), "abc"),
        "kops adds NAT64 for public IPv6 nodes": (PUBLIC_NODES | IPV6, "abc"),
        "kops with public IPv4 nodes": (PUBLIC_NODES, ""),
        "Cluster API has no single mode": (CAPA | nat("single"), "abc"),
        "eksctl has no regional mode": (EKSCTL | nat("regional"), "abc"),
        "eksctl creates one for IPv6": (EKSCTL | IPV6, "a"),
        "eksctl creates one for public IPv6 nodes": (EKSCTL | IPV6 | PUBLIC_NODES, "a"),
        "eksctl with public nodes": (EKSCTL | PUBLIC_NODES, ""),
        "eksctl keeps an imported gateway": (
            EKSCTL | PUBLIC_NODES | nat("single", imported_gateways=1),
            "a",
        ),
        "two imported": (EKS | EXISTING_SUBNETS | nat("per-zone", imported_gateways=2), "--"),
        "three imported become one": (
            EKS | EXISTING_SUBNETS | nat("single", imported_gateways=3),
            "-",
        ),
        "one imported becomes three": (
            EKS | EXISTING_SUBNETS | nat("per-zone", imported_gateways=1),
            "---",
        ),
        "more imported than AZs": (EKS | nat("per-zone", imported_gateways=4), "-abc"),
    },
)
def test_nat_gateways_each_hold_an_elastic_ip(changes, gateways):
    resources = plan_resources(changes)
    assert list_az_letters(resources.of(Kind.NAT_GATEWAY)) == gateways
    assert plan.build(build_design(changes), bundled()).facts["nat_gateways"] == len(gateways)
    assert list_az_letters(resources.of(Kind.ELASTIC_IP)) == gateways


@named_cases(
    "changes, endpoints",
    {
        "gateway endpoints serve all AZs": (
            {"network.endpoints": ["s3", "dynamodb"]},
            {"s3": 1, "dynamodb": 1},
        ),
        "an interface in each AZ": ({"network.endpoints": ["sts", "sts"]}, {"sts": 3}),
        "two AZs": ({"network.endpoints": ["sts"], "placement.zones": [A, B]}, {"sts": 2}),
        "a fully private eksctl cluster": (
            EKSCTL | nat("none"),
            {"s3": 1, "ec2": 3, "ecr.api": 3, "ecr.dkr": 3, "sts": 3},
        ),
        "a fully private eksctl cluster with logs": (
            EKSCTL | nat("none") | {"control_plane.logs": ["api"]},
            {"s3": 1, "ec2": 3, "ecr.api": 3, "ecr.dkr": 3, "sts": 3, "logs": 3},
        ),
        "CloudFormation adds none": (EKS | nat("none"), {"s3": 1}),
    },
)
def test_vpc_endpoints(changes, endpoints):
    planned = plan_resources(changes).of(Kind.VPC_ENDPOINT)
    assert Counter(item.size.service for item in planned) == endpoints
    assert all(item.size.gateway == (item.size.service in ("s3", "dynamodb")) for item in planned)


def members(nodes, etcd):
    return {"control_plane.count": nodes, "etcd.members": etcd}


@named_cases(
    "changes, nodes, etcd_nodes, etcd_volumes",
    {
        "kops has a main and an events volume": ({}, "abc", "", "aabbcc"),
        "one node": (members(1, 1), "a", "", "aa"),
        "five nodes": (members(5, 5), "aabbc", "", "aaaabbbbcc"),
        "chosen AZs": ({"control_plane.zones": [C, B]}, "bcc", "", "bbcccc"),
        "kops always has main": ({"etcd.clusters": [{"name": "events"}]}, "abc", "", "aabbcc"),
        "kubeadm has one etcd cluster": (KUBEADM_STACK, "abc", "", "abc"),
        "fewer members than nodes": (KUBEADM_STACK | members(5, 3), "aabbc", "", "abc"),
        "stacked members need nodes": (KUBEADM_STACK | members(1, 3), "a", "", "a"),
        "external etcd": (EXTERNAL_ETCD | members(2, 5), "ab", "aabbc", "aabbc"),
        "external etcd in its AZs": (EXTERNAL_ETCD | {"etcd.zones": [C]}, "abc", "ccc", "ccc"),
        "external etcd follows the control plane": (
            EXTERNAL_ETCD | {"control_plane.zones": [B]},
            "bbb",
            "bbb",
            "bbb",
        ),
        "Cluster API stacks an odd number": (
            CAPA | {"etcd.topology": "dedicated"} | members(4, 5),
            "abc",
            "",
            "abc",
        ),
        "EKS": (EKS, "", "", ""),
    },
)
def test_control_plane_and_etcd(changes, nodes, etcd_nodes, etcd_volumes):
    resources = plan_resources(changes)
    assert list_az_letters(resources.of(Kind.INSTANCE, Role.CONTROL_PLANE)) == nodes
    assert list_az_letters(resources.of(Kind.INSTANCE, Role.ETCD)) == etcd_nodes
    assert list_az_letters(resources.of(Kind.VOLUME, Role.ETCD)) == etcd_volumes
    assert resources.count(Kind.VOLUME, Role.CONTROL_PLANE) == len(nodes + etcd_nodes)


def test_each_kind_of_instance_has_its_type_and_purchase_option():
    changes = {
        "control_plane.instance_type": "c5.large",
        "control_plane.purchase": "committed-1y",
        "control_plane.spot": True,
        "etcd.instance_type": "r5.large",
    } | workers(instance_types=["m5.large", "m6i.large"], purchase="savings-plan-3y")
    instances = plan_resources(EXTERNAL_ETCD | changes).of(Kind.INSTANCE)
    assert {(i.role, i.size.instance_type, i.size.purchases, i.size.spot) for i in instances} == {
        (Role.CONTROL_PLANE, "c5.large", (("committed-1y", 100),), True),
        (Role.ETCD, "r5.large", (("committed-1y", 100),), False),
        (Role.WORKERS, "m5.large", (("savings-plan-3y", 100),), False),
    }


API_SERVERS = {"control_plane.dedicated_apiservers": 2}
ENCRYPTED_SECRETS = {"security.secrets_encryption": True}
KARPENTER = {"autoscaling.engine": "karpenter", "autoscaling.interruption": "karpenter"}
INTERNAL = {"load_balancing.scheme": "internal"}


@named_cases(
    "changes, kind, role, count",
    {
        "API servers with DNS": (API_SERVERS | HOSTED_ZONE, Kind.INSTANCE, Role.API, 2),
        "their root volumes": (API_SERVERS | HOSTED_ZONE, Kind.VOLUME, Role.API, 2),
        "API servers need DNS": (API_SERVERS, Kind.INSTANCE, Role.API, 0),
        "an API load balancer": ({}, Kind.LOAD_BALANCER, Role.API, 1),
        "none": ({"control_plane.api_load_balancer": "none"}, Kind.LOAD_BALANCER, Role.API, 0),
        "Cluster API always has one": (
            CAPA | {"control_plane.api_load_balancer": "none"},
            Kind.LOAD_BALANCER,
            Role.API,
            1,
        ),
        "EKS has none": (EKS, Kind.LOAD_BALANCER, Role.API, 0),
        "an API address in each AZ": ({}, Kind.PUBLIC_IPV4, Role.API, 3),
        "an internal API": (
            {"control_plane.api_scheme": "internal"},
            Kind.PUBLIC_IPV4,
            Role.API,
            0,
        ),
        "a public API zone": (HOSTED_ZONE, Kind.HOSTED_ZONE, Role.API, 1),
        "a private API zone": ({"control_plane.dns": "private"}, Kind.HOSTED_ZONE, Role.API, 1),
        "gossip": ({"control_plane.dns": "gossip"}, Kind.HOSTED_ZONE, Role.API, 0),
        "public control plane nodes": (PUBLIC_NODES, Kind.PUBLIC_IPV4, Role.CONTROL_PLANE, 3),
        "the same with IPv6": (PUBLIC_NODES | IPV6, Kind.PUBLIC_IPV4, Role.CONTROL_PLANE, 0),
        "private control plane nodes": ({}, Kind.PUBLIC_IPV4, Role.CONTROL_PLANE, 0),
        "public workers": (workers(public_ip=True, desired=5), Kind.PUBLIC_IPV4, Role.WORKERS, 5),
        "public IPv6 workers": (workers(public_ip=True) | IPV6, Kind.PUBLIC_IPV4, Role.WORKERS, 0),
        "private workers": ({}, Kind.PUBLIC_IPV4, Role.WORKERS, 0),
        "a root volume for each worker": (sizes(3, 5, 9), Kind.VOLUME, Role.WORKERS, 5),
        "a group in each AZ": ({}, Kind.SCALING_GROUP, Role.WORKERS, 3),
        "one group": (workers(group_per_zone=False), Kind.SCALING_GROUP, Role.WORKERS, 1),
        "MachineDeployments have no group": (CAPA, Kind.SCALING_GROUP, Role.WORKERS, 0),
        "two load balancers": ({"load_balancing.count": 2}, Kind.LOAD_BALANCER, Role.INGRESS, 2),
        "their addresses in two AZs": (
            {"load_balancing.count": 2} | workers(zones=[A, B]),
            Kind.PUBLIC_IPV4,
            Role.INGRESS,
            4,
        ),
        "an internal load balancer": (INTERNAL, Kind.PUBLIC_IPV4, Role.INGRESS, 0),
        "an isolated VPC": (EKSCTL | nat("none"), Kind.PUBLIC_IPV4, Role.INGRESS, 0),
        "ExternalDNS": ({}, Kind.HOSTED_ZONE, Role.INGRESS, 1),
        "manual DNS": ({"load_balancing.dns": "manual"}, Kind.HOSTED_ZONE, Role.INGRESS, 0),
        "a KMS key on EKS": (EKS | ENCRYPTED_SECRETS, Kind.KMS_KEY, None, 1),
        "no encryption": (EKS, Kind.KMS_KEY, None, 0),
        "kops encrypts without KMS": (ENCRYPTED_SECRETS, Kind.KMS_KEY, None, 0),
        "EKS capabilities": (
            EKS | {"addons.eks_capabilities": ["ack", "kro"]},
            Kind.EKS_CAPABILITY,
            None,
            2,
        ),
        "a kops bastion": (BASTION, Kind.INSTANCE, Role.OPERATIONS, 1),
        "its load balancer": (BASTION, Kind.LOAD_BALANCER, Role.OPERATIONS, 1),
        "public nodes need no bastion": (BASTION | PUBLIC_NODES, Kind.INSTANCE, Role.OPERATIONS, 0),
        "eksctl creates no bastion": (BASTION | EKSCTL, Kind.INSTANCE, Role.OPERATIONS, 0),
        "a Cluster API bastion": (BASTION | CAPA, Kind.PUBLIC_IPV4, Role.OPERATIONS, 1),
        "kops needs its bucket": ({"etcd.backup.enabled": False}, Kind.BUCKET, None, 1),
        "kubeadm does not": (KUBEADM_STACK | {"etcd.backup.enabled": False}, Kind.BUCKET, None, 0),
        "Node Termination Handler on kops": ({}, Kind.QUEUE, None, 1),
        "Karpenter on EKS": (EKS | KARPENTER, Kind.QUEUE, None, 1),
        "managed node groups drain themselves": (EKS, Kind.QUEUE, None, 0),
        "a new VPC": ({}, Kind.VPC, None, 1),
        "an existing VPC": (EXISTING_SUBNETS, Kind.VPC, None, 0),
        "existing subnets": (EXISTING_SUBNETS, Kind.SUBNET, None, 0),
        "dual-stack subnets of kops": (IPV6, Kind.SUBNET, None, 9),
        "route tables": ({}, Kind.ROUTE_TABLE, None, 4),
    },
)
def test_resource_count(changes, kind, role, count):
    assert plan_resources(changes).count(kind, role) == count


def one_group(desired, **fields):
    return sizes(0, desired, 20) | workers(group_per_zone=False, **fields)


# An Auto Scaling group rounds in favor of On-Demand, and each group rounds by itself.
@named_cases(
    "changes, on_demand, spot",
    {
        "the first AZs get the remainder": (sizes(3, 5, 9), "aabbc", ""),
        "chosen AZs": (workers(zones=[C, B]), "bcc", ""),
        "half of five": (one_group(5, spot_percent=50), "abc", "ab"),
        "half of four": (one_group(4, spot_percent=50), "ab", "ac"),
        "just under one Spot node": (one_group(3, spot_percent=33), "abc", ""),
        "just over one Spot node": (one_group(3, spot_percent=34), "ab", "c"),
        "a base": (one_group(5, spot_percent=100, on_demand_base=2), "ab", "abc"),
        "a base above the size": (one_group(2, spot_percent=100, on_demand_base=4), "ab", ""),
        "half of one in each AZ": (workers(spot_percent=50), "abc", ""),
        "the base is a total": (workers(spot_percent=100, on_demand_base=1), "a", "bc"),
    },
)
def test_workers_by_az_and_capacity_type(changes, on_demand, spot):
    instances = plan_resources(changes).of(Kind.INSTANCE, Role.WORKERS)
    assert list_az_letters(item for item in instances if not item.size.spot) == on_demand
    assert list_az_letters(item for item in instances if item.size.spot) == spot


def root(kind, gib, **fields):
    return workers(root={"type": kind, "size_gib": gib, **fields})


@named_cases(
    "changes, volume",
    {
        "gp3 baseline": (root("gp3", 50), ("gp3", 50, 3000, 125)),
        "gp3 above it": (root("gp3", 50, iops=4000, throughput_mibps=250), ("gp3", 50, 4000, 250)),
        "gp2 has at least 100 IOPS": (root("gp2", 33), ("gp2", 33, 100, None)),
        "gp2 has 3 IOPS per GiB": (root("gp2", 34, iops=500), ("gp2", 34, 102, None)),
        "gp2 has at most 16,000 IOPS": (root("gp2", 5334), ("gp2", 5334, 16_000, None)),
        "io2": (root("io2", 50, iops=700, throughput_mibps=250), ("io2", 50, 700, None)),
        "st1 has no IOPS": (root("st1", 200, iops=700), ("st1", 200, None, None)),
        "Cluster API needs 8 GiB": (CAPA | root("gp3", 7), ("gp3", 8, 3000, 125)),
        "Ubuntu needs 8 GiB": (KUBEADM_STACK | root("gp3", 7), ("gp3", 8, 3000, 125)),
        "eksctl has no magnetic volumes": (EKSCTL | root("standard", 50), ("gp3", 50, 3000, 125)),
    },
)
def test_worker_volume(changes, volume):
    planned = plan_resources(changes).of(Kind.VOLUME, Role.WORKERS)
    assert {item.size[:4] for item in planned} == {volume}


def test_control_plane_and_etcd_volumes_keep_their_own_settings():
    changes = {"control_plane.root.size_gib": 40, "etcd.volume": {"type": "io2", "size_gib": 2}}
    resources = plan_resources(KUBEADM_STACK | changes)
    assert resources.of(Kind.VOLUME, Role.CONTROL_PLANE)[0].size[:2] == ("gp3", 40)
    assert resources.of(Kind.VOLUME, Role.ETCD)[0].size[:2] == ("io2", 4), "the smallest io2"


@named_cases(
    "gib, stated, count, gib_each",
    {
        "an even split": (300, 3, 3, 100),
        "whole GiB": (301, 3, 3, 101),
        "no count": (300, 0, 1, 300),
        "the largest gp3 volume": (65_536, 0, 1, 65_536),
        "more than one volume holds": (65_538, 1, 2, 32_769),
    },
)
def test_persistent_volumes(gib, stated, count, gib_each):
    changes = {
        "workload.stateful_gib": gib,
        "workload.stateful_volumes": stated,
        "storage.iops_per_volume": 5000,
        "storage.throughput_mibps_per_volume": 200,
    }
    (volumes,) = plan_resources(changes).of(Kind.VOLUME, Role.STORAGE)
    assert (volumes.quantity, volumes.size[1:4]) == (count, (gib_each, 5000, 200))


# Amazon EKS User Guide, "Understand Fargate Pod configuration details". Fargate adds 256 MB.
@named_cases(
    "vcpus, gib, billed",
    {
        "the smallest size": (0.25, 0.25, ("0.25", "0.5")),
        "just over it": (0.25, 0.26, ("0.25", "1")),
        "more CPU needs more memory": (0.26, 0.1, ("0.5", "1")),
        "the most memory for one vCPU": (1, 7.75, ("1", "8")),
        "more memory needs more CPU": (1, 8, ("2", "9")),
        "the most memory for four vCPUs": (4, 29.75, ("4", "30")),
        "eight vCPUs have steps of 4 GB": (8, 16, ("8", "20")),
        "sixteen vCPUs have steps of 8 GB": (9, 32, ("16", "40")),
    },
)
def test_fargate_pods_are_billed_at_the_next_size(vcpus, gib, billed):
    requests = {"workload.cpu_requests_vcpus": 4 * vcpus, "workload.memory_requests_gib": 4 * gib}
    changes = EKS | workers(kind="fargate", desired=4) | {"workload.pods": 4} | requests
    (pods,) = plan_resources(changes).of(Kind.FARGATE_POD)
    assert (pods.quantity, pods.size) == (4, tuple(map(Decimal, billed)))


def test_standby_cluster_repeats_everything_but_the_backup_copies():
    regions = {"mode": "warm-standby", "additional": ["eu-west-1"], "backup_regions": ["us-east-1"]}
    elsewhere = plan_resources({"regions": regions}).elsewhere
    assert {item.region for item in elsewhere} == {"eu-west-1"}
    instances = Counter(item.zone for item in elsewhere if item.kind is Kind.INSTANCE)
    assert instances == {"eu-west-1a": 2, "eu-west-1b": 2, "eu-west-1c": 2}
    assert sum(item.kind is Kind.BUCKET for item in elsewhere) == 1
    assert not [item for item in elsewhere if item.name.startswith("backups-to-region")]
