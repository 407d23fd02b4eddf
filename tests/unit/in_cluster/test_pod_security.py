"""WL-007 reports the pods that the level of their namespace rejects."""

import pytest

from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.in_cluster.checks.pod_admission import check_pod_security
from advisor.in_cluster.cluster import JoinedCluster
from tests.support.node_pools import read_inventory
from tests.support.pod_security import (
    CASES,
    LEVELS,
    build_namespace,
    build_template,
    build_workload,
)
from tests.unit.in_cluster.test_checks import import_cluster

HOST_NETWORK = build_template({"pod": {"hostNetwork": True}})


def find_rejections(*objects):
    design = import_cluster("nodes").design  # Kubernetes 1.35
    return list(check_pod_security(JoinedCluster(design, read_inventory(objects), bundled())))


@pytest.mark.parametrize(("changes", "minor", "strictest"), CASES)
def test_the_strictest_level_that_admits_a_pod(changes, minor, strictest):
    workload = build_workload(build_template(changes))
    admitting = [e for e in LEVELS if not find_rejections(workload, build_namespace(e, minor))]
    assert admitting == list(LEVELS[: LEVELS.index(strictest) + 1])


@pytest.mark.parametrize("minor", [None, 37])
def test_the_version_of_the_cluster_limits_that_of_the_label(minor):
    sysctls = [{"name": "net.ipv4.tcp_notsent_lowat", "value": "1"}]  # allowed from 1.37
    workload = build_workload(build_template({"pod context": {"sysctls": sysctls}}))
    assert find_rejections(workload, build_namespace("baseline", minor))


def test_a_host_process_is_rejected():
    options = {"windowsOptions": {"hostProcess": True, "gmsaCredentialSpec": "secret"}}
    workload = build_workload(build_template({"app context": options}))
    assert "secret" not in str(read_inventory([workload]).objects[0].body)
    (problem,) = find_rejections(workload, build_namespace("baseline"))
    assert "(a Windows HostProcess container)" in problem.message


@pytest.mark.parametrize(
    "namespaces",
    [
        [],
        [build_namespace(None)],
        [build_namespace(UNKNOWN)],
        [build_namespace("baseline", name="a")],
    ],
)
def test_a_foreign_cluster_enforces_only_what_a_label_says(namespaces):
    assert find_rejections(build_workload(HOST_NETWORK), *namespaces) == []


@pytest.mark.parametrize(
    "changes",
    [
        {"pod": {"hostNetwork": UNKNOWN}},
        {"pod": {"securityContext": UNKNOWN}},
        {"app": {"securityContext": UNKNOWN}},
        {"app context": {"capabilities": UNKNOWN}},
        {"app": {"ports": [{"hostPort": UNKNOWN}]}},
        {"pod context": {"sysctls": [{"name": UNKNOWN}]}},
    ],
)
def test_an_unknown_value_is_no_violation(changes):
    workload = build_workload(build_template(changes))
    assert find_rejections(workload, build_namespace("restricted")) == []


@pytest.mark.parametrize("kind", ["DaemonSet", "Rollout"])
@pytest.mark.parametrize(
    ("changes", "settings", "level"),
    [
        ({"pod": {"hostPID": True, "hostIPC": True}}, "hostPID: true, hostIPC: true", "privileged"),
        ({"pod context": {"runAsNonRoot": None}}, "no runAsNonRoot: true", "baseline"),
    ],
)
def test_the_remedy_names_the_strictest_level_that_works(kind, changes, settings, level):
    workload = build_workload(build_template(changes), kind=kind)
    (problem,) = find_rejections(workload, build_namespace("restricted"))
    assert (problem.check, problem.name) == ("WL-007", "shop/web")
    assert (
        f'restricted Pod Security Standard of the namespace "shop" ({settings})' in problem.message
    )
    assert f"`pod-security.kubernetes.io/enforce: {level}`" in problem.remedy
