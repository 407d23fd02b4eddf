"""Every front end takes the inputs of the specification, and each result reflects each input.

A use case runs once with all of its inputs, and again with each one changed. A new command or tool
that reads a cluster fails here until it is in the specification and in these tables.
"""

import dataclasses
import inspect
import json
import re
from pathlib import Path
from types import SimpleNamespace

import click
import pytest

from advisor import api
from advisor.actions.input_spec import (
    INPUTS_BY_USE_CASE,
    STANDARD_INPUTS,
    InputValues,
    spell_as_arguments,
)
from advisor.cli import root
from advisor.cli.analyzing.cost import diff
from advisor.cli.options import DESIGN, INPUT_PREFIX
from advisor.mcp.responses import RESPONSES
from advisor.mcp.tools import AdvisorTools
from advisor.report.upgrade import upgrade_data
from tests.cli import conftest as cli

home, run = cli.home, cli.run

NO_FINDINGS = dict.fromkeys(("environment", "profile", "rules"), "It reports no findings.")
ANSWER = "It is an answer in the design that this use case creates."
AWS_PROFILE = {"profile": "--profile is the AWS profile of --live. The design or settings set it."}
NOT_OFFERED = {
    "availability": NO_FINDINGS,
    "cost": NO_FINDINGS,
    "cost diff": NO_FINDINGS,
    "diagram": NO_FINDINGS,
    "export": dict.fromkeys(
        ("environment", "profile"), "What a tool or AWS rejects blocks an export in any case."
    ),
    "import": AWS_PROFILE,
    "upgrade": AWS_PROFILE,
    "recommend": {"environment": ANSWER},
    **{name: {"environment": ANSWER, "manifests": ANSWER} for name in ("ask", "open", "serve")},
}
"""Why a use case lacks a standard input."""

ONLY_DESIGNS = {"new", "designs show", "designs duplicate", "designs history", "designs restore"}
"""Commands that copy or print a design file, and so read no cluster."""

USES_RULES_TO_CHOOSE = {"ask", "explore", "export", "recommend", "upgrade", "whatif"}
"""These print a finding only if a change would add it. The findings that they see count too."""

SEARCHES = {"ask", "explore", "recommend", "report"}
"""These take seconds. Without --exhaustive, their first evaluation counts as the result."""

MAIN = """\
provider "aws" { region = "eu-west-1" }
variable "large" { default = false }
locals {
  size = (var.large ? 2 : 0) + (terraform.workspace == "wide" ? 1 : 0)
}
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "~> 5.0"
  cidr               = "10.0.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.0.0.0/20", "10.0.16.0/20"]
  public_subnets     = ["10.0.48.0/24", "10.0.49.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
module "eks" {
  source          = "terraform-aws-modules/eks/aws"
  version         = "~> 20.8"
  for_each        = { blue = 1, green = 6 }
  cluster_name    = each.key
  cluster_version = ["1.35", "1.34", "1.33"][local.size]
  vpc_id          = module.vpc.vpc_id
  subnet_ids      = module.vpc.private_subnets
  eks_managed_node_groups = {
    web = {
      instance_types = ["m6i.large"]
      min_size       = each.value + local.size
      desired_size   = each.value + local.size
      max_size       = each.value + local.size
    }
  }
}
"""
MANIFESTS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, resources: {requests: {cpu: 3, memory: 20Gi}}}]
---
apiVersion: policy/v1beta1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: batch}
spec:
  template:
    spec:
      requirements: [{key: node.kubernetes.io/instance-type, operator: In, values: [m6i.2xlarge]}]
