"""The objects of a user are checked together with those that the export of a design installs."""

from __future__ import annotations

import random

import pytest
import yaml

from advisor import api, presets
from advisor.actions.loading.workload import apply_workload
from advisor.actions.manifest_needs import iter_manifest_needs
from advisor.catalog import bundled
from advisor.cli.sharing.export import export
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.checked_objects import CheckedObjects
from advisor.in_cluster.cluster import JoinedCluster
from advisor.model import paths
from advisor.model.documents.document import write_design
from advisor.recommend.context import DerivationContext
from advisor.report.wording.scheduling import describe_verdict
from tests.support.node_pools import collect
from tests.support.pod_security import build_namespace, build_template, build_workload
from tests.unit.in_cluster.test_targets import GATEWAY_API, build, nlb
from tests.unit.recommend.sessions import get_context

ALB = "alb.ingress.kubernetes.io/"
BASELINE = {"security.pod_security": "baseline"}
_BEHIND_ALB = {"load_balancing.kind": "alb", "load_balancing.target_type": "ip"}
GATEWAY = _BEHIND_ALB | {"load_balancing.ingress": "gateway-api-alb"}
INGRESS = _BEHIND_ALB | {"load_balancing.ingress": "alb"}
ENVOY = {"load_balancing.kind": "nlb", "load_balancing.ingress": "gateway-api-envoy"}
HOST_PATH = build_template({"pod": {"volumes": [{"name": "a", "hostPath": {"path": "/"}}]}})
SERVICE = build("v1", "Service", selector={"app": "web"}, ports=[{"port": 80, "targetPort": 8080}])


def build_design(changes, preset="eks-standard"):
    return paths.replace(presets.load(preset), changes)


def check(objects, changes=None):
    workload = compute_totals(collect(objects), allow_empty=True)
    design = apply_workload(build_design(changes or {}), workload, bundled())
    return CheckedObjects(JoinedCluster(design, workload.inventory, bundled()), has_workload=True)


def find(rule, objects, changes=None):
    return [each for each in check(objects, changes).problems if each.check == rule]


def probed(path="/healthz", port=8080):
    container = {"readinessProbe": {"httpGet": {"path": path, "port": port}}}
    container["ports"] = [{"name": "http", "containerPort": 8080}, {"containerPort": 9090}]
    return build_workload(build_template({"app": container}))


def route():
    parents = [{"name": "public", "namespace": "ingress", "sectionName": "https"}]
    rules = [{"backendRefs": [{"name": "web", "port": 80}]}]
    return build(GATEWAY_API, "HTTPRoute", parentRefs=parents, rules=rules)


def ingress(ingress_class="shared-alb", name="web", **annotations):
    annotations = {ALB + key.replace("_", "-"): value for key, value in annotations.items()}
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    spec = {"ingressClassName": ingress_class, "defaultBackend": backend}
    return build("networking.k8s.io/v1", "Ingress", name, annotations=annotations, **spec)


def target_group(**settings):
    spec = {"targetReference": {"name": "web"}, "defaultConfiguration": settings}
    return build("gateway.k8s.aws/v1", "TargetGroupConfiguration", **spec)


def api_service(service, name="v1beta1.metrics.k8s.io"):
    return build("apiregistration.k8s.io/v1", "APIService", name, None, service={"name": service})


def running(image, **metadata):
    workload = build_workload(build_template({"app": {"image": f"example.com/{image}:v1"}}), "own")
    workload["metadata"] |= metadata
    return workload


@pytest.mark.parametrize(
    ("namespace", "objects", "changes", "is_rejected"),
    [
        ("default", [], BASELINE, True),
        (None, [], BASELINE, True),
        ("shop", [], BASELINE, True),
        ("shop", [build_namespace(None)], BASELINE, True),  # it keeps the export's label
        ("shop", [build_namespace("privileged")], BASELINE, False),
        ("kube-system", [], BASELINE, False),
        ("shop", [], {"security.pod_security": "none"}, False),
        ("shop", [build_namespace("baseline")], {"security.pod_security": "none"}, True),
    ],
)
def test_pod_security_follows_the_labels_of_both(namespace, objects, changes, is_rejected):
    checked = check([build_workload(HOST_PATH, namespace), *objects], changes)
    assert bool(checked.rejected_workloads) is is_rejected
    assert checked.unchecked_workloads == []


