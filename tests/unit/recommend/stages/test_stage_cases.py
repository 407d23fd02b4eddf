"""What each stage before and after the sizing chooses, on both sides of its conditions."""

from advisor.recommend.ranking.demand import Demand, classify_demand, sum_fixed_stateful_vcpus
from advisor.recommend.stages import control_plane, ingress, network, node_platform, placement
from tests.support.tables import EXISTING_SUBNETS, IPV6, A, named_cases, workers
from tests.unit.recommend.records import (
    AUTO_MODE,
    DEVELOPMENT,
    IMPORTED,
    NAT,
    NO_ZONE_GOAL,
    ONE_ZONE,
    TOOL,
    TWO_ZONES,
    eks,
    kops,
    pods,
)

EXTERNAL_ETCD = {"etcd.topology": "dedicated"}
PRIVATE_SUBNETS = {"network.subnets": EXISTING_SUBNETS["network.subnets"][:3]}
PUBLIC_SUBNETS = {"network.subnets": EXISTING_SUBNETS["network.subnets"][3:]}
ALB = {"load_balancing.kind": "alb", "load_balancing.ingress": "alb"}
NO_CONTROLLER = {"load_balancing.ingress": "none"}
ISTIO = {"mesh.kind": "istio"}
CALIFORNIA = {"placement.region": "us-west-1", "placement.zones": ["us-west-1a", "us-west-1b"]}
ZONE_SELECTOR = {"key": "topology.kubernetes.io/zone", "values": [A]}
DATABASE = {"workload.applications": [{"name": "database", "replicated": True}]}


def requires(scenario):
    return {"goals.required_scenarios": [scenario]}


def protocols(*names):
    return {"workload.protocols": list(names)}


def classes(*names):
    return {"workload.ingress_classes": list(names)}


def check(choices, values, because):
    """Compare all choices, and the reason for the first."""
    choices = list(choices)
    assert [choice.value for choice in choices] == values
    assert because in (choices[0].reason if choices else "")


@named_cases(
    "design, managed, because",
    {
        "no need for the control plane": (kops(), True, "AWS runs"),
        "API server flags": (eks({"goals.needs_control_plane_access": True}), False, "flags"),
    },
)
def test_type_of_control_plane(design, managed, because):
    check(control_plane.choose_type(design), [managed], because)


@named_cases(
    "changes, values",
    {
        "kops": ({}, [False]),
        "kubeadm": ({TOOL: "kubeadm"}, [False]),
        "a tool that builds both": ({TOOL: "cloudformation"}, []),
        "a need is the better reason": ({"goals.needs_control_plane_access": True}, []),
    },
)
def test_type_of_control_plane_for_a_given_tool(changes, values):
    check(control_plane.choose_type_for_tool(kops(changes)), values, "")


@named_cases(
    "design, tool",
    {
        "stacked etcd": (kops({TOOL: "kubeadm"}), "kops"),
        "external etcd": (kops(EXTERNAL_ETCD, {TOOL: "kubeadm"}), "cloudformation"),
        "a retired tool": (kops(EXTERNAL_ETCD, {TOOL: "kube-aws"}), "cloudformation"),
        "EKS keeps its tool": (eks({TOOL: "terraform"}), "terraform"),
    },
)
def test_tool(design, tool):
    assert next(control_plane.choose_tool(design)).value == tool


@named_cases(
    "design, nodes, members, because",
    {
        "1,000 nodes in production": (kops(), 1000, 5, "2 failed members"),
        "999 nodes in production": (kops(), 999, 3, "AZ outage"),
        "1,000 nodes in development": (kops(DEVELOPMENT), 1000, 1, "do not require"),
        "an AZ goal in two AZs": (kops(TWO_ZONES), 6, 3, "during upgrades"),
        "production without an AZ goal": (kops(NO_ZONE_GOAL), 6, 3, "during upgrades"),
        "development with an AZ goal in two AZs": (
            kops(TWO_ZONES, {"goals.environment": "development"}),
            6,
            3,
            "during upgrades",
        ),
        "development that must survive a member": (
            kops(DEVELOPMENT, requires("control-plane-node")),
            6,
            3,
            "during upgrades",
        ),
    },
)
def test_etcd_members(design, nodes, members, because):
    check(control_plane.choose_etcd_members(design, nodes), [members], because)


