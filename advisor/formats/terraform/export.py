"""Export a design as a Terraform or OpenTofu root module that users can maintain themselves.

The export uses plain resources grouped by topic, so reviewers see exactly what is applied and there
are no module versions to track.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from advisor.catalog import Catalog
from advisor.errors import UnsupportedControlPlaneError
from advisor.formats.aws.writing.addons.identities import (
    CredentialSource,
    choose_credential_source,
    list_controller_identities,
)
from advisor.formats.aws.writing.addons.in_cluster import (
    COMPANION_TITLES,
    build_companion_manifests,
)
from advisor.formats.aws.writing.addons.installation import resolve_eks_installation
from advisor.formats.aws.writing.features import get_kubernetes_minor
from advisor.formats.aws.writing.resource_selection import (
    needs_interruption_queue,
    needs_oidc_provider,
    uses_access_entries,
)
from advisor.formats.bundle.coverage import add_deployment_coverage
from advisor.formats.bundle.files import complete_export
from advisor.formats.coverage import Coverage, assess
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.comments import list_commented_paths, render_comment
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.file_header import build_file_header
from advisor.formats.exporting.header import (
    build_title_lines,
    list_remaining_notes,
)
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.yaml_documents import CompanionFile, render_companion_files
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    list_commented_fields,
    render_file,
)
from advisor.formats.terraform.takeover import is_takeover
from advisor.formats.terraform.takeover.export import Takeover
from advisor.formats.terraform.writing.access import build_access_blocks, build_access_variables
from advisor.formats.terraform.writing.account import add_account_settings, build_tag_locals
from advisor.formats.terraform.writing.addons import TerraformAddonBuilder, build_interruption_queue
from advisor.formats.terraform.writing.cluster import build_cluster_blocks
from advisor.formats.terraform.writing.coverage import build_coverage_table
from advisor.formats.terraform.writing.flow_logs import build_flow_log_blocks
from advisor.formats.terraform.writing.iam import (
    StaticIamPolicy,
    build_controller_iam,
    build_karpenter_node_iam,
    build_pod_identity_trust_local,
    controller_resource_name,
)
from advisor.formats.terraform.writing.instructions import (
    build_header,
    describe_deployment,
)
from advisor.formats.terraform.writing.naming import (
    NAME_VARIABLE,
    REGION_VARIABLE,
    insert_variables,
    mark_cluster_name,
)
from advisor.formats.terraform.writing.nodes import TerraformNodeBuilder, plan_node_group_resources
from advisor.formats.terraform.writing.settings import (
    BACKEND_TEMPLATE,
    PROVIDER,
    VARIABLES_TEMPLATE,
    build_settings_blocks,
)
from advisor.formats.terraform.writing.teardown import build_unprotect_files, list_delete_steps
from advisor.formats.terraform.writing.vpc import TerraformNetwork, build_network
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.network.pod_subnets import uses_pod_node_class
from advisor.plan.provisioning import has_public_endpoint

if TYPE_CHECKING:
    from advisor.formats.exporting.change_plan import ChangePlan
    from advisor.formats.exporting.history import History

__all__ = ["coverage", "export"]

_FILE_DESCRIPTIONS: Final = {
    "terraform.tf": "Required versions and the AWS provider",
    "variables.tf": "Input variables",
    "network.tf": "VPC, subnets, gateways, routes and VPC endpoints",
    "cluster.tf": "EKS control plane, KMS key, logs and access entries",
    "nodes.tf": "Worker nodes and their IAM roles",
    "addons.tf": "EKS add-ons",
    "controllers.tf": "IAM roles and other AWS resources for controllers installed with Helm",
    "outputs.tf": "Outputs for other root modules and for the commands in this README",
}
"""The description of each file, in review order."""
_EMPTY_FILE: Final = "# This design needs nothing in this file.\n"
"""Replaces the file of an earlier export in the same folder, which Terraform would still apply."""


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export ``design`` as a root module, both as a single file and split by topic.

    Raises:
        ExportError: the design is not EKS, its network is invalid, or a node group has no usable
            AMI.
    """
    if not design.control_plane.managed:
        raise UnsupportedControlPlaneError(
            f"Cannot export {design.name!r} to Terraform: only EKS is supported, but the design "
            f"has a self-managed control plane (control_plane.managed: false).",
            hint=(
                f"Generate Terraform with kops instead. Run k8s-advisor export kops "
                f"{quote_shell_word(design.name)} -o cluster.yaml, then: kops create -f "
                f"cluster.yaml && kops "
                f"update cluster --name NAME --target terraform --out DIR"
            ),
        )
    if is_takeover(design):
        return Takeover(design, catalog).export()
    draft = ExportDraft(design, catalog)
    files = _build_blocks_by_file(draft)
    covered = coverage(design, catalog)
    beside = [
        CompanionFile(
            part, COMPANION_TITLES[part], build_title_lines(design, COMPANION_TITLES[part]), found
        )
        for part, found in build_companion_manifests(draft).items()
    ]
    noted = {*list_commented_fields(block for blocks in files.values() for block in blocks)}
    noted.update(list_commented_paths(beside))
    notes = list_remaining_notes(draft.notes, noted)
    deployment = describe_deployment(draft)
    required = [block.labels[0] for block in files["variables.tf"] if "default" not in block.body]
    told = build_header(deployment, required)
    policies: dict[str, Any] = {}
    apart = [
        ExportFile(
            name,
            render_file(_extract_policy_files(blocks, policies)) if blocks else _EMPTY_FILE,
            _FILE_DESCRIPTIONS[name],
        )
        for name, blocks in files.items()
    ]
    apart += [
        ExportFile(
            f"policies/{name}.json", json.dumps(policy, indent=2) + "\n", f"IAM policy for {name}"
        )
        for name, policy in policies.items()
    ]
    apart += [BACKEND_TEMPLATE, VARIABLES_TEMPLATE, *build_unprotect_files(design)]
    whole = (block for blocks in files.values() for block in _extract_policy_files(blocks, None))
    body = render_file(whole)
    comment = render_comment(build_file_header(told, body, covered))
    own = Export(
        "terraform",
        f"{comment}\n{body}{render_comment(notes)}",
        covered,
        render_companion_files(draft, beside),
        file="main.tf",
        header=(*told.readme, *notes),
        file_steps=tuple(told.file_steps),
        apart=tuple(apart),
    )
    return complete_export(
        own,
        deployment,
        delete=list_delete_steps(design),
        change=partial(_plan_change, draft),
        exporter=export,
        routing=routing,
    )


