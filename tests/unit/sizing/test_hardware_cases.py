"""The instance types, labels and disks for pods that ask for hardware."""

import io

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.totals import compute_totals
from advisor.model import paths
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import LabelRequirement
from advisor.plan.nodes.gpu_labels import choose_gpu_label
from advisor.plan.nodes.instance_store import count_local_disks, measure_ephemeral_volume_gib
from advisor.plan.nodes.type_labels import type_meets
from advisor.plan.placement.pending_reasons import explain_pending
from advisor.plan.placement.simulation import simulate_design
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.report.layout.screen import Screen
from advisor.report.wording.scheduling import format_verdict
from advisor.sizing.fleets import plan_fleets
from advisor.sizing.group_sizing import GroupSizer
from advisor.sizing.missing_groups import add_missing_node_groups
from advisor.sizing.nearest_types import list_nearest_types
from advisor.sizing.pod_groups import group_pods
from advisor.sizing.unschedulable import UnschedulableWorkloadError, UnsuitablePlatformError
from tests.support.tables import named_cases
from tests.unit.sizing.test_fleets import WEB, load_preset, shape
from tests.unit.sizing.test_hardware import IN_VIRGINIA

CATALOG = bundled()
K, AUTO = "karpenter.k8s.aws/instance-", "eks.amazonaws.com/instance-"
PRODUCT, TYPE = "nvidia.com/gpu.product", "node.kubernetes.io/instance-type"
ACCELERATOR = "k8s.amazonaws.com/accelerator"
GROUP, KARPENTER, AUTO_MODE = "managed-node-group", "karpenter", "auto-mode"
IMPORTED = {"origin.tool": "eksctl", "origin.file": "cluster.yaml"}
kind = CATALOG.require_instance_type


def label(key, operator="Exists", *values):
    return LabelRequirement(key=key, operator=operator, values=values)


def app(*selector, cpu=2000, **fields):
    return shape("app", 3, cpu, 4, **fields).model_copy(update={"node_selector": selector})


NVME = label(K + "local-nvme", "Gt", "1000")
LOCAL = {"kind": "StatefulSet", "volumes": 1, "local_volumes": 1, "local_volume_gib": 400}


def load(preset, *shapes):
    return paths.replace(load_preset(preset, *shapes), IN_VIRGINIA)


def size(pods, pool_kind=KARPENTER, changes=None):
    """Return the node group that the pods get on their own, with its fallback types."""
    design = paths.replace(load("eks-standard", pods), changes or {})
    sizer, found = GroupSizer(design, CATALOG, 0), collect_cluster_pods(design, CATALOG)
    *_, group = group_pods(
        [(found.now[-1], found.peak[-1])],
        design.placement.zones,
        design.nodes.pools[0].architecture,
        can_provide=lambda needs: sizer.can_provide(needs, pool_kind),
    )
    pool = sizer.size_group(group, NodePool(name="base", kind=pool_kind)).pool
    return pool.model_copy(update={"instance_types": sizer.diversify(pool, group)})


