"""What an export says about itself, as lines of three kinds: prose, commands and details.

The comment at the top of a file and the README of a folder are both made of them.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from advisor import __version__
from advisor.formats.coverage import Coverage, State
from advisor.formats.writing import Detail
from advisor.formats.yaml.comments import one_line
from advisor.model.design import Design
from advisor.model.text import printable, quote
from advisor.model.vocabulary import NatMode, NodeSubnets

_PATH: Final = re.compile(r"\w[\w.\[\]-]*")
"""What the path of a field is made of."""

_LOSSES: Final = {
    State.APPROXIMATED: "Approximated",
    State.NOT_EXPRESSIBLE: "Not expressible, still to be done elsewhere",
}


def title(design: Design, what: str) -> list[str]:
    """``what`` the file is, who wrote it, and what the design calls itself."""
    lines = [f"{what}, written by k8s-advisor {__version__}."]
    return [*lines, one_line(design.title)] if design.title else lines


def losses(coverage: Sequence[Coverage]) -> list[str]:
    """What the export says in its own way or not at all."""
    lines: list[str] = []
    for state, heading in _LOSSES.items():
        if found := [_loss(each) for each in coverage if each.state is state]:
            lines += ["", f"{heading} ({len(found)}):", *found]
    return lines


def _loss(field: Coverage) -> Detail:
    where = f" -> {field.target_path}" if field.target_path else ""
    return Detail(f"{printable(field.path)}{where}: {one_line(field.note)}")


def other_notes(notes: Mapping[str, str], written: Iterable[str]) -> list[str]:
    """The reasons that people gave for fields, but for those ``written`` beside a line."""
    beside_a_line = set(written) if notes else ()  # finding them walks the whole export
    left = [
        # What names no field is quoted: it could look like a command.
        Detail(f"{printable(path if _PATH.fullmatch(path) else quote(path))}: {one_line(text)}")
        for path, text in notes.items()
        if path not in beside_a_line
    ]
    return ["", "Notes:", *left] if left else []


# What machines without a way to the internet must find inside: said before the commands.
#
# AWS hosts the images of EKS and of its add-ons in ECR of every region, behind the endpoints; the
# charts' own are at public registries, ECR Public among them, for which there is no endpoint (EKS
# user guide, private clusters; ECR user guide, VPC endpoints, 2026).

_EKS: Final = (
    "The design gives machines no way to the internet: before the helm commands, copy the images "
    "that the charts use, and those of your applications, to ECR, and name them in the values of "
    "each chart (helm template ... | grep image: lists them). Those of EKS and its add-ons are in "
    "ECR already."
)
_KOPS: Final = (
    "The design gives machines no way to the internet: copy what kops installs to a bucket and to "
    "ECR and name both under spec.assets (kops get assets --copy), and the images of your "
    "applications to ECR."
)
_KUBEADM: Final = (
    "The design gives machines no way to the internet: copy the images of Kubernetes, of the "
    "charts and of your applications to ECR, name it in imageRepository and in the values of each "
    "chart, and install packages from a mirror of yours."
)


def no_way_out(design: Design) -> bool:
    """Whether the machines of the cluster are to reach nothing outside the VPC."""
    network = design.network
    private = network.node_subnets == NodeSubnets.PRIVATE
    return private and network.nat.mode == NatMode.NONE and not network.nat.gateway_id


def for_eks(design: Design) -> list[str]:
    """The line of the header for a cluster on EKS, none where machines have a way out."""
    return [_EKS, ""] if no_way_out(design) else []


def for_kops(design: Design) -> list[str]:
    """The same for a cluster of kops, which has a place for mirrors of its own."""
    return [_KOPS, ""] if no_way_out(design) else []


def for_kubeadm(design: Design) -> list[str]:
    """The same for machines that kubeadm makes a cluster of."""
    return [_KUBEADM, ""] if no_way_out(design) else []
