"""Add-on pods take the places of whole pods on the nodes that remain after an AZ outage."""

from advisor.catalog import bundled
from advisor.plan.placement.simulation import build_scheduling_model
from advisor.plan.pods.addon_pods import is_karpenter_controller
from tests.support.node_pools import plan_node_pools


def list_pending_after_az_outage(design, workers):
    model = build_scheduling_model(design, bundled(), peak=False)
    sizes = {pool.name: pool.desired for pool in design.nodes.pools} | {"workers": workers}
    placement = model.place(model.list_nodes(sizes))
    return [
        each.name
        for zone in design.placement.zones
        for each in placement.lose_zone(zone).pending
        if not is_karpenter_controller(each.name)
    ]


def test_the_planned_nodes_are_the_fewest_that_leave_no_pod_pending():
    # Eight workers keep 5 x 18 places and the system nodes 2 x 7, of which the add-ons take 8.
    design = plan_node_pools(100, 20, 40)
    workers = design.nodes.pools[-1]
    assert (workers.instance_types[0], workers.desired) == ("m6a.xlarge", 9)
    assert list_pending_after_az_outage(design, 9) == []
    assert list_pending_after_az_outage(design, 8) != []
