"""Which CIDRs move away from other networks, and where to."""

from advisor.recommend.stages.cidrs import choose_cidrs, list_connected_cidrs
from tests.support.tables import IPV6, A, named_cases, sizes
from tests.unit.recommend.records import CATALOG, TOOL, eks, kops

VPC, PODS, SERVICES = "network.vpc_cidr", "network.pod_cidr", "network.service_cidr"
NON_MASQUERADE = "network.non_masquerade_cidr"
SECONDARY = "network.additional_vpc_cidrs"
TEN = "10.0.0.0/16"
EKS_SERVICES = {SERVICES: "172.20.0.0/16"}
OVERLAY = {TOOL: "kubeadm", PODS: "100.96.0.0/11", SERVICES: "100.64.0.0/13"}
ALL_PRIVATE = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")


def peers(*cidrs):
    return {"network.peer_cidrs": list(cidrs), "network.api_client_cidrs": []}


def choose(design, given=()):
    return {path: choice.value for path, choice in choose_cidrs(design, given, CATALOG).items()}


@named_cases(
    "changes, cidrs",
    {
        "none": ({}, []),
        "a peer": (peers(TEN), [TEN]),
        "hybrid nodes": ({"network.remote_networks": [TEN]}, [TEN]),
        "API clients": ({"network.api_client_cidrs": [TEN]}, [TEN]),
    },
)
def test_connected_cidrs(changes, cidrs):
    assert list_connected_cidrs(eks(changes)) == cidrs


@named_cases(
    "changes, given, cidr",
    {
        "no other network": ({}, (), None),
        "a peer elsewhere": (peers("10.1.0.0/16"), (), None),
        "a peer": (peers(TEN), (), "10.1.0.0/16"),
        "API clients": ({"network.api_client_cidrs": [TEN]}, (), "10.1.0.0/16"),
        "it is given": (peers(TEN), (VPC,), None),
        "the VPC exists": (peers(TEN) | {"network.vpc_id": "vpc-1"}, (), None),
        "its subnets are listed": (
            peers(TEN)
            | {"network.subnets": [{"zone": A, "role": "private", "cidr": "10.0.0.0/24"}]},
            (),
            None,
        ),
        "a given Service CIDR": ({SERVICES: TEN}, (SERVICES,), "10.1.0.0/16"),
        "a derived Service CIDR gives way": ({SERVICES: TEN}, (), None),
        "a given Service CIDR that is not set": ({SERVICES: None}, (SERVICES,), None),
        "a secondary CIDR in 10.0.0.0/16 rules out the next /16": (
            {SECONDARY: ["10.0.128.0/17"]},
            (),
            "10.2.0.0/16",
        ),
        "a secondary CIDR of the same block": ({SECONDARY: ["10.5.0.0/16"]}, (), None),
        "a secondary CIDR of another block": ({SECONDARY: ["172.16.0.0/16"]}, (), "172.18.0.0/16"),
        "a secondary CIDR of the shared block": ({SECONDARY: ["100.64.0.0/16"]}, (), None),
        "the Service CIDRs of EKS stay free": (
            peers("10.0.0.0/8", "172.16.0.0/14"),
            (),
            "172.21.0.0/16",
        ),
        "the default VPC stays free": (
            peers("10.0.0.0/8", "172.16.0.0/13", "172.24.0.0/14", "172.28.0.0/15", "172.30.0.0/16"),
            (),
            "192.168.0.0/16",
        ),
        "a route to all private addresses proves no conflict": (peers(*ALL_PRIVATE), (), None),
        "a peer inside such a route does": (peers(*ALL_PRIVATE, TEN), (), "10.1.0.0/16"),
        "Docker's bridge stays free inside such a route too": (
            peers(*ALL_PRIVATE, "10.0.0.0/9", "10.128.0.0/9", "172.16.0.0/16"),
            (),
            "172.18.0.0/16",
        ),
    },
)
def test_vpc_cidr(changes, given, cidr):
    assert choose(eks(EKS_SERVICES, changes), given).get(VPC) == cidr


@named_cases(
    "changes, reason",
    {
        "the same CIDR": (peers(TEN), "You already use 10.0.0.0/16."),
        "a part of it": (
            peers("10.0.1.0/24"),
            "10.0.0.0/16 overlaps 10.0.1.0/24, which you already use.",
        ),
    },
)
def test_reason_names_the_other_network(changes, reason):
    assert choose_cidrs(eks(changes), (), CATALOG)[VPC].reason == reason


SMALL_POD_CIDR = {PODS: "100.96.0.0/20"}  # 16 blocks, or 12 nodes with a quarter for growth


