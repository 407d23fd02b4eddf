"""Changes of a design in people's own configurations of kubeadm."""

from __future__ import annotations

from difflib import ndiff
from typing import Any

import pytest

from advisor import presets
from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths

CATALOG = bundled()
OLD = """\
# ours
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
clusterName: shop
kubernetesVersion: "v1.30.4"   # with the nodes
controlPlaneEndpoint: k8s.example.com:6443
apiServer:
  certSANs: [k8s.example.com]
  extraArgs: {profiling: "false"}
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: InitConfiguration
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: JoinConfiguration
nodeRegistration: {name: web-1}
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: JoinConfiguration
controlPlane: {}
"""


def changes(text: str, **edits: Any) -> list[str]:
    """The lines that go and come when fields of the design change; ``__`` stands for a dot."""
    design = import_file(text.encode(), "x", catalog=CATALOG).design
    changed = paths.replace(design, {key.replace("__", "."): each for key, each in edits.items()})
    after = OriginalFile(text, "kubeadm", CATALOG).edit_to_match(changed)
    return [
        each.rstrip() for each in ndiff(text.splitlines(), after.splitlines()) if each[0] in "+-"
    ]


@pytest.mark.slow
def test_a_change_is_written_in_the_form_of_the_file() -> None:
    assert changes(OLD, kubernetes__version="1.31.2") == [
        '- kubernetesVersion: "v1.30.4"   # with the nodes',
        '+ kubernetesVersion: "v1.31.2"   # with the nodes',
    ]
    assert changes(OLD, network__kube_proxy="off") == ["+ skipPhases:", "+   - addon/kube-proxy"]
    (line, *_) = changes(OLD, security__secrets_encryption=True)[1:]
    assert line.startswith("+   extraArgs: {profiling:")
    assert "encryption-provider-config: /etc" in line


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "edits",
    [
        {"placement__region": "eu-west-1", "placement__zones": ["eu-west-1a"]},
        {"control_plane__instance_type": "m7g.large"},
        {"control_plane__count": 5},
        {"name": "till"},
    ],
)
def test_what_the_files_do_not_say_changes_nothing_in_them(edits: dict[str, Any]) -> None:
    assert changes(OLD, **edits) == []


def test_a_second_machine_needs_an_endpoint() -> None:
    alone = OLD.replace("controlPlaneEndpoint: k8s.example.com:6443\n", "").partition("---\n")[0]
    found = changes(alone, control_plane__count=3, etcd__members=3)
    assert found == ["+ controlPlaneEndpoint: api.shop.internal:6443"]


@pytest.mark.parametrize(
    "edits", [{"etcd__topology": "dedicated"}, {"nodes__pools": [{"name": "other"}]}]
)
def test_what_moves_machines_is_refused(edits: dict[str, Any]) -> None:
    with pytest.raises(NotMergedError):
        changes(OLD, **edits)


@pytest.mark.slow
def test_a_folder_gets_a_file_for_each_kind_of_machine() -> None:
    design = import_file(OLD.encode(), "x", catalog=CATALOG).design
    changed = paths.replace(design, {"security.audit_log": True})
    found = OriginalFile(OLD, "kubeadm", CATALOG).build_merged_export(changed)
    files = {each.name: each.text for each in list_files_with_readme(found)}
    assert sorted(files) == [
        ".gitattributes",
        ".gitignore",
        "COVERAGE.md",
        "README.md",
        "change.sh",
        "shop-audit-policy.yaml",
        "shop-control-plane.yaml",
        "shop-join-web-1.yaml",
        "shop.yaml",
    ]
    assert files["shop.yaml"].startswith("# ours\napiVersion")
    assert files["shop.yaml"].count("\nkind: ") == 2
    assert files["shop-join-web-1.yaml"].startswith("apiVersion")


@pytest.mark.slow
def test_an_export_goes_back_into_its_files_byte_for_byte() -> None:
    exported = export("kubeadm", presets.load("ha-kops"), CATALOG)
    files = {
        each.name: each.text
        for each in list_files_with_readme(exported)
        if "kubeadm.k8s.io" in each.text
    }
    stream = "---\n".join(files[name] for name in sorted(files) if name.endswith(".yaml"))
    design = import_file(stream.encode(), "x", catalog=CATALOG).design
    again = OriginalFile(stream, "kubeadm", CATALOG).build_merged_export(design)
    for each in again.apart:
        assert each.text == files[each.name]


@pytest.mark.slow
def test_a_file_that_a_change_names_comes_with_it() -> None:
    original = OriginalFile(OLD, "kubeadm", CATALOG)
    design = import_file(OLD.encode(), "x", catalog=CATALOG).design
    encrypted = paths.replace(design, {"security.secrets_encryption": True})
    (found,) = original.list_additional_files(encrypted)
    assert "EncryptionConfiguration" in found.text
    assert original.list_additional_files(paths.replace(design, {"etcd.quota_gib": 8})) == ()
