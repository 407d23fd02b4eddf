"""``mcp``: short answers for assistants, from one folder and no other."""

from __future__ import annotations

import json
import os
import re
import sys
from pathlib import Path
from typing import Any

import jsonschema
import pytest

from advisor.api import Context
from advisor.errors import AdvisorError
from advisor.mcp.responses import RESPONSES, build_response_schemas
from advisor.mcp.tools import AdvisorTools
from advisor.scenarios import ScenarioId
from tests.cli.conftest import DESIGN, Run
from tests.contract.test_front_ends import terraform_with_two_clusters
from tests.support.dates import TODAY
from tests.support.root_module import write_module
from tests.support.vpc_replies import build_replies, save_replies

AT = TODAY.isoformat()


@pytest.fixture
def root(tmp_path: Path) -> Path:
    folder = tmp_path / "clusters"
    folder.mkdir()
    (folder / "prod.yaml").write_text(DESIGN, encoding="utf-8")
    (tmp_path / "secret.yaml").write_text(DESIGN, encoding="utf-8")
    return folder


@pytest.fixture
def tools(root: Path, home: Path) -> AdvisorTools:
    return AdvisorTools(root, Context.create(home=home))


@pytest.mark.slow
def test_findings_carry_their_fix_and_its_dollars(tools: AdvisorTools) -> None:
    found = tools.check("2018-kops", AT)
    backup = next(each for each in found.errors if each.id == "ETCD-002")
    assert backup.fix == {"etcd.backup.enabled": True}
    assert backup.usd is not None
    assert float(backup.usd) > 0
    assert all(each.fix or each.do for each in (*found.errors, *found.warnings, *found.advice))
    assert len(found.model_dump_json(exclude_defaults=True)) < 6_000


def test_what_is_short_at_first_has_more_to_ask_for(tools: AdvisorTools) -> None:
    costs = tools.cost("prod.yaml")
    assert costs.lines == []
    lines = tools.cost("prod.yaml", section="Worker nodes").lines
    assert sum(float(line.usd or 0) for line in lines) == pytest.approx(
        float(costs.sections["Worker nodes"])
    )
    with pytest.raises(AdvisorError, match='Unknown cost category "workers"'):
        tools.cost("prod.yaml", section="workers")


@pytest.mark.parametrize("way", ["../secret.yaml", "absolute", "link.yaml", "folder", "\0", "pipe"])
def test_nothing_outside_the_root_is_read(tools: AdvisorTools, root: Path, way: str) -> None:
    outside = root.parent / "secret.yaml"
    (root / "link.yaml").symlink_to(outside)
    (root / "folder").mkdir()
    (root / "folder" / "cluster.yaml").symlink_to(outside)
    os.mkfifo(root / "pipe")
    with pytest.raises(
        AdvisorError, match=r"outside the folder set with --root|Cannot find a file"
    ):
        tools.cost(str(outside) if way == "absolute" else way)


def test_an_origin_outside_the_root_is_not_read(tools: AdvisorTools, root: Path) -> None:
    origin = f"origin: {{tool: kops, file: ../secret.yaml, sha256: {'0' * 64}}}\n"
    (root / "imported.yaml").write_text(DESIGN + origin, encoding="utf-8")
    with pytest.raises(AdvisorError, match="outside the folder set with --root"):
        tools.upgrade("imported.yaml")


@pytest.mark.slow
def test_recommend_holds_answers_and_compares_the_options_asked_for(tools: AdvisorTools) -> None:
    result = tools.recommend("ha-kops", "control-plane-count", {"control-plane-count": 1}, AT)
    assert (result.asked.current, result.asked.reason) == (1, "You fixed this answer.")

    result = tools.recommend("2018-kops", "ingress", at=AT)
    assert "ingress" in [change.question for change in result.changes]
    assert result.asked.recommended != result.asked.current
    assert result.asked.recommended in [option.value for option in result.asked.options]


@pytest.mark.slow
def test_recommend_says_who_sets_up_each_option(tools: AdvisorTools) -> None:
    options = tools.recommend("eks-standard", "delivery", at=AT).asked.options
    setups = {option.value: (option.setup, bool(option.setup_note)) for option in options}
    assert setups["none"] == ("nothing-to-install", False)
    assert setups["argo-rollouts"] == ("installed", False)
    assert setups["flagger"] == ("manual", True)


