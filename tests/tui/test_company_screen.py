"""The screen for the roles, the tags and the account, and the defaults of new designs."""

from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from advisor import presets
from advisor.actions.company_defaults import CompanyDefaults, load_defaults
from advisor.decisions.company_notation import format_roles, parse_roles
from advisor.decisions.questions.company import ROLES
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.store.defaults import TEAM_FILE, USER_FILE
from advisor.store.project import Project
from advisor.tui.decision.state import DecisionState
from advisor.tui.questions.company_questions import add_company_status
from advisor.tui.questions.question import AnswerStatus, build_question
from advisor.tui.widgets.roles_layout import RolesLayout
from tests.tui.test_route_screens import Walker
from tests.unit.recommend.sessions import get_context
from tools.wizard_screen import wait_until_idle

PROD, DEV = "111122223333", "444455556666"
ARN = f"arn:aws:iam::{PROD}:role/dev"
SSO = (
    f"arn:aws:iam::{PROD}:role/aws-reserved/sso.amazonaws.com/AWSReservedSSO_Admin_0123456789abcdef"
)
DESIGN = presets.load("eks-standard")


@pytest.fixture
def start(wizard, store, tmp_path):
    context = replace(get_context(), home=store.root, project=Project(tmp_path, is_confined=True))

    @asynccontextmanager
    async def run(question="roles", preset="eks-standard", **fields):
        app = wizard(preset, load_defaults=lambda: load_defaults(context), **fields)
        async with app.run_test(size=(80, 24)) as pilot:
            user = Walker(pilot)
            await wait_until_idle(pilot)
            if preset:
                await user.open(question)
            yield user

    return run


def list_notifications(user):
    return [each.message for each in user.app._notifications]


@pytest.mark.long
async def test_roles_are_added_edited_and_removed(start):
    async with start() as user:
        await user.press("x right space", then="The default is admin")
        assert "[bold]" in await user.enter("[bold]")
        await user.press("ctrl+u")
        await user.enter(SSO)
        await user.press("space", then="The default is view, because there is already an admin.")
        await user.type(ARN)
        await user.press("down left down")
        await user.enter("shop billing")
        assert format_roles(user.design.identity.roles) == f"admin {SSO}; edit {ARN} billing,shop"
        await user.press("right", then="Edit the role")
        await user.press("down right enter", without="Edit the role")
        await user.press("up x", without="AWSReservedSSO")
        assert format_roles(user.design.identity.roles) == f"view {ARN} billing,shop"
        await user.press("x x", then="Optional.")
        await user.press("u u", then="billing, shop")
        await user.press("enter")
        await wait_until_idle(user.pilot)
        assert user.app.screen.look.view == "export"


@pytest.mark.long
async def test_oidc_leads_to_its_provider_and_every_key_is_text(start, store):
    async with start("authentication") as user:
        assert "What is the OIDC issuer URL?" in await user.choose("oidc")
        await user.enter("https://login.example.com")
        await user.enter("007")
        await user.press("tab tab")
        assert "is reserved for AWS" in await user.enter("aws:a=b")
        await user.press("escape space")
        await user.enter("cost=true")
        await user.enter(f"arn:aws:iam::{DEV}:policy/boundary")
        await user.type("4444-5555-6666")
        await user.press("up escape")
        await user.pane.run_action("save_defaults")
        await wait_until_idle(user.pilot)
        assert (user.design.account.id, user.design.account.tags) == (DEV, {"cost": "true"})
        assert user.design.identity.oidc.client_id == "007"
        assert DEV in (store.root / USER_FILE).read_text()


@pytest.mark.long
@pytest.mark.parametrize(
    ("read_only", "message"), [(True, "read-only mode"), (False, "the design has no roles")]
)
async def test_defaults_that_cannot_be_saved_say_why(start, read_only, message):
    async with start(read_only=read_only) as user:
        await user.press("slash", then="Search actions")
        await user.type("Save as defaults")
        await user.press("enter")
        await wait_until_idle(user.pilot)
        assert message in list_notifications(user)[-1]


