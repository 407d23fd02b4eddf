"""Turn the needs that any front end collected into the requirements of a design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import fields, replace
from typing import Any, BinaryIO, Final

from advisor.actions.loading.workload import workload_from_totals, workload_requirements
from advisor.catalog import Catalog
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need
from advisor.errors import AdvisorError
from advisor.formats.workloads import WorkloadTotals
from advisor.model.needs.first_needs import DEFAULT_PODS, MOST_PODS
from advisor.model.text import printable
from advisor.model.vocabulary import ScenarioId, ZoneLossCapacity
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.answers.estimates import estimate_requests
from advisor.recommend.needs import (
    DesignRequirements,
    PodRequests,
    complete_goals,
    list_stated_fields,
)
from advisor.scenarios import get_scenario

_ATTRIBUTES: Final = frozenset(field.name for field in fields(DesignRequirements))
_TOTALS: Final = ("pods", "vcpus", "memory_gib", "largest_pod")
"""The needs that ``build_requirements`` takes from the workload."""


def load_workload(
    needs: Mapping[str, Any], manifests: Sequence[str], stdin: BinaryIO | None = None
) -> WorkloadTotals:
    """Return the workload of the manifests, or else of the totals among ``needs``."""
    if not manifests:
        pods = needs["pods"] or DEFAULT_PODS
        return workload_from_totals(pods, needs["vcpus"], needs["memory_gib"])
    if stated := list_needs_that_manifests_replace(needs):
        raise AdvisorError(
            f"Cannot combine manifests with {' or '.join(need.name for need in stated)}. Describe "
            "the workload either with manifests or with figures."
        )
    from advisor.actions.loading.workload_files import read_workload  # slow to import

    return read_workload(manifests, stdin)


def list_needs_that_manifests_replace(needs: Mapping[str, Any]) -> list[Need]:
    """Return the needs that are set although manifests would state them."""
    return [need for need in NEEDS if need.is_in_manifests and needs[need.name] != need.default]


def convert_needs(
    needs: Mapping[str, Any], workload: WorkloadTotals, catalog: Catalog
) -> DesignRequirements:
    """Return the requirements for the result of ``parse_needs``, which must name a Region.

    Raises:
        AdvisorError: Two needs contradict each other, or the workload.
    """
    values = dict(needs)
    if values.pop("steady_demand"):
        _require_steady(values["peak_factor"], values["hours_per_week"])
        values["peak_factor"] = 1
    if values["local_disk_pods"] and not values["local_disk_gib"]:
        raise AdvisorError(
            "Cannot size the pods with local disk (--local-disk-pods) without its size.",
            hint="Add --local-disk, such as --local-disk 500Gi.",
        )
    values |= _resolve_zone_needs(values)
    stated = list_stated_fields(
        environment=values["environment"],
        pods=values["pods"],
        vcpus=values["vcpus"],
        memory_gib=values["memory_gib"],
        availability_percent=values["availability_percent"],
        survive_zone=values["survive_zone"],
        zone_capacity=values["zone_capacity"],
    )
    values |= complete_goals(
        values["environment"],
        values["availability_percent"],
        values["survive_zone"],
        values["hours_per_week"],
    )._asdict()
    largest_pod = PodRequests(*values["largest_pod"]) if values["largest_pod"] else None
    return replace(
        build_requirements(workload, values["region"], catalog, largest_pod),
        **{name: values[name] for name in values.keys() & _ATTRIBUTES if name not in _TOTALS},
        further_needs={name: value for name, value in values.items() if name not in _ATTRIBUTES},
        stated=stated,
    )


def _resolve_zone_needs(needs: Mapping[str, Any]) -> dict[str, Any]:
    """Three needs can ask to survive an AZ outage. Without a level, they mean the peak."""
    named = {get_scenario(printable(name)).id for name in needs["required_scenarios"]}
    survives, level = needs["survive_zone"], needs["zone_capacity"]
    is_implied = level is not None or ScenarioId.ZONE in named
    if survives is False and is_implied:
        other = f"--zone-capacity {level}" if level else "--survive zone"
        raise AdvisorError(
            "Cannot both waive surviving an AZ outage (--no-survive-zone) and require it "
            f"({other}).",
            hint="Remove one of the two.",
        )
    if survives or is_implied:
        survives, level = True, level or ZoneLossCapacity.PEAK
    others = tuple(each for each in ScenarioId if each in named and each is not ScenarioId.ZONE)
    return {"survive_zone": survives, "zone_capacity": level, "required_scenarios": others}


def _require_steady(peak_factor: float | None, hours_per_week: int) -> None:
    other = f"--hours-per-week {hours_per_week}" if hours_per_week < HOURS_PER_WEEK else ""
    if peak_factor not in (None, 1):
        other = f"--peak-factor {peak_factor:g}"
    if other:
        raise AdvisorError(
            f"Demand cannot be both steady (--steady-demand) and varying ({other}).",
            hint="Remove one of the two.",
        )


def build_requirements(
    load: WorkloadTotals,
    region: str,
    catalog: Catalog,
    largest_pod: PodRequests | None = None,
) -> DesignRequirements:
    """Return the requirements of a workload, with the default goals.

    Raises:
        AdvisorError: The workload is too large, or ``largest_pod`` contradicts the totals.
    """
    if load.pods > MOST_PODS:
        raise AdvisorError(
            f"Cannot propose designs for {load.pods:,} pods: Kubernetes supports up to "
            f"{MOST_PODS:,} in a cluster.",
            hint="Split the workload across several clusters.",
        )
    requirements = DesignRequirements(
        **workload_requirements(load, catalog),
        region=region,
        estimated_requests=2 * max(load.without_cpu, load.without_memory) > load.pods,
    )
    if largest_pod is None:
        return requirements
    pods = requirements.pods
    return replace(
        requirements,
        largest_pod=largest_pod,
        vcpus=_include_pod(requirements.vcpus, pods, largest_pod.vcpus, "vCPUs", load.without_cpu),
        memory_gib=_include_pod(
            requirements.memory_gib, pods, largest_pod.memory_gib, "GiB", load.without_memory
        ),
    )


def _include_pod(total: float, pods: int, largest: float, unit: str, estimated: int) -> float:
    """Return a total that includes the largest pod. A total that was given must already do so."""
    average = total / pods
    if estimated:
        return estimate_requests(pods, average, largest)
    if not average - 0.001 <= largest <= total:
        raise AdvisorError(
            f"Invalid largest pod of {largest:g} {unit}: expected between the average pod "
            f"({average:g}) and the total ({total:g})."
        )
    return total
