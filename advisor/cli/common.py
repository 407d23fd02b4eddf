"""Turn the options that commands share into a context and loaded clusters.

This is where the command line supplies the home directory, the environment and standard input.
"""

from __future__ import annotations

import os
import shlex
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import wraps
from typing import TYPE_CHECKING, Any

from advisor import api
from advisor.actions.input_spec import (
    AT,
    COMPLIANCE,
    ENVIRONMENT,
    INPUTS_BY_USE_CASE,
    PROFILE,
    RULES,
    VAR_FILES,
    WORKSPACE,
    InputValues,
)
from advisor.cli.options import INPUT_PREFIX, Callback, create_input_option
from advisor.cli.output import detect_screen, print_error, print_status, show_progress

if TYPE_CHECKING:
    from advisor.actions.loading.cluster import UnreadableCluster
    from advisor.actions.loading.manifests import Manifests
    from advisor.formats.input_files import InputFile
    from advisor.inputs import InputOptions, ResolvedInput


@dataclass(frozen=True)
class CommonOptions(InputValues):
    """The inputs that a command was given."""

    streams: dict[str, InputFile] = field(default_factory=dict, repr=False)
    """The variables files that were pipes, for all inputs of the command."""

    def open_context(self, *, quiet: bool = False, allow_broken_rules: bool = False) -> api.Context:
        """Create the user's context and, unless ``quiet``, warn about invalid settings."""
        from advisor import resources
        from advisor.store.files import get_data_folder

        resources.kept_in = get_data_folder() / "cache"
        context = api.Context.create(
            at=self.at,
            rules=self.rules,
            profile=self.profile,
            environment=self.environment,
            tool_version=self.tool_version,
            compliance=self.compliance,
            home=get_data_folder(),
            allow_broken_rules=allow_broken_rules,
            project=os.curdir,
        )
        if not quiet:
            for warning in context.warnings:
                print_status(f"Warning: {warning}")
        return context

    def list_rule_options(self) -> list[str]:
        """Return the options that another command needs to get the same findings."""
        return self.list_options(RULES, PROFILE, ENVIRONMENT, COMPLIANCE, AT)

    def input_options(self, source_format: str | None = None) -> InputOptions:
        """Return the options for resolving inputs."""
        from advisor.inputs import InputOptions

        return InputOptions(
            var_files=self.var_files,
            workspace=self.workspace or "",
            region=self.region or "",
            environment=os.environ,
            cluster=self.cluster or "",
            format=source_format or "",
            stdin=sys.stdin.buffer,
            progress=show_progress,
            streams=self.streams,
        )

    def protect_inputs(self, output: str | None, references: Sequence[str], *files: str) -> None:
        """Reject an ``-o`` that names a file of the clusters, of an option or among ``files``."""
        if output is None or output == "-":
            return
        from pathlib import Path

        from advisor.inputs.overlap import reject_output_over_input

        others = (*self.manifests, *self.rules, *files)
        reject_output_over_input(Path(output), references, others, self.input_options())

    def list_value_options(self) -> list[str]:
        """Return the options that another command needs to read the same variable values."""
        return self.list_options(VAR_FILES, WORKSPACE)

    def read_all(
        self, parts: Sequence[ResolvedInput], context: api.Context, manifests: Manifests | None
    ) -> tuple[list[api.Cluster], list[UnreadableCluster]]:
        """Read and evaluate the clusters of one input. Raises only if none can be read."""
        from advisor.actions.loading.cluster import UnreadableCluster
        from advisor.actions.loading.load import add_manifests, read_each_cluster

        clusters, failures = [], []
        for outcome in read_each_cluster(parts, context, self.input_options()):
            if isinstance(outcome, UnreadableCluster):
                failures.append(outcome)
            else:
                clusters.append(add_manifests(outcome, manifests))
                _ = clusters[-1].evaluation  # while the progress line still names the cluster
        if not clusters:
            for failure in failures[:-1]:
                print_error(failure.error)
            raise failures[-1].error
        return clusters, failures

    def load(
        self,
        reference: str,
        *,
        for_sizing: bool = False,
        for_writing: bool = False,
        needs_objects: bool = True,
        prefers_design: bool = False,
        export_to: str | None = None,
    ) -> api.Cluster:
        """Load one cluster with the workload of ``--load``, and report what was read.

        Args:
            prefers_design: Whether an exported folder stands for its design, or for its files.
            export_to: Where the cluster is about to be exported.
        """
        from advisor.actions.loading.load import add_manifests, load_design_or_files, load_reference

        manifests = self.read_manifests(
            [reference], for_sizing=for_sizing, needs_objects=needs_objects
        )
        load = load_design_or_files if prefers_design else load_reference
        context, options = self.open_context(), self.input_options()
        cluster = load(reference, context, options, for_writing=for_writing)
        report_input(cluster.without_manifests.input)
        cluster = add_manifests(cluster, manifests, for_sizing=for_sizing)
        report_loading(cluster.omit_pending_export(export_to) if export_to else cluster)
        return cluster

    def read_manifests(
        self, references: Sequence[str], *, for_sizing: bool = False, needs_objects: bool = True
    ) -> Manifests | None:
        """Read the files of ``--load`` and report their size; None if the option was not used."""
        if not self.manifests:
            return None
        from advisor.actions.loading.manifests import read_manifests
        from advisor.report.wording.scheduling import describe_loaded_workload

        if "-" in references and "-" in self.manifests:
            raise api.AdvisorError("Cannot read both DESIGN and --load from standard input.")
        found = read_manifests(self.manifests, sys.stdin.buffer, needs_objects=needs_objects)
        if found.workload.workloads and not (for_sizing and found.workload.doubts):
            print_status(describe_loaded_workload(found.workload, for_sizing=for_sizing))
        return found

    def load_several(
        self, references: Sequence[str], *, one_each: bool = False
    ) -> list[api.Cluster]:
        """Load all clusters of the inputs, or one of each, and report the files that were used."""
        from advisor.actions.loading.load import (
            add_manifests,
            load_for_comparison,
            load_one_per_input,
        )

        manifests = self.read_manifests(references)
        load = load_one_per_input if one_each else load_for_comparison
        clusters = load(references, self.open_context(), self.input_options(), self.clusters)
        report_input(*(cluster.without_manifests.input for cluster in clusters))
        clusters = [add_manifests(cluster, manifests) for cluster in clusters]
        report_loading(*clusters)
        return clusters

    def load_live(
        self,
        reference: str,
        region: str | None,
        aws_profile: str | None,
        *,
        for_sizing: bool = False,
    ) -> api.Cluster:
        """Read a running cluster from AWS, showing progress on a terminal."""
        from advisor.actions.import_ import import_live
        from advisor.actions.loading.load import add_manifests

        if self.var_files or self.cluster:
            raise api.AdvisorError("Cannot combine --live with --var-file or --cluster.")
        if self.workspace:
            raise api.AdvisorError("Cannot combine --live with --workspace.")
        context = self.open_context()
        manifests = self.read_manifests((), for_sizing=for_sizing, needs_objects=False)
        try:
            cluster = import_live(
                reference,
                context,
                region=region,
                aws_profile=aws_profile,
                progress=lambda subject: show_progress(f"Reading from AWS: {subject}"),
            )
        except KeyboardInterrupt:
            show_progress("")
            print_status("Nothing was saved.")
            raise
        finally:
            show_progress("")
        return add_manifests(cluster, manifests, for_sizing=for_sizing)


