"""A proposed change, its assessment, and the ranked list of both."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from enum import IntEnum, StrEnum
from typing import Final, NamedTuple

from advisor.changes import Assessment, Change, Loss
from advisor.evaluate import Evaluation
from advisor.model.changes import Changes
from advisor.text import subtract_rounded

MACHINES: Final = "machines"
"""The name by which ``--hold`` and ``--free`` refer to instance types and node counts.

With several node groups, each has a separate setting named ``machines:NAME``.
"""
INTERRUPTION_HANDLER: Final = "autoscaling.interruption"
"""The one field that a saving changes and a diff may lack, because Helm installs the handler."""


class SavingKind(StrEnum):
    """What a saving changes. The value starts its ID."""

    RIGHT_SIZE = "right-size"
    INSTANCE_TYPE = "instance-type"
    GRAVITON = "graviton"
    SPOT = "spot"
    SCALE_TO_ZERO = "scale-to-zero"
    VOLUME_TYPE = "volume-type"
    EXTENDED_SUPPORT = "extended-support"
    NAT = "nat"
    ENDPOINTS = "endpoints"
    CONTROL_PLANE = "control-plane"
    LOGS = "logs"
    COMMITMENT = "commitment"
    SETTING = "setting"
    COMBINED = "combined"


class Risk(IntEnum):
    """What stands between a saving and "safe", least first."""

    NONE = 0
    ROLLOUT = 1
    """The result is as good as now, but a running cluster does not get there in place."""
    TRADE_OFF = 2


class SettingChange(NamedTuple):
    """A changed setting with its old and new option."""

    knob: str
    title: str
    before: str
    after: str

    @property
    def short(self) -> str:
        """The new option, prefixed with the setting's name if the option alone is unclear."""
        about = self.knob.removeprefix("pool-").replace("-", " ")
        of_pool = self.knob.removeprefix(f"{MACHINES}:")
        if of_pool != self.knob:
            return f"{of_pool}: {self.after}"
        if self.knob == MACHINES or about in self.after.lower():
            return self.after
        return f"{about}: {self.after}"


@dataclass(frozen=True, slots=True)
class Candidate(Change):
    """One change that may lower the cost."""

    kind: SavingKind
    subject: str
    """What tells it from others of its kind, such as a node group; empty if there are none."""
    settings: tuple[SettingChange, ...]
    confirm: tuple[str, ...] = ()
    """What the proposal takes for granted. The assessment adds what each loss depends on."""
    no_diff_reason: str = ""
    """Why no edit of the files can make this change; empty if one may."""
    cause: Changes | None = None
    """The answer from which the other ``values`` were derived, if they were."""

    @property
    def answers(self) -> Changes:
        """The values that the user gives by making the change. Any others follow from these."""
        return self.cause or self.values

    @property
    def id(self) -> str:
        """The name that selects it, such as ``instance-type:web``."""
        return f"{self.kind}:{self.subject}" if self.subject else self.kind.value


@dataclass(frozen=True, slots=True)
class Saving:
    """A candidate that lowers the cost and adds no error."""

    candidate: Candidate
    assessment: Assessment
    monthly_usd: Decimal
    uncounted_usd: Decimal
    """How much further the total falls, only because less traffic or fewer logs are assumed."""

    @property
    def id(self) -> str:
        """The name that selects it."""
        return self.candidate.id

    @property
    def evaluation(self) -> Evaluation:
        """The cluster after the change."""
        return self.assessment.after

    @property
    def whole_dollars(self) -> int:
        """``monthly_usd`` as the fall of the total in whole dollars."""
        total = self.assessment.before.bill.total
        return subtract_rounded(total, total - self.monthly_usd)

    @property
    def losses(self) -> tuple[Loss, ...]:
        """What the change gives up or risks, most serious first."""
        return self.assessment.losses

    @property
    def is_safe(self) -> bool:
        """Whether the assessment found nothing, and a running cluster keeps its nodes."""
        return self.assessment.is_safe

    @property
    def risk(self) -> Risk:
        """The section of the list that the saving belongs to."""
        if self.is_safe:
            return Risk.NONE
        return Risk.TRADE_OFF if self.assessment.has_drawbacks else Risk.ROLLOUT

    @property
    def cautions(self) -> tuple[str, ...]:
        """The losses as clauses."""
        return tuple(dict.fromkeys(loss.message for loss in self.losses))

    @property
    def confirm(self) -> tuple[str, ...]:
        """What the input cannot show, and the user must check first."""
        texts = (*(loss.confirm for loss in self.losses), *self.candidate.confirm)
        return tuple(filter(None, dict.fromkeys(texts)))

    @property
    def replaces_nodes(self) -> bool:
        """Whether the running nodes must be replaced to make the change."""
        return self.assessment.transition.replaces_nodes


@dataclass(frozen=True, slots=True)
class SavingsList:
    """The savings of one cluster, largest first."""

    rows: tuple[Saving, ...] = ()
    safe_total: Saving | None = None
    """The safe rows applied together, so that overlaps count once; None if there are none."""
    combined_ids: tuple[str, ...] = ()
    """The rows in ``safe_total``. A safe row is left out if it is not safe with the larger ones."""

    @property
    def listed(self) -> tuple[Saving, ...]:
        """The rows as they are shown. Safe ones lead, because scripts apply ``--take 1``."""
        return tuple(sorted(self.rows, key=lambda row: row.risk))

    @property
    def numbered(self) -> tuple[Saving, ...]:
        """The savings in the order of their numbers: the listed rows, then the safe total."""
        rows = self.listed
        is_separate = self.safe_total is not None and len(self.combined_ids) > 1
        return (*rows, self.safe_total) if self.safe_total and is_separate else rows

    def get_number(self, saving: Saving) -> int:
        """Return the number by which ``--take`` and ``--saving`` select ``saving``."""
        return [row.id for row in self.numbered].index(saving.id) + 1


def merge_candidates(
    candidates: Sequence[Candidate], kind: SavingKind, subject: str, title: str
) -> Candidate:
    """Return one candidate that makes all the changes of ``candidates``."""
    reasons = [part.no_diff_reason for part in candidates]
    return Candidate(
        title,
        {path: value for part in candidates for path, value in part.values.items()},
        kind,
        subject,
        tuple(setting for part in candidates for setting in part.settings),
        tuple(dict.fromkeys(text for part in candidates for text in part.confirm)),
        reasons[0] if all(reasons) else "",
    )