@pytest.mark.parametrize(
    ("namespace", "owner"), [("default", "of the"), ("shop", "that the export sets on a new")]
)
def test_the_message_says_where_the_level_comes_from(namespace, owner):
    (problem,) = find("WL-007", [build_workload(HOST_PATH, namespace)], BASELINE)
    assert f'Standard {owner} namespace "{namespace}"' in problem.message


@pytest.mark.parametrize("exists", [True, False])
def test_a_listed_namespace_of_the_running_cluster_has_only_its_labels(exists):
    listed = build_namespace(None)
    listed["metadata"]["uid"] = "1"
    checked = check([build_workload(HOST_PATH), listed], BASELINE | {"origin.exists": exists})
    assert bool(checked.rejected_workloads) is not exists


OPERATED = build("monitoring.coreos.com/v1", "Prometheus", "k8s", replicas=2)
UNKNOWN_CONTEXT = build_workload(build_template({"app": {"securityContext": UNKNOWN}}))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("objects", "state"),
    [
        ([build_workload(HOST_PATH)], "fired"),
        ([probed()], "passed"),
        ([probed(), OPERATED], "not_evaluated"),
        ([probed(), OPERATED, build_namespace("privileged")], "passed"),
        ([UNKNOWN_CONTEXT], "not_evaluated"),
    ],
)
def test_the_rule_passes_only_if_all_pods_were_read(objects, state):
    context, workload = get_context(), compute_totals(collect(objects))
    evaluation = context.evaluate(apply_workload(build_design(BASELINE), workload, bundled()))
    assert "WL-007" in [each.rule for each in evaluation.findings.not_evaluated]
    findings = check(objects, BASELINE).add_findings(evaluation, {}, context.rules).findings
    rules = {name: [e.rule for e in getattr(findings, name)] for name in ("fired", "not_evaluated")}
    rules["passed"] = findings.passed
    assert [name for name, listed in rules.items() if "WL-007" in listed] == [state]
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    needs = iter_manifest_needs(evaluation, workload, derivation)
    kinds = [need.kind for need in needs if need.need == "admission by Pod Security"]
    assert kinds == {"fired": ["unmet"], "not_evaluated": ["not-modeled"], "passed": []}[state]


@pytest.mark.parametrize(
    ("one", "changes", "remedy"),
    [
        (api_service("prometheus-adapter"), {}, "`addons.metrics_server`"),
        (api_service("prometheus-adapter"), {"addons.metrics_server": False}, None),
        (api_service("own-metrics-server"), {}, None),
        (api_service("adapter", "v1beta1.custom.metrics.k8s.io"), {}, None),
        (api_service("a", "v1beta1.external.metrics.k8s.io"), {"autoscaling.keda": True}, "keda"),
        (running("metrics-server"), {}, "`addons.metrics_server`"),
        (running("metrics-server"), {"addons.metrics_server": False}, None),
        (running("metrics-server", uid="1"), {}, None),
        (running("external-dns"), {"load_balancing.dns": "external-dns"}, None),
    ],
)
def test_clash_with_an_addon(one, changes, remedy):
    problems = find("K8S-090", [one], {"addons.metrics_server": True} | changes)
    assert [remedy in each.remedy for each in problems] == ([True] if remedy else [])


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("objects", "changes", "remedy"),
    [
        ([probed(), ingress()], INGRESS, f"`{ALB}healthcheck-path: /healthz`"),
        ([probed("healthz", "http"), ingress(), ingress(name="b")], INGRESS, ": /healthz`"),
        ([probed("/"), ingress()], INGRESS, None),
        ([probed("/healthz?token=a"), ingress()], INGRESS, None),
        ([probed(port=9090), ingress()], INGRESS, None),
        ([probed(), ingress(healthcheck_path="/ping")], INGRESS, None),
        ([probed(), ingress(success_codes="200-404")], INGRESS, None),
        ([probed(), route()], GATEWAY, "kind: TargetGroupConfiguration"),
        ([probed(), route(), target_group()], GATEWAY, 'of TargetGroupConfiguration "shop/web"'),
        ([probed(), route(), target_group(healthCheckConfig={"matcher": {}})], GATEWAY, None),
        ([probed(), route()], ENVOY, None),
    ],
)
def test_health_check_path(objects, changes, remedy):
    problems = find("K8S-091", [SERVICE, *objects], changes)
    assert [remedy in each.remedy for each in problems] == ([True] if remedy else [])


