"""How the scripts check the account and tag what they create, and what no export can tag."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from advisor.addons.addon import Installation
from advisor.addons.tags import select_efs_tags, select_tags_for_unquoted_flag
from advisor.addons.target import Distribution
from advisor.formats.aws.writing.features import BUILT_IN_POOLS
from advisor.formats.aws.writing.nodes.auto_mode import has_built_in_node_pools
from advisor.formats.aws.writing.nodes.karpenter import DISCOVERY_TAG
from advisor.formats.aws.writing.stacks.account import is_imported_stack
from advisor.formats.coverage import Verdict, approximated, not_expressible
from advisor.formats.exporting.account_coverage import quote_keys
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.steps.calls import Call, Expansion, call_function, call_program
from advisor.formats.steps.library import BASICS
from advisor.formats.steps.step import Consent, Mode, Notice, Once, Prose, Step
from advisor.model.design import Design
from advisor.model.sections.company import Account
from advisor.model.vocabulary import PoolKind
from advisor.plan.provisioning import vpc_exists

_TAG_OPTION: Final = re.compile(r"(?: \\\n +| )\$\{TAG_[A-Z]+:\+.*\}")
_LIST_BUILT_IN_NODES: Final = (
    f"kubectl get nodes --selector 'karpenter.sh/nodepool in ({','.join(BUILT_IN_POOLS)})'"
)


def list_account_checks(account: Account) -> list[str]:
    """Return the command that stops a script in another account, if the design names one."""
    return [format_command("require_account", account.id)] if account.id else []


def define_tag_variables(account: Account, users: str) -> Iterator[str]:
    """Yield the variables that the shell text ``users`` reads. The AWS CLI needs three forms."""
    tags = account.tags
    if not tags:
        return
    arrays = {
        "TAG_PAIRS": [f"{key}={value}" for key, value in tags.items()],
        "TAG_LIST": format_tag_list(account),
        "TAG_MAP": [json.dumps(tags)],
    }
    for name, items in arrays.items():
        if name in users:
            yield from (f"{name}=(", *(f"  {quote_shell_word(item)}" for item in items), ")")


def format_tag_list(account: Account) -> list[str]:
    """In the AWS CLI's shorthand, quotes keep spaces and "=". No tag contains a quote."""
    return [f'Key="{key}",Value="{value}"' for key, value in account.tags.items()]


def drop_unused_tag_options(text: str, account: Account) -> str:
    """Remove each ``${TAG_NAME:+OPTIONS}`` from a script if the design has no tags."""
    return text if account.tags else _TAG_OPTION.sub("", text)


def list_bucket_tag_commands(name: str, region: str, account: Account) -> list[str]:
    """Return the command that tags a bucket, if there are tags."""
    return [format_command("tag_bucket", name, region)] if account.tags else []


def list_completion_commands(deployment: Deployment) -> Iterator[str | Call]:
    """Yield the commands for the resources that EKS or the target creates without the settings."""
    account = deployment.design.account
    if account.tags and deployment.distribution == Distribution.EKS:
        yield "tag_cluster_security_group"
    if account.permissions_boundary:
        for role in deployment.roles_without_boundary:
            yield call_program("set_boundary", role, account.permissions_boundary)


def add_tag_change(plan: ChangePlan, design: Design, history: History) -> ChangePlan:
    """Record the tags, and add to ``plan`` what remains to do if an earlier export had others."""
    if not history.track_once_set("account.tags", design.account.tags):
        return plan
    note = (
        "These resources keep their tags if they exist: persistent volumes and snapshots, and "
        "what prepare.sh created outside a stack, such as vaults, certificates and file "
        "systems. Update them with the Tag Editor of AWS Resource Groups. An updated stack loses "
        "any tag that you added to it manually."
    )
    steps = []
    if design.account.tags and has_built_in_node_pools(design):
        introduction = (
            "The nodes of Auto Mode's built-in NodePools take no tags. List them with "
            f"{_LIST_BUILT_IN_NODES}. EKS drains a node that you delete, and a tagged NodePool "
            "replaces it. Run this for one node at a time:"
        )
        node = Expansion('"${NODE:?set NODE to the node name}"')
        delete = call_function(BASICS, "run_kubectl", "delete", "node", node)
        steps.append(
            Step(
                "Replace the untagged nodes",
                [Prose(introduction, Consent.PERSON), delete],
                'kubectl delete node "$NODE"',
                once=Once("untagged nodes", None),
                mode=Mode.FOR_EACH,
                variables=("NODE",),
            )
        )
    notice = Notice(Prose(note, Consent.REVIEW), design.account.tags)
    return replace(plan, notes=[*plan.notes, notice], clean_up=[*plan.clean_up, *steps])


