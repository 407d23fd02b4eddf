"""Build the access entries of people and their OIDC provider."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.resource_types import ACCESS_ENTRY, IDENTITY_PROVIDER
from advisor.formats.aws.steps.access import format_update_query, grant_policy
from advisor.formats.aws.steps.cluster import call_eks
from advisor.formats.aws.writing.access_entries import AccessEntry, list_access_entries
from advisor.formats.aws.writing.resource_selection import uses_access_entries
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    drop_unset_properties,
    ref,
)
from advisor.formats.aws.writing.stacks.logical_ids import (
    ADMIN,
    CLUSTER,
    HAS_ADMIN,
    IDENTITY_PROVIDER_ID,
    get_entry_logical_id,
    get_entry_parameter,
)
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.exporting.cluster_steps.common import call_aws
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.user_access import OIDC_COMMENT, get_oidc_login
from advisor.formats.steps.calls import expand_variable, format_word
from advisor.model.design import Design
from advisor.model.sections.company import OIDC_PREFIX
from advisor.model.values.arns import parse_iam_arn

_MOST_OPERANDS: Final = 10
"""Of Fn::And and Fn::Or."""


def build_access_parameters(design: Design) -> dict[str, Value]:
    """Build a parameter for each role, which a stack remembers whoever updates it."""
    return {
        get_entry_parameter(entry.arn): {
            "Type": "String",
            "Default": "false",
            "AllowedValues": ["true", "false"],
            "Description": (
                f"Whether {entry.arn.rpartition('/')[2]} gets its access entry outside this stack, "
                "as the cluster's creator does"
            ),
        }
        for entry in list_access_entries(design)
    }


def build_access_conditions(design: Design) -> dict[str, Value]:
    """Build the conditions under which each principal gets exactly one entry."""
    if not uses_access_entries(design):
        return {}
    conditions: dict[str, Value] = {}
    needs_admin_entry = [_differs(ADMIN, "")]
    for entry in list_access_entries(design):
        is_missing = {"Fn::Equals": [ref(get_entry_parameter(entry.arn)), "false"]}
        is_other_role = _differs(ADMIN, entry.arn)
        conditions[f"Needs{get_entry_logical_id(entry.arn)}"] = {
            "Fn::And": [is_missing, is_other_role]
        }
        needs_admin_entry.append({"Fn::Or": [is_missing, is_other_role]})
    return {HAS_ADMIN: _require_all(needs_admin_entry), **conditions}


def _differs(parameter: str, value: str) -> Value:
    return {"Fn::Not": [{"Fn::Equals": [ref(parameter), value]}]}


def _require_all(conditions: Sequence[Value]) -> Value:
    if len(conditions) == 1:
        return conditions[0]
    if len(conditions) <= _MOST_OPERANDS:
        return {"Fn::And": list(conditions)}
    starts = range(0, len(conditions), _MOST_OPERANDS)
    return _require_all([_require_all(conditions[n : n + _MOST_OPERANDS]) for n in starts])


def build_access_resources(draft: ExportDraft) -> dict[str, Value]:
    """Build the entries of the listed roles, and the OIDC provider."""
    resources = {
        get_entry_logical_id(e.arn): _build_entry(e) for e in list_access_entries(draft.design)
    }
    if login := get_oidc_login(draft.design):
        settings = {
            "IssuerUrl": login.issuer_url,
            "ClientId": login.client_id,
            "UsernameClaim": login.username_claim,
            "UsernamePrefix": OIDC_PREFIX,
            "GroupsClaim": login.groups_claim,
            "GroupsPrefix": login.groups_prefix,
        }
        properties = {
            "ClusterName": ref(CLUSTER),
            "IdentityProviderConfigName": login.name,
            "Type": "oidc",
            "Oidc": drop_unset_properties(settings),
        }
        provider = build_cfn_resource(IDENTITY_PROVIDER, properties)
        resources[IDENTITY_PROVIDER_ID] = draft.with_comment(
            provider, "identity.authentication", OIDC_COMMENT
        )
    return resources


def _build_entry(entry: AccessEntry) -> Value:
    policies = [
        {
            "PolicyArn": policy.arn,
            "AccessScope": drop_unset_properties(
                {"Type": policy.scope, "Namespaces": list(policy.namespaces) or None}
            ),
        }
        for policy in entry.policies
    ]
    properties: dict[str, Value] = {"ClusterName": ref(CLUSTER), "PrincipalArn": entry.arn}
    if entry.groups:
        properties["KubernetesGroups"] = list(entry.groups)
    properties["AccessPolicies"] = policies
    return build_cfn_resource(
        ACCESS_ENTRY, properties, condition=f"Needs{get_entry_logical_id(entry.arn)}"
    )


def allow_for_creator(design: Design, deploy: str) -> list[str]:
    """Return ``deploy``, which ends in its parameters, with that of a listed creator.

    These lines are for the header of a single file, which has no space for shell functions.
    """
    entries = list_access_entries(design)
    if not entries:
        return [deploy]
    region = design.placement.region
    query = ("--query", "Arn", "--output", "text")
    stack = call_aws(
        "cloudformation describe-stacks", region, "--stack-name", to_stack_name(design.name)
    )
    branches = "".join(
        f"{_match_sessions(entry.arn)}) creator={get_entry_parameter(entry.arn)}=true ;; "
        for entry in entries
    )
    # Whoever deploys to an existing stack has not created it, and would delete their own entry.
    # A first change set that failed leaves an empty stack in review, which deploy still creates.
    forget = (
        f"if answer=$({stack.format()} 2>&1); then "
        "[[ $answer == *REVIEW_IN_PROGRESS* ]] || creator=''; "
        """elif [[ $answer != *'Stack with id'* ]]; then echo "$answer" >&2; false; fi"""
    )
    return [
        call_aws("sts get-caller-identity", region, *query, into="caller").format(),
        f"case $caller in {branches}*) creator='' ;; esac",
        forget,
        f'{deploy} ${{creator:+"$creator"}}',
        *(
            _grant_to_creator(design, entry)
            for entry in entries
            if not (design.identity.creator_admin or entry.is_cluster_admin)
        ),
    ]


def _match_sessions(role: str) -> str:
    """The ARN of a session omits the role's path."""
    arn = parse_iam_arn(role)
    assert arn is not None
    return f"*{format_word(f':{arn.account}:assumed-role/{arn.name}/')}*"


def _grant_to_creator(design: Design, entry: AccessEntry) -> str:
    role = ("--cluster-name", design.name, "--principal-arn", entry.arn)
    query = ("--query", format_update_query(entry.groups), "--output", "json")
    calls = [
        *(grant_policy(design, entry.arn, policy) for policy in entry.policies),
        call_aws("eks describe-access-entry", design.placement.region, *role, *query, into="entry"),
        call_eks(
            design, "update-access-entry", *role, "--cli-input-json", expand_variable("entry")
        ),
    ]
    grants = " && ".join(call.format() for call in calls)
    return f"if [[ $caller == {_match_sessions(entry.arn)} ]]; then {grants}; fi"
