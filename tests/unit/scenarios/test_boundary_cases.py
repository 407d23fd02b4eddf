"""Outcomes on both sides of each boundary.

The quorums are those of the etcd FAQ, and the eviction limits are the defaults of
kube-controller-manager. The cluster has six m6i.2xlarge nodes with about 7.6 free vCPUs each.
"""

import pytest

from advisor.catalog import bundled
from advisor.plan.pods.applications import list_applications
from advisor.scenarios import Outcome, ScenarioChange, ScenarioId, evaluate_scenarios
from advisor.scenarios.outcomes import CAPACITY, DATA, EGRESS, INGRESS
from tests.support.tables import (
    CAPA,
    EKS,
    HOSTED_ZONE,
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

UNAFFECTED, UNKNOWN, DEGRADED, DOWN = Outcome
ZONE_A, ZONE_B, ZONE_C = (f"zone:{zone}" for zone in (A, B, C))
SIX_NODES = workers(instance_types=["m6i.2xlarge"]) | sizes(6, 6, 12)
EXTERNAL_ETCD = KUBEADM_STACK | {"etcd.topology": "dedicated"}
SINGLE_NAT = EKS | {"network.nat.mode": "single"}
NO_AUTOSCALER = {"autoscaling.engine": "none"}


def evaluate(changes):
    return evaluate_scenarios(build_design(SIX_NODES | requests(10, 1.5) | changes), bundled())


def get_impact(changes, failed, function):
    states = evaluate(changes).assess(failed).states
    return next(state.impact for state in states if state.name == function)


def members(count):
    return {"control_plane.count": count, "etcd.members": count}


def name_in_each_az(kind, zones=(A, B, C)):
    return [f"{kind}:{zone}" for zone in zones]


@named_cases(
    "changes, failed, outcome",
    {
        "one of two members": (members(2), [f"machine:{A}"], DOWN),
        "one of three": ({}, [f"machine:{A}"], UNAFFECTED),
        "two of three": ({}, [f"machine:{A}", ZONE_B], DOWN),
        "one of four": (members(4), [ZONE_B], UNAFFECTED),
        "two of four": (members(4), [ZONE_A], DOWN),
        "two of five": (members(5), [ZONE_A], UNAFFECTED),
        "three of five": (members(5), [ZONE_A, ZONE_C], DOWN),
        "the larger of two AZs": ({"control_plane.zones": [A, B]}, [ZONE_A], DOWN),
        "the smaller of two AZs": ({"control_plane.zones": [A, B]}, [ZONE_B], UNAFFECTED),
        "two volumes": ({}, name_in_each_az("etcd-volume", (A, B)), DOWN),
        "a node and its own volume": ({}, [f"machine:{A}", f"etcd-volume:{A}"], UNAFFECTED),
        "two etcd instances": (EXTERNAL_ETCD, name_in_each_az("etcd-machine", (A, B)), DOWN),
        "every API server": (EXTERNAL_ETCD, name_in_each_az("machine"), DOWN),
        "one AZ of EKS": (EKS, [ZONE_A], UNAFFECTED),
        "two AZs of EKS": (EKS, [ZONE_A, ZONE_B], DOWN),
        "EKS has AZs beyond the nodes'": (EKS | {"placement.zones": [A]}, [ZONE_A], UNAFFECTED),
        "the Region": (EKS, ["region"], DOWN),
        "the API load balancer": ({}, ["api-balancer"], DOWN),
        "two of its nodes": ({}, name_in_each_az("balancer-node", (A, B)), UNAFFECTED),
        "all of its nodes": ({}, name_in_each_az("balancer-node"), DOWN),
        "its last healthy node": ({}, [ZONE_C, *name_in_each_az("balancer-node", (A, B))], DOWN),
        "NLBs": ({}, ["aws:nlb"], DEGRADED),
        "NLBs, with a CLB": ({"control_plane.api_load_balancer": "clb"}, ["aws:nlb"], UNAFFECTED),
        "NLBs, on EKS": (EKS, ["aws:nlb"], UNAFFECTED),
        "STS with IAM users": ({}, ["aws:sts"], DEGRADED),
        "STS with OIDC users": ({"identity.authentication": "oidc"}, ["aws:sts"], UNAFFECTED),
        "STS on EKS": (EKS | {"identity.authentication": "oidc"}, ["aws:sts"], DEGRADED),
        "DNS without a name": ({}, ["vpc-dns"], UNAFFECTED),
        "DNS with a name": (HOSTED_ZONE, ["vpc-dns"], DEGRADED),
        "DNS on EKS": (EKS, ["vpc-dns"], DEGRADED),
        "a degraded AZ with an API server": (members(1), [f"degraded:{A}"], DEGRADED),
        "a degraded AZ without one": (members(1), [f"degraded:{B}"], UNAFFECTED),
        "Spot with On-Demand members": ({}, ["spot"], UNAFFECTED),
        "Spot with Spot members": ({"control_plane.spot": True}, ["spot"], DOWN),
    },
)
def test_api(changes, failed, outcome):
    assert evaluate(changes).assess(failed).api.outcome is outcome


def application(**fields):
    return {"workload.applications": [{"name": "app", "critical": True, **fields}]}


def database(replicas, **fields):
    return application(replicas=replicas, **{"volume": "ebs", "replicated": True} | fields)


def loaded(replicas, **fields):
    shape = {"name": "app", "replicas": replicas, "cpu_millicores": 100, "memory_mib": 100}
    return {"workload.pods": replicas, "workload.shapes": [shape | fields]} | requests(1)


def stateful_set(replicas, **fields):
    return loaded(replicas, **{"kind": "StatefulSet", "volumes": 1, "zone_max_skew": 1} | fields)


def requests(vcpus, peak=1):
    return {
        "workload.cpu_requests_vcpus": vcpus,
        "workload.memory_requests_gib": 1,
        "workload.peak_factor": peak,
    }


@pytest.mark.parametrize("describe", [database, stateful_set])
@pytest.mark.parametrize(("replicas", "needed"), [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4)])
def test_replicated_data_needs_a_majority(describe, replicas, needed):
    assert list_applications(build_design(describe(replicas)))[0].quorum == needed


