"""Update a target's coverage with the fields that add-ons, scripts and shared stacks deliver."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from advisor.addons.addon import Installation
from advisor.addons.cluster import lacks_internet_egress
from advisor.formats.aws.writing.features import round_up_log_retention
from advisor.formats.bundle import backups
from advisor.formats.bundle.account import assess_account
from advisor.formats.bundle.account_scripts import PREFLIGHT
from advisor.formats.bundle.addon_files import find_main_file
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE
from advisor.formats.bundle.failover_notes import assess_additional_regions
from advisor.formats.bundle.priced_settings import assess_priced_settings
from advisor.formats.bundle.protection_notes import assess_protections
from advisor.formats.coverage import (
    INFORMS,
    Coverage,
    State,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    part_of_manual_step,
    partly_manual,
    without_effect,
)
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers
from advisor.formats.exporting.common_coverage import NO_ADDON, install_with_helm
from advisor.formats.exporting.folder import INSTALL
from advisor.formats.exporting.placeholder_pods import exports_placeholder_pods
from advisor.model.design import Design
from advisor.model.paths import get as get_field
from advisor.model.queries.team_addons import TEAM, TEAM_ADDON_PURPOSES
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.setup import Setup
from advisor.model.vocabulary import Alerting, RegionMode
from advisor.plan.provisioning import uses_existing_endpoints
from advisor.plan.regions.failover import choose_snapshot_interval_hours
from advisor.plan.traffic.replication import backup_regions

_TXT_PREFIX: Final = "load_balancing.dns_txt_prefix"
_POLICY: Final = "security.network_policy"
_ENFORCED_ANYWAY: Final = Verdict(
    State.INFORMS_ONLY, note="the CNI enforces network policies either way", setup=Setup.NO_EFFECT
)
_LEFT_TO_TEAM: Final = part_of_manual_step("your team provides the add-on for this")
_LIST_ITEM: Final = re.compile(r"\[[^\]]+\]")


def add_deployment_coverage(
    coverage: Iterable[Coverage],
    design: Design,
    installation: Installation,
    *,
    replicates_etcd_backups: bool = True,
) -> tuple[Coverage, ...]:
    """Return ``coverage``, which describes the target's own files, for the whole export."""
    entries = {each.path: each for each in coverage}
    own = {
        path: Verdict(each.state, each.target_path, each.note, each.setup)
        for path, each in entries.items()
    }
    verdicts = own | dict(_assess_addons(own, installation))
    if not design.security.network_policy:
        has_enforcer = any(_POLICY in addon.delivers for addon in installation.addons)
        is_enforced = has_enforcer or design.network.network_policy_agent
        verdicts[_POLICY] = _ENFORCED_ANYWAY if is_enforced else own[_POLICY]
    if any(_TXT_PREFIX in addon.delivers for addon in installation.addons):
        verdicts[_TXT_PREFIX] = verdicts["load_balancing.dns"]  # also in an EKS add-on's values
    verdicts |= dict(_assess_installed_addons(own, design, installation))
    verdicts |= _assess_placeholder_pods(design, installation)
    verdicts |= _assess_backups(design, installation, replicates_etcd_backups)
    verdicts |= dict(_assess_team_fields(design))
    verdicts |= assess_protections(design, installation)
    verdicts |= _assess_manual_steps(verdicts, installation)
    if design.network.flow_logs and not own["network.flow_logs"].target:
        verdicts["network.flow_logs"] = expressed(f"{ADDON_STACK_FILE}: FlowLog")
    if lacks_internet_egress(design) and verdicts["network.nat.mode"].state is State.INFORMS_ONLY:
        verdicts["network.nat.mode"] = expressed(INSTALL, "add-ons work without internet egress")
    if uses_existing_endpoints(design) and design.network.endpoints:
        checked = expressed(PREFLIGHT, "the export looks for the VPC endpoints, and creates none")
        verdicts |= dict.fromkeys(("network.endpoints", "network.endpoints_exist"), checked)
    verdicts |= assess_additional_regions(design)
    verdicts |= dict(assess_account(own, design, installation))
    verdicts |= _assess_rounded_retention(verdicts, design)
    for path, verdict in assess_priced_settings(design, installation):
        if verdicts[path].state is State.INFORMS_ONLY:
            verdicts[path] = verdict
    return tuple(
        entries[path] if verdicts[path] == own[path] else verdicts[path].cover(path) for path in own
    )


def _assess_team_fields(design: Design) -> Iterator[tuple[str, Verdict]]:
    """Yield the fields that are up to the team. The README names them once, not as manual steps."""
    yield from ((path, INFORMS) for path in TEAM_ADDON_PURPOSES if get_field(design, path) == TEAM)
    if design.observability.metrics == TEAM:
        has_alerts = design.observability.alerting != Alerting.NONE
        yield "observability.alerting", _LEFT_TO_TEAM if has_alerts else INFORMS
        yield "observability.alerts", INFORMS
    if design.platform.backup_provider == TEAM:
        yield "platform.backup_tool", _LEFT_TO_TEAM if design.platform.backup_tool else INFORMS


def _match_paths(field: str, paths: Iterable[str]) -> list[str]:
    """Return the paths that a field of the catalog means. ``[]`` stands for any list item."""
    if "[]" not in field:
        return [field]
    return [path for path in paths if _LIST_ITEM.sub("[]", path) == field]


