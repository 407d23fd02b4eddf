"""Models a cluster as a dependency graph to find its single and double points of failure.

An edge points from a component to what it needs at run time. The plan's ``depends_on`` describes
creation order instead, which is often the reverse.

Start with ``build``, and then ``weak_points``.
"""

from __future__ import annotations

from advisor.topology.build import failure_graph
from advisor.topology.graph import ClusterComponent, FailureGraph
from advisor.topology.names import UnknownComponentError, resolve_component_names
from advisor.topology.weak_points import WeakPoint, weak_points

__all__ = [
    "ClusterComponent",
    "FailureGraph",
    "Part",
    "UnknownComponentError",
    "UnknownPart",
    "WeakPoint",
    "failure_graph",
    "resolve",
    "resolve_component_names",
    "weak_points",
]


# Former names, kept for compatibility.
Part = ClusterComponent
UnknownPart = UnknownComponentError
resolve = resolve_component_names
