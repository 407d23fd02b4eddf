"""``fix``: what it changes, where the result goes, and what it says."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from advisor import presets
from advisor.errors import ExitCode
from advisor.model.documents.document import read_design
from advisor.store.designs import DesignStore
from tests.cli.conftest import DESIGN, Run

BAD = (
    DESIGN
    + """\
# Weave was there from the first day.
etcd:
  members: 3
  volume: {type: gp2}   # slow
security:
  ssh_cidrs: [0.0.0.0/0]
"""
)


@pytest.fixture
def bad(tmp_path: Path) -> Path:
    path = tmp_path / "bad.yaml"
    path.write_text(BAD)
    return path


@pytest.mark.long
def test_a_file_is_repaired_in_place_and_keeps_its_comments(run: Run, bad: Path) -> None:
    done = run("fix", "bad.yaml")
    assert "etcd.volume.type: gp2 -> gp3" in done.out
    text = bad.read_text()
    assert "# Weave was there from the first day." in text
    assert "{type: gp3}   # slow" in text
    assert read_design(text, "bad.yaml").security.ssh_cidrs == ()
    assert "SEC-005" not in run("check", "bad.yaml").out


@pytest.mark.slow
def test_the_version_before_comes_back(run: Run, bad: Path) -> None:
    run("fix", "bad.yaml")
    assert run("designs", "restore", "bad.yaml").code == 0
    assert bad.read_text() == BAD


@pytest.mark.slow
def test_a_dry_run_writes_nothing(run: Run, bad: Path) -> None:
    done = run("fix", "bad.yaml", "--dry-run")
    assert "gp2 -> gp3" in done.out
    assert bad.read_text() == BAD


def test_only_the_rules_that_are_named(run: Run, bad: Path) -> None:
    run("fix", "bad.yaml", "--rule", "etcd-006")
    design = read_design(bad.read_text(), "bad.yaml")
    assert design.etcd.volume.type == "gp3"
    assert [str(each) for each in design.security.ssh_cidrs] == ["0.0.0.0/0"]


@pytest.mark.slow
def test_more_than_a_tenth_of_the_bill_is_not_spent_unless_asked(run: Run) -> None:
    small = DESIGN.replace("m6i.large", "m6i.xlarge").replace("max: 6", "max: 18")
    Path("small.yaml").write_text(small)
    left = run("fix", "--dry-run", "small.yaml").out
    assert "AZ-006" in left
    assert "apply it with --rule AZ-006" in " ".join(left.split())
    # Nodes of 4 vCPUs leave 3.6: the peak of 30 takes nine in the two zones that are left.
    assert "min: 3 -> 14" in run("fix", "--dry-run", "--rule", "AZ-006", "small.yaml").out


@pytest.mark.long
def test_one_way_doors_are_left_for_people(run: Run) -> None:
    left = " ".join(run("fix", "2018-kops", "--dry-run").out.split())
    assert (
        "NET-016 CNI is no longer supported by kops "
        "Not fixed: the fix cannot be undone on a running cluster" in left
    )
    assert "weave -> cilium" in run("fix", "2018-kops", "--dry-run", "--rule", "NET-016").out


def test_fixes_that_need_one_another_are_made_together(run: Run) -> None:
    stuck = DESIGN + "  node_subnets: public\n  nat: {mode: single}\n"
    Path("stuck.yaml").write_text(stuck)
    done = run("fix", "stuck.yaml", "--rule", "NET-031")
    assert "node_subnets: public -> private" in done.out
    assert "nat.mode: single -> per-zone" in done.out


@pytest.mark.slow
def test_a_larger_maximum_is_shown_with_its_price(run: Run) -> None:
    busy = DESIGN + "workload: {cpu_requests_vcpus: 100}\n"
    Path("busy.yaml").write_text(busy)
    done = run("fix", "busy.yaml", "--rule", "NODE-047")
    assert "/month at maximum" in done.out
    assert "with all node groups at maximum size" in done.err


def test_an_unknown_rule_changes_nothing(run: Run, bad: Path) -> None:
    assert run("fix", "bad.yaml", "--rule", "NOPE-001").code == 2
    assert bad.read_text() == BAD


@pytest.mark.long
def test_fixing_twice_changes_nothing_more(run: Run, bad: Path) -> None:
    run("fix", "bad.yaml")
    text = bad.read_text()
    assert "No changes to save" in run("fix", "bad.yaml").err
    assert bad.read_text() == text


def test_advice_that_is_left_alone_is_counted(run: Run) -> None:
    said = run("fix", "ha-kops", "--dry-run").err
    assert said.startswith(
        "No fixes; 2 findings not fixed. Result: no errors, 2 warnings, 2 advice items;"
    )


@pytest.mark.long
def test_a_fixed_preset_becomes_a_new_design(run: Run) -> None:
    refused = run("fix", "2018-kops")
    assert refused.code == 2
    assert "--name my-2018-kops" in refused.err
    run("fix", "2018-kops", "-o", "mine")
    assert "name: mine" in run("designs", "show", "mine").out
    taken = run("fix", "2018-kops", "-o", "mine")
    assert taken.code == 2
    assert "already exists" in taken.err
    assert "designs delete" in taken.err or "delete the existing design" in taken.err


@pytest.mark.parametrize("name", ["dev", "Not A Name"])
def test_a_name_that_cannot_be_is_refused_before_anything_is_done(run: Run, name: str) -> None:
    assert run("fix", "2018-kops", "-o", name).code == 2


@pytest.mark.slow
def test_a_design_from_a_pipe_goes_on_in_the_pipe(run: Run) -> None:
    done = run("fix", "-", stdin=BAD)
    assert read_design(done.out, "out").etcd.volume.type == "gp3"
    assert "gp2 -> gp3" in done.err


@pytest.mark.slow
def test_the_same_for_programs(run: Run, bad: Path) -> None:
    document = json.loads(run("fix", "bad.yaml", "--dry-run", "--format", "json").out)
    changes = [change for each in document["fixed"] for change in each["changes"]]
    assert {"path": "etcd.volume.type", "old": "gp2", "new": "gp3"} in changes
    assert all(each["rule"] in each["clears"] for each in document["fixed"])


@pytest.mark.long
@pytest.mark.parametrize("preset", presets.names())
def test_no_preset_gets_worse(run: Run, preset: str) -> None:
    def errors(name: str) -> int:
        found = json.loads(run("check", name, "--format", "json").out)["findings"]
        return sum(each["severity"] == "error" for each in found if each["state"] == "fires")

    run("fix", preset, "-o", "mine")
    assert errors("mine") <= errors(preset)
    left = json.loads(run("fix", "mine", "--dry-run", "--format", "json").out)
    assert left["fixed"] == []


@pytest.mark.slow
def test_two_documents_do_not_share_stdout(run: Run, bad: Path) -> None:
    before = bad.read_text()
    for arguments in (["bad.yaml", "-o", "-"], ["-"]):
        done = run("fix", *arguments, "--format", "json", stdin=before)
        assert done.code == ExitCode.USAGE
        assert not done.out
        assert "Use -o FILE for the design" in done.err
    done = run("fix", "-", "-o", "mended.yaml", "--format", "json", stdin=before)
    assert json.loads(done.out)
    assert read_design(Path("mended.yaml").read_text(), "x").etcd.backup.enabled


@pytest.mark.slow
@pytest.mark.parametrize("command", ["fix shop.yaml", "advise shop.yaml", "fix imported"])
def test_a_rule_that_needs_the_environment_names_the_option(run: Run, command: str) -> None:
    Path("shop.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        'metadata: {name: shop, region: eu-west-1, version: "1.36"}\n'
        "vpc: {nat: {gateway: Single}}\n"
        "managedNodeGroups: [{name: general, desiredCapacity: 3, privateNetworking: true}]\n"
    )
    run("import", "shop.yaml", "--name", "imported")
    arguments = (*command.split(), "--rule", "NET-021")
    message = " ".join(run(*arguments).err.split())
    assert "Cannot evaluate NET-021, because" in message
    assert "Add --environment production." in message
    assert "needs no automatic changes" not in message
    assert "1 edit that" in run(*arguments, "--environment", "production").err


@pytest.mark.slow
def test_zonal_shift_is_enabled_in_a_file_that_names_no_autoscaler(run: Run) -> None:
    Path("cluster.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        "metadata: {name: shop, region: eu-west-1}\n"
        "availabilityZones: [eu-west-1a, eu-west-1b]\nmanagedNodeGroups: [{name: apps}]\n"
    )
    done = run("fix", "cluster.yaml", "--environment", "production", "--rule", "AZ-007")
    assert "+zonalShiftConfig:\n+  enabled: true" in done.out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("topology", "tool", "kind"),
    [("stacked", "kops", "kops"), ("dedicated", "cloudformation", "self-managed")],
)
def test_kube_aws_is_replaced_by_the_tool_that_the_remedy_names(
    run: Run, home: Path, topology: str, tool: str, kind: str
) -> None:
    answers = ("--answer", f"etcd-topology={topology}", "--answer", "kubernetes.version=1.35")
    run("ask", "2016-true-ha", *answers, "--name", "old", "--no-input")
    run("fix", "old", "--rule", "UPG-016")
    design = DesignStore(home).load("old").design
    assert design.provisioner.tool == tool
    assert {pool.kind for pool in design.nodes.pools} == {kind}