@named_cases(
    "changes, outcome, unprotected",
    {
        "one replica": (application(replicas=1), DOWN, ("app",)),
        "two replicas": (application(replicas=2), UNAFFECTED, ()),
        "two replicas in one AZ": (application(replicas=2) | workers(zones=[A]), DOWN, ()),
        "two replicas on EFS": (application(replicas=2, volume="efs"), UNAFFECTED, ()),
        "two of three keep quorum": (database(3), UNAFFECTED, ()),
        "two of four do not": (database(4), DOWN, ("app",)),
        "three of five": (database(5), UNAFFECTED, ()),
        "three in two AZs": (database(3) | workers(zones=[A, B]), DOWN, ()),
        "shards": (database(3, replicated=False), DOWN, ("app",)),
        "not critical": (database(4, critical=False), DEGRADED, ("app",)),
        "a loaded primary and standby": (stateful_set(2), UNKNOWN, ("app",)),
        "two of three loaded": (stateful_set(3), UNAFFECTED, ()),
        "two of four loaded": (stateful_set(4), DOWN, ("app",)),
        "three of five loaded": (stateful_set(5), UNAFFECTED, ()),
        "a Job only waits": (loaded(1, kind="Job"), UNAFFECTED, ()),
        "one replica in each AZ": (loaded(3, one_per_zone=True), UNAFFECTED, ()),
        "a selected AZ": (
            loaded(2, node_selector=[{"key": "topology.kubernetes.io/zone", "values": [B]}]),
            DOWN,
            ("app",),
        ),
    },
)
def test_application_in_an_az_outage(changes, outcome, unprotected):
    result = evaluate(changes)[ScenarioId.ZONE]
    assert (result.workloads.outcome, result.unprotected) == (outcome, unprotected)


# Each pod fills one of as many nodes.
@named_cases(
    "replicas, volumes, lost, available",
    {
        "one of three stateless pods": (3, 0, [A, B], True),
        "one of three with volumes": (3, 1, [A, B], False),
        "two of three with volumes": (3, 1, [A], True),
        "two of four with volumes": (4, 1, [B, C], False),
        "three of four with volumes": (4, 1, [B], True),
        "one of two with volumes": (2, 1, [A], True),
    },
)
def test_workload_with_pending_pods_is_available_with_a_majority(
    replicas, volumes, lost, available
):
    pods = loaded(replicas, volumes=volumes, cpu_millicores=5000, kind="StatefulSet")
    results = evaluate(pods | sizes(replicas, replicas, replicas))
    assessment = results.assess(f"node:workers/{zone}/1" for zone in lost)
    (stranded,) = [each for each in assessment.rescheduling.stranded if each.pods.name == "app"]
    assert (stranded.pods.pending, stranded.available) == (len(lost), available)


