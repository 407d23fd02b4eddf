"""What runs on a cluster decides how its NodePools disrupt pods, and whether it prefers Spot."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from advisor import presets
from advisor.actions.kind_needs import iter_kind_needs
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.decisions.needs import disruption
from advisor.decisions.wording.eviction_wording import (
    describe_kept_disruption,
    describe_spot_interruption,
    describe_spot_selection,
    explain_eviction_settings,
)
from advisor.formats.workloads.merging import merge_shapes
from advisor.formats.workloads.totals import compute_totals
from advisor.model import paths
from advisor.model.design import Workload
from advisor.model.queries.workload_kinds import classify_shape, is_harmed_by_spot, read_kinds
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.recommend.derivation.draft_search import prefers_spot
from advisor.recommend.ranking.demand import Demand, classify_demand
from advisor.report.search.proposal_notes import _iter_node_group_notes
from tests.support.node_pools import collect

EMPTY, DEFAULT = "WhenEmpty", "WhenEmptyOrUnderutilized"
DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt"
SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict"


def build_manifest(kind, annotations=None, **spec):
    pod = {"metadata": {"annotations": annotations}, "spec": {"containers": [{"name": "main"}]}}
    spec["template"] = pod
    if kind == "CronJob":
        spec = {"jobTemplate": {"spec": spec}}
    return {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec}


def on_failure(action, condition):
    rules = [{"action": action, "onPodConditions": [{"type": condition}]}]
    return build_manifest("Job", backoffLimit=0, podFailurePolicy={"rules": rules})


MANIFESTS = {
    "a Deployment": (build_manifest("Deployment"), "none", "services"),
    "a Job": (build_manifest("Job"), "restarts", "jobs"),
    "a Job with retries": (build_manifest("Job", backoffLimit=1), "restarts", "jobs"),
    "a Job without retries": (build_manifest("Job", backoffLimit=0), "fails", "jobs"),
    "a CronJob without retries": (build_manifest("CronJob", backoffLimit=0), "fails", "jobs"),
    "no retries per index": (build_manifest("Job", backoffLimitPerIndex=0), "fails", "jobs"),
    "disruptions are ignored": (on_failure("Ignore", "DisruptionTarget"), "restarts", "jobs"),
    "disruptions fail the Job": (on_failure("FailJob", "DisruptionTarget"), "fails", "jobs"),
    "another condition is ignored": (on_failure("Ignore", "ConfigIssue"), "fails", "jobs"),
    "a Job that is safe to evict": (
        build_manifest("Job", {SAFE_TO_EVICT: "true"}),
        "none",
        "services",
    ),
    "do-not-disrupt": (build_manifest("Deployment", {DO_NOT_DISRUPT: "true"}), "fails", "jobs"),
    "for a duration": (build_manifest("Deployment", {DO_NOT_DISRUPT: "4h"}), "fails", "jobs"),
    "turned off": (build_manifest("Deployment", {DO_NOT_DISRUPT: "false"}), "none", "services"),
    "not safe to evict": (build_manifest("Deployment", {SAFE_TO_EVICT: "false"}), "fails", "jobs"),
    "a StatefulSet": (build_manifest("StatefulSet"), "none", "databases"),
    "a protected StatefulSet": (
        build_manifest("StatefulSet", {DO_NOT_DISRUPT: "true"}),
        "fails",
        "databases",
    ),
}


@pytest.mark.parametrize("case", MANIFESTS)
def test_manifests_say_what_an_eviction_does(case):
    manifest, effect, kind = MANIFESTS[case]
    (workload,) = compute_totals(collect([manifest])).workloads
    assert (workload.shape.eviction, classify_shape(workload.shape)) == (effect, kind)


def shape(name="web", vcpus=1, **fields):
    return PodShape(name=name, cpu_millicores=vcpus * 1000, **fields)


def job(vcpus=1, kind="Job", eviction="fails", **fields):
    return shape("build", vcpus, kind=kind, eviction=eviction, **fields)


WEB, DATABASE, MODEL = shape(), shape("db", 4, kind="StatefulSet"), shape("model", gpus=1)
ON_SPOT = [{"key": "karpenter.sh/capacity-type", "operator": "In", "values": ["spot"]}]
SPOT_DATABASE = shape("db", kind="StatefulSet", node_selector=ON_SPOT)
AGENT = shape("agent", 9, kind="DaemonSet", volumes=1)


@pytest.mark.parametrize(
    ("shapes", "kinds"),
    [
        ([WEB, AGENT], ()),
        ([job(volumes=1)], ("jobs",)),
        ([job(gpus=1)], ("jobs",)),
        ([job(gpus=1, kind="Pod")], ("jobs",)),
        ([job(gpus=1, kind="Deployment")], ("gpu-inference",)),
        ([shape(gpus=1, volumes=1)], ("gpu-inference",)),
        ([shape(gpus=1, kind="Pod")], ("gpu-inference",)),
        ([job(gpus=1, eviction="none")], ()),
        ([MODEL, DATABASE, job(), WEB], ("services", "jobs", "databases", "gpu-inference")),
    ],
)
def test_manifests_answer_what_runs(shapes, kinds):
    assert read_kinds(shapes) == kinds


def test_merged_jobs_stay_jobs():
    shapes = [job(kind="Deployment")] * 4 + [WEB] * 4 + [shape(vcpus=8)] * 2
    merged = merge_shapes(shapes, 4)
    assert sum(each.replicas for each in merged if classify_shape(each) == "jobs") == 4


def load(*shapes, **fields):
    return Workload(**{"shapes": shapes, "runs": read_kinds(shapes)} | fields)


def choose(workload, shapes=None, kind="karpenter"):
    own = workload.shapes if shapes is None else shapes
    return disruption.choose_disruption(NodePool(name="a", kind=kind), own, workload, bundled())


POLICIES = {
    "only jobs": (load(job()), EMPTY),
    "only a CronJob": (load(job(kind="CronJob")), EMPTY),
    "mainly jobs": (load(job(replicas=2), WEB), EMPTY),
    "half of the requests": (load(job(), WEB), DEFAULT),
    "mainly jobs by memory": (load(job(memory_mib=4001), WEB), EMPTY),
    "a service at zero replicas": (load(job(), shape(replicas=0)), DEFAULT),
    "one large CronJob": (load(job(64, "CronJob"), WEB), DEFAULT),
    "several CronJobs": (load(job(4, "CronJob"), job(2, "CronJob"), WEB), EMPTY),
    "mainly a database": (load(DATABASE, WEB), EMPTY),
    "inference": (load(MODEL), EMPTY),
    "jobs that the answer leaves out": (load(job(), runs=["services"]), DEFAULT),
    "a stored design with jobs": (load(job(), runs=[]), None),
    "totals of jobs": (load(runs=["jobs"]), EMPTY),
    "totals of databases": (load(runs=["databases", "gpu-inference"]), EMPTY),
    "totals with services": (load(runs=["services", "jobs"]), DEFAULT),
    "other nodes beside inference": (load(runs=["gpu-inference"]), DEFAULT),
    "only a longest run": (load(longest_run_hours=2), DEFAULT),
}


@pytest.mark.parametrize("case", POLICIES)
def test_a_node_pool_that_mainly_runs_such_pods_consolidates_only_empty_nodes(case):
    workload, policy = POLICIES[case]
    assert choose(workload).get("consolidation_policy") == policy


@pytest.mark.parametrize(
    ("runs", "policy"),
    [(["services", "gpu-inference"], EMPTY), (["jobs"], EMPTY), (["databases"], DEFAULT)],
)
def test_gpu_nodes_of_totals_have_their_own_policy(runs, policy):
    assert choose(load(runs=runs), [MODEL])["consolidation_policy"] == policy


def test_the_grace_period_comes_only_from_a_longest_run():
    def get_period(workload, kind="karpenter"):
        return choose(workload, kind=kind).get("termination_grace_period")

    mixed = load(job(), WEB, longest_run_hours=6)
    assert get_period(load(job())) is None
    assert get_period(mixed) == "7h"
    assert get_period(load(job(gpus=1), WEB, longest_run_hours=6)) is None
    assert get_period(load(WEB, longest_run_hours=6)) == "7h"
    assert get_period(mixed, kind="managed-node-group") is None
    assert get_period(load(longest_run_hours=200)) == "201h"
    assert get_period(load(longest_run_hours=200), kind="auto-mode") == "168h"


def change(preset, **fields):
    design = presets.load(preset)
    last = f"nodes.pools[{design.nodes.pools[-1].name}]"
    return paths.replace(
        design,
        {f"{last if n in NodePool.model_fields else 'workload'}.{n}": v for n, v in fields.items()},
    )


@pytest.mark.parametrize(
    ("preset", "period", "hours", "is_met"),
    [
        ("eks-standard", None, 99, True),
        ("spot-saver", None, 99, True),
        ("spot-saver", "6h", 6, True),
        ("spot-saver", "5h59m", 6, False),
        ("eks-auto", None, 24, True),
        ("eks-auto", None, 25, False),
    ],
)
def test_a_grace_period_must_outlast_the_longest_run(preset, period, hours, is_met):
    design = change(preset, termination_grace_period=period)
    outcome = disruption.check_longest_run(hours, design, SimpleNamespace(catalog=bundled()))
    assert outcome.met is is_met


def test_a_node_pool_without_jobs_may_have_a_shorter_grace_period():
    design = change("eks-auto", shapes=[job(gpus=1)])
    assert disruption.check_longest_run(25, design, SimpleNamespace(catalog=bundled())).met


TAINT = {"key": "other"}
CI_JOB = job(node_selector=[{"key": "pool", "values": ["ci"]}])


@pytest.mark.parametrize(
    ("fields", "policy"),
    [
        ({}, EMPTY),
        ({"shapes": [job(), shape(vcpus=2)]}, DEFAULT),
        ({"shapes": [job(), AGENT, shape(vcpus=2, gpus=1)]}, EMPTY),
        ({"shapes": [job()], "taints": [TAINT]}, DEFAULT),
        ({"shapes": [CI_JOB], "labels": {"pool": "ci"}}, EMPTY),
        ({"shapes": [CI_JOB], "labels": {"pool": "web"}}, DEFAULT),
        ({"shapes": [CI_JOB]}, DEFAULT),
        ({"shapes": [job(node_selector=[{"key": "pool", "operator": "NotIn"}])]}, EMPTY),
        (
            {"shapes": [job(node_selector=[{"key": "kubernetes.io/os", "values": ["linux"]}])]},
            EMPTY,
        ),
    ],
)
def test_an_answer_changes_node_pools_that_are_not_planned_again(fields, policy):
    patch = disruption.set_what_runs(change("spot-saver", **fields), ["jobs"], None)
    assert list(patch.values()) == [policy]


def test_the_longest_run_sets_and_removes_only_the_grace_period():
    design = change("spot-saver", consolidation_policy=EMPTY)
    assert list(disruption.set_longest_run(design, 3, None).values()) == ["4h"]
    assert disruption.set_longest_run(design, None, None) == {}
    answered = change("spot-saver", longest_run_hours=3, termination_grace_period="4h")
    cleared = paths.replace(answered, disruption.set_longest_run(answered, None, None))
    assert cleared.nodes == presets.load("spot-saver").nodes


SPOT = {
    "nothing is set": (load(), False),
    "services and inference": (load(runs=["services", "gpu-inference"]), False),
    "totals with jobs": (load(runs=["services", "jobs"]), True),
    "totals with databases": (load(runs=["databases"]), True),
    "builds without retries": (load(job(2), WEB, AGENT), True),
    "one small migration": (load(job(), shape(vcpus=2)), False),
    "jobs that are retried": (load(job(eviction="restarts")), False),
    "a database that the sizer places": (load(DATABASE), False),
    "a stored design with jobs": (load(job(), runs=[]), False),
}


@pytest.mark.parametrize("case", SPOT)
def test_spot_is_no_default_where_an_interruption_fails_the_work(case):
    workload, is_harmed = SPOT[case]
    assert is_harmed_by_spot(workload) is is_harmed


@pytest.mark.parametrize(
    ("fields", "loss"),
    [
        ({"runs": ["services", "gpu-inference"]}, ""),
        ({"runs": ["databases"], "shapes": [DATABASE]}, ""),
        (
            {"runs": ["databases"]},
            "a database replica is down until its volume moves to another node.",
        ),
        ({"runs": ["jobs"], "shapes": [job(eviction="restarts")]}, "a job loses its work."),
        (
            {"runs": ["databases"], "shapes": [SPOT_DATABASE]},
            "a database replica is down until its volume moves to another node.",
        ),
        ({"runs": ["gpu-inference"], "shapes": [MODEL]}, ""),
        (
            {"runs": ["gpu-inference"], "shapes": [shape(gpus=1, node_selector=ON_SPOT)]},
            "an inference replica is down until another GPU node has loaded its model.",
        ),
        (
            {"runs": ["jobs"], "shapes": [job(kind="Deployment")]},
            "the pods of build end despite their annotation.",
        ),
        (
            {"runs": ["jobs"], "shapes": [job(kind="Deployment"), job(eviction="restarts")]},
            "a job loses its work and the pods of build end despite their annotation.",
        ),
        ({"longest_run_hours": 6}, "a job loses up to 6 h of work."),
        (
            {"runs": ["jobs"], "shapes": [job()]},
            "a job loses its work (no retry is known for build).",
        ),
        (
            {"runs": ["jobs"], "shapes": [job(), job()]},
            "a job loses its work (no retry is known for build and 1 more).",
        ),
    ],
)
def test_the_cost_of_an_interruption_is_named(fields, loss):
    assert (
        describe_spot_interruption(change("spot-saver", **fields)).partition("notice, ")[2] == loss
    )


@pytest.mark.parametrize(
    ("shapes", "sentence"),
    [
        ([DATABASE, shape(kind="DaemonSet", node_selector=ON_SPOT)], ""),
        ([WEB, SPOT_DATABASE], "db selects Spot."),
        ([SPOT_DATABASE, shape(node_selector=ON_SPOT)], "db and 1 more select Spot."),
    ],
)
def test_pods_that_select_spot_are_named(shapes, sentence):
    assert describe_spot_selection(load(*shapes)) == sentence


@pytest.mark.parametrize(
    ("kind", "annotations", "names"),
    [
        ("Job", {DO_NOT_DISRUPT: "true"}, (DO_NOT_DISRUPT,)),
        ("Deployment", {SAFE_TO_EVICT: "false", DO_NOT_DISRUPT: "false"}, (SAFE_TO_EVICT,)),
        ("Job", {SAFE_TO_EVICT: "true"}, ()),
    ],
)
def test_manifests_say_which_annotations_protect_the_pods(kind, annotations, names):
    (workload,) = compute_totals(collect([build_manifest(kind, annotations)])).workloads
    assert workload.shape.eviction_annotations == names


PROTECTED = job(eviction_annotations=[DO_NOT_DISRUPT])
JOBS, EVICTS = "You run jobs that must finish", "Removing a node evicts its pods."


@pytest.mark.parametrize(
    ("shapes", "reason"),
    [
        ([WEB, PROTECTED], f"{JOBS}, and their annotation protects them from scaling in."),
        (
            [PROTECTED, job()],
            f"{JOBS}. {EVICTS} Protect the jobs with the annotation {DO_NOT_DISRUPT}.",
        ),
        (
            [PROTECTED, DATABASE],
            f"{JOBS} and databases. {EVICTS} A PDB limits how many replicas move at once.",
        ),
        (
            [job(kind="Deployment", eviction_annotations=[SAFE_TO_EVICT])],
            (
                f"You run pods that must not be evicted. {EVICTS} Protect those pods with the "
                f"annotation {DO_NOT_DISRUPT}."
            ),
        ),
    ],
)
def test_only_a_missing_annotation_is_asked_for(shapes, reason):
    design = change("spot-saver", shapes=shapes, runs=read_kinds(shapes))
    assert explain_eviction_settings(design) == reason


@pytest.mark.parametrize(
    ("runs", "period", "warns"),
    [(["jobs", "databases"], "3h", True), (["jobs"], "3h", False), (["databases"], None, False)],
)
def test_a_grace_period_that_overrides_pdbs_is_named(runs, period, warns):
    design = change("spot-saver", runs=runs, termination_grace_period=period)
    assert ("for 3h, all its pods" in explain_eviction_settings(design)) is warns


@pytest.mark.parametrize(
    ("runs", "pools", "parts"),
    [
        ([], ["a"], ["have only services,", 'NodePool "a".', "runs=services "]),
        (["services", "jobs"], ["a", "b"], ['NodePools "a" and "b".', "runs=services,jobs "]),
    ],
)
def test_a_stored_design_is_offered_the_answer(runs, pools, parts):
    offer = describe_kept_disruption(Workload(runs=runs), pools, "old")
    assert [part for part in parts if part not in offer] == []


@pytest.mark.parametrize(
    ("fields", "names"),
    [
        ({"consolidation_policy": EMPTY}, ["workers"]),
        ({"termination_grace_period": "3h"}, ["workers"]),
        ({"consolidation_policy": EMPTY, "name": "added"}, []),
        ({"max": 99}, []),
    ],
)
def test_changed_disruption_settings_are_found(fields, names):
    before, after = change("spot-saver"), change("spot-saver", **fields)
    assert disruption.list_changed_node_pools(before, after) == names


@pytest.mark.parametrize(
    ("fields", "is_named"),
    [
        ({}, True),
        ({"replicas": 1}, False),
        ({"local_volumes": 0}, False),
        ({"budgets": [{"name": "db", "max_unavailable": 1}]}, False),
    ],
)
def test_replicas_with_local_volumes_and_no_pdb_are_named(fields, is_named):
    wishes = SimpleNamespace(shapes=[shape(**{"replicas": 2, "local_volumes": 1} | fields)])
    notes = _iter_node_group_notes(wishes, SimpleNamespace(design=change("eks-standard")))
    assert any("web has local volumes and no PDB" in note for note in notes) is is_named


def test_the_reason_names_the_need():
    def explain(preset, *runs, **fields):
        return explain_eviction_settings(change(preset, runs=runs, **fields))

    assert explain("spot-saver", "services") == ""
    assert explain("spot-saver", "jobs", "databases", consolidation_policy=EMPTY) == (
        'You run jobs that must finish and databases, so NodePool "workers" consolidates only '
        f"empty nodes. Protect the jobs with the annotation {DO_NOT_DISRUPT}."
    )
    assert explain("eks-standard", "services", "jobs").endswith(f"{SAFE_TO_EVICT}.")
    assert explain("eks-standard", "databases") == (
        "You run databases. Removing a node evicts its pods. A PDB limits how many replicas move "
        "at once."
    )


@pytest.mark.parametrize(
    ("fields", "is_fixed"),
    [
        ({"runs": ["databases"]}, True),
        ({"runs": ["services", "databases"]}, False),
        ({"runs": ["databases"], "shapes": [DATABASE]}, False),
    ],
)
def test_totals_of_only_databases_get_node_groups(fields, is_fixed):
    demand = classify_demand(change("eks-standard", cpu_requests_vcpus=400, **fields), 40)
    assert (demand is Demand.ONLY_DATABASES) is is_fixed
    assert (demand.autoscaler == "cluster-autoscaler") is is_fixed


@pytest.mark.parametrize(
    ("preset", "fields", "phrases"),
    [
        ("spot-saver", {"runs": ["services"]}, []),
        ("spot-saver", {"runs": ["jobs"]}, [DO_NOT_DISRUPT, "30 days", "indefinitely"]),
        ("eks-auto", {"runs": ["jobs"]}, [DO_NOT_DISRUPT, "14 days", "up to 24 hours"]),
        (
            "spot-saver",
            {"longest_run_hours": 2, "termination_grace_period": "3h"},
            ["terminationGracePeriod ends"],
        ),
        ("eks-standard", {"runs": ["jobs"]}, [f'{SAFE_TO_EVICT}: "false"', "Node group updates"]),
        ("eks-standard", {"runs": ["databases"]}, ["PodDisruptionBudget"]),
        ("spot-saver", {"runs": ["gpu-inference"], "consolidation_policy": EMPTY}, ["partly used"]),
    ],
)
def test_the_export_names_the_annotation_and_what_still_evicts(preset, fields, phrases):
    design = change(preset, **fields)
    steps = resolve(design, bundled(), infer_target(design)).manual_steps
    text = " ".join(step.text for step in steps if step.field == "workload.runs")
    assert bool(text) is bool(phrases)
    assert [phrase for phrase in phrases if phrase not in text] == []


NO_STORAGE = {"stateful_gib": 0}
SHARE = "the share of the pods that must not be evicted"


@pytest.mark.parametrize(
    ("preset", "fields", "needs"),
    [
        ("spot-saver", {"runs": ["jobs"], "longest_run_hours": 2}, []),
        ("spot-saver", {"runs": ["services", "gpu-inference"]}, ["GPU nodes for inference"]),
        ("spot-saver", {"runs": ["gpu-inference"], "shapes": [MODEL]}, []),
        (
            "spot-saver",
            {"runs": ["databases"], **NO_STORAGE},
            ["the volumes and replicas of databases"],
        ),
        ("spot-saver", {"runs": ["databases"], "stateful_gib": 10}, []),
        ("spot-saver", {"runs": ["databases"], "shapes": [DATABASE], **NO_STORAGE}, []),
        ("spot-saver", {"runs": ["services", "jobs"]}, [SHARE]),
        ("spot-saver", {"runs": ["services", "jobs"], "shapes": [WEB, job()]}, []),
        ("eks-standard", {"runs": ["services", "jobs"]}, []),
        ("eks-standard", {"longest_run_hours": 2}, ["the longest run of 2 h"]),
    ],
)
def test_a_choice_without_an_effect_is_named(preset, fields, needs):
    assert [each.need for each in iter_kind_needs(change(preset, **fields))] == needs


@pytest.mark.parametrize(("runs", "expected"), [(["services"], True), (["jobs"], False)])
def test_development_takes_spot_unless_it_fails_the_work(runs, expected):
    changes = {"goals.allow_spot": True, "workload.runs": runs, "workload.applications": []}
    assert prefers_spot(paths.replace(presets.load("dev"), changes)) == expected
