"""The instructions in a Terraform export's header comment and README."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.addons.capacity import uses_auto_mode
from advisor.formats import export_header
from advisor.formats.deployment.readme import TargetInstructions, build_instructions
from advisor.formats.deployment_model.description import Deployment
from advisor.formats.eks.features import get_control_plane_log_group
from advisor.formats.eks.in_cluster import (
    describe_eks_deployment,
    describe_private_endpoint,
    describe_self_managed_upgrades,
)
from advisor.formats.eks.installation import format_kubeconfig_command
from advisor.formats.export_draft import ExportDraft, uses_cluster_autoscaler
from advisor.formats.shell import quote_shell_word
from advisor.formats.writing import Command
from advisor.model.design import Design

_VALIDATION_SCOPE: Final = (
    (
        "Checked offline: argument names, types and references, against the AWS provider 6.25 "
        "schema. Run k8s-advisor check to find settings that AWS rejects."
    ),
    (
        "Not checked (requires AWS access): service quotas, free IP addresses, instance type "
        "availability per AZ, Kubernetes and add-on versions, AZ IDs that EKS does not support, "
        "and IDs of existing resources."
    ),
)


def describe_deployment(draft: ExportDraft) -> Deployment:
    """Describe the cluster that the root module creates."""
    return describe_eks_deployment(draft, {"tofu|terraform": "1.6"}, _format_output_lookup)


def build_header(deployment: Deployment) -> list[str]:
    """Return the header lines: the title, the steps in order and operating notes."""
    draft, design = deployment.draft, deployment.design
    title = f"Cluster {design.name} for Terraform and OpenTofu"
    create = [
        (
            "To share the state, first enable the backend in terraform.tf. terraform accepts the "
            "same arguments as tofu. Review the plan:"
        ),
        Command("tofu init"),
        Command("tofu plan -out=plan"),
        Command("tofu show -json plan | k8s-advisor check -"),
        "Then apply it:",
        Command("tofu apply plan"),
        Command(format_kubeconfig_command(design)),
        *describe_private_endpoint(design),
    ]
    own = TargetInstructions(
        title=export_header.build_title_lines(design, title),
        create=create,
        notes=[*_list_operating_notes(draft), *_VALIDATION_SCOPE],
    )
    return build_instructions(deployment, own)


def list_delete_steps(design: Design) -> list[str]:
    """Return the steps that delete the cluster."""
    unprotect = [
        "In cluster.tf, set deletion_protection to false and remove prevent_destroy. Then run:",
        Command("tofu apply"),
    ]
    return [
        *(unprotect if design.control_plane.deletion_protection else ()),
        Command("tofu destroy"),
    ]


def _format_output_lookup(name: str) -> str:
    return f"terraform_output {re.sub(r'(?<=[a-z0-9])(?=[A-Z])', '_', name).lower()}"


def _list_operating_notes(draft: ExportDraft) -> Iterator[str]:
    design = draft.design
    yield (
        "To upgrade, raise kubernetes_version by one minor version. The control plane is "
        "upgraded first, then the managed node groups in all AZs at once. Use -parallelism=1 to "
        "upgrade one node group at a time."
    )
    yield from describe_self_managed_upgrades(design)
    if uses_cluster_autoscaler(design) and not uses_auto_mode(design):
        yield (
            "Cluster Autoscaler controls the desired size of each node group, and AWS rejects a "
            "min above that size. Scale the node group up before you raise its min."
        )
    if design.control_plane.logs:
        yield (
            "If the log group already exists (EKS can recreate it after a cluster is deleted), "
            "import it: "
            f"tofu import aws_cloudwatch_log_group.cluster "
            f"{quote_shell_word(get_control_plane_log_group(design))}"
        )
