"""Recognizes the tags that name an environment, which no other environment may share."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from advisor.model.vocabulary import Environment

_KEY: Final = re.compile(r"(?i:(.*[^a-z])?(env|environment|stage))|.*[a-z](Env|Environment|Stage)")
_SPELLINGS: Final = {
    Environment.PRODUCTION: ("production", "prod", "prd", "prod"),
    Environment.STAGING: ("staging", "staging", "stg", "stage"),
    Environment.DEVELOPMENT: ("development", "dev", "dev", "dev"),
}
"""A value keeps its position in these lists when it is renamed."""
_OWNER_KEY: Final = re.compile(r"team|owner", re.IGNORECASE)
"""A team that is called "dev" or "prod" owns the other environments too."""


def names_environment(key: str, value: str) -> bool:
    """Return whether a tag holds for only one environment, by its key or by its value."""
    if _KEY.fullmatch(key):
        return True
    is_name = any(value.lower() in names for names in _SPELLINGS.values())
    return is_name and not _OWNER_KEY.search(key)


def find_environment_tag(tags: Mapping[str, str]) -> tuple[str, Environment] | None:
    """Return the key of a tag that names the environment, and that; None if none or several do."""
    found = [
        (key, environment)
        for key, value in tags.items()
        for environment, names in _SPELLINGS.items()
        if _KEY.fullmatch(key) and value.lower() in names
    ]
    return found[0] if len({environment for _, environment in found}) == 1 else None


def rename_environment(key: str, value: str, old: Environment, new: Environment) -> str:
    """Return the value that a tag of the environment ``old`` has in ``new``, in the same case."""
    if old is new or not names_environment(key, value):
        return value
    if value.lower() in _SPELLINGS[old]:
        renamed = _SPELLINGS[new][_SPELLINGS[old].index(value.lower())]
    elif _KEY.fullmatch(key):  # a company's own name, such as "live"
        renamed = new.value
    else:
        return value
    if value.isupper():
        return renamed.upper()
    return renamed.capitalize() if value.istitle() else renamed
