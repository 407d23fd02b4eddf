"""Questions about the WAF, access logs, deletion protection and the key for logs."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import has_load_balancer
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.protections import list_log_groups
from advisor.model.vocabulary import WafMode


def _pays_for_requests(design: Design) -> bool:
    balancing = design.load_balancing
    return has_load_balancer(design) and (balancing.access_logs or balancing.waf != WafMode.NONE)


LOAD_BALANCER_DECISIONS: Final = (
    Decision(
        id="waf",
        path="load_balancing.waf",
        step=Step.INGRESS,
        keywords=(*keywords.COMPLIANCE, "web ACL", "web application firewall"),
        title="AWS WAF",
        why=(
            "AWS managed rules look for common attacks, such as SQL injection. AWS WAF needs an "
            "ALB. It costs {waf_acl_month}/month, plus {waf_rule_month}/month per rule group and "
            "{waf_million_requests} per million requests. Start with Count, because the rules can "
            "also match valid requests."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="AWS WAF Developer Guide, testing and tuning; AWS price list",
        options=(
            Option("none", "None", "Every request reaches your applications."),
            Option("count", "Count", "Counts the matches, and blocks nothing."),
            Option(
                "block",
                "Block",
                "Rejects the requests that match.",
                detail="Review the counted matches first. Request bodies over 8 KB are blocked.",
            ),
        ),
    ),
    Decision(
        id="access-logs",
        path="load_balancing.access_logs",
        step=Step.INGRESS,
        keywords=keywords.COMPLIANCE,
        title="Load balancer access logs",
        why=(
            "Access logs record the client, path and status of each request in an S3 bucket. You "
            "pay only for S3. An NLB logs only the connections of its TLS listeners."
        ),
        input=Input.SWITCH,
        applies=has_load_balancer,
        source="Security Hub ELB.5; User Guide for Network Load Balancers, access logs",
        options=(
            Option(True, "Enabled", "Adds an S3 bucket."),
            Option(False, "Disabled", "The load balancer keeps no record of requests."),
        ),
    ),
    Decision(
        id="request-count",
        path="workload.million_requests_month",
        step=Step.INGRESS,
        title="HTTP requests per month",
        why=(
            "Requests decide the cost of AWS WAF and of access logs. If this is not set, they are "
            "estimated from the traffic, with at least one for each new connection."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="million",
        optional=True,
        applies=_pays_for_requests,
        source="CloudWatch metric RequestCount; AWS price list",
    ),
    Decision(
        id="load-balancer-protection",
        path="load_balancing.deletion_protection",
        step=Step.INGRESS,
        keywords=keywords.COMPLIANCE,
        title="Load balancer deletion protection",
        why=(
            "Deleting a Gateway, an Ingress or a Service deletes its load balancer. The "
            "replacement has another DNS name and other IP addresses. A Classic Load Balancer "
            "cannot be protected."
        ),
        input=Input.SWITCH,
        applies=has_load_balancer,
        source="Security Hub ELB.6",
        options=(
            Option(True, "Enabled", "Free. You must disable it before a deletion."),
            Option(False, "Disabled", "One command can delete the load balancer."),
        ),
    ),
)

LOG_ENCRYPTION: Final = Decision(
    id="log-encryption",
    path="observability.log_encryption",
    step=Step.OBSERVABILITY,
    keywords=keywords.COMPLIANCE,
    title="Log encryption with your own key",
    why=(
        "CloudWatch Logs always encrypts logs. With a customer managed KMS key, you also control "
        "who can decrypt them, and CloudTrail records the use of the key."
    ),
    input=Input.SWITCH,
    applies=lambda design: bool(list_log_groups(design)),
    source="checkov CKV_AWS_158; CloudWatch Logs User Guide, encrypt log data",
    options=(
        Option(
            True,
            "Enabled",
            "The KMS key costs {kms_key_month}/month.",
            detail="If you lose the key, you lose the logs.",
        ),
        Option(False, "Disabled", "AWS manages the key."),
    ),
)
