"""The list of removed options agrees with the installed Kubernetes programs.

No program is started: ``--help`` and ``--version`` exit after parsing the arguments, and the
kubelet gets only ``--help``. To test another release, set ``KUBERNETES_PREFIX`` to a conda
environment with its kubernetes-server package.
"""

from __future__ import annotations

import json
import re
import subprocess
from functools import cache

import pytest

from advisor.catalog import bundled
from advisor.catalog.removed_options import OptionType, RemovedOption
from tests.support.programs import require_program

SERVERS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy")

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs(*SERVERS, "kubelet", "kubeadm"),
]


@cache
def run(program: str, *arguments: str) -> str:
    command = [require_program(program), *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=120)
    return done.stdout + done.stderr


def minor(version: str) -> int:
    return int(version.split(".")[1])


@cache
def installed() -> int:
    return minor(run("kube-apiserver", "--version"))


def list_options(kind: OptionType, component: str) -> list[RemovedOption]:
    known = bundled().removed_options.values()
    return [each for each in known if (each.type, each.component) == (kind, component)]


def is_removed(option: RemovedOption) -> bool:
    return bool(option.removed) and minor(option.removed) <= installed()


def is_accepted(option: RemovedOption) -> bool:
    return minor(option.added or "1.0") <= installed() and not is_removed(option)


def probe_gates(settings: dict[str, object]) -> str:
    listed = ",".join(f"{name}={str(value).lower()}" for name, value in settings.items())
    return run("kube-apiserver", f"--feature-gates={listed}", "--version")


def test_api_server_rejects_removed_gates() -> None:
    gates = [each for each in list_options(OptionType.FEATURE_GATE, "") if is_removed(each)]
    together = probe_gates({each.name: True for each in gates})
    for gate in gates:  # older releases report only the first unknown gate
        message = re.compile(rf"unrecognized feature gate: {gate.name}\b")
        if not message.search(together):
            assert message.search(probe_gates({gate.name: True})), gate.name


def test_api_server_accepts_the_other_gates() -> None:
    gates = [each for each in list_options(OptionType.FEATURE_GATE, "") if is_accepted(each)]
    output = probe_gates({each.name: each.locked_to is not False for each in gates})
    assert len(gates) > 50
    assert "unrecognized" not in output
    assert "locked" not in output


def test_gates_are_locked_from_the_listed_version() -> None:
    known = list_options(OptionType.FEATURE_GATE, "")
    gates = [each for each in known if each.locked and is_accepted(each)]
    unlocked = [each for each in gates if minor(each.locked) > installed()]
    assert "locked" not in probe_gates({each.name: not each.locked_to for each in unlocked})
    locked = [each for each in gates if each not in unlocked]
    together = probe_gates({each.name: not each.locked_to for each in locked})
    for gate in locked:
        message = f"cannot set feature gate {gate.name} to"
        if message not in together:
            assert message in probe_gates({gate.name: not gate.locked_to}), gate.name


def test_kubelet_lists_no_removed_gate() -> None:
    listed = set(re.findall(r"(\w+)=true\|false", run("kubelet", "--help")))
    assert len(listed) > 30
    known = list_options(OptionType.FEATURE_GATE, "")
    assert not listed & {each.name for each in known if is_removed(each)}


def test_admission_plugins_are_listed_until_they_are_removed() -> None:
    line = re.search(r"--enable-admission-plugins strings .*", run("kube-apiserver", "--help"))
    listed = set(re.findall(r"\w+", line[0]))
    for plugin in list_options(OptionType.ADMISSION_PLUGIN, "kube-apiserver"):
        assert (plugin.name in listed) == is_accepted(plugin), plugin.name


@pytest.mark.parametrize("program", [*SERVERS, "kubelet"])
def test_flags_are_accepted_until_they_are_removed(program: str) -> None:
    listed = set(re.findall(r"(?m)^ {2,6}(?:-\w, )?--([\w-]+)", run(program, "--help")))
    listed = {name.replace("_", "-") for name in listed}
    for flag in list_options(OptionType.FLAG, program):
        if flag.name in listed:
            assert not is_removed(flag), flag.name
        elif program != "kubelet":  # the help omits deprecated flags
            rejected = "unknown flag" in run(program, f"--{flag.name}=1", "--help")
            assert rejected == is_removed(flag) or minor(flag.added or "1.0") > installed(), flag


def test_kubeadm_rejects_only_its_removed_gates(tmp_path) -> None:
    version = "v1beta4" if installed() >= 31 else "v1beta3" if installed() >= 22 else "v1beta2"
    for gate in list_options(OptionType.FEATURE_GATE, "kubeadm"):
        if not (is_accepted(gate) or is_removed(gate)):
            continue
        cluster = {
            "kind": "ClusterConfiguration",
            "kubernetesVersion": f"v1.{installed()}.0",  # otherwise kubeadm looks it up online
            "featureGates": {gate.name: True},
        }
        init = {
            "kind": "InitConfiguration",
            "localAPIEndpoint": {"advertiseAddress": "192.0.2.1"},
            "nodeRegistration": {"criSocket": f"unix://{tmp_path}/none"},  # prevents detection
        }
        documents = ({"apiVersion": f"kubeadm.k8s.io/{version}"} | e for e in (init, cluster))
        path = tmp_path / f"{gate.name}.yaml"
        path.write_text("\n---\n".join(map(json.dumps, documents)))
        output = run("kubeadm", "config", "images", "list", f"--config={path}")
        # Releases up to 1.20 accept IPv6DualStack, and then ask for dual-stack subnets.
        assert re.search("kube-apiserver:|not a valid feature name|dual-stack", output), output
        assert ("not a valid feature name" in output) == is_removed(gate), gate.name


@pytest.mark.parametrize("program", ["kube-apiserver", "kubelet"])
def test_flags_older_than_the_list_do_not_exist(program: str) -> None:
    flags = [flag for flag in list_options(OptionType.FLAG, program) if flag.or_earlier]
    assert flags
    for flag in flags:
        assert "unknown flag" in run(program, f"--{flag.name}=1", "--help"), flag.name
