"""Convert the IAM statements of the add-on catalog to CloudFormation notation."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from advisor.addons.addon import Addon
from advisor.formats.aws.writing.stacks.intrinsics import Value, sub
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers


def build_addon_statements(addon: Addon, arns: Mapping[str, Value]) -> tuple[dict[str, Any], ...]:
    """Return an add-on's statements. ``arns`` resolves placeholders such as ``QUEUE_ARN``."""
    references = {f"${{{name}}}": value for name, value in arns.items()}

    def convert(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {key: convert(each) for key, each in value.items()}
        if isinstance(value, list | tuple):
            return [convert(each) for each in value]
        if not isinstance(value, str):
            return value
        text = mark_missing_answers(value)
        return references.get(text) or (sub(text) if "${AWS::" in text else text)

    return tuple(convert(each) for each in addon.statements)
