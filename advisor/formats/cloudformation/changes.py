"""Apply a later export, or an edit of the user's template, to the same stack."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.aws.resource_types import AUTO_SCALING_GROUP, EKS_CLUSTER, NODEGROUP
from advisor.formats.aws.writing.account import format_stack_tags, is_imported_stack
from advisor.formats.aws.writing.added_cidrs import track_added_cidrs
from advisor.formats.aws.writing.api_access import describe_api_host
from advisor.formats.aws.writing.change_sets import (
    CLUSTER_STACK,
    EXECUTE_CHANGE_SET,
    REVIEW_CHANGE_SET,
    Stack,
    find_changed_defaults,
    format_template_flags,
    list_required_parameters,
    look_up_stack,
    require_values,
    select_resources,
)
from advisor.formats.aws.writing.endpoint_closing import plan_export_closing
from advisor.formats.aws.writing.installation import format_kubeconfig_command
from advisor.formats.aws.writing.stack_template import (
    DEPLOY_COMMAND,
    CloudFormationTemplate,
    describe_template_bucket,
    to_stack_name,
)
from advisor.formats.aws.writing.stack_updates import INGRESS_RULE, keep_logical_ids
from advisor.formats.cloudformation.access_changes import plan_access_edit, plan_access_update
from advisor.formats.cloudformation.earlier_change_sets import (
    TEMPORARY_TEMPLATE,
    TWO_UPDATES,
    HeldGroup,
    associate_cidrs_first,
    hold_template_versions,
    list_combined_updates,
    track_combined_updates,
)
from advisor.formats.cloudformation.node_counts import (
    ScaledGroup,
    keep_live_counts,
    list_reset_groups,
    list_scaled_groups,
)
from advisor.formats.cloudformation.reading.template import is_generated_by_eksctl
from advisor.formats.cloudformation.stack_update import evaluate_resources
from advisor.formats.editing.endpoint_closing import plan_edit_closing
from advisor.formats.editing.rollout import EditedFiles, Rollout
from advisor.formats.exporting.change_plan import ChangePlan, CreationGuard, parse_file
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import (
    KEEPS_LIVE_COUNTS,
    SCALE_IN_WARNING,
    changes_count,
    describe_regrouped_counts,
    has_live_count,
    may_scale_in,
)
from advisor.formats.exporting.node_replacement import (
    KEEPS_POD_ADDRESSES,
    MANAGED_GROUP_ORDER,
    REPEAT,
    REPLACE_NODES,
    TERMINATE_INSTANCE,
    changes_pod_addresses,
    describe_move_to_node_pools,
    replace_node,
    replace_older_nodes,
    terminate_instance,
    track_pod_addresses,
)
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Mode, Step
from advisor.formats.exporting.steps import Note, as_setup, as_step, name_command
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design

_ROLLING_POLICIES: Final = frozenset({"AutoScalingRollingUpdate", "AutoScalingReplacingUpdate"})
_ROLLING_ORDER: Final = (
    "In a rolling update of an Auto Scaling group, it terminates each batch of instances before it "
    "starts new ones. Only a termination handler drains them."
)
_HOLD_VERSIONS: Final = Step("Build a template that keeps the launch template versions")
_CHECK_STACK: Final = Step(
    "Compare stack and template",
    f"{DEPLOY_COMMAND}--no-execute-changeset",
    Mode.IF_NEEDED,
    done_if=('echo "$CHANGE_SET"', ""),
)
_REPLACE_INSTANCES: Final = Step(
    "Replace the etcd and control plane instances", TERMINATE_INSTANCE, Mode.FOR_EACH, ("INSTANCE",)
)


def plan_change(
    draft: ExportDraft, exported: CloudFormationTemplate, files: Mapping[str, str], history: History
) -> ChangePlan:
    """Return the steps that apply ``files``. ``exported`` knows the field of each parameter."""
    design, name = draft.design, draft.file()
    template = next(iter(parse_file(files, name)), {})
    region = design.placement.region
    stack = Stack(quote_shell_word(to_stack_name(design.name)), format_option("region", region))
    values, groups = _choose_parameters(design, exported, template, history)
    added = [
        each for each in list_required_parameters(template) if history.track("parameter", each)
    ]
    tags = format_stack_tags(design.account) if _owns_stack_tags(design) else ""
    flags = format_template_flags(files.get(name, ""), template) + tags
    lookups, overrides = keep_live_counts(stack, template, groups, values)
    relaunches = history.track("setting", "launch templates", _get_launch_settings(template))
    resized = [group.logical_id for group in groups]
    held = track_combined_updates(
        dict(template), resized, history, has_new_launch_settings=relaunches
    )
    file = quote_shell_word(name), files.get(name, "")
    access = plan_access_update(design, template, stack, history)
    overrides = require_values(added) | overrides | access.overrides
    closing = plan_export_closing(design, history)
    update = [
        *_preview_file(stack, template, file, lookups, overrides, held, tags),
        describe_review(template),
        *access.before_execution,
        stack.execute(),
    ]
    has_changed = history.track("setting", "template", template)
    if not (has_changed or access.before_execution):
        update = _reduce_to_check(update)
    steps = [
        *describe_regrouped_counts(history.previous, design),
        *describe_template_bucket(flags, region),
        *closing.before,
        *associate_cidrs_first(stack, template, flags, track_added_cidrs(design, history)),
        *([Note(KEEPS_LIVE_COUNTS)] if lookups else []),
        *([Note(SCALE_IN_WARNING)] if lookups or may_scale_in(history.previous, design) else []),
        *access.before,
        *update,
        *access.after,
        *closing.after,
    ]
    if design.control_plane.managed:
        steps += _update_termination_protection(design, history)
        steps += [*describe_api_host(design), as_setup(format_kubeconfig_command(design))]
    else:
        steps += [*describe_api_host(design), as_setup('export KUBECONFIG="$PWD/admin.conf"')]
    if relaunches:
        steps += _replace_instances(design, template, stack.options)
    old_nodes = replace_older_nodes(KEEPS_POD_ADDRESSES, stack.options)
    stacks = format_command(
        *("aws", "cloudformation", "describe-stacks", "--region", design.placement.region),
        *("--query", f"length(Stacks[?StackName=='{to_stack_name(design.name)}'])"),
        *("--output", "json"),
    )
    return ChangePlan(
        steps,
        clean_up=list(old_nodes) if track_pod_addresses(design, history) else [],
        files={name: keep_logical_ids(files[name], template, history, INGRESS_RULE)}
        if template
        else {},
        undrained_groups=list(describe_move_to_node_pools(design, history)),
        guard=CreationGuard(DEPLOY_COMMAND, f'[ "$({stacks})" = 0 ]'),
    )


def _reduce_to_check(update: Sequence[str]) -> list[str]:
    """Make one step of an update that is empty unless the user has edited the template."""
    *preview, review, execute = update
    return [
        *(as_setup(line) if isinstance(line, Command) else line for line in preview),
        *as_step(_CHECK_STACK, [review, Command(execute)]),
    ]


def _owns_stack_tags(design: Design) -> bool:
    """--tags replaces all tags of a stack, and an imported template does not show them."""
    return design.control_plane.managed and not is_imported_stack(design)


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that apply an edit of the user's template."""
    before, after = edit.parse_documents()
    if len(before) != 1 or len(after) != 1:
        return Rollout(obstacle="the input has several templates. Deploy each to its own stack")
    if is_generated_by_eksctl(after[0]):
        return Rollout(obstacle="eksctl manages this stack. Make the change with eksctl")
    return Rollout.from_steps(_apply_edit(edit, before[0], after[0]))


