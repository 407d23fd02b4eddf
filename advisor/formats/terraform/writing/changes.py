"""Apply a later export, or an edit of the user's root module, to the same state."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.changes.transition import Transition
from advisor.formats.aws.writing.added_cidrs import describe_cidr_wait, track_added_cidrs
from advisor.formats.aws.writing.api_access import describe_api_host
from advisor.formats.aws.writing.endpoint_closing import plan_export_closing
from advisor.formats.aws.writing.features import ComputeForm, list_node_group_pools
from advisor.formats.aws.writing.installation import format_kubeconfig_command
from advisor.formats.aws.writing.resource_selection import (
    filter_pools_by_form,
    uses_termination_handler,
)
from advisor.formats.aws.writing.vpc import creates_vpc
from advisor.formats.editing.endpoint_closing import plan_edit_closing
from advisor.formats.editing.rollout import EditedFiles, Rollout
from advisor.formats.exporting.change_plan import ChangePlan, CreationGuard
from advisor.formats.exporting.conditional_commands import pipe_on_success, run_if_present
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import (
    KEEPS_POD_ADDRESSES,
    MANAGED_GROUP_ORDER,
    changes_pod_addresses,
    describe_move_to_node_pools,
    replace_older_nodes,
    track_pod_addresses,
)
from advisor.formats.exporting.shell import format_command, format_option
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step, name_command
from advisor.formats.steps.lines import Command
from advisor.formats.terraform.root_commands import TerraformRoot
from advisor.formats.terraform.writing.access import keep_other_groups, plan_access_update
from advisor.formats.terraform.writing.group_removal import create_successors_first
from advisor.formats.terraform.writing.log_key import keep_retired_log_key
from advisor.formats.terraform.writing.node_counts import keep_live_counts
from advisor.formats.terraform.writing.pod_subnets import format_cidr_address
from advisor.model.design import Design
from advisor.model.infrastructure import NodePool

_PLAN_FILE: Final = "plan"
_PLAN: Final = "Plan the change"
_EXTEND_VPC: Final = Step("Add the new CIDRs to the VPC", f"tofu apply {_PLAN_FILE}")
_REVIEW_PLAN: Final = "Review what the plan replaces or destroys."
_REPLACEMENT_ORDER: Final = (
    'With "+/-", the new node group is created first. With "-/+", the old one is deleted first. '
    f"{MANAGED_GROUP_ORDER}"
)
_KEEPS_INSTANCES: Final = (
    "Without instance_refresh, a self-managed node group keeps its instances when its launch "
    "template changes. Skip the nodes of other groups."
)
_CHECK_SIZES: Final = (
    "If the plan lowers the desired size of an autoscaled node group, set the current number of "
    "nodes in the files and plan again."
)


def plan_change(draft: ExportDraft, _files: Mapping[str, str], history: History) -> ChangePlan:
    """Return the steps that apply the root module to a running cluster."""
    design, root = draft.design, TerraformRoot(program="tofu")
    options = format_option("region", design.placement.region)
    scaling, variables = keep_live_counts(draft, history)
    old_nodes = list(replace_older_nodes(KEEPS_POD_ADDRESSES, options))
    access = plan_access_update(design, _PLAN_FILE, history)
    main = root.plan_command(_PLAN_FILE)
    plan = name_command(_PLAN, main, variables + main + access.plan_options)
    check = pipe_on_success(
        root.command(f"show -json {_PLAN_FILE}"), "k8s-advisor check -", "planned"
    )
    closing = plan_export_closing(design, history)
    steps = [
        as_setup(f"rm -f {_PLAN_FILE}"),
        as_setup(root.command("init")),
        *closing.before,
        *keep_retired_log_key(design, history),
        *as_step(_EXTEND_VPC, _associate_cidrs_first(design, history)),
        *scaling,
        *keep_other_groups(design),
        *access.before_plan,
        plan,
        *access.before_apply,
        name_command("Check the plan", "k8s-advisor check -", check),
        *create_successors_first(draft, history, variables, plan),
        describe_review(
            replaces_nodes=bool(list_node_group_pools(design)), may_reset_sizes=bool(variables)
        ),
        _apply_plan(root, _PLAN_FILE),
        *access.after,
        *closing.after,
        *describe_api_host(design),
        as_setup(format_kubeconfig_command(design)),
    ]
    launch = [_get_launch_settings(pool) for pool in _list_unrefreshed_pools(design)]
    if launch and history.track("setting", "self-managed nodes", launch):
        steps += replace_older_nodes(_KEEPS_INSTANCES, options)
    is_new = run_if_present("tofu state list", '[ -z "$answer" ]', not_found="No state file")
    guard = CreationGuard(" apply plan", is_new)
    return ChangePlan(
        steps,
        old_nodes if track_pod_addresses(design, history) else [],
        undrained_groups=list(describe_move_to_node_pools(design, history)),
        guard=guard,
    )


def _associate_cidrs_first(design: Design, history: History) -> Iterator[str]:
    """In an existing VPC, the root module of the network step has them."""
    if creates_vpc(design) and (cidrs := track_added_cidrs(design, history)):
        targets = (f"-target={format_cidr_address(design, cidr)}" for cidr in cidrs)
        yield Command(format_command("tofu", "plan", f"-out={_PLAN_FILE}", *targets))
        yield "Review the plan, which only extends the VPC. Then apply it:"
        yield Command(f"tofu apply {_PLAN_FILE} && rm {_PLAN_FILE}")
        yield describe_cidr_wait(cidrs)


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's root module."""
    transition, options = edit.transition, format_option("region", edit.region)
    root = TerraformRoot.from_input(edit.folder, edit.inputs, is_folder=True)
    root = replace(
        root,
        workspace=root.workspace or transition.before.origin.workspace,
        program="tofu" if any(path.endswith(".tofu") for path in edit.after) else root.program,
    )
    closing = plan_edit_closing(edit)
    steps = [
        *_describe_ignored_sizes(transition),
        *closing.before,
        *plan_and_apply(
            root, "edit.tfplan", transition.after, replaces_nodes=transition.replaces_nodes
        ),
        *closing.after,
    ]
    if root.is_terragrunt_unit:
        steps.append("Do the same in any other unit whose files were edited.")
    self_managed = filter_pools_by_form(transition.before, ComputeForm.SELF_MANAGED)
    if changes_pod_addresses(transition):
        steps += replace_older_nodes(KEEPS_POD_ADDRESSES, options)
    elif any(group.replaces_nodes and group.old in self_managed for group in transition.groups):
        steps += replace_older_nodes(_KEEPS_INSTANCES, options)
    return Rollout.from_steps(steps)


