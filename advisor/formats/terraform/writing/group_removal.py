"""Create the successors of a node group before Terraform destroys it.

``create_before_destroy`` orders only a replacement at the same address. A group that is renamed,
split by AZ or merged gets another address, so one apply would destroy and create at the same time.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import as_step
from advisor.formats.steps.lines import Command
from advisor.formats.terraform.writing.node_counts import format_address
from advisor.formats.terraform.writing.nodes import plan_node_group_resources

_ADDRESS: Final = "node group address"


def create_successors_first(
    draft: ExportDraft, history: History, variables: str, plan: Command
) -> Iterator[str]:
    """Yield the steps between ``plan`` and its apply. ``variables`` are its assignments."""
    if history.previous is not None:
        history.add_latest(_ADDRESS, _list_addresses(ExportDraft(history.previous, draft.catalog)))
    for address in _list_addresses(draft):
        history.track(_ADDRESS, address)
    retired, successors = history.list_retired(_ADDRESS), history.track_successors(_ADDRESS)
    if not retired or not successors:
        return
    condition = (
        f"Skip this step unless the plan destroys {' or '.join(retired)}. Terraform "
        "would not wait for the new node groups, so review and create them first:"
    )
    create = Command(variables + format_command("tofu", "apply", *_select(successors, retired)))
    drain = (
        "Scale the new groups until their Ready nodes can hold the pods, and drain the old nodes. "
        "Then plan again:"
    )
    step = Step("Create the new node groups first", "tofu apply", Mode.OPTIONAL)
    yield from as_step(step, [condition, create, drain, Command(plan)])


def _list_addresses(draft: ExportDraft) -> list[str]:
    return [
        format_address(draft.design, resource, group)
        for resource in plan_node_group_resources(draft)
        for group in resource.parts
    ]


def _select(successors: Sequence[str], retired: Sequence[str]) -> list[str]:
    """A target without a key includes the old groups of each AZ. -exclude needs OpenTofu 1.9."""
    if any(address.partition("[")[0] in successors for address in retired):
        return [f"-exclude={address}" for address in retired]
    return [f"-target={address}" for address in successors]
