"""Map the design's IAM roles to Kubernetes groups, and bind those to the built-in ClusterRoles.

aws-iam-authenticator compares a mapping's ARN with that of the session, which has no path (0.7:
pkg/arn/arn.go, pkg/mapper/crd). So the mapping omits the path, and the username has the whole ARN.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.exporting.conditional_commands import run_if_empty, run_if_present
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_step, name_command
from advisor.formats.kops.reading.user_access import GROUP_PREFIX, SESSION_SUFFIX
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.arns import parse_iam_arn
from advisor.model.company import RoleAccess, list_role_namespaces
from advisor.model.design import Design

_RBAC: Final = "rbac.authorization.k8s.io"
_MAPPING: Final = "identity mapping"
_DELETE_MAPPINGS: Final = Step("Delete the old identity mappings", "kubectl delete")


def list_groups(role: RoleAccess) -> dict[str, str]:
    """Return the namespace of each group that has the role's permissions; "" for the cluster."""
    group = f"{GROUP_PREFIX}{role.permissions}"
    return {f"{group}:{namespace}": namespace for namespace in role.namespaces} or {group: ""}


def build_identity_mappings(design: Design) -> list[dict[str, Any]]:
    """Build one mapping for each role, because the authenticator uses only one."""
    groups: dict[str, list[str]] = {}
    for role in design.identity.roles:
        groups.setdefault(role.arn, []).extend(list_groups(role))
    return [
        {"arn": remove_path(arn), "username": f"{arn}{SESSION_SUFFIX}", "groups": names}
        for arn, names in groups.items()
    ]


def remove_path(role: str) -> str:
    """Return the ARN of a role as a mapping needs it."""
    arn = parse_iam_arn(role)
    assert arn is not None
    return arn.without_path


def build_bindings(design: Design) -> list[dict[str, Any]]:
    """Build the binding of each group."""
    bindings = {
        group: _build_binding(role, group, namespace)
        for role in design.identity.roles
        for group, namespace in list_groups(role).items()
    }
    return list(bindings.values())


def _build_binding(role: RoleAccess, group: str, namespace: str) -> dict[str, Any]:
    metadata = {"name": f"k8s-advisor-{role.permissions}"}
    cluster_role = "cluster-admin" if role.is_cluster_admin else str(role.permissions)
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": metadata | {"namespace": namespace} if namespace else metadata,
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": cluster_role},
        "subjects": [{"apiGroup": _RBAC, "kind": "Group", "name": group}],
    }


def delete_retired_mappings(
    documents: Sequence[Mapping[str, Any]], context: str, history: History
) -> list[str]:
    """Return the step that deletes the mappings past the end of a shorter list.

    kops names them by their position, and never prunes them (1.37: addons/authentication.aws, and
    BuildPrune in bootstrapchannelbuilder.go). A leftover would keep its role's old access.
    """
    for document in documents:
        settings = get_nested(document, "spec", "authentication", "aws")
        for position, _ in enumerate(list_nested_mappings(settings, "identityMappings")):
            history.track(_MAPPING, f"iam-identity-mapping-{position}")
    if not (retired := history.list_retired(_MAPPING)):
        return []
    kubectl = ("kubectl", "--context", context)
    crd = "iamidentitymappings.iamauthenticator.k8s.aws"
    delete = format_command(*kubectl, "delete", crd, *retired, "--ignore-not-found")
    lookup = format_command(*kubectl, "get", "crd", crd)
    return as_step(_DELETE_MAPPINGS, [run_if_present(lookup, delete)])


def plan_mapping_edit(
    before: Sequence[Tree], after: Sequence[Tree], designs: tuple[Design, Design], context: str
) -> Iterator[str]:
    """Yield the steps for an edit of the user's manifests, which have no install script."""
    history = History()
    delete_retired_mappings(before, context, history)
    yield from delete_retired_mappings(after, context, History(history.entries))
    if designs[0].identity.roles == designs[1].identity.roles:
        return
    kubectl = ("kubectl", "--context", context)
    # Applying a namespace would remove the labels that it has.
    for name in list_role_namespaces(designs[1].identity.roles):
        lookup = format_command(*kubectl, "get", "namespace", name, "--ignore-not-found")
        create = format_command(*kubectl, "create", "namespace", name, "--save-config")
        yield name_command(
            "Create the missing namespaces",
            "kubectl create namespace",
            run_if_empty(lookup, create),
        )
    for manifest in build_bindings(designs[1]):
        apply = format_command(*kubectl, "apply", "--server-side", "-f", "-")
        text = quote_shell_word(json.dumps(manifest))
        yield name_command(
            "Create the RBAC bindings", "kubectl apply", f"printf '%s\\n' {text} | {apply}"
        )
