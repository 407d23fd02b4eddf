"""Tell the plan of an exported root module about the access that its state does not have."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.aws.steps.access import OTHER_GROUPS
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.steps.calls import Call, call_function
from advisor.formats.steps.step import Once, Step
from advisor.formats.terraform.planner.plans import PLAN_FILE, TERRAFORM
from advisor.formats.terraform.resource_types import EXISTING_ENTRIES, OTHER_GROUPS_VARIABLE
from advisor.formats.terraform.writing.access import ADMIN_POLICIES, ENTRIES
from advisor.model.design import Design

ACCESS_OPTIONS: Final = "ACCESS_OPTIONS"
"""An array of options for the plan. It stays empty once the added roles are applied."""
LACKS_CLUSTER: Final = Call(("lacks_eks_cluster",), TERRAFORM)
"""Skips a step until a creation has got as far as the cluster."""


def look_up_other_access(design: Design, added: Sequence[str]) -> Iterator[Step]:
    """Yield the steps before a plan. ``added`` has the roles that an earlier export lacked."""
    if roles := [entry.arn for entry in list_access_entries(design) if entry.groups]:
        query = f"accessEntry.{OTHER_GROUPS} || `[]`"
        call = call_function(TERRAFORM, "export_other_groups", OTHER_GROUPS_VARIABLE, query, *roles)
        yield Step("", [call], check=LACKS_CLUSTER)
    if added:
        variable, record = EXISTING_ENTRIES[1], ".".join(EXISTING_ENTRIES)
        call = call_function(TERRAFORM, "record_other_entries", ENTRIES, variable, record)
        once = Once("other entries", sorted(added), lasts_whole_run=True)
        yield Step("", [call], check=LACKS_CLUSTER, once=once)


def find_loss_in_plan(role: str) -> Call:
    """Return the call that prints whether the plan takes a role's entry or admin policy."""
    addresses = (f'{address}["{role}"]' for address in (ENTRIES, ADMIN_POLICIES))
    return call_function(TERRAFORM, "is_destroyed", PLAN_FILE, *addresses)
