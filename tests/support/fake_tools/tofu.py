"""A fake of OpenTofu 1.12 that deploys the cluster, node groups and access entries of an export."""

from __future__ import annotations

import json
import re
from functools import lru_cache
from pathlib import Path
from typing import Any

from tests.contract.hcl import Module
from tests.support.fake_tools.call import Call, ToolError, parse_flags
from tests.support.fake_tools.eks import Cluster, FakeEks
from tests.support.fake_tools.node_groups import NodeGroup

_PLANNING = "-input= -no-color -replace= -target= -var="
_COMMAND_FLAGS = {
    "version": "",
    "init": "-input= -no-color",
    "plan": f"{_PLANNING} -out=",
    "show": "-json -no-color",
    "apply": f"{_PLANNING} -auto-approve",
    "state": "-no-color",
    "output": "-raw -json",
}
_CLUSTER, _GROUP = "aws_eks_cluster.this", "aws_eks_node_group"

_BACKEND_RECORD = ".terraform/terraform.tfstate"
_ENTRY = "aws_eks_access_entry.admins"

Flags = dict[str, list[str]]


class FakeTofu:
    """With ``FAKE_QUOTA``, an apply creates the cluster, and fails at the node groups."""

    def __init__(self, account: FakeEks) -> None:
        self._account = account
        self.resources: dict[str, Any] = {}
        """The state, by address."""
        self._serial, self._is_initialized = 0, False

    def __call__(self, call: Call) -> str:
        command, *arguments = call.arguments
        if command not in _COMMAND_FLAGS:
            raise ToolError(f'OpenTofu has no command named "{command}".')
        words, flags = parse_flags(arguments, _COMMAND_FLAGS[command])
        self._is_initialized |= command == "init"
        if command == "init":
            _write_data_folder(call.directory)
        if command in ("version", "init"):
            return "OpenTofu v1.12.0\n"
        if not self._is_initialized:
            raise ToolError('Error: Backend initialization required, please run "tofu init"')
        return getattr(self, command)(words, flags, call) or ""

    def output(self, words: list[str], flags: Flags, call: Call) -> str:
        return "looked-up"

    def state(self, words: list[str], flags: Flags, call: Call) -> str:
        if not self._serial:
            raise ToolError("No state file was found!")
        if words[1:] and not (found := _select(self.resources, words[1:])):
            raise ToolError("Error: Unknown resource")
        if words[0] == "list":
            return "".join(f"{address}\n" for address in (found if words[1:] else self.resources))
        return f'resource {{\n    node_group_name = "{_name_group(words[1])}"\n}}\n'

    def plan(self, words: list[str], flags: Flags, call: Call) -> None:
        for file in flags.get("-out", ()):
            (call.directory / file).write_text(json.dumps(self._plan(flags, call)))

    def _plan(self, flags: Flags, call: Call) -> dict[str, Any]:
        wanted = _read_module("\n".join(f.read_text() for f in sorted(call.directory.glob("*.tf"))))
        if targets := flags.get("-target"):
            wanted = self.resources | _select(wanted, [_CLUSTER, *targets])
        # The module leaves out the entries that it did not create.
        own = _select(self.resources, [_ENTRY]).values()
        others = [role for role in self._account.entries if role not in own]
        wanted = {address: each for address, each in wanted.items() if each not in others}
        return {"serial": self._serial, "resources": wanted}

    def show(self, words: list[str], flags: Flags, call: Call) -> str:
        text = call.read_file(words[0])
        gone = self.resources.keys() - json.loads(text)["resources"].keys()
        return text if "-json" in flags else "".join(f"# {a} will be destroyed\n" for a in gone)

    def apply(self, words: list[str], flags: Flags, call: Call) -> None:
        if not words and "-auto-approve" not in flags:
            raise ToolError("Error: error asking for approval: EOF")
        plan = json.loads(call.read_file(words[0])) if words else self._plan(flags, call)
        if plan["serial"] != self._serial:
            raise ToolError("Error: Saved plan is stale")
        self._serial += 1
        if not (call.directory / _BACKEND_RECORD).exists():
            for name in ("terraform.tfstate", "terraform.tfstate.backup"):
                (call.directory / name).write_text("{}")
        self._apply_cluster(plan["resources"][_CLUSTER])
        if reason := call.settings.get("FAKE_QUOTA"):
            raise ToolError(f"Error: waiting for EKS Node Group create: {reason}")
        self._apply_entries(_select(plan["resources"], [_ENTRY]))
        groups = {}
        for address, settings in _select(plan["resources"], [_GROUP]).items():
            name = _name_group(address)
            groups[name] = NodeGroup(*settings, owner="tofu")
            if live := self._account.node_groups.get(name):  # the desired size is ignored
                groups[name].resize(None, str(live.desired), None)
        self._account.replace_node_groups("tofu", groups)
        self._account.cluster.has_nodes, self.resources = True, plan["resources"]

    def _apply_entries(self, wanted: dict[str, str]) -> None:
        for address in _select(self.resources, [_ENTRY]).keys() - wanted.keys():
            self._account.entries.pop(self.resources[address], None)
        for role in {*wanted.values()} - self._account.entries.keys():
            self._account.create_entry(role, {})

    def _apply_cluster(self, settings: dict[str, Any]) -> None:
        if _CLUSTER not in self.resources:
            if self._account.cluster:
                raise ToolError("Error: ResourceInUseException: Cluster already exists")
            self._account.add_cluster(Cluster(stack="", **settings), is_creator_admin=True)
        vars(self._account.cluster).update(settings)
        self.resources[_CLUSTER] = settings


