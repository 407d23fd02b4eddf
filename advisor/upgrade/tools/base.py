"""The interface between the upgrade planner and a provisioning tool."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.changes import Loss
from advisor.changes.guards import find_disk_losses
from advisor.changes.rollout_time import estimate_rollout_minutes
from advisor.formats.aws.default_ami import (
    FIRST_AL2023_DEFAULT,
    LAST_AL2_VERSION,
    is_default_ami_unknown,
)
from advisor.formats.exporting.cluster_steps.guards import require_erasing_consent
from advisor.formats.exporting.local_volumes import (
    describe_erased_volumes,
    list_groups_with_volumes,
)
from advisor.formats.input_files import InputFile
from advisor.formats.steps.step import Step
from advisor.formats.terraform.root_commands import TerraformRoot
from advisor.formats.yaml.merge import DocumentEdit, EditOperation
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.text import printable
from advisor.upgrade.addons import has_known_builds
from advisor.upgrade.evidence import Documents, Place
from advisor.upgrade.exported_addons import ExportedAddon, describe_exported_addon
from advisor.upgrade.inventory import (
    NODE_GROUP_KINDS,
    Component,
    ComponentKind,
    list_node_pools,
    list_unmanaged_addons,
    match_pool_name,
)
from advisor.upgrade.local_disks import mark_manual_groups
from advisor.upgrade.planning import Step as PlanStep
from advisor.upgrade.stages import (
    Stage,
    Variables,
)
from advisor.upgrade.version_path import UpgradeHop
from advisor.versions import parse_major_minor

MINOR_VERSION: Final = re.compile(r"(?<![\d.])1\.\d\d(?!\d)")
"""A Kubernetes minor version inside a longer text, such as an SSM parameter path."""

AL2023_AMI_TYPES: Final = {
    "AL2_x86_64": "AL2023_x86_64_STANDARD",
    "AL2_x86_64_GPU": "AL2023_x86_64_NVIDIA",
    "AL2_ARM_64": "AL2023_ARM_64_STANDARD",
}
"""The successor of each Amazon Linux 2 AMI type of the EKS API."""
REPLACE_DEFAULT_AMI: Final = (
    "It sets no AMI type, so it runs Amazon Linux 2, which has no AMI after Kubernetes 1.32. Add a "
    "group with Amazon Linux 2023, drain and remove this one, then plan again."
)
REPLACES_AL2: Final = (
    "The first step replaces it with an Amazon Linux 2023 group, and later steps roll its nodes."
)
REPLACES_AL2_AND_LIMITS_IMDS: Final = (
    f"{REPLACES_AL2} Without a launch template, pods on the new nodes cannot get the node role "
    "from IMDS."
)


@dataclass(frozen=True, slots=True)
class Deployment:
    """A running cluster on its way from minor version ``start`` to ``end``."""

    design: Design
    catalog: Catalog
    name: str
    """The name by which the tool knows the cluster."""
    start: str
    end: str
    documents: Documents = ()
    """The user's files or, for a design, what it exports."""
    has_files: bool = False
    """Whether the steps edit ``documents`` on disk. Otherwise, commands make all the changes."""
    files: Sequence[InputFile] = field(default=(), repr=False)
    """The input, if it is a directory or a Terraform configuration."""
    address: str = ""
    """The Terraform address of the cluster, if the input has several."""
    separate: tuple[Component, ...] = ()
    """The charts and NodePools that the tool's files do not install."""
    root: TerraformRoot = field(default_factory=TerraformRoot)
    aws_profile: str = ""
    exported_addons: Sequence[ExportedAddon] = ()
    """What the install script beside the input installs."""

    @property
    def region(self) -> str:
        """The cluster's Region; empty if the input does not set it."""
        is_known = not is_assumed(self.design.origin.assumed, "placement.region")
        return self.design.placement.region if is_known else ""

    @property
    def aws_options(self) -> tuple[str, ...]:
        """The AWS CLI options that select the account and any Region."""
        region = ("--region", self.region) if self.region else ()
        return (*region, "--profile", self.aws_profile) if self.aws_profile else region

    @property
    def outlives_al2(self) -> bool:
        """Whether the target version has no Amazon Linux 2 AMIs."""
        return parse_major_minor(self.end) > LAST_AL2_VERSION

    @property
    def outlives_default_ami(self) -> bool:
        """Whether a managed group without an AMI type runs Amazon Linux 2 and must be replaced."""
        return self.outlives_al2 and parse_major_minor(self.start) < FIRST_AL2023_DEFAULT

    @property
    def edits_al2(self) -> bool:
        """Whether the steps change Amazon Linux 2 groups in ``documents`` to Amazon Linux 2023."""
        return self.has_files and self.outlives_al2

    def is_al2_replaced_by(self, hop: UpgradeHop) -> bool:
        """Return whether Amazon Linux 2 groups must have been replaced at the end of ``hop``."""
        return self.outlives_al2 and (not hop.stop or parse_major_minor(hop.end) > LAST_AL2_VERSION)

    def has_known_builds(self, addon: str) -> bool:
        """Return whether the catalog has a build of an EKS add-on for every step."""
        return has_known_builds(addon, self.start, self.end, self.catalog)


