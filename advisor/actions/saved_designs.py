"""Duplicate, rename and delete saved designs, with everything that is kept under their names."""

from __future__ import annotations

from pathlib import Path

from advisor.actions.designs import (
    copy_design,
    find_unused_name,
    release_renamed_copy,
    validate_new_name,
)
from advisor.model.documents.comments import write_keeping_comments
from advisor.store.designs import DesignStore, NameTaken, SavedDesignFile, parse_saved_design
from advisor.store.files import append_name_suffix, is_path, validate_design_name
from advisor.store.records import WRITE_BACK_RECORD, read_record, write_record


class SavedDesigns:
    """Changes the saved designs, and remembers its copies and deletions.

    No method replaces a design, and each can raise ``AdvisorError``.
    """

    def __init__(self, store: DesignStore) -> None:
        self._store = store
        self._deleted: list[str] = []
        self.originals: dict[str, str] = {}
        """The design that each copy was made from, if that has a name or a file."""
        self.copies: set[str] = set()

    def suggest_name(self, name: str, suffix: str) -> str:
        """Return a name with ``suffix`` that no design has, not even a deleted one."""
        wanted = append_name_suffix(name, suffix)
        return find_unused_name(wanted, self._store, self._store.list_deleted_names())

    def require_free_name(self, name: str) -> None:
        """Reject a name that is invalid, or that a preset or a saved design has."""
        validate_new_name(name)
        if name in self._store.names():
            raise NameTaken(f"A design named {name} already exists.", hint="Choose another name.")

    def duplicate(self, name: str, new_name: str) -> None:
        """Copy a design with its comments. An imported cluster exists, and so keeps its name."""
        saved, data = self._store.read(name)
        design = parse_saved_design(saved, data)
        self.require_free_name(new_name)
        copy = copy_design(design, new_name, keep_description=True, rename_imported=False)
        text = write_keeping_comments(
            release_renamed_copy(design, copy), data.decode(errors="replace")
        )
        self.register_copy(name, self._store.save(new_name, text, copy_of=saved.path))

    def register_copy(self, name: str | None, copy: SavedDesignFile) -> None:
        """Remember where a saved copy came from, and what its original has written back."""
        self._follow_displaced(copy)
        self.copies.add(copy.name)
        if name is not None:
            self.originals[copy.name] = name
            original = Path(name) if is_path(name) else self._store.folder / f"{name}.yaml"
            record = read_record(self._store, WRITE_BACK_RECORD, original)
            write_record(self._store, WRITE_BACK_RECORD, copy.path, record)

    def rename(self, name: str, new_name: str) -> SavedDesignFile:
        """Rename a design, but not its cluster, which may be deployed."""
        validate_design_name(name)
        self._store.read(name)  # a missing design is reported before a name that is taken
        self.require_free_name(new_name)
        renamed = self._store.rename(name, new_name)
        self._follow_displaced(renamed)
        self._follow_rename(name, new_name)
        return renamed

    def delete(self, name: str) -> None:
        """Delete a design. Its history and any unsaved work on it stay."""
        self._store.delete(name)
        self._deleted.append(name)

    def find_last_deleted(self) -> str | None:
        """Return the design that an undo would restore."""
        restorable = self._store.list_deleted_names() if self._deleted else ()
        return next((name for name in reversed(self._deleted) if name in restorable), None)

    def _follow_displaced(self, saved: SavedDesignFile) -> None:
        if saved.displaced:
            self._follow_rename(saved.name, saved.displaced)

    def _follow_rename(self, name: str, new_name: str) -> None:
        def follow(each: str) -> str:
            return new_name if each == name else each

        self._deleted = [*map(follow, self._deleted)]
        self.originals = {follow(copy): follow(source) for copy, source in self.originals.items()}
