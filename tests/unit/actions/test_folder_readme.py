"""A folder's README starts with the cluster, its cost and one command."""

import re
from dataclasses import replace

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats.exporting import readme_sections
from advisor.formats.writing import export
from advisor.recommend.main_answers import list_main_answers
from advisor.report.changes.export_changes import list_apply_steps
from tests.support.exported_folders import answer_preset, list_text, update_export_directory

pytestmark = pytest.mark.slow


def write(folder, changes=None, estimate=""):
    exported = export("kops", answer_preset("dev", changes), bundled())
    return update_export_directory(replace(exported, estimate=estimate), folder, bundled())


@pytest.mark.parametrize(
    ("preset", "target", "command"),
    [("dev", "kops", "kops update cluster"), ("eks-standard", "eksctl", "eksctl create cluster")],
)
def test_the_first_screen_has_the_cost_of_the_folder(tmp_path, preset, target, command):
    exported = api.export(api.load(answer_preset(preset)), target).export
    update_export_directory(exported, tmp_path, bundled())
    start, block, rest = (tmp_path / "README.md").read_text().split("```", 2)
    assert f"${api.cost(api.load(tmp_path)).monthly_usd:,.2f} a month" in start
    assert start.count("\n") < 42
    assert block == "sh\n./apply.sh --create\n"
    assert f"`{command}" in rest
    pasted = "\n".join(exported.commands)
    assert command in pasted
    assert not re.search("mark_creation|k8s-advisor-steps", pasted)


def test_the_readme_starts_with_the_main_answers(tmp_path):
    rows = list_main_answers(write(tmp_path).export.design, bundled())
    summary = "".join(f"- {row.title}: {row.text}\n" for row in rows)
    assert summary in (tmp_path / "README.md").read_text().partition("\n## ")[0]


def test_the_readme_of_an_earlier_release_is_no_change_and_keeps_its_warning(tmp_path, monkeypatch):
    other_type = {"nodes.pools[workers].instance_types": ["m7i.2xlarge"]}
    with monkeypatch.context() as earlier:
        earlier.setattr(readme_sections, "_describe_cluster", lambda _: ["Another summary."])
        write(tmp_path)
        write(tmp_path, other_type)
    update = write(tmp_path, other_type)
    assert [name for name, _ in update.new_contents] == ["README.md"]
    assert not update.changes_cluster
    assert 'node group "workers" are replaced' in (tmp_path / "README.md").read_text()


def test_the_cost_changes_only_with_the_design(tmp_path):
    write(tmp_path, estimate="One price.")
    assert not write(tmp_path, estimate="Another price.").new_contents
    write(tmp_path, {"title": "Shop"}, "Another price.")
    assert "Another price." in (tmp_path / "README.md").read_text()


@pytest.mark.parametrize(("preset", "has_charts"), [("dev", True), ("2016-single-master", False)])
def test_the_scripts_demand_only_the_programs_that_they_use(preset, has_charts):
    files = list_text(export("kops", answer_preset(preset), bundled()))
    scripts = "\n".join(text for name, text in files.items() if name.endswith(".sh"))
    assert ("helm pull" in scripts) == has_charts
    for program, use in (("helm", "helm pull"), ("curl", "curl --")):
        assert bool(re.search(f"check_(tools|version).* {program}", scripts)) == (use in scripts)


@pytest.mark.long
def test_a_first_standby_is_created_by_a_step_and_has_no_old_health_checks(tmp_path):
    dns = {"load_balancing.dns": "external-dns"}
    standby = dns | {
        "regions.mode": "warm-standby",
        "regions.additional": ["us-west-2"],
        "regions.dns_routing": True,
    }

    def update(changes):
        exported = export("kops", answer_preset("ha-kops", changes), bundled())
        return update_export_directory(exported, tmp_path, bundled())

    update(dns)
    added = update(standby)
    *_, command, region = list_apply_steps(added)
    assert command == "./apply.sh --plan"
    assert "creates the cluster in us-west-2" in region
    assert "once standby-" in (tmp_path / "apply.sh").read_text()
    notes = " ".join(added.export.change_steps)
    assert "No host fails over" in notes
    assert "health check stacks" not in notes
    assert "health check stacks" in " ".join(update(dns).export.change_steps)
