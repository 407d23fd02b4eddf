"""The commands of the kubeadm README fill in everything that the files leave open."""

import re
import subprocess

import pytest

from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset

EXTERNAL = {"etcd.topology": "dedicated", "etcd.members": 3}
ONE_SUBNET = [{"zone": "eu-central-1a", "role": "private", "cidr": "10.0.0.0/24"}]


@pytest.mark.parametrize("changes", [{}, EXTERNAL, EXTERNAL | {"network.subnets": ONE_SUBNET}])
def test_every_variable_in_a_file_is_set_and_substituted(changes):
    exported = export("kubeadm", answer_preset("ha-kops", changes), bundled())
    assert "${" not in "".join(line for line in exported.text.splitlines() if line[:1] != "#")
    commands = "\n".join(exported.commands)
    for file in exported.files:
        name = re.sub(r"etcd-eu-[\w-]+", "MEMBER", file.name)
        for variable in re.findall(r"\$\{(\w+)}", file.text):
            assert re.search(rf"envsubst '[^']*\${variable}\b[^']*' < {name}", commands), name
            assert re.search(rf"(?m)(^|&& ){variable}=", commands)


def test_oidc_issuer_is_filled_in_without_editing_the_file(tmp_path):
    design = answer_preset("ha-kops", {"identity.authentication": "oidc"})
    exported = export("kubeadm", design, bundled())
    (tmp_path / exported.file).write_text(exported.text)
    (command,) = [command for command in exported.commands if command.startswith("sed ")]
    render, _, target = command.partition(" > ")
    script = f"OIDC_ISSUER_URL=https://login.test/realm; {render}"
    rendered = subprocess.check_output(["bash", "-c", script], cwd=tmp_path, text=True)
    assert re.search(
        r"name: oidc-issuer-url\n(.*#.*\n)* +value: https://login.test/realm", rendered
    )
    assert f"kubeadm init --config {target} --upload-certs" in exported.commands


def test_forwarding_is_enabled_before_kubeadm_checks_it():
    commands = "\n".join(export("kubeadm", answer_preset("ha-kops"), bundled()).commands)
    assert commands.index("net.ipv4.ip_forward=1") < commands.index("kubeadm ")
