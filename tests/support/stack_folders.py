"""The exported folder of a self-managed stack that is deployed, with simulated instances."""

from __future__ import annotations

import os
import re
import shutil
from base64 import b64decode
from collections import Counter
from itertools import count
from subprocess import CompletedProcess

import yaml

from advisor.catalog import bundled
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.writing import export
from advisor.model.paths import replace
from tests.support.exported_folders import describe_fake_cluster, write_export_directory
from tests.support.fake_tools.call import ToolError
from tests.support.fake_tools.kubectl import FakeKubectl
from tests.support.fake_tools.stack_account import StackAccount
from tests.support.fake_tools.toolbox import Toolbox
from tests.support.self_managed_stacks import scripts
from tests.support.step_scripts import open_terminal

_STUBBED = ("preflight.sh", "prepare.sh", "addons/install.sh", "smoke.sh")
BOOT_STAGES = ("Pending", "no agent", "starting", "unused target", "NotReady")
"""What a new instance goes through, one for each pause of the script."""


class SimulatedInstances:
    """Answers as the nodes do in ``tests/conformance/test_self_managed_operations.py``.

    ``faults`` has each termination of an undrained node, or while another instance is not ready.
    """

    stack_id = "first-stack"

    def __init__(self):
        self.tree = {}
        self.groups: dict[str, str] = {}
        self.versions: dict[str, str] = {}
        self.stages: dict[str, list[str]] = {}
        self.leader = ""
        self.unhealthy: set[str] = set()
        self.blocked: set[str] = set()
        self.cordoned: set[str] = set()
        self.volumes: dict[str, str] = {}
        """The node of each local volume."""
        self.lost_members = 0
        """Members that etcd still lists, in addition to the instances."""
        self.backup_result = "saved"
        self.backups: list[str] = []
        self.faults: list[str] = []
        self._numbers, self._drained, self._kubectl = count(1), set(), FakeKubectl()

    def select(self, pattern):
        """Return the instances whose group starts with ``pattern``."""
        return [instance for instance, group in self.groups.items() if re.match(pattern, group)]

    def list_etcd_members(self):
        return self.select("Etcd") or self.select("ControlPlane")

    def list_running(self, sizes):
        for group in Counter(sizes).elements():
            self._launch(group)
        self.leader = self.list_etcd_members()[0]
        return list(self.groups.items())

    def _launch(self, group):
        instance = f"i-{next(self._numbers):017x}"
        user_data = scripts(self.tree)["ControlPlaneTemplate"]
        self.versions[instance] = re.search("^KUBERNETES=(.+)", user_data, re.MULTILINE)[1]
        self.groups[instance] = group
        return instance

    def replace(self, instance, group):
        if self.stages or self.unhealthy:
            self.faults.append(f"{group} was terminated beside {self.stages or self.unhealthy}")
        needs_drain = len(self.select("ControlPlane")) > 1 or "Workers" in group
        if needs_drain and instance not in {*self._drained, *self.select("Etcd")}:
            self.faults.append(f"{group} was not drained")
        del self.groups[instance]
        successor = self._launch(group)
        # Each kind has only the stages that anything can observe.
        stages = BOOT_STAGES[:3] if group.startswith("Etcd") else BOOT_STAGES
        if "Workers" in group:
            stages = ("Pending", "NotReady")
        self.stages[successor] = list(stages)
        if self.leader == instance:
            self.leader = self.list_etcd_members()[0]
        return successor

    def sleep(self, call):
        if int(call.arguments[0]) > 3:
            self.stages = {name: rest[1:] for name, rest in self.stages.items() if rest[1:]}
        return ""

    def _is_before(self, instance, stage):
        """Return whether a new instance has not passed ``stage``."""
        current = self.stages.get(instance)
        return bool(current) and BOOT_STAGES.index(current[0]) <= BOOT_STAGES.index(stage)

    def get_lifecycle_state(self, instance):
        return "Pending" if self._is_before(instance, "Pending") else "InService"

    def has_agent(self, instance):
        return not self._is_before(instance, "no agent")

    def check_targets(self):
        return {n: not self._is_before(n, "unused target") for n in self.select("ControlPlane")}

    def list_backups(self):
        return self.backups

    def read_admin_conf(self):
        return "a kubeconfig"

    def run(self, instances, command):
        if command.endswith("bash -s backup"):
            assert set(instances) == set(self.list_etcd_members())
            if self.backup_result == "saved":
                self.backups.append(f"recent/{len(self.backups):04}.db")
            code = int(self.backup_result == "failed")
            return dict.fromkeys(instances, CompletedProcess([], code, "", "upload failed\n"))
        assert b64decode(command.split()[1]).endswith(b"\ndescribe_member\n")
        return {
            name: CompletedProcess([], 0, f"{self._describe(name)}\n", "") for name in instances
        }

    def _describe(self, instance):
        members = self.list_etcd_members()
        if self._is_before(instance, "starting"):
            return "starting k8s-machine has not finished"
        if instance in self.unhealthy:
            return "unhealthy its etcd does not answer"
        if instance not in members:
            return f"healthy v{self.versions[instance]} none 0"
        role = "leader" if instance == self.leader else "follower"
        return f"healthy v{self.versions[instance]} {role} {len(members) + self.lost_members}"

    def answer_kubectl(self, call):
        answer = self._kubectl(call)
        verb, subject = call.arguments[:2]
        instance = subject.removeprefix("node-")
        if (verb, subject) == ("get", "nodes"):
            return "".join(map(self._describe_node, self.select("(?!Etcd)")))
        if (verb, subject) == ("get", "persistentvolumes"):
            return "".join(f"{name} node-{node}\n" for name, node in self.volumes.items())
        if verb == "drain":
            self.cordoned.add(instance)
            if instance in self.blocked:
                raise ToolError("error when evicting pods: global timeout reached")
            self._drained.add(instance)
        if verb == "uncordon":
            self.cordoned.remove(instance)
        return answer

    def _describe_node(self, instance):
        ready = not self._is_before(instance, "NotReady")
        cordoned = "true" if instance in self.cordoned else "<none>"
        provider, version = f"aws:///eu-central-1a/{instance}", self.versions[instance]
        return f"{provider}   node-{instance}   {ready}   v{version}   {cordoned}\n"


