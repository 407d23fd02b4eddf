"""The instructions in a Terraform export's header comment and README."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.addons.autoscaler import runs_cluster_autoscaler
from advisor.formats.aws.writing.access_entries import describe_listed_roles
from advisor.formats.aws.writing.addons.in_cluster import (
    describe_eks_deployment,
    describe_self_managed_upgrades,
)
from advisor.formats.aws.writing.addons.installation import format_kubeconfig_command
from advisor.formats.aws.writing.features import get_control_plane_log_group
from advisor.formats.aws.writing.resource_selection import get_compute_form, uses_access_entries
from advisor.formats.bundle.ami_updates import AmiUpdate, list_eks_updates
from advisor.formats.bundle.readme import TargetInstructions, build_instructions
from advisor.formats.exporting import header as export_header
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.lines import Command
from advisor.formats.terraform.writing.pod_subnets import build_additions_step

_VALIDATION_SCOPE: Final = (
    (
        "Checked offline: argument names, types and references, against the AWS provider 6.25 "
        "schema. Run k8s-advisor check to find settings that AWS rejects."
    ),
    (
        "Not checked (requires AWS access): quotas other than those in preflight.sh, instance "
        "type availability per AZ, Kubernetes and add-on versions, and IDs of existing resources."
    ),
)


def describe_deployment(draft: ExportDraft) -> Deployment:
    """Describe the cluster that the root module creates."""
    deployment = describe_eks_deployment(
        draft, {"tofu|terraform": "1.6"}, _format_output_lookup, build_additions_step(draft)
    )
    return replace(deployment, has_apply_script=True)


def build_header(deployment: Deployment, required: Sequence[str]) -> Instructions:
    """Return the title, the steps and the notes. ``required`` has the variables to set."""
    draft, design = deployment.draft, deployment.design
    title = f"Cluster {design.name} for Terraform and OpenTofu"
    needs = []
    if required:
        needs.append(f"Set {', '.join(required)} in terraform.tfvars.")
    needs.append(
        "First enable the backend in backend.tf. Without one, the state is a local file, which a "
        "pipeline loses with its runner."
    )
    program = (
        "The script runs the program that wrote the lock file, or else tofu if it is installed. "
        "To choose, set TF_PROGRAM to tofu or terraform. Both accept the same arguments. "
        "It checks each plan with k8s-advisor, which must be on the PATH to change the cluster."
    )
    own = TargetInstructions(
        title=export_header.build_title_lines(design, title),
        needs=needs,
        create=[program],
        create_from_file=[
            "Save this file in an empty folder. With OpenTofu or Terraform 1.6+, run:",
            *map(Command, ("tofu init", "tofu apply", format_kubeconfig_command(design))),
        ],
        ami_updates=list(
            list_eks_updates(design, get_compute_form, self_managed=AmiUpdate.TERRAFORM_GROUP)
        ),
        notes=[*_list_operating_notes(draft), *_VALIDATION_SCOPE],
    )
    return build_instructions(deployment, own)


def _format_output_lookup(name: str) -> str:
    return f"terraform_output {re.sub(r'(?<=[a-z0-9])(?=[A-Z])', '_', name).lower()}"


def _list_operating_notes(draft: ExportDraft) -> Iterator[str]:
    design = draft.design
    yield from describe_listed_roles(design)
    if uses_access_entries(design) and not design.identity.roles:
        yield (
            "The IAM principal that creates the cluster becomes its administrator. To add others, "
            "set admin_role_arns in terraform.tfvars."
        )
    yield (
        "To upgrade, raise kubernetes.version in the design by one minor version, export again "
        "and apply. The control plane is "
        "upgraded first, then the managed node groups in all AZs at once. Use -parallelism=1 to "
        "upgrade one node group at a time."
    )
    yield from describe_self_managed_upgrades(design)
    if runs_cluster_autoscaler(design):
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
