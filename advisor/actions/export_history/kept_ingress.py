"""Keep the ingress settings of a folder that a design only has from today's defaults."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.decisions.conditions import CILIUM, has_vpc_pod_ips
from advisor.formats import writing
from advisor.formats.exporting.result import Export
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
_FOLLOWING_THE_CNI: Final = (
    "network.prefix_delegation", "network.pod_cidr", "network.service_cidr",
    "network.non_masquerade_cidr", "load_balancing.target_type", "load_balancing.readiness_gates",
)  # fmt: skip
_INGRESS: Final = ("load_balancing.kind", "load_balancing.ingress", "load_balancing.cross_zone")


def keep_ingress_settings(
    export: Export, earlier: ExportRecord | None, catalog: Catalog, *, is_saved: bool
) -> tuple[Export, tuple[str, ...]]:
    """Return ``export`` with the values of ``earlier`` that carry its traffic, and their fields.

    Args:
        is_saved: Whether the design has a file. Otherwise it is a preset, or was never saved.
    """
    design = export.design
    if earlier is None or design is None:
        return export, ()
    if (earlier.target, earlier.design.name) != (export.target, design.name):
        return export, ()
    is_preset = not is_saved and not has_derived_architecture(design)
    fields = [
        *_list_earlier_defaults(earlier.design, design, is_preset=is_preset),
        *_list_earlier_choices(earlier.design, design),
    ]
    kept = paths.replace(design, {path: paths.get_plain(earlier.design, path) for path in fields})
    safer = retire_unused_defaults(earlier.design, kept)
    fields = [path for path in fields if paths.get(safer, path) != paths.get(design, path)]
    if not fields:
        return export, ()
    kept = paths.replace(design, {path: paths.get_plain(kept, path) for path in fields})
    if has_derived_architecture(design):
        kept = record_given_fields(kept, list_given_fields(design).union(fields))
    again = writing.export(export.target, kept, catalog)
    if export.holds_design:
        again = replace(
            again,
            holds_design=True,
            version_warning=export.version_warning,
            estimate=export.estimate,
        )
        return again, tuple(fields)
    # The main file is an edit of the user's own, and only the add-ons have these settings.
    addons = {
        name: getattr(again, name) for name in ("render_deployment", "plan_change", "regions")
    }
    return replace(export, design=again.design, **addons), tuple(fields)


def find_unsafe_defaults(design: Design | None, evaluate: DesignEvaluator) -> tuple[Finding, ...]:
    """Return the findings about the unsafe defaults of earlier releases that ``design`` keeps."""
    defaults = NEW_INGRESS_DEFAULTS.items()
    if design is None or all(paths.get(design, path) == value for path, value in defaults):
        return ()
    return tuple(each for each in evaluate(design).findings.fired if each.rule in _UNSAFE_DEFAULTS)


def _list_earlier_defaults(earlier: Design, design: Design, *, is_preset: bool) -> list[str]:
    fields = []
    for path, default in NEW_INGRESS_DEFAULTS.items():
        is_only_default = is_preset or is_derived(design, path) or is_stand_in(design, path)
        if is_only_default and paths.get(design, path) == default != paths.get(earlier, path):
            fields.append(path)
    return fields


def _list_earlier_choices(earlier: Design, design: Design) -> list[str]:
    """A running cluster cannot change its CNI, whatever today's rules derive."""
    fields: list[str] = []
    is_other_mode = {earlier.network.cni, design.network.cni} == CILIUM
    if is_other_mode and is_derived(design, _CNI):
        fields += (_CNI, *_FOLLOWING_THE_CNI)
    # Earlier rules put an ALB on an overlay network, where today's choose an NLB.
    had_alb = earlier.load_balancing.kind is LoadBalancerKind.ALB and not has_vpc_pod_ips(earlier)
    if had_alb and prefers_alb(design) and all(is_derived(design, path) for path in _INGRESS):
        fields += _INGRESS
    differing = (path for path in fields if paths.get(earlier, path) != paths.get(design, path))
    return [path for path in differing if is_derived(design, path)]
