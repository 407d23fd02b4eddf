"""A proposal advises only those changes of the manifests that work on its nodes."""

import pytest
import yaml

from advisor import api
from advisor.report.search.proposal_notes import list_manifest_changes
from tests.support.open_needs import build_deployment
from tests.unit.recommend.sessions import get_context


@pytest.mark.long
@pytest.mark.parametrize(("tool", "has_label"), [("kops", False), ("eksctl", True)])
def test_the_selector_for_on_demand_nodes_needs_a_managed_node_group(tmp_path, tool, has_label):
    file = tmp_path / "pods.yaml"
    file.write_text(yaml.safe_dump(build_deployment("db") | {"kind": "StatefulSet"}))
    result = api.propose(get_context(), manifests=[file], tool=tool)
    (note,) = list_manifest_changes(result.requirements, result.proposals)
    assert note.startswith("No Spot nodes")
    assert ("eks.amazonaws.com/capacityType" in note) is has_label
