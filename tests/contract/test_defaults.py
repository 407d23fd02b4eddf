"""Every front end gives a new design the same defaults, and later answers keep them."""

import asyncio
import tempfile
from contextlib import chdir
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from advisor import api, presets
from advisor.__main__ import main
from advisor.actions.company_defaults import find_defaults
from advisor.actions.new_design import NewDesignAnswers, suggest_designs
from advisor.inputs import InputOptions
from advisor.mcp.server import create_server
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.derived_fields import list_given_fields
from advisor.model.documents.document import emit_yaml, read_design, write_design
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.store.defaults import TEAM_FILE, USER_FILE
from advisor.store.designs import DesignStore
from advisor.store.project import Project
from advisor.tui.application.app import AdvisorApp
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.support.sample_sizes import is_exhaustive
from tests.unit.recommend.sessions import get_context

pytestmark = pytest.mark.long

ENVIRONMENTS = ("production", "staging", "development")
ROLE = "arn:aws:iam::111122223333:role/"
FULL = {
    "account": {
        "id": "111122223333",
        "permissions_boundary": "arn:aws:iam::111122223333:policy/boundary",
        "tags": {"a:b": "true", "code": "007"},
    },
    "identity": {
        "roles": [
            {"arn": f"{ROLE}a", "permissions": "view", "namespaces": ["b", "a"]},
            {"arn": f"{ROLE}a,b=c", "permissions": "admin"},
        ],
        "oidc": {"issuer_url": "https://a.example", "client_id": "007"},
    },
}
_ACCOUNTS = st.fixed_dictionaries(
    {},
    optional={
        "id": st.sampled_from([None, "111122223333"]),
        "tags": st.dictionaries(
            st.sampled_from(["a", "b c"]), st.sampled_from(["x=y", "no", "1e3"])
        ),
    },
)
_LAYERS = st.fixed_dictionaries(
    {},
    optional={"account": _ACCOUNTS, "identity": st.sampled_from([FULL["identity"], {"roles": []}])},
)
_FILES = st.builds(
    lambda shared, own: shared | own,
    _LAYERS,
    st.dictionaries(st.sampled_from(ENVIRONMENTS), _LAYERS),
)


def list_answers(design):
    fields = (*COMPANY_FIELDS, "identity.authentication", "goals.compliance")
    values = {path: paths.get_plain(design, path) for path in fields}
    return {path: value for path, value in values.items() if value and value != "iam"}


def iter_new_designs(context, environment):
    needs = {"pods": 20, "environment": environment, "region": "eu-central-1"}
    yield from api.propose(context, **needs).designs.values()
    tools = AdvisorTools(context.project.folder, replace(context, project=None))
    result = asyncio.run(create_server(tools).call_tool("propose", needs | {"take": "recommended"}))
    (text,) = filter(None, (each.get("design") for each in result.structured_content["proposals"]))
    yield read_design(text, "mcp")
    defaults = find_defaults(context, environment)
    answers = NewDesignAnswers(needs | {"compliance": defaults.frameworks}, defaults=defaults)
    yield from (
        each.evaluation.design for each in suggest_designs(answers, context.judgement).designs
    )
    opening = prepare_wizard(context, "ha-kops", InputOptions())
    work = OpenDesign.from_source(AdvisorApp(opening), opening, opening.source)
    with patch.object(work, "announce_defaults"), patch.object(AdvisorApp, "call_later"):
        asyncio.run(work.answer(get_question("environment"), environment))
    yield work.design
    with (
        chdir(context.project.folder),
        patch.dict("os.environ", K8S_ADVISOR_HOME=str(context.home)),
    ):
        main(["propose", "--pods", "20", "--environment", environment, "--name", "p"])
        main(
            ["ask", "dev", "--name", "a", "--recommended", "--answer", f"environment={environment}"]
        )
    yield from (DesignStore(context.home).load(name).design for name in ("p-recommended", "a"))


@settings(max_examples=20 if is_exhaustive() else 2)
@example(
    user={},
    team={"staging": FULL | {"goals": {"compliance": ["nist", "pci"]}}},
    environment="staging",
)
@given(user=_FILES, team=_FILES, environment=st.sampled_from(ENVIRONMENTS))
def test_every_front_end_gives_the_same_defaults(user, team, environment):
    with tempfile.TemporaryDirectory() as name:
        home, project = Path(name, "home"), Path(name, "project")
        for folder, file, tree in ((home, USER_FILE, user), (project, TEAM_FILE, team)):
            folder.mkdir()
            (folder / file).write_text(emit_yaml(tree))
        context = replace(get_context(), home=home, project=Project(project))
        expected = find_defaults(context, environment).values
        for design in iter_new_designs(context, environment):
            assert list_answers(design) == expected


@pytest.mark.parametrize("is_derived", [True, False], ids=["proposal", "preset"])
def test_the_answers_change_no_nodes_and_survive_other_answers(is_derived):
    context = get_context()
    start = (
        api.propose(context, pods=60).recommended if is_derived else presets.load("eks-standard")
    )
    session = Session(
        start, context.evaluate, catalog=context.catalog, rules=context.rules, keeps_answers=True
    )
    session.answer(get_question("authentication"), "oidc")
    before = session.design
    changes = {f"{name}.{key}": value for name in FULL for key, value in FULL[name].items()}
    expected = list_answers(paths.replace(before, changes))
    for path, value in expected.items():
        session.answer(get_question(path), value)
    assert (
        paths.replace(session.design, {p: paths.get_plain(before, p) for p in expected}) == before
    )
    steps = [("tool", "terraform"), ("control-plane", False), ("region", "us-east-1"), ("pods", 90)]
    for question, value in (*steps, ("control-plane", True)):
        session.answer(get_question(question), value)
        assert list_answers(session.design) == expected, question
    session.accept_recommendations()
    stored = read_design(write_design(session.design), "stored")
    assert list_answers(stored) == expected
    assert list_given_fields(stored) >= expected.keys()
