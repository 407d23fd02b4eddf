"""The protections that a target can apply, and the load balancer attributes that they need.

Source: AWS Load Balancer Controller 3.5.0, docs/guide and the model builders in pkg/ingress,
pkg/service and pkg/gateway, as of 2026-12-29.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from advisor.addons.nlb_settings import has_legacy_load_balancer
from advisor.model.design import Design
from advisor.model.queries import protections

WEB_ACL_ARN: Final = "WEB_ACL_ARN"
ACCESS_LOG_BUCKET: Final = "ACCESS_LOG_BUCKET"
LOG_KEY_ARN: Final = "LOG_KEY_ARN"
"""Names of the values that the scripts look up."""


@dataclass(frozen=True, slots=True)
class Protections:
    """What an export sets up. The rest of what the design asks for is a manual step."""

    log_key: bool = False
    access_logs: bool = False
    deletion_protection: bool = False
    web_acl: bool = False


def select_protections(design: Design, *, has_load_balancers: bool, is_alb: bool) -> Protections:
    """Return the protections of the design that the exported load balancers can take."""
    # The cloud provider's controller has no annotation for deletion protection.
    can_protect = has_load_balancers and (is_alb or not has_legacy_load_balancer(design))
    return Protections(
        log_key=bool(protections.list_encrypted_log_groups(design)),
        access_logs=has_load_balancers and bool(protections.list_access_log_groups(design)),
        deletion_protection=can_protect
        and bool(protections.list_deletion_protected_groups(design)),
        web_acl=is_alb and bool(protections.list_waf_groups(design)),
    )


def build_attributes(applied: Protections) -> dict[str, str]:
    """Return the load balancer attributes of Elastic Load Balancing."""
    attributes = {}
    if applied.access_logs:
        attributes["access_logs.s3.enabled"] = "true"
        attributes["access_logs.s3.bucket"] = f"${{{ACCESS_LOG_BUCKET}}}"
    if applied.deletion_protection:
        attributes["deletion_protection.enabled"] = "true"
    return attributes
