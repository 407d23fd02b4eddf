"""List the add-ons that a design installs, and the optional ones that a user can turn on or off."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Final, NamedTuple

from advisor import decisions
from advisor.addons.resolution import resolve
from advisor.addons.stand_ins import (
    clear_stand_ins,
    list_essential_fields,
)
from advisor.addons.target import infer_target
from advisor.catalog import Catalog
from advisor.cost.excluded_charges import list_unpriced_choices
from advisor.decisions import Decision
from advisor.evaluate import Evaluation
from advisor.explore.platforms import apply_decision
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.team_addons import TEAM


class _Switch(NamedTuple):
    """The answers to one question that install an add-on and that leave it out."""

    addon: str
    title: str
    purpose: str
    decision_id: str
    on: str | bool
    off: str | bool
    required_field: str = ""
    """The field that the user must fill in only for this add-on, such as its bucket."""


_BACKUPS: Final = "backup-provider"
"""The one question whose row is shown even if it is not asked, since an answer turns backups on."""
_REPLACEABLE_ANSWERS: Final = ("none", "kubernetes", "velero")
"""The answers that a tick may replace. Others, such as a vendor's agent, hide its row."""
_SWITCHES: Final = (
    _Switch("argo-cd", "Argo CD", "GitOps", "gitops", "argo-cd", TEAM, "platform.git_url"),
    _Switch("flux", "Flux", "GitOps", "gitops", "flux", TEAM, "platform.git_url"),
    _Switch("velero", "Velero", "backups", _BACKUPS, "velero", TEAM, "platform.backup_bucket"),
    _Switch("kube-prometheus-stack", "Prometheus", "metrics", "metrics", "prometheus", TEAM),
    _Switch("fluent-bit", "Fluent Bit", "logs", "logging", "cloudwatch", TEAM),
    _Switch(
        "external-secrets",
        "External Secrets",
        "secrets",
        "secrets-delivery",
        "external-secrets",
        TEAM,
    ),
    _Switch("external-dns", "ExternalDNS", "DNS records", "service-dns", "external-dns", "manual"),
    _Switch("keda", "KEDA", "event-driven scaling", "keda", True, False),
)


class OptionalAddon(NamedTuple):
    """An add-on that the cluster works without."""

    title: str
    purpose: str
    is_installed: bool
    decision: Decision
    toggled_answer: str | bool
    """The answer to ``decision`` that removes the add-on if it is installed, or else adds it."""
    required_field: str
    why: str


class AddonChecklist(NamedTuple):
    """The optional add-ons, and the titles of those that follow from other decisions."""

    optional: tuple[OptionalAddon, ...]
    implied: tuple[str, ...]


def build_addon_checklist(design: Design, catalog: Catalog, target: str = "") -> AddonChecklist:
    """Return what the export of ``design`` installs. Each question has at most one optional row."""
    design = clear_stand_ins(design, list_essential_fields(design, target))
    installation = resolve(design, catalog, infer_target(design))
    remaining_titles = {
        addon.name: addon.title
        for addon in installation.addons
        if not (addon.unsupported or addon.is_manual)
    }
    rows_by_question: dict[str, OptionalAddon] = {}
    for switch in _SWITCHES:
        decision = decisions.find_decision_by_id(switch.decision_id)
        assert decision is not None, switch.decision_id
        if decision.id != _BACKUPS and not decisions.is_offered(decision, design):
            continue
        is_installed = remaining_titles.pop(switch.addon, None) is not None
        is_off = paths.get(design, decision.path) in (switch.off, *_REPLACEABLE_ANSWERS)
        if is_installed or (is_off and decision.id not in rows_by_question):
            answer = switch.off if is_installed else switch.on
            rows_by_question[decision.id] = OptionalAddon(
                switch.title,
                switch.purpose,
                is_installed,
                decision,
                answer,
                switch.required_field,
                decisions.explain(decision.describe_for(design), design, catalog),
            )
    return AddonChecklist(tuple(rows_by_question.values()), tuple(remaining_titles.values()))


class AddonPrice(NamedTuple):
    """What an optional add-on adds to the monthly cost."""

    usd: Decimal
    unpriced: tuple[str, ...]
    """The charges that come with the add-on but that the estimate does not include."""


def price_addon(
    addon: OptionalAddon, current: Evaluation, evaluate: Callable[[Design], Evaluation]
) -> AddonPrice:
    """Return the cost with the add-on minus the cost without it, whether or not it is ticked."""
    toggled = evaluate(apply_decision(current.design, addon.decision.id, addon.toggled_answer))
    ticked, unticked = (current, toggled) if addon.is_installed else (toggled, current)
    always_unpriced = list_unpriced_choices(unticked.design)
    unpriced = tuple(
        name for name in list_unpriced_choices(ticked.design) if name not in always_unpriced
    )
    return AddonPrice(ticked.bill.total - unticked.bill.total, unpriced)


def map_addons_by_required_field(design: Design, catalog: Catalog) -> dict[str, str]:
    """Return the title of each installed optional add-on, by the field that only it needs."""
    return {
        addon.required_field: addon.title
        for addon in build_addon_checklist(design, catalog).optional
        if addon.is_installed and addon.required_field
    }
