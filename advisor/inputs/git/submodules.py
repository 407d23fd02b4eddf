"""Name the git submodules that a plain ``git clone`` leaves empty."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.deployments import SearchScope
from advisor.model.gaps import Gap, GapKind
from advisor.model.shell import quote_shell_word

_LIST_FILE: Final = ".gitmodules"
_PATH_SETTING: Final = re.compile(r'(?m)^[ \t]*path[ \t]*=[ \t]*"?(.+?)"?[ \t\r]*$')


def find_empty_submodules(scope: SearchScope) -> Iterator[Gap]:
    """Yield a gap for each submodule in the searched folder that is not checked out."""
    for repository in dict.fromkeys((scope.top, *scope.tree.list_folders_with(_LIST_FILE))):
        try:
            text = scope.access.read(repository / _LIST_FILE).text
        except AdvisorError:
            continue
        for name in _PATH_SETTING.findall(text):
            folder = Path(os.path.normpath(repository / name))
            if not scope.tree.top.is_absolute():
                folder = Path(os.path.relpath(folder))
            is_empty = scope.tree.folders.get(folder) == () and not os.path.lexists(folder / ".git")
            if is_empty and not scope.access.list_folders(folder):
                yield _describe_empty(folder)


def _describe_empty(folder: Path) -> Gap:
    remedy = f"Run: git submodule update --init {quote_shell_word(str(folder))}"
    reason = "the submodule is not checked out"
    return Gap(GapKind.FILE, str(folder), reason, remedy, file=str(folder))
