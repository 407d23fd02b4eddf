"""Write design changes back to the .tf and .tfvars files that the design was imported from.

A literal is edited where it is defined, which may be a local, a variable default or a line in
``terraform.tfvars``. A missing argument is added to its resource or module call, under the name
that the module version uses. Every other change is reported as a manual step.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.changes import EditFacts, merge_edit_facts
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import UpdateBehavior
from advisor.errors import AdvisorError
from advisor.formats.base import FieldEdit
from advisor.formats.editing.manual_steps import SUBNETS, ZONES
from advisor.formats.import_result import ImportResult, ValueOrigin
from advisor.formats.importer import import_files
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.editing.arguments import NODE_GROUP_FIELD
from advisor.formats.terraform.editing.effects import describe_update
from advisor.formats.terraform.editing.module_inputs import find_known_call
from advisor.formats.terraform.editing.other_readers import find_other_readers
from advisor.formats.terraform.editing.placement import Placement, list_text_edits
from advisor.formats.terraform.editing.planner import ChangePlanner, PlannedChange
from advisor.formats.terraform.editing.rollout import RolloutPlanner
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.formats.terraform.reading.documents import list_cluster_addresses
from advisor.formats.terraform.reading.static_plan import find_first_syntax_error
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.design import Design
from advisor.model.values.cidrs import find_overlap
from advisor.plan.layout import subnets
from advisor.plan.network.added_subnets import list_added_zones, list_model_subnets
from advisor.plan.network.eks_subnets import list_eks_subnet_zones

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_SIZE_FIELDS: Final = frozenset({"min", "desired", "max"})
_FOLLOWS: Final = "the value follows from another change"


def patch_files(
    files: Sequence[InputFile],
    name: str,
    changes: Mapping[str, Any],
    catalog: Catalog,
    cluster: str = "",
) -> tuple[dict[str, str], list[FieldEdit]]:
    """Apply ``changes`` by design path. Return each file's text and the outcome of each change.

    The edited files are imported again, and edits are kept only if they set their own fields and
    no others. All node groups are edited together, so the number of imports does not grow.
    """
    texts = {each.name: each.text for each in files}
    if not changes:
        return texts, []
    sources = _select_sources(files, cluster)
    before = import_files(sources or files, name, catalog=catalog, cluster=cluster)
    if not sources:
        manual = PlannedChange(obstacle="the cluster is read from a plan")
        return texts, _report_changes(
            changes, dict.fromkeys(changes, manual), before, name, catalog
        )
    configuration = Configuration(sources)
    planned = _plan_changes(configuration, before, changes, catalog)
    verifier = _Verifier(configuration, before, changes, name, catalog, cluster)
    edited = verifier.keep_working_edits(planned)
    texts |= {each.name: each.text for each in edited.files}
    _record_other_readers(configuration, planned, edited.configuration)
    # A derived field needs no edit if it follows another one.
    made = {p for p, new in changes.items() if edited.files and _has_value(edited.imported, p, new)}
    if ZONES in made:  # an expression may give the new subnets other CIDRs than the planned ones
        made.add(SUBNETS)
    return texts, _report_changes(changes, planned, before, name, catalog, made)


def can_patch_files(
    files: Sequence[InputFile], changes: Mapping[str, Any], imported: ImportResult
) -> bool:
    """Return whether every change has a place in the files. The edits are not verified."""
    planner = ChangePlanner(Configuration(files), imported, changes)
    placed: set[str] = set()
    for path in changes:
        if (change := planner.plan(path)).placement:
            placed.update((path, *change.also_sets))
        elif path not in placed:
            return False
    return True


def open_patch_inspector(
    files: Sequence[InputFile], imported: ImportResult, catalog: Catalog
) -> Callable[[Mapping[str, Any]], EditFacts] | None:
    """Return a function that gives the facts about a patch; None if there is only a plan."""
    sources = [each for each in files if each.role is not Role.PLAN]
    if not any(each.editable for each in sources):
        return None
    open_configuration = cache(lambda: Configuration(sources))

    def inspect(changes: Mapping[str, Any]) -> EditFacts:
        configuration = open_configuration()
        planned = _plan_changes(configuration, imported, changes, catalog)
        with suppress(AdvisorError):  # an invalid edit is not made
            _record_other_readers(configuration, planned, None)
        return merge_edit_facts(change.facts for change in planned.values())

    return inspect


def _plan_changes(
    configuration: Configuration,
    imported: ImportResult,
    changes: Mapping[str, Any],
    catalog: Catalog,
) -> dict[str, PlannedChange]:
    planner = ChangePlanner(configuration, imported, changes)
    planned = {path: planner.plan(path) for path in changes}
    RolloutPlanner(configuration, planner.finder, imported.design, catalog).complete(planned)
    return planned


def _record_other_readers(
    before: Configuration, planned: Mapping[str, PlannedChange], after: Configuration | None
) -> None:
    """Add the other readers to the changes that edit a variable or local."""
    indirect = [change for change in planned.values() if _edits_elsewhere(before, change)]
    if not indirect:
        return
    placements = [change.placement for change in planned.values() if change.placement]
    targets = {change.setting.address for change in planned.values() if change.setting}
    readers = find_other_readers(
        before, after or before.apply(list_text_edits(placements)), targets
    )
    for change in indirect:
        change.facts = change.facts._replace(other_readers=readers)


def _edits_elsewhere(configuration: Configuration, change: PlannedChange) -> bool:
    """Return whether a change is written outside the block of the resource that it is for."""
    if change.placement is None or change.setting is None:
        return False
    address = change.setting.address
    call = find_known_call(configuration, address)
    block, spot = configuration.locate(call.address if call else address), change.placement.spot
    return block is None or block.file != spot.file or not block.start <= spot.start < block.end


def _select_sources(files: Sequence[InputFile], cluster: str) -> list[InputFile]:
    """Return the files without a plan, which would hide edits; none if they lack the cluster."""
    sources = [each for each in files if each.role is not Role.PLAN]
    if 0 < len(sources) < len(files):
        clusters = list_cluster_addresses(sources)
        return sources if cluster in clusters or (not cluster and len(clusters) == 1) else []
    return sources


class _EditedFiles(NamedTuple):
    files: Sequence[InputFile]
    imported: ImportResult
    configuration: Configuration | None = None


class _Verifier:
    """Imports edited files to confirm that they express the changes."""

    def __init__(
        self,
        configuration: Configuration,
        before: ImportResult,
        changes: Mapping[str, Any],
        name: str,
        catalog: Catalog,
        cluster: str,
    ) -> None:
        self._configuration, self._before, self._changes = configuration, before, changes
        self._name, self._catalog, self._cluster = name, catalog, cluster

    def keep_working_edits(self, planned: Mapping[str, PlannedChange]) -> _EditedFiles:
        """Return the files with the edits that work. The other plans get an obstacle."""
        placed = {path: each.placement for path, each in planned.items() if each.placement}
        edited = _EditedFiles((), self._before)
        if not placed:
            return edited
        if not isinstance(everything := self._try_edits(placed), str):
            return everything
        kept: dict[str, Placement] = {}
        groups = _group_by_field(placed)
        for group in groups:
            added = {path: placed[path] for path in group}
            result = self._try_edits(kept | added) if len(groups) > 1 else everything
            if isinstance(result, str):
                for path in group:
                    planned[path].drop_edit(result)
            else:
                kept, edited = kept | added, result
        return edited

    def _try_edits(self, placed: Mapping[str, Placement]) -> _EditedFiles | str:
        """Return the edited files, or the reason why the edits do not work."""
        try:
            edited = self._configuration.apply(list_text_edits(placed.values()))
            files = list(edited.files.values())
            changed = (each for each in files if each != self._configuration.files[each.name])
            if find_first_syntax_error(changed):
                return "the edited file would have a syntax error"
            after = import_files(files, self._name, catalog=self._catalog, cluster=self._cluster)
        except AdvisorError:
            return "the edited configuration would be invalid"
        if not all(_has_value(after, path, self._changes[path]) for path in placed):
            return "an edit of the argument does not decide the value"
        if ZONES in placed and (fault := _find_zone_fault(self._before.design, after.design)):
            return fault
        if other := self._find_side_effect(after):
            return f"an edit would also change {other}"
        return _EditedFiles(files, after, edited)

    def _find_side_effect(self, after: ImportResult) -> str:
        """Return a stated field that changed without request. Derived fields may change."""
        stated = {each.path for each in self._before.readings if each.how is ValueOrigin.READ}
        # An added argument can reach other node groups through a shared block or object.
        requested = {match[1] for match in map(NODE_GROUP_FIELD.match, self._changes) if match}
        for each in after.readings:
            match = NODE_GROUP_FIELD.match(each.path)
            if each.how is ValueOrigin.READ and match and match[1] not in requested:
                stated.add(each.path)
        requested_fields = set(self._changes)
        if ZONES in self._changes:  # the owner's expressions may derive these from an added AZ
            requested_fields |= {SUBNETS, *(f"{group}.max" for group in requested)}
        changed = paths.list_changed_fields(self._before.design, after.design)
        others = (path for path, _, _ in changed if path in stated - requested_fields)
        return next(others, "")


def _find_zone_fault(before: Design, after: Design) -> str:
    """Return why the edited files do more or less than adding AZs; empty if they do just that."""
    old, new = subnets(before), subnets(after)
    if not set(old) <= set(new):
        return "an edit would also move the existing subnets"
    added = list_added_zones(before, after)
    roles = Counter(subnet.role for subnet in list_model_subnets(before, ()))
    if any(roles - Counter(s.role for s in new if s.zone == zone) for zone in added):
        return "an expression decides the subnets"
    if any(find_overlap(s.cidr, (other.cidr for other in new[:n])) for n, s in enumerate(new)):
        return "the new subnets would overlap with others"
    if set(list_eks_subnet_zones(before)) != set(list_eks_subnet_zones(after)):
        return "the cluster's own subnets would get the AZ too"
    return ""


def _group_by_field(changed: Iterable[str]) -> list[list[str]]:
    """Group the paths that differ only in their node group. A group's sizes stay together."""
    groups: dict[str, list[str]] = {}
    for path in changed:
        name = match[2] if (match := NODE_GROUP_FIELD.fullmatch(path)) else path
        groups.setdefault("size" if name in _SIZE_FIELDS else name, []).append(path)
    # The AMI family decides which device is the root volume, so it is tried first.
    return [groups[name] for name in sorted(groups, key=lambda each: each != "image_family")]


