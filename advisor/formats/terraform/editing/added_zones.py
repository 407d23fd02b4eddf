"""Add an AZ to a call of the vpc module, and keep the EKS control plane in its own AZs."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from ipaddress import IPv4Network
from typing import Final

from advisor.formats.terraform.editing.arguments import NO_ARGUMENT, Setting
from advisor.formats.terraform.editing.hcl_edits import HclSource, NotEditableError, TextEdit
from advisor.formats.terraform.editing.module_inputs import KnownCall, find_known_call
from advisor.formats.terraform.editing.placement import (
    Addition,
    Placement,
    open_source,
    place_setting,
)
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.formats.terraform.hcl.writer import HclExpression, quote_string
from advisor.model.design import Design
from advisor.plan.layout import subnets
from advisor.plan.network.added_subnets import list_added_zones, list_model_subnets

_LOCAL: Final = re.compile(r"local\.([\w-]+)")
_FOR: Final = re.compile(r"\[\s*for\s")
_SLICE_END: Final = re.compile(r"(?s)(slice\(.+,\s*0\s*,\s*)\d+(\s*\))")
_LAST_NUMBER: Final = re.compile(r"(?s)((?:cidrsubnet|element)\(.+,\s*|.+\[)(\d+)(\s*[)\]])")
_SUBNET_OUTPUT: Final = re.compile(r"module\.[\w-]+\.(\w+_subnets)\b(?!\s*[\[.])")
_CONTROL_PLANE_INPUT: Final = "control_plane_subnet_ids"
_PER_ZONE_INPUTS: Final = ("_ipv6_prefixes", "external_nat_ip_ids")


def place_added_zones(
    configuration: Configuration, vpc: KnownCall, cluster: str, designs: tuple[Design, Design]
) -> Placement:
    """Return the edits that extend the module's lists. A list that is computed must follow them.

    Raises:
        NotEditableError: The change adds no AZ, or an input needs a value that only the owner has.
    """
    added, count = list_added_zones(*designs), len(designs[0].placement.zones)
    models = [subnet.cidr for subnet in list_model_subnets(designs[1], added)]
    new = [[s.cidr for s in subnets(designs[1]) if s.zone == zone] for zone in added]
    if not added or any(len(cidrs) != len(models) for cidrs in new):
        raise NotEditableError(NO_ARGUMENT)
    placement, growing = Placement(), []
    for name, old in vpc.inputs.items():
        if not isinstance(old, list) or len(old) != count:
            continue
        if name.endswith(_PER_ZONE_INPUTS):
            raise NotEditableError(f"{name} needs a value for the new AZ")
        source = _find_input(configuration, vpc, name)
        if source and _FOR.match(source.text):
            growing.append(name)
        elif name == "azs":
            placement.extend(_extend_list(configuration, vpc, name, added))
        elif name.endswith("_subnets") and old[-1] in models:
            cidrs = [each[models.index(old[-1])] for each in new]
            placement.extend(_extend_list(configuration, vpc, name, cidrs))
            growing.append(name)
    if not placement.edits:
        raise NotEditableError("an expression decides the subnets")
    # An assumed name is a placeholder, and may even be of another Region.
    is_assumed = bool(designs[0].origin.assumed_zones)
    if is_assumed and any(zone in edit.text for edit in placement.edits for zone in added):
        raise NotEditableError("the name of the new AZ is unknown")
    placement.extend(_pin_control_plane(configuration, cluster, growing, count))
    return placement


def _extend_list(
    configuration: Configuration, vpc: KnownCall, name: str, added: Sequence[str]
) -> Placement:
    old, source = vpc.inputs[name], _find_input(configuration, vpc, name)
    if source and (sliced := _SLICE_END.fullmatch(source.text)):
        return Placement([TextEdit(source.spot, f"{sliced[1]}{len(old) + len(added)}{sliced[2]}")])
    if source and (elements := source.list_elements()):
        texts = [_imitate_element(elements[-1].text, old[-1], value) for value in added]
        return Placement([source.append(texts)])
    with suppress(NotEditableError):
        return place_setting(configuration, Setting(vpc.address, (name,), [*old, *added]))
    return Placement()


def _find_input(configuration: Configuration, vpc: KnownCall, name: str) -> HclSource | None:
    source = open_source(configuration, configuration.locate(vpc.address)).get(name)
    while source and (local := _LOCAL.fullmatch(source.text)):
        source = _find_local(configuration, local[1])
    return source


def _find_local(configuration: Configuration, name: str) -> HclSource | None:
    """Return the value of a local, if only one of the owner's files defines that name."""
    files = (file for file in configuration.files.values() if file.editable)
    blocks = (HclSource.find_block(file.name, file.data, rb"locals\s*\{") for file in files)
    values = [value for block in blocks if block and (value := block.get(name))]
    return values[0] if len(values) == 1 else None


def _imitate_element(text: str, old: str, new: str) -> str:
    """Return an expression for ``new`` in the style of ``text``, which gives ``old``."""
    numbered = _LAST_NUMBER.fullmatch(text)
    if "/" not in new:  # an AZ: "${var.region}b", or data.aws_availability_zones.all.names[1]
        if text.endswith(f'}}{old[-1]}"'):
            return f'{text[:-2]}{new[-1]}"'
        distance = ord(new[-1]) - ord(old[-1])
    else:
        first, second = IPv4Network(old), IPv4Network(new)
        distance = (int(second[0]) - int(first[0])) // first.num_addresses
        if first.prefixlen != second.prefixlen or not text.startswith("cidrsubnet"):
            numbered = None
    if numbered is None:
        return quote_string(new)
    return f"{numbered[1]}{int(numbered[2]) + distance}{numbered[3]}"


def _pin_control_plane(
    configuration: Configuration, cluster: str, growing: Sequence[str], count: int
) -> Placement:
    """EKS rejects an update that gives the cluster a subnet in another AZ."""
    call = find_known_call(configuration, cluster)
    block = open_source(configuration, configuration.locate(call.address if call else cluster))
    inputs = block if call else block.get("vpc_config")
    own = inputs and inputs.get(_CONTROL_PLANE_INPUT)
    source = own or (inputs and inputs.get("subnet_ids"))
    if source is None or "slice(" in source.text:
        return Placement()
    pinned = _SUBNET_OUTPUT.sub(
        lambda output: f"slice({output[0]}, 0, {count})" if output[1] in growing else output[0],
        source.text,
    )
    if pinned == source.text:
        return Placement()
    if own or call is None:
        return Placement([TextEdit(source.spot, pinned)])
    call.require_release("19.0")
    value = HclExpression(pinned)
    return Placement([], [Addition(block, (_CONTROL_PLANE_INPUT,), value, as_blocks=False)])