NODE = f"node:workers/{A}/1"
ECR = "123456789012.dkr.ecr.eu-central-1.amazonaws.com"


@named_cases(
    "changes, failed, outcome",
    {
        "replicas take over": (application(), [NODE], UNAFFECTED),
        "no API replaces a lost pod": (application(), [NODE, "api"], DEGRADED),
        "no API, but no lost pod": (application(), ["api"], UNAFFECTED),
        "a shard moves with its volume": (database(2, replicated=False), [NODE], UNAFFECTED),
        "not without the EC2 API": (database(2, replicated=False), [NODE, "aws:ec2"], DEGRADED),
        "a quorum need not move": (database(3), [NODE, "aws:ec2"], UNAFFECTED),
        "STS with AWS calls": (application(uses_aws_api=True), ["aws:sts"], DEGRADED),
        "STS without": (application(), ["aws:sts"], UNAFFECTED),
        "running pods pull nothing": (application(), ["registries"], UNAFFECTED),
        "new pods do": (application(autoscaled=True), ["registries"], DEGRADED),
        "no peak, no new pods": (
            application(autoscaled=True) | requests(1),
            ["registries"],
            UNAFFECTED,
        ),
        "moved pods do": (application(), ["registries", NODE], DEGRADED),
        "the only pod": (application(replicas=1), ["registries", NODE], DOWN),
        "from ECR": (application(registries=[ECR]), ["public-registries", NODE], UNAFFECTED),
        "from Quay": (application(registries=["quay.io"]), ["public-registries", NODE], DEGRADED),
        "from anywhere": (application(), ["public-registries", NODE], UNKNOWN),
        "no egress": (application() | SINGLE_NAT, [f"nat:{A}"], DOWN),
        "a database calls nothing": (database(3) | SINGLE_NAT, [f"nat:{A}"], UNAFFECTED),
    },
)
def test_application_dependencies(changes, failed, outcome):
    assert get_impact(EKS | changes, failed, "app").outcome is outcome


# A node is NotReady after 50 s, its pods are evicted after 300 s and start in 30 s. A volume takes
# 360 s more to detach. Health checks take 30 s, a DNS record lives 60 s, and a launch takes 210 s.
@named_cases(
    "changes, failed, function, seconds",
    {
        "another replica": (application(), [NODE], "app", 30),
        "the only pod": (application(replicas=1), [NODE], "app", 380),
        "the only pod with a volume": (database(1), [NODE], "app", 740),
        "a drained Spot node": (
            application(replicas=1) | workers(spot_percent=50),
            ["spot"],
            "app",
            30,
        ),
        "a load balancer node": ({}, [f"balancer-node:{A}"], INGRESS, 90),
        "spare nodes": ({}, [NODE], CAPACITY, 30),
        "a new node": (requests(42), [NODE], CAPACITY, 380 + 210),
    },
)
def test_failover_time(changes, failed, function, seconds):
    assert get_impact(changes, failed, function).failover_seconds == seconds


@named_cases(
    "nodes, failed, pauses",
    {
        "two of three nodes are too few": (9, 2, False),
        "three of five": (15, 3, True),
        "three of six are under 55%": (18, 3, False),
        "the whole AZ": (9, 3, False),
        "fifty nodes": (50, 10, True),
        "a large cluster": (51, 10, False),
    },
)
def test_evictions_pause_if_most_of_an_az_is_down(nodes, failed, pauses):
    lost = [f"node:workers/{A}/{number + 1}" for number in range(failed)]
    assert bool(evaluate(sizes(nodes, nodes, nodes)).assess(lost).eviction_blocker) is pauses


def level(name):
    return {"goals.capacity_after_zone_loss": name}


SPOT = workers(spot_percent=100)
TWO_TYPES = workers(instance_types=["m6i.2xlarge", "m5.2xlarge"])
JOIN_ENDPOINTS = {"network.endpoints": ["s3", "ecr.api", "ecr.dkr", "ec2", "sts"]}
FARGATE = EKS | workers(kind="fargate")