def _apply_edit(edit: EditedFiles, before: Tree, after: Tree) -> Iterator[str]:
    stack, path = Stack(CLUSTER_STACK, format_option("region", edit.region)), edit.changed[0]
    transition = edit.transition
    for cluster in list(select_resources(before, EKS_CLUSTER).values())[:1]:
        # A parameter's default says nothing about the deployed name.
        if isinstance(name := get_nested(cluster, "Properties", "Name"), str):
            yield look_up_stack(name, stack.options)
    file = edit.format_path(path), edit.after[path]
    closing = plan_edit_closing(edit)
    yield from closing.before
    yield from preview_update(stack, before, after, find_changed_defaults(before, after), file)
    # A manual step can be the new name that lets CloudFormation replace a node group.
    yield describe_review(after if transition.replaces_nodes or transition.unapplied else {})
    yield stack.execute()
    yield from plan_access_edit(edit, after, stack)
    yield from closing.after
    old, new = ({**each, "Resources": evaluate_resources(each)} for each in (before, after))
    if _get_launch_settings(old) != _get_launch_settings(new):
        yield from _replace_instances(transition.after, after, stack.options)
    if changes_pod_addresses(transition):
        yield from replace_older_nodes(KEEPS_POD_ADDRESSES, stack.options)


def preview_update(
    stack: Stack,
    before: Mapping[str, Any],
    after: Mapping[str, Any],
    values: Mapping[str, str],
    file: tuple[str, str] | None,
) -> Iterator[str]:
    """Yield the steps that show the change set between two templates.

    ``file`` has the shell word and the text of ``after``. Without it, only ``values`` change.
    """
    lookups, overrides = keep_live_counts(stack, after, list_reset_groups(before, after), values)
    if file is None:
        yield from stack.begin_update()
        yield from lookups
        yield from stack.preview_parameters(after, overrides)
        return
    deployed = before.get("Parameters") or {}
    added = require_values(each for each in list_required_parameters(after) if each not in deployed)
    held = list_combined_updates(dict(before), dict(after))
    yield from _preview_file(stack, after, file, lookups, added | overrides, held)