@named_cases(
    "requirement, name, meets",
    {
        "enough NVMe": (NVME, "i4i.2xlarge", True),
        "too little NVMe": (NVME, "i4i.xlarge", False),
        "Lt needs the label": (label(K + "local-nvme", "Lt", "1000"), "m6a.large", False),
        "NotIn does not": (label(K + "gpu-name", "NotIn", "t4"), "m6a.large", True),
        "SATA disks are no NVMe": (label(K + "local-nvme"), "i2.xlarge", False),
        "memory is per GPU": (label(AUTO + "gpu-memory", "Gt", "40000"), "g4dn.12xlarge", False),
        "a flex type": (label(K + "capability-flex", "In", "true"), "m7i-flex.large", True),
        "another type": (label(K + "capability-flex", "In", "true"), "m7i.large", False),
        "bare metal": (label(K + "hypervisor", "In", "nitro"), "m6a.metal", False),
        "virtual": (label(K + "hypervisor", "In", "nitro"), "m6a.large", True),
        "the type": (label(TYPE, "In", "m6a.large"), "m6a.large", True),
        "its old label": (label("beta.kubernetes.io/instance-type", "In", "a"), "m6a.large", False),
        "the architecture": (label("kubernetes.io/arch", "In", "arm64"), "m6a.large", False),
        "as beta": (label("beta.kubernetes.io/arch", "In", "arm64"), "m6g.large", True),
        "an accelerator": (label(ACCELERATOR, "In", "nvidia-tesla-t4"), "g4dn.xlarge", True),
        "no GPU label": (label(PRODUCT, "DoesNotExist"), "m6a.large", True),
        "not in the catalog": (label(K + "tenancy", "In", "default"), "m6a.large", None),
        "not documented for Auto Mode": (label(AUTO + "accelerator-name"), "inf2.xlarge", None),
        "a retired CPU": (label(K + "cpu-manufacturer"), "p3.2xlarge", None),
        "a retired GPU": (label(K + "gpu-memory"), "p3.2xlarge", None),
    },
)
def test_a_type_meets_a_requirement(requirement, name, meets):
    assert type_meets(requirement, kind(name)) is meets


@named_cases(
    "requirement, name, declared",
    {
        "the product": (label(PRODUCT, "In", "NVIDIA-L4", "Tesla-T4"), "g4dn.xlarge", "Tesla-T4"),
        "a longer name": (label(PRODUCT, "In", "NVIDIA-L4"), "g6e.xlarge", None),
        "its size": (label(PRODUCT, "In", "A100-SXM4-40GB"), "p4d.24xlarge", "A100-SXM4-40GB"),
        "another size": (label(PRODUCT, "In", "A100-SXM4-80GB"), "p4d.24xlarge", None),
        "time slices": (label(PRODUCT, "In", "NVIDIA-A10G-SHARED"), "g5.xlarge", None),
        "a partition": (label(PRODUCT, "In", "H100-MIG"), "p5.48xlarge", None),
        "a PCIe card": (label(PRODUCT, "In", "H100-PCIe"), "p5.48xlarge", None),
        "an NVL card": (label(PRODUCT, "In", "H100-NVL"), "p5.48xlarge", None),
        "present": (label("nvidia.com/gpu.present"), "g5.xlarge", "true"),
        "the resource's name": (label("nvidia.com/gpu"), "g5.xlarge", "true"),
        "no number": (label("nvidia.com/gpu.memory", "In", "much"), "g5.xlarge", None),
        "unknown memory": (label("nvidia.com/gpu.memory"), "p3.2xlarge", None),
        "a fraction": (label(PRODUCT, "In", "NVIDIA-L4"), "g6f.xlarge", None),
        "an invalid value": (label(PRODUCT, "In", "T4-$(id)"), "g4dn.xlarge", None),
        "any product": (label(PRODUCT), "g5.xlarge", "NVIDIA-A10G"),
        "an excluded product": (label(PRODUCT, "NotIn", "Tesla-T4"), "g4dn.xlarge", None),
        "not excluded": (label(PRODUCT, "NotIn", "Tesla-T4"), "g5.xlarge", "NVIDIA-A10G"),
        "the driver's memory": (
            label("nvidia.com/gpu.memory", "In", "23028"),
            "g5.xlarge",
            "23028",
        ),
        "other memory": (label("nvidia.com/gpu.memory", "In", "25000"), "g5.xlarge", None),
        "more memory": (label("nvidia.com/gpu.memory", "Gt", "22000"), "g5.xlarge", "22888"),
        "the count": (label("nvidia.com/gpu.count", "In", "4"), "g5.12xlarge", "4"),
        "another count": (label("nvidia.com/gpu.count", "In", "4"), "g5.xlarge", None),
        "an AMD GPU": (label("nvidia.com/gpu.present"), "g4ad.xlarge", None),
    },
)
def test_a_gpu_label_is_declared_only_if_it_is_true(requirement, name, declared):
    assert choose_gpu_label(requirement, kind(name)) == declared


