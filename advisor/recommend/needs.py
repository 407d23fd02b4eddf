"""The workload that a proposed cluster must run, and the constraints on its design."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from pydantic_core import to_jsonable_python

from advisor.catalog import Catalog
from advisor.decisions.conditions import EKS_ONLY_TOOLS, SELF_MANAGED_ONLY_TOOLS
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need, Parts
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.design import Application, Design, Workload
from advisor.model.queries.workload_kinds import has_only_jobs, selects_spot_nodes
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.sections.shapes import PodShape, build_largest_pod_shape
from advisor.model.text import printable
from advisor.model.vocabulary import (
    Environment,
    NatMode,
    NetworkAccess,
    NodeAutoscaler,
    NodeSubnets,
    Purchase,
    ScenarioId,
    Tool,
    ZoneLossCapacity,
)
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.recommend.answers.estimates import (
    CPU_REQUESTS,
    ESTIMATES,
    MEMORY_REQUESTS,
    estimate_workload,
)
from advisor.recommend.answers.given import AUTOSCALER, TOOL, Given
from advisor.recommend.options.capacity_level import get_default_capacity_level

_SHORTHAND: Final = "steady_demand"
"""This need only sets the peak factor and the running hours."""
_DEFAULT_PERCENT: Final = 99.9
_DEVELOPMENT_PERCENT: Final = 99.0


class PodRequests(NamedTuple):
    """The CPU and memory requests of one pod."""

    vcpus: float
    memory_gib: float

    @property
    def millicores(self) -> int:
        """The CPU request as a manifest states it."""
        return round(self.vcpus * 1000)

    @property
    def memory_mib(self) -> int:
        """The memory request as a manifest states it."""
        return round(self.memory_gib * 1024)


@dataclass(frozen=True, slots=True)
class DesignRequirements:
    """The workload that a cluster must run, and the constraints on its design."""

    pods: int
    vcpus: float
    memory_gib: float
    region: str
    budget_usd: int | None = None
    availability_percent: float = _DEFAULT_PERCENT
    survive_zone: bool = True
    tool: Tool | None = None
    daemonsets: int | None = None
    """If None, the workload profile's value is used."""
    volumes: int = 0
    volumes_gib: int = 0
    peak_factor: float | None = None
    """If None, the default of ``workload.peak_factor`` is used."""
    applications: tuple[Application, ...] = ()
    commitment: Purchase = Purchase.ON_DEMAND
    """How to pay for all instances that are not Spot."""
    node_fee_usd: float | None = None
    """The fee for licensed agents, in US dollars per worker node per month."""
    shapes: tuple[PodShape, ...] = ()
    """The pods of each workload, if they were read from manifests."""
    largest_pod: PodRequests | None = None
    """One pod of the totals that is larger than the rest."""
    estimated_requests: bool = False
    """Whether the requests of most pods are estimates, so their memory per vCPU is unknown."""
    environment: Environment = Environment.PRODUCTION
    hours_per_week: int = HOURS_PER_WEEK
    spot: bool = True
    """Whether stateless pods may run on Spot Instances."""
    graviton: bool = False
    """Whether pods that select no CPU architecture can run on arm64."""
    network: NetworkAccess = NetworkAccess.PUBLIC
    required_scenarios: tuple[ScenarioId, ...] = ()
    """The failure scenarios to survive, besides the AZ outage of ``survive_zone``."""
    zone_capacity: ZoneLossCapacity | None = None
    """What must remain after an AZ outage. If None, the default of the environment."""
    control_plane_access: bool = False
    """Whether the cluster needs API server flags or access to etcd."""
    aws_operates_nodes: bool = False
    """Whether AWS should operate the nodes, which means EKS Auto Mode."""
    stated: frozenset[str] = frozenset()
    """The fields to record as given even if they equal what would be derived."""
    existing_vpc: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """The values of the VPC that every design must use, by field path."""
    traffic: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """The design fields about clients that manifests state, by path."""
    answers: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """Further answers by field path, such as the CIDR of the VPC."""
    further_needs: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """The declared needs that have no attribute here, by name."""

    @property
    def effective_zone_capacity(self) -> ZoneLossCapacity:
        """The capacity level that the proposals are sized for."""
        runs = self.traffic.get("workload.runs") or self.further_needs.get("runs") or ()
        return self.zone_capacity or get_default_capacity_level(
            self.environment, self.hours_per_week, only_jobs=has_only_jobs(runs, self.shapes)
        )

    @property
    def needs(self) -> dict[str, Any]:
        """The value that the proposals are sized for, by the name of each declared need."""
        values = {need.name: self._get_value(need) for need in NEEDS if need.name != _SHORTHAND}
        values["zone_capacity"] = self.effective_zone_capacity
        values["peak_factor"] = self.effective_peak_factor
        return values

    def _get_value(self, need: Need) -> Any:
        return getattr(self, need.name, self.further_needs.get(need.name, need.default))

    def _map_needs_to_fields(self, section: str) -> dict[str, Any]:
        values, fields = self.needs, {}
        for need in NEEDS:
            value = values.get(need.name)
            parts = value if value and isinstance(need.kind, Parts) else [value] * len(need.parts)
            for part, each in zip(need.parts, parts, strict=True):
                if part.path.startswith(section):
                    fields[part.path] = to_jsonable_python(each)
        return fields

    @property
    def goals(self) -> dict[str, Any]:
        """The goals as a mapping of design field paths to values."""
        return self._map_needs_to_fields("goals.")

    @property
    def has_availability_target(self) -> bool:
        """Whether the availability target is higher than the default of the environment."""
        return is_raised_target(self.availability_percent, self.environment)

    @property
    def assumes_production(self) -> bool:
        """Whether the cluster is for production only because no environment is set."""
        return self.environment is Environment.PRODUCTION and "goals.environment" not in self.stated

    @property
    def part_time(self) -> bool:
        """Whether the worker nodes scale to zero for part of the week."""
        return self.hours_per_week < HOURS_PER_WEEK

    @property
    def effective_peak_factor(self) -> float:
        """The peak factor that the proposals are sized for."""
        return self.peak_factor or Workload().peak_factor

    @property
    def workload(self) -> dict[str, Any]:
        """The workload as a mapping of design field paths to values."""
        load = {
            "daemonsets": self.daemonsets,
            "stateful_gib": self.volumes_gib,
            "stateful_volumes": self.volumes,
            "applications": [each.model_dump(mode="json") for each in self.applications],
            "shapes": [
                s.model_dump(mode="json", exclude_defaults=True) for s in self._list_shapes()
            ],
        }
        fields = {f"workload.{name}": value for name, value in load.items()}
        fields |= self._map_needs_to_fields("workload.")
        return {path: value for path, value in fields.items() if value is not None}

    def _list_shapes(self) -> tuple[PodShape, ...]:
        if self.largest_pod is None:
            return self.shapes
        return (*self.shapes, build_largest_pod_shape(*self.largest_pod))


