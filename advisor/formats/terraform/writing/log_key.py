"""Generate the KMS key for logs, and keep it when Terraform would destroy it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.writing.log_key import (
    LOG_KEY_COMMENT,
    build_log_key_policy,
    get_log_key_alias,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    TopLevelBlock,
    interpolated_string,
    resource_block,
)
from advisor.model.design import Design
from advisor.model.queries.protections import list_encrypted_log_groups

LOG_KEY_ADDRESS: Final = "aws_kms_key.logs"
_ACCOUNT: Final = HclExpression("data.aws_caller_identity.log_key.account_id")
FORGET_LOG_KEY: Final = (
    f"resources=$(tofu state list) && if [[ $resources == *{LOG_KEY_ADDRESS}* ]]; then "
    f"tofu state rm {LOG_KEY_ADDRESS}; fi"
)
"""Takes the key out of the state. Terraform would schedule its deletion, which disables it."""


def get_log_key_arn(design: Design) -> HclExpression | None:
    """Return the ARN of the key for logs, or None if the design has none."""
    return HclExpression(f"{LOG_KEY_ADDRESS}.arn") if list_encrypted_log_groups(design) else None


def build_log_key_blocks(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    """Yield the key and its alias, if the design has them."""
    design = draft.design
    if get_log_key_arn(design) is None:
        return
    partition = get_aws_partition(design.placement.region)

    def build_arn(service: str, region: str, resource: str) -> str:
        return interpolated_string(f"arn:{partition}:{service}:{region}:", _ACCOUNT, f":{resource}")

    yield TopLevelBlock("data", ("aws_caller_identity", "log_key"), {})
    key = {
        "description": f"Logs of the cluster {design.name}",
        "enable_key_rotation": True,
        "deletion_window_in_days": 30,
        "policy": HclFunctionCall("jsonencode", build_log_key_policy(design, _ACCOUNT, build_arn)),
    }
    comment = draft.with_comment("", "observability.log_encryption", LOG_KEY_COMMENT)
    yield resource_block("aws_kms_key", "logs", key, comment)
    alias = {
        "name": get_log_key_alias(design),
        "target_key_id": HclExpression(f"{LOG_KEY_ADDRESS}.key_id"),
    }
    yield resource_block("aws_kms_alias", "logs", alias)
