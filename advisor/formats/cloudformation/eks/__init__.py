"""Export an EKS cluster as one CloudFormation stack.

Resources are ordered by dependency: network and egress, IAM roles and keys, the log group, the
cluster, add-ons that nodes need, node groups, and add-ons that need nodes.

Start with ``stack``.
"""

from __future__ import annotations

from functools import partial

from advisor.catalog import Catalog
from advisor.errors import UnsupportedControlPlaneError
from advisor.formats.aws.writing.addons.in_cluster import (
    COMPANION_TITLES,
    build_companion_manifests,
)
from advisor.formats.aws.writing.addons.installation import resolve_eks_installation
from advisor.formats.aws.writing.coverage.resource_fields import build_coverage_table
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, render_export
from advisor.formats.bundle.coverage import add_deployment_coverage
from advisor.formats.bundle.files import complete_export
from advisor.formats.cloudformation.eks.instructions import (
    build_header,
    build_title,
    describe_deployment,
    format_deployment,
    list_delete_steps,
)
from advisor.formats.cloudformation.eks.node_groups import RESERVED_LABELS
from advisor.formats.cloudformation.eks.stack import build_stack
from advisor.formats.cloudformation.planner.folder import plan_change
from advisor.formats.coverage import Coverage, assess
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.yaml_documents import CompanionFile
from advisor.model.design import Design

__all__ = ["build_template", "coverage", "export"]


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export the template with deployment instructions, and its companion files.

    Raises:
        ExportError: the template cannot be built, or exceeds a CloudFormation quota.
    """
    draft = ExportDraft(design, catalog)
    made = build_template(design, catalog)
    beside = [
        CompanionFile(
            part, COMPANION_TITLES[part], build_title(draft, COMPANION_TITLES[part]), found
        )
        for part, found in build_companion_manifests(draft).items()
    ]
    deployment = describe_deployment(draft)
    own = render_export(
        draft,
        made,
        lambda inline, reasons: build_header(deployment, made, inline=inline, reasons=reasons),
        coverage(design, catalog),
        beside,
        format_deployment(draft, made, inline=True),
    )
    return complete_export(
        own,
        deployment,
        delete=list_delete_steps(design),
        change=partial(plan_change, draft, made),
        exporter=export,
        routing=routing,
    )


def build_template(design: Design, catalog: Catalog) -> CloudFormationTemplate:
    """Build the template for ``design``.

    Raises:
        ExportError: the control plane is not EKS, the network is invalid, a node group has no
        suitable AMI, or there are no nodes for the add-ons.
    """
    if not design.control_plane.managed:
        raise UnsupportedControlPlaneError(
            f'Design "{design.name}" has a self-managed control plane (control_plane.managed), '
            f"but this export creates an EKS cluster.",
            hint="Export it to kops.",
        )
    return build_stack(ExportDraft(design, catalog))


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Report how each design field is exported, even if ``export`` rejects the design."""
    draft = ExportDraft(design, catalog)
    own = assess(design, build_coverage_table(draft, RESERVED_LABELS))
    return add_deployment_coverage(own, design, resolve_eks_installation(draft))
