"""apply.sh follows EKS: the key is part of the creation, and an update takes time and can fail."""

import pytest

from tests.support.applied_folders import AppliedFolder
from tests.support.fake_tools.aws import fail
from tests.support.fake_tools.eks_account import FakeEksAccount
from tests.support.field_edits import WORKERS, build_cluster

pytestmark = [pytest.mark.slow, pytest.mark.needs("kubectl")]

BASE = {f"{WORKERS}.group_per_zone": False, "identity.creator_admin": True}
SETTINGS = {"control_plane.deletion_protection": False, "control_plane.tier": "xl"}
OWN_KEY = "arn:aws:kms:eu-central-1:111122223333:key/own"
ATTACH = "enable-secrets-encryption"


def export_folder(root, target="eksctl"):
    return AppliedFolder(root, target, build_cluster("eks-standard", target, BASE))


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("has_own_key", [False, True])
def test_eksctl_creates_the_cluster_with_its_key(tmp_path, has_own_key):
    folder = export_folder(tmp_path)
    if has_own_key:
        config = folder.path / f"{folder.design.name}.yaml"
        config.write_text(f"{config.read_text()}\nsecretsEncryption: {{keyARN: '{OWN_KEY}'}}\n")
    assert not folder.apply("--create").find(ATTACH)
    assert folder.account.cluster.key.startswith("arn:")
    assert (folder.account.cluster.key == OWN_KEY) is has_own_key


@pytest.mark.long
def test_a_creation_that_started_without_the_key_gets_it_on_resume(tmp_path):
    folder = export_folder(tmp_path)
    assert folder.run("./apply.sh --yes --create", FAKE_STAGE="add-ons").code == 1
    folder.account.cluster.key = ""
    assert folder.apply().find(ATTACH)
    assert folder.account.cluster.key


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(
    ("target", "edit", "updates"),
    [
        ("eksctl", SETTINGS, 2),
        ("eksctl", {f"{WORKERS}.labels": {"team": "red"}}, 1),
        ("terraform", {f"{WORKERS}.{key}": 9 for key in ("min", "desired", "max")}, 1),
    ],
)
def test_a_failed_update_stops_the_run_and_is_tried_again(tmp_path, target, edit, updates):
    folder = export_folder(tmp_path, target)
    folder.apply("--create")
    folder.edit(edit)
    failed = folder.run("./apply.sh --yes", FAKE_UPDATE="Failed")
    assert (failed.code, "InsufficientFreeAddresses" in failed.output) == (1, True), failed.output
    assert "describe-update" in failed.calls[-1]
    assert len(folder.apply().find("--query update.id")) == updates
    assert not folder.account.updates


def test_a_role_that_cannot_read_an_update_waits_for_the_cluster(tmp_path, monkeypatch):
    def deny(account, command, call):
        fail(command, "AccessDeniedException", "not authorized to perform: eks:DescribeUpdate")

    monkeypatch.setattr(FakeEksAccount, "eks_describe_update", deny)
    run = export_folder(tmp_path).apply("--create")
    assert "unknown whether update" in run.output
    assert run.find("wait cluster-active")
