"""Parse an IAM policy document, and decide what it allows.

A document is JSON text or the data that it encodes, with ``${...}`` or ``$(...)`` for each part
that is unknown. A decision is None if it depends on such a part.

Source: IAM User Guide, "Policy evaluation logic" and "IAM JSON policy element reference".
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from fnmatch import fnmatchcase
from typing import Any, Final, NamedTuple

from advisor.model.values.lists import wrap_in_list

UNKNOWN_PART: Final = "${?}"
PLACEHOLDER: Final = re.compile(r"\$\{[^{}]*\}|\$\([^()]*\)")
WEB_IDENTITY_ACTION: Final = "sts:AssumeRoleWithWebIdentity"
TOKEN_AUDIENCE: Final = "sts.amazonaws.com"

_SERVICE_DOMAIN: Final = re.compile(rf"\.(?:amazonaws\.[a-z.]+|{PLACEHOLDER.pattern})$")
_EKS_ISSUER: Final = re.compile(r"oidc[.-]eks\.([a-z0-9-]+)\.")
_COMPARISON: Final = re.compile(r"(?:ForAnyValue:|ForAllValues:)?(String|Arn)(Not)?(Equals|Like)")


class Principal(NamedTuple):
    """A principal of a statement."""

    kind: str
    """``Service``, ``AWS`` or ``Federated``. ``"Principal": "*"`` has the kind ``AWS``."""
    name: str


class Condition(NamedTuple):
    """One comparison in the ``Condition`` element."""

    operator: str
    key: str
    values: tuple[str, ...]


PrincipalTest = Callable[[Principal], bool | None]
"""Tells whether a principal of a statement stands for the caller."""
ValueTest = Callable[[str, bool], bool | None]
"""Takes a condition's value and whether it can have wildcards, and compares it with the request."""


class Request(NamedTuple):
    """What a caller asks for."""

    action: str
    caller: PrincipalTest | None = None
    """None for an identity policy, which names no principals."""
    context: Mapping[str, ValueTest] = {}
    """Tests by the lowercase end of a condition key, such as ``sub`` or ``kms:viaservice``."""


class Statement(NamedTuple):
    """A statement. The default stands for one of which nothing is known."""

    effect: str = UNKNOWN_PART
    actions: tuple[str, ...] = (UNKNOWN_PART,)
    principals: tuple[Principal, ...] = (Principal(UNKNOWN_PART, UNKNOWN_PART),)
    resources: tuple[str, ...] = ()
    conditions: tuple[Condition, ...] = ()
    excludes_actions: bool = False
    """Whether ``actions`` are those of ``NotAction``."""

    def covers_action(self, action: str) -> bool | None:
        """Return whether the statement is about ``action``."""
        is_listed = any_true(match_text(each.lower(), action.lower()) for each in self.actions)
        return negate(is_listed) if self.excludes_actions else is_listed

    def applies_to(self, request: Request) -> bool | None:
        """Return whether the statement is about ``request``, whatever its effect."""
        parts = [self.covers_action(request.action)]
        if request.caller:
            parts.append(any_true(map(request.caller, self.principals)))
        # Conditions on other keys, such as aws:SourceAccount, are written to admit the intended
        # caller. For a Deny statement, nothing tells whom they are meant for.
        otherwise = True if self.effect == "Allow" else None
        parts += [_evaluate_condition(each, request, otherwise) for each in self.conditions]
        return all_true(parts)


Policy = tuple[Statement, ...]
UNREAD_POLICY: Final[Policy] = (Statement(),)


def any_true(values: Iterable[bool | None]) -> bool | None:
    """Three-valued OR."""
    found = set(values)
    if True in found:
        return True
    return None if None in found else False


def all_true(values: Iterable[bool | None]) -> bool | None:
    """Three-valued AND."""
    return negate(any_true(map(negate, values)))


def negate(value: bool | None) -> bool | None:
    """Three-valued NOT."""
    return None if value is None else not value


def has_placeholder(text: str) -> bool:
    """Return whether a part of ``text`` is unknown."""
    return PLACEHOLDER.search(text) is not None


def match_text(pattern: str, text: str, has_wildcards: bool = True) -> bool | None:
    """Return whether a value of a policy matches ``text``. Either can have unknown parts."""
    special = r"\[" if has_wildcards else r"[\[*?]"
    is_literal = not (has_wildcards and ("*" in pattern or "?" in pattern))
    if is_literal and not has_placeholder(pattern) and not has_placeholder(text):
        return text == pattern  # fnmatch would compile a regular expression for each value

    def escape(part: str) -> str:
        return re.sub(special, r"[\g<0>]", part)

    if UNKNOWN_PART not in text and fnmatchcase(text, escape(pattern)):
        return True
    if has_placeholder(text):
        return None
    widened = "*".join(map(escape, PLACEHOLDER.split(pattern)))
    return None if fnmatchcase(text, widened) else False


