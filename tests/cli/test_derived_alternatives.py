"""Every command describes the alternatives of a derived design alike."""

import json
import re
from decimal import Decimal

import pytest
import yaml

from advisor import api
from advisor.actions.new_design import suggest_designs
from advisor.model.documents.document import read_design, write_design
from advisor.model.vocabulary import Environment, NetworkAccess
from advisor.report.layout.screen import Screen
from advisor.report.new_design import label_suggestion
from advisor.report.summary.proposals import summarize_proposals
from tests.support.new_design import build_answers
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose

NEEDS = {"pods": 60, "region": "us-east-1"}


@pytest.fixture(scope="module")
def proposed():
    return propose(NEEDS)


def save(design, path):
    path.write_text(write_design(design), encoding="utf-8")
    return str(path)


def list_points(run, *arguments):
    data = json.loads(run("explore", *arguments, "--format", "json").out)
    return [point for front in data["fronts"] for point in front["points"]]


@pytest.mark.long
def test_explore_lists_the_designs_of_propose_at_their_prices(run, proposed, tmp_path):
    points = list_points(run, save(proposed.recommended, tmp_path / "shop.yaml"))
    others = [proposal for proposal in proposed.proposals.fitting if not proposal.reason]
    on_kops = propose(NEEDS, tool="kops").proposals.recommended
    expected = {proposal.evaluation.bill.total for proposal in (*others, on_kops)}
    assert {Decimal(point["monthly_usd"]) for point in points} == expected
    assert not any(path.startswith("origin") for point in points for path in point["changes"])


@pytest.mark.long
def test_a_taken_design_keeps_the_answer_that_sets_it_apart(run, proposed, tmp_path):
    file, taken = save(proposed.recommended, tmp_path / "shop.yaml"), tmp_path / "taken.yaml"
    for point in list_points(run, file):
        taken.unlink(missing_ok=True)
        assert run("explore", file, "--take", str(point["number"]), "-o", str(taken)).code == 0
        before = read_design(taken.read_bytes(), taken.name)
        assert run("ask", str(taken), "--recommended", "--keep-answers").code == 0
        assert read_design(taken.read_bytes(), taken.name) == before


@pytest.mark.long
def test_explore_offers_no_spot_to_a_design_that_rules_it_out(run, tmp_path):
    file = save(propose(NEEDS, spot=False).recommended, tmp_path / "shop.yaml")
    text = run("explore", file).out
    assert ("Auto Mode" in text, "Spot" in text) == (True, False)


@pytest.mark.slow
def test_compare_counts_the_nodes_of_all_groups_in_one_row(run, proposed, tmp_path):
    cheapest = save(proposed.proposals.fitting[0].design, tmp_path / "cheapest.yaml")
    text = run("compare", save(proposed.recommended, tmp_path / "shop.yaml"), cheapest).out
    assert re.search(r"\nNodes +6 x \S+ +6 x \S+, 50% Spot", text)
    assert not re.search(r"(?m)^\w+ node count  |Desired node count", text)


@pytest.mark.long
def test_a_new_spot_node_pool_falls_back_to_on_demand():
    design = propose(NEEDS, environment="development", hours_per_week=40).recommended
    files = api.export(api.load(design, get_context()), "terraform").files
    documents = yaml.safe_load_all(files["proposal-karpenter.yaml"])
    pools = [document for document in documents if document and document["kind"] == "NodePool"]
    assert pools
    for pool in pools:
        values = {r["key"]: r["values"] for r in pool["spec"]["template"]["spec"]["requirements"]}
        assert values["karpenter.sh/capacity-type"] == ["spot", "on-demand"]


@pytest.mark.slow
def test_propose_shows_the_price_of_the_spare_nodes(proposed):
    text = " ".join(summarize_proposals(proposed, Screen(), name=None).split())
    spare = int(re.search(r"Spare nodes for an AZ outage[^$]* \$(\d+) ", text)[1])
    # 2 of the 6 nodes, each $126 for the instance and under $25 for its volume and fees
    assert 2 * 126 < spare < 2 * 151


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "answer"),
    [
        ("Self-managed with kops", "control-plane=false"),
        ("EKS Auto Mode", "autoscaler=auto-mode"),
        ("EKS with node groups", "autoscaler=cluster-autoscaler"),
    ],
)
def test_every_command_has_the_price_of_the_first_screen(run, name, answer):
    needs = build_answers(Environment.PRODUCTION, 200, None, "us-east-1", NetworkAccess.PUBLIC)
    found = suggest_designs(needs, get_context().judgement)
    totals = {label_suggestion(d, found)[0]: d.evaluation.bill.total for d in found.designs}
    total, ask = totals[name], ("ask", "p-recommended", "--answer", answer)
    table = run("propose", "--pods", "200", "--region", "us-east-1", "--name", "p").out
    assert re.search(rf"\n{name} +\${total:,.0f} ", table)
    assert total in {Decimal(point["monthly_usd"]) for point in list_points(run, "p-recommended")}
    assert f"${total:,}/month" in run(*ask, "--name", "alone", "--no-input").err
    assert f"${total:,}/month" in run(*ask, "--name", "other", "--recommended").err
    assert f"${total:,.0f} #" in run("compare", "p-recommended", "other").out


@pytest.mark.long
def test_explore_in_the_own_region_lists_the_same_designs(run, proposed, tmp_path):
    path = save(proposed.recommended, tmp_path / "shop.yaml")
    assert list_points(run, path, "--region", "us-east-1") == list_points(run, path)
