"""Generate the scripts that run before the cluster exists: ``preflight.sh`` and ``prepare.sh``."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, Final

from advisor.decisions.patches.geographies import needs_opt_in
from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.features import get_kubernetes_minor
from advisor.formats.aws.writing.iam_policies import build_policy_document
from advisor.formats.bundle import backups
from advisor.formats.bundle.account import list_account_checks, list_bucket_tag_commands
from advisor.formats.bundle.capacity_checks import list_capacity_checks
from advisor.formats.bundle.install_script import needs_helm
from advisor.formats.bundle.key_stack import get_key_stack_name
from advisor.formats.bundle.protection_commands import list_preparation_commands
from advisor.formats.bundle.protection_stacks import needs_log_key_stack
from advisor.formats.bundle.script import render_script
from advisor.formats.bundle.smoke_script import has_http_check
from advisor.formats.exporting.bundle_model.buckets import Bucket, get_replica_name
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import get_domain, mark_missing_answers
from advisor.formats.exporting.bundle_model.secrets_key import KEY_STACK_FILE
from advisor.formats.exporting.draft import has_dns_zone
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command
from advisor.formats.steps.calls import Call, call_program
from advisor.model.sections.company import Account
from advisor.plan.components.control_plane import NONCURRENT_VERSION_DAYS
from advisor.plan.traffic.replication import backup_regions

PREFLIGHT: Final = "preflight.sh"
PREPARE: Final = "prepare.sh"

_OLDEST_KUBECTL: Final = "1.28"
"""The first release that can wait for a field to have any value."""
_OLDEST_HELM: Final = "3.8"
"""The first release that reads OCI charts by default."""
_OLDEST_AWS_CLI: Final = "2.13"
_AWS_CLI_WITH_DELETION_PROTECTION: Final = "2.29"
_OIDC_DOCUMENTS: Final = (".well-known/openid-configuration", "openid/v1/jwks")


def list_required_tools(deployment: Deployment) -> dict[str, str]:
    """Return the oldest usable version of each tool that the instructions call."""
    design = deployment.design
    is_protected = design.control_plane.managed and design.control_plane.deletion_protection
    aws = _AWS_CLI_WITH_DELETION_PROTECTION if is_protected else _OLDEST_AWS_CLI
    helm = {"helm": _OLDEST_HELM} if needs_helm(deployment.installation.addons) else {}
    return {**deployment.tools, "kubectl": _OLDEST_KUBECTL, **helm, "aws": aws}


def needs_curl(deployment: Deployment) -> bool:
    """With a private API, eksctl's creation looks up the public address of its host."""
    is_private = not deployment.design.control_plane.endpoint.public
    return has_http_check(deployment) or (is_private and "eksctl" in deployment.tools)


def render_preflight_script(deployment: Deployment) -> ExportFile:
    """Render the script that checks tools, placeholders and the AWS account."""
    return render_script(
        PREFLIGHT,
        "Checks the tool versions, placeholders and AWS account, and changes nothing",
        f"./{PREFLIGHT}"
        if deployment.design.account.id
        else f"[EXPECTED_ACCOUNT_ID=111122223333] ./{PREFLIGHT}",
        _list_preflight_commands(deployment),
    )


def _list_preflight_commands(deployment: Deployment) -> Iterator[str | Call]:
    design = deployment.design
    yield 'reject_arguments "$@"'
    yield from _list_offline_checks(deployment)
    yield "stop_on_problems\n"
    yield call_program("check_kubectl_skew", get_kubernetes_minor(design))
    yield from list_account_checks(design.account)
    yield 'check_account "${EXPECTED_ACCOUNT_ID:-}"'
    for region in filter(needs_opt_in, _list_regions_with_copies(deployment)):
        yield call_program("check_backup_region", region)
    yield from list_capacity_checks(deployment)
    for field, name in dict.fromkeys(_list_bucket_names(deployment)):
        yield call_program("check_bucket", field, name)
    yield from _check_public_buckets(deployment)
    plane = design.control_plane
    if not plane.managed and has_dns_zone(design) and plane.dns_zone:
        zone = plane.dns_zone.rstrip(".")
        yield call_program("check_hosted_zone", "control_plane.dns_zone", zone)
    if deployment.installation.get("external-dns"):
        yield call_program("check_hosted_zone", "load_balancing.domain", get_domain(design))
    if deployment.routing and deployment.routing.checks_hosts:  # the checkers use public DNS
        yield call_program("check_hosted_zone", "regions.dns_routing", get_domain(design), "public")
    issuer = deployment.installation.get("cert-manager")
    if issuer and issuer.credentials:  # Let's Encrypt reads the challenge from public DNS.
        yield call_program("check_hosted_zone", "load_balancing.tls", get_domain(design), "public")
    yield "stop_on_problems"
    yield "report_readiness"