def expect_value(text: str) -> ValueTest:
    """Return the test for a condition key that has the value ``text`` in the request."""
    return lambda pattern, has_wildcards: match_text(pattern, text, has_wildcards)


def is_allowed(policy: Policy, request: Request) -> bool | None:
    """Return whether a statement allows ``request`` on some resource, and none denies it."""
    allowed, denied = [], []
    for statement in policy:
        applies = statement.applies_to(request)
        if statement.effect == "Allow":
            allowed.append(applies)
        elif statement.effect == "Deny":
            is_total = request.caller is not None or "*" in statement.resources
            denied.append(all_true([applies, is_total or None]))
        else:
            allowed.append(all_true([applies, None]))
            denied.append(all_true([applies, None]))
    return all_true([any_true(allowed), negate(any_true(denied))])


def _evaluate_condition(
    condition: Condition, request: Request, otherwise: bool | None
) -> bool | None:
    key = f":{condition.key.lower()}"
    test = next((test for end, test in request.context.items() if key.endswith(f":{end}")), None)
    if test is None:
        may_be_tested = request.context and has_placeholder(key.rpartition(":")[2])
        return None if may_be_tested else otherwise
    comparison = _COMPARISON.fullmatch(condition.operator.removesuffix("IfExists"))
    if comparison is None:
        return None
    has_wildcards = comparison[1] == "Arn" or comparison[3] == "Like"
    matches = any_true(test(each, has_wildcards) for each in condition.values)
    return negate(matches) if comparison[2] else matches


def get_service_name(principal: str) -> str:
    """Return a service principal without its domain, such as ``pods.eks``."""
    return _SERVICE_DOMAIN.sub("", principal)


def expect_service(name: str) -> PrincipalTest:
    """Return the test for a call by the AWS service ``name``, such as ``ec2``."""

    def is_caller(principal: Principal) -> bool | None:
        if principal.name == "*" or has_placeholder(principal.kind):
            return None
        return principal.kind == "Service" and match_text(get_service_name(principal.name), name)

    return is_caller


def is_foreign_issuer(provider: str, region: str) -> bool:
    """Return whether an OIDC provider's ARN or URL cannot be that of an EKS cluster in ``region``.

    ``region`` is empty if it is unknown.
    """
    issuer = provider.rpartition(":oidc-provider/")[2].removeprefix("https://")
    if eks := _EKS_ISSUER.match(issuer):
        return region not in ("", eks[1])
    return not has_placeholder(issuer) and "." in issuer and not issuer.startswith("oidc")


def decode_document(document: Any) -> Any:
    """Return the data of a document that may be JSON text, or None if the text is invalid."""
    if not isinstance(document, str):
        return document
    # A template inserts a reference such as ${a.b["c"].arn} without escaping its quotes.
    escaped = PLACEHOLDER.sub(lambda match: re.sub(r'(?<!\\)"', r'\\"', match[0]), document)
    try:
        return json.loads(escaped)
    except (ValueError, RecursionError):
        return None


def list_statement_data(document: Any) -> list[Any]:
    """Return a document's statements as data, with a placeholder if it cannot be read."""
    data = decode_document(document)
    if not isinstance(data, dict):
        return [UNKNOWN_PART]
    return list_one_or_many(data.get("Statement"))


def parse_policy(document: Any) -> Policy:
    """Return the statements of a document. IAM rejects one without any, so that is unread."""
    return tuple(map(_parse_statement, list_statement_data(document))) or UNREAD_POLICY


def list_one_or_many(value: Any) -> list[Any]:
    """Return the elements of a list, or a single value as a list."""
    listed = wrap_in_list(value)
    return [each for each in listed if each is not None]


def _parse_statement(data: Any) -> Statement:
    if not isinstance(data, dict):
        return Statement()
    return Statement(
        _to_text(data.get("Effect", "Allow")),
        _list_texts(data.get("Action") or data.get("NotAction")) or (UNKNOWN_PART,),
        _parse_principals(data.get("Principal")),
        _list_texts(data.get("Resource")),
        _parse_conditions(data.get("Condition") or {}),
        excludes_actions=not data.get("Action"),
    )


def _parse_principals(data: Any) -> tuple[Principal, ...]:
    if data == "*":
        return (Principal("AWS", "*"),)
    if not isinstance(data, dict):
        return Statement().principals  # also for NotPrincipal, which is not evaluated
    return tuple(Principal(str(kind), name) for kind in data for name in _list_texts(data[kind]))


def _parse_conditions(data: Any) -> tuple[Condition, ...]:
    unknown = {UNKNOWN_PART: UNKNOWN_PART}
    return tuple(
        Condition(str(operator), str(key), _list_texts(values))
        for operator, tests in (data if isinstance(data, dict) else unknown).items()
        for key, values in (tests if isinstance(tests, dict) else unknown).items()
    )


def _list_texts(value: Any) -> tuple[str, ...]:
    return tuple(map(_to_text, list_one_or_many(value)))


def _to_text(value: Any) -> str:
    return UNKNOWN_PART if isinstance(value, dict | list) else str(value)
