"""Reading, combining and saving the defaults for new designs."""

import os
from dataclasses import replace
from pathlib import Path

import pytest

from advisor import presets
from advisor.actions.company_defaults import (
    CompanyDefaults,
    apply_defaults,
    find_defaults,
    replace_defaults,
    save_defaults,
)
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.recommend import Recommender
from advisor.store.defaults import TEAM_FILE, USER_FILE
from advisor.store.project import Project
from tests.unit.recommend.sessions import get_context

PROD, DEV = "111122223333", "044455556666"
ADMIN = {"arn": f"arn:aws:iam::{PROD}:role/platform", "permissions": "admin", "namespaces": []}
BOUNDARY = f"arn:aws:iam::{PROD}:policy/boundary"
ROLES = f"identity:\n  roles:\n    - arn: {ADMIN['arn']}\n      permissions: admin\n"
OIDC = {"issuer_url": "https://a.example", "client_id": "k8s"}
DESIGN = presets.load("eks-standard")


@pytest.fixture
def context(tmp_path):
    for folder in ("home", "repository/.git", "repository/clusters"):
        (tmp_path / folder).mkdir(parents=True)
    project = Project(tmp_path / "repository/clusters")
    return replace(get_context(), home=tmp_path / "home", project=project)


@pytest.fixture
def user_file(context):
    return context.home / USER_FILE


@pytest.fixture
def team_file(context):
    return context.project.folder.parent / TEAM_FILE


@pytest.mark.parametrize(
    ("user", "team", "production", "development"),
    [
        ("", "# nothing yet\n---\n", {}, {}),
        (
            f"account: {{id: {PROD}}}\ndevelopment: {{account: {{id: {DEV}}}}}",
            "",
            {"account.id": PROD},
            {"account.id": DEV},
        ),
        (
            "production: {account: {id: 1111-2222-3333}}",
            f"account: {{id: {DEV}}}\ndevelopment: {{account: {{id: null}}}}",
            {"account.id": DEV},
            {},
        ),
        (
            "account: {tags: {Team: a, owner: me}}",
            "account: {tags: {team: b, code: 007}}\ndevelopment: {account: {tags: {code: 7}}}",
            {"account.tags": {"team": "b", "owner": "me", "code": "007"}},
            {"account.tags": {"team": "b", "owner": "me", "code": "7"}},
        ),
        (f"{ROLES}development: {{identity: {{roles: []}}}}", "", {"identity.roles": [ADMIN]}, {}),
        (
            f"{ROLES}account: {{id: {PROD}, permissions_boundary: '{BOUNDARY}'}}",
            f"production: {{account: {{id: {PROD}}}}}\ndevelopment: {{account: {{id: {DEV}}}}}",
            {
                "account.id": PROD,
                "account.permissions_boundary": BOUNDARY,
                "identity.roles": [ADMIN],
            },
            {"account.id": DEV},
        ),
        (
            "",
            f"{ROLES}account: {{id: {PROD}}}\ndevelopment: {{account: {{id: {DEV}}}}}",
            {"account.id": PROD, "identity.roles": [ADMIN]},
            {"account.id": DEV},
        ),
        (
            "identity: {oidc: {issuer_url: 'https://a.example', groups_claim: teams}}",
            "development: {identity: {oidc: {client_id: k8s}}}",
            {
                "identity.authentication": "oidc",
                "identity.oidc.issuer_url": "https://a.example",
                "identity.oidc.groups_claim": "teams",
            },
            {"identity.oidc.client_id": "k8s"},
        ),
        (
            "goals: {compliance: [nist, pci, nist]}",
            "development: {goals: {compliance: []}}",
            {"goals.compliance": ["pci", "nist"]},
            {},
        ),
    ],
    ids=[
        "empty",
        "environment",
        "team",
        "tags",
        "no-roles",
        "other-account",
        "other-account-in-one-file",
        "oidc",
        "frameworks",
    ],
)
def test_the_stronger_layer_wins(
    context, user_file, team_file, user, team, production, development
):
    user_file.write_text(user)
    team_file.write_text(team)
    assert find_defaults(context, "production").values == production
    assert find_defaults(context, "development").values == development


def test_the_nearest_team_file_within_the_repository_is_used(context, team_file, tmp_path):
    (tmp_path / TEAM_FILE).write_text("account: {tags: {a: outside}}")
    assert find_defaults(context, "staging").values == {}
    team_file.write_text("account: {tags: {a: top}}")
    assert find_defaults(context, "staging").files == {"account.tags": (team_file,)}
    (context.project.folder / TEAM_FILE).write_text("account: {tags: {a: near}}")
    assert find_defaults(context, "staging").values == {"account.tags": {"a": "near"}}
    assert find_defaults(replace(context, project=None, home=None), "staging").values == {}