def _list_offline_checks(deployment: Deployment) -> Iterator[str | Call]:
    for tool, minimum in list_required_tools(deployment).items():
        yield call_program("check_version", tool, minimum)
    if needs_curl(deployment):
        yield "check_tools curl"
    yield "check_placeholders"
    for addon in deployment.installation.addons:
        if addon.unsupported:
            yield call_program("report_manual_addon", f"kubernetes.version: {addon.unsupported}")


def _check_public_buckets(deployment: Deployment) -> list[str]:
    return [
        format_command("check_public_bucket", bucket.name)
        for bucket in deployment.buckets
        if bucket.is_public
    ]


def _list_regions_with_copies(deployment: Deployment) -> list[str]:
    """Return the backup Regions in which the prepare script creates a vault or a bucket."""
    design = deployment.design
    has_vaults = backups.needs_backup_plan(design, deployment.installation)
    if has_vaults or backups.list_replicated_buckets(deployment):
        return list(backup_regions(design))
    with_buckets = {region for _, region in _list_addon_buckets(deployment)}
    return [region for region in backup_regions(design) if region in with_buckets]


def _list_bucket_names(deployment: Deployment) -> Iterator[tuple[str, str]]:
    for bucket in deployment.buckets:
        yield bucket.field, bucket.name
    for bucket in backups.list_replicated_buckets(deployment):
        for region in backup_regions(deployment.design):
            yield bucket.field, get_replica_name(bucket.name, region)
    for name, _ in _list_addon_buckets(deployment):
        yield "platform.backup_bucket", name


def _list_addon_buckets(deployment: Deployment) -> list[tuple[str, str]]:
    return [
        (mark_missing_answers(name), region)
        for addon in deployment.addons
        for name, region in addon.buckets
    ]


def render_prepare_script(deployment: Deployment) -> ExportFile:
    """Render the script that creates what outlives the cluster.

    It exists even with nothing to do, so that it replaces the script of an earlier export.
    """
    commands = list(_list_prepare_commands(deployment))
    checks = list_account_checks(deployment.design.account)
    start = ("check_placeholders", "stop_on_problems", *checks, "look_up ACCOUNT_ID get_account_id")
    work = [*start, *commands] if commands else ['pass "This cluster needs no preparation."']
    return render_script(
        PREPARE,
        "Creates the AWS resources that outlive the cluster, and is safe to repeat",
        f"./{PREPARE}",
        ['reject_arguments "$@"', *work],
    )


def list_lasting_resources(deployment: Deployment) -> list[str]:
    """Describe what the prepare script creates."""
    design, placeholders = deployment.design, deployment.installation.placeholders
    resources = {
        "the S3 buckets": any(_list_bucket_names(deployment)),
        "the AWS Backup plan with its vaults": backups.needs_backup_plan(
            design, deployment.installation
        ),
        "the KMS key for Secrets": bool(deployment.secrets_key_alias),
        "the KMS key for logs": needs_log_key_stack(deployment),
        "the S3 bucket for access logs": deployment.installation.protections.access_logs,
        "the EFS file system": "EFS_ID" in placeholders,
        "the Prometheus workspace": "PROMETHEUS_URL" in placeholders,
        "the ACM certificate": "CERTIFICATE_ARN" in placeholders,
    }
    return [name for name, is_created in resources.items() if is_created]


def _list_bucket_commands(deployment: Deployment) -> Iterator[str | Call]:
    design, region = deployment.design, deployment.design.placement.region
    account = design.account
    replicated = backups.list_replicated_buckets(deployment)
    if any(_list_bucket_names(deployment)):
        yield "\nstep 'S3 buckets'"
    for bucket in deployment.buckets:
        versioned = bucket.versioned or bucket in replicated
        yield from _create_bucket(bucket.name, region, versioned, bucket.expiration_days, account)
        if bucket.holds_oidc_keys:
            policy = _build_oidc_bucket_policy(bucket, region)
            yield call_program("publish_bucket", bucket.name, _to_json(policy))
        if bucket.holds_kops_assets:
            policy = _build_asset_bucket_policy(bucket, region)
            yield call_program("publish_bucket", bucket.name, _to_json(policy))
    for bucket in replicated:
        for other in backup_regions(design):
            name = get_replica_name(bucket.name, other)
            yield from _create_bucket(name, other, True, bucket.expiration_days, account)
    for name, location in _list_addon_buckets(deployment):
        yield from _create_bucket(name, location, True, 0, account)


