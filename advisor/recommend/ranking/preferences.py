"""Loads ``data/preferences.yaml`` and evaluates its conditions."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final, NamedTuple

from advisor.catalog import bundled
from advisor.cel.runtime import Code, Program, Runtime, Variables
from advisor.evaluate import Evaluation, get_rule_facts
from advisor.model.design import is_imported
from advisor.plan.kubernetes_version import choose_kubernetes_version
from advisor.recommend.ranking.demand import classify_demand
from advisor.resources import compute_with_disk_cache, find_bundled_directory, write_precompiled
from advisor.versions import parse_major_minor

_CACHE_NAME: Final = "preferences"
_VARIABLES: Final = (
    "design",
    "plan",
    "is_imported",
    "recommended_version",
    "recommended_autoscaler",
)
_EXPRESSION: Final = re.compile(r"\{([^{}]+)\}")


@dataclass(frozen=True, slots=True)
class Preference:
    """What upstream documentation prefers, and for which designs."""

    id: str
    when: str
    prefer: str
    reason: str
    source: str
    is_minor: bool
    """Whether it only chooses among designs of similar cost and operational overhead."""
    question: str = ""
    """The ID of the only question that it decides; empty if it also orders whole designs."""

    def applies_to(self, facts: Variables) -> bool:
        """Return whether the preference matters for a design."""
        return bool(_holds(self.when, facts))

    def is_met_by(self, facts: Variables) -> bool | None:
        """Return whether a design follows the preference, or None if that is unknown."""
        return _holds(self.prefer, facts)

    def format_reason(self, facts: Variables) -> str:
        """Return the reason, with the figures of a design that follows the preference."""

        def format_figure(match: re.Match[str]) -> str:
            value = _load().programs[match[1]].evaluate(facts)
            return value if isinstance(value, str) else f"{value:,g}"

        return _EXPRESSION.sub(format_figure, self.reason)


class _Preferences(NamedTuple):
    preferences: tuple[Preference, ...]
    choose_if: Mapping[str, Mapping[str, str]]
    programs: Mapping[str, Program]
    thresholds: Mapping[str, float]


def list_preferences() -> tuple[Preference, ...]:
    """Return the preferences in order of priority."""
    return _load().preferences


def get_preference(preference_id: str) -> Preference:
    """Return the preference with this ID."""
    return next(each for each in list_preferences() if each.id == preference_id)


def get_threshold(name: str) -> float:
    """Return a limit at which a recommendation changes."""
    return _load().thresholds[name]


def find_reason_to_choose(question_id: str, value: str, recommended: str) -> str:
    """Return when to choose ``value`` over the recommended one; empty if that is not known."""
    conditions = _load().choose_if.get(question_id, {})
    return conditions.get(f"{value} over {recommended}") or conditions.get(value, "")


def build_preference_facts(evaluation: Evaluation) -> Variables:
    """Return the variables of the conditions. An import's placeholders are left out."""
    demand = classify_demand(evaluation.design, get_threshold("karpenter_from_vcpus"))
    facts = get_rule_facts(evaluation)
    return {
        "design": facts.design,
        "plan": facts.plan,
        "is_imported": is_imported(evaluation.design),
        "recommended_version": _get_recommended_version(evaluation),
        "recommended_autoscaler": demand.autoscaler.value,
    }


def _get_recommended_version(evaluation: Evaluation) -> str:
    """Return the presets' version or, for a design that is past it, that of a new design."""
    design, catalog = evaluation.design, bundled()
    version = catalog.limit("kubernetes.recommended").text
    is_newer = parse_major_minor(design.kubernetes.version) > parse_major_minor(version)
    if is_newer and not is_imported(design):
        return choose_kubernetes_version(design, catalog, evaluation.today)
    return version


def _holds(condition: str, facts: Variables) -> bool | None:
    try:
        return bool(_load().programs[condition].evaluate(facts))
    except KeyError:  # the condition reads a value that an import left open
        return None


@cache
def _load() -> _Preferences:
    compiled = compute_with_disk_cache(_CACHE_NAME, _list_sources(), _compile_file)
    runtime = Runtime(())
    preferences = tuple(
        Preference(
            id=entry["id"],
            when=entry.get("when", "true"),
            prefer=entry["prefer"],
            reason=entry["reason"],
            source=entry["source"]["ref"],
            is_minor=entry.get("minor", False),
            question=entry.get("question", ""),
        )
        for entry in compiled["preferences"]
    )
    programs = {text: Program(Code(*code), runtime) for text, code in compiled["code"].items()}
    thresholds = {name: entry["value"] for name, entry in compiled["thresholds"].items()}
    return _Preferences(preferences, compiled["choose_if"], programs, thresholds)


def precompile_preferences(directory: Path) -> None:
    """Write the compiled preferences to ``directory``, for the wheel."""
    write_precompiled(directory / _CACHE_NAME, _list_sources(), _compile_file())


def _list_sources() -> list[Path]:
    compiler = sorted((Path(__file__).parents[2] / "cel").glob("*.py"))
    return [find_bundled_directory("data") / "preferences.yaml", Path(__file__), *compiler]


def _compile_file() -> dict[str, Any]:
    # Imported lazily: most runs read the cache.
    import yaml

    from advisor.cel.compiler import translate

    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    document: dict[str, Any] = yaml.load(_list_sources()[0].read_bytes(), loader)
    expressions = [
        text
        for entry in document["preferences"]
        for text in (
            entry.get("when", "true"),
            entry["prefer"],
            *_EXPRESSION.findall(entry["reason"]),
        )
    ]
    runtime, types = Runtime(()), dict.fromkeys(_VARIABLES, "dyn")
    return document | {"code": {t: list(translate(t, types, runtime).code) for t in expressions}}
