"""When a VPC is divided differently, and when the pods get a secondary CIDR."""

from advisor.recommend.stages.subnets import (
    CUSTOM_NETWORKING,
    LAYOUT,
    POD_VPC_CIDR,
    choose_subnets,
    complete_pod_subnets,
    explain_custom_networking,
    summarize_addresses,
)
from tests.support.tables import (
    CAPA,
    EXISTING_SUBNETS,
    IPV6,
    PUBLIC_NODES,
    A,
    B,
    C,
    named_cases,
    sizes,
    workers,
)
from tests.unit.recommend.records import AUTO_MODE, CATALOG, NAT, eks, kops, requests

SHARED = "100.64.0.0/16"
CUSTOM = {CUSTOM_NETWORKING: True}
POD_SUBNETS = {POD_VPC_CIDR: SHARED} | CUSTOM
SECONDARY, LISTED = "network.additional_vpc_cidrs", "network.pod_subnets"
COMPACT = {LAYOUT: "compact"}
# Eighths of a /22 have 123 addresses, and an m6i.large takes up to 30.
SHORT = {"network.vpc_cidr": "10.0.0.0/22"} | sizes(60, 60, 60) | requests(1200)
HUGE = workers(instance_types=["m6i.4xlarge"]) | sizes(600, 600, 600) | requests(60_000)
NOTHING_PUBLIC = {NAT: "external", "load_balancing.scheme": "internal"}


def list_values(choices):
    return {path: choice.value for path, choice in choices.items()}


@named_cases(
    "changes, given, added",
    {
        "neither": ({}, (), {}),
        "pod subnets": ({POD_VPC_CIDR: SHARED}, (POD_VPC_CIDR,), CUSTOM),
        "pod subnets, with the switch answered": ({POD_VPC_CIDR: SHARED}, (CUSTOM_NETWORKING,), {}),
        "pod subnets on Auto Mode": ({POD_VPC_CIDR: SHARED} | AUTO_MODE, (), {}),
        "custom networking": (CUSTOM, (CUSTOM_NETWORKING,), POD_SUBNETS),
        "custom networking that was derived": (CUSTOM, (), {}),
        "custom networking that was declined": ({}, (CUSTOM_NETWORKING,), {}),
        "a pod CIDR that was declined": (CUSTOM, (CUSTOM_NETWORKING, POD_VPC_CIDR), {}),
        "a peer has the first /16": (
            CUSTOM | {"network.peer_cidrs": [SHARED]},
            (CUSTOM_NETWORKING,),
            CUSTOM | {POD_VPC_CIDR: "100.65.0.0/16"},
        ),
        "the VPC has the first /16": (
            CUSTOM | {SECONDARY: [SHARED]},
            (CUSTOM_NETWORKING,),
            CUSTOM | {POD_VPC_CIDR: "100.65.0.0/16"},
        ),
        "a peer has the whole block": (
            CUSTOM | {"network.peer_cidrs": ["100.64.0.0/10"]},
            (CUSTOM_NETWORKING,),
            {},
        ),
        "Windows": (CUSTOM | workers(os="windows"), (CUSTOM_NETWORKING,), {}),
        "Cluster API": (CUSTOM | CAPA, (CUSTOM_NETWORKING,), {}),
        "IPv6": (CUSTOM | IPV6, (CUSTOM_NETWORKING,), {}),
    },
)
def test_pod_subnets_and_custom_networking_complete_each_other(changes, given, added):
    assert list_values(complete_pod_subnets(eks(changes), given)) == added


