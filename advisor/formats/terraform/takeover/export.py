"""Build the files and the coverage report of a takeover."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.coverage import Coverage, Field, State, assess, fields
from advisor.formats.editing.diff import unified_diff
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.file_header import build_file_header
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.terraform.hcl.writer import HclExpression, TopLevelBlock, render_file
from advisor.formats.terraform.takeover.blocks import (
    AddressedResource,
    assign_addresses,
    build_blocks_by_file,
)
from advisor.formats.terraform.takeover.improvements import (
    Setting,
    SettingFinder,
    apply_settings,
    list_changed_paths,
)
from advisor.formats.terraform.takeover.instructions import PATCH, build_header
from advisor.formats.terraform.takeover.resources import has_recorded_settings, list_resources
from advisor.formats.terraform.writing.coverage import build_coverage_table
from advisor.formats.terraform.writing.settings import BACKEND_TEMPLATE, build_settings_blocks
from advisor.model.design import Design
from advisor.model.documents.baseline import read_baseline

_PROVIDER: Final = ">= 6.46, < 7.0"
"""Older providers lack arguments that a running cluster can have, such as ``update_strategy``."""
_FILE_DESCRIPTIONS: Final = {
    "terraform.tf": "Required versions and AWS Region",
    "variables.tf": "Input variables",
    "cluster.tf": "EKS control plane and its log group",
    "nodes.tf": "Managed node groups and Fargate profiles",
    "addons.tf": "EKS add-ons",
    "access.tf": "Access entries, Pod Identity associations and the IAM OIDC provider",
    "outputs.tf": "Outputs for other root modules",
    "imports.tf": "Import blocks, which you can delete after the first apply",
}
_OUTPUTS: Final = {
    "cluster_name": "name",
    "cluster_endpoint": "endpoint",
    "cluster_security_group_id": "vpc_config[0].cluster_security_group_id",
    "vpc_id": "vpc_config[0].vpc_id",
}
_IDENTITY_FIELDS: Final = {
    "name": "aws_eks_cluster.this.name",
    "placement.region": "provider.aws.region",
    "kubernetes.version": "var.kubernetes_version",
}
_LATER: Final = "changed since the live import; make this change in the files after the first apply"
_UPGRADE: Final = (
    "the running version is imported; after the first apply, run k8s-advisor upgrade ."
)


class Takeover:
    """The export of a design that describes a running cluster."""

    def __init__(self, design: Design, catalog: Catalog) -> None:
        self._design = design
        self._draft = ExportDraft(design, catalog)
        self._resources = assign_addresses(list_resources(design))
        self._baseline = read_baseline(design) or design
        self._changed = list_changed_paths(design, self._baseline)

    def export(self) -> Export:
        """Build the root module, and a patch if the design has changed since the import."""
        blocks = self._build_blocks(self._resources)
        texts = _render_files(blocks)
        patch = self._build_patch(texts)
        header = build_header(self._design, len(self._resources), has_patch=bool(patch))
        coverage = self.assess_coverage()
        whole = (block for file in blocks.values() for block in file)
        about = "Your changes to the design, to apply after the import"
        return Export(
            target="terraform",
            text=render_file(whole, build_file_header(header, "", coverage)),
            coverage=coverage,
            files=(ExportFile(PATCH, patch, about),) if patch else (),
            file="main.tf",
            header=tuple(header.readme),
            file_steps=tuple(header.file_steps),
            apart=(
                *(ExportFile(n, text, _FILE_DESCRIPTIONS[n]) for n, text in texts.items()),
                BACKEND_TEMPLATE,
            ),
        )

    def assess_coverage(self) -> tuple[Coverage, ...]:
        """Report where each design field is, and what became of the changes since the import."""
        usual = assess(self._design, build_coverage_table(self._draft)) if self._changed else ()
        exportable = {each.path for each in usual if each.state is not State.INFORMS_ONLY}
        new_pools = set(_list_pool_paths(self._design)) - set(_list_pool_paths(self._baseline))
        exportable = {e for e in exportable if e.partition("].")[0] + "]" not in new_pools}
        exportable |= {f"{pool}.name" for pool in new_pools}
        covered = [self._assess_field(each, exportable) for each in fields(self._design)]
        removed = set(_list_pool_paths(self._baseline)) - set(_list_pool_paths(self._design))
        note = "removed from the design, but it keeps running; remove it after the first apply"
        gone = (Coverage(path, State.NOT_EXPRESSIBLE, note=note) for path in sorted(removed))
        return (*covered, *gone)

    def _assess_field(self, field: Field, exportable: set[str]) -> Coverage:
        path, settings = field.path, self._settings[field.path]
        address = settings[0].address if settings else _IDENTITY_FIELDS.get(path, "")
        if path not in self._changed:
            return Coverage(path, State.EXPRESSED if address else State.INFORMS_ONLY, address)
        if settings:
            note = f"the running value is imported; {PATCH} changes it afterwards"
            return Coverage(path, State.APPROXIMATED, address, note)
        if path in exportable:
            note = _UPGRADE if path == "kubernetes.version" else _LATER
            return Coverage(path, State.NOT_EXPRESSIBLE, note=note)
        return Coverage(path, State.INFORMS_ONLY)

    @cached_property
    def _settings(self) -> Mapping[str, Sequence[Setting]]:
        """The arguments that each design field corresponds to, by field path."""
        recorded = self._resources if has_recorded_settings(self._design) else ()
        finder = SettingFinder(self._draft, self._baseline, recorded)
        return {each.path: finder.find_settings(each) for each in fields(self._design)}

    def _build_patch(self, texts: Mapping[str, str]) -> str:
        changes = [
            e for path, found in self._settings.items() if path in self._changed for e in found
        ]
        improved = _render_files(self._build_blocks(apply_settings(self._resources, changes)))
        return "".join(unified_diff(name, text, improved[name]) for name, text in texts.items())

    def _build_blocks(
        self, resources: Sequence[AddressedResource]
    ) -> dict[str, list[TopLevelBlock]]:
        files = build_blocks_by_file(resources, ignore_all=not has_recorded_settings(self._design))
        files["terraform.tf"] = list(build_settings_blocks(self._draft, _PROVIDER))
        files["outputs.tf"] = [
            TopLevelBlock("output", (name,), {"value": HclExpression(f"aws_eks_cluster.this.{to}")})
            for name, to in _OUTPUTS.items()
        ]
        return {name: files[name] for name in _FILE_DESCRIPTIONS if name in files}


def _render_files(files: Mapping[str, Sequence[TopLevelBlock]]) -> dict[str, str]:
    return {name: render_file(blocks) for name, blocks in files.items()}


def _list_pool_paths(design: Design) -> Iterator[str]:
    return (f"nodes.pools[{pool.name}]" for pool in design.nodes.pools)
