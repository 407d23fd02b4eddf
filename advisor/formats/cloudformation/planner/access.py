"""Change the access entries and the OIDC provider of a deployed stack."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import ACCESS_ENTRY
from advisor.formats.aws.steps.access import ACCESS, AccessChange, format_update_query
from advisor.formats.aws.writing.access_entries import AccessEntry, list_access_entries
from advisor.formats.aws.writing.stacks.logical_ids import (
    ADMIN,
    ADMIN_ENTRY,
    get_entry_logical_id,
    get_entry_parameter,
)
from advisor.formats.aws.writing.stacks.steps import Stack
from advisor.formats.cloudformation.planner.libraries import STACK_ACCESS
from advisor.formats.cloudformation.stack_update import evaluate_resources, select_resources
from advisor.formats.exporting.history import History
from advisor.formats.exporting.user_access import get_oidc_login
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import Call, Word, call_function, call_program, expand_variable
from advisor.formats.steps.step import Once, Prose, Step
from advisor.model.design import Design

_PROVIDER_KIND: Final = "identity provider"
_GROUPS_ARE_RESET: Final = Prose(
    "The update removes any groups that you added to these entries outside the stack, and the step "
    "after it restores them. If the script stops in between, restore them from this output:"
)


class AccessUpdate(NamedTuple):
    """What surrounds the change set."""

    before: Sequence[Step]
    overrides: Mapping[str, Word]
    before_execution: Sequence[Call | Prose]
    after: Sequence[Step]


def plan_access_update(
    design: Design,
    template: Mapping[str, Any],
    stack: Stack,
    history: History,
    own_entries: Mapping[str, str] | None = None,
) -> AccessUpdate:
    """Return the steps and the parameters for the roles and the provider that have changed.

    For the user's own file, ``own_entries`` has the logical ID of each role that it has or had.
    """
    resources = template.get("Resources") or {}
    if not design.control_plane.managed:
        return AccessUpdate([], {}, [], [])
    is_imported = own_entries is None and ADMIN_ENTRY not in resources
    if is_imported:
        own_entries = find_entries({"Resources": evaluate_resources(dict(template))})

    def get_id(role: str) -> str:
        return (own_entries or {}).get(role) or get_entry_logical_id(role)

    def find_loss(role: str) -> Call:
        if is_imported and get_id(role) not in resources:
            return call_program("echo", "yes")  # the record lacks the ID of a removed entry
        return call_function(STACK_ACCESS, "owns_entry", get_id(role))

    entries = [entry for entry in list_access_entries(design) if get_id(entry.arn) in resources]
    if is_imported:
        _record_previous_entries(design, entries, history)
    change = AccessChange(design, entries, history, rewritten_by=design.account.tags)
    provider = list(_remove_replaced_provider(design, history))
    if not change.has_steps:
        return AccessUpdate([], {}, provider, [])
    parameters = template.get("Parameters") or {}
    added = [role for role in change.added if get_entry_parameter(role) in parameters]
    before = [
        Step("", list(_look_up_entries(stack, added))),
        *change.check_lockout(find_loss),
    ]
    if regrouped := change.regrouped:
        saves = (
            call for role in regrouped for call in _save_groups(role, get_id(role), regrouped[role])
        )
        once = Once("save groups", [regrouped, design.account.tags], lasts_whole_run=True)
        title, command = "Save the Kubernetes groups", "aws eks describe-access-entry"
        before.append(Step(title, [_GROUPS_ARE_RESET, *saves], command, once=once))
    if own_entries is None:
        after = [*change.grant(_name_saved_update), *change.revoke()]
    else:  # the roles were read from the template, so the stack manages their policies
        after = list(change.set_groups(_name_saved_update))
    overrides = {name: expand_variable(name) for name in map(get_entry_parameter, added)}
    return AccessUpdate(before, overrides, provider, after)


def find_entries(template: Mapping[str, Any]) -> dict[str, str]:
    """Return the logical ID of each role's entry. The resources must have been evaluated."""
    entries = select_resources(template, ACCESS_ENTRY).items()
    return {str(get_nested(entry, "Properties", "PrincipalArn")): name for name, entry in entries}


def _record_previous_entries(
    design: Design, entries: Sequence[AccessEntry], history: History
) -> None:
    """Earlier releases recorded no roles of an imported template, which would all look new."""
    if (previous := history.previous) is None:
        return
    elsewhere = {entry.arn for entry in list_access_entries(design) if entry not in entries}
    kept = [entry for entry in list_access_entries(previous) if entry.arn not in elsewhere]
    earlier = History()
    AccessChange(previous, kept, earlier, rewritten_by=previous.account.tags)
    if login := get_oidc_login(previous):
        earlier.track(_PROVIDER_KIND, login.name)
    history.replace_earlier(e for e in earlier.entries if not history.was_exported(e.kind, e.name))


def _look_up_entries(stack: Stack, added: Sequence[str]) -> Iterator[Call]:
    """Set ``owned``, and for each added role whether it has an entry outside the stack."""
    query = f"StackResourceSummaries[?ResourceType=='{ACCESS_ENTRY}'].LogicalResourceId"
    yield stack.call("list-stack-resources", "--query", query, "--output", "text", into="owned")
    if not added:
        return
    query = f"Stacks[0].Parameters[?ParameterKey=='{ADMIN}'].ParameterValue"
    admin = stack.call("describe-stacks", "--query", query, "--output", "text")
    yield call_function(STACK_ACCESS, "run_if_owned", ADMIN_ENTRY, *admin.words, into="admin")
    yield call_function(ACCESS, "list_access_entries", into="entries")
    for role in added:
        found = map(expand_variable, ("admin", "entries"))
        words: list[Word] = [role, get_entry_logical_id(role), *found]
        yield call_function(
            STACK_ACCESS, "has_entry_elsewhere", *words, into=get_entry_parameter(role)
        )


def _save_groups(role: str, logical_id: str, groups: Sequence[str]) -> Iterator[Call]:
    """An updated entry has only the groups of the template. They are printed in case it fails."""
    name, query = _name_saved_update(role), format_update_query(groups)
    lookup = "describe_access_entry", role, "--query", query, "--output", "json"
    yield call_function(STACK_ACCESS, "run_if_owned", logical_id, *lookup, into=name)
    yield call_program("echo", role, expand_variable(name))


def _name_saved_update(role: str) -> str:
    return f"{get_entry_logical_id(role)}Groups"


def _remove_replaced_provider(design: Design, history: History) -> Iterator[Call | Prose]:
    """CloudFormation creates a replacement first, but a cluster can have only one provider."""
    if (login := get_oidc_login(design)) is None:
        return
    history.track(_PROVIDER_KIND, login.name)
    if retired := history.list_retired(_PROVIDER_KIND):
        yield Prose("This first removes the old OIDC provider, if the cluster still has it.")
    for name in retired:
        yield call_function(STACK_ACCESS, "remove_identity_provider", name)