def _plan_change(draft: ExportDraft, _files: Mapping[str, str], history: History) -> ChangePlan:
    from advisor.formats.terraform.planner.folder import plan_change  # only a folder needs it

    return plan_change(draft, history)


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how each field of ``design`` is exported, even if ``export`` rejects the design."""
    if is_takeover(design):
        return Takeover(design, catalog).assess_coverage()
    draft = ExportDraft(design, catalog)
    own = assess(design, build_coverage_table(draft))
    return add_deployment_coverage(own, design, resolve_eks_installation(draft))


def _extract_policy_files(
    blocks: Iterable[TopLevelBlock], policies: dict[str, Any] | None
) -> Iterator[TopLevelBlock]:
    """Move static IAM policies into ``policies`` as files, or inline them if it is None."""
    for block in blocks:
        policy = block.body.get("policy")
        if not isinstance(policy, StaticIamPolicy):
            yield block
            continue
        told: Any = HclFunctionCall("jsonencode", policy.document)
        if policies is not None:
            policies[policy.name] = policy.document
            told = HclExpression(f'file("${{path.module}}/policies/{policy.name}.json")')
        yield TopLevelBlock(
            block.kind, block.labels, {**block.body, "policy": told}, block.why, block.path
        )


def _build_blocks_by_file(draft: ExportDraft) -> dict[str, list[TopLevelBlock]]:
    design, account = draft.design, draft.design.account
    files = _build_marked_blocks(mark_cluster_name(draft))
    # The default of a variable cannot refer to another variable.
    variables = [*_build_name_and_region_variables(draft), *files["variables.tf"]]
    variables += build_access_variables(draft.design)
    converted = {
        name: variables
        if name == "variables.tf"
        else [add_account_settings(insert_variables(each, design), account) for each in blocks]
        for name, blocks in files.items()
    }
    converted["cluster.tf"] += build_access_blocks(draft)
    converted["terraform.tf"].append(build_tag_locals(account))
    return converted


def _build_name_and_region_variables(draft: ExportDraft) -> Iterator[TopLevelBlock]:
    design = draft.design
    for name, what, value in (
        (NAME_VARIABLE, "Name of the cluster", design.name),
        (REGION_VARIABLE, "AWS Region", design.placement.region),
    ):
        description = f"{what}. The scripts and add-on files work only with the default"
        body = {"description": description, "type": HclExpression("string"), "default": value}
        yield TopLevelBlock("variable", (name,), body)


def _build_marked_blocks(draft: ExportDraft) -> dict[str, list[TopLevelBlock]]:
    design = draft.design
    net = build_network(draft)
    addons = TerraformAddonBuilder(draft)
    machines = TerraformNodeBuilder(draft, net, addons.node_prerequisites())
    programs = [each.identity for each in (*addons.first, *addons.last) if each.identity]
    nodes = list(machines.blocks([*programs, *list_controller_identities(draft)]))
    controllers = [
        *build_interruption_queue(draft),
        *build_controller_iam(draft),
        *build_karpenter_node_iam(draft),
    ]
    found: dict[str, list[TopLevelBlock]] = {
        "terraform.tf": [
            *build_settings_blocks(draft, PROVIDER, tags=HclExpression("local.tags")),
        ],
        "variables.tf": [
            *_build_variables(draft, net),
            *machines.build_size_variables(),
            *_build_tags_variable(),
        ],
        "network.tf": [*net.blocks, *build_flow_log_blocks(draft, net)],
        "cluster.tf": list(build_cluster_blocks(draft, net)),
        "nodes.tf": nodes,
        "addons.tf": [
            *build_pod_identity_trust_local(design),
            *addons.blocks(machines.addon_dependencies()),
        ],
        "controllers.tf": controllers,
        "outputs.tf": list(_build_outputs(draft, net)),
    }
    return found


def _build_variables(draft: ExportDraft, net: TerraformNetwork) -> Iterator[TopLevelBlock]:
    design = draft.design
    yield TopLevelBlock(
        "variable",
        ("kubernetes_version",),
        {
            "description": (
                "Kubernetes minor version. Upgrade one minor version at a time; the control "
                "plane is upgraded before the nodes"
            ),
            "type": HclExpression("string"),
            "default": draft.with_comment(
                get_kubernetes_minor(design), "kubernetes.version", "EKS selects the patch version."
            ),
            "validation": NestedBlock(
                condition=HclExpression('can(regex("^1\\\\.[0-9]{2,3}$", var.kubernetes_version))'),
                error_message="Must be a minor version without a patch number, such as 1.36.",
            ),
        },
    )
    if has_public_endpoint(design):
        ranges = design.control_plane.endpoint.public_cidrs or ("0.0.0.0/0",)
        path, why = (
            "control_plane.endpoint.public_cidrs",
            "0.0.0.0/0 allows connections from the entire internet.",
        )
        yield TopLevelBlock(
            "variable",
            ("api_cidrs",),
            {
                "description": "CIDRs that can reach the public API endpoint",
                "type": HclExpression("list(string)"),
                "default": draft.with_comment(list(ranges), path, why),
            },
        )
    if uses_access_entries(design):
        yield TopLevelBlock(
            "variable",
            ("admin_role_arns",),
            {
                "description": (
                    "IAM roles that get cluster admin access, in addition to the principal that "
                    "creates the cluster"
                ),
                "type": HclExpression("set(string)"),
                "default": [],
            },
        )
    asked = dict(net.asked)
    if any(each.pool.ssh for each in plan_node_group_resources(draft)):
        asked["key_name"] = "EC2 key pair for SSH access to the nodes"
    for name, what in asked.items():
        yield TopLevelBlock(
            "variable", (name,), {"description": what, "type": HclExpression("string")}
        )


def _build_tags_variable() -> Iterator[TopLevelBlock]:
    yield TopLevelBlock(
        "variable",
        ("tags",),
        {
            "description": (
                "Further tags for the resources of this module and the instances of its node "
                "groups. Only account.tags in the design also reaches the nodes of Karpenter and "
                "Auto Mode, persistent volumes and load balancers"
            ),
            "type": HclExpression("map(string)"),
            "default": {},
        },
    )


def _build_outputs(draft: ExportDraft, net: TerraformNetwork) -> Iterator[TopLevelBlock]:
    design, values = draft.design, dict[str, Any]()
    values["cluster_name"] = HclExpression("aws_eks_cluster.this.name")
    values["cluster_endpoint"] = HclExpression("aws_eks_cluster.this.endpoint")
    group = "aws_eks_cluster.this.vpc_config[0].cluster_security_group_id"
    values["cluster_security_group_id"] = HclExpression(group)
    values["vpc_id"] = net.vpc
    for role in (SubnetRole.PRIVATE, SubnetRole.PUBLIC):
        if side := net.sides.get(role):
            values[f"{role}_subnet_ids"] = side.ids()
    if uses_pod_node_class(design):
        values["auto_mode_node_role_name"] = HclExpression("aws_iam_role.auto_node.name")
    if needs_oidc_provider(design):
        values["oidc_provider_arn"] = HclExpression("aws_iam_openid_connect_provider.this.arn")
    if needs_interruption_queue(design):
        values["interruption_queue"] = HclExpression("aws_sqs_queue.interruptions.name")
        values["interruption_queue_url"] = HclExpression("aws_sqs_queue.interruptions.url")
    for each in list_controller_identities(draft):
        if choose_credential_source(each, design) is CredentialSource.OIDC:
            name = controller_resource_name(each)
            values[f"{name}_role_arn"] = HclExpression(f"aws_iam_role.{name}.arn")
    for name, value in values.items():
        yield TopLevelBlock("output", (name,), {"value": value})
