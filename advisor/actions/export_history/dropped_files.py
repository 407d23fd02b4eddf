"""Decide which files of earlier exports a folder can do without."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import PurePosixPath

from advisor.formats.exporting.folder import README
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.input_files import DESIGN_FILE


def list_obsolete_files(
    earlier: Collection[str], current: Collection[str], cluster: str = ""
) -> list[str]:
    """Return the ``earlier`` files that neither the ``current`` export nor a teardown needs."""
    # After a change of the target, the earlier tool needs its main file to delete the cluster.
    needed = {*current, DESIGN_FILE, f"{cluster}.yaml"}
    dropped = [name for name in earlier if name not in needed]
    # Terraform would destroy all that the state of an emptied root module has.
    dropped_modules = _find_root_modules(dropped) - _find_root_modules(current)
    return [
        name
        for name in dropped
        if not _is_in_removed_standby(name, current)
        and not any(_is_part_of_module(name, module) for module in dropped_modules)
    ]


def _find_root_modules(names: Collection[str]) -> set[PurePosixPath]:
    """Return the folders of the Terraform files among ``names``."""
    return {PurePosixPath(name).parent for name in names if name.endswith(".tf")}


def _is_part_of_module(name: str, module: PurePosixPath) -> bool:
    """Return whether a file is Terraform code of ``module``, or an IAM policy that it reads."""
    path = PurePosixPath(name)
    is_code = path.parent == module and ".tf" in path.suffixes  # the teardown needs a .tf.off
    return is_code or path.parent == module / "policies"


def _is_in_removed_standby(name: str, current: Collection[str]) -> bool:
    """Return whether a file belongs to a Region whose cluster the user has yet to delete."""
    if not name.startswith(REGIONS_FOLDER):
        return False
    region = name.removeprefix(REGIONS_FOLDER).partition("/")[0]
    return f"{REGIONS_FOLDER}{region}/{README}" not in current
