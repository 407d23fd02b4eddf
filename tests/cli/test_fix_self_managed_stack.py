"""An edit of a self-managed stack's template reaches its instances without an exported folder."""

from pathlib import Path

import pytest

from advisor.catalog import bundled
from advisor.formats.cloudformation.planner.outdated_instances import plan_replacements
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.lines import Command
from advisor.formats.steps.step import Procedure
from advisor.model.documents.document import read_design
from tests.support.pasting import join_block
from tests.support.stack_folders import StackFolder
from tests.support.step_scripts import find_scripts

pytestmark = pytest.mark.long

DESIGN = """\
schema_version: 1
name: shop
kubernetes: {version: "1.35"}
provisioner: {tool: cloudformation}
control_plane: {count: 3}
etcd: {topology: dedicated, members: 3}
load_balancing: {domain: apps.acme.test}
"""


@pytest.fixture
def folder(tmp_path):
    return StackFolder(tmp_path, read_design(DESIGN, "design.yaml"))


def test_the_script_of_a_fix_replaces_the_instances_that_it_changes(run, folder):
    template = Path("shop.yaml").absolute()
    template.write_text((folder.path / "shop.yaml").read_text())
    fixed = run("fix", str(template), "--rule", "SEC-001", "--in-place")
    (script,) = find_scripts(fixed.err)
    result = folder.run(f"cd '{template.parent}'; '{script}'", *["yes"] * 3, STACK="shop")
    assert result.code == 0, result.output
    assert sorted(folder.account.terminated) == sorted(
        group for group in folder.instances.groups.values() if group.startswith("ControlPlane")
    )
    assert not folder.instances.faults


@pytest.mark.needs("zsh")
def test_the_commands_can_be_pasted_into_zsh(folder):
    folder.account.publish_ami()
    assert folder.run("./change.sh", "yes", "skip", "skip").code == 0
    variables = {"CLUSTER": "shop", "STACK": "shop", "REGION": "eu-central-1"}
    procedure = Procedure(
        list(plan_replacements(folder.design, bundled(), has_script=False)), (), variables
    )
    block = join_block(line for line in list_pasted_lines(procedure) if isinstance(line, Command))
    result = folder.run_program(["zsh", "--no-rcs", "-c", block])
    assert result.code == 0, result.output
    assert (folder.account.list_outdated(), folder.instances.faults) == ([], [])
