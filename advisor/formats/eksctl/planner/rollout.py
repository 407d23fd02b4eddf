"""Plan an edit of the user's eksctl configs. The files before it count as the only export."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from advisor.catalog import Catalog
from advisor.changes import LossKind
from advisor.changes.guards import run_guards
from advisor.formats.aws.steps.cluster import build_variables, connect_to_cluster
from advisor.formats.aws.writing.network.api_access import describe_api_host
from advisor.formats.aws.writing.network.stack_network import get_network_stack_name
from advisor.formats.aws.writing.stacks.steps import Stack, ask_for_review, list_template_flags
from advisor.formats.editing.node_group_replacement import (
    find_eksctl_replacements,
    select_eksctl_pod_network,
)
from advisor.formats.editing.rollout import EditedFiles, Rollout
from advisor.formats.eksctl import WRITTEN_FOR
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.network_stack import OUTPUT_PATTERN
from advisor.formats.eksctl.network_stack_files import is_network_stack
from advisor.formats.eksctl.planner.changes import ChangeSteps, plan_steps
from advisor.formats.eksctl.planner.configured_groups import get_family_name
from advisor.formats.eksctl.planner.running_cluster import ConfigFile
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.cluster_steps.rbac import plan_manifest_edit
from advisor.formats.exporting.erased_volumes import track_local_volumes
from advisor.formats.exporting.history import History
from advisor.formats.importing.placeholders import find_placeholders, iter_scalars, replace_scalars
from advisor.formats.reader_context import get_nested, list_nested_mappings, slugify_name
from advisor.formats.steps.step import Consent, Notice, Procedure, Prose, Step
from advisor.formats.yaml.documents import Tree, parse_documents
from advisor.formats.yaml.merge import apply_edits
from advisor.model.design import Design
from advisor.model.text import printable


def plan_rollout(edit: EditedFiles) -> Rollout:
    """Return the steps that take a cluster from the files before an edit to those after it."""
    old, new = _parse_files(edit.before), _parse_files(edit.after)
    # An export to the user's file renames no group. eksctl rejects the new name until it is there.
    unrenamed = list(find_eksctl_replacements(list(old.values()), list(new.values())))
    renames = [each for group in unrenamed for each in group.edits]
    new = dict(zip(new, apply_edits(list(new.values()), renames), strict=True))
    transition, history = edit.transition, History()
    before = _read_state(old, transition.before, transition.catalog)
    after = _read_state(new, transition.after, transition.catalog)
    if before.cluster != after.cluster:
        return Rollout(obstacle="the edited file describes another cluster")
    renamed = {group.old: group.new for group in (*edit.replaced_groups, *unrenamed)}
    kept = _find_groups_with_data(edit, before, after)
    plan_steps(before, history, {})
    history = History(history.entries, before.design)
    track_local_volumes(transition, history)
    plan = plan_steps(after, history, renamed, kept)
    steps = [*_deploy_network_stack(edit, new, after), *_order_steps(plan, before, after)]
    if steps and (obstacle := _find_obstacle(edit, after.files)):
        return Rollout(obstacle=obstacle, groups_with_data=kept)
    notes = (
        *(
            f"First rename node group {_quote(g.old)} to {_quote(g.new)} in the file."
            for g in unrenamed
        ),
        *(
            f"Move the data off node group {_quote(name)}, and then delete it."
            for name in kept
            if name not in renamed
        ),
        *_describe_manual_steps(before, after),
    )
    notices = [*(Notice(Prose(note, Consent.PERSON)) for note in notes), *plan.notices]
    procedure = Procedure(steps, notices, build_variables(after.design))
    return Rollout.from_procedure(procedure)._replace(groups_with_data=kept)


def _order_steps(plan: ChangeSteps, before: ClusterState, after: ClusterState) -> Iterator[Step]:
    """In a folder, the install script applies the RBAC objects at the same point."""
    rbac = list(plan_manifest_edit(before.design, after.design, is_eks=True))
    later = [*plan.updates, *rbac, *plan.removals]
    yield from plan.access
    if later:
        yield from (Step("", [Prose(note)]) for note in describe_api_host(after.design))
    if rbac or plan.needs_kubectl:
        yield connect_to_cluster()
    yield from later


def _parse_files(texts: Mapping[str, str]) -> dict[str, Tree]:
    """eksctl reads only the first document of a file."""
    return {path: parse_documents(text, name=path).documents[0] for path, text in texts.items()}


def _read_state(documents: Mapping[str, Tree], design: Design, catalog: Catalog) -> ClusterState:
    files = [ConfigFile(*item) for item in documents.items() if not is_network_stack(item[1])]
    # The design's name is normalized, and can be that of another cluster.
    name = str(get_nested(files[0].config, "metadata", "name"))
    draft = EksctlExportContext(design.model_copy(update={"name": name}), catalog, WRITTEN_FOR)
    return ClusterState(draft, files, select_eksctl_pod_network(file.config for file in files))


def _deploy_network_stack(
    edit: EditedFiles, documents: Mapping[str, Tree], state: ClusterState
) -> Iterator[Step]:
    stack = Stack(get_network_stack_name(state.design), ("--region", state.cluster.region))
    for path, document in documents.items():
        if is_network_stack(document) and edit.after[path] != edit.before[path]:
            preview = stack.preview_file(path, *list_template_flags(edit.after[path], document))
            yield from stack.plan_update(preview, [ask_for_review()])


def _find_obstacle(edit: EditedFiles, files: Sequence[ConfigFile]) -> str:
    """eksctl validates the whole file for every command that reads it."""
    findings = (check.finding for check in edit.imported.findings)
    if rejections := sorted({finding.rule for finding in findings if finding.refused_by}):
        return f"eksctl rejects the file until you fix {', '.join(rejections)}"
    if any(map(_has_unfilled_placeholders, files)):
        return "eksctl cannot read the file until its placeholders are filled in"
    if not all(get_nested(files[0].config, "metadata", key) for key in ("name", "region")):
        return "the file does not set the cluster's name and Region"
    return ""


def _has_unfilled_placeholders(file: ConfigFile) -> bool:
    configs: Sequence[Tree] = [dict(file.config)]
    if file.uses_network_stack:
        outputs = [each for each in iter_scalars(configs) if "${" in each.text]
        configs = replace_scalars(configs, outputs, lambda s: re.sub(OUTPUT_PATTERN, "id", s.text))
    return any(map(find_placeholders, iter_scalars(configs)))


def _find_groups_with_data(
    edit: EditedFiles, before: ClusterState, after: ClusterState
) -> tuple[str, ...]:
    """Return the removed groups whose local disks would be erased."""
    remaining = {group.name for group in after.groups}
    removed = {
        group.name: {slugify_name(group.name), slugify_name(get_family_name(group.name))}
        for group in before.groups
        if group.name not in remaining
    }
    losses = run_guards(edit.transition) if removed else ()
    erased = {name for loss in losses if loss.kind is LossKind.DATA for name in loss.node_groups}
    # A group with local disks that has another name in the file may be any of them.
    is_unclear = bool(erased.difference(*removed.values()))
    return tuple(name for name, aliases in removed.items() if is_unclear or aliases & erased)


def _describe_manual_steps(before: ClusterState, after: ClusterState) -> Iterator[str]:
    version = after.design.kubernetes.version
    if version != before.design.kubernetes.version:
        yield f"First follow k8s-advisor upgrade --to {version} on the file before this edit."
    old, new = (
        {
            str(profile.get("name")): profile
            for file in state.files
            for profile in list_nested_mappings(file.config, "fargateProfiles")
        }
        for state in (before, after)
    )
    for name in (name for name, profile in new.items() if old.get(name, profile) != profile):
        yield (
            f"EKS cannot update Fargate profile {_quote(name)}. First rename it in the file, and "
            "delete the old profile last."
        )


def _quote(name: str) -> str:
    return f'"{printable(name)}"'
