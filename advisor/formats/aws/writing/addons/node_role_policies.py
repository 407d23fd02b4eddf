"""Keep the permissions of controllers that share the node role within IAM's size limits."""

from __future__ import annotations

import json
from typing import Final

from advisor.errors import ExportError
from advisor.formats.aws.writing.addons.identities import (
    KARPENTER_NAME,
    ControllerIdentity,
    CredentialSource,
    choose_credential_source,
    list_controller_identities,
)
from advisor.formats.aws.writing.addons.selection import list_workload_identities
from advisor.formats.aws.writing.iam_policies import (
    MAX_MANAGED_POLICY_LENGTH,
    build_policy_document,
)
from advisor.formats.exporting.draft import ExportDraft

_MAX_INLINE_LENGTH: Final = 10_240
"""For all inline policies of a role together, without white space (IAM quotas)."""
_REFERENCE_ALLOWANCE: Final = 200
"""The ARN of a queue is longer than the reference that stands for it."""


def select_managed_policies(draft: ExportDraft) -> frozenset[str]:
    """Return the names of the controllers whose statements go into a customer managed policy.

    These are Karpenter, and the largest others until the rest fits inline. A role can have only
    ten managed policies, so small ones stay inline.

    Raises:
        ExportError: the policies cannot fit one role.
    """

    def uses_node_role(identity: ControllerIdentity) -> bool:
        source = choose_credential_source(identity, draft.design)
        return bool(identity.statements) and source is CredentialSource.NODE

    movable = {each.name for each in list_controller_identities(draft) if uses_node_role(each)}
    lengths = {
        each.name: len(json.dumps(build_policy_document(each.statements), separators=(",", ":")))
        for each in filter(uses_node_role, list_workload_identities(draft))
    }
    selected = movable & {KARPENTER_NAME}
    excess = sum(lengths.values()) + _REFERENCE_ALLOWANCE - _MAX_INLINE_LENGTH
    for name in sorted(lengths, key=lengths.__getitem__, reverse=True):
        if excess > 0 and name in movable and lengths[name] <= MAX_MANAGED_POLICY_LENGTH:
            selected.add(name)
            excess -= lengths[name]
    if excess > 0:
        raise ExportError(
            f"Cannot export {draft.design.name!r}: the IAM policies of its add-ons exceed the "
            f"{_MAX_INLINE_LENGTH:,} characters that the node role can have inline.",
            hint="Set identity.pod_identity to true, which gives each add-on a dedicated role.",
        )
    return frozenset(selected)
