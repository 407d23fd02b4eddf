"""The steps that give edited roles their RBAC permissions where there is no install script."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Final

from advisor.addons.addon import Manifest
from advisor.formats.exporting.access_manifest import build_bindings, build_route_roles
from advisor.formats.exporting.cluster_steps.common import COMMON, PACKAGE
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Step
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.company import list_role_namespaces
from advisor.plan.pods.namespaces import ENFORCE_LABEL, get_enforced_level

_RBAC: Final = Library(PACKAGE, "rbac.sh", (COMMON,))


def plan_manifest_edit(before: Design, after: Design, *, is_eks: bool) -> Iterator[Step]:
    """Yield the steps for the roles that an edit of the user's files changes."""
    changed = {role.arn for role in set(before.identity.roles) ^ set(after.identity.roles)}
    roles = [role for role in after.identity.roles if role.arn in changed]
    bindings = build_bindings(roles, is_eks=is_eks)
    if not bindings:
        return
    namespaces = {name: _build_namespace(name, after) for name in list_role_namespaces(roles)}
    creations = [
        call_function(_RBAC, "create_missing_namespace", name, json.dumps(manifest))
        for name, manifest in namespaces.items()
    ]
    if creations:
        yield Step("Create the missing namespaces", creations, "kubectl create")
    objects = (*build_route_roles(), *bindings)
    calls = [call_function(_RBAC, "apply_rbac_object", json.dumps(each)) for each in objects]
    yield Step("Give the roles their RBAC permissions", calls, "kubectl apply")


def _build_namespace(name: str, design: Design) -> Manifest:
    metadata: Manifest = {"name": name}
    level = get_enforced_level(design)
    # A guessed level could be lower than the one that the cluster enforces without a label.
    if level and not is_assumed(design.origin.assumed, "security.pod_security"):
        metadata["labels"] = {ENFORCE_LABEL: level}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}
