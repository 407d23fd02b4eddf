"""ask, export, fix and the wizard judge an edit of a cluster's own files alike."""

import re
from pathlib import Path
from typing import NamedTuple

import pytest
from textual.app import App
from textual.dom import DOMNode

from advisor import api, presets
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.verified_edit import write_changes
from advisor.actions.recommend import fix_answers
from advisor.catalog import bundled
from advisor.changes.update_behavior import keep_control_plane_zones
from advisor.formats import writing
from advisor.formats.editing.concurrent_edits import list_changed_values
from advisor.inputs import InputOptions
from advisor.model.documents.baseline import record_baseline
from advisor.tui.application.startup import prepare_wizard
from advisor.tui.editing.open_design import OpenDesign
from advisor.tui.screens.files.write_dialog import WriteDialog
from tests.cli import conftest as cli
from tests.support import growing_clusters as clusters
from tests.support.dates import TODAY
from tests.support.tables import named_cases

home, run = cli.home, cli.run
WRITTEN, MANUAL, REFUSED = "written", "manual", "refused"
EXPIRED = clusters.KOPS_ONE_MASTER.replace("1.35.2", "1.28.5")

IN_CI = [clusters.KOPS_ONE_MASTER, clusters.KOPS_SHARED_NAT, clusters.EKSCTL_PLACEHOLDERS]
"""A case of each outcome."""


class Verdict(NamedTuple):
    outcome: str
    rules: tuple[str, ...] = ()
    """For which the edit is refused."""
    step: str = ""
    """The line of the manual step."""


def read_verdict(output):
    text = " ".join(output.split())
    refusal = re.search(r"would reject the edited files? \((.*?)\)", text)
    step = re.search(r"(?:Manual step|Manually change .*?) at \S+, (line \d+)", text)
    outcome = REFUSED if refusal else MANUAL if step else WRITTEN
    return Verdict(
        outcome, tuple(refusal[1].split(", ")) if refusal else (), step[1] if step else ""
    )


def judge(edit):
    steps = [place.where.partition(", ")[2] for place in edit.field_edits if place.step]
    outcome = REFUSED if edit.rejections else WRITTEN if edit.texts else MANUAL
    return Verdict(outcome, tuple(dict.fromkeys(e.rule for e in edit.rejections)), "".join(steps))


