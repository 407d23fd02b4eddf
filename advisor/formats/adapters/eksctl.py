"""The eksctl format."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from advisor.formats.base import (
    ExportChange,
    ManifestFormat,
    ReadResult,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic
    from advisor.formats.input_files import InputFile
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design


class EksctlFormat(ManifestFormat):
    """ClusterConfig files."""

    name = "eksctl"
    uncertain_fields = ("autoscaling.interruption", "load_balancing.dns", "network.endpoints")
    rule_prefix = "EKSCTL"
    api_groups = ("eksctl.io",)
    duplicate_keys = "error"

    def detect_release(self, parsed: ParsedDocuments, catalog: Catalog) -> str:
        from advisor.formats.eksctl.draft import detect_release as release_of

        return release_of(parsed, catalog)

    def find_added_files(self, files: Sequence[InputFile]) -> Mapping[str, Sequence[InputFile]]:
        from advisor.formats.eksctl.node_group_files import find_node_group_files

        return find_node_group_files(files)

    def find_prerequisites(self, file: InputFile, others: Sequence[InputFile]) -> list[InputFile]:
        from advisor.formats.eksctl.network_stack_files import find_network_stack

        return find_network_stack(file, others)

    def is_companion(self, document: Tree) -> bool:
        from advisor.formats.eksctl.network_stack_files import is_network_stack

        return is_network_stack(document)

    def _split_off_stack(self, parsed: ParsedDocuments) -> tuple[ParsedDocuments, Tree | None]:
        """Return the configs, and the network stack that follows them."""
        *configs, last = parsed.documents
        if not configs or not self.is_companion(last):
            return parsed, None
        return replace(parsed, documents=tuple(configs)), last

    def fill_placeholders(self, parsed: ParsedDocuments) -> ParsedDocuments:
        from advisor.formats.eksctl.network_stack_files import fill_in_outputs

        configs, stack = self._split_off_stack(parsed)
        if stack is None:
            return parsed
        template = parsed.where((len(configs.documents),)).file
        return replace(
            parsed,
            documents=(*fill_in_outputs(configs.documents, stack), stack),
            functions=tuple(mark for mark in parsed.functions if mark.file != template),
        )

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        configs, stack = self._split_off_stack(parsed)
        result = self._read_configs(configs, catalog, release)
        if stack is None:
            return result
        from advisor.formats.cloudformation.reading import read
        from advisor.formats.eksctl.network_stack_files import add_stand_in_cluster, merge_network

        network = read([add_stand_in_cluster(stack)], catalog)
        return merge_network(result, network, stack, len(configs.documents))

    def _read_configs(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.eksctl import get_reader_for_release
        from advisor.formats.eksctl.node_group_files import JoinedConfig

        reader, joined = get_reader_for_release(release), JoinedConfig.from_files(parsed)
        if joined is None:
            return reader.read(parsed.documents, catalog)
        tree, readings = reader.read([joined.config], catalog)
        return tree, [replace(r, place=r.place and joined.restore_place(r.place)) for r in readings]

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.eksctl import get_reader_for_release
        from advisor.formats.eksctl.checks import check_config_not_in_list
        from advisor.formats.eksctl.node_group_files import JoinedConfig

        parsed, _ = self._split_off_stack(parsed)
        yield from check_config_not_in_list(parsed)
        reader, joined = get_reader_for_release(release), JoinedConfig.from_files(parsed)
        if joined is None:
            yield from reader.diagnostics(parsed.documents, catalog)
            return
        # eksctl creates the cluster without the added groups, which Auto Mode even requires.
        own = reader.diagnostics([parsed.documents[joined.main]], catalog)
        added = (
            d for d in reader.diagnostics([joined.config], catalog) if joined.is_added(d.place)
        )
        yield from (replace(d, place=joined.restore_place(d.place)) for d in (*own, *added))

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats import eksctl

        return eksctl.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats import eksctl

        return eksctl.coverage(design, catalog)

    def versions(self) -> tuple[str, ...]:
        from advisor.formats import eksctl

        return eksctl.VERSIONS

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        from advisor.formats.adapters.account_merge import merge_account_first
        from advisor.formats.eksctl.account_edits import edit_account
        from advisor.formats.eksctl.patch import compute_edits

        def merge_rest(documents: list[Tree], rest: ExportChange) -> Sequence[DocumentEdit]:
            exports = rest.exported_before, rest.exported_after
            return compute_edits(documents, *exports, (rest.before, rest.after), catalog)

        return merge_account_first(
            self, parsed.documents, change, catalog, edit=edit_account, merge=merge_rest
        )

    def find_node_group_replacements(
        self, before: Sequence[Tree], after: Sequence[Tree]
    ) -> list[NodeGroupReplacement]:
        from advisor.formats.editing.node_group_replacement import find_eksctl_replacements

        return list(find_eksctl_replacements(before, after))

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.eksctl.planner.rollout import plan_rollout

        return plan_rollout(edit)

    def describe_edit_risks(
        self, before: Sequence[Tree], after: Sequence[Tree], *, overrides_parameters: bool
    ) -> Iterable[str]:
        from advisor.formats.editing.node_group_replacement import describe_node_group_replacements
        from advisor.formats.eksctl.edit_risks import describe_config_risks

        yield from describe_node_group_replacements(
            self.find_node_group_replacements(before, after)
        )
        for old, new in zip(before, after, strict=False):
            yield from describe_config_risks(old, new)

    def list_groups_with_boot_commands(self, documents: Sequence[Tree]) -> list[str]:
        from advisor.formats.eksctl.edit_risks import find_groups_with_boot_commands

        return [name for config in documents for name in find_groups_with_boot_commands(config)]
