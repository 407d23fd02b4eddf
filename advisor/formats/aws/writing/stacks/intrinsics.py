"""Build CloudFormation intrinsic functions and resources.

IAM policies and user data use this notation in every EKS export; other formats translate it.
Functions use the long form (``Ref: Vpc``), which any YAML parser accepts. Strings from a design
must not contain ``{{resolve:...}}``, and ``${`` must be escaped inside ``Fn::Sub``.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, Final

from advisor.errors import ExportError
from advisor.text import capitalize_first

_DYNAMIC: Final = "{{resolve:"


Value = Any
"""Any template value: a scalar, list, mapping, intrinsic function or ``Noted`` value."""


def ref(name: str) -> dict[str, str]:
    """Build a ``Ref`` to a parameter or resource."""
    return {"Ref": name}


def get_att(name: str, attribute: str) -> dict[str, list[str]]:
    """Build an ``Fn::GetAtt`` for a resource attribute, such as ``Arn``."""
    return {"Fn::GetAtt": [name, attribute]}


def sub(text: str, **values: Value) -> dict[str, Any]:
    """Build an ``Fn::Sub``. Escape strings from the design with ``escape_for_sub`` first."""
    return {"Fn::Sub": [text, values]} if values else {"Fn::Sub": text}


def escape_for_sub(text: str) -> str:
    """Escape ``text`` so that ``Fn::Sub`` leaves it unchanged."""
    return reject_dynamic_reference(text).replace("${", "${!")


def select(index: int, values: Value) -> dict[str, list[Any]]:
    """Build an ``Fn::Select``."""
    return {"Fn::Select": [index, values]}


def split(separator: str, text: Value) -> dict[str, list[Any]]:
    """Build an ``Fn::Split``."""
    return {"Fn::Split": [separator, text]}


def join(separator: str, values: Value) -> dict[str, list[Any]]:
    """Build an ``Fn::Join``."""
    return {"Fn::Join": [separator, values]}


def reject_dynamic_reference(text: str) -> str:
    """Return ``text`` after checking that CloudFormation will not alter it.

    Raises:
        ExportError: it contains a dynamic reference, which cannot be escaped.
    """
    if _DYNAMIC in text:
        raise ExportError(
            f"The value {text[:60]!r} contains {_DYNAMIC!r}, which CloudFormation would replace "
            f"with a parameter or secret.",
            hint=(
                "Remove this text from the value in the design. CloudFormation cannot escape "
                "dynamic references."
            ),
        )
    return text


def build_cfn_resource(
    kind: str,
    properties: Mapping[str, Value],
    *,
    depends_on: Sequence[str] = (),
    condition: str | None = None,
    retain: bool = False,
) -> dict[str, Any]:
    """Build a resource, omitting properties that are ``None``.

    ``retain`` keeps the resource when the stack is deleted or an update replaces it.
    """
    found: dict[str, Any] = {"Type": kind}
    if condition:
        found["Condition"] = condition
    if depends_on:
        found["DependsOn"] = depends_on[0] if len(depends_on) == 1 else list(depends_on)
    if retain:
        found |= {"DeletionPolicy": "Retain", "UpdateReplacePolicy": "Retain"}
    stated = drop_unset_properties(properties)
    return {**found, "Properties": stated} if stated else found


def drop_unset_properties(properties: Mapping[str, Value]) -> dict[str, Value]:
    """Return ``properties`` without the ``None`` values."""
    return {name: value for name, value in properties.items() if value is not None}


def to_logical_id(*parts: str) -> str:
    """Join ``parts`` into an alphanumeric logical ID.

    Punctuation is dropped, so different inputs can collide; see ``reserve_logical_id``.
    """
    words = re.findall(r"[A-Za-z0-9]+", " ".join(parts))
    return "".join(capitalize_first(word) for word in words)[:240]
