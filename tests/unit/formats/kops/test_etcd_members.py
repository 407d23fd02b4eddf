"""A larger control plane keeps the etcd members that run."""

import pytest
import yaml

from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.kops.planner.etcd_members import keep_member_names, warn_of_renamed_members
from advisor.formats.writing import export
from advisor.formats.yaml.merge import apply_edits
from tests.support.field_edits import build_cluster


def build_manifests(names):
    members = [{"name": name, "instanceGroup": f"cp-{name}"} for name in names.split()]
    groups = [{"kind": "InstanceGroup", "metadata": {"name": m["instanceGroup"]}} for m in members]
    return [{"kind": "Cluster", "spec": {"etcdClusters": [{"etcdMembers": members}]}}, *groups]


@pytest.mark.parametrize(
    ("earlier", "expected", "warns"),
    [
        ([], "a-1 a-2 b", False),
        (["a"], "a a-2 b", False),
        (["a", "a a-2 b"], "a a-2 b", False),
        (["a-1 a-2 b"], "a-1 a-2 b", False),
        (["a", "a-1 a-2 b"], "a-1 a-2 b", True),
    ],
)
def test_a_member_keeps_the_name_of_the_latest_export(earlier, expected, warns):
    history = History()
    for names in earlier:
        for name in names.split():
            history.track(NODE_GROUP, f"cp-{name}")
        history = History(history.entries)
    documents = build_manifests("a-1 a-2 b")
    documents = apply_edits(documents, list(keep_member_names(documents, history)))
    assert documents == build_manifests(expected)
    assert any(warn_of_renamed_members(documents, history)) == warns


@pytest.mark.slow
def test_going_from_three_to_five_members_deletes_nothing():
    record = None
    for count in (3, 5, 5):
        changes = {"control_plane.count": count, "etcd.members": count}
        exported = export("kops", build_cluster("ha-kops", "kops", changes), bundled())
        exported, record, _ = plan_export_update(exported, record, bundled(), is_first=not record)
    pins = next(file.text for file in exported.deployment_files if file.name == "pin-amis.sh")
    for cluster in next(yaml.safe_load_all(exported.text))["spec"]["etcdClusters"]:
        members = cluster["etcdMembers"]
        assert sorted(member["name"] for member in members) == ["a", "a-2", "b", "b-2", "c"]
        assert all(f"pin_ami {member['instanceGroup']} " in pins for member in members)
    assert not [step for step in exported.folder_plan.procedure.steps if step.deletes]
