"""Manifests are read as the API server and the controllers would read them."""

from __future__ import annotations

import json
from io import BytesIO
from typing import Any

import pytest
import yaml

from advisor.formats.objects import documents
from advisor.formats.workloads import WorkloadTotals, calculate_workload_totals
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.merging import merge_shapes
from advisor.formats.workloads.totals import compute_totals
from advisor.model.sections.shapes import PodShape
from tests.support.manifests import budget, container, deployment, resource

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def read(*objects: dict[str, Any]) -> WorkloadTotals:
    return calculate_workload_totals([("all.yaml", yaml.safe_dump_all(objects))])


def shape_of(*objects: dict[str, Any]) -> PodShape:
    return read(*objects).workloads[0].shape


@pytest.mark.parametrize(
    ("spec", "millicores"),
    [
        ({"initContainers": [container("1", restartPolicy="Always"), container("3")]}, 4000),
        ({"initContainers": [container("3"), container("1", restartPolicy="Always")]}, 3000),
        ({"resources": {"requests": {"cpu": "4"}}}, 4000),
        ({"resources": {"limits": {"cpu": "4"}}}, 500),
        ({"resources": {"limits": {"cpu": "4"}}, "containers": [{}]}, 4000),
        ({"overhead": {"cpu": "250m"}}, 750),
        ({"runtimeClassName": "kata"}, 800),
        ({"containers": [{}, {}]}, 200),
    ],
)
def test_cpu_request_of_a_pod(spec: dict[str, Any], millicores: int) -> None:
    runtime = {**resource("RuntimeClass", "kata"), "overhead": {"podFixed": {"cpu": "300m"}}}
    defaults = resource("LimitRange", "d", limits=[{"type": "Container", "default": {"cpu": 0.1}}])
    assert shape_of(deployment("web", **spec), runtime, defaults).cpu_millicores == millicores


@pytest.mark.parametrize(("replicas", "expected"), [(None, 20), (3, 20), (25, 25), (50, 40)])
def test_autoscaler_bounds_the_replicas(replicas: int | None, expected: int) -> None:
    target = {"kind": "Deployment", "name": "web"}
    bounds = resource(
        "HorizontalPodAutoscaler", "web", scaleTargetRef=target, minReplicas=20, maxReplicas=40
    )
    shape = shape_of(deployment("web", replicas), bounds)
    assert (shape.replicas, shape.peak_replicas) == (expected, 40)


def test_rollout_takes_the_template_of_the_deployment_it_refers_to() -> None:
    rollout = resource("Rollout", "canary", "argoproj.io", replicas=5, workloadRef={"name": "web"})
    (only,) = read(rollout, deployment("web", 0)).workloads
    assert (only.kind, only.replicas, only.shape.cpu_millicores) == ("Rollout", 5, 500)


def test_jobs_count_their_parallel_pods() -> None:
    template = deployment("job")["spec"]["template"]
    jobs = [
        resource("Job", "a", template=template, parallelism=8, completions=3),
        resource("CronJob", "b", suspend=True, jobTemplate={"spec": {"template": template}}),
    ]
    cleanup = resource("Job", "c", template=template)
    cleanup["metadata"]["annotations"] = {"helm.sh/hook": "pre-delete"}
    assert read(*jobs, cleanup).pods == 3


def test_custom_resources_are_counted_or_listed() -> None:
    requests = {"requests": {"cpu": 2, "memory": "8Gi"}}
    found = read(
        resource(
            "Cluster",
            "pg",
            "postgresql.cnpg.io",
            instances=3,
            resources=requests,
            storage={"size": "200Gi"},
        ),
        resource("RayCluster", "ray", "ray.io", workerGroupSpecs=[{"replicas": 4}]),
        resource("Certificate", "tls", "cert-manager.io", dnsNames=["example.com"]),
    )
    assert (found.pods, found.memory_gib, found.volumes_gib) == (3, 24, 600)
    assert (found.unread, found.partial) == (("RayCluster default/ray",), True)


