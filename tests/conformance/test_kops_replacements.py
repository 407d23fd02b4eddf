"""data/update_behavior.yaml names exactly the nodes that kops's own rendering outdates."""

from __future__ import annotations

import json
import re

import pytest
import yaml
from pydantic import ValidationError

from advisor.actions.export.file_effects import find_file_effects
from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats.steps.step import compute_digest
from advisor.formats.writing import export
from advisor.model.paths import replace
from tests.support import oracles
from tests.support.field_edits import WORKERS, build_cluster, list_edits
from tests.support.kops_rendering import find_outdated_groups

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("go")]

ISTIO = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
KUBE_PROXY = {"network.kube_proxy": "iptables"}
MIXED = {f"{WORKERS}.instance_types": ["m7i.2xlarge", "m6i.2xlarge"], f"{WORKERS}.spot_percent": 50}
CLUSTERS = {
    "Cilium in ENI mode": ({"network.cni": "cilium-eni"}, ""),
    "Istio": (ISTIO, "mesh"),
    "Calico": (KUBE_PROXY | {"network.cni": "calico"}, ("network", "mesh")),
    "VPC CNI": (KUBE_PROXY | {"network.cni": "amazonvpc"}, ("network", "mesh")),
    "one control plane node": ({"control_plane.count": 1, "etcd.members": 1}, "control_plane.co"),
    "one mixed group": (MIXED | {f"{WORKERS}.group_per_zone": False}, WORKERS),
}
"""The settings of each cluster, and how the fields start that are edited in it."""
KOPS_DEFAULTS = re.compile(r'root.type": "(st1|sc1|gp3a|io2a)|etcd.version": "3.6')
"""kops ends up with its default for these edits, so the notice may name too much."""
OTHER_EDITS = (
    ISTIO,
    {"account.tags": {"team": "a"}},
    {"control_plane.count": 3, "etcd.members": 3},
    {f"{WORKERS}.instance_types": ["m7i.2xlarge", "m6a.2xlarge"]},
)


def iter_updates(first, prefixes):
    design = first.export.design
    for edit in (*({path: value} for path, value in list_edits(design)), *OTHER_EDITS):
        if not min(edit).startswith(prefixes):
            continue
        try:
            edited = export("kops", replace(design, edit), bundled())
        except (AdvisorError, ValidationError):
            continue  # there is no such design, or kops cannot create it
        update = plan_export_update(edited, first.record, bundled(), is_first=False)
        if not update.changes.fixed_fields:
            yield json.dumps(edit), update


def name_manifest(update):
    return compute_digest(list(yaml.load_all(update.export.text, yaml.CSafeLoader)))


def may_name_more(edit):
    # If a group loses an AZ, Auto Scaling replaces the nodes there, and not kops.
    return KOPS_DEFAULTS.search(edit) or f"{WORKERS}.zones" in edit


def list_announced(changes):
    has_control_plane = any(update.replaces_control_plane for update in changes.updates)
    return {*changes.replaced_groups, *(["control-plane"] if has_control_plane else [])}


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_each_edit_announces_the_groups_that_kops_outdates(cluster, tmp_path):
    settings, prefixes = CLUSTERS[cluster]
    original = export("kops", build_cluster("ha-kops", "kops", settings), bundled())
    first = plan_export_update(original, None, bundled(), is_first=True)
    updates = dict(iter_updates(first, prefixes))
    exports = {name_manifest(update): update.export for update in (first, *updates.values())}
    verdicts = oracles.kops(exports, tmp_path)
    before, announced, outdated = tmp_path / "files" / name_manifest(first), {}, {}
    for edit, update in updates.items():
        name = name_manifest(update)
        if verdicts[name].accepted:  # test_random_designs.py is about the rejections
            groups = find_outdated_groups(before, before.with_name(name))
            outdated[edit] = {group.partition("-eu-")[0] for group in groups}
            announced[edit] = list_announced(update.changes)
            old, new = ({each.file: each.text} for each in (original, update.export))
            effects = find_file_effects([old], new, [update.export.design])
            assert not effects.unread_files, edit
            assert set(effects.replaced_groups) <= announced[edit], edit
    assert any(outdated.values())
    faults = [
        f"{edit}: announces {sorted(announced[edit])}, but kops outdates {sorted(groups)}"
        for edit, groups in outdated.items()
        if groups - announced[edit] or (announced[edit] - groups and not may_name_more(edit))
    ]
    assert not faults, "\n".join(faults)