def _list_prepare_commands(deployment: Deployment) -> Iterator[str | Call]:
    if checks := _check_public_buckets(deployment):
        yield from (*checks, "stop_on_problems")
    yield from _list_bucket_commands(deployment)
    yield from _list_backup_commands(deployment)
    if deployment.secrets_key_alias:
        yield "\nstep 'KMS key for Secrets'"
        yield call_program("deploy_stack", get_key_stack_name(deployment), KEY_STACK_FILE)
    yield from list_preparation_commands(deployment)
    if _needs_spot_role(deployment):
        yield "\nstep 'Service-linked role for EC2 Spot'"
        yield "create_spot_role"
    if "EFS_ID" in deployment.installation.placeholders:
        yield "\nstep 'EFS file system'"
        yield "create_file_system"
    if "PROMETHEUS_URL" in deployment.installation.placeholders:
        yield "\nstep 'Amazon Managed Service for Prometheus'"
        yield "create_prometheus_workspace"
    if "CERTIFICATE_ARN" in deployment.installation.placeholders:
        yield "\nstep 'ACM certificate'"
        yield call_program("request_certificate", get_domain(deployment.design))


def _needs_spot_role(deployment: Deployment) -> bool:
    """The first Spot request of an account creates this role, which kops's Karpenter may not do."""
    karpenter, pools = deployment.installation.get("karpenter"), deployment.design.nodes.pools
    return bool(karpenter and karpenter.native and any(pool.spot_percent for pool in pools))


def _create_bucket(
    name: str, region: str, versioned: bool, expiration_days: int, account: Account
) -> Iterator[str | Call]:
    yield call_program("create_bucket", name, region)
    yield from list_bucket_tag_commands(name, region, account)
    actions: dict[str, Any] = {"Expiration": {"Days": expiration_days}} if expiration_days else {}
    if versioned:
        yield call_program("enable_versioning", name, region)
        actions["NoncurrentVersionExpiration"] = {"NoncurrentDays": NONCURRENT_VERSION_DAYS}
    if actions:
        rule = {"ID": "expire", "Status": "Enabled", "Filter": {"Prefix": ""}, **actions}
        yield call_program("set_lifecycle", name, region, _to_json({"Rules": [rule]}))


def _build_oidc_bucket_policy(bucket: Bucket, region: str) -> dict[str, Any]:
    arn = f"arn:{get_aws_partition(region)}:s3:::{bucket.name}"
    statement = {
        "Effect": "Allow",
        "Principal": "*",
        "Action": "s3:GetObject",
        "Resource": [f"{arn}/*/{document}" for document in _OIDC_DOCUMENTS],
    }
    return build_policy_document([statement])


def _build_asset_bucket_policy(bucket: Bucket, region: str) -> dict[str, Any]:
    """kops reads the checksums from outside the VPC. Only a VPC endpoint gets the large files."""
    arn = f"arn:{get_aws_partition(region)}:s3:::{bucket.name}"
    read = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject"}
    through_endpoint = {"Null": {"aws:SourceVpce": "false"}}
    return build_policy_document(
        [
            {**read, "Resource": f"{arn}/*.sha256"},
            {**read, "Resource": f"{arn}/*", "Condition": through_endpoint},
        ]
    )


def _list_backup_commands(deployment: Deployment) -> Iterator[str | Call]:
    design, region = deployment.design, deployment.design.placement.region
    if backups.build_backup_stack(deployment) is None:
        return
    yield "\nstep 'Backups'"
    if backups.needs_backup_plan(design, deployment.installation):
        for each in (region, *backup_regions(design)):
            yield call_program("create_vault", backups.get_vault_name(design), each)
    stack = backups.get_backup_stack_name(design)
    yield call_program("deploy_stack", stack, backups.BACKUP_STACK_FILE)
    for bucket in backups.list_replicated_buckets(deployment):
        rules = backups.build_replication_rules(bucket, design, get_aws_partition(region))
        output = backups.REPLICATION_ROLE_OUTPUT
        yield call_program("look_up", "REPLICATION_ROLE", "stack_output", stack, output)
        yield call_program("replicate_bucket", bucket.name, _to_json(rules))


def _to_json(value: Any) -> str:
    return json.dumps(value, separators=(",", ":"))
