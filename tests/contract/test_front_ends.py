"""The API, the CLI, the MCP tools and the wizard give the same results for the same input."""

import json
from collections import Counter
from decimal import Decimal
from pathlib import Path

import pytest
from textual.dom import DOMNode

from advisor import api, presets
from advisor.formats.registry import reader_names
from advisor.inputs import InputOptions
from advisor.mcp.tools import AdvisorTools
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from tests.cli import conftest as cli
from tests.cli.test_terraform import MAIN
from tests.support import terraform_plans as plans
from tests.support.dates import TODAY
from tests.support.versions import KUBERNETES
from tests.unit.formats.kube_aws.test_import import CLUSTER as KUBE_AWS

home, run = cli.home, cli.run
AT = TODAY.isoformat()


def exported(target, preset="ha-kops"):
    return api.export(api.load(preset), target).text


def two_clusters(target):
    text = exported(target).replace("encryptedVolume: true", "encryptedVolume: false")
    return "---\n".join(text.replace("ha-kops", name) for name in ("blue", "green"))


def eksctl_with_typo():
    return exported("eksctl", "eks-standard").replace("desiredCapacity", "desiredCapacty", 1)


def terraform_with_two_clusters():
    text = MAIN.replace('module "eks" {', 'module "eks" {\n  for_each = { blue = 3, green = 5 }')
    sizes = "min_size = each.value, desired_size = each.value"
    return text.replace('"shop"', "each.key").replace("min_size = 3", sizes)


# Format and variant: file name, content, number of clusters.
INPUTS = {
    "terraform two": ("infra/main.tf", terraform_with_two_clusters, 2),
    "terraform": ("infra/main.tf", lambda: MAIN, 1),
    "terraform plan": ("plan.json", lambda: json.dumps(plans.plan(clusters=("a", "b"))), 2),
    "terraform state": ("terraform.tfstate", lambda: json.dumps(plans.state()), 1),
    "design": ("c.yaml", lambda: presets.text("2018-kops"), 1),
    "eksctl": ("c.yaml", eksctl_with_typo, 1),
    "kops": ("c.yaml", lambda: exported("kops", "2018-kops"), 1),
    "kops two": ("c.yaml", lambda: two_clusters("kops"), 2),
    "capa": ("c.yaml", lambda: exported("capa", "eks-standard"), 1),
    "capa two": ("c.yaml", lambda: two_clusters("capa"), 2),
    "cloudformation": ("c.yaml", lambda: exported("cloudformation", "eks-standard"), 1),
    "kubeadm": ("c.yaml", lambda: exported("kubeadm"), 1),
    "kube-aws": ("c.yaml", lambda: KUBE_AWS, 1),
}


def write_input(case):
    """Write the files of a case, and return its reference and variable files."""
    name, content, _ = INPUTS[case]
    path = Path(name)
    path.parent.mkdir(exist_ok=True)
    path.write_text(content(), encoding="utf-8")
    if path.suffix != ".tf":
        return name, []
    Path("prod.tfvars").write_text('release = "1.33"\n', encoding="utf-8")
    return "infra", ["prod.tfvars"]


def run_json(run, *arguments):
    done = run(*arguments, "--at", AT, "--format", "json")
    assert done.code in (0, 1), done.err
    return [json.loads(line) for line in done.out.splitlines()]


@pytest.fixture
def context(home):
    return api.Context.create(at=AT, home=home)


@pytest.fixture
def tools(context, tmp_path):
    return AdvisorTools(tmp_path, context, default_date=AT)


def test_every_format_has_a_case():
    assert set(reader_names()) <= INPUTS.keys()


