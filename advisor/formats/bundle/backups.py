"""Plan the volume snapshots and the copies of backups in other Regions.

Backups must outlive the cluster, so they get a separate CloudFormation stack on every target.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.addons.addon import Installation
from advisor.addons.cluster import lacks_internet_egress
from advisor.formats.aws.writing.iam_policies import (
    build_allow_statement,
    build_managed_policy_arn,
    build_policy_document,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    get_att,
    ref,
    sub,
)
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.buckets import Bucket, get_replica_name
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import mark_missing_answers
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.plan.regions.failover import choose_snapshot_interval_hours
from advisor.plan.traffic.replication import backup_regions

BACKUP_STACK_FILE: Final = "aws/backups.yaml"
REPLICATION_ROLE_OUTPUT: Final = "ReplicationRoleArn"
SNAPSHOT_RETENTION_DAYS: Final = 7


def get_backup_stack_name(design: Design) -> str:
    """Return the name of the stack."""
    return to_stack_name(f"{design.name}-backups")


def get_vault_name(design: Design) -> str:
    """Return the name of the backup vault in every Region. AWS allows 50 characters."""
    return f"{design.name[:42].rstrip('-')}-volumes"


def needs_backup_plan(design: Design, installation: Installation) -> bool:
    """Return whether AWS Backup takes the volume snapshots, because no add-on does."""
    delivered = any("storage.snapshots" in addon.delivers for addon in installation.addons)
    return design.storage.snapshots and not delivered


def list_replicated_buckets(deployment: Deployment) -> list[Bucket]:
    """Return the buckets whose objects S3 copies to the backup Regions."""
    if not backup_regions(deployment.design):
        return []
    found = [bucket for bucket in deployment.buckets if bucket.holds_backups]
    # With internet egress, an add-on writes to the other Regions itself.
    if lacks_internet_egress(deployment.design):
        found += [
            Bucket("platform.backup_bucket", mark_missing_answers(bucket.name), holds_backups=True)
            for addon in deployment.addons
            for bucket in addon.buckets
        ]
    return found


def build_replication_rules(bucket: Bucket, design: Design, partition: str) -> list[dict[str, Any]]:
    """Build the S3 replication rules that copy ``bucket`` to each backup Region."""
    return [
        {
            "ID": region,
            "Priority": number,
            "Status": "Enabled",
            "Filter": {"Prefix": ""},
            "DeleteMarkerReplication": {"Status": "Enabled"},
            "Destination": {
                "Bucket": f"arn:{partition}:s3:::{get_replica_name(bucket.name, region)}"
            },
        }
        for number, region in enumerate(backup_regions(design), 1)
    ]


def build_backup_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template, or return None if there is nothing to snapshot or replicate."""
    resources: dict[str, Value] = {}
    outputs: dict[str, Value] = {}
    if needs_backup_plan(deployment.design, deployment.installation):
        resources |= _build_backup_plan(deployment)
    if buckets := list_replicated_buckets(deployment):
        resources["ReplicationRole"] = _build_replication_role(buckets, deployment.design)
        outputs[REPLICATION_ROLE_OUTPUT] = {"Value": get_att("ReplicationRole", "Arn")}
    if not resources:
        return None
    return CloudFormationTemplate(f"Backups of {deployment.cluster}", resources, outputs=outputs)


def _build_backup_plan(deployment: Deployment) -> dict[str, Value]:
    design, vault = deployment.design, get_vault_name(deployment.design)
    hours = choose_snapshot_interval_hours(design)
    lifecycle = {"DeleteAfterDays": SNAPSHOT_RETENTION_DAYS}
    rule: dict[str, Value] = {
        "RuleName": "volumes",
        "TargetBackupVault": vault,
        "ScheduleExpression": f"cron(0 {'0' if hours == 24 else f'0/{hours}'} ? * * *)",
        "StartWindowMinutes": 60,
        "Lifecycle": lifecycle,
    }
    if design.account.tags:
        rule["RecoveryPointTags"] = design.account.tags
    if regions := backup_regions(design):
        arn = "arn:${{AWS::Partition}}:backup:{}:${{AWS::AccountId}}:backup-vault:{}"
        rule["CopyActions"] = [
            {"DestinationBackupVaultArn": sub(arn.format(region, vault)), "Lifecycle": lifecycle}
            for region in regions
        ]
    role = {
        "AssumeRolePolicyDocument": build_service_trust_policy("backup.amazonaws.com"),
        "ManagedPolicyArns": [
            build_managed_policy_arn(f"service-role/AWSBackupServiceRolePolicyFor{action}")
            for action in ("Backup", "Restores")
        ],
    }
    selection = {
        "SelectionName": "persistent-volumes",
        "IamRoleArn": get_att("BackupRole", "Arn"),
        "Resources": [sub("arn:${AWS::Partition}:ec2:*:*:volume/*")],
        "Conditions": _build_volume_conditions(deployment),
    }
    plan = {"BackupPlan": {"BackupPlanName": vault, "BackupPlanRule": [rule]}}
    return {
        "BackupRole": build_cfn_resource("AWS::IAM::Role", role),
        "BackupPlan": build_cfn_resource("AWS::Backup::BackupPlan", plan),
        "BackupSelection": build_cfn_resource(
            "AWS::Backup::BackupSelection",
            {"BackupPlanId": ref("BackupPlan"), "BackupSelection": selection},
        ),
    }


def _build_volume_conditions(deployment: Deployment) -> dict[str, Value]:
    """Select the cluster's volumes. Root and etcd volumes lack the tag of the CSI driver."""
    key, value = f"kubernetes.io/cluster/{deployment.cluster}", "owned"
    if uses_auto_mode(deployment.design):
        key, value = "eks:eks-cluster-name", deployment.cluster
    return {
        "StringEquals": [{"ConditionKey": f"aws:ResourceTag/{key}", "ConditionValue": value}],
        "StringLike": [
            {"ConditionKey": "aws:ResourceTag/CSIVolumeName", "ConditionValue": "pvc-*"}
        ],
    }


def _build_replication_role(buckets: list[Bucket], design: Design) -> Value:
    def to_arns(names: list[str], suffix: str = "") -> list[Value]:
        return [sub(f"arn:${{AWS::Partition}}:s3:::{name}{suffix}") for name in names]

    sources = [bucket.name for bucket in buckets]
    replicas = [get_replica_name(name, to) for name in sources for to in backup_regions(design)]
    statements = [
        build_allow_statement(
            ["s3:GetReplicationConfiguration", "s3:ListBucket"], to_arns(sources)
        ),
        build_allow_statement(
            [f"s3:GetObjectVersion{part}" for part in ("ForReplication", "Acl", "Tagging")],
            to_arns(sources, "/*"),
        ),
        build_allow_statement(
            [f"s3:Replicate{part}" for part in ("Object", "Delete", "Tags")],
            to_arns(replicas, "/*"),
        ),
    ]
    return build_cfn_resource(
        "AWS::IAM::Role",
        {
            "AssumeRolePolicyDocument": build_service_trust_policy("s3.amazonaws.com"),
            "Policies": [
                {"PolicyName": "replicate", "PolicyDocument": build_policy_document(statements)}
            ],
        },
    )
