"""Change the tags and the account ID in a parsed document, and keep what the design lacks."""

from __future__ import annotations

from typing import Any

from advisor.formats.yaml.documents import Tree
from advisor.model.sections.company import Account


def update_mapping(section: Tree, key: str, old: dict[str, str], new: dict[str, str]) -> None:
    """Apply the difference between ``old`` and ``new`` to ``section[key]``, and keep the rest."""
    stated = section.get(key) or {}
    if not isinstance(stated, dict) or old == new:
        return
    kept = {name: value for name, value in stated.items() if name in new or name not in old}
    kept |= {name: value for name, value in new.items() if old.get(name) != value}
    set_or_remove(section, key, kept)


def set_or_remove(section: Tree, key: str, value: Any) -> None:
    """Set ``section[key]``, or remove the key if ``value`` is empty."""
    if value:
        section[key] = value
    else:
        section.pop(key, None)


def to_id_entry(key: str, account: Account) -> dict[str, str]:
    """Return the annotation or metadata that records the account's ID."""
    return {key: account.id} if account.id else {}