@named_cases(
    "design, count, because",
    {
        "stacked etcd follows the members": (kops(), 5, "2 failed members"),
        "API servers alone do not grow": (kops(EXTERNAL_ETCD), 3, "fails or is upgraded"),
        "one API server in development": (kops(EXTERNAL_ETCD, DEVELOPMENT), 1, "do not require"),
    },
)
def test_control_plane_nodes_of_a_large_cluster(design, count, because):
    check(control_plane.choose_node_count(design, 1000), [count], because)


@named_cases(
    "design, nodes, topology",
    {
        "EKS at any size": (eks(), 1000, "managed"),
        "999 nodes": (kops(), 999, "stacked"),
        "1,000 nodes": (kops(), 1000, "dedicated"),
    },
)
def test_etcd_topology(design, nodes, topology):
    check(control_plane.choose_etcd_topology(design, nodes), [topology], "etcd")


@named_cases(
    "changes, modes, because",
    {
        "99.98%": ({"goals.availability_percent": 99.98}, [], ""),
        "99.99%": ({"goals.availability_percent": 99.99}, ["warm-standby"], "99.99% target"),
        "a Region outage": (requires("region"), ["warm-standby"], "Region outage"),
        "a second Region is set": (
            requires("region") | {"regions.additional": ["eu-west-1"]},
            [],
            "",
        ),
    },
)
def test_region_mode(changes, modes, because):
    check(placement.choose_region_mode(eks(changes)), modes, because)


@named_cases(
    "design, counts, because",
    {
        "an AZ goal on kops": (kops(), [3], "etcd needs 3 AZs"),
        "an AZ goal with a database": (eks(DATABASE), [3], "database needs 3 AZs"),
        "an AZ goal on EKS": (eks(), [3], "two thirds"),
        "an AZ goal in a Region with two AZs": (eks(CALIFORNIA), [2], "us-west-1"),
        "no AZ goal in a Region with two AZs": (eks(CALIFORNIA, DEVELOPMENT), [2], "EKS needs"),
        "a database without an AZ goal": (eks(DATABASE, NO_ZONE_GOAL), [2], "Production"),
        "production on kops": (kops(NO_ZONE_GOAL), [3], "separate AZs"),
        "development on kops": (kops(DEVELOPMENT), [1, 2], "need not survive"),
        "pods that select an AZ": (
            eks(DEVELOPMENT, pods(node_selector=[ZONE_SELECTOR])),
            [3],
            "Pending",
        ),
        "pods with an affinity to an AZ": (
            eks(DEVELOPMENT, pods(node_affinity=[{"requirements": [ZONE_SELECTOR]}])),
            [3],
            "Pending",
        ),
        "one pod in each AZ": (eks(DEVELOPMENT, pods(one_per_zone=True)), [3], "Pending"),
        "a spread over three AZs": (eks(DEVELOPMENT, pods(zone_min_domains=3)), [3], "Pending"),
        "a spread over two AZs": (eks(DEVELOPMENT, pods(zone_min_domains=2)), [2], "EKS needs"),
    },
)
def test_zone_count(design, counts, because):
    check(placement.choose_zone_count(design), counts, because)


@named_cases(
    "design, subnets",
    {
        "a new VPC": (eks(), "private"),
        "only existing public subnets": (eks(PUBLIC_SUBNETS), "public"),
        "existing subnets of both kinds": (eks(EXISTING_SUBNETS), "private"),
        "an import can add private subnets": (eks(PUBLIC_SUBNETS, IMPORTED), "private"),
        "so can a planned VPC": (
            eks({"network.subnets": [{"zone": A, "role": "public", "cidr": "10.0.0.0/24"}]}),
            "private",
        ),
    },
)
def test_node_subnets(design, subnets):
    check(network.choose_node_subnets(design), [subnets], "")


