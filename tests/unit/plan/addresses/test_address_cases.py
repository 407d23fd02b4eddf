"""Subnets, IP addresses and the pods that a node can run.

An m6i.large has 2 vCPUs, 8 GiB and 3 ENIs of 10 addresses. An m6i.2xlarge has 8 vCPUs and 4 ENIs
of 15, and an m6i.8xlarge has 32 vCPUs and 8 ENIs of 30 (Amazon EC2 Instance Types).
"""

from decimal import Decimal

from advisor import plan
from advisor.catalog import bundled
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.plan.capacity.allocatable import compute_allocatable_storage_mib, compute_node_capacity
from tests.support.tables import (
    EKS,
    EKSCTL,
    IPV6,
    KUBEADM_STACK,
    PUBLIC_NODES,
    A,
    B,
    C,
    build_design,
    named_cases,
    pick_all,
    sizes,
    workers,
)

POD_CIDR = {"network.pod_vpc_cidr": "100.64.0.0/16"}
CUSTOM = {"network.custom_networking": True}
ALBS = {"load_balancing.kind": "alb", "load_balancing.count": 2}
PREFIXES = {"network.prefix_delegation": True}


def compute_facts(changes):
    return plan.build(build_design(changes), bundled()).facts


def pods(count):
    return {"workload.pods": count, "workload.daemonsets": 4, "workload.peak_factor": 1}


def subnet(cidr, role="private", **fields):
    return {"zone": A, "role": role, "cidr": cidr, **fields}


def in_one_az(*subnets):
    return {"placement.zones": [A], "network.subnets": list(subnets)}


# As `kops create cluster` does: eighths of the VPC, and eighths of the first for public subnets.
@named_cases(
    "changes, private, public",
    {
        "a /16": (
            {},
            ["10.0.32.0/19", "10.0.64.0/19", "10.0.96.0/19"],
            ["10.0.0.0/22", "10.0.4.0/22", "10.0.8.0/22"],
        ),
        "public nodes": (PUBLIC_NODES, [], ["10.0.32.0/19", "10.0.64.0/19", "10.0.96.0/19"]),
        "a /22 gives the smallest subnet": (
            {"network.vpc_cidr": "10.1.0.0/22", "placement.zones": [A, B]},
            ["10.1.0.128/25", "10.1.1.0/25"],
            ["10.1.0.0/28", "10.1.0.16/28"],
        ),
        "a /23 is compact": (
            {"network.vpc_cidr": "10.1.0.0/23"},
            ["10.1.0.0/25", "10.1.0.128/25", "10.1.1.0/25"],
            ["10.1.1.128/27", "10.1.1.160/27", "10.1.1.192/27"],
        ),
        "a /24 without public subnets": (
            {
                "network.vpc_cidr": "10.1.0.0/24",
                "network.subnet_layout": "private",
                "network.nat.mode": "external",
            },
            ["10.1.0.0/26", "10.1.0.64/26", "10.1.0.128/26"],
            [],
        ),
        "a /25 is too small": ({"network.vpc_cidr": "10.1.0.0/25"}, [], []),
        "eksctl divides the CIDR itself": (
            EKSCTL,
            ["10.0.96.0/19", "10.0.128.0/19", "10.0.160.0/19"],
            ["10.0.0.0/19", "10.0.32.0/19", "10.0.64.0/19"],
        ),
        "listed subnets": (in_one_az(subnet("10.0.9.0/24")), ["10.0.9.0/24"], []),
    },
)
def test_subnets(changes, private, public):
    subnets = plan.build(build_design(changes), bundled()).subnets
    assert [item.cidr for item in subnets if item.role == "private"] == private
    assert [item.cidr for item in subnets if item.role == "public"] == public


# Each AZ has two nodes at the maximum and one more in a rolling update. With the VPC CNI, a node
# holds whole ENIs of nine pod addresses or whole /28 prefixes, and a warm one. A control plane
# node takes one address, and EKS needs six.
@named_cases(
    "changes, needed",
    {
        "an overlay": ({}, [4, 4, 4]),
        "an uneven maximum": (sizes(3, 3, 7), [5, 4, 4]),
        "an AZ without workers": (sizes(1, 1, 2), [3, 3, 1]),
        "public ALBs are in other subnets": (ALBS, [4, 4, 4]),
        "eight for each internal ALB": (ALBS | {"load_balancing.scheme": "internal"}, [20] * 3),
        "one for an interface endpoint": ({"network.endpoints": ["s3", "sts"]}, [5, 5, 5]),
        "nine pods fill an ENI": (EKS | pods(30), [6 + 3 * 20] * 3),
        "ten pods need another": (EKS | pods(31), [6 + 3 * 30] * 3),
        "so does the peak": (EKS | pods(30) | {"workload.peak_factor": 1.2}, [6 + 3 * 30] * 3),
        "no more ENIs than the type has": (EKS | pods(150), [6 + 3 * 30] * 3),
        "sixteen pods fill a prefix": (EKS | PREFIXES | pods(72), [6 + 3 * 33] * 3),
        "seventeen need another": (EKS | PREFIXES | pods(73), [6 + 3 * 49] * 3),
        "Cilium in ENI mode": ({"network.cni": "cilium-eni"} | pods(30), [1 + 3 * 20] * 3),
        "Auto Mode uses prefixes": (EKS | pods(30) | workers(kind="auto-mode"), [6 + 3 * 33] * 3),
        "IPv6 pods": (EKS | IPV6, [9, 9, 9]),
        "pod subnets take the other ENIs": (EKS | POD_CIDR | CUSTOM | pods(150), [9, 3 * 20] * 3),
        "unknown pod subnets are not counted": (EKS | CUSTOM, [9, 9, 9]),
    },
)
def test_needed_addresses(changes, needed):
    assert [zone["needed"] for zone in compute_facts(changes)["zone_addresses"]] == needed


