"""Data on the disk of a node is not an EBS volume, and does not fail over."""

import pytest

from advisor import presets
from advisor.actions.loading.workload import apply_workload
from advisor.availability.parameters import Parameters
from advisor.catalog import bundled
from advisor.formats.workloads.merging import merge_shapes
from advisor.formats.workloads.totals import compute_totals
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.plan.placement.storage_needs import list_storage_needs
from advisor.scenarios.assessment import assess_failure
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.outcomes import DATA, Outcome
from advisor.scenarios.unprotected import explain_unprotected
from advisor.scheduling import PodSet
from tests.support.node_pools import collect
from tests.support.tables import named_cases
from tests.unit.sizing.test_storage_needs import claim, read

MYSQL = "/var/lib/mysql"
VOLUMES = ("hostPath", "emptyDir", "secret", "nfs")
PGDATA = {"env": [{"name": "TZ", "value": "UTC"}, {"name": "PGDATA", "value": "/srv/pg/17"}]}


def mount(volume, path=MYSQL, **options):
    return {"name": volume.lower(), "mountPath": path, **options}


def read_database(mounts, kind="Deployment", replicas=1, **container):
    pod = {
        "containers": [{"name": "proxy"}, {"volumeMounts": mounts, **container}],
        "volumes": [{"name": each.lower(), each: {}} for each in VOLUMES],
    }
    head = {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "db"}}
    spec = {"replicas": replicas, "template": {"spec": pod}}
    return compute_totals(collect([head | {"spec": spec}]))


@named_cases(
    "mounts, settings, kind",
    {
        "hostPath": ([mount("hostPath", f"{MYSQL}/")], {}, "hostPath"),
        "emptyDir": ([mount("secret", "/tls"), mount("emptyDir")], {}, "emptyDir"),
        "scratch space": ([mount("emptyDir", "/scratch")], {"image": "mysql"}, None),
        "a lasting volume too": ([mount("emptyDir"), mount("nfs", "/srv")], {}, None),
        "only read": ([mount("hostPath", readOnly=True)], {}, None),
        "a Job": ([mount("emptyDir")], {"kind": "Job"}, None),
        "Redis": ([mount("emptyDir", "/data")], {"image": "a.test:5000/redis:8"}, "emptyDir"),
        "any /data": ([mount("emptyDir", "/data")], {"image": "redis/exporter"}, None),
        "PGDATA": ([mount("hostPath", "/srv/pg")], PGDATA, "hostPath"),
        "beside PGDATA": ([mount("hostPath", "/srv/p")], PGDATA, None),
    },
)
def test_a_database_on_a_volume_of_its_pod(mounts, settings, kind):
    shape = read_database(mounts, **settings).workloads[0].shape
    assert (shape.data_on_node, shape.stateful) == (kind, bool(kind))
    needs = list_storage_needs(PodSet.of(shape), (), presets.load("eks-standard"))
    causes = {
        "hostPath": ["the data in hostPath volumes is lost with their node"],
        "emptyDir": ["the data in emptyDir volumes is lost with their pod or node"],
    }
    assert [need.cause for need in needs] == causes.get(kind, [])


@pytest.mark.parametrize(
    ("sources", "bound_to", "kind"),
    [
        (["hostPath"], None, "hostPath"),
        (["hostPath", "csi"], "hostpath", "hostPath"),
        (["hostPath", "csi"], "csi", None),
        (["hostPath", "csi"], "unlisted", None),
        (["local"], None, "local"),
    ],
)
def test_a_claim_of_a_static_volume(sources, bound_to, kind):
    head = {"apiVersion": "v1", "kind": "PersistentVolume"}
    volumes = [head | {"metadata": {"name": s.lower()}, "spec": {s: {}}} for s in sources]
    template = claim("")
    template["spec"]["volumeName"] = bound_to
    totals = read(*volumes, claims=[template])
    shape = totals.workloads[0].shape
    assert (shape.data_on_node, shape.volumes) == (kind, 1)
    assert (shape.ebs_volumes, totals.volumes_gib) == ((0, 0) if kind else (1, 400))


def run_database(path=MYSQL, replicas=1, changes=None):
    workload = read_database([mount("hostPath", path)], "StatefulSet", replicas)
    design = apply_workload(presets.load("eks-standard"), workload, bundled())
    return RunningCluster(
        paths.replace(design, changes or {}), bundled(), Parameters.bundled().base
    )


@pytest.mark.parametrize("failed", ["node:workers/eu-central-1a/1", "zone:eu-central-1a"])
def test_the_only_copy_does_not_fail_over(failed):
    cluster = run_database()
    result = assess_failure(cluster, [failed])
    assert result.workloads.cause == "default/db loses its data with its node"
    assert result.workloads.failover_seconds is None
    assert result.protectable.outcome is not Outcome.DOWN
    assert {s.name for s in result.states if s.impact.outcome is Outcome.DOWN} == {
        "default/db",
        DATA,
    }
    assert "default/db" not in result.rescheduling.single_replicas
    assert "only copy" in explain_unprotected(cluster.applications[0], cluster).reason


@pytest.mark.parametrize(("path", "replicas"), [("/scratch", 1), (MYSQL, 3)])
def test_other_pods_lose_no_only_copy(path, replicas):
    result = assess_failure(run_database(path, replicas), ["zone:eu-central-1a"])
    assert result.workloads.failover_seconds
    assert DATA not in {state.name for state in result.states}


def test_an_impaired_az_loses_no_data():
    cluster = run_database(changes={"control_plane.zonal_shift": True})
    result = assess_failure(cluster, ["degraded:eu-central-1a"])
    outcomes = {state.name: state.impact.outcome for state in result.states}
    assert (outcomes["default/db"], DATA in outcomes) == (Outcome.DEGRADED, False)


@pytest.mark.parametrize(
    "path",
    [
        "/var/lib/postgresql",
        "/var/lib/postgresql/data",
        "/data/db",
        "/bitnami/mongodb",
        "/var/lib/influxdb2",
    ],
)
def test_the_directories_of_common_databases(path):
    assert read_database([mount("emptyDir", path)]).workloads[0].shape.data_on_node == "emptyDir"


def test_merged_workloads_keep_their_storage():
    storage = {
        "host_path_volumes": 1,
        "data_on_node": "hostPath",
        "local_volume_gib": 5,
        "other_provisioners": ("topolvm.io",),
        "undefined_storage_classes": ("fast",),
    }
    (merged,) = merge_shapes([PodShape(name=f"shop/{n}", **storage) for n in "ab"], limit=1)
    assert (merged.replicas, merged.model_dump(include=set(storage))) == (2, storage)
