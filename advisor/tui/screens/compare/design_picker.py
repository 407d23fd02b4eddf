"""The dialog that selects the designs to compare."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from textual.app import App

from advisor import presets
from advisor.decisions.conditions import describe_stack
from advisor.decisions.decision import Value
from advisor.decisions.offers import get_answer
from advisor.errors import AdvisorError
from advisor.model.design import is_imported
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.recommend.answers.applying import get_question
from advisor.tui.screens.compare.screen import CompareScreen
from advisor.tui.screens.compare.shared_page import ComparedDesign
from advisor.tui.screens.dialogs import show_error_dialog
from advisor.tui.screens.files.export_writing import list_design_files
from advisor.tui.screens.picker import Picker, PickerItem
from advisor.tui.threads.preview_thread import simulate_scenarios

if TYPE_CHECKING:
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
    saved_name: str,
    originals: Mapping[str, str],
) -> CompareScreen | None:
    """Ask which designs to compare with the open or the named one; None when it is cancelled.

    An open design can also be compared with a variant of itself, which needs no saved copy.
    ``originals`` has the design that each copy was made from, which is offered first.
    """
    subject = (work.origin or work.design.name) if work else saved_name
    least = 1 if subject else 2
    title = f"Compare {subject} with" if subject else "Select designs to compare"
    original = originals.get(subject)
    notes = {subject: "as last saved", original: "the original"}
    saved = sorted(opening.store.names(), key=lambda name: name != original)
    listed = [
        PickerItem(name, name, notes.get(name, "saved")) for name in saved if name != saved_name
    ]
    if work:
        listed += _list_variants(work, subject)
    listed += [PickerItem(name, name, presets.summary(name)[0]) for name in presets.names()]
    items = [item for item in listed if not _is_unchanged_open_design(item, work)]
    chosen = await app.push_screen_wait(Picker(title, items, several=True, least=least))
    if chosen is None:
        return None
    # The open design has an empty reference. Differences count from the first design.
    references = [saved_name, *chosen] if subject else chosen
    references.sort(key=lambda name: name != original)
    designs = []
    for reference in references:
        try:
            designs.append(await _load_design(reference, subject, opening, work))
        except AdvisorError as problem:
            await show_error_dialog(app, "Cannot compare these designs", problem)
            return None
    if work is None:
        return CompareScreen(designs, opening)
    if short_names := _list_short_names(work, references):
        designs = [
            design._replace(name=name) for design, name in zip(designs, short_names, strict=True)
        ]
        return CompareScreen(designs, opening, subject)
    if subject in chosen and not work.is_saved:
        name = f"{subject} (unsaved)"
        designs = [each._replace(name=name) if each.reference == "" else each for each in designs]
    return CompareScreen(designs, opening)


def _list_short_names(work: OpenDesign, references: Sequence[str | _Variant]) -> list[str]:
    """Name the open design and its variants by the one answer in which they differ, if they do."""
    variants = [other for other in references[1:] if isinstance(other, _Variant)]
    questions = {variant.question for variant in variants}
    if len(variants) < len(references) - 1 or len(questions) != 1:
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
    reference: str | _Variant, subject: str, opening: WizardContext, work: OpenDesign | None
) -> ComparedDesign:
    if isinstance(reference, _Variant):
        assert work is not None, "only an open design has variants"
        return await work.compute(partial(_build_variant, reference, subject))
    if work is not None and not reference:
        return ComparedDesign(subject, work.evaluation, reference, list_design_files(work))
    loaded = opening.load_listed(reference)
    files = (loaded.saved.path,) if loaded.saved else ()
    evaluation = opening.evaluator(loaded.design)
    return ComparedDesign(reference, evaluation, reference, files, loaded.warnings)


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
    return ComparedDesign(name, evaluation, warnings=tuple(warnings))


def _is_unchanged_open_design(item: PickerItem, work: OpenDesign | None) -> bool:
    """Return whether ``item`` is the open design and has no unsaved changes."""
    if work is None or not work.is_saved:
        return False
    if work.origin:
        return bool(item.value == work.origin)
    return item.value == work.design.name and presets.load(item.value) == work.design
