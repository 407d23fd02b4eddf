"""The names of the frameworks that the regulated baseline serves."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from advisor.model.vocabulary import Framework
from advisor.text import join_words

FRAMEWORKS_FIELD: Final = "goals.compliance"
FRAMEWORK_NAMES: Final = {
    Framework.PCI: "PCI DSS",
    Framework.HIPAA: "HIPAA",
    Framework.NIST: "NIST 800-53",
}


def name_frameworks(frameworks: Iterable[str]) -> str:
    """Return one or more frameworks in words, such as ``PCI DSS and HIPAA``."""
    return join_words([FRAMEWORK_NAMES[Framework(name)] for name in frameworks])
