"""Build the CloudFormation stacks with the Route 53 health checks, and delete them at teardown.

Source, as of 2026-12-29: HealthCheckConfig in the Amazon Route 53 API Reference.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, ref
from advisor.formats.aws.writing.stacks.template import (
    CloudFormationTemplate,
    to_stack_name,
    to_tag_list,
)
from advisor.formats.exporting.bundle_model.placeholders import get_domain
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.shell import format_command
from advisor.model.design import Design
from advisor.model.vocabulary import Scheme

HOST_CHECK_STACK_FILE: Final = "aws/health-check.yaml"
SWITCH_STACK_FILE: Final = "aws/failover-switch.yaml"
SWITCH_NAMESPACE: Final = "k8s-advisor/Failover"
"""The CloudWatch namespace of the switch's metric, which has the name of its stack."""

_INTERVAL_SECONDS: Final = 30
_FAILURE_THRESHOLD: Final = 3


def get_switch_name(primary: Design) -> str:
    """Return the name of the switch's stack, alarm and metric."""
    return to_stack_name(f"{primary.name}-failover")


def get_zone_filter(design: Design) -> str:
    """Return the argument of ``find_hosted_zone`` for the zone that the clients resolve."""
    return "" if design.load_balancing.scheme == Scheme.INTERNAL else "!(Config.PrivateZone)"


def build_host_check_stack(routing: Routing | None) -> CloudFormationTemplate | None:
    """Build the template that is deployed once for each host, if this cluster has such checks."""
    if routing is None or not routing.checks_hosts:
        return None
    parameters = {
        "Host": {"Type": "String", "Description": "The host name that clients use"},
        "CheckedName": {"Type": "String", "Description": "A name that reaches only this Region"},
        "Protocol": {"Type": "String", "AllowedValues": ["HTTP", "HTTPS"]},
        "Port": {"Type": "Number", "MinValue": 1, "MaxValue": 65535},
        "Path": {"Type": "String", "MaxLength": 255},
    }
    config = {
        "Type": ref("Protocol"),
        "FullyQualifiedDomainName": ref("CheckedName"),
        "Port": ref("Port"),
        "ResourcePath": ref("Path"),
        "EnableSNI": {"Fn::If": ["UsesTls", True, ref("AWS::NoValue")]},
        "RequestInterval": _INTERVAL_SECONDS,
        "FailureThreshold": _FAILURE_THRESHOLD,
    }
    return CloudFormationTemplate(
        f"Route 53 health check for one host in {routing.region}",
        {"HealthCheck": _build_health_check(config, routing.primary)},
        parameters,
        conditions={"UsesTls": {"Fn::Equals": [ref("Protocol"), "HTTPS"]}},
        outputs=_build_outputs(ref("Host"), routing.primary),
    )


def build_switch_stack(routing: Routing | None) -> CloudFormationTemplate | None:
    """Build the switch: a health check that fails once a metric in the standby's Region is 1.

    Turning it needs neither the primary Region nor the Route 53 API, which runs in us-east-1.
    A file in S3 could do the same, but would need a public bucket.
    """
    if routing is None or not routing.creates_switch:
        return None
    name, standby = get_switch_name(routing.primary), routing.failover.region
    alarm = {
        "AlarmName": name,
        "AlarmDescription": f"The traffic of {routing.primary.name} goes to {standby}.",
        "Namespace": SWITCH_NAMESPACE,
        "MetricName": name,
        "Statistic": "Maximum",
        "Period": 60,
        "EvaluationPeriods": 1,
        "ComparisonOperator": "GreaterThanOrEqualToThreshold",
        "Threshold": 1,
        "TreatMissingData": "ignore",
    }
    config = {
        "Type": "CLOUDWATCH_METRIC",
        "AlarmIdentifier": {"Name": ref("Alarm"), "Region": ref("AWS::Region")},
        # A new check is healthy. After a failover it stays unhealthy, with no further data.
        "InsufficientDataHealthStatus": "LastKnownStatus",
    }
    resources = {
        "Alarm": build_cfn_resource("AWS::CloudWatch::Alarm", alarm),
        "HealthCheck": _build_health_check(config, routing.primary),
    }
    return CloudFormationTemplate(
        f"The switch that moves the traffic to {standby}",
        resources,
        outputs=_build_outputs(get_domain(routing.primary), routing.primary),
    )


def _build_health_check(config: dict[str, Value], design: Design) -> Value:
    tags = to_tag_list({"Name": ref("AWS::StackName"), **design.account.tags})
    properties = {"HealthCheckConfig": config, "HealthCheckTags": tags}
    return build_cfn_resource("AWS::Route53::HealthCheck", properties)


def _build_outputs(host: Value, primary: Design) -> dict[str, Value]:
    """The teardown script finds the stacks of a design, and their records, by these."""
    outputs = {"HealthCheckId": ref("HealthCheck"), "Host": host, "HealthCheckOf": primary.name}
    return {name: {"Value": value} for name, value in outputs.items()}


def list_health_check_deletion(routing: Routing | None) -> Iterator[str]:
    """Yield the teardown commands for the checks in this cluster's Region.

    The switch goes with the standby. It must outlast a primary that is rebuilt after a failover.
    """
    if routing and (routing.checks_hosts or routing.turns_switch):
        primary = routing.primary
        yield "\nstep 'Delete the Route 53 health checks'"
        yield format_command("delete_health_checks", primary.name, get_zone_filter(primary))
