"""What a change gives up or risks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from enum import StrEnum
from typing import Final, NamedTuple

from advisor.model.text import printable
from advisor.text import lower_first_word


class LossKind(StrEnum):
    """The kinds of loss, most serious first."""

    LAST_ADMIN = "last-admin"
    """The cluster is left without an admin. Such a change is never written."""
    DATA = "data"
    """Instance store, logs or backups are erased."""
    DELETED_FIRST = "deleted-first"
    """A node group is deleted before its replacement exists."""
    SELECTED_BY_NAME = "selected-by-name"
    """Pods select a node group by a name that its replacement does not have."""
    BOOT_COMMANDS = "boot-commands"
    """New nodes run commands that were written for another operating system."""
    POD_IMDS = "pod-imds"
    """Pods can no longer reach IMDS for the node's credentials, Region or VPC."""
    ACCESS = "access"
    """People or hosts can no longer reach the nodes or the API."""
    PREREQUISITE = "prerequisite"
    """The tool fails unless something outside the files is created first."""
    OTHER_CLUSTER = "other-cluster"
    NEW_CLUSTER = "new-cluster"
    VERSION = "version"
    """The Kubernetes version of the cluster or of a node group has to change."""
    RESERVATION = "reservation"
    """A reservation or commitment is still billed, but no longer used."""
    NO_EFFECT = "no-effect"
    API_DOWNTIME = "api-downtime"
    TIMEOUT = "timeout"
    SHARED_VALUE = "shared-value"
    """Other resources read the edited value."""
    ADDRESS = "address"
    """A public IP address or DNS name that clients may depend on goes away."""
    INTERRUPTION = "interruption"
    """More nodes can be reclaimed by EC2."""
    ARCHITECTURE = "architecture"
    PERFORMANCE = "performance"
    """Less bandwidth, cores or throughput for the same size."""
    CAPACITY = "capacity"
    """Less capacity. Only a measurement shows that the rest is enough."""
    TRAFFIC = "traffic"
    """Traffic takes a more expensive route. Only a measurement shows what that costs."""
    VISIBILITY = "visibility"
    """Fewer logs are collected or kept."""
    COMMITMENT = "commitment"
    """A new obligation to pay."""


_KINDS_THAT_NEED_CONSENT: Final = frozenset(
    {
        LossKind.LAST_ADMIN,
        LossKind.DATA,
        LossKind.DELETED_FIRST,
        LossKind.SELECTED_BY_NAME,
        LossKind.BOOT_COMMANDS,
        LossKind.POD_IMDS,
        LossKind.ACCESS,
        LossKind.PREREQUISITE,
        LossKind.OTHER_CLUSTER,
        LossKind.NEW_CLUSTER,
        LossKind.VERSION,
        LossKind.RESERVATION,
    }
)


class Loss(NamedTuple):
    """One thing that a change gives up or risks."""

    kind: LossKind
    label: str
    """Two or three words for a table, such as "erases local disks"."""
    message: str
    """A clause that names its subject and has no final period."""
    confirm: str = ""
    """A sentence that must be true for the loss to be harmless; empty if there is none."""
    node_groups: tuple[str, ...] = ()
    """The node groups that it concerns, under their names before the change."""

    @property
    def node_group(self) -> str:
        """The node group, if it concerns exactly one."""
        return self.node_groups[0] if len(self.node_groups) == 1 else ""

    @property
    def needs_consent(self) -> bool:
        """Whether a change with this loss may be made only if the user selects it by name."""
        return self.kind in _KINDS_THAT_NEED_CONSENT


def sort_losses(losses: Iterable[Loss]) -> tuple[Loss, ...]:
    """Return the distinct ``losses``, most serious first."""
    order = list(LossKind)
    return tuple(sorted(dict.fromkeys(losses), key=lambda loss: order.index(loss.kind)))


def describe_losses(losses: Iterable[Loss]) -> str:
    """Join the messages of ``losses`` into one clause."""
    return "; ".join(dict.fromkeys(loss.message for loss in losses))


def summarize_losses(losses: Iterable[Loss]) -> str:
    """Join the labels of ``losses``, each once."""
    return ", ".join(dict.fromkeys(loss.label for loss in losses))


def describe_condition(condition: str) -> str:
    """Ask the user to check a sentence that must be true."""
    return f"Check that {lower_first_word(condition)}"


def describe_loss(loss: Loss) -> str:
    """Say what is lost while a change is applied, and what must be true for that to be harmless."""
    heading = "Data loss" if loss.kind is LossKind.DATA else "On a running cluster"
    confirm = f" {describe_condition(loss.confirm)}" if loss.confirm else ""
    return printable(f"{heading}: {loss.message}.{confirm}", 1_000)


def describe_other_losses(losses: Iterable[Loss]) -> Iterator[str]:
    """Describe ``losses``, apart from those of changes that are never applied."""
    repeated = (LossKind.NEW_CLUSTER, LossKind.NO_EFFECT)
    return (describe_loss(loss) for loss in losses if loss.kind not in repeated)
