"""The roles, tags and account in ``ask`` and ``propose``, and their defaults."""

import json

import pytest

from advisor import presets
from advisor.cli.creating.dialogue import list_applicable_questions
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.store.defaults import TEAM_FILE
from advisor.store.designs import DesignStore
from tests.unit.recommend.sessions import get_context

PROD, DEV = "111122223333", "444455556666"
ARN = f"arn:aws:iam::{PROD}:role/platform"
TEAM = f"""\
account:
  tags: {{team: shop}}
production:
  account: {{id: {PROD}}}
  identity:
    roles:
      - {{arn: "{ARN}", permissions: admin}}
development:
  account: {{id: {DEV}}}
"""


def load(name):
    return DesignStore().load(name).design


def ask(run, start, *answers, options=()):
    words = [word for answer in answers for word in ("--answer", answer)]
    return run("ask", start, "--name", "shop", "--no-input", *words, *options)


@pytest.fixture
def team_file(tmp_path):
    (tmp_path / TEAM_FILE).write_text(TEAM)
    return tmp_path / TEAM_FILE


def test_repeated_tags_and_roles_add_up(run):
    ask(run, "dev", "tags=a=007", f"roles=admin {ARN}", "tags=b=true", f"roles=view {ARN}2 shop")
    design = load("shop")
    assert design.account.tags == {"a": "007", "b": "true"}
    assert [role.permissions for role in design.identity.roles] == ["admin", "view"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("answer", "message"),
    [
        ("account-id=1234", "expected an AWS account ID of 12 digits"),
        (f"permissions-boundary={ARN}", "is not the ARN of an IAM policy, such as"),
        ("tags={'aws:a': b}", "is reserved for AWS"),
        ("tags={a: [b]}", "expected text"),
        ("roles=[1]", "expected a mapping"),
        (f"roles=admin {ARN}; admin {ARN} shop", "listed twice"),
        ("oidc-client=k8s", "Also answer authentication=oidc."),
    ],
)
def test_an_invalid_answer_gets_its_cause(run, answer, message):
    done = ask(run, "dev", answer)
    assert done.code == 2
    assert message in " ".join(done.err.split())


def test_oidc_without_its_provider_says_what_to_run(run):
    done = ask(run, "dev", "authentication=oidc", "oidc-issuer=https://a.example")
    assert "ask shop --no-input --answer oidc-client=VALUE\n" in done.err


@pytest.mark.parametrize(
    ("on_terminal", "every", "expected"),
    [
        (False, True, set()),
        (True, False, {"oidc-issuer", "oidc-client"}),
        (True, True, {"oidc-issuer", "oidc-client", "tags"}),
    ],
)
def test_only_a_terminal_is_asked_for_the_provider(on_terminal, every, expected):
    design = paths.replace(presets.load("dev"), {"identity.authentication": "oidc"})
    session = Session(design, get_context().evaluate)
    asked = list_applicable_questions(session, every=every, on_terminal=on_terminal)
    assert {each.id for each, _ in asked} & {"oidc-issuer", "oidc-client", "tags"} == expected


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("answers", "options", "account", "tags"),
    [
        (["environment=development"], (), DEV, {"team": "shop"}),
        ([], (), PROD, {"team": "shop"}),
        (["account-id=", "tags=a=b"], (), None, {"a": "b"}),
        ([f"account-id={PROD}", "environment='development'"], (), PROD, {"team": "shop"}),
        ([], ("--no-defaults",), None, {}),
    ],
)
def test_a_preset_gets_the_defaults(run, team_file, answers, options, account, tags):
    done = ask(run, "eks-standard", *answers, options=options)
    design = load("shop")
    assert (design.account.id, design.account.tags) == (account, tags)
    assert (f"admin {ARN}." in done.err) == bool(design.identity.roles)
    assert (str(team_file) in done.err) == (not options)


@pytest.mark.slow
def test_the_defaults_follow_an_environment_that_is_typed_at_its_prompt(run, team_file):
    session = Session(presets.load("eks-standard"), get_context().evaluate)
    asked = [each.id for each, _ in list_applicable_questions(session, every=False)]
    lines = "\n" * asked.index("environment") + "development\ns\n"
    run("ask", "eks-standard", "--name", "shop", stdin=lines)
    assert (load("shop").account.id, load("shop").identity.roles) == (DEV, ())


@pytest.mark.slow
def test_a_stored_design_gets_no_defaults(run, tmp_path):
    ask(run, "eks-standard")
    (tmp_path / TEAM_FILE).write_text("broken: [")
    assert run("ask", "shop", "--name", "copy", "--recommended").code == 0
    assert run("check", "copy").code != 2
    assert "line 2: not valid YAML" in run("new", "other").err


@pytest.mark.slow
def test_saved_defaults_reach_the_next_design(run, home):
    done = ask(run, "eks-standard", f"account-id={PROD}", "tags=a=b", options=["--save-defaults"])
    assert "Saved the defaults" in done.err
    assert "defaults.yaml. Tags: a=b." in run("new", "sandbox", "--preset", "dev").err
    assert (load("sandbox").account.id, load("sandbox").account.tags) == (None, {"a": "b"})
    unfinished = run("ask", "sandbox", "--answer", "tags=c=d", "--save-defaults", stdin="q\n")
    assert "The defaults were not saved" in unfinished.err


@pytest.mark.long
def test_every_proposal_has_the_defaults_and_names_their_file(run, team_file):
    done = run("propose", "--pods", "30", "--name", "p")
    assert f"admin {ARN}." in " ".join(done.out.split())
    assert {load(name).account.id for name in DesignStore().names()} == {PROD}
    for options, count in (([], 1), (["--no-defaults"], 0)):
        notes = json.loads(run("propose", "--pods", "30", "--format", "json", *options).out)[
            "notes"
        ]
        assert sum(str(team_file) in note for note in notes) == count


@pytest.mark.slow
def test_a_comparison_lists_the_issuer_as_an_answer(run):
    ask(run, "dev", "authentication=oidc", "oidc-issuer=https://a.example", f"roles=admin {ARN}")
    answers = run("compare", "dev", "shop", "-v").out.partition("Derived settings")[0]
    assert "https://a.example" in answers
    assert f"admin {PROD}/platform" in answers
    assert "OIDC client ID" not in answers, "it is set in neither design"
    assert "IAM-072" in answers


@pytest.mark.slow
def test_the_missing_issuer_is_no_argument_against_oidc():
    session = Session(presets.load("eks-standard"), get_context().evaluate)
    advice = session.advise(get_question("authentication"))
    assert "issuer" not in advice.recommendation.reason
    assert [row.caused_problems for row in advice.rows if row.option.value == "oidc"] == [()]
