"""The commands in the header of a config that is exported without its folder.

They repeat the first step of ``planner.creation``, whose functions would not fit in a header.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.aws.steps.access import format_update_query, grant_policy
from advisor.formats.aws.steps.cluster import call_eks
from advisor.formats.aws.writing.access_entries import list_access_entries
from advisor.formats.aws.writing.features import list_node_group_pools
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_endpoints import list_extra_gateway_endpoints
from advisor.formats.eksctl.extra_files import (
    must_create_node_groups_after_endpoints,
    needs_endpoints_stack,
)
from advisor.formats.eksctl.planner.api_access import (
    list_endpoint_options,
    needs_endpoint_update,
    set_endpoints,
    starts_with_temporary_endpoint,
)
from advisor.formats.eksctl.planner.node_platforms import admit_karpenter_nodes
from advisor.formats.eksctl.planner.running_cluster import RunningCluster
from advisor.formats.exporting.bundle_model.secrets_key import needs_prepared_key
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.steps.calls import expand_variable
from advisor.formats.steps.lines import Command
from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.values.arns import parse_iam_arn
from advisor.plan.network.eksctl_network import is_fully_private
from advisor.plan.provisioning import has_public_endpoint

_FIND_HOST: Final = "cidr=${CREATOR_CIDR:-$(curl -fsS https://checkip.amazonaws.com)/32}"


def list_file_steps(draft: EksctlExportContext) -> Iterator[str]:
    """Yield the prose and the commands that create the cluster from the main file alone."""
    design = draft.design
    if must_create_node_groups_after_endpoints(design):
        yield "This file cannot be deployed alone: its nodes need the eks-auth VPC endpoint."
        return
    yield from list(describe_api_access_during_creation(design)) or ["Create the cluster:"]
    yield from map(Command, _list_creation_commands(draft))
    yield from map(Command, _grant_creator_access(design))
    for step in admit_karpenter_nodes(design):
        yield from (Command(call.format()) for call in step.calls)
    parts = {
        "the node groups": uses_auto_mode(design) and list_node_group_pools(design),
        "the NodePools": uses_karpenter(design),
        "VPC endpoints": needs_endpoints_stack(design) or list_extra_gateway_endpoints(design),
        "the KMS key for Secrets": needs_prepared_key(design),
        "deletion protection": design.control_plane.deletion_protection,
    }
    if missing := [name for name, is_needed in parts.items() if is_needed]:
        yield f"Not in this file: {', '.join(missing)}."


def _list_creation_commands(draft: EksctlExportContext) -> Iterator[str]:
    design, cluster = draft.design, RunningCluster.from_design(draft.design)
    patch = format_command("kubectl", "patch", "--local", "-f", draft.file(), "--type", "merge")
    edits = []
    if needs_endpoint_update(design):
        # Otherwise the creation would fail, and close the endpoint of the existing cluster.
        lookup = cluster.call_aws("eks describe-cluster", "--name", design.name).format()
        yield (
            f"if [[ $({lookup} 2>&1) != *NotFound* ]]; then "
            "echo 'The cluster already exists, or cannot be looked up.' >&2; false; fi"
        )
    if starts_with_temporary_endpoint(design):
        yield _FIND_HOST
        opening = "" if is_fully_private(design) else ", clusterEndpoints: {publicAccess: true}"
        edits.append(f"vpc: {{publicAccessCIDRs: [$cidr]{opening}}}")
    if roles := [entry.arn for entry in list_access_entries(design)]:
        yield cluster.call_aws("sts get-caller-identity", query="Arn", into="caller").format()
        yield f"case $caller in {' '.join(map(_match_creator, roles))} *) creator='' ;; esac"
        if is_imported(design):  # the user's file may have EKS create no entry for the creator
            flag = "jsonpath={.accessConfig.bootstrapClusterCreatorAdminPermissions}"
            yield f"bootstrap=$({patch} --patch '{{}}' -o '{flag}')"
            yield "if [[ $bootstrap == false ]]; then creator=''; fi"
        others = r".accessConfig.accessEntries[?(@.principalARN!=\"$creator\")]"
        yield f"entries=$({patch} --patch '{{}}' -o \"jsonpath={{range {others}}}{{@}},{{end}}\")"
        edits.append("accessConfig: {accessEntries: [$entries]}")
    create = format_command("eksctl", "create", "cluster", "-f", draft.file())
    if edits:  # kubectl takes a patch that starts with a brace for JSON
        yield f'config=$({patch} -o yaml --patch "--- {{{", ".join(edits)}}}")'
        create = "printf '%s\\n' \"$config\" | eksctl create cluster -f -"
    if needs_endpoint_update(design):
        update = set_endpoints(design, list_endpoint_options(design)).format()
        yield f"if {create}; then {update}; else {update}; false; fi"
    else:
        yield create


def _grant_creator_access(design: Design) -> Iterator[str]:
    """The entry that EKS creates for ``$creator`` has only the admin access that it will lose."""
    for entry in list_access_entries(design):
        if design.identity.creator_admin or entry.is_cluster_admin:
            continue
        target = ("--cluster-name", design.name, "--principal-arn", entry.arn)
        query = ("--query", format_update_query(entry.groups), "--output", "json")
        update = ("--cli-input-json", expand_variable("entry"))
        calls = [
            *(grant_policy(design, entry.arn, policy) for policy in entry.policies),
            replace(call_eks(design, "describe-access-entry", *target, *query), into="entry"),
            call_eks(design, "update-access-entry", *target, *update),
        ]
        grants = " && ".join(call.format() for call in calls)
        yield f"if [[ $creator == {quote_shell_word(entry.arn)} ]]; then {grants}; fi"


def _match_creator(role: str) -> str:
    """The ARN of a session omits the path of its role."""
    arn = parse_iam_arn(role)
    assert arn is not None
    session = quote_shell_word(f":{arn.account}:assumed-role/{arn.name}/")
    return f"*{session}*) creator={quote_shell_word(role)} ;;"


def describe_api_access_during_creation(design: Design) -> Iterator[str]:
    """Yield how eksctl reaches a private API."""
    if starts_with_temporary_endpoint(design):
        yield (
            "eksctl calls the API before you can connect to the new VPC, so the cluster starts "
            "with a public endpoint that admits only this host. That endpoint is then disabled, "
            "also if the creation fails. If this host has several public addresses, set "
            "CREATOR_CIDR to their CIDR first."
        )
    elif not has_public_endpoint(design) and not is_fully_private(design):
        yield "eksctl needs the private API. Run all commands on a host that can reach the VPC."
