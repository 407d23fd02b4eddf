"""Small clusters whose nodes can be counted in the head, for the tables of cases.

Without DaemonSets, pods have 1,930 millicores of a large instance, 3,920 of an xlarge and 7,910 of
a 2xlarge. The DaemonSets of the default add-ons take 280 of them.
"""

from decimal import Decimal
from functools import cache

from advisor.catalog import Catalog, bundled
from advisor.model import paths
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.model.vocabulary import Architecture, PoolKind
from advisor.scheduling import NodeTemplate, PodSet, Resources
from advisor.sizing.group_layout import GroupLayout
from advisor.sizing.pod_groups import NodeNeeds, PodGroup
from tests.support.tables import EKS, A, B, C, build_design, workers

CATALOG = bundled()
ROOT_VOLUME_USD = Decimal("0.008")
L, XL, XL2, XL4 = "m6i.large", "m6i.xlarge", "m6i.2xlarge", "m6i.4xlarge"

DEVELOPMENT = {"goals.environment": "development"}
STAGING = {"goals.environment": "staging"}
PART_TIME = {"workload.hours_per_week": 60}
PREFIXES = {"network.prefix_delegation": True}
NO_AUTOSCALER = {"autoscaling.engine": "none"}
NO_LAUNCHES = {"goals.required_scenarios": ["no-launches"]}
KARPENTER = {"autoscaling.engine": "karpenter"} | workers(kind="karpenter")
KARPENTER_ON_FARGATE = KARPENTER | {"autoscaling.karpenter.runs_on": "fargate"}
AUTO_MODE = {"autoscaling.engine": "auto-mode"} | workers(kind="auto-mode")
KOPS = {
    "provisioner.tool": "kops",
    "control_plane.managed": False,
    "etcd.topology": "stacked",
    "autoscaling.interruption": build_design({}).autoscaling.interruption,
} | workers(kind=PoolKind.KOPS, image_family="ubuntu")
IMPORTED = {"origin.tool": "eksctl", "origin.file": "cluster.yaml"}
UNKNOWN_WORKLOAD = IMPORTED | {"origin.assumed": {"workload.pods": None}}

TAINTED = {"taints": [{"key": "team", "value": "data"}]}
WINDOWS = {"os": "windows", "image_family": "windows"}
SYSTEM = {"labels": dict(SYSTEM_LABEL)}


def az_goal(capacity):
    """Return the goal to survive an AZ outage with `wait`, `normal` or `peak` capacity."""
    return {"goals.survive_zone_loss": True, "goals.capacity_after_zone_loss": capacity}


def cluster(changes=None):
    """Return a production EKS cluster in three AZs, without an AZ goal and without a peak."""
    plain = {"goals.survive_zone_loss": False, "workload.peak_factor": 1}
    changes = EKS | plain | (changes or {})
    # Setting a field ends the assumption about it.
    assumed = changes.pop("origin.assumed", None)
    design = build_design(changes)
    return paths.replace(design, {"origin.assumed": assumed}) if assumed else design


def lay_out(changes=None, catalog=CATALOG, **options):
    return GroupLayout(cluster(changes), catalog, orders=0, **options)


_read_bundled = cache(CATALOG._read)


class _RoundPrices(Catalog):
    def __init__(self, prices):
        super().__init__(CATALOG._data)
        self._node_prices = dict(prices)

    def _read(self, name):
        document = _read_bundled(name)
        if name != "regions/eu-central-1.json":
            return document
        prices = self._node_prices
        on_demand = {key: [Decimal(str(usd)) - ROOT_VOLUME_USD, 0] for key, usd in prices.items()}
        return document | {"on_demand": on_demand, "spot": {key: [50, "", 0] for key in prices}}


_get_round_prices = cache(_RoundPrices)


def offer(prices):
    """Return a catalog with only these types, and the hourly price of a node. Spot costs half."""
    return _get_round_prices(tuple(prices.items()))


def shape(replicas=1, cpu=1_000, mib=1_024, name="app", select=None, **fields):
    selector = [{"key": key, "values": [value]} for key, value in (select or {}).items()]
    fields = {"node_selector": selector} | fields
    return PodShape(name=name, replicas=replicas, cpu_millicores=cpu, memory_mib=mib, **fields)


def pods(*arguments, **fields):
    return PodSet.of(shape(*arguments, **fields))


def pod_group(*pod_sets, **needs):
    return PodGroup("workers", NodeNeeds(Architecture.AMD64)._replace(**needs), pod_sets, pod_sets)


def totals(count, cpu=1_000, mib=1_024):
    """Return a workload that is known from its totals, given the requests of one pod."""
    return {
        "workload.pods": count,
        "workload.cpu_requests_vcpus": count * cpu / 1000,
        "workload.memory_requests_gib": count * mib / 1024,
    }


def manifests(*shapes, addons=False):
    """Return a workload of pod shapes. One that lists CoreDNS gets no further add-ons."""
    no_addons = () if addons else (shape(0, 0, 0, "kube-system/coredns"),)
    return {
        "workload.shapes": [each.model_dump(mode="json") for each in (*shapes, *no_addons)],
        "workload.pods": sum(each.replicas for each in shapes),
        "workload.cpu_requests_vcpus": sum(s.replicas * s.cpu_millicores for s in shapes) / 1000,
        "workload.memory_requests_gib": sum(s.replicas * s.memory_mib for s in shapes) / 1024,
        "workload.daemonsets": 0,
    }


def group(name="workers", instance="m6i.xlarge", counts=(3, 3, 6), **fields):
    """Return a managed node group with its minimum, desired and maximum size."""
    settings = {"name": name, "kind": "managed-node-group", "image_family": "al2023"}
    sizes = dict(zip(("min", "desired", "max"), counts, strict=True))
    return NodePool(**settings | sizes | {"instance_types": instance.split()} | fields)


def groups(*pools):
    return {"nodes.pools": [pool.model_dump(mode="json") for pool in pools]}


def with_karpenter(*pools):
    return {"autoscaling.engine": "karpenter"} | groups(*pools)


def template(zones=(A, B, C), daemonsets=0, **resources):
    """Return a node with round amounts: 4 vCPUs, 16,000 MiB, 50 pods and 20 volumes."""
    free = Resources(**{"cpu": 4_000, "memory": 16_000, "pods": 50, "volumes": 20} | resources)
    allocatable = free._replace(pods=free.pods + daemonsets)
    return NodeTemplate("workers", "m6i.xlarge", allocatable, free, zones)


def get_counts(design):
    return {pool.name: (pool.min, pool.desired, pool.max) for pool in design.nodes.pools}


def get_kind(name):
    return CATALOG.require_instance_type(name)


def get_price(name):
    return CATALOG.book("eu-central-1").on_demand(name).usd
