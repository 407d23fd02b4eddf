"""Every command, format, API function and MCP tool reports the same findings, total and gaps.

One input is a Terraform root with a NodePool file and a module that is not downloaded. The other is
a running cluster whose node groups AWS refused to list. The API's answer is the reference.
"""

import html
import inspect
import json
import re
import subprocess
from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

import click
import pytest
from textual.dom import DOMNode

from advisor import api
from advisor.actions.import_ import import_live
from advisor.cli import root
from advisor.cli.analyzing import cost as cost_commands
from advisor.inputs import InputOptions
from advisor.mcp.responses import RESPONSES
from advisor.mcp.tools import AdvisorTools
from advisor.model.documents.document import write_design
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.cli import conftest as cli
from tests.support import aws_services as aws
from tests.support.dates import TODAY
from tests.support.incomplete_inputs import KARPENTER_ROOT, NODE_POOL, UNREAD_MODULE, write_root
from tests.support.live_clusters import REGION, World

home, run = cli.home, cli.run
AT = TODAY.isoformat()
TERRAFORM, DENIED = "infra", "shop.yaml"
LIVE = f"--live eks:shop --region {REGION}"


class Answer(NamedTuple):
    """What every front end must report about one input."""

    cluster: api.Cluster
    rules: list[str]
    errors: list[str]
    total: Decimal
    gaps: list[tuple[str, str, bool]]


def list_gap_keys(gaps):
    return [(gap.kind, gap.subject, gap.omits_cost) for gap in gaps]


def list_json_gap_keys(gaps):
    return [(gap["kind"], gap["subject"], gap["omits_cost"]) for gap in gaps]


@pytest.fixture(scope="module")
def server():
    with aws.aws_services() as running:
        World().answer_at(running)
        running.fail(aws.error("AccessDeniedException", 403), aws.of("ListNodegroups"))
        running.fail(aws.error("AccessDenied", 403), aws.of("DescribeAutoScalingGroups"))
        yield running


@pytest.fixture(scope="module")
def context():
    return api.Context.create(at=AT)


@pytest.fixture(scope="module")
def folder(tmp_path_factory, server, context):
    """A git repository with both inputs. Its commit has a NodePool without the error."""
    top = tmp_path_factory.mktemp("inputs")
    main = KARPENTER_ROOT + UNREAD_MODULE
    write_root(top / TERRAFORM, main, NODE_POOL.replace("al2@", "al2023@"))
    with pytest.MonkeyPatch.context() as patch:
        aws.sign_in(patch, server.url)
        live = import_live("eks:shop", context, region=REGION, aws_profile=None, progress=str)
    (top / DENIED).write_text(write_design(live.design), encoding="utf-8")
    identity = ("-c", "user.name=test", "-c", "user.email=test@example.com")
    for command in (("init",), ("add", "."), (*identity, "commit", "-m", "Add clusters")):
        subprocess.run(["git", *command], cwd=top, check=True, capture_output=True)
    write_root(top / TERRAFORM, main)
    return top


@pytest.fixture(scope="module")
def answers(folder, context):
    def build(reference):
        cluster = api.load(reference, context, root=folder)
        result = api.check(cluster)
        return Answer(
            cluster,
            sorted(finding.rule for finding in result.findings),
            [finding.rule for finding in result.errors],
            api.cost(cluster).monthly_usd,
            list_gap_keys(cluster.gaps),
        )

    return {reference: build(reference) for reference in (TERRAFORM, DENIED)}


@pytest.mark.slow
def test_the_reference_answers_have_the_error_and_the_gaps(answers):
    assert answers[TERRAFORM].errors == ["NODE-015"]
    assert [gap for gap in answers[TERRAFORM].gaps if gap[2]] == [
        ("module", "module.database", True),
        ("nodes", "nodes launched by Karpenter", True),
    ]
    assert ("aws", "managed node groups", True) in answers[DENIED].gaps
    for answer in answers.values():
        assert api.cost(answer.cluster).is_lower_bound


def test_a_rule_that_needs_the_unread_node_groups_is_not_passed(answers):
    findings = answers[DENIED].cluster.evaluation.findings
    imdsv1 = "NODE-013"
    assert imdsv1 in {finding.rule for finding in findings.not_evaluated}
    assert imdsv1 not in findings.passed


# The command line


def list_fired(findings):
    return sorted(finding["rule"] for finding in findings if finding["state"] == "fires")


