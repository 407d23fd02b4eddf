"""Which Spot node groups can run databases, or jobs that must finish."""

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.placement.spot_exposure import build_spot_exposure_facts
from tests.support.tables import named_cases

DATABASE = {"name": "shop/db", "kind": "StatefulSet", "cpu_millicores": 100}
JOB = {"name": "shop/import", "kind": "Job", "eviction": "fails", "cpu_millicores": 100}
WEB = {"name": "shop/web", "replicas": 20, "cpu_millicores": 500}


def select(value, operator="In"):
    return [{"key": "karpenter.sh/capacity-type", "operator": operator, "values": [value]}]


@named_cases(
    "kind, shapes, group, expected",
    {
        "databases without manifests": ("databases", [], {}, ["workers"]),
        "jobs without manifests": ("jobs", [], {}, ["workers"]),
        "On-Demand nodes": ("databases", [], {"spot_percent": 0}, []),
        "a tainted group": ("databases", [], {"taints": [{"key": "spot"}]}, []),
        "no selector": ("databases", [DATABASE, WEB], {}, ["workers"]),
        "no toleration": ("databases", [DATABASE], {"taints": [{"key": "spot"}]}, []),
        "selects On-Demand": (
            "databases",
            [DATABASE | {"node_selector": select("on-demand")}],
            {},
            [],
        ),
        "avoids Spot": (
            "databases",
            [DATABASE | {"node_affinity": [{"requirements": select("spot", "NotIn")}]}],
            {},
            [],
        ),
        "selects Spot": ("databases", [DATABASE | {"node_selector": select("spot")}], {}, []),
        "an unknown type": ("databases", [DATABASE], {"instance_types": ["zz9.large"]}, None),
        "mainly jobs that fail": ("jobs", [JOB], {}, ["workers"]),
        "one job among services": ("jobs", [JOB, WEB], {}, ["workers"]),
    },
)
def test_the_exposed_node_groups(kind, shapes, group, expected):
    changes = {f"nodes.pools[workers].{field}": value for field, value in group.items()}
    changes |= {"workload.runs": [kind], "workload.shapes": shapes}
    design = paths.replace(presets.load("spot-saver"), changes)
    assert build_spot_exposure_facts(design, bundled())[f"spot_groups_with_{kind}"] == expected


def test_one_job_among_services_counts_only_in_production():
    changes = {
        "workload.runs": ["jobs"],
        "workload.shapes": [JOB, WEB],
        "goals.environment": "staging",
    }
    design = paths.replace(presets.load("spot-saver"), changes)
    assert build_spot_exposure_facts(design, bundled())["spot_groups_with_jobs"] == []
