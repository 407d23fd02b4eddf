"""Name each guess of a reader that decides a price, so that its amount is not shown as a fact."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from advisor.cost.unknown_costs import describe_priced_field
from advisor.formats.import_result import ImportedField, ValueOrigin
from advisor.model.design import Design
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import Certainty, knowledge

_GUESS: Final = re.compile(r"[;,] (?:so )?(?:assuming |\S+ is assumed).*")
"""The end of a reading's reason, which names the stand-in."""
_REMEDY: Final = "Set it in the file, or import the running cluster with --live."
_LIVE_REMEDY: Final = "Set {path} in a saved design."


def iter_guessed_prices(
    design: Design, readings: Iterable[ImportedField], *, is_live: bool = False
) -> Iterator[Gap]:
    """Yield a gap for each priced field that is assumed, unless another gap covers it."""
    for reading in readings:
        subject = reading.how is ValueOrigin.ASSUMED and describe_priced_field(design, reading.path)
        if (
            subject
            and knowledge(design, reading.path).certainty is Certainty.ASSUMED
            and not _is_covered(design, reading)
        ):
            reason, mark = _GUESS.sub("", reading.reason), reading.mark
            yield Gap(
                GapKind.VALUE,
                subject,
                f"it is {reason}" if reason.startswith("not ") else reason,
                _LIVE_REMEDY.format(path=reading.path) if is_live else _REMEDY,
                mark.file if mark else "",
                mark.line if mark and not mark.within else None,
                fields=(reading.path,),
            )


def _is_covered(design: Design, reading: ImportedField) -> bool:
    """Whether the guess belongs to something that is priced, or named as a gap, as a whole."""
    if reading.path.endswith(".public_ip"):  # the subnets of an existing VPC decide it
        return not reading.value and knowledge(design, "network.nat.mode").is_stand_in
    return reading.path.startswith("etcd.volume.")  # etcd is on the control plane's root volume
