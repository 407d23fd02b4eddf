"""Delete a protected cluster without editing a generated file."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.network.api_access import describe_disconnection
from advisor.formats.aws.writing.resource_selection import creates_kms_key
from advisor.formats.exporting.result import ExportFile
from advisor.formats.steps.lines import Command
from advisor.formats.terraform.hcl.writer import NestedBlock, render_file, resource_block
from advisor.formats.terraform.writing.log_key import FORGET_LOG_KEY, get_log_key_arn
from advisor.model.design import Design

_CLUSTER: Final = "aws_eks_cluster.this"
_OVERRIDE: Final = "unprotect_override.tf"
_INACTIVE_OVERRIDE: Final = f"{_OVERRIDE}.off"


def build_unprotect_files(design: Design) -> list[ExportFile]:
    """Build an override file, because a variable cannot turn off ``prevent_destroy``."""
    if not design.control_plane.deletion_protection:
        return []
    unguarded: dict[str, Any] = {"lifecycle": NestedBlock(prevent_destroy=False)}
    blocks = [
        resource_block("aws_eks_cluster", "this", {"deletion_protection": False, **unguarded})
    ]
    if creates_kms_key(design):
        blocks.append(resource_block("aws_kms_key", "secrets", unguarded))
    about = "Turns off deletion protection once the teardown has copied it to a .tf file"
    return [ExportFile(_INACTIVE_OVERRIDE, render_file(blocks, [f"{about}."]), about)]


def list_delete_steps(design: Design) -> list[str]:
    """Return the steps that delete the cluster."""
    destroy = f"{FORGET_LOG_KEY} && tofu destroy" if get_log_key_arn(design) else "tofu destroy"
    commands = [destroy]
    if design.control_plane.deletion_protection:
        # After a failed creation, the targeted apply would create the cluster.
        unprotect = f"if [[ $resources == *{_CLUSTER}* ]]; then tofu apply -target={_CLUSTER}; fi"
        commands = [
            "resources=$(tofu state list)",
            f"cp {_INACTIVE_OVERRIDE} {_OVERRIDE}",
            f"{{ {unprotect} && {destroy} || {{ rm {_OVERRIDE}; false; }}; }}",
            f"rm {_OVERRIDE}",
        ]
    return [*describe_disconnection(design), *map(Command, commands)]
