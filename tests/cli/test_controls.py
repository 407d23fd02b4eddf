"""The controls of the regulated baseline in each front end."""

import json
import re
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.actions.input_spec import FRAMEWORKS
from advisor.actions.regulated_needs import describe_data_residency, iter_regulated_needs
from advisor.cost.preset_prices import load_preset_in_region
from advisor.mcp.tools import AdvisorTools
from advisor.model import paths
from advisor.model.vocabulary import Framework
from advisor.report.check import ci_formats
from advisor.report.check.ci_formats import render_markdown_comment
from advisor.report.check.ci_results import describe_result
from advisor.report.wording.controls import describe_regulated_cost, regulated_cost_data
from advisor.rules.controls import load_controls

CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
cloudWatch:
  clusterLogging: {enableTypes: [all], logRetentionInDays: 30}
managedNodeGroups:
  - {name: web, instanceType: m6i.large, desiredCapacity: 3, privateNetworking: true}
"""
CONTEXT = api.Context.create()
REPOSITORY = Path(__file__).parents[2]


@pytest.fixture
def cluster(run):
    Path("cluster.yaml").write_text(CLUSTER, encoding="utf-8")
    return "cluster.yaml"


def unwrap(text):
    return " ".join(text.split())


def test_the_option_offers_every_framework():
    assert tuple(Framework) == FRAMEWORKS


def test_an_unknown_framework_is_rejected_with_the_valid_ones():
    with pytest.raises(api.AdvisorError, match="'soc2': expected pci, hipaa, nist"):
        api.Context.create(compliance=["soc2"])


@pytest.mark.long
def test_every_front_end_gives_the_controls_of_a_file_the_same_status(run, cluster):
    data = json.loads(run("check", cluster, "--compliance", "pci", "--format", "json").out)
    statuses = {row["id"]: row["status"] for row in data["controls"]}
    assert data["frameworks"] == ["pci"]
    expected = {"private-api": "missed", "audit-log": "met", "waf": "not-evaluated"}
    assert statuses.items() >= expected.items()
    retention = next(row for row in data["controls"] if row["id"] == "log-retention")
    assert (retention["ids"], retention["findings"]) == ({"pci": ["10.5.1"]}, ["SEC-022"])
    assert retention["sources"][0]["url"].startswith("https://github.com/prowler-cloud")

    result = api.check(api.load(cluster, api.Context.create(compliance="pci")))
    assert {each.control.id: each.status for each in result.controls} == statuses
    assert result.cluster.evaluation.design.goals.compliance == ()
    response = AdvisorTools(Path(), CONTEXT).check(cluster, compliance=["pci"])
    assert {row["id"]: row["status"] for row in response.controls} == statuses

    text = run("check", cluster, "--compliance", "pci", "-v").out
    record = run("report", cluster, "--compliance", "pci", "--format", "markdown").out
    for row in data["controls"]:
        status = row["status"].replace("-", " ")
        assert re.search(rf"^{re.escape(row['title'][:20])}.* {status} ", text, re.MULTILINE)
        assert f"| {row['title']} | {status} |" in record
    assert "The log groups keep logs for 30 days. See SEC-022." in unwrap(text)
    assert "fix cluster.yaml --compliance pci" in unwrap(text)
    assert "business associate" not in text


@pytest.mark.slow
def test_without_a_framework_nothing_lists_controls(run, cluster):
    assert "controls" not in json.loads(run("check", cluster, "--format", "json").out)
    assert "Controls" not in run("check", cluster, "-v").out


@pytest.mark.slow
def test_each_cluster_of_a_folder_has_its_controls(run, cluster):
    Path("other.yaml").write_text(CLUSTER.replace("shop", "blog"), encoding="utf-8")
    first_screen, _, details = run("check", ".", "--compliance", "nist", "-v").out.partition("====")
    assert first_screen.count("Controls for NIST 800-53") == 2
    assert details.count("NIST 800-53 AU-11") == 2


@pytest.mark.long
def test_a_regulated_design_shows_its_controls_and_price_and_is_never_called_compliant(run):
    proposed = run("propose", "--pods", "20", "--compliance", "pci,hipaa", "--name", "r", "-v").out
    outputs = [
        proposed,
        run("report", "r-recommended", "--format", "markdown").out,
        run("check", "r-recommended", "-v").out,
        run("check", "r-recommended", "--compliance", "nist", "--format", "json").out,
        run("export", "terraform", "r-recommended").out,
    ]
    prices = [re.findall(r"baseline adds (\$\d+)/month", unwrap(text)) for text in outputs[:2]]
    assert prices[0] == prices[1] != []
    for text in map(unwrap, outputs[1:3]):
        assert "Controls for PCI DSS and HIPAA: 13 met, 7 manual" in text
        assert "Count mode blocks nothing." in text
        assert "business associate addendum" in text
    assert all("keep backups in eu-west-1" in unwrap(text) for text in outputs[:3])
    assert json.loads(outputs[3])["frameworks"] == ["pci", "hipaa", "nist"]
    assert all(text and "compliant" not in text.lower() for text in outputs)


@pytest.mark.parametrize(("text", "expected"), [("none", ()), ("", ()), ("nist", ("nist",))])
def test_an_answer_replaces_or_removes_the_frameworks(run, text, expected):
    Path("mine.yaml").write_text("name: mine\ngoals: {compliance: [pci]}\n", encoding="utf-8")
    assert run("ask", "mine.yaml", "--answer", f"compliance={text}", "--no-input").code == 0
    assert api.load("mine.yaml", CONTEXT).design.goals.compliance == expected


def test_no_question_rule_or_control_says_compliant():
    pages = ("controls.md", "decisions.md", "model.md", "cli.md")
    texts = [(REPOSITORY / "docs" / page).read_text(encoding="utf-8") for page in pages]
    texts += map(repr, (*CONTEXT.rules.rules, *load_controls()))
    assert [text[:60] for text in texts if "compliant" in text.lower()] == []


@pytest.mark.parametrize(
    ("regions", "copies"),
    [
        ({"mode": "single", "backup_regions": []}, ""),
        ({"mode": "backup-copy", "backup_regions": ["eu-west-1"]}, "backups in eu-west-1."),
        ({"mode": "warm-standby", "additional": ["us-east-1"]}, "data and logs in us-east-1."),
    ],
)
def test_data_residency_is_named_only_if_data_leaves_the_region(regions, copies):
    design = paths.replace(presets.load("eks-standard"), {"regions": regions})
    text = describe_data_residency(design)
    assert text.endswith(copies)
    assert bool(text) == bool(copies)
    unread = paths.replace(design, {"origin.assumed": {"regions": None}})
    assert describe_data_residency(unread) == ""


def test_copies_in_the_same_country_raise_no_question_of_data_residency():
    design = load_preset_in_region("eks-standard", "us-east-1")
    regions = {"mode": "backup-copy", "backup_regions": ["us-west-2"]}
    assert describe_data_residency(paths.replace(design, {"regions": regions})) == ""
    regions["backup_regions"].append("ca-central-1")
    text = describe_data_residency(paths.replace(design, {"regions": regions}))
    assert text.endswith("you may keep backups in ca-central-1.")


def test_a_proposal_names_each_missed_control_only_if_it_is_regulated():
    design = presets.load("ha-kops")
    assert list(iter_regulated_needs(CONTEXT.evaluate(design))) == []
    assert describe_regulated_cost(CONTEXT.evaluate(design)) == ""
    named = CONTEXT.evaluate(paths.replace(design, {"goals.compliance": ["pci"]}))
    needs = {need.need: need.rule for need in iter_regulated_needs(named)}
    assert needs['the control "Web application firewall"'] == "SEC-027"
    assert "adds no cost" in describe_regulated_cost(named)
    assert regulated_cost_data(named) == {"regulated_baseline_usd": "0.00"}
    assert regulated_cost_data(CONTEXT.evaluate(design)) == {}


@pytest.mark.slow
def test_a_markdown_comment_has_the_table_while_it_fits(cluster, monkeypatch):
    def render(context):
        return render_markdown_comment([describe_result(api.check(api.load(cluster, context)))])

    regulated = api.Context.create(compliance="pci")
    whole = render(regulated)
    assert "| Log groups keep 365 days | missed | PCI DSS 10.5.1 | The log groups keep" in whole
    assert "Controls" not in render(CONTEXT)
    monkeypatch.setattr(ci_formats, "MAX_COMMENT_LENGTH", len(whole) - 1)
    short = render(regulated)
    assert whole.startswith(short)
    assert short.splitlines()[-1].startswith("Controls for PCI DSS: ")


@pytest.mark.long
def test_a_shorter_retention_of_one_exported_log_group_is_not_met(run):
    run("ask", "eks-standard", "--name", "r", "--no-input", "--answer", "compliance=pci")
    run("export", "terraform", "r", "-o", "out")

    def find_status():
        data = json.loads(run("check", "out", "--format", "json").out)
        return next(row["status"] for row in data["controls"] if row["id"] == "log-retention")

    assert find_status() == "met"
    network = Path("out/network.tf")
    network.write_text(network.read_text().replace("days = 365", "days = 7"))
    assert find_status() == "not-evaluated"
