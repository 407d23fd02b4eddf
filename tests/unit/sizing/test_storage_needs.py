"""Storage that a design does not provide is an open need, and never a pass or a wild price."""

import io
from types import SimpleNamespace

import pytest
import yaml

from advisor import api
from advisor.formats.coverage import State, assess
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.storage_coverage import build_missing_storage_coverage
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.totals import compute_totals
from advisor.model import paths
from advisor.model.queries.node_disks import needs_manual_disk_setup
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.placement.simulation import iter_unsimulated_needs, simulate_design
from advisor.plan.placement.storage_needs import build_local_volume_facts
from advisor.report.layout.screen import Screen
from advisor.report.search import proposal_notes
from advisor.report.wording.open_needs import describe_open_needs
from advisor.report.wording.scheduling import format_verdict, verdict_data
from tests.support.tables import named_cases
from tests.unit.sizing.test_hardware_cases import (
    BIG,
    CATALOG,
    GROUP,
    IMPORTED,
    KARPENTER,
    LOCAL,
    app,
    label,
    load,
)

STATIC = "kubernetes.io/no-provisioner"
DEFAULT = "storageclass.kubernetes.io/is-default-class"


def storage_class(provisioner, name="a", default="false"):
    metadata = {"name": name, "annotations": {DEFAULT: default}}
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass"}
    return head | {"metadata": metadata, "provisioner": provisioner}


def claim(name=None, mode="ReadWriteOnce", **metadata):
    spec = {"accessModes": [mode], "resources": {"requests": {"storage": "400Gi"}}}
    return {"metadata": {"name": "data", **metadata}, "spec": spec | {"storageClassName": name}}


def read(*objects, claims=(), volumes=(), ephemeral="0"):
    container = {"resources": {"requests": {"ephemeral-storage": ephemeral}}}
    pod = {"containers": [container], "volumes": list(volumes)}
    spec = {"template": {"spec": pod}, "volumeClaimTemplates": list(claims)}
    own = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}
    collector = ObjectCollector()
    collector.read(io.BytesIO(yaml.safe_dump_all([own, *objects]).encode()), "app.yaml")
    return compute_totals(collector)


LOCAL_DEFAULT = storage_class(STATIC, default="true")
ANNOTATED = claim(annotations={"volume.beta.kubernetes.io/storage-class": "a"})
LOCAL_VOLUME = {"apiVersion": "v1", "kind": "PersistentVolume", "spec": {"local": {}}}


@named_cases(
    "template, objects, disks, ebs_gib, provisioner, undefined",
    {
        "a local default class": (claim(), [LOCAL_DEFAULT], 1, 0, "", ""),
        "a local class that is not the default": (claim(), [storage_class(STATIC)], 0, 400, "", ""),
        "no class by choice": (claim(""), [LOCAL_DEFAULT], 0, 400, "", ""),
        "a local volume without a class": (claim(""), [LOCAL_VOLUME], 1, 0, "", ""),
        "the old annotation": (ANNOTATED, [storage_class(STATIC)], 1, 0, "", ""),
        "shared and static": (claim("a", "ReadWriteMany"), [LOCAL_DEFAULT], 0, 0, "", ""),
        "shared without a class": (claim(None, "ReadWriteMany"), [], 0, 0, "", ""),
        "EBS": (claim("a"), [storage_class("ebs.csi.aws.com")], 0, 400, "", ""),
        "Ceph": (claim("a"), [storage_class("rbd.csi.ceph.com")], 0, 400, "rbd.csi.ceph.com", ""),
        "EFS": (claim("a"), [storage_class("efs.csi.aws.com")], 0, 0, "efs.csi.aws.com", ""),
        "an undefined class": (claim("local-storage"), [], 0, 400, "", "local-storage"),
        "OpenEBS is not EBS": (claim("openebs-hostpath"), [], 0, 400, "", "openebs-hostpath"),
        "an undefined shared class": (claim("nfs-client"), [], 0, 0, "", "nfs-client"),
        **{name: (claim(name), [], 0, 400, "", "") for name in ("gp2", "gp3-encrypted", "ebs-sc")},
        **{
            name: (claim("a"), [storage_class(name)], 0, 0, name, "")
            for name in ("topolvm.io", "local.csi.scylladb.com", "directpv-min-io")
        },
    },
)
def test_what_backs_a_claim(template, objects, disks, ebs_gib, provisioner, undefined):
    totals = read(*objects, claims=[template])
    pods = totals.workloads[0].shape
    assert (pods.local_volumes, totals.volumes_gib) == (disks, ebs_gib)
    assert pods.other_provisioners == (provisioner,) * bool(provisioner)
    assert pods.undefined_storage_classes == (undefined,) * bool(undefined)