def test_a_confined_project_reads_nothing_outside_its_folder(context, team_file):
    team_file.write_text(ROLES)
    confined = replace(context, project=context.project._replace(is_confined=True))
    assert find_defaults(confined, "production").values == {}
    (context.project.folder / TEAM_FILE).symlink_to(team_file)
    assert find_defaults(context, "production").values == {"identity.roles": [ADMIN]}
    with pytest.raises(AdvisorError, match="outside the folder set with --root"):
        find_defaults(confined, "production")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("account:\n  tags: {a: b\n", "line 3: not valid YAML"),
        ("account:\n  tags:\n    a: b\n    a: c", 'line 4: duplicate key "a"'),
        ("account:\n  tags: {'aws:a': b}", "line 2: account.tags: .* is reserved for AWS"),
        ("account:\n  tags: {a: [b]}", "line 2: .*expected text"),
        ("account:\n  id: 1234", "line 2: .*12 digits"),
        ("\nproducton: {}", "line 2: producton: unknown key.*did you mean production"),
        (ROLES.replace(":role/", ":user/"), "line 3: .*ARN of an IAM user"),
        (ROLES.replace("iam:", "sts:").replace(":role", ":assumed-role/x"), "line 3: .*session"),
        (ROLES + ROLES.partition("roles:\n")[2], "line 2: .*listed twice"),
    ],
)
def test_a_broken_file_is_reported_with_its_line(context, team_file, text, message):
    team_file.write_text(text)
    with pytest.raises(AdvisorError, match=rf"defaults\.yaml, {message}"):
        find_defaults(context, "development")


@pytest.mark.parametrize("create", [os.mkfifo, os.mkdir, lambda path: path.symlink_to("missing")])
def test_something_that_is_no_file_is_reported(context, team_file, create):
    create(team_file)
    with pytest.raises(AdvisorError, match="not a regular file"):
        find_defaults(context, "production")


def test_tags_and_roles_have_the_form_that_a_design_has(context, team_file):
    viewer = {"arn": f"{ADMIN['arn']}2", "permissions": "view", "namespaces": ["b", "a"]}
    team_file.write_text(
        f"account: {{tags: {{live: true}}}}\nidentity: {{roles: {[viewer, ADMIN]}}}"
    )
    defaults = find_defaults(context, "production")
    design = paths.replace(DESIGN, defaults.values)
    assert design.account.tags == {"live": "true"}
    assert defaults.list_used_fields(design) == ["identity.roles", "account.tags"]


def test_too_many_tags_in_both_files_are_reported(context, user_file, team_file):
    for prefix, file in (("a", user_file), ("b", team_file)):
        file.write_text("account:\n  tags:\n" + "".join(f"    {prefix}{n}: x\n" for n in range(18)))
    with pytest.raises(AdvisorError, match=r"defaults\.yaml and .*: 36 tags are too many"):
        find_defaults(context, "production")


def test_the_notes_name_each_file_with_what_the_design_has_from_it(context, user_file, team_file):
    user_file.write_text(f"account: {{id: {PROD}, tags: {{a: b}}}}\nidentity: {{oidc: {OIDC}}}")
    team_file.write_text(ROLES)
    defaults = find_defaults(context, "production")
    recommender = Recommender(context.evaluate, context.catalog)
    design = apply_defaults(DESIGN, defaults, recommender, keep=["account.tags"])
    assert design.account.tags == {}
    team_note = f"Defaults from {team_file}. IAM roles with access: admin {ADMIN['arn']}."
    user_note = (
        f"Defaults from {user_file}. OIDC issuer URL: https://a.example. OIDC client ID: k8s. "
        f"AWS account ID: {PROD}."
    )
    assert defaults.list_notes(design) == [team_note, user_note]
    without_oidc = paths.replace(design, {"identity.authentication": "iam", "account.id": DEV})
    assert defaults.list_notes(without_oidc) == [team_note]


@pytest.mark.parametrize(
    ("own", "new", "keep", "expected"),
    [
        (PROD, DEV, (), DEV),
        (PROD, None, (), None),
        ("999999999999", DEV, (), "999999999999"),
        (None, DEV, (), None),
        (PROD, DEV, ("account.id",), PROD),
    ],
)
def test_another_environment_replaces_only_unchanged_defaults(context, own, new, keep, expected):
    old = CompanyDefaults({"account.id": PROD})
    other = CompanyDefaults({"account.tags": {"a": "b"}} | ({"account.id": new} if new else {}))
    design = paths.replace(DESIGN, {"account.id": own})
    recommender = Recommender(context.evaluate, context.catalog)
    account = replace_defaults(design, old, other, recommender, keep).account
    assert (account.id, account.tags) == (expected, {"a": "b"})


def save(context, environment, **values):
    changes = {path.replace("__", "."): value for path, value in values.items()}
    design = paths.replace(DESIGN, {"goals.environment": environment, **changes})
    return save_defaults(design, context.store)