"""
RULE = """\
id: TEAM-00{number}
title: The cluster breaks a team rule
severity: {severity}
area: team
applies_to: [any]
since: 0.1.0
when: '{condition} && !version_at_least(design.kubernetes.version, "1.36")'
message: The version is not the newest.
why: The team runs one version.
remedy: Upgrade.
sources: [{{ref: The team's handbook, seen: 2026-12-01}}]
examples:
  fires: [{{preset: eks-standard, set: {{kubernetes.version: "1.35"}}}}]
  quiet: [{{preset: eks-standard}}]
"""
IN_PRODUCTION = 'design.goals.environment == "production"'
AS_GIVEN = (
    f'{IN_PRODUCTION} && design.name == "blue" && design.kubernetes.version == "1.35" '
    "&& size(design.nodes.pools) == 1 && bill.eks_fee_usd < 100.0 && !plan.regulated"
)
"""No longer holds when any input changes."""

GIVEN = {
    "at": "2026-12-01",
    "cluster": "blue",
    "clusters": ["blue"],
    "var_files": ["small.tfvars"],
    "workspace": "narrow",
    "environment": "production",
    "profile": "all",
    "rules": ["team"],
}
CHANGED = {
    "at": "2029-01-01",
    "cluster": "green",
    "clusters": ["green"],
    "var_files": ["large.tfvars"],
    "workspace": "wide",
    "manifests": ["pods.yaml"],
    "environment": "staging",
    "profile": "cost",
    "rules": [],
    "region": "us-east-1",
    "tool_version": "0.1",
    "compliance": ["pci"],
}
ECHOED_KEYS = ("cluster", "clusters", "files", "gaps", "input_warnings", "loaded_workload")
"""A result that only says what was read does not reflect it."""

COMMANDS = {
    "advise": "advise infra --warnings --format json",
    "ask": "ask infra --recommended --name answers",
    "availability": "availability infra --format json",
    "check": "check infra --format json",
    "compare": "compare infra eks-standard --format json",
    "cost": "cost infra --format json",
    "cost diff": "cost diff infra eks-standard --format json",
    "diagram": "diagram infra",
    "explain": "explain team/TEAM-004 infra --format json",
    "explore": "explore infra --hold machines --format json",
    "export": "export eksctl infra --force",
    "fix": "fix infra --dry-run --format json",
    "import": "import infra --name answers --format json",
    "open": "open infra",
    "report": "report infra --format markdown",
    "serve": "serve infra --port 0",
    "upgrade": "upgrade infra --to 1.36 --format json",
    "whatif": "whatif infra --fail zone:a --format json",
}
TOOL_ARGUMENTS = {
    "compare": {"designs": ["infra", "eks-standard"]},
    "explain": {"rule": "team/TEAM-004", "design": "infra"},
    "export": {"target": "eksctl", "design": "infra", "force": True},
    "whatif": {"design": "infra", "lost": ["zone:a"]},
}
TOOLS = sorted(RESPONSES.keys() - {"propose", "search_rules"})
API_FUNCTIONS = {
    "advise": lambda cluster: api.advise(cluster, warnings=True).cluster.evaluation.findings.fired,
    "check": lambda cluster: api.check(cluster).findings,
    "compare": lambda cluster: [
        (evaluation.bill.total, evaluation.findings.fired)
        for evaluation in api.compare([cluster, cluster]).comparison.evaluations
    ],
    "cost": lambda cluster: api.cost(cluster).monthly_usd,
    "export": lambda cluster: api.export(cluster, "eksctl").text,
    "recommend": lambda cluster: api.recommend(cluster).design,
    "upgrade": lambda cluster: upgrade_data(api.plan_upgrade(cluster, to="1.36")),
}


class FirstEvaluation(BaseException):
    """Ends a search, past the command line's handler of unexpected errors."""


@pytest.fixture
def findings(run, monkeypatch, request):
    """Writes the project, and collects the findings of every evaluation."""
    files = {
        "infra/main.tf": MAIN,
        "small.tfvars": "large = false\n",
        "large.tfvars": "large = true\n",
        "pods.yaml": MANIFESTS,
        "team/pack.yaml": "name: team\nversion: 0.1.0\nabout: The team's rules.\n",
        "team/team/TEAM-001-version.yaml": RULE.format(
            number=1, severity="warning", condition=IN_PRODUCTION
        ),
        "team/team/TEAM-002-version.yaml": RULE.format(
            number=2, severity="error", condition=IN_PRODUCTION
        ),
        "team/team/TEAM-004-version.yaml": RULE.format(
            number=4, severity="advice", condition=AS_GIVEN
        ),
        "team/team/TEAM-003-version.yaml": RULE.format(
            number=3, severity="warning", condition="true"
        ),
    }
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    seen, evaluate = set(), api.Context.evaluate
    use_case = (
        request.node.callspec.params["use_case"] if "use_case" in request.fixturenames else ""
    )
    stops_early = use_case in SEARCHES and not request.config.getoption("exhaustive")

    def record(context, design):
        evaluation = evaluate(context, design)
        seen.update(finding.rule for finding in evaluation.findings.fired)
        if stops_early:
            raise FirstEvaluation(design, evaluation.today, evaluation.findings.fired)
        return evaluation

    monkeypatch.setattr(api.Context, "evaluate", record)
    return seen


def list_ignored_inputs(use_case, names, call, findings):
    """Return the inputs whose change leaves the result of ``call`` the same."""

    def observe(values):
        findings.clear()
        try:
            return call(values), frozenset(findings if use_case in USES_RULES_TO_CHOOSE else ())
        except FirstEvaluation as evaluation:
            return evaluation.args, frozenset()
        except api.AdvisorError as error:
            # An unknown release or rule is rejected, which shows that the input arrived.
            if re.search(r"0\.1\b|Cannot find rule", str(error)):
                return str(error), frozenset()
            raise

    given = {name: GIVEN[name] for name in names if name in GIVEN}
    if use_case == "explain":
        # It explains any rule, so a profile matters only by implying the environment.
        given |= {"environment": None, "profile": "production"}
    result, seen = observe(given)
    ignored = []
    for name in names:
        other_result, other_seen = observe(given | {name: CHANGED[name]})
        may_only_choose = name in ("at", "environment", "profile", "rules")
        if other_result == result and not (may_only_choose and other_seen != seen):
            ignored.append(name)
    return ignored


def list_names(use_case):
    return [entry.name for entry in INPUTS_BY_USE_CASE[use_case]]


def put_check_first(use_cases):
    """Only the first case counts as fast, and `check` is quick."""
    return sorted(use_cases, key=lambda name: name != "check")


def drop_echo(document):
    return {key: value for key, value in document.items() if key not in ECHOED_KEYS}


def list_commands(group=root, prefix=""):
    for name in group.list_commands(click.Context(group)):
        command = group.get_command(click.Context(group), name)
        if isinstance(command, click.Group):
            yield from list_commands(command, f"{name} ")
        else:
            yield prefix + name, command


@pytest.mark.parametrize("use_case", INPUTS_BY_USE_CASE)
def test_each_missing_input_has_a_reason(use_case):
    offered = {name.replace("clusters", "cluster") for name in list_names(use_case)}
    missing = {entry.name for entry in STANDARD_INPUTS} - offered
    assert missing == NOT_OFFERED.get(use_case, {}).keys()


def test_every_command_and_tool_that_reads_a_cluster_has_exactly_its_inputs():
    commands = {
        name: command
        for name, command in (*list_commands(), ("cost diff", diff))
        if name not in ONLY_DESIGNS and any(option.type is DESIGN for option in command.params)
    }
    commands = {
        name: command for name, command in commands.items() if not name.startswith("designs")
    }
    assert commands.keys() == COMMANDS.keys()
    assert {*COMMANDS, *TOOLS} == INPUTS_BY_USE_CASE.keys()
    for name, command in commands.items():
        options = [o.opts[0] for o in command.params if o.name.startswith(INPUT_PREFIX)]
        assert options == [entry.option for entry in INPUTS_BY_USE_CASE[name]]
    for name in TOOLS:
        arguments = inspect.signature(getattr(AdvisorTools, name)).parameters.keys()
        assert set(list_names(name)) - arguments <= {"rules"}
        assert not arguments & NOT_OFFERED.get(name, {}).keys()


def test_a_command_without_a_cluster_collects_its_shared_options():
    for name, command in list_commands():
        if any(option.name.startswith(INPUT_PREFIX) for option in command.params):
            assert "common" in inspect.signature(command.callback).parameters, name


def test_the_api_takes_every_input():
    inputs = {field.name for field in dataclasses.fields(InputValues)} - {"clusters"}
    for load in (api.load, api.load_all):
        assert inputs <= {*inspect.signature(load).parameters, *CONTEXT_ARGUMENTS}
    readers = {
        name.removeprefix("plan_")
        for name in api.__all__
        if inspect.isfunction(function := getattr(api, name))
        and next(iter(inspect.signature(function).parameters)) in ("cluster", "clusters")
    }
    assert readers == API_FUNCTIONS.keys()


CONTEXT_ARGUMENTS = inspect.signature(api.Context.create).parameters.keys()


@pytest.mark.long
@pytest.mark.parametrize("use_case", put_check_first(COMMANDS))
def test_a_command_reflects_each_input(use_case, run, home, findings, monkeypatch):
    started = []

    def show_wizard(wizard):
        evaluation = wizard.evaluator(wizard.source.design)
        started.append((evaluation.bill.total, evaluation.findings.fired))
        return SimpleNamespace(exit_code=0)

    def serve(listening, key, command, hosts):
        listening.close()
        started.append(command)

    if use_case == "open":
        monkeypatch.setattr("advisor.tui.require_terminal", lambda: None)
        monkeypatch.setattr("advisor.tui.run", show_wizard)
    elif use_case == "serve":
        pytest.importorskip("textual_serve")
        monkeypatch.setattr("advisor.cli.serving.serve_forever", serve)

    def call(values):
        saved = home / "designs" / "answers.yaml"
        saved.unlink(missing_ok=True)
        options = InputValues(**values).list_options(*INPUTS_BY_USE_CASE[use_case])
        done = run(*COMMANDS[use_case].split(), *options)
        if done.code not in (0, 1):
            raise api.AdvisorError(done.err)
        if started:
            return started.pop()
        output = drop_echo(json.loads(done.out)) if "json" in COMMANDS[use_case] else done.out
        return output, saved.exists() and saved.read_text(encoding="utf-8")

    assert list_ignored_inputs(use_case, list_names(use_case), call, findings) == []


@pytest.mark.long
@pytest.mark.parametrize("use_case", TOOLS)
def test_a_tool_reflects_each_input(use_case, findings, home):
    servers = {
        packs: AdvisorTools(Path(), api.Context.create(rules=packs, home=home))
        for packs in ((), ("team",))
    }

    def call(values):
        values = TOOL_ARGUMENTS.get(use_case, {"design": "infra"}) | values
        tools = servers[tuple(values.pop("rules", ()))]
        return drop_echo(getattr(tools, use_case)(**values).model_dump())

    assert list_ignored_inputs(use_case, list_names(use_case), call, findings) == []


@pytest.mark.long
@pytest.mark.parametrize("use_case", put_check_first(API_FUNCTIONS))
def test_an_api_function_reflects_each_input(use_case, findings, home):
    def call(values):
        arguments = {name: value for name, value in values.items() if name in CONTEXT_ARGUMENTS}
        others = {name: value for name, value in values.items() if name not in arguments}
        cluster = api.load("infra", api.Context.create(**arguments, home=home), **others)
        return API_FUNCTIONS[use_case](cluster)

    names = [name.replace("clusters", "cluster") for name in list_names(use_case)]
    assert list_ignored_inputs(use_case, names, call, findings) == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Add --var-file FILE, or set TF_VAR_NAME.",
            "Add the var_files argument, or set TF_VAR_NAME.",
        ),
        ("--workspace is ignored.", "The workspace argument is ignored."),
        (
            "Run: k8s-advisor cost . --cluster a. Add --load.",
            "Run: k8s-advisor cost . --cluster a. Add the manifests argument.",
        ),
        ("Use `eksctl get nodegroup --cluster a` or --cluster-name.", None),
    ],
)
def test_a_hint_is_spelled_for_arguments_but_a_command_is_not(text, expected):
    assert spell_as_arguments(text) == (expected or text)


def test_the_api_names_its_own_arguments(findings):
    with pytest.raises(api.MultipleClustersError, match="with the cluster argument"):
        api.load("infra", var_files=["small.tfvars"], workspace="narrow")
