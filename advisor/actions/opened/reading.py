"""One reading of a cluster's files, and what they become with a design's edits."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from advisor.actions.editing.cluster_files import ClusterFiles, encode_text
from advisor.actions.editing.design_source import DesignSource
from advisor.actions.editing.write_back import WriteBack, plan_write_back
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import replace_files
from advisor.actions.opened.pending_edits import (
    carry_edits,
    is_environment,
    list_edited_paths,
    list_new_names,
    overlaps,
    rename_group_in_path,
    rename_groups,
)
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.formats.editing.concurrent_edits import is_in_files, list_changed_values
from advisor.formats.editing.user_edits import record_imported_values
from advisor.inputs import LoadedDesign
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.store.origins import describe_origin

_CACHE_SIZE: Final = 12


def record_origin(loaded: LoadedDesign) -> Design:
    """Return the loaded design with the record from which its edits can be written back."""
    design = loaded.design
    if loaded.imported is None or not (loaded.text or loaded.location):
        return design
    values: dict[str, Any] = {"location": loaded.location}
    if loaded.text:
        values["tool"] = design.provisioner.tool
        values |= describe_origin(encode_text(loaded.text), loaded.name)
    design = design.model_copy(update={"origin": design.origin.model_copy(update=values)})
    return record_imported_values(design, loaded.imported.design)


@dataclass(frozen=True, eq=False, repr=False)
class WritePreview:
    """A cluster as its files would be after a design is written to them."""

    design: Design
    cluster: Cluster
    """What the edited files define."""
    evaluation: Evaluation
    """What ``cost`` and ``check`` report for them, given the answers that they are silent on."""
    write_back: WriteBack | None
    """None if the design changes no setting, or if there is an ``obstacle``."""
    written: tuple[str, ...]
    unwritten: tuple[str, ...]
    """The edited paths that the files cannot hold."""
    new_names: Mapping[str, str]
    """The name in the edited files of each node group that is replaced."""
    obstacle: AdvisorError | None = None
    """Why nothing can be written."""


class Reading:
    """The files as they were read at one time. Any thread can ask for a preview."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.loaded = cluster, cluster.as_source()
        self.design = record_origin(self.loaded)
        assert cluster.imported is not None, "the files belong to another tool"
        self.source = DesignSource(
            cluster.imported.source, self.loaded.text or None, self.loaded.location
        )
        self.files = ClusterFiles.from_cluster(cluster)
        self._previews: deque[WritePreview] = deque(maxlen=_CACHE_SIZE)
        self._lock = threading.Lock()

    def find_preview(self, design: Design) -> WritePreview | None:
        """Return the preview of ``design`` if it is already known."""
        return next((known for known in tuple(self._previews) if known.design == design), None)

    def preview(self, design: Design) -> WritePreview:
        """Edit the files in memory to match ``design``, and read the result."""
        with self._lock:
            if (preview := self.find_preview(design)) is None:
                preview = self._build_preview(design)
                self._previews.appendleft(preview)
            return preview

    def _build_preview(self, design: Design) -> WritePreview:
        edited = list_edited_paths(self.design, design)
        if not list_changed_values(self.design, design):
            evaluation = self._evaluate(self.cluster, design, (), {})
            return WritePreview(design, self.cluster, evaluation, None, (), tuple(edited), {})
        try:
            return self._preview_edits(design, edited)
        except AdvisorError as error:
            evaluation = self._evaluate(self.cluster, design, (), {})
            return WritePreview(design, self.cluster, evaluation, None, (), (*edited,), {}, error)

    def _preview_edits(self, design: Design, edited: list[str]) -> WritePreview:
        write_back = plan_write_back(design, self.source, self.files)
        after, cluster = write_back.edit.after, self.cluster
        left = [unwritten.change.path for unwritten in write_back.unwritten]
        written: tuple[str, ...] = ()
        if write_back.edits and after.imported is not None:
            cluster = replace_files(cluster, after.input, after.imported)
            written = tuple(p for p in edited if is_in_files(p) and not overlaps(p, left))
        names = list_new_names(write_back.renames)
        unwritten = tuple(path for path in edited if path not in written)
        evaluation = self._evaluate(cluster, design, written, names)
        return WritePreview(design, cluster, evaluation, write_back, written, unwritten, names)

    def _evaluate(
        self, cluster: Cluster, design: Design, written: tuple[str, ...], names: Mapping[str, str]
    ) -> Evaluation:
        """An answer fills in what the files leave open. It never overrides what they say."""
        assumed, from_objects = cluster.design.origin.assumed, self.design.origin.from_objects
        in_files = [rename_group_in_path(path, names) for path in written]

        def is_answer(path: str) -> bool:
            if is_assumed(assumed, path):
                return not overlaps(path, in_files)
            return not (is_in_files(path) or overlaps(path, from_objects))

        read = cluster.design.origin.model_copy(update={"tool": self.design.origin.tool})
        onto = cluster.design.model_copy(update={"origin": read})
        own, base = rename_groups(design, names), rename_groups(self.design, names)
        try:
            answered = carry_edits(own, base, onto, is_answer)
        except AdvisorError:  # an answer depends on a change that the files cannot hold
            answered = carry_edits(own, base, onto, is_environment)
        return replace(cluster, design=answered).evaluation
