"""Change the access entries and the OIDC provider of a deployed stack."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import ACCESS_ENTRY
from advisor.formats.aws.steps.access import ACCESS, AccessChange, format_update_query
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.logical_ids import (
    ADMIN,
    ADMIN_ENTRY,
    IDENTITY_PROVIDER_ID,
    get_entry_logical_id,
    get_entry_parameter,
)
from advisor.formats.aws.writing.stack_steps import Stack
from advisor.formats.cloudformation.planner.libraries import STACK_ACCESS
from advisor.formats.exporting.history import History
from advisor.formats.exporting.user_access import get_oidc_login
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
    # The record of a folder does not have the logical IDs of an imported template.
    is_known = (
        own_entries is not None or ADMIN_ENTRY in resources or IDENTITY_PROVIDER_ID in resources
    )
    if not (design.control_plane.managed and is_known):
        return AccessUpdate([], {}, [], [])

    def get_id(role: str) -> str:
        return (own_entries or {}).get(role) or get_entry_logical_id(role)

    entries = [entry for entry in list_access_entries(design) if get_id(entry.arn) in resources]
    change = AccessChange(design, entries, history, rewritten_by=design.account.tags)
    provider = list(_remove_replaced_provider(design, history))
    if not change.has_steps:
        return AccessUpdate([], {}, provider, [])
    parameters = template.get("Parameters") or {}
    added = [role for role in change.added if get_entry_parameter(role) in parameters]
    before = [
        Step("", list(_look_up_entries(stack, added))),
        *change.check_lockout(lambda role: call_function(STACK_ACCESS, "owns_entry", get_id(role))),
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
        words = (
            role,
            get_entry_logical_id(role),
            expand_variable("admin"),
            expand_variable("entries"),
        )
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
