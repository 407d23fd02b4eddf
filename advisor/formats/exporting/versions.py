"""Choose the Kubernetes and tool versions for an export."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.catalog import Catalog
from advisor.errors import UPDATE_HINT, ExportError
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import Tool
from advisor.versions import minor_version, parse_major_minor


def resolve_kubernetes_patch_version(stated: str, catalog: Catalog) -> str:
    """Return a full patch version: the given one, else the latest known one, else ``.0``."""
    if stated.count(".") == 2:
        return stated
    known = catalog.limits.find("kubernetes.latest_patch", stated)
    return known.text if known else f"{stated}.0"


def check_versions_are_known(design: Design, catalog: Catalog) -> None:
    """Check that the catalog knows every version that an export of ``design`` needs.

    Raises:
        ExportError: the Kubernetes version is newer than the catalog's patch or Karpenter data.
    """
    version = design.kubernetes.version
    managed = design.control_plane.managed
    unknown = catalog.calendar.newer_than_known(version, "eks" if managed else "kubernetes")
    newer = f"Kubernetes {minor_version(version)} is newer than the bundled data ({catalog.as_of})"
    if unknown and not managed and version.count(".") < 2:
        raise ExportError(
            f"{newer}, so its patch releases are unknown.",
            hint="Set a full patch version in kubernetes.version, or update k8s-advisor. "
            f"{UPDATE_HINT}",
        )
    # Karpenter's compatibility matrix follows a Kubernetes release by weeks.
    if parse_major_minor(version) <= max(
        map(parse_major_minor, catalog.limits.by_version("karpenter.minimum"))
    ):
        return
    if uses_karpenter(design) and design.autoscaling.karpenter.version is None:
        raise ExportError(
            f"Cannot export Kubernetes {version}: no compatible Karpenter version is known.",
            hint=f"Set autoscaling.karpenter.version, or update k8s-advisor. {UPDATE_HINT}",
        )


def list_tool_releases(tool: Tool, default: str, catalog: Catalog) -> tuple[str, ...]:
    """Return the releases of kops or kubeadm that an export can target, with ``default`` first."""
    reviewed = catalog.limits.by_version(f"{tool}.reviewed_patch")
    return (default, *(release for release in reviewed if release != default))


def choose_tool_release(design: Design, tool: Tool, known: Sequence[str]) -> str:
    """Return the ``tool`` release that the design sets if it is ``known``, else ``known[0]``."""
    stated = design.provisioner.version if design.provisioner.tool == tool else None
    minor = minor_version(stated or "")
    return minor if minor in known else known[0]
