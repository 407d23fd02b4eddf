"""The calls that address an eksctl cluster or read one of its configs."""

from __future__ import annotations

from collections.abc import Mapping
from posixpath import dirname
from typing import Any, Final, NamedTuple

from advisor.formats.aws.network_stack_names import RENDER_SCRIPT, VPC_CIDR_PLACEHOLDER
from advisor.formats.aws.steps.access import ACCESS
from advisor.formats.aws.steps.cluster import EKS
from advisor.formats.aws.writing.stacks.steps import STACKS
from advisor.formats.exporting.cluster_steps.capacity import CAPACITY
from advisor.formats.exporting.cluster_steps.common import COMMON, call_aws
from advisor.formats.importing.placeholders import iter_scalars
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import Call, Word, call_function, call_program, expand_variable
from advisor.formats.steps.library import Library
from advisor.model.design import Design

PACKAGE: Final = "advisor.formats.eksctl.planner"
EKSCTL: Final = Library(PACKAGE, "eksctl.sh", (EKS, STACKS))
CLUSTER_PARTS: Final = Library(PACKAGE, "cluster_parts.sh", (EKSCTL, ACCESS))
NODE_GROUPS: Final = Library(PACKAGE, "node_groups.sh", (EKSCTL, CAPACITY))
CONFIG: Final = expand_variable("config")


class ConfigFile(NamedTuple):
    """A ClusterConfig, and the path under which commands find it."""

    path: str
    config: Mapping[str, Any]
    original: str = ""
    """The exported file of which this is a copy, if it is one."""

    @property
    def uses_network_stack(self) -> bool:
        """Whether it names outputs of the network stack. Auto Mode's second config has no VPC."""
        addons = iter_scalars([{"addons": self.config.get("addons")}])
        has_pod_subnets = any("${PodSubnet" in scalar.text for scalar in addons)
        return get_nested(self.config, "vpc", "cidr") == VPC_CIDR_PLACEHOLDER or has_pod_subnets

    def read(self) -> Call:
        """Return the call that puts the config, as eksctl needs it, into ``CONFIG``."""
        program = self._render_script if self.uses_network_stack else "cat"
        return call_program(program, self.path, into="config")

    def call_eksctl(self, command: str, *options: Word) -> Call:
        """Return an eksctl command, such as ``create addon``, that reads this config."""
        eksctl = ("eksctl", *command.split(), "-f")
        if not self.uses_network_stack:
            return call_program(*eksctl, self.path, *options)
        render = call_function(EKSCTL, "pipe_rendered_config", self._render_script, self.path)
        return render.extend(*eksctl, "-", *options)

    @property
    def _render_script(self) -> str:
        return f"{dirname(self.original or self.path) or '.'}/{RENDER_SCRIPT}"


class RunningCluster(NamedTuple):
    """A cluster as AWS names it. The name of an imported design is normalized, and can differ."""

    name: str
    region: str

    @classmethod
    def from_design(cls, design: Design) -> RunningCluster:
        """Return the cluster of a design that has its exact name."""
        return cls(design.name, design.placement.region)

    def call_eksctl(self, command: str, *options: Word) -> Call:
        """Return an eksctl command that needs no config."""
        cluster = ("--cluster", self.name, "--region", self.region)
        return call_program("eksctl", *command.split(), *cluster, *options)

    def call_aws(self, command: str, *options: Word, query: str = "", into: str = "") -> Call:
        """Return an AWS CLI command. With a ``query``, it prints that value as text."""
        output = ("--query", query, "--output", "text") if query else ()
        return call_aws(command, self.region, *options, *output, into=into)

    def call_eks(self, command: str, *options: Word, query: str = "") -> Call:
        """Return an ``aws eks`` command for a part of the cluster."""
        return self.call_aws(f"eks {command}", "--cluster-name", self.name, *options, query=query)


def pipe_config(config: Word, command: str, *options: Word) -> Call:
    """Return an eksctl command that reads the text of a config."""
    eksctl = ("eksctl", *command.split(), "-f", "-", *options)
    return call_function(COMMON, "pipe_text", config, *eksctl)


def look_for_stack(part: str) -> Call:
    """Return the check for the stack ``eksctl-CLUSTER-PART``."""
    return call_function(EKSCTL, "has_eksctl_stack", part)
