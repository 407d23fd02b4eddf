"""Assumed usage follows the size of an imported cluster, and is shown apart from stated cost."""

import pytest

from advisor import api, presets
from advisor.cost.charges import Charge
from advisor.model import paths
from advisor.plan.traffic.usage import USAGE_FIELDS, get_usage

CONTEXT = api.Context.create()
CONFIG = """
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {{name: shop, region: us-east-1, version: "1.36"}}
cloudWatch: {{clusterLogging: {{enableTypes: [audit]}}}}
managedNodeGroups:
  - {{name: web, instanceType: m6i.2xlarge, desiredCapacity: {}, privateNetworking: true}}
"""


@pytest.fixture
def load(tmp_path):
    def load_nodes(count):
        (tmp_path / "cluster.yaml").write_text(CONFIG.format(count))
        return api.load(tmp_path / "cluster.yaml", CONTEXT)

    return load_nodes


def sum_quantity(result, charge):
    return sum(line.quantity for line in result.bill.lines if line.charge is charge)


@pytest.mark.parametrize("charge", [Charge.NAT_DATA, Charge.CROSS_ZONE_DATA, Charge.LOG_INGESTION])
def test_usage_grows_with_the_nodes(load, charge):
    small, large = (sum_quantity(api.cost(load(count)), charge) for count in (10, 300))
    assert large == pytest.approx(30 * small)


def test_a_design_without_marks_keeps_the_defaults():
    design = paths.replace(presets.load("eks-standard"), {"workload.cpu_requests_vcpus": 2000})
    assert get_usage(design, "east_west_gb_month") == 500


def test_the_parts_add_up_and_an_undefined_load_balancer_is_assumed(load):
    result = api.cost(load(3))
    stated, assumed, busy = result.usage
    fixed = (Charge.INSTANCE_HOURS, Charge.VOLUME_STORAGE, Charge.EKS_HOURS, Charge.NAT_HOURS)
    nat_address = 3.65
    expected = sum(line.amount for line in result.bill.lines if line.charge in fixed)
    assert float(stated) == pytest.approx(float(expected) + nat_address)
    assert stated + assumed == result.monthly_usd
    assert busy >= 4 * assumed > 0


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("field", USAGE_FIELDS)
def test_an_overridden_figure_is_stated_and_not_scaled(load, field):
    name, cluster = f"workload.{field}", load(300)
    for assumptions, kind in (({}, "assumed"), ({name: 500}, "stated")):
        result = api.cost(cluster, assumptions=assumptions)
        if field == "log_gb_month":  # the analysis takes many estimates
            assert {row.name: row.kind for row in result.analyze_assumptions()}[name] == kind
    assert get_usage(result.evaluation.design, field) == 500
