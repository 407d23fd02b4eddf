"""Generate the preflight checks of the account's AZs, quotas and existing subnets."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.catalog import Catalog
from advisor.catalog.quotas import QuotaSubject, ServiceQuota
from advisor.formats.bundle.network_prerequisites import list_network_checks
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.steps.calls import Call, call_program
from advisor.model.design import Design
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.plan.layout import zones_in_use
from advisor.plan.provisioning import vpc_exists
from advisor.plan.quotas import plan_quotas


def list_capacity_checks(deployment: Deployment) -> Iterator[str | Call]:
    """Yield the commands that check whether the account can hold the cluster."""
    design, catalog = deployment.design, deployment.draft.catalog
    finder = "find_eks_cluster" if design.control_plane.managed else "find_cluster_instances"
    yield call_program("detect_cluster", finder)
    yield from _list_zone_checks(design, catalog)
    yield from list_network_checks(deployment)
    if vpc_exists(design):
        yield from _list_subnet_checks(design, catalog)
    if deployment.creates_infrastructure:
        yield from _list_quota_checks(design, catalog)


def _list_zone_checks(design: Design, catalog: Catalog) -> Iterator[str | Call]:
    placement, zones = design.placement, zones_in_use(design)
    yield call_program("check_zones", *zones)
    for zone in zones:
        if zone in placement.zone_ids:
            yield call_program("check_zone_id", zone, placement.zone_ids[zone])
    if design.control_plane.managed:
        for rejected in catalog.refused_zones(placement.region):
            yield call_program("check_eks_zones", rejected.zone_id, *zones)


def _list_subnet_checks(design: Design, catalog: Catalog) -> Iterator[str | Call]:
    addresses = plan_addresses(design, catalog)
    if addresses is None:
        yield call_program("warn", "Not checked: free IP addresses, as the demand is unknown.")
        return
    for subnet in addresses.subnets:
        if subnet.id:
            amounts = str(subnet.used), str(subnet.used_at_max)
            yield call_program("check_subnet", subnet.id, subnet.zone, *amounts)


def _list_quota_checks(design: Design, catalog: Catalog) -> Iterator[str | Call]:
    demands, uncounted_types = plan_quotas(design, catalog)
    for quota, needed, needed_at_max in demands:
        arguments = (quota.name, quota.service, quota.code, str(needed), str(needed_at_max))
        yield call_program("check_quota", *arguments, *_build_usage_command(quota))
    for name in uncounted_types:
        message = f'Not checked: the vCPU quota for instance type "{name}", which is unknown.'
        yield call_program("warn", message)


def _build_usage_command(quota: ServiceQuota) -> tuple[str, ...]:
    if quota.counts is QuotaSubject.VPCS:
        return ("count_vpcs",)
    if quota.counts is QuotaSubject.ELASTIC_IPS:
        return ("count_elastic_ips",)
    return "count_vcpus", quota.counts.value, "|".join(quota.series)