# AWS reserves five addresses of each subnet.
@named_cases(
    "changes, free",
    {
        "a /19": ({}, 8187),
        "public nodes": (PUBLIC_NODES, 8187),
        "two subnets": (in_one_az(subnet("10.0.1.0/24"), subnet("10.0.2.0/28", "node")), 251 + 11),
        "not the public one": (
            in_one_az(subnet("10.0.1.0/28"), subnet("10.0.2.0/24", "public")),
            11,
        ),
        "subnet discovery uses both": (EKS | POD_CIDR, 8187 + 16379),
        "custom networking does not": (EKS | POD_CIDR | CUSTOM, 8187),
        "a stated count": (in_one_az(subnet("10.0.1.0/24", free_ips=0)), 0),
    },
)
def test_free_addresses(changes, free):
    assert compute_facts(changes)["zone_addresses"][0]["free"] == free


def test_custom_networking_uses_only_the_first_pod_subnet_of_an_az():
    listed = [{"zone": A, "cidr": "100.64.0.0/28"}, {"zone": A, "cidr": "100.64.64.0/18"}]
    facts = compute_facts(EKS | POD_CIDR | CUSTOM | {"network.pod_subnets": listed})
    assert facts["zone_addresses"][1]["free"] == 11


def test_each_node_holds_two_prefixes_and_a_subnet_loses_its_first_and_last():
    facts = compute_facts(EKS | PREFIXES | in_one_az(subnet("10.0.1.0/24")))
    assert facts["zone_prefixes"] == [{"zone": A, "needed": 12, "free": 14}]
    assert compute_facts(EKS | PREFIXES | IPV6)["zone_prefixes"] == []


@named_cases(
    "survives, most, free, needed, enough",
    {
        "a quarter to grow": (False, 9, 6, 1 + 5, True),
        "nothing to grow": (False, 9, 5, 1 + 5, False),
        "two AZs take the nodes of three": (True, 21, 16, 1 + 15, True),
        "one address short of that": (True, 21, 15, 1 + 15, False),
        "part of an address is a whole one": (True, 6, 7, 1 + 6, True),
    },
)
def test_ip_headroom(survives, most, free, needed, enough):
    subnets = [
        subnet("10.0.1.0/24"),
        subnet("10.0.2.0/24", zone=B, free_ips=free),
        subnet("10.0.3.0/24", zone=C),
    ]
    changes = {"goals.survive_zone_loss": survives, "network.subnets": subnets} | sizes(3, 3, most)
    addresses = plan_addresses(build_design(changes), bundled())
    assert addresses.count_recommended(addresses.zones[1]) == needed
    assert addresses.has_reserve == enough


def of_type(name, **fields):
    return workers(instance_types=[name], **fields)


# ENIs x (addresses - 1) + 2, as in max-pods-calculator.sh of the EKS AMI. A managed node group caps
# that at 110, or at 250 from 30 vCPUs.
@named_cases(
    "changes, limit",
    {
        "an overlay": ({}, 110),
        "a stated limit": (EKS | workers(max_pods=17), 17),
        "the VPC CNI": (EKS, 29),
        "the smallest type": (EKS | workers(instance_types=["m6i.2xlarge", "m6i.large"]), 29),
        "custom networking loses an ENI": (EKS | {"network.custom_networking": True}, 20),
        "prefixes": (EKS | PREFIXES, 110),
        "prefixes on a large node": (EKS | PREFIXES | of_type("m6i.8xlarge"), 250),
        "a large node": (EKS | of_type("m6i.8xlarge"), 234),
        "a 16-vCPU node is capped": (EKS | of_type("m6i.4xlarge"), 110),
        "IPv6 uses prefixes": (EKS | IPV6, 110),
        "self-managed with prefixes": (EKS | PREFIXES | workers(kind="self-managed"), 110),
        "kops keeps the kubelet's cap": (
            {"network.cni": "amazonvpc"} | of_type("m6i.8xlarge"),
            110,
        ),
        "Windows uses one ENI": (EKS | workers(os="windows", image_family="windows"), 9),
    },
)
def test_pods_per_node(changes, limit):
    assert compute_facts(changes)["pools"][0]["max_pods"] == limit


