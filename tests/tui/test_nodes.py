"""The Nodes screen: its figures, its reasons and the edits of node groups."""

import pytest

from advisor import api, presets
from advisor.model import paths
from advisor.model.imported.unknown_inputs import WORKLOAD_SIZE_FIELDS
from advisor.recommend.group_edits import can_remove_node_group, copy_node_group
from advisor.session import Session
from advisor.sizing.node_split import Shares
from advisor.tui.decision.state import DecisionState
from advisor.tui.nodes.question import build_nodes_question, iter_type_previews
from advisor.tui.nodes.wording import list_group_cells
from advisor.tui.questions.node_groups import build_node_group_selector, get_selected_node_group
from advisor.tui.screens.decide.node_group_form import NodeGroupForm
from advisor.tui.widgets.node_bars import render_bar
from advisor.tui.widgets.nodes_layout import NodesLayout
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_until_idle

SMALL = (80, 24)
WORKERS = {"name": "workers", "kind": "managed-node-group", "instance_types": ["m6i.xlarge"]}
GPU = WORKERS | {"name": "gpu", "instance_types": ["g5.xlarge"]}
SYSTEM = WORKERS | {"name": "system"}


def build_design(*groups, vcpus=20, gib=40):
    requests = {"workload.cpu_requests_vcpus": vcpus, "workload.memory_requests_gib": gib}
    changes = {"nodes.pools": list(groups), "workload.pods": 100, **requests}
    return paths.replace(
        presets.load("eks-standard"), changes | {"network.prefix_delegation": False}
    )


@pytest.fixture
def build_screen(judge):
    def build(design, name=None):
        session = Session(design, judge, keeps_answers=True)
        outline = build_node_group_selector(design, get_selected_node_group(design, name))
        return session, build_nodes_question(outline, session)

    return build


def read_text(question, state=None):
    state = state or DecisionState()
    return " ".join(line.text.plain for line in NodesLayout(question, state, 76, 18).draw(state))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("vcpus", "gib", "expected"),
    [
        (100, 100, "3 average pods, limited by CPU"),
        (10, 400, "3 average pods, limited by memory"),
        (1, 1, "52 average pods, limited by its ENI IP addresses"),  # 58, less 6 DaemonSets
        (500, 100, "No pod of this group fits"),
    ],
)
def test_the_scarcest_resource_is_named_and_the_parts_add_up(build_screen, vcpus, gib, expected):
    _, question = build_screen(build_design(WORKERS, vcpus=vcpus, gib=gib))
    assert expected in read_text(question)
    node = next(option.node for option in question.options.values() if option.is_current)
    assert [sum(node.split_resource(r)) for r in ("cpu", "memory", "pods")] == [4000, 16384, 58]


def test_each_part_of_a_bar_shows_without_color():
    assert render_bar(Shares(970, 10, 10, 10), 10).plain == "███████▒#·"
    assert render_bar(Shares(0, 1, 0, 9), 10).plain == "▒·········"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("group", "expected"),
    [
        (GPU, "without pods"),
        (WORKERS | {"name": "batch", "taints": [{"key": "batch"}]}, "without pods"),
        (SYSTEM, "its share of the add-ons"),
        ({"name": "serverless", "kind": "fargate"}, "no instance type to choose"),
        (WORKERS | {"name": "next", "instance_types": ["m99.large"]}, "unknown"),
    ],
)
def test_a_group_whose_pods_are_unknown_has_no_cost_per_pod(build_screen, group, expected):
    text = read_text(build_screen(build_design(WORKERS, group), group["name"])[1])
    assert expected in text
    assert "Per pod" not in text


@pytest.mark.parametrize(
    ("group", "assumed", "expected"),
    [
        ({"kind": "fargate"}, (), "? pods Fargate On-Demand ?"),
        ({"spot_percent": 50}, ("desired",), "Partly Spot ?"),
        ({"spot_percent": 50, "min": 0, "desired": 0}, (), "Partly Spot $0/mo"),
        ({}, ("instance_types",), 'do not show the instance types of "workers"'),
        ({"kind": "auto-mode"}, ("instance_types",), 'Auto Mode picks the nodes of "workers"'),
    ],
)
def test_an_imported_group_shows_no_assumed_figure(build_screen, group, assumed, expected):
    fields = (*WORKLOAD_SIZE_FIELDS, *(f"nodes.pools[workers].{each}" for each in assumed))
    design = build_design(WORKERS | group)
    origin = design.origin.model_copy(update={"assumed": dict.fromkeys(fields)})
    _, question = build_screen(design.model_copy(update={"origin": origin}))
    assert expected in " ".join(read_text(question).split())


def test_the_workers_come_first_and_the_last_ones_stay(build_screen, catalog):
    design = build_design(SYSTEM, GPU, WORKERS)
    _, question = build_screen(design)
    assert [group.name for group in question.groups] == ["workers", "gpu", "system"]
    assert question.pool == "workers"
    assert [can_remove_node_group(design, g, catalog) for g in question.groups] == [
        False,
        True,
        True,
    ]


