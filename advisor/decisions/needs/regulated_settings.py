"""The settings of the regulated baseline. The rules in ``data/controls.json`` test them."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks
from advisor.decisions.decision import Value
from advisor.decisions.needs.need_settings import build_private_api_and_nodes_patch
from advisor.decisions.patches.dependent_changes import Patch, merge_unique
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import WafMode

RETENTION_DAYS: Final = 365
"""PCI DSS 10.5.1 requires 12 months of audit logs."""
_LOG_TYPES: Final = ("api", "audit", "authenticator", "controllerManager", "scheduler")


def set_frameworks(design: Design, frameworks: Value, _: NodePool | None) -> Patch:
    """Return the settings that follow from an answer to the need. All frameworks share them."""
    return build_regulated_patch(design) if frameworks else {}


def build_regulated_patch(design: Design) -> Patch:
    """Set what the controls require. A stricter setting stays, such as a longer retention."""
    patch = build_private_api_and_nodes_patch(design) | build_audit_log_patch(design)
    patch |= {
        "security.secrets_encryption": True,
        "observability.log_encryption": True,
        "load_balancing.access_logs": True,
        "load_balancing.deletion_protection": True,
    }
    days = design.observability.log_retention_days
    if days is not None and days < RETENTION_DAYS:
        patch["observability.log_retention_days"] = RETENTION_DAYS
    if design.network.vpc_id is None:  # only the owner of an existing VPC can add a flow log
        patch["network.flow_logs"] = True
    if is_eks(design) and not is_imported(design):  # no cluster's files can enable GuardDuty
        patch["security.runtime_monitoring"] = True
    if design.load_balancing.waf == WafMode.NONE:
        patch["load_balancing.waf"] = WafMode.COUNT.value
    return patch


def build_audit_log_patch(design: Design) -> Patch:
    """Enable the logs of the design's type of control plane."""
    if is_eks(design):
        return {"control_plane.logs": merge_unique(design.control_plane.logs, _LOG_TYPES)}
    return {"security.audit_log": True}
