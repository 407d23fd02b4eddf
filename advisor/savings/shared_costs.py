"""Proposes changes to what all node groups share: control plane, network, logs and commitments."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.catalog import Catalog, SupportState
from advisor.catalog.instance_types import confirm_nitro, find_cheaper_type, find_smaller_type
from advisor.cost.charges import Charge
from advisor.evaluate import Evaluation
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import Certainty, is_assumed, knowledge
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    ControlPlaneTier,
    NatMode,
    NodeSubnets,
    Purchase,
)
from advisor.savings.group_usage import GroupUsage
from advisor.savings.saving import Candidate, SavingKind, SettingChange
from advisor.text import pluralize
from advisor.versions import parse_major_minor

_GATEWAY_ENDPOINTS: Final = ("s3", "dynamodb")
_ENDPOINTS_WITHOUT_PUBLIC_ROUTE: Final = ("guardduty-data", "execute-api")
"""Their clients cannot fall back to NAT: the GuardDuty agent, and private REST APIs."""
_OWN_NAT: Final = (NatMode.PER_ZONE, NatMode.SINGLE, NatMode.REGIONAL)
_ENDPOINT_SERVICE: Final = "vpce-svc-"
"""Marks a PrivateLink service of another account, which only its endpoint can reach."""
_RETENTION_DAYS: Final = 90
_RARELY_READ_LOGS: Final = ("controllerManager", "scheduler")
"""The control plane logs that OBS-001 does not ask for."""
_CONTROL_PLANE_TYPE: Final = "control_plane.instance_type"


def propose_shared_changes(
    now: Evaluation, groups: Sequence[GroupUsage], catalog: Catalog
) -> Iterator[Candidate]:
    """Yield the candidates that belong to no single node group."""
    design = now.design
    candidates = (
        _propose_upgrade(now, catalog),
        _propose_control_plane_type(design, catalog),
        _propose_standard_tier(design),
        _propose_single_nat(design),
        _propose_fewer_endpoints(design),
        _propose_s3_endpoint(design),
        _propose_log_retention(design),
        _propose_fewer_log_types(design),
        _propose_commitment(design, groups),
    )
    for candidate in filter(None, candidates):
        path = next(iter(candidate.values))
        # No file shows commitments, so that they are always assumed.
        if candidate.kind is SavingKind.COMMITMENT or not is_assumed(design.origin.assumed, path):
            yield candidate


def _propose_upgrade(now: Evaluation, catalog: Catalog) -> Candidate | None:
    """Only an upgrade ends the fee: EKS rejects standard support during extended support."""
    if not any(line.charge is Charge.EKS_EXTENDED_HOURS for line in now.bill.lines):
        return None
    calendar, current = catalog.calendar, now.design.kubernetes.version
    supported = [
        version
        for version in calendar.versions("eks")
        if calendar.support_state(version, now.today) is SupportState.STANDARD
    ]
    if not supported:
        return None
    target = min(supported, key=parse_major_minor)
    steps = parse_major_minor(target)[1] - parse_major_minor(current)[1]
    changes: dict[str, Any] = {"kubernetes.version": target}
    for pool in now.design.nodes.pools:
        if pool.kubernetes_version is not None:
            changes[f"nodes.pools[{pool.name}].kubernetes_version"] = target
    plan = f"Plan the {steps} steps" if steps > 1 else "Plan the upgrade"
    reason = f"{plan} with: upgrade --to {target}" if is_imported(now.design) else ""
    fee = f"You can upgrade again by {calendar.eks_standard_end(target)}, when the fee returns."
    return Candidate(
        f"End extended support: upgrade {current} -> {target}",
        changes,
        SavingKind.EXTENDED_SUPPORT,
        "",
        (SettingChange("kubernetes-version", "Kubernetes version", current, target),),
        (fee,),
        no_diff_reason=reason,
    )


def _propose_control_plane_type(design: Design, catalog: Catalog) -> Candidate | None:
    plane, region = design.control_plane, design.placement.region
    current = catalog.instance_type(plane.instance_type)
    is_mixed = knowledge(design, _CONTROL_PLANE_TYPE).certainty is Certainty.NONUNIFORM
    if plane.managed or current is None or is_mixed:
        return None
    zones = len(set(plane.zones or design.placement.zones))
    nodes = sum(max(pool.desired, pool.max) for pool in design.nodes.pools)
    size, name = catalog.etcd_size(nodes), None
    sizes_are_known = not any(
        is_assumed(design.origin.assumed, f"nodes.pools[{pool.name}].max")
        for pool in design.nodes.pools
    )
    if design.nodes.pools and sizes_are_known:
        name = find_smaller_type(current, (size.vcpus, size.memory_gib), region, zones, catalog)
    name = name or find_cheaper_type(current, current.arch, region, zones, catalog)
    if name is None:
        return None
    return Candidate(
        f"Control plane: {current.name} -> {name}",
        {_CONTROL_PLANE_TYPE: name},
        SavingKind.CONTROL_PLANE,
        "",
        (SettingChange("control-plane-machine", "Control plane instances", current.name, name),),
        tuple(confirm_nitro(current)),
    )


def _propose_standard_tier(design: Design) -> Candidate | None:
    tier = design.control_plane.tier
    if not design.control_plane.managed or tier == ControlPlaneTier.STANDARD:
        return None
    return Candidate(
        f"Control plane: tier {tier} -> standard",
        {"control_plane.tier": ControlPlaneTier.STANDARD.value},
        SavingKind.CONTROL_PLANE,
        "",
        (SettingChange("control-plane-tier", "Control plane tier", tier.value, "standard"),),
    )


def _propose_single_nat(design: Design) -> Candidate | None:
    if design.network.nat.mode != NatMode.PER_ZONE or design.network.vpc_id:
        return None
    return Candidate(
        "One NAT gateway for all AZs",
        {"network.nat.mode": NatMode.SINGLE.value},
        SavingKind.NAT,
        "",
        (SettingChange("nat", "NAT gateways", "One per AZ", "Single"),),
        ("You can accept losing egress in all AZs when one fails.",),
    )


def _propose_fewer_endpoints(design: Design) -> Candidate | None:
    network = design.network
    needed = (*_GATEWAY_ENDPOINTS, *_ENDPOINTS_WITHOUT_PUBLIC_ROUTE)
    kept = [name for name in network.endpoints if name in needed or _ENDPOINT_SERVICE in name]
    removed = [name for name in network.endpoints if name not in kept]
    if not removed or network.nat.mode not in _OWN_NAT:
        return None
    if is_assumed(design.origin.assumed, "network.nat.mode"):
        return None
    if design.origin.declared.unassociated_node_subnets:
        return None
    return Candidate(
        f"Remove {len(removed)} interface {pluralize('endpoint', len(removed))}, and use NAT",
        {"network.endpoints": kept},
        SavingKind.ENDPOINTS,
        "interface",
        (_describe_endpoints(design, kept),),
        ("Every node subnet has a route to a NAT gateway.",),
    )


def _propose_s3_endpoint(design: Design) -> Candidate | None:
    network = design.network
    if network.nat.mode not in _OWN_NAT:
        return None
    if "s3" in network.endpoints or network.node_subnets != NodeSubnets.PRIVATE:
        return None
    endpoints = [*network.endpoints, "s3"]
    return Candidate(
        "Add a free S3 gateway endpoint",
        {"network.endpoints": endpoints},
        SavingKind.ENDPOINTS,
        "s3",
        (_describe_endpoints(design, endpoints),),
        ("No bucket policy allows only the NAT gateways' IP addresses.",),
    )


def _describe_endpoints(design: Design, after: Sequence[str]) -> SettingChange:
    old, new = (", ".join(names) or "none" for names in (design.network.endpoints, after))
    return SettingChange("endpoints", "VPC endpoints", old, new)


def _propose_log_retention(design: Design) -> Candidate | None:
    days = design.observability.log_retention_days
    if days is not None and days <= _RETENTION_DAYS:
        return None
    before, after = f"{days} days" if days else "unlimited", f"{_RETENTION_DAYS} days"
    return Candidate(
        f"Log retention: {before} -> {after}",
        {"observability.log_retention_days": _RETENTION_DAYS},
        SavingKind.LOGS,
        "",
        (SettingChange("log-retention", "Log retention", before, after),),
    )


def _propose_fewer_log_types(design: Design) -> Candidate | None:
    logs = [str(name) for name in design.control_plane.logs]
    kept = [name for name in logs if name not in _RARELY_READ_LOGS]
    if not design.control_plane.managed or kept == logs:
        return None
    removed = " and ".join(name for name in logs if name not in kept)
    before, after = ", ".join(logs), ", ".join(kept) or "none"
    return Candidate(
        f"Disable the {removed} logs",
        {"control_plane.logs": kept},
        SavingKind.LOGS,
        "control-plane",
        (SettingChange("control-plane-logs", "EKS control plane logs", before, after),),
        ("These logs have the assumed share of the volume. A bill shows only the sum.",),
    )


def _propose_commitment(design: Design, groups: Sequence[GroupUsage]) -> Candidate | None:
    """Cover the nodes that always run. A NodePool changes families, so needs a Compute plan."""
    pools = [
        group.pool
        for group in groups
        if group.pool.purchase == Purchase.ON_DEMAND
        and group.pool.spot_percent < 100
        and not group.unknown_fields
    ]
    is_flexible = any(pool.kind in NODE_POOL_KINDS for pool in pools)
    plan = Purchase.COMPUTE_SAVINGS_PLAN_1Y if is_flexible else Purchase.SAVINGS_PLAN_1Y
    changes: dict[str, Any] = {}
    for pool in pools:
        percent = 100 * min(pool.min, pool.desired) // pool.desired
        shares = {plan.value: percent, Purchase.ON_DEMAND.value: 100 - percent}
        if percent:
            changes[f"nodes.pools[{pool.name}].purchase"] = shares if percent < 100 else plan.value
    if not design.control_plane.managed and design.control_plane.purchase == Purchase.ON_DEMAND:
        changes["control_plane.purchase"] = plan.value
    if not changes:
        return None
    name = f"1-year {'Compute' if is_flexible else 'EC2 Instance'} Savings Plan"
    return Candidate(
        f"{name} for the minimum nodes",
        changes,
        SavingKind.COMMITMENT,
        "",
        (SettingChange("pool-purchase", "Purchase option", "On-Demand", name),),
        no_diff_reason="A Savings Plan is bought in the AWS Billing console.",
    )
