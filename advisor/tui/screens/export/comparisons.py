"""Compares a design with other tools and add-ons, for the Export page."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, NamedTuple

from advisor.actions.export import tool_choice
from advisor.actions.export.addon_checklist import AddonChecklist, AddonPrice, price_addon
from advisor.actions.export.tool_choice import ToolOption, ToolRecommendation
from advisor.actions.fix.repair import FixProposer
from advisor.actions.problems import Problem, iter_problem_lists
from advisor.formats.writing import targets
from advisor.savings import SavingsList
from advisor.session import Session

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.recommend import OptionRow


class Comparisons(NamedTuple):
    """The other tools and the open problems. It is empty until they have arrived."""

    tools: Mapping[str, ToolOption] = {}
    advice: ToolRecommendation | None = None
    problems: Sequence[Problem] = ()


class AddonEffects(NamedTuple):
    """What ticking each optional add-on does, and its price."""

    by_title: Mapping[str, tuple[OptionRow, AddonPrice]]


class DesignComparer:
    """Makes the comparisons. It runs in a background thread, on a session that only it uses."""

    def __init__(self, session: Session, stop_if_cancelled: Callable[[], object]) -> None:
        self._session = session
        self._stop_if_cancelled = stop_if_cancelled

    def compare(self, evaluation: Evaluation, offer: FixProposer | None) -> Comparisons:
        """Assess the tools and list the problems. ``evaluation`` has the files' findings."""
        tools = self._assess_tools()
        advice = tool_choice.recommend_tool([*tools.values()], self._session.evaluation)
        return Comparisons(tools, advice, self._list_problems(evaluation, offer))

    def _assess_tools(self) -> dict[str, ToolOption]:
        tools = {}
        for target in tool_choice.sort_targets(targets()):
            self._stop_if_cancelled()
            tools[target] = tool_choice.assess_target(self._session, target)
        return tools

    def _list_problems(
        self, evaluation: Evaluation, offer: FixProposer | None
    ) -> Sequence[Problem]:
        listed = Session(evaluation.design, self._session.evaluate, catalog=self._session.catalog)
        latest: Sequence[Problem] = ()
        # The savings, which are slow to find, add no row that is counted.
        for problems in iter_problem_lists(listed, evaluation.findings, offer, SavingsList):
            self._stop_if_cancelled()
            latest = problems
        return latest

    def preview_addons(self, addons: AddonChecklist) -> AddonEffects:
        """Evaluate the design with each optional add-on toggled."""
        session, effects = self._session, {}
        for addon in addons.optional:
            self._stop_if_cancelled()
            effect = session.preview(addon.decision, addon.toggled_answer)
            if effect.design is not None:
                price = price_addon(addon, session.evaluation, session.evaluate)
                effects[addon.title] = effect, price
        return AddonEffects(effects)
