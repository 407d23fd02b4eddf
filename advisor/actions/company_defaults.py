"""Gives a new design the company's answers from the user's defaults and the team's file.

From weakest to strongest: the user's shared values, the user's values for the environment, the same
two in the team's file, and an explicit answer. Tags combine by key. Any other value replaces the
weaker one.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from advisor import decisions
from advisor.decisions.company_notation import format_roles
from advisor.errors import DocumentError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.sections.company import Oidc
from advisor.model.values.tags import require_valid_tags
from advisor.model.vocabulary import Environment, Framework, UserAuthentication
from advisor.store.defaults import Tree, read_defaults_files
from advisor.store.files import format_path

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
