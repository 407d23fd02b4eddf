"""Read from the disk what the evaluation of a unit asks for, and record it."""

from __future__ import annotations

import os
import posixpath
import re
from collections import deque
from dataclasses import replace
from pathlib import Path
from typing import Final

from advisor.formats.importing.terraform_detection import (
    MODULES_MANIFEST,
    TERRAGRUNT_CACHE,
    TERRAGRUNT_FILE,
)
from advisor.formats.input_files import FileAccess, FileSet, InputFile, Role, Variables
from advisor.formats.terraform.discovery.files import (
    read_included,
    read_modules,
)
from advisor.formats.terraform.evaluation.module_sources import join_paths
from advisor.formats.terraform.evaluation.variable_files import (
    collect_variables,
    find_automatic_files,
)
from advisor.formats.terraform.terragrunt.project import Project, to_absolute
from advisor.model.gaps import Gap, GapKind
from advisor.model.text import MAX_BYTES

_SETTING_NAME: Final = re.compile(
    r"^(?:TF_VAR|TG|TERRAGRUNT)_|(?:^|_)(?:REGION|ENV|ENVIRONMENT|STAGE|WORKSPACE|CLUSTER|VERSION"
    r"|PROJECT|TYPES?|CIDR|REF|BRANCH)(?:_|$)",
    re.IGNORECASE,
)
_SECRET_NAME: Final = re.compile(r"TOKEN|SECRET|PASS|KEY|CREDENTIAL|AUTH|CERT|URL", re.IGNORECASE)
_PLAIN_VALUE: Final = re.compile(r"true|false|[0-9]{0,4}")
_CONFIGURATION_NAME: Final = re.compile(r"(?:\w[\w.-]*/)*\w[\w.-]*\.(?:hcl|ya?ml|json|tfvars)")
_MAX_NEARBY_DEPTH: Final = 3


def is_setting_name(name: str) -> bool:
    """Return whether an environment variable is read whatever its value is."""
    return _SETTING_NAME.search(name) is not None and not _SECRET_NAME.search(name)


