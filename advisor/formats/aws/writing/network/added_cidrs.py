"""Associate a secondary CIDR with the VPC of a running EKS cluster before anything uses it.

Amazon EKS User Guide, "View Amazon EKS networking requirements for VPC and subnets".
"""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import ip_network
from typing import Final

from advisor.formats.aws.writing.network.vpc import creates_vpc
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Consent, Once, Prose, Step
from advisor.model.design import Design
from advisor.plan.layout import subnets
from advisor.plan.network.pod_subnets import get_added_pod_cidr, list_pod_subnets

_KIND: Final = "secondary CIDR"


def track_added_cidrs(design: Design, history: History) -> list[str]:
    """Return the secondary CIDRs that hold subnets, and that an earlier export lacked."""
    if history.previous is not None:
        history.add_latest(_KIND, _list_secondary_cidrs(history.previous))
    added = [cidr for cidr in _list_secondary_cidrs(design) if history.track(_KIND, cidr)]
    if not added:
        return []
    used = [ip_network(each.cidr) for each in subnets(design)]
    used += (ip_network(each.cidr) for each in list_pod_subnets(design))
    return [cidr for cidr in added if any(map(ip_network(cidr).overlaps, used))]


def ask_to_add_cidrs(cidrs: Sequence[str], how: str) -> Step:
    """Return the step for files in which the association of ``cidrs`` cannot be applied alone."""
    text = f"First add only {' and '.join(cidrs)} to the VPC, without any subnets. {how}"
    once = Once("CIDRs", list(cidrs))
    return Step("Add the new CIDRs to the VPC", [Prose(text, Consent.PERSON)], once=once)


def plan_cidr_wait(cidrs: Sequence[str]) -> Step:
    """Return the step between the association of ``cidrs`` and their first use."""
    text = (
        f"If that added {' or '.join(cidrs)} to the VPC, wait one hour. EKS can take that long to "
        "recognize a new CIDR. Until then, webhooks, kubectl exec and kubectl logs can fail for "
        "its nodes and pods. Then continue:"
    )
    return Step(
        "Wait one hour after adding a CIDR",
        [Prose(text, Consent.PERSON)],
        once=Once("CIDR wait", list(cidrs)),
    )


def _list_secondary_cidrs(design: Design) -> list[str]:
    """Return those that the export of an EKS cluster associates."""
    if not design.control_plane.managed:
        return []
    cidrs = list(design.network.additional_vpc_cidrs) if creates_vpc(design) else []
    if pod_cidr := get_added_pod_cidr(design):
        cidrs.append(pod_cidr)
    return cidrs