@named_cases(
    "pods, family",
    {
        "NVMe": (app(NVME), "i4i"),
        "GPU memory": (app(label(K + "gpu-memory", "Gt", "40000"), gpus=1), "g6e"),
        "stated GPU memory": (app(gpus=1, gpu_memory_mib=45_776), "g6e"),
        "a product": (app(label(PRODUCT, "In", "NVIDIA-A10G"), gpus=1), "g5"),
        "Intel": (app(label(K + "cpu-manufacturer", "In", "intel")), "c6i"),
        "Graviton": (app(label(K + "cpu-manufacturer", "In", "aws")), "c6g"),
        "an old generation by choice": (app(label(K + "generation", "Lt", "6")), "c5a"),
        "an old series by choice": (app(label(K + "family", "In", "m5", "t3")), "m5"),
        "a burstable type by choice": (app(label(K + "family", "In", "t3a")), "t3a"),
        "one vCPU by choice": (app(label(K + "cpu", "In", "1"), cpu=10), "r7a"),
    },
)
def test_pods_get_the_cheapest_current_family_that_they_select(pods, family):
    pool = size(pods)
    assert kind(pool.instance_types[0]).family == family
    for each in map(kind, pool.instance_types):
        assert all(type_meets(requirement, each) for requirement in pods.node_selector)
        assert each.architecture == pool.architecture


@named_cases(
    "requirement",
    {
        "a vendor": label(K + "cpu-manufacturer", "In", "amd"),
        "a size": label(K + "cpu", "Gt", "1"),
        "an exclusion": label(TYPE, "NotIn", "m6a.large"),
    },
)
def test_a_selector_admits_no_burstable_or_old_type(requirement):
    kinds = list(map(kind, size(app(requirement, cpu=100)).instance_types))
    assert len(kinds) == 16
    assert [k.name for k in kinds if k.burstable or "flex" in k.name or k.generation < 6] == []


def test_a_label_that_cannot_be_evaluated_changes_no_type():
    unknown = label(K + "encryption-in-transit-supported", "In", "true")
    assert size(app(unknown)).instance_types == size(app()).instance_types


def test_the_affinity_term_that_can_be_met_decides():
    terms = [[label(K + "gpu-name", "In", "h900")], [label(AUTO + "cpu")], [NVME, label(K + "cpu")]]
    pods = shape("app", 1, 100, 1, node_affinity=[{"requirements": term} for term in terms])
    assert kind(size(pods).instance_types[0]).nvme_gb > 1000


def test_a_node_group_declares_the_gpu_label_and_keeps_it_true():
    pool = size(app(label(PRODUCT, "In", "NVIDIA-L4", "NVIDIA-A10G"), gpus=1))
    assert pool.labels == {PRODUCT: "NVIDIA-L4"}
    nearest = list_nearest_types(load("eks-standard"), pool, CATALOG)
    assert {kind(name).accelerator_name for name in (*pool.instance_types, *nearest)} == {
        "NVIDIA L4"
    }


BIG = {"ephemeral_mib": 500 * 1024, "scratch_disk": True}


@named_cases(
    "pods, use, has_large_root",
    {
        "selected disks": (app(NVME, ephemeral_mib=500 * 1024), "raid0", False),
        "a large request": (app(**BIG), "raid0", False),
        "a request of a stored design": (app(ephemeral_mib=500 * 1024), "unused", True),
        "a family without disks": (app(label(K + "family", "In", "m6a"), **BIG), "unused", True),
        "no disks by choice": (app(label(K + "local-nvme", "DoesNotExist")), "unused", False),
    },
)
def test_scratch_space_is_instance_store_and_not_ebs(pods, use, has_large_root):
    pool = size(pods)
    assert (pool.instance_store, pool.root.size_gib > 500) == (use, has_large_root)
    assert all(kind(name).nvme_gb for name in pool.instance_types) is (use == "raid0")


