"""Format the commands that address a running eksctl cluster or read one of its configs."""

from __future__ import annotations

from collections.abc import Mapping
from posixpath import dirname
from typing import Any, NamedTuple

from advisor.formats.aws.network_stack_names import RENDER_SCRIPT, VPC_CIDR_PLACEHOLDER
from advisor.formats.aws.writing.eks_updates import write_own_kubeconfig
from advisor.formats.exporting.conditional_commands import pipe_on_success
from advisor.formats.exporting.shell import format_command
from advisor.formats.importing.placeholders import iter_scalars
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command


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

    def format_eksctl(self, command: str, *options: str) -> Command:
        """Return an eksctl command, such as ``create addon``, that reads this config."""
        eksctl = ("eksctl", *command.split(), "-f")
        if not self.uses_network_stack:
            return Command(format_command(*eksctl, self.path, *options))
        script = f"{dirname(self.original or self.path) or '.'}/{RENDER_SCRIPT}"
        render = format_command(script, self.path)
        return pipe_on_success(render, format_command(*eksctl, "-", *options))


class RunningCluster(NamedTuple):
    """A cluster as AWS names it. The name of an imported design is normalized, and can differ."""

    name: str
    region: str

    def format_eksctl(self, command: str, *options: str) -> Command:
        """Return an eksctl command that needs no config."""
        cluster = ("--cluster", self.name, "--region", self.region)
        return Command(format_command("eksctl", *command.split(), *cluster, *options))

    def format_aws(self, command: str, *options: str, query: str = "") -> Command:
        """Return an AWS CLI command. With a ``query``, it prints that value as text."""
        output = ("--query", query, "--output", "text") if query else ()
        words = ("aws", *command.split(), "--region", self.region, *options, *output)
        return Command(format_command(*words))

    def format_eks(self, command: str, *options: str, query: str = "") -> Command:
        """Return an ``aws eks`` command for a part of the cluster."""
        return self.format_aws(f"eks {command}", "--cluster-name", self.name, *options, query=query)

    def name_node_group_stack(self, group: str) -> str:
        """Return the name that pkg/cfn/manager/nodegroup.go gives the stack of a node group."""
        return f"eksctl-{self.name}-nodegroup-{group}"

    def write_kubeconfig(self) -> Command:
        """Return the command that ``KUBECTL`` needs. The user's kubeconfig stays as it is."""
        return write_own_kubeconfig(self.format_aws("eks update-kubeconfig", "--name", self.name))
