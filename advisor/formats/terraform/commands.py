"""What to run, in order, and what to know later: the header of the export and its README."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from advisor.formats import heading
from advisor.formats.cloudformation.eks.cluster import log_group
from advisor.formats.cloudformation.eks.header import companions, in_cluster
from advisor.formats.drafting import Draft, cluster_autoscaler
from advisor.formats.eks.features import auto_mode, public_endpoint
from advisor.formats.shell import word
from advisor.formats.writing import Command


def header(draft: Draft, files: Sequence[str]) -> list[str]:
    """What the export is, what was checked, and what to do in order."""
    design = draft.design
    return [
        *heading.title(design, f"Cluster {design.name} for Terraform and OpenTofu"),
        "",
        (
            "Checked offline: names, types and references of every argument, against the schema of "
            "the AWS provider 6.25; k8s-advisor check lists what AWS refuses."
        ),
        (
            "Only AWS can check: quotas, free addresses, instance types sold in each zone, "
            "versions of Kubernetes and add-ons, zone ids that EKS refuses, ids of what exists."
        ),
        "",
        *heading.for_eks(design),
        "Apply, in this order (tofu and terraform take the same words):",
        *map(Command, _commands(draft)),
        *([f"Files that belong to this export: {', '.join(files)}."] if files else []),
        *_later(draft),
    ]


def _commands(draft: Draft) -> Iterator[str]:
    design = draft.design
    yield "tofu init"
    yield "tofu plan -out=plan"
    yield "tofu apply plan"
    yield (
        f"aws eks update-kubeconfig --region {word(design.placement.region)} "
        f"--name {word(design.name)}"
    )
    yield from in_cluster(draft, companions(draft), _output)


def _output(name: str) -> str:
    snake = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).lower()
    return f"$(tofu output -raw {snake})"


def _later(draft: Draft) -> Iterator[str]:
    design = draft.design
    if not public_endpoint(design):
        yield (
            "The API answers inside the VPC: run kubectl and helm where it can be reached, such as "
            "over a VPN."
        )
    yield (
        "Upgrades: raise kubernetes_version by one minor. The control plane goes first, then the "
        "nodes; groups of all zones roll at once, with -parallelism=1 one after the other."
    )
    if cluster_autoscaler(design) and not auto_mode(design):
        yield (
            "A min above the number of nodes that run is refused, for that number belongs to the "
            "autoscaler: scale the groups first."
        )
    if design.control_plane.logs:
        yield (
            "If the log group exists already, EKS has written a last line after a cluster went: "
            f"tofu import aws_cloudwatch_log_group.cluster {word(log_group(design))}"
        )
    yield (
        "To delete it: first what controllers made (load balancers, volumes, machines of "
        "Karpenter), then set deletion_protection to false and take out prevent_destroy, apply, "
        "destroy."
        if design.control_plane.deletion_protection
        else "To delete it: first what controllers made (load balancers, volumes), then destroy."
    )
