"""Apply a change of the section ``account`` to an imported file, apart from the other changes.

The tags and the boundary touch every resource of an export. The difference between two exports
would therefore add each resource that the file does not have.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from advisor.formats.base import ExportChange, Format
from advisor.formats.yaml.documents import Tree, parse_documents
from advisor.formats.yaml.merge import (
    DocumentEdit,
    apply_edits,
    compute_three_way_edits,
    get_element_identity,
)
from advisor.model.sections.company import Account

if TYPE_CHECKING:
    from advisor.catalog import Catalog

AccountEditor = Callable[[Tree, Account, Account], None]
"""Changes a document from the first account's settings to those of the second."""
Merger = Callable[[list[Tree], ExportChange], Sequence[DocumentEdit]]


def merge_account_first(
    source: Format,
    documents: Sequence[Tree],
    change: ExportChange,
    catalog: Catalog,
    *,
    edit: AccountEditor,
    merge: Merger,
) -> Sequence[DocumentEdit]:
    """Return the edits of ``edit`` for the account, and of ``merge`` for everything else."""
    old, new = change.before.account, change.after.account
    if old == new:
        return merge(list(documents), change)
    edited = apply_edits(documents, ())
    edit(edited[0], old, new)
    before = change.before.model_copy(update={"account": new})
    base = parse_documents(source.write(before, catalog).text, name="the export").documents
    rest = merge(edited, ExportChange(before, change.after, list(base), change.exported_after))
    merged = apply_edits(edited, rest)
    return compute_three_way_edits(documents, documents, merged, called=_identify_element)


def _identify_element(value: Any) -> str | None:
    """Identify tags too, so that the others keep their text and comments."""
    if isinstance(value, dict) and "Effect" not in value:  # taints can share a key
        for key in ("Key", "ResourceType"):
            if key in value:
                return str(value[key])
    return get_element_identity(value)
