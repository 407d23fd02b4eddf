"""Duplicate, rename and delete saved designs, with everything that is kept under their names."""

from __future__ import annotations

from pathlib import Path

from advisor.actions.designs import copy_design, find_unused_name, validate_new_name
from advisor.model.comments import write_keeping_comments
from advisor.store.designs import DesignStore, NameTaken, SavedDesignFile, parse_saved_design
from advisor.store.files import append_name_suffix, is_path, validate_design_name
from advisor.store.recovery import RecoveryStore
from advisor.store.user_files import POSITION_RECORD, WRITE_BACK_RECORD, read_record, write_record


class SavedDesigns:
    """Changes the saved designs, and remembers its copies and deletions.

    No method replaces a design, and each can raise ``AdvisorError``.
    """

    def __init__(self, store: DesignStore, recoveries: RecoveryStore) -> None:
        self._store, self._recoveries = store, recoveries
        self._deleted: list[str] = []
        self.originals: dict[str, str] = {}
        """The design that each copy was made from."""

    def suggest_name(self, name: str, suffix: str) -> str:
        """Return a name with ``suffix`` that no design has, not even a deleted one."""
        wanted = append_name_suffix(name, suffix)
        return find_unused_name(wanted, self._store, self._store.list_deleted_names())

    def claim_name(self, name: str) -> None:
        """Make sure that ``name`` is free. A deleted design stays restorable under another name."""
        validate_new_name(name)
        if name in self._store.names():
            raise NameTaken(f"A design named {name} already exists.", hint="Choose another name.")
        if name in self._store.list_deleted_names():
            new_name = self.suggest_name(name, "deleted")
            self._store.rename_deleted(name, new_name)
            self._follow_rename(name, new_name)

    def duplicate(self, name: str, new_name: str) -> None:
        """Copy a design with its comments. An imported cluster exists, and so keeps its name."""
        saved, data = self._store.read(name)
        design = parse_saved_design(saved, data)
        self.claim_name(new_name)
        design = copy_design(design, new_name, keep_description=True, rename_imported=False)
        text = write_keeping_comments(design, data.decode(errors="replace"))
        self._store.save(new_name, text, copy_of=saved.path)
        self.register_copy(name, new_name)

    def register_copy(self, name: str, new_name: str) -> None:
        """Remember where a saved copy came from, and what its original has written back."""
        self.originals[new_name] = name
        self._copy_record(WRITE_BACK_RECORD, name, new_name)

    def rename(self, name: str, new_name: str) -> SavedDesignFile:
        """Rename a design, but not its cluster, which may be deployed."""
        validate_design_name(name)
        self._store.read(name)  # no deleted design gives up its name for one that is missing
        self.claim_name(new_name)
        renamed = self._store.rename(name, new_name)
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

    def _follow_rename(self, name: str, new_name: str) -> None:
        def follow(each: str) -> str:
            return new_name if each == name else each

        self._deleted = [*map(follow, self._deleted)]
        self.originals = {follow(copy): follow(source) for copy, source in self.originals.items()}
        self._recoveries.follow_rename(name, new_name)
        for kind in (POSITION_RECORD, WRITE_BACK_RECORD):
            self._copy_record(kind, name, new_name)
            write_record(self._store, kind, self._locate_design(name), {})

    def _copy_record(self, kind: str, name: str, new_name: str) -> None:
        record = read_record(self._store, kind, self._locate_design(name))
        write_record(self._store, kind, self._locate_design(new_name), record)

    def _locate_design(self, reference: str) -> Path:
        return Path(reference) if is_path(reference) else self._store.folder / f"{reference}.yaml"
