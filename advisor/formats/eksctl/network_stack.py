"""The CloudFormation stack with the network that eksctl cannot create, and the config's link to it.

The config names the stack's outputs as ``${Output}``, and a script fills them in. ``vpc.cidr`` is
always one of them, so that eksctl rejects the bare file instead of applying a placeholder.
"""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.network_stack_names import (
    NETWORK_STACK_FILE,
    RENDER_SCRIPT,
    VPC_CIDR_OUTPUT,
)
from advisor.formats.aws.writing.network.network_step import (
    build_additions_step,
    build_stack_step,
)
from advisor.formats.aws.writing.network.stack_network import (
    build_network,
    get_network_stack_name,
    name_pod_subnets,
)
from advisor.formats.aws.writing.stacks.intrinsics import ref
from advisor.formats.aws.writing.stacks.template import CloudFormationTemplate
from advisor.formats.exporting.bundle_model.description import NetworkStep
from advisor.formats.exporting.draft import ExportDraft, has_private_nodes
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import NatMode, Tool
from advisor.plan.network.eksctl_network import needs_network_stack
from advisor.plan.provisioning import get_effective_nat_mode, list_vpc_endpoints, with_provisioner

OUTPUT_PATTERN: Final = "[$][{](Vpc|[A-Z][a-z]+Subnet)[A-Za-z0-9]+[}]"
"""Matches the placeholders that the script fills in."""

_RENDER_COMMANDS: Final = r"""
config=$(cat "${1:?Name the eksctl config.}")
outputs=$(aws cloudformation describe-stacks --region "$REGION" --stack-name "$STACK" \
  --query 'Stacks[0].Outputs[].[OutputKey,OutputValue]' --output text)
while read -r name value; do
  config=${config//"\${$name}"/$value}
done <<<"$outputs"
placeholder='OUTPUT_PATTERN'
if [[ $config =~ $placeholder ]]; then
  echo "Stack $STACK has no output for ${BASH_REMATCH[0]}. Deploy it as in README.md." >&2
  exit 1
fi
printf '%s\n' "$config"
""".replace("OUTPUT_PATTERN", OUTPUT_PATTERN)


def format_output_placeholder(name: str) -> str:
    """Return the text that stands for an output of the stack."""
    return f"${{{name}}}"


def format_config_command(design: Design, command: str, file: str, *options: str) -> str:
    """Return an eksctl command, such as ``create addon``, that reads the config ``file``."""
    eksctl = ("eksctl", *command.split(), "-f")
    if not needs_network_stack(design):
        return format_command(*eksctl, file, *options)
    render = f"./{RENDER_SCRIPT} {quote_shell_word(file)}"
    run = format_command(*eksctl, "-", *options)
    return f"config=$({render}) && printf '%s\\n' \"$config\" | {run}"


def build_network_step(draft: ExportDraft) -> NetworkStep | None:
    """Build the step that deploys the stack, if the design needs one."""
    if not needs_network_stack(draft.design):
        return None
    step = build_additions_step(draft) or _build_vpc_step(draft)
    return step._replace(files=[*step.files, _render_script(draft.design)])


def _build_vpc_step(draft: ExportDraft) -> NetworkStep:
    design = with_provisioner(Tool.EKSCTL, draft.design)
    # The stack has what the estimate counts for eksctl. The add-on stack has the flow logs.
    as_planned = {
        "network.nat.mode": get_effective_nat_mode(design),
        "network.endpoints": list_vpc_endpoints(design),
        "network.flow_logs": False,
    }
    network = build_network(ExportDraft(paths.replace(design, as_planned), draft.catalog))
    names = (*(s.name for s in network.places if s.name), *name_pod_subnets(design).values())
    values = {"VpcId": network.vpc, VPC_CIDR_OUTPUT: design.network.vpc_cidr}
    values |= {name: ref(name) for name in names}
    template = CloudFormationTemplate(
        f"VPC of the cluster {design.name}",
        network.resources,
        network.parameters,
        outputs={name: {"Value": value} for name, value in values.items()},
    )
    explanation = [f"eksctl cannot create these subnets, so {NETWORK_STACK_FILE} creates the VPC."]
    if design.network.nat.mode == NatMode.EXTERNAL and has_private_nodes(design):
        explanation.append(
            "Then add a default route to your egress, such as a transit gateway, to "
            "each private route table. Nodes cannot join without it."
        )
    return build_stack_step(design, "Create the network", template, explanation)


def _render_script(design: Design) -> ExportFile:
    about = "Prints an eksctl config with the outputs of the network stack filled in"
    text = (
        f"#!/usr/bin/env bash\n# {about}.\n"
        f"# Usage: ./{RENDER_SCRIPT} FILE | eksctl COMMAND -f -\nset -euo pipefail\n"
        f"STACK={quote_shell_word(get_network_stack_name(design))}\n"
        f"REGION={quote_shell_word(design.placement.region)}\n{_RENDER_COMMANDS}"
    )
    return ExportFile(RENDER_SCRIPT, text, about)
