"""The commands that grant and remove access to an EKS cluster, around those of its tool."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from advisor.formats.aws.writing.access_entries import (
    AccessEntry,
    AccessPolicy,
    format_policy_arn,
)
from advisor.formats.aws.writing.eks_updates import format_eks_command
from advisor.formats.exporting.conditional_commands import run_if_present, split_variable
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_step
from advisor.formats.steps.lines import Command
from advisor.model.arns import parse_iam_arn
from advisor.model.company import CLUSTER_ADMIN_POLICY, GROUP_PREFIX
from advisor.model.design import Design

OTHER_GROUPS: Final = f'kubernetesGroups[?!starts_with(@, `"{GROUP_PREFIX}"`)]'
"""Selects the groups of a described entry that are not those of an export."""

_ENTRY, _POLICY, _ADMIN, _GROUPS = "role", "access policy", "cluster admin", "Kubernetes groups"
_CHECK: Final = Step("Check that you and an admin keep access", "aws sts get-caller-identity")
_GRANT: Final = Step("Grant the new access", "aws eks associate-access-policy")
_SET_GROUPS: Final = Step("Set the Kubernetes groups", "aws eks update-access-entry")
_REVOKE: Final = Step("Remove the old access", "aws eks disassociate-access-policy")


def look_up_caller(design: Design) -> Command:
    """Return the command that sets ``caller`` to the ARN of the user's session."""
    lookup = format_command(
        *("aws", "sts", "get-caller-identity", "--region", design.placement.region),
        *("--query", "Arn", "--output", "text"),
    )
    return Command(f"caller=$({lookup})")


def format_session_pattern(role: str) -> str:
    """Return the shell pattern for the sessions of a role. Their ARNs omit its path."""
    arn = parse_iam_arn(role)
    assert arn is not None
    return "*" + quote_shell_word(f":{arn.account}:assumed-role/{arn.name}/") + "*"


def find_creator(entries: Sequence[AccessEntry], describe: Callable[[str], str] = str) -> Command:
    """Return the command that sets ``creator``, to nothing unless ``caller`` is a listed role."""
    branches = "".join(
        f"{format_session_pattern(entry.arn)}) creator={quote_shell_word(describe(entry.arn))} ;; "
        for entry in entries
    )
    return Command(f"case $caller in {branches}*) creator='' ;; esac")


def grant_creator_access(design: Design, entries: Sequence[AccessEntry]) -> Iterator[Command]:
    """Yield the commands that give the creator its listed access, for when it is no admin."""
    for entry in entries:
        if not design.identity.creator_admin and not entry.is_cluster_admin:
            grants = [_format_grant(design, entry.arn, each) for each in entry.policies]
            grants.append(_format_group_update(design, entry.arn, entry.groups))
            pattern = format_session_pattern(entry.arn)
            yield Command(f"if [[ $caller == {pattern} ]]; then {' && '.join(grants)}; fi")


def list_entries(design: Design, *options: str) -> str:
    """Return the command that prints the principals that have an access entry."""
    query = ("--query", "accessEntries", "--output", "text")
    return _format_call(design, "list-access-entries", *options, *query)


def format_entry_lookup(design: Design, role: str, *options: str) -> str:
    """Return the command that fails unless a role has an access entry."""
    return _format_call(design, "describe-access-entry", "--principal-arn", role, *options)


def format_update_lookup(design: Design, role: str, groups: Sequence[str]) -> str:
    """Return the command that prints the update which gives an entry ``groups`` and its others.

    Like the Terraform provider (internal/service/eks/access_entry.go), it repeats the username.
    """
    merged = f"[{OTHER_GROUPS}, `{json.dumps(list(groups))}`][]"
    query = f"accessEntry.{{username: username, kubernetesGroups: {merged}}}"
    return format_entry_lookup(design, role, "--query", query, "--output", "json")


def _format_group_update(design: Design, role: str, groups: Sequence[str], saved: str = "") -> str:
    """``saved`` names a variable that may have the update from an earlier lookup."""
    lookup = f"$({format_update_lookup(design, role, groups)})"
    if saved:
        lookup = f"${{{saved}:-{lookup}}}"
    update = _format_call(design, "update-access-entry", "--principal-arn", role)
    return f'entry={lookup} && {update} --cli-input-json "$entry" >/dev/null'


def format_revocation(design: Design, role: str, policy: str) -> Command:
    """Return the command that removes a policy from a role, if it has both an entry and that."""
    principal = ("--principal-arn", role)
    query = ("--query", "associatedAccessPolicies[].policyArn", "--output", "text")
    lookup = _format_call(design, "list-associated-access-policies", *principal, *query)
    revoke = _format_call(design, "disassociate-access-policy", *principal, "--policy-arn", policy)
    is_granted = f"[[ $answer == *{quote_shell_word(policy)}* ]]"
    return run_if_present(lookup, f"if {is_granted}; then {revoke}; fi")


def _format_call(design: Design, command: str, *options: str) -> str:
    return format_eks_command(design, command, "--cluster-name", design.name, *options)


def _format_grant(design: Design, role: str, policy: AccessPolicy) -> str:
    scope = f"type={policy.scope}"
    if policy.namespaces:
        scope += f",namespaces={','.join(policy.namespaces)}"
    options = ("--principal-arn", role, "--policy-arn", policy.arn, "--access-scope", scope)
    return _format_call(design, "associate-access-policy", *options)


