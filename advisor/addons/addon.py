"""An add-on as resolved for one design and export target."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, NamedTuple

from advisor.addons.footprint import AddonPods
from advisor.addons.protections import Protections
from advisor.addons.target import Credentials

Manifest = dict[str, Any]
KubectlArguments = tuple[str, ...]


class Removal(StrEnum):
    """What the install script does with an add-on that the design no longer has."""

    UNINSTALL = "uninstall"
    """Delete its objects and its Helm release."""
    RELEASE = "release"
    """Delete only its Helm release."""
    STOP = "stop"
    """Delete only its workloads, because the release would take the user's objects with it."""
    MANUAL = "manual"
    """Only name it, because running pods or nodes depend on it."""


class Chart(NamedTuple):
    """A Helm chart at a pinned version."""

    repository: str
    """An ``https://`` chart repository or an ``oci://`` registry path, without the chart's name."""
    name: str
    version: str
    server_side: bool = False
    """Whether to apply the rendered chart server-side, because it is too large for a release."""


class GeneratedSecret(NamedTuple):
    """A Secret with one random key, created once and never written to a file."""

    name: str
    key: str
    template: str
    """The key's value, in which ``${RANDOM}`` stands for the random bytes in hexadecimal."""
    random_bytes: int


class Bucket(NamedTuple):
    """An S3 bucket that must exist before the add-on starts."""

    name: str
    region: str


class ManualStep(NamedTuple):
    """Work that a design field asks for and that no exported file does."""

    field: str
    text: str


@dataclass(frozen=True, slots=True)
class Addon:
    """One step of the installation.

    The order within the step is: ``before``, ``secrets``, ``urls``, ``prepare``, the chart or
    ``gitops``, ``ready``, ``after``, ``finish``. kubectl commands run in the add-on's namespace.
    Any text may contain placeholders such as ``${VPC_ID}``.
    """

    name: str
    """Also the name of the Helm release."""
    title: str
    namespace: str
    native: bool
    """Whether the target installs the software itself. If so, there is no chart."""
    bootstrap: bool
    """Whether the install script owns the add-on even if the design uses GitOps."""
    depends_on: tuple[str, ...]
    chart: Chart | None
    values: Mapping[str, Any]
    gitops: tuple[Manifest, ...]
    """The objects with which the GitOps controller installs the chart. If set, Helm is not run."""
    unsupported: str | None
    """Why the add-on cannot be installed, such as no known chart for the Kubernetes version."""
    eks_configuration: Mapping[str, Any]
    """The ``configurationValues`` to use if the target installs it as an EKS add-on."""
    service_account: str | None
    credentials: Credentials | None
    """How the service account gets IAM permissions, or None if it needs none."""
    managed_policies: tuple[str, ...]
    statements: tuple[Mapping[str, Any], ...]
    endpoints: tuple[str, ...]
    """The VPC endpoints that the add-on needs if the nodes have no internet egress."""
    buckets: tuple[Bucket, ...]
    aws_resources: Mapping[str, Manifest]
    """CloudFormation resources by logical ID, for the stack that the install script deploys."""
    before: tuple[Manifest, ...]
    secrets: tuple[GeneratedSecret, ...]
    urls: tuple[str, ...]
    """Pinned upstream manifests, to apply server-side."""
    prepare: tuple[KubectlArguments, ...]
    ready: tuple[KubectlArguments, ...]
    after: tuple[Manifest, ...]
    finish: tuple[KubectlArguments, ...]
    examples: tuple[Manifest, ...]
    """Manifests that show how to use the add-on. Only the smoke test applies them."""
    address: KubectlArguments
    """The arguments that print the DNS name of the load balancer that this add-on creates."""
    removal: Removal
    pods: tuple[AddonPods, ...]
    delivers: tuple[str, ...]
    """Paths of the design fields that the add-on puts into effect."""
    manual_steps: tuple[ManualStep, ...]
    placeholders: frozenset[str]
    """Names of the placeholders that the add-on uses, such as ``VPC_ID``."""

    @property
    def is_manual(self) -> bool:
        """Whether it only describes manual steps, and the export installs nothing for it."""
        parts = self.native, self.chart, self.urls, self.before, self.after, self.aws_resources
        return bool(self.manual_steps) and not any(parts)

    @property
    def runs_on_every_node(self) -> bool:
        """Whether it only has DaemonSets, so that node credentials mean the workers' role."""
        return bool(self.pods) and all(each.daemonset for each in self.pods)


@dataclass(frozen=True, slots=True)
class Installation:
    """The add-ons of a design in installation order."""

    addons: tuple[Addon, ...]
    missing_answers: Mapping[str, str]
    """The design field to set for each placeholder that stands for a missing answer."""
    protections: Protections = field(default_factory=Protections)

    def get(self, name: str) -> Addon | None:
        """Return the add-on called ``name``, or None if the design does not use it."""
        return next((addon for addon in self.addons if addon.name == name), None)

    @property
    def unsupported_titles(self) -> tuple[str, ...]:
        """The add-ons that cannot be installed."""
        return tuple(addon.title for addon in self.addons if addon.unsupported)

    @property
    def manual_steps(self) -> tuple[ManualStep, ...]:
        """The manual steps of all add-ons."""
        return tuple(step for addon in self.addons for step in addon.manual_steps)

    @property
    def placeholders(self) -> frozenset[str]:
        """Names of the placeholders that any add-on uses."""
        return frozenset(name for addon in self.addons for name in addon.placeholders)
