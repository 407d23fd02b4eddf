"""Estimates a design's downtime in minutes per year, with a range and a breakdown by cause.

The functions are pure. ``assess`` estimates API, workload and data downtime separately. SLAs are
reported alongside the estimates but are not used in them.
"""

from __future__ import annotations

from advisor.availability.assess import Availability, assess
from advisor.availability.control_plane import (
    ControlPlane,
    api_minutes,
    count_tolerated_failures,
    estimate_api_downtime,
)
from advisor.availability.data_plane import (
    ApplicationReplicas,
    DataPlane,
    Demand,
    Nat,
    NetworkPaths,
)
from advisor.availability.estimate import (
    MINUTES_PER_YEAR,
    DowntimeBreakdown,
    DowntimeRange,
    DowntimeTerm,
    FactKind,
    TargetComparison,
    TargetOutcome,
    budget_minutes,
    describe_interval,
    describe_minutes,
)
from advisor.availability.parameters import Override, Parameter, ParameterError, Parameters
from advisor.availability.peak_capacity import CpuAndMemory, NodeScaling, WorkerGroup
from advisor.availability.persistent_data import VolumeClass, Volumes, estimate_data_downtime
from advisor.availability.service_levels import Sla, slas
from advisor.availability.serving import estimate_workload_downtime
from advisor.availability.zone_losses import ZoneOutageTable, zone_losses
from advisor.model.values.quorum import quorum

__all__ = [
    "MINUTES_PER_YEAR",
    "Amount",
    "Answer",
    "ApplicationReplicas",
    "Availability",
    "ControlPlane",
    "CpuAndMemory",
    "DataPlane",
    "Demand",
    "DowntimeBreakdown",
    "DowntimeRange",
    "DowntimeTerm",
    "Estimate",
    "FactKind",
    "Nat",
    "NetworkPaths",
    "NodeScaling",
    "Outcome",
    "Override",
    "Parameter",
    "ParameterError",
    "Parameters",
    "Replicas",
    "Serving",
    "Sla",
    "TargetComparison",
    "TargetOutcome",
    "Term",
    "Verdict",
    "VolumeClass",
    "Volumes",
    "Ways",
    "WorkerGroup",
    "ZoneLosses",
    "ZoneOutageTable",
    "api_answer",
    "api_minutes",
    "assess",
    "budget_minutes",
    "count_tolerated_failures",
    "describe_interval",
    "describe_minutes",
    "estimate_api_downtime",
    "estimate_data_downtime",
    "estimate_workload_downtime",
    "quorum",
    "serving_answer",
    "slas",
    "state_answer",
    "tolerance",
    "zone_losses",
]


# Former names, kept for compatibility.
Amount = CpuAndMemory
Answer = DowntimeBreakdown
Estimate = DowntimeRange
Outcome = TargetOutcome
Replicas = ApplicationReplicas
Serving = DataPlane
Term = DowntimeTerm
Verdict = TargetComparison
Ways = NetworkPaths
ZoneLosses = ZoneOutageTable
api_answer = estimate_api_downtime
serving_answer = estimate_workload_downtime
state_answer = estimate_data_downtime
tolerance = count_tolerated_failures
