"""A design that earlier rules derived keeps its nodes until the user takes the new choice.

The files in ``derived`` were saved by ``propose --name`` at commit 14230dbb. That of the existing
VPC then got the answer ``clients=both``. ``large-singapore`` has 10,000 pods. Commit ff2ef86e
saved ``databases-on-spot``, ``development``, ``kops-for-budget`` and ``part-time``. Commit
7589e57a saved those in ``OF_VERSION_8``.
"""

import shutil
from pathlib import Path

import pytest

from advisor.model import paths
from advisor.model.derived_fields import HELD_ADDON_REQUESTS
from advisor.model.documents.document import read_design
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from tests.unit.recommend.sessions import get_context, hand_back

FOLDER = Path(__file__).parent / "derived"
NAMES = sorted(path.stem for path in FOLDER.glob("*.yaml"))
OF_VERSION_8 = {
    "databases-in-two-azs": ("placement.zones",),
    "envoy": (HELD_ADDON_REQUESTS,),
    "hipaa-development": (),
    "jobs": ("goals.capacity_after_zone_loss",),
    "low-minimums": (),
    "pci": (),
}
"""What each design must hold."""


def read_stored(name, folder=FOLDER):
    return read_design((folder / f"{name}.yaml").read_text(encoding="utf-8"), name)


def open_stored(name):
    context = get_context()
    return Session(
        read_stored(name), context.evaluate, rules=context.rules, stored=True, keeps_answers=True
    )


def describe_platform(design):
    return design.autoscaling.engine, {p.name: p.instance_types[0] for p in design.nodes.pools}


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_an_unrelated_answer_or_saving_leaves_the_nodes_as_they_are(name):
    wizard = open_stored(name)
    nodes = wizard.design.nodes
    assert wizard.find_best_design(keep_answers=True).applied == ()
    assert wizard.preview_edit({"observability.log_retention_days": 14}).nodes == nodes
    wizard.answer(get_question("log-retention"), 14)
    assert wizard.design.nodes == nodes


@pytest.mark.slow
@pytest.mark.parametrize("name", ["karpenter", "small-nodes", "staging"])
def test_only_the_counts_follow_the_workload(name):
    wizard = open_stored(name)
    before = wizard.design
    for pods in (before.workload.pods + 50, 20, before.workload.pods + 50):
        wizard.answer(get_question("pods"), pods)
        assert describe_platform(wizard.design)[0] == before.autoscaling.engine
        assert (
            wizard.design.nodes.pools[-1].instance_types[0] in describe_platform(before)[1].values()
        )
    count = sum(pool.desired for pool in wizard.design.nodes.pools)
    assert count > sum(pool.desired for pool in before.nodes.pools)


def test_a_design_that_the_rules_still_give_follows_them():
    wizard = open_stored("unchanged")
    wizard.answer(get_question("pods"), 600)
    assert wizard.design.origin.held == ()
    assert wizard.design.autoscaling.engine == "karpenter"


@pytest.mark.slow
def test_an_answer_about_the_nodes_still_changes_them():
    wizard = open_stored("small-nodes")
    wizard.answer(get_question("graviton"), True)
    assert {pool.architecture for pool in wizard.design.nodes.pools} == {"arm64"}


@pytest.mark.slow
def test_a_budget_that_the_stored_nodes_cannot_meet_takes_other_ones():
    wizard = open_stored("small-nodes")
    wizard.answer(get_question("zone-loss-capacity"), "normal")
    wizard.answer(get_question("budget"), 4_500)
    assert wizard.evaluation.bill.total <= 4_500
    assert wizard.design.origin.held == ()


@pytest.mark.slow
def test_the_new_choice_is_recommended_and_can_be_taken_at_its_question():
    wizard, question = open_stored("karpenter"), get_question("autoscaler")
    assert wizard.advise(question).recommendation.value == "cluster-autoscaler"
    hand_back(wizard, question)
    assert wizard.design.autoscaling.engine == "cluster-autoscaler"
    assert wizard.design.origin.held == ()
    types = open_stored("small-nodes").advise(get_question("pool-types"), "workers")
    assert types.recommendation.value[0] == "m6a.2xlarge"


@pytest.mark.slow
def test_ask_offers_the_new_choice_and_recommended_takes_it(run, tmp_path):
    path = Path(shutil.copy(FOLDER / "karpenter.yaml", tmp_path))
    kept = run("ask", str(path), "--answer", "log-retention=14", "--recommended", "--keep-answers")
    assert describe_platform(read_stored("karpenter", tmp_path)) == describe_platform(
        read_stored("karpenter")
    )
    assert "--recommended" in kept.err
    assert "Cluster Autoscaler" in kept.err
    taken = run("ask", str(path), "--recommended")
    assert "Autoscaler Karpenter -> Cluster Autoscaler" in " ".join(taken.out.split())
    assert read_stored("karpenter", tmp_path).autoscaling.engine == "cluster-autoscaler"


@pytest.mark.slow
def test_a_budget_that_nothing_meets_keeps_the_stored_platform():
    wizard = open_stored("karpenter")
    before = describe_platform(wizard.design)
    wizard.answer(get_question("budget"), 1_100)
    assert wizard.design.control_plane.managed
    assert describe_platform(wizard.design) == before


