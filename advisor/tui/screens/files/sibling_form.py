"""The dialogs that derive staging or development from the open design."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Any, Final

from textual import events
from textual.content import Content
from textual.widgets import Input, OptionList, Static

from advisor.actions import sibling as siblings
from advisor.actions.new_design import parse_name
from advisor.actions.recommend import fix_answers
from advisor.model.vocabulary import Environment
from advisor.recommend.context import DerivationContext
from advisor.recommend.proposals.confirmation import confirm_nodes
from advisor.report.wording.siblings import describe_sibling, describe_unanswered_questions
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.dialogs import Ask, AskLine, DialogChoice, FormDialog
from advisor.tui.screens.files.design_files import ensure_original

if TYPE_CHECKING:
    from textual.app import App, ComposeResult

    from advisor.actions.saved_designs import SavedDesigns
    from advisor.model.design import Design
    from advisor.recommend.edit_result import Edit
    from advisor.session import Session
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign

_ENVIRONMENTS: Final = (
    DialogChoice("staging", "s", "Staging      Survives the loss of an AZ, like production"),
    DialogChoice("development", "d", "Development  Cost comes before availability"),
)
_NAME_HELP: Final = "The name of the new design and of its cluster."
_FACTOR_HELP: Final = "The share of the pods, volumes and traffic that it runs, from 0.01 to 1."
_NOTICE_SECONDS: Final = 20
_IF_EMPTY: Final = {"vpc": "a new VPC", "vpc-range": "a free CIDR"}


async def add_sibling(
    app: App[Any], designs: SavedDesigns, opening: WizardContext, work: OpenDesign
) -> str | None:
    """Ask for an environment and its own answers, and save its design. Return its name."""
    if not await ensure_original(app, work):
        return None
    text = "The new design keeps the platform, the ingress, the tags and any regulated baseline."
    chosen = await app.push_screen_wait(Ask("Add an environment", text, _ENVIRONMENTS))
    if chosen is None:
        return None
    return await derive_sibling(app, designs, opening, work, Environment(chosen))


async def derive_sibling(
    app: App[Any],
    designs: SavedDesigns,
    opening: WizardContext,
    work: OpenDesign,
    environment: Environment,
) -> str | None:
    """Ask for the own answers of ``environment``, and save its design. Return its name."""
    original, store = work.design, opening.store
    notes: list[str] = []

    async def save(name: str, factor: float, answers: dict[str, str]) -> Design:
        designs.require_free_name(name)
        request = siblings.SiblingRequest(environment, factor)
        defaults = opening.load_defaults() if opening.load_defaults else {}

        def derive(session: Session) -> Edit:
            context = DerivationContext(session.evaluate, session.catalog, session.rules)
            derived = siblings.create_sibling(original, name, request, store, context, defaults)
            variant = session.start_variant(derived)
            fix_answers(variant, answers.items(), session.catalog)
            return confirm_nodes(variant.design, context)

        edit = await work.compute(derive)
        design = edit.design
        store.save(name, design)
        designs.originals[name] = work.origin or original.name
        notes.extend((*edit.notes, *siblings.list_default_notes(design, defaults)))
        return design

    name = siblings.suggest_sibling_name(original, environment)
    sibling = await app.push_screen_wait(SiblingForm(environment, name, save))
    if sibling is None:
        return None
    unanswered = siblings.list_unanswered_questions(original, sibling)
    sentences = (
        describe_sibling(original, sibling),
        *notes,
        describe_unanswered_questions(original, unanswered),
        "Press c to compare them.",
    )
    app.clear_notifications()
    app.notify(" ".join(filter(None, sentences)), markup=False, timeout=_NOTICE_SECONDS)
    return sibling.name


class CopyOrSiblingForm(AskLine):
    """Asks for the name of a copy. Choosing an environment instead sets ``environment``."""

    environment: Environment | None = None

    def compose_body(self) -> ComposeResult:
        """Create the name, and the environments below it."""
        yield from super().compose_body()
        yield Static(Content.styled("\nOr press ↓ to add a smaller environment:", MUTED))
        choices = OptionList(*(Content(choice.label) for choice in _ENVIRONMENTS), compact=True)
        choices.highlighted = None
        yield choices

    def action_move(self, direction: int) -> None:
        """Move through the name and the environments."""
        choices = self.query_one(OptionList)
        rows = [None, *range(choices.option_count)]
        current = choices.highlighted if choices.has_focus else None
        choices.highlighted = rows[(rows.index(current) + direction) % len(rows)]
        self.set_focus(self.inputs[0] if choices.highlighted is None else choices)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Close without a copy."""
        event.stop()
        self.environment = Environment(_ENVIRONMENTS[event.option_index].id)
        self.dismiss(None)


class SiblingForm(FormDialog["Design"]):
    """The name, the size and the answers that no sibling copies. Returns the saved design."""

    REMARK = "An empty row is skipped."

    def __init__(
        self,
        environment: Environment,
        name: str,
        save: Callable[[str, float, dict[str, str]], Awaitable[Design]],
    ) -> None:
        self._save, self._questions = save, siblings.list_own_questions()
        rows = {
            "Name": Input(name, compact=True),
            "Workload factor": Input(f"{siblings.DEFAULT_FACTORS[environment]:g}", compact=True),
        }
        for question in self._questions:
            rows[question.title] = Input(placeholder=_IF_EMPTY.get(question.id, ""), compact=True)
        super().__init__(f"Add {environment}", "", rows, {"Enter": "next", "Esc": "cancel"})

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Explain the row that has the focus."""
        explanations = [_NAME_HELP, _FACTOR_HELP, *(question.why for question in self._questions)]
        self.show_note(explanations[self.row], MUTED)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Go to the next row. After the last one, save the design or show the error."""
        event.stop()
        if self.row < len(self.inputs) - 1:
            self.action_move(1)
            return
        name, factor, *texts = (field.value.strip() for field in self.inputs)
        answers = {q.id: text for q, text in zip(self._questions, texts, strict=True) if text}
        self.submit(lambda: self._save(parse_name(name), siblings.parse_factor(factor), answers))
