"""The steps for the access entries and the OIDC provider of users.

eksctl creates a stack for each entry, and cannot update one (0.230: pkg/actions/accessentry).
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.aws.steps.access import ENTRY_KIND, AccessChange, get_role_name, revoke_policy
from advisor.formats.aws.writing.access_entries import format_policy_arn, list_access_entries
from advisor.formats.eksctl.planner.running_cluster import CLUSTER_PARTS, look_for_stack
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.history import History
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.steps.calls import Call, Word, call_function
from advisor.formats.steps.step import Once, Resource, Step
from advisor.model.sections.company import CLUSTER_ADMIN_POLICY

_PROVIDER: Final = "identity provider"


def name_entry_stack(role: str) -> str:
    """Return the name that MakeStackName gives the stack of an entry, after ``eksctl-CLUSTER-``."""
    digest = hashlib.sha1(role.encode(), usedforsecurity=False).digest()
    return f"accessentry-{base64.b32encode(digest).decode()}"


def list_principals(state: ClusterState) -> list[str]:
    """Return the ARNs that have an access entry in a config."""
    return [
        str(entry.get("principalARN"))
        for file in state.files
        for entry in list_nested_mappings(file.config.get("accessConfig"), "accessEntries")
    ]


def create_entry(role: str, config: Word) -> Call:
    """``config`` must have no other entry, because eksctl would fail at that of the creator."""
    return call_function(CLUSTER_PARTS, "create_access_entry", role, name_entry_stack(role), config)


def associate_providers(state: ClusterState) -> dict[str, Step]:
    """Return the step that adds each OIDC provider, by name."""
    return {
        str(provider.get("name")): Step(
            "Add the OIDC provider",
            [file.call_eksctl("associate identityprovider", "--wait")],
            "eksctl associate identityprovider",
            check=call_function(CLUSTER_PARTS, "has_identity_provider", str(provider.get("name"))),
        )
        for file in state.files
        for provider in list_nested_mappings(file.config, "identityProviders")
    }


class AccessPlanner:
    """Plans the changes of the roles and of the OIDC provider."""

    def __init__(self, state: ClusterState, history: History) -> None:
        self._state, self._history = state, history
        self._change = AccessChange(state.design, list_access_entries(state.design), history)

    def check_lockout(self) -> Iterator[Step]:
        """Yield the step that comes before any change."""
        return self._change.check_lockout(lambda role: look_for_stack(name_entry_stack(role)))

    def grant_access(self) -> Iterator[Step]:
        """Yield the steps for the new roles and permissions. They need no Kubernetes API."""
        for role in self._change.added:
            sections = {"accessConfig": {"accessEntries": [{"principalARN": role}]}}
            yield Step(
                f"Create the access entry of {get_role_name(role)}",
                [create_entry(role, self._state.format_config(sections))],
                "eksctl create accessentry",
                once=Once("entry", role),
            )
        yield from self._change.grant()

    def replace_provider(self) -> Iterator[Step]:
        """A cluster can have only one provider, so the old one goes first."""
        added = [
            replace(step, once=Once("login", name))
            for name, step in associate_providers(self._state).items()
            if self._history.track(_PROVIDER, name)
        ]
        for name in self._history.list_retired(_PROVIDER):
            options = ("--name", name, "--type", "oidc", "--wait")
            yield Step(
                "Remove the old OIDC provider",
                [self._state.cluster.call_eksctl("disassociate identityprovider", *options)],
                "eksctl disassociate identityprovider",
                check=call_function(CLUSTER_PARTS, "has_identity_provider", name),
                deletes=Resource(_PROVIDER, name),
            )
        yield from added

    def remove_access(self) -> Iterator[Step]:
        """An entry without a stack is the creator's or was created elsewhere, so it stays."""
        change, design = self._change, self._state.design
        policy = format_policy_arn(design, CLUSTER_ADMIN_POLICY)
        for role in change.former_admins:
            stack = name_entry_stack(role)
            check = call_function(CLUSTER_PARTS, "has_own_access_policy", stack, role, policy)
            yield replace(revoke_policy(design, role, policy), check=check)
        # The user's file keeps an entry that has more than the design's permissions.
        kept = list_principals(self._state)
        for role in (role for role in change.removed if role not in kept):
            yield Step(
                f"Delete the access entry of {get_role_name(role)}",
                [self._state.cluster.call_eksctl("delete accessentry", "--principal-arn", role)],
                "eksctl delete accessentry",
                check=look_for_stack(name_entry_stack(role)),
                deletes=Resource(ENTRY_KIND, role),
            )
        yield from change.revoke()
