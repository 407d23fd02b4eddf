"""The kops commands that apply manifests (1.37: cmd/kops)."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import PurePath
from typing import Final, NamedTuple

from advisor.formats.exporting.cluster_steps.capacity import CAPACITY
from advisor.formats.kops.ami_pins import PIN_SCRIPT
from advisor.formats.kops.capabilities import count_dedicated_api_servers
from advisor.formats.kops.draft import KopsExportContext, get_state_store_url
from advisor.formats.steps.calls import Call, Word, call_function, call_program
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Step
from advisor.model.design import Design

KOPS: Final = Library("advisor.formats.kops.planner", "kops.sh", (CAPACITY,))
FIRST_WITH_PRUNE: Final = (1, 29)
_FIRST_WITH_UPDATE_BY_ROLE: Final = (1, 31)
KEEP_AMIS: Final = "Keep the running AMIs"


class KopsCluster(NamedTuple):
    """A cluster in a state store."""

    name: str
    state_store: str = ""
    """Empty if KOPS_STATE_STORE supplies it."""

    @classmethod
    def from_export(cls, draft: KopsExportContext) -> KopsCluster:
        """Return an exported cluster, for commands that work without any variable."""
        return cls(draft.cluster, get_state_store_url(draft.design))

    @property
    def _state_options(self) -> tuple[str, ...]:
        return ("--state", self.state_store) if self.state_store else ()

    @property
    def selector(self) -> tuple[str, ...]:
        """The options that select the cluster."""
        return "--name", self.name, *self._state_options

    def call(self, command: str, *options: Word) -> Call:
        """Return a kops command, such as ``update cluster``, for this cluster."""
        return call_program("kops", *command.split(), *self.selector, *options)

    def call_function(self, name: str, *words: Word) -> Call:
        """Return the call of a function of ``KOPS``, whose last arguments select the cluster."""
        return call_function(KOPS, name, *words, *self.selector)

    def log_in(self) -> Call:
        """Return the command that writes admin credentials to the kubeconfig."""
        return self.call("export kubeconfig --admin")

    def compare_release(self) -> Call:
        """Return the call that warns if another kops release last updated the cluster."""
        return self.call_function("warn_of_other_kops")

    def replace(self, files: Iterable[Word], *, adds_groups: bool = False) -> Step:
        """Return the step that stores manifests. With ``adds_groups``, it also adds a cluster."""
        main = call_program("kops", "replace", *(word for file in files for word in ("-f", file)))
        force = ["--force"] if adds_groups else []
        call = main.extend(*self._state_options, *force)
        return Step("Store the manifests", [call], main.extend(*force).format())

    def preview(self) -> Step:
        """Return the step that lists what would change in AWS."""
        return Step("Preview the changes", [self.call("update cluster")], "kops update cluster")

    def roll(self, groups: Word = "") -> Call:
        """Return the command that replaces the outdated instances. ``groups`` has commas."""
        only = ("--instance-group", groups) if groups else ()
        return self.call("rolling-update cluster", *only, "--yes")

    def apply(self, release: tuple[int, int], groups: Word = "") -> Step:
        """Return the step that updates AWS and runs ``roll``, for the control plane first.

        ``kops reconcile`` does this in one command, but it terminates a node whose drain has
        failed, and no option changes that. ``kops rolling-update`` keeps the node and fails.
        """
        calls = []
        if release >= _FIRST_WITH_UPDATE_BY_ROLE:
            # Otherwise, autoscaled nodes could start with a kubelet newer than the API server.
            options = ("--instance-group-roles", "control-plane,apiserver", "--yes")
            calls.append(self.call("update cluster", *options))
            calls.append(self.call("rolling-update cluster", *options))
        calls += [self.call("update cluster", "--yes"), self.roll(groups)]
        title = "Update AWS and replace the outdated instances"
        return Step(title, calls, "kops rolling-update cluster --yes")

    def prune(self) -> Step:
        """Return the step that deletes what only the old instances used. They must all be gone."""
        call = self.call("update cluster", "--yes", "--prune")
        return Step(
            "Delete old AWS resources and security group rules",
            [call],
            "kops update cluster --yes --prune",
        )

    def validate(self, minutes: int = 15) -> Step:
        """Return the step that waits until the cluster is healthy."""
        call = self.call("validate cluster", "--wait", f"{minutes}m")
        return Step("Wait until the cluster is healthy", [call], "kops validate cluster")


def build_environment(design: Design) -> dict[str, str]:
    """Return the variables that kops reads for an exported cluster."""
    environment = {"KOPS_STATE_STORE": get_state_store_url(design)}
    if count_dedicated_api_servers(design):
        environment["KOPS_FEATURE_FLAGS"] = "APIServerNodes"
    return environment


def pin_amis_if_exported(manifest: str, *, refresh: bool = False) -> Step:
    """Return the step that runs the script beside ``manifest``, if that is part of an export."""
    title, script = KEEP_AMIS, call_program(f"{PurePath(manifest).parent}/{PIN_SCRIPT}")
    if refresh:
        title, script = "Take the latest AMIs", script.extend("--refresh")
    call = call_function(KOPS, "run_if_exported", *script.words)
    return Step(f"{title}, in an exported folder", [call], script.format())
