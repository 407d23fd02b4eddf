"""Defines the settings that a search can vary, and their options."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from pydantic import ValidationError

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes.update_behavior import FOUNDATION_FIELDS
from advisor.decisions import Decision, Input
from advisor.decisions.needs.need_tests import EXPOSURE_FIELDS
from advisor.decisions.options import list_plain_options
from advisor.errors import AdvisorError, NotFoundError
from advisor.explore.dependency_tracing import Values
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.team_addons import TEAM
from advisor.plan.needs import list_internet_exposures
from advisor.savings.saving import MACHINES
from advisor.sizing.configurations import PoolConfiguration, list_pool_configurations

ALL_SETTINGS: Final = "all"
"""Selects every setting that can change on a running cluster.

Irreversible changes and the removal of existing features must still be selected by name.
"""

DEFAULT_VARIABLE_SETTINGS: Final[Mapping[str, tuple[Any, ...]]] = {
    "pool-spot": (),
    "control-plane-count": (),
    "control-plane-tier": (),
    "etcd-volume-type": (),
    "api-load-balancer": ("nlb", "clb"),
    "nat": ("per-zone", "single", "regional"),
    "endpoints": (),
    "zone-aware-routing": (),
    "load-balancer": ("nlb", "alb"),
    "target-type": (),
    "cross-zone": (),
    "volume-type": ("gp3", "gp2", "io2", "io1"),
}
"""The settings that vary by default: implementation choices whose cost is in the estimate.

Each maps to its interchangeable options, or to () if all options are interchangeable.

Other settings are locked unless the user frees them, and requirements and location never vary.
Commitments are obligations, third-party services only appear to be free, and removing a feature
that no rule or downtime figure protects would always win.
"""

_FIXED_WIZARD_STEPS: Final = frozenset(
    {decisions.Step.WHAT_FOR, decisions.Step.WHERE, decisions.Step.REVIEW}
)
_ONLY_BY_NAME: Final = frozenset({"load-balancer-scheme", "api-scheme", "service-dns"})
"""Settings that control who can reach what. They are requirements, so ``all`` skips them."""
_PLATFORM: Final = frozenset({"control-plane", "tool", "kubernetes-version", "autoscaler"})
"""Settings that change the platform, and with it the set of applicable decisions."""

_CANDIDATE_VALUES: Final[Mapping[str, tuple[Any, ...]]] = {
    "pool-spot": (0, 30, 50, 70),
    "pool-root": (50, 80, 120),
    "etcd-volume-size": (20, 50, 100),
    "log-retention": (7, 30, 90, 365),
    "load-balancer-count": (1, 2, 3),
    "rolls-per-year": (4, 12),
    "endpoints": ((), ("s3",), ("s3", "ecr.api", "ecr.dkr"), ("s3", "logs")),
    "control-plane-machine": ("m6i.large", "m7i.large", "m6i.xlarge", "m7i.xlarge", "m6i.2xlarge"),
    "etcd-machine": ("m6i.large", "m7i.large", "m6i.xlarge"),
}
"""The values to try for settings that have no option list, or too long a list."""

_MAX_GROUP_EVALUATIONS: Final = 1_000
"""The limit on the combinations of instance options times the number of node groups."""

_CAPACITY_TYPE_LABELS: Final = ("eks.amazonaws.com/capacityType", "karpenter.sh/capacity-type")

_POOL: Final = re.compile(r"nodes\.pools\[([^\]]+)\]")


@dataclass(frozen=True, slots=True)
class SettingOption:
    """One option of a setting: the fields that it sets, as plain values and as model values."""

    label: str
    changes: Mapping[str, Any]
    values: Values


@dataclass(frozen=True, slots=True)
class VariableSetting:
    """A setting that the search can vary. The first option is the design's current value."""

    id: str
    title: str
    options: tuple[SettingOption, ...]


