"""AWS CLI commands for the settings of a running EKS cluster that its tool does not update."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from advisor.formats.aws.writing.features import (
    TIERS,
    allows_hybrid_nodes,
    get_control_plane_log_group,
    get_control_plane_log_retention,
)
from advisor.formats.exporting.conditional_commands import (
    run_if_empty,
    run_unless_empty,
    split_variable,
)
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step, name_command
from advisor.formats.steps.lines import Command
from advisor.model.design import Design

KUBECTL: Final = 'kubectl --kubeconfig "${kubeconfig:?}"'
"""Reaches the cluster after ``write_own_kubeconfig``, whatever the current context."""

_SHORTER_RETENTION: Final = ("setting", "shorter log retention")
_ADD_ENDPOINTS: Final = ("Create the new VPC endpoints", "aws ec2 create-vpc-endpoint")
_DELETE_ENDPOINTS: Final = ("Delete the old VPC endpoints", "aws ec2 delete-vpc-endpoints")


class ClusterSetting(NamedTuple):
    """A setting of ``aws eks update-cluster-config``."""

    query: str
    """Selects its value in the output of ``aws eks describe-cluster``."""
    value: str
    """What that query prints once the setting is applied."""
    options: tuple[str, ...]


def format_eks_command(design: Design, command: str, *options: str) -> str:
    """Return an ``aws eks`` command in the design's Region. ``command`` may have two words."""
    region = design.placement.region
    return format_command("aws", "eks", *command.split(), "--region", region, *options)


def write_own_kubeconfig(update: str) -> Command:
    """Return ``update``, a call of ``aws eks update-kubeconfig``, with the file of ``KUBECTL``."""
    return as_setup(f'kubeconfig=$(mktemp) && {update} --kubeconfig "$kubeconfig"')


def format_cluster_lookup(design: Design, query: str) -> str:
    """Return the command that prints a value of the running cluster."""
    options = ("--name", design.name, "--query", query, "--output", "text")
    return format_eks_command(design, "describe-cluster", *options)


def list_cluster_settings(design: Design) -> dict[str, ClusterSetting]:
    """Return the settings by design field."""
    plane, mode = design.control_plane, str(design.identity.eks_auth_mode)
    support, tier = plane.support_type.upper(), TIERS.get(plane.tier) or "standard"
    remote = list(design.network.remote_networks) if allows_hybrid_nodes(design) else []
    remote_config = {"remoteNodeNetworks": [{"cidrs": remote}] if remote else []}
    return {
        "identity.eks_auth_mode": ClusterSetting(
            "cluster.accessConfig.authenticationMode",
            mode,
            ("--access-config", f"authenticationMode={mode}"),
        ),
        "control_plane.support_type": ClusterSetting(
            "cluster.upgradePolicy.supportType",
            support,
            ("--upgrade-policy", f"supportType={support}"),
        ),
        "control_plane.tier": ClusterSetting(
            "cluster.controlPlaneScalingConfig.tier || 'standard'",
            tier,
            ("--control-plane-scaling-config", f"tier={tier}"),
        ),
        "control_plane.zonal_shift": ClusterSetting(
            "cluster.zonalShiftConfig.enabled || `false`",
            str(plane.zonal_shift),
            ("--zonal-shift-config", f"enabled={str(plane.zonal_shift).lower()}"),
        ),
        "control_plane.deletion_protection": ClusterSetting(
            "cluster.deletionProtection || `false`",
            str(plane.deletion_protection),
            ("--deletion-protection" if plane.deletion_protection else "--no-deletion-protection",),
        ),
        "network.remote_networks": ClusterSetting(
            "join(',', cluster.remoteNetworkConfig.remoteNodeNetworks[].cidrs[] || `[]`)",
            ",".join(remote),
            ("--remote-network-config", json.dumps(remote_config)),
        ),
    }


def update_cluster_settings(
    design: Design, settings: Mapping[str, ClusterSetting], history: History
) -> Iterator[Command]:
    """Yield a command for each changed setting. EKS rejects an update that changes nothing."""
    name = ("--name", design.name)
    wait = format_eks_command(design, "wait cluster-active", *name)
    for path, (query, value, options) in settings.items():
        if history.track("setting", path, value):
            update = format_eks_command(design, "update-cluster-config", *name, *options)
            yield name_command(
                "Update the cluster's settings",
                "aws eks update-cluster-config",
                f"found=$({format_cluster_lookup(design, query)}) && "
                f'if [ "$found" != {quote_shell_word(value)} ]; then {update} && {wait}; fi',
            )


def _track_shorter_retention(days: int | None, history: History) -> bool:
    """Return whether this export, or one that may not have been applied, shortens the period."""
    previous = history.previous
    if days is None or previous is None:
        return False
    before = get_control_plane_log_retention(previous)
    is_shorter = bool(previous.control_plane.logs) and (before is None or days < before)
    if is_shorter or history.was_exported(*_SHORTER_RETENTION):
        history.track(*_SHORTER_RETENTION)
        return True
    return False


def update_log_retention(design: Design, history: History) -> Iterator[str]:
    """Yield the command that sets the retention of the control plane logs, if it has changed."""
    days = get_control_plane_log_retention(design)
    is_logging = bool(design.control_plane.logs)
    # Enabling the logs must not remove a retention that was set outside the files.
    is_managed = history.track("setting", "log retention days", days) or bool(days)
    if history.track("setting", "log retention", [is_logging, days]) and is_logging and is_managed:
        group = ("--log-group-name", get_control_plane_log_group(design))
        command = ("put-retention-policy", "--retention-in-days", str(days))
        words = command if days else ("delete-retention-policy",)
        place = ("--region", design.placement.region, *group)
        lines: list[str] = [Command(format_command("aws", "logs", *words, *place))]
        if _track_shorter_retention(days, history):
            plural = "s" * (days != 1)
            lines.insert(0, f"CloudWatch deletes the logs that are older than {days} day{plural}:")
        title = "Set the retention of the control plane logs"
        yield from as_step(Step(title, format_command("aws", "logs", *words)), lines)


def track_vpc_endpoints(
    design: Design, creation: Mapping[str, str], vpc: str, history: History
) -> tuple[list[Command], list[Command]]:
    """Return the commands that add the new VPC endpoints, and those that delete retired ones.

    ``creation`` has the command that creates each service's endpoint. ``vpc`` is a shell word.
    """
    region = quote_shell_word(design.placement.region)

    def look_up(service: str) -> str:
        name = f"Name=service-name,Values=com.amazonaws.{design.placement.region}.{service}"
        return (
            f"vpc={vpc} && aws ec2 describe-vpc-endpoints --region {region} --filters "
            f'Name=vpc-id,Values="$vpc" {quote_shell_word(name)} '
            "--query 'VpcEndpoints[].VpcEndpointId' --output text"
        )

    added = [
        name_command(*_ADD_ENDPOINTS, run_if_empty(look_up(service), command))
        for service, command in creation.items()
        if history.track("VPC endpoint", service)
    ]
    delete = f"aws ec2 delete-vpc-endpoints --region {region} --vpc-endpoint-ids"
    delete += f" {split_variable('found')}"
    return added, [
        name_command(*_DELETE_ENDPOINTS, run_unless_empty(look_up(service), delete))
        for service in history.list_retired("VPC endpoint")
    ]
