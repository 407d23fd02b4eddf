"""What an export says about itself: the comment at its top, and the README of its folder."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Final

from advisor import __version__
from advisor.formats.coverage import Coverage, State
from advisor.formats.writing import Export, ExportFile
from advisor.formats.yaml.comments import COMMAND, one_line
from advisor.model.design import Design
from advisor.model.text import printable, quote
from advisor.model.vocabulary import NatMode, NodeSubnets

LISTS: Final = ("Approximated", "Not expressible, still to be done elsewhere")
"""The headings of the lists of fields; the number of fields follows."""

_PATH: Final = re.compile(r"\w[\w.\[\]-]*")
"""What the path of a field is made of."""


def title(design: Design, what: str) -> list[str]:
    """``what`` the file is, who wrote it, and what the design calls itself."""
    lines = [f"{what}, written by k8s-advisor {__version__}."]
    return [*lines, one_line(design.title)] if design.title else lines


def unsaid(
    coverage: Sequence[Coverage], notes: Mapping[str, str], written: Collection[str]
) -> list[str]:
    """What the export says in its own way or not at all, and ``notes`` not ``written`` in it.

    Notes are the reasons that people gave for fields, by the path of the field.
    """
    left = (
        # What names no field is quoted: it could look like a command.
        f"  {printable(path if _PATH.fullmatch(path) else quote(path))}: {one_line(text)}"
        for path, text in notes.items()
        if path not in written
    )
    return [
        *_section(LISTS[0], _fields(coverage, State.APPROXIMATED)),
        *_section(LISTS[1], _fields(coverage, State.NOT_EXPRESSIBLE)),
        *(["", "Notes:", *lines] if (lines := list(left)) else []),
    ]


def _section(heading: str, lines: Sequence[str]) -> list[str]:
    return ["", f"{heading} ({len(lines)}):", *lines] if lines else []


def _fields(coverage: Sequence[Coverage], state: State) -> list[str]:
    return [
        f"  {printable(each.path)}{f' -> {each.target_path}' if each.target_path else ''}: "
        f"{one_line(each.note)}"
        for each in coverage
        if each.state == state
    ]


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


# Where the controllers of a cluster that runs itself are put by their charts.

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


# An export as a folder: all its files, and a README with the exact commands in order.

README: Final = "README.md"

_SPECIAL: Final = re.compile(r"([\\`*{}\[\]<>|#~&]|(?<![^\W_])_|_(?![^\W_]))")
"""An underscore inside a word marks nothing, so that names in a command can be copied."""
_LIST_MARK: Final = re.compile(r"^(\d+(?=[.)](?:\s|$))|(?=[-+]))")
_FIELDS: Final = (
    (State.EXPRESSED, "Expressed"),
    (State.APPROXIMATED, "Approximated"),
    (State.NOT_EXPRESSIBLE, "Not expressible"),
)


def files_of(export: Export) -> tuple[ExportFile, ...]:
    """Every file of ``export``, the one to start from first."""
    whole = (ExportFile(export.file, export.text, "Where to start"),)
    return (*(export.apart or whole), *export.files)


def folder(export: Export) -> tuple[ExportFile, ...]:
    """The same, and the README last."""
    files = files_of(export)
    return (*files, ExportFile(README, _readme(export, files), "What to run, in order"))


def _readme(export: Export, files: Sequence[ExportFile]) -> str:
    title, *lines = export.header
    parts = [
        f"# {_escaped(title)}",
        *_blocks(lines),
        "## Files",
        "\n".join(_file_lines(files)),
        "## Every field of the design",
        _counted(export.coverage),
        "\n".join(_coverage_lines(export.coverage)),
    ]
    return "\n\n".join(part for part in parts if part) + "\n"


def _blocks(lines: Iterable[str]) -> Iterator[str]:
    """The header as Markdown: commands as code, what belongs to a heading as a list.

    What cannot be said stands in the table of all fields, so that it is not repeated here.
    """
    for kind, group in groupby(_without_sections(lines), key=_kind):
        if kind == "command":
            commands = (line.removeprefix(COMMAND) for line in group)
            yield "\n".join(("```sh", *commands, "```"))
        elif kind == "entry":
            yield "\n".join(f"- {_escaped(line.strip())}" for line in group)
        elif kind == "text":
            yield from (_escaped(line) for line in group)


def _without_sections(lines: Iterable[str]) -> Iterator[str]:
    """``lines`` without the lists of fields, whose headings end in a count."""
    inside = False
    for line in lines:
        if not line.startswith("  "):
            inside = line.startswith(LISTS) and line.endswith("):")
        if not inside:
            yield line


def _kind(line: str) -> str:
    if line.startswith(COMMAND):
        return "command"
    if line.startswith("  "):
        return "entry"
    return "text" if line else ""


def _file_lines(files: Iterable[ExportFile]) -> Iterator[str]:
    for file in files:
        yield f"- `{file.name}`: {_escaped(file.about)}" if file.about else f"- `{file.name}`"


def _counted(coverage: Iterable[Coverage]) -> str:
    states = [each.state for each in coverage]
    counts = ", ".join(f"{states.count(state)} {name.lower()}" for state, name in _FIELDS)
    informing = states.count(State.INFORMS_ONLY)
    return f"{counts}; {informing} only inform the advice, or are not asked for."


def _coverage_lines(coverage: Sequence[Coverage]) -> Iterator[str]:
    yield "| Field | In this export | Where | Note |"
    yield "|---|---|---|---|"
    for state, name in _FIELDS:
        for each in coverage:
            if each.state is state:
                where = _code(each.target_path) if each.target_path else ""
                note = _escaped(one_line(each.note))
                yield f"| {_code(each.path)} | {name} | {where} | {note} |"


def _code(text: str) -> str:
    """``text`` as code in a table, where a bar would end the cell."""
    return f"`{one_line(text).replace('`', chr(39)).replace('|', chr(92) + '|')}`"


def _escaped(text: str) -> str:
    """``text`` as Markdown shows it: names of a design are no markup."""
    return _LIST_MARK.sub(r"\1\\", _SPECIAL.sub(r"\\\1", text))
