"""The names of the files that hold Kubernetes objects. Listing them needs no parser."""

from __future__ import annotations

import posixpath
from typing import Final

CHART_NAME: Final = "Chart.yaml"
KUSTOMIZATION_NAMES: Final = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_SUFFIXES: Final = (".yaml", ".yml", ".json")


def is_kustomization(path: str) -> bool:
    """Return whether a path with forward slashes names a kustomization file."""
    return posixpath.basename(path) in KUSTOMIZATION_NAMES


def is_manifest_name(name: str) -> bool:
    """Return whether a file with this name can define objects."""
    return name.lower().endswith(_SUFFIXES) or name in KUSTOMIZATION_NAMES
