"""Read the files of each upgrade step again, and record what the step's edit really does."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.actions.editing.cluster_files import ClusterFiles, encode_text
from advisor.actions.editing.shared_edits import (
    SharedEdit,
    SharingDeployment,
    find_other_roots,
    verify_shared_edits,
)
from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.actions.loading.cluster import Cluster
from advisor.actions.upgrade.files import StepFiles
from advisor.actions.upgrade.removed_options import detect_removed_options
from advisor.actions.upgrade.source import UpgradeSource
from advisor.changes import EditFacts, LossKind, list_losses
from advisor.formats.input_files import InputFile, Role
from advisor.formats.kops.releases import BASELINE_RELEASE
from advisor.formats.registry import get_reader
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.splice import NotMergedError
from advisor.inputs import InputKind, ResolvedInput
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.text import printable
from advisor.rules import Finding, Severity
from advisor.upgrade import Step, UpgradePlan
from advisor.upgrade.evidence import EvidenceFinder
from advisor.upgrade.planning import DetectedBreakingChange
from advisor.versions import minor_version, parse_major_minor

_VERSION_FIELD: Final = "kubernetes.version"
_STEPS_CHECKED_FOR_OTHERS: Final = 2
"""A preparing stop and the first upgrade. Later steps edit the same values again."""


def verify_steps(
    cluster: Cluster, source: UpgradeSource, plan: UpgradePlan, steps: Sequence[StepFiles]
) -> Iterator[StepFiles]:
    """Yield ``steps`` with the findings that each adds and the fixes that it has missed.

    Raises:
        AdvisorError: A step's files are invalid or do not set its Kubernetes version.
    """
    original = previous = _open_source(cluster, source)
    oldest = parse_major_minor(BASELINE_RELEASE)
    # An early step can make an interim fix, such as an AMI that a later step replaces again.
    fixed = [change for change in plan.met if change.rung is not None]
    unfixed = _find_unfixed_changes(
        fixed, original, steps[-1], has_documents=bool(source.documents)
    )
    for position, (step, planned) in enumerate(zip(plan.steps, steps, strict=True)):
        files = replace(planned, unfixed=tuple(c for c in unfixed if c.rung == position))
        release = step.rung.release.kops if step.rung.release and source.documents else ""
        if release and parse_major_minor(release) < oldest:
            # The reader would apply the validation of a later release.
            yield replace(files, needs_manual_change=_is_unusable(files))
            continue
        edited = original.read_edited(files.after, release)
        _require_version(edited, step, source.name)
        files = replace(files, added_findings=_list_added_findings(original, previous, edited))
        if source.documents:
            files = _add_rejections(files, edited)
        # A design file only records the version. The commands of a step do not deploy it.
        yield replace(files, needs_manual_change=bool(source.source) and _is_unusable(files))
        previous = edited


def name_sharing_deployments(cluster: Cluster, steps: Sequence[StepFiles]) -> Iterator[StepFiles]:
    """Yield ``steps`` with the other clusters that they change, or that read an edited file."""
    edited = list(dict.fromkeys(name for files in steps for name in files.changed))
    sharing = find_other_roots(cluster, edited)
    own, moved = ClusterFiles.from_cluster(cluster), list[str]()
    can_share = own.imported is not None and not get_reader(own.imported.source).merges_exports
    subject = _list_own_environments(cluster, sharing)
    for position, files in enumerate(steps):
        if can_share and not moved and position < _STEPS_CHECKED_FOR_OTHERS:
            texts = {name: files.after[name] for name in edited}
            others = filter(_is_moved, verify_shared_edits(own, texts))
            moved = [other.name for other in others if other.name not in subject]
        names = [
            other.name
            for other in sharing
            if other.name not in moved and not set(other.files).isdisjoint(files.changed)
        ]
        risk = (
            f"The edited files are also used by {printable(', '.join(names), 2_000)}. Review "
            f"their plans, because this step can change them too."
        )
        step = replace(files, risks=(*files.risks, risk)) if names else files
        yield _block_shared_step(step, own, moved) if moved else step


def _list_own_environments(cluster: Cluster, sharing: Sequence[SharingDeployment]) -> set[str]:
    """A user who names a root module, and selects nothing in it, means all its environments."""
    path, options = cluster.input.path, cluster.options
    if path is None or cluster.address or options.var_files or options.workspace:
        return set()
    return {
        other.name
        for other in sharing
        if other.input and other.input.path and other.input.path.resolve() == path.resolve()
    }


def _is_moved(other: SharedEdit) -> bool:
    """Environments of one module cannot avoid sharing other edits, such as a new AMI type."""
    return any(change.path.endswith("version") for change in other.changes or ())


def _block_shared_step(step: StepFiles, own: ClusterFiles, others: Sequence[str]) -> StepFiles:
    facts = EditFacts(other_clusters=tuple(printable(name, 200) for name in others))
    losses = list_losses(own.design, own.design, own.catalog, facts, running=True)
    shared = next(loss for loss in losses if loss.kind is LossKind.OTHER_CLUSTER)
    return replace(step, other_clusters=shared, needs_manual_change=True)


def _open_source(cluster: Cluster, source: UpgradeSource) -> ClusterFiles:
    """Return the files under the names that the steps use."""
    files = ClusterFiles.from_cluster(cluster)
    if source.files:
        return files
    role = Role.CONFIGURATION if source.source else Role.DESIGN
    file = InputFile(source.name, encode_text(source.text), role)
    resolved = ResolvedInput(InputKind.FILE, source.name, source.name, (file,))
    return replace(files, input=resolved, imported=source.imported)


def _require_version(edited: ClusterFiles, step: Step, name: str) -> None:
    design = edited.design
    if step.rung.stop or is_assumed(design.origin.assumed, _VERSION_FIELD):
        return  # the commands pass the version if the files do not state it
    if (version := minor_version(design.kubernetes.version)) != step.rung.end:
        raise NotMergedError(
            f"Cannot edit {name}: after the edit for Kubernetes {step.rung.end}, it would still "
            f"set {version}."
        )


def _list_added_findings(
    original: ClusterFiles, previous: ClusterFiles, edited: ClusterFiles
) -> tuple[Finding, ...]:
    """Omit the findings about support dates and tool releases, which the plan already gives."""
    since_start = VerifiedEdit(original, edited).added_findings
    added = {
        (finding.rule, finding.message): finding
        for finding in VerifiedEdit(previous, edited).added_findings
        if finding in since_start and finding.path not in (_VERSION_FIELD, "provisioner.version")
    }
    return tuple(added.values())


def _is_unusable(files: StepFiles) -> bool:
    return bool(files.refused or files.unfixed) or any(map(prevents_startup, files.added_findings))


def prevents_startup(finding: Finding) -> bool:
    """Return whether a finding proves that the cluster or its nodes would not start."""
    return finding.blocks_startup and finding.severity is Severity.ERROR


def _find_unfixed_changes(
    changes: Sequence[DetectedBreakingChange],
    original: ClusterFiles,
    last: StepFiles,
    *,
    has_documents: bool,
) -> list[DetectedBreakingChange]:
    """Return the changes for which the files of the last step still show evidence."""
    if not changes:
        return []
    edited = original.read_edited(last.after)
    resolved = edited.input
    documents = (
        parse_documents(resolved.data, name=resolved.name).documents if has_documents else ()
    )
    finder = EvidenceFinder(edited.design, documents)
    rejected = {change.what for change, _ in detect_removed_options(documents, edited.catalog)}
    return [c for c in changes if c.what.what in rejected or finder.find_evidence(c.what.seen)]


def _add_rejections(files: StepFiles, edited: ClusterFiles) -> StepFiles:
    assert edited.imported is not None, "only another tool can reject a file"
    refused = tuple(
        f"{check.finding.rule}, line {check.mark.line}: {check.finding.message}"
        for check in edited.imported.findings
        if check.finding.refused_by
    )
    return replace(
        files,
        evaluated=f"{edited.imported.source} {edited.release}".strip(),
        refused=refused,
        added_findings=tuple(
            finding
            for finding in files.added_findings
            if not (finding.about_file and finding.refused_by)
        ),
    )
