"""The files that define a cluster, held in memory so that edited copies can be read again."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from advisor.actions.editing.fact_lookup import open_fact_lookup
from advisor.actions.editing.rewrite import OriginalFile
from advisor.actions.loading.cluster import Cluster
from advisor.catalog import Catalog
from advisor.changes import EditFacts
from advisor.changes.edit_facts import InspectEdit
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.formats.edit_risks import list_groups_with_boot_commands
from advisor.formats.import_result import ImportResult, with_file_findings
from advisor.formats.importing.node_groups import EKS_DEFAULT_HOP_LIMIT
from advisor.formats.input_files import InputFile, Role
from advisor.formats.registry import get_reader
from advisor.inputs import InputKind, InputOptions, ResolvedInput
from advisor.model.design import Design
from advisor.model.documents.design_merge import merge_designs
from advisor.model.imported.assumed_zones import copy_assumed_zones
from advisor.model.vocabulary import PoolKind
from advisor.session import DesignEvaluator


@dataclass(frozen=True, eq=False, repr=False)
class ClusterFiles:
    """A cluster's files, and what ``check`` reports for them."""

    input: ResolvedInput
    design: Design
    """The design of the files, with any answers that the user has added since the import."""
    imported: ImportResult | None
    """The result of reading the files; None for a design file."""
    catalog: Catalog
    evaluator: DesignEvaluator
    release: str = ""
    """The tool release that reads the files. By default, it is detected."""
    options: InputOptions = field(default_factory=InputOptions)
    """The options with which the files were found."""

    @classmethod
    def from_cluster(cls, cluster: Cluster) -> ClusterFiles:
        """Return the files that ``cluster`` was loaded from, without attached manifests."""
        own, context = cluster.without_manifests, cluster.context
        release = context.tool_version or ""
        return cls(
            own.input,
            own.design,
            own.imported,
            context.catalog,
            context.evaluate,
            release,
            own.options,
        )

    @classmethod
    def from_text(
        cls,
        name: str,
        text: str,
        design: Design | None,
        catalog: Catalog,
        evaluator: DesignEvaluator,
    ) -> ClusterFiles:
        """Return a file, with its own design unless one is given. Raises ``DocumentError``."""
        resolved = ResolvedInput(InputKind.FILE, name, name, (InputFile(name, encode_text(text)),))
        imported = resolved.read(catalog)
        return cls(resolved, design or imported.design, imported, catalog, evaluator)

    @property
    def texts(self) -> dict[str, str]:
        """The text of each file, by path."""
        return {file.name: file.text for file in self.input.files}

    @property
    def text(self) -> str:
        """The only file, or the YAML files of a folder as one stream of documents."""
        files = self.input.files
        if len(files) == 1:
            return files[0].text
        return self.input.data.decode("utf-8", errors="surrogateescape")

    @cached_property
    def facts(self) -> EditFacts:
        """What the guards must know about these files, whichever edit is made."""
        if self.imported is None:
            return EditFacts()
        with_commands = list_groups_with_boot_commands(self.imported.source, self.text)
        defaults = {r.path for r in self.imported.readings if r.reason == EKS_DEFAULT_HOP_LIMIT}
        return EditFacts(
            groups_with_boot_commands=with_commands,
            groups_with_default_hop_limit=tuple(
                pool.name
                for pool in self.design.nodes.pools
                if pool.kind == PoolKind.MANAGED_NODE_GROUP
                and f"nodes.pools[{pool.name}].imds.hops" in defaults
            ),
        )

    @cached_property
    def inspect_edit(self) -> InspectEdit:
        """The lookup of what the format knows about applying an edit of these files."""
        return open_fact_lookup(self.input, self.imported, self.catalog)

    @cached_property
    def evaluation(self) -> Evaluation:
        """The evaluation of the design, with the findings about the files."""
        evaluation = self.evaluator(self.design)
        return with_file_findings(evaluation, self.imported) if self.imported else evaluation

    @cached_property
    def original_file(self) -> OriginalFile:
        """``text``, ready to be edited. For formats that merge exports."""
        assert self.imported is not None, "a design file is edited directly"
        if len(self.input.files) > 1 and not get_reader(self.imported.source).edits_folders:
            raise AdvisorError(
                f"Cannot edit directory {self.input.name}: fix needs a single file for this "
                f"format.",
                hint="Run the command on one file at a time.",
            )
        return OriginalFile(self.text, self.imported.source, self.catalog, self.design)

    def read_edited(self, texts: Mapping[str, str], release: str | None = None) -> ClusterFiles:
        """Read the files again, with the content that ``texts`` gives for some of their paths.

        Raises:
            AdvisorError: The edited files are invalid.
        """
        release = self.release if release is None else release
        files = tuple(
            replace(file, data=encode_text(texts[file.name])) if file.name in texts else file
            for file in self.input.files
        )
        if files == self.input.files and release == self.release:
            return self
        edited = _drop_plan(replace(self.input, kind=InputKind.FILE, files=files))
        if self.imported is None:
            return replace(self, input=edited, design=edited.design())
        imported = edited.read(self.catalog, release)
        before = copy_assumed_zones(self.design, self._unedited_design)
        after = copy_assumed_zones(self.design, imported.design)
        design = merge_designs(before, after, self.design)
        return replace(self, input=edited, design=design, imported=imported, release=release)

    @cached_property
    def _unedited_design(self) -> Design:
        """The design of the files that ``read_edited`` reads, before any edit."""
        sources = _drop_plan(self.input)
        if self.imported is not None and sources is self.input:
            return self.imported.design
        return sources.read(self.catalog, self.release).design


def _drop_plan(resolved: ResolvedInput) -> ResolvedInput:
    """Leave out a plan, which was made before the edits and would hide them."""
    sources = tuple(file for file in resolved.files if file.role is not Role.PLAN)
    return resolved if len(sources) == len(resolved.files) else replace(resolved, files=sources)


def encode_text(text: str) -> bytes:
    """Encode a file's text so that the invalid bytes of the original survive."""
    return text.encode("utf-8", errors="surrogateescape")
