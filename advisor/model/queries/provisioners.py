"""Says what creates the cluster of a design."""

from advisor.model.design import Design
from advisor.model.vocabulary import Tool


def is_self_managed_stack(design: Design) -> bool:
    """Return whether CloudFormation creates instances on which kubeadm runs the control plane."""
    return design.provisioner.tool == Tool.CLOUDFORMATION and not design.control_plane.managed
