"""Read the protections of logs and load balancers. What no property shows stays unknown."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import LOAD_BALANCER, LOG_GROUP, WEB_ACL_ASSOCIATION
from advisor.formats.aws.resources import AwsResource
from advisor.model.queries.protections import FIELDS_BY_ATTRIBUTE, WAF_FIELD, combine_protections
from advisor.model.vocabulary import WafMode

_WEB_ACL: Final = "AWS::WAFv2::WebACL"
_OTHER_DESTINATIONS: Final = ("s3", "kinesis-data-firehose")
_ENCRYPTION: Final = "observability.log_encryption"


def read_log_encryption(context: ResourceImport, control_plane: AwsResource | None) -> None:
    """Record that the cluster's log groups are encrypted, if each has a key that is for logs.

    The key for Secrets does not count: an export gives it to the control plane logs unasked.
    """
    flow_groups = _list_flow_log_groups(context)
    if None in flow_groups:
        return
    keys = [group.get("KmsKeyId") for group in (control_plane, *flow_groups) if group]
    secrets_keys = [
        each.get("Provider", "KeyArn") for each in context.cluster.get("EncryptionConfig").items()
    ]
    shared = [_identify_key(key) for key in secrets_keys if key.is_set]
    if keys and all(key.is_set and _identify_key(key) not in shared for key in keys):
        context.read(_ENCRYPTION, True, keys[0])


def compare_flow_log_retention(context: ResourceImport, days: int | None) -> None:
    """Record it if flow logs may expire before the control plane logs, which last ``days``."""
    if not all(_keeps_logs(group, days) for group in _list_flow_log_groups(context)):
        context.record.mark_nonuniform("observability.log_retention_days")


def _keeps_logs(group: AwsResource | None, days: int | None) -> bool:
    if group is None or (retention := group.get("RetentionInDays")).is_unresolved:
        return False
    own = retention.integer()
    return not own or (days is not None and own >= days)


def _list_flow_log_groups(context: ResourceImport) -> list[AwsResource | None]:
    """Return the group of each flow log that may go to CloudWatch; None if it was not read."""
    find = context.resources.find_referenced
    return [
        find(log.get("LogDestination"), LOG_GROUP) or find(log.get("LogGroupName"), LOG_GROUP)
        for log in context.resources.find_by_type("AWS::EC2::FlowLog")
        if log.get("LogDestinationType").text() not in _OTHER_DESTINATIONS
    ]


def _identify_key(key: PropertyValue) -> str | None:
    return key.reference.resource if key.reference else key.text()


def read_balancer_protections(context: ResourceImport, balancers: Sequence[AwsResource]) -> None:
    """Record the attributes of the load balancers beside the cluster."""
    for key, path in FIELDS_BY_ATTRIBUTE.items():
        value = combine_protections([_read_attribute(each, key) for each in balancers])
        if value is not None:
            reason = "the files set it on a load balancer beside the cluster"
            context.record.suspect(path, value, balancers[0].place, reason)
    _read_web_acls(context, balancers)


def _read_web_acls(context: ResourceImport, balancers: Sequence[AwsResource]) -> None:
    resources = context.resources
    associations = {
        resources.find_referenced(each.get("ResourceArn"), LOAD_BALANCER): each
        for each in resources.find_by_type(WEB_ACL_ASSOCIATION)
    }
    if not all(balancer in associations for balancer in balancers):
        return
    used = [associations[balancer] for balancer in balancers]
    acls = [resources.find_referenced(each.get("WebACLArn"), _WEB_ACL) for each in used]
    reason = "the files attach a web ACL to a load balancer beside the cluster"
    if all(map(_blocks_requests, acls)):
        context.record.suspect(WAF_FIELD, WafMode.BLOCK.value, used[0].place, reason)
    else:
        reason += ", and no rule that blocks was read"
        context.record.suspect(WAF_FIELD, WafMode.COUNT.value, used[0].place, reason)
    for each in used:
        resources.mark_resource_read(each)


def _blocks_requests(acl: AwsResource | None) -> bool:
    """Return whether a web ACL is known to block. A group without an override keeps its actions."""
    rules = acl.get("Rules").items() if acl else ()
    return any(rule.has("Action", "Block") or rule.has("OverrideAction", "None") for rule in rules)


def _read_attribute(balancer: AwsResource, key: str) -> bool | None:
    for attribute in balancer.get("LoadBalancerAttributes").items():
        if attribute.get("Key").text() == key:
            return attribute.get("Value").flag()
    return None
