"""The quota checks and the cost at maximum size count what the exported NodePools may launch."""

from __future__ import annotations

import yaml

from advisor import plan, presets
from advisor.catalog import bundled
from advisor.catalog.quotas import QuotaSubject
from advisor.cost.scaling_range import estimate_bill_at_maximum, scale_to_maximum
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.model import paths
from advisor.plan.quotas import plan_quotas
from advisor.plan.resources import InstanceSize
from advisor.plan.vcpu_facts import build_vcpu_facts
from tests.support.dates import TODAY
from tests.support.tables import named_cases

CATALOG = bundled()
RANGE = {"instance_categories": ["c", "m", "r"]}
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16"}


def build(fields, changes=None, *, kind="karpenter"):
    """Return a design with 4 to 10 nodes of 4 vCPUs."""
    pool = {"name": "w", "kind": kind, "instance_types": ["m6a.xlarge"], "min": 0, "desired": 4}
    preset = presets.load("eks-auto" if kind == "auto-mode" else "eks-standard")
    settings = {"autoscaling.engine": kind, "nodes.pools": [pool | {"max": 10} | fields]}
    return paths.replace(preset, settings | (changes or {}))


def count_exported_vcpus(design):
    vcpus = {False: 0, True: 0}
    for file in list_files_with_readme(writing.export("eksctl", design, CATALOG)):
        if "kind: NodePool" not in file.text or not file.name.endswith(".yaml"):
            continue
        for manifest in yaml.safe_load_all(file.text):
            if manifest and manifest["kind"] == "NodePool":
                spec = manifest["spec"]
                is_spot = any(
                    "spot" in r["values"] for r in spec["template"]["spec"]["requirements"]
                )
                vcpus[is_spot] += int(spec["limits"]["cpu"])
    return vcpus[False], vcpus[True]


def count_quota_vcpus(design):
    most = {each.quota.counts: each.needed_at_max for each in plan_quotas(design, CATALOG).demands}
    return most.get(QuotaSubject.ON_DEMAND_VCPUS, 0), most.get(QuotaSubject.SPOT_VCPUS, 0)


def count_priced_vcpus(design):
    vcpus = {False: 0, True: 0}
    for resource in plan.build(scale_to_maximum(design, CATALOG), CATALOG).resources:
        if isinstance(size := resource.size, InstanceSize):
            each = CATALOG.require_instance_type(size.instance_type).vcpus
            vcpus[size.spot] += resource.quantity * each
    return vcpus[False], vcpus[True]


@named_cases(
    ("design", "vcpus"),
    {
        "listed types": (build({}), (40, 0)),
        "categories add a NodePool for large pods": (build(RANGE), (104, 0)),
        "Spot": (build(RANGE | {"spot_percent": 100}), (0, 104)),
        "the On-Demand share does not grow": (build(RANGE | {"spot_percent": 50}), (8, 96)),
        "a maximum of 0": (build(RANGE | {"desired": 0, "max": 0}), (0, 0)),
        "Auto Mode": (build(RANGE, kind="auto-mode"), (104, 0)),
        "pod subnets add a fallback": (build(RANGE, POD_SUBNETS, kind="auto-mode"), (168, 0)),
        "a group has its name": (
            build({"name": "fallback"}, POD_SUBNETS, kind="auto-mode"),
            (104, 0),
        ),
    },
)
def test_every_maximum_follows_the_manifests(design, vcpus):
    assert count_exported_vcpus(design) == vcpus
    assert count_quota_vcpus(design) == vcpus
    assert count_priced_vcpus(design) == vcpus
    assert build_vcpu_facts(design, CATALOG) == {"on_demand_vcpus_max": vcpus[0]}


def test_the_quota_allows_for_the_largest_listed_type():
    design = build({"instance_types": ["m6a.xlarge", "m6a.2xlarge"]})
    assert count_quota_vcpus(design) == count_exported_vcpus(design) == (80, 0)


def test_an_import_has_only_its_own_node_pools():
    design = build(RANGE, POD_SUBNETS | {"origin.tool": "eksctl"}, kind="auto-mode")
    assert count_priced_vcpus(design) == (40, 0)


def test_the_estimate_at_maximum_size_prices_the_node_pool_for_large_pods():
    totals = [
        estimate_bill_at_maximum(build(fields), CATALOG, TODAY).total
        for fields in ({}, RANGE, {"max": 26})
    ]
    assert totals[0] < totals[1] == totals[2]