# Four nodes hold about 30 vCPUs, six hold 45, and eight hold 60.
@named_cases(
    "changes, failed, outcome",
    {
        "four nodes hold the peak": (requests(14, 2), [ZONE_A], UNAFFECTED),
        "they do not": (requests(16, 2), [ZONE_A], DEGRADED),
        "memory counts too": (
            requests(1) | {"workload.memory_requests_gib": 130},
            [ZONE_A],
            DEGRADED,
        ),
        "the AZ with more nodes": (requests(26) | sizes(5, 5, 5), [ZONE_A], DEGRADED),
        "the AZ with fewer": (requests(26) | sizes(5, 5, 5), [ZONE_C], UNAFFECTED),
        "normal load, then launches": (requests(28, 2) | level("normal"), [ZONE_A], UNAFFECTED),
        "not the normal load": (requests(32) | level("normal"), [ZONE_A], DEGRADED),
        "waiting for launches": (requests(32) | level("wait"), [ZONE_A], UNAFFECTED),
        "up to each group's maximum": (requests(32, 2) | level("wait"), [ZONE_A], DEGRADED),
        "one group moves its whole maximum": (
            requests(32, 2) | level("wait") | workers(group_per_zone=False),
            [ZONE_A],
            UNAFFECTED,
        ),
        "waiting without an autoscaler": (
            requests(32) | level("wait") | NO_AUTOSCALER,
            [ZONE_A],
            DEGRADED,
        ),
        "waiting without an API": (requests(32) | level("wait") | members(1), [ZONE_A], DEGRADED),
        "waiting without NAT": (requests(32) | level("wait") | SINGLE_NAT, [ZONE_A], DEGRADED),
        "endpoints replace it": (
            requests(32) | level("wait") | SINGLE_NAT | JOIN_ENDPOINTS,
            [ZONE_A],
            UNAFFECTED,
        ),
        "every AZ": ({}, [ZONE_A, ZONE_B, ZONE_C], DOWN),
        "six nodes need no launch": (requests(21, 2), ["launches"], UNAFFECTED),
        "the peak needs one": (requests(24, 2), ["launches"], DEGRADED),
        "launches need the EC2 API": (requests(24, 2), ["aws:ec2"], DEGRADED),
        "fixed groups run their desired size": (
            requests(24, 2) | NO_AUTOSCALER | sizes(6, 9, 12),
            ["launches"],
            UNAFFECTED,
        ),
        "kops nodes pull public images": (requests(24, 2), ["public-registries"], DEGRADED),
        "unless they are mirrored": (
            requests(24, 2) | {"security.image_mirror": True},
            ["public-registries"],
            UNAFFECTED,
        ),
        "EKS nodes pull from ECR": (EKS | requests(24, 2), ["public-registries"], UNAFFECTED),
        "one Spot type": (SPOT, ["spot"], DOWN),
        "two Spot types": (SPOT | TWO_TYPES | requests(40), ["spot"], UNAFFECTED),
        "half of two types remains": (SPOT | TWO_TYPES | requests(20), ["launches"], UNAFFECTED),
        "and is too little": (SPOT | TWO_TYPES | requests(25), ["launches"], DEGRADED),
        "an On-Demand base holds the load": (
            SPOT | workers(on_demand_base=3) | requests(20),
            ["spot"],
            UNAFFECTED,
        ),
        "or does not": (SPOT | workers(on_demand_base=3) | requests(25), ["spot"], DEGRADED),
        "Fargate without a peak": (FARGATE | requests(20), ["launches"], UNAFFECTED),
        "Fargate with one": (FARGATE | requests(20, 2), ["launches"], DEGRADED),
        "Fargate may wait": (FARGATE | level("wait"), [ZONE_A], UNAFFECTED),
        "Fargate has no spare capacity": (FARGATE | level("peak"), [ZONE_A], DEGRADED),
    },
)
def test_capacity(changes, failed, outcome):
    assert evaluate(changes).assess(failed).for_goal.capacity.outcome is outcome


DIRECT = {"load_balancing.target_type": "ip"} | requests(20, 2)
BALANCER_NODE = f"balancer-node:{A}"


