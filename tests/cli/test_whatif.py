"""``whatif``: what still serves, and a rehearsal that does what it says."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from botocore.session import get_session
from botocore.validate import ParamValidator

from advisor.scenarios import ScenarioId
from tests.cli.conftest import Run
from tests.support.manifests import container, deployment, write_manifests


def lost(run: Run, *words: str) -> dict[str, Any]:
    done = run("whatif", *words, "--format", "json")
    assert done.code == 0, done.err
    document: dict[str, Any] = json.loads(done.out)
    document["down"] = {state["name"] for state in document["states"] if not state["works"]}
    document["said"] = {state["name"]: state["why"] for state in document["states"]}
    return document


@pytest.mark.parametrize(
    ("preset", "nodes", "percent"), [("ha-kops", "5 of 8", 121), ("eks-standard", "4 of 6", 100)]
)
def test_a_lost_zone_leaves_just_enough(run: Run, preset: str, nodes: str, percent: int) -> None:
    found = lost(run, preset, "--fail", "zone:b")
    assert found["down"] == set()
    assert (
        found["said"]["Room"]
        == f"{nodes} nodes healthy, with capacity for {percent}% of peak demand (no spare nodes)"
    )
    assert "one more failure breaks quorum" in found["said"]["API"]
    assert found["would_have_helped"] == []


@pytest.mark.long
def test_the_price_of_more_azs_says_that_it_keeps_the_nodes(run: Run) -> None:
    run("ask", "eks-standard", "--name", "two", "--answer", "zone-count=2", "--recommended")
    note = "The fix with more AZs keeps the current nodes."
    assert note in run("whatif", "two").out
    assert note not in run("whatif", "eks-standard").out


@pytest.mark.slow
def test_published_incidents(run: Run) -> None:
    two = lost(run, "ha-kops", "--incident", "two-zones")
    assert {"API", "Room", "database", "Data"} <= two["down"]
    assert (
        "2 of 8 nodes healthy, with capacity for 49% of peak demand (67% of normal demand)"
        in two["said"]["Room"]
    )
    assert all(healer["lacks"] for healer in two["heals"])
    for preset in ("ha-kops", "eks-standard"):
        assert lost(run, preset, "--incident", "no-launches")["down"] == set()
    assert lost(run, "ha-kops", "--incident", "region-api")["down"] == {"API", "Way in", "web"}
    unknown = lost(run, "ha-kops", "--incident", "dns")
    assert (unknown["down"], unknown["outcome"]) == ({"Way in"}, "unknown")
    assert unknown["workloads"]["missing_field"] == "load_balancing.dns"
    api = lost(run, "eks-standard", "--incident", "region-api")
    assert any("Freeze deployments" in advice for advice in api["advice"])
    assert lost(run, "eks-standard", "--incident", "dns")["down"] == {"Way in"}


def test_single_points_of_failure(run: Run) -> None:
    for preset, expected in (
        ("ha-kops", {"region", "balancer", "api-balancer"}),
        ("eks-standard", {"region", "balancer", "aws:dns"}),
    ):
        points = lost(run, preset, "--fail", "zone:a")["weak_points"]
        assert {p["parts"][0] for p in points if len(p["parts"]) == 1} == expected


def test_the_only_node_is_not_evicted(run: Run) -> None:
    Path("one.yaml").write_text(
        "schema_version: 1\nname: one\nplacement: {zones: [eu-central-1a]}\n"
        "workload: {cpu_requests_vcpus: 0.5, memory_requests_gib: 1, pods: 5}\n"
        "nodes: {pools: [{name: workers, min: 1, desired: 1, max: 1}]}\n",
        encoding="utf-8",
    )
    found = lost(run, "one.yaml", "--fail", "node:workers/a/1")
    heals = {healer["what"]: healer["lacks"] for healer in found["heals"]}
    assert heals["Pods move to other nodes"] == "at least one healthy node"
    assert heals["Auto Scaling groups replace instances"] == ""


def test_without_workers_the_api_still_has_an_answer(run: Run) -> None:
    Path("none.yaml").write_text(
        "schema_version: 1\nname: none\nnodes: {pools: []}\n", encoding="utf-8"
    )
    done = run("whatif", "none.yaml", "--fail", "zone:a")
    assert done.code == 0
    assert "no EC2 worker nodes" in done.out


@pytest.mark.slow
def test_a_file_of_another_tool(run: Run) -> None:
    exported = run("--export", "kops", "ha-kops").out
    Path("cluster.yaml").write_text(exported, encoding="utf-8")
    assert "API" not in lost(run, "cluster.yaml", "--fail", "zone:a")["down"]


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("--drill",), "specify a component to fail"),
        (("--fail", "zone:x"), "Components of this type: zone:eu-central-1a"),
        (("--incident", "flood"), "Valid incidents: zone, two-zones"),
        (("--fail", "region", "--drill"), "--drill supports the failure of exactly one AZ"),
    ],
)
def test_what_cannot_be_lost_is_said(run: Run, words: tuple[str, ...], said: str) -> None:
    done = run("whatif", "ha-kops", *words)
    assert done.code == 2
    assert said in done.err


def test_unknown_scenario_lists_the_names(run: Run) -> None:
    Path("goal.yaml").write_text(
        "schema_version: 1\nname: goal\ngoals: {required_scenarios: [flood]}\n", encoding="utf-8"
    )
    for words in (("ha-kops", "--scenario", "flood"), ("goal.yaml",)):
        done = run("whatif", *words)
        assert done.code == 2
        assert all(name in done.err for name in ScenarioId), done.err


@pytest.mark.long
def test_the_table_prices_a_fix_only_where_something_fails(run: Run, monkeypatch) -> None:
    monkeypatch.setenv("COLUMNS", "200")
    rows = {line.partition("  ")[0]: line for line in run("whatif", "dev").out.splitlines()}
    assert re.search(
        r"no data +API down: .* three control plane nodes", rows["Control plane node fails"]
    )
    assert re.search(r"2 yr +Degraded: .* a minimum of 5 nodes", rows["EC2 launch outage"])
    assert rows["Node fails"].endswith("Unaffected (10 min failover)")


@pytest.mark.long
@pytest.mark.parametrize(
    ("instance_type", "least", "desired", "settings"),
    [
        ("m6i.2xlarge", 6, 6, ""),
        ("m6i.2xlarge", 4, 4, ""),
        ("c6i.2xlarge", 6, 6, "workload: {memory_requests_gib: 45}"),
        ("m6i.2xlarge", 3, 6, "autoscaling: {engine: none}"),
    ],
    ids=["spare nodes", "too little CPU", "too little memory", "no autoscaler"],
)
def test_all_commands_give_the_same_result(run, instance_type, least, desired, settings) -> None:
    pool = {"name": "workers", "instance_types": [instance_type], "min": least, "desired": desired}
    text = f"schema_version: 1\nname: d\nnodes: {json.dumps({'pools': [pool]})}\n{settings}\n"
    Path("d.yaml").write_text(text, encoding="utf-8")
    lines = run("whatif", "d.yaml", "--format", "json").out.splitlines()
    scenarios = [json.loads(line)["scenario"] for line in lines]
    availability = json.loads(run("availability", "d.yaml", "--format", "json").out)
    assert availability["scenarios"] == scenarios
    (zone,) = (each for each in scenarios if each["id"] == "zone")
    failed = lost(run, "d.yaml", "--fail", "zone:a")
    assert (failed["workloads"], failed["api"]) == (zone["workloads"], zone["api"])
    assert zone["survived"] == (not failed["down"])
    compared = json.loads(run("compare", "d.yaml", "dev", "--format", "json").out)
    assert compared["scenarios"][0] == scenarios
    assert zone["survived"] == ("AZ-006" not in run("check", "d.yaml").out)
    assert run("diagram", "d.yaml", "-o", "d.svg").code == 0
    diagram = " ".join(" ".join(fromstring(Path("d.svg").read_bytes()).itertext()).split())
    assert zone["survived"] == ("Single point of failure: " not in diagram)
    assert f"AZ outage: {zone['outcome'].capitalize()}" in diagram


DATABASE = "applications: [{name: db, replicas: 1, critical: true, volume: ebs}]"


@pytest.mark.long
@pytest.mark.parametrize(
    ("settings", "headline", "summary"),
    [
        (f"workload: {{{DATABASE}}}", "and met: AZ down (except for db).", "met, except for db"),
        (
            "workload: {stateful_gib: 10, stateful_volumes: 1}",
            "and met: AZ down (except for the data on EBS volumes).",
            "met, except for the data on EBS volumes",
        ),
        (
            f"workload: {{{DATABASE}}}\norigin: {{assumed: {{network.nat.mode: null}}}}",
            "but unknown: AZ down.",
            "unknown",
        ),
        (
            f"workload: {{{DATABASE}, peak_factor: 3}}",
            "others degraded: 5 nodes hold",
            "missed",
        ),
    ],
    ids=["unprotected workload", "unknown data", "unknown value", "too small as well"],
)
def test_a_requirement_names_what_it_leaves_out(run, monkeypatch, settings, headline, summary):
    monkeypatch.setenv("COLUMNS", "300")
    pool = {"name": "workers", "instance_types": ["m6i.2xlarge"], "min": 8, "desired": 8}
    text = f"schema_version: 1\nname: d\nnodes: {json.dumps({'pools': [pool]})}\n{settings}\n"
    Path("d.yaml").write_text(text, encoding="utf-8")
    assert headline in " ".join(run("whatif", "d.yaml").out.split())
    assert f"AZ down: {summary}\n" in run("report", "d.yaml", "--format", "markdown").out


def test_an_unknown_result_is_not_called_better(run: Run) -> None:
    text = "schema_version: 1\nname: d\ncontrol_plane: {managed: true}\netcd: {topology: managed}\n"
    text += "workload:\n  pods: 10\n  cpu_requests_vcpus: 1\n  memory_requests_gib: 2\n"
    Path("unknown.yaml").write_text(text, encoding="utf-8")
    web = "  applications: [{name: web, critical: true, uses_aws_api: true}]\n"
    Path("known.yaml").write_text(text + web, encoding="utf-8")
    out = " ".join(run("compare", "known.yaml", "unknown.yaml").out.split())
    assert "may do worse when STS is down" in out
    assert "does worse" not in out


@pytest.mark.slow
def test_the_table_says_that_us_east_1_fails_more_often(run: Run) -> None:
    placement = "{region: us-east-1, zones: [us-east-1a, us-east-1b, us-east-1c]}"
    text = f"schema_version: 1\nname: d\nplacement: {placement}\n"
    Path("d.yaml").write_text(text, encoding="utf-8")
    assert "us-east-1 had 2.4 launch outages" in " ".join(run("whatif", "d.yaml").out.split())


def test_registries_are_read_from_the_manifests(run: Run) -> None:
    pods = [container(image="quay.io/shop/cart:1"), container(image="redis:8", name="cache")]
    write_manifests(Path("pods.yaml"), deployment("cart", 3, containers=pods))
    found = lost(run, "eks-standard", "--load", "pods.yaml", "--incident", "2021-12-22")
    assert found["workloads"]["cause"] == "moved pods of default/cart cannot pull from docker.io"


def test_runbook_escapes_workload_names(run: Run) -> None:
    name = "<img src=x onerror=alert(1)> [click](http://example.com)"
    shapes = json.dumps([{"name": name, "volumes": 1}])
    Path("d.yaml").write_text(
        f"schema_version: 1\nname: d\nworkload: {{pods: 1, shapes: {shapes}}}\n", encoding="utf-8"
    )
    text = run("whatif", "d.yaml", "--fail", "zone:a", "--drill").out
    assert "onerror" in text
    assert not re.search(r"(?<!\\)<img|(?<!\\)\[click", text)


# --- the rehearsal -----------------------------------------------------------------------------

ALARM = "arn:aws:cloudwatch:eu-central-1:1:alarm:errors"
STUBS = r"""
aws() {
  printf '%s\0' "$@" >> calls; printf '\n' >> calls
  case "$*" in
    *describe-instances*) echo vpc-1 ;;
    *describe-subnets*) echo '["arn:aws:ec2:eu-central-1:1:subnet/subnet-1"]' ;;
    *) echo text ;;
  esac
}
kubectl() { echo aws:///eu-central-1b/i-1; }
"""


def scripts(text: str) -> list[str]:
    return re.findall(r"```sh\n(.*?)```", text, re.DOTALL)


@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard"])
def test_a_rehearsal_can_be_stopped_and_taken_back_at_each_step(run: Run, preset: str) -> None:
    text = run("whatif", preset, "--fail", "zone:b", "--drill").out
    steps = re.split(r"^## ", text, flags=re.MULTILINE)[1:]
    assert len(steps) == 6
    for step in steps:
        assert "\nAffects: " in step
        assert "\nStop if " in step
        assert "nothing. These commands are read-only" in step or "\nTo roll back:" in step
    for script in scripts(text):
        subprocess.run(["bash", "-n"], input=script, text=True, check=True)
        assert "--force" not in script
        assert "terminate" not in script


def test_the_cut_is_one_that_aws_accepts_and_ends(run: Run, tmp_path: Path) -> None:
    text = run("whatif", "ha-kops", "--fail", "zone:b", "--drill").out
    (prepare,) = (script for script in scripts(text) if "create-experiment-template" in script)
    subprocess.run(["bash", "-eu"], input=STUBS + prepare, text=True, check=True, cwd=tmp_path)
    calls = [line.split("\0") for line in (tmp_path / "calls").read_text("utf-8").splitlines()]
    (create,) = (call for call in calls if "create-experiment-template" in call)
    template = {
        "clientToken": "made by the command line",
        "description": create[create.index("--description") + 1],
        "roleArn": create[create.index("--role-arn") + 1],
        "stopConditions": [{"source": "aws:cloudwatch:alarm", "value": ALARM}],
        "targets": json.loads(create[create.index("--targets") + 1]),
        "actions": json.loads(create[create.index("--actions") + 1]),
    }
    service = get_session().get_service_model("fis")
    shape = service.operation_model("CreateExperimentTemplate").input_shape
    report = ParamValidator().validate(template, shape)
    assert not report.has_errors(), report.generate_report()
    assert template["targets"]["zone"]["resourceArns"] == [
        "arn:aws:ec2:eu-central-1:1:subnet/subnet-1"
    ]
    assert template["actions"]["cut"]["parameters"]["duration"] == "PT15M"


def test_a_cluster_that_falls_with_the_zone_is_not_cut(run: Run) -> None:
    text = run("whatif", "2016-single-master", "--fail", "zone:a", "--drill").out
    assert "would not survive the failure" in text
    assert "aws fis" not in text


@pytest.mark.slow
def test_an_existing_cluster_gets_nodes_in_the_azs_that_it_has(run, tmp_path):
    config = tmp_path / "depot.yaml"
    config.write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        'metadata: {name: depot, region: eu-central-1, version: "1.35"}\n'
        "availabilityZones: [eu-central-1a, eu-central-1b]\nmanagedNodeGroups:\n"
        "  - {name: web, desiredCapacity: 4, availabilityZones: [eu-central-1b]}\n"
    )
    output = run("whatif", str(config), "--format", "json").out
    assert "nodes in two AZs" in output
    assert "new cluster" not in output
