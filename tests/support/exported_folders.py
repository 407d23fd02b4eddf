"""Export folders of the current presets, and a way to run their scripts against fake tools."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import yaml

from advisor import presets
from advisor.actions.export.folder import plan_export_directory, write_planned_folder
from advisor.catalog import bundled
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.exporting.folder import COVERAGE, list_files_with_readme
from advisor.formats.writing import Export, export
from advisor.model.design import Design
from advisor.model.paths import replace
from advisor.store.output_folder import WrittenFolder
from tests.support.fake_tools.aws import Stack
from tests.support.fake_tools.toolbox import ScriptRun, Toolbox
from tests.support.step_scripts import open_terminal

PRESET_TARGETS = (
    *(
        (name, target)
        for name in ("ha-kops", "dev")
        for target in ("kops", "cloudformation", "capa", "kubeadm")
    ),
    *(
        (name, target)
        for name in ("eks-standard", "eks-auto", "eks-private", "spot-saver")
        for target in ("eksctl", "cloudformation", "terraform")
    ),
    ("eks-standard", "capa"),
    ("spot-saver", "capa"),
)  # fmt: skip

ANSWERS = {
    "control_plane.endpoint.public_cidrs": ["192.88.99.0/24"],
    "identity.discovery_store": "s3://acme-oidc",
    "load_balancing.domain": "apps.acme.test",
    "platform.backup_bucket": "acme-backups",
    "platform.git_url": "https://git.acme.test/apps",
    "provisioner.state_store": "s3://acme-state",
}
_KOPS_UPDATED_ON_DELETE = {
    "daemonset/cilium",
    "daemonset/kops-controller",
    "daemonset/node-local-dns",
}
"""From the add-on manifests of kops 1.36.2 and 1.37.0 (upup/models/cloudup/resources/addons)."""


def answer_preset(name: str, changes: dict[str, Any] | None = None) -> Design:
    """Return a preset without placeholders."""
    return replace(presets.load(name), ANSWERS | (changes or {}))


def list_text(exported: Export) -> dict[str, str]:
    """Return the text of every file of an export by name, without the README."""
    files = (*exported.files, *exported.deployment_files)
    return {exported.file: exported.text} | {each.name: each.text for each in files}


def read_coverage_report(exported: Export) -> str:
    """Return the text of COVERAGE.md."""
    return next(file.text for file in list_files_with_readme(exported) if file.name == COVERAGE)


def read_values(exported: Export, addon: str) -> dict[str, Any]:
    """Return the Helm values of an add-on, whether the script or Argo CD installs it."""
    files = list_text(exported)
    if text := files.get(f"addons/values/{addon}.yaml"):
        return yaml.safe_load(text)
    application = yaml.safe_load(files[f"addons/gitops/{addon}.yaml"])
    return application["spec"]["source"]["helm"]["valuesObject"]


def read_install_script(exported: Export) -> str:
    """Return the script that installs the add-ons."""
    return list_text(exported)["addons/install.sh"]


def _list_cluster_stacks(target: str, name: str, main_file: str) -> dict[str, Stack]:
    """Return the stacks that the scripts read, as they are once the cluster exists."""
    if target == "cloudformation":
        return {to_stack_name(name): Stack(yaml.safe_load(main_file))}
    if target != "eksctl":
        return {}
    accounts = yaml.safe_load(main_file).get("iam", {}).get("serviceAccounts", ())
    prefix = f"eksctl-{name}-addon-iamserviceaccount"
    return {
        f"{prefix}-{metadata['namespace']}-{metadata['name']}": Stack({"Outputs": {"Role1": {}}})
        for metadata in (account["metadata"] for account in accounts)
    }


def describe_fake_cluster(target: str, design: Design) -> dict[str, str]:
    """Return the variables from which the fake kubectl answers."""
    host = f"api.{design.name}.internal" if target == "kubeadm" else "api.test"
    pools = design.nodes.pools
    return {
        "FAKE_CLUSTER": design.name,
        "FAKE_SERVER": f"https://{host}{'' if design.control_plane.managed else ':6443'}",
        "FAKE_NODES": "\n".join(
            f"True {pool.instance_types[0]}" for pool in pools for _ in range(pool.desired)
        ),
    }


class ExportedFolder:
    """An export on disk with a fake account and cluster, whose state persists between runs."""

    def __init__(self, root: Path, target: str, design: Design) -> None:
        self.path, self.toolbox = root / "an export", Toolbox(root / "bin")
        exported = export(target, design, bundled())
        write_export_directory(exported, self.path)
        self.toolbox.aws.stacks |= _list_cluster_stacks(target, design.name, exported.text)
        if target == "eksctl" and "karpenter" in yaml.safe_load(exported.text):
            self.toolbox.aws.iam_roles.add(f"eksctl-{design.name}-iamservice-role")
        if target == "kops":
            self.toolbox.kubectl.updated_on_delete |= _KOPS_UPDATED_ON_DELETE
        self._settings = describe_fake_cluster(target, design)

    def run(self, script: str, *arguments: str, typed: str = "", **variables: str) -> ScriptRun:
        """Run a script from another directory."""
        command = [self.path / script, *arguments]
        return self.toolbox.run(command, self.path.parent, self._settings | variables, typed)

    def run_shell(self, commands: str, typed: str = "", **variables: str) -> ScriptRun:
        """Run commands, such as those of the README, in the folder and in a plain shell.

        The user confirms each review of ``change.sh``.
        """
        with open_terminal(*["yes"] * 9) as terminal:
            commands = commands.replace("./change.sh", f"./change.sh <{os.ttyname(terminal)}")
            command = ["bash", "-c", commands]
            return self.toolbox.run(command, self.path, self._settings | variables, typed)


def write_export_directory(export: Export, path: Path, *, overwrite: bool = False) -> WrittenFolder:
    """Like ``update_export_directory``, for callers that do not report the changes."""
    return update_export_directory(export, path, bundled(), overwrite=overwrite).written


def update_export_directory(export, path, catalog, **options):
    """Plan the export to a folder and write it, as the front ends do."""
    planned = plan_export_directory(export, path, catalog, **options)
    write_planned_folder(planned)
    return planned.update
