"""The words for who sets up an option."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from advisor.decisions.offers import name_tool
from advisor.model.setup import Setup
from advisor.text import capitalize_first

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

SETUP_LABELS: Final = {
    Setup.INSTALLED: "by export",
    Setup.PARTLY_MANUAL: "partly manual",
    Setup.MANUAL: "manual step",
    Setup.NO_EFFECT: "no effect",
    Setup.NOTHING_TO_INSTALL: "none",
}
"""For a table column with the heading "Setup"."""

_PHRASES: Final = {
    Setup.INSTALLED: "set up by the export",
    Setup.PARTLY_MANUAL: "set up by the export, with a manual step",
    Setup.MANUAL: "manual step",
    Setup.NO_EFFECT: "no effect with {tool}",
    Setup.NOTHING_TO_INSTALL: "nothing to install",
}


def describe_setup(row: OptionRow) -> str:
    """Return a phrase such as "manual step"; empty unless the row is of a platform question."""
    if row.setup is None or row.design is None:
        return ""
    return _PHRASES[row.setup.kind].format(tool=name_tool(row.design.provisioner.tool))


def explain_setup(row: OptionRow) -> str:
    """Return the phrase with the exporter's note; empty if nothing is left to the user."""
    if row.setup is None or row.setup.kind in (Setup.INSTALLED, Setup.NOTHING_TO_INSTALL):
        return ""
    phrase = describe_setup(row)
    return f"{capitalize_first(phrase)}: {row.setup.note.removesuffix('.')}"
