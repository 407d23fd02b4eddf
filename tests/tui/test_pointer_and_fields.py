"""What is typed or clicked on the Design tab is the answer, and the screen stays where it is."""

# ruff: noqa: F811 - the tests take an imported fixture

import re

import pytest

from advisor.tui.decision.scrolling import find_visible_rows
from advisor.tui.widgets.footer import MAX_KEYS
from tests.tui.test_export_form import propose, start  # noqa: F401 - a fixture
from tests.unit.recommend.sessions import open_proposal
from tools.wizard_screen import wait_until_idle


async def open_question(user, question):
    user.app.screen.open_question(question)
    user.app.screen.take_focus()
    return await wait_until_idle(user.pilot)


def find_line(screen, text):
    return next(at for at, line in enumerate(screen.splitlines()) if text in line)


@pytest.mark.parametrize(
    ("cursor", "visible", "first"),
    [(10, (), 8), (0, (), 0), (19, (), 15), (8, range(8, 13), 8), (12, range(8, 13), 8),
     (13, range(8, 13), 9), (7, range(8, 13), 7)],
)  # fmt: skip
def test_a_list_opens_around_its_cursor_and_scrolls_only_at_its_edges(cursor, visible, first):
    assert find_visible_rows(range(20), cursor, 5, visible) == range(first, first + 5)


@pytest.mark.long
async def test_a_field_that_enter_leads_to_takes_the_digits_of_the_tabs(start):
    async with start(propose()) as user:
        await open_question(user, "etcd-topology")
        await user.press("enter", then="VPC's CIDR")
        await user.pilot.press(*"34.21.0.0/16", "enter")
        assert user.app.work.design.network.vpc_cidr == "34.21.0.0/16"


@pytest.mark.long(except_first=True)
@pytest.mark.slow
@pytest.mark.parametrize(("question", "label"), [("zone-count", "2 AZs"), ("region", "eu-west-3")])
async def test_one_click_selects_and_the_row_stays_under_the_pointer(start, question, label):
    async with start(propose()) as user:
        await user.pilot.resize_terminal(120, 40)
        line = find_line(await open_question(user, question), f"○ {label}")
        await user.click(f"○ {label}")
        assert find_line(await wait_until_idle(user.pilot), f"● {label}") == line


@pytest.mark.long
async def test_the_kops_route_has_one_footer_and_no_empty_stop(start):
    async with start(propose()) as user:
        screen, stops, footers = await open_question(user, "zone-count"), [], set()
        while user.app.screen.look.view != "export":
            stops.append(user.app.screen.query_one("#questions").current.key)
            keys = re.split(" {2,}", screen.splitlines()[-1])
            assert len(keys) <= MAX_KEYS == 8
            footers.add(" ".join(keys).removeprefix("2 Problems "))  # an input takes the digit
            screen = await user.press("enter")
    assert stops[:4] == ["zone-count", "control-plane-count", "etcd-topology", "vpc-range"]
    assert not {"api-ranges", "api-scheme", "roles"} & set(stops)
    assert footers == {"/ Find u Undo s Save c Compare ? Help q Quit ⏎ Continue"}


@pytest.mark.slow
async def test_the_list_marks_what_an_option_and_then_the_answer_change(start):
    async with start(open_proposal(tool="kops", pods=60).design) as user:
        await open_question(user, "cni")
        screen = await user.press("down", then="Answers (3 changed)")
        assert "Preview" in screen.splitlines()[0]
        await user.pilot.resize_terminal(200, 55)
        screen = await wait_until_idle(user.pilot)
        assert re.search("CNI +→ Calico", screen)
        assert screen.count("excluding") == 1
        await user.press("enter", then="→ Gateway API with Envoy", without="→ Calico")
        await user.press("enter", without="→ Gateway API with Envoy")


@pytest.mark.slow
async def test_a_key_in_the_border_can_be_clicked_and_unavailable_options_share_a_line(start):
    async with start(propose("eksctl")) as user:
        screen = await open_question(user, "cni")
        assert "Flannel" in screen.splitlines()[find_line(screen, "Not available")]
        assert "○ Flannel" not in screen
        await user.click("Fail an AZ", then="Restore AZ")


@pytest.mark.slow
async def test_find_lists_a_rule_without_a_finding_only_by_its_id(start):
    async with start(propose()) as user:
        await user.press("slash", then="Search actions")
        await user.type("subnets")
        assert "NET-044" not in await wait_until_idle(user.pilot)
        await user.type("net-044")
        await user.wait_for("· NET-044")
