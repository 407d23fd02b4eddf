"""No add-on answer reaches the design on which the instance types are chosen."""

from advisor.model import paths
from advisor.sizing.inputs import collect_sizing_inputs
from advisor.sizing.standard_addons import apply_standard_addons
from tests.support.tables import named_cases
from tests.unit.sizing.small_clusters import AUTO_MODE, CATALOG, KOPS, cluster


@named_cases(
    "path, value, is_addon",
    {
        "ingress": ("load_balancing.ingress", "istio", True),
        "DNS": ("network.dns.node_local", True, True),
        "Hubble": ("network.hubble", True, True),
        "network policies": ("network.network_policy_agent", True, True),
        "kube-proxy": ("network.kube_proxy", "ipvs", True),
        "HPA": ("autoscaling.hpa", False, True),
        "VPA": ("autoscaling.vpa", True, True),
        "security": ("security.audit_log", True, True),
        "KEDA": ("autoscaling.keda", True, True),
        "interruption handling": ("autoscaling.interruption", "none", True),
        "clients": ("workload.clients", "internal", True),
        "protocols": ("workload.protocols", ["grpc"], True),
        "ingress classes": ("workload.ingress_classes", ["nginx"], True),
        "client IPs": ("workload.needs_client_ip", True, True),
        "pods": ("workload.pods", 7, False),
        "prefix delegation": ("network.prefix_delegation", True, False),
        "the autoscaler": ("autoscaling.engine", "none", False),
    },
)
def test_only_addon_answers_are_replaced(path, value, is_addon):
    design = cluster()
    changed = paths.replace(design, {path: value})
    assert changed != design
    assert (apply_standard_addons(changed) == apply_standard_addons(design)) is is_addon


@named_cases(
    "changes, ingress",
    {
        "EKS": ({}, "gateway-api-alb"),
        "kops": (KOPS, "gateway-api-alb"),
        "Auto Mode": (AUTO_MODE, "alb"),
    },
)
def test_the_standard_ingress_has_no_proxy_pods(changes, ingress):
    assert apply_standard_addons(cluster(changes)).load_balancing.ingress == ingress


@named_cases("changes, expected", {"EKS": ({}, True), "kops": (KOPS, False)})
def test_the_standard_is_that_of_the_platform(changes, expected):
    assert apply_standard_addons(cluster(changes)).identity.pod_identity is expected


@named_cases(
    "path, value, matters",
    {
        "a budget": ("goals.monthly_budget_usd", 500, False),
        "an availability target": ("goals.availability_percent", 99.5, False),
        "the RPO": ("goals.rpo_minutes", 5, False),
        "the RTO": ("goals.rto_minutes", 5, False),
        "NAT": ("network.nat.mode", "single", False),
        "VPC endpoints": ("network.endpoints", [], False),
        "flow logs": ("network.flow_logs", True, False),
        "peers": ("network.peer_cidrs", ["192.168.0.0/24"], False),
        "the VPC CIDR": ("network.vpc_cidr", "10.1.0.0/16", False),
        "the Service CIDR": ("network.service_cidr", "172.20.0.0/16", False),
        "Spot": ("goals.allow_spot", False, True),
        "working hours": ("workload.hours_per_week", 60, True),
        "the AZs": ("placement.zones", ["eu-central-1a"], True),
        "the tool": ("provisioner.tool", "eksctl", True),
        "the version": ("kubernetes.version", "1.30", True),
        "prefix delegation": ("network.prefix_delegation", True, True),
        "the nodes": ("nodes.pools[0].max", 9, True),
        "the autoscaler": ("autoscaling.karpenter.zonal_shift", True, True),
        "the tool of an import": ("origin.tool", "eksctl", True),
        "its file": ("origin.file", "cluster.yaml", True),
        "its assumptions": ("origin.assumed", {"workload.pods": None}, True),
        "the pods of an add-on": ("load_balancing.ingress", "istio", True),
    },
)
def test_inputs_of_sizing(path, value, matters):
    before, after = (collect_sizing_inputs(cluster(c), CATALOG) for c in ({}, {path: value}))
    assert (before != after) is matters