@named_cases(
    "design, given, layout",
    {
        "enough addresses": (eks(), (), None),
        "too few": (eks(SHORT), (), "compact"),
        "the layout is given": (eks(SHORT), (LAYOUT,), None),
        "it is compact already": (eks(SHORT, COMPACT), (), None),
        "the subnets are listed": (eks(SHORT, EXISTING_SUBNETS), (), None),
        "nothing is public": (eks(SHORT, NOTHING_PUBLIC), (), "private"),
        "NAT gateways": (eks(SHORT, NOTHING_PUBLIC, {NAT: "per-zone"}), (), "compact"),
        "a public load balancer": (eks(SHORT, {NAT: "external"}), (), "compact"),
        "a bastion": (eks(SHORT, NOTHING_PUBLIC, {"security.bastion": True}), (), "compact"),
        "public nodes": (eks(SHORT, NOTHING_PUBLIC, PUBLIC_NODES), (), "compact"),
        "Cluster API": (eks(SHORT, NOTHING_PUBLIC, CAPA), (), "compact"),
        "kops": (
            kops(
                SHORT,
                NOTHING_PUBLIC,
                {"network.cni": "amazonvpc", "control_plane.api_scheme": "internal"},
            ),
            (),
            "compact",
        ),
    },
)
def test_layout(design, given, layout):
    assert list_values(choose_subnets(design, given, CATALOG)).get(LAYOUT) == layout


ONE_FOR_EACH_ZONE = {
    SECONDARY: ["100.65.0.0/16", "100.66.0.0/16"],
    LISTED: [{"zone": zone, "cidr": f"100.{64 + n}.0.0/16"} for n, zone in enumerate((A, B, C))],
}


@named_cases(
    "changes, given, added",
    {
        "enough addresses": ({}, (), {}),
        "too few": (SHORT, (), POD_SUBNETS),
        "Auto Mode needs no custom networking": (SHORT | AUTO_MODE, (), {POD_VPC_CIDR: SHARED}),
        "custom networking was declined": (SHORT, (CUSTOM_NETWORKING,), {}),
        "Windows nodes cannot use it": (SHORT | workers(os="windows"), (), {}),
        "the pods have subnets": (SHORT | POD_SUBNETS | {POD_VPC_CIDR: "100.64.0.0/24"}, (), {}),
        "one /16 is too small": (HUGE, (), POD_SUBNETS | ONE_FOR_EACH_ZONE),
        "the secondary CIDRs are given": (SHORT | HUGE, (SECONDARY,), POD_SUBNETS),
        "the pod subnets are given": (SHORT | HUGE, (LISTED,), POD_SUBNETS),
        "the VPC exists": (SHORT | HUGE | {"network.vpc_id": "vpc-1"}, (), POD_SUBNETS),
        "one /16 would be no larger than the VPC": (HUGE, (SECONDARY,), {}),
    },
)
def test_pod_subnets_for_a_shortage(changes, given, added):
    assert list_values(choose_subnets(eks(COMPACT, changes), given, CATALOG)) == added


def test_further_pod_cidrs_avoid_the_peers_and_keep_the_secondary_cidrs():
    taken = {"network.peer_cidrs": ["100.65.0.0/16"], SECONDARY: ["100.66.0.0/24"]}
    chosen = choose_subnets(eks(COMPACT, HUGE, taken), (), CATALOG)
    assert chosen[SECONDARY].value == ["100.66.0.0/24", "100.67.0.0/16", "100.68.0.0/16"]


@named_cases("changes, value", {"off": ({}, False), "on": (POD_SUBNETS, True)})
def test_custom_networking_is_explained_as_it_is(changes, value):
    assert explain_custom_networking(eks(changes)).value is value


@named_cases(
    "changes, phrases",
    {
        "enough addresses": ({}, []),
        "a secondary CIDR": (POD_SUBNETS, ["adds 100.64.0.0/16 to"]),
        "one for each AZ": (
            POD_SUBNETS | ONE_FOR_EACH_ZONE,
            ["adds 100.64.0.0/16, 100.65.0.0/16, 100.66.0.0/16 to"],
        ),
        "a shortage": (SHORT, ["addresses"]),
    },
)
def test_summary_of_the_addresses(changes, phrases):
    sentences = summarize_addresses(eks(changes), CATALOG)
    assert len(sentences) == len(phrases)
    assert all(map(str.__contains__, sentences, phrases))
