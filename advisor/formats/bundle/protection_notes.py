"""What the README and the coverage report say about log encryption, access logs and the web ACL."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.addons.addon import Installation
from advisor.formats.aws.writing.log_key import get_log_key_alias
from advisor.formats.bundle import protection_stacks as stacks
from advisor.formats.coverage import Verdict, expressed
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.folder import INSTALL
from advisor.model.design import Design
from advisor.model.queries.protections import LogGroup, list_log_groups
from advisor.model.vocabulary import WafMode


def assess_protections(design: Design, installation: Installation) -> dict[str, Verdict]:
    """Return the verdicts for what the export sets up. The target's table has the manual steps."""
    applied, verdicts = installation.protections, {}
    is_kops = not design.control_plane.managed
    if applied.log_key:
        verdicts["observability.log_encryption"] = expressed("KMS key for logs")
    if applied.access_logs:
        note = "the API load balancer has no TLS listener, and so no logs" if is_kops else ""
        verdicts["load_balancing.access_logs"] = expressed(stacks.ACCESS_LOG_STACK_FILE, note)
    if applied.deletion_protection:
        note = "kops has no such setting for the API load balancer" if is_kops else ""
        verdicts["load_balancing.deletion_protection"] = expressed(INSTALL, note)
    if applied.web_acl:
        verdicts["load_balancing.waf"] = expressed(stacks.WEB_ACL_STACK_FILE)
    return verdicts


def describe_protections(deployment: Deployment) -> Iterator[str]:
    """Yield the operating notes."""
    design, applied = deployment.design, deployment.installation.protections
    if applied.web_acl and design.load_balancing.waf == WafMode.COUNT:
        yield (
            "The web ACL only counts the requests that it would block. Review its sampled "
            "requests in the AWS WAF console under real traffic. Then set load_balancing.waf to "
            f"block, export again and run ./{INSTALL}."
        )
        # WAFv2 API Reference, OverrideAction and GetSampledRequests. RuleActionOverrides would
        # count each rule, but needs their names, and WAF ignores a name that AWS has changed.
        yield (
            "That trial has two limits. Each rule group stops at the first rule that would block, "
            "so another rule may still block a request once you exempt the first. And the samples "
            "cover only the last three hours, because the web ACL has no log. To review a longer "
            "time, enable its logging in the console."
        )
    if applied.web_acl:
        yield (
            "When it blocks, AWSManagedRulesCommonRuleSet rejects request bodies over 8 KB. To "
            "exempt that or another rule, add RuleActionOverrides to its group in "
            f"{stacks.WEB_ACL_STACK_FILE} after that export."
        )
    if applied.deletion_protection:
        yield (
            "With deletion protection, kubectl delete waits forever for a Gateway, Ingress or "
            "Service of the ingress. The scripts disable it after asking. The controller still "
            "replaces a protected load balancer whose scheme changes."
        )


def describe_kept_logs(deployment: Deployment) -> Iterator[str]:
    """Yield what the teardown does with the logs, their key and their bucket."""
    design, applied = deployment.design, deployment.installation.protections
    if warning := warn_of_deleted_logs(deployment):
        yield warning
    if applied.log_key:
        yield describe_kept_key(design)
    if applied.access_logs:
        stack = stacks.get_access_log_stack_name(design)
        yield (
            f"The access logs stay in the S3 bucket of the stack {stack}, which teardown.sh names. "
            "Deleting that stack keeps the bucket."
        )


def warn_of_deleted_logs(deployment: Deployment) -> str:
    """Name the logs that go with a cluster that encrypts them; empty if there are none."""
    if not deployment.installation.protections.log_key:
        return ""
    if not (deleted := _name_deleted_logs(deployment)):
        return ""
    return f"The teardown deletes {deleted}. Export them to S3 first if you must keep them."


def _name_deleted_logs(deployment: Deployment) -> str:
    groups, names = list_log_groups(deployment.design), []
    # Where the target's own files hold the key, they hold this group too.
    if LogGroup.CONTROL_PLANE in groups and deployment.creates_log_key:
        names.append("the control plane logs")
    if LogGroup.FLOW in groups:
        names.append("the VPC Flow Logs")
    return " and ".join(names)


def describe_kept_key(design: Design) -> str:
    """Say why the key for logs is never deleted."""
    return (
        f"The KMS key for logs ({get_log_key_alias(design)}) is kept, with the description "
        f'"Logs of the cluster {design.name}". Deleting it makes the logs that it encrypted '
        "unreadable, so wait until they have expired."
    )


def describe_dropped_key(design: Design) -> str:
    """Say what remains once a design no longer encrypts its logs."""
    return (
        f"The design no longer encrypts its logs. {describe_kept_key(design)} A log group that a "
        "script encrypted uses the key until you run aws logs disassociate-kms-key for it."
    )
