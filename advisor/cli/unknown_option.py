"""Explains an unknown option of ``ask`` or ``propose`` that names one of the wizard's questions."""

from __future__ import annotations

import shlex
from collections.abc import Sequence

import click


def explain_unknown_option(error: click.NoSuchOption, arguments: Sequence[str]) -> click.UsageError:
    """Return the error to show. It names the option or the answer that was probably meant."""
    context, option = error.ctx, error.option_name
    if context is None or context.command.name not in ("ask", "propose") or option[:2] != "--":
        return error
    from advisor.decisions.lookup.answer_hints import find_closest_questions, format_questions
    from advisor.decisions.lookup.question_names import find_question
    from advisor.decisions.needs.declarations import NEEDS
    from advisor.errors import find_misspelled_name
    from advisor.model.text import printable

    def explain(advice: str) -> click.UsageError:
        return click.UsageError(f"No such option '{printable(option)}'. {advice}", context)

    is_propose = context.command.name == "propose"
    name, value = option[2:], printable(_find_value(option, arguments))
    if question := find_question(name):
        flags = [need.flag.partition("/")[0] for need in NEEDS if need.path == question.path]
        if is_propose and flags:
            return click.NoSuchOption(option, possibilities=flags, ctx=context)
        return explain(_describe_answering(f"{name}={value or 'VALUE'}", is_propose=is_propose))
    key, equals, _ = value.partition("=")
    if name == "answer" or (equals and find_question(key)):  # as in --set cni=cilium
        return explain(_describe_answering(value or "ID=VALUE", is_propose=is_propose))
    known = [flag.lstrip("-") for each in context.command.params for flag in each.opts]
    is_abbreviation = any(flag.startswith(name) for flag in known)
    if is_abbreviation or find_misspelled_name(name, known):
        return error
    closest = find_closest_questions(name, value, None)
    if not closest:
        return error
    advice = _describe_answering("ID=VALUE", is_propose=is_propose)
    return explain(f"{advice}\nThe closest questions are:\n{format_questions(closest, None)}")


def _find_value(option: str, arguments: Sequence[str]) -> str:
    for argument, following in zip(arguments, (*arguments[1:], ""), strict=True):
        flag, equals, value = argument.partition("=")
        if flag == option and equals:
            return value
        if flag == option and not following.startswith("-"):
            return following
    return ""


def _describe_answering(answer: str, *, is_propose: bool) -> str:
    option = f"--answer {shlex.quote(answer)}"
    if not is_propose:
        return f"Use {option}."
    return (
        "Save the proposals with --name NAME, and then run:\n"
        f"  k8s-advisor ask NAME {option} --recommended --keep-answers"
    )
