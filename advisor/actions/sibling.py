"""Create the design of another environment, and list what it must answer for itself."""

from __future__ import annotations

from typing import Any, Final, NamedTuple

from advisor.actions.company_defaults import (
    AUTHENTICATION,
    FIELDS_OF_ONE_ACCOUNT,
    OIDC,
    TAGS,
    CompanyDefaults,
    DefaultsByEnvironment,
    apply_defaults,
)
from advisor.decisions import Decision
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.siblings import get_family_name
from advisor.model.sections.company import Oidc
from advisor.model.text import printable
from advisor.model.values.environment_tags import names_environment, rename_environment
from advisor.model.vocabulary import Environment
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.recommend import Recommender
from advisor.recommend.answers.applying import get_question
from advisor.recommend.context import DerivationContext
from advisor.recommend.proposals.sibling import derive_sibling
from advisor.store.designs import DesignStore
from advisor.store.files import append_name_suffix

DEFAULT_FACTORS: Final = {Environment.STAGING: 0.5, Environment.DEVELOPMENT: 0.25}
SMALLEST_FACTOR: Final = 0.01
OWN_QUESTIONS: Final = (
    "account-id",
    "roles",
    "permissions-boundary",
    "vpc",
    "vpc-range",
    "application-domain",
)
"""What a sibling asks, because it must not have the answers of its original."""

_NO_DEFAULTS: Final = CompanyDefaults()


class SiblingRequest(NamedTuple):
    """The environment of a sibling, and the share of the original's workload that it runs."""

    environment: Environment
    factor: float


def parse_sibling_request(text: str, *, has_own_workload: bool = False) -> SiblingRequest:
    """Parse ``staging`` or ``staging:0.3``. Raises ``AdvisorError``.

    Args:
        has_own_workload: Whether the workload was just stated, so that it is not scaled by default.
    """
    name, colon, factor = text.partition(":")
    if name not in DEFAULT_FACTORS:
        raise AdvisorError(
            f'Invalid sibling "{printable(text)}": expected staging or development.',
            hint="Add a factor for the workload after a colon, as in staging:0.3.",
        )
    environment = Environment(name)
    if colon:
        return SiblingRequest(environment, parse_factor(factor))
    return SiblingRequest(environment, 1 if has_own_workload else DEFAULT_FACTORS[environment])


def parse_factor(text: str) -> float:
    """Parse a share of the workload, such as ``0.3`` or ``30%``. Raises ``AdvisorError``."""
    try:
        factor = float(text.removesuffix("%")) / (100 if text.endswith("%") else 1)
    except ValueError:
        factor = 0
    if not SMALLEST_FACTOR <= factor <= 1:
        raise AdvisorError(
            f'Invalid workload factor "{printable(text)}": expected {SMALLEST_FACTOR} to 1.',
            hint="For example, 0.3 runs 30% of the pods.",
        )
    return factor


def suggest_sibling_name(original: Design, environment: Environment) -> str:
    """Return a name such as ``shop-staging``."""
    family = get_family_name(original)
    stem = family.removesuffix("-recommended").removesuffix("-production").removesuffix("-prod")
    return append_name_suffix(stem, environment.value)


def create_sibling(
    original: Design,
    name: str,
    request: SiblingRequest,
    store: DesignStore,
    context: DerivationContext,
    defaults: DefaultsByEnvironment,
) -> Design:
    """Derive a sibling whose CIDRs avoid those of ``original`` and of its saved siblings.

    Args:
        defaults: Supply the account of the sibling's environment. Empty if none apply.

    Raises:
        AdvisorError: The workload of ``original`` is unknown, or the name is that of a sibling.
    """
    if is_workload_assumed(original):
        raise AdvisorError(
            f"Cannot scale the workload of {original.name}, because its files do not show it.",
            hint="Add --load or --workload, or first state the pods and their requests.",
        )
    family = get_family_name(original)
    saved = (entry.design for entry in store.entries() if entry.design)
    others = [design for design in saved if get_family_name(design) == family]
    if name in (design.name for design in (original, *others)):
        raise AdvisorError(
            f'Another environment already has a cluster named "{name}".',
            hint="Choose another name.",
        )
    sibling = derive_sibling(original, name, request.environment, request.factor, others, context)
    old, new = (defaults.get(each.goals.environment, _NO_DEFAULTS) for each in (original, sibling))
    values = {path: new.values[path] for path in FIELDS_OF_ONE_ACCOUNT if path in new.values}
    values |= _list_own_oidc_answers(old, new)
    values[TAGS] = _choose_tags(original, request.environment, old, new)
    recommender = Recommender(context.evaluate, context.catalog)
    return apply_defaults(sibling, CompanyDefaults(values), recommender)


def _list_own_oidc_answers(old: CompanyDefaults, new: CompanyDefaults) -> dict[str, Any]:
    """With the original's client, a token for the sibling would also log in to the original."""
    fields = [f"{OIDC}.{name}" for name in Oidc.model_fields]
    before, after = ({path: each.values.get(path) for path in fields} for each in (old, new))
    if before == after or not any(after.values()):
        return {}
    return {path: new.values[path] for path in [AUTHENTICATION] if path in new.values} | after


def _choose_tags(
    original: Design, environment: Environment, old: CompanyDefaults, new: CompanyDefaults
) -> dict[str, str]:
    """Keep the tags, but none that would book the sibling's costs to the original's environment."""
    old_tags, new_tags = old.values.get(TAGS, {}), new.values.get(TAGS, {})
    tags = {
        key: rename_environment(key, value, original.goals.environment, environment)
        for key, value in original.account.tags.items()
        if key in new_tags or old_tags.get(key) != value or names_environment(key, value)
    }
    for key, value in new_tags.items():
        if old_tags.get(key) != value:  # IAM ignores the case of a key
            tags = {each: text for each, text in tags.items() if each.lower() != key.lower()}
            tags[key] = value
    return tags


def list_default_notes(sibling: Design, defaults: DefaultsByEnvironment) -> list[str]:
    """Name the files that gave the sibling its account and its roles."""
    return defaults.get(sibling.goals.environment, _NO_DEFAULTS).list_notes(sibling)


def list_own_questions() -> list[Decision]:
    """Return the questions that a sibling asks."""
    return [get_question(each) for each in OWN_QUESTIONS]


def list_unanswered_questions(original: Design, sibling: Design) -> list[Decision]:
    """Return the sibling's own questions that only its original answers."""
    return [
        question
        for question in list_own_questions()
        if paths.get(original, question.path)
        and not is_stand_in(original, question.path)
        and not paths.get(sibling, question.path)
    ]
