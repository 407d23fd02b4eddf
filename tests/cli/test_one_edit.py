"""The same change gives the same design by every route, and changes only what depends on it."""

import random
from functools import cache
from pathlib import Path

import pytest

from advisor import api, decisions, presets
from advisor.decisions.lookup.typed_values import format_answer
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields, remove_record
from advisor.model.documents.document import read_design, write_design
from advisor.recommend.answers.applying import get_question
from advisor.recommend.layouts import uses_spot
from advisor.session import Session
from tests.unit.recommend.edits.test_edit_properties import list_fixes
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose

pytestmark = pytest.mark.slow

STORED = Path(__file__).parents[1] / "released" / "derived"
RELATED = [("zone-count", 2), ("nat", "single"), ("zone-loss-capacity", "peak"), ("pods", 90)]
UNRELATED = [("waf", "block"), ("log-retention", 365), ("flow-logs", False)]
DECISIONS = (
    "control_plane.managed", "provisioner.tool", "placement.zones", "network.nat.mode",
    "network.node_subnets", "autoscaling.engine", "goals.capacity_after_zone_loss", "nodes.pools",
)  # fmt: skip


@cache
def recommend(pods, budget=None, **needs):
    return propose({"pods": pods, "region": "us-east-1", "budget_usd": budget} | needs).recommended


def open_wizard(design, **options):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=True, **options)


def read(file):
    return read_design(file.read_bytes(), file.name)


def list_differences(design, other):
    return paths.list_changed_fields(remove_record(design), remove_record(other))


@pytest.fixture
def file(run, tmp_path, kind, has_budget):
    """Return the file of a design of this kind."""
    path = tmp_path / "shop.yaml"
    if kind == "stored":
        design = read(STORED / ("databases-on-spot.yaml" if has_budget else "part-time.yaml"))
    elif kind == "preset":
        budget = {"goals.monthly_budget_usd": 1_500 if has_budget else None}
        design = paths.replace(presets.load("eks-standard"), budget)
    else:
        design = recommend(60, 750 if has_budget else None)
    path.write_text(write_design(design), encoding="utf-8")
    if kind != "folder":
        return path
    assert run("export", "cloudformation", str(path), "-o", f"{tmp_path}/infra/").code == 0
    return tmp_path / "infra" / "cluster.design.yaml"


@pytest.mark.long
@pytest.mark.parametrize("seed", range(6))
@pytest.mark.parametrize("has_budget", [False, True])
@pytest.mark.parametrize("kind", ["new", "stored", "preset", "folder"])
def test_every_route_gives_the_same_design(run, file, kind, has_budget, seed):
    luck = random.Random(f"{kind} {has_budget} {seed}")
    related = [each for each in RELATED if get_question(each[0]).applies(read(file))]
    for question_id, value in (luck.choice(UNRELATED), luck.choice(related)):
        before, question = read(file), get_question(question_id)
        wizard = open_wizard(before)
        patch = decisions.build_offered_answer_patch(question, value, before)
        as_fix, row = wizard.preview_edit(patch), wizard.preview(question, value)
        cluster = api.load(str(file), context=get_context())
        by_api = api.recommend(cluster, answers={question_id: value}, keep_answers=True).design
        answer = f"{question_id}={format_answer(value)}"
        result = run("ask", str(file), "--answer", answer, "--recommended", "--keep-answers")
        assert result.code == 0, result.err
        wizard.answer(question, value)

        after = wizard.design
        assert list_differences(after, row.design) == list_differences(after, as_fix) == (), answer
        # A preset has no record, so these flags also count its nodes again.
        counted = wizard.find_best_design(keep_answers=True).design if kind == "preset" else after
        assert list_differences(counted, read(file)) == (), answer
        assert list_differences(counted, by_api) == (), answer
        if (question_id, value) in UNRELATED:
            assert [p for p in DECISIONS if paths.get(before, p) != paths.get(after, p)] == []
        wizard.answer(question, decisions.get_answer(question, before))
        assert list_differences(before, wizard.design) == (), answer


