"""The format of a defaults file: a company's answers, under the keys that a design file has."""

# No `from __future__ import annotations`: pydantic would have to evaluate each annotation string.
from pydantic import Field, field_validator

from advisor.model.base import Section, default_section
from advisor.model.sections.company import (
    MOST_ROLES,
    Account,
    Oidc,
    RoleAccess,
    require_distinct_roles,
    sort_roles,
)
from advisor.model.vocabulary import Framework


class IdentityDefaults(Section):
    """Who logs in."""

    roles: tuple[RoleAccess, ...] = Field(default=(), max_length=MOST_ROLES)
    oidc: Oidc = default_section(Oidc)
    """With an issuer, new designs use OIDC authentication."""

    @field_validator("roles")
    @classmethod
    def _require_distinct_roles(cls, roles: tuple[RoleAccess, ...]) -> tuple[RoleAccess, ...]:
        require_distinct_roles(roles)
        return sort_roles(roles)


class GoalDefaults(Section):
    """The needs that a company sets for its clusters."""

    compliance: tuple[Framework, ...] = ()


class DefaultsLayer(Section):
    """Answers for new designs. Only the keys that the file sets have an effect."""

    account: Account = default_section(Account)
    identity: IdentityDefaults = default_section(IdentityDefaults)
    goals: GoalDefaults = default_section(GoalDefaults)


class DefaultsFile(DefaultsLayer):
    """The answers for all environments, and those that replace them in one."""

    production: DefaultsLayer = default_section(DefaultsLayer)
    staging: DefaultsLayer = default_section(DefaultsLayer)
    development: DefaultsLayer = default_section(DefaultsLayer)
