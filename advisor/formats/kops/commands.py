"""The kops commands that apply manifests (1.37: cmd/kops/replace.go and reconcile_cluster.go)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.exporting.shell import format_option, quote_shell_word
from advisor.formats.exporting.steps import name_command
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command

FIRST_WITH_PRUNE: Final = (1, 29)
FIRST_WITH_RECONCILE: Final = (1, 31)
REVIEW_PREVIEW: Final = (
    "Review that preview. kops then replaces the outdated instances, the control plane first and "
    "one instance group at a time. It drains each node, and stops if the cluster does not validate:"
)


class KopsCluster(NamedTuple):
    """A cluster in a state store."""

    name: str
    state_store: str = ""
    """Empty if KOPS_STATE_STORE supplies it."""

    def run(self, command: str, options: str = "") -> Command:
        """Return a kops command for this cluster. Both arguments are already quoted."""
        target = f"--name {quote_shell_word(self.name)}{format_option('state', self.state_store)}"
        return Command(f"kops {command} {target} {options}".rstrip())

    def replace(self, files: Iterable[str], *, adds_groups: bool = False) -> Command:
        """Return the command that stores manifests, given as shell words."""
        sources = " ".join(f"-f {file}" for file in files)
        options = sources + format_option("state", self.state_store)
        command = f"kops replace {options}{' --force' * adds_groups}"
        return name_command("Store the manifests", f"kops replace {sources}", command)

    def preview(self) -> Command:
        """Return the command that lists what would change in AWS."""
        return name_command(
            "Preview the changes", "kops update cluster", self.run("update cluster")
        )

    def apply(self, release: tuple[int, int], groups: str = "") -> list[Command]:
        """Return the commands that update AWS and replace the outdated instances.

        ``groups`` is a shell word that limits the instance groups to replace.
        """
        reconciles = release >= FIRST_WITH_RECONCILE and not groups
        main = f"kops {'reconcile' if reconciles else 'rolling-update'} cluster --yes"
        title = "Update AWS and replace the outdated instances"
        return [name_command(title, main, each) for each in self._list_updates(release, groups)]

    def _list_updates(self, release: tuple[int, int], groups: str) -> list[Command]:
        update = self.run("update cluster", "--yes")
        only = f"--instance-group {groups} " if groups else ""
        roll = self.run("rolling-update cluster", f"{only}--yes")
        if release < FIRST_WITH_RECONCILE:
            prune = self.run("update cluster", "--yes --prune")
            return [update, roll, prune] if release >= FIRST_WITH_PRUNE else [update, roll]
        if not groups:
            # Otherwise, autoscaled nodes could start with a kubelet newer than the API server.
            return [self.run("reconcile cluster", "--yes")]
        # kops reconcile cannot leave out a group. These are its stages.
        roles = "--instance-group-roles control-plane,apiserver --yes"
        first = [self.run("update cluster", roles), self.run("rolling-update cluster", roles)]
        return [*first, update, roll]

    def validate(self, minutes: int = 15) -> Command:
        """Return the command that waits until the cluster is healthy."""
        command = self.run("validate cluster", f"--wait {minutes}m")
        return name_command("Wait until the cluster is healthy", "kops validate cluster", command)


def find_state_store(documents: Sequence[Mapping[str, Any]], name: str) -> str:
    """Return the state store that the manifests name; empty if they do not."""
    cluster = next((each for each in documents if each.get("kind") == "Cluster"), None)
    base, _, last = str(get_nested(cluster, "spec", "configBase")).rpartition("/")
    return base if last == name else ""


def index_instance_groups(documents: Sequence[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return the spec of each instance group by name."""
    return {
        str(get_nested(each, "metadata", "name")): each.get("spec") or {}
        for each in documents
        if each.get("kind") == "InstanceGroup"
    }
