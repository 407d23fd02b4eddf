"""Find the variables whose defaults a script, a pipeline or a README overrides.

Their values are usually computed or kept in the CI system, so they are named but not read.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.deployments import Deployment, SearchScope
from advisor.formats.importing.terraform_detection import SUFFIXES
from advisor.formats.input_files import Role
from advisor.formats.terraform.resource_types import OTHER_GROUPS_VARIABLE
from advisor.model.gaps import Gap, GapKind
from advisor.text import join_first

_SCRIPT_NAME: Final = re.compile(
    r"\.(?:sh|bash|ps1|py|mk)$|^(?:Makefile|[Jj]ustfile|Jenkinsfile|README|\.envrc)"
    r"|^(?:\.gitlab-ci|buildspec|Taskfile|atlantis|azure-pipelines|bitbucket-pipelines).*\.ya?ml$"
)
_PIPELINE_FOLDERS: Final = (".github/workflows", ".circleci", ".buildkite")
_MAX_SCRIPTS: Final = 1_000
_MAX_NAMES: Final = 4
_ASSIGNMENT: Final = re.compile(rb"""TF_VAR_([\w-]+)["']?\s*[=:]|-var[= ]+["']?([\w-]+)=""")
_COMPUTED_NAME: Final = re.compile(rb"""(?:TF_VAR_|-var[= ]+["']?)[{$]""")
_QUOTED_KEY: Final = re.compile(rb"""["']([\w-]+)["']\s*:""")


class ScriptVariables:
    """The variables that the scripts of a searched folder set."""

    def __init__(self, scope: SearchScope) -> None:
        self._scope = scope

    def describe_overrides(self, deployment: Deployment) -> Iterator[Gap]:
        """Yield a gap for each script that sets a variable whose default the cluster uses."""
        files = deployment.files.files
        if any(file.role is Role.PLAN for file in files) or not self._names_by_script:
            return
        from advisor.formats.terraform.reading.static_plan import build_static_plan

        remaining = set(build_static_plan(files)[0]["used_defaults"])
        remaining.discard(OTHER_GROUPS_VARIABLE)  # with it, a plan changes nothing in the cluster
        for script, assigned in self._names_by_script.items():
            if (names := remaining & assigned) and self._may_run(script, deployment.folder):
                remaining -= names
                yield _describe_override(deployment.folder, script, sorted(names))

    def _may_run(self, script: Path, root: Path) -> bool:
        """A script is for the Terraform folders in the nearest folder around it that has any."""
        owner = next((folder for folder in script.parents if folder in self._projects), root)
        return root.is_relative_to(owner)

    @cached_property
    def _projects(self) -> set[Path]:
        """The folders that have Terraform files in or below them."""
        return {
            folder for path in self._scope.tree.list_files(*SUFFIXES) for folder in path.parents
        }

    @cached_property
    def _names_by_script(self) -> dict[Path, set[str]]:
        names_by_script = {}
        for path in islice(self._list_scripts(), _MAX_SCRIPTS):
            try:
                data = self._scope.access.read(path).data
            except AdvisorError:
                continue
            if b"TF_VAR_" in data or b"-var" in data:
                names = {first or second for first, second in _ASSIGNMENT.findall(data)}
                if _COMPUTED_NAME.search(data):  # it passes the entries of a dictionary
                    names.update(_QUOTED_KEY.findall(data))
                if names:
                    names_by_script[path] = {name.decode() for name in names}
        return names_by_script

    def _list_scripts(self) -> Iterator[Path]:
        scope = self._scope
        for name in _PIPELINE_FOLDERS:
            folder = scope.top / name
            if scope.access.allows(folder) and not (
                folder.is_symlink() or folder.parent.is_symlink()
            ):
                yield from (
                    path for path in scope.access.list_files(folder) if not path.is_symlink()
                )
        paths = (
            folder / name
            for folder, names in scope.tree.folders.items()
            for name in filter(_SCRIPT_NAME.search, names)
            if not scope.is_sample(folder)
        )
        # An application's own source files are the least likely to run Terraform.
        yield from sorted(paths, key=lambda path: path.suffix == ".py")


def _describe_override(root: Path, script: Path, names: list[str]) -> Gap:
    listed = join_first([f"var.{name}" for name in names], _MAX_NAMES)
    place = "" if root == Path() else f" of {root}"
    return Gap(
        GapKind.VARIABLE,
        str(script),
        f"it sets {listed}{place} outside Terraform",
        "Add --var-file FILE, or set TF_VAR_NAME, to replace the defaults in this result.",
        file=str(script),
    )