# nodeadm reserves 6%, 1%, 0.5%, 0.5% and then 0.25% of the cores, and 255 MiB and 11 MiB per pod.
@named_cases(
    "changes, limit, millicores, reserved_mib",
    {
        "two cores": (EKS, 29, 1930, 574),
        "four cores": (EKS | of_type("m6i.xlarge"), 58, 3920, 893),
        "eight cores": (EKS | of_type("m6i.2xlarge"), 58, 7910, 893),
        "Amazon Linux reserves by ENIs": (EKS, 110, 1930, 574),
        "Bottlerocket by maxPods": (EKS | workers(image_family="bottlerocket"), 110, 1930, 1465),
        "assumed for kops": ({}, 110, 1900, 300),
    },
)
def test_allocatable_resources(changes, limit, millicores, reserved_mib):
    design = build_design(changes | pods(10))
    (pool,) = design.nodes.pools
    instance = bundled().instance_type(pool.instance_types[0])
    node = compute_node_capacity(pool, instance, limit, design, bundled())
    # data/assumptions.json: the kernel lacks 3.5% and 128 MiB. The kubelet keeps 100 MiB free.
    mib = instance.memory_gib * 1024 * Decimal("0.965") - 128 - reserved_mib - 100
    assert (node.allocatable.vcpus * 1000, node.allocatable.memory_gib * 1024) == (millicores, mib)
    # Each of the four DaemonSets is assumed to request 50m and 64 MiB.
    assert (node.available.vcpus * 1000, node.available.memory_gib * 1024) == (
        millicores - 200,
        mib - 256,
    )
    assert node.available.pods == limit - 4


def test_allocatable_storage_lacks_the_eviction_threshold_and_one_gib():
    assert compute_allocatable_storage_mib(20, bundled()) == 17 * 1024


MIXED = workers(instance_types=["m6i.2xlarge", "m6i.xlarge"]) | sizes(2, 3, 6)
NO_EGRESS = {"network.nat.mode": "none"}


@named_cases(
    "changes, facts",
    {
        "kops divides 100.64.0.0/10": (
            {},
            {"service_cidr": "100.64.0.0/13", "pod_cidr": "100.96.0.0/11", "pod_node_blocks": 8192},
        ),
        "EKS beside 10.0.0.0/8": (EKSCTL, {"service_cidr": "172.20.0.0/16"}),
        "EKS elsewhere": (
            EKSCTL | {"network.vpc_cidr": "192.168.0.0/16"},
            {"service_cidr": "10.100.0.0/16"},
        ),
        "a small pod CIDR": (
            {"network.pod_cidr": "172.16.0.0/22", "network.node_mask": 25},
            {"pod_node_blocks": 8},
        ),
        "one block": ({"network.pod_cidr": "172.16.0.0/24"}, {"pod_node_blocks": 1}),
        "less than a block": ({"network.pod_cidr": "172.16.0.0/25"}, {"pod_node_blocks": 0}),
        "VPC addresses": (EKS | {"network.pod_cidr": "172.16.0.0/22"}, {"pod_cidr": None}),
        "capacity counts the smallest type": (
            MIXED,
            {
                "nodes_min": 2,
                "nodes_desired": 3,
                "nodes_max": 6,
                "vcpus_min": 8,
                "vcpus_desired": 12,
                "vcpus_max": 24,
                "memory_gib_desired": 48,
                "memory_gib_max": 96,
                "largest_node_share": 0.5,
            },
        ),
        "the quota counts the largest type": (MIXED, {"on_demand_vcpus_max": 6 * 8 + 3 * 2}),
        "the quota omits Spot": (
            EKS | MIXED | workers(spot_percent=50),
            {"on_demand_vcpus_max": 24},
        ),
        "the quota omits GPU types": (EKS | of_type("g5.xlarge"), {"on_demand_vcpus_max": 0}),
        "the quota counts etcd": (
            KUBEADM_STACK | {"etcd.topology": "dedicated", "control_plane.count": 2},
            {"on_demand_vcpus_max": 2 * (6 + 2 + 3), "control_plane_machines": 5},
        ),
        "DaemonSets take pod slots": (EKS | pods(10), {"pod_slots_max": 6 * 25}),
        "NAT, API and ingress addresses": ({}, {"public_ipv4_addresses": 9, "load_balancers": 1}),
        "a group across AZs": (workers(group_per_zone=False), {"pools_over_zones": ["workers"]}),
        "a group in one AZ": (workers(group_per_zone=False, zones=[A]), {"pools_over_zones": []}),
        "a Spot share that rounds to zero": (
            workers(spot_percent=50),
            {"pools_with_unused_spot_share": ["workers"]},
        ),
        "one that does not": (
            workers(spot_percent=50, desired=4),
            {"pools_with_unused_spot_share": []},
        ),
        "egress needs no endpoints": (EKS, {"no_way_out": False, "missing_endpoints": []}),
        "CloudFormation keeps public subnets": (
            EKS | NO_EGRESS,
            {"no_way_out": True, "isolated_vpc": False},
        ),
        "eksctl does not": (EKSCTL | NO_EGRESS, {"no_way_out": True, "isolated_vpc": True}),
    },
)
def test_facts_for_rules(changes, facts):
    assert pick_all(compute_facts(changes), facts) == facts