@pytest.mark.long
@pytest.mark.parametrize("case", INPUTS)
def test_findings_totals_and_files_agree(case, run, context, tools):
    reference, var_files = write_input(case)
    options = [f"--var-file={file}" for file in var_files]
    clusters = api.load_all(reference, context, var_files=var_files)
    assert len(clusters) == INPUTS[case][2]
    cli_checks = run_json(run, "check", reference, *options)
    cli_costs = run_json(run, "cost", reference, *options)
    assert run_json(run, "check", reference, *options) == cli_checks  # from the result cache
    mcp = tools.check(reference, var_files=var_files)
    mcp_findings = {"error": mcp.errors, "warning": mcp.warnings, "advice": mcp.advice}

    for cluster, cli_check, cli_cost in zip(clusters, cli_checks, cli_costs, strict=True):
        result, address = api.check(cluster), cluster.address or None
        locate = result.locate if cluster.imported else lambda _: None
        expected = Counter(
            (each.rule, each.severity, getattr(locate(each), "line", None))
            for each in result.findings
        )
        assert expected
        assert expected == Counter(
            (each["rule"], each["severity"], each.get("line"))
            for each in cli_check["findings"]
            if each["state"] == "fires"
        )
        assert expected == Counter(
            (each.id, severity, each.line)
            for severity, findings in mcp_findings.items()
            for each in findings
            if each.cluster == address
        )

        opening = prepare_wizard(
            context,
            reference,
            InputOptions(var_files=tuple(var_files), cluster=cluster.address),
            read_only=True,
        )
        wizard = OpenDesign.from_source(DOMNode(), opening, opening.source).evaluation
        assert wizard.findings.fired == result.findings

        mcp_cost = tools.cost(reference, cluster=address, var_files=var_files)
        totals = {Decimal(cli_cost["total"]), Decimal(mcp_cost.usd_month), wizard.bill.total}
        assert totals == {api.cost(cluster).monthly_usd}
        assert cluster.files == cli_check["files"] == cli_cost["files"] == mcp_cost.files
        assert cli_check["cluster"] == address

    errors = [len(api.check(cluster).errors) for cluster in clusters]
    assert list(api.compare([*clusters, api.load("dev", context)]).error_counts[:-1]) == errors
    assert tools.compare([reference, "dev"], var_files=var_files).errors[:-1] == errors
    (sarif,) = json.loads(run("check", reference, *options, "--at", AT, "--format", "sarif").out)[
        "runs"
    ]
    assert sum(each["level"] == "error" for each in sarif["results"]) == sum(errors)


@pytest.mark.slow
def test_compare_counts_errors_in_the_file_itself(run):
    reference, _ = write_input("eksctl")
    rows = run("compare", "-v", reference, "eks-standard", "--at", AT).out.splitlines()
    assert ["Errors", "1", "0"] in [row.split()[:3] for row in rows]


@pytest.mark.slow
def test_each_front_end_says_how_to_select_a_cluster(run, tools):
    reference, _ = write_input("terraform plan")
    with pytest.raises(api.MultipleClustersError) as raised:
        api.load(reference)
    _, second = raised.value.clusters
    for command in ("upgrade", "report", "import"):
        done = run(command, reference)
        assert (done.code, "module.a, module.b." in done.err, "--cluster" in done.err) == (
            2,
            True,
            True,
        )
    with pytest.raises(api.AdvisorError, match="cluster argument"):
        tools.cost(reference)
    assert tools.check(reference, cluster=second).clusters == [second]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "command",
    [
        "cost infra",
        "check infra",
        "availability infra",
        "cost diff infra dev",
        "compare infra dev",
        "whatif infra --fail zone:a",
        "explain UPG-001 infra",
        "report infra --against dev",
        "export eksctl infra --force",
        "export terraform infra --force",
        "open infra --export eksctl --force",
        "upgrade infra",
        "upgrade infra --calendar",
        "advise infra --format json",
        "import infra -o -",
        "explore infra --hold machines",
        "ask infra",
    ],
)
def test_commands_accept_a_cluster_and_variable_files(command, run):
    write_input("terraform two")
    done = run(*command.split(), "--var-file", "prod.tfvars", "--cluster", "green")
    assert done.code in (0, 1), done.err
    assert "green" in done.out
    # An upgrade plan warns that the other cluster shares the version that it edits.
    assert ('"blue"' in done.out) == (command == "upgrade infra")
    assert "prod.tfvars (variables)" in done.err


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("command", ["check", "import", "report"])
def test_a_wrong_name_for_the_only_cluster_is_rejected(command, run):
    reference, _ = write_input("eksctl")
    done = run(command, reference, "--cluster", "other")
    assert (done.code, done.out) == (2, "")
    assert ": eks-standard." in done.err


