"""What the notice and apply.sh say about an edit of a kops folder."""

from __future__ import annotations

from dataclasses import replace

import pytest

from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import find_file_effects
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.report.changes.notice import build_folder_notice
from tests.support.exported_folders import answer_preset, update_export_directory
from tests.unit.recommend.sessions import get_context

WORKERS = "nodes.pools[workers]"
KARPENTER = {"autoscaling.engine": "karpenter", f"{WORKERS}.kind": "karpenter"}
ALLOWLIST = {"control_plane.endpoint.public_cidrs": ["192.88.98.0/24"]}
MAY_REPLACE = "kops may replace every node, because the manifest also differs in spec.kubelet."
MANIFEST = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
spec: {kubernetesVersion: 1.35.1, kubelet: {maxPods: 50}}
---
kind: InstanceGroup
metadata: {name: workers}
spec: {minSize: 3}
"""


def export_kops(changes):
    return export("kops", answer_preset("ha-kops", changes), bundled())


def describe_effects(folder, first, second):
    update_export_directory(first, folder, bundled())
    update = update_export_directory(second, folder, bundled())
    return build_folder_notice(update, get_context().evaluate).disruption


@pytest.mark.slow
def test_a_harmless_edit_with_karpenter_has_no_effects(tmp_path):
    effects = describe_effects(tmp_path, export_kops(KARPENTER), export_kops(KARPENTER | ALLOWLIST))
    assert effects == "no nodes are replaced, and no data is deleted"


@pytest.mark.slow
def test_the_notice_and_the_script_have_the_finding_on_the_issuer(tmp_path):
    moved = export_kops({"identity.discovery_store": "s3://other"})
    assert "ONE-006" in describe_effects(tmp_path, export_kops({}), moved)
    assert "ONE-006" in (tmp_path / "apply/steps.sh").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("edit", [{}, ALLOWLIST])
def test_a_setting_that_an_earlier_release_wrote_otherwise_may_replace_nodes(tmp_path, edit):
    first = export_kops({})
    earlier = replace(first, text=first.text.replace("anonymousAuth: false", "anonymousAuth: true"))
    assert describe_effects(tmp_path, earlier, export_kops(edit)) == MAY_REPLACE + "anonymousAuth"
    assert "spec.kubelet.anonymousAuth" in (tmp_path / "apply/steps.sh").read_text()


@pytest.mark.parametrize(
    ("old", "new", "effects"),
    [
        ("50", "60", [MAY_REPLACE + "maxPods"]),
        ("1.35.1", "1.35.2", ['the nodes of node group "workers" are replaced or removed']),
        ("minSize: 3", "minSize: 4", ['node group "workers" goes from 3 to 4 nodes']),
        ("minSize: 3", "maxSize: 3", []),
    ],
)
def test_effects_of_an_edited_manifest(old, new, effects):
    edited = {"c.yaml": MANIFEST.replace(old, new)}
    found = find_file_effects([{"c.yaml": MANIFEST}], edited, [answer_preset("ha-kops")])
    assert list(describe_file_effects(found)) == effects
