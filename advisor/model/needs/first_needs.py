"""The needs on the wizard's first screen.

That screen is painted before pydantic is imported, so this module imports no design type.
``advisor.decisions.needs.declarations`` completes each of these needs.
"""

from __future__ import annotations

from typing import Final

from advisor.model.needs.frameworks import FRAMEWORK_NAMES
from advisor.model.needs.need_form import (
    AnyOf,
    FormField,
    FormNeed,
    Number,
    OneOf,
    Region,
    Row,
    Switch,
)
from advisor.model.vocabulary import Environment, Framework, NetworkAccess, WorkloadKind

DEFAULT_PODS: Final = 100
MOST_PODS: Final = 150_000

ENVIRONMENT: Final = FormNeed(
    "environment",
    OneOf(Environment),
    FormField(
        Row(
            "Environment",
            "A new production or staging design survives an Availability Zone (AZ) outage. "
            "Production also keeps backups in another Region.",
        ),
        {
            "Production": Environment.PRODUCTION,
            "Staging": Environment.STAGING,
            "Development": Environment.DEVELOPMENT,
        },
    ),
)
PODS: Final = FormNeed(
    "pods",
    Number(1, MOST_PODS, "pods", whole=True),
    FormField(
        Row(
            "Size",
            "How many pods run at once? To size the cluster from your manifests instead, press "
            "Tab and enter their path.",
        ),
        initial=DEFAULT_PODS,
        suffix="pods, or",
    ),
)
BUDGET: Final = FormNeed(
    "budget_usd",
    Number(1, 10**6, "USD/month", whole=True),
    FormField(
        Row(
            "Budget",
            "The most that the cluster may cost, in US dollars at list price. Leave it empty "
            "for no limit.",
        ),
        placeholder="no limit",
        suffix="USD per month",
    ),
)
REGION: Final = FormNeed(
    "region",
    Region(),
    FormField(
        Row(
            "Region",
            "Prices and instance types depend on the Region. Type its name or city to change it.",
        )
    ),
)
NETWORK: Final = FormNeed(
    "network",
    OneOf(NetworkAccess),
    FormField(
        Row(
            "Network",
            "Private API: the Kubernetes API is internal. Private: applications are "
            "internal too. Isolated: also no internet egress.",
        ),
        {
            "Public": NetworkAccess.PUBLIC,
            "Private API": NetworkAccess.PRIVATE_API,
            "Private": NetworkAccess.PRIVATE,
            "Isolated": NetworkAccess.ISOLATED,
        },
    ),
)
RUNS: Final = FormNeed(
    "runs",
    AnyOf(WorkloadKind),
    FormField(
        Row(
            "Runs here",
            "Press Space to select what the cluster mainly runs. For jobs, databases or GPU "
            "inference, Karpenter is set to remove only empty nodes.",
        ),
        {
            "Services": WorkloadKind.SERVICES,
            "Jobs": WorkloadKind.JOBS,
            "Databases": WorkloadKind.DATABASES,
            "GPU inference": WorkloadKind.GPU_INFERENCE,
        },
    ),
)
COMPLIANCE: Final = FormNeed(
    "compliance",
    AnyOf(Framework),
    FormField(
        Row(
            "Regulated",
            "The regulated baseline has a private API, a year of encrypted logs, access logs "
            "and a WAF. Press Space to select.",
        ),
        {name: framework for framework, name in FRAMEWORK_NAMES.items()},
    ),
)
_OPERATIONS_ROW: Final = Row(
    "Optional",
    "With EKS Auto Mode, AWS operates the nodes for a fee. Tick Steady load if demand has no "
    "peaks. Tick Monitoring to collect metrics and logs.",
)
AWS_OPERATES_NODES: Final = FormNeed(
    "aws_operates_nodes", Switch(), FormField(_OPERATIONS_ROW, {"AWS operates nodes": True})
)
STEADY_DEMAND: Final = FormNeed(
    "steady_demand", Switch(), FormField(_OPERATIONS_ROW, {"Steady load": True})
)
MONITORING: Final = FormNeed(
    "monitoring", Switch(), FormField(_OPERATIONS_ROW, {"Monitoring": True})
)

QUESTIONS: Final = (ENVIRONMENT, PODS, BUDGET, REGION, NETWORK)
OPTIONAL: Final = (RUNS, COMPLIANCE, AWS_OPERATES_NODES, STEADY_DEMAND, MONITORING)
"""These stand below the questions, and Enter skips them. Every other need is a setting."""
_SELF_MANAGED_ROW: Final = Row(
    _OPERATIONS_ROW.label,
    "Tick Steady load if demand has no peaks. Tick Monitoring to collect metrics and logs.",
)
OPTIONAL_WITHOUT_EKS: Final = (
    RUNS,
    COMPLIANCE,
    *(
        need._replace(form=need.form._replace(row=_SELF_MANAGED_ROW))
        for need in (STEADY_DEMAND, MONITORING)
    ),
)
"""For a tool that cannot create an EKS cluster, and so has no Auto Mode."""
