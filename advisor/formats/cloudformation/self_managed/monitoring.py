"""Build the alarms for the health of etcd, its backups and expiring certificates.

The nodes publish the metrics (``report_metrics`` in the scripts). An alarm only notifies, because
terminating a member of an unhealthy etcd can cost its quorum.
"""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from typing import Any, Final

from advisor.formats.aws.writing.iam_policies import build_allow_statement
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, ref
from advisor.formats.cloudformation.self_managed.resource_selection import has_etcd_backups
from advisor.formats.cloudformation.tags import ALARM_TOPIC, METRIC_NAMESPACE
from advisor.model.design import Design

CERTIFICATE_ALARM_DAYS: Final = 30
QUOTA_ALARM_PERCENT: Final = 80

_MINUTES_PER_DAY: Final = 1440
_MAX_WINDOW_MINUTES: Final = 7 * _MINUTES_PER_DAY
"""CloudWatch evaluates up to seven days with periods of an hour or more, and otherwise one day."""
_BACKUP_DURATION_MINUTES: Final = 5


def build_metric_statement() -> dict[str, Any]:
    """Build the IAM statement that lets a node publish the metrics."""
    return build_allow_statement(
        ["cloudwatch:PutMetricData"], "*", StringEquals={"cloudwatch:namespace": METRIC_NAMESPACE}
    )


def build_alarms(design: Design, groups: Sequence[str]) -> dict[str, Value]:
    """Build the SNS topic and the alarms. They wait for ``groups``, which send the first data."""
    alarms = {"CertificateAlarm": _describe_certificate_alarm(design)}
    alarms |= _describe_etcd_alarms(design)
    if has_etcd_backups(design):
        alarms["BackupAlarm"] = _describe_backup_alarm(design)
    common = {
        "Namespace": METRIC_NAMESPACE,
        "Dimensions": [{"Name": "Stack", "Value": ref("AWS::StackName")}],
        "AlarmActions": [ref(ALARM_TOPIC)],
    }
    return {
        ALARM_TOPIC: build_cfn_resource("AWS::SNS::Topic", {}),
        **{
            name: build_cfn_resource("AWS::CloudWatch::Alarm", alarm | common, depends_on=groups)
            for name, alarm in alarms.items()
        },
    }


def _describe_certificate_alarm(design: Design) -> dict[str, Any]:
    return {
        "AlarmDescription": (
            f"A certificate of {design.name} expires within {CERTIFICATE_ALARM_DAYS} days, or no "
            "node reports. Run journalctl -u k8s-renew on the control plane and etcd nodes."
        ),
        "MetricName": "CertificateDaysLeft",
        "Statistic": "Minimum",
        "ComparisonOperator": "LessThanThreshold",
        "Threshold": CERTIFICATE_ALARM_DAYS,
        "Period": 6 * 3600,
        "EvaluationPeriods": 1,
        "TreatMissingData": "breaching",
    }


def _describe_etcd_alarms(design: Design) -> dict[str, dict[str, Any]]:
    """Instances that started before these alarms existed publish nothing, which is no failure."""
    member = {
        "AlarmDescription": (
            f"An etcd member of {design.name} has been unhealthy for 10 minutes. Run crictl ps -a "
            "and journalctl -u k8s-machine on its instance, and terminate no other member."
        ),
        "MetricName": "EtcdUnhealthyMembers",
        "ComparisonOperator": "GreaterThanOrEqualToThreshold",
        "Threshold": 1,
        "EvaluationPeriods": 10,
    }
    leader = {
        "AlarmDescription": (
            f"No etcd member of {design.name} has reported a leader for 3 minutes, so the "
            "Kubernetes API may be down. Check the nodes that run etcd."
        ),
        "MetricName": "EtcdHasLeader",
        "ComparisonOperator": "LessThanThreshold",
        "Threshold": 1,
        "EvaluationPeriods": 3,
        # A new alarm starts in this state, so it notifies only when the metric has stopped.
        "InsufficientDataActions": [ref(ALARM_TOPIC)],
    }
    quota = {
        "AlarmDescription": (
            f"The etcd database of {design.name} uses {QUOTA_ALARM_PERCENT}% of its quota, at "
            "which it rejects writes. Delete unused objects and run k8s-machine defragment on the "
            "leader, or raise etcd.quota_gib."
        ),
        "MetricName": "EtcdQuotaUsedPercent",
        "ComparisonOperator": "GreaterThanOrEqualToThreshold",
        "Threshold": QUOTA_ALARM_PERCENT,
        "EvaluationPeriods": 5,
    }
    common = {"Statistic": "Maximum", "Period": 60, "TreatMissingData": "missing"}
    alarms = {"EtcdMemberAlarm": member, "EtcdLeaderAlarm": leader, "EtcdQuotaAlarm": quota}
    return {name: alarm | common for name, alarm in alarms.items()}


def _describe_backup_alarm(design: Design) -> dict[str, Any]:
    # Each member has its own timer, so a new leader can take up to two intervals to back up.
    window = 2 * design.etcd.backup.interval_minutes + _BACKUP_DURATION_MINUTES
    period = 5 if window <= _MINUTES_PER_DAY else 60
    fits = window <= _MAX_WINDOW_MINUTES
    problem = f"has had no etcd backup for {window} minutes" if fits else "failed to back up etcd"
    return {
        "AlarmDescription": (
            f"{design.name} {problem}. Run journalctl -u k8s-backup on the nodes that run etcd."
        ),
        "MetricName": "EtcdBackups",
        "Statistic": "Sum",
        "ComparisonOperator": "LessThanThreshold",
        "Threshold": 1,
        "Period": period * 60,
        "EvaluationPeriods": ceil(window / period) if fits else 1,
        "TreatMissingData": "breaching" if fits else "ignore",
    }