@named_cases(
    "changes, schemes",
    {
        "no listed subnets": ({}, []),
        "some public subnets": (EXISTING_SUBNETS, []),
        "only private subnets": (PRIVATE_SUBNETS, ["internal"]),
    },
)
def test_api_scheme(changes, schemes):
    check(network.choose_api_scheme(kops(changes)), schemes, "")


@named_cases("changes, family", {"IPv4": ({}, "ipv4"), "IPv6": (IPV6, "ipv6")})
def test_ip_family_stays(changes, family):
    check(network.choose_ip_family(eks(changes)), [family], "")


@named_cases(
    "design, modes, because",
    {
        "an isolated network": (eks({"goals.network_access": "isolated"}), ["none"], "require"),
        "no egress": (eks({NAT: "none"}), ["none"], "VPC endpoints"),
        "a transit gateway": (eks({NAT: "external"}), ["external"], "already have"),
        "existing subnets": (eks(EXISTING_SUBNETS, {NAT: "single"}), ["single"], "Existing"),
        "one AZ with a single gateway": (kops(ONE_ZONE, {NAT: "single"}), ["single"], "either"),
        "one AZ with a gateway in each": (kops(ONE_ZONE), ["per-zone"], "either way"),
        "nodes in one of two AZs": (eks(TWO_ZONES, workers(zones=[A])), ["single"], "in 1 AZ"),
        "an AZ goal in development": (
            eks({"goals.environment": "development"}),
            ["per-zone"],
            "must survive",
        ),
        "a NAT gateway goal": (eks(DEVELOPMENT, requires("nat-gateway")), ["per-zone"], "survive"),
        "production": (eks(NO_ZONE_GOAL), ["per-zone"], "production cluster"),
        "a regional gateway": (eks({NAT: "regional"}), ["regional", "per-zone"], "must survive"),
        "development on EKS": (eks(DEVELOPMENT), ["single"], "need not survive"),
        "development on kops": (kops(DEVELOPMENT), ["per-zone"], "kops creates"),
        "kops with a gateway to share": (
            kops(DEVELOPMENT, {"network.nat.gateway_id": "nat-1"}),
            ["single"],
            "need not survive",
        ),
    },
)
def test_nat(design, modes, because):
    check(network.choose_nat(design), modes, because)


@named_cases(
    "design, cni, because",
    {
        "EKS": (eks(), ["amazonvpc"], "EKS default"),
        "kops with an NLB": (kops(), ["cilium", "cilium-eni"], "no VPC addresses"),
        "kops with an ALB": (
            kops({"load_balancing.kind": "alb"}),
            ["cilium-eni", "cilium", "cilium-eni"],
            "needs no node ports",
        ),
        "kubeadm": (kops({TOOL: "kubeadm"}), ["cilium"], "network policies"),
    },
)
def test_cni(design, cni, because):
    check(network.choose_cni(design), cni, because)


@named_cases(
    "changes, scheme, because",
    {
        "internal clients": ({"workload.clients": "internal"}, "internal", "private networks"),
        "both kinds of client": ({"workload.clients": "both"}, "public", "second load balancer"),
        "both kinds in a private network": (
            {"workload.clients": "both", "goals.network_access": "private"}
            | {"load_balancing.scheme": "internal"},
            "internal",
            "off the internet",
        ),
        "only private subnets": (PRIVATE_SUBNETS, "internal", "You listed none"),
        "some public subnets": (EXISTING_SUBNETS, "public", "assumed"),
        "nothing is known": ({}, "public", "assumed"),
    },
)
def test_load_balancer_scheme(changes, scheme, because):
    check(ingress.choose_scheme(eks(changes)), [scheme], because)


