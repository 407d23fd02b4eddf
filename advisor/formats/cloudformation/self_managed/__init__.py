"""Export a self-managed kubeadm cluster as one CloudFormation stack.

It has a network, a load balancer, workers and one ASG per control plane node and external etcd
member. User data runs kubeadm, and the nodes share the CAs and join tokens through SSM Parameter
Store.

Start with ``stack``.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from advisor.catalog import Catalog
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate, render_export
from advisor.formats.bundle.coverage import add_deployment_coverage
from advisor.formats.bundle.files import complete_export
from advisor.formats.cloudformation.deployment_text import build_deploy_command
from advisor.formats.cloudformation.planner.folder import plan_change
from advisor.formats.cloudformation.self_managed.coverage import build_coverage_table
from advisor.formats.cloudformation.self_managed.instructions import (
    build_header,
    build_title,
    describe_deployment,
    list_delete_steps,
)
from advisor.formats.cloudformation.self_managed.operator_scripts import render_operator_scripts
from advisor.formats.cloudformation.self_managed.stack import build_stack
from advisor.formats.coverage import Coverage, assess
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.formats.exporting.yaml_documents import CompanionFile
from advisor.formats.kubeadm.deployment import (
    resolve_kubeadm_installation,
)
from advisor.formats.kubeadm.draft import KubeadmDraft
from advisor.model.design import Design

__all__ = ["build_template", "coverage", "export"]

_STORAGE = "Default StorageClass"


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export the template with deployment instructions.

    Raises:
        ExportError: the template cannot be built, or exceeds a CloudFormation quota.
    """
    draft = KubeadmDraft(design, catalog)
    made = build_template(design, catalog)
    volumes = build_storage_class(draft, built_in=False)
    beside = (
        [CompanionFile("storage", _STORAGE, build_title(draft, _STORAGE), volumes)]
        if volumes
        else []
    )
    deployment = describe_deployment(draft)
    own = render_export(
        draft,
        made,
        lambda inline, _: build_header(draft, deployment, made, inline=inline),
        coverage(design, catalog),
        beside,
        build_deploy_command(draft, made, inline=True),
    )
    whole = complete_export(
        own,
        deployment,
        delete=[*list_delete_steps(design)],
        change=partial(plan_change, draft, made),
        exporter=export,
        routing=routing,
    )
    return replace(
        whole, render_deployment=lambda: (*whole.deployment_files, *render_operator_scripts(design))
    )


def build_template(design: Design, catalog: Catalog) -> CloudFormationTemplate:
    """Build the template for ``design``.

    Raises:
        ExportError: the network is invalid, an instance has no subnet, or user data is too large.
    """
    return build_stack(KubeadmDraft(design, catalog))


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Report how each design field is exported, even if ``export`` rejects the design."""
    draft = KubeadmDraft(design, catalog)
    own = assess(design, build_coverage_table(draft))
    installation = resolve_kubeadm_installation(draft)
    return add_deployment_coverage(own, design, installation, replicates_etcd_backups=False)
