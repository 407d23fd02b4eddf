"""The plan has the volume that the exported Prometheus claims."""

import pytest

from advisor import plan
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.design import Design
from advisor.plan.resources import ResourceKind, ResourceRole
from tests.support.exported_folders import answer_preset, read_values


def list_planned_volumes(design: Design) -> list[tuple[str, str]]:
    resources = plan.build(design, bundled()).resources
    volumes = resources.of(ResourceKind.VOLUME, ResourceRole.OBSERVABILITY)
    return [(each.size.type, f"{each.size.size_gib}Gi") for each in volumes]


@pytest.mark.parametrize(("kind", "size"), [("gp3", "20Gi"), ("st1", "125Gi")])
def test_the_planned_volume_is_the_exported_claim(kind: str, size: str) -> None:
    design = answer_preset("eks-standard", {"storage.volume_type": kind})
    values = read_values(export("eksctl", design, bundled()), "kube-prometheus-stack")
    claim = values["prometheus"]["prometheusSpec"]["storageSpec"]["volumeClaimTemplate"]
    assert claim["spec"]["resources"]["requests"]["storage"] == size
    assert list_planned_volumes(design) == [(kind, size)]


@pytest.mark.parametrize(
    "changes",
    [
        {"observability.metrics": "managed-prometheus"},
        {"storage.ebs_csi": False},
        {"origin.assumed": {"observability.metrics": "The file does not name it."}},
    ],
)
def test_no_volume_is_planned_without_a_known_claim(changes: dict) -> None:
    assert list_planned_volumes(answer_preset("eks-standard", changes)) == []
