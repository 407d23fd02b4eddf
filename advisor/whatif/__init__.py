"""Explains a failure: the verdict, what recovers automatically and what would help.

Verdicts come from ``advisor.scenarios``, and dependencies from the failure graph.

Start with ``simulation``. ``mitigations`` lists what would help.
"""

from advisor.scenarios.outcomes import ServiceHealth
from advisor.whatif.fixes import Evaluator, OutageMitigation, find_cheapest_fix
from advisor.whatif.incidents import Incident, load_incidents
from advisor.whatif.mitigations import find_mitigations
from advisor.whatif.recovery import RecoveryMechanism, describe_region_failover
from advisor.whatif.simulation import FailureSimulation, simulate_failure, simulate_scenario

__all__ = [
    "Evaluator",
    "FailureSimulation",
    "Incident",
    "OutageMitigation",
    "RecoveryMechanism",
    "ServiceHealth",
    "describe_region_failover",
    "find_cheapest_fix",
    "find_mitigations",
    "load_incidents",
    "simulate_failure",
    "simulate_scenario",
]