def test_compare_names_no_winner_between_different_requirements(tools: AdvisorTools) -> None:
    result = tools.compare(["eks-standard", "dev"], AT)
    assert result.recommended is None
    assert "different" in result.reason
    assert [outcomes.get("zone") for outcomes in result.scenarios] == [None, "down"]


@pytest.mark.slow
def test_whatif_simulates_a_scenario_as_the_command_does(tools: AdvisorTools, run: Run) -> None:
    printed = json.loads(run("whatif", "dev", "--scenario", "zone", "--format", "json").out)
    result = tools.whatif("dev", scenario="zone")
    assert [(state.what, state.works) for state in result.states] == [
        (state["name"], state["works"]) for state in printed["states"]
    ]
    assert not all(state.works for state in result.states)


def test_whatif_rejects_an_unknown_or_combined_scenario(tools: AdvisorTools) -> None:
    with pytest.raises(AdvisorError, match='Unknown scenario "az"') as raised:
        tools.whatif("dev", scenario="az")
    assert all(name in raised.value.hint for name in ScenarioId)
    with pytest.raises(AdvisorError, match="Cannot combine scenario with lost"):
        tools.whatif("dev", ["zone:a"], scenario="zone")


@pytest.mark.slow
def test_search_rules_returns_the_best_matches_first(tools: AdvisorTools) -> None:
    found = tools.search_rules("IMDSv2")
    assert "NODE-013" in [each.id for each in found.rules[:3]]
    (best, *_) = tools.search_rules("VPC flow logs").rules
    assert (best.id, best.title) == ("NET-071", "VPC Flow Logs are disabled")


@pytest.mark.slow
def test_search_rules_limits_the_list_but_counts_every_match(tools: AdvisorTools) -> None:
    many = tools.search_rules("node")
    assert many.total > len(many.rules) == 10
    none = tools.search_rules("zeppelin")
    assert (none.rules, none.total) == ([], 0)


def test_whatif_without_a_failure_lists_every_scenario(tools: AdvisorTools) -> None:
    outcomes = {scenario.id: scenario.outcome for scenario in tools.whatif("dev").scenarios}
    assert outcomes.keys() == set(ScenarioId)
    assert outcomes["zone"] == "down"


@pytest.mark.slow
def test_a_design_is_checked_and_exported_as_text(
    tools: AdvisorTools, root: Path, run: Run
) -> None:
    before, text = _state(root), run("designs", "show", "eks-standard").out
    assert tools.check(design_text=text).summary == tools.check("eks-standard").summary
    exported = tools.export("eksctl", design_text=text)
    assert exported.text == run("export", "eksctl", "eks-standard").out
    assert tools.cost(design_text=exported.text).design == "eks-standard"
    assert "eksctl create" in tools.export("eksctl", design_text=text, file="README.md").text
    assert tools.compare(["dev"], design_texts=[text]).designs == ["dev", "eks-standard"]
    assert _state(root) == before


def test_terraform_text_is_read_within_the_root(tools: AdvisorTools) -> None:
    text = terraform_with_two_clusters()
    assert tools.cost(design_text=text, cluster="green").design == "green"
    with pytest.raises(AdvisorError, match="outside the folder"):
        tools.cost(design_text=text, var_files=["../secret.yaml"])


@pytest.mark.slow
def test_a_rejected_export_has_text_only_if_forced(tools: AdvisorTools) -> None:
    rejected = tools.export("kops", "2018-kops")
    assert (rejected.text, bool(rejected.rejected)) == (None, True)
    assert "kind: Cluster" in tools.export("kops", "2018-kops", force=True).text


@pytest.mark.parametrize("arguments", [{}, {"design": "dev", "design_text": DESIGN}])
def test_a_tool_needs_exactly_one_design(tools: AdvisorTools, arguments: dict[str, str]) -> None:
    with pytest.raises(AdvisorError, match="either design or design_text"):
        tools.cost(**arguments)


@pytest.mark.slow
async def test_an_unknown_argument_is_an_error_that_lists_the_valid_ones(
    tools: AdvisorTools,
) -> None:
    pytest.importorskip("mcp")
    from mcp.server.mcpserver.exceptions import ToolError

    from advisor.mcp.server import create_server

    server = create_server(tools)
    for tool in await server.list_tools():
        assert tool.input_schema["additionalProperties"] is False
        with pytest.raises(ToolError, match='has no argument "zeppelin"') as raised:
            await server.call_tool(tool.name, {"zeppelin": 1})
        assert ", ".join(tool.input_schema["properties"]) in str(raised.value)
    with pytest.raises(ToolError, match="Did you mean budget_usd"):
        await server.call_tool("propose", {"pods": 200, "budget": 500})


