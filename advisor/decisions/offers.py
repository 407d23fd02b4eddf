"""The questions and options offered to a person, including those that need another tool.

Searches and reports use ``applies_to`` and ``options``, which keep to the design's provisioning
tool. The wizard and ``ask`` use this module, so that an option such as external etcd is shown with
the tool it switches to instead of disappearing.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.decisions.conditions import is_eks
from advisor.decisions.decision import Decision, Input, Option, Value
from advisor.decisions.options import describe_options, options
from advisor.decisions.questions.zone_count import ZONE_COUNT, build_node_zones_patch, choose_zones
from advisor.decisions.questions.zone_loss_capacity import ZONE_LOSS_CAPACITY
from advisor.decisions.registry import (
    applies_to,
    are_values_equal,
    build_answer_patch,
    find_decision_by_id,
    registry,
)
from advisor.decisions.wording.labels import label
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.node_zones import count_node_zones, count_zones
from advisor.model.queries.zone_goals import get_zone_loss_capacity
from advisor.model.vocabulary import NodeAutoscaler, PoolKind, Tool

_ALWAYS_OFFERED: Final = frozenset({"etcd-topology", "cni"})
"""Architecture questions that are shown even if the design's tool leaves only one answer."""


class Provisioner(NamedTuple):
    """A tool with a type of control plane."""

    tool: Tool
    managed: bool


_PROVISIONERS: Final = (
    Provisioner(Tool.KOPS, managed=False),
    Provisioner(Tool.CLOUDFORMATION, managed=False),
    Provisioner(Tool.KUBEADM, managed=False),
    Provisioner(Tool.EKSCTL, managed=True),
    Provisioner(Tool.CLOUDFORMATION, managed=True),
    Provisioner(Tool.TERRAFORM, managed=True),
    Provisioner(Tool.CAPA, managed=False),
    Provisioner(Tool.CAPA, managed=True),
)
"""The provisioners to switch to, in order of preference."""


def is_offered(decision: Decision, design: Design, pool: str | None = None) -> bool:
    """Return whether a person can answer ``decision``. ``pool`` is as for ``applies_to``."""
    return decision.id in _ALWAYS_OFFERED or applies_to(decision, design, pool)


def list_offered_decisions(design: Design) -> tuple[Decision, ...]:
    """Return the decisions that a person can answer, in wizard order."""
    return tuple(decision for decision in registry() if is_offered(decision, design))


def list_wizard_decisions(design: Design) -> tuple[Decision, ...]:
    """Return the offered decisions, with the AZ count before what it decides."""
    offered = list_offered_decisions(design)
    position = offered.index(
        ZONE_LOSS_CAPACITY if ZONE_LOSS_CAPACITY in offered else _get_decision("zones")
    )
    return (*offered[:position], ZONE_COUNT, *offered[position:])


def get_answer(decision: Decision, design: Design, pool: str | None = None) -> Value:
    """Return the design's answer to a question as a plain value."""
    if decision is ZONE_COUNT:
        return count_node_zones(design)
    if decision is ZONE_LOSS_CAPACITY:
        return get_zone_loss_capacity(design).value
    return paths.get_plain(design, decision.path.replace("[]", f"[{pool}]"))


def _get_decision(decision_id: str) -> Decision:
    decision = find_decision_by_id(decision_id)
    assert decision is not None, "the registry asks for it"
    return decision


def _list_zone_count_options(design: Design) -> tuple[Option, ...]:
    current = count_zones(design)
    offered = tuple(option for option in ZONE_COUNT.options if option.applies(design))
    if current <= len(ZONE_COUNT.options):
        return offered
    return (*offered, Option(current, f"{current} AZs", "The design's current value."))


def list_offered_options(
    decision: Decision, design: Design, catalog: Catalog, pool: str | None = None
) -> tuple[Option, ...]:
    """Return the applicable options, followed by those that switch the provisioner."""
    if decision is ZONE_COUNT:
        return describe_options(decision, _list_zone_count_options(design), design, catalog)
    offered = list(options(decision, design, catalog, pool))
    values = [option.value for option in offered]
    for option in decision.options:
        if any(are_values_equal(option.value, value) for value in values):
            continue
        if needed := _find_needed_provisioner(decision, option, design):
            switching = replace(option, switches_to=_describe_switch(decision, needed, design))
            # The text is for the platform switched to. On EKS, it says what EKS lacks instead.
            platform = design if is_eks(design) else sketch_switched_design(design, needed)
            offered += describe_options(decision, [switching], platform, catalog)
    return tuple(offered)


