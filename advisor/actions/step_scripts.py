"""Turn the steps for the user's own files into a short list and a script in the data folder."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from advisor.errors import StorageError
from advisor.formats.exporting.script_setup import check_account, check_files
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.scripts import render_single_script
from advisor.formats.steps.step import Consent, Notice, Procedure, Prose
from advisor.formats.steps.summary import needs_script, summarize_steps
from advisor.model.design import Design
from advisor.store.scripts import save_script

if TYPE_CHECKING:
    from advisor.store.designs import DesignStore


class ScriptSource(NamedTuple):
    """The steps that apply an edit of a cluster's files."""

    cluster: str
    procedure: Procedure
    texts: Mapping[str, str]
    """What the edited files must contain, by path."""
    notes: Sequence[str] = ()
    """What the caller shows before the steps. The script repeats it, and asks."""
    reads_files: bool = True
    """Whether the commands have paths, which start at the current folder."""
    design: Design | None = None
    """The script stops in another account than this design's."""

    def render(self, *preparation: Call) -> str:
        """Return the script. Without any ``preparation``, it runs in the current folder."""
        notes = [Notice(Prose(note, Consent.PERSON)) for note in self.notes]
        procedure = replace(self.procedure, notices=[*notes, *self.procedure.notices])
        checks = [*check_account(self.design), *check_files(self.texts)]
        return render_single_script(procedure, [*preparation, *checks])


def move_steps_to_script(
    source: ScriptSource, store: DesignStore, blocks: Sequence[str]
) -> list[str]:
    """Save the script, and return the numbered list with the command that runs it.

    ``blocks`` has the same steps for pasting. It is returned if no script is needed or possible.
    """
    if not needs_script(source.procedure):
        return list(blocks)
    try:
        preparation = [call_program("cd", str(Path.cwd()))] if source.reads_files else []
        path = save_script(store.root, source.cluster, source.render(*preparation))
    except FileNotFoundError:
        problem = "The current folder was deleted."
    except StorageError as error:
        problem = error.message
    else:
        return summarize_steps(source.procedure, quote_shell_word(str(path)))
    return [f"{problem} No script was saved, so paste these blocks one at a time.", *blocks]
