"""The IDs by which a cluster tells the folder that changed it last from an older or another one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from advisor.formats.exporting.history import History
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.steps.step import ExportIds, compute_digest

MAX_EARLIER_IDS: Final = 200
_EXPORT: Final = "export"
_COMMENT: Final = re.compile(r"^#.*\n", re.MULTILINE)


def track_export(files: Mapping[str, str], history: History) -> ExportIds:
    """Record the export that deploys ``files``, and return its IDs. Record all else first.

    An ID is a serial number and a digest. The digest also covers the earlier IDs, so that the same
    edit in two diverged clones gets two IDs. An export that deploys nothing new keeps its ID.
    """
    content = _select_deployed_content(files, history)
    # Sorting by length first puts the serial numbers in order.
    earlier = sorted(history.list_retired(_EXPORT), key=lambda name: (len(name), name))
    latest = history.list_latest(_EXPORT)  # a merge has two
    if len(latest) == 1 and history.is_as_latest(_EXPORT, latest[0].name, content):
        current = latest[0].name
        earlier.remove(current)
    else:
        current = f"{len(earlier) + 1}-{compute_digest([content, earlier])}"
    history.track(_EXPORT, current, content)
    return ExportIds(current, tuple(earlier[-MAX_EARLIER_IDS:]))


def _select_deployed_content(files: Mapping[str, str], history: History) -> object:
    """Return what an ID stands for. Comments have titles and prices, and a standby has its own."""
    texts = {
        name: _COMMENT.sub("", text)
        for name, text in files.items()
        if not name.startswith(REGIONS_FOLDER)
    }
    settings = [(each.kind, each.name, each.digest) for each in history.entries if each.is_current]
    return texts, settings