def is_raised_target(percent: float, environment: Environment) -> bool:
    """Return whether an availability target is higher than the default of the environment."""
    return percent > complete_goals(environment, None, None, HOURS_PER_WEEK).availability_percent


def list_default_goals(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the goals that follow from the environment and the workload in ``values``."""
    environment = Environment(values.get("goals.environment", Environment.PRODUCTION))
    hours = values.get("workload.hours_per_week", HOURS_PER_WEEK)
    shapes = map(PodShape.model_validate, values.get("workload.shapes", ()))
    only_jobs = has_only_jobs(values.get("workload.runs") or (), shapes)
    goals = complete_goals(environment, None, None, hours)
    return {
        "goals.environment": environment.value,
        "goals.availability_percent": goals.availability_percent,
        "goals.survive_zone_loss": goals.survive_zone or CAPACITY_FIELD in values,
        CAPACITY_FIELD: get_default_capacity_level(environment, hours, only_jobs=only_jobs).value,
    }


def list_stated_fields(
    *,
    environment: object = None,
    pods: object = None,
    vcpus: object = None,
    memory_gib: object = None,
    availability_percent: object = None,
    survive_zone: object = None,
    zone_capacity: object = None,
) -> frozenset[str]:
    """Return the fields of the arguments that are set, for ``DesignRequirements.stated``."""
    values = {
        "goals.environment": environment,
        "workload.pods": pods,
        CPU_REQUESTS: vcpus,
        MEMORY_REQUESTS: memory_gib,
        "goals.availability_percent": availability_percent,
        "goals.survive_zone_loss": survive_zone,
        CAPACITY_FIELD: zone_capacity,
    }
    return frozenset(path for path, value in values.items() if value is not None)


def convert_to_given(requirements: DesignRequirements, catalog: Catalog) -> Given:
    """Return the requirements as given answers, without those that would be derived anyway."""
    values = requirements.goals | requirements.workload | dict(requirements.traffic)
    if requirements.network in (NetworkAccess.PRIVATE, NetworkAccess.ISOLATED):
        values.pop("workload.clients", None)  # the requirement outranks the manifests
    blank = paths.replace(
        Design(name="proposal"), {"nodes.pools[0].purchase": requirements.commitment.value}
    )
    derived = {path: paths.get_plain(blank, path) for path in values}
    derived |= list_default_goals({p: v for p, v in values.items() if p != CAPACITY_FIELD})
    if not requirements.shapes:
        estimated = estimate_workload(paths.replace(blank, values), ESTIMATES, catalog)
        derived |= {path: paths.get(estimated, path) for path in (CPU_REQUESTS, MEMORY_REQUESTS)}
        derived["workload.shapes"] = values["workload.shapes"]  # it follows the largest pod
    always = {"goals.environment", "workload.pods", *requirements.stated}
    always.update((CPU_REQUESTS, MEMORY_REQUESTS) if requirements.shapes else ())
    given = {p: value for p, value in values.items() if p in always or value != derived[p]}
    given["placement.region"] = requirements.region
    given |= {**requirements.answers, **_list_vpc_answers(requirements)}
    if requirements.tool:
        given[TOOL] = requirements.tool.value
    if requirements.aws_operates_nodes:
        given[AUTOSCALER] = NodeAutoscaler.AUTO_MODE.value
    # The design normalizes pod shapes and numbers, as it does when it is read again.
    normalized = paths.replace(blank, {p: v for p, v in given.items() if p in values})
    given |= {path: paths.get_plain(normalized, path) for path in given if path in values}
    return Given(normalized, frozenset(given), given)


def _list_vpc_answers(requirements: DesignRequirements) -> dict[str, Any]:
    """Return the values of the existing VPC. Egress that was not read follows the requirement."""
    answers = dict(requirements.existing_vpc)
    has_routes = any(subnet["route"] for subnet in answers.get("network.subnets", ()))
    if answers and not has_routes and requirements.network is NetworkAccess.ISOLATED:
        answers["network.nat.mode"] = NatMode.NONE.value
    return answers


def _reject_exposed_subnets(requirements: DesignRequirements) -> None:
    answers, access = _list_vpc_answers(requirements), requirements.network
    if not answers or access is NetworkAccess.PUBLIC:
        return
    if answers["network.node_subnets"] == NodeSubnets.PUBLIC:
        fault = "are public"
    elif access is NetworkAccess.ISOLATED and answers["network.nat.mode"] != NatMode.NONE:
        fault = "have a default route"
    else:
        return
    goal = "the nodes private" if access is NetworkAccess.PRIVATE_API else f"the cluster {access}"
    raise AdvisorError(
        f"Cannot keep {goal} (--network): the chosen subnets of "
        f"{answers['network.vpc_id']} {fault}.",
        hint="Choose other subnets, or another network access.",
    )


def reject_contradictions(requirements: DesignRequirements) -> None:
    """Raise ``AdvisorError``, naming both, if two requirements exclude each other."""
    _reject_exposed_subnets(requirements)
    if requirements.control_plane_access and requirements.tool in EKS_ONLY_TOOLS:
        raise AdvisorError(
            "Cannot provide API server flags or access to etcd (--control-plane-access) with "
            f"--tool {requirements.tool}, which creates EKS clusters.",
            hint="Remove one of the two, or choose kops, cloudformation, kubeadm or capa.",
        )
    cannot_use_auto_mode = requirements.tool in (*SELF_MANAGED_ONLY_TOOLS, Tool.CAPA)
    if requirements.aws_operates_nodes and (
        requirements.control_plane_access or cannot_use_auto_mode
    ):
        other = f"--tool {requirements.tool}" if cannot_use_auto_mode else "--control-plane-access"
        raise AdvisorError(
            f"Cannot let AWS operate the nodes (--aws-operates-nodes) with {other}, which rules "
            "out EKS Auto Mode.",
            hint="Remove one of the two.",
        )
    spot_pods = [shape.name for shape in requirements.shapes if selects_spot_nodes(shape)]
    if spot_pods and not requirements.spot:
        raise AdvisorError(
            f"Cannot rule out Spot Instances (--no-spot) and run {printable(spot_pods[0])}, which "
            "selects Spot nodes.",
            hint="Allow Spot Instances, or remove the node selector.",
        )


class Goals(NamedTuple):
    """The requirements whose defaults depend on each other."""

    environment: Environment
    availability_percent: float
    survive_zone: bool
    hours_per_week: int


def complete_goals(
    environment: Environment | None,
    availability_percent: float | None,
    survive_zone: bool | None,
    hours_per_week: int,
) -> Goals:
    """Fill in the goals that are None."""
    if environment is None:
        modest = survive_zone is False and (availability_percent or 100) <= _DEVELOPMENT_PERCENT
        environment = Environment.DEVELOPMENT if modest else Environment.PRODUCTION
    development = environment == Environment.DEVELOPMENT
    if survive_zone is None:
        survive_zone = not development
    default_percent = _DEVELOPMENT_PERCENT if development else _DEFAULT_PERCENT
    return Goals(environment, availability_percent or default_percent, survive_zone, hours_per_week)
