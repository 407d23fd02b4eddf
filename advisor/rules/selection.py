"""Selection of the rules that apply to a design, by platform, profile and user overrides."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from advisor.errors import NotFoundError
from advisor.rules.executable import ExecutableRule
from advisor.rules.profiles import ALL_RULES_PROFILE, OFF, load_profiles
from advisor.rules.rule import Finding, Platform, Rule, Severity


class RuleSelection(NamedTuple):
    """The rules for one platform, split into those that a profile enables and excludes."""

    counted: tuple[ExecutableRule, ...]
    left_out: tuple[ExecutableRule, ...]
    refusing: tuple[ExecutableRule, ...]
    """Excluded rules that detect a configuration that AWS or a tool rejects."""


class RuleSelector:
    """Computes and caches the rule selection for each profile and platform."""

    def __init__(
        self,
        entries: Sequence[ExecutableRule],
        profile: str | None = None,
        severities: Mapping[str, str] | None = None,
    ) -> None:
        """``profile`` overrides the design's; ``severities`` maps rule IDs to a severity or
        ``off``.
        """
        if profile is not None and profile not in load_profiles():
            raise NotFoundError(
                f"Unknown rule profile {profile!r}.",
                hint=f"Available profiles: {', '.join(load_profiles())}.",
            )
        self._entries = tuple(entries)
        self._profile = profile
        self.severities = _extend_to_aliases(severities or {}, self._entries)
        """The overrides by ID. An override for any ID of a rule applies to all of its IDs."""
        self._known: dict[tuple[str, Platform, bool], RuleSelection] = {}

    def with_overrides(self, profile: str | None, severities: Mapping[str, str]) -> RuleSelector:
        """Return a copy with an optional new profile and additional severity overrides."""
        severities = {**self.severities, **_extend_to_aliases(severities, self._entries)}
        return RuleSelector(self._entries, profile or self._profile, severities)

    def select_rules(
        self, profile: str, platform: Platform, *, change: bool = False
    ) -> RuleSelection:
        """Return the rules for a design with this ``platform`` and ``profile``.

        With ``change``, return only the rules that check a change between two designs.
        """
        key = (self._profile or profile, platform, change)
        found = self._known.get(key)
        if found is None:
            found = self._known[key] = self._build_selection(*key)
        return found

    def apply_severity_override(self, finding: Finding) -> Finding:
        """Return ``finding`` with the user's severity override applied, if there is one."""
        severity = self.severities.get(finding.rule)
        return replace(finding, severity=Severity(severity)) if severity else finding

    def _build_selection(self, profile: str, platform: Platform, change: bool) -> RuleSelection:
        counted: list[ExecutableRule] = []
        left_out: list[ExecutableRule] = []
        for entry in self._entries:
            if entry.about_change is change and entry.compiled.rule.applies(platform):
                (counted if self._is_rule_enabled(entry, profile) else left_out).append(entry)
        refusing = [entry for entry in left_out if is_rejected_by_tool(entry.compiled.rule)]
        return RuleSelection(tuple(counted), tuple(left_out), tuple(refusing))

    def _is_rule_enabled(self, entry: ExecutableRule, profile: str) -> bool:
        wanted = self.severities.get(entry.id)
        if wanted is not None:
            return wanted != OFF  # a per-rule override takes precedence over the profile
        if profile == ALL_RULES_PROFILE:
            return True
        return load_profiles()[profile].includes_rule(entry.compiled.rule, entry.compiled.reads)


def _extend_to_aliases(
    severities: Mapping[str, str], entries: Sequence[ExecutableRule]
) -> dict[str, str]:
    if not severities:
        return {}
    extended = dict(severities)
    for entry in entries:
        ids = (entry.id, *entry.compiled.rule.aliases)
        if wanted := next((severities[each] for each in ids if each in severities), None):
            extended |= dict.fromkeys(ids, wanted)
    return extended


def is_rejected_by_tool(rule: Rule) -> bool:
    """Return whether AWS or a tool is known to reject the configuration that ``rule`` detects."""
    return rule.severity is Severity.ERROR and bool(rule.refused_by)