def list_variable_settings(
    design: Design,
    catalog: Catalog,
    free: Collection[str] = (),
    hold: Collection[str] = (),
    *,
    with_instances: bool = True,
) -> tuple[VariableSetting, ...]:
    """Return the settings to vary: the defaults plus ``free``, minus ``hold``.

    No two settings change the same field. If two would, only the first is included. The options of
    the instance settings take long to find, and are left out without ``with_instances``.

    Raises:
        NotFoundError: A name in ``free`` or ``hold`` is not a setting that can vary.
        AdvisorError: A name is in both.
    """
    _validate_setting_names({*free, *hold} - {ALL_SETTINGS}, design)
    if both := sorted({*free} & {*hold}):
        raise AdvisorError(
            f"Cannot use both --free {both[0]} and --hold {both[0]}.",
            hint="Remove one of the two. To vary only one setting, use --hold all --free SETTING.",
        )
    found: list[VariableSetting] = []
    taken: set[str] = set()
    if ALL_SETTINGS in hold:
        groups = () if MACHINES in free else design.nodes.pools
        machines_settings = (
            [f"{MACHINES}:{pool.name}" for pool in groups] if groups[1:] else [MACHINES]
        )
        hold = {*machines_settings, *(each.id for each in decisions.registry()), *hold} - {*free}
    if with_instances and MACHINES not in hold:
        instances = _build_instance_settings(design, catalog, hold)
        found += instances
        taken.update(path for setting in instances for path in setting.options[0].changes)
    for decision in decisions.registry():
        named = decision.id in free
        among_all = (
            ALL_SETTINGS in free
            and can_vary_decision(decision)
            and not (decision.path in FOUNDATION_FIELDS or decision.id in _ONLY_BY_NAME)
        )
        if decision.id in hold or not (
            named or among_all or decision.id in DEFAULT_VARIABLE_SETTINGS
        ):
            continue
        answers = _list_candidate_values(decision, design, catalog)
        if not named:
            answers = [
                answer
                for answer in answers
                if _is_equivalent_option(answer, decision, design)
                and not _opens_to_internet(answer, decision, design)
            ]
        stated = _build_option_changes(decision, answers, design, taken)
        if len(stated) > 1:
            taken.update(stated[0][1])
            found.append(
                VariableSetting(
                    decision.id, decision.title, tuple(SettingOption(*s, {}) for s in stated)
                )
            )
    return _attach_validated_values(found, design)


def can_vary_decision(decision: Decision) -> bool:
    """Return whether a search can vary this decision."""
    if decision.step in _FIXED_WIZARD_STEPS or decision.id in _PLATFORM:
        return False
    return decision.id in _CANDIDATE_VALUES or (
        decision.input in (Input.CHOICE, Input.SWITCH) and not decision.options_from
    )


def _is_equivalent_option(answer: Any, decision: Decision, design: Design) -> bool:
    """Return whether an option meets the same need as the current one instead of dropping it."""
    has_spot_limit = not design.goals.allow_spot or _can_stateful_pods_use_spot(design)
    if decision.id == "pool-spot" and design.nodes.pools and has_spot_limit:
        return bool(answer <= design.nodes.pools[0].spot_percent)
    if decision.id in DEFAULT_VARIABLE_SETTINGS:
        return (
            not DEFAULT_VARIABLE_SETTINGS[decision.id]
            or answer in DEFAULT_VARIABLE_SETTINGS[decision.id]
        )
    if decision.pool and not design.nodes.pools:
        return False
    pool = design.nodes.pools[0].name if decision.pool else None
    now = paths.get_plain(
        design, _replace_pool_name_with_index(decision.path.replace("[]", f"[{pool}]"), design)
    )
    if answer == TEAM:  # it moves the cost out of the estimate, which is no saving
        return bool(now == TEAM)
    return bool(answer) and answer != "none" if now and now != "none" else True


def _opens_to_internet(answer: Any, decision: Decision, design: Design) -> bool:
    """Return whether an option gives up privacy or isolation that the design has."""
    if decision.path not in EXPOSURE_FIELDS:
        return False
    try:
        changed = paths.replace(design, decisions.build_answer_patch(decision, answer, design))
    except ValidationError:
        return False
    return not list_internet_exposures(changed).keys() <= list_internet_exposures(design).keys()


def _can_stateful_pods_use_spot(design: Design) -> bool:
    """Return whether any stateful pod leaves the capacity type of its node open."""
    return any(
        shape.stateful
        and not any(each.key in _CAPACITY_TYPE_LABELS for each in shape.node_selector)
        for shape in design.workload.shapes
        if shape.kind != "DaemonSet"
    )


def _validate_setting_names(names: Collection[str], design: Design) -> None:
    pools = [f"{MACHINES}:{pool.name}" for pool in design.nodes.pools]
    several = pools if len(pools) > 1 else []
    known = [MACHINES, *several, *(d.id for d in decisions.registry() if can_vary_decision(d))]
    for name in sorted(names):
        if name not in known:
            raise NotFoundError(
                f'Unknown setting "{name}" for --free or --hold.',
                hint=f"Valid settings: {', '.join(known)}, {ALL_SETTINGS}.",
            )


def _build_instance_settings(
    design: Design, catalog: Catalog, hold: Collection[str]
) -> list[VariableSetting]:
    """Return the instance type and size setting of each node group that is not in ``hold``.

    Most of the plan reads all node groups, so the search evaluates every combination of their
    options. If there are too many, the groups become one setting and change together.
    """
    pools = design.nodes.pools
    settings = []
    for position, pool in enumerate(pools):
        name = MACHINES if len(pools) == 1 else f"{MACHINES}:{pool.name}"
        title = "Instances" if len(pools) == 1 else f"Instances in {pool.name}"
        found = () if name in hold else list_pool_configurations(design, pool, catalog)
        if len(found) > 1:
            options = tuple(_build_instance_option(position, each) for each in found)
            settings.append(VariableSetting(name, title, options))
    if math.prod(len(each.options) for each in settings) * len(pools) <= _MAX_GROUP_EVALUATIONS:
        return settings
    groups = f"{len(settings)} node groups"
    current = _merge_options(f"current types in {groups}", [s.options[0] for s in settings])
    cheapest = _merge_options(f"cheapest types in {groups}", [s.options[1] for s in settings])
    return [VariableSetting(MACHINES, "Instances", (current, cheapest))]