@pytest.mark.slow
async def test_hints_name_arguments_instead_of_options(tools: AdvisorTools, root: Path) -> None:
    pytest.importorskip("mcp")
    from advisor.mcp.server import create_server

    write_module(root / "infra", {"prod.tfvars": "size = 9\n", "qa.tfvars": "size = 4\n"})
    answer = await create_server(tools).call_tool("cost", {"design": "infra"})
    assert "Add the cluster argument with one of: prod, qa." in answer.content[0].text
    assert not re.search("--(cluster|load|var-file)", answer.content[0].text)
    assert tools.check("infra", cluster="billing").clusters == ["prod", "qa"]


@pytest.mark.slow
def test_schemas_are_published(run: Run) -> None:
    done = run("schema", "mcp")
    assert json.loads(done.out) == build_response_schemas()
    assert build_response_schemas().keys() == RESPONSES.keys()


ANSWERED = {
    "check": {"design": "prod.yaml"},
    "cost": {"design": "prod.yaml"},
    "availability": {"design": "prod.yaml", "causes": True},
    "compare": {"designs": ["prod.yaml", "dev"]},
    "whatif": {"design": "prod.yaml", "lost": ["zone:a"]},
    "explain": {"rule": "ETCD-005", "design": "prod.yaml"},
    "search_rules": {"query": "PDB"},
    "recommend": {"design": "dev", "question": "nat"},
    "upgrade": {"design": "prod.yaml", "step": 1},
    "export": {"target": "kops", "design_text": DESIGN},
}
GREEN = {"design": "infra", "var_files": ["prod.tfvars"], "cluster": 'module.eks["green"]'}
SELECTED = {
    "check": {"design": "infra", "var_files": ["prod.tfvars"]},
    "compare": {"designs": ["infra"], "var_files": ["prod.tfvars"]},
    "cost": GREEN,
    "whatif": GREEN | {"scenario": "no-launches"},
    "upgrade": GREEN,
}
SEARCHED = {
    "explore": {"design": "dev", "number": 1},
    "propose": {"pods": 40, "take": "recommended"},
}


@pytest.mark.long(except_first=True)
@pytest.mark.slow
@pytest.mark.parametrize(
    "questions", [ANSWERED, SELECTED, SEARCHED], ids=["answered", "selected", "searched"]
)
async def test_an_assistant_asks(
    root: Path, home: Path, questions: dict[str, dict[str, Any]]
) -> None:
    """A client of the protocol's own library, over pipes."""
    pytest.importorskip("mcp")
    from mcp import ClientSession, StdioServerParameters
    from mcp.client.stdio import stdio_client

    program = StdioServerParameters(
        command=sys.executable,
        args=["-m", "advisor", "mcp", "--root", str(root)],
        env=dict(os.environ),
    )
    (root / "infra").mkdir()
    (root / "infra" / "main.tf").write_text(terraform_with_two_clusters(), encoding="utf-8")
    (root / "prod.tfvars").write_text('release = "1.33"\n', encoding="utf-8")
    before = _state(root)
    async with stdio_client(program) as streams, ClientSession(*streams) as session:
        await session.initialize()
        tools = {tool.name: tool for tool in (await session.list_tools()).tools}
        assert tools.keys() == RESPONSES.keys()
        for name, arguments in questions.items():
            assert tools[name].annotations.read_only_hint
            answer = await session.call_tool(name, arguments)
            assert not answer.is_error, answer.content
            document = json.loads(answer.content[0].text)
            assert document == answer.structured_content
            jsonschema.validate(document, build_response_schemas()[name])
        refused = await session.call_tool("check", {"design": "../secret.yaml"})
        assert refused.is_error
        assert "outside the folder set with --root" in refused.content[0].text
    assert _state(root) == before


def _state(folder: Path) -> dict[str, int]:
    return {str(path): path.stat().st_mtime_ns for path in folder.rglob("*")}


@pytest.mark.slow
def test_propose_reads_a_vpc_below_the_root(tools: AdvisorTools, root: Path) -> None:
    found = tools.propose(20, vpc_files=[save_replies(root, build_replies()[:2])])
    assert found.region == "us-east-1"
    assert any("No route table" in note for note in found.notes)
    with pytest.raises(AdvisorError, match="outside"):
        tools.propose(20, vpc_files=[save_replies(root.parent)])
