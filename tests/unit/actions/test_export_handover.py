"""What an export tells the user agrees with its files, and with Problems."""

import pytest

from advisor import decisions, presets
from advisor.catalog.snapshot import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset
from tests.unit.recommend.sessions import get_context

STACK = {"provisioner.tool": "cloudformation", "provisioner.version": None}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "target"),
    [("eks-private", "terraform"), ("ha-kops", "kops"), ("ha-kops", "kubeadm")],
)
def test_the_readme_and_the_script_name_the_missing_values_as_the_wizard_does(preset, target):
    design = presets.load(preset)
    exported = export(target, design, bundled())
    readme = list_files_with_readme(exported)[-1].text
    section = readme.split("## Fill in before you start")[1].split("##")[0]
    script = next(file.text for file in exported.deployment_files if file.name == "common.sh")
    assert len(exported.missing_values) == section.count("\n- ")
    for value in exported.missing_values:
        title = decisions.find_decision_by_path(value.field).title
        assert f"\n- {title} (" in section
        assert f"'{title}:'" in script


def test_production_on_the_stack_gets_advice():
    findings = get_context().evaluate(answer_preset("ha-kops", STACK)).findings.fired
    assert [each.severity for each in findings if each.rule == "CP-036"] == ["advice"]
