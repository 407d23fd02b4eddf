"""Replace the EKS add-on external-dns with its Helm release, or the reverse.

A change between Ingress and Gateway API does this. Both installations have the same objects, and a
service account can have only one Pod Identity association, so the old one must be removed first.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor.formats.aws.steps.cluster import EKS, PACKAGE
from advisor.formats.aws.writing.addons.installation import list_native_addons
from advisor.formats.exporting.history import History
from advisor.formats.steps.calls import Call, call_function
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Consent, Once, Prose, Step
from advisor.model.design import Design, is_imported
from advisor.model.vocabulary import ServiceDns

EXTERNAL_DNS: Final = "external-dns"
"""The name of the add-on, the release, their namespace and their service account."""
_LIBRARY: Final = Library(PACKAGE, "external_dns.sh", (EKS,))
_KIND: Final = "external-dns installation"
_ADDON: Final = "EKS add-on"
_RELEASE: Final = "Helm release"
_LOST_RECORDS: Final = (
    "The add-on does not read Gateway API routes, so it deletes the record of each host that only "
    "a route names. Such a host is down until its Ingress has a load balancer."
)


class Deletions(NamedTuple):
    """The commands that delete the AWS resource of each kind of installation."""

    addon: Call
    association: Call


_WITH_AWS_CLI: Final = Deletions(
    call_function(EKS, "run_eks", "delete-addon", "--addon-name", EXTERNAL_DNS),
    call_function(_LIBRARY, "delete_dns_association"),
)


def plan_dns_replacement(
    design: Design, history: History, deletions: Deletions = _WITH_AWS_CLI
) -> Sequence[Step]:
    """Return the step that removes external-dns, if an earlier export installed it another way."""
    new = _name_installation(design)
    previous = _name_installation(history.previous) if history.previous else None
    if previous and previous != new:
        history.add_retired(_KIND, previous)
    old = _RELEASE if new == _ADDON else _ADDON
    if new is None or not history.was_exported(_KIND, old):
        return []
    if old == _ADDON:
        remove = call_function(_LIBRARY, "remove_dns_addon", *deletions.addon.words)
        check = call_function(_LIBRARY, "lacks_dns_addon")
    else:
        remove = call_function(_LIBRARY, "remove_dns_release", *deletions.association.words)
        check = call_function(EKS, "has_eks_addon", EXTERNAL_DNS)
    effect = Prose(_describe_removal(old, new), Consent.PERSON)
    title = f"Remove the {old} external-dns"
    return [Step(title, [effect, remove], check=check, once=Once(EXTERNAL_DNS, new))]


def _describe_removal(old: str, new: str) -> str:
    """Say what the removal does to DNS. The history cannot show who installed what runs now."""
    text = (
        f"This removes the {old} external-dns, even if you installed it yourself. The DNS records "
        f"are not updated until the {new} runs. Continue only if you will finish this change, "
        "because a rollback does not restore external-dns."
    )
    return f"{text} {_LOST_RECORDS}" if new == _ADDON else text


def _name_installation(design: Design) -> str | None:
    """Return how an export installs external-dns; None if it does not, or the team may have."""
    is_wanted = design.load_balancing.dns == ServiceDns.EXTERNAL_DNS
    if not is_wanted or not design.control_plane.managed or is_imported(design):
        return None
    return _ADDON if EXTERNAL_DNS in list_native_addons(design) else _RELEASE
