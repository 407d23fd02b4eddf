"""Cluster Autoscaler gets the same settings on every target, and a running cluster keeps its nodes.

Cluster Autoscaler 1.36.0 was run once with these settings: docs/methods/testing.md.
"""

import re

import pytest
import yaml

from advisor.actions.export.file_effects import find_file_effects
from advisor.actions.export_history.kept_autoscaler import keep_autoscaler_settings
from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.derived_fields import record_given_fields
from advisor.model.documents.document import read_design
from advisor.model.sections.infrastructure import (
    LOCAL_STORAGE_EVICTION,
    NEW_AUTOSCALER_DEFAULTS,
    UNLABELED_GROUPS,
)
from advisor.model.vocabulary import Environment
from advisor.recommend.context import DerivationContext
from advisor.recommend.proposals.sibling import derive_sibling
from tests.cli.conftest import home, run
from tests.contract.promises.table import COLUMNS, promise
from tests.support.exported_folders import write_export_directory
from tests.support.field_edits import WORKERS
from tests.support.folder_repository import build_design
from tests.unit.recommend.sessions import get_context, open_proposal

__all__ = ["home", "run"]

SPOT = {
    f"{WORKERS}.instance_types": ["m6i.large", "m6a.large", "m5.large"],
    f"{WORKERS}.spot_percent": 50,
    f"{WORKERS}.on_demand_base": 0,
}
TWO_ZONES = {"placement.zones": ["eu-central-1a", "eu-central-1b"]}
DISK_TAG = "k8s.io/cluster-autoscaler/node-template/resources/ephemeral-storage"
EKS = ("eksctl", "cloudformation", "terraform")
FLAG_OF_KOPS_FIELD = {
    "balanceSimilarNodeGroups": "balance-similar-node-groups",
    "maxNodeProvisionTime": "max-node-provision-time",
    "skipNodesWithLocalStorage": "skip-nodes-with-local-storage",
    "skipNodesWithSystemPods": "skip-nodes-with-system-pods",
}


def add_group(design, name, **fields):
    pools = [pool.model_dump(mode="json") for pool in design.nodes.pools]
    return paths.replace(design, {"nodes.pools": [*pools, pools[-1] | {"name": name, **fields}]})


def add_empty_gpu_group(design):
    gpus = {"instance_types": ["g5.xlarge"], "architecture": "amd64", "spot_percent": 0}
    return add_group(design, "gpu", min=0, desired=0, max=3, **gpus)


def build_new(target, changes=()):
    return build_design(target, NEW_AUTOSCALER_DEFAULTS | dict(changes))


def list_files(tool, design):
    return {f.name: f.text for f in list_files_with_readme(export(tool, design, bundled()))}


def read_cluster_files(files):
    """Return the text of the tool's own files."""
    own = (name for name in files if "/" not in name and name.endswith((".yaml", ".tf")))
    return "\n".join(files[name] for name in own if name != "cluster.design.yaml")


def read_flags(tool, design):
    files = list_files(tool, design)
    if tool != "kops":
        return yaml.safe_load(files["addons/values/cluster-autoscaler.yaml"])["extraArgs"]
    cluster = next(yaml.safe_load_all(files[f"{design.name}.yaml"]))
    fields = cluster["spec"]["clusterAutoscaler"]
    return {flag: fields[key] for key, flag in FLAG_OF_KOPS_FIELD.items() if key in fields}


def list_group_labels(files):
    return set(
        re.findall(r'k8s-advisor/node-group"?\s*[:=]\s*"?([\w.-]+)', read_cluster_files(files))
    )


@promise("balances the groups")
def test_each_pool_and_capacity_type_has_a_label_by_which_it_is_balanced(target):
    tool, design = build_new(target, SPOT)
    design = add_group(design, "twin", spot_percent=0)
    flags = read_flags(tool, design)
    assert flags["balance-similar-node-groups"] is True
    assert flags["balancing-label"] == "k8s-advisor/node-group"
    # The program rejects both flags together.
    assert not [flag for flag in flags if flag.startswith("balancing-ignore-label")]
    halves = {"workers.spot"} if target in EKS else set()
    assert list_group_labels(list_files(tool, design)) == {"workers", "twin", *halves}


@promise("largest AZ")
@pytest.mark.parametrize(("pinned_nodes", "percent"), [(0, 75), (20, 89), (900, 95)])
def test_the_limit_of_unready_nodes_is_above_the_share_of_one_of_two_azs(
    target, pinned_nodes, percent
):
    sizes = {f"{WORKERS}.{size}": 6 for size in ("min", "desired", "max")}
    tool, design = build_new(target, sizes | {f"{WORKERS}.zones": TWO_ZONES["placement.zones"]})
    pinned = dict.fromkeys(("min", "desired", "max"), pinned_nodes)
    if pinned_nodes:
        design = add_group(design, "pinned", zones=["eu-central-1a"], **pinned)
    assert read_flags(tool, design)["max-total-unready-percentage"] == percent