@pytest.mark.slow
@pytest.mark.long(except_for={"text": IN_CI})
@named_cases(
    "text, answers, rule, outcome",
    {
        "one master": (clusters.KOPS_ONE_MASTER, "masters=3", "CP-001", WRITTEN),
        "an error that the file had": (EXPIRED, "masters=3", "CP-001", WRITTEN),
        "kops in two AZs": (clusters.KOPS_TWO_ZONES, "azs=3", "", WRITTEN),
        "no groups": (clusters.KOPS_NO_GROUPS, "azs=3 masters=3", "", REFUSED),
        "a shared gateway": (clusters.KOPS_SHARED_NAT, "egress=per-az", "", MANUAL),
        "placeholders": (clusters.EKSCTL_PLACEHOLDERS, "azs=3", "", REFUSED),
        "eksctl in two AZs": (clusters.EKSCTL_TWO_ZONES, "azs=3", "", WRITTEN),
        "the VPC module": (clusters.MODULES, "azs=3", "", WRITTEN),
        "the module's gateways": (clusters.MODULES, "egress=per-az", "NET-021", WRITTEN),
    },
)
def test_every_route_has_the_same_verdict(run, home, text, answers, rule, outcome):
    file = Path(clusters.name_file(text))
    file.write_text(text)
    context = api.Context.create(at=TODAY, home=home)
    opening = prepare_wizard(context, str(file), InputOptions())
    work = OpenDesign.from_source(DOMNode(), opening, opening.source)
    fix_answers(work.session, [pair.split("=") for pair in answers.split()], context.catalog)
    in_wizard = work.original.plan_write().edit
    verdict = judge(in_wizard)
    assert verdict.outcome == outcome

    # No rule adds an AZ, so these changes go straight to where fix writes those of a rule.
    files = ClusterFiles.from_cluster(api.load(str(file), context))
    changes = {each.path: each.new for each in list_changed_values(files.design, work.design)}
    by_fix = write_changes(files, changes)
    assert (judge(by_fix), by_fix.texts) == (verdict, in_wizard.texts)
    if rule:
        fixed = run("fix", str(file), "--rule", rule, "--environment", "production", "--in-place")
        assert (read_verdict(fixed.err), file.read_text()) == (verdict, in_wizard.after.text)
        file.write_text(text)

    run("import", str(file), "--name", "x")
    asked = run("ask", "x", *(f"--answer={pair}" for pair in answers.split()), "--no-input")
    assert (asked.code, read_verdict(asked.err)) == (0, verdict)
    assert "stop the export" not in asked.err
    # Only eksctl's own VPC needs one, and a manual step keeps the cluster.
    assert " ".join(asked.err.split()).count("a new cluster") == (text == clusters.EKSCTL_TWO_ZONES)
    assert "ross.zone" not in asked.out.replace("-", ".").replace("_", ".")

    command = ("export", files.imported.source, "x", "-o", str(file))
    exported = run(*command)
    assert (exported.code, read_verdict(exported.err)) == (int(outcome == REFUSED), verdict)
    assert file.read_text() == (in_wizard.after.text if outcome == WRITTEN else text)
    if outcome == REFUSED:
        assert (run(*command, "--force").code, file.read_text()) == (0, in_wizard.after.text)


@pytest.mark.slow
def test_the_api_separates_added_errors_from_those_of_the_file(run, home):
    Path("cluster.yaml").write_text(clusters.EKSCTL_PLACEHOLDERS.replace("1.35", "1.25"))
    run("import", "cluster.yaml", "--name", "x")
    run("ask", "x", "--answer", "azs=3", "--no-input")
    result = api.export(api.load("x", api.Context.create(at=TODAY, home=home)), "eksctl")
    rules = [[e.rule for e in errors] for errors in (result.original_errors, result.added_errors)]
    assert rules == [["UPG-001"], ["EKSCTL-104"]]


@pytest.mark.slow
def test_cluster_api_adds_an_az_to_a_running_eks_cluster():
    design = clusters.answer(presets.load("eks-standard"), zone_count=2)
    files = clusters.read_files(writing.export("capa", design, bundled()).text)
    wanted = clusters.answer(record_baseline(files.design), zone_count=3)
    planned = clusters.plan_design(files, keep_control_plane_zones(files.design, wanted, "capa"))
    assert planned.edits
    assert (planned.unwritten, planned.edit.transition.unapplied) == ((), ())


@pytest.mark.slow
def test_confirming_guessed_gateways_names_the_step(run):
    Path("cluster.yaml").write_text(re.sub(", egress: [^}]+", "", clusters.KOPS_SHARED_NAT))
    run("import", "cluster.yaml", "--name", "x")
    asked = run("ask", "x", "--answer", "egress=per-az", "--no-input")
    assert read_verdict(asked.err).outcome == MANUAL


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "ignored", "key"),
    [(clusters.EKSCTL_PLACEHOLDERS, "enter", "f"), (clusters.EKSCTL_TWO_ZONES, "f", "enter")],
    ids=[REFUSED, WRITTEN],
)
async def test_the_wizard_writes_a_rejected_edit_only_with_another_key(text, ignored, key):
    app, answers = App(), []
    async with app.run_test() as pilot:
        planned = clusters.plan_answers(text, zone_count=3)
        await app.push_screen(WriteDialog(planned, "", offers_export=False), answers.append)
        await pilot.press(ignored)
        assert answers == []
        await pilot.press(key)
        assert answers == ["apply"]
