"""What an export tells the user agrees with its files, and with Problems."""

import pytest

from advisor import presets
from advisor.catalog.snapshot import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from advisor.tui.editing.placeholders import list_placeholders
from tests.support.exported_folders import answer_preset
from tests.unit.recommend.sessions import get_context

STACK = {"provisioner.tool": "cloudformation", "provisioner.version": None}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "target"),
    [("eks-private", "terraform"), ("ha-kops", "kops"), ("ha-kops", "kubeadm")],
)
def test_the_wizard_counts_the_placeholders_that_the_readme_lists(preset, target):
    design = presets.load(preset)
    exported = export(target, design, bundled())
    readme = list_files_with_readme(exported)[-1].text
    section = readme.split("## Fill in before you start")[1].split("##")[0]
    listed = list_placeholders(get_context().evaluate(design), exported, bundled())
    assert sum(bool(each.path) for each in listed) == section.count("\n- ")


def test_production_on_the_stack_gets_advice():
    findings = get_context().evaluate(answer_preset("ha-kops", STACK)).findings.fired
    assert [each.severity for each in findings if each.rule == "CP-036"] == ["advice"]
