"""kops and eksctl accept a cluster's own files with another AZ, more masters or more gateways."""

import pytest

from advisor.formats.writing import Export
from tests.support import growing_clusters as clusters
from tests.support import oracles

pytestmark = [pytest.mark.conformance, pytest.mark.needs("go"), pytest.mark.long]
ZONES, MASTERS = {"zone_count": 3}, {"control_plane_count": 3}
EDITS = {
    "kops": [
        (clusters.KOPS_ONE_MASTER, MASTERS),
        (clusters.KOPS_TWO_ZONES, ZONES),
        (clusters.KOPS_TWO_ZONES, ZONES | MASTERS),
    ],
    "eksctl": [
        (clusters.EKSCTL_TWO_ZONES, ZONES | {"nat": "per-zone"}),
        (clusters.EKSCTL_ZONAL, ZONES),
    ],
}


@pytest.mark.parametrize("tool", EDITS)
def test_the_tool_accepts_the_edited_file(tool, tmp_path):
    exports = {}
    for number, (text, answers) in enumerate(EDITS[tool]):
        # The mock of AWS has neither this AMI nor this security group.
        own = text.replace(clusters.OWN_SETTINGS, "  cloudLabels: {team: shop}\n")
        (edited,) = clusters.plan_answers(own, **answers).edit.texts.values()
        exports[f"edit-{number}"] = Export(tool, edited, (), file="cluster.yaml")
    verdicts = getattr(oracles, tool)(exports, tmp_path)
    assert {name: v.message for name, v in verdicts.items() if not v.accepted} == {}
    assert verdicts.keys() == exports.keys()
