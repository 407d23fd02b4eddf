"""The commands of the kubeadm README fill in everything that the files leave open."""

import re
import subprocess

import pytest

from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset
from tests.support.pasting import join_block

EXTERNAL = {"etcd.topology": "dedicated", "etcd.members": 3}
ONE_SUBNET = [{"zone": "eu-central-1a", "role": "private", "cidr": "10.0.0.0/24"}]


def select_command(exported, start):
    """Return the command that begins with ``start``, after the definition of any function."""
    return [each for each in exported.commands if each.startswith((start, f"{start.split()[0]}()"))]


@pytest.mark.parametrize("changes", [{}, EXTERNAL, EXTERNAL | {"network.subnets": ONE_SUBNET}])
def test_every_variable_in_a_file_is_set_and_substituted(changes):
    exported = export("kubeadm", answer_preset("ha-kops", changes), bundled())
    assert "${" not in "".join(line for line in exported.text.splitlines() if line[:1] != "#")
    commands = "\n".join(exported.commands)
    for file in exported.files:
        name = re.sub(r"etcd-eu-[\w-]+", "MEMBER", file.name)
        for variable in re.findall(r"\$\{(\w+)}", file.text):
            (reader,) = [command for command in exported.commands if f" {name} " in command]
            code = "\n".join(select_command(exported, reader))
            assert re.search(rf"""envsubst '[^']*\${variable}\b[^']*' < ({name}|"\$1")""", code)
            assert re.search(rf"\b{variable}=", commands)


def test_oidc_issuer_is_filled_in_without_editing_the_file(tmp_path):
    design = answer_preset("ha-kops", {"identity.authentication": "oidc"})
    exported = export("kubeadm", design, bundled())
    (tmp_path / exported.file).write_text(exported.text)
    definition, call = select_command(exported, "fill_issuer_url ")
    render, _, target = call.rpartition(" ")
    script = join_block(["OIDC_ISSUER_URL=https://login.test/realm", definition, f"{render} out"])
    subprocess.run(["bash", "-c", script], cwd=tmp_path, check=True)
    rendered = (tmp_path / "out").read_text()
    assert re.search(
        r"name: oidc-issuer-url\n(.*#.*\n)* +value: https://login.test/realm", rendered
    )
    assert f"kubeadm init --config {target} --upload-certs" in exported.commands


def test_forwarding_is_enabled_before_kubeadm_checks_it():
    commands = "\n".join(export("kubeadm", answer_preset("ha-kops"), bundled()).commands)
    assert commands.index("net.ipv4.ip_forward=1") < commands.index("kubeadm ")


@pytest.mark.needs("envsubst")
def test_a_second_paste_keeps_the_encryption_key(tmp_path):
    exported = export("kubeadm", answer_preset("ha-kops"), bundled())
    definition, _ = select_command(exported, "create_encryption_key ")
    (tmp_path / "template").write_text("${ENCRYPTION_KEY}")
    script = join_block([definition, *["create_encryption_key template key", "cat key"] * 2])
    first, second = subprocess.check_output(["bash", "-c", script], cwd=tmp_path).split()
    assert (second, len(first)) == (first, 44)