def assess_account(
    own: Mapping[str, Verdict], design: Design, installation: Installation
) -> Iterator[tuple[str, Verdict]]:
    """Add to the target's ``own`` verdicts what an import left out, and what stays untagged."""
    tags, notes = own["account.tags"], []
    if keys := design.origin.omitted_tags:
        shown = quote_keys(keys).replace('"*"', "those with unknown keys")
        notes.append(f"Only the imported files have these tags, so add any that you need: {shown}.")
    notes += filter(None, [tags.note])
    if design.account.tags and (untagged := list(_list_untagged_resources(design, installation))):
        notes.append(f"These get no tags from the export: {'; '.join(untagged)}.")
    if design.account.tags and has_built_in_node_pools(design):
        notes += _describe_built_in_nodes(design)
    if notes:
        note = " ".join(notes)
        yield (
            "account.tags",
            approximated(tags.target, note) if tags.target else not_expressible(note),
        )
    path = "account.permissions_boundary"
    if design.account.permissions_boundary is None and path in design.origin.assumed:
        note = f"The imported roles have a boundary whose ARN is unknown. Set {path} to keep it."
        yield path, not_expressible(note)


def _describe_built_in_nodes(design: Design) -> Iterator[str]:
    yield (
        "The nodes of Auto Mode's built-in NodePools take no tags either. They run the first "
        "add-ons, and any pod that fits no other NodePool. After the installation, replace each "
        f"one with kubectl delete node. This lists them: {_LIST_BUILT_IN_NODES}."
    )
    if not is_imported_stack(design):
        yield (
            "If the account denies untagged instances, set network.pod_vpc_cidr before you create "
            "the cluster. With pod subnets, the export disables the built-in NodePools."
        )
    elif not vpc_exists(design):
        yield (
            f"The tagged NodePools launch nodes only in subnets with the tag {DISCOVERY_TAG}="
            f"{design.name}, so add it to the node subnets of your template."
        )


def _list_untagged_resources(design: Design, installation: Installation) -> Iterator[str]:
    tags = design.account.tags
    if design.control_plane.managed:
        yield "the network interfaces that EKS and other AWS services create"
        if any(pool.kind == PoolKind.MANAGED_NODE_GROUP for pool in design.nodes.pools):
            yield "the Auto Scaling groups that EKS creates for managed node groups"
    if design.control_plane.managed and not installation.get("aws-load-balancer-controller"):
        yield "the load balancers of the Services that you add, unless you annotate them"
    yield from _list_untagged_by_addons(tags, installation)


def _list_untagged_by_addons(tags: Mapping[str, str], installation: Installation) -> Iterator[str]:
    for addon in installation.addons:
        if addon.name in ("fluent-bit", "amazon-cloudwatch-observability"):
            yield f"any log group that {addon.title} creates"
    efs = installation.get("aws-efs-csi-driver")
    if efs and efs.native:
        yield "EFS access points, because the EKS add-on has no setting for tags"
    elif efs and (keys := [key for key in tags if key not in select_efs_tags(tags)]):
        yield f"EFS access points, for {quote_keys(keys)}, which the driver cannot parse"
    controller = installation.get("aws-load-balancer-controller")
    keys = [key for key in tags if key not in select_tags_for_unquoted_flag(tags)]
    if controller and not controller.native and keys:
        yield (
            f"load balancers, for {quote_keys(keys)}, because the controller's chart fails on a "
            "colon before a space or at the end"
        )
