"""The node groups of a fake cluster, as EC2, Auto Scaling and kubectl show them."""

from __future__ import annotations

import re
from dataclasses import dataclass

from advisor.catalog import bundled
from tests.support.fake_tools.aws import FakeAws, Response, fail
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError

USER_KUBECONFIG = "~/.kube/config"


@dataclass
class NodeGroup:
    """``owner`` is the stack or tool that deletes the group once its files lack it."""

    min: int
    desired: int
    max: int
    instance_type: str = "m7i.large"
    owner: str = ""

    def resize(self, low: str | None, desired: str | None, high: str | None) -> None:
        sizes = int(low or self.min), int(desired or self.desired), int(high or self.max)
        if list(sizes) != sorted(sizes):
            raise ToolError("ValidationError: The desired size must be within the limits", 254)
        self.min, self.desired, self.max = sizes


class FakeNodeGroups(FakeAws):
    """Each desired node is Ready at once, unless ``FAKE_NODE_STATUS`` says otherwise."""

    def __init__(self) -> None:
        super().__init__()
        self.node_groups: dict[str, NodeGroup] = {}
        self.kubeconfigs: set[str] = set()
        """The files that have credentials for the cluster."""

    def log_in(self, call: Call, file: str = "") -> None:
        self.kubeconfigs.add(_choose_kubeconfig(call, file))

    def require_login(self, call: Call, file: str = "") -> None:
        if _choose_kubeconfig(call, file) not in self.kubeconfigs:
            raise ToolError("error: current-context is not set")

    def replace_node_groups(self, owner: str, groups: dict[str, NodeGroup]) -> None:
        others = {name: each for name, each in self.node_groups.items() if each.owner != owner}
        self.node_groups = others | groups

    def list_nodes(self, names: list[str], flags: dict[str, list[str]], call: Call) -> str:
        """Answer ``kubectl get nodes``, for names or a selector of node groups."""
        selected = re.findall(r"[\w./-]+", flags.get("--selector", [""])[0])
        output, lines = flags.get("--output", [""])[0], []
        for name, group in self.node_groups.items():
            size = bundled().instance_type(group.instance_type)
            for node in self._list_instances(name):
                if (selected and name not in selected) or (names and node not in names):
                    continue
                if "capacity" in output:
                    lines.append(f"{size.vcpus} {int(size.memory_gib * 1_000_000)}Ki\n")
                elif output == "name":
                    lines.append(f"node/{node}\n")
                else:
                    status = call.settings.get("FAKE_NODE_STATUS", "Ready")
                    lines.append(f"{node} {status} <none> 1d v1.35.0\n")
        return "".join(lines)

    def _list_instances(self, group: str) -> list[str]:
        return [f"i-{group}-{number}" for number in range(self.node_groups[group].desired)]

    def ec2_describe_instances(self, command: AwsCommand, call: Call) -> Response:
        filters = " ".join(command.options.get("filters", ()))
        if "tag:KubernetesCluster" not in filters:
            return super().ec2_describe_instances(command, call)
        wanted = re.search(r"instancegroup,Values=(\S+)", filters)
        instances = [
            {"InstanceId": instance, "PrivateDnsName": f"{instance}.internal"}
            for name in self.node_groups
            if not wanted or name in wanted[1].split(",")
            for instance in self._list_instances(name)
        ]
        return {"Reservations": [{"Instances": instances}]}

    def _find_scaling_group(self, name: str) -> NodeGroup | None:
        """kops appends the cluster's name."""
        return self.node_groups.get(name.partition(".")[0])

    def autoscaling_describe_auto_scaling_groups(self, command: AwsCommand, call: Call) -> Response:
        found = [
            {"AutoScalingGroupName": name, "MinSize": group.min, "MaxSize": group.max}
            | {"DesiredCapacity": group.desired}
            for name in command.options.get("auto-scaling-group-names", self.node_groups)
            if (group := self._find_scaling_group(name))
        ]
        return {"AutoScalingGroups": found}

    def autoscaling_update_auto_scaling_group(self, command: AwsCommand, call: Call) -> None:
        if not (group := self._find_scaling_group(command.get("auto-scaling-group-name"))):
            fail(command, "ValidationError", "AutoScalingGroup name not found")
        group.resize(*map(command.get, ("min-size", "desired-capacity", "max-size")))


def _choose_kubeconfig(call: Call, file: str) -> str:
    return file or call.environment.get("KUBECONFIG", USER_KUBECONFIG)
