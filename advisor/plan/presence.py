"""Whether an input installs the software that a verdict counts on."""

from __future__ import annotations

from enum import StrEnum
from typing import Final

from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.vocabulary import Cni, Tool

SOFTWARE_FIELD: Final = "origin.declared.software"
"""It is assumed if a part of the input that was not read can install more."""
ENI_CONFIGS: Final = "eni-configs"
"""The entry in that field for ENIConfigs that objects or the CNI's chart create."""


class Presence(StrEnum):
    """What the input shows of a controller or a plugin."""

    INSTALLED = "installed"
    NOT_INSTALLED = "not_installed"
    """The input was read in full and lacks it. It may still be installed elsewhere."""
    UNKNOWN = "unknown"


def shows_all_software(design: Design) -> bool:
    """Return whether all that the input installs was read. AWS shows no Helm releases."""
    if design.origin.running:
        return False
    return not is_stand_in(design, "origin.declared.complete", SOFTWARE_FIELD)


def classify_missing_software(design: Design) -> Presence:
    """Return what follows if the input has no sign of a piece of software."""
    return Presence.NOT_INSTALLED if shows_all_software(design) else Presence.UNKNOWN


def lacks_eni_configs(design: Design) -> bool:
    """Return whether imported files enable custom networking, and show no ENIConfig for it."""
    network, declared = design.network, design.origin.declared
    if not (is_imported(design) and network.custom_networking and network.cni is Cni.AMAZON_VPC):
        return False
    if design.origin.running or design.provisioner.tool is Tool.CAPA:
        return False  # AWS shows no objects, and Cluster API creates them for its pod subnets
    for addon in declared.addons:
        may_create = addon.values is None or any(e.startswith("eniConfig.") for e in addon.values)
        if addon.name == "vpc-cni" and may_create:
            return False
    return ENI_CONFIGS not in (declared.software or ())
