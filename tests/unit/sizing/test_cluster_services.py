"""Karpenter, CoreDNS and the system nodes grow in steps with the cluster."""

import pytest

from advisor.sizing.cluster_services import (
    DNS_MAX_REPLICAS,
    DNS_REPLICAS,
    KARPENTER_CPU,
    KARPENTER_MEMORY,
    SERVICE_SIZE_FIELDS,
    choose_dns_limit,
    choose_service_sizes,
    count_least_system_vcpus,
)
from tests.support.tables import named_cases, workers
from tests.unit.recommend.records import AUTO_MODE, CATALOG, KARPENTER, eks, kops


@named_cases(
    "pods, peak, millicores, mib, system_vcpus",
    {
        "a few pods": (1, 1, 1000, 1024, 2),
        "the most for 1 GiB": (2200, 1, 1000, 1024, 2),
        "one more": (2201, 1, 2000, 2048, 4),
        "the peak counts": (2200, 2, 2000, 2048, 4),
        "the upstream scale test": (6600, 1, 4000, 4096, 8),
        "only the memory keeps growing": (10_000, 1.5, 5000, 8192, 8),
    },
)
def test_karpenter_and_its_nodes_follow_the_pods(pods, peak, millicores, mib, system_vcpus):
    design = eks(KARPENTER, {"workload.pods": pods, "workload.peak_factor": peak})
    sizes = choose_service_sizes(design, CATALOG)
    assert (sizes[KARPENTER_CPU], sizes[KARPENTER_MEMORY]) == (millicores, mib)
    assert count_least_system_vcpus(design, CATALOG) == system_vcpus


@named_cases(
    "vcpus, replicas",
    {"small": (4, 2), "the most for two": (512, 2), "one more": (513, 4), "large": (2000, 8)},
)
def test_the_fewest_dns_replicas_follow_the_requests(vcpus, replicas):
    design = eks({"workload.cpu_requests_vcpus": vcpus})
    assert choose_service_sizes(design, CATALOG) == {DNS_REPLICAS: replicas}


@named_cases(
    "instance_type, nodes, limit",
    {
        "the most small nodes for ten": ("m6i.large", 160, 10),
        "one more small node": ("m6i.large", 161, 20),
        "the most vCPUs for ten": ("m6i.16xlarge", 40, 10),
        "one more large node": ("m6i.16xlarge", 41, 20),
        "a type that is not in the catalog": ("z9z.large", 500, 10),
    },
)
def test_the_dns_limit_follows_the_largest_size(instance_type, nodes, limit):
    design = eks(workers(instance_types=[instance_type], max=nodes))
    assert choose_dns_limit(design, CATALOG) == {DNS_MAX_REPLICAS: limit}


@pytest.mark.parametrize("design", [eks(AUTO_MODE), kops()], ids=["Auto Mode", "kops"])
def test_other_platforms_size_their_own_services(design):
    assert choose_service_sizes(design, CATALOG) == choose_dns_limit(design, CATALOG) == {}


def test_every_chosen_size_is_listed_as_a_field_that_follows_the_cluster():
    design = eks(KARPENTER)
    chosen = choose_service_sizes(design, CATALOG) | choose_dns_limit(design, CATALOG)
    assert chosen.keys() == set(SERVICE_SIZE_FIELDS)
