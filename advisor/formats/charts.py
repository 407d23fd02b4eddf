"""Helm charts that the commands of several targets install, and the values they are given."""

from __future__ import annotations

from typing import Final

from advisor.formats.shell import word
from advisor.model.design import Design

KARPENTER: Final = "oci://public.ecr.aws/karpenter/karpenter"

TERMINATION_HANDLER: Final = "oci://public.ecr.aws/aws-ec2/helm/aws-node-termination-handler"
"""Its chart; that in https://aws.github.io/eks-charts ended with release 1.19 of 2023."""


def on_control_plane(part: str = "") -> str:
    """Values by which a controller runs on the control plane, whose role may ask AWS for it.

    Elsewhere pods need not reach the metadata service, and machines have no such rights. ``part``
    is where the chart has the values of the controller: a prefix that ends in a dot.
    """
    return (
        rf"--set-string '{part}nodeSelector.node-role\.kubernetes\.io/control-plane=' "
        f"--set '{part}tolerations[0].operator=Exists'"
    )


def names_image(version: str | None) -> bool:
    """Whether ``version`` is the tag of an image: there is none for a minor alone."""
    return version is not None and version.count(".") == 2


def autoscaler_values(design: Design) -> str:
    """What the design tells the cluster autoscaler."""
    wanted = design.autoscaling.cluster_autoscaler
    values = [
        f"extraArgs.expander={word(wanted.expander)}",
        f"extraArgs.balance-similar-node-groups={str(wanted.balance_similar).lower()}",
    ]
    if names_image(wanted.version):
        values.append(f"image.tag=v{wanted.version}")
    return ",".join(values)