def _preview_file(
    stack: Stack,
    template: Mapping[str, Any],
    file: tuple[str, str],
    lookups: Sequence[Command],
    overrides: Mapping[str, str],
    held: Sequence[HeldGroup],
    tag_flags: str = "",
) -> Iterator[str]:
    """Yield the steps up to the change set of the whole file, which the caller executes."""
    word, text = file
    flags = format_template_flags(text, template) + tag_flags
    if not held:
        yield from (*stack.begin_update(), *lookups, *stack.preview_file(word, flags, overrides))
        return
    yield TWO_UPDATES
    yield from as_step(_HOLD_VERSIONS, hold_template_versions(stack, word, text, held))
    yield from (*stack.begin_update(), *lookups)
    yield from stack.preview_file(TEMPORARY_TEMPLATE, flags, overrides)
    yield describe_review(template)
    yield stack.execute()
    # The stack keeps its parameter values, so no size changes together with a version.
    yield from (*stack.begin_update(), *stack.preview_file(word, flags, {}))


def describe_review(template: Mapping[str, Any]) -> str:
    """Return the prose after a change set, with the order in which nodes are replaced."""
    managed = [MANAGED_GROUP_ORDER] if select_resources(template, NODEGROUP) else []
    groups = select_resources(template, AUTO_SCALING_GROUP).values()
    rolling = [_ROLLING_ORDER] if any(map(replaces_own_instances, groups)) else []
    return " ".join((REVIEW_CHANGE_SET, *rolling, *managed, EXECUTE_CHANGE_SET))


def replaces_own_instances(group: Mapping[str, Any]) -> bool:
    """Return whether CloudFormation replaces the instances of an Auto Scaling group."""
    return not _ROLLING_POLICIES.isdisjoint(group.get("UpdatePolicy") or ())


def _choose_parameters(
    design: Design, exported: CloudFormationTemplate, template: Mapping[str, Any], history: History
) -> tuple[dict[str, str], list[ScaledGroup]]:
    """Return the values of the design, and the groups that get their current size instead."""
    parameters = exported.list_design_parameters()
    values = {name: str(each.value["Default"]) for name, each in parameters.items()}
    pools = [pool for pool in design.nodes.pools if has_live_count(pool, design)]
    kept = {
        f"nodes.pools[{p.name}].desired"
        for p in pools
        if not changes_count(history.previous, design, p)
    }
    groups = []
    for name, group in list_scaled_groups(template).items():
        limits = [values.get(str(get_nested(each, "Ref"))) for each in (group.min, group.max)]
        is_updated = history.track("scaled group", name, [group.settings, limits])
        parameter = parameters.get(group.parameter)
        if parameter.path in kept if parameter else pools and len(kept) == len(pools):
            values.pop(group.parameter, None)
            # Any update can give the launch template of an Auto Scaling group the latest AMI.
            if is_updated or not group.is_managed:
                groups.append(group)
    return values, groups


def format_termination_protection(design: Design, *, enable: bool) -> str:
    """Return the command that turns the stack's termination protection on or off."""
    return format_command(
        *("aws", "cloudformation", "update-termination-protection"),
        "--enable-termination-protection" if enable else "--no-enable-termination-protection",
        *("--region", design.placement.region, "--stack-name", to_stack_name(design.name)),
    )


def _update_termination_protection(design: Design, history: History) -> Iterator[Command]:
    enable = design.control_plane.deletion_protection
    if history.track("setting", "control_plane.deletion_protection", enable):
        yield name_command(
            "Update the stack's termination protection",
            "aws cloudformation update-termination-protection",
            format_termination_protection(design, enable=enable),
        )


def _get_launch_settings(template: Mapping[str, Any]) -> list[Any]:
    kinds = ("AWS::EC2::LaunchTemplate", "AWS::AutoScaling::LaunchConfiguration")
    return [select_resources(template, *kinds), template.get("Mappings")]


def _replace_instances(design: Design, template: Mapping[str, Any], options: str) -> Iterator[str]:
    """Yield the steps for Auto Scaling groups, whose instances outlast their launch template."""
    if all(map(replaces_own_instances, select_resources(template, AUTO_SCALING_GROUP).values())):
        return
    if not design.control_plane.managed:
        which = (
            "If the launch template of an etcd or control plane instance has a new version, run "
            "this for one instance at a time, etcd first. Continue when sudo k8s-machine "
            "wait-until-ready succeeds on its replacement:"
        )
        terminate = terminate_instance('"${INSTANCE:?set INSTANCE to the instance ID}"', options)
        yield from as_step(_REPLACE_INSTANCES, [which, terminate])
    which = (
        "If the launch template of a self-managed node group has a new version, run this for one "
        "of its nodes at a time. Continue when the replacement is Ready:"
    )
    yield from as_step(REPLACE_NODES, [which, *replace_node(options), REPEAT])
