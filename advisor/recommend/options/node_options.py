"""Shortlists the instance types and node counts that are worth comparing for a node group."""

from __future__ import annotations

from collections.abc import Collection

from advisor import decisions
from advisor.catalog import Catalog
from advisor.decisions import Decision, Option
from advisor.decisions.registry import find_node_group
from advisor.model.design import Design
from advisor.plan.capacity.required_sizes import (
    is_workload_assumed,
    must_keep_spare_nodes,
    must_run_peak_capacity,
)
from advisor.plan.nodes.node_groups import follows_pods
from advisor.sizing.counts import resize_node_groups
from advisor.text import format_remainder, format_usd


def list_instance_type_options(
    design: Design, pool: str, catalog: Catalog, keep: Collection[str]
) -> tuple[Option, ...]:
    """Return the group's instance types, and then the cheapest sizes that fit the workload."""
    from advisor.sizing.shortlist import list_instance_type_candidates  # it loads the sizer

    group = find_node_group(design, pool)
    lists = list_instance_type_candidates(design, group, catalog, keep=keep)
    return tuple(describe_instance_types(types, design, catalog) for types in lists)


def describe_instance_types(types: Collection[str], design: Design, catalog: Catalog) -> Option:
    """Return an option for a list of instance types, with the size and price of the first."""
    first, *others = types
    kind, price = (
        catalog.instance_type(first),
        catalog.book(design.placement.region).on_demand(first),
    )
    facts = [f"{kind.vcpus} vCPUs", f"{kind.memory_gib.normalize():f} GiB"] if kind else []
    facts.append(f"{format_usd(price.usd, places=3)}/hour" if price else "no price")
    label = first + format_remainder(len(others))
    return Option(list(types), label, f"{', '.join(facts)}.")


def list_node_count_options(
    decision: Decision, design: Design, pool: str, catalog: Catalog
) -> tuple[Option, ...]:
    """Return the group's current count and, if it differs, the count that the workload needs."""
    is_launched = decision.id == "pool-min" and follows_pods(find_node_group(design, pool), design)
    resized = design if is_launched else resize_node_groups(design, catalog)
    needed = decisions.get_answer(decision, resized, pool)
    counts = sorted({decisions.get_answer(decision, design, pool), needed})
    return tuple(Option(count, decisions.label(decision.path, count), "") for count in counts)


def explain_node_count(decision: Decision, design: Design, pool: str, catalog: Catalog) -> str:
    """Return why a count that needs no change is right."""
    from advisor.sizing.shortlist import is_sized_by_workload

    group, workload = find_node_group(design, pool), design.workload
    if decision.id == "pool-min" and follows_pods(group, design):
        return "A NodePool has no minimum size: it launches the nodes that the pods need."
    if is_workload_assumed(design):
        return "The workload size is not set, so the count cannot be checked."
    if not is_sized_by_workload(design, group, catalog):
        return (
            "The workload totals do not show what runs on this group, so its size is your choice."
        )
    peak = f"the peak of {workload.cpu_requests_vcpus * workload.peak_factor:,g} vCPUs"
    if decision.id == "pool-max":
        return f"The group can scale out to {peak}."
    usual = f"the usual requests of {workload.cpu_requests_vcpus:,g} vCPUs"
    load = peak if must_run_peak_capacity(design) else usual
    if must_keep_spare_nodes(design):
        return f"The cluster serves {load} with one AZ down, without launching nodes."
    if group.min < group.desired:
        return f"The autoscaler adds the nodes for {load}, and removes those that stay empty."
    return f"The cluster serves {load}."
