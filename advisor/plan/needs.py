"""Tests the needs that a design meets or misses by its settings alone."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.addons.cluster import lacks_internet_egress
from advisor.catalog import Catalog
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need, Outcome, Parts
from advisor.decisions.needs.need_tests import INTERNET_EGRESS
from advisor.model import paths
from advisor.model.design import Design, Goals
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.api_access import has_public_api
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import LoadBalancerKind, NodeSubnets, Scheme
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.capacity.node_templates import build_node_templates
from advisor.scheduling import PodSet, count_pods_per_node

TESTED_NEEDS: Final = tuple(need for need in NEEDS if need.test or need.implies)


class NeedResult(NamedTuple):
    """One stated need, and whether the design meets it."""

    id: str
    """The ID of the question that sets the need."""
    title: str
    met: bool | None
    """None if an import does not show the deciding setting."""
    cause: str = ""
    """If missed: what the design does instead, as a clause."""


@dataclass(frozen=True, slots=True)
class _PlanFacts:
    design: Design
    catalog: Catalog

    def list_internet_exposures(self) -> dict[str, str]:
        return list_internet_exposures(self.design)

    def has_node_for(self, vcpus: float, memory_gib: float) -> bool | None:
        capacity = compute_cluster_capacity(self.design, self.catalog)
        return capacity and any(
            pool.node.available.vcpus >= vcpus and pool.node.available.memory_gib >= memory_gib
            for pool in capacity.pools
        )

    def list_hosts(self, shape: PodShape) -> list[NodePool] | None:
        templates = build_node_templates(self.design, self.catalog)
        if templates is None:
            return None
        pods = PodSet.of(shape)
        names = {each.group for each in templates if count_pods_per_node(pods, each)}
        return [pool for pool in self.design.nodes.pools if pool.name in names and pool.max]


def list_needs(
    design: Design, catalog: Catalog, goals: Goals | None = None
) -> tuple[NeedResult, ...]:
    """Test ``goals``, by default the design's own. A need that requires nothing is left out."""
    results = []
    stating = design.model_copy(update={"goals": goals}) if goals else design
    for need in TESTED_NEEDS:
        value = _read_value(need, stating)
        if value == need.default or (goals is None and _is_assumed(need, design)):
            continue
        if need.test:
            outcome = need.test(value, design, _PlanFacts(design, catalog))
        else:
            outcome = _compare_implied_settings(need, value, design)
        results.append(NeedResult(_get_id(need), *outcome))
    return tuple(results)


def _read_value(need: Need, design: Design) -> Any:
    if not isinstance(need.kind, Parts):
        return paths.get(design, need.path)
    values = tuple(paths.get(design, part.path) for part in need.parts)
    return values if any(values) else None


def _is_assumed(need: Need, design: Design) -> bool:
    return all(is_stand_in(design, part.path) for part in need.parts)


def _get_id(need: Need) -> str:
    return need.question.id if need.question else need.flag.removeprefix("--")


def _compare_implied_settings(need: Need, value: Any, design: Design) -> Outcome:
    title = need.question.title if need.question else need.name
    settings = need.list_implied_settings(value)
    known = [path for path in settings if not is_stand_in(design, path)]
    causes = [
        f"{path} is {decisions.label(path, actual)}"
        for path in known
        if (actual := paths.get_plain(design, path)) != settings[path]
    ]
    if causes:
        return Outcome(title, False, " and ".join(causes))
    return Outcome(title, True if len(known) == len(settings) else None)


def list_internet_exposures(design: Design) -> dict[str, str]:
    """Map each setting that connects the cluster to the internet to a clause that says how."""
    balancing = design.load_balancing
    exposures = {}
    if has_public_api(design):
        exposures["control_plane.endpoint.public"] = "the Kubernetes API faces the internet"
    if balancing.kind != LoadBalancerKind.NONE and balancing.scheme == Scheme.PUBLIC:
        exposures["load_balancing.scheme"] = "the ingress load balancer faces the internet"
    if design.network.node_subnets != NodeSubnets.PRIVATE:
        exposures["network.node_subnets"] = "the nodes are in public subnets"
    if not lacks_internet_egress(design):
        exposures[INTERNET_EGRESS] = "the nodes have a route to the internet"
    return exposures
