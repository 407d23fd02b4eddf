"""Fills the prices in explanations from the catalog, for the design's Region.

An explanation names a price as ``{nat_month}``. A fixed figure would be wrong in most Regions and
after every price change.
"""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.text import format_usd, format_whole_dollars

_PLACEHOLDER: Final = re.compile(r"\{([a-z0-9_]+)\}")
_HOURS_PER_MONTH: Final = 730
_CENTS_BELOW_USD: Final = 10

_PRICES: Final[dict[str, tuple[str, int]]] = {
    "alb_month": ("ELB/alb_hour", _HOURS_PER_MONTH),
    "cross_az_10_tb": ("DataTransfer/inter_az_gb_each_direction", 2 * 10_000),
    "cross_az_gb": ("DataTransfer/inter_az_gb_each_direction", 1),
    "cross_region_gb": ("DataTransfer/inter_region_gb", 1),
    "efs_gb_month": ("EFS/standard_gb_month", 1),
    "eks_extended_month": ("EKS/cluster_hour_extended_support_total", _HOURS_PER_MONTH),
    "eks_month": ("EKS/cluster_hour_standard", _HOURS_PER_MONTH),
    "eks_surcharge_month": ("EKS/cluster_hour_extended_support_surcharge", _HOURS_PER_MONTH),
    "endpoint_gb": ("VPC/interface_endpoint_gb_tier1_first_1pb", 1),
    "endpoint_month": ("VPC/interface_endpoint_hour", _HOURS_PER_MONTH),
    "gp3_1000_iops_month": ("EBS/gp3_iops_month", 1000),
    "gp3_128_gib_month": ("EBS/gp3_gb_month", 128),
    "hosted_zone_month": ("Route53/hosted_zone_month_first_25", 1),
    "internet_gb": ("DataTransfer/internet_egress_gb_tier1_first_10tb", 1),
    "kms_key_month": ("KMS/key_month", 1),
    "logs_gb": ("CloudWatch/logs_ingest_gb", 1),
    "nat_gb": ("NAT/data_gb", 1),
    "nat_month": ("NAT/gateway_hour", _HOURS_PER_MONTH),
    "nlb_month": ("ELB/nlb_hour", _HOURS_PER_MONTH),
    "public_ipv4_month": ("VPC/public_ipv4_in_use_hour", _HOURS_PER_MONTH),
    "runtime_monitoring_vcpu_month": ("beside.runtime_monitoring_usd", 1),
    "snapshot_gb_month": ("EBS/snapshot_gb_month", 1),
    "tier_xl_month": ("EKS/provisioned_control_plane_xl", _HOURS_PER_MONTH),
    "tier_2xl_month": ("EKS/provisioned_control_plane_2xl", _HOURS_PER_MONTH),
    "tier_4xl_month": ("EKS/provisioned_control_plane_4xl", _HOURS_PER_MONTH),
    "tier_8xl_month": ("EKS/provisioned_control_plane_8xl", _HOURS_PER_MONTH),
    "waf_acl_month": ("WAF/web_acl_month", 1),
    "waf_million_requests": ("WAF/requests_million", 1),
    "waf_rule_month": ("WAF/rule_month", 1),
}
"""The catalog key and the quantity of each placeholder."""


def explain(text: str, design: Design, catalog: Catalog) -> str:
    """Return ``text`` with the prices of the design's Region in place of its placeholders."""
    return fill_prices(text, design.placement.region, catalog)


def fill_prices(text: str, region: str, catalog: Catalog) -> str:
    """Return ``text`` with the prices of ``region`` in place of its placeholders."""

    def format_price(match: re.Match[str]) -> str:
        if match[1] not in _PRICES:
            return match[0]
        key, quantity = _PRICES[match[1]]
        if "/" not in key:
            return _format_usd(catalog.usage_rate(key, region).number * quantity)
        price = catalog.book(region).service(*key.split("/"))
        return "an unknown amount" if price is None else _format_usd(price.usd * quantity)

    return _PLACEHOLDER.sub(format_price, text)


def _format_usd(amount: Decimal) -> str:
    if amount >= _CENTS_BELOW_USD or amount == round(amount):
        return format_whole_dollars(amount)
    return format_usd(amount, places=2 if amount >= 1 or amount == round(amount, 2) else 3)