def _build_instance_option(position: int, configuration: PoolConfiguration) -> SettingOption:
    own, types = f"nodes.pools[{position}]", configuration.types
    values = {
        f"{own}.instance_types": types,
        f"{own}.min": configuration.least,
        f"{own}.desired": configuration.desired,
        f"{own}.max": configuration.most,
    }
    others = f" ({len(types)} types)" if len(types) > 1 else ""
    label = f"{configuration.desired} x {types[0]}{others}"
    return SettingOption(label, {**values, f"{own}.instance_types": [*types]}, values)


def _merge_options(label: str, options: Sequence[SettingOption]) -> SettingOption:
    return SettingOption(
        label,
        {field: value for each in options for field, value in each.changes.items()},
        {field: value for each in options for field, value in each.values.items()},
    )


def _build_option_changes(
    decision: Decision, answers: Sequence[Any], design: Design, taken: Collection[str]
) -> list[tuple[str, dict[str, Any]]]:
    """Return each option's label and field values, starting with the current option."""
    if decision.pool and len(design.nodes.pools) != 1:
        return []
    pool = design.nodes.pools[0].name if decision.pool else None
    if not decisions.applies_to(decision, design, pool):
        return []
    own = _replace_pool_name_with_index(decision.path.replace("[]", f"[{pool}]"), design)
    now = paths.get_plain(design, own)
    patches: dict[str, dict[str, Any]] = {decisions.label(decision.path, now): {own: now}}
    for value in answers:
        if value == now:
            continue
        patch = decisions.build_answer_patch(decision, value, design, pool)
        placed = {
            _replace_pool_name_with_index(field, design): each for field, each in patch.items()
        }
        if not any(_paths_overlap(field, other) for field in placed for other in taken):
            patches.setdefault(decisions.label(decision.path, value), placed)
    fields = {field for patch in patches.values() for field in patch}
    present = {field: paths.get_plain(design, field) for field in sorted(fields)}
    return [(label, {**present, **patch}) for label, patch in patches.items()]


def _list_candidate_values(decision: Decision, design: Design, catalog: Catalog) -> Sequence[Any]:
    if decision.id in _CANDIDATE_VALUES:
        steps = _CANDIDATE_VALUES[decision.id]
        return [[*each] if isinstance(each, tuple) else each for each in steps]
    return [option.value for option in list_plain_options(decision, design, catalog)]


def _paths_overlap(field: str, other: str) -> bool:
    """Return whether two field paths are equal or one contains the other."""
    return (
        field == other
        or field.startswith((f"{other}.", f"{other}["))
        or other.startswith((f"{field}.", f"{field}["))
    )


def _replace_pool_name_with_index(field: str, design: Design) -> str:
    """Return ``field`` with its node group name replaced by the index that tracing uses."""
    found = _POOL.search(field)
    if found is None or found[1].isdecimal():
        return field
    position = [pool.name for pool in design.nodes.pools].index(found[1])
    return field.replace(found[0], f"nodes.pools[{position}]")


def _attach_validated_values(
    found: Sequence[VariableSetting], design: Design
) -> tuple[VariableSetting, ...]:
    """Add validated model values to each option, and drop the options that fail validation.

    Settings never share a field, so one design can validate one option of every setting at once.
    """
    known: dict[str, list[SettingOption]] = {knob.id: [] for knob in found}
    unvalued = [knob for knob in found if not knob.options[0].values]
    for number in range(max((len(knob.options) for knob in unvalued), default=0)):
        asked = {k.id: k.options[number] for k in unvalued if number < len(k.options)}
        try:
            shown = {**dict.fromkeys(asked, _apply_options(design, asked.values()))}
        except ValidationError:
            shown = {}
            for knob, option in asked.items():
                try:
                    shown[knob] = _apply_options(design, [option])
                except ValidationError:
                    continue
        for knob, changed in shown.items():
            option = asked[knob]
            values = {field: paths.get(changed, field) for field in option.changes}
            known[knob].append(SettingOption(option.label, option.changes, values))
    valued = (VariableSetting(k.id, k.title, tuple(known[k.id]) or k.options) for k in found)
    return tuple(knob for knob in valued if len(knob.options) > 1)


def _apply_options(design: Design, options: Collection[SettingOption]) -> Design:
    return paths.replace(design, {f: v for option in options for f, v in option.changes.items()})
