"""The conditions on which all pods run."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from advisor.model.text import printable
from advisor.plan.nodes.device_plugins import DevicePlugin
from advisor.plan.presence import Presence
from advisor.text import format_remainder


def name_workloads(names: Sequence[str]) -> str:
    """Return the first name, and the number of the others."""
    first, *others = names
    return printable(first) + format_remainder(len(others))


class MissingNodes(NamedTuple):
    """Nodes that the pods need, and that no autoscaler of the input adds."""

    number: int | None
    """None if the desired size of a node group is unknown."""
    at_peak: bool
    """Whether the current replicas run without them."""
    obstacle: str
    """Why they may not be added, as a clause."""

    @property
    def amount(self) -> str:
        """Such as ``4 more nodes``."""
        return "1 more node" if self.number == 1 else f"{self.number or ''} more nodes".lstrip()

    @property
    def assumption(self) -> str:
        """What a verdict assumes, as a clause."""
        when = " at peak load" if self.at_peak else ""
        return f"an autoscaler adds {self.amount}{when}, although {self.obstacle}"


class MissingPlugin(NamedTuple):
    """A device plugin that pods need, and that the input is not known to install."""

    plugin: DevicePlugin
    presence: Presence
    workloads: tuple[str, ...]

    @property
    def users(self) -> str:
        """Such as ``shop/model and 2 more``."""
        return name_workloads(self.workloads)

    @property
    def obstacle(self) -> str:
        """Why it may not run, as a clause."""
        is_unknown = self.presence is Presence.UNKNOWN
        return "the input does not show it" if is_unknown else "these files do not install it"

    @property
    def assumption(self) -> str:
        """What a verdict assumes, as a clause."""
        return f"the {self.plugin.label} runs for {self.users}, although {self.obstacle}"


class Conditions(NamedTuple):
    """What qualifies the verdict on the current replicas in the largest cluster."""

    nodes: MissingNodes | None = None
    plugins: tuple[MissingPlugin, ...] = ()
    launches_nodes: bool = False
    """Whether an installed autoscaler must add nodes for the current replicas."""
    pending_at_peak: int = 0
    """The pods that find no node at peak load, even in the largest cluster."""
    lacks_eni_configs: bool = False
    rejected: tuple[str, ...] = ()
    """The workloads whose pods Pod Security does not admit."""

    @property
    def assumptions(self) -> tuple[str, ...]:
        """The software that the verdict counts on without evidence, as clauses."""
        clauses = [each.assumption for each in (self.nodes, *self.plugins) if each]
        if self.lacks_eni_configs:
            clauses.append("each AZ has an ENIConfig, although the input shows none")
        if self.rejected:
            names = name_workloads(self.rejected)
            clauses.append(f"the pods of {names} exist, although Pod Security rejects them")
        return tuple(clauses)