class Output(NamedTuple):
    """One way to run a command. ``{}`` stands for the input."""

    arguments: str
    shows: str = ""
    """What text has besides the gaps: ``errors`` by rule ID, their ``count``, or the ``total``."""
    total: Callable | None = None
    """Finds the total and whether it is a lower bound in JSON."""
    rules: Callable | None = None
    """Finds the IDs of the findings in JSON."""
    on_stderr: bool = False
    """Whether stdout holds a file or a diff, so that the gaps go to stderr."""
    inputs: tuple[str, ...] = (TERRAFORM, DENIED)


def get_total(key, *parents):
    def find(data):
        for parent in parents:
            data = data[parent]
        return data[key], data["lower_bound"]

    return find


EXPLORE = "explore {} --hold machines"
OUTPUTS = [
    Output("check {}", "errors"),
    Output("check {} -v", "errors"),
    Output("check {} --format json", rules=lambda data: list_fired(data["findings"])),
    *(Output(f"check {{}} --format {name}", "errors") for name in ("sarif", "junit", "github")),
    Output("check {} --format markdown", "errors"),
    Output("cost {}", "total"),
    Output("cost {} -v", "total"),
    Output("cost {} --format json", total=get_total("total")),
    Output("cost {} --format csv"),
    Output("cost {} --format markdown", "total"),
    Output("cost {} --control-planes", inputs=(TERRAFORM,)),
    Output("cost diff {} dev", "total"),
    Output("cost diff {} dev --format json", total=get_total("total", "before")),
    Output("compare {} dev", "total count"),
    Output("compare {} dev -v", "total", inputs=(DENIED,)),
    Output("compare {} dev --format markdown", "total count"),
    Output("compare {} dev --format json"),
    Output("compare dev {} --format html", "errors total", inputs=(TERRAFORM,)),
    Output("compare {} --base HEAD", "errors total", inputs=(TERRAFORM,)),
    Output("compare {} --base HEAD", inputs=(DENIED,)),
    Output("compare {} --base HEAD --format markdown", "errors total", inputs=(TERRAFORM,)),
    Output("compare {} --base HEAD --format json", total=get_total("monthly_usd", "after")),
    Output("availability {}"),
    Output("availability {} --format json"),
    Output("whatif {}"),
    Output("whatif {} --fail zone:a"),
    Output("whatif {} --fail zone:a --format json"),
    Output("whatif {} --fail zone:a --drill"),
    Output("explain NODE-015 {}"),
    Output("explain NODE-015 {} --format json"),
    Output(EXPLORE, "total"),
    Output(f"{EXPLORE} --format json", total=get_total("monthly_usd", "now")),
    Output("diagram {} --format svg", "total"),
    Output("diagram {} --format drawio", "total"),
    Output("report {} --format html", "errors total", inputs=(TERRAFORM,)),
    Output("report {} --format markdown", "errors total", inputs=(DENIED,)),
    Output("upgrade {}"),
    Output("upgrade {} --format markdown"),
    Output("upgrade {} --format json"),
    Output("upgrade {} --calendar"),
    Output("upgrade {} --calendar --format icalendar"),
    Output(f"upgrade {LIVE}", inputs=(DENIED,)),
    Output(f"import {LIVE} --name copy", inputs=(DENIED,)),
    Output(f"import {LIVE} --name copy --format json", inputs=(DENIED,)),
    Output("import {} --name copy", inputs=(TERRAFORM,)),
    Output("import {} --name copy --format json", inputs=(TERRAFORM,)),
    Output("advise {}", "errors", on_stderr=True, inputs=(TERRAFORM,)),
    Output("advise {} --format json", inputs=(TERRAFORM,)),
    Output("fix {} --dry-run", on_stderr=True, inputs=(DENIED,)),
    Output("fix {} --dry-run --format json", inputs=(DENIED,)),
    Output("export eksctl {} --force", on_stderr=True),
    Output("open {} --export eksctl --force", on_stderr=True, inputs=(TERRAFORM,)),
    Output("ask {} --name copy", on_stderr=True, inputs=(TERRAFORM,)),
]
WITHOUT_CLUSTER_RESULT = {
    *("new", "propose", "rules", "prices", "designs", "schema", "completion"),
    *("mcp", "serve"),  # the tools and the wizard are tested below
}


def to_plain_text(output):
    """Undo the escaping, markup and line wrapping of any text format."""
    unfolded = output.replace("\r\n ", "")
    text = re.sub(r"</?(text|tspan)[^>]*>", " ", html.unescape(html.unescape(unfolded)))
    return " ".join(text.replace("\\", "").split())


