"""Build the access entries and the OIDC provider of a config, and the commands that apply them.

eksctl creates a stack for each entry, and cannot update one (0.230: pkg/actions/accessentry).
"""

from __future__ import annotations

import base64
import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.aws.writing.access_entries import (
    AccessEntry,
    format_policy_arn,
    list_access_entries,
)
from advisor.formats.aws.writing.access_steps import (
    AccessChange,
    format_entry_lookup,
    format_revocation,
    has_word,
)
from advisor.formats.eksctl.running_cluster import ConfigFile, RunningCluster
from advisor.formats.exporting.conditional_commands import run_if_missing
from advisor.formats.exporting.draft import ExportDraft, drop_none_values
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.steps import as_setup, name_command
from advisor.formats.exporting.user_access import OIDC_COMMENT, get_oidc_login
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.steps.lines import Command
from advisor.model.company import CLUSTER_ADMIN_POLICY, OIDC_PREFIX
from advisor.model.design import Design

_PROVIDER: Final = "identity provider"
_OMIT_ENTRY: Final = (
    'skip && match($0, /[^ ]/) > skip { next } { skip = 0; arn = $3; gsub(/["\\047]/, "", arn) } '
    '$1 == "-" && $2 == "principalARN:" && arn == creator { skip = index($0, "-"); next } { print }'
)
OMIT_CREATOR: Final = f'awk -v creator="$creator" {quote_shell_word(_OMIT_ENTRY)}'
"""Prints a config without the access entry of ``$creator``, which EKS creates by itself."""


def keep_creator_without_bootstrap(file: str) -> Command:
    """Return the command that keeps the creator's entry if the user's file has EKS create none."""
    disabled = quote_shell_word('^[^#]*bootstrapClusterCreatorAdminPermissions"?: *[Ff]')
    return Command(f"if grep -Eq {disabled} {quote_shell_word(file)}; then creator=''; fi")


def build_access_entries(design: Design) -> list[dict[str, Any]]:
    """Build ``accessConfig.accessEntries``."""
    return [_build_entry(entry) for entry in list_access_entries(design)]


def _build_entry(entry: AccessEntry) -> dict[str, Any]:
    policies = [
        {
            "policyARN": policy.arn,
            "accessScope": drop_none_values(
                {"type": policy.scope, "namespaces": list(policy.namespaces) or None}
            ),
        }
        for policy in entry.policies
    ]
    groups = {"kubernetesGroups": list(entry.groups)} if entry.groups else {}
    return {"principalARN": entry.arn, **groups, "accessPolicies": policies}


def build_identity_providers(draft: ExportDraft) -> Any:
    """Build ``identityProviders``, or return None if users do not log in with OIDC."""
    if (login := get_oidc_login(draft.design)) is None:
        return None
    provider = {
        "name": login.name,
        "type": "oidc",
        "issuerURL": login.issuer_url,
        "clientID": login.client_id,
        "usernameClaim": login.username_claim,
        "usernamePrefix": OIDC_PREFIX,
        "groupsClaim": login.groups_claim,
        "groupsPrefix": login.groups_prefix,
    }
    return draft.with_comment([drop_none_values(provider)], "identity.authentication", OIDC_COMMENT)


def name_entry_stack(cluster: str, role: str) -> str:
    """Return the name that MakeStackName gives the stack of an entry."""
    digest = hashlib.sha1(role.encode(), usedforsecurity=False).digest()
    return f"eksctl-{cluster}-accessentry-{base64.b32encode(digest).decode()}"


