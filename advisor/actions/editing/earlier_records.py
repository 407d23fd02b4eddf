"""Read the write-back records that earlier releases kept in the data folder.

The next write-back moves the base into the design, and deletes the record.
"""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from advisor.actions.editing.cluster_files import encode_text
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.documents.document import read_design
from advisor.store.designs import DesignStore
from advisor.store.files import compute_digest
from advisor.store.records import WRITE_BACK_RECORD, read_record, write_record


def read_earlier_base(design: Design, design_file: Path, store: DesignStore) -> Design | None:
    """Return the values that an earlier release last wrote for this import, if it wrote any."""
    record, origin = read_record(store, WRITE_BACK_RECORD, design_file), design.origin
    if record.get("import") == compute_digest(encode_text(origin.sha256 + origin.baseline)):
        with suppress(AdvisorError, KeyError):
            return read_design(record["design"], "the record")
    return None


def delete_earlier_record(design_file: Path, store: DesignStore) -> None:
    """Delete the record of a design file that now has its own base."""
    write_record(store, WRITE_BACK_RECORD, design_file, {})