def common_options(*options: Callable[[Callback], Callback]) -> Callable[[Callback], Callback]:
    """Add shared options to a command, which receives them as one ``common`` argument."""

    def decorate(command: Callback) -> Callback:
        @wraps(command)
        def collect(*args: Any, **values: Any) -> Any:
            _undo_interrupted_edit()
            _undo_interrupted_folders()
            names = [name for name in values if name.startswith(INPUT_PREFIX)]
            shared = {name.removeprefix(INPUT_PREFIX): values.pop(name) for name in names}
            return command(*args, common=CommonOptions(**shared), **values)

        decorated: Callback = collect
        for option in reversed(options):
            decorated = option(decorated)
        return decorated

    return decorate


def cluster_options(use_case: str) -> Callable[[Callback], Callback]:
    """Add the options for all inputs of a command that reads a cluster. See ``common_options``."""
    return common_options(*map(create_input_option, INPUTS_BY_USE_CASE[use_case]))


def _undo_interrupted_edit() -> None:
    """Roll back an in-place edit that was killed, so that no command reads half of it."""
    from advisor.store.designs import DesignStore
    from advisor.store.files import format_path

    try:
        outcome = DesignStore().undo_interrupted_edit()
    except api.AdvisorError as error:
        print_status(f"Warning: An in-place edit is incomplete. {error.message} {error.hint}")
        return
    for path in outcome.restored:
        print_status(f"Restored {format_path(path)}, because an in-place edit was interrupted.")
    for path in outcome.kept:
        print_status(
            f"Warning: {format_path(path)} has part of an interrupted in-place edit, which was "
            f"kept because a file of that edit has changed since. To undo it, run: k8s-advisor "
            f"designs restore {shlex.quote(format_path(path))}"
        )


def _undo_interrupted_folders() -> None:
    """Roll back an export that was killed, so that no folder mixes old and new files."""
    from advisor.store.files import format_path
    from advisor.store.folder_transaction import roll_back_interrupted_folders

    try:
        for folder in roll_back_interrupted_folders():
            print_status(f"Restored {format_path(folder)}, because writing it was interrupted.")
    except api.AdvisorError as error:
        print_status(f"Warning: An output folder is incomplete. {error.message} {error.hint}")


