"""The workload and the next step that an error names when no node runs some pods."""

from advisor.model.sections.shapes import LARGEST_POD
from advisor.plan.pods.pod_sets import AVERAGE_PODS
from advisor.sizing.unschedulable import explain_missing_node, name_workload
from tests.support.tables import named_cases
from tests.unit.sizing.small_clusters import pods, shape, template


@named_cases(
    "name, text",
    {
        "a manifest": ("shop/cart", 'Deployment "shop/cart"'),
        "the largest pod": (LARGEST_POD, "the largest pod"),
        "totals": (AVERAGE_PODS, "the pods of average size"),
    },
)
def test_name_of_a_workload(name, text):
    assert name_workload(shape(name=name)) == text


@named_cases(
    "fields, types, hint",
    {
        "no type has a price": ({}, 0, "The bundled prices may lack it"),
        "another device": ({"other_resources": ["amd.com/gpu"]}, 1, "device plugin"),
        "too large": ({"cpu": 5_000}, 1, "Lower the pod's requests"),
        "another AZ": ({"select": {"topology.kubernetes.io/zone": "us-east-1a"}}, 1, "The AZs are"),
        "a reserved label": ({"select": {"kubernetes.io/role": "a"}}, 1, "reserved labels"),
    },
)
def test_hint_for_pods_without_a_node(fields, types, hint):
    assert hint in explain_missing_node(pods(**fields), [template()] * types, "eu-central-1").hint