@named_cases(
    "changes, failed, outcome",
    {
        "one of three AZs": ({}, [ZONE_A], UNAFFECTED),
        "the only AZ": (workers(zones=[A]), [BALANCER_NODE], DOWN),
        "no load balancer": ({"load_balancing.count": 0}, ["balancer"], UNAFFECTED),
        "the load balancer": ({}, ["balancer"], DOWN),
        "IP targets of a failed node": (DIRECT, [BALANCER_NODE], DEGRADED),
        "the other targets suffice": (DIRECT | requests(14, 2), [BALANCER_NODE], UNAFFECTED),
        "cross-zone": (DIRECT | {"load_balancing.cross_zone": True}, [BALANCER_NODE], UNAFFECTED),
        "instance targets": (requests(20, 2), [BALANCER_NODE], UNAFFECTED),
        "an ALB": (DIRECT | {"load_balancing.kind": "alb"}, [BALANCER_NODE], UNAFFECTED),
        "NLBs": ({}, ["aws:nlb"], DEGRADED),
        "NLBs, with an ALB": ({"load_balancing.kind": "alb"}, ["aws:nlb"], UNAFFECTED),
        "ALBs": ({"load_balancing.kind": "alb"}, ["aws:alb"], UNKNOWN),
        "Route 53": ({}, ["aws:dns"], DOWN),
        "Route 53, with manual records": ({"load_balancing.dns": "manual"}, ["aws:dns"], UNKNOWN),
        "a degraded AZ without nodes": (workers(zones=[B, C]), [f"degraded:{A}"], UNAFFECTED),
    },
)
def test_ingress(changes, failed, outcome):
    assert get_impact(changes, failed, INGRESS).outcome is outcome


NO_CALLS = {"workload.outbound_gb_month": 0}


@named_cases(
    "changes, failed, outcome",
    {
        "a gateway fails with its AZ": ({}, [ZONE_A], UNAFFECTED),
        "a gateway fails alone": ({}, [f"nat:{A}"], DEGRADED),
        "every gateway": ({}, name_in_each_az("nat"), DOWN),
        "the AZ of a single gateway": (SINGLE_NAT, [ZONE_A], DOWN),
        "another AZ": (SINGLE_NAT, [ZONE_B], UNAFFECTED),
        "an existing gateway may be in any AZ": (
            {"network.nat.gateway_id": "nat-1"},
            [ZONE_B],
            DOWN,
        ),
        "a regional gateway": (EKS | {"network.nat.mode": "regional"}, [ZONE_A], UNAFFECTED),
        "public nodes": (SINGLE_NAT | PUBLIC_NODES, [ZONE_A], UNAFFECTED),
        "no outbound calls": (SINGLE_NAT | NO_CALLS, [ZONE_A], UNAFFECTED),
        "DNS without outbound calls": (NO_CALLS, ["vpc-dns"], UNAFFECTED),
        "DNS with AWS calls": (NO_CALLS | application(uses_aws_api=True), ["vpc-dns"], DEGRADED),
    },
)
def test_egress(changes, failed, outcome):
    assert get_impact(changes, failed, EGRESS).outcome is outcome


@named_cases(
    "changes, zones, cause",
    {
        "one gateway": (SINGLE_NAT, [A], "the only NAT gateway is lost"),
        "three gateways, and nodes in one AZ": (
            workers(zones=[A]),
            [A],
            "all nodes are in one AZ and use only its NAT gateway",
        ),
        "nodes in two AZs": (
            workers(zones=[A, B]),
            [A, B],
            "every NAT gateway of the nodes is lost",
        ),
    },
)
def test_the_lost_gateway_is_the_only_one_only_if_there_is_no_other(changes, zones, cause):
    failed = [f"nat:{zone}" for zone in zones]
    assert get_impact(changes, failed, EGRESS).cause == cause


@named_cases(
    "changes, failed, function, served",
    {
        "a degraded AZ of three": ({}, [f"degraded:{A}"], INGRESS, 2 / 3),
        "a degraded AZ of two": (workers(zones=[A, B]), [f"degraded:{A}"], INGRESS, 1 / 2),
        "one gateway of three": ({}, [f"nat:{A}"], EGRESS, 2 / 3),
        "one gateway in two healthy AZs": ({}, [f"nat:{A}", ZONE_B], EGRESS, 1 / 2),
        "Fargate at a fourfold peak": (FARGATE | requests(20, 4), ["launches"], CAPACITY, 1 / 4),
    },
)
def test_served_share(changes, failed, function, served):
    assert get_impact(changes, failed, function).served == pytest.approx(served)


@named_cases(
    "changes, failed, outcome",
    {
        "a majority": (database(3), [ZONE_A], UNAFFECTED),
        "shards": (database(3, replicated=False), [ZONE_A], DOWN),
        "a volume moves within its AZ": (database(1), [NODE], UNAFFECTED),
        "no owner": ({"workload.stateful_gib": 10}, [ZONE_A], UNKNOWN),
        "no owner, one AZ": ({"workload.stateful_gib": 10} | workers(zones=[A]), [ZONE_A], DOWN),
    },
)
def test_data(changes, failed, outcome):
    assert get_impact(changes, failed, DATA).outcome is outcome


