"""``imports.tf``: what runs already is taken over, and not made a second time.

What only AWS knows of it (its roles, its launch template) stays as it is: another value there would
replace it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.formats.drafting import Draft
from advisor.formats.terraform.hcl import Block, Code, Top, quoted, template
from advisor.formats.terraform.machines import Family
from advisor.formats.yaml.comments import Noted

FILE: Final = "imports.tf"
_KEPT: Final[Mapping[str, Sequence[str]]] = {
    "aws_eks_cluster": ("role_arn", "vpc_config[0].subnet_ids", "vpc_config[0].security_group_ids"),
    "aws_eks_node_group": ("node_role_arn", "subnet_ids", "launch_template"),
    "aws_eks_fargate_profile": ("pod_execution_role_arn", "subnet_ids", "selector"),
}
"""Arguments of each type that AWS has and a design has not, and that replace it or move it."""
_WHY: Final = (
    "They stay as they run, for other values would replace it: take one out to do so on purpose."
)
_ONE_OF: Final = {
    "aws_eks_cluster": "cluster",
    "aws_cloudwatch_log_group": "log-group",
    "aws_iam_openid_connect_provider": "oidc-provider",
}
_NAMED: Final = {
    "aws_eks_addon": ("addon", "addon_name"),
    "aws_eks_pod_identity_association": ("pod-identity", "service_account"),
}


def adopted(
    files: dict[str, list[Top]], draft: Draft, families: Sequence[Family]
) -> dict[str, list[Top]]:
    """The files with what runs in the state of the next apply; as they are for a new cluster."""
    design = draft.design
    running = design.origin.running
    if (running.get("cluster"), running.get("region")) != (design.name, design.placement.region):
        return files  # another cluster that is made like it
    groups = {each.name: each for each in families}
    imports: list[Top] = []
    found: dict[str, list[Top]] = {}
    for name, blocks in files.items():
        found[name] = []
        for block in blocks:
            taken = dict(_taken(block, running, groups))
            imports += [_import(address, each) for address, each in taken.items()]
            found[name].append(_as_it_runs(block, draft, groups) if taken else block)
    return found | {FILE: imports}


def _import(address: str, identity: str) -> Top:
    return Top("import", (), {"to": Code(address), "id": identity})


def _taken(
    block: Top, running: Mapping[str, str], groups: Mapping[str, Family]
) -> Iterator[tuple[str, str]]:
    """The addresses of a resource that is there already, and what the provider knows it by."""
    if block.kind == "resource":
        for key, name in _names(block, groups):
            if identity := running.get(name):
                yield f"{'.'.join(block.labels)}{key}", identity


def _names(block: Top, groups: Mapping[str, Family]) -> Iterator[tuple[str, str]]:
    """The keys of a resource, and what each instance is called among what runs."""
    kind, name = block.labels
    if kind == "aws_eks_node_group":
        for part in groups[name].parts:
            key = f"[{quoted(part.zones[0])}]" if groups[name].spread else ""
            yield key, f"nodegroup/{part.name}"
    elif kind == "aws_eks_fargate_profile":
        yield from ((f"[{quoted(each)}]", f"fargate/{each}") for each in block.body["for_each"])
    elif kind == "aws_vpc_endpoint":
        listed = re.findall(r'"([^"]+)"', block.body["for_each"])
        yield from ((f"[{quoted(each)}]", f"endpoint/{each}") for each in listed)
    elif kind in _NAMED:
        what, argument = _NAMED[kind]
        yield "", f"{what}/{block.body[argument]}"
    elif kind in _ONE_OF:
        yield "", _ONE_OF[kind]


def _as_it_runs(block: Top, draft: Draft, groups: Mapping[str, Family]) -> Top:
    """The resource without what would replace it."""
    kind, name = block.labels
    if kind not in _KEPT:
        return block
    body: dict[str, Any] = dict(block.body)
    lifecycle = dict(body.get("lifecycle") or {})
    if kind == "aws_eks_node_group":
        of = groups[name]
        fixed = template(f"{of.pool.name}-", Code("each.key")) if of.spread else of.parts[0].name
        body = {("node_group_name" if key == "node_group_name_prefix" else key): value
                for key, value in body.items()}  # fmt: skip
        body["node_group_name"] = draft.noted(fixed, "", "The name that it runs under.")
        lifecycle.pop("create_before_destroy", None)  # two groups cannot have one name
    ignored = lifecycle.get("ignore_changes")
    before = ignored.value if isinstance(ignored, Noted) else ignored
    kept = [*(before or ()), *map(Code, _KEPT[kind])]
    body["lifecycle"] = Block(lifecycle | {"ignore_changes": draft.noted(kept, "", _WHY)})
    return replace(block, body=body)