@pytest.mark.slow
def test_an_answer_that_needs_another_tool_keeps_the_stored_nodes():
    wizard = open_stored("kops")
    before = wizard.design
    wizard.answer(get_question("etcd-topology"), "dedicated")
    assert wizard.design.provisioner.tool == "cloudformation"
    assert describe_platform(wizard.design) == describe_platform(before)
    wizard.answer(get_question("etcd-topology"), "stacked")
    assert wizard.design.nodes == before.nodes


@pytest.mark.slow
def test_explore_keeps_the_nodes_on_every_platform_if_they_are_held(run):
    path = str(FOLDER / "small-nodes.yaml")
    assert "m6a.2xlarge" in run("explore", path).out
    assert "m6a.2xlarge" not in run("explore", path, "--hold", "machines").out


@pytest.mark.slow
def test_ask_says_that_it_took_the_stack_and_what_that_lacks(run, tmp_path):
    answers = ("--answer", "etcd-topology=dedicated", "--no-input")
    path = shutil.copy(FOLDER / "kops.yaml", tmp_path)
    assert "has never been booted on AWS" in " ".join(run("ask", path, *answers).out.split())
    stack = read_stored("kops", tmp_path)
    assert (stack.provisioner.tool, stack.etcd.topology) == ("cloudformation", "dedicated")
    shutil.copy(FOLDER / "kops.yaml", tmp_path)
    assert "booted on AWS" not in run("ask", path, *answers, "--answer", "tool=kubeadm").err
    assert read_stored("kops", tmp_path).provisioner.tool == "kubeadm"


def list_resources(design):
    addons, network = design.addons, design.network
    return (
        addons.cert_manager,
        addons.snapshot_controller,
        network.flow_logs,
        network.endpoints,
        design.load_balancing.scheme,
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["existing-vpc", "unchanged", "staging"])
def test_a_stored_design_keeps_the_resources_that_a_new_one_would_not_get(name):
    wizard = open_stored(name)
    resources = list_resources(wizard.design)
    assert wizard.design.addons.cert_manager
    assert list_resources(wizard.find_best_design().design) == resources
    for question, value in (("log-retention", 14), ("pods", 90), ("budget", 90_000)):
        wizard.answer(get_question(question), value)
        assert list_resources(wizard.design) == resources


def test_an_answer_still_removes_the_stored_flow_logs():
    wizard = open_stored("existing-vpc")
    assert wizard.design.network.flow_logs
    hand_back(wizard, get_question("flow-logs"))
    assert not wizard.design.network.flow_logs
    assert wizard.design.addons.cert_manager


@pytest.mark.slow
def test_a_stored_design_keeps_its_backup_region():
    wizard = open_stored("large-singapore")
    assert wizard.find_best_design().design.regions.backup_regions == ("ap-southeast-5",)
    wizard.answer(get_question("pods"), 9_000)
    assert wizard.design.regions.backup_regions == ("ap-southeast-5",)


def describe_system(design):
    karpenter = design.autoscaling.karpenter
    return design.nodes.pools[0], karpenter, design.network.dns


@pytest.mark.slow
def test_a_stored_design_keeps_its_system_nodes_and_what_runs_on_them(run, tmp_path):
    path = shutil.copy(FOLDER / "large-singapore.yaml", tmp_path)
    stored = describe_system(read_stored("large-singapore"))
    for answer in ("log-retention=14", "pods=9000", "budget=900000"):
        assert "Warning" not in run("ask", path, "--answer", answer, "--no-input").err
        assert describe_system(read_stored("large-singapore", tmp_path)) == stored
    run("ask", path, "--recommended")
    system, karpenter, dns = describe_system(read_stored("large-singapore", tmp_path))
    assert (len(system.taints), karpenter.memory_mib, dns.replicas) == (1, 8192, 8)


def test_a_stored_design_keeps_its_example_bucket():
    wizard = open_stored("kops")
    wizard.answer(get_question("log-retention"), 14)
    assert wizard.design.identity.discovery_store == "s3://example-com-ha-kops-oidc"


@pytest.mark.slow
@pytest.mark.parametrize("name", OF_VERSION_8)
def test_a_design_of_version_8_changes_only_in_the_answered_field(name):
    wizard = open_stored(name)
    wizard.answer(get_question("log-retention"), 400)
    changed = [path for path, _, _ in paths.list_changed_fields(read_stored(name), wizard.design)]
    assert [path for path in changed if not path.startswith("origin.")] == [
        "observability.log_retention_days"
    ]
    assert wizard.design.origin.held == OF_VERSION_8[name]


@pytest.mark.parametrize("name", ["jobs", "envoy"])
def test_the_recommendations_take_no_nodes_from_an_existing_cluster(name):
    wizard = open_stored(name)
    wizard.answer(get_question("cluster-exists"), True)
    wizard.answer(get_question("ingress"), wizard.design.load_balancing.ingress, fix=True)
    assert wizard.find_best_design().design.nodes == read_stored(name).nodes


def test_the_new_choice_says_that_it_has_no_spare_nodes():
    (change,) = open_stored("jobs").find_newer_choice().applied
    assert change.recommendation.label.endswith(", without spare nodes for an AZ outage")