def alternate_inputs(inputs, index):
    """Yield each input with its marks. The inputs take turns in CI."""
    for position, reference in enumerate(inputs):
        yield reference, () if position == index % len(inputs) else pytest.mark.long


def pytest_generate_tests(metafunc):
    if "output" in metafunc.fixturenames:
        cases = [
            pytest.param(output, reference, id=output.arguments.format(reference), marks=marks)
            for index, output in enumerate(OUTPUTS)
            for reference, marks in alternate_inputs(output.inputs, index)
        ]
        metafunc.parametrize(("output", "reference"), cases)
    elif "tool" in metafunc.fixturenames:
        cases = [
            pytest.param(tool, reference, marks=marks)
            for index, tool in enumerate(MCP_ARGUMENTS)
            for reference, marks in alternate_inputs((TERRAFORM, DENIED), index)
        ]
        metafunc.parametrize(("tool", "reference"), cases)


@pytest.mark.slow(except_first=True)
def test_commands_agree(output, reference, answers, folder, server, run, monkeypatch):
    monkeypatch.chdir(folder)
    aws.sign_in(monkeypatch, server.url)
    answer = answers[reference]
    date = () if output.arguments.startswith("import") else ("--at", AT)
    done = run(*output.arguments.format(reference).split(), *date)
    assert done.code in (0, 1), done.err

    if "--format json" in output.arguments:
        data = json.loads(done.out)
        assert list_json_gap_keys(data["gaps"]) == answer.gaps
        assert all(subject in " ".join(data["input_warnings"]) for _, subject, _ in answer.gaps)
        if output.total:
            total, is_lower_bound = output.total(data)
            assert (Decimal(total), is_lower_bound) == (answer.total, True)
        if output.rules:
            assert output.rules(data) == answer.rules
        return
    text = to_plain_text(done.err if output.on_stderr else done.out)
    assert [subject for _, subject, _ in answer.gaps if subject not in text] == []
    if "errors" in output.shows:
        assert [rule for rule in answer.errors if rule not in text] == []
    if "count" in output.shows and answer.errors:  # the row is folded without errors
        assert re.search(rf"Open problems[ |]+{len(answer.errors)} error", text)
    if "total" in output.shows:
        amounts = (f"${answer.total:,.0f}", f"${answer.total:,.2f}", answer.total)
        assert any(f"at least {amount}" in text for amount in amounts)


def iter_command_formats():
    """Yield each command that loads a cluster with each of its output formats."""
    click_context = click.Context(root)
    commands = {
        name: root.get_command(click_context, name) for name in root.list_commands(click_context)
    }
    for name, command in (commands | {"cost diff": cost_commands.diff}).items():
        if name not in WITHOUT_CLUSTER_RESULT:
            options = [param for param in command.params if "--format" in param.opts]
            yield from (
                (name, choice) for choice in (options[0].type.choices if options else ["text"])
            )


def test_every_command_and_format_has_an_output():
    def identify(arguments):
        name = "cost diff" if arguments.startswith("cost diff") else arguments.split()[0]
        return name, arguments.partition("--format ")[2] or "text"

    assert set(iter_command_formats()) == {identify(output.arguments) for output in OUTPUTS}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("arguments", "code"),
    [
        ("check infra", 1),
        ("advise infra", 1),
        ("compare infra --base HEAD", 1),
        (f"upgrade {LIVE}", 1),
    ],
)
def test_exit_codes_agree(arguments, code, folder, server, run, monkeypatch):
    monkeypatch.chdir(folder)
    aws.sign_in(monkeypatch, server.url)
    assert run(*arguments.split(), "--at", AT).code == code


@pytest.mark.long
def test_an_upgrade_plan_does_not_take_unread_addons_for_missing_ones(run, monkeypatch):
    with aws.aws_services() as account:
        World().answer_at(account)
        account.fail(aws.error("AccessDeniedException", 403), aws.of("ListAddons"))
        aws.sign_in(monkeypatch, account.url)
        done = run("upgrade", *LIVE.split(), "--at", AT)
    text = to_plain_text(done.out)
    assert done.code == 1
    assert "Not read: add-ons, because" in text
    assert "Add it as an EKS add-on" not in text
    assert "Cilium" not in text