class StackFolder:
    """An export whose stack is deployed. The scripts that are not about instances do nothing."""

    def __init__(self, root, design, instances=None):
        self.design, self.instances = design, instances or SimulatedInstances()
        self.path, self._source = root / "a clone", root / "export"
        self.toolbox = Toolbox(root / "bin")
        self.edit({})
        if instances is None:
            text = (self.path / f"{design.name}.yaml").read_text()
            self.instances.tree = yaml.load(text, yaml.CSafeLoader)
        name = to_stack_name(design.name)
        self.account = StackAccount(design.name, name, self.instances.tree, self.instances)
        self.toolbox.tools |= {
            "aws": self.account,
            "kubectl": self.instances.answer_kubectl,
            "sleep": self.instances.sleep,
        }

    def edit(self, changes):
        """Change the design, and export it to the folder."""
        self.design = replace(self.design, changes)
        write_export_directory(export("cloudformation", self.design, bundled()), self._source)
        shutil.copytree(self._source, self.path, dirs_exist_ok=True)
        for name in _STUBBED:
            (self.path / name).write_text("#!/bin/sh\n")

    def run_program(self, command, typed="", **variables):
        """Run a command in the folder, with ``typed`` as its input."""
        settings = describe_fake_cluster("cloudformation", self.design) | variables
        settings |= {"BUCKET": "templates", "BASH_ENV": str(self.toolbox.directory / "client")}
        return self.toolbox.run(command, self.path, settings, typed)

    def run(self, line, *answers, **variables):
        """Run a line such as ``./apply.sh --yes``. Only with ``answers`` does it get a terminal."""
        (self.path / "admin.conf").write_text(self.instances.read_admin_conf())
        with open_terminal(*answers) as terminal:
            source = os.ttyname(terminal) if answers else os.devnull
            return self.run_program(["bash", "-c", f"exec <{source}\n{line}"], **variables)
