"""The route of a new design with the real rules: every screen, and a newcomer's tasks on it."""

import re
from contextlib import asynccontextmanager

import pytest

from advisor import decisions, presets
from advisor.decisions.decision import get_platform_key
from advisor.inputs import open_design
from advisor.model import paths
from advisor.recommend.answers.estimates import mark_default_estimates
from advisor.tui.finding_fields import find_finding_field
from advisor.tui.questions.question import AnswerStatus, QuestionKind
from advisor.tui.questions.route_screens import find_screen
from advisor.tui.widgets.question_pane import QuestionPane
from tests.tui.test_new_design import User, context, searches  # noqa: F401
from tools.wizard_screen import wait_until_idle

pytestmark = pytest.mark.slow

# ruff: noqa: F811

VPC = "vpc-0a1b2c3d4e5f67890"
CUT = re.compile(r"…|([↑↓] |\+)\d+ more")


class Walker(User):
    @property
    def pane(self):
        return self.app.screen.query_one(QuestionPane)

    @property
    def design(self):
        return self.app.work.design

    async def read(self):
        """Return the screen once its previews are complete."""
        screen = await wait_until_idle(self.pilot)
        assert self.pane.state.previews.is_complete
        return screen

    async def open(self, question):
        self.app.screen.open_question(question)
        return await self.read()

    async def enter(self, text):
        await self.type(text)
        await self.pilot.press("enter")
        return await wait_until_idle(self.pilot)

    async def choose(self, value):
        distance = [each.value for each in self.pane.current.choices].index(
            value
        ) - self.pane.cursor
        await self.press(("down " if distance > 0 else "up ") * abs(distance) + "enter")
        return await self.read()


@pytest.fixture
def start(wizard, context, searches, store):
    """Opens a saved design, or else the recommendation for the default requirements."""

    @asynccontextmanager
    async def run(saved=None):
        source = open_design(saved, store) if saved else None
        app = wizard(None, source=source, **context)
        async with app.run_test(size=(120, 40)) as pilot:
            user = Walker(pilot)
            if not saved:
                await user.wait_for("What do you need?")
                await user.press("enter " * 5, then="Recommended", without="Searching")
                await user.press("enter", then="How many Availability Zones?")
            await user.read()
            yield user

    return run


@pytest.mark.long
@pytest.mark.parametrize(
    ("answers", "tool", "limit"),
    [
        pytest.param({}, None, 10, id="eks"),
        pytest.param({"control-plane": False, "control-plane-count": 3}, "kops", 12, id="kops"),
        pytest.param(
            {"control-plane": False, "etcd-topology": "dedicated"}, None, 12, id="external-etcd"
        ),
    ],
)
async def test_route(start, screens, answers, tool, limit):
    """The walk starts at the AZs, because the first screen has asked for what precedes them."""
    pages, cut, seen, answers = [], [], [], dict(answers)
    async with start() as user:
        pane = user.pane
        while user.app.screen.look.view == "decide":
            opened = pane.questions.index(pane.current)
            is_new = seen[-1:] != [pane.current.screen]  # an answer can add a row to its screen
            seen += [pane.current.screen] * is_new
            for position in find_screen(pane.questions, opened) if is_new else [opened]:
                pane.activate(position)
                pages.append(await user.read())
                if pane.current.kind is not QuestionKind.LIST:  # the Regions scroll
                    cut += [line for line in pages[-1].splitlines() if CUT.search(line)]
                platform = get_platform_key(user.design)
                if pane.current.is_text:
                    assert set(re.findall("eks|kops", pane.current.why.lower())) <= {platform}
            pane.activate(opened)
            await user.read()
            if pane.current.key in answers:
                await user.choose(answers.pop(pane.current.key))
            else:
                await user.press("enter")
                await wait_until_idle(user.pilot)
            assert len(seen) <= limit
            assert is_new or pane.current.screen != seen[-1], "Enter must lead on"
        assert (user.app.screen.look.view, answers) == ("export", {})
        assert tool in (None, user.design.provisioner.tool)
    assert cut == []
    assert "\n".join(pages) == screens


@pytest.mark.long
async def test_a_cluster_with_grpc_fits_into_a_given_24(start):
    async with start() as user:
        await user.press("enter enter", then="Address plan")
        assert "Secondary CIDR for pods" in await user.enter("10.20.30.0/24")
        assert "example, enter yours" in await user.open("api-ranges")
        await user.enter("52.28.10.0/24")
        await user.press("enter enter", then="[x] HTTP")
        await user.press("down", then="Preview: with gRPC")
        assert "Preview" not in await user.press("space", then="[x] gRPC")
        assert user.design.workload.protocols == ("http", "grpc")
        fired = user.app.work.evaluation.findings.fired
        assert [each.rule for each in fired if each.severity in ("error", "warning")] == []


@pytest.mark.long
async def test_a_vpc_id_leads_to_its_cidr_and_subnets(start):
    async with start() as user:
        await user.open("vpc")
        assert f"Which subnets of {VPC}?" in await user.enter(VPC)
        await user.press("t enter", then="Enter a value")
        assert f"Subnets of {VPC}" in await user.enter("10.20.30.0/24")
        for number in range(6):
            await user.enter(f"subnet-0123456789abcdef{number} 10.20.30.{number * 32}/27")
        assert len(user.design.network.subnets) == 6
        fired = user.app.work.evaluation.findings.fired
        assert [each.rule for each in fired if each.severity == "error"] == []