class AccessPlanner:
    """Plans the changes of the roles and of the OIDC provider."""

    def __init__(self, design: Design, files: Sequence[ConfigFile], history: History) -> None:
        self._design, self._files, self._history = design, files, history
        self._cluster = RunningCluster(design.name, design.placement.region)
        self._change = AccessChange(design, list_access_entries(design), history)

    def check_lockout(self) -> list[str]:
        """Return the step that comes before any change."""
        return self._change.check_lockout([self._look_up_stacks()], self._has_stack)

    def _look_up_stacks(self) -> str:
        prefix = f"eksctl-{self._cluster.name}-accessentry-"
        query = f"Stacks[?starts_with(StackName, '{prefix}')].StackName"
        return (
            f"stacks=$({self._cluster.format_aws('cloudformation describe-stacks', query=query)})"
        )

    def _has_stack(self, role: str) -> str:
        return has_word("stacks", name_entry_stack(self._cluster.name, role))

    def list_updates(self) -> Iterator[str]:
        """With the file, eksctl would also try to create the entry of the cluster's creator."""
        for role in self._change.added:
            lookup = format_entry_lookup(self._design, role)
            command = run_if_missing(lookup, self._format_entry_creation(role))
            yield name_command(
                "Create the new access entries", "eksctl create accessentry", command
            )
        yield from self._change.grant()
        yield from self._replace_provider()

    def _format_entry_creation(self, role: str) -> str:
        """Only a config can give the entry's stack its tags."""
        cluster, tags = self._cluster, self._design.account.tags
        if not tags:
            return cluster.format_eksctl("create accessentry", "--principal-arn", role)
        config = {
            "apiVersion": "eksctl.io/v1alpha5",
            "kind": "ClusterConfig",
            "metadata": {"name": cluster.name, "region": cluster.region, "tags": tags},
            "accessConfig": {"accessEntries": [{"principalARN": role}]},
        }
        text = quote_shell_word(json.dumps(config, ensure_ascii=False))
        return f"printf '%s\\n' {text} | eksctl create accessentry -f -"

    def _replace_provider(self) -> Iterator[Command]:
        """A cluster can have only one provider, so the old one goes first."""
        added = [
            (file, name)
            for file in self._files
            for name in _list_provider_names(file.config)
            if self._history.track(_PROVIDER, name)
        ]
        query = "identityProviderConfigs[].name"
        lookup = (
            f"found=$({self._cluster.format_eks('list-identity-provider-configs', query=query)})"
        )
        for name in self._history.list_retired(_PROVIDER):
            verb = "disassociate identityprovider"
            remove = self._cluster.format_eksctl(verb, "--name", name, "--type", "oidc", "--wait")
            command = f"{lookup} && if {has_word('found', name)}; then {remove}; fi"
            yield name_command("Remove the old OIDC provider", f"eksctl {verb}", command)
        for file, name in added:
            verb = "associate identityprovider"
            add = file.format_eksctl(verb, "--wait")
            command = f"{lookup} && if ! {has_word('found', name)}; then {add}; fi"
            yield name_command("Add the OIDC provider", f"eksctl {verb}", command)

    def list_removals(self) -> Iterator[str]:
        """An entry without a stack is the creator's or was created elsewhere, so it stays."""
        change, design = self._change, self._design
        if change.removed or change.former_admins:
            yield as_setup(self._look_up_stacks())
        for role in change.former_admins:
            revoke = format_revocation(
                design, role, format_policy_arn(design, CLUSTER_ADMIN_POLICY)
            )
            command = f"if {self._has_stack(role)}; then {revoke}; fi"
            yield name_command(
                "Remove the old admin access", "aws eks disassociate-access-policy", command
            )
        # The user's file keeps an entry that has more than the design's permissions.
        kept = {
            entry.get("principalARN")
            for file in self._files
            for entry in list_nested_mappings(file.config.get("accessConfig"), "accessEntries")
        }
        for role in (role for role in change.removed if role not in kept):
            delete = self._cluster.format_eksctl("delete accessentry", "--principal-arn", role)
            command = f"if {self._has_stack(role)}; then {delete}; fi"
            yield name_command(
                "Delete the old access entries", "eksctl delete accessentry", command
            )
        yield from change.revoke()


def _list_provider_names(config: Mapping[str, Any]) -> list[str]:
    return [str(each.get("name")) for each in list_nested_mappings(config, "identityProviders")]