def plan_and_apply(
    root: TerraformRoot, plan_file: str, design: Design, *, replaces_nodes: bool
) -> tuple[Command, str, Command]:
    """Return the plan of the user's root module, the prose for its review, and the apply."""
    is_scaled = any(pool.min < pool.max for pool in list_node_group_pools(design))
    plan = root.plan_command(plan_file)
    return (
        name_command(_PLAN, plan, plan),
        describe_review(replaces_nodes=replaces_nodes, may_reset_sizes=is_scaled),
        _apply_plan(root, plan_file),
    )


def _apply_plan(root: TerraformRoot, plan_file: str) -> Command:
    command = root.command(f"apply {plan_file}")
    return name_command("Apply the plan", command, command)


def describe_review(*, replaces_nodes: bool, may_reset_sizes: bool = False) -> str:
    """Return the prose between a plan and its apply."""
    details = [_REPLACEMENT_ORDER] * replaces_nodes + [_CHECK_SIZES] * may_reset_sizes
    return " ".join((_REVIEW_PLAN, *details, "Then apply the plan:"))


def _describe_ignored_sizes(transition: Transition) -> Iterator[str]:
    for group in transition.groups:
        if group.new and (group.new.min > group.old.min or group.new.max < group.old.max):
            yield (
                f'If Terraform ignores the desired size of node group "{group.name}", first scale '
                "the group to within its new limits. EKS rejects them otherwise."
            )


def _list_unrefreshed_pools(design: Design) -> Sequence[NodePool]:
    pools = filter_pools_by_form(design, ComputeForm.SELF_MANAGED)
    return () if uses_termination_handler(design) else pools


def _get_launch_settings(pool: NodePool) -> dict[str, Any]:
    return pool.model_dump(mode="json", exclude={"min", "desired", "max"}, exclude_defaults=True)
