"""The one-line notation for tags and roles, as typed in the wizard and ``ask``.

A tag cannot contain a comma or a quote, and an ARN cannot contain a space, a semicolon or a quote,
so these characters separate the parts.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Final

from advisor.decisions.decision import Value
from advisor.errors import AdvisorError
from advisor.model.base import NAMESPACE_PATTERN
from advisor.model.sections.company import RoleAccess
from advisor.model.text import printable
from advisor.model.values.arns import parse_iam_arn, require_role_arn
from advisor.model.values.tags import require_valid_tags
from advisor.model.vocabulary import Permissions
from advisor.text import capitalize_first

_ROLE_FORM: Final = (
    "Write admin, edit or view, the role's ARN and any namespaces, with a semicolon between roles: "
    "admin ARN; edit ARN shop,billing."
)

Role = RoleAccess | Mapping[str, Value]


def format_tags(tags: Mapping[str, str]) -> str:
    """Format tags as ``team=payments, cost-center=4711``."""
    return ", ".join(f"{key}={value}" for key, value in tags.items())


def parse_tags(text: str) -> dict[str, str]:
    """Parse the result of ``format_tags``. Raises ``AdvisorError``."""
    tags: dict[str, str] = {}
    for entry in _split_entries(text, ","):
        key, equals, value = (_unquote(part.strip()) for part in entry.partition("="))
        if not equals:
            raise AdvisorError(
                f'Invalid tag "{printable(entry)}": expected key=value, such as team=payments. '
                "A comma starts the next tag, because IAM rejects it in a value."
            )
        if key in tags:
            raise AdvisorError(f'The tag key "{printable(key)}" is listed more than once.')
        tags[key] = value
    try:
        require_valid_tags(tags)
    except ValueError as problem:
        raise _convert_problem(problem) from None
    return tags


def format_roles(roles: Iterable[Role]) -> str:
    """Format roles as ``admin ARN; edit ARN shop,billing``."""
    entries = []
    for role in map(_get_fields, roles):
        arn = quote_role_arn(role["arn"])
        entries.append(
            f"{role['permissions']} {arn} {','.join(role.get('namespaces', ()))}".rstrip()
        )
    return "; ".join(entries)


def quote_role_arn(arn: str) -> str:
    """Return an ARN as ``parse_role_arn`` accepts it."""
    return f'"{arn}"' if arn.endswith(",") else arn


def summarize_roles(roles: Iterable[Role]) -> str:
    """Format roles for reading, as ``edit 111122223333/developers in shop, billing``."""
    entries = []
    for role in map(_get_fields, roles):
        scope = ", ".join(role.get("namespaces", ()))
        entry = f"{role['permissions']} {shorten_role_arn(role['arn'])}"
        entries.append(f"{entry} in {scope}" if scope else entry)
    return "; ".join(entries)


def shorten_role_arn(text: str) -> str:
    """Return the account and the name, which identify a role without its long path."""
    arn = parse_iam_arn(text)
    return f"{arn.account}/{arn.name}" if arn else text


def parse_roles(text: str) -> list[dict[str, Value]]:
    """Parse the result of ``format_roles``. Raises ``AdvisorError``."""
    return [_parse_role(entry) for entry in _split_entries(text, ";")]


def _parse_role(entry: str) -> dict[str, Value]:
    permissions, *words = entry.split()
    if permissions.lower() not in set(Permissions) or not words or entry.count("arn:") > 1:
        raise AdvisorError(f'Invalid role "{printable(entry, 200)}". {_ROLE_FORM}')
    return {
        "arn": parse_role_arn(words[0]),
        "permissions": permissions.lower(),
        "namespaces": parse_namespaces(" ".join(words[1:])),
    }


def parse_role_arn(text: str) -> str:
    """Return the ARN of a role, without its quotes. Raises ``AdvisorError``."""
    if text.endswith(","):  # a valid name, but more likely a separator, which names another role
        raise AdvisorError(
            "The ARN ends with a comma. Delete it, or quote the ARN if the role's name has it."
        )
    try:
        return require_role_arn(_unquote(text))
    except ValueError as problem:
        raise _convert_problem(problem) from None


def parse_namespaces(text: str) -> list[str]:
    """Parse namespaces that commas or spaces separate. Raises ``AdvisorError``."""
    names = text.replace(",", " ").split()
    for name in names:
        if not re.fullmatch(NAMESPACE_PATTERN, name):
            raise AdvisorError(
                f'Invalid namespace "{printable(name)}": expected lowercase letters, digits and '
                "hyphens, such as shop."
            )
    return list(dict.fromkeys(names))


def _split_entries(text: str, separator: str) -> list[str]:
    entries = text.replace("\n", separator).split(separator)
    return [entry.strip() for entry in entries if entry.strip()]


def _get_fields(role: Role) -> Mapping[str, Value]:
    return role if isinstance(role, Mapping) else vars(role)


def _unquote(text: str) -> str:
    quoted = re.fullmatch(r"""(["'])(.*)\1""", text)
    return quoted[2] if quoted else text


def _convert_problem(problem: ValueError) -> AdvisorError:
    cause = printable(str(problem), 400)
    return AdvisorError(f"{capitalize_first(cause)}.")