def test_the_suggested_target_group_configuration_resolves_the_finding():
    objects = [SERVICE, probed(), route()]
    (problem,) = find("K8S-091", objects, GATEWAY)
    suggested = yaml.safe_load(problem.remedy.split("`")[1])
    assert suggested == target_group(healthCheckConfig={"healthCheckPath": "/healthz"}) | {
        "metadata": {"name": "web", "namespace": "shop"}
    }
    assert find("K8S-091", [*objects, suggested], GATEWAY) == []


def own_ingress(name="web", scheme="internet-facing", **annotations):
    return ingress("alb", name, scheme=scheme, **annotations)


def own_gateway(gateway_class):
    return build(GATEWAY_API, "Gateway", gatewayClassName=gateway_class)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("objects", "changes", "remedies"),
    [
        ([ingress(), nlb()], INGRESS, []),
        ([own_ingress()], INGRESS, ["Set `spec.ingressClassName: shared-alb`"]),
        ([own_ingress(scheme="internal")], INGRESS, ["Set `load_balancing.count: 2`"]),
        ([own_ingress(), own_ingress("b")], INGRESS, ["count: 3", "count: 3"]),
        ([own_ingress(), own_ingress("b")], INGRESS | {"load_balancing.count": 2}, ["count: 3"]),
        ([own_ingress(), own_ingress("b")], INGRESS | {"load_balancing.count": 3}, []),
        ([own_ingress(name, **{"group.name": "a"}) for name in "ab"], INGRESS, ["count: 2"]),
        ([own_ingress(**{"group.name": "shared"})], INGRESS, []),
        ([own_gateway("alb")], GATEWAY, ["count: 2"]),
        ([own_gateway("envoy")], ENVOY, ["count: 2"]),
        ([own_gateway("other")], ENVOY, []),
    ],
)
def test_load_balancers_beside_those_of_the_export(objects, changes, remedies):
    problems = find("K8S-092", objects, {"load_balancing.count": 1} | changes)
    assert len(problems) == len(remedies)
    assert all(text in each.remedy for text, each in zip(remedies, problems, strict=True))


def test_a_conflict_with_an_exported_object_is_reported_at_that_of_the_user():
    storage_class = build("storage.k8s.io/v1", "StorageClass", "own", None)
    storage_class["metadata"]["annotations"] = {
        "storageclass.kubernetes.io/is-default-class": "true"
    }
    assert [each.name for each in find("K8S-006", [storage_class])] == ["own"]


def test_check_does_not_say_that_rejected_pods_run(tmp_path):
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump(build_workload(HOST_PATH)))
    verdict = api.load(build_design(BASELINE), get_context(), manifests=[file]).scheduling
    assert describe_verdict(verdict).endswith("the pods of shop/web are not admitted (WL-007).")
    assert "Pod Security" in verdict.conditions.assumptions[0]


def test_stored_pods_without_their_objects_are_not_called_rejected():
    workload = compute_totals(collect([build_workload(HOST_PATH)]))
    stored = apply_workload(build_design(BASELINE), workload, bundled())
    assert api.load(stored, get_context()).scheduling.conditions.rejected == ()


_OPTIONAL_OBJECTS = (
    route(),
    ingress(name="shared"),
    ingress(None, "classless", scheme="internal"),
    own_ingress("own"),
    ingress("alb", "plain"),
    own_gateway("alb"),
    nlb(None, "db"),
    api_service("prometheus-adapter"),
    running("metrics-server"),
    build_workload(HOST_PATH, "default", "DaemonSet"),
    build_namespace("restricted"),
    build("v1", "PersistentVolumeClaim", storageClassName="fast"),
    build("v1", "PersistentVolumeClaim", "shared", accessModes=["ReadWriteMany"]),
    build("keda.sh/v1alpha1", "ScaledObject", scaleTargetRef={"name": "web"}),
    build("networking.k8s.io/v1", "NetworkPolicy"),
)
_TRAEFIK = {"load_balancing.kind": "nlb", "load_balancing.ingress": "traefik"}
_ON_OVERLAY = GATEWAY | {"load_balancing.target_type": "instance"}