@named_cases(
    "pool_kind, use, name, gib, disks",
    {
        "unused disks": (KARPENTER, "unused", "i4i.2xlarge", 64, 0),
        "RAID0": (KARPENTER, "raid0", "i4i.2xlarge", 1728, 0),
        "RAID0 without disks": (GROUP, "raid0", "m6a.large", 64, 0),
        "Auto Mode": (AUTO_MODE, "unused", "i4i.2xlarge", 1728, 0),
        "Auto Mode without disks": (AUTO_MODE, "raid0", "m6a.large", 80, 0),
        "volumes": (GROUP, "volumes", "i4i.8xlarge", 64, 2),
        "volumes in a NodePool": (KARPENTER, "volumes", "i4i.8xlarge", 64, 0),
    },
)
def test_what_the_disks_of_a_node_offer(pool_kind, use, name, gib, disks):
    pool = NodePool(name="a", kind=pool_kind, instance_store=use)
    assert measure_ephemeral_volume_gib(pool, kind(name), CATALOG) == gib
    assert count_local_disks(pool, kind(name)) == disks


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", ["eks-standard", "spot-saver"])
def test_local_volumes_get_a_fixed_on_demand_node_group(preset):
    design = load(preset, WEB, app(**LOCAL))
    for planned in (plan_fleets(design, CATALOG).design, add_missing_node_groups(design, CATALOG)):
        pool = planned.nodes.pools[-1]
        assert (pool.kind, pool.instance_store, pool.spot_percent) == (GROUP, "volumes", 0)
        assert (pool.min, pool.desired, pool.max, pool.always_on) == (3, 3, 3, True)
        assert not pool.hosts_zonal_volumes
        assert kind(pool.instance_types[0]).nvme_gb > 430


@named_cases(
    "pods, pool_kind, is_platform, text",
    {
        "too much NVMe": (
            app(label(K + "local-nvme", "Gt", "900000")),
            GROUP,
            False,
            f"has {K}local-nvme>900000; the nearest is d3en.12xlarge, with {K}local-nvme=335",
        ),
        "a misspelled GPU": (
            app(label(K + "gpu-name", "In", "l40")),
            KARPENTER,
            False,
            f"the nearest is g6e.xlarge, with {K}gpu-name=l40s.",
        ),
        "two labels": (
            app(label(K + "family", "In", "m6a"), label(K + "category", "In", "m"), NVME),
            KARPENTER,
            False,
            "the nearest is m6",
        ),
        "too much GPU memory": (
            app(gpus=1, gpu_memory_mib=900 * 1024),
            GROUP,
            False,
            "has 900 GiB of memory on each GPU and 1 x NVIDIA GPU; the nearest is p",
        ),
        "too large a volume": (
            app(**LOCAL | {"local_volume_gib": 99_000}),
            GROUP,
            False,
            "1 x NVMe disk and 99000 GiB on each NVMe disk; the nearest is ",
        ),
        "an undeclarable label": (
            app(label("nvidia.com/mig.capable", "In", "true")),
            KARPENTER,
            False,
            "no node group matches nvidia.com/mig.capable=true",
        ),
        "too large a pod": (app(NVME, cpu=999_000), KARPENTER, False, "the largest usable node"),
        "Karpenter's label": (app(NVME), AUTO_MODE, True, "which only nodes of Karpenter have."),
        "volumes in Auto Mode": (app(**LOCAL), AUTO_MODE, True, "EKS Auto Mode erases"),
        "volumes and a label": (app(NVME, **LOCAL), GROUP, True, "volumes need a node group"),
        "volumes on Spot": (
            app(label("eks.amazonaws.com/capacityType", "In", "SPOT"), **LOCAL),
            GROUP,
            True,
            "an interruption would erase",
        ),
    },
)
def test_a_refusal_names_the_workload_and_the_cause(pods, pool_kind, is_platform, text):
    with pytest.raises(UnschedulableWorkloadError, match='"app"') as caught:
        size(pods, pool_kind)
    assert text in caught.value.message
    assert isinstance(caught.value, UnsuitablePlatformError) is is_platform


