"""The calls that run before the first step of a script."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from hashlib import sha256
from typing import Final

from advisor.formats.steps.calls import Call, call_function
from advisor.formats.steps.library import Library
from advisor.formats.steps.scripts import RUNNER
from advisor.model.design import Design

_LIBRARY: Final = Library("advisor.formats.exporting", "script_setup.sh", (RUNNER,))
ENTER_OWN_FOLDER: Final = call_function(_LIBRARY, "enter_own_folder")


def check_account(design: Design | None) -> Iterator[Call]:
    """Yield the call that stops in another AWS account, if the design names one."""
    if design is not None and (account_id := design.account.id):
        yield call_function(_LIBRARY, "require_aws_account", account_id, design.placement.region)


def check_folder(programs: Iterable[str]) -> Call:
    """Return the call that stops at a missing program, or at a placeholder in an export."""
    return call_function(_LIBRARY, "check_folder", *programs)


def check_files(texts: Mapping[str, str]) -> Iterator[Call]:
    """Yield the calls that ask about each file that does not have its planned text."""
    for path, text in texts.items():
        digest = sha256(text.encode(errors="surrogateescape")).hexdigest()
        yield call_function(_LIBRARY, "check_file", path, digest)
