"""What a decision record needs besides the evaluation of its design."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from advisor.availability import Parameters
from advisor.catalog import Catalog
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.rules import RuleBook


@dataclass(frozen=True, slots=True)
class RecordContext:
    """The catalog, parameters, rules and function used to evaluate alternatives."""

    catalog: Catalog
    parameters: Parameters
    rules: RuleBook
    judge: Callable[[Design], Evaluation]  # stable value
    input_warnings: tuple[str, ...] = ()
    """What a reader must know about the input, such as files that differ from their design."""
    scheduling: str = ""
    """The verdict of ``check`` on whether the pods run; empty if they were not simulated."""
