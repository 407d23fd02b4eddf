"""Resolve what the user named (a path, a saved design or a preset) to files with roles.

Everything that affects the result is an argument. Resolving a single design or manifest imports
neither pydantic nor a YAML parser, which keeps cached results fast.

Start with ``resolver``.
"""

from advisor.inputs.clusters import split_clusters
from advisor.inputs.options import InputOptions
from advisor.inputs.resolved import STDIN, InputKind, LoadedDesign, ResolvedInput
from advisor.inputs.resolver import classify_reference, open_design, resolve, resolve_fleet

__all__ = [
    "STDIN",
    "InputKind",
    "InputOptions",
    "LoadedDesign",
    "ResolvedInput",
    "classify_reference",
    "open_design",
    "resolve",
    "resolve_fleet",
    "split_clusters",
]
