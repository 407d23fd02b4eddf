"""What holds for the designs that any start answers lead to, with totals and with manifests."""

import random
import re
from decimal import Decimal
from itertools import pairwise

import pytest

from advisor import api, presets
from advisor.actions.new_design import suggest_designs
from advisor.decisions.needs.need_tests import INTERNET_EGRESS
from advisor.model import paths
from advisor.model.derived_fields import remove_record
from advisor.model.documents.document import read_design, write_design
from advisor.model.vocabulary import Environment, NetworkAccess, Tool
from advisor.plan.needs import list_internet_exposures
from advisor.recommend import list_requirements
from advisor.recommend.answers.applying import get_question
from advisor.rules import Severity
from advisor.session import Session
from tests.support.new_design import build_answers
from tests.support.platform_targets import list_platform_targets
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import draw_answers, propose, summarize

NAT_RESOURCES = ("AWS::EC2::NatGateway", "aws_nat_gateway")
SPOT_SETTINGS = ("capacityType: SPOT", "CapacityType: SPOT", "spot: true", '= "SPOT"', "- spot\n")


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        is_exhaustive = metafunc.config.getoption("exhaustive")
        # These have each kind of network, and the last one has manifests.
        metafunc.parametrize("seed", range(24) if is_exhaustive else [1, 2, 3])


@pytest.fixture
def answers(seed, tmp_path):
    return draw_answers(seed, tmp_path, with_manifests=seed % 4 == 3)


def get_total(result):
    return result.proposals.recommended.evaluation.bill.total


def open_design(design):
    """Open a design as the wizard does."""
    context = get_context()
    return Session(
        design, context.evaluate, catalog=context.catalog, rules=context.rules, keeps_answers=True
    )


@pytest.mark.long
def test_every_offered_design_and_its_exported_files_meet_every_goal(answers, tmp_path):
    proposals = propose(answers).proposals.fitting
    assert proposals
    for number, proposal in enumerate(proposals):
        evaluation = get_context().evaluate(proposal.design)
        assert all(requirement.met for requirement in list_requirements(evaluation))
        assert not evaluation.findings.count(Severity.ERROR)
        check_exported_files(proposal.design, answers, tmp_path / str(number))
        for target in list_platform_targets(proposal.design):
            result = api.export(api.load(proposal.design, get_context()), target)
            assert [finding.rule for finding in result.refused] == [], target


def check_exported_files(design, answers, folder):
    """Read the files again as an existing cluster, which knows nothing of the goals."""
    result = api.export(api.load(design, get_context()), design.provisioner.tool.value)
    assert result.refused == ()
    for name, text in result.files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    built = api.load(folder, get_context()).design
    files = "\n".join(text for name, text in result.files.items() if not name.endswith(".md"))
    allowed = {"public": None, "private": {INTERNET_EGRESS}, "isolated": set()}[answers["network"]]
    if allowed is not None:
        # The ingress load balancer is created by a Kubernetes object, and not by the tool.
        assert list_internet_exposures(built).keys() - {"load_balancing.scheme"} <= allowed
        assert not re.search(r"(?i)scheme\W+internet-facing", files)
    if answers["network"] == "isolated":
        assert not any(resource in files for resource in NAT_RESOURCES)
    if not answers["spot"]:
        assert not any(pool.spot_percent for pool in built.nodes.pools)
        assert not any(setting in files for setting in SPOT_SETTINGS)
    assert not (answers["control_plane_access"] and built.control_plane.managed)
    if design.goals.survive_zone_loss and design.goals.capacity_after_zone_loss != "wait":
        has_node_pools = design.autoscaling.engine in ("karpenter", "auto-mode")
        assert ("# Part: placeholder-pods\n" in files) == has_node_pools
        minimums = [sum(pool.min for pool in d.nodes.pools) for d in (built, design)]
        assert has_node_pools or minimums[0] >= minimums[1]


@pytest.mark.long
def test_the_recommended_design_is_final_for_every_question(answers):
    departures = open_design(propose(answers).recommended).list_departures()
    assert [(d.decision.id, d.recommendation.label) for d in departures] == []


@pytest.mark.long
def test_deriving_a_saved_design_again_changes_nothing(answers):
    for design in propose(answers).designs.values():
        saved = read_design(write_design(design), "saved")
        assert saved == design
        accepted = open_design(saved).find_best_design(keep_answers=True)
        assert (accepted.design, accepted.applied) == (design, ())


def draw_edits(seed, answers):
    """Return wizard answers, and the arguments of ``propose`` that state the same."""
    luck = random.Random(seed)
    edits = {
        "environment": ("environment", luck.choice(["production", "staging", "development"])),
        "region": ("region", luck.choice(["us-east-2", "eu-west-1", "ap-northeast-1"])),
        "peak-factor": ("peak_factor", luck.choice([1, 2])),
        "graviton": ("graviton", True),
        "tool": ("tool", "kops" if answers["tool"] == "kops" else luck.choice(["eksctl", "kops"])),
    }
    if "pods" in answers:
        edits["pods"] = ("pods", round(4 * 500 ** luck.random()))
    chosen = luck.sample(sorted(edits), 3)
    return [(question, edits[question][1]) for question in chosen], dict(map(edits.get, chosen))


