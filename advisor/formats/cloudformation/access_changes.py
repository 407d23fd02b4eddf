"""Change the access entries and the OIDC provider of a deployed stack."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import ACCESS_ENTRY, EKS_CLUSTER
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.access_steps import (
    AccessChange,
    format_update_lookup,
    has_word,
    list_entries,
)
from advisor.formats.aws.writing.change_sets import Stack, select_resources
from advisor.formats.aws.writing.eks_updates import (
    KUBECTL,
    format_eks_command,
    write_own_kubeconfig,
)
from advisor.formats.aws.writing.logical_ids import (
    ADMIN,
    ADMIN_ENTRY,
    IDENTITY_PROVIDER_ID,
    get_entry_logical_id,
    get_entry_parameter,
)
from advisor.formats.editing.rollout import EditedFiles
from advisor.formats.exporting.access_manifest import plan_manifest_edit
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import Note, as_setup, as_step
from advisor.formats.exporting.user_access import get_oidc_login
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.text import printable

_PROVIDER_KIND: Final = "identity provider"
_SAVE_GROUPS: Final = Step("Save the Kubernetes groups", "aws eks describe-access-entry")
_GROUPS_ARE_RESET: Final = Note(
    "The update removes any groups that you added to these entries outside the stack, and the step "
    "after it restores them. If the script stops in between, restore them from this output:"
)
_REMOVE_PROVIDER: Final = Step(
    "Remove the old OIDC provider", "aws eks disassociate-identity-provider-config"
)


class AccessUpdate(NamedTuple):
    """What surrounds the change set."""

    before: list[str]
    overrides: dict[str, str]
    before_execution: list[str]
    after: list[str]


def plan_access_update(
    design: Design, template: Mapping[str, Any], stack: Stack, history: History
) -> AccessUpdate:
    """Return the steps and the parameters for the roles and the provider that have changed."""
    # An imported template can have its own logical IDs, and then gets no further steps.
    resources = template.get("Resources") or {}
    if not design.control_plane.managed or (
        ADMIN_ENTRY not in resources and IDENTITY_PROVIDER_ID not in resources
    ):
        return AccessUpdate([], {}, [], [])
    entries = [e for e in list_access_entries(design) if get_entry_logical_id(e.arn) in resources]
    change = AccessChange(design, entries, history, rewritten_by=design.account.tags)
    provider = _remove_replaced_provider(design, history)
    if not change.has_steps:
        return AccessUpdate([], {}, provider, [])
    query = f"StackResourceSummaries[?ResourceType=='{ACCESS_ENTRY}'].LogicalResourceId"
    owned = stack.run("list-stack-resources", f"--query {quote_shell_word(query)} --output text")
    before: list[str] = [as_setup(f"owned=$({owned})")]
    if change.added:
        before += map(as_setup, _look_up_other_entries(design, stack))
    overrides = {}
    for role in change.added:
        name = get_entry_parameter(role)
        is_admin = f'[ "$admin" = {quote_shell_word(role)} ]'
        is_owned = f"{has_word('owned', get_entry_logical_id(role))} || {is_admin}"
        before.append(
            as_setup(
                f"if {is_owned} || ! {has_word('entries', role)}; "
                f"then {name}=false; else {name}=true; fi"
            )
        )
        overrides[name] = f'"${name}"'
    before += change.check_lockout((), lambda role: has_word("owned", get_entry_logical_id(role)))
    before += _save_other_groups(design, change)
    after = [*change.grant(_name_saved_update), *change.revoke()]
    return AccessUpdate(before, overrides, provider, after)


def _save_other_groups(design: Design, change: AccessChange) -> list[str]:
    """An updated entry has only the groups of the template. They are printed in case it fails."""
    commands = []
    for role, groups in change.regrouped.items():
        name, lookup = _name_saved_update(role), format_update_lookup(design, role, groups)
        save = f'{name}=$({lookup}) && echo {quote_shell_word(role)} "${name}"'
        is_owned = has_word("owned", get_entry_logical_id(role))
        commands.append(Command(f"{name}='' && if {is_owned}; then {save}; fi"))
    return as_step(_SAVE_GROUPS, [_GROUPS_ARE_RESET, *commands]) if commands else []


def _name_saved_update(role: str) -> str:
    return f"{get_entry_logical_id(role)}Groups"


def plan_access_edit(edit: EditedFiles, template: Tree, stack: Stack) -> Iterator[str]:
    """Yield the steps that follow the update of the user's template, if it changes the roles."""
    transition = edit.transition
    steps = list(plan_manifest_edit(transition.before, transition.after, KUBECTL, is_eks=True))
    if not steps:
        return
    for name, entry in select_resources(template, ACCESS_ENTRY).items():
        if isinstance(get_nested(entry, "Properties", "KubernetesGroups"), Mapping):
            yield Note(
                f"The KubernetesGroups of {printable(name)} are an expression, which the edit "
                "keeps. If its role has changed, list the groups of that role's bindings there."
            )
    query = f"StackResourceSummaries[?ResourceType=='{EKS_CLUSTER}'].PhysicalResourceId"
    lookup = stack.run("list-stack-resources", f"--query {quote_shell_word(query)} --output text")
    yield as_setup(f"cluster=$({lookup})")
    yield write_own_kubeconfig(f'aws eks update-kubeconfig --name "$cluster"{stack.options}')
    yield from steps


def _look_up_other_entries(design: Design, stack: Stack) -> list[str]:
    query = f"Stacks[0].Parameters[?ParameterKey=='{ADMIN}'].ParameterValue"
    admin = stack.run("describe-stacks", f"--query {quote_shell_word(query)} --output text")
    return [
        f"entries=$({list_entries(design)})",
        f"if {has_word('owned', ADMIN_ENTRY)}; then admin=$({admin}); else admin=''; fi",
    ]


def _remove_replaced_provider(design: Design, history: History) -> list[str]:
    """CloudFormation creates a replacement first, but a cluster can have only one provider."""
    if (login := get_oidc_login(design)) is None:
        return []
    history.track(_PROVIDER_KIND, login.name)
    cluster = ("--cluster-name", design.name)
    query = ("--query", "identityProviderConfigs[].name", "--output", "text")
    names = format_eks_command(design, "list-identity-provider-configs", *cluster, *query)
    lookup = f"found=$({names})"
    commands = []
    for name in history.list_retired(_PROVIDER_KIND):
        config = ("--identity-provider-config", f"type=oidc,name={name}")
        remove = format_eks_command(
            design, "disassociate-identity-provider-config", *cluster, *config
        )
        exists = has_word("found", name)
        wait = f"while {lookup} && {exists}; do sleep 30; done && ! {exists}"
        commands.append(Command(f"{lookup} && if {exists}; then {remove} && {wait}; fi"))
    return as_step(_REMOVE_PROVIDER, commands)
