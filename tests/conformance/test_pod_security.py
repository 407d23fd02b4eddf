"""Compare WL-007 with the Pod Security admission of a real API server."""

import random

import pytest

from tests.support.control_plane import ApiError, run_control_plane
from tests.support.pod_security import CASES, build_namespace, build_template, build_workload
from tests.unit.in_cluster.test_pod_security import find_rejections

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("etcd", "kube-apiserver"),
]


@pytest.fixture(scope="module")
def server():
    with run_control_plane() as control_plane:
        yield control_plane


def is_admitted(server, namespace, template):
    """Return None for a pod that is invalid for another reason."""
    server.request("POST", "/api/v1/namespaces", namespace, allow=[409])
    pod = {"metadata": template["metadata"] | {"name": "web"}, "spec": template["spec"]}
    path = f"/api/v1/namespaces/{namespace['metadata']['name']}/pods?dryRun=All"
    try:
        server.request("POST", path, pod)
    except ApiError as error:
        return False if "violates PodSecurity" in str(error) else None
    return True


def compare(server, changes, minor):
    """Yield what the server and the check say at each level."""
    template = build_template(*changes)
    for level in ("baseline", "restricted"):
        name = f"{level}-{minor}"
        namespace = build_namespace(level, minor, name)
        is_clean = not find_rejections(build_workload(template, name), namespace)
        yield is_admitted(server, namespace, template), is_clean


def get_minor(server):
    return int(server.request("GET", "/version")["minor"])


def test_each_setting_agrees(server):
    for changes, minor, _ in CASES:
        if minor <= get_minor(server):
            for admitted, is_clean in compare(server, [changes], minor):
                assert admitted is is_clean, (changes, minor)


def test_combined_settings_agree(server):
    rng, verdicts = random.Random(0), []
    for _ in range(200):
        changes = [case[0] for case in rng.sample(CASES, 3)]
        minor = rng.randint(25, get_minor(server))
        for admitted, is_clean in compare(server, changes, minor):
            assert admitted in (is_clean, None), (changes, minor)
            verdicts.append(admitted)
    assert min(verdicts.count(True), verdicts.count(False)) > 50
