"""Where a control does not apply to a design, and where its setting is not enough."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Final

from advisor.addons.cluster import ClusterFacts
from advisor.addons.target import infer_target
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.imported.unseen_resources import get_log_destination
from advisor.model.queries.ingress_traffic import list_load_balancer_groups, needs_layer_4_nlb
from advisor.model.queries.protections import can_write_access_logs, list_log_groups
from advisor.model.vocabulary import (
    ApiLoadBalancer,
    LoadBalancerKind,
    Logging,
    SecretsDelivery,
    Tls,
    WafMode,
)
from advisor.text import join_sentences

_LOAD_BALANCER_CONTROLS: Final = ("tls", "access-logs", "deletion-protection", "waf")
_LOG_GROUP_FIELDS: Final = ("control_plane.logs", "network.flow_logs", "observability.logging")
_NOT_EXPORTED: Final = "Set it up manually, because the export does not."
_LOGS_OUTSIDE_CLOUDWATCH: Final = (Logging.LOKI, Logging.OPENSEARCH, Logging.VENDOR, Logging.TEAM)


def explain_out_of_scope(control_id: str, design: Design) -> str:
    """Say why the design is known to lack what a control protects; empty if it is not."""
    kind = None if is_stand_in(design, "load_balancing.kind") else design.load_balancing.kind
    if control_id in _LOAD_BALANCER_CONTROLS and kind == LoadBalancerKind.NONE:
        return "The cluster has no load balancer for applications."
    if control_id == "deletion-protection" and kind == LoadBalancerKind.CLB:
        return "A Classic Load Balancer has no deletion protection."
    # A self-managed control plane still has its audit log to keep.
    needs_log_group = control_id == "log-key" or (
        control_id == "log-retention" and design.control_plane.managed
    )
    if needs_log_group and not (list_log_groups(design) or is_stand_in(design, *_LOG_GROUP_FIELDS)):
        return "The cluster has no log group."
    return ""


def explain_remaining_work(control_id: str, design: Design) -> str:
    """Say what is left to do for a control whose rules pass; empty if nothing is."""
    explain = _REMAINING_WORK.get(control_id)
    return explain(design) if explain else ""


def _explain_unexported(design: Design, protection: str) -> str:
    """Name a protection that the design's export leaves as a manual step."""
    if is_imported(design):  # its files have the setting already
        return ""
    applied = ClusterFacts(design, infer_target(design)).protections
    return "" if getattr(applied, protection) else _NOT_EXPORTED


def _explain_secrets_key(design: Design) -> str:
    if design.control_plane.managed:
        return ""
    return (
        "No KMS key is known to protect the encryption key. Restrict access to it, and rotate it."
    )


def _explain_audit_log(design: Design) -> str:
    if design.control_plane.managed:
        return ""
    return "Ship the audit log off the control plane nodes, because replacing a node erases it."


def _explain_other_logs(design: Design, step: str) -> str:
    """The settings of log groups do not reach the logs that go to another store."""
    is_elsewhere = get_log_destination(design) in _LOGS_OUTSIDE_CLOUDWATCH
    return f"Node and application logs are in no log group. {step}" if is_elsewhere else ""


def _explain_retention(design: Design) -> str:
    audit = "" if design.control_plane.managed else "Keep the shipped audit log for a year."
    return join_sentences(
        audit, _explain_other_logs(design, "Check that their store keeps a year.")
    )


def _explain_log_key(design: Design) -> str:
    others = _explain_other_logs(design, "Check the key of their store.")
    return join_sentences(_explain_unexported(design, "log_key"), others)


def _explain_deletion_protection(design: Design) -> str:
    """Security Hub also checks the NLB of the API, which the design's setting does not reach."""
    plane = design.control_plane
    has_nlb = not plane.managed and plane.api_load_balancer == ApiLoadBalancer.NLB
    api = "Enable it on the API load balancer manually." if has_nlb else ""
    return join_sentences(_explain_unexported(design, "deletion_protection"), api)


def _explain_flow_logs(design: Design) -> str:
    return "" if design.network.flow_logs else "Ask the owner of the existing VPC for flow logs."


def _explain_tls(design: Design) -> str:
    if design.load_balancing.tls == Tls.NONE:
        return "The internal load balancer has no certificate. Terminate TLS in the applications."
    return "Encrypt TCP and UDP traffic in the applications." if needs_layer_4_nlb(design) else ""


def _explain_access_logs(design: Design) -> str:
    if all(can_write_access_logs(design, group) for group in list_load_balancer_groups(design)):
        return _explain_unexported(design, "access_logs")
    return "An NLB logs only its TLS listeners. Log the other connections in the cluster."


def _explain_waf(design: Design) -> str:
    steps = [_explain_unexported(design, "web_acl")]
    if design.load_balancing.waf == WafMode.COUNT:
        steps.append("Count mode blocks nothing. Review the matches, then set the WAF to block.")
    if needs_layer_4_nlb(design):
        steps.append("AWS WAF does not inspect the TCP and UDP traffic of the NLB.")
    return join_sentences(*steps)


def _explain_secret_store(design: Design) -> str:
    is_left_to_team = design.security.secrets_delivery == SecretsDelivery.TEAM
    return "Your team provides it." if is_left_to_team else ""


_REMAINING_WORK: Final[Mapping[str, Callable[[Design], str]]] = {
    "secrets-key": _explain_secrets_key,
    "audit-log": _explain_audit_log,
    "log-retention": _explain_retention,
    "log-key": _explain_log_key,
    "flow-logs": _explain_flow_logs,
    "tls": _explain_tls,
    "access-logs": _explain_access_logs,
    "deletion-protection": _explain_deletion_protection,
    "waf": _explain_waf,
    "external-secrets": _explain_secret_store,
}