def _select(resources: dict[str, Any], addresses: list[str]) -> dict[str, Any]:
    pattern = re.compile(rf"({'|'.join(map(re.escape, addresses))})($|[.\[])")
    return {address: each for address, each in resources.items() if pattern.match(address)}


def _name_group(address: str) -> str:
    return "-".join(re.findall(r"[\w-]+", address)[1:])


@lru_cache(maxsize=8)
def _read_module(text: str) -> dict[str, Any]:
    module = Module(text)
    (cluster,) = module.select("resource", "aws_eks_cluster")
    rules = module.select("resource", "aws_vpc_security_group_ingress_rule")
    admits = any(b"cluster_security" in rule.find("security_group_id").text for rule in rules)
    found: dict[str, Any] = {
        _CLUSTER: {
            "name": module.read(cluster, "name"),
            "is_public": module.read(cluster, "endpoint_public_access"),
            "is_private": module.read(cluster, "endpoint_private_access"),
            "is_protected": module.read(cluster, "deletion_protection"),
            "admitted": ["0.0.0.0/0"] if admits else [],
        }
    }
    for block in module.select("locals"):
        for name in block.attributes.keys() & {"admin_arns", "other_arns"}:
            found |= {f'{_ENTRY}["{role}"]': role for role in module.read(block, name)}
    for block in module.select("resource", _GROUP):
        for key in module.list_keys(block):
            address = f"{_GROUP}.{block.labels[2]}" + (f'["{key}"]' if key else "")
            sizes = [module.read(block, f"{size}_size", key) for size in ("min", "desired", "max")]
            found[address] = [*sizes, module.read(block, "instance_types", key)[0]]
    return found


def _write_data_folder(module: Path) -> None:
    """Leave what init does: the providers, and a record only of a declared backend."""
    (module / ".terraform/providers").mkdir(parents=True, exist_ok=True)
    (module / ".terraform/providers/terraform-provider-aws").touch()
    for file in module.glob("*.tf"):
        if backend := re.search(r'(?m)^ +backend "(\w+)"', file.read_text()):
            (module / _BACKEND_RECORD).write_text(json.dumps({"backend": {"type": backend[1]}}))