@pytest.mark.long
def test_editing_in_any_order_gives_the_design_of_starting_with_the_answers(answers, seed):
    edits, arguments = draw_edits(seed, answers)
    start, expected = propose(answers).recommended, propose(answers, **arguments).recommended
    for order in (edits, edits[::-1]):
        wizard = open_design(start)
        for question, value in order:
            wizard.answer(get_question(question), value)
        assert list_differences(wizard.design, expected) == ()


@pytest.mark.long
def test_architecture_answers_give_the_same_design_in_any_order(answers):
    edits = [("zone-count", 2), ("load-balancer", "nlb"), ("cni", "calico"), ("flow-logs", False)]
    start, results = propose(answers).recommended, []
    for order in (edits, edits[::-1]):
        wizard = open_design(start)
        for question, value in order:
            wizard.answer(get_question(question), value)
        results.append(wizard.design)
    assert results[0] == results[1]
    assert (len(results[0].placement.zones), results[0].network.cni) == (2, "calico")


def list_differences(design, other):
    return paths.list_changed_fields(remove_record(design), remove_record(other))


@pytest.mark.long
def test_ingress_and_traffic_never_change_the_platform(answers):
    design = propose(answers).recommended
    wizard = open_design(design)
    rows = [*wizard.advise(get_question("ingress")).rows]
    rows.append(wizard.preview(get_question("east-west-traffic"), 100_000))
    platforms = {summarize(row.design)["platform"] for row in rows if row.design}
    assert platforms == {summarize(design)["platform"]}


@pytest.mark.long
def test_the_platform_changes_at_most_once_from_10_to_5000_pods(answers):
    totals = {key: value for key, value in answers.items() if key != "manifests"}
    wizard = open_design(propose(totals, pods=10).recommended)
    platforms = []
    for pods in (10, 15, 20, 30, 45, 60, 90, 100, 150, 300, 600, 1_500, 5_000):
        wizard.answer(get_question("pods"), pods)
        platforms.append(summarize(wizard.design)["platform"])
    assert sum(one != other for one, other in pairwise(platforms)) <= 1


def assert_never_much_cheaper(totals):
    for less, more in pairwise(totals):
        assert more >= less * Decimal("0.95"), totals


@pytest.mark.long
def test_more_load_never_costs_much_less(answers):
    if "manifests" in answers:
        results = [propose(answers, peak_factor=factor) for factor in (1, 2)]
    else:
        pods = answers["pods"]
        results = [propose(answers, pods=count) for count in (pods, pods + 1, pods * 5 // 4 + 1)]
    assert_never_much_cheaper([get_total(result) for result in results])


@pytest.mark.long
def test_a_higher_level_or_a_further_scenario_never_costs_much_less(answers):
    totals = [
        get_total(propose(answers, zone_capacity=level)) for level in ("wait", "normal", "peak")
    ]
    assert_never_much_cheaper(totals)
    stricter = propose(answers, zone_capacity="wait", required_scenarios=["no-launches"])
    assert_never_much_cheaper([totals[0], get_total(stricter)])


@pytest.mark.parametrize(("fewer", "more"), [({"pods": 2_499}, {"pods": 2_500}),
    ({"pods": 300, "peak_factor": 1.9}, {"pods": 300, "peak_factor": 2})])  # fmt: skip
@pytest.mark.long
def test_no_threshold_changes_the_platform(fewer, more):
    smaller, larger = propose(fewer), propose(more)
    assert summarize(smaller.recommended) == summarize(larger.recommended)


@pytest.mark.long
def test_the_five_questions_lead_to_the_design_of_propose(answers):
    design = propose(answers).recommended
    start = build_answers(
        Environment(answers["environment"]),
        answers.get("pods", 1),
        None,
        answers["region"],
        NetworkAccess(answers["network"]),
        manifests=str(*answers.get("manifests", [""])),
        tool=answers["tool"] and Tool(answers["tool"]),
        peak_factor=answers["peak_factor"],
        spot=answers["spot"],
        graviton=answers["graviton"],
    )
    suggested = suggest_designs(start, get_context().judgement).designs[0].evaluation.design
    assert summarize(suggested) == summarize(design)


@pytest.mark.parametrize("pods", [20, 60, 600])
@pytest.mark.long
def test_the_same_needs_give_the_same_design_from_presets_with_node_groups_or_karpenter(pods):
    needs = {"pods": pods, "cpu-requests": pods / 5, "memory-requests": pods * 0.4}
    results = []
    for name in ("eks-standard", "spot-saver"):
        preset = presets.load(name)
        # A commitment, the root volume and the tool are needs too, in which the presets differ.
        same = {f"nodes.pools[{pool.name}].purchase": "on-demand" for pool in preset.nodes.pools}
        same |= {f"nodes.pools[{pool.name}].root.size_gib": 80 for pool in preset.nodes.pools}
        cluster = api.load(paths.replace(preset, same), get_context())
        answers = needs | {"zone-loss-capacity": "normal", "tool": "cloudformation"}
        results.append(summarize(api.recommend(cluster, answers=answers).design))
    assert results[0] == results[1]
