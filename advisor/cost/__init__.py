"""Estimates a plan's monthly cost, with the formula, price and price source of every line.

Start with ``estimate``. ``charges`` lists what can be charged.
"""

from __future__ import annotations

from advisor.cost.charges import Category, Charge
from advisor.cost.eks import EksFee, eks_fee
from advisor.cost.estimate import Bill, bill
from advisor.cost.lines import Factor, Line
from advisor.cost.scaling_range import ScalingCostRange, estimate_scaling_cost_range

__all__ = [
    "Bill",
    "Category",
    "Charge",
    "EksFee",
    "Factor",
    "FleetRange",
    "Line",
    "ScalingCostRange",
    "bill",
    "eks_fee",
    "estimate_scaling_cost_range",
    "total_range",
]


# Former names, kept for compatibility.
FleetRange = ScalingCostRange
total_range = estimate_scaling_cost_range