@pytest.mark.long
async def test_an_answer_that_is_handed_back_follows_again_after_saving(start, store):
    async with start() as user:
        await user.open("nat")
        await user.choose("single")
        assert "your answer ·" in await user.open("nat")
        await user.press("y", then="Which CNI plugin?")
        assert "chosen for you ·" in await user.open("nat")
        await user.press("u", then="your answer ·")
        await user.press("r", then="chosen for you ·")
        await user.open("cpu-requests")
        await user.enter("7")
        await user.press("up", then="y Reset answer")
        await user.press("y", without="y Reset answer")
        assert user.pane.current.status is AnswerStatus.ESTIMATED
        store.save("shop", user.design)
    async with start("shop") as user:
        assert user.design.network.nat.mode == "per-zone"
        for question, value in (("environment", "development"), ("survive-zone-loss", False)):
            await user.app.work.answer(decisions.find_decision_by_id(question), value)
        assert user.design.network.nat.mode != "per-zone"


@pytest.mark.long
@pytest.mark.parametrize("is_preset", [False, True])
async def test_the_nodes_of_a_saved_design_follow_ten_times_the_pods(
    start, store, catalog, is_preset
):
    if is_preset:
        store.save("shop", mark_default_estimates(presets.load("eks-standard"), catalog))
    else:
        async with start() as user:
            store.save("shop", user.design)
    async with start("shop") as user:
        before = user.app.work.evaluation
        await user.press("tab tab", then="▸ Size")
        await user.enter(str(before.design.workload.pods * 10))
        if is_preset:
            await user.wait_for("Resize the nodes?")
            await user.press("enter")
        await user.wait_for("Nodes         → ")
        assert user.app.work.evaluation.bill.total > 5 * before.bill.total


@pytest.mark.long
async def test_export_edits_the_irreversible_answers_off_the_route(start):
    async with start() as user:
        await user.press("4")
        await user.wait_for_export()
        for path in ("kubernetes.version", "identity.eks_auth_mode", "security.secrets_encryption"):
            before = paths.get(user.design, path)
            await user.move_to(
                "irreversible", f"irreversible-{decisions.find_decision_by_path(path).id}"
            )
            await user.press("enter", then="Back to Export")
            await user.press("up enter" if user.pane.cursor else "down enter")
            await user.wait_for_export()
            assert paths.get(user.design, path) != before


def test_too_few_addresses_in_listed_subnets_lead_to_the_subnets(context):
    subnets = [
        {"zone": f"eu-central-1{zone}", "role": "private", "cidr": f"10.0.{number}.0/26"}
        for number, zone in enumerate("abc")
    ]
    for field, value in (("network.subnets", subnets), ("network.vpc_cidr", "10.0.0.0/22")):
        design = paths.replace(presets.load("eks-standard"), {field: value})
        fired = context["evaluator"](design).findings.fired
        (finding,) = (each for each in fired if each.rule == "NET-008")
        assert find_finding_field(finding, design) == field


@pytest.mark.long
async def test_the_footer_offers_a_letter_only_while_it_is_a_command(start):
    async with start() as user:
        await user.open("nat")
        await user.choose("single")
        await user.open("vpc-range")
        await user.enter("10.9.0.0/16")
        screen = await user.open("vpc-range")
        hints = ("u Undo", "y Reset answer", "b Browse VPCs", "? Help", "/ Find")
        assert [hint for hint in hints if hint not in screen] == []
        screen = await user.press("1", without="y Reset answer")
        assert [hint for hint in hints if hint in screen] == []
        await user.press("u", then="1u")
        await user.press("escape space", then="u Undo")
        await user.press("u u")
        await wait_until_idle(user.pilot)
        assert user.design.network.nat.mode == "per-zone"


@pytest.mark.long
async def test_handing_back_an_answer_with_the_star_says_what_it_became(start):
    async with start() as user:
        await user.open("ip-family")
        await user.choose("ipv6")
        assert "y Reset answer" in await user.open("ip-family")
        await user.press("y", then="● IPv4")


@pytest.mark.long
async def test_instance_types_are_chosen_only_on_the_nodes_screen(start):
    async with start("ha-kops") as user:
        await user.press("m")
        assert "b Other types" in await user.open("pool-types")
        assert user.pane.current.key == "pools"
        assert "pool-types@workers" not in [each.key for each in user.pane.questions]
        await user.press("b", then="Instance types")
        await user.enter("r6i.2xlarge")
        assert "r6i.2xlarge" in user.design.nodes.pools[0].instance_types


@pytest.mark.long
async def test_undo_and_redo_open_the_question_that_they_change(start):
    async with start("ha-kops") as user:
        await user.open("vpc-range")
        await user.enter("10.9.0.0/16")
        await user.open("etcd-topology")
        await user.choose("dedicated")
        for key, question in zip(
            "uurr", ("etcd-topology", *["vpc-range"] * 2, "etcd-topology"), strict=True
        ):
            await user.press(key)
            assert "Preview" not in await user.read()
            assert user.pane.current.key == question
        await user.press("u r")
        await user.read()
        assert user.pane.current.choices[user.pane.cursor].value == "dedicated"
        await user.press("3 u")
        assert user.app.screen.look.view != "decide"


@pytest.mark.long
async def test_a_preview_still_names_the_recommendation(start):
    async with start() as user:
        for _ in range(2):
            await user.press("up")
            screen = await user.read()
            assert "★ Recommended  3 AZs" in screen
