"""The record of a design's values at the time of its import, in ``origin.baseline``.

The record is compressed, so that a search and replace in the design file cannot change it together
with the setting, which would hide the edit.
"""

from __future__ import annotations

import base64
import zlib
from typing import Final

from advisor.errors import AdvisorError
from advisor.model.design import Design, Origin
from advisor.model.documents.document import read_design, write_design
from advisor.model.text import MAX_BYTES

_PREFIX: Final = "zlib+base64:"


def record_baseline(design: Design) -> Design:
    """Return ``design`` with a copy of its current values in ``origin.baseline``."""
    text = write_design(design.model_copy(update={"origin": Origin()}))
    baseline = _PREFIX + base64.b64encode(zlib.compress(text.encode())).decode()
    origin = design.origin.model_copy(update={"baseline": baseline})
    return design.model_copy(update={"origin": origin})


def read_baseline(design: Design) -> Design | None:
    """Return the design as it was imported; None if the record is missing or damaged."""
    baseline = design.origin.baseline
    if not baseline:
        return None
    try:
        if not baseline.startswith(_PREFIX):  # earlier live imports stored plain YAML
            return read_design(baseline, "origin.baseline")
        packed = base64.b64decode(baseline.removeprefix(_PREFIX))
        unpacker = zlib.decompressobj()
        data = unpacker.decompress(packed, MAX_BYTES)
        return read_design(data, "origin.baseline") if unpacker.eof else None
    except (AdvisorError, ValueError, zlib.error):
        return None


def is_unedited(design: Design) -> bool:
    """Return whether the record proves that ``design`` has not changed since its import."""
    return read_baseline(design) == design.model_copy(update={"origin": Origin()})
