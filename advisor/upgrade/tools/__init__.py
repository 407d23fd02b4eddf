"""How each provisioning tool upgrades a cluster: its inventory, file edits and commands.

Start with ``base`` for the interface, and then the module of the tool.
"""

from __future__ import annotations

from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import Tool
from advisor.upgrade.tools.aws_cli import AwsCliUpgrade
from advisor.upgrade.tools.base import Deployment, ToolUpgrade
from advisor.upgrade.tools.capa import ClusterApiUpgrade
from advisor.upgrade.tools.cloudformation import CloudFormationUpgrade
from advisor.upgrade.tools.eksctl import EksctlUpgrade
from advisor.upgrade.tools.kops import KopsUpgrade
from advisor.upgrade.tools.kubeadm import KubeadmUpgrade


def select_tool_upgrade(deployment: Deployment) -> ToolUpgrade:
    """Return the upgrade procedure of the tool that manages the cluster."""
    design = deployment.design
    tool = design.provisioner.tool
    if design.control_plane.managed and design.origin.running:
        return AwsCliUpgrade(deployment)
    if tool == Tool.CAPA:
        return ClusterApiUpgrade(deployment)
    if is_self_managed_stack(design):
        from advisor.upgrade.tools.self_managed_stack import SelfManagedStackUpgrade

        return SelfManagedStackUpgrade(deployment)
    if not design.control_plane.managed:
        return KopsUpgrade(deployment) if tool == Tool.KOPS else KubeadmUpgrade(deployment)
    if tool == Tool.TERRAFORM:
        # Only Terraform inputs need the HCL parser.
        from advisor.upgrade.tools.terraform import TerraformDesignUpgrade, TerraformUpgrade

        has_source = any(file.name.endswith((".tf", ".tofu", ".hcl")) for file in deployment.files)
        return TerraformUpgrade(deployment) if has_source else TerraformDesignUpgrade(deployment)
    if tool == Tool.EKSCTL and deployment.documents:
        return EksctlUpgrade(deployment)
    if tool == Tool.CLOUDFORMATION and deployment.documents:
        return CloudFormationUpgrade(deployment)
    return AwsCliUpgrade(deployment)