@pytest.mark.long
@pytest.mark.parametrize(
    ("preset", "tool", "changes"),
    [
        ("eks-standard", "eksctl", INGRESS),
        ("eks-standard", "cloudformation", GATEWAY),
        ("eks-standard", "terraform", _TRAEFIK),
        ("ha-kops", "kops", _ON_OVERLAY),
        ("ha-kops", "kops", ENVOY),
    ],
)
def test_a_proposal_its_design_and_its_export_have_the_same_problems(
    tmp_path, preset, tool, changes
):
    context, folder, file = get_context(), tmp_path / "export", tmp_path / "app.yaml"
    design = build_design(BASELINE | changes | {"provisioner.tool": tool}, preset)
    (tmp_path / "design.yaml").write_text(write_design(design))
    export.main([tool, str(tmp_path / "design.yaml"), "-o", str(folder)], standalone_mode=False)
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    for seed in range(3):
        objects = [probed(), SERVICE, *random.Random(seed).sample(_OPTIONAL_OBJECTS, 15 - 5 * seed)]
        file.write_text(yaml.safe_dump_all(objects))
        stored, exported = (api.load(e, context, manifests=[file]) for e in (design, folder))
        assert stored.objects.problems
        assert set(exported.objects.problems) == set(stored.objects.problems)
        needs = iter_manifest_needs(stored.design_evaluation, stored.manifests.workload, derivation)
        named = {(need.rule, name) for need in needs for name in need.workloads}
        assert named == {(each.check, each.name) for each in stored.objects.problems if each.name}


WITHOUT_GITOPS = GATEWAY | {"platform.gitops": "none"}


def route_to(own_namespace="shop", **parent):
    return build(GATEWAY_API, "HTTPRoute", namespace=own_namespace, parentRefs=[parent])


@pytest.mark.parametrize(
    ("parent", "missing"),
    [
        ({"name": "other", "namespace": "ingress"}, "ingress/other"),
        ({"name": "public", "namespace": "edge"}, "edge/public"),
        ({"name": "public"}, "shop/public"),
        ({"name": "other", "own_namespace": None}, "other"),
    ],
)
def test_a_route_to_a_missing_gateway_is_told_the_exported_one(parent, missing):
    (problem,) = find("K8S-036", [route_to(**parent)], WITHOUT_GITOPS)
    assert f'Gateway "{missing}", which the export does not create' in problem.message
    assert "`{name: public, namespace: ingress}`" in problem.remedy
    assert not problem.is_proven
    assert not find("K8S-036", [route_to(**parent)], GATEWAY | {"platform.gitops": "flux"})


@pytest.mark.parametrize(
    "objects",
    [
        [route()],
        [route_to(name="public", own_namespace=None)],
        [route_to(name="public", own_namespace="${NAMESPACE}")],
        [route_to(name="${GATEWAY}")],
        [route_to(name="web", kind="Service")],
        [route_to(name="mesh", group="networking.istio.io")],
        [route_to(name="own"), build(GATEWAY_API, "Gateway", "own")],
        [route_to(name="own"), build(GATEWAY_API, "Gateway", "own", None)],
        [route_to(name="own"), build(GATEWAY_API, "Gateway", "own", "${NAMESPACE}")],
        [route_to(name="own"), build(GATEWAY_API, "Gateway", "${GATEWAY}")],
        [route_to(name="own"), build("argoproj.io/v1alpha1", "Application")],
    ],
)
def test_a_gateway_that_may_exist_is_not_called_missing(objects):
    assert find("K8S-036", objects, WITHOUT_GITOPS) == []


@pytest.mark.parametrize(
    ("proxy", "ingress_class", "settings", "is_exposed"),
    [
        ("traefik", "traefik", {}, True),
        ("traefik", None, {}, False),
        ("traefik", None, {"public_by_default": True}, True),
        ("traefik", "alb", {}, False),
        ("traefik", "traefik", {"scheme": "internal"}, False),
        ("skipper", None, {}, True),
    ],
)
def test_a_public_proxy_ignores_an_internal_annotation(proxy, ingress_class, settings, is_exposed):
    settings = {"kind": "nlb", "ingress": proxy} | settings
    changes = {f"load_balancing.{name}": value for name, value in settings.items()}
    changes["workload.clients"] = "both"
    objects = [
        ingress(ingress_class, "admin", scheme="internal"),
        ingress(ingress_class, "web", scheme="internet-facing"),
    ]
    names = [each.name.rpartition("/")[2] for each in find("K8S-039", objects, changes)]
    assert names == (["admin"] if is_exposed else [])