@dataclass(frozen=True, slots=True)
class StepChange:
    """What one step does to the tool's configuration."""

    step: PlanStep
    before: Documents = ()
    after: Documents = ()
    files: Mapping[str, str] = field(default_factory=dict)
    """The path and new text of each file that holds ``after``; empty without files."""


class ToolUpgrade(ABC):
    """The upgrade procedure of one provisioning tool."""

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment

    @cached_property
    def inventory(self) -> tuple[Component, ...]:
        """The control plane, what the tool manages, and what else the cluster is known to run."""
        deployment, managed = self.deployment, list(self.list_components())
        charts = {each.name for each in managed if each.kind == ComponentKind.CHART}
        exported = {
            addon.name: describe_exported_addon(addon, deployment.start, deployment.end)
            for addon in deployment.exported_addons
            if addon.name not in charts
        }
        managed = [
            *(c for c in managed if c.kind != ComponentKind.ADDON or c.name not in exported),
            *exported.values(),
        ]
        design, names = deployment.design, {each.name for each in managed}
        separate = [
            each
            for each in deployment.separate
            if each.name not in names or each.kind == ComponentKind.NODE_POOL
        ]
        managed += separate
        names |= {each.name for each in separate}
        how = "Each step upgrades it by one minor version."
        node_pools = list_node_pools(design) if design.control_plane.managed else ()
        components = (
            Component(ComponentKind.CONTROL_PLANE, deployment.name, how, deployment.start),
            *managed,
            *node_pools,
            *list_unmanaged_addons(design, names, deployment.end, deployment.catalog),
        )
        if not self.disk_losses:
            return components
        actions = self.explain_forced_replacements()
        return tuple(mark_manual_groups(components, design, self.disk_losses, actions))

    @cached_property
    def disk_losses(self) -> Mapping[str, Loss]:
        """What replacing its nodes erases, by the design's name for a node group."""
        return find_disk_losses(self.deployment.design, self.deployment.catalog)

    def has_local_data(self, group: str) -> bool:
        """Return whether the steps must leave out the node group that the tool calls ``group``."""
        return match_pool_name(self.deployment.design, group) in self.disk_losses

    def explain_forced_replacements(self) -> Mapping[str, str]:
        """Say, by name, why a step replaces the nodes of a group although it has local data."""
        return {}

    def list_erased_groups(self) -> list[str]:
        """Return the design's node groups with local volumes that the steps cannot leave out."""
        design = self.deployment.design
        groups = [name for name in list_groups_with_volumes(design) if name in self.disk_losses]
        if not groups:
            return []
        named = (each.name for each in self.list_components() if each.kind in NODE_GROUP_KINDS)
        left_out = {match_pool_name(design, name) for name in named}
        left_out -= {match_pool_name(design, name) for name in self.explain_forced_replacements()}
        return [name for name in groups if name not in left_out]

    def require_consent_to_erase(self, step: PlanStep) -> list[Stage]:
        """Return the guard of a step that erases local volumes; none for other steps."""
        groups = self.list_erased_groups() if step.rung.nodes else []
        warnings = describe_erased_volumes(groups)
        return [Stage([require_erasing_consent()], warnings=warnings)] if groups else []

    def estimate_rollout_minutes(self, group: str) -> float:
        """Return how long it takes to replace the nodes of an EKS group; 0 if that is unknown."""
        design = self.deployment.design
        name = match_pool_name(design, group)
        pools = (pool for pool in design.nodes.pools if pool.name == name)
        return sum(estimate_rollout_minutes(pool, self.deployment.catalog) for pool in pools)

    @property
    def replaces_al2(self) -> bool:
        """Whether the steps replace all Amazon Linux 2 groups without editing YAML documents."""
        return False

    def plan_preparation(self) -> UpgradeHop | None:
        """Return the stop that must precede the first step, if there is one."""
        start = self.deployment.start
        behind = ", ".join(each.name for each in self.inventory if each.lags_behind(start))
        why = (
            f"Nodes must match the control plane before it is upgraded. These are behind: {behind}."
        )
        return UpgradeHop(start, start, why=why) if behind else None

    @abstractmethod
    def list_components(self) -> Iterable[Component]:
        """List the node groups, add-ons and charts that the tool manages."""

    def build_edits(
        self, documents: Documents, step: PlanStep, *, al2023: bool
    ) -> Iterable[DocumentEdit]:
        """List the edits that set the step's versions. ``al2023`` replaces Amazon Linux 2 too."""
        return ()

    def edit_files(self, steps: Sequence[PlanStep]) -> Iterable[Mapping[str, str]]:
        """List the text of the files after each step, for a tool whose files are not YAML.

        Raises:
            NotMergedError: the cluster's version cannot be edited.
        """
        return ()

    def list_risks(self, step: PlanStep) -> Iterable[str]:
        """List the effects of a step from ``edit_files`` that its diff does not show."""
        return ()

    @property
    def variables(self) -> Variables:
        """What the library functions of the steps read."""
        return {"REGION": self.deployment.region, "CLI_PROFILE": self.deployment.aws_profile}

    @abstractmethod
    def build_steps(self, change: StepChange) -> Iterable[Step | Stage]:
        """List what rolls out a step whose edits have been made.

        A ``Step`` outside any ``Stage`` runs on the workstation.
        """