def report_input(*inputs: ResolvedInput) -> None:
    """Print the files used and the warnings about them to stderr, each line once."""
    lines = []
    for resolved in inputs:
        lines += [resolved.describe_files(), *(f"Warning: {each}" for each in resolved.warnings)]
    for line in dict.fromkeys(filter(None, lines)):
        print_status(line)


def describe_loading(cluster: api.Cluster) -> list[str]:
    """Return what parsing a cluster adds to the report of its input."""
    from advisor.model.text import printable

    repository = cluster.input.repository
    label = cluster.input.label if repository and len(repository.deployments) > 1 else ""
    sources = cluster.objects.describe_sources(label) if cluster.objects else ""
    added = (*cluster.warnings[len(cluster.without_manifests.warnings) :], *cluster.price_warnings)
    return [*filter(None, [sources]), *(f"Warning: {printable(each, 1_000)}" for each in added)]


def report_loading(*clusters: api.Cluster) -> None:
    """Print ``describe_loading`` to stderr, each line once."""
    for line in dict.fromkeys(line for cluster in clusters for line in describe_loading(cluster)):
        print_status(line)


def report_folder_design(cluster: api.Cluster) -> None:
    """After a change of an exported folder's cluster, say that its design needs the change too."""
    if cluster.imported is not None and (folder := cluster.folder_design):
        print_status(folder.describe_generated_edit())


def describe_undo(reference: str) -> str:
    """Say how to get back the previous content of a file that was just saved."""
    import shlex

    from advisor.store.designs import DesignStore

    if not DesignStore().keeps_history:
        return "The previous version was not kept, because the data directory is not writable."
    return f"To undo, run: k8s-advisor designs restore {shlex.quote(reference)}"


def report_outdated_values(cluster: api.Cluster) -> None:
    """Print to stderr which values of a saved import are not written to its file."""
    if cluster.design.origin.file:
        from advisor.actions.editing.rewrite import list_outdated_values
        from advisor.report.export import describe_outdated_values

        if notice := describe_outdated_values(list_outdated_values(cluster)):
            print_status(notice)


def format_cluster_sources(cluster: api.Cluster) -> list[str]:
    """Format the heading of the details of one of several clusters, and what it was read from."""
    from advisor.report.summary.cluster_heading import title_cluster

    screen, sources = detect_screen(), (cluster.input.describe_files(), *describe_loading(cluster))
    return screen.format_heading(title_cluster(cluster)) + screen.wrap_each(filter(None, sources))


def report_gaps(*clusters: api.Cluster, in_full: bool = True) -> None:
    """Print the gaps to stderr, for a command whose output is a file or a diff.

    Unless ``in_full``, the minor ones share one line.
    """
    from advisor.report.wording.gaps import describe_gaps, summarize_gaps

    gaps, screen = [gap for cluster in clusters for gap in cluster.gaps], detect_screen(stderr=True)
    major, minor = (describe_gaps(gaps), "") if in_full else summarize_gaps(gaps, screen.width)
    for line in screen.wrap_each(f"Warning: {text}" for text in (*major, minor) if text):
        print_status(line)


def report_details(cluster: api.Cluster, *details: Sequence[str]) -> None:
    """Print to stderr what ``-v`` adds after a file or a diff: ``details`` and the minor gaps."""
    from advisor.report.layout.details import format_details
    from advisor.report.wording.gaps import describe_minor_gaps

    screen = detect_screen(stderr=True)
    gaps = screen.wrap_each(describe_minor_gaps(cluster.gaps))
    if text := format_details((*details, gaps), screen):
        print_status(text.removesuffix("\n"))


def input_data(*clusters: api.Cluster) -> dict[str, Any]:
    """Return the JSON keys that say what was read. A single cluster also has its address."""
    from advisor.report.wording.gaps import describe_gaps, serialize_gap, serialize_terraform_gaps

    files = {file["path"]: file for cluster in clusters for file in cluster.files}
    gaps = dict.fromkeys(gap for cluster in clusters for gap in cluster.gaps)
    warnings = dict.fromkeys(
        warning for cluster in clusters for warning in (*cluster.warnings, *cluster.price_warnings)
    )
    address: dict[str, Any] = {"cluster": clusters[0].address or None} if len(clusters) == 1 else {}
    if len(clusters) == 1 and (deployment := clusters[0].input.deployment):
        address["deployment"] = {
            "name": clusters[0].input.label,
            "environment": deployment.environment or None,
            "var_files": list(deployment.var_files),
        }
    if len(clusters) == 1 and clusters[0].input.format == "terraform":
        address |= serialize_terraform_gaps(clusters[0].design)
    data = {
        **address,
        "files": list(files.values()),
        "input_warnings": [*warnings, *describe_gaps(gaps)],
        "gaps": list(map(serialize_gap, gaps)),
    }
    if len(clusters) == 1 and clusters[0].manifests:
        from advisor.report.wording.scheduling import loaded_workload_data

        data["loaded_workload"] = loaded_workload_data(clusters[0].manifests.workload)
    return data
