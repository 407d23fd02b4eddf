"""The steps for the settings of a running EKS cluster that its tool does not update."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from advisor.formats.aws.steps.cluster import EKS, start_cluster_update, update_cluster_config
from advisor.formats.aws.writing.features import (
    TIERS,
    allows_hybrid_nodes,
    get_control_plane_log_group,
    get_control_plane_log_retention,
)
from advisor.formats.exporting.cluster_steps.common import COMMON, call_aws
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command
from advisor.formats.steps.blocks import list_definitions
from advisor.formats.steps.calls import Call, call_function, expand_variable
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Consent, Once, Procedure, Prose, Step
from advisor.model.design import Design
from advisor.text import pluralize

_SHORTER_RETENTION: Final = ("setting", "shorter log retention")


class ClusterSetting(NamedTuple):
    """A setting of ``aws eks update-cluster-config``."""

    label: str
    query: str
    """Selects its value in the output of ``aws eks describe-cluster``."""
    value: str
    """What that query prints once the setting is applied."""
    options: tuple[str, ...]


def list_cluster_settings(design: Design) -> dict[str, ClusterSetting]:
    """Return the settings by design field."""
    plane, mode = design.control_plane, str(design.identity.eks_auth_mode)
    support, tier = plane.support_type.upper(), TIERS.get(plane.tier) or "standard"
    remote = list(design.network.remote_networks) if allows_hybrid_nodes(design) else []
    remote_config = {"remoteNodeNetworks": [{"cidrs": remote}] if remote else []}
    return {
        "identity.eks_auth_mode": ClusterSetting(
            "the authentication mode",
            "cluster.accessConfig.authenticationMode",
            mode,
            ("--access-config", f"authenticationMode={mode}"),
        ),
        "control_plane.support_type": ClusterSetting(
            "the upgrade policy",
            "cluster.upgradePolicy.supportType",
            support,
            ("--upgrade-policy", f"supportType={support}"),
        ),
        "control_plane.tier": ClusterSetting(
            "the control plane tier",
            "cluster.controlPlaneScalingConfig.tier || 'standard'",
            tier,
            ("--control-plane-scaling-config", f"tier={tier}"),
        ),
        "control_plane.zonal_shift": ClusterSetting(
            "zonal shift",
            "cluster.zonalShiftConfig.enabled || `false`",
            str(plane.zonal_shift),
            ("--zonal-shift-config", f"enabled={str(plane.zonal_shift).lower()}"),
        ),
        "control_plane.deletion_protection": ClusterSetting(
            "deletion protection",
            "cluster.deletionProtection || `false`",
            str(plane.deletion_protection),
            ("--deletion-protection" if plane.deletion_protection else "--no-deletion-protection",),
        ),
        "network.remote_networks": ClusterSetting(
            "the remote networks",
            "join(',', cluster.remoteNetworkConfig.remoteNodeNetworks[].cidrs[] || `[]`)",
            ",".join(remote),
            ("--remote-network-config", json.dumps(remote_config)),
        ),
    }


def set_cluster_setting(design: Design, setting: ClusterSetting, once: Once | None = None) -> Step:
    """Return the step for one setting. EKS rejects an update that changes nothing."""
    start = start_cluster_update(design, *setting.options)
    calls = [start, call_function(COMMON, "wait_for_eks_update", expand_variable(start.into))]
    check = call_function(EKS, "has_cluster_value", setting.query, setting.value)
    title = f"Set {setting.label}"
    return Step(title, calls, "aws eks update-cluster-config", check=check, once=once)


def update_cluster_settings(
    design: Design, settings: Mapping[str, ClusterSetting], history: History
) -> Iterator[Step]:
    """Yield a step for each changed setting."""
    for path, setting in settings.items():
        if history.track("setting", path, setting.value):
            yield set_cluster_setting(design, setting, Once(setting.label, setting.value))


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


def set_log_retention(design: Design) -> Call:
    """Return the call that gives the control plane logs the design's retention, or none."""
    days, region = get_control_plane_log_retention(design), design.placement.region
    group = ("--log-group-name", get_control_plane_log_group(design))
    if not days:
        return call_aws("logs delete-retention-policy", region, *group)
    return call_aws("logs put-retention-policy", region, *group, "--retention-in-days", str(days))


def update_log_retention(design: Design, history: History) -> Iterator[Step]:
    """Yield the step that sets the retention of the control plane logs, if it has changed."""
    days = get_control_plane_log_retention(design)
    is_logging = bool(design.control_plane.logs)
    # Enabling the logs must not remove a retention that was set outside the files.
    is_managed = history.track("setting", "log retention days", days) or bool(days)
    if history.track("setting", "log retention", [is_logging, days]) and is_logging and is_managed:
        parts: list[Call | Prose] = [set_log_retention(design)]
        if _track_shorter_retention(days, history):
            period = f"{days} {pluralize('day', days or 0)}"
            warning = f"CloudWatch deletes the logs that are older than {period}:"
            parts.insert(0, Prose(warning, Consent.REVIEW))
        put = f"aws logs put-retention-policy --retention-in-days {days}"
        yield Step(
            "Set the retention of the control plane logs",
            parts,
            put if days else "aws logs delete-retention-policy",
            once=Once("log retention", days),
        )


def list_unprotect_commands(design: Design) -> list[str]:
    """Return the commands that disable deletion protection, if the design enables it.

    After a failed creation, the cluster may be missing or not yet protected.
    """
    if not design.control_plane.deletion_protection:
        return []
    start, wait = update_cluster_config(design, "--no-deletion-protection")
    where = format_command("--region", design.placement.region, "--name", design.name)
    lookup = f"aws eks describe-cluster {where} --query cluster.deletionProtection --output text"
    command = Command(
        f"if answer=$({lookup} 2>&1); then\n"
        "  if [[ $answer == *True* ]]; then\n"
        f"    {start.format()} &&\n"
        f"      {wait.format()}\n"
        "  fi\n"
        'elif [[ $answer != *NotFound* ]]; then echo "$answer" >&2; false; fi'
    )
    return [*list_definitions(Procedure(), [wait]), command]
