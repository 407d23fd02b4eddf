"""Create the successors of a node group before Terraform destroys it.

``create_before_destroy`` orders only a replacement at the same address. A group that is renamed,
split by AZ or merged gets another address, so one apply would destroy and create at the same time.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import Call, Word, call_function, call_program
from advisor.formats.steps.step import Consent, Mode, Once, Prose, Step
from advisor.formats.terraform.planner.node_counts import format_address
from advisor.formats.terraform.planner.plans import TERRAFORM
from advisor.formats.terraform.writing.nodes import plan_node_group_resources

_ADDRESS: Final = "node group address"


def create_successors_first(
    draft: ExportDraft, history: History, variables: Sequence[Word], plan: Call
) -> Iterator[Step]:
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
    create = call_program(*variables, "tofu", "apply", *_select(successors, retired))
    drain = (
        "Scale the new groups until their Ready nodes can hold the pods, and drain the old nodes. "
        "Then plan again:"
    )
    yield Step(
        "Create the new node groups first",
        [Prose(condition), create, Prose(drain, Consent.PERSON), plan],
        "tofu apply",
        check=call_function(TERRAFORM, "lacks_resources", *retired),
        once=Once("successors", [sorted(retired), successors], lasts_whole_run=True),
        mode=Mode.OPTIONAL,
    )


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
