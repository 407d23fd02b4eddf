"""The values that the Export form asks for, and how they get into the open design."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor import decisions
from advisor.actions.export import form_values
from advisor.actions.export.addon_checklist import map_addons_by_required_field
from advisor.actions.export.form_values import DOMAIN, WITHOUT_DOMAIN
from advisor.decisions.conditions import goes_without_domain
from advisor.errors import AdvisorError
from advisor.formats.exporting.bundle_model.placeholders import find_subnet_placeholder
from advisor.model.changes import apply_changes
from advisor.model.design import cluster_exists
from advisor.model.queries.api_access import ALLOWLIST, describe_allowlist_fault
from advisor.tui.questions.question import WizardQuestion, build_question
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.screens.export.rows import join_lines
from advisor.tui.screens.files import export_writing

if TYPE_CHECKING:
    from advisor.formats.exporting.result import Export, Placeholder
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.screens.export.preview import ExportPreview

NAME: Final = "name"
SUBNETS: Final = "network.subnets"
FOLDER: Final = "folder"
"""The one key that is no path in the design."""
_FIRST_SECTIONS: Final = ("network", "control_plane", "provisioner", "identity", "load_balancing")
_FILE_SUFFIXES: Final = (".yaml", ".yml", ".json", ".tf", ".template")
_CAN_WAIT: Final = "You can leave this empty for now, but nothing can be deployed without it."
_SUGGESTED: Final = "Enter accepts this name for a new bucket. To use your own, type its name."


class FormAnswers:
    """The name, the missing values and the folder. Each edit raises ``AdvisorError``."""

    def __init__(self, work: OpenDesign, bucket_suffix: str, *, asks_for_folder: bool) -> None:
        self._work, self._suffix, self._asks_for_folder = work, bucket_suffix, asks_for_folder
        self.missing: dict[str, Placeholder] = {}
        """By path."""
        self._export: Export | None = None
        self._filled: set[str] = set()
        self._addons: dict[str, str] = {}
        self._target, self._typed_output = work.export_target, ""
        self._domain_answers: dict[str, str] = {}
        """What "No domain yet" has replaced."""

    def follow(self, preview: ExportPreview) -> None:
        """Take the missing values of an export. An edit of the cluster's own files has none."""
        design = self._work.design
        self._export = preview.ready.export if preview.ready and not preview.is_edit else None
        if self._target != self._work.export_target:  # another tool gets its own folder
            self._target, self._typed_output = self._work.export_target, ""
        values = self._export.missing_values if self._export else find_subnet_placeholder(design)
        self.missing = {
            each.field: each for each in values if decisions.find_decision_by_path(each.field)
        }
        self._addons = map_addons_by_required_field(design, self._work.session.catalog)

    @property
    def output(self) -> str:
        """The folder or the file to write; empty if the export has none."""
        if self._export is None or not self._asks_for_folder:
            return ""
        return self._typed_output or export_writing.suggest_output(self._work, self._export)

    @property
    def writes_one_file(self) -> bool:
        """Whether the user has typed the name of a file instead of a folder."""
        return bool(self._typed_output) and not self._typed_output.endswith("/")

    def list_keys(self) -> list[str]:
        """Return the rows to show. One that was filled in here stays, for corrections."""
        keys = [] if self._work.is_name_fixed else [NAME]
        keys += sorted(
            filter(self._is_shown, {*self.missing, *self._filled, SUBNETS, DOMAIN} - {NAME}),
            key=_rank_path,
        )
        return [*keys, FOLDER] if self.output else keys

    def _is_shown(self, path: str) -> bool:
        design = self._work.design
        if path == SUBNETS:
            return path in self.missing or (
                bool(design.network.vpc_id) and not cluster_exists(design)
            )
        if path == DOMAIN and goes_without_domain(design):
            return self._export is not None
        decision = decisions.find_decision_by_path(path)
        is_filled = path in self._filled and decision is not None and decision.applies(design)
        return is_filled or path in self.missing

    def describe(self, key: str) -> tuple[str, Content]:
        """Return the value to show, which can be a suggestion, and its explanation."""
        if key == FOLDER:
            assert self._export is not None, "only an export has a folder"
            return self.output, Content(export_writing.describe_output(self._export))
        question = self._build_question(key)
        if key not in self.missing:
            return question.brief_answer if key == SUBNETS else question.text, Content(question.why)
        if key == SUBNETS:
            return "", join_lines(question.why, Content.styled(self.missing[key].advice, WARNING))
        if key == ALLOWLIST and (fault := describe_allowlist_fault(self._work.design)):
            return "", Content.styled(fault, WARNING)
        suggestion = form_values.suggest_bucket(self._work.design, key, self._suffix)
        hint = _SUGGESTED if suggestion else _CAN_WAIT
        if addon := self._addons.get(key):
            hint += f" To do without one, untick {addon} under Add-ons."
        return suggestion, join_lines(question.why, Content.styled(hint, MUTED))

    def _build_question(self, path: str) -> WizardQuestion:
        decision = decisions.find_decision_by_path(path)
        assert decision is not None, path
        return build_question(decision, self._work.design, self._work.session.catalog, None)

    async def set_text(self, key: str, text: str) -> None:
        """Take a typed value. A domain also restores the answers of "No domain yet"."""
        work = self._work
        if key == FOLDER:
            export_writing.check_output_path(text)
            is_folder = not (text.endswith(_FILE_SUFFIXES) or Path(text).expanduser().is_file())
            self._typed_output = f"{text.rstrip('/')}/" if is_folder else text
            return
        question = self._build_question(key)
        value = question.parse(text, work.design, work.session.catalog)
        form_values.require_own_value(key, value)
        if key == ALLOWLIST and (
            fault := describe_allowlist_fault(apply_changes(work.design, {key: value}))
        ):
            raise AdvisorError(fault)
        await work.settle_folder()
        if key == NAME and work.is_name_fixed:
            raise AdvisorError("A cluster that exists cannot be renamed.")
        assert question.decision is not None
        changes = decisions.build_offered_answer_patch(question.decision, value, work.design)
        if key == DOMAIN and goes_without_domain(work.design):
            changes |= form_values.choose_domain_answers(work.design, self._domain_answers)
        if work.apply(changes, question.title):
            self.missing.pop(key, None)
        self._filled.add(key)

    async def accept_suggestion(self, key: str) -> None:
        """Store the suggested bucket, unless the cluster turns out to exist."""
        await self._work.settle_folder()
        if suggestion := form_values.suggest_bucket(self._work.design, key, self._suffix):
            await self.set_text(key, suggestion)

    async def set_without_domain(self, *, is_wanted: bool) -> None:
        """Serve plain HTTP, or restore the answers that need a domain."""
        work = self._work
        await work.settle_folder()
        if is_wanted:
            self._domain_answers = form_values.get_domain_answers(work.design)
            work.apply({DOMAIN: None, **WITHOUT_DOMAIN}, "No domain yet")
        else:
            answers = form_values.choose_domain_answers(work.design, self._domain_answers)
            work.apply(answers, "Use a domain")
            self._filled.add(DOMAIN)  # its row stays while the files are prepared again


def _rank_path(path: str) -> tuple[int, str]:
    """Order the rows from the network up to the applications. The add-ons come last."""
    section = path.partition(".")[0]
    return _FIRST_SECTIONS.index(section) if section in _FIRST_SECTIONS else len(
        _FIRST_SECTIONS
    ), path
