"""The MCP tools. Each loads its input and calls the application layer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from io import BytesIO
from pathlib import Path
from typing import Annotated, Any, Final

from pydantic import Field

from advisor import api
from advisor.actions.loading.load import (
    add_named_manifests,
    load_for_comparison,
    load_matching,
    load_reference,
)
from advisor.actions.rules.lookup import find_catalog_entry, search_catalog
from advisor.actions.whatif import simulate_failure, simulate_node_drains, simulate_scenario
from advisor.errors import AdvisorError, NotFoundError
from advisor.inputs import STDIN, InputOptions
from advisor.mcp import builders, responses
from advisor.mcp.arguments import ToolInputs, add_input_arguments, add_need_arguments
from advisor.model.vocabulary import (
    ScenarioId,
)
from advisor.report.failures.rescheduling import drains_data
from advisor.store.project import Project
from advisor.text import format_count

_MAX_COMPARED: Final = 5

DesignName = Annotated[
    str | None, Field(description="A preset, or a file or folder below the server's root.")
]
ScenarioName = Annotated[
    str | None, Field(description=f"Instead of lost, the worst case of: {', '.join(ScenarioId)}.")
]


class AdvisorTools:
    """Read-only tools for presets and for the files below ``root``.

    Each public method is a tool, and its docstring is the description that clients see. Invalid
    input raises ``AdvisorError``.
    """

    def __init__(self, root: Path, context: api.Context, default_date: str | None = None) -> None:
        self._root = root.resolve()
        self._context = replace(context, project=Project(self._root, is_confined=True))
        self._default_date = default_date

    def _context_at(self, at: str | None) -> api.Context:
        return self._create_context(ToolInputs(at=at))

    def _create_context(self, inputs: ToolInputs) -> api.Context:
        # A server can run for days, so "today" is determined for each call.
        return self._context.apply_inputs(replace(inputs, at=inputs.at or self._default_date))

    def _create_options(self, inputs: ToolInputs, text: str | None = None) -> InputOptions:
        return InputOptions(
            var_files=inputs.var_files,
            workspace=inputs.workspace or "",
            cluster=inputs.cluster or "",
            region=inputs.region or "",
            root=self._root,
            stdin=None if text is None else BytesIO(text.encode(errors="replace")),
            stdin_name=str(self._root / "design_text"),
        )

    def _locate(
        self, design: str | None, inputs: ToolInputs
    ) -> tuple[str, api.Context, InputOptions]:
        if (design is None) == (inputs.design_text is None):
            raise AdvisorError("Pass either design or design_text.")
        options = self._create_options(inputs, inputs.design_text)
        return STDIN if design is None else design, self._create_context(inputs), options

    def _load(
        self,
        design: str | None,
        inputs: ToolInputs,
        *,
        for_sizing: bool = False,
        needs_objects: bool = True,
    ) -> api.Cluster:
        clusters = [load_reference(*self._locate(design, inputs))]
        return add_named_manifests(
            clusters, inputs.manifests, for_sizing=for_sizing, needs_objects=needs_objects
        )[0]

    @add_input_arguments
    def check(self, inputs: ToolInputs, design: DesignName = None) -> responses.CheckResponse:
        """Check a design, or Terraform, eksctl, kops, CloudFormation, Cluster API or kubeadm files.

        Checks every cluster in the input unless ``cluster`` selects some. Each finding has its fix
        and the monthly cost of that fix. ``explain`` gives reasons and sources.
        """
        clusters = load_matching(*self._locate(design, inputs))
        results = [api.check(loaded) for loaded in add_named_manifests(clusters, inputs.manifests)]
        return builders.build_check_response(results, self._root)

    @add_input_arguments
    def cost(
        self, inputs: ToolInputs, design: DesignName = None, section: str | None = None
    ) -> responses.CostResponse:
        """Estimate monthly cost by category. Pass ``section`` to get a category's line items."""
        loaded = self._load(design, inputs)
        return builders.build_cost_response(loaded, api.cost(loaded), section, self._root)

    @add_input_arguments
    def availability(
        self, inputs: ToolInputs, design: DesignName = None, causes: bool = False
    ) -> responses.AvailabilityResponse:
        """Estimate yearly downtime of the workload, API and data. Set ``causes`` for details."""
        loaded = self._load(design, inputs)
        return builders.build_availability_response(loaded, self._root, causes=causes)

    @add_input_arguments
    def compare(self, inputs: ToolInputs, designs: Sequence[str] = ()) -> responses.CompareResponse:
        """Compare the cost, downtime and decisions of two to five designs.

        An input with several clusters contributes all of them, or those named in ``clusters``.
        """
        context, loaded = self._create_context(inputs), []
        if len(designs) + len(inputs.design_texts) <= _MAX_COMPARED:
            options = self._create_options(inputs)
            loaded = load_for_comparison(designs, context, options, inputs.clusters)
            for text in inputs.design_texts:
                loaded += load_matching(STDIN, context, self._create_options(inputs, text))
        if not 2 <= len(loaded) <= _MAX_COMPARED:
            raise AdvisorError("compare needs two to five designs.")
        loaded = add_named_manifests(loaded, inputs.manifests)
        return builders.build_compare_response(loaded, api.compare(loaded), self._root)

    @add_input_arguments
    def recommend(
        self,
        inputs: ToolInputs,
        design: DesignName = None,
        question: str | None = None,
        answers: Annotated[
            dict[str, Any] | None,
            Field(description="Answers to hold fixed, by question ID or title."),
        ] = None,
    ) -> responses.RecommendResponse:
        """Recommend architecture decisions, with reasons. Pass a ``question`` for its options."""
        loaded = self._load(design, inputs, for_sizing=True)
        result = api.recommend(loaded, answers=answers)
        return builders.build_recommend_response(loaded, result, question, self._root)

    @add_input_arguments
    def whatif(
        self,
        inputs: ToolInputs,
        design: DesignName = None,
        lost: Sequence[str] = (),
        incident: str | None = None,
        drain: bool = False,
        scenario: ScenarioName = None,
    ) -> responses.WhatIfResponse:
        """List the outcome of every failure scenario, or simulate one failure in detail.

        ``lost`` lists components: zone:a, nat:b, region or a node. With ``manifests``, names the
        Pending workloads. ``drain`` finds PDBs that block drains.
        """
        if scenario is not None and (lost or incident):
            raise AdvisorError(
                "Cannot combine scenario with lost or incident.",
                hint="Pass either a scenario or the components to fail.",
            )
        loaded = self._load(design, inputs)
        drains = drains_data(simulate_node_drains(loaded)) if drain else None
        if scenario is not None:
            result = simulate_scenario(loaded, scenario)
        elif lost or incident:
            result = simulate_failure(loaded, lost, incident)
        else:
            return builders.build_scenarios_response(loaded, drains, self._root)
        return builders.build_whatif_response(loaded, result, drains, self._root)

    @add_input_arguments
    def explain(
        self, inputs: ToolInputs, rule: str, design: DesignName = None
    ) -> responses.ExplainResponse:
        """Explain a rule's rationale, remediation and sources. Pass ``design`` for its result."""
        context = self._create_context(inputs)
        has_cluster = design is not None or inputs.design_text is not None
        loaded = self._load(design, inputs) if has_cluster else None
        definition = find_catalog_entry(context.rules, rule, loaded)
        return builders.build_explain_response(definition, loaded, context, self._root)

    def search_rules(self, query: str) -> responses.SearchRulesResponse:
        """Find rules by keyword or abbreviation (PDB, IMDSv2). Pass an id to explain."""
        rules = search_catalog(self._context.rules, query)
        return builders.build_search_response(rules)

    @add_input_arguments
    def upgrade(
        self,
        inputs: ToolInputs,
        design: DesignName = None,
        to: str | None = None,
        step: int | None = None,
        start: Annotated[
            str | None, Field(description="The running version, if the input does not state it.")
        ] = None,
    ) -> responses.UpgradeResponse:
        """Plan a Kubernetes version upgrade. Pass ``step`` to get that step's commands."""
        from advisor.report.upgrade import upgrade_data

        loaded = self._load(design, inputs, needs_objects=False)
        data = upgrade_data(api.plan_upgrade(loaded, to=to, start=start, root=self._root))
        return builders.build_upgrade_response(loaded, data, step, self._root)

    @add_input_arguments
    def explore(
        self, inputs: ToolInputs, design: DesignName = None, number: int | None = None
    ) -> responses.ExploreResponse:
        """List savings by dollars, then cheaper or more available designs by platform."""
        from advisor.actions.explore import explore
        from advisor.report.search.results import explore_result_data

        loaded = self._load(design, inputs, for_sizing=True)
        result = explore(loaded)
        if number is not None and not 1 <= number <= len(result.designs):
            found = format_count(len(result.designs), "design")
            raise NotFoundError(
                f"Invalid number {number}: the search found {found}, numbered from 1."
            )
        data = explore_result_data(loaded.design_evaluation, result)
        return builders.build_explore_response(loaded, data, number, self._root)

    @add_input_arguments
    def export(
        self,
        inputs: ToolInputs,
        target: Annotated[
            str, Field(description="terraform, eksctl, kops, cloudformation, capa or kubeadm.")
        ],
        design: DesignName = None,
        file: Annotated[
            str | None, Field(description="One of folder_files (default: the main file).")
        ] = None,
        tool_version: Annotated[str | None, Field(description="The release of the target.")] = None,
        force: Annotated[
            bool, Field(description="Return the text even if it is rejected.")
        ] = False,
    ) -> responses.ExportResponse:
        """Return the text of a design's files for a provisioning tool. Nothing is written."""
        loaded = self._load(design, inputs)
        result = api.export(loaded, target, tool_version=tool_version)
        return builders.build_export_response(loaded, result, file, self._root, force=force)

    @add_need_arguments
    def propose(
        self,
        needs: Mapping[str, Any],
        take: Annotated[
            str | None, Field(description="recommended, or a value of best_in: returns its design.")
        ] = None,
        at: str | None = None,
        vpc_files: Annotated[
            Sequence[str],
            Field(description="Output of aws ec2 describe-subnets, -vpcs, -route-tables."),
        ] = (),
        vpc_id: str | None = None,
        subnets: Sequence[str] = (),
    ) -> responses.ProposeResponse:
        """Recommend a design for a workload, beside the cheapest and the most resilient one."""
        from advisor.report.search.proposals import proposals_data

        context = self._context_at(at)
        vpc = None
        if vpc_files or vpc_id or subnets:
            vpc = api.read_vpc(vpc_files, context, vpc_id=vpc_id, subnets=subnets, root=self._root)
        result = api.propose(context, vpc=vpc, **needs)
        data = proposals_data(result, context.today, vpc)
        return builders.build_propose_response(result, data, take)
