"""Saved defaults and siblings agree on the tags that name an environment."""

import pytest

from advisor.model.values.environment_tags import (
    find_environment_tag,
    names_environment,
    rename_environment,
)
from advisor.model.vocabulary import Environment

PRODUCTION, STAGING = Environment.PRODUCTION, Environment.STAGING


@pytest.mark.parametrize(
    ("key", "value", "in_staging"),
    [
        ("env", "prod", "staging"),
        ("STAGE", "PRD", "STG"),
        ("Environment", "Live", "Staging"),
        ("acme:env", "prod-eu", "staging"),
        ("AppEnv", "live", "staging"),
        ("lifecycle", "Production", "Staging"),
        ("team", "prod", "prod"),
        ("backstage", "shop", "shop"),
        ("tier", "1", "1"),
    ],
)
def test_a_tag_that_is_not_shared_is_renamed(key, value, in_staging):
    assert rename_environment(key, value, PRODUCTION, STAGING) == in_staging
    assert names_environment(key, value) == (in_staging != value)


def test_only_the_name_of_the_original_s_environment_changes():
    assert rename_environment("audience", "dev", PRODUCTION, STAGING) == "dev"
    assert rename_environment("env", "qa", STAGING, STAGING) == "qa"


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        ({"environment": "production"}, ("environment", PRODUCTION)),
        ({"team": "dev", "Stage": "STG"}, ("Stage", STAGING)),
        ({"env": "prod", "stage": "production"}, ("env", PRODUCTION)),
        ({"env": "prod", "stage": "dev"}, None),
        ({"env": "live"}, None),
        ({"tier": "prod"}, None),
    ],
)
def test_a_tag_suggests_the_environment_only_if_it_leaves_no_doubt(tags, expected):
    assert find_environment_tag(tags) == expected
