"""Services, Ingresses and Gateways fill the design fields about load balancer targets."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.design_fields import fill_design
from advisor.in_cluster.exported_objects import join_export
from advisor.in_cluster.findings import find_problems
from advisor.model import paths
from advisor.model.imported.assumed_fields import is_assumed
from tests.support.node_pools import collect, read_inventory
from tests.unit.in_cluster.test_checks import import_cluster

NLB = "service.beta.kubernetes.io/aws-load-balancer-"
GATE = "elbv2.k8s.aws/pod-readiness-gate-inject"
GATEWAY_API = "gateway.networking.k8s.io/v1"
CROSS_ZONE = "load_balancing.cross_zone.enabled"


def build(api, kind, name="web", namespace="shop", annotations=None, **spec):
    metadata = {"name": name, "namespace": namespace, "annotations": annotations}
    return {"apiVersion": api, "kind": kind, "metadata": metadata, "spec": spec}


def pods(replicas=None, name="web", kind="Deployment", app="web", containers=({},)):
    template = {"metadata": {"labels": {"app": app}}, "spec": {"containers": list(containers)}}
    return build("apps/v1", kind, name, replicas=replicas, template=template)


def nlb(target="ip", name="web", namespace="shop", more=None, **spec):
    annotations = {NLB + k: v for k, v in ({"nlb-target-type": target} | (more or {})).items() if v}
    spec |= {"type": "LoadBalancer", "selector": {"app": name}}
    return build("v1", "Service", name, namespace, annotations, **spec)


def ingress(target="ip", ingress_class="alb", port=None):
    annotations = {"alb.ingress.kubernetes.io/target-type": target} if target else None
    backend = {"service": {"name": "web", "port": port or {"number": 80}}}
    spec = {"ingressClassName": ingress_class, "defaultBackend": backend}
    return build("networking.k8s.io/v1", "Ingress", annotations=annotations, **spec)


def namespace(labels=None, name="shop"):
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def scaler(kind="HorizontalPodAutoscaler", target="web", **spec):
    api = "keda.sh/v1alpha1" if kind == "ScaledObject" else "autoscaling/v2"
    return build(api, kind, scaleTargetRef={"name": target}, **spec)


def gateway(parent="web", backend=None, attribute=None, service="web", **target_group):
    attributes = [{"key": CROSS_ZONE, "value": attribute}] if attribute else []
    aws, reference = "gateway.k8s.aws/v1beta1", {"parametersRef": {"name": "web"}}
    rules = [{"backendRefs": [{"name": "web"} | (backend or {})]}]
    target_group |= {"defaultConfiguration": {"targetType": "ip"}}
    return [
        build(GATEWAY_API, "GatewayClass", "nlb", None, controllerName="gateway.k8s.aws/nlb"),
        build(GATEWAY_API, "Gateway", gatewayClassName="nlb", infrastructure=reference),
        build(GATEWAY_API, "TCPRoute", parentRefs=[{"name": parent}], rules=rules),
        build(aws, "LoadBalancerConfiguration", loadBalancerAttributes=attributes),
        build(aws, "TargetGroupConfiguration", targetReference={"name": service}, **target_group),
        SERVICE,
    ]


SERVICE = build("v1", "Service", selector={"app": "web"})
ON, OFF = f"{CROSS_ZONE}=true", f"{CROSS_ZONE}=false"
OLD_ON = {"cross-zone-load-balancing-enabled": "true"}
LABELED = namespace({GATE: "enabled"})
OTHER = nlb(name="api", namespace="other")
FIELDS = {
    "target_type": {
        "a Service with IP targets": ([nlb()], "ip"),
        "a Service with instance targets": ([nlb("instance")], "instance"),
        "a default that may be changed": ([nlb(None)], None),
        "an invalid type": ([nlb("pod")], None),
        "load balancers that differ": ([nlb(), nlb("instance", "api")], None),
        "an Ingress": ([ingress(), SERVICE], "ip"),
        "an Ingress with only an action": ([ingress(port={"name": "use-annotation"})], None),
        "a Gateway": (gateway(), "ip"),
        "a route of another Gateway": (gateway(parent="other"), None),
        "a backend in its own namespace": (gateway(backend={"namespace": "shop"}), "ip"),
        "a backend in another namespace": (gateway(backend={"namespace": "other"}), None),
        "settings of another Service": (gateway(service="other"), None),
        "settings by route": (
            gateway(routeConfigurations=[{"targetGroupProps": {"targetType": "instance"}}]),
            None,
        ),
        "other settings by route": (gateway(routeConfigurations=[{}]), "ip"),
        "no load balancer": ([SERVICE], None),
        "a section that is unknown": ([nlb(), nlb(name="api", template=UNKNOWN)], None),
    },
    "cross_zone": {
        "off by default": ([nlb()], False),
        "an attribute": ([nlb(more={"attributes": f"a=b,{ON}"})], True),
        "the deprecated annotation": ([nlb(more=OLD_ON)], True),
        "the attribute wins": ([nlb(more=OLD_ON | {"attributes": OFF})], False),
        "the target group wins": (
            [nlb(more={"attributes": OFF, "target-group-attributes": ON})],
            True,
        ),
        "an unknown attribute": ([nlb(more={"attributes": UNKNOWN})], None),
        "load balancers that differ": ([nlb(more=OLD_ON), nlb(name="api")], None),
        "an ALB": ([ingress()], None),
        "a Gateway that sets it": (gateway(attribute="true"), True),
        "a Gateway that turns it off": (gateway(attribute="false"), False),
        "a Gateway that leaves it to its class": (gateway(), None),
    },
    "readiness_gates": {
        "a labeled Namespace": ([nlb(), LABELED], True),
        "a Namespace without the label": ([nlb(), namespace()], False),
        "a disabled label": ([nlb(), namespace({GATE: "disabled"})], False),
        "an unknown value": ([nlb(), namespace({GATE: UNKNOWN})], None),
        "unknown labels": ([nlb(), namespace(UNKNOWN)], None),
        "no Namespace": ([nlb()], None),
        "one labeled and one missing": ([nlb(), OTHER, LABELED], None),
        "one labeled and one not": ([nlb(), OTHER, LABELED, namespace(name="other")], False),
        "instance targets": ([nlb("instance"), namespace()], None),
        "Auto Mode": ([nlb(loadBalancerClass="eks.amazonaws.com/nlb"), namespace()], None),
    },
    "backend_replicas": {
        "one Deployment": ([nlb(), pods(4)], 4),
        "the default count": ([nlb(), pods()], 1),
        "two Deployments behind a Service": ([nlb(), pods(4), pods(2, "canary")], 6),
        "a Deployment at zero beside another": ([nlb(), pods(4), pods(0, "canary")], 4),
        "the smallest backend": ([nlb(), nlb(name="b"), pods(4), pods(2, "b", app="b")], 2),
        "a backend without pods": ([nlb(), nlb(name="b"), pods(4)], None),
        "scaled to zero": ([nlb(), pods(0)], None),
        "an unknown count": ([nlb(), pods(UNKNOWN), pods(2, "canary")], None),
        "a DaemonSet": ([nlb(), pods(kind="DaemonSet")], None),
        "the minimum of an HPA": ([nlb(), pods(9), scaler(minReplicas=6)], 6),
        "an HPA without a minimum": ([nlb(), pods(9), scaler()], 1),
        "a ScaledObject": ([nlb(), pods(), scaler("ScaledObject", minReplicaCount=5)], 5),
        "an HPA of other pods": ([nlb(), pods(9), scaler(target="b")], 9),
        "an HPA of unknown pods": ([nlb(), pods(9), scaler(target=UNKNOWN)], None),
    },
}


@pytest.mark.parametrize(("field", "case"), [(f, case) for f in FIELDS for case in FIELDS[f]])
def test_objects_state_the_field_or_leave_it_unknown(field, case):
    objects, expected = FIELDS[field][case]
    cluster = JoinedCluster(import_cluster("nodes").design, read_inventory(objects), bundled())
    design, path = fill_design(cluster).design, f"load_balancing.{field}"
    value = None if is_assumed(design.origin.assumed, path) else paths.get(design, path)
    assert value == expected


def find(check, design, objects):
    problems = find_problems(join_export(JoinedCluster(design, read_inventory(objects), bundled())))
    return [each for each in problems if each.check == check]


HOOK = {"lifecycle": {"preStop": {"exec": {"command": ["sleep", "30"]}}}}
ALB = {"load_balancing.ingress": "alb", "load_balancing.target_type": "ip"}
INSTANCES = ALB | {"load_balancing.target_type": "instance"}
TRAEFIK = ALB | {"load_balancing.ingress": "traefik"}
PRE_STOP = {
    "IP targets": ({}, [nlb(), pods()], 1),
    "two load balancers": ({}, [nlb(), ingress(), pods()], 1),
    "a Gateway": ({}, [*gateway(), pods()], 1),
    "a hook in one container": ({}, [nlb(), pods(containers=[{}, HOOK])], 0),
    "an unknown lifecycle": ({}, [nlb(), pods(containers=[{"lifecycle": UNKNOWN}])], 0),
    "pods that a value may change": ({}, [nlb(), pods(containers=[{}, UNKNOWN])], 0),
    "instance targets": ({}, [nlb("instance"), pods()], 0),
    "the design's default": (ALB, [nlb(None), pods()], 1),
    "a default of instances": (INSTANCES, [nlb(None), pods()], 0),
    "the exported class": (ALB, [ingress(None, "shared-alb"), SERVICE, pods()], 1),
    "the exported class with instances": (INSTANCES, [ingress(None, None), SERVICE, pods()], 0),
    "the controller's own class": (ALB, [ingress("instance"), SERVICE, pods()], 0),
    "a class that nothing serves": (ALB, [ingress(None, "kong"), SERVICE, pods()], 0),
    "a proxy in between": (TRAEFIK, [ingress(None, "traefik"), SERVICE, pods()], 0),
}


@pytest.mark.parametrize("case", PRE_STOP)
def test_a_missing_pre_stop_hook_is_named_only_behind_ip_targets(case):
    changes, objects, count = PRE_STOP[case]
    assert (
        len(find("K8S-038", paths.replace(presets.load("eks-standard"), changes), objects)) == count
    )


def test_exposed_namespaces_are_those_with_traffic_from_outside():
    objects = [
        pods(),
        nlb(namespace=None),
        nlb(namespace="Not Valid"),
        build("v1", "Service", namespace="inner"),
        build(GATEWAY_API, "Gateway", namespace="gateways"),
        build(GATEWAY_API, "HTTPRoute", rules=[{"backendRefs": [{"namespace": "backend"}, {}]}]),
        build("elbv2.k8s.aws/v1beta1", "TargetGroupBinding", namespace="bound"),
    ]
    names = compute_totals(collect(objects)).traffic["workload.exposed_namespaces"]
    assert names == ["backend", "bound", "default", "shop"]


@pytest.mark.parametrize(
    ("changes", "name", "count"),
    [
        ({}, "alb", 0),
        ({}, "istio", 1),
        ({}, UNKNOWN, 0),
        ({"load_balancing.kind": "nlb", "load_balancing.ingress": "istio"}, "istio-waypoint", 0),
    ],
)
def test_a_gateway_needs_a_class_that_the_export_installs(changes, name, count):
    own = {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "Gateway",
        "metadata": {"name": "edge"},
        "spec": {"gatewayClassName": name},
    }
    design = paths.replace(presets.load("eks-standard"), changes)
    assert len(find("K8S-022", design, [own])) == count
