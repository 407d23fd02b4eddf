"""Finds the tools and types of control plane that the given answers allow."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from advisor import decisions
from advisor.decisions.decision import Value
from advisor.decisions.offers import (
    Provisioner,
    is_answer_usable,
    is_option_possible,
    sketch_switched_design,
)
from advisor.model.design import Design
from advisor.model.vocabulary import Tool
from advisor.recommend.answers.given import MANAGED, TOOL

ETCD_TOPOLOGY: Final = "etcd.topology"
_ACCESS: Final = "goals.needs_control_plane_access"
_SELF_MANAGED_SIZES: Final = ("control_plane.count", "etcd.members")
CONTROL_PLANE_FIELDS: Final = (TOOL, MANAGED, _ACCESS, ETCD_TOPOLOGY, *_SELF_MANAGED_SIZES)
"""Only an answer to one of these leaves EKS."""

_PROVISIONERS: Final = (
    # One tool for all EKS platforms, because tools differ in the network resources they create.
    Provisioner(Tool.CLOUDFORMATION, managed=True),
    Provisioner(Tool.TERRAFORM, managed=True),
    Provisioner(Tool.EKSCTL, managed=True),
    Provisioner(Tool.CAPA, managed=True),
    Provisioner(Tool.KOPS, managed=False),
    Provisioner(Tool.CLOUDFORMATION, managed=False),
    Provisioner(Tool.KUBEADM, managed=False),
    Provisioner(Tool.CAPA, managed=False),
    Provisioner(Tool.KUBE_AWS, managed=False),
)
"""In order of preference."""


class ProvisionerChoice(NamedTuple):
    """The provisioner to use, and the answers that it cannot hold."""

    provisioner: Provisioner
    excluded: dict[str, str]
    """Maps the field of each such answer to that of the answer which excludes it."""


def choose_provisioner(
    values: Mapping[str, Value], design: Design, first: str | None = None
) -> ProvisionerChoice:
    """Return the most preferred provisioner that ``values`` allow.

    Args:
        design: Supplies the other settings on which an option may depend.
        first: The field whose answer prevails if answers exclude each other.
    """
    remaining, deciding, excluded = list(_PROVISIONERS), MANAGED, {}
    for path in _iter_by_priority(values, first):
        allowed = [each for each in _PROVISIONERS if _allows(each, path, values[path], design)]
        narrowed = [each for each in remaining if each in allowed]
        leaves_eks = bool(narrowed) and remaining[0].managed and not narrowed[0].managed
        if not allowed or narrowed == remaining:
            continue
        if not narrowed or (leaves_eks and path not in CONTROL_PLANE_FIELDS):
            excluded[path] = deciding
        else:
            remaining, deciding = narrowed, path
    return ProvisionerChoice(remaining[0], excluded)


def loses_answer(values: Mapping[str, Value], before: Design, after: Design) -> bool:
    """Return whether one of ``values`` means something in ``before``, but not in ``after``."""
    for path, value in values.items():
        question = decisions.find_decision_by_path(path)
        if question is None or question.pool or not is_answer_usable(question, value, before):
            continue
        if not is_answer_usable(question, value, after):
            return True
    return False


def _iter_by_priority(values: Mapping[str, Value], first: str | None) -> Iterator[str]:
    leading = [first] if first else []
    return (
        path for path in dict.fromkeys([*leading, *CONTROL_PLANE_FIELDS, *values]) if path in values
    )


def _allows(provisioner: Provisioner, path: str, value: Value, design: Design) -> bool:
    if path == TOOL:
        return bool(provisioner.tool == value)
    if path == MANAGED:
        return bool(provisioner.managed == value)
    if path in _SELF_MANAGED_SIZES or (path == _ACCESS and value):
        return not provisioner.managed
    decision = decisions.find_decision_by_path(path)
    if decision is None or not decision.options:
        return True
    return is_option_possible(decision, value, sketch_switched_design(design, provisioner))
