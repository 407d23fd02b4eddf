"""Typed tags and roles."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.decisions.company_notation import format_roles, format_tags, parse_roles, parse_tags
from advisor.decisions.lookup.typed_values import parse_typed_value
from advisor.decisions.questions.company import (
    ROLES,
    TAGS,
    describe_changed_entries,
    list_missing_oidc_questions,
)
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.model.values.tags import find_tag_problem

DESIGN = presets.load("eks-standard")
ARN = "arn:aws:iam::111122223333:role/dev"
SSO = "arn:aws:iam::111122223333:role/aws-reserved/sso.amazonaws.com/AWSReservedSSO_Admin_0a1b"
_TAG_TEXT = st.text("ab1é =:+/@.-_", max_size=6)


def _role(arn=ARN, permissions="edit", namespaces=()):
    return {"arn": arn, "permissions": permissions, "namespaces": list(namespaces)}


@pytest.mark.parametrize(
    ("text", "tags"),
    [
        ("", {}),
        ("team=Data Platform, code=007", {"team": "Data Platform", "code": "007"}),
        (" a = true ,, b=1\nc=x=y:z", {"a": "true", "b": "1", "c": "x=y:z"}),
        ("a=\"b c\", d='e'", {"a": "b c", "d": "e"}),
    ],
)
def test_tags_are_parsed(text, tags):
    assert parse_tags(text) == tags


@given(st.dictionaries(_TAG_TEXT, _TAG_TEXT, max_size=4))
def test_tags_survive_a_round_trip(drawn):
    tags = {key: value for key, value in drawn.items() if not find_tag_problem(key, value)}
    assert parse_tags(format_tags(tags)) == tags


@pytest.mark.parametrize(
    ("text", "roles"),
    [
        ("", []),
        (f"admin {SSO}; edit {ARN} a,b", [_role(SSO, "admin"), _role(namespaces="ab")]),
        (f"edit {ARN},x=y", [_role(f"{ARN},x=y")]),
        (f'edit "{ARN}," 007', [_role(f"{ARN},", namespaces=["007"])]),
    ],
)
def test_roles_survive_a_round_trip(text, roles):
    assert parse_roles(text) == roles
    stored = paths.replace(DESIGN, {"identity.roles": roles}).identity.roles
    assert format_roles(stored) == format_roles(roles) == text


def test_roles_may_be_typed_loosely():
    assert parse_roles(f" EDIT  {ARN} a, b a;\n") == [_role(namespaces="ab")]


@pytest.mark.parametrize(
    ("parse", "text", "message"),
    [
        (parse_tags, "owner=Doe, Jane", 'Invalid tag "Jane": expected key=value'),
        (parse_tags, "a=1, a=2", '"a" is listed more than once'),
        (parse_tags, "aws:team=x", "The tag key .* is reserved for AWS"),
        (parse_tags, "k" * 129 + "=x", "has 129 characters; use at most 127"),
        (parse_tags, ",".join(f"k{n}=v" for n in range(36)), "36 tags are too many"),
        (parse_tags, "a=[bold]", r"contains '\['"),
        (parse_roles, ARN, "Write admin, edit or view"),
        (parse_roles, "admin", "Write admin, edit or view"),
        (parse_roles, f"owner {ARN}", "Write admin, edit or view"),
        (parse_roles, f"admin {ARN}, view {SSO}", "semicolon between roles"),
        (parse_roles, f"edit {ARN}, shop", "ends with a comma"),
        (parse_roles, "admin dev", "is not the ARN of an IAM role, such as"),
        (parse_roles, "admin arn:aws:sts::111122223333:assumed-role/dev/jo", "--role-name dev"),
        (parse_roles, f"edit {ARN} Shop", 'Invalid namespace "Shop"'),
    ],
)
def test_invalid_text_gets_its_cause(parse, text, message):
    with pytest.raises(AdvisorError, match=message):
        parse(text)


@pytest.mark.parametrize(
    ("question", "text", "value"),
    [
        (TAGS, "{code: 007, live: true, n: 1e3}", {"code": "007", "live": "true", "n": "1e3"}),
        (TAGS, "none", {}),
        (TAGS, "null", {}),
        (
            ROLES,
            f"[{{arn: '{ARN}', permissions: edit, namespaces: [007]}}]",
            [_role(namespaces=["007"])],
        ),
        (ROLES, "", []),
    ],
)
def test_an_answer_can_have_the_form_of_the_design_file(question, text, value):
    assert parse_typed_value(question, text, DESIGN, bundled(), None) == value


def test_a_role_is_labeled_with_its_account_and_name():
    roles = [_role(SSO, "admin"), _role(namespaces=["shop", "billing"])]
    assert decisions.label(ROLES.path, roles) == (
        "admin 111122223333/AWSReservedSSO_Admin_0a1b; edit 111122223333/dev in shop, billing"
    )
    assert decisions.label(ROLES.path, ()) == "none"


@pytest.mark.parametrize("text", ["1111-2222-3333", "1111 2222 3333", "111122223333"])
def test_an_account_id_may_be_grouped(text):
    assert paths.replace(DESIGN, {"account.id": text}).account.id == "111122223333"


@pytest.mark.parametrize(
    ("authentication", "oidc", "missing"),
    [
        ("iam", {}, []),
        ("oidc", {}, ["oidc-issuer", "oidc-client"]),
        ("oidc", {"issuer_url": "https://a.example"}, ["oidc-client"]),
        ("oidc", {"issuer_url": "https://a.example", "client_id": "k8s"}, []),
    ],
)
def test_oidc_needs_an_issuer_and_a_client(authentication, oidc, missing):
    changes = {"identity.authentication": authentication, "identity.oidc": oidc}
    design = paths.replace(DESIGN, changes)
    assert [each.id for each in list_missing_oidc_questions(design)] == missing


@pytest.mark.parametrize(
    ("path", "old", "new", "text"),
    [
        (TAGS.path, {"a": "1", "b": "2"}, {"a": "1", "b": "007"}, "removed b=2; added b=007"),
        (TAGS.path, None, {"a": "1"}, "added a=1"),
        (ROLES.path, [_role(), _role(SSO, "admin")], [_role()], f"removed admin {SSO}"),
        (ROLES.path, None, [_role(namespaces="ab")], f"added edit {ARN} a,b"),
        ("account.id", None, "111122223333", ""),
    ],
)
def test_a_change_names_only_the_entries_that_differ(path, old, new, text):
    assert describe_changed_entries(path, old, new) == text


@pytest.mark.parametrize("path", COMPANY_FIELDS)
def test_each_field_has_a_question_outside_the_piped_order(path):
    assert decisions.find_decision_by_path(path).in_dialogue is False
