"""Render the script that records the AMI of each instance group in the state store.

kops resolves a missing image or an SSM parameter on every update (1.37: apply_cluster.go and
awsup/aws_cloud.go), so any change would replace all nodes once a new AMI is published. kops replace
drops the record. The script restores it from the running instances, because a copy in the folder
would undo an upgrade that was made elsewhere.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.specs import index_instance_groups
from advisor.model.design import Design, is_imported

PIN_SCRIPT: Final = "pin-amis.sh"
_ABOUT: Final = "Records each instance group's AMI in the state store; --refresh takes the latest"


def pins_amis(design: Design) -> bool:
    """Return whether an export has the script. An imported cluster has its own groups and AMIs."""
    return not is_imported(design)


def has_floating_amis(documents: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether kops would look up the latest AMI for any instance group."""
    images = (spec.get("image") for spec in index_instance_groups(documents).values())
    return any(not image or str(image).startswith("ssm:") for image in images)


def render_pin_script(
    draft: KopsExportContext, documents: Sequence[Mapping[str, Any]], environment: Sequence[str]
) -> ExportFile:
    """Render the script. ``environment`` has the commands that set the variables for kops."""
    lines = [
        "#!/usr/bin/env bash",
        f"# {_ABOUT}.",
        "# A group keeps the AMI that it runs. Run this after every kops replace.",
        "set -euo pipefail",
        "",
        f"export AWS_REGION={quote_shell_word(draft.design.placement.region)} AWS_PAGER=''",
        *environment,
        f"CLUSTER={quote_shell_word(draft.cluster)}",
        "",
        Path(__file__).with_name(PIN_SCRIPT).read_text("utf-8"),
        *_list_pins(draft, strip_comments(list(documents))),
    ]
    return ExportFile(PIN_SCRIPT, "\n".join(lines) + "\n", _ABOUT)


def _list_pins(draft: KopsExportContext, documents: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    pools = draft.design.nodes.pools
    custom = {pool.custom_image for pool in pools if pool.custom_image}
    architectures = {pool.instance_types[0]: str(pool.architecture) for pool in pools}
    for name, spec in index_instance_groups(documents).items():
        image, instance_type = spec.get("image"), spec["machineType"]
        if known := draft.catalog.instance_type(instance_type):
            architectures[instance_type] = "arm64" if known.arch == "arm64" else "amd64"
        if image not in custom:
            architecture = architectures.get(instance_type, "amd64")
            arguments = [name, architecture]
            if image:
                arguments.append(image)
            yield format_command("pin_ami", *arguments)
