"""Plans the web ACL, the bucket for access logs and the key for logs."""

from __future__ import annotations

from decimal import Decimal
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.queries.protections import (
    WAF_RULE_GROUPS,
    list_access_log_groups,
    list_encrypted_log_groups,
    list_waf_groups,
)
from advisor.model.vocabulary import LoadBalancerKind, WafMode
from advisor.plan.resources import Meter, Resource, ResourceKind, ResourceRole, Usage, WebAclSize
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.plan.traffic.usage import estimate_stored_logs, get_usage

WEB_ACL: Final = "web-acl"
ACCESS_LOGS: Final = "access-logs"
LOG_KEY: Final = "key-logs"

_MILLION: Final = 1_000_000
_KB_PER_GB: Final = 1_000_000
_SECONDS_PER_HOUR: Final = 3_600
_LOG_FILES_PER_HOUR: Final = 12
"""Each node of a load balancer writes a file every 5 minutes. Source: User Guide for Application
Load Balancers, "Access log files"."""


def estimate_requests(design: Design, catalog: Catalog) -> Usage:
    """Return the monthly HTTP requests: the user's figure, or the least that the traffic needs."""
    millions = design.workload.million_requests_month
    if millions is not None:
        return Usage(Meter.WAF_REQUESTS, Decimal(millions * _MILLION), f"{millions:,} million")
    connections = _count_connections(design, catalog)
    gb = get_usage(design, "ingress_gb_month") + get_usage(design, "egress_gb_month")
    # An override of 0 must not divide by zero.
    kb = max(Decimal(1), catalog.limit("traffic.kb_per_request").number)
    by_bytes = Decimal(gb * _KB_PER_GB // kb)
    if by_bytes > connections:
        return Usage(Meter.WAF_REQUESTS, by_bytes, f"estimated: {gb:,} GB / {kb} KB per request")
    return Usage(Meter.WAF_REQUESTS, connections, "estimated: one request per new connection")


def _count_connections(design: Design, catalog: Catalog) -> Decimal:
    hours = catalog.limit("time.hours_per_month").number
    return get_usage(design, "new_connections_per_second") * _SECONDS_PER_HOUR * hours


def plan_web_acl(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the web ACL that all ALBs share."""
    if not list_waf_groups(design):
        return []
    size, usage = WebAclSize(len(WAF_RULE_GROUPS)), (estimate_requests(design, catalog),)
    return [Resource(ResourceKind.WEB_ACL, ResourceRole.SECURITY, WEB_ACL, size=size, usage=usage)]


def plan_access_log_bucket(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the bucket with the access logs of the whole retention period."""
    groups = list_access_log_groups(design)
    if not groups:
        return []
    if groups[0].kind == LoadBalancerKind.NLB:  # it logs connections, and not their requests
        entries = _count_connections(design, catalog)
    else:
        entries = estimate_requests(design, catalog).amount
    kb = entries * catalog.limit("logs.access_log_kb_per_entry").number
    stored = estimate_stored_logs((kb / _KB_PER_GB).quantize(Decimal("0.001")), design, catalog)
    nodes = sum(group.quantity for group in groups) * len(worker_zones(design))
    hours = catalog.limit("time.hours_per_month").number
    how = f"{nodes} x {_LOG_FILES_PER_HOUR} access log files per hour x {hours} h"
    usage = (
        stored._replace(meter=Meter.STORED_GB, how=f"access logs: {stored.how}"),
        Usage(Meter.PUT_REQUESTS, nodes * _LOG_FILES_PER_HOUR * hours, how),
    )
    return [Resource(ResourceKind.BUCKET, ResourceRole.SECURITY, ACCESS_LOGS, usage=usage)]


def plan_log_key(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the KMS key that all log groups share."""
    if not list_encrypted_log_groups(design):
        return []
    requests = catalog.limit("kms.requests_per_month").number
    usage = Usage(Meter.KMS_REQUESTS, requests, f"{requests} requests")
    return [Resource(ResourceKind.KMS_KEY, ResourceRole.SECURITY, LOG_KEY, usage=(usage,))]


def build_protection_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return what the design asks for. An import that does not say asks for nothing."""
    frameworks = () if is_stand_in(design, FRAMEWORKS_FIELD) else design.goals.compliance
    is_waf_known = not is_stand_in(design, "load_balancing.waf")
    return {
        "frameworks": list(frameworks),
        "regulated": bool(frameworks),
        "wants_waf": is_waf_known and design.load_balancing.waf != WafMode.NONE,
    }
