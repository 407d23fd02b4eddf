"""Saves the company's answers of a design as the user's defaults."""

from __future__ import annotations

from copy import deepcopy
from functools import partial
from typing import Any

from advisor.actions.company_defaults import FIELDS_OF_ONE_ACCOUNT, OIDC, TAGS
from advisor.decisions.questions.company import uses_oidc
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.document import to_unvalidated_value
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.values.environment_tags import names_environment
from advisor.store.defaults import USER_FILE, Tree, update_user_defaults
from advisor.store.designs import DesignStore
from advisor.store.files import format_path
from advisor.store.user_files import describe_copy


def save_defaults(design: Design, store: DesignStore) -> str:
    """Save the answers that ``design`` has, and return what to tell the user.

    An empty answer leaves the saved one alone. Raises ``AdvisorError``.
    """
    fields = [*FIELDS_OF_ONE_ACCOUNT, TAGS, FRAMEWORKS_FIELD]
    if uses_oidc(design):
        fields.append(OIDC)
    values = {path: to_unvalidated_value(paths.get(design, path)) for path in fields}
    values = {path: value for path, value in values.items() if value}
    if not values:
        raise AdvisorError(
            "Cannot save defaults: the design has no roles, tags, account ID, permissions "
            "boundary, OIDC provider or compliance framework."
        )
    if is_assumed(design.origin.assumed, "goals.environment"):
        raise AdvisorError(
            "Cannot save defaults: the environment of this cluster is unknown.",
            hint="Answer the question `environment` first.",
        )
    environment = design.goals.environment.value
    update = partial(_add_answers, values=values, environment=environment)
    path, replaced = store.root / USER_FILE, update_user_defaults(store.root, update)
    sentences = [f"Saved the defaults for new designs in {format_path(path)}."]
    if not values.keys().isdisjoint(FIELDS_OF_ONE_ACCOUNT):
        sentences.append(f"The account ID, boundary and roles apply only to {environment}.")
    if replaced and (copy := store.keep_version(path, replaced.encode())):
        sentences.append(f"{describe_copy(copy)}.")
    return " ".join(sentences)


def _add_answers(old: Tree, values: dict[str, Any], environment: str) -> Tree:
    tree = deepcopy(old)
    own = tree.setdefault(environment, {})
    saved_account = own.get("account", {}).get("id")
    if saved_account and values.get("account.id", saved_account) != saved_account:
        # The saved boundary and roles belong to the other account.
        values = {"account.permissions_boundary": None, "identity.roles": [], **values}
    for path, value in values.items():
        section, name = path.split(".")
        if path == TAGS:
            _set_tags(tree, own, value)
        elif path in FIELDS_OF_ONE_ACCOUNT or name in own.get(section, {}):
            own.setdefault(section, {})[name] = value
        else:
            tree.setdefault(section, {})[name] = value
    if not own and environment not in old:
        del tree[environment]
    return tree


def _set_tags(shared: Tree, own: Tree, tags: dict[str, str]) -> None:
    """Share the tags, except those that name the environment or that it already overrides."""
    overridden = {key.lower() for key in own.get("account", {}).get("tags", {})}
    specific = {
        key: value
        for key, value in tags.items()
        if key.lower() in overridden or names_environment(key, value)
    }
    specific_keys = {key.lower() for key in specific}
    earlier = shared.get("account", {}).get("tags", {})
    # The other environments still need the shared value of an overridden tag.
    common = {key: value for key, value in earlier.items() if key.lower() in specific_keys}
    common |= {key: value for key, value in tags.items() if key not in specific}
    if common or earlier:
        shared.setdefault("account", {})["tags"] = common
    if specific or overridden:
        own.setdefault("account", {})["tags"] = specific