@pytest.mark.slow
@pytest.mark.parametrize("preset", ["eks-standard", "spot-saver"])
def test_other_large_pods_do_not_count_on_the_nodes_with_local_volumes(preset):
    own, other = shape("own", 3, 7000, 54, **LOCAL), shape("other", 3, 6000, 58, volumes=1)
    *others, local = plan_fleets(load(preset, own, other), CATALOG).design.nodes.pools
    assert local.desired == 3
    assert sum(p.desired * kind(p.instance_types[0]).memory_gib for p in others) > 3 * 58


def test_only_a_node_pool_gets_a_type_that_some_zones_lack():
    book = CATALOG.book("us-east-1")
    rare = next(n for n in book.priced_instance_types() if len(book.offered_in(n) or ()) == 2)
    pods = app(label(TYPE, "In", rare), cpu=10)
    assert size(pods).instance_types == (rare,)
    with pytest.raises(UnsuitablePlatformError, match=f"too few AZs .* such as {rare}"):
        size(pods, GROUP)


def simulate(pods, changes=None, **pool):
    engine = {KARPENTER: "spot-saver", AUTO_MODE: "eks-auto"}.get(pool.get("kind"), "eks-standard")
    pools = [{"name": "a", "kind": GROUP, "image_family": "al2023", "max": 9} | pool]
    if pool.get("kind") == KARPENTER:
        pools.append({"name": "system", "kind": GROUP, "image_family": "al2023"})
    design = paths.replace(load(engine, pods), {"nodes.pools": pools} | (changes or {}))
    return simulate_design(design, CATALOG, peak=False)


def node_pool(*types, **more):
    return {"kind": KARPENTER, "instance_types": types, **more}


MUCH_MEMORY = label(K + "gpu-memory", "Gt", "40000")
VOLUME_GROUP = {"instance_types": ["i4i.xlarge"], "instance_store": "volumes"}
SOFT = {"taints": [{"key": "a", "effect": "PreferNoSchedule"}]}
RANGE = {"instance_categories": ["c", "m", "r"]}


@named_cases(
    "pods, pool, reason",
    {
        "a listed type has it": (app(NVME), node_pool("m6a.xlarge", "i4i.2xlarge"), ""),
        "no listed type has it": (app(NVME), node_pool("m6a.xlarge", "m6id.xlarge"), "nvme>1000"),
        "a category has it": (app(NVME), node_pool("m6a.xlarge", **RANGE), ""),
        "no category has it": (app(MUCH_MEMORY), node_pool("m6a.xlarge", **RANGE), "y>40000"),
        "too old for the range": (
            app(label(K + "family", "In", "m5")),
            node_pool("m6a.xlarge", **RANGE),
            "family=m5",
        ),
        "a built-in NodePool has it": (
            app(label(AUTO + "family", "In", "m5")),
            {"kind": AUTO_MODE, "instance_types": ["m6a.xlarge"]},
            "",
        ),
        "no built-in NodePool has it": (
            app(label(AUTO + "family", "In", "m6g", "m4", "i7i")),
            {"kind": AUTO_MODE, "instance_types": ["m6a.xlarge"]},
            "(m6g,m4,i7i)",
        ),
        "each type has half of it": (
            app(MUCH_MEMORY, gpus=4),
            node_pool("g6e.xlarge", "g4dn.12xlarge"),
            "4 GPUs",
        ),
        "an undeclared label": (app(label(PRODUCT)), node_pool("g5.xlarge"), PRODUCT),
        "a declared one": (app(label(PRODUCT)), node_pool("g5.xlarge", labels={PRODUCT: "a"}), ""),
        "a small GPU": (
            app(gpus=1, gpu_memory_mib=16_385),
            {"instance_types": ["g4dn.xlarge"]},
            "no usable node has a GPU with 16 GiB of memory",
        ),
        "just enough": (
            app(gpus=1, gpu_memory_mib=16_384),
            {"instance_types": ["g4dn.xlarge"]},
            "",
        ),
        "reserved for volumes": (app(), VOLUME_GROUP | SOFT, "reserved for pods with local"),
        "reserved for these pods": (app(**LOCAL), VOLUME_GROUP | SOFT, ""),
        "a tolerated taint": (app(tolerations=[{"key": "a"}]), VOLUME_GROUP | SOFT, ""),
        "a soft taint without volumes": (app(), {"instance_types": ["m6a.xlarge"]} | SOFT, ""),
        "unmounted disks": (app(**LOCAL), {"instance_types": ["i4i.xlarge"]}, "volume of 400 GiB"),
        "small disks": (
            app(**LOCAL),
            {"instance_types": ["m6id.xlarge"], "instance_store": "volumes"},
            "an NVMe disk for a local volume of 400 GiB",
        ),
        "too few disks": (
            app(**LOCAL),
            {
                "instance_types": ["i4i.4xlarge"],
                "instance_store": "volumes",
                "min": 2,
                "desired": 2,
                "max": 2,
            },
            "1 local volume",
        ),
    },
)
def test_the_simulation_evaluates_the_hardware_of_existing_nodes(pods, pool, reason):
    verdict = simulate(pods, **pool)
    own = [each for each in verdict.pending if each.name == "app"]
    reasons = [explain_pending(each.pods, each.cause, verdict.templates) for each in own]
    assert len(reasons) == bool(reason)
    assert all(reason in each for each in reasons)
    assert verdict.unconfirmed == ()