def build_offered_answer_patch(
    decision: Decision, value: Value, design: Design, pool: str | None = None
) -> dict[str, Value]:
    """Build the patch for an answer, first switching the provisioner if the answer needs it."""
    if decision is ZONE_COUNT:
        zones = build_answer_patch(_get_decision("zones"), choose_zones(design, value), design)
        return zones | build_node_zones_patch(design, value)
    option = next((each for each in decision.options if are_values_equal(each.value, value)), None)
    needed = option and _find_needed_provisioner(decision, option, design)
    path = decision.path.replace("[]", f"[{pool}]")
    if not needed or are_values_equal(paths.get(design, path), value):
        return build_answer_patch(decision, value, design, pool)
    patch: dict[str, Value] = {}
    for decision_id, answer in (("control-plane", needed.managed), ("tool", needed.tool.value)):
        first = _get_decision(decision_id)
        if paths.get(design, first.path) != answer:
            step = build_answer_patch(first, answer, design)
            patch, design = _chain_patches(patch, step), paths.replace(design, step)
    return _chain_patches(patch, build_answer_patch(decision, value, design, pool))


def build_cloudformation_patch(design: Design) -> dict[str, Value]:
    """Build the patch that switches to CloudFormation and keeps the control plane type."""
    return build_answer_patch(_get_decision("tool"), Tool.CLOUDFORMATION.value, design)


def requires_self_managed(decision: Decision, value: Value, design: Design) -> bool:
    """Return whether an answer is possible with a self-managed control plane, but not with EKS."""
    if decision.id in ("control-plane", "control-plane-access"):
        return value is (decision.id == "control-plane-access")
    if decision.id == "tool":  # the next tool replaces it
        return False

    def is_possible(managed: bool) -> bool:
        sketch = sketch_switched_design(design, Provisioner(Tool.CLOUDFORMATION, managed))
        return decision.applies(sketch) and is_option_possible(decision, value, sketch)

    return is_possible(managed=False) and not is_possible(managed=True)


def is_option_possible(decision: Decision, value: Value, design: Design) -> bool:
    """Return whether the design's tool and control plane allow this answer."""
    return all(o.applies(design) for o in decision.options if are_values_equal(o.value, value))


def is_answer_usable(decision: Decision, value: Value, design: Design) -> bool:
    """Return whether the question applies to the design, and allows this answer."""
    return decision.applies(design) and is_option_possible(decision, value, design)


def _chain_patches(first: dict[str, Value], second: dict[str, Value]) -> dict[str, Value]:
    """Combine two patches so that all of ``second`` is applied after ``first``."""
    return {path: value for path, value in first.items() if path not in second} | second


def _find_needed_provisioner(
    decision: Decision, option: Option, design: Design
) -> Provisioner | None:
    """Return the provisioner that ``option`` needs. None if it needs none, or none would help."""
    if decision.input is not Input.CHOICE or option.history or option.applies(design):
        return None
    managed = design.control_plane.managed
    for candidate in sorted(_PROVISIONERS, key=lambda each: each.managed != managed):
        if decision.id == "tool" and candidate.tool != option.value:
            continue
        sketch = sketch_switched_design(design, candidate)
        if option.applies(sketch) and (decision.id in _ALWAYS_OFFERED or decision.applies(sketch)):
            return candidate
    return None


def sketch_switched_design(design: Design, provisioner: Provisioner) -> Design:
    """Return just enough of a switched design to test conditions on.

    The real switch validates the whole design, which is too slow for every key press.
    """
    sections: dict[str, object] = {
        "provisioner": design.provisioner.model_copy(update={"tool": provisioner.tool}),
        "control_plane": design.control_plane.model_copy(update={"managed": provisioner.managed}),
    }
    if not provisioner.managed and uses_auto_mode(design):
        engine = {"engine": NodeAutoscaler.CLUSTER_AUTOSCALER}
        kind = {"kind": PoolKind.KOPS}
        pools = tuple(pool.model_copy(update=kind) for pool in design.nodes.pools)
        sections["nodes"] = design.nodes.model_copy(update={"pools": pools})
        sections["autoscaling"] = design.autoscaling.model_copy(update=engine)
    return design.model_copy(update=sections)


def _describe_switch(decision: Decision, needed: Provisioner, design: Design) -> str:
    tool = "Cluster API" if needed.tool == Tool.CAPA else needed.tool.value
    if decision.id == "tool":
        return "EKS" if needed.managed else "self-managed"
    return f"EKS with {tool}" if needed.managed and not design.control_plane.managed else tool


def name_tool(tool: Tool) -> str:
    """Return the name of a provisioning tool as its project writes it."""
    return label("provisioner.tool", tool.value)
