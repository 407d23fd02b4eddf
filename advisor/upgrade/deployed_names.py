"""Look up the names of a design's node groups, which a later export to its folder can change."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from advisor.formats.exporting.history import build_name_pattern
from advisor.formats.steps.calls import (
    Call,
    Word,
    call_function,
    expand_variable,
)
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Step

_LIBRARY: Final = Library("advisor.upgrade", "shell/deployed_names.sh")


def look_up_deployed_names(
    listing: Call, names: Iterable[str]
) -> tuple[list[Step], dict[str, Word]]:
    """Return any lookup, and the word that then has the deployed name for each of ``names``.

    ``listing`` prints one name on each line. Run the lookup before anything is changed.
    """
    variables = {name: f"GROUP_{number}" for number, name in enumerate(names, 1)}
    if not variables:
        return [], {}
    deployed = expand_variable("DEPLOYED")
    calls = (
        call_function(_LIBRARY, "find_deployed_name", deployed, build_name_pattern(name), into=into)
        for name, into in variables.items()
    )
    lookup = Step("", [replace(listing, into="DEPLOYED"), *calls])
    return [lookup], {name: expand_variable(variable) for name, variable in variables.items()}
