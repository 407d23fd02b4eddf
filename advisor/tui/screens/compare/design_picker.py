"""The dialog that selects the designs to compare."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from textual.app import App

from advisor.actions.loading.cluster import LoadedCluster
from advisor.decisions.conditions import describe_stack
from advisor.decisions.decision import Value
from advisor.decisions.offers import get_answer
from advisor.errors import AdvisorError
from advisor.inputs.overlap import list_input_files
from advisor.model.design import is_imported
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.recommend.answers.applying import Answer, get_question
from advisor.store.files import is_path
from advisor.tui.screens.compare.screen import CompareScreen
from advisor.tui.screens.compare.shared_page import ComparedDesign
from advisor.tui.screens.dialogs import show_error_dialog
from advisor.tui.screens.files.export_writing import list_design_files
from advisor.tui.screens.picker import Picker, PickerItem
from advisor.tui.start_items import (
    Fold,
    StartItem,
    StartItemKind,
    build_file_item,
    is_stored_as,
    list_start_items,
)
from advisor.tui.threads.background import run_in_thread
from advisor.tui.threads.preview_thread import simulate_scenarios

if TYPE_CHECKING:
    from pathlib import Path

    from advisor.actions.local_clusters import LocalCluster
    from advisor.evaluate import Evaluation
    from advisor.inputs import LoadedDesign
    from advisor.session import Session
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign


class _Variant(NamedTuple):
    """The open design with another answer to one question."""

    question: str
    value: Value
    label: str
    short_name: str
    """Its name in a comparison in which all designs differ in this one answer."""


_VARIANTS: Final = (
    _Variant("zone-count", 2, "with 2 AZs", "2-AZ"),
    _Variant("zone-count", 3, "with 3 AZs", "3-AZ"),
    _Variant("control-plane", True, "with EKS", "AWS-managed"),
    _Variant("control-plane", False, "without EKS", "Self-managed"),
    _Variant("etcd-topology", "stacked", "with stacked etcd", "Stacked-etcd"),
    _Variant("etcd-topology", "dedicated", "with external etcd", "External-etcd"),
    _Variant("nat", "single", "with one NAT gateway", "Single-NAT"),
    _Variant("nat", "per-zone", "with a NAT gateway per AZ", "NAT-per-AZ"),
)


async def choose_designs(
    app: App[Any],
    opening: WizardContext,
    work: OpenDesign | None,
    first: StartItem | None,
    clusters: Sequence[LocalCluster],
    originals: Mapping[str, str],
) -> CompareScreen | None:
    """Ask which designs to compare with the open one or with ``first``; None if cancelled.

    An open design can also be compared with a variant of itself, which needs no saved copy.
    ``originals`` has the design that each copy was made from, which is offered first.
    """
    subject = work.storage.label if work else first.name if first else ""
    own_reference = work.origin if work else first.reference if first else ""
    original = originals.get(own_reference, "")
    try:
        listed = _list_designs(opening, clusters, (own_reference if work else "", original))
    except AdvisorError as problem:
        await show_error_dialog(app, "Cannot list the designs", problem)
        return None
    listed = [item for item in listed if not _is_subject(item, work, first)]
    listed.sort(key=lambda item: not _is_original(item, original))
    items = [
        PickerItem(item, item.name, _describe_item(item, own_reference, original))
        for item in listed
    ]
    if work:
        own_count = sum(not _is_built_in(item, original) for item in listed)
        items[own_count:own_count] = _list_variants(work, subject)
    title = f"Compare {subject} with" if subject else "Select designs to compare"
    chosen = await app.push_screen_wait(Picker(title, items, several=True, least=2 - bool(subject)))
    if chosen is None:
        return None
    # None stands for the open design. Differences count from the first design.
    selection: list[StartItem | _Variant | None] = [first, *chosen] if subject else chosen
    selection.sort(key=lambda each: not _is_original(each, original))
    try:
        designs = [await _load_design(each, subject, opening, work) for each in selection]
    except AdvisorError as problem:
        await show_error_dialog(app, "Cannot compare these designs", problem)
        return None
    if work and (short_names := _list_short_names(work, selection)):
        designs = [
            design._replace(name=name) for design, name in zip(designs, short_names, strict=True)
        ]
        return CompareScreen(designs, opening, subject)
    return CompareScreen(_tell_names_apart(designs, work), opening)


def _list_designs(
    opening: WizardContext, clusters: Sequence[LocalCluster], references: Iterable[str]
) -> list[StartItem]:
    """Return the start screen's designs with every fold open, and those files that it lacks."""
    items = list_start_items(
        opening.store, opening.recoveries, datetime.now(UTC), clusters, {*Fold}
    )
    listed = [item for item in items if item.has_design]
    for path in filter(is_path, references):
        if not any(is_stored_as(item, path) for item in listed):
            with suppress(AdvisorError):  # it was moved or deleted since
                listed.insert(0, build_file_item(opening.load(path)))
    listed.sort(key=lambda item: item.origin is StartItemKind.PRESET)
    return listed