@pytest.mark.long
@pytest.mark.parametrize("needs", [{}, {"tool": "kops"}, {"budget": 1_300}], ids=str)
def test_three_azs_are_the_same_in_design_and_in_problems(needs):
    wizard, question = open_wizard(recommend(100, **needs)), get_question("zone-count")
    wizard.answer(question, 1)
    one_az, answered = wizard.design, wizard.preview(question, 3).design
    fixed = next(f.result for f in list_fixes(wizard) if len(f.result.placement.zones) == 3)
    assert list_differences(answered, fixed) == ()
    wizard.replace(fixed, "Fix")
    wizard.answer(question, 1)
    assert list_differences(one_az, wizard.design) == ()


@pytest.mark.long
def test_an_alternative_is_the_answer_that_it_stands_for():
    found = propose({"pods": 60, "budget_usd": 1_000}).proposals
    wizard = open_wizard(found.recommended.design)
    assert len(found.best_by_platform) == 4
    for other in found.best_by_platform:
        question = get_question(
            "autoscaler" if other.design.control_plane.managed else "control-plane"
        )
        row = wizard.preview(question, decisions.get_answer(question, other.design))
        assert list_differences(row.design, other.design) == ()


def test_databases_end_the_spot_of_a_budget_until_they_are_removed():
    before, question = recommend(60, 750), get_question("runs")
    wizard = open_wizard(before)
    edit = wizard.prepare_answer(question, ["databases"])
    assert (uses_spot(before), uses_spot(edit.design)) == (True, False)
    assert edit.notes == ("The design no longer uses Spot Instances.",)
    wizard.commit(edit, "Databases")
    wizard.answer(question, [])
    assert list_differences(before, wizard.design) == ()


@pytest.mark.long
def test_production_ends_what_only_development_may_give_up():
    before = recommend(20, 200, environment="development")
    wizard, question = open_wizard(before), get_question("environment")
    assert (before.control_plane.managed, before.network.node_subnets) == (False, "public")
    wizard.answer(question, "production")
    assert (wizard.design.control_plane.managed, wizard.design.network.node_subnets) == (
        True,
        "private",
    )
    wizard.answer(question, "development")
    assert list_differences(before, wizard.design) == ()


@pytest.mark.long
def test_the_fix_command_leaves_the_counts_derived_and_keeps_comments(run, tmp_path):
    file = tmp_path / "shop.yaml"
    file.write_text(write_design(recommend(60)), encoding="utf-8")
    run("ask", str(file), "--answer", "pods=75", "--no-input")
    file.write_text(f"# Our shop\n{file.read_text(encoding='utf-8')}", encoding="utf-8")
    result = run("fix", str(file), "--rule", "AZ-006")
    assert result.code == 0, result.out + result.err
    assert list_differences(read(file), recommend(75)) == ()
    assert not any(path.startswith("nodes.") for path in list_given_fields(read(file)))
    assert file.read_text(encoding="utf-8").startswith("# Our shop")


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "amounts"), [("part-time", (5000, 5001)), ("databases-on-spot", (950,))]
)
def test_a_budget_that_asks_for_nothing_new_leaves_stored_nodes(run, tmp_path, name, amounts):
    file = tmp_path / "shop.yaml"
    file.write_bytes((STORED / f"{name}.yaml").read_bytes())
    nodes = read(file).nodes
    for usd in amounts:
        assert (
            run("ask", str(file), "--answer", f"budget={usd}", "--keep-answers", "--no-input").code
            == 0
        )
        assert read(file).nodes == nodes


@pytest.mark.long
def test_a_fix_that_adds_the_spare_nodes_answers_the_capacity_level():
    counts = {"nodes.pools[0].min": 6, "nodes.pools[0].desired": 6}
    fixed = open_wizard(recommend(60, 950)).preview_edit(counts)
    assert (fixed.nodes, fixed.goals.capacity_after_zone_loss) == (recommend(60).nodes, "normal")
    assert not any(path.startswith("nodes.") for path in fixed.origin.given)


@pytest.mark.long
def test_a_platform_stays_if_later_concessions_are_enough():
    design = recommend(100, 560, hours_per_week=60, survive_zone=False, region="eu-central-1")
    assert (design.autoscaling.engine, uses_spot(design)) == ("karpenter", True)