def test_the_account_of_production_stays_in_production(context):
    message = save(
        context,
        "production",
        account__id=PROD,
        account__permissions_boundary=BOUNDARY,
        account__tags={"team": "true", "acme:Env": "live", "tier": "Prod", "seven": "007"},
        identity={"authentication": "oidc", "oidc": OIDC, "roles": [ADMIN]},
    )
    assert message.endswith("apply only to production.")
    shared = {
        "identity.authentication": "oidc",
        "identity.oidc.issuer_url": "https://a.example",
        "identity.oidc.client_id": "k8s",
        "account.tags": {"team": "true", "seven": "007"},
    }
    assert find_defaults(context, "development").values == shared
    assert find_defaults(context, "production").values == shared | {
        "account.id": PROD,
        "account.permissions_boundary": BOUNDARY,
        "account.tags": {"team": "true", "acme:Env": "live", "tier": "Prod", "seven": "007"},
        "identity.roles": [ADMIN],
    }


def test_saving_keeps_the_comments_and_the_other_values(context, user_file):
    user_file.write_text(
        "# Ask finance first.\naccount:\n  tags:\n    # from SAP\n    cost: '1'  # since May\n"
        "    old: x\n    tier: gold\n# Who logs in\n"
        f"{ROLES}staging:\n  account:\n    tags: {{tier: silver}}  # cheaper\n"
        "  identity:\n    oidc: {}\n"
    )
    production = find_defaults(context, "production").values
    message = save(
        context,
        "staging",
        account__tags={"cost": "2", "tier": "bronze"},
        identity={"authentication": "oidc", "oidc": OIDC},
    )
    saved, _, copy = message.partition(" Its previous content is in ")
    assert saved.endswith(f"{user_file}.")
    assert "old: x" in Path(copy.removesuffix(".")).expanduser().read_text()
    for comment in ("Ask finance first.", "from SAP", "since May", "Who logs in", "cheaper"):
        assert f"# {comment}\n" in user_file.read_text()
    changed = {"account.tags": {"cost": "2", "tier": "gold"}}
    assert find_defaults(context, "production").values == production | changed
    staging = find_defaults(context, "staging").values
    assert staging["account.tags"] == {"cost": "2", "tier": "bronze"}
    assert staging["identity.oidc.client_id"] == "k8s"


def test_a_file_with_only_comments_keeps_them(context, user_file):
    user_file.write_text("# Mine")
    for _ in range(2):
        assert "previous" not in save(context, "production", account__tags={"a": "b"})
        assert user_file.read_text() == "# Mine\naccount:\n  tags:\n    a: b\n"


def test_a_removed_tag_is_removed_from_the_defaults(context):
    save(context, "production", account__tags={"a": "b", "env": "x"})
    save(context, "production", account__tags={"env": "x"})
    assert find_defaults(context, "production").values == {"account.tags": {"env": "x"}}
    save(context, "production", account__tags={"a": "b"})
    assert find_defaults(context, "production").values == {"account.tags": {"a": "b"}}


@pytest.mark.parametrize(("account", "keeps_roles"), [(PROD, True), (None, True), (DEV, False)])
def test_another_account_does_not_inherit_the_saved_roles(context, account, keeps_roles):
    save(context, "production", account__id=PROD, identity__roles=[ADMIN])
    save(context, "production", account__id=account, account__tags={"a": "b"})
    values = find_defaults(context, "production").values
    assert (values["account.id"], "identity.roles" in values) == (account or PROD, keeps_roles)


@pytest.mark.parametrize(
    ("text", "values", "message"),
    [
        ("", {}, "the design has no roles"),
        ("", {"identity__oidc": OIDC}, "the design has no roles"),
        (
            "",
            {"account__id": PROD, "origin": {"assumed": {"goals": None}}},
            "environment of this cluster is unknown",
        ),
        ("account: [", {"account__id": PROD}, "not valid YAML"),
        (
            f"production: &both\n  account: {{id: {DEV}}}\nstaging: *both\n",
            {"account__id": PROD},
            "would change other values",
        ),
    ],
)
def test_a_rejected_save_leaves_the_file_alone(context, user_file, text, values, message):
    user_file.write_text(text)
    design = paths.replace(DESIGN, {k.replace("__", "."): v for k, v in values.items()})
    with pytest.raises(AdvisorError, match=message):
        save_defaults(design, context.store)
    assert user_file.read_text() == text


@pytest.mark.parametrize(
    ("key", "value", "is_shared"),
    [
        *(("tier", value, False) for value in ("production", "prod", "prd", "development", "dev")),
        *(("tier", value, False) for value in ("staging", "stage", "stg")),
        *((key, "live", False) for key in ("env", "Environment", "app:stage")),
        ("backstage", "product", True),
    ],
)
def test_a_tag_that_names_the_environment_is_not_shared(context, key, value, is_shared):
    save(context, "production", account__tags={key: value})
    assert bool(find_defaults(context, "staging").values) == is_shared
