"""Read the aws-auth mappings and the Karpenter role that inputs of the eks module describe.

Source, read on 2026-12-26: ``terraform-aws-modules/eks`` 19 to 21 and its submodules.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from advisor.formats.objects.fields import UNKNOWN, Object, as_known_text, is_unknown
from advisor.formats.objects.inventory import IamRole, Inventory, KubernetesObject
from advisor.formats.terraform.module_model import EKS_MODULE, parse_module_source
from advisor.formats.terraform.reading.kubernetes_objects import read_arguments
from advisor.formats.terraform.references import TerraformResourceInstance, Tree
from advisor.model.values.position import Position

if TYPE_CHECKING:
    from advisor.formats.terraform.hcl.values import SourceRanges

_MAPPING_INPUTS: Final = {"mapRoles": "aws_auth_roles", "mapUsers": "aws_auth_users"}
_NODE_MAPPING: Final = {"rolearn": UNKNOWN, "username": UNKNOWN, "groups": ["system:nodes"]}
"""Stands for the node roles, which the main module maps by itself."""
_FIRST_VERSION_WITH_CONTROLLER_ROLE: Final = 20
"""Before it, the ``iam_role_*`` inputs of the Karpenter submodule are those of the node role."""


def add_module_objects(inventory: Inventory, module_calls: Tree, lines: SourceRanges) -> Inventory:
    """Return ``inventory`` with what the calls create, whether or not they are downloaded."""
    objects, roles = list(inventory.objects), {role.address: role for role in inventory.roles}
    for address, call in module_calls.items():
        source = parse_module_source(call["source"], call["version"])
        if source is None or source.package != EKS_MODULE or (address,) not in lines:
            continue
        inputs = read_arguments(
            TerraformResourceInstance(address, "", True, call["values"], call["unknown"])
        )
        positions = {
            name: Position(spot.file, spot.line)
            for name in ("", *_MAPPING_INPUTS.values())
            for spot in [lines.get((address, name)) or lines[address,]]
        }
        if inputs.get("create", True) is not True:
            continue
        is_managed_by_default = source.submodule == "modules/aws-auth"
        if source.submodule == "modules/karpenter":
            if source.major is None or source.major >= _FIRST_VERSION_WITH_CONTROLLER_ROLE:
                role = _build_controller_role(address, inputs, positions[""])
                role = replace(roles.get(role.address, role), output=role.output, excludes_ec2=True)
                roles[role.address] = role
        elif inputs.get("manage_aws_auth_configmap", is_managed_by_default) is True:
            # The ConfigMap of a downloaded module has the position of its call.
            objects = [one for one in objects if one.start != positions[""]]
            objects.append(_build_aws_auth(inputs, positions, maps_nodes=not source.submodule))
    return replace(inventory, objects=tuple(objects), roles=tuple(roles.values()))


def _build_controller_role(address: str, inputs: Object, position: Position) -> IamRole:
    name = as_known_text(inputs.get("iam_role_name", "KarpenterController"))
    return IamRole(
        f"{address}.aws_iam_role.controller[0]",
        name if inputs.get("iam_role_use_name_prefix") is False else "",
        position,
        output=f"{address}.iam_role_name",
    )


def _build_aws_auth(
    inputs: Object, positions: dict[str, Position], *, maps_nodes: bool
) -> KubernetesObject:
    data = {}
    for section, name in _MAPPING_INPUTS.items():
        entries = inputs.get(name) or []
        own = [_NODE_MAPPING] if maps_nodes and section == "mapRoles" else []
        is_known = isinstance(entries, list) and not any(map(is_unknown, entries))
        data[section] = json.dumps([*own, *entries], default=str) if is_known else UNKNOWN
    return KubernetesObject(
        "v1",
        "ConfigMap",
        "kube-system",
        "aws-auth",
        {"data": data},
        positions[""],
        {("data", section): positions[name] for section, name in _MAPPING_INPUTS.items()},
    )