@promise("empty node group")
def test_an_empty_group_describes_its_disk_and_its_gpus(target):
    tool, design = build_new(target, {f"{WORKERS}.root.size_gib": 100})
    without = read_cluster_files(list_files(tool, design))
    text = read_cluster_files(list_files(tool, add_empty_gpu_group(design)))
    assert text.count(DISK_TAG) > without.count(DISK_TAG) > 0
    assert "91136Mi" in text  # 100 GiB, less the reserve and the eviction threshold
    assert "k8s.amazonaws.com/accelerator" in text
    assert "k8s.amazonaws.com/accelerator" not in without


def test_an_empty_group_describes_its_neuron_devices_and_efa():
    tool, design = build_new("eksctl")
    fields = {"instance_types": ["trn1.32xlarge"], "architecture": "amd64", "efa": True}
    design = add_group(design, "train", zones=["eu-central-1a"], **fields)
    config = next(yaml.safe_load_all(list_files(tool, design)[f"{design.name}.yaml"]))
    group = config["managedNodeGroups"][-1]
    tags = {key.partition("/resources/")[2]: value for key, value in group["tags"].items()}
    assert (tags["aws.amazon.com/neuron"], tags["aws.amazon.com/neuroncore"]) == ("16", "32")
    assert int(tags["vpc.amazonaws.com/efa"]) > 0
    assert group["labels"] == {"k8s-advisor/node-group": "train"}


@pytest.mark.parametrize("target", COLUMNS.values())
@pytest.mark.parametrize(
    ("changes", "minutes"),
    [
        ({}, 10),
        ({f"{WORKERS}.instance_types": ["g5.xlarge"], f"{WORKERS}.architecture": "amd64"}, 15),
        ({f"{WORKERS}.instance_types": ["m6i.metal"], f"{WORKERS}.architecture": "amd64"}, 15),
        ({f"{WORKERS}.custom_image": "ami-0123456789abcdef0"}, 15),
        ({"autoscaling.cluster_autoscaler.provision_minutes": 7}, 7),
    ],
    ids=["linux", "gpu", "metal", "custom AMI", "set"],
)
def test_the_provisioning_timeout_allows_for_the_slowest_nodes(target, changes, minutes):
    timeout = read_flags(*build_new(target, changes)).get("max-node-provision-time", "15m")
    assert timeout.startswith(f"{minutes}m")


@pytest.mark.parametrize("target", COLUMNS.values())
def test_a_pod_in_kube_system_keeps_no_node_and_the_readme_says_what_does(target):
    tool, design = build_new(target)
    assert read_flags(tool, design)["skip-nodes-with-system-pods"] is False
    section = list_files(tool, design)["README.md"].partition("## Cluster Autoscaler")[2]
    assert "emptyDir" in section
    assert ("kops cannot raise" in section) == (target == "kops")


def test_the_chart_gets_requests():
    values = list_files(*build_new("eksctl"))["addons/values/cluster-autoscaler.yaml"]
    assert yaml.safe_load(values)["resources"] == {"requests": {"cpu": "100m", "memory": "300Mi"}}


def test_groups_that_cannot_get_the_label_are_compared_without_their_launch_template():
    tool, design = build_design("eksctl", {f"{WORKERS}.kind": "self-managed"})
    flags = read_flags(tool, add_group(design, "managed", kind="managed-node-group"))
    assert "balancing-label" not in flags
    ignored = {value for flag, value in flags.items() if flag.startswith("balancing-ignore-label")}
    assert ignored > {f"eks.amazonaws.com/sourceLaunchTemplate{end}" for end in ("Id", "Version")}


def test_a_labeled_group_stays_in_its_public_subnets():
    tool, design = build_new("eksctl", {f"{WORKERS}.public_ip": True})
    text = read_cluster_files(list_files(tool, add_group(design, "private", public_ip=False)))
    assert text.count("privateNetworking: false") == text.count("privateNetworking: true") == 3


NO_STATE = {"workload.applications": [], "workload.stateful_gib": 0}


def shape(**fields):
    return {"workload.shapes": [{"name": "web", "replicas": 2, "cpu_millicores": 100, **fields}]}


