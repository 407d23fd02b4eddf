"""The addresses that do not follow the number of nodes, and the networks that CIDRs must avoid."""

from advisor.catalog import bundled
from advisor.plan.addresses.demand import Consumer, count_fixed_addresses
from advisor.recommend.stages.cidrs import choose_cidrs
from tests.support.tables import EKS, KUBEADM_STACK, A, B, C, build_design, named_cases

DEDICATED_ETCD = KUBEADM_STACK | {"etcd.topology": "dedicated"}


@named_cases(
    "changes, addresses",
    {
        "stacked etcd shares the control plane's": (KUBEADM_STACK, [1, 1, 1]),
        "external etcd members have their own": (DEDICATED_ETCD, [2, 2, 2]),
        "five members": (DEDICATED_ETCD | {"etcd.members": 5}, [3, 3, 2]),
        "one control plane node": (DEDICATED_ETCD | {"control_plane.count": 1}, [2, 1, 1]),
        "EKS has no such instances": (EKS, [0, 0, 0]),
    },
)
def test_addresses_of_control_plane_instances(changes, addresses):
    demand = count_fixed_addresses(build_design(changes), bundled())
    assert [demand[zone, Consumer.NODES] for zone in (A, B, C)] == addresses


@named_cases(
    "field, cidr, moves",
    {
        "API clients in the VPC CIDR": ("api_client_cidrs", "10.0.8.0/24", True),
        "API clients beside it": ("api_client_cidrs", "10.1.0.0/24", False),
        "a peer in it": ("peer_cidrs", "10.0.8.0/24", True),
        "a peer beside it": ("peer_cidrs", "10.1.0.0/24", False),
        "hybrid nodes in it": ("remote_networks", "10.0.8.0/24", True),
        "hybrid nodes beside it": ("remote_networks", "10.1.0.0/24", False),
    },
)
def test_the_vpc_cidr_avoids_each_connected_network(field, cidr, moves):
    # Without a list of their own, the peers are the API clients.
    changes = EKS | {"network.api_client_cidrs": []} | {f"network.{field}": [cidr]}
    choices = choose_cidrs(build_design(changes), (), bundled())
    chosen = {path: choice.value for path, choice in choices.items()}
    assert chosen == ({"network.vpc_cidr": "10.1.0.0/16"} if moves else {})