def set_value(place: Place, value: Any) -> DocumentEdit:
    """Return the edit that sets the value at ``place``."""
    return DocumentEdit(EditOperation.SET, place, value)


def list_mappings(value: Any) -> Iterator[tuple[int, Mapping[str, Any]]]:
    """Yield the mappings in a list with their positions, or nothing if it is not a list."""
    items: Sequence[Any] = value if isinstance(value, list | tuple) else ()
    return ((i, each) for i, each in enumerate(items) if isinstance(each, Mapping))


def describe_custom_ami(kind: ComponentKind, name: str, change: str) -> Component:
    """Describe a node group whose AMI only the user can choose. ``change`` starts with a verb."""
    how = f"It uses a custom AMI. After each step, get an AMI for the new version and {change}."
    return Component(kind, name, how, manual=True)


def ask_for_ami_type(deployment: Deployment, group: str, setting: str) -> Iterator[Component]:
    """Yield the check for a managed group without an AMI type, if it may not survive the plan."""
    if deployment.outlives_al2 and is_default_ami_unknown(deployment.start):
        how = (
            f'Confirm the AMI type of node group "{printable(group)}" first. If it was created '
            "before Kubernetes 1.30, it runs Amazon Linux 2, which has no AMI after 1.32. Set "
            f"{setting} to the amiType from aws eks describe-nodegroup, then plan again."
        )
        name = f"AMI type of {group}"
        yield Component(ComponentKind.CONFIGURATION, name, how, manual=True, comes_first=True)
