"""Reading EKS Capabilities, whose types every format spells as the EKS API does."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from advisor.formats.import_result import Place
from advisor.formats.reader_context import DesignRecorder, OptionalFileValue
from advisor.model.vocabulary import EksCapability

_BY_API_NAME: Final = {each.upper(): each.value for each in EksCapability}


def record_capabilities(record: DesignRecorder, types: Iterable[OptionalFileValue]) -> None:
    """Record the capabilities with these ``type`` fields, and report those that are unknown."""
    found: dict[str, Place] = {}
    for each in types:
        if capability := _BY_API_NAME.get(each.text() or ""):
            found[capability] = each.place
        else:
            record.record_unsupported(
                each.place, each.text(), "unknown EKS capability type; not priced"
            )
    if found:
        record.read("addons.eks_capabilities", list(found), next(iter(found.values())))
