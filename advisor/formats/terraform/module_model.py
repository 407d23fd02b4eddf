"""The interface between the evaluator and the built-in models of public modules.

A model stands in for a module that is not downloaded. It takes a ``ModuleCall`` and returns an
``ExpandedModule``. Any input, or any part of one, may be unknown.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from advisor.formats.terraform.hcl.values import HclValue, refer_to

EKS_MODULE: Final = "terraform-aws-modules/eks"
VPC_MODULE: Final = "terraform-aws-modules/vpc"

_REGISTRY_SOURCE: Final = re.compile(
    r"(?:registry\.(?:terraform\.io|opentofu\.org)/)?(?P<owner>[\w-]+)/(?P<name>[\w-]+)/aws"
    r"(?://(?P<path>.*))?"
)
_GIT_SOURCE: Final = re.compile(
    r"(?:git::)?(?:https://|ssh://)?(?:git@)?github\.com[/:]"
    r"(?P<owner>[\w-]+)/terraform-aws-(?P<name>[\w-]+)(?:\.git)?/?"
    r"(?://(?P<path>[^?]*))?(?:\?.*)?"
)
_FORK_SOURCE: Final = re.compile(
    r"(?:git::|git@|github\.com/)[^?]*/terraform-aws-(?P<name>eks)(?:\.git)?/?"
    r"(?://(?P<path>[^?]*))?(?:\?.*)?"
)
_FORKED_VERSIONS: Final = {"eks": range(17, 22)}
"""The tags that mark a fork. An unrelated module of the same name rarely gets this far."""
_GIT_TAG: Final = re.compile(r"[?&]ref=(?:tags/)?(v?\d+\.[\d.]+)(?:&|$)")
_CONSTRAINT: Final = re.compile(r"\s*(~>|<=|>=|!=|[=<>])?\s*v?(\d+)((?:\.\d+)*)")


class ModuleSource(NamedTuple):
    """A public module, whether it is called from the registry or from GitHub."""

    package: str
    """The namespace and name in the registry: ``terraform-aws-modules/eks``."""
    submodule: str
    """The folder after ``//``, such as ``modules/karpenter``; "" for the main module."""
    version: str
    """The version constraint or Git tag; "" if there is none."""
    has_other_ref: bool = False
    """Whether a Git commit or branch selects the version."""
    is_fork: bool = False
    """Whether only its name and version tag suggest that it is a copy of ``package``."""

    @property
    def major(self) -> int | None:
        """The highest major version that the constraint allows, or None if it has no limit."""
        limits = []
        for match in filter(None, map(_CONSTRAINT.match, self.version.split(","))):
            operator, major, rest = match[1] or "=", int(match[2]), match[3]
            if operator == "<":
                limits.append(major if rest.strip(".0") else major - 1)
            elif operator in ("=", "<=") or (operator == "~>" and rest):
                limits.append(major)
        return min(limits, default=None)

    @property
    def highest_minor(self) -> float:
        """The highest minor version of ``major`` that the constraint allows; can be infinite."""
        for match in filter(None, map(_CONSTRAINT.match, self.version.split(","))):
            operator, parts = match[1] or "=", match[3].split(".")[1:]
            if (operator in ("=", "<=") and parts) or (operator == "~>" and len(parts) > 1):
                return int(parts[0])
        return math.inf

    @property
    def lowest_major(self) -> int:
        """The lowest major version that the constraint allows."""
        matches = filter(None, map(_CONSTRAINT.match, self.version.split(",")))
        return max(
            (int(each[2]) for each in matches if each[1] not in ("<", "<=", "!=")), default=0
        )


def parse_module_source(source: str, version: str) -> ModuleSource | None:
    """Recognize the ``source`` of a public AWS module; return None for any other."""
    if fork := _parse_fork_source(source):
        return fork
    match = _GIT_SOURCE.fullmatch(source) or _REGISTRY_SOURCE.fullmatch(source)
    if match is None:
        return None
    tag = _GIT_TAG.search(source)
    package = f"{match['owner']}/{match['name']}".lower()
    path, has_other_ref = (match["path"] or "").strip("./"), "ref=" in source and not tag
    return ModuleSource(package, path, tag[1] if tag else version, has_other_ref)


def _parse_fork_source(source: str) -> ModuleSource | None:
    match, tag = _FORK_SOURCE.fullmatch(source), _GIT_TAG.search(source)
    if match is None or tag is None or "terraform-aws-modules/" in source.lower():
        return None
    path = (match["path"] or "").strip("./")
    fork = ModuleSource(f"terraform-aws-modules/{match['name']}", path, tag[1], is_fork=True)
    return fork if fork.major in _FORKED_VERSIONS[match["name"]] else None


@dataclass(frozen=True, slots=True)
class ModuleCall:
    """One instance of a ``module`` block."""

    source: ModuleSource
    inputs: Mapping[str, HclValue]
    """The arguments as written, without type conversion. Null arguments are left out."""
    prefix: str
    """What precedes the addresses of its resources: ``module.eks.``."""
    region: HclValue
    """The region of its AWS provider."""
    null_inputs: frozenset[str] = frozenset()
    """The arguments that are set to null, which turns most defaults off."""

    def refer_to(self, address: str, attribute: str = "id") -> HclValue:
        """Return an attribute of one of the module's resources: ``aws_vpc.this[0]``."""
        return refer_to(self.prefix + address, attribute)


@dataclass(frozen=True, slots=True)
class ModuleResource:
    """A resource instance that a module creates."""

    address: str
    """Relative to the module: ``module.fargate_profile["web"].aws_eks_fargate_profile.this[0]``."""
    values: Mapping[str, Any]
    """Arguments as ``HclValue`` or plain data. Mappings are nested blocks, and None is unset."""
    depends_on_unknown: HclValue | None = None
    """The unknown value that decides how many instances exist, if any. There may be none."""
    depends_on: tuple[str, ...] = ()
    """The resources and modules that are created first, relative to its own module."""


@dataclass(frozen=True, slots=True)
class ExpandedModule:
    """The resources and outputs of one module call."""

    resources: tuple[ModuleResource, ...] = ()
    outputs: Mapping[str, Any] = field(default_factory=dict)
    """Outputs as ``HclValue`` or plain data. Those that are left out are unknown."""
