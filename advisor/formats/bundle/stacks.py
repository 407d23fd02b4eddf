"""Record the CloudFormation stacks of a folder, and find those that it no longer has."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.formats.aws.network_stack_names import ENDPOINTS_FILE, NETWORK_STACK_FILE
from advisor.formats.aws.writing.network.stack_network import get_network_stack_name
from advisor.formats.aws.writing.stacks import steps
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.bundle import protection_stacks
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE, get_addon_stack_name
from advisor.formats.bundle.backups import BACKUP_STACK_FILE, get_backup_stack_name
from advisor.formats.bundle.key_stack import get_key_stack_name
from advisor.formats.bundle.protection_commands import detach_web_acl
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.secrets_key import KEY_STACK_FILE
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Resource, Step

_STACK: Final = "stack"
_WEB_ACL: Final = "web ACL"


class Stack(NamedTuple):
    """A stack that an export can have beside its cluster."""

    name: str
    files: tuple[str, ...]
    """The names that the targets give its template."""
    contents: str
    is_kept: bool = False
    """Whether a running cluster or its data can depend on it after the design has dropped it."""

    def describe_retirement(self) -> str:
        """Say what happens to the stack once the design no longer has it."""
        subject = f"The design no longer has the stack {self.name}"
        if self.is_kept:
            return f"{subject}. It holds {self.contents}, so delete it only after the cluster."
        return f"{subject}. These steps delete it, with {self.contents}."


def track_stacks(
    deployment: Deployment, files: Collection[str], history: History, *, is_incomplete: bool
) -> Iterator[Stack]:
    """Record the stacks whose templates are among ``files``, and yield the retired ones.

    If the history ``is_incomplete``, a template in the folder shows that it once had the stack.
    """
    for role, stack in _list_stacks(deployment).items():
        if any(file in files for file in stack.files):
            history.track(_STACK, role)
            continue
        if is_incomplete and not history.earlier_files.isdisjoint(stack.files):
            history.add_retired(_STACK, role)
        if history.was_exported(_STACK, role):
            yield stack


def delete_retired_stacks(deployment: Deployment, history: History) -> Iterator[Step]:
    """Yield a step for each retired stack that nothing depends on. Call ``track_stacks`` first."""
    design, retired = deployment.design, history.list_retired(_STACK)
    for role, stack in _list_stacks(deployment).items():
        if stack.is_kept or role not in retired:
            continue
        deployed = steps.Stack(stack.name, ("--region", design.placement.region))
        step = deployed.plan_deletion(Resource(_STACK, role))
        detachment = detach_web_acl(design) if role == _WEB_ACL else ()
        yield replace(step, parts=[*detachment, *step.parts])


def _list_stacks(deployment: Deployment) -> dict[str, Stack]:
    design = deployment.design
    return {
        "addons": Stack(
            get_addon_stack_name(deployment),
            (ADDON_STACK_FILE,),
            "the IAM permissions of removed add-ons and any VPC Flow Logs",
        ),
        "backups": Stack(
            get_backup_stack_name(design),
            (BACKUP_STACK_FILE,),
            "the backup plan and any role for S3 replication. Existing backups stay",
        ),
        "endpoints": Stack(
            to_stack_name(f"{deployment.cluster}-endpoints"),
            (ENDPOINTS_FILE, deployment.draft.file("endpoints")),
            "its VPC endpoints",
        ),
        "secrets key": Stack(
            get_key_stack_name(deployment),
            (KEY_STACK_FILE,),
            "the KMS key for Secrets",
            is_kept=True,
        ),
        "log key": Stack(
            protection_stacks.get_log_key_stack_name(design),
            (protection_stacks.LOG_KEY_STACK_FILE,),
            "the KMS key for logs",
            is_kept=True,
        ),
        "access logs": Stack(
            protection_stacks.get_access_log_stack_name(design),
            (protection_stacks.ACCESS_LOG_STACK_FILE,),
            "the S3 bucket with the access logs",
            is_kept=True,
        ),
        _WEB_ACL: Stack(
            protection_stacks.get_web_acl_stack_name(design),
            (protection_stacks.WEB_ACL_STACK_FILE,),
            "the web ACL",
        ),
        "network": Stack(
            get_network_stack_name(design), (NETWORK_STACK_FILE,), "subnets", is_kept=True
        ),
    }
