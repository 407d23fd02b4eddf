"""Renders the text of a rule, which marks code with backticks and names fields by their paths."""

from __future__ import annotations

import re
from typing import Final

from textual.content import Content

from advisor.actions.loading.remedies import remove_design_asides
from advisor.decisions.wording.field_titles import name_field
from advisor.model.text import printable

_MAX_LENGTH: Final = 2_000
_CODE: Final = re.compile(r"`([^`]+)`")


def render_rule_text(text: str) -> Content:
    """Render ``text`` with its code in italics, and with design fields under their titles."""
    parts = _CODE.split(remove_design_asides(printable(text, _MAX_LENGTH)))
    return Content.assemble(
        *(_render_code(part) if index % 2 else part for index, part in enumerate(parts))
    )


def _render_code(code: str) -> Content:
    path, separator, value = code.partition(": ")
    # A word without a dot, such as "name", is as likely a key of another tool.
    if "." in path and (title := name_field(path)) != path:
        return Content(f'"{title}{separator}{value}"')
    return Content.styled(code, "italic")
