"""From manifests or the answer to what runs here, to the proposal and the exported NodePools."""

from __future__ import annotations

import pytest
import yaml

from advisor import api, presets
from advisor.cli.creating.new import adapt_design
from advisor.model import paths
from advisor.report.wording.open_needs import describe_open_needs
from tests.support.node_pools import build_deployment, build_node_pool, list_exported_objects
from tests.unit.in_cluster.test_targets import SERVICE, ingress, nlb, pods, scaler

pytestmark = pytest.mark.slow

WEB = build_deployment("web", 100, "1", "2Gi")


def build_job(kind="Job", **fields):
    pod = build_deployment("build", 1, "4", "12Gi")["spec"]["template"]
    spec = {"parallelism": 60, "template": pod} | fields
    spec = {"jobTemplate": {"spec": spec}} if kind == "CronJob" else spec
    return {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": "build"}, "spec": spec}


def propose(tmp_path, *objects, **needs):
    path = tmp_path / "objects.yaml"
    path.write_text(yaml.safe_dump_all(objects))
    return api.propose(manifests=[path], region="us-east-2", **needs)


def list_settings(design):
    pools = [
        each["spec"] for each in list_exported_objects(design) if each.get("kind") == "NodePool"
    ]
    return {
        (
            e["disruption"]["consolidationPolicy"],
            e["template"]["spec"].get("terminationGracePeriod"),
        )
        for e in pools
    }


@pytest.mark.long
def test_builds_without_retries_run_on_demand_and_are_not_evicted(tmp_path):
    result = propose(
        tmp_path,
        build_job(backoffLimit=0),
        hours_per_week=60,
        longest_run_hours=2,
        environment="staging",
    )
    assert list_settings(result.recommended) == {("WhenEmpty", "3h")}
    assert not any(pool.spot_percent for pool in result.recommended.nodes.pools)
    assert "You run jobs that must finish" in result.proposals.recommended.reason
    assert "a job loses up to 2 h of work" in result.proposals.trade_off
    assert result.open_needs == ()


@pytest.mark.long
def test_jobs_that_are_retried_get_spot_with_its_cost(tmp_path):
    result = propose(tmp_path, build_job(), hours_per_week=60, environment="staging")
    assert any(pool.spot_percent for pool in result.recommended.nodes.pools)
    assert "a job loses its work." in result.proposals.trade_off


@pytest.mark.long
def test_one_cron_job_leaves_the_policy_of_the_services(tmp_path):
    result = propose(tmp_path, WEB, build_job("CronJob"))
    assert list_settings(result.recommended) == {("WhenEmptyOrUnderutilized", None)}
    assert "karpenter.sh/do-not-disrupt" in result.proposals.recommended.reason


@pytest.mark.long
def test_a_scaled_gpu_service_gets_keda_and_its_own_policy(tmp_path):
    model = build_deployment("model", 2, "2", "8Gi")
    model["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"] = {
        "nvidia.com/gpu": 1
    }
    scaled = scaler("ScaledObject", "model", maxReplicaCount=9)
    scaled["metadata"]["namespace"] = None
    design = propose(tmp_path, WEB, model, scaled).recommended
    assert design.autoscaling.keda
    policies = {pool.name: pool.consolidation_policy for pool in design.nodes.pools}
    assert (policies["gpu"], policies["workers"]) == ("WhenEmpty", "WhenEmptyOrUnderutilized")


def test_the_answer_works_without_manifests_and_with_auto_mode():
    design = api.propose(runs=["jobs"], aws_operates_nodes=True).recommended
    assert list_settings(design) == {("WhenEmpty", None)}


def join_group(name, scheme):
    member = ingress()
    member["metadata"]["name"] = name
    prefix = "alb.ingress.kubernetes.io/"
    member["metadata"]["annotations"] |= {f"{prefix}group.name": "a", f"{prefix}scheme": scheme}
    return member


GROUP = [join_group("store", "internet-facing"), join_group("admin", "internal")]
BROKEN_POOL = build_node_pool(limits={"cpu": 1})
BROKEN_POOL["spec"]["disruption"] = {"consolidationPolicy": "WhenUnderutilized"}
FINDINGS = {
    "an IngressGroup with two schemes": ([*GROUP, SERVICE], "K8S-025", 'Ingress "shop/admin"'),
    "a class that we do not install": (
        [ingress(None, "kong"), SERVICE],
        "LB-024",
        "your Ingresses",
    ),
    "IP targets without preStop": ([nlb()], "K8S-038", 'Deployment "shop/web"'),
    "an invalid NodePool": ([BROKEN_POOL], "K8S-040", 'NodePool "default"'),
}


@pytest.mark.long
@pytest.mark.parametrize("case", FINDINGS)
def test_the_proposal_shows_the_errors_of_check_and_what_objects_lack(tmp_path, case):
    objects, rule, subject = FINDINGS[case]
    result = propose(tmp_path, pods(3), *objects)
    assert any(f"{rule}), because {subject}" in e for e in describe_open_needs(result.open_needs))
    design = paths.replace(result.recommended, {"name": "shop"})
    checked = api.check(api.load(design, manifests=[tmp_path / "objects.yaml"]))
    errors = {each.rule for each in checked.findings if each.severity == "error"}
    assert errors <= {each.rule for each in result.open_needs}


@pytest.mark.parametrize(
    ("exists", "policy"), [(False, "WhenEmpty"), (True, "WhenEmptyOrUnderutilized")]
)
def test_loading_jobs_into_a_design_changes_only_a_new_cluster(tmp_path, capsys, exists, policy):
    path = tmp_path / "jobs.yaml"
    path.write_text(yaml.safe_dump(build_job()))
    design = paths.replace(presets.load("spot-saver"), {"origin.exists": exists})
    adapted = adapt_design(design, None, None, [str(path)], takes_newest_version=False)
    assert paths.get(adapted, "nodes.pools[workers].consolidation_policy") == policy
    assert "a job loses its work" in " ".join(capsys.readouterr().err.split())


def test_a_stored_design_keeps_its_policy_and_is_offered_the_answer(tmp_path, capsys):
    path = tmp_path / "jobs.yaml"
    path.write_text(yaml.safe_dump(build_job()))
    stored = presets.load("spot-saver")
    design = adapt_design(
        stored, None, None, [str(path)], takes_newest_version=False, kept_reference="old"
    )
    assert list_settings(design) == list_settings(stored)
    assert design.workload.runs == ()
    assert "ask old --answer runs=jobs" in " ".join(capsys.readouterr().err.split())


@pytest.mark.long
def test_a_database_that_selects_spot_is_named_with_the_cost(tmp_path):
    database = build_deployment("db", 3, "1", "2Gi") | {"kind": "StatefulSet"}
    database["spec"]["template"]["spec"]["nodeSelector"] = {"karpenter.sh/capacity-type": "spot"}
    proposals = propose(tmp_path, database).proposals
    assert proposals.recommended.reason.startswith("Node groups cannot run StatefulSet")
    assert "part-time" not in proposals.trade_off
    assert "db selects Spot. When EC2 reclaims a Spot node" in proposals.trade_off


@pytest.mark.long
def test_platforms_that_are_skipped_for_one_cause_share_a_note(tmp_path):
    web = build_deployment("web", 3, "1", "2Gi")
    web["spec"]["template"]["spec"]["nodeSelector"] = {"eks.amazonaws.com/instance-category": "m"}
    (note,) = (each for each in propose(tmp_path, web).proposals.notes if "cannot run" in each)
    assert note.startswith("Skipped EKS with node groups and EKS with Karpenter, which cannot run")