@pytest.mark.long
async def test_the_defaults_are_shown_and_follow_the_environment_until_saving(start, tmp_path):
    (tmp_path / TEAM_FILE).write_text(
        f"production:\n  identity: {{roles: [{{arn: '{ARN}', permissions: admin}}]}}\n"
        f"development:\n  account: {{id: {DEV}}}\n"
    )
    async with start() as user:
        work, environment = user.app.work, get_question("environment")
        assert "team's defaults" in await user.read()
        assert f"admin {ARN}" in list_notifications(user)[0]
        await work.answer(environment, "development")
        assert (user.design.account.id, user.design.identity.roles) == (DEV, ())
        work.undo()
        assert (user.design.account.id, len(user.design.identity.roles)) == (None, 1)
        work.storage.save("shop")
        await work.answer(environment, "development")
        assert (user.design.account.id, len(user.design.identity.roles)) == (None, 1)


@pytest.mark.long
async def test_the_first_screen_ticks_the_frameworks_of_the_environment(start, tmp_path):
    (tmp_path / TEAM_FILE).write_text(
        f"production: {{goals: {{compliance: [pci]}}, account: {{id: {PROD}}}}}"
    )
    async with start(preset=None, rules=get_context().rules) as user:
        await user.wait_for("[x] PCI DSS")
        await user.press("right", then="[ ] PCI DSS")
        await user.press("left", then="[x] PCI DSS")
        user.app.screen.query_one("#field-compliance-hipaa").value = True
        await user.wait_for("[x] HIPAA")
        await user.press("right")
        assert "[x] PCI DSS" in await wait_until_idle(user.pilot)
        await user.press("left " + "enter " * 5, then="Recommended", without="Searching")
        await user.press("enter", then="Availability Zones")
        assert (user.design.account.id, user.design.goals.compliance) == (PROD, ("pci", "hipaa"))
        assert TEAM_FILE in list_notifications(user)[0]


@pytest.mark.long
async def test_a_broken_file_stops_a_new_design(start, tmp_path):
    (tmp_path / TEAM_FILE).write_text("account: {id: 1}")
    async with start(preset=None, rules=get_context().rules) as user:
        await user.wait_for("Cannot start a new design")
        # Where the screen wraps the message depends on the length of the file's path.
        assert any("12 digits" in str(text.render()) for text in user.app.screen.query("Static"))


@pytest.mark.parametrize(
    ("question", "changes", "file", "status"),
    [
        ("account-id", {}, TEAM_FILE, None),
        ("account-id", {"account.id": DEV}, TEAM_FILE, AnswerStatus.GIVEN),
        ("account-id", {"account.id": PROD}, TEAM_FILE, AnswerStatus.TEAM_DEFAULT),
        ("account-id", {"account.id": PROD}, USER_FILE, AnswerStatus.USER_DEFAULT),
        ("oidc-client", {"identity.authentication": "oidc"}, USER_FILE, AnswerStatus.MISSING),
        ("nat", {}, USER_FILE, AnswerStatus.DEFAULT),
    ],
)
def test_each_answer_says_where_it_comes_from(catalog, tmp_path, question, changes, file, status):
    design = paths.replace(DESIGN, changes)
    defaults = CompanyDefaults({"account.id": PROD}, {"account.id": (tmp_path / file,)})
    shown = build_question(get_question(question), design, catalog, None)
    shown = replace(shown, status=AnswerStatus.DEFAULT)
    assert add_company_status(shown, design, defaults).status is status


@pytest.mark.parametrize(
    ("count", "cursor", "options", "place"),
    [
        (3, 2, [0, 1, 2], False),
        (9, 0, [0, 1, 2], True),
        (9, 4, [3, 4, 5], True),
        (9, 8, [6, 7, 8], True),
    ],
)
def test_the_table_scrolls_with_the_cursor(catalog, count, cursor, options, place):
    roles = parse_roles("; ".join(f"edit {SSO}{n} shop,billing,search" for n in range(count)))
    design = paths.replace(DESIGN, {ROLES.path: roles})
    question, state = build_question(ROLES, design, catalog, None), DecisionState(cursor)
    lines = RolesLayout(question, state, 76, 7).draw(state)
    texts = [line.text.plain for line in lines]
    assert [line.option for line in lines[1:4]] == options
    assert texts[0].endswith(f" {cursor + 1}/{count}") == place
    assert [line.option for line in lines if line.text.plain.startswith("▸")] == [cursor]
    assert (len(texts), max(map(len, texts))) == (7, 76)
    assert "".join(texts[-2:]) == f"{SSO}{cursor} in billing, search, shop"
