"""A part of the picture leads to the question that decides it."""

import pytest

from advisor import presets
from advisor.report.architecture import describe_architecture
from advisor.tui.picture import build_picture, render_picture
from advisor.tui.picture.part_questions import locate_part_question
from advisor.tui.picture.targets import TARGET
from advisor.tui.widgets.question_pane import QuestionPane
from tools.wizard_screen import screen_segments, wait_until_idle


@pytest.mark.parametrize(
    ("preset", "text", "expected"),
    [
        ("ha-kops", "eu-central-1b", ("zone-count", None)),
        ("ha-kops", "Ingress", ("load-balancer", None)),
        ("ha-kops", "API endpoint", ("api-scheme", None)),
        ("ha-kops", "NAT", ("nat", None)),
        ("ha-kops", "Control plane", ("control-plane-count", None)),
        ("ha-kops", "etcd stacked", ("etcd-topology", None)),
        ("ha-kops", "workers", ("pools", "workers")),
        ("ha-kops", "Cilium", ("cni", None)),
        ("ha-kops", "Cluster Autoscaler", ("autoscaler", None)),
        ("ha-kops", "S3", None),
        ("ha-kops", "Total", None),
        ("eks-standard", "Control plane", ("control-plane", None)),
        ("spot-saver", "system", ("pools", "system")),
    ],
)
def test_the_text_of_a_part_leads_to_its_question(judge, preset, text, expected):
    design = presets.load(preset)
    lines = render_picture(build_picture(describe_architecture(judge(design))), 116, 50)
    line = next(line for line in lines if text in line.plain)
    marks = [s for s in line.spans if s.start <= line.plain.index(text) < s.end]
    keys = [span.style.meta[TARGET] for span in marks if not isinstance(span.style, str)]
    found = locate_part_question(keys[0], design) if keys else None
    assert (found and found[0][1:]) == expected


@pytest.mark.parametrize(
    ("key", "question"),
    [("cluster:eu-west-1", "region-mode"), ("other-node-groups", "pools"), ("nodes:new", "pools")],
)
def test_a_part_that_is_not_in_the_design_by_name_has_a_question(key, question):
    location, _ = locate_part_question(key, presets.load("ha-kops"))
    assert (location.decision_id, location.pool) == (question, None)


def find_place(screen, text):
    lines = screen.splitlines()
    y = max(at for at, line in enumerate(lines) if text in line)
    return lines[y].index(text) + 2, y


def read_backgrounds(app, y):
    return [style.bgcolor for row, _, style in screen_segments(app) if row == y]


@pytest.mark.long
async def test_the_pointer_highlights_a_part_and_a_click_opens_its_question(wizard):
    app = wizard()
    async with app.run_test(size=(120, 40)) as pilot:
        screen = await wait_until_idle(pilot)
        nat, total = find_place(screen, "│ NAT"), find_place(screen, "│ Total")
        plain = read_backgrounds(app, nat[1])
        await pilot.hover(offset=nat)
        assert "Click to open NAT gateways" in await wait_until_idle(pilot)
        assert read_backgrounds(app, nat[1]) != plain
        await pilot.hover(offset=total)
        await pilot.click(offset=total)
        assert await wait_until_idle(pilot) == screen
        assert read_backgrounds(app, nat[1]) == plain
        await pilot.click(offset=nat)
        await wait_until_idle(pilot)
        assert app.screen.query_one(QuestionPane).current.key == "nat"
        await pilot.press("2")
        await pilot.click(offset=find_place(await wait_until_idle(pilot), "│ workers"))
        assert "Esc Back to Problems" in await wait_until_idle(pilot)
        assert app.screen.query_one(QuestionPane).current.key == "pools"
