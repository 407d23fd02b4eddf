"""Manifests of Cluster API as designs: what each field says, and that nothing is lost."""

from __future__ import annotations

import json
from typing import Any, Final

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.formats import importer, writing
from advisor.formats.coverage import State
from advisor.formats.detection import split_manifests
from advisor.formats.import_result import ImportedField, ImportResult, ValueOrigin
from advisor.formats.input_files import InputFile
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.text import convert_to_utf8
from tests.support.capa_shapes import CLASS, EKS, SELF_RUN, SHAPES, TEMPLATE

CATALOG = bundled()
PRESETS: Final = ("ha-kops", "eks-standard", "spot-saver", "dev", "2016-single-master",
                  "2018-kops", "2018-eks")  # fmt: skip
"""Those that Cluster API can express."""


def _read(text: str) -> ImportResult:
    return importer.import_file(text.encode(), "cluster.yaml", catalog=CATALOG)


def _reading(imported: ImportResult, path: str) -> ImportedField:
    return next(each for each in imported.readings if each.path == path)


FIELDS: Final[tuple[tuple[str, str, Any, ValueOrigin, str], ...]] = (
    ("eks", "name", "shop", ValueOrigin.READ, "name: shop"),
    ("eks", "kubernetes.version", "1.36", ValueOrigin.READ, "version: v1.36"),
    (
        "eks",
        "placement.zones",
        ("eu-west-1a", "eu-west-1b", "eu-west-1c"),
        ValueOrigin.DEFAULTED,
        "spec:",
    ),
    ("eks", "control_plane.managed", True, ValueOrigin.INFERRED, ""),
    ("eks", "control_plane.support_type", "extended", ValueOrigin.DEFAULTED, "spec:"),
    ("eks", "control_plane.logs", ("api", "audit"), ValueOrigin.READ, "logging:"),
    (
        "eks",
        "control_plane.endpoint.public_cidrs",
        ("198.51.100.0/24",),
        ValueOrigin.READ,
        "publicCIDRs",
    ),
    ("eks", "identity.eks_auth_mode", "CONFIG_MAP", ValueOrigin.DEFAULTED, "spec:"),
    ("eks", "network.prefix_delegation", True, ValueOrigin.READ, "- name: vpc-cni"),
    ("eks", "storage.ebs_csi", True, ValueOrigin.READ, "- name: aws-ebs-csi-driver"),
    ("eks", "nodes.pools[arm].desired", 3, ValueOrigin.READ, "replicas: 3"),
    ("eks", "nodes.pools[arm].max", 5, ValueOrigin.READ, "maxSize: 5"),
    ("eks", "nodes.pools[arm].architecture", "arm64", ValueOrigin.READ, "amiType"),
    ("eks", "nodes.pools[arm].image_family", "al2023", ValueOrigin.READ, "amiType"),
    ("eks", "nodes.pools[arm].labels", {"team": "shop"}, ValueOrigin.READ, "labels:"),
    ("smallest-eks", "nodes.pools[pool-0].image_family", "al2", ValueOrigin.DEFAULTED, "spec: {}"),
    ("smallest-eks", "nodes.pools[fargate-0].kind", "fargate", ValueOrigin.READ, ""),
    ("eks-machines", "network.vpc_id", "vpc-0a1b2c", ValueOrigin.READ, "id: vpc-0a1b2c"),
    ("eks-machines", "network.nat.mode", "external", ValueOrigin.ASSUMED, "vpc:"),
    ("eks-machines", "network.security_groups_for_pods", True, ValueOrigin.READ, "env:"),
    ("eks-machines", "nodes.pools[md-0].max_pods", 58, ValueOrigin.READ, 'max-pods: "58"'),
    ("eks-machines", "nodes.pools[md-0].kubernetes_version", "1.34", ValueOrigin.READ, "v1.34.1"),
    ("self-run", "control_plane.count", 3, ValueOrigin.READ, "replicas: 3"),
    (
        "self-run",
        "control_plane.api_load_balancer",
        "nlb",
        ValueOrigin.READ,
        "loadBalancerType: nlb",
    ),
    ("self-run", "control_plane.root.size_gib", 8, ValueOrigin.DEFAULTED, "spec:"),
    ("self-run", "network.cni", "calico", ValueOrigin.INFERRED, "cni: calico"),
    ("self-run", "network.pod_cidr", "192.168.0.0/16", ValueOrigin.READ, "cidrBlocks:"),
    ("self-run", "network.nat.mode", "per-zone", ValueOrigin.INFERRED, "spec:"),
    ("self-run", "storage.ebs_csi", True, ValueOrigin.READ, "name: aws-ebs-csi-driver-addon"),
    ("self-run", "nodes.pools[md-0].spot_percent", 100, ValueOrigin.READ, "spotMarketOptions"),
    ("self-run", "nodes.pools[md-0].labels", {"tier": "web"}, ValueOrigin.READ, "node-labels"),
    ("self-run", "nodes.pools[md-0].zones", ("eu-central-1a",), ValueOrigin.INFERRED, "spec:"),
    ("template", "name", "cluster-name", ValueOrigin.ASSUMED, "name: "),
    ("template", "placement.region", "eu-north-1", ValueOrigin.READ, "region: "),
    (
        "template",
        "placement.zones",
        ("eu-north-1a", "eu-north-1b"),
        ValueOrigin.ASSUMED,
        "subnets:",
    ),
    ("template", "control_plane.count", 3, ValueOrigin.READ, "replicas: "),
    ("template", "control_plane.instance_type", "m5.large", ValueOrigin.ASSUMED, "instanceType: "),
    (
        "template",
        "nodes.pools[mp-0].instance_types",
        ("m6i.large",),
        ValueOrigin.READ,
        "instanceType: ",
    ),
    (
        "template",
        "nodes.pools[mp-0].zones",
        ("eu-north-1a",),
        ValueOrigin.ASSUMED,
        "availabilityZones:",
    ),
    ("class", "placement.region", "eu-west-3", ValueOrigin.READ, "value: eu-west-3"),
    ("class", "control_plane.count", 3, ValueOrigin.READ, "replicas: 3"),
    ("class", "control_plane.instance_type", "m6i.large", ValueOrigin.READ, "default: m6i.large"),
    (
        "class",
        "nodes.pools[web].instance_types",
        ("m7i.xlarge",),
        ValueOrigin.READ,
        "value: m7i.xlarge",
    ),
    (
        "class",
        "nodes.pools[web].zones",
        ("eu-west-3b",),
        ValueOrigin.READ,
        "failureDomain: eu-west-3b",
    ),
    ("class", "nodes.pools[web].root.size_gib", 8, ValueOrigin.ASSUMED, "- op: add"),
)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("shape", "path", "value", "how", "line"), FIELDS)
def test_a_field(shape: str, path: str, value: Any, how: ValueOrigin, line: str) -> None:
    """Each is read as it is meant, and shown at the line that says so."""
    imported = _read(SHAPES[shape])
    found = _reading(imported, path)
    assert paths.get(imported.design, path) == value
    assert found.how is how
    assert found.mark is not None
    assert line in SHAPES[shape].splitlines()[found.mark.line - 1]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("shape", SHAPES)
