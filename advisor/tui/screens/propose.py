"""The screen that proposes designs for a given workload and budget."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from ipaddress import ip_network
from typing import TYPE_CHECKING, ClassVar, Final

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Container, Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.screen import Screen
from textual.widgets import Input, OptionList, Static

from advisor.actions.propose import build_requirements
from advisor.actions.workload import workload_from_totals
from advisor.errors import AdvisorError
from advisor.explore import compute_objectives
from advisor.explore.proposals import (
    DesignRequirements,
    Proposal,
    Proposals,
    propose,
)
from advisor.explore.requirements import PodRequests, complete_goals
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.vocabulary import Environment, Purchase, Tool
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.report.downtime import format_api_downtime, format_design_share, format_headline
from advisor.report.proposal_notes import list_assumptions
from advisor.report.proposals import describe_proposal_nodes, explain_why_no_design_fits
from advisor.report.search_results import make_progress_reporter
from advisor.report.text import capitalize_first, format_count
from advisor.report.totals import (
    describe_estimates,
    describe_spot_range,
    format_monthly_total,
)
from advisor.session import apply_changes
from advisor.store.files import validate_design_name
from advisor.tui.background import BackgroundSearch, Finished, Progressed, Result
from advisor.tui.small_terminal import TooSmall
from advisor.tui.summary import format_whole_dollars
from advisor.tui.theme import render_finding_counts
from advisor.tui.widgets.detail_list import Detailed, DetailRow, build_heading_row, truncate_text
from advisor.tui.widgets.footer import Footer
from advisor.tui.widgets.key_hints import KeyHints

if TYPE_CHECKING:
    from advisor.explore import SearchContext

_MUTED: Final = "$foreground-muted"
_KEYS: Final = "Enter: find designs   Tab: next field"
_POD_SIZE: Final = re.compile(r"(\d{1,5}(?:\.\d+)?)[, ]+(\d{1,5}(?:\.\d+)?) ?(?:GiB?)?")
_TOOLS: Final = ("kops", "eksctl", "cloudformation", "terraform", "capa", "kubeadm")


@dataclass(frozen=True, slots=True)
class ProposalFormField:
    """A field of the requirements form. ``hint`` is its placeholder text."""

    name: str
    label: str
    hint: str
    value: str = ""


_FIELDS: Final = (
    ProposalFormField("name", "Name", "cluster name", "my-cluster"),
    ProposalFormField("pods", "Pods", "maximum pod count", "100"),
    ProposalFormField("vcpus", "Total vCPUs", "all pods (default: estimate)"),
    ProposalFormField("memory", "Total memory (GiB)", "all pods (default: estimate)"),
    ProposalFormField("largest", "Largest pod", "vCPUs, GiB (default: average)"),
    ProposalFormField("peak", "Peak factor", "peak demand / requests", "1.5"),
    ProposalFormField("hours", "Hours per week", "nodes then scale to zero", "168"),
    ProposalFormField("environment", "Environment", "production (default), staging, development"),
    ProposalFormField("budget", "Budget ($/month)", "optional"),
    ProposalFormField("availability", "Availability (%)", "99.9, or 99 in development"),
    ProposalFormField("survive", "Survive AZ outage", "yes, or no in development"),
    ProposalFormField("spot", "Allow Spot", "yes or no", "yes"),
    ProposalFormField("graviton", "Graviton (arm64)", "yes or no", "no"),
    ProposalFormField("region", "Region", "AWS Region", "eu-central-1"),
    ProposalFormField("tool", "Tool", f"any, {', '.join(_TOOLS)}", "any"),
    ProposalFormField("access", "API allowlist", "optional, e.g. 8.8.4.0/24"),
    ProposalFormField("commitment", "Commitment", "e.g. compute-savings-plan-1y"),
    ProposalFormField("node-fee", "Agent fee ($/node)", "per month, optional"),
)
_LABELS: Final = {field.name: field.label for field in _FIELDS}


class ProposeScreen(Screen[Design | None]):
    """A requirements form and the matching proposals. Returns the design to open."""

    CSS_PATH: ClassVar = ["design.tcss", "propose.tcss"]
    AUTO_FOCUS = "#wish-pods"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape", "back", "Back", id="propose.back"),
        Binding("down", "app.focus_next", "Next field", show=False, id="propose.next"),
        Binding("up", "app.focus_previous", "Previous field", show=False, id="propose.previous"),
    ]

    def __init__(self, by: SearchContext) -> None:
        super().__init__()
        self._by = by
        self._found: dict[str, Proposal] = {}
        self._wishes: DesignRequirements | None = None
        self._search: BackgroundSearch | None = None
        self._own: dict[str, object] = {}
        """Validated form values that do not affect the search, such as the name."""

    def compose(self) -> ComposeResult:
        """Create the form and the proposal list."""
        title = Content.assemble(
            (" k8s-advisor ", "bold $text-primary"),
            ("│ ", "$foreground-disabled"),
            ("Describe your workload", "bold"),
        )
        yield Static(title, id="banner")
        with Container(id="propose-body"):
            with Vertical(id="wishes"):
                with VerticalScroll(id="wish-fields", can_focus=False):
                    yield from map(_build_field_row, _FIELDS)
                yield KeyHints(_KEYS, id="propose-problem")
            yield ProposalList(id="proposals")
        yield Footer()
        yield TooSmall()

    def on_unmount(self) -> None:
        """Stop any running search."""
        if self._search is not None:
            self._search.stop()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Validate the form and start the search."""
        event.stop()
        try:
            self._own, wishes = self._parse_design_overrides(), self._parse_requirements()
        except AdvisorError as problem:
            self._show_form_error(problem)
            return
        if self._search is not None:
            self._search.stop()
        self._wishes = wishes
        self._show_status("Searching for designs...   Esc: stop")
        self._search = BackgroundSearch(
            self.post_message, lambda: _search_proposals(wishes, self._by)
        )

    def _show_form_error(self, problem: AdvisorError) -> None:
        self._show_status(f"✖ {problem.message} {problem.hint}".rstrip(), "$text-error")
        for field in _FIELDS:
            if problem.message.startswith(f"{field.label}:"):
                self.query_one(f"#wish-{field.name}", Input).focus()

    def on_progressed(self, event: Progressed) -> None:
        """Show the search progress."""
        event.stop()
        if self._search is not None:
            self._show_status(f"Searching: {event.text}   Esc: stop")

    def action_back(self) -> None:
        """Stop the running search, or close the screen if there is none."""
        if self._search is None:
            self.dismiss(None)
            return
        self._search.stop()
        self._search = None
        self._show_status(_KEYS)

    def _get_field_text(self, name: str) -> str:
        return self.query_one(f"#wish-{name}", Input).value.strip()

    def _parse_number_field(self, name: str, least: float, most: float) -> float | None:
        text = self._get_field_text(name).replace(",", "")
        if not text:
            return None
        label = _LABELS[name]
        try:
            number = float(text)
        except ValueError:
            raise AdvisorError(f"{label}: {text!r} is not a number.") from None
        if not least <= number <= most:
            raise AdvisorError(f"{label}: expected {least:,g} to {most:,g}.")
        return number

    def _parse_api_allowlist(self) -> list[str]:
        """Parse the API allowlist into CIDRs. Raises ``AdvisorError``."""
        try:
            words = re.split(r"[,\s]+", self._get_field_text("access"))
            return [str(ip_network(word, strict=False)) for word in words if word]
        except ValueError as problem:
            raise AdvisorError(f"API allowlist: {problem}.") from None

    def _parse_design_overrides(self) -> dict[str, object]:
        """Return the design fields that do not affect the search. Raises ``AdvisorError``."""
        name = self._get_field_text("name")
        validate_design_name(name)
        fields: dict[str, object] = {"name": name, "title": "", "story": "", "sources": []}
        if access := self._parse_api_allowlist():
            fields["control_plane.endpoint.public_cidrs"] = access
        apply_changes(Design(name=name), fields)  # validates the values
        return fields

    def _parse_requirements(self) -> DesignRequirements:
        """Parse the search requirements from the form. Raises ``AdvisorError``."""
        load = workload_from_totals(
            int(self._parse_number_field("pods", 1, 150_000) or 100),
            self._parse_number_field("vcpus", 0, 1e6) or None,
            self._parse_number_field("memory", 0, 1e7) or None,
        )
        budget = self._parse_number_field("budget", 1, 1_000_000_000)
        region, tool = self._get_field_text("region"), self._get_field_text("tool").lower()
        self._by.catalog.region(region)
        if tool not in ("", "any", *_TOOLS):
            raise AdvisorError(f"Tool: expected any or one of {', '.join(_TOOLS)}.")
        goals = complete_goals(
            self._parse_environment(),
            self._parse_number_field("availability", 90, 99.9999),
            self._parse_yes_or_no("survive"),
            int(self._parse_number_field("hours", 1, HOURS_PER_WEEK) or HOURS_PER_WEEK),
        )
        peak_factor = self._parse_number_field("peak", 1, 100)
        return replace(
            build_requirements(
                load, region, self._by.catalog, self._parse_largest_pod(), peak_factor
            ),
            **goals._asdict(),
            budget_usd=int(budget) if budget else None,
            tool=Tool(tool) if tool in _TOOLS else None,
            commitment=self._parse_commitment(),
            node_fee_usd=self._parse_number_field("node-fee", 0, 100_000),
            spot=self._parse_yes_or_no("spot") is not False,
            graviton=bool(self._parse_yes_or_no("graviton")),
        )

    def _parse_yes_or_no(self, name: str) -> bool | None:
        text = self._get_field_text(name).lower()
        if text not in ("", "y", "yes", "n", "no"):
            raise AdvisorError(f"{_LABELS[name]}: expected yes or no.")
        return text.startswith("y") if text else None

    def _parse_environment(self) -> Environment | None:
        """Parse the environment, which may be abbreviated."""
        text = self._get_field_text("environment").lower()
        matching = [each for each in Environment if each.startswith(text)]
        if not matching:
            raise AdvisorError(f"Environment: expected one of {', '.join(Environment)}.")
        return matching[0] if text else None

    def _parse_largest_pod(self) -> PodRequests | None:
        text = self._get_field_text("largest")
        if not text:
            return None
        if not (match := _POD_SIZE.fullmatch(text)):
            raise AdvisorError("Largest pod: expected vCPUs and GiB, such as 4, 24.")
        return PodRequests(float(match[1]), float(match[2]))

    def _parse_commitment(self) -> Purchase:
        text = self._get_field_text("commitment").lower()
        try:
            return Purchase.ON_DEMAND if text in ("", "none") else Purchase(text)
        except ValueError:
            raise AdvisorError(f"Commitment: expected one of {', '.join(Purchase)}.") from None

    def on_result(self, event: Result) -> None:
        """Show the matching proposals, or the closest ones if none match."""
        event.stop()
        found: Proposals = event.value
        self._found.clear()
        if found.fitting:
            title = "Best trade-offs that meet your requirements"
            named = [(capitalize_first(", ".join(each.titles)), each) for each in found.fitting]
            self._show_status("Enter: open the design   Esc: back")
        else:
            title = "Closest designs (none meets all requirements)"
            named = [
                (capitalize_first(f"without {each.wish}"), each.proposal)
                for each in found.compromises
            ]
            self._show_status(
                f"No design fits. {explain_why_no_design_fits(found)}", "$text-warning"
            )
        rows = [build_heading_row("found", title)]
        rows += [self._build_proposal_row(words, proposal) for words, proposal in named]
        assumptions = list_assumptions(self._wishes, found) if self._wishes else []
        rows.append(build_heading_row("assumptions", "Assumptions"))
        rows += [_build_assumption_row(n, each.text) for n, each in enumerate(assumptions)]
        self.add_class("-answered")
        view = self.query_one(ProposalList)
        view.show(Content(""), rows)
        view.take_focus()
        if found.notes:
            self.notify("\n".join(found.notes), timeout=12, markup=False)

    def on_finished(self, event: Finished) -> None:
        """Show the error if the search failed."""
        event.stop()
        self._search = None
        if event.problem is not None:
            self._show_form_error(event.problem)

    def _build_proposal_row(self, title: str, proposal: Proposal) -> DetailRow:
        row_id = f"proposal-{len(self._found)}"
        self._found[row_id] = proposal
        design = proposal.found.evaluation.design
        cents, _, components = compute_objectives(proposal.found.evaluation)
        availability = proposal.found.evaluation.availability
        words = describe_proposal_nodes(proposal)
        usd = f"${Decimal(cents) / 100:,.0f}/month"
        headline = f"Downtime {format_headline(availability)}"

        def draw(width: int) -> Content:
            first = Content(truncate_text(f"{title}: {words}", width - 2))
            return Content.assemble("  ", first, (f"\n    {usd}   {headline}", _MUTED))

        findings = render_finding_counts(
            self._by.evaluate(paths.replace(design, self._own)).findings.fired
        ) or Content("no findings")
        bill = proposal.found.evaluation.bill
        notes = filter(None, (describe_spot_range(bill), describe_estimates(bill)))
        detail = Content.assemble(
            (f"{words}\n", "bold"),
            f"{format_monthly_total(bill, format_whole_dollars)}, "
            f"{format_count(components, 'self-managed component')}   ",
            findings,
            f"\n{format_design_share(availability)}   {format_api_downtime(availability)}",
            *(f"\n{note}" for note in notes),
        )
        return DetailRow(row_id, draw, detail)

    def open(self, row: DetailRow | None) -> None:
        """Return the proposal in ``row`` with the name and allowlist from the form."""
        proposal = self._found.get(row.id) if row else None
        if proposal is not None and self.is_active:  # a double click opens it once
            try:
                self.dismiss(
                    apply_changes(proposal.found.evaluation.design, self._parse_design_overrides())
                )
            except AdvisorError as problem:  # the form was edited after the search
                self._show_form_error(problem)

    def _show_status(self, text: str, style: str = _MUTED) -> None:
        self.query_one(KeyHints).set_text(text, style)


class ProposalList(Detailed):
    """The list of proposed designs."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "open", "Open", priority=True, id="propose.open"),
    ]

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the proposal when its highlighted row is clicked."""
        self.action_open()

    def action_open(self) -> None:
        """Open the design below the cursor."""
        if isinstance(self.screen, ProposeScreen):
            self.screen.open(self.current_row)


def _build_field_row(field: ProposalFormField) -> Horizontal:
    return Horizontal(
        Static(field.label, classes="wish-label"),
        Input(field.value, field.hint, compact=True, id=f"wish-{field.name}"),
        classes="wish",
    )


def _build_assumption_row(number: int, text: str) -> DetailRow:
    def draw(width: int) -> Content:
        return Content.styled(f"  {truncate_text(text, width - 2)}", _MUTED)

    return DetailRow(f"assumption-{number}", draw, Content(text))


def _search_proposals(wishes: DesignRequirements, by: SearchContext) -> Iterable[Proposals]:
    yield propose(wishes, replace(by, progress=make_progress_reporter(BackgroundSearch.report)))