def _has_value(imported: ImportResult, path: str, wanted: Any) -> bool:
    try:
        value = paths.get_plain(imported.design, path)
    except AdvisorError:  # the edit renamed or removed the node group
        return False
    if isinstance(value, list) and isinstance(wanted, list | tuple):
        return sorted(map(str, value)) == sorted(map(str, wanted))
    return bool(value == wanted)


def _report_changes(
    changes: Mapping[str, Any],
    planned: Mapping[str, PlannedChange],
    before: ImportResult,
    name: str,
    catalog: Catalog,
    made: Container[str] = (),
) -> list[FieldEdit]:
    facts = merge_edit_facts(change.facts for change in planned.values())
    behaviors = _classify_changes(before.design, changes, facts, catalog)
    edits = []
    for path, new in changes.items():
        change, behavior, is_made = planned[path], behaviors[path], path in made
        where = _locate_change(path, change, before) or name
        if is_made and change.placement is None:
            edits.append(FieldEdit(path, new, where, _FOLLOWS, is_made))
            continue
        effect = ". ".join(filter(None, (describe_update(behavior, change.effect), change.note)))
        obstacle = "" if is_made else change.obstacle
        edits.append(
            FieldEdit(
                path, new, where, effect, is_made, behavior, obstacle, change.facts, change.note
            )
        )
    return edits


def _classify_changes(
    design: Design, changes: Mapping[str, Any], facts: EditFacts, catalog: Catalog
) -> dict[str, UpdateBehavior]:
    try:
        after = apply_changes(design, changes)
    except AdvisorError:  # no cluster can have these values together
        return dict.fromkeys(changes, UpdateBehavior.UNKNOWN)
    transition = Transition(design, after, catalog, is_running=True, edit=facts)
    behaviors = {}
    for path in changes:
        update = transition.classify(path)
        behaviors[path] = update.behavior if update else UpdateBehavior.IN_PLACE
    return behaviors


def _locate_change(path: str, change: PlannedChange, before: ImportResult) -> str:
    if change.placement is not None:
        return f"{change.placement.spot.file}, line {change.placement.spot.line}"
    mark = before.locate_field(path)
    return f"{mark.file}, {mark.spot}" if mark is not None else ""