@pytest.mark.long
def test_a_saved_import_gives_the_answer_of_its_files(answers, folder, run, monkeypatch):
    monkeypatch.chdir(folder)
    run("import", TERRAFORM, "--name", "copy")
    checked, priced = (
        json.loads(run(command, "copy", "--at", AT, "--format", "json").out)
        for command in ("check", "cost")
    )
    answer = answers[TERRAFORM]
    assert set(answer.errors) <= set(list_fired(checked["findings"]))
    assert (Decimal(priced["total"]), priced["lower_bound"]) == (answer.total, True)
    assert list_json_gap_keys(checked["gaps"]) == answer.gaps


@pytest.mark.long
def test_a_cached_result_follows_the_node_pool_file(run):
    write_root("infra", node_pool=NODE_POOL.replace("al2@", "al2023@"))
    first, cached = run("check", "infra", "--at", AT), run("check", "infra", "--at", AT)
    assert (first.code, cached) == (0, first)
    write_root("infra")
    assert run("check", "infra", "--at", AT).code == 1


# The Python API, the MCP tools and the wizard

API_GAPS = {
    "load": lambda cluster: cluster.gaps,
    "check": lambda cluster: api.check(cluster).gaps,
    "cost": lambda cluster: api.cost(cluster).gaps,
    "compare": lambda cluster: api.compare([cluster, api.load("dev", cluster.context)]).gaps[0],
    "advise": lambda cluster: api.advise(cluster).gaps,
    "export": lambda cluster: api.export(cluster, "eksctl").gaps,
    "plan_upgrade": lambda cluster: api.plan_upgrade(cluster).gaps,
    "recommend": lambda cluster: api.recommend(cluster).gaps,
    "load_all": lambda cluster: (
        api.load_all(cluster.reference, cluster.context, root=cluster.options.root)[0].gaps
    ),
}
MCP_ARGUMENTS = {
    "check": {},
    "cost": {},
    "availability": {},
    "compare": {},
    "recommend": {},
    "whatif": {"lost": ["zone:a"]},
    "explain": {"rule": "NODE-015"},
    "upgrade": {},
    "explore": {},
    "export": {"target": "terraform"},
}


def test_every_api_function_and_tool_is_covered():
    functions = {name for name in api.__all__ if inspect.isfunction(getattr(api, name))}
    assert functions == {*API_GAPS, "propose", "read_vpc"}
    assert RESPONSES.keys() == {*MCP_ARGUMENTS, "propose", "search_rules"}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("reference", [TERRAFORM, DENIED])
@pytest.mark.parametrize("function", API_GAPS)
def test_api_functions_agree(function, reference, answers):
    answer = answers[reference]
    if (function, reference) == ("advise", DENIED):
        with pytest.raises(api.AdvisorError):  # a running cluster has no files to edit
            api.advise(answer.cluster)
    else:
        assert list_gap_keys(API_GAPS[function](answer.cluster)) == answer.gaps


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
def test_mcp_tools_agree(tool, reference, answers, folder, context):
    answer, tools = answers[reference], AdvisorTools(folder, context, default_date=AT)
    source = {"designs": [reference, "dev"]} if tool == "compare" else {"design": reference}
    response = getattr(tools, tool)(**source, **MCP_ARGUMENTS[tool])
    assert list_gap_keys(response.gaps) == answer.gaps
    assert str(folder) not in " ".join(response.input_warnings)
    if tool == "check":
        findings = (*response.errors, *response.warnings, *response.advice)
        assert sorted(finding.id for finding in findings) == answer.rules
    elif tool == "compare":
        assert (Decimal(response.usd_month[0]), response.lower_bound[0]) == (answer.total, True)
        assert response.errors[0] == len(answer.errors)
    elif "usd_month" in type(response).model_fields:
        assert (Decimal(response.usd_month), response.lower_bound) == (answer.total, True)


@pytest.mark.parametrize("reference", [TERRAFORM, DENIED])
def test_the_wizard_agrees(reference, answers, folder, context, home):
    answer, context = answers[reference], replace(context, home=home)
    opening = prepare_wizard(context, str(Path(folder, reference)), InputOptions(), read_only=True)
    evaluation = OpenDesign.from_source(DOMNode(), opening, opening.source).evaluation
    assert sorted(finding.rule for finding in evaluation.findings.fired) == answer.rules
    assert (evaluation.bill.total, evaluation.bill.is_lower_bound) == (answer.total, True)
    assert list_gap_keys(evaluation.bill.omitted) == [gap for gap in answer.gaps if gap[2]]