def test_what_a_design_cannot_hold_is_named(shape: str) -> None:
    """A key that nobody knows is in the report, wherever it stands."""
    documents = list(yaml.safe_load_all(SHAPES[shape]))
    places = [i for i, each in enumerate(documents) if each["kind"].startswith("AWSM")]
    for number in places:
        documents[number]["spec"]["somethingElse"] = {"kept": 1}
    kept = {
        each.place for each in _read(yaml.safe_dump_all(documents)).of(ValueOrigin.NOT_UNDERSTOOD)
    }
    for number in places:
        assert {(number, "spec"), (number, "spec", "somethingElse")} & kept, number


# --- there and back ------------------------------------------------------------------------------


def _manifests(design: Design) -> list[dict[str, Any]]:
    return list(yaml.safe_load_all(writing.export("capa", design, CATALOG).text))


@pytest.mark.slow
@pytest.mark.parametrize("preset", PRESETS)
def test_an_export_comes_back(preset: str) -> None:
    """What the manifests express of a design is what they say when they are read again."""
    design = presets.load(preset)
    exported = writing.export("capa", design, CATALOG)
    imported = _read(exported.text)
    # What a design leaves to the tool, the manifests state: the patch, and kubeadm's range.
    left = {
        path: paths.get(design, path) for path in ("kubernetes.version", "network.service_cidr")
    }
    again = paths.replace(imported.design, left)
    assert _manifests(again) == _manifests(design)
    said = [
        each.path
        for each in exported.coverage
        if each.state is State.EXPRESSED and each.target_path[:1].isupper()
    ]
    assert len(said) > 20
    for path in said:
        assert paths.get(again, path) == paths.get(design, path), path
    kept = {str(each.value) for each in imported.of(ValueOrigin.NOT_UNDERSTOOD)}
    assert all(each == "MachineHealthCheck" or "audit-log" in each for each in kept)


# --- what is no cluster on AWS -------------------------------------------------------------------

