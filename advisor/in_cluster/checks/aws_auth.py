"""Checks the aws-auth ConfigMap against the cluster's authentication mode and node roles."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.errors import DocumentError
from advisor.formats.objects.documents import parse_embedded_yaml
from advisor.formats.objects.fields import (
    Object,
    as_text,
    get_list,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.in_cluster.checks.service_accounts import find_role
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report

_ARN_KEYS: Final = {"mapRoles": "rolearn", "mapUsers": "userarn"}
_TEMPLATE_VARIABLE: Final = re.compile(r"\{\{(\w+)\}\}")
"""The authenticator replaces these itself, so they are not unknown."""
_NODE_USERNAME: Final = "system:node:{{EC2PrivateDNSName}}"
_NODES_GROUP: Final = "system:nodes"


def check_aws_auth(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the mappings that give no access."""
    if not cluster.is_eks:
        return
    for config_map in cluster.list_exact("ConfigMap"):
        if config_map.namespace not in ("kube-system", "") and not is_unknown(config_map.namespace):
            fault = "is not in kube-system, so EKS does not read it."
            yield report(
                "K8S-065",
                config_map,
                ("metadata", "namespace"),
                fault,
                "Set `namespace: kube-system`.",
            )
        elif cluster.get_known("identity.eks_auth_mode") != "API":  # there, IAM-048 reports it
            yield from _check_mappings(cluster, config_map)


def _check_mappings(cluster: JoinedCluster, config_map: KubernetesObject) -> Iterator[Problem]:
    for section, arn_key in _ARN_KEYS.items():
        field, text = ("data", section), config_map.get("data", section)
        if text is not None and not isinstance(text, str):
            fault = f"has a {section} that is not a string, so the API server rejects it."
            yield report(
                "K8S-065", config_map, field, fault, f"Write `{section}: |` before the list."
            )
            continue
        text = _TEMPLATE_VARIABLE.sub(r"@\1", text or "")
        try:
            entries = parse_embedded_yaml(text) or []
        except DocumentError:
            entries = None
        if isinstance(entries, list) and any(isinstance(entry, list) for entry in entries):
            fault = f"has a list inside the list {section}, so none of its mappings apply."
            remedy = "Remove the extra brackets. In Terraform, join lists with `concat`."
            yield report("K8S-065", config_map, field, fault, remedy)
            continue
        if not isinstance(entries, list) or not all(isinstance(each, dict) for each in entries):
            if not is_unknown(text):
                fault = (
                    f"has a {section} that is not a valid YAML list, so none of its mappings apply."
                )
                yield report(
                    "K8S-065", config_map, field, fault, "Correct the indentation and quoting."
                )
            continue
        mappings = [{key.lower(): value for key, value in each.items()} for each in entries]
        for mapping in mappings:
            if found := _describe_fault(cluster, mapping, arn_key):
                yield report(
                    "K8S-065", config_map, field, f"{found[0]}.", found[1], is_proven=False
                )
        has_nodes = any(
            _NODES_GROUP in get_list(e, "groups") or has_unknown(e.get("groups")) for e in mappings
        )
        if (
            section == "mapRoles"
            and mappings
            and not has_nodes
            and cluster.declared.node_groups
            and cluster.get_known("identity.eks_auth_mode") == "CONFIG_MAP"
        ):
            fault = "maps no node role. Applying it removes the mappings with which the nodes join."
            remedy = (
                f"Map each node role to `{_NODE_USERNAME}` with the groups "
                "system:bootstrappers and system:nodes."
            )
            yield report("K8S-067", config_map, field, fault, remedy)


def _describe_fault(
    cluster: JoinedCluster, mapping: Object, arn_key: str
) -> tuple[str, str] | None:
    arn, username, groups = (
        as_text(mapping.get(arn_key)),
        as_text(mapping.get("username")),
        mapping.get("groups"),
    )
    role = find_role(cluster, arn) if arn.endswith(".arn)") else None
    if not arn and "sso" not in mapping and not has_unknown(list(mapping)):
        return (
            f"has a mapping without {arn_key}",
            "Map roles with `rolearn` in mapRoles, and users with `userarn` in mapUsers.",
        )
    if re.search(r":(?:instance-profile|assumed-role|group|policy)/", arn):
        return (
            f"maps {quote(arn)}, which is neither a role nor a user",
            "Use `arn:aws:iam::ACCOUNT:role/NAME`.",
        )
    if re.search(r":role/.+/", arn) or (role is not None and role.has_path):
        return (
            f"maps {quote(role.address if role else arn)} with its path, which never matches",
            "Remove the path, so that the ARN ends with `role/NAME`.",
        )
    if groups is not None and not isinstance(groups, list) and not is_unknown(groups):
        return f"gives the groups of {quote(arn)} as text", "Write `groups` as a list."
    listed = get_list(mapping, "groups")
    if "system:master" in listed:
        return (
            f"adds {quote(arn)} to system:master, which does not exist",
            "Write `system:masters`.",
        )
    if "system:bootstrappers" in listed and _NODES_GROUP not in listed and not has_unknown(listed):
        return (
            f"does not add the node role {quote(arn)} to {_NODES_GROUP}",
            f"Add the group `{_NODES_GROUP}`.",
        )
    is_node = _NODES_GROUP in listed and "system:masters" not in listed
    if (
        is_node
        and not is_unknown(username)
        and not re.fullmatch(r"system:node:@(?:EC2PrivateDNSName|SessionName)", username)
    ):
        return (
            f"gives the node role {quote(arn)} a username that is not a node's",
            f"Set `username: {_NODE_USERNAME}`.",
        )
    return None
