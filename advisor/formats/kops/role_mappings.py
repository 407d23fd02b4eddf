"""Map the design's IAM roles to the Kubernetes groups of the access manifest.

aws-iam-authenticator compares a mapping's ARN with that of the session, which has no path (0.7:
pkg/arn/arn.go, pkg/mapper/crd). So the mapping omits the path, and the username has the whole ARN.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.formats.exporting.access_manifest import plan_manifest_edit
from advisor.formats.exporting.conditional_commands import run_if_present
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import as_step
from advisor.formats.kops.reading.user_access import SESSION_SUFFIX
from advisor.formats.reader_context import get_nested, list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.arns import parse_iam_arn
from advisor.model.design import Design

_MAPPING: Final = "identity mapping"
_DELETE_MAPPINGS: Final = Step("Delete the old identity mappings", "kubectl delete")


def build_identity_mappings(design: Design) -> list[dict[str, Any]]:
    """Build one mapping for each role, because the authenticator uses only one."""
    groups: dict[str, list[str]] = {}
    for role in design.identity.roles:
        groups.setdefault(role.arn, []).extend(role.list_groups(is_eks=False))
    return [
        {"arn": remove_path(arn), "username": f"{arn}{SESSION_SUFFIX}", "groups": names}
        for arn, names in groups.items()
    ]


def remove_path(role: str) -> str:
    """Return the ARN of a role as a mapping needs it."""
    arn = parse_iam_arn(role)
    assert arn is not None
    return arn.without_path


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
    kubectl = format_command("kubectl", "--context", context)
    yield from plan_manifest_edit(*designs, kubectl, is_eks=False)