def test_a_claim_that_is_not_in_the_input_leaves_the_size_unknown():
    missing = {"persistentVolumeClaim": {"claimName": "other"}}
    assert read(claims=[claim()], volumes=[missing]).workloads[0].shape.volumes_gib is None


@pytest.mark.parametrize(
    ("provisioner", "disks", "others"),
    [(STATIC, 1, ()), ("topolvm.io", 0, ("topolvm.io",)), ("ebs.csi.aws.com", 0, ())],
)
def test_a_generic_ephemeral_volume_follows_its_class(provisioner, disks, others):
    volume = {"ephemeral": {"volumeClaimTemplate": claim("a")}}
    pods = read(storage_class(provisioner), volumes=[volume]).workloads[0].shape
    assert (pods.volumes, pods.local_volumes, pods.other_provisioners) == (disks, disks, others)


@named_cases(
    "directories, ephemeral, gib",
    {
        "large": ([{"sizeLimit": "800Gi"}], "0", 800),
        "in memory": ([{"sizeLimit": "800Gi", "medium": "Memory"}], "0", 0),
        "requested": ([{"sizeLimit": "800Gi"}], "790Gi", 0),
        "small": ([{"sizeLimit": "20Gi"}, {}], "0", 0),
        "large together": ([{"sizeLimit": "20Gi"}, {"sizeLimit": "1Gi"}], "0", 21),
    },
)
def test_empty_dir_limits_beyond_the_request_are_recorded(directories, ephemeral, gib):
    totals = read(volumes=[{"emptyDir": each} for each in directories], ephemeral=ephemeral)
    assert totals.workloads[0].shape.unrequested_empty_dir_gib == gib


def build(pods, *pools, preset="eks-standard", changes=()):
    base = {"kind": GROUP, "image_family": "al2023", "instance_types": ["i4i.2xlarge"]}
    base |= {"min": 3, "desired": 3, "max": 3}
    listed = [base | {"name": "ab"[i]} | pool for i, pool in enumerate(pools or [{}])]
    return paths.replace(load(preset, pods), {"nodes.pools": listed} | dict(changes))


EFS, EFS_CLASS = app(other_provisioners=["efs.csi.aws.com"]), app(undefined_storage_classes=["efs"])
FAST, TOPOLVM = app(undefined_storage_classes=["fast"]), app(other_provisioners=["topolvm.io"])
HAS_EFS, CAPA = {"storage.efs": True}, {"provisioner.tool": "capa"}
RAID0, VOLUMES = {"instance_store": "raid0"}, {"instance_store": "volumes"}