@pytest.mark.long
@pytest.mark.parametrize("command", ["advise --rule ETCD-011", "upgrade --step 1"])
@pytest.mark.parametrize("index", [0, 1])
def test_editing_one_cluster_equals_editing_it_in_a_separate_file(command, index, run):
    template = exported("kops").replace("encryptedVolume: true", "encryptedVolume: false")
    template = template.replace(f"{KUBERNETES}.", "1.35.")
    texts = [template.replace("ha-kops", name) for name in ("blue", "green")]
    Path("both.yaml").write_text("---\n".join(texts), encoding="utf-8")
    Path("one.yaml").write_text(texts[index], encoding="utf-8")
    address = api.load_all("both.yaml")[index].address
    for file in ("one.yaml", "both.yaml"):
        done = run(*command.split(), file, "--cluster", address, "--in-place", "--at", AT)
        assert "Saved" in done.err
    texts[index] = Path("one.yaml").read_text(encoding="utf-8")
    assert Path("both.yaml").read_text(encoding="utf-8") == "---\n".join(texts)


def test_a_name_that_two_clusters_share_selects_neither(run):
    Path("main.tf").write_text(terraform_with_two_clusters().replace("each.key", '"shop"'), "utf-8")
    with pytest.raises(api.AdvisorError, match='more than one cluster that matches "shop"'):
        api.load("main.tf", cluster="shop")
    assert api.load("main.tf", cluster='module.eks["green"]').design.nodes.pools[0].min == 5


def test_mcp_does_not_read_variable_files_outside_its_root(run, context):
    write_input("terraform")
    with pytest.raises(api.AdvisorError, match="outside"):
        AdvisorTools(Path("infra"), context).cost(".", var_files=["../prod.tfvars"])


def test_a_folder_does_not_hide_a_preset_where_only_designs_are_accepted(run, context):
    write_input("terraform")
    Path("infra").rename("dev")
    assert run("designs", "show", "dev").out == presets.text("dev")
    assert run("new", "copy", "--preset", "dev").code == 0
    assert prepare_wizard(context, None, InputOptions()).load_listed("dev").imported is None


@pytest.fixture
def rule_file(run):
    """A pack with one error that fires on the preset dev."""
    run("rules", "new", "TEAM-001", "--title", "Single control plane node", "--pack", "team")
    (file,) = Path("team").glob("*/*.yaml")
    text = file.read_text(encoding="utf-8").replace("severity: warning", "severity: error")
    file.write_text(text.replace('== "production"', '!= "production"'), encoding="utf-8")
    return file


@pytest.mark.slow
def test_rule_packs_reach_comparisons(run, rule_file, tmp_path):
    rows = run("compare", "-v", "dev", "ha-kops", "--rules", "team", "--at", AT).out.splitlines()
    assert ["Errors", "1", "0"] in [row.split()[:3] for row in rows]
    tools = AdvisorTools(tmp_path, api.Context.create(rules=["team"]))
    assert tools.compare(["dev", "ha-kops"], at=AT).errors == [1, 0]


@pytest.mark.parametrize(
    "command",
    [
        "check dev --format json",
        "check dev --format sarif",
        "compare dev ha-kops",
        "report dev",
        "explore dev",
        "propose",
        "export kops dev",
        "whatif dev --fail zone:a",
    ],
)
def test_a_broken_rule_in_a_requested_pack_is_exit_2_without_a_result(command, run, rule_file):
    rule_file.write_text("id: TEAM-001\nwhen: [", encoding="utf-8")
    done = run(*command.split(), "--rules", "team")
    assert (done.code, done.out) == (2, "")
    assert rule_file.name in done.err
