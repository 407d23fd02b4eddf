"""Which folders of manifests can be sized, and what is named when they cannot."""

import json
import random
from pathlib import Path

import pytest
import yaml

from advisor import api, presets
from advisor.actions.loading.manifest_search import search_manifests
from advisor.actions.loading.manifests import read_manifests
from advisor.actions.loading.workload import apply_workload
from advisor.actions.loading.workload_files import read_workload
from advisor.actions.loading.workload_gaps import list_workload_gaps
from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.formats.objects.kustomizations import quote_folder
from advisor.in_cluster.checked_objects import CheckedObjects
from advisor.in_cluster.cluster import JoinedCluster
from advisor.inputs import manifest_files
from advisor.model import paths
from tests.support.manifest_folders import (
    autoscaler,
    avoid,
    draw_kustomized_folder,
    in_namespace,
    inline,
    limit_range,
    patch,
    patch_container,
    write_files,
)
from tests.support.manifests import budget, container, deployment, resource
from tests.support.pod_security import build_namespace
from tests.support.tables import named_cases

WEB = deployment("web", 2)
SERVICE = resource("Service", "web", ports=[{"port": 80}])
BASE = {
    "app/base/kustomization.yaml": {"resources": ["web.yaml", "service.yaml"]},
    "app/base/web.yaml": WEB,
    "app/base/service.yaml": SERVICE,
}
CHART = {
    "app/chart/Chart.yaml": {"apiVersion": "v2", "name": "shop"},
    "app/chart/values.yaml": {"replicas": 3},
    **{
        f"app/chart/templates/{name}.yaml": "apiVersion: v1\nkind: Pod\nspec: {{ .Values.pod }}\n"
        for name in "abcdefg"
    },
}
BROKEN = (
    yaml.safe_dump(SERVICE) + "---\napiVersion: apps/v1\nkind: Deployment\nspec:\n\treplicas: 6\n"
)
BROKEN_LINE = BROKEN.count("\n")
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
managedNodeGroups: [{name: general, instanceType: m6i.large}]
"""


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def read(files, *names):
    write_files(Path(), files)
    return read_workload(names or ["app"])


def reject(files, *names):
    with pytest.raises(DocumentError) as raised:
        read(files, *names)
    return raised.value


def overlay(options, name="prod", **files):
    kustomization = {f"app/{name}/kustomization.yaml": {"resources": ["../base"]} | options}
    return BASE | kustomization | {f"app/{name}/{key}.yaml": each for key, each in files.items()}


def application(name, options, **files):
    named = {f"{key}.yaml": each for key, each in files.items()}
    named["kustomization.yaml"] = {"resources": [*named]} | options
    return {f"app/{name}/{key}": each for key, each in named.items()}


def replace_field(path):
    return {"replacements": [{"targets": [{"select": {"name": "web"}, "fieldPaths": [path]}]}]}


def operation(**fields):
    return inline([fields], kind="Deployment", name="web")


def flux(**options):
    spec = {"path": "./base", **options}
    return {
        "app/flux.yaml": resource("Kustomization", "shop", "kustomize.toolkit.fluxcd.io", **spec)
    }


def describe_gaps(names=("app",)):
    return [gap.describe() for gap in list_workload_gaps(read_manifests(names).workload)]


SPREAD = deployment("web", 2, affinity=avoid("tier", "web"))
COMPONENT = {"kind": "Component"}
HARMLESS = {
    "images and a namespace": overlay({"images": [{"name": "a"}], "namespace": "shop"}),
    "names and labels": overlay({"namePrefix": "a-", "commonLabels": {"tier": "web"}}),
    "Helm settings without a chart": overlay({"helmGlobals": {"chartHome": "charts"}}),
    "an empty key": overlay({"replicas": []}),
    "a patch of the environment": overlay(
        {"patches": [{"path": "web.yaml"}]}, web=patch_container("web", env=[{"a": 1}])
    ),
    "a JSON patch of the image": overlay(
        operation(op="add", path="/spec/template/spec/containers/0/image")
    ),
    "a patch of an init container's image": application(
        "a",
        inline(patch("web", template={"spec": {"initContainers": [{"name": "a", "image": "b"}]}})),
        web=deployment("web", 2, initContainers=[container() | {"name": "a"}]),
    ),
    "a patch of a Service": overlay(inline(patch("web", "Service", type="NodePort"))),
    "a replaced argument": overlay(replace_field("spec.template.spec.containers.0.args")),
    "a pod template in a ConfigMap": overlay(
        {"configMapGenerator": [{"files": ["a=job.yaml"]}]}, job=deployment("job")
    ),
    "variants with the same pods": overlay({"namespace": "a"}) | overlay({}, "dev"),
    "an unused component with patches": BASE
    | {"app/big/kustomization.yaml": COMPONENT | inline(patch("web", replicas=9))},
    "edits of a folder without pods": overlay({"resources": ["../base", "../dns"]})
    | application("dns", {"transformers": ["labels.yaml"]}, service=SERVICE),
    "a placement label that stays": application(
        "a", {"labels": [{"pairs": {"tier": "web"}}]}, web=SPREAD
    ),
    "an autoscaler that moves along": application(
        "a", {"namespace": "shop"}, web=deployment("web"), hpa=autoscaler("web", 2)
    ),
    "Flux without patches": BASE | flux(prune=True),
    "identical duplicates": {"app/a.yaml": WEB, "app/b.json": in_namespace("default", WEB)},
}


@pytest.mark.parametrize("files", HARMLESS.values(), ids=HARMLESS)
def test_harmless_folder_is_read_as_it_is_written(files):
    workload = read(files)
    assert (workload.pods, workload.vcpus, workload.partial) == (2, 1, False)


@pytest.mark.slow(except_first=True)
@named_cases(
    "files, reason",
    {
        "replicas": (
            overlay({"replicas": [{"name": "web"}]}),
            "prod/kustomization.yaml sets replicas",
        ),
        "an unknown key": (overlay({"future": 1}), "sets future"),
        "transformers": (overlay({"transformers": ["labels.yaml"]}), "sets transformers"),
        "a chart": ({"app/kustomization.yml": {"helmCharts": [{"name": "a"}]}}, "sets helmCharts"),
        "a patch file": (
            overlay({"patchesStrategicMerge": ["web.yaml"]}, web=patch("web", replicas=30)),
            'patches Deployment "web"',
        ),
        "an inline patch of the oldest kind": (
            overlay({"patchesStrategicMerge": [json.dumps(patch("web", replicas=30))]}),
            "patches Deployment",
        ),
        "requests": (overlay(inline(patch_container("web", resources={"a": 1}))), "patches"),
        "a sidecar": (
            overlay(inline(patch("web", template={"spec": {"containers": [{"name": "proxy"}]}}))),
            "patches",
        ),
        "a deletion": (
            overlay(inline(patch("web", strategy="a") | {"$patch": "delete"})),
            "patches",
        ),
        "a moved field": (
            overlay(operation(op="move", path="/metadata/labels/a", **{"from": "/spec/replicas"})),
            "patches",
        ),
        "a renamed target": (overlay(inline(patch("a-web", replicas=3))), "patches"),
        "a target by label": (
            overlay(inline(patch("a", replicas=3), labelSelector="a")),
            "patches",
        ),
        "a missing patch": (overlay({"patches": [{"path": "../../web.yaml"}]}), "patches"),
        "an invalid patch": (overlay({"patches": [{"patch": "a: ["}]}), "patches"),
        "a replacement": (overlay(replace_field("spec.replicas")), "patches"),
        "a replacement in a file": (overlay({"replacements": [{"path": "a.yaml"}]}), "patches"),
        "a component": (
            overlay({"components": ["../big"]})
            | {"app/big/kustomization.yaml": COMPONENT | inline(patch("web", replicas=9))},
            "big/kustomization.yaml patches",
        ),
        "a suspended job": (
            application(
                "a",
                inline([{"op": "remove", "path": "/spec/suspend"}], kind="Job"),
                job=resource("Job", "once", "batch", suspend=True),
            ),
            'patches Job "once"',
        ),
        "a remote base": (
            overlay({"resources": ["https://me:secret@example.com/a"]}),
            "includes example.com/a, which is not among the loaded files",
        ),
        "a file that is left out": (
            BASE | {"app/base/more/api.yaml": deployment("api")},
            "app/base/kustomization.yaml leaves out app/base/more/api.yaml",
        ),
        "a base that is used twice": (
            overlay({"namespace": "a"}, "a")
            | overlay({"namespace": "b"}, "b")
            | {"app/Kustomization": {"resources": ["a", "b"]}},
            "app/Kustomization includes app/base more than once",
        ),
        "variants with other pods": (
            overlay({}, "dev")
            | overlay({"resources": ["../base", "api.yaml"]}, api=deployment("api")),
            "include different workloads",
        ),
        "an unused component with pods": (
            BASE | application("extra", COMPONENT, api=deployment("api")),
            "no kustomization uses the component app/extra",
        ),
        "namesakes in two namespaces": (
            application("a", {"namespace": "a"}, web=WEB) | {"app/web.yaml": WEB},
            "moves or renames",
        ),
        "namesakes with a prefix": (
            application("a", {"namePrefix": "a-"}, web=WEB) | application("b", {}, web=WEB),
            "moves or renames",
        ),
        "namesakes that a component moves": (
            application("a", {"components": ["../move"]}, web=WEB)
            | {"app/move/kustomization.yaml": COMPONENT | {"namespace": "a"}, "app/web.yaml": WEB},
            "moves or renames",
        ),
        "an autoscaler that joins its target": (
            application(
                "a", {"namespace": "a"}, web=in_namespace("a", WEB), hpa=autoscaler("web", 5)
            ),
            'or HorizontalPodAutoscaler "web" in app/a/hpa.yaml',
        ),
        "a LimitRange that leaves": (
            BASE | application("a", {"namespace": "a"}, limits=limit_range()),
            'or LimitRange "defaults"',
        ),
        "a label that places pods": (
            application("a", {"commonLabels": {"tier": "web"}}, web=SPREAD),
            'sets the label "tier", which places Deployment "web"',
        ),
        "a template label that places pods": (
            application(
                "a", {"labels": [{"pairs": {"tier": "web"}, "includeTemplates": True}]}, web=SPREAD
            ),
            'sets the label "tier"',
        ),
        "labels in any field": (
            overlay({"labels": [{"fields": [{"path": "a"}]}]}),
            "writes labels",
        ),
        "invalid syntax": (
            BASE | {"app/base/kustomization.yaml": "resources:\n\t- web.yaml\n"},
            "invalid at app/base/kustomization.yaml:2",
        ),
    },
)
def test_kustomization_that_can_change_pods_is_rejected(files, reason):
    error = reject(files)
    assert reason in error.message
    assert "Run: kubectl kustomize ./app" in error.hint
    assert "secret" not in str(error)


@named_cases(
    "files, names, command",
    {
        "the overlay that changes the pods": (
            overlay({}, "dev") | overlay({"replicas": [1]}),
            [],
            "(app/prod, app/dev), and load the output instead. Run: kubectl kustomize ./app/prod",
        ),
        "an overlay without its base": (overlay({}), ["app/prod"], "kubectl kustomize ./app/prod"),
        "a kustomization alone": (
            BASE,
            ["app/base/kustomization.yaml"],
            "kubectl kustomize ./app/base",
        ),
        "quotes": (overlay({"replicas": [1]}, "a b;c"), [], "kubectl kustomize './app/a b;c'"),
        "the current folder": (
            {"kustomization.yaml": {"helmCharts": [{"name": "a"}]}},
            ["."],
            "kubectl kustomize . --enable-helm",
        ),
        "a chart under the oldest key": (
            {"app/kustomization.yaml": {"helmChartInflationGenerator": [{"chartName": "a"}]}},
            [],
            "kubectl kustomize ./app --enable-helm",
        ),
        "Flux": (
            BASE | flux(**inline(patch("web", replicas=3))),
            [],
            "build kustomization shop --path ./base --kustomization-file app/flux.yaml --dry-run",
        ),
        "Argo CD": (
            BASE
            | {
                "app/argo.yaml": resource(
                    "Application",
                    "shop",
                    "argoproj.io",
                    source={"path": "app/base", "kustomize": {"replicas": [{"name": "web"}]}},
                )
            },
            [],
            "argocd app manifests shop",
        ),
        "a conflict between kustomizations": (
            application("a", {}, web=WEB) | application("b", {}, web=deployment("web", 9)),
            [],
            "kubectl kustomize ./app/a",
        ),
        "a chart alone": (CHART, [], "helm template ./app/chart"),
    },
)
def test_error_ends_with_the_command_that_renders(files, names, command):
    assert reject(files, *names).hint.endswith(f"{command} > rendered.yaml")


@pytest.mark.parametrize(
    ("folder", "word"), [("", "."), ("-a", "./-a"), ("../a", "../a"), ("/a", "/a")]
)
def test_no_folder_is_taken_for_an_option_or_a_repository(folder, word):
    assert quote_folder(folder) == word


def test_overlay_and_base_can_be_named_separately():
    assert read(overlay({"namespace": "shop"}), "app/prod", "./app/base/").pods == 2


def claim(size):
    return resource("PersistentVolumeClaim", "web", resources={"requests": {"storage": size}})


def kafka_pool(replicas):
    return resource("KafkaNodePool", "web", "kafka.strimzi.io", replicas=replicas)


@pytest.mark.parametrize(
    "build",
    [
        lambda number: deployment("web", number),
        lambda number: resource("Pod", "web", containers=[container(str(number))]),
        lambda number: resource("Job", "web", "batch", parallelism=number),
        lambda number: resource("Cluster", "web", "postgresql.cnpg.io", instances=number),
        lambda number: budget("web", "web", minAvailable=number),
        lambda number: autoscaler("web", number),
        lambda number: claim(f"{number}Gi"),
        kafka_pool,
    ],
)
@pytest.mark.parametrize("is_one_file", [False, True])
def test_conflict_names_both_definitions(build, is_one_file):
    def arrange(first, second):
        if is_one_file:
            text = f"{json.dumps(first)}\n---\n{json.dumps(second)}"
            return {"app/a.yaml": f"# both\n{text}", "app/c.yaml": deployment("other")}
        return {"app/a.yaml": first, "app/b.yaml": second, "app/c.yaml": deployment("other")}

    assert not read(arrange(build(1), build(1))).partial
    places = "app/a.yaml:2 and app/a.yaml:4" if is_one_file else "app/a.yaml:1 and app/b.yaml:1"
    expected = f'{places} define {build(1)["kind"]} "default/web" differently.'
    assert reject(arrange(build(1), build(2))).message.endswith(expected)


def test_namesakes_in_other_namespaces_and_generated_names_are_no_conflict():
    jobs = [resource("Job", "", "batch", parallelism=number) for number in (1, 2)]
    files = {
        f"app/{i}.yaml": job | {"metadata": {"generateName": "a-"}} for i, job in enumerate(jobs)
    }
    files |= {"app/a.yaml": WEB, "app/b.yaml": in_namespace("shop", deployment("web", 5))}
    assert not read(files).doubts


def test_namesake_without_a_namespace_does_not_join_the_rest_of_its_file():
    rendered = yaml.safe_dump_all([WEB, in_namespace("shop", deployment("web", 5))])
    assert read({"app/rendered.yaml": rendered}).pods == 7


def test_chart_beside_manifests_is_one_gap():
    assert read(CHART | {"app/web.yaml": WEB}).pods == 2
    (gap,) = describe_gaps()
    assert gap.startswith("Not read: app/chart, because Helm charts are not rendered.")
    found = search_manifests([Path("app")], bundled(), "1.36")
    assert found.unreadable == ("app/chart: Helm charts are not rendered",)


def test_umbrella_chart_is_a_gap_and_a_library_is_none():
    umbrella = {"apiVersion": "v2", "dependencies": [{"name": "redis"}]}
    library = {"apiVersion": "v2", "type": "library"}
    read({"app/a/Chart.yaml": umbrella, "app/b/Chart.yaml": library, "app/web.yaml": WEB})
    assert [gap.partition(",")[0] for gap in describe_gaps()] == ["Not read: app/a"]


def test_patched_object_is_named_and_its_patch_is_no_object():
    files = overlay({"patches": [{"path": "a.yaml"}]}, a=patch("web", "Service", type="NodePort"))
    (service,) = read(files).inventory.of_kind("Service")
    assert (service.start.file, service.is_exact) == ("app/base/service.yaml", True)
    (gap,) = describe_gaps()
    assert gap.startswith('Not read: the patched fields of Service "web", because Kustomize')


@pytest.mark.parametrize("text", [BROKEN, BROKEN.replace("\t", "  \x01")])
def test_syntax_error_is_an_error_only_in_a_named_file(text):
    files = {"app/web.yaml": WEB, "app/broken.yaml": text, "app/cluster.yaml": EKSCTL}
    place = f"app/broken.yaml:{BROKEN_LINE}"
    error = reject(files, "app/web.yaml", "app/broken.yaml")
    assert error.message.startswith(f"app/broken.yaml, line {BROKEN_LINE}: ")
    assert read(files).partial
    expected = f"Not read: {place}, because the YAML or JSON is invalid."
    for cluster in (api.load("app"), api.load("app", manifests=["app"])):
        assert sum(gap.describe().startswith(expected) for gap in cluster.gaps) == 1


def test_file_past_the_memory_limit_is_streamed(monkeypatch):
    monkeypatch.setattr(manifest_files, "MAX_MANIFEST_BYTES", 1)
    assert read({"app/a.yaml": WEB, "app/b.yaml": deployment("api", 3)}).pods == 5
    late = {"app/z/kustomization.yaml": {"resources": ["../a.yaml"], "replicas": [1]}}
    assert "sets replicas" in reject(late).message


def test_names_start_at_the_root(tmp_path, monkeypatch):
    write_files(tmp_path, overlay({"replicas": [1]}))
    monkeypatch.chdir("app")
    with pytest.raises(DocumentError, match="renders: app/prod/"):
        read_workload(["app"], root=tmp_path)


def test_check_of_a_folder_names_scaled_objects_and_still_checks_them():
    write_files(Path(), overlay({"replicas": [{"name": "web"}]}) | {"app/cluster.yaml": EKSCTL})
    cluster = api.load("app")
    assert [each.is_exact for each in cluster.inventory.of_kind("Deployment")] == [True]
    assert [gap.subject for gap in cluster.gaps if "Kustomize" in gap.reason] == [
        'the patched fields of Deployment "web"'
    ]


def check_objects(level="baseline"):
    workload = read_manifests(["app"]).workload
    changes = {"security.pod_security": level, "platform.gitops": "none"}
    design = paths.replace(presets.load("eks-standard"), changes)
    design = apply_workload(design, workload, bundled())
    return CheckedObjects(JoinedCluster(design, workload.inventory, bundled()), has_workload=True)


AGENT = deployment("web", 2, hostNetwork=True)
MOVED = {"namespace": "shop"}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("level", ["none", "baseline"])
@named_cases(
    "files, name",
    {
        "an overlay": (overlay(MOVED), "default/web"),
        "one of two overlays": (overlay(MOVED) | overlay({}, "dev"), "default/web"),
        "a component": (
            overlay({"components": ["../move"]})
            | {"app/move/kustomization.yaml": COMPONENT | MOVED},
            "default/web",
        ),
        "Flux": (BASE | flux(targetNamespace="shop"), "default/web"),
        "host access": (application("a", MOVED, web=AGENT), "default/web"),
        "another namespace": (application("a", MOVED, web=in_namespace("a", AGENT)), "a/web"),
    },
)
def test_moved_pods_are_sized_as_written_and_get_no_verdict(files, name, level):
    assert [(e.shape.name, e.replicas) for e in read(files).workloads] == [(name, 2)]
    (gap,) = describe_gaps()
    assert gap.startswith('Not read: the namespace of Deployment "web", because a kustomization')
    checked = check_objects(level)
    assert (checked.rejected_workloads, checked.unchecked_workloads) == ((), [name])


@pytest.mark.parametrize(
    ("options", "agent", "name"),
    [
        (MOVED, in_namespace("shop", AGENT), "shop/web"),
        ({"namespace": "default", "namePrefix": "a-"}, AGENT, "web"),
    ],
)
def test_pods_that_stay_in_their_namespace_keep_their_verdict(options, agent, name):
    read(application("a", options, web=agent))
    checked = check_objects()
    assert (checked.rejected_workloads, checked.unchecked_workloads) == ((name,), [])
    assert describe_gaps() == []


@pytest.mark.parametrize("pods", [WEB, AGENT])
@pytest.mark.parametrize("kind", ["Deployment", "Namespace"])
def test_a_patch_leaves_pod_security_unknown(kind, pods):
    options = inline([{"op": "remove", "path": "/metadata/labels"}], kind=kind)
    read(application("a", options, web=in_namespace("shop", pods), ns=build_namespace("baseline")))
    checked = check_objects()
    assert (checked.rejected_workloads, checked.unchecked_workloads) == ((), ["shop/web"])


@pytest.mark.slow(except_first=True)
@named_cases(
    "options, is_reported",
    {
        "all is read": ({}, True),
        "a remote base": ({"bases": ["https://example.com/a"]}, False),
        "a chart": ({"helmCharts": [{"name": "traefik"}]}, False),
        "a patch": (inline([{"op": "remove", "path": "/spec"}], kind="HTTPRoute"), False),
    },
)
def test_a_gateway_is_missing_only_if_nothing_can_add_it(options, is_reported):
    route = resource("HTTPRoute", "web", "gateway.networking.k8s.io", parentRefs=[{"name": "own"}])
    write_files(Path(), application("a", options, web=WEB, route=route))
    assert any(each.check == "K8S-036" for each in check_objects().problems) is is_reported
    write_files(Path(), {"app/cluster.yaml": EKSCTL})
    assert "K8S-036" not in {each.rule for each in api.load("app").evaluation.findings.fired}


def draw_folder(seed):
    """Add each way to write an object, and files that only look like manifests."""
    draw = random.Random(seed)
    hook = resource("Pod", "test") | {"metadata": {"annotations": {"helm.sh/hook": "test"}}}
    listed = {"apiVersion": "v1", "kind": "List", "items": [SERVICE, limit_range()]}
    extras = {
        "x/list.yaml": listed,
        "x/list.json": listed,
        "x/array.json": [SERVICE],
        "x/flow.yml": yaml.safe_dump(SERVICE, default_flow_style=True),
        "x/indented.YAML": "  apiVersion: v1\n  kind: Namespace\n  metadata: {name: a}\n",
        "x/marked.yaml": "\ufeff" + yaml.safe_dump(SERVICE),
        "x/several.yaml": yaml.safe_dump_all([SERVICE, resource("Secret", "a"), hook, WEB]),
        "x/broken.yaml": BROKEN,
        "x/broken-kind.yaml": "apiVersion: v1\n\tkind: Service\n",
        "x/template.yaml": "apiVersion: {{ include }}\nkind: Ingress\n",
        "x/pasted.yaml": "apiVersion: v1\nkind: Service\nspec:\n\xa0 type: NodePort\n",
        "x/skaffold.yaml": {"apiVersion": "skaffold/v4beta1", "kind": "Config"},
        "x/values.yaml": {"replicas": 3},
        "x/notes.txt": SERVICE,
        "x/node_modules/a.yaml": SERVICE,
    }
    files = {name: each for name, each in extras.items() if draw.random() < 0.6}
    files |= {name[4:]: each for name, each in CHART.items()} if draw.random() < 0.5 else {}
    return files | draw_kustomized_folder(seed) | {"cluster.yaml": EKSCTL}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("seed", range(12))
def test_check_and_load_see_the_same_files_and_objects(seed):
    def describe(inventory):
        objects = sorted(
            (e.start, e.kind, e.name, e.is_patched, repr(e.body)) for e in inventory.objects
        )
        return objects, sorted(inventory.unread)

    write_files(Path("app"), draw_folder(seed))
    assert describe(api.load("app").inventory) == describe(read_manifests(["app"]).inventory)


@pytest.mark.parametrize("key", ["generators", "transformers", "validators"])
def test_the_configuration_of_a_plugin_is_no_object_of_the_cluster(key):
    write_files(Path(), overlay({key: ["plugin.yaml"]}, plugin=resource("Service", "plugin")))
    objects = read_manifests(["app"]).workload.inventory.objects
    assert {each.name for each in objects if each.kind == "Service"} == {"web"}