def _is_original(each: StartItem | _Variant | None, original: str) -> bool:
    if not isinstance(each, StartItem):
        return False
    return is_stored_as(each, original) or (
        each.origin is StartItemKind.PRESET and each.name == original
    )


def _is_built_in(item: StartItem, original: str) -> bool:
    return item.origin is StartItemKind.PRESET and item.name != original


def _describe_item(item: StartItem, own_reference: str, original: str) -> str:
    if _is_original(item, original):
        return f"the original, {item.note}"
    return "as last saved" if is_stored_as(item, own_reference) else item.note


def _tell_names_apart(
    designs: Sequence[ComparedDesign], work: OpenDesign | None
) -> list[ComparedDesign]:
    """Add its place to each design whose name another one has too."""
    counts = Counter(design.name for design in designs)
    return [
        design._replace(name=_add_place(design.name, _describe_place(design, work)))
        if counts[design.name] > 1
        else design
        for design in designs
    ]


def _add_place(name: str, place: str) -> str:
    """A suggested folder starts with the name, which a narrow column has no room to repeat."""
    return place if place.startswith(f"{name}-") else f"{name} ({place})"


def _describe_place(design: ComparedDesign, work: OpenDesign | None) -> str:
    if design.item is not None:
        return design.item.place
    assert work is not None, "only the open design and its variants are not listed"
    if not work.is_saved:
        return "unsaved"
    folder = work.storage.own_folder
    return folder.label if folder else work.storage.save_status


def _list_short_names(
    work: OpenDesign, selection: Sequence[StartItem | _Variant | None]
) -> list[str]:
    """Name the open design and its variants by the one answer in which they differ, if they do."""
    variants = [other for other in selection[1:] if isinstance(other, _Variant)]
    questions = {variant.question for variant in variants}
    if len(variants) < len(selection) - 1 or len(questions) != 1:
        return []
    (question,) = questions
    answer = get_answer(get_question(question), work.design)
    own = [each for each in _VARIANTS if (each.question, each.value) == (question, answer)]
    return [variant.short_name for variant in (*own, *variants)] if own else []


def _list_variants(work: OpenDesign, subject: str) -> list[PickerItem]:
    """An imported cluster has none, because most of these answers cannot change in its files."""
    design = work.design
    if is_imported(design):
        return []
    items = []
    for variant in _VARIANTS:
        question = get_question(variant.question)
        if not question.applies(design) or get_answer(question, design) == variant.value:
            continue
        if any(option.value == variant.value for option in work.session.list_options(question)):
            name = f"{subject} {variant.label}"
            items.append(PickerItem(variant, name, "one answer changed"))
    return items


async def _load_design(
    chosen: StartItem | _Variant | None,
    subject: str,
    opening: WizardContext,
    work: OpenDesign | None,
) -> ComparedDesign:
    if isinstance(chosen, StartItem):
        loaded = chosen.load(opening)
        evaluation = await run_in_thread(partial(_evaluate, loaded, opening))
        files: tuple[Path | str, ...] = (loaded.saved.path,) if loaded.saved else ()
        files += tuple(list_input_files(loaded.input)) if loaded.input else ()
        return ComparedDesign(chosen.name, evaluation, chosen, None, files, loaded.warnings)
    assert work is not None, "only the open design and its variants are not listed"
    if chosen is None:
        return ComparedDesign(subject, work.evaluation, files=list_design_files(work))
    return await work.compute(partial(_build_variant, chosen, subject))


def _evaluate(loaded: LoadedDesign, opening: WizardContext) -> Evaluation:
    """A cluster's own files have findings too, which ``compare`` counts."""
    if isinstance(loaded, LoadedCluster):
        return loaded.cluster.evaluation
    return opening.evaluator(loaded.design)


def _build_variant(variant: _Variant, subject: str, session: Session) -> ComparedDesign:
    name = f"{subject} {variant.label}"
    row = session.preview(get_question(variant.question), variant.value)
    if row.evaluation is None:
        raise AdvisorError(f"{name} is not possible. {row.refused}")
    evaluation, design = row.evaluation, row.evaluation.design
    warnings = []
    if row.with_prerequisite is not None:
        # The row has the failures of the option, but the cost from before it can take effect.
        evaluation = replace(row.with_prerequisite, design=design)
        warnings.append(f"The variant {variant.label} needs {row.needs}.")
    if is_self_managed_stack(design) and not is_self_managed_stack(session.design):
        warnings.append(
            f"The variant {variant.label} uses CloudFormation. {describe_stack(design)}"
        )
    simulate_scenarios(evaluation)
    answer = Answer(get_question(variant.question), variant.value)
    return ComparedDesign(name, evaluation, answer=answer, warnings=tuple(warnings))


def _is_subject(item: StartItem, work: OpenDesign | None, first: StartItem | None) -> bool:
    """Return whether ``item`` is ``first``, or the open design while that has no changes."""
    if work is None:
        return first is not None and item.id == first.id
    if item.recovery is not None:
        return work.storage.resumes(item.recovery)
    if not work.is_saved:
        return False
    if work.origin:
        return is_stored_as(item, work.origin)
    return item.name == work.storage.label and item.design() == work.design