@named_cases(
    "pods, pools, changes, text",
    {
        "an undefined class": (FAST, [], HAS_EFS, 'the volumes of StorageClass "fast" (app)'),
        "the design's class": (FAST, [], {"storage.default_class": "fast"}, ""),
        "an EFS class without EFS": (EFS_CLASS, [], {}, 'StorageClass "efs"'),
        "an EFS class with EFS": (EFS_CLASS, [], HAS_EFS, ""),
        "no EFS driver": (EFS, [], {}, "does not install that provisioner"),
        "the EFS driver": (EFS, [], HAS_EFS, ""),
        "EFS in an import": (EFS, [], IMPORTED, ""),
        "another driver": (app(other_provisioners=["x"]), [], HAS_EFS, "the volumes of x"),
        "a local provisioner": (TOPOLVM, [], {}, "give its nodes an LVM volume group"),
        "an emptyDir": (app(unrequested_empty_dir_gib=800), [], {}, "up to 800 GiB"),
        "exported RAID0": (app(**BIG), [RAID0], {}, ""),
        "manual RAID0": (app(**BIG), [{}, RAID0], CAPA, 'store of node group "b" (app)'),
        "its step": (app(**BIG), [RAID0], CAPA, "Join them as RAID0"),
        "manual mounts": (app(**LOCAL), [VOLUMES], CAPA, "Format and mount"),
        "pods that have other nodes": (app(), [{}, RAID0], CAPA, ""),
    },
)
def test_missing_storage_is_an_open_need_and_no_pass(pods, pools, changes, text):
    design = build(pods, *pools, changes=changes)
    needs = describe_open_needs(list(iter_unsimulated_needs(design, CATALOG)))
    assert [text in need for need in needs] == [True] * bool(text)
    verdict = simulate_design(design, CATALOG, peak=False)
    shown = " ".join(format_verdict(verdict, Screen(width=500)))
    assert ("all pods run" in shown) is not bool(text)
    is_unmet = bool(text and pools)
    assert ("Not met: " in shown, "Not modeled: " in shown) == (is_unmet, bool(text and not pools))
    assert len(verdict_data(verdict)["unmodeled"]) == bool(text)


@pytest.mark.parametrize("volume", ["emptyDir", "hostPath"])
def test_pods_run_without_durable_storage(volume):
    verdict = simulate_design(build(app(data_on_node=volume)), CATALOG, peak=False)
    shown = " ".join(format_verdict(verdict, Screen(width=500)))
    assert "all pods run" in shown
    assert "Not met: durable storage (app)" in shown


def test_one_manual_step_names_all_missing_storage():
    other = app(undefined_storage_classes=["fast", "slow"]).model_copy(update={"name": "other"})
    design = load("eks-standard", FAST, other, TOPOLVM.model_copy(update={"name": "db"}))
    coverage = assess(design, build_missing_storage_coverage())
    assert [each.note for each in coverage if each.state is State.NOT_EXPRESSIBLE] == [
        "create the StorageClasses fast and slow, or the pods of app, other stay Pending",
        "install the provisioner topolvm.io, or the pods of db stay Pending",
    ]


@pytest.mark.slow
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("target", ["kops", "eksctl", "cloudformation", "terraform", "capa"])
def test_every_readme_names_a_missing_storage_class(target):
    design = load("ha-kops" if target == "kops" else "eks-standard", FAST)
    readme = list_files_with_readme(api.export(api.load(design), target).export)[-1]
    assert "Create the StorageClass fast, or the pods of app stay Pending" in readme.text


def test_pods_without_any_node_need_no_disk_setup():
    design = build(app(cpu=999_000), RAID0, changes=CAPA)
    assert list(iter_unsimulated_needs(design, CATALOG)) == []


BOTTLEROCKET = {"image_family": "bottlerocket"}