@named_cases(
    "pods, changes, pool",
    {
        "an unknown label": (app(label(K + "tenancy", "In", "x")), {}, node_pool("m6a.xlarge")),
        "an imported GPU label": (app(label(PRODUCT)), IMPORTED, {"instance_types": ["g5.xlarge"]}),
        "an accelerator": (app(label(ACCELERATOR)), IMPORTED, {"instance_types": ["g5.xlarge"]}),
        "a CPU feature": (
            app(label("feature.node.kubernetes.io/a")),
            {},
            {"instance_types": ["m6a.xlarge"]},
        ),
        "imported disks": (app(**LOCAL), IMPORTED, {"instance_types": ["m6a.xlarge"]}),
    },
)
def test_unknown_hardware_is_no_pass(pods, changes, pool):
    verdict = simulate(pods, changes, **pool)
    text = " ".join(format_verdict(verdict, Screen(width=500)))
    assert "it is unknown whether any node suits app. No other pod stays Pending." in text
    assert "Not modeled: app: the " in text


def read(*objects, ephemeral="1Gi"):
    container = {"resources": {"requests": {"ephemeral-storage": ephemeral}}}
    claim = {"storageClassName": "fast", "resources": {"requests": {"storage": "400Gi"}}}
    spec = {
        "replicas": 3,
        "template": {"spec": {"containers": [container]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    own = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}
    collector = ObjectCollector()
    collector.read(io.BytesIO(yaml.safe_dump_all([own, *objects]).encode()), "app.yaml")
    return compute_totals(collector)


def storage_class(provisioner):
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass"}
    return head | {"metadata": {"name": "fast"}, "provisioner": provisioner}


def volume(source):
    head = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "a"}}
    return head | {"spec": {"storageClassName": "fast", source: {}}}


STATIC = storage_class("kubernetes.io/no-provisioner")


@named_cases(
    "objects, is_local",
    {
        "no provisioner": ([STATIC], True),
        "a listed local volume": ([volume("local")], True),
        "a static EBS volume": ([STATIC, volume("csi")], False),
        "EBS": ([storage_class("ebs.csi.aws.com")], False),
        "an unknown class": ([], False),
    },
)
def test_local_volumes_are_not_counted_as_ebs(objects, is_local):
    totals = read(*objects)
    pods = totals.workloads[0].shape
    assert (pods.volumes, pods.local_volumes, pods.local_volume_gib) == (
        1,
        is_local,
        400 * is_local,
    )
    expected = (0, 0, None) if is_local else (3, 1200, 1200)
    assert (totals.volumes, totals.volumes_gib, pods.volumes_gib) == expected


@pytest.mark.parametrize(("request_", "is_scratch"), [("99Gi", False), ("100Gi", True)])
def test_a_large_ephemeral_request_is_scratch_space(request_, is_scratch):
    assert read(ephemeral=request_).workloads[0].shape.scratch_disk is is_scratch
