"""The Terraform and OpenTofu format."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from advisor.formats.base import (
    FieldEdit,
    Format,
    ReadResult,
)
from advisor.formats.importing.terraform_detection import TERRAGRUNT_FILE, is_terraform
from advisor.formats.input_files import FileAccess, FileSet, InputFile, Variables

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.changes import EditFacts
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic, ImportResult, Place
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.model.design import Design


class TerraformFormat(Format):
    """Root modules, plans and states."""

    name = "terraform"
    rule_prefix = "TF"
    duplicate_keys = "error"
    unknown_fields = ()
    review_command = "terraform plan -out=plan && terraform show -json plan > plan.json"

    def detect(self, file: InputFile) -> bool:
        return is_terraform(file.data, file.name)

    def collect_file(self, file: InputFile, access: FileAccess, variables: Variables) -> FileSet:
        if Path(file.name).name == TERRAGRUNT_FILE:
            from advisor.formats.terragrunt_discovery.discovery import require_unit

            return require_unit(file, access, variables)
        from advisor.formats.terraform.discovery.files import collect_file

        return collect_file(file, access, variables)

    def collect_folder(
        self, folder: Path, access: FileAccess, variables: Variables
    ) -> FileSet | None:
        if access.allows(path := folder / TERRAGRUNT_FILE) and access.is_file(path):
            from advisor.formats.terragrunt_discovery.discovery import collect_unit

            return collect_unit(access.read(path), access, variables)
        from advisor.formats.terraform.discovery.files import collect_root_module

        return collect_root_module(folder, access, variables)

    def list_clusters(self, files: Sequence[InputFile]) -> Sequence[str]:
        from advisor.formats.terraform.discovery.files import list_clusters

        return list_clusters(files)

    def parse(self, files: Sequence[InputFile], name: str, cluster: str) -> ParsedDocuments:
        from advisor.formats.terraform.reading.documents import parse_terraform_files

        return parse_terraform_files(files, name, cluster)

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.terraform import read

        return read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.terraform import diagnostics

        return diagnostics(parsed.documents, catalog)

    def describe_place(self, documents: Sequence[Tree], place: Place) -> str:
        return ".".join(str(part) for part in place[1:])

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats.terraform import export

        return export.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats.terraform import export

        return export.coverage(design, catalog)

    def patch(
        self,
        files: Sequence[InputFile],
        name: str,
        changes: Mapping[str, Any],
        catalog: Catalog,
        cluster: str = "",
    ) -> tuple[dict[str, str], list[FieldEdit]]:
        from advisor.formats.terraform.editing.patch import patch_files

        return patch_files(files, name, changes, catalog, cluster)

    def can_patch(
        self,
        files: Sequence[InputFile],
        name: str,
        changes: Mapping[str, Any],
        catalog: Catalog,
        cluster: str,
        *,
        imported: ImportResult,
    ) -> bool:
        from advisor.formats.terraform.editing.patch import can_patch_files

        return can_patch_files(files, changes, imported)

    def inspect_patches(
        self, files: Sequence[InputFile], imported: ImportResult, catalog: Catalog
    ) -> Callable[[Mapping[str, Any]], EditFacts] | None:
        from advisor.formats.terraform.editing.patch import open_patch_inspector

        return open_patch_inspector(files, imported, catalog)

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.terraform.planner.own_files import plan_rollout

        return plan_rollout(edit)