@named_cases(
    "changes, kinds, because",
    {
        "no load balancer": ({"load_balancing.kind": "none"}, ["none"], "No traffic"),
        "TCP routes": (
            {"load_balancing.gateways": [{"name": "public", "l4_routes": True}]},
            ["nlb"],
            "Your Gateway",
        ),
        "only TCP": (protocols("tcp"), ["nlb"], "only TCP"),
        "Traefik": (classes("nginx", "traefik"), ["nlb"], '"traefik"'),
        "Skipper": (classes("skipper"), ["nlb"], '"skipper"'),
        "no controller": (NO_CONTROLLER, ["nlb"], "each Service"),
        "Istio": (ISTIO, ["nlb"], "Istio"),
        "cert-manager": ({"load_balancing.tls": "cert-manager"}, ["nlb"], "cert-manager"),
        "one AZ": (ONE_ZONE, ["nlb"], "2 AZs"),
        "two AZs": (TWO_ZONES, ["alb", "nlb"], "routes HTTP with"),
        "gRPC": (protocols("grpc"), ["alb", "nlb"], "HTTP and gRPC"),
        "client addresses": ({"workload.needs_client_ip": True}, ["alb", "nlb"], "X-Forwarded-For"),
        "HTTP and TCP": (protocols("http", "tcp"), ["alb", "nlb"], "separate NLB"),
    },
)
def test_load_balancer(changes, kinds, because):
    check(
        ingress.choose_load_balancer(kops({"network.cni": "cilium-eni"}, changes)), kinds, because
    )


@named_cases(
    "changes, controllers",
    {
        "an NLB": ({}, ["gateway-api-envoy"]),
        "an NLB with Istio": (ISTIO, ["istio"]),
        "an ALB": (ALB, ["gateway-api-alb", "alb"]),
        "no controller": (NO_CONTROLLER, ["none"]),
        "only TCP": (protocols("tcp"), ["none", "gateway-api-envoy"]),
        "only TCP, through a Gateway": (
            protocols("tcp") | {"load_balancing.gateways": [{"name": "tcp", "l4_routes": True}]},
            ["gateway-api-envoy"],
        ),
        "HTTP and TCP": (protocols("http", "tcp"), ["gateway-api-envoy"]),
        "the class of a proxy": (classes("skipper"), ["skipper", "gateway-api-envoy"]),
        "the retired class": (classes("nginx"), ["gateway-api-envoy"]),
        "the ALB class on an ALB": (ALB | classes("alb"), ["alb", "gateway-api-alb", "alb"]),
        "the ALB class on an NLB": (classes("alb"), ["gateway-api-envoy"]),
        "the default class on an ALB": (ALB | classes(""), ["alb", "gateway-api-alb", "alb"]),
        "the default class on an NLB": (classes(""), ["traefik", "gateway-api-envoy"]),
    },
)
def test_ingress_controller(changes, controllers):
    check(ingress.choose_ingress_controller(eks(changes)), controllers, "")


@named_cases(
    "design, target, because",
    {
        "an overlay": (kops(), "instance", "overlay"),
        "a Cilium Gateway": (
            eks({"load_balancing.ingress": "gateway-api-cilium"}),
            "instance",
            "cannot register",
        ),
        "Fargate": (eks(workers(kind="fargate")), "ip", "Fargate pods"),
        "IPv6": (eks(IPV6), "ip", "IPv6 pods"),
        "IP targets stay": (eks({"load_balancing.target_type": "ip"}), "ip", "no hop"),
        "the traffic is described": (eks(protocols("http")), "ip", "no hop"),
        "instance targets stay otherwise": (eks(), "instance", "replaces the target groups"),
    },
)
def test_target_type(design, target, because):
    check(ingress.choose_target_type(design), [target], because)


def vcpus(requested, peak_factor=1.5):
    return {"workload.cpu_requests_vcpus": requested, "workload.peak_factor": peak_factor}


BROKERS = pods(kind="StatefulSet", cpu_millicores=2000)
PART_TIME = {"workload.hours_per_week": 167}


