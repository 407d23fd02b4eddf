"""For each shape of cluster, a resumed apply.sh reaches the state of one that never failed."""

import pytest

from tests.support.access_designs import OIDC, ROLES
from tests.support.applied_folders import AppliedFolder
from tests.support.exported_folders import answer_preset
from tests.support.formatters import reformat_folder

pytestmark = [pytest.mark.long, pytest.mark.needs("kubectl")]

BASTION = {"control_plane.endpoint.public": False, "control_plane.private_path": "bastion"}
MIRROR = {"security.image_registry": "111122223333.dkr.ecr.eu-central-1.amazonaws.com"}
SHAPES = {
    "no egress": ("eks-private", BASTION | MIRROR | {"network.subnet_layout": "compact"}),
    "late node groups": ("eks-private", BASTION | MIRROR),
    "users": ("eks-standard", BASTION | OIDC | {"identity.roles": list(ROLES)}),
    "IRSA": ("eks-standard", {"identity.irsa": True, "identity.pod_identity": False}),
    "IPv6": ("eks-standard", {"network.ip_family": "ipv6", "network.service_cidr": None}),
    "Cilium": ("eks-standard", {"network.cni": "cilium-eni"}),
    "Fargate": ("eks-standard", {"nodes.pools": [{"name": "pods", "kind": "fargate"}]}),
    "Auto Mode": ("eks-auto", {}),
    "a second config": ("eks-standard", {"autoscaling.engine": "auto-mode"}),
}


@pytest.mark.parametrize("shape", SHAPES)
def test_a_creation_that_fails_early_is_completed_also_from_reformatted_files(tmp_path, shape):
    folder = AppliedFolder(tmp_path, "eksctl", answer_preset(*SHAPES[shape]))
    empty = folder.save()
    folder.apply("--create")
    created = folder.read_state()
    folder.restore(empty)
    reformat_folder(folder.path)
    assert folder.run("./apply.sh --create --yes", FAKE_STAGE="access entries").code == 1
    assert folder.account.cluster.is_public == created["cluster"].is_public
    folder.apply()
    assert folder.read_state() == created


def test_a_missing_karpenter_stops_the_creation(tmp_path):
    folder = AppliedFolder(tmp_path, "eksctl", answer_preset("spot-saver"))
    assert folder.run("./apply.sh --create --yes", FAKE_STAGE="karpenter").code == 1
    run = folder.run("./apply.sh --yes")
    assert (run.code, "Karpenter is missing" in run.output) == (1, True)
    assert not folder.account.cluster.is_protected