@named_cases(
    "changes, given, cidr",
    {
        "no other network": ({}, (), None),
        "a peer": (peers("100.96.0.0/16"), (), "100.72.0.0/14"),
        "it is given": (peers("100.96.0.0/16"), (PODS,), None),
        "a secondary CIDR of the VPC": ({SECONDARY: ["100.96.0.0/16"]}, (), "100.72.0.0/14"),
        "a given Service CIDR": ({SERVICES: "100.96.0.0/16"}, (SERVICES,), "100.64.0.0/14"),
        "a derived Service CIDR gives way": ({SERVICES: "100.96.0.0/16"}, (), None),
        "the shared block is taken": (peers("100.64.0.0/10"), (), "172.24.0.0/14"),
        "so is the block of 172": (peers("100.64.0.0/10", "172.16.0.0/12"), (), "10.224.0.0/14"),
        "so is the end of the block of 10": (
            peers("100.64.0.0/10", "172.16.0.0/12", "10.128.0.0/9"),
            (),
            "10.4.0.0/14",
        ),
        "9 workers and 3 control plane nodes": (SMALL_POD_CIDR | sizes(3, 3, 9), (), None),
        "10 workers and 3 control plane nodes": (
            SMALL_POD_CIDR | sizes(3, 3, 10),
            (),
            "100.72.0.0/14",
        ),
        "1,000 workers need more than a /14": (
            SMALL_POD_CIDR | sizes(3, 3, 1000),
            (),
            "100.72.0.0/13",
        ),
        "only the kops block is limited by a non-masquerade CIDR": (
            peers("100.96.0.0/16") | {NON_MASQUERADE: "10.64.0.0/10"},
            (NON_MASQUERADE,),
            "100.72.0.0/14",
        ),
        "IPv6": (peers("100.96.0.0/16") | IPV6, (), None),
    },
)
def test_pod_cidr(changes, given, cidr):
    assert choose(kops(OVERLAY, changes), given).get(PODS) == cidr


@named_cases(
    "design, given, cidr",
    {
        "no other network": (eks(EKS_SERVICES), (), None),
        "a peer": (eks(EKS_SERVICES, peers("172.20.0.0/24")), (), "10.100.0.0/16"),
        "it is given": (eks(EKS_SERVICES, peers("172.20.0.0/24")), (SERVICES,), None),
        "a given VPC": (eks(EKS_SERVICES, {VPC: "172.20.0.0/16"}), (VPC,), "10.100.0.0/16"),
        "both CIDRs of EKS are taken": (
            eks(EKS_SERVICES, peers("172.20.0.0/16", "10.100.0.0/16")),
            (),
            "172.24.0.0/16",
        ),
        "a self-managed cluster takes the shared block": (
            kops(OVERLAY, peers("100.64.0.0/16")),
            (),
            "100.65.0.0/16",
        ),
        "the pods": (kops(OVERLAY, {SERVICES: "100.96.0.0/16"}), (), "100.64.0.0/16"),
        "only a /17 is free": (
            eks(EKS_SERVICES, peers("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/17")),
            (VPC,),
            "192.168.128.0/17",
        ),
        "a /17 is too small for 20,000 Services": (
            eks(
                EKS_SERVICES,
                peers("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/17"),
                {"workload.services": 20_000},
            ),
            (VPC,),
            None,
        ),
        "40,000 Services still get a /16": (
            eks(EKS_SERVICES, peers("172.20.0.0/24"), {"workload.services": 40_000}),
            (),
            "10.100.0.0/16",
        ),
    },
)
def test_service_cidr(design, given, cidr):
    assert choose(design, given).get(SERVICES) == cidr


@named_cases(
    "changes, given, cidrs",
    {
        "the defaults": ({}, (), {}),
        "a peer beside the pods and Services": (
            peers("100.80.0.0/16"),
            (),
            {PODS: "100.96.0.0/11", SERVICES: "100.64.0.0/13", NON_MASQUERADE: "100.96.0.0/11"},
        ),
        "a secondary CIDR beside them": (
            {SECONDARY: ["100.80.0.0/16"]},
            (),
            {PODS: "100.96.0.0/11", SERVICES: "100.64.0.0/13", NON_MASQUERADE: "100.96.0.0/11"},
        ),
        "it is given": (peers("100.80.0.0/16"), (NON_MASQUERADE,), {}),
        "given pods outside it": (
            {PODS: "172.24.0.0/14"},
            (PODS,),
            {SERVICES: "100.64.0.0/13", NON_MASQUERADE: "172.24.0.0/14"},
        ),
        "pods move within a given one": (
            {NON_MASQUERADE: "10.64.0.0/10"} | peers("10.96.0.0/16"),
            (NON_MASQUERADE,),
            {PODS: "10.72.0.0/14"},
        ),
        "pods leave a derived one": (
            {NON_MASQUERADE: "10.64.0.0/10"} | peers("10.96.0.0/16"),
            (),
            {PODS: "100.64.0.0/14", SERVICES: "10.64.0.0/13", NON_MASQUERADE: "100.64.0.0/14"},
        ),
        "pods with VPC addresses": (peers("100.80.0.0/16") | {"network.cni": "amazonvpc"}, (), {}),
        "another tool": (peers("100.80.0.0/16") | OVERLAY, (), {}),
    },
)
def test_non_masquerade_cidr(changes, given, cidrs):
    assert choose(kops(changes), given) == cidrs
