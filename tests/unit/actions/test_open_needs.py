"""What the workload needs and a proposal does not meet or model stands below the recommendation."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
import yaml

from advisor import api
from advisor.actions import open_needs
from advisor.actions.open_needs import merge_open_needs
from advisor.cli.creating.propose import propose
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.report.wording.open_needs import describe_open_needs, open_needs_data
from tests.support.open_needs import build_deployment, write_unmodeled_workload
from tests.unit.recommend.sessions import get_context

UNMET, NOT_READ, NOT_MODELED = OpenNeedKind
RESTART = "is down for about 6 min while it restarts"


def test_needs_that_differ_only_in_their_workloads_are_one_and_unmet_ones_lead():
    needs = [
        OpenNeed(NOT_MODELED, "nodeName", ("a",)),
        OpenNeed(UNMET, "KEDA", ("a",), "it is off"),
        OpenNeed(NOT_MODELED, "nodeName", ("b", "a")),
        OpenNeed(UNMET, "KEDA", ("b",), "it is old"),
    ]
    assert merge_open_needs(needs) == (
        needs[1],
        needs[3],
        OpenNeed(NOT_MODELED, "nodeName", ("a", "b")),
    )


@pytest.mark.parametrize(
    ("needs", "paragraphs"),
    [
        ([], []),
        (
            [OpenNeed(NOT_MODELED, "x", ("a",)), OpenNeed(NOT_MODELED, "y")],
            ["Not modeled: x (a); y."],
        ),
        ([OpenNeed(NOT_MODELED, "x", tuple("abcd"))], ["Not modeled: x (a, b, c and 1 more)."]),
        ([OpenNeed(NOT_READ, "x", cause="it is invalid")], ["Not read: x, because it is invalid."]),
        ([OpenNeed(NOT_MODELED, "x", remedy="Do y.")], ["Not modeled: x. Do y."]),
        (
            [OpenNeed(NOT_MODELED, "y"), OpenNeed(UNMET, "x", ("a",), "z", "Do it.", "K8S-001")],
            ["Not met: x (a; K8S-001), because z. Do it.", "Not modeled: y."],
        ),
    ],
)
def test_wording(needs, paragraphs):
    assert describe_open_needs(needs) == paragraphs


def test_text_from_manifests_cannot_control_the_terminal():
    text = "\x1b[2J"
    (paragraph,) = describe_open_needs([OpenNeed(UNMET, text, (text,), text, text)])
    assert "\x1b" not in paragraph


def run_propose(capsys, *options):
    propose.main([*options, "--environment", "development"], standalone_mode=False)
    return capsys.readouterr().out


@pytest.mark.long
def test_propose_shows_them_directly_below_the_recommendation_and_in_json(tmp_path, capsys):
    file = str(write_unmodeled_workload(tmp_path))
    out = " ".join(run_propose(capsys, "--load", file).split())
    headline, _, below = out.partition("pod logs. In an AZ outage, workloads are down. ")
    assert headline.startswith("Recommended: ")
    assert below.startswith("Not read: the pods of ")
    assert "Not modeled: scheduler volcano (ml/train, ml/tune); RuntimeClass gvisor" in below
    needs = json.loads(run_propose(capsys, "--load", file, "--format", "json"))["open_needs"]
    assert [need["kind"] for need in needs] == ["not-read", "not-modeled", "not-modeled"]
    assert needs[1] == {
        "kind": "not-modeled",
        "need": "scheduler volcano",
        "workloads": ["ml/train", "ml/tune"],
        "cause": None,
        "remedy": None,
        "rule": None,
    }
    assert "Not modeled: scheduler" in run_propose(capsys, "--load", file, "--budget", "1")


@pytest.mark.long
def test_totals_have_none(capsys):
    assert json.loads(run_propose(capsys, "--pods", "5", "--format", "json"))["open_needs"] == []


@pytest.mark.long
@pytest.mark.parametrize(
    ("names", "survive_zone", "causes"),
    [
        ("a", True, {("ml/a",): f"it has one replica and {RESTART}"}),
        ("ab", True, {("ml/a", "ml/b"): f"each has one replica and {RESTART}"}),
        ("a", False, {}),
    ],
)
def test_a_single_replica_misses_a_required_az_tolerance(tmp_path, names, survive_zone, causes):
    deployments = [build_deployment(name) for name in names]
    for deployment in deployments:
        deployment["spec"]["replicas"] = 1
    file = tmp_path / "pods.yaml"
    file.write_text(yaml.safe_dump_all(deployments), encoding="utf-8")
    result = api.propose(get_context(), manifests=[file], survive_zone=survive_zone, tool="kops")
    unmet = [need for need in result.open_needs if need.need == "AZ failure tolerance"]
    assert {need.workloads: need.cause for need in unmet} == causes
    assert {need.remedy for need in unmet} <= {"Add a replica only if the application supports it."}


@pytest.mark.parametrize(
    ("found", "shown"),
    [
        ({"recommended": "a", "closest": "b"}, ["a"]),
        ({"closest": "b", "compromises": "c"}, ["b"]),
        ({"compromises": "cd"}, ["c"]),
        ({}, []),
    ],
)
def test_the_leading_design_is_examined(monkeypatch, found, shown):
    monkeypatch.setattr(open_needs, "_SOURCES", [lambda c: [OpenNeed(UNMET, c.evaluation)]])
    proposal = {name: SimpleNamespace(evaluation=name) for name in "abcd"}
    proposals = SimpleNamespace(
        recommended=proposal.get(found.get("recommended")),
        closest=proposal.get(found.get("closest")),
        compromises=[SimpleNamespace(proposal=proposal[n]) for n in found.get("compromises", "")],
    )
    assert [need.need for need in open_needs.list_open_needs(proposals, None, None)] == shown


@pytest.mark.parametrize(("text", "value"), [("", None), ("x", "x")])
def test_json_has_null_for_what_a_need_lacks(text, value):
    (data,) = open_needs_data([OpenNeed(UNMET, "n", (), text, text, text)])
    assert [data["cause"], data["remedy"], data["rule"]] == [value] * 3
