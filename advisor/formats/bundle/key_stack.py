"""Build the CloudFormation stack with the KMS key for Secrets, for targets that create no key."""

from __future__ import annotations

from advisor.formats.aws.writing.stacks.intrinsics import build_cfn_resource, ref
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, to_stack_name
from advisor.formats.exporting.bundle_model.description import Deployment


def get_key_stack_name(deployment: Deployment) -> str:
    """Return the name of the stack."""
    return to_stack_name(f"{deployment.design.name}-secrets-key")


def build_key_stack(deployment: Deployment) -> CloudFormationTemplate | None:
    """Build the template, if needed. The key is retained: the cluster cannot recover without it."""
    if not deployment.secrets_key_alias:
        return None
    description = f"KMS key for the Secrets of {deployment.cluster}"
    key = {"Description": description, "EnableKeyRotation": True}
    alias = {"AliasName": deployment.secrets_key_alias, "TargetKeyId": ref("Key")}
    resources = {
        "Key": build_cfn_resource("AWS::KMS::Key", key, retain=True),
        "KeyAlias": build_cfn_resource("AWS::KMS::Alias", alias),
    }
    return CloudFormationTemplate(description, resources)
