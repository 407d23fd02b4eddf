"""An open need: something that the workload needs, and that a proposal does not account for."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class OpenNeedKind(StrEnum):
    """Why a need is open. Outputs list needs in this order."""

    UNMET = "unmet"
    """The design is known not to provide it."""
    NOT_READ = "not-read"
    """The manifests hold something whose pods are unknown."""
    NOT_MODELED = "not-modeled"
    """It played no part in the design, which may or may not provide it."""


@dataclass(frozen=True, slots=True)
class OpenNeed:
    """One open need. Those that differ only in their workloads are shown as one."""

    kind: OpenNeedKind
    need: str
    """What is needed, as a noun phrase: ``required pod affinity``."""
    workloads: tuple[str, ...] = ()
    """The workloads that need it. Empty if the need is the cluster's."""
    cause: str = ""
    """Why it is open, as a clause without a period."""
    remedy: str = ""
    """What to do, as a sentence that starts with a verb."""
    rule: str = ""
    """The ID under which ``check`` reports it, if it does."""