@promise("add-on keeps a node", only=["kops"])
@pytest.mark.parametrize(
    ("changes", "evicts"),
    [
        ({}, True),
        (shape(), True),
        (shape(kind="DaemonSet", uses_node_disk=True), True),
        (shape(uses_node_disk=True), False),
        (shape(ephemeral_mib=1024), False),
        (shape(kind="Job"), False),
        (shape(volumes=1), False),
        ({"workload.runs": ["jobs"]}, False),
        ({"workload.runs": ["databases"]}, False),
        ({"workload.stateful_gib": 10}, False),
        ({f"{WORKERS}.instance_store": "raid0"}, False),
        ({"addons.metrics_server": False}, False),
        ({LOCAL_STORAGE_EVICTION: "never"}, False),
        ({LOCAL_STORAGE_EVICTION: "always", "workload.runs": ["jobs"]}, True),
    ],
    ids=str,
)
def test_kops_evicts_local_storage_only_if_no_pod_of_the_team_may_need_it(target, changes, evicts):
    tool, design = build_new(target, NO_STATE | changes)
    assert ("skip-nodes-with-local-storage" in read_flags(tool, design)) == evicts
    cluster = next(yaml.safe_load_all(list_files(tool, design)[f"{design.name}.yaml"]))
    assert cluster["spec"]["cloudConfig"]["awsEBSCSIDriver"]["podAnnotations"] == {
        "cluster-autoscaler.kubernetes.io/safe-to-evict": "true"
    }


@pytest.mark.parametrize(("eviction", "evicts"), [("if-needed", False), ("always", True)])
def test_a_chart_evicts_local_storage_only_on_request(eviction, evicts):
    flags = read_flags(*build_new("eksctl", NO_STATE | {LOCAL_STORAGE_EVICTION: eviction}))
    assert flags.get("skip-nodes-with-local-storage", True) is not evicts


def keep(tool, earlier, design):
    record = ExportRecord(tool, earlier, (), regions={})
    return keep_autoscaler_settings(export(tool, design, bundled()), record, bundled()).design


@pytest.mark.parametrize(
    ("earlier", "changes", "eviction"),
    [
        ({LOCAL_STORAGE_EVICTION: "never"}, {}, "never"),
        ({"workload.runs": ["jobs"]}, {}, "never"),
        ({}, {}, "if-needed"),
        ({LOCAL_STORAGE_EVICTION: "never"}, {LOCAL_STORAGE_EVICTION: "always"}, "always"),
        ({LOCAL_STORAGE_EVICTION: "never"}, {"name": "another"}, "if-needed"),
        ({LOCAL_STORAGE_EVICTION: "never"}, {"origin.tool": "kops"}, "if-needed"),
    ],
    ids=["stored", "jobs ended", "as before", "asked", "another cluster", "the user's file"],
)
def test_a_running_cluster_starts_to_evict_only_on_request(earlier, changes, eviction):
    tool, design = build_new("kops", NO_STATE)
    kept = keep(tool, paths.replace(design, earlier), paths.replace(design, changes))
    assert paths.get(kept, LOCAL_STORAGE_EVICTION) == eviction


@pytest.mark.parametrize(
    ("target", "unlabeled"), [("kops", ("workers",)), *((each, None) for each in EKS)]
)
def test_older_groups_are_listed_only_if_a_new_one_would_lack_the_labels(target, unlabeled):
    tool, stored = build_design(target, {})
    assert paths.get(keep(tool, stored, add_group(stored, "next")), UNLABELED_GROUPS) == unlabeled


@pytest.mark.parametrize("target", EKS)
@pytest.mark.parametrize("route", ["stored", "new proposal", "all groups renamed"])
def test_an_older_cluster_still_balances_the_groups_from_outside_its_folder(target, route):
    tool, stored = build_design(target, {})
    design = {
        "stored": stored,
        "new proposal": open_proposal(pods=100, tool=tool).design,
        "all groups renamed": paths.replace(stored, {f"{WORKERS}.name": "next"}),
    }[route]
    first = keep(tool, stored, paths.replace(design, {"name": stored.name}))
    second = keep(tool, first, paths.replace(design, {"name": stored.name}))
    flags = read_flags(tool, second)
    assert "balancing-label" not in flags
    assert "eks.amazonaws.com/sourceLaunchTemplateId" in flags.values()


@pytest.mark.slow
@pytest.mark.parametrize("target", ["kops", "eksctl", "cloudformation"])
def test_an_import_knows_which_groups_have_the_labels(run, tmp_path, target):
    kind = {} if target == "kops" else {f"{WORKERS}.kind": "self-managed"}
    tool, design = build_new(target, kind | {UNLABELED_GROUPS: ["workers", "x-old"]})
    design = add_empty_gpu_group(add_group(add_group(design, "x-new"), "x-old"))
    (file := tmp_path / "cluster.yaml").write_text(export(tool, design, bundled()).text)
    run("import", str(file), "--name", "imported")
    imported = read_design(run("designs", "show", "imported").out, "imported")
    assert set(paths.get(imported, UNLABELED_GROUPS)) == {"workers", "x-old"}
    assert [pool.labels for pool in imported.nodes.pools] == [{}] * 4


