"""Keep a folder's ingress and CNI settings where only the defaults of k8s-advisor have changed.

A newer release can choose other values for the same answers. Applying those to a running cluster
would interrupt its traffic.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.decisions.conditions import CILIUM, has_vpc_pod_ips
from advisor.formats import writing
from advisor.formats.exporting.result import Export, copy_dated_notes
from advisor.model import paths
from advisor.model.derived_fields import (
    has_derived_architecture,
    is_derived,
    list_given_fields,
    record_given_fields,
)
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.ingress_traffic import retire_unused_defaults
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import LoadBalancerKind
from advisor.recommend.stages.ingress import prefers_alb
from advisor.rules import Finding
from advisor.session import DesignEvaluator

_UNSAFE_DEFAULTS: Final = ("LB-025", "LB-026")
_CNI: Final = "network.cni"
_CNI_DEPENDENT_FIELDS: Final = (
    "network.prefix_delegation", "network.pod_cidr", "network.service_cidr",
    "network.non_masquerade_cidr", "load_balancing.target_type", "load_balancing.readiness_gates",
)  # fmt: skip
_INGRESS: Final = ("load_balancing.kind", "load_balancing.ingress", "load_balancing.cross_zone")


class KeptIngress(NamedTuple):
    """An export, and the fields in which it has the folder's values instead of its design's."""

    export: Export
    fields: tuple[str, ...] = ()


def keep_ingress_settings(
    export: Export, earlier: ExportRecord | None, catalog: Catalog, *, is_saved: bool
) -> KeptIngress:
    """Return ``export`` with the values of ``earlier`` that the cluster's traffic depends on.

    Args:
        is_saved: Whether the design has a file. Otherwise it is a preset, or was never saved.
    """
    design = export.design
    if earlier is None or design is None:
        return KeptIngress(export)
    if (earlier.target, earlier.design.name) != (export.target, design.name):
        return KeptIngress(export)
    is_preset = not is_saved and not has_derived_architecture(design)
    fields = _list_fields_to_keep(earlier.design, design, is_preset=is_preset)
    if not fields:
        return KeptIngress(export)
    adjusted_design = _copy_fields(earlier.design, design, fields)
    if has_derived_architecture(design):  # a later derivation must not undo this
        given_fields = list_given_fields(design).union(fields)
        adjusted_design = record_given_fields(adjusted_design, given_fields)
    return KeptIngress(_export_again(export, adjusted_design, catalog), tuple(fields))


def _list_fields_to_keep(earlier: Design, design: Design, *, is_preset: bool) -> list[str]:
    """Return the fields that the user did not change, but whose new values would stop traffic."""
    candidates = [
        *_list_earlier_defaults(earlier, design, is_preset=is_preset),
        *_list_earlier_choices(earlier, design),
    ]
    # An earlier default that no traffic depends on gives way to today's safer one.
    with_needed_values = retire_unused_defaults(earlier, _copy_fields(earlier, design, candidates))
    return [
        path
        for path in candidates
        if paths.get(with_needed_values, path) != paths.get(design, path)
    ]


def _copy_fields(source: Design, design: Design, fields: list[str]) -> Design:
    """Return ``design`` with the values that ``source`` has in ``fields``."""
    return paths.replace(design, {path: paths.get_plain(source, path) for path in fields})


def _export_again(export: Export, adjusted_design: Design, catalog: Catalog) -> Export:
    """Return ``export`` with the files of ``adjusted_design``."""
    generated = writing.export(export.target, adjusted_design, catalog)
    if export.holds_design:
        return replace(copy_dated_notes(export, generated), holds_design=True)
    # The main file is an edit of the user's own, and only the add-ons have these settings.
    return replace(
        export,
        design=generated.design,
        render_deployment=generated.render_deployment,
        plan_change=generated.plan_change,
        regions=generated.regions,
    )


def find_unsafe_defaults(design: Design | None, evaluate: DesignEvaluator) -> tuple[Finding, ...]:
    """Return the findings about the unsafe defaults of earlier releases that ``design`` keeps."""
    defaults = NEW_INGRESS_DEFAULTS.items()
    if design is None or all(paths.get(design, path) == value for path, value in defaults):
        return ()
    return tuple(each for each in evaluate(design).findings.fired if each.rule in _UNSAFE_DEFAULTS)


def _list_earlier_defaults(earlier: Design, design: Design, *, is_preset: bool) -> list[str]:
    """Return the fields that have today's default in ``design``, and another value ``earlier``."""
    fields = []
    for path, default in NEW_INGRESS_DEFAULTS.items():
        is_unanswered = is_preset or is_derived(design, path) or is_stand_in(design, path)
        has_new_default = is_unanswered and paths.get(design, path) == default
        if has_new_default and paths.get(earlier, path) != default:
            fields.append(path)
    return fields


def _list_earlier_choices(earlier: Design, design: Design) -> list[str]:
    """Return the derived CNI and load balancer fields that an earlier release chose differently."""
    fields: list[str] = []
    switches_cilium_mode = {earlier.network.cni, design.network.cni} == CILIUM
    if switches_cilium_mode and is_derived(design, _CNI):
        fields += (_CNI, *_CNI_DEPENDENT_FIELDS)
    # Earlier rules put an ALB on an overlay network, where today's choose an NLB.
    had_alb = earlier.load_balancing.kind is LoadBalancerKind.ALB and not has_vpc_pod_ips(earlier)
    if had_alb and prefers_alb(design) and all(is_derived(design, path) for path in _INGRESS):
        fields += _INGRESS
    differing = (path for path in fields if paths.get(earlier, path) != paths.get(design, path))
    return [path for path in differing if is_derived(design, path)]