def test_every_row_can_be_reached_in_a_small_pane(build_screen):
    _, question = build_screen(build_design(*(WORKERS | {"name": f"g{n}"} for n in range(12))))
    layout = NodesLayout(question, DecisionState(), 56, 12)
    for cursor in range(len(question.choices)):
        lines = layout.draw(DecisionState(cursor=cursor))
        assert cursor in {line.option for line in lines}
        assert len(lines) == 12
        assert max(line.text.cell_length for line in lines) <= 56


def test_the_nodes_that_karpenter_runs_on_stay(build_screen):
    assert "remove" not in build_screen(presets.load("spot-saver"), "system")[1].group_actions


def test_the_newer_generation_is_among_the_nearest_types(build_screen):
    group = WORKERS | {"architecture": "arm64", "instance_types": ["m6g.xlarge"]}
    labels = {choice.label for choice in build_screen(build_design(group))[1].choices}
    assert {"m7g.xlarge", "m6g.large", "m6g.2xlarge", "c6g.xlarge", "r6g.xlarge"} <= labels


def test_a_copy_of_a_node_group_with_the_longest_name_gets_a_valid_one():
    design = build_design(WORKERS | {"name": "w" * 63})
    assert len(copy_node_group(design.nodes.pools[0], design).name) < 63


@pytest.mark.long
@pytest.mark.parametrize("pods", [30, 100, 600])
def test_each_type_that_looks_cheaper_than_the_recommended_one_has_a_reason(build_screen, pods):
    for proposal in api.propose(pods=pods).proposals.fitting:
        session, question = build_screen(proposal.design)
        *_, previews = iter_type_previews(session, question)
        best = question.options[previews.recommended]
        assert best.is_current
        for position, option in question.options.items():
            row = previews.rows[position]
            if option.node.usd_per_pod < best.node.usd_per_pod or row.change_usd < 0:
                assert position in previews.drawbacks, option.node.instance.name
            group = get_selected_node_group(row.design, question.pool)
            assert group.instance_categories == best.group.instance_categories
            on_demand_vcpus = best.group.on_demand_base * best.node.instance.vcpus
            assert group.on_demand_base * option.node.instance.vcpus >= on_demand_vcpus
        assert "…" not in read_text(question, DecisionState(previews=previews))


async def open_nodes(pilot, *keys):
    pilot.app.screen.jump("nodes.pools")
    for key in keys:
        await wait_until_idle(pilot)
        await pilot.press(key)
    return await wait_until_idle(pilot)


async def submit_form(pilot, **texts):
    for name, text in texts.items():
        pilot.app.screen.query_one(f"#field-pool-{name}").value = text
    await pilot.press("enter")
    return await wait_until_idle(pilot)


@pytest.mark.long
async def test_enter_on_arrival_continues_and_changes_nothing(wizard):
    app = wizard("spot-saver")
    async with app.run_test(size=SMALL) as pilot:
        assert "● workers" in await open_nodes(pilot)
        await pilot.press("enter")
        assert "Cluster name" in await wait_until_idle(pilot)
        assert app.work.is_saved


@pytest.mark.long
async def test_the_form_rejects_bad_values_and_applies_good_ones_as_one_edit(wizard):
    app = wizard("eks-standard")
    good = {"name": "web", "types": "m7g.xlarge", "min": "4", "max": "40", "spot": "100"}
    good |= {"labels": "team=web", "taints": "web=true:NoSchedule"}
    async with app.run_test(size=SMALL) as pilot:
        before = app.work.design
        await open_nodes(pilot, "right")
        for bad in (
            {"name": "[b]Web"},
            {"name": ""},
            {"types": ""},
            {"types": "m7g.xlarg"},
            {"types": "m7g.xlarge, m6i.xlarge"},
            {"min": "50"},
            {"max": "4.5"},
            {"spot": "101"},
            {"taints": "a=b:Never"},
        ):
            assert "✖" in await submit_form(pilot, **good | bad)
            assert isinstance(app.screen, NodeGroupForm), bad
            assert app.work.design == before
        assert "● web" in await submit_form(pilot, **good)
        (web,) = app.work.design.nodes.pools
        assert (web.min, web.max, web.spot_percent, web.architecture) == (4, 40, 100, "arm64")
        assert (web.labels, web.taints[0].key) == ({"team": "web"}, "web")
        await pilot.press("u")
        assert app.work.design == before


@pytest.mark.slow
async def test_a_group_is_duplicated_and_removed_but_not_the_last(wizard):
    app = wizard("ha-kops")
    async with app.run_test(size=SMALL) as pilot:
        before = app.work.design.nodes
        assert "● workers-2" in await open_nodes(pilot, "home", "down", "space", "d", "enter")
        assert "x remove" not in await open_nodes(pilot, "x", "x")
        assert app.work.design.nodes == before


def test_a_group_costs_what_the_picture_shows_without_guardduty():
    design = presets.load("eks-standard")
    watched, plain = (
        get_context().evaluate(paths.replace(design, {"security.runtime_monitoring": is_on}))
        for is_on in (True, False)
    )
    assert watched.bill.total > plain.bill.total
    group = design.nodes.pools[0]
    cells = [list_group_cells(group, each, is_wide=True) for each in (watched, plain)]
    assert cells[0] == cells[1]