class AccessChange:
    """How the entries differ from those of any earlier state, which it records in ``history``."""

    def __init__(
        self,
        design: Design,
        entries: Sequence[AccessEntry],
        history: History,
        *,
        rewritten_by: object = None,
    ) -> None:
        """``rewritten_by`` has the settings whose change makes the tool set the groups again."""
        self._design = design
        self._keeps_admin = any(entry.is_cluster_admin for entry in entries)
        self.added = [entry.arn for entry in entries if history.track(_ENTRY, entry.arn)]
        self._grants: list[tuple[str, AccessPolicy]] = []
        self._former_policies: list[tuple[str, str]] = []
        for entry in entries:
            if entry.is_cluster_admin:
                history.track(_ADMIN, entry.arn)
            for policy in entry.policies:
                if history.track(_POLICY, f"{entry.arn} {policy.arn}", policy.namespaces):
                    self._grants.append((entry.arn, policy))
        self.regrouped = _track_groups(entries, history, rewritten_by)
        """The new groups of each listed role that had others."""
        self.removed = history.list_retired(_ENTRY)
        self._former_members = history.list_retired(_GROUPS)
        self.former_admins = history.list_retired(_ADMIN)
        for name in history.list_retired(_POLICY):
            role, _, arn = name.partition(" ")
            if AccessPolicy(arn).name != CLUSTER_ADMIN_POLICY:
                self._former_policies.append((role, arn))

    @property
    def has_steps(self) -> bool:
        """Whether any earlier state had other entries."""
        losses = self.removed or self.former_admins or self._former_policies
        return bool(self._grants or self.regrouped or losses)

    def check_lockout(self, setup: Sequence[str], loses: Callable[[str], str]) -> list[str]:
        """Return the step that stops a change which locks out its user, or the last admin.

        ``loses`` gives the shell test for whether the change really takes access from a role.
        """
        losers = list(dict.fromkeys((*self.removed, *self.former_admins)))
        if not losers:
            return []
        lines = [*map(Command, setup), look_up_caller(self._design)]
        for role in losers:
            stop = _stop(
                f"This change takes access from your role, {role}. Use another admin role."
            )
            is_caller = f"[[ $caller == {format_session_pattern(role)} ]]"
            lines.append(Command(f"if {is_caller} && {loses(role)}; then {stop}; fi"))
        if self.former_admins and not self._keeps_admin:
            lines += self._require_other_admin(loses)
        return as_step(_CHECK, lines)

    def _require_other_admin(self, loses: Callable[[str], str]) -> Iterator[Command]:
        policy = format_policy_arn(self._design, CLUSTER_ADMIN_POLICY)
        yield Command(f"admins=$({list_entries(self._design, '--associated-policy-arn', policy)})")
        branches = "".join(
            f"{quote_shell_word(role)}) {loses(role)} || remaining=$arn ;; "
            for role in self.former_admins
        )
        yield Command(
            f"remaining='' && for arn in {split_variable('admins')}; do "
            f"case $arn in {branches}*) remaining=$arn ;; esac; done"
        )
        stop = _stop("No cluster admin would remain. List an admin role in identity.roles.")
        yield Command(f'if [ -z "$remaining" ]; then {stop}; fi')

    def grant(self, saved: Callable[[str], str] = lambda _: "") -> list[str]:
        """Return the steps that also reach the entries which the tool does not manage.

        ``saved`` names the variable in which a role's update of its groups may have been saved.
        """
        groups = [
            Command(_format_group_update(self._design, role, names, saved(role)))
            for role, names in self.regrouped.items()
        ]
        policies = [Command(_format_grant(self._design, *grant)) for grant in self._grants]
        return [*as_step(_SET_GROUPS, groups), *as_step(_GRANT, policies)]

    def revoke(self) -> list[str]:
        """Return the step that follows the tool's own removals.

        Admin access that is left may be the creator's, or come from a parameter, so it stays.
        """
        design = self._design
        commands = [format_revocation(design, *former) for former in self._former_policies]
        for role in self._former_members:
            update = _format_group_update(design, role, ())
            commands.append(run_if_present(format_entry_lookup(design, role), update))
        if self.former_admins:
            policy = format_policy_arn(design, CLUSTER_ADMIN_POLICY)
            admins = list_entries(design, "--associated-policy-arn", policy)
            commands.append(Command(f"admins=$({admins})"))
        for role in self.former_admins:
            warning = quote_shell_word(
                f"Warning: {role} is still a cluster admin, as the creator or by an entry from "
                "elsewhere. To end that, run aws eks disassociate-access-policy."
            )
            commands.append(Command(f"if {has_word('admins', role)}; then echo {warning} >&2; fi"))
        return as_step(_REVOKE, commands)


def _track_groups(
    entries: Sequence[AccessEntry], history: History, settings: object
) -> dict[str, tuple[str, ...]]:
    changed = {}
    for entry in entries:
        # Earlier releases recorded no groups, and their cluster admins need no update.
        is_recorded = entry.groups or history.was_exported(_GROUPS, entry.arn)
        if is_recorded and history.track(_GROUPS, entry.arn, [entry.groups, settings]):
            changed[entry.arn] = entry.groups
    return changed


def has_word(variable: str, word: str) -> str:
    """Return the shell test for whether ``word`` is in the text output that a variable holds."""
    return f'[[ " ${{{variable}//[[:space:]]/ }} " == *{quote_shell_word(f" {word} ")}* ]]'


def _stop(problem: str) -> str:
    return f"echo {quote_shell_word(problem)} >&2; false"