@named_cases(
    "design, demand, engine",
    {
        "kops": (kops(vcpus(100)), Demand.WITHOUT_EKS, "cluster-autoscaler"),
        "no peak": (eks(vcpus(100, 1)), Demand.STEADY, "cluster-autoscaler"),
        "no peak, but an HPA": (
            eks(vcpus(100, 1), pods(peak_replicas=4)),
            Demand.VARYING,
            "karpenter",
        ),
        "an HPA that cannot add a pod": (
            eks(vcpus(100, 1), pods(peak_replicas=3)),
            Demand.STEADY,
            "cluster-autoscaler",
        ),
        "one hour less than a week": (eks(vcpus(2, 1), PART_TIME), Demand.PART_TIME, "karpenter"),
        "GPU pods with an HPA": (
            eks(pods(gpus=1, peak_replicas=4)),
            Demand.VARYING_ACCELERATORS,
            "karpenter",
        ),
        "fixed GPU pods": (eks(pods(gpus=1)), Demand.SMALL, "cluster-autoscaler"),
        "other pods with an HPA": (eks(pods(peak_replicas=4)), Demand.SMALL, "cluster-autoscaler"),
        "40 vCPUs": (eks(vcpus(40)), Demand.VARYING, "karpenter"),
        "39 vCPUs": (eks(vcpus(39)), Demand.SMALL, "cluster-autoscaler"),
        "40 vCPUs beside brokers": (eks(vcpus(46), BROKERS), Demand.VARYING, "karpenter"),
        "40 vCPUs with brokers": (
            eks(vcpus(40), BROKERS),
            Demand.MOSTLY_STATEFUL,
            "cluster-autoscaler",
        ),
        "the peak adds 40 vCPUs": (eks(vcpus(10, 5)), Demand.SPIKY, "karpenter"),
        "the peak adds 30 vCPUs": (eks(vcpus(10, 4)), Demand.SMALL, "cluster-autoscaler"),
    },
)
def test_demand(design, demand, engine):
    assert classify_demand(design, 40) is demand
    choice = node_platform.choose_by_demand(design)
    assert {choice.value, choice.rival} == {"karpenter", "cluster-autoscaler"}
    check([choice], [engine], "")


@named_cases(
    "design, words",
    {
        "from the pod count": (eks({"workload.pods": 100}, vcpus(20)), "request an estimated 20 "),
        "entered": (eks({"workload.pods": 100}, vcpus(30)), "request 30 "),
        "from manifests": (eks({"workload.pods": 100}, vcpus(20), pods()), "request 20 "),
    },
)
def test_only_estimated_requests_are_called_so(design, words):
    assert words in node_platform.choose_by_demand(design).reason


@named_cases(
    "environment, because",
    {
        "production": ("production", "The cluster must survive an AZ outage."),
        "staging": ("staging", "This staging cluster is set to survive an AZ outage"),
    },
)
def test_the_az_goal_of_staging_is_named_as_a_setting(environment, because):
    check(placement.choose_zone_count(eks({"goals.environment": environment})), [3], because)


@named_cases(
    "changes, fixed",
    {
        "three brokers of 2 vCPUs": (BROKERS, 6),
        "brokers with an HPA": (pods(kind="StatefulSet", peak_replicas=4), 0),
        "a Deployment": (pods(), 0),
    },
)
def test_fixed_stateful_vcpus(changes, fixed):
    assert sum_fixed_stateful_vcpus(eks(changes).workload) == fixed


@named_cases(
    "changes, engines",
    {
        "Auto Mode stays": (AUTO_MODE, ["auto-mode", "karpenter", "cluster-autoscaler"]),
        "node groups follow the demand": ({}, ["karpenter", "cluster-autoscaler"]),
    },
)
def test_autoscaler(changes, engines):
    check(node_platform.choose_autoscaler(eks(vcpus(40), changes)), engines, "")


@named_cases("kind", {"an ALB": "alb", "an NLB": "nlb"})
def test_the_reason_for_the_ingress_controller_names_grpc(kind):
    design = eks({"workload.protocols": ["http", "grpc"], "load_balancing.kind": kind})
    assert "HTTP and gRPC" in next(ingress.choose_ingress_controller(design)).reason
