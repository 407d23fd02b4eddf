"""Reads the company's answers from the user's defaults and the team's file, and saves the former.

From weakest to strongest: the user's shared values, the user's values for the environment, the same
two in the team's file, and an explicit answer. Tags combine by key. Any other value replaces the
weaker one.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from copy import deepcopy
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from advisor import decisions
from advisor.decisions.company_notation import format_roles
from advisor.decisions.questions.company import uses_oidc
from advisor.errors import AdvisorError, DocumentError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.document import to_unvalidated_value
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.sections.company import Oidc
from advisor.model.values.environment_tags import names_environment
from advisor.model.values.tags import require_valid_tags
from advisor.model.vocabulary import Environment, Framework, UserAuthentication
from advisor.store.defaults import USER_FILE, Tree, read_defaults_files, update_user_defaults
from advisor.store.designs import DesignStore
from advisor.store.files import format_path
from advisor.store.user_files import describe_copy

if TYPE_CHECKING:
    from advisor.actions.context import Context
    from advisor.recommend import Recommender

TAGS: Final = "account.tags"
OIDC: Final = "identity.oidc"
_ACCOUNT_ID: Final = "account.id"
_ROLES: Final = "identity.roles"
AUTHENTICATION: Final = "identity.authentication"
FIELDS_OF_ONE_ACCOUNT: Final = (_ACCOUNT_ID, "account.permissions_boundary", _ROLES)


@dataclass(frozen=True, slots=True)
class CompanyDefaults:
    """The answers for a new design of one environment."""

    values: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """Plain values by field path. None of them is empty."""
    files: Mapping[str, tuple[Path, ...]] = field(default_factory=dict, hash=False)
    """Where each value comes from. Only tags can have two files."""

    @property
    def frameworks(self) -> tuple[Framework, ...]:
        """The value of the need for compliance."""
        return tuple(map(Framework, self.values.get(FRAMEWORKS_FIELD, ())))

    @property
    def answers(self) -> dict[str, Any]:
        """The other values, which are no needs."""
        return {path: value for path, value in self.values.items() if path != FRAMEWORKS_FIELD}

    def list_used_fields(self, design: Design) -> list[str]:
        """Return the fields in which ``design`` has the default."""
        return [p for p, value in self.values.items() if paths.get_plain(design, p) == value]

    def list_notes(self, design: Design) -> list[str]:
        """Name each file with the values that ``design`` has from it, and each role in full."""
        phrases: dict[tuple[Path, ...], list[str]] = {}
        for path in self.list_used_fields(design):
            question = _get_question(path)
            if path != AUTHENTICATION and question.applies(design):
                value = self.values[path]
                text = format_roles(value) if path == _ROLES else decisions.label(path, value)
                phrases.setdefault(self.files[path], []).append(f"{question.title}: {text}.")
        return [
            f"Defaults from {' and '.join(map(format_path, files))}. {' '.join(sentences)}"
            for files, sentences in phrases.items()
        ]


DefaultsByEnvironment = Mapping[str, CompanyDefaults]


def find_defaults(context: Context, environment: str) -> CompanyDefaults:
    """Return the defaults for a new design. Raises ``AdvisorError`` if a file is invalid."""
    return load_defaults(context)[environment]


def load_defaults(context: Context) -> DefaultsByEnvironment:
    """Return the defaults of every environment. Raises ``AdvisorError`` if a file is invalid."""
    files = read_defaults_files(context.home, context.project)
    return {environment: _combine_files(files, environment) for environment in Environment}


def _combine_files(files: list[tuple[Path, Tree]], environment: Environment) -> CompanyDefaults:
    values: dict[str, Any] = {}
    sources: dict[str, tuple[Path, ...]] = {}
    tags: dict[str, tuple[str, str, Path]] = {}
    for file, tree in files:
        own: dict[str, Any] = {}
        for layer in (tree, tree.get(environment.value, {})):
            own = _override_values(own, _flatten_layer(layer))
            for key, value in own.pop(TAGS, {}).items():
                tags[key.lower()] = key, value, file  # IAM ignores the case of a key
        values = _override_values(values, own)
        sources |= dict.fromkeys(own, (file,))
    values[TAGS] = {key: value for key, value, _ in tags.values()}
    sources[TAGS] = tuple(dict.fromkeys(file for *_, file in tags.values()))
    _require_valid_combination(values[TAGS], sources[TAGS], environment)
    if values.get(f"{OIDC}.issuer_url"):
        values[AUTHENTICATION] = UserAuthentication.OIDC.value
        sources[AUTHENTICATION] = sources[f"{OIDC}.issuer_url"]
    order = [question.path for question in decisions.registry() if values.get(question.path)]
    return CompanyDefaults({p: values[p] for p in order}, {p: sources[p] for p in order})


def _override_values(weaker: dict[str, Any], stronger: dict[str, Any]) -> dict[str, Any]:
    accounts = {weaker.get(_ACCOUNT_ID), stronger.get(_ACCOUNT_ID)} - {None}
    if len(accounts) > 1:  # the weaker roles and boundary belong to another account
        weaker = {p: value for p, value in weaker.items() if p not in FIELDS_OF_ONE_ACCOUNT}
    return weaker | stronger


def _flatten_layer(tree: Tree) -> dict[str, Any]:
    """Return the values that a layer sets, in the form that a design has."""
    values = {
        f"{section}.{name}": value
        for section in ("account", "identity", "goals")
        for name, value in tree.get(section, {}).items()
    }
    if OIDC in values:  # a client or a claim never combines with another layer's issuer
        provider = values.pop(OIDC)
        values |= {f"{OIDC}.{name}": provider.get(name) for name in Oidc.model_fields}
    if FRAMEWORKS_FIELD in values:  # in the order that the need has
        values[FRAMEWORKS_FIELD] = [
            each.value for each in Framework if each in values[FRAMEWORKS_FIELD]
        ]
    if _ROLES in values:
        values[_ROLES] = [{"namespaces": [], **role} for role in values[_ROLES]]
    return values


def _require_valid_combination(
    tags: Mapping[str, str], files: tuple[Path, ...], environment: Environment
) -> None:
    try:
        require_valid_tags(tags)
    except ValueError as problem:
        raise DocumentError(
            f"Cannot combine the tags for {environment} in "
            f"{' and '.join(map(format_path, files))}: {problem}."
        ) from None


def apply_defaults(
    design: Design, defaults: CompanyDefaults, recommender: Recommender, keep: Collection[str] = ()
) -> Design:
    """Return a new design with the defaults as its answers, except in the fields ``keep``."""
    values = {path: value for path, value in defaults.values.items() if path not in keep}
    return _give_answers(design, values, recommender)


def replace_defaults(
    design: Design,
    old: CompanyDefaults,
    new: CompanyDefaults,
    recommender: Recommender,
    keep: Collection[str] = (),
) -> Design:
    """Give a new design the defaults of another environment, wherever it still has the old ones."""
    blank, values = Design(name="blank"), {}
    for path in (*old.values, *new.values):
        empty = paths.get_plain(blank, path)
        if path not in keep and paths.get_plain(design, path) == old.values.get(path, empty):
            values[path] = new.values.get(path, empty)
    return _give_answers(design, values, recommender)


def _give_answers(design: Design, values: Mapping[str, Any], recommender: Recommender) -> Design:
    for path, value in values.items():
        if paths.get_plain(design, path) != value:
            design = recommender.apply(design, _get_question(path), value)
    return design


def _get_question(path: str) -> decisions.Decision:
    question = decisions.find_decision_by_path(path)
    assert question is not None, "each default is the answer to a question"
    return question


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