class DiskProject(Project):
    """Answers from the disk, and records each answer. Nothing outside the repository is read."""

    def __init__(self, unit_file: InputFile, access: FileAccess, variables: Variables) -> None:
        super().__init__([unit_file])
        self._access, self._environment = access, variables.environment
        self._top = access.find_repository_top(Path(self.unit_file).parent)
        self._loaded: set[str] = set()
        if self._top is not None:
            self.facts["repository"] = self._top.as_posix()
        if variables.workspace:
            self.facts["workspace"] = variables.workspace
            self._environment = {**self._environment, "TF_WORKSPACE": variables.workspace}

    def _to_path(self, path: str) -> Path:
        return Path(self.format_path(path))

    def _allows(self, path: str, *, is_data: bool = False) -> bool:
        top = self._top or (self._find_top_without_repository() if is_data else None)
        is_allowed = "\0" not in path and self._access.allows(Path(path))
        if is_allowed and top is not None:
            real = Path(os.path.realpath(path))
            # Git's own files can hold the credentials of a CI job.
            is_allowed = real.is_relative_to(top.resolve()) and ".git" not in real.parts
        if not is_allowed:
            self.facts[f"refused:{path}"] = ""
        return is_allowed

    def _add_refused(self, path: str) -> None:
        self.add_gap(Gap(GapKind.FILE, self.format_path(path), "it is outside the project"))

    def _find_top_without_repository(self) -> Path:
        """Return the folder that contains all configuration files."""
        roles = (Role.TERRAGRUNT, Role.CONFIGURATION)
        paths = (Path(path) for path, file in self.files.items() if file.role in roles)
        return Path(os.path.commonpath([path.parent for path in paths]))

    def read(self, path: str, role: Role = Role.INCLUDED) -> InputFile | None:
        if (file := self.files.get(path)) is not None:
            if file.role is Role.INCLUDED and role is not Role.INCLUDED:
                file = self.files[path] = replace(file, role=role)
            return file
        if not self._allows(path, is_data=role is not Role.TERRAGRUNT):
            self._add_refused(path)
            return None
        if not self._access.is_file(target := self._to_path(path)):
            return None
        if role is Role.INCLUDED and target.stat().st_size > MAX_BYTES:
            self.facts[f"refused:{path}"] = ""
            self.add_gap(Gap(GapKind.FILE, str(target), "it is too large"))
            return None
        file = self.files[path] = self._access.read(target, role)
        return file

    def exists(self, path: str) -> bool:
        # Unlike pathlib, os.path accepts a name that is too long.
        if self._allows(path) and (self._access.is_file(Path(path)) or os.path.isdir(path)):  # noqa: PTH112
            self.facts[f"exists:{path}"] = ""
        return super().exists(path)

    def may_exist_above_repository(self, name: str) -> bool:
        """Only the names of configuration files are looked up, and no such file is opened."""
        paths = [parent / name for parent in self._top.parents] if self._top else []
        if not _CONFIGURATION_NAME.fullmatch(name) or any(
            not self._access.allows(path) or os.path.lexists(path) for path in paths
        ):
            self.facts[f"above:{name}"] = ""
        return super().may_exist_above_repository(name)

    def get_variable(self, name: str) -> str | None:
        """A value can end up in a report, so only settings are read, and nothing like a secret."""
        if (value := self._environment.get(name)) is not None:
            self.facts[f"set:{name}"] = ""
            if is_setting_name(name) or _PLAIN_VALUE.fullmatch(value):
                self.facts[f"variable:{name}"] = value
        return super().get_variable(name)

    def find_download(self, unit_folder: str, version: str) -> str | None:
        markers = Path(unit_folder, TERRAGRUNT_CACHE).glob("*/*/.terragrunt-source-version")
        current = [
            marker.parent.as_posix()
            for marker in markers
            if self._allows(marker.as_posix()) and self._access.read(marker).text == version
        ]
        if len(current) == 1:
            self.facts[f"download:{unit_folder}"] = current[0]
        return super().find_download(unit_folder, version)

    def find_working_folder(self, unit_folder: str, subfolder: str) -> str | None:
        copies = (path / subfolder for path in Path(unit_folder, TERRAGRUNT_CACHE).glob("*/*"))
        current = [
            copy.as_posix()
            for copy in copies
            if (copy / MODULES_MANIFEST).is_file() and self._allows(copy.as_posix())
        ]
        if len(current) == 1:
            self.facts[f"working:{unit_folder}"] = current[0]
            for file in read_modules(self._to_path(current[0]), self._access):
                if (path := to_absolute(file.name)).startswith(
                    join_paths(current[0], ".terraform")
                ):
                    self.files.setdefault(path, file)
        return super().find_working_folder(unit_folder, subfolder)

    def load_module(self, folder: str) -> None:
        if folder in self._loaded or not self._allows(folder):
            return
        self._loaded.add(folder)
        root = self._to_path(folder)
        modules = list(read_modules(root, self._access))
        automatic = find_automatic_files(self._access.list_files(root))
        variables = collect_variables(modules, root, automatic, self._access, Variables())
        included = read_included(modules, root, self._access) if modules else FileSet(())
        for file in (*modules, *variables.files, *included.files):
            if file.role is Role.WORKSPACE:
                continue
            if self._allows(path := to_absolute(file.name)):
                known = self.files.get(path)
                self.files[path] = known if known and known.role is not Role.INCLUDED else file
            else:
                self._add_refused(path)
        for warning in (*variables.warnings, *included.warnings):
            self.warn(warning)

    def find_nearby_top(self) -> str:
        """Return the folder in and below which other units may add to this unit's cluster."""
        own = posixpath.dirname(self.unit_file)
        return posixpath.dirname(own) if self._allows(posixpath.dirname(own)) else own

    def list_units_below(self, top: str, max_folders: int) -> tuple[list[str], bool]:
        """Return the ``terragrunt.hcl`` files near ``top``, and whether all folders were seen."""
        units: list[str] = []
        waiting = deque([(top, 0)])
        for _ in range(max_folders):
            if not waiting:
                break
            folder, depth = waiting.popleft()
            if any(path.name == TERRAGRUNT_FILE for path in self._access.list_files(Path(folder))):
                units.append(posixpath.join(folder, TERRAGRUNT_FILE))
            if depth < _MAX_NEARBY_DEPTH:
                waiting += (
                    (path.as_posix(), depth + 1)
                    for path in self._access.list_folders(Path(folder))
                    if not path.name.startswith(".")
                )
        return units, not waiting