def _assess_addons(
    own: dict[str, Verdict], installation: Installation
) -> Iterator[tuple[str, Verdict]]:
    for addon in installation.addons:
        file = find_main_file(addon)
        for path in (path for field in addon.delivers for path in _match_paths(field, own)):
            verdict = own.get(path, INFORMS)
            # The target's table knows how its own files set up a native add-on.
            if (
                addon.native
                and verdict != NO_ADDON
                and (verdict.state is State.EXPRESSED or not file)
            ):
                continue
            yield path, expressed(file or INSTALL)


def _assess_installed_addons(
    own: dict[str, Verdict], design: Design, installation: Installation
) -> Iterator[tuple[str, Verdict]]:
    """Report the add-ons that an import found, unless the target has its own verdict."""
    for name in (each.name for each in design.addons.installed):
        path = f"addons.installed[{name}].name"
        if own.get(path) != install_with_helm(f"the {name} add-on"):
            continue
        addon = installation.get("aws-vpc-cni" if name == "vpc-cni" else name)
        if addon and (addon.native or addon.chart):
            yield path, approximated("", "the export installs this add-on, but not in this version")
        elif f"addon/{name}" in design.origin.running:
            yield path, not_expressible(f"create the EKS add-on {name}")


def _assess_placeholder_pods(design: Design, installation: Installation) -> dict[str, Verdict]:
    addon = installation.get("placeholder-pods")
    if addon is None:
        return {}
    verdict = expressed(find_main_file(addon) or INSTALL)
    pools = [pool for pool in design.nodes.pools if exports_placeholder_pods(pool, design)]
    fields = [f"nodes.pools[{pool.name}].min" for pool in pools]
    fields += [f"nodes.pools[{p.name}].placeholder_pods" for p in pools if p.placeholder_pods]
    return dict.fromkeys((CAPACITY_FIELD, *fields), verdict)


def _assess_manual_steps(
    verdicts: dict[str, Verdict], installation: Installation
) -> dict[str, Verdict]:
    notes: dict[str, list[str]] = {}
    for step in installation.manual_steps:
        for path in _match_paths(step.field, verdicts):
            notes.setdefault(path, []).append(mark_missing_answers(step.text))
    return {
        path: partly_manual(target, " ".join(texts))
        if (target := verdicts.get(path, INFORMS).target)
        else not_expressible(" ".join(texts))
        for path, texts in notes.items()
    }


def _assess_rounded_retention(verdicts: dict[str, Verdict], design: Design) -> dict[str, Verdict]:
    path, days = "observability.log_retention_days", round_up_log_retention(design)
    if (
        verdicts[path].state is not State.EXPRESSED
        or days == design.observability.log_retention_days
    ):
        return {}
    note = f"log retention is rounded to {days} days, a period that CloudWatch supports"
    return {path: approximated(verdicts[path].target, note)}


def _assess_backups(
    design: Design, installation: Installation, replicates_etcd_backups: bool
) -> dict[str, Verdict]:
    verdicts: dict[str, Verdict] = {}
    plan = f"{backups.BACKUP_STACK_FILE}: BackupPlan"
    has_plan = backups.needs_backup_plan(design, installation)
    if has_plan:
        hours, goal = choose_snapshot_interval_hours(design), design.goals.rpo_minutes
        verdicts["storage.snapshots"] = expressed(
            plan, f"AWS Backup keeps each snapshot for {backups.SNAPSHOT_RETENTION_DAYS} days"
        )
        verdicts["goals.rpo_minutes"] = expressed(plan, f"volumes are snapshotted every {hours} h")
        if goal is not None and goal < hours * 60:
            verdicts["goals.rpo_minutes"] = approximated(
                plan, "AWS Backup runs at most once an hour, so volumes can lose an hour of writes"
            )
    has_etcd_backups = not design.control_plane.managed and design.etcd.backup.enabled
    has_copies = has_plan or any(addon.buckets for addon in installation.addons)
    if not backup_regions(design):
        verdicts["regions.backup_regions"] = INFORMS
    elif has_etcd_backups and not replicates_etcd_backups:
        note = (
            "the etcd backups are not copied, so etcd cannot be restored if the Region is lost; "
            "store them in a versioned S3 bucket with a replication rule for each backup Region"
        )
        verdicts["regions.backup_regions"] = (
            partly_manual("prepare.sh", note) if has_copies else not_expressible(note)
        )
    elif has_copies or has_etcd_backups:
        verdicts["regions.backup_regions"] = expressed("prepare.sh")
    else:
        verdicts["regions.backup_regions"] = not_expressible(
            "there are no backups to copy; set storage.snapshots or platform.backup_tool to true"
        )
    replicates_bucket = has_etcd_backups and replicates_etcd_backups and backup_regions(design)
    if replicates_bucket and not design.etcd.backup.bucket_versioned:
        verdicts["etcd.backup.bucket_versioned"] = without_effect(
            "prepare.sh", "the bucket is versioned anyway, because S3 replication requires it"
        )
    if backup_regions(design) and design.regions.mode == RegionMode.BACKUP_COPY:
        verdicts["regions.mode"] = verdicts["regions.backup_regions"]
    return verdicts
