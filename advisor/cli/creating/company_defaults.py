"""The options and messages for the defaults of new designs."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from typing import TYPE_CHECKING

import click

from advisor.cli.output import print_status

if TYPE_CHECKING:
    from advisor.actions.context import Context
    from advisor.model.design import Design

no_defaults_option = click.option(
    "--no-defaults",
    is_flag=True,
    help="Give a new design no roles, tags or other answers from your defaults.yaml and your "
    "team's .k8s-advisor-defaults.yaml.",
)
save_defaults_option = click.option(
    "--save-defaults",
    is_flag=True,
    help="Also save the roles, tags, account ID, permissions boundary, OIDC provider and "
    "compliance frameworks as your defaults for new designs.",
)


class PresetDefaults:
    """Gives the defaults to a design that starts from a preset, around the explicit answers."""

    def __init__(self, context: Context, answers: Sequence[tuple[str, str]] = ()) -> None:
        from advisor.actions.company_defaults import load_defaults
        from advisor.recommend import Recommender

        self._defaults = load_defaults(context)
        self._recommender = Recommender(context.evaluate, context.catalog)
        self._answers = _index_answers_by_field(answers)
        self._environment = ""

    def apply(self, design: Design) -> Design:
        """Return ``design`` with the defaults of the environment that it is going to have."""
        from advisor.actions.company_defaults import apply_defaults

        answered = self._answers.get("goals.environment", "").strip()
        self._environment = answered if answered in self._defaults else design.goals.environment
        defaults = self._defaults[self._environment]
        return apply_defaults(design, defaults, self._recommender, keep=self._answers)

    def finish(self, design: Design) -> Design:
        """Follow an environment that a prompt has changed, and print what came from which file."""
        from advisor.actions.company_defaults import replace_defaults

        old, new = self._defaults[self._environment], self._defaults[design.goals.environment]
        design = replace_defaults(design, old, new, self._recommender, keep=self._answers)
        for note in new.list_notes(design):
            print_status(note)
        return design


def _index_answers_by_field(answers: Sequence[tuple[str, str]]) -> dict[str, str]:
    from advisor.decisions.lookup.question_names import find_question
    from advisor.decisions.lookup.typed_values import normalize_value

    by_field = {}
    for key, text in answers:
        if question := find_question(key):  # setting the answer reports an unknown one
            by_field[question.path] = normalize_value(question, text)
    return by_field


def print_missing_oidc_answers(design: Design, reference: str) -> None:
    """Say how to give the answers that OIDC needs, which piped input is never asked for."""
    from advisor.decisions.questions.company import list_missing_oidc_questions

    if missing := list_missing_oidc_questions(design):
        options = " ".join(f"--answer {question.id}=VALUE" for question in missing)
        print_status(
            f"No user can log in without the {' and the '.join(each.title for each in missing)}. "
            f"Run: k8s-advisor ask {shlex.quote(reference)} --no-input {options}"
        )
