"""Sessions on presets, with the bundled prices and rules."""

from functools import cache

from advisor import api, presets
from advisor.actions.context import Context
from advisor.catalog import bundled
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.session import EditedQuestion, Session

CURRENT_PRESETS = [name for name in presets.names() if not name[0].isdigit()]


@cache
def get_context():
    return Context.create(at=bundled().as_of)


def open_session(preset, changes=None, **options):
    design = paths.replace(presets.load(preset), changes or {})
    return Session(design, get_context().evaluate, **options)


def find_group(session, question):
    """Return the last node group for a question about node groups, as presets list workers last."""
    return session.design.nodes.pools[-1].name if get_question(question).pool else None


def answer(session, question, value, **options):
    return session.answer(get_question(question), value, find_group(session, question), **options)


def advise(session, question):
    return session.advise(get_question(question), find_group(session, question))


def preview(session, question, value):
    return session.preview(get_question(question), value, find_group(session, question))


def open_proposal(*, keeps_answers=True, **needs):
    """Return a session on the recommended design, by default as the wizard opens it."""
    return reopen(_recommend(**needs), keeps_answers=keeps_answers)


def reopen(design, *, keeps_answers=True):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, keeps_answers=keeps_answers)


@cache
def _recommend(**needs):
    return api.propose(get_context(), **{"region": "us-east-1"} | needs).recommended


def hand_back(session, decision, pool=None):
    """Let an answer follow the recommendation again, in the two steps that the wizard takes."""
    edit = session.prepare_hand_back(decision, pool)
    return session.commit(edit, decision.title, EditedQuestion(decision.id, pool))
