"""The KMS key for Secrets on the EKS targets whose tool only accepts an existing key."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design

KEY_STACK_FILE: Final = "aws/secrets-key.yaml"


def needs_prepared_key(design: Design) -> bool:
    """Return whether the design asks for a customer managed key without naming one."""
    security = design.security
    return design.control_plane.managed and security.secrets_encryption and not security.kms_key
