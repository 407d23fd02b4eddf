"""The wizard says at once what an answer does to access and backups."""

import pytest

from advisor.recommend.answers.applying import get_question
from tests.tui.test_new_design import User
from tests.unit.recommend.sessions import get_context


@pytest.fixture
def app(wizard):
    context = get_context()
    return wizard("eks-standard", rules=context.rules, evaluator=context.evaluate)


def list_notes(app):
    return "\n".join(note.message for note in app._notifications)


@pytest.mark.slow
async def test_an_answer_that_makes_the_api_private_or_locks_everyone_out_says_so(app):
    async with app.run_test(size=(80, 24)) as pilot:
        user = User(pilot)
        await user.wait_for("AZ outage")
        await app.work.answer(get_question("compliance"), ["pci"])
        await pilot.pause()
        assert "API access → Private" in list_notes(app)
        await user.press("u")
        app.screen.open_question("api-ranges")
        await user.wait_for("Which CIDRs may reach the API?")
        await user.press(f"ctrl+u {' '.join('10.1.2.3')} enter", without="Which CIDRs")
        assert "admits no client: 10.1.2.3/32 is private" in list_notes(app)