SHIFT = {"control_plane.zonal_shift": True}


@named_cases(
    "changes, scenario, outcome",
    {
        "zonal shift": (EKS | SHIFT, "zone-degraded", UNAFFECTED),
        "only EKS shifts": (SHIFT, "zone-degraded", DEGRADED),
        "no AZ to shift to": (EKS | SHIFT | workers(zones=[A]), "zone-degraded", DEGRADED),
        "too few nodes to shift to": (EKS | SHIFT | requests(16, 2), "zone-degraded", DEGRADED),
        "the worst AZ holds the control plane": (
            members(1) | {"control_plane.zones": [C]},
            "zone",
            DOWN,
        ),
        "the worst AZ holds etcd": (EXTERNAL_ETCD | {"etcd.zones": [C]}, "zone", DOWN),
        "the worst AZ holds the gateway": (
            SINGLE_NAT | {"placement.zones": [C, A, B]},
            "zone",
            DOWN,
        ),
        "the only etcd instance": (EXTERNAL_ETCD | {"etcd.members": 1}, "control-plane-node", DOWN),
        "one CoreDNS pod": ({"network.dns.replicas": 1}, "node", DOWN),
        "two CoreDNS pods": ({}, "node", UNAFFECTED),
        "one backend": ({"load_balancing.backend_replicas": 1}, "node", DOWN),
        "backups in another Region": (
            {"regions": {"mode": "backup-copy", "additional": ["eu-west-1"]}},
            "region",
            DEGRADED,
        ),
        "a cluster in another Region": (
            {"regions": {"mode": "independent", "additional": ["eu-west-1"], "dns_routing": True}},
            "region",
            UNAFFECTED,
        ),
    },
)
def test_scenario_has_its_worst_outcome(changes, scenario, outcome):
    assert evaluate(changes)[ScenarioId(scenario)].for_goal.outcome is outcome


@named_cases(
    "changes, met",
    {
        "both hold": ({}, True),
        "only the API fails": (
            EXTERNAL_ETCD | {"etcd.zones": [A]} | workers(zones=[B, C]) | requests(10),
            False,
        ),
        "only the workloads fail": (requests(16, 2), False),
    },
)
def test_az_goal_needs_the_workloads_and_the_api(changes, met):
    results = evaluate(changes)
    assert (results[ScenarioId.ZONE].met, not results.missed) == (met, met)


@named_cases(
    "before, after, verdict",
    {
        "degraded": (requests(14, 2), requests(16, 2), "worse"),
        "less of the peak": (requests(16, 2), requests(20, 2), "worse"),
        "more of the peak": (requests(20, 2), requests(16, 2), "better"),
        "more capacity, but no API": (requests(20, 2), requests(14, 2) | members(1), "worse"),
        "spare capacity": (requests(14, 2), requests(10, 2), "same"),
    },
)
def test_change_in_an_az_outage(before, after, verdict):
    change = ScenarioChange(evaluate(before)[ScenarioId.ZONE], evaluate(after)[ScenarioId.ZONE])
    assert (change.worse, change.better) == (verdict == "worse", verdict == "better")


@named_cases(
    "changes, outcome",
    {
        "an Auto Scaling group moves all six nodes": (sizes(6, 6, 6), UNAFFECTED),
        "MachineDeployments keep four of six": (CAPA | sizes(6, 6, 6), DEGRADED),
        "MachineDeployments reach six of nine": (CAPA | sizes(6, 6, 9), UNAFFECTED),
    },
)
def test_new_nodes_for_the_peak_after_an_az_outage(changes, outcome):
    # Four nodes hold the normal load, and the peak needs more.
    needs = requests(20, 2) | {"goals.capacity_after_zone_loss": "normal"}
    one_group = workers(group_per_zone=False)
    assert get_impact(needs | one_group | changes, [ZONE_A], CAPACITY).outcome is outcome


@named_cases(
    "changes, failed, cause",
    {
        "one AZ has them all": (sizes(1, 1, 1), [ZONE_A], "the only node is in that AZ"),
        "several AZs fail": ({}, [ZONE_A, ZONE_B, ZONE_C], "every node is lost"),
    },
)
def test_cause_of_losing_every_node(changes, failed, cause):
    assert get_impact(NO_AUTOSCALER | changes, failed, CAPACITY).cause == cause
