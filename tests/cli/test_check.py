"""``check``, ``cost``, ``availability`` and ``compare``: what they print and how they end."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from advisor import presets
from advisor.errors import ExitCode
from advisor.formats import kops
from advisor.model import paths
from advisor.model.documents.document import write_design
from tests.cli.conftest import DESIGN, Done, Run

KEYS = {"rule", "severity", "title", "message", "path", "refused_by", "state"}


def _widest(text: str) -> int:
    """Return the width of the text, ignoring commands and links, which are never wrapped."""
    lines = text.splitlines()
    return max(
        len(line) for line in lines if not line.lstrip().startswith(("`", "kubectl ", "https://"))
    )


@pytest.mark.slow
def test_findings_have_their_severity_and_fit_80_columns(run: Run) -> None:
    done = run("check", "-v", "2016-true-ha")
    assert done.code == ExitCode.FINDINGS
    tags = re.findall(r"(?m)^(ERROR|RISK|WARN|INFO) ", done.out)
    assert list(dict.fromkeys(tags)) == ["ERROR", "RISK", "WARN", "INFO"]
    assert _widest(done.out) <= 80
    told = run("check", "-v", "2016-true-ha").out
    assert _widest("\n".join(line for line in told.splitlines() if "https://" not in line)) <= 80


@pytest.mark.slow
def test_json_is_one_object_a_design_and_line(run: Run) -> None:
    done = run("check", "2016-true-ha", "ha-kops", "--format", "json")
    assert done.code == ExitCode.FINDINGS
    old, new = map(json.loads, done.out.splitlines())
    assert [old["design"], new["design"]] == ["2016-true-ha", "ha-kops"]
    for document in (old, new):
        for finding in document["findings"]:
            assert finding.keys() >= KEYS
            assert finding["severity"] in ("error", "warning", "advice")
            assert finding["state"] in ("fires", "not-evaluated")
            assert all(isinstance(tool, str) for tool in finding["refused_by"])
        fires = [f for f in document["findings"] if f["state"] == "fires"]
        assert len(fires) == document["errors"] + document["warnings"] + document["advice"]
    assert old["errors"] > 0
    assert new["errors"] == 0


@pytest.mark.slow
def test_unstated_values_are_not_evaluated_and_never_passed(run: Run) -> None:
    document = json.loads(run("check", "2016-true-ha", "--format", "json").out)
    unknown = [f for f in document["findings"] if f["state"] == "not-evaluated"]
    assert len(unknown) == document["not_evaluated"] > 0
    shown = run("check", "2016-true-ha", "-v").out
    assert all(finding["rule"] in shown for finding in unknown)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "threshold", "code"),
    [
        ("ours.yaml", "error", 0),
        ("ours.yaml", "warning", 0),
        ("ours.yaml", "advice", 1),
        ("ours.yaml", "never", 0),
        ("ha-kops", "warning", 1),
        ("2016-true-ha", "error", 1),
        ("2016-true-ha", "never", 0),
    ],
)
def test_fail_on(run: Run, tmp_path: Path, design: str, threshold: str, code: int) -> None:
    """A preset shows addresses and buckets of examples, until they are answered."""
    answers = {
        "control_plane.endpoint.public_cidrs": ["8.8.4.0/24"],
        "provisioner.state_store": "s3://shop-state",
        "identity.discovery_store": "s3://shop-oidc",
    }
    ours = paths.replace(presets.load("ha-kops"), answers)
    (tmp_path / "ours.yaml").write_text(write_design(ours), encoding="utf-8")
    found = json.loads(run("check", design, "--format", "json").out)
    assert found["advice"] > 0, "the example needs advice"
    assert run("check", design, "--fail-on", threshold).code == code


def test_settings_say_when_check_fails_and_the_option_overrules_them(run: Run, home: Path) -> None:
    (home / "settings.toml").write_text('fail_on = "advice"\n', encoding="utf-8")
    assert run("check", "ha-kops").code == ExitCode.FINDINGS
    assert run("check", "ha-kops", "--fail-on", "error").code == ExitCode.OK


@pytest.mark.slow
def test_the_day_changes_the_answer(run: Run) -> None:
    design = "name: a\nprovisioner: {tool: eksctl}\nkubernetes: {version: '1.34'}\n"
    design += "control_plane: {managed: true, support_type: extended}\n"
    Path("a.yaml").write_text(design, encoding="utf-8")
    early = json.loads(run("cost", "a.yaml", "--format", "json", "--at", "2026-11-22").out)
    late = json.loads(run("cost", "a.yaml", "--format", "json", "--at", "2026-12-02").out)
    assert early["as_of"] == "2026-11-22"
    assert float(late["total"]) == float(early["total"]) + 365, "extended support costs more"


def test_a_design_can_come_from_a_pipe(run: Run) -> None:
    done = run("check", "-", "--format", "json", stdin=DESIGN)
    assert json.loads(done.out)["design"] == "prod"
    done = run("check", "-", stdin="name: [\n")
    assert done.code == ExitCode.USAGE
    assert done.err.startswith("Error: standard input, line 2")


@pytest.mark.slow
def test_files_are_told_apart_by_their_path(run: Run, tmp_path: Path) -> None:
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(DESIGN, encoding="utf-8")
    sources = [
        json.loads(line)["source"]
        for line in run("check", "a.yaml", "b.yaml", "--format", "json").out.splitlines()
    ]
    assert sources == ["a.yaml", "b.yaml"]
    assert run("check", "-v", "a.yaml").out.startswith("a.yaml: ")
    assert "b.yaml costs the same as a.yaml" in run("compare", "-v", "a.yaml", "b.yaml").out


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("design", presets.names())
def test_the_bill_adds_up_as_printed(run: Run, design: str) -> None:
    document = json.loads(run("cost", design, "--format", "json").out)
    lines = [float(line["amount"]) for line in document["lines"] if line["amount"]]
    assert sum(lines) == pytest.approx(float(document["total"]))
    shown = run("cost", "-v", design).out
    assert f"${float(document['total']):,.2f}/month" in shown
    printed = [
        float(words[0].lstrip("$").replace(",", ""))
        for line in shown.partition("\nDetails\n")[2].splitlines()
        if line.startswith("  ") and (words := line.split())[0].startswith("$")
    ]
    assert sum(printed) == pytest.approx(float(document["total"]), abs=0.01)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("design", presets.names())
def test_minutes_in_text_and_json(run: Run, design: str) -> None:
    document = json.loads(run("availability", design, "--format", "json").out)
    api = document["answers"]["api"]
    assert api["optimistic"] <= api["base"] <= api["pessimistic"]
    assert sum(term["base"] for term in api["terms"]) == pytest.approx(api["base"], abs=1e-4)
    assert "API downtime" in run("availability", design).out


@pytest.mark.slow
@pytest.mark.parametrize("columns", [40, 60, 80, 120])
@pytest.mark.parametrize(
    "designs",
    [
        ("dev", "ha-kops"),
        ("2016-true-ha", "2018-kops", "ha-kops"),
        ("2016-single-master", "2016-true-ha", "2018-kops", "ha-kops", "eks-auto"),
    ],
    ids=len,
)
def test_a_comparison_fits_the_terminal(
    run: Run, designs: tuple[str, ...], columns: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", str(columns))
    done = run("compare", "-v", *designs)
    assert done.code == ExitCode.OK
    assert _widest(done.out) <= columns
    assert "Cluster name" not in done.out
    for answer in ("Total", "API downtime", "Dedicated etcd", "irreversible"):
        assert answer in done.out


@pytest.mark.slow
def test_a_comparison_keeps_the_order_of_the_designs(run: Run) -> None:
    names = ["ha-kops", "2018-kops", "2016-true-ha"]
    document = json.loads(run("compare", *names, "--format", "json").out)
    assert document["designs"] == names
    totals = [json.loads(run("cost", name, "--format", "json").out)["total"] for name in names]
    assert document["monthly_usd"]["Total"] == totals
    assert document["machines"]["Dedicated etcd"] == [0, 0, 5]
    assert {d["path"] for d in document["differences"]} >= {"network.cni", "kubernetes.version"}
    assert all(len(set(d["answers"])) > 1 for d in document["differences"])


def test_one_design_is_no_comparison(run: Run) -> None:
    done = run("compare", "ha-kops")
    assert done.code == ExitCode.USAGE
    assert "at least two" in done.err


def test_equal_designs_differ_in_nothing(run: Run) -> None:
    done = run("compare", "-v", "ha-kops", "ha-kops")
    assert done.code == ExitCode.OK
    assert "These designs do not differ in any irreversible decision." in done.out


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "cost", "availability"])
def test_same_input_same_bytes(run: Run, command: str) -> None:
    def text(*options: str) -> Done:
        return run(command, "2018-eks", *options)

    assert text("--no-cache") == text("--no-cache") == text() == text()


@pytest.mark.slow
def test_a_design_is_evaluated_by_the_release_that_is_asked_for(run: Run) -> None:
    assert run("check", "ha-kops", "--tool-version", "1.37.2").code == ExitCode.OK
    unknown = run("check", "ha-kops", "--tool-version", "1.20")
    assert (unknown.code, ", ".join(kops.VERSIONS) in unknown.err) == (ExitCode.USAGE, True)
    assert run("check", "ha-kops", "--tool-version", "new").code == ExitCode.USAGE


@pytest.mark.slow
def test_check_takes_what_is_exported_for_each_release(run: Run) -> None:
    tree = run("designs", "show", "ha-kops").out
    Path("new.yaml").write_text(tree.replace('version: "1.36"', 'version: "1.37"'), "utf-8")
    text = run("export", "kops", "./new.yaml", "--tool-version", "1.37").out
    assert 'kubernetesVersion: "1.37.' in text
    Path("cluster.yaml").write_text(text, "utf-8")
    assert run("check", "cluster.yaml").code == ExitCode.OK
    older = run("check", "cluster.yaml", "--tool-version", "1.36")
    assert older.code == ExitCode.FINDINGS
    assert "is too new for kops 1.36" in " ".join(older.out.split())


@pytest.mark.slow
@pytest.mark.parametrize("form", ["json", "github"])
def test_each_cluster_of_a_folder_is_evaluated(run: Run, form: str) -> None:
    text = run("export", "kops", "ha-kops").out.replace("encryptedVolume: true\n", "\n")
    Path("clusters").mkdir()
    for name in ("shop", "toys"):
        Path("clusters", f"{name}.yaml").write_text(text.replace("ha-kops", name), "utf-8")
    done = run("check", "clusters", "--format", form, "--fail-on", "never")
    assert done.code == ExitCode.OK
    if form == "json":
        assert [json.loads(line)["design"] for line in done.out.splitlines()] == ["shop", "toys"]
    else:
        assert "clusters/shop.yaml" in done.out
        assert "clusters/toys.yaml" in done.out


@pytest.mark.slow
def test_a_comparison_shows_the_lower_downtime_of_a_warm_standby_region(run: Run) -> None:
    changes = {
        "name": "standby",
        "regions.mode": "warm-standby",
        "regions.additional": ["eu-west-1"],
        "regions.dns_routing": True,
    }
    stateless = {"stateful_gib": 0, "stateful_volumes": 0, "applications": []}
    alone = paths.replace(
        presets.load("eks-standard"), {f"workload.{name}": v for name, v in stateless.items()}
    )
    standby = paths.replace(alone, changes)
    Path("alone.yaml").write_text(write_design(alone), encoding="utf-8")
    Path("standby.yaml").write_text(write_design(standby), encoding="utf-8")
    command = ("compare", "alone.yaml", "standby.yaml")

    before, after = json.loads(run(*command, "--format", "json").out)["workload_downtime"]
    assert after["minutes_per_year"] < before["minutes_per_year"]
    assert after["availability_percent"] > before["availability_percent"]

    text = " ".join(run(*command, "-v").out.split())
    assert "Region impaired workloads and API degraded unaffected" in text
    assert "Workload downtime 39 min/yr 11 min/yr" in text
    assert "includes failover to eu-west-1" in text
