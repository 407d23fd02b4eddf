"""A loaded cluster: its design, its input, and what is derived from both on first use."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.actions.context import Context, StrPath
from advisor.cost.omissions import list_gaps
from advisor.errors import (
    AdvisorError,
)
from advisor.evaluate import Evaluation, add_architecture_advice
from advisor.inputs import InputOptions, LoadedDesign, ResolvedInput
from advisor.model.design import Design
from advisor.model.gaps import Gap
from advisor.model.sections.source_location import SourceLocation
from advisor.model.shell import quote_shell_word
from advisor.model.vocabulary import Tool
from advisor.store.origins import (
    OriginalFileText,
    find_design_folder,
    load_original_file,
    make_absolute,
)

if TYPE_CHECKING:
    from advisor.actions.loading.folder_design import FolderDesign
    from advisor.actions.loading.manifests import AttachedObjects, Manifests
    from advisor.formats.import_result import ImportResult
    from advisor.formats.objects.inventory import Inventory
    from advisor.plan.placement.simulation import Verdict


@dataclass(frozen=True, eq=False, repr=False)
class UnreadableCluster:
    """One of several clusters of an input, and why it cannot be read."""

    input: ResolvedInput
    error: AdvisorError


@dataclass(frozen=True, eq=False, repr=False)
class Cluster:
    """One cluster's design, the input it was read from, and the context that evaluates it."""

    design: Design
    context: Context
    input: ResolvedInput
    options: InputOptions
    imported: ImportResult | None = None
    """Field positions and file findings, if the input is another tool's format."""
    manifests: Manifests | None = None
    """The Kubernetes manifests whose workload and NodePools are part of ``design``."""
    node_pool_files: tuple[str, ...] = ()
    """The files beside the input whose NodePools are part of ``design``."""
    original: Cluster | None = None
    """The cluster as its own files define it, if manifests or NodePools were added."""
    objects: AttachedObjects | None = None
    """The Kubernetes objects and Helm releases that belong to the cluster, from any source."""
    requested: InputOptions | None = None
    """``options`` before the search of a folder added those of the deployment."""
    pending_export: tuple[str, ...] = ()
    """Those ``warnings`` about an exported folder that an export to it resolves."""

    def __repr__(self) -> str:
        # The input may hold secrets from variable files, which must not reach logs.
        return f"<Cluster {self.name!r} from {self.reference!r}>"

    @property
    def name(self) -> str:
        """The name of the design."""
        return self.design.name

    @property
    def reference(self) -> str:
        """The path or name by which the cluster was loaded."""
        return self.input.reference

    @property
    def address(self) -> str:
        """The value of ``cluster`` that selects it; empty if no selection is needed."""
        return self.input.cluster

    @property
    def files(self) -> list[dict[str, str]]:
        """The ``path`` and ``role`` of each file that was read."""
        own = self.input.files_used()
        names = {file["path"] for file in own}
        found = self.objects.list_files() if self.objects else ()
        return [*own, *(file for file in found if file["path"] not in names)]

    @property
    def inventory(self) -> Inventory:
        """The objects and Helm releases that are known to run in the cluster."""
        from advisor.formats.objects.inventory import Inventory

        return self.objects.joined.inventory if self.objects else Inventory()

    @property
    def warnings(self) -> tuple[str, ...]:
        """Warnings about the input, such as an ambiguous name or an ignored plan."""
        return self.input.warnings

    @cached_property
    def folder_design(self) -> FolderDesign | None:
        """The design of the exported folder that the input is part of."""
        if self.input.exported is None:
            return None
        from advisor.actions.loading.folder_design import read_folder_design  # slow to import

        return read_folder_design(self.input.exported)

    def require_known_pods(self) -> None:
        """Raise ``DocumentError`` if the loaded workload must not be sized or stored."""
        if self.manifests is not None:
            self.manifests.workload.require_known_pods()

    def omit_pending_export(self, output: StrPath) -> Cluster:
        """Return the cluster without the warnings that an export to ``output`` resolves."""
        exported = self.input.exported
        if exported is None or exported.path.resolve() != Path(output).resolve():
            return self
        warnings = tuple(text for text in self.warnings if text not in self.pending_export)
        return replace(self, input=replace(self.input, warnings=warnings))

    @property
    def price_warnings(self) -> tuple[str, ...]:
        """A warning for each file of refreshed prices that is damaged and therefore not used."""
        catalog = self.context.catalog
        catalog.book(self.design.placement.region)  # the files are read on first use
        return tuple(
            f"{problem.rstrip('.')}. The bundled prices are used instead. To replace the file, "
            f"run: k8s-advisor prices refresh"
            for problem in catalog.damaged_prices()
        )

    @property
    def gaps(self) -> tuple[Gap, ...]:
        """What could not be read or priced. Show these with every result."""
        return list_gaps(self.design)

    @property
    def without_manifests(self) -> Cluster:
        """The cluster as its own files define it, which is what an edit of these files needs."""
        return self.original or self

    @cached_property
    def design_evaluation(self) -> Evaluation:
        """The evaluation without file findings, to compare with variants that have no file."""
        return self.context.evaluate(self.design)

    @cached_property
    def scheduling(self) -> Verdict | None:
        """The simulated scheduling of the pod shapes; None if the design has none."""
        if not self.design.workload.shapes:
            return None
        from advisor.plan.placement.prerequisites import assess_scheduling

        verdict = assess_scheduling(self.design, self.context.catalog)
        if self.objects is None:
            return verdict
        rejected = self.objects.checked.rejected_workloads
        return verdict._replace(conditions=verdict.conditions._replace(rejected=rejected))

    @cached_property
    def evaluation(self) -> Evaluation:
        """Resources, cost, availability and all findings, including those about the files."""
        evaluation = self.design_evaluation
        if self.scheduling is not None:
            from advisor.actions.loading.pending_pods import add_pending_pods

            evaluation = add_pending_pods(evaluation, self.scheduling, self.context)
        if self.imported is not None:
            from advisor.formats.import_result import with_file_findings

            evaluation = with_file_findings(evaluation, self.imported)
        return self.complete_findings(evaluation)

    def complete_findings(self, evaluation: Evaluation) -> Evaluation:
        """Add the findings about Kubernetes objects, then the advice about the architecture."""
        evaluation = self.add_object_findings(evaluation)
        if self.context.environment is None:
            # This comes later, so that advice never takes the place of a finding about the files.
            evaluation = add_architecture_advice(evaluation, self.context.rules)
        return self.adapt_remedies(evaluation)

    def adapt_remedies(self, evaluation: Evaluation) -> Evaluation:
        """Return ``evaluation`` with remediations in the terms of the cluster's files."""
        if self.imported is None:
            return evaluation
        from advisor.actions.loading.remedies import adapt_remedies  # designs need no importer

        return adapt_remedies(evaluation, self.imported, self.input.files, self.context.rules)

    def add_object_findings(self, evaluation: Evaluation) -> Evaluation:
        """Return ``evaluation`` with the findings about the cluster's Kubernetes objects."""
        if self.objects is None:
            return evaluation
        return self.objects.add_findings(evaluation, self.context.rules)

    @property
    def qualified_reference(self) -> str:
        """The reference, with ``@`` and the environment and with ``#`` and the address, if any."""
        return self.input.title

    @property
    def shared_text(self) -> str:
        """The full text of a single YAML file that defines other clusters too; otherwise empty."""
        files = self.input.unsplit_files
        return files[0].text if len(files) == 1 else ""

    @property
    def arguments(self) -> tuple[str, ...]:
        """The arguments with which a command loads this cluster again."""
        words = [self.reference]
        for file in self.options.var_files:
            words += ["--var-file", file]
        if self.options.workspace:
            words += ["--workspace", self.options.workspace]
        if self.address:
            words += ["--cluster", self.address]
        return tuple(words)

    @property
    def load_arguments(self) -> tuple[str, ...]:
        """The ``--load`` options with which a command reads the same manifests again."""
        names = self.manifests.names if self.manifests else ()
        return tuple(word for name in names for word in ("--load", name))

    @property
    def command_arguments(self) -> str:
        """``arguments``, quoted for a shell."""
        return " ".join(map(quote_shell_word, self.arguments))

    def original_text(self) -> OriginalFileText:
        """Return the other tool's text that the design came from, or why it is unavailable."""
        if self.imported is not None:
            return OriginalFileText(self.input.data.decode("utf-8", errors="surrogateescape"))
        saved, root = self.input.saved, self.options.root
        store = self.context.store if root is None else None
        return load_original_file(
            self.design,
            find_design_folder(self.design, saved.path) if saved else None,
            store.folder if store else None,
            root=root,
        )

    @property
    def keeps_source(self) -> bool:
        """Whether a design that is saved from these files gets a copy of their text."""
        from advisor.formats.registry import get_reader

        if self.imported is None:
            return False
        # As one text, joined eksctl configs would be a file of which eksctl reads only the first.
        is_joined_config = self.imported.source == Tool.EKSCTL and len(self.input.files) > 1
        return get_reader(self.imported.source).keeps_source and not is_joined_config

    def locate_source(self) -> SourceLocation | None:
        """Return where the other tool's files are, if changes can be written back to them."""
        own = self.without_manifests
        resolved, options = own.input, own.options
        # Files that references have joined are found only by searching the same folder again.
        top = resolved.repository.tree.top if resolved.repository else None
        path = resolved.path or top
        if own.imported is None or path is None:
            return None
        paths = [path, *map(Path, options.var_files)]
        has_pipes = not all(each.is_file() or each.is_dir() for each in paths)
        if has_pipes or not any(file.editable for file in resolved.files):
            return None
        location = SourceLocation(
            format=own.imported.source,
            path=str(path),
            cluster=self.address if resolved.path else resolved.label,
            var_files=options.var_files,
            workspace=options.workspace,
        )
        return make_absolute(location, Path())

    def as_source(self) -> LoadedDesign:
        """Return the cluster in the form that the wizard edits and saves."""
        if self.imported is None:
            return LoadedDesign(
                self.input.kind, self.design, self.input.saved, warnings=self.warnings
            )
        text = self.original_text().text if self.keeps_source else ""
        return LoadedCluster(
            self.input.kind,
            self.design,
            None,
            self.imported,
            self.input.name,
            text or "",
            self.warnings,
            self.complete_findings,
            self.without_manifests.input,
            self.locate_source(),
            cluster=self,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedCluster(LoadedDesign):
    """The design of another tool's files, with the cluster from which they can be read again."""

    cluster: Cluster