def export_to(folder, tool, design):
    write_export_directory(export(tool, design, bundled()), folder)
    files = (path for path in folder.rglob("*") if path.is_file())
    return {path.relative_to(folder).as_posix(): path.read_text() for path in files}


@pytest.mark.slow
def test_a_new_proposal_neither_replaces_nor_evicts_on_a_running_kops_cluster(tmp_path):
    new = open_proposal(pods=100, tool="kops").design
    assert "skip-nodes-with-local-storage" in read_flags("kops", new)
    stored = paths.replace(new, {LOCAL_STORAGE_EVICTION: "never", UNLABELED_GROUPS: None})
    before = export_to(tmp_path, "kops", stored)
    after = export_to(tmp_path, "kops", new)
    assert not list_group_labels(after)
    assert "skipNodesWithLocalStorage" not in read_cluster_files(after)
    assert not find_file_effects([before], after, [new]).has_effects
    kept = keep("kops", stored, new)
    asked = paths.replace(kept, {UNLABELED_GROUPS: [], LOCAL_STORAGE_EVICTION: "always"})
    relabeled = export_to(tmp_path, "kops", asked)
    assert "skipNodesWithLocalStorage: false" in read_cluster_files(relabeled)
    assert find_file_effects([after], relabeled, [new]).replaced_groups == ("workers",)


@pytest.mark.slow
@pytest.mark.parametrize(("changes", "eviction"), [({}, "if-needed"), (shape(), "never")])
def test_a_sibling_of_a_stored_design_is_a_new_cluster(changes, eviction):
    stored = open_proposal(pods=100, tool="kops").design
    stored = paths.replace(stored, {LOCAL_STORAGE_EVICTION: "never", UNLABELED_GROUPS: None})
    stored = record_given_fields(stored, ())
    original = paths.replace(stored, changes)
    shared = get_context()
    context = DerivationContext(shared.evaluate, shared.catalog, shared.rules)
    sibling = derive_sibling(original, "next", Environment.STAGING, 1, (), context)
    assert paths.get(sibling, UNLABELED_GROUPS) == ()
    assert paths.get(sibling, LOCAL_STORAGE_EVICTION) == eviction


def test_monitoring_keeps_its_only_copy_of_data_where_local_storage_is_evicted():
    changes = {"observability.metrics": "prometheus", "storage.default_class": None}
    changes["platform.gitops"] = "none"
    files = list_files(*build_new("kops", NO_STATE | changes))
    values = yaml.safe_load(files["addons/values/kube-prometheus-stack.yaml"])
    keeps = {"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}}
    assert values["prometheus"]["prometheusSpec"]["podMetadata"] == keeps
    assert values["alertmanager"]["alertmanagerSpec"]["podMetadata"] == keeps
    assert "Prometheus keeps its node" in files["README.md"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("target", "changes"),
    [
        *((target, {}) for target in COLUMNS.values()),
        *((target, {f"{WORKERS}.kind": "self-managed"}) for target in EKS),
        ("eksctl", {f"{WORKERS}.image_family": "ubuntu"}),
    ],
    ids=str,
)
def test_a_stored_design_labels_its_groups_only_where_that_replaces_no_node(
    tmp_path, target, changes
):
    tool, stored = build_design(target, changes)
    before = export_to(tmp_path, tool, stored)
    old = {"workers"} if target in EKS and not changes else set()
    assert list_group_labels(before) == old
    grown = add_group(stored, "next")
    for _ in range(2):
        after = export_to(tmp_path, tool, grown)
        assert list_group_labels(after) == {"next", *old}
        assert find_file_effects([before], after, [grown]).replaced_groups == ()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("volume", "uses_disk"),
    [
        ({"emptyDir": {}}, True),
        ({"emptyDir": None}, True),
        ({"hostPath": {"path": "/var/cache"}}, True),
        ({"emptyDir": {"medium": "Memory"}}, False),
        ({"configMap": {"name": "web"}}, False),
    ],
    ids=str,
)
def test_manifests_show_which_pods_use_local_storage(run, tmp_path, volume, uses_disk):
    container = {"name": "web", "image": "web", "resources": {"requests": {"cpu": 1}}}
    pod = {"spec": {"containers": [container], "volumes": [{"name": "data", **volume}]}}
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}}
    (file := tmp_path / "web.yaml").write_text(yaml.dump(deployment | {"spec": {"template": pod}}))
    text = run("propose", "--tool", "kops", "--load", str(file)).out
    assert ("Pods can lose their emptyDir" in " ".join(text.split())) != uses_disk
