"""Handle the desired sizes that the exported root module leaves to Cluster Autoscaler.

``ignore_changes`` keeps the size of a group, with two gaps. EKS rejects limits that exclude that
size (hashicorp/terraform-provider-aws#31613), and a replacement starts at the configured size.
"""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.amis import choose_ami_type, get_custom_ami
from advisor.formats.aws.writing.features import ComputeForm
from advisor.formats.aws.writing.resource_selection import get_compute_form
from advisor.formats.exporting.draft import ExportDraft, ExportedNodeGroup, uses_cluster_autoscaler
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import (
    KEEPS_LIVE_COUNTS,
    SCALE_IN_WARNING,
    changes_count,
    define_resize_function,
    name_resize_function,
)
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_setup, as_step
from advisor.formats.steps.lines import Command
from advisor.formats.terraform.writing.nodes import NodeGroupResource, plan_node_group_resources
from advisor.model.design import Design
from advisor.model.node_platforms import uses_auto_mode

_FIND_NAME: Final = r"""find_group_name() {
  addresses=$(tofu state list) || return
  [[ $'\n'$addresses$'\n' == *$'\n'"$1"$'\n'* ]] || return 0
  attributes=$(tofu state show -no-color "$1") || return
  echo "$attributes" | sed -nE 's/^    (node_group_)?name *= "(.*)"$/\2/p'
}"""
"""The name is generated. A group that is not in the state yet is created with its sizes."""


def keep_live_counts(draft: ExportDraft, history: History) -> tuple[list[str], str]:
    """Return the steps before the plan, and the variable assignments to put in front of it."""
    design = draft.design
    options = format_option("region", design.placement.region)
    functions: dict[bool, Command] = {}
    commands: list[str] = []
    variables = ""
    for resource in plan_node_group_resources(draft):
        is_managed = get_compute_form(resource.pool, design) == ComputeForm.MANAGED
        is_chosen = changes_count(history.previous, design, resource.pool)
        limits = [(group.min, group.max) for group in resource.parts]
        is_resized = history.track("node limits", resource.name, limits)
        is_replaced = is_managed and _track_replacement(draft, resource, history)
        if is_chosen or is_resized or is_replaced:
            cluster = quote_shell_word(design.name) if is_managed else ""
            functions[is_managed] = define_resize_function(options, cluster=cluster)
            for index, group in enumerate(resource.parts):
                address = format_address(design, resource, group)
                commands.append(f"name=$({format_command('find_group_name', address)})")
                sizes = _format_sizes(resource, group, history.previous, is_chosen=is_chosen)
                resize = f'{name_resize_function(is_managed=is_managed)} "$name" {sizes}'
                commands.append(f'if [ -n "$name" ]; then {resize}; else size={group.desired}; fi')
                commands += [_remember_size(resource, index)] * is_replaced
            variables += _format_size_variable(resource) * is_replaced
    if not commands or not uses_cluster_autoscaler(design) or uses_auto_mode(design):
        return [], ""
    why = f"Set the sizes that Terraform ignores. {KEEPS_LIVE_COUNTS} {SCALE_IN_WARNING}"
    lines = [why, as_setup(_FIND_NAME), *functions.values(), *map(Command, commands)]
    return as_step(Step("Keep each node group within its new limits"), lines), variables


def format_address(design: Design, resource: NodeGroupResource, group: ExportedNodeGroup) -> str:
    """Return the address of one node group in the state."""
    is_managed = get_compute_form(resource.pool, design) == ComputeForm.MANAGED
    kind = "aws_eks_node_group" if is_managed else "aws_autoscaling_group"
    key = f'["{group.zones[0]}"]' if resource.is_per_zone else ""
    return f"{kind}.{resource.name}{key}"


def _track_replacement(draft: ExportDraft, resource: NodeGroupResource, history: History) -> bool:
    pool = resource.pool
    ami_type = "CUSTOM" if get_custom_ami(pool) else choose_ami_type(pool, draft.catalog)
    settings = [pool.instance_types, ami_type, resource.parts[0].spot, resource.zones]
    return history.track("fixed settings", resource.name, settings)


def _format_sizes(
    resource: NodeGroupResource,
    group: ExportedNodeGroup,
    previous: Design | None,
    *,
    is_chosen: bool,
) -> str:
    """Return the arguments of the resize function after the group's name."""
    pool, sizes = resource.pool, f"{group.min} {group.max}"
    earlier = previous.nodes.pools if previous else ()
    # The user's variables may allow more nodes than the design, so only these edits scale in.
    if is_chosen:
        sizes += f" {group.desired} {group.desired}"
    elif any(old.name == pool.name and old.max > pool.max for old in earlier):
        sizes += f" {group.min} {group.max}"
    return sizes


def _name_size(resource: NodeGroupResource, index: int) -> str:
    return f"size_{resource.name}" + ("" if resource.has_equal_sizes else f"_{index}")


def _remember_size(resource: NodeGroupResource, index: int) -> str:
    """Groups that share a variable all start at the size of the largest."""
    name = _name_size(resource, index)
    is_shared = resource.has_equal_sizes and index
    return f"{name}=$((size > {name} ? size : {name}))" if is_shared else f"{name}=$size"


def _format_size_variable(resource: NodeGroupResource) -> str:
    """Unlike -var, an environment variable does not override the user's variables files."""
    sizes = {
        group.zones[
            0
        ]: f"{{min={group.min},desired=${_name_size(resource, index)},max={group.max}}}"
        for index, group in enumerate(resource.parts)
    }
    by_zone = ",".join(f"{zone}={value}" for zone, value in sizes.items())
    value = next(iter(sizes.values())) if resource.has_equal_sizes else f"{{{by_zone}}}"
    return f'TF_VAR_{resource.name}="{value}" '
