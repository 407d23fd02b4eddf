"""The commands with which the scripts set up, lift and remove the protections of a design.

The AWS Load Balancer Controller keeps the finalizer of an object that asks for deletion protection.
It also leaves an attribute, and the web ACL of an Ingress, as they are once the object stops naming
them (3.5.0: pkg/deploy/elbv2/load_balancer_attributes_reconciler.go, and
pkg/ingress/model_build_load_balancer_addons.go).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.addons.protections import ACCESS_LOG_BUCKET, LOG_KEY_ARN
from advisor.formats.aws.writing import log_key
from advisor.formats.aws.writing.features import get_control_plane_log_group, round_up_log_retention
from advisor.formats.bundle import protection_stacks as stacks
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import Call, call_function, call_program
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Consent, Prose
from advisor.model.design import Design
from advisor.model.queries.protections import LogGroup, list_encrypted_log_groups

_PROTECTION: Final = "protection"
_LIBRARY: Final = Library("advisor.formats.bundle", "web_acl.sh")
_DETACH_WEB_ACL: Final = (
    "AWS WAF deletes only a web ACL that is attached to nothing. This detaches it from all load "
    "balancers, including any outside the cluster:"
)


class DroppedProtections(NamedTuple):
    """What an earlier export to the folder had, and this one lacks."""

    log_key: bool = False
    access_logs: bool = False
    deletion_protection: bool = False
    web_acl: bool = False


NONE_DROPPED: Final = DroppedProtections()


def track_protections(deployment: Deployment, history: History) -> DroppedProtections:
    """Record the protections of an export, and return those that only earlier ones had."""
    for name in DroppedProtections._fields:
        if getattr(deployment.installation.protections, name):
            history.track(_PROTECTION, name)
    retired = history.list_retired(_PROTECTION)
    return DroppedProtections(*(name in retired for name in DroppedProtections._fields))


def may_be_deletion_protected(deployment: Deployment, dropped: DroppedProtections) -> bool:
    """Return whether the cluster can have load balancers with deletion protection."""
    return deployment.installation.protections.deletion_protection or dropped.deletion_protection


def list_preparation_commands(deployment: Deployment) -> Iterator[str | Call]:
    """Yield the commands that create the key and the bucket, which outlive the cluster."""
    design = deployment.design
    if stacks.needs_log_key_stack(deployment):
        yield "\nstep 'KMS key for logs'"
        name = stacks.get_log_key_stack_name(design)
        yield call_program("deploy_stack", name, stacks.LOG_KEY_STACK_FILE)
        # EKS writes to a group that exists, and would otherwise create one without the key.
        if LogGroup.CONTROL_PLANE in list_encrypted_log_groups(design):
            yield from _encrypt_log_groups(design, [get_control_plane_log_group(design)])
    if deployment.installation.protections.access_logs:
        yield "\nstep 'S3 bucket for access logs'"
        name = stacks.get_access_log_stack_name(design)
        yield call_program("deploy_stack", name, stacks.ACCESS_LOG_STACK_FILE)


def list_addon_log_groups(deployment: Deployment) -> list[str]:
    """Return the log groups that the add-ons would otherwise create. They outlive the cluster."""
    groups = {
        "fluent-bit": log_key.get_application_log_group,
        "amazon-cloudwatch-observability": log_key.get_container_insights_log_group,
    }
    installation = deployment.installation
    return [get(deployment.design) for name, get in groups.items() if installation.get(name)]


def list_installation_commands(deployment: Deployment) -> Iterator[str | Call]:
    """Yield the commands that prepare the log groups and the web ACL for the add-ons."""
    design, applied = deployment.design, deployment.installation.protections
    if applied.log_key and (groups := list_addon_log_groups(deployment)):
        yield from _encrypt_log_groups(design, groups)
    if applied.web_acl:
        name = stacks.get_web_acl_stack_name(design)
        yield call_program("deploy_stack", name, stacks.WEB_ACL_STACK_FILE)


def _encrypt_log_groups(design: Design, groups: list[str]) -> Iterator[str | Call]:
    days = round_up_log_retention(design)
    yield _format_lookup(design, LOG_KEY_ARN)
    for group in groups:
        call = call_program("encrypt_log_group", group)
        yield call.extend(str(days)) if days else call


def list_reset_commands(dropped: DroppedProtections) -> Iterator[str | Call]:
    """Yield the command that turns off the attributes that the manifests no longer name."""
    attributes = {
        "access_logs.s3.enabled": dropped.access_logs,
        "deletion_protection.enabled": dropped.deletion_protection,
    }
    if keys := [key for key, is_dropped in attributes.items() if is_dropped]:
        yield call_program("turn_off_attributes", "ingress", *keys)


def detach_web_acl(design: Design) -> tuple[Call | Prose, ...]:
    """Return what precedes the deletion of the web ACL's stack."""
    stack = stacks.get_web_acl_stack_name(design)
    detach = call_function(_LIBRARY, "detach_web_acl", stack, stacks.WEB_ACL_OUTPUT)
    return Prose(_DETACH_WEB_ACL, Consent.REVIEW), detach


def announce_lifting(design: Design) -> Iterator[str]:
    """Yield the commands that say what the answer to the teardown's question also permits."""
    yield "echo 'This disables the deletion protection of all load balancers of the cluster.'"
    if design.control_plane.managed and design.control_plane.deletion_protection:
        yield "echo 'The README then disables the deletion protection of the cluster itself.'"


def list_teardown_commands(deployment: Deployment) -> Iterator[str | Call]:
    """Yield the commands that follow the deletion of the load balancers."""
    design, applied = deployment.design, deployment.installation.protections
    if applied.web_acl:
        yield "\nstep 'Delete the web ACL'"
        # AWS WAF can take minutes to notice that a load balancer is gone.
        stack = stacks.get_web_acl_stack_name(design)
        yield call_program("retry", "60", "delete_stack", stack)
    if applied.access_logs:
        lookup = stacks.list_protection_lookups(design)[ACCESS_LOG_BUCKET]
        yield f"\nname_kept_bucket {lookup}"


def _format_lookup(design: Design, name: str) -> str:
    return f"look_up {name} {stacks.list_protection_lookups(design)[name]}"
