"""Which resources get the web ACL, access logs, deletion protection and the key for logs.

The plan, the add-ons, the exports and the rules all ask here, so a price never differs from what
is exported.
"""

from __future__ import annotations

from collections.abc import Sequence
from enum import StrEnum
from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.imported.unseen_resources import get_log_destination, is_load_balancer_unseen
from advisor.model.queries.ingress_traffic import (
    LAYER_4_GROUP,
    LoadBalancerGroup,
    list_load_balancer_groups,
)
from advisor.model.vocabulary import LoadBalancerKind, Logging, Metrics, Tls, WafMode

WAF_RULE_GROUPS: Final = (
    "AWSManagedRulesAmazonIpReputationList",
    "AWSManagedRulesCommonRuleSet",
    "AWSManagedRulesKnownBadInputsRuleSet",
    "AWSManagedRulesSQLiRuleSet",
)
"""The rule groups of the web ACL, in order of priority. Their vendor is AWS.

They take 1,125 of the 1,500 capacity units that the price of a request includes. Source: AWS WAF
Developer Guide, "AWS Managed Rules rule groups list".
"""
FIELDS_BY_ATTRIBUTE: Final = {
    "access_logs.s3.enabled": "load_balancing.access_logs",
    "deletion_protection.enabled": "load_balancing.deletion_protection",
}
"""The design field for each load balancer attribute of Elastic Load Balancing."""
WAF_FIELD: Final = "load_balancing.waf"


class LogGroup(StrEnum):
    """A CloudWatch log group that an export creates."""

    CONTROL_PLANE = "control-plane"
    FLOW = "flow"
    APPLICATIONS = "applications"
    CONTAINER_INSIGHTS = "container-insights"


def list_known_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the load balancers for applications, or none if only a default suggests them."""
    return [] if is_load_balancer_unseen(design) else list_load_balancer_groups(design)


def wants_waf(design: Design) -> bool:
    """Return whether the design asks for a WAF, whether or not its load balancer can have one."""
    balancing = design.load_balancing
    return balancing.waf != WafMode.NONE and balancing.kind != LoadBalancerKind.NONE


def list_waf_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the load balancers that share the one web ACL. AWS WAF attaches only to an ALB."""
    if design.load_balancing.waf == WafMode.NONE or is_stand_in(design, WAF_FIELD):
        return []
    return [group for group in list_known_groups(design) if group.kind == LoadBalancerKind.ALB]


def can_write_access_logs(design: Design, group: LoadBalancerGroup) -> bool:
    """Return whether the load balancers of ``group`` would write access logs if asked to.

    An NLB logs only the connections of its TLS listeners, also when it delivers them through
    CloudWatch. Source: User Guide for Network Load Balancers, "Access logs".
    """
    if group.kind != LoadBalancerKind.NLB:
        return True
    return design.load_balancing.tls == Tls.ACM and group.name != LAYER_4_GROUP


def list_access_log_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the load balancers that write to the one bucket for access logs."""
    if not design.load_balancing.access_logs or is_stand_in(design, "load_balancing.access_logs"):
        return []
    return [group for group in list_known_groups(design) if can_write_access_logs(design, group)]


def list_deletion_protected_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the load balancers with deletion protection. A Classic Load Balancer has none."""
    if not design.load_balancing.deletion_protection:
        return []
    return [group for group in list_known_groups(design) if group.kind != LoadBalancerKind.CLB]


def list_log_groups(design: Design) -> list[LogGroup]:
    """Return the log groups that the design has."""
    present = {
        LogGroup.CONTROL_PLANE: design.control_plane.managed and bool(design.control_plane.logs),
        LogGroup.FLOW: design.network.flow_logs,
        LogGroup.APPLICATIONS: get_log_destination(design) == Logging.CLOUDWATCH,
        LogGroup.CONTAINER_INSIGHTS: design.observability.metrics == Metrics.CLOUDWATCH,
    }
    return [group for group, is_present in present.items() if is_present]


def list_encrypted_log_groups(design: Design) -> list[LogGroup]:
    """Return the log groups that share the one key for logs. Without any, there is no key."""
    is_stated = not is_stand_in(design, "observability.log_encryption")
    return list_log_groups(design) if design.observability.log_encryption and is_stated else []


def combine_protections(values: Sequence[bool | None]) -> bool | None:
    """Return the one answer for several load balancers, each of which can be unknown."""
    if False in values:
        return False
    return True if values and all(values) else None
