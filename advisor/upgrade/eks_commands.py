"""AWS CLI, kubectl and Helm commands for the parts of an EKS upgrade that a tool leaves out."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.aws.writing.eks_updates import KUBECTL
from advisor.formats.aws.writing.resource_selection import NODE_JOIN_SECONDS
from advisor.formats.exporting.conditional_commands import run_if_missing
from advisor.formats.exporting.node_capacity import (
    Successor,
    define_capacity_functions,
    select_nodes,
    wait_for_capacity,
)
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.model.shell import quote_shell_word
from advisor.upgrade.charts import KARPENTER_CHART
from advisor.upgrade.commands import UpgradeCommand, assign_step, chain_commands
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.versions import parse_version

_GROUP_LABEL: Final = "eks.amazonaws.com/nodegroup"
_DRAIN_OPTIONS: Final = "--ignore-daemonsets --delete-emptydir-data"
_REFRESH_PREFERENCES: Final = (
    f"MinHealthyPercentage=100,MaxHealthyPercentage=110,InstanceWarmup={NODE_JOIN_SECONDS}"
)
"""By default, a refresh terminates an instance before its replacement has joined the cluster."""
_NODE_GROUP_SETTINGS: Final = (
    ".nodegroup | {subnets, nodeRole, instanceTypes, capacityType, diskSize, scalingConfig, "
    "updateConfig, nodeRepairConfig, remoteAccess, labels, taints, tags: (.tags // {} | "
    'with_entries(select(.key | startswith("aws:") | not)))} | del(.[] | select(length == 0))'
)
"""A jq filter that turns a described node group into the input of CreateNodegroup."""


@dataclass(frozen=True, slots=True)
class EksCommands:
    """Builds the commands for one cluster.

    ``cluster`` and the names of Auto Scaling groups are shell words, so they can be variables.
    ``options`` is appended to each AWS CLI call, such as `` --region eu-west-1``.
    """

    cluster: str
    options: str

    def _select_cluster(self) -> str:
        """Return the command after which kubectl and Helm act on this cluster."""
        return f"aws eks update-kubeconfig --name {self.cluster}{self.options}"

    def upgrade_control_plane(self, minor: str) -> Iterator[UpgradeCommand]:
        """Yield the commands that upgrade the control plane and wait for the result."""
        call = f"update-cluster-version --name {self.cluster} --kubernetes-version {minor}"
        # EKS rejects an update to the version that it runs.
        version = (
            f"aws eks describe-cluster --name {self.cluster}{self.options} "
            "--query cluster.version --output text"
        )
        main = f"aws eks update-cluster-version --kubernetes-version {minor}"
        step = Step("Upgrade the control plane", main, done_if=(version, minor))
        return assign_step(step, self._update_and_wait(call, ""))

    def upgrade_node_group(self, name: str, change: str) -> Iterator[UpgradeCommand]:
        """Yield the commands that roll a managed node group with the options in ``change``."""
        group = f" --nodegroup-name {quote_shell_word(name)}"
        call = f"update-nodegroup-version --cluster-name {self.cluster}{group} {change}"
        step = Step(f"Upgrade node group {name}", "aws eks update-nodegroup-version")
        return assign_step(step, self._update_and_wait(call, group))

    def replace_node_group(
        self, old: str, new: str, ami_type: str, max_size: int, catalog: Catalog
    ) -> Iterator[UpgradeCommand]:
        """Yield the commands that replace a managed node group with a copy of another AMI type."""
        before, after = (
            f"--cluster-name {self.cluster} --nodegroup-name {quote_shell_word(name)}{self.options}"
            for name in (old, new)
        )
        old_nodes, new_nodes = (select_nodes(_GROUP_LABEL, [name]) for name in (old, new))
        create = (
            f'aws eks create-nodegroup {after} --ami-type {ami_type} --cli-input-json "$SETTINGS"'
        )
        lines = (
            f"GROUP=$(aws eks describe-nodegroup {before} --output json)",
            f"SETTINGS=$(printf %s \"$GROUP\" | jq '{_NODE_GROUP_SETTINGS}')",
            run_if_missing(f"aws eks describe-nodegroup {after}", create),
            f"aws eks wait nodegroup-active {after}",
            f'kubeconfig=$(mktemp) && {self._select_cluster()} --kubeconfig "$kubeconfig"',
            *define_capacity_functions(KUBECTL),
            # The copy starts with the old group's current size.
            *wait_for_capacity(
                old_nodes, [Successor(new_nodes, max_size)], catalog, others=new_nodes
            ),
            # Deleting a node group does not wait for PodDisruptionBudgets.
            f"{KUBECTL} drain -l {quote_shell_word(old_nodes)} {_DRAIN_OPTIONS}",
            f"aws eks delete-nodegroup {before}",
            f"aws eks wait nodegroup-deleted {before}",
        )
        query = quote_shell_word(f"contains(nodegroups, '{old}')")
        has_old = (
            f"aws eks list-nodegroups --cluster-name {self.cluster}{self.options} "
            f"--query {query} --output json"
        )
        title = f"Replace node group {old} with {new}, once that has Ready nodes"
        step = Step(title, "aws eks create-nodegroup", done_if=(has_old, "false"))
        return assign_step(step, (UpgradeCommand(str(line)) for line in lines))

    def _update_and_wait(self, call: str, scope: str) -> Iterator[UpgradeCommand]:
        # A waiter on the resource's status returns before an update starts, and after it fails.
        yield UpgradeCommand(
            f"UPDATE=$(aws eks {call}{self.options} --query update.id --output text)"
        )
        yield _build_polling_command(
            f'aws eks describe-update --name {self.cluster}{scope} --update-id "$UPDATE"'
            f"{self.options} --query update.status",
            "InProgress",
        )

    def upgrade_addon(
        self, name: str, minor: str, *, has_role: bool, release: str = ""
    ) -> Iterator[UpgradeCommand]:
        """Yield the commands that install an add-on's newest build for Kubernetes ``minor``.

        ``has_role`` is whether the add-on may have an IRSA role, which an update must repeat.
        ``release`` limits the builds to those with this prefix.
        """
        commands = self._update_addon(name, minor, has_role=has_role, release=release)
        step = Step("Upgrade the add-ons", "aws eks update-addon")
        if release:
            # A second run would install this release over a later one.
            step = Step(
                f"Upgrade {name} to {release}x, unless it is newer", step.command, Mode.OPTIONAL
            )
        return assign_step(step, commands)

    def _update_addon(
        self, name: str, minor: str, *, has_role: bool, release: str
    ) -> Iterator[UpgradeCommand]:
        addon = f"--addon-name {quote_shell_word(name)}"
        target = f"--cluster-name {self.cluster} {addon}"
        builds = f"[?starts_with(addonVersion, '{release}')] | [0]" if release else "[0]"
        yield UpgradeCommand(
            f"BUILD=$(aws eks describe-addon-versions {addon} --kubernetes-version {minor}"
            f'{self.options} --query "addons[0].addonVersions{builds}.addonVersion" --output text)'
        )
        call = f'update-addon {target} --addon-version "$BUILD" --resolve-conflicts PRESERVE'
        if has_role:
            yield UpgradeCommand(
                f"ROLE=$(aws eks describe-addon {target}{self.options} "
                "--query \"addon.serviceAccountRoleArn || ''\" --output text)"
            )
            call += ' ${ROLE:+"--service-account-role-arn=$ROLE"}'
        yield from self._update_and_wait(call, f" {addon}")

    def step_vpc_cni(
        self, installed: str, wanted: str, minor: str, *, has_role: bool
    ) -> Iterator[UpgradeCommand]:
        """Yield the commands that install each minor release of the VPC CNI between two builds.

        AWS recommends not to skip any. ``minor`` is the Kubernetes version that runs meanwhile.
        """
        match parse_version(installed), parse_version(wanted):
            case (1, first, *_), (1, last, *_):
                for each in range(first + 1, last):
                    yield from self.upgrade_addon(
                        "vpc-cni", minor, has_role=has_role, release=f"v1.{each}."
                    )

    def refresh_instances(self, group: str) -> Iterator[UpgradeCommand]:
        """Yield the commands that replace the instances of an Auto Scaling group."""
        start = UpgradeCommand(
            f"aws autoscaling start-instance-refresh --auto-scaling-group-name {group}"
            f"{self.options} --preferences {_REFRESH_PREFERENCES}",
            "drains nodes only if a termination handler is installed",
        )
        # Each run would replace the instances again.
        main = f"aws autoscaling start-instance-refresh --auto-scaling-group-name {group}"
        step = Step("Replace the instances, unless an earlier run did", main, Mode.OPTIONAL)
        return assign_step(step, [start, self._poll_instance_refresh(group)])

    def wait_for_instance_refresh(self, group: str) -> UpgradeCommand:
        """Return the command that waits for the latest instance refresh to end."""
        step = Step("Wait for the instance refresh", "aws autoscaling describe-instance-refreshes")
        return next(assign_step(step, [self._poll_instance_refresh(group)]))

    def _poll_instance_refresh(self, group: str) -> UpgradeCommand:
        return _build_polling_command(
            f"aws autoscaling describe-instance-refreshes --auto-scaling-group-name {group}"
            f"{self.options} --query 'InstanceRefreshes[0].Status'",
            "Pending|InProgress|Baking",
        )

    def restart_fargate_pods(self) -> Iterator[UpgradeCommand]:
        """Yield the commands that recreate all Fargate pods, which respect their PDBs."""
        drain = f"kubectl drain -l eks.amazonaws.com/compute-type=fargate {_DRAIN_OPTIONS}"
        command = UpgradeCommand(
            f"{self._select_cluster()} && {drain}", "new Fargate pods get the new version"
        )
        # Each run would evict the pods again.
        title = "Recreate the Fargate pods, unless an earlier run did"
        return assign_step(Step(title, "kubectl drain", Mode.OPTIONAL), [command])

    def upgrade_karpenter(self, version: str, *, with_chart: bool) -> UpgradeCommand:
        """Return the command that upgrades Karpenter's CRDs, which its Helm chart never does.

        ``with_chart`` then also upgrades the Helm release that eksctl installs.
        """
        chart = f"{KARPENTER_CHART} --version {version}"
        lines = [
            self._select_cluster(),
            "CHART=$(mktemp -d)",
            # helm show crds would print its download progress to stdout along with the CRDs.
            f'helm pull {chart} --untar --untardir "$CHART"',
            'kubectl apply --server-side --force-conflicts -f "$CHART/karpenter/crds"',
        ]
        if not with_chart:
            return chain_commands("Upgrade Karpenter's CRDs", "kubectl apply", *lines)
        # --reuse-values would keep the old chart's defaults, including its image.
        return chain_commands(
            "Upgrade Karpenter",
            "helm upgrade karpenter",
            *lines,
            f"helm upgrade karpenter {chart} --namespace karpenter --reset-then-reuse-values "
            "--wait",
            why="keeps your values; needs Helm 3.14 or later",
        )


def describe_fargate_profile(name: str) -> Component:
    """Describe a Fargate profile in a plan that runs ``restart_fargate_pods``."""
    return Component(ComponentKind.FARGATE_PROFILE, name, "Each step recreates its pods.")


def _build_polling_command(query: str, busy: str) -> UpgradeCommand:
    """Return a command that waits while the status matches ``busy``, and fails on a failure."""
    return UpgradeCommand(
        f"while STATUS=$({query} --output text) && echo \"$STATUS\" | grep -qE '{busy}'; "
        'do sleep 30; done; echo "$STATUS"; [ "$STATUS" = Successful ]',
        "must print Successful",
    )