@named_cases(
    "preset, tool, pool, is_manual",
    {
        "unused disks": ("ha-kops", "kops", {}, False),
        "kops": ("ha-kops", "kops", RAID0, True),
        "self-managed CloudFormation": ("ha-kops", "cloudformation", RAID0, True),
        "Cluster API": ("eks-standard", "capa", RAID0, True),
        "eksctl": ("eks-standard", "eksctl", VOLUMES, False),
        "Bottlerocket in eksctl": ("eks-standard", "eksctl", RAID0 | BOTTLEROCKET, True),
        "AL2 in eksctl": ("eks-standard", "eksctl", RAID0 | {"image_family": "al2"}, True),
        "Ubuntu in eksctl": ("eks-standard", "eksctl", RAID0 | {"image_family": "ubuntu"}, True),
        "Bottlerocket": ("eks-standard", "terraform", RAID0 | BOTTLEROCKET, False),
        "Bottlerocket volumes": ("eks-standard", "terraform", VOLUMES | BOTTLEROCKET, True),
        "Terraform": ("eks-standard", "terraform", VOLUMES, False),
        "Windows": ("eks-standard", "terraform", RAID0 | {"os": "windows"}, True),
        "a Windows AMI": ("eks-standard", "terraform", RAID0 | {"image_family": "windows"}, True),
        "a NodePool": ("spot-saver", "eksctl", RAID0 | BOTTLEROCKET | {"kind": KARPENTER}, False),
        "NodePool volumes": ("spot-saver", "eksctl", VOLUMES | {"kind": KARPENTER}, True),
    },
)
def test_which_exports_leave_the_disks_to_the_user(preset, tool, pool, is_manual):
    design = paths.replace(load(preset), {"provisioner.tool": tool})
    own = NodePool(**{"name": "a", "kind": GROUP, "image_family": "al2023"} | pool)
    assert needs_manual_disk_setup(own, design) is is_manual
    assert not needs_manual_disk_setup(own, paths.replace(design, IMPORTED))


SPOT, UNKNOWN_TYPE = {"spot_percent": 100}, {"instance_types": ["z99.large"]}
ON_A = app(label("eks.amazonaws.com/nodegroup", "In", "a"), **LOCAL)


@named_cases(
    "pods, pools, changes, hosts",
    {
        "stated volumes": (app(), [{}, VOLUMES], {}, [["b"]]),
        "a new cluster": (TOPOLVM, [{}], {}, []),
        "no local volumes": (EFS, [UNKNOWN_TYPE], IMPORTED, []),
        "any node group": (TOPOLVM, [{}, {}], IMPORTED, [["a", "b"]]),
        "a selected one": (ON_A, [{}, {}], IMPORTED, [["a"]]),
        "none": (app(cpu=999_000, **LOCAL), [{}], IMPORTED, []),
        "unknown nodes": (ON_A, [UNKNOWN_TYPE], IMPORTED, None),
        "unknown nodes with volumes": (ON_A, [UNKNOWN_TYPE | VOLUMES], IMPORTED, [["a"]]),
    },
)
def test_the_node_groups_that_hold_local_volumes(pods, pools, changes, hosts):
    facts = build_local_volume_facts(build(pods, *pools, changes=changes), CATALOG)
    assert facts.get("local_volume_hosts") == hosts


@named_cases(
    "pods, pools, rules",
    {
        "only Spot nodes": (app(**LOCAL), [SPOT], {"NODE-150", "NODE-151"}),
        "also fixed nodes": (app(**LOCAL), [SPOT, {}], {"NODE-150"}),
        "selected Spot nodes": (ON_A, [SPOT, {}], {"NODE-150", "NODE-151"}),
        "no local volumes": (app(), [SPOT], set()),
    },
)
def test_loaded_pods_with_local_volumes_raise_the_rules(pods, pools, rules):
    evaluation = api.Context.create().evaluate(build(pods, *pools, changes=IMPORTED))
    assert {each.rule for each in evaluation.findings.fired} & {"NODE-150", "NODE-151"} == rules


@pytest.mark.parametrize("count", [1, 2])
def test_a_note_says_when_the_number_of_disks_decides_the_type(count):
    wishes = SimpleNamespace(shapes=[app(**LOCAL | {"local_volumes": count})], graviton=False)
    notes = proposal_notes._iter_node_group_notes(wishes, SimpleNamespace(design=build(app())))
    assert sum(f"has {count} local volumes" in note for note in notes) == count - 1


@pytest.mark.parametrize(("pods", "is_excepted"), [(FAST, True), (app(), False)])
def test_a_proposal_does_not_claim_that_pods_without_storage_run(pods, is_excepted):
    design = build(pods)
    verdict = simulate_design(design, CATALOG, peak=False)
    proposal = SimpleNamespace(design=design, scheduling=verdict, has_fixed_nodes=True)
    note = proposal_notes._describe_verdict(SimpleNamespace(shapes=[pods]), proposal)
    assert ("except pods that no node is known to suit (app)" in note) is is_excepted
