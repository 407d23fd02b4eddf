"""The sizer, `fix`, `whatif` and `cost --fit` count the same nodes, from totals or manifests."""

from __future__ import annotations

from itertools import product
from math import ceil

import pytest

from advisor import api, presets
from advisor.actions.fix.repair import propose_fix
from advisor.model import paths
from advisor.scenarios import ScenarioId
from advisor.session import Session
from advisor.sizing.counts import resize_node_groups
from advisor.whatif import find_cheapest_fix

CONTEXT = api.Context.create().without_rules()
CATALOG = CONTEXT.catalog
# The millicores of the type, less the EKS reservation and 230 for the preset's DaemonSets.
FREE = {"m6i.xlarge": 3_690, "m6i.2xlarge": 7_680, "m6i.4xlarge": 15_660}
ADDON_MILLICORES = 600
PODS, PEAK_PODS = 60, 90
SIZES = (600, 1_000, 1_600, 2_000)
TIGHT_FIT = pytest.mark.xfail(
    raises=AssertionError,
    strict=True,
    reason="Six pods leave 90 millicores. Only manifests get the simulation, which needs 24 nodes "
    "instead of 23, and the sizer's margin, which makes it 27.",
)


def list_cases():
    for kind, millicores, manifests in product(FREE, SIZES, (False, True)):
        marks = [TIGHT_FIT] if (kind, millicores, manifests) == ("m6i.xlarge", 600, True) else []
        yield pytest.param(kind, millicores, manifests, marks=marks)


def count_expected_nodes(kind, millicores):
    for_pods = ceil(PEAK_PODS / (FREE[kind] // millicores))
    with_addons = ceil((PEAK_PODS * millicores + ADDON_MILLICORES) / FREE[kind])
    return ceil(max(for_pods, with_addons) * 3 / 2)


def build_design(kind, millicores, *, manifests=False, nodes=3):
    shape = {"name": "api", "replicas": PODS, "cpu_millicores": millicores, "memory_mib": 1024}
    changes = {
        "workload.pods": PODS,
        "workload.cpu_requests_vcpus": PODS * millicores / 1000,
        "workload.memory_requests_gib": PODS,
        "workload.shapes": [shape] if manifests else [],
        "nodes.pools[0].instance_types": [kind],
        "nodes.pools[0].min": nodes,
        "nodes.pools[0].desired": nodes,
        "nodes.pools[0].max": nodes + 1,
    }
    return paths.replace(presets.load("eks-standard"), changes)


def count_added_nodes(design):
    """Return the minimum size to which each command grows the design."""
    context = api.Context.create()
    session = Session(design, context.evaluate, catalog=CATALOG)
    finding = next(f for f in session.evaluation.findings.fired if f.rule == "AZ-006")
    fixed = paths.replace(design, propose_fix(session, context.rules, finding).edits)
    evaluation = CONTEXT.evaluate(design)
    outage = evaluation.scenarios[ScenarioId.ZONE]
    remedy = find_cheapest_fix(evaluation, outage, CATALOG, CONTEXT.evaluate)
    return {
        "fix": fixed.nodes.pools[0].min,
        "whatif": remedy.changes["nodes.pools[workers].min"],
        "cost --fit": CONTEXT.resize_for_workload(evaluation).design.nodes.pools[0].min,
    }


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("kind", "millicores", "manifests"), list(list_cases()))
def test_every_command_counts_the_same_nodes(kind, millicores, manifests):
    design = build_design(kind, millicores, manifests=manifests)
    counts = count_added_nodes(design)
    counts["sizer"] = resize_node_groups(design, CATALOG).nodes.pools[0].min
    assert counts == dict.fromkeys(counts, count_expected_nodes(kind, millicores))


@pytest.mark.slow
def test_a_fix_adds_the_node_that_a_tight_fit_needs():
    # 90 pods fill 15 nodes, and the add-ons need a 16th in the two AZs that remain.
    counts = count_added_nodes(build_design("m6i.xlarge", 600, manifests=True))
    assert counts == dict.fromkeys(counts, 24)


def test_an_average_pod_that_fits_on_no_node_is_an_error():
    totals = {"workload.pods": 2, "workload.cpu_requests_vcpus": 18}
    design = paths.replace(presets.load("eks-standard"), totals)
    evaluation = api.Context.create().evaluate(design)
    assert "WL-016" in [finding.rule for finding in evaluation.findings.fired]
    assert not evaluation.scenarios[ScenarioId.ZONE].met


@pytest.mark.parametrize("manifests", [False, True], ids=["totals", "manifests"])
def test_gpu_nodes_do_not_shrink_the_general_group(manifests):
    design = build_design("m6i.2xlarge", 2_000, manifests=manifests)
    general = design.nodes.pools[0].model_dump(mode="json")
    gpu = general | {"name": "gpu", "instance_types": ["g5.2xlarge"]}
    with_gpus = paths.replace(design, {"nodes.pools": [general, gpu]})
    assert resize_node_groups(with_gpus, CATALOG).nodes.pools[0].min == 45
