"""Tell the steps for the user's own files which EKS cluster those describe."""

from __future__ import annotations

from advisor.formats.editing.rollout import EditedFiles
from advisor.formats.import_result import ValueOrigin
from advisor.formats.steps.calls import Word


def build_edit_variables(edit: EditedFiles) -> dict[str, Word | tuple[Word, ...]]:
    """Return ``REGION``, and ``CLUSTER`` unless the user must set it."""
    # The name of a design can be normalized or guessed, and so be that of another cluster.
    if any(r.path == "name" and r.how is ValueOrigin.READ for r in edit.imported.readings):
        return {"CLUSTER": edit.transition.after.name, "REGION": edit.region}
    return {"REGION": edit.region}
