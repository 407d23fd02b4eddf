"""The comment at the top of the template: what it is, what to run, and what it cannot say."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats import heading
from advisor.formats.cloudformation.network import GATEWAY_PARAMETER, VPC_PARAMETER
from advisor.formats.cloudformation.self_managed.capabilities import (
    KEY_NAME,
    known_host,
    parameter_path,
    with_key,
)
from advisor.formats.cloudformation.template import Template, deploy_command, stack_name
from advisor.formats.drafting import with_load_balancer
from advisor.formats.kubeadm.after_join import afterwards, remarks
from advisor.formats.kubeadm.draft import Draft
from advisor.formats.shell import word
from advisor.formats.storage_class import has_class
from advisor.formats.writing import Command

_HOST = "$API_HOST"


def commands(draft: Draft, template: Template, *, inline: bool) -> list[str]:
    """Everything to run in order, and where."""
    vpc = f"$({_output(draft, 'VpcId')})"
    return [
        "Apply, in this order:",
        *map(Command, _deploy(draft, template, inline=inline)),
        *_kubeconfig(draft),
        "With that kubeconfig, from where the API can be reached:",
        *map(Command, afterwards(draft, _HOST, vpc)),
        *_remarks(draft, template, inline=inline),
    ]


def unanswered(template: Template) -> list[str]:
    """The parameters without a default: whoever deploys must give them."""
    names = (VPC_PARAMETER, GATEWAY_PARAMETER, KEY_NAME)
    asked = template.tree().get("Parameters", {})
    return [name for name in names if name in asked]


def _deploy(draft: Draft, template: Template, *, inline: bool) -> Iterator[str]:
    design = draft.design
    region = design.placement.region
    yield deploy_command(
        stack_name(design.name),
        region,
        draft.file(),
        inline=inline,
        capability="CAPABILITY_NAMED_IAM" if template.needs_names() else "CAPABILITY_IAM",
        parameters=" ".join(f"{name}=..." for name in unanswered(template)),
    )
    yield f"export API_HOST=$({_output(draft, 'ApiHost')})"


def _output(draft: Draft, name: str) -> str:
    design = draft.design
    return (
        f"aws cloudformation describe-stacks --region {word(design.placement.region)} "
        f"--stack-name {word(stack_name(design.name))} --query "
        f"\"Stacks[0].Outputs[?OutputKey=='{name}'].OutputValue\" --output text"
    )


def _kubeconfig(draft: Draft) -> Iterator[str]:
    region = draft.design.placement.region
    group = f"$({_output(draft, 'FirstMember')})"
    yield "The administrator's kubeconfig is on the first machine; Session Manager reaches it:"
    yield Command(
        f"aws ssm start-session --region {word(region)} --target $(aws autoscaling "
        f"describe-auto-scaling-groups --region {word(region)} --auto-scaling-group-names {group} "
        "--query 'AutoScalingGroups[0].Instances[0].InstanceId' --output text)"
    )
    yield Command("sudo cat /etc/kubernetes/admin.conf")


def _remarks(draft: Draft, template: Template, *, inline: bool) -> Iterator[str]:
    design = draft.design
    if not inline:
        yield "Put the name of a bucket of yours in the place of BUCKET."
    if found := unanswered(template):
        yield f"Put your own values in the place of the dots: {', '.join(found)}."
    if not with_load_balancer(design):
        yield f"Make {known_host(design)} known to whoever uses the API: it has no load balancer."
    yield from remarks(draft)
    if with_key(design):
        yield "SSH is open to the ranges of security.ssh_cidrs, for the key pair you name."
    if has_class(design, built_in=False):
        yield f"Files that belong to this export: {draft.file('storage')}."
    path = parameter_path(design.name)
    yield (
        "A machine that dies is replaced, finds its address and volume, and takes up its place. "
        "After a change of a template end the members' machines one at a time, each when the one "
        "before is healthy; a member whose volume is lost must first be removed from etcd."
    )
    yield (
        f"What joining machines need stands in the Parameter Store below /{path}, encrypted; it "
        "stays when the stack goes:"
    )
    yield Command(
        f"aws ssm delete-parameters --region {word(design.placement.region)} --names "
        + " ".join(
            word(f"/{path}/{name}")
            for name in ("worker-join", "control-plane-join", "encryption-key", "etcd-ca")
        )
    )


def header(draft: Draft, template: Template, *, inline: bool) -> list[str]:
    """What the export is, what was checked, and what to do in order."""
    return [
        *title(draft, f"Cluster {draft.design.name}, formed by kubeadm,"),
        "",
        *_what_it_is(),
        "",
        *heading.for_kubeadm(draft.design),
        *commands(draft, template, inline=inline),
    ]


def title(draft: Draft, what: str) -> list[str]:
    """What the file is, and who wrote it."""
    return heading.title(draft.design, f"{what} for CloudFormation")


def _what_it_is() -> list[str]:
    return [
        (
            "To learn from, and to try: it shows every part that a cluster of one's own is made "
            "of. kops is the maintained form of the same thing; take it for what must keep running."
        ),
        (
            "Checked offline: types and properties are those CloudFormation knows, kubeadm's "
            "files those of its v1beta4; names, zones, ranges and sizes are those of the design."
        ),
        (
            "Only AWS can check: quotas, free addresses, instance types sold in each zone, images, "
            "hosted zones, keys, ids of what exists already, and that the machines come up."
        ),
    ]