_AZURE: Final = """\
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: north}
spec:
  infrastructureRef: {kind: AzureCluster, name: north}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: north}
"""


def test_objects_of_another_cloud_are_named_and_left_aside() -> None:
    imported = _read(f"{_AZURE}---\n{EKS}")
    assert imported.design.name == "shop"
    reasons = {
        each.value: each.reason
        for each in imported.of(ValueOrigin.NOT_UNDERSTOOD)
        if isinstance(each.value, str)
    }
    assert reasons["AzureCluster"] == "belongs to a cluster on Azure, which is not imported"


@pytest.mark.parametrize(
    ("text", "what"),
    [
        (_AZURE, "this Cluster API cluster runs on Azure, not on AWS"),
        (CLASS.replace("class: plain", "class: other"), "ClusterClass other"),
        (SELF_RUN.partition("kind: KubeadmControlPlane\napi")[0][:-4], "KubeadmControlPlane"),
        (f"{EKS}---\n{SELF_RUN.replace('shop', 'other')}", "more than one Cluster: shop and other"),
        (SELF_RUN.partition("---\n")[2], "contain no Cluster object"),
        (
            SELF_RUN.replace("KubeadmControlPlane", "K0sControlPlane"),
            "unsupported control plane kind K0sControlPlane",
        ),
    ],
)
def test_what_cannot_be_read_is_said_in_one_sentence(text: str, what: str) -> None:
    with pytest.raises(DocumentError) as problem:
        _read(text)
    assert what in problem.value.message
    assert problem.value.hint


def test_a_template_that_is_not_here_is_only_assumed() -> None:
    text = SELF_RUN.replace("        name: shop-md-0\n", "        name: shop-md-1\n", 1)
    text = text.replace(
        "  name: shop-md-0\nspec:\n  template:\n    spec:\n      instanceType",
        "  name: shop-md-9\nspec:\n  template:\n    spec:\n      instanceType",
    )
    found = _reading(_read(text), "nodes.pools[md-0].instance_types")
    assert found.how is ValueOrigin.ASSUMED
    assert "AWSMachineTemplate shop-md-0 is not in the input" in found.reason


@pytest.mark.slow
def test_a_variable_has_one_value_wherever_it_stands() -> None:
    text = TEMPLATE.replace('name: "${CLUSTER_NAME}"', 'name: "${CLUSTER_NAME:=web}"', 1)
    assert _read(text).design.name == "web"


@pytest.mark.slow
def test_the_files_of_an_export_are_one_cluster() -> None:
    design = presets.load("eks-standard")
    exported = writing.export("capa", design, CATALOG)
    texts = {exported.file: exported.text} | {each.name: each.text for each in exported.files}
    files = [InputFile(name, text.encode()) for name, text in sorted(texts.items())]
    found = importer.import_files(files, "folder", catalog=CATALOG)
    assert (found.source, found.design.name) == ("capa", design.name)
    assert found.design.storage.model_copy(update={"snapshots": True}) == design.storage


@pytest.mark.slow
def test_several_clusters_are_told_apart_and_keep_their_lines() -> None:
    other = SELF_RUN.replace("shop", "pay")
    docker = "kind: DockerCluster\napiVersion: infrastructure.cluster.x-k8s.io/v1beta1\n"
    both = f"{EKS}---\n{other}---\n{docker}"
    with pytest.raises(DocumentError, match="more than one Cluster: shop and pay"):
        _read(both)
    found = split_manifests([InputFile("all.yaml", both.encode())])
    assert list(found) == ["shop", "pay"]
    for name, alone in (("shop", EKS), ("pay", other)):
        (file,) = found[name]
        imported = importer.import_file(file.data, file.name, catalog=CATALOG)
        assert imported.design == _read(alone).design
        mark = imported.locate_field("kubernetes.version")
        assert mark is not None
        assert "version: v1.3" in both.splitlines()[mark.line - 1]


SPELLINGS: Final = {
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "BOM": lambda text: b"\xef\xbb\xbf" + text.encode(),
    "UTF-16": lambda text: text.encode("utf-16"),
    "a list of kubectl": lambda text: json.dumps(
        {"apiVersion": "v1", "kind": "List", "items": [*yaml.safe_load_all(text)]}, indent="\t"
    ).encode(),
    "a comment before": lambda text: b"# generated\n---\n" + text.encode() + b"---\n",
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("spelling", SPELLINGS)
def test_the_spelling_of_a_file_changes_nothing(spelling: str) -> None:
    found = importer.import_file(
        convert_to_utf8(SPELLINGS[spelling](EKS)), "cluster.yaml", catalog=CATALOG
    )
    assert found.design == _read(EKS).design
