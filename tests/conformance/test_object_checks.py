"""Compare the rejections that checks report with a real API server and Karpenter's CRDs."""

import time
from collections.abc import Iterator

import pytest
import yaml

from tests.support.control_plane import ApiError, ControlPlane, run_control_plane
from tests.support.go_oracles import download_release
from tests.unit.in_cluster.test_checks import DATA, build_text, check_objects, iter_fields

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("etcd", "kube-apiserver", "go"),
]

_KARPENTER = "github.com/aws/karpenter-provider-aws@v1.14.1"
"""Its CRDs are those of 1.14.4, whose module needs a newer Go."""
_PATHS = {
    "NodePool": "/apis/karpenter.sh/v1/nodepools",
    "EC2NodeClass": "/apis/karpenter.k8s.aws/v1/ec2nodeclasses",
    "Ingress": "/apis/networking.k8s.io/v1/namespaces/default/ingresses",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
}


@pytest.fixture(scope="module")
def server() -> Iterator[ControlPlane]:
    crds = download_release(_KARPENTER) / "pkg/apis/crds"
    with run_control_plane() as control_plane:
        for name in ("karpenter.sh_nodepools.yaml", "karpenter.k8s.aws_ec2nodeclasses.yaml"):
            definition = yaml.safe_load((crds / name).read_text())
            control_plane.request(
                "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition
            )
        deadline = time.monotonic() + 120
        while is_rejected(control_plane, DATA["objects"]["karpenter"]):
            assert time.monotonic() < deadline, "the CRDs are not served"
            time.sleep(0.5)
        yield control_plane


def is_rejected(server, text):
    for document in filter(None, yaml.load_all(text, yaml.CSafeLoader)):
        if path := _PATHS.get(document["kind"]):
            document["metadata"].pop("namespace", None)
            try:
                server.request("POST", f"{path}?dryRun=All&fieldValidation=Strict", document)
            except ApiError:
                return True
    return False


def claims_rejection(text):
    """Return whether a check says that the API server rejects one of the objects sent to it."""
    documents = filter(None, yaml.load_all(text, yaml.CSafeLoader))
    text = yaml.dump_all(
        [doc for doc in documents if doc["kind"] in _PATHS], Dumper=yaml.CSafeDumper
    )
    return any(
        each.check == "K8S-040"
        or "API server rejects" in each.message
        or "not a string" in each.message
        for each in check_objects(text)
    )


def test_cases_agree_with_the_api_server(server):
    cases = [
        e
        for e in DATA["cases"]
        if e[2] in ("karpenter", "web", "storage") and e[3] and e[0] not in ("K8S-041", "K8S-084")
    ]
    texts = {f"{case[0]} {case[5]}": build_text(*case[2:5]) for case in cases}
    assert [
        k for k, text in texts.items() if claims_rejection(text) != is_rejected(server, text)
    ] == []


def test_no_accepted_karpenter_object_is_reported_as_rejected(server):
    documents = list(yaml.load_all(DATA["objects"]["karpenter"], yaml.CSafeLoader))
    wrong = []
    for document in documents:
        for parent, key in list(iter_fields(document["spec"])):
            original = parent[key]
            for value in (None, "", "1", "Never", 0, 1, True, [], {}):
                parent[key] = value
                text = yaml.dump(document, Dumper=yaml.CSafeDumper)
                if claims_rejection(text) and not is_rejected(server, text):
                    wrong.append((key, value))
            parent[key] = original
    assert wrong == []