def test_scheduling_constraints() -> None:
    own, other = ({"matchLabels": {"app": name}} for name in ("web", "cache"))
    apart = [{"topologyKey": "kubernetes.io/hostname", "labelSelector": s} for s in (own, other)]
    spread = {"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 2, "labelSelector": own}
    web = deployment(
        "web",
        nodeSelector={"team": "shop"},
        tolerations=[{"key": "team", "operator": "Exists"}],
        topologySpreadConstraints=[spread],
        affinity={"podAntiAffinity": {REQUIRED: apart}, "podAffinity": {REQUIRED: apart}},
    )
    shape = shape_of(web, deployment("cache"), budget("a", "web"), budget("b", "web"))
    assert (shape.one_per_node, shape.avoids, shape.zone_max_skew) == (True, ("default/cache",), 2)
    assert [(each.key, each.values) for each in shape.node_selector] == [("team", ("shop",))]
    assert [(each.key, each.value) for each in shape.tolerations] == [("team", None)]
    assert [each.name for each in shape.budgets] == ["a", "b"]
    assert shape.unmodeled == ("required pod affinity",)


def test_budget_over_several_workloads_counts_their_pods_together() -> None:
    shared = resource("PodDisruptionBudget", "all", selector={}, minAvailable=3)
    shape = shape_of(deployment("a", 2), deployment("b", 2), shared)
    assert shape.budgets[0].max_unavailable == 1


@pytest.mark.parametrize(("mode", "volumes"), [("ReadWriteOnce", 1), ("ReadWriteMany", 0)])
def test_only_block_volumes_bind_pods_to_a_zone(mode: str, volumes: int) -> None:
    web = deployment("web", volumes=[{"persistentVolumeClaim": {"claimName": "data"}}])
    claim = resource("PersistentVolumeClaim", "data", accessModes=[mode])
    assert shape_of(web, claim).volumes == volumes


def test_environment_values_are_not_kept() -> None:
    secret = container("1", env=[{"name": "PASSWORD", "value": "hunter2"}])
    assert "hunter2" not in repr(read(deployment("web", containers=[secret])))


def test_broken_document_is_named_and_the_others_are_read() -> None:
    good = yaml.safe_dump(deployment("web", 7)) + "matchType: =\n"
    bad = yaml.safe_dump(deployment("api", containers=[container("lots")]))
    found = calculate_workload_totals(
        [("x.yaml", f"a: {{{{ .b }}}}\n---\nkind: [a]\n---\n{good}---\n{bad}")]
    )
    assert (found.pods, found.partial) == (7, True)
    line = len(good.splitlines()) + 6
    assert found.problems == (
        "x.yaml:1: the YAML or JSON is invalid.",
        f"x.yaml:{line}: Deployment api is invalid (invalid resource quantity 'lots').",
    )


def test_yaml_anchors_and_merge_keys() -> None:
    text = "x: &r {requests: {cpu: 2}}\nkind: Pod\nspec:\n  containers:\n  - resources: {<<: *r}\n"
    assert calculate_workload_totals([("x.yaml", text)]).vcpus == 2


def pod_list(count: int) -> dict[str, Any]:
    owner = {"kind": "ReplicaSet", "name": "web-7d9f8c6b5", "controller": True}
    metadata = [{"name": f"web-{n}", "ownerReferences": [owner]} for n in range(count)]
    spec = {"containers": [container("250m")]}
    return {"items": [{"metadata": each, "spec": spec} for each in metadata], "kind": "PodList"}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("dump", [json.dumps, yaml.safe_dump])
@pytest.mark.parametrize("threshold", [256, 1_000_000])
def test_pod_list_is_read_whole_or_streamed(
    monkeypatch: pytest.MonkeyPatch, encoding: str, dump: Any, threshold: int
) -> None:
    monkeypatch.setattr(documents, "_SMALL_FILE_BYTES", threshold)
    collector = ObjectCollector()
    collector.read(BytesIO(dump(pod_list(20)).encode(encoding)), "pods")
    found = compute_totals(collector)
    assert (found.pods, found.vcpus, found.problems) == (20, 5, ())


def test_truncated_listing_is_partial(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(documents, "_SMALL_FILE_BYTES", 256)
    found = calculate_workload_totals([("pods.json", json.dumps(pod_list(20))[:-50])])
    assert found.problems == ("pods.json: the JSON is invalid or incomplete after 19 objects.",)


def test_merging_keeps_the_largest_pod_and_the_totals() -> None:
    small = [PodShape(name=f"s{n}", replicas=3, cpu_millicores=100 + n) for n in range(300)]
    large = PodShape(name="large", memory_mib=24_576)
    merged = merge_shapes([*small, large], 30)
    assert large in merged
    assert len(merged) <= 30
    assert sum(each.replicas for each in merged) == 901
    total = sum(each.replicas * each.cpu_millicores for each in merged)
    assert total == pytest.approx(sum(3 * each.cpu_millicores for each in small), rel=0.005)


@pytest.mark.parametrize("with_namespace", [0, 1])
def test_objects_without_a_namespace_join_the_rest_of_their_release(with_namespace: int) -> None:
    objects = deployment("web", 2), budget("web", "web")
    objects[with_namespace]["metadata"]["namespace"] = "shop"
    shape = shape_of(*objects)
    assert (shape.name, len(shape.budgets)) == ("shop/web", 1)


def test_json_array_of_objects_is_read() -> None:
    array = json.dumps([deployment("web", 2), deployment("api", 3)])
    assert calculate_workload_totals([("items.json", array)]).pods == 5


def test_operators_add_their_default_requests() -> None:
    rabbit = shape_of(resource("RabbitmqCluster", "mq", "rabbitmq.com", replicas=3))
    assert (rabbit.cpu_millicores, rabbit.memory_mib, rabbit.volumes) == (1000, 2048, 1)
    node_sets = [{"name": "data", "count": 3}]
    search = resource("Elasticsearch", "logs", "elasticsearch.k8s.elastic.co", nodeSets=node_sets)
    assert shape_of(search).memory_mib == 2048


@pytest.mark.parametrize("enabled", [True, False])
def test_postgres_anti_affinity_can_be_switched_off(enabled: bool) -> None:
    affinity = {"podAntiAffinityType": "required", "enablePodAntiAffinity": enabled}
    cluster = resource("Cluster", "db", "postgresql.cnpg.io", instances=3, affinity=affinity)
    assert shape_of(cluster).one_per_node is enabled


@pytest.mark.parametrize("kafka_first", [True, False])
def test_kafka_node_pool_inherits_what_it_does_not_set(kafka_first: bool) -> None:
    term = {
        "topologyKey": "kubernetes.io/hostname",
        "labelSelector": {"matchLabels": {"strimzi.io/name": "events-kafka"}},
    }
    defaults = {
        "resources": {"requests": {"cpu": "2"}},
        "template": {"pod": {"affinity": {"podAntiAffinity": {REQUIRED: [term]}}}},
    }
    kafka = resource("Kafka", "events", "kafka.strimzi.io", kafka=defaults)

    def pool(name: str, cluster: str, **spec: Any) -> dict[str, Any]:
        found = resource("KafkaNodePool", name, "kafka.strimzi.io", replicas=3, **spec)
        found["metadata"]["labels"] = {"strimzi.io/cluster": cluster}
        return found

    pools = [
        pool("plain", "events"),
        pool("sized", "events", resources={"requests": {"memory": "1Gi"}}),
        pool("templated", "events", template={"podSet": {}}),
        pool("unrelated", "other"),
    ]
    found = read(*([kafka, *pools] if kafka_first else [*pools, kafka])).workloads
    assert {each.name: (each.shape.cpu_millicores, each.one_a_node) for each in found} == {
        "plain": (2000, True),
        "sized": (0, True),
        "templated": (2000, False),
        "unrelated": (0, False),
    }


def test_volume_size_counts_templates_for_each_replica_and_named_claims_once() -> None:
    claim = resource("PersistentVolumeClaim", "data", resources={"requests": {"storage": "10Gi"}})
    mounted = deployment("web", 3, volumes=[{"persistentVolumeClaim": {"claimName": "data"}}])
    templated = deployment("db", 3) | {"kind": "StatefulSet"}
    templated["spec"]["volumeClaimTemplates"] = [claim]
    assert shape_of(templated).volumes_gib == 30
    assert shape_of(mounted, claim).volumes_gib == 10
    assert shape_of(mounted).volumes_gib is None
