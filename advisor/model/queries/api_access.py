"""How a design exposes the Kubernetes API."""

from __future__ import annotations

from advisor.model.design import Design
from advisor.model.vocabulary import Scheme


def has_public_api(design: Design) -> bool:
    """Return whether the API is set to face the internet, whatever its allowlist."""
    plane = design.control_plane
    return plane.endpoint.public and (plane.managed or plane.api_scheme == Scheme.PUBLIC)
