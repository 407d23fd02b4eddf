"""Applies changes by field path, and reports an invalid result in the user's terms."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pydantic import ValidationError

from advisor.errors import DesignError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.validation_errors import InvalidDesign, explain_validation_error

Changes = Mapping[str, Any]
"""A mapping from field paths to new plain values."""


def apply_changes(design: Design, changes: Changes) -> Design:
    """Return a copy of ``design`` with ``changes``. Raises ``DesignError`` if it is invalid."""
    try:
        return paths.replace(design, changes)
    except ValidationError as error:
        problems = explain_validation_error(
            error, Design, design.model_dump(mode="json"), lambda _: None
        )
        raise InvalidDesign(design.name, problems) from None
    except (TypeError, KeyError, IndexError) as error:
        raise DesignError(
            f"Cannot change {', '.join(changes)}: the field or value is not valid for this design.",
            hint="Run `k8s-advisor schema` to list all fields and their allowed values.",
        ) from error
