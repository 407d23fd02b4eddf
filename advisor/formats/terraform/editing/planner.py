"""Decide for each design change which text to edit and what applying the edit does."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Final

from advisor.changes import EditFacts
from advisor.changes.edit_facts import record_ignored_field
from advisor.errors import AdvisorError
from advisor.formats.editing.manual_steps import SUBNETS, ZONES
from advisor.formats.import_result import ImportResult, ValueOrigin
from advisor.formats.terraform.editing.added_zones import place_added_zones
from advisor.formats.terraform.editing.arguments import (
    AUTO_SCALING_GROUP,
    CREATOR_ADMIN,
    NO_ARGUMENT,
    NODE_GROUP,
    NODE_GROUP_FIELD,
    ArgumentFinder,
    Setting,
)
from advisor.formats.terraform.editing.effects import Effect, find_argument_facts
from advisor.formats.terraform.editing.hcl_edits import HclSource, NotEditableError
from advisor.formats.terraform.editing.log_group import place_log_group
from advisor.formats.terraform.editing.module_inputs import (
    KnownCall,
    allows_version,
    find_known_call,
)
from advisor.formats.terraform.editing.placement import (
    Placement,
    ignore_changes,
    open_source,
    place_setting,
)
from advisor.formats.terraform.editing.version_pins import Configuration, Pin
from advisor.formats.terraform.hcl.values import SourceRange
from advisor.formats.terraform.hcl.writer import quote_string, to_identifier
from advisor.formats.terraform.module_model import EKS_MODULE, VPC_MODULE
from advisor.formats.terraform.references import split_address
from advisor.model import paths
from advisor.model.changes import apply_changes

_ADDONS: Final = {
    "addons.metrics_server": "metrics-server",
    "identity.pod_identity": "eks-pod-identity-agent",
}
"""The add-ons that work without an IAM role or settings."""
_VPC_MODULE_FIELDS: Final = {
    "network.nat.mode": Effect.UNKNOWN,
    "network.flow_logs": Effect.CREATES,
}
_ACCOUNT_STEPS: Final = {
    "account.id": "it belongs in allowed_account_ids of the provider",
    "account.tags": "they belong in default_tags of the provider and in each launch template",
    "account.permissions_boundary": "it belongs in permissions_boundary of every role",
}
"""No single argument decides these fields."""
_AL2023_PROVIDER: Final = "5.40"
"""Earlier AWS providers reject these AMI types (terraform-aws-modules/eks 20.5.3, CHANGELOG.md)."""
_AMI_FIELDS: Final = ("architecture", "image_family")
_DESIRED_SIZES: Final = ("desired_size", "desired_capacity")
_LOG_RETENTION: Final = "observability.log_retention_days"
_LOG_RETENTION_DAYS: Final = 30
"""As in the fix of OBS-005."""
_NEW_LOG_GROUP: Final = "If logging was enabled before, import the existing log group first"
_IGNORED: Final = "The argument is in ignore_changes. Change it with the AWS CLI or console."
_AUTH_MODE_NOTES: Final = {
    "API_AND_CONFIG_MAP": "It cannot be undone",
    "API": "It cannot be undone, and roles that only aws-auth lists lose their access",
}


@dataclass(slots=True)
class PlannedChange:
    """How one design change is written. Without a ``placement``, ``obstacle`` says why not."""

    effect: Effect = Effect.UNKNOWN
    note: str = ""
    """What else to know before applying it."""
    placement: Placement | None = None
    obstacle: str = ""
    setting: Setting | None = None
    """The argument that changes, if it is known."""
    facts: EditFacts = field(default_factory=EditFacts)
    unaided: tuple[str, EditFacts] | None = None
    """The note and facts without the edits that avoid a harm, if ``placement`` has such edits."""
    also_sets: tuple[str, ...] = ()
    """The other design fields that ``placement`` writes."""

    def drop_edit(self, obstacle: str) -> None:
        """Leave the change to the user, who then also has to avoid its harm."""
        self.placement, self.obstacle = None, obstacle
        self.note, self.facts = self.unaided or (self.note, self.facts)


class ChangePlanner:
    """Plans a set of changes without evaluating the edited files."""

    def __init__(
        self, configuration: Configuration, imported: ImportResult, changes: Mapping[str, Any]
    ) -> None:
        self._configuration, self._design, self._changes = configuration, imported.design, changes
        self.finder = ArgumentFinder(configuration, imported, changes)

    def plan(self, path: str) -> PlannedChange:
        """Return the plan for the change of one field."""
        planned = PlannedChange(self._find_effect_of_source(path))
        if path in _ACCOUNT_STEPS:
            return PlannedChange(obstacle=_ACCOUNT_STEPS[path])
        try:
            if path in _ADDONS or path in _VPC_MODULE_FIELDS or path == "identity.irsa":
                planned.effect = _VPC_MODULE_FIELDS.get(path, Effect.CREATES)
                planned.placement = self._place_new_resources(path, self._changes[path])
            elif path == ZONES:
                planned.placement, planned.also_sets = self._place_zones(), (SUBNETS,)
            else:
                self._plan_argument(path, planned)
        except NotEditableError as error:
            planned.obstacle = str(error)
        return planned

    def _find_effect_of_source(self, path: str) -> Effect:
        """Return the effect of changing the argument that a field was read from."""
        resource, reading = self.finder.find_resource(path), self.finder.readings.get(path)
        if resource is None or reading is None or reading.place is None:
            return Effect.UNKNOWN
        # An inferred field can depend on more than this argument, so "in place" is not certain.
        effect = find_argument_facts(resource.kind, reading.place[2:]).effect
        is_certain = reading.how is ValueOrigin.READ or effect is Effect.REPLACES_NODE_GROUP
        return effect if is_certain else Effect.UNKNOWN

    def _plan_argument(self, path: str, planned: PlannedChange) -> None:
        setting = planned.setting = self.finder.find_setting(path)
        kind = self._configuration.instances[setting.address].kind
        call = find_known_call(self._configuration, setting.address)
        facts = find_argument_facts(kind, setting.keys)
        planned.effect = facts.effect
        if facts.effect in (Effect.REPLACES_CLUSTER, Effect.REPLACES_NETWORK):
            raise NotEditableError("an edit would destroy the cluster")
        if self._is_ignored(setting, call):
            planned.effect, planned.facts = Effect.IGNORED, record_ignored_field(path, _IGNORED)
        planned.note = self._describe_caveat(path, setting, call)
        if str(setting.value).startswith("AL2023_"):
            self._require_provider(_AL2023_PROVIDER)
        alternatives = list(call.list_alternatives(kind, setting)) if call else []
        *preferred, last = alternatives or [setting]
        for each in preferred:
            try:
                planned.placement = self._place_exclusively(each)
                return
            except NotEditableError:
                continue
        placement = self._place_exclusively(last)
        if placement.additions and facts.provider:
            self._require_provider(facts.provider)
        if any(each.keys[-1] == CREATOR_ADMIN for each in placement.additions):
            # The state has true or false, depending on the provider release that wrote it, and a
            # difference replaces the cluster (hashicorp/terraform-provider-aws#38950, #38967).
            block = placement.additions[0].container
            placement.extend(ignore_changes(block, f"access_config[0].{CREATOR_ADMIN}"))
        if path == "control_plane.logs" and call is None:
            self._add_log_group(setting.address, placement, planned)
        planned.placement = placement

    def _add_log_group(self, cluster: str, placement: Placement, planned: PlannedChange) -> None:
        """Create the log group before EKS does, which would keep the first logs forever."""
        days = self._changes.get(_LOG_RETENTION, _LOG_RETENTION_DAYS)
        if days is None or self._design.control_plane.logs or self._has_log_retention():
            return
        with suppress(NotEditableError):
            placement.extend(place_log_group(self._configuration, cluster, days))
            planned.unaided, planned.note = (planned.note, planned.facts), _NEW_LOG_GROUP
            planned.also_sets = (_LOG_RETENTION,)

    def _place_exclusively(self, setting: Setting) -> Placement:
        """Place a setting, unless its literal also sets a field that is not meant to change."""
        placement = place_setting(self._configuration, setting)
        for edit in placement.edits:
            if others := self._unchanged_fields.get((edit.spot.file, edit.spot.start)):
                raise NotEditableError(f"the same literal also sets {others}")
        return placement

    @cached_property
    def _unchanged_fields(self) -> dict[tuple[str, int], str]:
        """The fields that must keep their value, by the file and offset of their literal."""
        return {
            (spot.file, spot.start): path
            for path, each in self.finder.readings.items()
            if each.how is ValueOrigin.READ
            and path not in self._changes
            and not self._shares_ami_type(path)
            and (spot := self._configuration.locate(*(each.place or ())[1:]))
        }

    def _shares_ami_type(self, path: str) -> bool:
        """One AMI type sets both the family and the architecture of a node group."""
        pool, _, name = path.rpartition(".")
        return name in _AMI_FIELDS and any(f"{pool}.{n}" in self._changes for n in _AMI_FIELDS)

    def _place_new_resources(self, path: str, new: Any) -> Placement:
        is_network = path in _VPC_MODULE_FIELDS
        owner = self.finder.find_resource("network.vpc_cidr") if is_network else self.finder.cluster
        if owner is None or not new:
            raise NotEditableError(NO_ARGUMENT)
        call = find_known_call(self._configuration, owner.address)
        if call is None and path in _ADDONS:
            return self._place_addon_resource(owner.address, _ADDONS[path])
        if call is None or call.package != (VPC_MODULE if is_network else EKS_MODULE):
            raise NotEditableError("resources must be added or removed")
        if is_network:
            settings = call.list_network_settings(path, new)
        elif path in _ADDONS:
            call.require_release("18.0")
            settings = [call.set_input(f"{{}}addons.{_ADDONS[path]}", {})]
        else:
            settings = [call.set_input("enable_irsa", True)]
        if not settings:
            raise NotEditableError(NO_ARGUMENT)
        placement = Placement()
        for each in settings:
            placement.extend(self._place_exclusively(each))
        return placement

    def _place_zones(self) -> Placement:
        owner, cluster = self.finder.find_resource("network.vpc_cidr"), self.finder.cluster
        call = find_known_call(self._configuration, owner.address) if owner else None
        if call is None or cluster is None or call.package != VPC_MODULE:
            raise NotEditableError("resources must be added or removed")
        changes = {path: new for path, new in self._changes.items() if path in (ZONES, SUBNETS)}
        try:
            designs = self._design, apply_changes(self._design, changes)
        except AdvisorError:  # a node group is still in an AZ that is removed
            raise NotEditableError(NO_ARGUMENT) from None
        return place_added_zones(self._configuration, call, cluster.address, designs)

    def _place_addon_resource(self, cluster: str, addon: str) -> Placement:
        block = open_source(self._configuration, self._configuration.locate(cluster))
        name, identifier = split_address(cluster)[1], to_identifier(addon)
        address = f"{cluster.removesuffix(name)}aws_eks_addon.{identifier}"
        is_taken = any(each.startswith(address) for each in self._configuration.instances)
        if is_taken or name.endswith("]") or not block.text.startswith("resource"):
            raise NotEditableError("resources must be added")
        arguments = {"cluster_name": f"{name}.name", "addon_name": quote_string(addon)}
        return Placement(
            [block.append_block(f'resource "aws_eks_addon" "{identifier}"', arguments)]
        )

    def _is_ignored(self, setting: Setting, call: KnownCall | None) -> bool:
        """Return whether ``ignore_changes`` keeps Terraform from applying a setting."""
        if call is not None:
            return setting.keys[-1] in _DESIRED_SIZES
        return self._configuration.ignores_changes(Pin((setting.address, *setting.keys), None))

    def _describe_caveat(self, path: str, setting: Setting, call: KnownCall | None) -> str:
        new = self._changes[path]
        if path == "control_plane.logs" and call is None and not self._has_log_retention():
            return "EKS creates the log group without a retention period, so set one afterwards"
        if path == "identity.eks_auth_mode":
            return _AUTH_MODE_NOTES.get(new, "")
        if path == "kubernetes.version" and self._nodes_follow_version(setting, call):
            return "Managed node groups that use this version follow in a rolling update"
        match = NODE_GROUP_FIELD.fullmatch(path)
        if match and match[2] == "min" and new > paths.get(self._design, f"{match[1]}.desired"):
            kind = self._configuration.instances[setting.address].kind
            name = _DESIRED_SIZES[kind == AUTO_SCALING_GROUP]
            desired = Setting(setting.address, (*setting.keys[:-1], name), new)
            if kind == NODE_GROUP and self._is_ignored(desired, call):
                return f"Scale the group to {new} nodes first, because EKS rejects a higher minimum"
        return ""

    def _has_log_retention(self) -> bool:
        group = self.finder.find_resource(_LOG_RETENTION)
        return group is not None and group.kind == "aws_cloudwatch_log_group"

    def _nodes_follow_version(self, setting: Setting, call: KnownCall | None) -> bool:
        locate = self._configuration.locate
        groups = [e.address for e in self._configuration.instances.values() if e.kind == NODE_GROUP]
        if call is not None and any(each.startswith(f"{call.address}.") for each in groups):
            return allows_version(call.version, "18.0")
        spot: SourceRange | None = locate(setting.address, "version")
        return spot is not None and any(locate(each, "version") == spot for each in groups)

    def _require_provider(self, version: str) -> None:
        if not all(allows_version(each, version) for each in self._provider_constraints):
            raise NotEditableError(f"the AWS provider needs an upgrade to {version} or later")

    @cached_property
    def _provider_constraints(self) -> list[str]:
        found = []
        for file in self._configuration.files.values():
            source = HclSource.find_block(file.name, file.data, rb"terraform\s*\{")
            for name in ("required_providers", "aws"):
                source = source and source.get(name)
            if source:
                found.append((source.get("version") or source).text.strip('"'))
        return found
